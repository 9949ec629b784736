//! Bounds the memory of messages in flight.
//!
//! The interpreter limits how fast a node sends. With a long latency or a paused receiver, messages could
//! still pile up until the browser runs out of memory.

use netsplit_sim::Simulation;
use netsplit_sim::cluster::Cluster;

use crate::member::Member;

/// Describes the limit in the report of a run that it has ended.
pub const BACKLOG_LIMIT: &str = "more than 64 MiB of messages in flight";
const MAX_BYTES: usize = 64 << 20;
/// Measuring visits every message, so it waits until this much more may have been sent.
const MEASURING_INTERVAL_BYTES: usize = 4 << 20;
/// The engine's memory for a message, in addition to its text.
const OVERHEAD_BYTES: usize = 128;

/// The size of the messages in flight.
#[derive(Clone, Default)]
pub(crate) struct Backlog {
    measured_bytes: usize,
    /// An upper bound on what has been sent since the last measurement.
    unmeasured_bytes: usize,
    largest_message: usize,
}

impl Backlog {
    /// Counts messages as if each were the largest so far. That also covers a service's reply, which can only
    /// repeat what a server has sent.
    pub(crate) fn add(&mut self, count: usize, largest: usize) {
        self.largest_message = self.largest_message.max(largest);
        let bytes = count.saturating_mul(OVERHEAD_BYTES + self.largest_message);
        self.unmeasured_bytes = self.unmeasured_bytes.saturating_add(bytes);
    }

    /// Call this after each event. Returns whether a new measurement is over the limit.
    pub(crate) fn overflows(&mut self, cluster: &Cluster<Member>) -> bool {
        // The event may have been a service's, which makes no report.
        self.add(1, 0);
        if self.unmeasured_bytes < MEASURING_INTERVAL_BYTES {
            return false;
        }
        let packets = cluster.core().in_flight().filter_map(|message| cluster.message(&message));
        self.measured_bytes = packets.map(|packet| OVERHEAD_BYTES + packet.line().len()).sum();
        self.unmeasured_bytes = 0;
        self.measured_bytes > MAX_BYTES
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.measured_bytes
    }
}
