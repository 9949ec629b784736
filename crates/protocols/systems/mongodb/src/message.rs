//! What members say to each other, by the names of MongoDB's commands.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};

use super::disk::Snapshot;
use super::oplog::{Entry, OpTime};
use netsplit_parts::messages;

/// What a member is (`rs.status()`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum State {
    /// Not heard of yet, or down.
    #[default]
    Unknown,
    /// `STARTUP2`: copies everything from another member.
    Startup2,
    /// Follows.
    Secondary,
    /// `RECOVERING`: its data cannot be read.
    Recovering,
    /// Gives up what the primary does not have.
    Rollback,
    /// Votes, and has no data.
    Arbiter,
    /// Takes writes, or is about to.
    Primary,
}

impl State {
    /// Whether clients and other members may read its data.
    #[must_use]
    pub fn readable(self) -> bool {
        matches!(self, Self::Primary | Self::Secondary)
    }
}

/// A heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Beat {
    /// Which of the sender's to this member.
    pub number: u32,
    /// The sender's term.
    pub term: u64,
    /// Whom it takes for the primary.
    pub primary: Option<NodeId>,
}

/// The answer to a heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pulse {
    /// Which heartbeat it answers.
    pub number: u32,
    /// The sender's term.
    pub term: u64,
    /// What it is.
    pub state: State,
    /// The last entry that it has applied.
    pub applied: OpTime,
    /// The last one that its disk has.
    pub durable: OpTime,
    /// The last one that it knows a majority to have.
    pub committed: OpTime,
    /// From whom it copies.
    pub source: Option<NodeId>,
    /// Whether it would stand for election.
    pub electable: bool,
}

/// A candidate asks for a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ballot {
    /// Which of the candidate's.
    pub number: u32,
    /// The term: with a dry run the present one.
    pub term: u64,
    /// It only asks who would vote for it.
    pub dry: bool,
    /// The last entry that it has.
    pub last: OpTime,
}

/// The answer to that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// Which request it answers.
    pub number: u32,
    /// The voter's term.
    pub term: u64,
}

/// What comes with every batch of the oplog (`ReplSetMetadata`, `OplogQueryMetadata`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Source {
    /// The source's term.
    pub term: u64,
    /// The last entry that it knows a majority to have.
    pub committed: OpTime,
    /// The last one that it has applied.
    pub applied: OpTime,
    /// Whom it takes for the primary.
    pub primary: Option<NodeId>,
    /// From whom it copies itself.
    pub from: Option<NodeId>,
    /// How often it was rolled back.
    pub rollbacks: u64,
}

/// Entries from a cursor on the oplog.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Batch {
    /// Which fetcher of the receiver's they are for.
    pub number: u32,
    /// The entry before them. Of a first batch the one that was found; nothing where the source has none so late.
    pub after: Option<OpTime>,
    /// The entries.
    pub entries: Arc<[Entry]>,
    /// What the source knows.
    pub source: Source,
}

/// How far a member has got: who, last entry applied, last entry on disk.
pub type Position = (NodeId, OpTime, OpTime);

messages! {
    /// Between members.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Mongo {
        /// Whether a member is there, and what it is.
        Heartbeat(Beat): Gossip HollowSquare "replSetHeartbeat",
        /// The answer.
        Pulse(Pulse): Gossip TickSquare "Heartbeat reply",
        /// A candidate wants a vote.
        RequestVotes(Ballot): VoteRequest Diamond "replSetRequestVotes",
        /// It has it.
        Yes(Vote): Vote Triangle "Vote",
        /// It does not.
        No(Vote): Vote HollowTriangle "Vote refused",
        /// The receiver is to stand for election at once.
        StepUp: VoteRequest Square "replSetStepUp",
        /// How far back does the oplog go, and how often was it rolled back?
        Probe(u32): Append HollowCircle "Probe of a sync source",
        /// The answer.
        Probed(u32, OpTime, u64): Append HollowCircle "Probe reply",
        /// Opens a cursor on the oplog at this entry.
        Find(u32, OpTime): Append HollowSquare "find (oplog)",
        /// From now on the source sends by itself (an exhaust cursor).
        GetMore(u32): Append HollowSquare "getMore",
        /// Entries.
        Entries(Batch): Append Square "Oplog entries",
        /// None: how far the majority is, or only that the source is there.
        Empty(Batch): Append HollowSquare "Empty batch",
        /// The cursor is gone.
        Closed(u32): Append HollowTriangle "Cursor closed",
        /// How far the sender and those who copy from it have got.
        UpdatePosition(u32, u64, Arc<[Position]>): Append TickSquare "replSetUpdatePosition",
        /// Received.
        Positioned(u32): Append HollowCircle "Position reply",
        /// Which entries are there, from this place backwards? For a rollback.
        FindBack(u32, u64): Gossip Hexagon "Rollback: find",
        /// These, the newest first.
        FoundBack(u32, Arc<[OpTime]>): Gossip Hexagon "Rollback: oplog",
        /// The receiver's data, please.
        Clone(u32): Data HollowCircle "Initial sync: find",
        /// Here they are.
        Cloned(u32, Arc<Snapshot>): Data Pill "Initial sync",
    } by hand
}

impl Message for Mongo {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        digest::hashed(self)
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Entries(batch) => 64 + 64 * batch.entries.len() as u32,
            Self::FoundBack(_, times) => 64 + 16 * times.len() as u32,
            Self::Cloned(_, copy) => 64 + copy.data.bytes(),
            _ => 64,
        }
    }
}
