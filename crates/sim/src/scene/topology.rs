//! A map in which the servers are the vertices of a graph, such as a broadcast tree.

use super::overlay::RingOverlay;
use super::{Chip, Shared, Tone};
use crate::scene::ClientServer;

/// How the servers of a [`Topology`] are placed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TopologyShape {
    /// On a circle.
    #[default]
    Circle,
    /// Row by row, with this many columns.
    Grid(u32),
    /// Along a line, which folds if it is too long.
    Line,
    /// Level by level, with this many children per node.
    Tree(u32),
}

/// Servers, the edges between them, and the nodes around them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Topology {
    /// The heading, such as "25 nodes".
    pub title: String,
    /// A remark after the heading, such as "100 ms per hop".
    pub subtitle: String,
    /// The placement.
    pub shape: TopologyShape,
    /// A ring of identifiers. If it is set, only the heading and the servers apply besides it.
    pub ring: Option<Shared<RingOverlay>>,
    /// The servers, in the order in which they are placed.
    pub servers: Vec<u32>,
    /// The pairs of neighbors, in either order.
    pub edges: Vec<[u32; 2]>,
    /// The clients.
    pub clients: Vec<ClientServer>,
    /// Nodes that every server can call, such as a key-value store.
    pub services: Vec<u32>,
    /// The meaning of the servers' colors.
    pub legend: Vec<Chip>,
    /// An explanation of what has gone wrong.
    pub annotation: Option<Annotation>,
}

/// A box of text that points to some nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Annotation {
    /// The nodes that it is about.
    pub nodes: Vec<u32>,
    /// The first line.
    pub title: String,
    /// An optional second line.
    pub detail: String,
    pub tone: Tone,
}

impl Annotation {
    /// Creates an annotation with one line.
    pub fn new(nodes: Vec<u32>, title: String) -> Self {
        Self { nodes, title, ..Self::default() }
    }

    setters!([detail: String], [tone: Tone]);
}
