//! Computes the position of every node for a frame and a stage size. All lengths are in CSS pixels.
//!
//! The frame names the arrangement: a circle, a hash ring, a graph or `tiers`. Except in tiers, clients form
//! columns at the left and right edges, and servers fill the area between them. During a partition, `sides`
//! moves clients so that a straight line can separate the two sides.
//!
//! A node *index* is a position in `Frame::nodes`. A node *id* is the simulator's number for the node.

mod sides;
mod tiers;

use std::f64::consts::{PI, TAU};

use netsplit_lab::catalog::ids::{Body, Layout as Arrangement};
use netsplit_lab::{Frame, NodeFrame};
use netsplit_raster::Disc;

use self::sides::partition_sides;
use super::render::groups;
use crate::util::math;

/// A narrower stage gets the phone layout, with smaller nodes and margins.
pub const PHONE_WIDTH: f64 = 520.0;
/// The layout avoids the bottom inset only if that leaves at least this height for the nodes.
const MIN_AREA_HEIGHT: f64 = 150.0;
/// Extra space next to the client columns if they contain nodes with labels.
const LABEL_MARGIN: f64 = 36.0;
const MIN_CLIENT_ROW_HEIGHT: f64 = 22.0;
const CLIENT_COLUMN_GAP: f64 = 8.0;
/// The node count above which a graph is [huge](is_huge_graph).
const HUGE_GRAPH_THRESHOLD: usize = 300;

/// The position and size of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct NodePosition {
    /// The x coordinate of the center.
    pub x: f64,
    /// The y coordinate of the center.
    pub y: f64,
    /// The radius of a round node, or half the width of a box. It is 0 for an absent node.
    pub radius: f64,
    /// In tiers, the free space between the node and the next column or the edge of the stage.
    pub free_right: f64,
}

impl NodePosition {
    fn new(x: f64, y: f64, radius: f64) -> Self {
        Self { x, y, radius, free_right: 0.0 }
    }

    /// Returns whether the node is on the stage.
    pub fn is_placed(&self) -> bool {
        self.radius > 0.0
    }

    /// Returns half the node's height. Boxes are wider than they are tall.
    pub fn half_height(&self, body: Body) -> f64 {
        match body {
            Body::Client => self.radius * 0.8,
            Body::Backend => self.radius * 0.62,
            Body::Ring | Body::Balancer => self.radius,
        }
    }

    /// Returns the node's circle, for the rasterizer.
    pub fn disc(&self) -> Disc {
        Disc { x: self.x, y: self.y, r: self.radius }
    }
}

/// The circular band that shows a hash ring's key ranges.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Ring {
    /// The x coordinate of the center.
    pub x: f64,
    /// The y coordinate of the center.
    pub y: f64,
    /// The distance from the center to the middle of the band.
    pub radius: f64,
    /// The width of the band.
    pub band: f64,
}

/// The positions of all nodes on a stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The position of each node, by node index.
    pub positions: Vec<NodePosition>,
    /// The hash ring, if the frame has one.
    pub ring: Option<Ring>,
    /// The width of the stage.
    pub width: f64,
    /// The height of the stage.
    pub height: f64,
    /// The height of the strip at the bottom that is covered by controls, as in an embed.
    pub bottom_inset: f64,
    /// The id of each node, by node index.
    pub(super) node_ids: Vec<u32>,
}

/// A cache key with the inputs of a layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutKey {
    /// `None` in the default key, which therefore matches no frame.
    arrangement: Option<Arrangement>,
    nodes: Vec<NodeKey>,
    groups: Vec<Vec<u32>>,
    /// The node ids on each side of a partition.
    sides: Vec<Vec<u32>>,
    has_ring: bool,
    width: f64,
    height: f64,
    bottom_inset: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct NodeKey {
    id: u32,
    client: bool,
    tier: u8,
    present: bool,
}

impl NodeKey {
    fn new(node: &NodeFrame) -> Self {
        Self { id: node.id, client: node.client, tier: node.tier, present: node.is_present() }
    }
}

impl LayoutKey {
    /// Returns the key for the same arguments to [`Layout::new`].
    pub fn new(frame: &Frame, (width, height): (f64, f64), bottom_inset: f64) -> Self {
        Self {
            arrangement: Some(frame.layout()),
            nodes: frame.nodes.iter().map(NodeKey::new).collect(),
            groups: frame.groups.iter().map(|group| group.nodes.clone()).collect(),
            sides: partition_sides(frame).to_vec(),
            has_ring: !frame.ring.is_empty(),
            width,
            height,
            bottom_inset,
        }
    }

    /// Returns whether the cached layout is valid for these arguments, without allocating a new key.
    pub fn matches(&self, frame: &Frame, (width, height): (f64, f64), bottom_inset: f64) -> bool {
        let size_change = (self.width - width).abs() + (self.height - height).abs();
        let has_ring = !frame.ring.is_empty();
        size_change + (self.bottom_inset - bottom_inset).abs() < 0.01
            && self.arrangement == Some(frame.layout())
            && self.sides == partition_sides(frame)
            && self.has_ring == has_ring
            && self.groups.iter().eq(frame.groups.iter().map(|group| &group.nodes))
            && self.nodes.iter().copied().eq(frame.nodes.iter().map(NodeKey::new))
    }
}

/// Returns the factor, at least 1, by which presentation mode enlarges a stage.
///
/// The stage is laid out for a small base size and then scaled up to fit. Large clusters are enlarged less.
pub fn presentation_scale((width, height): (f64, f64), node_count: usize) -> f64 {
    const BASE_WIDTH: f64 = 445.0;
    const BASE_HEIGHT: f64 = 201.0;
    const BASE_NODE_COUNT: f64 = 12.0;
    let crowding = (node_count as f64 / BASE_NODE_COUNT).max(1.0).sqrt();
    ((width / BASE_WIDTH).min(height / BASE_HEIGHT) / crowding).max(1.0)
}

/// Returns whether the frame is a graph that is too large for messages, and is drawn as a grid of dots.
pub fn is_huge_graph(frame: &Frame) -> bool {
    frame.layout() == Arrangement::Graph && frame.nodes.len() > HUGE_GRAPH_THRESHOLD
}

/// A rectangle on the stage.
#[derive(Clone, Copy)]
pub struct Area {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Area {
    fn width(&self) -> f64 {
        (self.right - self.left).max(1.0)
    }

    fn height(&self) -> f64 {
        (self.bottom - self.top).max(1.0)
    }

    fn clients_per_column(&self) -> usize {
        (self.height() / MIN_CLIENT_ROW_HEIGHT).floor().max(1.0) as usize
    }

    fn center(&self) -> (f64, f64) {
        ((self.left + self.right) / 2.0, (self.top + self.bottom) / 2.0)
    }

    /// Returns the vector `(dx, dy)` from the nearest point of the area to a node's center.
    pub fn offset_to(&self, node: &NodePosition) -> (f64, f64) {
        (node.x - node.x.clamp(self.left, self.right), node.y - node.y.clamp(self.top, self.bottom))
    }
}

/// The edge of the stage at which a client is placed.
#[derive(Clone, Copy, PartialEq)]
enum Edge {
    Left,
    Right,
}

impl Layout {
    /// Lays out a frame on a stage of the given size, keeping nodes out of the bottom inset if possible.
    pub fn new(frame: &Frame, (width, height): (f64, f64), bottom_inset: f64) -> Self {
        let mut layout = Self {
            positions: vec![NodePosition::default(); frame.nodes.len()],
            ring: None,
            width,
            height,
            bottom_inset,
            node_ids: frame.nodes.iter().map(|node| node.id).collect(),
        };
        let area = layout.usable_area(frame);
        let present: Vec<(usize, &NodeFrame)> =
            frame.nodes.iter().enumerate().filter(|(_, node)| node.is_present()).collect();
        if frame.layout() == Arrangement::Tiers {
            layout.place_tiers(&present, area);
            if groups::are_laid_out_in_rows(frame) {
                groups::arrange_in_rows(&mut layout, frame, area);
            }
            return layout;
        }

        // A node that is drawn as a client is placed with the clients, even if it issues no operations.
        let mut clients = Vec::new();
        let mut servers = Vec::new();
        for &(index, node) in &present {
            if node.client || node.body() == Body::Client { clients.push(index) } else { servers.push(index) }
        }
        // Clients alternate between the right and the left edge.
        let mut server_area = layout.place_clients(&clients, &|order| order % 2 == 0, area);
        // Unlike real clients, nodes that only look like clients have a label below them.
        if present.iter().any(|(_, node)| node.body() == Body::Client && !node.client) {
            server_area.left += LABEL_MARGIN;
            server_area.right -= LABEL_MARGIN;
        }
        if frame.layout() == Arrangement::Ring && !frame.ring.is_empty() {
            layout.place_in_hash_ring(&servers, server_area);
        } else if is_huge_graph(frame) {
            layout.place_in_square_grid(&servers, server_area);
        } else {
            layout.place_on_ellipse(&servers, server_area);
            sides::move_clients_to_their_side(&mut layout, frame, &clients, area);
        }
        layout
    }

    /// Returns whether the stage is narrow enough for the phone layout.
    pub fn is_phone(&self) -> bool {
        self.width < PHONE_WIDTH
    }

    /// Returns the stage without its margins.
    fn usable_area(&self, frame: &Frame) -> Area {
        let is_small = self.is_phone() || self.height < 420.0;
        let margin_x = if is_small { 12.0 } else { 20.0 };
        let margin_y = if is_small { 14.0 } else { 20.0 };
        let mut bottom = self.height - f64::max(margin_y, self.bottom_inset + 8.0);
        if bottom - margin_y < MIN_AREA_HEIGHT {
            // Overlapping the controls is better than squeezing the nodes.
            bottom = self.height - margin_y;
        }
        let mut area = Area { left: margin_x, top: margin_y, right: self.width - margin_x, bottom };
        // With several load balancers, the latest decision is shown in a line at the edge of the stage.
        if frame.nodes.iter().filter(|node| node.body() == Body::Balancer).take(2).count() > 1 {
            if self.is_phone() {
                area.top += 16.0;
            } else {
                area.bottom -= 28.0;
            }
        }
        area
    }

    fn index_of(&self, id: u32) -> Option<usize> {
        // The index usually equals the id.
        if self.node_ids.get(id as usize) == Some(&id) {
            return Some(id as usize);
        }
        self.node_ids.iter().position(|other| *other == id)
    }

    /// Returns a node's position, or `None` if the node is unknown or absent.
    pub fn position_of(&self, id: u32) -> Option<NodePosition> {
        self.positions.get(self.index_of(id)?).copied().filter(NodePosition::is_placed)
    }

    /// Moves a node, unless it is unknown or absent.
    pub(super) fn set_position(&mut self, id: u32, position: NodePosition) {
        if let Some(current) = self.index_of(id).and_then(|index| self.positions.get_mut(index))
            && current.is_placed()
        {
            *current = position;
        }
    }

    /// Returns the nodes' circles, indexed by node id. Absent nodes have a radius of 0.
    pub fn discs(&self) -> Vec<Disc> {
        let len = self.node_ids.iter().max().map_or(0, |max_id| *max_id as usize + 1);
        let mut discs = vec![Disc::default(); len];
        for (id, position) in self.node_ids.iter().zip(&self.positions) {
            discs[*id as usize] = position.disc();
        }
        discs
    }

    /// Places clients in columns at both edges, and returns the area between them.
    ///
    /// `goes_right` takes a position in `clients` and chooses that client's edge.
    fn place_clients(&mut self, clients: &[usize], goes_right: &dyn Fn(usize) -> bool, area: Area) -> Area {
        let max_radius: f64 = if self.is_phone() { 15.0 } else { 20.0 };
        let gap_to_servers = if self.is_phone() { 10.0 } else { 44.0 };
        let (right, left): (Vec<_>, Vec<_>) =
            clients.iter().enumerate().partition(|(order, _)| goes_right(*order));
        let mut remaining = area;
        for (edge, members) in [(Edge::Right, right), (Edge::Left, left)] {
            if members.is_empty() {
                continue;
            }
            let columns = members.len().div_ceil(area.clients_per_column());
            let rows = members.len().div_ceil(columns);
            let row_height = area.height() / rows as f64;
            let radius = max_radius.min(row_height * 0.42).max(4.0);
            let column_width = radius * 2.0 + CLIENT_COLUMN_GAP;
            for (order, (_, index)) in members.into_iter().enumerate() {
                let (row, column) = (order % rows, order / rows);
                let inset = radius + 6.0 + column as f64 * column_width;
                let x = if edge == Edge::Right { area.right - inset } else { area.left + inset };
                let y = area.top + row_height * (row as f64 + 0.5);
                self.positions[*index] = NodePosition::new(x, y, radius);
            }
            let used_width = columns as f64 * column_width + gap_to_servers;
            match edge {
                Edge::Right => remaining.right -= used_width,
                Edge::Left => remaining.left += used_width,
            }
        }
        remaining
    }

    /// Places servers counterclockwise on an ellipse, starting at the upper left. Falls back to rows if the
    /// nodes would be too small for their names, or the ellipse too flat.
    fn place_on_ellipse(&mut self, servers: &[usize], area: Area) {
        let count = servers.len();
        let (center_x, center_y) = area.center();
        // A short stage gets a wide ellipse, and nodes that are too small to show a log.
        let is_short = area.height() < 300.0;
        let max_radius = match area.height() {
            _ if is_short => 18.0,
            _ if self.is_phone() => 30.0,
            // Smaller nodes leave space for their logs.
            ..345.0 => 25.0,
            _ => 34.0,
        };
        if count == 1 {
            self.positions[servers[0]] = NodePosition::new(center_x, center_y, max_radius);
            return;
        }

        // Leave space above a node for a leader's crown, and below it for its label and log.
        let (space_above, space_below) = match count {
            // With this many servers, keep only a small margin.
            17.. => (4.0, 6.0),
            _ if is_short => (24.0, 28.0),
            _ => (24.0, 52.0),
        };
        let usable_height = area.height() - space_above - space_below;
        let max_aspect_ratio = if is_short { 4.0 } else { 1.55 };
        let radius_y = (usable_height / 2.0 - max_radius).max(10.0);
        let radius_x = (area.width() / 2.0 - max_radius).max(10.0).min(radius_y * max_aspect_ratio);
        let spare_height = (usable_height - 2.0 * (radius_y + max_radius)).max(0.0);
        let center_y = area.top + space_above + max_radius + radius_y + spare_height / 2.0;

        let perimeter_per_node = ellipse_perimeter(radius_x, radius_y) / count.max(1) as f64;
        // Neighbors are closest at the left and right ends of a wide ellipse.
        let min_distance = 2.0 * radius_y * math::sin(PI / count as f64);
        let radius = max_radius.min(perimeter_per_node * 0.33).min(min_distance / 2.0 - 2.0);
        let is_too_small_for_names = radius < 11.0;
        let is_ellipse_too_flat = radius_y < 40.0 && count > 3;
        if is_too_small_for_names || is_ellipse_too_flat {
            self.place_in_rows(servers, area);
            return;
        }
        for (order, index) in servers.iter().enumerate() {
            let angle = -PI + PI / count as f64 - order as f64 * TAU / count as f64;
            let x = center_x + radius_x * math::cos(angle);
            let y = center_y + radius_y * math::sin(angle);
            self.positions[*index] = NodePosition::new(x, y, radius);
        }
    }

    /// Spreads servers over the area in rows of roughly square cells.
    fn place_in_rows(&mut self, servers: &[usize], area: Area) {
        let ideal_cell_size = (area.width() * area.height() / servers.len().max(1) as f64).sqrt();
        let columns = (area.width() / ideal_cell_size).floor().max(1.0) as usize;
        let rows = servers.len().div_ceil(columns);
        let cell_width = area.width() / columns as f64;
        let cell_height = (area.height() / rows as f64).min(ideal_cell_size * 1.1);
        let first_row_y = area.center().1 - cell_height * (rows as f64 - 1.0) / 2.0;
        let radius = (cell_width.min(cell_height) * 0.36).clamp(1.0, 16.0);
        for (order, index) in servers.iter().enumerate() {
            let x = area.left + cell_width * ((order % columns) as f64 + 0.5);
            let y = first_row_y + cell_height * (order / columns) as f64;
            self.positions[*index] = NodePosition::new(x, y, radius);
        }
    }

    /// Places servers in an n × n grid, so that neighbors in a grid topology are also neighbors on the stage.
    fn place_in_square_grid(&mut self, servers: &[usize], area: Area) {
        let side = (1..).find(|side| side * side >= servers.len()).unwrap_or(1);
        let cell_width = area.width() / side as f64;
        let cell_height = area.height() / side as f64;
        let radius = (cell_width.min(cell_height) * 0.46).clamp(1.0, 8.0);
        for (order, index) in servers.iter().enumerate() {
            let x = area.left + cell_width * ((order % side) as f64 + 0.5);
            let y = area.top + cell_height * ((order / side) as f64 + 0.5);
            self.positions[*index] = NodePosition::new(x, y, radius);
        }
    }

    /// Fits the hash ring into the area, and places servers on a circle inside it, clockwise from the top.
    fn place_in_hash_ring(&mut self, servers: &[usize], area: Area) {
        let (center_x, center_y) = area.center();
        let margin = if self.is_phone() { 8.0 } else { 22.0 };
        let outer_radius = (area.width().min(area.height()) / 2.0 - margin).max(40.0);
        let band = (outer_radius * 0.09).clamp(8.0, 20.0);
        self.ring = Some(Ring { x: center_x, y: center_y, radius: outer_radius - band / 2.0, band });

        let circle_radius = (outer_radius - band) * 0.66;
        let count = servers.len().max(1) as f64;
        let max_radius = if self.is_phone() { 24.0 } else { 34.0 };
        let radius = (TAU * circle_radius / count * 0.3).min(max_radius).max(3.0);
        for (order, index) in servers.iter().enumerate() {
            let angle = -PI / 2.0 + order as f64 * TAU / count;
            let x = center_x + circle_radius * math::cos(angle);
            let y = center_y + circle_radius * math::sin(angle);
            self.positions[*index] = NodePosition::new(x, y, radius);
        }
    }
}

/// Approximates the perimeter of an ellipse with semi-axes `a` and `b`, using Ramanujan's formula.
fn ellipse_perimeter(a: f64, b: f64) -> f64 {
    PI * (3.0 * (a + b) - ((3.0 * a + b) * (a + 3.0 * b)).sqrt())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn frame(arrangement: &str, servers: u32, clients: u32) -> Frame {
        let node = |id: u32, client: bool| NodeFrame {
            id,
            name: format!("{}{id}", if client { "c" } else { "n" }),
            client,
            tier: if client { 0 } else { 1 + u8::from(id > 0) },
            body: if client { "client" } else { "ring" }.to_owned(),
            status: "up".to_owned(),
            ..NodeFrame::default()
        };
        let mut nodes: Vec<NodeFrame> = (0..servers).map(|id| node(id, false)).collect();
        nodes.extend((servers..servers + clients).map(|id| node(id, true)));
        Frame { layout: arrangement.to_owned(), nodes, ..Frame::default() }
    }

    #[test]
    fn presentation_mode_more_than_doubles_sizes_on_a_projector() {
        // A 1280 × 720 screen at 125% zoom, minus 112 px for the verdict bar.
        assert!((presentation_scale((1024.0, 464.0), 7) - 2.3).abs() < 0.01);
        assert!(
            presentation_scale((1920.0, 968.0), 7) > 4.0 && presentation_scale((1024.0, 464.0), 48) < 1.2
        );
        assert!((presentation_scale((390.0, 200.0), 7) - 1.0).abs() < 1e-9);
    }

    #[test]
    fn clients_move_only_if_that_makes_a_partition_line_possible() {
        let size = (1000.0, 500.0);
        let mut frame = frame("circle", 5, 4);
        let (original, key) = (Layout::new(&frame, size, 0.0), LayoutKey::new(&frame, size, 0.0));
        let mut partitioned = |side: &[u32]| {
            let sides = vec![side.to_vec(), (0..9).filter(|id| !side.contains(id)).collect()];
            frame.partitions = vec![netsplit_lab::PartitionFrame { fault: 0, sides }];
            assert!(!key.matches(&frame, size, 0.0));
            Layout::new(&frame, size, 0.0)
        };
        let moved = partitioned(&[0, 1, 5]);
        assert_eq!(moved.positions[..5], original.positions[..5]);
        assert!(
            moved.positions[5].x < 100.0 && moved.positions[6..].iter().all(|position| position.x > 900.0)
        );
        assert_no_overlap(&moved, "partitioned");
        // A vertical line works, a horizontal line works, and no line can separate the servers.
        for side in [&[0, 1, 6, 8][..], &[0, 4, 5, 6], &[0, 2, 5]] {
            assert_eq!(partitioned(side), original, "{side:?}");
        }
    }

    #[test]
    fn nodes_stay_on_the_stage_and_do_not_overlap() {
        for arrangement in ["circle", "tiers", "graph", "ring"] {
            for (servers, clients) in [(1, 1), (3, 3), (5, 3), (12, 6), (60, 10), (200, 3), (1000, 40)] {
                for (width, height) in [(824.0, 628.0), (390.0, 330.0), (1400.0, 500.0)] {
                    let frame = frame(arrangement, servers, clients);
                    let layout = Layout::new(&frame, (width, height), 0.0);
                    for (index, position) in layout.positions.iter().enumerate() {
                        let name = format!(
                            "{arrangement} {servers}+{clients} {width}x{height} node {index}: {position:?}"
                        );
                        assert!(position.radius > 0.0, "{name}");
                        assert!(
                            position.x - position.radius >= -1.0
                                && position.x + position.radius <= width + 1.0,
                            "{name}"
                        );
                        assert!(
                            position.y - position.radius >= -1.0
                                && position.y + position.radius <= height + 1.0,
                            "{name}"
                        );
                    }
                    if servers <= 60 && width > 600.0 {
                        assert_no_overlap(&layout, &format!("{arrangement} {servers}+{clients}"));
                    }
                }
            }
        }
    }

    #[test]
    fn a_huge_graph_is_a_square_grid() {
        let layout = Layout::new(&frame("graph", 10_000, 1), (824.0, 628.0), 0.0);
        // With 100 nodes per row, the node below has an index that is higher by 100.
        let [here, right, below] = [5_050, 5_051, 5_150].map(|index| layout.positions[index]);
        assert!((here.y - right.y).abs() < 1e-9 && (here.x - below.x).abs() < 1e-9 && below.y > here.y);
        assert!(below.y - here.y >= 2.0 * here.radius);
    }

    #[test]
    fn nodes_avoid_the_inset_and_client_shaped_nodes_go_to_the_edges() {
        let mut frame = frame("circle", 6, 3);
        for index in [3, 4, 5] {
            frame.nodes[index].body = "client".to_owned();
        }
        for inset in [0.0, 60.0, 108.0] {
            let layout = Layout::new(&frame, (824.0, 628.0), inset);
            let bottom =
                layout.positions.iter().map(|position| position.y + position.radius).fold(f64::MIN, f64::max);
            assert!(bottom <= 628.0 - inset - 4.0, "{bottom} {inset}");
            // Client-shaped nodes are farther from the center than any server.
            let distance_from_center = |index: usize| (layout.positions[index].x - 412.0).abs();
            let farthest_server = (0..3).map(distance_from_center).fold(0.0, f64::max);
            assert!(
                (3..9).all(|index| distance_from_center(index) > farthest_server + 60.0),
                "{:?}",
                layout.positions
            );
        }
    }

    fn assert_no_overlap(layout: &Layout, name: &str) {
        for (index, a) in layout.positions.iter().enumerate() {
            for b in &layout.positions[index + 1..] {
                assert!((a.x - b.x).hypot(a.y - b.y) > 1.2 * a.radius.min(b.radius), "{name}: {a:?} {b:?}");
            }
        }
    }

    #[test]
    fn the_first_of_five_is_at_the_upper_left_and_the_fourth_at_the_right() {
        let layout = Layout::new(&frame("circle", 5, 3), (824.0, 628.0), 0.0);
        let [n1, n2, _, n4, n5] = layout.positions[..5] else { panic!("expected five servers") };
        assert!(n1.x < n4.x && n1.y < n2.y && n5.y < n4.y && n4.x > n5.x);
        assert_eq!(layout.position_of(3), Some(n4));
        assert_eq!(layout.position_of(99), None);
    }
}
