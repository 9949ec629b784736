//! The nodes of the selected part: their machines and zones, and the buttons that crash or restart them.

use netsplit_lab::FaultType;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::catalogue::{ActionDecl, NodeUse};
use netsplit_lab::scenario::design::{Category, Part};
use netsplit_lab::scenario::{Action, Duration, Fault, Target};

use super::section;
use super::zones::placement;
use crate::build::design::kinds::category_of;
use crate::build::design::page::Page;
use crate::build::design::status::NodeState;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::ui::widgets::dom::{El, el, fragment};

/// Renders a row for each node and one for the whole part, followed by the part's operator actions.
pub(super) fn node_list(page: &Page<'_>, part: &Part, nodes: &[NodeState]) -> El {
    let fault_button = |target: &String, is_up: bool| {
        let kind = if is_up { FaultType::Crash } else { FaultType::Restart };
        let fault = Fault { target: Target::Node(target.clone()), ..Fault::new(Duration::ZERO, kind.id()) };
        let label = translate(if is_up { "build-crash" } else { "build-restart" }, &[]);
        page.button("btn sm line", RunMsg::InjectFault(fault))
            .attr("aria-label", format!("{label}: {target}"))
            .child(label)
    };
    let row =
        |node: &NodeState| {
            el("li")
                .child(page.button("link", UiMsg::Select(Selection::Node(node.id))).child(&node.name))
                .child(node.is_leader.then(|| el("span").class("tag").child(raw_message("build-leader"))))
                .child(node.pods.as_ref().map(|pods| {
                    el("span").class("tag").child(translate_count("build-pods", pods.len() as u64))
                }))
                .child(el("span").class("acts").child(fault_button(&node.name, node.is_running)))
        };
    let is_running = nodes.iter().all(|node| node.is_running);
    let whole = el("li")
        .child(raw_message("build-whole-part"))
        .child(el("span").class("acts").child(fault_button(&part.name, is_running)));
    let has_actions = match category_of(part) {
        // The kubectl menu has the actions of a cluster.
        Category::Cluster => false,
        // A job can only be submitted again once it has failed.
        Category::Processor => page.editor.runs[0].failed_jobs.contains(&part.name),
        _ => true,
    };
    let list = el("ul").class("build-nodes").children(nodes.iter().map(row));
    let are_workers = page.editor.design().cluster_of(designs(), &part.name).is_some();
    section(Some(translate(if are_workers { "build-worker-nodes" } else { "label-nodes" }, &[])))
        .child(list.child((nodes.len() > 1).then_some(whole)))
        .child(el("div").class("acts").child(has_actions.then(|| action_buttons(page, part))))
        .child(node_actions(page, part, nodes))
        .child(placement(page, part, nodes))
}

/// Renders a button for each operator action that applies to a whole part.
fn action_buttons(page: &Page<'_>, part: &Part) -> El {
    let declared = designs().find(&part.system).into_iter().flat_map(|decl| &decl.algorithm.actions);
    let actions = declared.filter(|action| action.node != NodeUse::Required && action.node != NodeUse::New);
    fragment().children(actions.map(|decl| {
        let action = Action { kind: decl.kind.clone(), node: Some(part.name.clone()), ..Action::default() };
        page.button("btn sm line", RunMsg::PerformAction(action)).attr("title", &decl.help).child(&decl.label)
    }))
}

/// Renders a database's operator actions that apply to one node, such as a promotion, each with a button for every candidate.
fn node_actions(page: &Page<'_>, part: &Part, nodes: &[NodeState]) -> Option<El> {
    let declared = &designs().find(&part.system)?.algorithm.actions;
    let row = |decl: &ActionDecl| {
        let button = |node: &NodeState| {
            let action =
                Action { kind: decl.kind.clone(), node: Some(node.name.clone()), ..Action::default() };
            page.button("btn sm line", RunMsg::PerformAction(action))
                .attr("aria-label", format!("{}: {}", decl.label, node.name))
                .child(node.name.rsplit('.').next().unwrap_or_default().to_owned())
        };
        let mut targets = nodes.iter().filter(|node| applies_to(decl, node)).peekable();
        targets.peek()?;
        let buttons = el("span").class("acts").children(targets.map(button));
        Some(el("li").attr("title", &decl.help).child(&decl.label).child(buttons))
    };
    let actions = declared.iter().filter(|decl| decl.node == NodeUse::Required && decl.params.is_empty());
    (category_of(part) == Category::Store)
        .then(|| el("ul").class("build-nodes").children(actions.filter_map(row)))
}

/// Returns false if a node already has the role that an action would give it.
fn applies_to(action: &ActionDecl, node: &NodeState) -> bool {
    match action.kind.as_str() {
        "promote" => !node.is_leader,
        "demote" => node.is_leader,
        _ => true,
    }
}

/// Renders the worker nodes of a cluster, which belong to the service that it runs.
pub(super) fn worker_list(page: &Page<'_>, cluster: &Part) -> Option<El> {
    let service_name = cluster.calls.as_ref().filter(|_| category_of(cluster) == Category::Cluster)?;
    let mut parts = page.editor.design().parts.iter().zip(&page.editor.runs[0].nodes);
    parts.find(|(part, _)| part.name == *service_name).map(|(service, nodes)| node_list(page, service, nodes))
}
