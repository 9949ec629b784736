//! Finds the work that is never done even without a failure, and that no objective counts: the messages that consumers
//! give up on or skip, and the failed calls of steps that are optional or run in the background.

use super::calls::Calls;
use super::job::JobResult;
use super::report::{Headline, Tone};
use super::subject::Subject;
use super::text::{Sentence, percent};

/// Losing more than this share of a part's work is as bad as violating an objective.
const MOST: f64 = 0.5;

/// Iterates over each consumer that lost any message, and each part whose best-effort calls clearly fail.
pub(super) fn find<'a>(subject: &Subject, result: &'a JobResult) -> impl Iterator<Item = &'a Calls> {
    let is_best_effort = |calls: &&Calls| subject.flows_to(&calls.part).any(|flow| flow.is_best_effort);
    let calls = result.calls.iter().filter(is_best_effort).filter(|calls| calls.have_failed(&[]));
    result.failed_messages.iter().chain(calls)
}

/// Adds the losses at today's load to a headline. They come first unless their share is small.
pub(super) fn mention(subject: &Subject, losses: &[Calls], headline: &mut Headline) {
    for loss in losses {
        let id = if loss.fate.is_empty() { "review-lost-calls" } else { "review-lost-messages" };
        let share = loss.whole_run.bad_share();
        let args = [
            ("share", percent(100.0 * share)),
            ("part", subject.label(&loss.part)),
            ("fate", loss.fate.clone()),
        ];
        if loss.have_failed(&[]) {
            headline
                .lead_with(if share > MOST { Tone::Bad } else { Tone::Warning }, Sentence::new(id, &args));
        } else {
            headline.text.append(id, &args);
        }
    }
}
