//! The dialog that lists every kind of fault, with a form for its target, parameters and duration.
//!
//! It is an island (`app::shell::island`), a component that keeps its own state, so edits to the form are sent as
//! [`FaultFormMsg`] values.

use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::no_op_reason;
use netsplit_lab::scenario::catalogue::{FaultDecl, ParamDecl, TargetKind};
use netsplit_lab::scenario::twins::BYZANTINE;
use netsplit_lab::scenario::{Duration, Fault, Params, Target};
use serde_json::Value;
use yew::prelude::*;

use crate::session::context::ui::Ui;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::selection::Hit;
use crate::session::run::model::Run;
use crate::session::settings::faults::{available_faults, link_target, no_op_warning, toggle_node};
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::form::controls::{ParamControl, param_control};
use crate::workbench::form::{FormProps, SliderDraft};

/// The target picker offers at most this many nodes.
const MAX_NODE_CHIPS: usize = 400;
/// The dialog offers at most this many messages in flight.
const MAX_MESSAGES: usize = 60;

/// The faults that the dialog offers, and what they can target.
#[derive(Clone, PartialEq)]
pub struct FaultTargets {
    faults: Vec<FaultDecl>,
    /// The names of the nodes.
    nodes: Vec<String>,
    /// The ids of the messages in flight.
    messages: Vec<String>,
    /// The object whose menu opened the dialog.
    initial: Option<Hit>,
}

impl FaultTargets {
    pub fn new(run: &Run, ui: &Ui, initial: Option<&Hit>) -> Self {
        // Nodes that have not joined the cluster cannot be targeted.
        let present_nodes = run.frame.nodes.iter().filter(|node| node.is_present());
        let mut nodes: Vec<String> =
            present_nodes.take(MAX_NODE_CHIPS).map(|node| node.name.clone()).collect();
        let picked = initial.map(Hit::node_names).unwrap_or_default();
        let unlisted: Vec<String> = picked.into_iter().filter(|name| !nodes.contains(name)).collect();
        nodes.splice(0..0, unlisted);
        let in_flight = run.frame.messages.iter().filter(|message| !message.lost && !message.id.is_empty());
        let mut messages: Vec<String> =
            in_flight.take(MAX_MESSAGES).map(|message| message.id.clone()).collect();
        if let Some(Hit::Message(id)) = initial {
            messages.retain(|other| other != id);
            messages.insert(0, id.clone());
        }
        let mut faults: Vec<FaultDecl> =
            available_faults(&run.catalog, &run.scenario).filter(|decl| ui.allows(&decl.kind)).collect();
        // The form starts with the strengths of the initial target's menu, or else those for the first node.
        let sample = initial.map(Hit::node_names).filter(|names| !names.is_empty());
        let sample = sample.unwrap_or_else(|| Vec::from_iter(nodes.first().cloned()));
        for decl in &mut faults {
            let Some(target) = resolve_target(decl, &sample, "") else { continue };
            let strength = run.fault_strength(ui.lesson.is_some(), &decl.kind, &target);
            for param in &mut decl.params {
                param.default = strength.get(&param.id).unwrap_or(&param.default).clone();
            }
        }
        Self { faults, nodes, messages, initial: initial.cloned() }
    }
}

/// The state of the dialog's form.
#[derive(Default)]
pub struct FaultForm {
    kind: String,
    params: Params,
    picked_nodes: Vec<String>,
    duration_text: String,
    /// The messages that were in flight when the dialog opened.
    messages: Vec<String>,
    selected_message: String,
}

/// An edit to the form.
#[derive(Clone)]
pub enum FaultFormMsg {
    /// Selects a kind of fault, and resets the parameters.
    SelectKind(String),
    /// Sets one of the fault's parameters.
    SetParam { id: String, value: Value },
    /// Adds a node to the target, or removes it.
    ToggleNode(String),
    /// Selects the message to target, by id.
    SelectMessage(String),
    /// Sets the text of the duration field.
    SetDuration(String),
}

impl FaultForm {
    /// Creates a form for the initial target, with the first kind of fault that fits it.
    pub fn new(targets: &FaultTargets) -> Self {
        let wanted = match targets.initial {
            Some(Hit::Link { .. }) => TargetKind::Link,
            Some(Hit::Message(_)) => TargetKind::Message,
            _ => TargetKind::Node,
        };
        let first = targets.faults.iter().find(|decl| decl.target == wanted).or(targets.faults.first());
        Self {
            kind: first.map(|decl| decl.kind.clone()).unwrap_or_default(),
            picked_nodes: targets.initial.as_ref().map(Hit::node_names).unwrap_or_default(),
            messages: targets.messages.clone(),
            selected_message: targets.messages.first().cloned().unwrap_or_default(),
            ..Self::default()
        }
    }

    pub fn update(&mut self, msg: FaultFormMsg) {
        match msg {
            FaultFormMsg::SelectKind(kind) => {
                self.kind = kind;
                self.params.clear();
            }
            FaultFormMsg::SetParam { id, value } => drop(self.params.insert(id, value)),
            FaultFormMsg::ToggleNode(name) if self.kind == BYZANTINE => self.picked_nodes = vec![name],
            FaultFormMsg::ToggleNode(name) => toggle_node(&mut self.picked_nodes, &name),
            FaultFormMsg::SelectMessage(message) => self.selected_message = message,
            FaultFormMsg::SetDuration(text) => self.duration_text = text,
        }
    }
}

/// Renders the dialog's body and footer. `draft` is the key and value of a slider that is being dragged.
pub fn fault_dialog(
    props: &FormProps,
    targets: &FaultTargets,
    form: &FaultForm,
    draft: &SliderDraft,
    on_drag: &Callback<SliderDraft>,
    on_edit: &Callback<FaultFormMsg>,
) -> El {
    let faults = &targets.faults;
    let Some(decl) = faults.iter().find(|decl| decl.kind == form.kind) else { return fragment() };
    let target = resolve_target(decl, &form.picked_nodes, &form.selected_message);
    let duration = normalize_input(&form.duration_text).parse::<Duration>().ok();
    let has_invalid_duration = !form.duration_text.trim().is_empty() && duration.is_none();
    // The class `idle` marks a fault that would have no effect in this scenario.
    let kind_item = |fault: &FaultDecl| {
        let button = el("button")
            .class(if no_op_reason(&props.scenario, &fault.kind).is_some() { "idle" } else { "" })
            .attr("data-kind", &fault.kind)
            .attr("aria-pressed", fault.kind == decl.kind)
            .emit_on_click(on_edit, FaultFormMsg::SelectKind(fault.kind.clone()))
            .child(&fault.label);
        el("li").child(button)
    };
    let value_of = |param: &ParamDecl| form.params.get(&param.id).unwrap_or(&param.default).clone();
    let param_field = |decl: &ParamDecl| {
        let (on_param_edit, id) = (on_edit.clone(), decl.id.clone());
        param_control(ParamControl {
            decl,
            real_name: None,
            value: value_of(decl),
            key: format!("{}-{}", form.kind, decl.id),
            on_change: Callback::from(move |value| {
                on_param_edit.emit(FaultFormMsg::SetParam { id: id.clone(), value })
            }),
            draft,
            on_drag,
        })
    };
    let duration_field = || {
        let field = el("input")
            .class("box")
            .attr("type", "text")
            .attr("placeholder", raw_message("faults-lasts-hint"))
            .value(&form.duration_text)
            .attr("aria-invalid", has_invalid_duration)
            .emit_on_change(on_edit, FaultFormMsg::SetDuration);
        el("label").class("line").child(raw_message("label-lasts")).child(field)
    };
    let body = el("div")
        .class("form")
        .child(el("h3").child(&decl.label))
        .child(el("p").class("muted").child(&decl.help))
        .child(no_op_warning(&props.scenario, &decl.kind).map(|warning| {
            el("p").class("advice").attr("role", "status").child(icon("i-warn", "i16")).child(warning)
        }))
        .child(target_picker(decl, targets, form, on_edit))
        .children(decl.params.iter().map(param_field))
        .child(decl.has_duration.then(duration_field));
    let kind_list =
        el("ul").attr("aria-label", raw_message("faults-kinds")).children(faults.iter().map(kind_item));
    let mut apply_button = el("button")
        .class("btn solid")
        .bool_attr("disabled", target.is_none() || has_invalid_duration)
        .child(raw_message("faults-apply"));
    if let Some(target) = target {
        let fault = Fault {
            // A placeholder: injecting the fault sets its start time.
            at: Duration::ZERO,
            lasts: duration.filter(|_| decl.has_duration),
            kind: decl.kind.clone(),
            target,
            params: decl.params.iter().map(|param| (param.id.clone(), value_of(param))).collect(),
        };
        apply_button = apply_button.emit_on_click(&props.dispatch, RunMsg::InjectFault(fault));
    }
    let footer =
        el("footer").child(el("span").class("grow").child(raw_message("faults-now"))).child(apply_button);
    fragment().child(el("div").class("body faultlist").child(kind_list).child(body)).child(footer)
}

/// Builds the fault's target from the form, or returns `None` if the selection is incomplete.
fn resolve_target(decl: &FaultDecl, picked_nodes: &[String], message: &str) -> Option<Target> {
    match (decl.target, picked_nodes) {
        (TargetKind::None, _) | (TargetKind::Any, []) => Some(Target::None),
        (TargetKind::Message, _) => message.parse().ok().map(Target::Message),
        (TargetKind::Groups, [_, ..]) => Some(Target::Groups(vec![picked_nodes.to_vec()])),
        (TargetKind::Link, [from, to]) => Some(link_target(&decl.kind, from, to)),
        // For a link fault, a single node stands for all of its links.
        (_, [node]) => Some(Target::Node(node.clone())),
        // Each Byzantine server has a fault of its own.
        _ if decl.kind == BYZANTINE => None,
        (_, [_, _, ..]) => Some(Target::Nodes(picked_nodes.to_vec())),
        (_, []) => None,
    }
}

/// Renders the control for choosing a target: a list of messages, or a toggle for each node.
fn target_picker(
    decl: &FaultDecl,
    targets: &FaultTargets,
    form: &FaultForm,
    on_edit: &Callback<FaultFormMsg>,
) -> El {
    let label = match decl.target {
        TargetKind::None => return fragment(),
        TargetKind::Message if form.messages.is_empty() => {
            return el("p").class("err").child(raw_message("faults-no-message"));
        }
        TargetKind::Message => {
            let list = el("select")
                .class("select sm")
                .emit_on_change(on_edit, FaultFormMsg::SelectMessage)
                .children(
                    form.messages
                        .iter()
                        .map(|id| option(id.clone(), id.clone(), *id == form.selected_message)),
                );
            return el("label")
                .class("line")
                .child(raw_message("faults-message"))
                .child(dropdown("pick", list));
        }
        TargetKind::Groups => raw_message("faults-side"),
        TargetKind::Link => raw_message("faults-link"),
        TargetKind::Node | TargetKind::Any => raw_message("label-nodes"),
    };
    let chip = |name: &String| {
        el("button")
            .class("chip")
            .attr("aria-pressed", form.picked_nodes.contains(name))
            .emit_on_click(on_edit, FaultFormMsg::ToggleNode(name.clone()))
            .child(name)
    };
    let group = el("div").class("picks").attr("role", "group").attr("aria-label", label);
    el("div").child(el("p").class("muted").child(label)).child(group.children(targets.nodes.iter().map(chip)))
}
