//! The Build link: the empty canvas, and the way back to a design that is open but hidden.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::Part;
use netsplit_on_demand::{on_demand, part};

use super::autosave::new_history_id;
use super::history::{save_position, save_run_to_history};
use super::suspend::resume_suspended_run;
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::route::has_fragment;
use crate::session::run::model::SuspendedRun;

pub(crate) fn is_suspended(cx: &Context) -> bool {
    // A lesson or the story editor would come back instead of the Build page.
    let is_plain_design = |run: &SuspendedRun| {
        run.lesson.is_none() && !run.session.narration.is_edited && run.session.scenario.is_design()
    };
    cx.run.suspended.first().is_some_and(is_plain_design)
}

/// Returns whether a replay has suspended a design, or a screen covers one.
pub(super) fn has_hidden_design(cx: &Context) -> bool {
    let is_covered = cx.run.screen_layout.replaces_page
        && cx.ui.mode == Mode::Workbench
        && cx.ui.lesson.is_none()
        && cx.run.scenario.is_design();
    is_covered || is_suspended(cx)
}

/// Shows the hidden design. Returns whether there is one.
pub(crate) fn return_to_design(cx: &mut Context) -> bool {
    if !has_hidden_design(cx) {
        return false;
    }
    save_position(cx);
    if is_suspended(cx) {
        if let Some(close) = cx.run.screen_layout.on_leave.take() {
            cx.route(close);
        }
        cx.run.suspended.truncate(1);
        resume_suspended_run(cx);
    } else {
        // The screen belongs to the previous history id, so it closes.
        cx.ui.history_id = new_history_id(&cx.ui.history_id);
    }
    save_run_to_history(cx);
    true
}

/// Returns whether `link` replaces an open design with the empty canvas, which to the user is an edit.
pub(super) fn clears_canvas(cx: &Context, link: &str) -> bool {
    has_fragment(link, BUILD_FRAGMENT) && cx.run.scenario.is_design() && cx.ui.lesson.is_none()
}

/// The URL fragment that opens [`EMPTY_DESIGN`].
pub const BUILD_FRAGMENT: &str = "#build";

/// The empty canvas. Its latency is that of one data center.
pub const EMPTY_DESIGN: &str =
    r#"{"version": 1, "duration": "120s", "network": {"latency": "500us"}, "systems": []}"#;

/// Lists the labels of a design's parts.
pub(crate) fn part_labels(scenario: &Scenario) -> String {
    on_demand!(part::BUILD, {
        let parts = scenario.design().unwrap_or_default().parts;
        parts.iter().map(Part::label).collect::<Vec<_>>().join(", ")
    })
}
