//! The monitors (`OSDMonitor`), which maintain the OSD map and mark OSDs down and out.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Detail, NodeView, Remedy, Text};

use super::crush::ONE;
use super::map::{Maps, OsdMap};
use super::message::Ceph;
use super::store::{Disk, Write};
use super::{Member, Plan, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// `mon_osd_min_down_reporters`. The reporters must be on different hosts (`mon_osd_reporter_subtree_level`).
pub(crate) const MIN_DOWN_REPORTERS: usize = 2;
/// `mon_osd_min_up_ratio` (%).
pub(crate) const MIN_UP_PERCENT: usize = 30;
/// `mon_osd_min_in_ratio` (%).
pub(crate) const MIN_IN_PERCENT: usize = 75;
/// The number of random OSDs that are sent each new map: one for each of three monitors.
const RANDOM_RECIPIENTS: u64 = 3;
const RECIPIENT: Purpose = Purpose::named("ceph.told");

/// The id of the action that rebuilds the monitors' store.
pub(super) const REBUILD: &str = "rebuild_store";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum StoreState {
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
    pub(crate) maps: Maps,
    /// The next map, while it collects changes.
    pending_map: Option<Box<OsdMap>>,
    /// The maps including the new epoch, while that epoch is being committed.
    committing: Option<Maps>,
    /// A pending sync carries `true` if it commits a new epoch, which is published when the sync completes.
    disk: Durable<bool, Write>,
    /// Failure reports: for each suspect OSD, its reporters and the time at which the silence began.
    failure_reports: Map<u32, Map<u32, Nanos>>,
    /// The time at which each down OSD was marked down.
    down_since: Map<u32, Nanos>,
    /// The nodes that requested a change and will be sent the next map.
    waiting_for_map: Set<u32>,
    /// Map subscriptions by node: the first epoch wanted, and whether the subscription is continuous.
    subscriptions: Map<u32, (u32, bool)>,
    /// Restarted OSDs and their new incarnations, waiting for the old incarnation to be marked down.
    pending_boots: Map<u32, u32>,
    /// The time at which the latest map was committed.
    last_commit: Nanos,
    /// When each OSD last booted or sent a beacon, or else when the monitors started.
    beacons: Map<u32, Nanos>,
    store: StoreState,
}

impl Monitor {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let maps = Maps::new(&plan);
        Self {
            plan,
            maps,
            pending_map: None,
            committing: None,
            disk: Durable::default(),
            failure_reports: Map::new(),
            down_since: Map::new(),
            waiting_for_map: Set::new(),
            subscriptions: Map::new(),
            pending_boots: Map::new(),
            last_commit: 0,
            beacons: Map::new(),
            store: StoreState::Intact,
        }
    }

    /// Begins to serve with the maps that it has. All timeouts start now.
    fn start_serving(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, map) = (ctx.elapsed(), self.maps.last());
        self.store = StoreState::Intact;
        self.down_since = (0..self.plan.osds).filter(|osd| !map.is_up(*osd)).map(|osd| (osd, now)).collect();
        self.beacons = (0..self.plan.osds).map(|osd| (osd, now)).collect();
        ctx.set_timer(self.plan.config.monitor_tick_interval(), Timer::SlowTick);
    }

    /// Writes the maps to a store that is empty.
    fn create_store(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.disk.write(Write::Maps(self.maps.clone()), ctx);
        self.disk.when_durable(false, ctx);
        self.start_serving(ctx);
    }

    /// The step that an operator has to take after the monitors have lost their disk.
    pub(super) fn remedy(&self) -> Option<Remedy> {
        let node = Some(self.plan.monitor.0);
        (self.store == StoreState::Lost).then(|| Remedy {
            text: Text::new("ceph-remedy-store"),
            action: REBUILD,
            node,
        })
    }

    /// Returns the pending map for editing. Changes are batched for 50 ms, and maps are at least 1 s apart
    /// (`paxos_min_wait`, `paxos_propose_interval`).
    fn pending_map_mut(&mut self, ctx: &mut Ctx<'_, Member>) -> &mut OsdMap {
        if self.pending_map.is_none() {
            let config = &self.plan.config;
            let since_commit = ctx.elapsed().saturating_sub(self.last_commit);
            let wait =
                config.scaled(SECOND).saturating_sub(since_commit).max(config.scaled(50 * MILLISECOND));
            ctx.set_timer(wait, Timer::Propose);
        }
        let newest = self.committing.as_ref().unwrap_or(&self.maps).last();
        self.pending_map.get_or_insert_with(|| Box::new(newest.next()))
    }

    /// The latest map, including uncommitted changes.
    fn newest(&self) -> &OsdMap {
        self.pending_map.as_deref().unwrap_or_else(|| self.committing.as_ref().unwrap_or(&self.maps).last())
    }

    fn propose(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.committing.is_some() {
            // Only one proposal can be in progress at a time.
            ctx.set_timer(self.plan.config.scaled(50 * MILLISECOND), Timer::Propose);
            return;
        }
        let Some(mut next) = self.pending_map.take() else { return };
        next.recompute(&self.plan, self.maps.last());
        let maps = self.maps.with(*next);
        self.committing = Some(maps.clone());
        self.disk.write(Write::Maps(maps), ctx);
        if self.disk.when_durable(true, ctx).is_some() {
            self.publish_map(ctx);
        }
    }

    /// Publishes a committed map to requesters, subscribers and a few random OSDs, which spread it to the
    /// rest.
    fn publish_map(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(maps) = self.committing.take() else { return };
        let (before, now) = (std::mem::replace(&mut self.maps, maps), ctx.elapsed());
        self.last_commit = now;
        let (old_map, map) = (before.last(), self.maps.last());
        for (osd, (old, new)) in (0..).zip(old_map.osds.iter().zip(&map.osds)) {
            if old.up && !new.up {
                self.down_since.insert(osd, now);
                self.failure_reports.remove(&osd);
            } else if new.up {
                self.down_since.remove(&osd);
            }
        }
        if old_map.full != map.full {
            ctx.notable(|| Text::new(if map.full { "ceph-pool-full" } else { "ceph-pool-room" }));
        }
        let epoch = map.epoch;
        let running: Vec<u32> = (0..self.plan.osds).filter(|osd| map.is_up(*osd)).collect();
        let mut recipients = std::mem::take(&mut self.waiting_for_map);
        for index in 0..RANDOM_RECIPIENTS.min(running.len() as u64) {
            let random_draw = ctx.draw(RECIPIENT, u64::from(epoch) * RANDOM_RECIPIENTS + index);
            recipients.add(running[draw::below(random_draw, running.len() as u32) as usize]);
        }
        recipients.extend(
            self.subscriptions.iter().filter(|(_, (from, _))| *from <= epoch).map(|(node, _)| (*node, ())),
        );
        self.subscriptions.retain(|_, (from, is_continuous)| *from > epoch || *is_continuous);
        ctx.send_all(
            recipients.keys().map(|node| NodeId(*node)),
            &Envelope::Server(Ceph::Map(self.maps.clone())),
        );
        for (osd, incarnation) in std::mem::take(&mut self.pending_boots) {
            self.boot(osd, incarnation, ctx);
        }
    }

    /// Marks a booting OSD up. If an earlier incarnation is still up on the map, that one is marked down
    /// first, because the restart lost its in-memory state. The two changes never share a map, or its peers would not
    /// notice them (`OSDMonitor::prepare_boot`).
    fn boot(&mut self, osd: u32, incarnation: u32, ctx: &mut Ctx<'_, Member>) {
        self.beacons.insert(osd, ctx.elapsed());
        let state = self.newest().osds[osd as usize];
        if state.up && state.incarnation == incarnation {
            return self.send_map(osd, ctx);
        }
        self.waiting_for_map.add(osd);
        let was_up = self.committing.as_ref().unwrap_or(&self.maps).last().is_up(osd);
        let pending_map = self.pending_map_mut(ctx);
        let epoch = pending_map.epoch;
        let state = &mut pending_map.osds[osd as usize];
        if state.up || was_up {
            (state.up, state.dead) = (false, state.incarnation != incarnation);
            self.pending_boots.insert(osd, incarnation);
            return;
        }
        (state.up, state.dead, state.incarnation, state.up_from) = (true, false, incarnation, epoch);
        if state.auto_out {
            (state.auto_out, state.reweight) = (false, ONE);
        }
        ctx.notable(|| Text::new("ceph-boots").with("osd", NodeId(osd)));
    }

    /// Sends the current map now, or the next map if changes are pending.
    fn send_map(&mut self, to: u32, ctx: &mut Ctx<'_, Member>) {
        if self.pending_map.is_some() || self.committing.is_some() {
            self.waiting_for_map.add(to);
        } else {
            ctx.send(NodeId(to), Envelope::Server(Ceph::Map(self.maps.clone())));
        }
    }

    /// Checks `mon_osd_min_up_ratio` or `mon_osd_min_in_ratio`. If too many OSDs seem to have failed, a
    /// network problem is more likely.
    fn meets_ratio(&self, percent: usize, counts: impl Fn(&super::OsdState) -> bool) -> bool {
        let osds = &self.newest().osds;
        osds.iter().filter(|osd| counts(osd)).count() * 100 >= percent * osds.len()
    }

    /// Whether enough OSDs are up that one more may be marked down.
    pub(crate) fn may_mark_down(&self) -> bool {
        self.meets_ratio(MIN_UP_PERCENT, |osd| osd.up)
    }

    /// Whether all OSDs in this one's rack are down, and there are other racks.
    fn is_rack_down(&self, osd: u32) -> bool {
        let rack = self.plan.racks[osd as usize];
        let mut rack_osds = (0..self.plan.osds).filter(|other| self.plan.racks[*other as usize] == rack);
        let has_other_racks = rack_osds.clone().count() < self.plan.osds as usize;
        has_other_racks && !rack_osds.any(|other| self.newest().is_up(other))
    }

    /// When an OSD was marked down, unless something keeps it from being marked out (elapsed ns).
    pub(crate) fn out_timer_start(&self, osd: u32) -> Option<Nanos> {
        let may_mark_out = self.plan.config.marks_out
            && !self.is_rack_down(osd)
            && self.meets_ratio(MIN_IN_PERCENT, |osd| osd.is_in());
        if may_mark_out { self.down_since.get(&osd).copied() } else { None }
    }

    /// Whether the monitors have a store, without which they cannot run.
    pub(crate) fn has_store(&self) -> bool {
        self.store == StoreState::Intact
    }

    /// Marks an OSD as down. `is_dead` says that its process is known to be gone, and `note` explains why.
    fn mark_down(&mut self, osd: u32, is_dead: bool, note: Text, ctx: &mut Ctx<'_, Member>) {
        if !self.newest().is_up(osd) || !self.may_mark_down() {
            return;
        }
        let state = &mut self.pending_map_mut(ctx).osds[osd as usize];
        (state.up, state.dead) = (false, is_dead);
        ctx.notable(|| note.with("osd", NodeId(osd)));
    }

    fn handle_failure_report(
        &mut self,
        from: u32,
        osd: u32,
        up_from: u32,
        silence: Option<Nanos>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let is_current =
            self.newest().osds.get(osd as usize).is_some_and(|state| state.up && state.up_from == up_from);
        if !is_current || !self.newest().is_up(from) {
            return;
        }
        self.waiting_for_map.add(from);
        match silence {
            // The report is withdrawn.
            None => {
                if let Some(reporters) = self.failure_reports.get_mut(&osd) {
                    reporters.remove(&from);
                }
            }
            // The connection was refused, so the process is gone.
            Some(0) => {
                self.mark_down(osd, true, Text::new("ceph-down-refuses").with("by", NodeId(from)), ctx)
            }
            Some(silence) => {
                let since = ctx.elapsed().saturating_sub(silence);
                self.failure_reports.get_or_insert_with(osd, Map::new).insert(from, since);
                self.check_failure(osd, ctx);
            }
        }
    }

    /// Marks an OSD down if reporters on enough hosts have missed it for the grace period.
    fn check_failure(&mut self, osd: u32, ctx: &mut Ctx<'_, Member>) {
        let Some(reports) = self.failure_reports.get(&osd) else { return };
        let (now, map) = (ctx.elapsed(), self.newest());
        let live_reports = reports.iter().filter(|(reporter, _)| map.is_up(**reporter));
        let hosts: Set<u32> =
            live_reports.clone().map(|(reporter, _)| (self.plan.hosts[*reporter as usize], ())).collect();
        let since = live_reports.clone().map(|(_, since)| *since).max().unwrap_or(now);
        let reporter = live_reports.map(|(reporter, _)| *reporter).next_back();
        if let Some(reporter) = reporter
            && hosts.len() >= MIN_DOWN_REPORTERS
            && now - since >= self.plan.config.heartbeat_grace()
        {
            let grace = Arg::Time(self.plan.config.heartbeat_grace());
            let note = Text::new("ceph-down-silent").with("by", NodeId(reporter)).with("time", grace);
            self.mark_down(osd, false, note, ctx);
        }
    }

    /// Marks OSDs down if they have sent no beacon for 900 s, even if too few peers are left to report them
    /// (`OSDMonitor::handle_osd_timeouts`).
    fn check_beacons(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, timeout) = (ctx.elapsed(), self.plan.config.beacon_timeout());
        let overdue = self.beacons.iter().filter(|(_, at)| now - **at > timeout).map(|(osd, _)| *osd);
        for osd in overdue.collect::<Vec<_>>() {
            self.mark_down(
                osd,
                false,
                Text::new("ceph-down-no-beacon").with("time", Arg::Time(timeout)),
                ctx,
            );
        }
    }

    /// Runs the periodic checks. An OSD that has been down for 10 min is marked out, unless its whole rack is
    /// down (`mon_osd_down_out_subtree_limit`), because repairing a rack is cheaper than copying all of its
    /// data.
    fn tick(&mut self, ctx: &mut Ctx<'_, Member>) {
        let suspects: Vec<u32> = self.failure_reports.keys().copied().collect();
        suspects.into_iter().for_each(|osd| self.check_failure(osd, ctx));
        self.check_beacons(ctx);
        let now = ctx.elapsed();
        let down: Vec<(u32, Nanos)> = self.down_since.iter().map(|(osd, since)| (*osd, *since)).collect();
        for (osd, since) in down {
            if self.is_rack_down(osd) {
                self.down_since.insert(osd, now);
                continue;
            }
            let is_in = self.newest().osds[osd as usize].is_in();
            let is_due = self.plan.config.marks_out && now - since >= self.plan.config.down_out_interval();
            if is_due && is_in && self.meets_ratio(MIN_IN_PERCENT, |osd| osd.is_in()) {
                let state = &mut self.pending_map_mut(ctx).osds[osd as usize];
                (state.reweight, state.auto_out) = (0, true);
                let interval = Arg::Time(self.plan.config.down_out_interval());
                ctx.notable(|| Text::new("ceph-out").with("osd", NodeId(osd)).with("time", interval));
            }
        }
        ctx.set_timer(self.plan.config.monitor_tick_interval(), Timer::SlowTick);
    }
}

impl Role<Member> for Monitor {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        if ctx.incarnation() == 0 {
            self.create_store(ctx);
        } else if disk.maps.is_some() {
            self.start_serving(ctx);
        } else {
            self.store = StoreState::Lost;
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
            Ceph::Map(maps) if self.store == StoreState::Rebuilding && maps.epoch() > self.maps.epoch() => {
                self.maps = maps
            }
            _ if self.store != StoreState::Intact => {}
            Ceph::Beacon => {
                self.beacons.insert(from.0, ctx.elapsed());
            }
            Ceph::Subscribe(epoch, is_continuous) if epoch > self.maps.epoch() => {
                self.subscriptions.insert(from.0, (epoch, is_continuous));
            }
            Ceph::Subscribe(epoch, is_continuous) => {
                if is_continuous {
                    self.subscriptions.insert(from.0, (epoch, true));
                }
                ctx.send(from, Envelope::Server(Ceph::Map(self.maps.clone())));
            }
            Ceph::Boot(incarnation) => self.boot(from.0, incarnation, ctx),
            Ceph::Alive(epoch) => {
                if self.newest().osds[from.index()].up_thru < epoch {
                    self.waiting_for_map.add(from.0);
                    self.pending_map_mut(ctx).osds[from.index()].up_thru = epoch;
                } else {
                    self.send_map(from.0, ctx);
                }
            }
            Ceph::PgTemp(pg, osds) => {
                let temp = &self.newest().temp;
                if temp.get(&pg).map_or(osds.is_empty(), |current| *current == osds) {
                    return self.send_map(from.0, ctx);
                }
                self.waiting_for_map.add(from.0);
                let temp = &mut self.pending_map_mut(ctx).temp;
                if osds.is_empty() { drop(temp.remove(&pg)) } else { drop(temp.insert(pg, osds)) }
            }
            Ceph::Failure(osd, up_from, silence) => {
                self.handle_failure_report(from.0, osd, up_from, silence, ctx)
            }
            Ceph::Full(full) if self.newest().osds[from.index()].full != full => {
                self.pending_map_mut(ctx).osds[from.index()].full = full;
                ctx.note(|| Text::new(view::fullness_message(full)).with("osd", from));
            }
            Ceph::Command(osd, is_in) => {
                let state = &mut self.pending_map_mut(ctx).osds[osd as usize];
                (state.reweight, state.auto_out) = (if is_in { ONE } else { 0 }, false);
                ctx.notable(|| {
                    Text::new(if is_in { "ceph-in" } else { "ceph-out-by-hand" }).with("osd", NodeId(osd))
                });
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        match timer {
            Timer::Propose => self.propose(ctx),
            Timer::SlowTick if self.store == StoreState::Rebuilding => {
                ctx.notable(|| Text::new("ceph-store-rebuilt").with("epoch", self.maps.epoch()));
                self.create_store(ctx);
            }
            Timer::SlowTick => self.tick(ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        if self.disk.synced(ticket).contains(&true) {
            self.publish_map(ctx);
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        if action.id != REBUILD || self.store != StoreState::Lost {
            return false;
        }
        self.store = StoreState::Rebuilding;
        ctx.send_all((0..self.plan.osds).map(NodeId), &Envelope::Server(Ceph::Subscribe(0, false)));
        ctx.set_timer(self.plan.config.monitor_tick_interval(), Timer::SlowTick);
        true
    }

    fn digest(&self) -> u64 {
        let map = self.newest();
        let osds = map
            .osds
            .iter()
            .map(|osd| u64::from(osd.up) | u64::from(osd.reweight) << 1 | u64::from(osd.up_thru) << 32);
        let counts = [self.failure_reports.len(), self.down_since.len(), self.subscriptions.len()]
            .map(|count| count as u64);
        Digest::new().all(osds).all(counts).add(u64::from(map.epoch)).add(map.temp.len() as u64).end()
    }

    fn heap_bytes(&self) -> usize {
        4_096 + 100 * self.plan.osds as usize
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::monitor_view(self, status, detail)
    }
}
