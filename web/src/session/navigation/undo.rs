//! Undoes and redoes edits by opening the scenario that was recorded for them.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::branches::diff::describe_edit;
use netsplit_lab::scenario::Scenario;

use super::autosave::return_to_owner;
use super::history::{SEEK_BUDGET_MS, save_run_to_history};
use super::open::{open_scenario, show_outcome};
use super::suspend::return_from_story;
use crate::session::context::Context;
use crate::session::intent::overlay::Toast;
use crate::session::intent::selection::Selection;
use crate::session::run::undo::HistoryStep;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;

/// Undoes or redoes one edit.
pub fn undo_or_redo(cx: &mut Context, step: HistoryStep) {
    let is_undo = step == HistoryStep::Undo;
    if is_undo && !cx.run.history.can_step(step) && !cx.run.suspended.is_empty() {
        return return_from_story(cx);
    }
    let Some(session) = cx.run.session.as_ref() else { return };
    // The previous step's seek may not have finished.
    let now = session.seek_target.unwrap_or(session.now());
    let playback = session.playback.clone();
    let previous = session.document();
    let Some((document, saved_cursor)) = cx.run.history.step(step, now) else { return };
    return_to_owner(cx);
    // If the setup is unchanged, keep the cursor and the selection.
    let same_setup = document.has_same_system(&previous)
        && document.workload == previous.workload
        && document.network == previous.network
        && document.seed == previous.seed;
    let selection = cx.ui.selection.clone();

    if open_scenario(cx, Scenario::clone(&document), PlayState::playing_if(playback.playing)) {
        if let Some(session) = cx.run.session.as_mut() {
            session.playback.copy_speed_from(&playback);
            session.seek_eagerly(
                if same_setup { now } else { saved_cursor },
                SEEK_BUDGET_MS,
                browser::now_ms,
            );
        }
        if cx.run.screen_layout.reopens_at_end && document.system.algorithm == previous.system.algorithm {
            show_outcome(cx);
        }
        // A fault is selected by its index, which the step may have changed.
        if same_setup && !matches!(selection, Selection::Fault(_)) {
            cx.ui.selection = selection;
        }
        save_run_to_history(cx);
    }
    let (before, after) = if is_undo { (&*document, &previous) } else { (&previous, &*document) };
    let description = describe_edit(before, after);

    let message_id = match (is_undo, description.is_empty()) {
        (true, true) => "undone",
        (true, false) => "undone-what",
        (false, true) => "redone",
        (false, false) => "redone-what",
    };
    cx.show_toast(Toast::notice(translate(message_id, &[("what", description)]), 4000.0));
}
