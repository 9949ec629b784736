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
    SetGenerationStamp,
    /// Sets a block's generation stamp after pipeline recovery.
    UpdateBlock(Block),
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
    Transfer(Block, Vec<NodeId>),
    /// Delete this replica.
    Invalidate(Block),
}

/// The NameNode's reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Return {
    /// The call succeeded.
    Done,
    /// No DataNode has reported the block yet.
    NotReplicatedYet,
    /// A block and its DataNodes.
    LocatedBlock(Block, Vec<NodeId>),
    FileNotFound,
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
        GetAdditionalDatanode(Block, Vec<NodeId>, Vec<NodeId>): Client Pill "getAdditionalDatanode",
        /// Asks for a new generation stamp for a block.
        UpdateBlockForPipeline(Block): Client Hexagon "updateBlockForPipeline",
        /// Reports that the block's pipeline has been rebuilt.
        UpdatePipeline(Block): Client Triangle "updatePipeline",
        /// Closes the file after all packets are acknowledged.
        Complete(Block): Client TickSquare "complete",
        /// Renames the temporary file: block, file name and content. The content is only for checking the
        /// run.
        Rename(Block, u64, u64): Client Square "rename",
        /// Looks up a file's block and the DataNodes that store it.
        GetBlockLocations(u64): Client HollowTriangle "getBlockLocations",
    }
}

messages! {
    /// A message between HDFS nodes.
    pub enum Hdfs {
        /// A numbered call to a NameNode.
        Call(u64, Call): [Call],
        /// The reply to the call with this number.
        NameNodeReply(u64, Return): Client HollowCircle "NameNode reply",
        /// Asks the DataNode at this position to join a pipeline.
        WriteBlock(Arc<Pipeline>, u32): VoteRequest Diamond "writeBlock",
        /// Confirms that the pipeline is set up from the sender downstream.
        PipelineReady(Block): Vote Triangle "Pipeline ready",
        /// The packet with this sequence number.
        Packet(Block, u32): Append Square,
        /// Acknowledges that the sender and all DataNodes downstream have this packet.
        Ack(Block, u32): Append TickSquare,
        /// Reports that this DataNode in the pipeline has failed.
        ErrorAck(Block, NodeId): Vote HollowTriangle "Error ack",
        /// A numbered read request to a DataNode.
        ReadBlock(u64, Block): Data Hexagon "readBlock",
        /// `(request number, the block's content)`. The content is `None` if the DataNode lacks the block.
        BlockData(u64, Option<u64>): Data Pill "Block data",
        /// A DataNode is up.
        Heartbeat: Gossip HollowSquare (heartbeat),
        /// The reply to a heartbeat: the NameNode's epoch (0 unless it is active) and its commands.
        HeartbeatResponse(u64, Vec<DatanodeCommand>): Gossip Square "Heartbeat answer" (heartbeat),
        /// A full block report, listing a DataNode's finalized replicas.
        BlockReport(Vec<Block>): Gossip Hexagon "Block report",
        /// An incremental block report for one new replica.
        BlockReceived(Block): Gossip TickSquare "blockReceived",
        /// A replica being re-replicated: block, content and the DataNodes to forward it to.
        CopyBlock(Block, u64, Vec<NodeId>): Data Square "Block copy",
        /// Asks a DataNode to copy its partial replica to this replacement DataNode.
        TransferBlock(Block, NodeId): Data Diamond "transferBlock",
        /// A partial replica: block, content and number of packets.
        PartialReplica(Block, u64, u32): Data HollowSquare "Partial replica",
        /// Acknowledges the transfer of a partial replica.
        TransferAck(Block): Data TickSquare "Transfer ack",
        /// Asks the other NameNode to become a standby during a failover.
        TransitionToStandby: VoteRequest HollowSquare "transitionToStandby",
        /// Confirms that the sender is no longer active.
        StandbyConfirmed: Vote TickSquare "Standby confirmed",
        /// Asks a JournalNode for its promised epoch. Carries the attempt number.
        GetJournalState(u64): VoteRequest Hexagon "getJournalState",
        /// The attempt number and the promised epoch.
        GetJournalStateResponse(u64, u64): Vote Hexagon "Promised epoch",
        /// Asks a JournalNode to promise this epoch and reject lower ones.
        NewEpoch(u64): VoteRequest Triangle "newEpoch",
        /// The accepted epoch, and whether the JournalNode has any edits.
        NewEpochResponse(u64, bool): Vote Triangle "Epoch accepted",
        /// Asks a JournalNode for its unfinalized log segment.
        PrepareRecovery(u64): Append Hexagon "prepareRecovery",
        /// The current epoch, the last writer's epoch and all edits.
        PrepareRecoveryResponse(u64, u64, Arc<[Edit]>): Append Square "Recovery prepared",
        /// Replaces a JournalNode's log with these edits.
        AcceptRecovery(u64, Arc<[Edit]>): Append Pill "acceptRecovery",
        /// Finalizes the recovered log segment.
        FinalizeLogSegment(u64): Append TickSquare "finalizeLogSegment",
        /// Starts a new log segment: the epoch and the number of earlier edits.
        StartLogSegment(u64, u64): Append Triangle "startLogSegment",
        /// Confirms that a segment was started (`true`) or finalized (`false`) in this epoch.
        LogSegmentResponse(u64, bool): Append HollowTriangle "JournalNode reply",
        /// Appends to the log: epoch, transaction ID and edit.
        Journal(u64, u64, Edit): Append Diamond "journal",
        /// The epoch, and the number of edits that are durable on the JournalNode.
        JournalAck(u64, u64): Append HollowCircle "Journal ack",
        /// Rejects a request because the JournalNode has already promised this epoch.
        Fenced(u64): Vote HollowSquare "Epoch refused",
        /// A JournalNode could not write what the NameNode of this epoch sent.
        JournalFailed(u64): Append HollowSquare "Journal write failed",
        /// The heartbeat of a DataNode that has no room for another block.
        HeartbeatDiskFull: Gossip HollowSquare "Heartbeat (disk full)" (heartbeat),
    }
}
