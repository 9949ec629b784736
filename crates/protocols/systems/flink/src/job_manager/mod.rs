//! The JobManager: deploys the tasks, and restarts all of them when one fails.
//!
//! `slots` tracks the TaskManagers, `checkpoints` is the checkpoint coordinator, and `restarts` has the restart
//! strategies. The JobManager's disk stands for the checkpoint storage and the high-availability store.

mod checkpoints;
mod restarts;
mod slots;

use std::sync::Arc;

use netsplit_sim::draw::Purpose;
use netsplit_sim::node::TimerId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::{NodeId, digest};

pub(crate) use self::checkpoints::{Checkpoint, CheckpointStatus, Checkpoints};
use self::restarts::Failures;
pub(crate) use self::slots::{Slot, SlotState};
use crate::message::{Attempt, Message};
use crate::params::Config;
use crate::process::{self, Context, Disk, Write, persist};
use crate::topology::{node_of_slot, slot_of};

pub(crate) const SUBMIT_JOB: &str = "submit_job";
const JITTER: Purpose = Purpose::named("flink.jitter");
/// The ticket of a sync that nothing waits for. Other tickets are the ids of checkpoints.
const NO_TICKET: u64 = 0;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    Heartbeat,
    /// The TaskManager of this slot has not answered.
    HeartbeatTimeout(usize),
    RestartDelay(Attempt),
    SlotTimeout,
    CheckpointInterval(Attempt),
    CheckpointTimeout(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum JobState {
    /// The job starts as soon as every TaskManager is registered and free.
    WaitingForSlots,
    Deploying,
    Running,
    /// The restart delay is running.
    Restarting,
    /// The restart strategy has given up.
    Failed,
}

/// Why the job has failed over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The task on this node has failed, or cannot be reached.
    Task(NodeId),
    Checkpoint,
}

#[derive(Clone, Debug)]
pub(crate) struct JobManager {
    pub config: Arc<Config>,
    pub state: JobState,
    pub attempt: Attempt,
    /// One for each task.
    pub slots: Vec<Slot>,
    pub checkpoints: Checkpoints,
    failures: Failures,
    /// Runs while the job waits for slots.
    slot_timeout: Option<TimerId>,
    pub restarts: u32,
    /// The cause of the latest outage, and when it began, on the monotonic clock.
    pub last_failure: DisplayOnly<Option<(Cause, Nanos)>>,
    /// When the latest restart delay began, on the monotonic clock, and its length.
    pub restart_delay: DisplayOnly<(Nanos, Nanos)>,
}

impl JobManager {
    pub(crate) fn new(config: &Arc<Config>) -> Self {
        Self {
            config: Arc::clone(config),
            state: JobState::WaitingForSlots,
            attempt: 0,
            slots: config.tasks().map(|_| Slot::default()).collect(),
            checkpoints: Checkpoints::default(),
            failures: Failures::default(),
            slot_timeout: None,
            restarts: 0,
            last_failure: DisplayOnly::new(None),
            restart_delay: DisplayOnly::new((0, 0)),
        }
    }

    pub(crate) fn recall(&mut self, disk: &Disk) {
        self.checkpoints = Checkpoints::restored(disk.checkpoint.clone());
        if disk.has_job_failed {
            self.state = JobState::Failed;
        }
    }

    pub(crate) fn start(&mut self, ctx: &mut Context<'_>) {
        self.attempt = u64::from(ctx.incarnation()) << 32;
        if self.state != JobState::Failed {
            self.request_slots(ctx);
        }
        self.send_heartbeats(ctx);
    }

    pub(crate) fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::RegisterTaskManager(report)
            | Message::HeartbeatResponse(report)
            | Message::UpdateTaskExecutionState(report) => self.handle_report(slot_of(from), report, ctx),
            Message::AcknowledgeCheckpoint { attempt, checkpoint, snapshot } if attempt == self.attempt => {
                self.handle_ack(slot_of(from), checkpoint, snapshot, ctx);
            }
            _ => {}
        }
        self.schedule(ctx);
    }

    pub(crate) fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Heartbeat => self.send_heartbeats(ctx),
            Timer::HeartbeatTimeout(slot) => self.lose_slot(slot, "flink-heartbeat-timeout", ctx),
            Timer::RestartDelay(attempt) if attempt == self.attempt && self.state == JobState::Restarting => {
                self.request_slots(ctx);
            }
            Timer::SlotTimeout => self.expire_slot_request(ctx),
            Timer::CheckpointInterval(attempt)
                if attempt == self.attempt && self.state == JobState::Running =>
            {
                set_timer(self.config.checkpoint_interval, timer, ctx);
                self.request_checkpoint(ctx);
            }
            Timer::CheckpointTimeout(checkpoint) => self.expire_checkpoint(checkpoint, ctx),
            Timer::RestartDelay(_) | Timer::CheckpointInterval(_) => {}
        }
        self.schedule(ctx);
    }

    fn request_slots(&mut self, ctx: &mut Context<'_>) {
        self.state = JobState::WaitingForSlots;
        self.slot_timeout = Some(set_timer(self.config.slot_timeout, Timer::SlotTimeout, ctx));
    }

    /// Deploys the job, or declares it running, if its slots are ready for that.
    fn schedule(&mut self, ctx: &mut Context<'_>) {
        let all_are = |state: SlotState| self.slots.iter().all(|slot| slot.is_alive && slot.state == state);
        match self.state {
            // A checkpoint that reaches the disk after a restart from an older one would refer to aborted transactions.
            JobState::WaitingForSlots if all_are(SlotState::Free) && !self.checkpoints.is_storing() => {
                self.deploy(ctx)
            }
            JobState::Deploying if all_are(SlotState::Running) => {
                self.state = JobState::Running;
                ctx.note(|| Text::new("flink-job-runs").with("attempt", self.attempt));
                if self.config.has_checkpoints() {
                    set_timer(self.config.checkpoint_interval, Timer::CheckpointInterval(self.attempt), ctx);
                }
            }
            _ => {}
        }
    }

    fn deploy(&mut self, ctx: &mut Context<'_>) {
        if let Some(timer) = self.slot_timeout.take() {
            ctx.cancel(timer);
        }
        // This call fails at once, so the other tasks are canceled before they have processed anything.
        if let Some(dead) = (0..self.slots.len()).map(node_of_slot).find(|node| ctx.is_refused_by(*node)) {
            ctx.notable(|| Text::new("flink-deploy-fails").with("task", dead));
            return self.fail_over(Cause::Task(dead), ctx);
        }
        self.attempt += 1;
        self.state = JobState::Deploying;
        match &self.checkpoints.last_completed {
            Some(checkpoint) => ctx.notable(|| Text::new("flink-restores").with("checkpoint", checkpoint.id)),
            None => ctx.note(|| Text::new("flink-deploys").with("attempt", self.attempt)),
        }
        for slot in 0..self.slots.len() {
            self.slots[slot].state = SlotState::Deploying;
            self.submit_task(slot, ctx);
        }
    }

    fn submit_task(&self, slot: usize, ctx: &mut Context<'_>) {
        let checkpoint = self.checkpoints.last_completed.as_ref();
        let restored =
            checkpoint.and_then(|checkpoint| Some((checkpoint.id, Arc::clone(checkpoint.snapshot(slot)?))));
        let (attempt, incarnation) = (self.attempt, self.slots[slot].incarnation);
        ctx.send(node_of_slot(slot), Message::SubmitTask { attempt, incarnation, restored });
    }

    /// Cancels all tasks, and asks the restart strategy what comes next.
    fn fail_over(&mut self, cause: Cause, ctx: &mut Context<'_>) {
        let is_same_outage = self.state == JobState::WaitingForSlots
            && self.last_failure.is_some_and(|(previous, _)| previous == cause);
        if !is_same_outage {
            *self.last_failure = Some((cause, ctx.elapsed()));
        }
        self.checkpoints.abort();
        for (index, slot) in
            self.slots.iter_mut().enumerate().filter(|(_, slot)| slot.state != SlotState::Free)
        {
            slot.state = SlotState::Canceling;
            ctx.send(node_of_slot(index), Message::CancelTask(self.attempt));
        }
        let jitter = ctx.draw(JITTER, self.restarts.into());
        match self.failures.restart_delay(&self.config, ctx.elapsed(), jitter) {
            Some(delay) => {
                self.state = JobState::Restarting;
                self.restarts += 1;
                *self.restart_delay = (ctx.elapsed(), delay);
                set_timer(delay, Timer::RestartDelay(self.attempt), ctx);
                ctx.notable(|| Text::new("flink-restarts").with("delay", Arg::Time(delay)));
            }
            None => {
                self.state = JobState::Failed;
                persist(Write::HasJobFailed(true), NO_TICKET, ctx);
                ctx.notable(|| Text::new("flink-job-fails"));
            }
        }
    }

    /// Submits a failed job again, from its last completed checkpoint. Returns false if the job has not failed.
    pub(crate) fn submit_again(&mut self, ctx: &mut Context<'_>) -> bool {
        if self.state != JobState::Failed {
            return false;
        }
        self.request_slots(ctx);
        self.failures = Failures::default();
        persist(Write::HasJobFailed(false), NO_TICKET, ctx);
        self.schedule(ctx);
        true
    }

    pub(crate) fn digest(&self) -> u64 {
        let slots: Vec<_> =
            self.slots.iter().map(|slot| (slot.state, slot.is_alive, slot.incarnation)).collect();
        digest::hashed(&(self.state, self.attempt, slots, &self.checkpoints, &self.failures))
    }
}

fn set_timer(delay: Nanos, timer: Timer, ctx: &mut Context<'_>) -> TimerId {
    ctx.set_timer(delay, process::Timer::JobManager(timer))
}
