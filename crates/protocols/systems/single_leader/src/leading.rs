//! The leader: orders writes, replicates them to the followers, and acknowledges them to clients.

use std::sync::Arc;

use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small;
use netsplit_sim::view::{Arg, Text};

use super::message::{Copy, Entry, Place};
use super::server::{Follower, Server, Sync, Timer, remembered, reply, token};
use super::{Fencing, FullDisk, Mistake, Reads};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;

/// The maximum number of entries in one message.
pub(super) const BATCH: usize = 64;

impl Server {
    pub(super) fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let reads = matches!(op.function, Function::Read | Function::Call);
        if reads && self.rules.reads != Reads::Leader {
            return self.read(request, ctx);
        }
        let (epoch, _) = remembered(request.session);
        if self.rules.fencing == Fencing::Clients && epoch > self.epoch {
            self.give_way(epoch, ctx);
        }
        if !self.leads() {
            let answer = match self.leader {
                Some(leader) => Answer::Redirect(Some(leader)),
                None => Answer::Refused(Cause::Unavailable),
            };
            return reply(&request, answer, 0, ctx);
        }
        match op.function {
            // The new leader is still applying the entries that it inherited.
            _ if self.applied < self.inherited => {
                reply(&request, Answer::Refused(Cause::Unavailable), 0, ctx)
            }
            Function::Read | Function::Call => self.answer_read(&request, ctx),
            Function::Write => self.write(request, ctx),
            _ => reply(&request, Answer::Refused(Cause::Unavailable), 0, ctx),
        }
    }

    /// Answers a read with the newest write to its key that is visible here.
    pub(super) fn answer_read(&mut self, request: &Request, ctx: &mut Ctx<'_, Self>) {
        let key = request.operation.key;
        let mut value = self.values.get(&key).copied();
        if self.leads() {
            let committed =
                self.canceled.keys().filter(|index| (self.applied + 1..=self.durable).contains(index));
            let entries = committed.filter_map(|index| Some((*index, *self.log.get(*index as usize - 1)?)));
            let newest = entries.rev().find(|(_, entry)| entry.operation.key == key);
            match newest {
                Some((index, entry)) => {
                    value = Some(entry.operation.value);
                    self.glimpsed.insert(index, entry);
                }
                None => self.glimpse(key),
            }
        }
        reply(request, Answer::Ok(value), 0, ctx);
    }

    /// A client cancels the wait for followers. The write cannot be rolled back, so it becomes visible.
    pub(super) fn cancel(&mut self, client: NodeId, number: u64, ctx: &mut Ctx<'_, Self>) {
        let mut waiting = self.waiting.iter();
        let found =
            waiting.find(|(_, request)| (request.client, request.operation.number) == (client, number));
        if let Some((index, request)) = found {
            ctx.note(|| {
                Text::new("sl-wait-canceled").with("client", client).with("key", request.operation.key)
            });
            self.canceled.add(*index);
        }
    }

    /// Records that a client has read a write that no follower has confirmed.
    fn glimpse(&mut self, key: u64) {
        if self.rules.classic {
            return;
        }
        let copied = self.followers.values().map(|follower| follower.stored).fold(self.inherited, u64::max);
        for at in (copied..self.applied).rev() {
            if let Some(entry) = self.log.get(at as usize).filter(|entry| entry.operation.key == key) {
                self.glimpsed.insert(at + 1, *entry);
                return;
            }
        }
    }

    fn write(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let entry = Entry { epoch: self.epoch, client: request.client, operation: request.operation };
        let keep = self.log.len() as u64;
        let classic = self.rules.classic;
        let buffered = !self.rules.own_disk && !ctx.disk_is_full();
        if !buffered && !self.save(keep, &[entry], Sync::Own(self.epoch, keep + 1), ctx) {
            match self.rules.full_disk {
                FullDisk::Reject => return reply(&request, Answer::Refused(Cause::Error), 0, ctx),
                FullDisk::Panic => return,
                FullDisk::Wait => {}
            }
        }
        self.log.push(entry);
        self.waiting.insert(keep + 1, request);
        self.schedule_flush(ctx);
        if classic {
            self.show(keep + 1);
            for peer in self.peers.clone() {
                self.replicate(peer, ctx);
            }
        } else if !self.rules.own_disk {
            self.acknowledge(ctx);
        }
    }

    /// Handles a finished sync: the entries up to `index` are on the leader's disk and can be replicated.
    pub(super) fn kept(&mut self, index: u64, ctx: &mut Ctx<'_, Self>) {
        let before = self.durable;
        self.durable = before.max(index);
        if !self.rules.classic {
            if self.rules.fallback > 0 && self.waits {
                let until = ctx.elapsed().saturating_add(self.rules.fallback);
                (before + 1..=self.durable)
                    .for_each(|write| self.deadlines.push(until, write, self.epoch as u32));
                self.arm(ctx);
            }
            for peer in self.peers.clone() {
                if self.followers.get(&peer.0).is_some_and(|follower| follower.next <= self.durable) {
                    self.replicate(peer, ctx);
                }
            }
        }
        self.acknowledge(ctx);
    }

    /// The number of entries that may be sent to followers.
    fn end(&self) -> u64 {
        if self.rules.classic { self.log.len() as u64 } else { self.durable }
    }

    pub(super) fn beat(&mut self, ctx: &mut Ctx<'_, Self>) {
        let told = !self.rules.silent();
        for peer in self.peers.clone() {
            if let Some(follower) = self.followers.get_mut(&peer.0).filter(|_| told) {
                // Resend entries that were sent before the last heartbeat and are still unacknowledged.
                if follower.has + 1 < follower.sent {
                    follower.next = follower.has + 1;
                }
                follower.sent = follower.next;
            }
            self.replicate(peer, ctx);
        }
        self.drop_silent_followers(ctx);
        ctx.set_timer(self.rules.heartbeat, Timer::Heartbeat(self.epoch));
    }

    /// Applies `wal_sender_timeout`, so that the next follower in order replaces a silent one.
    fn drop_silent_followers(&mut self, ctx: &mut Ctx<'_, Self>) {
        let timeout = self.rules.wal_sender_timeout;
        if !self.rules.first || timeout == 0 || self.needed() == 0 {
            return;
        }
        // A healthy follower answers every heartbeat, but no more often than that.
        let limit = timeout.max(2 * self.rules.heartbeat);
        let mut dropped = false;
        for (peer, follower) in self.followers.iter_mut() {
            if follower.streams && ctx.elapsed() - follower.progressed >= limit {
                (follower.streams, dropped) = (false, true);
                let node = NodeId(*peer);
                ctx.notable(|| {
                    Text::new("sl-sender-timeout").with("node", node).with("time", Arg::Time(limit))
                });
            }
        }
        if dropped {
            self.acknowledge(ctx);
        }
    }

    /// Sends every follower the rest of the log, as a clean shutdown does.
    pub(super) fn send_remaining(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.durable = self.log.len() as u64;
        for peer in self.peers.clone() {
            while self.followers.get(&peer.0).is_some_and(|follower| follower.next <= self.durable) {
                self.replicate(peer, ctx);
            }
        }
    }

    fn replicate(&mut self, to: NodeId, ctx: &mut Ctx<'_, Self>) {
        let total = self.end();
        let Some(follower) = self.followers.get_mut(&to.0) else { return };
        let from = (follower.next - 1).min(total) as usize;
        let until = (total as usize).min(from + BATCH);
        let entries: Arc<[Entry]> = self.log.slice(from, until).into();
        follower.next = until as u64 + 1;
        let after_epoch = if from == 0 { 0 } else { self.log.get(from - 1).map_or(0, |entry| entry.epoch) };
        let place = Place { epoch: self.epoch, after: from as u64, after_epoch, total };
        let message =
            if entries.is_empty() { Copy::Heartbeat(place) } else { Copy::Replicate(place, entries) };
        ctx.send(to, Envelope::Server(message));
    }

    /// Handles a follower's acknowledgment, which has its epoch and its confirmed and received positions.
    pub(super) fn acked(
        &mut self,
        from: NodeId,
        (epoch, stored, has): (u64, u64, u64),
        gap: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let classic = self.rules.classic;
        if epoch > self.epoch && !classic && self.leads() && self.rules.fencing != Fencing::Nothing {
            return self.give_way(epoch, ctx);
        }
        if !self.leads() || epoch != self.epoch {
            return;
        }
        let end = self.end();
        let Some(follower) = self.followers.get_mut(&from.0) else { return };
        // After a gap a backup steps back by half a batch at most. A lower position means that it lost its disk.
        if gap && classic && stored > 0 && stored + BATCH as u64 / 2 >= follower.stored {
            follower.next = (stored + 1).max(follower.stored + 1).min(follower.next);
        } else if gap {
            // The follower may have lost unsynced entries.
            follower.next = (stored + 1).min(follower.next);
            (follower.stored, follower.has) = (follower.stored.min(stored), follower.has.min(stored));
            follower.streams = false;
        } else {
            // A real standby whose disk hangs stops replying altogether.
            let progresses = stored > follower.stored || stored >= has;
            if progresses {
                follower.progressed = ctx.elapsed();
            }
            follower.stored = follower.stored.max(stored);
            follower.has = follower.has.max(has);
            follower.next = follower.next.max(has + 1);
            follower.streams |= progresses && has >= end;
        }
        if follower.next <= end {
            self.replicate(from, ctx);
        }
        // A follower that sends no acknowledgments must get all missing entries at once.
        while self.rules.silent() && self.followers.get(&from.0).is_some_and(|follower| follower.next <= end)
        {
            self.replicate(from, ctx);
        }
        if !self.waits && self.copied() >= self.log.len() as u64 {
            self.waits = true;
            ctx.notable(|| Text::new("sl-waits-again"));
        }
        self.acknowledge(ctx);
    }

    /// The highest log position that the required number of followers have confirmed.
    fn copied(&self) -> u64 {
        let needed = self.needed();
        if needed == 0 {
            return u64::MAX;
        }
        let early = self.rules.broken == Mistake::Early;
        let has = |follower: &Follower| if early { follower.next - 1 } else { follower.stored };
        if self.rules.first {
            let first = self.followers.values().filter(|follower| follower.streams).take(needed).map(has);
            return if first.clone().count() < needed { 0 } else { first.min().unwrap_or(0) };
        }
        let mut stored: Vec<u64> = self.followers.values().map(has).collect();
        small::sort(&mut stored);
        stored.len().checked_sub(needed).map_or(0, |at| stored[at])
    }

    /// Acknowledges every write that meets the durability settings, and makes writes visible to reads.
    pub(super) fn acknowledge(&mut self, ctx: &mut Ctx<'_, Self>) {
        let own = if self.rules.own_disk { self.durable } else { self.log.len() as u64 };
        let safe = if self.waits { own.min(self.copied()) } else { own };
        if !self.rules.classic {
            self.open = self.open.max(if self.shows_early() { own } else { safe });
            self.apply(ctx);
        }
        if !self.canceled.is_empty() {
            self.canceled = self.canceled.split_off(&(self.applied + 1));
        }
        let later = self.waiting.split_off(&(safe + 1));
        for (index, request) in std::mem::replace(&mut self.waiting, later) {
            if let Some(entry) = self.log.get(index as usize - 1) {
                self.acknowledged.insert(index, *entry);
            }
            let session = if self.rules.classic { 0 } else { token(self.epoch, index) };
            reply(&request, Answer::Ok(None), session, ctx);
        }
    }

    fn arm(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(delay) = self.deadlines.arm(ctx.elapsed()) {
            ctx.set_timer(delay, Timer::Fallback);
        }
    }

    /// Falls back to asynchronous replication if a write has timed out, until the followers catch up.
    pub(super) fn fall_back(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.deadlines.timer_fired();
        let (waiting, epoch) = (&self.waiting, self.epoch as u32);
        let due =
            self.deadlines.pop_due(ctx.elapsed(), |write, of| of == epoch && waiting.contains_key(&write));
        if due.is_some() && self.leads() {
            self.waits = false;
            ctx.notable(|| Text::new("sl-falls-back").with("time", Arg::Time(self.rules.fallback)));
            self.acknowledge(ctx);
        }
        let (waiting, epoch) = (&self.waiting, self.epoch as u32);
        self.deadlines.trim(|write, of| of == epoch && waiting.contains_key(&write));
        self.arm(ctx);
    }
}
