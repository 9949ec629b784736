//! Describes a violated objective. No single request violates it, so the evidence is the run's diagnosis and a typical
//! slow request.

use netsplit_scenario::design::{Metric, Objective};
use netsplit_sim::declare::Aspect;
use netsplit_sim::small;

use super::draft::{Draft, Topic};
use super::violation::Violation;
use crate::check::objectives::{covers, measure, parse};
use crate::check::promises::CheckResult;
use crate::i18n::numbers::format_duration;
use crate::i18n::text::{render_attribute, translate};
use crate::run::design::{Incident, Run, Segment, SegmentKind, Span};
use crate::run::experiment::Experiment;

const MAX_INCIDENTS: usize = 2;

/// Returns `None` if the result is not that of an objective.
pub(super) fn violated_objective(experiment: &Experiment, result: &CheckResult) -> Option<Violation> {
    let run = experiment.design()?;
    let objective = parse(experiment, &result.id)?;
    let name = measure(experiment, &objective).label();
    let text = |id| translate(id, &[("name", name.clone())]);
    let mut operations = incidents(experiment, run, objective.metric);
    operations.extend(slow_request(run, &objective));
    small::sort_by_key(&mut operations, |draft| draft.at);
    let label = text("counterexample-objective.label");
    Some(Violation {
        effect: text("counterexample-objective"),
        outcome: text("counterexample-objective.outcome"),
        why_allowed: String::new(),
        verdict: String::new(),
        caveat: String::new(),
        is_stall: false,
        aspect: Aspect::Liveness,
        step: Draft::new(experiment.now(), Topic::Violation, result.sentence.clone(), label, Vec::new()),
        operations,
    })
}

/// Describes the incidents with the most failures or, for latency and lag, the longest ones.
fn incidents(experiment: &Experiment, run: Run<'_>, metric: Metric) -> Vec<Draft> {
    let harm = |it: &Incident| if metric == Metric::Errors { it.failed_requests } else { it.to - it.from };
    let mut incidents = run.diagnosis().incidents;
    incidents.retain(|incident| harm(incident) > 0);
    small::sort_by_key(&mut incidents, harm);
    let to_draft = |incident: &Incident| {
        let cause = render_attribute(&incident.sentence, "past", |node| experiment.node_name(node))?;
        let label = translate("counterexample-incident", &[]);
        Some(Draft::new(incident.to, Topic::Evidence, cause, label, Vec::new()))
    };
    incidents.iter().rev().take(MAX_INCIDENTS).filter_map(to_draft).collect()
}

struct SlowRequest {
    number: u32,
    span: Span,
    /// A segment of the activity that took the longest, and the total time spent on that activity (ns).
    segment: Segment,
    spent: u64,
}

/// Finds the median of the requests that exceed a latency objective, and the activity that took it the longest.
fn slowest_activity(run: Run<'_>, objective: &Objective) -> Option<SlowRequest> {
    let is_slow = |span: &Span| {
        matches!(objective.metric, Metric::Latency(_))
            && span.start >= run.design().warm_up
            && (span.end - span.start) as f64 >= objective.threshold() * 1e6
            && covers(run, objective, span)
    };
    let mut slow: Vec<_> = run.ended_requests().filter(|(_, span)| is_slow(span)).collect();
    small::sort_by_key(&mut slow, |(_, span)| span.end - span.start);
    let (number, span) = *slow.get(slow.len() / 2)?;
    let path = run.trace(number)?.critical_path;
    let total = |one: &&Segment| -> u64 {
        path.iter().filter(|it| (it.kind, it.part) == (one.kind, one.part)).map(|it| it.end - it.start).sum()
    };
    let longest = path.iter().max_by_key(total)?;
    Some(SlowRequest { number, span: *span, segment: *longest, spent: total(&longest) })
}

fn slow_request(run: Run<'_>, objective: &Objective) -> Option<Draft> {
    let SlowRequest { number, span, segment, spent } = slowest_activity(run, objective)?;
    let part = &run.design().parts[segment.part];
    let activity = match segment.kind {
        SegmentKind::Queued => "queued",
        SegmentKind::Served => "served",
        SegmentKind::Backoff => "backoff",
        _ => "waiting",
    };
    let three_digits = |nanos: u64| format_duration(nanos - nanos % 10u64.pow(nanos.max(100).ilog10() - 2));
    let args = [
        ("request", number.to_string()),
        ("total", three_digits(span.end - span.start)),
        ("spent", three_digits(spent)),
        ("activity", activity.to_owned()),
        ("part", part.title.clone()),
    ];
    let sentence = translate("counterexample-slow-request", &args);
    let label = translate("counterexample-slow-request.label", &[]);
    let mut draft = Draft::new(span.end, Topic::Operation, sentence, label, vec![part.name.clone()]);
    draft.period.from = span.start;
    Some(draft)
}
