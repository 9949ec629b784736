//! Handles breakpoint messages, and tells the user when a breakpoint stops the run.

use netsplit_lab::i18n::text::translate;

use super::model::{BreakpointHit, BreakpointMsg, describe_breakpoint};
use crate::app::App;
use crate::app::timers::{SAVE_DEBOUNCE_MS, Timer};
use crate::shell::model::{Drawer, Tab, Toast};
use crate::util::format;

impl App {
    /// Handles a breakpoint message, then passes the resulting list on to the session.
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
            // The focused button is about to disappear, so focus the button that collapses the list.
            BreakpointMsg::Remove(_) => self.focus.pending_selector = Some(".breaks .fold"),
            _ => {}
        }
        self.run.breakpoints.update(msg);
        if let Some(session) = self.run.session.as_mut() {
            session.breakpoints.clone_from(&self.run.breakpoints.list);
        }
        self.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
    }

    /// Shows a toast if a breakpoint has just stopped the run. Returns whether one has.
    pub fn report_breakpoint_hit(&mut self) -> bool {
        let Some(session) = self.run.session.as_mut() else { return false };
        let Some(index) = session.take_breakpoint_hit() else { return false };
        let Some(breakpoint) = self.run.breakpoints.list.get(index) else { return false };
        let description = describe_breakpoint(&breakpoint.at, session.experiment(), &session.legend);
        let now = session.now();
        self.run.breakpoints.hit = Some(BreakpointHit { index, time: now });
        let args =
            [("time", format::precise_time(now)), ("number", (index + 1).to_string()), ("what", description)];
        self.ui.alert = translate("break-stopped", &args);
        self.show_toast(Toast::notice(&self.ui.alert, 6000.0));
        true
    }
}
