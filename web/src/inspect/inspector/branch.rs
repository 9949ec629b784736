//! The inspector page for a branch, and the buttons that create and list branches.

use netsplit_lab::BranchFrame;
use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::view::{action_button, property_row, section_title};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::session::simulation::second_run::branch_title;
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, text_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::branches::model::{BranchMsg, click_msg};
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::compare::view::shows_two_runs;

/// Renders the page for the branch with this id, followed by the list of all branches.
pub fn branch_inspector(run: &Run, dispatch: &Callback<Intent>, id: u32) -> El {
    let branches = &run.panels.branches;
    let Some(branch) = branches.iter().find(|branch| branch.id == id) else {
        return el("p").class("empty").child(raw_message("branch-missing"));
    };
    let button = |msg: BranchMsg, icon_id: &str, label_id: &'static str| {
        action_button(dispatch, msg.into(), icon_id, raw_message(label_id))
    };
    let parent = branches.iter().find(|other| Some(other.id) == branch.parent);
    let is_main = parent.is_none();
    let name_row = || {
        let dispatch = dispatch.clone();
        let on_change = Callback::from(move |event: Event| {
            dispatch.emit(BranchMsg::Rename { id, name: input_value(&event) }.into());
        });
        let field = text_field(&format!("branch {id}"), branch.name.clone(), on_change)
            .class("box")
            .attr("aria-label", raw_message("label-name"));
        el("div").class("kv").child(el("span").child(raw_message("label-name"))).child(field)
    };
    let fork_rows = parent.map(|parent| {
        // `from` is the first nanosecond after the fork.
        let fork_time = branch.from.saturating_sub(1);
        fragment()
            .child(property_row(raw_message("branch-leaves"), branch_title(&parent.name)))
            .child(property_row(raw_message("label-at"), format::time(fork_time)))
            .child(el("p").class("differs").child(&branch.differs))
    });
    let buttons = el("div")
        .class("acts")
        .child((!branch.current).then(|| button(BranchMsg::Switch(id), "i-eye", "branch-show")))
        .child(
            (branches.len() > 1).then(|| button(BranchMsg::CompareWith(id), "i-compare", "button-compare")),
        )
        .child((!is_main).then(|| button(BranchMsg::Delete(id), "i-x", "branch-delete")));
    let state = if branch.current { raw_message("branch-shown") } else { raw_message("branch-kept") };
    let section = el("section")
        .child(section_title(&branch_title(&branch.name), state.to_owned()))
        .child((!is_main).then(name_row))
        .child(fork_rows)
        .child(property_row(raw_message("branch-reached"), format::time(branch.reached)))
        .child(buttons);
    el("div").class("ins").child(section).child(branch_list(run, dispatch))
}

/// Renders the fork and compare buttons for the inspector's overview, after the list of branches if there are
/// several.
pub fn branch_actions(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let compare_label_id = if shows_two_runs(run, ui) { "compare-end" } else { "button-compare" };
    let buttons = el("div")
        .class("acts")
        .child(action_button(dispatch, BranchMsg::Fork.into(), "i-fork", raw_message("button-fork")))
        .child(action_button(
            dispatch,
            CompareMsg::Toggle.into(),
            "i-compare",
            raw_message(compare_label_id),
        ));
    let list = (run.panels.branches.len() > 1).then(|| branch_list(run, dispatch));
    fragment().child(list).child(el("div").class("ins").child(el("section").child(buttons)))
}

/// Lists all branches. The one-line timeline has no lane for them.
fn branch_list(run: &Run, dispatch: &Callback<Intent>) -> El {
    let chip = |branch: &BranchFrame| {
        el("button")
            .class("chip")
            .attr("aria-pressed", branch.current)
            .emit_on_click(dispatch, click_msg(branch))
            .child(branch_title(&branch.name))
    };
    fragment()
        .child(el("p").class("empty").child(raw_message("branch-all")))
        .child(el("div").class("nodepick").children(run.panels.branches.iter().map(chip)))
}
