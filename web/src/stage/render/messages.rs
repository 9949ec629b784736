//! Messages: glyphs with tails, or, in a crowd, dots.

use netsplit_lab::small::Map;
use netsplit_lab::{Frame, Legend, MessageFrame};
use netsplit_raster::{Disc, Field, Traveller, Way};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::shapes::{self, circle_path, polyline_path};
use super::{CROWD_THRESHOLD, Overlay, Renderer};
use crate::stage::hit;
use crate::util::math;

/// Above this many glyphs there are no tails.
const TAILS: usize = 60;
/// A glyph keeps so far from the ends of its link (px), and so far beside it.
const GAP: f64 = 6.0;
const BESIDE: f64 = 5.0;
/// Radius of a dot (px), and of one among more than so many.
const DOT: f64 = 2.4;
const FINE: (usize, f64) = (2_000, 1.7);
/// The widest stroke that stands for a link's traffic (px).
const STROKE: u32 = 6;
/// What stops a message does so here, where no line is drawn; one that was lost on arrival stays at the door.
const HALFWAY: f64 = 0.45;
const DOOR: f64 = 0.93;
/// A lost message fades for so long (wall ms).
const FADE: f64 = 420.0;

impl Renderer {
    fn way(&self, message: &MessageFrame) -> Option<Way> {
        let disc = |id: u32| {
            self.layout.position_of(id).map(|place| Disc { x: place.x, y: place.y, r: place.radius })
        };
        Way::new(disc(message.from)?, disc(message.to)?, GAP, BESIDE)
    }

    /// How far along its way a message is shown.
    fn share(&self, message: &MessageFrame, way: &Way, frame: &Frame, over: &Overlay) -> f64 {
        if over.reduced_motion {
            return 0.5;
        }
        if !stops(message) {
            return progress(message, frame.time);
        }
        // It comes to the cut; to a machine that is dead, or else about halfway.
        let wall = self.cut_lines.iter().find_map(|cut| hit::crossing((way.from, way.to), *cut));
        let dead = || frame.nodes.iter().any(|node| node.id == message.to && node.status == "crashed");
        let short = if message.held && dead() { DOOR } else { HALFWAY };
        up_to(message, frame.time, wall.map_or(short, |at| (at - 24.0 / way.length).max(0.04)))
    }

    /// A glyph for each message.
    pub(super) fn draw_glyphs(&mut self, canvas: &Canvas, frame: &Frame, legend: &[Legend], over: &Overlay) {
        self.message_positions.clear();
        let count = frame.messages.len();
        let mut crosses: Vec<(f64, f64, f64)> = Vec::new();
        for (at, message) in frame.messages.iter().enumerate() {
            let Some(way) = self.way(message) else { continue };
            let share = self.share(message, &way, frame, over);
            let (x, y) = way.at(share);
            let kind = legend.get(message.kind as usize);
            let (role, shape) = kind.map_or(("client", "circle"), |k| (k.role.as_str(), k.shape.as_str()));
            self.message_positions.push((x as f32, y as f32, at as u32));
            let Some(alpha) = self.opacity(message, frame, over) else { continue };
            let ink = self.theme.role_color(role);
            let (ux, uy) = way.along;
            if over.reduced_motion {
                arrow(canvas, way.from, way.to, &ink.css);
            } else if count <= TAILS {
                let tail = (way.length * share).min(44.0) / 3.0;
                canvas.set_stroke_style_str(&ink.css);
                canvas.set_line_width(2.0);
                for (step, strength) in [0.75, 0.42, 0.18].into_iter().enumerate() {
                    let near = tail * step as f64;
                    canvas.set_global_alpha(strength * alpha);
                    let far = near + tail;
                    polyline_path(
                        canvas,
                        &[(x - ux * near, y - uy * near), (x - ux * far, y - uy * far)],
                        false,
                    );
                    canvas.stroke();
                }
            }
            canvas.set_global_alpha(alpha);
            shapes::draw_message_glyph(canvas, &self.theme, ink, shape, x, y, math::atan2(uy, ux));
            canvas.set_global_alpha(1.0);
            if over.selected_message.as_ref().is_some_and(|selected| selected.same(message)) {
                self.halo(canvas, x, y);
            }
            if message.lost {
                crosses.push((x + ux * 15.0, y + uy * 15.0, alpha * 2.0));
            }
        }
        for (x, y, alpha) in crosses {
            canvas.set_global_alpha(alpha);
            shapes::draw_cross(canvas, &self.theme, x, y, 3.4);
        }
        canvas.set_global_alpha(1.0);
        if self.lost_since.len() > 400 {
            self.lost_since.retain(|_, born| over.wall_ms - *born < 2000.0);
        }
    }

    /// 1 for a message on its way; a lost one fades, and then there is nothing to draw.
    fn opacity(&mut self, message: &MessageFrame, frame: &Frame, over: &Overlay) -> Option<f64> {
        if !message.lost {
            return Some(1.0);
        }
        let name = (message.from, message.to, message.sent);
        let moving = message.due == message.sent && dying(message, frame.time) < 1.0;
        if !over.playing || moving {
            self.lost_since.remove(&name);
        }
        let born = *self.lost_since.slot(name, || over.wall_ms);
        let left = 1.0 - (over.wall_ms - born) / FADE;
        (left > 0.0).then(|| if left > 0.4 { 0.5 } else { 0.5 * left / 0.4 })
    }

    fn halo(&self, canvas: &Canvas, x: f64, y: f64) {
        circle_path(canvas, x, y, 11.0);
        canvas.set_stroke_style_str(&self.theme.focus);
        canvas.set_line_width(2.0);
        canvas.stroke();
    }

    /// A dot for each message, into the image.
    pub(super) fn rasterize_messages(
        &mut self,
        frame: &Frame,
        legend: &[Legend],
        over: &Overlay,
        ratio: f64,
    ) {
        let r = if frame.messages.len() > FINE.0 { FINE.1 } else { DOT } * ratio;
        let dot = self.raster.stamp(r as f32, 0.0);
        let ring = self.raster.stamp((r * 1.7) as f32, (1.5 * ratio) as f32);
        let mut looks: Vec<_> =
            legend.iter().map(|kind| (dot, self.theme.role_color(&kind.role).rgb)).collect();
        let lost = looks.len() as u32;
        looks.push((ring, self.theme.fault_rgb));
        let mut travellers = std::mem::take(&mut self.message_dots);
        travellers.clear();
        travellers.extend(frame.messages.iter().map(|message| {
            let (look, share) = match message.lost {
                false if over.reduced_motion => (message.kind.into(), 0.5),
                false if !stops(message) => (message.kind.into(), progress(message, frame.time)),
                _ => {
                    let look = if message.lost { lost } else { message.kind.into() };
                    let way = self.way(message);
                    (look, way.map_or(0.0, |way| self.share(message, &way, frame, over)))
                }
            };
            Traveller { from: message.from, to: message.to, share, look }
        }));
        let shade = Some(&self.node_mask).filter(|_| frame.nodes.len() > CROWD_THRESHOLD);
        let field = Field { discs: &self.discs, shade, looks: &looks, gap: GAP, beside: BESIDE, ratio };
        self.message_positions.clear();
        self.raster.travel(&field, &travellers, &mut self.message_positions);
        self.message_dots = travellers;
    }

    /// A stroke for each way that messages are on, the wider the more of them there are.
    pub(super) fn draw_traffic(&mut self, canvas: &Canvas, frame: &Frame) {
        self.message_positions.clear();
        let mut ways: Map<(u32, u32), u32> = Map::new();
        for message in &frame.messages {
            *ways.slot((message.from, message.to), || 0) += 1;
        }
        let most = ways.values().copied().max().unwrap_or(1);
        canvas.set_stroke_style_str(&self.theme.text_faint);
        // Thousands of them cross.
        canvas.set_global_alpha(if ways.len() > 400 { 0.3 } else { 0.6 });
        for width in 1..=STROKE {
            canvas.begin_path();
            let class = |count: u32| 1 + (count - 1) * STROKE / most;
            for ((from, to), _) in ways.iter().filter(|(_, count)| class(**count) == width) {
                let disc = |id: u32| {
                    self.layout.position_of(id).map(|place| Disc { x: place.x, y: place.y, r: place.radius })
                };
                let Some(way) = disc(*from).zip(disc(*to)).and_then(|(a, b)| Way::new(a, b, GAP, BESIDE))
                else {
                    continue;
                };
                canvas.move_to(way.from.0, way.from.1);
                canvas.line_to(way.to.0, way.to.1);
            }
            canvas.set_line_width(f64::from(width) * 0.75);
            canvas.stroke();
        }
        canvas.set_global_alpha(1.0);
    }

    /// The glyph of the selected message, above the dots.
    pub(super) fn draw_selected_glyph(
        &self,
        canvas: &Canvas,
        frame: &Frame,
        legend: &[Legend],
        over: &Overlay,
    ) {
        let Some(selected) = &over.selected_message else { return };
        let found = self.message_positions.iter().find_map(|(x, y, at)| {
            let message = frame.messages.get(*at as usize).filter(|message| selected.same(message))?;
            Some((f64::from(*x), f64::from(*y), legend.get(message.kind as usize)?))
        });
        if let Some((x, y, kind)) = found {
            shapes::draw_message_glyph(
                canvas,
                &self.theme,
                self.theme.role_color(&kind.role),
                &kind.shape,
                x,
                y,
                0.0,
            );
            self.halo(canvas, x, y);
        }
    }
}

fn arrow(canvas: &Canvas, from: (f64, f64), to: (f64, f64), css: &str) {
    canvas.set_stroke_style_str(css);
    canvas.set_line_width(1.25);
    canvas.set_global_alpha(0.5);
    polyline_path(canvas, &[from, to], false);
    canvas.stroke();
    let angle = math::atan2(to.1 - from.1, to.0 - from.0);
    let wing = |by: f64| (to.0 - 7.0 * math::cos(angle + by), to.1 - 7.0 * math::sin(angle + by));
    polyline_path(canvas, &[wing(0.45), to, wing(-0.45)], false);
    canvas.stroke();
    canvas.set_global_alpha(1.0);
}

/// How far along its link a message is that nothing stops on its way; one that was lost on arrival stays there.
pub fn progress(message: &MessageFrame, now: u64) -> f64 {
    let whole = message.due.saturating_sub(message.sent);
    if message.lost {
        return DOOR;
    }
    if whole == 0 {
        return 1.0;
    }
    (now.saturating_sub(message.sent) as f64 / whole as f64).clamp(0.0, 1.0)
}

/// Whether something stops it on its way, or has: it was lost there, or its stream holds it and sends it again.
fn stops(message: &MessageFrame) -> bool {
    if message.lost { message.due == message.sent } else { message.held || message.left > message.sent }
}

/// How far along its link such a message is, with what stops it at `wall`: it comes there and stays; once it is sent again
/// it goes on from there.
fn up_to(message: &MessageFrame, now: u64, wall: f64) -> f64 {
    if message.lost || message.held {
        return dying(message, now) * wall;
    }
    let rest = message.due.saturating_sub(message.left).max(1) as f64;
    wall + (1.0 - wall) * (now.saturating_sub(message.left) as f64 / rest).min(1.0)
}

/// How much of its way to where it is stopped a message has come (0 to 1).
fn dying(message: &MessageFrame, now: u64) -> f64 {
    (now.saturating_sub(message.sent) as f64 / 8e6).clamp(0.15, 1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_stream_holds_never_passes_the_cut() {
        // Sent at 0, sent again at 200 ms, due at 210 ms.
        let held =
            MessageFrame { due: 210_000_000, left: 200_000_000, held: true, ..MessageFrame::default() };
        let places = [0, 4_000_000, 100_000_000, 209_000_000].map(|now| up_to(&held, now, 0.4));
        assert!(stops(&held) && places.is_sorted() && places[3] <= 0.4, "{places:?}");
        let again = MessageFrame { held: false, ..held };
        let places = [200_000_000, 205_000_000, 210_000_000].map(|now| up_to(&again, now, 0.4));
        assert!(stops(&again) && (places[1] - 0.7).abs() < 1e-9, "{places:?}");
        assert_eq!((places[0], places[2]), (0.4, 1.0));
        // What nothing stops goes as it went.
        let free = MessageFrame { due: 10, ..MessageFrame::default() };
        assert!(!stops(&free) && (progress(&free, 5) - 0.5).abs() < 1e-9);
    }
}
