//! The messages between the driver, the hosts and the output store. Most have the name that Spark gives them.

use std::sync::Arc;

use netsplit_parts::messages;
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, digest, node};

use crate::operators::Row;
use crate::plan::StageId;

const HEADER_BYTES: usize = 64;

/// The number of a job. Numbers only grow, even if the driver restarts.
pub(crate) type JobId = u64;
/// The number of one attempt of a task, from the same sequence as [`JobId`].
pub(crate) type TaskId = u64;

/// One executor process. Its replacement on the same host has another id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ExecutorId {
    pub host: NodeId,
    pub incarnation: u32,
    /// The number of earlier executors in this incarnation of the host.
    pub launch: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TaskDescription {
    pub id: TaskId,
    pub job: JobId,
    pub stage: StageId,
    pub stage_attempt: u32,
    pub partition: u32,
    /// The driver's epoch when it submitted the stage attempt. The epoch grows whenever map output is lost or a
    /// stage finishes.
    pub epoch: u32,
}

/// The output of one stage that one executor has written.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Source {
    pub executor: ExecutorId,
    pub stage: StageId,
    pub partitions: Arc<[u32]>,
}

/// The driver's answer to a task that needs to know where its input is.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Locations {
    Complete {
        epoch: u32,
        sources: Arc<[Source]>,
    },
    /// Some output of this stage has no location.
    Missing(StageId),
}

/// A running task's metrics, as a heartbeat reports them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Progress {
    pub task: TaskId,
    pub rows: u32,
    pub runtime: Nanos,
}

/// The reason why an attempt ended (`TaskEndReason`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum TaskEnd {
    Success {
        rows: u32,
    },
    /// The output of `parent` is unavailable. If it had a location, that is an executor and a map partition.
    FetchFailed {
        parent: StageId,
        location: Option<(ExecutorId, u32)>,
    },
    /// A write failed, or a request timed out.
    Exception,
    ExecutorLost,
    /// The executor was lost before it had reported the attempt as running, so the task is not to blame
    /// (`TaskSetManager.executorLost`).
    NeverStarted,
    CommitDenied,
    Killed,
}

messages! {
    /// A reply to a task names only the task, because no two executors ever get the same attempt.
    #[derive(PartialEq, Eq, Hash)]
    pub(crate) enum Message {
        RegisterExecutor { executor: ExecutorId, cores: u32 }: Gossip Hexagon,
        RegisteredExecutor(ExecutorId): Gossip TickSquare,
        Heartbeat(ExecutorId, Arc<[Progress]>): Gossip HollowSquare (heartbeat),
        StopExecutor(ExecutorId): Gossip HollowTriangle,
        /// The host's kernel closes the connection of an executor that has exited.
        Disconnected(ExecutorId): Gossip HollowTriangle "Connection closed",
        LaunchTask(ExecutorId, TaskDescription): Client Circle,
        KillTask(TaskId): Client HollowTriangle,
        StatusUpdate(ExecutorId, TaskDescription, TaskEnd): Client HollowCircle,
        GetMapOutputStatuses(TaskDescription): Append Diamond,
        MapOutputStatuses(TaskId, Locations): Append TickSquare,
        /// `index` numbers the task's fetches, and the reply repeats it.
        FetchShuffleBlocks { task: TaskDescription, index: u32, source: Source }: Data Diamond,
        ChunkFetchSuccess { task: TaskId, index: u32, rows: Arc<[Row]> }: Data Pill,
        /// The server is running, but does not have the files.
        ChunkFetchFailure { task: TaskId, index: u32 }: Data HollowTriangle,
        /// The host's kernel rejects a fetch from an executor that has exited.
        ConnectionRefused { task: TaskId, index: u32 }: Data HollowTriangle,
        IsExecutorAlive(TaskId, ExecutorId): VoteRequest Diamond,
        ExecutorLiveness(TaskId, bool): Vote Triangle,
        WriteOutput(TaskDescription, Arc<[Row]>): Append Pill,
        AskPermissionToCommitOutput(TaskDescription): VoteRequest Diamond,
        CommitPermission(TaskId, bool): Vote Triangle,
        CommitTask(TaskDescription): Append Square,
        CommitJob(JobId): Append Square,
        /// Whether the store carried out the request of the task or job with this number.
        StoreReply(u64, bool): Append TickSquare,
        /// A `StatusUpdate` with the state `RUNNING`.
        TaskRunning(TaskId): Gossip Circle "StatusUpdate(RUNNING)",
    } by hand
}

impl node::Message for Message {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        digest::hashed(self)
    }

    fn bytes(&self) -> u32 {
        let payload = match self {
            Self::ChunkFetchSuccess { rows, .. } | Self::WriteOutput(_, rows) => size_of_val(&**rows),
            _ => 0,
        };
        (HEADER_BYTES + payload) as u32
    }
}
