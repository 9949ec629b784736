//! What routers, shards and config servers say to each other, by the names of MongoDB's commands.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::super::message::Mongo;
use super::chart::{Chart, Move, Place, Version};
use netsplit_parts::client::Request;
use netsplit_parts::messages;

/// Documents: keys with values, or with nothing where they were deleted.
pub type Documents = Arc<[(u64, Option<u64>)]>;

messages! {
    /// To the primary of another replica set.
    pub enum Ask {
        /// To a config server: who has what?
        Refresh: Gossip Hexagon "find config.chunks",
        /// To a shard: how much do you have?
        Sizes(u8): Gossip HollowSquare "_shardsvrGetStatsForBalancing",
        /// To a shard: give the range from this place on to that one.
        MoveRange(u8, Place, u8): Data Diamond "moveRange",
        /// To the recipient: begin to copy.
        Start(Move): Data Triangle "_recvChunkStart",
        /// To the donor: more documents, from this key on.
        Clone(u8, u64): Data HollowCircle "_migrateClone",
        /// To the donor: what was changed since, after so many changes; and whether that is all.
        Mods(u8, u64, bool): Data HollowSquare "_transferMods",
        /// To the recipient: how far are you?
        Status(u8): Gossip HollowCircle "_recvChunkStatus",
        /// To the recipient: take what is left.
        Finish(u8): Data TickSquare "_recvChunkCommit",
        /// To a config server: the range has moved. It was of this version.
        Commit(Move, Version): VoteRequest Diamond "_configsvrCommitChunkMigration",
        /// To a config server: has it? If not, it cannot any more.
        Ensure(Move): VoteRequest Hexagon "_configsvrEnsureChunkVersionIsGreaterThan",
        /// To the recipient: it is over. Whether the range has moved, and in which version.
        Release(u8, bool, u32): Vote TickSquare "_recvChunkReleaseCritSec",
    }
}

messages! {
    /// The answer.
    pub enum Told {
        /// This is not the primary.
        NotPrimary(Option<NodeId>): Vote HollowTriangle "Not the primary",
        /// Done.
        Done: Vote Triangle "Done",
        /// It cannot be done.
        Failed: Vote HollowSquare "Failed",
        /// The range cannot be cut.
        TooBig: Vote HollowCircle "ChunkTooBig",
        /// Who has what.
        Chart(Arc<Chart>): Gossip Pill "Ranges",
        /// So many documents.
        Size(u64): Gossip TickSquare "Data size",
        /// Whether everything is copied.
        Progress(bool): Gossip TickSquare "Clone progress",
        /// Documents, and how to go on.
        Batch(Documents, Option<u64>): Data Square "Documents",
    }
}

messages! {
    /// Between all nodes.
    pub enum Sharded {
        /// Within a replica set.
        Member(Mongo): [Mongo],
        /// A client's request, sent on by a router with its version of the shard.
        Routed(Request, Version): Client Square "Request with a shard version",
        /// StaleConfig: the router's version is not the shard's.
        Stale(u64): Vote HollowTriangle "StaleConfig",
        /// This member is the primary of a set from a term on (an answer to `hello` that was waited for).
        Hello(u8, u64): Gossip Triangle "hello",
        /// With a number.
        Ask(u64, Ask): [Ask],
        /// The answer to that.
        Told(u64, Told): [Told],
    }
}
