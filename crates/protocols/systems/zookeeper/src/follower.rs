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
use super::message::{Role, Zab, Zk, counter, epoch};
use super::params::Broken;
use super::server::{Server, Timer, ZkCtx};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::Envelope;

/// How many times a follower retries connecting to a newly elected leader.
const TRIES: u32 = 5;

/// The state of a follower's connection to its leader.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Following {
    pub leader: NodeId,
    /// The connection's id.
    pub link: u64,
    sent: u32,
    got: u32,
    tries: u32,
    /// Whether the leader has replied with LEADERINFO.
    joined: bool,
    since: Nanos,
    pub heard: Nanos,
}

impl Server {
    pub(super) fn follow(&mut self, leader: NodeId, ctx: &mut ZkCtx<'_>) {
        self.role = Role::Following;
        self.following = Following { leader, since: ctx.elapsed(), ..Following::default() };
        ctx.note(|| Text::new("zk-follows").with("leader", leader));
        self.connect(ctx);
    }

    pub(super) fn connect(&mut self, ctx: &mut ZkCtx<'_>) {
        self.links += 1;
        let following = &mut self.following;
        following.link = u64::from(ctx.incarnation()) << 32 | self.links;
        (following.sent, following.got) = (0, 0);
        following.heard = ctx.elapsed();
        self.up(Zab::FollowerInfo(self.accepted), ctx);
    }

    /// Sends a message to the leader.
    pub(super) fn up(&mut self, zab: Zab, ctx: &mut ZkCtx<'_>) {
        let following = &mut self.following;
        let message = Zk::Zab(following.link, following.sent, zab);
        following.sent += 1;
        ctx.send(following.leader, Envelope::Server(message));
    }

    /// Handles a lost connection to the leader. Retries if the leader has not replied yet, and otherwise
    /// starts an election.
    pub(super) fn cut_off(&mut self, ctx: &mut ZkCtx<'_>) {
        let following = &mut self.following;
        if !following.joined && following.tries < TRIES {
            following.tries += 1;
            // leaderConnectDelayDuringRetryMs: 100 ms at the default tick of 2,000 ms.
            ctx.set_timer(self.config.tick / 20, Timer::Connect(self.turn));
        } else {
            let leader = following.leader;
            ctx.note(|| Text::new("zk-lost-leader").with("leader", leader));
            self.look(ctx);
        }
    }

    pub(super) fn follower_tick(&mut self, ctx: &mut ZkCtx<'_>) {
        let now = ctx.elapsed();
        let (start, limit) = if self.serving {
            (self.following.heard, self.config.sync_limit)
        } else {
            (self.following.since, self.config.init_limit)
        };
        if now.saturating_sub(start) >= limit * self.config.tick {
            let leader = self.following.leader;
            ctx.note(|| Text::new("zk-leader-silent").with("leader", leader));
            self.look(ctx);
        }
    }

    pub(super) fn hear_leader(&mut self, from: NodeId, link: u64, place: u32, zab: Zab, ctx: &mut ZkCtx<'_>) {
        let following = &mut self.following;
        if self.role != Role::Following || following.leader != from || following.link != link {
            return;
        }
        if place != following.got {
            // A gap in the sequence numbers means that the connection broke.
            self.cut_off(ctx);
            return;
        }
        following.got += 1;
        following.heard = ctx.elapsed();
        match zab {
            Zab::LeaderInfo(epoch) => self.leader_info(epoch, ctx),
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
                self.truncated += (self.log.len() - self.place(zxid)) as u64;
                self.tree = (*tree).clone();
                self.commit = zxid;
                self.base = Arc::clone(&tree);
                self.log = Chunked::default();
                self.save(Write::Snapshot(tree, Arc::new([])), ctx);
            }
            Zab::NewLeader(epoch) => {
                if epoch != self.accepted {
                    self.look(ctx);
                    return;
                }
                self.current = epoch;
                self.save_epochs(ctx);
                self.when_durable(Effect::Ack(link, epoch << 32), ctx);
            }
            Zab::UpToDate(zxid) => {
                self.commit = self.commit.max(zxid);
                self.apply(ctx);
                self.serving = true;
            }
            Zab::Proposal(txn) => {
                let keep = self.log.len();
                self.log.push(txn);
                self.save_log(keep, Arc::new([txn]), ctx);
                self.when_durable(Effect::Ack(link, txn.zxid), ctx);
            }
            Zab::Commit(zxid) => {
                self.commit = self.commit.max(zxid);
                self.apply(ctx);
            }
            Zab::Ping(_) => {
                let touched = self.clients.touched();
                self.up(Zab::Ping(touched), ctx);
            }
            Zab::Sync(client, number) => self.ready(client, number, 0, ctx),
            Zab::Moved(client, number) => self.moved(client, number, ctx),
            Zab::Revalidate(client, session, Some(valid)) => self.revalidated(client, session, valid, ctx),
            _ => {}
        }
    }

    /// Handles LEADERINFO, and rejects an epoch below the accepted one. As in Learner.java, a server that
    /// accepted the epoch of a failed prospective leader cannot rejoin until the rest of the ensemble holds
    /// another election.
    fn leader_info(&mut self, epoch: u64, ctx: &mut ZkCtx<'_>) {
        self.following.joined = true;
        let fresh = epoch > self.accepted;
        if !fresh && epoch < self.accepted && self.config.broken != Broken::Epochs {
            let accepted = self.accepted;
            ctx.note(|| Text::new("zk-refuses-epoch").with("epoch", epoch).with("accepted", accepted));
            self.look(ctx);
            return;
        }
        let counts = fresh || self.config.broken == Broken::Epochs;
        if self.accepted != epoch {
            self.accepted = epoch;
            self.save_epochs(ctx);
        }
        self.when_durable(Effect::AckEpoch(self.following.link, counts), ctx);
    }

    /// Handles TRUNC by discarding the transactions after `zxid`, which the leader does not have.
    fn truncate(&mut self, zxid: u64, ctx: &mut ZkCtx<'_>) {
        let keep = self.place(zxid);
        let gone = (self.log.len() - keep) as u64;
        self.truncated += gone;
        let leader = self.following.leader;
        ctx.notable(|| Text::new("zk-truncates").with("count", gone).with("leader", leader));
        self.remember_log(ctx.elapsed());
        self.log.truncate(keep);
        self.save_log(keep, Arc::new([]), ctx);
    }
}
