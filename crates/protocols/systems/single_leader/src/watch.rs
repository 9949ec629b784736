//! Invariants: an acknowledged write is on enough followers, and a write that has been read is never
//! discarded.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;

/// Tracks each server's latest acknowledged write, and how many writes it discarded after they were read.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    acknowledged: Map<u32, u64>,
    discarded_after_read: Map<u32, u64>,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks both invariants after an event.
    ///
    /// - `acknowledged_is_copied`: when a leader that waits for followers acknowledges a write, the required
    ///   number of followers have it.
    /// - `read_is_kept`: no server discards a write that a client read there before a follower had confirmed
    ///   it.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let leader = nodes.get(node_id.index())?.server()?;
        let discarded_before =
            self.discarded_after_read.insert(node_id.0, leader.discarded_after_read).unwrap_or(0);
        if leader.discarded_after_read > discarded_before {
            let text = Text::new("breach-read-is-kept").with("node", node_id);
            return Some(Violation::new("read_is_kept", &[node_id.index()], text));
        }
        if !leader.waits_for_followers || leader.required_confirmations() == 0 {
            return None;
        }
        let (index, entry) = leader.acknowledged.iter().next_back()?;
        let last_checked = self.acknowledged.insert(node_id.0, *index);
        if last_checked == Some(*index) {
            return None;
        }
        // Skip followers that are down, since only their disk can tell, and those that follow a newer leader,
        // since they may have discarded the write.
        let lacks_write = |peer: &&NodeId| {
            let server = nodes.get(peer.index()).and_then(AsServer::server);
            let comparable = server.filter(|server| up[peer.index()] && server.epoch <= leader.epoch);
            comparable.is_some_and(|server| server.log.get(*index as usize - 1) != Some(entry))
        };
        let lacking_count = leader.peers.iter().filter(lacks_write).count();
        if leader.peers.len() - lacking_count >= leader.required_confirmations() {
            return None;
        }
        let text =
            Text::new("breach-acknowledged-is-copied").with("node", node_id).with("key", entry.operation.key);
        Some(Violation::new(
            "acknowledged_is_copied",
            &[node_id.index()],
            text.with("without", lacking_count as u64),
        ))
    }
}
