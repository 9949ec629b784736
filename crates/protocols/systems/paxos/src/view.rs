//! How servers are displayed, and the cluster's metrics.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, StoredData, TableRow, localized,
};

use super::server::Server;
use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::paxos::views::{ballot_label, refused_writes_fact, written_data};

measures! {
    /// Metrics over all servers.
    pub(crate) struct Measured {
        /// The largest number of decrees that any server knows to be decided.
        decided: gauge(),
        /// Ballots that were refused.
        preempted: gauge(),
        /// The highest round that was promised for an open decree.
        round: gauge(),
    }
}

pub(super) fn node(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = if server.attempt.is_some() { "role-proposer" } else { "role-acceptor" };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = if server.attempt.is_some() { Mark::Candidate } else { Mark::None };
    let acceptor = server.open.get(&server.next_decree()).copied().unwrap_or_default();
    view.hue = (acceptor.promised >> 8) as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-decree", &[("decree", &server.next_decree())]);
    let cells = (server.decided.len().saturating_sub(6)..server.decided.len()).filter_map(|index| {
        let round = (server.decided.get(index)?.origin >> 8) as u32;
        Some(Cell { label: round.to_string(), hue: round, solid: true })
    });
    let open = acceptor.accepted.map(|(ballot, _)| Cell {
        label: (ballot >> 8).to_string(),
        hue: (ballot >> 8) as u32,
        solid: false,
    });
    view.items.push(Item::Cells { label: "decree-log", cells: cells.chain(open).collect() });
    view.items.push(Item::fact("decree-promised", ballot_label(acceptor.promised)));
    let accepted = acceptor.accepted.map_or(0, |(ballot, _)| ballot);
    view.items.push(Item::fact("decree-accepted", ballot_label(accepted)));
    if detail == Detail::Full {
        if status.up {
            view.items.push(Item::fact("decree-preempted", server.preempted.to_string()));
            view.items.push(Item::fact("decree-waiting", server.queue.len().to_string()));
            view.items.extend(refused_writes_fact(server.durable.refused_writes()));
        }
        let rows = server.store.iter().map(|(key, value)| TableRow {
            name: names::format_key(key),
            value: names::format_value(value),
            hue: 0,
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

pub(super) fn cluster(servers: &[(usize, &Server)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let (mut decided, mut preempted, mut round) = (0, 0, 0);
    for (index, server) in servers {
        decided = decided.max(server.decided.len());
        preempted += server.preempted;
        round = server.open.values().map(|acceptor| acceptor.promised >> 8).max().unwrap_or(0).max(round);
        if up[*index]
            && let Some(attempt) = server.attempt
        {
            let label = localized(
                "phrase-node-decree-round",
                &[
                    ("node", &format_args!("n{}", index + 1)),
                    ("decree", &attempt.decree),
                    ("round", &(attempt.ballot >> 8)),
                ],
            );
            view.bands.push(LaneBand { lane: "proposers", label, hue: *index as u32 + 1 });
        }
    }
    let measured = Measured { decided: decided as f64, preempted: preempted as f64, round: round as f64 };
    view.values = measured.values();
    view
}

/// The writes that the running servers would recover, if they are a majority: for each decree, the decided value or else the one
/// accepted in the highest ballot.
pub(super) fn data(servers: &[(usize, &Server)], up: &[bool]) -> StoredData {
    let running: Vec<&Server> =
        servers.iter().filter(|(index, _)| up[*index]).map(|(_, server)| *server).collect();
    if running.len() * 2 <= servers.len() {
        return StoredData::default();
    }
    let value = |decree: u64| {
        let decided = running.iter().find_map(|server| {
            server.decided.get(decree as usize - 1).or(server.decided_after_gap.get(&decree))
        });
        let accepted = running.iter().filter_map(|server| server.open.get(&decree)?.accepted);
        decided.copied().or_else(|| accepted.max_by_key(|(ballot, _)| *ballot).map(|(_, value)| value))
    };
    written_data((1..).map_while(value))
}
