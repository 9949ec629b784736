//! The same scenario over many seeds. A seed's result is a pure function of the scenario and the seed, and
//! results are joined in the order of the seeds, so how many threads there were makes no difference.

mod statistics;

use std::collections::BTreeMap;

use netsplit_scenario::{Problems, Scenario, Seed, View};
use serde::Serialize;

use crate::i18n::text::{self, translate};
use crate::run::experiment::Experiment;
use statistics::compute_spread;

pub use statistics::{
    Histogram, Spread, histogram, metric_names, round_histogram, seeds_by_verdict, spread_of,
};

/// Events between two words about how far a run is.
const SLICE: u64 = 1 << 20;

/// The name of the longest time in which no write succeeded, among a seed's values.
pub const WRITE_OUTAGE: &str = "longest_write_outage_ms";

/// What one seed came to.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SeedResult {
    /// The seed.
    pub seed: u64,
    /// 32 hexadecimal digits.
    pub trace_hash: String,
    /// Events processed.
    pub events: u64,
    /// Numbers by name; one that was not measured (the latency of no operation) is not there.
    pub values: BTreeMap<String, f64>,
    /// What became of each promise ("kept", "broken" …).
    pub verdicts: BTreeMap<String, String>,
    /// The promises that this run speaks against, promised or not.
    pub against: Vec<String>,
}

/// What a sweep came to.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Sweep {
    /// First seed.
    pub from: u64,
    /// The seed after the last.
    pub to: u64,
    /// Numbers, by name.
    pub spreads: BTreeMap<String, Spread>,
    /// Of each promise in how many seeds what became of it.
    pub verdicts: BTreeMap<String, BTreeMap<String, u64>>,
    /// Each seed's result, in order.
    pub seeds: Vec<SeedResult>,
}

/// Runs the scenario with this seed.
///
/// # Errors
/// Every problem of the scenario.
pub fn run_seed(scenario: &Scenario, seed: u64) -> Result<SeedResult, Problems> {
    run_seed_with_progress(scenario, seed, &|_| {})
}

/// The same, and says now and then how much of the run is done, from 0 to 1.
///
/// # Errors
/// Every problem of the scenario.
pub fn run_seed_with_progress(
    scenario: &Scenario,
    seed: u64,
    done: &dyn Fn(f64),
) -> Result<SeedResult, Problems> {
    let mut x = open(scenario, seed)?;
    while !x.advance(x.duration(), SLICE).done {
        done(x.now() as f64 / x.duration() as f64);
    }
    Ok(result(&x, seed))
}

fn open(scenario: &Scenario, seed: u64) -> Result<Experiment, Problems> {
    Experiment::open_for_sweep(&with_seed(scenario, seed))
}

/// The scenario of one of the runs, to open it: what the sweep told of its seed is what it shows.
#[must_use]
pub fn with_seed(scenario: &Scenario, seed: u64) -> Scenario {
    let mut scenario = Scenario { seed: Seed::from_value(seed), ..scenario.clone() };
    scenario.view.leave_moment();
    scenario
}

/// A scenario without what differs from run to run: two sweeps of equal ones are parts of one.
#[must_use]
pub fn without_seed(scenario: &Scenario) -> Scenario {
    Scenario { view: View::default(), ..with_seed(scenario, 0) }
}

/// What a run that is over came to.
fn result(x: &Experiment, seed: u64) -> SeedResult {
    let report = x.report();
    let metrics = &report.metrics;
    let mut values: BTreeMap<String, f64> = BTreeMap::new();
    let mut put = |name: &str, value: f64| {
        if value.is_finite() {
            values.insert(name.to_owned(), value);
        }
    };
    put("operations.ok", metrics.operations.ok as f64);
    put("operations.failed", metrics.operations.failed as f64);
    put("operations.timed_out", metrics.operations.timed_out as f64);
    if let Some(latency) = metrics.latency_ms {
        put("operations.unanswered", latency.unanswered as f64);
    }
    if let Some(outage) = metrics.longest_write_outage {
        put(WRITE_OUTAGE, outage.ms);
    }
    put("goodput_per_s", metrics.goodput_per_s);
    put("throughput_per_s", metrics.throughput_per_s);
    for (name, latency) in
        [("latency_ms", metrics.latency_ms), ("latency_from_intended_ms", metrics.latency_from_intended_ms)]
    {
        let Some(latency) = latency else { continue };
        put(&format!("{name}.mean"), latency.mean);
        put(&format!("{name}.p50"), latency.p50);
        put(&format!("{name}.p90"), latency.p90);
        put(&format!("{name}.p99"), latency.p99);
        put(&format!("{name}.p999"), latency.p999);
        put(&format!("{name}.max"), latency.max);
    }
    for (name, value) in &metrics.own {
        put(name, *value);
    }
    let against = report.verdicts.iter().filter(|verdict| verdict.is_violated());
    let against = against.map(|verdict| verdict.promise.clone()).collect();
    let verdicts = report.verdicts.into_iter().map(|verdict| (verdict.promise, verdict.verdict)).collect();
    SeedResult { seed, trace_hash: report.trace_hash, events: report.events, values, verdicts, against }
}

/// A sweep that is under way, a slice at a time: for a page that must not stand still, on its main thread or in a worker.
/// To stop it, drop it; what is done so far can be read at any time.
pub struct SweepRunner {
    scenario: Scenario,
    next: u64,
    to: u64,
    current: Option<(u64, Experiment)>,
    done: Vec<SeedResult>,
}

impl SweepRunner {
    /// Begins with the seeds from `from` to `to`, which is not among them.
    ///
    /// # Errors
    /// Every problem of the scenario.
    pub fn new(scenario: &Scenario, from: u64, to: u64) -> Result<Self, Problems> {
        let current = (from < to).then(|| open(scenario, from)).transpose()?.map(|x| (from, x));
        let next = from.saturating_add(1).min(to.max(from));
        Ok(Self { scenario: scenario.clone(), next, to, current, done: Vec::new() })
    }

    /// Runs about so many events more; whether all seeds are done.
    pub fn advance(&mut self, budget_events: u64) -> bool {
        let mut left = budget_events;
        while left > 0 {
            let Some((seed, x)) = &mut self.current else { return true };
            let before = x.events();
            if x.advance(x.duration(), left).done {
                self.done.push(result(x, *seed));
                let more = self.next < self.to;
                // The scenario was valid with another seed.
                self.current =
                    more.then(|| open(&self.scenario, self.next).ok().map(|x| (self.next, x))).flatten();
                self.next += u64::from(more);
                left = left.saturating_sub(1);
            } else {
                left = left.saturating_sub(x.events() - before);
            }
        }
        self.current.is_none()
    }

    /// How many seeds are done, and how many there are.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        let done = self.done.len() as u64;
        (done, done + u64::from(self.current.is_some()) + self.to.saturating_sub(self.next))
    }

    /// The results so far, in the order of the seeds.
    #[must_use]
    pub fn results(&self) -> &[SeedResult] {
        &self.done
    }
}

/// What a promise, a model or an invariant of a run is called, by its id: an invariant is no promise, though it may be about
/// the same.
#[must_use]
pub fn check_title(x: &Experiment, id: &str) -> String {
    let label = format!("judge-{}", id.replace('_', "-"));
    if text::has_message(&label) {
        return translate(&label, &[]);
    }
    let promised = x.instance().promises().iter().any(|promise| promise.id == id);
    if promised {
        id.replace('_', " ")
    } else {
        translate("invariant-of", &[("what", text::invariant_name(id))])
    }
}

/// Joins results; they may come in any order.
#[must_use]
pub fn aggregate(mut seeds: Vec<SeedResult>) -> Sweep {
    seeds.sort_by_key(|result| result.seed);
    let mut columns: BTreeMap<String, Vec<f64>> = BTreeMap::new();
    for (name, value) in seeds.iter().flat_map(|result| &result.values) {
        columns.entry(name.clone()).or_default().push(*value);
    }
    let mut verdicts: BTreeMap<String, BTreeMap<String, u64>> = BTreeMap::new();
    for (promise, grade) in seeds.iter().flat_map(|result| &result.verdicts) {
        *verdicts.entry(promise.clone()).or_default().entry(grade.clone()).or_default() += 1;
    }
    Sweep {
        verdicts,
        from: seeds.first().map_or(0, |result| result.seed),
        to: seeds.last().map_or(0, |result| result.seed + 1),
        spreads: columns.into_iter().map(|(name, values)| (name, compute_spread(values))).collect(),
        seeds,
    }
}
