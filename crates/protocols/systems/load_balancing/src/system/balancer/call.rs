//! The lifecycle of a request in a balancer: admission, picking or waiting for a backend, and completing
//! exactly once.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, TimerId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::super::super::rule::RequestInfo;
use super::super::message::Hop;
use super::super::params::{Abandoned, Hedge, PlantedBug, RetryPick};
use super::super::tier::Tier;
use super::limits::Limit;
use super::retry_target::Target;
use super::timeouts::arm;
use super::{Balancer, BalancerTimer, LastPick};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Header;

const CHOICE: Purpose = Purpose::named("balancer.choice");

/// The number of low bits in a ticket that hold the attempt number. The rest hold the call number.
pub(super) const ATTEMPT_BITS: u32 = 8;
/// The number of tried backends that a call remembers, enough for the maximum retries plus a hedged copy.
pub(super) const MAX_TRIED_BACKENDS: usize = 12;
/// Marks an unused entry in a list of backend indexes.
pub(super) const NO_BACKEND: u32 = u32::MAX;
/// The number of latencies that the scene shows.
const RECENT_REQUESTS: usize = 500;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AttemptOutcome {
    /// The connection was refused.
    Refused,
    /// The connection attempt timed out.
    NoConnection,
    /// The connection was reset after the request was sent.
    ConnectionReset,
    TimedOut,
    /// The backend responded, with a success or an error.
    Answered(Answer),
}

/// An attempt in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub(super) ticket: u64,
    pub(super) backend: u32,
    pub(super) began: Nanos,
    /// Whether the request has been sent, so the attempt is no longer connecting.
    pub(super) sent: bool,
    /// The retransmission timer of its SYN, while it is connecting.
    pub(super) syn_timer: Option<TimerId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// An attempt is in flight or about to start.
    InFlight,
    /// The call is queued until a backend is below its connection limit.
    Waiting,
    /// The call is backing off before a retry.
    BackingOff,
}

/// A fanned-out request, with one call for each subrequest.
#[derive(Clone, Copy, Debug)]
pub(super) struct FanOut {
    request: Request,
    pub(super) outstanding: u32,
    failed: Option<Cause>,
    /// Whether the client canceled the request.
    cancelled: bool,
}

/// An active request or subrequest.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub(super) request: Request,
    /// The fanned-out request that this call belongs to, if any.
    pub(super) fan_out: Option<u64>,
    pub(super) began: Nanos,
    /// The deadline, in the balancer's elapsed time.
    pub(super) expires: Nanos,
    pub(super) phase: Phase,
    /// The number of attempts so far.
    pub(super) tries: u32,
    pub(super) retries: u32,
    /// Whether the call counts toward the active retries.
    pub(super) retrying: bool,
    pub(super) in_flight: [Option<Attempt>; 2],
    /// The backend of each attempt, indexed by the attempt number modulo the length.
    pub(super) tried: [u32; MAX_TRIED_BACKENDS],
    /// The backend chosen for the second tied copy.
    pub(super) twin: Option<u32>,
    /// Where its next attempt may go.
    pub(super) target: Target,
    /// The backend that the client's sticky session named when the request arrived.
    pub(super) sticky_backend: Option<u32>,
}

impl Call {
    /// The backend of its latest attempt.
    pub(super) fn previous_backend(&self) -> u32 {
        self.tried[(self.tries as usize + MAX_TRIED_BACKENDS - 1) % MAX_TRIED_BACKENDS]
    }

    /// Removes the attempt with this ticket from those in flight.
    pub(super) fn take_attempt(&mut self, ticket: u64) -> Option<Attempt> {
        self.in_flight.iter_mut().find(|slot| slot.is_some_and(|attempt| attempt.ticket == ticket))?.take()
    }
    /// The attempt with this ticket, if it is still connecting.
    pub(super) fn connecting(&mut self, ticket: u64) -> Option<&mut Attempt> {
        self.in_flight.iter_mut().flatten().find(|attempt| attempt.ticket == ticket && !attempt.sent)
    }

    pub(super) fn in_flight(&self) -> impl Iterator<Item = &Attempt> {
        self.in_flight.iter().flatten()
    }

    pub(super) fn digest(&self) -> u64 {
        let attempt = self
            .in_flight()
            .fold(0, |hash, attempt| hash ^ attempt.ticket.rotate_left(7) ^ u64::from(attempt.backend));
        attempt ^ u64::from(self.tries) << 48 ^ (self.phase as u64) << 60
    }
}

/// A balancer's counters since its last restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    /// Requests received. With fan-out, each subrequest counts.
    pub requests: u64,
    /// Requests that succeeded.
    pub answered: u64,
    /// Requests that failed, indexed by [`Cause`].
    pub failed: [u64; 6],
    /// Requests that the client canceled.
    pub cancelled: u64,
    /// Requests that are still active.
    pub open: u64,
    /// Active requests that are queued for a backend.
    pub waiting: u64,
    /// Attempts, including retries and hedged copies.
    pub tries: u64,
    /// Attempts that followed a failure.
    pub retries: u64,
    /// Hedged or tied copies.
    pub hedges: u64,
    /// Attempts that succeeded.
    pub tries_answered: u64,
    pub tries_failed: u64,
    /// Attempts abandoned because their request had ended or their tied copy had started.
    pub tries_given_up: u64,
    /// Successful responses that arrived after their attempt had ended.
    pub(crate) late: u64,
    /// Retries denied by the retry budget or limit.
    pub(crate) retries_forbidden: u64,
    /// Ejections by passive checks or for consecutive errors.
    pub ejections: u64,
}

impl Ledger {
    /// The number of failed requests, for all causes.
    pub fn all_failed(&self) -> u64 {
        self.failed.iter().sum()
    }

    /// The number of requests rejected because of overload.
    pub(crate) fn shed(&self) -> u64 {
        self.failed[Cause::Overload as usize]
    }
}

/// The result of picking a backend.
pub(super) enum Selection {
    Backend(u32),
    /// The backends that could take the request are at their connection limit.
    Full,
    /// The request has to wait for this backend, which is at its limit.
    WaitFor(u32),
    NoBackend,
}

impl Balancer {
    pub(super) fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Tier>) {
        self.last_event_at = ctx.elapsed();
        let parts = self.config.tiers.fan_out;
        if parts < 2 {
            self.admit(request, None, ctx);
            return;
        }
        let fan_out = FanOut { request, outstanding: parts, failed: None, cancelled: false };
        let serial = self.next_serial(ctx);
        let Some(fan_out) = self.fan_outs.add(serial, fan_out) else {
            answer(&request, Answer::Refused(Cause::Overload), ctx);
            return;
        };
        for part in 0..parts {
            let work_draw = draw::join(request.work_draw, u64::from(part));
            self.admit(Request { work_draw, ..request }, Some(fan_out), ctx);
        }
    }

    pub(super) fn next_serial(&mut self, ctx: &Ctx<'_, Tier>) -> u64 {
        self.serial += 1;
        (u64::from(ctx.incarnation()) << 28) | self.serial
    }

    /// Admits a request or subrequest, unless the circuit breaker rejects it.
    pub(super) fn admit(&mut self, request: Request, fan_out: Option<u64>, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        self.ledger.requests += 1;
        let max_open = self.config.settings.max_open;
        let limit = self.config.settings.request_timeout;
        let client_timeout = if self.config.abandoned == Abandoned::Deadline { request.timeout } else { 0 };
        let limit = [limit, client_timeout].into_iter().filter(|span| *span > 0).min();
        let call = Call {
            request,
            fan_out,
            began: now,
            expires: limit.map_or(Nanos::MAX, |limit| now.saturating_add(limit)),
            phase: Phase::InFlight,
            tries: 0,
            retries: 0,
            retrying: false,
            in_flight: [None; 2],
            tried: [NO_BACKEND; MAX_TRIED_BACKENDS],
            twin: None,
            target: Target::Untried,
            sticky_backend: self
                .sticky_backends
                .get(self.client_index(&request))
                .copied()
                .filter(|backend| *backend != NO_BACKEND),
        };
        let serial = self.next_serial(ctx);
        let is_full = max_open > 0 && self.calls.len() >= max_open;
        let number = if is_full { None } else { self.calls.add(serial, call) };
        let Some(number) = number else {
            ctx.note(|| Text::new("lb-breaker").with("limit", max_open));
            self.limits.add(Limit::MaxOpen);
            self.ledger.failed[Cause::Overload as usize] += 1;
            self.reply_if_complete(&request, fan_out, Some(Answer::Refused(Cause::Overload)), ctx);
            return;
        };
        if call.expires != Nanos::MAX {
            self.request_deadlines.push(call.expires, number, 0);
            arm(&mut self.request_deadlines, BalancerTimer::RequestTimeout, ctx);
        }
        self.dispatch(number, ctx);
    }

    /// Sends a call to a backend, queues it if all are full, or fails it if none is in rotation.
    pub(super) fn dispatch(&mut self, number: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get(number).copied() else { return };
        match self.select_backend(&call, ctx) {
            Selection::Backend(backend) => self.send_to(number, &call, backend, ctx),
            Selection::Full => self.enqueue(number, None, ctx),
            Selection::WaitFor(backend) => self.enqueue(number, Some(backend), ctx),
            Selection::NoBackend => {
                ctx.note(|| Text::new("lb-none-left"));
                self.limits.add(Limit::NoBackend);
                self.finish_call(number, Some(Answer::Refused(Cause::Unavailable)), ctx);
            }
        }
    }

    /// Starts a call's next attempt, and plans its tied copy.
    pub(super) fn send_to(&mut self, number: u64, call: &Call, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        if self.config.settings.hedge == Hedge::Tied && call.tries == 0 && self.may_resend(&call.request, ctx)
        {
            self.choose_twin(number, backend, ctx);
        }
        self.start_attempt(number, backend, ctx);
    }

    fn client_index(&self, request: &Request) -> usize {
        request.client.0.wrapping_sub(self.config.first_client) as usize
    }

    pub(super) fn select_backend(&mut self, call: &Call, ctx: &Ctx<'_, Tier>) -> Selection {
        let now = ctx.elapsed();
        self.peers.refresh(now, &self.config);
        // The draw is keyed by the operation, so the same operation gets the same draw in every run.
        let work = call.request.work_draw;
        let occasion = if call.tries == 0 { work } else { draw::join(work, u64::from(call.tries)) };
        let client = self.client_index(&call.request);
        let request_info = RequestInfo {
            word: ctx.draw(CHOICE, occasion),
            flow: self.config.flows.get(client).copied().unwrap_or(0),
            key: draw::mix(Header::of(&call.request.operation).key),
        };
        if call.target == Target::Previous {
            let last = call.previous_backend();
            let has_capacity = self.peers.all[last as usize].has_capacity();
            return if has_capacity { Selection::Backend(last) } else { Selection::Full };
        }
        if self.peers.usable.is_empty() {
            return Selection::NoBackend;
        }
        let mut allowed = std::mem::take(&mut self.allowed_backends);
        allowed.clear();
        // HAProxy ignores the connection limit when a hash or a cookie selects the backend, and queues the request there
        // (assign_server_and_queue in src/backend.c). NGINX skips a full backend.
        let is_bound = self
            .sticky_backends
            .get(client)
            .is_some_and(|index| self.peers.usable.binary_search(index).is_ok());
        let has_affinity =
            self.config.settings.preserve_affinity && (is_bound || self.rule.hash_on().is_some());
        let candidates = if has_affinity { &self.peers.usable } else { &self.peers.ready };
        let is_allowed = |index: &u32| call.target.allows(*index, call);
        if call.tries > 0 {
            allowed.extend(candidates.iter().copied().filter(is_allowed));
        }
        if candidates.is_empty() || (call.tries > 0 && allowed.is_empty()) {
            allowed.extend(self.peers.ready_overflow().filter(is_allowed));
        }
        let allows_repeat = allowed.is_empty() && !(call.retrying && self.config.settings.retry_once);
        let ready: &[u32] = if allows_repeat { candidates } else { &allowed };
        let sticky =
            self.sticky_backends.get(client).copied().filter(|index| ready.binary_search(index).is_ok());
        let selection = if ready.is_empty() {
            Selection::Full
        } else if let Some(backend) = sticky {
            self.last_pick =
                Some(LastPick { clock: ctx.clock(), sticky: Some((call.request.client, backend)) });
            Selection::Backend(backend)
        } else {
            let view = self.peers.view(ready, now, &self.config);
            // A rule that hashes has no place for the backups on standby.
            match self.rule.pick(&request_info, &view).or_else(|| view.any(request_info.word)) {
                Some(backend) => {
                    self.last_pick = Some(LastPick { clock: ctx.clock(), sticky: None });
                    self.assignment.update(&*self.rule, &view, &self.config.flows);
                    // A client stays bound to a backend that is merely full, and moves only if it has left the rotation.
                    // HAProxy also replaces the cookie of a request that it has redispatched.
                    let is_redispatch =
                        call.retrying && self.config.settings.retry_pick == RetryPick::Redispatch;
                    if let Some(sticky) = self.sticky_backends.get_mut(client)
                        && (is_redispatch || !self.peers.usable.contains(sticky))
                    {
                        *sticky = backend;
                    }
                    Selection::Backend(backend)
                }
                None => Selection::NoBackend,
            }
        };
        self.allowed_backends = allowed;
        match selection {
            Selection::Backend(backend) if !self.peers.all[backend as usize].has_capacity() => {
                Selection::WaitFor(backend)
            }
            selection => selection,
        }
    }

    /// Picks the backend for the second tied copy up front, so that each copy can identify the other.
    pub(super) fn choose_twin(&mut self, number: u64, first: u32, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get(number) else { return };
        // Select as if the first attempt had already started, so that its backend counts as tried.
        let mut call = *call;
        call.tries = 1;
        call.tried[0] = first;
        let twin = match self.select_backend(&call, ctx) {
            Selection::Backend(twin) if twin != first => Some(twin),
            _ => None,
        };
        if let Some(call) = self.calls.get_mut(number) {
            call.twin = twin;
        }
    }

    /// Ends a call and responds to the client. `result` is `None` if the client canceled.
    pub(super) fn finish_call(&mut self, number: u64, result: Option<Answer>, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.remove(number) else { return };
        if call.phase == Phase::Waiting {
            self.waiting_count -= 1;
        }
        if call.retrying {
            self.retries_open -= 1;
        }
        for attempt in call.in_flight() {
            self.ledger.tries_given_up += 1;
            self.peers.attempt_ended(attempt.backend);
            if result.is_none() {
                // NGINX releases the backend of an aborted request without a failure, which can clear earlier
                // failures.
                self.record_passive_success(attempt.backend, ctx);
            }
            // The losing copy of a hedge is always canceled. Other abandoned work is canceled only if so
            // configured.
            let loser = matches!(result, Some(Answer::Ok(_)))
                && self.config.tiers.broken != PlantedBug::HedgeNotCanceled;
            if attempt.sent && (loser || self.config.abandoned == Abandoned::Cancel) {
                ctx.send(self.node(attempt.backend), Envelope::Server(Hop::Cancel(attempt.ticket, None)));
            }
        }
        match result {
            Some(Answer::Refused(cause)) => self.ledger.failed[cause as usize] += 1,
            Some(_) => self.ledger.answered += 1,
            None => self.ledger.cancelled += 1,
        }
        self.reply_if_complete(&call.request, call.fan_out, result, ctx);
        // All parts of a request begin together, so the last one has the latency of the whole.
        if call.fan_out.is_none_or(|fan_out| self.fan_outs.get(fan_out).is_none()) {
            if self.latencies.len() == RECENT_REQUESTS {
                self.latencies.pop_front();
            }
            self.latencies.push_back(ctx.elapsed().saturating_sub(call.began));
        }
        self.serve_waiting(ctx);
    }

    /// Responds to the client once all subrequests have ended.
    pub(super) fn reply_if_complete(
        &mut self,
        request: &Request,
        fan_out: Option<u64>,
        result: Option<Answer>,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let Some(number) = fan_out else {
            if let Some(result) = result {
                answer(request, result, ctx);
            }
            return;
        };
        let Some(fan_out) = self.fan_outs.get_mut(number) else { return };
        fan_out.outstanding -= 1;
        fan_out.cancelled |= result.is_none();
        if let Some(Answer::Refused(cause)) = result {
            fan_out.failed = Some(cause);
        }
        if fan_out.outstanding == 0 {
            let FanOut { request, failed, cancelled, .. } = *fan_out;
            self.fan_outs.remove(number);
            if !cancelled {
                answer(&request, failed.map_or(Answer::Ok(None), Answer::Refused), ctx);
            }
        }
    }

    /// Handles a client's cancellation.
    pub(super) fn handle_cancel(
        &mut self,
        client: NodeId,
        number: u64,
        attempt: u32,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let is_canceled = |call: &Call| {
            let request = &call.request;
            (request.client, request.operation.number, request.attempt) == (client, number, attempt)
        };
        let calls = self.calls.iter().filter(|(_, call)| is_canceled(call));
        let calls: Vec<u64> = calls.map(|(call, _)| call).collect();
        for call in calls {
            self.finish_call(call, None, ctx);
        }
    }
}

fn answer(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
    let number = request.operation.number;
    let reply = Reply { number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, Envelope::Client(ClientMessage::Reply(reply)));
}
