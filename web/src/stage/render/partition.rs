//! Draws network partitions.
//!
//! A partition is a zigzag line between its sides, with a label on each side that says whether it has a
//! majority. If the line can separate only the servers, every node also gets its side's letter. If there is no
//! line at all, nodes get letters and the severed links are crossed out. All lengths are in CSS pixels.

use std::cmp::Ordering;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::{Frame, PartitionFrame, small};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::partition_labels::LabelPlacer;
use super::shapes::{circle_path, polyline_path, set_dash};
use super::{Line, Overlay, Renderer, TextStyle};
use crate::stage::hit;
use crate::stage::layout::NodePosition;

/// The distance between two corners of a zigzag, measured along the line.
const ZIGZAG_STEP: f64 = 11.0;
const ZIGZAG_AMPLITUDE: f64 = 6.0;

/// The nodes that a partition's line separates.
#[derive(Clone, Copy, PartialEq)]
enum Scope {
    AllNodes,
    ServersOnly,
}

impl Renderer {
    /// Draws a partition, and returns its line if it has one.
    pub(super) fn draw_partition(
        &self,
        canvas: &Canvas,
        frame: &Frame,
        partition: &PartitionFrame,
        overlay: &Overlay,
    ) -> Option<Line> {
        if partition.sides.is_empty() {
            return None;
        }
        let Some((line, scope)) = self.find_partition_line(frame, partition, overlay) else {
            for (a, b) in severed_links(partition, &self.drawn_links) {
                self.cross_out_link(canvas, a, b);
            }
            self.draw_side_letters(canvas, frame, partition);
            return None;
        };
        self.draw_zigzag(canvas, line);
        self.draw_side_labels(canvas, frame, partition, line, scope);
        if scope == Scope::ServersOnly {
            self.draw_side_letters(canvas, frame, partition);
        }
        Some(line)
    }

    /// Returns the line that the user drew if it still separates the sides, and otherwise computes one.
    fn find_partition_line(
        &self,
        frame: &Frame,
        partition: &PartitionFrame,
        overlay: &Overlay,
    ) -> Option<(Line, Scope)> {
        let first_side = partition.sides.first()?;
        // Each node's position, and whether it is on the first side.
        let members = |scope: Scope| -> Vec<(NodePosition, bool)> {
            self.placed_nodes(frame, scope)
                .filter(|(id, _)| partition.sides.iter().any(|side| side.contains(id)))
                .map(|(id, position)| (position, first_side.contains(&id)))
                .collect()
        };
        let fault_index = partition.fault;
        if let Some(&(start, end)) = overlay.drawn_lines.get(&fault_index) {
            let line = (self.camera.to_screen(start), self.camera.to_screen(end));
            if separates(line, &members(Scope::AllNodes)) {
                return Some((line, Scope::AllNodes));
            }
        }
        if partition.sides.len() != 2 {
            return None;
        }
        let stage_size = (self.layout.width, self.layout.height);
        let line_for = |scope: Scope| {
            hit::separating_line(&members(scope), stage_size, self.layout.bottom_inset)
                .map(|line| (line, scope))
        };
        line_for(Scope::AllNodes).or_else(|| line_for(Scope::ServersOnly))
    }

    /// Returns the id and position of each node in `scope` that is on the stage.
    fn placed_nodes(&self, frame: &Frame, scope: Scope) -> impl Iterator<Item = (u32, NodePosition)> {
        let nodes = frame.nodes.iter().zip(&self.layout.positions);
        nodes
            .filter(move |(node, position)| {
                position.is_placed() && (scope == Scope::AllNodes || !node.client)
            })
            .map(|(node, position)| (node.id, *position))
    }

    /// Returns the average position of a side's nodes in `scope`, or `None` if it has none.
    fn side_center(&self, frame: &Frame, side: &[u32], scope: Scope) -> Option<(f64, f64)> {
        let (mut sum_x, mut sum_y) = (0.0, 0.0);
        let mut count = 0.0;
        for (_, position) in self.placed_nodes(frame, scope).filter(|(id, _)| side.contains(id)) {
            sum_x += position.x;
            sum_y += position.y;
            count += 1.0;
        }
        (count > 0.0).then(|| (sum_x / count, sum_y / count))
    }

    /// Labels each side with its share of the servers.
    fn draw_side_labels(
        &self,
        canvas: &Canvas,
        frame: &Frame,
        partition: &PartitionFrame,
        line: Line,
        scope: Scope,
    ) {
        let server_count = partition.sides.iter().flatten().filter(|id| is_server(frame, **id)).count();
        let mut placer = LabelPlacer::new(frame, &self.layout, line);
        // A label that starts with its side's letter does not have to be next to the line.
        placer.allow_corners = scope == Scope::ServersOnly;
        for side in &partition.sides {
            let center = self.side_center(frame, side, scope);
            let Some(center) = center.or_else(|| self.side_center(frame, side, Scope::AllNodes)) else {
                continue;
            };
            let prefix = match scope {
                Scope::AllNodes => String::new(),
                Scope::ServersOnly => format!("{}: ", side_letter(frame, partition, side)),
            };
            let group_sizes = connected_group_sizes(frame, side);
            let largest = group_sizes.first().copied().unwrap_or(0);
            let full_text = format!("{prefix}{}", describe_quorum(&group_sizes, server_count));
            let short_text = format!("{prefix}{largest}/{server_count}");
            let label = placer.place(&full_text, &short_text, center);
            self.draw_text(canvas, label.text, label.x, label.y, label.align, TextStyle::Strong);
        }
    }

    /// Draws each node's side as a letter at its upper left.
    fn draw_side_letters(&self, canvas: &Canvas, frame: &Frame, partition: &PartitionFrame) {
        for side in &partition.sides {
            for (node, position) in frame.nodes.iter().zip(&self.layout.positions) {
                if !position.is_placed() || !side.contains(&node.id) {
                    continue;
                }
                canvas.set_font(&format!("600 11px {}", self.theme.font));
                canvas.set_text_align("center");
                canvas.set_fill_style_str(&self.theme.fault);
                // Stay clear of the node's halo and of the letters of earlier partitions.
                let clearance = if node.client { 8.0 } else { 18.0 };
                let distance = clearance + 11.0 * partition_index(frame, partition) as f64;
                let x = position.x - position.radius - distance;
                let y = position.y - position.radius * 0.6;
                let _ = canvas.fill_text(&side_letter(frame, partition, side).to_string(), x, y);
            }
        }
    }

    /// Draws the line that the user is dragging, circles the nodes on its smaller side, and counts both sides.
    pub(super) fn draw_partition_preview(&self, canvas: &Canvas, frame: &Frame, line: Line) {
        self.draw_zigzag(canvas, line);
        let (start, end) = line;
        let smaller_side = hit::smaller_side(&self.layout, start, end);
        for position in smaller_side.iter().filter_map(|index| self.layout.positions.get(*index)) {
            circle_path(canvas, position.x, position.y, position.radius + 8.0);
            set_dash(canvas, &[4.0, 3.0]);
            canvas.set_line_width(2.0);
            canvas.stroke();
            set_dash(canvas, &[]);
        }
        let counts = format!("{} | {}", smaller_side.len(), frame.nodes.len() - smaller_side.len());
        self.draw_text(canvas, &counts, end.0 + 12.0, end.1, "left", TextStyle::Strong);
    }

    /// Draws a zigzag line with a drag handle at each end.
    fn draw_zigzag(&self, canvas: &Canvas, (start, end): Line) {
        let (dx, dy) = (end.0 - start.0, end.1 - start.1);
        let length = dx.hypot(dy);
        if length < 8.0 {
            return;
        }
        let (unit_x, unit_y) = (dx / length, dy / length);
        let steps = (length / ZIGZAG_STEP).round().max(2.0) as usize;
        let mut points = vec![start];
        for step in 1..steps {
            let along = length * step as f64 / steps as f64;
            let across = if step % 2 == 0 { ZIGZAG_AMPLITUDE } else { -ZIGZAG_AMPLITUDE };
            points.push((
                start.0 + unit_x * along - unit_y * across,
                start.1 + unit_y * along + unit_x * across,
            ));
        }
        points.push(end);

        // A wide stroke in the background color interrupts the links that the line crosses.
        polyline_path(canvas, &[start, end]);
        canvas.set_stroke_style_str(&self.theme.background);
        canvas.set_line_width(24.0);
        canvas.stroke();
        polyline_path(canvas, &points);
        canvas.set_stroke_style_str(&self.theme.fault);
        canvas.set_line_width(2.0);
        canvas.stroke();
        for (x, y) in [start, end] {
            circle_path(canvas, x, y, 5.0);
            canvas.set_fill_style_str(&self.theme.background);
            canvas.fill();
            canvas.stroke();
        }
    }
}

/// Returns whether a line separates the centers of the nodes marked `true` from those marked `false`.
fn separates((start, end): Line, nodes: &[(NodePosition, bool)]) -> bool {
    let is_left = |position: &NodePosition| hit::side_of_line(start, end, position) > 0.0;
    let first_side_is_left =
        nodes.iter().find(|(_, on_first_side)| *on_first_side).is_some_and(|(position, _)| is_left(position));
    let lies_with_first_side = |position: &NodePosition| is_left(position) == first_side_is_left;
    nodes.iter().all(|(position, on_first_side)| lies_with_first_side(position) == *on_first_side)
}

fn is_server(frame: &Frame, id: u32) -> bool {
    frame.nodes.iter().any(|node| node.id == id && !node.client)
}

/// Returns a partition's position among the active partitions.
fn partition_index(frame: &Frame, partition: &PartitionFrame) -> usize {
    frame.partitions.iter().position(|other| other.fault == partition.fault).unwrap_or(0)
}

/// Returns the letter that names a side.
///
/// The first partition uses X, Y and Z, or starts at P if it has more sides. Further partitions use other
/// letters. A and B are avoided because they name the runs in a comparison.
fn side_letter(frame: &Frame, partition: &PartitionFrame, side: &[u32]) -> char {
    const LETTERS_FROM_P_TO_Z: usize = 11;
    let side_index = partition.sides.iter().position(|other| other == side).unwrap_or(0);
    let first_letter = match partition_index(frame, partition) {
        0 if partition.sides.len() > 3 => b'P',
        0 => b'X',
        1 => b'K',
        _ => b'E',
    };
    char::from(first_letter + (side_index % LETTERS_FROM_P_TO_Z) as u8)
}

/// Returns the sizes of the groups of servers on one side that can reach each other, largest first. There are
/// several groups if another partition splits the side further.
fn connected_group_sizes(frame: &Frame, side: &[u32]) -> Vec<usize> {
    // Two servers can reach each other if they are on the same side of every partition. So a group is
    // `(its side in each partition, its size)`.
    let mut groups: Vec<(Vec<Option<usize>>, usize)> = Vec::new();
    for id in side.iter().filter(|id| is_server(frame, **id)) {
        let side_in = |partition: &PartitionFrame| partition.sides.iter().position(|side| side.contains(id));
        let sides: Vec<_> = frame.partitions.iter().map(side_in).collect();
        match groups.iter_mut().find(|(group_sides, _)| *group_sides == sides) {
            Some((_, size)) => *size += 1,
            None => groups.push((sides, 1)),
        }
    }
    let mut sizes: Vec<usize> = groups.into_iter().map(|(_, size)| size).collect();
    // Subtracting from the maximum reverses the order.
    small::sort_by_key(&mut sizes, |size| u64::MAX - *size as u64);
    sizes
}

/// Returns a label that says whether a side with these [`connected_group_sizes`] has a majority.
fn describe_quorum(group_sizes: &[usize], server_count: usize) -> String {
    let largest = group_sizes.first().copied().unwrap_or(0);
    let total_arg = ("all", server_count.to_string());
    let message_id = match (largest * 2).cmp(&server_count) {
        Ordering::Greater => "stage-majority",
        // The side is split further, and none of its groups has a majority.
        Ordering::Equal | Ordering::Less if group_sizes.len() > 1 => {
            let sizes: Vec<String> = group_sizes.iter().map(ToString::to_string).collect();
            return translate("stage-none", &[("parts", sizes.join(" + ")), total_arg]);
        }
        Ordering::Equal => "stage-half",
        Ordering::Less => "stage-minority",
    };
    translate(message_id, &[("count", largest.to_string()), total_arg])
}

/// Returns the links whose ends are on different sides.
fn severed_links(partition: &PartitionFrame, links: &[(u32, u32)]) -> impl Iterator<Item = (u32, u32)> {
    let side_of = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
    links.iter().copied().filter(move |(a, b)| side_of(*a) != side_of(*b))
}

#[cfg(test)]
mod tests {
    use netsplit_lab::NodeFrame;

    use super::*;

    #[test]
    fn a_second_partition_splits_a_side_into_smaller_groups() {
        let node = |id: u32| NodeFrame { id, client: id > 4, ..NodeFrame::default() };
        let partition = |first: &[u32]| {
            let rest = (0..7).filter(|id| !first.contains(id)).collect();
            PartitionFrame { fault: 0, sides: vec![first.to_vec(), rest] }
        };
        let mut frame = Frame { nodes: (0..7).map(node).collect(), ..Frame::default() };
        frame.partitions = vec![partition(&[0, 1])];
        assert_eq!(connected_group_sizes(&frame, &[2, 3, 4, 5, 6]), [3]);
        frame.partitions.push(partition(&[4]));
        assert_eq!(connected_group_sizes(&frame, &[0, 1, 2, 3, 5, 6]), [2, 2]);
        assert_eq!(connected_group_sizes(&frame, &[4]), [1]);
    }

    #[test]
    fn links_between_the_sides_are_severed() {
        let sides = vec![vec![2, 3], vec![0, 1, 4]];
        let links = [(0, 1), (0, 2), (0, 3), (0, 4), (2, 3)];
        let partition = PartitionFrame { fault: 0, sides };
        assert_eq!(severed_links(&partition, &links).collect::<Vec<_>>(), [(0, 2), (0, 3)]);
    }
}
