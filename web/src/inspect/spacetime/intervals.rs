//! Draws leases, locks, waits and clock uncertainty on the lanes of the space-time diagram.
//!
//! The lab's `interval_layout` computes all positions, in CSS pixels.

use netsplit_lab::catalog::ids::IntervalStyle;
use netsplit_lab::present::spacetime::interval_layout::{
    IntervalBar, Label, UncertaintyBar, Viewport, lay_out,
};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::projection::MARGIN_RIGHT;
use super::render::{Painter, stroke_line};
use crate::workbench::stage::render::shapes::{circle_path, set_dash};
use crate::workbench::stage::theme::Theme;

const HATCH_SPACING: f64 = 6.0;
/// The assumed width of a character if text cannot be measured.
const FALLBACK_CHAR_WIDTH: f64 = 6.0;
/// Half the height of the ticks at the ends of an uncertainty bar.
const TICK_HALF_HEIGHT: f64 = 4.0;

/// Draws all bars. Returns their labels, which the caller draws on top of the messages with [`draw_labels`].
pub fn draw_bars(painter: &Painter<'_>) -> Vec<Label> {
    let Painter { canvas, theme, projection, .. } = *painter;
    canvas.set_font(&format!("11px {}", theme.font));
    let text_width = |text: &str| {
        canvas.measure_text(text).map_or(FALLBACK_CHAR_WIDTH * text.len() as f64, |metrics| metrics.width())
    };
    let viewport = Viewport {
        x: &|time| projection.x(time),
        y: &|node| projection.y(node),
        lane: projection.lane_height,
        left: projection.margin_left,
        right: painter.width - MARGIN_RIGHT,
        wide: &text_width,
    };
    let layout = lay_out(&painter.diagram.data.lanes, &viewport);
    for bar in &layout.bars {
        let color = &theme.hue_color(bar.hue, painter.hues_are_shards).css;
        match bar.form() {
            IntervalStyle::Lease => draw_lease(canvas, color, bar),
            IntervalStyle::Lock => draw_lock(canvas, color, bar),
            IntervalStyle::Wait => draw_wait(canvas, theme, bar),
        }
    }
    let (uncertainty_bars, labels) = (layout.doubts, layout.words);
    uncertainty_bars.iter().for_each(|bar| draw_uncertainty(canvas, theme, bar));
    labels
}

/// Draws a lease as a translucent band. Any part after it expired by the node's own clock is only outlined.
fn draw_lease(canvas: &Canvas, color: &str, bar: &IntervalBar) {
    let IntervalBar { x: (left, right), top, tall: height, over: expiry, .. } = *bar;
    let (starts_in_view, ends_in_view) = bar.ends;
    canvas.set_fill_style_str(color);
    canvas.set_stroke_style_str(color);
    canvas.set_line_width(1.5);
    canvas.set_global_alpha(0.28);
    canvas.fill_rect(left, top, expiry.unwrap_or(right) - left, height);
    canvas.set_global_alpha(1.0);
    if let Some(expiry) = expiry {
        set_dash(canvas, &[3.0, 3.0]);
        canvas.stroke_rect(expiry, top + 0.75, right - expiry, height - 1.5);
        set_dash(canvas, &[]);
    }
    for x in [starts_in_view.then_some(left), ends_in_view.then_some(right), expiry].into_iter().flatten() {
        stroke_line(canvas, (x, top), (x, top + height));
    }
}

/// Draws a lock as a solid bar.
fn draw_lock(canvas: &Canvas, color: &str, bar: &IntervalBar) {
    let IntervalBar { x: (left, right), top, tall: height, .. } = *bar;
    canvas.set_fill_style_str(color);
    canvas.fill_rect(left, top, right - left, height);
}

/// Draws a wait as a hatched box, which is open at any end that lies outside the window.
fn draw_wait(canvas: &Canvas, theme: &Theme, bar: &IntervalBar) {
    let IntervalBar { x: (left, right), top, tall: height, .. } = *bar;
    let (starts_in_view, ends_in_view) = bar.ends;
    let bottom = top + height;
    canvas.set_fill_style_str(&theme.background);
    canvas.fill_rect(left, top, right - left, height);

    canvas.set_stroke_style_str(&theme.line_strong);
    canvas.set_line_width(1.0);
    canvas.begin_path();
    let mut x = left + HATCH_SPACING - left % HATCH_SPACING;
    while x < right {
        // Each line runs down and to the left at 45 degrees, until it meets the bottom or the left edge.
        let end_x = (x - height).max(left);
        canvas.move_to(x, top);
        canvas.line_to(end_x, top + x - end_x);
        x += HATCH_SPACING;
    }
    canvas.stroke();

    canvas.set_stroke_style_str(&theme.text);
    canvas.set_line_width(1.25);
    stroke_line(canvas, (left, top), (right, top));
    stroke_line(canvas, (left, bottom), (right, bottom));
    if starts_in_view {
        stroke_line(canvas, (left, top), (left, bottom));
    }
    if ends_in_view {
        stroke_line(canvas, (right, top), (right, bottom));
    }
}

/// Draws a clock reading as an error bar from the earliest to the latest possible time, with a hollow dot at
/// the true time. A dotted line marks the timestamp that the node is waiting for, if it is in that range.
fn draw_uncertainty(canvas: &Canvas, theme: &Theme, bar: &UncertaintyBar) {
    let UncertaintyBar { x: (left, right), y, at: true_time_x, date: timestamp_x, line: lane_y } = *bar;
    canvas.set_stroke_style_str(&theme.text);
    canvas.set_line_width(1.0);
    if (left - 0.5..=right + 0.5).contains(&timestamp_x) {
        set_dash(canvas, &[2.0, 3.0]);
        stroke_line(canvas, (timestamp_x, lane_y), (timestamp_x, y));
        set_dash(canvas, &[]);
    }
    canvas.set_line_width(1.5);
    stroke_line(canvas, (left, y), (right, y));
    for x in [left, right] {
        stroke_line(canvas, (x, y - TICK_HALF_HEIGHT), (x, y + TICK_HALF_HEIGHT));
    }
    circle_path(canvas, true_time_x, y, 3.5);
    canvas.set_fill_style_str(&theme.background);
    canvas.fill();
    canvas.stroke();
}

/// Draws labels on a nearly opaque background, so that lines do not cross the text.
pub fn draw_labels(canvas: &Canvas, theme: &Theme, labels: &[Label]) {
    canvas.set_font(&format!("11px {}", theme.font));
    canvas.set_text_align("left");
    for Label { x, y, wide: width, text, inside: is_inside_bar } in labels {
        canvas.set_fill_style_str(&theme.background);
        canvas.set_global_alpha(0.86);
        canvas.fill_rect(x - 3.0, y - 9.5, width + 6.0, 12.5);
        canvas.set_global_alpha(1.0);
        canvas.set_fill_style_str(if *is_inside_bar { &theme.text } else { &theme.text_muted });
        let _ = canvas.fill_text(text, *x, *y);
    }
}
