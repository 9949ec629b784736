//! The messages between the JobManager, the tasks, the log and the store.

use std::sync::Arc;

use netsplit_parts::messages;
use netsplit_sim::{NodeId, digest};

use crate::record::{Buffer, Records};
use crate::task::TaskSnapshot;

const HEADER_BYTES: usize = 64;
const RECORD_BYTES: usize = 32;

/// Identifies one deployment of the job. It grows with each restart, even across crashes of the JobManager.
pub(crate) type Attempt = u64;

/// A TaskManager's status, for the JobManager. Any report can stand in for one that was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Report {
    pub incarnation: u32,
    /// The latest attempt that it has deployed or canceled.
    pub attempt: Attempt,
    pub state: TaskState,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum TaskState {
    #[default]
    NotDeployed,
    Running,
    Canceled,
    Failed(Failure),
}

/// Why a task has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Failure {
    /// The channel from this task is broken.
    Channel(NodeId),
    /// The JobManager's heartbeats have stopped.
    JobManagerLost,
    /// A write has failed for good.
    Write,
}

/// Identifies one of a sink's transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction {
    pub attempt: Attempt,
    pub number: u64,
}

/// Identifies a call to the store, so that the store can recognize a retry or an obsolete sink.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct CallId {
    pub sink: u32,
    pub attempt: Attempt,
    /// The number of the call within the attempt, from 1.
    pub sequence: u64,
}

messages! {
    /// A sink's request to the store.
    pub(crate) enum StoreCall {
        /// Appends results, which stay hidden if they belong to a transaction.
        Write(Option<Transaction>, Records): Append Square,
        /// Ends a transaction's writes.
        PreCommit(Transaction): VoteRequest Diamond,
        /// Makes a transaction's results visible. Repeating it has no effect.
        Commit(Transaction): Vote Triangle,
        /// Aborts the transactions that the sink's earlier attempts have left open.
        Abort: Vote HollowTriangle,
    }
}

messages! {
    /// All messages. Those that Flink has are named after its RPC methods and network messages.
    #[derive(Hash)]
    pub(crate) enum Message {
        RegisterTaskManager(Report): Gossip Hexagon,
        Heartbeat: Gossip HollowSquare (heartbeat),
        HeartbeatResponse(Report): Gossip TickSquare (heartbeat),
        /// Deploys a task to this incarnation of a TaskManager, with its state from a checkpoint.
        SubmitTask { attempt: Attempt, incarnation: u32, restored: Option<(u64, Arc<TaskSnapshot>)> }: Gossip Pill,
        CancelTask(Attempt): Gossip HollowTriangle,
        UpdateTaskExecutionState(Report): Gossip Circle,
        TriggerCheckpoint { attempt: Attempt, checkpoint: u64 }: Vote Diamond,
        AcknowledgeCheckpoint { attempt: Attempt, checkpoint: u64, snapshot: Arc<TaskSnapshot> }: Vote TickSquare,
        NotifyCheckpointComplete { attempt: Attempt, checkpoint: u64 }: Vote Circle,
        /// `sequence` is the number of buffers sent before this one.
        BufferResponse { attempt: Attempt, sequence: u64, buffer: Buffer }: Append Pill,
        /// The barrier of an unaligned checkpoint. It needs no credit, so it overtakes the buffers that wait for one.
        CheckpointBarrier { attempt: Attempt, sequence: u64, checkpoint: u64 }: Vote Pill,
        /// Allows the sender `limit` buffers in total.
        AddCredit { attempt: Attempt, limit: u64 }: Append HollowSquare (heartbeat),
        Fetch { attempt: Attempt, partition: u32, offset: u64 }: Data HollowCircle,
        FetchResponse { attempt: Attempt, partition: u32, offset: u64, records: Records }: Data Circle,
        Call(CallId, StoreCall): [StoreCall],
        /// `succeeded` is false if the call's transaction has timed out.
        Ack { call: CallId, succeeded: bool }: Append TickSquare,
    } by hand
}

impl Message {
    pub(crate) fn task_attempt(&self) -> Option<Attempt> {
        match self {
            Self::TriggerCheckpoint { attempt, .. }
            | Self::NotifyCheckpointComplete { attempt, .. }
            | Self::BufferResponse { attempt, .. }
            | Self::CheckpointBarrier { attempt, .. }
            | Self::AddCredit { attempt, .. }
            | Self::FetchResponse { attempt, .. }
            | Self::Ack { call: CallId { attempt, .. }, .. } => Some(*attempt),
            _ => None,
        }
    }
}

impl netsplit_sim::node::Message for Message {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        digest::hashed(self)
    }

    fn bytes(&self) -> u32 {
        let records = match self {
            Self::BufferResponse { buffer, .. } => buffer.size as usize,
            Self::FetchResponse { records, .. } | Self::Call(_, StoreCall::Write(_, records)) => {
                records.len()
            }
            _ => 0,
        };
        (HEADER_BYTES + records * RECORD_BYTES) as u32
    }
}
