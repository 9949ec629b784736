//! The map: which nodes belong together, and what each one is doing.

use super::{Chip, Note, Tone};
use crate::view::{Hue, Mark};

/// How a group would like its members to be arranged. A small screen may force a grid instead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Arrangement {
    /// The grid that takes the least space.
    #[default]
    Grid,
    /// One row, such as a chain.
    Row,
    /// One column, such as a rack.
    Column,
    /// A circle, for peers that all talk to each other. Only for a group without subgroups.
    Circle,
    /// A column, or a single row if the map flows downward, so that no member hides the line to another. Only for a
    /// few nodes.
    Abreast,
}

/// Nodes and smaller groups that are drawn together. A group with a label gets a box. Nest boxes at most two
/// deep.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Group {
    /// The id for spotlights.
    pub id: String,
    /// The title of the box, such as "Rack 1", or empty for no box.
    pub label: String,
    /// A remark after the title, such as "3 replicas".
    pub note: Note,
    /// The color of the box.
    pub hue: Hue,
    /// The preferred arrangement.
    pub arrangement: Arrangement,
    /// The nodes, which come before the subgroups.
    pub nodes: Vec<u32>,
    /// The subgroups.
    pub groups: Vec<Group>,
    /// Stripes below the members, which are then arranged in one row.
    pub stripes: Vec<Stripe>,
    /// The members that a circle needs for a decision, if it takes any. The sides of a partition are labeled by it.
    pub quorum: Option<Quorum>,
}

/// The members of a group that have to take part in a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quorum {
    /// More than half of them.
    Majority,
    /// This many of them.
    Of(u32),
}

impl Group {
    /// Creates a group with a box.
    pub fn boxed(id: impl Into<String>, label: String) -> Self {
        Self { id: id.into(), label, ..Self::default() }
    }

    /// Adds nodes.
    #[must_use]
    pub fn nodes(mut self, nodes: impl IntoIterator<Item = u32>) -> Self {
        self.nodes.extend(nodes);
        self
    }

    /// Adds subgroups.
    #[must_use]
    pub fn groups(mut self, groups: impl IntoIterator<Item = Group>) -> Self {
        self.groups.extend(groups);
        self
    }

    /// Arranges the members in a row.
    #[must_use]
    pub fn row(self) -> Self {
        Self { arrangement: Arrangement::Row, ..self }
    }

    /// Arranges the members in a column.
    #[must_use]
    pub fn column(self) -> Self {
        Self { arrangement: Arrangement::Column, ..self }
    }

    /// Arranges the nodes side by side, across the map's flow.
    #[must_use]
    pub fn abreast(self) -> Self {
        Self { arrangement: Arrangement::Abreast, ..self }
    }

    /// Arranges the nodes in a circle.
    #[must_use]
    pub fn circle(self) -> Self {
        Self { arrangement: Arrangement::Circle, ..self }
    }

    /// Returns the nodes of this group and of its subgroups.
    pub fn all_nodes(&self) -> Vec<u32> {
        let mut nodes = self.nodes.clone();
        for group in &self.groups {
            nodes.extend(group.all_nodes());
        }
        nodes
    }

    setters!([note: Note, quorum: Option<Quorum>], [hue: Hue]);
}

/// A node's kind and state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeLabel {
    pub node: u32,
    /// The kind of node, such as "Broker". It should not change during a run. If it is too long for a circle,
    /// the node is drawn as a card.
    pub kind: String,
    /// The current state, such as "leader, term 3". For a node that is crashed or paused, the stage says so
    /// instead.
    pub state: Note,
    /// The color, if it differs from that of the node's view.
    pub hue: Option<u32>,
    /// The marker, if it differs from that of the node's view.
    pub mark: Option<Mark>,
    /// Whether the node is drawn as a card. Clients always are.
    pub card: bool,
    /// A few things that the node holds, such as blocks. On a card, they replace a state with a normal tone.
    pub chips: Vec<Chip>,
    /// The percentage of a timeout that has elapsed. It is drawn as a bar in the control plane of a map with
    /// machines. `Some(0)` only keeps room for the bar.
    pub countdown: Option<u8>,
    /// The area of a round node as a percentage of the largest possible one, if its size stands for a quantity.
    pub size: Option<u8>,
    /// That quantity, such as "30%". It is shown below the name, in place of the kind.
    pub quantity: String,
    /// The number of requests in its queue, which are drawn in a line in front of it. Its state should give the number.
    pub queued: u64,
}

impl NodeLabel {
    /// Creates a label without a state.
    pub fn new(node: u32, kind: String) -> Self {
        Self { node, kind, ..Self::default() }
    }

    setters!([state: Note, mark: Option<Mark>, countdown: Option<u8>], [card: bool, chips: Vec<Chip>]);

    setters!([size: Option<u8>, quantity: String], [queued: u64]);

    /// Sets the field `hue`.
    #[must_use]
    pub fn hue(self, hue: Hue) -> Self {
        Self { hue: Some(hue), ..self }
    }
}

/// A labeled line around a changing set of nodes, such as the in-sync replicas or a quorum.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outline {
    /// The id for spotlights.
    pub id: String,
    /// The name of the set.
    pub label: String,
    pub hue: Hue,
    /// Whether the set is good or bad news. A bad one is dashed.
    pub tone: Tone,
    pub nodes: Vec<u32>,
}

impl Outline {
    pub fn new(id: impl Into<String>, label: String, nodes: Vec<u32>) -> Self {
        Self { id: id.into(), label, hue: 0, tone: Tone::Normal, nodes }
    }

    setters!([], [hue: Hue, tone: Tone]);
}

/// A replica group that spans several boxes, such as a Paxos group with one replica in each zone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stripe {
    /// The id for spotlights.
    pub id: String,
    /// The name of the replica group.
    pub label: String,
    pub hue: Hue,
    /// One entry below each member.
    pub cells: Vec<StripeCell>,
}

impl Stripe {
    pub fn new(id: impl Into<String>, label: String, hue: Hue, cells: Vec<StripeCell>) -> Self {
        Self { id: id.into(), label, hue, cells }
    }
}

/// A node's part in a [`Stripe`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StripeCell {
    pub node: u32,
    /// Whether the node leads the replica group.
    pub leads: bool,
    /// Its state in the replica group, such as "follower".
    pub state: Note,
    /// The data that it holds, such as the latest write.
    pub chip: Option<Chip>,
}

impl StripeCell {
    /// Creates a cell without a chip.
    pub fn new(node: u32, leads: bool, state: impl Into<Note>) -> Self {
        Self { node, leads, state: state.into(), chip: None }
    }

    setters!([chip: Option<Chip>], []);
}

/// How a [`Flow`] is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FlowKind {
    /// Requests or replication: an arrow.
    #[default]
    Arrow,
    /// Heartbeats: a hairline.
    Heartbeat,
    /// A bulk copy: a pipe.
    Pipe,
    /// Something that should flow but has stopped: a dotted line.
    Stopped,
}

/// A line between two nodes. It is drawn as stopped if either node is down or the link is cut.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Flow {
    /// The id for spotlights.
    pub id: String,
    pub from: u32,
    pub to: u32,
    /// The style.
    pub kind: FlowKind,
    /// The label, such as "writes, acks=all". It is dropped if space is short.
    pub label: String,
    pub hue: Hue,
    pub tone: Tone,
}

impl Flow {
    /// Creates an arrow without a label.
    pub fn new(from: u32, to: u32) -> Self {
        Self { from, to, ..Self::default() }
    }

    setters!([id: String, label: String], [kind: FlowKind, hue: Hue, tone: Tone]);
}
