//! Recovery and backfill, which copy missing objects a few at a time. Recovery copies the objects that the
//! log lists, and backfill compares and copies a whole PG.

use netsplit_sim::node::Ctx;
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::view::Text;

use super::group::Pg;
use super::lead::{Lead, Repair, Step};
use super::map::Fullness;
use super::message::{Ceph, Peer, Progress, Reserve};
use super::osd::Then;
use super::pg::{Held, Version};
use super::store::Write;
use super::{Member, Osd, Timer};

/// The object to be copied next.
fn next(held: &Held, lead: &Lead) -> Option<u64> {
    let free = |key: &&u64| !lead.flying.contains_key(key);
    if lead.repair.as_ref().is_some_and(|repair| repair.fills) {
        let differs = |key: &u64, at: &Version| lead.theirs.values().any(|has| has.get(key) != Some(at));
        return held
            .objects
            .range_from(&lead.cursor)
            .find(|(key, (at, _))| differs(key, at))
            .map(|(key, _)| *key);
    }
    let own = held.missing.keys().find(free);
    own.or_else(|| lead.lacks.values().flat_map(Map::keys).find(free)).copied()
}

impl Osd {
    /// Queues a recovery or backfill if a peered PG needs one, and otherwise tries to mark it clean.
    pub(super) fn restore(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((held, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
        if !lead.has_peered() || lead.repair.is_some() {
            return;
        }
        let recovers = !held.missing.is_empty() || lead.lacks.values().any(|lacks| !lacks.is_empty());
        let fills = lead.fills.iter().any(|osd| !lead.infos.get(osd).is_some_and(|info| info.whole));
        if !recovers && !fills {
            return self.finish(id, ctx);
        }
        let mut asks = if recovers { lead.follows.clone() } else { lead.fills.clone() };
        small::sort(&mut asks);
        asks.reverse();
        lead.repair = Some(Repair { fills: !recovers, asks, ..Repair::default() });
        self.repairs.push(id);
        self.admit(ctx);
    }

    /// Grants local and remote reservations, up to `osd_max_backfills` of each.
    pub(super) fn admit(&mut self, ctx: &mut Ctx<'_, Member>) {
        let most = self.plan.config.backfills as usize;
        let mine: Vec<u32> = self.repairs.iter().take(most).copied().collect();
        for id in mine {
            let lead = self.groups.get_mut(&id).and_then(Pg::leading).map(|(_, lead)| lead);
            let Some(repair) = lead.and_then(|lead| lead.repair.as_mut()) else { continue };
            if !std::mem::replace(&mut repair.admitted, true) {
                self.reserve(id, ctx);
            }
        }
        let mut granted: Vec<(u32, u32)> = Vec::new();
        for (id, leader, may) in self.guests.iter_mut().take(most) {
            if !std::mem::replace(may, true) {
                granted.push((*id, *leader));
            }
        }
        for (id, leader) in granted {
            let whole = self.groups.get(&id).is_some_and(|pg| pg.held.whole);
            let grant = if whole { Peer::RecoveryReserve } else { Peer::BackfillReserve };
            self.say(leader, id, grant(Reserve::Grant), ctx);
        }
    }

    /// Requests the next remote reservation, or starts copying once all are granted.
    fn reserve(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((_, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
        let Some(repair) = &mut lead.repair else { return };
        let fills = repair.fills;
        if let Some(osd) = repair.asks.last().copied() {
            let ask = if fills { Peer::BackfillReserve } else { Peer::RecoveryReserve };
            return self.say(osd, id, ask(Reserve::Request), ctx);
        }
        repair.runs = true;
        if !fills {
            return self.pump(id, ctx);
        }
        (lead.cursor, lead.theirs) = (0, Map::new());
        lead.owes = lead.fills.iter().map(|osd| (*osd, ())).collect();
        let fills = lead.fills.clone();
        ctx.note(|| Text::new("ceph-backfills").with("group", super::named(id)));
        fills.into_iter().for_each(|osd| self.say(osd, id, Peer::Scan, ctx));
    }

    /// Cancels the reservations of PGs that are starting a new interval.
    pub(super) fn withdraw(&mut self, groups: &[u32]) {
        self.repairs.retain(|id| !groups.contains(id));
        self.guests.retain(|(id, ..)| !groups.contains(id));
    }

    fn reserved(&mut self, from: u32, id: u32, what: Reserve, fills: bool, ctx: &mut Ctx<'_, Member>) {
        match what {
            Reserve::Request if fills && self.fullness() >= Fullness::Backfill => {
                self.say(from, id, Peer::BackfillReserve(Reserve::Reject), ctx);
            }
            Reserve::Request => {
                self.guests.push((id, from, false));
                self.admit(ctx);
            }
            Reserve::Release => {
                self.guests.retain(|(group, ..)| *group != id);
                self.admit(ctx);
            }
            Reserve::Grant => {
                let lead = self.groups.get_mut(&id).and_then(Pg::leading).map(|(_, lead)| lead);
                if let Some(repair) = lead.and_then(|lead| lead.repair.as_mut()) {
                    repair.asks.retain(|osd| *osd != from);
                    self.reserve(id, ctx);
                }
            }
            Reserve::Reject => {
                let since = self.groups.get(&id).map_or(0, |pg| pg.since);
                ctx.note(|| {
                    Text::new("ceph-too-full")
                        .with("osd", netsplit_sim::NodeId(from))
                        .with("group", super::named(id))
                });
                self.release(id, ctx);
                ctx.set_timer(self.plan.config.retry(), Timer::Retry(id, since));
            }
        }
    }

    /// Releases a repair's local and remote reservations.
    fn release(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let Some((_, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
        let Some(repair) = lead.repair.take() else { return };
        let asked = if repair.fills { lead.fills.clone() } else { lead.follows.clone() };
        let release = if repair.fills { Peer::BackfillReserve } else { Peer::RecoveryReserve };
        for osd in asked.into_iter().filter(|osd| !repair.asks.contains(osd)) {
            self.say(osd, id, release(Reserve::Release), ctx);
        }
        self.repairs.retain(|group| *group != id);
        self.admit(ctx);
    }

    /// Starts copying objects, up to `osd_recovery_max_active` at a time.
    fn pump(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let most = self.plan.config.recovery as usize;
        loop {
            let flying =
                self.groups.values().filter_map(Pg::lead).map(|lead| lead.flying.len()).sum::<usize>();
            let Some((held, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
            let Some(repair) = lead.repair.as_ref().filter(|repair| repair.runs && lead.owes.is_empty())
            else {
                return;
            };
            let (fills, key) = (repair.fills, next(held, lead));
            match key {
                Some(_) if flying >= most => return,
                Some(key) => {
                    if fills {
                        lead.cursor = key + 1;
                    }
                    if !self.fetch(id, key, ctx) {
                        return;
                    }
                }
                None if !lead.flying.is_empty() => return,
                None if fills => {
                    lead.cursor = u64::MAX;
                    lead.owes = lead.fills.iter().map(|osd| (*osd, ())).collect();
                    let fills = lead.fills.clone();
                    return fills
                        .into_iter()
                        .for_each(|osd| self.say(osd, id, Peer::Backfill(Progress::Finish), ctx));
                }
                None => {
                    self.release(id, ctx);
                    return self.restore(id, ctx);
                }
            }
        }
    }

    /// Starts copying an object, pulling it first if the primary is missing it. Returns false if no OSD has
    /// it.
    pub(super) fn fetch(&mut self, id: u32, key: u64, ctx: &mut Ctx<'_, Member>) -> bool {
        let me = self.me;
        let Some((held, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return false };
        if lead.flying.contains_key(&key) {
            return true;
        }
        if let Some(needed) = held.missing.get(&key) {
            let lacks = |osd: &u32| lead.lacks.get(osd).is_some_and(|lacks| lacks.contains_key(&key));
            let has = lead.infos.iter().find(|(osd, info)| {
                let knows = info.lacks == 0 || lead.lacks.contains_key(osd);
                info.exists && info.whole && info.last >= *needed && knows && !lacks(osd)
            });
            let Some(source) = has.map(|(osd, _)| *osd) else { return false };
            lead.flying.insert(key, [(me, ())].into_iter().collect());
            self.say(source, id, Peer::Pull(key), ctx);
            return true;
        }
        let Some((at, value)) = held.objects.get(&key).copied() else {
            for (_, lacks) in lead.lacks.iter_mut() {
                lacks.remove(&key);
            }
            return true;
        };
        let lacks = |osd: &&u32| {
            let recovers = lead.lacks.get(osd).is_some_and(|lacks| lacks.contains_key(&key));
            recovers || lead.theirs.get(osd).is_some_and(|has| has.get(&key) != Some(&at))
        };
        let to: Set<u32> = lead.follows.iter().filter(lacks).map(|osd| (*osd, ())).collect();
        if !to.is_empty() {
            lead.flying.insert(key, to.clone());
        }
        to.keys().for_each(|osd| self.say(*osd, id, Peer::Push(key, at, value), ctx));
        true
    }

    /// Records that an OSD has a copied object on disk, and continues the repair.
    pub(super) fn copied(&mut self, from: u32, id: u32, key: u64, ctx: &mut Ctx<'_, Member>) {
        let Some((held, lead)) = self.groups.get_mut(&id).and_then(Pg::leading) else { return };
        let at = held.objects.get(&key).map_or(Version::default(), |(at, _)| *at);
        if let Some(lacks) = lead.lacks.get_mut(&from) {
            lacks.remove(&key);
        }
        if let Some(theirs) = lead.theirs.get_mut(&from) {
            theirs.insert(key, at);
        }
        if let Some(open) = lead.flying.get_mut(&key) {
            open.remove(&from);
            if open.is_empty() {
                lead.flying.remove(&key);
            }
        }
        if lead.fills.contains(&from) {
            let there = held.objects.iter().filter(|(key, _)| **key < lead.cursor).count();
            let part = there * 1000 / held.objects.len().max(1);
            self.say(from, id, Peer::Backfill(Progress::Part(part as u16)), ctx);
        }
        self.serve(id, ctx);
        let running: Vec<u32> = self.repairs.clone();
        running.into_iter().for_each(|id| self.pump(id, ctx));
    }

    /// Handles the messages for recovery and backfill.
    pub(super) fn repair(&mut self, from: u32, id: u32, what: Peer, ctx: &mut Ctx<'_, Member>) {
        match what {
            Peer::RecoveryReserve(what) => return self.reserved(from, id, what, false, ctx),
            Peer::BackfillReserve(what) => return self.reserved(from, id, what, true, ctx),
            Peer::PushReply(key) => return self.copied(from, id, key, ctx),
            _ => {}
        }
        let Some(pg) = self.groups.get_mut(&id) else { return };
        let since = pg.since;
        match what {
            Peer::Scan => {
                let digest = pg.held.objects.iter().map(|(key, (at, _))| (*key, *at)).collect();
                self.say(from, id, Peer::Digest(digest), ctx);
            }
            Peer::Digest(digest) => {
                let Some((held, lead)) = pg.leading() else { return };
                let known = |key: &u64| held.objects.contains_key(key);
                let extra: Vec<u64> = digest.iter().map(|(key, _)| *key).filter(|key| !known(key)).collect();
                lead.theirs.insert(from, digest.iter().copied().filter(|(key, _)| known(key)).collect());
                lead.owes.remove(&from);
                if !extra.is_empty() {
                    self.say(from, id, Peer::Drop(extra), ctx);
                }
                self.pump(id, ctx);
            }
            Peer::Drop(keys) => {
                for key in &keys {
                    pg.held.objects.remove(key);
                }
                self.save(id, Then::Nothing, ctx);
            }
            Peer::Pull(key) => {
                if let Some((at, value)) = pg.held.objects.get(&key).copied() {
                    self.say(from, id, Peer::Push(key, at, value), ctx);
                }
            }
            Peer::Push(key, at, value) => {
                let leads = pg.lead().is_some();
                pg.held.store(key, at, value);
                self.disk.write(Write::Object(id, key, at, value), ctx);
                self.after(
                    if leads { Then::Pulled(id, since, key) } else { Then::Pushed(id, since, key) },
                    ctx,
                );
            }
            Peer::Backfill(Progress::Part(part)) => pg.filled = part,
            Peer::Backfill(Progress::Finish) => {
                pg.held.whole = true;
                self.save(id, Then::Filled(id, since), ctx);
            }
            Peer::Backfill(Progress::Finished) => {
                let Some((_, lead)) = pg.leading() else { return };
                if let Some(info) = lead.infos.get_mut(&from) {
                    info.whole = true;
                }
                lead.owes.remove(&from);
                if lead.owes.is_empty() {
                    lead.theirs.clear();
                    self.release(id, ctx);
                    self.restore(id, ctx);
                }
            }
            Peer::Remove if !pg.follows() && pg.lead().is_none() => {
                self.groups.remove(&id);
                self.disk.write(Write::Remove(id), ctx);
                self.after(Then::Nothing, ctx);
            }
            _ => {}
        }
    }

    /// Finishes a repair by removing `pg_temp`, or else by marking the PG clean and deleting stray copies.
    fn finish(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let (size, limit, epoch) = (self.plan.config.size as usize, self.plan.config.log, self.maps.epoch());
        let Some(pg) = self.groups.get_mut(&id) else { return };
        let (up, acting, since) = (pg.up.clone(), pg.acting.clone(), pg.since);
        let Some((held, lead)) = pg.leading() else { return };
        if up != acting {
            lead.wants = Some(Vec::new());
            return self.tell_monitors(Ceph::Temp(id, Vec::new()), ctx);
        }
        if acting.len() < size || lead.step != Step::Active || held.history.clean >= since {
            return;
        }
        held.history.clean = epoch;
        let (info, follows) = (held.info(limit, 0), lead.follows.clone());
        let strays = lead.infos.iter().filter(|(osd, info)| info.exists && !acting.contains(osd));
        let strays: Vec<u32> = strays.map(|(osd, _)| *osd).collect();
        lead.infos.retain(|osd, _| acting.contains(osd));
        ctx.note(|| Text::new("ceph-clean").with("group", super::named(id)));
        follows.into_iter().for_each(|osd| self.say(osd, id, Peer::Info(info), ctx));
        strays.into_iter().for_each(|osd| self.say(osd, id, Peer::Remove, ctx));
        self.save(id, Then::Nothing, ctx);
    }
}
