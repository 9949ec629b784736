//! The results of a run of the user's own code: whether it is valid, why not, and how it performed.
//!
//! [`code_results`] presents them as Maelstrom does. The run's ordinary verdicts and findings come
//! from the same checks.

pub(crate) mod explain;
pub(crate) mod statistics;
mod strictness;
pub(crate) mod verdicts;

use std::collections::BTreeMap;

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::run::checker::code::Pace;
use crate::run::code::testbed;
use crate::run::experiment::Experiment;
use verdicts::Judgment;

/// The overall outcome of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Validity {
    /// The run has ended, and every check passed.
    Valid,
    /// A check has failed.
    Invalid,
    /// No check has failed, but not all are decided.
    #[default]
    Unknown,
}

/// The results up to the cursor.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CodeResults {
    /// The workload's name, such as `g-set`.
    pub workload: &'static str,
    pub validity: Validity,
    /// Whether the cursor is at the end of the run.
    pub finished: bool,
    /// A sentence that says why the outcome is [`Validity::Unknown`].
    pub undecided: Option<String>,
    /// The first failure of each kind, earliest first.
    pub failures: Vec<Failure>,
    /// Sentences about mistakes that do not make the run invalid by themselves, such as a loop of errors.
    pub hints: Vec<String>,
    /// The outcomes of all requests.
    pub operations: OperationCounts,
    /// The outcomes by the request's `type`.
    pub operations_by_type: BTreeMap<&'static str, OperationCounts>,
    /// The share of the ended requests that succeeded.
    pub availability: Option<f64>,
    /// The number of messages without a client at either end.
    pub server_messages: u64,
    /// The number of requests, where a poll and its commit count as one, as in Maelstrom.
    pub counted_operations: u64,
    /// `server_messages` divided by `counted_operations`.
    pub messages_per_operation: Option<f64>,
    /// The number of requests that each service received.
    pub service_requests: BTreeMap<&'static str, u64>,
    /// The latency of the successful requests.
    pub latency: Option<Quantiles>,
    /// In `broadcast` and `g-set`, the time from a value's acknowledgment to the last read that lacked it.
    pub stable_latency: Option<Quantiles>,
}

/// A reason why a run is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Failure {
    /// One of [`FAILURE_IDS`](crate::run::checker::code::violation::FAILURE_IDS).
    pub id: &'static str,
    /// The id of the violated promise.
    pub promise: &'static str,
    /// A short heading.
    pub title: String,
    /// A description of the first occurrence.
    pub sentence: String,
    /// If the rule is stricter than Maelstrom's, a sentence that says why Maelstrom may accept the run.
    pub maelstrom_note: Option<String>,
    /// When the failure became certain.
    pub time: Nanos,
    /// The number of the event at that time.
    pub event: u64,
    /// The number of occurrences.
    pub count: u64,
    /// The nodes that failed or gave the wrong answer.
    pub nodes: Vec<String>,
    /// The index for [`Checks::finding`](crate::check::checks::Checks::finding), once
    /// [`Experiment::run_checker`] has caught up. A failed node is an invariant violation instead.
    pub violation: Option<usize>,
}

/// The numbers of requests by outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct OperationCounts {
    /// All requests, which is the sum of the other fields.
    pub invoked: u64,
    /// Those that succeeded.
    pub ok: u64,
    /// Those that definitely had no effect.
    pub failed: u64,
    /// Those that may or may not have taken effect.
    pub unknown: u64,
    /// Those that are still waiting for a reply.
    pub open: u64,
}

/// A distribution of durations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Quantiles {
    pub min: Nanos,
    pub median: Nanos,
    pub p95: Nanos,
    pub p99: Nanos,
    pub max: Nanos,
}

/// The results of the user's code up to the cursor. Returns `None` for any other system.
pub fn code_results(experiment: &Experiment) -> Option<CodeResults> {
    if testbed(experiment).is_some() { on_demand!(part::MAELSTROM, results(experiment)) } else { None }
}

/// The earliest of [`CodeResults::failures`], without the cost of the statistics.
pub(crate) fn first_failure(experiment: &Experiment) -> Option<Failure> {
    Judgment::new(experiment, Pace::Live)?.unexcused().next().cloned()
}

fn results(experiment: &Experiment) -> Option<CodeResults> {
    let judgment = Judgment::new(experiment, Pace::Live)?;
    let failures: Vec<Failure> = judgment.unexcused().cloned().collect();
    let undecided = if failures.is_empty() { judgment.why_undecided(experiment) } else { None };
    let validity = match undecided {
        _ if !failures.is_empty() => Validity::Invalid,
        Some(_) => Validity::Unknown,
        None => Validity::Valid,
    };
    let hints = Vec::from_iter(explain::error_loop(experiment));
    let figures = statistics::measure(experiment, &judgment.checker)?;
    Some(CodeResults { validity, undecided, failures, hints, ..figures })
}
