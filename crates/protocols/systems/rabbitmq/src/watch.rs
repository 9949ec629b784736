//! RabbitMQ's invariants, checked by an observer that sees every node.

use std::collections::VecDeque;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::fifo::{Effect, Message};
use super::{Broker, Consumer, DEAD, MAIN, Member, QUEUES};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::AsServer;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// By queue: the digest of effects after each log entry, from the first broker that applied it.
    effect_digests: [Chunked<u64>; QUEUES as usize],
    /// The key and value of each message in the dead-letter queue.
    dead_letters: Set<(u64, u64)>,
    /// The id of the newest unsettled message at the queue's leader, or 0 if there is none.
    newest_unsettled: u64,
    /// By broker: its incarnation, and the value of `newest_unsettled` when that incarnation started.
    unsettled_at_start: Map<u32, (u32, u64)>,
    reported: Set<&'static str>,
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

fn violation_for(invariant: &'static str, id: &'static str, node: usize, message_id: u64) -> Violation {
    Violation::new(invariant, &[node], Text::new(id).with("place", message_id))
}

impl Watch {
    /// `same_queue`: all replicas of a queue have produced the same effects after the same log entry.
    fn same_queue(&mut self, broker: &Broker) -> Option<Violation> {
        let mut first_mismatch = None;
        for entry in broker.applied_in_event.iter().filter(|entry| broker.is_quorum_queue(entry.queue)) {
            let digests = &mut self.effect_digests[entry.queue as usize];
            match digests.get(entry.index as usize - 1) {
                None => digests.push(entry.digest),
                Some(digest) if *digest != entry.digest && first_mismatch.is_none() => {
                    first_mismatch = Some(entry.index)
                }
                Some(_) => {}
            }
        }
        let text = Text::new("breach-rabbitmq-differs")
            .with("node", NodeId(broker.me))
            .with("index", first_mismatch?);
        Some(Violation::new("same_queue", &[broker.me as usize], text))
    }

    /// `handled`: a broker that leads the queue after a restart has the unprocessed messages from before. It may lack
    /// later ones, because it may have been deposed without knowing.
    fn survives_restart(&mut self, broker: &Broker) -> Option<Violation> {
        let (incarnation, unsettled_at_start) =
            self.unsettled_at_start.get_or_insert_with(broker.me, || (0, 0));
        if *incarnation != broker.incarnation {
            *incarnation = broker.incarnation;
            *unsettled_at_start = self.newest_unsettled;
        }
        if broker.applied_in_event.is_empty() || !broker.leads(MAIN) {
            return None;
        }
        let queue = &broker.queues[MAIN as usize];
        // A Raft leader has caught up once it has applied an entry of its own term.
        if !broker.is_classic() && queue.replica.log.term_at(queue.applied) != queue.replica.term {
            return None;
        }
        let newest = (*unsettled_at_start).min(self.newest_unsettled);
        self.newest_unsettled = queue.fifo.newest_unsettled().unwrap_or(0);
        if newest <= queue.fifo.counts.entered {
            return None;
        }
        Some(violation_for("handled", "breach-rabbitmq-unsynced", broker.me as usize, newest))
    }

    /// Checks the queues' effects for `handled`, `delivered_once`, `in_order` and `letters_kept`. The last
    /// requires that a dead letter is removed only once it is in the dead-letter queue.
    fn check_effects(&mut self, broker: &Broker) -> Vec<Violation> {
        let violation =
            |invariant, id, message_id| violation_for(invariant, id, broker.me as usize, message_id);
        let mut violations = Vec::new();
        let mut minor_violations = Vec::new();
        for (queue, effect) in &broker.effects {
            match effect {
                Effect::Enqueued(letter) if *queue == DEAD => {
                    self.dead_letters.add((letter.key, letter.value));
                }
                Effect::Dropped(message) => {
                    violations.push(violation("handled", "breach-rabbitmq-dropped", message.place))
                }
                Effect::Lost(message) => {
                    violations.push(violation("handled", "breach-rabbitmq-lost", message.place))
                }
                Effect::DeadLetterRemoved(Message { key, value, place, .. })
                    if !self.dead_letters.contains(&(*key, *value)) =>
                {
                    violations.push(violation("letters_kept", "breach-rabbitmq-letter", *place))
                }
                Effect::Deliver(_, message) if message.again => {
                    minor_violations.push(violation("delivered_once", "breach-rabbitmq-again", message.place))
                }
                _ => {}
            }
        }
        if broker.queues[MAIN as usize].fifo.counts.disordered > 0 {
            minor_violations.push(violation("in_order", "breach-rabbitmq-order", 0));
        }
        violations.append(&mut minor_violations);
        violations
    }

    /// `prefetch`: a consumer never exceeds its prefetch limit. `one_consumer`: no two consumers hold the
    /// same message, except after a lost connection or a timeout.
    fn check_consumer<N: AsServer<Member>>(
        node_id: NodeId,
        receiver: &Consumer,
        nodes: &[N],
        up: &[bool],
    ) -> Option<Violation> {
        let delivered = receiver.held.back().copied().or(receiver.work.map(|(_, message)| message))?;
        if receiver.unacknowledged() > receiver.prefetch_limit() {
            return Some(violation_for(
                "prefetch",
                "breach-rabbitmq-prefetch",
                node_id.index(),
                delivered.place,
            ));
        }
        let brokers = nodes.iter().filter_map(|node| node.server()?.broker());
        let newest = brokers.map(|broker| &broker.queues[MAIN as usize]).max_by_key(|queue| queue.applied)?;
        // After a timeout, a redelivery can arrive before the previous holder learns that it was canceled.
        let is_active = |consumer: &Consumer| {
            let queue_entry = consumer.session.and_then(|session| newest.fifo.consumers.get(&session));
            queue_entry.is_some_and(|queue_entry| queue_entry.away.is_none() && !queue_entry.canceled)
        };
        let other = nodes.iter().enumerate().position(|(index, node)| {
            let Some(other) = node.server().and_then(Member::consumer) else { return false };
            index != node_id.index()
                && up[index]
                && other.holds_message(delivered.place)
                && is_active(other)
                && is_active(receiver)
        })?;
        let text = Text::new("breach-rabbitmq-two").with("node", node_id).with("other", NodeId(other as u32));
        Some(Violation::new("one_consumer", &[node_id.index(), other], text.with("place", delivered.place)))
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let violations: Vec<Violation> = match nodes.get(node_id.index())?.server()? {
            Member::Broker(broker) if broker.applied_in_event.is_empty() => {
                return self.survives_restart(broker);
            }
            Member::Broker(broker) => {
                let mismatch = self.same_queue(broker);
                let bad_effects = self.check_effects(broker);
                let lost_in_restart = self.survives_restart(broker);
                mismatch.into_iter().chain(lost_in_restart).chain(bad_effects).collect()
            }
            Member::Consumer(consumer) if consumer.has_new_delivery => {
                Self::check_consumer(node_id, consumer, nodes, up).into_iter().collect()
            }
            Member::Consumer(_) => return None,
        };
        // Report only the first violation of each invariant.
        for violation in violations {
            if self.reported.add(violation.invariant) {
                self.pending.push_back(violation);
            }
        }
        self.pending.pop_front()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn heap_bytes(&self) -> usize {
        self.effect_digests.iter().map(Chunked::heap_bytes).sum::<usize>() + 16 * self.dead_letters.len()
    }
}
