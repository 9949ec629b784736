//! Recovery from restarts and lost messages.
//!
//! The paper leaves retransmission out. As in the authors' BFT library (`Replica::handle(Status*)`), a replica reports
//! its progress in a status message, and the others repeat the messages that it lacks. Here, only a replica that is
//! stuck or has restarted sends one.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::node::JobCounts;
use netsplit_sim::view::Text;

use super::{Replica, Tally, send};
use crate::log::Log;
use crate::member::{Ctx, Timer};
use crate::message::{Pbft, Status};

/// The most requests that a backup forwards again in one status interval.
const MAX_FORWARDS: usize = 32;

/// A position that changes whenever the replica gets further.
#[derive(Clone, Copy, PartialEq, Hash)]
struct Progress {
    view: u64,
    is_changing_view: bool,
    /// The sequence number up to which everything is executed, and is stable or has committed in this view.
    settled: u64,
}

#[derive(Clone, Default, Hash)]
pub(super) struct Recovery {
    /// The progress when the status timer was set, while that timer runs.
    last_progress: Option<Progress>,
    /// Whether a message since the last status has shown that another replica is ahead.
    pub suspects_gap: bool,
    /// Whether the replica has asked for state since the last status.
    pub has_sent_fetch: bool,
}

impl Replica {
    /// Restores the log, and replays its committed requests on top of the checkpoint.
    pub(crate) fn load(&mut self, disk: &Log) {
        self.log = disk.clone();
        (self.store, self.executed) = (disk.snapshot.store.clone(), disk.snapshot.checkpoint.sequence);
        while self.execute_next().is_some() {}
    }

    pub(crate) fn start(&mut self, disk: &Log, ctx: &mut Ctx<'_>) {
        self.load(disk);
        self.announced_view = disk.new_view.clone();
        if disk.is_changing_view {
            self.outbox.push(Pbft::ViewChange(disk.view_change()));
        }
        for slot in disk.slots.values() {
            let Some(proposal) = slot.accepted else { continue };
            self.track(proposal);
            for signer in [self.me, self.quorums.primary(proposal.view)] {
                self.on_vote(signer, proposal.vote(), |tally| &mut tally.prepares, ctx);
            }
            if slot.prepared == slot.accepted {
                self.on_vote(self.me, proposal.vote(), |tally| &mut tally.commits, ctx);
            }
        }
        if ctx.incarnation() > 0 {
            if disk.view == 0 && disk.stable.sequence == 0 && disk.slots.is_empty() {
                ctx.note(|| Text::new("pbft-starts-empty"));
            }
            self.send_status(ctx);
        }
    }

    fn progress(&self) -> Progress {
        let stable = self.log.stable.sequence;
        let in_order =
            self.log.committed_in_view().zip(stable + 1..).take_while(|(actual, next)| actual == next);
        let settled = (stable + in_order.count() as u64).min(self.executed);
        Progress { view: self.log.view, is_changing_view: self.log.is_changing_view, settled }
    }

    fn has_unfinished_work(&self) -> bool {
        self.log.is_changing_view
            || self.recovery.suspects_gap
            || self.is_syncing
            || self.lacks_state()
            || !self.waiting.is_empty()
            || !self.checkpoint_votes.is_empty()
            || self.tallies.keys().next_back().is_some_and(|vote| vote.sequence > self.progress().settled)
    }

    /// Returns whether more than one request's worth of messages is queued. The missing ones may be among them, and a
    /// status among them is out of date, so retransmissions would only prolong the overload.
    fn has_backlog(&self, ctx: &Ctx<'_>) -> bool {
        let JobCounts { waiting: queued, .. } = ctx.load();
        queued > 2 * self.quorums.replicas
    }

    pub(super) fn arm_status_timer(&mut self, ctx: &mut Ctx<'_>) {
        if self.recovery.last_progress.is_none() && self.has_unfinished_work() {
            self.recovery.last_progress = Some(self.progress());
            ctx.set_timer(self.config.status_interval, Timer::Status);
        }
    }

    pub(crate) fn on_status_timer(&mut self, ctx: &mut Ctx<'_>) {
        let last_progress = self.recovery.last_progress.take();
        if last_progress == Some(self.progress()) && self.has_unfinished_work() && !self.has_backlog(ctx) {
            self.send_status(ctx);
        }
        // A client may have given up, and the primary must not be blamed for a request that it never got.
        if !self.log.is_changing_view && !self.is_primary() {
            for waiting in self.waiting.iter().filter(|waiting| !waiting.is_assigned).take(MAX_FORWARDS) {
                send(self.primary(), Pbft::Forward(waiting.command), ctx);
            }
        }
    }

    pub(super) fn send_status(&mut self, ctx: &mut Ctx<'_>) {
        (self.recovery.suspects_gap, self.recovery.has_sent_fetch) = (false, false);
        let Log { view, is_changing_view, stable, .. } = self.log;
        let (snapshot, committed) =
            (self.log.snapshot.checkpoint.sequence, self.log.committed_in_view().collect());
        let status = Status { view, is_changing_view, stable, snapshot, committed };
        self.send_to_others(Pbft::Status(Arc::new(status)), ctx);
    }

    pub(super) fn on_status(&mut self, from: NodeId, status: &Status, ctx: &mut Ctx<'_>) {
        if status.stable.sequence <= self.executed {
            self.stabilize(status.stable, ctx);
        }
        // A replica that asks for a new view on its own is not really ahead.
        let is_known_request = status.is_changing_view && self.knows_request_for_view(from, status.view);
        self.recovery.suspects_gap |= status.view > self.log.view && !is_known_request;
        self.repeat_checkpoints(from, status, ctx);
        self.repeat_view_change(from, status, ctx);
        if !status.is_changing_view && !self.has_backlog(ctx) {
            self.repeat_votes(from, status, ctx);
        }
    }

    fn repeat_checkpoints(&self, to: NodeId, status: &Status, ctx: &mut Ctx<'_>) {
        if self.log.snapshot.checkpoint.sequence > status.snapshot {
            send(to, Pbft::StableCheckpoint(self.log.snapshot.checkpoint), ctx);
        }
        for (checkpoint, signers) in self.checkpoint_votes.iter() {
            if signers.contains(self.me) && checkpoint.sequence > status.stable.sequence {
                send(to, Pbft::Checkpoint(*checkpoint), ctx);
            }
        }
    }

    fn repeat_view_change(&self, to: NodeId, status: &Status, ctx: &mut Ctx<'_>) {
        let next_view = status.view + u64::from(!status.is_changing_view);
        if let Some(new_view) = self.announced_view.as_ref().filter(|it| it.view >= next_view) {
            send(to, Pbft::NewView(Arc::clone(new_view)), ctx);
        }
        if self.log.is_changing_view
            && let Some(change) = self.view_changes.get(&self.me.0).filter(|it| it.view >= next_view)
        {
            send(to, Pbft::ViewChange(Arc::clone(change)), ctx);
        }
    }

    /// Repeats this replica's own messages about the sequence numbers that the other has not committed.
    fn repeat_votes(&self, to: NodeId, status: &Status, ctx: &mut Ctx<'_>) {
        let is_proposer = self.quorums.primary(status.view) == self.me;
        for (sequence, slot) in self.log.slots.range_from(&(status.stable.sequence + 1)) {
            let Some(proposal) = slot.accepted.filter(|proposal| proposal.view == status.view) else {
                continue;
            };
            if status.committed.binary_search(sequence).is_ok() {
                continue;
            }
            let Tally { prepares, commits } = self.tally(&proposal);
            if prepares.contains(self.me) {
                let message =
                    if is_proposer { Pbft::PrePrepare(proposal) } else { Pbft::Prepare(proposal.vote()) };
                send(to, message, ctx);
            }
            if commits.contains(self.me) {
                send(to, Pbft::Commit(proposal.vote()), ctx);
            }
        }
    }
}
