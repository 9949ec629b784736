//! A router (mongos). It caches the routing table, and refreshes it when a shard reports that it is stale.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::calls::Calls;
use super::message::{Command, Response, Sharded};
use super::routing_table::RoutingTable;
use super::{Member, Plan, Timer, view};
use netsplit_parts::client::{Answer, ClientMessage, Request, next_number};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The delay before retrying a shard whose primary is unknown.
const RETRY_DELAY: Nanos = 100 * MILLISECOND;

#[derive(Clone, Debug)]
struct PendingRequest {
    request: Request,
    /// When the client's timeout expires (elapsed ns).
    deadline: Nanos,
    /// The member that the request was sent to, or `None` while it waits for the routing table.
    sent_to: Option<NodeId>,
    /// A resend is scheduled, so nothing is in flight.
    paused: bool,
    /// The shard that may have executed this write already.
    in_doubt: Option<u8>,
}

#[derive(Clone, Debug)]
pub struct Router {
    pub(super) plan: Arc<Plan>,
    calls: Calls,
    pub(crate) cached_table: Option<Arc<RoutingTable>>,
    pub(crate) is_refreshing: bool,
    last_number: u64,
    pending: Map<u64, PendingRequest>,
    /// The number of requests that shards rejected with `StaleConfig`.
    pub(crate) stale: u64,
}

impl Router {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let calls = Calls::new(&plan);
        Self {
            plan,
            calls,
            cached_table: None,
            is_refreshing: false,
            last_number: 0,
            pending: Map::new(),
            stale: 0,
        }
    }

    fn refresh(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.is_refreshing {
            self.is_refreshing = true;
            self.calls.call(self.plan.config_set(), Command::FindChunks, ctx);
        }
    }

    /// Sends a request to the shard that owns its key, according to the cached routing table.
    fn route(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(pending) = self.pending.get_mut(&number) else { return };
        pending.paused = false;
        let position = self.plan.position_of(pending.request.operation.key);
        let Some((table, shard)) =
            self.cached_table.as_ref().and_then(|table| Some((table, table.owner(position)?)))
        else {
            pending.sent_to = None;
            return self.refresh(ctx);
        };
        // Session records do not migrate with a range here, so another shard could not tell a duplicate.
        if pending.in_doubt.is_some_and(|first| first != shard) {
            return self.reply(number, Answer::Unknown(Cause::Unavailable), ctx);
        }
        let to = self.calls.primary(shard);
        pending.sent_to = Some(to);
        let mut request = Request { client: ctx.me(), attempt: 0, session: 0, ..pending.request };
        request.operation.number = number;
        ctx.send(to, Envelope::Server(Sharded::RoutedRequest(request, table.shard_version(shard))));
    }

    fn reply(&mut self, number: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        if let Some(PendingRequest { request, in_doubt, .. }) = self.pending.remove(&number) {
            let answer = match answer {
                Answer::Refused(cause) if in_doubt.is_some() => Answer::Unknown(cause),
                answer => answer,
            };
            request.reply(answer, ctx);
        }
    }

    /// Schedules another try of a request whose outcome is unknown.
    fn resend_in_doubt(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(pending) = self.pending.get_mut(&number) else { return };
        if pending.request.operation.function.may_write() {
            pending.in_doubt = pending.in_doubt.or(pending.sent_to.and_then(|node| self.plan.set_of(node)));
        }
        self.resend_later(number, ctx);
    }

    fn resend_later(&mut self, number: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(pending) = self.pending.get_mut(&number)
            && !pending.paused
        {
            pending.paused = true;
            ctx.set_timer(RETRY_DELAY, Timer::Resend(number));
        }
    }

    fn handle_reply(&mut self, from: NodeId, number: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        if answer == Answer::Unknown(Cause::Unavailable) {
            return self.resend_in_doubt(number, ctx);
        }
        let Answer::Redirect(hint) = answer else { return self.reply(number, answer, ctx) };
        if let Some(set) = self.plan.set_of(from) {
            self.calls.switch_primary(set, from, hint, &self.plan);
            self.resend_later(number, ctx);
        }
    }
}

impl Role<Member> for Router {
    fn receive(&mut self, from: NodeId, message: Envelope<Sharded>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => {
                let now = ctx.elapsed();
                self.pending.retain(|_, pending| pending.deadline > now);
                self.last_number = next_number(self.last_number, ctx.incarnation());
                let deadline =
                    if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
                self.pending.insert(
                    self.last_number,
                    PendingRequest { request, deadline, sent_to: None, paused: false, in_doubt: None },
                );
                self.route(self.last_number, ctx);
            }
            Envelope::Client(ClientMessage::Reply(reply)) => {
                self.handle_reply(from, reply.number, reply.answer, ctx)
            }
            Envelope::Server(Sharded::StaleConfig(number)) => {
                self.stale += 1;
                ctx.note(|| Text::new("sharded-stale").with("node", from));
                if let Some(pending) = self.pending.get_mut(&number) {
                    pending.sent_to = None;
                }
                self.refresh(ctx);
            }
            Envelope::Server(Sharded::Hello(set, term)) => self.calls.handle_hello(from, set, term, ctx),
            Envelope::Server(Sharded::Response(number, response)) => {
                let command = self.calls.handle_response(from, number, &response, &self.plan, ctx);
                if let (Some(Command::FindChunks), Response::RoutingTable(table)) = (command, response) {
                    (self.is_refreshing, self.cached_table) = (false, Some(table));
                    let waiting = self
                        .pending
                        .iter()
                        .filter(|(_, pending)| pending.sent_to.is_none())
                        .map(|(number, _)| *number);
                    let waiting: Vec<u64> = waiting.collect();
                    waiting.into_iter().for_each(|number| self.route(number, ctx));
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::RetryCall(number) => self.calls.retry(number, &self.plan, ctx),
            Timer::Resend(number)
                if self.pending.get(&number).is_some_and(|pending| pending.deadline <= ctx.elapsed()) =>
            {
                self.pending.remove(&number);
            }
            Timer::Resend(number) => self.route(number, ctx),
            _ => {}
        }
    }

    /// Resends what was in flight. The shard deduplicates writes, as long as the range has not moved.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.calls.handle_disconnect(peer, &self.plan, ctx);
        let lost =
            self.pending.iter().filter(|(_, pending)| pending.sent_to == Some(peer) && !pending.paused);
        for number in lost.map(|(number, _)| *number).collect::<Vec<_>>() {
            self.resend_in_doubt(number, ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Sharded>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let open = self
            .pending
            .iter()
            .flat_map(|(number, pending)| [*number, pending.sent_to.map_or(0, |node| u64::from(node.0) + 1)]);
        let version = self.cached_table.as_ref().map_or(0, |table| u64::from(table.version().major));
        Digest::new()
            .all(open)
            .add(self.calls.digest())
            .add(version)
            .add(self.stale)
            .add(self.last_number)
            .end()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::router(self, detail)
    }
}
