//! The leader: orders writes, replicates them to the followers, and acknowledges them to clients.

use std::sync::Arc;

use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::message::{AppendPosition, Entry, LeaderPosition, ReplicationMessage};
use super::server::{AfterSync, Follower, Server, Timer, parse_session_token, reply, session_token};
use super::{Fencing, FullDisk, PlantedBug, Reads};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;

/// The maximum number of entries in one message.
pub(super) const MAX_BATCH: usize = 64;

impl Server {
    pub(super) fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let (epoch, length) = parse_session_token(request.session);
        self.learn_leader_position(LeaderPosition { epoch, length });
        let is_read = matches!(op.function, Function::Read | Function::Call);
        if is_read && self.rules.reads != Reads::Leader {
            return self.serve_follower_read(request, ctx);
        }
        if self.rules.fencing == Fencing::Clients && epoch > self.epoch {
            self.step_down_for_epoch(epoch, ctx);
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
            Function::Write => self.append_write(request, ctx),
            _ => reply(&request, Answer::Refused(Cause::Unavailable), 0, ctx),
        }
    }

    /// Returns whether this server would execute a request instead of redirecting it.
    pub(super) fn executes(&self, request: &Request) -> bool {
        self.leads() || (!request.operation.function.may_write() && self.rules.reads != Reads::Leader)
    }

    /// Answers a read with the newest write to its key that is visible here.
    pub(super) fn answer_read(&mut self, request: &Request, ctx: &mut Ctx<'_, Self>) {
        let key = request.operation.key;
        let mut value = self.values.get(&key).copied();
        if self.leads() {
            // A write whose wait was canceled is visible as soon as it is on the leader's disk.
            let committed =
                self.canceled.keys().filter(|index| (self.applied + 1..=self.durable).contains(index));
            let entries = committed.filter_map(|index| Some((*index, *self.log.get(*index as usize - 1)?)));
            let newest = entries.rev().find(|(_, entry)| entry.operation.key == key);
            match newest {
                Some((index, entry)) => {
                    value = Some(entry.operation.value);
                    self.unconfirmed_reads.insert(index, entry);
                }
                None => self.record_unconfirmed_read(key),
            }
        }
        reply(request, Answer::Ok(value), 0, ctx);
    }

    /// A client cancels the wait for followers. The write cannot be rolled back, so it becomes visible.
    pub(super) fn cancel(&mut self, client: NodeId, number: u64, ctx: &mut Ctx<'_, Self>) {
        let mut waiting = self.pending_writes.iter();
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
    fn record_unconfirmed_read(&mut self, key: u64) {
        if self.rules.is_classic {
            return;
        }
        let replicated =
            self.followers.values().map(|follower| follower.confirmed).fold(self.inherited, u64::max);
        for index in (replicated..self.applied).rev() {
            if let Some(entry) = self.log.get(index as usize).filter(|entry| entry.operation.key == key) {
                self.unconfirmed_reads.insert(index + 1, *entry);
                return;
            }
        }
    }

    fn append_write(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let entry = Entry { epoch: self.epoch, client: request.client, operation: request.operation };
        let keep = self.log.len() as u64;
        let is_classic = self.rules.is_classic;
        let buffered = !self.rules.waits_for_local_sync && !ctx.disk_is_full();
        let after_sync = AfterSync::LeaderDurable { epoch: self.epoch, index: keep + 1 };
        if !buffered && !self.save(keep, &[entry], after_sync, ctx) {
            match self.rules.full_disk {
                FullDisk::Reject => return reply(&request, Answer::Refused(Cause::Error), 0, ctx),
                FullDisk::Panic => return,
                FullDisk::Wait => {}
            }
        }
        self.log.push(entry);
        self.pending_writes.insert(keep + 1, request);
        self.schedule_flush(ctx);
        if is_classic {
            self.make_visible(keep + 1);
            for peer in self.peers.clone() {
                self.replicate(peer, ctx);
            }
        } else if !self.rules.waits_for_local_sync {
            self.acknowledge(ctx);
        }
    }

    /// Handles a finished sync: the entries up to `index` are on the leader's disk and can be replicated.
    pub(super) fn on_leader_durable(&mut self, index: u64, ctx: &mut Ctx<'_, Self>) {
        let before = self.durable;
        self.durable = before.max(index);
        if self.pending_writes.keys().next().is_some_and(|oldest| *oldest > before) {
            *self.waiting_since = ctx.elapsed();
        }
        if !self.rules.is_classic {
            if self.rules.fallback > 0 && self.waits_for_followers {
                let deadline = ctx.elapsed().saturating_add(self.rules.fallback);
                (before + 1..=self.durable)
                    .for_each(|write| self.deadlines.push(deadline, write, self.epoch as u32));
                self.arm_fallback_timer(ctx);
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
    fn replicable_end(&self) -> u64 {
        if self.rules.is_classic { self.log.len() as u64 } else { self.durable }
    }

    pub(super) fn send_heartbeats(&mut self, ctx: &mut Ctx<'_, Self>) {
        let expects_acks = !self.rules.acks_only_gaps();
        for peer in self.peers.clone() {
            if expects_acks && let Some(follower) = self.followers.get_mut(&peer.0) {
                // Resend entries that were sent before the last heartbeat and are still unacknowledged.
                if follower.received + 1 < follower.next_at_last_heartbeat {
                    follower.next = follower.received + 1;
                }
                follower.next_at_last_heartbeat = follower.next;
            }
            self.replicate(peer, ctx);
        }
        self.drop_silent_followers(ctx);
        self.record_caught_up(ctx.clock(), ctx);
        ctx.set_timer(self.rules.heartbeat, Timer::Heartbeat(self.epoch));
    }

    /// The effective `wal_sender_timeout`. A healthy follower answers every heartbeat, but no more often than that.
    pub(crate) fn standby_timeout(&self) -> Nanos {
        self.rules.wal_sender_timeout.max(2 * self.rules.heartbeat)
    }

    /// Applies `wal_sender_timeout`, so that the next follower in order replaces a silent one.
    fn drop_silent_followers(&mut self, ctx: &mut Ctx<'_, Self>) {
        let timeout = self.rules.wal_sender_timeout;
        if !self.rules.uses_priority || timeout == 0 || self.required_confirmations() == 0 {
            return;
        }
        let limit = self.standby_timeout();
        let mut dropped = false;
        for (peer, follower) in self.followers.iter_mut() {
            if follower.is_streaming && ctx.elapsed() - follower.last_progress >= limit {
                follower.is_streaming = false;
                dropped = true;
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
        let total = self.replicable_end();
        let Some(follower) = self.followers.get_mut(&to.0) else { return };
        let from = (follower.next - 1).min(total) as usize;
        let end = (total as usize).min(from + MAX_BATCH);
        let entries: Arc<[Entry]> = self.log.slice(from, end).into();
        follower.next = end as u64 + 1;
        let after_epoch = if from == 0 { 0 } else { self.log.get(from - 1).map_or(0, |entry| entry.epoch) };
        let position = AppendPosition {
            epoch: self.epoch,
            after: from as u64,
            after_epoch,
            total,
            sent_at: ctx.clock(),
        };
        let message = if entries.is_empty() {
            ReplicationMessage::Heartbeat(position)
        } else {
            ReplicationMessage::Replicate(position, entries)
        };
        ctx.send(to, Envelope::Server(message));
    }

    /// Handles a follower's acknowledgment, which has its epoch and its confirmed and received positions.
    pub(super) fn handle_ack(
        &mut self,
        from: NodeId,
        epoch: u64,
        stored: u64,
        received: u64,
        gap: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let is_classic = self.rules.is_classic;
        if epoch > self.epoch && !is_classic && self.leads() && self.rules.fencing != Fencing::Nothing {
            return self.step_down_for_epoch(epoch, ctx);
        }
        if !self.leads() || epoch != self.epoch {
            return;
        }
        let end = self.replicable_end();
        let Some(follower) = self.followers.get_mut(&from.0) else { return };
        // After a gap a backup steps back by half a batch at most. A lower position means that it lost its disk.
        if gap && is_classic && stored > 0 && stored + MAX_BATCH as u64 / 2 >= follower.confirmed {
            follower.next = (stored + 1).max(follower.confirmed + 1).min(follower.next);
        } else if gap {
            if follower.is_streaming || self.rules.acks_only_gaps() {
                ctx.note(|| Text::new("sl-resends").with("follower", from));
            }
            // The follower may have lost unsynced entries.
            follower.next = (stored + 1).min(follower.next);
            (follower.confirmed, follower.received) =
                (follower.confirmed.min(stored), follower.received.min(stored));
            follower.is_streaming = false;
        } else {
            // A real standby whose disk hangs stops replying altogether.
            let progresses = stored > follower.confirmed || stored >= received;
            if progresses {
                follower.last_progress = ctx.elapsed();
            }
            follower.confirmed = follower.confirmed.max(stored);
            follower.received = follower.received.max(received);
            follower.next = follower.next.max(received + 1);
            follower.is_streaming |= progresses && received >= end;
        }
        if follower.next <= end {
            self.replicate(from, ctx);
        }
        // A follower that sends no acknowledgments must get all missing entries at once.
        while self.rules.acks_only_gaps()
            && self.followers.get(&from.0).is_some_and(|follower| follower.next <= end)
        {
            self.replicate(from, ctx);
        }
        if !self.waits_for_followers && self.replicated_index() >= self.log.len() as u64 {
            self.waits_for_followers = true;
            ctx.notable(|| Text::new("sl-waits-again"));
        }
        self.acknowledge(ctx);
    }

    /// The highest log position that the required number of followers have confirmed. It is unbounded if none is required.
    fn replicated_index(&self) -> u64 {
        let needed = self.required_confirmations();
        if needed == 0 {
            return u64::MAX;
        }
        let counts_sent_entries = self.rules.broken == PlantedBug::ReplicatedWhenSent;
        let confirmed =
            |follower: &Follower| if counts_sent_entries { follower.next - 1 } else { follower.confirmed };
        if self.rules.uses_priority {
            let synchronous =
                self.followers.values().filter(|follower| follower.is_streaming).take(needed).map(confirmed);
            return if synchronous.clone().count() < needed { 0 } else { synchronous.min().unwrap_or(0) };
        }
        let mut stored: Vec<u64> = self.followers.values().map(confirmed).collect();
        small::sort(&mut stored);
        stored.len().checked_sub(needed).map_or(0, |index| stored[index])
    }

    /// Acknowledges every write that meets the durability settings, and makes writes visible to reads.
    pub(super) fn acknowledge(&mut self, ctx: &mut Ctx<'_, Self>) {
        let local_index = if self.rules.waits_for_local_sync { self.durable } else { self.log.len() as u64 };
        let commit_index =
            if self.waits_for_followers { local_index.min(self.replicated_index()) } else { local_index };
        if !self.rules.is_classic {
            self.visible = self.visible.max(if self.rules.commit == super::Commit::BeforeReplication {
                local_index
            } else {
                commit_index
            });
            self.apply(ctx);
        }
        if !self.canceled.is_empty() {
            self.canceled = self.canceled.split_off(&(self.applied + 1));
        }
        let still_waiting = self.pending_writes.split_off(&(commit_index + 1));
        let committed = std::mem::replace(&mut self.pending_writes, still_waiting);
        for (index, request) in committed {
            if let Some(entry) = self.log.get(index as usize - 1) {
                self.acknowledged.insert(index, *entry);
                *self.last_acknowledged = index;
                *self.waiting_since = ctx.elapsed();
            }
            let session = if self.rules.is_classic { 0 } else { session_token(self.epoch, index) };
            reply(&request, Answer::Ok(None), session, ctx);
        }
    }

    fn arm_fallback_timer(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(delay) = self.deadlines.arm(ctx.elapsed()) {
            ctx.set_timer(delay, Timer::SemiSyncTimeout);
        }
    }

    /// Falls back to asynchronous replication if a write has timed out, until the followers catch up.
    pub(super) fn fall_back(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.deadlines.timer_fired();
        let waiting = &self.pending_writes;
        let epoch = self.epoch as u32;
        let due = self.deadlines.pop_due(ctx.elapsed(), |write, write_epoch| {
            write_epoch == epoch && waiting.contains_key(&write)
        });
        if due.is_some() && self.leads() {
            self.waits_for_followers = false;
            ctx.notable(|| Text::new("sl-falls-back").with("time", Arg::Time(self.rules.fallback)));
            self.acknowledge(ctx);
        }
        let waiting = &self.pending_writes;
        let epoch = self.epoch as u32;
        self.deadlines.trim(|write, write_epoch| write_epoch == epoch && waiting.contains_key(&write));
        self.arm_fallback_timer(ctx);
    }
}
