//! A laid-out picture, and the options that shape it.

use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::Board;
use netsplit_sim::scene::space_time::Button;

use crate::geometry::{Point, Rect, rect};
use crate::map::nodes::MIN_NAMED_SIZE;
use crate::route::{Obstacle, Route};
use crate::shape::{Figure, Shape};
use crate::snapshot::{Actor, Snapshot};

/// The elements that stay bright. Everything else is dimmed, except faults.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Spotlight {
    /// The names of nodes, and the ids of other elements.
    pub subjects: Vec<String>,
    /// A short text that points at the first subject, or empty for none.
    pub callout: String,
}

/// The space for a picture, and the viewer's choices.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Options {
    pub width: f64,
    pub height: f64,
    pub spotlight: Spotlight,
    /// Whether the callout is left out. It keeps its space, so that nothing moves when it appears.
    pub hides_callout: bool,
    /// Whether the map gets all the space.
    pub hides_board: bool,
    /// Whether the board, if there is one, gets all the space.
    pub hides_map: bool,
    /// Whether a picture that is too small for both the map and the board shows only the one with the spotlight's
    /// subjects. Without subjects, that is the map.
    pub follows_subjects: bool,
    /// Whether the user can change the run, so that the board shows its buttons and every node.
    pub is_editable: bool,
    /// The fraction of the height that the map gets, with the board below it. By default, the layout chooses.
    pub map_share: Option<f64>,
    /// An area at the bottom right that the frontend fills itself. The board goes above it, and the map to its left.
    pub panel: Option<Rect>,
    /// The areas in the previous picture of the same size. They are kept unless others
    /// are clearly better, so that the two do not jump around during playback.
    pub previous_areas: Option<Areas>,
    /// The areas in the picture that this one is compared with, which it copies.
    pub shared_areas: Option<Areas>,
    /// Whether the map is left blank, because the frontend draws a large cluster itself.
    pub blank_map: bool,
    /// Nodes that the user has moved.
    pub moved_nodes: Vec<MovedNode>,
    /// Partition lines that the user has drawn. Each is used while it separates the sides.
    pub drawn_partitions: Vec<PartitionLine>,
}

impl Options {
    pub fn new(width: f64, height: f64) -> Self {
        Self { width, height, ..Self::default() }
    }
}

/// Where a picture has its map and its board.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Areas {
    pub map: Rect,
    pub board: Option<Rect>,
}

/// A node that the user has moved.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MovedNode {
    pub node: u32,
    /// Its place, in fractions of the map's width and height.
    pub center: Point,
}

/// A straight line that separates the sides of a partition.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PartitionLine {
    /// The index of the fault.
    pub fault: usize,
    pub ends: [Point; 2],
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodePlace {
    pub id: u32,
    /// The bounds of its circle or card.
    pub body: Rect,
    pub is_round: bool,
    /// The space that it may use, including its crown and its state.
    pub cell: Rect,
    pub(crate) ports: Ports,
}

impl NodePlace {
    /// Creates the place of a card that has no space around it.
    pub(crate) fn card(id: u32, body: Rect) -> Self {
        Self { id, body, is_round: false, cell: body, ports: Ports::Any }
    }

    pub(crate) fn circle(id: u32, body: Rect) -> Self {
        Self { is_round: true, ..Self::card(id, body) }
    }

    /// Returns whether the state is beside the node. The cell is then only as high as the node and its crown.
    pub(crate) fn has_state_beside(&self) -> bool {
        let (left, right) = (self.body.x - self.cell.x, self.cell.right() - self.body.right());
        self.cell.height < self.body.height * 1.4 && (left - right).abs() > self.body.width / 2.0
    }

    /// Returns the part of the cell that the node takes with a state of the usual length.
    pub(crate) fn footprint(&self) -> Rect {
        // A node this small has its name beside it.
        if self.body.width <= MIN_NAMED_SIZE {
            return self.cell;
        }
        let reach = self.body.width * if self.has_state_beside() { 2.4 } else { 0.95 };
        let (x, cell) = (self.body.center().x, self.cell);
        cell.trim((x - reach - cell.x).max(0.0), 0.0, (cell.right() - x - reach).max(0.0), 0.0)
    }
}

/// Where lines leave a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Ports {
    /// Each line leaves wherever its route does.
    Any,
    /// The node is a tile among many, whose lines all start at this point on the edge of their box.
    Tile(Point),
}

/// A straight piece of a line between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Segment {
    /// The nodes at the ends of the whole line.
    pub nodes: [u32; 2],
    pub from: Point,
    pub to: Point,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BoxPlace {
    pub id: String,
    /// The translated title.
    pub label: String,
    pub area: Rect,
    /// The strip at the top that holds the title.
    pub header: Rect,
    /// The nodes inside it, including those in nested boxes.
    pub nodes: Vec<u32>,
}

/// An element of the board that the user can select or press.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// The element's id. A control that leads elsewhere each time, such as to the next page, has the id `name=destination`.
    pub id: String,
    /// The translated name, for screen readers.
    pub name: String,
    pub area: Rect,
    /// For a button, the index of its lane and its index there.
    pub(crate) button: Option<(usize, usize)>,
}

impl Target {
    /// Returns the button and the node that it acts on, unless the target is for selecting.
    pub fn button<'a>(&self, snapshot: &'a Snapshot) -> Option<(&'a Button, &'a Actor)> {
        let Some(Board::SpaceTime(diagram)) = &snapshot.scene.board else { return None };
        let (lane, index) = self.button?;
        let lane = diagram.lanes.get(lane)?;
        lane.buttons.get(index).zip(snapshot.actor(lane.header.node?))
    }
}

/// A map and a board as shapes, in drawing order, with the positions that a frontend needs for interaction.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    pub bounds: Rect,
    pub map_area: Rect,
    pub map: Vec<Shape>,
    pub board_area: Option<Rect>,
    pub board: Vec<Shape>,
    pub callout_area: Option<Rect>,
    pub callout: Vec<Shape>,
    pub nodes: Vec<NodePlace>,
    /// The boxes, each before those inside it.
    pub boxes: Vec<BoxPlace>,
    /// The pairs of nodes that a line connects.
    pub lines: Vec<DirectedLink>,
    /// The straight pieces of those lines, each with the nodes at its line's ends. A large map has none.
    pub(crate) segments: Vec<Segment>,
    /// The nodes and labels that routes avoid. A large map has none.
    pub(crate) obstacles: Vec<Obstacle>,
    /// The partitions that are drawn as one straight line.
    pub partition_lines: Vec<PartitionLine>,
    /// The straight pieces of all partitions' lines, at which messages stop.
    pub cuts: Vec<[Point; 2]>,
    /// The nodes that share a card, each with the node that has the card's place.
    pub(crate) stand_ins: Vec<(u32, u32)>,
    /// The nodes that talk to everyone, such as the control plane. Their messages appear only on lines.
    pub(crate) quiet_nodes: Vec<u32>,
    /// The elements that a spotlight can name, with their bounds.
    pub anchors: Vec<(String, Rect)>,
    /// The elements of the board that the user can select or press.
    pub targets: Vec<Target>,
    /// Whether the board takes the place of the map. Both then have the same bounds, and the nodes are on the board.
    pub is_board_only: bool,
    /// The texts that were shortened or left out for lack of space.
    pub omitted: Vec<String>,
}

impl Picture {
    pub fn areas(&self) -> Areas {
        Areas { map: self.map_area, board: self.board_area }
    }

    /// Whether a line connects these nodes.
    pub fn has_line(&self, a: u32, b: u32) -> bool {
        self.lines.iter().any(|line| line.joins(a, b))
    }

    pub fn new(snapshot: &Snapshot, options: &Options) -> Self {
        let mut picture =
            crate::compose::compose(snapshot, options, rect(0.0, 0.0, options.width, options.height));
        if options.hides_callout {
            (picture.callout, picture.callout_area) = (Vec::new(), None);
        }
        picture
    }

    /// Iterates over all shapes in drawing order.
    pub fn shapes(&self) -> impl Iterator<Item = &Shape> {
        self.map.iter().chain(&self.board).chain(&self.callout)
    }

    /// Returns the place of a node, unless it is absent.
    pub fn node(&self, id: u32) -> Option<&NodePlace> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns the path between two nodes. This searches for a way around obstacles, so cache the result while
    /// animating.
    pub fn route(&self, from: u32, to: u32) -> Option<Route> {
        if self.is_board_only {
            return None;
        }
        let [from, to] = [from, to].map(|node| crate::snapshot::stand_in(&self.stand_ins, node));
        Some(Route::between(self.node(from)?, self.node(to)?, self))
    }

    /// Returns whether every [route](Self::route) is the same in another picture.
    pub fn has_same_routes(&self, other: &Self) -> bool {
        (&self.nodes, &self.obstacles, self.map_area) == (&other.nodes, &other.obstacles, other.map_area)
    }

    /// Describes each place where a line of the map crosses a text, or a node other than its ends. A map with more
    /// than 30 nodes has straight lines, and is not checked.
    pub fn crossings(&self, snapshot: &Snapshot) -> Vec<String> {
        let name = |node: u32| snapshot.actor(node).map_or("", |actor| &actor.name);
        let mut crossings = Vec::new();
        for &Segment { nodes: [a, b], from, to } in &self.segments {
            let mut report = |what: &str| {
                let crossing = format!("the line between {} and {} crosses {what}", name(a), name(b));
                if !crossings.contains(&crossing) {
                    crossings.push(crossing);
                }
            };
            for node in self.nodes.iter().filter(|node| node.id != a && node.id != b) {
                if Obstacle::node(node).is_crossed_by(from, to, 0.0) {
                    report(name(node.id));
                }
            }
            for shape in &self.map {
                if let Figure::Text(bounds, .., text) = &shape.figure
                    && bounds.is_crossed_by(from, to)
                    && !self.nodes.iter().any(|node| node.body.encloses(*bounds))
                {
                    report(&format!("\"{text}\""));
                }
            }
        }
        crossings
    }

    /// Describes each place where something overlaps or is cut off.
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        let texts: Vec<(Rect, &str)> = self
            .shapes()
            .filter_map(|shape| match &shape.figure {
                Figure::Text(bounds, .., text) => Some((*bounds, text.as_str())),
                _ => None,
            })
            .collect();
        for (index, (bounds, text)) in texts.iter().enumerate() {
            if !self.bounds.encloses(*bounds) {
                problems.push(format!("\"{text}\" is cut off"));
            }
            for (_, other) in texts[..index].iter().filter(|(other, _)| other.overlaps(*bounds)) {
                problems.push(format!("\"{text}\" overlaps \"{other}\""));
            }
            let straddles = |area: Rect| area.overlaps(*bounds) && !area.encloses(*bounds);
            let cards = self.nodes.iter().filter(|node| !node.is_round).map(|node| node.body);
            // The callout is opaque, so it may lie across the board's edge.
            let is_callout = self.callout_area.is_some_and(|area| area.encloses(*bounds));
            if !is_callout && cards.chain(self.board_area).chain(self.callout_area).any(straddles) {
                problems.push(format!("\"{text}\" crosses the edge of a card, the board or the callout"));
            }
        }
        for (index, node) in self.nodes.iter().enumerate() {
            if !self.map_area.encloses(node.body) {
                problems.push(format!("node {} is outside the map", node.id));
            }
            if self.nodes[..index].iter().any(|other| other.body.overlaps(node.body)) {
                problems.push(format!("node {} overlaps another node", node.id));
            }
        }
        problems
    }
}
