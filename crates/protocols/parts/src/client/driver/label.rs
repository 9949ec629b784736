//! Describes a client's latest outcome, or what it is waiting for, on the stage.

use netsplit_sim::history::{Cause, Conditional, Function, Operation, Outcome};
use netsplit_sim::scene::{Note, Tone};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::Client;
use crate::client::is_manual;
use crate::names::{format_key, format_value, is_readable};
use crate::workload::Arrivals;

/// A busy client always has a request in flight. It counts as waiting only after this long without a result.
const PATIENT_WAIT: Nanos = 150 * MILLISECOND;

impl Client {
    /// Returns the operation that ended last, and its outcome.
    pub fn latest_result(&self) -> Option<(Operation, Outcome)> {
        self.latest_result.map(|(operation, outcome, _)| (operation, outcome))
    }

    /// Returns the oldest operation in flight.
    pub fn oldest_open(&self) -> Option<OpenOperation> {
        self.pending
            .iter()
            .next()
            .map(|(_, pending)| OpenOperation { operation: pending.operation, server: pending.target.0 })
    }

    /// Returns the number of operations in flight whose first attempt has failed, or `None` if the client
    /// never retries.
    pub fn retries_in_flight(&self) -> Option<u64> {
        let retries = self.pending.iter().filter(|(_, pending)| pending.attempt > 0);
        (self.config.workload.retries > 0).then(|| retries.count() as u64)
    }

    /// Returns how far a paced client is behind its schedule. Other clients have no schedule.
    pub fn schedule_backlog(&self, elapsed: Nanos) -> Option<ScheduleBacklog> {
        let lag = elapsed.min(self.stop_time).saturating_sub(self.next_arrival);
        (self.config.workload.arrivals == Arrivals::Paced)
            .then(|| ScheduleBacklog { delay: lag, overdue: (lag as f64 / self.mean_gap) as u64 })
    }

    /// Describes what the client is doing, given the time since it started.
    pub fn activity(&self, elapsed: Nanos) -> Note {
        let waiting_for = self.pending.iter().map(|(_, pending)| pending).find(|pending| {
            let is_slow = pending.attempt > 0 || elapsed >= pending.attempt_started + PATIENT_WAIT;
            let is_stalled = |(_, _, ended): (_, _, Nanos)| is_slow && elapsed >= ended + PATIENT_WAIT;
            is_manual(pending.operation.number) || self.latest_result.is_none_or(is_stalled)
        });
        match (waiting_for, self.latest_result()) {
            (Some(pending), _) => Note::new(describe_open(pending.operation), Tone::Waiting),
            (None, Some((operation, Outcome::Ok(result)))) => self.describe_success(operation, result),
            (None, Some((operation, Outcome::Fail(cause) | Outcome::Unknown(cause)))) => {
                Note::new(describe_failure(operation, cause), Tone::Bad)
            }
            (None, None) => text!("scene-client-idle").into(),
        }
    }

    fn describe_success(&self, operation: Operation, result: Option<u64>) -> Note {
        let (key, value) = (format_key(operation.key), format_value(operation.value));
        let text = match (operation.function, result) {
            (Function::Read, _) if !shows_value(operation) => text!("scene-client-read-key", key = key),
            (Function::Write, _) if !shows_value(operation) => {
                text!("scene-client-wrote-key", key = key)
            }
            (Function::Read, Some(read)) => text!("scene-client-read", key = key, value = format_value(read)),
            // If no client writes, a key stands for data that was there before the run.
            (Function::Read, None)
                if self.config().workload.read_share >= 1.0 && !is_manual(operation.number) =>
            {
                text!("scene-client-read-key", key = key)
            }
            (Function::Read, None) => text!("scene-client-read-nothing", key = key),
            (Function::Cas, Conditional::DECLINED) => {
                return Note::new(text!("scene-client-mismatch"), Tone::Warning);
            }
            (Function::Write | Function::Cas, _) => text!("scene-client-wrote", key = key, value = value),
            (Function::Delete, _) => text!("scene-client-deleted", key = key),
            (Function::Acquire, _) => text!("scene-client-locked"),
            (Function::Release, _) => text!("scene-client-unlocked"),
            (Function::Transfer, Conditional::DECLINED) => {
                return Note::new(text!("scene-client-declined"), Tone::Warning);
            }
            (Function::Transact | Function::Transfer, _) => text!("scene-client-committed"),
            _ => text!("scene-client-answered"),
        };
        Note::new(text, Tone::Good)
    }
}

/// How far a paced client is behind its schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScheduleBacklog {
    pub delay: Nanos,
    /// An estimate of the operations that are overdue.
    pub overdue: u64,
}

/// An operation that a client is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenOperation {
    pub operation: Operation,
    /// The node that it was sent to.
    pub server: u32,
}

/// The workload's generated values mean nothing to a viewer, unless they have readable names.
fn shows_value(operation: Operation) -> bool {
    is_manual(operation.number) || is_readable()
}

fn describe_open(operation: Operation) -> String {
    let key = format_key(operation.key);
    match operation.function {
        Function::Read => text!("scene-client-reading", key = key),
        Function::Write | Function::Cas if !shows_value(operation) => {
            text!("scene-client-writing-key", key = key)
        }
        Function::Write | Function::Cas => {
            text!("scene-client-writing", key = key, value = format_value(operation.value))
        }
        Function::Acquire => text!("scene-client-locking"),
        _ => text!("scene-client-waiting"),
    }
}

fn describe_failure(operation: Operation, cause: Cause) -> String {
    let action = match operation.function {
        Function::Read => "read",
        Function::Write | Function::Cas => "write",
        _ => "request",
    };
    match cause {
        Cause::Timeout => text!("scene-client-timeout", action = action),
        Cause::Overload => text!("scene-client-rejected", action = action),
        _ => text!("scene-client-failed", action = action),
    }
}
