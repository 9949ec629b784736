//! The Raft loop, which sends messages, saves the log and counts ticks on a single thread.
//!
//! As in `raftNode.start` (`server/etcdserver/raft.go`), the loop takes Raft's pending output. A leader sends
//! it and then saves, while other members save first. Input that arrived meanwhile is then processed as one
//! batch. While a save is stalled, nothing is sent and no ticks count, so a leader with a stalled disk does
//! not notice that its followers have elected a new one (etcd issues 13527 and 15247). Serializable reads,
//! watches and lease timers do not need Raft and keep working.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use super::params::PlantedBug;
use super::serve::Confirmation;
use super::server::{EtcdCtx, Server, with_raft_ctx};
use super::store::Kind;
use crate::raft::{self, Command, Raft};

/// An input to the Raft loop.
#[derive(Clone, Debug)]
pub(super) enum Input {
    /// A Raft message from a peer.
    Message(NodeId, Raft),
    /// A local or forwarded proposal.
    Propose(Command),
    /// A request to confirm leadership.
    Confirm(Confirmation),
    /// A request for a read index for this member's reads.
    ReadIndex,
    /// A request to transfer leadership.
    Transfer,
}

/// The input that queues up while the loop is saving.
#[derive(Clone, Debug, Default)]
pub(super) struct RaftLoop {
    queued_input: Vec<Input>,
    /// When the current save began (local elapsed time, ns).
    save_started: Option<Nanos>,
    /// Whether a Raft timer fired during the save.
    timer_fired: bool,
}

impl Server {
    /// Processes an input now, or queues it until the current save finishes.
    pub(super) fn submit(&mut self, input: Input, ctx: &mut EtcdCtx<'_>) {
        if self.replica.is_syncing() {
            self.raft_loop.queued_input.push(input);
        } else {
            self.process_input(input, ctx);
        }
    }

    fn process_input(&mut self, input: Input, ctx: &mut EtcdCtx<'_>) {
        match input {
            Input::Message(from, message) => {
                with_raft_ctx(ctx, |ctx| self.replica.receive(from, message, ctx))
            }
            // Drop a former leader's revocation, because only the new leader can tell whether the lease has
            // expired.
            Input::Propose(command)
                if Kind::of(&command) == Kind::Expire
                    && !self.is_leader()
                    && self.config.broken != PlantedBug::RevokesForwarded => {}
            Input::Propose(command) => self.step(command, ctx),
            Input::Confirm(confirmation) => self.start_confirmation_round(confirmation, ctx),
            Input::ReadIndex => self.request_read_index(ctx),
            Input::Transfer => {
                with_raft_ctx(ctx, |ctx| self.replica.transfer_leadership(ctx));
            }
        }
    }

    /// Requests a leadership transfer, and returns false if there is no other member. Like any other input,
    /// it waits while the loop is saving (`EtcdServer.MoveLeader`).
    pub(super) fn request_transfer(&mut self, ctx: &mut EtcdCtx<'_>) -> bool {
        let has_peers = !self.replica.peers().is_empty();
        if has_peers {
            self.submit(Input::Transfer, ctx);
        }
        has_peers
    }

    pub(super) fn handle_raft_timer(&mut self, timer: raft::Timer, ctx: &mut EtcdCtx<'_>) {
        if self.replica.is_syncing() {
            self.raft_loop.timer_fired = true;
        } else {
            with_raft_ctx(ctx, |ctx| self.replica.timer(timer, ctx));
        }
    }

    /// Notes when a save begins.
    pub(super) fn note_save(&mut self, ctx: &EtcdCtx<'_>) {
        if !self.replica.is_syncing() {
            self.raft_loop.save_started = None;
        } else if self.raft_loop.save_started.is_none() {
            self.raft_loop.save_started = Some(ctx.elapsed());
        }
    }

    /// Handles a completed sync. The loop resumes after the latest one.
    pub(super) fn handle_synced(&mut self, ticket: u64, ctx: &mut EtcdCtx<'_>) {
        if !self.replica.is_latest_sync(ticket) {
            return;
        }
        let save_duration =
            self.raft_loop.save_started.take().map_or(0, |since| ctx.elapsed().saturating_sub(since));
        // The ticker buffers one tick and drops the rest.
        let lost = save_duration.saturating_sub(self.config.heartbeat);
        let fired = std::mem::take(&mut self.raft_loop.timer_fired);
        with_raft_ctx(ctx, |ctx| {
            self.replica.resume(lost, fired, ctx);
            self.replica.synced(ticket, ctx);
            self.replica.begin_batch();
        });
        for input in std::mem::take(&mut self.raft_loop.queued_input) {
            self.process_input(input, ctx);
        }
        with_raft_ctx(ctx, |ctx| self.replica.finish_batch(ctx));
    }
}
