//! The server's state, and the dispatch of its messages, timers and syncs.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::failover::Poll;
use super::lag::ExcessLag;
use super::message::{Disk, Entry, LeaderPosition, ReplicationMessage};
use super::rules::Rules;
use super::scene::Discarded;
use super::{Confirm, Fencing, view};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::host::Envelope;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The leader's heartbeat, in this epoch.
    Heartbeat(u64),
    /// The periodic check for a silent leader.
    CheckLeader,
    /// A write's semi-synchronous timeout has expired.
    SemiSyncTimeout,
    /// A follower has applied one more write.
    Applied,
    /// The leader writes out the entries that are only in its memory.
    Flush,
}

/// The leader's record of a follower's progress.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Follower {
    /// The number of entries that the follower has confirmed.
    pub(super) confirmed: u64,
    /// The number of entries that the follower has reported as received.
    pub(super) received: u64,
    /// The next entry to send.
    pub(super) next: u64,
    /// The value of `next` at the previous heartbeat.
    pub(super) next_at_last_heartbeat: u64,
    /// Whether the follower is connected and has caught up since it connected.
    pub(super) is_streaming: bool,
    /// When it last confirmed something new, or everything that it had received (ns of the elapsed time).
    pub(super) last_progress: Nanos,
}

/// The follow-up action for a finished sync.
#[derive(Clone, Copy, Debug)]
pub(super) enum AfterSync {
    /// The leader's log is now durable up to `index`.
    LeaderDurable { epoch: u64, index: u64 },
    /// A follower's log is now durable up to `index`.
    FollowerDurable { epoch: u64, index: u64 },
    /// A backup acknowledges a log position to its primary.
    Ack { to: NodeId, epoch: u64, stored: u64 },
    /// A backup has recorded a claimed epoch, and reports its position to the claimant.
    ReportPosition(NodeId),
}

/// Acknowledged writes that a server discarded together.
#[derive(Clone, Copy, Debug)]
pub(super) struct Loss {
    /// When they were discarded (elapsed ns).
    pub(super) at: Nanos,
    pub(super) count: u64,
    /// The epoch of the last one.
    pub(super) epoch: u64,
}

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) rules: Arc<Rules>,
    pub(super) me: NodeId,
    pub(super) peers: Vec<NodeId>,
    /// The newest epoch that the server knows.
    pub epoch: u64,
    pub(super) leader: Option<NodeId>,
    /// Whether the server was the last leader that it knows of. If so, it tries to lead again after a
    /// restart.
    pub(super) was_leader: bool,
    /// All writes, in the leader's order.
    pub log: Chunked<Entry>,
    /// The number of entries that are applied, and so visible to reads.
    pub(crate) applied: u64,
    pub(super) values: Map<u64, u64>,
    /// Entries that were acknowledged to clients by this server.
    pub(super) acknowledged: Map<u64, Entry>,
    /// Entries that clients have read here before a follower was known to have them.
    pub(super) unconfirmed_reads: Map<u64, Entry>,
    /// The number of entries handed to the operating system. Later ones are only in this process's memory.
    pub(super) written: u64,
    pub(super) flush_scheduled: bool,
    /// The number of entries that are synced to disk.
    pub(super) durable: u64,
    /// On a follower: the number of entries that match the leader's log.
    pub(super) matched: u64,
    /// On the leader: the length of the log at takeover.
    pub(super) inherited: u64,
    /// On the leader: the number of entries that reads may see.
    pub(super) visible: u64,
    ticket: u64,
    syncing: Vec<(u64, AfterSync)>,
    pub(super) followers: Map<u32, Follower>,
    /// The writes that are not acknowledged yet, by log position (counted from 1).
    pub(super) pending_writes: Map<u64, Request>,
    /// Waiting writes that their clients canceled. Reads see them although no follower has confirmed them.
    pub(super) canceled: Set<u64>,
    /// Reads that are waiting for a write to be applied, with their deadlines (elapsed ns).
    pub(super) waiting_reads: Vec<(Request, Nanos)>,
    /// Whether writes wait for followers. False after a fallback to asynchronous replication.
    pub(super) waits_for_followers: bool,
    pub(super) deadlines: Deadlines,
    pub(super) poll: Option<Poll>,
    applying: bool,
    pub(super) last_leader_contact: Nanos,
    /// The furthest that it knows a leader to have got.
    pub(super) leader_position: LeaderPosition,
    /// The last time, by the leader's clock, at which it had the leader's whole log. It is kept only with a `max_lag_time`.
    pub(super) caught_up_at: Nanos,
    /// The lag that has kept it from taking over, until it has caught up.
    pub(super) excess_lag: Option<ExcessLag>,
    /// The number of acknowledged writes that this server has discarded.
    pub lost: u64,
    pub(super) last_loss: Option<Loss>,
    /// The number of writes that this server discarded after a client had read them.
    pub discarded_after_read: u64,
    /// The log position of the last write that this server acknowledged, even before a crash.
    pub(super) last_acknowledged: DisplayOnly<u64>,
    /// The time of the latest message from a leader. Unlike `last_leader_contact`, a poll does not reset it.
    pub(super) last_heartbeat: DisplayOnly<Nanos>,
    /// Whether it has crashed as the leader, and not restarted since.
    pub(super) crashed_as_leader: DisplayOnly<bool>,
    /// When the oldest unacknowledged write began to wait for followers, to within a round trip (elapsed ns).
    pub(crate) waiting_since: DisplayOnly<Nanos>,
    /// The entries that were last dropped from the log.
    pub(super) discarded: DisplayOnly<Option<Discarded>>,
    /// The last read that came before its client's own write was applied: the client and the operation's number.
    pub(super) stale_read: DisplayOnly<Option<(NodeId, u64)>>,
}

impl Server {
    pub(super) fn new(rules: Rules, me: NodeId, nodes: u32) -> Self {
        Self {
            rules: Arc::new(rules),
            me,
            peers: (0..nodes).map(NodeId).filter(|peer| *peer != me).collect(),
            epoch: 0,
            leader: None,
            was_leader: false,
            log: Chunked::default(),
            applied: 0,
            values: Map::new(),
            acknowledged: Map::new(),
            last_acknowledged: DisplayOnly::new(0),
            last_heartbeat: DisplayOnly::new(0),
            crashed_as_leader: DisplayOnly::new(false),
            waiting_since: DisplayOnly::new(0),
            unconfirmed_reads: Map::new(),
            written: 0,
            flush_scheduled: false,
            durable: 0,
            matched: 0,
            inherited: 0,
            visible: 0,
            ticket: 0,
            syncing: Vec::new(),
            followers: Map::new(),
            pending_writes: Map::new(),
            canceled: Set::new(),
            waiting_reads: Vec::new(),
            waits_for_followers: true,
            deadlines: Deadlines::default(),
            poll: None,
            applying: false,
            last_leader_contact: 0,
            leader_position: LeaderPosition::default(),
            caught_up_at: 0,
            excess_lag: None,
            lost: 0,
            last_loss: None,
            discarded_after_read: 0,
            discarded: DisplayOnly::new(None),
            stale_read: DisplayOnly::new(None),
        }
    }

    /// How many followers have to confirm a write before it is acknowledged.
    pub(crate) fn required_confirmations(&self) -> usize {
        self.rules.required_confirmations(self.peers.len())
    }

    /// Whether the server believes that it is the leader.
    pub fn leads(&self) -> bool {
        self.leader == Some(self.me)
    }

    pub(super) fn after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        self.ticket += 1;
        self.syncing.push((self.ticket, action));
        if self.rules.is_classic {
            ctx.sync(self.ticket);
        } else {
            ctx.group_sync(self.ticket);
        }
    }

    /// Whether no sync is in progress.
    pub(super) fn is_fully_synced(&self) -> bool {
        self.syncing.is_empty()
    }

    pub(super) fn run_after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        match action {
            AfterSync::LeaderDurable { epoch, index } if epoch == self.epoch && self.leads() => {
                self.on_leader_durable(index, ctx)
            }
            AfterSync::FollowerDurable { epoch, index } if epoch == self.epoch && !self.leads() => {
                self.durable = self.durable.max(index);
                self.apply(ctx);
                if self.rules.acks_after(Confirm::Durable) {
                    self.send_ack(ctx);
                }
            }
            AfterSync::Ack { to, epoch, stored } if epoch == self.epoch => {
                ctx.send(
                    to,
                    Envelope::Server(ReplicationMessage::Ack { epoch, stored, gap: false, has: stored }),
                );
            }
            AfterSync::ReportPosition(to) => {
                ctx.send(to, Envelope::Server(ReplicationMessage::PositionResponse(self.log_status())))
            }
            _ => {}
        }
    }

    /// The log position up to which entries may be applied.
    fn apply_limit(&self) -> u64 {
        if self.leads() { self.inherited.max(self.visible) } else { self.durable }
    }

    /// Applies the entries that are ready. Each one takes time on a follower, and on a new leader that has a
    /// backlog.
    pub(super) fn apply(&mut self, ctx: &mut Ctx<'_, Self>) {
        let limit = self.apply_limit();
        if self.applied >= limit {
            return;
        }
        if self.rules.apply_time == 0 || self.leads() && self.applied >= self.inherited {
            self.make_visible(limit);
            self.serve_waiting_reads(ctx);
            if self.rules.confirm == Confirm::Applied && !self.leads() {
                self.send_ack(ctx);
            }
        } else if !self.applying {
            self.applying = true;
            ctx.start_work(self.rules.apply_time, Timer::Applied);
        }
    }

    fn on_entry_applied(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.applying = false;
        if self.applied < self.apply_limit() {
            self.make_visible(self.applied + 1);
            self.serve_waiting_reads(ctx);
            if self.rules.confirm == Confirm::Applied && !self.leads() {
                self.send_ack(ctx);
            }
        }
        self.apply(ctx);
    }

    /// Makes the entries up to `end` visible to reads.
    pub(super) fn make_visible(&mut self, end: u64) {
        for index in self.applied..end {
            if let Some(entry) = self.log.get(index as usize) {
                self.values.insert(entry.operation.key, entry.operation.value);
            }
        }
        self.applied = self.applied.max(end);
    }

    /// Truncates the log to `keep` entries, and reports the discarded writes that were acknowledged or read.
    pub(super) fn truncate_log(&mut self, keep: u64, ctx: &mut Ctx<'_, Self>) {
        let lost_writes = self.acknowledged.split_off(&(keep + 1));
        if let Some(last) = lost_writes.values().next_back() {
            self.last_loss =
                Some(Loss { at: ctx.elapsed(), count: lost_writes.len() as u64, epoch: last.epoch });
        }
        for entry in lost_writes.values() {
            self.lost += 1;
            ctx.notable(|| {
                Text::new("sl-lost-write").with("client", entry.client).with("key", entry.operation.key)
            });
        }
        for (index, entry) in self.unconfirmed_reads.split_off(&(keep + 1)) {
            self.discarded_after_read += 1;
            if !lost_writes.contains_key(&index) {
                ctx.notable(|| {
                    Text::new("sl-lost-read").with("client", entry.client).with("key", entry.operation.key)
                });
            }
        }
        if keep < self.log.len() as u64 {
            let positions = keep..self.log.len() as u64;
            let entries = self.log.slice(keep as usize, self.log.len()).into();
            *self.discarded = Some(Discarded { at: ctx.elapsed(), positions, entries });
        }
        *self.last_acknowledged = self.last_acknowledged.min(keep);
        self.log.truncate(keep as usize);
        if keep < self.applied {
            self.applied = 0;
            self.values.clear();
            self.make_visible(keep);
        }
        if !self.rules.is_classic {
            self.durable = self.durable.min(keep);
        }
    }
}

/// Packs a write's epoch and log position into the session token that the client keeps.
pub(super) fn session_token(epoch: u64, index: u64) -> u64 {
    epoch << 40 | index
}

/// Unpacks a session token into its epoch and log position.
pub(super) fn parse_session_token(token: u64) -> (u64, u64) {
    (token >> 40, token & ((1 << 40) - 1))
}

pub(super) fn reply(request: &Request, answer: Answer, session: u64, ctx: &mut Ctx<'_, Server>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Node for Server {
    type Message = Envelope<ReplicationMessage>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        if self.panic_if_full(ctx) {
            return;
        }
        self.recall(disk);
        *self.crashed_as_leader = false;
        if ctx.incarnation() == 0 && self.me.0 == 0 {
            self.promote(ctx);
        } else if ctx.incarnation() == 0 {
            self.leader = Some(NodeId(0));
        } else if !self.rules.is_classic {
            self.durable = self.log.len() as u64;
            match self.rules.fencing {
                _ if !self.was_leader => {}
                // Without fencing, the old leader never learns that it was replaced.
                Fencing::Nothing => self.become_leader(ctx),
                Fencing::Followers | Fencing::Clients => self.poll_peers(false, ctx),
            }
        }
        ctx.set_timer(self.rules.heartbeat, Timer::CheckLeader);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        *self.crashed_as_leader = crashed.leads() || *crashed.crashed_as_leader;
        self.last_acknowledged = crashed.last_acknowledged;
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.epoch = disk.epoch;
        self.was_leader = disk.was_leader && !self.rules.is_classic;
        self.log = disk.log.clone();
        self.caught_up_at = disk.caught_up_at;
        *self.last_acknowledged = self.last_acknowledged.min(self.log.len() as u64);
        self.written = self.log.len() as u64;
        self.applied = 0;
        self.values.clear();
        self.make_visible(self.log.len() as u64);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<ReplicationMessage>, ctx: &mut Ctx<'_, Self>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Cancel { client, number, .. }) => {
                self.cancel(client, number, ctx)
            }
            Envelope::Client(ClientMessage::Reply(_)) => {}
            Envelope::Server(ReplicationMessage::Replicate(position, entries)) => {
                self.handle_leader_message(from, position, &entries, ctx)
            }
            Envelope::Server(ReplicationMessage::Heartbeat(position)) => {
                self.handle_leader_message(from, position, &[], ctx)
            }
            Envelope::Server(ReplicationMessage::Ack { epoch, stored, gap, has }) => {
                self.handle_ack(from, epoch, stored, has, gap, ctx);
            }
            Envelope::Server(ReplicationMessage::PositionRequest(log_status, is_manual)) => {
                self.handle_poll(from, log_status, is_manual, ctx)
            }
            Envelope::Server(ReplicationMessage::PositionResponse(log_status)) => {
                self.handle_poll_answer(from, log_status, ctx)
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Timer::Heartbeat(epoch) => {
                if epoch == self.epoch && self.leads() {
                    self.send_heartbeats(ctx);
                }
            }
            Timer::CheckLeader => {
                self.check_leader(ctx);
                ctx.set_timer(self.rules.heartbeat.min(self.rules.failover_timeout), Timer::CheckLeader);
            }
            Timer::SemiSyncTimeout => self.fall_back(ctx),
            Timer::Applied => self.on_entry_applied(ctx),
            Timer::Flush => self.flush(ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        let index = self.syncing.partition_point(|(number, _)| *number <= ticket);
        let done: Vec<AfterSync> = self.syncing.drain(..index).map(|(_, action)| action).collect();
        for action in done {
            self.run_after_sync(action, ctx);
        }
        if !self.rules.is_classic && !self.leads() && self.is_fully_synced() {
            // This includes entries from an earlier leader.
            self.durable = self.durable.max(self.written);
            self.apply(ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.rules.uses_priority
            && let Some(follower) = self.followers.get_mut(&peer.0)
        {
            // The next follower in priority order becomes synchronous.
            follower.is_streaming = false;
            self.acknowledge(ctx);
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.handle_operator_action(&action.id, ctx)
    }

    fn demand(&self, _: NodeId, _: &Envelope<ReplicationMessage>) -> Nanos {
        self.rules.service
    }

    fn query_time(&self, message: &Envelope<ReplicationMessage>) -> Option<Nanos> {
        message.request().filter(|request| self.executes(request)).map(|request| request.work_draw)
    }

    fn heap_bytes(&self) -> usize {
        let entries = self.acknowledged.len() + self.unconfirmed_reads.len();
        // The log is held both in memory and on disk.
        2 * self.log.heap_bytes() + 16 * self.values.len() + entries * size_of::<(u64, Entry)>()
    }

    fn digest(&self) -> u64 {
        let digest = Digest::new()
            .add(self.epoch)
            .add(self.log.len() as u64)
            .add(self.durable)
            .add(self.lost)
            .all(self.log.iter().rev().take(64).map(Entry::digest));
        if self.rules.is_classic {
            return digest.end();
        }
        let flags = u64::from(self.waits_for_followers) << 2
            | u64::from(self.was_leader) << 1
            | u64::from(self.poll.is_some());
        digest.all([self.applied, self.matched, self.visible, self.waiting_reads.len() as u64, flags]).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, status, detail)
    }
}
