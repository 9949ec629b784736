//! A leader's part in transactions. Before it accepts a transaction's first write to a partition, it asks the
//! coordinator to add that partition (`AddPartitionsToTxnManager`). It also writes the commit and abort
//! markers.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::broker::Broker;
use super::leader::OnCommit;
use super::log::Batch;
use super::message::{Code, Kafka, PartitionRecords};
use super::{Member, PlantedBug, Timer, envelope};

/// add.partitions.to.txn.retry.backoff.ms.
const VERIFY_BACKOFF: Nanos = 20 * MILLISECOND;

/// A request that waits for the coordinator.
#[derive(Clone, Debug)]
pub(crate) struct UnverifiedWrite {
    from: NodeId,
    request: Kafka,
    producer: u64,
    epoch: u32,
    partition: u32,
    /// The coordinator that was asked.
    coordinator: Option<u32>,
}

impl Broker {
    /// Whether a transactional write can be handled now. If not, holds the request and asks the coordinator
    /// to add the partition.
    pub(super) fn check_verified(
        &mut self,
        from: NodeId,
        request: &Kafka,
        producer: u64,
        epoch: u32,
        partition: u32,
        ctx: &mut Ctx<'_, Member>,
    ) -> bool {
        if !self.leads(partition) || self.verified_epochs.get(&(partition, producer)) == Some(&epoch) {
            return true;
        }
        let id = self.next_request_id();
        let request = request.clone();
        self.unverified_writes
            .insert(id, UnverifiedWrite { from, request, producer, epoch, partition, coordinator: None });
        self.request_verification(id, ctx);
        false
    }

    /// Sends `AddPartitionsToTxn` for a held request.
    pub(super) fn request_verification(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let leader = self.image.partitions[self.plan.transaction_partition() as usize].leader;
        let Some(write) = self.unverified_writes.get_mut(&id) else { return };
        write.coordinator = leader;
        match leader {
            Some(leader) => {
                let &mut UnverifiedWrite { producer, epoch, partition, .. } = write;
                ctx.send(NodeId(leader), envelope(Kafka::AddPartitionsToTxn(id, producer, epoch, partition)));
            }
            None => _ = ctx.set_timer(VERIFY_BACKOFF, Timer::RetryAddPartitionsToTxn(id)),
        }
    }

    /// Asks again for the held requests if the transaction coordinator has moved.
    pub(super) fn verify_with_new_coordinator(&self, ctx: &mut Ctx<'_, Member>) {
        let coordinator = || self.image.partitions[self.plan.transaction_partition() as usize].leader;
        for (id, _) in self
            .unverified_writes
            .iter()
            .filter(|(_, write)| write.coordinator.is_some() && write.coordinator != coordinator())
        {
            ctx.set_timer(VERIFY_BACKOFF, Timer::RetryAddPartitionsToTxn(*id));
        }
    }

    /// Handles the coordinator's response to `AddPartitionsToTxn`.
    pub(super) fn handle_verification_response(&mut self, id: u64, code: Code, ctx: &mut Ctx<'_, Member>) {
        if matches!(
            code,
            Code::ConcurrentTransactions
                | Code::NotLeader
                | Code::NotEnoughReplicas
                | Code::NotEnoughReplicasAfterAppend
        ) {
            ctx.set_timer(VERIFY_BACKOFF, Timer::RetryAddPartitionsToTxn(id));
            return;
        }
        let Some(UnverifiedWrite { from, request, producer, epoch, partition, .. }) =
            self.unverified_writes.remove(&id)
        else {
            return;
        };
        let zombie =
            code == Code::ProducerFenced && self.plan.config.broken == PlantedBug::AcceptsFencedProducer;
        if code.is_done() || zombie {
            self.verified_epochs.insert((partition, producer), epoch);
            return self.handle_write(from, request, ctx);
        }
        let answer = match request {
            Kafka::Produce(number, _) => Kafka::ProduceResponse(number, [(partition, code)].into()),
            Kafka::TxnOffsetCommit { number, .. } => Kafka::OffsetCommitResponse(number, code),
            _ => return,
        };
        ctx.send(from, envelope(answer));
    }

    /// Retries the verifications that were sent to a broker whose connection has failed.
    pub(super) fn retry_verifications(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        for (id, _) in self.unverified_writes.iter().filter(|(_, write)| write.coordinator == Some(peer.0)) {
            ctx.set_timer(VERIFY_BACKOFF, Timer::RetryAddPartitionsToTxn(*id));
        }
    }

    /// Writes the marker that ends a producer's transaction.
    pub(super) fn write_markers(
        &mut self,
        from: NodeId,
        producer: u64,
        epoch: u32,
        commit: bool,
        partitions: &[u32],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (mut codes, mut required_offsets) = (Vec::new(), Vec::new());
        for partition in partitions {
            let batches = [Batch::new_marker(producer, epoch, commit)].into();
            match self.append(&PartitionRecords { partition: *partition, batches }, true, ctx) {
                Ok(end) => required_offsets.push((*partition, end)),
                Err(code) => codes.push((*partition, code)),
            }
        }
        if required_offsets.is_empty() {
            ctx.send(from, envelope(Kafka::WriteTxnMarkersResponse(producer, epoch, codes.into())));
        } else {
            self.respond_when_committed(
                (from, 0),
                codes,
                required_offsets,
                OnCommit::AckMarkers { producer, epoch, commit },
                ctx,
            );
        }
    }
}
