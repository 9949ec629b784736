//! The follower's side of Zab.
//!
//! This covers phases 1 to 3 of Junqueira, Reed and Serafini 2011, with the messages of Follower.java and
//! Learner.java. A follower rejects an epoch older than one it has accepted, synchronizes its history with
//! the leader's, and acknowledges NEWLEADER and each proposal once they are on disk.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::disk::{Effect, Write};
use super::message::{Role, Zab, Zk, counter, epoch, epoch_start};
use super::params::PlantedBug;
use super::server::{Server, Timer, ZkCtx};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::Envelope;

/// How many times a follower retries connecting to a newly elected leader.
const MAX_CONNECT_RETRIES: u32 = 5;

/// The state of a follower's connection to its leader.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Following {
    pub leader: NodeId,
    pub connection: u64,
    messages_sent: u32,
    messages_received: u32,
    connect_retries: u32,
    has_leader_info: bool,
    pub started_at: Nanos,
    pub last_heard: Nanos,
}

impl Server {
    pub(super) fn follow(&mut self, leader: NodeId, ctx: &mut ZkCtx<'_>) {
        self.role = Role::Following;
        self.following = Following { leader, started_at: ctx.elapsed(), ..Following::default() };
        ctx.note(|| Text::new("zk-follows").with("leader", leader));
        self.connect(ctx);
    }

    pub(super) fn connect(&mut self, ctx: &mut ZkCtx<'_>) {
        self.connection_count += 1;
        let following = &mut self.following;
        following.connection = u64::from(ctx.incarnation()) << 32 | self.connection_count;
        (following.messages_sent, following.messages_received) = (0, 0);
        following.last_heard = ctx.elapsed();
        self.send_to_leader(Zab::FollowerInfo(self.accepted_epoch), ctx);
    }

    pub(super) fn send_to_leader(&mut self, message: Zab, ctx: &mut ZkCtx<'_>) {
        let following = &mut self.following;
        let message = Zk::Zab(following.connection, following.messages_sent, message);
        following.messages_sent += 1;
        ctx.send(following.leader, Envelope::Server(message));
    }

    /// Handles a lost connection to the leader. Retries if the leader has not replied yet, and otherwise
    /// starts an election.
    pub(super) fn handle_leader_disconnect(&mut self, ctx: &mut ZkCtx<'_>) {
        let following = &mut self.following;
        if !following.has_leader_info && following.connect_retries < MAX_CONNECT_RETRIES {
            following.connect_retries += 1;
            // leaderConnectDelayDuringRetryMs: 100 ms at the default tick of 2,000 ms.
            ctx.set_timer(self.config.tick / 20, Timer::Connect(self.timer_epoch));
        } else {
            let leader = following.leader;
            ctx.note(|| Text::new("zk-lost-leader").with("leader", leader));
            self.start_looking(ctx);
        }
    }

    pub(super) fn follower_tick(&mut self, ctx: &mut ZkCtx<'_>) {
        let now = ctx.elapsed();
        let (start, limit) = if self.serving {
            (self.following.last_heard, self.config.sync_limit)
        } else {
            (self.following.started_at, self.config.init_limit)
        };
        if now.saturating_sub(start) >= limit * self.config.tick {
            let leader = self.following.leader;
            ctx.note(|| Text::new("zk-leader-silent").with("leader", leader));
            self.start_looking(ctx);
        }
    }

    pub(super) fn handle_leader_message(
        &mut self,
        from: NodeId,
        connection: u64,
        sequence: u32,
        message: Zab,
        ctx: &mut ZkCtx<'_>,
    ) {
        let following = &mut self.following;
        if self.role != Role::Following || following.leader != from || following.connection != connection {
            return;
        }
        if sequence != following.messages_received {
            // A gap in the sequence numbers means that the connection broke.
            self.handle_leader_disconnect(ctx);
            return;
        }
        following.messages_received += 1;
        following.last_heard = ctx.elapsed();
        match message {
            Zab::LeaderInfo(epoch) => self.handle_leader_info(epoch, ctx),
            Zab::Diff(txns) => {
                let keep = self.log.len();
                self.log.extend(&txns);
                self.save_log(keep, txns, ctx);
            }
            Zab::Trunc(zxid) => self.truncate(zxid, ctx),
            Zab::Snap(tree) => {
                self.snapshots += 1;
                self.remember_log(ctx.elapsed());
                let zxid = tree.zxid;
                ctx.note(|| Text::new("zk-snapshot").with("count", counter(zxid)).with("epoch", epoch(zxid)));
                self.truncated += (self.log.len() - self.count_up_to(zxid)) as u64;
                self.tree = (*tree).clone();
                self.commit = zxid;
                self.snapshot = Arc::clone(&tree);
                self.log = Chunked::default();
                self.save(Write::Snapshot(tree, Arc::new([])), ctx);
            }
            Zab::NewLeader(epoch) => {
                if epoch != self.accepted_epoch {
                    self.start_looking(ctx);
                    return;
                }
                self.current_epoch = epoch;
                self.save_epochs(ctx);
                self.when_durable(Effect::Ack { connection, zxid: epoch_start(epoch) }, ctx);
            }
            Zab::UpToDate(zxid) => {
                self.commit = self.commit.max(zxid);
                self.apply_committed(ctx);
                self.serving = true;
                ctx.note(|| Text::new("zk-in-sync").with("leader", from));
            }
            Zab::Proposal(txn) => {
                let keep = self.log.len();
                self.log.push(txn);
                self.save_log(keep, Arc::new([txn]), ctx);
                self.when_durable(Effect::Ack { connection, zxid: txn.zxid }, ctx);
            }
            Zab::Commit(zxid) => {
                self.commit = self.commit.max(zxid);
                self.apply_committed(ctx);
            }
            Zab::Ping(_) => {
                let touched = self.clients.take_active_sessions();
                self.send_to_leader(Zab::Ping(touched), ctx);
            }
            Zab::Sync(client, number) => self.mark_ready(client, number, 0, ctx),
            Zab::SessionMoved(client, number) => self.handle_session_moved(client, number, ctx),
            Zab::Revalidate(client, session, Some(valid)) => {
                self.handle_revalidation(client, session, valid, ctx)
            }
            _ => {}
        }
    }

    /// Handles LEADERINFO, and rejects an epoch below the accepted one. As in Learner.java, a server that
    /// accepted the epoch of a failed prospective leader cannot rejoin until the rest of the ensemble holds
    /// another election.
    fn handle_leader_info(&mut self, epoch: u64, ctx: &mut ZkCtx<'_>) {
        self.following.has_leader_info = true;
        let is_new_epoch = epoch > self.accepted_epoch;
        if epoch < self.accepted_epoch && self.config.broken != PlantedBug::IgnoresEpochs {
            let accepted = self.accepted_epoch;
            ctx.note(|| Text::new("zk-refuses-epoch").with("epoch", epoch).with("accepted", accepted));
            self.start_looking(ctx);
            return;
        }
        let counts_toward_quorum = is_new_epoch || self.config.broken == PlantedBug::IgnoresEpochs;
        if self.accepted_epoch != epoch {
            self.accepted_epoch = epoch;
            self.save_epochs(ctx);
        }
        let connection = self.following.connection;
        self.when_durable(Effect::AckEpoch { connection, counts: counts_toward_quorum }, ctx);
    }

    /// Handles TRUNC by discarding the transactions after `zxid`, which the leader does not have.
    fn truncate(&mut self, zxid: u64, ctx: &mut ZkCtx<'_>) {
        let keep = self.count_up_to(zxid);
        let discarded = (self.log.len() - keep) as u64;
        self.truncated += discarded;
        let leader = self.following.leader;
        ctx.notable(|| Text::new("zk-truncates").with("count", discarded).with("leader", leader));
        self.remember_log(ctx.elapsed());
        self.log.truncate(keep);
        self.save_log(keep, Arc::new([]), ctx);
    }
}
