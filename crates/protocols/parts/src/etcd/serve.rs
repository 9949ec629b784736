//! Reads and watches.
//!
//! A linearizable read ("etcd API guarantees") uses ReadIndex instead of a log entry. The member asks the
//! leader for its commit index, and the leader confirms its leadership with a round of heartbeats. Once the
//! member has applied that index, it answers from its local state. Only one ReadIndex request is outstanding
//! at a time, and reads that arrive meanwhile share the next one (`linearizableReadLoop` in
//! `server/etcdserver/v3_server.go`). A serializable read is answered immediately and may be stale.
//!
//! A watch ("etcd API guarantees", Watch APIs) receives every event from its start revision, in order and
//! exactly once. A client can resume it on any member from the last revision it saw. If that revision has
//! been compacted, the watch is canceled and the client is told the compact revision.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::history::Cause;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::lessor::KeepAliveRequest;
use super::message::{Etcd, SessionMessage};
use super::params::{Consistency, PlantedBug};
use super::server::{EtcdCtx, MemberAction, Server, TICK, say, with_raft_ctx};
use super::store::Event;
use super::turns::Input;
use crate::client::{Answer, Request};

/// The election timeouts without a leader after which a member cancels the streams that require one (`maxNoLeaderCnt`
/// in `server/etcdserver/api/v3rpc/interceptor.go`).
const LEADERLESS_TIMEOUTS: u64 = 3;

/// A request that is waiting for the leader to confirm its leadership.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Confirmation {
    /// A ReadIndex request: (member, request number).
    ReadIndex(NodeId, u64),
    /// A lease keep-alive.
    KeepAlive(KeepAliveRequest),
}

/// Pending linearizable reads.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reads {
    /// Reads that will share the next ReadIndex request, with their arrival times.
    queued: Vec<(Nanos, Request)>,
    /// Reads covered by the outstanding ReadIndex request.
    in_flight: Vec<(Nanos, Request)>,
    /// The outstanding request's number, and its read index once that is known.
    current: Option<(u64, Option<u64>)>,
    /// When that request was last sent.
    sent: Nanos,
    /// The number of the latest ReadIndex request.
    count: u64,
    /// On the leader, the request behind each pending leadership confirmation.
    confirmations: Map<u64, Confirmation>,
    last_confirmation_id: u64,
}

impl Reads {
    /// Sets the counter, so that the next request gets `number + 1`.
    pub(super) fn number_from(&mut self, number: u64) {
        self.count = number;
    }

    /// Records the leader's reply to a ReadIndex request.
    pub(super) fn indexed(&mut self, number: u64, index: u64) {
        if let Some((outstanding, answer @ None)) = &mut self.current
            && *outstanding == number
        {
            *answer = Some(index);
        }
    }

    /// When each waiting read arrived.
    pub(super) fn arrivals(&self) -> impl Iterator<Item = Nanos> {
        self.queued.iter().chain(&self.in_flight).map(|(since, _)| *since)
    }

    /// Returns the number of pending reads.
    pub(super) fn len(&self) -> usize {
        self.queued.len() + self.in_flight.len()
    }
}

/// A client's watch.
#[derive(Clone, Debug)]
pub(crate) struct Watcher {
    client: NodeId,
    watch_id: u32,
    key: Option<u64>,
    /// The next revision to scan for this watch.
    next: u64,
    /// The revision up to which the client has been sent every event.
    sent_up_to: u64,
}

impl Server {
    /// Handles a client's read.
    pub(super) fn get(&mut self, request: Request, ctx: &mut EtcdCtx<'_>) {
        if self.config.reads == Consistency::Serializable {
            self.answer(&request, ctx);
            return;
        }
        self.recent_actions
            .push(MemberAction::ReadArrived { client: request.client, number: request.operation.number });
        if self.config.broken == PlantedBug::NoReadIndex {
            self.answer(&request, ctx);
            return;
        }
        self.reads.queued.push((ctx.elapsed(), request));
        self.start_read_batch(ctx);
    }

    fn answer(&mut self, request: &Request, ctx: &mut EtcdCtx<'_>) {
        if self.config.reads == Consistency::Linearizable {
            let (client, number) = (request.client, request.operation.number);
            self.recent_actions.push(MemberAction::ReadAnswered {
                client,
                number,
                revision: self.store.revision,
            });
        }
        self.accesses.record_read(request, self.applied, ctx.clock());
        request.reply(Answer::Ok(self.store.get(request.operation.key)), ctx);
    }

    fn start_read_batch(&mut self, ctx: &mut EtcdCtx<'_>) {
        if self.reads.current.is_none() && !self.reads.queued.is_empty() {
            self.reads.in_flight = std::mem::take(&mut self.reads.queued);
            self.reads.count += 1;
            self.reads.current = Some((self.reads.count, None));
            self.submit_read_index(ctx);
        }
    }

    fn submit_read_index(&mut self, ctx: &mut EtcdCtx<'_>) {
        self.reads.sent = ctx.elapsed();
        self.submit(Input::ReadIndex, ctx);
    }

    /// Requests a read index from the leader, if one is known.
    pub(super) fn request_read_index(&mut self, ctx: &mut EtcdCtx<'_>) {
        let number = self.reads.count;
        if self.is_leader() {
            self.confirm(Confirmation::ReadIndex(self.replica.me(), number), ctx);
        } else if let Some(leader) = self.replica.leader {
            say(leader, Etcd::ReadIndex(number), ctx);
        }
    }

    /// Queues a leadership confirmation for the Raft loop.
    pub(super) fn confirm(&mut self, confirmation: Confirmation, ctx: &mut EtcdCtx<'_>) {
        self.submit(Input::Confirm(confirmation), ctx);
    }

    /// Starts the round of heartbeats that confirms leadership. A former leader drops the request, and its
    /// sender retries.
    pub(super) fn start_confirmation_round(&mut self, confirmation: Confirmation, ctx: &mut EtcdCtx<'_>) {
        if !self.is_leader() {
            return;
        }
        self.reads.last_confirmation_id += 1;
        let read = self.reads.last_confirmation_id;
        self.reads.confirmations.insert(read, confirmation);
        with_raft_ctx(ctx, |ctx| self.replica.read(read, ctx));
    }

    /// Handles completed leadership confirmations, and answers the reads whose read index has been applied.
    pub(super) fn answer_ready_reads(&mut self, ctx: &mut EtcdCtx<'_>) {
        if !self.is_leader() {
            self.reads.confirmations.clear();
        }
        for read in std::mem::take(&mut self.replica.ready_reads) {
            match self.reads.confirmations.remove(&read) {
                Some(Confirmation::ReadIndex(member, number)) if member == self.replica.me() => {
                    self.reads.indexed(number, self.replica.commit);
                }
                Some(Confirmation::ReadIndex(member, number)) => {
                    say(member, Etcd::ReadIndexResponse(number, self.replica.commit), ctx);
                }
                Some(Confirmation::KeepAlive(keep_alive)) => self.renew_for(keep_alive, ctx),
                None => {}
            }
        }
        if let Some((_, Some(index))) = self.reads.current
            && index <= self.applied
        {
            self.reads.current = None;
            for (_, request) in std::mem::take(&mut self.reads.in_flight) {
                self.answer(&request, ctx);
            }
            self.start_read_batch(ctx);
        }
    }

    /// Fails the reads that have reached the request timeout.
    pub(super) fn time_out_reads(&mut self, ctx: &mut EtcdCtx<'_>) {
        let (now, timeout) = (ctx.elapsed(), self.config.request_timeout());
        let has_timed_out = |since: Nanos| now.saturating_sub(since) >= timeout;
        for list in [&mut self.reads.queued, &mut self.reads.in_flight] {
            for (_, request) in list.iter().filter(|(since, _)| has_timed_out(*since)) {
                request.reply(Answer::Refused(Cause::Unavailable), ctx);
            }
            list.retain(|(since, _)| !has_timed_out(*since));
        }
    }

    /// Repeats a ReadIndex request that the leader has not answered.
    pub(super) fn retry_read_index(&mut self, ctx: &mut EtcdCtx<'_>) {
        let now = ctx.elapsed();
        self.time_out_reads(ctx);
        if let Some((_, None)) = self.reads.current {
            if self.reads.in_flight.is_empty() {
                self.reads.current = None;
                self.start_read_batch(ctx);
            } else if now.saturating_sub(self.reads.sent) >= TICK {
                self.submit_read_index(ctx);
            }
        }
    }

    /// Creates a watch from revision `start`, or from now if `start` is 0.
    pub(super) fn watch(
        &mut self,
        client: NodeId,
        watch_id: u32,
        key: Option<u64>,
        start: u64,
        ctx: &mut EtcdCtx<'_>,
    ) {
        self.watchers.retain(|watcher| watcher.client != client);
        self.watch_stalled_since.remove(&client.0);
        let now = self.store.revision;
        let forgets = self.config.broken == PlantedBug::WatchSkipsEvents;
        let next = if start == 0 || forgets { now + 1 } else { start };
        let sent_up_to = if start == 0 { now } else { start - 1 };
        self.watchers.push(Watcher { client, watch_id, key, next, sent_up_to });
        self.send_events(self.watchers.len() - 1, true, ctx);
    }

    /// Sends a progress notification. If this member knows no leader or has lost the watch, it sends nothing, and
    /// eventually cancels the watch.
    pub(super) fn progress(&mut self, client: NodeId, watch_id: u32, ctx: &mut EtcdCtx<'_>) {
        let is_target = |watcher: &Watcher| watcher.client == client && watcher.watch_id == watch_id;
        if let (Some(index), Some(_)) = (self.watchers.iter().position(is_target), self.replica.leader) {
            self.watch_stalled_since.remove(&client.0);
            return self.send_events(index, true, ctx);
        }
        let now = ctx.elapsed();
        let since = *self.watch_stalled_since.get_or_insert_with(client.0, || now);
        if now - since >= LEADERLESS_TIMEOUTS * self.config.election {
            self.watchers.retain(|watcher| !is_target(watcher));
            say(
                client,
                Etcd::Session(SessionMessage::Compacted { watch: watch_id, compact_revision: 0 }),
                ctx,
            );
        }
    }

    /// Sends new events to every watcher.
    pub(super) fn notify(&mut self, ctx: &mut EtcdCtx<'_>) {
        if self.notified == self.store.revision {
            return;
        }
        self.notified = self.store.revision;
        for index in (0..self.watchers.len()).rev() {
            self.send_events(index, false, ctx);
        }
    }

    /// Sends a watcher its new events, or cancels the watch if they have been compacted. With `even_if_empty`, a
    /// message without events serves as a progress notification.
    fn send_events(&mut self, index: usize, even_if_empty: bool, ctx: &mut EtcdCtx<'_>) {
        let watcher = &mut self.watchers[index];
        if watcher.next < self.store.compacted {
            let canceled =
                SessionMessage::Compacted { watch: watcher.watch_id, compact_revision: self.store.compacted };
            say(watcher.client, Etcd::Session(canceled), ctx);
            self.watchers.remove(index);
            return;
        }
        let wanted = |event: &&Event| watcher.key.is_none_or(|key| key == event.key);
        let events: Arc<[Event]> = self.store.since(watcher.next).filter(wanted).copied().collect();
        watcher.next = watcher.next.max(self.store.revision + 1);
        if even_if_empty || !events.is_empty() {
            let until = self.store.revision.max(watcher.sent_up_to);
            let after = std::mem::replace(&mut watcher.sent_up_to, until);
            say(
                watcher.client,
                Etcd::Session(SessionMessage::WatchEvents {
                    watch: watcher.watch_id,
                    after,
                    through: until,
                    events,
                }),
                ctx,
            );
        }
    }
}
