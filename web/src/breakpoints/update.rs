//! Breakpoints: what hands do to them, and what is said where one stops the run.

use netsplit_lab::text::say;

use super::App;
use super::delays::{Due, KEEP};
use crate::model::breaks::{Deed, sentence};
use crate::model::format;
use crate::model::ui::{Drawer, Tab, Toast};

impl App {
    pub(super) fn breaks(&mut self, deed: Deed) {
        if deed == Deed::Show {
            self.ui.tab = Tab::Events;
            self.ui.sheet = None;
            if self.is_slim() {
                self.ui.drawer = Drawer::Analysis;
            }
        }
        match deed {
            Deed::Show | Deed::Edit(_) => self.focus.goal = Some(".brkform select"),
            // What had the focus is no longer there.
            Deed::Remove(_) => self.focus.goal = Some(".breaks .fold"),
            _ => {}
        }
        self.run.breaks.does(deed);
        // The run is told where to stop.
        if let Some(session) = self.run.session.as_mut() {
            session.breaks.clone_from(&self.run.breaks.list);
        }
        self.after(Due::Keep, KEEP);
    }

    /// A breakpoint has stopped the run: says so. True where one has.
    pub(super) fn broke(&mut self) -> bool {
        let Some(session) = self.run.session.as_mut() else { return false };
        let Some(at) = session.take_break() else { return false };
        let Some(point) = self.run.breaks.list.get(at) else { return false };
        let words = sentence(&point.at, session.experiment(), &session.legend);
        let now = session.now();
        self.run.breaks.hit = Some((at, now));
        let facts = [("time", format::exact(now)), ("number", (at + 1).to_string()), ("what", words)];
        self.ui.alarm = say("break-stopped", &facts);
        self.toast(Toast::new(&self.ui.alarm, false, 6000.0));
        true
    }
}
