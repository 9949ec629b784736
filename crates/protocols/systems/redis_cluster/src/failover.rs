//! The cluster state (ok or fail), and the election in which a replica replaces its failed master.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Header, Redis};
use super::server::{AfterSync, Server, ServerCtx, State};
use super::slots::Span;

const ELECTION_DELAY: Purpose = Purpose::named("redis.delay");
/// `CLUSTER_WRITABLE_DELAY`: the time for which a restarted master refuses commands.
pub(super) const WRITABLE_DELAY: Nanos = 2 * SECOND;
/// `repl-ping-replica-period`.
pub(super) const REPLICA_PING_PERIOD: Nanos = 10 * SECOND;

/// `CLUSTER_MF_TIMEOUT`: a manual failover is abandoned after this long.
const MANUAL_TIMEOUT: Nanos = 5 * SECOND;

/// A replica's attempt to be elected.
#[derive(Clone, Debug)]
pub(crate) struct Candidacy {
    /// The time at which it requests votes.
    pub(super) request_at: Nanos,
    /// The time at which it scheduled that request.
    pub(super) scheduled_at: DisplayOnly<Nanos>,
    /// The number of replicas with a higher replication offset.
    rank: u64,
    /// The election's epoch, once it has requested votes.
    pub(super) epoch: Option<u64>,
    pub(super) votes: usize,
}

impl Server {
    /// Updates the cluster state. It is ok if a majority of the masters is reachable and, when full coverage
    /// is required, every slot has an owner that has not failed.
    pub(super) fn update_cluster_state(&mut self, ctx: &mut ServerCtx<'_>) {
        let now = ctx.elapsed();
        // A restarted master refuses commands for `WRITABLE_DELAY`.
        if self.leads() && !self.is_cluster_ok && ctx.incarnation() > 0 && now < WRITABLE_DELAY {
            return;
        }
        let is_healthy = |owner: u32| self.node(owner).is_some_and(|peer| peer.state != State::Failed);
        let is_covered = self.slots.runs_in(Span::ALL).iter().all(|(_, owner)| owner.is_some_and(is_healthy));
        let has_majority = self.reaches_majority();
        if !has_majority {
            self.last_in_minority = Some(now);
        }
        let is_ok = has_majority && (!self.plan.config.full_coverage || is_covered);
        if is_ok == self.is_cluster_ok {
            return;
        }
        // After a partition, a master waits for configuration updates before it accepts writes again.
        let rejoin_delay = self.rejoin_delay();
        if is_ok
            && self.leads()
            && self.last_in_minority.is_some_and(|at| now.saturating_sub(at) < rejoin_delay)
        {
            return;
        }
        self.is_cluster_ok = is_ok;
        let message_id = match (is_ok, has_majority) {
            (true, _) => "redis-up",
            (_, false) => "redis-down-minority",
            _ => "redis-down-slots",
        };
        ctx.notable(|| Text::new(message_id));
    }

    /// The time for which a master refuses commands after it has been in a minority.
    pub(super) fn rejoin_delay(&self) -> Nanos {
        self.plan.config.timeout.clamp(500 * MILLISECOND, 5 * SECOND)
    }

    /// The number of its master's other replicas that have a higher replication offset.
    fn rank(&self) -> u64 {
        let is_ahead =
            |peer: &&super::server::Peer| peer.master == self.myself.master && peer.offset > self.data.offset;
        self.peers.values().filter(is_ahead).count() as u64
    }

    /// Its master, if that has failed and still owns slots.
    pub(super) fn failed_master(&self) -> Option<u32> {
        let has_failed = |master: &u32| self.node(*master).is_some_and(|peer| peer.state == State::Failed);
        self.myself.master.filter(|master| has_failed(master) && self.slots.count(*master) > 0)
    }

    /// Whether `cluster-replica-validity-factor` rules out an automatic failover.
    fn is_data_too_old(&self, now: Nanos) -> bool {
        let timeout = self.plan.config.timeout;
        let validity = u64::from(self.plan.config.validity);
        let age = now.saturating_sub(self.data.last_contact);
        let age = if age > timeout { age - timeout } else { age };
        validity > 0
            && (!self.data.has_synced || age > REPLICA_PING_PERIOD + timeout.saturating_mul(validity))
    }

    /// `CLUSTER FAILOVER FORCE`: the replica asks for votes without delay, however old its data is.
    pub(super) fn force_failover(&mut self, ctx: &ServerCtx<'_>) -> bool {
        if self.failed_master().is_none() {
            return false;
        }
        let now = ctx.elapsed();
        self.candidacy = Some(Candidacy {
            request_at: now,
            scheduled_at: DisplayOnly::new(now),
            // No actual rank exceeds this one, so the request is never postponed.
            rank: u64::MAX,
            epoch: None,
            votes: 0,
        });
        self.forced_failover_deadline = now + MANUAL_TIMEOUT;
        self.too_stale = false;
        true
    }

    /// `clusterHandleSlaveFailover`: if the master has failed, schedules an election, requests votes or
    /// counts them.
    pub(super) fn handle_replica_failover(&mut self, ctx: &mut ServerCtx<'_>) {
        let was_too_stale = self.too_stale;
        self.too_stale = false;
        let Some(master) = self.failed_master() else { return };
        let now = ctx.elapsed();
        let timeout = self.plan.config.timeout;
        self.too_stale = now >= self.forced_failover_deadline && self.is_data_too_old(now);
        if self.too_stale {
            if !was_too_stale {
                ctx.notable(|| Text::new("redis-too-stale").with("master", NodeId(master)));
            }
            return;
        }
        let election_timeout = (2 * timeout).max(2 * SECOND);
        let rank = self.rank();
        let Some(candidacy) = self
            .candidacy
            .as_mut()
            .filter(|candidacy| now <= candidacy.request_at.saturating_add(2 * election_timeout))
        else {
            let random = ctx.draw(ELECTION_DELAY, self.cron_count);
            let delay = 500 * MILLISECOND + u64::from(draw::below(random, 500)) * MILLISECOND + rank * SECOND;
            self.candidacy = Some(Candidacy {
                request_at: now + delay,
                scheduled_at: DisplayOnly::new(now),
                rank,
                epoch: None,
                votes: 0,
            });
            ctx.note(|| Text::new("redis-will-stand").with("delay", delay / MILLISECOND).with("rank", rank));
            return self.pong_siblings(ctx);
        };
        if candidacy.epoch.is_none() && rank > candidacy.rank {
            candidacy.request_at += (rank - candidacy.rank) * SECOND;
            candidacy.rank = rank;
        }
        if now < candidacy.request_at || now > candidacy.request_at + election_timeout {
            return;
        }
        let Some(epoch) = candidacy.epoch else {
            self.current_epoch += 1;
            candidacy.epoch = Some(self.current_epoch);
            return self.save_config(AfterSync::RequestVotes, ctx);
        };
        if candidacy.votes >= self.quorum() {
            self.replace_master(master, epoch, ctx);
        }
    }

    pub(super) fn request_votes(&mut self, ctx: &mut ServerCtx<'_>) {
        let epoch = self.current_epoch;
        ctx.note(|| Text::new("redis-stands").with("epoch", epoch));
        let request = Redis::FailoverAuthRequest(self.header());
        for peer in self.peers.keys() {
            self.send_on_bus(*peer, request.clone(), ctx);
        }
    }

    /// Decides whether this master votes for a replica.
    pub(super) fn handle_vote_request(&mut self, from: u32, request: &Header, ctx: &mut ServerCtx<'_>) {
        if !self.leads() || self.slots.count(self.id) == 0 {
            return;
        }
        let now = ctx.elapsed();
        let master = self.node(from).and_then(|peer| peer.master);
        let epoch = self.current_epoch;
        if let Some(refusal) = self.reason_to_refuse_vote(master, request, now) {
            return ctx.note(|| Text::new(refusal).with("peer", NodeId(from)).with("epoch", epoch));
        }
        self.last_vote_epoch = epoch;
        if let Some(master) = master.and_then(|master| self.node_mut(master)) {
            master.voted_at = Some(now);
        }
        ctx.note(|| Text::new("redis-votes").with("peer", NodeId(from)).with("epoch", epoch));
        self.save_config(AfterSync::Vote(from), ctx);
    }

    /// The id of the note that says why a replica of `master` gets no vote, or `None` if it gets one.
    fn reason_to_refuse_vote(
        &self,
        master: Option<u32>,
        request: &Header,
        now: Nanos,
    ) -> Option<&'static str> {
        if request.epoch < self.current_epoch {
            return Some("redis-no-vote-old");
        }
        if self.last_vote_epoch == self.current_epoch {
            return Some("redis-no-vote-twice");
        }
        let Some(master) =
            master.and_then(|master| self.node(master)).filter(|master| master.state == State::Failed)
        else {
            return Some("redis-no-vote-up");
        };
        if master.voted_at.is_some_and(|at| now.saturating_sub(at) < 2 * self.plan.config.timeout) {
            return Some("redis-no-vote-recent");
        }
        let mut claimed = request.slots.iter().flat_map(|span| self.slots.runs_in(*span));
        let is_newer = |owner: u32| self.config_epoch(owner) > request.config_epoch;
        claimed.any(|(_, owner)| owner.is_some_and(is_newer)).then_some("redis-no-vote-slots")
    }

    pub(super) fn handle_vote(&mut self, from: u32, header: &Header, ctx: &mut ServerCtx<'_>) {
        let may_vote = self.is_master(from) && self.slots.count(from) > 0;
        if may_vote
            && let Some(candidacy) = &mut self.candidacy
            && candidacy.epoch.is_some_and(|epoch| header.epoch >= epoch)
        {
            candidacy.votes += 1;
            self.handle_replica_failover(ctx);
        }
    }

    /// Takes over the master's slots after winning the election (`clusterFailoverReplaceYourMaster`).
    fn replace_master(&mut self, master: u32, epoch: u64, ctx: &mut ServerCtx<'_>) {
        self.myself.config_epoch = self.myself.config_epoch.max(epoch);
        self.myself.master = None;
        self.candidacy = None;
        for span in self.slots.of(master) {
            self.slots.set(span, Some(self.id));
        }
        self.data.promote(u64::from(self.id + 1) << 40 | epoch);
        ctx.notable(|| Text::new("redis-takes-over").with("master", NodeId(master)).with("epoch", epoch));
        self.update_cluster_state(ctx);
        self.save_config(AfterSync::BroadcastConfig, ctx);
    }
}
