//! Simulates one run of an exercise, and keeps the facts that goals depend on.

use std::collections::BTreeMap;

use netsplit_interpreter::{CrashKind, work_done};
use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::Scenario;
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use super::offsets::find_stale_offset;
use super::{Exercise, Measure, load_failure};
use crate::check::code::explain::error_loop;
use crate::check::code::{CodeResults, Validity, code_results};
use crate::i18n::numbers::format_count;
use crate::i18n::text::translate;
use crate::present::code;
use crate::run::experiment::{Experiment, Options};

/// The events that a run may take per node and simulated second, on average. This ends a message storm early. Unlike
/// a timeout, it gives the same grade on every machine.
const EVENTS_PER_NODE_SECOND: f64 = 500.0;
/// The events that a run may take in addition, per node and client request.
const EVENTS_PER_NODE_REQUEST: f64 = 20.0;
/// The interpreter's [work](work_done) that a run may take per allowed event. A small message takes about 30.
const WORK_PER_EVENT: u64 = 100;
const MIN_EVENTS_BETWEEN_CHECKS: u64 = 256;
/// Bounds the search for a linearization in each check before the end of the run.
const CHECKER_STEPS: u64 = 100_000;
const HOST_FAILURE: &str = "host";

/// The reason why a run does not meet a goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunFailure {
    /// One of [`FAILURE_IDS`](crate::run::checker::code::violation::FAILURE_IDS), or `missed_mark`, `not_measured`,
    /// `forbidden_service`, `stale_offset`, `too_many_events`, `too_slow`, `undecided`, `not_started` or `host`.
    pub id: String,
    /// An explanation for the student. It may quote the student's output.
    pub text: String,
    /// The simulated time of the failure, if it has one.
    pub time: Option<Nanos>,
}

impl RunFailure {
    pub(super) fn new(id: &str, args: &[(&str, String)]) -> Self {
        let mut text = translate(&format!("exercise-failure-{id}"), args);
        // The sentence around an error has its own period, even if the error is a question.
        if text.ends_with("?.") || text.ends_with("!.") {
            text.pop();
        }
        Self { id: id.to_owned(), text, time: None }
    }

    /// Appends a sentence about the likely cause.
    pub(super) fn with_hint(mut self, hint: Option<&str>) -> Self {
        if let Some(hint) = hint {
            self.text = format!("{} {hint}", self.text);
        }
        self
    }
}

/// The outcome of one run, as input for [`Exercise::grade`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RunResult {
    /// The earliest failure.
    failure: Option<RunFailure>,
    /// A failure that counts only in a run with `fresh_offsets`.
    stale_offset: Option<RunFailure>,
    /// The measured values, by the measure's id.
    values: BTreeMap<String, f64>,
    /// The services that received a request.
    used_services: Vec<String>,
    /// A mistake that may explain a poor value.
    pub(super) hint: Option<String>,
    #[serde(default)]
    could_not_run: bool,
    /// Why the run cannot show that a goal is met, even if it has no failure.
    pub(super) untested: Option<RunFailure>,
}

impl RunResult {
    /// Records why one of the run's faults was not applied, if there is such a reason.
    #[must_use]
    pub fn with_untested_fault(self, reason: Option<String>) -> Self {
        Self { untested: reason.map(|reason| RunFailure::new("undecided", &[("reason", reason)])), ..self }
    }

    /// Whether the program failed before it got a request, or needs something that the interpreter lacks. Such a run
    /// does not show whether the algorithm is correct.
    pub fn could_not_run(&self) -> bool {
        self.could_not_run
    }

    /// Says why this computer could not finish the run, if it could not. Such a result must not become a grade.
    pub fn host_failure(&self) -> Option<&RunFailure> {
        self.failure.as_ref().filter(|failure| failure.id == HOST_FAILURE)
    }

    fn failed(failure: RunFailure) -> Self {
        Self {
            failure: Some(failure),
            stale_offset: None,
            values: BTreeMap::new(),
            used_services: Vec::new(),
            hint: None,
            could_not_run: false,
            untested: None,
        }
    }

    fn not_started(reason: String) -> Self {
        Self { could_not_run: true, ..Self::failed(RunFailure::new("not_started", &[("reason", reason)])) }
    }

    fn new(experiment: &Experiment, results: &CodeResults) -> Self {
        let crashes = code::crashes(experiment);
        if let Some(crash) = crashes.iter().find(|crash| crash.kind == CrashKind::Host) {
            let failure = RunFailure::new(HOST_FAILURE, &[("reason", crash.message.clone())]);
            return Self { could_not_run: true, ..Self::failed(failure) };
        }
        let load_crash = crashes.first().filter(|crash| {
            results.operations.invoked == 0
                || matches!(crash.kind, CrashKind::Syntax | CrashKind::NeedsNode(_))
        });
        let failure = results.failures.first().map(|failure| RunFailure {
            id: failure.id.to_owned(),
            text: match load_crash {
                Some(crash) if failure.id == "node_crashed" => load_failure::explain(crash),
                _ => failure.sentence.clone(),
            },
            time: Some(failure.time),
        });
        let undecided =
            || RunFailure::new("undecided", &[("reason", results.undecided.clone().unwrap_or_default())]);
        let value = |measure: &Measure| Some((measure.id().to_owned(), measure.value_in(results)?));
        let used_services = results.service_requests.iter().filter(|(_, requests)| **requests > 0);
        let is_silent =
            results.operations.ok == 0 && failure.as_ref().is_some_and(|failure| failure.id == "no_init");
        Self {
            failure: failure.or_else(|| (results.validity != Validity::Valid).then(undecided)),
            stale_offset: on_demand!(part::MAELSTROM, find_stale_offset(experiment)),
            values: Measure::ALL.iter().filter_map(value).collect(),
            used_services: used_services.map(|(name, _)| (*name).to_owned()).collect(),
            hint: results.hints.first().cloned(),
            could_not_run: is_silent || load_crash.is_some(),
            untested: None,
        }
    }

    pub(super) fn failure(&self, exercise: &Exercise, run: usize) -> Option<RunFailure> {
        let needs_fresh_offsets = exercise.runs.get(run).is_some_and(|run| run.fresh_offsets);
        match self.used_services.iter().find(|service| !exercise.services.contains(service)) {
            Some(service) => Some(RunFailure::new("forbidden_service", &[("service", service.clone())])),
            None if needs_fresh_offsets => self.failure.clone().or_else(|| self.stale_offset.clone()),
            None => self.failure.clone(),
        }
    }

    pub(super) fn value(&self, measure: Measure) -> Option<f64> {
        self.values.get(measure.id()).copied()
    }
}

/// A run that is evaluated in slices, so that a frontend can stay responsive.
pub struct Evaluation {
    /// The run, or the reason why it could not start.
    experiment: Result<Experiment, String>,
    event_limit: u64,
    /// The interpreter's work for this run so far.
    work: u64,
    /// The event after which the history is next checked for failures.
    next_check_event: u64,
}

impl Evaluation {
    /// Opens the scenario of a [`Run`](super::Run).
    pub fn new(scenario: &Scenario) -> Self {
        let experiment =
            Experiment::open_with(scenario, Options::SWEEP).map_err(|problems| problems.to_string());
        Self {
            experiment,
            event_limit: event_limit(scenario),
            work: 0,
            next_check_event: MIN_EVENTS_BETWEEN_CHECKS,
        }
    }

    /// Simulates up to `max_events` events, and returns the result once it is known. The result does not depend on
    /// the size of the slices.
    pub fn step(&mut self, max_events: u64) -> Option<RunResult> {
        let experiment = match &mut self.experiment {
            Ok(experiment) => experiment,
            Err(reason) => return Some(RunResult::not_started(reason.clone())),
        };
        let slice_end = self.work.saturating_add(max_events.saturating_mul(WORK_PER_EVENT));
        for _ in 0..max_events {
            // A step never replays earlier events, so the work that it adds is the same on every machine.
            let work_before = work_done();
            let has_ended = !experiment.step();
            self.work += work_done() - work_before;
            // One error in the code fails the run, so do not wait for the same endless loop on every node.
            if has_ended || code::crash_count(experiment) > 0 {
                return Some(match code_results(experiment) {
                    Some(results) => RunResult::new(experiment, &results),
                    None => RunResult::not_started(translate("exercise-no-code", &[])),
                });
            }
            // Wrong code often goes on to cause a message storm, which would hide the first failure.
            if experiment.events() >= self.next_check_event {
                self.next_check_event += MIN_EVENTS_BETWEEN_CHECKS.max(self.next_check_event / 4);
                experiment.run_checker(CHECKER_STEPS);
                if let Some(results) = code_results(experiment)
                    && results.validity == Validity::Invalid
                {
                    return Some(RunResult::new(experiment, &results));
                }
            }
            let failure = if experiment.events() >= self.event_limit {
                RunFailure::new("too_many_events", &[("limit", format_count(self.event_limit))])
            } else if self.work / WORK_PER_EVENT >= self.event_limit {
                RunFailure::new("too_slow", &[])
            } else if self.work >= slice_end {
                break;
            } else {
                continue;
            };
            let failure = failure.with_hint(error_loop(experiment).as_deref());
            return Some(RunResult::failed(RunFailure { time: Some(experiment.now()), ..failure }));
        }
        None
    }
}

fn event_limit(scenario: &Scenario) -> u64 {
    let requests = scenario.workload.rate * scenario.workload.stop.unwrap_or(scenario.duration).as_secs_f64();
    let per_node =
        scenario.duration.as_secs_f64() * EVENTS_PER_NODE_SECOND + requests * EVENTS_PER_NODE_REQUEST;
    (f64::from(scenario.system.nodes.unwrap_or(1)) * per_node) as u64
}

/// Simulates the scenario of a [`Run`](super::Run) until its result is known.
pub fn evaluate(scenario: &Scenario) -> RunResult {
    let mut evaluation = Evaluation::new(scenario);
    loop {
        if let Some(result) = evaluation.step(u64::MAX) {
            return result;
        }
    }
}
