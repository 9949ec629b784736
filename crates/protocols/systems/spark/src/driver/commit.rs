//! The output commit coordinator, which lets one attempt per partition commit, and the commit of the whole job.

use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::{Driver, JobState};
use crate::member::{Context, Timer};
use crate::message::{JobId, Message, TaskDescription};

impl Driver {
    /// Authorizes the first attempt that asks, unless the driver has already given up on it.
    pub(super) fn decide_commit(&mut self, host: NodeId, task: TaskDescription, ctx: &mut Context<'_>) {
        let is_allowed = self.job.is_running(task.job)
            && self.running.contains_key(&task.id)
            && *self.job.committers.get_or_insert_with(task.partition, || task.id) == task.id;
        let note = if is_allowed { "spark-allows-commit" } else { "spark-denies-commit" };
        ctx.note(|| self.task_text(note, &task, host));
        ctx.send(host, Message::CommitPermission(task.id, is_allowed));
    }

    /// Lets another attempt commit if the authorized one has failed.
    pub(super) fn release_commit(&mut self, task: &TaskDescription) {
        if self.job.committers.get(&task.partition) == Some(&task.id) {
            self.job.committers.remove(&task.partition);
        }
    }

    pub(super) fn commit_job(&mut self, ctx: &mut Context<'_>) {
        self.job.state = JobState::Committing;
        self.kill_tasks(|_| true, ctx);
        self.env.send(self.env.store(), Message::CommitJob(self.job.id), ctx);
        ctx.set_timer(self.env.config.network_timeout, Timer::JobCommitTimeout(self.job.id));
    }

    pub(super) fn end_job_commit(&mut self, job: JobId, has_succeeded: bool, ctx: &mut Context<'_>) {
        if (job, JobState::Committing) != (self.job.id, self.job.state) {
            return;
        }
        if has_succeeded {
            self.finish_job(ctx);
        } else {
            self.abort_job(Text::new("spark-aborts-commit"), ctx);
        }
    }
}
