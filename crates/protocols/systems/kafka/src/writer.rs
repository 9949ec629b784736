//! The producer inside a consumer, which writes one result for each processed record. With transactions, the
//! results of a poll and its offsets commit atomically (`TransactionManager`).

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::consumer::{Consumer, Line, Phase};
use super::coordinator::producer_of;
use super::log::Batch;
use super::message::{Code, Kafka, Pile};
use super::producer::BACKOFF;
use super::{Commits, Member, Timer, say};

/// The transaction request that a writer is waiting on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Step {
    /// None, so the writer can send results.
    #[default]
    Writes,
    /// `InitProducerId`, which assigns a new producer epoch.
    Begins,
    /// `TxnOffsetCommit`, which adds the offsets to the transaction.
    Notes,
    /// `EndTxn`, which commits (`true`) or aborts the transaction.
    Ends(bool),
}

/// The producer with which a consumer writes its results.
#[derive(Clone, Debug, Default)]
pub struct Writer {
    /// The producer id.
    producer: u64,
    /// The producer epoch.
    pub epoch: u32,
    /// The pending transaction request.
    pub step: Step,
    /// Whether the current transaction has written any records.
    pub open: bool,
    /// The producer epoch and next sequence number for each partition.
    next: Map<u32, (u32, u32)>,
    /// The results in flight by request id, with the broker that they were sent to.
    flights: Map<u64, (u32, Pile)>,
    /// The results that await a retry.
    again: Vec<Pile>,
    /// The id of the latest transaction request, and the broker that it was sent to.
    asked: (u64, Option<u32>),
    /// Whether a write has failed, so that the transaction must abort.
    spoilt: bool,
}

impl Writer {
    pub(super) fn digest(&self) -> u64 {
        let waiting = (self.flights.len() + self.again.len()) as u64;
        let next = self.next.values().map(|(life, next)| u64::from(*life) << 32 | u64::from(*next));
        Digest::new().all(next).add(waiting << 1 | u64::from(self.open)).add(u64::from(self.epoch)).end()
    }

    /// The coordinator from which it expects a response about its transaction.
    pub(super) fn awaited_coordinator(&self) -> Option<u32> {
        self.asked.1.filter(|_| self.step != Step::Writes)
    }

    /// The broker and the request number of each result that is not acknowledged yet.
    pub(super) fn pending_results(&self) -> impl Iterator<Item = (u32, u64)> {
        self.flights.iter().map(|(number, (broker, _))| (*broker, *number))
    }

    /// Starts a new producer epoch, which resets the sequence numbers.
    fn renew(&mut self, epoch: u32) {
        (self.epoch, self.open, self.spoilt, self.step) = (epoch, false, false, Step::Writes);
        self.next.clear();
        self.flights.clear();
        self.again.clear();
    }
}

impl Consumer {
    /// Whether the producer is initialized, or the consumer needs none.
    pub(super) fn may_write(&self) -> bool {
        self.writer.as_ref().is_none_or(|writer| writer.step != Step::Begins)
    }

    /// The offsets to commit: the current position in each partition.
    pub(super) fn offsets(&self) -> Arc<[(u32, u64)]> {
        let offset = |(partition, line): (&u32, &Line)| Some((*partition, line.next?));
        self.lines.iter().filter_map(offset).collect()
    }

    /// How many of a poll's partitions are processed in one step. A consumer that writes results takes one at
    /// a time, so that it can send each partition's results as soon as they are ready.
    pub(super) fn at_once(&self) -> usize {
        if self.writer.is_some() { self.batch.len().min(1) } else { self.batch.len() }
    }

    /// Initializes the producer of a new process. With transactions, this aborts any that the previous
    /// process left open (`initTransactions`).
    pub(super) fn begin_writing(&mut self, ctx: &mut Ctx<'_, Member>) {
        let transactional = self.plan.config.transactional();
        let Some(writer) = &mut self.writer else { return };
        if transactional {
            (writer.producer, writer.step) = (producer_of(ctx.me()), Step::Begins);
            self.ask(ctx);
        } else {
            writer.producer = (u64::from(ctx.me().0) + 1) << 32 | u64::from(ctx.incarnation());
        }
    }

    /// Sends the transaction request for the current step.
    fn ask(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (number, offsets) = (self.number(), self.offsets());
        let generation = self.seat.as_ref().map(|seat| seat.generation);
        let Some(writer) = &mut self.writer else { return };
        let (producer, epoch) = (writer.producer, writer.epoch);
        let (partition, request) = match writer.step {
            Step::Writes => return,
            Step::Begins => (self.plan.transactions(), Kafka::InitProducerId(number, producer)),
            Step::Notes => {
                let request = Kafka::TxnOffsetCommit { number, generation, producer, epoch, offsets };
                (self.plan.offsets(), request)
            }
            Step::Ends(commit) => (self.plan.transactions(), Kafka::EndTxn(number, producer, epoch, commit)),
        };
        let leader = self.known.leader(partition);
        writer.asked = (number, leader);
        match leader {
            Some(leader) => ctx.send(NodeId(leader), say(request)),
            None => self.known.refresh(&self.plan, ctx),
        }
        ctx.set_timer(BACKOFF * 50, Timer::Transact(number));
    }

    /// Retries a transaction request after a timeout or a retriable error.
    pub(super) fn ask_again(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        if self.writer.as_ref().is_some_and(|writer| writer.asked.0 == number) {
            self.ask(ctx);
        }
    }

    /// Writes one result for each of a partition's records between two offsets.
    pub(super) fn write_result(&mut self, partition: u32, from: u64, to: u64, ctx: &mut Ctx<'_, Member>) {
        let into = self.plan.results(partition);
        let Some(writer) = self.writer.as_mut().filter(|writer| !writer.spoilt) else { return };
        let count = (to - from) as u32;
        let (producer, epoch) = (writer.producer, writer.epoch);
        let (life, next) = writer.next.get_or_insert_with(into, || (epoch, 0));
        let (life, sequence) = (*life, *next);
        let key = u64::from(partition);
        let batch = Batch { count, producer, life, sequence, key, value: from, ..Batch::default() };
        *next += count;
        writer.open = true;
        self.send_result(Pile { partition: into, batches: [batch].into() }, ctx);
    }

    fn send_result(&mut self, pile: Pile, ctx: &mut Ctx<'_, Member>) {
        let (number, leader) = (self.number(), self.known.leader(pile.partition));
        let Some(writer) = &mut self.writer else { return };
        if let Some(leader) = leader {
            ctx.send(NodeId(leader), say(Kafka::Produce(number, [pile.clone()].into())));
            writer.flights.insert(number, (leader, pile));
        } else {
            self.put_off(pile, ctx);
        }
    }

    /// Retries a result after a backoff.
    fn put_off(&mut self, pile: Pile, ctx: &mut Ctx<'_, Member>) {
        self.known.refresh(&self.plan, ctx);
        let Some(writer) = &mut self.writer else { return };
        if writer.again.is_empty() {
            ctx.set_timer(BACKOFF, Timer::Write);
        }
        writer.again.push(pile);
    }

    pub(super) fn write_again(&mut self, ctx: &mut Ctx<'_, Member>) {
        let again = self.writer.as_mut().map(|writer| std::mem::take(&mut writer.again));
        again.into_iter().flatten().for_each(|pile| self.send_result(pile, ctx));
    }

    /// Handles the response to a write of results.
    pub(super) fn written(&mut self, number: u64, codes: &[(u32, Code)], ctx: &mut Ctx<'_, Member>) {
        let transactional = self.plan.config.transactional();
        let Some(writer) = &mut self.writer else { return };
        let Some((_, pile)) = writer.flights.remove(&number) else { return };
        match codes.first().map_or(Code::NotLeader, |(_, code)| *code) {
            Code::Done => {}
            Code::Fenced | Code::OutOfOrder if transactional => writer.spoilt = true,
            Code::Fenced | Code::OutOfOrder => {
                // The leader has lost earlier results and their sequence numbers, so continue in a new
                // producer epoch.
                let last = pile.batches[0];
                let batch = Batch { life: last.life + 1, sequence: 0, ..last };
                writer.next.insert(pile.partition, (batch.life, batch.count));
                self.send_result(Pile { batches: [batch].into(), ..pile }, ctx);
            }
            _ => self.put_off(pile, ctx),
        }
        self.results_done(ctx);
    }

    /// Retries the requests that were in flight to a broker after a disconnect or a timeout.
    pub(super) fn writes_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        let Some(writer) = &mut self.writer else { return };
        let lost = writer.flights.iter().filter(|(_, (to, _))| *to == peer.0);
        let lost: Vec<u64> = lost.map(|(number, _)| *number).collect();
        let lost: Vec<_> = lost.into_iter().filter_map(|number| writer.flights.remove(&number)).collect();
        let (number, asked) = writer.asked;
        if asked == Some(peer.0) && writer.step != Step::Writes {
            self.known.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Transact(number));
        }
        lost.into_iter().for_each(|(_, pile)| self.put_off(pile, ctx));
    }

    /// Moves on to the commit or the next poll once all results of this poll are written.
    pub(super) fn results_done(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(writer) = &mut self.writer else { return };
        let waits = !(writer.spoilt || writer.flights.is_empty() && writer.again.is_empty());
        if self.phase != Phase::Commits || !self.batch.is_empty() || waits || writer.step != Step::Writes {
            return;
        }
        match self.plan.config.commits {
            Commits::Transaction => {
                writer.step = if writer.spoilt { Step::Ends(false) } else { Step::Notes };
                self.ask(ctx);
            }
            Commits::After => self.note_offsets(ctx),
            Commits::Auto | Commits::Before => {
                self.phase = Phase::Idle;
                self.go_on(ctx);
            }
        }
    }

    /// Handles the response to a transaction request, which may carry a new producer epoch.
    pub(super) fn transacted(
        &mut self,
        number: u64,
        code: Code,
        epoch: Option<u32>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(writer) = self.writer.as_mut().filter(|writer| writer.asked.0 == number) else { return };
        match (code, writer.step) {
            (Code::Done, Step::Notes) => {
                writer.step = Step::Ends(true);
                self.ask(ctx);
            }
            (Code::Done, step) => {
                writer.renew(epoch.unwrap_or(0));
                writer.asked = (0, None);
                if step != Step::Ends(true) {
                    self.rewind(ctx);
                }
                self.phase = Phase::Idle;
                self.go_on(ctx);
            }
            (Code::OldGeneration, _) => {
                ctx.notable(|| Text::new("kafka-refused"));
                writer.step = Step::Ends(false);
                self.ask(ctx);
                self.expelled(ctx);
            }
            (Code::Fenced | Code::OutOfOrder, step) if step != Step::Begins => {
                // The transaction was aborted or the producer was fenced, so initialize it again.
                ctx.notable(|| Text::new("kafka-fenced"));
                writer.step = Step::Begins;
                self.ask(ctx);
            }
            (code, _) => {
                if code == Code::NotLeader {
                    self.known.refresh(&self.plan, ctx);
                }
                ctx.set_timer(BACKOFF, Timer::Transact(number));
            }
        }
    }

    /// Rewinds to the committed offsets, so that uncommitted work is processed again.
    fn rewind(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.lines.iter_mut().for_each(|(_, line)| *line = Line::default());
        self.settle(ctx);
    }
}
