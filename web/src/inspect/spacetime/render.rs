//! Draws the space-time diagram on its canvas. All lengths are in CSS pixels.
//!
//! Time runs from left to right, and each node has a horizontal *lane*. If all events are shown, a selected one's *causal
//! past* (the events that happened before it) is emphasized, and everything else is faded.

use std::f64::consts::TAU;

use netsplit_lab::present::spacetime::{Lane, MessageArrow};
use netsplit_lab::{FaultBlock, LegendEntry};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::dense::DenseRenderer;
use super::intervals;
use super::model::{Diagram, NO_NODE};
use super::projection::{MARGIN_BOTTOM, MARGIN_RIGHT, MARGIN_TOP, Projection};
use crate::ui::util::format;
use crate::workbench::stage::render::shapes::{polyline_path, set_dash};
use crate::workbench::stage::theme::{MESSAGE_ROLES, Theme};

/// The number of intervals between the labels of the time axis.
const AXIS_INTERVALS: u64 = 6;
/// If the labels are closer together than this, they get more digits.
const PRECISE_LABELS_BELOW_NS: u64 = 100_000_000;
/// The space that a lane's name or a step's number needs.
const LABEL_SPACE: f64 = 14.0;
/// If lanes are closer together than this, only those with a name get a line.
const MIN_LINE_SPACING: f64 = 4.0;
/// The opacity of everything outside the selected event's causal past.
const FADED_OPACITY: f64 = 0.22;
/// The fraction of its arrow at which a lost message ends.
pub const LOST_ARROW_FRACTION: f64 = 0.82;
const ARROWHEAD_LENGTH: f64 = 7.0;
const ARROWHEAD_HALF_WIDTH: f64 = 3.0;

/// The events and messages that are drawn in one pass. With a selection, there are two passes.
#[derive(Clone, Copy, PartialEq)]
pub enum Pass {
    All,
    /// Everything outside the selected event's causal past.
    Unrelated,
    CausalPast,
}

/// The inputs for drawing the diagram.
#[derive(Clone, Copy)]
pub struct Painter<'a> {
    pub canvas: &'a Canvas,
    pub diagram: &'a Diagram,
    /// The projection of the diagram's window onto the canvas.
    pub projection: Projection<'a>,
    pub legend: &'a [LegendEntry],
    pub faults: &'a [FaultBlock],
    pub theme: &'a Theme,
    /// Whether hues identify shards instead of terms.
    pub hues_are_shards: bool,
    pub width: f64,
    pub height: f64,
    /// The number of device pixels per CSS pixel.
    pub pixel_ratio: f64,
}

impl Painter<'_> {
    /// Draws the whole diagram. Returns `false` if `dense` has not finished, and another call is needed.
    pub fn draw(&self, dense: &mut DenseRenderer) -> bool {
        let Self { canvas, diagram, theme, .. } = *self;
        canvas.set_global_alpha(1.0);
        canvas.set_fill_style_str(&theme.background);
        canvas.fill_rect(0.0, 0.0, self.width, self.height);
        self.draw_time_axis();
        self.draw_faults();
        self.draw_lanes();
        let interval_labels = intervals::draw_bars(self);

        let passes: &[Pass] = if diagram.causal_past.is_some() && diagram.shows_all {
            &[Pass::Unrelated, Pass::CausalPast]
        } else {
            &[Pass::All]
        };
        let mut is_complete = true;
        for &pass in passes {
            canvas.set_global_alpha(if pass == Pass::Unrelated { FADED_OPACITY } else { 1.0 });
            if DenseRenderer::is_needed(diagram)
                && !diagram.focus.as_ref().is_some_and(|focus| focus.is_causal)
            {
                is_complete &= dense.draw(self, pass);
            } else {
                canvas.set_line_width(if pass == Pass::CausalPast { 2.0 } else { 1.2 });
                self.draw_messages(pass);
                self.draw_lost_messages(pass);
                self.draw_events(pass);
            }
        }
        canvas.set_global_alpha(1.0);
        intervals::draw_labels(canvas, theme, &interval_labels);
        self.draw_message_names();
        self.draw_causal_chain();
        self.draw_lane_names();
        is_complete
    }

    fn is_in_causal_past(&self, event: u64) -> bool {
        self.diagram.causal_past.as_ref().is_some_and(|past| past.events.binary_search(&event).is_ok())
    }

    /// Returns whether an event is drawn in this pass.
    pub fn includes_event(&self, pass: Pass, event: u64) -> bool {
        match pass {
            Pass::All => self.diagram.shows_event(event),
            Pass::Unrelated => !self.is_in_causal_past(event),
            Pass::CausalPast => self.is_in_causal_past(event),
        }
    }

    /// Returns whether a message is drawn in this pass. It belongs to the causal past if its arrival does, and
    /// its sending either does too or happened before the window.
    pub fn includes_arrow(&self, pass: Pass, arrow: &MessageArrow) -> bool {
        if pass == Pass::All {
            return self.diagram.focus.as_ref().is_none_or(|focus| focus.has_arrow(arrow));
        }
        let MessageArrow { cause: send_event, event: arrival_event, .. } = *arrow;
        // Event number 0 means "none".
        let has_arrived = arrival_event > 0;
        let in_causal_past = has_arrived
            && self.is_in_causal_past(arrival_event)
            && (arrow.sent < self.diagram.window_start || self.is_in_causal_past(send_event));
        if pass == Pass::CausalPast { in_causal_past } else { !in_causal_past }
    }

    /// Draws vertical grid lines with their times.
    fn draw_time_axis(&self) {
        let Self { canvas, diagram, theme, .. } = *self;
        canvas.set_font(&format!("11px {}", theme.font));
        canvas.set_text_align("center");
        canvas.set_line_width(1.0);
        let interval = diagram.window_length / AXIS_INTERVALS;
        for tick in 0..=AXIS_INTERVALS {
            let time = diagram.window_start + interval * tick;
            let x = self.projection.x(time);
            canvas.set_stroke_style_str(&theme.line_faint);
            stroke_line(canvas, (x, MARGIN_TOP), (x, self.height - MARGIN_BOTTOM));
            canvas.set_fill_style_str(&theme.text_muted);
            let label = if interval < PRECISE_LABELS_BELOW_NS {
                format::precise_time(time)
            } else {
                format::time(time)
            };
            let _ = canvas.fill_text(&label, x, MARGIN_TOP - 18.0);
        }
    }

    /// Shades the time during which each fault is active, and draws its name above.
    fn draw_faults(&self) {
        let canvas = self.canvas;
        let plot_right = self.width - MARGIN_RIGHT;
        let plot_height = self.height - MARGIN_TOP - MARGIN_BOTTOM;
        // A Byzantine server would shade the rest of the run, and its twin's lane already shows it.
        for fault in self.faults.iter().filter(|fault| fault.can_heal()) {
            let left = self.projection.x(fault.from).max(self.projection.margin_left);
            let right = self.projection.x(fault.to).min(plot_right);
            let is_instantaneous = fault.from == fault.to;
            let has_visible_width = right > left;
            if has_visible_width
                || (is_instantaneous
                    && (self.projection.margin_left..plot_right).contains(&self.projection.x(fault.from)))
            {
                canvas.set_fill_style_str(&self.theme.fault);
                canvas.set_global_alpha(0.07);
                canvas.fill_rect(left, MARGIN_TOP, (right - left).max(1.0), plot_height);
                canvas.set_global_alpha(1.0);
                canvas.set_text_align("left");
                let _ = canvas.fill_text(&fault.label, left + 3.0, MARGIN_TOP - 4.0);
            }
        }
    }

    /// Draws each node's line, which is dotted while the node is down and thick while it is paused.
    fn draw_lanes(&self) {
        let Self { canvas, theme, projection, .. } = *self;
        let lanes_per_line =
            if projection.lane_height < MIN_LINE_SPACING { self.lanes_per_name() } else { 1 };
        let clamped_x = |time: u64| projection.x(time).max(self.projection.margin_left);
        for (index, lane) in self.diagram.data.lanes.iter().enumerate() {
            let y = projection.y(lane.node);
            canvas.set_line_width(1.0);
            canvas.set_stroke_style_str(&theme.line_strong);
            if let Some(joined) = self.join_time(lane).filter(|_| index % lanes_per_line == 0) {
                stroke_line(canvas, (clamped_x(joined), y), (self.width - MARGIN_RIGHT, y));
            }
            for &(from, to) in &lane.down {
                let (start, end) = ((clamped_x(from), y), (projection.x(to), y));
                // Erase the solid line first.
                canvas.set_line_width(4.0);
                canvas.set_stroke_style_str(&theme.background);
                stroke_line(canvas, start, end);
                canvas.set_line_width(1.5);
                canvas.set_stroke_style_str(&theme.fault);
                set_dash(canvas, &[2.0, 4.0]);
                stroke_line(canvas, start, end);
                set_dash(canvas, &[]);
                stroke_cross(canvas, start, 4.0);
            }
            for &(from, to) in &lane.paused {
                canvas.set_line_width(5.0);
                canvas.set_global_alpha(0.4);
                canvas.set_stroke_style_str(&theme.fault);
                stroke_line(canvas, (clamped_x(from), y), (projection.x(to), y));
                canvas.set_global_alpha(1.0);
            }
        }
    }

    /// Returns when a lane's node first started, or `None` if it has not by the end of the window.
    fn join_time(&self, lane: &Lane) -> Option<u64> {
        lane.born.filter(|time| *time < self.diagram.window_end())
    }

    /// Returns n such that naming every n-th lane keeps the names from overlapping.
    fn lanes_per_name(&self) -> usize {
        (LABEL_SPACE / self.projection.lane_height).ceil().max(1.0) as usize
    }

    /// Draws the nodes' names, erasing anything that extends into the left margin.
    fn draw_lane_names(&self) {
        let Self { canvas, theme, .. } = *self;
        canvas.set_fill_style_str(&theme.background);
        canvas.fill_rect(0.0, MARGIN_TOP, self.projection.margin_left - 8.0, self.height);
        canvas.set_font(&format!("600 12px {}", theme.font));
        canvas.set_text_align("right");
        for lane in self.diagram.data.lanes.iter().step_by(self.lanes_per_name()) {
            let has_joined = self.join_time(lane).is_some();
            canvas.set_fill_style_str(if has_joined { &theme.text } else { &theme.text_faint });
            let _ = canvas.fill_text(
                &lane.name,
                self.projection.margin_left - 12.0,
                self.projection.y(lane.node) + 4.0,
            );
        }
    }

    /// Draws an arrow for each message that was not lost. Arrows of the same color share one path, because
    /// thousands of separate strokes would be too slow.
    fn draw_messages(&self, pass: Pass) {
        let canvas = self.canvas;
        let kind_roles: Vec<_> = self.legend.iter().map(LegendEntry::role).collect();
        for (index, (role, _)) in MESSAGE_ROLES.iter().enumerate() {
            let color =
                self.theme.message_colors.get(index).map_or(&self.theme.text_muted, |color| &color.css);
            canvas.set_stroke_style_str(color);
            canvas.set_fill_style_str(color);
            let arrows = self.diagram.data.arrows.iter().filter(|arrow| {
                !arrow.lost
                    && kind_roles.get(usize::from(arrow.kind)) == Some(role)
                    && self.includes_arrow(pass, arrow)
            });
            canvas.begin_path();
            for arrow in arrows.clone() {
                let (points, _) = arrow_path(arrow, &self.projection);
                add_polyline(canvas, &points);
            }
            canvas.stroke();
            canvas.begin_path();
            for arrow in arrows {
                let (points, arrives) = arrow_path(arrow, &self.projection);
                if arrives && let [.., before_tip, tip] = points[..] {
                    add_arrowhead(canvas, before_tip, tip);
                }
            }
            canvas.fill();
        }
    }

    /// Names the messages among the selected event's causes and effects, where there is room.
    fn draw_message_names(&self) {
        let Self { canvas, diagram, theme, .. } = *self;
        let Some(focus) = diagram.focus.as_ref().filter(|focus| focus.is_causal) else { return };
        canvas.set_font(&format!("12px {}", theme.font));
        canvas.set_text_align("center");
        let mut taken: Vec<(f64, f64, f64)> = Vec::new();
        for arrow in
            diagram.data.arrows.iter().filter(|arrow| focus.has_arrow(arrow) && arrow.from != arrow.to)
        {
            let Some(LegendEntry { label, .. }) = self.legend.get(usize::from(arrow.kind)) else { continue };
            let (points, _) = arrow_path(arrow, &self.projection);
            let (x, y) = (points[0].0.midpoint(points[1].0), points[0].1.midpoint(points[1].1));
            let reach = label.chars().count() as f64 * 3.4;
            let is_free = taken.iter().all(|(its_x, its_y, its_reach)| {
                (its_x - x).abs() > its_reach + reach || (its_y - y).abs() > 2.0 * LABEL_SPACE
            });
            if is_free && x - reach > self.projection.margin_left {
                taken.push((x, y, reach));
                canvas.set_fill_style_str(&theme.background);
                canvas.fill_rect(x - reach, y - LABEL_SPACE / 2.0, 2.0 * reach, LABEL_SPACE);
                canvas.set_fill_style_str(&theme.text_muted);
                let _ = canvas.fill_text(label, x, y + 4.0);
            }
        }
    }

    /// Draws each lost message as a dashed line that ends in a cross.
    fn draw_lost_messages(&self, pass: Pass) {
        let canvas = self.canvas;
        let arrows =
            self.diagram.data.arrows.iter().filter(|arrow| arrow.lost && self.includes_arrow(pass, arrow));
        canvas.set_stroke_style_str(&self.theme.text_faint);
        set_dash(canvas, &[3.0, 3.0]);
        canvas.begin_path();
        for arrow in arrows.clone() {
            add_polyline(canvas, &self.lost_arrow_path(arrow));
        }
        canvas.stroke();
        set_dash(canvas, &[]);
        canvas.set_stroke_style_str(&self.theme.fault);
        for end in arrows.filter_map(|arrow| self.lost_arrow_path(arrow).pop()) {
            stroke_cross(canvas, end, 3.0);
        }
    }

    /// Returns the points of a lost message, which ends short of its receiver's line.
    fn lost_arrow_path(&self, arrow: &MessageArrow) -> Vec<(f64, f64)> {
        let (mut points, _) = arrow_path(arrow, &self.projection);
        // A message that was held at a cut link keeps its own path, which shows it waiting between two lanes.
        if arrow.held.is_some() {
            return points;
        }
        let ((start_x, start_y), (end_x, end_y)) = (points[0], points[1]);
        let shorten = |start: f64, end: f64| start + (end - start) * LOST_ARROW_FRACTION;
        // A message that was dropped as it was sent would be vertical, so give it a slant.
        let x = if end_x - start_x < 6.0 { start_x + 10.0 } else { shorten(start_x, end_x) };
        points[1] = (x, shorten(start_y, end_y));
        points
    }

    /// Draws each event as a small square on its node's line.
    fn draw_events(&self, pass: Pass) {
        let Self { canvas, projection, .. } = *self;
        canvas.set_fill_style_str(&self.theme.text);
        canvas.begin_path();
        let half_size = if projection.lane_height < LABEL_SPACE { 1.0 } else { 2.2 };
        for dot in &self.diagram.data.events {
            if dot.node != NO_NODE && self.includes_event(pass, dot.event) {
                let (x, y) = (projection.x(dot.time), projection.y(dot.node));
                canvas.rect(x - half_size, y - half_size, 2.0 * half_size, 2.0 * half_size);
            }
        }
        canvas.fill();
    }

    /// Draws the steps of the selected event's causal chain as circles, numbered as in the side panel.
    fn draw_causal_chain(&self) {
        let Self { canvas, theme, projection, .. } = *self;
        let Some(past) = &self.diagram.causal_past else { return };
        canvas.set_text_align("center");
        let (mut previous_x, mut previous_y) = (f64::NEG_INFINITY, f64::NEG_INFINITY);
        let mut number_below = false;
        for (index, step) in past.chain.iter().enumerate().filter(|(_, step)| step.node != NO_NODE) {
            let (x, y) = (projection.x(step.time), projection.y(step.node));
            // Numbers that would overlap alternate between above and below the line.
            let is_near_previous = (previous_y - y).abs() < 1.0 && x - previous_x < LABEL_SPACE;
            number_below = is_near_previous && !number_below;
            (previous_x, previous_y) = (x, y);

            let is_selected = step.event == past.event;
            let radius = if is_selected { 7.0 } else { 4.0 };
            canvas.begin_path();
            let _ = canvas.arc(x, y, radius, 0.0, TAU);
            canvas.set_fill_style_str(if is_selected { &theme.focus } else { &theme.background });
            canvas.fill();
            canvas.set_line_width(2.0);
            canvas.set_stroke_style_str(&theme.text);
            canvas.stroke();
            canvas.set_font(&format!("600 11px {}", theme.font));
            canvas.set_fill_style_str(&theme.text);
            let baseline = if number_below { y + radius + 12.0 } else { y - radius - 4.0 };
            let _ = canvas.fill_text(&(index + 1).to_string(), x, baseline);
        }
    }
}

/// Returns the points of a message's arrow, and whether it reaches the receiver.
pub fn arrow_path(arrow: &MessageArrow, projection: &Projection<'_>) -> (Vec<(f64, f64)>, bool) {
    arrow.path(|time| projection.x(time), |node| projection.y(node))
}

/// Draws a line in the current stroke style.
pub fn stroke_line(canvas: &Canvas, from: (f64, f64), to: (f64, f64)) {
    polyline_path(canvas, &[from, to]);
    canvas.stroke();
}

fn stroke_cross(canvas: &Canvas, (x, y): (f64, f64), half_size: f64) {
    stroke_line(canvas, (x - half_size, y - half_size), (x + half_size, y + half_size));
    stroke_line(canvas, (x - half_size, y + half_size), (x + half_size, y - half_size));
}

/// Adds a polyline to the current path.
fn add_polyline(canvas: &Canvas, points: &[(f64, f64)]) {
    let (start_x, start_y) = points[0];
    canvas.move_to(start_x, start_y);
    points[1..].iter().for_each(|&(x, y)| canvas.line_to(x, y));
}

/// Adds a triangle to the current path, pointing away from `from`.
fn add_arrowhead(canvas: &Canvas, from: (f64, f64), (tip_x, tip_y): (f64, f64)) {
    let (dx, dy) = (tip_x - from.0, tip_y - from.1);
    let length = (dx * dx + dy * dy).sqrt().max(0.001);
    let (unit_x, unit_y) = (dx / length, dy / length);
    let (base_x, base_y) = (tip_x - ARROWHEAD_LENGTH * unit_x, tip_y - ARROWHEAD_LENGTH * unit_y);
    canvas.move_to(tip_x, tip_y);
    canvas.line_to(base_x + ARROWHEAD_HALF_WIDTH * unit_y, base_y - ARROWHEAD_HALF_WIDTH * unit_x);
    canvas.line_to(base_x - ARROWHEAD_HALF_WIDTH * unit_y, base_y + ARROWHEAD_HALF_WIDTH * unit_x);
}
