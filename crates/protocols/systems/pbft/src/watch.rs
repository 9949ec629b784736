//! The invariants of sections 4.2 and 4.5.1. The engine checks them only for correct replicas.
//!
//! | Id | Invariant |
//! | --- | --- |
//! | `unique_prepare` | No two requests are prepared with the same view and sequence number |
//! | `execution_order` | No two requests are executed with the same sequence number |
//! | `applied_once` | No request takes effect at two sequence numbers of one replica |

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch::{self, Violation};

use crate::member::Member;
use crate::message::Proposal;

/// The number of sequence numbers that the watch remembers at least. It covers the widest window.
const KEPT_SEQUENCES: u64 = 1024;

/// A step that a replica must never take back.
#[derive(Clone, Copy)]
pub(crate) enum Decision {
    Prepared(Proposal),
    /// `is_fresh` is false for a no-op and for a duplicate that the replica skipped.
    Executed {
        proposal: Proposal,
        is_fresh: bool,
    },
}

#[derive(Clone, Default)]
pub(crate) struct Watch {
    /// The first `(digest, replica)` to be prepared for each `(sequence number, view)`.
    prepared: Map<(u64, u64), (u64, NodeId)>,
    /// The first `(digest, replica)` to be executed for each sequence number.
    executed: Map<u64, (u64, NodeId)>,
    /// The sequence number at which each request took effect, by digest.
    applied: Map<u64, u64>,
    /// The invariants that have been violated. Once replicas diverge, every later request would repeat the report.
    violated: Vec<&'static str>,
    unreported: Vec<Violation>,
}

impl Watch {
    fn check_prepared(&mut self, proposal: &Proposal, node: NodeId) {
        let vote = proposal.vote();
        let (digest, other) =
            *self.prepared.get_or_insert_with((vote.sequence, vote.view), || (vote.digest, node));
        if digest != vote.digest {
            let id = if other == node { "pbft-prepared-twice" } else { "pbft-prepared-differently" };
            self.report("unique_prepare", Text::new(id).with("view", vote.view), proposal, [other, node]);
        }
    }

    fn check_executed(&mut self, proposal: &Proposal, is_fresh: bool, node: NodeId) {
        let vote = proposal.vote();
        let (digest, other) = *self.executed.get_or_insert_with(vote.sequence, || (vote.digest, node));
        if digest != vote.digest {
            self.report("execution_order", Text::new("pbft-diverged"), proposal, [other, node]);
        }
        // While all replicas execute the same sequence, one table serves them all.
        if is_fresh
            && !self.violated.contains(&"execution_order")
            && *self.applied.get_or_insert_with(vote.digest, || vote.sequence) != vote.sequence
        {
            self.report("applied_once", Text::new("pbft-executed-twice"), proposal, [node, node]);
        }
        if vote.sequence.is_multiple_of(KEPT_SEQUENCES / 4) {
            let oldest = vote.sequence.saturating_sub(KEPT_SEQUENCES);
            self.prepared.retain(|(sequence, _), _| *sequence > oldest);
            self.executed.retain(|sequence, _| *sequence > oldest);
            self.applied.retain(|_, sequence| *sequence > oldest);
        }
    }

    fn report(
        &mut self,
        invariant: &'static str,
        text: Text,
        proposal: &Proposal,
        [other, node]: [NodeId; 2],
    ) {
        if !self.violated.contains(&invariant) {
            self.violated.push(invariant);
            let text = text.with("node", node).with("other", other).with("sequence", proposal.sequence);
            let nodes = if other == node { vec![node] } else { vec![other, node] };
            self.unreported.push(Violation::on_nodes(invariant, nodes, text));
        }
    }
}

impl watch::Watch<Member> for Watch {
    const ALLOWS_TWINS: bool = true;

    fn after(&mut self, nodes: &[Member], node: NodeId, _up: &[bool]) -> Option<Violation> {
        for decision in nodes[node.index()].replica().iter().flat_map(|replica| &*replica.decisions) {
            match decision {
                Decision::Prepared(proposal) => self.check_prepared(proposal, node),
                Decision::Executed { proposal, is_fresh } => self.check_executed(proposal, *is_fresh, node),
            }
        }
        self.unreported.pop()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.unreported.pop()
    }

    fn heap_bytes(&self) -> usize {
        32 * self.prepared.len() + 24 * self.executed.len() + 16 * self.applied.len()
    }
}
