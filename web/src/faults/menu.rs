//! The context menu of a node, box, link or message on the stage.

use netsplit_lab::catalog::action_params::accepts_role;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::scenario::catalogue::{ActionDecl, FaultDecl, NodeUse, TargetKind};
use netsplit_lab::scenario::{Action, Duration, Fault, Target};
use netsplit_lab::{FaultType, StringId, no_op_reason};
use yew::prelude::*;

use super::featured::{featured_actions, find_featured, is_available};
use super::tool::{self, Hit};
use crate::browser;
use crate::msg::Msg;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::settings::params;
use crate::shell::model::{Dialog, Selection, ShellMsg};
use crate::stage::model::{StageMsg, StageState};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

// Estimated sizes (px), used to keep the menu inside the viewport.
const ITEM_HEIGHT: f64 = 32.0;
const MENU_WIDTH: f64 = 216.0;
const VIEWPORT_MARGIN: f64 = 8.0;

/// Renders the context menu if it is open.
pub fn context_menu(run: &Run, stage_state: &StageState, dispatch: &Callback<Msg>) -> El {
    let Some(menu) = &stage_state.menu else { return fragment() };
    let (title, selection) = describe_target(run, &menu.target);
    let item = |icon_id: &str, label: String, msg: Msg| {
        let button =
            el("button").attr("role", "menuitem").attr("tabindex", "-1").emit_on_click(dispatch, msg);
        button.child(icon(icon_id, "i16")).child(label)
    };
    let inspect_item = selection.map(|selection| {
        item("i-eye", raw_message("menu-look").to_owned(), ShellMsg::Select(selection).into())
    });
    let fault_items: Vec<El> = tool::available_faults(&run.catalog)
        .filter_map(|decl| applicable_fault(run, &decl, &menu.target))
        .map(|(fault, label)| item(tool::fault_icon(&fault.kind), label, RunMsg::InjectFault(fault).into()))
        .collect();
    let is_featured = featured_actions(run).next().is_some();
    let mut action_items = Vec::new();
    if let Hit::Node(name) = &menu.target {
        let icon_id = if is_featured { "i-bolt" } else { "i-minus" };
        let actions = node_actions(run, name).filter(|(decl, _)| is_available(run, &decl.kind));
        action_items.extend(actions.map(|(decl, msg)| item(icon_id, decl.label.clone(), msg.into())));
    }
    let (first_items, last_items) =
        if is_featured { (action_items, fault_items) } else { (fault_items, action_items) };
    let more_item =
        item("i-more", raw_message("menu-more").to_owned(), ShellMsg::SetDialog(Some(Dialog::Faults)).into());

    // Four more rows cover the title, the first and last items, and the padding.
    let row_count = (first_items.len() + last_items.len()) as f64 + 4.0;
    let (viewport_width, viewport_height) = browser::viewport_size();
    let height = (ITEM_HEIGHT * row_count).min(viewport_height - 2.0 * VIEWPORT_MARGIN);
    let left = menu.x.min(viewport_width - MENU_WIDTH - VIEWPORT_MARGIN).max(VIEWPORT_MARGIN);
    let top = menu.y.min(viewport_height - height - VIEWPORT_MARGIN).max(VIEWPORT_MARGIN);

    // The class `held` makes a locked menu ignore clicks, so that lifting the finger that opened it does not
    // choose an item.
    let list = el("div")
        .class(if stage_state.menu_locked { "menu held" } else { "menu" })
        .attr("role", "menu")
        .attr("aria-label", &title)
        .attr("data-css", format!("left:{left:.0}px;top:{top:.0}px"))
        .child(el("p").attr("aria-hidden", true).child(&title))
        .child(inspect_item)
        .children(first_items)
        .children(last_items)
        .child(more_item);
    let backdrop = el("div")
        .class(if stage_state.menu_locked { "menu-back held" } else { "menu-back" })
        .emit_on_click(dispatch, StageMsg::CloseMenu);
    el("section").attr("aria-label", translate("menu-name", &[("what", title)])).child(backdrop).child(list)
}

/// Lists the operator actions that apply to an existing node, such as removing it or ending its session.
/// Each comes with the message that performs it.
pub fn node_actions<'a>(run: &'a Run, name: &'a str) -> impl Iterator<Item = (&'a ActionDecl, RunMsg)> {
    let algorithm = params::algorithm_of(&run.catalog, &run.scenario);
    let role = run.frame.nodes.iter().find(|node| node.name == name).map_or("", |node| &node.role);
    algorithm
        .into_iter()
        .flat_map(|algorithm| &algorithm.actions)
        .filter(move |decl| match decl.node {
            NodeUse::Required => accepts_role(&run.scenario, &decl.kind, role),
            _ => find_featured(run, &decl.kind).is_some_and(|action| action.offered_by.contains(&role)),
        })
        .map(move |decl| {
            let node = (decl.node == NodeUse::Required).then(|| name.to_owned());
            (decl, RunMsg::PerformAction(Action { kind: decl.kind.clone(), node, ..Action::default() }))
        })
}

/// Returns the menu's title, and the selection that shows `target` in the inspector.
fn describe_target(run: &Run, target: &Hit) -> (String, Option<Selection>) {
    let node_id = |name: &String| run.frame.nodes.iter().find(|node| node.name == *name).map(|node| node.id);
    match target {
        Hit::Node(name) => (name.clone(), node_id(name).map(Selection::Node)),
        Hit::Box(node_box) => (node_box.label.clone(), None),
        Hit::Link { from, to } => {
            let title = translate("menu-link", &[("a", from.clone()), ("b", to.clone())]);
            (title, node_id(from).zip(node_id(to)).map(|(from, to)| Selection::Link(from, to)))
        }
        Hit::Message(id) => {
            let message = run.frame.messages.iter().find(|message| message.id == *id);
            let kind = message.and_then(|message| run.session.as_ref()?.legend.get(message.kind as usize));
            // A message id has the form "n1>n2@12.48".
            let route = id.split('@').next().unwrap_or_default();
            let route = route
                .split_once('>')
                .map_or_else(|| route.to_owned(), |(from, to)| direction_label(from, to));
            let title = kind.map_or_else(|| route.clone(), |kind| format!("{}, {route}", kind.label));
            (title, message.map(|message| Selection::Message(Box::new(message.clone()))))
        }
    }
}

fn direction_label(from: &str, to: &str) -> String {
    translate("label-way", &[("from", from.to_owned()), ("to", to.to_owned())])
}

/// Returns the fault that applies `decl` to `hit`, and its menu label. Returns `None` if the fault does not
/// fit that target or would have no effect.
fn applicable_fault(run: &Run, decl: &FaultDecl, hit: &Hit) -> Option<(Fault, String)> {
    if no_op_reason(&run.scenario, &decl.kind).is_some() {
        return None;
    }
    let fault_type = FaultType::from_id(&decl.kind);
    let mut label = decl.label.clone();
    let target = match (hit, decl.target) {
        (Hit::Node(name), TargetKind::Node) => {
            let node = run.frame.nodes.iter().find(|node| node.name == *name)?;
            // A stopped node can only be restarted, and a running node cannot be.
            let is_stopped = matches!(node.status(), NodeStatus::Crashed | NodeStatus::Paused);
            let is_restart = fault_type == Some(FaultType::Restart);
            if is_restart != is_stopped {
                return None;
            }
            Target::Node(name.clone())
        }
        (Hit::Box(node_box), TargetKind::Node) => {
            let is_restart = fault_type == Some(FaultType::Restart);
            let mut servers = run.frame.nodes.iter().filter(|node| node_box.servers.contains(&node.name));
            if !servers.any(|node| is_restart == (node.status() != NodeStatus::Up)) {
                return None;
            }
            node_box.server_target()
        }
        (Hit::Box(node_box), TargetKind::Groups) if fault_type == Some(FaultType::Partition) => {
            return Some((node_box.cut_off(), translate("menu-cut-off", &[])));
        }
        // Cutting a node cuts all of its links.
        (Hit::Node(name), TargetKind::Link) if fault_type == Some(FaultType::Cut) => {
            label = translate("menu-all", &[("what", label)]);
            Target::Node(name.clone())
        }
        (Hit::Link { from, to }, TargetKind::Link) => {
            if fault_type == Some(FaultType::OneWay) {
                label = format!("{label}, {}", direction_label(from, to));
            }
            tool::link_target(&decl.kind, from, to)
        }
        (Hit::Message(id), TargetKind::Message) => Target::Message(id.parse().ok()?),
        _ => return None,
    };
    let mut fault = Fault::new(Duration::ZERO, &decl.kind);
    fault.target = target;
    Some((fault, label))
}
