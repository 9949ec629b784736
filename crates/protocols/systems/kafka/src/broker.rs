//! A broker: its replicas, its view of the cluster metadata, and its heartbeats to the active controller.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView};

use super::coordinator::{TRANSACTION_CLEANUP_INTERVAL, Transaction};
use super::disk::Disk;
use super::fetches::{DelayedFetch, FetcherKind};
use super::follower::Fetcher;
use super::group::Group;
use super::leader::{DelayedRequest, LeaderState};
use super::log::Log;
use super::message::Kafka;
use super::metadata::{Entry, Image};
use super::offsets::PendingOffsets;
use super::quorum::{FETCH_TIMEOUT, RETRY_BACKOFF};
use super::scene::ReplicaHistory;
use super::storage::CHECKPOINT_INTERVAL;
use super::verify::UnverifiedWrite;
use super::{Member, Plan, Timer, envelope, first_request_number, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// How soon a fenced broker sends the next heartbeat (`BrokerLifecycleManager`).
const FENCED_HEARTBEAT_INTERVAL: Nanos = 10 * MILLISECOND;

/// A partition's replica on a broker.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replica {
    /// The replica's log, in memory.
    pub log: Log,
    /// The partition's leader, as far as this broker knows.
    pub leader: Option<u32>,
    pub epoch: u32,
    /// The leader state, if this broker leads the partition.
    pub lead: Option<Box<LeaderState>>,
    /// The end of the fetch backoff (ns of elapsed time).
    pub(super) backoff_until: Nanos,
    pub(super) history: DisplayOnly<ReplicaHistory>,
}

#[derive(Clone, Debug)]
pub struct Broker {
    pub(super) plan: Arc<Plan>,
    pub(super) id: u32,
    /// The broker's copy of the committed cluster metadata.
    pub(crate) image: Image,
    /// Fetched metadata records that are not yet known to be committed.
    pub(super) uncommitted_metadata: VecDeque<Entry>,
    /// The epoch of the last metadata record before `uncommitted_metadata`.
    pub(super) last_applied_epoch: u32,
    /// The latest controller epoch that the broker knows.
    pub(super) controller_epoch: u32,
    pub(super) controller: NodeId,
    pub(super) last_controller_response: Nanos,
    /// The broker epoch, or `None` until the broker has registered.
    pub(crate) registration: Option<u64>,
    /// Whether the broker has caught up with the metadata log since it started, and so acts on it.
    pub(crate) has_caught_up: bool,
    /// Whether the broker is fenced, according to the last heartbeat response. A restarted broker starts
    /// fenced.
    pub(crate) fenced: bool,
    heartbeat_timer_id: u64,
    /// The broker's replicas, by partition.
    pub(crate) replicas: Map<u32, Replica>,
    /// Partitions that changed in the latest event.
    pub(crate) touched: Vec<u32>,
    pub(super) fetchers: Map<u32, Fetcher>,
    pub(super) delayed_fetches: Vec<DelayedFetch>,
    pub(super) delayed_requests: Map<u64, DelayedRequest>,
    /// The last id given to an outgoing request or to a waiting incoming one.
    pub(super) last_request_id: u64,
    /// The id of the `AlterPartition` request in flight.
    pub(super) alter_partition_request: Option<u64>,
    /// When that request was sent (ns of elapsed time).
    pub(super) alter_partition_sent_at: Nanos,
    /// The first consumer group, if this broker is its coordinator.
    pub(crate) group: Group,
    /// The groups after the first, which only a design has.
    pub(super) other_groups: Vec<Group>,
    /// A committed offset that moved backward in the latest event: key in `offsets`, old offset, new offset.
    pub(crate) rewound_offset: Option<(u32, u64, u64)>,
    /// The committed offsets, if this broker is the group coordinator. The key is the partition number, plus the
    /// group's index times the number of partitions.
    pub(crate) offsets: Map<u32, u64>,
    /// Offsets that take effect when their transaction commits, by producer id and with the producer epoch.
    pub(super) pending_offsets: PendingOffsets,
    /// The state of each producer's transaction, if this broker is the transaction coordinator.
    pub(crate) transactions: Map<u64, Transaction>,
    /// The producer epoch that the transaction coordinator has verified, by partition and producer id.
    pub(super) verified_epochs: Map<(u32, u64), u32>,
    /// Transactional writes that are waiting for that verification.
    pub(super) unverified_writes: Map<u64, UnverifiedWrite>,
    /// The number of produce and fetch requests received from clients.
    pub(crate) served: u64,
    /// Whether the broker restarted with an empty disk.
    started_with_empty_disk: bool,
    /// Whether the broker has finished log recovery and may register.
    pub(super) recovered: bool,
    /// A write has failed, so the process ends after the current event.
    pub(super) exiting: bool,
    /// Partitions whose new state waits for the leader epoch checkpoint.
    pub(super) unapplied_partitions: Vec<u32>,
    /// The timer that expires the sessions of group members is running.
    pub(super) watches_sessions: bool,
    /// The timer that sends transaction markers again is running.
    pub(super) retries_markers: bool,
    /// The number of records truncated because they diverged from the leader's log.
    pub(crate) truncated: u64,
}

impl Broker {
    pub(super) fn new(plan: Arc<Plan>, id: u32) -> Self {
        Self {
            id,
            image: Image::clone(&plan.image),
            uncommitted_metadata: VecDeque::new(),
            last_applied_epoch: 0,
            controller_epoch: 0,
            controller: plan.controllers[0],
            last_controller_response: 0,
            registration: None,
            has_caught_up: false,
            fenced: false,
            heartbeat_timer_id: 0,
            replicas: Map::new(),
            touched: Vec::new(),
            fetchers: Map::new(),
            delayed_fetches: Vec::new(),
            delayed_requests: Map::new(),
            last_request_id: 0,
            alter_partition_request: None,
            alter_partition_sent_at: 0,
            group: Group::default(),
            other_groups: vec![Group::default(); plan.groups.len() - 1],
            rewound_offset: None,
            offsets: Map::new(),
            pending_offsets: Map::new(),
            transactions: Map::new(),
            verified_epochs: Map::new(),
            unverified_writes: Map::new(),
            served: 0,
            started_with_empty_disk: false,
            recovered: false,
            exiting: false,
            unapplied_partitions: Vec::new(),
            watches_sessions: false,
            retries_markers: false,
            truncated: 0,
            plan,
        }
    }

    /// Allocates a request id.
    pub(super) fn next_request_id(&mut self) -> u64 {
        self.last_request_id += 1;
        self.last_request_id
    }

    /// Whether this broker leads the partition.
    pub(crate) fn leads(&self, partition: u32) -> bool {
        self.replicas.get(&partition).is_some_and(|replica| replica.lead.is_some())
    }

    fn register(&self, ctx: &mut Ctx<'_, Member>) {
        if self.recovered {
            ctx.send(
                self.controller,
                envelope(Kafka::BrokerRegistration(ctx.incarnation(), self.started_with_empty_disk)),
            );
        }
    }

    /// Sends a heartbeat, or a registration if the broker has none yet.
    pub(super) fn send_heartbeat(&mut self, ctx: &mut Ctx<'_, Member>) {
        match self.registration {
            Some(epoch) => {
                ctx.send(self.controller, envelope(Kafka::BrokerHeartbeat(epoch, self.image.next)))
            }
            None => self.register(ctx),
        }
        self.schedule_heartbeat(self.plan.heartbeats.broker_heartbeat, ctx);
    }

    fn schedule_heartbeat(&mut self, delay: Nanos, ctx: &mut Ctx<'_, Member>) {
        self.heartbeat_timer_id += 1;
        ctx.set_timer(delay, Timer::BrokerHeartbeat(self.heartbeat_timer_id));
    }

    /// Handles a `Produce` or `TxnOffsetCommit` request. A transaction's first write to a partition waits
    /// until the coordinator has added the partition.
    pub(super) fn handle_write(&mut self, from: NodeId, request: Kafka, ctx: &mut Ctx<'_, Member>) {
        match &request {
            Kafka::Produce(number, partition_records) => {
                let first = partition_records
                    .first()
                    .and_then(|records| Some((records.partition, records.batches.first()?)));
                let is_verified =
                    first.filter(|(_, batch)| batch.transactional()).is_none_or(|(partition, batch)| {
                        self.check_verified(
                            from,
                            &request,
                            batch.producer,
                            batch.producer_epoch,
                            partition,
                            ctx,
                        )
                    });
                if is_verified {
                    self.produce(from, *number, partition_records, ctx);
                }
            }
            Kafka::TxnOffsetCommit { number, generation, producer, epoch, offsets } => {
                let partition = self.plan.offsets_partition();
                let is_verified = self.check_verified(from, &request, *producer, *epoch, partition, ctx);
                if is_verified {
                    self.handle_txn_offset_commit(
                        (from, *number),
                        *generation,
                        (*producer, *epoch),
                        offsets,
                        ctx,
                    );
                }
            }
            _ => {}
        }
    }
}

impl Role<Member> for Broker {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        self.last_request_id = first_request_number(ctx);
        if ctx.incarnation() == 0 {
            // A run starts with a cluster that is already set up.
            (self.registration, self.has_caught_up) = (Some(0), true);
            (0..self.image.partitions.len() as u32)
                .for_each(|partition| self.apply_partition_state(partition, ctx));
        } else {
            (self.fenced, self.started_with_empty_disk) = (true, !disk.formatted);
        }
        self.open_logs(disk, ctx);
        self.send_heartbeat(ctx);
        self.fetch_metadata_log(ctx);
        ctx.set_timer(FETCH_TIMEOUT, Timer::CheckController);
        ctx.set_timer(self.plan.config.lag / 2, Timer::IsrExpiration);
        ctx.set_timer(CHECKPOINT_INTERVAL, Timer::HighWatermarkCheckpoint);
        ctx.set_timer(self.plan.config.write_back, Timer::WriteBack);
        if self.plan.has_transactions() {
            ctx.set_timer(TRANSACTION_CLEANUP_INTERVAL, Timer::AbortTimedOutTransactions);
        }
    }

    fn note_durable(&mut self, durable: &Disk) {
        for (partition, replica) in self.replicas.iter_mut() {
            replica.history.flushed = durable.logs.get(partition).map_or(0, Log::end).min(replica.log.end());
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        for (partition, log) in disk.logs.iter() {
            let checkpoint = disk.highs.iter().find(|(other, _)| other == partition);
            let mut log = log.clone();
            log.high = checkpoint.map_or(0, |(_, high)| *high).min(log.end());
            self.replicas.insert(*partition, Replica { log, ..Replica::default() });
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        self.rewound_offset = None;
        let Envelope::Server(message) = message else { return };
        match message {
            request @ (Kafka::Produce(..) | Kafka::TxnOffsetCommit { .. }) => {
                self.handle_write(from, request, ctx)
            }
            Kafka::Fetch(number, epoch, positions) => {
                self.handle_follower_fetch(from, number, epoch, positions, ctx)
            }
            Kafka::FetchResponse(number, responses) => {
                self.handle_fetch_response(from, number, &responses, ctx)
            }
            Kafka::ConsumerFetch(number, positions) => {
                self.handle_consumer_fetch(from, number, positions, FetcherKind::Consumer, ctx)
            }
            Kafka::ReadCommittedFetch(number, positions) => {
                self.handle_consumer_fetch(from, number, positions, FetcherKind::ReadCommitted, ctx);
            }
            Kafka::Metadata => {
                let leader = |partition: &Arc<super::Partition>| (partition.leader, partition.leader_epoch);
                ctx.send(
                    from,
                    envelope(Kafka::MetadataResponse(self.image.partitions.iter().map(leader).collect())),
                );
            }
            Kafka::ListOffsets(partitions) => self.list_offsets(from, &partitions, ctx),
            Kafka::OffsetFetch(number) => self.handle_offset_fetch(from, number, ctx),
            Kafka::StableOffsetFetch(number, partitions) => {
                self.handle_stable_offset_fetch(from, number, &partitions, ctx)
            }
            Kafka::InitProducerId(number, producer) => self.init_producer_id(from, number, producer, ctx),
            Kafka::AddPartitionsToTxn(number, producer, epoch, partition) => {
                self.add_partition((from, number), producer, epoch, partition, ctx);
            }
            Kafka::AddPartitionsToTxnResponse(number, code) => {
                self.handle_verification_response(number, code, ctx)
            }
            Kafka::EndTxn(number, producer, epoch, commit) => {
                self.end_transaction((from, number), producer, epoch, commit, ctx);
            }
            Kafka::WriteTxnMarkers(producer, epoch, commit, partitions) => {
                self.write_markers(from, producer, epoch, commit, &partitions, ctx);
            }
            Kafka::WriteTxnMarkersResponse(producer, epoch, codes) => {
                self.handle_markers_response(producer, epoch, &codes, ctx)
            }
            Kafka::OffsetCommit(number, offsets) => self.handle_offset_commit(from, number, &offsets, ctx),
            Kafka::MetadataLogFetchResponse(epoch, response) => {
                self.handle_metadata_response(from, epoch, response, ctx)
            }
            Kafka::BrokerRegistrationResponse(incarnation, epoch)
                if incarnation == ctx.incarnation() && self.registration.is_none() =>
            {
                self.registration = Some(epoch);
                self.apply_metadata(self.image.next, ctx);
                self.send_heartbeat(ctx);
            }
            // The heartbeat timer repeats the registration.
            Kafka::DuplicateRegistration | Kafka::BrokerRegistrationResponse(..) => {}
            Kafka::BrokerHeartbeatResponse(fenced) => {
                self.fenced = fenced;
                if fenced {
                    self.schedule_heartbeat(FENCED_HEARTBEAT_INTERVAL, ctx);
                }
            }
            Kafka::AlterPartitionResponse(number, answers) => {
                self.handle_alter_partition_response(number, &answers, ctx)
            }
            Kafka::MemberOffsetCommit(number, generation, offsets) => match self.may_commit(from, generation)
            {
                Ok(()) => self.handle_offset_commit(from, number, &offsets, ctx),
                Err(code) => ctx.send(from, envelope(Kafka::OffsetCommitResponse(number, code))),
            },
            message => self.handle_group_request(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        self.rewound_offset = None;
        match timer {
            Timer::BrokerHeartbeat(timer_id) if timer_id == self.heartbeat_timer_id => {
                self.send_heartbeat(ctx)
            }
            Timer::CheckController => {
                if ctx.elapsed() - self.last_controller_response >= FETCH_TIMEOUT {
                    self.switch_controller(None, ctx);
                    self.fetch_metadata_log(ctx);
                }
                self.expire_fetches(ctx);
                self.expire_alter_partition(ctx);
                ctx.set_timer(FETCH_TIMEOUT / 2, Timer::CheckController);
            }
            Timer::FetchMetadataLog => self.fetch_metadata_log(ctx),
            Timer::RetryAlterPartition => self.send_alter_partition(ctx),
            Timer::IsrExpiration => self.shrink_isr(ctx),
            Timer::FetchMaxWait(number) => self.expire_delayed_fetch(number, ctx),
            Timer::FetchBackoff(leader) => self.fetch_from(leader, ctx),
            Timer::HighWatermarkCheckpoint => self.checkpoint(ctx),
            Timer::WriteBack => self.write_back(ctx),
            Timer::RebalanceTimeout(timer_id) => self.handle_rebalance_timeout(timer_id, ctx),
            Timer::CheckMemberSessions => self.expire_members(ctx),
            Timer::RetryAddPartitionsToTxn(id) => self.request_verification(id, ctx),
            Timer::ResendTxnMarkers => {
                self.retries_markers = false;
                self.send_markers(ctx);
            }
            Timer::AbortTimedOutTransactions => self.abort_timed_out_transactions(ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        self.rewound_offset = None;
        self.after_sync(ticket, ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.touched.clear();
        // Waiting requests stay, because they may have come over a new connection from the peer's next process.
        if peer == self.controller {
            self.switch_controller(None, ctx);
            ctx.set_timer(RETRY_BACKOFF, Timer::FetchMetadataLog);
            ctx.set_timer(RETRY_BACKOFF, Timer::RetryAlterPartition);
        }
        self.fail_fetch(peer.0, ctx);
        self.retry_verifications(peer, ctx);
        self.retry_markers(ctx);
    }

    fn demand(&self, _: NodeId, _: &Envelope<Kafka>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let replica_fields = |(partition, replica): (&u32, &Replica)| {
            let isr_size = replica.lead.as_ref().map_or(0, |leader_state| leader_state.isr.len() as u64);
            let log = &replica.log;
            [u64::from(*partition), u64::from(replica.epoch) << 8 | isr_size, log.end(), log.high]
        };
        let counts = [
            self.image.next,
            self.last_request_id,
            self.heartbeat_timer_id,
            self.registration.unwrap_or(u64::MAX),
        ];
        let offsets = self.offsets.iter().map(|(_, offset)| *offset);
        let waiting = self.delayed_fetches.len() as u64 + self.delayed_requests.len() as u64;
        let digest =
            Digest::new().all(self.replicas.iter().flat_map(replica_fields)).all(counts).all(offsets);
        let groups = self.plan.group_ids().map(|id| self.group(id)).filter(|group| group.generation > 0);
        let digest = groups.fold(digest, |digest, group| {
            let members = group
                .members
                .iter()
                .map(|(node, member)| u64::from(node.0) << 1 | u64::from(member.is_waiting));
            digest.add(u64::from(group.generation) << 8 | group.stage as u64).all(members)
        });
        let transactions = self.transactions.values();
        let digest = digest.all(
            transactions
                .map(|transaction| u64::from(transaction.epoch) << 8 | transaction.partitions.len() as u64),
        );
        digest
            .add(waiting + self.unverified_writes.len() as u64)
            .add(u64::from(self.has_caught_up) << 1 | u64::from(self.fenced))
            .end()
    }

    fn heap_bytes(&self) -> usize {
        // Each log is stored twice: in memory and on disk.
        let replicas: usize = self.replicas.values().map(|replica| 256 + 2 * replica.log.heap_bytes()).sum();
        replicas
            + 8 * self.image.partitions.len()
            + 96 * self.delayed_fetches.len()
            + 128 * self.delayed_requests.len()
            + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::broker(self, status, detail)
    }
}
