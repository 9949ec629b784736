//! Invariants, checked when a participant receives a commit.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::Txn;
use super::server::Server;
use netsplit_parts::host::AsServer;

/// Checks participants that are told to commit.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The last violation reported for each participant.
    reported: Map<NodeId, Txn>,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// - `one_outcome`: no participant has aborted a transaction that the coordinator commits.
    /// - `commit_kept`: a participant that is told to commit still has its prepare record.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let node = nodes.get(node_id.index()).filter(|_| up[node_id.index()])?;
        let (txn, aborted) = node.server()?.participant()?.torn?;
        if self.reported.insert(node_id, txn) == Some(txn) {
            return None;
        }
        let (invariant, text) = if aborted {
            ("one_outcome", Text::new("breach-one-outcome"))
        } else {
            ("commit_kept", Text::new("breach-commit-kept"))
        };
        Some(Violation::new(
            invariant,
            &[node_id.index()],
            text.with("node", node_id).with("txn", txn.name()),
        ))
    }
}
