//! What a face draws: plain data in the user's words. A recorded frame can drive a screenshot or a test.

mod build;
pub(crate) mod kinds;
mod node;
mod node_cache;
mod sharding;

use serde::{Deserialize, Serialize};

pub use build::FrameUpdate;
pub use kinds::NodeStatus;

/// One picture of the run at one instant.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// Instant shown (ns).
    pub time: u64,
    /// Events processed so far.
    pub events: u64,
    /// "tiers", "ring", "circle" or "graph".
    pub layout: String,
    /// Nodes, clients included, in a stable order.
    pub nodes: Vec<NodeFrame>,
    /// Messages in flight, and lost ones for a short while.
    pub messages: Vec<MessageFrame>,
    /// Links that differ from healthy: cut, lossy, slow.
    pub links: Vec<LinkFrame>,
    /// Partitions in force.
    pub partitions: Vec<PartitionFrame>,
    /// The true ring, where there is one.
    pub ring: Vec<ArcFrame>,
    /// How keys are split over servers, where they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub split: Option<Box<ShardingFrame>>,
    /// Nodes that belong together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub groups: Vec<GroupFrame>,
    /// Place on the ring of a key that is looked up, 0 to 1; for the stage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sought: Option<f64>,
    /// The choice just made and why, or another line of the algorithm's own.
    pub line: Option<String>,
}

/// Nodes that belong together, such as the replicas of a shard.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct GroupFrame {
    /// Its name, in a few words.
    pub label: String,
    /// Hue class.
    pub hue: u32,
    /// Its nodes' numbers.
    pub nodes: Vec<u32>,
    /// Somebody still waits for one of them.
    pub awaited: bool,
}

/// How keys are split over servers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShardingFrame {
    /// Who has how much.
    pub shares: Vec<ShareFrame>,
    /// Ranges or slots in the order of the keys: (label, width beside the others, hue, settled). Empty where there is a ring.
    pub map: Vec<(String, u32, u32, bool)>,
    /// Shares of the keys that had to move so far, that theory expects, and that hash modulo N would have moved.
    pub moved: Option<(f64, f64, f64)>,
    /// Requests that came to the wrong server, so far.
    pub misrouted: Option<u64>,
}

/// What one server has of all keys and requests.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShareFrame {
    /// Number.
    pub id: u32,
    /// Name.
    pub name: String,
    /// Hue class.
    pub hue: u32,
    /// Keys that are its own.
    pub keys: u64,
    /// Share of the requests that were answered lately, 0 to 1.
    pub load: f64,
}

/// Where a key is, in words.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct KeyFrame {
    /// What is computed of it, step by step: (label, value).
    pub hash: Vec<(String, String)>,
    /// Its place on the ring, 0 to 1.
    pub at: Option<f64>,
    /// Who answers for it now, if anybody does.
    pub owner: Option<String>,
    /// Who has further copies.
    pub replicas: Vec<String>,
    /// Who is to have it, while it moves.
    pub heir: Option<String>,
    /// How a request gets there, in sentences.
    pub way: Vec<String>,
}

/// One node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeFrame {
    /// Number.
    pub id: u32,
    /// "n1".
    pub name: String,
    /// Role id ("server", "client", "balancer", "backend").
    pub role: String,
    /// Column in a tiered layout.
    pub tier: u8,
    /// Whether it issues operations.
    pub client: bool,
    /// "ring", "client", "balancer", "backend".
    pub body: String,
    /// What it is now, in words ("Leader", "Follower").
    pub state: String,
    /// "none", "leader", "leader_in_doubt", "candidate", "joining".
    pub mark: String,
    /// Share done of what `mark` says, 0 to 1 (joining).
    pub progress: f32,
    /// Hue class, 0 neutral.
    pub hue: u32,
    /// How it looks in a crowd: "" for full in its hue, "faint", "fresh", "ring".
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub dot: String,
    /// Second line inside ("term 3").
    pub caption: String,
    /// "up", "crashed", "paused", "absent".
    pub status: String,
    /// Badges of active faults: (fault kind, amount in words), e.g. ("slow", "×8").
    pub badges: Vec<(String, String)>,
    /// In service, waiting, limit (0 none): drawn as dots.
    pub queue: Option<(u32, u32, u32)>,
    /// A gauge 0 to 1 drawn as an arc around the node (election timer).
    pub gauge: Option<f32>,
    /// Cells of its log: (label, hue class, committed).
    pub cells: Vec<(String, u32, bool)>,
    /// What the cells are where they are no log ("copies"); only in what [`Experiment::inspect`](crate::run::experiment::Experiment::inspect) gives.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub cells_are: String,
    /// Writes that clients were told are saved, and that are not safe; nothing where there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub told: Option<Box<UnsafeWritesFrame>>,
    /// Labelled facts for card and inspector.
    pub facts: Vec<(String, String)>,
    /// Tables for the inspector: (title, rows of (label, value, hue)).
    pub tables: Vec<(String, Vec<(String, String, u32)>)>,
    /// Strips of ranges for the inspector: (title, ranges of (label, width beside the others, hue, settled)).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub strips: Vec<(String, Vec<(String, u32, u32, bool)>)>,
    /// Trees for the inspector: (title, rows of (level, label, value, hue), each before its children).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub trees: Vec<(String, Vec<(u8, String, String, u32)>)>,
    /// Accessible name: "n1, leader of term 3, cut off".
    pub name_in_words: String,
    /// What only the inspector asks for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inside: Option<Box<NodeInternals>>,
}

/// Writes that clients were told are saved, and that are not safe.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UnsafeWritesFrame {
    /// So many are on this node alone.
    pub alone: u64,
    /// So many entries follow them in its log.
    pub after: u64,
    /// So many this node has given up.
    pub lost: u64,
    /// The last of those, as long as that is news: (label, hue class).
    pub gone: Vec<(String, u32)>,
}

/// What a node has inside: its timers, disk, clock and lives.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeInternals {
    /// Running timers: (label, left, of how long), in ns by its own clock.
    pub timers: Vec<(String, u64, u64)>,
    /// Writes to its disk in all, and those that are not durable yet.
    pub writes: (u64, u64),
    /// When the next sync will be done (ns).
    pub next_sync: Option<u64>,
    /// What its own clock shows (ns).
    pub clock: u64,
    /// Its lives so far.
    pub lives: Vec<Incarnation>,
}

/// A life of a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Incarnation {
    /// From (ns).
    pub from: u64,
    /// To (ns); nothing for the one that lasts.
    pub to: Option<u64>,
    /// Writes that were lost with it.
    pub lost: u64,
}

/// One message in flight or just lost.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MessageFrame {
    /// Sender's number.
    pub from: u32,
    /// Receiver's number.
    pub to: u32,
    /// Left at (ns).
    pub sent: u64,
    /// Arrives at (ns); for a lost one, when it was lost.
    pub due: u64,
    /// Index in [`LegendEntry`].
    pub kind: u8,
    /// Lost on the way.
    pub lost: bool,
    /// Held up at a cut, or at a machine that is dead: its stream will send it again.
    #[serde(default)]
    pub held: bool,
    /// Left at (ns): when it was sent, or last sent again.
    #[serde(default)]
    pub left: u64,
    /// "n1>n2@12.480123456", the name for faults on this message.
    pub id: String,
}

impl MessageFrame {
    /// Whether both show the same message, maybe at different moments.
    #[must_use]
    pub fn is_same_message(&self, other: &Self) -> bool {
        let name = |m: &Self| (m.from, m.to, m.sent, m.kind);
        // What is sent again is due later.
        let moved = |m: &Self| m.lost || m.held || m.left > m.sent;
        name(self) == name(other) && (self.due == other.due || moved(self) || moved(other))
    }
}

/// A link that is not healthy.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LinkFrame {
    /// From.
    pub from: u32,
    /// To.
    pub to: u32,
    /// "cut", "loss", "latency", "bandwidth" …
    pub state: String,
}

/// A partition in force.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PartitionFrame {
    /// Index of the fault in the scenario's list.
    pub fault: usize,
    /// Node numbers of each side.
    pub sides: Vec<Vec<u32>>,
}

/// An arc of a ring; positions are fractions of the circle, 0 to 1.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ArcFrame {
    /// Start.
    pub from: f64,
    /// End (may be less than start: wraps).
    pub to: f64,
    /// Owner's number.
    pub owner: u32,
    /// Previous owner while handed over.
    pub moving_from: Option<u32>,
}

/// A row of the legend, by message kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LegendEntry {
    /// "AppendEntries".
    pub label: String,
    /// "append", "vote_request", "vote", "client", "data", "gossip".
    pub role: String,
    /// "square", "hollow_square", "tick_square", "diamond", "triangle", "hollow_triangle", "circle",
    /// "hollow_circle", "pill", "hexagon".
    pub shape: String,
}
