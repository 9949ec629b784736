//! A member's state, and the dispatch of its messages, timers and syncs.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::small::Set;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData, Text};

use super::deadline::Deadline;
use super::disk::{Disk, Write};
use super::election::{Candidacy, ElectionReason};
use super::fetch::{Fetcher, Step};
use super::heartbeat::Peer;
use super::message::{Mongo, State};
use super::oplog::{Entry, Noop, Op, OpTime, Oplog};
use super::params::{Config, Preferred};
use super::report::Reporter;
use super::scene::Rollback;
use super::serve::Waiter;
use super::set::{MemberConfig, ReplicaSet};
use super::source::Cursor;
use super::view;
use netsplit_parts::client::{Client, ClientMessage};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::store::Store;

/// How long the supervisor waits before it restarts a mongod that has aborted.
const RESTART_DELAY: Nanos = 2 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A heartbeat to this member is due, or has timed out.
    Heartbeat(u32),
    Election,
    /// The primary checks for members that have been silent for the election timeout.
    Liveness,
    /// A priority or catch-up takeover is due.
    Takeover,
    ChooseSource,
    /// The sync source has timed out.
    FetchTimeout,
    /// This member's cursor has been idle, so an empty batch is due.
    CursorKeepalive(u32),
    ReportPosition,
    JournalFlush,
    /// A write has waited for `wtimeout`.
    Wtimeout,
    Noop,
    /// A step-down has timed out waiting for the secondaries.
    StepDown,
}

/// The follow-up action for a finished sync.
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Marks the oplog as durable up to this entry, unless the rollback ID has changed.
    Flushed(OpTime, u64),
    /// Sends a vote, now that it is on disk.
    SendVote(NodeId, Mongo),
    /// Requests votes in this term, now that the member's own vote is on disk.
    RequestVotes(u64),
    /// Finishes the rollback or initial sync with this rollback ID.
    Restored(u64),
}

pub(crate) type ServerCtx<'a> = Ctx<'a, Server>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RolledBackWrite {
    pub key: u64,
    pub value: u64,
    /// Whether the write was acknowledged to its client.
    pub acknowledged: bool,
    /// Whether a read returned the write.
    pub was_read: bool,
}

/// A member of a replica set (mongod).
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    /// The clients' read preference, if it is one that falls back.
    pub(super) preferred: Option<Preferred>,
    pub(super) set: Arc<ReplicaSet>,
    pub(super) id: NodeId,
    pub state: State,
    /// Whether the member is a primary that accepts writes.
    pub writable: bool,
    pub term: u64,
    pub(super) vote: Option<(u64, NodeId)>,
    pub oplog: Oplog,
    /// The data with all oplog entries applied.
    pub newest: Store,
    /// Its data as of [`Server::stable_at`]: the majority-committed snapshot.
    pub(crate) stable: Store,
    /// The position of the last entry in the majority-committed snapshot.
    pub(crate) stable_at: u64,
    /// Whether that snapshot is available to majority reads yet.
    pub(super) has_stable_snapshot: bool,
    /// The majority commit point, as far as this member knows.
    pub(crate) committed: OpTime,
    /// The last entry that is durable on this member's disk.
    pub(crate) durable: OpTime,
    /// The rollback ID, which increases with every rollback and initial sync.
    pub rollback_id: u64,
    /// The writes that the last rollback undid.
    pub(crate) undone: Vec<RolledBackWrite>,
    /// The number of entries rolled back since this process started.
    pub(crate) rolled_back: u64,
    /// The number of acknowledged writes among the rolled-back entries.
    pub(crate) lost_writes: u64,
    pub(super) disk: Durable<Effect, Write>,
    /// WiredTiger's journal buffer. It is inside the process, so killing mongod loses it (manual, "Journaling").
    pub(super) journal_buffer: Vec<Write>,
    /// The number of restarts before this process.
    pub(super) incarnation: u32,
    pub(super) flushing: bool,
    pub(super) flush_again: bool,
    pub(super) journal_flush: Deadline,
    pub(super) peers: Vec<Peer>,
    /// The member that this one believes is the primary.
    pub(crate) primary: Option<NodeId>,
    pub(super) election_timeout: Deadline,
    /// When the election timeout was last reset (elapsed ns).
    pub(crate) election_timeout_start: DisplayOnly<Nanos>,
    pub(super) election_draws: u64,
    pub(super) liveness_check: Deadline,
    pub(super) takeover: Deadline,
    pub(super) takeover_reason: ElectionReason,
    /// Whether the member is a primary-elect that is still catching up.
    pub(super) is_catching_up: bool,
    /// The election that this member is running, if any.
    pub(crate) candidacy: Option<Candidacy>,
    pub(super) vote_request_number: u32,
    /// After a requested step-down, the member stays out of elections until this time (elapsed ns).
    pub(super) frozen_until: Nanos,
    pub(super) step_down_deadline: Deadline,
    /// The primary's first entry in its term. Earlier entries commit only together with it.
    pub(super) first_optime_of_term: OpTime,
    pub(super) catch_up_target: OpTime,
    pub(super) waiters: Vec<Waiter>,
    pub(super) wtimeout: Deadline,
    pub(super) noop: Deadline,
    /// The last oplog position when the no-op was scheduled. If it is still the last, the primary has been idle.
    pub(super) noop_at: u64,
    /// Majority reads that wait for a majority-committed snapshot.
    pub(super) majority_reads: Vec<netsplit_parts::client::Request>,
    /// The positions of writes that were acknowledged but are not majority-committed.
    pub(super) acked_uncommitted: Set<u64>,
    /// The positions of writes that a read returned but that are not majority-committed.
    pub(super) read_uncommitted: Set<u64>,
    pub(super) cursors: Vec<Cursor>,
    pub(super) fetcher: Fetcher,
    pub(super) reporter: Reporter,
    pub(super) last_rollback: DisplayOnly<Option<Rollback>>,
    /// The latest commit point of an earlier incarnation.
    pub(super) commit_before_crash: DisplayOnly<OpTime>,
}

impl Server {
    /// Creates member `id` of `set`.
    pub fn new(id: NodeId, config: Arc<Config>, set: Arc<ReplicaSet>) -> Self {
        let others = set.0.iter().filter(|member| member.node != id);
        Self {
            peers: others.map(|member| Peer::new(member.node)).collect(),
            config,
            preferred: None,
            set,
            id,
            state: State::Unknown,
            writable: false,
            term: 0,
            vote: None,
            oplog: Oplog::default(),
            newest: Store::default(),
            stable: Store::default(),
            stable_at: 0,
            has_stable_snapshot: false,
            committed: OpTime::default(),
            durable: OpTime::default(),
            rollback_id: 0,
            undone: Vec::new(),
            rolled_back: 0,
            lost_writes: 0,
            disk: Durable::default(),
            journal_buffer: Vec::new(),
            incarnation: 0,
            flushing: false,
            flush_again: false,
            journal_flush: Deadline::default(),
            primary: None,
            election_timeout: Deadline::default(),
            election_timeout_start: DisplayOnly::new(0),
            election_draws: 0,
            liveness_check: Deadline::default(),
            takeover: Deadline::default(),
            takeover_reason: ElectionReason::PriorityTakeover,
            is_catching_up: false,
            candidacy: None,
            vote_request_number: 0,
            frozen_until: 0,
            step_down_deadline: Deadline::default(),
            first_optime_of_term: OpTime::NEVER,
            catch_up_target: OpTime::default(),
            waiters: Vec::new(),
            wtimeout: Deadline::default(),
            noop: Deadline::default(),
            noop_at: 0,
            majority_reads: Vec::new(),
            acked_uncommitted: Set::new(),
            read_uncommitted: Set::new(),
            cursors: Vec::new(),
            fetcher: Fetcher::default(),
            reporter: Reporter::default(),
            last_rollback: DisplayOnly::new(None),
            commit_before_crash: DisplayOnly::default(),
        }
    }

    /// This member's entry in the replica set configuration.
    pub(super) fn member_config(&self) -> MemberConfig {
        let non_member = MemberConfig { node: self.id, priority: 0, votes: false, arbiter: false };
        self.set.member(self.id).copied().unwrap_or(non_member)
    }

    pub fn arbiter(&self) -> bool {
        self.member_config().arbiter
    }

    /// The last applied entry. An arbiter has no oplog, so it uses the commit point.
    pub(super) fn applied(&self) -> OpTime {
        if self.arbiter() { self.committed } else { self.oplog.last() }
    }

    pub(super) fn send(to: NodeId, message: Mongo, ctx: &mut ServerCtx<'_>) {
        ctx.send(to, Envelope::Server(message));
    }

    /// Appends entries to the oplog and applies them.
    pub(super) fn append(&mut self, entries: &[Entry]) {
        self.oplog.extend(entries);
        self.journal_buffer.push(Write::Entries(entries.to_vec()));
        for entry in entries {
            entry.apply(&mut self.newest);
        }
    }

    /// Writes a new entry as the primary, and returns its optime.
    pub(super) fn append_as_primary(&mut self, op: Op, ctx: &mut ServerCtx<'_>) -> OpTime {
        self.append(&[Entry { term: self.term, op }]);
        self.schedule_journal_flush(ctx);
        self.oplog.last()
    }

    /// Schedules the periodic journal flush, which happens even if no write waits for it.
    fn schedule_journal_flush(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.journal_flush.is_set() {
            self.journal_flush.set(ctx.elapsed() + self.config.journal, Timer::JournalFlush, ctx);
        }
    }

    /// Flushes the journal now, or again once the flush under way is done.
    pub(super) fn flush(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.flushing {
            self.flush_again = true;
            return;
        }
        self.flushing = true;
        if let Some(effect) = self.after_sync(Effect::Flushed(self.oplog.last(), self.rollback_id), ctx) {
            self.run_effect(effect, ctx);
        }
    }

    /// Writes the journal buffer and syncs it. Returns the effect if it need not wait for that.
    pub(super) fn after_sync(&mut self, effect: Effect, ctx: &mut ServerCtx<'_>) -> Option<Effect> {
        let failed_before = self.disk.refused_writes() > 0;
        for write in std::mem::take(&mut self.journal_buffer) {
            self.disk.write(write, ctx);
        }
        if self.disk.refused_writes() > 0 && !failed_before {
            // WiredTiger panics if it cannot write its journal.
            ctx.notable(|| Text::new("mongodb-disk-full"));
            ctx.exit(RESTART_DELAY);
        }
        self.disk.when_durable(effect, ctx)
    }

    /// Starts this process's request numbers above those of earlier ones, whose replies may still arrive.
    fn skip_used_numbers(&mut self) {
        let first = (self.incarnation % 256) << 23;
        (self.vote_request_number, self.fetcher.number, self.reporter.number) = (first, first, first);
        self.peers.iter_mut().for_each(|peer| peer.number = first);
    }

    fn run_effect(&mut self, effect: Effect, ctx: &mut ServerCtx<'_>) {
        match effect {
            Effect::Flushed(until, rollbacks) => {
                self.flushing = false;
                if rollbacks == self.rollback_id && until > self.durable {
                    self.durable = until;
                    self.update_commit_point();
                    self.report_position(ctx);
                }
                if self.flush_again {
                    self.flush_again = false;
                    if self.durable < self.oplog.last() {
                        self.flush(ctx);
                    }
                }
            }
            Effect::SendVote(to, message) => Self::send(to, message, ctx),
            Effect::RequestVotes(term) => self.ask_for_votes(term, ctx),
            Effect::Restored(rollbacks) => self.finish_recovery(rollbacks, ctx),
        }
    }

    /// Runs the follow-up work that is due after every event.
    pub(super) fn finish_event(&mut self, ctx: &mut ServerCtx<'_>) {
        self.advance_stable_snapshot();
        self.cap_oplog();
        self.try_finish_step_down(ctx);
        self.answer_satisfied_waiters(ctx);
        self.push_batches(ctx);
    }

    /// Truncates the oplog once it is a tenth over its size limit. Entries that are not majority-committed
    /// are kept.
    fn cap_oplog(&mut self) {
        let limit = self.config.oplog;
        if self.oplog.len() <= limit + limit / 10 {
            return;
        }
        let until = (self.oplog.last().at - limit).min(self.stable_at);
        if until > self.oplog.base().at {
            self.oplog.drop_until(until);
            self.journal_buffer.push(Write::DropOldest(until));
        }
    }

    /// Sets up the start of a run, when the set is already initiated and has a primary.
    fn bootstrap(&mut self, ctx: &mut ServerCtx<'_>) {
        let first = OpTime { term: 1, at: 1 };
        self.term = 1;
        self.vote = None;
        self.primary = self.set.initial_primary();
        self.peers.iter_mut().for_each(|peer| peer.up = true);
        self.committed = first;
        if !self.arbiter() {
            self.state = State::Secondary;
            self.append(&[Entry { term: 1, op: Op::Noop(Noop::Initiated) }]);
            self.durable = first;
            self.flush(ctx);
        }
        if self.primary == Some(self.id) {
            self.state = State::Primary;
            self.writable = true;
            self.first_optime_of_term = first;
            self.schedule_noop(ctx);
            self.watch_liveness(ctx);
        } else if let (State::Secondary, Some(primary)) = (self.state, self.primary) {
            self.fetch_from(primary, ctx);
        }
    }
}

impl Node for Server {
    type Message = Envelope<Mongo>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        self.incarnation = ctx.incarnation();
        self.skip_used_numbers();
        // Recovery has to create a journal file.
        if ctx.incarnation() > 0 && ctx.disk_is_full() {
            ctx.note(|| Text::new("mongodb-cannot-start"));
            return ctx.exit(RESTART_DELAY);
        }
        if ctx.incarnation() == 0 {
            self.bootstrap(ctx);
        } else if self.state == State::Startup2 {
            ctx.notable(|| Text::new("mongodb-copies-all"));
        }
        for peer in
            self.set.0.iter().map(|member| member.node).filter(|node| *node != self.id).collect::<Vec<_>>()
        {
            self.send_heartbeat(peer, ctx);
        }
        self.reset_election_timeout(ctx);
        if self.fetcher.step == Step::Idle {
            self.schedule_source_choice(ctx);
        }
        self.finish_event(ctx);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        *self.commit_before_crash = crashed.committed.max(*crashed.commit_before_crash);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.vote = disk.vote;
        self.oplog = disk.oplog.clone();
        self.rollback_id = disk.rollback_id;
        (self.stable, self.stable_at) = (disk.data.clone(), disk.oplog.base().at);
        self.newest = disk.data.clone();
        for (_, entry) in self.oplog.iter() {
            entry.apply(&mut self.newest);
        }
        self.durable = self.oplog.last();
        self.term = self.durable.term.max(self.vote.map_or(0, |(term, _)| term));
        self.state = match self.durable {
            _ if self.arbiter() => State::Arbiter,
            // The disk is empty, or an initial sync was interrupted.
            last if last == OpTime::default() => State::Startup2,
            _ => State::Secondary,
        };
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Mongo>, ctx: &mut Ctx<'_, Self>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle_message(from, message, ctx),
        }
        self.finish_event(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Timer::Heartbeat(peer) => self.heartbeat_timer(NodeId(peer), ctx),
            Timer::Election => self.election_timer(ctx),
            Timer::Liveness => self.liveness_timer(ctx),
            Timer::Takeover => self.takeover_timer(ctx),
            Timer::ChooseSource => self.choose_source_timer(ctx),
            Timer::FetchTimeout => self.fetch_timer(ctx),
            Timer::CursorKeepalive(peer) => self.cursor_keepalive_timer(NodeId(peer), ctx),
            Timer::ReportPosition => self.report_timer(ctx),
            Timer::JournalFlush => {
                if self.journal_flush.fired(timer, ctx) && self.durable < self.oplog.last() {
                    self.flush(ctx);
                }
            }
            Timer::Wtimeout => self.wtimeout_timer(ctx),
            Timer::Noop => self.noop_timer(ctx),
            Timer::StepDown => self.step_down_timer(ctx),
        }
        self.finish_event(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for effect in self.disk.synced(ticket) {
            self.run_effect(effect, ctx);
        }
        self.finish_event(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.cursors.retain(|cursor| cursor.to != peer);
        self.source_lost(peer, ctx);
        self.retry_heartbeat(peer, ctx);
        self.finish_event(ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Mongo>) -> Nanos {
        self.config.service
    }

    fn query_time(&self, message: &Envelope<Mongo>) -> Option<Nanos> {
        message.request().filter(|request| self.executes(request)).map(|request| request.work_draw)
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        let was_handled = match action.id.as_str() {
            "step_down" => self.request_step_down(ctx),
            "step_up" => self.handle_step_up(false, ctx),
            "resync" => self.resync(ctx),
            "initiate" => self.initiate(ctx),
            _ => false,
        };
        self.finish_event(ctx);
        was_handled
    }

    fn heap_bytes(&self) -> usize {
        // The oplog is held both in memory and on disk.
        2 * self.oplog.heap_bytes()
            + 3 * self.newest.heap_bytes()
            + self.peers.len() * size_of::<Peer>()
            + self.journal_buffer.len() * (size_of::<Write>() + size_of::<Entry>())
            + self.waiters.len() * size_of::<Waiter>()
            + 16 * (self.acked_uncommitted.len() + self.read_uncommitted.len())
    }

    fn digest(&self) -> u64 {
        let last = self.oplog.last();
        Digest::new()
            .add(self.term)
            .add(self.state as u64 * 2 + u64::from(self.writable))
            .all([
                last.term,
                last.at,
                self.committed.term,
                self.committed.at,
                self.durable.at,
                self.rollback_id,
            ])
            .add(self.newest.digest())
            .add(self.waiters.len() as u64)
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::member(self, status, detail)
    }
}

impl Server {
    fn handle_message(&mut self, from: NodeId, message: Mongo, ctx: &mut ServerCtx<'_>) {
        match message {
            Mongo::Heartbeat(heartbeat) => self.handle_heartbeat(from, heartbeat, ctx),
            Mongo::HeartbeatResponse(response) => self.handle_heartbeat_response(from, response, ctx),
            Mongo::RequestVotes(request) => self.handle_vote_request(from, request, ctx),
            Mongo::VoteGranted(vote) => self.handle_vote_response(from, vote, true, ctx),
            Mongo::VoteDenied(vote) => self.handle_vote_response(from, vote, false, ctx),
            Mongo::StepUp => {
                self.handle_step_up(true, ctx);
            }
            Mongo::SyncSourceProbe(number) => self.handle_probe(from, number, ctx),
            Mongo::SyncSourceProbeResponse(number, oldest, rollbacks) => {
                self.handle_probe_response(from, number, oldest, rollbacks, ctx)
            }
            Mongo::Find(number, last) => self.handle_find(from, number, last, ctx),
            Mongo::GetMore(number) => self.handle_get_more(from, number, ctx),
            Mongo::OplogBatch(batch) | Mongo::EmptyBatch(batch) => self.handle_batch(from, &batch, ctx),
            Mongo::CursorClosed(number) => self.handle_cursor_closed(from, number, ctx),
            Mongo::UpdatePosition(number, term, positions) => {
                self.handle_position_update(from, number, term, &positions, ctx);
            }
            Mongo::UpdatePositionResponse(number) => self.handle_position_ack(number, ctx),
            Mongo::RollbackFind(number, before) => self.send_optimes_before(from, number, before, ctx),
            Mongo::RollbackFindResponse(number, times) => self.search_common_point(from, number, &times, ctx),
            Mongo::InitialSyncFind(number) => self.serve_initial_sync(from, number, ctx),
            Mongo::InitialSyncData(number, snapshot) => self.handle_cloned_data(from, number, snapshot, ctx),
        }
    }
}

impl Overview for Server {
    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(servers, up)
    }

    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(servers, clients, context)
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        view::data(servers, up)
    }
}
