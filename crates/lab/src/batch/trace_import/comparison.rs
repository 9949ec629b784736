//! Compares the traced server spans with the simulated ones. Both include the wait for a worker, but not the network.

use netsplit_scenario::Problems;
use netsplit_scenario::design::Origin;
use netsplit_sim::time::Nanos;
use netsplit_traces::{Import, MeasuredEndpoint, Setting};
use serde::{Deserialize, Serialize};

use super::{Report, name_list};
use crate::i18n::text::translate;
use crate::run::design::SpanKind;
use crate::run::experiment::{Experiment, Options};

/// The time between two collections of spans. A run without traces keeps only its last second.
const SLICE: Nanos = 500_000_000;
const EVENTS_PER_CALL: u64 = 20_000;
/// The number of calls below which chance alone often moves a p99 by more than the tolerance.
const CALLS_FOR_P99: usize = 5000;
/// The number of simulated calls below which the run itself is the likeliest reason for a difference.
const SPARSE_RUN_CALLS: usize = 300;

/// The latency of one endpoint.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EndpointRow {
    /// The service's name in the design.
    pub part: String,
    /// The endpoint's name, or `None` for a consumer.
    pub name: Option<String>,
    /// The number of traced calls.
    pub calls: usize,
    /// The number of those that failed.
    pub errors: usize,
    /// The latency in the traces.
    pub measured: Percentiles,
    /// The latency in the run. It is `None` until the run ends, and if no call succeeded.
    pub simulated: Option<Percentiles>,
}

/// The latency of successful calls.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Percentiles {
    /// The median.
    pub p50_ms: f64,
    /// The 99th percentile.
    pub p99_ms: f64,
}

/// How well the simulation matches the traces.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Verdict {
    /// Whether every endpoint matches.
    pub is_match: bool,
    /// A headline, such as "5 of 7 endpoints match within 5%".
    pub headline: String,
    /// Sentences that say what differs, and what to try.
    pub detail: String,
}

impl EndpointRow {
    pub(super) fn new(endpoint: &MeasuredEndpoint) -> Self {
        let MeasuredEndpoint { part, name, calls, errors, p50, p99, .. } = endpoint.clone();
        let [p50_ms, p99_ms] = [p50, p99].map(|time| time.nanos() as f64 / 1e6);
        Self { part, name, calls, errors, measured: Percentiles { p50_ms, p99_ms }, simulated: None }
    }

    /// Returns the whole percentages by which the simulated p50 and p99 exceed the measured ones.
    pub fn differences(&self) -> Option<[i32; 2]> {
        // Traces have a resolution of a microsecond.
        let percent =
            |simulated: f64, measured: f64| (100.0 * simulated / measured.max(0.001) - 100.0).round() as i32;
        self.simulated
            .map(|it| [percent(it.p50_ms, self.measured.p50_ms), percent(it.p99_ms, self.measured.p99_ms)])
    }

    /// Returns whether both differences are within [`Origin::TOLERANCE_PERCENT`].
    fn is_match(&self) -> bool {
        self.mismatch().is_none()
    }

    fn mismatch(&self) -> Option<Mismatch> {
        let Some([p50, p99]) = self.differences() else { return Some(Mismatch::NoCalls) };
        if p99.unsigned_abs() > Origin::TOLERANCE_PERCENT {
            return Some(if p99 < 0 { Mismatch::LowTail } else { Mismatch::HighTail });
        }
        (p50.unsigned_abs() > Origin::TOLERANCE_PERCENT).then_some(Mismatch::Median)
    }

    fn label(&self, all: &[Self]) -> String {
        match &self.name {
            Some(name) if all.iter().filter(|other| other.name == self.name).count() == 1 => name.clone(),
            Some(name) => format!("{name} ({})", self.part),
            None => self.part.clone(),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Mismatch {
    LowTail,
    HighTail,
    Median,
    NoCalls,
}

pub(super) struct Simulation {
    experiment: Experiment,
    /// One entry for each row of the report.
    samples: Vec<Samples>,
    collected_until: u64,
}

struct Samples {
    part: Option<usize>,
    endpoint: Option<String>,
    latencies: Vec<u64>,
    failures: usize,
}

impl Simulation {
    pub(super) fn start(import: &Import) -> Result<Self, Problems> {
        let experiment = Experiment::open_with(&import.scenario, Options::SWEEP)?;
        let parts = &experiment.document().design().unwrap_or_default().parts;
        let samples = import.endpoints.iter().map(|endpoint| Samples {
            part: parts.iter().position(|part| part.name == endpoint.part),
            endpoint: endpoint.name.clone(),
            latencies: Vec::new(),
            failures: 0,
        });
        Ok(Self { samples: samples.collect(), experiment, collected_until: 0 })
    }

    /// Returns whether the run has ended.
    pub(super) fn advance(&mut self) -> bool {
        if !self.experiment.advance(self.collected_until + SLICE, EVENTS_PER_CALL).done {
            return false;
        }
        let Some(run) = self.experiment.design() else { return true };
        let spans = run.ended_spans().take_while(|span| span.end > self.collected_until);
        for span in spans.filter(|span| span.kind == SpanKind::Serve && span.start >= run.design().warm_up) {
            let mut of_part = self.samples.iter_mut().filter(|it| it.part == Some(span.part.into()));
            match of_part.find(|it| it.endpoint.is_none() || it.endpoint.as_deref() == run.endpoint_of(span))
            {
                Some(samples) if span.ending.is_failure() => samples.failures += 1,
                Some(samples) => samples.latencies.push(span.end - span.start),
                None => {}
            }
        }
        self.collected_until += SLICE;
        self.collected_until >= self.experiment.duration()
    }

    pub(super) fn complete(self, report: &mut Report) {
        let mut has_failures = false;
        let mut is_run_sparse = true;
        for (row, Samples { mut latencies, failures, .. }) in report.endpoints.iter_mut().zip(self.samples) {
            latencies.sort_unstable();
            let at = |percent: usize| latencies[(latencies.len() * percent).div_ceil(100) - 1] as f64 / 1e6;
            row.simulated = (!latencies.is_empty()).then(|| Percentiles { p50_ms: at(50), p99_ms: at(99) });
            // Failures matter if there is more than one for every 50 successes.
            has_failures |= failures * 50 > latencies.len();
            is_run_sparse &= row.is_match() || latencies.len() < row.calls.min(SPARSE_RUN_CALLS);
        }
        let rows = &report.endpoints;
        let matched = rows.iter().filter(|row| row.is_match()).count();
        let counts =
            [("count", matched), ("all", rows.len()), ("percent", Origin::TOLERANCE_PERCENT as usize)];
        let id = if rows.len() == 1 { "traces-match-single" } else { "traces-match" };
        let headline = translate(id, &counts.map(|(name, count)| (name, count.to_string())));
        let detail = [mismatches(rows), vec![advice(report, has_failures, is_run_sparse)]].concat().join(" ");
        report.verdict = Some(Verdict { is_match: matched == rows.len(), headline, detail });

        let mut origin = report.scenario.imported.as_deref().cloned().unwrap_or_default();
        origin.endpoints = Some(rows.len() as u64);
        origin.matched = Some(matched as u64);
        report.scenario.imported = Some(origin.into());
    }
}

fn mismatches(rows: &[EndpointRow]) -> Vec<String> {
    let sentence = |(kind, id)| {
        let names: Vec<String> =
            rows.iter().filter(|row| row.mismatch() == Some(kind)).map(|row| row.label(rows)).collect();
        (!names.is_empty()).then(|| translate(id, &[("names", name_list(&names))]))
    };
    let kinds = [
        (Mismatch::LowTail, "traces-match-low"),
        (Mismatch::HighTail, "traces-match-high"),
        (Mismatch::Median, "traces-match-median"),
        (Mismatch::NoCalls, "traces-match-no-calls"),
    ];
    kinds.into_iter().filter_map(sentence).collect()
}

/// Names the likeliest reason for the differences.
fn advice(report: &Report, has_failures: bool, is_run_sparse: bool) -> String {
    let misses = || report.endpoints.iter().filter(|row| !row.is_match());
    let is_other_rate =
        report.questions.iter().any(|it| it.setting == Setting::Rate.id() && it.value != it.guess);
    // Chance does not move the median of many calls this far.
    let is_far =
        misses().any(|row| row.calls >= 100 && row.differences().is_none_or(|[p50, _]| p50.abs() > 25));
    let id = match misses().map(|row| row.calls).max() {
        _ if has_failures => "traces-advice-failures",
        None => "traces-advice-none",
        _ if is_other_rate => "traces-advice-rate",
        _ if is_run_sparse => "traces-advice-sparse",
        Some(calls) if calls < CALLS_FOR_P99 && !is_far => {
            let args = [("count", (calls / 100 + 1).to_string()), ("all", calls.to_string())];
            return translate("traces-advice-longer", &args);
        }
        Some(_) => "traces-advice-answers",
    };
    translate(id, &[])
}
