//! A member's state, and the dispatch of its messages, timers and syncs.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::small::Set;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData, Text};

use super::disk::{Disk, Write};
use super::election::{Candidacy, Why};
use super::fetch::{Fetcher, Step};
use super::heartbeat::Peer;
use super::later::Later;
use super::message::{Mongo, State};
use super::oplog::{Entry, Noop, Op, OpTime, Oplog};
use super::params::Config;
use super::report::Reporter;
use super::scene::Rollback;
use super::serve::Wait;
use super::set::{ReplicaSet, Seat};
use super::source::Cursor;
use super::view;
use netsplit_parts::client::{Client, ClientMessage};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::store::Store;

/// How long the supervisor waits before it restarts a mongod that has aborted.
const RESTART_DELAY: Nanos = 2 * SECOND;

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A heartbeat to this member is due, or has timed out.
    Beat(u32),
    /// The election timeout has expired.
    Election,
    /// The primary checks for members that have been silent for the election timeout.
    Liveness,
    /// A priority or catch-up takeover is due.
    Takeover,
    /// Look for a sync source.
    Choose,
    /// The sync source has timed out.
    Fetch,
    /// This member's cursor has been idle, so an empty batch is due.
    Await(u32),
    /// A keepalive position update is due.
    Report,
    /// A journal flush is due.
    Journal,
    /// A write has waited for `wtimeout`.
    Patience,
    /// A periodic no-op is due.
    Noop,
    /// A step-down has timed out waiting for the secondaries.
    Leave,
}

/// The follow-up action for a finished sync.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Marks the oplog as durable up to this entry, unless the rollback ID has changed.
    Flushed(OpTime, u64),
    /// Sends a vote, now that it is on disk.
    Tell(NodeId, Mongo),
    /// Requests votes in this term, now that the member's own vote is on disk.
    Own(u64),
    /// Finishes the rollback or initial sync with this rollback ID.
    Restored(u64),
}

/// The context of a member's handlers.
pub type ServerCtx<'a> = Ctx<'a, Server>;

/// A write that was rolled back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Undone {
    /// The key that was written.
    pub key: u64,
    /// The value.
    pub value: u64,
    /// Whether the write was acknowledged to its client.
    pub acknowledged: bool,
    /// Whether a read returned the write.
    pub shown: bool,
}

/// A member of a replica set (mongod).
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    pub(super) set: Arc<ReplicaSet>,
    pub(super) me: NodeId,
    /// The member's state.
    pub state: State,
    /// Whether the member is a primary that accepts writes.
    pub writable: bool,
    /// Its term.
    pub term: u64,
    pub(super) vote: Option<(u64, NodeId)>,
    /// Its oplog.
    pub oplog: Oplog,
    /// The data with all oplog entries applied.
    pub newest: Store,
    /// Its data as of [`Server::stable_at`]: the majority-committed snapshot.
    pub stable: Store,
    /// The position of the last entry in the majority-committed snapshot.
    pub stable_at: u64,
    /// Whether that snapshot is available to majority reads yet.
    pub(super) snapshot: bool,
    /// The majority commit point, as far as this member knows.
    pub committed: OpTime,
    /// The last entry that is durable on this member's disk.
    pub durable: OpTime,
    /// The rollback ID, which increases with every rollback and initial sync.
    pub rollbacks: u64,
    /// The writes that the last rollback undid.
    pub undone: Vec<Undone>,
    /// The number of entries rolled back since this process started.
    pub rolled_back: u64,
    /// The number of acknowledged writes among the rolled-back entries.
    pub lost: u64,
    pub(super) disk: Durable<Effect, Write>,
    /// WiredTiger's journal buffer. It is inside the process, so killing mongod loses it (manual, "Journaling").
    pub(super) journal_buffer: Vec<Write>,
    /// The number of restarts before this process.
    pub(super) incarnation: u32,
    pub(super) flushing: bool,
    pub(super) flush_again: bool,
    pub(super) journal: Later,
    pub(super) peers: Vec<Peer>,
    /// The member that this one believes is the primary.
    pub primary: Option<NodeId>,
    pub(super) election: Later,
    pub(super) elections: u64,
    pub(super) liveness: Later,
    pub(super) takeover: Later,
    /// The reason for the scheduled takeover.
    pub(super) takes: Why,
    /// Whether the member is a primary-elect that is still catching up.
    pub(super) catches: bool,
    /// The election that this member is running, if any.
    pub candidacy: Option<Candidacy>,
    pub(super) asked: u32,
    pub(super) frozen: Nanos,
    pub(super) leaving: Later,
    pub(super) first: OpTime,
    pub(super) target: OpTime,
    pub(super) waiting: Vec<Wait>,
    pub(super) wtimeout: Later,
    pub(super) noop: Later,
    pub(super) noop_at: u64,
    pub(super) unproved: Vec<netsplit_parts::client::Request>,
    pub(super) told: Set<u64>,
    pub(super) shown: Set<u64>,
    pub(super) cursors: Vec<Cursor>,
    pub(super) fetcher: Fetcher,
    pub(super) reporter: Reporter,
    pub(super) last_rollback: DisplayOnly<Option<Rollback>>,
}

impl Server {
    /// Creates member `me` of `set`.
    #[must_use]
    pub fn new(me: NodeId, config: Arc<Config>, set: Arc<ReplicaSet>) -> Self {
        let others = set.0.iter().filter(|seat| seat.node != me);
        Self {
            peers: others.map(|seat| Peer::new(seat.node)).collect(),
            config,
            set,
            me,
            state: State::Unknown,
            writable: false,
            term: 0,
            vote: None,
            oplog: Oplog::default(),
            newest: Store::default(),
            stable: Store::default(),
            stable_at: 0,
            snapshot: false,
            committed: OpTime::default(),
            durable: OpTime::default(),
            rollbacks: 0,
            undone: Vec::new(),
            rolled_back: 0,
            lost: 0,
            disk: Durable::default(),
            journal_buffer: Vec::new(),
            incarnation: 0,
            flushing: false,
            flush_again: false,
            journal: Later::default(),
            primary: None,
            election: Later::default(),
            elections: 0,
            liveness: Later::default(),
            takeover: Later::default(),
            takes: Why::Priority,
            catches: false,
            candidacy: None,
            asked: 0,
            frozen: 0,
            leaving: Later::default(),
            first: OpTime::NEVER,
            target: OpTime::default(),
            waiting: Vec::new(),
            wtimeout: Later::default(),
            noop: Later::default(),
            noop_at: 0,
            unproved: Vec::new(),
            told: Set::new(),
            shown: Set::new(),
            cursors: Vec::new(),
            fetcher: Fetcher::default(),
            reporter: Reporter::default(),
            last_rollback: DisplayOnly(None),
        }
    }

    /// This member's entry in the replica set configuration.
    pub(super) fn seat(&self) -> Seat {
        let none = Seat { node: self.me, priority: 0, votes: false, arbiter: false };
        self.set.seat(self.me).copied().unwrap_or(none)
    }

    /// Whether this member is an arbiter.
    #[must_use]
    pub fn arbiter(&self) -> bool {
        self.seat().arbiter
    }

    /// The last applied entry. An arbiter has no oplog, so it uses the commit point.
    pub(super) fn applied(&self) -> OpTime {
        if self.arbiter() { self.committed } else { self.oplog.last() }
    }

    pub(super) fn say(to: NodeId, message: Mongo, ctx: &mut ServerCtx<'_>) {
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
    pub(super) fn log(&mut self, op: Op, ctx: &mut ServerCtx<'_>) -> OpTime {
        self.append(&[Entry { term: self.term, op }]);
        self.journal_soon(ctx);
        self.oplog.last()
    }

    /// Schedules the periodic journal flush, which happens even if no write waits for it.
    fn journal_soon(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.journal.waits() {
            self.journal.at(ctx.elapsed() + self.config.journal, Timer::Journal, ctx);
        }
    }

    /// Flushes the journal now, or again once the flush under way is done.
    pub(super) fn flush(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.flushing {
            self.flush_again = true;
            return;
        }
        self.flushing = true;
        if let Some(done) = self.after_sync(Effect::Flushed(self.oplog.last(), self.rollbacks), ctx) {
            self.run(done, ctx);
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
        (self.asked, self.fetcher.number, self.reporter.number) = (first, first, first);
        self.peers.iter_mut().for_each(|peer| peer.number = first);
    }

    fn run(&mut self, effect: Effect, ctx: &mut ServerCtx<'_>) {
        match effect {
            Effect::Flushed(until, rollbacks) => {
                self.flushing = false;
                if rollbacks == self.rollbacks && until > self.durable {
                    self.durable = until;
                    self.count();
                    self.report(ctx);
                }
                if std::mem::take(&mut self.flush_again) && self.durable < self.oplog.last() {
                    self.flush(ctx);
                }
            }
            Effect::Tell(to, message) => Self::say(to, message, ctx),
            Effect::Own(term) => self.ask_for_votes(term, ctx),
            Effect::Restored(rollbacks) => self.restored(rollbacks, ctx),
        }
    }

    /// Runs the follow-up work that is due after every event.
    pub(super) fn settle(&mut self, ctx: &mut ServerCtx<'_>) {
        self.stabilize();
        self.cap();
        self.try_to_leave(ctx);
        self.wake(ctx);
        self.feed(ctx);
    }

    /// Truncates the oplog once it is a tenth over its size limit. Entries that are not majority-committed
    /// are kept.
    fn cap(&mut self) {
        let most = self.config.oplog;
        if self.oplog.len() <= most + most / 10 {
            return;
        }
        let until = (self.oplog.last().at - most).min(self.stable_at);
        if until > self.oplog.base().at {
            self.oplog.forget(until);
            self.journal_buffer.push(Write::Forget(until));
        }
    }

    /// Sets up the start of a run, when the set is already initiated and has a primary.
    fn begin(&mut self, ctx: &mut ServerCtx<'_>) {
        let first = OpTime { term: 1, at: 1 };
        self.term = 1;
        self.vote = None;
        self.primary = self.set.first();
        self.peers.iter_mut().for_each(|peer| peer.up = true);
        self.committed = first;
        if !self.arbiter() {
            self.state = State::Secondary;
            self.append(&[Entry { term: 1, op: Op::Noop(Noop::Initiated) }]);
            self.durable = first;
            self.flush(ctx);
        }
        if self.primary == Some(self.me) {
            self.state = State::Primary;
            self.writable = true;
            self.first = first;
            self.noop_soon(ctx);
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
            self.begin(ctx);
        } else if self.state == State::Startup2 {
            ctx.notable(|| Text::new("mongodb-copies-all"));
        }
        for peer in
            self.set.0.iter().map(|seat| seat.node).filter(|node| *node != self.me).collect::<Vec<_>>()
        {
            self.beat(peer, ctx);
        }
        self.postpone_election(ctx);
        if self.fetcher.step == Step::Idle {
            self.choose_soon(ctx);
        }
        self.settle(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.vote = disk.vote;
        self.oplog = disk.oplog.clone();
        self.rollbacks = disk.rollbacks;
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
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(message) => self.hear(from, message, ctx),
        }
        self.settle(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Timer::Beat(peer) => self.beat_timer(NodeId(peer), ctx),
            Timer::Election => self.election_timer(ctx),
            Timer::Liveness => self.liveness_timer(ctx),
            Timer::Takeover => self.takeover_timer(ctx),
            Timer::Choose => self.choose_timer(ctx),
            Timer::Fetch => self.fetch_timer(ctx),
            Timer::Await(peer) => self.await_timer(NodeId(peer), ctx),
            Timer::Report => self.report_timer(ctx),
            Timer::Journal => {
                if self.journal.fired(timer, ctx) && self.durable < self.oplog.last() {
                    self.flush(ctx);
                }
            }
            Timer::Patience => self.patience_timer(ctx),
            Timer::Noop => self.noop_timer(ctx),
            Timer::Leave => self.leave_timer(ctx),
        }
        self.settle(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for effect in self.disk.synced(ticket) {
            self.run(effect, ctx);
        }
        self.settle(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.cursors.retain(|cursor| cursor.to != peer);
        self.source_lost(peer, ctx);
        self.beat_lost(peer, ctx);
        self.settle(ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Mongo>) -> Nanos {
        self.config.service
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        let done = match action.id.as_str() {
            "step_down" => self.leave(ctx),
            "step_up" => self.asked_to_stand(false, ctx),
            "resync" => self.copy_anew(ctx),
            "initiate" => self.initiate(ctx),
            _ => false,
        };
        self.settle(ctx);
        done
    }

    fn heap(&self) -> usize {
        // The oplog is held both in memory and on disk.
        2 * self.oplog.heap()
            + 3 * self.newest.heap()
            + self.peers.len() * size_of::<Peer>()
            + self.journal_buffer.len() * (size_of::<Write>() + size_of::<Entry>())
            + self.waiting.len() * size_of::<Wait>()
            + 16 * (self.told.len() + self.shown.len())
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
                self.rollbacks,
            ])
            .add(self.newest.digest())
            .add(self.waiting.len() as u64)
            .end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::member(self, look, detail)
    }
}

impl Server {
    fn hear(&mut self, from: NodeId, message: Mongo, ctx: &mut ServerCtx<'_>) {
        match message {
            Mongo::Heartbeat(beat) => self.heartbeat(from, beat, ctx),
            Mongo::Pulse(pulse) => self.pulse(from, pulse, ctx),
            Mongo::RequestVotes(ballot) => self.vote_on(from, ballot, ctx),
            Mongo::Yes(vote) => self.voted(from, vote, true, ctx),
            Mongo::No(vote) => self.voted(from, vote, false, ctx),
            Mongo::StepUp => {
                self.asked_to_stand(true, ctx);
            }
            Mongo::Probe(number) => self.probe(from, number, ctx),
            Mongo::Probed(number, oldest, rollbacks) => self.probed(from, number, oldest, rollbacks, ctx),
            Mongo::Find(number, last) => self.find(from, number, last, ctx),
            Mongo::GetMore(number) => self.get_more(from, number, ctx),
            Mongo::Entries(batch) | Mongo::Empty(batch) => self.fetched(from, &batch, ctx),
            Mongo::Closed(number) => self.closed(from, number, ctx),
            Mongo::UpdatePosition(number, term, positions) => {
                self.positions(from, number, term, &positions, ctx);
            }
            Mongo::Positioned(number) => self.positioned(number, ctx),
            Mongo::FindBack(number, before) => self.find_back(from, number, before, ctx),
            Mongo::FoundBack(number, times) => self.found_back(from, number, &times, ctx),
            Mongo::Clone(number) => self.clone_for(from, number, ctx),
            Mongo::Cloned(number, copy) => self.cloned(from, number, copy, ctx),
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
