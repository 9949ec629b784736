//! The tiered layout of a crowd, in which requests flow from left to right: clients, load balancers, backends.
//!
//! Each tier is one column of nodes, or several adjacent columns if one is not enough. All lengths are in CSS
//! pixels.

use netsplit_lab::NodeFrame;
use netsplit_lab::catalog::ids::Body;

use super::crowd::Area;
use super::{Layout, NodePosition};

/// The minimum distance between a tier and the edge of the stage.
const EDGE_MARGIN: f64 = 10.0;
/// A tier gets another column if its rows would be shorter than this, as long as it is wide enough.
const MIN_ROW_HEIGHT: f64 = 20.0;

impl Layout {
    /// Places `nodes`, given with their node indices, in evenly spaced tiers.
    pub(super) fn place_tiers(&mut self, nodes: &[(usize, &NodeFrame)], area: Area) {
        let tiers: Vec<u8> =
            (0..=u8::MAX).filter(|tier| nodes.iter().any(|(_, node)| node.tier == *tier)).collect();
        // Queues are drawn to the right of their nodes.
        let has_queues = nodes.iter().any(|(_, node)| node.queue.is_some());
        let queue_margin = if self.is_phone() { 46.0 } else { 130.0 };
        let first_x = area.left + if self.is_phone() { 24.0 } else { 56.0 };
        let last_x = area.right - if has_queues { queue_margin } else { 40.0 };
        let max_tier_width = (last_x - first_x) / (tiers.len().max(2) - 1) as f64 * 0.8;
        for (order, tier) in tiers.iter().enumerate() {
            let members: Vec<_> = nodes.iter().filter(|(_, node)| node.tier == *tier).copied().collect();
            let x = if tiers.len() < 2 {
                (first_x + last_x) / 2.0
            } else {
                first_x + (last_x - first_x) * order as f64 / (tiers.len() - 1) as f64
            };
            self.place_tier(&members, x, max_tier_width, area);
        }
        self.measure_free_space(nodes);
    }

    /// Places one tier's nodes in columns around `x`.
    fn place_tier(&mut self, members: &[(usize, &NodeFrame)], x: f64, max_width: f64, area: Area) {
        // If the nodes do not fit at the minimum row height, they fill the tier's space as square cells.
        let square_cell_size = (max_width * area.height() / members.len().max(1) as f64).sqrt();
        let max_rows = (area.height() / square_cell_size.min(MIN_ROW_HEIGHT)).floor().max(1.0) as usize;
        let columns = members.len().div_ceil(max_rows);
        let rows = members.len().div_ceil(columns.max(1)).max(1);
        let row_height = (area.height() / rows as f64).min(if self.is_phone() { 90.0 } else { 110.0 });
        let first_row_y = (area.top + area.bottom) / 2.0 - row_height * (rows as f64 - 1.0) / 2.0;
        let column_width = max_width / columns.max(1) as f64;

        for (order, &(index, node)) in members.iter().enumerate() {
            let full_radius: f64 = match node.body() {
                Body::Balancer => 38.0,
                Body::Client => 20.0,
                Body::Ring | Body::Backend => 33.0,
            };
            let max_radius = if self.is_phone() { full_radius * 0.72 } else { full_radius };
            // A backend's box is flat, so it can be wider at the same row height.
            let radius_per_row_height = if node.body() == Body::Backend { 0.66 } else { 0.4 };
            let radius = max_radius.min(row_height * radius_per_row_height).min(column_width / 2.6).max(1.5);
            let gap = (radius * 0.6).min(8.0);

            // Shift the whole tier inward if it would extend past an edge.
            let half_extent = (columns as f64 - 1.0) * (radius + gap / 2.0) + radius + EDGE_MARGIN;
            let min_x = area.left + half_extent;
            let center_x = x.max(min_x).min((self.width - half_extent).max(min_x));

            let (row, column) = (order % rows, order / rows);
            let offset_x = (column as f64 - (columns as f64 - 1.0) / 2.0) * (radius * 2.0 + gap);
            let y = first_row_y + row_height * row as f64;
            self.positions[index] = NodePosition::new(center_x + offset_x, y, radius);
        }
    }

    /// Sets each node's `free_right`, which limits the length of its queue.
    fn measure_free_space(&mut self, nodes: &[(usize, &NodeFrame)]) {
        for &(index, _) in nodes {
            let NodePosition { x, radius, .. } = self.positions[index];
            let others = nodes.iter().map(|&(other, _)| &self.positions[other]);
            let left_edges = others.filter(|other| other.x > x + radius).map(|other| other.x - other.radius);
            let next_edge = left_edges.fold(self.width, f64::min);
            self.positions[index].free_right = next_edge - x - radius;
        }
    }
}
