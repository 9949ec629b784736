//! RabbitMQ's invariants, checked by an observer that sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Set;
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
    prints: [Chunked<u64>; QUEUES as usize],
    /// The key and value of each message in the dead-letter queue.
    buried: Set<(u64, u64)>,
    /// The incarnation of a classic queue's broker, and the id of its newest unsettled message.
    classic: Option<(u32, u64)>,
    told: Set<&'static str>,
}

fn breach(invariant: &'static str, id: &'static str, nodes: &[usize], place: u64) -> Option<Violation> {
    Some(Violation::new(invariant, nodes, Text::new(id).with("place", place)))
}

impl Watch {
    /// `same_queue`: all replicas of a queue have produced the same effects after the same log entry.
    fn same_queue(&mut self, broker: &Broker) -> Option<Violation> {
        let mut wrong = None;
        for (queue, index, print) in broker.fresh.iter().filter(|(queue, ..)| broker.is_raft(*queue)) {
            let known = &mut self.prints[*queue as usize];
            match known.get(*index as usize - 1) {
                Some(other) if other == print => {}
                None => known.push(*print),
                Some(_) => _ = wrong.get_or_insert(*index),
            }
        }
        let text = Text::new("breach-rabbitmq-differs").with("node", NodeId(broker.me)).with("index", wrong?);
        Some(Violation::new("same_queue", &[broker.me as usize], text))
    }

    /// `handled`: a classic queue still has its unprocessed messages after a restart.
    fn survives_restart(&mut self, broker: &Broker) -> Option<Violation> {
        if !broker.is_classic() || !broker.leads(MAIN) {
            return None;
        }
        let fifo = &broker.queues[MAIN as usize].fifo;
        let (life, newest) = self.classic.replace((broker.life, fifo.newest_unsettled().unwrap_or(0)))?;
        if life == broker.life || newest <= fifo.counts.entered {
            return None;
        }
        breach("handled", "breach-rabbitmq-unsynced", &[broker.me as usize], newest)
    }

    /// Checks the queues' effects for `handled`, `delivered_once`, `in_order` and `letters_kept`. The last
    /// requires that a dead letter is removed only once it is in the dead-letter queue.
    fn effects(&mut self, broker: &Broker) -> Vec<Option<Violation>> {
        let me = [broker.me as usize];
        let (mut found, mut mild) = (Vec::new(), Vec::new());
        for (queue, effect) in &broker.effects {
            match effect {
                Effect::Entered(letter) if *queue == DEAD => _ = self.buried.add((letter.key, letter.value)),
                Effect::Dropped(message) => {
                    found.push(breach("handled", "breach-rabbitmq-dropped", &me, message.place));
                }
                Effect::Lost(message) => {
                    found.push(breach("handled", "breach-rabbitmq-lost", &me, message.place));
                }
                Effect::Buried(Message { key, value, place, .. })
                    if !self.buried.contains(&(*key, *value)) =>
                {
                    found.push(breach("letters_kept", "breach-rabbitmq-letter", &me, *place));
                }
                Effect::Deliver(_, message) if message.again => {
                    mild.push(breach("delivered_once", "breach-rabbitmq-again", &me, message.place));
                }
                _ => {}
            }
        }
        if broker.queues[MAIN as usize].fifo.counts.disordered > 0 {
            mild.push(breach("in_order", "breach-rabbitmq-order", &me, 0));
        }
        found.append(&mut mild);
        found
    }

    /// `prefetch`: a consumer never exceeds its prefetch limit. `one_consumer`: no two consumers hold the
    /// same message, except after a lost connection or a timeout.
    fn consumer<N: AsServer<Member>>(
        who: NodeId,
        me: &Consumer,
        nodes: &[N],
        up: &[bool],
    ) -> Option<Violation> {
        let got = me.held.back().copied().or(me.work.map(|(_, message)| message))?;
        if me.unacknowledged() > me.most() {
            return breach("prefetch", "breach-rabbitmq-prefetch", &[who.index()], got.place);
        }
        let brokers = nodes.iter().filter_map(|node| node.server()?.broker());
        let newest = brokers.map(|broker| &broker.queues[MAIN as usize]).max_by_key(|queue| queue.applied)?;
        let stands = |consumer: &Consumer| {
            let known = consumer.session.and_then(|session| newest.fifo.consumers.get(&session));
            known.is_some_and(|known| known.away.is_none())
        };
        let other = nodes.iter().enumerate().position(|(at, node)| {
            let other = node.server().and_then(Member::consumer).filter(|_| at != who.index() && up[at]);
            other.is_some_and(|other| other.has(got.place) && stands(other) && stands(me))
        })?;
        let text = Text::new("breach-rabbitmq-two").with("node", who).with("other", NodeId(other as u32));
        Some(Violation::new("one_consumer", &[who.index(), other], text.with("place", got.place)))
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let found = match nodes.get(who.index())?.server()? {
            Member::Broker(broker) if broker.fresh.is_empty() => return None,
            Member::Broker(broker) => {
                let differs = self.same_queue(broker);
                let mut found = self.effects(broker);
                found.splice(0..0, [differs, self.survives_restart(broker)]);
                found
            }
            Member::Consumer(consumer) if consumer.got => vec![Self::consumer(who, consumer, nodes, up)],
            Member::Consumer(_) => return None,
        };
        // Report only the first violation of each invariant.
        found.into_iter().flatten().find(|breach| self.told.add(breach.invariant))
    }

    fn heap(&self) -> usize {
        self.prints.iter().map(Chunked::heap).sum::<usize>() + 16 * self.buried.len()
    }
}
