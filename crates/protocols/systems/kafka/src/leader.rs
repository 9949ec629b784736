//! A partition's leader. It appends records, tracks its followers' progress from their fetches, and advances
//! the high watermark (`Partition`, `ReplicaManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::broker::{Broker, Replica};
use super::connector::CONNECTOR;
use super::coordinator::TransactionChange;
use super::fetches::diverging_epoch;
use super::log::{Batch, SequenceCheck};
use super::message::{Code, FetchPosition, Kafka, MemberStatus, PartitionRecords};
use super::metadata::{Image, Partition};
use super::{Acks, Member, PlantedBug, envelope};

/// The leader's view of one follower.
#[derive(Clone, Debug)]
pub(crate) struct FollowerState {
    /// The follower's broker index.
    pub node: u32,
    /// The follower's log end offset.
    pub end: u64,
    /// When the follower was last caught up (ns of elapsed time).
    pub(crate) last_caught_up: Option<Nanos>,
    /// The time of its last fetch, and the leader's log end offset at that time.
    last_fetch: (Nanos, u64),
    broker_epoch: u64,
}

/// The state that only a partition's leader keeps.
#[derive(Clone, Debug)]
pub(crate) struct LeaderState {
    /// The offset at which this leader epoch starts.
    epoch_start_offset: u64,
    /// The ISR as confirmed by the controller.
    pub isr: Vec<u32>,
    /// The proposed ISR, while a change is pending.
    pub proposed_isr: Option<Vec<u32>>,
    pub(super) partition_epoch: u32,
    /// Whether the controller has a newer partition epoch that has not arrived yet.
    pub(super) is_epoch_stale: bool,
    /// The partition epoch in the latest `AlterPartition` request.
    pub(super) requested_epoch: Option<u32>,
    pub followers: Vec<FollowerState>,
    /// Delayed requests, ordered by the high watermark that they need: offset and request id.
    waiting_requests: VecDeque<(u64, u64)>,
}

/// The action to take once a request's records are committed.
#[derive(Clone, Debug)]
pub(crate) enum OnCommit {
    /// Acknowledge the produce request.
    AckProduce,
    /// Apply these committed offsets.
    ApplyOffsets(Arc<[(u32, u64)]>),
    /// Respond with the group's committed offsets.
    SendOffsets,
    /// Acknowledge offsets that take effect when their transaction commits.
    AckPendingOffsets,
    /// Apply a change to this producer's transaction.
    ApplyTransactionChange(u64, TransactionChange),
    /// Acknowledge transaction markers.
    AckMarkers { producer: u64, epoch: u32, commit: bool },
    /// Send this assignment to a group member.
    SendAssignment(Kafka),
}

/// A request that waits until its records are committed.
#[derive(Clone, Debug)]
pub(crate) struct DelayedRequest {
    to: NodeId,
    request_id: u64,
    /// The number of partitions that the request is still waiting for.
    remaining_partitions: usize,
    codes: Vec<(u32, Code)>,
    on_commit: OnCommit,
}

impl DelayedRequest {
    /// Whether the request commits offsets outside a transaction.
    pub(super) fn is_offset_commit(&self) -> bool {
        matches!(self.on_commit, OnCommit::ApplyOffsets(_))
    }
}

fn is_from_connector(records: &PartitionRecords) -> bool {
    records.batches.first().is_some_and(|batch| batch.producer & CONNECTOR != 0)
}

impl FollowerState {
    pub(super) fn is_caught_up(&self, end: u64, now: Nanos, max_lag: Nanos) -> bool {
        self.end == end || self.last_caught_up.is_some_and(|time| now - time <= max_lag)
    }
}

impl LeaderState {
    /// Takes over the ISR that the controller has confirmed, which ends any proposal.
    pub(super) fn adopt(&mut self, metadata: &Partition) {
        (self.partition_epoch, self.isr, self.proposed_isr) = (metadata.epoch, metadata.isr.clone(), None);
    }

    /// Whether a follower is in the current or the proposed ISR, so that the high watermark waits for it.
    fn is_in_maximal_isr(&self, node: u32) -> bool {
        self.isr.contains(&node)
            || self.proposed_isr.as_ref().is_some_and(|proposal| proposal.contains(&node))
    }
}

impl Replica {
    /// Advances the high watermark as far as possible, and returns whether it moved.
    fn try_advance_high_watermark(
        &mut self,
        partition: u32,
        plan: &super::Plan,
        image: &Image,
        now: Nanos,
    ) -> bool {
        let Some(leader_state) = &self.lead else { return false };
        if leader_state.isr.len() < plan.min_isr_of(partition) {
            return false;
        }
        let end = self.log.end();
        let is_eligible = |follower: &FollowerState| {
            let registration = image.brokers[follower.node as usize];
            !registration.fenced && registration.epoch == follower.broker_epoch
        };
        let must_wait_for = |follower: &&FollowerState| {
            leader_state.is_in_maximal_isr(follower.node)
                || follower.is_caught_up(end, now, plan.config.lag) && is_eligible(follower)
        };
        let awaited = leader_state.followers.iter().filter(must_wait_for);
        let mut high = awaited.map(|follower| follower.end).fold(end, u64::min);
        if plan.config.broken == PlantedBug::MajorityHighWatermark {
            let mut ends: Vec<u64> =
                leader_state.followers.iter().map(|follower| follower.end).chain([end]).collect();
            netsplit_sim::small::sort(&mut ends);
            high = ends[(ends.len() - 1) / 2];
        }
        let has_advanced = high > self.log.high;
        self.log.high = self.log.high.max(high);
        has_advanced
    }
}

impl Broker {
    /// Becomes the partition's leader, or updates the ISR if the broker already leads in this epoch.
    pub(super) fn become_leader(&mut self, partition: u32, metadata: &Partition, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let Some(replica) = self.replicas.get_mut(&partition) else { return };
        let epoch = metadata.leader_epoch;
        match &mut replica.lead {
            Some(leader_state) if replica.epoch == epoch => {
                if metadata.epoch > leader_state.partition_epoch {
                    leader_state.adopt(metadata);
                    leader_state.is_epoch_stale = false;
                }
            }
            _ => {
                let end = replica.log.end();
                let follower_state = |node: &u32| {
                    let last_caught_up = metadata.isr.contains(node).then_some(now);
                    FollowerState {
                        node: *node,
                        end: 0,
                        last_caught_up,
                        last_fetch: (0, end),
                        broker_epoch: u64::MAX,
                    }
                };
                let followers = metadata.replicas.iter().filter(|node| **node != self.id);
                let leader_state = LeaderState {
                    epoch_start_offset: end,
                    isr: metadata.isr.clone(),
                    proposed_isr: None,
                    partition_epoch: metadata.epoch,
                    is_epoch_stale: false,
                    requested_epoch: None,
                    followers: followers.map(follower_state).collect(),
                    waiting_requests: VecDeque::new(),
                };
                (replica.leader, replica.epoch, replica.lead) =
                    (Some(self.id), epoch, Some(Box::new(leader_state)));
                replica.log.start_epoch(epoch);
                if epoch > 0 {
                    ctx.notable(|| {
                        let text = Text::new("kafka-leads").with("partition", self.plan.name(partition));
                        // An unclean election leaves only its winner in the ISR.
                        let is_clean = metadata.unclean == 0 || metadata.isr.len() > 1;
                        text.with("epoch", epoch)
                            .with("clean", if is_clean { "yes" } else { "unknown" })
                            .with("end", end)
                            .with("isr", super::format_brokers(&metadata.isr))
                    });
                }
                if self.plan.config.broken == PlantedBug::ForgetsSequenceNumbers {
                    replica.log.clear_producers();
                }
                if partition == self.plan.offsets_partition() {
                    self.load_offsets();
                    self.plan.group_ids().for_each(|id| self.load_group(id, ctx));
                } else if partition == self.plan.transaction_partition() {
                    self.load_transactions(ctx);
                }
            }
        }
        self.advance_high_watermark(partition, ctx);
    }

    /// Steps down as leader, and fails the requests that are waiting on the partition.
    pub(super) fn resign_leadership(
        &mut self,
        partition: u32,
        leader_state: LeaderState,
        ctx: &mut Ctx<'_, Member>,
    ) {
        for (_, id) in leader_state.waiting_requests {
            self.complete_partition(id, partition, Code::NotLeader, ctx);
        }
        self.verified_epochs.retain(|(other, _), _| *other != partition);
        if partition == self.plan.offsets_partition() {
            self.resign_as_group_coordinator(ctx);
        } else if partition == self.plan.transaction_partition() {
            self.transactions.clear();
        }
        self.complete_delayed_fetches(partition, ctx);
    }

    /// Advances the high watermark, and completes the requests that waited for it.
    pub(super) fn advance_high_watermark(&mut self, partition: u32, ctx: &mut Ctx<'_, Member>) {
        let (plan, image) = (&self.plan, &self.image);
        let Some(replica) = self.replicas.get_mut(&partition) else { return };
        if !replica.try_advance_high_watermark(partition, plan, image, ctx.elapsed()) {
            return;
        }
        self.touched.push(partition);
        loop {
            let Some(replica) = self.replicas.get_mut(&partition) else { return };
            let (high, Some(leader_state)) = (replica.log.high, &mut replica.lead) else { return };
            let is_committed = |(offset, _): &mut (u64, u64)| *offset <= high;
            let Some((_, id)) = leader_state.waiting_requests.pop_front_if(is_committed) else { break };
            let has_min_isr = leader_state.isr.len() >= self.plan.min_isr_of(partition);
            let code = if has_min_isr { Code::NoError } else { Code::NotEnoughReplicasAfterAppend };
            self.complete_partition(id, partition, code, ctx);
        }
        self.complete_delayed_fetches(partition, ctx);
    }

    /// Records one partition's outcome for a delayed request, and completes the request after the last one.
    fn complete_partition(&mut self, id: u64, partition: u32, code: Code, ctx: &mut Ctx<'_, Member>) {
        let Some(delayed) = self.delayed_requests.get_mut(&id) else { return };
        delayed.codes.push((partition, code));
        delayed.remaining_partitions -= 1;
        if delayed.remaining_partitions > 0 {
            return;
        }
        let Some(DelayedRequest { to, request_id, codes, on_commit, .. }) = self.delayed_requests.remove(&id)
        else {
            return;
        };
        match on_commit {
            OnCommit::AckProduce => ctx.send(to, envelope(Kafka::ProduceResponse(request_id, codes.into()))),
            OnCommit::ApplyOffsets(offsets) => {
                if code == Code::NoError {
                    self.apply_offsets(&offsets);
                }
                ctx.send(to, envelope(Kafka::OffsetCommitResponse(request_id, code)));
            }
            OnCommit::SendOffsets if code.is_done() => self.send_offsets(to, request_id, ctx),
            OnCommit::SendOffsets => ctx.send(to, envelope(Kafka::OffsetFetchResponse(request_id, None))),
            OnCommit::AckPendingOffsets => {
                ctx.send(to, envelope(Kafka::OffsetCommitResponse(request_id, code)))
            }
            OnCommit::SendAssignment(assignment) if code.is_done() => ctx.send(to, envelope(assignment)),
            OnCommit::SendAssignment(_) => self.send_member_status(to, MemberStatus::NotCoordinator, ctx),
            OnCommit::ApplyTransactionChange(producer, change) => {
                self.finish_transaction_change((to, request_id), producer, change, code, ctx)
            }
            OnCommit::AckMarkers { producer, epoch, commit } => {
                if codes.contains(&(self.plan.offsets_partition(), Code::NoError)) {
                    self.finish_pending_offsets(producer, epoch, commit);
                }
                ctx.send(to, envelope(Kafka::WriteTxnMarkersResponse(producer, epoch, codes.into())));
            }
        }
    }

    /// Handles a produce request.
    pub(super) fn produce(
        &mut self,
        from: NodeId,
        number: u64,
        partition_records: &[PartitionRecords],
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.served += 1;
        let (mut codes, mut required_offsets) = (Vec::new(), Vec::new());
        // Consumers and connectors always write their results with acks=all.
        let requires_acks_all = partition_records.iter().any(|records| {
            self.plan.input_partition(records.partition).is_some() || is_from_connector(records)
        });
        let acks = if requires_acks_all { Acks::All } else { self.plan.config.acks };
        for records in partition_records {
            match self.append(records, acks == Acks::All, ctx) {
                Ok(end) => required_offsets.push((records.partition, end)),
                Err(code) => codes.push((records.partition, code)),
            }
        }
        match acks {
            Acks::None => {}
            Acks::Leader => {
                codes.extend(required_offsets.into_iter().map(|(partition, _)| (partition, Code::NoError)));
                ctx.send(from, envelope(Kafka::ProduceResponse(number, codes.into())));
            }
            Acks::All if required_offsets.is_empty() => {
                ctx.send(from, envelope(Kafka::ProduceResponse(number, codes.into())))
            }
            Acks::All => self.respond_when_committed(
                (from, number),
                codes,
                required_offsets,
                OnCommit::AckProduce,
                ctx,
            ),
        }
    }

    /// Delays a response until one partition is committed up to the offset `end`.
    pub(super) fn respond_at(
        &mut self,
        requester: (NodeId, u64),
        partition: u32,
        end: u64,
        on_commit: OnCommit,
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.respond_when_committed(requester, Vec::new(), vec![(partition, end)], on_commit, ctx);
    }

    /// Delays a response until each partition is committed up to its required offset. `codes` has the results of the
    /// partitions that have already failed.
    pub(super) fn respond_when_committed(
        &mut self,
        (to, request_id): (NodeId, u64),
        codes: Vec<(u32, Code)>,
        required_offsets: Vec<(u32, u64)>,
        on_commit: OnCommit,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let id = self.next_request_id();
        self.delayed_requests.insert(
            id,
            DelayedRequest { to, request_id, remaining_partitions: required_offsets.len(), codes, on_commit },
        );
        for (partition, end) in required_offsets {
            let replica = self.replicas.get_mut(&partition);
            let Some((high, leader_state)) =
                replica.and_then(|replica| Some((replica.log.high, replica.lead.as_mut()?)))
            else {
                continue;
            };
            if high >= end {
                self.complete_partition(id, partition, Code::NoError, ctx);
            } else {
                let index = leader_state.waiting_requests.partition_point(|(other, _)| *other <= end);
                leader_state.waiting_requests.insert(index, (end, id));
            }
        }
    }

    /// Appends records to the log, and returns the high watermark at which they are committed. With
    /// `acks_all`, the write is refused if the ISR is below the minimum.
    pub(super) fn append(
        &mut self,
        records: &PartitionRecords,
        acks_all: bool,
        ctx: &mut Ctx<'_, Member>,
    ) -> Result<u64, Code> {
        let config = &self.plan.config;
        let replica = self.replicas.get_mut(&records.partition).ok_or(Code::NotLeader)?;
        let leader_state = replica.lead.as_ref().ok_or(Code::NotLeader)?;
        if acks_all && leader_state.isr.len() < self.plan.min_isr_of(records.partition) {
            return Err(Code::NotEnoughReplicas);
        }
        let checks_sequence =
            config.idempotent() || records.partition >= config.partitions || is_from_connector(records);
        let first_batch =
            records.batches.first().filter(|first_batch| checks_sequence && first_batch.producer > 0);
        match first_batch.map(|first_batch| replica.log.check_sequence(first_batch)) {
            Some(SequenceCheck::Gap) => return Err(Code::OutOfOrderSequence),
            Some(SequenceCheck::Fenced) if config.broken != PlantedBug::AcceptsFencedProducer => {
                return Err(Code::ProducerFenced);
            }
            Some(SequenceCheck::Duplicate(end)) => return Ok(end),
            Some(SequenceCheck::Next | SequenceCheck::Fenced) | None => {}
        }
        let mut end = replica.log.end();
        let assign_offsets = |batch: &Batch| {
            let placed = Batch { base: end, epoch: replica.epoch, ..*batch };
            end = placed.end();
            placed
        };
        let batches: Arc<[Batch]> = records.batches.iter().map(assign_offsets).collect();
        if !self.append_to_log(records.partition, &batches, ctx) {
            // Clients treat `KAFKA_STORAGE_ERROR` like a leader change: they refresh their metadata and
            // retry.
            return Err(Code::NotLeader);
        }
        self.touched.push(records.partition);
        self.advance_high_watermark(records.partition, ctx);
        self.complete_delayed_fetches(records.partition, ctx);
        Ok(end)
    }

    /// Records a follower's fetch position, and proposes adding the follower to the ISR if it has caught up.
    pub(super) fn update_follower_state(
        &mut self,
        node: u32,
        broker_epoch: u64,
        position: &FetchPosition,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let now = ctx.elapsed();
        let Some(replica) = self.replicas.get_mut(&position.partition) else { return };
        if replica.epoch != position.epoch || diverging_epoch(replica, position).is_some() {
            return;
        }
        let (end, high) = (replica.log.end(), replica.log.high);
        let Some(leader_state) = &mut replica.lead else { return };
        let Some(follower) = leader_state.followers.iter_mut().find(|follower| follower.node == node) else {
            return;
        };
        if position.offset >= end {
            follower.last_caught_up = Some(now);
        } else if position.offset >= follower.last_fetch.1 {
            follower.last_caught_up = follower.last_caught_up.max(Some(follower.last_fetch.0));
        }
        (follower.end, follower.last_fetch, follower.broker_epoch) =
            (position.offset, (now, end), broker_epoch);
        let registration = self.image.brokers[node as usize];
        let may_join_isr = position.offset >= high
            && position.offset >= leader_state.epoch_start_offset
            && !registration.fenced
            && registration.epoch == broker_epoch;
        if may_join_isr && leader_state.proposed_isr.is_none() && !leader_state.isr.contains(&node) {
            let mut isr = leader_state.isr.clone();
            isr.push(node);
            leader_state.proposed_isr = Some(isr);
            ctx.note(|| {
                let text = Text::new("kafka-expands").with("follower", NodeId(node));
                text.with("partition", self.plan.name(position.partition))
            });
            self.send_alter_partition(ctx);
        }
        self.advance_high_watermark(position.partition, ctx);
    }
}
