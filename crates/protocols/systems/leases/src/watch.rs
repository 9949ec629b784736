//! Invariants, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::{RequestId, Token};
use super::node::Node;
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos;

#[derive(Clone, Debug, Default)]
pub struct Watch {
    log: paxos::Watch,
    /// The worker and request id that each token was granted to.
    pub granted: Map<Token, (NodeId, RequestId)>,
    /// Writes that the store accepted, and the highest token among them.
    pub accepted: u64,
    newest_token: Token,
    store_write_count: u64,
    /// The largest number of workers that believed at the same time that they held the lease.
    pub max_holders: usize,
    /// Whether more than one worker believes so now.
    has_several_holders: bool,
}

impl Watch {
    /// The number of leader changes in the lock service.
    pub fn leaders(&self) -> u64 {
        self.log.ballots
    }
}

impl<N: AsServer<Node>> watch::Watch<N> for Watch {
    /// After `node_id` handled an event; `up[i]` says whether node i is running.
    ///
    /// - `lease_fenced`: the store accepts no write whose token is lower than one that it accepted before.
    /// - `one_holder`: no two workers believe at once that they hold the lease.
    /// - `lease_token`: no token is handed out twice, and each is higher than those before it.
    /// - those of the log, [`paxos::Watch`].
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let index = node_id.index();
        let server = |index: usize| nodes.get(index).and_then(AsServer::server).filter(|_| up[index]);
        match server(index)? {
            Node::Worker(_) => {
                let holds = |index: &usize| {
                    server(*index).and_then(Node::worker).is_some_and(|worker| worker.token.is_some())
                };
                let holders: Vec<usize> = (0..nodes.len()).filter(holds).collect();
                self.max_holders = self.max_holders.max(holders.len());
                let had_several = std::mem::replace(&mut self.has_several_holders, holders.len() > 1);
                if had_several || !self.has_several_holders {
                    return None;
                }
                let text = Text::new("breach-lease-holders").with("count", holders.len() as u64);
                Some(Violation::new("one_holder", &holders, text))
            }
            Node::Lock(lock) => {
                let replica = |index: usize| Some(&server(index)?.lock()?.core);
                if let Some(violation) = self.log.check(nodes.len(), replica, node_id) {
                    return Some(violation);
                }
                let holder = lock.holder?;
                let last = self.granted.keys().last().copied().unwrap_or(0);
                match self.granted.get(&lock.token) {
                    Some(grantee) if *grantee == holder => None,
                    None if lock.token > last => {
                        self.granted.insert(lock.token, holder);
                        None
                    }
                    grantee => {
                        let other = grantee.map_or(node_id, |(node, _)| *node);
                        let text = Text::new("breach-lease-token").with("token", lock.token);
                        let text = text.with("holder", holder.0).with("other", other);
                        Some(Violation::new("lease_token", &[index, holder.0.index()], text))
                    }
                }
            }
            Node::Store(store) => {
                let (count, token) = store.accepted;
                // The count restarts when the store does.
                let is_new = count != self.store_write_count && count > 0;
                self.store_write_count = count;
                if !is_new {
                    return None;
                }
                self.accepted += 1;
                if token < self.newest_token {
                    let text = Text::new("breach-lease-fenced").with("token", token);
                    let text = text.with("newest", self.newest_token);
                    return Some(Violation::new("lease_fenced", &[index], text));
                }
                self.newest_token = self.newest_token.max(token);
                None
            }
        }
    }
}
