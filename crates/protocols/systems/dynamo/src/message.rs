//! The messages between nodes, and between clients and nodes.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::ring::MembershipChange;
use super::version::{Clock, Versions};
use netsplit_parts::client::Request;
use netsplit_parts::messages;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct GetResult {
    /// All concurrent versions (siblings).
    pub(crate) versions: Versions,
    /// The clock that subsumes them. To the client it is opaque.
    pub(crate) context: Clock,
    /// The replica that responded first. Logically, this is part of the context.
    pub(crate) fastest: Option<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ObjectRequest {
    /// Reads all versions.
    Get,
    /// Writes a version that supersedes those in the context.
    Put {
        /// The context from the preceding get.
        context: Clock,
        /// The replica that responded first to that get.
        fastest: Option<NodeId>,
        /// The object's value: the items in the cart.
        items: Arc<[u64]>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PutOutcome {
    /// W nodes have it.
    Done,
    /// Rejected before any write, because too few nodes are available.
    Refused,
    /// Unknown, because fewer than W nodes acknowledged it.
    Unknown,
}

/// Merkle tree nodes: partition, index within the level, and hash.
pub type Nodes = Arc<[(u32, u8, u64)]>;

messages! {
    /// A message between nodes or client libraries. In requests and their responses, the first number
    /// identifies the operation.
    pub enum Dynamo {
        /// Returns a scripted request to the client library, which then runs it through the sender.
        Connected(Request): Client HollowSquare,
        /// Gets an object: `(operation, key, whether the request was forwarded)`.
        Get(u64, u64, bool): Client Diamond "get",
        /// The versions and their context, or `None` if too few nodes responded.
        GetResponse(u64, Option<GetResult>): Client Triangle "get response",
        /// Puts an object: `(operation, key, request, whether it was forwarded)`.
        Put(u64, u64, ObjectRequest, bool): Client Square "put",
        /// The outcome of a put.
        PutResponse(u64, PutOutcome): Client TickSquare "put response",
        /// Requests a replica's versions: `(operation, key)`.
        ReadReplica(u64, u64): VoteRequest Diamond "Read replica",
        /// A replica's versions.
        ReadReplicaResponse(u64, Versions): Vote Triangle "Replica's versions",
        /// Asks a replica to store versions.
        WriteReplica {
            /// The operation's id.
            id: u64,
            /// The object's key.
            key: u64,
            /// The coordinator's versions of the object.
            versions: Versions,
            /// The intended replica, if the receiver is standing in for it.
            hint: Option<u32>,
            /// Whether the write must be on disk before it is acknowledged.
            durable: bool,
        }: Append Square "Write replica",
        /// Acknowledges a write.
        WriteReplicaAck(u64): Append TickSquare "Replica written",
        /// A read repair for a stale replica.
        ReadRepair(u64, Versions): Data Square "Read repair",
        /// Delivers a hinted replica to its intended node.
        Handoff(u64, Versions): Data Pill "Hinted handoff",
        /// Acknowledges a handoff, with the key and the digest of its versions.
        HandoffAck(u64, u64): Data HollowCircle "Handoff received",
        /// Probes whether a node is reachable again.
        Retry: Gossip Circle,
        /// The response to a probe.
        Alive: Gossip HollowCircle,
        /// A digest of the sender's membership history.
        Gossip(u64): Gossip HollowSquare (heartbeat),
        /// The sender's membership history. The flag asks for the receiver's in return.
        MembershipHistory(Arc<[MembershipChange]>, bool): Gossip TickSquare "Membership",
        /// Hashes from one level of the Merkle trees. Level 0 holds the roots.
        MerkleTree(u8, Nodes): Gossip Hexagon "Merkle tree",
        /// The leaves that differ, and the keys under them with the digests of their versions.
        MerkleLeaves(Arc<[(u32, u8)]>, Arc<[(u64, u64)]>): Gossip Diamond "Merkle leaves",
        /// The sender's copies of the objects that differ, and the keys that it wants in return.
        Sync(Arc<[(u64, Versions)]>, Arc<[u64]>): Data Hexagon "Synchronize",
        /// Offers a partition that the sender no longer replicates: its keys, with the digests of their
        /// versions.
        OfferPartition(u32, Arc<[(u64, u64)]>): Data HollowSquare "Offer partition",
        /// Requests the missing keys: `(partition, digest of the offer, keys)`.
        ConfirmTransfer(u32, u64, Arc<[u64]>): Data TickSquare "Confirm transfer",
        /// The requested objects: `(partition, digest of the offer, keys with their versions)`.
        Transfer(u32, u64, Arc<[(u64, Versions)]>): Data Pill "Transfer partition",
        /// Acknowledges a transfer: `(partition, digest of the offer)`.
        TransferAck(u32, u64): Data Circle "Partition received",
    }
}
