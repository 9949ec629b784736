//! Runs one scenario with many seeds and summarizes the results.
//!
//! [`run_seed`] runs one seed and [`aggregate`] combines the results, so the caller decides how to
//! parallelize. Each result depends only on the scenario and the seed, and results are combined in seed
//! order, so the number of threads makes no difference. [`SweepRunner`] is for callers that must not block.

mod design;
mod rates;
mod statistics;
mod variation;

use std::collections::BTreeMap;
use std::ops::Range;

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::design::Objective;
use netsplit_scenario::{Problems, Scenario, Seed};
use serde::Serialize;

use crate::catalog::declarations::capabilities_of;
use crate::check::design::part_check_title;
use crate::check::grade::Grade;
use crate::check::promises::{DEFAULT_STEP_BUDGET, Scope, check_one};
use crate::i18n::labels;
use crate::i18n::text::{self, translate};
use crate::present::report::{Report, build_report};
use crate::run::design::part_of_check;
use crate::run::experiment::pacing::WorkLimit;
use crate::run::experiment::statistics::latency_by_outcome;
use crate::run::experiment::{Experiment, Options};
use crate::run::setup::part_name;

pub use design::EndpointMetric;
pub(crate) use design::measure_endpoints;
pub use rates::{Rate, is_sample_count, rate_of};
pub use statistics::{
    ConfidenceInterval, Histogram, Spread, metric_names, round_histogram, seeds_by_outcome, spread_of,
};
pub use variation::{parse_value, split_values, variant, with_settings};

const EVENTS_PER_PROGRESS_REPORT: u64 = 1 << 20;

/// The key in [`SeedResult::values`] for the longest period in which no write succeeded.
pub const WRITE_OUTAGE: &str = "longest_write_outage_ms";

/// The result of running one seed.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SeedResult {
    /// The seed of this run.
    pub seed: u64,
    /// The hash of the run's trace, as 32 hexadecimal digits.
    pub trace_hash: String,
    /// The number of events processed.
    pub events: u64,
    /// The metrics, by name. Undefined ones are omitted, such as the latency of a run without operations.
    pub values: BTreeMap<String, f64>,
    /// Each promise's grade, by promise id.
    pub verdicts: BTreeMap<String, Grade>,
    /// The ids of the properties that the run violated, whether or not the system promises them.
    #[serde(rename = "against")]
    pub violated: Vec<String>,
}

impl SeedResult {
    /// A property's [outcome](crate::present::report::full_report_with_outcomes). Returns `None` if the run has no such property,
    /// or if the result only says that it is not promised and that no violation was found.
    pub fn outcome(&self, id: &str) -> Option<Grade> {
        let grade = *self.verdicts.get(id)?;
        (grade != Grade::NeverPromised || self.violated.iter().any(|other| other == id)).then_some(grade)
    }

    /// Whether the run violated a property. Unlike `violated`, this includes violations after an assumption broke.
    pub fn violates(&self, id: &str) -> bool {
        self.outcome(id).is_some_and(Grade::is_violation)
    }

    /// Whether the run [violates](Self::violates) any property.
    pub fn has_violation(&self) -> bool {
        self.verdicts.keys().any(|id| self.violates(id))
    }
}

/// The combined results of a sweep.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Sweep {
    /// The first seed.
    pub from: u64,
    /// One past the last seed.
    pub to: u64,
    /// The distribution of each metric, by name.
    pub spreads: BTreeMap<String, Spread>,
    /// The number of seeds, by promise id and then by grade.
    pub verdicts: BTreeMap<String, BTreeMap<Grade, u64>>,
    /// The individual results, sorted by seed.
    pub seeds: Vec<SeedResult>,
}

/// Runs the scenario to its end with the given seed.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn run_seed(scenario: &Scenario, seed: u64) -> Result<SeedResult, Problems> {
    run_seed_with_progress(scenario, seed, &|_| {})
}

/// Like [`run_seed`], but periodically calls `on_progress` with the fraction completed, from 0 to 1.
///
/// # Errors
/// Returns all validation problems if the scenario is invalid.
pub fn run_seed_with_progress(
    scenario: &Scenario,
    seed: u64,
    on_progress: &dyn Fn(f64),
) -> Result<SeedResult, Problems> {
    let mut experiment = open_seed(scenario, seed)?;
    while !experiment.advance(experiment.duration(), EVENTS_PER_PROGRESS_REPORT).done {
        on_progress(experiment.now() as f64 / experiment.duration() as f64);
    }
    Ok(seed_result(&experiment, seed))
}

fn open_seed(scenario: &Scenario, seed: u64) -> Result<Experiment, Problems> {
    Experiment::open_with(&with_seed(scenario, seed), Options::SWEEP)
}

/// The scenario that a sweep runs for this seed. Opening it reproduces that run exactly.
pub fn with_seed(scenario: &Scenario, seed: u64) -> Scenario {
    let mut scenario = Scenario { seed: Seed::from_value(seed), ..scenario.clone() };
    scenario.view.clear_cursor();
    scenario
}

/// Resets the seed and the view. If two scenarios are equal after that, their sweeps can be combined.
pub fn without_seed(scenario: &Scenario) -> Scenario {
    Scenario { view: scenario.view.cleared(), ..with_seed(scenario, 0) }
}

/// Extracts the metrics and verdicts of a finished run.
fn seed_result(experiment: &Experiment, seed: u64) -> SeedResult {
    let (report, outcomes) = build_report(experiment, Scope::Declared);
    let metrics = &report.metrics;
    let mut values: BTreeMap<String, f64> = BTreeMap::new();
    let mut record = |name: &str, value: f64| {
        if value.is_finite() {
            values.insert(name.to_owned(), value);
        }
    };
    let capabilities = capabilities_of(experiment.document());
    let has_clients = capabilities.accepts_clients;
    if has_clients {
        record_request_metrics(&report, &mut record);
        for (name, value) in latency_by_outcome(experiment).percentiles() {
            if let Some(value) = value {
                record(name, value);
            }
        }
    }
    if let missed @ 1.. = experiment.timeline.faults_without_leader() {
        record("faults_without_leader", missed as f64);
    }
    for (name, value) in &metrics.system_series {
        record(name, *value);
    }
    for (metric, value) in measure_endpoints(experiment) {
        if let Some(value) = value {
            record(&metric.id(), value);
        }
    }
    let mut verdicts = BTreeMap::new();
    let mut violated = Vec::new();
    let mut record_grade = |id: &String, outcome: Grade, reported: Grade| {
        verdicts.insert(id.clone(), reported);
        if matches!(outcome, Grade::Broken | Grade::NeverPromised) {
            violated.push(id.clone());
        }
    };
    let expected = &experiment.document().expect;
    for (verdict, outcome) in report.verdicts.iter().zip(outcomes) {
        // If a system checks the properties that it does not guarantee, its sweep counts the runs in which they held.
        // So does that of a system without clients, whose few properties are the main result.
        let is_end_to_end = capabilities.checks_every_property && !verdict.promise.contains('.');
        // "Not guaranteed" must not hide a suspected violation, or an expectation that could not be checked.
        let is_in_doubt =
            outcome == Grade::Undecided && (verdict.number > 0 || expected.contains(&verdict.promise));
        let reports_outcome = is_end_to_end || !has_clients || is_in_doubt;
        record_grade(&verdict.promise, outcome, if reports_outcome { outcome } else { verdict.verdict });
    }
    // A scenario can expect a consistency model that the system does not mention with these settings.
    for id in expected.iter().filter(|id| report.verdicts.iter().all(|verdict| verdict.promise != **id)) {
        if let Some(result) = check_one(experiment, id, DEFAULT_STEP_BUDGET) {
            record_grade(id, result.grade, result.grade);
        }
    }
    SeedResult { seed, trace_hash: report.trace_hash, events: report.events, values, verdicts, violated }
}

fn record_request_metrics(report: &Report, record: &mut dyn FnMut(&str, f64)) {
    let metrics = &report.metrics;
    record("operations.ok", metrics.operations.ok as f64);
    record("operations.failed", metrics.operations.failed as f64);
    record("operations.timed_out", metrics.operations.timed_out as f64);
    if let Some(latency) = metrics.latency_ms {
        record("operations.unanswered", latency.unanswered as f64);
    }
    if let Some(outage) = metrics.longest_write_outage {
        record(WRITE_OUTAGE, outage.ms);
    }
    record("goodput_per_s", metrics.goodput_per_s);
    record("throughput_per_s", metrics.throughput_per_s);
    for (name, latency) in
        [("latency_ms", metrics.latency_ms), ("latency_from_intended_ms", metrics.latency_from_intended_ms)]
    {
        let Some(latency) = latency else { continue };
        record(&format!("{name}.mean"), latency.mean);
        record(&format!("{name}.p50"), latency.p50);
        record(&format!("{name}.p90"), latency.p90);
        record(&format!("{name}.p99"), latency.p99);
        record(&format!("{name}.p999"), latency.p999);
        record(&format!("{name}.max"), latency.max);
    }
}

/// Runs a sweep incrementally, so that a web page or worker stays responsive.
///
/// Partial results are available at any time. Drop the runner to cancel the sweep.
pub struct SweepRunner {
    scenario: Scenario,
    /// The seeds that have not started yet.
    pending_seeds: Range<u64>,
    /// The seed that is running, and its experiment.
    current: Option<(u64, Experiment)>,
    results: Vec<SeedResult>,
}

impl SweepRunner {
    /// Starts a sweep over the seeds `from..to`.
    ///
    /// # Errors
    /// Returns all validation problems if the scenario is invalid.
    pub fn new(scenario: &Scenario, from: u64, to: u64) -> Result<Self, Problems> {
        scenario.system.refuse_recording()?;
        let mut pending_seeds = from..to;
        let current = match pending_seeds.next() {
            Some(seed) => Some((seed, open_seed(scenario, seed)?)),
            None => None,
        };
        Ok(Self { scenario: scenario.clone(), pending_seeds, current, results: Vec::new() })
    }

    /// Simulates about `event_budget` more events. Returns `true` once all seeds are done.
    pub fn advance(&mut self, event_budget: u64) -> bool {
        let mut remaining = event_budget;
        let work_limit = WorkLimit::for_budget(event_budget);
        while remaining > 0 && !work_limit.is_exceeded() {
            let Some((seed, experiment)) = &mut self.current else { return true };
            let events_before = experiment.events();
            if experiment.advance(experiment.duration(), remaining).done {
                self.results.push(seed_result(experiment, *seed));
                // Opening should not fail, because `new` has validated the scenario with another seed.
                let next_seed = self.pending_seeds.next();
                self.current = next_seed.and_then(|seed| Some((seed, open_seed(&self.scenario, seed).ok()?)));
                // Charge one event for a finished seed, so that very short runs also use up the budget.
                remaining -= 1;
            } else {
                remaining = remaining.saturating_sub(experiment.events() - events_before);
            }
        }
        self.current.is_none()
    }

    /// The results so far, in seed order.
    pub fn results(&self) -> &[SeedResult] {
        &self.results
    }
}

/// The display name for an id in [`SeedResult::verdicts`]. Invariants are labeled as such, because an
/// invariant and a promise can have similar names.
pub fn check_title(experiment: &Experiment, id: &str) -> String {
    check_name(experiment, id).unwrap_or_else(|| id.replace('_', " "))
}

/// Like [`check_title`], but returns `None` for a promise that has no name of its own.
pub(crate) fn check_name(experiment: &Experiment, id: &str) -> Option<String> {
    if Objective::is_id(id) {
        return Some(check_one(experiment, id, 0).map_or_else(|| id.to_owned(), |result| result.title));
    }
    if let Some((part, own_id)) = part_of_check(experiment, id, 0) {
        let name = check_name(&part, own_id);
        return Some(on_demand!(part::DESIGN, part_check_title(experiment, part_name(id), own_id, name)));
    }
    labels::property(id).or_else(|| {
        let is_promise = experiment.instance().promises().iter().any(|promise| promise.id == id);
        (!is_promise).then(|| translate("invariant-of", &[("what", text::invariant_name(id))]))
    })
}

/// Combines the results of individual seeds, which may be in any order.
pub fn aggregate(mut seeds: Vec<SeedResult>) -> Sweep {
    seeds.sort_by_key(|result| result.seed);
    let spread = |name: String| spread_of(&seeds, &name).map(|spread| (name, spread));
    let mut verdicts: BTreeMap<String, BTreeMap<Grade, u64>> = BTreeMap::new();
    for (promise, grade) in seeds.iter().flat_map(|result| &result.verdicts) {
        *verdicts.entry(promise.clone()).or_default().entry(*grade).or_default() += 1;
    }
    Sweep {
        verdicts,
        from: seeds.first().map_or(0, |result| result.seed),
        to: seeds.last().map_or(0, |result| result.seed + 1),
        spreads: metric_names(&seeds).into_iter().filter_map(spread).collect(),
        seeds,
    }
}
