//! The client library (`Objecter` in librados). It computes each object's primary from its own copy of the
//! OSD map, without a lookup service.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Body, Detail, NodeView};

use super::map::Maps;
use super::message::{Ceph, Op};
use super::{Member, Plan, Timer, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// An operation that is waiting for a reply.
#[derive(Clone, Debug)]
pub(crate) struct PendingOp {
    request: Request,
    /// The time at which the client gives up.
    deadline: Nanos,
    /// The OSD that it was sent to, or `None` while the PG has no primary or a full pool blocks the write.
    pub target: Option<u32>,
    sent_at: Nanos,
    /// Whether it has been sent before.
    is_retry: bool,
}

/// The librados library inside a client.
#[derive(Clone, Debug)]
pub struct Objecter {
    pub(super) plan: Arc<Plan>,
    pub(crate) maps: Option<Maps>,
    /// The pending operations, by number.
    pub(crate) pending: Map<u64, PendingOp>,
}

impl Objecter {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self { plan, maps: None, pending: Map::new() }
    }

    /// Subscribes to the next map, or to all future maps while the pool is full.
    fn subscribe(&self, ctx: &mut Ctx<'_, Member>) {
        let map = self.maps.as_ref().map(Maps::last);
        let next = map.map_or(0, |map| map.epoch + 1);
        let is_continuous = map.is_some_and(|map| map.full);
        ctx.send(self.plan.monitor, Envelope::Server(Ceph::Subscribe(next, is_continuous)));
    }

    fn submit(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let operation = request.operation;
        if !matches!(operation.function, Function::Read | Function::Write) {
            return request.reply(Answer::Refused(Cause::Error), ctx);
        }
        let now = ctx.elapsed();
        self.pending.retain(|_, pending| pending.deadline > now);
        let deadline = if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
        let pending =
            PendingOp { request, deadline, target: None, sent_at: 0, is_retry: request.attempt > 0 };
        self.pending.insert(operation.number, pending);
        self.send_op(operation.number, ctx);
    }

    /// Sends an operation to the primary of its object's group.
    fn send_op(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let (Some(pending), Some(maps)) = (self.pending.get_mut(&number), &self.maps) else { return };
        let (operation, map) = (pending.request.operation, maps.last());
        let value = (operation.function == Function::Write).then_some(operation.value);
        let is_paused = map.full && value.is_some();
        let primary = map.acting(self.plan.group(operation.key)).first().copied();
        pending.target = if is_paused { None } else { primary };
        let Some(target) = pending.target else { return self.subscribe(ctx) };
        pending.sent_at = ctx.elapsed();
        let op = Op { number, epoch: map.epoch, key: operation.key, value, is_retry: pending.is_retry };
        pending.is_retry = true;
        ctx.send(NodeId(target), Envelope::Server(Ceph::Op(op)));
    }

    /// Applies a newer map, and resends the operations that were blocked or whose primary has changed.
    fn handle_osd_map(&mut self, maps: Maps, ctx: &mut Ctx<'_, Member>) {
        if self.maps.as_ref().is_some_and(|current| current.epoch() >= maps.epoch()) {
            return;
        }
        let full_flag_changed =
            self.maps.as_ref().is_some_and(|current| current.last().full != maps.last().full);
        let now = ctx.elapsed();
        self.pending.retain(|_, pending| pending.deadline > now);
        let map = maps.last();
        let needs_resend = |pending: &PendingOp| {
            let operation = pending.request.operation;
            let target = map.acting(self.plan.group(operation.key)).first().copied();
            pending.target.is_none()
                || pending.target != target
                || full_flag_changed && operation.function == Function::Write
        };
        let to_resend: Vec<u64> = self
            .pending
            .iter()
            .filter(|(_, pending)| needs_resend(pending))
            .map(|(number, _)| *number)
            .collect();
        self.maps = Some(maps);
        to_resend.into_iter().for_each(|number| self.send_op(number, ctx));
    }
}

/// Redirects a request that was sent directly to an OSD to the client's own library.
pub(super) fn redirect_to_library(request: &Request, ctx: &mut Ctx<'_, Member>) {
    request.reply(Answer::Redirect(Some(request.client)), ctx);
}

impl Role<Member> for Objecter {
    fn start(&mut self, _: &super::Disk, ctx: &mut Ctx<'_, Member>) {
        self.subscribe(ctx);
        ctx.set_timer(self.plan.config.monitor_tick_interval(), Timer::SlowTick);
    }

    fn receive(&mut self, _: NodeId, message: Envelope<Ceph>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.submit(request, ctx),
            Envelope::Server(Ceph::Map(maps)) => self.handle_osd_map(maps, ctx),
            Envelope::Server(Ceph::OpReply(number, value)) => {
                if let Some(pending) = self.pending.remove(&number) {
                    pending.request.reply(Answer::Ok(value), ctx);
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.pending.retain(|_, pending| pending.deadline > now);
        match timer {
            Timer::SlowTick => {
                // An OSD that has not replied for 10 s may no longer be the primary.
                let is_laggy = |pending: &PendingOp| {
                    pending.target.is_none() || now - pending.sent_at >= self.plan.config.resend_interval()
                };
                if self.maps.is_none() || self.pending.values().any(is_laggy) {
                    self.subscribe(ctx);
                }
                ctx.set_timer(self.plan.config.monitor_tick_interval(), Timer::SlowTick);
            }
            Timer::Reconnect(osd) => {
                let lost = self.pending.iter().filter(|(_, pending)| pending.target == Some(osd));
                let lost: Vec<u64> = lost.map(|(number, _)| *number).collect();
                lost.into_iter().for_each(|number| self.send_op(number, ctx));
            }
            _ => {}
        }
    }

    /// Asks for a newer map after losing the connection to an OSD, and reconnects after `ms_initial_backoff`.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if peer != self.plan.monitor && self.pending.values().any(|pending| pending.target == Some(peer.0)) {
            self.subscribe(ctx);
            ctx.set_timer(200 * MILLISECOND, Timer::Reconnect(peer.0));
        }
    }

    fn digest(&self) -> u64 {
        let pending = self
            .pending
            .iter()
            .flat_map(|(number, pending)| [*number, u64::from(pending.target.unwrap_or(u32::MAX))]);
        Digest::new().all(pending).add(self.maps.as_ref().map_or(0, |maps| u64::from(maps.epoch()))).end()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        view::add_objecter_items(self, detail, &mut view);
        view
    }
}
