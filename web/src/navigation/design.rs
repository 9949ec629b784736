//! Leads the top bar's Build link back to the user's design.

use super::history::{save_as_new_history_entry, save_position, save_run_to_history};
use super::suspend::resume_suspended_run;
use crate::browser;
use crate::context::Context;
use crate::review::entry::ReviewMsg;
use crate::run::model::SuspendedRun;
use crate::shell::mode::Mode;

/// Shows the design that a replay has suspended or that a screen covers. Returns whether there is one.
pub(super) fn return_to_design(cx: &mut Context) -> bool {
    // A lesson or the story editor would come back instead of the Build page.
    let is_plain_design = |run: &SuspendedRun| {
        run.lesson.is_none() && !run.session.narration.is_edited && run.session.scenario.is_design()
    };
    if cx.run.suspended.first().is_some_and(is_plain_design) {
        if cx.run.screen_layout.way_back.is_some() {
            cx.route(ReviewMsg::Close.into());
        }
        browser::save_cursor();
        cx.run.suspended.truncate(1);
        resume_suspended_run(cx);
        save_run_to_history(cx);
        return true;
    }
    let is_covered = cx.run.screen_layout.replaces_page
        && cx.ui.mode == Mode::Workbench
        && cx.ui.lesson.is_none()
        && cx.run.scenario.is_design();
    if is_covered {
        // The screen belongs to the previous history id, so it closes.
        save_position(cx);
        save_as_new_history_entry(cx);
    }
    is_covered
}
