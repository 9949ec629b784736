//! Invariants of conflict resolution.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::site::Site;
use netsplit_parts::host::AsServer;

/// Tracks each site's counts of dropped writes, reverted versions, duplicate changes and lossy merges.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    last_counts: Vec<[u64; 4]>,
    unreported: Vec<Violation>,
}

impl<N: AsServer<Site>> watch::Watch<N> for Watch {
    /// - `no_write_dropped`: an acknowledged write is overwritten only by a causally later one.
    /// - `replaced_stays_away`: no version is overwritten by a causally older one.
    /// - `taken_once`: no site applies the same change twice.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let site = nodes.get(node_id.index())?.server()?;
        self.last_counts.resize(nodes.len(), [0; 4]);
        let counts = [
            (site.acknowledgments.dropped, "no_write_dropped", "breach-no-write-dropped"),
            (site.undone, "replaced_stays_away", "breach-replaced-stays-away"),
            (site.duplicates_applied, "taken_once", "breach-taken-once"),
            (site.lossy_merges, "no_write_dropped", "breach-lossy-merge"),
        ];
        for ((count, invariant, text_id), last) in
            counts.into_iter().zip(&mut self.last_counts[node_id.index()])
        {
            let previous = std::mem::replace(last, count);
            if count > previous {
                let text = Text::new(text_id).with("node", node_id);
                self.unreported.insert(0, Violation::new(invariant, &[node_id.index()], text));
            }
        }
        self.unreported.pop()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.unreported.pop()
    }
}
