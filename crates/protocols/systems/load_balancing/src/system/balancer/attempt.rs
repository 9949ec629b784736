//! The lifecycle of one attempt: connecting, forwarding the request, handling the outcome, and retrying.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;
use netsplit_sim::node::Ctx;
use netsplit_sim::time::{Nanos, nanos_from_f64};
use netsplit_sim::view::{Arg, Text};

use super::super::message::{Hop, Work};
use super::super::params::{Abandoned, Hedge, Mistake, RetryOn};
use super::super::tier::{Tier, TierTimer};
use super::call::{End, Live, Phase, TICKETS, TRIED};
use super::timeouts::arm;
use super::{Balancer, BalancerTimer};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Header;

const BACKOFF: Purpose = Purpose::named("balancer.backoff");
const REPEATABLE: Purpose = Purpose::named("balancer.repeatable");

impl Balancer {
    /// Starts an attempt at `backend`. `copy` marks a hedged or tied copy.
    pub(super) fn begin(&mut self, number: u64, backend: u32, copy: bool, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        let Some(call) = self.calls.get_mut(number) else { return };
        let ticket = number << TICKETS | u64::from(call.tries & 0xff);
        let connects = self.config.set.connect_timeout > 0;
        let live = Live { ticket, backend, began: now, sent: !connects, syn_timer: None };
        let Some(free) = call.live.iter_mut().find(|live| live.is_none()) else { return };
        *free = Some(live);
        call.phase = Phase::Trying;
        call.tried[call.tries as usize % TRIED] = backend;
        let again = call.tries > 0 && !copy;
        call.tries += 1;
        let (request, first, twin) = (call.request, call.tries == 1, call.twin);
        let expires = call.expires;
        self.ledger.tries += 1;
        self.ledger.retries += u64::from(again);
        self.ledger.hedges += u64::from(copy);
        self.peers.begins(backend, now, &self.config);
        if again && self.config.tiers.broken == Mistake::CountedTwice {
            self.peers.begins(backend, now, &self.config);
        }
        if first
            && (self.config.set.hedge == Hedge::Hedged || twin.is_some())
            && self.may_resend(&request, ctx)
        {
            self.hedges.push(now.saturating_add(self.config.set.hedge_after), number, 0);
            arm(&mut self.hedges, BalancerTimer::Hedge, ctx);
        }
        if connects {
            self.connect(ticket, 0, ctx);
            self.connects.push(now.saturating_add(self.config.set.connect_timeout), ticket, 0);
            arm(&mut self.connects, BalancerTimer::Connect, ctx);
        } else {
            self.forward(&request, &live, twin, expires, ctx);
        }
    }

    pub(super) fn forward(
        &mut self,
        request: &Request,
        live: &Live,
        twin: Option<u32>,
        expires: Nanos,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let now = ctx.elapsed();
        // Tied copies are attempts 0 and 1 of their call, so their tickets differ only in the lowest bit.
        let other = live.ticket ^ 1;
        let twin = twin.filter(|_| live.ticket & 0xff < 2).map(|second| {
            let place = if live.ticket & 1 == 0 { second } else { self.first_of(live.ticket) };
            (self.node(place), other)
        });
        let limit = now.saturating_add(self.config.set.response_timeout);
        let deadline = self.config.abandoned == Abandoned::Deadline;
        let patience = if deadline { expires.min(limit).saturating_sub(now).max(1) } else { 0 };
        // The service demand depends on the operation and the attempt number, not on the backend.
        let place = live.ticket & 0xff;
        let demand = if place == 0 { request.work } else { draw::join(request.work, place) };
        let request = Request { work: demand, ..*request };
        let work = Work { ticket: live.ticket, request, patience, twin };
        let hop = Envelope::Server(Hop::Forward(work));
        ctx.send_within(self.node(live.backend), hop, self.config.set.response_timeout);
        self.responses.push(limit, live.ticket, 0);
        arm(&mut self.responses, BalancerTimer::Response, ctx);
    }

    /// The backend of the first attempt of this ticket's call.
    pub(super) fn first_of(&self, ticket: u64) -> u32 {
        self.calls.get(ticket >> TICKETS).map_or(0, |call| call.tried[0])
    }

    pub(super) fn response(&mut self, ticket: u64, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
        self.settle(ticket, End::Answered(answer), ctx);
        self.trim();
    }

    /// Handles a tied copy that its backend dropped because the other copy had started.
    pub(super) fn dropped(&mut self, ticket: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get_mut(ticket >> TICKETS) else { return };
        let Some(live) = call.live.iter_mut().find(|live| live.is_some_and(|live| live.ticket == ticket))
        else {
            return;
        };
        if let Some(live) = live.take() {
            self.ledger.tries_given_up += 1;
            self.peers.ends(live.backend, &self.config);
            let number = ticket >> TICKETS;
            let alone = self.calls.get(number).is_some_and(|call| call.live().next().is_none());
            // If no attempt is left, the other copy started and has since failed.
            let end = End::Broken;
            if alone && !(self.may_retry(number, end, ctx) && self.retry(number, end, ctx)) {
                self.end(number, Some(Answer::Refused(Cause::Error)), ctx);
            }
            self.serve_waiting(ctx);
        }
    }

    /// Finishes an attempt. The call then ends, waits for its other copy, or is retried.
    pub(super) fn settle(&mut self, ticket: u64, end: End, ctx: &mut Ctx<'_, Tier>) {
        let number = ticket >> TICKETS;
        let call = self.calls.get_mut(number);
        let live = call.and_then(|call| {
            call.live.iter_mut().find(|live| live.is_some_and(|live| live.ticket == ticket))?.take()
        });
        let Some(live) = live else {
            self.ledger.late += u64::from(matches!(end, End::Answered(Answer::Ok(_))));
            return;
        };
        let now = ctx.elapsed();
        self.seen = now;
        let leaks = self.config.tiers.broken == Mistake::Leak && end == End::TimedOut;
        if !leaks {
            self.peers.ends(live.backend, &self.config);
        }
        let well = matches!(end, End::Answered(Answer::Ok(_)));
        let other = self.calls.get(number).is_some_and(|call| call.live().next().is_some());
        let passed_on = !well && !other && self.may_retry(number, end, ctx);
        self.remember(&live, end, passed_on, now, ctx);
        if well {
            self.ledger.tries_answered += 1;
            self.end(number, Some(Answer::Ok(None)), ctx);
            return;
        }
        self.ledger.tries_failed += 1;
        if end == End::TimedOut && self.config.abandoned == Abandoned::Cancel {
            ctx.send(self.node(live.backend), Envelope::Server(Hop::Cancel(ticket, None)));
        }
        if other || (passed_on && self.retry(number, end, ctx)) {
            self.serve_waiting(ctx);
            return;
        }
        let cause = match end {
            End::Refused | End::NoConnection | End::Broken => Cause::Refused,
            End::TimedOut => Cause::Timeout,
            End::Answered(Answer::Refused(cause)) => cause,
            End::Answered(_) => Cause::Error,
        };
        self.end(number, Some(Answer::Refused(cause)), ctx);
    }

    /// Updates the rule and the health checks with an attempt's outcome. Passive checks count an error
    /// response only if the request is `passed_on` to another backend.
    pub(super) fn remember(
        &mut self,
        live: &Live,
        end: End,
        passed_on: bool,
        now: Nanos,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let config = std::sync::Arc::clone(&self.config);
        let node = self.node(live.backend);
        let peer = &mut self.peers.all[live.backend as usize];
        let well = matches!(end, End::Answered(Answer::Ok(_)));
        let fails = !matches!(end, End::Answered(_)) || (!well && passed_on);
        if well {
            self.rule.answered(live.backend, now.saturating_sub(live.began), now);
        }
        if fails {
            self.rule.failed(live.backend);
        }
        let row = peer.outlier.ended(well, config.set.outlier_errors);
        if !fails {
            self.forgive(live.backend, ctx);
        } else if config.set.max_fails > 0 {
            let left_out = peer.passive.failed(now, config.set.max_fails, config.set.fail_timeout);
            let fails = peer.passive.fails;
            self.peers.changed();
            if left_out {
                self.ledger.ejections += 1;
                ctx.notable(|| {
                    let text = Text::new("lb-left-out").with("node", node).with("fails", fails);
                    text.with("span", Arg::Time(config.set.fail_timeout))
                });
            }
        }
        if row && self.eject(live.backend, now) {
            self.ledger.ejections += 1;
            ctx.notable(|| {
                Text::new("lb-ejected").with("node", node).with("errors", config.set.outlier_errors)
            });
        }
    }

    /// Records an outcome that passive checks do not count as a failure, which may put the backend back in
    /// rotation.
    pub(super) fn forgive(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let most = self.config.set.max_fails;
        if most > 0 && self.peers.all[backend as usize].passive.succeeded(most) {
            self.peers.returns(backend, ctx.elapsed());
            let node = self.node(backend);
            ctx.notable(|| Text::new("lb-returned").with("node", node));
        }
    }

    /// Whether a request may be sent again although a backend may have received it. NGINX does not resend a POST
    /// (ngx_http_upstream_next in src/http/ngx_http_upstream.c), whereas HAProxy and Envoy ignore the method.
    pub(super) fn may_resend(&self, request: &Request, ctx: &Ctx<'_, Tier>) -> bool {
        let is_idempotent = !Header::of(&request.operation).is_write
            && draw::below(ctx.draw(REPEATABLE, request.work), 100) >= self.config.set.non_idempotent;
        is_idempotent || self.config.retries_non_idempotent
    }

    /// Whether the call can be retried after this outcome, ignoring the retry budget.
    fn may_retry(&mut self, number: u64, end: End, ctx: &Ctx<'_, Tier>) -> bool {
        if self.config.set.retry_once {
            self.peers.refresh(ctx.elapsed(), &self.config);
        }
        let Some(call) = self.calls.get(number) else { return false };
        let config = &self.config;
        let class = match end {
            End::Refused | End::NoConnection => RetryOn::Connect,
            End::Broken | End::TimedOut => RetryOn::Timeout,
            End::Answered(_) => RetryOn::Error,
        };
        let repeatable = class == RetryOn::Connect || self.may_resend(&call.request, ctx);
        let tries_left = call.retries < config.set.retries && call.tries < (1 << TICKETS) - 2;
        let somebody =
            || !config.set.retry_once || self.peers.usable.iter().any(|at| !call.tried.contains(at));
        tries_left && class <= config.set.retry_on && repeatable && ctx.elapsed() < call.expires && somebody()
    }

    /// Retries a call if the retry budget allows it, and returns whether it did.
    fn retry(&mut self, number: u64, end: End, ctx: &mut Ctx<'_, Tier>) -> bool {
        let open = self.calls.len();
        let Some(call) = self.calls.get_mut(number) else { return false };
        if std::mem::take(&mut call.retrying) {
            self.retries_open -= 1;
        }
        let config = &self.config;
        let limited = config.set.retry_open > 0 || config.set.retry_budget > 0;
        let budget = (u64::from(config.set.retry_budget) * u64::from(open) / 100) as u32;
        if limited && self.retries_open >= config.set.retry_open.max(budget) {
            self.ledger.retries_forbidden += 1;
            return false;
        }
        call.retries += 1;
        call.retrying = true;
        self.retries_open += 1;
        let mean = config.set.retry_backoff;
        // Envoy's jittered backoff: uniform up to twice the mean. The limit doubles with each retry, up to
        // ten times its initial value.
        let most = mean.saturating_mul(2 << (call.retries - 1).min(10)).min(mean.saturating_mul(20));
        let word = ctx.draw(BACKOFF, draw::join(call.request.work, u64::from(call.retries)));
        let mut pause = nanos_from_f64(draw::unit(word) * most as f64);
        // HAProxy pauses only before retrying a backend that refused the connection (back_handle_st_cer in
        // src/stream.c).
        if end == End::Refused && (!config.set.retry_elsewhere || self.peers.usable.len() < 2) {
            let limit = if config.set.connect_timeout > 0 { config.set.connect_timeout } else { Nanos::MAX };
            pause = pause.saturating_add(config.set.retry_pause.min(limit));
        }
        if pause == 0 {
            self.dispatch(number, ctx);
            return true;
        }
        call.phase = Phase::Pausing;
        ctx.set_timer(pause, TierTimer::Balancer(BalancerTimer::Retry(number)));
        true
    }

    /// Retries a call after its backoff.
    pub(super) fn again(&mut self, number: u64, ctx: &mut Ctx<'_, Tier>) {
        if self.calls.get(number).is_some_and(|call| call.phase == Phase::Pausing) {
            self.dispatch(number, ctx);
        }
    }

    /// Fails all attempts at a backend whose connection was reset.
    pub(super) fn lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Tier>) {
        let Some(backend) = self.backend(peer) else { return };
        let there = |live: &&Live| live.backend == backend;
        let calls = self.calls.iter().flat_map(|(_, call)| call.live());
        let lost: Vec<(u64, bool)> = calls.filter(there).map(|live| (live.ticket, live.sent)).collect();
        if !lost.is_empty() {
            let count = lost.len() as u64;
            ctx.note(|| Text::new("lb-backend-lost").with("node", peer).with("count", count));
        }
        self.probe_refused(backend, ctx);
        for (ticket, sent) in lost {
            self.settle(ticket, if sent { End::Broken } else { End::Refused }, ctx);
        }
        self.trim();
    }
}
