//! The states that PGs pass through after the OSD map has changed.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::Text;

use super::{Snapshot, vary_timeouts};
use crate::monitor::MIN_IN_PERCENT;
use crate::primary::{PeeringState, PrimaryState};

impl<'a> Snapshot<'a, '_> {
    /// Returns the primary that the map gives a PG, with its state if it has taken up that role.
    pub(super) fn primary_state(&self, pg: u32) -> Option<(u32, &'a PrimaryState)> {
        let primary =
            *self.acting_sets.get(pg as usize)?.first().filter(|osd| self.context.is_running(**osd))?;
        Some((primary, self.osds.get(primary as usize)?.groups.get(&pg)?.primary()?))
    }

    /// Describes the PGs that are inactive, short of replicas or being repaired.
    pub(super) fn group_waits(&self) -> Vec<Reason> {
        let primaries = Vec::from_iter((0..self.plan.config.pgs).filter_map(|pg| self.primary_state(pg)));
        let count =
            |is_counted: fn(&PrimaryState) -> bool| primaries.iter().filter(|(_, it)| is_counted(it)).count();
        let inactive = |id, count| (count > 0).then(|| self.holding_up(id, count));
        let repairing = count(|state| state.repair.is_some());
        let waits = [
            self.below_min_size(),
            inactive("why-ceph-no-history", count(lacks_history)),
            self.lease(&primaries),
            inactive("why-ceph-peering", count(|state| !state.has_peered() && !lacks_history(state))),
            (repairing > 0).then(|| {
                Reason::tolerated(Text::new("why-ceph-repair"))
                    .with("count", repairing as u64)
                    .adjustable("backfills")
            }),
            self.marked_down(),
        ];
        waits.into_iter().flatten().collect()
    }

    fn below_min_size(&self) -> Option<Reason> {
        let required = self.plan.config.required_copies() as usize;
        let sizes = || self.acting_sets.iter().map(Vec::len).filter(|size| *size < required);
        let largest = sizes().max()?;
        let wait =
            self.holding_up("why-ceph-min-size", sizes().count()).tally(largest as u64, required as u64);
        Some(wait.adjustable("min_size").vary("size"))
    }

    /// Describes the active PGs whose previous primary may still hold a read lease.
    fn lease(&self, primaries: &[(u32, &PrimaryState)]) -> Option<Reason> {
        let active = primaries.iter().filter(|(_, state)| state.is_active() && state.has_unconfirmed_down);
        let remaining = active.map(|(osd, state)| {
            (state.prior_lease_end.saturating_sub(self.context.status(*osd).elapsed), *osd)
        });
        let waiting = Vec::from_iter(remaining.filter(|(left, _)| *left > 0));
        let ((left, osd), limit) = (*waiting.iter().max()?, self.plan.config.read_lease());
        let wait =
            self.holding_up("why-ceph-lease", waiting.len()).timer(osd, limit.saturating_sub(left), limit);
        Some(vary_timeouts(wait))
    }

    /// Describes the OSDs that are down but still in, so that their data is not copied elsewhere yet.
    fn marked_down(&self) -> Option<Reason> {
        let states = (0..).zip(&self.map.osds);
        let down = Vec::from_iter(states.filter(|(_, it)| !it.up && it.is_in()).map(|(osd, _)| osd));
        let (monitor, config) = (self.plan.monitor.0, &self.plan.config);
        let start = down.iter().filter_map(|osd| self.monitor.out_timer_start(*osd)).min();
        let wait = match start {
            Some(start) if self.context.is_running(monitor) => Reason::tolerated(Text::new("why-ceph-down"))
                .timer(monitor, self.context.since(monitor, start), config.down_out_interval()),
            _ => Reason::tolerated(Text::new("why-ceph-stays-in"))
                .with("noout", if config.marks_out { "unset" } else { "set" })
                .with("percent", MIN_IN_PERCENT as u64),
        };
        (!down.is_empty()).then(|| wait.awaiting(down).setting("marks_out"))
    }
}

/// Returns whether peering cannot find an OSD with the PG's latest writes.
fn lacks_history(state: &PrimaryState) -> bool {
    matches!(state.step, PeeringState::Down | PeeringState::Incomplete)
}
