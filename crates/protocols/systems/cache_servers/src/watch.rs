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
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let cache = nodes.get(who.index())?.server()?.cache()?;
        let key = cache.set?;
        let (_, made) = cache.items.get(&key)?;
        let told = cache.deleted.get(&key).filter(|told| *told > made)?;
        let text = Text::new("cache-breach-old").with("server", who).with("key", names::format_key(key));
        let text = text.with("made", *made).with("told", *told);
        Some(Violation::new("no_old_value", &[who.index()], text))
    }
}
