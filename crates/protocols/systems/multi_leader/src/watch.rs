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
    known: Vec<[u64; 3]>,
}

impl<N: AsServer<Site>> watch::Watch<N> for Watch {
    /// - `no_write_dropped`: an acknowledged write is overwritten only by a causally later one.
    /// - `replaced_stays_away`: no version is overwritten by a causally older one.
    /// - `taken_once`: no site applies the same change twice.
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let site = nodes.get(who.index())?.server()?;
        self.known.resize(nodes.len(), [0; 3]);
        let now = [site.dropped, site.undone, site.twice];
        let before = std::mem::replace(&mut self.known[who.index()], now);
        let breach = |id, text| Some(Violation::new(id, &[who.index()], Text::new(text).with("node", who)));
        match now.iter().zip(before).position(|(now, before)| *now > before)? {
            0 => breach("no_write_dropped", "breach-no-write-dropped"),
            1 => breach("replaced_stays_away", "breach-replaced-stays-away"),
            _ => breach("taken_once", "breach-taken-once"),
        }
    }
}
