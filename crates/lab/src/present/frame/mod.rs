//! Frames: snapshots of a run that a frontend can draw.
//!
//! A [`Frame`] is plain, serializable data with all text already translated, so a recorded one can also drive
//! a screenshot or a test. Nodes are referred to by number, times are in nanoseconds, and a *hue* is an index
//! into the frontend's color palette, where 0 is neutral. Fields that hold one of a fixed set of strings have
//! typed accessors, such as [`NodeFrame::status()`].
//!
//! Frames are serialized as JSON, whose keys users rely on.

mod build;
mod items;
pub(crate) mod kinds;
mod node;
mod node_cache;
mod sharding;

use serde::{Deserialize, Serialize};

pub use self::items::{
    BadgeFrame, CellFrame, FactFrame, LostWriteFrame, MovedKeysFrame, QueueFrame, RangeFrame, StripFrame,
    TableFrame, TableRowFrame, TimerFrame, TreeFrame, TreeRowFrame, WritesFrame,
};

pub use build::{FrameUpdate, update_frame};
pub use kinds::NodeStatus;
pub use node::inspect_node;
pub use sharding::locate_key;

/// A snapshot of the run at one point in time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// The simulated time.
    pub time: u64,
    /// The number of events processed so far.
    pub events: u64,
    /// How to arrange the nodes: "tiers", "ring", "circle" or "graph".
    pub layout: String,
    /// All nodes, including clients, indexed by node number.
    pub nodes: Vec<NodeFrame>,
    /// The messages in flight, followed by those that were lost recently.
    pub messages: Vec<MessageFrame>,
    /// The links that a fault affects.
    pub links: Vec<LinkFrame>,
    /// The active network partitions.
    pub partitions: Vec<PartitionFrame>,
    /// The actual hash ring, as opposed to any node's view of it. Empty if the system has none.
    pub ring: Vec<ArcFrame>,
    /// How keys are sharded across servers, if they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "split")]
    pub sharding: Option<Box<ShardingFrame>>,
    /// Groups of related nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub groups: Vec<GroupFrame>,
    /// The ring position, from 0 to 1, of a key that the user is looking up. The frontend sets this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "sought")]
    pub lookup_position: Option<f64>,
    /// A line of text from the system, typically explaining its latest decision.
    pub line: Option<String>,
}

/// A group of related nodes, such as the replicas of a shard.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct GroupFrame {
    /// A short name, such as "shard 2".
    pub label: String,
    pub hue: u32,
    /// The members.
    pub nodes: Vec<u32>,
    /// Whether a request is still waiting for a reply from this group.
    pub awaited: bool,
}

/// How keys are sharded across servers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShardingFrame {
    /// Each server's share of the keys and the load.
    pub shares: Vec<ShareFrame>,
    /// The ranges or slots in key order.
    #[serde(rename = "map")]
    pub ranges: Vec<RangeFrame>,
    pub moved: Option<MovedKeysFrame>,
    /// The number of requests so far that reached the wrong server.
    pub misrouted: Option<u64>,
}

/// One server's share of the keys and requests.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShareFrame {
    /// The server's node number.
    pub id: u32,
    /// The server's name.
    pub name: String,
    /// The server's color.
    pub hue: u32,
    /// The number of keys that it owns.
    pub keys: u64,
    /// Its fraction of the recently answered requests, from 0 to 1.
    pub load: f64,
}

/// Where a key is stored, and how requests reach it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct KeyFrame {
    /// The steps that map the key to its shard.
    pub hash: Vec<FactFrame>,
    /// The key's position on the hash ring, from 0 to 1.
    pub at: Option<f64>,
    /// The node that currently serves the key, if any.
    pub owner: Option<String>,
    /// The other nodes that store a copy.
    pub replicas: Vec<String>,
    /// The future owner, while the key is being moved.
    #[serde(rename = "heir")]
    pub next_owner: Option<String>,
    /// Sentences that describe how a request reaches the owner.
    #[serde(rename = "way")]
    pub route: Vec<String>,
}

/// The displayed state of one node.
///
/// Four fields have similar names. A Raft leader shows the difference:
///
/// - `role` ("server") is the node's job in the system, which never changes.
/// - `state` ("Leader") is its current protocol state, as text for the user.
/// - `mark` ("leader") selects the symbol that is drawn for that state.
/// - `status` ("up") is the condition of its process, whatever the protocol.
///
/// The fields from `id` to `badges` identify the node and set its appearance. Those from `queue` to `trees`
/// are its contents, which appear on the stage or in the *inspector*, the panel for the selected node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeFrame {
    /// The node's number.
    pub id: u32,
    /// The node's name, such as "n1".
    pub name: String,
    /// The id of the node's fixed role, such as "server", "client", "balancer" or "backend".
    pub role: String,
    /// The node's column in a tiered layout.
    pub tier: u8,
    /// Whether the node is a client, which issues operations.
    pub client: bool,
    /// The node's shape: "ring" (a round server), "client", "balancer" or "backend".
    pub body: String,
    /// The node's current protocol state, such as "Leader" or "Follower".
    pub state: String,
    /// The symbol for `state`: "none", "leader", "leader_in_doubt", "candidate" or "joining".
    pub mark: String,
    /// The progress of a joining node, from 0 to 1. It is 1 for a leader, and otherwise 0.
    pub progress: f32,
    pub hue: u32,
    /// The node's style in a large cluster, where nodes are dots: "" (filled), "faint", "fresh" or "ring".
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub dot: String,
    /// A second line of text inside the node, such as "term 3".
    pub caption: String,
    /// Whether the process is running: "up", "crashed", "paused" or "absent".
    pub status: String,
    pub badges: Vec<BadgeFrame>,
    pub queue: Option<QueueFrame>,
    /// The remaining fraction of a timer, such as the election timeout. It is drawn as an arc around the
    /// node.
    pub gauge: Option<f32>,
    /// The last log entries.
    pub cells: Vec<CellFrame>,
    /// The title of `cells` if they are not a log, such as "copies". Only
    /// [`inspect_node`] sets it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[serde(rename = "cells_are")]
    pub cells_title: String,
    /// Acknowledged writes that are unreplicated or lost, if there are any worth reporting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "told")]
    pub unsafe_writes: Option<Box<UnsafeWritesFrame>>,
    /// Labeled values from the node's state.
    pub facts: Vec<FactFrame>,
    pub tables: Vec<TableFrame>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub strips: Vec<StripFrame>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub trees: Vec<TreeFrame>,
    /// A description for screen readers, such as "n1, Leader, term 3, slow ×8".
    pub name_in_words: String,
    /// Details that only the inspector requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "inside")]
    pub internals: Option<Box<NodeInternals>>,
}

/// Writes that a node acknowledged to clients but that are unreplicated or lost.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UnsafeWritesFrame {
    /// The number of acknowledged writes that exist only on this node.
    #[serde(rename = "alone")]
    pub unreplicated: u64,
    /// The number of log entries that follow the writes counted in `unreplicated`.
    #[serde(rename = "after")]
    pub later_entries: u64,
    /// The number of acknowledged writes that this node has discarded.
    pub lost: u64,
    /// The most recently discarded writes. Empty unless the loss is recent.
    #[serde(rename = "gone")]
    pub recently_lost: Vec<LostWriteFrame>,
}

/// A node's timers, disk, clock and restart history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeInternals {
    pub timers: Vec<TimerFrame>,
    pub writes: WritesFrame,
    /// When the next disk sync will complete.
    pub next_sync: Option<u64>,
    /// The reading of the node's own clock.
    pub clock: u64,
    /// The node's incarnations so far, oldest first.
    #[serde(rename = "lives")]
    pub incarnations: Vec<Incarnation>,
}

/// One period during which a node ran, from a start to a crash.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Incarnation {
    /// The start time.
    pub from: u64,
    /// The time of the crash, or `None` if the node is still running.
    pub to: Option<u64>,
    /// The number of unsynced writes that the crash destroyed.
    pub lost: u64,
}

/// A message that is in flight or was lost recently.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MessageFrame {
    pub from: u32,
    pub to: u32,
    /// When the message was first sent.
    pub sent: u64,
    /// When the message will arrive, or when it was lost.
    pub due: u64,
    /// The message kind, as an index into the list of [`LegendEntry`] values.
    pub kind: u8,
    /// Whether the message was lost.
    pub lost: bool,
    /// Whether the message is blocked by a cut link or a dead machine. Its TCP stream will retransmit it.
    #[serde(default)]
    #[serde(rename = "held")]
    pub is_blocked: bool,
    /// When the message was last transmitted. This is later than `sent` after a retransmission.
    #[serde(default)]
    #[serde(rename = "left")]
    pub departed: u64,
    /// The name by which a fault can target this message, such as "n1>n2@12.480123456". It is filled in
    /// only if [`FrameUpdate::message_ids`] is set, and never for a lost message.
    pub id: String,
}

impl MessageFrame {
    /// Returns whether both describe the same message, possibly in different frames.
    pub fn is_same_message(&self, other: &Self) -> bool {
        let identity = |message: &Self| (message.from, message.to, message.sent, message.kind);
        // The due time tells apart messages that were sent together, but a loss or retransmission changes it.
        let retransmitted = |message: &Self| message.departed > message.sent;
        let rescheduled = |message: &Self| message.lost || message.is_blocked || retransmitted(message);
        identity(self) == identity(other)
            && (self.due == other.due || rescheduled(self) || rescheduled(other))
    }
}

/// One direction of a link that a fault affects.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LinkFrame {
    /// The sending node.
    pub from: u32,
    /// The receiving node.
    pub to: u32,
    /// The fault type, such as "cut", "loss", "latency" or "bandwidth".
    pub state: String,
}

/// An active network partition.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PartitionFrame {
    /// The fault's index in the scenario. Faults that chaos generated are numbered after the scenario's own.
    pub fault: usize,
    /// The nodes on each side.
    pub sides: Vec<Vec<u32>>,
}

/// A section of the hash ring. Positions are fractions of the circle, from 0 to 1.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ArcFrame {
    /// The start position.
    pub from: f64,
    /// The end position. It is less than `from` if the arc wraps around.
    pub to: f64,
    /// The node that owns the arc.
    pub owner: u32,
    /// The previous owner, while the arc's keys are being transferred.
    pub moving_from: Option<u32>,
}

/// The name and the appearance of one message kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LegendEntry {
    /// The name, such as "AppendEntries".
    pub label: String,
    /// The purpose: "append", "vote_request", "vote", "client", "data" or "gossip".
    pub role: String,
    /// The symbol: "square", "hollow_square", "tick_square", "diamond", "triangle", "hollow_triangle",
    /// "circle", "hollow_circle", "pill" or "hexagon".
    pub shape: String,
}
