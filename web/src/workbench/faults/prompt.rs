//! The page of a node's menu that asks for an action's parameters, such as the key to look up or the recipient of a transfer.

use std::rc::Rc;

use netsplit_lab::capabilities_of;
use netsplit_lab::catalog::action_params::{ActionParam, ActionParamKind, params_of};
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::Action;
use netsplit_lab::scenario::catalogue::{ActionDecl, NodeUse, ParamDecl};
use netsplit_lab::scenario::limits::NODES;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::run::model::Run;
use crate::session::settings::params;
use crate::ui::browser;
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};

const LIST_ID: &str = "action-numbers";

enum FieldKind {
    /// An optional number.
    Count { max: u32, suggestion: Option<u32> },
    /// One of the other nodes.
    Peer,
    /// The optional number in a new node's name.
    Identifier { prefix: String },
}

struct Field {
    /// The name of the action's field in a document.
    id: &'static str,
    label: String,
    kind: FieldKind,
}

impl Field {
    fn of((param, decl): (&ActionParam, &ParamDecl)) -> Option<Self> {
        let kind = match param.kind {
            ActionParamKind::Count(max) => FieldKind::Count { max, suggestion: param.suggestion },
            ActionParamKind::Node => FieldKind::Peer,
            _ => return None,
        };
        Some(Self { id: param.id, label: decl.label.clone(), kind })
    }

    fn element_id(&self) -> String {
        format!("action-{}", self.id)
    }

    fn view(&self, run: &Run, action: &Action, on_key: &Callback<KeyboardEvent>) -> El {
        let number = |min: u32, max: u32, suggestion: Option<u32>| {
            let placeholder =
                suggestion.map_or(raw_message("menu-any-number").to_owned(), |it| it.to_string());
            el("input")
                .class("field")
                .attr("id", self.element_id())
                .attr("type", "number")
                .attr("min", min.to_string())
                .attr("max", max.to_string())
                .attr("placeholder", placeholder)
                .on_key_down(on_key.clone())
        };
        let control = match &self.kind {
            FieldKind::Count { max, suggestion } => number(0, *max, *suggestion),
            FieldKind::Peer => dropdown("pick", peer_list(run, action).attr("id", self.element_id())),
            FieldKind::Identifier { prefix } => fragment()
                .child(number(1, NODES, None).attr("list", LIST_ID))
                .child(free_identifiers(run, prefix)),
        };
        fragment()
            .child(el("label").class("hint").attr("for", self.element_id()).child(&self.label))
            .child(control)
    }

    /// Copies the user's entry into `action`. If it is invalid, the browser says why, and this returns `None`.
    fn read_into(&self, action: &mut Action) -> Option<()> {
        let element = browser::document().get_element_by_id(&self.element_id())?;
        let number = || {
            let input = element.dyn_ref::<HtmlInputElement>().filter(|input| input.report_validity())?;
            Some((!input.value().is_empty()).then(|| input.value_as_number() as u32))
        };
        let value = match &self.kind {
            FieldKind::Count { suggestion, .. } => number()?.or(*suggestion).map(Into::into),
            FieldKind::Peer => Some(element.dyn_ref::<HtmlSelectElement>()?.value().into()),
            FieldKind::Identifier { prefix } => {
                action.node = number()?.map(|number| format!("{prefix}{number}"));
                None
            }
        };
        if let Some(value) = value {
            action.params.insert(self.id.to_owned(), value);
        }
        Some(())
    }
}

/// The form for an action whose parameters are numbers and nodes.
pub struct Prompt<'a> {
    decl: &'a ActionDecl,
    fields: Vec<Field>,
}

impl<'a> Prompt<'a> {
    /// Returns the prompt for this kind of action, if it needs one.
    pub fn of(run: &'a Run, kind: &str) -> Option<Self> {
        let algorithm = params::algorithm_of(&run.catalog, &run.scenario)?;
        let (decl, capabilities) = (algorithm.action(kind)?, capabilities_of(&run.scenario));
        let fields = match decl.node {
            NodeUse::New if capabilities.server_numbers.is_some() => {
                let kind = FieldKind::Identifier { prefix: algorithm.roles.first()?.prefix.clone() };
                vec![Field { id: "node", label: raw_message("menu-new-identifier").to_owned(), kind }]
            }
            NodeUse::Required => params_of(&run.scenario, kind)
                .iter()
                .zip(&decl.params)
                .map(Field::of)
                .collect::<Option<_>>()?,
            _ => return None,
        };
        (!fields.is_empty()).then_some(Self { decl, fields })
    }

    /// Renders the form, which performs `action` with the user's entries.
    pub fn view(self, run: &Run, action: Action, dispatch: &Callback<Intent>) -> El {
        let form = Rc::new((self.fields, action));
        let submit = {
            let (form, dispatch) = (form.clone(), dispatch.clone());
            Callback::from(move |()| {
                let (fields, mut action) = (&form.0, form.1.clone());
                for field in fields {
                    let Some(()) = field.read_into(&mut action) else { return };
                }
                dispatch.emit(RunMsg::PerformAction(action).into());
            })
        };
        let button = el("button").class("btn solid").emit_on_click(&submit, ()).child(&self.decl.label);
        // The focus returns to the node, which Enter must not activate again.
        let on_key = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                submit.emit(());
            }
        });
        let (fields, action) = &*form;
        el("div")
            .class("menu-form action-form")
            .children(fields.iter().map(|field| field.view(run, action, &on_key)))
            .child(button)
    }
}

/// Lists the other nodes that have the same role as the action's own node.
fn peer_list(run: &Run, action: &Action) -> El {
    let nodes = || run.frame.nodes.iter().filter(|node| node.is_present());
    let actor = nodes().find(|node| Some(&node.name) == action.node.as_ref());
    let peers =
        nodes().filter(|node| actor.is_some_and(|actor| actor.role == node.role && actor.id != node.id));
    let options =
        peers.enumerate().map(|(index, peer)| option(peer.name.clone(), peer.name.clone(), index == 0));
    el("select").class("select").children(options)
}

/// Lists the identifiers of the nodes that can still be added.
fn free_identifiers(run: &Run, prefix: &str) -> El {
    let spares = run.frame.nodes.iter().filter(|node| !node.is_present());
    let mut numbers: Vec<u32> =
        spares.filter_map(|node| node.name.strip_prefix(prefix)?.parse().ok()).collect();
    netsplit_lab::small::sort(&mut numbers);
    let options = numbers.iter().map(|number| el("option").attr("value", number.to_string()));
    el("datalist").attr("id", LIST_ID).children(options)
}
