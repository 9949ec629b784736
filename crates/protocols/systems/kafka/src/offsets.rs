//! The group's committed offsets. They are stored as records in an internal partition, whose leader is the
//! group coordinator.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;

use super::broker::Broker;
use super::leader::{Delayed, Then};
use super::log::{Batch, Log};
use super::membership::describes_group;
use super::message::{Code, Kafka, Pile};
use super::{Member, say};

/// The offsets of each producer's open transaction, with its epoch.
type PendingOffsets = Map<u64, (u32, Vec<(u32, u64)>)>;

/// Returns each partition's committed offset and the pending offsets, according to a log of the offsets partition.
pub(super) fn replay_offsets(log: Option<&Log>) -> (Map<u32, u64>, PendingOffsets) {
    let (mut committed, mut pending) = (Map::new(), PendingOffsets::new());
    for batch in log.into_iter().flat_map(Log::iter) {
        let offset = (batch.key as u32, batch.value);
        if let Some(commit) = batch.marker() {
            let ended = pending.remove(&batch.producer).filter(|_| commit);
            for (partition, offset) in ended.into_iter().flat_map(|(_, offsets)| offsets) {
                committed.insert(partition, offset);
            }
        } else if batch.transactional() {
            pending.get_or_insert_with(batch.producer, || (batch.life, Vec::new())).1.push(offset);
        } else if !describes_group(batch) {
            committed.insert(offset.0, offset.1);
        }
    }
    (committed, pending)
}

impl Broker {
    /// Rebuilds the committed and pending offsets from the log when this broker becomes the coordinator.
    pub(super) fn load_offsets(&mut self) {
        let log = self.replicas.get(&self.plan.offsets()).map(|replica| &replica.log);
        (self.offsets, self.pending) = replay_offsets(log);
    }

    /// Answers `OffsetFetch` once the offset commits in progress are replicated. Otherwise a restarted consumer
    /// could start behind its previous process's last commit, and then overwrite it with a lower offset. The Java
    /// client always asks for this wait (`requireStable` in `GroupCoordinatorService.fetchOffsets`).
    pub(super) fn offset_fetch(&mut self, from: NodeId, number: u64, ctx: &mut Ctx<'_, Member>) {
        let partition = self.plan.offsets();
        match self.replicas.get(&partition) {
            Some(replica) if self.delayed.values().any(Delayed::is_offset_commit) => {
                let waits = vec![(partition, replica.log.end())];
                self.delay((from, number), Vec::new(), waits, Then::OffsetFetch, ctx);
            }
            _ => self.send_offsets(from, number, ctx),
        }
    }

    /// Responds with the committed offsets, or with `None` if this broker is not the coordinator.
    pub(super) fn send_offsets(&self, to: NodeId, number: u64, ctx: &mut Ctx<'_, Member>) {
        let coordinates = self.leads(self.plan.offsets());
        let all = || self.offsets.iter().map(|(partition, offset)| (*partition, *offset)).collect();
        ctx.send(to, say(Kafka::Committed(number, coordinates.then(all))));
    }

    pub(super) fn offset_commit(
        &mut self,
        from: NodeId,
        number: u64,
        offsets: &Arc<[(u32, u64)]>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let batch = |(partition, offset): &(u32, u64)| Batch {
            count: 1,
            key: u64::from(*partition),
            value: *offset,
            ..Batch::default()
        };
        let pile = Pile { partition: self.plan.offsets(), batches: offsets.iter().map(batch).collect() };
        match self.append(&pile, true, ctx) {
            Ok(end) => {
                let waits = vec![(pile.partition, end)];
                self.delay((from, number), Vec::new(), waits, Then::Offsets(Arc::clone(offsets)), ctx);
            }
            Err(code) => ctx.send(from, say(Kafka::CommitDone(number, code))),
        }
    }

    /// Applies committed offsets, and records any that move backward.
    pub(super) fn count_offsets(&mut self, offsets: &[(u32, u64)]) {
        for (partition, offset) in offsets {
            let before = self.offsets.insert(*partition, *offset).unwrap_or(0);
            if *offset < before {
                self.back = Some((*partition, before, *offset));
            }
        }
    }

    /// Appends offsets that take effect only when the producer's transaction commits.
    pub(super) fn hold_offsets(
        &mut self,
        (from, number): (NodeId, u64),
        generation: Option<u32>,
        (producer, epoch): (u64, u32),
        offsets: &[(u32, u64)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let partition = self.plan.offsets();
        let may = match generation {
            Some(generation) => self.may_commit(from, generation),
            None => Ok(()),
        };
        let batch = |(sequence, (key, offset)): (u32, &(u32, u64))| Batch {
            count: 1,
            producer,
            life: epoch,
            sequence,
            key: u64::from(*key),
            value: *offset,
            ..Batch::default()
        };
        let batches = (0..).zip(offsets).map(batch).collect();
        match may.and_then(|()| self.append(&Pile { partition, batches }, true, ctx)) {
            Ok(end) => {
                self.pending.insert(producer, (epoch, offsets.to_vec()));
                self.delay((from, number), Vec::new(), vec![(partition, end)], Then::Pending, ctx);
            }
            Err(code) => ctx.send(from, say(Kafka::CommitDone(number, code))),
        }
    }

    /// Applies or discards a transaction's pending offsets once its marker, which starts `epoch`, is
    /// committed.
    pub(super) fn end_offsets(&mut self, producer: u64, epoch: u32, commit: bool) {
        // A duplicate marker can arrive after the next transaction has begun.
        if self.pending.get(&producer).is_none_or(|(known, _)| *known >= epoch) {
            return;
        }
        if let Some((_, offsets)) = self.pending.remove(&producer).filter(|_| commit) {
            self.count_offsets(&offsets);
        }
    }

    /// Responds with the committed offsets, or with `None` while a transaction has pending offsets for any of
    /// these partitions.
    pub(super) fn stable_offsets(
        &self,
        from: NodeId,
        number: u64,
        partitions: &[u32],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let mut open = self.pending.values().flat_map(|(_, offsets)| offsets);
        let open = open.any(|(partition, _)| partitions.contains(partition));
        if open {
            ctx.send(from, say(Kafka::Committed(number, None)));
        } else {
            self.send_offsets(from, number, ctx);
        }
    }
}

impl Code {
    /// Whether the request succeeded.
    #[must_use]
    pub fn is_done(self) -> bool {
        self == Self::Done
    }
}
