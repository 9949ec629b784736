//! Draws a line chart above the rows of a board with tracks.

use netsplit_sim::scene::{Graph, Tone};

use super::axis::Axis;
use crate::geometry::{Point, Rect, point};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// A line with more points than this is drawn without dots.
const MAX_DOTS: usize = 30;

/// Draws `graph` in `area`, which includes the column of names to the left of the axis.
pub(super) fn draw(painter: &mut Painter<'_>, graph: &Graph, axis: &Axis, area: Rect) {
    let (Some((low, _)), Some((high, _))) = (graph.levels.first(), graph.levels.last()) else { return };
    let plot = Rect { x: axis.plot.x, width: axis.plot.width, ..area.trim(0.0, 7.0, 0.0, 6.0) };
    let y = |value: f64| plot.bottom() - ((value - low) / (high - low)).clamp(0.0, 1.0) * plot.height;
    let to_point = |(at, value): &(u64, f64)| point(axis.x(*at), y(*value));
    painter.dimmed = false;
    for (value, label) in graph.levels.iter().rev() {
        painter.line(
            vec![point(plot.x, y(*value)), point(plot.right(), y(*value))],
            Color::HAIRLINE.stroke(1.0),
        );
        let places = [(point(plot.x - 8.0, y(*value)), Align::Right)];
        painter.placed(area, &places, regular(11.0), Color::MUTED, &painter.translate(label));
    }

    let mut lines = Vec::new();
    for curve in &graph.curves {
        let color = painter.color(curve.hue, Tone::Normal);
        for segment in &curve.segments {
            let points: Vec<Point> = segment.iter().map(to_point).collect();
            let (Some(first), Some(last)) = (points.first(), points.last()) else { continue };
            if curve.is_area {
                let base = [point(last.x, y(0.0)), point(first.x, y(0.0))];
                painter.polygon([&points[..], &base].concat(), Some(color.at(0.16)), None);
            } else if points.len() <= MAX_DOTS {
                points.iter().for_each(|dot| painter.circle(*dot, 3.2, Some(color.into()), None));
            }
            painter.key_lines.extend(points.windows(2).map(|pair| [pair[0], pair[1]]));
            painter.line(points.clone(), color.stroke(if curve.is_area { 1.4 } else { 2.4 }));
            lines.push(points);
        }
    }

    let first_label = painter.shapes.len();
    for curve in graph.curves.iter().rev() {
        let end = curve.segments.last().and_then(|segment| segment.last()).map_or(plot.center(), to_point);
        let mut places = Vec::new();
        for (offset, align, shifts) in
            [(9.0, Align::Left, [0.0, -14.0, 14.0]), (-6.0, Align::Right, [-11.0, 11.0, 24.0])]
        {
            places.extend(shifts.map(|shift| (point(end.x + offset, end.y + shift), align)));
        }
        let color = if curve.is_area { Color::MUTED } else { Color::INK };
        let label = painter.placed(area, &places, bold(12.0), color, &painter.translate(&curve.label));
        let dot = Rect::around(end, 8.0, 8.0);
        painter.anchor(&curve.id, label.map_or(dot, |label| label.union(dot)));
    }
    painter.back_crossed_text(first_label, &lines, &[]);
}
