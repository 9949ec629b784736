//! Draws a selection of a small cluster's messages as glyphs. A large cluster has all of its messages: as glyphs, as dots if
//! there are many, or as one stroke per link if there are very many.
//!
//! A message travels along a *route* between two nodes, and its *progress* on that route runs from 0 to 1. A
//! message is *blocked* if the network drops it, or if its connection holds it back and retransmits it. It
//! then stops at an obstacle, such as a partition line. Lengths are in CSS pixels.
//!
//! A [`MessageFrame`] has three times: `sent` is its first transmission, `left` is its latest one, and `due`
//! is when it arrives or is lost.

use netsplit_lab::catalog::ids::{Role, Shape};
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::small::Map;
use netsplit_lab::stage::DirectedLink;
use netsplit_lab::stage::traffic::Candidate;
use netsplit_lab::{Frame, LegendEntry, MessageFrame};
use netsplit_raster::{MovingDot, Scene};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::path::{LANE_OFFSET, NODE_GAP, Path};
use super::shapes::{self, circle_path, polyline_path};
use super::{Overlay, Renderer, is_crowd};
use crate::ui::util::math;

/// Glyphs have tails for up to this many messages.
const MAX_TAILS: usize = 60;
const MAX_TAIL_LENGTH: f64 = 44.0;
/// A topology with more servers than this has short edges, on which full-size glyphs would pile up.
const SMALL_GLYPH_THRESHOLD: usize = 12;
const SMALL_GLYPH_SCALE: f64 = 0.6;
const DOT_RADIUS: f64 = 2.4;
const SMALL_DOT_RADIUS: f64 = 1.7;
/// With more messages than this, dots are small.
const SMALL_DOT_THRESHOLD: usize = 2_000;
/// The number of different stroke widths for a link's traffic.
const TRAFFIC_LEVELS: u32 = 6;
/// The progress at which a blocked message stops if no partition line crosses its route.
const MIDWAY: f64 = 0.45;
/// The progress at which a message stops if its receiver cannot accept it.
const AT_RECEIVER: f64 = 0.93;
/// The progress at which a message is drawn if the user prefers reduced motion.
const REDUCED_MOTION_PROGRESS: f64 = 0.5;
/// How far in front of a partition line a blocked message stops.
const PARTITION_GAP: f64 = 18.0;
/// A glyph is left out while it is closer than this to another one.
const MIN_GLYPH_DISTANCE: f32 = 11.0;
/// How far in front of its receiver a message waits, which keeps it off the name and the state below it.
const WAITING_GAP: f64 = 26.0;
/// How long a blocked message takes to reach its obstacle, in nanoseconds of simulated time.
const APPROACH_NS: f64 = 8e6;
/// How long a lost message takes to fade out, in wall-clock milliseconds.
const FADE_MS: f64 = 420.0;
/// Once more lost messages than this are tracked, those older than `FORGET_LOST_MS` are forgotten.
const MAX_TRACKED_LOST: usize = 400;
const FORGET_LOST_MS: f64 = 2000.0;

/// Identifies a message across frames.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MessageKey {
    from: u32,
    to: u32,
    sent: u64,
}

/// The cross in front of a lost message.
struct LossMarker {
    x: f64,
    y: f64,
    opacity: f64,
}

impl Renderer {
    /// Returns the progress at which a message is drawn.
    fn progress(&self, message: &MessageFrame, route: &Path, frame: &Frame, overlay: &Overlay) -> f64 {
        if overlay.reduced_motion {
            return REDUCED_MOTION_PROGRESS;
        }
        if !is_blocked(message) {
            let is_waiting = message.due <= frame.time;
            let limit = if is_waiting { (1.0 - WAITING_GAP / route.length).max(0.5) } else { 1.0 };
            return unblocked_progress(message, frame.time).min(limit);
        }
        let crossing = self.cuts.iter().filter_map(|line| route.crossing(*line)).reduce(f64::min);
        let receiver_crashed =
            || frame.nodes.iter().any(|node| node.id == message.to && node.status() == NodeStatus::Crashed);
        let obstacle = match crossing {
            Some(crossing) => (crossing - PARTITION_GAP / route.length).max(0.04),
            None if message.is_blocked && receiver_crashed() => AT_RECEIVER,
            None => MIDWAY,
        };
        blocked_progress(message, frame.time, obstacle)
    }

    /// Returns the indices of the messages to draw as glyphs, each with whether the map has a line for it.
    fn chosen_messages(&mut self, frame: &Frame, overlay: &Overlay) -> Vec<(usize, bool)> {
        if is_crowd(frame) {
            return (0..frame.messages.len()).map(|index| (index, true)).collect();
        }
        let candidate = |message: &MessageFrame| Candidate {
            ends: DirectedLink { from: message.from, to: message.to },
            sent: message.sent,
            is_stopped: message.lost || message.is_blocked,
        };
        let candidates = Vec::from_iter(frame.messages.iter().map(candidate));
        let choices =
            self.selection.choose(&self.picture, &candidates, overlay.playing.then_some(frame.time));
        let mut chosen = Vec::from_iter(choices.iter().map(|choice| (choice.index, choice.has_line)));
        let selected = overlay.selected_message.as_ref();
        if let Some(index) =
            selected.and_then(|it| frame.messages.iter().position(|other| it.is_same_message(other)))
        {
            chosen.insert(0, (index, false));
        }
        chosen
    }

    /// Draws messages as glyphs, and records the positions for hit testing.
    pub(super) fn draw_glyphs(
        &mut self,
        canvas: &Canvas,
        frame: &Frame,
        legend: &[LegendEntry],
        overlay: &Overlay,
    ) {
        self.message_positions.clear();
        let topology = self.snapshot.scene.topology.as_ref();
        let has_small_glyphs = topology.is_some_and(|map| map.servers.len() > SMALL_GLYPH_THRESHOLD);
        let mut loss_markers = Vec::new();
        let chosen = self.chosen_messages(frame, overlay);
        for &(index, has_line) in &chosen {
            let message = &frame.messages[index];
            let Some(route) = self.lane(message.from, message.to) else { continue };
            let progress = self.progress(message, &route, frame, overlay);
            let (x, y) = route.point_at(progress);
            let is_near = |other: &(f32, f32, u32)| {
                (other.0 - x as f32).abs().max((other.1 - y as f32).abs()) < MIN_GLYPH_DISTANCE
            };
            if self.message_positions.iter().any(is_near) {
                continue;
            }
            self.message_positions.push((x as f32, y as f32, index as u32));
            let Some(opacity) = self.opacity(message, frame, overlay) else { continue };
            if !has_line {
                // The line of a blocked message ends where it does.
                let end = if is_blocked(message) { progress } else { 1.0 };
                draw_own_line(canvas, &route, end, &self.theme.line_strong, opacity);
            }
            let entry = legend.get(message.kind as usize);
            let color = self.theme.role_color(entry.map_or(Role::Client, LegendEntry::role));
            let shape = entry.map_or(Shape::Circle, LegendEntry::shape);
            if overlay.reduced_motion {
                // An arrow would suggest that a blocked message gets through.
                if !is_blocked(message) {
                    draw_arrow(canvas, &route, &color.css);
                }
            } else if chosen.len() <= MAX_TAILS {
                draw_tail(canvas, &route, progress, &color.css, opacity);
            }
            let (direction_x, direction_y) = route.direction_at(progress);
            let angle = math::atan2(direction_y, direction_x);
            canvas.set_global_alpha(opacity);
            if has_small_glyphs {
                canvas.save();
                let _ = canvas.transform(SMALL_GLYPH_SCALE, 0.0, 0.0, SMALL_GLYPH_SCALE, x, y);
                shapes::draw_message_glyph(canvas, &self.theme, color, shape, 0.0, 0.0, angle);
                canvas.restore();
            } else {
                shapes::draw_message_glyph(canvas, &self.theme, color, shape, x, y, angle);
            }
            canvas.set_global_alpha(1.0);
            if overlay.selected_message.as_ref().is_some_and(|selected| selected.is_same_message(message)) {
                self.draw_selection_ring(canvas, x, y);
            }
            if message.lost {
                let (x, y) = (x + direction_x * 15.0, y + direction_y * 15.0);
                // A lost message is half transparent, but its cross starts out opaque.
                loss_markers.push(LossMarker { x, y, opacity: opacity * 2.0 });
            }
        }
        // The crosses come last, so that no glyph covers them.
        for LossMarker { x, y, opacity } in loss_markers {
            canvas.set_global_alpha(opacity);
            shapes::draw_cross(canvas, &self.theme, x, y, 3.4);
        }
        canvas.set_global_alpha(1.0);
        if self.lost_since.len() > MAX_TRACKED_LOST {
            self.lost_since.retain(|_, fade_start| overlay.wall_ms - *fade_start < FORGET_LOST_MS);
        }
    }

    /// Returns a message's opacity, or `None` if it was lost and has faded out.
    fn opacity(&mut self, message: &MessageFrame, frame: &Frame, overlay: &Overlay) -> Option<f64> {
        if !message.lost {
            return Some(self.foreground.opacity(message));
        }
        let key = MessageKey { from: message.from, to: message.to, sent: message.sent };
        // The fade starts only when playback is running and the message has reached its obstacle.
        let is_moving = is_blocked(message) && approach_fraction(message, frame.time) < 1.0;
        if !overlay.playing || is_moving {
            // Forgetting the start time restarts the fade below, which holds it at its beginning.
            self.lost_since.remove(&key);
        }
        let fade_start = *self.lost_since.get_or_insert_with(key, || overlay.wall_ms);
        // A lost message is half transparent, and fades to nothing in the last 40% of the time.
        let remaining = 1.0 - (overlay.wall_ms - fade_start) / FADE_MS;
        (remaining > 0.0).then(|| if remaining > 0.4 { 0.5 } else { 0.5 * remaining / 0.4 })
    }

    fn draw_selection_ring(&self, canvas: &Canvas, x: f64, y: f64) {
        circle_path(canvas, x, y, 11.0);
        canvas.set_stroke_style_str(&self.theme.focus);
        canvas.set_line_width(2.0);
        canvas.stroke();
    }

    /// Draws each message into the raster image, as a dot or, if it was lost, as a ring.
    pub(super) fn rasterize_messages(
        &mut self,
        frame: &Frame,
        legend: &[LegendEntry],
        overlay: &Overlay,
        pixel_ratio: f64,
    ) {
        let radius = if frame.messages.len() > SMALL_DOT_THRESHOLD { SMALL_DOT_RADIUS } else { DOT_RADIUS };
        let device_radius = radius * pixel_ratio;
        // A stamp is a reusable shape, given by a radius and a line width. A width of 0 makes it filled.
        let dot_stamp = self.raster.stamp(device_radius as f32, 0.0);
        let ring_stamp = self.raster.stamp((device_radius * 1.7) as f32, (1.5 * pixel_ratio) as f32);
        // There is one style per message kind, followed by the style for lost messages.
        let mut styles: Vec<_> =
            legend.iter().map(|entry| (dot_stamp, self.theme.role_color(entry.role()).rgb)).collect();
        let lost_style = styles.len() as u32;
        styles.push((ring_stamp, self.theme.fault_rgb));
        let style_of = |message: &MessageFrame| if message.lost { lost_style } else { message.kind.into() };

        self.message_positions.clear();
        if !self.layout.is_crowd {
            for (index, message) in frame.messages.iter().enumerate() {
                let Some(route) = self.lane(message.from, message.to) else { continue };
                let (x, y) = route.point_at(self.progress(message, &route, frame, overlay));
                self.message_positions.push((x as f32, y as f32, index as u32));
                if let Some((stamp, color)) = styles.get(style_of(message) as usize) {
                    self.raster.draw_dot(*stamp, (x * pixel_ratio) as f32, (y * pixel_ratio) as f32, *color);
                }
            }
            return;
        }

        // A crowd's routes are straight, so the rasterizer computes them itself.
        let mut dots = std::mem::take(&mut self.message_dots);
        dots.clear();
        dots.extend(frame.messages.iter().map(|message| {
            // The first two cases are shortcuts for `self.progress` that avoid computing a route.
            let is_in_flight = !message.lost;
            let progress = if is_in_flight && overlay.reduced_motion {
                REDUCED_MOTION_PROGRESS
            } else if is_in_flight && !is_blocked(message) {
                unblocked_progress(message, frame.time)
            } else {
                let route = self.lane(message.from, message.to);
                route.map_or(0.0, |route| self.progress(message, &route, frame, overlay))
            };
            MovingDot { from: message.from, to: message.to, share: progress, look: style_of(message) }
        }));
        // `shade` hides dots behind the nodes of a large cluster, and `looks` is indexed by `look` above.
        let scene = Scene {
            discs: &self.discs,
            shade: Some(&self.node_mask),
            looks: &styles,
            gap: NODE_GAP,
            beside: LANE_OFFSET,
            ratio: pixel_ratio,
        };
        self.raster.draw_moving_dots(&scene, &dots, &mut self.message_positions);
        self.message_dots = dots;
    }

    /// Draws one stroke per route, whose width shows the number of messages on it.
    pub(super) fn draw_traffic(&mut self, canvas: &Canvas, frame: &Frame) {
        self.message_positions.clear();
        let mut counts: Map<(u32, u32), u32> = Map::new();
        for message in &frame.messages {
            *counts.get_or_insert_with((message.from, message.to), || 0) += 1;
        }
        let max_count = counts.values().copied().max().unwrap_or(1);
        let level_of = |count: u32| 1 + (count - 1) * TRAFFIC_LEVELS / max_count;
        canvas.set_stroke_style_str(&self.theme.text_faint);
        // Many strokes overlap, so they have to be more transparent.
        canvas.set_global_alpha(if counts.len() > 400 { 0.3 } else { 0.6 });
        for level in 1..=TRAFFIC_LEVELS {
            canvas.begin_path();
            for ((from, to), _) in counts.iter().filter(|(_, count)| level_of(**count) == level) {
                let Some(route) = self.lane(*from, *to) else { continue };
                canvas.move_to(route.start.0, route.start.1);
                for &(x, y) in &route.points()[1..] {
                    canvas.line_to(x, y);
                }
            }
            canvas.set_line_width(f64::from(level) * 0.75);
            canvas.stroke();
        }
        canvas.set_global_alpha(1.0);
    }

    /// Draws the selected message as a glyph on top of the dots.
    pub(super) fn draw_selected_glyph(
        &self,
        canvas: &Canvas,
        frame: &Frame,
        legend: &[LegendEntry],
        overlay: &Overlay,
    ) {
        let Some(selected) = &overlay.selected_message else { return };
        let found = self.message_positions.iter().find_map(|&(x, y, index)| {
            let message =
                frame.messages.get(index as usize).filter(|other| selected.is_same_message(other))?;
            Some((f64::from(x), f64::from(y), legend.get(message.kind as usize)?))
        });
        if let Some((x, y, entry)) = found {
            let color = self.theme.role_color(entry.role());
            shapes::draw_message_glyph(canvas, &self.theme, color, entry.shape(), x, y, 0.0);
            self.draw_selection_ring(canvas, x, y);
        }
    }
}

/// Draws a faint line along a route, up to the progress `end`.
fn draw_own_line(canvas: &Canvas, route: &Path, end: f64, color: &str, opacity: f64) {
    const STEPS: u32 = 16;
    let points = (0..=STEPS).map(|step| route.point_at(end * f64::from(step) / f64::from(STEPS)));
    polyline_path(canvas, &Vec::from_iter(points));
    canvas.set_stroke_style_str(color);
    canvas.set_line_width(1.0);
    canvas.set_global_alpha(0.5 * opacity);
    canvas.stroke();
}

/// Draws three increasingly transparent segments behind a moving message.
fn draw_tail(canvas: &Canvas, route: &Path, progress: f64, color: &str, opacity: f64) {
    let behind = |distance: f64| route.point_at(progress - distance / route.length);
    let segment_length = (route.length * progress).min(MAX_TAIL_LENGTH) / 3.0;
    canvas.set_stroke_style_str(color);
    canvas.set_line_width(2.0);
    for (segment, segment_opacity) in [0.75, 0.42, 0.18].into_iter().enumerate() {
        let start = segment_length * segment as f64;
        canvas.set_global_alpha(segment_opacity * opacity);
        polyline_path(canvas, &[behind(start), behind(start + segment_length)]);
        canvas.stroke();
    }
}

/// Draws the arrow that shows a message's direction when motion is reduced.
fn draw_arrow(canvas: &Canvas, route: &Path, color: &str) {
    const BARB_LENGTH: f64 = 7.0;
    const BARB_RADIANS: f64 = 0.45;
    canvas.set_stroke_style_str(color);
    canvas.set_line_width(1.25);
    canvas.set_global_alpha(0.5);
    polyline_path(canvas, &route.points());
    canvas.stroke();
    let (to, (dx, dy)) = (route.end, route.direction_at(1.0));
    let heading = math::atan2(dy, dx);
    let barb = |angle: f64| (to.0 - BARB_LENGTH * math::cos(angle), to.1 - BARB_LENGTH * math::sin(angle));
    polyline_path(canvas, &[barb(heading + BARB_RADIANS), to, barb(heading - BARB_RADIANS)]);
    canvas.stroke();
    canvas.set_global_alpha(1.0);
}

/// Returns whether the network dropped the message, or its connection is holding it or has retransmitted it.
fn is_blocked(message: &MessageFrame) -> bool {
    if message.lost {
        // The network drops a message at the time it is sent. Any later loss happens at the receiver.
        return message.due == message.sent;
    }
    let was_retransmitted = message.departed > message.sent;
    message.is_blocked || was_retransmitted
}

/// Returns the progress of a message that is not blocked. One that was lost on arrival stays at the receiver.
fn unblocked_progress(message: &MessageFrame, now: u64) -> f64 {
    if message.lost {
        return AT_RECEIVER;
    }
    let latency = message.due.saturating_sub(message.sent);
    if latency == 0 {
        return 1.0;
    }
    (now.saturating_sub(message.sent) as f64 / latency as f64).clamp(0.0, 1.0)
}

/// Returns the progress of a blocked message. It stops at `obstacle`, and continues from there once it is
/// retransmitted.
fn blocked_progress(message: &MessageFrame, now: u64, obstacle: f64) -> f64 {
    if message.lost || message.is_blocked {
        return approach_fraction(message, now) * obstacle;
    }
    let latency = message.due.saturating_sub(message.departed).max(1) as f64;
    obstacle + (1.0 - obstacle) * (now.saturating_sub(message.departed) as f64 / latency).min(1.0)
}

/// Returns the fraction of the distance to its obstacle that a blocked message has covered. It starts above
/// 0, so that a message that was just sent is already clear of its sender.
fn approach_fraction(message: &MessageFrame, now: u64) -> f64 {
    (now.saturating_sub(message.sent) as f64 / APPROACH_NS).clamp(0.15, 1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_held_message_waits_at_the_obstacle_until_it_is_retransmitted() {
        // Sent at 0, retransmitted at 200 ms, due at 210 ms.
        let held = MessageFrame {
            due: 210_000_000,
            departed: 200_000_000,
            is_blocked: true,
            ..MessageFrame::default()
        };
        let progress = [0, 4_000_000, 100_000_000, 209_000_000].map(|now| blocked_progress(&held, now, 0.4));
        assert!(is_blocked(&held) && progress.is_sorted() && progress[3] <= 0.4, "{progress:?}");
        let resent = MessageFrame { is_blocked: false, ..held };
        let progress = [200_000_000, 205_000_000, 210_000_000].map(|now| blocked_progress(&resent, now, 0.4));
        assert!(is_blocked(&resent) && (progress[1] - 0.7).abs() < 1e-9, "{progress:?}");
        assert_eq!((progress[0], progress[2]), (0.4, 1.0));
        // An unblocked message moves at a constant speed.
        let unblocked = MessageFrame { due: 10, ..MessageFrame::default() };
        assert!(!is_blocked(&unblocked) && (unblocked_progress(&unblocked, 5) - 0.5).abs() < 1e-9);
    }
}
