//! The inspector's entry point, and the building blocks that its pages share.

use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::text::plain;
use netsplit_lab::{FaultBlock, NodeFrame};
use yew::prelude::*;

use super::{fault, guide, invariant, link, message, node, violation};
use crate::app::msg::Msg;
use crate::branches::view::{branch_actions, branch_inspector};
use crate::faults::tool::{self, Hit};
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::shell::mode::Mode;
use crate::shell::model::{Selection, ShellMsg, Ui};
use crate::stage::model::StageMsg;
use crate::util::format;
use crate::widgets::dom::{Content, El, el, fragment};
use crate::widgets::icons::icon;

/// The inspector.
pub fn inspector_panel(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let selected = match &ui.selection {
        Selection::None => {
            let nodes = run.frame.nodes.iter().filter(|n| n.status != "absent").take(400);
            let chip = |node: &NodeFrame| {
                let hit = Hit::Node(node.name.clone());
                el("button")
                    .class("chip")
                    .emit_on_click(dispatch, StageMsg::Click(Some(hit)))
                    .child(&node.name)
            };
            fragment()
                .child(guide::view(run).map(|guide| el("div").class("ins").child(guide)))
                .child(el("p").class("empty").child(plain("inspector-about")))
                .child(el("div").class("nodepick").children(nodes.map(chip)))
                .child((!run.panels.faults.is_empty()).then(|| faults(run, dispatch)))
                .child((ui.mode == Mode::Workbench).then(|| branch_actions(run, ui, dispatch)))
        }
        Selection::Node(id) => node::view(run, dispatch, &session.inspect_node(*id)),
        Selection::Message(sent) => message::view(run, dispatch, sent),
        Selection::Link(a, b) => link::view(run, dispatch, *a, *b),
        Selection::Fault(index) => fault::view(run, dispatch, *index),
        Selection::Violation(index) => violation::view(run, dispatch, *index),
        Selection::Breach(index) => invariant::view(run, dispatch, *index),
        Selection::Branch(id) => branch_inspector(run, dispatch, *id),
    };
    fragment().child(el("h2").class("sr").child(plain("label-inspector"))).child(selected)
}

/// What goes wrong in this run, and when: where there is no room for the time line's blocks, this is the way to one.
fn faults(run: &Run, dispatch: &Callback<Msg>) -> El {
    let chip = |fault: &FaultBlock| {
        el("button")
            .class("chip")
            .emit_on_click(dispatch, ShellMsg::Select(Selection::Fault(fault.index)))
            .child(format!("{}, {}", fault.label, format::time(fault.from)))
    };
    let listed = run.panels.faults.iter().take(100).map(chip);
    fragment()
        .child(el("p").class("empty").child(plain("inspector-faults")))
        .child(el("div").class("nodepick").children(listed))
}

pub fn property_row(label: impl Content, value: impl Content) -> El {
    el("div").class("kv").child(el("span").child(label)).child(el("b").child(value))
}

pub fn section_title(name: &str, more: String) -> El {
    el("h3").child(name.to_owned()).child(el("small").child(more))
}

/// A button that breaks what is looked at.
pub(super) fn fault_button(dispatch: &Callback<Msg>, kind: &str, label: &str, target: Target) -> El {
    let mut fault = Fault::new(Duration::ZERO, kind);
    fault.target = target;
    el("button")
        .class("btn line sm")
        .emit_on_click(dispatch, RunMsg::InjectFault(fault))
        .child(icon(tool::fault_icon(kind), "i16"))
        .child(label.to_owned())
}
