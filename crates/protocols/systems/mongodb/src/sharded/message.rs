//! The messages between routers, shards and config servers, named after MongoDB's commands.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::super::message::Mongo;
use super::routing_table::{KeyPosition, Move, RoutingTable, Version};
use netsplit_parts::client::Request;
use netsplit_parts::messages;

/// Documents as keys and values, where `None` marks a deletion.
pub type Documents = Arc<[(u64, Option<u64>)]>;

messages! {
    /// A command for the primary of another replica set.
    pub enum Command {
        /// To a config server: requests the routing table.
        FindChunks: Gossip Hexagon "find config.chunks",
        /// To a shard: requests its data size.
        GetStatsForBalancing(u8): Gossip HollowSquare "_shardsvrGetStatsForBalancing",
        /// To the donor: starts a migration, given its id, lower bound and recipient.
        MoveRange(u8, KeyPosition, u8): Data Diamond "moveRange",
        /// To the recipient: starts cloning.
        RecvChunkStart(Move): Data Triangle "_recvChunkStart",
        /// To the donor: requests more documents, as `(migration, first key)`.
        MigrateClone(u8, u64): Data HollowCircle "_migrateClone",
        /// To the donor: requests changes, as `(migration, changes so far, whether the donor blocks writes)`.
        TransferMods(u8, u64, bool): Data HollowSquare "_transferMods",
        /// To the recipient: requests its progress.
        RecvChunkStatus(u8): Gossip HollowCircle "_recvChunkStatus",
        /// To the recipient: tells it to fetch the remaining changes.
        RecvChunkCommit(u8): Data TickSquare "_recvChunkCommit",
        /// To a config server: commits the migration if the range still has this version.
        CommitChunkMigration(Move, Version): VoteRequest Diamond "_configsvrCommitChunkMigration",
        /// To a config server: asks for a migration's outcome, and prevents a late commit.
        EnsureChunkVersionIsGreaterThan(Move): VoteRequest Hexagon "_configsvrEnsureChunkVersionIsGreaterThan",
        /// To the recipient: `(migration, whether it committed, new major version)`.
        RecvChunkReleaseCritSec(u8, bool, u32): Vote TickSquare "_recvChunkReleaseCritSec",
    }
}

messages! {
    pub enum Response {
        /// The receiver is not the primary. Names the primary if it is known.
        NotPrimary(Option<NodeId>): Vote HollowTriangle "Not the primary",
        /// The command succeeded.
        Done: Vote Triangle "Done",
        /// The command failed.
        Failed: Vote HollowSquare "Failed",
        /// The range is too large and cannot be split.
        ChunkTooBig: Vote HollowCircle "ChunkTooBig",
        /// The routing table.
        RoutingTable(Arc<RoutingTable>): Gossip Pill "Ranges",
        /// The number of documents that the shard owns.
        DataSize(u64): Gossip TickSquare "Data size",
        /// Whether the recipient has cloned the range and caught up.
        CloneProgress(bool): Gossip TickSquare "Clone progress",
        /// A batch of documents, and where the next batch starts.
        Batch(Documents, Option<u64>): Data Square "Documents",
    }
}

messages! {
    /// Messages between the cluster's nodes.
    pub enum Sharded {
        /// Within a replica set.
        Member(Mongo): [Mongo],
        /// A client's request, forwarded by a router with the shard version that it knows.
        RoutedRequest(Request, Version): Client Square "Request with a shard version",
        /// `StaleConfig`: the router's shard version is out of date.
        StaleConfig(u64): Vote HollowTriangle "StaleConfig",
        /// The sender is the primary of this set in this term (the response to an awaitable `hello`).
        Hello(u8, u64): Gossip Triangle "hello",
        /// A command with its call number.
        Command(u64, Command): [Command],
        /// A response with its call number.
        Response(u64, Response): [Response],
    }
}
