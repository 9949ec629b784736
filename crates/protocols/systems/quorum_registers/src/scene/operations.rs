//! The latest operations on one key, as their coordinators saw them.

use std::collections::VecDeque;

use netsplit_sim::history::{Function, Operation};
use netsplit_sim::scene::SceneContext;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::message::TaggedValue;
use crate::server::Server;

/// The number of operations that each coordinator remembers, and that the scene compares.
const CAPACITY: usize = 8;

/// An operation in progress, as the scene shows it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Progress {
    /// The coordinator's elapsed time when the operation began.
    pub began: Nanos,
    /// The servers that have responded to its query, with their versions.
    pub responses: Vec<(u32, Option<TaggedValue>)>,
}

/// A read or a write. A coordinator records its elapsed time, which the scene converts to true time.
#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub client: u32,
    pub operation: Operation,
    pub began: Nanos,
    /// When it completed, if it has.
    pub ended: Option<Nanos>,
    /// Whether it has missed the client's deadline.
    pub has_timed_out: bool,
    /// The version that it writes or returns.
    pub version: Option<TaggedValue>,
    /// The servers that have responded to a read or acknowledged a write, with the version in question.
    pub responses: Vec<(u32, Option<TaggedValue>)>,
    /// The servers that were contacted in its latest step.
    pub contacted: Vec<u32>,
}

impl Record {
    pub(crate) fn is_write(&self) -> bool {
        self.operation.function == Function::Write
    }

    /// Converts the times, given the true time at which the coordinator started.
    fn in_true_time(self, started: Nanos) -> Self {
        Self { began: started + self.began, ended: self.ended.map(|ended| started + ended), ..self }
    }

    fn precedes(&self, other: &Self) -> bool {
        self.ended.is_some_and(|ended| ended <= other.began)
    }
}

/// A coordinator's latest completed operations.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecordLog(VecDeque<Record>);

impl RecordLog {
    pub(crate) fn push(&mut self, record: Record) {
        if self.0.len() == CAPACITY {
            self.0.pop_front();
        }
        self.0.push_back(record);
    }
}

/// The latest operations on one key, in the order in which they began.
pub(super) struct Recent {
    pub key: u64,
    pub records: Vec<Record>,
}

impl Recent {
    /// Collects the key's operations from all coordinators.
    pub(crate) fn collect(nodes: &[(usize, &Server)], key: u64, context: &SceneContext<'_>) -> Self {
        let mut records = Vec::new();
        for (index, node) in nodes {
            let elapsed = context.status(*index as u32).elapsed;
            let open = node.open.values().filter(|open| open.request.operation.key == key);
            let completed = node.completed.0.iter().filter(|record| record.operation.key == key).cloned();
            let all = completed.chain(open.rev().take(CAPACITY).map(|open| open.record(elapsed)));
            records.extend(all.map(|record| record.in_true_time(context.now().saturating_sub(elapsed))));
        }
        small::sort_by_key(&mut records, |record| record.began);
        records.drain(..records.len().saturating_sub(CAPACITY));
        Self { key, records }
    }

    pub(crate) fn latest_write(&self) -> Option<&Record> {
        self.records.iter().rfind(|record| record.is_write())
    }

    /// Returns the latest read that has completed.
    pub(crate) fn latest_read(&self) -> Option<&Record> {
        self.records.iter().rfind(|record| !record.is_write() && record.ended.is_some())
    }

    /// Returns whether a completed operation has a lower tag than one that completed before it began.
    fn goes_backward(&self, record: &Record) -> bool {
        let is_higher = |earlier: &Record| earlier.precedes(record) && earlier.version > record.version;
        record.ended.is_some() && self.records.iter().any(is_higher)
    }

    /// Returns whether a write was acknowledged although an earlier version outranks it.
    pub(crate) fn is_lost_write(&self, record: &Record) -> bool {
        record.is_write() && self.goes_backward(record)
    }

    /// Returns whether a read returned a version that an earlier operation had already superseded.
    pub(crate) fn is_stale_read(&self, read: &Record) -> bool {
        let misses = |write: &Record| {
            let is_same = |earlier: &Record| earlier.precedes(write) && earlier.version == read.version;
            write.is_write() && write.precedes(read) && self.records.iter().any(is_same)
        };
        !read.is_write()
            && read.ended.is_some()
            && (self.goes_backward(read) || self.records.iter().any(misses))
    }
}
