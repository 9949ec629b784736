//! The coordinator's write path. A write goes to all replicas, and the consistency level only sets how many
//! must acknowledge it.

use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::{Cell, Change, Hint};
use super::gossip::Status;
use super::lwt;
use super::message::{Cassandra, Row};
use super::params::Level;
use super::quota::{self, Quota, Unavailable};
use super::ring::ring_position;
use super::scene::HeldUp;
use super::server::{CompletedOperation, PendingRequest, RequestState, Server, Timer};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::followed_key::{RequestId, RequestStatus};
use netsplit_parts::names;

/// `write_request_timeout`.
pub(super) const TIMEOUT: Nanos = 2 * SECOND;

/// The next step once a write has enough acknowledgments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AfterWrite {
    /// Return this result to the client.
    Answer(Option<u64>),
    /// Restart the transaction, because this commit completed an earlier, unfinished proposal.
    Prepare,
}

/// A write in progress, which is tracked until all replicas respond or it times out.
#[derive(Clone, Debug)]
pub(crate) struct PendingWrite {
    pub cell: Cell,
    pub required: usize,
    pub acks: usize,
    /// Replicas that have not answered.
    pub silent: Vec<NodeId>,
    /// The acknowledgments that are still missing.
    missing: Vec<Quota>,
    after_write: AfterWrite,
    pub answered: bool,
}

impl PendingWrite {
    pub(super) fn new(cell: Cell, quotas: Vec<Quota>, silent: Vec<NodeId>, after_write: AfterWrite) -> Self {
        Self {
            cell,
            required: quota::total(&quotas),
            acks: 0,
            silent,
            missing: quotas,
            after_write,
            answered: false,
        }
    }
}

impl Server {
    /// Returns a strictly increasing timestamp (µs), based on the clock's whole milliseconds as in
    /// `ClientState`.
    pub(super) fn next_timestamp(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.last_timestamp = (ctx.clock() / MILLISECOND * 1_000).max(self.last_timestamp + 1);
        self.last_timestamp
    }

    /// Starts a write or a delete for a client.
    pub(super) fn start_write(&mut self, request: Request, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let (key, level) = (request.operation.key, self.config.write);
        let position = ring_position(key);
        let pending = self.ring.pending(position);
        let replicas: Vec<NodeId> =
            self.ring.current.replicas(position).chain(pending.iter().copied()).collect();
        let quotas = self.plan.quotas(level, self.me, if level == Level::Any { &[] } else { &pending });
        let (live, down_nodes): (Vec<NodeId>, Vec<NodeId>) =
            replicas.into_iter().partition(|node| self.is_up(*node));
        if level != Level::Any
            && let Err(unavailable) = self.plan.check_available(&quotas, &live)
        {
            return self.reply_unavailable(&request, &unavailable, ctx);
        }
        let write = PendingWrite::new(cell, quotas, live.clone(), AfterWrite::Answer(None));
        let id = self.open_request(request, RequestState::Write(write), ctx);
        self.write_deadlines.push(ctx.elapsed().saturating_add(TIMEOUT), id, 0);
        for node in down_nodes {
            let is_hinted = self.store_hint(node, key, cell, ctx);
            if is_hinted && level == Level::Any {
                self.count_ack(id, None, ctx);
            }
        }
        self.send_mutations(id, key, cell, &live, ctx);
        self.arm_deadline_timers(ctx);
    }

    /// Sends a write to each local replica, and to one replica per remote datacenter, which forwards it. This
    /// node's own copy is written last.
    fn send_mutations(&mut self, id: u64, key: u64, cell: Cell, live: &[NodeId], ctx: &mut Ctx<'_, Self>) {
        let (me, local_datacenter) = (self.me, self.plan.datacenter(self.me));
        let mutation = |forward: Vec<NodeId>| {
            Cassandra::Row(id, Row::Mutation { key, cell, respond_to: me, forward_to: forward.into() })
        };
        let mut contacted_datacenters: Vec<u16> = Vec::new();
        for node in live.iter().filter(|node| **node != me) {
            let datacenter = self.plan.datacenter(*node);
            if datacenter == local_datacenter {
                self.send(*node, mutation(Vec::new()), ctx);
            } else if !contacted_datacenters.contains(&datacenter) {
                contacted_datacenters.push(datacenter);
                let others =
                    live.iter().filter(|other| *other != node && self.plan.datacenter(**other) == datacenter);
                let others = others.copied().collect();
                self.send(*node, mutation(others), ctx);
            }
        }
        if live.contains(&me) {
            self.send(me, mutation(Vec::new()), ctx);
        }
    }

    /// Counts a replica's acknowledgment, or a stored hint if `from` is `None`.
    pub(super) fn count_ack(&mut self, tag: u64, from: Option<NodeId>, ctx: &mut Ctx<'_, Self>) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let request = in_flight.request;
        let RequestState::Write(write) = &mut in_flight.state else { return };
        let quota =
            write.missing.iter_mut().find(|quota| quota.includes(from.unwrap_or(self.me), &self.plan));
        let tracked = RequestId { key: request.operation.key, id };
        let counts = quota.is_some();
        // A datacenter that has its quorum cannot make up for another one.
        let quota = quota.filter(|quota| quota.required > 0 || write.answered);
        if let Some(from) = from {
            let Some(index) = write.silent.iter().position(|node| *node == from) else { return };
            write.silent.remove(index);
            self.requests.respond(tracked, from, counts);
        }
        if let Some(quota) = quota {
            quota.required = quota.required.saturating_sub(1);
            write.acks += 1;
        }
        let (cell, is_complete) = (write.cell, write.silent.is_empty());
        if write.acks == write.required {
            write.answered = true;
            self.requests.finish(tracked, RequestStatus::Succeeded);
            let AfterWrite::Answer(answer) = write.after_write else { return self.prepare(id, ctx) };
            self.completed =
                Some(CompletedOperation { id, key: request.operation.key, cell: Some(cell), is_write: true });
            request.reply(Answer::Ok(answer), ctx);
        }
        if is_complete {
            self.close(id);
        }
    }

    /// Handles a write timeout: stores hints for the silent replicas, and reports an unknown outcome if the
    /// level was not met.
    pub(super) fn write_timeout(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(in_flight) = self.in_flight.get(&id) else { return };
        let request = in_flight.request;
        let RequestState::Write(write) = in_flight.state.clone() else {
            let key = request.operation.key;
            ctx.notable(|| Text::new("cassandra-lwt-timeout").with("key", names::format_key(key)));
            self.close(id);
            return request.reply(lwt::timeout_answer(request.operation.function), ctx);
        };
        self.close(id);
        let key = request.operation.key;
        let mut is_hinted = false;
        for node in &write.silent {
            if self.store_hint(*node, key, write.cell, ctx) {
                is_hinted = true;
            }
        }
        if write.answered {
            return;
        }
        if self.config.write == Level::Any && is_hinted {
            self.requests.finish(RequestId { key, id }, RequestStatus::Succeeded);
            return request.reply(Answer::Ok(None), ctx);
        }
        self.requests.finish(RequestId { key, id }, RequestStatus::Failed);
        let silent = write.silent.first().copied().unwrap_or(self.me);
        self.recent.held_up =
            Some(HeldUp { client: request.client, number: request.operation.number, replica: silent });
        ctx.notable(|| {
            let text = Text::new("cassandra-write-timeout").with("key", names::format_key(key));
            let text = text.with("silent", silent);
            text.with("acks", write.acks as u64).with("needs", write.required as u64)
        });
        request.reply(Answer::Unknown(Cause::Timeout), ctx);
    }

    /// Rejects a request up front because too few replicas are up.
    pub(super) fn reply_unavailable(
        &mut self,
        request: &Request,
        unavailable: &Unavailable,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let key = request.operation.key;
        self.track_rejection(request, unavailable.total_required, ctx);
        ctx.note(|| {
            let text = Text::new("cassandra-unavailable").with("key", names::format_key(key));
            text.with("up", unavailable.live_count as u64).with("needs", unavailable.block_for as u64)
        });
        request.reply(Answer::Refused(Cause::Unavailable), ctx);
    }

    /// Stores a hint for a replica that missed a write, unless hints are disabled, the node has left, or the
    /// hint window has passed.
    pub(super) fn store_hint(&mut self, node: NodeId, key: u64, cell: Cell, ctx: &mut Ctx<'_, Self>) -> bool {
        let now = ctx.clock();
        let Some(peer) = self.peers.get(&node.0) else { return false };
        let downtime = if peer.alive { 0 } else { ctx.elapsed().saturating_sub(peer.down_since) };
        let oldest = self.store.hints_for(node.0).next().map_or(now, |(_, hint)| hint.created_at);
        let window = self.config.effective_hint_window();
        let is_outside_window = downtime > window || now.saturating_sub(oldest) > window;
        if !self.config.hinted_handoff || peer.state.status == Status::Left || is_outside_window {
            ctx.note(|| {
                Text::new("cassandra-no-hint").with("node", node).with("key", names::format_key(key))
            });
            return false;
        }
        self.last_hint_number += 1;
        let number = u64::from(ctx.incarnation()) << 32 | self.last_hint_number;
        self.apply_change(Change::Hint(node.0, number, Hint { key, cell, created_at: now }), ctx);
        ctx.note(|| Text::new("cassandra-hint").with("node", node).with("key", names::format_key(key)));
        true
    }

    /// Ensures that timers are set for the next write and read deadlines.
    pub(super) fn arm_deadline_timers(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        if let Some(delay) = self.write_deadlines.arm(now) {
            ctx.set_timer(delay, Timer::Writes);
        }
        if let Some(delay) = self.read_deadlines.arm(now) {
            ctx.set_timer(delay, Timer::Reads);
        }
    }
}

/// Formats a cell's value, or "deleted" for a tombstone.
pub(super) fn format_cell(cell: &Cell) -> String {
    cell.live_value().map_or_else(|| "deleted".to_owned(), names::format_value)
}
