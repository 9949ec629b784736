//! Computes the position of every node for a frame and a stage size.
//!
//! The frame names the arrangement: a circle, a hash ring, a grid or `tiers`. During a partition, `sides`
//! moves clients so that a straight line can separate the two sides.

mod sides;
mod tiers;

use std::f64::consts::{PI, TAU};

use netsplit_lab::{Frame, NodeFrame};
use netsplit_raster::Disc;

use self::sides::partition_sides;
use super::render::groups;
use crate::util::math;

/// What the words below nodes at the edges take beside these (px).
const WORDS: f64 = 36.0;

/// A node's place: centre and radius in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct NodePosition {
    /// Centre.
    pub x: f64,
    /// Centre.
    pub y: f64,
    /// Radius of a ring; half the width of a box.
    pub radius: f64,
    /// Free to the right of it, up to the next column of tiers or the edge.
    pub free_right: f64,
}

impl NodePosition {
    /// Half the height: boxes are flatter than rings.
    pub fn half_height(&self, body: &str) -> f64 {
        match body {
            "client" => self.radius * 0.8,
            "backend" => self.radius * 0.62,
            _ => self.radius,
        }
    }
}

/// A ring of key ranges.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Ring {
    /// Centre.
    pub x: f64,
    /// Centre.
    pub y: f64,
    /// Middle of the band.
    pub radius: f64,
    /// Width of the band.
    pub band: f64,
}

/// Everything's place.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// By the node's position in the frame.
    pub positions: Vec<NodePosition>,
    /// The ring, where the frame has one.
    pub ring: Option<Ring>,
    /// Width of the stage.
    pub width: f64,
    /// Height of the stage.
    pub height: f64,
    /// How much of its lower edge tools lie over (px).
    pub bottom_inset: f64,
    pub(super) node_ids: Vec<u32>,
}

/// What a layout depends on; while it is the same, so is the layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutKey {
    kind: String,
    nodes: Vec<(u32, bool, u8, bool)>,
    groups: Vec<Vec<u32>>,
    sides: Vec<Vec<u32>>,
    ring: bool,
    width: f64,
    height: f64,
    under: f64,
}

/// What lies over the stage (an embed has its tools there) is kept clear of nodes where that leaves them so much of its height (px).
const LEAST: f64 = 150.0;

/// A stage of this size (px) is drawn for an audience with everything as large as it is otherwise, a larger one with
/// everything as much larger; where there are more nodes than so many, they are smaller.
const PRESENTATION_BASE: ((f64, f64), usize) = ((445.0, 201.0), 12);

/// How many times as large everything is drawn for an audience, on a stage of this size (px) with so many nodes.
pub fn presentation_scale((width, height): (f64, f64), nodes: usize) -> f64 {
    let ((wide, tall), few) = PRESENTATION_BASE;
    let crowd = (nodes as f64 / few as f64).max(1.0).sqrt();
    ((width / wide).min(height / tall) / crowd).max(1.0)
}

/// The free area of the stage.
#[derive(Clone, Copy)]
pub struct Area {
    left: f64,
    top: f64,
    right: f64,
    bottom: f64,
}

impl Area {
    fn width(&self) -> f64 {
        (self.right - self.left).max(1.0)
    }

    fn height(&self) -> f64 {
        (self.bottom - self.top).max(1.0)
    }

    /// How many clients fit into one column.
    fn client_rows(&self) -> usize {
        (self.height() / 22.0).floor().max(1.0) as usize
    }

    fn centre(&self) -> (f64, f64) {
        ((self.left + self.right) / 2.0, (self.top + self.bottom) / 2.0)
    }
}

/// What the layout of a frame depends on.
pub fn layout_key(frame: &Frame, (width, height): (f64, f64), under: f64) -> LayoutKey {
    LayoutKey {
        kind: frame.layout.clone(),
        nodes: frame.nodes.iter().map(|n| (n.id, n.client, n.tier, n.status == "absent")).collect(),
        groups: frame.groups.iter().map(|group| group.nodes.clone()).collect(),
        sides: partition_sides(frame).to_vec(),
        ring: !frame.ring.is_empty(),
        width,
        height,
        under,
    }
}

impl LayoutKey {
    /// Whether the layout of this frame would be the same.
    pub fn matches(&self, frame: &Frame, (width, height): (f64, f64), under: f64) -> bool {
        let own = self.nodes.iter().copied();
        let size = (self.width - width).abs() + (self.height - height).abs();
        size + (self.under - under).abs() < 0.01
            && self.kind == frame.layout
            && self.sides == partition_sides(frame)
            && self.ring != frame.ring.is_empty()
            && self.groups.iter().eq(frame.groups.iter().map(|group| &group.nodes))
            && own.eq(frame.nodes.iter().map(|n| (n.id, n.client, n.tier, n.status == "absent")))
    }
}

impl Layout {
    /// The layout of a frame on a stage of this size, with tools over so much of its lower edge (px).
    pub fn new(frame: &Frame, (width, height): (f64, f64), under: f64) -> Self {
        let phone = width < 520.0;
        let (edge, side) = if phone || height < 420.0 { (14.0, 12.0) } else { (20.0, 20.0) };
        let bottom = height - f64::max(edge, under + 8.0);
        // Better over than squeezed.
        let bottom = if bottom - edge < LEAST { height - edge } else { bottom };
        let mut area = Area { left: side, top: edge, right: width - side, bottom };
        if frame.nodes.iter().filter(|node| node.body == "balancer").take(2).count() > 1 {
            // What one of several has just decided is said at the stage's edge.
            if phone {
                area.top += 16.0;
            } else {
                area.bottom -= 28.0;
            }
        }
        let places = vec![NodePosition::default(); frame.nodes.len()];
        let mut layout = Self { positions: places, width, height, bottom_inset: under, ..Self::default() };
        layout.node_ids = frame.nodes.iter().map(|n| n.id).collect();
        let there = |n: &&(usize, &NodeFrame)| n.1.status != "absent";
        let all: Vec<(usize, &NodeFrame)> = frame.nodes.iter().enumerate().collect();
        let present: Vec<(usize, &NodeFrame)> = all.iter().filter(there).copied().collect();
        if frame.layout == "tiers" {
            layout.place_tiers(&present, area, phone);
            if groups::are_laid_out_in_rows(frame) {
                groups::arrange_in_rows(&mut layout, frame, (area.top, area.bottom), phone);
            }
            return layout;
        }
        // Whoever looks like a client stands with the clients, also where it issues no operations.
        let outside = |n: &&(usize, &NodeFrame)| n.1.client || n.1.body == "client";
        let clients: Vec<usize> = present.iter().filter(outside).map(|n| n.0).collect();
        let servers: Vec<usize> = present.iter().filter(|n| !outside(n)).map(|n| n.0).collect();
        let mut inner = layout.place_clients(&clients, &|order| order % 2 == 0, area, phone);
        if present.iter().any(|n| n.1.body == "client" && !n.1.client) {
            // They have words below them.
            (inner.left, inner.right) = (inner.left + WORDS, inner.right - WORDS);
        }
        if frame.layout == "ring" && !frame.ring.is_empty() {
            layout.on_ring(&servers, inner, phone);
        } else if is_huge_graph(frame) {
            layout.square(&servers, inner);
        } else {
            layout.circle(&servers, inner, phone);
            sides::move_clients_to_their_side(&mut layout, frame, &clients, area, phone);
        }
        layout
    }

    fn index_of(&self, id: u32) -> Option<usize> {
        let plain = self.node_ids.get(id as usize) == Some(&id);
        if plain { Some(id as usize) } else { self.node_ids.iter().position(|known| *known == id) }
    }

    /// A node's place by its number.
    pub fn position_of(&self, id: u32) -> Option<NodePosition> {
        self.positions.get(self.index_of(id)?).copied().filter(|place| place.radius > 0.0)
    }

    /// Gives a node that has a place another one.
    pub(super) fn set_position(&mut self, id: u32, place: NodePosition) {
        let own = self.index_of(id).and_then(|at| self.positions.get_mut(at));
        own.into_iter().filter(|own| own.radius > 0.0).for_each(|own| *own = place);
    }

    /// Nodes by their numbers; who has no place has no radius.
    pub fn discs(&self) -> Vec<Disc> {
        let end = self.node_ids.iter().max().map_or(0, |last| *last as usize + 1);
        let mut discs = vec![Disc::default(); end];
        for (id, place) in self.node_ids.iter().zip(&self.positions) {
            discs[*id as usize] = Disc { x: place.x, y: place.y, r: place.radius };
        }
        discs
    }

    /// Clients in columns at both edges, `right` saying by their order which stand there; what is left in the middle.
    fn place_clients(
        &mut self,
        clients: &[usize],
        right: &dyn Fn(usize) -> bool,
        area: Area,
        phone: bool,
    ) -> Area {
        if clients.is_empty() {
            return area;
        }
        let half: f64 = if phone { 15.0 } else { 20.0 };
        let (right, left): (Vec<_>, Vec<_>) = clients.iter().enumerate().partition(|(at, _)| right(*at));
        let mut inner = area;
        for (column, members) in [(1.0, right), (-1.0, left)] {
            let count = members.len();
            if count == 0 {
                continue;
            }
            let columns = count.div_ceil(area.client_rows());
            let rows = count.div_ceil(columns);
            let pitch = area.height() / rows as f64;
            let r = half.min(pitch * 0.42).max(4.0);
            for (order, (_, node)) in members.into_iter().enumerate() {
                let (row, col) = (order % rows, order / rows);
                let y = area.top + pitch * (row as f64 + 0.5);
                let inset = r + 6.0 + col as f64 * (r * 2.0 + 8.0);
                let x = if column > 0.0 { area.right - inset } else { area.left + inset };
                self.positions[*node] = NodePosition { x, y, radius: r, ..NodePosition::default() };
            }
            let taken = columns as f64 * (r * 2.0 + 8.0) + if phone { 10.0 } else { 44.0 };
            if column > 0.0 {
                inner.right -= taken;
            } else {
                inner.left += taken;
            }
        }
        inner
    }

    fn circle(&mut self, servers: &[usize], area: Area, phone: bool) {
        let count = servers.len();
        let (x, y) = area.centre();
        // A low stage is filled sideways, with nodes too small for a log.
        let low = area.height() < 300.0;
        let largest = match area.height() {
            _ if low => 18.0,
            _ if phone => 30.0,
            // The logs have room below smaller ones.
            ..345.0 => 25.0,
            _ => 34.0,
        };
        // Room above for a crown, below for the label and the log.
        let (over, under) = if count <= 16 { (24.0, if low { 28.0 } else { 52.0 }) } else { (4.0, 6.0) };
        let (a, b) = (area.width() / 2.0 - largest, (area.height() - over - under) / 2.0 - largest);
        let stretch = if low { 4.0 } else { 1.55 };
        let (a, b) = (a.max(10.0).min(b.max(10.0) * stretch), b.max(10.0));
        if count == 1 {
            self.positions[servers[0]] = NodePosition { x, y, radius: largest, ..NodePosition::default() };
            return;
        }
        let y = area.top
            + over
            + largest
            + b
            + (area.height() - over - under - 2.0 * (b + largest)).max(0.0) / 2.0;
        let round = PI * (3.0 * (a + b) - ((3.0 * a + b) * (a + 3.0 * b)).sqrt());
        // At the ends of a flat one they stand above each other.
        let apart = 2.0 * b * math::sin(PI / count as f64);
        let r = largest.min(round / count.max(1) as f64 * 0.33).min(apart / 2.0 - 2.0);
        // Names are read in larger ones.
        if r < 11.0 || b < 40.0 && count > 3 {
            self.rows(servers, area);
            return;
        }
        for (order, node) in servers.iter().enumerate() {
            let angle = -PI + PI / count as f64 - order as f64 * TAU / count as f64;
            self.positions[*node] = NodePosition {
                x: x + a * math::cos(angle),
                y: y + b * math::sin(angle),
                radius: r,
                ..NodePosition::default()
            };
        }
    }

    /// Evenly over the whole area, for many: in rows, as a crowd stands.
    fn rows(&mut self, servers: &[usize], area: Area) {
        let pitch = (area.width() * area.height() / servers.len().max(1) as f64).sqrt();
        let columns = (area.width() / pitch).floor().max(1.0) as usize;
        let rows = servers.len().div_ceil(columns);
        let (dx, dy) = (area.width() / columns as f64, (area.height() / rows as f64).min(pitch * 1.1));
        let top = area.centre().1 - dy * (rows as f64 - 1.0) / 2.0;
        let r = (dx.min(dy) * 0.36).clamp(1.0, 16.0);
        for (order, node) in servers.iter().enumerate() {
            let (row, column) = ((order / columns) as f64, (order % columns) as f64);
            let (x, y) = (area.left + dx * (column + 0.5), top + dy * row);
            self.positions[*node] = NodePosition { x, y, radius: r, ..NodePosition::default() };
        }
    }

    /// As many in a row as there are rows: who is near whom is seen, where nodes go by that.
    fn square(&mut self, servers: &[usize], area: Area) {
        let side = (1..).find(|side| side * side >= servers.len()).unwrap_or(1);
        let (dx, dy) = (area.width() / side as f64, area.height() / side as f64);
        let r = (dx.min(dy) * 0.46).clamp(1.0, 8.0);
        for (order, node) in servers.iter().enumerate() {
            let (row, column) = ((order / side) as f64, (order % side) as f64);
            let (x, y) = (area.left + dx * (column + 0.5), area.top + dy * (row + 0.5));
            self.positions[*node] = NodePosition { x, y, radius: r, ..NodePosition::default() };
        }
    }

    fn on_ring(&mut self, servers: &[usize], area: Area, phone: bool) {
        let (x, y) = area.centre();
        let outer = (area.width().min(area.height()) / 2.0 - if phone { 8.0 } else { 22.0 }).max(40.0);
        let band = (outer * 0.09).clamp(8.0, 20.0);
        self.ring = Some(Ring { x, y, radius: outer - band / 2.0, band });
        let circle = (outer - band) * 0.66;
        let count = servers.len().max(1) as f64;
        let r = (TAU * circle / count * 0.3).min(if phone { 24.0 } else { 34.0 }).max(3.0);
        for (order, node) in servers.iter().enumerate() {
            let angle = -PI / 2.0 + order as f64 * TAU / count;
            self.positions[*node] = NodePosition {
                x: x + circle * math::cos(angle),
                y: y + circle * math::sin(angle),
                radius: r,
                ..NodePosition::default()
            };
        }
    }
}

/// With more nodes than this a cluster in which everybody speaks with everybody is a mass: each has a dot, and no message is
/// drawn.
const MASS: usize = 300;

/// Whether a picture shows such a mass.
pub fn is_huge_graph(frame: &Frame) -> bool {
    frame.layout == "graph" && frame.nodes.len() > MASS
}

#[cfg(test)]
mod tests {
    use super::*;

    fn frame(kind: &str, servers: u32, clients: u32) -> Frame {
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
        Frame { layout: kind.to_owned(), nodes, ..Frame::default() }
    }

    #[test]
    fn a_projector_has_everything_more_than_twice_as_large() {
        // 1280 × 720 at 125 %, above a verdict of 112 px.
        assert!((presentation_scale((1024.0, 464.0), 7) - 2.3).abs() < 0.01);
        assert!(
            presentation_scale((1920.0, 968.0), 7) > 4.0 && presentation_scale((1024.0, 464.0), 48) < 1.2
        );
        assert!((presentation_scale((390.0, 200.0), 7) - 1.0).abs() < 1e-9);
    }

    #[test]
    fn clients_move_to_their_side_of_a_partition_where_no_line_would_show_it() {
        let size = (1000.0, 500.0);
        let mut frame = frame("circle", 5, 4);
        let (whole, key) = (Layout::new(&frame, size, 0.0), layout_key(&frame, size, 0.0));
        let mut cut = |side: &[u32]| {
            let sides = vec![side.to_vec(), (0..9).filter(|id| !side.contains(id)).collect()];
            frame.partitions = vec![netsplit_lab::PartitionFrame { fault: 0, sides }];
            assert!(!key.matches(&frame, size, 0.0));
            Layout::new(&frame, size, 0.0)
        };
        let moved = cut(&[0, 1, 5]);
        assert_eq!(moved.positions[..5], whole.positions[..5]);
        assert!(moved.positions[5].x < 100.0 && moved.positions[6..].iter().all(|place| place.x > 900.0));
        apart(&moved, "cut");
        // Left from right, above from below, and servers that no line parts.
        for side in [&[0, 1, 6, 8][..], &[0, 4, 5, 6], &[0, 2, 5]] {
            assert_eq!(cut(side), whole, "{side:?}");
        }
    }

    #[test]
    fn nodes_stand_on_the_stage_and_apart() {
        for kind in ["circle", "tiers", "graph", "ring"] {
            for (servers, clients) in [(1, 1), (3, 3), (5, 3), (12, 6), (60, 10), (200, 3), (1000, 40)] {
                for (width, height) in [(824.0, 628.0), (390.0, 330.0), (1400.0, 500.0)] {
                    let frame = frame(kind, servers, clients);
                    let layout = Layout::new(&frame, (width, height), 0.0);
                    for (at, place) in layout.positions.iter().enumerate() {
                        let name =
                            format!("{kind} {servers}+{clients} {width}x{height} node {at}: {place:?}");
                        assert!(place.radius > 0.0, "{name}");
                        assert!(
                            place.x - place.radius >= -1.0 && place.x + place.radius <= width + 1.0,
                            "{name}"
                        );
                        assert!(
                            place.y - place.radius >= -1.0 && place.y + place.radius <= height + 1.0,
                            "{name}"
                        );
                    }
                    if servers <= 60 && width > 600.0 {
                        apart(&layout, &format!("{kind} {servers}+{clients}"));
                    }
                }
            }
        }
    }

    #[test]
    fn a_mass_stands_in_a_square() {
        let layout = Layout::new(&frame("graph", 10_000, 1), (824.0, 628.0), 0.0);
        // The neighbour to the right, and the one below.
        let [here, right, below] = [5_050, 5_051, 5_150].map(|at| layout.positions[at]);
        assert!((here.y - right.y).abs() < 1e-9 && (here.x - below.x).abs() < 1e-9 && below.y > here.y);
        assert!(below.y - here.y >= 2.0 * here.radius);
    }

    #[test]
    fn nothing_lies_under_the_tools_and_contenders_stand_outside() {
        let mut shown = frame("circle", 6, 3);
        for at in [3, 4, 5] {
            shown.nodes[at].body = "client".to_owned();
        }
        for under in [0.0, 60.0, 108.0] {
            let layout = Layout::new(&shown, (824.0, 628.0), under);
            let low = layout.positions.iter().map(|place| place.y + place.radius).fold(f64::MIN, f64::max);
            assert!(low <= 628.0 - under - 4.0, "{low} {under}");
            // Further out than any server.
            let middle = |at: usize| (layout.positions[at].x - 412.0).abs();
            let servers = (0..3).map(middle).fold(0.0, f64::max);
            assert!((3..9).all(|at| middle(at) > servers + 60.0), "{:?}", layout.positions);
        }
    }

    fn apart(layout: &Layout, name: &str) {
        for (at, a) in layout.positions.iter().enumerate() {
            for b in &layout.positions[at + 1..] {
                assert!((a.x - b.x).hypot(a.y - b.y) > 1.2 * a.radius.min(b.radius), "{name}: {a:?} {b:?}");
            }
        }
    }

    #[test]
    fn the_first_of_five_is_at_the_upper_left_and_the_fourth_at_the_right() {
        let layout = Layout::new(&frame("circle", 5, 3), (824.0, 628.0), 0.0);
        let [n1, n2, _, n4, n5] = layout.positions[..5] else { panic!("five") };
        assert!(n1.x < n4.x && n1.y < n2.y && n5.y < n4.y && n4.x > n5.x);
        assert_eq!(layout.position_of(3), Some(n4));
        assert_eq!(layout.position_of(99), None);
    }
}
