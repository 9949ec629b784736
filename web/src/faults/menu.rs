//! What can be done to a node, a link or a message: a menu where it is.

use netsplit_lab::idle;
use netsplit_lab::scenario::catalogue::{FaultDecl, NodeUse, TargetKind};
use netsplit_lab::scenario::{Action, Duration, Fault, LinkName, Target};
use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::tool::{self, Hit};
use crate::app::msg::Msg;
use crate::browser;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::setup::params;
use crate::shell::model::{Dialog, Selection, ShellMsg};
use crate::stage::model::{ContextMenu, StageMsg, StageState};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// About how large an entry and the menu are (px).
const ENTRY: f64 = 32.0;
const WIDTH: f64 = 216.0;

/// The menu, where it is open.
pub fn context_menu(run: &Run, stage_state: &StageState, dispatch: &Callback<Msg>) -> El {
    let Some(menu) = &stage_state.menu else { return fragment() };
    let (name, look) = about(run, menu);
    let faults = tool::available_faults(&run.catalog).filter_map(|decl| fault(run, &decl, &menu.target));
    let entry = |id: &str, label: String, msg: Msg| {
        let button =
            el("button").attr("role", "menuitem").attr("tabindex", "-1").emit_on_click(dispatch, msg);
        button.child(icon(id, "i16")).child(label)
    };
    let entries: Vec<El> = faults
        .map(|(fault, label)| entry(tool::fault_icon(&fault.kind), label, RunMsg::InjectFault(fault).into()))
        .collect();
    // What the operator can do to a node: it leaves, or ends a session.
    let of_node = |name: &String| {
        let algorithm = params::algorithm_of(&run.catalog, &run.scenario);
        let all = algorithm.into_iter().flat_map(|algorithm| &algorithm.actions);
        let own = all.filter(|action| action.node == NodeUse::Required);
        own.map(|action| (action.clone(), name.clone())).collect::<Vec<_>>()
    };
    let actions = if let Hit::Node(name) = &menu.target { of_node(name) } else { Vec::new() };
    let actions = actions.into_iter().map(|(decl, name)| {
        let action = Action { kind: decl.kind, node: Some(name), ..Action::default() };
        entry("i-minus", decl.label, RunMsg::PerformAction(action).into())
    });
    let actions: Vec<El> = actions.collect();
    let (width, height) = browser::viewport_size();
    let tall = (ENTRY * ((entries.len() + actions.len()) as f64 + 4.0)).min(height - 16.0);
    let left = menu.x.min(width - WIDTH - 8.0).max(8.0);
    let top = menu.y.min(height - tall - 8.0).max(8.0);
    let held = stage_state.menu_locked;
    let list = el("div")
        .class(if held { "menu held" } else { "menu" })
        .attr("role", "menu")
        .attr("aria-label", &name)
        .attr("data-css", format!("left:{left:.0}px;top:{top:.0}px"))
        .child(el("p").attr("aria-hidden", true).child(&name))
        .child(look.map(|look| entry("i-eye", plain("menu-look").to_owned(), ShellMsg::Select(look).into())))
        .children(entries)
        .children(actions)
        .child(entry(
            "i-more",
            plain("menu-more").to_owned(),
            ShellMsg::SetDialog(Some(Dialog::Faults)).into(),
        ));
    let back = el("div")
        .class(if held { "menu-back held" } else { "menu-back" })
        .emit_on_click(dispatch, StageMsg::CloseMenu);
    el("section").attr("aria-label", say("menu-name", &[("what", name.clone())])).child(back).child(list)
}

/// What it is about, in words and as a selection.
fn about(run: &Run, menu: &ContextMenu) -> (String, Option<Selection>) {
    let id = |name: &String| run.frame.nodes.iter().find(|node| node.name == *name).map(|node| node.id);
    match &menu.target {
        Hit::Node(name) => (name.clone(), id(name).map(Selection::Node)),
        Hit::Link { from: a, to: b } => {
            let both = id(a).zip(id(b));
            (
                say("menu-link", &[("a", a.clone()), ("b", b.clone())]),
                both.map(|(a, b)| Selection::Link(a, b)),
            )
        }
        Hit::Message(name) => {
            let found = run.frame.messages.iter().find(|message| message.id == *name);
            let kind = found.and_then(|m| run.session.as_ref()?.legend.get(m.kind as usize));
            let ends = name.split('@').next().unwrap_or_default();
            let ends = ends.split_once('>').map_or_else(|| ends.to_owned(), |(from, to)| way(from, to));
            let label = kind.map_or_else(|| ends.clone(), |kind| format!("{}, {ends}", kind.label));
            (label, found.map(|message| Selection::Message(Box::new(message.clone()))))
        }
    }
}

/// From one node to another.
fn way(from: &str, to: &str) -> String {
    say("label-way", &[("from", from.to_owned()), ("to", to.to_owned())])
}

/// The fault that this kind means here, and what it is called; nothing where it would do nothing.
fn fault(run: &Run, decl: &FaultDecl, hit: &Hit) -> Option<(Fault, String)> {
    if idle(&run.scenario, &decl.kind).is_some() {
        return None;
    }
    let mut label = decl.label.clone();
    let target = match (hit, decl.target) {
        (Hit::Node(name), TargetKind::Node) => {
            let node = run.frame.nodes.iter().find(|node| node.name == *name)?;
            let down = node.status == "crashed" || node.status == "paused";
            if (decl.kind == "restart") != down && (down || decl.kind == "restart") {
                return None;
            }
            Target::Node(name.clone())
        }
        (Hit::Node(name), TargetKind::Link) if decl.kind == "cut" => {
            label = say("menu-all", &[("what", label)]);
            Target::Node(name.clone())
        }
        (Hit::Link { from, to }, TargetKind::Link) => {
            let both = decl.kind != "one_way";
            if !both {
                label = format!("{label}, {}", way(from, to));
            }
            Target::Link(LinkName { from: from.clone(), to: to.clone(), both })
        }
        (Hit::Message(name), TargetKind::Message) => Target::Message(name.parse().ok()?),
        _ => return None,
    };
    let mut fault = Fault::new(Duration::ZERO, &decl.kind);
    fault.target = target;
    Some((fault, label))
}
