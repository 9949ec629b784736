//! Faults: what goes wrong, where, and for how long.
//!
//! Schedule a [`Fault`] with [`Simulation::schedule_fault`](crate::Simulation::schedule_fault). [`FAULTS`]
//! declares the id and parameters of each kind for frontends.

use crate::declare::{Kind, Param};
use crate::node::{Action, NodeId};
use crate::time::{MILLISECOND, Nanos, SECOND};

/// Selects the nodes that a fault applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selector {
    /// A single node.
    Node(NodeId),
    /// All nodes in the zone with this index.
    Zone(u16),
    /// All nodes with the role at this index.
    Role(u8),
    /// Every node.
    All,
}

/// Identifies a message in a way that stays valid when the run is replayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageName {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The time at which it was sent.
    pub sent: Nanos,
    /// The number of earlier messages with the same sender, receiver and send time.
    pub count: u32,
    /// 0 for the original, or a higher number for a duplicate.
    pub copy: u8,
}

/// The type of a fault, with its parameters. Probabilities range from 0 to 1, and a factor of 1 means no
/// change.
#[derive(Clone, Debug, PartialEq)]
pub enum FaultKind {
    /// Kills the process. Its machine refuses connections, and unsynced writes survive in the page cache.
    Crash {
        /// Cuts the machine's power instead, so that it does not respond at all and unsynced writes are lost.
        host: bool,
    },
    /// Ends every crash and pause of the node.
    Restart,
    /// Freezes the process. It keeps its state, and incoming events wait until it resumes.
    Pause,
    /// Multiplies the duration of the node's work by this factor.
    Slow(f64),
    /// Erases the disk and reboots the node.
    LoseDisk,
    /// Prevents disk syncs from completing.
    StallDisk,
    /// Fills the disk, so that writes fail.
    FillDisk,
    /// Cuts the power for a moment: unsynced writes are lost, and the node reboots.
    LoseUnsynced,
    /// Offsets the wall clock by this many nanoseconds while the fault is active.
    ClockOffset(i64),
    /// Makes the wall clock and the monotonic clock run fast by this many parts per million, or slow if
    /// negative.
    ClockDrift(f64),
    /// Permanently moves the wall clock by this many nanoseconds.
    ClockJump(i64),
    /// Blocks all messages between these groups. Nodes that are not listed form one more group.
    Partition(Vec<Vec<Selector>>),
    /// Blocks messages from [`Fault::from`] to [`Fault::to`].
    OneWay,
    /// Blocks messages between [`Fault::from`] and [`Fault::to`] in both directions.
    Cut,
    /// Alternately cuts and restores the links, each time for this long. It starts with a cut.
    Flap(Nanos),
    /// Drops each transmission with this probability.
    Loss(f64),
    /// Duplicates each datagram with this probability.
    Duplicate(f64),
    /// `(probability, delay)`: delays some datagrams, so that later ones overtake them.
    Reorder(f64, Nanos),
    /// Adds this much latency to every message.
    Latency(Nanos),
    /// Limits each link to this many bytes per second.
    Bandwidth(u64),
    /// Multiplies the request rate of open-loop clients by this factor.
    TrafficSpike(f64),
    /// `(key, fraction)`: directs that fraction of the operations to one key.
    HotKey(u64, f64),
    /// Drops [`Fault::message`]. On a stream, the message is retransmitted.
    DropMessage,
    /// Delays [`Fault::message`] by this long.
    DelayMessage(Nanos),
    /// Delivers a copy of [`Fault::message`] this long after the original. It has no effect on a stream.
    DuplicateMessage(Nanos),
}

impl FaultKind {
    /// Returns true if this kind of fault happens at a single point in time and has no duration.
    pub fn is_instant(&self) -> bool {
        matches!(
            self,
            Self::Restart
                | Self::LoseDisk
                | Self::LoseUnsynced
                | Self::ClockJump(_)
                | Self::DropMessage
                | Self::DelayMessage(_)
                | Self::DuplicateMessage(_)
        )
    }
}

/// A scheduled fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    /// The start time.
    pub at: Nanos,
    /// The duration. `None` means until the end of the run, unless the kind [is
    /// instant](FaultKind::is_instant).
    pub duration: Option<Nanos>,
    /// The type of fault.
    pub kind: FaultKind,
    /// The affected nodes, or the sending side of the affected links.
    pub from: Vec<Selector>,
    /// The receiving side of the affected links. Empty means all nodes.
    pub to: Vec<Selector>,
    /// The affected message, for a fault that targets a single message.
    pub message: Option<MessageName>,
    /// Whether a link fault applies only in the direction from `from` to `to`.
    pub directed: bool,
}

/// An entry of the schedule.
#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    /// A fault.
    Fault(Fault),
    /// An action, and the time at which it runs.
    Action(Nanos, Action),
}

impl Entry {
    /// Returns true for a fault on a single message.
    pub(crate) fn targets_message(&self) -> bool {
        matches!(self, Self::Fault(fault) if fault.message.is_some())
    }
}

/// The kind of target that a fault takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A set of nodes.
    Node,
    /// The links between two sets of nodes, or all links of one set.
    Link,
    /// The sides of a partition.
    Groups,
    /// One message in flight.
    Message,
    /// The clients' workload as a whole.
    Traffic,
}

/// Describes one kind of fault to frontends.
#[derive(Clone, Copy, Debug)]
pub struct FaultDeclaration {
    /// The name in documents.
    pub id: &'static str,
    /// The kind of target that it takes.
    pub target: Target,
    /// Whether it has a duration.
    pub lasts: bool,
    /// Its parameters, such as a probability or a delay.
    pub params: &'static [Param],
}

/// Declares a parameter without texts. Numeric kinds take `(default, min, max)`.
const fn param(id: &'static str, unit: &'static str, kind: Kind) -> Param {
    Param { id, label: "", unit, group: "", kind, help: "" }
}

/// Every kind of fault that the simulator supports.
pub static FAULTS: &[FaultDeclaration] = &[
    FaultDeclaration {
        id: "crash",
        target: Target::Node,
        lasts: true,
        params: &[param("host", "", Kind::Bool(false))],
    },
    FaultDeclaration { id: "restart", target: Target::Node, lasts: false, params: &[] },
    FaultDeclaration { id: "pause", target: Target::Node, lasts: true, params: &[] },
    FaultDeclaration {
        id: "slow",
        target: Target::Node,
        lasts: true,
        params: &[param("factor", "×", Kind::Real(8.0, 0.01, 10_000.0))],
    },
    FaultDeclaration { id: "disk_lost", target: Target::Node, lasts: false, params: &[] },
    FaultDeclaration { id: "disk_stalled", target: Target::Node, lasts: true, params: &[] },
    FaultDeclaration { id: "disk_full", target: Target::Node, lasts: true, params: &[] },
    FaultDeclaration { id: "unsynced_lost", target: Target::Node, lasts: false, params: &[] },
    FaultDeclaration {
        id: "clock_offset",
        target: Target::Node,
        lasts: true,
        params: &[
            param("offset", "", Kind::Duration(SECOND, 0, 86_400 * SECOND)),
            param("behind", "", Kind::Bool(false)),
        ],
    },
    FaultDeclaration {
        id: "clock_drift",
        target: Target::Node,
        lasts: true,
        params: &[param("ppm", "ppm", Kind::Real(200.0, -500_000.0, 500_000.0))],
    },
    FaultDeclaration {
        id: "clock_jump",
        target: Target::Node,
        lasts: false,
        params: &[
            param("by", "", Kind::Duration(SECOND, 0, 86_400 * SECOND)),
            param("back", "", Kind::Bool(false)),
        ],
    },
    FaultDeclaration { id: "partition", target: Target::Groups, lasts: true, params: &[] },
    FaultDeclaration { id: "one_way", target: Target::Link, lasts: true, params: &[] },
    FaultDeclaration { id: "cut", target: Target::Link, lasts: true, params: &[] },
    FaultDeclaration {
        id: "flap",
        target: Target::Link,
        lasts: true,
        params: &[param("period", "", Kind::Duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND))],
    },
    FaultDeclaration {
        id: "loss",
        target: Target::Link,
        lasts: true,
        params: &[param("p", "", Kind::Real(0.2, 0.0, 1.0))],
    },
    FaultDeclaration {
        id: "duplicate",
        target: Target::Link,
        lasts: true,
        params: &[param("p", "", Kind::Real(0.2, 0.0, 1.0))],
    },
    FaultDeclaration {
        id: "reorder",
        target: Target::Link,
        lasts: true,
        params: &[
            param("p", "", Kind::Real(0.2, 0.0, 1.0)),
            param("by", "", Kind::Duration(50 * MILLISECOND, 0, 60 * SECOND)),
        ],
    },
    FaultDeclaration {
        id: "latency",
        target: Target::Link,
        lasts: true,
        params: &[param("add", "", Kind::Duration(100 * MILLISECOND, 0, 3600 * SECOND))],
    },
    FaultDeclaration {
        id: "bandwidth",
        target: Target::Link,
        lasts: true,
        params: &[param("bytes_per_s", "B/s", Kind::Int(10_000, 1, 1_000_000_000_000))],
    },
    FaultDeclaration {
        id: "traffic_spike",
        target: Target::Traffic,
        lasts: true,
        params: &[param("factor", "×", Kind::Real(3.0, 1.0, 1000.0))],
    },
    FaultDeclaration {
        id: "hot_key",
        target: Target::Traffic,
        lasts: true,
        params: &[
            param("key", "", Kind::Int(0, 0, 1_000_000)),
            param("share", "", Kind::Real(0.4, 0.0, 1.0)),
        ],
    },
    FaultDeclaration { id: "drop_message", target: Target::Message, lasts: false, params: &[] },
    FaultDeclaration {
        id: "delay_message",
        target: Target::Message,
        lasts: false,
        params: &[param("by", "", Kind::Duration(500 * MILLISECOND, 0, 3600 * SECOND))],
    },
    FaultDeclaration {
        id: "duplicate_message",
        target: Target::Message,
        lasts: false,
        params: &[param("after", "", Kind::Duration(100 * MILLISECOND, 0, 3600 * SECOND))],
    },
];
