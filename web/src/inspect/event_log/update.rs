//! Handles event log messages, and synchronizes the list's scroll position with the DOM.

use std::cell::Cell;
use std::rc::Rc;

use netsplit_lab::present::event_log::FilteredLog;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::model::{EventLog, EventLogMsg, ScrollSource, Viewport};
use crate::session::context::Context;
use crate::session::intent::overlay::Tab;
use crate::session::intent::selection::Selection;
use crate::ui::browser::{self, Listener};
use crate::workbench::stage::surfaces::Surfaces;

/// A scroll position within this distance of the expected one counts as unchanged (px).
const SCROLL_TOLERANCE: f64 = 2.0;

/// Tracks the scrolling of the side panel, which contains the list.
#[derive(Default)]
pub struct LogScroller {
    panel: Option<Element>,
    listener: Option<Listener>,
    /// Set by the listener, and cleared by [`poll_event_log`].
    has_scrolled: Rc<Cell<bool>>,
    /// The panel's last known `scrollTop`. A scroll event that ends elsewhere was caused by the user.
    expected_scroll_top: f64,
}

/// Handles an event log message. Choosing an entry also pauses the run there and selects its node.
pub fn update_event_log(event_log: &mut EventLog, cx: &mut Context, msg: EventLogMsg) {
    let Some(session) = cx.run.session.as_ref() else { return };
    if let Some(EventLogMsg::GoToEntry { time, event, node, line }) =
        event_log.update(msg, session.experiment())
    {
        let event = FilteredLog::event_of_line(session.experiment(), line).unwrap_or(event);
        cx.run.pause_at(time);
        cx.ui.selection = node.map_or(Selection::None, Selection::Node);
        cx.run.selected_event = Some(event);
    }
}

/// Shows the event that was selected in the space-time diagram, if the Events tab is open.
pub fn reveal_in_event_log(event_log: &mut EventLog, cx: &Context) {
    if let (Some(session), Some(event), Tab::Events) =
        (cx.run.session.as_ref(), cx.run.selected_event, cx.ui.tab)
    {
        event_log.refresh(session.experiment());
        event_log.select_event(session.experiment(), event);
    }
}

/// Updates the list if the Events tab is open.
pub fn refresh_event_log(event_log: &mut EventLog, cx: &Context) {
    if cx.ui.shows_tab(Tab::Events)
        && let Some(session) = &cx.run.session
    {
        event_log.choose_default_filter(&cx.run.panels.log.counts);
        event_log.refresh(session.experiment());
    }
}

/// Returns the panel, and the distance from the top of its content to the top of the list (px).
fn event_log_offset(log_scroller: &LogScroller, surfaces: &Surfaces) -> Option<(HtmlElement, f64)> {
    let panel: HtmlElement = log_scroller.panel.clone()?.dyn_into().ok()?;
    let list = surfaces.refs.event_log.cast::<Element>()?;
    let on_screen_offset = list.get_bounding_client_rect().top() - panel.get_bounding_client_rect().top();
    let list_offset = on_screen_offset + f64::from(panel.scroll_top());
    Some((panel, list_offset))
}

/// Reacts to scrolling since the last call, and continues an unfinished search. Returns whether the list must
/// be rendered again.
pub fn poll_event_log(
    event_log: &mut EventLog,
    log_scroller: &mut LogScroller,
    surfaces: &Surfaces,
    cx: &Context,
) -> bool {
    let mut needs_render = false;
    let has_scrolled = log_scroller.has_scrolled.replace(false);
    if has_scrolled
        && let Some((panel, list_offset)) = event_log_offset(log_scroller, surfaces)
        && let Some(session) = cx.run.session.as_ref()
    {
        let scroll_top = f64::from(panel.scroll_top());
        let is_unexpected = (scroll_top - log_scroller.expected_scroll_top).abs() > SCROLL_TOLERANCE;
        let source = if is_unexpected { ScrollSource::User } else { ScrollSource::App };
        log_scroller.expected_scroll_top = scroll_top;
        let was_following = event_log.follows_cursor;
        let viewport = Viewport { top: scroll_top - list_offset, height: f64::from(panel.client_height()) };
        let rows_changed = event_log.on_scroll(session.experiment(), viewport, source);
        let following_changed = was_following != event_log.follows_cursor;
        needs_render = rows_changed || following_changed;
    }
    if !event_log.search_complete {
        refresh_event_log(event_log, cx);
        needs_render = true;
    }
    needs_render
}

/// Attaches the scroll listener if the panel is new, and applies any pending scroll. Call this after a render.
pub fn sync_event_log_scroll(
    event_log: &mut EventLog,
    log_scroller: &mut LogScroller,
    surfaces: &Surfaces,
    cx: &Context,
) {
    let panel = browser::document().get_element_by_id("panel");
    if panel != log_scroller.panel {
        let has_scrolled = log_scroller.has_scrolled.clone();
        log_scroller.listener =
            panel.as_ref().map(|panel| Listener::new(panel, "scroll", move |_| has_scrolled.set(true)));
        log_scroller.panel = panel;
    }
    if cx.ui.shows_tab(Tab::Events)
        && let Some(offset) = event_log.pending_scroll.take()
        && let Some((panel, list_offset)) = event_log_offset(log_scroller, surfaces)
    {
        // A negative offset stands for the top of the panel, so that the filters are visible too.
        let scrolls_to_panel_top = offset < 0.0;
        panel.set_scroll_top(if scrolls_to_panel_top { 0 } else { (list_offset + offset) as i32 });
        log_scroller.expected_scroll_top = f64::from(panel.scroll_top());
    }
}
