//! What nodes say to each other, by Hadoop's own names.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use netsplit_parts::messages;

/// A block, with its generation stamp.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Block {
    /// Its number.
    pub id: u64,
    /// Rises whenever its pipeline is set up anew.
    pub stamp: u64,
}

/// The DataNodes through which a block is written, first to last.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pipe {
    /// The block.
    pub block: Block,
    /// Who gets it.
    pub nodes: Vec<NodeId>,
    /// All of them have so many packets already.
    pub from: u32,
    /// What the block holds.
    pub value: u64,
    /// All packets were sent before a DataNode failed: the replicas are finalized at once.
    pub close: bool,
}

/// A change of the namespace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Edit {
    /// A file begins, under a name of its own.
    Create(u64),
    /// It gets a block.
    AddBlock,
    /// A new generation stamp is given out.
    Stamp,
    /// The block has it from now on.
    Update(Block),
    /// The file is complete.
    Close(Block),
    /// It takes the place of whatever had this name: name, block, content.
    Rename(u64, u64, u64),
}

/// What the NameNode has a DataNode do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// Say what you have.
    Register,
    /// Copy this block to these, through a pipeline.
    Copy(Block, Vec<NodeId>),
    /// Delete this replica.
    Delete(Block),
}

/// What the NameNode answers a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Return {
    /// Done.
    Done,
    /// No DataNode has said yet that it has the block.
    NotYet,
    /// A block and its DataNodes.
    Located(Block, Vec<NodeId>),
    /// There is no such file.
    Nothing,
    /// Another NameNode is active.
    Standby,
    /// Nothing changes in safe mode.
    SafeMode,
}

messages! {
    /// A client's calls to the NameNode.
    pub enum Call {
        /// A file that becomes this one.
        Create(u64): Client Circle "create",
        /// A block for it, but not on these DataNodes.
        AddBlock(Vec<NodeId>): Client Diamond "addBlock",
        /// Another DataNode for a block, beside these, and not one of those.
        Another(Block, Vec<NodeId>, Vec<NodeId>): Client Pill "getAdditionalDatanode",
        /// A new generation stamp for a block.
        NewStamp(Block): Client Hexagon "updateBlockForPipeline",
        /// The block's new pipeline stands.
        Update(Block): Client Triangle "updatePipeline",
        /// All packets are acknowledged.
        Complete(Block): Client TickSquare "complete",
        /// The file gets this name; with its content, for observers.
        Rename(Block, u64, u64): Client Square "rename",
        /// Which block has this file, and who has that?
        Locate(u64): Client HollowTriangle "getBlockLocations",
    }
}

messages! {
    /// Between all nodes.
    pub enum Hdfs {
        /// To a NameNode, with a number.
        Call(u64, Call): [Call],
        /// Its answer.
        Return(u64, Return): Client HollowCircle "Return",
        /// To the DataNode at this place of a pipeline: take part.
        Write(Arc<Pipe>, u32): VoteRequest Diamond "writeBlock",
        /// The pipeline stands from here on.
        Stands(Block): Vote Triangle "Pipeline stands",
        /// Packet number so and so.
        Packet(Block, u32): Append Square,
        /// That is here, and behind.
        Ack(Block, u32): Append TickSquare,
        /// This DataNode fails.
        Broken(Block, NodeId): Vote HollowTriangle "Error ack",
        /// To a DataNode, with a number.
        Read(u64, Block): Data Hexagon "readBlock",
        /// What the block holds, where it has it.
        Content(u64, Option<u64>): Data Pill "Block data",
        /// A DataNode is up.
        Heartbeat: Gossip HollowSquare,
        /// What it has to do, with the epoch of the active NameNode.
        Orders(u64, Vec<Order>): Gossip Square "Heartbeat answer",
        /// All replicas of a DataNode.
        Report(Vec<Block>): Gossip Hexagon "Block report",
        /// One more replica.
        Received(Block): Gossip TickSquare "blockReceived",
        /// A replica, from one DataNode to another, and from there to these.
        Copy(Block, u64, Vec<NodeId>): Data Square "Replica",
        /// A writer has a DataNode copy there what it has of a block.
        Transfer(Block, NodeId): Data Diamond "transferBlock",
        /// That is so many packets.
        Part(Block, u64, u32): Data HollowSquare "Part of a replica",
        /// They are there.
        Copied(Block): Data TickSquare "Transfer ack",
        /// To the other NameNode: an operator wants you to be a standby.
        StepDown: VoteRequest HollowSquare "transitionToStandby",
        /// It is one.
        StandsBy: Vote TickSquare "Is a standby",
        /// To a JournalNode: which epoch have you promised?
        State(u64): VoteRequest Hexagon "getJournalState",
        /// So much, in answer to that attempt.
        Promised(u64, u64): Vote Hexagon "Promised epoch",
        /// To a JournalNode: listen to no lower epoch.
        NewEpoch(u64): VoteRequest Triangle "newEpoch",
        /// I will; and whether there is a journal.
        Epoch(u64, bool): Vote Triangle "Epoch accepted",
        /// To a JournalNode: what is in the journal that was not closed?
        Prepare(u64): Append Hexagon "prepareRecovery",
        /// The epoch that wrote last, and all edits.
        Prepared(u64, u64, Arc<[Edit]>): Append Square "Recovery prepared",
        /// To a JournalNode: these are all edits.
        Recover(u64, Arc<[Edit]>): Append Pill "acceptRecovery",
        /// To a JournalNode: that journal is closed.
        Finalize(u64): Append TickSquare "finalizeLogSegment",
        /// To a JournalNode: another one begins, after so many edits.
        Start(u64, u64): Append Triangle "startLogSegment",
        /// It is closed, or begun.
        Ready(u64, bool): Append HollowTriangle "JournalNode reply",
        /// To a JournalNode: one more edit, and its number.
        Journal(u64, u64, Edit): Append Diamond "journal",
        /// All up to this number is on my disk.
        Journaled(u64, u64): Append HollowCircle "Journaled",
        /// I have promised a higher epoch, this one.
        Fenced(u64): Vote HollowSquare "Epoch refused",
        /// A JournalNode could not write what the NameNode of this epoch sent.
        JournalFailed(u64): Append HollowSquare "Journal write failed",
        /// The heartbeat of a DataNode that has no room for another block.
        HeartbeatFull: Gossip HollowSquare "Heartbeat with a full disk",
    }
}
