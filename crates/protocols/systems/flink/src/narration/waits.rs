//! The job's waits: for the JobManager, for a restart, for a task, and for its input and output.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use super::{about_heartbeats, about_strategy};
use crate::job_manager::{Cause, JobState, Slot, SlotState};
use crate::params::Config;
use crate::process::Job;
use crate::topology::{JOB_MANAGER, OperatorKind, TaskId, node_of_slot, slot_of};

const MANAGER: u32 = JOB_MANAGER.0;
/// A task that is busy for this percentage of the time is a bottleneck.
const SATURATED: u8 = 90;

pub(super) struct Waits<'a> {
    context: &'a NarrationContext<'a>,
    job: Job<'a>,
    config: &'a Config,
}

impl<'a> Waits<'a> {
    pub(crate) fn new(context: &'a NarrationContext<'a>, job: Job<'a>) -> Self {
        Self { context, job, config: &job.manager.config }
    }

    pub(crate) fn all(&self) -> Vec<Reason> {
        let mut waits = Vec::from_iter(self.checkpoint_storage());
        waits.extend(match self.job.manager.state {
            JobState::Failed => {
                vec![about_strategy(Reason::blocking(Text::new("why-flink-no-restart")), self.config)]
            }
            _ if self.is_manager_silent() => vec![self.silent_manager()],
            JobState::Restarting => vec![self.restart_delay()],
            JobState::WaitingForSlots | JobState::Deploying => Vec::from_iter(self.slots()),
            JobState::Running => {
                let waits = [
                    self.silent_tasks(),
                    self.cut_channel(),
                    self.input().or_else(|| self.silent_partition()),
                    self.output(),
                    self.slow_task(),
                ];
                waits.into_iter().flatten().collect()
            }
        });
        waits.extend(self.other_faults());
        waits
    }

    fn node(&self, task: TaskId) -> u32 {
        self.config.node_of(task).0
    }

    fn slot_nodes(&self, is_included: impl Fn(u32, &Slot) -> bool) -> Vec<u32> {
        let slots =
            self.job.manager.slots.iter().enumerate().map(|(index, slot)| (node_of_slot(index).0, slot));
        slots.filter(|(node, slot)| is_included(*node, slot)).map(|(node, _)| node).collect()
    }

    fn answers(&self, node: u32) -> bool {
        self.context.are_connected(MANAGER, node)
    }

    /// Returns whether the JobManager is not running, or is cut off from tasks that all are.
    fn is_manager_silent(&self) -> bool {
        let is_cut_off = |task| self.context.is_running(self.node(task)) && !self.answers(self.node(task));
        !self.context.is_running(MANAGER) || self.config.tasks().all(is_cut_off)
    }

    /// Creates a wait that prevents checkpoints. It stops all output if the sinks need them, or if no source can go on.
    fn wait(&self, id: &'static str) -> Reason {
        let can_emit = |source| {
            self.context.is_running(self.node(source))
                && self.job.task(source).is_some_and(|it| it.outputs.room() > 0)
        };
        let sink = if self.config.is_transactional() { "transactional" } else { "plain" };
        let wait = Reason::blocking(Text::new(id).with("sink", sink));
        if self.config.is_transactional() || !self.config.tasks_of(OperatorKind::Source).any(can_emit) {
            wait
        } else {
            wait.at_most_degrading()
        }
    }

    fn silent_manager(&self) -> Reason {
        let is_running =
            |it: &TaskId| self.context.is_running(self.node(*it)) && self.job.task(*it).is_some();
        let running = self.config.tasks().filter(is_running);
        let wait = running.fold(self.wait("why-flink-manager-silent"), |wait, task| {
            let elapsed = self.context.since(self.node(task), *self.job.task_manager(task).last_heartbeat);
            wait.timer(self.node(task), elapsed, self.config.heartbeat_timeout)
        });
        if wait.countdowns.is_empty() {
            Reason::blocking(Text::new("why-flink-no-manager")).awaiting([MANAGER])
        } else {
            about_heartbeats(wait.awaiting([MANAGER]))
        }
    }

    fn restart_delay(&self) -> Reason {
        let (start, delay) = *self.job.manager.restart_delay;
        let wait = match *self.job.manager.last_failure {
            Some((Cause::Task(node), _)) => {
                Reason::blocking(Text::new("why-flink-task-delay")).awaiting([node.0])
            }
            _ => Reason::blocking(Text::new("why-flink-checkpoint-delay")),
        };
        let wait = wait.setting("restart_strategy").vary("restart_delay");
        wait.timer(MANAGER, self.context.since(MANAGER, start), delay)
    }

    /// Returns the wait for the TaskManagers that are not ready, except during an undisturbed first deployment.
    fn slots(&self) -> Option<Reason> {
        let manager = self.job.manager;
        let ready = if manager.state == JobState::Deploying { SlotState::Running } else { SlotState::Free };
        let missing = self.slot_nodes(|_, slot| !slot.is_alive || slot.state != ready);
        let is_first_start = manager.attempt <= 1 && manager.restarts == 0;
        if missing.is_empty() || is_first_start && missing.iter().all(|node| self.answers(*node)) {
            return None;
        }
        let all = manager.slots.len() as u64;
        let wait = Reason::blocking(Text::new("why-flink-slots"))
            .by([MANAGER])
            .tally(all - missing.len() as u64, all);
        Some(wait.awaiting(missing).adjustable("heartbeat_interval"))
    }

    /// Returns the JobManager's wait for the heartbeats of a task that it still believes to be running.
    fn silent_tasks(&self) -> Option<Reason> {
        let silent = self.slot_nodes(|node, _| !self.answers(node));
        let slot = |node: &u32| &self.job.manager.slots[slot_of(NodeId(*node))];
        let refuses = |node: &&u32| {
            self.context.refuses_connections(**node) && !self.context.core.is_cut(JOB_MANAGER, NodeId(**node))
        };
        if let Some(node) = silent.iter().find(refuses).filter(|_| self.config.heartbeat_failures > 0) {
            let wait = self.wait("why-flink-refused").by([MANAGER]).awaiting([*node]);
            let wait = wait.tally(slot(node).failed_heartbeats.into(), self.config.heartbeat_failures.into());
            return Some(wait.adjustable("heartbeat_interval"));
        }
        let elapsed = self.context.since(MANAGER, silent.iter().map(|node| *slot(node).last_report).min()?);
        let wait = self.wait("why-flink-heartbeat").timer(MANAGER, elapsed, self.config.heartbeat_timeout);
        Some(about_heartbeats(wait.awaiting(silent)))
    }

    fn cut_channel(&self) -> Option<Reason> {
        let mut channels =
            self.config.tasks().flat_map(|from| self.config.downstream(from).map(move |to| (from, to)));
        let (from, to) = channels.find_map(|(from, to)| {
            let (from, to) = (self.node(from), self.node(to));
            (self.answers(from) && self.answers(to) && !self.context.are_connected(from, to))
                .then_some((from, to))
        })?;
        Some(self.wait("why-flink-channel").by([from]).awaiting([to]))
    }

    /// Returns an operator's tasks that answer the JobManager, but that `is_served` rejects, unless there are none.
    fn unserved(&self, operator: OperatorKind, is_served: impl Fn(u32) -> bool) -> Option<Vec<u32>> {
        let nodes = self.config.tasks_of(operator).map(|task| self.node(task));
        Some(Vec::from_iter(nodes.filter(|node| self.answers(*node) && !is_served(*node))))
            .filter(|it| !it.is_empty())
    }

    fn input(&self) -> Option<Reason> {
        let log = self.job.log().map(|_| self.config.log().0)?;
        let sources =
            self.unserved(OperatorKind::Source, |source| self.context.are_connected(source, log))?;
        let holds_watermark = self.config.has_windows() && self.config.idle_timeout == 0;
        let wait = Reason::blocking(Text::new("why-flink-input")).awaiting([log]);
        Some(if sources.len() == self.config.sources as usize {
            wait.by(sources)
        } else if holds_watermark {
            let wait = Reason::blocking(Text::new("why-flink-watermark")).awaiting([log]);
            wait.by(sources).adjustable("idle_timeout")
        } else {
            wait.by(sources).at_most_degrading()
        })
    }

    /// Returns the wait for a partition that has held back the watermark for a whole window.
    fn silent_partition(&self) -> Option<Reason> {
        let (node, split) = self.config.tasks_of(OperatorKind::Source).find_map(|task| {
            let split = self.job.task(task)?.operator.as_source()?.quietest_split()?;
            (split.silence >= self.config.window).then(|| (self.node(task), split))
        })?;
        let text = Text::new("why-flink-silent-partition").with("partition", split.state.partition + 1);
        let wait = Reason::blocking(text.with("time", Arg::Time(split.silence))).by([node]);
        Some(wait.adjustable("idle_timeout"))
    }

    fn output(&self) -> Option<Reason> {
        let store = self.job.ledger().map(|_| self.config.store().0)?;
        let can_write = |sink| self.context.are_connected(sink, store) && self.context.can_sync(store);
        let sinks = self.unserved(OperatorKind::Sink, can_write)?;
        let id = "why-flink-output";
        let wait = if sinks.len() == self.config.sinks as usize {
            Reason::blocking(Text::new(id))
        } else {
            self.wait(id)
        };
        Some(wait.by(sinks).awaiting([store]))
    }

    /// Says whether the busiest of the slowed tasks still keeps up with its input.
    fn slow_task(&self) -> Option<Reason> {
        let slowed = self.config.tasks().filter(|task| self.context.is_slow(self.node(*task)));
        let loads = slowed.filter_map(|task| {
            let node = self.node(task);
            Some((self.job.task(task)?.meter.percentages(self.context.status(node).elapsed)[0], node))
        });
        let (busy, node) = loads.max()?;
        let reason = if busy >= SATURATED {
            let parallelism = match self.config.task_on(NodeId(node)).operator {
                OperatorKind::Source => "sources",
                OperatorKind::Counter => "counters",
                OperatorKind::Sink => "sinks",
            };
            Reason::degrading(Text::new("why-flink-bottleneck")).vary(parallelism).vary("unaligned")
        } else {
            Reason::tolerated(Text::new("why-flink-headroom"))
        };
        Some(reason.by([node]).with("percent", u32::from(busy)))
    }

    fn checkpoint_storage(&self) -> Option<Reason> {
        let is_needed = self.config.has_checkpoints() && self.job.manager.state != JobState::Failed;
        if !is_needed || !self.context.is_running(MANAGER) || self.context.can_sync(MANAGER) {
            return None;
        }
        let wait = if self.context.core.nodes[MANAGER as usize].is_disk_full {
            self.wait("why-flink-storage-full").adjustable("tolerable_failures")
        } else {
            self.wait("why-flink-storage-stalled")
        };
        Some(wait.by([MANAGER]))
    }

    /// Returns how far a node's clock is from the true time, unless it is right.
    fn clock_error(&self, node: u32) -> Option<Nanos> {
        Some(self.context.status(node).clock.abs_diff(self.context.now()))
            .filter(|error| *error >= MILLISECOND)
    }

    /// Describes the faults on clocks, disks and processors that the job depends on little or not at all.
    fn other_faults(&self) -> Vec<Reason> {
        let (context, log, store) = (self.context, self.config.log().0, self.config.store().0);
        let nodes = |is_included: &dyn Fn(u32) -> bool| {
            Vec::from_iter((0..self.job.nodes.len() as u32).filter(|node| is_included(*node)))
        };
        let uses_disk = |node| node == store || node == MANAGER && self.config.has_checkpoints();
        let cases = [
            ("why-flink-no-disk", nodes(&|node| !context.can_sync(node) && !uses_disk(node))),
            (
                "why-flink-no-work",
                nodes(&|node| [MANAGER, log, store].contains(&node) && context.has_slow_fault(node)),
            ),
            ("why-flink-clock", nodes(&|node| node != log && self.clock_error(node).is_some())),
        ];
        let cases = cases.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        let log_clock = self.job.log().and_then(|_| self.clock_error(log)).map(|error| {
            Reason::tolerated(Text::new("why-flink-log-clock").with("error", Arg::Time(error))).by([log])
        });
        let others = cases.map(|(id, nodes)| Reason::tolerated(Text::new(id)).by(nodes));
        log_clock.into_iter().chain(others).collect()
    }
}
