//! The three workloads that every engine runs.
//!
//! An event is one message arrival, timer or service completion that the model handles. An engine's internal
//! steps, such as a wake-up or an extra hop, do not count as events.

use netsplit_sim::time::{MILLISECOND, Nanos};

/// The number of nodes in [`Workload::Random`].
pub const NODES: u32 = 1024;
/// The message latency in [`Workload::PingPong`].
pub const LATENCY: Nanos = MILLISECOND;
/// The minimum message delay in [`Workload::Random`].
pub const MIN_DELAY: Nanos = MILLISECOND / 2;
/// The maximum message delay in [`Workload::Random`].
pub const MAX_DELAY: Nanos = MILLISECOND * 3 / 2;
/// The mean time between two customers in [`Workload::Queue`].
pub const MEAN_INTERARRIVAL_TIME: Nanos = MILLISECOND;
/// The mean service time in [`Workload::Queue`], which gives a utilization of 0.9.
pub const MEAN_SERVICE_TIME: Nanos = MILLISECOND * 9 / 10;
/// The latency from the source to the server in [`Workload::Queue`].
pub const SOURCE_LATENCY: Nanos = MILLISECOND / 10;

/// A model that each engine implements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// Two nodes send one message, the ball, back and forth with a constant latency. Each hop is one event.
    PingPong,
    /// 1,024 nodes start with one message each. A node forwards every message that it receives to a random
    /// node, with a uniformly distributed delay. Each hop is one event, and 1,024 events are always pending.
    Random,
    /// An M/M/1 queue at a utilization of 0.9. Whenever its timer fires, a source sends a customer to a
    /// first-come, first-served server. Each customer causes three events: timer, arrival and completion.
    Queue,
}

impl Workload {
    /// All workloads, in the order of the table's columns.
    pub const ALL: [Self; 3] = [Self::PingPong, Self::Random, Self::Queue];

    /// Returns the heading of the workload's column.
    pub const fn title(self) -> &'static str {
        match self {
            Self::PingPong => "ping-pong",
            Self::Random => "1,024 nodes",
            Self::Queue => "M/M/1 at 0.9",
        }
    }
}

/// A workload that is running on one engine. It never runs out of events.
pub trait Run {
    /// Processes the next `events` events.
    fn advance(&mut self, events: u64);

    /// Returns the number of customers that are waiting or being served. Applies only to [`Workload::Queue`].
    fn in_system(&self) -> usize {
        0
    }
}
