//! The messages between members, named after MongoDB's commands.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};

use super::disk::Snapshot;
use super::oplog::{Entry, OpTime};
use netsplit_parts::messages;

/// A member's state, as in `rs.status()`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum State {
    /// Not contacted yet, or down.
    #[default]
    Unknown,
    /// `STARTUP2`: running an initial sync.
    Startup2,
    /// `SECONDARY`: replicating the oplog.
    Secondary,
    /// `RECOVERING`: unavailable for reads.
    Recovering,
    /// `ROLLBACK`: undoing writes that its sync source does not have.
    Rollback,
    /// `ARBITER`: votes, but holds no data.
    Arbiter,
    /// `PRIMARY`: accepts writes, or will after catching up.
    Primary,
}

impl State {
    /// Whether clients and other members may read its data.
    pub(crate) fn readable(self) -> bool {
        matches!(self, Self::Primary | Self::Secondary)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HeartbeatRequest {
    /// The sequence number of the heartbeat to this member.
    pub(crate) number: u32,
    pub(crate) term: u64,
    /// The member that the sender believes is the primary.
    pub(crate) primary: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HeartbeatResponse {
    pub(crate) number: u32,
    pub(crate) term: u64,
    pub(crate) state: State,
    pub(crate) applied: OpTime,
    pub(crate) durable: OpTime,
    /// The majority commit point, as far as the sender knows.
    pub(crate) committed: OpTime,
    pub(crate) source: Option<NodeId>,
    pub(crate) electable: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VoteRequest {
    pub(crate) number: u32,
    /// The election's term. A dry run uses the current term.
    pub(crate) term: u64,
    pub(crate) is_dry_run: bool,
    /// The candidate's last applied entry.
    pub(crate) last: OpTime,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VoteResponse {
    pub(crate) number: u32,
    pub(crate) term: u64,
}

/// The metadata of an oplog batch (`ReplSetMetadata`, `OplogQueryMetadata`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SourceMetadata {
    pub term: u64,
    /// The majority commit point, as far as the source knows.
    pub committed: OpTime,
    pub applied: OpTime,
    /// The member that the source believes is the primary.
    pub primary: Option<NodeId>,
    /// The source's own sync source.
    pub from: Option<NodeId>,
    pub rollback_id: u64,
}

/// Entries from a cursor on the oplog.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Batch {
    /// The number of the receiver's fetcher.
    pub(crate) number: u32,
    /// The entry that precedes the batch. In a first batch this is the entry that the query found, or `None`
    /// if the source's oplog ends earlier.
    pub(crate) after: Option<OpTime>,
    pub(crate) entries: Arc<[Entry]>,
    pub(crate) source: SourceMetadata,
}

/// A member's replication progress: the member, its last applied entry and its last durable entry.
pub type Position = (NodeId, OpTime, OpTime);

messages! {
    /// Messages between members.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Mongo {
        /// Asks whether a member is up, and for its state.
        Heartbeat(HeartbeatRequest): Gossip HollowSquare "replSetHeartbeat" (heartbeat),
        /// A heartbeat response.
        HeartbeatResponse(HeartbeatResponse): Gossip TickSquare "Heartbeat reply" (heartbeat),
        /// A candidate requests a vote.
        RequestVotes(VoteRequest): VoteRequest Diamond "replSetRequestVotes",
        /// The vote is granted.
        VoteGranted(VoteResponse): Vote Triangle "Vote",
        /// The vote is refused.
        VoteDenied(VoteResponse): Vote HollowTriangle "Vote refused",
        /// Tells the receiver to stand for election immediately.
        StepUp: VoteRequest Square "replSetStepUp",
        /// Asks a potential sync source for its oldest oplog entry and its rollback ID.
        SyncSourceProbe(u32): Append HollowCircle "Probe of a sync source",
        /// The reply to a probe: `(request number, oldest oplog entry, rollback ID)`.
        SyncSourceProbeResponse(u32, OpTime, u64): Append HollowCircle "Probe reply",
        /// Opens a cursor on the oplog at this entry.
        Find(u32, OpTime): Append HollowSquare "find (oplog)",
        /// Starts an exhaust cursor, on which the source sends batches without further requests.
        GetMore(u32): Append HollowSquare "getMore" (heartbeat),
        /// A batch of oplog entries.
        OplogBatch(Batch): Append Square "Oplog entries",
        /// An empty batch, which carries a new commit point or acts as a keepalive.
        EmptyBatch(Batch): Append HollowSquare "Empty batch" (heartbeat),
        /// The cursor was closed.
        CursorClosed(u32): Append HollowTriangle "Cursor closed",
        /// `(request number, term, positions)`: the progress of the sender and of the members that it knows about.
        UpdatePosition(u32, u64, Arc<[Position]>): Append TickSquare "replSetUpdatePosition",
        /// Acknowledges a position update.
        UpdatePositionResponse(u32): Append HollowCircle "Position reply",
        /// `(request number, position)`: requests the optimes before it, to find a rollback's common point.
        RollbackFind(u32, u64): Gossip Hexagon "Rollback: find",
        /// The requested optimes, newest first.
        RollbackFindResponse(u32, Arc<[OpTime]>): Gossip Hexagon "Rollback: oplog",
        /// Requests all data for an initial sync.
        InitialSyncFind(u32): Data HollowCircle "Initial sync: find",
        /// The data for an initial sync.
        InitialSyncData(u32, Arc<Snapshot>): Data Pill "Initial sync",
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
            Self::OplogBatch(batch) => 64 + 64 * batch.entries.len() as u32,
            Self::RollbackFindResponse(_, times) => 64 + 16 * times.len() as u32,
            Self::InitialSyncData(_, snapshot) => 64 + snapshot.data.bytes(),
            _ => 64,
        }
    }
}
