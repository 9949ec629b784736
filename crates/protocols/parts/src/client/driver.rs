//! The client's state machine: it starts operations, sends attempts, and handles replies and timeouts.
//!
//! An open-loop client has many operations in flight, and a closed-loop client has one (Schroeder, Wierman
//! and Harchol-Balter, "Open Versus Closed: A Cautionary Tale", NSDI 2006). An operation that starts late
//! keeps its intended start time, so its latency includes the wait. This avoids coordinated omission.
//!
//! An *operation* is one entry in the history, and the client makes one or more *attempts* at it. Throughout
//! this file, `number` is the number that identifies the operation.

mod inspect;
mod label;
mod reachability;
mod routing;
mod selection;
mod slot_map;

use std::convert::Infallible;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::history::{Cause, Function, Operation, Outcome, OutcomeCounts};
use netsplit_sim::node::{Action, Context};
use netsplit_sim::small::{Map, Window};
use netsplit_sim::time::{MICROSECOND, Nanos};
use netsplit_sim::view::Text;

pub use self::label::{OpenOperation, ScheduleBacklog};
use super::config::{ClientConfig, Route};
use super::generator::{self, Source};
use super::readers::Readers;
use super::{ASKING, Answer, ClientMessage, Reply, Request};
use crate::deadlines::{Deadlines, ExpiredAttempt};
use crate::workload::Arrivals;
use routing::Redirect;
use slot_map::SlotMap;

/// A client's context, which has no disk.
pub type ClientCtx<'a> = Context<'a, ClientMessage, ClientTimer, Infallible>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientTimer {
    /// The workload's next operation is due.
    Arrival,
    /// The next operation of a traffic spike is due. The number identifies the spike, so that stale timers
    /// are ignored.
    Spike(u32),
    /// The oldest attempt in flight may have timed out.
    Deadline,
    /// The backoff before a retry of the operation with this number has ended.
    Retry { number: u64, attempt: u32 },
    /// The pause after a round of redirects has ended.
    RedirectPause { number: u64, attempt: u32, redirects: u32 },
}

/// The tokens that one retry takes from the retry budget. Each new operation adds `Workload::retry_permille`
/// tokens.
const RETRY_COST: u64 = 1000;
/// The initial size of the retry budget, and normally its maximum.
const RETRY_RESERVE: u64 = 10 * RETRY_COST;
/// The backoff doubles with each retry, up to this many times.
const MAX_BACKOFF_DOUBLINGS: u32 = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The request has been sent.
    AwaitingReply,
    /// The attempt is pausing before it tries another server. Its deadline still applies.
    Pausing,
    /// The attempt has failed, and the next one has not started yet.
    BackingOff,
}

/// The possible effect of a request that did not succeed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Execution {
    /// The server rejected it.
    NotExecuted,
    /// The server may have executed it, or may still do so.
    Unknown,
}

/// An operation that the user or a scenario specified.
struct ManualOperation<'a> {
    function: Function,
    key: u64,
    value: u64,
    expected: u64,
    /// A transaction's steps, encoded as a list.
    steps: &'a [u64],
    /// The server for the first attempt, if it overrides the route.
    target: Option<NodeId>,
}

/// An operation in flight.
#[derive(Clone, Debug)]
struct Pending {
    operation: Operation,
    /// See [`Context::query_time`].
    query_time: Option<Nanos>,
    attempt: u32,
    /// The number of times that the current attempt has moved to another server.
    redirects: u32,
    target: NodeId,
    phase: Phase,
    /// Whether the request carries the [`ASKING`] marker.
    asking: bool,
    /// Whether any attempt may have taken effect, or may still do so.
    maybe_executed: bool,
    /// The client's timestamp (µs), which all attempts share, or 0 if the client sends none.
    timestamp: u64,
    attempt_started: Nanos,
}

/// State that only some systems' clients need. It is boxed to keep the other clients small.
#[derive(Clone, Debug, Default)]
struct OptionalState {
    /// The owners of single slots, for [`Route::SlotMap`]. They take precedence over `slot_map`, which is older.
    slot_owners: Map<u64, NodeId>,
    slot_map: SlotMap,
    /// The key of the lock that the client holds or is acquiring.
    lock: Option<u64>,
    /// The number of times that the client has moved its reads to another follower.
    read_failovers: u32,
    /// The time until which reads avoid each silent server, by node number.
    silent_until: Map<u32, Nanos>,
}

/// A client that runs its share of the workload.
#[derive(Clone, Debug)]
pub struct Client {
    config: Arc<ClientConfig>,
    index: u32,
    /// The mean time between this client's arrivals.
    mean_gap: f64,
    /// The number of operations started so far, indexed by [`Source`].
    issued: [u64; 3],
    /// When the workload's next operation is due. All times here are elapsed time since the client started.
    next_arrival: Nanos,
    next_spike_arrival: Nanos,
    spike_id: u32,
    /// The spike's additional load, in thousandths of the base rate.
    spike_permille: u32,
    stop_time: Nanos,
    /// The default target. With a leader-based route, this is the presumed leader.
    server: NodeId,
    /// When an operation last succeeded at the default target.
    last_success_at_server: Nanos,
    /// Allocated on first use.
    optional_state: Option<Box<OptionalState>>,
    /// The highest [`Reply::session`] received.
    session: u64,
    /// The timestamp of the latest operation (µs). Timestamps increase even if the clock jumps back.
    last_timestamp: u64,
    pending: Window<Pending>,
    deadlines: Deadlines,
    retry_budget: u64,
    ok_count: u64,
    failed_count: u64,
    unknown_count: u64,
    /// The operation that ended last, its outcome and the time, for display only.
    latest_result: Option<(Operation, Outcome, Nanos)>,
}

impl Client {
    /// Creates the client with this zero-based index, so c1 has index 0.
    pub fn new(index: u32, config: Arc<ClientConfig>) -> Self {
        // Clients spread over the targets. Clients that read from followers all start at the first target,
        // which is the initial leader.
        let target_index = match config.readers {
            Some(Readers::Others) => 0,
            _ => index as usize % config.targets.len().max(1),
        };
        let server = config.first_target.or(config.targets.get(target_index).copied()).unwrap_or_default();
        Self {
            mean_gap: config.mean_gap_of(index),
            config,
            index,
            issued: [0; 3],
            next_arrival: 0,
            next_spike_arrival: 0,
            spike_id: 0,
            spike_permille: 0,
            stop_time: 0,
            server,
            last_success_at_server: 0,
            optional_state: None,
            session: 0,
            last_timestamp: 0,
            pending: Window::default(),
            deadlines: Deadlines::default(),
            retry_budget: RETRY_RESERVE,
            ok_count: 0,
            failed_count: 0,
            unknown_count: 0,
            latest_result: None,
        }
    }

    /// Returns the configuration that all clients share.
    pub fn config(&self) -> &ClientConfig {
        &self.config
    }

    /// Counts the operations that have ended since the client started.
    pub fn counts(&self) -> OutcomeCounts {
        OutcomeCounts { ok: self.ok_count, failed: self.failed_count + self.unknown_count }
    }

    /// Returns the number of operations in flight.
    pub fn in_flight(&self) -> usize {
        self.pending.len()
    }

    /// Returns whether the operation with this number is in flight.
    pub fn is_in_flight(&self, number: u64) -> bool {
        self.pending.get(number).is_some()
    }

    /// Returns the default server.
    pub fn server(&self) -> NodeId {
        self.server
    }

    /// Sets the default server, for a protocol whose clients work out the leader themselves.
    pub fn set_server(&mut self, server: NodeId) {
        self.server = server;
    }

    /// Starts or restarts the client and schedules its first operation.
    pub fn start(&mut self, ctx: &mut ClientCtx<'_>) {
        // The workload's start and stop are simulation times, which the client can only estimate from its
        // wall clock.
        let to_elapsed = |time: Nanos| ctx.elapsed().saturating_add(time.saturating_sub(ctx.clock()));
        self.next_arrival = to_elapsed(self.config.workload.start);
        self.stop_time = to_elapsed(self.config.workload.stop);
        self.refresh_slot_map(self.server, ctx);
        self.schedule_arrival(ctx);
        self.traffic_changed(ctx);
    }

    fn schedule_arrival(&mut self, ctx: &mut ClientCtx<'_>) {
        let sequence = self.issued[Source::Workload as usize];
        let now = ctx.elapsed();
        self.next_arrival = if self.config.workload.arrivals == Arrivals::Closed {
            self.next_arrival.max(now).saturating_add(self.config.think_time(sequence, ctx))
        } else {
            self.next_arrival.saturating_add(generator::arrival_gap(self.mean_gap, sequence, ctx))
        };
        if self.next_arrival <= self.stop_time {
            ctx.set_timer(self.next_arrival.saturating_sub(now), ClientTimer::Arrival);
        }
    }

    fn schedule_spike_arrival(&mut self, ctx: &mut ClientCtx<'_>) {
        let sequence = self.issued[Source::Spike as usize];
        let gap = generator::spike_gap(self.mean_gap, sequence, self.spike_permille, ctx);
        self.next_spike_arrival = self.next_spike_arrival.saturating_add(gap);
        if self.next_spike_arrival <= self.stop_time {
            ctx.set_timer(
                self.next_spike_arrival.saturating_sub(ctx.elapsed()),
                ClientTimer::Spike(self.spike_id),
            );
        }
    }

    /// Handles the start or end of a traffic fault. A spike adds arrivals and leaves the workload's own
    /// unchanged.
    pub fn traffic_changed(&mut self, ctx: &mut ClientCtx<'_>) {
        let spike_permille = ctx.traffic().extra_permille;
        if spike_permille != self.spike_permille && self.config.workload.arrivals == Arrivals::Open {
            self.spike_permille = spike_permille;
            self.spike_id += 1;
            if spike_permille > 0 {
                let until_start = self.config.workload.start.saturating_sub(ctx.clock());
                self.next_spike_arrival = ctx.elapsed().saturating_add(until_start);
                self.schedule_spike_arrival(ctx);
            }
        }
    }

    pub fn timer(&mut self, timer: ClientTimer, ctx: &mut ClientCtx<'_>) {
        match timer {
            ClientTimer::Arrival => {
                self.start_operation(Source::Workload, self.next_arrival, None, ctx);
                if self.config.workload.arrivals == Arrivals::Open {
                    self.schedule_arrival(ctx);
                }
            }
            ClientTimer::Spike(spike_id) => {
                if spike_id == self.spike_id {
                    self.start_operation(Source::Spike, self.next_spike_arrival, None, ctx);
                    self.schedule_spike_arrival(ctx);
                }
            }
            ClientTimer::Deadline => self.expire_attempts(ctx),
            ClientTimer::Retry { number, attempt } => {
                if self.is_in_phase(number, attempt, Phase::BackingOff) {
                    self.start_attempt(number, ctx);
                }
            }
            ClientTimer::RedirectPause { number, attempt, redirects } => {
                let same_pause =
                    self.pending.get(number).is_some_and(|pending| pending.redirects == redirects);
                if same_pause && self.is_in_phase(number, attempt, Phase::Pausing) {
                    self.send(number, ctx);
                }
            }
        }
    }

    fn expire_attempts(&mut self, ctx: &mut ClientCtx<'_>) {
        self.deadlines.timer_fired();
        let now = ctx.elapsed();
        while let Some(ExpiredAttempt { number, .. }) =
            self.deadlines.pop_due(now, |number, attempt| is_attempt_active(&self.pending, number, attempt))
        {
            self.send_cancel(number, ctx);
            self.attempt_failed(number, Cause::Timeout, Execution::Unknown, ctx);
        }
        self.arm_deadline_timer(ctx);
    }

    fn is_in_phase(&self, number: u64, attempt: u32, phase: Phase) -> bool {
        self.pending.get(number).is_some_and(|pending| pending.attempt == attempt && pending.phase == phase)
    }

    /// Starts the `manual` operation if there is one, and otherwise a generated one.
    fn start_operation(
        &mut self,
        source: Source,
        intended_start: Nanos,
        manual: Option<ManualOperation<'_>>,
        ctx: &mut ClientCtx<'_>,
    ) {
        let number = generator::operation_number(source, ctx.incarnation(), self.issued[source as usize]);
        self.issued[source as usize] += 1;
        let operation = self.build_operation(number, manual.as_ref(), ctx);
        if operation.value == generator::unique_value(self.index, number) {
            crate::names::count_write(operation.value);
        }
        ctx.invoke(operation, intended_start);

        // The cap is at least `earned`, so that one operation's tokens always fit.
        let earned = u64::from(self.config.workload.retry_permille);
        self.retry_budget = (self.retry_budget + earned).min(RETRY_RESERVE.max(earned));
        if self.config.sends_timestamps {
            self.last_timestamp = (ctx.clock() / MICROSECOND).max(self.last_timestamp + 1);
        }
        let manual_target = manual.and_then(|manual| manual.target);
        let pending = Pending {
            operation,
            query_time: ctx.query_time(),
            attempt: 0,
            redirects: 0,
            target: manual_target.unwrap_or_else(|| self.choose_target(&operation, None, 0, ctx)),
            phase: Phase::AwaitingReply,
            asking: manual_target.is_some() && self.waits_for_server(),
            maybe_executed: false,
            timestamp: self.last_timestamp,
            attempt_started: 0,
        };
        self.pending.add(number, pending);
        if self.config.targets.is_empty() {
            self.finish(number, Outcome::Fail(Cause::Unavailable), ctx);
        } else {
            self.start_attempt(number, ctx);
        }
    }

    fn build_operation(
        &mut self,
        number: u64,
        manual: Option<&ManualOperation<'_>>,
        ctx: &mut ClientCtx<'_>,
    ) -> Operation {
        let mut operation = self.config.generate(self.index, number, ctx);
        if let Some(manual) = manual {
            operation.function = manual.function;
            operation.key = manual.key;
            operation.expected = manual.expected;
            operation.value = match manual.function {
                Function::Write | Function::Cas if manual.value == 0 => {
                    generator::unique_value(self.index, number)
                }
                Function::Read | Function::Call => 0,
                _ => manual.value,
            };
        }
        // The functions declared after `Call` may need further arguments.
        if operation.function > Function::Call {
            self.config.fill_arguments(self.index, &mut operation, manual.map(|manual| manual.steps), ctx);
            self.track_lock(&mut operation);
        }
        operation
    }

    /// Records which lock the client has. If it already has one, a generated acquire becomes a release of
    /// that lock.
    fn track_lock(&mut self, operation: &mut Operation) {
        if !matches!(operation.function, Function::Acquire | Function::Release) {
            return;
        }
        let lock = &mut self.optional_state.get_or_insert_default().lock;
        match (operation.function, *lock) {
            (Function::Acquire, Some(key)) if !generator::is_manual(operation.number) => {
                operation.function = Function::Release;
                operation.key = key;
                *lock = None;
            }
            (Function::Acquire, _) => *lock = Some(operation.key),
            // The operation is a release.
            _ => *lock = None,
        }
    }

    fn start_attempt(&mut self, number: u64, ctx: &mut ClientCtx<'_>) {
        let Some(pending) = self.pending.get(number) else { return };
        let attempt = pending.attempt;
        let target = match attempt {
            0 => pending.target,
            _ => self.choose_target(&pending.operation, Some(pending.target), attempt, ctx),
        };
        let Some(pending) = self.pending.get_mut(number) else { return };
        pending.target = target;
        // A retry chooses its own server, so it drops the marker.
        pending.asking &= attempt == 0;
        pending.redirects = 0;
        pending.attempt_started = ctx.elapsed();
        self.send(number, ctx);
        if self.config.workload.timeout > 0 {
            let deadline = ctx.elapsed().saturating_add(self.config.workload.timeout);
            self.deadlines.push(deadline, number, attempt);
            self.arm_deadline_timer(ctx);
        }
    }

    /// Sends the current attempt to its target.
    fn send(&mut self, number: u64, ctx: &mut ClientCtx<'_>) {
        let session = self.unreachable_servers(ctx).unwrap_or(self.session);
        let Some(pending) = self.pending.get_mut(number) else { return };
        pending.phase = Phase::AwaitingReply;
        if self.config.waits_for_ready && ctx.is_refused_by(pending.target) {
            return self.redirect(number, None, Redirect::Permanent, ctx);
        }
        if self.config.selection_timeout > 0 && ctx.is_refused_by(pending.target) {
            return self.select_next(number, None, Execution::NotExecuted, ctx);
        }
        let timeout = self.config.workload.timeout;
        let request = Request {
            client: ctx.me(),
            operation: pending.operation,
            attempt: pending.attempt,
            work_draw: pending
                .query_time
                .unwrap_or_else(|| generator::work_draw(number, pending.attempt, ctx)),
            // The meaning of this field depends on the system; see `Request::session`.
            session: match pending.timestamp {
                0 if pending.asking => ASKING,
                0 => session,
                timestamp => timestamp,
            },
            timeout: if self.config.sends_timeout { timeout } else { 0 },
        };
        // A call has its own connection, which the client closes when the attempt times out.
        if self.config.calls_only && timeout > 0 {
            ctx.send_within(pending.target, ClientMessage::Request(request), timeout);
        } else {
            ctx.send(pending.target, ClientMessage::Request(request));
        }
    }

    /// Tells the server that the client has abandoned the current attempt, if the system supports that.
    fn send_cancel(&mut self, number: u64, ctx: &mut ClientCtx<'_>) {
        if self.config.sends_cancel
            && let Some(pending) = self.pending.get(number)
        {
            ctx.send(
                pending.target,
                ClientMessage::Cancel { client: ctx.me(), number, attempt: pending.attempt },
            );
        }
    }

    fn arm_deadline_timer(&mut self, ctx: &mut ClientCtx<'_>) {
        if let Some(delay) = self.deadlines.arm(ctx.elapsed()) {
            ctx.set_timer(delay, ClientTimer::Deadline);
        }
    }

    /// Handles a reply. Other messages are ignored.
    pub fn receive(&mut self, from: NodeId, message: ClientMessage, ctx: &mut ClientCtx<'_>) {
        if let ClientMessage::Reply(reply) = message {
            self.handle_reply(from, reply, ctx);
        }
    }

    fn handle_reply(&mut self, from: NodeId, reply: Reply, ctx: &mut ClientCtx<'_>) {
        self.session = self.session.max(reply.session);
        self.mark_responsive(from);
        let number = reply.number;
        let Some(pending) = self.pending.get(number) else { return };
        let from_target = pending.target == from || self.config.accepts_relayed_reply;
        let is_current =
            pending.attempt == reply.attempt && pending.phase == Phase::AwaitingReply && from_target;
        if is_current && self.waits_for_server() && self.continue_selection(&reply, ctx) {
            return;
        }
        match reply.answer {
            // A success completes the operation even if it answers an earlier attempt. Other late replies are
            // ignored.
            Answer::Ok(value) => self.finish(number, Outcome::Ok(value), ctx),
            _ if !is_current => {}
            Answer::Refused(cause) => self.attempt_failed(number, cause, Execution::NotExecuted, ctx),
            Answer::Redirect(hint) => self.redirect(number, hint, Redirect::Permanent, ctx),
            Answer::RedirectOnce(node) => self.redirect(number, Some(node), Redirect::Temporary, ctx),
            Answer::Unknown(cause) => {
                if let Some(pending) = self.pending.get_mut(number) {
                    pending.maybe_executed = true;
                }
                // The doubt is recorded above. Passing `Unknown` would also steer away from a server that did
                // respond.
                self.attempt_failed(number, cause, Execution::NotExecuted, ctx);
            }
        }
    }

    /// Handles a reset connection. The server may or may not have received the requests that were in flight.
    pub fn connection_lost(&mut self, peer: NodeId, ctx: &mut ClientCtx<'_>) {
        if let Some(state) = &mut self.optional_state {
            state.slot_map.connection_lost(peer);
        }
        let interrupted: Vec<u64> = self
            .pending
            .iter()
            .filter(|(_, pending)| pending.target == peer && pending.phase == Phase::AwaitingReply)
            .map(|(number, _)| number)
            .collect();
        for number in interrupted {
            if self.waits_for_server() && self.can_repeat(number) {
                self.select_next(number, None, Execution::Unknown, ctx);
            } else {
                self.attempt_failed(number, Cause::Refused, Execution::Unknown, ctx);
            }
        }
    }

    /// Retries the operation after its current attempt has failed, or gives up.
    fn attempt_failed(&mut self, number: u64, cause: Cause, execution: Execution, ctx: &mut ClientCtx<'_>) {
        let Some(pending) = self.pending.get_mut(number) else { return };
        pending.maybe_executed |= execution == Execution::Unknown;
        let (key, target) = (pending.operation.key, pending.target);
        let is_update = pending.operation.function.may_write();
        let keeps_server =
            self.config.keeps_working_server && self.last_success_at_server > pending.attempt_started;
        if cause == Cause::Timeout && !is_update {
            self.mark_silent(target, ctx.elapsed());
        }

        // If the server is unresponsive or knows no leader, try the other servers before returning to it.
        if !keeps_server && (execution == Execution::Unknown || cause == Cause::Unavailable) {
            if self.config.fetches_slot_map {
                self.refresh_slot_map_avoiding(target, ctx);
            } else if self.server == target || self.config.route == Route::SlotMap {
                self.update_route(key, self.config.next_target(target));
            } else if matches!(self.config.readers, Some(Readers::Others)) && !is_update {
                self.optional_state.get_or_insert_default().read_failovers += 1;
            }
        }

        let Some(pending) = self.pending.get_mut(number) else { return };
        let workload = &self.config.workload;
        let uses_budget = workload.retry_permille > 0;
        let could_duplicate = self.config.gives_up_on_unknown_write && is_update && pending.maybe_executed;
        let out_of_retries =
            pending.attempt >= workload.retries || (uses_budget && self.retry_budget < RETRY_COST);
        if could_duplicate || out_of_retries {
            // Even a refused write may take effect if the network delivers a second copy of it.
            let network_may_duplicate = !self.config.is_at_most_once;
            let is_unknown = is_update && (pending.maybe_executed || network_may_duplicate);
            let outcome = if is_unknown { Outcome::Unknown(cause) } else { Outcome::Fail(cause) };
            self.finish(number, outcome, ctx);
            return;
        }
        if uses_budget {
            self.retry_budget -= RETRY_COST;
        }
        let backoff = workload.backoff.saturating_mul(1 << pending.attempt.min(MAX_BACKOFF_DOUBLINGS));
        pending.attempt += 1;
        pending.phase = Phase::BackingOff;
        if backoff == 0 {
            self.start_attempt(number, ctx);
        } else {
            ctx.set_timer(backoff, ClientTimer::Retry { number, attempt: pending.attempt });
        }
    }

    /// Records an operation's outcome in the history.
    fn finish(&mut self, number: u64, outcome: Outcome, ctx: &mut ClientCtx<'_>) {
        let Some(finished) = self.pending.remove(number) else { return };
        self.deadlines.trim(|number, attempt| is_attempt_active(&self.pending, number, attempt));
        let attempts = finished.attempt + 1;
        ctx.complete(number, outcome, attempts);
        self.latest_result = Some((finished.operation, outcome, ctx.elapsed()));
        if matches!(outcome, Outcome::Ok(_)) && finished.target == self.server {
            self.last_success_at_server = ctx.elapsed();
        }
        match outcome {
            Outcome::Ok(_) => self.ok_count += 1,
            Outcome::Fail(_) => self.failed_count += 1,
            Outcome::Unknown(_) => self.unknown_count += 1,
        }
        if let Outcome::Fail(cause) | Outcome::Unknown(cause) = outcome {
            // `track_lock` recorded the lock when the acquire started, but the client did not get it.
            if finished.operation.function == Function::Acquire
                && let Some(state) = &mut self.optional_state
            {
                state.lock = None;
            }
            ctx.note(|| {
                let text = Text::new(failure_text_id(cause)).with("number", number + 1);
                text.with("server", finished.target).with("attempts", attempts)
            });
        }
        // Without an open loop, the workload's next operation waits for this one to finish.
        if self.config.workload.arrivals != Arrivals::Open && generator::is_from_workload(number) {
            self.schedule_arrival(ctx);
        }
    }

    /// Handles the action `operation`, which starts a manual operation. Returns false for any other action,
    /// and for a function that the system does not offer.
    ///
    /// | Argument | Meaning |
    /// | --- | --- |
    /// | 0 | The function's index in [`Function::ALL`] |
    /// | 1 | The key |
    /// | 2 | The value, or 0 to generate a unique one |
    /// | 3 | The expected value, or a call's [header](crate::proxy::Header) |
    /// | 4 | The node number of the first server plus one, or 0 to use the client's route |
    /// | 5 and up | A transaction's steps |
    pub fn act(&mut self, action: &Action, ctx: &mut ClientCtx<'_>) -> bool {
        if action.id != "operation" {
            return false;
        }
        let argument = |index: usize| action.args.get(index).copied().unwrap_or(0);
        let requested = Function::ALL.get(argument(0) as usize).copied();
        let is_offered =
            |function: &Function| self.config.objects.iter().any(|object| object.offers(*function));
        let function = match requested.filter(is_offered) {
            // A system that only takes calls turns any requested function into one.
            _ if self.config.calls_only => Function::Call,
            Some(function) => function,
            None => return false,
        };
        let manual = ManualOperation {
            function,
            key: argument(1),
            value: argument(2),
            expected: if function.may_write() || function == Function::Call { argument(3) } else { 0 },
            target: argument(4).checked_sub(1).map(|node| NodeId(node as u32)),
            steps: action.args.get(5..).unwrap_or_default(),
        };
        self.start_operation(Source::Manual, ctx.elapsed(), Some(manual), ctx);
        true
    }
}

/// Returns whether an attempt is still running, so that its deadline applies.
fn is_attempt_active(operations: &Window<Pending>, number: u64, attempt: u32) -> bool {
    operations
        .get(number)
        .is_some_and(|pending| pending.attempt == attempt && pending.phase != Phase::BackingOff)
}

fn failure_text_id(cause: Cause) -> &'static str {
    match cause {
        Cause::Timeout => "client-timeout",
        Cause::Refused => "client-refused",
        Cause::Error => "client-error",
        Cause::Unavailable => "client-unavailable",
        Cause::Overload => "client-overload",
        Cause::ClientCrash => "client-crash",
    }
}
