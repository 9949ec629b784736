//! ZooKeeper's fast leader election. The Zab paper leaves the choice of a prospective leader open.
//!
//! This follows FastLeaderElection.java in ZooKeeper 3.x and section 4 of Medeiros, "ZooKeeper's atomic
//! broadcast protocol: theory and practice", 2012. Each server broadcasts its vote and adopts any better one,
//! comparing epoch, then zxid, then server id. It decides once a quorum in its round agrees and no better
//! vote arrives within `finalizeWait`. Servers that already have a leader reply with their vote, and a
//! joining server accepts a quorum of such replies.

use netsplit_sim::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Role, Vote, Zk};
use super::params::PlantedBug;
use super::server::{Server, Timer, ZkCtx};
use netsplit_parts::host::Envelope;

/// finalizeWait, and minNotificationInterval.
pub(super) const FINALIZE_WAIT: Nanos = 200 * MILLISECOND;
pub(super) const MAX_NOTIFICATION_INTERVAL: Nanos = 60 * SECOND;

/// The last election notification from a peer.
#[derive(Clone, Copy, Debug)]
pub(super) struct Notification {
    vote: Vote,
    round: u64,
    role: Role,
}

impl Server {
    fn own_vote(&self) -> Vote {
        Vote { leader: self.id, epoch: self.current_epoch, zxid: self.last_zxid() }
    }

    fn is_better_vote(&self, vote: &Vote, than: &Vote) -> bool {
        if self.config.broken == PlantedBug::IgnoresEpochs {
            return (vote.zxid, vote.leader) > (than.zxid, than.leader);
        }
        vote.rank() > than.rank()
    }

    fn send_notification(&self, to: NodeId, ctx: &mut ZkCtx<'_>) {
        ctx.send(to, Envelope::Server(Zk::Notification(self.vote, self.round, self.role)));
    }

    fn broadcast_notification(&self, ctx: &mut ZkCtx<'_>) {
        ctx.send_all(
            self.peers.iter().copied(),
            &Envelope::Server(Zk::Notification(self.vote, self.round, self.role)),
        );
    }

    pub(super) fn start_election_round(&mut self, ctx: &mut ZkCtx<'_>) {
        self.timer_epoch += 1;
        self.round += 1;
        self.vote = self.own_vote();
        self.notifications.clear();
        self.notification_interval = FINALIZE_WAIT;
        self.last_notification = ctx.elapsed();
        let round = self.round;
        ctx.note(|| Text::new("zk-looks").with("round", round));
        self.broadcast_notification(ctx);
        ctx.set_timer(self.notification_interval, Timer::ResendNotification(self.timer_epoch));
        self.count_votes(ctx);
    }

    pub(super) fn resend_notifications(&mut self, ctx: &mut ZkCtx<'_>) {
        if self.role != Role::Looking {
            return;
        }
        let silent = ctx.elapsed().saturating_sub(self.last_notification);
        if silent >= self.notification_interval {
            self.broadcast_notification(ctx);
            self.notification_interval = (2 * self.notification_interval).min(MAX_NOTIFICATION_INTERVAL);
            self.last_notification = ctx.elapsed();
            ctx.set_timer(self.notification_interval, Timer::ResendNotification(self.timer_epoch));
        } else {
            // Wait at least 1 ms, because a drifting clock could round a shorter delay to zero.
            ctx.set_timer(
                (self.notification_interval - silent).max(MILLISECOND),
                Timer::ResendNotification(self.timer_epoch),
            );
        }
    }

    pub(super) fn handle_notification(
        &mut self,
        from: NodeId,
        vote: Vote,
        round: u64,
        role: Role,
        ctx: &mut ZkCtx<'_>,
    ) {
        if self.role != Role::Looking {
            if role == Role::Looking {
                self.send_notification(from, ctx);
            }
            return;
        }
        self.last_notification = ctx.elapsed();
        if role == Role::Looking {
            if round < self.round {
                self.send_notification(from, ctx);
                return;
            }
            let own_vote = self.own_vote();
            if round > self.round {
                self.round = round;
                self.vote = if self.is_better_vote(&vote, &own_vote) { vote } else { own_vote };
                self.broadcast_notification(ctx);
            } else if self.is_better_vote(&vote, &self.vote) {
                self.vote = vote;
                self.broadcast_notification(ctx);
            }
            self.notifications.insert(from.0, Notification { vote, round, role });
            self.count_votes(ctx);
            return;
        }
        self.notifications.insert(from.0, Notification { vote, round, role });
        let leader = vote.leader;
        let leader_confirms =
            self.notifications.get(&leader.0).is_some_and(|notification| notification.role == Role::Leading);
        // Count the leader's supporters in this round, and separately those in any round that have already
        // decided.
        let supporters = || self.notifications.values().filter(|other| other.vote.leader == leader);
        let in_this_round = supporters().filter(|other| other.round == self.round).count();
        let decided = supporters().filter(|other| other.role != Role::Looking).count();
        let is_self_elected = leader == self.id && round == self.round;
        if in_this_round.max(decided) >= self.majority() && (leader_confirms || is_self_elected) {
            self.round = round;
            self.vote = vote;
            self.accept_leader(leader, ctx);
        }
    }

    /// Counts the votes that match this server's vote, including its own.
    pub(super) fn supporters(&self) -> usize {
        let agrees = |other: &&Notification| (other.vote, other.round) == (self.vote, self.round);
        1 + self.notifications.values().filter(agrees).count()
    }

    fn count_votes(&mut self, ctx: &mut ZkCtx<'_>) {
        if let Some(timer) = self.finalize_timer.take() {
            ctx.cancel(timer);
        }
        if self.supporters() >= self.majority() {
            self.finalize_timer = Some(ctx.set_timer(FINALIZE_WAIT, Timer::FinalizeWait(self.timer_epoch)));
        }
    }

    pub(super) fn finalize_election(&mut self, ctx: &mut ZkCtx<'_>) {
        self.finalize_timer = None;
        if self.role == Role::Looking && self.supporters() >= self.majority() {
            self.accept_leader(self.vote.leader, ctx);
        }
    }

    fn accept_leader(&mut self, leader: NodeId, ctx: &mut ZkCtx<'_>) {
        if let Some(timer) = self.finalize_timer.take() {
            ctx.cancel(timer);
        }
        self.timer_epoch += 1;
        if leader == self.id {
            self.lead(ctx);
        } else {
            self.follow(leader, ctx);
        }
        if self.role != Role::Looking {
            ctx.set_timer(self.config.tick / 2, Timer::Tick(self.timer_epoch));
        }
    }
}
