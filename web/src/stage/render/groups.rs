//! Nodes that belong together, such as the replicas of a shard: they stand side by side, in a box with their group's name.

use netsplit_lab::text::say;
use netsplit_lab::{Frame, GroupFrame};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::Renderer;
use super::shapes::{circle_path, rounded_rect_path, set_dash};
use crate::stage::layout::{Layout, NodePosition};

/// Of more groups than so many only those have a box that somebody waits for.
const MOST: usize = 24;
/// Around the nodes within a box (px).
const EDGE: f64 = 8.0;
/// The same where nodes do not stand by their groups.
const CLOSE: f64 = 3.0;
/// What a group's name takes, on a phone and otherwise (px).
const NAME: (f64, f64) = (46.0, 74.0);

/// Whether nodes stand by their groups.
pub fn are_laid_out_in_rows(frame: &Frame) -> bool {
    let several = frame.groups.iter().any(|group| group.nodes.len() > 1);
    frame.layout == "tiers" && several && frame.groups.len() <= MOST
}

/// A group for each row, its nodes side by side behind its name: between `top` and `low`, from their column to the right.
pub fn arrange_in_rows(layout: &mut Layout, frame: &Frame, (top, low): (f64, f64), phone: bool) {
    let place = |id: &u32| layout.position_of(*id);
    let Some(column) =
        frame.groups.iter().flat_map(|group| &group.nodes).filter_map(place).map(|p| p.x).next()
    else {
        return;
    };
    let before =
        layout.positions.iter().filter(|place| place.radius > 0.0 && place.x + place.radius < column - 40.0);
    let before = before.map(|place| place.x).fold(0.0, f64::max);
    let (left, right) = (before + 0.48 * (column - before), layout.width - EDGE);
    let name = if phone { NAME.0 } else { NAME.1 };
    let (rows, columns) =
        (frame.groups.len() as f64, frame.groups.iter().map(|group| group.nodes.len()).max());
    let cell = (right - left - name - 2.0 * EDGE) / columns.unwrap_or(1).max(1) as f64;
    let pitch = ((low - top) / rows).min(if phone { 76.0 } else { 104.0 });
    let first = (top + low) / 2.0 - pitch * (rows - 1.0) / 2.0;
    let largest = if phone { 20.0 } else { 28.0 };
    // There is room for what waits beside a node, unless its name needs that.
    let share = if cell < 60.0 { 0.42 } else { 0.34 };
    let r = ((pitch / 2.0 - EDGE) / 0.62).min(cell * share).min(largest).max(3.0);
    for (row, group) in frame.groups.iter().enumerate() {
        for (at, node) in group.nodes.iter().enumerate() {
            let x = left + name + EDGE + cell * at as f64 + r;
            let place = NodePosition {
                x,
                y: first + pitch * row as f64,
                radius: r,
                free_right: (cell - 2.0 * r).max(0.0),
            };
            layout.set_position(*node, place);
        }
    }
}

impl Renderer {
    /// Left, top, right and lower edge of a group's box.
    fn around(&self, frame: &Frame, group: &GroupFrame, name: f64) -> Option<(f64, f64, f64, f64)> {
        let mut edges: Option<(f64, f64, f64, f64)> = None;
        for id in &group.nodes {
            let Some(place) = self.layout.position_of(*id) else { continue };
            let half =
                frame.nodes.get(*id as usize).map_or(place.radius, |node| place.half_height(&node.body));
            let right_padding = if name > 0.0 { place.free_right - EDGE / 2.0 } else { 0.0 };
            let (right, margin) = (
                place.x + place.radius + right_padding.max(0.0),
                half + if name > 0.0 { EDGE } else { CLOSE },
            );
            let own = (place.x - place.radius, place.y - margin, right, place.y + margin);
            let all = edges.get_or_insert(own);
            *all = (all.0.min(own.0), all.1.min(own.1), all.2.max(own.2), all.3.max(own.3));
        }
        let (before, after) = if name > 0.0 { (EDGE + name, EDGE / 2.0) } else { (CLOSE, CLOSE) };
        edges.map(|(left, top, right, low)| (left - before, top, right + after, low))
    }

    /// Boxes around groups. The one that somebody waits for says so.
    pub(super) fn draw_groups(&self, canvas: &Canvas, frame: &Frame, shards: bool) {
        let (named, theme) = (are_laid_out_in_rows(frame), &self.theme);
        let phone = self.layout.width < 520.0;
        let name = match (named, phone) {
            (false, _) => 0.0,
            (_, true) => NAME.0,
            (_, false) => NAME.1,
        };
        for group in frame.groups.iter().filter(|group| named || group.awaited) {
            let Some((left, top, right, low)) = self.around(frame, group, name) else { continue };
            rounded_rect_path(canvas, left, top, right - left, low - top, 8.0);
            if named {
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
            if !named {
                continue;
            }
            let (x, middle, wide) = (left + EDGE, (top + low) / 2.0, name - EDGE);
            let two = group.awaited && low - top >= 30.0;
            let y = if two { middle - 3.0 } else { middle + 4.0 };
            if !phone {
                circle_path(canvas, x + 3.0, y - 4.0, 3.5);
                canvas.set_fill_style_str(&theme.hue_color(group.hue, shards).css);
                canvas.fill();
            }
            let inset = if phone { 0.0 } else { 11.0 };
            canvas.set_text_align("left");
            canvas.set_font(&format!("600 {}px {}", if phone { 11 } else { 12 }, theme.font));
            canvas.set_fill_style_str(&theme.text);
            let _ = canvas.fill_text_with_max_width(&group.label, x + inset, y, wide - inset);
            if two {
                canvas.set_font(&format!("11px {}", theme.font));
                canvas.set_fill_style_str(&theme.text_muted);
                let _ = canvas.fill_text_with_max_width(
                    &say("stage-awaited", &[]),
                    x + inset,
                    y + 14.0,
                    wide - inset,
                );
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::NodeFrame;

    use super::*;

    /// A root and so many shards with so many replicas each, and a client.
    fn frame(shards: u32, replicas: u32) -> Frame {
        let node = |id: u32| {
            let (tier, body) = match id {
                0 => (1, "balancer"),
                _ if id > shards * replicas => (0, "client"),
                _ => (2, "backend"),
            };
            let (client, status) = (tier == 0, "up".to_owned());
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
    fn the_replicas_of_a_shard_stand_in_a_row_of_their_own() {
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
                            && row.iter().all(|place| (place.y - row[0].y).abs() < 1e-9),
                        "{name}"
                    );
                    assert!(
                        row.windows(2).all(|two| two[0].x + two[0].radius < two[1].x - two[1].radius),
                        "{name}"
                    );
                    let last = row[row.len() - 1];
                    assert!(last.x + last.radius <= width && row[0].x - row[0].radius > 0.0, "{name}");
                }
                let below = |two: &[Vec<NodePosition>]| two[1][0].y - two[0][0].y >= 1.24 * two[0][0].radius;
                assert!(rows.windows(2).all(below), "{name}");
            }
        }
        let alone = frame(100, 1);
        assert!(!are_laid_out_in_rows(&alone) && are_laid_out_in_rows(&frame(4, 2)));
    }
}
