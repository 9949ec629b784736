//! Summarizes a backend's requests for the scene.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use super::{Backend, Job, Stage};

/// The requests at a backend or at the database.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::system) struct Jobs {
    pub running: u64,
    pub queued: u64,
    /// The running requests that nobody is waiting for anymore.
    pub running_abandoned: u64,
    /// The queued requests that nobody is waiting for anymore.
    pub queued_abandoned: u64,
    /// The running requests that are waiting for the database.
    pub blocked: u64,
    /// The time since the oldest running request arrived.
    pub oldest: Nanos,
    /// The error responses in the last second.
    pub recent_errors: u64,
}

impl Jobs {
    pub(in crate::system) fn total(&self) -> u64 {
        self.running + self.queued
    }

    pub(in crate::system) fn abandoned(&self) -> u64 {
        self.running_abandoned + self.queued_abandoned
    }
}

impl Backend {
    /// Counts the requests at elapsed time `now`. `is_awaited` tells whether a sender still needs the response
    /// for a ticket.
    pub(in crate::system) fn jobs(&self, now: Nanos, is_awaited: &dyn Fn(NodeId, u64) -> bool) -> Jobs {
        let is_abandoned = |job: &Job| !job.is_probe && !is_awaited(job.from, job.work.ticket);
        let mut jobs = Jobs {
            running: u64::from(self.running.len()),
            queued: self.queue.len() as u64,
            // Requests time out oldest first, so there is no need to scan a long queue.
            queued_abandoned: self.queue.partition_point(is_abandoned) as u64,
            recent_errors: self.recent_errors.last_second(now),
            ..Jobs::default()
        };
        for (_, running) in self.running.iter() {
            jobs.running_abandoned += u64::from(is_abandoned(&running.job));
            jobs.blocked += u64::from(matches!(running.stage, Stage::AwaitingDependency));
            jobs.oldest = jobs.oldest.max(now.saturating_sub(running.job.arrived));
        }
        jobs
    }

    /// Returns the sender and the ticket of the request that caused this database query.
    pub(in crate::system) fn origin_of_query(&self, query: u64) -> Option<(NodeId, u64)> {
        let job = &self.running.get(query)?.job;
        Some((job.from, job.work.ticket))
    }

    /// Returns whether this database query belongs to a deep health check.
    pub(in crate::system) fn is_probe(&self, query: u64) -> bool {
        self.running.get(query).is_some_and(|running| running.job.is_probe)
    }
}
