//! Client reads and writes. The primary orders writes, sends each to all replicas, and acknowledges it once
//! all of them have it on disk.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::time::Nanos;

use super::group::Pg;
use super::lead::Pending;
use super::message::{Ceph, Op, Peer};
use super::osd::Then;
use super::params::Broken;
use super::pg::{Entry, Version};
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
    pub(super) fn request(&mut self, from: NodeId, op: Op, ctx: &mut Ctx<'_, Member>) {
        self.share(from, op.epoch, ctx);
        let id = self.plan.group(op.key);
        let full = self.maps.last().full && op.value.is_some();
        match self.groups.get_mut(&id).and_then(Pg::leading) {
            Some((_, lead)) if !full => {
                lead.waits.push((from, op));
                self.serve(id, ctx);
            }
            Some(_) => {}
            None => self.misrouted += 1,
        }
    }

    /// Serves the queued requests that are no longer blocked, in order for each object.
    pub(super) fn serve(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let (now, mut at, mut later) = (ctx.elapsed(), 0, Set::new());
        loop {
            let Some((held, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
            let may = now >= lead.former && (now <= lead.lease || self.plan.config.broken == Broken::OldMap);
            let Some((client, op)) = lead.waits.get(at).copied().filter(|_| lead.is_active() && may) else {
                return;
            };
            let lacking = held.missing.contains_key(&op.key) || op.value.is_some() && lead.lacks(op.key);
            let written = op.value.is_none() && lead.writes.iter().any(|write| write.entry.key == op.key);
            if later.contains(&op.key) || lacking || written {
                later.add(op.key);
                at += 1;
                if lacking {
                    self.fetch(id, op.key, ctx);
                }
                continue;
            }
            lead.waits.remove(at);
            match op.value {
                None => {
                    let value = held.objects.get(&op.key).map(|(_, value)| *value);
                    self.reply(client, &op, value, ctx);
                }
                Some(value) => self.write(id, client, op, value, ctx),
            }
        }
    }

    fn write(&mut self, id: u32, client: NodeId, op: Op, value: u64, ctx: &mut Ctx<'_, Member>) {
        let (me, epoch) = (self.me, self.maps.epoch());
        let Some(pg) = self.groups.get_mut(&id) else { return };
        let since = pg.since;
        let Some((held, lead)) = pg.leading() else { return };
        let by = (client.0, op.number);
        if op.again {
            // Detect duplicates among the pending writes and in the log.
            if let Some(write) = lead.writes.iter_mut().find(|write| write.entry.by == by) {
                write.op = op;
                return;
            }
            if held.log.iter().rev().any(|entry| entry.by == by) {
                return self.reply(client, &op, None, ctx);
            }
        }
        let at = Version { epoch, number: held.last().number + 1 };
        let before = held.objects.get(&op.key).map_or(Version::default(), |(version, _)| *version);
        let entry = Entry { at, before, key: op.key, value, by };
        held.record(entry, true);
        let mut says: Vec<(u32, bool)> = Vec::new();
        for osd in &lead.follows {
            if let Some(info) = lead.infos.get_mut(osd) {
                info.last = at;
            }
            // A backfill target gets only the log entry if the backfill has not reached this object yet.
            let object = !lead.fills.contains(osd) || op.key < lead.cursor;
            if let Some(theirs) = lead.theirs.get_mut(osd).filter(|_| object) {
                theirs.insert(op.key, at);
            }
            says.push((*osd, object));
        }
        let open = says.iter().map(|(osd, _)| (*osd, ())).chain([(me, ())]).collect();
        lead.writes.push(Pending { entry, open, client, op });
        says.into_iter().for_each(|(osd, object)| self.say(osd, id, Peer::Write(entry, object), ctx));
        self.disk.write(Write::Entry(id, entry, true), ctx);
        self.after(Then::Own(id, since, at), ctx);
    }

    /// Stores a write from the primary on a replica.
    pub(super) fn copy(&mut self, id: u32, entry: Entry, object: bool, ctx: &mut Ctx<'_, Member>) {
        let Some(pg) = self.groups.get_mut(&id).filter(|pg| pg.follows()) else { return };
        pg.held.record(entry, object);
        let since = pg.since;
        self.disk.write(Write::Entry(id, entry, object), ctx);
        self.after(Then::Copied(id, since, entry.at), ctx);
    }

    /// Records that an OSD has a write on disk, and replies to the client once all of them do.
    pub(super) fn written(&mut self, from: u32, id: u32, at: Version, ctx: &mut Ctx<'_, Member>) {
        let early = self.plan.config.broken == Broken::Early && from == self.me;
        let Some((_, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
        let Some(place) = lead.writes.iter().position(|write| write.entry.at == at) else { return };
        lead.writes[place].open.remove(&from);
        if lead.writes[place].open.is_empty() || early {
            let write = lead.writes.remove(place);
            self.acknowledged.push((id, at));
            self.reply(write.client, &write.op, None, ctx);
            self.serve(id, ctx);
        }
    }

    /// Asks the replicas to extend the read lease to 16 s from now, and schedules the next renewal halfway
    /// through.
    pub(super) fn renew(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let (now, span) = (ctx.elapsed(), self.plan.config.lease());
        let Some(pg) = self.groups.get_mut(&id) else { return };
        let (since, others) = (pg.since, pg.acting.get(1..).unwrap_or_default().to_vec());
        pg.readable = now + span;
        let Some((_, lead)) = pg.leading().filter(|(_, lead)| lead.has_peered()) else { return };
        lead.sent = now + span;
        if others.is_empty() {
            lead.lease = lead.sent;
        }
        others.into_iter().for_each(|osd| self.say(osd, id, Peer::Lease(now + span), ctx));
        ctx.set_timer(span / 2, Timer::Lease(id, since));
    }

    /// Handles a replica's acknowledgment of the lease.
    pub(super) fn leased(&mut self, from: u32, id: u32, until: Nanos, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let Some(pg) = self.groups.get_mut(&id) else { return };
        let others = pg.acting.get(1..).unwrap_or_default().to_vec();
        let Some((_, lead)) = pg.leading() else { return };
        let waited = now > lead.lease;
        lead.agreed.insert(from, until);
        let least = others.iter().map(|osd| lead.agreed.get(osd).copied().unwrap_or(0)).min();
        lead.lease = least.unwrap_or(lead.sent).min(lead.sent);
        if waited {
            self.serve(id, ctx);
        }
    }
}
