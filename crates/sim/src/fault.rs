//! Faults: what goes wrong, where, and for how long.
//!
//! Schedule a [`Fault`] with [`Simulation::schedule_fault`](crate::Simulation::schedule_fault). [`FaultType`]
//! declares the id and parameters of each kind, and explains how to add one.

mod types;

pub use self::types::{FaultType, TargetKind};
use crate::node::{Action, NodeId};
use crate::time::Nanos;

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
    pub from: NodeId,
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
    /// Delays some datagrams, so that later ones overtake them.
    Reorder { probability: f64, delay: Nanos },
    /// Adds this much latency to every message.
    Latency(Nanos),
    /// Limits each link to this many bytes per second.
    Bandwidth(u64),
    /// Multiplies the request rate of open-loop clients by this factor.
    TrafficSpike(f64),
    /// Directs a fraction of the operations to one key.
    HotKey { key: u64, fraction: f64 },
    /// Drops [`Fault::message`]. On a stream, the message is retransmitted.
    DropMessage,
    /// Delays [`Fault::message`] by this long.
    DelayMessage(Nanos),
    /// Delivers a copy of [`Fault::message`] this long after the original. It has no effect on a stream.
    DuplicateMessage(Nanos),
    /// Starts the [reserved](crate::twins::reserve) twin that [`Fault::from`] selects, which makes its original Byzantine
    /// for the rest of the run.
    Byzantine,
}

impl FaultKind {
    /// Returns the type without the parameters.
    pub const fn fault_type(&self) -> FaultType {
        match self {
            Self::Crash { .. } => FaultType::Crash,
            Self::Restart => FaultType::Restart,
            Self::Pause => FaultType::Pause,
            Self::Slow(..) => FaultType::Slow,
            Self::LoseDisk => FaultType::DiskLost,
            Self::StallDisk => FaultType::DiskStalled,
            Self::FillDisk => FaultType::DiskFull,
            Self::LoseUnsynced => FaultType::UnsyncedLost,
            Self::ClockOffset(..) => FaultType::ClockOffset,
            Self::ClockDrift(..) => FaultType::ClockDrift,
            Self::ClockJump(..) => FaultType::ClockJump,
            Self::Partition(..) => FaultType::Partition,
            Self::OneWay => FaultType::OneWay,
            Self::Cut => FaultType::Cut,
            Self::Flap(..) => FaultType::Flap,
            Self::Loss(..) => FaultType::Loss,
            Self::Duplicate(..) => FaultType::Duplicate,
            Self::Reorder { .. } => FaultType::Reorder,
            Self::Latency(..) => FaultType::Latency,
            Self::Bandwidth(..) => FaultType::Bandwidth,
            Self::TrafficSpike(..) => FaultType::TrafficSpike,
            Self::HotKey { .. } => FaultType::HotKey,
            Self::DropMessage => FaultType::DropMessage,
            Self::DelayMessage(..) => FaultType::DelayMessage,
            Self::DuplicateMessage(..) => FaultType::DuplicateMessage,
            Self::Byzantine => FaultType::Byzantine,
        }
    }

    /// Returns true if this kind of fault happens at a single point in time and has no duration.
    pub fn is_instant(&self) -> bool {
        !self.fault_type().has_duration()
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
