//! Invariants on each balancer's internal state.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::balancer::Balancer;
use super::declare::SURVIVES_BACKEND_FAILURE;
use super::tier::Tier;
use netsplit_parts::host::AsServer;

/// The number of balancer events between checks of the active request counts.
const COUNT_CHECK_INTERVAL: u64 = 64;

/// Checks the balancers' invariants.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// For each balancer, the version of its rotation that was checked last.
    rotation_versions: Vec<u64>,
    events: u64,
    reported_left_out: bool,
    reported_open_count: bool,
    reported_missed_ejection: bool,
    /// A balancer, and a failing backend that it has not taken out of rotation yet.
    awaited_ejection: Option<(NodeId, NodeId)>,
}

impl Watch {
    /// `left_out_unused`: no backend that a health check excludes is in rotation.
    fn check_rotation(&mut self, node_id: NodeId, balancer: &Balancer) -> Option<Violation> {
        if self.rotation_versions.len() <= node_id.index() {
            self.rotation_versions.resize(node_id.index() + 1, 0);
        }
        let version = balancer.rotation_version()?;
        if self.reported_left_out || self.rotation_versions[node_id.index()] == version {
            return None;
        }
        self.rotation_versions[node_id.index()] = version;
        let backend = balancer.node(balancer.excluded_in_rotation()?);
        self.reported_left_out = true;
        let text = Text::new("breach-lb-left-out").with("node", node_id).with("backend", backend);
        Some(Violation::new("left_out_unused", &[node_id.index(), backend.index()], text))
    }

    /// `survives_backend_failure`: a backend that keeps failing leaves the rotation.
    fn check_ejections(&mut self, node_id: NodeId, balancer: &Balancer) -> Option<Violation> {
        if self.awaited_ejection.is_none_or(|(waiting, _)| waiting == node_id) {
            self.awaited_ejection = balancer.awaited_ejection().map(|backend| (node_id, backend));
        }
        if self.reported_missed_ejection {
            return None;
        }
        let violation = balancer.missed_ejection(node_id)?;
        self.reported_missed_ejection = true;
        Some(violation)
    }

    /// `open_counted`: a balancer's active request count for a backend equals its attempts in flight there.
    fn check_open_counts(&mut self, node_id: NodeId, balancer: &Balancer) -> Option<Violation> {
        self.events += 1;
        if self.reported_open_count || !self.events.is_multiple_of(COUNT_CHECK_INTERVAL) {
            return None;
        }
        let mut in_flight = vec![0; balancer.peers().len()];
        balancer.tries().for_each(|(backend, _)| in_flight[backend as usize] += 1);
        let mut counts = balancer.peers().iter().zip(in_flight).zip(0..);
        let ((peer, in_flight), index) = counts.find(|((peer, in_flight), _)| peer.open != *in_flight)?;
        self.reported_open_count = true;
        let backend = balancer.node(index);
        let text = Text::new("breach-lb-open").with("node", node_id).with("backend", backend);
        let text = text.with("counted", peer.open).with("under_way", in_flight);
        Some(Violation::new("open_counted", &[node_id.index(), backend.index()], text))
    }
}

impl<N: AsServer<Tier>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let balancer = nodes.get(node_id.index())?.server()?.balancer()?;
        self.check_rotation(node_id, balancer)
            .or_else(|| self.check_open_counts(node_id, balancer))
            .or_else(|| self.check_ejections(node_id, balancer))
    }

    fn skipped_check(&self, invariant: &str) -> Option<Text> {
        let (node, backend) = self.awaited_ejection?;
        (invariant == SURVIVES_BACKEND_FAILURE && !self.reported_missed_ejection)
            .then(|| Text::new("lb-ejection-pending").with("node", node).with("backend", backend))
    }
}
