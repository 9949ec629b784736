//! Checks the properties of broadcast against the nodes' broadcasts and deliveries.
//!
//! Validity and agreement say that something happens eventually. They are checked whenever nothing is left that could
//! make it happen, short of a restart or a new broadcast, so a delay or a partition never violates them.

use netsplit_parts::process::Host;
use netsplit_sim::core::Core;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;
use netsplit_sim::{NodeId, watch};

use crate::member::{Event, Member, MessageSet};
use crate::message::{MessageId, Vector};
use crate::settled::Rounds;
use crate::{AGREEMENT, CAUSAL_ORDER, FIFO_ORDER, INTEGRITY, MAX_NODES, TOTAL_ORDER, VALIDITY};

/// A run keeps a limited number of violations, and those of one property must not crowd out the others.
const MAX_REPORTS: usize = 150;

#[derive(Clone, Default)]
struct MessageRecord {
    /// The broadcasts that happened before this one.
    past: Vector,
    /// For each node, the number of the event that delivered it, or 0.
    delivered_at: Vector,
    has_violated_validity: bool,
    has_violated_agreement: bool,
}

#[derive(Clone, Default)]
struct NodeRecord {
    event_count: u32,
    /// The broadcasts that happened before the node's next event.
    past: Vector,
    delivered: MessageSet,
    /// For each other node, this node's latest delivery of a message that both have delivered.
    last_common: [Option<(u32, MessageId)>; MAX_NODES],
}

#[derive(Clone, Default)]
pub(crate) struct Watch {
    /// Indexed by sender and sequence number.
    messages: [Vec<MessageRecord>; MAX_NODES],
    nodes: [NodeRecord; MAX_NODES],
    has_message_from_crashed_node: bool,
    rounds: Rounds,
    report_counts: Map<&'static str, usize>,
    unreported: Vec<Violation>,
}

impl Watch {
    fn report(&mut self, property: &'static str, node: usize, id: MessageId, text: Text) {
        let count = self.report_counts.get_or_insert_with(property, || 0);
        *count += 1;
        if *count <= MAX_REPORTS {
            let text = text.with("node", NodeId(node as u32)).with("message", id);
            self.unreported.insert(0, Violation::new(property, &[node], text));
        }
    }

    fn handle(&mut self, node: usize, event: Event) {
        self.nodes[node].event_count += 1;
        match event {
            Event::Broadcast(..) => {
                self.messages[node]
                    .push(MessageRecord { past: self.nodes[node].past, ..MessageRecord::default() });
                self.nodes[node].past[node] += 1;
            }
            Event::Hold(..) => {}
            Event::Deliver(id) => match self.messages[id.sender.index()].get_mut(id.sequence as usize) {
                Some(record) if record.delivered_at[node] == 0 => {
                    record.delivered_at[node] = self.nodes[node].event_count;
                    let MessageRecord { past, delivered_at, .. } = *record;
                    self.check_causal_order(node, id, past);
                    self.check_total_order(node, id, delivered_at);
                }
                _ => self.report(INTEGRITY, node, id, Text::new("broadcast-breach-integrity")),
            },
        }
    }

    fn check_causal_order(&mut self, node: usize, id: MessageId, mut past: Vector) {
        let next = self.nodes[node].delivered.first_missing;
        let skipped =
            |sender: usize| (next[sender] < past[sender]).then(|| MessageId::new(sender, next[sender]));
        if let Some(other) = skipped(id.sender.index()) {
            let text = Text::new("broadcast-breach-fifo").with("other", other).with("peer", id.sender);
            self.report(FIFO_ORDER, node, id, text);
        }
        if let Some(other) = (0..MAX_NODES).find_map(skipped) {
            self.report(CAUSAL_ORDER, node, id, Text::new("broadcast-breach-causal").with("other", other));
        }
        past[id.sender.index()] += 1;
        let record = &mut self.nodes[node];
        record.past = std::array::from_fn(|sender| record.past[sender].max(past[sender]));
        record.delivered.add(id);
    }

    fn check_total_order(&mut self, node: usize, id: MessageId, delivered_at: Vector) {
        let mut conflict = None;
        for peer in (0..MAX_NODES).filter(|peer| *peer != node && delivered_at[*peer] > 0) {
            self.nodes[node].last_common[peer] = Some((delivered_at[node], id));
            match &mut self.nodes[peer].last_common[node] {
                Some((at, other)) if *at > delivered_at[peer] => {
                    conflict = Some((NodeId(peer as u32), *other))
                }
                last => *last = Some((delivered_at[peer], id)),
            }
        }
        if let Some((peer, other)) = conflict {
            let text = Text::new("broadcast-breach-total").with("other", other).with("peer", peer);
            self.report(TOTAL_ORDER, node, id, text);
        }
    }

    /// Checks that `node` has delivered each settled message from `sender` that an `up` node has broadcast or delivered.
    fn check_missing(&mut self, node: usize, sender: usize, settled_count: u32, up: &[usize]) {
        let first = self.nodes[node].delivered.first_missing[sender];
        for sequence in (first..settled_count).take(MAX_REPORTS) {
            let id = MessageId::new(sender, sequence);
            let record = &mut self.messages[sender][sequence as usize];
            if record.delivered_at[node] > 0 {
                continue;
            }
            // Each message is reported at most once per property.
            let violates_validity = up.contains(&sender) && !record.has_violated_validity;
            record.has_violated_validity |= violates_validity;
            let witness =
                up.iter().find(|peer| record.delivered_at[**peer] > 0 && !record.has_violated_agreement);
            if let Some(peer) = witness {
                record.has_violated_agreement = true;
                let text = Text::new("broadcast-breach-agreement").with("peer", NodeId(*peer as u32));
                self.report(AGREEMENT, node, id, text);
            }
            if violates_validity {
                self.report(VALIDITY, node, id, Text::new("broadcast-breach-validity"));
            }
        }
    }
}

impl watch::Watch<Host<Member>> for Watch {
    fn inspect_engine(&mut self, core: &Core) {
        let is_down = |node: NodeId| !core.nodes[node.index()].up;
        self.has_message_from_crashed_node =
            core.nodes.iter().any(|node| !node.up) && core.in_flight().any(|message| is_down(message.from));
    }

    fn after(&mut self, hosts: &[Host<Member>], node: NodeId, _: &[bool]) -> Option<Violation> {
        let node = node.index();
        while let Some((_, event)) = hosts[node].events().get(self.nodes[node].event_count as usize) {
            self.handle(node, *event);
        }
        let broadcast_counts = self.messages.each_ref().map(|messages| messages.len() as u32);
        if self.has_message_from_crashed_node {
            self.rounds = Rounds::default();
        } else if let Some(settled) = self.rounds.advance(hosts, broadcast_counts) {
            let up: Vec<usize> = (0..hosts.len()).filter(|node| hosts[*node].is_up()).collect();
            for node in &up {
                (0..hosts.len()).for_each(|sender| self.check_missing(*node, sender, settled[sender], &up));
            }
        }
        self.unreported.pop()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.unreported.pop()
    }

    fn heap_bytes(&self) -> usize {
        self.messages.iter().map(Vec::len).sum::<usize>() * size_of::<MessageRecord>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::Content;

    #[test]
    fn repeated_and_invented_deliveries_violate_integrity() {
        let mut watch = Watch::default();
        let id = MessageId::new(0, 0);
        let events = [
            Event::Deliver(id),
            Event::Broadcast(id, Content::Statement),
            Event::Deliver(id),
            Event::Deliver(id),
        ];
        let reports = events.map(|event| {
            watch.handle(0, event);
            watch.unreported.pop().map(|violation| violation.invariant)
        });
        assert_eq!(reports, [Some(INTEGRITY), None, None, Some(INTEGRITY)]);
    }
}
