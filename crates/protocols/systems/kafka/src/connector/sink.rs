//! One task's producer, which is idempotent and uses acks=all.
//!
//! A flush pre-commits a transaction: all its records are acknowledged, but it stays open in Kafka. The id and the
//! epoch are all that a commit needs, so another process can send it after a restart (`resumeTransaction`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_parts::connector::{Committable, Output, Request, Response};
use netsplit_sim::digest;
use netsplit_sim::node::Ctx;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::CONNECTOR;
use super::network::{Call, Network};
use crate::Member;
use crate::log::{Batch, TRANSACTIONAL};
use crate::message::{Code, Kafka, PartitionRecords};
use crate::producer::DELIVERY_TIMEOUT;

/// The epoch that `InitProducerId` returns for a transactional id that was never used.
const FIRST_EPOCH: u32 = 1;

fn producer_id(transactional_id: u64) -> u64 {
    TRANSACTIONAL | CONNECTOR | transactional_id
}

/// The unacknowledged records for one partition. Only one request is in flight, which keeps them in order.
#[derive(Clone, Debug, Default)]
struct Outbox {
    queued_batches: Vec<Batch>,
    /// The records of the current request, and when it was first sent.
    current_request: Option<(Arc<[Batch]>, Nanos)>,
    call: Call,
    next_sequence: u32,
}

impl Outbox {
    fn is_empty(&self) -> bool {
        self.queued_batches.is_empty() && self.current_request.is_none()
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Sink {
    client: u64,
    producer: u64,
    epoch: u32,
    /// The current transaction's id, if the producer is transactional.
    transaction: Option<u64>,
    /// Whether it has written anything since the last flush.
    has_records: bool,
    has_failed: bool,
    /// The requests that run in order. `init_call` is the `InitProducerId` of the first one.
    steps: VecDeque<Request>,
    init_call: Call,
    outboxes: Map<u32, Outbox>,
    /// The transactions to commit. `commit_call` is the `EndTxn` of the first one.
    commits: VecDeque<Committable>,
    commit_call: Call,
}

impl Sink {
    pub(super) fn new(client: u64, network: &mut Network, ctx: &Ctx<'_, Member>) -> Self {
        // Without transactions, every producer gets a new id.
        network.last_request_id += 1;
        let producer = CONNECTOR | u64::from(ctx.me().0) << 52 | network.last_request_id;
        Self { client, producer, ..Self::default() }
    }

    pub(super) fn push(&mut self, request: Request) {
        match request {
            _ if self.has_failed => {}
            Request::Commit(committable) => self.commits.push_back(committable),
            _ => self.steps.push_back(request),
        }
    }

    pub(super) fn calls(&mut self) -> impl Iterator<Item = &mut Call> {
        let writes = self.outboxes.iter_mut().map(|(_, outbox)| &mut outbox.call);
        writes.chain([&mut self.init_call, &mut self.commit_call])
    }

    fn respond(&self, response: Response, ctx: &mut Ctx<'_, Member>) {
        ctx.signal_host(response.encode(self.client));
    }

    pub(super) fn send(&mut self, network: &mut Network, ctx: &mut Ctx<'_, Member>) {
        self.run_steps(network, ctx);
        for (&partition, outbox) in self.outboxes.iter_mut().filter(|(_, outbox)| !outbox.is_empty()) {
            let now = ctx.elapsed();
            let (batches, _) = outbox
                .current_request
                .get_or_insert_with(|| (outbox.queued_batches.drain(..).collect(), now));
            let request = |number| {
                Kafka::Produce(number, [PartitionRecords { partition, batches: Arc::clone(batches) }].into())
            };
            network.send(&mut outbox.call, partition, &request, ctx);
        }
        if let Some(&Committable { id, epoch }) = self.commits.front() {
            let request = |number| Kafka::EndTxn(number, producer_id(id), epoch, true);
            network.send(&mut self.commit_call, network.plan.transaction_partition(), &request, ctx);
        }
    }

    /// Runs the steps until one has to wait.
    fn run_steps(&mut self, network: &mut Network, ctx: &mut Ctx<'_, Member>) {
        while let Some(&step) = self.steps.front() {
            match step {
                Request::Write(output) => self.write(output, network.plan.partition(output.key)),
                Request::AbortFrom(id) | Request::Begin(id) => {
                    let request = |number| Kafka::InitProducerId(number, producer_id(id));
                    let partition = network.plan.transaction_partition();
                    return network.send(&mut self.init_call, partition, &request, ctx);
                }
                _ if !self.outboxes.values().all(Outbox::is_empty) => return,
                _ => {
                    let has_records = std::mem::take(&mut self.has_records);
                    let transaction = self.transaction.filter(|_| has_records);
                    let committable = transaction.map(|id| Committable { id, epoch: self.epoch });
                    self.respond(Response::Flushed(committable), ctx);
                }
            }
            self.steps.pop_front();
        }
    }

    fn write(&mut self, Output { key, token: value, .. }: Output, partition: u32) {
        let outbox = self.outboxes.get_or_insert_with(partition, Outbox::default);
        let (producer, producer_epoch, sequence) = (self.producer, self.epoch, outbox.next_sequence);
        outbox.queued_batches.push(Batch {
            count: 1,
            producer,
            producer_epoch,
            sequence,
            key,
            value,
            ..Batch::default()
        });
        outbox.next_sequence += 1;
        self.has_records = true;
    }

    pub(super) fn receive(&mut self, message: &Kafka, network: &mut Network, ctx: &mut Ctx<'_, Member>) {
        match *message {
            Kafka::ProduceResponse(number, ref codes) => {
                let code = codes.first().map_or(Code::NotLeader, |(_, code)| *code);
                self.handle_produce_response(number, code, network, ctx);
            }
            Kafka::TxnResponse(number, code, epoch) if self.init_call.take_response(number) => match code {
                Code::NoError => self.finish_init_step(epoch),
                Code::ProducerFenced => self.fail(ctx),
                _ => network.retry(&mut self.init_call, code, ctx),
            },
            Kafka::TxnResponse(number, code, _) if self.commit_call.take_response(number) => {
                let response = match code {
                    Code::NoError => Response::Committed,
                    Code::ProducerFenced => Response::Aborted,
                    _ => return network.retry(&mut self.commit_call, code, ctx),
                };
                if let Some(Committable { id, .. }) = self.commits.pop_front() {
                    self.respond(response(id), ctx);
                }
            }
            _ => {}
        }
    }

    fn handle_produce_response(
        &mut self,
        number: u64,
        code: Code,
        network: &mut Network,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let mut outboxes = self.outboxes.iter_mut().map(|(_, outbox)| outbox);
        let Some(outbox) = outboxes.find_map(|outbox| outbox.call.take_response(number).then_some(outbox))
        else {
            return;
        };
        drop(outboxes);
        match code {
            Code::NoError => outbox.current_request = None,
            Code::ProducerFenced | Code::OutOfOrderSequence => self.fail(ctx),
            _ => network.retry(&mut outbox.call, code, ctx),
        }
    }

    /// Finishes the step whose `InitProducerId` has succeeded.
    fn finish_init_step(&mut self, epoch: u32) {
        match self.steps.pop_front() {
            Some(Request::Begin(id)) => {
                (self.producer, self.epoch, self.transaction) = (producer_id(id), epoch, Some(id));
                self.outboxes.clear();
            }
            // Ids are used in order, so none after an unused one can be open (`TransactionAbortStrategy.PROBING`).
            Some(Request::AbortFrom(id)) if epoch > FIRST_EPOCH => {
                self.steps.push_front(Request::AbortFrom(id + 1))
            }
            _ => {}
        }
    }

    /// Fails if a write has not been acknowledged within delivery.timeout.ms.
    pub(super) fn expire(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let is_overdue = |(_, since): &(_, Nanos)| now - since >= DELIVERY_TIMEOUT;
        if self.outboxes.values().flat_map(|outbox| &outbox.current_request).any(is_overdue) {
            self.fail(ctx);
        }
    }

    fn fail(&mut self, ctx: &mut Ctx<'_, Member>) {
        (self.has_failed, self.init_call) = (true, Call::Ready);
        self.steps.clear();
        self.outboxes.clear();
        self.respond(Response::Failed, ctx);
    }

    /// Asks once to abort the current transaction. If that is lost, the next attempt of the task aborts it.
    pub(super) fn abort(&mut self, network: &mut Network, ctx: &mut Ctx<'_, Member>) {
        if self.transaction.is_some() && self.has_records {
            let request = |number| Kafka::EndTxn(number, self.producer, self.epoch, false);
            network.send(&mut Call::Ready, network.plan.transaction_partition(), &request, ctx);
        }
    }

    pub(super) fn digest(&self) -> u64 {
        let sequences = self.outboxes.values().map(|outbox| u64::from(outbox.next_sequence)).sum();
        digest::of(&[
            self.producer,
            self.epoch.into(),
            sequences,
            self.steps.len() as u64,
            self.commits.len() as u64,
        ])
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let outbox = |outbox: &Outbox| size_of::<Outbox>() + outbox.queued_batches.len() * size_of::<Batch>();
        size_of::<Self>()
            + self.steps.len() * size_of::<Request>()
            + self.outboxes.values().map(outbox).sum::<usize>()
    }
}
