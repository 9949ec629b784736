//! Loads and saves a learner's work: in the browser, or with the host page of an embed.
//!
//! A host page takes over by adding `progress=…` to the embed's URL, as a SCORM package does. The value is what
//! the latest `progress` message contained, or empty. The browser's storage is then left alone, because several
//! students may share the browser. For the same reason, the reader of any other embed can start over.

use std::cell::RefCell;

use netsplit_lab::gallery::is_lesson;
use netsplit_lab::scenario::url_params::parameter;
use netsplit_lab::teach::lesson::{Attempt, FirstTryScore};
use serde_json::{Value, json};

use super::model::ActiveLesson;
use crate::session::work::kinds::WorkKind;
use crate::session::work::lessons::{Progress, Score, lesson_key};
use crate::session::work::merge::merge_attempts;
use crate::session::work::{device, storage};
use crate::ui::browser;

/// The maximum length of the state in a `progress` message. It is the limit of `cmi.suspend_data` in SCORM 1.2.
const MAX_HOSTED_STATE_CHARS: usize = 4096;

thread_local! {
    /// The encoded attempt, if the host page keeps it. The URL is read only once, because links change it.
    static HOSTED_ATTEMPT: RefCell<Option<String>> = RefCell::new(parameter(&browser::url_suffix(), "progress"));
}

/// Returns whether the host page keeps the learner's work.
pub fn is_hosted() -> bool {
    HOSTED_ATTEMPT.with_borrow(Option::is_some)
}

/// Returns whether this is an embed that keeps the learner's work in the browser.
pub(crate) fn is_kept_by_embed() -> bool {
    device::is_embedded() && !is_hosted()
}

/// Loads the progress through the course.
pub fn load_progress() -> Progress {
    Progress::parse(&storage::get(&WorkKind::Lessons.key("")).unwrap_or_default())
}

/// Returns whether the learner has ever completed every step of a lesson.
pub(crate) fn is_finished(active: &ActiveLesson) -> bool {
    let (key, progress) = key_and_progress(active);
    progress.get(&key).is_some_and(|record| record.steps_completed >= active.lesson.steps.len())
}

/// Loads the saved attempt into `active`, and returns the number of completed steps. An attempt that is
/// corrupt, or that belongs to a lesson with other rules, is ignored.
pub fn load(active: &mut ActiveLesson) -> usize {
    let (text, steps_completed) = if let Some(text) = HOSTED_ATTEMPT.with_borrow(Clone::clone) {
        (Some(text), 0)
    } else {
        let (key, progress) = key_and_progress(active);
        let steps_completed = progress.get(&key).map_or(0, |record| record.steps_completed);
        (storage::get(&WorkKind::Attempt.key(&key)), steps_completed)
    };
    let saved = text.as_deref().and_then(Attempt::decode);
    if let Some(attempt) = saved.filter(|attempt| attempt.has_same_rules(&active.attempt)) {
        active.attempt = attempt;
    }
    // Earlier versions saved only the number of steps.
    match active.attempt.next_step() {
        0 => steps_completed,
        next_step => next_step,
    }
}

/// Replaces an embed's attempt with the stored one, because the reader may have started over in another embed of the
/// lesson. Call this before recording anything, or saving would bring the deleted answers back.
pub(crate) fn refresh(active: &mut ActiveLesson) {
    if is_kept_by_embed() {
        active.clear_attempt();
        load(active);
    }
}

/// Deletes the learner's work in a lesson.
pub(crate) fn forget(active: &mut ActiveLesson) {
    let (key, mut progress) = key_and_progress(active);
    progress.forget(&key);
    // This comes first, because it makes room in a full storage.
    storage::set(WorkKind::Attempt, &key, "");
    storage::set(WorkKind::Lessons, "", &progress.serialize());
    active.clear_attempt();
}

/// Saves the attempt, and updates the progress through the course.
pub fn save(active: &mut ActiveLesson) {
    if is_hosted() {
        return HOSTED_ATTEMPT.set(Some(active.attempt.encode()));
    }
    let (key, mut progress) = key_and_progress(active);
    // The lesson may be open in another tab too.
    if let Some(saved) = storage::get(&WorkKind::Attempt.key(&key)).as_deref().and_then(Attempt::decode) {
        merge_attempts(&mut active.attempt, saved);
    }
    let last_step = active.attempt.steps.last().filter(|step| active.is_challenge() && step.end.is_some());
    let score = last_step.map(|step| Score { faults: step.faults as usize, time: step.time });
    progress.record(&key, active.attempt.next_step(), score);
    storage::set(WorkKind::Lessons, "", &progress.serialize());
    storage::set(WorkKind::Attempt, &key, &active.attempt.encode());
}

/// Returns the fields of a `progress` message, if the host page keeps the learner's work.
pub fn hosted_progress(active: &ActiveLesson) -> Option<Value> {
    let FirstTryScore { right, questions } = active.attempt.first_try_score(&active.lesson);
    is_hosted().then(|| {
        json!({
            "state": active.attempt.redacted(&active.document).encode_within(MAX_HOSTED_STATE_CHARS),
            "completed": active.attempt.steps.iter().all(|step| step.done),
            "right": right,
            "questions": questions,
            "items": reported_items(active),
        })
    })
}

/// Lists the first answer to each question, and whether each goal was reached without its solution.
fn reported_items(active: &ActiveLesson) -> Vec<Value> {
    let mut items = Vec::new();
    for (number, (step, record)) in (1..).zip(active.lesson.steps.iter().zip(&active.attempt.steps)) {
        if let Some(question) = &step.question {
            let right_answers = (1..).zip(&question.answers).filter(|(_, answer)| answer.right);
            items.push(json!({
                "id": format!("step-{number}-question"),
                "right": record.was_right(step),
                "chosen": record.first_answer.map(|index| index + 1),
                "right_answers": right_answers.map(|(number, _)| Value::from(number)).collect::<Value>(),
            }));
        }
        if step.goal.is_some() {
            items.push(json!({
                "id": format!("step-{number}-goal"),
                "right": record.done.then_some(!record.solution_shown),
                "solution_shown": record.solution_shown,
            }));
        }
    }
    items
}

fn key_and_progress(active: &ActiveLesson) -> (String, Progress) {
    let key = lesson_key(&active.document, &active.lesson);
    let mut progress = load_progress();
    if !is_lesson(&key) {
        progress.claim_title_record(&active.document.title, &key);
    }
    (key, progress)
}
