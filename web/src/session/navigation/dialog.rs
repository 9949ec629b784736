//! Opens and closes dialogs. A page, such as the gallery, is a dialog with a history entry of its own.

use super::history::{clear_run_url, save_run_to_history};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::overlay::Dialog;
use crate::session::intent::route::Route;
use crate::session::run::model::Run;
use crate::ui::browser;

/// Returns from a page to the run. This adds a history entry, so that Back reopens the page.
pub fn close_route(cx: &Context) {
    if Route::parse(&browser::url_fragment()).is_some() {
        browser::push_run_url();
        save_run_to_history(cx);
    }
    show_run_title(cx);
}

/// Names the browser tab after the run, or after the site if there is none or its title is hidden.
pub fn show_run_title(cx: &Context) {
    let is_hidden = cx.run.screen_layout.neutral_title_id.is_some();
    browser::set_title(if is_hidden { "" } else { &cx.run.scenario.title });
}

/// Returns the page that is open, or that the open dialog covers.
pub fn visible_route(ui: &Ui) -> Option<Route> {
    match ui.dialog.as_ref()? {
        Dialog::Page(route) => Some(route.clone()),
        Dialog::Help | Dialog::BadFile(_) => Route::requested(ui.mode),
        _ => None,
    }
}

/// Opens a dialog, or closes the current one. Playback pauses while a dialog is open.
pub fn set_dialog(cx: &mut Context, dialog: Option<Dialog>) {
    let is_page = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::Page(_)));
    // Closing a dialog that covers a page, such as the gallery, returns to that page.
    let dialog =
        dialog.or_else(|| visible_route(&cx.ui).filter(|_| !is_page(&cx.ui.dialog)).map(Dialog::Page));
    if dialog.is_some() && cx.ui.dialog.is_none() {
        if cx.focus.opener.is_none() {
            cx.focus.opener = browser::focused_element();
        }
        cx.ui.resume_after_dialog = cx.run.session.as_ref().is_some_and(|session| session.playback.playing);
        set_playing(&mut cx.run, false);
    } else if dialog.is_none() {
        // Clear the flag even if no dialog was open.
        let should_resume = std::mem::take(&mut cx.ui.resume_after_dialog);
        if should_resume && cx.ui.dialog.is_some() {
            set_playing(&mut cx.run, true);
        }
    }
    let is_bad_link = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::BadLink(_)));
    if is_bad_link(&cx.ui.dialog) && !is_bad_link(&dialog) {
        // The URL still holds the broken link, which has nothing to do with the visible run.
        if is_page(&dialog) { browser::set_run_url_suffix("") } else { clear_run_url() }
    }
    if is_page(&cx.ui.dialog) && dialog.is_none() {
        close_route(cx);
    }
    cx.ui.dialog = dialog;
}

fn set_playing(run: &mut Run, playing: bool) {
    if let Some(session) = &mut run.session {
        session.playback.set_playing(playing);
    }
}
