//! Keeps a run, its cursor, its undo history and its address together, so that reload, Back and Forward restore them.
//!
//! A run has a *history id*, under which every change to it is saved. An edit, undo or redo continues the run.
//! Whatever the user opens is another run, with its own id and its own undo history. So save the open run before
//! changing the id, and change the id before installing the next run.

use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::{on_demand, part};

use super::story_link::STORY_SUFFIX;
use super::{address, bookmarks};
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::route::Route;
use crate::session::loading::parts::if_loaded;
use crate::session::run::undo::UndoHistory;
use crate::session::simulation::document::LinkTarget;
use crate::ui::browser::{self, SavedRun};

/// The wall-clock time that restoring a cursor may take before the next frame is drawn.
pub const SEEK_BUDGET_MS: f64 = 40.0;

/// Returns whether the open run is saved. An embed belongs to its host, and the home page has no run.
pub(crate) fn keeps_history(cx: &Context) -> bool {
    matches!(cx.ui.mode, Mode::Workbench | Mode::Story)
}

/// Saves the run, and brings the current history entry and its address up to date.
pub fn save_run_to_history(cx: &Context) {
    if !keeps_history(cx) {
        return;
    }
    let link = saved_link(cx);
    store_run(cx, &link);
    let state = browser::history_state();
    // While Back or a link waits for earlier messages or for a download, the current entry is already its destination's.
    let has_left = browser::is_navigation_pending()
        && (browser::url_suffix() != browser::run_url_suffix()
            || state.as_ref().is_some_and(|(history_id, _)| *history_id != cx.ui.history_id));
    // A page such as the gallery has its own entry.
    if !has_left && Route::parse(&browser::url_fragment()).is_none() {
        browser::set_history_state(&cx.ui.history_id, &link);
        if_loaded!(part::WORKBENCH, address::follow(cx, &state.unwrap_or_default().1));
    }
}

/// Saves the run before the user leaves it. The current history entry may already belong to another one.
pub fn save_position(cx: &Context) {
    if keeps_history(cx) {
        store_run(cx, &saved_link(cx));
    }
}

fn store_run(cx: &Context, link: &str) {
    let cursor = cx.run.session.as_ref().map(|session| session.seek_target.unwrap_or(session.now()));
    let steps = if_loaded!(part::WORKBENCH, {
        bookmarks::save(cx, link);
        cx.run.history.to_text()
    });
    SavedRun { history_id: cx.ui.history_id.clone(), link: link.to_owned(), cursor, steps }.store();
}

/// Leaves the open run behind in the browser's history. An embed's history belongs to its host page.
pub fn push_history_entry(cx: &Context) {
    if cx.ui.mode != Mode::Embed {
        save_run_to_history(cx);
        browser::set_run_url_suffix("");
        browser::push_run_url();
    }
}

/// Makes the scenario that is installed next a run of its own. Returns the undo history of the previous run.
pub fn begin_run(cx: &mut Context) -> UndoHistory {
    cx.ui.history_id = browser::new_history_id();
    if_loaded!(part::WORKBENCH, browser::drop_old_runs(&cx.ui.history_id));
    std::mem::take(&mut cx.run.history)
}

/// Makes `scenario`, which is installed next, continue a saved run. A lesson restarts its step instead.
pub fn continue_run(cx: &mut Context, saved: &SavedRun, scenario: &Scenario) {
    cx.ui.history_id.clone_from(&saved.history_id);
    let steps = if cx.ui.lesson.is_none() { &saved.steps } else { "" };
    cx.run.history = if_loaded!(part::WORKBENCH, UndoHistory::from_text(steps, scenario));
}

/// Returns to the moment at which the user left the saved run that has just been installed.
pub fn restore_moment(cx: &mut Context, saved: &SavedRun) {
    // If the link has led to the same time, it has also led to the same event.
    let now = cx.run.session.as_ref().map(|session| session.now());
    restore_cursor(cx, saved.cursor.filter(|_| cx.ui.lesson.is_none() && saved.cursor != now));
}

/// Seeks to a saved cursor position, if there is one.
pub fn restore_cursor(cx: &mut Context, cursor: Option<u64>) {
    if let Some((cursor, session)) = cursor.zip(cx.run.session.as_mut()) {
        session.seek_eagerly(cursor, SEEK_BUDGET_MS, browser::now_ms);
    }
}

/// Removes the scenario from the URL, without adding a history entry.
pub fn clear_run_url() {
    browser::set_scenario_url("");
}

/// Returns the URL fragment to share. During a lesson, it leads to the current step instead of the run.
pub fn share_link(cx: &Context, target: LinkTarget) -> String {
    on_demand!(part::VIEWER, encode_link(cx, target, netsplit_lab::link))
}

/// Returns the URL fragment that the browser stores. It has the secrets of pasted files, so never show it.
pub fn saved_link(cx: &Context) -> String {
    on_demand!(part::VIEWER, encode_link(cx, LinkTarget::Cursor, netsplit_lab::private_link))
}

fn encode_link(cx: &Context, target: LinkTarget, encode: fn(Scenario) -> String) -> String {
    cx.ui.lesson.as_ref().map_or_else(
        || run_link(cx, target, encode) + if cx.ui.mode == Mode::Story { STORY_SUFFIX } else { "" },
        |active_lesson| on_demand!(part::WORKBENCH, active_lesson.link(encode)),
    )
}

/// Returns the URL fragment for the run itself, even during a lesson.
fn run_link(cx: &Context, target: LinkTarget, encode: fn(Scenario) -> String) -> String {
    let selected = cx.ui.selection.to_link_name(&cx.run.frame).filter(|_| target == LinkTarget::Cursor);
    cx.run
        .session
        .as_ref()
        .map(|session| encode(session.link_document(target, selected, cx.run.chart_window_secs)))
        .unwrap_or_default()
}
