//! The cluster state (ok or fail), and the election in which a replica replaces its failed master.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Header, Redis};
use super::server::{Server, ServerCtx, State, Then};
use super::slots::Span;

const DELAY: Purpose = Purpose::named("redis.delay");
/// `CLUSTER_WRITABLE_DELAY`: the time for which a restarted master refuses commands.
const STARTS: Nanos = 2 * SECOND;
/// `repl-ping-replica-period`.
pub(super) const REPLICA_PING: Nanos = 10 * SECOND;

/// `CLUSTER_MF_TIMEOUT`: a manual failover is abandoned after this long.
const MANUAL_TIMEOUT: Nanos = 5 * SECOND;

/// A replica's attempt to be elected.
#[derive(Clone, Debug)]
pub struct Candidacy {
    /// The time at which it requests votes.
    at: Nanos,
    /// The number of replicas with a higher replication offset.
    rank: u64,
    /// The election's epoch, once it has requested votes.
    epoch: Option<u64>,
    votes: usize,
}

impl Server {
    /// Updates the cluster state. It is ok if a majority of the masters is reachable and, when full coverage
    /// is required, every slot has an owner that has not failed.
    pub(super) fn judge(&mut self, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        if self.leads() && !self.fine && ctx.incarnation() > 0 && now < STARTS {
            return;
        }
        let works = |owner: u32| self.about(owner).is_some_and(|peer| peer.state != State::Failed);
        let covered = self.slots.parts(Span::ALL).iter().all(|(_, owner)| owner.is_some_and(works));
        let (size, there) = self.size();
        let majority = there > size / 2;
        if !majority {
            self.minority = Some(now);
        }
        let fine = majority && (!self.plan.config.full_coverage || covered);
        if fine == self.fine {
            return;
        }
        // After a partition, a master waits for configuration updates before it accepts writes again.
        let pause = self.plan.config.timeout.clamp(500 * MILLISECOND, 5 * SECOND);
        if fine && self.leads() && self.minority.is_some_and(|at| now.saturating_sub(at) < pause) {
            return;
        }
        self.fine = fine;
        let why = match (fine, majority) {
            (true, _) => "redis-up",
            (_, false) => "redis-down-minority",
            _ => "redis-down-slots",
        };
        ctx.notable(|| Text::new(why));
    }

    /// The number of its master's other replicas that have a higher replication offset.
    fn rank(&self) -> u64 {
        let better =
            |peer: &&super::server::Peer| peer.master == self.own.master && peer.offset > self.data.offset;
        self.peers.values().filter(better).count() as u64
    }

    /// Its master, if that has failed and still owns slots.
    pub(super) fn failed_master(&self) -> Option<u32> {
        let has_failed = |master: &u32| self.about(*master).is_some_and(|peer| peer.state == State::Failed);
        self.own.master.filter(|master| has_failed(master) && self.slots.count(*master) > 0)
    }

    /// Whether `cluster-replica-validity-factor` rules out an automatic failover.
    fn is_data_too_old(&self, now: Nanos) -> bool {
        let (timeout, validity) = (self.plan.config.timeout, u64::from(self.plan.config.validity));
        let age = now.saturating_sub(self.data.last);
        let age = if age > timeout { age - timeout } else { age };
        validity > 0 && (!self.data.has_synced || age > REPLICA_PING + timeout.saturating_mul(validity))
    }

    /// `CLUSTER FAILOVER FORCE`: the replica asks for votes without delay, however old its data is.
    pub(super) fn force_failover(&mut self, ctx: &ServerCtx<'_>) -> bool {
        if self.failed_master().is_none() {
            return false;
        }
        let now = ctx.elapsed();
        self.candidacy = Some(Candidacy { at: now, rank: u64::MAX, epoch: None, votes: 0 });
        (self.forced_until, self.too_stale) = (now + MANUAL_TIMEOUT, false);
        true
    }

    /// `clusterHandleSlaveFailover`: if the master has failed, schedules an election, requests votes or
    /// counts them.
    pub(super) fn take_over(&mut self, ctx: &mut ServerCtx<'_>) {
        let was_too_stale = std::mem::take(&mut self.too_stale);
        let Some(master) = self.failed_master() else { return };
        let (now, timeout) = (ctx.elapsed(), self.plan.config.timeout);
        self.too_stale = now >= self.forced_until && self.is_data_too_old(now);
        if self.too_stale {
            if !was_too_stale {
                ctx.notable(|| Text::new("redis-too-stale").with("master", NodeId(master)));
            }
            return;
        }
        let lasts = (2 * timeout).max(2 * SECOND);
        let rank = self.rank();
        let Some(own) = self.candidacy.as_mut().filter(|own| now <= own.at.saturating_add(2 * lasts)) else {
            let chance = ctx.draw(DELAY, self.turns);
            let delay = 500 * MILLISECOND + u64::from(draw::below(chance, 500)) * MILLISECOND + rank * SECOND;
            self.candidacy = Some(Candidacy { at: now + delay, rank, epoch: None, votes: 0 });
            ctx.note(|| Text::new("redis-will-stand").with("delay", delay / MILLISECOND).with("rank", rank));
            return self.tell_siblings(ctx);
        };
        if own.epoch.is_none() && rank > own.rank {
            own.at += (rank - own.rank) * SECOND;
            own.rank = rank;
        }
        if now < own.at || now > own.at + lasts {
            return;
        }
        let Some(epoch) = own.epoch else {
            self.epoch += 1;
            own.epoch = Some(self.epoch);
            return self.save(Then::Canvass, ctx);
        };
        if own.votes >= self.quorum() {
            self.win(master, epoch, ctx);
        }
    }

    /// Broadcasts a request for votes.
    pub(super) fn canvass(&mut self, ctx: &mut ServerCtx<'_>) {
        let epoch = self.epoch;
        ctx.note(|| Text::new("redis-stands").with("epoch", epoch));
        let request = Redis::AuthRequest(self.header());
        for peer in self.peers.keys() {
            self.tell(*peer, request.clone(), ctx);
        }
    }

    /// Decides whether this master votes for a replica.
    pub(super) fn vote_on(&mut self, from: u32, request: &Header, ctx: &mut ServerCtx<'_>) {
        if !self.leads() || self.slots.count(self.me) == 0 {
            return;
        }
        let now = ctx.elapsed();
        let master = self.about(from).and_then(|peer| peer.master);
        let about = master.and_then(|master| self.about(master));
        let claimed = || request.slots.iter().flat_map(|span| self.slots.parts(*span));
        let newer = |owner: u32| self.config_epoch(owner) > request.config_epoch;
        let recent = |at: Nanos| now.saturating_sub(at) < 2 * self.plan.config.timeout;
        let why = match about {
            _ if request.epoch < self.epoch => "redis-no-vote-old",
            _ if self.last_vote == self.epoch => "redis-no-vote-twice",
            Some(master) if master.state == State::Failed => {
                if master.voted.is_some_and(recent) {
                    "redis-no-vote-recent"
                } else if claimed().any(|(_, owner)| owner.is_some_and(newer)) {
                    "redis-no-vote-slots"
                } else {
                    ""
                }
            }
            _ => "redis-no-vote-up",
        };
        let epoch = self.epoch;
        if !why.is_empty() {
            return ctx.note(|| Text::new(why).with("peer", NodeId(from)).with("epoch", epoch));
        }
        self.last_vote = epoch;
        if let Some(master) = master.and_then(|master| self.about_mut(master)) {
            master.voted = Some(now);
        }
        ctx.note(|| Text::new("redis-votes").with("peer", NodeId(from)).with("epoch", epoch));
        self.save(Then::Vote(from), ctx);
    }

    pub(super) fn voted(&mut self, from: u32, header: &Header, ctx: &mut ServerCtx<'_>) {
        let counts = self.is_master(from) && self.slots.count(from) > 0;
        let own = self.candidacy.as_mut().filter(|own| own.epoch.is_some_and(|epoch| header.epoch >= epoch));
        if let Some(own) = own.filter(|_| counts) {
            own.votes += 1;
            self.take_over(ctx);
        }
    }

    /// `clusterFailoverReplaceYourMaster`.
    fn win(&mut self, master: u32, epoch: u64, ctx: &mut ServerCtx<'_>) {
        self.own.config_epoch = self.own.config_epoch.max(epoch);
        (self.own.master, self.candidacy) = (None, None);
        for span in self.slots.of(master) {
            self.slots.set(span, Some(self.me));
        }
        self.data.lead(u64::from(self.me + 1) << 40 | epoch);
        ctx.notable(|| Text::new("redis-takes-over").with("master", NodeId(master)).with("epoch", epoch));
        self.judge(ctx);
        self.save(Then::Publish, ctx);
    }
}
