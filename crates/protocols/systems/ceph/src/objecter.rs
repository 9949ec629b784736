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
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// An operation that is waiting for a reply.
#[derive(Clone, Debug)]
pub struct Open {
    request: Request,
    /// The time at which the client gives up.
    until: Nanos,
    /// The OSD that it was sent to, or `None` while the PG has no primary or a full pool blocks the write.
    pub target: Option<u32>,
    sent: Nanos,
    /// Whether it has been sent before.
    again: bool,
}

/// The librados library inside a client.
#[derive(Clone, Debug)]
pub struct Objecter {
    pub(super) plan: Arc<Plan>,
    /// The maps that it knows.
    pub maps: Option<Maps>,
    /// The pending operations, by number.
    pub open: Map<u64, Open>,
}

impl Objecter {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self { plan, maps: None, open: Map::new() }
    }

    /// Subscribes to the next map, or to all future maps while the pool is full.
    fn subscribe(&self, ctx: &mut Ctx<'_, Member>) {
        let map = self.maps.as_ref().map(Maps::last);
        let next = map.map_or(0, |map| map.epoch + 1);
        let always = map.is_some_and(|map| map.full);
        ctx.send(self.plan.monitor, Envelope::Server(Ceph::Subscribe(next, always)));
    }

    fn begin(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let asked = request.operation;
        if !matches!(asked.function, Function::Read | Function::Write) {
            return reply(&request, Answer::Refused(Cause::Error), ctx);
        }
        let now = ctx.elapsed();
        self.open.retain(|_, open| open.until > now);
        let until = if request.patience == 0 { Nanos::MAX } else { now.saturating_add(request.patience) };
        let open = Open { request, until, target: None, sent: 0, again: request.attempt > 0 };
        self.open.insert(asked.number, open);
        self.send(asked.number, ctx);
    }

    /// Sends an operation to the primary of its object's group.
    fn send(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let (Some(open), Some(maps)) = (self.open.get_mut(&number), &self.maps) else { return };
        let (asked, map) = (open.request.operation, maps.last());
        let value = (asked.function == Function::Write).then_some(asked.value);
        let waits = map.full && value.is_some();
        open.target = map.acting(self.plan.group(asked.key)).first().copied().filter(|_| !waits);
        let Some(target) = open.target else { return self.subscribe(ctx) };
        open.sent = ctx.elapsed();
        let op = Op { number, epoch: map.epoch, key: asked.key, value, again: open.again };
        open.again = true;
        ctx.send(NodeId(target), Envelope::Server(Ceph::Op(op)));
    }

    /// Applies a newer map, and resends the operations that were blocked or whose primary has changed.
    fn learn(&mut self, maps: Maps, ctx: &mut Ctx<'_, Member>) {
        if self.maps.as_ref().is_some_and(|known| known.epoch() >= maps.epoch()) {
            return;
        }
        let fuller = self.maps.as_ref().is_some_and(|known| known.last().full != maps.last().full);
        let now = ctx.elapsed();
        self.open.retain(|_, open| open.until > now);
        let map = maps.last();
        let moved = |open: &Open| {
            let asked = open.request.operation;
            let target = map.acting(self.plan.group(asked.key)).first().copied();
            open.target.is_none() || open.target != target || fuller && asked.function == Function::Write
        };
        let moved: Vec<u64> =
            self.open.iter().filter(|(_, open)| moved(open)).map(|(number, _)| *number).collect();
        self.maps = Some(maps);
        moved.into_iter().for_each(|number| self.send(number, ctx));
    }
}

fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Member>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

/// Redirects a request that was sent directly to an OSD to the client's own library.
pub(super) fn by_itself(request: &Request, ctx: &mut Ctx<'_, Member>) {
    reply(request, Answer::Redirect(Some(request.client)), ctx);
}

impl Role<Member> for Objecter {
    fn start(&mut self, _: &super::Disk, ctx: &mut Ctx<'_, Member>) {
        self.subscribe(ctx);
        ctx.set_timer(self.plan.config.slow_tick(), Timer::Slow);
    }

    fn receive(&mut self, _: NodeId, message: Envelope<Ceph>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Server(Ceph::Map(maps)) => self.learn(maps, ctx),
            Envelope::Server(Ceph::Answer(number, value)) => {
                if let Some(open) = self.open.remove(&number) {
                    reply(&open.request, Answer::Ok(value), ctx);
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.open.retain(|_, open| open.until > now);
        match timer {
            Timer::Slow => {
                // An OSD that has not replied for 10 s may no longer be the primary.
                let late =
                    |open: &Open| open.target.is_none() || now - open.sent >= self.plan.config.patience();
                if self.maps.is_none() || self.open.values().any(late) {
                    self.subscribe(ctx);
                }
                ctx.set_timer(self.plan.config.slow_tick(), Timer::Slow);
            }
            Timer::Again(osd) => {
                let lost = self.open.iter().filter(|(_, open)| open.target == Some(osd));
                let lost: Vec<u64> = lost.map(|(number, _)| *number).collect();
                lost.into_iter().for_each(|number| self.send(number, ctx));
            }
            _ => {}
        }
    }

    /// Asks for a newer map after losing the connection to an OSD, and reconnects after `ms_initial_backoff`.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if peer != self.plan.monitor && self.open.values().any(|open| open.target == Some(peer.0)) {
            self.subscribe(ctx);
            ctx.set_timer(200 * MILLISECOND, Timer::Again(peer.0));
        }
    }

    fn digest(&self) -> u64 {
        let open =
            self.open.iter().flat_map(|(number, open)| [*number, u64::from(open.target.unwrap_or(u32::MAX))]);
        Digest::new().all(open).add(self.maps.as_ref().map_or(0, |maps| u64::from(maps.epoch()))).end()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        view::objecter(self, detail, &mut view);
        view
    }
}
