//! Traffic between neighbors: writes and snapshots go down the chain, and acknowledgments come back up.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::Text;

use super::message::{Chain, Resume};
use super::server::Server;
use super::state::{State, Update, Write};
use super::{Member, PlantedBug};
use netsplit_parts::client::Answer;
use netsplit_parts::host::Envelope;

/// A write that the tail has not acknowledged yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingWrite {
    pub update: Update,
    pub previous_value: Option<u64>,
    /// Digest of all writes up to and including this one.
    pub history: u64,
}

/// The state of a server's links to its neighbors in the current epoch.
#[derive(Clone, Debug, Default)]
pub(super) struct Link {
    /// Whether this server has reported its position to its predecessor.
    pub has_reported_position: bool,
    /// The next write to send to the successor, once the successor has reported its position.
    pub next: Option<u64>,
    /// A snapshot to send first, if the successor has no state or is too far behind.
    pub snapshot: Option<Arc<State>>,
    /// A position report that arrived before this server learned of its epoch.
    pub early_report: Option<(NodeId, Resume)>,
}

impl Server {
    /// Reports this server's position to its predecessor.
    pub(super) fn report_position(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.link.has_reported_position = true;
        if let Some(predecessor) = self.predecessor() {
            let last = self.state.as_ref().map(|state| state.last);
            let resume =
                Resume { epoch: self.plan.epoch, last, clean: if self.can_read { self.clean } else { 0 } };
            ctx.send(predecessor, Envelope::Server(Chain::Resume(resume)));
        }
    }

    /// Handles the successor's position report by resending the missing writes or sending a snapshot.
    pub(super) fn handle_resume(&mut self, from: NodeId, resume: Resume, ctx: &mut Ctx<'_, Member>) {
        if resume.epoch > self.plan.epoch {
            self.link.early_report = Some((from, resume));
        }
        let Some(state) = &self.state else { return };
        if resume.epoch != self.plan.epoch || self.successor() != Some(from) {
            return;
        }
        self.link.snapshot = None;
        self.link.next = Some(match resume.last {
            Some(_) if self.config.broken == PlantedBug::NoResend => state.last + 1,
            Some(last) if last >= self.clean => {
                let missing = state.last.saturating_sub(last);
                if missing > 0 {
                    ctx.notable(|| Text::new("chain-resends").with("count", missing).with("node", from));
                }
                last + 1
            }
            _ => {
                ctx.notable(|| Text::new("chain-copies").with("node", from));
                self.link.snapshot = Some(Arc::new(state.clone()));
                self.snapshot_last_write = state.last;
                state.last + 1
            }
        });
        self.acked = self.acked.max(resume.clean);
        self.advance(ctx);
    }

    /// Installs a snapshot from the predecessor.
    pub(super) fn install_snapshot(&mut self, state: &Arc<State>, ctx: &mut Ctx<'_, Member>) {
        self.sent.clear();
        self.state_epoch = self.plan.epoch;
        self.clean = state.last;
        self.durable = 0;
        self.has_full_state = false;
        self.can_read = false;
        self.state = Some((**state).clone());
        self.disk.write(Write::Snapshot(Arc::clone(state)), ctx);
        self.advance_when_durable(state.last, ctx);
    }

    /// Continues once the writes up to `number` are durable.
    pub(super) fn advance_when_durable(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(synced) = self.disk.when_durable((self.state_epoch, number), ctx) {
            self.mark_durable(synced);
            self.advance(ctx);
        }
    }

    pub(super) fn mark_durable(&mut self, (state_epoch, number): (u64, u64)) {
        // Ignore syncs that were started for a state that has since been dropped or replaced.
        if self.state.is_some() && state_epoch == self.state_epoch {
            (self.has_full_state, self.durable) = (true, self.durable.max(number));
        }
    }

    /// Commits the writes that the tail has, and forwards the writes that are durable here.
    pub(super) fn advance(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.has_full_state || self.position().is_none() {
            return;
        }
        self.commit(if self.is_tail() { self.durable } else { self.acked }, ctx);
        let (Some(successor), Some(next)) = (self.successor(), self.link.next) else { return };
        let epoch = self.plan.epoch;
        if let Some(snapshot) = self.link.snapshot.take_if(|snapshot| snapshot.last <= self.durable) {
            ctx.send(successor, Envelope::Server(Chain::Copy(epoch, snapshot)));
        }
        if self.link.snapshot.is_none() {
            let from = self.sent.partition_point(|sent| sent.update.number < next);
            for sent in self.sent.range(from..).take_while(|sent| sent.update.number <= self.durable) {
                ctx.send(successor, Envelope::Server(Chain::Update(epoch, sent.update)));
            }
            self.link.next = Some(next.max(self.durable + 1));
        }
    }

    /// Commits the writes up to `number`: removes them from `sent` and acknowledges them to the predecessor.
    fn commit(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let is_tail = self.is_tail();
        let becomes_ready = !self.can_read && number >= self.clean;
        let mut should_ack = becomes_ready;
        while let Some(sent) = self.sent.pop_front_if(|sent| sent.update.number <= number) {
            should_ack = true;
            self.clean = sent.update.number;
            self.committed = (self.clean, sent.history);
            if is_tail || self.clean <= self.snapshot_last_write {
                sent.update.request.reply(Answer::Ok(None), ctx);
            }
        }
        if should_ack && let Some(predecessor) = self.predecessor() {
            ctx.send(predecessor, Envelope::Server(Chain::Ack(self.plan.epoch, number)));
        }
        if becomes_ready {
            self.can_read = true;
            self.retry_waiting_reads(0, ctx);
        }
    }
}
