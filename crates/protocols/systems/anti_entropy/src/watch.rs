//! The last-writer-wins invariant.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::protocol::Replica;
use netsplit_parts::host::AsServer;

/// Checks every version that a replica overwrites.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    told: bool,
}

impl<N: AsServer<Replica>> watch::Watch<N> for Watch {
    /// `newer_stays`: no version is overwritten by one with a lower timestamp.
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let replica = nodes.get(who.index()).filter(|_| !self.told)?.server()?;
        let older = |(key, had): &&(u64, _)| replica.items.get(key).is_some_and(|item| item.version < *had);
        let (key, _) = replica.replaced.iter().find(older)?;
        self.told = true;
        let text = Text::new("breach-lww-newer").with("node", who).with("key", *key);
        Some(Violation::new("newer_stays", &[who.index()], text))
    }
}
