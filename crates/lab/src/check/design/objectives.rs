//! Measures and grades a design's objectives, over the users' requests from the warm-up to the cursor.
//!
//! An objective allows a share of bad requests: 1% for both `errors < 1%` and `p99 < 300ms`. It assumes nothing, so no
//! fault excuses a violation. Unlike a safety guarantee, it can hold again after enough good requests.
//! An objective for lag is an exception, because it limits a queue's peak.

use netsplit_scenario::design::{Metric, Objective};

use super::part_title;
use crate::check::grade::Grade;
use crate::check::promises::{CheckResult, PropertyKind};
use crate::i18n::numbers::{decimal_separator, format_count, format_decimal, format_duration};
use crate::i18n::text::translate;
use crate::run::design::{Run, Span, SpanKind};
use crate::run::experiment::Experiment;
use crate::run::recording::latency::LatencyHistogram;

/// The fewest requests that show an objective to hold.
const MIN_REQUESTS: u64 = 20;
/// It also takes enough requests to allow this many bad ones. By the "rule of three", a sample of that size without
/// any bad request meets the objective with 95% confidence.
const MIN_ALLOWANCE: f64 = 3.0;

/// An objective's result at the cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    pub objective: Objective,
    /// The title of the users or the queue that the objective names.
    part_title: Option<String>,
    /// [`Grade::Kept`], [`Grade::Broken`], or [`Grade::Undecided`] if there are too few requests.
    pub grade: Grade,
    /// The latency of the successful requests (ms) or the share of errors (percent), unless there are none to measure.
    /// If requests hang, a latency objective can be violated although this is below its limit. For lag, it is the peak.
    pub value: Option<f64>,
    /// The requests that count toward the objective, and how many it takes to decide it.
    requests: u64,
    needed: u64,
    /// Those of them that failed or, for latency, waited beyond the limit without succeeding.
    unanswered: u64,
    /// The successful requests that exceeded a latency limit.
    slow: u64,
    /// The time at which the warm-up ends, if that is still ahead.
    warm_up_end: Option<u64>,
}

/// The requests that an objective is about.
struct Sample {
    successes: LatencyHistogram,
    failed: u64,
    /// The failed and open requests that have waited longer than a given time.
    hung: u64,
}

impl Sample {
    fn of_all(experiment: &Experiment, limit: u64) -> Self {
        let metrics = experiment.metrics();
        let failures = metrics.latencies.failures();
        let hanging = metrics.warm_up..experiment.now().saturating_sub(limit);
        let open = experiment.tally().open_start_times().filter(|start| hanging.contains(start));
        Self {
            successes: metrics.latencies.successes().clone(),
            failed: failures.map_or(0, LatencyHistogram::count),
            hung: open.count() as u64 + failures.map_or(0, |failures| failures.count_from(limit)),
        }
    }

    /// Covers only the objective's endpoint or users.
    fn of_some(run: Run<'_>, objective: &Objective, limit: u64) -> Self {
        let users = || covered_parts(run, objective);
        let (successes, failures) = match objective.endpoint.as_deref() {
            Some(name) => (
                LatencyHistogram::of(&mut users().flat_map(|part| run.endpoint_latencies(part, name))),
                LatencyHistogram::of(
                    &mut users().flat_map(|part| run.endpoint_failure_latencies(part, name)),
                ),
            ),
            None => (
                LatencyHistogram::of(&mut users().flat_map(|part| run.request_latencies(part))),
                LatencyHistogram::of(&mut users().flat_map(|part| run.request_failure_latencies(part))),
            ),
        };
        let hanging = run.design().warm_up..run.now().saturating_sub(limit);
        let open =
            run.open_spans().filter(|span| hanging.contains(&span.start) && covers(run, objective, span));
        Self { successes, failed: failures.count(), hung: open.count() as u64 + failures.count_from(limit) }
    }
}

/// Iterates over the users or the queue that an objective is about.
fn covered_parts(run: Run<'_>, objective: &Objective) -> impl Iterator<Item = usize> {
    let parts = run.design().parts.iter().enumerate();
    let covered = parts.filter(|(_, part)| {
        part.category == objective.part_category()
            && objective.part.as_ref().is_none_or(|name| *name == part.name)
    });
    covered.map(|(index, _)| index)
}

/// Whether a span is a request that counts toward an objective.
pub(crate) fn covers(run: Run<'_>, objective: &Objective, span: &Span) -> bool {
    span.kind == SpanKind::Request
        && objective.part.as_ref().is_none_or(|name| run.design().parts[usize::from(span.part)].name == *name)
        && objective.endpoint.as_deref().is_none_or(|name| run.endpoint_of(span) == Some(name))
}

/// Lists the lag of an objective's queue since the warm-up, as `(time, messages)`.
pub(crate) fn lags(run: Run<'_>, objective: &Objective) -> Vec<(u64, f64)> {
    let mut samples = Vec::new();
    for queue in covered_parts(run, objective) {
        samples.extend(run.lags(queue).map(|(time, messages)| (time, f64::from(messages))));
    }
    samples
}

/// Measures each of the scenario's objectives.
pub fn measure_all(experiment: &Experiment) -> Vec<Measurement> {
    experiment.document().all_objectives().iter().map(|objective| measure(experiment, objective)).collect()
}

/// Measures any objective, even one that the scenario lacks. It needs no request traces.
pub fn measure(experiment: &Experiment, objective: &Objective) -> Measurement {
    let warm_up_end = Some(experiment.metrics().warm_up).filter(|end| experiment.now() < *end);
    let unmeasured = Measurement {
        objective: objective.clone(),
        part_title: objective.part.as_ref().map(|name| part_title(experiment, name)),
        grade: Grade::Undecided,
        value: None,
        requests: 0,
        needed: 0,
        unanswered: 0,
        slow: 0,
        warm_up_end,
    };
    match experiment.design() {
        Some(run) if objective.metric == Metric::Lag => measure_lag(run, unmeasured),
        _ => measure_requests(experiment, unmeasured),
    }
}

fn measure_lag(run: Run<'_>, unmeasured: Measurement) -> Measurement {
    let Some(peak) =
        lags(run, &unmeasured.objective).into_iter().map(|(_, messages)| messages).reduce(f64::max)
    else {
        return unmeasured;
    };
    let grade = if peak < unmeasured.objective.threshold() { Grade::Kept } else { Grade::Broken };
    Measurement { grade, value: Some(peak), ..unmeasured }
}

fn measure_requests(experiment: &Experiment, unmeasured: Measurement) -> Measurement {
    let objective = &unmeasured.objective;
    let limit = to_nanos(objective.threshold());
    let covers_only_some = objective.endpoint.is_some() || objective.part.is_some();
    let Sample { successes, failed, hung } = match experiment.design() {
        Some(run) if covers_only_some => Sample::of_some(run, objective, limit),
        _ => Sample::of_all(experiment, limit),
    };
    let succeeded = successes.count();
    let (allowed_percent, unanswered, slow) = match objective.metric {
        // Fast failures are left to an objective on errors, unless they are all that users get.
        Metric::Latency(percentile) if succeeded == 0 && failed >= MIN_REQUESTS => {
            (100.0 - percentile, failed, 0)
        }
        Metric::Latency(percentile) => (100.0 - percentile, hung, successes.count_from(limit)),
        _ => (objective.limit, failed, 0),
    };
    let requests = succeeded + unanswered;
    let (value, graded_value) = if let Metric::Latency(percentile) = objective.metric {
        // Unanswered requests rank above all successes, which moves the percentile up among the latter.
        let quantile = percentile / 100.0 * (requests as f64 / succeeded as f64);
        (
            successes.quantile(percentile / 100.0),
            (quantile <= 1.0).then(|| successes.quantile(quantile)).flatten(),
        )
    } else {
        let percent = (requests > 0).then(|| 100.0 * failed as f64 / requests as f64);
        (percent, percent)
    };
    let needed = MIN_REQUESTS.max((100.0 * MIN_ALLOWANCE / allowed_percent).round() as u64);
    // With more bad requests than a sample of size `needed` allows, there is no need to wait for that many.
    let is_over_allowance = unanswered + slow > (needed as f64 * allowed_percent / 100.0).round() as u64;
    let grade = match graded_value {
        _ if requests < needed && !is_over_allowance => Grade::Undecided,
        Some(value) if value < objective.threshold() => Grade::Kept,
        _ => Grade::Broken,
    };
    Measurement { grade, value, requests, needed, unanswered, slow, ..unmeasured }
}

impl Measurement {
    /// Returns the objective's display name.
    pub fn label(&self) -> String {
        label(&self.objective, self.part_title.clone())
    }

    /// States the measured value, or the reason that there is no verdict yet.
    pub fn sentence(&self) -> String {
        let Objective { metric, limit, .. } = self.objective;
        let threshold = self.objective.threshold();
        let id = match self.value {
            _ if self.warm_up_end.is_some() => "objective-warming-up",
            _ if metric == Metric::Lag => "objective-lag",
            _ if self.grade == Grade::Undecided => "objective-too-few",
            _ if metric == Metric::Errors => "objective-errors",
            None => "objective-no-success",
            Some(value) if self.grade == Grade::Broken && value < threshold => "objective-hanging",
            Some(_) => "objective-latency",
        };
        let value = self.value.unwrap_or(0.0);
        let args = [
            ("metric", metric_label(metric)),
            (
                "value",
                format_value(
                    metric,
                    if metric == Metric::Lag { value } else { round_beside(value, threshold) },
                ),
            ),
            ("count", (value as u64).to_string()),
            ("queue", self.part_title.clone().unwrap_or_default()),
            ("limit", format_value(metric, limit)),
            ("late", format_count(self.unanswered + self.slow)),
            ("unanswered", format_count(self.unanswered)),
            ("requests", format_count(self.requests)),
            ("needed", format_count(self.needed)),
            ("time", format_duration(self.warm_up_end.unwrap_or(0))),
        ];
        translate(id, &args)
    }
}

/// Rounds to three significant digits, unless that would put the value on the other side of its limit.
fn round_beside(value: f64, limit: f64) -> f64 {
    let millionths = (value * 1e6) as u64;
    let unit = 10u64.pow(millionths.max(1).ilog10().saturating_sub(2));
    let rounded = ((millionths + unit / 2) / unit * unit) as f64 / 1e6;
    if (rounded < limit) == (value < limit) { rounded } else { value }
}

fn to_nanos(millis: f64) -> u64 {
    (millis * 1e6).round() as u64
}

/// Formats a limit or a measured value with its unit.
pub(crate) fn format_value(metric: Metric, value: f64) -> String {
    match metric {
        Metric::Errors => {
            let digits = format_decimal(value, 4);
            let percent = digits.trim_end_matches('0').trim_end_matches(decimal_separator());
            translate("share-in-percent", &[("percent", percent.to_owned())])
        }
        Metric::Lag => format_count(value as u64),
        _ => format_duration(to_nanos(value)),
    }
}

/// The display name of a metric, such as "p99".
pub fn metric_label(metric: Metric) -> String {
    match metric {
        Metric::Errors => translate("objective-metric-errors", &[]),
        Metric::Lag => translate("objective-metric-lag", &[]),
        _ => metric.to_string(),
    }
}

/// The display name of an objective, such as "GET /product: p99 < 300 ms". `part_title` is that of the part that it names.
pub(crate) fn label(objective: &Objective, part_title: Option<String>) -> String {
    let Objective { endpoint, metric, limit, .. } = objective;
    let prefix = endpoint.as_ref().map(|name| format!("{name}: ")).unwrap_or_default();
    let subject = match part_title {
        Some(part) => translate("objective-of", &[("metric", metric_label(*metric)), ("part", part)]),
        None => metric_label(*metric),
    };
    format!("{prefix}{subject} {} {}", objective.operator(), format_value(*metric, *limit))
}

/// Parses the id of a guarantee, if it is an objective that this run can measure.
pub(crate) fn parse(experiment: &Experiment, id: &str) -> Option<Objective> {
    let run = experiment.design()?;
    let objective = id.parse::<Objective>().ok()?;
    let mut endpoints = run.design().parts.iter().flat_map(|part| &part.endpoints);
    let exists = objective.endpoint.as_ref().is_none_or(|name| endpoints.any(|it| it.name.trim() == name));
    let has_part = objective.part.is_none() || covered_parts(run, &objective).next().is_some();
    (exists && has_part).then_some(objective)
}

/// Grades the scenario's objectives, or only the one that `only_id` spells out.
pub(in crate::check) fn results(experiment: &Experiment, only_id: Option<&str>) -> Vec<CheckResult> {
    let objectives = match only_id {
        Some(id) => Vec::from_iter(parse(experiment, id)),
        None => experiment.document().all_objectives(),
    };
    let to_result = |objective: &Objective| {
        let measured = measure(experiment, objective);
        CheckResult {
            id: only_id.map_or_else(|| objective.to_string(), str::to_owned),
            aspect: PropertyKind::Objective,
            promised: true,
            grade: measured.grade,
            number: if measured.grade == Grade::Broken {
                (measured.unanswered + measured.slow).max(1)
            } else {
                0
            },
            title: translate("objective-title", &[("name", measured.label())]),
            has_name: true,
            sentence: measured.sentence(),
            ..CheckResult::default()
        }
    };
    objectives.iter().map(to_result).collect()
}

/// Warns about the objectives that the whole run leaves undecided.
pub(in crate::check) fn warnings(experiment: &Experiment) -> Vec<String> {
    let measured = if experiment.finished() { measure_all(experiment) } else { Vec::new() };
    let undecided = measured.iter().filter(|it| it.grade == Grade::Undecided);
    undecided.map(|it| translate("objective-undecided", &[("name", it.label())])).collect()
}
