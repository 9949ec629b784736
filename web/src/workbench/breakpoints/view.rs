//! Renders the breakpoint list above the event log, and the breakpoint markers on the timeline.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::breakpoints::{Breakpoint, StopCondition};
use yew::prelude::*;

use super::form::breakpoint_form;
use crate::session::intent::Intent;
use crate::session::run::breakpoints::{BreakpointMsg, describe_breakpoint};
use crate::session::run::model::Run;
use crate::ui::widgets::controls::switch;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the collapsible section with the list and the form.
pub fn breakpoint_list(run: &Run, dispatch: &Callback<Intent>) -> El {
    let breakpoints = &run.breakpoints;
    let enabled = breakpoints.list.iter().filter(|breakpoint| breakpoint.is_enabled).count();
    let count = match (breakpoints.list.len(), enabled) {
        (0, _) => raw_message("breaks-none").to_owned(),
        (total, enabled) if total == enabled => total.to_string(),
        (total, enabled) => {
            translate("breaks-active", &[("count", enabled.to_string()), ("all", total.to_string())])
        }
    };
    let toggle_button = el("button")
        .class("fold")
        .attr("aria-expanded", breakpoints.expanded)
        .attr("aria-controls", "breaks")
        .emit_on_click(dispatch, BreakpointMsg::ToggleList)
        .child(icon("i-break", "i16"))
        .child(el("b").child(raw_message("breaks-title")))
        .child(el("small").child(count))
        .child(icon(if breakpoints.expanded { "i-up" } else { "i-down" }, "i16"));
    let body = || {
        let empty_note = || el("p").class("muted").child(raw_message("breaks-about"));
        let rows = breakpoints
            .list
            .iter()
            .enumerate()
            .map(|(index, breakpoint)| row(run, dispatch, index, breakpoint));
        el("div")
            .attr("id", "breaks")
            .child(breakpoints.list.is_empty().then(empty_note))
            .child(el("ul").children(rows))
            .child(breakpoint_form(run, dispatch))
    };
    el("section")
        .class("breaks")
        .attr("aria-label", raw_message("breaks-title"))
        .child(toggle_button)
        .child(breakpoints.expanded.then(body))
}

fn row(run: &Run, dispatch: &Callback<Intent>, index: usize, breakpoint: &Breakpoint) -> El {
    let description = describe(run, &breakpoint.at);
    let args = [("number", (index + 1).to_string()), ("what", description.clone())];
    let is_stopped_here =
        run.breakpoints.hit.is_some_and(|hit| hit.index == index && hit.time == run.panels.now);
    let class = if is_stopped_here {
        "hit"
    } else if run.breakpoints.editing == Some(index) {
        "edited"
    } else if breakpoint.is_enabled {
        ""
    } else {
        "off"
    };
    let edit_button = el("button")
        .class("say")
        .attr("title", raw_message("breaks-edit"))
        .emit_on_click(dispatch, BreakpointMsg::Edit(index))
        .child(el("small").child((index + 1).to_string()))
        .child(&description);
    let remove_button = el("button")
        .class("btn sm sq")
        .attr("aria-label", translate("breaks-remove", &args))
        .removes_entry()
        .emit_on_click(dispatch, BreakpointMsg::Remove(index))
        .child(icon("i-x", "i16"));
    el("li")
        .class(class)
        .child(
            switch(&translate("breaks-one", &args), breakpoint.is_enabled)
                .emit_on_click(dispatch, BreakpointMsg::ToggleEnabled(index)),
        )
        .child(edit_button)
        .child(remove_button)
}

pub(crate) fn describe(run: &Run, condition: &StopCondition) -> String {
    let Some(session) = run.session.as_ref() else { return String::new() };
    describe_breakpoint(condition, session.experiment(), &session.legend)
}
