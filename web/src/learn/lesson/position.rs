//! Says which lesson and step are open, in the run's bar or in an embed's header.

use netsplit_lab::i18n::text::translate;

use crate::session::course::model::ActiveLesson;
use crate::ui::widgets::dom::{El, el};

/// Returns whether there is a step to count: the lesson has several, and its result has not replaced them.
fn counts_steps(active: &ActiveLesson) -> bool {
    active.lesson.steps.len() > 1 && active.result.is_none()
}

/// Returns a text such as "Lesson 6, step 1 of 5". Only the lessons of the course have a number.
pub fn position_label(active: &ActiveLesson) -> String {
    let number = active.lesson.number;
    let message_id = match (number.is_some(), counts_steps(active)) {
        (true, true) => "lesson-number-and-step",
        (true, false) => "lesson-number",
        (false, true) => "lesson-place",
        (false, false) if active.is_challenge() => "lesson-challenge",
        (false, false) => "lesson-name",
    };
    let args = [
        ("number", number.unwrap_or_default().to_string()),
        ("step", (active.step_index + 1).to_string()),
        ("of", active.lesson.steps.len().to_string()),
    ];
    translate(message_id, &args)
}

/// Renders one segment for each step.
pub fn progress_bar(active: &ActiveLesson) -> Option<El> {
    let segment = |index: usize| match index {
        _ if index < active.step_index => el("i").class("on"),
        _ if index == active.step_index => el("i").class("now"),
        _ => el("i"),
    };
    let segments = (0..active.lesson.steps.len()).map(segment);
    counts_steps(active).then(|| el("span").class("parts").attr("aria-hidden", true).children(segments))
}
