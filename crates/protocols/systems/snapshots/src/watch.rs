//! Checks that each snapshot is a consistent cut, and that it contains all the money.

use netsplit_parts::process::Host;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;
use netsplit_sim::{NodeId, watch};

use crate::account::{Account, Event};
use crate::{CONSISTENT_CUT, MAX_NODES, OPENING_BALANCE, SNAPSHOT_TOTAL};

#[derive(Clone, Default)]
pub(crate) struct Watch {
    event_counts: [usize; MAX_NODES],
    /// For each incomplete snapshot, the totals of the nodes that have finished it.
    parts: Map<u32, Vec<u32>>,
    unreported: Vec<Violation>,
}

impl Watch {
    fn check(&mut self, node: NodeId, event: Event, node_count: usize) -> Option<Violation> {
        match event {
            Event::Receive { from, transfer, received_after } if *transfer.sent_after > received_after => {
                let text = Text::new("snapshots-breach-cut")
                    .with("snapshot", *transfer.sent_after)
                    .with("amount", transfer.amount)
                    .with("node", node)
                    .with("sender", from);
                Some(Violation::new(CONSISTENT_CUT, &[from.index(), node.index()], text))
            }
            Event::Finish { snapshot, total } => {
                let parts = self.parts.get_or_insert_with(snapshot, Vec::new);
                parts.push(total);
                if parts.len() < node_count {
                    return None;
                }
                let total: u32 = self.parts.remove(&snapshot)?.iter().sum();
                let expected = node_count as u32 * OPENING_BALANCE;
                let text = Text::new("snapshots-breach-total")
                    .with("snapshot", snapshot)
                    .with("total", total)
                    .with("expected", expected);
                (total != expected)
                    .then(|| Violation::new(SNAPSHOT_TOTAL, &Vec::from_iter(0..node_count), text))
            }
            _ => None,
        }
    }
}

impl watch::Watch<Host<Account>> for Watch {
    fn after(&mut self, hosts: &[Host<Account>], node: NodeId, _: &[bool]) -> Option<Violation> {
        while let Some((_, event)) = hosts[node.index()].events().get(self.event_counts[node.index()]) {
            self.event_counts[node.index()] += 1;
            if let Some(violation) = self.check(node, *event, hosts.len()) {
                self.unreported.insert(0, violation);
            }
        }
        self.unreported.pop()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.unreported.pop()
    }
}
