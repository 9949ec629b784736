//! Recovery and backfill, which copy missing objects a few at a time. Recovery copies the objects that the
//! log lists, and backfill compares and copies a whole PG.
//!
//! Each OSD has `osd_max_backfills` slots for repairs that it leads, and as many for those of other primaries. A primary
//! reserves one of its own ("local") and one on each OSD involved ("remote") before it copies anything.

use netsplit_sim::node::Ctx;
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::view::Text;

use super::group::Pg;
use super::map::Fullness;
use super::message::{Ceph, PgMessage, Progress, Reserve};
use super::osd::{AfterSync, RemoteReservation};
use super::pg::{PgCopy, Version};
use super::primary::{PeeringState, PrimaryState, Repair};
use super::store::Write;
use super::{Member, Osd, Timer};

fn next_object(copy: &PgCopy, primary: &PrimaryState) -> Option<u64> {
    let is_idle = |key: &&u64| !primary.in_flight.contains_key(key);
    if primary.repair.as_ref().is_some_and(|repair| repair.is_backfill) {
        let differs = |key: &u64, version: &Version| {
            primary.backfilled.values().any(|objects| objects.get(key) != Some(version))
        };
        return copy
            .objects
            .range_from(&primary.cursor)
            .find(|(key, (version, _))| differs(key, version))
            .map(|(key, _)| *key);
    }
    let missing_locally = copy.missing.keys().find(is_idle);
    missing_locally.or_else(|| primary.peer_missing.values().flat_map(Map::keys).find(is_idle)).copied()
}

impl Osd {
    /// Queues a recovery or backfill if a peered PG needs one, and otherwise tries to mark it clean.
    pub(super) fn queue_recovery(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
            return;
        };
        if !primary.has_peered() || primary.repair.is_some() {
            return;
        }
        let needs_recovery =
            !copy.missing.is_empty() || primary.peer_missing.values().any(|missing| !missing.is_empty());
        let needs_backfill = primary
            .backfill_targets
            .iter()
            .any(|osd| !primary.infos.get(osd).is_some_and(|info| info.complete));
        if !needs_recovery && !needs_backfill {
            return self.try_mark_clean(pg_id, ctx);
        }
        let mut to_reserve =
            if needs_recovery { primary.replicas.clone() } else { primary.backfill_targets.clone() };
        small::sort(&mut to_reserve);
        to_reserve.reverse();
        primary.repair =
            Some(Repair { is_backfill: !needs_recovery, ungranted: to_reserve, ..Repair::default() });
        self.local_reservations.push(pg_id);
        self.grant_reservations(ctx);
    }

    fn repair_mut(&mut self, pg_id: u32) -> Option<&mut Repair> {
        let (_, primary) = self.groups.get_mut(&pg_id)?.primary_mut()?;
        primary.repair.as_mut()
    }

    /// Grants local and remote reservations, up to `osd_max_backfills` of each.
    pub(super) fn grant_reservations(&mut self, ctx: &mut Ctx<'_, Member>) {
        let max_active = self.plan.config.backfills as usize;
        let local: Vec<u32> = self.local_reservations.iter().take(max_active).copied().collect();
        for pg_id in local {
            if let Some(repair) = self.repair_mut(pg_id)
                && !repair.has_local_slot
            {
                repair.has_local_slot = true;
                self.request_next_reservation(pg_id, ctx);
            }
        }
        let mut granted: Vec<(u32, u32)> = Vec::new();
        for reservation in self.remote_reservations.iter_mut().take(max_active) {
            if !reservation.is_granted {
                reservation.is_granted = true;
                granted.push((reservation.pg_id, reservation.primary));
            }
        }
        for (pg_id, primary) in granted {
            let is_complete = self.groups.get(&pg_id).is_some_and(|pg| pg.copy.complete);
            let grant = if is_complete { PgMessage::RecoveryReserve } else { PgMessage::BackfillReserve };
            self.send_pg_message(primary, pg_id, grant(Reserve::Grant), ctx);
        }
    }

    /// Requests the next remote reservation, or starts copying once all are granted.
    fn request_next_reservation(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((_, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else { return };
        let Some(repair) = &mut primary.repair else { return };
        let is_backfill = repair.is_backfill;
        if let Some(osd) = repair.ungranted.last().copied() {
            let request = if is_backfill { PgMessage::BackfillReserve } else { PgMessage::RecoveryReserve };
            return self.send_pg_message(osd, pg_id, request(Reserve::Request), ctx);
        }
        repair.is_running = true;
        if !is_backfill {
            return self.start_recovery_ops(pg_id, ctx);
        }
        (primary.cursor, primary.backfilled) = (0, Map::new());
        primary.awaited = primary.backfill_targets.iter().map(|osd| (*osd, ())).collect();
        let targets = primary.backfill_targets.clone();
        ctx.note(|| Text::new("ceph-backfills").with("group", super::pg_name(pg_id)));
        targets.into_iter().for_each(|osd| self.send_pg_message(osd, pg_id, PgMessage::Scan, ctx));
    }

    /// Cancels the reservations of PGs that are starting a new interval.
    pub(super) fn cancel_reservations(&mut self, groups: &[u32]) {
        self.local_reservations.retain(|pg_id| !groups.contains(pg_id));
        self.remote_reservations.retain(|reservation| !groups.contains(&reservation.pg_id));
    }

    fn handle_reservation(
        &mut self,
        from: u32,
        pg_id: u32,
        message: Reserve,
        is_backfill: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        match message {
            Reserve::Request if is_backfill && self.fullness() >= Fullness::BackfillFull => {
                self.send_pg_message(from, pg_id, PgMessage::BackfillReserve(Reserve::Reject), ctx);
            }
            Reserve::Request => {
                self.remote_reservations.push(RemoteReservation { pg_id, primary: from, is_granted: false });
                self.grant_reservations(ctx);
            }
            Reserve::Release => {
                self.remote_reservations.retain(|reservation| reservation.pg_id != pg_id);
                self.grant_reservations(ctx);
            }
            Reserve::Grant => {
                if let Some(repair) = self.repair_mut(pg_id) {
                    repair.ungranted.retain(|osd| *osd != from);
                    self.request_next_reservation(pg_id, ctx);
                }
            }
            Reserve::Reject => {
                let interval_start = self.groups.get(&pg_id).map_or(0, |pg| pg.interval_start);
                ctx.note(|| {
                    Text::new("ceph-too-full")
                        .with("osd", netsplit_sim::NodeId(from))
                        .with("group", super::pg_name(pg_id))
                });
                self.release_reservations(pg_id, ctx);
                ctx.set_timer(
                    self.plan.config.backfill_retry_interval(),
                    Timer::RetryBackfill(pg_id, interval_start),
                );
            }
        }
    }

    /// Releases a repair's local and remote reservations.
    fn release_reservations(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((_, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else { return };
        let Some(repair) = primary.repair.take() else { return };
        let reserved_osds =
            if repair.is_backfill { primary.backfill_targets.clone() } else { primary.replicas.clone() };
        let release =
            if repair.is_backfill { PgMessage::BackfillReserve } else { PgMessage::RecoveryReserve };
        for osd in reserved_osds.into_iter().filter(|osd| !repair.ungranted.contains(osd)) {
            self.send_pg_message(osd, pg_id, release(Reserve::Release), ctx);
        }
        self.local_reservations.retain(|group| *group != pg_id);
        self.grant_reservations(ctx);
    }

    /// Starts copying objects, up to `osd_recovery_max_active` at a time.
    fn start_recovery_ops(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let max_active = self.plan.config.recovery as usize;
        loop {
            let in_flight = self
                .groups
                .values()
                .filter_map(Pg::primary)
                .map(|primary| primary.in_flight.len())
                .sum::<usize>();
            let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
                return;
            };
            let Some(repair) =
                primary.repair.as_ref().filter(|repair| repair.is_running && primary.awaited.is_empty())
            else {
                return;
            };
            let (is_backfill, key) = (repair.is_backfill, next_object(copy, primary));
            match key {
                Some(_) if in_flight >= max_active => return,
                Some(key) => {
                    if is_backfill {
                        primary.cursor = key + 1;
                    }
                    if !self.recover_object(pg_id, key, ctx) {
                        return;
                    }
                }
                None if !primary.in_flight.is_empty() => return,
                None if is_backfill => {
                    // Every key is now behind the cursor, so the targets store all further writes.
                    primary.cursor = u64::MAX;
                    primary.awaited = primary.backfill_targets.iter().map(|osd| (*osd, ())).collect();
                    let targets = primary.backfill_targets.clone();
                    return targets.into_iter().for_each(|osd| {
                        self.send_pg_message(osd, pg_id, PgMessage::Backfill(Progress::Finish), ctx)
                    });
                }
                None => {
                    self.release_reservations(pg_id, ctx);
                    return self.queue_recovery(pg_id, ctx);
                }
            }
        }
    }

    /// Starts copying an object, pulling it first if the primary is missing it. Returns false if no OSD has
    /// it.
    pub(super) fn recover_object(&mut self, pg_id: u32, key: u64, ctx: &mut Ctx<'_, Member>) -> bool {
        let me = self.me;
        let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
            return false;
        };
        if primary.in_flight.contains_key(&key) {
            return true;
        }
        if let Some(needed) = copy.missing.get(&key) {
            let is_missing_on =
                |osd: &u32| primary.peer_missing.get(osd).is_some_and(|missing| missing.contains_key(&key));
            let holder = primary.infos.iter().find(|(osd, info)| {
                let has_known_missing_set = info.missing_count == 0 || primary.peer_missing.contains_key(osd);
                info.exists
                    && info.complete
                    && info.last >= *needed
                    && has_known_missing_set
                    && !is_missing_on(osd)
            });
            let Some(source) = holder.map(|(osd, _)| *osd) else { return false };
            primary.in_flight.insert(key, [(me, ())].into_iter().collect());
            self.send_pg_message(source, pg_id, PgMessage::Pull(key), ctx);
            return true;
        }
        let Some((version, value)) = copy.objects.get(&key).copied() else {
            for (_, missing) in primary.peer_missing.iter_mut() {
                missing.remove(&key);
            }
            return true;
        };
        let needs_push = |osd: &&u32| {
            let needs_recovery =
                primary.peer_missing.get(osd).is_some_and(|missing| missing.contains_key(&key));
            needs_recovery
                || primary.backfilled.get(osd).is_some_and(|objects| objects.get(&key) != Some(&version))
        };
        let to: Set<u32> = primary.replicas.iter().filter(needs_push).map(|osd| (*osd, ())).collect();
        if !to.is_empty() {
            primary.in_flight.insert(key, to.clone());
        }
        to.keys()
            .for_each(|osd| self.send_pg_message(*osd, pg_id, PgMessage::Push(key, version, value), ctx));
        true
    }

    /// Records that an OSD has a copied object on disk, and continues the repair.
    pub(super) fn on_object_recovered(&mut self, from: u32, pg_id: u32, key: u64, ctx: &mut Ctx<'_, Member>) {
        let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
            return;
        };
        let version = copy.objects.get(&key).map_or(Version::default(), |(version, _)| *version);
        if let Some(missing) = primary.peer_missing.get_mut(&from) {
            missing.remove(&key);
        }
        if let Some(target_objects) = primary.backfilled.get_mut(&from) {
            target_objects.insert(key, version);
        }
        if let Some(waiting_for) = primary.in_flight.get_mut(&key) {
            waiting_for.remove(&from);
            if waiting_for.is_empty() {
                primary.in_flight.remove(&key);
            }
        }
        if primary.backfill_targets.contains(&from) {
            let copied = copy.objects.iter().filter(|(key, _)| **key < primary.cursor).count();
            let progress = copied * 1000 / copy.objects.len().max(1);
            self.send_pg_message(from, pg_id, PgMessage::Backfill(Progress::Part(progress as u16)), ctx);
        }
        self.serve_waiting_ops(pg_id, ctx);
        let running: Vec<u32> = self.local_reservations.clone();
        running.into_iter().for_each(|pg_id| self.start_recovery_ops(pg_id, ctx));
    }

    pub(super) fn handle_recovery_message(
        &mut self,
        from: u32,
        pg_id: u32,
        message: PgMessage,
        ctx: &mut Ctx<'_, Member>,
    ) {
        match message {
            PgMessage::RecoveryReserve(message) => {
                return self.handle_reservation(from, pg_id, message, false, ctx);
            }
            PgMessage::BackfillReserve(message) => {
                return self.handle_reservation(from, pg_id, message, true, ctx);
            }
            PgMessage::PushReply(key) => return self.on_object_recovered(from, pg_id, key, ctx),
            _ => {}
        }
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let interval_start = pg.interval_start;
        match message {
            PgMessage::Scan => {
                let digest = pg.copy.objects.iter().map(|(key, (version, _))| (*key, *version)).collect();
                self.send_pg_message(from, pg_id, PgMessage::ScanDigest(digest), ctx);
            }
            PgMessage::ScanDigest(digest) => {
                let Some((copy, primary)) = pg.primary_mut() else { return };
                let is_stored = |key: &u64| copy.objects.contains_key(key);
                let extra: Vec<u64> =
                    digest.iter().map(|(key, _)| *key).filter(|key| !is_stored(key)).collect();
                primary
                    .backfilled
                    .insert(from, digest.iter().copied().filter(|(key, _)| is_stored(key)).collect());
                primary.awaited.remove(&from);
                if !extra.is_empty() {
                    self.send_pg_message(from, pg_id, PgMessage::BackfillRemove(extra), ctx);
                }
                self.start_recovery_ops(pg_id, ctx);
            }
            PgMessage::BackfillRemove(keys) => {
                for key in &keys {
                    pg.copy.objects.remove(key);
                }
                self.persist_pg(pg_id, AfterSync::Nothing, ctx);
            }
            PgMessage::Pull(key) => {
                if let Some((version, value)) = pg.copy.objects.get(&key).copied() {
                    self.send_pg_message(from, pg_id, PgMessage::Push(key, version, value), ctx);
                }
            }
            PgMessage::Push(key, version, value) => {
                let is_primary = pg.primary().is_some();
                pg.copy.store(key, version, value);
                self.disk.write(Write::Object(pg_id, key, version, value), ctx);
                self.after_sync(
                    if is_primary {
                        AfterSync::Pulled { pg_id, interval_start, key }
                    } else {
                        AfterSync::Pushed { pg_id, interval_start, key }
                    },
                    ctx,
                );
            }
            PgMessage::Backfill(Progress::Part(progress)) => pg.backfill_progress = progress,
            PgMessage::Backfill(Progress::Finish) => {
                pg.copy.complete = true;
                self.persist_pg(pg_id, AfterSync::Backfilled { pg_id, interval_start }, ctx);
            }
            PgMessage::Backfill(Progress::Finished) => {
                let Some((_, primary)) = pg.primary_mut() else { return };
                if let Some(info) = primary.infos.get_mut(&from) {
                    info.complete = true;
                }
                primary.awaited.remove(&from);
                if primary.awaited.is_empty() {
                    primary.backfilled.clear();
                    self.release_reservations(pg_id, ctx);
                    self.queue_recovery(pg_id, ctx);
                }
            }
            PgMessage::Remove if !pg.is_replica() && pg.primary().is_none() => {
                self.groups.remove(&pg_id);
                self.disk.write(Write::Remove(pg_id), ctx);
                self.after_sync(AfterSync::Nothing, ctx);
            }
            _ => {}
        }
    }

    /// Finishes a repair by removing `pg_temp`, or else by marking the PG clean and deleting stray copies.
    fn try_mark_clean(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (size, log_limit, epoch) =
            (self.plan.config.size as usize, self.plan.config.log, self.maps.epoch());
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let (up, acting, interval_start) = (pg.up.clone(), pg.acting.clone(), pg.interval_start);
        let Some((copy, primary)) = pg.primary_mut() else { return };
        if up != acting {
            primary.requested_temp = Some(Vec::new());
            return self.send_to_monitors(Ceph::PgTemp(pg_id, Vec::new()), ctx);
        }
        if acting.len() < size || primary.step != PeeringState::Active || copy.history.clean >= interval_start
        {
            return;
        }
        copy.history.clean = epoch;
        let (info, replicas) = (copy.info(log_limit, 0), primary.replicas.clone());
        let strays = primary.infos.iter().filter(|(osd, info)| info.exists && !acting.contains(osd));
        let strays: Vec<u32> = strays.map(|(osd, _)| *osd).collect();
        primary.infos.retain(|osd, _| acting.contains(osd));
        ctx.note(|| Text::new("ceph-clean").with("group", super::pg_name(pg_id)));
        replicas.into_iter().for_each(|osd| self.send_pg_message(osd, pg_id, PgMessage::Info(info), ctx));
        strays.into_iter().for_each(|osd| self.send_pg_message(osd, pg_id, PgMessage::Remove, ctx));
        self.persist_pg(pg_id, AfterSync::Nothing, ctx);
    }
}
