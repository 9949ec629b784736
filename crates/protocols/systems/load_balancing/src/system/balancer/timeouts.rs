//! The balancer's request queue, timeouts and hedge delays.

use std::collections::VecDeque;

use netsplit_sim::history::Cause;
use netsplit_sim::node::Ctx;
use netsplit_sim::view::{Arg, Text};

use super::super::tier::{Tier, TierTimer};
use super::call::{ATTEMPT_BITS, AttemptOutcome, Phase, Selection};
use super::limits::Limit;
use super::{Balancer, BalancerTimer};
use netsplit_parts::client::Answer;
use netsplit_parts::deadlines::{Deadlines, ExpiredAttempt};

/// Sets a timer for the earliest deadline, unless one is already set.
pub(super) fn arm(deadlines: &mut Deadlines, timer: BalancerTimer, ctx: &mut Ctx<'_, Tier>) {
    if let Some(delay) = deadlines.arm(ctx.elapsed()) {
        ctx.set_timer(delay, TierTimer::Balancer(timer));
    }
}

impl Balancer {
    /// Queues a call until `backend`, or else any backend, is below its connection limit, or rejects it if the queue is full.
    pub(super) fn enqueue(&mut self, number: u64, backend: Option<u32>, ctx: &mut Ctx<'_, Tier>) {
        let queue_max = self.config.settings.queue_max;
        let timeout = self.config.settings.queue_timeout;
        if queue_max > 0 && self.waiting_count >= queue_max {
            ctx.note(|| Text::new("lb-balancer-full").with("limit", queue_max));
            self.limits.add(Limit::QueueMax);
            self.finish_call(number, Some(Answer::Refused(Cause::Overload)), ctx);
            return;
        }
        let Some(call) = self.calls.get_mut(number) else { return };
        call.phase = Phase::Waiting;
        self.waiting_count += 1;
        self.limits.add(Limit::Maxconn);
        match backend {
            Some(backend) => self.backend_queues.get_or_insert_with(backend, VecDeque::new).push_back(number),
            None => self.waiting.push_back(number),
        }
        if timeout > 0 {
            self.queue_deadlines.push(ctx.elapsed().saturating_add(timeout), number, call.tries);
            arm(&mut self.queue_deadlines, BalancerTimer::QueueTimeout, ctx);
        }
    }

    /// Dispatches queued calls while backends have capacity.
    pub(super) fn serve_waiting(&mut self, ctx: &mut Ctx<'_, Tier>) {
        for backend in Vec::from_iter(self.backend_queues.keys().copied()) {
            self.serve_backend_queue(backend, ctx);
        }
        // Visit each call only once, because one that needs a particular backend may be queued again.
        for _ in 0..self.waiting.len() {
            if self.waiting_count == 0 {
                break;
            }
            self.peers.refresh(ctx.elapsed(), &self.config);
            if self.peers.ready.is_empty() && self.peers.ready_overflow().next().is_none() {
                return;
            }
            let Some(number) = self.waiting.pop_front() else { return };
            if let Some(call) = self.calls.get_mut(number)
                && call.phase == Phase::Waiting
            {
                call.phase = Phase::InFlight;
                self.waiting_count -= 1;
                self.dispatch(number, ctx);
            }
        }
        if self.waiting_count == 0 {
            self.waiting.clear();
        }
    }

    /// Sends a backend its queued calls while it has capacity. If it has left the rotation, they move to other backends
    /// only with `option redispatch` (pendconn_redistribute in HAProxy's src/queue.c).
    fn serve_backend_queue(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        while let Some(number) = self.backend_queues.get(&backend).and_then(|queue| queue.front().copied()) {
            self.peers.refresh(ctx.elapsed(), &self.config);
            let has_left =
                !self.peers.usable.is_empty() && self.peers.usable.binary_search(&backend).is_err();
            let moves = has_left && self.config.settings.retry_elsewhere;
            let call = self.calls.get_mut(number);
            if call.is_some() && !moves && !self.peers.all[backend as usize].has_capacity() {
                return;
            }
            self.backend_queues.get_mut(&backend).and_then(VecDeque::pop_front);
            let Some(call) = call else { continue };
            call.phase = Phase::InFlight;
            self.waiting_count -= 1;
            let call = *call;
            if moves { self.dispatch(number, ctx) } else { self.send_to(number, &call, backend, ctx) }
        }
        self.backend_queues.remove(&backend);
    }

    /// Fails the attempts whose connect or response timeout has expired.
    pub(super) fn expire_attempts(&mut self, outcome: AttemptOutcome, ctx: &mut Ctx<'_, Tier>) {
        let connects = outcome == AttemptOutcome::NoConnection;
        let now = ctx.elapsed();
        let deadlines = if connects { &mut self.connect_deadlines } else { &mut self.response_deadlines };
        deadlines.timer_fired();
        loop {
            let calls = &self.calls;
            let attempt_of = |ticket: u64| {
                calls.get(ticket >> ATTEMPT_BITS)?.in_flight().find(|attempt| attempt.ticket == ticket)
            };
            // A connect timeout applies until the request is sent, and a response timeout from then on.
            let applies = |ticket: u64, _| attempt_of(ticket).is_some_and(|attempt| attempt.sent != connects);
            let deadlines = if connects { &mut self.connect_deadlines } else { &mut self.response_deadlines };
            let Some(ExpiredAttempt { number: ticket, .. }) = deadlines.pop_due(now, applies) else { break };
            if let Some(node) = attempt_of(ticket).map(|attempt| self.node(attempt.backend)) {
                let text = if connects { Text::new("lb-no-connection") } else { Text::new("lb-timeout") };
                ctx.note(|| text.with("node", node));
            }
            self.limits.add(if connects { Limit::ConnectTimeout } else { Limit::ResponseTimeout });
            self.finish_attempt(ticket, outcome, ctx);
        }
        if connects {
            arm(&mut self.connect_deadlines, BalancerTimer::ConnectTimeout, ctx);
        } else {
            arm(&mut self.response_deadlines, BalancerTimer::ResponseTimeout, ctx);
        }
    }

    /// Sends a second copy of each request whose hedge delay has passed.
    pub(super) fn send_hedged_copies(&mut self, ctx: &mut Ctx<'_, Tier>) {
        self.hedge_deadlines.timer_fired();
        let now = ctx.elapsed();
        while let Some(ExpiredAttempt { number, .. }) = self.hedge_deadlines.pop_due(now, |number, _| {
            self.calls.get(number).is_some_and(|call| call.tries == 1 && call.in_flight().next().is_some())
        }) {
            let Some(call) = self.calls.get(number).copied() else { continue };
            let backend = match call.twin {
                Some(twin) => Selection::Backend(twin),
                None => self.select_backend(&call, ctx),
            };
            // A copy at the same backend would only add to its queue.
            if let Selection::Backend(backend) = backend
                && call.in_flight().all(|attempt| attempt.backend != backend)
            {
                self.start_attempt(number, backend, ctx);
            }
        }
        arm(&mut self.hedge_deadlines, BalancerTimer::Hedge, ctx);
    }

    /// Fails the calls whose queue timeout has expired.
    pub(super) fn expire_queued_calls(&mut self, ctx: &mut Ctx<'_, Tier>) {
        self.queue_deadlines.timer_fired();
        let now = ctx.elapsed();
        while let Some(ExpiredAttempt { number, .. }) = self.queue_deadlines.pop_due(now, |number, tries| {
            self.calls.get(number).is_some_and(|call| call.phase == Phase::Waiting && call.tries == tries)
        }) {
            ctx.note(|| Text::new("lb-queue-timeout"));
            self.limits.add(Limit::QueueTimeout);
            self.finish_call(number, Some(Answer::Refused(Cause::Timeout)), ctx);
        }
        arm(&mut self.queue_deadlines, BalancerTimer::QueueTimeout, ctx);
    }

    /// Fails the calls whose overall timeout has expired.
    pub(super) fn expire_calls(&mut self, ctx: &mut Ctx<'_, Tier>) {
        self.request_deadlines.timer_fired();
        let now = ctx.elapsed();
        while let Some(ExpiredAttempt { number, .. }) =
            self.request_deadlines.pop_due(now, |number, _| self.calls.get(number).is_some())
        {
            if let Some(call) = self.calls.get(number).copied() {
                let elapsed = now.saturating_sub(call.began);
                ctx.note(|| Text::new("lb-request-timeout").with("span", Arg::Time(elapsed)));
                self.limits.add(Limit::RequestTimeout);
                // The timeout counts as a failure for each backend that still has the request.
                for attempt in call.in_flight() {
                    self.record_outcome(attempt, AttemptOutcome::TimedOut, false, now, ctx);
                }
            }
            self.finish_call(number, Some(Answer::Refused(Cause::Timeout)), ctx);
        }
        arm(&mut self.request_deadlines, BalancerTimer::RequestTimeout, ctx);
    }

    /// Discards the deadlines of finished calls so that they do not accumulate.
    pub(super) fn trim(&mut self) {
        let calls = &self.calls;
        let awaited = |ticket: u64, _| calls.get(ticket >> ATTEMPT_BITS).is_some();
        self.response_deadlines.trim(awaited);
        self.connect_deadlines.trim(awaited);
        let is_active = |number: u64, _| calls.get(number).is_some();
        self.hedge_deadlines.trim(is_active);
        self.queue_deadlines.trim(is_active);
        self.request_deadlines.trim(is_active);
    }
}
