//! A consumer of the results topic, which reads from the first offset. With `read_committed`, it skips the
//! records of aborted transactions (`KafkaConsumer` with isolation.level, `CompletedFetch`).
//!
//! [`Member`] is public and cannot gain a variant, so a reader's node is also the one that runs a [`Connector`].

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::{Detail, NodeView};

use super::connector::{Connector, Direction};
use super::known::{Known, TIMEOUT_CHECK};
use super::log::Batch;
use super::message::{Code, Kafka, Piece, Place};
use super::producer::BACKOFF;
use super::{Isolation, Member, Plan, Timer, first_request_number, say, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The reader's position in one result partition.
#[derive(Clone, Debug, Default)]
struct Line {
    /// The next offset to fetch. `last` is the leader epoch of the record before it.
    until: u64,
    last: Option<u32>,
    /// Producers whose records are skipped until their abort marker.
    aborted: Set<u64>,
    /// The input offset after the furthest record whose result has been read.
    done: Option<u64>,
}

/// A reader.
#[derive(Clone, Debug)]
pub struct Reader {
    plan: Arc<Plan>,
    /// The reader's isolation level.
    pub isolation: Isolation,
    known: Known,
    lines: Map<u32, Line>,
    /// The ids of the fetch requests in flight, by broker.
    asked: Map<u32, u64>,
    numbers: u64,
    /// The number of results read since this process started.
    pub got: u64,
    /// How many of those results were duplicates for the same input record.
    pub again: u64,
    /// The batches read in the latest event, with their partitions.
    pub latest: Vec<(u32, Batch)>,
    /// If it is present, it handles all of the node's events.
    pub(super) connector: Option<Box<Connector>>,
}

impl Reader {
    pub(super) fn new(plan: Arc<Plan>, isolation: Isolation) -> Self {
        let known = Known::new(&plan);
        let partitions = 0..plan.config.partitions;
        Self {
            isolation,
            known,
            lines: partitions.map(|source| (plan.results(source), Line::default())).collect(),
            asked: Map::new(),
            numbers: 0,
            got: 0,
            again: 0,
            latest: Vec::new(),
            connector: None,
            plan,
        }
    }

    pub(super) fn with_connector(plan: Arc<Plan>, direction: Direction) -> Self {
        let (connector, isolation) = (Connector::new(Arc::clone(&plan), direction), plan.config.isolation);
        Self { connector: Some(Box::new(connector)), ..Self::new(plan, isolation) }
    }

    /// The partitions of the results.
    pub(super) fn partitions(&self) -> impl Iterator<Item = u32> {
        self.lines.keys().copied()
    }

    /// Fetches from each leader that has no request in flight.
    fn fetch(&mut self, ctx: &mut Ctx<'_, Member>) {
        for broker in 0..self.plan.brokers {
            if self.asked.contains_key(&broker) {
                continue;
            }
            let led = |(partition, _): &(&u32, &Line)| self.known.leader(**partition) == Some(broker);
            let place = |(partition, line): (&u32, &Line)| Place {
                partition: *partition,
                epoch: self.known.epoch(*partition),
                offset: line.until,
                last: line.last,
            };
            let places: Arc<[Place]> = self.lines.iter().filter(led).map(place).collect();
            if places.is_empty() {
                continue;
            }
            self.numbers += 1;
            self.asked.insert(broker, self.numbers);
            ctx.send(NodeId(broker), say(self.isolation.fetch(self.numbers, places)));
        }
    }

    fn consumed(
        &mut self,
        from: NodeId,
        pieces: &[Piece],
        aborted: &[(u32, u64, u64)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.asked.remove(&from.0);
        pieces.iter().for_each(|piece| self.take(piece, aborted));
        if pieces.iter().any(|piece| piece.code != Code::Done) {
            self.known.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Poll);
        } else {
            self.fetch(ctx);
        }
    }

    fn take(&mut self, piece: &Piece, aborted: &[(u32, u64, u64)]) {
        let partition = piece.partition;
        let Some(line) = self.lines.get_mut(&partition).filter(|line| line.until == piece.from) else {
            return;
        };
        if let Some((_, end)) = piece.parts {
            // The leader's log has lost records that were already read.
            *line = Line { until: end.min(line.until), done: line.done, ..Line::default() };
            return;
        }
        for batch in piece.batches.iter() {
            (line.until, line.last) = (batch.end(), Some(batch.epoch));
            if batch.marker().is_some() {
                line.aborted.remove(&batch.producer);
                continue;
            }
            if aborted.contains(&(partition, batch.producer, batch.base)) {
                line.aborted.add(batch.producer);
            }
            if line.aborted.contains(&batch.producer) {
                continue;
            }
            let end = batch.value + u64::from(batch.count);
            self.got += u64::from(batch.count);
            self.again += line.done.map_or(0, |done| done.min(end).saturating_sub(batch.value));
            line.done = line.done.max(Some(end));
            self.latest.push((partition, *batch));
        }
    }
}

impl Role<Member> for Reader {
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        self.connector.as_mut().is_some_and(|connector| connector.act(action, ctx))
    }

    fn start(&mut self, disk: &super::Disk, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.start(disk, ctx);
        }
        self.numbers = first_request_number(ctx);
        self.fetch(ctx);
        ctx.set_timer(TIMEOUT_CHECK, Timer::Overdue);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.receive(from, message, ctx);
        }
        self.latest.clear();
        let Envelope::Server(message) = message else { return };
        match message {
            Kafka::Consumed(number, pieces) if self.asked.get(&from.0) == Some(&number) => {
                self.consumed(from, &pieces, &[], ctx);
            }
            Kafka::ConsumedCommitted(number, pieces, aborted) if self.asked.get(&from.0) == Some(&number) => {
                self.consumed(from, &pieces, &aborted, ctx);
            }
            Kafka::Leaders(leaders) => {
                self.known.learn(from, &leaders);
                self.known.look(self.lines.keys(), ctx);
                self.fetch(ctx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.timer(timer, ctx);
        }
        self.latest.clear();
        match timer {
            Timer::Poll => self.fetch(ctx),
            Timer::Overdue => {
                let fetches = self.asked.iter().map(|(broker, number)| (*broker, *number));
                for broker in self.known.timed_out(fetches, self.numbers, ctx) {
                    self.connection_lost(broker, ctx);
                }
            }
            Timer::Metadata(number) => self.known.late(number, &self.plan, ctx),
            Timer::Leaderless => self.known.refresh(&self.plan, ctx),
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.connection_lost(peer, ctx);
        }
        self.latest.clear();
        self.known.broke(peer);
        if self.asked.remove(&peer.0).is_some() {
            self.known.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
    }

    fn digest(&self) -> u64 {
        if let Some(connector) = &self.connector {
            return connector.digest();
        }
        let lines = self.lines.values().map(|line| line.until);
        Digest::new().all(lines).all([self.numbers, self.got, self.again]).add(self.known.digest()).end()
    }

    fn heap(&self) -> usize {
        96 * self.lines.len() + 1_024 + self.connector.as_ref().map_or(0, Role::heap)
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        if let Some(connector) = &self.connector {
            return connector.observe(look, detail);
        }
        view::reader(self, look, detail)
    }
}
