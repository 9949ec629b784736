//! Kafka's invariants, checked by an observer that sees every node.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::seat::Place;
use super::{Batch, Broker, Image, Log, Member, Partition, Reader, Replica, coordinator};
use netsplit_parts::host::AsServer;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The leader of each partition and leader epoch.
    leaders: Map<(u32, u32), u32>,
    /// By partition: the furthest offset that consumers have fetched, and the leader epoch of the last
    /// record.
    read: Map<u32, (u64, u32)>,
    /// By partition: the offset up to which `once` has checked, and the last record's leader epoch. `next`
    /// has each producer's expected epoch and sequence number.
    looked: Map<u32, (u64, u32)>,
    next: Map<(u32, u64), (u32, u32)>,
    /// By result partition: the offset up to which `exactly_once` has checked, the last record's leader
    /// epoch, and the input offset whose result is expected next.
    results: Map<u32, (u64, u32, Option<u64>)>,
    told: [bool; 9],
}

/// The newest metadata that any node has.
pub(super) fn newest<'a>(members: impl Iterator<Item = &'a Member>) -> Option<&'a Image> {
    let image = |member: &'a Member| match member {
        Member::Broker(broker) => Some(&broker.image),
        Member::Controller(controller) => Some(&controller.image),
        Member::Consumer(_) | Member::Producer(_) | Member::Reader(_) => None,
    };
    members.filter_map(image).max_by_key(|image| image.next)
}

impl Broker {
    /// Whether this process has caught up and is the one registered in `image`.
    pub(super) fn stands(&self, image: &Image) -> bool {
        self.works && self.registration == Some(image.brokers[self.me as usize].epoch)
    }
}

fn same(a: &Log, b: &Log, until: u64) -> bool {
    let last = until.checked_sub(1);
    a.end() >= until && last.is_none_or(|last| a.epoch_at(last) == b.epoch_at(last))
}

/// A partition's leader according to the newest metadata, with its replica.
struct Led<'a> {
    partition: u32,
    said: &'a Arc<Partition>,
    node: u32,
    replica: &'a Replica,
}

impl Watch {
    /// `in_sync`: every member of the recorded ISR has all records below the leader's high watermark.
    fn in_sync<'a>(
        led: &Led<'_>,
        image: &Image,
        up: &[bool],
        broker: impl Fn(u32) -> Option<&'a Broker>,
    ) -> Option<Violation> {
        let high = led.replica.log.high;
        let lacks = |node: &&u32| {
            let member = broker(**node).filter(|member| up[**node as usize] && member.stands(image));
            member.is_some_and(|member| {
                member.replicas.get(&led.partition).is_none_or(|it| !same(&it.log, &led.replica.log, high))
            })
        };
        let lacks = *led.said.isr.iter().find(lacks)?;
        let text = Text::new("breach-kafka-in-sync").with("node", NodeId(lacks)).with("high", high);
        let text = text.with("partition", format!("p{}", led.partition));
        Some(Violation::new("in_sync", &[led.node as usize, lacks as usize], text))
    }

    /// `reads_stay`: a new leader has every record that consumers have read.
    fn reads_stay(&mut self, led: &Led<'_>) -> Option<Violation> {
        let (until, epoch) = *self.read.get(&led.partition)?;
        let log = &led.replica.log;
        if until == 0 || log.epoch_at(until - 1) == Some(epoch) {
            return None;
        }
        self.read.remove(&led.partition);
        let text = Text::new("breach-kafka-read").with("node", NodeId(led.node)).with("until", until);
        let text = text.with("partition", format!("p{}", led.partition)).with("end", log.end());
        Some(Violation::new("reads_stay", &[led.node as usize], text))
    }

    /// `once`: a producer's committed records appear once each, in sequence order.
    fn once(&mut self, led: &Led<'_>) -> Option<Violation> {
        let log = &led.replica.log;
        let (mut from, epoch) = self.looked.get(&led.partition).copied().unwrap_or_default();
        if from > 0 && log.epoch_at(from - 1) != Some(epoch) {
            // The log has lost records that were already checked, so start over.
            self.next.retain(|(partition, _), _| *partition != led.partition);
            from = 0;
        }
        if log.high <= from {
            return None;
        }
        let mut wrong = None;
        let own = |batch: &&Batch| batch.producer > 0 && batch.marker().is_none();
        for batch in log.read(from, log.high, usize::MAX).filter(own) {
            let next = self.next.get_or_insert_with((led.partition, batch.producer), || (0, 0));
            if (batch.life, batch.sequence) < *next {
                wrong.get_or_insert(batch.base);
            }
            *next = (*next).max((batch.life, batch.sequence + batch.count));
        }
        self.looked.insert(led.partition, (log.high, log.epoch_at(log.high - 1).unwrap_or(0)));
        let text = Text::new("breach-kafka-once").with("offset", wrong?);
        let text = text.with("partition", format!("p{}", led.partition));
        Some(Violation::new("once", &[led.node as usize], text))
    }

    /// `exactly_once`: each input record has exactly one committed result, in input order.
    fn exactly_once(&mut self, led: &Led<'_>, source: u32) -> Option<Violation> {
        let (log, stable) = (&led.replica.log, led.replica.log.stable());
        let (mut from, epoch, mut next) = self.results.get(&led.partition).copied().unwrap_or_default();
        if from > 0 && log.epoch_at(from - 1) != Some(epoch) {
            // The log has lost results that were already checked, so start over.
            (from, next) = (0, None);
        }
        if stable <= from {
            return None;
        }
        let mut wrong = None;
        let counts = |batch: &&Batch| batch.marker().is_none() && log.transactions.fate(batch) == Some(true);
        for batch in log.read(from, stable, usize::MAX).filter(counts) {
            let next = next.get_or_insert(batch.value);
            if batch.value != *next {
                wrong.get_or_insert((batch.value < *next, batch.value.min(*next)));
            }
            *next = (*next).max(batch.value + u64::from(batch.count));
        }
        self.results.insert(led.partition, (stable, log.epoch_at(stable - 1).unwrap_or(0), next));
        let (twice, offset) = wrong?;
        let text = Text::new(if twice { "breach-kafka-two-results" } else { "breach-kafka-no-result" });
        let text = text.with("offset", offset).with("partition", format!("p{source}"));
        Some(Violation::new("exactly_once", &[led.node as usize], text))
    }

    /// `read_committed`: no reader gets a result before its transaction commits. `all_at_once`: once a reader
    /// gets one result, all other results of that transaction are readable too.
    fn whole<'a>(who: NodeId, me: &Reader, log: impl Fn(u32) -> Option<&'a Log>) -> [Option<Violation>; 2] {
        let (mut early, mut part) = (None, None);
        for (partition, batch) in me.latest.iter().filter(|(_, batch)| batch.transactional()) {
            let Some(own) = log(*partition) else { continue };
            let text = |id| {
                let writer = coordinator::node_of(batch.producer);
                Text::new(id).with("node", who).with("offset", batch.base).with("writer", writer)
            };
            if own.transactions.fate(batch) != Some(true) {
                early.get_or_insert_with(|| text("breach-kafka-uncommitted"));
                continue;
            }
            let withheld = |log: &Log| log.transactions.withholds(batch.producer, batch.life, log.high);
            if me.partitions().filter_map(&log).any(withheld) {
                part.get_or_insert_with(|| text("breach-kafka-part"));
            }
        }
        let breach = |id, text: Option<Text>| text.map(|text| Violation::new(id, &[who.index()], text));
        [breach("read_committed", early), breach("all_at_once", part)]
    }

    /// `one_leader`: an epoch has one leader.
    fn one_leader(&mut self, node: u32, partition: u32, epoch: u32) -> Option<Violation> {
        let first = *self.leaders.get_or_insert_with((partition, epoch), || node);
        (first != node).then(|| {
            let text =
                Text::new("breach-kafka-leaders").with("node", NodeId(node)).with("other", NodeId(first));
            let text = text.with("partition", format!("p{partition}")).with("epoch", epoch);
            Violation::new("one_leader", &[node as usize, first as usize], text)
        })
    }

    /// `offsets_rise`: the group's committed offsets never move backward.
    fn offsets_rise(me: &Broker) -> Option<Violation> {
        let (partition, from, to) = me.back?;
        let text = Text::new("breach-kafka-back").with("partition", format!("p{partition}"));
        Some(Violation::new("offsets_rise", &[me.me as usize], text.with("from", from).with("to", to)))
    }

    /// `one_reader`: in a generation each partition is read by one member.
    fn one_owner<N: AsServer<Member>>(nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let me = nodes[who.index()].server()?.consumer()?;
        let seat = me.seat.as_ref().filter(|seat| seat.place == Place::In)?;
        let other = nodes.iter().enumerate().position(|(at, node)| {
            let other = node.server().and_then(Member::consumer).filter(|_| at != who.index() && up[at]);
            other.is_some_and(|other| {
                let same = other
                    .seat
                    .as_ref()
                    .is_some_and(|own| own.place == Place::In && own.assigned_in == seat.assigned_in);
                same && other.lines.keys().any(|partition| me.lines.contains_key(partition))
            })
        })?;
        let text = Text::new("breach-kafka-owners").with("node", who).with("other", NodeId(other as u32));
        Some(Violation::new("one_reader", &[who.index(), other], text.with("generation", seat.assigned_in)))
    }

    /// Reports only the first violation of each invariant.
    fn tell(&mut self, which: usize, breach: Option<Violation>) -> Option<Violation> {
        breach.filter(|_| !std::mem::replace(&mut self.told[which], true))
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let member = nodes[who.index()].server()?;
        for (partition, until, epoch) in member.consumer().into_iter().flat_map(|consumer| &consumer.read) {
            let read = self.read.get_or_insert_with(*partition, || (0, 0));
            *read = (*read).max((*until, *epoch));
        }
        if member.consumer().is_some() {
            return self.tell(5, Self::one_owner(nodes, who, up));
        }
        let broker = |node: u32| nodes[node as usize].server().and_then(Member::broker);
        if let Some(reader) = member.reader() {
            if reader.latest.is_empty() {
                return None;
            }
            let image = newest(nodes.iter().filter_map(AsServer::server))?;
            let log = |partition: u32| {
                let leader = image.partitions[partition as usize].leader.and_then(broker)?;
                leader.replicas.get(&partition).map(|replica| &replica.log)
            };
            let [early, part] = Self::whole(who, reader, log);
            return self.tell(7, early).or_else(|| self.tell(8, part));
        }
        let me = member.broker()?;
        if let Some(breach) = self.tell(4, Self::offsets_rise(me)) {
            return Some(breach);
        }
        if me.touched.is_empty() {
            return None;
        }
        let image = newest(nodes.iter().filter_map(AsServer::server))?;
        for partition in &me.touched {
            let own = me.replicas.get(partition).filter(|own| own.lead.is_some());
            let two = own.and_then(|own| self.one_leader(who.0, *partition, own.epoch));
            let said = &image.partitions[*partition as usize];
            let leader = said.leader.filter(|leader| up[*leader as usize]).and_then(broker);
            let replica = leader.and_then(|leader| leader.replicas.get(partition));
            let replica = replica.filter(|it| it.lead.is_some() && it.epoch == said.leader_epoch);
            let Some((node, replica)) = said.leader.zip(replica) else { continue };
            let led = Led { partition: *partition, said, node, replica };
            let behind = Self::in_sync(&led, image, up, broker);
            let (mut gone, mut again, mut exact) = (None, None, None);
            if node == who.0 && *partition < me.plan.offsets() {
                (gone, again) = (self.reads_stay(&led), self.once(&led));
            } else if let Some(source) = me.plan.source(*partition).filter(|_| node == who.0) {
                (again, exact) = (self.once(&led), self.exactly_once(&led, source));
            }
            let told = [(0, two), (1, behind), (2, gone), (3, again), (6, exact)];
            if let Some(breach) = told.into_iter().filter_map(|(at, breach)| self.tell(at, breach)).next() {
                return Some(breach);
            }
        }
        None
    }

    fn heap(&self) -> usize {
        32 * (self.next.len() + self.leaders.len())
    }
}
