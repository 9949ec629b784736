//! Client reads and writes. The primary orders writes, sends each to all replicas, and acknowledges it once
//! all of them have it on disk.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::time::Nanos;

use super::group::Pg;
use super::message::{Ceph, Op, PgMessage};
use super::osd::AfterSync;
use super::params::PlantedBug;
use super::pg::{Entry, Version};
use super::primary::PendingWrite;
use super::store::Write;
use super::{Member, Osd, Timer};
use netsplit_parts::host::Envelope;

impl Osd {
    fn reply(&mut self, client: NodeId, op: &Op, value: Option<u64>, ctx: &mut Ctx<'_, Member>) {
        self.served += 1;
        ctx.send(client, Envelope::Server(Ceph::Answer(op.number, value)));
    }

    /// Handles a client's request, and sends the client a newer map if its own is stale. An OSD that is not
    /// the primary drops the request, and the client resends it.
    pub(super) fn handle_op(&mut self, from: NodeId, op: Op, ctx: &mut Ctx<'_, Member>) {
        self.share_map(from, op.epoch, ctx);
        let pg_id = self.plan.group(op.key);
        let is_blocked_by_full_pool = self.maps.last().full && op.value.is_some();
        match self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) {
            Some((_, primary_state)) if !is_blocked_by_full_pool => {
                primary_state.waits.push((from, op));
                self.serve_waiting_ops(pg_id, ctx);
            }
            Some(_) => {}
            None => self.misrouted += 1,
        }
    }

    /// Serves the queued requests that are no longer blocked, in order for each object.
    pub(super) fn serve_waiting_ops(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (now, mut index, mut blocked_keys) = (ctx.elapsed(), 0, Set::new());
        loop {
            let Some((copy, primary_state)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
                return;
            };
            let has_lease = now >= primary_state.former
                && (now <= primary_state.lease || self.plan.config.broken == PlantedBug::OldMap);
            let Some((client, op)) =
                primary_state.waits.get(index).copied().filter(|_| primary_state.is_active() && has_lease)
            else {
                return;
            };
            let is_degraded =
                copy.missing.contains_key(&op.key) || op.value.is_some() && primary_state.lacks(op.key);
            let has_pending_write =
                op.value.is_none() && primary_state.writes.iter().any(|write| write.entry.key == op.key);
            if blocked_keys.contains(&op.key) || is_degraded || has_pending_write {
                blocked_keys.add(op.key);
                index += 1;
                if is_degraded {
                    self.recover_object(pg_id, op.key, ctx);
                }
                continue;
            }
            primary_state.waits.remove(index);
            match op.value {
                None => {
                    let value = copy.objects.get(&op.key).map(|(_, value)| *value);
                    self.reply(client, &op, value, ctx);
                }
                Some(value) => self.start_write(pg_id, client, op, value, ctx),
            }
        }
    }

    fn start_write(&mut self, pg_id: u32, client: NodeId, op: Op, value: u64, ctx: &mut Ctx<'_, Member>) {
        let (me, epoch) = (self.me, self.maps.epoch());
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let interval_start = pg.since;
        let Some((copy, primary_state)) = pg.primary_mut() else { return };
        let request_id = (client.0, op.number);
        if op.again {
            // Detect duplicates among the pending writes and in the log.
            if let Some(write) = primary_state.writes.iter_mut().find(|write| write.entry.by == request_id) {
                write.op = op;
                return;
            }
            if copy.log.iter().rev().any(|entry| entry.by == request_id) {
                return self.reply(client, &op, None, ctx);
            }
        }
        let new_version = Version { epoch, number: copy.last().number + 1 };
        let prior_version = copy.objects.get(&op.key).map_or(Version::default(), |(version, _)| *version);
        let entry = Entry { at: new_version, before: prior_version, key: op.key, value, by: request_id };
        copy.record(entry, true);
        let mut replica_writes: Vec<(u32, bool)> = Vec::new();
        for osd in &primary_state.follows {
            if let Some(info) = primary_state.infos.get_mut(osd) {
                info.last = new_version;
            }
            // A backfill target gets only the log entry if the backfill has not reached this object yet.
            let stores_object = !primary_state.fills.contains(osd) || op.key < primary_state.cursor;
            if let Some(target_objects) = primary_state.theirs.get_mut(osd).filter(|_| stores_object) {
                target_objects.insert(op.key, new_version);
            }
            replica_writes.push((*osd, stores_object));
        }
        let waiting_for = replica_writes.iter().map(|(osd, _)| (*osd, ())).chain([(me, ())]).collect();
        primary_state.writes.push(PendingWrite { entry, open: waiting_for, client, op });
        replica_writes.into_iter().for_each(|(osd, stores_object)| {
            self.send_pg_message(osd, pg_id, PgMessage::Write(entry, stores_object), ctx)
        });
        self.disk.write(Write::Entry(pg_id, entry, true), ctx);
        self.after_sync(AfterSync::PrimaryWrite { pg_id, interval_start, version: new_version }, ctx);
    }

    /// Stores a write from the primary on a replica.
    pub(super) fn handle_replica_write(
        &mut self,
        pg_id: u32,
        entry: Entry,
        stores_object: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(pg) = self.groups.get_mut(&pg_id).filter(|pg| pg.is_replica()) else { return };
        pg.held.record(entry, stores_object);
        let interval_start = pg.since;
        self.disk.write(Write::Entry(pg_id, entry, stores_object), ctx);
        self.after_sync(AfterSync::ReplicaWrite { pg_id, interval_start, version: entry.at }, ctx);
    }

    /// Records that an OSD has a write on disk, and replies to the client once all of them do.
    pub(super) fn on_write_durable(
        &mut self,
        from: u32,
        pg_id: u32,
        version: Version,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let acks_early = self.plan.config.broken == PlantedBug::Early && from == self.me;
        let Some((_, primary_state)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else { return };
        let Some(index) = primary_state.writes.iter().position(|write| write.entry.at == version) else {
            return;
        };
        primary_state.writes[index].open.remove(&from);
        if primary_state.writes[index].open.is_empty() || acks_early {
            let write = primary_state.writes.remove(index);
            self.acknowledged.push((pg_id, version));
            self.reply(write.client, &write.op, None, ctx);
            self.serve_waiting_ops(pg_id, ctx);
        }
    }

    /// Asks the replicas to extend the read lease to 16 s from now, and schedules the next renewal halfway
    /// through.
    pub(super) fn renew_lease(&mut self, pg_id: u32, ctx: &mut Ctx<'_, Member>) {
        let (now, duration) = (ctx.elapsed(), self.plan.config.read_lease());
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let (interval_start, others) = (pg.since, pg.acting.get(1..).unwrap_or_default().to_vec());
        pg.readable = now + duration;
        let Some((_, primary_state)) =
            pg.primary_mut().filter(|(_, primary_state)| primary_state.has_peered())
        else {
            return;
        };
        primary_state.sent = now + duration;
        if others.is_empty() {
            primary_state.lease = primary_state.sent;
        }
        others
            .into_iter()
            .for_each(|osd| self.send_pg_message(osd, pg_id, PgMessage::Lease(now + duration), ctx));
        ctx.set_timer(duration / 2, Timer::Lease(pg_id, interval_start));
    }

    /// Handles a replica's acknowledgment of the lease.
    pub(super) fn handle_lease_ack(
        &mut self,
        from: u32,
        pg_id: u32,
        until: Nanos,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let now = ctx.elapsed();
        let Some(pg) = self.groups.get_mut(&pg_id) else { return };
        let others = pg.acting.get(1..).unwrap_or_default().to_vec();
        let Some((_, primary_state)) = pg.primary_mut() else { return };
        let had_expired = now > primary_state.lease;
        primary_state.agreed.insert(from, until);
        let min_acked = others.iter().map(|osd| primary_state.agreed.get(osd).copied().unwrap_or(0)).min();
        primary_state.lease = min_acked.unwrap_or(primary_state.sent).min(primary_state.sent);
        if had_expired {
            self.serve_waiting_ops(pg_id, ctx);
        }
    }
}
