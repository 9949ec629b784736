//! Draws a crowd's network partitions.
//!
//! A partition is a zigzag line between its sides. If no line separates all nodes, each node gets its side's
//! letter. All lengths are in CSS pixels.

use netsplit_lab::{Frame, PartitionFrame};
use web_sys::CanvasRenderingContext2d as Canvas;

use crate::workbench::stage::hit;
use crate::workbench::stage::layout::NodePosition;
use crate::workbench::stage::render::{Line, Overlay, Renderer};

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
            self.draw_side_letters(canvas, frame, partition);
            return None;
        };
        self.draw_zigzag(canvas, line);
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
        let line_for =
            |scope: Scope| hit::separating_line(&members(scope), stage_size).map(|line| (line, scope));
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
}

/// Returns whether a line separates the centers of the nodes marked `true` from those marked `false`.
fn separates((start, end): Line, nodes: &[(NodePosition, bool)]) -> bool {
    let is_left = |position: &NodePosition| hit::side_of_line(start, end, position) > 0.0;
    let first_side_is_left =
        nodes.iter().find(|(_, on_first_side)| *on_first_side).is_some_and(|(position, _)| is_left(position));
    let lies_with_first_side = |position: &NodePosition| is_left(position) == first_side_is_left;
    nodes.iter().all(|(position, on_first_side)| lies_with_first_side(position) == *on_first_side)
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
