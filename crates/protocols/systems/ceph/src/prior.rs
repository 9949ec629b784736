//! The prior set (the OSDs that may have a PG's latest writes) and the choice of the authoritative log.

use netsplit_sim::small::Set;

use super::Osd;
use super::pg::{History, Info};

/// The OSDs that peering has to query (`PriorSet`).
#[derive(Default)]
pub(crate) struct PriorSet {
    /// The running OSDs to query.
    pub probe: Set<u32>,
    /// Whether no OSD is up from some interval that may have accepted writes.
    pub blocked: bool,
    /// Whether an OSD from such an interval is marked down but may still be running.
    pub has_unconfirmed_down: bool,
}

/// Chooses the authoritative copy: the one with the newest write among those activated last
/// (`find_best_info`).
pub(super) fn find_best_info(infos: &[(u32, Info)], me: u32) -> Option<(u32, Info)> {
    let started = |info: &Info| info.history.started.max(if info.complete { info.started } else { 0 });
    let newest = infos.iter().map(|(_, info)| started(info)).max()?;
    let candidates = infos.iter().filter(|(_, info)| info.exists && info.complete && info.started >= newest);
    let rank = |(osd, info): &&(u32, Info)| {
        (
            info.last,
            std::cmp::Reverse(info.tail),
            info.missing_count == 0,
            *osd == me,
            std::cmp::Reverse(*osd),
        )
    };
    candidates.max_by_key(rank).copied()
}

impl Osd {
    /// Builds the prior set from the current OSDs and the past intervals that may have accepted writes.
    pub(super) fn prior_set(&self, pg_id: u32) -> PriorSet {
        let (map, mut prior) = (self.maps.last(), PriorSet::default());
        let Some(pg) = self.groups.get(&pg_id) else { return prior };
        let History { started, clean } = pg.copy.history;
        let intervals =
            self.maps.intervals(pg_id, clean, pg.interval_start, self.plan.config.required_copies());
        let writable = intervals.iter().filter(|interval| interval.maybe_went_rw && interval.last >= started);
        for interval in writable {
            let running = interval.acting.iter().filter(|osd| map.is_up(**osd));
            prior.blocked |= running.clone().count() == 0;
            prior.has_unconfirmed_down |=
                interval.acting.iter().any(|osd| !map.is_up(*osd) && !map.osds[*osd as usize].dead);
            prior.probe.extend(running.map(|osd| (*osd, ())));
        }
        prior.probe.extend(pg.up.iter().chain(&pg.acting).map(|osd| (*osd, ())));
        prior.probe.remove(&self.me);
        prior
    }
}
