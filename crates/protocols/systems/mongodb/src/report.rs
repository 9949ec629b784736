//! Replication progress: positions flow up to the primary (`SyncSourceFeedback`, `Reporter`), and the commit
//! point flows down.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::small;

use super::later::Later;
use super::message::{Mongo, Position, State};
use super::oplog::OpTime;
use super::params::Broken;
use super::server::{Server, ServerCtx, Timer};

/// Reports this member's position to its sync source, with one message in flight at a time.
#[derive(Clone, Debug, Default)]
pub struct Reporter {
    pub(super) number: u32,
    waits: bool,
    again: bool,
    next: Later,
}

impl Reporter {
    /// Stops reporting, and ignores the reply to any report in flight.
    pub fn stop(&mut self) {
        self.number += 1;
        (self.waits, self.again) = (false, false);
        self.next.stop();
    }
}

impl Server {
    /// Sends a position update to the sync source, or queues one if another is in flight.
    pub(super) fn report(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(source) = self.fetcher.source else { return };
        if !matches!(self.state, State::Secondary | State::Recovering) {
            return;
        }
        if self.reporter.waits {
            self.reporter.again = true;
            return;
        }
        let mine: Position = (self.me, self.oplog.last(), self.durable);
        let others = self.live().map(|peer| (peer.node, peer.applied, peer.durable));
        let positions: Arc<[Position]> = others.chain([mine]).collect();
        self.reporter.number += 1;
        self.reporter.waits = true;
        Self::say(source, Mongo::UpdatePosition(self.reporter.number, self.term, positions), ctx);
    }

    pub(super) fn positioned(&mut self, number: u32, ctx: &mut ServerCtx<'_>) {
        if !self.reporter.waits || self.reporter.number != number {
            return;
        }
        self.reporter.waits = false;
        if std::mem::take(&mut self.reporter.again) {
            self.report(ctx);
        } else {
            let due = ctx.elapsed() + self.config.election / 2;
            self.reporter.next.at(due, Timer::Report, ctx);
        }
    }

    pub(super) fn report_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.reporter.next.fired(Timer::Report, ctx) && !self.reporter.waits {
            self.report(ctx);
        }
    }

    /// Handles a position update from a member that syncs from this one.
    pub(super) fn positions(
        &mut self,
        from: NodeId,
        number: u32,
        term: u64,
        positions: &[Position],
        ctx: &mut ServerCtx<'_>,
    ) {
        self.hear_term(term, ctx);
        let (me, mut news) = (self.me, false);
        for position in positions.iter().filter(|(node, ..)| *node != me) {
            news |= self.advanced(*position, ctx);
        }
        Self::say(from, Mongo::Positioned(number), ctx);
        if news {
            self.count();
            self.report(ctx);
        }
    }

    /// On the primary, advances the commit point to the last entry that a majority has.
    pub(super) fn count(&mut self) {
        if self.state != State::Primary {
            return;
        }
        let journals = self.config.majority_journals;
        let far = |applied: OpTime, durable: OpTime| if journals { durable } else { applied };
        let votes = self.set.0.iter().filter(|seat| seat.votes);
        let mut times: Vec<OpTime> = votes
            .map(|seat| match self.knows(seat.node) {
                Some(peer) => far(peer.applied, peer.durable),
                None => far(self.oplog.last(), self.durable),
            })
            .collect();
        small::sort(&mut times);
        let place = times.len().checked_sub(self.set.write_majority());
        match place.map(|place| times[place]) {
            Some(time) if self.config.broken == Broken::OldTerm => self.committed = self.committed.max(time),
            Some(time) => self.commit(time, false),
            None => {}
        }
    }

    /// Advances the commit point to `to`, if that is safe.
    pub(super) fn commit(&mut self, mut to: OpTime, from_source: bool) {
        // An entry of an earlier term commits only together with one of the primary's own.
        if self.state == State::Primary && to < self.first {
            return;
        }
        if !self.arbiter() && self.oplog.last().term != to.term {
            // An entry from another term may be on a different branch of history, unless it came from the
            // sync source.
            if !from_source && self.config.broken != Broken::AnyBranch {
                return;
            }
            to = to.min(self.oplog.last());
        }
        self.committed = self.committed.max(to);
    }

    /// Advances the majority-committed snapshot to the commit point, as far as the local oplog reaches.
    pub(super) fn stabilize(&mut self) {
        let last = self.oplog.last();
        let reach = if self.committed >= last { last.at } else { self.committed.at.min(last.at) };
        let known = self.committed != OpTime::default() && reach >= self.stable_at;
        if !known || self.arbiter() || matches!(self.state, State::Startup2 | State::Rollback) {
            return;
        }
        for at in self.stable_at + 1..=reach {
            if let Some(entry) = self.oplog.get(at) {
                entry.apply(&mut self.stable);
            }
        }
        (self.stable_at, self.snapshot) = (reach, true);
        if self.told.len() + self.shown.len() > 0 {
            self.told.retain(|at, ()| *at > reach);
            self.shown.retain(|at, ()| *at > reach);
        }
    }
}
