//! Measures the longest interval without a successful write, which shows how long a failover took.

use netsplit_sim::history::{Function, Operation, Step};
use netsplit_sim::lists::Lists;
use serde::Serialize;

/// The longest interval without a successful write.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct WriteOutage {
    /// The length in milliseconds.
    #[serde(rename = "longest_write_outage_ms")]
    pub ms: f64,
    /// The start time (ns): the last successful write before it, or else the first attempt.
    #[serde(rename = "longest_write_outage_from_ns")]
    pub from_ns: u64,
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

/// Tracks the gaps between the successful writes of the workload's clients.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct WriteGaps {
    /// When the current gap began; `None` until a write is attempted.
    since: Option<u64>,
    /// The start time of the longest gap that has ended.
    longest_start: u64,
    longest_length: u64,
    /// The number of writes in progress.
    open: u64,
    /// When a write last ended, successfully or not.
    last_end: u64,
}

impl WriteGaps {
    pub(crate) fn begin(&mut self, time: u64) {
        self.since.get_or_insert(time);
        self.open += 1;
    }

    /// Records the end of a write. Time before `warm_up` is part of no gap.
    pub(crate) fn end(&mut self, time: u64, succeeded: bool, warm_up: u64) {
        self.open = self.open.saturating_sub(1);
        self.last_end = time;
        if succeeded {
            // A success ends the current gap and begins the next.
            let from = self.since.replace(time).unwrap_or(time).max(warm_up);
            if time.saturating_sub(from) > self.longest_length {
                self.longest_start = from;
                self.longest_length = time - from;
            }
        }
    }

    /// The longest gap up to `now`; `None` if no write was attempted. After `stop` the clients send nothing,
    /// so that time counts only while a write is still in progress.
    pub(crate) fn longest(&self, now: u64, warm_up: u64, stop: Option<u64>) -> Option<WriteOutage> {
        let since = self.since?.max(warm_up);
        let until = match stop {
            Some(stop) if self.open == 0 => stop.max(self.last_end).min(now),
            // The clients never stop, or a write is still in progress.
            _ => now,
        };
        let current_length = until.saturating_sub(since);
        let ongoing = current_length > self.longest_length;
        let (from_ns, length) =
            if ongoing { (since, current_length) } else { (self.longest_start, self.longest_length) };
        Some(WriteOutage { ms: length as f64 / 1e6, from_ns, ongoing })
    }
}
