//! Safety invariants, checked by an observer that sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::Member;
use netsplit_parts::host::AsServer;

/// The number of recent writes that the observer remembers.
const KEPT: usize = 1024;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Each node's last committed write and history digest.
    last: Vec<(u64, u64)>,
    /// For each recent write: its number, the history digest, and the first node that committed it.
    known: Vec<(u64, u64, usize)>,
    told: [bool; 2],
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// After `who` handled an event; `up[i]` says whether node i is running.
    ///
    /// - `chain_history`: all servers commit the same writes in the same order (the paper's update propagation invariant, as far
    ///   as it concerns what is committed).
    /// - `chain_kept`: when the tail commits a write, every server that is up and that the master counts on has it on disk.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let me = who.index();
        let server = nodes[me].server()?.replica()?;
        self.last.resize(nodes.len(), (0, 0));
        let (number, history) = server.committed;
        if self.last[me] == (number, history) || number == 0 {
            return None;
        }
        self.last[me] = (number, history);
        self.known.resize(KEPT, (0, 0, 0));
        let slot = &mut self.known[number as usize % KEPT];
        if slot.0 < number {
            *slot = (number, history, me);
        }
        let (_, other, first) = *slot;
        if slot.0 == number && other != history && !std::mem::replace(&mut self.told[0], true) {
            let text =
                Text::new("breach-chain-history").with("node", who).with("other", NodeId(first as u32));
            return Some(Violation::new("chain_history", &[me, first], text.with("number", number)));
        }
        if !server.is_tail() {
            return None;
        }
        let master = nodes.iter().find_map(|node| node.server()?.master())?;
        let lacks =
            master.plan.seats.iter().filter(|seat| seat.whole && up[seat.node.index()]).find(|seat| {
                let other = nodes[seat.node.index()].server().and_then(Member::replica);
                other.is_some_and(|other| other.whole && other.durable < number)
            })?;
        let text =
            Text::new("breach-chain-kept").with("node", who).with("other", lacks.node).with("number", number);
        let breach = Violation::new("chain_kept", &[me, lacks.node.index()], text);
        (!std::mem::replace(&mut self.told[1], true)).then_some(breach)
    }

    fn heap(&self) -> usize {
        self.known.len() * size_of::<(u64, u64, usize)>()
    }
}
