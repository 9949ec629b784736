//! What must hold whatever fails, checked by an observer who sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::fifo::{Effect, Message};
use super::{Broker, Consumer, DEAD, MAIN, Member, QUEUES};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::AsServer;

/// Watches the nodes, event by event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Of each queue: the digest of all that followed from its log up to each entry, as some broker had it first.
    prints: [Chunked<u64>; QUEUES as usize],
    /// Letters that are in the queue for them: key and value.
    buried: Set<(u64, u64)>,
    /// The life of a classic queue's broker, and the newest message that was unsettled in it.
    classic: Option<(u32, u64)>,
    told: Set<&'static str>,
}

fn breach(invariant: &'static str, id: &'static str, nodes: &[usize], place: u64) -> Option<Violation> {
    Some(Violation::new(invariant, nodes, Text::new(id).with("place", place)))
}

impl Watch {
    /// `same_queue`: all replicas of a queue come to the same after the same entry of its log.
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

    /// What the queues themselves say: `handled`, `delivered_once`, `in_order`, and `letters_kept`: a dead letter leaves its queue only once it is
    /// in the other one.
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

    /// `prefetch`: a consumer has no more than it is to have; `one_consumer`: nobody else has a message that it got, but after a
    /// lost connection or too long a time.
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
        // Each is told once.
        found.into_iter().flatten().find(|breach| self.told.add(breach.invariant))
    }

    fn heap(&self) -> usize {
        self.prints.iter().map(Chunked::heap).sum::<usize>() + 16 * self.buried.len()
    }
}
