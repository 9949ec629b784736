//! The coordinator's read path.
//!
//! It requests data from one replica and digests from the others. On a mismatch it fetches full data from all
//! of them, and repairs the stale ones before it responds.

use netsplit_sim::digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId, TimerId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::cells::Cell;
use super::message::{Cassandra, Row};
use super::params::{Level, Mistake, ReadRepair};
use super::ring::place;
use super::server::{Done, Open, Server, Timer, Work};
use netsplit_parts::client::{Answer, Request, is_manual};
use netsplit_parts::names;

/// `read_request_timeout`.
pub(super) const TIMEOUT: Nanos = 5 * SECOND;

/// The phase of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// One replica sends data, the others digests.
    Digests,
    /// After a digest mismatch, all contacted replicas send data.
    Data,
    /// Stale replicas are being repaired.
    Repair,
}

/// A read in progress.
#[derive(Clone, Debug)]
pub struct Reading {
    /// The candidate replicas, nearest first.
    pub from: Vec<NodeId>,
    /// How many of them have been contacted.
    pub asked: usize,
    /// The number of responses required.
    pub needs: usize,
    /// The current phase.
    pub phase: Phase,
    /// The data responses so far.
    pub rows: Vec<(NodeId, Option<Cell>)>,
    /// The digest responses so far.
    digests: Vec<u64>,
    /// The newest cell, set when read repair starts.
    pub best: Option<Cell>,
    /// The number of repair acknowledgments still required.
    waits: usize,
    /// The replicas that have not responded in the current phase.
    pub(super) silent: Vec<NodeId>,
    /// The speculative retry timer.
    timer: Option<TimerId>,
}

impl Server {
    /// Starts a read for a client.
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

    /// Lists the replicas that count toward a level: this node, then its rack, then its datacenter. Ties keep
    /// their order.
    pub(super) fn nearest_first(&self, replicas: impl Iterator<Item = NodeId>, level: Level) -> Vec<NodeId> {
        let home = self.plan.location(self.me);
        let local = level == Level::LocalQuorum;
        let mut from: Vec<NodeId> =
            replicas.filter(|node| !local || self.plan.location(*node).0 == home.0).collect();
        let far = |node: &NodeId| {
            let other = self.plan.location(*node);
            u64::from(*node != self.me) + u64::from(other != home) + u64::from(other.0 != home.0)
        };
        netsplit_sim::small::sort_by_key(&mut from, far);
        from
    }

    /// Plans a read at a consistency level. The error holds the numbers of available and required replicas.
    pub(super) fn reading(&self, key: u64, level: Level) -> Result<Reading, (usize, usize)> {
        let live = self.ring.now.replicas(place(key)).filter(|node| self.is_read(*node));
        let from = self.nearest_first(live, level);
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
            silent: Vec::new(),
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
        reading.silent.clone_from(&asked);
        self.speculate(id, ctx);
        for (at, node) in asked.iter().enumerate().rev() {
            let row = if at == 0 { Row::Read(key) } else { Row::ReadDigest(key) };
            self.say(*node, Cassandra::Row(tag, row), ctx);
        }
    }

    /// Sets the speculative retry timer.
    fn speculate(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let (slow, wanted) = (self.pace.threshold(ctx.elapsed()), self.config.speculative_retry);
        let Some(open) = self.open.get_mut(&id) else { return };
        let tag = open.tag(id);
        let Work::Read(reading) = &mut open.work else { return };
        if let Some(timer) = reading.timer.take() {
            ctx.cancel(timer);
        }
        if wanted && reading.asked < reading.from.len() {
            // Add 1 ns, so that a read that takes exactly the 99th percentile is not retried.
            reading.timer = Some(ctx.set_timer(slow + 1, Timer::Speculate(tag)));
        }
    }

    /// Speculative retry: contacts one more replica, or sends the read repair to the replicas not yet
    /// contacted.
    pub(super) fn retry(&mut self, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let (request, waited) = (open.request, ctx.elapsed() - open.began);
        let key = request.operation.key;
        let Work::Read(reading) = &mut open.work else { return };
        let others = reading.from[reading.asked..].to_vec();
        let (row, to) = match (reading.phase, reading.best) {
            (Phase::Digests, _) if !reading.rows.is_empty() => (Row::ReadDigest(key), &others[..1]),
            (Phase::Digests | Phase::Data, _) => (Row::Read(key), &others[..1]),
            (Phase::Repair, Some(best)) => (Row::Repair(key, best), &others[..]),
            (Phase::Repair, None) => return,
        };
        reading.asked += to.len();
        let silent = reading.silent.first().copied();
        reading.silent.extend_from_slice(to);
        self.explain_wait(&request, silent, ctx, || {
            Text::new("cassandra-speculates").with("node", to[0]).with("time", Arg::Time(waited))
        });
        for node in to {
            self.say(*node, Cassandra::Row(tag, row.clone()), ctx);
        }
    }

    /// Handles a replica's data (`Ok`) or digest (`Err`).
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
        reading.silent.retain(|node| *node != from);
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
        // Digest mismatch: request full data from every contacted replica, including the first.
        (reading.phase, reading.rows, reading.digests) = (Phase::Data, Vec::new(), Vec::new());
        let asked = reading.from[..reading.asked].to_vec();
        reading.silent.clone_from(&asked);
        open.turn = open.turn.wrapping_add(1);
        let tag = open.tag(id);
        self.mismatches += 1;
        ctx.note(|| Text::new("cassandra-mismatch").with("key", names::format_key(key)));
        self.speculate(id, ctx);
        for node in asked.iter().rev() {
            self.say(*node, Cassandra::Row(tag, Row::Read(key)), ctx);
        }
    }

    /// Picks the newest cell, and with blocking read repair writes it to the stale replicas before
    /// responding.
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
        // Replicas that are already up to date count toward the level.
        reading.waits = reading.needs.saturating_sub(reading.rows.len() - stale.len());
        (reading.phase, reading.best) = (Phase::Repair, best);
        reading.silent.clone_from(&stale);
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

    /// Handles the acknowledgment of a read repair.
    pub(super) fn mended(&mut self, from: NodeId, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let Work::Read(reading) = &mut open.work else { return };
        reading.silent.retain(|node| *node != from);
        reading.waits = reading.waits.saturating_sub(1);
        if reading.waits == 0 {
            let best = reading.best;
            self.finish_read(id, best, ctx);
        }
    }

    /// Completes a read, and passes the result to the client or to its transaction.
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

    /// Fails a read that has timed out.
    pub(super) fn read_timeout(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { request, work: Work::Read(reading), .. }) = self.open.get(&id) else { return };
        let (request, needs, silent) = (*request, reading.needs, reading.silent.first().copied());
        // Speculative retries may have asked further replicas.
        let (silent_count, last_asked) = (reading.silent.len() as u64, reading.silent.last().copied());
        let heard = match reading.phase {
            Phase::Repair => needs - reading.waits,
            Phase::Digests | Phase::Data => reading.rows.len() + reading.digests.len(),
        };
        self.close(id);
        self.pace.add(TIMEOUT, ctx.elapsed());
        self.explain_wait(&request, silent, ctx, || {
            let text =
                Text::new("cassandra-read-timeout").with("answers", heard as u64).with("needs", needs as u64);
            text.with("count", silent_count).with("last", last_asked.unwrap_or_default())
        });
        self.reply(&request, Answer::Refused(Cause::Timeout), ctx);
    }

    /// Logs that a read is held up, and remembers the silent replica for the scene. The text gets the arguments `key`
    /// and `silent`.
    fn explain_wait(
        &mut self,
        request: &Request,
        silent: Option<NodeId>,
        ctx: &mut Ctx<'_, Self>,
        text: impl FnOnce() -> Text,
    ) {
        let Some(silent) = silent else { return };
        self.recent.0.held_up = Some((request.client, request.operation.number, silent));
        let text = || text().with("key", names::format_key(request.operation.key)).with("silent", silent);
        // One read in a hundred is retried, which would flood the log.
        if is_manual(request.operation.number) { ctx.notable(text) } else { ctx.note(text) }
    }
}
