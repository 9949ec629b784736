//! Stores what the student has mastered, and shows it as three marks.

use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::scenario::json;
use netsplit_practice::{Kind, MASTERY_STREAK, Progress};

use crate::session::course::outline::CourseEntry;
use crate::session::work::kinds::WorkKind;
use crate::session::work::storage;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The key of the unfinished review, in the tab's storage.
pub(super) const REVIEW_KEY: &str = "practice-review";

pub(crate) fn load() -> Progress {
    let text = storage::get(&WorkKind::Practice.key("")).unwrap_or_default();
    Progress::from_json(&json::parse(&text).unwrap_or_default())
}

pub(super) fn save(progress: &Progress) {
    storage::merge(WorkKind::Practice, "", &json::compact(&progress.to_json()));
}

/// Makes the next review a new one. The answers in the unfinished one have counted already.
pub(crate) fn discard_review() {
    storage::set_in_tab(REVIEW_KEY, "");
}

/// Returns the kinds of the next review.
pub(crate) fn review_kinds(progress: &Progress, course: &[CourseEntry]) -> Vec<&'static Kind> {
    progress.review(&|lesson| course.iter().any(|entry| entry.id == lesson && entry.is_complete()))
}

/// Returns the URL fragment that opens a new problem of a kind.
pub(crate) fn link(kind: &Kind) -> String {
    format!("#practice/{}", kind.id())
}

/// Describes a streak, which is `None` for a kind that has not been tried.
pub(crate) fn describe(streak: Option<u32>) -> String {
    match streak {
        None => translate("practice-untried", &[]),
        Some(0) => translate("practice-last-wrong", &[]),
        Some(MASTERY_STREAK) => translate_count("practice-mastered", MASTERY_STREAK.into()),
        Some(streak) => translate_count("practice-streak", streak.into()),
    }
}

/// Renders a dot for each correct problem in a row, or a cross after a wrong one.
pub(crate) fn marks(streak: Option<u32>) -> El {
    let mark = |index: u32| match streak {
        Some(0) if index == 0 => icon("i-x", "i14"),
        _ => el("i").class(if streak > Some(index) { "on" } else { "" }),
    };
    el("span")
        .class(if streak == Some(MASTERY_STREAK) { "mastery full" } else { "mastery" })
        .attr("role", "img")
        .attr("aria-label", describe(streak))
        .children((0..MASTERY_STREAK).map(mark))
}
