//! Invariants of conflict resolution.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::site::Site;
use netsplit_parts::host::AsServer;

/// Tracks each site's counts of dropped writes, reverted versions and duplicate changes.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    last_counts: Vec<[u64; 3]>,
}

impl<N: AsServer<Site>> watch::Watch<N> for Watch {
    /// - `no_write_dropped`: an acknowledged write is overwritten only by a causally later one.
    /// - `replaced_stays_away`: no version is overwritten by a causally older one.
    /// - `taken_once`: no site applies the same change twice.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let site = nodes.get(node_id.index())?.server()?;
        self.last_counts.resize(nodes.len(), [0; 3]);
        let counts = [site.dropped, site.undone, site.twice];
        let before = std::mem::replace(&mut self.last_counts[node_id.index()], counts);
        let violation =
            |id, text| Some(Violation::new(id, &[node_id.index()], Text::new(text).with("node", node_id)));
        match counts.iter().zip(before).position(|(count, previous)| *count > previous)? {
            0 => violation("no_write_dropped", "breach-no-write-dropped"),
            1 => violation("replaced_stays_away", "breach-replaced-stays-away"),
            _ => violation("taken_once", "breach-taken-once"),
        }
    }
}
