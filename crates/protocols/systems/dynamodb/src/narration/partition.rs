//! Explains the failover, the repairs and the change streams of one partition.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_parts::paxos::Role;
use netsplit_parts::paxos::narration::Quorum;
use netsplit_sim::NodeId;

use netsplit_sim::time::SECOND;
use netsplit_sim::view::Text;

use super::has_wrong_clock;
use crate::params::PARTITION_LIMITS;
use crate::scene::Cluster;
use crate::{MemberStatus, Replica};

/// One partition of one region.
pub(super) struct Partition<'a> {
    context: &'a NarrationContext<'a>,
    cluster: &'a Cluster<'a>,
    pub(super) region: u32,
    /// Its number within the region.
    pub(super) number: u32,
    /// The elected leader, if it is connected to a majority.
    leader: Option<&'a Replica>,
    /// The voters as the leader sees them, or else as the best candidate does.
    quorum: Quorum,
}

impl<'a> Partition<'a> {
    pub(super) fn new(
        context: &'a NarrationContext<'a>,
        cluster: &'a Cluster<'a>,
        (region, number): (u32, u32),
    ) -> Self {
        let voters: Vec<u32> = cluster.voters(region, number).iter().map(|voter| voter.0).collect();
        let elected =
            cluster.leader(region, number).map(|it| (it, Quorum::around(context, &voters, it.me.0)));
        let (leader, mut quorum) = match elected {
            Some((leader, quorum)) if quorum.is_connected() => (Some(leader), quorum),
            _ => (None, Quorum::best(context, &voters)),
        };
        let votes = |node: u32| {
            cluster.replica(NodeId(node), number).is_some_and(|it| it.status == MemberStatus::Voting)
        };
        quorum.working.retain(|node| votes(*node));
        Self { context, cluster, region, number, leader, quorum }
    }

    pub(super) fn is_index(&self) -> bool {
        self.cluster.layout.index() == Some(self.number)
    }

    pub(super) fn has_voter(&self, node: u32) -> bool {
        self.quorum.voters.contains(&node)
    }

    fn serving(&self) -> Option<&'a Replica> {
        self.leader.filter(|it| {
            self.quorum.can_commit() && it.leader_state.as_ref().is_some_and(|state| state.serves)
        })
    }

    /// Returns the leader, if it serves requests and can commit.
    pub(super) fn serving_leader(&self) -> Option<u32> {
        self.serving().map(|leader| leader.me.0)
    }

    /// Adds the partition's name as `$partition`.
    pub(super) fn named(&self, reason: Reason) -> Reason {
        reason.with("partition", self.cluster.layout.name(self.number))
    }

    /// Returns the running replicas, including those without a vote.
    fn replicas(&self) -> impl Iterator<Item = &'a Replica> {
        self.cluster.replicas(self.region, self.number).filter(|it| self.context.is_running(it.me.0))
    }

    /// Explains why the partition accepts no writes, unless it does.
    pub(super) fn outage(&self) -> Option<Reason> {
        if self.serving().is_some() {
            return None;
        }
        let shortfall = self.quorum.shortfall("why-dynamodb-no-majority", "why-dynamodb-no-disks");
        let wait = self.named(shortfall.unwrap_or_else(|| match self.leader {
            Some(leader) => self.takeover(leader),
            None => self.election(),
        }));
        // No write waits for the index.
        Some(if self.is_index() { wait.at_most_degrading() } else { wait })
    }

    /// Explains why an elected leader does not serve.
    fn takeover(&self, leader: &Replica) -> Reason {
        let (node, lease) = (leader.me.0, self.cluster.layout.config.lease);
        let left = leader.old_lease_end.saturating_sub(self.cluster.elapsed(leader));
        if left == 0 {
            return Reason::blocking(Text::new("why-dynamodb-own-lease")).by([node]);
        }
        let wait = Reason::blocking(Text::new("why-dynamodb-old-lease")).timer(
            node,
            lease.saturating_sub(left),
            lease,
        );
        wait.adjustable("lease")
    }

    /// Explains why a working majority has no leader.
    fn election(&self) -> Reason {
        let candidates =
            || self.replicas().filter(|it| it.may_lead() && self.quorum.working.contains(&it.me.0));
        if let Some(candidate) = candidates().find(|it| it.core.role == Role::Preparing) {
            return Reason::blocking(Text::new("why-dynamodb-promises")).by([candidate.me.0]);
        }
        let old_leader = candidates().find_map(|it| it.core.leader).map(|leader| leader.0);
        let is_leading = |node: u32| self.replicas().any(|it| it.me.0 == node && it.leader_state.is_some());
        let hears_leader = |it: &Replica| {
            old_leader.is_some_and(|old| is_leading(old) && self.context.can_reach(old, it.me.0))
        };
        if candidates().next().is_none() {
            return Reason::blocking(Text::new("why-dynamodb-no-candidate"));
        }
        if candidates().all(hears_leader) {
            return Reason::blocking(Text::new("why-dynamodb-deaf-leader")).by(old_leader);
        }
        let id = if old_leader.is_some() { "why-dynamodb-silent-leader" } else { "why-dynamodb-no-leader" };
        let wait =
            candidates().filter(|it| !hears_leader(it)).fold(Reason::blocking(Text::new(id)), |wait, it| {
                let limit = it.leader_deadline(self.cluster.layout) - it.last_leader_contact;
                wait.timer(it.me.0, self.context.since(it.me.0, it.last_leader_contact), limit)
            });
        wait.awaiting(old_leader).adjustable("silence").vary_together(["silence", "lease"])
    }

    /// Returns the ways in which a serving partition falls short. `all` lists the partitions by global number.
    pub(super) fn impairments(&self, all: &[Self]) -> Vec<Reason> {
        let Some(leader) = self.serving() else { return Vec::new() };
        let node = leader.me.0;
        let degrading = |id| self.named(Reason::degrading(Text::new(id))).by([node]);
        let mut waits = Vec::new();
        let receivers = leader
            .leader_state
            .iter()
            .flat_map(|state| &state.links)
            .filter_map(|link| all.get(link.to as usize));
        for receiver in receivers {
            // A receiver without a leader explains itself.
            let Some(to) = receiver.serving_leader().filter(|to| !self.context.are_connected(node, *to))
            else {
                continue;
            };
            let id =
                if receiver.is_index() { "why-dynamodb-index-behind" } else { "why-dynamodb-region-behind" };
            waits.push(degrading(id).awaiting([to]).with("region", receiver.region + 1));
        }
        // The meter reports whole seconds, so reading it a second ahead gives the current one.
        let (throttled, now) = (leader.recent.throttled, self.cluster.elapsed(leader));
        if throttled.last(now) + throttled.last(now + SECOND) > 0 {
            let wait = degrading("why-dynamodb-hot-partition").with("units", PARTITION_LIMITS[1]);
            waits.push(wait.vary("partitions"));
        }
        if has_wrong_clock(self.context, self.cluster, node) && !self.is_index() {
            waits.push(degrading("why-dynamodb-leader-clock"));
        }
        let is_heard =
            |it: &&Replica| self.quorum.connected.iter().any(|voter| self.context.can_reach(it.me.0, *voter));
        let mut rivals = self
            .replicas()
            .filter(|it| it.may_lead() && !self.context.can_reach(node, it.me.0))
            .filter(is_heard);
        if let Some(rival) = rivals.next().filter(|_| !self.cluster.layout.config.asks_first) {
            waits.push(degrading("why-dynamodb-rival").awaiting([rival.me.0]).adjustable("asks_first"));
        }
        waits
    }

    /// Explains how a serving partition copes with missing or slow replicas.
    pub(super) fn tolerated_faults(&self) -> Vec<Reason> {
        let Some(leader) = self.serving() else { return Vec::new() };
        let mut waits = Vec::from_iter(self.replicas().find_map(|replica| self.copy(leader, replica)));
        waits.extend(self.quorum.missing_voters(leader.me.0).map(|wait| wait.vary("log_nodes")));
        if let Some(log) = self.replicas().find(|it| it.log_only && self.quorum.working.contains(&it.me.0)) {
            waits.push(self.named(Reason::tolerated(Text::new("why-dynamodb-stand-in"))).by([log.me.0]));
        }
        waits.extend(self.quorum.slow_voters(self.context, leader.me.0));
        waits
    }

    /// Describes the copy that a replica is making, if the leader has asked for one.
    fn copy(&self, leader: &Replica, replica: &Replica) -> Option<Reason> {
        let node = replica.me.0;
        let is_wanted = leader.core.learners.contains(&replica.me) || self.has_voter(node);
        let (left, total) = replica.copy_progress(self.cluster.layout, self.cluster.elapsed(replica))?;
        let (id, setting) = match replica.log_only {
            true => ("why-dynamodb-log-copy", "log_copy"),
            false => ("why-dynamodb-full-copy", "full_copy"),
        };
        let wait =
            self.named(Reason::tolerated(Text::new(id))).timer(node, total.saturating_sub(left), total);
        (is_wanted && self.context.can_reach(leader.me.0, node))
            .then(|| wait.setting(setting).with("leader", leader.me))
    }
}
