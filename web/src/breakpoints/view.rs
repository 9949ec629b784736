//! Breakpoints: the list above the event log with the form that makes one, and their marks on the time line.

use netsplit_lab::breakpoints;
use netsplit_lab::breakpoints::{Break, Breakpoint, fact_name};
use netsplit_lab::text::{from_english, plain, say};
use yew::prelude::*;

use super::model::{
    BREAKPOINT_KINDS, BreakpointMsg, EVENT_OPTIONS, FormField, GRADE_OPTIONS, describe_breakpoint,
};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::timeline::axis::Axis;
use crate::util::format;
use crate::widgets::controls::{dropdown, input_value, option, switch};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{path, px, svg_text};

/// The list, folded or not.
pub fn breakpoint_list(run: &Run, dispatch: &Callback<Msg>) -> El {
    let breaks = &run.breakpoints;
    let active = breaks.list.iter().filter(|point| point.on).count();
    let count = match (breaks.list.len(), active) {
        (0, _) => plain("breaks-none").to_owned(),
        (all, active) if all == active => all.to_string(),
        (all, active) => say("breaks-active", &[("count", active.to_string()), ("all", all.to_string())]),
    };
    let fold = el("button")
        .class("fold")
        .attr("aria-expanded", breaks.expanded)
        .attr("aria-controls", "breaks")
        .emit_on_click(dispatch, BreakpointMsg::ToggleList)
        .child(icon("i-break", "i16"))
        .child(el("b").child(plain("breaks-title")))
        .child(el("small").child(count))
        .child(icon(if breaks.expanded { "i-up" } else { "i-down" }, "i16"));
    let body =
        || {
            let none = || el("p").class("muted").child(plain("breaks-about"));
            el("div")
                .attr("id", "breaks")
                .child(breaks.list.is_empty().then(none))
                .child(el("ul").children(
                    breaks.list.iter().enumerate().map(|(at, point)| row(run, dispatch, at, point)),
                ))
                .child(form(run, dispatch))
        };
    el("section")
        .class("breaks")
        .attr("aria-label", plain("breaks-title"))
        .child(fold)
        .child(breaks.expanded.then(body))
}

fn row(run: &Run, dispatch: &Callback<Msg>, at: usize, point: &Breakpoint) -> El {
    let words = words(run, &point.at);
    let args = [("number", (at + 1).to_string()), ("what", words.clone())];
    let hit = run.breakpoints.hit.is_some_and(|hit| hit.index == at && hit.time == run.panels.now);
    let class = match (hit, run.breakpoints.editing == Some(at), point.on) {
        (true, ..) => "hit",
        (_, true, _) => "edited",
        (.., false) => "off",
        _ => "",
    };
    let edit = el("button")
        .class("say")
        .attr("title", plain("breaks-edit"))
        .emit_on_click(dispatch, BreakpointMsg::Edit(at))
        .child(el("small").child((at + 1).to_string()))
        .child(&words);
    let remove = el("button")
        .class("btn sm sq")
        .attr("aria-label", say("breaks-remove", &args))
        .emit_on_click(dispatch, BreakpointMsg::Remove(at))
        .child(icon("i-x", "i16"));
    el("li")
        .class(class)
        .child(
            switch(&say("breaks-one", &args), point.on)
                .emit_on_click(dispatch, BreakpointMsg::ToggleEnabled(at)),
        )
        .child(edit)
        .child(remove)
}

/// Where it stops the run.
fn words(run: &Run, at: &Break) -> String {
    run.session.as_ref().map_or_else(String::new, |s| describe_breakpoint(at, s.experiment(), &s.legend))
}

/// What a field says goes into its slot.
fn sets(el: El, dispatch: &Callback<Msg>, slot: FormField) -> El {
    let dispatch = dispatch.clone();
    el.on_change(Callback::from(move |event: Event| {
        dispatch.emit(BreakpointMsg::SetField { field: slot, text: input_value(&event) }.into())
    }))
}

fn form(run: &Run, dispatch: &Callback<Msg>) -> El {
    let breaks = &run.breakpoints;
    let Some(session) = run.session.as_ref() else { return fragment() };
    let list = |slot: FormField, label: &'static str, entries: Vec<(String, String)>| {
        let now = breaks.field(slot);
        let entry = |(id, name): (String, String)| {
            let chosen = id == now;
            option(id, name, chosen)
        };
        let select = el("select").class("select sm").attr("aria-label", plain(label));
        dropdown("pick", sets(select, dispatch, slot).children(entries.into_iter().map(entry)))
    };
    let field = |slot: FormField, label: &'static str, hint: String| {
        let input = el("input")
            .class("box sm")
            .attr("aria-label", plain(label))
            .attr("placeholder", hint)
            .attr("aria-invalid", !breaks.form_error.is_empty())
            .value(breaks.field(slot).to_owned());
        let (sets, keep) = (dispatch.clone(), dispatch.clone());
        let enter = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                keep.emit(BreakpointMsg::Submit.into());
            }
        });
        // With every letter: the page may be made anew before the field is left.
        input
            .on_input(Callback::from(move |event: InputEvent| {
                sets.emit(BreakpointMsg::SetField { field: slot, text: input_value(&event) }.into());
            }))
            .on_key_down(enter)
    };
    let pairs = |known: &[(&str, &str)]| -> Vec<(String, String)> {
        known.iter().map(|(id, name)| ((*id).to_owned(), say(name, &[]))).collect()
    };
    // Who may yet be added is not there.
    let there = |node: &&netsplit_lab::NodeFrame| {
        node.status != "absent" || breaks.field(FormField::Node).parse() == Ok(node.id)
    };
    let nodes = || run.frame.nodes.iter().filter(there).map(|node| (node.id.to_string(), node.name.clone()));
    let any = || std::iter::once((String::new(), plain("breaks-any-node").to_owned()));
    let more = match breaks.field(FormField::Kind) {
        "time" => fragment().child(field(FormField::Time, "breaks-instant", "2.5 s".to_owned())),
        "event" => {
            let mut events = pairs(&EVENT_OPTIONS);
            let kinds = session.legend.iter().enumerate();
            events.extend(kinds.map(|(at, kind)| {
                (format!("m{at}"), say("breaks-arrives", &[("what", kind.label.clone())]))
            }));
            let message = breaks.field(FormField::Event).starts_with('m');
            let node = || list(FormField::Node, "label-node", any().chain(nodes()).collect());
            fragment().child(list(FormField::Event, "label-event", events)).child((!message).then(node))
        }
        "metric" => fragment()
            .child(list(FormField::Metric, "label-metric", breakpoints::metrics(session.experiment())))
            .child(list(
                FormField::Comparison,
                "breaks-side",
                pairs(&[("above", "breaks-above"), ("below", "breaks-below")]),
            ))
            .child(field(FormField::Threshold, "breaks-limit", "10".to_owned())),
        "promise" => {
            let choose = std::iter::once((String::new(), plain("breaks-choose").to_owned()));
            let all = choose.chain(breakpoints::promises(session.experiment())).collect();
            fragment().child(list(FormField::Promise, "break-of-promise", all)).child(list(
                FormField::Grade,
                "breaks-grade",
                pairs(&GRADE_OPTIONS),
            ))
        }
        "answered" => fragment()
            .child(field(FormField::Percentage, "breaks-share", "99 %".to_owned()))
            .child(field(FormField::Deadline, "breaks-within", "200 ms".to_owned())),
        _ => {
            let node = breaks.field(FormField::Node).parse().unwrap_or(0);
            let facts = breakpoints::facts(session.experiment(), node);
            let label = breaks.field(FormField::FactLabel);
            let now = facts.iter().find(|(known, _)| known == label).map(|(_, value)| from_english(value));
            let labels = facts.iter().map(|(label, _)| (label.clone(), fact_name(label))).collect();
            fragment()
                .child(list(FormField::Node, "label-node", nodes().collect()))
                .child(list(FormField::FactLabel, "breaks-label", labels))
                .child(field(
                    FormField::FactValue,
                    "breaks-value",
                    now.map(|now| say("breaks-now", &[("value", now)])).unwrap_or_default(),
                ))
        }
    };
    let editing = breaks.editing;
    let act = |class: &'static str, label: String, msg: BreakpointMsg| {
        el("button").class(class).emit_on_click(dispatch, msg).child(label)
    };
    let keep = editing.map_or_else(
        || plain("breaks-add").to_owned(),
        |at| say("breaks-change", &[("number", (at + 1).to_string())]),
    );
    el("div")
        .class("brkform")
        .attr("role", "group")
        .attr("aria-label", plain("breaks-form"))
        .child(list(FormField::Kind, "label-kind", pairs(&BREAKPOINT_KINDS)))
        .child(more)
        .child(act("btn line sm", keep, BreakpointMsg::Submit))
        .child(
            editing
                .is_some()
                .then(|| act("btn sm", plain("button-cancel").to_owned(), BreakpointMsg::ClearForm)),
        )
        .child(
            (!breaks.form_error.is_empty())
                .then(|| el("p").class("err").attr("role", "alert").child(&breaks.form_error)),
        )
}

/// Where on the ruler breakpoints are: those on an instant, and the one that has stopped the run.
pub fn breakpoint_markers(run: &Run, axis: &Axis, tall: f64) -> El {
    let breaks = &run.breakpoints;
    let at = |(index, point): (usize, &Breakpoint)| match point.at {
        Break::At(at) => Some((index, at, point.on)),
        _ => None,
    };
    let fixed = breaks.list.iter().enumerate().filter_map(at);
    let hit =
        breaks.hit.filter(|hit| !matches!(breaks.list.get(hit.index).map(|p| &p.at), Some(Break::At(_))));
    let all = fixed.chain(hit.map(|hit| (hit.index, hit.time, true)));
    let mark = |(index, time, live): (usize, u64, bool)| {
        let x = axis.x(time);
        let class = if live { "brk" } else { "brk off" };
        let words = breaks.list.get(index).map(|point| words(run, &point.at)).unwrap_or_default();
        let args = [("number", (index + 1).to_string()), ("what", words), ("time", format::time(time))];
        let title = el("title").child(say("breaks-one-at", &args));
        el("g")
            .class(class)
            .child(title)
            .child(path("brkl", format!("M{x:.1} 17V{tall:.0}")))
            .child(path("brkb", format!("M{:.1} 3h13v8l-6.500 6-6.500-6z", x - 6.5)))
            .child(svg_text("brkn", px(x), "12".to_owned()).child((index + 1).to_string()))
    };
    fragment().children(all.map(mark))
}
