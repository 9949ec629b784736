//! Handles the home page's messages.

use netsplit_on_demand::{on_demand, part};

use super::WelcomeMsg;
use super::tabs::SELECTED_TAB_ID;
use crate::session::context::Context;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::navigation::open::open_in_new_entry;
use crate::session::navigation::request;
use crate::session::work::bookmark;

pub(crate) fn update_welcome(cx: &mut Context, msg: WelcomeMsg) {
    match msg {
        WelcomeMsg::OpenPattern(pattern) => {
            cx.ui.home_pattern = pattern;
            // A tab that did not fit was hidden until now, so it could not take the focus.
            cx.focus.pending_selector = Some(".live [aria-selected=true]");
            cx.focus.scroll_to_id = Some(SELECTED_TAB_ID);
        }
        WelcomeMsg::OpenRun(link) => on_demand!(part::WORKBENCH, {
            open_in_new_entry(cx, request::from_link(&link), "");
            // The visitor has read the notes, and was watching the run.
            cx.ui.show_notes = false;
            cx.dispatch.emit(PlaybackMsg::TogglePlay.into());
        }),
        WelcomeMsg::DismissBookmarks => on_demand!(part::WORKBENCH, {
            [bookmark::LESSON, bookmark::LAST_EDIT].into_iter().for_each(bookmark::clear);
            cx.ui.bookmarks.clear();
            cx.focus.pending_selector = Some(".pitch h1");
        }),
    }
}
