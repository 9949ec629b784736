//! Tells an overload that works off an earlier backlog from one that the traffic causes.

use netsplit_sim::time::{Nanos, SECOND};

use super::symptoms::{Evidence, LONG_QUEUE};
use crate::ledger::activity::Sum;

/// The time within which the calls that an outage held back arrive.
const RELEASE: Nanos = 3 * SECOND;

/// The calls that wait during an overload. It covers all parts, because a backlog can wait in the callers.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct QueueTrend {
    /// The most that waited in its first seconds.
    initial: u64,
    longest: u64,
    latest: u64,
    /// The calls that were rejected or expired, which keeps a queue from growing under any traffic.
    dropped: u64,
}

impl QueueTrend {
    pub(super) fn new(evidence: &Evidence<'_>) -> Self {
        let parts = 0..evidence.parts.len();
        let queued = parts.clone().map(|part| u64::from(evidence.queue_length(part))).sum();
        let dropped =
            parts.map(|part| evidence.sums(part)).map(|sums| sums[Sum::Rejected] + sums[Sum::Expired]);
        Self { initial: queued, longest: queued, latest: queued, dropped: dropped.sum() }
    }

    /// Adds a period that ends `age` after the start of the overload.
    pub(super) fn extend(&mut self, next: Self, age: Nanos) {
        self.longest = self.longest.max(next.longest);
        self.latest = next.latest;
        self.dropped += next.dropped;
        if age <= RELEASE {
            self.initial = self.longest;
        }
    }

    /// Returns true if the queues were about longest at the start, and have since shrunk because calls were served.
    pub(super) fn is_draining(self) -> bool {
        let chance = u64::from(LONG_QUEUE);
        self.latest + self.dropped + chance <= self.initial
            && self.longest <= self.initial + self.initial / 4 + chance
    }
}
