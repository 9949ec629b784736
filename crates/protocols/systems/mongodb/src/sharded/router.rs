//! A router (mongos). It caches the routing table, and refreshes it when a shard reports that it is stale.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::calls::Calls;
use super::chart::Chart;
use super::message::{Ask, Sharded, Told};
use super::{Member, Plan, Timer, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request, next_number};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The delay before retrying a shard whose primary is unknown.
const PAUSE: Nanos = 100 * MILLISECOND;

#[derive(Clone, Debug)]
struct Op {
    request: Request,
    /// When the client's timeout expires (elapsed ns).
    until: Nanos,
    /// The member that the request was sent to, or `None` while it waits for the routing table.
    asked: Option<NodeId>,
    /// A resend is scheduled, so nothing is in flight.
    paused: bool,
    /// The shard that may have executed this write already.
    in_doubt: Option<u8>,
}

/// A router.
#[derive(Clone, Debug)]
pub struct Router {
    pub(super) plan: Arc<Plan>,
    calls: Calls,
    /// The cached routing table.
    pub chart: Option<Arc<Chart>>,
    asks: bool,
    next: u64,
    open: Map<u64, Op>,
    /// The number of requests that shards rejected with `StaleConfig`.
    pub stale: u64,
}

impl Router {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let calls = Calls::new(&plan);
        Self { plan, calls, chart: None, asks: false, next: 0, open: Map::new(), stale: 0 }
    }

    fn refresh(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !std::mem::replace(&mut self.asks, true) {
            self.calls.ask(self.plan.configs(), Ask::Refresh, ctx);
        }
    }

    /// Sends a request to the shard that owns its key, according to the cached routing table.
    fn route(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.open.get_mut(&number) else { return };
        op.paused = false;
        let place = self.plan.place(op.request.operation.key);
        let Some((chart, shard)) = self.chart.as_ref().and_then(|chart| Some((chart, chart.owner(place)?)))
        else {
            op.asked = None;
            return self.refresh(ctx);
        };
        // Session records do not migrate with a range here, so another shard could not tell a duplicate.
        if op.in_doubt.is_some_and(|first| first != shard) {
            return self.reply(number, Answer::Unsure(Cause::Unavailable), ctx);
        }
        let to = self.calls.primary(shard);
        op.asked = Some(to);
        let mut request = Request { client: ctx.me(), attempt: 0, session: 0, ..op.request };
        request.operation.number = number;
        ctx.send(to, Envelope::Server(Sharded::Routed(request, chart.of(shard))));
    }

    fn reply(&mut self, number: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        if let Some(Op { request, in_doubt, .. }) = self.open.remove(&number) {
            let answer = match answer {
                Answer::Refused(cause) if in_doubt.is_some() => Answer::Unsure(cause),
                answer => answer,
            };
            let reply =
                Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
            ctx.send(request.client, ClientMessage::Reply(reply).into());
        }
    }

    /// Schedules another try of a request whose outcome is unknown.
    fn resend_in_doubt(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.open.get_mut(&number) else { return };
        if op.request.operation.function.may_write() {
            op.in_doubt = op.in_doubt.or(op.asked.and_then(|node| self.plan.set_of(node)));
        }
        self.resend_later(number, ctx);
    }

    fn resend_later(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        if self.open.get_mut(&number).is_some_and(|op| !std::mem::replace(&mut op.paused, true)) {
            ctx.set_timer(PAUSE, Timer::Resend(number));
        }
    }

    fn answered(&mut self, from: NodeId, number: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        if answer == Answer::Unsure(Cause::Unavailable) {
            return self.resend_in_doubt(number, ctx);
        }
        let Answer::Redirect(hint) = answer else { return self.reply(number, answer, ctx) };
        if let Some(set) = self.plan.set_of(from) {
            self.calls.elsewhere(set, from, hint, &self.plan);
            self.resend_later(number, ctx);
        }
    }
}

impl Role<Member> for Router {
    fn receive(&mut self, from: NodeId, message: Envelope<Sharded>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => {
                let now = ctx.elapsed();
                self.open.retain(|_, op| op.until > now);
                self.next = next_number(self.next, ctx.incarnation());
                let until =
                    if request.patience == 0 { Nanos::MAX } else { now.saturating_add(request.patience) };
                self.open
                    .insert(self.next, Op { request, until, asked: None, paused: false, in_doubt: None });
                self.route(self.next, ctx);
            }
            Envelope::Client(ClientMessage::Reply(reply)) => {
                self.answered(from, reply.number, reply.answer, ctx)
            }
            Envelope::Server(Sharded::Stale(number)) => {
                self.stale += 1;
                ctx.note(|| Text::new("sharded-stale").with("node", from));
                if let Some(op) = self.open.get_mut(&number) {
                    op.asked = None;
                }
                self.refresh(ctx);
            }
            Envelope::Server(Sharded::Hello(set, term)) => self.calls.hello(from, set, term, ctx),
            Envelope::Server(Sharded::Told(number, told)) => {
                let ask = self.calls.told(from, number, &told, &self.plan, ctx);
                if let (Some(Ask::Refresh), Told::Chart(chart)) = (ask, told) {
                    (self.asks, self.chart) = (false, Some(chart));
                    let waiting =
                        self.open.iter().filter(|(_, op)| op.asked.is_none()).map(|(number, _)| *number);
                    let waiting: Vec<u64> = waiting.collect();
                    waiting.into_iter().for_each(|number| self.route(number, ctx));
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Again(number) => self.calls.again(number, &self.plan, ctx),
            Timer::Resend(number) if self.open.get(&number).is_some_and(|op| op.until <= ctx.elapsed()) => {
                self.open.remove(&number);
            }
            Timer::Resend(number) => self.route(number, ctx),
            _ => {}
        }
    }

    /// Resends what was in flight. The shard deduplicates writes, as long as the range has not moved.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.calls.lost(peer, &self.plan, ctx);
        let lost = self.open.iter().filter(|(_, op)| op.asked == Some(peer) && !op.paused);
        for number in lost.map(|(number, _)| *number).collect::<Vec<_>>() {
            self.resend_in_doubt(number, ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Sharded>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let open = self
            .open
            .iter()
            .flat_map(|(number, op)| [*number, op.asked.map_or(0, |node| u64::from(node.0) + 1)]);
        let version = self.chart.as_ref().map_or(0, |chart| u64::from(chart.version().major));
        Digest::new().all(open).add(self.calls.digest()).add(version).add(self.stale).add(self.next).end()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::router(self, detail)
    }
}
