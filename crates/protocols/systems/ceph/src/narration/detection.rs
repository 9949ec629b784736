//! The faults that the OSD map does not reflect, and what it takes for the monitors to notice them.

use netsplit_parts::narration::Reason;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::{Snapshot, vary_timeouts};
use crate::monitor::{MIN_DOWN_REPORTERS, MIN_UP_PERCENT};

impl Snapshot<'_, '_> {
    /// Describes the OSDs that are marked up although they cannot do their work.
    pub(super) fn unreported_faults(&self) -> Vec<Reason> {
        let (context, monitor) = (self.context, self.plan.monitor.0);
        let reporters = self.up_osds(|osd| context.can_reach(osd, monitor));
        let is_cut_off = reporters.is_empty() && !self.up_osds(|osd| context.is_running(osd)).is_empty();
        if !context.is_running(monitor)
            || is_cut_off
            || !self.monitor.has_store()
            || !context.can_sync(monitor)
        {
            return vec![self.no_monitors()];
        }
        let is_silent = |osd: u32| {
            let mut hosts =
                reporters.iter().filter(|it| !context.are_connected(**it, osd)).map(|it| self.host(*it));
            let is_reported = hosts.next().is_some_and(|first| hosts.any(|host| host != first));
            !context.is_running(osd) || self.is_hung(osd) || is_reported
        };
        let silent = self.up_osds(is_silent);
        let waits =
            [self.silence(&silent, &reporters), self.disks(&silent), self.cut_link(&silent), self.slowness()];
        waits.into_iter().flatten().collect()
    }

    fn host(&self, osd: u32) -> u32 {
        self.plan.hosts[osd as usize]
    }

    fn is_hung(&self, osd: u32) -> bool {
        self.osds[osd as usize].is_hung(self.context.status(osd).elapsed)
    }

    /// Says whether any PG needs the new map that the monitors cannot publish.
    fn no_monitors(&self) -> Reason {
        let works =
            |primary: u32, osd: u32| self.context.are_connected(primary, osd) && self.context.can_sync(osd);
        let is_blocked = |(pg, acting): &(u32, &Vec<u32>)| {
            let is_active = self.primary_state(*pg).is_some_and(|(_, state)| state.is_active());
            !is_active || acting.iter().any(|osd| !works(acting[0], *osd))
        };
        let blocked = (0..).zip(&self.acting_sets).filter(is_blocked).count();
        let id = if blocked == 0 { "why-ceph-monitors-unneeded" } else { "why-ceph-monitors-needed" };
        self.holding_up(id, blocked).awaiting([self.plan.monitor.0])
    }

    /// Says when the monitors will mark the silent OSDs down.
    fn silence(&self, silent: &[u32], reporters: &[u32]) -> Option<Reason> {
        let (first, monitor) = (*silent.first()?, self.plan.monitor.0);
        let wait = |id| self.holding_up(id, self.groups_on(silent)).awaiting(silent.iter().copied());
        if !self.monitor.may_mark_down() {
            return Some(wait("why-ceph-min-up").by([monitor]).with("percent", MIN_UP_PERCENT as u64));
        }
        if !reporters.is_empty() && silent.iter().all(|osd| self.context.refuses_connections(*osd)) {
            return Some(wait("why-ceph-refused").by([monitor]));
        }
        let silences =
            self.silence_by_host(first, reporters.iter().copied().filter(|osd| !silent.contains(osd)));
        let Some(decisive) = silences.len().checked_sub(MIN_DOWN_REPORTERS) else {
            return Some(
                wait("why-ceph-few-reporters")
                    .by([monitor])
                    .tally(silences.len() as u64, MIN_DOWN_REPORTERS as u64),
            );
        };
        let wait =
            wait("why-ceph-grace").timer(monitor, silences[decisive], self.plan.config.heartbeat_grace());
        Some(vary_timeouts(wait.with("hosts", MIN_DOWN_REPORTERS as u64).setting("grace")))
    }

    /// Returns the age of each reporting host's oldest unanswered ping to an OSD, in ascending order.
    fn silence_by_host(&self, osd: u32, reporters: impl Iterator<Item = u32>) -> Vec<Nanos> {
        let mut by_host: Map<u32, Nanos> = Map::new();
        for reporter in reporters {
            let ping =
                self.osds[reporter as usize].heartbeats.get(&osd).and_then(|it| it.unanswered_pings.first());
            let longest = by_host.get_or_insert_with(self.host(reporter), || 0);
            *longest = ping.map_or(0, |sent_at| self.context.since(reporter, *sent_at)).max(*longest);
        }
        let mut silences: Vec<Nanos> = by_host.values().copied().collect();
        small::sort(&mut silences);
        silences
    }

    /// Describes the OSDs that answer pings but cannot write.
    fn disks(&self, silent: &[u32]) -> Option<Reason> {
        let faulty = self.up_osds(|osd| !self.context.can_sync(osd) && !silent.contains(&osd));
        let (full, stalled): (Vec<u32>, Vec<u32>) =
            faulty.into_iter().partition(|osd| self.context.core.nodes[*osd as usize].is_disk_full);
        if stalled.is_empty() {
            return (!full.is_empty())
                .then(|| self.holding_up("why-ceph-full-disk", self.groups_on(&full)).by(full));
        }
        let wait = self.holding_up("why-ceph-stalled", self.groups_on(&stalled)).vary("scale");
        Some(stalled.into_iter().fold(wait, |wait, osd| {
            let elapsed =
                self.osds[osd as usize].syncing_since.map_or(0, |since| self.context.since(osd, since));
            wait.timer(osd, elapsed, self.plan.config.op_thread_timeout())
        }))
    }

    /// Describes a primary that cannot reach a replica, although too few hosts can report either of them.
    fn cut_link(&self, silent: &[u32]) -> Option<Reason> {
        let cut_pair = |acting: &Vec<u32>| {
            let (primary, replicas) =
                acting.split_first().filter(|_| !acting.iter().any(|it| silent.contains(it)))?;
            replicas.iter().find(|it| !self.context.are_connected(*primary, **it)).map(|it| (*primary, *it))
        };
        let (primary, replica) = self.acting_sets.iter().find_map(cut_pair)?;
        let wait = self.holding_up("why-ceph-cut-link", self.acting_sets.iter().filter_map(cut_pair).count());
        Some(wait.by([primary]).awaiting([replica]).with("hosts", MIN_DOWN_REPORTERS as u64))
    }

    fn slowness(&self) -> Option<Reason> {
        let slow = self.up_osds(|osd| self.context.is_slow(osd));
        if slow.is_empty() {
            let monitor = self.plan.monitor.0;
            return self
                .context
                .has_slow_fault(monitor)
                .then(|| Reason::tolerated(Text::new("why-ceph-slow-monitors")).by([monitor]));
        }
        Some(self.holding_up("why-ceph-slow", self.groups_on(&slow)).by(slow).at_most_degrading())
    }
}
