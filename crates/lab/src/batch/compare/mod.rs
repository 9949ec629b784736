//! Two runs locked to one clock. They differ in what the document's `compare` says (an algorithm, parameters, a branch's
//! faults); seed, traffic and the remaining faults are the same.

mod divergence;

use netsplit_scenario::{Problems, Scenario};
use serde::Serialize;

use crate::i18n::labels;
use crate::i18n::numbers::format_decimal;
use crate::i18n::text::translate;
use crate::present::charts::Chart;
use crate::present::report::Report;
use crate::run::branches::compared_scenario;
use crate::run::experiment::Experiment;
use crate::run::experiment::stepping::Advance;

pub use divergence::{Divergence, describe_divergence};

/// A run and the one that it is compared with.
pub struct Pair {
    /// The document's own run.
    pub a: Experiment,
    /// The other one.
    pub b: Experiment,
    /// What each is called.
    pub titles: (String, String),
}

/// Two runs, to be asked how they differ.
#[derive(Clone, Copy)]
pub struct Comparison<'a> {
    /// The document's own run.
    pub a: &'a Experiment,
    /// The other one.
    pub b: &'a Experiment,
    /// What each is called.
    pub titles: (&'a str, &'a str),
}

/// A number of both runs.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MetricComparison {
    /// Its id in reports.
    pub id: String,
    /// In words.
    pub label: String,
    /// "ms", "/s" or "".
    pub unit: &'static str,
    /// In the first run.
    pub a: Option<f64>,
    /// In the second run.
    pub b: Option<f64>,
    /// The second against the first: "16.2× lower", "same", "none".
    pub words: String,
}

/// A promise and what became of it in both runs; nothing where one of them makes no such promise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct VerdictComparison {
    /// Id of the promise.
    pub promise: String,
    /// In the first run: "kept", "broken" and so on.
    pub a: Option<String>,
    /// In the second run.
    pub b: Option<String>,
}

/// The share of operations that were answered within so many milliseconds, in points.
pub type LatencyCurve = Vec<(f64, f64)>;

impl Pair {
    /// Both runs of a document, at 0.
    ///
    /// # Errors
    /// Every problem of the document, and where it compares nothing.
    pub fn open(scenario: &Scenario) -> Result<Self, Problems> {
        let second = compared_scenario(scenario)?;
        let mut first = scenario.clone();
        (first.branches, first.compare) = (Vec::new(), None);
        let said = scenario.compare.as_ref().map(|compare| compare.title.clone()).unwrap_or_default();
        let pair = Self::new(Experiment::open(&first)?, Experiment::open(&second)?);
        Ok(if said.is_empty() { pair } else { Self { titles: (pair.titles.0, said), ..pair } })
    }

    /// Two runs that stand at the same instant.
    #[must_use]
    pub fn new(a: Experiment, b: Experiment) -> Self {
        let titles = default_titles(&a, &b);
        Self { a, b, titles }
    }

    /// Moves both on, running about so many events of each; neither gets ahead of what the other reached.
    pub fn advance(&mut self, until_ns: u64, budget_events: u64) -> Advance {
        if self.b.now() >= self.a.now() {
            self.a.advance(until_ns, budget_events);
        }
        let reached = self.a.now().min(until_ns.max(self.b.now()));
        self.b.advance(reached, budget_events);
        let over = |x: &Experiment| x.now() >= until_ns.min(x.duration()) || x.finished();
        Advance { reached_ns: self.now(), done: over(&self.a) && over(&self.b) }
    }

    /// Puts both to an instant.
    pub fn seek(&mut self, t_ns: u64) {
        self.a.seek(t_ns);
        self.b.seek(t_ns);
    }

    /// The instant that both have reached (ns).
    #[must_use]
    pub fn now(&self) -> u64 {
        self.a.now().min(self.b.now())
    }

    /// Both, to be asked how they differ.
    #[must_use]
    pub fn comparison(&self) -> Comparison<'_> {
        Comparison { a: &self.a, b: &self.b, titles: (&self.titles.0, &self.titles.1) }
    }
}

/// What two runs are called where nobody has named them: after their algorithms, if those differ.
#[must_use]
pub fn default_titles(a: &Experiment, b: &Experiment) -> (String, String) {
    let title = |x: &Experiment, other: &Experiment, or: &str| {
        let differs = x.instance().algorithm().id != other.instance().algorithm().id;
        if differs { labels::system_name(x.instance().algorithm()) } else { or.to_owned() }
    };
    (title(a, b, "A"), title(b, a, "B"))
}

impl Comparison<'_> {
    /// Charts with a line for each run: 99th percentile, operations that are ok, and those that are not.
    #[must_use]
    pub fn charts(&self) -> Vec<Chart> {
        let (a, b) = (self.a.time_series().charts(), self.b.time_series().charts());
        let line = |charts: &[Chart], id: &str, lines: &[usize]| -> Vec<Option<f64>> {
            let Some(chart) = charts.iter().find(|chart| chart.id == id) else { return Vec::new() };
            let count = chart.lines.first().map_or(0, |(_, values)| values.len());
            let value = |at: usize| {
                let values: Vec<f64> =
                    lines.iter().filter_map(|line| *chart.lines.get(*line)?.1.get(at)?).collect();
                (!values.is_empty()).then(|| values.iter().sum())
            };
            (0..count).map(value).collect()
        };
        // By the lines of the charts of every run: latency has p50 and p99; throughput ok, failed, timed out.
        let wanted: [(&str, &str, &[usize]); 3] =
            [("p99", "latency", &[1]), ("ok", "throughput", &[0]), ("failures", "throughput", &[1, 2])];
        let chart = |(id, of, lines): (&str, &str, &[usize])| {
            let like = a.iter().find(|chart| chart.id == of)?;
            let both = vec![
                (self.titles.0.to_owned(), line(&a, of, lines)),
                (self.titles.1.to_owned(), line(&b, of, lines)),
            ];
            let label = translate(&format!("compare-{id}"), &[]);
            Some(Chart { id: id.to_owned(), label, lines: both, ..like.clone() })
        };
        wanted.into_iter().filter_map(chart).collect()
    }

    /// How latency is distributed in both.
    #[must_use]
    pub fn curves(&self) -> (LatencyCurve, LatencyCurve) {
        let curve = |x: &Experiment| x.metrics().latency_curve(x.overdue_waits().len());
        (curve(self.a), curve(self.b))
    }

    /// Both runs in numbers, up to their cursors.
    #[must_use]
    pub fn rows(&self) -> Vec<MetricComparison> {
        rows(&self.a.report(), &self.b.report())
    }

    /// What became of the promises in both.
    #[must_use]
    pub fn verdicts(&self) -> Vec<VerdictComparison> {
        verdicts(&self.a.report(), &self.b.report())
    }
}

fn rows(a: &Report, b: &Report) -> Vec<MetricComparison> {
    let mut rows = Vec::new();
    let mut row = |id: &str, unit: &'static str, value: &dyn Fn(&Report) -> Option<f64>| {
        let (a, b) = (value(a), value(b));
        if a.is_some() || b.is_some() {
            let label = translate(&format!("compare-{}", id.replace(['.', '_'], "-")), &[]);
            rows.push(MetricComparison { id: id.to_owned(), label, unit, a, b, words: against(a, b) });
        }
    };
    let latency = |report: &Report| report.metrics.latency_ms;
    row("latency_ms.mean", "ms", &|r| latency(r).map(|l| l.mean));
    row("latency_ms.p50", "ms", &|r| latency(r).map(|l| l.p50));
    row("latency_ms.p99", "ms", &|r| latency(r).map(|l| l.p99));
    row("latency_ms.max", "ms", &|r| latency(r).map(|l| l.max));
    row("goodput_per_s", "/s", &|r| Some(r.metrics.goodput_per_s));
    row("operations.ok", "", &|r| Some(r.metrics.operations.ok as f64));
    row("operations.failed", "", &|r| Some(r.metrics.operations.failed as f64));
    row("operations.timed_out", "", &|r| Some(r.metrics.operations.timed_out as f64));
    row("operations.unanswered", "", &|r| latency(r).map(|l| l.unanswered as f64));
    row("longest_queue", "", &|r| {
        r.metrics.queues.values().map(|queue| f64::from(queue.most)).reduce(f64::max)
    });
    let own: Vec<&String> = a.metrics.own.keys().filter(|id| b.metrics.own.contains_key(*id)).collect();
    for id in own {
        let (a, b) = (a.metrics.own.get(id).copied(), b.metrics.own.get(id).copied());
        let label = labels::metric(id);
        rows.push(MetricComparison { id: id.clone(), label, unit: "", a, b, words: apart(a, b) });
    }
    rows
}

/// The second number of an algorithm's own against the first, in words. Of a whole number what lies between them says
/// something, and the ratio nothing: no term is 1.4 times another.
fn apart(a: Option<f64>, b: Option<f64>) -> String {
    match (a, b) {
        (Some(a), Some(b)) if a.fract() == 0.0 && b.fract() == 0.0 && (a - b).abs() >= 1.0 => {
            let id = if b > a { "compare-above" } else { "compare-below" };
            translate(id, &[("count", format_decimal((a - b).abs(), 0))])
        }
        _ => against(a, b),
    }
}

/// The second number against the first, in words.
fn against(a: Option<f64>, b: Option<f64>) -> String {
    let (Some(a), Some(b)) = (a, b) else { return String::new() };
    let near = (a - b).abs() <= 0.01 * a.abs().max(b.abs());
    let (id, ratio) = match (a, b) {
        _ if near => return translate("compare-same", &[]),
        _ if (a - b).abs() <= 0.05 * a.abs().max(b.abs()) => return translate("compare-near", &[]),
        (_, 0.0) => return translate("compare-none", &[]),
        (0.0, _) => return translate("compare-only", &[]),
        _ if b.abs() > a.abs() => ("compare-higher", b / a),
        _ => ("compare-lower", a / b),
    };
    translate(id, &[("times", format_decimal(ratio.abs(), if ratio < 10.0 { 1 } else { 0 }))])
}

fn verdicts(a: &Report, b: &Report) -> Vec<VerdictComparison> {
    // An invariant may have the name of a promise: what is broken counts.
    let of = |report: &Report, id: &str| {
        let mut all = report.verdicts.iter().filter(|verdict| verdict.promise == id);
        let first = all.next()?;
        Some(all.find(|verdict| verdict.verdict == "broken").unwrap_or(first).verdict.clone())
    };
    let mut ids: Vec<&str> = Vec::new();
    for verdict in a.verdicts.iter().chain(&b.verdicts) {
        if !ids.contains(&verdict.promise.as_str()) {
            ids.push(&verdict.promise);
        }
    }
    ids.into_iter()
        .map(|id| VerdictComparison { promise: id.to_owned(), a: of(a, id), b: of(b, id) })
        .collect()
}
