//! Messages between nodes.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use super::replica::MemberStatus;
use super::table::Change;
use netsplit_parts::client::Request;
use netsplit_parts::messages;
use netsplit_parts::paxos::{Ballot, Paxos};

/// A partition's entry in the partition map.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The leader's ballot, and the number of changes within that ballot. A greater version is newer.
    pub(crate) version: (Ballot, u32),
    /// The leader, which serves writes and strong reads.
    pub(crate) leader: NodeId,
    /// The replicas that can serve eventual reads, as a bit set.
    pub(crate) copies: u32,
}

/// A replica's reply to a heartbeat, which renews the leader's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LeaseGrant {
    pub(crate) ballot: Ballot,
    /// When the leader sent the heartbeat, by its own clock. The lease runs from then.
    pub(crate) heartbeat_sent_at: Nanos,
    /// The number of slots that the replica knows to be decided.
    pub(crate) decided: u64,
    pub(crate) incarnation: u32,
    pub(crate) status: MemberStatus,
}

messages! {
    /// All messages except those of Paxos. The first `u32` is a partition number.
    pub enum Rpc {
        /// Router to storage node: `(request, partition, whether only the leader may serve it)`.
        RoutedRequest(Request, u32, bool): Client Square "Routed request",
        /// To a router: this node cannot serve the request with this number. Names the leader, if known.
        Elsewhere(u64, Option<NodeId>): Client HollowTriangle,
        /// Router to MemDS: look up a partition.
        Lookup(u32): Gossip Hexagon,
        /// The reply to `Lookup`.
        LookupResponse(u32, Option<Entry>): Gossip HollowCircle "Map entry",
        /// Leader to MemDS: the partition's current leader and replicas.
        Membership(u32, Entry): Gossip Square,
        /// Router to admission control: usage and demand since the last report, each as [read, write].
        ConsumedCapacity([u64; 2], [u64; 2]): Gossip HollowSquare "Consumed units",
        /// The reply to `ConsumedCapacity`: tokens for the next period.
        Tokens([u64; 2]): Gossip TickSquare,
        /// To the leader: its lease is renewed.
        LeaseRenewed(u32, LeaseGrant): Append TickSquare "Lease extended",
        /// A follower asks the other replicas whether they hear the leader.
        LeaderCheck(u32): VoteRequest Hexagon "Do you hear the leader",
        /// The reply to `LeaderCheck`: `(partition, whether the sender hears from the leader)`.
        LeaderCheckResponse(u32, bool): Vote Hexagon "Leader heard or not",
        /// Leader to a new member: `(partition, the first slot in which its votes count)`.
        Welcome(u32, u64): Data TickSquare,
        /// To another partition's leader: (destination, source, preceding position, changes with their
        /// positions). An empty list asks for the receiver's position.
        Changes(u32, u32, u64, Arc<[(u64, Change)]>): Data Pill,
        /// The reply to `Changes`: `(destination, source, the receiver's position, whether to resume from there)`.
        ChangesAck(u32, u32, u64, bool): Data TickSquare "Changes taken",
        /// The reply to `Changes` from a node that does not lead the partition: `(destination, source, leader)`.
        NotLeader(u32, u32, Option<NodeId>): Data HollowTriangle "Not the leader",
    }
}

messages! {
    /// All messages.
    pub enum Dynamo {
        /// A message of the service itself.
        Rpc(Rpc): [Rpc],
        /// A Paxos message for a partition's log. The time is the leader's clock in a heartbeat, and the
        /// remaining time of the old lease in a promise.
        Paxos(u32, Nanos, Paxos): [Paxos],
    } by hand
}

impl Message for Dynamo {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Rpc(rpc) => rpc.digest(),
            Self::Paxos(partition, time, message) => {
                digest::of(&[u64::from(*partition), *time, message.digest()])
            }
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Rpc(Rpc::Changes(.., changes)) => 64 + 64 * changes.len() as u32,
            Self::Rpc(_) => 64,
            Self::Paxos(_, _, message) => message.bytes(),
        }
    }
}
