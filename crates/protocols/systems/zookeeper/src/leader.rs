//! The leader's state, its handling of follower messages, and its timeouts.
//!
//! Zab's phases (Junqueira, Reed and Serafini 2011) are in two other modules: `recovery` has discovery and
//! synchronization, and `broadcast` has the third phase.
//!
//! A "learner" is ZooKeeper's name for a follower as its leader sees it.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::learner::Learner;
use super::message::{Role, Zab, Zk, epoch_start};
use super::server::{Server, ZkCtx};
use netsplit_parts::host::Envelope;

/// The Zab phase that a leader is in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Phase {
    /// Choosing a new epoch.
    #[default]
    Discovery,
    /// Bringing the followers up to date.
    Synchronization,
    /// Proposing client writes.
    Broadcast,
}

/// A client's `sync` request, which is answered once `zxid` is committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingSync {
    pub zxid: u64,
    /// The server that the client is connected to.
    pub server: NodeId,
    pub client: NodeId,
    pub number: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Leading {
    pub phase: Phase,
    /// The leader's epoch, or 0 before it is chosen.
    pub epoch: u64,
    pub announced: bool,
    pub learners: Map<u32, Learner>,
    /// Whether the leader has synced the new epoch to disk as its current epoch.
    pub has_synced_epoch: bool,
    /// The zxid of the last proposal on the leader's own disk.
    pub durable_zxid: u64,
    pub started_at: Nanos,
    half_ticks: u64,
    /// `sync` requests that are waiting for earlier proposals to commit.
    pub pending_syncs: Vec<PendingSync>,
    pub session_deadlines: Map<u64, Nanos>,
    /// The server that owns each session (setOwner in SessionTrackerImpl.java).
    pub session_owners: Map<u64, NodeId>,
    /// The server that forwarded the latest request of each client without a session.
    pub last_forwarder: Map<u32, NodeId>,
    /// Whether the leader has not heard from a quorum recently.
    pub in_doubt: bool,
}

impl Server {
    pub(super) fn lead(&mut self, ctx: &mut ZkCtx<'_>) {
        self.role = Role::Leading;
        self.leading = Leading { started_at: ctx.elapsed(), ..Leading::default() };
        let votes = self.majority() as u64;
        ctx.note(|| Text::new("zk-elected").with("votes", votes));
        self.discover(ctx);
    }

    pub(super) fn send_to_learner(&mut self, to: u32, message: Zab, ctx: &mut ZkCtx<'_>) {
        if let Some(learner) = self.leading.learners.get_mut(&to) {
            let message = Zk::Zab(learner.connection, learner.messages_sent, message);
            learner.messages_sent += 1;
            ctx.send(NodeId(to), Envelope::Server(message));
        }
    }

    /// Returns the followers that satisfy `predicate`.
    pub(super) fn learners(&self, predicate: fn(&Learner) -> bool) -> Vec<u32> {
        let learners = self.leading.learners.iter();
        learners.filter(|(_, learner)| predicate(learner)).map(|(to, _)| *to).collect()
    }

    pub(super) fn send_to_learners(
        &mut self,
        message: &Zab,
        predicate: fn(&Learner) -> bool,
        ctx: &mut ZkCtx<'_>,
    ) {
        for to in self.learners(predicate) {
            self.send_to_learner(to, message.clone(), ctx);
        }
    }

    pub(super) fn drop_learner(&mut self, peer: NodeId, ctx: &mut ZkCtx<'_>) {
        if let Some(learner) = self.leading.learners.remove(&peer.0) {
            ctx.send(peer, Envelope::Server(Zk::Close(learner.connection)));
        }
    }

    pub(super) fn handle_learner_message(
        &mut self,
        from: NodeId,
        connection: u64,
        sequence: u32,
        message: Zab,
        ctx: &mut ZkCtx<'_>,
    ) {
        if self.role != Role::Leading {
            // Only a leader accepts follower connections.
            ctx.send(from, Envelope::Server(Zk::Close(connection)));
            return;
        }
        let now = ctx.elapsed();
        if let Zab::FollowerInfo(accepted_epoch) = message {
            let learner = Learner {
                connection,
                messages_received: 1,
                accepted_epoch,
                last_heard: now,
                connected_at: now,
                ..Learner::default()
            };
            self.leading.learners.insert(from.0, learner);
            if self.leading.announced {
                self.send_to_learner(from.0, Zab::LeaderInfo(self.leading.epoch), ctx);
            } else {
                self.discover(ctx);
            }
            return;
        }
        let Some(learner) =
            self.leading.learners.get_mut(&from.0).filter(|learner| learner.connection == connection)
        else {
            return;
        };
        if learner.messages_received != sequence {
            self.drop_learner(from, ctx);
            return;
        }
        learner.messages_received += 1;
        learner.last_heard = now;
        match message {
            Zab::AckEpoch(current, zxid, counts) => {
                (learner.history, learner.counts_toward_quorum) = (Some((current, zxid)), counts);
                self.handle_ack_epoch(from, (current, zxid), ctx);
            }
            Zab::Ack(zxid) => {
                learner.record_ack(zxid);
                if zxid == epoch_start(self.leading.epoch) {
                    learner.synced = true;
                    if self.leading.phase == Phase::Broadcast {
                        self.send_to_learner(from.0, Zab::UpToDate(self.commit), ctx);
                    }
                    self.establish(ctx);
                }
                self.commit_acknowledged(ctx);
            }
            Zab::Ping(sessions) => sessions.iter().for_each(|session| self.touch_session(*session, now)),
            Zab::Request(client, number, change) => self.propose(from, client, number, change, ctx),
            Zab::Sync(client, number) => self.handle_sync(from, client, number, ctx),
            Zab::Revalidate(client, session, None) => {
                let valid = self.revalidate(from, session, now);
                self.send_to_learner(from.0, Zab::Revalidate(client, session, Some(valid)), ctx);
            }
            _ => {}
        }
    }

    pub(super) fn leader_tick(&mut self, ctx: &mut ZkCtx<'_>) {
        let (now, tick) = (ctx.elapsed(), self.config.tick);
        self.leading.half_ticks += 1;
        let (init_limit, sync_limit) = (self.config.init_limit * tick, self.config.sync_limit * tick);
        for peer in self.learners(|_| true) {
            let learner = self.leading.learners.get(&peer);
            if learner.is_some_and(|learner| learner.has_timed_out(now, init_limit, sync_limit)) {
                ctx.note(|| Text::new("zk-drops-follower").with("follower", NodeId(peer)));
                self.drop_learner(NodeId(peer), ctx);
            }
        }
        let majority = self.majority();
        let leading = &mut self.leading;
        if leading.phase != Phase::Broadcast {
            if now.saturating_sub(leading.started_at) >= self.config.init_limit * tick {
                ctx.note(|| Text::new("zk-no-followers"));
                self.start_looking(ctx);
            }
            return;
        }
        // A follower that missed the last two pings counts as unresponsive well before syncLimit disconnects
        // it.
        let is_responsive =
            |learner: &&Learner| learner.synced && now.saturating_sub(learner.last_heard) <= tick + tick / 2;
        leading.in_doubt = leading.learners.values().filter(is_responsive).count() + 1 < majority;
        let synced = leading.learners.values().filter(|learner| learner.synced).count();
        if leading.half_ticks.is_multiple_of(2) && synced + 1 < majority {
            ctx.note(|| Text::new("zk-no-quorum").with("count", synced as u64));
            self.start_looking(ctx);
            return;
        }
        let local_sessions = self.clients.take_active_sessions();
        local_sessions.iter().for_each(|session| self.touch_session(*session, now));
        self.expire_sessions(now, ctx);
        self.send_to_learners(&Zab::Ping(Arc::new([])), |_| true, ctx);
    }
}
