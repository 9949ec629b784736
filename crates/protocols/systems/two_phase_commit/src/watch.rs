//! Invariants about the participants' commits.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::ledger::Ledger;
use super::message::Txn;
use super::server::Server;
use netsplit_parts::host::AsServer;

/// Checks participants that are told to commit.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The last violation reported for each participant.
    reported: Map<NodeId, Txn>,
    /// Each participant's newest commit, as of its latest event.
    newest_commits: Map<NodeId, Option<Txn>>,
}

impl Watch {
    /// Returns the participant's newest commit, if its ledger has just lost every record of it.
    fn forgotten_commit(&mut self, node: NodeId, ledger: &Ledger) -> Option<Txn> {
        let newest = ledger.ended.iter().rev().find(|(_, is_committed)| **is_committed).map(|(txn, _)| *txn);
        let txn = self.newest_commits.insert(node, newest).flatten()?;
        // The prepare record is enough, because the participant then asks for the outcome again.
        let is_recorded = ledger.ended.contains_key(&txn) || ledger.prepared.contains_key(&txn);
        (!is_recorded && !ledger.may_have_forgotten(txn)).then_some(txn)
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// - `one_outcome`: no participant has aborted a transaction that the coordinator commits.
    /// - `commit_kept`: a participant that is told to commit still has its prepare record, and does not lose the commit later.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let node = nodes.get(node_id.index()).filter(|_| up[node_id.index()])?;
        let participant = node.server()?.participant()?;
        if let Some(txn) = self.forgotten_commit(node_id, &participant.ledger) {
            self.reported.insert(node_id, txn);
            let text = Text::new("breach-commit-forgotten").with("node", node_id).with("txn", txn.name());
            return Some(Violation::new("commit_kept", &[node_id.index()], text));
        }
        let (txn, aborted) = participant.failed_commit?;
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
