//! Says why a request went wrong, or what it spent its time on.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::design::{Action, Effect, Ending, SegmentKind, SpanKind};

use super::waterfall::Row;
use super::{Case, Subject};
use crate::ui::util::format;

const MAX_REASONS: usize = 7;

/// The point in a row at which an event happens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Anchor {
    Start,
    /// The caller stops waiting.
    Timeout,
    End,
}

/// One event in the explanation.
pub struct Reason {
    /// The index of the row in which it happens.
    pub row: usize,
    pub anchor: Anchor,
    /// A short sentence that names the event.
    pub title: String,
    pub detail: String,
    /// Whether it is the damage itself, as opposed to a cause.
    pub is_harm: bool,
    at: u64,
}

/// Returns the notable events of a request in the order in which they happened.
pub(super) fn reasons(case: &Case<'_>) -> Vec<Reason> {
    let mut explainer = Explainer { case, reasons: Vec::new() };
    for index in 0..case.rows.len() {
        explainer.explain_delay(index);
        explainer.explain_ending(index);
        explainer.explain_effect(index);
        explainer.explain_record(index);
    }
    let mut reasons = explainer.reasons;
    netsplit_lab::small::sort_by_key(&mut reasons, |reason| reason.at);
    while reasons.len() > MAX_REASONS {
        reasons.remove(reasons.iter().rposition(|reason| !reason.is_harm).unwrap_or(MAX_REASONS));
    }
    reasons
}

struct Explainer<'a> {
    case: &'a Case<'a>,
    reasons: Vec<Reason>,
}

impl Explainer<'_> {
    /// Adds the message `build-why-{name}`, which can mention the row's caller and target, and `args`.
    fn add(&mut self, index: usize, anchor: Anchor, name: &str, args: &[(&str, String)]) -> &mut Reason {
        let (row, parts) = (&self.case.rows[index], &self.case.design.parts);
        let mut args = args.to_vec();
        args.push(("from", parts[usize::from(row.span.part)].label().to_owned()));
        args.push(("to", parts[row.part()].label().to_owned()));
        let at = match anchor {
            Anchor::Start => row.span.start,
            Anchor::Timeout => row.span.end,
            Anchor::End => row.end(),
        };
        let [title, detail] =
            ["", ".help"].map(|suffix| translate(&format!("build-why-{name}{suffix}"), &args));
        let position = self.reasons.len();
        self.reasons.push(Reason { row: index, anchor, title, detail, is_harm: false, at });
        &mut self.reasons[position]
    }

    /// Reports a part that accounts for a quarter of the response time, at the first call to it.
    fn explain_delay(&mut self, index: usize) {
        let case = self.case;
        let (row, root) = (&case.rows[index], &case.rows[0]);
        let has_timeout = case.rows.iter().any(|row| row.has_timed_out() && !row.span.is_background);
        for kind in [SegmentKind::Queued, SegmentKind::Served] {
            // Ordinary work explains neither an error nor a wrong result.
            let is_relevant = has_timeout
                || case.subject == Subject::Slow
                || (case.subject, kind) == (Subject::Failed, SegmentKind::Queued);
            let is_delay = |other: &&Row| {
                (other.part(), other.is_pool_wait()) == (row.part(), row.is_pool_wait())
                    && other.is_critical
                    && other.span.start < root.span.end
                    && other.time_spent(kind) > 0
            };
            let calls = || case.rows.iter().filter(is_delay);
            // Only the first call matters if it timed out, and the attempts may have overlapped.
            let count = if row.has_timed_out() { 1 } else { calls().count() };
            let time: u64 = calls().take(count).map(|call| call.time_spent(kind)).sum();
            let is_first = calls().next().is_some_and(|first| first.span.id == row.span.id);
            if !is_relevant || !is_first || time * 4 <= case.latency() {
                continue;
            }
            let mut args = vec![("time", format::duration(time)), ("count", count.to_string())];
            let name = match (kind, self.bottleneck_behind(row)) {
                _ if row.is_pool_wait() => "pool",
                (SegmentKind::Queued, Some(bottleneck)) => {
                    args.push(bottleneck);
                    "blocked"
                }
                (SegmentKind::Queued, None) => "queued",
                _ if row.has_timed_out() => "slow",
                _ if row.is_parallel && count == 1 => "slowest-branch",
                _ => "served",
            };
            self.add(index, Anchor::Start, name, &args);
        }
    }

    /// Returns the argument that names the bottleneck, if the row's part calls it.
    fn bottleneck_behind(&self, row: &Row) -> Option<(&'static str, String)> {
        let bottleneck = self.case.bottleneck_called_by(row)?;
        Some(("bottleneck", self.case.design.parts[bottleneck].label().to_owned()))
    }

    fn explain_ending(&mut self, index: usize) {
        let case = self.case;
        let (row, span) = (&case.rows[index], &case.rows[index].span);
        // An error that only passes on the failure of a nested call adds nothing.
        let mut nested = case.rows[index + 1..].iter().take_while(|other| other.depth > row.depth);
        let is_cause = span.kind != SpanKind::Request && !nested.any(|other| other.span.ending.is_failure());
        let is_same_step = |other: &Row| (other.span.parent, other.span.step) == (span.parent, span.step);
        let has_step_failed = span.ending.is_failure() && !case.rows[index + 1..].iter().any(is_same_step);
        // In a failed request, this would otherwise look like the cause.
        let is_tolerated = case.subject == Subject::Failed && row.is_optional && has_step_failed;
        if row.has_timed_out() {
            let name = if span.attempt == 0 { "timeout" } else { "timeout-again" };
            // Clock drift can end a timeout of 1 s a few microseconds early.
            let timeout = (row.duration() + 50_000) / 100_000 * 100_000;
            let args = [("time", format::duration(timeout)), ("number", span.attempt.to_string())];
            self.add(index, Anchor::Timeout, name, &args);
        } else if row.is_pool_wait() && span.ending == Ending::Timeout {
            self.add(index, Anchor::End, "pool-timeout", &[]);
        } else if let Some(bottleneck) = self.bottleneck_behind(row)
            && row.work_ending() == Some(Ending::Overload)
        {
            self.add(index, Anchor::End, "rejected", &[bottleneck]);
        } else if span.ending.is_failure()
            && is_cause
            && !is_tolerated
            && span.ending != Ending::DeadlineExceeded
        {
            let ending = row.work_ending().filter(|_| row.was_rejected()).unwrap_or(row.ending);
            self.add(index, Anchor::End, "failed", &[("ending", ending.id().to_owned())]);
        } else if span.ending == Ending::Hit && case.subject == Subject::StaleRead {
            self.add(index, Anchor::End, "stale", &[]).is_harm = true;
        } else if let Some(loss) = case.loss
            && case.is_lost(row)
        {
            self.add(index, Anchor::Start, "acknowledged", &[("time", format::time(span.end))]);
            let reason = self.add(index, Anchor::End, "lost", &[("time", format::time(loss.time))]);
            (reason.is_harm, reason.at) = (true, loss.time);
        }
        if row.work_ending() == Some(Ending::DeadlineExceeded) {
            self.add(index, Anchor::End, "deadline", &[]);
        }
        let is_dispensable = row.step.is_some() && (row.is_optional || span.is_background);
        if is_tolerated {
            self.add(index, Anchor::End, "tolerated", &[]).at = span.end;
        } else if case.subject == Subject::Slow && is_dispensable && has_step_failed {
            self.add(index, Anchor::End, "optional", &[]).at = span.end + 1;
        }
        if index == 0 && span.ending.is_failure() {
            let reason = self.add(index, Anchor::End, "error", &[("time", format::duration(row.duration()))]);
            // This follows a timeout that happens at the same instant.
            (reason.is_harm, reason.at) = (true, span.end + 1);
        }
    }

    /// Follows a duplicate or missing record through its topic, its job and its consumer.
    fn explain_record(&mut self, index: usize) {
        let case = self.case;
        let row = &case.rows[index];
        let is_alike = |other: &Row| (other.part(), other.span.action) == (row.part(), row.span.action);
        let is_repeat = case.rows.iter().any(|other| is_alike(other) && other.end() < row.end());
        let has_result = case.rows.iter().any(|other| case.is_job(other));
        let (name, is_harm) = match (case.subject, row.span.action, case.is_job(row)) {
            (Subject::CountedTwice, _, true) => (if is_repeat { "recomputed" } else { "computed" }, false),
            (Subject::CountedTwice, Action::Consume, _) if is_repeat => ("received-again", true),
            (Subject::Missing, _, true) => ("undelivered", true),
            (Subject::Missing, Action::Publish, _) if row.is_acknowledged_write() => {
                if has_result {
                    ("acknowledged", false)
                } else {
                    ("no-result", true)
                }
            }
            _ => return,
        };
        self.add(index, Anchor::End, name, &[("time", format::time(row.span.end))]).is_harm = is_harm;
    }

    fn explain_effect(&mut self, index: usize) {
        let case = self.case;
        let row = &case.rows[index];
        if row.work.is_some_and(|work| work.ending == Ending::Duplicate) {
            self.add(index, Anchor::End, "duplicate", &[]);
        }
        let Some((effect, _)) = row.effect else { return };
        // A retry can finish before the call that it repeats, so this goes by the order of sending.
        let is_same_call = |other: &Row| {
            other.part() == row.part() && (row.repetition.is_none() || other.repetition == row.repetition)
        };
        let is_repeat = case.rows[..index].iter().any(|other| is_same_call(other) && other.effect.is_some());
        let name = match effect {
            _ if is_repeat => "repeated",
            _ if row.span.ending.is_failure() => "anyway",
            Effect::Charge if case.subject == Subject::Unshipped => "charged",
            _ => return,
        };
        self.add(index, Anchor::End, name, &[]).is_harm = is_repeat || case.subject != Subject::Slow;
    }
}
