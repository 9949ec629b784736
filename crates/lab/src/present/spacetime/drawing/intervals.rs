//! Draws leases, locks, waits and clock uncertainty where [`lay_out`] puts them.

use netsplit_stage::drawing::Drawing;
use netsplit_stage::{Align, Color, Point, Rect, point, rect};

use super::{Plot, SMALL_FONT};
use crate::catalog::ids::IntervalStyle;
use crate::present::spacetime::interval_layout::{
    BASELINE_OFFSET, Extent, IntervalBar, IntervalLayout, UncertaintyBar, Viewport, lay_out,
};

const HATCH_SPACING: f64 = 6.0;
/// Half the height of the ticks at the ends of an uncertainty bar.
const TICK_HALF_HEIGHT: f64 = 4.0;

fn layout(plot: &Plot<'_>) -> IntervalLayout {
    let viewport = Viewport {
        x: &|time| plot.x(time),
        y: &|node| plot.y(node),
        lane_height: plot.lane_height(),
        left: plot.area.x,
        right: plot.area.right(),
        text_width: &|text| SMALL_FONT.width(text),
    };
    lay_out(&plot.diagram.lanes, &viewport)
}

pub(super) fn draw_bars(plot: &Plot<'_>, drawing: &mut Drawing, hues_are_shards: bool) {
    let IntervalLayout { bars, uncertainty_bars, .. } = layout(plot);
    for bar in &bars {
        let (color, area) = (
            Color::of_hue(bar.hue, hues_are_shards),
            rect(bar.x.left, bar.top, bar.x.right - bar.x.left, bar.height),
        );
        match bar.style() {
            IntervalStyle::Lease => draw_lease(drawing, color, bar, area),
            IntervalStyle::Lock => drawing.rects(vec![area], color.into()),
            IntervalStyle::Wait => draw_wait(drawing, bar, area),
        }
    }
    uncertainty_bars.iter().for_each(|bar| draw_uncertainty(drawing, bar));
}

pub(super) fn draw_labels(plot: &Plot<'_>, drawing: &mut Drawing) {
    for label in layout(plot).labels {
        let color = if label.inside { Color::INK } else { Color::MUTED };
        let at = point(label.x, label.y - BASELINE_OFFSET);
        drawing.backed_text(at, Align::Left, SMALL_FONT, color, &label.text);
    }
}

/// Returns a vertical line at each end of a bar that is inside the window, and one at its expiry.
fn edges(bar: &IntervalBar, area: Rect) -> Vec<Vec<Point>> {
    let (starts_in_view, ends_in_view) = bar.ends;
    let positions = [starts_in_view.then_some(area.x), ends_in_view.then_some(area.right()), bar.expiry_x];
    positions.into_iter().flatten().map(|x| vec![point(x, area.y), point(x, area.bottom())]).collect()
}

/// Draws a lease as a translucent band. Any part after it expired by the node's own clock is only outlined.
fn draw_lease(drawing: &mut Drawing, color: Color, bar: &IntervalBar, area: Rect) {
    drawing
        .rects(vec![Rect { width: bar.expiry_x.unwrap_or(area.right()) - area.x, ..area }], color.at(0.28));
    if let Some(expiry) = bar.expiry_x {
        let expired = rect(expiry, area.y + 0.75, area.right() - expiry, area.height - 1.5);
        drawing.outline(expired, color.stroke(1.5).dashed());
    }
    drawing.lines(edges(bar, area), color.stroke(1.5));
}

/// Draws a wait as a hatched box, which is open at any end that lies outside the window.
fn draw_wait(drawing: &mut Drawing, bar: &IntervalBar, area: Rect) {
    drawing.rects(vec![area], Color::STAGE.into());
    let first = area.x + HATCH_SPACING - area.x % HATCH_SPACING;
    let starts = std::iter::successors(Some(first), |x| Some(x + HATCH_SPACING));
    // Each line runs down and to the left at 45 degrees, until it meets the bottom or the left edge.
    let hatch = |x: f64| {
        let length = area.height.min(x - area.x);
        vec![point(x, area.y), point(x - length, area.y + length)]
    };
    let hatching = starts.take_while(|x| *x < area.right()).map(hatch);
    drawing.lines(hatching.collect(), Color::STRONG_LINE.stroke(1.0));

    let mut outline = edges(bar, area);
    outline.extend([area.y, area.bottom()].map(|y| vec![point(area.x, y), point(area.right(), y)]));
    drawing.lines(outline, Color::INK.stroke(1.25));
}

/// Draws a clock reading as an error bar from the earliest to the latest possible time, with a hollow dot at
/// the true time. A dotted line marks the timestamp that the node is waiting for, if it is in that range.
fn draw_uncertainty(drawing: &mut Drawing, bar: &UncertaintyBar) {
    let UncertaintyBar { x: Extent { left, right }, y, true_time_x, timestamp_x, line_y: lane_y } = *bar;
    if (left - 0.5..=right + 0.5).contains(&timestamp_x) {
        drawing.line(point(timestamp_x, lane_y), point(timestamp_x, y), Color::INK.stroke(1.0).dotted());
    }
    let tick = |x: f64| vec![point(x, y - TICK_HALF_HEIGHT), point(x, y + TICK_HALF_HEIGHT)];
    drawing
        .lines(vec![vec![point(left, y), point(right, y)], tick(left), tick(right)], Color::INK.stroke(1.5));
    drawing.circle(point(true_time_x, y), 3.5, Color::STAGE, Color::INK.stroke(1.5));
}
