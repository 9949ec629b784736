//! Leads the top bar's Build link back to a design that is open but hidden.

use super::history::{save_position, save_run_to_history};
use super::suspend::resume_suspended_run;
use crate::browser;
use crate::context::Context;
use crate::review::entry::ReviewMsg;
use crate::run::model::SuspendedRun;
use crate::shell::mode::Mode;
use crate::work::autosave::new_history_id;

fn is_suspended(cx: &Context) -> bool {
    // A lesson or the story editor would come back instead of the Build page.
    let is_plain_design = |run: &SuspendedRun| {
        run.lesson.is_none() && !run.session.narration.is_edited && run.session.scenario.is_design()
    };
    cx.run.suspended.first().is_some_and(is_plain_design)
}

/// Returns whether a replay has suspended a design, or a screen covers one.
pub(super) fn has_hidden_design(cx: &Context) -> bool {
    let is_covered = cx.run.screen_layout.replaces_page
        && cx.ui.mode == Mode::Workbench
        && cx.ui.lesson.is_none()
        && cx.run.scenario.is_design();
    is_covered || is_suspended(cx)
}

/// Shows the hidden design. Returns whether there is one.
pub(super) fn return_to_design(cx: &mut Context) -> bool {
    if !has_hidden_design(cx) {
        return false;
    }
    if is_suspended(cx) {
        if cx.run.screen_layout.way_back.is_some() {
            cx.route(ReviewMsg::Close.into());
        }
        browser::save_cursor();
        cx.run.suspended.truncate(1);
        resume_suspended_run(cx);
    } else {
        // The screen belongs to the previous history id, so it closes.
        save_position(cx);
        cx.ui.history_id = new_history_id(&cx.ui.history_id);
    }
    save_run_to_history(cx);
    true
}
