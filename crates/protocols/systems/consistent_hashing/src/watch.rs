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
    reported: Set<u32>,
}

/// Whether both servers may serve the same moved arc.
fn serve_same_arc(a: &Shard, b: &Shard) -> bool {
    let a = &a.ownership;
    let b = &b.ownership;
    let arcs = a.records.keys().chain(b.records.keys());
    a.me != b.me && arcs.into_iter().any(|arc| a.owns(*arc) && b.owns(*arc))
}

impl<N: AsServer<Shard>> watch::Watch<N> for Watch {
    /// `one_owner`: no two servers serve the same arc.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let live_shard = |node: u32| {
            let position = node as usize;
            nodes.get(position)?.server().filter(|_| up.get(position) == Some(&true))
        };
        let shard = live_shard(node_id.0)?;
        let by_join = || {
            let joiner = live_shard(shard.ownership.joiner())?;
            let still_serves = |old: &u32| {
                live_shard(*old).is_some_and(|old_owner| !old_owner.ownership.handed_to_joiner)
                    && !self.reported.contains(old)
            };
            Some((*joiner.ownership.moved.keys().find(|old| still_serves(old))?, joiner.ownership.me))
        };
        let by_leave = || {
            let others = (0..=shard.ownership.joiner()).filter(|other| !self.reported.contains(other));
            let other = others.filter_map(live_shard).find(|other| serve_same_arc(shard, other))?;
            Some((other.ownership.me, node_id.0))
        };
        let (old, new) = by_join().or_else(by_leave)?;
        self.reported.add(old);
        let text = Text::new("ring-breach-owners").with("old", NodeId(old)).with("new", NodeId(new));
        Some(Violation::new("one_owner", &[old as usize, new as usize], text))
    }
}
