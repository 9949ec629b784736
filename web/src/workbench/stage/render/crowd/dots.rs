//! Draws the small nodes and the queues of a crowd as dots in the raster image.
//!
//! A *crowd* is a cluster with more than `CROWD_THRESHOLD` nodes. The image is redrawn on every frame, so
//! changes to these dots do not invalidate the lower canvas, which holds the larger nodes.

use netsplit_lab::catalog::ids::Dot;
use netsplit_lab::present::frame::{NodeStatus, QueueFrame};
use netsplit_lab::{Frame, NodeFrame};
use netsplit_raster::Color;

use super::MIN_SHAPE_RADIUS;
use crate::workbench::stage::render::{Overlay, Renderer};

/// The radius of a queued request's dot, in CSS pixels.
const QUEUE_DOT_RADIUS: f64 = 1.6;
/// The distance between the dots of a queue, in CSS pixels.
const QUEUE_DOT_SPACING: f64 = 4.0;
const MAX_QUEUE_DOTS: f64 = 8.0;

/// The appearance of a node's dot. Lengths are fractions of the node's radius.
struct DotStyle {
    radius: f32,
    /// The line width of a ring, or 0 for a filled dot.
    line_width: f32,
    color: Color,
}

impl Renderer {
    /// Draws the nodes that are too small for a shape, and the queues if nodes have no labels.
    pub(in crate::workbench::stage::render) fn rasterize_nodes(
        &mut self,
        frame: &Frame,
        overlay: &Overlay,
        pixel_ratio: f64,
    ) {
        let draws_queues = !self.shows_labels(frame);
        let to_device = |length: f64| (length * pixel_ratio) as f32;
        // A stamp is a reusable shape, given by a radius and a line width. A width of 0 makes it filled.
        let queue_stamp = self.raster.stamp(to_device(QUEUE_DOT_RADIUS), 0.0);
        for (node, position) in frame.nodes.iter().zip(&self.layout.positions) {
            if !position.is_placed() {
                continue;
            }
            let (x, y) = (to_device(position.x), to_device(position.y));
            if position.radius < MIN_SHAPE_RADIUS {
                let style = self.dot_style(node, overlay);
                let radius = to_device(position.radius);
                let stamp = self.raster.stamp(radius * style.radius, radius * style.line_width);
                self.raster.draw_dot(stamp, x, y, style.color);
            }
            if let Some(QueueFrame { waiting, .. }) =
                node.queue.filter(|_| draws_queues && position.radius >= 3.0)
            {
                let max_dots = (position.free_right / QUEUE_DOT_SPACING).clamp(0.0, MAX_QUEUE_DOTS) as u32;
                for dot in 0..waiting.min(max_dots) {
                    let offset = position.radius + QUEUE_DOT_SPACING + f64::from(dot) * QUEUE_DOT_SPACING;
                    self.raster.draw_dot(queue_stamp, x + to_device(offset), y, self.theme.text_muted_rgb);
                }
            }
        }
    }

    /// Returns a ring for a crashed or paused node. A running node chooses its own style: faint if it has
    /// not been involved yet, fresh if it just changed, a ring if it has finished, and otherwise full.
    fn dot_style(&self, node: &NodeFrame, overlay: &Overlay) -> DotStyle {
        let theme = &self.theme;
        let filled = |radius, color| DotStyle { radius, line_width: 0.0, color };
        let ring = |line_width, color| DotStyle { radius: 1.0, line_width, color };
        let hue_color = || theme.hue_color(node.hue, overlay.hues_are_shards).rgb;
        match (node.status(), node.dot()) {
            (NodeStatus::Crashed, _) => ring(0.35, theme.fault_rgb),
            (NodeStatus::Paused, _) => ring(0.35, theme.text_muted_rgb),
            (_, Dot::Faint) => filled(0.45, theme.line_strong_rgb),
            (_, Dot::Fresh) => filled(1.12, theme.text_rgb),
            (_, Dot::Ring) => ring(0.32, hue_color()),
            // Hue 0 means that the node has no color of its own.
            (_, Dot::Full) if node.hue == 0 => filled(0.75, theme.text_faint_rgb),
            (_, Dot::Full) => filled(1.12, hue_color()),
        }
    }
}
