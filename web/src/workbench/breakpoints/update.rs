//! Handles breakpoint messages, and tells the user when a breakpoint stops the run.

use netsplit_lab::i18n::text::translate;

use crate::session::context::{Context, SAVE_DEBOUNCE_MS, Timer};
use crate::session::intent::overlay::{Tab, Toast};
use crate::session::run::breakpoints::{BreakpointHit, BreakpointMsg, describe_breakpoint};
use crate::ui::util::format;

/// Handles a breakpoint message, then passes the resulting list on to the session.
pub fn update_breakpoints(cx: &mut Context, msg: BreakpointMsg) {
    if msg == BreakpointMsg::OpenForm {
        cx.ui.open_tab(Tab::Events);
        cx.ui.sheet = None;
    }
    match msg {
        BreakpointMsg::OpenForm | BreakpointMsg::Edit(_) => {
            cx.focus.pending_selector = Some(".brkform select")
        }
        // The focused button is about to disappear, so focus the button that collapses the list.
        BreakpointMsg::Remove(_) => cx.focus.pending_selector = Some(".breaks .fold"),
        _ => {}
    }
    cx.run.breakpoints.update(msg);
    if let Some(session) = cx.run.session.as_mut() {
        session.breakpoints.clone_from(&cx.run.breakpoints.list);
    }
    cx.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
}

/// Shows a toast if a breakpoint has just stopped the run. Returns whether one has.
pub fn report_breakpoint_hit(cx: &mut Context) -> bool {
    let Some(session) = cx.run.session.as_mut() else { return false };
    let Some(index) = session.take_breakpoint_hit() else { return false };
    let Some(breakpoint) = cx.run.breakpoints.list.get(index) else { return false };
    let description = describe_breakpoint(&breakpoint.at, session.experiment(), &session.legend);
    let now = session.now();
    cx.run.breakpoints.hit = Some(BreakpointHit { index, time: now });
    let args =
        [("time", format::precise_time(now)), ("number", (index + 1).to_string()), ("what", description)];
    cx.ui.alert = translate("break-stopped", &args);
    cx.show_toast(Toast::notice(&cx.ui.alert, 6000.0));
    true
}
