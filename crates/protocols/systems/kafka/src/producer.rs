//! The producer library in a client's process. It batches records, sends them to the partition leaders, and
//! retries until they are acknowledged or the client times out (`KafkaProducer`, `Sender`,
//! `RecordAccumulator`, `TransactionManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use super::log::{Batch, Log};
use super::message::{Code, Kafka, PartitionRecords};
use super::metadata_cache::MetadataCache;
use super::{Acks, Member, Plan, REQUEST_TIMEOUT, Timer, envelope, first_request_number};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// retry.backoff.ms.
pub(super) const BACKOFF: Nanos = 100 * MILLISECOND;
/// delivery.timeout.ms, which applies if the client has no timeout of its own.
pub(super) const DELIVERY_TIMEOUT: Nanos = 120 * SECOND;
/// max.in.flight.requests.per.connection.
const MAX_IN_FLIGHT: u32 = 5;

/// A client's call.
#[derive(Clone, Copy, Debug)]
struct Call {
    number: u64,
    attempt: u32,
    key: u64,
    value: u64,
    /// The client's deadline (ns of elapsed time).
    deadline: Nanos,
}

/// Records that are sent together.
#[derive(Clone, Debug)]
struct ProducerBatch {
    partition: u32,
    batches: Arc<[Batch]>,
    calls: Vec<Call>,
    /// An earlier attempt may have reached a log, so a later refusal proves nothing.
    may_be_written: bool,
}

/// The producer's state for one partition.
#[derive(Clone, Debug, Default)]
struct PartitionQueue {
    producer_epoch: u32,
    next_sequence: u32,
    /// The sequence number after the last acknowledged record.
    acked_sequence: u32,
    /// Calls that have not been sent yet.
    queue: VecDeque<Call>,
    oldest_queued_at: Nanos,
    /// Batches to retry, in sequence order.
    retries: Vec<ProducerBatch>,
    backoff_until: Nanos,
    in_flight: u32,
    /// Whether a batch was abandoned and may be missing from the log. If so, a new epoch starts once nothing
    /// is in flight.
    has_unresolved_sequence: bool,
    /// The leader has reported a gap in the sequence numbers since then, so nothing behind the gap is in its log.
    has_gap: bool,
}

/// A produce request in flight.
#[derive(Clone, Debug)]
struct InFlightRequest {
    broker: u32,
    batches: Vec<ProducerBatch>,
    /// When the request times out (ns of elapsed time).
    deadline: Nanos,
}

#[derive(Clone, Debug)]
pub struct Producer {
    plan: Arc<Plan>,
    id: u64,
    pub(super) metadata: MetadataCache,
    partitions: Vec<PartitionQueue>,
    in_flight_requests: Map<u64, InFlightRequest>,
    last_request_id: u64,
    /// When the next request to each broker is due. This is a scratch buffer for `send`.
    send_times: Vec<Option<Nanos>>,
    linger_deadline: Nanos,
    /// Whether the timeout timer for the oldest request is running.
    is_timeout_timer_running: bool,
    /// The number of records acknowledged since this process started.
    pub(crate) acknowledged: u64,
    /// The records of all incarnations, counted by the leader epoch in which they were acknowledged.
    pub(super) acknowledged_by_epoch: DisplayOnly<Map<u32, u64>>,
}

impl Producer {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let partitions = vec![PartitionQueue::default(); plan.config.partitions as usize];
        let metadata = MetadataCache::new(&plan);
        Self {
            id: 0,
            metadata,
            partitions,
            in_flight_requests: Map::new(),
            last_request_id: 0,
            send_times: Vec::new(),
            linger_deadline: 0,
            is_timeout_timer_running: false,
            acknowledged: 0,
            acknowledged_by_epoch: DisplayOnly::new(Map::new()),
            plan,
        }
    }

    /// The number of this producer's records that are in a partition's log but not acknowledged yet.
    pub(super) fn unacknowledged_in(&self, partition: u32, log: &Log) -> u64 {
        let partition_queue = &self.partitions[partition as usize];
        let stored = log.producer(self.id).filter(|stored| stored.epoch == partition_queue.producer_epoch);
        stored.map_or(0, |stored| stored.next_sequence.saturating_sub(partition_queue.acked_sequence).into())
    }

    /// Whether a partition has records that wait to be sent or retried.
    pub(crate) fn has_backlog(&self, partition: u32) -> bool {
        self.partitions.get(partition as usize).is_some_and(|queue| self.send_time(queue).is_some())
    }

    /// The broker of each request in flight and the time at which it was sent (ns of elapsed time), oldest first.
    pub(crate) fn requests_in_flight(&self) -> impl Iterator<Item = (u32, Nanos)> {
        self.in_flight_requests.values().map(|request| (request.broker, request.deadline - REQUEST_TIMEOUT))
    }

    /// Notes the first partition whose waiting records get a new leader from a metadata response.
    fn note_new_leader(&self, leaders: &[(Option<u32>, u32)], ctx: &mut Ctx<'_, Member>) {
        let news = (0..).zip(leaders).find_map(|(partition, (leader, epoch))| {
            let is_new = self.has_backlog(partition) && *epoch > self.metadata.epoch(partition);
            Some((partition, leader.filter(|_| is_new)?))
        });
        if let Some((partition, leader)) = news {
            ctx.note(|| {
                let text = Text::new("kafka-reroutes").with("leader", NodeId(leader));
                text.with("partition", self.plan.name(partition))
            });
        }
    }

    fn enqueue(&mut self, request: &Request, ctx: &mut Ctx<'_, Member>) {
        let operation = request.operation;
        let timeout = if request.timeout == 0 { DELIVERY_TIMEOUT } else { request.timeout };
        let now = ctx.elapsed();
        let (number, attempt) = (operation.number, request.attempt);
        let call =
            Call { number, attempt, key: operation.key, value: operation.value, deadline: now + timeout };
        if operation.function != Function::Publish {
            return reply(&call, Answer::Refused(Cause::Error), ctx);
        }
        let partition_queue = &mut self.partitions[self.plan.partition(operation.key) as usize];
        if partition_queue.queue.is_empty() {
            partition_queue.oldest_queued_at = now;
        }
        partition_queue.queue.push_back(call);
        self.send(ctx);
    }

    /// Takes the next batch that is ready to be sent to a partition.
    fn next_batch(&mut self, partition: u32, now: Nanos) -> Option<ProducerBatch> {
        let (config, partition_queue) = (&self.plan.config, &mut self.partitions[partition as usize]);
        let is_idempotent = config.idempotent();
        // Retries keep their sequence numbers as long as they may be in the log, or they could be written twice.
        if is_idempotent
            && partition_queue.has_unresolved_sequence
            && (partition_queue.retries.is_empty() || partition_queue.has_gap)
        {
            if partition_queue.in_flight > 0 {
                return None;
            }
            partition_queue.bump_epoch();
        }
        if !partition_queue.retries.is_empty() {
            // An idempotent producer retries one batch at a time, to preserve their order.
            let is_ready =
                partition_queue.backoff_until <= now && !(is_idempotent && partition_queue.in_flight > 0);
            if is_ready || is_idempotent {
                return is_ready.then(|| partition_queue.retries.remove(0));
            }
        }
        partition_queue.queue.retain(|call| call.deadline > now);
        if partition_queue.queue.is_empty() {
            return None;
        }
        let calls: Vec<Call> = partition_queue.queue.drain(..).collect();
        let batch = |call: &Call| {
            let sequence = partition_queue.next_sequence;
            partition_queue.next_sequence += config.records;
            let (count, producer, producer_epoch) = (config.records, self.id, partition_queue.producer_epoch);
            Batch {
                count,
                producer,
                producer_epoch,
                sequence,
                key: call.key,
                value: call.value,
                ..Batch::default()
            }
        };
        let batches = calls.iter().map(batch).collect();
        Some(ProducerBatch { partition, batches, calls, may_be_written: false })
    }

    /// When the partition's linger time or retry backoff ends, or `None` if it has nothing to send.
    fn send_time(&self, partition_queue: &PartitionQueue) -> Option<Nanos> {
        match (partition_queue.retries.is_empty(), partition_queue.queue.is_empty()) {
            (false, _) => Some(partition_queue.backoff_until),
            (true, false) => Some(partition_queue.oldest_queued_at + self.plan.config.linger),
            (true, true) => None,
        }
    }

    /// Sends a request to each broker that has a partition due, and includes all ready records for that
    /// broker.
    fn send(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let mut next_wakeup = Nanos::MAX;
        let mut send_times = std::mem::take(&mut self.send_times);
        send_times.clear();
        send_times.resize(self.plan.brokers as usize, None);
        for (partition, partition_queue) in (0..).zip(&self.partitions) {
            if let Some((due, leader)) = self.send_time(partition_queue).zip(self.metadata.leader(partition))
            {
                let earliest = &mut send_times[leader as usize];
                *earliest = Some(earliest.map_or(due, |earliest: Nanos| earliest.min(due)));
            }
        }
        for (broker, due) in (0..).zip(&send_times) {
            let Some(due) = *due else { continue };
            let in_flight =
                self.in_flight_requests.values().filter(|request| request.broker == broker).count() as u32;
            if due > now {
                next_wakeup = next_wakeup.min(due);
            }
            if due > now || in_flight >= MAX_IN_FLIGHT {
                continue;
            }
            let mut producer_batches: Vec<ProducerBatch> = Vec::new();
            for partition in 0..self.plan.config.partitions {
                if self.metadata.leader(partition) == Some(broker) {
                    producer_batches.extend(self.next_batch(partition, now));
                }
            }
            if !producer_batches.is_empty() {
                self.send_request(broker, producer_batches, ctx);
            }
        }
        self.send_times = send_times;
        let lacks_leader = |(partition, partition_queue): (u32, &PartitionQueue)| {
            self.metadata.leader(partition).is_none()
                && self.send_time(partition_queue).is_some_and(|due| due <= now)
        };
        if (0..).zip(&self.partitions).any(lacks_leader) {
            self.metadata.refresh(&self.plan, ctx);
            next_wakeup = next_wakeup.min(now + BACKOFF);
        }
        // Records that are blocked by requests in flight need no timer, because the next response sends them.
        let is_timer_set = self.linger_deadline > now && self.linger_deadline <= next_wakeup;
        if next_wakeup < Nanos::MAX && !is_timer_set {
            self.linger_deadline = next_wakeup;
            ctx.set_timer(next_wakeup - now, Timer::Linger);
        }
    }

    fn send_request(&mut self, broker: u32, producer_batches: Vec<ProducerBatch>, ctx: &mut Ctx<'_, Member>) {
        self.last_request_id += 1;
        let to_records = |producer_batch: &ProducerBatch| PartitionRecords {
            partition: producer_batch.partition,
            batches: Arc::clone(&producer_batch.batches),
        };
        let partition_records: Arc<[PartitionRecords]> = producer_batches.iter().map(to_records).collect();
        ctx.send(NodeId(broker), envelope(Kafka::Produce(self.last_request_id, partition_records)));
        if self.plan.config.acks == Acks::None {
            return producer_batches.iter().for_each(|producer_batch| self.acknowledge(producer_batch, ctx));
        }
        producer_batches
            .iter()
            .for_each(|producer_batch| self.partitions[producer_batch.partition as usize].in_flight += 1);
        self.in_flight_requests.insert(
            self.last_request_id,
            InFlightRequest { broker, batches: producer_batches, deadline: ctx.elapsed() + REQUEST_TIMEOUT },
        );
        if !self.is_timeout_timer_running {
            self.is_timeout_timer_running = true;
            ctx.set_timer(REQUEST_TIMEOUT, Timer::RequestTimeout);
        }
    }

    fn acknowledge(&mut self, producer_batch: &ProducerBatch, ctx: &mut Ctx<'_, Member>) {
        let partition_queue = &mut self.partitions[producer_batch.partition as usize];
        if let Some(last) =
            producer_batch.batches.last().filter(|last| last.producer_epoch == partition_queue.producer_epoch)
        {
            partition_queue.acked_sequence = partition_queue.acked_sequence.max(last.sequence + last.count);
        }
        let records: u64 = producer_batch.batches.iter().map(|batch| u64::from(batch.count)).sum();
        self.acknowledged += records;
        ctx.add_for_scene(crate::scene::ACKNOWLEDGED_RECORDS, records);
        let epoch = self.metadata.epoch(producer_batch.partition);
        *self.acknowledged_by_epoch.get_or_insert_with(epoch, || 0) += records;
        producer_batch.calls.iter().for_each(|call| reply(call, Answer::Ok(None), ctx));
    }

    fn handle_produce_response(&mut self, number: u64, codes: &[(u32, Code)], ctx: &mut Ctx<'_, Member>) {
        let Some(request) = self.in_flight_requests.remove(&number) else { return };
        for producer_batch in request.batches {
            let code = codes.iter().find(|(partition, _)| *partition == producer_batch.partition);
            self.partitions[producer_batch.partition as usize].in_flight -= 1;
            match code.map_or(Code::NotLeader, |(_, code)| *code) {
                Code::NoError => self.acknowledge(&producer_batch, ctx),
                code => self.retry_or_fail(producer_batch, Some(code), ctx),
            }
        }
        self.send(ctx);
    }

    /// Schedules a retry of a failed batch, unless its clients will have timed out by then.
    fn retry_or_fail(
        &mut self,
        mut producer_batch: ProducerBatch,
        code: Option<Code>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let now = ctx.elapsed();
        if matches!(code, None | Some(Code::NotLeader)) {
            self.metadata.refresh(&self.plan, ctx);
        }
        let partition_queue = &mut self.partitions[producer_batch.partition as usize];
        let first_sequence = producer_batch.batches.first().map_or(0, |batch| batch.sequence);
        let is_sequence_lost =
            code == Some(Code::OutOfOrderSequence) && first_sequence == partition_queue.acked_sequence;
        partition_queue.has_gap |= code == Some(Code::OutOfOrderSequence)
            && (partition_queue.has_unresolved_sequence || is_sequence_lost);
        producer_batch.may_be_written |= code != Some(Code::NotEnoughReplicas);
        let has_expired = producer_batch.calls.iter().all(|call| call.deadline <= now + BACKOFF);
        if has_expired || is_sequence_lost {
            ctx.note(|| {
                Text::new("kafka-gives-up").with("partition", self.plan.name(producer_batch.partition))
            });
            let answer = match code {
                Some(Code::NotEnoughReplicas) if !producer_batch.may_be_written => {
                    Answer::Refused(Cause::Unavailable)
                }
                _ => Answer::Unknown(if is_sequence_lost { Cause::Error } else { Cause::Timeout }),
            };
            producer_batch.calls.iter().for_each(|call| reply(call, answer, ctx));
            partition_queue.has_unresolved_sequence = true;
            return;
        }
        if partition_queue.retries.is_empty() {
            partition_queue.backoff_until = now + BACKOFF;
        }
        let sequence = |producer_batch: &ProducerBatch| {
            producer_batch
                .batches
                .first()
                .map_or((0, 0), |first_batch| (first_batch.producer_epoch, first_batch.sequence))
        };
        let index =
            partition_queue.retries.partition_point(|other| sequence(other) < sequence(&producer_batch));
        producer_batch.calls.retain(|call| call.deadline > now);
        partition_queue.retries.insert(index, producer_batch);
    }

    /// Fails all requests in flight to a broker after a disconnect or a timeout.
    fn fail_requests_to(&mut self, broker: u32, ctx: &mut Ctx<'_, Member>) {
        let lost = self.in_flight_requests.iter().filter(|(_, request)| request.broker == broker);
        for number in lost.map(|(number, _)| *number).collect::<Vec<_>>() {
            let Some(request) = self.in_flight_requests.remove(&number) else { continue };
            for producer_batch in request.batches {
                self.partitions[producer_batch.partition as usize].in_flight -= 1;
                self.retry_or_fail(producer_batch, None, ctx);
            }
        }
        self.send(ctx);
    }
}

impl PartitionQueue {
    /// Bumps the producer epoch and restarts the sequence numbers, which also renumbers the batches that
    /// await a retry.
    fn bump_epoch(&mut self) {
        (self.producer_epoch, self.next_sequence, self.acked_sequence, self.has_unresolved_sequence) =
            (self.producer_epoch + 1, 0, 0, false);
        self.has_gap = false;
        for producer_batch in &mut self.retries {
            let batch = |batch: &Batch| {
                let sequence = self.next_sequence;
                self.next_sequence += batch.count;
                Batch { producer_epoch: self.producer_epoch, sequence, ..*batch }
            };
            producer_batch.batches = producer_batch.batches.iter().map(batch).collect();
        }
    }
}

fn reply(call: &Call, answer: Answer, ctx: &mut Ctx<'_, Member>) {
    let reply = Reply { number: call.number, attempt: call.attempt, answer, session: 0 };
    ctx.send(ctx.me(), ClientMessage::Reply(reply).into());
}

impl Role<Member> for Producer {
    fn keep_display_state(&mut self, crashed: &Self) {
        self.acknowledged_by_epoch.clone_from(&crashed.acknowledged_by_epoch);
    }

    fn start(&mut self, _: &super::Disk, ctx: &mut Ctx<'_, Member>) {
        // Every producer process gets a unique id (`InitProducerId`).
        self.id = (u64::from(ctx.me().0) + 1) << 32 | u64::from(ctx.incarnation());
        self.last_request_id = first_request_number(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.enqueue(&request, ctx),
            Envelope::Server(Kafka::ProduceResponse(number, codes)) => {
                self.handle_produce_response(number, &codes, ctx)
            }
            Envelope::Server(Kafka::MetadataResponse(leaders)) => {
                self.note_new_leader(&leaders, ctx);
                self.metadata.apply_response(from, &leaders);
                self.send(ctx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Linger => self.send(ctx),
            Timer::RequestTimeout => {
                let now = ctx.elapsed();
                let has_timed_out = |request: &&InFlightRequest| request.deadline <= now;
                while let Some(broker) =
                    { self.in_flight_requests.values().find(has_timed_out).map(|request| request.broker) }
                {
                    self.metadata.forget_broker(broker);
                    self.fail_requests_to(broker, ctx);
                }
                let next = self.in_flight_requests.values().next().map(|oldest| oldest.deadline - now);
                self.is_timeout_timer_running = next.is_some();
                if let Some(delay) = next {
                    ctx.set_timer(delay, Timer::RequestTimeout);
                }
            }
            Timer::MetadataTimeout(number) => self.metadata.handle_timeout(number, &self.plan, ctx),
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.metadata.handle_disconnect(peer);
        self.fail_requests_to(peer.0, ctx);
    }

    fn digest(&self) -> u64 {
        let fields_of = |queue: &PartitionQueue| {
            let waiting = queue.queue.len() + queue.retries.len();
            [
                u64::from(queue.producer_epoch) << 32 | u64::from(queue.next_sequence),
                waiting as u64,
                u64::from(queue.in_flight),
            ]
        };
        let digest = Digest::new().all(self.partitions.iter().flat_map(fields_of)).add(self.last_request_id);
        digest.add(self.metadata.digest()).add(self.acknowledged).end()
    }

    fn heap_bytes(&self) -> usize {
        size_of::<PartitionQueue>() * self.partitions.len() + 256 * self.in_flight_requests.len() + 1_024
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        if detail == Detail::Full {
            let in_flight = self.in_flight_requests.len().to_string();
            view.items.push(Item::fact("kafka-requests", in_flight));
        }
        view
    }
}
