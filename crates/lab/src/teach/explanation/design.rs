//! Describes a request in a design from its spans, which know more than the messages do.

use netsplit_scenario::catalogue::ParamDecl;
use netsplit_sim::time::Nanos;

use crate::catalog::design::designs;
use crate::i18n::text::translate;
use crate::run::design::{Action, Ending, Finding, Run, Span, SpanKind};
use crate::run::experiment::Experiment;

/// A request with more remarkable spans than this gets steps for the first ones only.
const MAX_STEPS: usize = 4;

/// The time, the sentence, and the names of the nodes and parts that it is about.
pub(super) type SpanStep = (Nanos, String, Vec<String>);

/// The settings of all parts and steps, each with its value as its default.
pub(super) fn settings(experiment: &Experiment) -> Vec<ParamDecl> {
    experiment.document().design().unwrap_or_default().params(designs())
}

/// Describes the request of `client` that failed at `time`.
pub(super) fn failure(experiment: &Experiment, client: u32, time: Nanos) -> Option<Vec<SpanStep>> {
    let run = experiment.design()?;
    let is_wanted = |span: &Span| (span.node, span.end) == (client, time) && span.ending.is_failure();
    let (number, _) = run.ended_requests().find(|(_, span)| is_wanted(span))?;
    request_steps(experiment, run, number, time, false)
}

/// Describes the first request that violates the design's own guarantee `id`, up to `time`.
pub(super) fn violation(experiment: &Experiment, id: &str, time: Nanos) -> Option<Vec<SpanStep>> {
    let run = experiment.design()?;
    let findings = Finding::ALL.iter().filter(|finding| finding.promise() == id);
    let first = findings.filter_map(|finding| run.findings(*finding).next()).min_by_key(|(_, at)| *at);
    let lost = || Some(experiment.checks().lost_requests().first()?.request);
    request_steps(experiment, run, first.map(|(number, _)| number).or_else(lost)?, time, true)
}

/// Describes the remarkable spans of request `number` up to the time `until`.
///
/// With `shows_effects`, those are the spans that stored or read data, including the ones in the background, as a
/// violation needs. Without it, they are the ones that the request was still waiting for. Failures always count.
fn request_steps(
    experiment: &Experiment,
    run: Run<'_>,
    number: u32,
    until: Nanos,
    shows_effects: bool,
) -> Option<Vec<SpanStep>> {
    let trace = run.trace(number)?;
    let parts = &run.design().parts;
    let mut steps: Vec<SpanStep> = Vec::new();
    // The spans are in tree order. This is the depth of the outermost background call around the current one.
    let mut background_depth = None;
    for (depth, span) in &trace.spans {
        // A request cannot fail because of a call that it does not wait for.
        let is_detached = span.is_background
            && matches!(span.action, Action::Call | Action::Read | Action::Write | Action::Publish);
        let is_inside_detached = background_depth.is_some_and(|outer| outer < depth);
        if !is_inside_detached {
            background_depth = is_detached.then_some(depth);
        }
        if background_depth.is_some() && !shows_effects {
            continue;
        }
        let has_cores = parts[usize::from(span.part)].settings.real("cpu") > 0.0;
        let has_ended = span.end <= until && span.ending != Ending::Open;
        let is_served = trace.spans.iter().any(|(_, child)| child.parent == span.id);
        // When the step happens, and the end of the id of its message.
        let (time, id) = match (span.kind, span.ending) {
            (SpanKind::Request, _) => (span.start, "begins"),
            (SpanKind::Serve, _) if span.dequeued > until => {
                (until, if has_cores { "queued-cpu" } else { "queued" })
            }
            (SpanKind::PoolWait, _) if !has_ended && !shows_effects => (until, "pool-wait"),
            (SpanKind::Attempt, _) if !has_ended && !is_served && !shows_effects => (until, "waiting"),
            _ if !has_ended => continue,
            (SpanKind::PoolWait, Ending::Timeout | Ending::DeadlineExceeded) => (span.end, "pool-timeout"),
            (SpanKind::Attempt, Ending::DeadlineExceeded) => (span.end, "deadline-call"),
            (
                SpanKind::Serve,
                Ending::Overload
                | Ending::Crashed
                | Ending::RateLimited
                | Ending::Shed
                | Ending::DeadlineExceeded,
            ) => (span.end, span.ending.id()),
            (SpanKind::Serve, Ending::Effect) if shows_effects => (span.end, "effect"),
            (
                SpanKind::Attempt,
                Ending::Timeout
                | Ending::Refused
                | Ending::BreakerOpen
                | Ending::Locked
                | Ending::TooManyConnections
                | Ending::ReadOnly,
            ) => (span.end, span.ending.id()),
            (SpanKind::Attempt, Ending::Error | Ending::Overload) if !is_served => (span.end, "error"),
            (SpanKind::Attempt, Ending::Hit) if shows_effects => (span.end, "hit"),
            (SpanKind::Attempt, Ending::Ok)
                if shows_effects && matches!(span.action, Action::Write | Action::Publish) =>
            {
                (span.end, "stored")
            }
            _ => continue,
        };
        let part = &parts[usize::from(span.part)];
        let target = &parts[usize::from(span.target)];
        let caller = trace.spans.iter().find(|(_, other)| other.id == span.parent);
        let args = [
            ("part", part.title.clone()),
            ("target", target.title.clone()),
            ("node", experiment.node_name(span.node)),
            ("number", number.to_string()),
            ("attempt", (u32::from(caller.map_or(0, |(_, caller)| caller.attempt)) + 1).to_string()),
        ];
        let mut sentence = translate(&format!("explain-span-{id}"), &args);
        let is_retry = |other: &Span| {
            (other.parent, other.step) == (span.parent, span.step)
                && other.attempt > span.attempt
                && other.start >= span.end
        };
        if span.kind == SpanKind::Attempt && trace.spans.iter().any(|(_, other)| is_retry(other)) {
            sentence = format!("{sentence} {}", translate("explain-span-retries", &args));
        }
        if span.start <= until && steps.iter().all(|(_, other, _)| *other != sentence) {
            steps.push((time, sentence, vec![experiment.node_name(span.node), target.name.clone()]));
        }
    }
    netsplit_sim::small::sort_by_key(&mut steps, |(time, ..)| *time);
    steps.truncate(1 + MAX_STEPS);
    Some(steps)
}
