//! Client requests: writes with their write concern, and reads with their read concern.

use netsplit_sim::history::{Cause, Function};
use netsplit_sim::time::Nanos;

use super::message::State;
use super::oplog::{Noop, Op, OpTime};
use super::params::{Broken, Preference, ReadConcern};
use super::server::{Server, ServerCtx, Timer};
use netsplit_parts::client::{ASKING, Answer, ClientMessage, Reply, Request};

/// A reply that is waiting for replication.
#[derive(Clone, Copy, Debug)]
pub struct Wait {
    request: Request,
    /// The entry that must be replicated.
    time: OpTime,
    /// The required number of members, or `None` for a majority.
    members: Option<usize>,
    answer: Option<u64>,
    /// When `wtimeout` expires (elapsed ns).
    until: Nanos,
}

fn reply(request: &Request, answer: Answer, ctx: &mut ServerCtx<'_>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Server {
    pub(super) fn request(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        if request.operation.function == Function::Read {
            self.read(request, ctx);
        } else {
            self.write(request, ctx);
        }
    }

    /// Replies with `NotWritablePrimary`, so that the client looks for the primary.
    fn elsewhere(&self, request: &Request, ctx: &mut ServerCtx<'_>) {
        reply(request, Answer::Redirect(self.primary.filter(|primary| *primary != self.me)), ctx);
    }

    fn write(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let operation = request.operation;
        if !self.writable {
            return self.elsewhere(&request, ctx);
        }
        // The store would ignore this write, so it must not be acknowledged.
        if self.newest.is_expired(request.client.0, operation.number) {
            return reply(&request, Answer::Refused(Cause::Error), ctx);
        }
        let held = || self.newest.get(operation.key).unwrap_or(0) == operation.expected;
        let answer = match self.newest.cached_answer(request.client.0, operation.number) {
            // A retried write is not executed again, but its reply still waits for the write concern.
            Some(answer) => answer,
            // An update that matches no document writes no oplog entry.
            None if operation.function == Function::Cas && !held() => Some(0),
            None => {
                self.log(Op::Write(request.client, operation), ctx);
                (operation.function == Function::Cas).then_some(1)
            }
        };
        let members = self.config.write_concern.number();
        // `UnsatisfiableWriteConcern`: the write stays, and the client gets an error.
        if members.is_some_and(|members| members > self.set.data_members()) {
            return reply(&request, Answer::Unsure(Cause::Error), ctx);
        }
        let patience = self.config.wtimeout;
        let until = if patience > 0 { ctx.elapsed() + patience } else { Nanos::MAX };
        self.wait(Wait { request, time: self.oplog.last(), members, answer, until }, ctx);
    }

    fn wait(&mut self, wait: Wait, ctx: &mut ServerCtx<'_>) {
        if wait.members.is_none() && self.config.majority_journals || self.config.journaled {
            self.flush(ctx);
        }
        self.waiting.push(wait);
        if wait.until < Nanos::MAX && !self.wtimeout.waits() {
            self.wtimeout.at(wait.until, Timer::Patience, ctx);
        }
    }

    /// Whether enough members have an entry.
    fn met(&self, wait: &Wait) -> bool {
        let Some(members) = wait.members else {
            return self.committed >= wait.time && self.stable_at >= wait.time.at;
        };
        let far = |applied: OpTime, durable: OpTime| if self.config.journaled { durable } else { applied };
        // A member in another term may be on a different branch of history, whatever its position.
        let has = |time: OpTime| time.term == wait.time.term && time >= wait.time;
        let others = self.peers.iter().filter(|peer| has(far(peer.applied, peer.durable))).count();
        has(far(self.oplog.last(), self.durable)) && others + 1 >= members
    }

    /// Sends the replies whose write or read concern is now satisfied.
    pub(super) fn wake(&mut self, ctx: &mut ServerCtx<'_>) {
        let mut at = 0;
        while let Some(wait) = self.waiting.get(at) {
            if !self.met(wait) {
                at += 1;
                continue;
            }
            let wait = self.waiting.remove(at);
            let wrote = wait.request.operation.function != Function::Read;
            if wrote && wait.time.at > self.stable_at {
                self.told.add(wait.time.at);
            }
            reply(&wait.request, Answer::Ok(wait.answer), ctx);
        }
        if self.snapshot {
            for request in std::mem::take(&mut self.unproved) {
                reply(&request, Answer::Ok(self.stable.get(request.operation.key)), ctx);
            }
        }
    }

    /// Handles `wtimeout`. The write is not undone, and may or may not commit later.
    pub(super) fn patience_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.wtimeout.fired(Timer::Patience, ctx) {
            return;
        }
        let now = ctx.elapsed();
        let (over, rest) = std::mem::take(&mut self.waiting).into_iter().partition(|wait| wait.until <= now);
        self.waiting = rest;
        let over: Vec<Wait> = over;
        for wait in over {
            reply(&wait.request, Answer::Unsure(Cause::Timeout), ctx);
        }
        if let Some(next) =
            self.waiting.iter().map(|wait| wait.until).min().filter(|until| *until < Nanos::MAX)
        {
            self.wtimeout.at(next, Timer::Patience, ctx);
        }
    }

    /// Fails the waiting requests on step-down. The outcome of their writes is unknown.
    pub(super) fn give_up_waiting(&mut self, ctx: &mut ServerCtx<'_>) {
        for wait in std::mem::take(&mut self.waiting) {
            let wrote = wait.request.operation.function != Function::Read;
            let answer = if wrote { Answer::Unsure(Cause::Unavailable) } else { Answer::Redirect(None) };
            reply(&wait.request, answer, ctx);
        }
    }

    fn read(&mut self, request: Request, ctx: &mut ServerCtx<'_>) {
        let key = request.operation.key;
        let concern = self.config.read_concern;
        if concern == ReadConcern::Linearizable {
            if !self.writable {
                return self.elsewhere(&request, ctx);
            }
            let answer = self.newest.get(key);
            if self.config.broken == Broken::NoProof {
                return reply(&request, Answer::Ok(answer), ctx);
            }
            // Only the real primary can commit this no-op, which proves that the value was current when it
            // was read.
            let time = self.log(Op::Noop(Noop::Read), ctx);
            return self.wait(Wait { request, time, members: None, answer, until: Nanos::MAX }, ctx);
        }
        let suitable = match self.config.read_preference {
            // A direct connection bypasses server selection.
            _ if request.session == ASKING => self.state.readable(),
            Preference::Primary => self.state == State::Primary,
            Preference::Secondary => self.state == State::Secondary,
            Preference::Nearest => self.state.readable(),
        };
        if !suitable {
            return self.decline_read(&request, ctx);
        }
        if concern == ReadConcern::Majority {
            self.unproved.push(request);
            return;
        }
        self.show(key);
        reply(&request, Answer::Ok(self.newest.get(key)), ctx);
    }

    /// Tells the driver that this member does not match the read preference, so that it selects another.
    fn decline_read(&self, request: &Request, ctx: &mut ServerCtx<'_>) {
        match self.config.read_preference {
            Preference::Primary => self.elsewhere(request, ctx),
            _ if self.state == State::Primary => reply(request, Answer::Redirect(Some(self.me)), ctx),
            _ => reply(request, Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    /// Records that a local read returned an uncommitted write, which could still be rolled back.
    fn show(&mut self, key: u64) {
        let last = self.oplog.last().at;
        let writes = (self.stable_at + 1..=last).rev().find(|at| {
            let op = self.oplog.get(*at).map(|entry| entry.op);
            matches!(op, Some(Op::Write(_, operation)) if operation.key == key)
        });
        if let Some(at) = writes {
            self.shown.add(at);
        }
    }

    /// Schedules the no-op that an idle primary writes (`periodicNoopIntervalSecs`).
    pub(super) fn noop_soon(&mut self, ctx: &mut ServerCtx<'_>) {
        self.noop_at = self.oplog.last().at;
        self.noop.at(ctx.elapsed() + self.config.election, Timer::Noop, ctx);
    }

    pub(super) fn noop_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.noop.fired(Timer::Noop, ctx) || self.state != State::Primary {
            return;
        }
        if self.writable && self.noop_at == self.oplog.last().at {
            self.log(Op::Noop(Noop::Periodic), ctx);
        }
        self.noop_soon(ctx);
    }
}
