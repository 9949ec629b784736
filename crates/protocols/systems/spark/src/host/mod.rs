//! A worker machine. It keeps one executor running, as a cluster manager would, and dispatches events to its tasks.

mod fetch;
mod files;
mod task;

use std::sync::Arc;

use netsplit_parts::declare::Role;
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};
use netsplit_sim::{NodeId, digest};

use crate::KILL_EXECUTOR;
use crate::member::{Context, Disk, Environment, Member, Timer, Write};
use crate::message::{ExecutorId, JobId, Locations, Message, Source, TaskDescription, TaskEnd, TaskId};
use crate::plan::StageId;
pub(crate) use files::{MapFile, ShuffleFiles};
use task::Step;
pub(crate) use task::{Task, Wait};

const REGISTRATION_RETRY: Nanos = SECOND;

/// The locations of each stage's input that an executor has cached.
#[derive(Clone, Debug, Default)]
struct LocationCache {
    /// The latest job and epoch of any task.
    version: (JobId, u32),
    sources: Map<StageId, Arc<[Source]>>,
}

#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub env: Arc<Environment>,
    /// The executor's process, or `None` until it has started.
    pub executor: Option<ExecutorId>,
    pub is_registered: bool,
    pub tasks: Map<TaskId, Task>,
    pub files: ShuffleFiles,
    locations: LocationCache,
    launches: u32,
}

impl Host {
    pub(crate) fn new(env: Arc<Environment>) -> Self {
        Self {
            env,
            executor: None,
            is_registered: false,
            tasks: Map::new(),
            files: ShuffleFiles::default(),
            locations: LocationCache::default(),
            launches: 0,
        }
    }

    fn launch_executor(&mut self, ctx: &mut Context<'_>) {
        let executor = ExecutorId { host: ctx.me(), incarnation: ctx.incarnation(), launch: self.launches };
        self.launches += 1;
        self.executor = Some(executor);
        self.register(executor, ctx);
        ctx.set_timer(self.env.config.heartbeat, Timer::Heartbeat(executor));
    }

    fn register(&self, executor: ExecutorId, ctx: &mut Context<'_>) {
        ctx.send(self.env.driver(), Message::RegisterExecutor { executor, cores: self.env.config.cores });
        ctx.set_timer(REGISTRATION_RETRY, Timer::Register(executor));
    }

    fn send_heartbeat(&self, executor: ExecutorId, ctx: &mut Context<'_>) {
        if self.is_registered {
            let progress = self.tasks.values().map(|task| task.progress(ctx.elapsed())).collect();
            ctx.send(self.env.driver(), Message::Heartbeat(executor, progress));
        }
        ctx.set_timer(self.env.config.heartbeat, Timer::Heartbeat(executor));
    }

    /// Ends the executor's process, and returns whether there was one.
    fn end_executor(&mut self, note: &'static str, ctx: &mut Context<'_>) -> bool {
        let Some(executor) = self.executor.take() else { return false };
        ctx.notable(|| Text::new(note));
        std::mem::take(&mut self.tasks).into_iter().for_each(|(_, mut task)| task.stop(ctx));
        (self.is_registered, self.locations) = (false, LocationCache::default());
        ctx.send(self.env.driver(), Message::Disconnected(executor));
        ctx.set_timer(self.env.config.executor_startup, Timer::LaunchExecutor);
        true
    }

    fn launch_task(&mut self, description: TaskDescription, ctx: &mut Context<'_>) {
        let version = (description.job, description.epoch);
        if version > self.locations.version {
            self.locations = LocationCache { version, sources: Map::new() };
        }
        let is_cache_usable = self.locations.version.0 == description.job;
        let sources = self.locations.sources.get(&description.stage).filter(|_| is_cache_usable).cloned();
        self.tasks.insert(description.id, Task::new(Arc::clone(&self.env), description, ctx));
        ctx.send(self.env.driver(), Message::TaskRunning(description.id));
        self.drive(description.id, ctx, |task, ctx| task.start(sources, ctx));
    }

    fn receive_locations(&mut self, id: TaskId, locations: Locations, ctx: &mut Context<'_>) {
        if let (Some(task), Locations::Complete { epoch, sources }) = (self.tasks.get(&id), &locations)
            && (task.description.job, *epoch) >= self.locations.version
        {
            self.locations.sources.insert(task.description.stage, Arc::clone(sources));
        }
        self.drive(id, ctx, |task, ctx| task.receive_locations(locations, ctx));
    }

    /// Passes an event to a task if it is still running, and does what the task needs next.
    fn drive(
        &mut self,
        id: TaskId,
        ctx: &mut Context<'_>,
        handle: impl FnOnce(&mut Task, &mut Context<'_>) -> Step,
    ) {
        let (Some(executor), Some(task)) = (self.executor, self.tasks.get_mut(&id)) else { return };
        let description = task.description;
        let end = match handle(task, ctx) {
            Step::Continue => return,
            Step::End(end) => end,
            Step::WriteMapOutput(rows) => {
                let file = MapFile { executor, task: description, rows };
                if ctx.write(Write::Shuffle(file.clone())).is_ok() {
                    self.files.add(file);
                    return ctx.sync(id);
                }
                TaskEnd::Exception
            }
        };
        task.stop(ctx);
        self.tasks.remove(&id);
        ctx.send(self.env.driver(), Message::StatusUpdate(executor, description, end));
    }
}

impl Role<Member> for Host {
    fn recall(&mut self, disk: &Disk) -> bool {
        self.files = disk.shuffle.clone();
        true
    }

    fn start(&mut self, _: &Disk, ctx: &mut Context<'_>) {
        if ctx.incarnation() == 0 {
            self.launch_executor(ctx);
        } else {
            ctx.set_timer(self.env.config.executor_startup, Timer::LaunchExecutor);
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        let current = self.executor;
        match message {
            Message::RegisteredExecutor(executor) if Some(executor) == current => self.is_registered = true,
            Message::StopExecutor(executor) if Some(executor) == current => {
                self.end_executor("spark-executor-stopped", ctx);
            }
            Message::LaunchTask(executor, task)
                if Some(executor) == current && !self.tasks.contains_key(&task.id) =>
            {
                self.launch_task(task, ctx);
            }
            Message::KillTask(id) => self.drive(id, ctx, |_, _| Step::End(TaskEnd::Killed)),
            Message::MapOutputStatuses(id, locations) => self.receive_locations(id, locations, ctx),
            Message::FetchShuffleBlocks { task, index, source } => {
                self.env.send(from, self.serve(task, index, &source), ctx)
            }
            Message::ChunkFetchSuccess { task, index, rows } => {
                self.drive(task, ctx, |task, ctx| task.receive_blocks(index, &rows, ctx));
            }
            Message::ChunkFetchFailure { task, index } => {
                self.drive(task, ctx, |task, ctx| task.handle_fetch_error(index, Task::give_up_fetch, ctx));
            }
            Message::ConnectionRefused { task, index } => {
                self.drive(task, ctx, |task, ctx| {
                    task.handle_fetch_error(index, Task::handle_failed_connect, ctx)
                });
            }
            Message::ExecutorLiveness(id, is_alive) => {
                self.drive(id, ctx, |task, ctx| task.receive_liveness(is_alive, ctx));
            }
            Message::CommitPermission(id, is_allowed) => {
                self.drive(id, ctx, |task, ctx| task.receive_permission(is_allowed, ctx));
            }
            Message::StoreReply(id, has_succeeded) => {
                self.drive(id, ctx, |task, ctx| task.receive_store_reply(has_succeeded, ctx));
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::LaunchExecutor => {
                ctx.note(|| Text::new("spark-executor-started"));
                self.launch_executor(ctx);
            }
            Timer::Register(executor) if Some(executor) == self.executor && !self.is_registered => {
                self.register(executor, ctx);
            }
            Timer::Heartbeat(executor) if Some(executor) == self.executor => {
                self.send_heartbeat(executor, ctx)
            }
            Timer::Processed(id, rows) => self.drive(id, ctx, |task, ctx| task.finish_batch(rows, ctx)),
            Timer::WaitExpired(id) => self.drive(id, ctx, Task::end_wait),
            _ => {}
        }
    }

    fn synced(&mut self, id: TaskId, ctx: &mut Context<'_>) {
        self.drive(id, ctx, |task, _| task.succeed());
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        if peer == self.env.driver() && self.is_registered {
            self.end_executor("spark-executor-orphaned", ctx);
        }
        for id in self.tasks.keys().copied().collect::<Vec<_>>() {
            self.drive(id, ctx, |task, ctx| task.lose_connection(peer, ctx));
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
        action.id == KILL_EXECUTOR && self.end_executor("spark-executor-killed", ctx)
    }

    fn digest(&self) -> u64 {
        let tasks: Vec<_> = self.tasks.values().map(|task| (task.description, task.wait)).collect();
        digest::hashed(&(self.executor, self.is_registered, self.files.len() as u64, tasks))
    }

    fn heap_bytes(&self) -> usize {
        // The disk has a second list of the files.
        2 * self.files.len() * size_of::<MapFile>() + self.tasks.values().map(Task::heap_bytes).sum::<usize>()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::host(self, status, detail)
    }
}
