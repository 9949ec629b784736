//! Measures the longest write outage, which shows how long a failover took.
//!
//! A write outage is a [stall](super::stalls) of the writes in which one of them failed or waited unusually long. Time in
//! which no client tries to write is not an outage.

use netsplit_sim::history::{Cause, Function, Operation, Outcome, Step};
use netsplit_sim::lists::Lists;
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::run::recording::latency::{BUCKET_DIGITS, LatencyHistogram};
use crate::run::recording::stalls::{StallTimes, StallTracker, long_wait_threshold};

/// A wait of more than this is unusually long whatever the median is, because a few writes give no useful median.
const MAX_USUAL_WAIT: Nanos = 1_000_000_000;
/// Failed writes that are at most this far apart, with no success between them, belong to one outage.
const MAX_FAILURE_GAP: Nanos = 10_000_000_000;

/// The longest period in which writes failed or waited, and none succeeded.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct WriteOutage {
    /// The length in milliseconds, or 0 if there was no outage.
    #[serde(rename = "longest_write_outage_ms")]
    pub ms: f64,
    /// The start time.
    #[serde(rename = "longest_write_outage_from_ns")]
    pub from_ns: Nanos,
    /// Whether no write has succeeded since.
    #[serde(rename = "longest_write_outage_ongoing")]
    pub ongoing: bool,
}

/// Whether an operation changes data. A transaction that only reads does not.
pub(crate) fn is_write(operation: &Operation, lists: &Lists) -> bool {
    match operation.function {
        // A transaction's value is the id of its list of steps, in which appending 0 encodes a read.
        Function::Transact => Step::decode(&lists.get(operation.value)).any(|step| step.append != 0),
        function => function.may_write(),
    }
}

fn length((from, to): StallTimes) -> u64 {
    to.saturating_sub(from)
}

/// Tracks the stalls of the workload's writes.
#[derive(Clone, Debug)]
pub(crate) struct WriteOutages {
    /// Time before this is part of no outage.
    warm_up: Nanos,
    stalls: StallTracker,
    /// Whether a write has failed during the current stall.
    has_failure: bool,
    /// The latest stall with a failure, unless a write has succeeded since.
    unresolved: Option<StallTimes>,
    longest: StallTimes,
    longest_with_failure: StallTimes,
    last_success: Option<u64>,
    /// The latencies of the successful writes.
    latency: LatencyHistogram,
}

impl WriteOutages {
    pub(super) fn new(warm_up: u64) -> Self {
        Self {
            warm_up,
            stalls: StallTracker::default(),
            has_failure: false,
            unresolved: None,
            longest: (0, 0),
            longest_with_failure: (0, 0),
            last_success: None,
            latency: LatencyHistogram::new(BUCKET_DIGITS),
        }
    }

    pub(super) fn begin(&mut self, time: u64) {
        if let Some(stall) = self.stalls.begin(time) {
            self.close(stall);
        }
    }

    /// Records the end of a write that began at `invoked`.
    pub(super) fn end(&mut self, invoked: u64, time: u64, outcome: Outcome) {
        let succeeded = matches!(outcome, Outcome::Ok(_));
        // The crash of a client is no failure of the system.
        self.has_failure |= !succeeded && outcome != Outcome::Unknown(Cause::ClientCrash);
        if let Some(stall) = self.stalls.end(time, succeeded) {
            self.close(stall);
            (self.unresolved, self.last_success) = (None, Some(time));
            self.latency.add(time.saturating_sub(invoked));
        }
    }

    /// Records a stall that has ended. If a write failed in it, it may continue the previous such stall.
    fn close(&mut self, (mut from, to): StallTimes) {
        let has_failure = std::mem::take(&mut self.has_failure);
        if has_failure {
            let continued = self.unresolved.filter(|(_, end)| from <= end + MAX_FAILURE_GAP);
            from = continued.map_or(from, |(start, _)| start);
            self.unresolved = Some((from, to));
        }
        let stall = (from.max(self.warm_up), to);
        if length(stall) > length(self.longest) {
            self.longest = stall;
        }
        if has_failure && length(stall) > length(self.longest_with_failure) {
            self.longest_with_failure = stall;
        }
    }

    /// The longest outage up to `now`, or `None` if no write was attempted.
    pub(crate) fn longest(&self, now: u64) -> Option<WriteOutage> {
        let mut closed = self.clone();
        match self.stalls.current(now) {
            Some(stall) => closed.close(stall),
            None if self.last_success.is_none() => return None,
            None => {}
        }
        let median = self.latency.quantile(0.5).map(|ms| (ms * 1e6) as u64);
        let usual_wait = median.map_or(u64::MAX, long_wait_threshold).min(MAX_USUAL_WAIT);
        let outage =
            if length(closed.longest) > usual_wait { closed.longest } else { closed.longest_with_failure };
        let (from_ns, to) = outage;
        let ongoing = to > from_ns && self.last_success <= Some(from_ns);
        Some(WriteOutage { ms: length(outage) as f64 / 1e6, from_ns, ongoing })
    }

    /// The estimated size in memory.
    pub(super) fn bytes(&self) -> usize {
        self.latency.bytes()
    }
}
