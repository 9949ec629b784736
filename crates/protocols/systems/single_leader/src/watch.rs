//! What is promised at the moment of an acknowledgement: so many followers have the write. And what becomes of reads.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;

/// What was seen of each server: the latest write that it has acknowledged, and how many it gave up that had been read.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    acknowledged: Map<u32, u64>,
    vanished: Map<u32, u64>,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// - `acknowledged_is_copied`: when a leader that waits for followers acknowledges a write, as many have it as it must wait for.
    /// - `read_is_kept`: no server gives up a write that a client has read there before it was acknowledged.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let leader = nodes.get(who.index())?.server()?;
        if leader.vanished > self.vanished.insert(who.0, leader.vanished).unwrap_or(0) {
            let text = Text::new("breach-read-is-kept").with("node", who);
            return Some(Violation::new("read_is_kept", &[who.index()], text));
        }
        let waits = leader.waits && leader.needed() > 0;
        let (index, entry) = leader.acknowledged.iter().next_back().filter(|_| waits)?;
        if self.acknowledged.insert(who.0, *index) == Some(*index) {
            return None;
        }
        // One that is down has it on disk or not, and one that follows a newer leader may have given it up since.
        let lacks = |peer: &&NodeId| {
            let server = nodes.get(peer.index()).and_then(AsServer::server);
            let knows = server.filter(|server| up[peer.index()] && server.epoch <= leader.epoch);
            knows.is_some_and(|server| server.log.get(*index as usize - 1) != Some(entry))
        };
        let without = leader.peers.iter().filter(lacks).count();
        (leader.peers.len() - without < leader.needed()).then(|| {
            let text =
                Text::new("breach-acknowledged-is-copied").with("node", who).with("key", entry.operation.key);
            Violation::new("acknowledged_is_copied", &[who.index()], text.with("without", without as u64))
        })
    }
}
