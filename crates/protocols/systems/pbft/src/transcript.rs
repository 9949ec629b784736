//! The recent messages that a node has received, from which the board is drawn. The protocol never reads them.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;

use crate::message::{Pbft, Proposal};

/// The number of sequence numbers that a transcript covers.
pub(crate) const KEPT_SEQUENCES: usize = 16;
/// The number of executed requests whose digest is kept. The two sides of a partition can be this far apart.
const KEPT_DIGESTS: usize = 512;
/// The length of each list of receipts. It holds two views' worth of messages in the largest cluster.
const KEPT_RECEIPTS: usize = 64;

/// The steps of a view, in order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    ViewChange,
    NewView,
    Request,
    /// A resent request that led to the proposal.
    EarlyResend,
    Forward,
    PrePrepare,
    Prepare,
    Commit,
    Reply,
    Resend,
}

/// A message that has arrived.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Receipt {
    pub step: Step,
    /// The sender. Unlike the protocol, this tells twins apart.
    pub from: NodeId,
    pub view: u64,
    /// The digest of the request that it is about, or 0.
    pub digest: u64,
}

/// A replica's part in the agreement on one sequence number.
#[derive(Clone, Default)]
pub(crate) struct Round {
    pub receipts: Vec<Receipt>,
    /// The proposals that it has made or accepted.
    pub proposals: Vec<Proposal>,
    pub executed: Option<Proposal>,
}

/// One node's recent messages.
#[derive(Clone, Default)]
pub(crate) struct Transcript {
    pub rounds: Map<u64, Round>,
    /// The digests of the executed requests, by sequence number.
    pub executed_digests: Map<u64, u64>,
    /// The requests to a replica, or the replies to a client.
    pub requests: Vec<Receipt>,
    pub view_changes: Vec<Receipt>,
    /// The digests of the requests whose result a client has accepted.
    pub results: Vec<u64>,
}

/// Appends an item unless the list has it, and drops the oldest if the list is full.
pub(crate) fn remember<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        if list.len() == KEPT_RECEIPTS {
            list.remove(0);
        }
        list.push(item);
    }
}

impl Transcript {
    pub(crate) fn round(&mut self, sequence: u64) -> &mut Round {
        if self.rounds.len() > KEPT_SEQUENCES {
            self.rounds.pop_first();
        }
        self.rounds.get_or_insert_with(sequence, Round::default)
    }

    pub(crate) fn record_execution(&mut self, proposal: Proposal) {
        self.round(proposal.sequence).executed = Some(proposal);
        if self.executed_digests.len() == KEPT_DIGESTS {
            self.executed_digests.pop_first();
        }
        self.executed_digests.insert(proposal.sequence, proposal.vote().digest);
    }

    /// Records a message between replicas, if the board shows its kind.
    pub(crate) fn record(&mut self, from: NodeId, message: &Pbft) {
        let mut record_view =
            |step, view| remember(&mut self.view_changes, Receipt { step, from, view, digest: 0 });
        let (step, vote) = match message {
            Pbft::PrePrepare(proposal) => (Step::PrePrepare, proposal.vote()),
            Pbft::Prepare(vote) => (Step::Prepare, *vote),
            Pbft::Commit(vote) => (Step::Commit, *vote),
            Pbft::ViewChange(change) => return record_view(Step::ViewChange, change.view),
            Pbft::NewView(new_view) => return record_view(Step::NewView, new_view.view),
            _ => return,
        };
        remember(
            &mut self.round(vote.sequence).receipts,
            Receipt { step, from, view: vote.view, digest: vote.digest },
        );
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let in_rounds: usize = self.rounds.values().map(|round| round.receipts.len()).sum();
        (in_rounds + self.requests.len() + self.view_changes.len()) * size_of::<Receipt>()
            + self.rounds.len() * (size_of::<Round>() + size_of::<Proposal>())
            + self.executed_digests.len() * size_of::<(u64, u64)>()
            + size_of_val(&self.results[..])
    }
}
