//! The toolbar of fault tools under the stage.

use netsplit_lab::lesson;
use netsplit_lab::scenario::Action;
use netsplit_lab::scenario::catalogue::{ActionDecl, NodeUse};
use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::tool::{
    MEMBERSHIP_ACTIONS, PALETTE, POWER_CUT, PaletteTool, available_faults, fault_icon, no_op_warning,
};
use crate::app::msg::Msg;
use crate::playback::view::history_button;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::run::undo::HistoryStep;
use crate::setup::params;
use crate::shell::model::{Dialog, ShellMsg, Ui};
use crate::stage::model::{StageMsg, StageState};
use crate::widgets::controls::roving_tabindex;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// The tools.
pub fn fault_palette(run: &Run, ui: &Ui, stage_state: &StageState, dispatch: &Callback<Msg>) -> El {
    let armed = stage_state.tool.as_ref().map(|active_tool| active_tool.decl.kind.as_str());
    // A lesson has its tools one after the other.
    let taught = ui
        .lesson
        .as_ref()
        .map(|active_lesson| lesson::tools(&active_lesson.lesson, active_lesson.step_index));
    let may = |kind: &str| {
        let kind = if kind == POWER_CUT { "crash" } else { kind };
        taught.as_ref().is_none_or(|(all, _)| all.contains(&kind))
    };
    let faults: Vec<_> = available_faults(&run.catalog).collect();
    let new = |kind: &str| taught.as_ref().is_some_and(|(_, new)| new.contains(&kind));
    let tip = |label: String, key: &'static str| {
        let name = el("b").child(label).child(el("kbd").child(key));
        el("span").class("tip").attr("aria-hidden", true).child(name)
    };
    let sep = || el("span").class("sep");
    let tool = |(at, PaletteTool { kind, icon: id, key }): (usize, &PaletteTool)| {
        let decl = faults.iter().find(|decl| decl.kind == *kind).filter(|_| may(kind))?;
        let idle = no_op_warning(&run.scenario, kind);
        let button = el("button")
            .class(match idle {
                Some(_) => "tool idle",
                None if new(kind) => "tool new",
                None => "tool",
            })
            .attr("data-tool", *kind)
            .attr("aria-pressed", armed == Some(*kind))
            .attr("aria-keyshortcuts", *key)
            .attr("tabindex", roving_tabindex(armed == Some(*kind)))
            .emit_on_click(dispatch, StageMsg::SelectTool(Some((*kind).to_owned())))
            .child(icon(id, "i20"))
            .child(&decl.label)
            .optional_attr("aria-description", idle.as_ref())
            .child(new(kind).then(|| el("em").attr("aria-hidden", true).child(say("lesson-new", &[]))))
            .child(tip(decl.label.clone(), key).child(idle.as_ref().unwrap_or(&decl.help)));
        Some(fragment().child((taught.is_none() && matches!(at, 5 | 9)).then(sep)).child(button))
    };
    let select = el("button")
        .class("tool")
        .attr("aria-pressed", armed.is_none())
        .attr("tabindex", roving_tabindex(armed.is_none()))
        .emit_on_click(dispatch, StageMsg::SelectTool(None))
        .child(icon("i-select", "i20"))
        .child(plain("stage-select"))
        .child(tip(say("stage-select", &[]), "V").child(plain("stage-select-about")));
    let known =
        |kind: &str| MEMBERSHIP_ACTIONS.contains(&kind) || PALETTE.iter().any(|tool| tool.kind == kind);
    let other = armed.is_some_and(|kind| !known(kind));
    let more = el("button")
        .class("tool")
        .attr("aria-haspopup", "dialog")
        .attr("aria-pressed", other)
        .attr("tabindex", roving_tabindex(other))
        .emit_on_click(dispatch, ShellMsg::SetDialog(Some(Dialog::Faults)))
        .child(icon("i-more", "i20"))
        .child(plain("stage-more"));
    let members: Vec<El> = members(run, stage_state, dispatch, &may);
    // What the palette has no place for otherwise.
    let others = taught.iter().flat_map(|(all, _)| all).filter_map(|kind| {
        let placed = PALETTE.iter().any(|tool| tool.kind == *kind) || MEMBERSHIP_ACTIONS.contains(kind);
        let (id, name, msg) = match *kind {
            "heal" => ("i-heal", say("lesson-heal", &[]), Msg::from(RunMsg::HealAll)),
            kind => {
                let decl = run.find_tool(kind).filter(|_| !placed)?;
                (fault_icon(kind), decl.label, Msg::from(StageMsg::SelectTool(Some(kind.to_owned()))))
            }
        };
        let button = el("button")
            .class(if new(kind) { "tool new" } else { "tool" })
            .attr("data-tool", (*kind).to_owned());
        Some(
            button
                .attr("aria-pressed", armed == Some(kind))
                .emit_on_click(dispatch, msg)
                .child(icon(id, "i20"))
                .child(name),
        )
    });
    let others: Vec<El> = others.collect();
    let later = PALETTE.iter().filter(|tool| !may(tool.kind)).count();
    let later = (later > 0).then(|| {
        let words = say("lesson-more-later", &[("count", later.to_string())]);
        el("span").class("tool later").child(icon("i-lock", "i20")).child(words)
    });
    el("div")
        .class(if members.is_empty() { "palette" } else { "palette long" })
        .attr("role", "toolbar")
        .attr("aria-label", plain("stage-tools"))
        .child(select)
        .child(steps(run, ui, dispatch))
        .child(sep())
        .children(PALETTE.iter().enumerate().filter_map(tool))
        .child(sep())
        .children(members)
        .children(others)
        .child(if taught.is_some() { later } else { Some(more) })
}

/// Servers that come and go, where the algorithm's own protocol has it.
fn members(
    run: &Run,
    stage_state: &StageState,
    dispatch: &Callback<Msg>,
    may: &dyn Fn(&str) -> bool,
) -> Vec<El> {
    let Some(algorithm) = params::algorithm_of(&run.catalog, &run.scenario) else { return Vec::new() };
    let actions = algorithm
        .actions
        .iter()
        .filter(|action| MEMBERSHIP_ACTIONS.contains(&action.kind.as_str()) && may(&action.kind));
    let tool = |action: &ActionDecl| {
        let adds = action.node == NodeUse::New;
        let armed = stage_state.tool.as_ref().is_some_and(|active_tool| active_tool.decl.kind == action.kind);
        let none = adds && run.frame.nodes.iter().all(|node| node.status != "absent");
        let msg = match adds {
            true => {
                Msg::from(RunMsg::PerformAction(Action { kind: action.kind.clone(), ..Action::default() }))
            }
            false => Msg::from(StageMsg::SelectTool(Some(action.kind.clone()))),
        };
        // The tool has room for one word of its name: the one that says what it does, or else the first.
        let word = plain(if adds { "tool-add" } else { "tool-remove" });
        let named = action.label.to_lowercase().contains(&word.to_lowercase());
        let word = if named { word } else { action.label.split(' ').next().unwrap_or_default() }.to_owned();
        el("button")
            .class("tool")
            .attr("data-tool", &action.kind)
            .attr("aria-label", &action.label)
            .attr("title", &action.label)
            .attr("aria-pressed", armed)
            .attr("tabindex", roving_tabindex(armed))
            .bool_attr("disabled", none)
            .emit_on_click(dispatch, msg)
            .child(icon(if adds { "i-plus" } else { "i-minus" }, "i20"))
            .child(word)
    };
    actions.map(tool).collect()
}

/// Undo and redo, where the transport has no room for them: once something was done.
fn steps(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    if !ui.compact || !(run.history.can_step(HistoryStep::Undo) || run.history.can_step(HistoryStep::Redo)) {
        return fragment();
    }
    let step = |step: HistoryStep, word: &'static str| {
        history_button(run, dispatch, step, "tool").attr("tabindex", roving_tabindex(false)).child(word)
    };
    fragment()
        .child(step(HistoryStep::Undo, plain("button-undo")))
        .child(step(HistoryStep::Redo, plain("button-redo")))
}
