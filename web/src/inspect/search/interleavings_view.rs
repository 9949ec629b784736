//! The result pane of a search that reorders a script's statements instead of adding faults.

use netsplit_lab::batch::search::Interleavings;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::teach::counterexample::Counterexample;
use yew::Callback;

use super::model::{SearchJob, SearchMsg, SearchSheet};
use super::result_view::{stage_list, step_list, undecided_runs};
use super::view::button;
use crate::session::intent::Intent;
use crate::ui::widgets::dom::{El, el, fragment};

pub fn introduction(interleavings: &Interleavings) -> El {
    let size = match interleavings.count {
        Some(count) => translate_count("interleavings-count", count),
        None => translate("interleavings-countless", &[]),
    };
    let stages = stage_list(["interleavings-intro-search", "interleavings-intro-check", "find-intro-watch"]);
    fragment().child(el("p").child(size)).child(stages)
}

pub fn found(counterexample: &Counterexample, dispatch: &Callback<Intent>) -> El {
    let has_fix = counterexample.story.ending.as_deref().is_some_and(|ending| ending.replay.is_some());
    let footer = el("footer")
        .child(button("btn line", "i-copy", "find-copy", SearchMsg::CopyLink, dispatch))
        .child(
            has_fix.then(|| button("btn line", "i-restart", "ending-replay", SearchMsg::WatchFix, dispatch)),
        )
        .child(button("btn solid", "i-play", "find-watch", SearchMsg::Watch, dispatch));
    fragment().child(step_list(counterexample)).child(footer)
}

pub fn not_found(
    sheet: &SearchSheet,
    job: &SearchJob,
    interleavings: &Interleavings,
    dispatch: &Callback<Intent>,
) -> El {
    let earlier =
        (job.earlier_violations > 0).then(|| translate_count("find-earlier", job.earlier_violations));
    let notes = job.coverage.iter().flat_map(|coverage| &coverage.notes);
    let footer = (job.can_continue() && !sheet.is_previous(job)).then(|| {
        let msg = SearchMsg::Continue(job.limit_to_continue(job.run_limit));
        el("footer").child(button("btn line", "i-search", "find-continue", msg, dispatch))
    });
    let conclusion = if job.is_inconclusive() {
        translate("find-inconclusive-text", &[])
    } else {
        interleavings.conclusion(job.runs_tried())
    };
    fragment()
        .child(el("p").child(el("b").child(conclusion)))
        .child(undecided_runs(sheet, job))
        .children(earlier.iter().chain(notes).map(|note| el("p").child(note)))
        .child(el("p").child(raw_message("interleavings-limits")))
        .child(footer)
}
