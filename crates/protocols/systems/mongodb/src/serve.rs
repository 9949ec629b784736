//! Client requests: writes with their write concern, and reads with their read concern.

use netsplit_sim::history::{Cause, Conditional, Function};
use netsplit_sim::time::{Nanos, SECOND};

use super::message::State;
use super::oplog::{Noop, Op, OpTime};
use super::params::{PlantedBug, Preference, Preferred, ReadConcern};
use super::server::{Server, ServerCtx, Timer};
use netsplit_parts::client::{ASKING, Answer, Request};

/// `periodicNoopIntervalSecs`.
const NOOP_INTERVAL: Nanos = 10 * SECOND;

/// A reply that is waiting for replication.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Waiter {
    request: Request,
    /// The entry that must be replicated.
    optime: OpTime,
    /// The required number of members, or `None` for a majority.
    required_members: Option<usize>,
    answer: Option<u64>,
    /// When `wtimeout` expires (elapsed ns).
    deadline: Nanos,
}

impl Server {
    pub(super) fn handle_request(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        if request.operation.function == Function::Read {
            self.read(request, ctx);
        } else {
            self.write(request, ctx);
        }
    }

    /// Returns whether this server would execute a request instead of redirecting it.
    pub(super) fn executes(&self, request: &Request) -> bool {
        if request.operation.function != Function::Read
            || self.config.read_concern == ReadConcern::Linearizable
        {
            return self.writable;
        }
        // A direct connection bypasses server selection.
        if request.session == ASKING {
            return self.state.readable();
        }
        if let Some(preferred) = self.preferred {
            return self.state.readable() && !self.knows_better_member(preferred, request);
        }
        match self.config.read_preference {
            Preference::Primary => self.state == State::Primary,
            Preference::Secondary => self.state == State::Secondary,
            Preference::Nearest => self.state.readable(),
        }
    }

    /// Whether this member is not of the preferred kind, and knows one that is and that the client can reach.
    fn knows_better_member(&self, preferred: Preferred, request: &Request) -> bool {
        let mut reachable =
            self.peers.iter().filter(|peer| peer.up && !request.reports_unreachable(peer.node));
        match preferred {
            Preferred::Primary => {
                self.state != State::Primary && reachable.any(|peer| Some(peer.node) == self.primary)
            }
            Preferred::Secondary => {
                self.state != State::Secondary && reachable.any(|peer| peer.state == State::Secondary)
            }
        }
    }

    /// Replies with `NotWritablePrimary`, so that the client looks for the primary.
    fn redirect_to_primary(&self, request: &Request, ctx: &mut ServerCtx<'_>) {
        request.reply(Answer::Redirect(self.primary.filter(|primary| *primary != self.id)), ctx);
    }

    fn write(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let operation = request.operation;
        if !self.writable {
            return self.redirect_to_primary(&request, ctx);
        }
        // The store would ignore this write, so it must not be acknowledged.
        if self.newest.is_expired(request.client.0, operation.number) {
            return request.reply(Answer::Refused(Cause::Error), ctx);
        }
        let matches_expected = || self.newest.get(operation.key).unwrap_or(0) == operation.expected;
        let answer = match self.newest.cached_answer(request.client.0, operation.number) {
            // A retried write is not executed again, but its reply still waits for the write concern.
            Some(answer) => answer,
            // An update that matches no document writes no oplog entry.
            None if operation.function == Function::Cas && !matches_expected() => Conditional::DECLINED,
            None => {
                self.append_as_primary(Op::Write(request.client, operation), ctx);
                (operation.function == Function::Cas).then_some(1)
            }
        };
        let required_members = self.config.write_concern.number();
        // `UnsatisfiableWriteConcern`: the write stays, and the client gets an error.
        if required_members.is_some_and(|required_members| required_members > self.set.data_members()) {
            return request.reply(Answer::Unknown(Cause::Error), ctx);
        }
        let timeout = self.config.wtimeout;
        let deadline = if timeout > 0 { ctx.elapsed() + timeout } else { Nanos::MAX };
        self.wait_for_replication(
            Waiter { request, optime: self.oplog.last(), required_members, answer, deadline },
            ctx,
        );
    }

    fn wait_for_replication(&mut self, waiter: Waiter, ctx: &mut ServerCtx<'_>) {
        if waiter.required_members.is_none() && self.config.majority_journals || self.config.journaled {
            self.flush(ctx);
        }
        self.waiters.push(waiter);
        if waiter.deadline < Nanos::MAX && !self.wtimeout.is_set() {
            self.wtimeout.set(waiter.deadline, Timer::Wtimeout, ctx);
        }
    }

    /// Whether enough members have an entry.
    fn is_satisfied(&self, waiter: &Waiter) -> bool {
        let Some(members) = waiter.required_members else {
            return self.committed >= waiter.optime && self.stable_at >= waiter.optime.at;
        };
        let progress_of =
            |applied: OpTime, durable: OpTime| if self.config.journaled { durable } else { applied };
        // A member in another term may be on a different branch of history, whatever its position.
        let has_entry = |time: OpTime| time.term == waiter.optime.term && time >= waiter.optime;
        let others =
            self.peers.iter().filter(|peer| has_entry(progress_of(peer.applied, peer.durable))).count();
        has_entry(progress_of(self.oplog.last(), self.durable)) && others + 1 >= members
    }

    /// Sends the replies whose write or read concern is now satisfied.
    pub(super) fn answer_satisfied_waiters(&mut self, ctx: &mut ServerCtx<'_>) {
        let mut index = 0;
        while let Some(waiter) = self.waiters.get(index) {
            if !self.is_satisfied(waiter) {
                index += 1;
                continue;
            }
            let waiter = self.waiters.remove(index);
            let is_write = waiter.request.operation.function != Function::Read;
            if is_write && waiter.optime.at > self.stable_at {
                self.acked_uncommitted.add(waiter.optime.at);
            }
            waiter.request.reply(Answer::Ok(waiter.answer), ctx);
        }
        if self.has_stable_snapshot {
            for request in std::mem::take(&mut self.majority_reads) {
                request.reply(Answer::Ok(self.stable.get(request.operation.key)), ctx);
            }
        }
    }

    /// Handles `wtimeout`. The write is not undone, and may or may not commit later.
    pub(super) fn wtimeout_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.wtimeout.fired(Timer::Wtimeout, ctx) {
            return;
        }
        let now = ctx.elapsed();
        for waiter in self.waiters.extract_if(.., |waiter| waiter.deadline <= now) {
            waiter.request.reply(Answer::Unknown(Cause::Timeout), ctx);
        }
        if let Some(next) =
            self.waiters.iter().map(|waiter| waiter.deadline).min().filter(|until| *until < Nanos::MAX)
        {
            self.wtimeout.set(next, Timer::Wtimeout, ctx);
        }
    }

    /// Fails the waiting requests on step-down. The outcome of their writes is unknown.
    pub(super) fn fail_waiters(&mut self, ctx: &mut ServerCtx<'_>) {
        for waiter in std::mem::take(&mut self.waiters) {
            let is_write = waiter.request.operation.function != Function::Read;
            let answer = if is_write { Answer::Unknown(Cause::Unavailable) } else { Answer::Redirect(None) };
            waiter.request.reply(answer, ctx);
        }
    }

    fn read(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let key = request.operation.key;
        let concern = self.config.read_concern;
        if concern == ReadConcern::Linearizable {
            if !self.writable {
                return self.redirect_to_primary(&request, ctx);
            }
            let answer = self.newest.get(key);
            if self.config.broken == PlantedBug::SkipsNoopWrite {
                return request.reply(Answer::Ok(answer), ctx);
            }
            // Only the real primary can commit this no-op, which proves that the value was current when it
            // was read.
            let optime = self.append_as_primary(Op::Noop(Noop::Read), ctx);
            return self.wait_for_replication(
                Waiter { request, optime, required_members: None, answer, deadline: Nanos::MAX },
                ctx,
            );
        }
        if !self.executes(&request) {
            return self.decline_read(&request, ctx);
        }
        if concern == ReadConcern::Majority {
            self.majority_reads.push(request);
            return;
        }
        self.record_uncommitted_read(key);
        request.reply(Answer::Ok(self.newest.get(key)), ctx);
    }

    /// Tells the driver that this member does not match the read preference, so that it selects another.
    fn decline_read(&self, request: &Request, ctx: &mut ServerCtx<'_>) {
        match (self.preferred, self.config.read_preference) {
            (None, Preference::Primary) => self.redirect_to_primary(request, ctx),
            (Some(Preferred::Primary), _) if self.state.readable() => self.redirect_to_primary(request, ctx),
            _ if self.state == State::Primary => request.reply(Answer::Redirect(Some(self.id)), ctx),
            _ => request.reply(Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    /// Records that a local read returned an uncommitted write, which could still be rolled back.
    fn record_uncommitted_read(&mut self, key: u64) {
        let last = self.oplog.last().at;
        let last_write = (self.stable_at + 1..=last).rev().find(|at| {
            let op = self.oplog.get(*at).map(|entry| entry.op);
            matches!(op, Some(Op::Write(_, operation)) if operation.key == key)
        });
        if let Some(at) = last_write {
            self.read_uncommitted.add(at);
        }
    }

    /// Schedules the no-op that an idle primary writes.
    pub(super) fn schedule_noop(&mut self, ctx: &mut ServerCtx<'_>) {
        self.noop_at = self.oplog.last().at;
        self.noop.set(ctx.elapsed() + NOOP_INTERVAL, Timer::Noop, ctx);
    }

    pub(super) fn noop_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.noop.fired(Timer::Noop, ctx) || self.state != State::Primary {
            return;
        }
        if self.writable && self.noop_at == self.oplog.last().at {
            self.append_as_primary(Op::Noop(Noop::Periodic), ctx);
        }
        self.schedule_noop(ctx);
    }
}
