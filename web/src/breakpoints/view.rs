//! Renders the breakpoint list above the event log, and the breakpoint markers on the timeline.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::breakpoints::{Breakpoint, StopCondition};
use yew::prelude::*;

use super::form::breakpoint_form;
use super::model::{BreakpointMsg, describe_breakpoint};
use crate::msg::Msg;
use crate::run::model::Run;
use crate::timeline::axis::Axis;
use crate::util::format;
use crate::widgets::controls::switch;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{path, px, svg_text};

/// Renders the collapsible section with the list and the form.
pub fn breakpoint_list(run: &Run, dispatch: &Callback<Msg>) -> El {
    let breakpoints = &run.breakpoints;
    let enabled = breakpoints.list.iter().filter(|breakpoint| breakpoint.on).count();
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

fn row(run: &Run, dispatch: &Callback<Msg>, index: usize, breakpoint: &Breakpoint) -> El {
    let description = describe(run, &breakpoint.at);
    let args = [("number", (index + 1).to_string()), ("what", description.clone())];
    let is_stopped_here =
        run.breakpoints.hit.is_some_and(|hit| hit.index == index && hit.time == run.panels.now);
    let class = if is_stopped_here {
        "hit"
    } else if run.breakpoints.editing == Some(index) {
        "edited"
    } else if breakpoint.on {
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
        .emit_on_click(dispatch, BreakpointMsg::Remove(index))
        .child(icon("i-x", "i16"));
    el("li")
        .class(class)
        .child(
            switch(&translate("breaks-one", &args), breakpoint.on)
                .emit_on_click(dispatch, BreakpointMsg::ToggleEnabled(index)),
        )
        .child(edit_button)
        .child(remove_button)
}

fn describe(run: &Run, condition: &StopCondition) -> String {
    let Some(session) = run.session.as_ref() else { return String::new() };
    describe_breakpoint(condition, session.experiment(), &session.legend)
}

/// Draws a numbered flag for each time breakpoint, and for any other breakpoint where it last stopped the run.
/// Each flag's line extends down to `bottom`.
pub fn breakpoint_markers(run: &Run, axis: &Axis, bottom: f64) -> El {
    let marker = |index: usize, time: u64, class: &'static str| {
        let x = axis.x(time);
        let number = (index + 1).to_string();
        let description = run.breakpoints.list.get(index).map(|breakpoint| describe(run, &breakpoint.at));
        let args = [
            ("number", number.clone()),
            ("what", description.unwrap_or_default()),
            ("time", format::time(time)),
        ];
        el("g")
            .class(class)
            .child(el("title").child(translate("breaks-one-at", &args)))
            .child(path("brkl", format!("M{x:.1} 17V{bottom:.0}")))
            .child(path("brkb", format!("M{:.1} 3h13v8l-6.500 6-6.500-6z", x - 6.5)))
            .child(svg_text("brkn", px(x), "12".to_owned()).child(number))
    };
    let mut markers = fragment();
    // The latest stop needs its own flag, unless it was at a time breakpoint, which already has one.
    let mut unmarked_hit = run.breakpoints.hit;
    for (index, breakpoint) in run.breakpoints.list.iter().enumerate() {
        if let StopCondition::At(time) = breakpoint.at {
            markers = markers.child(marker(index, time, if breakpoint.on { "brk" } else { "brk off" }));
            unmarked_hit = unmarked_hit.filter(|hit| hit.index != index);
        }
    }
    markers.child(unmarked_hit.map(|hit| marker(hit.index, hit.time, "brk")))
}
