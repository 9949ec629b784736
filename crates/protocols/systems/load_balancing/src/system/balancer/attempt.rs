//! The lifecycle of one attempt: connecting, forwarding the request, handling the outcome, and retrying.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;
use netsplit_sim::node::Ctx;
use netsplit_sim::time::{Nanos, nanos_from_f64};
use netsplit_sim::view::{Arg, Text};

use super::super::message::{Hop, THROTTLED, Work};
use super::super::params::{Abandoned, Hedge, PlantedBug, RetryOn, RetryPick};
use super::super::tier::{Tier, TierTimer};
use super::call::{ATTEMPT_BITS, Attempt, AttemptOutcome, MAX_TRIED_BACKENDS, Phase};
use super::retry_target::Target;
use super::streaks::Streak;
use super::timeouts::arm;
use super::{Balancer, BalancerTimer};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Header;

const BACKOFF: Purpose = Purpose::named("balancer.backoff");
const REPEATABLE: Purpose = Purpose::named("balancer.repeatable");

impl Balancer {
    /// Starts an attempt at `backend`. It is a hedged or tied copy if the call has another attempt in flight.
    pub(super) fn start_attempt(&mut self, number: u64, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        let Some(call) = self.calls.get_mut(number) else { return };
        let ticket = number << ATTEMPT_BITS | u64::from(call.tries & 0xff);
        let is_copy = call.in_flight().next().is_some();
        // The handshake is simulated only if there is a connect timeout.
        let connects = self.config.settings.connect_timeout > 0;
        let attempt = Attempt { ticket, backend, began: now, sent: !connects, syn_timer: None };
        let Some(free) = call.in_flight.iter_mut().find(|attempt| attempt.is_none()) else { return };
        *free = Some(attempt);
        call.phase = Phase::InFlight;
        call.tried[call.tries as usize % MAX_TRIED_BACKENDS] = backend;
        let is_retry = call.tries > 0 && !is_copy;
        call.tries += 1;
        let request = call.request;
        let is_first = call.tries == 1;
        let twin = call.twin;
        let expires = call.expires;
        self.ledger.tries += 1;
        self.ledger.retries += u64::from(is_retry);
        self.ledger.hedges += u64::from(is_copy);
        self.peers.attempt_started(backend, now, &self.config);
        if is_retry && self.config.tiers.broken == PlantedBug::RetryCountedTwice {
            self.peers.attempt_started(backend, now, &self.config);
        }
        if is_first
            && (self.config.settings.hedge == Hedge::Hedged || twin.is_some())
            && self.may_resend(&request, ctx)
        {
            self.hedge_deadlines.push(now.saturating_add(self.config.settings.hedge_after), number, 0);
            arm(&mut self.hedge_deadlines, BalancerTimer::Hedge, ctx);
        }
        if connects {
            self.connect(ticket, 0, ctx);
            self.connect_deadlines.push(now.saturating_add(self.config.settings.connect_timeout), ticket, 0);
            arm(&mut self.connect_deadlines, BalancerTimer::ConnectTimeout, ctx);
        } else {
            self.forward(&request, &attempt, twin, expires, ctx);
        }
    }

    pub(super) fn forward(
        &mut self,
        request: &Request,
        attempt: &Attempt,
        twin: Option<u32>,
        expires: Nanos,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let now = ctx.elapsed();
        // Tied copies are attempts 0 and 1 of their call, so their tickets differ only in the lowest bit.
        let attempt_number = attempt.ticket & 0xff;
        let twin_backend = match twin {
            Some(second) if attempt_number == 0 => Some(second),
            Some(_) if attempt_number == 1 => Some(self.first_backend(attempt.ticket)),
            _ => None,
        };
        let twin = twin_backend.map(|backend| (self.node(backend), attempt.ticket ^ 1));
        let limit = now.saturating_add(self.config.settings.response_timeout);
        let deadline = self.config.abandoned == Abandoned::Deadline;
        let timeout = if deadline { expires.min(limit).saturating_sub(now).max(1) } else { 0 };
        // The service demand depends on the operation and the attempt number, not on the backend.
        let demand = if attempt_number == 0 {
            request.work_draw
        } else {
            draw::join(request.work_draw, attempt_number)
        };
        let request = Request { work_draw: demand, ..*request };
        let work = Work { ticket: attempt.ticket, request, timeout, twin };
        let hop = Envelope::Server(Hop::Forward(work));
        ctx.send_within(self.node(attempt.backend), hop, self.config.settings.response_timeout);
        self.response_deadlines.push(limit, attempt.ticket, 0);
        arm(&mut self.response_deadlines, BalancerTimer::ResponseTimeout, ctx);
    }

    /// The backend of the first attempt of this ticket's call.
    pub(super) fn first_backend(&self, ticket: u64) -> u32 {
        self.calls.get(ticket >> ATTEMPT_BITS).map_or(0, |call| call.tried[0])
    }

    pub(super) fn handle_response(&mut self, ticket: u64, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
        self.finish_attempt(ticket, AttemptOutcome::Answered(answer), ctx);
        self.trim();
    }

    /// Handles a tied copy that its backend dropped because the other copy had started.
    pub(super) fn handle_dropped_copy(&mut self, ticket: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get_mut(ticket >> ATTEMPT_BITS) else { return };
        let Some(attempt) = call.take_attempt(ticket) else { return };
        let is_last_attempt = call.in_flight().next().is_none();
        self.ledger.tries_given_up += 1;
        self.peers.attempt_ended(attempt.backend);
        self.peers.streaks[attempt.backend as usize].withdraw();
        // If no attempt is left, the other copy started and has since failed.
        if is_last_attempt {
            let number = ticket >> ATTEMPT_BITS;
            let outcome = AttemptOutcome::ConnectionReset;
            let was_retried = self.may_retry(number, outcome, ctx) && self.retry(number, outcome, ctx);
            if !was_retried {
                self.finish_call(number, Some(Answer::Refused(Cause::Error)), ctx);
            }
        }
        self.serve_waiting(ctx);
    }

    /// Finishes an attempt. The call then ends, waits for its other copy, or is retried.
    pub(super) fn finish_attempt(&mut self, ticket: u64, outcome: AttemptOutcome, ctx: &mut Ctx<'_, Tier>) {
        let number = ticket >> ATTEMPT_BITS;
        let is_success = matches!(outcome, AttemptOutcome::Answered(Answer::Ok(_)));
        let Some(attempt) = self.calls.get_mut(number).and_then(|call| call.take_attempt(ticket)) else {
            if is_success {
                self.ledger.late += 1;
            }
            return;
        };
        let now = ctx.elapsed();
        self.last_event_at = now;
        let leaks =
            self.config.tiers.broken == PlantedBug::LeaksActiveCount && outcome == AttemptOutcome::TimedOut;
        if !leaks {
            self.peers.attempt_ended(attempt.backend);
        }
        let has_other_attempt = self.calls.get(number).is_some_and(|call| call.in_flight().next().is_some());
        let will_retry = !is_success && !has_other_attempt && self.may_retry(number, outcome, ctx);
        self.record_outcome(&attempt, outcome, will_retry, now, ctx);
        if outcome == AttemptOutcome::Answered(THROTTLED) {
            self.ledger.tries_failed += 1;
            return self.finish_call(number, Some(Answer::Refused(Cause::Error)), ctx);
        }
        if is_success {
            self.ledger.tries_answered += 1;
            self.log_backup_change(attempt.backend, ctx);
            if let Some(loser) = self.calls.get(number).and_then(|call| call.in_flight().next()) {
                self.peers.streaks[loser.backend as usize].withdraw();
            }
            self.finish_call(number, Some(Answer::Ok(None)), ctx);
            return;
        }
        self.ledger.tries_failed += 1;
        if outcome == AttemptOutcome::TimedOut && self.config.abandoned == Abandoned::Cancel {
            ctx.send(self.node(attempt.backend), Envelope::Server(Hop::Cancel(ticket, None)));
        }
        if has_other_attempt || (will_retry && self.retry(number, outcome, ctx)) {
            self.serve_waiting(ctx);
            return;
        }
        let cause = match outcome {
            AttemptOutcome::Refused | AttemptOutcome::NoConnection | AttemptOutcome::ConnectionReset => {
                Cause::Refused
            }
            AttemptOutcome::TimedOut => Cause::Timeout,
            AttemptOutcome::Answered(Answer::Refused(cause)) => cause,
            AttemptOutcome::Answered(_) => Cause::Error,
        };
        self.finish_call(number, Some(Answer::Refused(cause)), ctx);
    }

    /// Updates the rule and the health checks with an attempt's outcome. Passive checks count an error
    /// response only if the request is passed on (`will_retry`) to another backend.
    pub(super) fn record_outcome(
        &mut self,
        attempt: &Attempt,
        outcome: AttemptOutcome,
        will_retry: bool,
        now: Nanos,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let config = std::sync::Arc::clone(&self.config);
        let node = self.node(attempt.backend);
        let peer = &mut self.peers.all[attempt.backend as usize];
        let is_success = matches!(outcome, AttemptOutcome::Answered(Answer::Ok(_)));
        let fails = !matches!(outcome, AttemptOutcome::Answered(_)) || (!is_success && will_retry);
        if is_success {
            self.peers.streaks[attempt.backend as usize] = Streak::default();
            self.rule.answered(attempt.backend, now.saturating_sub(attempt.began), now);
        }
        if fails {
            self.rule.failed(attempt.backend, peer.passive.max_fails);
        }
        let reached_error_limit = peer.outlier.record_outcome(is_success, config.settings.outlier_errors);
        if !fails {
            self.record_passive_success(attempt.backend, ctx);
        } else if peer.passive.is_on() {
            let left_out = peer.passive.failed(now);
            let passive = peer.passive;
            self.peers.invalidate();
            self.ledger.ejections += u64::from(left_out);
            if left_out && !self.peers.is_lone() {
                ctx.notable(|| {
                    let text = Text::new("lb-left-out").with("node", node).with("fails", passive.fails);
                    text.with("span", Arg::Time(passive.fail_timeout))
                });
            }
        }
        if reached_error_limit && self.eject(attempt.backend, now) {
            self.ledger.ejections += 1;
            ctx.notable(|| {
                Text::new("lb-ejected").with("node", node).with("errors", config.settings.outlier_errors)
            });
        }
    }

    /// Records an outcome that passive checks do not count as a failure, which may put the backend back in
    /// rotation.
    pub(super) fn record_passive_success(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        if self.peers.all[backend as usize].passive.succeeded() {
            self.peers.enter_rotation(backend, ctx.elapsed());
            let node = self.node(backend);
            if !self.peers.is_lone() {
                ctx.notable(|| Text::new("lb-returned").with("node", node));
            }
        }
    }

    /// Whether a request may be sent again although a backend may have received it. NGINX does not resend a POST
    /// (ngx_http_upstream_next in src/http/ngx_http_upstream.c), whereas HAProxy and Envoy ignore the method.
    pub(super) fn may_resend(&self, request: &Request, ctx: &Ctx<'_, Tier>) -> bool {
        let is_idempotent = !Header::of(&request.operation).is_write
            && draw::below(ctx.draw(REPEATABLE, request.work_draw), 100)
                >= self.config.settings.non_idempotent;
        is_idempotent || self.config.retries_non_idempotent
    }

    /// Whether the call can be retried after this outcome, ignoring the retry budget.
    fn may_retry(&mut self, number: u64, outcome: AttemptOutcome, ctx: &Ctx<'_, Tier>) -> bool {
        if self.config.settings.retry_once {
            self.peers.refresh(ctx.elapsed(), &self.config);
        }
        let Some(call) = self.calls.get(number) else { return false };
        let config = &self.config;
        let (class, is_enabled) = match outcome {
            AttemptOutcome::Refused => (RetryOn::Connect, config.settings.retry_refused),
            AttemptOutcome::NoConnection => (RetryOn::Connect, config.settings.retry_connect_timeout),
            AttemptOutcome::ConnectionReset => (RetryOn::Timeout, config.settings.retry_reset),
            AttemptOutcome::TimedOut => (RetryOn::Timeout, config.settings.retry_response_timeout),
            AttemptOutcome::Answered(_) => (RetryOn::Error, true),
        };
        let is_safe_to_resend = class == RetryOn::Connect || self.may_resend(&call.request, ctx);
        let tries_left = call.retries < config.settings.retries && call.tries < (1 << ATTEMPT_BITS) - 2;
        let has_untried_backend = || {
            !config.settings.retry_once
                || self
                    .peers
                    .usable
                    .iter()
                    .chain(&self.peers.overflow)
                    .any(|index| !call.tried.contains(index))
        };
        tries_left
            && class <= config.settings.retry_on
            && is_enabled
            && is_safe_to_resend
            && ctx.elapsed() < call.expires
            && has_untried_backend()
    }

    /// Retries a call if the retry budget allows it, and returns whether it did.
    fn retry(&mut self, number: u64, outcome: AttemptOutcome, ctx: &mut Ctx<'_, Tier>) -> bool {
        let open = self.calls.len();
        let Some(call) = self.calls.get_mut(number) else { return false };
        if call.retrying {
            call.retrying = false;
            self.retries_open -= 1;
        }
        let config = &self.config;
        let limited = config.settings.retry_open > 0 || config.settings.retry_budget > 0;
        let budget = (u64::from(config.settings.retry_budget) * u64::from(open) / 100) as u32;
        if limited && self.retries_open >= config.settings.retry_open.max(budget) {
            self.ledger.retries_forbidden += 1;
            return false;
        }
        call.retries += 1;
        call.retrying = true;
        self.retries_open += 1;
        let call = *call;
        if config.settings.retry_pick == RetryPick::Redispatch {
            self.peers.refresh(ctx.elapsed(), config);
        }
        let target = self.retry_target(&call);
        let Some(call) = self.calls.get_mut(number) else { return false };
        call.target = target;
        let mean = config.settings.retry_backoff;
        // Envoy's jittered backoff: uniform up to twice the mean. The limit doubles with each retry, up to
        // ten times its initial value.
        let max_backoff = mean.saturating_mul(2 << (call.retries - 1).min(10)).min(mean.saturating_mul(20));
        let random = ctx.draw(BACKOFF, draw::join(call.request.work_draw, u64::from(call.retries)));
        let mut backoff = nanos_from_f64(draw::unit(random) * max_backoff as f64);
        // HAProxy pauses only before retrying a backend that refused the connection (back_handle_st_cer in
        // src/stream.c).
        if outcome == AttemptOutcome::Refused && (target == Target::Previous || self.peers.usable.len() < 2) {
            let limit = if config.settings.connect_timeout > 0 {
                config.settings.connect_timeout
            } else {
                Nanos::MAX
            };
            backoff = backoff.saturating_add(config.settings.retry_pause.min(limit));
        }
        if backoff == 0 {
            self.dispatch(number, ctx);
            return true;
        }
        call.phase = Phase::BackingOff;
        ctx.set_timer(backoff, TierTimer::Balancer(BalancerTimer::Retry(number)));
        true
    }

    /// Retries a call after its backoff.
    pub(super) fn retry_after_backoff(&mut self, number: u64, ctx: &mut Ctx<'_, Tier>) {
        if self.calls.get(number).is_some_and(|call| call.phase == Phase::BackingOff) {
            self.dispatch(number, ctx);
        }
    }

    /// Fails all attempts at a backend whose connection was reset.
    pub(super) fn handle_reset(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Tier>) {
        let Some(backend) = self.backend(peer) else { return };
        let is_at_backend = |attempt: &&Attempt| attempt.backend == backend;
        let calls = self.calls.iter().flat_map(|(_, call)| call.in_flight());
        let lost: Vec<(u64, bool)> =
            calls.filter(is_at_backend).map(|attempt| (attempt.ticket, attempt.sent)).collect();
        if !lost.is_empty() {
            let count = lost.len() as u64;
            ctx.note(|| Text::new("lb-backend-lost").with("node", peer).with("count", count));
        }
        self.probe_refused(backend, ctx);
        for (ticket, sent) in lost {
            self.finish_attempt(
                ticket,
                if sent { AttemptOutcome::ConnectionReset } else { AttemptOutcome::Refused },
                ctx,
            );
        }
        self.trim();
    }
}
