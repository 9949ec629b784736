//! Chooses where the labels of a partition's sides go.
//!
//! Each label has a few candidate positions along its side of the partition line. A candidate's *cost* counts
//! the nodes and links that the label would cover, and the cheapest candidate wins. A position is the left end
//! of the text's baseline, in CSS pixels.

use netsplit_lab::Frame;

use super::Line;
use crate::stage::hit;
use crate::stage::layout::{Area, Layout, NodePosition};

/// The cost of covering a node or its label. Covering a link costs 1.
const NODE_COST: u32 = 100;
const OFF_STAGE_COST: u32 = 100 * NODE_COST;
/// Only links among the first nodes are counted. With more nodes, some link crosses every candidate anyway.
const MAX_LINKED_NODES: usize = 16;
/// The estimated average width of a character.
const CHAR_WIDTH: f64 = 6.6;
/// The candidate positions as fractions of the line, in order of preference.
const CANDIDATE_FRACTIONS: [f64; 5] = [0.0, 1.0, 0.25, 0.5, 0.75];

/// The arguments for drawing a label.
pub struct PlacedLabel<'a> {
    pub text: &'a str,
    pub x: f64,
    pub y: f64,
    /// A canvas `textAlign` value.
    pub align: &'static str,
}

#[derive(Clone, Copy, Default)]
struct Candidate {
    position: (f64, f64),
    cost: u32,
}

/// Places the labels for one partition line.
pub struct LabelPlacer<'a> {
    frame: &'a Frame,
    layout: &'a Layout,
    /// Whether the line is closer to vertical than to horizontal.
    is_steep: bool,
    /// The upper end of a steep line, or the left end of a flat one.
    start: (f64, f64),
    end: (f64, f64),
    /// Whether the corners of the stage are candidates too.
    pub allow_corners: bool,
    /// The position of the previous label, so that two labels do not share a corner.
    previous: Option<(f64, f64)>,
}

fn text_width(text: &str) -> f64 {
    text.chars().count() as f64 * CHAR_WIDTH
}

impl<'a> LabelPlacer<'a> {
    pub fn new(frame: &'a Frame, layout: &'a Layout, (a, b): Line) -> Self {
        let ((a_x, a_y), (b_x, b_y)) = (a, b);
        let is_steep = (b_y - a_y).abs() > (b_x - a_x).abs();
        let in_order = if is_steep { a_y <= b_y } else { a_x < b_x };
        let (start, end) = if in_order { (a, b) } else { (b, a) };
        Self { frame, layout, is_steep, start, end, allow_corners: false, previous: None }
    }

    /// Places the label for the side whose nodes are around `side_center`. Uses `short_text` if only that
    /// avoids covering a node.
    pub fn place<'t>(
        &mut self,
        full_text: &'t str,
        short_text: &'t str,
        side_center: (f64, f64),
    ) -> PlacedLabel<'t> {
        let full = self.best_candidate(text_width(full_text), side_center);
        let short = self.best_candidate(text_width(short_text), side_center);
        let use_short = full.cost >= NODE_COST && short.cost < NODE_COST;
        let (text, (x, y)) =
            if use_short { (short_text, short.position) } else { (full_text, full.position) };
        self.previous = Some((x, y));
        // The width is only an estimate, so anchor the end of the text that faces the line.
        if self.is_steep && self.is_left(side_center) {
            PlacedLabel { text, x: x + text_width(text), y, align: "right" }
        } else {
            PlacedLabel { text, x, y, align: "left" }
        }
    }

    fn is_left(&self, (x, _): (f64, f64)) -> bool {
        let (middle_x, _) = hit::midpoint(self.start, self.end);
        x < middle_x
    }

    fn is_above(&self, (_, y): (f64, f64)) -> bool {
        let (_, middle_y) = hit::midpoint(self.start, self.end);
        y < middle_y
    }

    /// Returns the lowest baseline at which text is visible.
    fn max_baseline(&self) -> f64 {
        self.layout.height - self.layout.bottom_inset - 4.0
    }

    fn best_candidate(&self, width: f64, side_center: (f64, f64)) -> Candidate {
        let mut positions =
            CANDIDATE_FRACTIONS.map(|fraction| self.beside_line(fraction, width, side_center)).to_vec();
        if self.is_steep {
            // The second choice is just above the upper end.
            let (first_x, _) = positions[0];
            let (_, upper_end_y) = self.start;
            positions.insert(1, (first_x, upper_end_y - 16.0));
        }
        if self.allow_corners {
            let (left, top) = (10.0, 16.0);
            let right = self.layout.width - 10.0 - width;
            let bottom = self.max_baseline() - 6.0;
            let corners = [(left, bottom), (right, bottom), (left, top), (right, top)];
            // A label on the far side of the line would seem to describe the other side.
            let is_left_corner = |x: f64| x < right;
            let is_on_own_side = |x: f64| !self.is_steep || is_left_corner(x) == self.is_left(side_center);
            positions.extend(corners.into_iter().filter(|(x, _)| is_on_own_side(*x)));
            positions.retain(|position| Some(*position) != self.previous);
        }
        let candidates =
            positions.iter().map(|&position| Candidate { position, cost: self.cost(position, width) });
        candidates.min_by_key(|candidate| candidate.cost).unwrap_or_default()
    }

    /// Returns the position for a label next to the point at `fraction` of the line.
    fn beside_line(&self, fraction: f64, width: f64, side_center: (f64, f64)) -> (f64, f64) {
        let (start_x, start_y) = self.start;
        let (dx, dy) = (self.end.0 - start_x, self.end.1 - start_y);
        let (x, y) = (start_x + dx * fraction, start_y + dy * fraction);
        if self.is_steep {
            let left = if self.is_left(side_center) { x - 18.0 - width } else { x + 18.0 };
            return (left, if fraction > 0.9 { y + 4.0 } else { y + 12.0 });
        }
        // The label slides from 10 px after the line's start to 10 px before its end.
        let left = (x - width * fraction + 10.0 - 20.0 * fraction).max(start_x);
        // The line is sloped, so the label has to clear it at both ends.
        let line_y_at = |x: f64| start_y + dy * ((x - start_x) / dx).clamp(0.0, 1.0);
        let (y_at_left, y_at_right) = (line_y_at(left), line_y_at(left + width));
        if self.is_above(side_center) {
            (left, y_at_left.min(y_at_right) - 14.0)
        } else {
            (left, y_at_left.max(y_at_right) + 24.0)
        }
    }

    fn cost(&self, (x, y): (f64, f64), width: f64) -> u32 {
        let area = Area { left: x - 2.0, top: y - 11.0, right: x + width + 2.0, bottom: y + 3.0 };
        let is_on_stage =
            x >= 4.0 && x + width <= self.layout.width - 4.0 && y >= 12.0 && y <= self.max_baseline();
        let covered_nodes =
            self.layout.positions.iter().filter(|node| node.is_placed() && covers_node(area, node)).count();

        // Assume that every node has a link to every server.
        let linked_nodes = || {
            let nodes = self.frame.nodes.iter().zip(&self.layout.positions);
            nodes.filter(|(_, position)| position.is_placed()).take(MAX_LINKED_NODES)
        };
        let mut covered_links = 0;
        for (node, from) in linked_nodes() {
            let servers = linked_nodes().filter(|(other, _)| !other.client && other.id != node.id);
            covered_links += servers.filter(|(_, to)| covers_link(area, from, to)).count();
        }
        u32::from(!is_on_stage) * OFF_STAGE_COST + NODE_COST * covered_nodes as u32 + covered_links as u32
    }
}

/// Returns whether an area is close to a node or overlaps the label below it.
fn covers_node(area: Area, node: &NodePosition) -> bool {
    let node_bottom = node.y + node.radius;
    let overlaps_label = area.right >= node.x - 34.0
        && area.left <= node.x + 34.0
        && area.bottom >= node_bottom + 6.0
        && area.top <= node_bottom + 28.0;
    let (dx, dy) = area.offset_to(node);
    overlaps_label || dx.hypot(dy) < node.radius + 12.0
}

/// Returns whether the line between two nodes passes through an area.
fn covers_link(area: Area, from: &NodePosition, to: &NodePosition) -> bool {
    let overlaps_vertically = from.y.min(to.y) <= area.bottom && from.y.max(to.y) >= area.top;
    // Find the link's x coordinates at the top and bottom of the area.
    let rise = to.y - from.y;
    let x_at = |y: f64| from.x + (to.x - from.x) * ((y - from.y) / rise).clamp(0.0, 1.0);
    let is_horizontal = rise.abs() < 1.0;
    let (x0, x1) = if is_horizontal { (from.x, to.x) } else { (x_at(area.top), x_at(area.bottom)) };
    overlaps_vertically && x0.min(x1) <= area.right && x0.max(x1) >= area.left
}
