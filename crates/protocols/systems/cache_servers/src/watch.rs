//! The invariant that a cache server never stores a value older than an invalidation it has received.

use netsplit_sim::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::Member;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Checks each value that a cache server stores.
#[derive(Clone, Debug, Default)]
pub struct Watch;

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// Checks `no_old_value`.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let cache = nodes.get(node_id.index())?.server()?.cache()?;
        let key = cache.just_stored?;
        let (_, cached_write) = cache.items.get(&key)?;
        let invalidating_write =
            cache.deleted.get(&key).filter(|invalidating_write| *invalidating_write > cached_write)?;
        let text = Text::new("cache-breach-old").with("server", node_id).with("key", names::format_key(key));
        let text = text.with("made", *cached_write).with("told", *invalidating_write);
        Some(Violation::new("no_old_value", &[node_id.index()], text))
    }
}
