//! Invariants that deleted items stay deleted.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::Version;
use super::site::Site;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Tracks the deletions that each site has seen.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The version of the latest deletion seen, by key and site.
    known: Map<(u64, u32), Version>,
}

impl<N: AsServer<Site>> watch::Watch<N> for Watch {
    /// - `certificate_wakes`: a dormant death certificate is reactivated when an older version reappears.
    /// - `deleted_stays`: a site that has seen a deletion never stores the deleted version again.
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let site = nodes.get(who.index())?.server()?;
        let sleeps = |key: &&u64| site.items().get(key).is_some_and(|item| item.dormant);
        if let Some(key) = site.met.iter().find(sleeps) {
            let text =
                Text::new("breach-epidemics-asleep").with("node", who).with("key", names::format_key(*key));
            return Some(Violation::new("certificate_wakes", &[who.index()], text));
        }
        let mut risen = None;
        for (key, held) in &site.taken {
            let place = (*key, who.0);
            if held.value.is_none() {
                self.known.insert(place, held.version);
            } else if self.known.get(&place).is_some_and(|deleted| held.version < *deleted) {
                // Report each resurrection only once.
                self.known.remove(&place);
                risen = Some(*key);
            }
        }
        let key = risen?;
        let text =
            Text::new("breach-epidemics-deleted").with("node", who).with("key", names::format_key(key));
        Some(Violation::new("deleted_stays", &[who.index()], text))
    }
}
