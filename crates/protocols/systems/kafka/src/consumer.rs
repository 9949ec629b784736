//! A consumer, which polls for records, processes them and commits its offsets (`KafkaConsumer`).

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::disk::{self, Disk, Spans, Write};
use super::handoff::Handoff;
use super::isolation::Aborted;
use super::known::{Known, TIMEOUT_CHECK};
use super::message::{Code, Kafka, Piece, Place};
use super::producer::BACKOFF;
use super::seat::Seat;
use super::writer::Writer;
use super::{Commits, Config, Member, Plan, Sharing, Timer, first_request_number, say, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

/// auto.commit.interval.ms.
const AUTO: Nanos = 5 * SECOND;

/// The consumer's position in one assigned partition.
#[derive(Clone, Copy, Debug, Default)]
pub struct Line {
    /// The next offset that a poll returns, or `None` until the starting offset is known.
    pub next: Option<u64>,
    /// The offset after the last fetched record.
    pub until: u64,
    /// The leader epoch of the last fetched record.
    last: Option<u32>,
}

/// The current step of the poll loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Waiting for records.
    Idle,
    /// Processing records.
    Works,
    /// Waiting for an offset commit (before or after processing), or for results to be written.
    Commits,
}

/// Settings that can differ between consumers.
#[derive(Clone, Copy, Debug)]
struct Own {
    processing: Nanos,
    max_poll: u64,
    join: Nanos,
}

/// A consumer.
#[derive(Clone, Debug)]
pub struct Consumer {
    pub(super) plan: Arc<Plan>,
    /// This consumer's own settings.
    own: Own,
    /// Its group membership, unless partitions are assigned manually.
    pub seat: Option<Box<Seat>>,
    /// Its producer, if it writes results.
    pub writer: Option<Box<Writer>>,
    pub(super) known: Known,
    /// Its position in each assigned partition.
    pub lines: Map<u32, Line>,
    /// The current step of the poll loop.
    pub phase: Phase,
    /// The records being processed: partition, first offset, end offset.
    pub batch: Vec<(u32, u64, u64)>,
    /// The ids of the fetch requests in flight, by broker.
    asked: Map<u32, u64>,
    numbers: u64,
    /// The id of the latest `StableOffsetFetch` request, or the id that all `OffsetFetch` requests of this process share.
    settles: u64,
    /// The number of operations recorded in the history, which also identifies the current one.
    operations: u64,
    /// The id of the offset commit in flight.
    commit: Option<u64>,
    committed: Nanos,
    /// The offset ranges that the consumer has processed, as stored on its disk.
    pub done: Spans,
    /// The fetches received in the latest event: partition, end offset, leader epoch of the last record.
    pub read: Vec<(u32, u64, u32)>,
    /// The number of fetched records that later disappeared from the leader's log.
    pub vanished: u64,
    /// The records for the service that this consumer belongs to, in a design.
    handoff: Handoff,
}

impl Consumer {
    pub(super) fn new(plan: Arc<Plan>, own: Config, index: u32) -> Self {
        let config = &plan.config;
        let shared = config.sharing != Sharing::Assigned;
        let reads = |partition: &u32| !shared && partition % config.consumers == index;
        let lines =
            (0..config.partitions).filter(reads).map(|partition| (partition, Line::default())).collect();
        Self {
            own: Own { processing: own.processing, max_poll: u64::from(own.max_poll), join: own.join },
            seat: shared.then(Box::default),
            writer: config.results().then(Box::default),
            known: Known::new(&plan),
            lines,
            phase: Phase::Idle,
            batch: Vec::new(),
            asked: Map::new(),
            numbers: 0,
            settles: 0,
            operations: 0,
            commit: None,
            committed: 0,
            done: Spans::new(),
            read: Vec::new(),
            vanished: 0,
            handoff: Handoff::default(),
            plan,
        }
    }

    /// How long the consumer needs for one record.
    pub(super) fn processing_time(&self) -> Nanos {
        self.own.processing
    }

    pub(super) fn number(&mut self) -> u64 {
        self.numbers += 1;
        self.numbers
    }

    /// Fetches the group's committed offsets if any partition has no position yet.
    pub(super) fn settle(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.lines.values().all(|line| line.next.is_some()) || !self.may_write() {
            return;
        }
        match self.coordinator() {
            Some(coordinator) if self.plan.config.transactional() => {
                self.settles = self.number();
                let partitions = self.lines.keys().copied().collect();
                ctx.send(coordinator, say(Kafka::StableOffsetFetch(self.settles, partitions)));
            }
            Some(coordinator) => ctx.send(coordinator, say(Kafka::OffsetFetch(self.settles))),
            None => self.known.refresh(&self.plan, ctx),
        }
        ctx.set_timer(BACKOFF * 5, Timer::Settle);
    }

    /// Starts from the group's committed offsets. A partition without one starts at its end, or at its
    /// beginning if transactions are used (auto.offset.reset).
    fn begin(&mut self, offsets: &[(u32, u64)], ctx: &mut Ctx<'_, Member>) {
        let mut unknown: Map<u32, Vec<u32>> = Map::new();
        for (partition, line) in self.lines.iter_mut().filter(|(_, line)| line.next.is_none()) {
            if let Some((_, offset)) = offsets.iter().find(|(known, _)| known == partition) {
                *line = Line { next: Some(*offset), until: *offset, last: None };
            } else if self.plan.has_transactions() {
                line.next = Some(0);
            } else if let Some(leader) = self.known.leader(*partition) {
                unknown.get_or_insert_with(leader, Vec::new).push(*partition);
            }
        }
        for (leader, partitions) in unknown {
            ctx.send(NodeId(leader), say(Kafka::ListOffsets(partitions.into())));
        }
        self.go_on(ctx);
    }

    /// Fetches from the partitions that have no buffered records left.
    fn fetch(&mut self, ctx: &mut Ctx<'_, Member>) {
        for broker in 0..self.plan.brokers {
            if self.asked.contains_key(&broker) {
                continue;
            }
            let place = |(partition, line): (&u32, &Line)| {
                let empty = line.next == Some(line.until) && self.known.leader(*partition) == Some(broker);
                let epoch = self.known.epoch(*partition);
                empty.then_some(Place { partition: *partition, epoch, offset: line.until, last: line.last })
            };
            let places: Arc<[Place]> = self.lines.iter().filter_map(place).collect();
            if !places.is_empty() {
                let number = self.number();
                self.asked.insert(broker, number);
                ctx.send(NodeId(broker), say(self.plan.consumer_isolation().fetch(number, places)));
            }
        }
    }

    /// Polls, unless the consumer is busy.
    pub(super) fn go_on(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.phase != Phase::Idle || !self.may_write() || !self.attend(ctx) {
            return;
        }
        let now = ctx.elapsed();
        let due = now - self.committed >= AUTO && !self.lines.is_empty();
        if self.plan.config.commits == Commits::Auto && due {
            self.note_offsets(ctx);
        }
        let mut left = self.own.max_poll;
        for (partition, line) in self.lines.iter_mut() {
            let Some(from) = line.next.filter(|next| left > 0 && *next < line.until) else { continue };
            let to = line.until.min(from + left);
            left -= to - from;
            line.next = Some(to);
            self.batch.push((*partition, from, to));
        }
        self.fetch(ctx);
        if self.batch.is_empty() {
            return;
        }
        if self.plan.config.commits == Commits::Before {
            self.phase = Phase::Commits;
            self.note_offsets(ctx);
        } else {
            self.work(ctx);
        }
    }

    fn work(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.phase = Phase::Works;
        let some = self.at_once();
        let count: u64 = self.batch[..some].iter().map(|(_, from, to)| to - from).sum();
        let &(partition, from, _) = &self.batch[0];
        self.operations += 1;
        let (number, key) =
            (self.operation(ctx), names::pack(&self.plan.name(partition)).unwrap_or_default());
        let operation = Operation { number, function: Function::Deliver, key, value: count, expected: from };
        ctx.invoke(operation, ctx.elapsed());
        if ctx.is_attached() {
            self.handoff.start(&self.batch[..some], ctx);
        } else {
            ctx.start_work(count * self.own.processing, Timer::Processed);
        }
    }

    fn operation(&self, ctx: &Ctx<'_, Member>) -> u64 {
        Operation::FIRST_BACKGROUND | u64::from(ctx.incarnation() & 0xff) << 32 | self.operations
    }

    fn processed(&mut self, ctx: &mut Ctx<'_, Member>) {
        if ctx.is_attached() && !self.handoff.is_done(ctx) {
            return;
        }
        // The consumer's disk stands for the application's output. While it is full, the application retries.
        let parts = &self.batch[..self.at_once()];
        if parts.iter().any(|&(partition, from, to)| ctx.write(Write::Done(partition, from, to)).is_err()) {
            ctx.set_timer(BACKOFF, Timer::Processed);
            return;
        }
        ctx.sync(0);
        ctx.complete(self.operation(ctx), Outcome::Ok(None), 1);
        let done: Vec<(u32, u64, u64)> = self.batch.drain(..self.at_once()).collect();
        for (partition, from, to) in done {
            disk::extend(&mut self.done, partition, from, to);
            self.write_result(partition, from, to, ctx);
        }
        if !self.batch.is_empty() {
            self.work(ctx);
        } else if self.writer.is_some() {
            self.phase = Phase::Commits;
            self.results_done(ctx);
        } else if self.plan.config.commits == Commits::After {
            self.phase = Phase::Commits;
            self.note_offsets(ctx);
        } else {
            self.phase = Phase::Idle;
            self.go_on(ctx);
        }
    }

    /// Commits the current positions to the group coordinator.
    pub(super) fn note_offsets(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.plan.config.transactional() {
            // The transactions have already committed the offsets.
            return;
        }
        let offsets = self.offsets();
        let number = self.number();
        (self.commit, self.committed) = (Some(number), ctx.elapsed());
        match self.coordinator() {
            Some(coordinator) => {
                let message = match &self.seat {
                    Some(seat) => Kafka::MemberCommit(number, seat.generation, offsets),
                    None => Kafka::OffsetCommit(number, offsets),
                };
                ctx.send(coordinator, say(message));
            }
            None => self.known.refresh(&self.plan, ctx),
        }
        ctx.set_timer(BACKOFF * 50, Timer::Commit(number));
    }

    fn noted(&mut self, number: u64, code: Code, ctx: &mut Ctx<'_, Member>) {
        if self.commit != Some(number) {
            return;
        }
        if code == Code::OldGeneration {
            ctx.notable(|| Text::new("kafka-refused"));
            self.batch.clear();
            (self.commit, self.phase) =
                (None, if self.phase == Phase::Works { Phase::Works } else { Phase::Idle });
            return self.expelled(ctx);
        }
        if !code.is_done() {
            self.known.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Commit(number));
            return;
        }
        self.commit = None;
        match self.phase {
            Phase::Commits if self.batch.is_empty() => {
                self.phase = Phase::Idle;
                self.go_on(ctx);
            }
            Phase::Commits => self.work(ctx),
            Phase::Idle | Phase::Works => {}
        }
    }

    /// Disconnects from brokers that have not answered a request in time.
    fn check_timeouts(&mut self, ctx: &mut Ctx<'_, Member>) {
        let of_group = self.coordinator().map(|coordinator| coordinator.0);
        let of_transaction = self.writer.as_ref().and_then(|writer| writer.awaited_coordinator());
        for coordinator in of_group.into_iter().chain(of_transaction) {
            self.known.check_coordinator(coordinator, &self.plan, ctx);
        }
        let fetches = self.asked.iter().map(|(broker, number)| (*broker, *number));
        let results = self.writer.iter().flat_map(|writer| writer.pending_results());
        for broker in self.known.timed_out(fetches.chain(results), self.numbers, ctx) {
            self.connection_lost(broker, ctx);
        }
    }

    /// Handles a broker's response to a fetch.
    fn consumed(&mut self, from: NodeId, pieces: &[Piece], aborted: &[Aborted], ctx: &mut Ctx<'_, Member>) {
        self.asked.remove(&from.0);
        let fails = |piece: &Piece| piece.code != Code::Done || piece.parts.is_some() && ctx.disk_is_full();
        let wrong = pieces.iter().any(fails);
        pieces.iter().for_each(|piece| self.take(piece, aborted, ctx));
        if wrong {
            ctx.set_timer(BACKOFF, Timer::Poll);
        } else {
            self.fetch(ctx);
            self.go_on(ctx);
        }
    }

    fn take(&mut self, piece: &Piece, aborted: &[Aborted], ctx: &mut Ctx<'_, Member>) {
        let Some(line) = self.lines.get_mut(&piece.partition).filter(|line| line.until == piece.from) else {
            return;
        };
        if piece.code != Code::Done {
            return self.known.refresh(&self.plan, ctx);
        }
        if let Some((_, end)) = piece.parts {
            let to = end.min(line.until);
            if ctx.write(Write::Forget(piece.partition, to)).is_err() {
                // The next fetch finds the divergence again.
                return;
            }
            ctx.sync(0);
            self.vanished += line.until - to;
            disk::forget(&mut self.done, piece.partition, to);
            ctx.notable(|| {
                let text = Text::new("kafka-vanished").with("partition", self.plan.name(piece.partition));
                text.with("end", to).with("count", line.until - to)
            });
            *line = Line { next: line.next.map(|_| to), until: to, last: None };
            return;
        }
        if let Some(last) = piece.batches.last() {
            (line.until, line.last) = (last.end(), Some(last.epoch));
            self.read.push((piece.partition, line.until, last.epoch));
            if ctx.is_attached() {
                self.handoff.fetched(piece, aborted);
            }
        }
    }
}

impl Role<Member> for Consumer {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        self.numbers = first_request_number(ctx);
        self.settles = self.numbers;
        ctx.set_timer(TIMEOUT_CHECK, Timer::Overdue);
        if self.seat.is_none() {
            self.begin_writing(ctx);
            return self.settle(ctx);
        }
        ctx.set_timer(if ctx.incarnation() == 0 { self.own.join } else { 0 }, Timer::Join);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.done.clone_from(&disk.done);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        self.read.clear();
        let Envelope::Server(message) = message else { return };
        self.known.hear(from, ctx.elapsed());
        if let Some((number, pieces, aborted)) = message.fetched_records()
            && self.asked.get(&from.0) == Some(&number)
        {
            return self.consumed(from, pieces, aborted, ctx);
        }
        match message {
            Kafka::Leaders(leaders) => {
                self.known.learn(from, &leaders);
                self.known.look(self.lines.keys(), ctx);
                self.fetch(ctx);
            }
            Kafka::Committed(number, Some(offsets)) if number == self.settles => self.begin(&offsets, ctx),
            Kafka::Committed(_, Some(_)) => {}
            Kafka::Committed(_, None) => self.known.refresh(&self.plan, ctx),
            Kafka::Offsets(ends) => {
                for (partition, end) in ends.iter() {
                    if let Some(line) = self.lines.get_mut(partition).filter(|line| line.next.is_none()) {
                        *line = Line { next: Some(*end), until: *end, last: None };
                    }
                }
                self.go_on(ctx);
            }
            Kafka::CommitDone(number, code) if self.plan.config.transactional() => {
                self.transacted(number, code, None, ctx);
            }
            Kafka::CommitDone(number, code) => self.noted(number, code, ctx),
            Kafka::Produced(number, codes) => self.written(number, &codes, ctx),
            Kafka::Transacted(number, code, epoch) => self.transacted(number, code, Some(epoch), ctx),
            message => self.seated(message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.read.clear();
        match timer {
            Timer::Processed => self.processed(ctx),
            Timer::Poll => {
                self.fetch(ctx);
                self.go_on(ctx);
            }
            Timer::Join => {
                self.begin_writing(ctx);
                self.heartbeat(ctx);
                self.go_on(ctx);
            }
            Timer::Overdue => self.check_timeouts(ctx),
            Timer::Seat => self.heartbeat(ctx),
            Timer::Settle => {
                if self.lines.values().any(|line| line.next.is_none()) {
                    self.known.refresh(&self.plan, ctx);
                }
                self.settle(ctx);
            }
            Timer::Commit(number) if self.commit == Some(number) => self.note_offsets(ctx),
            Timer::Metadata(number) => self.known.late(number, &self.plan, ctx),
            Timer::Leaderless => self.known.refresh(&self.plan, ctx),
            Timer::Transact(number) => self.ask_again(number, ctx),
            Timer::Write => self.write_again(ctx),
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.read.clear();
        self.known.broke(peer);
        if self.asked.remove(&peer.0).is_some() {
            self.known.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
        self.left_alone(peer, ctx);
        self.writes_lost(peer, ctx);
        if let (Some(number), true) = (self.commit, self.coordinator() == Some(peer)) {
            self.known.refresh(&self.plan, ctx);
            ctx.set_timer(BACKOFF, Timer::Commit(number));
        }
    }

    fn digest(&self) -> u64 {
        let line = |(partition, line): (&u32, &Line)| {
            [u64::from(*partition), line.next.map_or(0, |next| next + 1), line.until]
        };
        let digest = Digest::new().all(self.lines.iter().flat_map(line)).add(self.numbers);
        let digest = digest.add(self.phase as u64).add(self.operations).add(self.known.digest());
        let digest = self.writer.as_ref().map_or(digest, |writer| digest.add(writer.digest()));
        self.seat
            .as_ref()
            .map_or(digest, |seat| digest.add(u64::from(seat.generation) << 4 | seat.place as u64))
            .end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::consumer(self, look, detail)
    }
}
