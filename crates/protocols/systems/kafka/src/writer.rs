//! What a consumer writes: a result of each record that it processes; and with transactions all that it got by one poll counts with
//! the offsets after it, or not at all (`TransactionManager`).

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

/// What a writer waits for, besides its results.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Step {
    /// Nothing.
    #[default]
    Writes,
    /// An epoch of its own.
    Begins,
    /// Its offsets are to be in the transaction.
    Notes,
    /// The transaction is to be committed, or aborted.
    Ends(bool),
}

/// The part of a consumer that writes.
#[derive(Clone, Debug, Default)]
pub struct Writer {
    /// Its producer's id.
    producer: u64,
    /// That one's epoch.
    pub epoch: u32,
    /// What it waits for.
    pub step: Step,
    /// Its transaction has records.
    pub open: bool,
    /// In each partition its epoch there, and the next sequence number.
    next: Map<u32, (u32, u32)>,
    /// Results under way, by request: the broker, and what there is.
    flights: Map<u64, (u32, Pile)>,
    /// What has to be sent again.
    again: Vec<Pile>,
    /// The latest request about the transaction, and whom it asked.
    asked: (u64, Option<u32>),
    /// The transaction cannot be committed any more.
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

    /// A new epoch: sequence numbers begin again.
    fn renew(&mut self, epoch: u32) {
        (self.epoch, self.open, self.spoilt, self.step) = (epoch, false, false, Step::Writes);
        self.next.clear();
        self.flights.clear();
        self.again.clear();
    }
}

impl Consumer {
    /// It has an id under which it writes, or needs none.
    pub(super) fn may_write(&self) -> bool {
        self.writer.as_ref().is_none_or(|writer| writer.step != Step::Begins)
    }

    /// Up to where it is done.
    pub(super) fn offsets(&self) -> Arc<[(u32, u64)]> {
        let offset = |(partition, line): (&u32, &Line)| Some((*partition, line.next?));
        self.lines.iter().filter_map(offset).collect()
    }

    /// How many parts of a batch it works on at once: with results one, so that each partition's are written as soon as they
    /// are there.
    pub(super) fn at_once(&self) -> usize {
        if self.writer.is_some() { self.batch.len().min(1) } else { self.batch.len() }
    }

    /// A life begins: whatever it wrote before in a transaction that is open is aborted (`initTransactions`).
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

    /// Asks for what it waits for.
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

    /// It had no answer, or one that says: later.
    pub(super) fn ask_again(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        if self.writer.as_ref().is_some_and(|writer| writer.asked.0 == number) {
            self.ask(ctx);
        }
    }

    /// A result of each record of a partition between two offsets.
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

    /// Sends a result again in a while.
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

    /// What became of a result.
    pub(super) fn written(&mut self, number: u64, codes: &[(u32, Code)], ctx: &mut Ctx<'_, Member>) {
        let transactional = self.plan.config.transactional();
        let Some(writer) = &mut self.writer else { return };
        let Some((_, pile)) = writer.flights.remove(&number) else { return };
        match codes.first().map_or(Code::NotLeader, |(_, code)| *code) {
            Code::Done => {}
            Code::Fenced | Code::OutOfOrder if transactional => writer.spoilt = true,
            Code::Fenced | Code::OutOfOrder => {
                // Earlier results are gone there, with their sequence numbers: it goes on in a new epoch.
                let last = pile.batches[0];
                let batch = Batch { life: last.life + 1, sequence: 0, ..last };
                writer.next.insert(pile.partition, (batch.life, batch.count));
                self.send_result(Pile { batches: [batch].into(), ..pile }, ctx);
            }
            _ => self.put_off(pile, ctx),
        }
        self.results_done(ctx);
    }

    /// Nothing comes from a broker any more.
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

    /// Goes on once all results of a poll are written.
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

    /// An answer about its transaction, with the epoch from now on.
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
            (Code::Fenced | Code::OutOfOrder, _) => {
                // Its transaction was aborted, or is not its own any more: it begins anew.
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

    /// Goes back to where the group is done: what it has processed since does not count.
    fn rewind(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.lines.iter_mut().for_each(|(_, line)| *line = Line::default());
        self.settle(ctx);
    }
}
