//! Replication progress: positions flow up to the primary (`SyncSourceFeedback`, `Reporter`), and the commit
//! point flows down.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::small;

use super::deadline::Deadline;
use super::message::{Mongo, Position, State};
use super::oplog::OpTime;
use super::params::PlantedBug;
use super::server::{Server, ServerCtx, Timer};

/// Reports this member's position to its sync source, with one message in flight at a time.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reporter {
    pub(super) number: u32,
    is_in_flight: bool,
    has_queued_report: bool,
    keepalive: Deadline,
}

impl Reporter {
    /// Stops reporting, and ignores the reply to any report in flight.
    pub(crate) fn stop(&mut self) {
        self.number += 1;
        (self.is_in_flight, self.has_queued_report) = (false, false);
        self.keepalive.clear();
    }
}

impl Server {
    /// Sends a position update to the sync source, or queues one if another is in flight.
    pub(super) fn report_position(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(source) = self.fetcher.source else { return };
        if !matches!(self.state, State::Secondary | State::Recovering) {
            return;
        }
        if self.reporter.is_in_flight {
            self.reporter.has_queued_report = true;
            return;
        }
        let own_position: Position = (self.id, self.oplog.last(), self.durable);
        let others = self.live_peers().map(|peer| (peer.node, peer.applied, peer.durable));
        let positions: Arc<[Position]> = others.chain([own_position]).collect();
        self.reporter.number += 1;
        self.reporter.is_in_flight = true;
        Self::send(source, Mongo::UpdatePosition(self.reporter.number, self.term, positions), ctx);
    }

    pub(super) fn handle_position_ack(&mut self, number: u32, ctx: &mut ServerCtx<'_>) {
        if !self.reporter.is_in_flight || self.reporter.number != number {
            return;
        }
        self.reporter.is_in_flight = false;
        if self.reporter.has_queued_report {
            self.reporter.has_queued_report = false;
            self.report_position(ctx);
        } else {
            let due = ctx.elapsed() + self.config.election / 2;
            self.reporter.keepalive.set(due, Timer::ReportPosition, ctx);
        }
    }

    pub(super) fn report_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.reporter.keepalive.fired(Timer::ReportPosition, ctx) && !self.reporter.is_in_flight {
            self.report_position(ctx);
        }
    }

    /// Handles a position update from a member that syncs from this one.
    pub(super) fn handle_position_update(
        &mut self,
        from: NodeId,
        number: u32,
        term: u64,
        positions: &[Position],
        ctx: &mut ServerCtx<'_>,
    ) {
        self.update_term(term, ctx);
        let (own_id, mut has_advanced) = (self.id, false);
        for position in positions.iter().filter(|(node, ..)| *node != own_id) {
            has_advanced |= self.update_position(*position, ctx);
        }
        Self::send(from, Mongo::UpdatePositionResponse(number), ctx);
        if has_advanced {
            self.update_commit_point();
            self.report_position(ctx);
        }
    }

    /// On the primary, advances the commit point to the last entry that a majority has.
    pub(super) fn update_commit_point(&mut self) {
        if self.state != State::Primary {
            return;
        }
        let journals = self.config.majority_journals;
        let progress_of = |applied: OpTime, durable: OpTime| if journals { durable } else { applied };
        let voters = self.set.0.iter().filter(|member| member.votes);
        let mut optimes: Vec<OpTime> = voters
            .map(|member| match self.peer(member.node) {
                Some(peer) => progress_of(peer.applied, peer.durable),
                None => progress_of(self.oplog.last(), self.durable),
            })
            .collect();
        small::sort(&mut optimes);
        let majority_index = optimes.len().checked_sub(self.set.write_majority());
        match majority_index.map(|majority_index| optimes[majority_index]) {
            Some(time) if self.config.broken == PlantedBug::CommitsOldTermEntry => {
                self.committed = self.committed.max(time)
            }
            Some(time) => self.advance_commit_point(time, false),
            None => {}
        }
    }

    /// Advances the commit point to `to`, if that is safe.
    pub(super) fn advance_commit_point(&mut self, mut to: OpTime, from_source: bool) {
        // An entry of an earlier term commits only together with one of the primary's own.
        if self.state == State::Primary && to < self.first_optime_of_term {
            return;
        }
        if !self.arbiter() && self.oplog.last().term != to.term {
            // An entry from another term may be on a different branch of history, unless it came from the
            // sync source.
            if !from_source && self.config.broken != PlantedBug::AcceptsDivergedCommitPoint {
                return;
            }
            to = to.min(self.oplog.last());
        }
        self.committed = self.committed.max(to);
    }

    /// Advances the majority-committed snapshot to the commit point, as far as the local oplog reaches.
    pub(super) fn advance_stable_snapshot(&mut self) {
        let last = self.oplog.last();
        let target = if self.committed >= last { last.at } else { self.committed.at.min(last.at) };
        let can_advance = self.committed != OpTime::default() && target >= self.stable_at;
        if !can_advance || self.arbiter() || matches!(self.state, State::Startup2 | State::Rollback) {
            return;
        }
        for at in self.stable_at + 1..=target {
            if let Some(entry) = self.oplog.get(at) {
                entry.apply(&mut self.stable);
            }
        }
        (self.stable_at, self.has_stable_snapshot) = (target, true);
        if self.acked_uncommitted.len() + self.read_uncommitted.len() > 0 {
            self.acked_uncommitted.retain(|at, ()| *at > target);
            self.read_uncommitted.retain(|at, ()| *at > target);
        }
    }
}
