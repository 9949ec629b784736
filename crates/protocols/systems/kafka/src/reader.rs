//! A consumer of the results topic, which reads from the first offset. With `read_committed`, it skips the
//! records of aborted transactions (`KafkaConsumer` with isolation.level, `CompletedFetch`).
//!
//! In a design, a reader's node can run a [`Connector`] instead.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::{Detail, NodeView};

use super::connector::{Connector, Direction};
use super::isolation::Aborted;
use super::log::Batch;
use super::message::{Code, FetchPosition, FetchedPartition, Kafka};
use super::metadata_cache::{MetadataCache, TIMEOUT_CHECK};
use super::producer::BACKOFF;
use super::{Isolation, Member, Plan, Timer, envelope, first_request_number, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The reader's position in one result partition.
#[derive(Clone, Debug, Default)]
struct PartitionPosition {
    /// The next offset to fetch.
    next_offset: u64,
    /// The leader epoch of the record before it.
    last_epoch: Option<u32>,
    /// Producers whose records are skipped until their abort marker.
    aborted_producers: Set<u64>,
    /// The input offset after the furthest record whose result has been read.
    input_end: Option<u64>,
}

#[derive(Clone, Debug)]
pub struct Reader {
    plan: Arc<Plan>,
    pub(crate) isolation: Isolation,
    metadata: MetadataCache,
    positions: Map<u32, PartitionPosition>,
    /// The ids of the fetch requests in flight, by broker.
    fetches_in_flight: Map<u32, u64>,
    last_request_id: u64,
    /// The number of results read since this process started.
    pub(crate) results_read: u64,
    /// How many of those results were duplicates for the same input record.
    pub(crate) duplicates_read: u64,
    /// The most results that an earlier incarnation read.
    results_before_crash: DisplayOnly<u64>,
    /// The most duplicates that an earlier incarnation read.
    duplicates_before_crash: DisplayOnly<u64>,
    /// The batches read in the latest event, with their partitions.
    pub(crate) latest: Vec<(u32, Batch)>,
    /// If it is present, it handles all of the node's events.
    pub(super) connector: Option<Box<Connector>>,
}

impl Reader {
    pub(super) fn new(plan: Arc<Plan>, isolation: Isolation) -> Self {
        let metadata = MetadataCache::new(&plan);
        let partitions = 0..plan.config.partitions;
        Self {
            isolation,
            metadata,
            positions: partitions
                .map(|source| (plan.result_partition(source), PartitionPosition::default()))
                .collect(),
            fetches_in_flight: Map::new(),
            last_request_id: 0,
            results_read: 0,
            duplicates_read: 0,
            results_before_crash: DisplayOnly::new(0),
            duplicates_before_crash: DisplayOnly::new(0),
            latest: Vec::new(),
            connector: None,
            plan,
        }
    }

    pub(super) fn with_connector(plan: Arc<Plan>, direction: Direction) -> Self {
        let (connector, isolation) = (Connector::new(Arc::clone(&plan), direction), plan.config.isolation);
        Self { connector: Some(Box::new(connector)), ..Self::new(plan, isolation) }
    }

    /// The number of results read in any incarnation. A restarted reader starts over, so a sum would count them twice.
    pub(super) fn total_results(&self) -> u64 {
        self.results_read.max(*self.results_before_crash)
    }

    /// The number of duplicates among [`Self::total_results`].
    pub(super) fn total_duplicates(&self) -> u64 {
        self.duplicates_read.max(*self.duplicates_before_crash)
    }

    /// The partitions of the results.
    pub(super) fn partitions(&self) -> impl Iterator<Item = u32> {
        self.positions.keys().copied()
    }

    /// Fetches from each leader that has no request in flight.
    fn fetch(&mut self, ctx: &mut Ctx<'_, Member>) {
        for broker in 0..self.plan.brokers {
            if self.fetches_in_flight.contains_key(&broker) {
                continue;
            }
            let is_led_by_broker = |(partition, _): &(&u32, &PartitionPosition)| {
                self.metadata.leader(**partition) == Some(broker)
            };
            let fetch_position = |(partition, position): (&u32, &PartitionPosition)| FetchPosition {
                partition: *partition,
                epoch: self.metadata.epoch(*partition),
                offset: position.next_offset,
                last: position.last_epoch,
            };
            let positions: Arc<[FetchPosition]> =
                self.positions.iter().filter(is_led_by_broker).map(fetch_position).collect();
            if positions.is_empty() {
                continue;
            }
            self.last_request_id += 1;
            self.fetches_in_flight.insert(broker, self.last_request_id);
            ctx.send(NodeId(broker), envelope(self.isolation.fetch(self.last_request_id, positions)));
        }
    }

    fn handle_fetch_response(
        &mut self,
        from: NodeId,
        responses: &[FetchedPartition],
        aborted: &[Aborted],
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.fetches_in_flight.remove(&from.0);
        responses.iter().for_each(|response| self.read_records(response, aborted));
        if responses.iter().any(|response| response.code != Code::NoError) {
            self.metadata.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Poll);
        } else {
            self.fetch(ctx);
        }
    }

    fn read_records(&mut self, response: &FetchedPartition, aborted: &[Aborted]) {
        let partition = response.partition;
        let Some(position) =
            self.positions.get_mut(&partition).filter(|position| position.next_offset == response.from)
        else {
            return;
        };
        if let Some((_, end)) = response.divergence {
            // The leader's log has lost records that were already read.
            *position = PartitionPosition {
                next_offset: end.min(position.next_offset),
                input_end: position.input_end,
                ..PartitionPosition::default()
            };
            return;
        }
        for batch in response.batches.iter() {
            (position.next_offset, position.last_epoch) = (batch.end(), Some(batch.epoch));
            if batch.marker().is_some() {
                position.aborted_producers.remove(&batch.producer);
                continue;
            }
            if aborted.contains(&(partition, batch.producer, batch.base)) {
                position.aborted_producers.add(batch.producer);
            }
            if position.aborted_producers.contains(&batch.producer) {
                continue;
            }
            let end = batch.value + u64::from(batch.count);
            self.results_read += u64::from(batch.count);
            self.duplicates_read +=
                position.input_end.map_or(0, |input_end| input_end.min(end).saturating_sub(batch.value));
            position.input_end = position.input_end.max(Some(end));
            self.latest.push((partition, *batch));
        }
    }
}

impl Role<Member> for Reader {
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        self.connector.as_mut().is_some_and(|connector| connector.act(action, ctx))
    }

    fn keep_display_state(&mut self, crashed: &Self) {
        *self.results_before_crash = crashed.total_results();
        *self.duplicates_before_crash = crashed.total_duplicates();
    }

    fn start(&mut self, disk: &super::Disk, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.start(disk, ctx);
        }
        self.last_request_id = first_request_number(ctx);
        self.fetch(ctx);
        ctx.set_timer(TIMEOUT_CHECK, Timer::RequestTimeout);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.receive(from, message, ctx);
        }
        self.latest.clear();
        let Envelope::Server(message) = message else { return };
        if let Some((number, responses, aborted)) = message.fetched_records()
            && self.fetches_in_flight.get(&from.0) == Some(&number)
        {
            self.handle_fetch_response(from, responses, aborted, ctx);
        } else if let Kafka::MetadataResponse(leaders) = message {
            self.metadata.apply_response(from, &leaders);
            self.metadata.refresh_later_if_leaderless(self.positions.keys(), ctx);
            self.fetch(ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.timer(timer, ctx);
        }
        self.latest.clear();
        match timer {
            Timer::Poll => self.fetch(ctx),
            Timer::RequestTimeout => {
                let fetches = self.fetches_in_flight.iter().map(|(broker, number)| (*broker, *number));
                for broker in self.metadata.timed_out(fetches, self.last_request_id, ctx) {
                    self.connection_lost(broker, ctx);
                }
            }
            Timer::MetadataTimeout(number) => self.metadata.handle_timeout(number, &self.plan, ctx),
            Timer::RefreshMetadata => self.metadata.refresh(&self.plan, ctx),
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if let Some(connector) = &mut self.connector {
            return connector.connection_lost(peer, ctx);
        }
        self.latest.clear();
        self.metadata.handle_disconnect(peer);
        if self.fetches_in_flight.remove(&peer.0).is_some() {
            self.metadata.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
    }

    fn digest(&self) -> u64 {
        if let Some(connector) = &self.connector {
            return connector.digest();
        }
        let offsets = self.positions.values().map(|position| position.next_offset);
        Digest::new()
            .all(offsets)
            .all([self.last_request_id, self.results_read, self.duplicates_read])
            .add(self.metadata.digest())
            .end()
    }

    fn heap_bytes(&self) -> usize {
        96 * self.positions.len() + 1_024 + self.connector.as_ref().map_or(0, Role::heap_bytes)
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        if let Some(connector) = &self.connector {
            return connector.observe(status, detail);
        }
        view::reader(self, status, detail)
    }
}
