//! Draws the small chart below a table's rows.

use netsplit_sim::scene::{Trend, TrendFault, TrendSample, count};
use netsplit_sim::time::{SECOND, TimeRange};

use crate::chart::{Axes, Scale, TICK_FONT};
use crate::drawing::Drawing;
use crate::geometry::{Rect, point};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// These heights include the chart's labels.
const MIN_HEIGHT: f64 = 68.0;
const MAX_HEIGHT: f64 = 112.0;
const NAME_WIDTH: f64 = 96.0;
/// The number of parts into which the labels divide the time axis.
const TICK_STEPS: u64 = 4;

/// Draws the chart at the bottom of `area`, if that leaves `table_height` above it. Returns what is left of the area.
pub(super) fn draw(painter: &mut Painter<'_>, trend: &Trend, table_height: f64, area: Rect) -> Rect {
    let height = (area.height - table_height).min(MAX_HEIGHT);
    let TimeRange { start, end } = trend.period;
    if height < MIN_HEIGHT || start == end {
        return area;
    }
    let strip = area.trim_top(area.height - height + 4.0);
    painter.dimmed = false;
    painter.line(vec![point(strip.x, strip.y), point(strip.right(), strip.y)], Color::HAIRLINE.stroke(1.0));
    let (name, value) = (painter.translate(&trend.header.label), painter.translate(&trend.header.note.text));
    let name_width = NAME_WIDTH.max(bold(12.0).width(&name) + 10.0);
    let at = point(strip.x, strip.y + 15.0);
    painter.text(at, Align::Left, bold(12.0), Color::INK, &name);
    painter.text(at.offset(0.0, 15.0), Align::Left, TICK_FONT, Color::MUTED, &value);

    let plot = strip.trim(name_width, 8.0, 14.0, 18.0);
    let axes = Axes::new(plot, Scale::linear(start as f64, end as f64), Scale::linear(0.0, trend.max));
    let mut drawing = Drawing::default();
    for time in (0..=TICK_STEPS).map(|step| start + (end - start) / TICK_STEPS * step) {
        let label = painter.translate(&format!("{} s", count(time / SECOND)));
        axes.draw_x_label(&mut drawing, time as f64, Align::Center, &label);
    }
    drawing.lines(vec![vec![axes.point((0.0, 0.0)), axes.point((end as f64, 0.0))]], Color::LINE.stroke(1.0));
    let curve = [steps(trend)];
    axes.fill_below(&mut drawing, &curve, Color::WARNING.at(0.16));
    axes.draw_curve(&mut drawing, &curve, Color::WARNING.stroke(1.4));
    drawing.dots(&Vec::from_iter(curve[0].last().map(|last| axes.point(*last))), 3.0, Color::INK.into());

    for TrendFault { start: from, end: to, name } in &trend.faults {
        let (left, right) = (axes.x(*from as f64), axes.x(*to as f64));
        painter.fill(Rect { x: left, width: (right - left).max(1.0), ..plot }, 0.0, Color::BAD.at(0.07));
        let places =
            [(point(left + 4.0, plot.y + 8.0), Align::Left), (point(right, plot.y + 8.0), Align::Right)];
        painter.text_at_first_fit(plot, &places, bold(11.0), Color::BAD, name);
    }
    painter.shapes.extend_from_slice(drawing.shapes());
    painter.taken.push(strip);
    area.trim_bottom(height)
}

/// Returns the corners of a line that stays level between the samples.
fn steps(trend: &Trend) -> Vec<(f64, f64)> {
    let mut corners: Vec<(f64, f64)> = Vec::new();
    for TrendSample { time, value } in &trend.samples {
        corners.extend(corners.last().map(|(_, previous)| (*time as f64, *previous)));
        corners.push((*time as f64, *value));
    }
    corners
}
