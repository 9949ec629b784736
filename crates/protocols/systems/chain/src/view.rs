//! How the nodes are displayed, and the cluster's metrics.

use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, StoredData, TableRow, localized,
};

use super::{Master, Member, Server, scene};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    pub(crate) struct Measured {
        /// Servers in the chain.
        length: gauge(),
        /// The largest number of unacknowledged writes at any server.
        pending: gauge(),
        /// Version queries sent to the tail.
        asked: total(),
    }
}

fn name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

pub(super) fn server(server: &Server, detail: Detail) -> NodeView {
    let is_head = server.position() == Some(0);
    let is_tail = server.is_tail();
    let role = match server.position() {
        None => "role-out",
        Some(_) if !server.has_full_state => "role-joining",
        Some(_) if is_head && is_tail => "role-only",
        Some(_) if is_head => "role-head",
        Some(_) if is_tail => "role-tail",
        Some(_) => "role-middle",
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.hue = server.plan.epoch as u32;
    view.mark = match role {
        "role-joining" => Mark::Joining(0),
        "role-head" | "role-only" => Mark::Leader,
        _ => Mark::None,
    };
    if detail == Detail::Dot {
        return view;
    }
    let Some(state) = &server.state else { return view };
    view.caption = localized("phrase-part-of-total", &[("part", &server.clean), ("total", &state.last)]);
    view.items.push(Item::fact("chain-last", state.last.to_string()));
    view.items.push(Item::fact("chain-clean", server.clean.to_string()));
    let cell = |key| Cell { label: names::format_key(key), hue: 0, solid: false };
    let sent = server.sent.iter().map(|sent| cell(sent.update.request.operation.key)).collect();
    view.items.push(Item::Cells { label: "chain-sent", cells: sent });
    if detail == Detail::Full {
        view.items.push(Item::fact("chain-epoch", server.plan.epoch.to_string()));
        view.items.push(Item::fact("chain-asked", server.asked.to_string()));
        let values = state.store.iter().map(|(key, value)| TableRow {
            name: names::format_key(key),
            value: names::format_value(value),
            hue: 0,
        });
        view.items.push(Item::Table { label: "values", rows: values.collect() });
    }
    view
}

pub(super) fn master(master: &Master, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-master");
    view.hue = master.plan.epoch as u32;
    if detail > Detail::Dot {
        let names: Vec<String> = master.plan.members.iter().map(|member| name(member.node)).collect();
        view.items.push(Item::fact("chain-order", names.join(" → ")));
        view.items.push(Item::fact("chain-epoch", master.plan.epoch.to_string()));
    }
    view
}

impl Overview for Member {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        let mut measured = Measured::default();
        for (index, node) in nodes {
            if let Some(master) = node.master() {
                measured.length = master.plan.members.len() as f64;
            }
            let Some(server) = node.replica().filter(|_| up[*index]) else { continue };
            measured.pending = measured.pending.max(server.sent.len() as f64);
            measured.asked += server.asked as f64;
            let label = || name(NodeId(*index as u32));
            if server.position() == Some(0) {
                view.bands.push(LaneBand { lane: "heads", label: label(), hue: *index as u32 + 1 });
            }
            if server.is_tail() {
                view.bands.push(LaneBand { lane: "tails", label: label(), hue: *index as u32 + 1 });
            }
        }
        view.values = measured.values();
        view
    }

    fn scene(nodes: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(nodes, context)
    }

    /// The committed data, as each server in the chain sees it.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let servers = nodes.iter().filter(|(index, _)| up[*index]).filter_map(|(_, node)| node.replica());
        let committed_values = |server: &Server| {
            let keys = server.state.iter().flat_map(|state| state.store.iter());
            keys.filter_map(|(key, _)| Some((key, server.value(key, server.clean)?))).collect()
        };
        StoredData {
            versions: None,
            replicas: servers.filter(|server| server.has_full_state).map(committed_values).collect(),
        }
    }
}
