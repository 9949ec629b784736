//! An overlay network on a ring of identifiers: its map, and a board with its routing state.

use super::{Chip, Row, Span, Tone};
use crate::view::Hue;

/// Places the servers of a [`Topology`](super::Topology) by their identifiers, and shows what they know of each other.
///
/// An entry of the scene's legend that has the id of a link or a span gets that element as its sample.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RingOverlay {
    /// The number of identifiers. They run clockwise from 0 at the top.
    pub size: u32,
    /// The identifier of each of the topology's servers, which must be in ascending order.
    pub identifiers: Vec<u32>,
    /// The links, in drawing order.
    pub links: Vec<Link>,
    /// Keys, as points, and clockwise ranges of keys.
    pub spans: Vec<Span>,
}

/// The meaning of a [`Link`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LinkKind {
    /// The next node: an arrow along the ring, or a loop if it is the node itself.
    #[default]
    Successor,
    /// A replacement for the next node: a dashed curve inside the ring.
    Backup,
    /// A distant node: a dotted line across the ring.
    Shortcut,
    /// A step of a route: a bold arrow with its label in a circle.
    Hop,
    /// The previous node: a counterclockwise curve outside the ring.
    Predecessor,
}

/// A pointer from one node to another.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Link {
    /// The id for spotlights.
    pub id: String,
    /// The meaning.
    pub kind: LinkKind,
    /// The node that holds the pointer.
    pub from: u32,
    /// The node that it points to.
    pub to: u32,
    /// A hop's number.
    pub label: String,
    pub hue: Hue,
    pub tone: Tone,
}

impl Link {
    /// Creates a neutral link.
    pub fn new(kind: LinkKind, from: u32, to: u32) -> Self {
        Self { kind, from, to, ..Self::default() }
    }

    setters!([id: String, label: String], [hue: Hue, tone: Tone]);
}

/// Either one node's routing table with the steps of a lookup, or the neighbors of every node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Routing {
    /// The heading.
    pub title: String,
    /// A remark after the heading.
    pub subtitle: String,
    /// The entries of the routing table, each with its `detail` above it. The first ones give way if space is short.
    pub entries: Vec<Chip>,
    /// The steps of the lookup.
    pub steps: Vec<Step>,
    /// Each node's neighbors. If space is short, rows with a note are kept.
    pub neighbors: Vec<Row>,
}

/// One step of a lookup.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// The hop's number and color. Without a label, the tone's icon is shown. Its id stands for the whole step.
    pub badge: Chip,
    /// The description of the step.
    pub text: String,
    /// Why it happened. It is dropped if space is short.
    pub reason: String,
}

impl Step {
    pub fn new(badge: Chip, text: String, reason: String) -> Self {
        Self { badge, text, reason }
    }
}
