//! What nodes say to each other.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::cells::{Cell, Hint};
use super::gossip::State;
use super::lwt::{Ballot, Paxos, Update};
use super::ring::RingRange;
use netsplit_parts::messages;

messages! {
    /// Between all nodes. Requests and their answers have a number in common.
    pub enum Cassandra {
        /// Who is there.
        Gossip(Gossip): [Gossip],
        /// Reads, writes and what mends them.
        Row(u64, Row): [Row],
        /// Rows that move.
        Stream(u64, Stream): [Stream],
        /// Light-weight transactions.
        Lwt(u64, Lwt): [Lwt],
        /// Anti-entropy repair.
        Repair(u64, Repair): [Repair],
    }
}

messages! {
    /// Three of these are a round of gossip.
    pub enum Gossip {
        /// The generation and heartbeat of each node that the sender knows.
        Syn(Arc<[(u32, u32, u32)]>): Gossip Hexagon "GossipDigestSyn",
        /// Of whom the sender wants to know more, and what it knows better.
        Ack(Arc<[(u32, u32, u32)]>, Arc<[(u32, State)]>): Gossip Diamond "GossipDigestAck",
        /// What was asked for.
        Ack2(Arc<[(u32, State)]>): Gossip TickSquare "GossipDigestAck2",
        /// Do you hear me?
        Echo: Gossip Circle,
        /// I do.
        Heard: Gossip HollowCircle "Echo reply",
        /// The sender is going out of service.
        Shutdown: Gossip Pill "GossipShutdown",
    }
}

messages! {
    /// About one row.
    pub enum Row {
        /// Write this, tell `home`, and pass it on to others in your datacentre.
        Mutation {
            /// The row.
            key: u64,
            /// What it gets.
            cell: Cell,
            /// The coordinator.
            home: NodeId,
            /// To whom else.
            forward: Arc<[NodeId]>,
        }: Append Square,
        /// It is written.
        Written: Append TickSquare "Mutation response",
        /// What does this row have?
        Read(u64): VoteRequest Diamond,
        /// This.
        Data(Option<Cell>): Vote Triangle "Read response",
        /// What is the digest of what it has?
        ReadDigest(u64): VoteRequest HollowSquare "Digest request",
        /// This.
        Digest(u64): Vote HollowTriangle "Digest response",
        /// A read found that this row lacks something.
        Repair(u64, Cell): Data Square "Read repair",
        /// It has it now.
        Repaired: Data TickSquare "Read repair response",
        /// What this node missed while it was away, or another one.
        Hint(u32, Hint): Data Diamond,
        /// It has it now.
        Handed: Data HollowCircle "Hint response",
    }
}

messages! {
    /// Rows of whole ranges, in parts.
    pub enum Stream {
        /// Send me the rows of these ranges.
        Request(Arc<[RingRange]>): Data HollowSquare "Stream request",
        /// Part so and so of them; true with the last one.
        Rows(u32, Arc<[(u64, Cell)]>, bool): Data Pill "Stream",
        /// That part is on disk.
        Received(u32): Data Circle "Stream received",
    }
}

messages! {
    /// A light-weight transaction on a row.
    pub enum Lwt {
        /// Take nothing earlier than this.
        Prepare(u64, Ballot): VoteRequest Circle "Paxos prepare",
        /// I will not, and this is what I had.
        Promise(Paxos): Vote Circle "Paxos promise",
        /// I know of something later.
        Refuse(Ballot): Vote HollowCircle "Paxos refusal",
        /// Accept this.
        Propose(u64, Ballot, Update): VoteRequest Square "Paxos propose",
        /// I do.
        Accepted: Vote TickSquare "Paxos accept",
        /// It is decided: write it.
        Commit(u64, Ballot, Cell): Append Pill "Paxos commit",
        /// It is written.
        Committed: Append HollowSquare "Paxos commit response",
    }
}

messages! {
    /// A repair of ranges.
    pub enum Repair {
        /// A repair begins.
        Prepare: Gossip Triangle "Prepare repair",
        /// I am ready.
        Prepared: Gossip HollowTriangle "Repair prepared",
        /// Make Merkle trees of these ranges.
        Validate(Arc<[RingRange]>): Gossip HollowSquare "Validation request",
        /// Here are their leaves.
        Trees(Arc<[u64]>): Gossip Square "Merkle tree",
        /// Exchange the rows of these with that node.
        Sync(NodeId, Arc<[RingRange]>): Data HollowTriangle "Sync request",
        /// That is done.
        Synced: Data Triangle "Sync response",
    }
}
