//! The record types that the recorder stores.

use netsplit_checker::{self as checker};
use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::view::Text;
use netsplit_sim::watch::Breach;

/// A client's operation that has begun.
#[derive(Clone, Debug)]
pub(crate) struct OpenOperation {
    pub operation: Operation,
    pub invoked: u64,
    pub intended: u64,
    /// Its invocation in the history and its process there, if it is kept.
    pub(super) record: Option<(usize, u64)>,
}

/// How an operation ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Completion {
    pub event: u64,
    pub time: u64,
    pub outcome: Outcome,
    pub attempts: u32,
}

/// An entry of the event log, not yet in words.
#[derive(Clone, Debug)]
pub(crate) struct LogRecord {
    pub event: u64,
    pub time: u64,
    pub node: u32,
    pub kind: LogEvent,
}

#[derive(Clone, Debug)]
pub(crate) enum LogEvent {
    Note(Text, bool),
    /// Engine's index of the entry, and whether it began.
    Fault(u32, bool),
    NoOp(u32),
    Lost(u32, u8),
    InvariantViolation(Text),
    /// What was asked, of which key, the outcome, and whether by hand.
    Failed(Function, u64, Outcome, bool),
    /// An operation by hand was answered.
    Answered(Operation, Option<u64>),
}

/// A sample: the state of the nodes and of the algorithm's series at one instant.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sample {
    /// Work in service and waiting, by node.
    pub load: Vec<u32>,
    /// The algorithm's series, in its order.
    pub values: Vec<Option<f64>>,
    /// Requests that each server with keys of its own has answered: (node, so far).
    pub requests_served: Vec<(u32, u64)>,
    /// Whether the system was waiting for an operator.
    pub awaits_operator: bool,
    /// In the last sample of a bucket at whose end requests were overdue: the bucket's 99th percentile with them (ms).
    pub p99_with_overdue: Option<f64>,
}

/// An invariant was broken.
#[derive(Clone, Debug)]
pub(crate) struct ViolationRecord {
    pub event: u64,
    pub time: u64,
    pub violation: Breach,
}

/// A node's life began or ended.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LifecycleEvent {
    pub event: u64,
    pub time: u64,
    pub node: u32,
    /// Where it ended: how many writes were lost.
    pub crash_lost_writes: Option<u64>,
}

/// Bands that are in force from a time on.
pub(crate) type ActiveBands = Vec<(&'static str, String, u32)>;

pub(super) fn to_checker_outcome(outcome: Outcome) -> checker::Outcome {
    match outcome {
        Outcome::Ok(value) => checker::Outcome::Ok(value),
        Outcome::Fail(why) => checker::Outcome::Fail(to_checker_cause(why)),
        Outcome::Unknown(why) => checker::Outcome::Unknown(to_checker_cause(why)),
    }
}

/// The checker's name for a cause.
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
