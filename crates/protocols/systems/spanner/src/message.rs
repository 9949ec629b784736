//! Transaction ids and messages.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use netsplit_parts::messages;
use netsplit_parts::paxos::Paxos;

/// The maximum number of groups.
pub(crate) const GROUPS: usize = 8;

/// One attempt at a transaction. Older transactions sort first, and a retry keeps its age.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    /// When it began, by its client's clock.
    pub(crate) birth: Nanos,
    /// Its client: 1 for c1.
    pub(crate) client: u32,
    /// The client's operation.
    pub(crate) number: u64,
    /// 0 for the first attempt.
    pub(crate) attempt: u32,
}

impl Txn {
    /// The display name, such as "c2:17" for client 2's 17th transaction.
    pub(crate) fn name(self) -> String {
        format!("c{}:{}", self.client, (self.number & 0xff_ffff) + 1)
    }

    /// The node of its client, in a cluster with `servers` servers.
    pub(crate) fn node(self, servers: u32) -> NodeId {
        NodeId(servers + self.client - 1)
    }
}

/// A group's name: A, B …
pub(crate) fn group_name(group: u32) -> String {
    char::from(b'A' + (group % 26) as u8).to_string()
}

/// The group that owns a key.
pub(crate) fn group_of(key: u64, groups: u32) -> u32 {
    (key % u64::from(groups.max(1))) as u32
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitRequest {
    pub(crate) coordinator: u32,
    /// All participant groups, including the coordinator.
    pub(crate) parts: Arc<[u32]>,
    /// The ticket that came with the values it read, which identifies its read locks. 0 if it read nothing
    /// here.
    pub(crate) ticket: u64,
    /// The keys in this group that the transaction has read and locked.
    pub(crate) reads: Vec<u64>,
    /// The appends to this group's lists, as (key, element).
    pub(crate) writes: Vec<(u64, u64)>,
}

messages! {
    /// Messages between clients, leaders and followers. The first `u32` is the destination group or, in a
    /// reply to a client, the group that the reply is about.
    pub enum Rpc {
        /// Client to leader: take read locks on these keys and return their values.
        LockingRead(Txn, u32, Arc<[u64]>): Client Circle "Locking read",
        /// Client to replica: read these keys at this timestamp. With `None`, the leader chooses it.
        SnapshotRead(Txn, u32, Arc<[u64]>, Option<Nanos>): Client Circle "Snapshot read",
        /// To a client: the ticket for its read locks (0 for none), and the values.
        Values(Txn, u32, u64, Arc<[(u64, Vec<u64>)]>): Client HollowCircle,
        /// To a client: this replica is not the leader. Names the leader, if known.
        NotLeader(Txn, u32, Option<NodeId>): Client HollowTriangle "Not the leader",
        /// Client to leader: the transaction is still active.
        KeepAlive(Txn, u32): Client HollowSquare "Keep alive" (heartbeat),
        /// Client to each participant's leader: commit this plan.
        Commit(Txn, u32, Arc<CommitRequest>): VoteRequest Diamond,
        /// To the coordinator: `(transaction, coordinator group, the group that has prepared, prepare timestamp)`.
        Prepared(Txn, u32, u32, Nanos): Vote Triangle,
        /// To the coordinator: abort, because a participant lost the transaction's locks or the client timed
        /// out.
        Refused(Txn, u32): Vote HollowTriangle,
        /// The transaction committed at this timestamp.
        Committed(Txn, u32, Nanos): Append TickSquare,
        /// The transaction aborted.
        Aborted(Txn, u32): Vote HollowTriangle,
        /// A participant or the client asks for the outcome: `(transaction, coordinator group, asking group)`.
        OutcomeRequest(Txn, u32, u32): Gossip Hexagon "Ask for the outcome",
        /// To the coordinator, and from there to the participants: this transaction blocks an older one, so
        /// it must abort rather than wait.
        Wound(Txn, u32): Gossip Triangle,
        /// To a replica: a request for a lease vote, with the sender's time of sending.
        LeaseRequest(u32, Nanos): VoteRequest Hexagon "Ask for a lease",
        /// A lease vote, which runs from the time in the request.
        LeaseVote(u32, Nanos): Vote Hexagon "Lease vote",
        /// To a replica: the sender no longer needs its vote.
        ReleaseLeaseVote(u32): Gossip HollowTriangle "Release the vote",
        /// To a leader: advance safe time to this timestamp, because a read is waiting.
        SafeTimeRequest(u32, Nanos): Gossip Circle "Ask for safe time",
        /// To a replica: (group, ballot, slot, timestamp). The log is chosen up to the slot, and later
        /// records will have higher timestamps.
        SafeTime(u32, u64, u64, Nanos): Append HollowSquare "Safe time" (heartbeat),
    }
}

impl Rpc {
    /// The group that the message is for or about.
    pub(crate) fn group(&self) -> u32 {
        match self {
            Self::LockingRead(_, group, _)
            | Self::SnapshotRead(_, group, ..)
            | Self::Values(_, group, ..)
            | Self::NotLeader(_, group, _)
            | Self::KeepAlive(_, group)
            | Self::Commit(_, group, _)
            | Self::Prepared(_, group, ..)
            | Self::Refused(_, group)
            | Self::Committed(_, group, _)
            | Self::Aborted(_, group)
            | Self::OutcomeRequest(_, group, _)
            | Self::Wound(_, group)
            | Self::LeaseRequest(group, _)
            | Self::LeaseVote(group, _)
            | Self::ReleaseLeaseVote(group)
            | Self::SafeTimeRequest(group, _)
            | Self::SafeTime(group, ..) => *group,
        }
    }
}

messages! {
    /// All messages.
    pub enum Spanner {
        /// A message of the transaction or lease protocol.
        Rpc(Rpc): [Rpc],
        /// A Paxos message for one group's log.
        Paxos(u32, Paxos): [Paxos],
    } by hand
}

impl Message for Spanner {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Rpc(rpc) => rpc.digest(),
            Self::Paxos(group, message) => digest::of(&[u64::from(*group), message.digest()]),
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Rpc(Rpc::Values(.., values)) => {
                values.iter().fold(64, |sum, (_, list)| sum + 16 + 8 * list.len() as u32)
            }
            Self::Rpc(Rpc::Commit(_, _, request)) => 64 + 16 * request.writes.len() as u32,
            Self::Rpc(_) => 64,
            Self::Paxos(_, message) => message.bytes(),
        }
    }
}
