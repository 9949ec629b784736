//! Traces each failed request to the calls that made it fail.
//!
//! Many failed calls fail no request, because their step continues, a cache lookup counts as a miss, or a retry succeeds.

use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;

use super::symptoms::Evidence;
use super::{Cause, Finding};
use crate::endpoint::Placement;
use crate::ledger::span::{Action, Ending, Span, SpanKind};

impl Evidence<'_> {
    /// Returns the start and the cause of each request that has failed after `since`, if its trace shows a cause.
    pub(super) fn failure_causes(&self, since: Nanos) -> Vec<(Nanos, Finding)> {
        let ended = self.run.ended_spans().take_while(|span| span.end > since);
        let requests: Vec<&Span> =
            ended.filter(|span| span.kind == SpanKind::Request && span.ending.is_failure()).collect();
        let Some(first_start) = requests.iter().map(|span| span.start).min() else { return Vec::new() };
        // A `Map` grows cheaply only at its end.
        let mut orders: Vec<u64> = requests.iter().map(|span| span.order).collect();
        small::sort(&mut orders);
        let mut traces: Map<u64, Vec<Span>> = orders.into_iter().map(|order| (order, Vec::new())).collect();
        let ended = self.run.ended_spans().take_while(|span| span.end >= first_start).copied();
        for span in self.run.open_spans().chain(ended).filter(|span| !span.is_background) {
            if let Some(trace) = traces.get_mut(&span.order) {
                trace.push(span);
            }
        }

        let mut explanations = vec![None; self.parts.len()];
        let mut refusals = vec![None; self.parts.len()];
        let cause_of = |request: &Span| {
            let trace = traces.get(&request.order)?;
            // A call that waits for a connection has not reached its target.
            let next = |span: &Span| {
                decisive_child(span, trace, self.placements(span.part.into()))
                    .filter(|child| child.kind != SpanKind::PoolWait)
            };
            let path: Vec<Span> = std::iter::successors(Some(*request), next).collect();
            if let Some(service) = self.refusing_service(path.last()?)
                && let Some(finding) =
                    *refusals[service].get_or_insert_with(|| self.explain_refusals(service))
            {
                return Some((request.start, finding));
            }
            let origin = usize::from(path.last()?.target);
            let parts = path.iter().skip(1).map(|span| usize::from(span.target));
            // The origin may have had its symptom just before the window.
            let findings =
                parts.filter(|part| *part == origin || self.parts[*part].is_troubled()).map(|part| {
                    let finding = *explanations[part].get_or_insert_with(|| self.explain(part));
                    (self.parts[part].is_troubled(), finding)
                });
            let is_cause_on_path = |finding: &Finding| {
                !finding.cause.is_symptom()
                    && path.iter().any(|span| usize::from(span.target) == finding.part)
            };
            // Among equals, the part farthest from the users wins.
            let (_, finding) = findings
                .filter(|(_, finding)| !matches!(finding.cause, Cause::Unclear))
                .max_by_key(|(is_troubled, finding)| (*is_troubled, is_cause_on_path(finding)))?;
            Some((request.start, finding))
        };
        requests.into_iter().filter_map(cause_of).collect()
    }
}

/// Returns the child that made a span fail or take too long, as it was when that span ended. `trace` has the
/// request's spans, latest first, and `steps` are those of the span's part.
fn decisive_child(span: &Span, trace: &[Span], steps: &[Placement]) -> Option<Span> {
    let children =
        trace.iter().filter(|child| child.parent == span.id && child.start <= span.end).map(|child| {
            // A span that was still open, or whose parent was too slow, matters for its time and not for its result.
            let is_late = child.end > span.end || span.ending == Ending::Open;
            Span { ending: if is_late { Ending::Open } else { child.ending }, ..child.until(span.end) }
        });
    let mut calls = children.clone().filter(|child| child.kind != SpanKind::Backoff);
    match (span.kind, span.ending) {
        (SpanKind::Serve, Ending::Open | Ending::Timeout | Ending::DeadlineExceeded) => {
            let time_in_step = |call: &Span| -> Nanos {
                let (mut sum, mut start, mut end) = (0, call.start, call.end);
                for child in children.clone().filter(|child| child.step == call.step) {
                    (sum, start, end) =
                        (sum + child.end - child.start, start.min(child.start), end.max(child.end));
                }
                // The repetitions in a parallel group overlap.
                sum.min(end - start)
            };
            let slowest = calls
                .max_by_key(time_in_step)
                .filter(|call| time_in_step(call) > span.worked - span.start)?;
            Some(Span { ending: Ending::Open, ..slowest })
        }
        (SpanKind::Serve, Ending::Crashed) => None,
        // Other branches can end after the one that failed.
        (SpanKind::Serve, _) if steps.iter().any(|step| step.is_parallel) => {
            let is_retried = |call: &Span| {
                children
                    .clone()
                    .any(|it| it.step == call.step && it.attempt > call.attempt && it.start >= call.end)
            };
            calls.find(|call| {
                let is_required = call.step.is_some_and(|step| !steps[usize::from(step)].is_optional);
                call.ending.is_failure() && call.action != Action::Undo && is_required && !is_retried(call)
            })
        }
        // Only compensations follow the call that stops a request.
        _ => calls
            .find(|call| call.action != Action::Undo)
            .filter(|call| call.ending.is_failure() || call.ending == Ending::Open),
    }
}
