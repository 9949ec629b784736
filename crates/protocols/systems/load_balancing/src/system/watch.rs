//! Invariants on each balancer's internal state.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::balancer::Balancer;
use super::tier::Tier;
use netsplit_parts::host::AsServer;

/// The number of balancer events between checks of the active request counts.
const NOW_AND_THEN: u64 = 64;

/// Checks the balancers' invariants.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// For each balancer, the version of its rotation that was checked last.
    lists: Vec<u64>,
    events: u64,
    told_left_out: bool,
    told_open: bool,
}

impl Watch {
    /// `left_out_unused`: no backend that a health check excludes is in rotation.
    fn left_out(&mut self, who: NodeId, balancer: &Balancer) -> Option<Violation> {
        if self.lists.len() <= who.index() {
            self.lists.resize(who.index() + 1, 0);
        }
        let lists = balancer.lists()?;
        if self.told_left_out || std::mem::replace(&mut self.lists[who.index()], lists) == lists {
            return None;
        }
        let backend = balancer.node(balancer.used_though_out()?);
        self.told_left_out = true;
        let text = Text::new("breach-lb-left-out").with("node", who).with("backend", backend);
        Some(Violation::new("left_out_unused", &[who.index(), backend.index()], text))
    }

    /// `open_counted`: a balancer's active request count for a backend equals its attempts in flight there.
    fn open(&mut self, who: NodeId, balancer: &Balancer) -> Option<Violation> {
        self.events += 1;
        if self.told_open || !self.events.is_multiple_of(NOW_AND_THEN) {
            return None;
        }
        let mut live = vec![0; balancer.peers().len()];
        balancer.tries().for_each(|(backend, _)| live[backend as usize] += 1);
        let mut books = balancer.peers().iter().zip(live).zip(0..);
        let ((peer, live), at) = books.find(|((peer, live), _)| peer.open != *live)?;
        self.told_open = true;
        let backend = balancer.node(at);
        let text = Text::new("breach-lb-open").with("node", who).with("backend", backend);
        let text = text.with("counted", peer.open).with("under_way", live);
        Some(Violation::new("open_counted", &[who.index(), backend.index()], text))
    }
}

impl<N: AsServer<Tier>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let balancer = nodes.get(who.index())?.server()?.balancer()?;
        self.left_out(who, balancer).or_else(|| self.open(who, balancer))
    }
}
