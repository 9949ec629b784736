//! The last-writer-wins invariant.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::protocol::Replica;
use netsplit_parts::host::AsServer;

/// Checks every version that a replica overwrites.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watch {
    reported: bool,
}

impl<N: AsServer<Replica>> watch::Watch<N> for Watch {
    /// `newer_stays`: no version is overwritten by one with a lower timestamp.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        if self.reported {
            return None;
        }
        let replica = nodes.get(node_id.index())?.server()?;
        let went_backward =
            |(key, previous): &&(u64, _)| replica.items.get(key).is_some_and(|item| item.version < *previous);
        let (key, _) = replica.replaced.iter().find(went_backward)?;
        self.reported = true;
        let text = Text::new("breach-lww-newer").with("node", node_id).with("key", *key);
        Some(Violation::new("newer_stays", &[node_id.index()], text))
    }
}
