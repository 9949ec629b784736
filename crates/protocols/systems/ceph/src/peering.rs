//! Peering (`PeeringState`). Before a primary serves a PG in a new interval, it finds the authoritative log
//! and has every replica adopt it, so that no acknowledged write is lost.
//!
//! The "up set" is the running OSDs that CRUSH assigns to the PG. The "acting set" is the OSDs that serve it, which
//! differs while the up set is being backfilled (`pg_temp`). The steps are the variants of [`PeeringState`].

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::view::Text;

use super::group::{Pg, PgRole};
use super::message::{Ceph, Log, PgMessage};
use super::osd::AfterSync;
use super::params::PlantedBug;
use super::pg::{History, Info, PgCopy, Version};
use super::primary::{PeeringState, PrimaryState};
use super::prior::find_best_info;
use super::{Member, Osd, Timer};
use netsplit_parts::host::Envelope;

/// An OSD that is missing more objects than this does not become primary yet
/// (`osd_force_auth_primary_missing_objects`).
const MAX_PRIMARY_MISSING: u64 = 100;

/// Returns the acting set that a PG should have, primary first, and the OSDs of the up set that need backfill.
/// `source` is the OSD with the authoritative log. An OSD is recoverable if that log reaches back to its last write.
fn wanted_acting_set(
    infos: &[(u32, Info)],
    (source, best_info): (u32, Info),
    up: &[u32],
    acting: &[u32],
    size: usize,
) -> (Vec<u32>, Vec<u32>) {
    let info = |osd: u32| infos.iter().find(|(other, _)| *other == osd).map(|(_, info)| *info);
    let is_recoverable =
        |osd: u32| info(osd).is_some_and(|info| info.exists && info.complete && info.last >= best_info.tail);
    let lag = |info: Info| u64::from(info.missing_count) + best_info.last.number.abs_diff(info.last.number);
    let can_be_primary =
        |osd: &u32| is_recoverable(*osd) && info(*osd).is_some_and(|info| lag(info) <= MAX_PRIMARY_MISSING);
    let primary = up.first().copied().filter(can_be_primary).unwrap_or(source);
    let mut wanted = vec![primary];
    wanted.extend(up.iter().copied().filter(|osd| *osd != primary && is_recoverable(*osd)));
    let backfill_targets: Vec<u32> =
        up.iter().copied().filter(|osd| *osd != primary && !is_recoverable(*osd)).collect();
    // During backfill, OSDs with complete copies fill the acting set. Its current members are preferred.
    let mut others: Vec<u32> = infos.iter().map(|(osd, _)| *osd).filter(|osd| is_recoverable(*osd)).collect();
    others.retain(|osd| !up.contains(osd) && !wanted.contains(osd));
    small::sort_by_key(&mut others, |osd| u64::from(!acting.contains(osd)));
    wanted.extend(others.into_iter().take(size.saturating_sub(wanted.len())));
    (wanted, backfill_targets)
}

impl Osd {
    /// Starts a new interval after a PG's up or acting set has changed.
    pub(super) fn start_peering_interval(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (me, log, now) = (self.me, self.plan.config.log, ctx.elapsed());
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let old_role = std::mem::replace(&mut pg.role, PgRole::Stray);
        let interval_start = pg.interval_start;
        match pg.acting.first().copied() {
            Some(primary) if primary == me => {
                let mut primary = PrimaryState::new(pg.readable);
                if let PgRole::Primary(old_role) = old_role {
                    primary.waiting_ops = old_role.unanswered();
                }
                pg.role = PgRole::Primary(Box::new(primary));
                let up_thru = self.maps.last().osds[me as usize].up_thru.max(self.up_thru_wanted);
                if up_thru < interval_start {
                    self.up_thru_wanted = self.maps.epoch();
                    self.send_to_monitors(Ceph::Alive(self.up_thru_wanted), ctx);
                }
                if self.plan.config.broken == PlantedBug::NoPeering {
                    self.skip_peering(pg_id, ctx)
                } else {
                    self.get_info(pg_id, ctx)
                }
            }
            _ if !pg.copy.exists && !pg.up.contains(&me) && !pg.acting.contains(&me) => {
                self.groups.remove(&pg_id);
            }
            Some(primary) if pg.copy.exists => {
                let info = pg.info(log, now);
                self.send_pg_message(primary, pg_id, PgMessage::Notify(info), ctx);
            }
            _ => {}
        }
    }

    /// The planted bug: skips peering and treats the primary's own log as authoritative.
    fn skip_peering(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let others = pg.acting[1..].to_vec();
        let Some((copy, primary)) = pg.primary_mut() else { return };
        let info = Info { last: copy.base, ..copy.info(u32::MAX, 0) };
        primary.infos = others.iter().map(|osd| (*osd, info)).collect();
        primary.replicas = others;
        self.activate(pg_id, ctx);
    }

    /// GetInfo: queries the OSDs in the prior set.
    fn get_info(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let prior = self.prior_set(pg_id);
        let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
            return;
        };
        let history = copy.history;
        let to_query = prior
            .probe
            .keys()
            .filter(|osd| !primary.infos.contains_key(osd) && !primary.awaited.contains(osd));
        let to_query: Vec<u32> = to_query.copied().collect();
        primary.awaited.extend(to_query.iter().map(|osd| (*osd, ())));
        primary.awaited.retain(|osd, ()| prior.probe.contains(osd));
        primary.has_unconfirmed_down = prior.has_unconfirmed_down;
        let old_state = primary.step;
        primary.step = if prior.blocked { PeeringState::Down } else { PeeringState::GetInfo };
        let has_all_infos = primary.awaited.is_empty() && !prior.blocked;
        if prior.blocked && old_state != PeeringState::Down {
            ctx.note(|| Text::new("ceph-blocked").with("group", super::pg_name(pg_id)));
        }
        to_query
            .into_iter()
            .for_each(|osd| self.send_pg_message(osd, pg_id, PgMessage::Query(history, None), ctx));
        if has_all_infos {
            self.choose_acting(pg_id, ctx);
        }
    }

    /// Handles another OSD's summary of its copy.
    pub(super) fn handle_notify(&mut self, from: u32, pg_id: u32, info: Info, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let is_member = pg.up.contains(&from) || pg.acting.contains(&from);
        let is_clean = pg.copy.history.clean >= pg.interval_start;
        let Some((copy, primary)) = pg.primary_mut() else { return };
        if !matches!(primary.step, PeeringState::GetInfo | PeeringState::Down | PeeringState::Incomplete) {
            if is_clean && !is_member && info.exists {
                self.send_pg_message(from, pg_id, PgMessage::Remove, ctx);
            } else if !primary.infos.contains_key(&from) {
                primary.infos.insert(from, info);
            }
            return;
        }
        primary.prior_lease_end = primary.prior_lease_end.max(now + info.readable);
        primary.infos.insert(from, info);
        primary.awaited.remove(&from);
        // A later `last_epoch_started` makes earlier intervals irrelevant, so recompute the prior set.
        let has_newer_history = copy.history.merge(info.history);
        if has_newer_history || primary.step == PeeringState::Incomplete {
            self.get_info(pg_id, ctx);
        } else if primary.awaited.is_empty() && primary.step == PeeringState::GetInfo {
            self.choose_acting(pg_id, ctx);
        }
    }

    /// GetLog: chooses the authoritative log and the acting set, and fetches that log (`choose_acting`).
    fn choose_acting(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (me, size, log_limit) = (self.me, self.plan.config.size as usize, self.plan.config.log);
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let (up, acting) = (pg.up.clone(), pg.acting.clone());
        let Some((copy, primary)) = pg.primary_mut() else { return };
        let own_info = copy.info(log_limit, 0);
        let infos: Vec<(u32, Info)> =
            primary.infos.iter().map(|(osd, info)| (*osd, *info)).chain([(me, own_info)]).collect();
        let Some((source, best_info)) = find_best_info(&infos, me) else {
            primary.step = PeeringState::Incomplete;
            if up != acting {
                primary.requested_temp = Some(Vec::new());
                self.send_to_monitors(Ceph::PgTemp(pg_id, Vec::new()), ctx);
            }
            return;
        };
        let (wanted, backfill_targets) = wanted_acting_set(&infos, (source, best_info), &up, &acting, size);
        if wanted != acting {
            let pg_temp = if wanted == up { Vec::new() } else { wanted };
            (primary.step, primary.requested_temp) = (PeeringState::WaitActingChange, Some(pg_temp.clone()));
            return self.send_to_monitors(Ceph::PgTemp(pg_id, pg_temp), ctx);
        }
        primary.replicas = wanted[1..].iter().chain(&backfill_targets).copied().collect();
        small::sort(&mut primary.replicas);
        (primary.backfill_targets, primary.requested_temp) = (backfill_targets, None);
        if source == me {
            return self.get_missing(pg_id, ctx);
        }
        let (history, last) = (copy.history, copy.last());
        primary.step = PeeringState::GetLog;
        primary.awaited = [(source, ())].into_iter().collect();
        self.send_pg_message(source, pg_id, PgMessage::Query(history, Some(last)), ctx);
    }

    /// Answers the primary's query with this OSD's info or log.
    pub(super) fn handle_query(
        &mut self,
        from: u32,
        pg_id: u32,
        history: History,
        after: Option<Version>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (log_limit, now) = (self.plan.config.log, ctx.elapsed());
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        pg.copy.history.merge(history);
        let (info, copy) = (pg.info(log_limit, now), &pg.copy);
        let answer = match after {
            None => PgMessage::Notify(info),
            Some(after) => {
                let missing = copy.missing.iter().map(|(key, version)| (*key, *version)).collect();
                let (common, entries) = (copy.floor(after), copy.after(after));
                PgMessage::Log(Arc::new(Log { info, common, entries, missing }))
            }
        };
        self.send_pg_message(from, pg_id, answer, ctx);
    }

    /// Handles a log. A primary receives the authoritative log or a replica's log, and a replica receives the
    /// log to adopt.
    pub(super) fn handle_log(&mut self, from: u32, pg_id: u32, log: &Log, ctx: &mut Ctx<'_, Member>) {
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let Some((copy, primary)) = pg.primary_mut() else {
            return self.activate_replica(pg_id, log.info, Some(log), ctx);
        };
        if primary.awaited.remove(&from).is_none() {
            return;
        }
        copy.history.merge(log.info.history);
        primary.infos.insert(from, log.info);
        match primary.step {
            PeeringState::GetLog => {
                copy.merge(log.common, &log.entries);
                copy.started = copy.started.max(log.info.started);
                primary.peer_missing.insert(from, log.missing.iter().copied().collect());
                self.get_missing(pg_id, ctx);
            }
            PeeringState::GetMissing => {
                primary.peer_missing.insert(from, copy.lacking(log.info.last, &log.entries, &log.missing));
                if primary.awaited.is_empty() {
                    self.wait_up_thru(pg_id, ctx);
                }
            }
            _ => {}
        }
    }

    /// GetMissing: queries the replicas whose logs differ from the primary's or that are missing objects.
    fn get_missing(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
            return;
        };
        primary.step = PeeringState::GetMissing;
        let differs = |osd: &&u32| {
            let is_up_to_date = |info: &Info| info.last == copy.last() && info.missing_count == 0;
            !primary.backfill_targets.contains(osd) && !primary.infos.get(osd).is_some_and(is_up_to_date)
        };
        let to_query: Vec<(u32, u32)> = primary
            .replicas
            .iter()
            .filter(differs)
            .map(|osd| (*osd, primary.infos.get(osd).map_or(0, |info| info.started)))
            .collect();
        primary.awaited = to_query.iter().map(|(osd, _)| (*osd, ())).collect();
        let history = copy.history;
        if to_query.is_empty() {
            return self.wait_up_thru(pg_id, ctx);
        }
        for (osd, epoch) in to_query {
            self.send_pg_message(
                osd,
                pg_id,
                PgMessage::Query(history, Some(Version { epoch, number: 0 })),
                ctx,
            );
        }
    }

    /// WaitUpThru: waits until the map shows future primaries that this interval may have accepted writes.
    fn wait_up_thru(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let up_thru = self.maps.last().osds[self.me as usize].up_thru;
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let interval_start = pg.interval_start;
        let Some((_, primary)) = pg.primary_mut() else { return };
        primary.step = PeeringState::WaitUpThru;
        if up_thru >= interval_start {
            self.activate(pg_id, ctx);
        }
    }

    /// Activating: sends the authoritative log to all replicas and backfill targets, which persist it.
    fn activate(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (me, epoch, config) = (self.me, self.maps.epoch(), &self.plan.config);
        let (min_size, log_limit) = (config.required_copies() as usize, config.log);
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let (has_min_size, interval_start) = (pg.acting.len() >= min_size, pg.interval_start);
        let Some((copy, primary)) = pg.primary_mut() else { return };
        copy.exists = true;
        if has_min_size {
            copy.started = epoch;
        }
        primary.step = PeeringState::Activating;
        primary.awaited = primary.replicas.iter().chain([&me]).map(|osd| (*osd, ())).collect();
        let info = copy.info(log_limit, 0);
        let mut messages: Vec<(u32, PgMessage)> = Vec::new();
        for osd in &primary.replicas {
            let peer_info = primary.infos.get(osd).copied().unwrap_or_default();
            let needs_backfill = primary.backfill_targets.contains(osd);
            if !needs_backfill && peer_info.last == info.last {
                messages.push((*osd, PgMessage::Info(info)));
                continue;
            }
            let common = if needs_backfill { copy.base } else { copy.floor(peer_info.last) };
            let info = Info { complete: !needs_backfill, ..info };
            let log = Log { info, common, entries: copy.after(common), missing: Vec::new() };
            messages.push((*osd, PgMessage::Log(Arc::new(log))));
            primary
                .infos
                .insert(*osd, Info { exists: true, last: info.last, complete: !needs_backfill, ..peer_info });
        }
        messages.into_iter().for_each(|(osd, message)| self.send_pg_message(osd, pg_id, message, ctx));
        self.persist_pg(pg_id, AfterSync::PrimaryActivation { pg_id, interval_start }, ctx);
    }

    /// Adopts the primary's log and info on a replica.
    fn activate_replica(&mut self, pg_id: u32, info: Info, log: Option<&Log>, ctx: &mut Ctx<'_, Member>) {
        let readable = ctx.elapsed() + self.plan.config.read_lease();
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let (interval_start, copy) = (pg.interval_start, &mut pg.copy);
        if let PgRole::Replica = pg.role {
            // Already a replica, so this only announces that the PG is active or clean.
            if copy.history.merge(info.history) {
                self.persist_pg(pg_id, AfterSync::Nothing, ctx);
            }
            return;
        }
        match log {
            Some(log) if !info.complete => {
                let objects = std::mem::take(&mut copy.objects);
                *copy = PgCopy { base: log.common, objects, history: copy.history, ..PgCopy::default() };
                copy.log.extend(&log.entries);
                pg.backfill_progress = 0;
            }
            Some(log) => copy.merge(log.common, &log.entries),
            None => copy.merge(info.last, &[]),
        }
        (copy.exists, copy.complete, copy.started) = (true, info.complete, copy.started.max(info.started));
        copy.history.merge(info.history);
        (pg.role, pg.readable) = (PgRole::Replica, readable);
        self.persist_pg(pg_id, AfterSync::ReplicaActivation { pg_id, interval_start }, ctx);
    }

    /// Handles `pg_info`: a replica's confirmation on the primary, or the primary's activation on a replica.
    pub(super) fn handle_info(&mut self, from: u32, pg_id: u32, info: Info, ctx: &mut Ctx<'_, Member>) {
        if self.groups.get(&pg_id).is_some_and(|pg| pg.primary().is_some()) {
            self.on_activation_durable(from, pg_id, ctx);
        } else {
            self.activate_replica(pg_id, info, None, ctx);
        }
    }

    /// Records that an OSD has persisted its activation. Once all have, peering is complete.
    pub(super) fn on_activation_durable(&mut self, from: u32, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (min_size, log_limit, now) =
            (self.plan.config.required_copies() as usize, self.plan.config.log, ctx.elapsed());
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let (has_min_size, interval_start) = (pg.acting.len() >= min_size, pg.interval_start);
        let Some((copy, primary)) = pg.primary_mut() else { return };
        primary.awaited.remove(&from);
        if primary.step != PeeringState::Activating || !primary.awaited.is_empty() {
            return;
        }
        primary.step = if has_min_size { PeeringState::Active } else { PeeringState::Peered };
        copy.history.started = copy.started;
        let (info, replicas) = (copy.info(log_limit, 0), primary.replicas.clone());
        if !primary.has_unconfirmed_down {
            primary.prior_lease_end = 0;
        } else if primary.prior_lease_end > now {
            ctx.set_timer(primary.prior_lease_end - now, Timer::Readable(pg_id, interval_start));
        }
        let text = if has_min_size { "ceph-active" } else { "ceph-peered" };
        ctx.note(|| Text::new(text).with("group", super::pg_name(pg_id)).with("epoch", interval_start));
        ctx.send_all(
            replicas.iter().map(|osd| NodeId(*osd)),
            &Envelope::Server(Ceph::Pg(pg_id, self.maps.epoch(), PgMessage::Info(info))),
        );
        self.persist_pg(pg_id, AfterSync::Nothing, ctx);
        self.renew_lease(pg_id, ctx);
        self.serve_waiting_ops(pg_id, ctx);
        self.queue_recovery(pg_id, ctx);
    }

    /// Rechecks peering after a map change, because an OSD that a PG is waiting for may have come up or gone
    /// down.
    pub(super) fn recheck_peering(&mut self, ctx: &mut Ctx<'_, Member>) {
        let ids: Vec<u32> =
            self.groups.iter().filter(|(_, pg)| pg.primary().is_some()).map(|(pg_id, _)| *pg_id).collect();
        let maps = self.maps.clone();
        let map = maps.last();
        for pg_id in ids {
            let Some((_, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
                continue;
            };
            let has_lost_peer = primary.awaited.keys().any(|osd| !map.is_up(*osd));
            primary.infos.retain(|osd, _| map.is_up(*osd));
            match primary.step {
                PeeringState::GetInfo | PeeringState::Down => {
                    primary.awaited.retain(|osd, ()| map.is_up(*osd));
                    self.get_info(pg_id, ctx);
                }
                PeeringState::GetLog | PeeringState::GetMissing if has_lost_peer => {
                    (primary.awaited, primary.infos) = (Set::new(), Map::new());
                    self.get_info(pg_id, ctx);
                }
                PeeringState::WaitActingChange
                    if primary.requested_temp.iter().flatten().any(|osd| !map.is_up(*osd)) =>
                {
                    self.get_info(pg_id, ctx)
                }
                PeeringState::WaitUpThru => self.wait_up_thru(pg_id, ctx),
                _ => {}
            }
        }
    }

    /// Repeats the requests that the monitors have not answered.
    pub(super) fn resend_monitor_requests(&mut self, ctx: &mut Ctx<'_, Member>) {
        let mut requests: Vec<Ceph> = Vec::new();
        if self.maps.last().osds[self.me as usize].up_thru < self.up_thru_wanted {
            requests.push(Ceph::Alive(self.maps.epoch()));
        }
        for (pg_id, pg) in self.groups.iter() {
            let Some(primary) = pg.primary() else { continue };
            requests.extend(primary.requested_temp.clone().map(|wanted| Ceph::PgTemp(*pg_id, wanted)));
        }
        if !self.waiting_for_map.is_empty() {
            requests.push(Ceph::Subscribe(self.maps.epoch() + 1, false));
        }
        requests.into_iter().for_each(|request| self.send_to_monitors(request, ctx));
    }
}
