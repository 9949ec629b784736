//! Reads, as their coordinator sees them: the data from one replica, digests from others, and a repair where they differ.

use netsplit_sim::digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId, TimerId};
use netsplit_sim::small::sort;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::Cell;
use super::message::{Cassandra, Row};
use super::params::{Level, Mistake, ReadRepair};
use super::ring::place;
use super::server::{Done, Open, Server, Timer, Work};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::names;

/// `read_request_timeout`.
pub(super) const TIMEOUT: Nanos = 5 * SECOND;
/// Reads from which the 99th percentile is taken.
const SAMPLES: usize = 128;

/// How far a read is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// One replica sends data, the others digests.
    Digests,
    /// They differ: all send data.
    Data,
    /// Those that lack something get it.
    Repair,
}

/// A read under way.
#[derive(Clone, Debug)]
pub struct Reading {
    /// Replicas that may be asked, the nearest first.
    pub from: Vec<NodeId>,
    /// How many of them have been.
    pub asked: usize,
    /// How many have to answer.
    pub needs: usize,
    /// How far it is.
    pub phase: Phase,
    /// What replicas have.
    pub rows: Vec<(NodeId, Option<Cell>)>,
    /// Digests of what others have.
    digests: Vec<u64>,
    /// The newest, once replicas are repaired.
    pub best: Option<Cell>,
    /// Repairs that have to be acknowledged.
    waits: usize,
    /// When another replica is asked.
    timer: Option<TimerId>,
}

/// What slow reads take, as a coordinator knows it.
#[derive(Clone, Debug)]
pub struct Pace {
    /// Latencies of the last reads (ns).
    took: Vec<Nanos>,
    next: usize,
    /// The 99th percentile of them (ns).
    pub slow: Nanos,
    /// When that is worked out again (ns of elapsed time).
    renewed: Nanos,
}

impl Default for Pace {
    fn default() -> Self {
        Self { took: Vec::new(), next: 0, slow: TIMEOUT / 2, renewed: TIMEOUT }
    }
}

impl Pace {
    fn add(&mut self, took: Nanos, now: Nanos) {
        if self.took.len() < SAMPLES {
            self.took.push(took);
        } else {
            self.took[self.next] = took;
            self.next = (self.next + 1) % SAMPLES;
        }
        if now >= self.renewed {
            self.renewed = now + TIMEOUT;
            let mut all = self.took.clone();
            sort(&mut all);
            self.slow = all[(all.len() * 99).div_ceil(100) - 1];
        }
    }
}

impl Server {
    /// A client reads a row.
    pub(super) fn read(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let level = self.config.read;
        match self.reading(request.operation.key, level) {
            Ok(reading) => {
                let id = self.begin(request, Work::Read(reading), ctx);
                self.reads.push(ctx.elapsed().saturating_add(TIMEOUT), id, 0);
                self.ask(id, ctx);
                self.arm(ctx);
            }
            Err((up, needs)) => self.unavailable(&request, up, needs, ctx),
        }
    }

    /// A read of a row at a level; or how many replicas could answer, and how many are needed.
    pub(super) fn reading(&self, key: u64, level: Level) -> Result<Reading, (usize, usize)> {
        let home = self.plan.location(self.me);
        let all = self.ring.now.replicas(place(key)).filter(|node| self.is_read(*node));
        let local = level == Level::LocalQuorum;
        let mut from: Vec<NodeId> =
            all.filter(|node| !local || self.plan.location(*node).0 == home.0).collect();
        // This node, then its rack, then its datacentre, and among equals as the ring has them.
        let far = |node: &NodeId| {
            let other = self.plan.location(*node);
            u64::from(*node != self.me) + u64::from(other != home) + u64::from(other.0 != home.0)
        };
        netsplit_sim::small::sort_by_key(&mut from, far);
        let needs = self.plan.needs(level);
        if from.len() < needs {
            return Err((from.len(), needs));
        }
        let (rows, digests) = (Vec::new(), Vec::new());
        Ok(Reading {
            from,
            asked: 0,
            needs,
            phase: Phase::Digests,
            rows,
            digests,
            best: None,
            waits: 0,
            timer: None,
        })
    }

    /// Asks as many replicas as are needed: the nearest for data, the others for digests.
    pub(super) fn ask(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let (key, tag) = (open.request.operation.key, open.tag(id));
        let Work::Read(reading) = &mut open.work else { return };
        reading.asked = reading.needs;
        let asked: Vec<NodeId> = reading.from[..reading.asked].to_vec();
        self.speculate(id, ctx);
        for (at, node) in asked.iter().enumerate().rev() {
            let row = if at == 0 { Row::Read(key) } else { Row::ReadDigest(key) };
            self.say(*node, Cassandra::Row(tag, row), ctx);
        }
    }

    /// Sets the timer after which another replica is asked as well.
    fn speculate(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let (slow, wanted) = (self.pace.slow, self.config.speculative_retry);
        let Some(open) = self.open.get_mut(&id) else { return };
        let tag = open.tag(id);
        let Work::Read(reading) = &mut open.work else { return };
        if let Some(timer) = reading.timer.take() {
            ctx.cancel(timer);
        }
        if wanted && reading.asked < reading.from.len() {
            // Whoever is as slow as that is not slower.
            reading.timer = Some(ctx.set_timer(slow + 1, Timer::Speculate(tag)));
        }
    }

    /// A read takes longer than nearly all others: one more replica is asked, or gets the repair in place of a silent one.
    pub(super) fn retry(&mut self, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let key = open.request.operation.key;
        let Work::Read(reading) = &mut open.work else { return };
        let others = reading.from[reading.asked..].to_vec();
        let (row, to) = match (reading.phase, reading.best) {
            (Phase::Digests, _) if !reading.rows.is_empty() => (Row::ReadDigest(key), &others[..1]),
            (Phase::Digests | Phase::Data, _) => (Row::Read(key), &others[..1]),
            (Phase::Repair, Some(best)) => (Row::Repair(key, best), &others[..]),
            (Phase::Repair, None) => return,
        };
        reading.asked += to.len();
        ctx.note(|| {
            Text::new("cassandra-speculates").with("key", names::format_key(key)).with("node", to[0])
        });
        for node in to {
            self.say(*node, Cassandra::Row(tag, row.clone()), ctx);
        }
    }

    /// A replica has sent data, or a digest.
    pub(super) fn answered(
        &mut self,
        from: NodeId,
        tag: u64,
        row: Result<Option<Cell>, u64>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let key = open.request.operation.key;
        let Work::Read(reading) = &mut open.work else { return };
        match row {
            Ok(cell) => reading.rows.push((from, cell)),
            Err(digest) => reading.digests.push(digest),
        }
        let count = reading.rows.len() + reading.digests.len();
        let Some((_, first)) = reading.rows.first().copied().filter(|_| count >= reading.needs) else {
            return;
        };
        let same = |cell: &Option<Cell>| digest::hashed(cell) == digest::hashed(&first);
        let rows = reading.rows.iter().all(|(_, cell)| same(cell));
        if rows && reading.digests.iter().all(|digest| *digest == digest::hashed(&first)) {
            return self.finish_read(id, first, ctx);
        }
        if reading.phase == Phase::Data {
            return self.resolve(id, ctx);
        }
        // All that were asked send what they have, the first one too.
        (reading.phase, reading.rows, reading.digests) = (Phase::Data, Vec::new(), Vec::new());
        open.turn = open.turn.wrapping_add(1);
        let tag = open.tag(id);
        let asked = match &open.work {
            Work::Read(reading) => reading.from[..reading.asked].to_vec(),
            Work::Write(_) | Work::Paxos => Vec::new(),
        };
        self.mismatches += 1;
        ctx.note(|| Text::new("cassandra-mismatch").with("key", names::format_key(key)));
        self.speculate(id, ctx);
        for node in asked.iter().rev() {
            self.say(*node, Cassandra::Row(tag, Row::Read(key)), ctx);
        }
    }

    /// Takes the newest of what replicas have, and sees to it that those that it asked have it, before it answers.
    fn resolve(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let (blocking, early) = (self.config.read_repair, self.config.broken == Mistake::EarlyRead);
        let Some(open) = self.open.get_mut(&id) else { return };
        let key = open.request.operation.key;
        let Work::Read(reading) = &mut open.work else { return };
        let best = reading.rows.iter().map(|(_, cell)| *cell).max().flatten();
        let stale = reading.rows.iter().filter(|(_, cell)| *cell != best).map(|(node, _)| *node);
        let stale: Vec<NodeId> = stale.collect();
        let Some(cell) = best.filter(|_| blocking == ReadRepair::Blocking) else {
            return self.finish_read(id, best, ctx);
        };
        // Those that have it count as well.
        reading.waits = reading.needs.saturating_sub(reading.rows.len() - stale.len());
        (reading.phase, reading.best) = (Phase::Repair, best);
        let waits = reading.waits > 0 && !early;
        open.turn = open.turn.wrapping_add(1);
        let tag = open.tag(id);
        self.repaired += stale.len() as u64;
        self.speculate(id, ctx);
        ctx.note(|| {
            let text = Text::new("cassandra-read-repair").with("key", names::format_key(key));
            text.with("value", super::write::value(&cell)).with("count", stale.len() as u64)
        });
        for node in stale.iter().rev() {
            self.say(*node, Cassandra::Row(tag, Row::Repair(key, cell)), ctx);
        }
        if !waits {
            self.finish_read(id, best, ctx);
        }
    }

    /// A replica has a repair.
    pub(super) fn mended(&mut self, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let Work::Read(reading) = &mut open.work else { return };
        reading.waits = reading.waits.saturating_sub(1);
        if reading.waits == 0 {
            let best = reading.best;
            self.finish_read(id, best, ctx);
        }
    }

    /// A read knows what the row has.
    fn finish_read(&mut self, id: u64, cell: Option<Cell>, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { request, began, round, work: Work::Read(reading), .. }) = self.open.get(&id) else {
            return;
        };
        let (request, began, transaction) = (*request, *began, round.is_some());
        if let Some(timer) = reading.timer {
            ctx.cancel(timer);
        }
        if transaction {
            return self.compared(id, cell, ctx);
        }
        let now = ctx.elapsed();
        self.pace.add(now.saturating_sub(began), now);
        self.close(id);
        self.done = Some(Done { id, key: request.operation.key, cell, wrote: false });
        self.reply(&request, Answer::Ok(cell.and_then(|cell| cell.seen())), ctx);
    }

    /// A read has waited for too long.
    pub(super) fn read_timeout(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { request, work: Work::Read(reading), .. }) = self.open.get(&id) else { return };
        let (request, needs) = (*request, reading.needs);
        let heard = reading.rows.len() + reading.digests.len();
        self.close(id);
        ctx.note(|| {
            let text =
                Text::new("cassandra-read-timeout").with("key", names::format_key(request.operation.key));
            text.with("answers", heard as u64).with("needs", needs as u64)
        });
        self.reply(&request, Answer::Refused(Cause::Timeout), ctx);
    }
}
