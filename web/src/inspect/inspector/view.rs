//! The inspector's entry point, and the building blocks that its pages share.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::{FaultBlock, NodeFrame};
use yew::prelude::*;

use super::branch::{branch_actions, branch_inspector};
use super::{fault, guide, invariant, link, message, node, violation};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::session::run::model::Run;
use crate::session::settings::faults;
use crate::ui::util::format;
use crate::ui::widgets::dom::{Content, El, el, fragment};
use crate::ui::widgets::icons::icon;

// The overview lists at most this many nodes and faults.
const MAX_NODE_CHIPS: usize = 400;
const MAX_FAULT_CHIPS: usize = 100;

/// Renders the inspector page for the current selection.
pub fn inspector_panel(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let page = match &ui.selection {
        Selection::None => overview(run, ui, dispatch),
        Selection::Node(id) => node::view(run, ui, dispatch, &session.inspect_node(*id)),
        Selection::Message(message) => message::view(run, dispatch, message),
        Selection::Link(a, b) => link::view(run, dispatch, *a, *b),
        Selection::Fault(index) => fault::view(run, dispatch, *index),
        Selection::Violation(index) => violation::view(run, dispatch, *index),
        Selection::InvariantViolation(index) => invariant::view(run, dispatch, *index),
        Selection::Branch(id) => branch_inspector(run, dispatch, *id),
    };
    fragment().child(el("h2").class("sr").child(raw_message("label-inspector"))).child(page)
}

/// Renders the page for an empty selection: the scenario's guide, and buttons that select a node or fault.
fn overview(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let nodes = run.frame.nodes.iter().filter(|node| node.is_present()).take(MAX_NODE_CHIPS);
    let chip = |node: &NodeFrame| {
        el("button")
            .class("chip")
            .emit_on_click(dispatch, UiMsg::Select(Selection::Node(node.id)))
            .child(&node.name)
    };
    fragment()
        .child(guide::view(run).map(|guide| el("div").class("ins").child(guide)))
        .child(el("p").class("empty").child(raw_message("inspector-about")))
        .child(el("div").class("nodepick").children(nodes.map(chip)))
        .child((!run.panels.faults.is_empty()).then(|| fault_list(run, dispatch)))
        .child((ui.mode == Mode::Workbench).then(|| branch_actions(run, ui, dispatch)))
}

/// Lists the run's faults. The one-line timeline has no buttons for them.
fn fault_list(run: &Run, dispatch: &Callback<Intent>) -> El {
    let chip = |(fault, description): (&FaultBlock, String)| {
        el("button")
            .class("chip")
            .emit_on_click(dispatch, UiMsg::Select(Selection::Fault(fault.index)))
            .child(format!("{description}, {}", format::time(fault.from)))
    };
    let chips = run.panels.faults.iter().zip(run.fault_descriptions()).take(MAX_FAULT_CHIPS).map(chip);
    fragment()
        .child(el("p").class("empty").child(raw_message("inspector-faults")))
        .child(el("div").class("nodepick").children(chips))
}

/// Renders a label on the left and its value on the right.
pub fn property_row(label: impl Content, value: impl Content) -> El {
    el("div").class("kv").child(el("span").child(label)).child(el("b").child(value))
}

/// Renders a section's heading. The subtitle may be empty.
pub fn section_title(title: &str, subtitle: String) -> El {
    el("h3").child(title.to_owned()).child(el("small").child(subtitle))
}

/// Renders a small outlined button with an icon.
pub fn action_button(dispatch: &Callback<Intent>, msg: Intent, icon_id: &str, label: &str) -> El {
    el("button")
        .class("btn line sm")
        .emit_on_click(dispatch, msg)
        .child(icon(icon_id, "i16"))
        .child(label.to_owned())
}

/// Renders a button that injects a fault on `target`, with default parameters.
pub(super) fn fault_button(dispatch: &Callback<Intent>, kind: &str, label: &str, target: Target) -> El {
    let mut fault = Fault::new(Duration::ZERO, kind);
    fault.target = target;
    action_button(dispatch, RunMsg::InjectFault(fault).into(), faults::fault_icon(kind), label)
}
