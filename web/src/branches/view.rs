//! A course of events: how it differs, and what can be done with it.

use netsplit_lab::BranchFrame;
use netsplit_lab::text::plain;
use yew::prelude::*;

use super::model::{BranchMsg, branch_title};
use crate::app::msg::Msg;
use crate::compare::model::CompareMsg;
use crate::compare::view::shows_two_runs;
use crate::inspector::view::{property_row, section_title};
use crate::run::model::Run;
use crate::shell::model::{Selection, ShellMsg, Ui};
use crate::util::format;
use crate::widgets::controls::{input_value, text_field};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// A branch, and the others.
pub fn branch_inspector(run: &Run, dispatch: &Callback<Msg>, id: u32) -> El {
    let all = &run.panels.branches;
    let Some(shown) = all.iter().find(|branch| branch.id == id) else {
        return el("p").class("empty").child(plain("branch-missing"));
    };
    let button = |msg: BranchMsg, id: &str, label: &'static str| {
        el("button")
            .class("btn line sm")
            .emit_on_click(dispatch, msg)
            .child(icon(id, "i16"))
            .child(plain(label))
    };
    let parent = all.iter().find(|branch| Some(branch.id) == shown.parent);
    let main = parent.is_none();
    let name = || {
        let dispatch = dispatch.clone();
        let on_change = Callback::from(move |event: Event| {
            dispatch.emit(BranchMsg::Rename { id, name: input_value(&event) }.into());
        });
        let field = text_field(&format!("branch {id}"), shown.name.clone(), on_change)
            .class("box")
            .attr("aria-label", plain("label-name"));
        el("div").class("kv").child(el("span").child(plain("label-name"))).child(field)
    };
    let left = parent.map(|parent| {
        fragment()
            .child(property_row(plain("branch-leaves"), branch_title(&parent.name)))
            .child(property_row(plain("label-at"), format::time(shown.from.saturating_sub(1))))
            .child(el("p").class("differs").child(&shown.differs))
    });
    let acts = el("div")
        .class("acts")
        .child((!shown.current).then(|| button(BranchMsg::Switch(id), "i-eye", "branch-show")))
        .child((all.len() > 1).then(|| button(BranchMsg::CompareWith(id), "i-compare", "button-compare")))
        .child((!main).then(|| button(BranchMsg::Delete(id), "i-x", "branch-delete")));
    let state = if shown.current { plain("branch-shown") } else { plain("branch-kept") };
    let body = el("section")
        .child(section_title(&branch_title(&shown.name), state.to_owned()))
        .child((!main).then(name))
        .child(left)
        .child(property_row(plain("branch-reached"), format::time(shown.reached)))
        .child(acts);
    el("div").class("ins").child(body).child(branch_list(run, dispatch))
}

/// Other courses of events, and the ways to one.
pub fn branch_actions(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let button = |msg: Msg, id: &str, label: &'static str| {
        el("button")
            .class("btn line sm")
            .emit_on_click(dispatch, msg)
            .child(icon(id, "i16"))
            .child(plain(label))
    };
    let compare = if shows_two_runs(run, ui) { "compare-end" } else { "button-compare" };
    let acts = el("div")
        .class("acts")
        .child(button(BranchMsg::Fork.into(), "i-fork", "button-fork"))
        .child(button(CompareMsg::Toggle.into(), "i-compare", compare));
    let others = (run.panels.branches.len() > 1).then(|| branch_list(run, dispatch));
    fragment().child(others).child(el("div").class("ins").child(el("section").child(acts)))
}

/// All courses of events: where there is no room for the time line's lane, this is the way to one.
pub fn branch_list(run: &Run, dispatch: &Callback<Msg>) -> El {
    let chip = |branch: &BranchFrame| {
        el("button")
            .class("chip")
            .attr("aria-pressed", branch.current)
            .emit_on_click(
                dispatch,
                if branch.current {
                    Msg::from(ShellMsg::Select(Selection::Branch(branch.id)))
                } else {
                    Msg::from(BranchMsg::Switch(branch.id))
                },
            )
            .child(branch_title(&branch.name))
    };
    fragment()
        .child(el("p").class("empty").child(plain("branch-all")))
        .child(el("div").class("nodepick").children(run.panels.branches.iter().map(chip)))
}

/// The way into a branch, beside the transport.
pub fn fork_button(dispatch: &Callback<Msg>) -> El {
    el("button")
        .class("btn line opt fork")
        .attr("title", plain("compare-fork"))
        .attr("aria-keyshortcuts", "F")
        .emit_on_click(dispatch, BranchMsg::Fork)
        .child(icon("i-fork", "i16"))
        .child(plain("button-fork"))
}
