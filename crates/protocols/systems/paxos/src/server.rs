//! A server: proposer, acceptor and learner.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::history::Operation;
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, TimerId};
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData, Text};

use super::message::{Acceptor, Decree, Disk, Write};
use super::{Backoff, Config, view};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::client::{Client, ClientMessage, Request};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::paxos::{Ballot, Command, PlantedBug, Value, ballot, ballot_name};
use netsplit_parts::store::Store;

/// The maximum number of decided values in one catch-up message.
const CATCH_UP_BATCH: usize = 64;
const BACKOFF: Purpose = Purpose::named("paxos.backoff");

/// The backoff or proposal timer. The number identifies the attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AttemptTimer(u64);

/// An attempt to have a command decided.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub decree: u64,
    pub ballot: Ballot,
    /// Its own command, or the value that it had to adopt.
    pub value: Value,
    /// The ballot of the value that it adopted, or 0 if it has adopted none.
    pub adopted: Ballot,
    pub is_phase_two: bool,
    /// A bit mask of the acceptors that have responded in this phase.
    pub responders: u32,
}

/// A server: proposer, acceptor and learner.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    me: NodeId,
    pub(super) peers: Arc<[NodeId]>,
    /// Its acceptor state for each open decree.
    pub open: Map<u64, Acceptor>,
    /// The highest ballot in which it has answered for an open decree.
    pub(crate) answered: Map<u64, Ballot>,
    /// The ballot of the last `Accepted` that it sent for each open decree.
    pub(crate) voted: Map<u64, Ballot>,
    /// Its final acceptor state for the last decided decree.
    last_closed: DisplayOnly<Acceptor>,
    /// The decided values, without a gap.
    pub decided: Chunked<Value>,
    /// Decided values after a gap.
    pub(super) decided_after_gap: Map<u64, Value>,
    /// The state machine, which applies decided commands.
    pub(crate) store: Store,
    pub(super) attempt: Option<Attempt>,
    attempts: u64,
    /// The number of its failed ballots since it last learned a decision.
    pub(super) failed_ballots: u32,
    highest_rejecting_ballot: Ballot,
    /// Pending client requests, each with its deadline (ns of elapsed time).
    pub(super) queue: VecDeque<(Nanos, Request)>,
    /// The latest client request, recorded for the invariant checks.
    pub(crate) latest_request: Option<(NodeId, Operation)>,
    timer: Option<TimerId>,
    /// The last timer, as `(elapsed time when it was set, delay)`.
    pub(super) timer_span: DisplayOnly<(Nanos, Nanos)>,
    /// Whether one of its ballots has timed out since it last learned a decision.
    pub(super) has_timed_out: DisplayOnly<bool>,
    /// The number of its ballots that were rejected since it started.
    pub preempted: u64,
    /// Its latest rejected attempts, each with the higher ballot that an acceptor had promised.
    pub(super) rejected: DisplayOnly<[Option<(Attempt, Ballot)>; 3]>,
    pub(super) durable: Durable<(NodeId, Decree), Write>,
}

impl Server {
    pub(super) fn new(config: Arc<Config>, me: NodeId, peers: Arc<[NodeId]>) -> Self {
        Self {
            config,
            me,
            peers,
            open: Map::new(),
            answered: Map::new(),
            voted: Map::new(),
            last_closed: DisplayOnly::default(),
            decided: Chunked::default(),
            decided_after_gap: Map::new(),
            store: Store::default(),
            attempt: None,
            attempts: 0,
            failed_ballots: 0,
            highest_rejecting_ballot: 0,
            queue: VecDeque::new(),
            latest_request: None,
            timer: None,
            timer_span: DisplayOnly::default(),
            has_timed_out: DisplayOnly::new(false),
            preempted: 0,
            rejected: DisplayOnly::default(),
            durable: Durable::default(),
        }
    }

    pub(super) fn next_decree(&self) -> u64 {
        self.decided.len() as u64 + 1
    }

    /// Returns its acceptor state for an open decree or the last decided one, for display.
    pub(super) fn acceptor_for(&self, decree: u64) -> Acceptor {
        if decree + 1 == self.next_decree() {
            *self.last_closed
        } else {
            self.open.get(&decree).copied().unwrap_or_default()
        }
    }

    fn cancel_timer(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(timer) = self.timer.take() {
            ctx.cancel(timer);
        }
    }

    /// Cancels the attempt and its timer if there is nothing left to propose.
    fn stop_if_idle(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.queue.is_empty() {
            self.attempt = None;
            self.cancel_timer(ctx);
        }
    }

    fn restart_timer(&mut self, delay: Nanos, ctx: &mut Ctx<'_, Self>) {
        self.cancel_timer(ctx);
        *self.timer_span = (ctx.elapsed(), delay);
        self.timer = Some(ctx.set_timer(delay, AttemptTimer(self.attempts)));
    }

    /// Sends a message once all earlier writes are durable. A message to itself is handled directly.
    fn send(&mut self, to: NodeId, message: Decree, ctx: &mut Ctx<'_, Self>) {
        if let Some((to, message)) = self.durable.when_durable((to, message), ctx) {
            self.deliver(to, message, ctx);
        }
    }

    fn deliver(&mut self, to: NodeId, message: Decree, ctx: &mut Ctx<'_, Self>) {
        if let Decree::Promise(decree, ballot, _) | Decree::Accepted(decree, ballot) = message
            && decree >= self.next_decree()
        {
            let answered = self.answered.get_or_insert_with(decree, || 0);
            *answered = ballot.max(*answered);
            if let Decree::Accepted(..) = message {
                self.voted.insert(decree, ballot);
            }
        }
        if to == self.me {
            self.handle(to, message, ctx);
        } else {
            ctx.send(to, Envelope::Server(message));
        }
    }

    fn save_acceptor(&mut self, decree: u64, acceptor: Acceptor, ctx: &mut Ctx<'_, Self>) {
        self.open.insert(decree, acceptor);
        if self.config.broken != PlantedBug::AcceptorNotPersisted {
            self.durable.write(Write::Open(decree, acceptor), ctx);
        }
    }

    // ---- the proposer ----

    /// Proposes the first command in its queue for the next decree.
    fn propose(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        // Drop requests whose clients have timed out, because they would only delay the others.
        self.queue.retain(|(deadline, _)| *deadline > now);
        let Some((_, request)) = self.queue.front() else { return };
        let decree = self.next_decree();
        let promised = self.open.get(&decree).map_or(0, |acceptor| acceptor.promised);
        let ballot = ballot((self.highest_rejecting_ballot.max(promised) >> 8) + 1, self.me);
        let command = Command::Client(request.client, request.operation);
        let value = Value { origin: ballot, serial: 0, command };
        self.attempts += 1;
        self.attempt =
            Some(Attempt { decree, ballot, value, adopted: 0, is_phase_two: false, responders: 0 });
        ctx.note(|| Text::new("decree-prepares").with("decree", decree).with("ballot", ballot_name(ballot)));
        self.restart_timer(self.config.timeout, ctx);
        // Promise the ballot locally first. Otherwise a crash could lead to reusing it with a different
        // value.
        self.handle_as_acceptor(self.me, Decree::Prepare(decree, ballot), ctx);
        for peer in Arc::clone(&self.peers).iter() {
            self.send(*peer, Decree::Prepare(decree, ballot), ctx);
        }
    }

    /// Gives up an attempt that no majority has answered.
    fn time_out(&mut self, Attempt { decree, ballot, .. }: Attempt, ctx: &mut Ctx<'_, Self>) {
        *self.has_timed_out = true;
        ctx.note(|| Text::new("decree-times-out").with("decree", decree).with("ballot", ballot_name(ballot)));
        self.back_off(ctx);
    }

    /// Backs off after a rejection or a timeout.
    fn back_off(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.attempt = None;
        self.attempts += 1;
        let pause = match self.config.backoff {
            Backoff::Random => {
                let max = self.config.pause.saturating_mul(1 << self.failed_ballots.min(6));
                Distribution::Uniform { min: 0, max }.sample(ctx.draw(BACKOFF, self.attempts))
            }
            Backoff::Fixed => self.config.pause,
            Backoff::Nothing => 0,
        };
        self.failed_ballots += 1;
        if pause == 0 { self.propose(ctx) } else { self.restart_timer(pause, ctx) }
    }

    fn count_response(
        &mut self,
        from: NodeId,
        decree: u64,
        ballot: Ballot,
        is_phase_two: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let nodes = self.peers.len() + 1;
        let Some(attempt) = self.attempt.as_mut() else { return };
        if (attempt.decree, attempt.ballot, attempt.is_phase_two) != (decree, ballot, is_phase_two) {
            return;
        }
        attempt.responders |= 1 << (from.0 & 31);
        if (attempt.responders.count_ones() as usize) * 2 <= nodes {
            return;
        }
        let value = attempt.value;
        if is_phase_two {
            ctx.note(|| {
                Text::new("decree-decided").with("decree", decree).with("ballot", ballot_name(ballot))
            });
            for peer in self.peers.iter() {
                ctx.send(*peer, Envelope::Server(Decree::Decided(decree, [value].into())));
            }
            return self.learn(decree, &[value], ctx);
        }
        (attempt.is_phase_two, attempt.responders) = (true, 0);
        for peer in self.peers.iter() {
            ctx.send(*peer, Envelope::Server(Decree::Accept(decree, ballot, value)));
        }
        self.handle_as_acceptor(self.me, Decree::Accept(decree, ballot, value), ctx);
    }

    // ---- the acceptor ----

    fn handle_as_acceptor(&mut self, from: NodeId, message: Decree, ctx: &mut Ctx<'_, Self>) {
        let (Decree::Prepare(decree, ballot) | Decree::Accept(decree, ballot, _)) = message else { return };
        let index = decree as usize - 1;
        let mut decided = self.decided.slice(index, index + CATCH_UP_BATCH);
        if decided.is_empty() {
            decided.extend(self.decided_after_gap.get(&decree));
        }
        if !decided.is_empty() {
            return ctx.send(from, Envelope::Server(Decree::Decided(decree, decided.into())));
        }
        let mut acceptor = self.open.get(&decree).copied().unwrap_or_default();
        if ballot < acceptor.promised {
            return self.send(from, Decree::Refused(decree, acceptor.promised), ctx);
        }
        let before = acceptor;
        acceptor.promised = ballot;
        let answer = if let Decree::Accept(.., value) = message {
            acceptor.accepted = Some((ballot, value));
            Decree::Accepted(decree, ballot)
        } else {
            Decree::Promise(decree, ballot, acceptor.accepted)
        };
        if acceptor != before {
            self.save_acceptor(decree, acceptor, ctx);
        }
        self.send(from, answer, ctx);
    }

    // ---- the learner ----

    fn learn(&mut self, first: u64, values: &[Value], ctx: &mut Ctx<'_, Self>) {
        let next = self.next_decree();
        self.decided_after_gap
            .extend((first..).zip(values.iter().copied()).filter(|(decree, _)| *decree >= next));
        while let Some(value) = self.decided_after_gap.remove(&self.next_decree()) {
            let decree = self.next_decree();
            *self.last_closed = self.open.remove(&decree).unwrap_or_default();
            self.answered.remove(&decree);
            self.voted.remove(&decree);
            self.decided.push(value);
            (self.highest_rejecting_ballot, self.failed_ballots) = (0, 0);
            *self.has_timed_out = false;
            if self.config.broken != PlantedBug::AcceptorNotPersisted {
                self.durable.write(Write::Decided(value), ctx);
            }
            let Command::Client(client, operation) = value.command else { continue };
            let answer = self.store.apply(client.0, &operation).answer();
            let is_same_operation = |(_, request): &(Nanos, Request)| {
                request.client == client && request.operation.number == operation.number
            };
            while let Some(index) = self.queue.iter().position(is_same_operation) {
                if let Some((_, request)) = self.queue.remove(index) {
                    request.reply(answer, ctx);
                }
            }
        }
        if self.attempt.is_some_and(|attempt| attempt.decree < self.next_decree()) {
            // That decree is decided, whichever proposer won, so move on to the next.
            self.attempt = None;
            self.propose(ctx);
        }
    }

    fn handle(&mut self, from: NodeId, message: Decree, ctx: &mut Ctx<'_, Self>) {
        match message {
            Decree::Prepare(..) | Decree::Accept(..) => self.handle_as_acceptor(from, message, ctx),
            Decree::Promise(decree, ballot, accepted) => {
                let adopts_any = self.config.broken == PlantedBug::AdoptsFirstValue;
                if let (Some(attempt), Some((accepted_ballot, value))) = (&mut self.attempt, accepted)
                    && (attempt.decree, attempt.ballot, attempt.is_phase_two) == (decree, ballot, false)
                    && if adopts_any { attempt.adopted == 0 } else { accepted_ballot > attempt.adopted }
                {
                    // P2c: adopt the value with the highest ballot that any acceptor in the majority has
                    // accepted.
                    (attempt.adopted, attempt.value) = (accepted_ballot, value);
                }
                self.count_response(from, decree, ballot, false, ctx);
            }
            Decree::Accepted(decree, ballot) => self.count_response(from, decree, ballot, true, ctx),
            Decree::Refused(decree, promised) => {
                if let Some(attempt) = self.attempt
                    && attempt.decree == decree
                    && attempt.ballot < promised
                {
                    self.highest_rejecting_ballot = self.highest_rejecting_ballot.max(promised);
                    self.preempted += 1;
                    ctx.count_for_scene(crate::scene::REJECTED_BALLOTS);
                    self.rejected.rotate_right(1);
                    self.rejected[0] = Some((attempt, promised));
                    ctx.note(|| {
                        let text = Text::new("decree-refused").with("decree", decree);
                        text.with("ballot", ballot_name(attempt.ballot)).with("higher", ballot_name(promised))
                    });
                    self.back_off(ctx);
                }
            }
            Decree::Decided(first, values) => self.learn(first, &values, ctx),
        }
    }
}

impl Node for Server {
    type Message = Envelope<Decree>;
    type Timer = AttemptTimer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        if ctx.incarnation() > 0 && disk.open.is_empty() && disk.decided.is_empty() {
            ctx.note(|| Text::new("decree-starts-empty"));
        }
        self.recall(disk);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.open = disk.open.clone();
        self.decided = disk.decided.clone();
        for value in self.decided.iter() {
            if let Command::Client(client, operation) = value.command {
                self.store.apply(client.0, &operation);
            }
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Decree>, ctx: &mut Ctx<'_, Self>) {
        self.durable.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => {
                self.latest_request = Some((request.client, request.operation));
                let timeout = if request.timeout == 0 { Nanos::MAX } else { request.timeout };
                self.queue.push_back((ctx.elapsed().saturating_add(timeout), request));
                if self.attempt.is_none() && self.timer.is_none() {
                    self.propose(ctx);
                }
            }
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
        self.stop_if_idle(ctx);
    }

    fn timer(&mut self, timer: AttemptTimer, ctx: &mut Ctx<'_, Self>) {
        self.durable.retry(ctx);
        self.timer = None;
        if timer.0 == self.attempts {
            match self.attempt {
                Some(attempt) => self.time_out(attempt, ctx),
                None => self.propose(ctx),
            }
        }
        self.stop_if_idle(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for (to, message) in self.durable.synced(ticket) {
            self.deliver(to, message, ctx);
        }
        self.stop_if_idle(ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Decree>) -> Nanos {
        self.config.service
    }

    fn heap_bytes(&self) -> usize {
        self.store.heap_bytes() + 2 * self.decided.heap_bytes()
    }

    fn digest(&self) -> u64 {
        let open = self.open.iter().flat_map(|(decree, acceptor)| {
            let (ballot, value_digest) =
                acceptor.accepted.map_or((0, 0), |(ballot, value)| (ballot, value.digest()));
            [*decree, acceptor.promised, ballot, value_digest]
        });
        Digest::new()
            .add(self.decided.len() as u64)
            .all(self.decided.iter().rev().take(64).map(Value::digest))
            .all(open)
            .add(self.attempts)
            .add(self.queue.len() as u64)
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, status, detail)
    }
}

impl Overview for Server {
    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(servers, up)
    }

    fn scene(servers: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(servers, context)
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        view::data(servers, up)
    }
}
