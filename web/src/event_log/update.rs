//! The event log: where it leads, and where it is scrolled to.

use web_sys::{Element, HtmlElement};

use super::model::EventLogMsg;
use crate::app::App;
use crate::browser;
use crate::browser::Listener;
use crate::shell::model::{Selection, Tab};

/// The panel that scrolls, once it was there, with the ear for it; and what it was scrolled to by the page itself.
#[derive(Default)]
pub struct LogScroller {
    panel: Option<Element>,
    listener: Option<Listener>,
    moved: std::rc::Rc<std::cell::Cell<bool>>,
    set: f64,
}

impl App {
    /// Something done to the list; an entry that was chosen leads to its moment.
    pub fn update_event_log(&mut self, msg: EventLogMsg) {
        let Some(session) = self.run.session.as_ref() else { return };
        if let Some(EventLogMsg::GoToEntry { time, event, node, .. }) =
            self.event_log.update(msg, session.experiment())
        {
            self.run.pause_at(time);
            self.ui.selection = node.map_or(Selection::None, Selection::Node);
            self.run.selected_event = Some(event);
        }
    }

    /// Brings the list up to the run.
    pub fn refresh_event_log(&mut self) {
        if let Some(session) = self.run.session.as_ref().filter(|_| self.ui.tab == Tab::Events) {
            self.event_log.choose_default_filter(&self.run.panels.log.counts);
            self.event_log.refresh(session.experiment());
        }
    }

    /// Where the list begins within the panel that scrolls, and that panel.
    fn event_log_offset(&self) -> Option<(HtmlElement, f64)> {
        let panel: HtmlElement =
            self.log_scroller.panel.clone().and_then(|p| wasm_bindgen::JsCast::dyn_into(p).ok())?;
        let list = self.refs.event_log.cast::<Element>()?;
        let (a, b) = (list.get_bounding_client_rect().top(), panel.get_bounding_client_rect().top());
        let top = a - b + f64::from(panel.scroll_top());
        Some((panel, top))
    }

    /// It was scrolled. True where other rows are to be made, or a search has not come to its end.
    pub fn poll_event_log(&mut self) -> bool {
        let mut more = false;
        if self.log_scroller.moved.take()
            && let Some((panel, top)) = self.event_log_offset()
            && let Some(session) = self.run.session.as_ref()
        {
            let at = f64::from(panel.scroll_top());
            let by_user = (at - self.log_scroller.set).abs() > 2.0;
            self.log_scroller.set = at;
            let followed = self.event_log.follows_cursor;
            let seen = (at - top, f64::from(panel.client_height()));
            more = self.event_log.on_scroll(session.experiment(), seen, by_user)
                || followed != self.event_log.follows_cursor;
        }
        if !self.event_log.search_complete {
            self.refresh_event_log();
            more = true;
        }
        more
    }

    /// After the page was made: listens to the panel, and scrolls it where it is to be.
    pub fn sync_event_log_scroll(&mut self) {
        let panel = browser::document().get_element_by_id("panel");
        if panel != self.log_scroller.panel {
            let moved = self.log_scroller.moved.clone();
            self.log_scroller.listener =
                panel.as_ref().map(|panel| Listener::new(panel, "scroll", move |_| moved.set(true)));
            self.log_scroller.panel = panel;
        }
        if self.ui.tab == Tab::Events
            && let Some(to) = self.event_log.pending_scroll.take()
            && let Some((panel, top)) = self.event_log_offset()
        {
            panel.set_scroll_top(if to < 0.0 { 0 } else { (top + to) as i32 });
            self.log_scroller.set = f64::from(panel.scroll_top());
        }
    }
}
