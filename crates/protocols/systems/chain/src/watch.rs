//! Safety invariants, checked by an observer that sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::Member;
use netsplit_parts::host::AsServer;

/// The number of recent writes that the observer remembers.
const RECENT_WRITES: usize = 1024;

/// The first commit of a write at any server.
#[derive(Clone, Copy, Debug, Default)]
struct Commit {
    number: u64,
    /// Digest of all writes up to and including this one.
    history: u64,
    node: usize,
}

#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Each node's last committed write and history digest.
    last_committed: Vec<(u64, u64)>,
    /// The first commit of each recent write.
    recent_commits: Vec<Commit>,
    has_reported_history: bool,
    has_reported_kept: bool,
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// After `node_id` handled an event; `up[i]` says whether node i is running.
    ///
    /// - `chain_history`: all servers commit the same writes in the same order (the paper's update propagation invariant, as far
    ///   as it concerns what is committed).
    /// - `chain_kept`: when the tail commits a write, every server that is up and that the master counts on has it on disk.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let me = node_id.index();
        let server = nodes[me].server()?.replica()?;
        self.last_committed.resize(nodes.len(), (0, 0));
        let (number, history) = server.committed;
        if self.last_committed[me] == (number, history) || number == 0 {
            return None;
        }
        self.last_committed[me] = (number, history);
        self.recent_commits.resize(RECENT_WRITES, Commit::default());
        let slot = &mut self.recent_commits[number as usize % RECENT_WRITES];
        if slot.number < number {
            *slot = Commit { number, history, node: me };
        }
        let Commit { history: first_history, node: first, .. } = *slot;
        if slot.number == number && first_history != history && !self.has_reported_history {
            self.has_reported_history = true;
            let text =
                Text::new("breach-chain-history").with("node", node_id).with("other", NodeId(first as u32));
            return Some(Violation::new("chain_history", &[me, first], text.with("number", number)));
        }
        if !server.is_tail() || self.has_reported_kept {
            return None;
        }
        let master = nodes.iter().find_map(|node| node.server()?.master())?;
        let lagging = master
            .plan
            .members
            .iter()
            .filter(|member| member.has_full_state && up[member.node.index()])
            .find(|member| {
                let other = nodes[member.node.index()].server().and_then(Member::replica);
                other.is_some_and(|other| other.has_full_state && other.durable < number)
            })?;
        let text = Text::new("breach-chain-kept")
            .with("node", node_id)
            .with("other", lagging.node)
            .with("number", number);
        self.has_reported_kept = true;
        Some(Violation::new("chain_kept", &[me, lagging.node.index()], text))
    }

    fn heap_bytes(&self) -> usize {
        self.recent_commits.len() * size_of::<Commit>()
    }
}
