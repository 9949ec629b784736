//! One node type for both roles, and the cluster's metrics.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{ClusterView, LaneBand};

use super::coordinator::Coordinator;
use super::ledger::Ledger;
use super::message::{TwoPhase, Txn};
use super::participant::Participant;
use super::watch::Watch;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::{measures, roles};

pub(crate) type Context<'a> = Ctx<'a, Server>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    VoteTimeout(Txn),
    /// The retry timer: a participant asks for the outcome, or the coordinator resends the commit.
    Retry(Txn),
}

roles! {
    pub enum Server(message: Envelope<TwoPhase>, timer: Timer, disk: Ledger, watch: Watch) {
        /// Decides each transaction's outcome.
        coordinator: Coordinator(Coordinator),
        /// Owns accounts.
        participant: Participant(Participant),
    }
}

measures! {
    /// Metrics over all running participants.
    pub(crate) struct Measured {
        /// Prepared transactions, which hold locks.
        prepared: gauge(),
        /// Prepared transactions whose outcome a participant has had to ask for.
        in_doubt: gauge(),
        /// Transactions that wait for a lock.
        waiting: gauge(),
    }
}

impl Overview for Server {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(servers, clients, context)
    }

    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let (mut view, mut measured) = (ClusterView::default(), Measured::default());
        let running = servers.iter().filter(|(index, _)| up[*index]);
        for (index, participant) in
            running.filter_map(|(index, server)| Some((*index, server.participant()?)))
        {
            measured.prepared += participant.ledger.prepared.len() as f64;
            measured.in_doubt += participant.in_doubt.len() as f64;
            measured.waiting += participant.waiting.len() as f64;
            if !participant.in_doubt.is_empty() {
                view.bands.push(LaneBand {
                    lane: "in_doubt",
                    label: name(NodeId(index as u32)),
                    hue: index as u32 + 1,
                });
            }
        }
        view.values = measured.values();
        view
    }
}

pub(super) fn name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

/// Transactions by name: "T3, T5".
pub(super) fn txn_names(txns: impl IntoIterator<Item = Txn>) -> String {
    let names: Vec<String> = txns.into_iter().map(Txn::name).collect();
    names.join(", ")
}
