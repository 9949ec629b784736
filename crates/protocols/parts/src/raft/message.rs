//! Raft's log entries, messages and on-disk state.

use std::any::Any;
use std::sync::Arc;

use netsplit_sim::declare::MessageKind;
use netsplit_sim::digest;
use netsplit_sim::history::Operation;
use netsplit_sim::node::{Message, NodeId, Storage};
use netsplit_sim::time::Nanos;

use super::log::Log;
use super::members::Members;
use crate::client::function_code;
use crate::messages;

/// A command for the host's state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Command {
    /// The client that sent the command.
    pub client: NodeId,
    /// The operation. Its number and the client identify the command.
    pub operation: Operation,
    /// A value that the host can use freely, for example to distinguish kinds of command.
    pub tag: u64,
}

/// The content of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    /// A new leader's first entry. Committing it also commits the entries of earlier terms (paper, section
    /// 8).
    Noop,
    /// A command for the state machine.
    Command(Command),
    /// A configuration, which takes effect on a replica as soon as it is in that replica's log.
    Members(Members),
}

/// A log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term in which a leader created the entry.
    pub term: u64,
    pub payload: Payload,
}

impl Entry {
    pub fn digest(&self) -> u64 {
        match &self.payload {
            Payload::Noop => digest::of(&[self.term]),
            Payload::Command(command) => digest::of(&[
                self.term,
                u64::from(command.client.0),
                command.operation.number,
                function_code(command.operation.function),
                command.operation.key,
                command.operation.value,
                command.operation.expected,
                command.tag,
            ]),
            Payload::Members(members) => digest::of(&[self.term, members.digest()]),
        }
    }
}

impl Members {
    pub(crate) fn digest(&self) -> u64 {
        let halves = |set: u128| [set as u64, (set >> 64) as u64];
        digest::Digest::new().all(halves(self.new)).all(halves(self.old)).end()
    }
}

/// A copy of the state machine that replaces a prefix of the log.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The index of the last included entry.
    pub index: u64,
    /// The term of the last included entry.
    pub term: u64,
    /// The configuration as of that entry.
    pub members: Members,
    /// A hash of `state`.
    pub digest: u64,
    /// The simulated size of `state`.
    pub bytes: u32,
    /// The state machine, which the host downcasts to its own type.
    pub state: Arc<dyn Any + Send + Sync>,
}

/// An AppendEntries request. Without entries, it is a heartbeat.
#[derive(Clone, Debug)]
pub struct Append {
    /// The leader's term.
    pub term: u64,
    /// The index of the entry before the new ones, or 0 (the paper's `prevLogIndex`).
    pub previous: u64,
    /// The term of that entry (`prevLogTerm`).
    pub previous_term: u64,
    pub entries: Arc<[Entry]>,
    /// The leader's commit index (`leaderCommit`).
    pub commit: u64,
    /// The number of the leader's latest heartbeat round, which the reply echoes.
    pub round: u64,
}

/// A replica's most recent contact with a leader.
///
/// Voters report it to candidates so that metrics can show how long the cluster had no leader. It affects
/// neither decisions nor digests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LastLeader {
    /// The latest term whose leader the replica heard from, or 0.
    pub(crate) term: u64,
    /// The wall-clock time of that contact.
    pub until: Nanos,
}

impl LastLeader {
    /// Combines what two replicas know.
    pub(super) fn merge(self, other: Self) -> Self {
        Self { term: self.term.max(other.term), until: self.until.max(other.until) }
    }
}

/// Raft's requests and replies (paper, figures 2 and 13; dissertation, sections 3.10 and 9.6).
#[derive(Clone, Debug)]
pub enum Raft {
    /// An AppendEntries request.
    AppendEntries(Append),
    /// The reply to AppendEntries, or to the last chunk of InstallSnapshot.
    AppendEntriesResponse {
        /// The follower's term.
        term: u64,
        /// Whether the follower's log matched at `previous`.
        success: bool,
        /// On success, the last index known to match. On failure, the index after which the leader should
        /// retry.
        index: u64,
        /// The request's heartbeat round.
        round: u64,
        /// The request's [`Append::previous`].
        previous: u64,
    },
    RequestVote {
        /// The term of the election. In a pre-vote, this is the candidate's term plus one.
        term: u64,
        /// The index of the candidate's last entry.
        last: u64,
        /// The term of the candidate's last entry.
        last_term: u64,
        /// Whether this is a pre-vote, which changes no state.
        is_pre_vote: bool,
        /// Whether the leader asked for this election, so that voters must not reject it as disruptive.
        transfer: bool,
    },
    /// The reply to RequestVote.
    RequestVoteResponse {
        /// The voter's term, or the requested term if a pre-vote is granted.
        term: u64,
        /// Whether the vote is granted.
        granted: bool,
        /// Whether this answers a pre-vote.
        is_pre_vote: bool,
        /// The voter's most recent contact with a leader.
        last_leader: LastLeader,
    },
    /// Tells the target of a leadership transfer to start an election immediately.
    TimeoutNow {
        /// The leader's term.
        term: u64,
    },
    /// One chunk of an InstallSnapshot request.
    InstallSnapshot {
        /// The leader's term.
        term: u64,
        /// The whole snapshot. The follower only uses it once it has received all chunks.
        snapshot: Arc<Snapshot>,
        /// The chunk's byte offset in the snapshot.
        offset: u32,
        /// The chunk's length in bytes.
        length: u32,
        /// The leader's latest heartbeat round.
        round: u64,
    },
    /// The reply to a chunk that does not complete the snapshot.
    InstallSnapshotResponse {
        /// The follower's term.
        term: u64,
        /// The snapshot's last included index.
        index: u64,
        /// The number of bytes that the follower has received so far.
        offset: u32,
        /// The request's heartbeat round.
        round: u64,
    },
    /// Asks the leader to add or remove a voter.
    ChangeMembership {
        /// The server to add or remove.
        node: NodeId,
        /// True to add it, false to remove it.
        add: bool,
    },
    /// Tells a candidate that a committed configuration excludes it.
    Removed {
        /// The log index of that configuration.
        index: u64,
    },
}

messages! {
    /// The kinds of message that the page distinguishes, each with its color, its shape and an optional
    /// label. `by hand` means that the macro does not implement `Message`.
    enum Kind {
        AppendEntries: Append Square,
        Heartbeat: Append HollowSquare (heartbeat),
        Ack: Append TickSquare,
        RequestVote: VoteRequest Diamond,
        Vote: Vote Triangle,
        VoteDenied: Vote HollowTriangle "Vote denied",
        TimeoutNow: VoteRequest Diamond,
        PreVote: VoteRequest Diamond "PreVote request",
        InstallSnapshot: Data Pill,
        Membership: VoteRequest Hexagon,
    } by hand
}

impl Raft {
    /// The name and appearance of each kind of message.
    pub const KINDS: &'static [MessageKind] = Kind::KINDS;

    /// Returns this message's index in [`Self::KINDS`]. Heartbeats, pre-votes and denied votes have their own
    /// kinds.
    pub fn place(&self) -> u8 {
        let kind = match self {
            Self::AppendEntries(append) if append.entries.is_empty() => Kind::Heartbeat,
            Self::AppendEntries(_) => Kind::AppendEntries,
            Self::AppendEntriesResponse { .. } | Self::InstallSnapshotResponse { .. } => Kind::Ack,
            Self::RequestVote { is_pre_vote: false, .. } => Kind::RequestVote,
            Self::RequestVote { .. } => Kind::PreVote,
            Self::RequestVoteResponse { granted: true, .. } => Kind::Vote,
            Self::RequestVoteResponse { .. } => Kind::VoteDenied,
            Self::TimeoutNow { .. } => Kind::TimeoutNow,
            Self::InstallSnapshot { .. } => Kind::InstallSnapshot,
            Self::ChangeMembership { .. } | Self::Removed { .. } => Kind::Membership,
        };
        kind.place()
    }
}

impl Message for Raft {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        match self {
            // The leading numbers below are tags that tell the variants apart.
            Self::AppendEntries(append) => digest::Digest::new()
                .all([append.term, append.previous, append.previous_term, append.commit, append.round])
                .all(append.entries.iter().map(Entry::digest))
                .end(),
            Self::AppendEntriesResponse { term, success, index, round, previous } => {
                digest::of(&[1, *term, u64::from(*success), *index, *round, *previous])
            }
            Self::RequestVote { term, last, last_term, is_pre_vote, transfer } => {
                digest::of(&[2, *term, *last, *last_term, u64::from(*is_pre_vote), u64::from(*transfer)])
            }
            Self::RequestVoteResponse { term, granted, is_pre_vote, .. } => {
                digest::of(&[3, *term, u64::from(*granted), u64::from(*is_pre_vote)])
            }
            Self::TimeoutNow { term } => digest::of(&[4, *term]),
            Self::InstallSnapshot { term, snapshot, offset, length, round } => {
                let header = digest::of(&[5, *term, snapshot.index, snapshot.term, snapshot.digest, *round]);
                let is_whole_snapshot = *length == snapshot.bytes;
                if is_whole_snapshot {
                    header
                } else {
                    digest::of(&[header, u64::from(*offset), u64::from(*length)])
                }
            }
            Self::InstallSnapshotResponse { term, index, offset, round } => {
                digest::of(&[7, *term, *index, u64::from(*offset), *round])
            }
            Self::ChangeMembership { node, add } => digest::of(&[6, u64::from(node.0), u64::from(*add)]),
            Self::Removed { index } => digest::of(&[8, *index]),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            // The model assumes 64 bytes for the header and for each entry.
            Self::AppendEntries(append) => 64 + 64 * append.entries.len() as u32,
            Self::InstallSnapshot { length, .. } => 64 + length,
            _ => 64,
        }
    }
}

/// A replica's disk: the paper's persistent state, and the latest snapshot.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The latest term seen (`currentTerm`).
    pub term: u64,
    /// The candidate voted for in that term (`votedFor`).
    pub(crate) vote: Option<NodeId>,
    /// Whether the replica has been told to leave the cluster.
    pub(crate) leaving: bool,
    pub log: Log,
    /// The latest snapshot.
    pub(crate) snapshot: Option<Arc<Snapshot>>,
}

/// A write to the [`Disk`].
#[derive(Clone, Debug)]
pub enum Write {
    /// Sets the term and the vote.
    Term { term: u64, vote: Option<NodeId>, is_leaving: bool },
    /// Truncates the log after an index, then appends entries.
    Log { after: u64, entries: Vec<Entry> },
    /// Stores a snapshot and compacts the log.
    Snapshot { snapshot: Arc<Snapshot>, base_index: u64, base_term: u64 },
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Term { term, vote, is_leaving: leaving } => {
                (self.term, self.vote, self.leaving) = (term, vote, leaving)
            }
            Write::Log { after: keep, entries } => self.log.replace(keep, &entries),
            Write::Snapshot { snapshot, base_index: index, base_term: term } => {
                self.log.compact(index, term);
                self.snapshot = Some(snapshot);
            }
        }
    }
}
