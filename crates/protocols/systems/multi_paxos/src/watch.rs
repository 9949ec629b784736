//! Invariants, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The monitor for the Paxos log.
    pub log: paxos::Watch,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Runs [`paxos::Watch::check`] and [`paxos::Watch::check_primary_order`].
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let core = |at: usize| nodes[at].server().filter(|_| up[at]).map(|server| &server.core);
        let found = self.log.check(nodes.len(), core, who);
        let order = self.log.check_primary_order(who);
        found.or(order)
    }

    fn heap(&self) -> usize {
        self.log.heap()
    }
}
