//! The OSD map, which records which OSDs are up and in. Each change creates a new epoch, and every node
//! computes object locations from its own copy.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::small::Map;
use netsplit_sim::small::Set;

use super::Plan;
use super::crush::ONE;

/// How full a disk is: mon_osd_nearfull_ratio, mon_osd_backfillfull_ratio and mon_osd_full_ratio.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fullness {
    /// Below 85%.
    #[default]
    Normal,
    /// At least 85%, which raises a warning.
    NearFull,
    /// At least 90%, so the OSD refuses backfills.
    BackfillFull,
    /// At least 95%, which blocks writes to every pool that uses the OSD.
    Full,
}

impl Fullness {
    /// The level of a disk that holds `objects` out of `capacity`.
    pub(crate) fn of(objects: u64, capacity: u64) -> Self {
        match objects * 100 / capacity.max(1) {
            95.. => Self::Full,
            90.. => Self::BackfillFull,
            85.. => Self::NearFull,
            _ => Self::Normal,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct OsdState {
    pub up: bool,
    /// Its reweight value: `ONE` if it is in, or 0 if it is out.
    pub reweight: u32,
    /// Whether the monitors marked it out automatically, in which case they mark it in when it boots.
    pub auto_out: bool,
    /// The epoch in which it was last marked up.
    pub up_from: u32,
    /// The last epoch in which it is known to have been alive as a primary.
    pub up_thru: u32,
    pub incarnation: u32,
    /// Whether its process is known to be gone, so that it cannot serve stale reads.
    pub dead: bool,
    pub full: Fullness,
}

impl OsdState {
    /// Whether CRUSH may assign data to it.
    pub(crate) fn is_in(&self) -> bool {
        self.reweight > 0
    }
}

/// One epoch of the map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OsdMap {
    pub epoch: u32,
    pub osds: Vec<OsdState>,
    /// `pg_temp`: temporary acting sets for PGs whose up set is still catching up.
    pub temp: Map<u32, Vec<u32>>,
    /// The pool's full flag, which blocks writes.
    pub full: bool,
    crush_result: Arc<[Vec<u32>]>,
}

impl OsdMap {
    fn first(plan: &Plan) -> Self {
        let fresh = OsdState {
            up: true,
            reweight: ONE,
            auto_out: false,
            up_from: 1,
            up_thru: 1,
            incarnation: 0,
            dead: false,
            full: Fullness::Normal,
        };
        let osds = vec![fresh; plan.osds as usize];
        let placed = Self::place(plan, &osds);
        Self { epoch: 1, osds, temp: Map::new(), full: false, crush_result: placed }
    }

    fn place(plan: &Plan, osds: &[OsdState]) -> Arc<[Vec<u32>]> {
        let reweights: Vec<u32> = osds.iter().map(|osd| osd.reweight).collect();
        (0..plan.config.pgs).map(|pg| plan.place(pg, &reweights)).collect()
    }

    /// Returns a copy with the next epoch number, ready for changes.
    pub(super) fn next(&self) -> Self {
        Self { epoch: self.epoch + 1, ..self.clone() }
    }

    /// Recomputes the full flag, and the placement if an OSD was marked in or out since `before`.
    pub(super) fn recompute(&mut self, plan: &Plan, before: &Self) {
        let full = |osd: &OsdState| osd.up && osd.is_in() && osd.full == Fullness::Full;
        self.full = self.osds.iter().any(full);
        if self.osds.iter().zip(&before.osds).any(|(new, old)| new.reweight != old.reweight) {
            self.crush_result = Self::place(plan, &self.osds);
        }
    }

    /// The fraction of the replicas that any of the `later` maps has moved to another OSD.
    pub(super) fn moved_fraction(&self, later: &[Arc<Self>]) -> f64 {
        let mut results = Vec::from_iter(later.iter().map(|map| &map.crush_result));
        results.dedup_by(|a, b| Arc::ptr_eq(a, b));
        let (mut moved, mut total) = (0, 0);
        for (group, old) in self.crush_result.iter().enumerate() {
            let osds = results.iter().flat_map(|result| result[group].iter());
            let new: Set<u32> = osds.filter(|osd| !old.contains(osd)).map(|osd| (*osd, ())).collect();
            moved += new.len().min(old.len());
            total += old.len();
        }
        moved as f64 / total.max(1) as f64
    }

    pub(crate) fn is_up(&self, osd: u32) -> bool {
        self.osds.get(osd as usize).is_some_and(|osd| osd.up)
    }

    fn running(&self, osds: &[u32]) -> Vec<u32> {
        osds.iter().copied().filter(|osd| self.is_up(*osd)).collect()
    }

    /// The up set: the running OSDs that CRUSH assigns to a PG, primary first.
    pub(crate) fn up(&self, pg: u32) -> Vec<u32> {
        self.crush_result.get(pg as usize).map_or_else(Vec::new, |placed| self.running(placed))
    }

    /// The acting set: the OSDs that serve a PG, primary first.
    pub(crate) fn acting(&self, pg: u32) -> Vec<u32> {
        let temp = self.temp.get(&pg).map_or_else(Vec::new, |temp| self.running(temp));
        if temp.is_empty() { self.up(pg) } else { temp }
    }
}

/// A range of epochs in which a PG's up and acting sets did not change.
#[derive(Clone, Debug)]
pub(crate) struct Interval {
    pub first: u32,
    pub last: u32,
    pub acting: Vec<u32>,
    /// Whether the PG may have accepted writes (`maybe_went_rw`).
    pub maybe_went_rw: bool,
}

/// All epochs so far, as the monitors keep them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Maps(Arc<[Arc<OsdMap>]>);

impl Hash for Maps {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let last = self.last();
        (last.epoch, &last.osds, last.full).hash(state);
        last.temp.iter().for_each(|pair| pair.hash(state));
    }
}

impl Maps {
    pub(super) fn new(plan: &Plan) -> Self {
        Self([Arc::new(OsdMap::first(plan))].into())
    }

    pub(super) fn with(&self, next: OsdMap) -> Self {
        Self(self.0.iter().cloned().chain([Arc::new(next)]).collect())
    }

    pub(crate) fn last(&self) -> &OsdMap {
        &self.0[self.0.len() - 1]
    }

    pub(crate) fn epoch(&self) -> u32 {
        self.last().epoch
    }

    /// The maps after `epoch`.
    pub(super) fn after(&self, epoch: u32) -> &[Arc<OsdMap>] {
        &self.0[(epoch as usize).min(self.0.len())..]
    }

    /// A PG's intervals from epoch `clean` up to `until` (`PastIntervals`). An interval cannot have accepted
    /// writes unless the monitors recorded its primary's `up_thru`.
    pub(super) fn intervals(&self, pg: u32, clean: u32, until: u32, min_size: u32) -> Vec<Interval> {
        let mut intervals: Vec<(Interval, Vec<u32>)> = Vec::new();
        for map in self.after(clean.max(1) - 1).iter().take_while(|map| map.epoch < until) {
            let (up, acting) = (map.up(pg), map.acting(pg));
            if intervals
                .last()
                .is_none_or(|(interval, previous_up)| interval.acting != acting || *previous_up != up)
            {
                intervals.push((Interval { first: map.epoch, last: 0, acting, maybe_went_rw: false }, up));
            }
            let Some((interval, _)) = intervals.last_mut() else { continue };
            interval.last = map.epoch;
            let primary = interval.acting.first().and_then(|osd| map.osds.get(*osd as usize));
            let has_up_thru =
                primary.is_some_and(|osd| osd.up_thru >= interval.first && osd.up_from <= interval.first);
            let has_min_size = interval.acting.len() >= min_size as usize;
            interval.maybe_went_rw =
                has_min_size && (has_up_thru || (interval.first..=interval.last).contains(&clean));
        }
        intervals.into_iter().map(|(interval, _)| interval).collect()
    }
}
