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
use super::halt::{self, HaltReason};
use super::hints::Page;
use super::lwt::Round;
use super::message::{Cassandra, Row};
use super::moves::{Moves, Stage};
use super::params::Config;
use super::read::{self, PendingRead};
use super::repair::{RepairJob, SyncTask};
use super::ring::{Plan, Ring};
use super::scene::Recent;
use super::speculation::ReadLatencies;
use super::watch::Watch;
use super::write::{self, PendingWrite};
use super::{draw_phase, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::deadlines::{Deadlines, ExpiredAttempt};
use netsplit_parts::durable::Durable;
use netsplit_parts::followed_key::RequestLog;
use netsplit_parts::host::Envelope;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Gossip,
    CommitLog,
    Writes,
    Reads,
    /// The speculative retry of the read with this tag.
    SpeculativeRetry(u64),
    /// The periodic flush and replay of hints.
    Hints,
    /// The throttle allows the next page of hints for this node.
    HintPage(u32),
    /// The next step of a join or a leave.
    Stage,
    /// The backoff of the transaction with this tag has ended.
    Backoff(u64),
    /// The periodic purge of expired tombstones.
    Compaction,
    /// Checks that the repair has progressed beyond this step.
    Repair(u64),
    /// The commit log's sync marker advances.
    SyncMarker,
}

/// A client request that this node is coordinating.
#[derive(Clone, Debug)]
pub(crate) struct PendingRequest {
    pub request: Request,
    /// When it began (ns of elapsed time).
    pub began: Nanos,
    /// The phase counter, which identifies late responses to earlier phases.
    pub phase_counter: u8,
    pub state: RequestState,
    /// The Paxos state, if the request is a lightweight transaction.
    pub round: Option<Box<Round>>,
}

/// The current phase of a request.
#[derive(Clone, Debug)]
pub(crate) enum RequestState {
    /// A write, or a transaction's commit phase.
    Write(PendingWrite),
    /// A read, or a transaction's read phase.
    Read(PendingRead),
    /// A transaction's prepare or propose phase.
    Paxos,
}

impl PendingRequest {
    /// The tag for this phase's messages: the operation's `id`, with the phase counter in the low byte.
    pub(super) fn tag(&self, id: u64) -> u64 {
        id | u64::from(self.phase_counter)
    }

    /// Finds the request that a tag belongs to, unless the request has moved on to another phase.
    pub(super) fn find(requests: &mut Map<u64, Self>, tag: u64) -> Option<&mut Self> {
        let id = Self::id_of_tag(tag);
        requests.get_mut(&id).filter(|request| request.tag(id) == tag)
    }

    /// Starts the next phase, after which responses with the old tag are ignored.
    pub(super) fn next_phase(&mut self) {
        self.phase_counter = self.phase_counter.wrapping_add(1);
    }

    /// A replica whose response the client is still waiting for.
    pub(super) fn awaited_replica(&self) -> Option<NodeId> {
        match &self.state {
            RequestState::Write(write) if !write.answered => write.silent.first().copied(),
            RequestState::Read(read) => read.awaiting.first().copied(),
            RequestState::Write(_) | RequestState::Paxos => None,
        }
    }

    /// The operation id in a message tag.
    pub(super) fn id_of_tag(tag: u64) -> u64 {
        tag & !0xff
    }
}

/// A successful operation, for the invariant checker.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CompletedOperation {
    pub id: u64,
    pub key: u64,
    /// The cell that it wrote or read.
    pub cell: Option<Cell>,
    pub is_write: bool,
}

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) config: Arc<Config>,
    pub(crate) me: NodeId,
    /// The in-memory state, including writes that have not reached the disk.
    pub store: Store,
    pub(super) disk: Durable<(NodeId, Cassandra), Change>,
    pub(super) buffers: Buffers,
    /// Why it is out of service, if it is.
    pub(super) halted: Option<HaltReason>,
    /// The state that it gossips about itself.
    pub own: State,
    /// Its view of the other nodes.
    pub(crate) peers: Map<u32, Peer>,
    /// The ring according to gossip.
    pub ring: Arc<Ring>,
    pub(super) initial_ring: Arc<Ring>,
    /// When the failure detector last ran (ns of elapsed time).
    pub(super) last_detector_run: Nanos,
    /// When the failure detector last noticed that this process had been paused (ns of elapsed time).
    pub(super) last_local_pause: Nanos,
    /// The requests that it is coordinating, by id.
    pub(crate) in_flight: Map<u64, PendingRequest>,
    last_operation_number: u64,
    pub(super) write_deadlines: Deadlines,
    pub(super) read_deadlines: Deadlines,
    /// The last timestamp that it assigned (µs).
    pub(super) last_timestamp: u64,
    pub(super) read_latencies: ReadLatencies,
    pub(super) last_hint_number: u64,
    pub(super) hint_pages: Map<u32, Page>,
    /// The state of streaming, bootstrap and decommission.
    pub moves: Moves,
    /// The repair that it coordinates.
    pub job: RepairJob,
    pub(super) last_job_number: u64,
    pub(super) sync_tasks: Map<u64, SyncTask>,
    /// Tombstones older than this timestamp have expired, as of the latest event (µs).
    pub(super) gc_before: u64,
    /// The number of replica reads and writes served since the last start.
    pub(super) replica_requests: u64,
    /// Whether the latest event was the periodic hint replay.
    pub(super) has_replayed_hints: bool,
    pub(crate) mismatches: u64,
    pub(super) read_repairs: u64,
    /// The number of writes that lost to a newer cell.
    pub(super) shadowed_writes: u64,
    /// The id and key of the operation that the latest event began.
    pub(super) started: Option<(u64, u64)>,
    /// The operation that the latest event completed.
    pub(super) completed: Option<CompletedOperation>,
    /// The key and the tombstone of a delete that a transaction committed in the latest event.
    pub(super) committed_delete: Option<(u64, Cell)>,
    pub(super) recent: DisplayOnly<Recent>,
    pub(super) requests: DisplayOnly<RequestLog>,
}

impl Server {
    pub(crate) fn new(plan: Arc<Plan>, config: Arc<Config>, ring: Arc<Ring>, me: NodeId) -> Self {
        Self {
            plan,
            config,
            me,
            initial_ring: Arc::clone(&ring),
            ring,
            store: Store::default(),
            disk: Durable::default(),
            buffers: Buffers::default(),
            halted: None,
            own: State { generation: 0, heartbeat: 0, status: Status::New, tokens: me.0 },
            peers: Map::new(),
            last_detector_run: 0,
            last_local_pause: 0,
            in_flight: Map::new(),
            last_operation_number: 0,
            write_deadlines: Deadlines::default(),
            read_deadlines: Deadlines::default(),
            last_timestamp: 0,
            read_latencies: ReadLatencies::default(),
            last_hint_number: 0,
            hint_pages: Map::new(),
            moves: Moves::default(),
            job: RepairJob::default(),
            last_job_number: 0,
            sync_tasks: Map::new(),
            gc_before: 0,
            replica_requests: 0,
            has_replayed_hints: false,
            mismatches: 0,
            read_repairs: 0,
            shadowed_writes: 0,
            started: None,
            completed: None,
            committed_delete: None,
            recent: DisplayOnly::default(),
            requests: DisplayOnly::default(),
        }
    }

    /// Registers a request, and returns its operation id.
    pub(super) fn open_request(&mut self, request: Request, state: RequestState, ctx: &Ctx<'_, Self>) -> u64 {
        self.last_operation_number += 1;
        let id = (u64::from(ctx.incarnation()) << 32 | self.last_operation_number) << 8;
        self.started = Some((id, request.operation.key));
        self.track_request(id, &request, &state, ctx);
        self.in_flight.insert(
            id,
            PendingRequest { request, began: ctx.elapsed(), phase_counter: 0, state, round: None },
        );
        id
    }

    /// Forgets an operation.
    pub(super) fn close(&mut self, id: u64) {
        self.in_flight.remove(&id);
        let in_flight = &self.in_flight;
        self.write_deadlines.trim(|id, _| in_flight.contains_key(&id));
        self.read_deadlines.trim(|id, _| in_flight.contains_key(&id));
    }

    /// Sends a message that is dropped if it times out in transit. A message to this node is handled
    /// directly.
    pub(super) fn send(&mut self, to: NodeId, message: Cassandra, ctx: &mut Ctx<'_, Self>) {
        if self.halted.is_some() {
            return;
        }
        if to == self.me {
            return self.handle(to, message, ctx);
        }
        let timeout = match &message {
            Cassandra::Gossip(_) => self.gossip_timeout(),
            Cassandra::Row(
                _,
                Row::Read(_) | Row::DigestRequest(_) | Row::ReadResponse(_) | Row::DigestResponse(_),
            ) => read::TIMEOUT,
            Cassandra::Row(..) | Cassandra::Lwt(..) => write::TIMEOUT,
            // Streams use their own long-lived connections.
            Cassandra::Stream(..) | Cassandra::Repair(..) => return ctx.send(to, Envelope::Server(message)),
        };
        ctx.send_within(to, Envelope::Server(message), timeout);
    }

    /// Whether it accepts clients. It does not while it starts or joins, or after it has left or halted.
    pub(super) fn accepts_clients(&self, incarnation: u32, elapsed: Nanos) -> bool {
        let is_member = matches!(self.own.status, Status::Normal | Status::Leaving);
        is_member && self.halted.is_none() && (incarnation == 0 || elapsed >= self.config.settle_time())
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        if !self.accepts_clients(ctx.incarnation(), ctx.elapsed()) {
            return request.reply(Answer::Redirect(None), ctx);
        }
        let operation = request.operation;
        match operation.function {
            Function::Cas => self.start_transaction(request, ctx),
            Function::Read | Function::Write | Function::Delete if self.config.lwt => {
                self.start_transaction(request, ctx)
            }
            Function::Read => self.start_read(request, ctx),
            Function::Write | Function::Delete => {
                let deleted = operation.function == Function::Delete;
                // The request's session field carries the client's timestamp.
                let time = if request.session > 0 { request.session } else { self.next_timestamp(ctx) };
                let cell = Cell { time, deleted, value: if deleted { 0 } else { operation.value } };
                self.start_write(request, cell, ctx);
            }
            _ => request.reply(Answer::Refused(Cause::Error), ctx),
        }
    }

    fn handle(&mut self, from: NodeId, message: Cassandra, ctx: &mut Ctx<'_, Self>) {
        match message {
            Cassandra::Gossip(gossip) => self.handle_gossip(from, gossip, ctx),
            Cassandra::Row(tag, row) => self.handle_row(from, tag, row, ctx),
            Cassandra::Stream(session, stream) => self.handle_stream(from, session, stream, ctx),
            Cassandra::Lwt(tag, lwt) => self.handle_lwt(from, tag, lwt, ctx),
            Cassandra::Repair(number, repair) => self.handle_repair(from, number, repair, ctx),
        }
    }

    fn begin_event(&mut self, ctx: &mut Ctx<'_, Self>) {
        (self.started, self.completed, self.has_replayed_hints) = (None, None, false);
        self.committed_delete = None;
        self.gc_before = ctx.clock().saturating_sub(self.config.effective_gc_grace()) / 1_000;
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
            self.read_latencies = ReadLatencies::default();
        }
        self.own.generation = ctx.incarnation() + 1;
        self.init_membership(ctx);
        // Random phases keep the nodes' timers out of step.
        ctx.set_timer(draw_phase(self.config.gossip_interval(), 0, ctx), Timer::Gossip);
        ctx.set_timer(draw_phase(self.config.commitlog_sync_period(), 1, ctx), Timer::CommitLog);
        ctx.set_timer(draw_phase(self.config.hint_dispatch_interval(), 2, ctx), Timer::Hints);
        ctx.set_timer(draw_phase(self.config.compaction_interval(), 3, ctx), Timer::Compaction);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        self.recent = crashed.recent;
        *self.requests = crashed.requests.into_inner().after_crash();
    }

    fn recall(&mut self, disk: &Store) -> bool {
        self.store = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Cassandra>, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(_) if self.halted.is_some() => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        match timer {
            // A halted node keeps one timer, so that it notices when its disk has room again.
            Timer::Gossip if self.halted.is_some() => {
                ctx.set_timer(self.config.gossip_interval(), Timer::Gossip);
            }
            _ if self.halted.is_some() => {}
            Timer::SyncMarker => self.advance_marker(ctx),
            Timer::Gossip => {
                self.gossip_round(ctx);
                ctx.set_timer(self.config.gossip_interval(), Timer::Gossip);
            }
            Timer::CommitLog => {
                self.sync_commitlog(ctx);
                ctx.set_timer(self.config.commitlog_sync_period(), Timer::CommitLog);
            }
            Timer::Writes | Timer::Reads => self.handle_deadlines(timer, ctx),
            Timer::SpeculativeRetry(tag) => self.speculative_retry(tag, ctx),
            Timer::Hints => {
                self.flush_hints(ctx);
                if self.halted.is_none() {
                    self.has_replayed_hints = true;
                    self.replay_hints(ctx);
                }
                ctx.set_timer(self.config.hint_dispatch_interval(), Timer::Hints);
            }
            Timer::HintPage(node) => self.send_hint_page(node, ctx),
            Timer::Stage => self.advance_move(ctx),
            Timer::Backoff(tag) => {
                let id = PendingRequest::id_of_tag(tag);
                if self.in_flight.get(&id).is_some_and(|in_flight| in_flight.tag(id) == tag) {
                    self.prepare(id, ctx);
                }
            }
            Timer::Compaction => self.compact(ctx),
            Timer::Repair(progress) => self.check_repair_progress(progress, ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        self.buffers.synced_at = ctx.elapsed();
        for (to, message) in self.disk.synced(ticket) {
            self.send(to, message, ctx);
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.begin_event(ctx);
        match action.id.as_str() {
            _ if action.node != Some(self.me) => false,
            halt::RESTART => {
                self.restart(ctx);
                true
            }
            _ if self.halted.is_some() => false,
            "decommission" => self.start_decommission(ctx),
            "repair" => self.start_repair(ctx),
            _ => false,
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Cassandra>) -> Nanos {
        self.config.service
    }

    /// The coordinator bears the whole query time, because its messages to the replicas do not carry it.
    fn query_time(&self, message: &Envelope<Cassandra>) -> Option<Nanos> {
        message.request().map(|request| request.work_draw)
    }

    fn digest(&self) -> u64 {
        let peers = self.peers.values().map(Peer::digest);
        let in_flight = self.in_flight.iter().map(|(id, in_flight)| in_flight.tag(*id));
        let counts = [
            self.last_operation_number,
            self.last_timestamp,
            self.mismatches,
            self.read_repairs,
            self.shadowed_writes,
            self.moves.digest(),
            self.last_job_number,
        ];
        let digest = Digest::new().add(self.store.digest()).add(digest::hashed(&self.own));
        digest.all(peers).all(in_flight).all(counts).end()
    }

    fn buffered_writes(&self) -> u64 {
        self.buffers.len() as u64
    }

    fn heap_bytes(&self) -> usize {
        let request_size = size_of::<(u64, PendingRequest)>() + 96;
        let peers = self.peers.len() * size_of::<(u32, Peer)>();
        self.store.heap_bytes()
            + self.buffers.heap_bytes()
            + self.in_flight.len() * request_size
            + peers
            + 4_096
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::node_view(self, status, detail)
    }
}

impl Server {
    /// Times out the operations whose deadlines have passed.
    fn handle_deadlines(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        let is_write_timer = timer == Timer::Writes;
        if is_write_timer {
            self.write_deadlines.timer_fired()
        } else {
            self.read_deadlines.timer_fired()
        }
        loop {
            let in_flight = &self.in_flight;
            let deadlines = if is_write_timer { &mut self.write_deadlines } else { &mut self.read_deadlines };
            let Some(ExpiredAttempt { number: id, .. }) =
                deadlines.pop_due(now, |id, _| in_flight.contains_key(&id))
            else {
                break;
            };
            if is_write_timer { self.write_timeout(id, ctx) } else { self.read_timeout(id, ctx) }
        }
        self.arm_deadline_timers(ctx);
    }

    /// The stage of its bootstrap or decommission.
    pub(crate) fn stage(&self) -> Stage {
        self.moves.stage
    }
}
