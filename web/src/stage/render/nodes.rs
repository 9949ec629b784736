//! Draws one node: its shape and name, and decorations such as a crown, a queue, badges and a log.
//!
//! Clients and backends are boxes, and all other nodes are circles. Smaller nodes get fewer decorations. All
//! lengths are in CSS pixels.
//!
//! Several parts of a [`NodeFrame`] have similar names. `status` says whether the process is running, `state`
//! is the protocol's label, such as "Follower", and `mark` selects a decoration, such as the leader's crown.
//! `body` is the shape, `hue` the color number (0 is neutral), `gauge` a timer and `cells` the log.

use std::f64::consts::{FRAC_PI_2, TAU};

use netsplit_lab::catalog::ids::{Body, Mark};
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::{FaultType, NodeFrame, StringId};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::log_cells::draw_log_cells;
use super::shapes::{self, BadgeIcons, circle_path, polygon_path, rounded_rect_path, set_dash};
use crate::stage::layout::NodePosition;
use crate::stage::theme::{Color, Theme};

// The smallest node radius at which each decoration is drawn.
const MIN_RADIUS_FOR_BOX_CROWN: f64 = 10.0;
const MIN_RADIUS_FOR_NAME: f64 = 11.0;
const MIN_RADIUS_FOR_TIMER: f64 = 14.0;
const MIN_RADIUS_FOR_LABEL: f64 = 15.0;
const MIN_RADIUS_FOR_LOG: f64 = 22.0;
const MIN_RADIUS_FOR_CAPTION: f64 = 24.0;

/// The distance from a circle's outline to the inner ring that marks a leader or a candidate.
const INNER_RING_INSET: f64 = 5.0;
const BOX_CORNER_RADIUS: f64 = 6.0;
const HATCH_SPACING: f64 = 6.0;
const MAX_BADGES: usize = 2;
const BADGE_SPACING: f64 = 24.0;
const MAX_BUSY_DOTS: u32 = 3;
const MAX_WAITING_DOTS: u32 = 5;

/// The outline of a crown at full size, as `(x, y)` offsets from its center.
const CROWN_OUTLINE: [(f64, f64); 7] =
    [(-10.0, 6.0), (-11.5, -6.0), (-5.0, -1.2), (0.0, -8.0), (5.0, -1.2), (11.5, -6.0), (10.0, 6.0)];

/// The inputs for drawing a node that do not come from the node itself.
pub struct NodeStyle<'a> {
    pub theme: &'a Theme,
    pub icons: &'a BadgeIcons,
    /// Whether hues identify shards instead of terms.
    pub hues_are_shards: bool,
    /// Whether labels, logs, queues and full-size badges are drawn.
    pub show_labels: bool,
    /// Whether the state label fits below the node.
    pub state_label_fits: bool,
    /// Whether the node is in a labeled group, whose label replaces the node's caption.
    pub grouped: bool,
    pub stage_width: f64,
    /// Whether the log fits below the state label.
    pub log_fits: bool,
    /// Whether the note about unsafe acknowledged writes fits below the log.
    pub ack_note_fits: bool,
    /// Whether the layout is tiered. Only that layout has space for queues.
    pub tiered: bool,
    /// Whether the user is aiming a fault tool that does not apply to nodes.
    pub dimmed: bool,
    /// Whether the active tool applies to nodes.
    pub targetable: bool,
    /// Whether the node is picked for the active tool.
    pub picked: bool,
    pub selected: bool,
    /// Whether presentation mode is on, which hides timers and enlarges names.
    pub presenting: bool,
}

impl NodeStyle<'_> {
    fn has_halo(&self) -> bool {
        self.picked || self.selected || self.targetable
    }
}

/// Returns whether a node is drawn as a box instead of a circle.
pub fn is_box(node: &NodeFrame) -> bool {
    matches!(node.body(), Body::Client | Body::Backend)
}

/// Shifts the center `x` of a label so that the label stays on the stage, unless its node is off the stage.
pub fn clamp_label_x(x: f64, half_width: f64, stage_width: f64) -> f64 {
    if (0.0..=stage_width).contains(&x) { x.min(stage_width - half_width).max(half_width) } else { x }
}

/// Draws a node with all its decorations.
pub fn draw_node(canvas: &Canvas, style: &NodeStyle<'_>, node: &NodeFrame, position: NodePosition) {
    let theme = style.theme;
    let crashed = node.status() == NodeStatus::Crashed;
    let gray = Color { css: theme.text_faint.clone(), fill: theme.background.clone(), ..Color::default() };
    let painter = NodePainter {
        canvas,
        style,
        theme,
        node,
        position,
        half_height: position.half_height(node.body()),
        color: if crashed { &gray } else { theme.hue_color(node.hue, style.hues_are_shards) },
        crashed,
    };
    painter.draw();
}

/// The values that all parts of a node's drawing share.
struct NodePainter<'a> {
    canvas: &'a Canvas,
    style: &'a NodeStyle<'a>,
    theme: &'a Theme,
    node: &'a NodeFrame,
    position: NodePosition,
    half_height: f64,
    color: &'a Color,
    crashed: bool,
}

impl NodePainter<'_> {
    fn draw(&self) {
        let Self { canvas, style, node, .. } = *self;
        canvas.set_global_alpha(if style.dimmed { 0.4 } else { 1.0 });
        if style.has_halo() {
            self.draw_halo();
        }
        if is_box(node) {
            self.draw_box();
        } else {
            self.draw_circle();
        }
        if self.crashed {
            self.draw_crash_overlay();
        }
        if self.position.radius >= MIN_RADIUS_FOR_NAME {
            self.draw_name();
        }
        if style.show_labels {
            if style.tiered && !node.client {
                self.draw_queue();
            }
            self.draw_label_and_log();
        }
        self.draw_badges();
        canvas.set_global_alpha(1.0);
    }

    /// Starts a path around the node's box, enlarged by `margin`.
    fn box_path(&self, margin: f64, corner_radius: f64) {
        let half_width = self.position.radius + margin;
        let half_height = self.half_height + margin;
        let (left, top) = (self.position.x - half_width, self.position.y - half_height);
        rounded_rect_path(self.canvas, left, top, half_width * 2.0, half_height * 2.0, corner_radius);
    }

    /// Strokes the current path as the node's outline, which is dashed if the node has crashed.
    fn stroke_outline(&self, color: &str, line_width: f64) {
        self.canvas.set_stroke_style_str(color);
        self.canvas.set_line_width(line_width);
        if self.crashed {
            set_dash(self.canvas, &[4.0, 4.0]);
        }
        self.canvas.stroke();
        set_dash(self.canvas, &[]);
    }

    /// Draws the outline around a node that is picked, selected, or a possible target of the active tool.
    fn draw_halo(&self) {
        let Self { canvas, style, theme, position, .. } = *self;
        if is_box(self.node) {
            self.box_path(5.0, 9.0);
        } else {
            // Stay outside the background disc that `draw_circle` paints.
            circle_path(canvas, position.x, position.y, position.radius + 13.0);
        }
        let (color, line_width) = if style.picked {
            (&theme.fault, 2.0)
        } else if style.selected {
            (&theme.focus, 2.0)
        } else {
            (&theme.line_strong, 1.25)
        };
        canvas.set_stroke_style_str(color);
        canvas.set_line_width(line_width);
        let is_solid = style.selected && !style.picked;
        if !is_solid {
            set_dash(canvas, &[4.0, 3.0]);
        }
        canvas.stroke();
        set_dash(canvas, &[]);
    }

    /// Draws a round node with its mark (leader, candidate or joining) and its timer.
    fn draw_circle(&self) {
        let Self { canvas, theme, node, color, .. } = *self;
        let NodePosition { x, y, radius, .. } = self.position;
        let is_small = radius < MIN_RADIUS_FOR_TIMER;
        // A larger disc in the background color keeps links away from the outline.
        circle_path(canvas, x, y, radius + if is_small { 2.0 } else { 11.0 });
        canvas.set_fill_style_str(&theme.background);
        canvas.fill();
        circle_path(canvas, x, y, radius);
        canvas.set_fill_style_str(if node.body() == Body::Balancer { &theme.raised } else { &color.fill });
        canvas.fill();
        self.stroke_outline(&color.css, if is_small { 1.5 } else { 2.0 });
        if self.crashed {
            return;
        }

        let timer = node.gauge.filter(|_| !is_small && !self.style.presenting);
        match node.mark() {
            Mark::Leader | Mark::LeaderInDoubt => {
                if !is_small {
                    circle_path(canvas, x, y, radius - INNER_RING_INSET);
                    canvas.set_line_width(1.25);
                    canvas.stroke();
                }
                let scale = if is_small { 0.5 } else { (radius / 34.0).clamp(0.6, 1.0) };
                let timer_clearance = if timer.is_some() { 8.0 * scale } else { 0.0 };
                self.draw_crown(&color.css, y - radius - 11.0 * scale - timer_clearance, scale);
            }
            Mark::Candidate => {
                circle_path(canvas, x, y, radius - INNER_RING_INSET);
                set_dash(canvas, &[4.0, 3.0]);
                canvas.set_line_width(1.5);
                canvas.stroke();
                set_dash(canvas, &[]);
            }
            // The progress of joining takes the place of the timer.
            Mark::Joining(_) => return self.draw_progress_arc(&color.css, node.progress),
            Mark::None => {}
        }
        if let Some(remaining) = timer {
            self.draw_progress_arc(&theme.text_faint, remaining);
        }
    }

    /// Draws a track around the node, and fills `fraction` of it clockwise from the top.
    fn draw_progress_arc(&self, color: &str, fraction: f32) {
        let canvas = self.canvas;
        let NodePosition { x, y, radius, .. } = self.position;
        let arc_radius = radius + (radius * 0.24).clamp(4.0, 8.0);
        canvas.set_line_width(if radius < 22.0 { 2.0 } else { 3.0 });
        circle_path(canvas, x, y, arc_radius);
        canvas.set_stroke_style_str(&self.theme.line_faint);
        canvas.stroke();
        canvas.begin_path();
        let sweep = TAU * f64::from(fraction).clamp(0.0, 1.0);
        let _ = canvas.arc(x, y, arc_radius, -FRAC_PI_2, -FRAC_PI_2 + sweep);
        canvas.set_stroke_style_str(color);
        canvas.stroke();
    }

    /// Draws a leader's crown centered at `y`. It is hollow if the leadership is in doubt.
    fn draw_crown(&self, color: &str, y: f64, scale: f64) {
        let canvas = self.canvas;
        let is_hollow = self.node.mark() == Mark::LeaderInDoubt;
        polygon_path(canvas, &CROWN_OUTLINE.map(|(dx, dy)| (self.position.x + dx * scale, y + dy * scale)));
        canvas.set_fill_style_str(if is_hollow { &self.theme.background } else { color });
        canvas.fill();
        canvas.set_stroke_style_str(color);
        canvas.set_line_width(1.6);
        canvas.stroke();
    }

    /// Draws a client or a backend.
    fn draw_box(&self) {
        let Self { canvas, theme, node, position, color, crashed, .. } = *self;
        self.box_path(
            0.0,
            if node.body() == Body::Client { position.radius * 0.28 } else { BOX_CORNER_RADIUS },
        );
        let is_neutral = node.hue == 0 && !crashed;
        canvas.set_fill_style_str(if is_neutral { &theme.raised } else { &color.fill });
        canvas.fill();
        self.stroke_outline(if is_neutral { &theme.line_strong } else { &color.css }, 1.5);
        // On a client, a crown means that it holds a lock or believes that it does.
        let has_crown = matches!(node.mark(), Mark::Leader | Mark::LeaderInDoubt);
        if has_crown && !crashed && position.radius >= MIN_RADIUS_FOR_BOX_CROWN {
            let crown_color = if is_neutral { &theme.text } else { &color.css };
            self.draw_crown(crown_color, position.y - self.half_height - 9.0, 0.8);
        }
    }

    /// Covers a crashed node with diagonal hatching and a cross.
    fn draw_crash_overlay(&self) {
        let Self { canvas, theme, half_height, .. } = *self;
        let NodePosition { x, y, radius, .. } = self.position;
        canvas.save();
        if is_box(self.node) {
            self.box_path(0.0, BOX_CORNER_RADIUS);
        } else {
            circle_path(canvas, x, y, radius);
        }
        canvas.clip();
        canvas.set_stroke_style_str(&theme.line_strong);
        canvas.set_global_alpha(canvas.global_alpha() * 0.5);
        canvas.set_line_width(1.25);
        canvas.begin_path();
        let mut offset = -radius - half_height;
        while offset < radius + half_height {
            canvas.move_to(x + offset, y - half_height);
            canvas.line_to(x + offset + 2.0 * half_height, y + half_height);
            offset += HATCH_SPACING;
        }
        canvas.stroke();
        canvas.restore();
        shapes::draw_cross(canvas, theme, x, y - half_height * 0.2, (half_height * 0.34).clamp(2.5, 12.0));
    }

    /// Draws the name inside the node, with a caption such as "term 3" below it if that fits.
    fn draw_name(&self) {
        let Self { canvas, style, theme, node, half_height, crashed, .. } = *self;
        let NodePosition { x, y, radius, .. } = self.position;
        canvas.set_text_align("center");
        if node.status() == NodeStatus::Paused {
            // A paused node's label contains its name, so the pause icon can replace the name.
            if style.show_labels && self.label_fits() {
                return self.draw_pause_icon(x, y, (radius * 0.28).clamp(4.0, 10.0));
            }
            self.draw_pause_icon(x + radius * 0.72, y - half_height * 0.6, 4.0);
        }

        let is_client = node.body() == Body::Client;
        let has_caption = radius >= MIN_RADIUS_FOR_CAPTION
            && !node.caption.is_empty()
            && !is_client
            && !crashed
            && !style.grouped;
        let font_size = if style.presenting {
            13.0
        } else if is_client {
            (radius * 0.66).clamp(11.0, 14.0)
        } else {
            // In a small node, the name fills the width, at up to 12 px.
            let size_to_fill = radius * 2.4 / node.name.len().max(1) as f64;
            (radius * 0.48).max(size_to_fill.min(12.0)).clamp(9.0, 16.0)
        };
        let line_spacing = 7.0 + radius * 0.2;
        let shift_up = if crashed {
            // The name goes below the cross.
            -half_height * 0.5
        } else if has_caption {
            font_size * 0.22 + 14.0 - line_spacing
        } else {
            0.0
        };
        let baseline = y + font_size * 0.36 - shift_up;
        canvas.set_font(&format!("600 {font_size:.0}px {}", theme.font));
        canvas.set_fill_style_str(if crashed { &theme.text_faint } else { &theme.text });
        let _ = canvas.fill_text(&node.name, x, baseline);
        if has_caption {
            self.draw_caption(baseline + line_spacing);
        }
    }

    fn draw_pause_icon(&self, x: f64, y: f64, half_height: f64) {
        let (bar_width, bar_height) = (half_height * 0.45, half_height * 2.0);
        self.canvas.set_fill_style_str(&self.theme.text);
        self.canvas.fill_rect(x - half_height * 0.75, y - half_height, bar_width, bar_height);
        self.canvas.fill_rect(x + half_height * 0.3, y - half_height, bar_width, bar_height);
    }

    /// Draws the caption, condensed to fit inside the node's innermost ring.
    fn draw_caption(&self, baseline: f64) {
        let Self { canvas, theme, node, position, .. } = *self;
        let font_size = if node.caption.chars().count() > 8 { 10 } else { 11 };
        canvas.set_font(&format!("{font_size}px {}", theme.font));
        canvas.set_fill_style_str(&theme.text_muted);
        let has_inner_ring = matches!(node.mark(), Mark::Leader | Mark::LeaderInDoubt | Mark::Candidate);
        let ring_radius = position.radius - if has_inner_ring { INNER_RING_INSET } else { 0.0 };
        let below_center = baseline - position.y;
        let chord = 2.0 * (ring_radius * ring_radius - below_center * below_center).max(0.0).sqrt();
        let _ = canvas.fill_text_with_max_width(&node.caption, position.x, baseline, chord - 4.0);
    }

    /// Draws the queue to the right of the node: a hollow dot for each request in service, a filled dot for
    /// each waiting request, and "+n" for those that do not fit.
    fn draw_queue(&self) {
        let Self { canvas, theme, position, .. } = *self;
        let Some((busy, waiting, limit)) = self.node.queue else { return };
        let spacing = (position.radius * 0.5).clamp(5.0, 16.0);
        let dot_radius = spacing * 0.34;
        let mut slots = ((position.free_right / spacing) as u32).saturating_sub(1);
        if busy + waiting > slots.min(MAX_BUSY_DOTS + MAX_WAITING_DOTS) {
            // Reserve a slot for "+n".
            slots = slots.saturating_sub(1);
        }
        let busy_dots = busy.min(MAX_BUSY_DOTS).min(slots);
        let waiting_dots = waiting.min(MAX_WAITING_DOTS).min(slots - busy_dots);

        let mut x = position.x + position.radius + spacing;
        for _ in 0..busy_dots {
            circle_path(canvas, x, position.y, dot_radius);
            canvas.set_line_width(1.6);
            canvas.set_stroke_style_str(&theme.text_muted);
            canvas.stroke();
            x += spacing;
        }
        for _ in 0..waiting_dots {
            circle_path(canvas, x, position.y, dot_radius + 0.6);
            canvas.set_fill_style_str(&theme.text_muted);
            canvas.fill();
            x += spacing;
        }
        let hidden = (busy - busy_dots) + (waiting - waiting_dots);
        let count_fits = position.radius > 12.0 && position.free_right > spacing + 16.0;
        if hidden > 0 && count_fits {
            // A limit of 0 means that the queue is unbounded.
            let is_full = limit > 0 && waiting >= limit;
            canvas.set_font(&format!("600 11px {}", theme.font));
            canvas.set_text_align("left");
            canvas.set_fill_style_str(if is_full { &theme.fault } else { &theme.text_muted });
            let _ = canvas.fill_text(&format!("+{hidden}"), x - dot_radius, position.y + 4.0);
        }
    }

    fn label_fits(&self) -> bool {
        self.position.radius >= MIN_RADIUS_FOR_LABEL && self.style.state_label_fits
    }

    /// Draws the state label, such as "Leader", below the node, and the log below that.
    fn draw_label_and_log(&self) {
        let Self { canvas, style, node, position, .. } = *self;
        if style.tiered && node.role == "backend" {
            return;
        }
        // Stay clear of the halo or the timer's arc.
        let distance = match node.gauge {
            _ if style.has_halo() => 27.0,
            Some(_) => 22.0,
            None => 18.0,
        };
        let mut y = position.y + self.half_height + distance;
        let shows_log = !node.cells.is_empty() && position.radius >= MIN_RADIUS_FOR_LOG && style.log_fits;
        if self.label_fits() {
            let message_id = match node.status() {
                // This label explains that the log below it is the content of the disk.
                NodeStatus::Crashed if shows_log => Some("stage-crashed-disk"),
                NodeStatus::Crashed => Some("stage-crashed"),
                NodeStatus::Paused => Some("stage-paused"),
                NodeStatus::Up | NodeStatus::Absent => None,
            };
            let status_label = message_id.map(|id| translate(id, &[("node", node.name.clone())]));
            let label = status_label.as_deref().unwrap_or(if node.client { "" } else { &node.state });
            if !label.is_empty() {
                self.draw_label(label, y);
                y += 9.0;
            }
        }
        if shows_log {
            draw_log_cells(canvas, style, node, position.x, y);
        }
    }

    /// Draws text on an opaque background, so that links do not cross it.
    fn draw_label(&self, label: &str, baseline: f64) {
        let Self { canvas, theme, .. } = *self;
        canvas.set_font(&format!("12px {}", theme.font));
        canvas.set_text_align("center");
        let mut x = self.position.x;
        if let Ok(metrics) = canvas.measure_text(label) {
            let half_width = metrics.width() / 2.0 + 3.0;
            x = clamp_label_x(x, half_width + 5.0, self.style.stage_width);
            canvas.set_fill_style_str(&theme.background);
            canvas.fill_rect(x - half_width, baseline - 11.0, half_width * 2.0, 15.0);
        }
        canvas.set_fill_style_str(&theme.text_muted);
        let _ = canvas.fill_text(label, x, baseline);
    }

    /// Draws badges for the node's faults at its lower right, or a single dot if labels are off.
    fn draw_badges(&self) {
        let Self { canvas, style, theme, .. } = *self;
        let NodePosition { x, y, radius, .. } = self.position;
        // A crash or a pause is already visible on the node itself.
        let needs_badge =
            |kind| !matches!(FaultType::from_id(kind), Some(FaultType::Crash | FaultType::Pause));
        let mut badges = self.node.badges.iter().filter(|(kind, _)| needs_badge(kind));
        if style.show_labels {
            for (order, (kind, amount)) in badges.take(MAX_BADGES).enumerate() {
                let badge_y = y + self.half_height * 0.78 - BADGE_SPACING * order as f64;
                style.icons.draw_badge(canvas, theme, x + radius * 0.78, badge_y, kind, amount);
            }
        } else if badges.next().is_some() {
            circle_path(canvas, x + radius * 0.8, y + radius * 0.8, 3.0);
            canvas.set_fill_style_str(&theme.fault);
            canvas.fill();
        }
    }
}
