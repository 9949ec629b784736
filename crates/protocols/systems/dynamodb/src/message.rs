//! What nodes say to each other.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use super::replica::Standing;
use super::table::Change;
use netsplit_parts::client::Request;
use netsplit_parts::messages;
use netsplit_parts::paxos::{Ballot, Paxos};

/// Who has a partition: an entry of the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The ballot in which its leader was elected, and how often it has changed since: the greater one is newer.
    pub version: (Ballot, u32),
    /// Answers writes and strong reads.
    pub leader: NodeId,
    /// Can answer eventual reads, as a set.
    pub copies: u32,
}

/// What a replica says when its leader extends the lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Held {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// The leader's clock when it asked (ns): until a lease after that nobody else serves.
    pub asked: Nanos,
    /// How much of the log it knows to be decided.
    pub decided: u64,
    /// Which life of the node this is.
    pub life: u32,
    /// What it is good for.
    pub standing: Standing,
}

messages! {
    /// All but the log's own messages. The first number is that of a partition.
    pub enum Talk {
        /// Router to storage node: an operation, and whether only the leader may answer it.
        Routed(Request, u32, bool): Client Square "Routed request",
        /// To a router: somebody else has it, perhaps this one.
        Elsewhere(u64, Option<NodeId>): Client HollowTriangle,
        /// Router to MemDS: who has this partition?
        Lookup(u32): Gossip Hexagon,
        /// The answer.
        Found(u32, Option<Entry>): Gossip HollowCircle "Map entry",
        /// Leader to MemDS: who has it now.
        Membership(u32, Entry): Gossip Square,
        /// Router to the admission control: units used, and wanted, since the last time; reads, then writes.
        Consumed([u64; 2], [u64; 2]): Gossip HollowSquare "Consumed units",
        /// The answer: units for the next time.
        Tokens([u64; 2]): Gossip TickSquare,
        /// To the leader: the lease is extended.
        Held(u32, Held): Append TickSquare "Lease extended",
        /// Follower to the others: do you hear the leader?
        Doubt(u32): VoteRequest Hexagon "Do you hear the leader",
        /// The answer.
        Hears(u32, bool): Vote Hexagon "Leader heard or not",
        /// Leader to a new member: since this slot your votes count.
        Welcome(u32, u64): Data TickSquare,
        /// To another partition's leader: what has changed in this one after a place, each with its place. Nothing: how far are you?
        Changes(u32, u32, u64, Arc<[(u64, Change)]>): Data Pill,
        /// The answer: so far; and whether to go on from there.
        Got(u32, u32, u64, bool): Data TickSquare "Changes taken",
        /// The answer of who does not lead that partition.
        Astray(u32, u32, Option<NodeId>): Data HollowTriangle "Not the leader",
    }
}

messages! {
    /// All messages.
    pub enum Dynamo {
        /// Of the service.
        Talk(Talk): [Talk],
        /// Of a partition's log. With a heartbeat comes the leader's clock (ns), with a promise how long an earlier lease may last.
        Paxos(u32, Nanos, Paxos): [Paxos],
    } by hand
}

impl Message for Dynamo {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Talk(talk) => talk.digest(),
            Self::Paxos(group, time, message) => digest::of(&[u64::from(*group), *time, message.digest()]),
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Talk(Talk::Changes(.., changes)) => 64 + 64 * changes.len() as u32,
            Self::Talk(_) => 64,
            Self::Paxos(_, _, message) => message.bytes(),
        }
    }
}
