//! Lays out and draws groups of nodes, such as the replicas of a shard.
//!
//! If there are few groups, each one is a row in a labeled box. Otherwise, a group gets a box only while it is
//! *awaited*, which means that a request is waiting for one of its nodes. All lengths are in CSS pixels.

use netsplit_lab::catalog::ids::Layout as Arrangement;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::{Frame, GroupFrame};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::Renderer;
use super::shapes::{circle_path, rounded_rect_path, set_dash};
use crate::stage::layout::{Area, Layout, NodePosition};

/// The maximum number of groups that are laid out in rows.
const MAX_ROWS: usize = 24;
/// The padding inside a labeled box.
const PADDING: f64 = 8.0;
/// The padding inside a box without a label.
const TIGHT_PADDING: f64 = 3.0;

/// Returns the width that is reserved for a group's label.
fn label_width(layout: &Layout) -> f64 {
    if layout.is_phone() { 46.0 } else { 74.0 }
}

/// Returns whether each of the frame's groups gets its own row.
pub fn are_laid_out_in_rows(frame: &Frame) -> bool {
    let has_multi_node_group = frame.groups.iter().any(|group| group.nodes.len() > 1);
    frame.layout() == Arrangement::Tiers && has_multi_node_group && frame.groups.len() <= MAX_ROWS
}

/// Moves grouped nodes from their tier, a column of the tiered layout, into one row per group. The rows lie
/// between the top and bottom of `area`.
pub fn arrange_in_rows(layout: &mut Layout, frame: &Frame, area: Area) {
    let mut members = frame.groups.iter().flat_map(|group| &group.nodes);
    let Some(NodePosition { x: tier_x, .. }) = members.find_map(|id| layout.position_of(*id)) else { return };
    // A tier can have several columns, so only nodes well to the left count as another tier.
    let earlier_tiers =
        layout.positions.iter().filter(|node| node.is_placed() && node.x + node.radius < tier_x - 40.0);
    let previous_tier_x = earlier_tiers.map(|node| node.x).fold(0.0, f64::max);

    // The rows start about halfway between the two tiers, and end at the edge of the stage.
    let left = previous_tier_x + 0.48 * (tier_x - previous_tier_x);
    let right = layout.width - PADDING;
    let label_width = label_width(layout);
    let columns = frame.groups.iter().map(|group| group.nodes.len()).max().unwrap_or(1).max(1);
    let cell_width = (right - left - label_width - 2.0 * PADDING) / columns as f64;
    let rows = frame.groups.len() as f64;
    let row_height = ((area.bottom - area.top) / rows).min(if layout.is_phone() { 76.0 } else { 104.0 });
    let first_row_y = (area.top + area.bottom) / 2.0 - row_height * (rows - 1.0) / 2.0;

    let max_radius = if layout.is_phone() { 20.0 } else { 28.0 };
    // A backend's half height is 0.62 times its radius.
    let radius_for_height = (row_height / 2.0 - PADDING) / 0.62;
    // Leave space for a queue, unless the cell is so narrow that the node's name needs it.
    let radius_for_width = cell_width * if cell_width < 60.0 { 0.42 } else { 0.34 };
    let radius = radius_for_height.min(radius_for_width).min(max_radius).max(3.0);
    for (row, group) in frame.groups.iter().enumerate() {
        for (column, id) in group.nodes.iter().enumerate() {
            let position = NodePosition {
                x: left + label_width + PADDING + cell_width * column as f64 + radius,
                y: first_row_y + row_height * row as f64,
                radius,
                free_right: (cell_width - 2.0 * radius).max(0.0),
            };
            layout.set_position(*id, position);
        }
    }
}

impl Renderer {
    /// Draws a box around each group that is labeled or awaited. An awaited group's box is dashed.
    pub(super) fn draw_groups(&self, canvas: &Canvas, frame: &Frame, hues_are_shards: bool) {
        let theme = &self.theme;
        let labeled = are_laid_out_in_rows(frame);
        for group in frame.groups.iter().filter(|group| labeled || group.awaited) {
            let Some(bounds) = self.group_bounds(frame, group, labeled) else { continue };
            let Area { left, top, right, bottom } = bounds;
            rounded_rect_path(canvas, left, top, right - left, bottom - top, 8.0);
            if labeled {
                canvas.set_fill_style_str(&theme.surface);
                canvas.fill();
            }
            canvas.set_line_width(if group.awaited { 2.0 } else { 1.25 });
            canvas.set_stroke_style_str(if group.awaited { &theme.text } else { &theme.line });
            if group.awaited {
                set_dash(canvas, &[5.0, 4.0]);
            }
            canvas.stroke();
            set_dash(canvas, &[]);
            if labeled {
                self.draw_group_label(canvas, group, bounds, hues_are_shards);
            }
        }
    }

    /// Returns a group's box, or `None` if none of its nodes is on the stage. A labeled box includes the label
    /// and the nodes' queues.
    fn group_bounds(&self, frame: &Frame, group: &GroupFrame, labeled: bool) -> Option<Area> {
        let mut bounds: Option<Area> = None;
        for id in &group.nodes {
            let Some(position) = self.layout.position_of(*id) else { continue };
            let NodePosition { x, y, radius, free_right } = position;
            // This takes the node's id to be its index in `frame.nodes`, as it usually is.
            let node = frame.nodes.get(*id as usize);
            let half_height = node.map_or(radius, |node| position.half_height(node.body()));
            let extent_y = half_height + if labeled { PADDING } else { TIGHT_PADDING };
            let queue_width = if labeled { (free_right - PADDING / 2.0).max(0.0) } else { 0.0 };
            let cell = Area {
                left: x - radius,
                top: y - extent_y,
                right: x + radius + queue_width,
                bottom: y + extent_y,
            };
            let bounds = bounds.get_or_insert(cell);
            bounds.left = bounds.left.min(cell.left);
            bounds.top = bounds.top.min(cell.top);
            bounds.right = bounds.right.max(cell.right);
            bounds.bottom = bounds.bottom.max(cell.bottom);
        }
        let mut bounds = bounds?;
        bounds.left -= if labeled { PADDING + label_width(&self.layout) } else { TIGHT_PADDING };
        bounds.right += if labeled { PADDING / 2.0 } else { TIGHT_PADDING };
        Some(bounds)
    }

    /// Draws a color swatch and the group's name at the left of its box, with a note below if it is awaited.
    fn draw_group_label(&self, canvas: &Canvas, group: &GroupFrame, bounds: Area, hues_are_shards: bool) {
        let theme = &self.theme;
        let phone = self.layout.is_phone();
        let has_note = group.awaited && bounds.bottom - bounds.top >= 30.0;
        let left = bounds.left + PADDING;
        let center_y = (bounds.top + bounds.bottom) / 2.0;
        let baseline = if has_note { center_y - 3.0 } else { center_y + 4.0 };
        if !phone {
            circle_path(canvas, left + 3.0, baseline - 4.0, 3.5);
            canvas.set_fill_style_str(&theme.hue_color(group.hue, hues_are_shards).css);
            canvas.fill();
        }
        let swatch_width = if phone { 0.0 } else { 11.0 };
        let x = left + swatch_width;
        let max_width = label_width(&self.layout) - PADDING - swatch_width;
        canvas.set_text_align("left");
        canvas.set_font(&format!("600 {}px {}", if phone { 11 } else { 12 }, theme.font));
        canvas.set_fill_style_str(&theme.text);
        let _ = canvas.fill_text_with_max_width(&group.label, x, baseline, max_width);
        if has_note {
            canvas.set_font(&format!("11px {}", theme.font));
            canvas.set_fill_style_str(&theme.text_muted);
            let note = translate("stage-awaited", &[]);
            let _ = canvas.fill_text_with_max_width(&note, x, baseline + 14.0, max_width);
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::NodeFrame;

    use super::*;

    /// Returns a frame with a load balancer, the shards' replicas and a client.
    fn frame(shards: u32, replicas: u32) -> Frame {
        let node = |id: u32| {
            let (tier, body) = match id {
                0 => (1, "balancer"),
                _ if id > shards * replicas => (0, "client"),
                _ => (2, "backend"),
            };
            let client = tier == 0;
            let status = "up".to_owned();
            NodeFrame { id, tier, client, status, body: body.to_owned(), ..NodeFrame::default() }
        };
        let group = |shard: u32| GroupFrame {
            label: format!("shard {}", shard + 1),
            nodes: (shard * replicas + 1..=(shard + 1) * replicas).collect(),
            ..GroupFrame::default()
        };
        let nodes = (0..shards * replicas + 2).map(node).collect();
        Frame {
            layout: "tiers".to_owned(),
            nodes,
            groups: (0..shards).map(group).collect(),
            ..Frame::default()
        }
    }

    #[test]
    fn each_shard_gets_its_own_row() {
        for (width, height) in [(824.0, 628.0), (1400.0, 500.0), (700.0, 300.0), (390.0, 330.0)] {
            for (shards, replicas) in [(1, 2), (4, 2), (3, 5), (12, 3)] {
                let frame = frame(shards, replicas);
                let layout = Layout::new(&frame, (width, height), 0.0);
                let name = format!("{shards} shards of {replicas}, {width}x{height}: {:?}", layout.positions);
                let row = |group: &GroupFrame| {
                    group.nodes.iter().filter_map(|id| layout.position_of(*id)).collect::<Vec<_>>()
                };
                let rows: Vec<Vec<NodePosition>> = frame.groups.iter().map(row).collect();
                for row in &rows {
                    assert!(
                        row.len() == replicas as usize
                            && row.iter().all(|node| (node.y - row[0].y).abs() < 1e-9),
                        "{name}"
                    );
                    assert!(
                        row.windows(2).all(|pair| pair[0].x + pair[0].radius < pair[1].x - pair[1].radius),
                        "{name}"
                    );
                    let last = row[row.len() - 1];
                    assert!(last.x + last.radius <= width && row[0].x - row[0].radius > 0.0, "{name}");
                }
                let is_below =
                    |pair: &[Vec<NodePosition>]| pair[1][0].y - pair[0][0].y >= 1.24 * pair[0][0].radius;
                assert!(rows.windows(2).all(is_below), "{name}");
            }
        }
        let unreplicated = frame(100, 1);
        assert!(!are_laid_out_in_rows(&unreplicated) && are_laid_out_in_rows(&frame(4, 2)));
    }
}
