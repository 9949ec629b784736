//! The four kinds of node, and the timers and the disk that they share.

use std::sync::Arc;

use netsplit_sim::composite::Signal;
use netsplit_sim::node::{Action, NodeStatus, Storage};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView};
use netsplit_sim::{Ctx, Node, NodeId};

use crate::invariants::Invariants;
use crate::job_manager::{self, Checkpoint, JobManager};
use crate::log::Log;
use crate::message::{Attempt, Message};
use crate::store::{Change, Ledger, Store};
use crate::task::{Task, TaskManager, TaskTimer};
use crate::topology::{JOB_MANAGER, TaskId};

pub(crate) type Context<'a> = Ctx<'a, Process>;

#[derive(Clone, Debug)]
pub(crate) enum Process {
    JobManager(JobManager),
    TaskManager(TaskManager),
    Log(Log),
    Store(Store),
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    JobManager(job_manager::Timer),
    Task(Attempt, TaskTimer),
    /// A TaskManager has not heard from the JobManager.
    HeartbeatTimeout,
    /// The log appends records, or the store looks for transactions that have timed out.
    Tick,
}

/// Each kind of node uses only its own fields.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    /// The JobManager's last completed checkpoint.
    pub checkpoint: Option<Arc<Checkpoint>>,
    pub has_job_failed: bool,
    /// The number of records that the log's readers have gone back by.
    pub replayed: u64,
    pub ledger: Ledger,
}

#[derive(Clone, Debug)]
pub(crate) enum Write {
    Checkpoint(Arc<Checkpoint>),
    HasJobFailed(bool),
    Replayed(u64),
    Ledger(Change),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Checkpoint(checkpoint) => self.checkpoint = Some(checkpoint),
            Write::HasJobFailed(has_failed) => self.has_job_failed = has_failed,
            Write::Replayed(records) => self.replayed = records,
            Write::Ledger(change) => drop(self.ledger.apply(&change)),
        }
    }
}

/// Writes to the disk, and starts a sync with this ticket. Returns false if the disk is full.
pub(crate) fn persist(write: Write, ticket: u64, ctx: &mut Context<'_>) -> bool {
    let is_written = ctx.write(write).is_ok();
    if is_written {
        ctx.sync(ticket);
    }
    is_written
}

pub(crate) fn set_task_timer(attempt: Attempt, delay: Nanos, timer: TaskTimer, ctx: &mut Context<'_>) {
    ctx.set_timer(delay, Timer::Task(attempt, timer));
}

/// All nodes at once, for the invariants, the metrics and the picture.
#[derive(Clone, Copy)]
pub(crate) struct Job<'a> {
    pub nodes: &'a [Process],
    pub manager: &'a JobManager,
}

impl<'a> Job<'a> {
    pub(crate) fn new(nodes: &'a [Process]) -> Self {
        let Process::JobManager(manager) = &nodes[JOB_MANAGER.index()] else {
            unreachable!("the first node is the JobManager")
        };
        Self { nodes, manager }
    }

    pub(crate) fn task_manager(self, task: TaskId) -> &'a TaskManager {
        let Process::TaskManager(manager) = &self.nodes[self.manager.config.node_of(task).index()] else {
            unreachable!("every task has a TaskManager")
        };
        manager
    }

    /// Returns a task if it is running.
    pub(crate) fn task(self, task: TaskId) -> Option<&'a Task> {
        self.task_manager(task).task.as_deref()
    }

    pub(crate) fn log(self) -> Option<&'a Log> {
        match self.nodes.get(self.manager.config.log().index()) {
            Some(Process::Log(log)) => Some(log),
            _ => None,
        }
    }

    pub(crate) fn ledger(self) -> Option<&'a Ledger> {
        match self.nodes.get(self.manager.config.store().index()) {
            Some(Process::Store(store)) => Some(&store.ledger),
            _ => None,
        }
    }
}

impl Node for Process {
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = Invariants;

    fn start(&mut self, disk: &Disk, ctx: &mut Context<'_>) {
        self.recall(disk);
        match self {
            Self::JobManager(manager) => manager.start(ctx),
            Self::TaskManager(manager) => manager.start(ctx),
            Self::Log(log) => log.tick(ctx),
            Self::Store(store) => store.start(ctx),
        }
    }

    fn keep_display_state(&mut self, crashed: Self) {
        if let (Self::TaskManager(manager), Self::TaskManager(crashed)) = (self, crashed) {
            *manager.previous_late_records = crashed.late_records();
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        match self {
            Self::JobManager(manager) => manager.recall(disk),
            Self::TaskManager(_) => return false,
            Self::Log(log) => log.replayed = disk.replayed,
            Self::Store(store) => store.ledger.clone_from(&disk.ledger),
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match (self, message) {
            (Self::JobManager(manager), message) => manager.receive(from, message, ctx),
            (Self::TaskManager(manager), message) => manager.receive(from, message, ctx),
            (Self::Log(log), Message::Fetch { attempt, partition, offset }) => {
                log.fetch(from, attempt, partition, offset, ctx);
            }
            (Self::Store(store), Message::Call(id, call)) => store.call(from, id, call, ctx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match (self, timer) {
            (Self::JobManager(manager), Timer::JobManager(timer)) => manager.timer(timer, ctx),
            (Self::TaskManager(manager), timer) => manager.timer(timer, ctx),
            (Self::Log(log), _) => log.tick(ctx),
            (Self::Store(store), _) => store.tick(ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        match self {
            Self::JobManager(manager) => manager.complete_checkpoint(ticket, ctx),
            Self::Store(store) => store.synced(ctx),
            Self::TaskManager(_) | Self::Log(_) => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        match self {
            Self::JobManager(manager) => manager.connection_lost(peer, ctx),
            Self::TaskManager(manager) => manager.connection_lost(peer, ctx),
            Self::Log(_) | Self::Store(_) => {}
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
        match self {
            Self::JobManager(manager) => action.id == job_manager::SUBMIT_JOB && manager.submit_again(ctx),
            Self::TaskManager(manager) => {
                let Some(signal) = Signal::from_action(action) else { return false };
                manager.receive_from_kafka(signal, ctx);
                true
            }
            _ => false,
        }
    }

    fn digest(&self) -> u64 {
        match self {
            Self::JobManager(manager) => manager.digest(),
            Self::TaskManager(manager) => manager.digest(),
            Self::Log(log) => log.digest(),
            Self::Store(store) => netsplit_sim::digest::hashed(&store.ledger),
        }
    }

    fn heap_bytes(&self) -> usize {
        let growing = match self {
            Self::JobManager(manager) => manager.checkpoints.heap_bytes(),
            Self::TaskManager(manager) => manager.task.as_ref().map_or(0, |task| task.heap_bytes()),
            Self::Log(_) => 0,
            // The disk has a second copy.
            Self::Store(store) => 2 * store.ledger.heap_bytes(),
        };
        1024 + growing
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::node(self, status, detail)
    }

    fn overview(nodes: &[Self], is_up: &[bool]) -> ClusterView {
        crate::view::overview(Job::new(nodes), is_up)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(Job::new(nodes), context)
    }
}
