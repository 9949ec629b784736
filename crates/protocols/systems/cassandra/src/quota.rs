//! Which replicas count toward a consistency level, and how many of them it needs.
//!
//! This follows `ConsistencyLevel.blockFor` and `ReplicaPlans.assureSufficientLiveReplicas`. With `SimpleStrategy`,
//! EACH_QUORUM needs the same replicas as QUORUM.

use netsplit_sim::node::NodeId;

use super::params::Level;
use super::ring::Plan;

/// The responses that a request needs from one datacenter, or from the whole cluster.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Quota {
    datacenter: Option<u16>,
    pub required: usize,
}

impl Quota {
    pub(crate) fn includes(&self, node: NodeId, plan: &Plan) -> bool {
        self.datacenter.is_none_or(|datacenter| plan.datacenter(node) == datacenter)
    }

    pub(crate) fn count(&self, nodes: impl Iterator<Item = NodeId>, plan: &Plan) -> usize {
        nodes.filter(|node| self.includes(*node, plan)).count()
    }
}

/// The reason why a request cannot start: too few replicas are up for one of its quotas.
pub(crate) struct Unavailable {
    pub live_count: usize,
    pub block_for: usize,
    /// The responses that all of its quotas require.
    pub total_required: usize,
}

impl Plan {
    /// Whether a level needs a quorum in each of several datacenters.
    pub(crate) fn is_per_datacenter(&self, level: Level) -> bool {
        level == Level::EachQuorum && self.copies() > self.config.replication
    }

    /// The quotas of a request. Each `pending` replica of a write adds a required acknowledgment, so that quorums overlap
    /// whether or not the move completes.
    pub(crate) fn quotas(&self, level: Level, coordinator: NodeId, pending: &[NodeId]) -> Vec<Quota> {
        let quota = |datacenter, level| {
            let quota = Quota { datacenter, required: self.block_for(level) };
            Quota { required: quota.required + quota.count(pending.iter().copied(), self), ..quota }
        };
        if self.is_per_datacenter(level) {
            return self
                .datacenters
                .iter()
                .map(|datacenter| quota(Some(*datacenter), Level::LocalQuorum))
                .collect();
        }
        vec![quota(level.is_local().then(|| self.datacenter(coordinator)), level)]
    }

    /// Checks that the `live` replicas can meet every quota.
    pub(crate) fn check_available(&self, quotas: &[Quota], live: &[NodeId]) -> Result<(), Unavailable> {
        for quota in quotas {
            let live_count = quota.count(live.iter().copied(), self);
            if live_count < quota.required {
                return Err(Unavailable {
                    live_count,
                    block_for: quota.required,
                    total_required: total(quotas),
                });
            }
        }
        Ok(())
    }
}

pub(crate) fn total(quotas: &[Quota]) -> usize {
    quotas.iter().map(|quota| quota.required).sum()
}
