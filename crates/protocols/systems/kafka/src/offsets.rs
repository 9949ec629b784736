//! The groups' committed offsets. They are stored as records in an internal partition, whose leader is the
//! group coordinator.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;

use super::broker::Broker;
use super::leader::{DelayedRequest, OnCommit};
use super::log::{Batch, Log};
use super::membership::describes_group;
use super::message::{Code, Kafka, PartitionRecords};
use super::{Member, envelope};

/// The offsets of each producer's open transaction, with its epoch.
pub(super) type PendingOffsets = Map<u64, (u32, Vec<(u32, u64)>)>;

/// Returns the committed and the pending offsets by offset key, according to a log of the offsets partition.
pub(super) fn replay_offsets(log: Option<&Log>) -> (Map<u32, u64>, PendingOffsets) {
    let (mut committed, mut pending) = (Map::new(), PendingOffsets::new());
    for batch in log.into_iter().flat_map(Log::iter) {
        let offset = (batch.key as u32, batch.value);
        if let Some(commit) = batch.marker() {
            let ended = pending.remove(&batch.producer).filter(|_| commit);
            for (key, offset) in ended.into_iter().flat_map(|(_, offsets)| offsets) {
                committed.insert(key, offset);
            }
        } else if batch.transactional() {
            pending.get_or_insert_with(batch.producer, || (batch.producer_epoch, Vec::new())).1.push(offset);
        } else if !describes_group(batch) {
            committed.insert(offset.0, offset.1);
        }
    }
    (committed, pending)
}

impl Broker {
    /// Replaces the partition numbers in a consumer's offsets with its group's offset keys.
    fn keyed_offsets(&self, consumer: NodeId, offsets: &[(u32, u64)]) -> Arc<[(u32, u64)]> {
        let id = self.plan.group_of(consumer);
        offsets.iter().map(|(partition, offset)| (self.plan.offset_key(id, *partition), *offset)).collect()
    }

    /// Rebuilds the committed and pending offsets from the log when this broker becomes the coordinator.
    pub(super) fn load_offsets(&mut self) {
        let log = self.replicas.get(&self.plan.offsets_partition()).map(|replica| &replica.log);
        (self.offsets, self.pending_offsets) = replay_offsets(log);
    }

    /// Answers `OffsetFetch` once the offset commits in progress are replicated. Otherwise a restarted consumer
    /// could start behind its previous process's last commit, and then overwrite it with a lower offset. The Java
    /// client always asks for this wait (`requireStable` in `GroupCoordinatorService.fetchOffsets`).
    pub(super) fn handle_offset_fetch(&mut self, from: NodeId, number: u64, ctx: &mut Ctx<'_, Member>) {
        let partition = self.plan.offsets_partition();
        match self.replicas.get(&partition) {
            Some(replica) if self.delayed_requests.values().any(DelayedRequest::is_offset_commit) => {
                self.respond_at((from, number), partition, replica.log.end(), OnCommit::SendOffsets, ctx);
            }
            _ => self.send_offsets(from, number, ctx),
        }
    }

    /// Responds with the committed offsets, or with `None` if this broker is not the coordinator.
    pub(super) fn send_offsets(&self, to: NodeId, number: u64, ctx: &mut Ctx<'_, Member>) {
        let is_coordinator = self.leads(self.plan.offsets_partition());
        let id = self.plan.group_of(to);
        let committed =
            |partition| Some((partition, *self.offsets.get(&self.plan.offset_key(id, partition))?));
        let offsets = || (0..self.plan.config.partitions).filter_map(committed).collect();
        ctx.send(to, envelope(Kafka::OffsetFetchResponse(number, is_coordinator.then(offsets))));
    }

    pub(super) fn handle_offset_commit(
        &mut self,
        from: NodeId,
        number: u64,
        offsets: &[(u32, u64)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let offsets = self.keyed_offsets(from, offsets);
        let batch = |(key, offset): &(u32, u64)| Batch::internal(u64::from(*key), *offset);
        let records = PartitionRecords {
            partition: self.plan.offsets_partition(),
            batches: offsets.iter().map(batch).collect(),
        };
        match self.append(&records, true, ctx) {
            Ok(end) => {
                self.respond_at((from, number), records.partition, end, OnCommit::ApplyOffsets(offsets), ctx);
            }
            Err(code) => ctx.send(from, envelope(Kafka::OffsetCommitResponse(number, code))),
        }
    }

    /// Applies committed offsets, and records any that move backward.
    pub(super) fn apply_offsets(&mut self, offsets: &[(u32, u64)]) {
        for (key, offset) in offsets {
            let before = self.offsets.insert(*key, *offset).unwrap_or(0);
            if *offset < before {
                self.rewound_offset = Some((*key, before, *offset));
            }
        }
    }

    /// Appends offsets that take effect only when the producer's transaction commits.
    pub(super) fn handle_txn_offset_commit(
        &mut self,
        (from, number): (NodeId, u64),
        generation: Option<u32>,
        (producer, epoch): (u64, u32),
        offsets: &[(u32, u64)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let partition = self.plan.offsets_partition();
        let offsets = self.keyed_offsets(from, offsets);
        let permission = match generation {
            Some(generation) => self.may_commit(from, generation),
            None => Ok(()),
        };
        let batch = |(sequence, (key, offset)): (u32, &(u32, u64))| Batch {
            count: 1,
            producer,
            producer_epoch: epoch,
            sequence,
            key: u64::from(*key),
            value: *offset,
            ..Batch::default()
        };
        let batches = (0..).zip(offsets.iter()).map(batch).collect();
        match permission.and_then(|()| self.append(&PartitionRecords { partition, batches }, true, ctx)) {
            Ok(end) => {
                self.pending_offsets.insert(producer, (epoch, offsets.to_vec()));
                self.respond_at((from, number), partition, end, OnCommit::AckPendingOffsets, ctx);
            }
            Err(code) => ctx.send(from, envelope(Kafka::OffsetCommitResponse(number, code))),
        }
    }

    /// Applies or discards a transaction's pending offsets once its marker, which starts `epoch`, is
    /// committed.
    pub(super) fn finish_pending_offsets(&mut self, producer: u64, epoch: u32, commit: bool) {
        // A duplicate marker can arrive after the next transaction has begun.
        if self.pending_offsets.get(&producer).is_none_or(|(pending_epoch, _)| *pending_epoch >= epoch) {
            return;
        }
        if let Some((_, offsets)) = self.pending_offsets.remove(&producer).filter(|_| commit) {
            self.apply_offsets(&offsets);
        }
    }

    /// Responds with the committed offsets, or with `None` while a transaction has pending offsets for any of
    /// these partitions.
    pub(super) fn handle_stable_offset_fetch(
        &self,
        from: NodeId,
        number: u64,
        partitions: &[u32],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let mut pending_offsets = self.pending_offsets.values().flat_map(|(_, offsets)| offsets);
        let has_pending = pending_offsets.any(|(key, _)| {
            let (id, partition) = self.plan.split_offset_key(*key);
            id == self.plan.group_of(from) && partitions.contains(&partition)
        });
        if has_pending {
            ctx.send(from, envelope(Kafka::OffsetFetchResponse(number, None)));
        } else {
            self.send_offsets(from, number, ctx);
        }
    }
}

impl Code {
    pub(crate) fn is_done(self) -> bool {
        self == Self::NoError
    }
}
