//! Nodes in columns by their tier, as requests go.

use netsplit_lab::NodeFrame;

use super::{Area, Layout, NodePosition};

/// Between the last column and the stage's edge (px).
const EDGE: f64 = 10.0;

impl Layout {
    /// Places all these nodes.
    pub(super) fn place_tiers(&mut self, nodes: &[(usize, &NodeFrame)], area: Area, phone: bool) {
        let tiers: Vec<u8> = (0..=u8::MAX).filter(|tier| nodes.iter().any(|n| n.1.tier == *tier)).collect();
        let count = tiers.len();
        let queues = nodes.iter().any(|n| n.1.queue.is_some());
        let right_margin = if queues { if phone { 46.0 } else { 130.0 } } else { 40.0 };
        let (from, to) = (area.left + if phone { 24.0 } else { 56.0 }, area.right - right_margin);
        for (at, tier) in tiers.iter().enumerate() {
            let members: Vec<&(usize, &NodeFrame)> = nodes.iter().filter(|n| n.1.tier == *tier).collect();
            let x = if count < 2 {
                (from + to) / 2.0
            } else {
                from + (to - from) * at as f64 / (count - 1) as f64
            };
            // As far apart each way, where rows of 20 px would need more columns than there is room for.
            let wide = (to - from) / (count.max(2) - 1) as f64 * 0.8;
            let square = (wide * area.height() / members.len().max(1) as f64).sqrt();
            let rows_max = (area.height() / square.min(20.0)).floor().max(1.0) as usize;
            let columns = members.len().div_ceil(rows_max);
            let rows = members.len().div_ceil(columns.max(1)).max(1);
            let pitch = (area.height() / rows as f64).min(if phone { 90.0 } else { 110.0 });
            let top = (area.top + area.bottom) / 2.0 - pitch * (rows as f64 - 1.0) / 2.0;
            for (order, (node, shown)) in members.iter().copied().enumerate() {
                let largest: f64 = match shown.body.as_str() {
                    "balancer" => 38.0,
                    "client" => 20.0,
                    _ => 33.0,
                };
                let largest = if phone { largest * 0.72 } else { largest };
                let flat = if shown.body == "backend" { 0.66 } else { 0.4 };
                let r = largest.min(pitch * flat).min(wide / columns.max(1) as f64 / 2.6).max(1.5);
                let gap = (r * 0.6).min(8.0);
                let (row, col) = (order % rows, order / rows);
                let shift = (col as f64 - (columns as f64 - 1.0) / 2.0) * (r * 2.0 + gap);
                let most = (columns as f64 - 1.0) * (r + gap / 2.0) + r + EDGE;
                let middle = x.max(area.left + most).min((self.width - most).max(area.left + most));
                self.positions[*node] = NodePosition {
                    x: middle + shift,
                    y: top + pitch * row as f64,
                    radius: r,
                    ..NodePosition::default()
                };
            }
        }
        // What a queue may take without touching the next column.
        let edges: Vec<(f64, f64)> =
            nodes.iter().map(|(at, _)| self.positions[*at]).map(|p| (p.x, p.radius)).collect();
        for (node, _) in nodes {
            let NodePosition { x, radius: r, .. } = self.positions[*node];
            let next = edges.iter().filter(|(other, _)| *other > x + r).map(|(other, r)| other - r);
            self.positions[*node].free_right = next.fold(self.width, f64::min) - x - r;
        }
    }
}
