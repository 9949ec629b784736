//! Saves the run with its browser history entry, so that reload, Back and Forward restore it.

use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::{on_demand, part};

use super::bookmarks;
use super::story_link::STORY_SUFFIX;
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::route::Route;
use crate::session::loading::parts::if_loaded;
use crate::session::simulation::document::LinkTarget;
use crate::ui::browser;

/// A history id with this prefix makes the reloaded app return to the home page.
pub const WELCOME_HISTORY_PREFIX: &str = "first";

/// The wall-clock time that restoring a cursor may take before the next frame is drawn.
pub const SEEK_BUDGET_MS: f64 = 40.0;

/// Saves `link` with the current history entry, and as a bookmark.
///
/// Does nothing in an embed, which its host controls, on the home page, which has no edits to lose,
/// or under a page such as the gallery, which has its own entry.
pub fn save_link_to_history(cx: &Context, link: &str) {
    if_loaded!(part::WORKBENCH, bookmarks::save(cx, link));
    // While a link waits for its download, the current entry is already that link's.
    if !cx.ui.awaited_parts.is_empty() && browser::url_suffix() != browser::run_url_suffix() {
        return;
    }
    if matches!(cx.ui.mode, Mode::Workbench | Mode::Story) && Route::parse(&browser::url_fragment()).is_none()
    {
        browser::save_run(&cx.ui.history_id, link);
    }
}

/// Saves the run's current state with the current history entry.
pub fn save_run_to_history(cx: &Context) {
    if cx.ui.mode != Mode::Welcome {
        save_link_to_history(cx, &saved_link(cx));
    }
}

/// Records where the user is in the open run. Call this before leaving it.
pub fn save_position(cx: &Context) {
    browser::save_cursor();
    if cx.ui.mode != Mode::Welcome {
        if_loaded!(part::WORKBENCH, bookmarks::save(cx, &saved_link(cx)));
    }
}

/// Saves a newly opened run under a new history id.
pub fn save_as_new_history_entry(cx: &mut Context) {
    cx.ui.history_id = browser::new_history_id();
    save_run_to_history(cx);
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
