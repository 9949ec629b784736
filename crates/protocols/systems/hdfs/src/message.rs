//! The messages between nodes, labeled with Hadoop's RPC names.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use netsplit_parts::messages;

/// A block, with its generation stamp.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Block {
    pub(crate) id: u64,
    /// The generation stamp, which increases with every pipeline recovery.
    pub(crate) stamp: u64,
}

/// The DataNodes through which a block is written, first to last.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pipeline {
    pub(crate) block: Block,
    /// The DataNodes, in pipeline order.
    pub(crate) nodes: Vec<NodeId>,
    /// The number of packets that all of the DataNodes already have.
    pub(crate) from: u32,
    /// The block's content.
    pub(crate) value: u64,
    /// Whether all packets were sent before a DataNode failed, so that the replicas can be finalized
    /// immediately.
    pub(crate) close: bool,
}

/// An entry in the edit log: one change to the namespace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Edit {
    /// Creates a temporary file that will replace this one.
    Create(u64),
    /// Allocates a block.
    AddBlock,
    /// Allocates a generation stamp.
    Stamp,
    /// Sets a block's generation stamp after pipeline recovery.
    Update(Block),
    /// Closes the file that has this block.
    Close(Block),
    /// Renames a temporary file over its target: file name, block ID, content.
    Rename(u64, u64, u64),
}

/// A command from the NameNode to a DataNode.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DatanodeCommand {
    /// Register and send a full block report.
    Register,
    /// Copy this block to these, through a pipeline.
    Copy(Block, Vec<NodeId>),
    /// Delete this replica.
    Delete(Block),
}

/// The NameNode's reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Return {
    /// The call succeeded.
    Done,
    /// No DataNode has reported the block yet.
    NotYet,
    /// A block and its DataNodes.
    Located(Block, Vec<NodeId>),
    NoSuchFile,
    /// This NameNode is not active.
    Standby,
    /// The NameNode is in safe mode, so the client has to retry.
    SafeMode,
}

messages! {
    /// A client's calls to the NameNode.
    pub enum Call {
        /// Creates a temporary file that will replace this one.
        Create(u64): Client Circle "create",
        /// Allocates a block, excluding these DataNodes.
        AddBlock(Vec<NodeId>): Client Diamond "addBlock",
        /// Asks for a replacement DataNode: the block, the remaining pipeline and the DataNodes to exclude.
        Another(Block, Vec<NodeId>, Vec<NodeId>): Client Pill "getAdditionalDatanode",
        /// Asks for a new generation stamp for a block.
        NewStamp(Block): Client Hexagon "updateBlockForPipeline",
        /// Reports that the block's pipeline has been rebuilt.
        Update(Block): Client Triangle "updatePipeline",
        /// Closes the file after all packets are acknowledged.
        Complete(Block): Client TickSquare "complete",
        /// Renames the temporary file: block, file name and content. The content is only for checking the
        /// run.
        Rename(Block, u64, u64): Client Square "rename",
        /// Looks up a file's block and the DataNodes that store it.
        Locate(u64): Client HollowTriangle "getBlockLocations",
    }
}

messages! {
    /// A message between HDFS nodes.
    pub enum Hdfs {
        /// A numbered call to a NameNode.
        Call(u64, Call): [Call],
        /// The reply to the call with this number.
        Return(u64, Return): Client HollowCircle "NameNode reply",
        /// Asks the DataNode at this position to join a pipeline.
        Write(Arc<Pipeline>, u32): VoteRequest Diamond "writeBlock",
        /// Confirms that the pipeline is set up from the sender downstream.
        Stands(Block): Vote Triangle "Pipeline ready",
        /// The packet with this sequence number.
        Packet(Block, u32): Append Square,
        /// Acknowledges that the sender and all DataNodes downstream have this packet.
        Ack(Block, u32): Append TickSquare,
        /// Reports that this DataNode in the pipeline has failed.
        Broken(Block, NodeId): Vote HollowTriangle "Error ack",
        /// A numbered read request to a DataNode.
        Read(u64, Block): Data Hexagon "readBlock",
        /// `(request number, the block's content)`. The content is `None` if the DataNode lacks the block.
        Content(u64, Option<u64>): Data Pill "Block data",
        /// A DataNode is up.
        Heartbeat: Gossip HollowSquare,
        /// The reply to a heartbeat: the NameNode's epoch (0 unless it is active) and its commands.
        Orders(u64, Vec<DatanodeCommand>): Gossip Square "Heartbeat answer",
        /// A full block report, listing a DataNode's finalized replicas.
        Report(Vec<Block>): Gossip Hexagon "Block report",
        /// An incremental block report for one new replica.
        Received(Block): Gossip TickSquare "blockReceived",
        /// A replica being re-replicated: block, content and the DataNodes to forward it to.
        Copy(Block, u64, Vec<NodeId>): Data Square "Block copy",
        /// Asks a DataNode to copy its partial replica to this replacement DataNode.
        Transfer(Block, NodeId): Data Diamond "transferBlock",
        /// A partial replica: block, content and number of packets.
        Part(Block, u64, u32): Data HollowSquare "Partial replica",
        /// Acknowledges the transfer of a partial replica.
        Copied(Block): Data TickSquare "Transfer ack",
        /// Asks the other NameNode to become a standby during a failover.
        StepDown: VoteRequest HollowSquare "transitionToStandby",
        /// Confirms that the sender is no longer active.
        StandsBy: Vote TickSquare "Standby confirmed",
        /// Asks a JournalNode for its promised epoch. Carries the attempt number.
        State(u64): VoteRequest Hexagon "getJournalState",
        /// The attempt number and the promised epoch.
        Promised(u64, u64): Vote Hexagon "Promised epoch",
        /// Asks a JournalNode to promise this epoch and reject lower ones.
        NewEpoch(u64): VoteRequest Triangle "newEpoch",
        /// The accepted epoch, and whether the JournalNode has any edits.
        Epoch(u64, bool): Vote Triangle "Epoch accepted",
        /// Asks a JournalNode for its unfinalized log segment.
        Prepare(u64): Append Hexagon "prepareRecovery",
        /// The current epoch, the last writer's epoch and all edits.
        Prepared(u64, u64, Arc<[Edit]>): Append Square "Recovery prepared",
        /// Replaces a JournalNode's log with these edits.
        Recover(u64, Arc<[Edit]>): Append Pill "acceptRecovery",
        /// Finalizes the recovered log segment.
        Finalize(u64): Append TickSquare "finalizeLogSegment",
        /// Starts a new log segment: the epoch and the number of earlier edits.
        Start(u64, u64): Append Triangle "startLogSegment",
        /// Confirms that a segment was started (`true`) or finalized (`false`) in this epoch.
        Ready(u64, bool): Append HollowTriangle "JournalNode reply",
        /// Appends to the log: epoch, transaction ID and edit.
        Journal(u64, u64, Edit): Append Diamond "journal",
        /// The epoch, and the number of edits that are durable on the JournalNode.
        Journaled(u64, u64): Append HollowCircle "Journal ack",
        /// Rejects a request because the JournalNode has already promised this epoch.
        Fenced(u64): Vote HollowSquare "Epoch refused",
        /// A JournalNode could not write what the NameNode of this epoch sent.
        JournalFailed(u64): Append HollowSquare "Journal write failed",
        /// The heartbeat of a DataNode that has no room for another block.
        HeartbeatFull: Gossip HollowSquare "Heartbeat (disk full)",
    }
}
