//! Explains the renewal, the expiry and the handover of the lease.

use netsplit_parts::narration::{Reason, ReasonKind};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::{Service, about_fencing};
use crate::lock::Lock;
use crate::worker::Worker;
use crate::{Guard, Node};

impl Service<'_> {
    /// Explains what the holder or the other workers are waiting for, and then the state of the lock service's log.
    pub(super) fn lease_waits(&self) -> Vec<Reason> {
        let holder = self.holder();
        let mut waits = Vec::from_iter(self.short_timeout().or_else(|| match holder {
            Some((node, worker)) => self.holder_wait(node, worker),
            None => self.leader().map(|(node, lock)| self.vacancy(node, lock)),
        }));
        let shortfall = self.log.quorum().shortfall("why-leases-no-majority", "why-leases-no-disks");
        for mut wait in shortfall.map_or_else(|| self.log.waits(&[]), |wait| vec![wait]) {
            // Requests do not go through the lock service, so it matters only when no worker holds the lease.
            if holder.is_some() || wait.kind == ReasonKind::Degrading {
                wait.kind = ReasonKind::Tolerated;
            }
            waits.push(wait);
        }
        waits
    }

    /// Explains what keeps the holder from serving clients or from renewing its lease.
    fn holder_wait(&self, node: u32, worker: &Worker) -> Option<Reason> {
        let context = self.context;
        let clients = context.clients::<Node>();
        let is_reached = clients.is_empty() || clients.iter().any(|(it, _)| context.are_connected(*it, node));
        let is_useful = is_reached && context.are_connected(node, self.store);
        let leader = self.leader();
        let can_renew = leader.is_some_and(|(leader, _)| context.are_connected(node, leader));
        let now = worker.lease_clock(&context.status(node));
        match leader {
            Some((leader, lock)) if !can_renew && !is_useful => Some(self.expiry(leader, lock, node)),
            _ if !can_renew => Some(self.unrenewed(node, now.saturating_sub(worker.lease_start))),
            _ if !context.are_connected(node, self.store) => {
                let wait = Reason::blocking(Text::new("why-leases-holder-without-store"));
                // If no worker reaches the store, that is the better explanation.
                self.reaches_a_worker(self.store).then(|| wait.by([node]).awaiting([self.store]))
            }
            _ if !is_reached && clients.iter().any(|(it, _)| self.reaches_a_worker(*it)) => {
                Some(Reason::blocking(Text::new("why-leases-holder-without-clients")).by([node]))
            }
            _ if now < worker.lease_start => Some(
                Reason::degrading(Text::new("why-leases-clock-went-back")).by([node]).adjustable("clock"),
            ),
            _ => context
                .is_slow(node)
                .then(|| Reason::degrading(Text::new("why-leases-slow-holder")).by([node])),
        }
    }

    /// Describes a holder whose last renewal is `age` old, and that cannot get another.
    fn unrenewed(&self, node: u32, age: Nanos) -> Reason {
        if self.config.guard == Guard::None {
            return about_fencing(Reason::degrading(Text::new("why-leases-unchecked")).by([node]));
        }
        let wait = Reason::tolerated(Text::new("why-leases-unrenewed")).timer(node, age, self.config.ttl);
        wait.adjustable("ttl")
    }

    /// Describes a timeout that keeps even the nearest worker from starting to serve, while none does.
    fn short_timeout(&self) -> Option<Reason> {
        if self.holder().is_some_and(|(_, worker)| worker.document.is_some()) {
            return None;
        }
        let context = self.context;
        let (leader, _) = self.leader()?;
        let late = |id, server, timeout| {
            let workers = self
                .workers
                .iter()
                .map(|(node, _)| *node)
                .filter(|node| context.are_connected(*node, server));
            context.late_reply(
                id,
                workers.min_by_key(|node| context.round_trip(*node, server))?,
                server,
                timeout,
            )
        };
        let load =
            late("why-leases-late-load", self.store, self.config.poll).map(|wait| wait.adjustable("poll"));
        let grant = || Some(late("why-leases-short-lease", leader, self.config.ttl)?.adjustable("ttl"));
        Some(load.or_else(grant)?.vary_together(["poll", "ttl"]))
    }

    /// Explains why no worker serves clients, although the lock service works.
    fn vacancy(&self, leader: u32, lock: &Lock) -> Reason {
        let Some((holder, request_id)) = lock.holder else {
            if !self.reaches_a_worker(leader) {
                return Reason::blocking(Text::new("why-leases-no-workers")).by([leader]);
            }
            return Reason::blocking(Text::new("why-leases-free")).adjustable("poll");
        };
        let is_asking =
            self.workers.iter().any(|(node, worker)| *node == holder.0 && worker.awaits(request_id));
        if is_asking && self.context.are_connected(leader, holder.0) {
            return Reason::blocking(Text::new("why-leases-handover")).by([holder.0]).awaiting([leader]);
        }
        self.expiry(leader, lock, holder.0)
    }

    fn expiry(&self, leader: u32, lock: &Lock, holder: u32) -> Reason {
        let elapsed = self.context.since(leader, *lock.expiry_started);
        if elapsed >= self.config.ttl {
            return Reason::blocking(Text::new("why-leases-expired")).by([leader]).awaiting([holder]);
        }
        let id = if self.context.are_connected(leader, holder) {
            "why-leases-abandoned"
        } else {
            "why-leases-expiry"
        };
        Reason::blocking(Text::new(id))
            .timer(leader, elapsed, self.config.ttl)
            .awaiting([holder])
            .adjustable("ttl")
    }
}
