//! Draws one node of a crowd: its shape and name, and decorations such as a crown, a queue and badges.
//!
//! Clients and backends are boxes, and all other nodes are circles. Smaller nodes get fewer decorations. All
//! lengths are in CSS pixels.
//!
//! Several parts of a [`NodeFrame`] have similar names. `status` says whether the process is running, `state`
//! is the protocol's label, such as "Follower", and `mark` selects a decoration, such as the leader's crown.
//! `body` is the shape, and `hue` the color number (0 is neutral).

use netsplit_lab::catalog::ids::{Body, Mark};
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::frame::{BadgeFrame, NodeStatus, QueueFrame};
use netsplit_lab::{FaultType, NodeFrame};
use web_sys::CanvasRenderingContext2d as Canvas;

use crate::workbench::stage::layout::NodePosition;
use crate::workbench::stage::render::shapes::{
    self, BadgeIcons, circle_path, polygon_path, rounded_rect_path, set_dash,
};
use crate::workbench::stage::theme::{Color, Theme};

// The smallest node radius at which each decoration is drawn.
const MIN_RADIUS_FOR_BOX_CROWN: f64 = 10.0;
const MIN_RADIUS_FOR_NAME: f64 = 11.0;
const MIN_RADIUS_FOR_INNER_RING: f64 = 14.0;
const MIN_RADIUS_FOR_LABEL: f64 = 15.0;

/// The distance from a circle's outline to the inner ring that marks a leader or a candidate.
const INNER_RING_INSET: f64 = 5.0;
const BOX_CORNER_RADIUS: f64 = 6.0;
const NEUTRAL_OPACITY: f64 = 0.5;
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
    /// Whether labels, queues and full-size badges are drawn.
    pub show_labels: bool,
    /// Whether the state label fits below the node.
    pub state_label_fits: bool,
    pub min_name_size: f64,
    pub stage_width: f64,
    /// Whether the layout is tiered. Only that layout has space for queues.
    pub tiered: bool,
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
        half_height: position.half_height(),
        color: if crashed { &gray } else { theme.hue_color(node.hue, style.hues_are_shards) },
        crashed,
    };
    // Neutral nodes recede, so that the ones that hold something stand out.
    let is_neutral = node.hue == 0 && node.status() == NodeStatus::Up && position.card_aspect.is_none();
    canvas.set_global_alpha(if is_neutral { NEUTRAL_OPACITY } else { 1.0 });
    painter.draw();
    canvas.set_global_alpha(1.0);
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
        let Self { style, node, .. } = *self;
        if self.position.card_aspect.is_some() {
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
            self.draw_state();
        }
        self.draw_badges();
    }

    /// Starts a path around the node's box.
    fn box_path(&self, corner_radius: f64) {
        let half_width = self.position.radius;
        let half_height = self.half_height;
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

    /// Draws a round node with its mark (leader or candidate).
    fn draw_circle(&self) {
        let Self { canvas, theme, node, color, .. } = *self;
        let NodePosition { x, y, radius, .. } = self.position;
        let is_small = radius < MIN_RADIUS_FOR_INNER_RING;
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

        match node.mark() {
            Mark::Leader | Mark::LeaderInDoubt => {
                if !is_small {
                    circle_path(canvas, x, y, radius - INNER_RING_INSET);
                    canvas.set_line_width(1.25);
                    canvas.stroke();
                }
                let scale = if is_small { 0.5 } else { (radius / 34.0).clamp(0.6, 1.0) };
                self.draw_crown(&color.css, y - radius - 11.0 * scale, scale);
            }
            Mark::Candidate => {
                circle_path(canvas, x, y, radius - INNER_RING_INSET);
                set_dash(canvas, &[4.0, 3.0]);
                canvas.set_line_width(1.5);
                canvas.stroke();
                set_dash(canvas, &[]);
            }
            Mark::Joining(_) | Mark::None => {}
        }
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
        self.box_path(if node.body() == Body::Client { position.radius * 0.28 } else { BOX_CORNER_RADIUS });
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
        if self.position.card_aspect.is_some() {
            self.box_path(BOX_CORNER_RADIUS);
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

    /// Draws the name inside the node.
    fn draw_name(&self) {
        let Self { canvas, theme, node, half_height, crashed, .. } = *self;
        let NodePosition { x, y, radius, .. } = self.position;
        canvas.set_text_align("center");
        if node.status() == NodeStatus::Paused {
            self.draw_pause_icon(x + radius * 0.72, y - half_height * 0.6, 4.0);
        }

        let is_client = node.body() == Body::Client;
        let font_size = if is_client {
            (radius * 0.66).clamp(11.0, 14.0)
        } else {
            // In a small node, the name fills the width, at up to 12 px.
            let size_to_fill = radius * 2.4 / node.name.len().max(1) as f64;
            (radius * 0.48).max(size_to_fill.min(12.0)).clamp(self.style.min_name_size, 16.0)
        };
        // A crashed node's name goes below the cross.
        let baseline = y + font_size * 0.36 + if crashed { half_height * 0.5 } else { 0.0 };
        canvas.set_font(&format!("600 {font_size:.0}px {}", theme.font));
        canvas.set_fill_style_str(if crashed { &theme.text_faint } else { &theme.text });
        let _ = canvas.fill_text(&node.name, x, baseline);
    }

    fn draw_pause_icon(&self, x: f64, y: f64, half_height: f64) {
        let (bar_width, bar_height) = (half_height * 0.45, half_height * 2.0);
        self.canvas.set_fill_style_str(&self.theme.text);
        self.canvas.fill_rect(x - half_height * 0.75, y - half_height, bar_width, bar_height);
        self.canvas.fill_rect(x + half_height * 0.3, y - half_height, bar_width, bar_height);
    }

    /// Draws the queue to the right of the node: a hollow dot for each request in service, a filled dot for
    /// each waiting request, and "+n" for those that do not fit.
    fn draw_queue(&self) {
        let Self { canvas, theme, position, .. } = *self;
        let Some(QueueFrame { in_service: busy, waiting, limit }) = self.node.queue else { return };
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

    /// Draws the state, such as "Leader", below the node.
    fn draw_state(&self) {
        let label = match self.node.status() {
            NodeStatus::Crashed => translate("scene-crashed", &[]),
            NodeStatus::Paused => translate("scene-paused", &[]),
            NodeStatus::Up | NodeStatus::Absent if self.node.client => return,
            NodeStatus::Up | NodeStatus::Absent => self.node.state.clone(),
        };
        if self.position.radius >= MIN_RADIUS_FOR_LABEL && self.style.state_label_fits && !label.is_empty() {
            self.draw_label(&label, self.position.y + self.half_height + 20.0);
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
        let mut badges = self.node.badges.iter().filter(|BadgeFrame { kind, .. }| needs_badge(kind));
        if style.show_labels {
            for (order, BadgeFrame { kind, amount }) in badges.take(MAX_BADGES).enumerate() {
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
