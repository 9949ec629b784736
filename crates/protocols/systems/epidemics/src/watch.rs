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
    deletions: Map<(u64, u32), Version>,
}

impl<N: AsServer<Site>> watch::Watch<N> for Watch {
    /// - `certificate_wakes`: a dormant death certificate is reactivated when an older version reappears.
    /// - `deleted_stays`: a site that has seen a deletion never stores the deleted version again.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let site = nodes.get(node_id.index())?.server()?;
        let is_dormant = |key: &&u64| site.items().get(key).is_some_and(|item| item.dormant);
        if let Some(key) = site.stale_keys.iter().find(is_dormant) {
            let text = Text::new("breach-epidemics-asleep")
                .with("node", node_id)
                .with("key", names::format_key(*key));
            return Some(Violation::new("certificate_wakes", &[node_id.index()], text));
        }
        let mut resurrected = None;
        for (key, versioned) in &site.stored_items {
            let key_at_site = (*key, node_id.0);
            if versioned.value.is_none() {
                self.deletions.insert(key_at_site, versioned.version);
            } else if self.deletions.get(&key_at_site).is_some_and(|deleted| versioned.version < *deleted) {
                // Report each resurrection only once.
                self.deletions.remove(&key_at_site);
                resurrected = Some(*key);
            }
        }
        let key = resurrected?;
        let text =
            Text::new("breach-epidemics-deleted").with("node", node_id).with("key", names::format_key(key));
        Some(Violation::new("deleted_stays", &[node_id.index()], text))
    }
}
