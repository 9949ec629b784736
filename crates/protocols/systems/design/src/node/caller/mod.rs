//! Makes a node's calls, with their timeouts, deadlines, retries, circuit breakers and [connections](leases).
//!
//! A *call* consists of one or more *attempts*. A timeout does not cancel an attempt at the receiver, and an
//! answer that arrives after it is ignored. An attempt's *ticket* is the id of its span, which its answer quotes.

mod leases;

use std::collections::{BTreeMap, VecDeque};

use netsplit_parts::proxy::Header;
use netsplit_sim::NodeId;
use netsplit_sim::composite::{self, Body};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function, Outcome};
use netsplit_sim::node::TimerId;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Text;

use super::connections::Connections;
use super::coordinator::Decision;
use super::error_handler::DeliveryId;
use super::route::{Destination, Route};
use super::sessions::Sessions;
use super::{Io, Timer, outbox};
use crate::ledger::Report;
use crate::ledger::span::{Action, Ending, Span, SpanKind};
use crate::message::{Answer, Ask, DEADLINE_UNIT, Order, Session, Stored, Wire};
pub(crate) use leases::IdleInTransaction;
use leases::{Lease, Search, TransactionId};

const JITTER: Purpose = Purpose::named("design.jitter");
const QUERY_TIME: Purpose = Purpose::named("design.query_time");
/// The first pause before asking again for a key that another caller is filling. It doubles each time.
const LEASE_PAUSE: Nanos = 5 * MILLISECOND;
/// The number of times that this pause doubles. The caller keeps asking until it gets the value or the lease.
const LEASE_DOUBLINGS: u8 = 7;

/// The receiver of a call's result.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Owner {
    /// The span that is the parent of the call's order.
    Parent,
    /// The outbox relay, in the background.
    Relay(outbox::Task),
    /// The coordinator of a two-phase commit, in the background.
    Coordinator(Decision),
    /// A consumer's error handler, in the background.
    ErrorHandler(DeliveryId),
    /// Nobody. The call has a single attempt.
    Nobody,
}

impl Owner {
    /// Returns how often it has already made this call without success. Each repetition counts as a retry.
    fn failed_calls(self) -> u8 {
        match self {
            Self::Relay(task) => task.failed_calls,
            Self::Coordinator(decision) => decision.failed_calls,
            Self::Parent | Self::ErrorHandler(_) | Self::Nobody => 0,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Call {
    pub owner: Owner,
    pub route: usize,
    pub ask: Ask,
    pub order: Order,
    pub use_fallback: bool,
    /// The number of attempts that have failed.
    pub failures: u8,
    lease_pauses: u8,
    /// The service's number for the call within its request.
    pub frame: u32,
    /// Whether its order's parent goes on without waiting for it.
    pub is_background: bool,
    /// The deadline of that parent, on this node's monotonic clock.
    pub deadline: Option<Nanos>,
    /// The container that makes the call.
    pub container: Option<u64>,
    /// The transaction whose connection it uses.
    pub transaction: Option<TransactionId>,
}

impl Call {
    pub(crate) fn new(owner: Owner, route: usize, ask: Ask, order: Order) -> Self {
        Self {
            owner,
            route,
            ask,
            order,
            use_fallback: false,
            failures: 0,
            lease_pauses: 0,
            frame: 0,
            is_background: !matches!(owner, Owner::Parent),
            deadline: None,
            container: None,
            transaction: None,
        }
    }

    fn belongs_to(&self, parent: u64) -> bool {
        matches!(self.owner, Owner::Parent) && self.order.parent == parent
    }

    fn time_left(&self, now: Nanos) -> Nanos {
        self.deadline.map_or(Nanos::MAX, |deadline| deadline.saturating_sub(now))
    }

    /// Returns how its attempt or its wait ends, telling the inherited deadline from the step's own timeouts.
    fn ending(&self, ending: Ending, now: Nanos) -> Ending {
        if ending == Ending::Timeout && self.time_left(now) == 0 { Ending::DeadlineExceeded } else { ending }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Ended {
    pub call: Call,
    pub answer: Answer,
    /// The duration of its last attempt.
    pub took: Nanos,
}

#[derive(Clone, Copy, Debug)]
struct Attempt {
    call: Call,
    destination: Destination,
    sent: Nanos,
    timer: TimerId,
    lease: Option<Lease>,
    /// Set while it is still opening a connection.
    search: Option<Search>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Caller {
    pub routes: Vec<Route>,
    pub connections: Connections,
    pub sessions: Sessions,
    /// The leases that transactions hold between their queries.
    held: Vec<(TransactionId, Lease)>,
    /// The attempts in flight, by span.
    attempts: BTreeMap<u64, Attempt>,
    /// The calls that are between two attempts, by the span of their backoff.
    pausing: BTreeMap<u64, Call>,
    /// The calls that are waiting for a connection, by the span of their wait.
    waiting: BTreeMap<u64, (Call, Option<TimerId>)>,
    ended: VecDeque<Ended>,
}

impl Caller {
    pub(crate) fn new(routes: Vec<Route>) -> Self {
        Self { routes, ..Self::default() }
    }

    /// Starts a call. Its result comes from [`Self::pop_ended`], possibly at once.
    pub(crate) fn start(&mut self, call: Call, io: &mut Io<'_, '_>) {
        self.routes[call.route].budget.earn();
        self.attempt(call, io);
    }

    pub(crate) fn pop_ended(&mut self) -> Option<Ended> {
        self.ended.pop_front()
    }

    fn span(&self, kind: SpanKind, call: &Call) -> Span {
        let route = &self.routes[call.route];
        Span {
            target: route.target(call.use_fallback).part as u8,
            step: route.step,
            attempt: call.failures.saturating_add(call.owner.failed_calls()),
            is_background: call.is_background,
            endpoint: call.order.endpoint,
            ..Span::new(kind, Action::of(call.ask, call.order.is_undo), call.order.id, call.order.parent)
        }
    }

    fn attempt(&mut self, call: Call, io: &mut Io<'_, '_>) {
        let (span, now) = (self.span(SpanKind::Attempt, &call), io.ctx.elapsed());
        let route = &mut self.routes[call.route];
        // The breaker guards the target. A fallback is always tried.
        if !call.use_fallback && !route.breaker.admit(now) {
            let rejected = io.begin(Span { ending: Ending::BreakerOpen, ..span });
            io.end(rejected, Ending::BreakerOpen);
            return match route.fallback {
                Some(_) => self.attempt(Call { use_fallback: true, ..call }, io),
                None => {
                    self.ended.push_back(Ended { call, answer: Answer::Failed(Cause::Unavailable), took: 0 })
                }
            };
        }
        self.send_with_lease(call, io);
    }

    fn timeout_of(&self, call: &Call, now: Nanos) -> Nanos {
        self.routes[call.route].policy.timeout.min(call.time_left(now))
    }

    fn send(&mut self, call: Call, mut lease: Option<Lease>, io: &mut Io<'_, '_>) {
        let (ticket, now) = (io.begin(self.span(SpanKind::Attempt, &call)), io.ctx.elapsed());
        let search = lease.as_mut().and_then(|lease| self.connect(&call, lease, io));
        let destination = match search {
            Some(search) => self.open(ticket, &call, search, io),
            None => self.transmit(ticket, &call, lease, io),
        };
        let timer = io.ctx.set_timer(self.timeout_of(&call, now), Timer::Deadline(ticket));
        self.attempts.insert(ticket, Attempt { call, destination, sent: now, timer, lease, search });
    }

    /// Sends an attempt's request, and returns where it has gone.
    fn transmit(
        &mut self,
        ticket: u64,
        call: &Call,
        lease: Option<Lease>,
        io: &mut Io<'_, '_>,
    ) -> Destination {
        let (is_read, now) = (matches!(call.ask, Ask::Read(_)), io.ctx.elapsed());
        let connection = lease.and_then(|lease| self.sessions.get(lease.session?));
        // The database's own client would follow a redirect to the new primary.
        if let Some(connection) = connection.filter(|connection| connection.is_read_only && !is_read) {
            io.ctx.send(connection.server, Wire::Session(Session::Write(ticket)));
            return Destination::Node(connection.server);
        }
        let timeout = self.timeout_of(call, now);
        let route = &mut self.routes[call.route];
        let has_deadline =
            call.deadline.is_some() || (route.policy.propagate_deadline && !call.order.is_undo);
        let sends_deadline = has_deadline && matches!(call.ask, Ask::Call | Ask::Prepare(_));
        let order = Order {
            time_left: if sends_deadline { timeout.div_ceil(DEADLINE_UNIT).max(1) as u32 } else { 0 },
            parent: ticket,
            is_keyed: call.order.is_keyed || route.policy.idempotency_key,
            ..call.order
        };
        let destination = route.pick(call.use_fallback, order.key, io.ctx.me(), now);
        match destination {
            Destination::Node(node) => io.ctx.send(node, Wire::Request(call.ask, order)),
            Destination::Member(member) => {
                let connected = connection.and_then(|connection| {
                    route.target(call.use_fallback).server_for(connection.server, is_read)
                });
                let server = route.server.filter(|_| !call.use_fallback && is_read).or(connected);
                let query_time = match (call.owner, call.ask) {
                    (Owner::Parent, Ask::Read(_) | Ask::Write(_)) => {
                        route.policy.query_time.sample(io.ctx.draw(QUERY_TIME, ticket))
                    }
                    _ => 0,
                };
                io.ctx.query(composite::Call { server, ..operation(member, call.ask, order) }, query_time);
            }
        }
        destination
    }

    /// Handles the outcome of an operation on an existing system.
    pub(crate) fn returned(
        &mut self,
        ticket: u64,
        outcome: Outcome,
        value: Option<Body>,
        io: &mut Io<'_, '_>,
    ) {
        let Some(attempt) = self.attempts.get(&ticket) else { return };
        let answer = match (outcome, attempt.call.ask, value.map(Stored::from)) {
            (Outcome::Fail(cause) | Outcome::Unknown(cause), ..) => Answer::Failed(cause),
            (_, Ask::Get | Ask::Peek, Some(Stored::Copy(version))) => Answer::Hit { version, expires: false },
            (_, Ask::Get | Ask::Peek, _) => Answer::Miss { lease: 0 },
            (_, Ask::Read(_), row) => Answer::Row(row),
            _ => Answer::Done,
        };
        self.answered(ticket, answer, io);
    }

    pub(crate) fn timer(&mut self, timer: Timer, io: &mut Io<'_, '_>) {
        if let Timer::Deadline(ticket) = timer {
            self.answered(ticket, Answer::Failed(Cause::Timeout), io);
        } else if let Timer::ConnectionMaxLifetime(session) = timer {
            self.sessions.retire(session, io);
        } else if let Timer::Retry(span) = timer
            && let Some(call) = self.pausing.remove(&span)
        {
            io.end(span, Ending::Ok);
            self.attempt(call, io);
        } else if let Timer::PoolTimeout(wait) = timer
            && let Some(call) = self.end_wait(wait, Ending::Timeout, io)
        {
            self.connections.withdraw(wait);
            self.retry_or_end(Ended { call, answer: Answer::Failed(Cause::Timeout), took: 0 }, wait, io);
        }
    }

    pub(crate) fn connection_lost(&mut self, peer: NodeId, io: &mut Io<'_, '_>) {
        self.sessions.server_lost(peer);
        let lost = self.attempts.iter().filter(|(_, attempt)| attempt.destination == Destination::Node(peer));
        for ticket in lost.map(|(ticket, _)| *ticket).collect::<Vec<_>>() {
            self.answered(ticket, Answer::Failed(Cause::Refused), io);
        }
    }

    /// Iterates over the calls that have not ended, each with its open span.
    fn calls_mut(&mut self) -> impl Iterator<Item = (&u64, &mut Call)> {
        let attempts = self.attempts.iter_mut().map(|(span, attempt)| (span, &mut attempt.call));
        attempts.chain(&mut self.pausing).chain(self.waiting.iter_mut().map(|(span, (call, _))| (span, call)))
    }

    /// Moves some calls of the request with this span to the background.
    pub(crate) fn detach(&mut self, parent: u64, is_match: &dyn Fn(&Call) -> bool, io: &mut Io<'_, '_>) {
        for (span, call) in self.calls_mut().filter(|(_, call)| call.belongs_to(parent) && is_match(call)) {
            call.is_background = true;
            io.report(Report::Detached(*span));
        }
    }

    /// Forgets some calls of a request whose container has exited. Their receivers may still process them.
    pub(crate) fn abandon(&mut self, parent: u64, is_match: &dyn Fn(&Call) -> bool, io: &mut Io<'_, '_>) {
        let calls = self.calls_mut().filter(|(_, call)| call.belongs_to(parent) && is_match(call));
        for span in calls.map(|(span, _)| *span).collect::<Vec<_>>() {
            io.end(span, Ending::Crashed);
            self.pausing.remove(&span);
            if let Some(attempt) = self.attempts.remove(&span) {
                io.ctx.cancel(attempt.timer);
            }
        }
    }

    /// Ends an attempt. The call then either ends too, or waits for its next attempt.
    pub(crate) fn answered(&mut self, ticket: u64, answer: Answer, io: &mut Io<'_, '_>) {
        if answer == Answer::Failed(Cause::Refused) && self.try_next_server(ticket, io) {
            return;
        }
        let Some(attempt) = self.attempts.remove(&ticket) else { return };
        let Attempt { call, destination, sent, timer, .. } = attempt;
        io.ctx.cancel(timer);
        if call.ask == Ask::Publish && answer.is_ok() {
            io.report(Report::Published { attempt: ticket, key: call.order.key });
        }
        io.end(ticket, call.ending(Ending::of(answer), io.ctx.elapsed()));
        self.end_use(&attempt, answer, io);
        let now = io.ctx.elapsed();
        let route = &mut self.routes[call.route];
        if !call.use_fallback {
            record_for_breaker(route, answer.is_ok(), io);
        }
        if answer == Answer::Leased && call.time_left(now) > 0 {
            let pause = (LEASE_PAUSE << call.lease_pauses).min(call.time_left(now));
            let lease_pauses = (call.lease_pauses + 1).min(LEASE_DOUBLINGS);
            return self.pause(Call { lease_pauses, ..call }, pause, io);
        }
        let ended = Ended { call, answer, took: now - sent };
        if answer.is_ok() {
            return self.ended.push_back(ended);
        }
        route.avoid(destination, now);
        self.retry_or_end(ended, ticket, io);
    }

    /// Handles the failure of the attempt or the wait with this span.
    fn retry_or_end(&mut self, mut ended: Ended, span: u64, io: &mut Io<'_, '_>) {
        let (route, call) = (&mut self.routes[ended.call.route], &mut ended.call);
        let mut pause = route.policy.backoff << call.failures;
        if route.policy.jitter {
            pause = (pause as f64 * draw::unit(io.ctx.draw(JITTER, span))) as Nanos;
        }
        call.failures += 1;
        // A fallback gets one attempt even if the step has no retries.
        let turns_to_fallback = route.fallback.is_some() && !call.use_fallback;
        let has_retry = u32::from(call.failures) <= route.policy.retries;
        let is_wanted = !matches!(call.owner, Owner::Nobody) && pause < call.time_left(io.ctx.elapsed());
        if is_wanted && (turns_to_fallback || (has_retry && route.budget.spend())) {
            let use_fallback = route.fallback.is_some();
            return self.pause(Call { use_fallback, ..*call }, pause, io);
        }
        self.ended.push_back(ended);
    }

    fn pause(&mut self, call: Call, pause: Nanos, io: &mut Io<'_, '_>) {
        if pause == 0 {
            return self.attempt(call, io);
        }
        let span = io.begin(self.span(SpanKind::Backoff, &call));
        io.ctx.set_timer(pause, Timer::Retry(span));
        self.pausing.insert(span, call);
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        (self.attempts.len() + self.pausing.len() + self.waiting.len()) * size_of::<Attempt>()
            + self.routes.len() * size_of::<Route>()
            + self.sessions.heap_bytes()
    }
}

fn record_for_breaker(route: &mut Route, succeeded: bool, io: &mut Io<'_, '_>) {
    let was_open = route.breaker.is_open();
    route.breaker.record(succeeded, io.ctx.elapsed());
    if route.breaker.is_open() != was_open {
        let id = if was_open { "design-breaker-closes" } else { "design-breaker-opens" };
        io.ctx.notable(|| {
            Text::new(id).with("step", route.label.to_string()).with("count", route.policy.breaker)
        });
    }
}

/// Translates a call into an operation of an existing system.
fn operation(member: u32, ask: Ask, order: Order) -> composite::Call {
    let (function, key, stored) = match ask {
        // Only external APIs take part in two-phase commits, and only the front's caches grant leases.
        Ask::Call | Ask::Prepare(_) | Ask::Decide { .. } | Ask::Release(_) => {
            let header = Header::new(order.key, order.is_write || order.is_undo);
            (Function::Call, header.encode(), Some(Stored::Order(order)))
        }
        Ask::Publish => (Function::Publish, order.key, Some(Stored::Order(order))),
        Ask::Write(row) => (Function::Write, row, Some(Stored::Order(order))),
        Ask::Delete(row) => (Function::Write, row, Some(Stored::Deleted)),
        Ask::Set { version, .. } => (Function::Write, order.key, Some(Stored::Copy(version))),
        Ask::Read(row) => (Function::Read, row, None),
        Ask::Get | Ask::Peek => (Function::Read, order.key, None),
    };
    let body = stored.map(Body::from);
    composite::Call { member, ticket: order.parent, function, key, body, server: None }
}
