//! Transactions, and what nodes say to each other.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use netsplit_parts::messages;
use netsplit_parts::paxos::Paxos;

/// Most groups.
pub const GROUPS: usize = 8;

/// An attempt at a transaction. Of two the lesser one is older, and stays so when it is tried again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    /// When it began, by its client's clock (ns).
    pub birth: Nanos,
    /// Its client: 1 for c1.
    pub client: u32,
    /// The client's operation.
    pub number: u64,
    /// 0 for the first attempt.
    pub attempt: u32,
}

impl Txn {
    /// Its name for people: "c2:17" for the 17th of client 2.
    #[must_use]
    pub fn name(self) -> String {
        format!("c{}:{}", self.client, (self.number & 0xff_ffff) + 1)
    }

    /// Its client's node, where there are so many servers.
    #[must_use]
    pub fn node(self, servers: u32) -> NodeId {
        NodeId(servers + self.client - 1)
    }
}

/// A group's name: A, B …
#[must_use]
pub fn group_name(group: u32) -> String {
    char::from(b'A' + (group % 26) as u8).to_string()
}

/// The group that has a key.
#[must_use]
pub fn group_of(key: u64, groups: u32) -> u32 {
    (key % u64::from(groups.max(1))) as u32
}

/// What a client wants of a group when it commits.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Plan {
    /// The group that coordinates.
    pub coordinator: u32,
    /// All groups that take part, the coordinator among them.
    pub parts: Arc<[u32]>,
    /// Which locks it has there: what came with the values that it has read; 0 where it has read nothing.
    pub ticket: u64,
    /// Keys of this group that the transaction has read, and has locked for that.
    pub reads: Vec<u64>,
    /// What it puts behind the lists of this group: (key, element).
    pub writes: Vec<(u64, u64)>,
}

messages! {
    /// Between clients, leaders and other replicas. The number is that of the group that is spoken to, or for which a client is
    /// answered.
    pub enum Talk {
        /// Client to leader: lock these keys for reading, and say what they have.
        Read(Txn, u32, Arc<[u64]>): Client Circle "Locking read",
        /// Client to replica: what had these keys at this instant? Without one the leader chooses it.
        Snapshot(Txn, u32, Arc<[u64]>, Option<Nanos>): Client Circle "Snapshot read",
        /// To a client: what keys have, and which locks it has got for that; 0 for none.
        Values(Txn, u32, u64, Arc<[(u64, Vec<u64>)]>): Client HollowCircle,
        /// To a client: somebody else leads, perhaps this one.
        NotLeader(Txn, u32, Option<NodeId>): Client HollowTriangle "Not the leader",
        /// Client to leader: the transaction is still under way.
        KeepAlive(Txn, u32): Client HollowSquare "Keep alive",
        /// Client to the leader of each group that takes part: this is to be done.
        Commit(Txn, u32, Arc<Plan>): VoteRequest Diamond,
        /// To the coordinator: this group can do it, and not before this instant.
        Prepared(Txn, u32, u32, Nanos): Vote Triangle,
        /// To the coordinator: a group has lost its locks for this one, and cannot do it; or its client does not wait any more.
        Refused(Txn, u32): Vote HollowTriangle,
        /// It is done, as of this instant.
        Committed(Txn, u32, Nanos): Append TickSquare,
        /// It is not done.
        Aborted(Txn, u32): Vote HollowTriangle,
        /// To the coordinator: how did it end? Asked for this group, or by a client for itself.
        Ask(Txn, u32, u32): Gossip Hexagon "Ask for the outcome",
        /// To the coordinator, and from it to the other groups: an older one waits for this one, so it may wait for nobody.
        Wound(Txn, u32): Gossip Triangle,
        /// To a replica: vote for me. With the sender's clock when it sent that.
        AskLease(u32, Nanos): VoteRequest Hexagon "Ask for a lease",
        /// For a lease from that instant on.
        LeaseVote(u32, Nanos): Vote Hexagon "Lease vote",
        /// To a replica: its vote for me is not needed any more.
        Release(u32): Gossip HollowTriangle "Release the vote",
        /// To a leader: somebody wants to read here at this instant.
        AskSafe(u32, Nanos): Gossip Circle "Ask for safe time",
        /// To a replica: in this ballot slots up to here are decided, and nothing else comes until this instant.
        Safe(u32, u64, u64, Nanos): Append HollowSquare "Safe time",
    }
}

impl Talk {
    /// The group that is spoken to.
    #[must_use]
    pub fn group(&self) -> u32 {
        match self {
            Self::Read(_, group, _)
            | Self::Snapshot(_, group, ..)
            | Self::Values(_, group, ..)
            | Self::NotLeader(_, group, _)
            | Self::KeepAlive(_, group)
            | Self::Commit(_, group, _)
            | Self::Prepared(_, group, ..)
            | Self::Refused(_, group)
            | Self::Committed(_, group, _)
            | Self::Aborted(_, group)
            | Self::Ask(_, group, _)
            | Self::Wound(_, group)
            | Self::AskLease(group, _)
            | Self::LeaseVote(group, _)
            | Self::Release(group)
            | Self::AskSafe(group, _)
            | Self::Safe(group, ..) => *group,
        }
    }
}

messages! {
    /// All messages.
    pub enum Spanner {
        /// Of the protocol above Paxos.
        Talk(Talk): [Talk],
        /// Of a group's log.
        Paxos(u32, Paxos): [Paxos],
    } by hand
}

impl Message for Spanner {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Talk(talk) => talk.digest(),
            Self::Paxos(group, message) => digest::of(&[u64::from(*group), message.digest()]),
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Talk(Talk::Values(.., values)) => {
                values.iter().fold(64, |sum, (_, list)| sum + 16 + 8 * list.len() as u32)
            }
            Self::Talk(Talk::Commit(_, _, plan)) => 64 + 16 * plan.writes.len() as u32,
            Self::Talk(_) => 64,
            Self::Paxos(_, message) => message.bytes(),
        }
    }
}
