//! Draws a crowd: a cluster with more than [`CROWD_THRESHOLD`](super::CROWD_THRESHOLD) nodes.
//!
//! Small nodes are `dots` in the raster image. Larger ones, including those that the user has zoomed in on, are
//! shapes on the lower canvas. Lengths are in CSS pixels.

mod dots;
mod links;
mod nodes;
mod partition;

use netsplit_lab::Frame;
use netsplit_lab::catalog::ids::Layout as Arrangement;
use netsplit_lab::present::frame::QueueFrame;
use netsplit_raster::Disc;
use web_sys::CanvasRenderingContext2d as Canvas;

use self::nodes::NodeStyle;
use super::{Overlay, Renderer, hash_text};
use crate::workbench::stage::layout::{Area, NodePosition};

/// Nodes with a smaller radius are drawn as dots.
const MIN_SHAPE_RADIUS: f64 = 7.0;
/// How far a node's label and queue can extend beyond its outline.
const MAX_DECORATION_EXTENT: f64 = 120.0;

impl Renderer {
    /// Updates what the rasterizer needs to know about the layout.
    pub(super) fn prepare_crowd(&mut self) {
        // Message dots are on the upper layer, so only the mask keeps them from covering nodes.
        let shapes = self.layout.positions.iter().filter(|position| position.radius >= MIN_SHAPE_RADIUS);
        let covered = shapes.map(|position| {
            // The corners of a box extend beyond its radius.
            let factor = if position.card_aspect.is_some() { 1.2 } else { 1.0 };
            Disc { r: position.radius * factor + 1.0, ..position.disc() }
        });
        self.node_mask.rebuild(self.layout.width, self.layout.height, covered);
        self.discs = self.layout.discs();
    }

    /// Passes everything that [`Self::draw_crowd`] shows of a frame to a hash function.
    pub(super) fn hash_crowd(&self, frame: &Frame, add: &mut impl FnMut(u64)) {
        let shows_labels = self.shows_labels(frame);
        let nodes = frame.nodes.iter().zip(&self.layout.positions);
        for (node, _) in nodes.filter(|(_, position)| position.radius >= MIN_SHAPE_RADIUS) {
            // `status` says whether the process is running, and `mark` whether it is a leader or candidate.
            let texts = hash_text(&node.status) ^ hash_text(&node.mark).rotate_left(20);
            add(texts ^ (u64::from(node.hue) << 32) ^ ((node.badges.len() as u64) << 60));
            if shows_labels {
                let QueueFrame { in_service: busy, waiting, .. } = node.queue.unwrap_or_default();
                add(hash_text(&node.state) ^ (u64::from(busy) << 32) ^ (u64::from(waiting) << 40));
            }
        }
        add(frame.links.len() as u64 ^ ((frame.partitions.len() as u64) << 32));
    }

    /// Draws the links, the partitions and the nodes that are too large for dots.
    pub(super) fn draw_crowd(&mut self, canvas: &Canvas, frame: &Frame, overlay: &Overlay) {
        self.draw_links(canvas, frame);
        self.partition_lines.clear();
        for partition in &frame.partitions {
            if let Some(line) = self.draw_partition(canvas, frame, partition, overlay) {
                self.partition_lines.push((partition.fault, line));
            }
        }
        self.cuts = self.partition_lines.iter().map(|(_, line)| *line).collect();
        self.draw_nodes(canvas, frame, overlay);
    }

    /// Returns whether nodes get labels, which is when there are few of them or the user has zoomed in.
    fn shows_labels(&self, frame: &Frame) -> bool {
        let server_count = frame.nodes.iter().filter(|node| !node.client).count();
        let max_servers = if self.layout.width < 600.0 { 12 } else { 32 };
        let has_large_node = || self.layout.positions.iter().any(|node| node.radius >= 20.0);
        server_count <= max_servers || (self.camera.zoom > 1.0 && has_large_node())
    }

    fn label_fits_below(&self, node: &NodePosition, label: &str) -> bool {
        // Estimate 6 px per character, which is cheaper than measuring the text.
        let half_width = (label.len() as f64 * 3.0).max(34.0);
        let x = nodes::clamp_label_x(node.x, half_width, self.layout.width);
        let node_bottom = node.y + node.radius;
        let area = Area {
            left: x - half_width,
            top: node_bottom + 10.0,
            right: x + half_width,
            bottom: node_bottom + 26.0,
        };
        self.is_clear_of_other_nodes(area, node)
    }

    fn is_clear_of_other_nodes(&self, area: Area, node: &NodePosition) -> bool {
        const CLEARANCE: f64 = 8.0;
        self.layout.positions.iter().filter(|other| other.is_placed() && *other != node).all(|other| {
            let (dx, dy) = area.offset_to(other);
            let min_distance = other.radius + CLEARANCE;
            dx * dx + dy * dy >= min_distance * min_distance
        })
    }

    fn draw_nodes(&self, canvas: &Canvas, frame: &Frame, overlay: &Overlay) {
        let (width, height) = (self.layout.width, self.layout.height);
        let show_labels = self.shows_labels(frame);
        let tiered = frame.layout() == Arrangement::Tiers;
        for (node, position) in frame.nodes.iter().zip(&self.layout.positions) {
            let NodePosition { x, y, radius, .. } = *position;
            let extent = radius + MAX_DECORATION_EXTENT;
            let offscreen = x < -extent || y < -extent || x > width + extent || y > height + extent;
            if radius < MIN_SHAPE_RADIUS || offscreen {
                continue;
            }
            let style = NodeStyle {
                theme: &self.theme,
                icons: &self.icons,
                hues_are_shards: overlay.hues_are_shards,
                show_labels,
                state_label_fits: show_labels && self.label_fits_below(position, &node.state),
                // A presentation counts on the size of the smallest text.
                min_name_size: if self.scale > 1.0 { 11.0 } else { 9.0 },
                stage_width: width,
                tiered,
            };
            nodes::draw_node(canvas, &style, node, *position);
        }
    }
}
