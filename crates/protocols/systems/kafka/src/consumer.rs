//! A consumer, which polls for records, processes them and commits its offsets (`KafkaConsumer`).

use std::sync::Arc;

use netsplit_sim::composite::Signal;
use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::disk::{self, Disk, Spans, Write};
use super::group_ids::GroupId;
use super::group_member::Membership;
use super::handoff::Handoff;
use super::isolation::Aborted;
use super::message::{Code, FetchPosition, FetchedPartition, Kafka};
use super::metadata_cache::{MetadataCache, TIMEOUT_CHECK};
use super::producer::BACKOFF;
use super::writer::Writer;
use super::{Commits, Config, Member, Plan, Sharing, Timer, envelope, first_request_number, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;
use netsplit_parts::proxy::Notice;

/// auto.commit.interval.ms.
const AUTO_COMMIT_INTERVAL: Nanos = 5 * SECOND;

/// The time after which an unanswered offset commit or transaction request is sent again.
pub(super) const COORDINATOR_TIMEOUT: Nanos = 50 * BACKOFF;

/// The consumer's position in one assigned partition.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PartitionPosition {
    /// The next offset that a poll returns, or `None` until the starting offset is known.
    pub next: Option<u64>,
    /// The offset after the last fetched record.
    pub until: u64,
    /// The leader epoch of the last fetched record.
    last_epoch: Option<u32>,
}

/// The current step of the poll loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// Waiting for records.
    Idle,
    /// Processing records.
    Processing,
    /// Waiting for an offset commit (before or after processing), or for results to be written.
    Committing,
}

/// Settings that can differ between consumers.
#[derive(Clone, Copy, Debug)]
struct ConsumerSettings {
    processing_time: Nanos,
    max_poll_records: u64,
    join_delay: Nanos,
}

#[derive(Clone, Debug)]
pub struct Consumer {
    pub(super) plan: Arc<Plan>,
    pub(super) group_id: GroupId,
    settings: ConsumerSettings,
    /// Its group membership, unless partitions are assigned manually.
    pub(crate) membership: Option<Box<Membership>>,
    /// Its producer, if it writes results.
    pub(crate) writer: Option<Box<Writer>>,
    pub(super) metadata: MetadataCache,
    /// Its position in each assigned partition.
    pub(crate) positions: Map<u32, PartitionPosition>,
    /// The current step of the poll loop.
    pub(crate) phase: Phase,
    /// The records being processed: partition, first offset, end offset.
    pub(crate) batch: Vec<(u32, u64, u64)>,
    /// The ids of the fetch requests in flight, by broker.
    fetches_in_flight: Map<u32, u64>,
    last_request_id: u64,
    /// The id of the latest `StableOffsetFetch` request, or the id that all `OffsetFetch` requests of this process share.
    offset_fetch_id: u64,
    /// The number of operations recorded in the history, which also identifies the current one.
    operation_count: u64,
    /// The id of the offset commit in flight.
    commit_in_flight: Option<u64>,
    last_commit_time: Nanos,
    /// The offset ranges that the consumer has processed, as stored on its disk.
    pub(crate) processed: Spans,
    /// The fetches received in the latest event: partition, end offset, leader epoch of the last record.
    pub(crate) read: Vec<(u32, u64, u32)>,
    /// The number of fetched records that later disappeared from the leader's log.
    pub(crate) vanished: u64,
    /// The records for the service that this consumer belongs to, in a design.
    handoff: Handoff,
    /// Whether it may join its group. Only a design's autoscaler keeps a consumer out.
    pub(super) is_in_service: bool,
}

impl Consumer {
    pub(super) fn new(plan: Arc<Plan>, consumer_config: Config, index: u32) -> Self {
        let config = &plan.config;
        let (group_id, index) = plan.locate_consumer(index);
        let is_in_group = config.sharing != Sharing::ManualAssignment;
        let is_assigned =
            |partition: &u32| !is_in_group && partition % plan.groups[group_id].consumers == index;
        let positions = (0..config.partitions)
            .filter(is_assigned)
            .map(|partition| (partition, PartitionPosition::default()))
            .collect();
        Self {
            group_id,
            settings: ConsumerSettings {
                processing_time: consumer_config.processing,
                max_poll_records: u64::from(consumer_config.max_poll),
                join_delay: consumer_config.join,
            },
            membership: is_in_group.then(Box::default),
            writer: config.results().then(Box::default),
            metadata: MetadataCache::new(&plan),
            positions,
            phase: Phase::Idle,
            batch: Vec::new(),
            fetches_in_flight: Map::new(),
            last_request_id: 0,
            offset_fetch_id: 0,
            operation_count: 0,
            commit_in_flight: None,
            last_commit_time: 0,
            processed: Spans::new(),
            read: Vec::new(),
            vanished: 0,
            handoff: Handoff::default(),
            is_in_service: plan.scaled_groups >> group_id & 1 == 0,
            plan,
        }
    }

    /// How long the consumer needs for one record.
    pub(super) fn processing_time(&self) -> Nanos {
        self.settings.processing_time
    }

    /// How long the consumer waits before it first joins its group.
    pub(super) fn join_delay(&self) -> Nanos {
        self.settings.join_delay
    }

    pub(super) fn next_request_id(&mut self) -> u64 {
        self.last_request_id += 1;
        self.last_request_id
    }

    /// Fetches the group's committed offsets if any partition has no position yet.
    pub(super) fn fetch_committed_offsets(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.positions.values().all(|position| position.next.is_some()) || !self.may_write() {
            return;
        }
        match self.coordinator() {
            Some(coordinator) if self.plan.config.transactional() => {
                self.offset_fetch_id = self.next_request_id();
                let partitions = self.positions.keys().copied().collect();
                ctx.send(coordinator, envelope(Kafka::StableOffsetFetch(self.offset_fetch_id, partitions)));
            }
            Some(coordinator) => ctx.send(coordinator, envelope(Kafka::OffsetFetch(self.offset_fetch_id))),
            None => self.metadata.refresh(&self.plan, ctx),
        }
        ctx.set_timer(BACKOFF * 5, Timer::FetchOffsets);
    }

    /// Starts from the group's committed offsets. The `offset_reset` module describes where a partition without
    /// one starts.
    fn init_positions(&mut self, offsets: &[(u32, u64)], ctx: &mut Ctx<'_, Member>) {
        let mut without_offset_by_leader: Map<u32, Vec<u32>> = Map::new();
        for (partition, position) in self.positions.iter_mut().filter(|(_, position)| position.next.is_none())
        {
            if let Some((_, offset)) = offsets.iter().find(|(other, _)| other == partition) {
                *position = PartitionPosition { next: Some(*offset), until: *offset, last_epoch: None };
                ctx.note(|| {
                    Text::new("kafka-resumes")
                        .with("partition", self.plan.name(*partition))
                        .with("offset", *offset)
                });
            } else if self.plan.has_transactions() && !self.plan.group_start.skips_records() {
                position.next = Some(0);
            } else if let Some(leader) = self.metadata.leader(*partition) {
                without_offset_by_leader.get_or_insert_with(leader, Vec::new).push(*partition);
            }
        }
        for (leader, partitions) in without_offset_by_leader {
            ctx.send(NodeId(leader), envelope(Kafka::ListOffsets(partitions.into())));
        }
        self.poll(ctx);
    }

    /// Fetches from the partitions that have no buffered records left.
    fn fetch(&mut self, ctx: &mut Ctx<'_, Member>) {
        for broker in 0..self.plan.brokers {
            if self.fetches_in_flight.contains_key(&broker) {
                continue;
            }
            let fetch_position = |(partition, position): (&u32, &PartitionPosition)| {
                let needs_fetch =
                    position.next == Some(position.until) && self.metadata.leader(*partition) == Some(broker);
                let epoch = self.metadata.epoch(*partition);
                needs_fetch.then_some(FetchPosition {
                    partition: *partition,
                    epoch,
                    offset: position.until,
                    last: position.last_epoch,
                })
            };
            let positions: Arc<[FetchPosition]> = self.positions.iter().filter_map(fetch_position).collect();
            if !positions.is_empty() {
                let number = self.next_request_id();
                self.fetches_in_flight.insert(broker, number);
                ctx.send(NodeId(broker), envelope(self.plan.consumer_isolation().fetch(number, positions)));
            }
        }
    }

    /// Polls, unless the consumer is busy.
    pub(super) fn poll(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.phase != Phase::Idle || !self.may_write() || !self.update_membership(ctx) {
            return;
        }
        let now = ctx.elapsed();
        let is_commit_due = now - self.last_commit_time >= AUTO_COMMIT_INTERVAL && !self.positions.is_empty();
        if self.plan.config.commits == Commits::Auto && is_commit_due {
            self.commit_offsets(ctx);
        }
        let mut remaining_records = self.settings.max_poll_records;
        for (partition, position) in self.positions.iter_mut() {
            let Some(from) = position.next.filter(|next| remaining_records > 0 && *next < position.until)
            else {
                continue;
            };
            let to = position.until.min(from + remaining_records);
            remaining_records -= to - from;
            position.next = Some(to);
            self.batch.push((*partition, from, to));
        }
        self.fetch(ctx);
        if self.batch.is_empty() {
            return;
        }
        if self.plan.config.commits == Commits::BeforeProcessing {
            self.phase = Phase::Committing;
            self.commit_offsets(ctx);
        } else {
            self.start_processing(ctx);
        }
    }

    fn start_processing(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.phase = Phase::Processing;
        let range_count = self.ranges_per_step();
        let count: u64 = self.batch[..range_count].iter().map(|(_, from, to)| to - from).sum();
        let &(partition, from, _) = &self.batch[0];
        self.operation_count += 1;
        let (number, key) =
            (self.operation_id(ctx), names::pack(&self.plan.name(partition)).unwrap_or_default());
        let operation = Operation { number, function: Function::Deliver, key, value: count, expected: from };
        ctx.invoke(operation, ctx.elapsed());
        if ctx.is_attached() {
            self.handoff.start(&self.batch[..range_count], ctx);
        } else {
            ctx.start_work(count * self.settings.processing_time, Timer::Processed);
        }
    }

    fn operation_id(&self, ctx: &Ctx<'_, Member>) -> u64 {
        Operation::FIRST_BACKGROUND | u64::from(ctx.incarnation() & 0xff) << 32 | self.operation_count
    }

    fn finish_processing(&mut self, ctx: &mut Ctx<'_, Member>) {
        if ctx.is_attached() && !self.handoff.is_done(ctx) {
            return;
        }
        // The consumer's disk stands for the application's output. While it is full, the application retries.
        let ranges = &self.batch[..self.ranges_per_step()];
        if ranges
            .iter()
            .any(|&(partition, from, to)| ctx.write(Write::ProcessedRange(partition, from, to)).is_err())
        {
            ctx.set_timer(BACKOFF, Timer::Processed);
            return;
        }
        ctx.sync(0);
        ctx.complete(self.operation_id(ctx), Outcome::Ok(None), 1);
        let processed_ranges: Vec<(u32, u64, u64)> = self.batch.drain(..self.ranges_per_step()).collect();
        for (partition, from, to) in processed_ranges {
            disk::add_span(&mut self.processed, partition, from, to);
            self.write_result(partition, from, to, ctx);
        }
        if !self.batch.is_empty() {
            self.start_processing(ctx);
        } else if self.writer.is_some() {
            self.phase = Phase::Committing;
            self.commit_if_results_written(ctx);
        } else if self.plan.config.commits == Commits::AfterProcessing {
            self.phase = Phase::Committing;
            self.commit_offsets(ctx);
        } else {
            self.phase = Phase::Idle;
            self.poll(ctx);
        }
    }

    /// Commits the current positions to the group coordinator.
    pub(super) fn commit_offsets(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.plan.config.transactional() {
            // The transactions have already committed the offsets.
            return;
        }
        let offsets = self.offsets();
        let number = self.next_request_id();
        (self.commit_in_flight, self.last_commit_time) = (Some(number), ctx.elapsed());
        match self.coordinator() {
            Some(coordinator) => {
                let message = match &self.membership {
                    Some(membership) => Kafka::MemberOffsetCommit(number, membership.generation, offsets),
                    None => Kafka::OffsetCommit(number, offsets),
                };
                ctx.send(coordinator, envelope(message));
            }
            None => self.metadata.refresh(&self.plan, ctx),
        }
        ctx.set_timer(COORDINATOR_TIMEOUT, Timer::RetryOffsetCommit(number));
    }

    fn handle_commit_response(&mut self, number: u64, code: Code, ctx: &mut Ctx<'_, Member>) {
        if self.commit_in_flight != Some(number) {
            return;
        }
        if code == Code::IllegalGeneration {
            ctx.notable(|| Text::new("kafka-refused"));
            self.batch.clear();
            self.commit_in_flight = None;
            if self.phase != Phase::Processing {
                self.phase = Phase::Idle;
            }
            return self.handle_expulsion(ctx);
        }
        if !code.is_done() {
            self.metadata.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::RetryOffsetCommit(number));
            return;
        }
        self.commit_in_flight = None;
        match self.phase {
            Phase::Committing if self.batch.is_empty() => {
                self.phase = Phase::Idle;
                self.poll(ctx);
            }
            Phase::Committing => self.start_processing(ctx),
            Phase::Idle | Phase::Processing => {}
        }
    }

    /// Disconnects from brokers that have not answered a request in time.
    fn check_timeouts(&mut self, ctx: &mut Ctx<'_, Member>) {
        let group_coordinator = self.coordinator().map(|coordinator| coordinator.0);
        let transaction_coordinator = self.writer.as_ref().and_then(|writer| writer.awaited_coordinator());
        for coordinator in group_coordinator.into_iter().chain(transaction_coordinator) {
            self.metadata.check_coordinator(coordinator, &self.plan, ctx);
        }
        let fetches = self.fetches_in_flight.iter().map(|(broker, number)| (*broker, *number));
        let results = self.writer.iter().flat_map(|writer| writer.pending_results());
        for broker in self.metadata.timed_out(fetches.chain(results), self.last_request_id, ctx) {
            self.connection_lost(broker, ctx);
        }
    }

    /// Handles a broker's response to a fetch.
    fn handle_fetch_response(
        &mut self,
        from: NodeId,
        responses: &[FetchedPartition],
        aborted: &[Aborted],
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.fetches_in_flight.remove(&from.0);
        let has_error = |response: &FetchedPartition| {
            response.code != Code::NoError || response.divergence.is_some() && ctx.disk_is_full()
        };
        let must_back_off = responses.iter().any(has_error);
        responses.iter().for_each(|response| self.buffer_records(response, aborted, ctx));
        if must_back_off {
            ctx.set_timer(BACKOFF, Timer::Poll);
        } else {
            self.fetch(ctx);
            self.poll(ctx);
        }
    }

    fn buffer_records(
        &mut self,
        response: &FetchedPartition,
        aborted: &[Aborted],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(position) =
            self.positions.get_mut(&response.partition).filter(|position| position.until == response.from)
        else {
            return;
        };
        if response.code != Code::NoError {
            return self.metadata.refresh(&self.plan, ctx);
        }
        if let Some((_, end)) = response.divergence {
            let to = end.min(position.until);
            if ctx.write(Write::DiscardProcessed(response.partition, to)).is_err() {
                // The next fetch finds the divergence again.
                return;
            }
            ctx.sync(0);
            self.vanished += position.until - to;
            disk::truncate_spans(&mut self.processed, response.partition, to);
            ctx.notable(|| {
                let text = Text::new("kafka-vanished").with("partition", self.plan.name(response.partition));
                text.with("end", to).with("count", position.until - to)
            });
            *position = PartitionPosition { next: position.next.map(|_| to), until: to, last_epoch: None };
            return;
        }
        if let Some(last_batch) = response.batches.last() {
            (position.until, position.last_epoch) = (last_batch.end(), Some(last_batch.epoch));
            self.read.push((response.partition, position.until, last_batch.epoch));
            if ctx.is_attached() {
                self.handoff.store_fetched(response, aborted);
            }
        }
    }
}

impl Role<Member> for Consumer {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        self.last_request_id = first_request_number(ctx);
        self.offset_fetch_id = self.last_request_id;
        ctx.set_timer(TIMEOUT_CHECK, Timer::RequestTimeout);
        if self.membership.is_none() {
            self.init_writer(ctx);
            return self.fetch_committed_offsets(ctx);
        }
        ctx.set_timer(if ctx.incarnation() == 0 { self.settings.join_delay } else { 0 }, Timer::JoinGroup);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.processed.clone_from(&disk.processed);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        self.read.clear();
        let Envelope::Server(message) = message else { return };
        self.metadata.record_response(from, ctx.elapsed());
        if let Some((number, responses, aborted)) = message.fetched_records()
            && self.fetches_in_flight.get(&from.0) == Some(&number)
        {
            return self.handle_fetch_response(from, responses, aborted, ctx);
        }
        match message {
            Kafka::MetadataResponse(leaders) => {
                self.metadata.apply_response(from, &leaders);
                self.metadata.refresh_later_if_leaderless(self.positions.keys(), ctx);
                self.fetch(ctx);
            }
            Kafka::OffsetFetchResponse(number, Some(offsets)) if number == self.offset_fetch_id => {
                self.init_positions(&offsets, ctx)
            }
            Kafka::OffsetFetchResponse(_, Some(_)) => {}
            Kafka::OffsetFetchResponse(_, None) => self.metadata.refresh(&self.plan, ctx),
            Kafka::ListOffsetsResponse(ends) => {
                for (partition, end) in ends.iter() {
                    if let Some(position) =
                        self.positions.get_mut(partition).filter(|position| position.next.is_none())
                    {
                        let first = self.plan.group_start.first_offset(*end);
                        *position = PartitionPosition { next: Some(first), until: first, last_epoch: None };
                    }
                }
                self.poll(ctx);
            }
            Kafka::OffsetCommitResponse(number, code) if self.plan.config.transactional() => {
                self.handle_transaction_response(number, code, None, ctx);
            }
            Kafka::OffsetCommitResponse(number, code) => self.handle_commit_response(number, code, ctx),
            Kafka::ProduceResponse(number, codes) => self.handle_produce_response(number, &codes, ctx),
            Kafka::TxnResponse(number, code, epoch) => {
                self.handle_transaction_response(number, code, Some(epoch), ctx)
            }
            message => self.handle_group_response(message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.read.clear();
        match timer {
            Timer::Processed => self.finish_processing(ctx),
            Timer::Poll => {
                self.fetch(ctx);
                self.poll(ctx);
            }
            Timer::JoinGroup => {
                self.init_writer(ctx);
                self.heartbeat(ctx);
                self.poll(ctx);
            }
            Timer::RequestTimeout => self.check_timeouts(ctx),
            Timer::MemberHeartbeat => self.heartbeat(ctx),
            Timer::FetchOffsets => {
                if self.positions.values().any(|position| position.next.is_none()) {
                    self.metadata.refresh(&self.plan, ctx);
                }
                self.fetch_committed_offsets(ctx);
            }
            Timer::RetryOffsetCommit(number) if self.commit_in_flight == Some(number) => {
                self.commit_offsets(ctx)
            }
            Timer::MetadataTimeout(number) => self.metadata.handle_timeout(number, &self.plan, ctx),
            Timer::RefreshMetadata => self.metadata.refresh(&self.plan, ctx),
            Timer::RetryTxnRequest(number) => self.retry_transaction_request(number, ctx),
            Timer::ResendResults => self.resend_results(ctx),
            _ => {}
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        self.read.clear();
        match Signal::from_action(action).map(|signal| Notice::decode(signal.words)) {
            Some(Notice::InService(count)) => self.handle_scaling(count, ctx),
            Some(Notice::Polled) => self.reset_poll_timer(ctx),
            _ => return false,
        }
        true
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.read.clear();
        self.metadata.handle_disconnect(peer);
        if self.fetches_in_flight.remove(&peer.0).is_some() {
            self.metadata.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
        self.handle_coordinator_disconnect(peer, ctx);
        self.retry_writes_to(peer, ctx);
        if let Some(number) = self.commit_in_flight
            && self.coordinator() == Some(peer)
        {
            self.metadata.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::RetryOffsetCommit(number));
        }
    }

    fn digest(&self) -> u64 {
        let fields_of = |(partition, position): (&u32, &PartitionPosition)| {
            [u64::from(*partition), position.next.map_or(0, |next| next + 1), position.until]
        };
        let digest = Digest::new().all(self.positions.iter().flat_map(fields_of)).add(self.last_request_id);
        let digest = digest.add(self.phase as u64).add(self.operation_count).add(self.metadata.digest());
        let digest = self.writer.as_ref().map_or(digest, |writer| digest.add(writer.digest()));
        let Some(membership) = &self.membership else { return digest.end() };
        digest.add(u64::from(membership.generation) << 4 | membership.state as u64).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::consumer(self, status, detail)
    }
}
