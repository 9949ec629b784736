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
        ctx.send(client, Envelope::Server(Ceph::OpReply(op.number, value)));
    }

    /// Handles a client's request, and sends the client a newer map if its own is stale. An OSD that is not
    /// the primary drops the request, and the client resends it.
    pub(super) fn handle_op(&mut self, from: NodeId, op: Op, ctx: &mut Ctx<'_, Member>) {
        self.share_map(from, op.epoch, ctx);
        let pg_id = self.plan.group(op.key);
        let is_blocked_by_full_pool = self.maps.last().full && op.value.is_some();
        match self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) {
            Some((_, primary)) if !is_blocked_by_full_pool => {
                primary.waiting_ops.push((from, op));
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
            let Some((copy, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else {
                return;
            };
            let has_lease = now >= primary.prior_lease_end
                && (now <= primary.lease || self.plan.config.broken == PlantedBug::ServesWithStaleMap);
            if !primary.is_active() || !has_lease {
                return;
            }
            let Some((client, op)) = primary.waiting_ops.get(index).copied() else { return };
            let is_degraded =
                copy.missing.contains_key(&op.key) || op.value.is_some() && primary.is_degraded(op.key);
            let has_pending_write =
                op.value.is_none() && primary.writes.iter().any(|write| write.entry.key == op.key);
            if blocked_keys.contains(&op.key) || is_degraded || has_pending_write {
                blocked_keys.add(op.key);
                index += 1;
                if is_degraded {
                    self.recover_object(pg_id, op.key, ctx);
                }
                continue;
            }
            primary.waiting_ops.remove(index);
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
        let interval_start = pg.interval_start;
        let Some((copy, primary)) = pg.primary_mut() else { return };
        let request_id = (client.0, op.number);
        if op.is_retry {
            // Detect duplicates among the pending writes and in the log.
            if let Some(write) = primary.writes.iter_mut().find(|write| write.entry.request_id == request_id)
            {
                write.op = op;
                return;
            }
            if copy.log.iter().rev().any(|entry| entry.request_id == request_id) {
                return self.reply(client, &op, None, ctx);
            }
        }
        let new_version = Version { epoch, number: copy.last().number + 1 };
        let prior_version = copy.objects.get(&op.key).map_or(Version::default(), |(version, _)| *version);
        let entry = Entry { at: new_version, prior_version, key: op.key, value, request_id };
        copy.record(entry, true);
        let mut replica_writes: Vec<(u32, bool)> = Vec::new();
        for osd in &primary.replicas {
            if let Some(info) = primary.infos.get_mut(osd) {
                info.last = new_version;
            }
            // A backfill target gets only the log entry if the backfill has not reached this object yet.
            let stores_object = !primary.backfill_targets.contains(osd) || op.key < primary.cursor;
            if stores_object && let Some(target_objects) = primary.backfilled.get_mut(osd) {
                target_objects.insert(op.key, new_version);
            }
            replica_writes.push((*osd, stores_object));
        }
        let waiting_for = replica_writes.iter().map(|(osd, _)| (*osd, ())).chain([(me, ())]).collect();
        primary.writes.push(PendingWrite { entry, awaited: waiting_for, client, op });
        replica_writes.into_iter().for_each(|(osd, stores_object)| {
            self.send_pg_message(osd, pg_id, PgMessage::RepOp(entry, stores_object), ctx)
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
        pg.copy.record(entry, stores_object);
        let interval_start = pg.interval_start;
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
        let acks_early = self.plan.config.broken == PlantedBug::AckBeforeReplication && from == self.me;
        let Some((_, primary)) = self.groups.get_mut(&pg_id).and_then(Pg::primary_mut) else { return };
        let Some(index) = primary.writes.iter().position(|write| write.entry.at == version) else {
            return;
        };
        primary.writes[index].awaited.remove(&from);
        if primary.writes[index].awaited.is_empty() || acks_early {
            let write = primary.writes.remove(index);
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
        let (interval_start, others) = (pg.interval_start, pg.acting.get(1..).unwrap_or_default().to_vec());
        pg.readable = now + duration;
        let Some((_, primary)) = pg.primary_mut().filter(|(_, primary)| primary.has_peered()) else {
            return;
        };
        primary.requested_lease = now + duration;
        if others.is_empty() {
            primary.lease = primary.requested_lease;
        }
        others
            .into_iter()
            .for_each(|osd| self.send_pg_message(osd, pg_id, PgMessage::Lease(now + duration), ctx));
        ctx.set_timer(duration / 2, Timer::Lease(pg_id, interval_start));
    }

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
        let Some((_, primary)) = pg.primary_mut() else { return };
        let had_expired = now > primary.lease;
        primary.acked_leases.insert(from, until);
        let min_acked = others.iter().map(|osd| primary.acked_leases.get(osd).copied().unwrap_or(0)).min();
        primary.lease = min_acked.unwrap_or(primary.requested_lease).min(primary.requested_lease);
        if had_expired {
            self.serve_waiting_ops(pg_id, ctx);
        }
    }
}
