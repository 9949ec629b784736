//! Lays out a crowd, a cluster that is too large for the map. All lengths are in CSS pixels.
//!
//! The frame names the arrangement. Except in `tiers`, clients form columns at the left and right edges, and
//! servers fill the area between them.

use netsplit_lab::catalog::ids::{Body, Layout as Arrangement};
use netsplit_lab::{Frame, NodeFrame};

use super::{Layout, NodePosition};

/// A narrower stage gets the phone layout, with smaller nodes and margins.
const PHONE_WIDTH: f64 = 520.0;
/// Extra space next to the client columns if they contain nodes with labels.
const LABEL_MARGIN: f64 = 36.0;
const MIN_CLIENT_ROW_HEIGHT: f64 = 22.0;
const CLIENT_COLUMN_GAP: f64 = 8.0;
/// The node count above which a graph is [huge](is_huge_graph).
const HUGE_GRAPH_THRESHOLD: usize = 300;

/// A cache key with the inputs of a layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutKey {
    /// `None` in the default key, which therefore matches no frame.
    arrangement: Option<Arrangement>,
    nodes: Vec<NodeKey>,
    size: (f64, f64),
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
    /// Returns the key for the same arguments to [`Layout::for_crowd`].
    pub fn new(frame: &Frame, size: (f64, f64)) -> Self {
        Self {
            arrangement: Some(frame.layout()),
            nodes: frame.nodes.iter().map(NodeKey::new).collect(),
            size,
        }
    }

    /// Returns whether the cached layout is valid for these arguments, without allocating a new key.
    pub fn matches(&self, frame: &Frame, size: (f64, f64)) -> bool {
        self.size == size
            && self.arrangement == Some(frame.layout())
            && self.nodes.iter().copied().eq(frame.nodes.iter().map(NodeKey::new))
    }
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

    pub(super) fn height(&self) -> f64 {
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
    /// Lays out a crowd on a map of the given size.
    pub fn for_crowd(frame: &Frame, size: (f64, f64)) -> Self {
        let mut layout = Self { is_crowd: true, ..Self::empty(frame, size) };
        let area = layout.usable_area();
        let present: Vec<(usize, &NodeFrame)> =
            frame.nodes.iter().enumerate().filter(|(_, node)| node.is_present()).collect();
        if frame.layout() == Arrangement::Tiers {
            layout.place_tiers(&present, area);
        } else {
            layout.place_peers(frame, &present, area);
        }
        for (position, node) in layout.positions.iter_mut().zip(&frame.nodes) {
            position.card_aspect = match node.body() {
                Body::Client => Some(0.8),
                Body::Backend => Some(0.62),
                Body::Ring | Body::Balancer => None,
            };
        }
        layout
    }

    /// Places clients at the edges and servers between them. The nodes are given with their indices.
    fn place_peers(&mut self, frame: &Frame, present: &[(usize, &NodeFrame)], area: Area) {
        // A node that is drawn as a client is placed with the clients, even if it issues no operations.
        let mut clients = Vec::new();
        let mut servers = Vec::new();
        for &(index, node) in present {
            if node.client || node.body() == Body::Client { clients.push(index) } else { servers.push(index) }
        }
        let mut server_area = self.place_clients(&clients, area);
        // Unlike real clients, nodes that only look like clients have a label below them.
        if present.iter().any(|(_, node)| node.body() == Body::Client && !node.client) {
            server_area.left += LABEL_MARGIN;
            server_area.right -= LABEL_MARGIN;
        }
        if is_huge_graph(frame) {
            self.place_in_square_grid(&servers, server_area);
        } else {
            self.place_in_rows(&servers, server_area);
        }
    }

    /// Returns whether the stage is narrow enough for the phone layout.
    pub fn is_phone(&self) -> bool {
        self.width < PHONE_WIDTH
    }

    /// Returns the map without its margins.
    fn usable_area(&self) -> Area {
        let margin = if self.is_phone() || self.height < 420.0 { 12.0 } else { 20.0 };
        Area { left: margin, top: margin, right: self.width - margin, bottom: self.height - margin }
    }

    /// Places clients in columns, alternating between both edges, and returns the area between them.
    fn place_clients(&mut self, clients: &[usize], area: Area) -> Area {
        let max_radius: f64 = if self.is_phone() { 15.0 } else { 20.0 };
        let gap_to_servers = if self.is_phone() { 10.0 } else { 44.0 };
        let (right, left): (Vec<_>, Vec<_>) =
            clients.iter().enumerate().partition(|(order, _)| order % 2 == 0);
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
    fn nodes_stay_on_the_stage_and_do_not_overlap() {
        for arrangement in ["circle", "tiers", "graph", "ring"] {
            for (servers, clients) in [(3, 60), (60, 10), (200, 3), (1000, 40)] {
                for (width, height) in [(824.0, 628.0), (390.0, 330.0), (1400.0, 500.0)] {
                    let frame = frame(arrangement, servers, clients);
                    let layout = Layout::for_crowd(&frame, (width, height));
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
        let layout = Layout::for_crowd(&frame("graph", 10_000, 1), (824.0, 628.0));
        // With 100 nodes per row, the node below has an index that is higher by 100.
        let [here, right, below] = [5_050, 5_051, 5_150].map(|index| layout.positions[index]);
        assert!((here.y - right.y).abs() < 1e-9 && (here.x - below.x).abs() < 1e-9 && below.y > here.y);
        assert!(below.y - here.y >= 2.0 * here.radius);
    }

    #[test]
    fn client_shaped_nodes_go_to_the_edges() {
        let mut frame = frame("circle", 70, 3);
        for node in &mut frame.nodes[67..] {
            node.body = "client".to_owned();
        }
        let layout = Layout::for_crowd(&frame, (824.0, 628.0));
        let distance_from_center = |index: usize| (layout.positions[index].x - 412.0).abs();
        let farthest_server = (0..67).map(distance_from_center).fold(0.0, f64::max);
        assert!((67..73).all(|index| distance_from_center(index) > farthest_server + 60.0));
        assert_eq!((layout.position_of(3), layout.position_of(99)), (Some(layout.positions[3]), None));
    }

    fn assert_no_overlap(layout: &Layout, name: &str) {
        for (index, a) in layout.positions.iter().enumerate() {
            for b in &layout.positions[index + 1..] {
                assert!((a.x - b.x).hypot(a.y - b.y) > 1.2 * a.radius.min(b.radius), "{name}: {a:?} {b:?}");
            }
        }
    }
}
