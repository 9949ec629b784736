//! Prometheus and Alertmanager, which belong to no part of a design but can be inspected and hit by faults.

use netsplit_lab::NodeFrame;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::frame::{BadgeFrame, NodeStatus};
use netsplit_lab::scenario::monitoring::NODES;

use crate::build::design::faults::node_faults;
use crate::build::design::page::Page;
use crate::session::intent::selection::{Hit, Selection};
use crate::ui::widgets::dom::{El, el};
use crate::workbench::stage::model::StageMsg;

/// Renders a button for each of the two servers, if the design is monitored.
pub(super) fn monitoring_servers(page: &Page<'_>) -> Option<El> {
    let Page { run, ui, stage, .. } = page;
    let design = run.session.as_ref().filter(|_| run.scenario.has_monitoring())?.experiment().design()?;
    let server = |(node, product_id): (&NodeFrame, &'static str)| {
        let fault = node_faults(&run.frame, &design, page.editor.design(), node.id).into_iter().next();
        let problem = match node.status() {
            NodeStatus::Crashed => Some(raw_message("status-crashed")),
            NodeStatus::Paused => Some(raw_message("status-paused")),
            _ => fault
                .and_then(|BadgeFrame { kind, .. }| run.catalog.faults.iter().find(|decl| decl.kind == kind))
                .map(|decl| decl.label.as_str()),
        };
        let is_selected = match &stage.partition {
            Some(tool) => tool.picked_nodes.contains(&node.name),
            None => ui.selection == Selection::Node(node.id),
        };
        page.button("btn sm line", StageMsg::Click(Hit::Node(node.name.clone())))
            .attr("data-node", &node.name)
            .attr("aria-pressed", is_selected)
            .attr("title", raw_message(product_id))
            .child(&node.name)
            .child(problem.map(|text| el("small").class("c-bad").child(text.to_owned())))
    };
    let nodes = run.frame.nodes.iter().filter(|node| NODES.contains(&node.name.as_str()));
    let servers = el("div")
        .class(if stage.partition.is_some() { "build-monitoring aimed" } else { "build-monitoring" })
        .attr("role", "group")
        .attr("aria-label", raw_message("dashboard-monitoring"))
        .children(nodes.zip(["role-prometheus", "role-alertmanager"]).map(server));
    Some(servers)
}
