//! The producer inside a consumer, which writes one result for each processed record. With transactions, the
//! results of a poll and its offsets commit atomically (`TransactionManager`).

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::consumer::{Consumer, PartitionPosition, Phase};
use super::coordinator::producer_of;
use super::log::Batch;
use super::message::{Code, Kafka, PartitionRecords};
use super::producer::BACKOFF;
use super::{Commits, Member, Timer, envelope};

/// The transaction request that a writer is waiting on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Step {
    /// None, so the writer can send results.
    #[default]
    Writing,
    /// `InitProducerId`, which assigns a new producer epoch.
    Initializing,
    /// `TxnOffsetCommit`, which adds the offsets to the transaction.
    AddingOffsets,
    /// `EndTxn`, which commits (`true`) or aborts the transaction.
    Ending(bool),
}

/// The producer with which a consumer writes its results.
#[derive(Clone, Debug, Default)]
pub(crate) struct Writer {
    producer: u64,
    pub epoch: u32,
    /// The pending transaction request.
    pub step: Step,
    /// Whether the current transaction has written any records.
    pub open: bool,
    /// The producer epoch and next sequence number for each partition.
    next_sequences: Map<u32, (u32, u32)>,
    /// The results in flight by request id, with the broker that they were sent to.
    in_flight: Map<u64, (u32, PartitionRecords)>,
    /// The results that await a retry.
    retries: Vec<PartitionRecords>,
    /// The id of the latest transaction request, and the broker that it was sent to.
    last_request: (u64, Option<u32>),
    /// Whether a write has failed, so that the transaction must abort.
    must_abort: bool,
}

impl Writer {
    pub(super) fn digest(&self) -> u64 {
        let waiting = (self.in_flight.len() + self.retries.len()) as u64;
        let next =
            self.next_sequences.values().map(|(epoch, next)| u64::from(*epoch) << 32 | u64::from(*next));
        Digest::new().all(next).add(waiting << 1 | u64::from(self.open)).add(u64::from(self.epoch)).end()
    }

    /// The coordinator from which it expects a response about its transaction.
    pub(super) fn awaited_coordinator(&self) -> Option<u32> {
        self.last_request.1.filter(|_| self.step != Step::Writing)
    }

    /// The broker and the request number of each result that is not acknowledged yet.
    pub(super) fn pending_results(&self) -> impl Iterator<Item = (u32, u64)> {
        self.in_flight.iter().map(|(number, (broker, _))| (*broker, *number))
    }

    /// Starts a new producer epoch, which resets the sequence numbers.
    fn start_epoch(&mut self, epoch: u32) {
        (self.epoch, self.open, self.must_abort, self.step) = (epoch, false, false, Step::Writing);
        self.next_sequences.clear();
        self.in_flight.clear();
        self.retries.clear();
    }
}

impl Consumer {
    /// Whether the producer is initialized, or the consumer needs none.
    pub(super) fn may_write(&self) -> bool {
        self.writer.as_ref().is_none_or(|writer| writer.step != Step::Initializing)
    }

    /// The offsets to commit: the current position in each partition.
    pub(super) fn offsets(&self) -> Arc<[(u32, u64)]> {
        let offset = |(partition, position): (&u32, &PartitionPosition)| Some((*partition, position.next?));
        self.positions.iter().filter_map(offset).collect()
    }

    /// How many of a poll's partitions are processed in one step. A consumer that writes results takes one at
    /// a time, so that it can send each partition's results as soon as they are ready.
    pub(super) fn ranges_per_step(&self) -> usize {
        if self.writer.is_some() { self.batch.len().min(1) } else { self.batch.len() }
    }

    /// Initializes the producer of a new process. With transactions, this aborts any that the previous
    /// process left open (`initTransactions`).
    pub(super) fn init_writer(&mut self, ctx: &mut Ctx<'_, Member>) {
        let transactional = self.plan.config.transactional();
        let Some(writer) = &mut self.writer else { return };
        if transactional {
            (writer.producer, writer.step) = (producer_of(ctx.me()), Step::Initializing);
            self.send_transaction_request(ctx);
        } else {
            writer.producer = (u64::from(ctx.me().0) + 1) << 32 | u64::from(ctx.incarnation());
        }
    }

    /// Sends the transaction request for the current step.
    fn send_transaction_request(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (number, offsets) = (self.next_request_id(), self.offsets());
        let generation = self.membership.as_ref().map(|membership| membership.generation);
        let Some(writer) = &mut self.writer else { return };
        let (producer, epoch) = (writer.producer, writer.epoch);
        let (partition, request) = match writer.step {
            Step::Writing => return,
            Step::Initializing => {
                (self.plan.transaction_partition(), Kafka::InitProducerId(number, producer))
            }
            Step::AddingOffsets => {
                let request = Kafka::TxnOffsetCommit { number, generation, producer, epoch, offsets };
                (self.plan.offsets_partition(), request)
            }
            Step::Ending(commit) => {
                (self.plan.transaction_partition(), Kafka::EndTxn(number, producer, epoch, commit))
            }
        };
        let leader = self.metadata.leader(partition);
        writer.last_request = (number, leader);
        match leader {
            Some(leader) => ctx.send(NodeId(leader), envelope(request)),
            None => self.metadata.refresh(&self.plan, ctx),
        }
        ctx.set_timer(super::consumer::COORDINATOR_TIMEOUT, Timer::RetryTxnRequest(number));
    }

    /// Retries a transaction request after a timeout or a retriable error.
    pub(super) fn retry_transaction_request(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        if self.writer.as_ref().is_some_and(|writer| writer.last_request.0 == number) {
            self.send_transaction_request(ctx);
        }
    }

    /// Writes one result for each of a partition's records between two offsets.
    pub(super) fn write_result(&mut self, partition: u32, from: u64, to: u64, ctx: &mut Ctx<'_, Member>) {
        let output_partition = self.plan.result_partition(self.plan.offset_key(self.group_id, partition));
        let Some(writer) = self.writer.as_mut().filter(|writer| !writer.must_abort) else { return };
        let count = (to - from) as u32;
        let (producer, epoch) = (writer.producer, writer.epoch);
        let (producer_epoch, next) =
            writer.next_sequences.get_or_insert_with(output_partition, || (epoch, 0));
        let (producer_epoch, sequence) = (*producer_epoch, *next);
        let key = u64::from(partition);
        let batch = Batch { count, producer, producer_epoch, sequence, key, value: from, ..Batch::default() };
        *next += count;
        writer.open = true;
        self.send_result(PartitionRecords { partition: output_partition, batches: [batch].into() }, ctx);
    }

    fn send_result(&mut self, records: PartitionRecords, ctx: &mut Ctx<'_, Member>) {
        let (number, leader) = (self.next_request_id(), self.metadata.leader(records.partition));
        let Some(writer) = &mut self.writer else { return };
        if let Some(leader) = leader {
            ctx.send(NodeId(leader), envelope(Kafka::Produce(number, [records.clone()].into())));
            writer.in_flight.insert(number, (leader, records));
        } else {
            self.retry_result_later(records, ctx);
        }
    }

    /// Retries a result after a backoff.
    fn retry_result_later(&mut self, records: PartitionRecords, ctx: &mut Ctx<'_, Member>) {
        self.metadata.refresh(&self.plan, ctx);
        let Some(writer) = &mut self.writer else { return };
        if writer.retries.is_empty() {
            ctx.set_timer(BACKOFF, Timer::ResendResults);
        }
        writer.retries.push(records);
    }

    pub(super) fn resend_results(&mut self, ctx: &mut Ctx<'_, Member>) {
        let retries = self.writer.as_mut().map(|writer| std::mem::take(&mut writer.retries));
        retries.into_iter().flatten().for_each(|records| self.send_result(records, ctx));
    }

    /// Handles the response to a write of results.
    pub(super) fn handle_produce_response(
        &mut self,
        number: u64,
        codes: &[(u32, Code)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let transactional = self.plan.config.transactional();
        let Some(writer) = &mut self.writer else { return };
        let Some((_, records)) = writer.in_flight.remove(&number) else { return };
        match codes.first().map_or(Code::NotLeader, |(_, code)| *code) {
            Code::NoError => {}
            Code::ProducerFenced | Code::OutOfOrderSequence if transactional => writer.must_abort = true,
            Code::ProducerFenced | Code::OutOfOrderSequence => {
                // The leader has lost earlier results and their sequence numbers, so continue in a new
                // producer epoch.
                let last = records.batches[0];
                let batch = Batch { producer_epoch: last.producer_epoch + 1, sequence: 0, ..last };
                writer.next_sequences.insert(records.partition, (batch.producer_epoch, batch.count));
                self.send_result(PartitionRecords { batches: [batch].into(), ..records }, ctx);
            }
            _ => self.retry_result_later(records, ctx),
        }
        self.commit_if_results_written(ctx);
    }

    /// Retries the requests that were in flight to a broker after a disconnect or a timeout.
    pub(super) fn retry_writes_to(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        let Some(writer) = &mut self.writer else { return };
        let lost = writer.in_flight.iter().filter(|(_, (to, _))| *to == peer.0);
        let lost: Vec<u64> = lost.map(|(number, _)| *number).collect();
        let lost: Vec<_> = lost.into_iter().filter_map(|number| writer.in_flight.remove(&number)).collect();
        let (number, coordinator) = writer.last_request;
        if coordinator == Some(peer.0) && writer.step != Step::Writing {
            self.metadata.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::RetryTxnRequest(number));
        }
        lost.into_iter().for_each(|(_, records)| self.retry_result_later(records, ctx));
    }

    /// Moves on to the commit or the next poll once all results of this poll are written.
    pub(super) fn commit_if_results_written(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(writer) = &mut self.writer else { return };
        let has_pending_results =
            !(writer.must_abort || writer.in_flight.is_empty() && writer.retries.is_empty());
        if self.phase != Phase::Committing
            || !self.batch.is_empty()
            || has_pending_results
            || writer.step != Step::Writing
        {
            return;
        }
        match self.plan.config.commits {
            Commits::Transaction => {
                writer.step = if writer.must_abort { Step::Ending(false) } else { Step::AddingOffsets };
                self.send_transaction_request(ctx);
            }
            Commits::AfterProcessing => self.commit_offsets(ctx),
            Commits::Auto | Commits::BeforeProcessing => {
                self.phase = Phase::Idle;
                self.poll(ctx);
            }
        }
    }

    /// Handles the response to a transaction request, which may carry a new producer epoch.
    pub(super) fn handle_transaction_response(
        &mut self,
        number: u64,
        code: Code,
        epoch: Option<u32>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(writer) = self.writer.as_mut().filter(|writer| writer.last_request.0 == number) else {
            return;
        };
        match (code, writer.step) {
            (Code::NoError, Step::AddingOffsets) => {
                writer.step = Step::Ending(true);
                self.send_transaction_request(ctx);
            }
            (Code::NoError, step) => {
                writer.start_epoch(epoch.unwrap_or(0));
                writer.last_request = (0, None);
                if step != Step::Ending(true) {
                    self.rewind(ctx);
                }
                self.phase = Phase::Idle;
                self.poll(ctx);
            }
            (Code::IllegalGeneration, _) => {
                ctx.notable(|| Text::new("kafka-refused"));
                writer.step = Step::Ending(false);
                self.send_transaction_request(ctx);
                self.handle_expulsion(ctx);
            }
            (Code::ProducerFenced | Code::OutOfOrderSequence, step) if step != Step::Initializing => {
                // The transaction was aborted or the producer was fenced, so initialize it again.
                ctx.notable(|| Text::new("kafka-fenced"));
                writer.step = Step::Initializing;
                self.send_transaction_request(ctx);
            }
            (code, _) => {
                if code == Code::NotLeader {
                    self.metadata.refresh(&self.plan, ctx);
                }
                ctx.set_timer(BACKOFF, Timer::RetryTxnRequest(number));
            }
        }
    }

    /// Rewinds to the committed offsets, so that uncommitted work is processed again.
    fn rewind(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.positions.iter_mut().for_each(|(_, position)| *position = PartitionPosition::default());
        self.fetch_committed_offsets(ctx);
    }
}
