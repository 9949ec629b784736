//! The lifecycle of a request in a balancer: admission, picking or waiting for a backend, and completing
//! exactly once.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, TimerId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::super::super::rule::Ask;
use super::super::message::Hop;
use super::super::params::{Abandoned, Hedge, Mistake};
use super::super::tier::Tier;
use super::limits::Limit;
use super::timeouts::arm;
use super::{Balancer, BalancerTimer};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Header;

const CHOICE: Purpose = Purpose::named("balancer.choice");

/// The number of low bits in a ticket that hold the attempt number. The rest hold the call number.
pub(super) const TICKETS: u32 = 8;
/// The number of tried backends that a call remembers, enough for the maximum retries plus a hedged copy.
pub(super) const TRIED: usize = 12;
const NOBODY: u32 = u32::MAX;

/// The outcome of an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// The connection was refused.
    Refused,
    /// The connection attempt timed out.
    NoConnection,
    /// The connection was reset after the request was sent.
    Broken,
    /// The response timed out.
    TimedOut,
    /// The backend responded, with a success or an error.
    Answered(Answer),
}

/// An attempt in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct Live {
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
    Trying,
    /// The call is queued until a backend is below its connection limit.
    Waiting,
    /// The call is backing off before a retry.
    Pausing,
}

/// A fanned-out request, with one call for each subrequest.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gather {
    request: Request,
    /// The number of outstanding subrequests.
    pub(super) left: u32,
    failed: Option<Cause>,
    /// Whether the client canceled the request.
    cancelled: bool,
}

/// An active request or subrequest.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub(super) request: Request,
    /// The fanned-out request that this call belongs to, if any.
    pub(super) gather: Option<u64>,
    pub(super) began: Nanos,
    /// The deadline, in the balancer's elapsed time.
    pub(super) expires: Nanos,
    pub(super) phase: Phase,
    /// The number of attempts so far.
    pub(super) tries: u32,
    pub(super) retries: u32,
    /// Whether the call counts toward the active retries.
    pub(super) retrying: bool,
    pub(super) live: [Option<Live>; 2],
    pub(super) tried: [u32; TRIED],
    /// The backend chosen for the second tied copy.
    pub(super) twin: Option<u32>,
}

impl Call {
    /// The attempt with this ticket, if it is still connecting.
    pub(super) fn connecting(&mut self, ticket: u64) -> Option<&mut Live> {
        self.live.iter_mut().flatten().find(|live| live.ticket == ticket && !live.sent)
    }

    pub(super) fn live(&self) -> impl Iterator<Item = &Live> {
        self.live.iter().flatten()
    }

    pub(super) fn word(&self) -> u64 {
        let live =
            self.live().fold(0, |word, live| word ^ live.ticket.rotate_left(7) ^ u64::from(live.backend));
        live ^ u64::from(self.tries) << 48 ^ (self.phase as u64) << 60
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
    /// Attempts that failed.
    pub tries_failed: u64,
    /// Attempts abandoned because their request had ended or their tied copy had started.
    pub tries_given_up: u64,
    /// Successful responses that arrived after their attempt had ended.
    pub late: u64,
    /// Retries denied by the retry budget or limit.
    pub retries_forbidden: u64,
    /// Ejections by passive checks or for consecutive errors.
    pub ejections: u64,
}

impl Ledger {
    /// The number of failed requests, for all causes.
    #[must_use]
    pub fn all_failed(&self) -> u64 {
        self.failed.iter().sum()
    }

    /// The number of requests rejected because of overload.
    #[must_use]
    pub fn shed(&self) -> u64 {
        self.failed[Cause::Overload as usize]
    }
}

/// The result of picking a backend.
pub(super) enum Place {
    Backend(u32),
    /// The backends that could take the request are at their connection limit.
    Full,
    Nobody,
}

impl Balancer {
    pub(super) fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Tier>) {
        self.seen = ctx.elapsed();
        let parts = self.config.tiers.fan_out;
        if parts < 2 {
            self.admit(request, None, ctx);
            return;
        }
        let gather = Gather { request, left: parts, failed: None, cancelled: false };
        let serial = self.next_serial(ctx);
        let Some(gather) = self.gathers.add(serial, gather) else {
            answer(&request, Answer::Refused(Cause::Overload), ctx);
            return;
        };
        for part in 0..parts {
            let work = draw::join(request.work, u64::from(part));
            self.admit(Request { work, ..request }, Some(gather), ctx);
        }
    }

    pub(super) fn next_serial(&mut self, ctx: &Ctx<'_, Tier>) -> u64 {
        self.serial += 1;
        (u64::from(ctx.incarnation()) << 28) | self.serial
    }

    /// Admits a request or subrequest, unless the circuit breaker rejects it.
    pub(super) fn admit(&mut self, request: Request, gather: Option<u64>, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        self.ledger.requests += 1;
        let (max_open, limit) = (self.config.set.max_open, self.config.set.request_timeout);
        let patience = if self.config.abandoned == Abandoned::Deadline { request.patience } else { 0 };
        let limit = [limit, patience].into_iter().filter(|span| *span > 0).min();
        let call = Call {
            request,
            gather,
            began: now,
            expires: limit.map_or(Nanos::MAX, |limit| now.saturating_add(limit)),
            phase: Phase::Trying,
            tries: 0,
            retries: 0,
            retrying: false,
            live: [None; 2],
            tried: [NOBODY; TRIED],
            twin: None,
        };
        let serial = self.next_serial(ctx);
        let full = max_open > 0 && self.calls.len() >= max_open;
        let number = if full { None } else { self.calls.add(serial, call) };
        let Some(number) = number else {
            ctx.note(|| Text::new("lb-breaker").with("limit", max_open));
            self.limits.add(Limit::MaxOpen);
            self.ledger.failed[Cause::Overload as usize] += 1;
            self.conclude(&request, gather, Some(Answer::Refused(Cause::Overload)), ctx);
            return;
        };
        if call.expires != Nanos::MAX {
            self.requests.push(call.expires, number, 0);
            arm(&mut self.requests, BalancerTimer::Request, ctx);
        }
        self.dispatch(number, ctx);
    }

    /// Sends a call to a backend, queues it if all are full, or fails it if none is in rotation.
    pub(super) fn dispatch(&mut self, number: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get(number).copied() else { return };
        match self.place(&call, ctx) {
            Place::Backend(backend) => {
                if self.config.set.hedge == Hedge::Tied
                    && call.tries == 0
                    && self.may_resend(&call.request, ctx)
                {
                    self.choose_twin(number, backend, ctx);
                }
                self.begin(number, backend, false, ctx);
            }
            Place::Full => self.wait(number, ctx),
            Place::Nobody => {
                ctx.note(|| Text::new("lb-none-left"));
                self.limits.add(Limit::NoBackend);
                self.end(number, Some(Answer::Refused(Cause::Unavailable)), ctx);
            }
        }
    }

    pub(super) fn place(&mut self, call: &Call, ctx: &Ctx<'_, Tier>) -> Place {
        let now = ctx.elapsed();
        self.peers.refresh(now, &self.config);
        // The draw is keyed by the operation, so the same operation gets the same draw in every run.
        let work = call.request.work;
        let occasion = if call.tries == 0 { work } else { draw::join(work, u64::from(call.tries)) };
        let client = call.request.client.0.wrapping_sub(self.config.first_client) as usize;
        let ask = Ask {
            word: ctx.draw(CHOICE, occasion),
            flow: self.config.flows.get(client).copied().unwrap_or(0),
            key: draw::mix(Header::of(&call.request.operation).key),
        };
        if call.retrying && !self.config.set.retry_elsewhere {
            // Without `option redispatch`, HAProxy retries the same backend even if it is down
            // (stream_choose_redispatch in src/stream.c).
            let last = call.tried[(call.tries as usize + TRIED - 1) % TRIED];
            let below =
                self.config.set.maxconn == 0 || self.peers.all[last as usize].open < self.config.set.maxconn;
            return if below { Place::Backend(last) } else { Place::Full };
        }
        if self.peers.usable.is_empty() {
            return Place::Nobody;
        }
        let mut untried = std::mem::take(&mut self.untried);
        untried.clear();
        let elsewhere = call.tries > 0;
        if elsewhere {
            untried.extend(self.peers.ready.iter().copied().filter(|at| !call.tried.contains(at)));
        }
        let again = untried.is_empty() && !(call.retrying && self.config.set.retry_once);
        let ready: &[u32] = if again { &self.peers.ready } else { &untried };
        let stuck = self.stuck.get(client).copied().filter(|at| ready.binary_search(at).is_ok());
        let place = if ready.is_empty() {
            Place::Full
        } else if let Some(backend) = stuck {
            self.latest = Some((ctx.clock(), Some((call.request.client, backend))));
            Place::Backend(backend)
        } else {
            let view = self.peers.view(ready, now, &self.config);
            match self.rule.pick(&ask, &view) {
                Some(backend) => {
                    self.latest = Some((ctx.clock(), None));
                    let in_use = self.stuck.get(client).is_some_and(|at| self.peers.usable.contains(at));
                    if let (Some(stuck), false) = (self.stuck.get_mut(client), in_use) {
                        *stuck = backend;
                    }
                    Place::Backend(backend)
                }
                None => Place::Nobody,
            }
        };
        self.untried = untried;
        place
    }

    /// Picks the backend for the second tied copy up front, so that each copy can identify the other.
    pub(super) fn choose_twin(&mut self, number: u64, first: u32, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get_mut(number) else { return };
        (call.tries, call.tried[0]) = (1, first);
        let call = *call;
        let twin = match self.place(&call, ctx) {
            Place::Backend(twin) if twin != first => Some(twin),
            _ => None,
        };
        if let Some(call) = self.calls.get_mut(number) {
            (call.tries, call.tried[0], call.twin) = (0, NOBODY, twin);
        }
    }

    /// Ends a call and responds to the client. `with` is `None` if the client canceled.
    pub(super) fn end(&mut self, number: u64, with: Option<Answer>, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.remove(number) else { return };
        if call.phase == Phase::Waiting {
            self.waits -= 1;
        }
        if call.retrying {
            self.retries_open -= 1;
        }
        for live in call.live() {
            self.ledger.tries_given_up += 1;
            self.peers.ends(live.backend, &self.config);
            if with.is_none() {
                // NGINX releases the backend of an aborted request without a failure, which can clear earlier
                // failures.
                self.forgive(live.backend, ctx);
            }
            // The losing copy of a hedge is always canceled. Other abandoned work is canceled only if so
            // configured.
            let loser = matches!(with, Some(Answer::Ok(_))) && self.config.tiers.broken != Mistake::LoserRuns;
            if live.sent && (loser || self.config.abandoned == Abandoned::Cancel) {
                ctx.send(self.node(live.backend), Envelope::Server(Hop::Cancel(live.ticket, None)));
            }
        }
        match with {
            Some(Answer::Refused(cause)) => self.ledger.failed[cause as usize] += 1,
            Some(_) => self.ledger.answered += 1,
            None => self.ledger.cancelled += 1,
        }
        self.conclude(&call.request, call.gather, with, ctx);
        self.serve_waiting(ctx);
    }

    /// Responds to the client once all subrequests have ended.
    pub(super) fn conclude(
        &mut self,
        request: &Request,
        gather: Option<u64>,
        with: Option<Answer>,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let Some(number) = gather else {
            if let Some(with) = with {
                answer(request, with, ctx);
            }
            return;
        };
        let Some(gather) = self.gathers.get_mut(number) else { return };
        gather.left -= 1;
        gather.cancelled |= with.is_none();
        if let Some(Answer::Refused(cause)) = with {
            gather.failed = Some(cause);
        }
        if gather.left == 0 {
            let Gather { request, failed, cancelled, .. } = *gather;
            self.gathers.remove(number);
            if !cancelled {
                answer(&request, failed.map_or(Answer::Ok(None), Answer::Refused), ctx);
            }
        }
    }

    /// Handles a client's cancellation.
    pub(super) fn cancelled(&mut self, client: NodeId, number: u64, attempt: u32, ctx: &mut Ctx<'_, Tier>) {
        let named = |call: &Call| {
            let request = &call.request;
            (request.client, request.operation.number, request.attempt) == (client, number, attempt)
        };
        let calls = self.calls.iter().filter(|(_, call)| named(call));
        let calls: Vec<u64> = calls.map(|(call, _)| call).collect();
        for call in calls {
            self.end(call, None, ctx);
        }
    }
}

fn answer(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
    let number = request.operation.number;
    let reply = Reply { number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, Envelope::Client(ClientMessage::Reply(reply)));
}
