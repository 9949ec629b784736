//! The messages between Cassandra nodes.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::cells::{Cell, Hint};
use super::gossip::State;
use super::lwt::{Ballot, Paxos, Update};
use super::ring::RingRange;
use netsplit_parts::messages;

messages! {
    /// An internode message. The number matches a response to its request.
    pub enum Cassandra {
        /// Membership and failure detection.
        Gossip(Gossip): [Gossip],
        /// Reads, writes, read repair and hints.
        Row(u64, Row): [Row],
        /// Streaming of token ranges.
        Stream(u64, Stream): [Stream],
        /// Lightweight transactions.
        Lwt(u64, Lwt): [Lwt],
        /// Anti-entropy repair.
        Repair(u64, Repair): [Repair],
    }
}

messages! {
    /// A gossip message. One exchange consists of `Syn`, `Ack` and `Ack2`.
    pub enum Gossip {
        /// The `(node, generation, heartbeat)` of each node that the sender knows.
        Syn(Arc<[(u32, u32, u32)]>): Gossip Hexagon "GossipDigestSyn" (heartbeat),
        /// The nodes whose state the sender requests, and the states for which it has newer versions.
        Ack(Arc<[(u32, u32, u32)]>, Arc<[(u32, State)]>): Gossip Diamond "GossipDigestAck" (heartbeat),
        /// The states that the `Ack` requested.
        Ack2(Arc<[(u32, State)]>): Gossip TickSquare "GossipDigestAck2" (heartbeat),
        /// Checks that a node is reachable before it is marked as up.
        Echo: Gossip Circle,
        /// The response to `Echo`.
        EchoResponse: Gossip HollowCircle "Echo reply",
        /// The sender is going out of service.
        Shutdown: Gossip Pill "GossipShutdown",
    }
}

messages! {
    /// A message about one row.
    pub enum Row {
        /// Asks a replica to apply a write, acknowledge it to `respond_to`, and forward it within its datacenter.
        Mutation {
            key: u64,
            /// The cell to write.
            cell: Cell,
            /// The coordinator.
            respond_to: NodeId,
            /// The replicas to forward the write to.
            forward_to: Arc<[NodeId]>,
        }: Append Square,
        /// Acknowledges a mutation.
        MutationResponse: Append TickSquare "Mutation response",
        /// Requests a row's data.
        Read(u64): VoteRequest Diamond,
        /// The row's cell, if it has one.
        ReadResponse(Option<Cell>): Vote Triangle "Read response",
        /// Requests a digest of a row.
        DigestRequest(u64): VoteRequest HollowSquare "Digest request",
        DigestResponse(u64): Vote HollowTriangle "Digest response",
        /// A read repair: the newest cell, for a stale replica.
        ReadRepair(u64, Cell): Data Square "Read repair",
        /// Acknowledges a read repair.
        ReadRepairResponse: Data TickSquare "Read repair response",
        /// A hint and its target, which is the receiver unless the sender has left the ring.
        Hint(u32, Hint): Data Diamond,
        /// Acknowledges a hint.
        HintResponse: Data HollowCircle "Hint response",
    }
}

messages! {
    /// A message that streams token ranges in chunks.
    pub enum Stream {
        /// Requests the rows of these ranges.
        Request(Arc<[RingRange]>): Data HollowSquare "Stream request",
        /// A chunk: its number, its rows, and whether it is the last.
        Rows(u32, Arc<[(u64, Cell)]>, bool): Data Pill "Stream",
        /// Acknowledges that a chunk is on disk.
        Received(u32): Data Circle "Stream received",
    }
}

messages! {
    /// A Paxos message of a lightweight transaction.
    pub enum Lwt {
        /// Asks a replica to reject lower ballots for this key.
        Prepare(u64, Ballot): VoteRequest Circle "Paxos prepare",
        /// Grants a promise, with the replica's previous Paxos state.
        Promise(Paxos): Vote Circle "Paxos promise",
        /// Rejects a prepare or a proposal, with the highest ballot seen.
        Reject(Ballot): Vote HollowCircle "Paxos refusal",
        /// Proposes an update under a ballot.
        Propose(u64, Ballot, Update): VoteRequest Square "Paxos propose",
        /// Accepts a proposal.
        Accepted: Vote TickSquare "Paxos accept",
        /// Tells a replica to apply the chosen cell.
        Commit(u64, Ballot, Cell): Append Pill "Paxos commit",
        /// Acknowledges a commit.
        CommitResponse: Append HollowSquare "Paxos commit response",
    }
}

messages! {
    /// A message of an anti-entropy repair.
    pub enum Repair {
        /// Announces a repair.
        Prepare: Gossip Triangle "Prepare repair",
        /// Acknowledges `Prepare`.
        Prepared: Gossip HollowTriangle "Repair prepared",
        /// Requests Merkle trees for these ranges.
        ValidationRequest(Arc<[RingRange]>): Gossip HollowSquare "Validation request",
        /// The leaf hashes of the requested trees.
        ValidationResponse(Arc<[u64]>): Gossip Square "Merkle tree",
        /// Asks the receiver to exchange the rows of these ranges with another node.
        SyncRequest(NodeId, Arc<[RingRange]>): Data HollowTriangle "Sync request",
        /// Reports that the exchange is complete.
        SyncResponse: Data Triangle "Sync response",
    }
}
