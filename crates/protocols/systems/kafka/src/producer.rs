//! The producer library in a client's process. It batches records, sends them to the partition leaders, and
//! retries until they are acknowledged or the client times out (`KafkaProducer`, `Sender`,
//! `RecordAccumulator`, `TransactionManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use super::known::Known;
use super::log::{Batch, Log};
use super::message::{Code, Kafka, Pile};
use super::{Acks, Member, Plan, REQUEST, Timer, first_request_number, say};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// retry.backoff.ms.
pub(super) const BACKOFF: Nanos = 100 * MILLISECOND;
/// delivery.timeout.ms, which applies if the client has no timeout of its own.
pub(super) const DELIVERY: Nanos = 120 * SECOND;
/// max.in.flight.requests.per.connection.
const IN_FLIGHT: u32 = 5;

/// A client's call.
#[derive(Clone, Copy, Debug)]
struct Call {
    number: u64,
    attempt: u32,
    key: u64,
    value: u64,
    /// The client's deadline (ns of elapsed time).
    until: Nanos,
}

/// Records that are sent together.
#[derive(Clone, Debug)]
struct Pack {
    partition: u32,
    batches: Arc<[Batch]>,
    calls: Vec<Call>,
    /// An earlier attempt may have reached a log, so a later refusal proves nothing.
    may_be_written: bool,
}

/// The producer's state for one partition.
#[derive(Clone, Debug, Default)]
struct Line {
    /// The producer epoch for this partition. `next` is the next sequence number.
    life: u32,
    next: u32,
    /// The sequence number after the last acknowledged record.
    acked: u32,
    /// Calls that have not been sent yet. `since` is when the oldest was queued.
    queue: VecDeque<Call>,
    since: Nanos,
    /// Packs to retry, in sequence order. `rests` is the end of their backoff.
    again: Vec<Pack>,
    rests: Nanos,
    /// The number of packs in flight.
    flying: u32,
    /// Whether a pack was abandoned and may be missing from the log. If so, a new epoch starts once nothing
    /// is in flight.
    unsure: bool,
    /// The leader has reported a gap in the sequence numbers since then, so nothing behind the gap is in its log.
    has_gap: bool,
}

/// A produce request in flight.
#[derive(Clone, Debug)]
struct Flight {
    to: u32,
    packs: Vec<Pack>,
    /// When the request times out (ns of elapsed time).
    until: Nanos,
}

/// A producer.
#[derive(Clone, Debug)]
pub struct Producer {
    plan: Arc<Plan>,
    id: u64,
    pub(super) known: Known,
    lines: Vec<Line>,
    flights: Map<u64, Flight>,
    numbers: u64,
    /// When the next request to each broker is due. This is a scratch buffer for `send`.
    dues: Vec<Option<Nanos>>,
    armed: Nanos,
    /// Whether the timeout timer for the oldest request is running.
    watched: bool,
    /// The number of records acknowledged since this process started.
    pub acknowledged: u64,
}

impl Producer {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let lines = vec![Line::default(); plan.config.partitions as usize];
        let known = Known::new(&plan);
        Self {
            id: 0,
            known,
            lines,
            flights: Map::new(),
            numbers: 0,
            dues: Vec::new(),
            armed: 0,
            watched: false,
            acknowledged: 0,
            plan,
        }
    }

    /// The number of this producer's records that are in a partition's log but not acknowledged yet.
    pub(super) fn unacknowledged_in(&self, partition: u32, log: &Log) -> u64 {
        let line = &self.lines[partition as usize];
        let stored = log.producer(self.id).filter(|stored| stored.life == line.life);
        stored.map_or(0, |stored| stored.next.saturating_sub(line.acked).into())
    }

    fn call(&mut self, request: &Request, ctx: &mut Ctx<'_, Member>) {
        let asked = request.operation;
        let patience = if request.patience == 0 { DELIVERY } else { request.patience };
        let now = ctx.elapsed();
        let (number, attempt) = (asked.number, request.attempt);
        let call = Call { number, attempt, key: asked.key, value: asked.value, until: now + patience };
        if asked.function != Function::Publish {
            return reply(&call, Answer::Refused(Cause::Error), ctx);
        }
        let line = &mut self.lines[self.plan.partition(asked.key) as usize];
        if line.queue.is_empty() {
            line.since = now;
        }
        line.queue.push_back(call);
        self.send(ctx);
    }

    /// Takes the next pack that is ready to be sent to a partition.
    fn pack(&mut self, partition: u32, now: Nanos) -> Option<Pack> {
        let (config, line) = (&self.plan.config, &mut self.lines[partition as usize]);
        let ordered = config.idempotent();
        // Retries keep their sequence numbers as long as they may be in the log, or they could be written twice.
        if ordered && line.unsure && (line.again.is_empty() || line.has_gap) {
            if line.flying > 0 {
                return None;
            }
            line.renew();
        }
        if !line.again.is_empty() {
            // An idempotent producer retries one pack at a time, to preserve their order.
            let ready = line.rests <= now && !(ordered && line.flying > 0);
            if ready || ordered {
                return ready.then(|| line.again.remove(0));
            }
        }
        line.queue.retain(|call| call.until > now);
        if line.queue.is_empty() {
            return None;
        }
        let calls: Vec<Call> = line.queue.drain(..).collect();
        let batch = |call: &Call| {
            let sequence = line.next;
            line.next += config.records;
            let (count, producer, life) = (config.records, self.id, line.life);
            Batch { count, producer, life, sequence, key: call.key, value: call.value, ..Batch::default() }
        };
        let batches = calls.iter().map(batch).collect();
        Some(Pack { partition, batches, calls, may_be_written: false })
    }

    /// When the partition's linger time or retry backoff ends, or `None` if it has nothing to send.
    fn due(&self, line: &Line) -> Option<Nanos> {
        match (line.again.is_empty(), line.queue.is_empty()) {
            (false, _) => Some(line.rests),
            (true, false) => Some(line.since + self.plan.config.linger),
            (true, true) => None,
        }
    }

    /// Sends a request to each broker that has a partition due, and includes all ready records for that
    /// broker.
    fn send(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let mut next = Nanos::MAX;
        let mut dues = std::mem::take(&mut self.dues);
        dues.clear();
        dues.resize(self.plan.brokers as usize, None);
        for (partition, line) in (0..).zip(&self.lines) {
            if let Some((due, leader)) = self.due(line).zip(self.known.leader(partition)) {
                let known = &mut dues[leader as usize];
                *known = Some(known.map_or(due, |known: Nanos| known.min(due)));
            }
        }
        for (broker, due) in (0..).zip(&dues) {
            let Some(due) = *due else { continue };
            let flying = self.flights.values().filter(|flight| flight.to == broker).count() as u32;
            if due > now {
                next = next.min(due);
            }
            if due > now || flying >= IN_FLIGHT {
                continue;
            }
            let mut packs: Vec<Pack> = Vec::new();
            for partition in 0..self.plan.config.partitions {
                if self.known.leader(partition) == Some(broker) {
                    packs.extend(self.pack(partition, now));
                }
            }
            if !packs.is_empty() {
                self.fly(broker, packs, ctx);
            }
        }
        self.dues = dues;
        let stranded = |(partition, line): (u32, &Line)| {
            self.known.leader(partition).is_none() && self.due(line).is_some_and(|due| due <= now)
        };
        if (0..).zip(&self.lines).any(stranded) {
            self.known.refresh(&self.plan, ctx);
            next = next.min(now + BACKOFF);
        }
        // Records that are blocked by requests in flight need no timer, because the next response sends them.
        let armed = self.armed > now && self.armed <= next;
        if next < Nanos::MAX && !armed {
            self.armed = next;
            ctx.set_timer(next - now, Timer::Linger);
        }
    }

    fn fly(&mut self, to: u32, packs: Vec<Pack>, ctx: &mut Ctx<'_, Member>) {
        self.numbers += 1;
        let pile = |pack: &Pack| Pile { partition: pack.partition, batches: Arc::clone(&pack.batches) };
        let piles: Arc<[Pile]> = packs.iter().map(pile).collect();
        ctx.send(NodeId(to), say(Kafka::Produce(self.numbers, piles)));
        if self.plan.config.acks == Acks::None {
            return packs.iter().for_each(|pack| self.done(pack, ctx));
        }
        packs.iter().for_each(|pack| self.lines[pack.partition as usize].flying += 1);
        self.flights.insert(self.numbers, Flight { to, packs, until: ctx.elapsed() + REQUEST });
        if !std::mem::replace(&mut self.watched, true) {
            ctx.set_timer(REQUEST, Timer::Overdue);
        }
    }

    fn done(&mut self, pack: &Pack, ctx: &mut Ctx<'_, Member>) {
        let line = &mut self.lines[pack.partition as usize];
        if let Some(last) = pack.batches.last().filter(|last| last.life == line.life) {
            line.acked = line.acked.max(last.sequence + last.count);
        }
        self.acknowledged += pack.batches.iter().map(|batch| u64::from(batch.count)).sum::<u64>();
        pack.calls.iter().for_each(|call| reply(call, Answer::Ok(None), ctx));
    }

    fn produced(&mut self, number: u64, codes: &[(u32, Code)], ctx: &mut Ctx<'_, Member>) {
        let Some(flight) = self.flights.remove(&number) else { return };
        for pack in flight.packs {
            let code = codes.iter().find(|(partition, _)| *partition == pack.partition);
            self.lines[pack.partition as usize].flying -= 1;
            match code.map_or(Code::NotLeader, |(_, code)| *code) {
                Code::Done => self.done(&pack, ctx),
                code => self.failed(pack, Some(code), ctx),
            }
        }
        self.send(ctx);
    }

    /// Schedules a retry of a failed pack, unless its clients will have timed out by then.
    fn failed(&mut self, mut pack: Pack, code: Option<Code>, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        if matches!(code, None | Some(Code::NotLeader)) {
            self.known.refresh(&self.plan, ctx);
        }
        let line = &mut self.lines[pack.partition as usize];
        let first = pack.batches.first().map_or(0, |first| first.sequence);
        let lost = code == Some(Code::OutOfOrder) && first == line.acked;
        line.has_gap |= code == Some(Code::OutOfOrder) && (line.unsure || lost);
        pack.may_be_written |= code != Some(Code::TooFew);
        let late = pack.calls.iter().all(|call| call.until <= now + BACKOFF);
        if late || lost {
            ctx.note(|| Text::new("kafka-gives-up").with("partition", self.plan.name(pack.partition)));
            let answer = match code {
                Some(Code::TooFew) if !pack.may_be_written => Answer::Refused(Cause::Unavailable),
                _ => Answer::Unsure(if lost { Cause::Error } else { Cause::Timeout }),
            };
            pack.calls.iter().for_each(|call| reply(call, answer, ctx));
            line.unsure = true;
            return;
        }
        if line.again.is_empty() {
            line.rests = now + BACKOFF;
        }
        let sequence =
            |pack: &Pack| pack.batches.first().map_or((0, 0), |first| (first.life, first.sequence));
        let at = line.again.partition_point(|other| sequence(other) < sequence(&pack));
        pack.calls.retain(|call| call.until > now);
        line.again.insert(at, pack);
    }

    /// Fails all requests in flight to a broker after a disconnect or a timeout.
    fn broke(&mut self, broker: u32, ctx: &mut Ctx<'_, Member>) {
        let lost: Vec<u64> = self
            .flights
            .iter()
            .filter(|(_, flight)| flight.to == broker)
            .map(|(number, _)| *number)
            .collect();
        for flight in lost.into_iter().filter_map(|number| self.flights.remove(&number)).collect::<Vec<_>>() {
            for pack in flight.packs {
                self.lines[pack.partition as usize].flying -= 1;
                self.failed(pack, None, ctx);
            }
        }
        self.send(ctx);
    }
}

impl Line {
    /// Bumps the producer epoch and restarts the sequence numbers, which also renumbers the packs that await
    /// a retry.
    fn renew(&mut self) {
        (self.life, self.next, self.acked, self.unsure) = (self.life + 1, 0, 0, false);
        self.has_gap = false;
        for pack in &mut self.again {
            let batch = |batch: &Batch| {
                let sequence = self.next;
                self.next += batch.count;
                Batch { life: self.life, sequence, ..*batch }
            };
            pack.batches = pack.batches.iter().map(batch).collect();
        }
    }
}

fn reply(call: &Call, answer: Answer, ctx: &mut Ctx<'_, Member>) {
    let reply = Reply { number: call.number, attempt: call.attempt, answer, session: 0 };
    ctx.send(ctx.me(), ClientMessage::Reply(reply).into());
}

impl Role<Member> for Producer {
    fn start(&mut self, _: &super::Disk, ctx: &mut Ctx<'_, Member>) {
        // Every producer process gets a unique id (`InitProducerId`).
        self.id = (u64::from(ctx.me().0) + 1) << 32 | u64::from(ctx.incarnation());
        self.numbers = first_request_number(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.call(&request, ctx),
            Envelope::Server(Kafka::Produced(number, codes)) => self.produced(number, &codes, ctx),
            Envelope::Server(Kafka::Leaders(leaders)) => {
                self.known.learn(from, &leaders);
                self.send(ctx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Linger => self.send(ctx),
            Timer::Overdue => {
                let now = ctx.elapsed();
                let late = |flight: &&Flight| flight.until <= now;
                while let Some(broker) = { self.flights.values().find(late).map(|flight| flight.to) } {
                    self.broke(broker, ctx);
                }
                let next = self.flights.values().next().map(|oldest| oldest.until - now);
                self.watched = next.is_some();
                next.into_iter().for_each(|span| _ = ctx.set_timer(span, Timer::Overdue));
            }
            Timer::Metadata(number) => self.known.late(number, &self.plan, ctx),
            _ => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.known.broke(peer);
        self.broke(peer.0, ctx);
    }

    fn digest(&self) -> u64 {
        let line = |line: &Line| {
            let waiting = line.queue.len() + line.again.len();
            [u64::from(line.life) << 32 | u64::from(line.next), waiting as u64, u64::from(line.flying)]
        };
        let digest = Digest::new().all(self.lines.iter().flat_map(line)).add(self.numbers);
        digest.add(self.known.digest()).add(self.acknowledged).end()
    }

    fn heap(&self) -> usize {
        size_of::<Line>() * self.lines.len() + 256 * self.flights.len() + 1_024
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        if detail == Detail::Full {
            let flying = self.flights.len().to_string();
            view.items.push(Item::Fact("kafka-requests", flying));
        }
        view
    }
}
