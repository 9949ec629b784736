//! The waits of etcd, the API server, the controllers and the scheduler.

use netsplit_parts::etcd::narration::is_lack_of_majority;
use netsplit_parts::narration::{QuorumTally, Reason, ReasonKind};
use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::Cluster;
use crate::member::LEADER_LEASE;

impl Cluster<'_> {
    /// Returns the name and the nodes of the component that keeps the controllers from changing anything.
    pub(super) fn obstacle(&self) -> Option<(&'static str, Vec<u32>)> {
        let topology = self.components.topology;
        if let Some(wait) = self.etcd_waits.iter().find(|wait| wait.kind == ReasonKind::Blocking) {
            Some(("etcd", wait.awaited.clone()))
        } else if !self.is_api_working() {
            Some(("api", vec![topology.api.0]))
        } else if !self.are_connected(topology.controller, topology.api)
            || !self.components.controller.client.is_synced
        {
            Some(("controller", vec![topology.controller.0]))
        } else {
            None
        }
    }

    fn is_api_working(&self) -> bool {
        let topology = self.components.topology;
        self.components.api.is_ready && topology.etcd.iter().any(|it| self.are_connected(topology.api, *it))
    }

    pub(super) fn control_plane_waits(&self) -> Vec<Reason> {
        let (components, topology) = (self.components, self.components.topology);
        let tolerated = |id, node: NodeId| Reason::tolerated(Text::new(id)).by([node.0]);
        let mut waits = Vec::from_iter(self.etcd_waits.iter().map(|wait| self.as_seen_by_users(wait)));
        if !self.is_api_working() {
            waits.push(tolerated("why-kubernetes-no-api", topology.api));
            return waits;
        }
        let leaders = [
            (topology.controller, components.controller.client.is_synced, "why-kubernetes-no-controller"),
            (topology.scheduler, components.scheduler.client.is_synced, "why-kubernetes-no-scheduler"),
        ];
        for (node, has_started, id) in leaders {
            if !self.are_connected(node, topology.api) {
                waits.push(tolerated(id, node));
            } else if !has_started {
                let wait = Reason::tolerated(Text::new("why-kubernetes-leader-lease"));
                waits.push(wait.timer(node.0, self.context.status(node.0).elapsed, LEADER_LEASE));
            }
        }
        let unschedulable = components.scheduler.unschedulable.len() as u64;
        if unschedulable > 0 {
            waits.push(tolerated("why-kubernetes-pending", topology.scheduler).with("count", unschedulable));
        }
        let member = components.api.etcd_member();
        if self.context.is_running(member.0) && !self.are_connected(topology.api, member) {
            waits.push(tolerated("why-kubernetes-etcd-link", topology.api).awaiting([member.0]));
        }
        if self.context.is_running(topology.service.0) && !self.are_connected(topology.service, topology.api)
        {
            waits.push(tolerated("why-kubernetes-stale-proxy", topology.service));
        }
        if !self.are_connected(topology.admin, topology.api) || self.context.has_slow_fault(topology.admin.0)
        {
            waits.push(tolerated("why-kubernetes-no-admin", topology.admin));
        }
        let slow = [topology.api, topology.controller, topology.scheduler];
        let slow = slow.into_iter().find(|node| self.context.has_slow_fault(node.0));
        waits.extend(slow.map(|node| tolerated("why-kubernetes-slow-control", node)));
        waits
    }

    /// Restates a wait of etcd. None of them delays a user's request.
    fn as_seen_by_users(&self, wait: &Reason) -> Reason {
        if is_lack_of_majority(wait)
            && let Some(QuorumTally { received: have, needed: need }) = wait.tally
        {
            let frozen = Text::new("why-kubernetes-no-etcd").with("members", self.config.etcd_members);
            return Reason::degrading(frozen).tally(have, need).awaiting(wait.awaited.iter().copied());
        }
        let mut wait = wait.clone();
        wait.kind = ReasonKind::Tolerated;
        wait
    }
}
