//! Plays a story, such as a search's result, and returns to the user's run exactly as it was left.

use std::mem::take;

use netsplit_lab::scenario::Scenario;

use super::dialog::set_dialog;
use super::history::{begin_run, push_history_entry, restore_cursor};
use super::open::install_session;
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Drawer;
use crate::session::run::model::{SuspendedRun, error_toast};
use crate::session::simulation::Session;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;

/// Closes the dialog, suspends the open run, and plays `story`.
pub fn watch_story(cx: &mut Context, story: Scenario) {
    let story = match Session::open(story) {
        Ok(session) => session,
        Err(problems) => return cx.show_toast(error_toast(&problems)),
    };
    cx.ui.resume_after_dialog = false;
    set_dialog(cx, None);
    let url_suffix = browser::run_url_suffix();
    push_history_entry(cx);
    let Some(session) = cx.run.session.take() else { return };
    let (history_id, undo_history) = (cx.ui.history_id.clone(), begin_run(cx));
    cx.run.suspended.push(SuspendedRun {
        history_id,
        url_suffix,
        session,
        undo_history,
        lesson: cx.ui.lesson.take(),
        mode: cx.ui.mode,
        tab: take(&mut cx.ui.tab),
        show_captions: std::mem::replace(&mut cx.ui.options.show_captions, true),
    });
    if cx.ui.mode != Mode::Embed {
        cx.ui.mode = Mode::Story;
    }
    switch_to(cx, story, PlayState::Playing);
}

/// Returns to the suspended run in a new history entry, so that Back leads to the story.
pub fn return_from_story(cx: &mut Context) {
    push_history_entry(cx);
    if let Some(run) = cx.run.suspended.last().filter(|run| run.mode != Mode::Embed) {
        browser::replace_run_url(&run.url_suffix);
    }
    resume_suspended_run(cx);
}

/// Reopens the run that was suspended last.
pub fn resume_suspended_run(cx: &mut Context) {
    let Some(run) = cx.run.suspended.pop() else { return };
    cx.ui.history_id = run.history_id;
    cx.run.history = run.undo_history;
    (cx.ui.lesson, cx.ui.mode, cx.ui.tab) = (run.lesson, run.mode, run.tab);
    cx.ui.options.show_captions = run.show_captions;
    let cursor = run.session.now();
    switch_to(cx, run.session, PlayState::Paused);
    // Installing a story seeks to its start.
    restore_cursor(cx, Some(cursor));
}

fn switch_to(cx: &mut Context, session: Session, play_state: PlayState) {
    (cx.ui.drawer, cx.ui.show_notes, cx.ui.toast) = (Drawer::Closed, false, None);
    install_session(cx, session, play_state);
    cx.focus.opener = None;
    cx.focus.pending_selector = Some(".taught .rail h2, .play");
}
