//! Compares two runs side by side.
//!
//! A scenario's `compare` field describes the second run as a change to the first: another algorithm, other
//! parameters, or the faults of a branch. Everything else is shared, including the seed and the workload.
//! [`Pair`] advances both runs in lockstep, and [`Comparison`] reports how they differ.

mod divergence;
mod documents;
mod omissions;

use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::{Problems, Scenario};
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::batch::sweep::measure_endpoints;
use crate::check::grade::Grade;
use crate::check::promises::Scope;
use crate::i18n::labels;
use crate::i18n::numbers::format_decimal;
use crate::i18n::text::translate;
use crate::present::charts::current::CurrentValues;
use crate::present::charts::{Chart, ChartLine};
use crate::present::report::{Metrics, Report, build_report};
use crate::run::branches::compared_scenario;
use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::latency_by_outcome;
use crate::run::experiment::stepping::Advance;
use crate::run::recording::{LatencyByOutcome, LatencyPoint};

pub use divergence::describe_divergence;
pub use documents::SettingDifference;

/// Two runs that advance in lockstep.
pub struct Pair {
    /// The scenario's own run.
    pub a: Experiment,
    /// The run that it is compared with.
    pub b: Experiment,
    /// The runs' display names.
    pub titles: PerRun<String>,
}

/// A borrowed view of two runs, which reports how they differ.
#[derive(Clone, Copy)]
pub struct Comparison<'a> {
    /// The scenario's own run.
    pub a: &'a Experiment,
    /// The run that it is compared with.
    pub b: &'a Experiment,
    /// The runs' display names.
    pub titles: PerRun<&'a str>,
}

/// The values of one metric in both runs.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricComparison {
    /// The metric's id in reports.
    pub id: String,
    /// The metric's display name.
    pub label: String,
    /// `"ms"`, `"/s"`, `"%"`, or empty if the metric has no unit.
    pub unit: &'static str,
    /// The value in the first run.
    pub a: Option<f64>,
    /// The value in the second run.
    pub b: Option<f64>,
    /// The second value relative to the first, such as "16.2× lower" or "same".
    #[serde(rename = "words")]
    pub relative_change: String,
}

/// The grades of one promise in both runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct VerdictComparison {
    /// The promise's id.
    pub promise: String,
    /// The grade in the first run. `None` if that run has no such promise.
    pub a: Option<Grade>,
    /// The same for the second run.
    pub b: Option<Grade>,
}

/// One value for each of the two runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PerRun<T> {
    pub a: T,
    pub b: T,
}

/// A cumulative latency distribution.
pub type LatencyCurve = Vec<LatencyPoint>;

impl Pair {
    /// Opens both runs of a scenario at time 0.
    ///
    /// # Errors
    /// Fails if the scenario is invalid or has no `compare` field.
    pub fn open(scenario: &Scenario) -> Result<Self, Problems> {
        let second = compared_scenario(scenario)?;
        let first = Scenario { branches: Vec::new(), compare: None, ..scenario.clone() };
        let mut pair = Self::new(Experiment::open(&first)?, Experiment::open(&second)?);
        if let Some(compare) = scenario.compare.as_ref().filter(|compare| !compare.title.is_empty()) {
            pair.titles.b = compare.title.clone();
        }
        Ok(pair)
    }

    /// Pairs two runs whose cursors are at the same time, and gives them their [`default_titles`].
    pub fn new(a: Experiment, b: Experiment) -> Self {
        let titles = default_titles(&a, &b);
        Self { a, b, titles }
    }

    /// Advances both runs toward `until_ns`, simulating about `event_budget` events in each. If `b` falls
    /// behind, `a` waits for it.
    pub fn advance(&mut self, until_ns: u64, event_budget: u64) -> Advance {
        if self.b.now() >= self.a.now() {
            self.a.advance(until_ns, event_budget);
        }
        // `b` follows `a`, but not past `until_ns` unless it is already there.
        let b_target = self.a.now().min(until_ns.max(self.b.now()));
        self.b.advance(b_target, event_budget);
        let is_done = |run: &Experiment| run.now() >= until_ns.min(run.duration()) || run.finished();
        Advance { reached_ns: self.now(), done: is_done(&self.a) && is_done(&self.b) }
    }

    /// The time that both runs have reached.
    fn now(&self) -> Nanos {
        self.a.now().min(self.b.now())
    }

    /// Borrows both runs to compare them.
    pub fn comparison(&self) -> Comparison<'_> {
        Comparison { a: &self.a, b: &self.b, titles: PerRun { a: &self.titles.a, b: &self.titles.b } }
    }
}

/// The names of the two systems if they differ, and otherwise "A" and "B".
pub fn default_titles(a: &Experiment, b: &Experiment) -> PerRun<String> {
    let a_algorithm = a.instance().algorithm();
    let b_algorithm = b.instance().algorithm();
    if a_algorithm.id == b_algorithm.id {
        PerRun { a: "A".to_owned(), b: "B".to_owned() }
    } else {
        PerRun { a: labels::system_name(a_algorithm), b: labels::system_name(b_algorithm) }
    }
}

/// A comparison chart. Each run's line is the sum of some lines in one of that run's own charts.
struct ChartSpec {
    id: &'static str,
    source_chart: &'static str,
    source_lines: &'static [usize],
}

/// The lines of `latency` are p50 and p99. Those of `throughput` are ok, failed and timed out.
const CHARTS: [ChartSpec; 3] = [
    ChartSpec { id: "p99", source_chart: "latency", source_lines: &[1] },
    ChartSpec { id: "ok", source_chart: "throughput", source_lines: &[0] },
    ChartSpec { id: "failures", source_chart: "throughput", source_lines: &[1, 2] },
];

impl ChartSpec {
    fn source<'a>(&self, charts: &'a [Chart]) -> Option<&'a Chart> {
        charts.iter().find(|chart| chart.id == self.source_chart)
    }

    /// Computes one run's line from its charts. A point is `None` if no source line has a value there.
    fn line(&self, charts: &[Chart]) -> Vec<Option<f64>> {
        let Some(source) = self.source(charts) else { return Vec::new() };
        let point_count = source.lines.first().map_or(0, |line| line.values.len());
        let sum_at = |point: usize| {
            let lines = self.source_lines.iter().filter_map(|line| source.lines.get(*line));
            let values: Vec<f64> = lines.filter_map(|line| *line.values.get(point)?).collect();
            (!values.is_empty()).then(|| values.iter().sum())
        };
        (0..point_count).map(sum_at).collect()
    }
}

impl Comparison<'_> {
    /// Charts of p99 latency, successful operations and unsuccessful operations, with one line for each run.
    /// For a system without clients, they show its first few series instead.
    pub fn charts(&self) -> Vec<Chart> {
        let a_charts = self.a.time_series().charts();
        let b_charts = self.b.time_series().charts();
        let PerRun { a: a_title, b: b_title } = self.titles;
        if !self.a.instance().has_clients() {
            let pair = |a: Chart| {
                let b = b_charts.iter().find(|b| b.id == a.id && b.lines.len() == 1)?;
                let lines = vec![
                    ChartLine { label: a_title.to_owned(), values: a.lines.first()?.values.clone() },
                    ChartLine { label: b_title.to_owned(), values: b.lines[0].values.clone() },
                ];
                Some(Chart { lines, ..a })
            };
            return a_charts.into_iter().filter_map(pair).take(CHARTS.len()).collect();
        }
        let build_chart = |spec: &ChartSpec| {
            Some(Chart {
                id: spec.id.to_owned(),
                label: translate(&format!("compare-{}", spec.id), &[]),
                lines: vec![
                    ChartLine { label: a_title.to_owned(), values: spec.line(&a_charts) },
                    ChartLine { label: b_title.to_owned(), values: spec.line(&b_charts) },
                ],
                ..spec.source(&a_charts)?.clone()
            })
        };
        CHARTS.iter().filter_map(build_chart).collect()
    }

    /// The values of both runs at their cursors, for each of the [`Self::charts`]. Rates and percentiles cover the
    /// [last second](Experiment::last_second).
    pub fn current_values(&self, charts: &[Chart]) -> Vec<Vec<Option<f64>>> {
        let runs = [self.a, self.b].map(CurrentValues::new);
        let value = |run: &CurrentValues<'_>, id: &str| {
            let spec = CHARTS.iter().find(|spec| spec.id == id);
            let (chart, lines) = spec.map_or((id, &[0][..]), |spec| (spec.source_chart, spec.source_lines));
            let values = run.of_chart(chart);
            lines.iter().map(|line| *values.get(*line)?).sum()
        };
        charts.iter().map(|chart| runs.iter().map(|run| value(run, &chart.id)).collect()).collect()
    }

    /// The runs' latency distributions.
    pub fn curves(&self) -> PerRun<LatencyCurve> {
        let curve = |run: &Experiment| run.metrics().latency_curve(run.overdue_count());
        PerRun { a: curve(self.a), b: curve(self.b) }
    }

    /// The metrics of both runs up to their cursors: first the common ones, then the system-specific ones
    /// that both runs have, then those of each endpoint.
    pub fn rows(&self) -> Vec<MetricComparison> {
        let a = self.a.report();
        let b = self.b.report();
        let by_outcome = [self.a, self.b].map(latency_by_outcome);
        let mut rows = compare_metrics(self.a.instance().algorithm(), &a, &b, by_outcome);
        if !self.a.instance().has_clients() {
            rows.retain(|row| a.metrics.system_series.contains_key(&row.id));
        }
        rows.extend(compare_endpoints(self.a, self.b));
        rows
    }

    /// The grades of every promise that either run has, with each run's
    /// [outcome](crate::present::report::full_report_with_outcomes). That is `None` if the run has no such property.
    pub fn verdicts(&self) -> Vec<(VerdictComparison, [Option<Grade>; 2])> {
        let runs = [build_report(self.a, Scope::Declared), build_report(self.b, Scope::Declared)];
        let with_outcomes = |row: VerdictComparison| {
            let outcomes = runs.each_ref().map(|(report, outcomes)| {
                Some(outcomes[report.verdicts.iter().position(|it| it.promise == row.promise)?])
            });
            (row, outcomes)
        };
        compare_verdicts(&runs[0].0, &runs[1].0).into_iter().map(with_outcomes).collect()
    }
}

fn compare_metrics(
    a_algorithm: &Algorithm,
    a_report: &Report,
    b_report: &Report,
    by_outcome: [LatencyByOutcome; 2],
) -> Vec<MetricComparison> {
    let mut rows = Vec::new();
    let mut add_row = |id: &str, unit: &'static str, [a, b]: [Option<f64>; 2]| {
        if a.is_some() || b.is_some() {
            let label = translate(&format!("compare-{}", id.replace(['.', '_'], "-")), &[]);
            let relative_change = a.zip(b).map_or_else(String::new, |(a, b)| describe_ratio(a, b));
            rows.push(MetricComparison { id: id.to_owned(), label, unit, a, b, relative_change });
        }
    };
    let both = |value: &dyn Fn(&Metrics) -> Option<f64>| [value(&a_report.metrics), value(&b_report.metrics)];
    add_row("latency_ms.mean", "ms", both(&|metrics| Some(metrics.latency_ms?.mean)));
    add_row("latency_ms.p50", "ms", both(&|metrics| Some(metrics.latency_ms?.p50)));
    add_row("latency_ms.p99", "ms", both(&|metrics| Some(metrics.latency_ms?.p99)));
    add_row("latency_ms.max", "ms", both(&|metrics| Some(metrics.latency_ms?.max)));
    // Without failures, these rows would only repeat the ones above.
    if by_outcome.iter().any(|latency| latency.failed.is_some()) {
        for ((id, a), (_, b)) in by_outcome[0].percentiles().into_iter().zip(by_outcome[1].percentiles()) {
            add_row(id, "ms", [a, b]);
        }
    }
    add_row("goodput_per_s", "/s", both(&|metrics| Some(metrics.goodput_per_s)));
    add_row("operations.ok", "", both(&|metrics| Some(metrics.operations.ok as f64)));
    add_row("operations.failed", "", both(&|metrics| Some(metrics.operations.failed as f64)));
    add_row("operations.timed_out", "", both(&|metrics| Some(metrics.operations.timed_out as f64)));
    add_row("operations.unanswered", "", both(&|metrics| Some(metrics.latency_ms?.unanswered as f64)));
    let longest_queue =
        |metrics: &Metrics| metrics.queues.values().map(|queue| f64::from(queue.max)).reduce(f64::max);
    add_row("longest_queue", "", both(&longest_queue));
    // Add the system-specific metrics that both runs have.
    for (id, &a) in &a_report.metrics.system_series {
        let Some(&b) = b_report.metrics.system_series.get(id) else { continue };
        let label = labels::metric(a_algorithm, id);
        let relative_change = describe_difference(a, b);
        rows.push(MetricComparison {
            id: id.clone(),
            label,
            unit: "",
            a: Some(a),
            b: Some(b),
            relative_change,
        });
    }
    rows
}

/// The metrics of the endpoints that either run has.
fn compare_endpoints(a: &Experiment, b: &Experiment) -> Vec<MetricComparison> {
    let runs = [a, b].map(measure_endpoints);
    let mut rows: Vec<MetricComparison> = Vec::new();
    for (metric, _) in runs.iter().flatten() {
        let id = metric.id();
        let [a, b] = runs.each_ref().map(|run| run.iter().find(|(other, _)| other == metric)?.1);
        if a.or(b).is_some() && rows.iter().all(|row| row.id != id) {
            let relative_change = a.zip(b).map_or_else(String::new, |(a, b)| describe_ratio(a, b));
            rows.push(MetricComparison {
                id,
                label: metric.label(),
                unit: metric.unit(),
                a,
                b,
                relative_change,
            });
        }
    }
    rows
}

/// Describes `b` relative to `a` for a system-specific metric. Integers are compared by their difference,
/// because a ratio is meaningless for values such as a Raft term.
fn describe_difference(a: f64, b: f64) -> String {
    let difference = (a - b).abs();
    if a.fract() == 0.0 && b.fract() == 0.0 && difference >= 1.0 {
        let message_id = if b > a { "compare-above" } else { "compare-below" };
        translate(message_id, &[("count", format_decimal(difference, 0))])
    } else {
        describe_ratio(a, b)
    }
}

/// Describes `b` as a multiple of `a`, unless they are within 5% of each other or one is zero.
fn describe_ratio(a: f64, b: f64) -> String {
    let is_within = |tolerance: f64| (a - b).abs() <= tolerance * a.abs().max(b.abs());
    let (message_id, ratio) = match (a, b) {
        _ if is_within(0.01) => return translate("compare-same", &[]),
        _ if is_within(0.05) => return translate("compare-near", &[]),
        (_, 0.0) => return translate("compare-none", &[]),
        (0.0, _) => return translate("compare-only", &[]),
        _ if b.abs() > a.abs() => ("compare-higher", b / a),
        _ => ("compare-lower", a / b),
    };
    let decimals = if ratio < 10.0 { 1 } else { 0 };
    translate(message_id, &[("times", format_decimal(ratio.abs(), decimals))])
}

fn compare_verdicts(a: &Report, b: &Report) -> Vec<VerdictComparison> {
    // An invariant can have the same id as a promise. If either of them is broken, report that.
    let grade_in = |report: &Report, id: &str| {
        let mut verdicts = report.verdicts.iter().filter(|verdict| verdict.promise == id);
        let first = verdicts.next()?;
        // `find` searches the verdicts after `first`, which is the fallback whether or not it is broken.
        Some(verdicts.find(|verdict| verdict.verdict == Grade::Broken).unwrap_or(first).verdict)
    };
    let mut ids: Vec<&str> = Vec::new();
    for verdict in a.verdicts.iter().chain(&b.verdicts) {
        if !ids.contains(&verdict.promise.as_str()) {
            ids.push(&verdict.promise);
        }
    }
    ids.into_iter()
        .map(|id| VerdictComparison { promise: id.to_owned(), a: grade_in(a, id), b: grade_in(b, id) })
        .collect()
}
