//! Checks that at most one node serves a key at any time.

use netsplit_sim::NodeId;
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Shard;
use netsplit_parts::host::AsServer;

/// The invariant checker. It reports a violation once per old owner.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    told: Set<u32>,
}

/// Whether both servers may serve the same moved arc.
fn share(a: &Shard, b: &Shard) -> bool {
    let (a, b) = (&a.chart, &b.chart);
    let arcs = a.titles.keys().chain(b.titles.keys());
    a.me != b.me && arcs.into_iter().any(|arc| a.owns(*arc) && b.owns(*arc))
}

impl<N: AsServer<Shard>> watch::Watch<N> for Watch {
    /// `one_owner`: no two servers serve the same arc.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let at = |node: u32| {
            let place = node as usize;
            nodes.get(place)?.server().filter(|_| up.get(place) == Some(&true))
        };
        let shard = at(who.0)?;
        let by_join = || {
            let joiner = at(shard.chart.joiner())?;
            let both = |old: &u32| at(*old).is_some_and(|o| !o.chart.given) && !self.told.contains(old);
            Some((*joiner.chart.moved.keys().find(|old| both(old))?, joiner.chart.me))
        };
        let by_leave = || {
            let others = (0..=shard.chart.joiner()).filter(|other| !self.told.contains(other));
            let other = others.filter_map(at).find(|other| share(shard, other))?;
            Some((other.chart.me, who.0))
        };
        let (old, new) = by_join().or_else(by_leave)?;
        self.told.add(old);
        let text = Text::new("ring-breach-owners").with("old", NodeId(old)).with("new", NodeId(new));
        Some(Violation::new("one_owner", &[old as usize, new as usize], text))
    }
}
