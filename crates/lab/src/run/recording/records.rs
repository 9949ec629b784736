//! The record types that the recorder stores.

use netsplit_checker::{self as checker};
use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{RequestCount, Text};
use netsplit_sim::watch::Violation;

use crate::run::design::endpoints::EndpointSample;
use crate::run::marks::EventMark;
use crate::run::recording::latency::LatencyHistogram;

/// A client operation that has been invoked and has not completed.
#[derive(Clone, Debug)]
pub(crate) struct OpenOperation {
    pub operation: Operation,
    /// The time of the invocation.
    pub invoked: Nanos,
    /// The time at which the workload wanted it to start. It is earlier than `invoked` if the client was
    /// busy.
    pub intended: Nanos,
    /// `None` if the operation is not recorded in the history.
    pub(super) history_entry: Option<HistoryEntry>,
}

/// The place of an open operation in the history.
#[derive(Clone, Copy, Debug)]
pub(super) struct HistoryEntry {
    /// The index of the invocation record.
    pub invocation: usize,
    pub process: u64,
}

/// The completion of a client operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Completion {
    pub event: u64,
    pub time: u64,
    pub outcome: Outcome,
    pub attempts: u32,
}

impl Completion {
    /// Whether a running client gave up after one attempt, which may have taken effect.
    pub(super) fn is_unknown_without_retry(&self) -> bool {
        self.attempts == 1 && matches!(self.outcome, Outcome::Unknown(cause) if cause != Cause::ClientCrash)
    }
}

/// An entry of the event log, before it is formatted and translated.
#[derive(Clone, Debug)]
pub(crate) struct LogRecord {
    /// The main instance's latest event at the time.
    pub event: u64,
    /// The event that wrote the record. It differs from `event` if it belongs to a nested instance.
    pub source: u64,
    pub time: u64,
    pub node: u32,
    pub kind: LogEvent,
}

/// The content of a [`LogRecord`].
#[derive(Clone, Debug)]
pub(crate) enum LogEvent {
    /// `(text, notable)`: the node logged a note.
    Note(Text, bool),
    /// The fault in this timeline entry started or ended.
    Fault {
        entry: u32,
        started: bool,
    },
    /// The timeline entry with this index had no effect.
    NoOp(u32),
    /// A message from the node was lost.
    Lost {
        to: u32,
        kind: u8,
    },
    InvariantViolation(Text),
    /// An operation failed or timed out. `manual` means that the user issued it.
    Failed {
        function: Function,
        key: u64,
        outcome: Outcome,
        manual: bool,
    },
    /// An operation that the user issued succeeded with this result.
    Answered(Operation, Option<u64>),
}

/// Measurements that are taken at regular intervals for the charts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sample {
    /// The number of work items in service or queued at each node.
    pub load: Vec<u32>,
    /// The value of each of the algorithm's series, in declaration order.
    pub values: Vec<Option<f64>>,
    /// The requests that each server that owns keys has answered so far.
    pub requests_served: Vec<RequestCount>,
    /// Whether the system was waiting for an operator.
    pub awaits_operator: bool,
    /// The ages of the waiting requests that count in the bucket's latency. Set only in a bucket's last sample, and
    /// only if there are any.
    pub waiting: Option<Box<LatencyHistogram>>,
    /// A design's endpoints. Set only in a bucket's last sample.
    pub endpoints: Vec<EndpointSample>,
}

/// An invariant violation, with the event and time at which it was detected.
#[derive(Clone, Debug)]
pub(crate) struct ViolationRecord {
    pub event: u64,
    pub time: u64,
    pub violation: Violation,
}

impl ViolationRecord {
    pub(crate) fn mark(&self) -> EventMark {
        EventMark { event: self.event, time: self.time }
    }
}

/// A start or a crash of a node's process.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LifecycleEvent {
    pub event: u64,
    pub time: u64,
    pub node: u32,
    /// The number of unsynced writes lost in a crash, or `None` for a start.
    pub crash_lost_writes: Option<u64>,
}

impl LifecycleEvent {
    /// Whether the node crashed. Otherwise it started.
    pub(crate) fn is_crash(&self) -> bool {
        self.crash_lost_writes.is_some()
    }
}

pub(super) fn to_checker_outcome(outcome: Outcome) -> checker::Outcome {
    match outcome {
        Outcome::Ok(value) => checker::Outcome::Ok(value),
        Outcome::Fail(cause) => checker::Outcome::Fail(to_checker_cause(cause)),
        Outcome::Unknown(cause) => checker::Outcome::Unknown(to_checker_cause(cause)),
    }
}

pub(crate) fn to_checker_cause(cause: Cause) -> checker::Cause {
    match cause {
        Cause::Timeout => checker::Cause::Timeout,
        Cause::Refused => checker::Cause::Refused,
        Cause::Error => checker::Cause::Error,
        Cause::Unavailable => checker::Cause::Unavailable,
        Cause::Overload => checker::Cause::Overload,
        Cause::ClientCrash => checker::Cause::ClientCrash,
    }
}
