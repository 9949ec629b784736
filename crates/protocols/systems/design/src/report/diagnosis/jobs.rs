//! Follows the restarts and checkpoints of a stream processor's job, to tell a job that fails from one that is slow.

use netsplit_sim::time::Nanos;

use super::Cause;
use super::suspects::Suspects;
use super::symptoms::RECOVERY;
use crate::report::Run;

/// The setting that makes a job fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FailureReason {
    /// Its output topic refuses its transaction timeout.
    TransactionRefused,
    /// Its transactions time out before a checkpoint commits them.
    TransactionExpired,
    CheckpointExpired,
    HeartbeatExpired,
}

/// The past of a job. Failures during an outage of the job or of its topics are left out, because that explains them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct JobMemory {
    /// Its counters of restarts, completed checkpoints and failed checkpoints at the latest mark.
    counters: [u64; 3],
    has_failed: bool,
    /// The number of restarts since it last ran without trouble.
    pub restarts: u64,
    restarted_at: Nanos,
    /// No checkpoint has completed since the latest of those restarts.
    awaits_checkpoint: bool,
    /// A checkpoint has failed since the last one that completed.
    has_failed_checkpoint: bool,
    /// The reason for its latest failure, if it is known.
    pub reason: Option<FailureReason>,
}

impl Run<'_> {
    /// Brings a job's memory up to date. `suspects` are its own outages.
    pub(super) fn remember_job(&self, job: usize, suspects: &Suspects, memory: &mut JobMemory) {
        let (spec, metrics, now) = (&self.design().parts[job], self.metrics(job), self.now());
        let counters =
            ["job_restarts", "completed_checkpoints", "failed_checkpoints"].map(|id| metrics.count(id));
        let [restarts, completed, failed] =
            [0, 1, 2].map(|at| counters[at].saturating_sub(memory.counters[at]));
        let has_failed = self.has_job_failed(job);
        let has_outage = !suspects.list.is_empty()
            || spec
                .dependencies()
                .any(|topic| self.suspects(topic).list.iter().any(|suspect| !suspect.is_minor));
        if completed > 0 {
            (memory.awaits_checkpoint, memory.has_failed_checkpoint) = (false, false);
        }
        memory.has_failed_checkpoint |= failed > 0 && !has_outage;
        if restarts > 0 || (has_failed && !memory.has_failed) {
            memory.reason = self.failure_reason(job, failed > 0).filter(|_| !has_outage);
        }
        if restarts > 0 && !has_outage {
            memory.restarts += restarts;
            memory.restarted_at = now;
            memory.awaits_checkpoint = spec.settings.duration("checkpoint_interval") > 0;
        }
        if now > memory.restarted_at + RECOVERY && !memory.awaits_checkpoint {
            memory.restarts = 0;
        }
        (memory.counters, memory.has_failed) = (counters, has_failed);
    }

    fn failure_reason(&self, job: usize, has_checkpoint_failed: bool) -> Option<FailureReason> {
        let spec = &self.design().parts[job];
        let transaction = self.transaction_timeouts(job).zip(spec.transaction_length());
        match transaction {
            Some(((timeout, limit), _)) if timeout > limit => Some(FailureReason::TransactionRefused),
            _ if has_checkpoint_failed => Some(FailureReason::CheckpointExpired),
            _ if spec.settings.duration("heartbeat_timeout")
                <= spec.settings.duration("heartbeat_interval") =>
            {
                Some(FailureReason::HeartbeatExpired)
            }
            Some(((timeout, _), length)) if timeout <= length + spec.settings.duration("snapshot_time") => {
                Some(FailureReason::TransactionExpired)
            }
            _ => None,
        }
    }

    /// Returns the transaction timeout that a job asks for, and the longest one that its output topic accepts.
    pub(crate) fn transaction_timeouts(&self, job: usize) -> Option<(Nanos, Nanos)> {
        let spec = &self.design().parts[job];
        let topic = &self.design().parts[spec.writes_to?].settings;
        let timeout = spec.own_transaction_timeout().unwrap_or(topic.duration("transaction"));
        Some((timeout, topic.duration("transaction_max")))
    }

    /// Returns the trouble that a job has had recently, other than an outage or too much input.
    pub(super) fn job_trouble(&self, job: usize) -> Option<Cause> {
        let memory = &self.ledger().observer.parts[job].job;
        let never_commits = self.design().commits_results(job)
            && (memory.has_failed_checkpoint || self.design().parts[job].transaction_length() == Some(0));
        if memory.restarts > 0 {
            Some(Cause::JobRestarts)
        } else {
            never_commits.then_some(Cause::NoCheckpoint)
        }
    }

    /// Returns true if that trouble still holds up the job's results.
    pub(super) fn is_job_stalled(&self, job: usize) -> bool {
        let memory = &self.ledger().observer.parts[job].job;
        let is_recent = self.now() <= memory.restarted_at + RECOVERY;
        match self.job_trouble(job) {
            Some(Cause::JobRestarts) => {
                memory.awaits_checkpoint && (is_recent || self.design().commits_results(job))
            }
            trouble => trouble.is_some(),
        }
    }
}
