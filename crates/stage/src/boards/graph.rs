//! Draws the line charts above the rows of a board with tracks.

use netsplit_sim::scene::{Curve, CurveKind, CurvePoint, Graph, GraphLevel};

use super::axis::Axis;
use crate::chart::{Axes, Scale};
use crate::drawing::Drawing;
use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// A line with more points than this is drawn without dots.
const MAX_DOTS: usize = 30;
const GAP: f64 = 6.0;

/// Returns a curve's color. The first two match the dashboard panel's true series and its query.
fn color(curve: &Curve) -> Color {
    match curve.kind {
        CurveKind::Truth => Color::BAD,
        CurveKind::Measurement => Color::SERIES[0],
        CurveKind::Highlight => Color::WARNING,
    }
}

/// Draws the graphs below each other in `area`, which includes the column of names to the left of the axis.
pub(super) fn draw(painter: &mut Painter<'_>, graphs: &[Graph], axis: &Axis, area: Rect) {
    let step = (area.height + GAP) / graphs.len() as f64;
    for (index, graph) in graphs.iter().enumerate() {
        let slot = Rect { y: area.y + step * index as f64, height: step - GAP, ..area };
        draw_graph(painter, graph, axis, slot);
    }
}

fn draw_graph(painter: &mut Painter<'_>, graph: &Graph, axis: &Axis, area: Rect) {
    let (Some(GraphLevel { value: low, .. }), Some(GraphLevel { value: high, .. })) =
        (graph.levels.first(), graph.levels.last())
    else {
        return;
    };
    let plot = Rect { x: axis.plot.x, width: axis.plot.width, ..area.trim(0.0, 7.0, 0.0, 6.0) };
    let axes = Axes::new(plot, Scale::linear(axis.from as f64, axis.to as f64), Scale::linear(*low, *high));
    let sample = |point: &CurvePoint| (point.position as f64, point.value);
    painter.dimmed = false;
    for GraphLevel { value, label } in graph.levels.iter().rev() {
        let left = point(plot.x, axes.y(*value));
        painter.line(vec![left, left.offset(plot.width, 0.0)], Color::HAIRLINE.stroke(1.0));
        let places = [(left.offset(-8.0, 0.0), Align::Right)];
        painter.text_at_first_fit(area, &places, regular(11.0), Color::MUTED, &painter.translate(label));
    }

    let (mut drawing, mut lines) = (Drawing::default(), Vec::new());
    for curve in &graph.curves {
        let color = color(curve);
        let pieces: Vec<Vec<_>> = curve.segments.iter().map(|it| it.iter().map(sample).collect()).collect();
        if curve.is_area {
            axes.fill_below(&mut drawing, &pieces, color.at(0.16));
        } else {
            let dotted = pieces.iter().filter(|piece| piece.len() <= MAX_DOTS).flatten();
            drawing.dots(&dotted.map(|it| axes.point(*it)).collect::<Vec<_>>(), 3.2, color.into());
        }
        let stroke = color.stroke(if curve.is_area { 1.4 } else { 2.4 });
        lines.extend(axes.draw_curve(&mut drawing, &pieces, stroke));
    }
    painter.shapes.extend_from_slice(drawing.shapes());
    painter.key_lines.extend(lines.iter().flat_map(|line| line.windows(2)).map(|pair| [pair[0], pair[1]]));

    let first_label = painter.shapes.len();
    // An area often reaches the top, where it has the fewest places for its label.
    let labeled = graph.curves.iter().rev().filter(|curve| !curve.label.is_empty());
    for curve in labeled.clone().filter(|curve| curve.is_area).chain(labeled.filter(|curve| !curve.is_area)) {
        let last = curve.segments.last().and_then(|segment| segment.last());
        let end = last.map_or(point(plot.center().x, axes.y(high / 2.0)), |it| axes.point(sample(it)));
        let (font, text) = (bold(12.0), painter.translate(&curve.label));
        let places = label_places(end, font.width(&text), &lines);
        let label = painter.text_at_first_fit(area, &places, font, color(curve), &text);
        let dot = Rect::around(end, 8.0, 8.0);
        painter.anchor(&curve.id, label.map_or(dot, |label| label.union(dot)));
    }
    painter.back_crossed_text(first_label, &lines, &[]);
}

/// Returns the places for the label of a line that ends at `end`. Those that cover no line come first.
fn label_places(end: Point, width: f64, lines: &[Vec<Point>]) -> Vec<(Point, Align)> {
    let right = [0.0, -14.0, 14.0].map(|shift| (end.offset(9.0, shift), Align::Left));
    let left = [-11.0, 11.0, -24.0, 24.0].map(|shift| (end.offset(-6.0, shift), Align::Right));
    let is_clear = |(at, align): &(Point, Align)| {
        let bounds = rect(if *align == Align::Left { at.x } else { at.x - width }, at.y - 8.0, width, 16.0);
        !lines.iter().flat_map(|line| line.windows(2)).any(|pair| bounds.is_crossed_by(pair[0], pair[1]))
    };
    let places = right.into_iter().chain(left);
    places.clone().filter(is_clear).chain(places).collect()
}
