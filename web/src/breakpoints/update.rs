//! Breakpoints: what hands do to them, and what is said where one stops the run.

use netsplit_lab::text::say;

use super::model::{BreakpointHit, BreakpointMsg, describe_breakpoint};
use crate::app::App;
use crate::app::timers::{SAVE_DEBOUNCE_MS, Timer};
use crate::shell::model::{Drawer, Tab, Toast};
use crate::util::format;

impl App {
    pub fn update_breakpoints(&mut self, msg: BreakpointMsg) {
        if msg == BreakpointMsg::OpenForm {
            self.ui.tab = Tab::Events;
            self.ui.sheet = None;
            if self.is_compact() {
                self.ui.drawer = Drawer::Analysis;
            }
        }
        match msg {
            BreakpointMsg::OpenForm | BreakpointMsg::Edit(_) => {
                self.focus.pending_selector = Some(".brkform select")
            }
            // What had the focus is no longer there.
            BreakpointMsg::Remove(_) => self.focus.pending_selector = Some(".breaks .fold"),
            _ => {}
        }
        self.run.breakpoints.update(msg);
        // The run is told where to stop.
        if let Some(session) = self.run.session.as_mut() {
            session.breakpoints.clone_from(&self.run.breakpoints.list);
        }
        self.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
    }

    /// A breakpoint has stopped the run: says so. True where one has.
    pub fn report_breakpoint_hit(&mut self) -> bool {
        let Some(session) = self.run.session.as_mut() else { return false };
        let Some(at) = session.take_breakpoint_hit() else { return false };
        let Some(point) = self.run.breakpoints.list.get(at) else { return false };
        let words = describe_breakpoint(&point.at, session.experiment(), &session.legend);
        let now = session.now();
        self.run.breakpoints.hit = Some(BreakpointHit { index: at, time: now });
        let facts = [("time", format::precise_time(now)), ("number", (at + 1).to_string()), ("what", words)];
        self.ui.alert = say("break-stopped", &facts);
        self.show_toast(Toast::notice(&self.ui.alert, 6000.0));
        true
    }
}
