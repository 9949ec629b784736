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
use super::params::{Level, PlantedBug, ReadRepair};
use super::quota::Unavailable;
use super::ring::ring_position;
use super::scene::HeldUp;
use super::server::{CompletedOperation, PendingRequest, RequestState, Server, Timer};
use netsplit_parts::client::{Answer, Request, is_manual};
use netsplit_parts::followed_key::{RequestId, RequestStatus};
use netsplit_parts::names;

/// `read_request_timeout`.
pub(super) const TIMEOUT: Nanos = 5 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// One replica sends data, the others digests.
    Digests,
    /// After a digest mismatch, all contacted replicas send data.
    Data,
    /// Stale replicas are being repaired.
    Repair,
}

pub(super) enum ReadResponse {
    Data(Option<Cell>),
    Digest(u64),
}

#[derive(Clone, Debug)]
pub(crate) struct PendingRead {
    /// The candidate replicas, nearest first.
    pub candidates: Vec<NodeId>,
    /// How many of them have been contacted.
    pub contacted: usize,
    pub required: usize,
    pub phase: Phase,
    pub rows: Vec<(NodeId, Option<Cell>)>,
    digests: Vec<u64>,
    /// The newest cell, set when read repair starts.
    pub newest: Option<Cell>,
    missing_repair_acks: usize,
    /// The replicas that have not responded in the current phase.
    pub(super) awaiting: Vec<NodeId>,
    speculation_timer: Option<TimerId>,
}

impl Server {
    pub(super) fn start_read(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let level = self.config.read;
        match self.plan_read(request.operation.key, level) {
            Ok(read) => {
                let id = self.open_request(request, RequestState::Read(read), ctx);
                self.read_deadlines.push(ctx.elapsed().saturating_add(TIMEOUT), id, 0);
                self.send_read_requests(id, ctx);
                self.arm_deadline_timers(ctx);
            }
            Err(unavailable) => self.reply_unavailable(&request, &unavailable, ctx),
        }
    }

    /// Lists the replicas that count toward a level: this node, then its rack, then its datacenter. Ties keep
    /// their order. EACH_QUORUM uses only a quorum of each datacenter, which leaves none for a speculative retry.
    pub(super) fn nearest_first(&self, replicas: impl Iterator<Item = NodeId>, level: Level) -> Vec<NodeId> {
        let own_location = self.plan.location(self.me);
        let is_local = level.is_local();
        let mut candidates: Vec<NodeId> =
            replicas.filter(|node| !is_local || self.plan.datacenter(*node) == own_location.0).collect();
        let distance = |node: &NodeId| {
            let other = self.plan.location(*node);
            u64::from(*node != self.me)
                + u64::from(other != own_location)
                + u64::from(other.0 != own_location.0)
        };
        netsplit_sim::small::sort_by_key(&mut candidates, distance);
        if level == Level::EachQuorum {
            let mut quotas = self.plan.quotas(level, self.me, &[]);
            candidates.retain(|node| {
                let quota =
                    quotas.iter_mut().find(|quota| quota.required > 0 && quota.includes(*node, &self.plan));
                quota.map(|quota| quota.required -= 1).is_some()
            });
        }
        candidates
    }

    pub(super) fn plan_read(&self, key: u64, level: Level) -> Result<PendingRead, Unavailable> {
        let live = self.ring.current.replicas(ring_position(key)).filter(|node| self.serves_reads(*node));
        let candidates = self.nearest_first(live, level);
        self.plan.check_available(&self.plan.quotas(level, self.me, &[]), &candidates)?;
        let (rows, digests) = (Vec::new(), Vec::new());
        Ok(PendingRead {
            candidates,
            contacted: 0,
            required: self.plan.block_for(level),
            phase: Phase::Digests,
            rows,
            digests,
            newest: None,
            missing_repair_acks: 0,
            awaiting: Vec::new(),
            speculation_timer: None,
        })
    }

    /// Asks as many replicas as are needed: the nearest for data, the others for digests.
    pub(super) fn send_read_requests(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        let (key, tag) = (in_flight.request.operation.key, in_flight.tag(id));
        let RequestState::Read(read) = &mut in_flight.state else { return };
        read.contacted = read.required;
        let contacted: Vec<NodeId> = read.candidates[..read.contacted].to_vec();
        read.awaiting.clone_from(&contacted);
        self.arm_speculative_retry(id, ctx);
        for (index, node) in contacted.iter().enumerate().rev() {
            let row = if index == 0 { Row::Read(key) } else { Row::DigestRequest(key) };
            self.send(*node, Cassandra::Row(tag, row), ctx);
        }
    }

    fn arm_speculative_retry(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let (threshold, is_enabled) =
            (self.read_latencies.threshold(ctx.elapsed()), self.config.speculative_retry);
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        let tag = in_flight.tag(id);
        let RequestState::Read(read) = &mut in_flight.state else { return };
        if let Some(timer) = read.speculation_timer.take() {
            ctx.cancel(timer);
        }
        if is_enabled && read.contacted < read.candidates.len() {
            // Add 1 ns, so that a read that takes exactly the 99th percentile is not retried.
            read.speculation_timer = Some(ctx.set_timer(threshold + 1, Timer::SpeculativeRetry(tag)));
        }
    }

    /// Speculative retry: contacts one more replica, or sends the read repair to the replicas not yet
    /// contacted.
    pub(super) fn speculative_retry(&mut self, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let (request, waited) = (in_flight.request, ctx.elapsed() - in_flight.began);
        let key = request.operation.key;
        let RequestState::Read(read) = &mut in_flight.state else { return };
        let others = read.candidates[read.contacted..].to_vec();
        let (row, to) = match (read.phase, read.newest) {
            (Phase::Digests, _) if !read.rows.is_empty() => (Row::DigestRequest(key), &others[..1]),
            (Phase::Digests | Phase::Data, _) => (Row::Read(key), &others[..1]),
            (Phase::Repair, Some(newest)) => (Row::ReadRepair(key, newest), &others[..]),
            (Phase::Repair, None) => return,
        };
        read.contacted += to.len();
        let silent_replica = read.awaiting.first().copied();
        read.awaiting.extend_from_slice(to);
        self.explain_wait(&request, silent_replica, ctx, || {
            Text::new("cassandra-speculates").with("node", to[0]).with("time", Arg::Time(waited))
        });
        for node in to {
            self.requests.contact(RequestId { key, id }, *node);
            self.send(*node, Cassandra::Row(tag, row.clone()), ctx);
        }
    }

    /// Collects responses until the level is met, then finishes the read or resolves a mismatch.
    pub(super) fn handle_read_response(
        &mut self,
        from: NodeId,
        tag: u64,
        response: ReadResponse,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let key = in_flight.request.operation.key;
        let RequestState::Read(read) = &mut in_flight.state else { return };
        read.awaiting.retain(|node| *node != from);
        self.requests.respond(RequestId { key, id }, from, true);
        match response {
            ReadResponse::Data(cell) => read.rows.push((from, cell)),
            ReadResponse::Digest(digest) => read.digests.push(digest),
        }
        if read.rows.len() + read.digests.len() < read.required {
            return;
        }
        let Some((_, first)) = read.rows.first().copied() else { return };
        let matches_first = |cell: &Option<Cell>| digest::hashed(cell) == digest::hashed(&first);
        let rows_match = read.rows.iter().all(|(_, cell)| matches_first(cell));
        if rows_match && read.digests.iter().all(|digest| *digest == digest::hashed(&first)) {
            return self.finish_read(id, first, ctx);
        }
        if read.phase == Phase::Data {
            return self.resolve_mismatch(id, ctx);
        }
        // Digest mismatch: request full data from every contacted replica, including the first.
        (read.phase, read.rows, read.digests) = (Phase::Data, Vec::new(), Vec::new());
        let contacted = read.candidates[..read.contacted].to_vec();
        read.awaiting.clone_from(&contacted);
        in_flight.next_phase();
        let tag = in_flight.tag(id);
        self.mismatches += 1;
        ctx.note(|| Text::new("cassandra-mismatch").with("key", names::format_key(key)));
        self.arm_speculative_retry(id, ctx);
        for node in contacted.iter().rev() {
            self.send(*node, Cassandra::Row(tag, Row::Read(key)), ctx);
        }
    }

    /// Picks the newest cell, and with blocking read repair writes it to the stale replicas before
    /// responding.
    fn resolve_mismatch(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let (repair_mode, responds_early) =
            (self.config.read_repair, self.config.broken == PlantedBug::EarlyRead);
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        let key = in_flight.request.operation.key;
        let RequestState::Read(read) = &mut in_flight.state else { return };
        let newest = read.rows.iter().map(|(_, cell)| *cell).max().flatten();
        let stale = read.rows.iter().filter(|(_, cell)| *cell != newest).map(|(node, _)| *node);
        let stale: Vec<NodeId> = stale.collect();
        let (Some(cell), ReadRepair::Blocking) = (newest, repair_mode) else {
            return self.finish_read(id, newest, ctx);
        };
        // Replicas that are already up to date count toward the level.
        read.missing_repair_acks = read.required.saturating_sub(read.rows.len() - stale.len());
        (read.phase, read.newest) = (Phase::Repair, newest);
        read.awaiting.clone_from(&stale);
        let awaits_repair = read.missing_repair_acks > 0 && !responds_early;
        in_flight.next_phase();
        let tag = in_flight.tag(id);
        self.read_repairs += stale.len() as u64;
        self.arm_speculative_retry(id, ctx);
        ctx.note(|| {
            let text = Text::new("cassandra-read-repair").with("key", names::format_key(key));
            text.with("value", super::write::format_cell(&cell)).with("count", stale.len() as u64)
        });
        for node in stale.iter().rev() {
            self.send(*node, Cassandra::Row(tag, Row::ReadRepair(key, cell)), ctx);
        }
        if !awaits_repair {
            self.finish_read(id, newest, ctx);
        }
    }

    pub(super) fn handle_read_repair_ack(&mut self, from: NodeId, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let RequestState::Read(read) = &mut in_flight.state else { return };
        read.awaiting.retain(|node| *node != from);
        read.missing_repair_acks = read.missing_repair_acks.saturating_sub(1);
        if read.missing_repair_acks == 0 {
            let newest = read.newest;
            self.finish_read(id, newest, ctx);
        }
    }

    /// Completes a read, and passes the result to the client or to its transaction.
    fn finish_read(&mut self, id: u64, cell: Option<Cell>, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { request, began, round, state: RequestState::Read(read), .. }) =
            self.in_flight.get(&id)
        else {
            return;
        };
        let (request, began, is_transaction) = (*request, *began, round.is_some());
        if let Some(timer) = read.speculation_timer {
            ctx.cancel(timer);
        }
        if is_transaction {
            return self.evaluate_condition(id, cell, ctx);
        }
        let now = ctx.elapsed();
        self.read_latencies.add(now.saturating_sub(began), now);
        self.close(id);
        self.requests.finish(RequestId { key: request.operation.key, id }, RequestStatus::Succeeded);
        self.completed = Some(CompletedOperation { id, key: request.operation.key, cell, is_write: false });
        request.reply(Answer::Ok(cell.and_then(|cell| cell.live_value())), ctx);
    }

    pub(super) fn read_timeout(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { request, state: RequestState::Read(read), .. }) = self.in_flight.get(&id)
        else {
            return;
        };
        let (request, block_for, silent_replica) = (*request, read.required, read.awaiting.first().copied());
        // Speculative retries may have asked further replicas.
        let (silent_count, last_asked) = (read.awaiting.len() as u64, read.awaiting.last().copied());
        let responses = match read.phase {
            Phase::Repair => block_for - read.missing_repair_acks,
            Phase::Digests | Phase::Data => read.rows.len() + read.digests.len(),
        };
        self.close(id);
        self.requests.finish(RequestId { key: request.operation.key, id }, RequestStatus::Failed);
        self.read_latencies.add(TIMEOUT, ctx.elapsed());
        self.explain_wait(&request, silent_replica, ctx, || {
            let text = Text::new("cassandra-read-timeout")
                .with("answers", responses as u64)
                .with("needs", block_for as u64);
            text.with("count", silent_count).with("last", last_asked.unwrap_or_default())
        });
        request.reply(Answer::Refused(Cause::Timeout), ctx);
    }

    /// Logs that a read is held up, and remembers the silent replica for the scene. The text gets the arguments `key`
    /// and `silent`.
    fn explain_wait(
        &mut self,
        request: &Request,
        silent_replica: Option<NodeId>,
        ctx: &mut Ctx<'_, Self>,
        text: impl FnOnce() -> Text,
    ) {
        let Some(silent_replica) = silent_replica else { return };
        self.recent.held_up = Some(HeldUp {
            client: request.client,
            number: request.operation.number,
            replica: silent_replica,
        });
        let text =
            || text().with("key", names::format_key(request.operation.key)).with("silent", silent_replica);
        // One read in a hundred is retried, which would flood the log.
        if is_manual(request.operation.number) { ctx.notable(text) } else { ctx.note(text) }
    }
}
