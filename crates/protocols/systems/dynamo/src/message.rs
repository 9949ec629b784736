//! What nodes say to each other, and clients to them.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::ring::Issue;
use super::version::{Clock, Versions};
use netsplit_parts::client::Request;
use netsplit_parts::messages;

/// What a get finds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Found {
    /// All versions that do not know each other.
    pub versions: Versions,
    /// The clock that subsumes them. To the client it is opaque.
    pub context: Clock,
    /// Who answered the coordinator first; the context has that as well.
    pub fastest: Option<NodeId>,
}

/// What a client asks for, of an object that it names.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ask {
    /// All its versions.
    Get,
    /// A new version in place of those of the context.
    Put {
        /// From the get before it.
        context: Clock,
        /// From there as well.
        fastest: Option<NodeId>,
        /// The object: items of a cart.
        items: Arc<[u64]>,
    },
}

/// What became of a put.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
    /// W nodes have it.
    Done,
    /// Nobody has it: too few nodes are there.
    Refused,
    /// Fewer than W nodes have answered.
    Unsure,
}

/// Some nodes of Merkle trees: partition, place within the level, and hash.
pub type Nodes = Arc<[(u32, u8, u64)]>;

messages! {
    /// Between nodes, and between them and clients' parts. The first number names the operation.
    pub enum Dynamo {
        /// To a client that asked this node by hand: go on, I listen.
        Connected(Request): Client HollowSquare,
        /// Get the object with this key; true from a node that does not coordinate it itself.
        Get(u64, u64, bool): Client Diamond "get",
        /// Its versions and their context; nothing where too few nodes answered.
        Got(u64, Option<Found>): Client Triangle "get response",
        /// Put an object.
        Put(u64, u64, Ask, bool): Client Square "put",
        /// What became of that.
        Stored(u64, Fate): Client TickSquare "put response",
        /// To a replica: which versions are there?
        Read(u64, u64): VoteRequest Diamond "Read replica",
        /// These.
        Versions(u64, Versions): Vote Triangle "Replica's versions",
        /// To a replica: have this.
        Write {
            /// The operation.
            id: u64,
            /// The object.
            key: u64,
            /// What the coordinator has of it.
            versions: Versions,
            /// The hint: for whom it is, where that is another node.
            hint: Option<u32>,
            /// It has to be on the disk before it counts.
            durable: bool,
        }: Append Square "Write replica",
        /// It is written.
        Written(u64): Append TickSquare "Replica written",
        /// To a replica that a get found to be stale.
        Repair(u64, Versions): Data Square "Read repair",
        /// A hinted replica, to the node for which it is.
        Handoff(u64, Versions): Data Pill "Hinted handoff",
        /// That node has it now, by its digest.
        Taken(u64, u64): Data HollowCircle "Handoff received",
        /// To a node that did not answer: are you back?
        Retry: Gossip Circle,
        /// I am.
        Alive: Gossip HollowCircle,
        /// The digest of my history of joins and leaves.
        Gossip(u64): Gossip HollowSquare,
        /// Mine is another one, and this is it; true if I want yours.
        History(Arc<[Issue]>, bool): Gossip TickSquare "Membership",
        /// Hashes of this level of Merkle trees, the roots first.
        Tree(u8, Nodes): Gossip Hexagon "Merkle tree",
        /// What is under these lowest nodes: keys with the digests of their versions.
        Leaves(Arc<[(u32, u8)]>, Arc<[(u64, u64)]>): Gossip Diamond "Merkle leaves",
        /// Objects that differ, and the keys of those that I want.
        Sync(Arc<[(u64, Versions)]>, Arc<[u64]>): Data Hexagon "Synchronize",
        /// A partition that I need not have any more: keys with the digests of their versions.
        Offer(u32, Arc<[(u64, u64)]>): Data HollowSquare "Offer partition",
        /// Of these I lack something. This and what follows have the digest of what was offered.
        Confirm(u32, u64, Arc<[u64]>): Data TickSquare "Confirm transfer",
        /// Here they are.
        Transfer(u32, u64, Arc<[(u64, Versions)]>): Data Pill "Transfer partition",
        /// I have them.
        Received(u32, u64): Data Circle "Partition received",
    }
}
