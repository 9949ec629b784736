//! A node: a replica of its ranges, and the coordinator of what clients ask of it.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView};

use super::cells::{Cell, Change, Store};
use super::commitlog::Buffers;
use super::gossip::{Peer, State, Status};
use super::halt::{self, Halt};
use super::hints::Page;
use super::lwt::Round;
use super::message::{Cassandra, Row};
use super::moves::{Moves, Stage};
use super::params::Config;
use super::read::{self, Pace, Reading};
use super::repair::{Job, Sync};
use super::ring::{Plan, Ring};
use super::watch::Watch;
use super::write::{self, Writing};
use super::{draw_first, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// What a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next round of gossip.
    Gossip,
    /// The commit log is synced.
    CommitLog,
    /// A write may have lasted for too long.
    Writes,
    /// A read may have.
    Reads,
    /// A read takes longer than nearly all others.
    Speculate(u64),
    /// Time to look for hints whose nodes are up.
    Hints,
    /// The next page of a node's hints may go.
    Page(u32),
    /// The next step of a join or a leave.
    Stage,
    /// A transaction has given way to another one, and begins anew.
    Again(u64),
    /// Tombstones that are old enough are purged.
    Compaction,
    /// Whether a repair has gone on since this step.
    Repair(u64),
    /// The commit log's sync marker advances.
    Marker,
}

/// What a coordinator is doing for a client.
#[derive(Clone, Debug)]
pub struct Open {
    /// What the client wants.
    pub request: Request,
    /// When it began (ns of elapsed time).
    pub began: Nanos,
    /// Steps so far: answers to an earlier one are late.
    pub turn: u8,
    /// How far it is.
    pub work: Work,
    /// The transaction of which that is a step.
    pub round: Option<Box<Round>>,
}

/// A write or a read.
#[derive(Clone, Debug)]
pub enum Work {
    /// A write.
    Write(Writing),
    /// A read.
    Read(Reading),
    /// Replicas promise or accept.
    Paxos,
}

impl Open {
    /// The number of its messages, where its own is `id`.
    pub(super) fn tag(&self, id: u64) -> u64 {
        id | u64::from(self.turn)
    }

    /// The operation of which a message with this number speaks.
    pub(super) fn of(tag: u64) -> u64 {
        tag & !0xff
    }
}

/// An operation that has succeeded, for observers.
#[derive(Clone, Copy, Debug)]
pub struct Done {
    /// Its number.
    pub id: u64,
    /// Its row.
    pub key: u64,
    /// What it wrote or read.
    pub cell: Option<Cell>,
    /// It was a write.
    pub wrote: bool,
}

/// A node.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) config: Arc<Config>,
    /// This node.
    pub me: NodeId,
    /// What is on its disk, and will be.
    pub store: Store,
    pub(super) disk: Durable<(NodeId, Cassandra), Change>,
    pub(super) buffers: Buffers,
    /// Why it is out of service, if it is.
    pub(super) halted: Option<Halt>,
    /// What it tells of itself.
    pub own: State,
    /// What it knows of others.
    pub peers: Map<u32, Peer>,
    /// The ring, from all that, and as it was when the run began.
    pub ring: Arc<Ring>,
    pub(super) start: Arc<Ring>,
    /// When it last judged who is up, and when it stood still (ns of elapsed time).
    pub(super) looked: Nanos,
    pub(super) paused: Nanos,
    /// What it coordinates.
    pub open: Map<u64, Open>,
    steps: u64,
    pub(super) writes: Deadlines,
    pub(super) reads: Deadlines,
    /// The last timestamp that it gave (µs).
    pub(super) stamped: u64,
    pub(super) pace: Pace,
    pub(super) hinted: u64,
    pub(super) pages: Map<u32, Page>,
    /// Rows that come and go, as ranges move.
    pub moves: Moves,
    /// The repair that it coordinates, and exchanges of rows in which it takes part.
    pub job: Job,
    pub(super) jobs: u64,
    pub(super) syncs: Map<u64, Sync>,
    /// Tombstones from before this are worth nothing any more, as of the latest event (µs).
    pub(super) grace: u64,
    /// Rows that it has written or read for coordinators in this life.
    pub(super) served: u64,
    /// The latest event was a look for hints to replay.
    pub(super) replays: bool,
    /// Reads that found a difference, rows that were repaired by reads, and writes that lost where they arrived.
    pub mismatches: u64,
    pub(super) repaired: u64,
    pub(super) shadowed: u64,
    /// What the latest event began, and what it ended.
    pub(super) begun: Option<(u64, u64)>,
    pub(super) done: Option<Done>,
}

impl Server {
    /// As it is set up.
    #[must_use]
    pub fn new(plan: Arc<Plan>, config: Arc<Config>, ring: Arc<Ring>, me: NodeId) -> Self {
        Self {
            plan,
            config,
            me,
            start: Arc::clone(&ring),
            ring,
            store: Store::default(),
            disk: Durable::default(),
            buffers: Buffers::default(),
            halted: None,
            own: State { generation: 0, beat: 0, status: Status::New, tokens: me.0 },
            peers: Map::new(),
            looked: 0,
            paused: 0,
            open: Map::new(),
            steps: 0,
            writes: Deadlines::default(),
            reads: Deadlines::default(),
            stamped: 0,
            pace: Pace::default(),
            hinted: 0,
            pages: Map::new(),
            moves: Moves::default(),
            job: Job::default(),
            jobs: 0,
            syncs: Map::new(),
            grace: 0,
            served: 0,
            replays: false,
            mismatches: 0,
            repaired: 0,
            shadowed: 0,
            begun: None,
            done: None,
        }
    }

    /// Begins to coordinate; gives its number.
    pub(super) fn begin(&mut self, request: Request, work: Work, ctx: &Ctx<'_, Self>) -> u64 {
        self.steps += 1;
        let id = (u64::from(ctx.incarnation()) << 32 | self.steps) << 8;
        self.begun = Some((id, request.operation.key));
        self.open.insert(id, Open { request, began: ctx.elapsed(), turn: 0, work, round: None });
        id
    }

    /// Ends it.
    pub(super) fn close(&mut self, id: u64) {
        self.open.remove(&id);
        let open = &self.open;
        self.writes.trim(|id, _| open.contains_key(&id));
        self.reads.trim(|id, _| open.contains_key(&id));
    }

    /// Answers a client.
    pub(super) fn reply(&mut self, request: &Request, answer: Answer, ctx: &mut Ctx<'_, Self>) {
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        ctx.send(request.client, ClientMessage::Reply(reply).into());
    }

    /// Sends a message, which is worth nothing once its time is over. What goes to this node itself needs no network.
    pub(super) fn say(&mut self, to: NodeId, message: Cassandra, ctx: &mut Ctx<'_, Self>) {
        if self.halted.is_some() {
            return;
        }
        if to == self.me {
            return self.handle(to, message, ctx);
        }
        let span = match &message {
            Cassandra::Gossip(_) => self.gossip_timeout(),
            Cassandra::Row(_, Row::Read(_) | Row::ReadDigest(_) | Row::Data(_) | Row::Digest(_)) => {
                read::TIMEOUT
            }
            Cassandra::Row(..) | Cassandra::Lwt(..) => write::TIMEOUT,
            // Streams have connections of their own, which live on.
            Cassandra::Stream(..) | Cassandra::Repair(..) => return ctx.send(to, Envelope::Server(message)),
        };
        ctx.send_within(to, Envelope::Server(message), span);
    }

    /// Whether it takes clients: not while it starts or joins, nor once it has left.
    fn serves(&self, ctx: &Ctx<'_, Self>) -> bool {
        let member = matches!(self.own.status, Status::Normal | Status::Leaving);
        member && self.halted.is_none() && (ctx.incarnation() == 0 || ctx.elapsed() >= self.config.settle())
    }

    fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        if !self.serves(ctx) {
            return self.reply(&request, Answer::Redirect(None), ctx);
        }
        let asked = request.operation;
        match asked.function {
            Function::Cas => self.transact(request, ctx),
            Function::Read | Function::Write | Function::Delete if self.config.lwt => {
                self.transact(request, ctx)
            }
            Function::Read => self.read(request, ctx),
            Function::Write | Function::Delete => {
                let deleted = asked.function == Function::Delete;
                // The client's timestamp travels in the place of a session.
                let time = if request.session > 0 { request.session } else { self.stamp(ctx) };
                let cell = Cell { time, deleted, value: if deleted { 0 } else { asked.value } };
                self.write(request, cell, ctx);
            }
            _ => self.reply(&request, Answer::Refused(Cause::Error), ctx),
        }
    }

    fn handle(&mut self, from: NodeId, message: Cassandra, ctx: &mut Ctx<'_, Self>) {
        match message {
            Cassandra::Gossip(gossip) => self.hear(from, gossip, ctx),
            Cassandra::Row(tag, row) => self.row(from, tag, row, ctx),
            Cassandra::Stream(session, stream) => self.stream(from, session, stream, ctx),
            Cassandra::Lwt(tag, lwt) => self.lwt(from, tag, lwt, ctx),
            Cassandra::Repair(number, repair) => self.mend(from, number, repair, ctx),
        }
    }

    fn wake(&mut self, ctx: &mut Ctx<'_, Self>) {
        (self.begun, self.done, self.replays) = (None, None, false);
        self.grace = ctx.clock().saturating_sub(self.config.grace()) / 1_000;
        self.disk.retry(ctx);
        self.check_disk(ctx);
    }
}

impl Node for Server {
    type Message = Envelope<Cassandra>;
    type Timer = Timer;
    type Disk = Store;
    type Watch = Watch;

    fn start(&mut self, disk: &Store, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        self.own.generation = ctx.incarnation() + 1;
        self.enter(ctx);
        // Machines start apart.
        ctx.set_timer(draw_first(self.config.gossip(), 0, ctx), Timer::Gossip);
        ctx.set_timer(draw_first(self.config.commitlog(), 1, ctx), Timer::CommitLog);
        ctx.set_timer(draw_first(self.config.hints(), 2, ctx), Timer::Hints);
        ctx.set_timer(draw_first(self.config.compaction(), 3, ctx), Timer::Compaction);
    }

    fn recall(&mut self, disk: &Store) -> bool {
        self.store = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Cassandra>, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(_) if self.halted.is_some() => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        match timer {
            // A halted node keeps one timer, so that it notices when its disk has room again.
            Timer::Gossip if self.halted.is_some() => {
                ctx.set_timer(self.config.gossip(), Timer::Gossip);
            }
            _ if self.halted.is_some() => {}
            Timer::Marker => self.advance_marker(ctx),
            Timer::Gossip => {
                self.gossips(ctx);
                ctx.set_timer(self.config.gossip(), Timer::Gossip);
            }
            Timer::CommitLog => {
                self.sync_commitlog(ctx);
                ctx.set_timer(self.config.commitlog(), Timer::CommitLog);
            }
            Timer::Writes | Timer::Reads => self.late(timer, ctx),
            Timer::Speculate(tag) => self.retry(tag, ctx),
            Timer::Hints => {
                self.flush_hints(ctx);
                if self.halted.is_none() {
                    self.replays = true;
                    self.replay(ctx);
                }
                ctx.set_timer(self.config.hints(), Timer::Hints);
            }
            Timer::Page(node) => self.page(node, ctx),
            Timer::Stage => self.step(ctx),
            Timer::Again(tag) => {
                let id = Open::of(tag);
                if self.open.get(&id).is_some_and(|open| open.tag(id) == tag) {
                    self.prepare(id, ctx);
                }
            }
            Timer::Compaction => self.compact(ctx),
            Timer::Repair(steps) => self.stuck(steps, ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        self.buffers.synced_at = ctx.elapsed();
        for (to, message) in self.disk.synced(ticket) {
            self.say(to, message, ctx);
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.wake(ctx);
        match action.id.as_str() {
            _ if action.node != Some(self.me) => false,
            halt::RESTART => {
                self.restart(ctx);
                true
            }
            _ if self.halted.is_some() => false,
            "decommission" => self.leave(ctx),
            "repair" => self.repair(ctx),
            _ => false,
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Cassandra>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let peers = self.peers.values().map(Peer::digest);
        let open = self.open.iter().map(|(id, open)| open.tag(*id));
        let counts = [
            self.steps,
            self.stamped,
            self.mismatches,
            self.repaired,
            self.shadowed,
            self.moves.digest(),
            self.jobs,
        ];
        let digest = Digest::new().add(self.store.digest()).add(digest::hashed(&self.own));
        digest.all(peers).all(open).all(counts).end()
    }

    fn heap(&self) -> usize {
        let each = size_of::<(u64, Open)>() + 96;
        let peers = self.peers.len() * size_of::<(u32, Peer)>();
        self.store.heap() + self.buffers.heap() + self.open.len() * each + peers + 4_096
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, look, detail)
    }
}

impl Server {
    /// Operations whose time is over.
    fn late(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        let writes = timer == Timer::Writes;
        if writes {
            self.writes.timer_fired()
        } else {
            self.reads.timer_fired()
        }
        loop {
            let open = &self.open;
            let of = if writes { &mut self.writes } else { &mut self.reads };
            let Some((id, _)) = of.pop_due(now, |id, _| open.contains_key(&id)) else { break };
            if writes { self.write_timeout(id, ctx) } else { self.read_timeout(id, ctx) }
        }
        self.arm(ctx);
    }

    /// How far it is with a join or a leave.
    #[must_use]
    pub fn stage(&self) -> Stage {
        self.moves.stage
    }
}
