//! The protocol's messages, and the rule that derives a new view's proposals from them.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_parts::messages;
use netsplit_parts::store::Store;
use netsplit_sim::history::Operation;
use netsplit_sim::node::Message;
use netsplit_sim::{NodeId, digest};

/// The size of a message without a list or a snapshot, and of each entry in a list.
const ENTRY_BYTES: u32 = 64;

/// A client's request. The operation's number serves as the paper's timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Command {
    pub(crate) client: NodeId,
    pub(crate) operation: Operation,
}

impl Command {
    pub(crate) fn digest(&self) -> u64 {
        digest::hashed(self)
    }
}

/// A primary's assignment of a sequence number to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Proposal {
    pub(crate) view: u64,
    pub(crate) sequence: u64,
    /// The request, or `None` for a no-op.
    pub(crate) command: Option<Command>,
}

impl Proposal {
    pub(crate) fn vote(&self) -> Vote {
        Vote { sequence: self.sequence, view: self.view, digest: self.command.map_or(0, |it| it.digest()) }
    }
}

/// A proposal as prepares and commits name it: with a digest in place of the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub(crate) sequence: u64,
    pub(crate) view: u64,
    pub(crate) digest: u64,
}

/// The digest of the state after a sequence number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Checkpoint {
    pub(crate) sequence: u64,
    pub(crate) digest: u64,
}

/// The state at a checkpoint.
#[derive(Debug, Default)]
pub struct Snapshot {
    pub(crate) checkpoint: Checkpoint,
    pub(crate) store: Store,
}

impl Hash for Snapshot {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.checkpoint.hash(state);
    }
}

/// A replica's request to move to `view`.
#[derive(Debug, Hash)]
pub struct ViewChange {
    pub(crate) view: u64,
    pub(crate) stable: Checkpoint,
    /// The latest prepared proposal for each sequence number after the checkpoint.
    pub(crate) prepared: Vec<Proposal>,
}

/// The start of a view. Each replica computes the view's first proposals from it, so they are not sent.
#[derive(Debug, Hash)]
pub struct NewView {
    pub(crate) view: u64,
    /// The view-change messages of a quorum.
    pub(crate) view_changes: Vec<Arc<ViewChange>>,
}

impl NewView {
    /// Returns the latest stable checkpoint, which the paper calls min-s.
    pub(crate) fn checkpoint(&self) -> Checkpoint {
        self.view_changes.iter().map(|change| change.stable).max().unwrap_or_default()
    }

    /// For each later sequence number, proposes the request that was prepared in the highest view, or a no-op to fill a
    /// gap (section 4.4).
    pub(crate) fn proposals(&self) -> Vec<Proposal> {
        let first = self.checkpoint().sequence + 1;
        let mut latest: Vec<Option<&Proposal>> = Vec::new();
        for proposal in self.view_changes.iter().flat_map(|change| &change.prepared) {
            let Some(index) = proposal.sequence.checked_sub(first).map(|it| it as usize) else { continue };
            latest.resize(latest.len().max(index + 1), None);
            if latest[index].is_none_or(|other| other.view < proposal.view) {
                latest[index] = Some(proposal);
            }
        }
        let commands = latest.into_iter().map(|proposal| proposal?.command);
        (first..)
            .zip(commands)
            .map(|(sequence, command)| Proposal { view: self.view, sequence, command })
            .collect()
    }
}

/// A replica's progress, from which the others work out what to retransmit.
#[derive(Debug, Hash)]
pub struct Status {
    pub(crate) view: u64,
    pub(crate) is_changing_view: bool,
    pub(crate) stable: Checkpoint,
    /// The sequence number of the last stable checkpoint whose state it has.
    pub(crate) snapshot: u64,
    /// The sequence numbers after the checkpoint that it has committed in this view, in order.
    pub(crate) committed: Vec<u64>,
}

messages! {
    /// All messages except a client's first request and the replies.
    #[derive(Hash)]
    pub(crate) enum Pbft {
        PrePrepare(Proposal): Append Square "Pre-prepare",
        /// A backup has accepted a proposal.
        Prepare(Vote): Vote Triangle,
        /// A replica knows that a quorum has accepted a proposal.
        Commit(Vote): Append TickSquare,
        /// A replica has reached a checkpoint.
        Checkpoint(Checkpoint): Data HollowSquare,
        /// A replica has given up on its view.
        ViewChange(Arc<ViewChange>): VoteRequest Diamond "View-change",
        /// A primary starts its view. The message is signed, so any replica can pass it on.
        NewView(Arc<NewView>): VoteRequest Square "New-view",
        /// A client has waited too long, and asks every replica.
        Resend(Command): Client Diamond "Resent request",
        /// A backup passes a request on to the primary.
        Forward(Command): Client Triangle "Forwarded request",
        /// A replica asks for retransmissions.
        Status(Arc<Status>): Gossip Hexagon,
        /// The proof of a stable checkpoint, whose state the sender has.
        StableCheckpoint(Checkpoint): Data TickSquare "Stable checkpoint",
        /// A replica asks for the state at the receiver's stable checkpoint.
        Fetch: Data Diamond,
        /// The state at a stable checkpoint.
        State(Arc<Snapshot>): Data Pill,
    } by hand
}

impl Message for Pbft {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        digest::hashed(self)
    }

    fn bytes(&self) -> u32 {
        let size = |change: &Arc<ViewChange>| ENTRY_BYTES * (1 + change.prepared.len() as u32);
        match self {
            Self::ViewChange(change) => size(change),
            Self::NewView(new_view) => new_view.view_changes.iter().map(size).sum(),
            Self::State(snapshot) => ENTRY_BYTES + snapshot.store.bytes(),
            _ => ENTRY_BYTES,
        }
    }
}
