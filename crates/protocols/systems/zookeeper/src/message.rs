//! Messages between servers.
//!
//! Zab's messages use ZooKeeper's names, with the paper's in parentheses: FOLLOWERINFO (CEPOCH), LEADERINFO
//! (NEWEPOCH) and ACKEPOCH (ACK-E). DIFF, TRUNC and SNAP carry the history that NEWLEADER carries in the
//! paper.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Message, NodeId};

use super::session_message::SessionMessage;
use super::tree::{Change, Tree};
use netsplit_parts::messages;

/// Returns a zxid's epoch, which is its upper 32 bits. The lower 32 bits number the epoch's transactions from
/// 1, and 0 marks the start of the epoch.
pub(crate) const fn epoch(zxid: u64) -> u64 {
    zxid >> 32
}

/// Returns the zxid that marks the start of an epoch. A follower acknowledges NEWLEADER with it.
pub(crate) const fn epoch_start(epoch: u64) -> u64 {
    epoch << 32
}

pub const fn counter(zxid: u64) -> u64 {
    zxid & 0xffff_ffff
}

/// A transaction that a leader proposes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Txn {
    /// The transaction id: an epoch and a counter.
    pub zxid: u64,
    /// The client that requested it, or the leader for a session expiry.
    pub(crate) client: NodeId,
    /// The client's request number.
    pub(crate) number: u64,
    pub change: Change,
}

impl Txn {
    pub(crate) fn digest(&self) -> u64 {
        digest::of(&[self.zxid, u64::from(self.client.0), self.number, self.change.digest()])
    }
}

/// A server's state in the ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Taking part in a leader election.
    Looking,
    Following,
    /// Leading, or establishing a new epoch.
    Leading,
}

/// A vote in fast leader election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    /// The server voted for.
    pub(crate) leader: NodeId,
    pub(crate) epoch: u64,
    pub(crate) zxid: u64,
}

impl Vote {
    /// Returns the key by which votes are compared: epoch, zxid and server id.
    pub(crate) fn rank(&self) -> (u64, u64, u32) {
        (self.epoch, self.zxid, self.leader.0)
    }
}

messages! {
    /// A message between a follower and its leader.
    pub enum Zab {
        /// From a follower: the last epoch that it accepted.
        FollowerInfo(u64): Vote Triangle "FOLLOWERINFO",
        /// From the leader: the new epoch.
        LeaderInfo(u64): VoteRequest Diamond "LEADERINFO",
        /// From a follower: its current epoch, its last zxid, and whether it counts toward the quorum, which
        /// it does only on first accepting the epoch.
        AckEpoch(u64, u64, bool): Vote Triangle "ACKEPOCH",
        /// The transactions that the follower is missing.
        Diff(Arc<[Txn]>): Data Pill "DIFF",
        /// Tells the follower to discard every transaction after this zxid.
        Trunc(u64): Data HollowTriangle "TRUNC",
        /// A full snapshot that replaces the follower's state.
        Snap(Arc<Tree>): Data Pill "SNAP",
        /// Ends synchronization: the history sent so far is the initial history of this epoch.
        NewLeader(u64): VoteRequest Square "NEWLEADER",
        /// Tells the follower that everything up to this zxid is committed, and that it may serve clients.
        UpToDate(u64): VoteRequest HollowSquare "UPTODATE",
        /// Proposes a transaction.
        Proposal(Txn): Append Square "PROPOSAL",
        /// Acknowledges that every transaction up to this zxid is on disk.
        Ack(u64): Append TickSquare "ACK",
        /// Commits every transaction up to this zxid.
        Commit(u64): Append TickSquare "COMMIT",
        /// The leader's heartbeat, or a follower's reply with the sessions that have been active since its
        /// last one.
        Ping(Arc<[u64]>): Append HollowSquare "PING" (heartbeat),
        /// A client's write, forwarded to the leader.
        Request(NodeId, u64, Change): Client Pill "REQUEST",
        /// A client's `sync`, to the leader and back.
        Sync(NodeId, u64): Client Hexagon "SYNC",
        /// Asks whether a reconnecting client's session is valid, or answers: `(client, session, answer)`.
        Revalidate(NodeId, u64, Option<bool>): Client Hexagon "REVALIDATE",
        /// From the leader: a request is refused because its client has moved to another server.
        SessionMoved(NodeId, u64): Client HollowTriangle "SESSIONMOVED",
    } by hand
}

messages! {
    /// All ZooKeeper messages other than the workload's requests and replies.
    pub enum Zk {
        /// A fast leader election notification: (vote, round, sender's state).
        Notification(Vote, u64, Role): VoteRequest Diamond "Notification",
        /// A Zab message: (connection, sequence number in this direction, message).
        Zab(u64, u32, Zab): [Zab],
        /// Closes this connection.
        Close(u64): Vote HollowTriangle,
        /// A message between a contender and a server.
        Session(SessionMessage): [SessionMessage],
    } by hand
}

impl Zab {
    fn digest(&self) -> u64 {
        let fields = match self {
            Self::FollowerInfo(value)
            | Self::LeaderInfo(value)
            | Self::Trunc(value)
            | Self::NewLeader(value)
            | Self::UpToDate(value)
            | Self::Ack(value)
            | Self::Commit(value) => [*value, 0, 0],
            Self::AckEpoch(current, zxid, counts) => [*current, *zxid, u64::from(*counts)],
            Self::Diff(txns) => [Digest::new().all(txns.iter().map(Txn::digest)).end(), 0, 0],
            Self::Snap(tree) => [tree.digest(), 0, 0],
            Self::Proposal(txn) => [txn.digest(), 0, 0],
            Self::Ping(sessions) => [Digest::new().all(sessions.iter().copied()).end(), 0, 0],
            Self::Request(client, number, change) => [u64::from(client.0), *number, change.digest()],
            Self::Sync(client, number) => [u64::from(client.0), *number, 0],
            Self::SessionMoved(client, number) => [u64::from(client.0), *number, 1],
            Self::Revalidate(client, session, valid) => {
                [u64::from(client.0), *session, valid.map_or(0, |valid| 1 + u64::from(valid))]
            }
        };
        digest::of(&fields)
    }
}

impl Message for Zk {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        let kind = u64::from(self.kind());
        match self {
            Self::Notification(vote, round, role) => {
                digest::of(&[kind, u64::from(vote.leader.0), vote.epoch, vote.zxid, *round, *role as u64])
            }
            Self::Zab(connection, sequence, message) => {
                digest::of(&[kind, *connection, u64::from(*sequence), message.digest()])
            }
            Self::Close(connection) => digest::of(&[kind, *connection]),
            Self::Session(message) => digest::of(&[kind, message.digest()]),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Self::Zab(_, _, Zab::Diff(txns)) => 64 + 64 * txns.len() as u32,
            Self::Zab(_, _, Zab::Snap(tree)) => 64 + 64 * tree.len() as u32,
            Self::Zab(_, _, Zab::Proposal(_)) => 128,
            _ => 64,
        }
    }
}
