//! Reacts to URL changes by opening a run, or a page such as the gallery.
//!
//! The URL's fragment selects the page. A page covers the run, which stays unchanged beneath it.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::url_params::{self, UrlTarget};
use netsplit_lab::teach::explanation::Question;

use super::address::{self, LAST_DESIGN_FRAGMENT};
use super::bookmarks;
use super::code::is_exercise_url;
use super::design::{BUILD_FRAGMENT, has_hidden_design, return_to_design};
use super::dialog::set_dialog;
use super::history::{begin_run, continue_run, restore_moment, save_position, save_run_to_history};
use super::lesson::enter_lesson;
use super::modes::{choose_story_mode, leave_welcome};
use super::open::{open_paused, open_request, return_to_welcome, show_open_error};
use super::request::{self, OpenRequest};
use super::story_link::PREDICT_SUFFIX;
use super::suspend::resume_suspended_run;
use crate::session::context::Context;
use crate::session::intent::inquiry::Inquiry;
use crate::session::intent::mode::{Mode, UrlOptions};
use crate::session::intent::overlay::Dialog;
use crate::session::intent::route::{Route, has_fragment};
use crate::ui::browser::{self, SavedRun};

/// Opens the page that the URL names at startup, if any.
pub fn open_initial_route(cx: &mut Context) {
    let route = Route::requested(cx.ui.mode);
    // A page's fragment is not part of the run's URL.
    let fragment = if route.is_some() { String::new() } else { browser::url_fragment() };
    browser::set_run_url_suffix(&(browser::url_query() + &fragment));
    if cx.ui.dialog.is_none() && route.is_some() {
        set_dialog(cx, route.map(Dialog::Page));
    }
    explain_if_requested(cx, &browser::url_suffix());
}

/// Opens "What happened" if the URL has `explain=1`.
fn explain_if_requested(cx: &Context, url: &str) {
    if url_params::parameter(url, "explain").is_some_and(|it| it == "1") && cx.ui.mode == Mode::Workbench {
        let question = if cx.run.scenario.faults.is_empty() { Question::Worst } else { Question::LastFault };
        cx.dispatch.emit(Inquiry { question, run_index: 0, evidence: None }.into());
    }
}

/// Puts the saved work that the new URL asks for into its history entry. Call this before [`on_url_changed`].
pub(crate) fn resolve_saved_work(cx: &Context) {
    if browser::url_fragment() != LAST_DESIGN_FRAGMENT || !has_hidden_design(cx) {
        address::resolve(&cx.ui.history_id);
    }
}

/// Opens or closes a page, or opens another run, to match the new URL.
pub fn on_url_changed(cx: &mut Context) {
    if let Some(route) = Route::requested(cx.ui.mode) {
        return set_dialog(cx, Some(Dialog::Page(route)));
    }
    // In an embed, ignore links to pages, such as glossary terms.
    if Route::parse(&browser::url_fragment()).is_some() {
        return;
    }
    if matches!(cx.ui.dialog, Some(Dialog::Page(_))) {
        set_dialog(cx, None);
    }
    let (suffix, fragment) = (browser::url_suffix(), browser::url_fragment());
    if is_home_entry(&suffix) && cx.ui.mode != Mode::Embed {
        if cx.ui.mode == Mode::Welcome {
            cx.ui.bookmarks = bookmarks::load();
        } else {
            return_to_welcome(cx);
        }
        browser::replace_run_url(&suffix);
    } else if let Some(saved) = browser::saved_run() {
        browser::set_run_url_suffix(&suffix);
        restore(cx, &saved);
    } else if fragment == LAST_DESIGN_FRAGMENT && return_to_design(cx) {
        browser::set_run_url_suffix(&browser::url_suffix());
    } else if suffix != browser::run_url_suffix() {
        browser::set_run_url_suffix(&suffix);
        open_request(cx, request::from_url(&suffix), &suffix);
        explain_if_requested(cx, &suffix);
        // Opening a scenario clears the URL. Put back the address of the Build page, exercise or gallery scenario.
        if has_fragment(&suffix, BUILD_FRAGMENT) {
            browser::replace_run_url(BUILD_FRAGMENT);
        } else if is_exercise_url(&suffix) && cx.ui.dialog.is_none() {
            browser::replace_run_url(&fragment);
        } else if let (UrlTarget::Gallery(id), None) = (url_params::target(&suffix), &cx.ui.dialog) {
            let predict = if cx.run.scenario.asks_predictions() { PREDICT_SUFFIX } else { "" };
            browser::replace_run_url(&format!("?scenario={id}{predict}"));
        }
    }
}

/// Returns whether the current history entry, whose URL ends in `suffix`, is the home page's.
pub fn is_home_entry(suffix: &str) -> bool {
    browser::saved_run().is_none()
        && !suffix.contains('#')
        && !is_exercise_url(suffix)
        && url_params::target(suffix) == UrlTarget::Nothing
        && UrlOptions::parse(suffix, false).allow_welcome
}

/// Returns to the run of the current history entry.
fn restore(cx: &mut Context, saved: &SavedRun) {
    if saved.history_id != cx.ui.history_id {
        save_position(cx);
        if cx.run.suspended.last().is_some_and(|run| run.history_id == saved.history_id) {
            resume_suspended_run(cx);
        } else {
            match request::from_link(&saved.link) {
                OpenRequest::Scenario(scenario) => reopen(cx, saved, *scenario),
                other => return open_request(cx, other, ""),
            }
        }
    }
    // The run may have changed in another entry since the user left this one.
    save_run_to_history(cx);
}

fn reopen(cx: &mut Context, saved: &SavedRun, scenario: Scenario) {
    leave_welcome(cx);
    let scenario = enter_lesson(cx, scenario);
    choose_story_mode(cx, &saved.link, &scenario);
    continue_run(cx, saved, &scenario);
    if open_paused(cx, scenario) {
        restore_moment(cx, saved);
    } else {
        begin_run(cx);
        show_open_error(cx);
    }
}
