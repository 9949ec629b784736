//! What always holds, checked by an observer who sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos;

/// Watches the servers, event by event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// What it knows of their log.
    pub log: paxos::Watch,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// What [`paxos::Watch::look`] checks, and [`paxos::Watch::order`].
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
