//! A Cassandra node, which is both a replica of its ranges and a coordinator of client requests.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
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
use super::pace::Pace;
use super::params::Config;
use super::read::{self, Reading};
use super::repair::{Job, Sync};
use super::ring::{Plan, Ring};
use super::scene::Recent;
use super::watch::Watch;
use super::write::{self, Writing};
use super::{draw_first, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next round of gossip.
    Gossip,
    /// The periodic commit log sync.
    CommitLog,
    /// The next write deadline.
    Writes,
    /// The next read deadline.
    Reads,
    /// The speculative retry of the read with this tag.
    Speculate(u64),
    /// The periodic flush and replay of hints.
    Hints,
    /// The throttle allows the next page of hints for this node.
    Page(u32),
    /// The next step of a join or a leave.
    Stage,
    /// The backoff of the transaction with this tag has ended.
    Again(u64),
    /// The periodic purge of expired tombstones.
    Compaction,
    /// Checks that the repair has progressed beyond this step.
    Repair(u64),
    /// The commit log's sync marker advances.
    Marker,
}

/// A client request that this node is coordinating.
#[derive(Clone, Debug)]
pub struct Open {
    /// The client's request.
    pub request: Request,
    /// When it began (ns of elapsed time).
    pub began: Nanos,
    /// The phase counter, which identifies late responses to earlier phases.
    pub turn: u8,
    /// The state of the current phase.
    pub work: Work,
    /// The Paxos state, if the request is a lightweight transaction.
    pub round: Option<Box<Round>>,
}

/// The current phase of a request.
#[derive(Clone, Debug)]
pub enum Work {
    /// A write, or a transaction's commit phase.
    Write(Writing),
    /// A read, or a transaction's read phase.
    Read(Reading),
    /// A transaction's prepare or propose phase.
    Paxos,
}

impl Open {
    /// The tag for this phase's messages: the operation's `id`, with the phase counter in the low byte.
    pub(super) fn tag(&self, id: u64) -> u64 {
        id | u64::from(self.turn)
    }

    /// A replica whose response the client is still waiting for.
    pub(super) fn awaited_replica(&self) -> Option<NodeId> {
        match &self.work {
            Work::Write(writing) if !writing.answered => writing.silent.first().copied(),
            Work::Read(reading) => reading.silent.first().copied(),
            Work::Write(_) | Work::Paxos => None,
        }
    }

    /// The operation id in a message tag.
    pub(super) fn of(tag: u64) -> u64 {
        tag & !0xff
    }
}

/// A successful operation, for the invariant checker.
#[derive(Clone, Copy, Debug)]
pub struct Done {
    /// The operation's id.
    pub id: u64,
    /// The row's key.
    pub key: u64,
    /// The cell that it wrote or read.
    pub cell: Option<Cell>,
    /// Whether it was a write.
    pub wrote: bool,
}

/// A Cassandra node.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) config: Arc<Config>,
    /// This node's id.
    pub me: NodeId,
    /// The in-memory state, including writes that have not reached the disk.
    pub store: Store,
    pub(super) disk: Durable<(NodeId, Cassandra), Change>,
    pub(super) buffers: Buffers,
    /// Why it is out of service, if it is.
    pub(super) halted: Option<Halt>,
    /// The state that it gossips about itself.
    pub own: State,
    /// Its view of the other nodes.
    pub peers: Map<u32, Peer>,
    /// The ring according to gossip. `start` is the ring at the start of the run.
    pub ring: Arc<Ring>,
    pub(super) start: Arc<Ring>,
    /// When the failure detector last ran (ns of elapsed time). `paused` is when it last noticed a local
    /// pause.
    pub(super) looked: Nanos,
    pub(super) paused: Nanos,
    /// The requests that it is coordinating, by id.
    pub open: Map<u64, Open>,
    steps: u64,
    pub(super) writes: Deadlines,
    pub(super) reads: Deadlines,
    /// The last timestamp that it assigned (µs).
    pub(super) stamped: u64,
    pub(super) pace: Pace,
    pub(super) hinted: u64,
    pub(super) pages: Map<u32, Page>,
    /// The state of streaming, bootstrap and decommission.
    pub moves: Moves,
    /// The repair that it coordinates.
    pub job: Job,
    pub(super) jobs: u64,
    pub(super) syncs: Map<u64, Sync>,
    /// Tombstones older than this timestamp have expired, as of the latest event (µs).
    pub(super) grace: u64,
    /// The number of replica reads and writes served since the last start.
    pub(super) served: u64,
    /// Whether the latest event was the periodic hint replay.
    pub(super) replays: bool,
    /// The number of digest mismatches. `repaired` counts read repairs, and `shadowed` writes that lost to a
    /// newer cell.
    pub mismatches: u64,
    pub(super) repaired: u64,
    pub(super) shadowed: u64,
    /// The id and key of the operation that the latest event began. `done` is the one that it completed.
    pub(super) begun: Option<(u64, u64)>,
    pub(super) done: Option<Done>,
    pub(super) recent: DisplayOnly<Recent>,
}

impl Server {
    /// Creates a node with an empty store.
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
            recent: DisplayOnly::default(),
        }
    }

    /// Registers a request, and returns its operation id.
    pub(super) fn begin(&mut self, request: Request, work: Work, ctx: &Ctx<'_, Self>) -> u64 {
        self.steps += 1;
        let id = (u64::from(ctx.incarnation()) << 32 | self.steps) << 8;
        self.begun = Some((id, request.operation.key));
        self.open.insert(id, Open { request, began: ctx.elapsed(), turn: 0, work, round: None });
        id
    }

    /// Forgets an operation.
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

    /// Sends a message that is dropped if it times out in transit. A message to this node is handled
    /// directly.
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
            // Streams use their own long-lived connections.
            Cassandra::Stream(..) | Cassandra::Repair(..) => return ctx.send(to, Envelope::Server(message)),
        };
        ctx.send_within(to, Envelope::Server(message), span);
    }

    /// Whether it accepts clients. It does not while it starts or joins, or after it has left or halted.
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
                // The request's session field carries the client's timestamp.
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
        if ctx.incarnation() > 0 {
            self.pace = Pace::default();
        }
        self.own.generation = ctx.incarnation() + 1;
        self.enter(ctx);
        // Random phases keep the nodes' timers out of step.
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

    fn buffered_writes(&self) -> u64 {
        self.buffers.len() as u64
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
    /// Times out the operations whose deadlines have passed.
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

    /// The stage of its bootstrap or decommission.
    #[must_use]
    pub fn stage(&self) -> Stage {
        self.moves.stage
    }
}
