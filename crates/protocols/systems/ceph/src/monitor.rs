//! The monitors (`OSDMonitor`), which maintain the OSD map and mark OSDs down and out.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Remedy, Text};

use super::crush::ONE;
use super::map::{Maps, OsdMap};
use super::message::Ceph;
use super::store::{Disk, Write};
use super::{Member, Plan, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// `mon_osd_min_down_reporters`. The reporters must be on different hosts (`mon_osd_reporter_subtree_level`).
const REPORTERS: usize = 2;
/// The number of random OSDs that are sent each new map: one for each of three monitors.
const TOLD: u64 = 3;
const WHOM: Purpose = Purpose::named("ceph.told");

/// The id of the action that rebuilds the monitors' store.
pub(super) const REBUILD: &str = "rebuild_store";

/// The condition of the monitors' store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Store {
    Intact,
    /// The disk was lost, so the monitors cannot run.
    Lost,
    /// An operator is collecting the maps from the OSDs (`ceph-objectstore-tool --op update-mon-db`).
    Rebuilding,
}

/// The monitors, as one node that stands for a majority of them.
#[derive(Clone, Debug)]
pub struct Monitor {
    pub(super) plan: Arc<Plan>,
    /// All committed maps.
    pub maps: Maps,
    /// The next map, while it collects changes.
    draft: Option<Box<OsdMap>>,
    /// The maps including the new epoch, while that epoch is being committed.
    saving: Option<Maps>,
    /// The effect says whether the write was that of a new epoch.
    disk: Durable<bool, Write>,
    /// Failure reports: for each suspect OSD, its reporters and the time at which the silence began.
    reports: Map<u32, Map<u32, Nanos>>,
    /// The time at which each down OSD was marked down.
    down: Map<u32, Nanos>,
    /// The nodes that requested a change and will be sent the next map.
    askers: Set<u32>,
    /// Map subscriptions by node: the first epoch wanted, and whether the subscription is continuous.
    wants: Map<u32, (u32, bool)>,
    /// Restarted OSDs and their new incarnations, waiting for the old incarnation to be marked down.
    boots: Map<u32, u32>,
    /// The time at which the latest map was committed.
    agreed: Nanos,
    /// When each OSD last booted or sent a beacon, or else when the monitors started.
    beacons: Map<u32, Nanos>,
    store: Store,
}

impl Monitor {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let maps = Maps::new(&plan);
        Self {
            plan,
            maps,
            draft: None,
            saving: None,
            disk: Durable::default(),
            reports: Map::new(),
            down: Map::new(),
            askers: Set::new(),
            wants: Map::new(),
            boots: Map::new(),
            agreed: 0,
            beacons: Map::new(),
            store: Store::Intact,
        }
    }

    /// Begins to serve with the maps that it has. All timeouts start now.
    fn open(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, map) = (ctx.elapsed(), self.maps.last());
        self.store = Store::Intact;
        self.down = (0..self.plan.osds).filter(|osd| !map.is_up(*osd)).map(|osd| (osd, now)).collect();
        self.beacons = (0..self.plan.osds).map(|osd| (osd, now)).collect();
        ctx.set_timer(self.plan.config.slow_tick(), Timer::Slow);
    }

    /// Writes the maps to a store that is empty.
    fn create_store(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.disk.write(Write::Maps(self.maps.clone()), ctx);
        self.disk.when_durable(false, ctx);
        self.open(ctx);
    }

    /// The step that an operator has to take after the monitors have lost their disk.
    pub(super) fn remedy(&self) -> Option<Remedy> {
        let node = Some(self.plan.monitor.0);
        (self.store == Store::Lost).then(|| Remedy {
            text: Text::new("ceph-remedy-store"),
            action: REBUILD,
            node,
        })
    }

    /// Returns the pending map for editing. Changes are batched for 50 ms, and maps are at least 1 s apart
    /// (`paxos_min_wait`, `paxos_propose_interval`).
    fn draft(&mut self, ctx: &mut Ctx<'_, Member>) -> &mut OsdMap {
        if self.draft.is_none() {
            let config = &self.plan.config;
            let passed = ctx.elapsed().saturating_sub(self.agreed);
            let wait = config.scaled(SECOND).saturating_sub(passed).max(config.scaled(50 * MILLISECOND));
            ctx.set_timer(wait, Timer::Propose);
        }
        let newest = self.saving.as_ref().unwrap_or(&self.maps).last();
        self.draft.get_or_insert_with(|| Box::new(newest.next()))
    }

    /// The latest map, including uncommitted changes.
    fn newest(&self) -> &OsdMap {
        self.draft.as_deref().unwrap_or_else(|| self.saving.as_ref().unwrap_or(&self.maps).last())
    }

    fn propose(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.saving.is_some() {
            // Only one proposal can be in progress at a time.
            ctx.set_timer(self.plan.config.scaled(50 * MILLISECOND), Timer::Propose);
            return;
        }
        let Some(mut next) = self.draft.take() else { return };
        next.settle(&self.plan, self.maps.last());
        let maps = self.maps.with(*next);
        self.saving = Some(maps.clone());
        self.disk.write(Write::Maps(maps), ctx);
        if self.disk.when_durable(true, ctx).is_some() {
            self.agree(ctx);
        }
    }

    /// Publishes a committed map to requesters, subscribers and a few random OSDs, which spread it to the
    /// rest.
    fn agree(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(maps) = self.saving.take() else { return };
        let (before, now) = (std::mem::replace(&mut self.maps, maps), ctx.elapsed());
        self.agreed = now;
        let (then, map) = (before.last(), self.maps.last());
        for (osd, (old, new)) in (0..).zip(then.osds.iter().zip(&map.osds)) {
            if old.up && !new.up {
                self.down.insert(osd, now);
                self.reports.remove(&osd);
            } else if new.up {
                self.down.remove(&osd);
            }
        }
        if then.full != map.full {
            ctx.notable(|| Text::new(if map.full { "ceph-pool-full" } else { "ceph-pool-room" }));
        }
        let epoch = map.epoch;
        let running: Vec<u32> = (0..self.plan.osds).filter(|osd| map.is_up(*osd)).collect();
        let mut told = std::mem::take(&mut self.askers);
        for one in 0..TOLD.min(running.len() as u64) {
            let word = ctx.draw(WHOM, u64::from(epoch) * TOLD + one);
            told.add(running[draw::below(word, running.len() as u32) as usize]);
        }
        told.extend(self.wants.iter().filter(|(_, (from, _))| *from <= epoch).map(|(node, _)| (*node, ())));
        self.wants.retain(|_, (from, always)| *from > epoch || *always);
        ctx.send_all(told.keys().map(|node| NodeId(*node)), &Envelope::Server(Ceph::Map(self.maps.clone())));
        for (osd, life) in std::mem::take(&mut self.boots) {
            self.boot(osd, life, ctx);
        }
    }

    /// Marks a booting OSD up. If an earlier incarnation is still up on the map, that one is marked down
    /// first, because the restart lost its in-memory state. The two changes never share a map, or its peers would not
    /// notice them (`OSDMonitor::prepare_boot`).
    fn boot(&mut self, osd: u32, life: u32, ctx: &mut Ctx<'_, Member>) {
        self.beacons.insert(osd, ctx.elapsed());
        let state = self.newest().osds[osd as usize];
        if state.up && state.life == life {
            return self.answer(osd, ctx);
        }
        self.askers.add(osd);
        let was_up = self.saving.as_ref().unwrap_or(&self.maps).last().is_up(osd);
        let draft = self.draft(ctx);
        let epoch = draft.epoch;
        let state = &mut draft.osds[osd as usize];
        if state.up || was_up {
            (state.up, state.dead) = (false, state.life != life);
            self.boots.insert(osd, life);
            return;
        }
        (state.up, state.dead, state.life, state.up_from) = (true, false, life, epoch);
        if std::mem::take(&mut state.auto_out) {
            state.taken = ONE;
        }
        ctx.notable(|| Text::new("ceph-boots").with("osd", NodeId(osd)));
    }

    /// Sends the current map now, or the next map if changes are pending.
    fn answer(&mut self, to: u32, ctx: &mut Ctx<'_, Member>) {
        if self.draft.is_some() || self.saving.is_some() {
            self.askers.add(to);
        } else {
            ctx.send(NodeId(to), Envelope::Server(Ceph::Map(self.maps.clone())));
        }
    }

    /// Checks `mon_osd_min_up_ratio` or `mon_osd_min_in_ratio`. If too many OSDs seem to have failed, a
    /// network problem is more likely.
    fn enough(&self, percent: usize, there: impl Fn(&super::State) -> bool) -> bool {
        let osds = &self.newest().osds;
        osds.iter().filter(|osd| there(osd)).count() * 100 >= percent * osds.len()
    }

    /// Marks an OSD as down. `refuses` says that its process is known to be gone, and `note` explains why.
    fn mark_down(&mut self, osd: u32, refuses: bool, note: Text, ctx: &mut Ctx<'_, Member>) {
        if !self.newest().is_up(osd) || !self.enough(30, |osd| osd.up) {
            return;
        }
        let state = &mut self.draft(ctx).osds[osd as usize];
        (state.up, state.dead) = (false, refuses);
        ctx.notable(|| note.with("osd", NodeId(osd)));
    }

    fn failure(&mut self, from: u32, osd: u32, since: u32, silent: Option<Nanos>, ctx: &mut Ctx<'_, Member>) {
        let known =
            self.newest().osds.get(osd as usize).is_some_and(|state| state.up && state.up_from == since);
        if !known || !self.newest().is_up(from) {
            return;
        }
        self.askers.add(from);
        match silent {
            None => drop(self.reports.get_mut(&osd).map(|by| by.remove(&from))),
            Some(0) => {
                self.mark_down(osd, true, Text::new("ceph-down-refuses").with("by", NodeId(from)), ctx)
            }
            Some(silent) => {
                let since = ctx.elapsed().saturating_sub(silent);
                self.reports.get_or_insert_with(osd, Map::new).insert(from, since);
                self.check(osd, ctx);
            }
        }
    }

    /// Marks an OSD down if reporters on enough hosts have missed it for the grace period.
    fn check(&mut self, osd: u32, ctx: &mut Ctx<'_, Member>) {
        let Some(reports) = self.reports.get(&osd) else { return };
        let (now, map) = (ctx.elapsed(), self.newest());
        let counts = reports.iter().filter(|(by, _)| map.is_up(**by));
        let hosts: Set<u32> = counts.clone().map(|(by, _)| (self.plan.hosts[*by as usize], ())).collect();
        let since = counts.clone().map(|(_, since)| *since).max().unwrap_or(now);
        let by = counts.map(|(by, _)| *by).next_back();
        if let Some(by) = by.filter(|_| hosts.len() >= REPORTERS && now - since >= self.plan.config.grace()) {
            self.mark_down(osd, false, Text::new("ceph-down-silent").with("by", NodeId(by)), ctx);
        }
    }

    /// Marks OSDs down if they have sent no beacon for 900 s, even if too few peers are left to report them
    /// (`OSDMonitor::handle_osd_timeouts`).
    fn check_beacons(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, timeout) = (ctx.elapsed(), self.plan.config.beacon_timeout());
        let overdue = self.beacons.iter().filter(|(_, at)| now - **at > timeout).map(|(osd, _)| *osd);
        for osd in overdue.collect::<Vec<_>>() {
            self.mark_down(osd, false, Text::new("ceph-down-no-beacon"), ctx);
        }
    }

    /// Runs the periodic checks. An OSD that has been down for 10 min is marked out, unless its whole rack is
    /// down (`mon_osd_down_out_subtree_limit`), because repairing a rack is cheaper than copying all of its
    /// data.
    fn look(&mut self, ctx: &mut Ctx<'_, Member>) {
        let suspects: Vec<u32> = self.reports.keys().copied().collect();
        suspects.into_iter().for_each(|osd| self.check(osd, ctx));
        self.check_beacons(ctx);
        let now = ctx.elapsed();
        let down: Vec<(u32, Nanos)> = self.down.iter().map(|(osd, since)| (*osd, *since)).collect();
        for (osd, since) in down {
            let rack = self.plan.racks[osd as usize];
            let beside = (0..self.plan.osds).filter(|other| self.plan.racks[*other as usize] == rack);
            let alone = beside.clone().count() < self.plan.osds as usize;
            if alone && !beside.clone().any(|other| self.newest().is_up(other)) {
                self.down.insert(osd, now);
                continue;
            }
            let taken = self.newest().osds[osd as usize].taken > 0;
            let due = self.plan.config.marks_out && now - since >= self.plan.config.out();
            if due && taken && self.enough(75, |osd| osd.taken > 0) {
                let state = &mut self.draft(ctx).osds[osd as usize];
                (state.taken, state.auto_out) = (0, true);
                ctx.notable(|| Text::new("ceph-out").with("osd", NodeId(osd)));
            }
        }
        ctx.set_timer(self.plan.config.slow_tick(), Timer::Slow);
    }
}

impl Role<Member> for Monitor {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        if ctx.incarnation() == 0 {
            self.create_store(ctx);
        } else if disk.maps.is_some() {
            self.open(ctx);
        } else {
            self.store = Store::Lost;
            ctx.notable(|| Text::new("ceph-store-lost"));
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        if let Some(maps) = &disk.maps {
            self.maps = maps.clone();
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Ceph>, ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        let Envelope::Server(message) = message else { return };
        match message {
            Ceph::Map(maps) if self.store == Store::Rebuilding && maps.epoch() > self.maps.epoch() => {
                self.maps = maps
            }
            _ if self.store != Store::Intact => {}
            Ceph::Beacon => {
                self.beacons.insert(from.0, ctx.elapsed());
            }
            Ceph::Subscribe(epoch, always) if epoch > self.maps.epoch() => {
                self.wants.insert(from.0, (epoch, always));
            }
            Ceph::Subscribe(epoch, always) => {
                if always {
                    self.wants.insert(from.0, (epoch, true));
                }
                ctx.send(from, Envelope::Server(Ceph::Map(self.maps.clone())));
            }
            Ceph::Boot(life) => self.boot(from.0, life, ctx),
            Ceph::Alive(epoch) => {
                if self.newest().osds[from.index()].up_thru < epoch {
                    self.askers.add(from.0);
                    self.draft(ctx).osds[from.index()].up_thru = epoch;
                } else {
                    self.answer(from.0, ctx);
                }
            }
            Ceph::Temp(pg, osds) => {
                let temp = &self.newest().temp;
                if temp.get(&pg).map_or(osds.is_empty(), |known| *known == osds) {
                    return self.answer(from.0, ctx);
                }
                self.askers.add(from.0);
                let temp = &mut self.draft(ctx).temp;
                if osds.is_empty() { drop(temp.remove(&pg)) } else { drop(temp.insert(pg, osds)) }
            }
            Ceph::Failure(osd, since, silent) => self.failure(from.0, osd, since, silent, ctx),
            Ceph::Full(full) if self.newest().osds[from.index()].full != full => {
                self.draft(ctx).osds[from.index()].full = full;
                ctx.note(|| Text::new(view::fullness(full)).with("osd", from));
            }
            Ceph::Command(osd, into) => {
                let state = &mut self.draft(ctx).osds[osd as usize];
                (state.taken, state.auto_out) = (if into { ONE } else { 0 }, false);
                ctx.notable(|| {
                    Text::new(if into { "ceph-in" } else { "ceph-out-by-hand" }).with("osd", NodeId(osd))
                });
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        match timer {
            Timer::Propose => self.propose(ctx),
            Timer::Slow if self.store == Store::Rebuilding => {
                ctx.notable(|| Text::new("ceph-store-rebuilt").with("epoch", self.maps.epoch()));
                self.create_store(ctx);
            }
            Timer::Slow => self.look(ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        if self.disk.synced(ticket).contains(&true) {
            self.agree(ctx);
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        if action.id != REBUILD || self.store != Store::Lost {
            return false;
        }
        self.store = Store::Rebuilding;
        ctx.send_all((0..self.plan.osds).map(NodeId), &Envelope::Server(Ceph::Subscribe(0, false)));
        ctx.set_timer(self.plan.config.slow_tick(), Timer::Slow);
        true
    }

    fn digest(&self) -> u64 {
        let map = self.newest();
        let osds = map
            .osds
            .iter()
            .map(|osd| u64::from(osd.up) | u64::from(osd.taken) << 1 | u64::from(osd.up_thru) << 32);
        let counts = [self.reports.len(), self.down.len(), self.wants.len()].map(|count| count as u64);
        Digest::new().all(osds).all(counts).add(u64::from(map.epoch)).add(map.temp.len() as u64).end()
    }

    fn heap(&self) -> usize {
        4_096 + 100 * self.plan.osds as usize
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::monitor(self, look, detail)
    }
}
