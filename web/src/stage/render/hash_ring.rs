//! Draws a consistent-hashing ring, with each key range as an arc in its owner's color.
//!
//! Lengths are in CSS pixels, and angles in radians.

use std::f64::consts::TAU;

use netsplit_lab::Frame;
use web_sys::CanvasRenderingContext2d as Canvas;

use super::Renderer;
use super::shapes::{polyline_path, set_dash};
use crate::stage::layout::Ring;
use crate::util::math;

/// The length that is trimmed from each end of an arc, to separate it from its neighbors.
const ARC_GAP: f64 = 0.6;
/// How far a range is lifted out of the ring while it moves to a new owner.
const MOVING_ARC_LIFT: f64 = 10.0;
/// Only longer arcs are labeled with their owner's name.
const MIN_LABELED_ARC_LENGTH: f64 = 22.0;

/// Converts a position on the ring, from 0 to 1, to an angle. Position 0 is at the top.
fn angle_at(position: f64) -> f64 {
    position * TAU - TAU / 4.0
}

fn point_at(ring: Ring, angle: f64, radius: f64) -> (f64, f64) {
    (ring.x + math::cos(angle) * radius, ring.y + math::sin(angle) * radius)
}

impl Renderer {
    pub(super) fn draw_hash_ring(&self, canvas: &Canvas, frame: &Frame) {
        let Some(ring) = self.layout.ring else { return };
        let find_node = |id: u32| frame.nodes.iter().find(|node| node.id == id);
        let color_of = |id: u32| &self.theme.shard_color(find_node(id).map_or(0, |node| node.hue)).css;
        for arc in &frame.ring {
            let start = angle_at(arc.from);
            let mut end = angle_at(arc.to);
            // The range wraps around the top of the ring.
            if end <= start {
                end += TAU;
            }
            // A moving range leaves a dashed line in the color of its previous owner.
            if let Some(previous_owner) = arc.moving_from {
                canvas.begin_path();
                let _ = canvas.arc(ring.x, ring.y, ring.radius - ring.band / 2.0, start, end);
                canvas.set_stroke_style_str(color_of(previous_owner));
                canvas.set_line_width(1.25);
                set_dash(canvas, &[3.0, 2.5]);
                canvas.stroke();
                set_dash(canvas, &[]);
            }
            let radius = ring.radius + if arc.moving_from.is_some() { MOVING_ARC_LIFT } else { 0.0 };
            let gap_angle = (ARC_GAP / ring.radius).min((end - start) / 4.0);
            canvas.begin_path();
            let _ = canvas.arc(ring.x, ring.y, radius, start + gap_angle, end - gap_angle);
            canvas.set_stroke_style_str(color_of(arc.owner));
            canvas.set_line_width(ring.band);
            canvas.stroke();

            let label_radius = radius + ring.band / 2.0 + 10.0;
            if (end - start) * label_radius > MIN_LABELED_ARC_LENGTH
                && let Some(owner) = find_node(arc.owner)
            {
                let (x, y) = point_at(ring, (start + end) / 2.0, label_radius);
                canvas.set_font(&format!("11px {}", self.theme.font));
                canvas.set_text_align("center");
                canvas.set_fill_style_str(&self.theme.text_muted);
                let _ = canvas.fill_text(&owner.name, x, y + 4.0);
            }
        }
        // A tick across the band marks the key that the user looked up.
        let looked_up_position = frame.sought;
        if let Some(key_position) = looked_up_position {
            let angle = angle_at(key_position);
            let inner = point_at(ring, angle, ring.radius - ring.band);
            let outer = point_at(ring, angle, ring.radius + ring.band);
            polyline_path(canvas, &[inner, outer]);
            canvas.set_stroke_style_str(&self.theme.text);
            canvas.set_line_width(2.5);
            canvas.stroke();
        }
    }
}
