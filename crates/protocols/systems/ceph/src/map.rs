//! The OSD map: who is up and in, in epochs. Everybody computes from it where an object is.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::small::Map;

use super::Plan;
use super::crush::ONE;

/// How full a disk is: mon_osd_nearfull_ratio, mon_osd_backfillfull_ratio and mon_osd_full_ratio.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fullness {
    /// There is room.
    #[default]
    Room,
    /// From 85 % on: a warning.
    Near,
    /// From 90 % on: nothing is backfilled there.
    Backfill,
    /// From 95 % on: nobody writes to any pool that has data there.
    Full,
}

impl Fullness {
    /// With so many objects of so many.
    #[must_use]
    pub fn of(objects: u64, capacity: u64) -> Self {
        match objects * 100 / capacity.max(1) {
            95.. => Self::Full,
            90.. => Self::Backfill,
            85.. => Self::Near,
            _ => Self::Room,
        }
    }
}

/// What the map says of an OSD.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// It runs.
    pub up: bool,
    /// CRUSH gives it data: [`ONE`], or 0 where it is out.
    pub taken: u32,
    /// The monitors took it out, and take it in again when it is back.
    pub auto_out: bool,
    /// Up since this epoch.
    pub up_from: u32,
    /// It may have led groups up to this epoch.
    pub up_thru: u32,
    /// Which life of its process.
    pub life: u32,
    /// It is down, and surely answers nobody any more.
    pub dead: bool,
    /// How full its disk is.
    pub full: Fullness,
}

/// One epoch of the map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OsdMap {
    /// Its number.
    pub epoch: u32,
    /// All OSDs.
    pub osds: Vec<State>,
    /// `pg_temp`: who serves a group while those that are to have it do not have it all.
    pub temp: Map<u32, Vec<u32>>,
    /// The pool's flag: writes wait.
    pub full: bool,
    /// What CRUSH gives for each group.
    placed: Arc<[Vec<u32>]>,
}

impl OsdMap {
    fn first(plan: &Plan) -> Self {
        let fresh = State {
            up: true,
            taken: ONE,
            auto_out: false,
            up_from: 1,
            up_thru: 1,
            life: 0,
            dead: false,
            full: Fullness::Room,
        };
        let osds = vec![fresh; plan.osds as usize];
        let placed = Self::place(plan, &osds);
        Self { epoch: 1, osds, temp: Map::new(), full: false, placed }
    }

    fn place(plan: &Plan, osds: &[State]) -> Arc<[Vec<u32>]> {
        let taken: Vec<u32> = osds.iter().map(|osd| osd.taken).collect();
        (0..plan.config.pgs).map(|pg| plan.place(pg, &taken)).collect()
    }

    /// A copy with the next number, to be changed.
    pub(super) fn next(&self) -> Self {
        Self { epoch: self.epoch + 1, ..self.clone() }
    }

    /// Says what follows from changes since `before`: where data go, and whether writes wait.
    pub(super) fn settle(&mut self, plan: &Plan, before: &Self) {
        let full = |osd: &State| osd.up && osd.taken > 0 && osd.full == Fullness::Full;
        self.full = self.osds.iter().any(full);
        if self.osds.iter().zip(&before.osds).any(|(now, then)| now.taken != then.taken) {
            self.placed = Self::place(plan, &self.osds);
        }
    }

    /// The share of all copies that lie elsewhere than by the map before.
    pub(super) fn moved(&self, before: &Self) -> f64 {
        if Arc::ptr_eq(&self.placed, &before.placed) {
            return 0.0;
        }
        let (mut moved, mut all) = (0, 0);
        for (now, then) in self.placed.iter().zip(before.placed.iter()) {
            moved += now.iter().filter(|osd| !then.contains(osd)).count();
            all += now.len();
        }
        moved as f64 / all.max(1) as f64
    }

    /// Whether an OSD is up.
    #[must_use]
    pub fn is_up(&self, osd: u32) -> bool {
        self.osds.get(osd as usize).is_some_and(|osd| osd.up)
    }

    fn running(&self, osds: &[u32]) -> Vec<u32> {
        osds.iter().copied().filter(|osd| self.is_up(*osd)).collect()
    }

    /// Who is to have a group, its primary first.
    #[must_use]
    pub fn up(&self, pg: u32) -> Vec<u32> {
        self.placed.get(pg as usize).map_or_else(Vec::new, |placed| self.running(placed))
    }

    /// Who serves it.
    #[must_use]
    pub fn acting(&self, pg: u32) -> Vec<u32> {
        let temp = self.temp.get(&pg).map_or_else(Vec::new, |temp| self.running(temp));
        if temp.is_empty() { self.up(pg) } else { temp }
    }
}

/// Epochs in which the same OSDs had a group.
#[derive(Clone, Debug)]
pub struct Interval {
    /// The first one.
    pub first: u32,
    /// The last one.
    pub last: u32,
    /// Who served it.
    pub acting: Vec<u32>,
    /// Somebody may have written.
    pub wrote: bool,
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

    /// The newest one.
    #[must_use]
    pub fn last(&self) -> &OsdMap {
        &self.0[self.0.len() - 1]
    }

    /// Its number.
    #[must_use]
    pub fn epoch(&self) -> u32 {
        self.last().epoch
    }

    /// Those after an epoch.
    pub(super) fn after(&self, epoch: u32) -> &[Arc<OsdMap>] {
        &self.0[(epoch as usize).min(self.0.len())..]
    }

    /// The intervals of a group from the epoch in which it was clean until this one (`PastIntervals`). Nobody wrote in one whose
    /// primary had not told the monitors that it would (`up_thru`).
    pub(super) fn intervals(&self, pg: u32, clean: u32, until: u32, min_size: u32) -> Vec<Interval> {
        let mut all: Vec<(Interval, Vec<u32>)> = Vec::new();
        for map in self.after(clean.max(1) - 1).iter().take_while(|map| map.epoch < until) {
            let (up, acting) = (map.up(pg), map.acting(pg));
            if all.last().is_none_or(|(interval, before)| interval.acting != acting || *before != up) {
                all.push((Interval { first: map.epoch, last: 0, acting, wrote: false }, up));
            }
            let Some((interval, _)) = all.last_mut() else { continue };
            interval.last = map.epoch;
            let led = interval.acting.first().and_then(|osd| map.osds.get(*osd as usize));
            let told = led.is_some_and(|osd| osd.up_thru >= interval.first && osd.up_from <= interval.first);
            let enough = interval.acting.len() >= min_size as usize;
            interval.wrote = enough && (told || (interval.first..=interval.last).contains(&clean));
        }
        all.into_iter().map(|(interval, _)| interval).collect()
    }
}
