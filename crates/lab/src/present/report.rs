//! The summary of a run, which `netsplit run --json` prints.
//!
//! It is serialized as JSON, whose keys users rely on. The *cursor* is the current position in the
//! run.

use std::collections::BTreeMap;

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::catalog::declarations::ENGINE_SEMANTICS;
use crate::check::assumptions::describe_unmet_assumption;
use crate::check::grade::Grade;
use crate::check::grader::grader;
use crate::check::promises::{CheckRequest, CheckResult, DEFAULT_STEP_BUDGET, Gist, PropertyKind, Scope};
use crate::check::remedy::Remedy;
use crate::i18n::labels;
use crate::present::design::part_verdicts;
use crate::present::event_log::sentences::{LabelStyle, timeline_entry_label};
use crate::run::design::graded_members;
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::monitors::lost_writes::series_values;
use crate::run::recording::latency::Latency;
use crate::run::recording::metrics::Operations;
use crate::run::recording::write_outage::WriteOutage;
use crate::run::timeline::LeaderHit;

/// The maximum length of [`Verdict::witness`].
const MAX_WITNESS_OPERATIONS: usize = 40;

/// The metrics and verdicts of a run, up to the cursor.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Report {
    /// The scenario's title.
    pub title: String,
    /// The id of the pattern: the family of algorithms, such as "leader_election".
    pub pattern: String,
    /// The algorithm's id.
    pub algorithm: String,
    /// The seed, formatted as in the scenario.
    pub seed: String,
    /// Simulated time.
    pub time_ns: Nanos,
    /// Why the run stopped: "duration" at its end, "until" before its end, or a description of the limit that
    /// it hit, such as "more than 200,000,000 events".
    pub ended: String,
    /// The hash of the trace, as 32 hexadecimal digits.
    pub trace_hash: String,
    /// The number of events processed.
    pub events: u64,
    /// The versions that produced the run.
    pub engine: Engine,
    /// Operation counts, latencies and other measurements.
    pub metrics: Metrics,
    /// The verdicts on the algorithm's declared promises, followed by those on violated invariants. In a
    /// design, the verdicts of its parts come last, with ids such as `db.durable`.
    pub verdicts: Vec<Verdict>,
    /// The labels of the faults that had no effect.
    pub no_effect: Vec<String>,
    /// The faults that targeted `"leader"` while there was a leader.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub leader_faults: Vec<LeaderFault>,
    /// The step that an operator has to take, if the system cannot recover on its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remedy: Option<Remedy>,
}

/// A fault on `"leader"` and the node that it hit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LeaderFault {
    /// The fault's start time.
    pub at_ns: Nanos,
    /// The node that was the leader.
    pub node: String,
    /// A short description of the fault.
    pub label: String,
}

/// The versions needed to reproduce a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Engine {
    /// Always "netsplit".
    pub name: String,
    /// The crate version.
    pub version: String,
    /// The engine's semantics number: the version of its simulated behavior.
    pub semantics: u32,
    /// The algorithm's semantics number.
    pub algorithm_semantics: u32,
}

/// Measurements up to the cursor. Operations that started during the warm-up are excluded.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Metrics {
    /// Operation counts by outcome.
    pub operations: Operations,
    /// Latency measured from the invocation, whatever the outcome, or `None` if no operation has completed or is overdue.
    pub latency_ms: Option<Latency>,
    /// Latency measured from the intended start time, which corrects for coordinated omission.
    pub latency_from_intended_ms: Option<Latency>,
    /// Completed operations per second, whatever their outcome.
    pub throughput_per_s: f64,
    /// Successful operations per second.
    pub goodput_per_s: f64,
    /// The longest time in which writes failed or waited, and none succeeded; absent if no client tried to write.
    #[serde(flatten)]
    pub longest_write_outage: Option<WriteOutage>,
    /// The load of each node that has workers, by node name.
    pub queues: BTreeMap<String, Queue>,
    /// The final value of each series that the algorithm declares, by id.
    #[serde(flatten)]
    pub system_series: BTreeMap<String, f64>,
}

/// The number of jobs in service or waiting at a node.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Queue {
    /// The mean over all samples.
    pub mean: f64,
    /// The maximum over all samples.
    #[serde(rename = "most")]
    pub max: u32,
}

/// The result of checking one promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// The id of the promise, consistency model or invariant, as used in a scenario's `expect`.
    pub promise: String,
    /// The kind of property.
    pub aspect: PropertyKind,
    /// Whether the algorithm promises this property.
    pub promised: bool,
    /// The assumptions that the promise depends on.
    pub assuming: Vec<String>,
    /// The grade. It is [`Grade::NeverPromised`] for every property that is not promised.
    pub verdict: Grade,
    /// The number of violations found, such as stale reads or lost writes.
    pub number: u64,
    /// The time of the first violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_ns: Option<Nanos>,
    /// A description of the checker's findings, or `None` if it would only repeat `sentence`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub found: Option<String>,
    /// The meaning of `found`, if a design words it differently.
    #[serde(skip)]
    pub(super) gist: Option<Gist>,
    /// One sentence for each operation that demonstrates the violation.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub witness: Vec<String>,
    /// A description of the promise.
    pub sentence: String,
    /// Whether the algorithm declares the property. If not, `sentence` is only the property's name.
    #[serde(skip)]
    pub is_declared: bool,
}

impl Verdict {
    /// Returns true if the run violated the property, whether or not it was promised. A violation does not
    /// count if one of the promise's assumptions was broken.
    pub fn is_violated(&self) -> bool {
        self.number > 0 && matches!(self.verdict, Grade::Broken | Grade::NeverPromised)
    }
}

/// Returns the report, and the outcome of each of its verdicts.
pub(crate) fn build_report(experiment: &Experiment, scope: Scope) -> (Report, Vec<Grade>) {
    let metrics = experiment.metrics();
    let operations = metrics.operations();
    let (latency_ms, latency_from_intended_ms) =
        metrics.latency(experiment.tally(), experiment.now(), experiment.overdue_count());
    let seconds = experiment.now().saturating_sub(metrics.warm_up) as f64 / 1e9;
    let rate = |count: u64| if seconds > 0.0 { count as f64 / seconds } else { 0.0 };
    let ended = match experiment.limit().filter(|_| experiment.finished()) {
        Some(limit) => limit,
        None if experiment.now() >= experiment.duration() => "duration",
        None => "until",
    };
    let faults = experiment.faults();
    let mut own_metrics = series_values(experiment);
    own_metrics.extend(grader(experiment).metrics(experiment));
    let mut outcomes = Vec::new();
    let report = Report {
        title: experiment.scenario.title.clone(),
        pattern: experiment.scenario.system.pattern.clone(),
        algorithm: experiment.scenario.system.algorithm.clone(),
        seed: experiment.scenario.seed.to_string(),
        time_ns: experiment.now(),
        ended: ended.to_owned(),
        trace_hash: experiment.trace_hash(),
        events: experiment.events(),
        engine: Engine {
            name: "netsplit".to_owned(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            semantics: ENGINE_SEMANTICS,
            algorithm_semantics: experiment.instance().algorithm().semantics,
        },
        metrics: Metrics {
            throughput_per_s: rate(operations.ok + operations.failed + operations.timed_out),
            goodput_per_s: rate(operations.ok),
            operations,
            latency_ms,
            latency_from_intended_ms,
            longest_write_outage: metrics.write_outages.longest(experiment.now()),
            queues: queues(experiment),
            system_series: own_metrics.into_iter().map(|(id, value)| (id.to_owned(), value)).collect(),
        },
        verdicts: verdicts(experiment, DEFAULT_STEP_BUDGET, scope, &mut outcomes),
        no_effect: faults.into_iter().filter(|fault| fault.no_effect).map(|fault| fault.label).collect(),
        leader_faults: leader_faults(experiment),
        remedy: experiment.checks().remedy(),
    };
    (report, outcomes)
}

fn leader_faults(experiment: &Experiment) -> Vec<LeaderFault> {
    let hits = experiment.timeline.leader_hits.iter().map(|LeaderHit { entry, node }| LeaderFault {
        at_ns: experiment.timeline.entries[*entry].at,
        node: experiment.node_name(node.0),
        label: timeline_entry_label(experiment, *entry as u32, LabelStyle::Notation),
    });
    hits.filter(|hit| hit.at_ns <= experiment.now()).collect()
}

fn queues(experiment: &Experiment) -> BTreeMap<String, Queue> {
    let samples =
        experiment.recorder.samples_between(experiment.scenario.workload.warm_up.0, experiment.now());
    let core = experiment.simulation.core();
    let has_workers =
        |id: &usize| core.meta[*id].workers > 0 && !core.nodes[*id].absent && !samples.is_empty();
    (0..core.meta.len())
        .filter(has_workers)
        .map(|id| {
            let loads = samples.iter().filter_map(|sample| sample.load.get(id).copied());
            let (sum, max) = loads.fold((0u64, 0), |(sum, max), load| (sum + u64::from(load), max.max(load)));
            (experiment.node_name(id as u32), Queue { mean: sum as f64 / samples.len() as f64, max })
        })
        .collect()
}

/// Converts a check result for the report, preferring the algorithm's own wording of the promise.
fn to_verdict(experiment: &Experiment, mut result: CheckResult) -> Verdict {
    if let Some(unmet) = describe_unmet_assumption(experiment, &result) {
        result.sentence = format!("{}. {unmet}", result.sentence.trim_end_matches('.'));
    }
    let promises = experiment.instance().promises();
    let declared = promises.iter().find(|promise| promise.id == result.id);
    let promise_text = declared.map(|promise| labels::promise(experiment.instance().algorithm(), promise));
    Verdict {
        // A property that was never promised is not reported as kept, even if the run did not violate it.
        verdict: if result.promised { result.grade } else { Grade::NeverPromised },
        sentence: promise_text.clone().unwrap_or_else(|| result.title.clone()),
        witness: result
            .operations
            .iter()
            .take(MAX_WITNESS_OPERATIONS)
            .map(|invoke| grader(experiment).describe_operation(experiment, *invoke))
            .collect(),
        found: (promise_text.as_ref() != Some(&result.sentence)).then_some(result.sentence),
        promise: result.id,
        is_declared: declared.is_some(),
        gist: result.gist,
        aspect: result.aspect,
        promised: result.promised,
        assuming: result.assuming,
        number: result.number,
        first_ns: result.first.map(|EventMark { time, .. }| time),
    }
}

/// Grades the run, and appends the outcome of each verdict to `outcomes`.
pub(super) fn verdicts(
    experiment: &Experiment,
    steps: u64,
    scope: Scope,
    outcomes: &mut Vec<Grade>,
) -> Vec<Verdict> {
    let results =
        grader(experiment).results(experiment, CheckRequest { step_budget: steps, scope, only_id: None });
    outcomes.extend(results.iter().map(|result| result.grade));
    let mut verdicts: Vec<Verdict> =
        results.into_iter().map(|result| to_verdict(experiment, result)).collect();
    for name in graded_members(experiment) {
        verdicts.extend(on_demand!(part::DESIGN, part_verdicts(experiment, name, steps, scope, outcomes)));
    }
    verdicts
}

/// Runs every applicable check up to the cursor, with a search budget of `steps`. This is slower than
/// [`Experiment::report`], which checks only the declared promises.
pub fn all_verdicts(experiment: &Experiment, steps: u64) -> Vec<Verdict> {
    verdicts(experiment, steps, Scope::AllModels, &mut Vec::new())
}

/// Like [`Experiment::report`], but with the verdicts of [`all_verdicts`].
pub fn full_report(experiment: &Experiment) -> Report {
    full_report_with_outcomes(experiment).0
}

/// Like [`full_report`], and also returns the *outcome* of each verdict: the grade that its check gave.
///
/// The two differ for a property that is not promised. Its verdict is always [`Grade::NeverPromised`], but its outcome is
/// [`Grade::Kept`] or [`Grade::Undecided`] unless the run violated it.
pub fn full_report_with_outcomes(experiment: &Experiment) -> (Report, Vec<Grade>) {
    build_report(experiment, Scope::AllModels)
}
