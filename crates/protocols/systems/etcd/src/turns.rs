//! One loop sends, saves and ticks.
//!
//! etcd's `server/etcdserver/raft.go`, `raftNode.start`: the loop takes what Raft has ready; a leader sends it and then saves,
//! anybody else saves and then sends; then it is the turn of what came meanwhile, all of it together. While a save hangs
//! nothing more is sent and no tick counts, so a leader with a stalled disk does not notice that its followers elect another
//! one, and goes on believing that it leads (etcd's issues 13527 and 15247). What needs no Raft goes on: serializable reads,
//! watches, the clocks of leases.

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;

use super::params::Broken;
use super::serve::Asking;
use super::server::{EtcdCtx, Server, within};
use super::store::Kind;
use netsplit_parts::raft::{self, Command, Raft};

/// What is for the loop.
#[derive(Clone, Debug)]
pub(super) enum Input {
    /// A message of the log's own.
    Message(NodeId, Raft),
    /// A proposal, of this member or handed to it.
    Propose(Command),
    /// A leader is to confirm that it leads.
    Confirm(Asking),
    /// This member's reads need an index.
    Question,
    /// Somebody wants another leader.
    Transfer,
}

/// What waits while the loop saves.
#[derive(Clone, Debug, Default)]
pub(super) struct Turns {
    waiting: Vec<Input>,
    /// Since when it saves (ns of `elapsed`).
    since: Option<Nanos>,
    /// A timer fired meanwhile.
    fired: bool,
}

impl Server {
    /// The loop takes it now, or when it has saved.
    pub(super) fn hand(&mut self, input: Input, ctx: &mut EtcdCtx<'_>) {
        if self.replica.is_syncing() {
            self.turns.waiting.push(input);
        } else {
            self.take(input, ctx);
        }
    }

    fn take(&mut self, input: Input, ctx: &mut EtcdCtx<'_>) {
        match input {
            Input::Message(from, message) => within(ctx, |ctx| self.replica.receive(from, message, ctx)),
            // What a leader wanted to revoke is its successor's to judge.
            Input::Propose(command)
                if Kind::of(&command) == Kind::Expire
                    && !self.leads()
                    && self.config.broken != Broken::RevokesForwarded => {}
            Input::Propose(command) => self.step(command, ctx),
            Input::Confirm(asking) => self.ask_round(asking, ctx),
            Input::Question => self.ask_index(ctx),
            Input::Transfer => {
                within(ctx, |ctx| self.replica.transfer_leadership(ctx));
            }
        }
    }

    /// Somebody wants another leader; false where there is nobody else. To the loop that is a message like others
    /// (`EtcdServer.MoveLeader`): it waits while the loop saves.
    pub(super) fn hand_over(&mut self, ctx: &mut EtcdCtx<'_>) -> bool {
        let others = !self.replica.peers().is_empty();
        if others {
            self.hand(Input::Transfer, ctx);
        }
        others
    }

    pub(super) fn log_timer(&mut self, timer: raft::Timer, ctx: &mut EtcdCtx<'_>) {
        if self.replica.is_syncing() {
            self.turns.fired = true;
        } else {
            within(ctx, |ctx| self.replica.timer(timer, ctx));
        }
    }

    /// Notes when a save begins.
    pub(super) fn note_save(&mut self, ctx: &EtcdCtx<'_>) {
        if !self.replica.is_syncing() {
            self.turns.since = None;
        } else if self.turns.since.is_none() {
            self.turns.since = Some(ctx.elapsed());
        }
    }

    /// A sync is done; with the last one the loop goes on.
    pub(super) fn saved(&mut self, ticket: u64, ctx: &mut EtcdCtx<'_>) {
        if !self.replica.is_latest_sync(ticket) {
            return;
        }
        let took = self.turns.since.take().map_or(0, |since| ctx.elapsed().saturating_sub(since));
        // The ticker keeps one tick, and drops the others.
        let lost = took.saturating_sub(self.config.heartbeat);
        let fired = std::mem::take(&mut self.turns.fired);
        within(ctx, |ctx| {
            self.replica.resume(lost, fired, ctx);
            self.replica.synced(ticket, ctx);
            self.replica.begin_batch();
        });
        for input in std::mem::take(&mut self.turns.waiting) {
            self.take(input, ctx);
        }
        within(ctx, |ctx| self.replica.finish_batch(ctx));
    }
}
