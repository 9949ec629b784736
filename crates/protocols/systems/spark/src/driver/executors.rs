//! Registers executors, and notices their loss by a closed connection or by missing heartbeats.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::Driver;
use crate::history::Event;
use crate::member::{Context, Timer};
use crate::message::{ExecutorId, Message, Progress};

#[derive(Clone, Copy, Debug)]
pub(crate) struct Executor {
    pub id: ExecutorId,
    /// One bit for each core that has no task.
    pub free_cores: u32,
    pub last_heartbeat: Nanos,
}

impl Driver {
    pub(super) fn is_registered(&self, id: ExecutorId) -> bool {
        self.executors[id.host.index()].is_some_and(|executor| executor.id == id)
    }

    pub(super) fn register(&mut self, id: ExecutorId, cores: u32, ctx: &mut Context<'_>) {
        if !self.is_registered(id) {
            // A host that has rebooted never closed the connection of its previous executor.
            self.remove_executor(id.host, Text::new("spark-executor-replaced"), ctx);
            let executor = Executor { id, free_cores: (1 << cores) - 1, last_heartbeat: ctx.elapsed() };
            self.executors[id.host.index()] = Some(executor);
            self.log(Event::ExecutorAdded(id.host), ctx);
            ctx.note(|| Text::new("spark-registers").with("host", id.host));
        }
        ctx.send(id.host, Message::RegisteredExecutor(id));
    }

    pub(super) fn record_heartbeat(&mut self, id: ExecutorId, progress: &[Progress], ctx: &mut Context<'_>) {
        let Some(executor) = self.executors[id.host.index()].as_mut().filter(|executor| executor.id == id)
        else {
            return ctx.send(id.host, Message::StopExecutor(id));
        };
        executor.last_heartbeat = ctx.elapsed();
        for report in progress {
            if let Some(task) = self.running.get_mut(&report.task) {
                task.rows_per_nano = f64::from(report.rows) / report.runtime.max(1) as f64;
            }
        }
    }

    pub(super) fn expire_dead_hosts(&mut self, ctx: &mut Context<'_>) {
        ctx.set_timer(self.env.config.timeout_interval, Timer::ExpireDeadHosts);
        for executor in self.executors.clone().into_iter().flatten() {
            let silence = ctx.elapsed() - executor.last_heartbeat;
            if silence > self.env.config.network_timeout {
                let reason = Text::new("spark-executor-timed-out").with("silence", Arg::Time(silence));
                self.remove_executor(executor.id.host, reason, ctx);
                ctx.send(executor.id.host, Message::StopExecutor(executor.id));
            }
        }
    }

    /// Gives up on a host's executor, if it has one. `reason` gets the argument `host`.
    pub(super) fn remove_executor(&mut self, host: NodeId, reason: Text, ctx: &mut Context<'_>) {
        let Some(Executor { id, .. }) = self.executors[host.index()].take() else { return };
        ctx.notable(|| reason.with("host", host));
        self.log(Event::ExecutorLost(host), ctx);
        let loses_files = !self.env.config.shuffle_service;
        if loses_files {
            self.requeue_finished_tasks(id);
        }
        self.fail_running_tasks(id, ctx);
        self.mark_executor_failed(id, self.job.epoch, loses_files, ctx);
    }
}
