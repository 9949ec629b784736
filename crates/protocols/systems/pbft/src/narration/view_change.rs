//! Explains how the backups notice a faulty primary, and how they replace it.
//!
//! A Byzantine replica runs as two *copies*, the original and its twin. Each has its own node number, but they share
//! one *identity*, `replica.me`, which is the original's node number. Lists of replicas hold identities.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::Text;

use super::Cluster;
use crate::replica::Replica;

impl Cluster<'_> {
    /// Explains why the primary is holding up requests, or returns `None` if it is making progress. `voting` lists
    /// the working replicas that have not left the current view.
    pub(super) fn primary_wait(&self, primary: u32, voting: &[u32]) -> Option<Reason> {
        let leads = |(node, replica): &(u32, &Replica)| {
            replica.me.0 == primary && self.context.can_sync(*node) && self.is_quorum(&self.working(*node))
        };
        let can_lead = voting.contains(&primary) && self.replicas.iter().any(leads);
        let wait = self.with_timers(Reason::blocking(Text::new("why-pbft-silent-primary")), voting);
        // Every request starts the backups' timers, so a primary that can lead is suspected only once they are half over.
        let overdue = wait.countdowns.iter().filter(|timer| timer.elapsed > timer.limit / 2).count();
        if can_lead && overdue <= self.quorums.faulty as usize {
            return None;
        }
        let cause = if self.context.can_sync(primary) { "silence" } else { "disk" };
        let unnoticed = || Reason::blocking(Text::new("why-pbft-unnoticed")).adjustable("resend_interval");
        // A request that already has a sequence number usually executes without the primary.
        let awaits_primary = |(_, replica): (u32, &Replica)| {
            replica.view_timer.is_some() && replica.waiting.iter().any(|request| !request.is_assigned)
        };
        let has_noticed =
            !wait.countdowns.is_empty() && (overdue > 0 || self.copies(voting).any(awaits_primary));
        let wait = if has_noticed { wait.adjustable("view_change_timeout") } else { unnoticed() };
        Some(wait.awaiting([primary]).with("cause", cause))
    }

    /// Describes a view change in progress. The `working` replicas form a quorum, but so many have left the current
    /// view that the rest do not. They wait for the new primary if their timers are running, or else for more replicas
    /// to support the new view.
    pub(super) fn view_change(&self, working: &[u32]) -> Reason {
        let view = self.copies(working).map(|(_, replica)| replica.log.view).max().unwrap_or(0);
        let supporters = self.identities(|node, replica| {
            working.contains(&replica.me.0) && self.context.is_running(node) && replica.log.view == view
        });
        let wait = self.with_timers(Reason::blocking(Text::new("why-pbft-new-view")), &supporters);
        if !wait.countdowns.is_empty() {
            return wait
                .awaiting([self.quorums.primary(view).0])
                .with("view", view)
                .adjustable("view_change_timeout");
        }
        let have = supporters.len().min(self.quorums.size as usize);
        let wait = Reason::blocking(Text::new("why-pbft-view-change")).by(supporters).with("view", view);
        wait.tally(have as u64, self.quorums.size.into())
    }

    /// Describes a view-change timeout within which not even a correct primary gets a request executed.
    pub(super) fn short_timeout(&self, working: &[u32]) -> Option<Reason> {
        let (timeout, quorum) =
            (self.replicas.first()?.1.config.view_change_timeout, self.quorums.size as usize);
        Some(
            self.context
                .late_quorum("why-pbft-late-votes", working, quorum, timeout)?
                .adjustable("view_change_timeout"),
        )
    }

    /// Adds the running view-change timers of these replicas. Twins are skipped, so that each replica counts once.
    fn with_timers(&self, mut wait: Reason, identities: &[u32]) -> Reason {
        for (node, replica) in self.copies(identities).filter(|(node, replica)| *node == replica.me.0) {
            if let Some(timer) = replica.view_timer {
                let elapsed = self.context.since(node, timer.deadline - timer.timeout);
                wait = wait.timer(node, elapsed, timer.timeout);
            }
        }
        wait
    }
}
