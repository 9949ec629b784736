//! Every kind of fault in a list, with its target, its amounts and how long it lasts.

use netsplit_lab::idle;
use netsplit_lab::scenario::catalogue::{Catalogue, FaultDecl, ParamDecl, TargetKind};
use netsplit_lab::scenario::{Duration, Fault, LinkName, Params, Target};
use netsplit_lab::text::plain;
use serde_json::Value;
use yew::prelude::*;

use super::tool::{available_faults, no_op_warning};
use crate::run::actions::RunMsg;
use crate::setup::controls::{ParamControl, param_control};
use crate::shell::island::{IslandMsg, IslandProps};
use crate::stage::model::StageMsg;
use crate::widgets::controls::{dropdown, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// What there is to break.
#[derive(Clone, PartialEq)]
pub struct FaultTargets {
    /// Names of nodes.
    pub nodes: Vec<String>,
    /// Names of messages in flight.
    pub messages: Vec<String>,
}

/// What is filled in.
#[derive(Default)]
pub struct FaultForm {
    kind: String,
    params: Params,
    picked: Vec<String>,
    lasts: String,
    /// The messages that were in flight when the dialog opened.
    messages: Vec<String>,
    message: String,
}

/// Something that is filled in.
#[derive(Clone)]
pub enum FaultFormMsg {
    /// Another kind of fault.
    SelectKind(String),
    /// An amount.
    SetParam { id: String, value: Value },
    /// A node is picked, or no longer.
    ToggleNode(String),
    /// Which message.
    SelectMessage(String),
    /// How long it lasts.
    SetDuration(String),
}

impl FaultForm {
    /// Nothing but the first kind.
    pub fn new(catalog: &Catalogue, offer: &FaultTargets) -> Self {
        Self {
            kind: catalog.faults.first().map(|f| f.kind.clone()).unwrap_or_default(),
            messages: offer.messages.clone(),
            message: offer.messages.first().cloned().unwrap_or_default(),
            ..Self::default()
        }
    }

    /// Fills something in.
    pub fn update(&mut self, change: FaultFormMsg) {
        match change {
            FaultFormMsg::SelectKind(kind) => {
                self.kind = kind;
                self.params.clear();
                self.picked.clear();
            }
            FaultFormMsg::SetParam { id, value } => drop(self.params.insert(id, value)),
            FaultFormMsg::ToggleNode(name) => match self.picked.iter().position(|known| *known == name) {
                Some(at) => drop(self.picked.remove(at)),
                None => self.picked.push(name),
            },
            FaultFormMsg::SelectMessage(message) => self.message = message,
            FaultFormMsg::SetDuration(text) => self.lasts = text,
        }
    }
}

/// The list of all faults.
pub fn fault_dialog(
    props: &IslandProps,
    offer: &FaultTargets,
    form: &FaultForm,
    draft: &Option<(String, Value)>,
    on_edit: &Callback<IslandMsg>,
) -> El {
    let faults: Vec<FaultDecl> = available_faults(&props.catalog).collect();
    let Some(decl) = faults.iter().find(|decl| decl.kind == form.kind) else { return fragment() };
    let target = target(decl, &form.picked, &form.message);
    let span = netsplit_lab::numbers::typed(&form.lasts).parse::<Duration>().ok();
    let odd = !form.lasts.trim().is_empty() && span.is_none();
    let kind = |fault: &FaultDecl| {
        let button = el("button")
            .class(if idle(&props.scenario, &fault.kind).is_some() { "idle" } else { "" })
            .attr("data-kind", &fault.kind)
            .attr("aria-pressed", fault.kind == decl.kind)
            .emit_on_click(on_edit, IslandMsg::FaultForm(FaultFormMsg::SelectKind(fault.kind.clone())))
            .child(&fault.label);
        el("li").child(button)
    };
    let amount = |decl: &ParamDecl| {
        let (on_param_edit, id) = (on_edit.clone(), decl.id.clone());
        param_control(ParamControl {
            decl,
            value: form.params.get(&decl.id).unwrap_or(&decl.default).clone(),
            key: format!("{}-{}", form.kind, decl.id),
            on_change: Callback::from(move |value| {
                on_param_edit.emit(IslandMsg::FaultForm(FaultFormMsg::SetParam { id: id.clone(), value }))
            }),
            draft,
            on_drag: on_edit,
        })
    };
    let lasts = || {
        let field = el("input")
            .class("box")
            .attr("type", "text")
            .attr("placeholder", plain("faults-lasts-hint"))
            .value(&form.lasts)
            .attr("aria-invalid", odd)
            .emit_on_change(on_edit, |text| IslandMsg::FaultForm(FaultFormMsg::SetDuration(text)));
        el("label").class("line").child(plain("label-lasts")).child(field)
    };
    let body = el("div")
        .class("form")
        .child(el("h3").child(&decl.label))
        .child(el("p").class("muted").child(&decl.help))
        .child(no_op_warning(&props.scenario, &decl.kind).map(|why| {
            el("p").class("advice").attr("role", "status").child(icon("i-warn", "i16")).child(why)
        }))
        .child(target_form(decl, offer, form, on_edit))
        .children(decl.params.iter().map(amount))
        .child(decl.has_duration.then(lasts));
    let kinds = el("ul").attr("aria-label", plain("faults-kinds")).children(faults.iter().map(kind));
    let select_tool_button = || {
        el("button")
            .class("btn")
            .emit_on_click(&props.dispatch, StageMsg::SelectTool(Some(decl.kind.clone())))
            .child(icon("i-select", ""))
            .child(plain("faults-aim"))
    };
    let mut apply = el("button")
        .class("btn solid")
        .bool_attr("disabled", target.is_none() || odd)
        .child(plain("faults-apply"));
    if let Some(target) = target {
        let lasts = span.filter(|_| decl.has_duration);
        let (kind, params) = (decl.kind.clone(), form.params.clone());
        apply = apply.emit_on_click(
            &props.dispatch,
            RunMsg::InjectFault(Fault { at: Duration::ZERO, lasts, kind, target, params }),
        );
    }
    let words = plain("faults-now");
    let foot = el("footer")
        .child(el("span").class("grow").child(words))
        .child((decl.target != TargetKind::None).then(select_tool_button))
        .child(apply);
    fragment().child(el("div").class("body faultlist").child(kinds).child(body)).child(foot)
}

/// The target that is picked, where it suffices.
fn target(decl: &FaultDecl, picked: &[String], message: &str) -> Option<Target> {
    match (decl.target, picked) {
        (TargetKind::None | TargetKind::Any, []) => Some(Target::None),
        (TargetKind::None, _) => Some(Target::None),
        (TargetKind::Message, _) => message.parse().ok().map(Target::Message),
        (TargetKind::Groups, [_, ..]) => Some(Target::Groups(vec![picked.to_vec()])),
        (TargetKind::Link, [from, to]) => {
            let both = decl.kind != "one_way";
            Some(Target::Link(LinkName { from: from.clone(), to: to.clone(), both }))
        }
        (_, [one]) => Some(Target::Node(one.clone())),
        (_, [_, _, ..]) => Some(Target::Nodes(picked.to_vec())),
        _ => None,
    }
}

fn target_form(
    decl: &FaultDecl,
    offer: &FaultTargets,
    form: &FaultForm,
    on_edit: &Callback<IslandMsg>,
) -> El {
    let label = match decl.target {
        TargetKind::None => return fragment(),
        TargetKind::Message if form.messages.is_empty() => {
            return el("p").class("err").child(plain("faults-no-message"));
        }
        TargetKind::Message => {
            let list = el("select")
                .class("select sm")
                .emit_on_change(on_edit, |text| IslandMsg::FaultForm(FaultFormMsg::SelectMessage(text)))
                .children(form.messages.iter().map(|id| option(id.clone(), id.clone(), *id == form.message)));
            return el("label").class("line").child(plain("faults-message")).child(dropdown("pick", list));
        }
        TargetKind::Groups => plain("faults-side"),
        TargetKind::Link => plain("faults-link"),
        TargetKind::Node | TargetKind::Any => plain("label-nodes"),
    };
    let chip = |name: &String| {
        el("button")
            .class("chip")
            .attr("aria-pressed", form.picked.contains(name))
            .emit_on_click(on_edit, IslandMsg::FaultForm(FaultFormMsg::ToggleNode(name.clone())))
            .child(name)
    };
    let group = el("div").class("picks").attr("role", "group").attr("aria-label", label);
    el("div")
        .child(el("p").class("muted").child(label))
        .child(group.children(offer.nodes.iter().take(400).map(chip)))
}
