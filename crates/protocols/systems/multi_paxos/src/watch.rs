//! Invariants, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos;

#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The monitor for the Paxos log.
    pub log: paxos::Watch,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Runs [`paxos::Watch::check`] and [`paxos::Watch::check_primary_order`].
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let replica = |index: usize| nodes[index].server().filter(|_| up[index]).map(|server| &server.core);
        let violation = self.log.check(nodes.len(), replica, node_id);
        let order_violation = self.log.check_primary_order(node_id);
        violation.or(order_violation)
    }

    fn heap_bytes(&self) -> usize {
        self.log.heap_bytes()
    }
}
