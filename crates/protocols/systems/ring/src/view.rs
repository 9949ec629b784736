//! Node views and metrics of the ring.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::view::{Body, ClusterView, Detail, Item, LaneBand, Mark, NodeView, localized};

use super::server::Server;
use netsplit_parts::declare::gauge;
use netsplit_parts::measures;

measures! {
    pub(crate) struct Measured {
        /// The number of nodes that believe they are the coordinator.
        coordinators: gauge(),
        /// The number of `Election` messages sent.
        election_messages: gauge(),
        /// The number of client jobs that coordinators have completed.
        jobs: gauge(),
    }
}

pub(super) fn node(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let (role, mark) = if server.is_participant {
        ("role-electing", Mark::Candidate)
    } else if server.is_coordinator() {
        ("role-coordinator", Mark::Leader)
    } else {
        ("role-member", Mark::None)
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = mark;
    view.hue = server.coordinator.map_or(0, |node| server.number_of(node));
    if detail == Detail::Dot {
        return view;
    }
    let name = |node: NodeId| format!("n{}", node.0 + 1);
    view.caption = localized("phrase-number", &[("number", &server.number())]);
    if server.is_participant {
        let retry = server.config.retry;
        let remaining = retry.saturating_sub(status.elapsed.saturating_sub(server.waiting_since));
        view.items.push(Item::Timer { label: "ring-timer", remaining, total: retry });
    }
    view.items.push(Item::fact("ring-number", server.number().to_string()));
    let follows = server.coordinator.map_or_else(|| localized("phrase-nobody", &[]), name);
    view.items.push(Item::fact("ring-follows", follows));
    if detail == Detail::Full {
        view.items.push(Item::fact("ring-next", name(server.node_after(server.successor_distance))));
        view.items.push(Item::fact("ring-jobs", server.jobs.to_string()));
        view.items.push(Item::fact("ring-sent-election", server.sent[0].to_string()));
        view.items.push(Item::fact("ring-sent-elected", server.sent[1].to_string()));
    }
    view
}

pub(super) fn cluster(servers: &[(usize, &Server)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    for (index, server) in servers {
        if up[*index] && server.is_coordinator() {
            let label = localized(
                "phrase-node-number",
                &[("node", &format_args!("n{}", index + 1)), ("number", &server.number())],
            );
            view.bands.push(LaneBand { lane: "coordinators", label, hue: server.number() });
        }
    }
    let sum = |of: fn(&Server) -> u64| servers.iter().map(|(_, server)| of(server)).sum::<u64>() as f64;
    let measured = Measured {
        coordinators: view.bands.len() as f64,
        election_messages: sum(|server| server.sent[0]),
        jobs: sum(|server| server.jobs),
    };
    view.values = measured.values();
    view
}
