//! A request router. It takes capacity tokens for each request, and forwards it according to its cached
//! partition map (4.2, 6.6).

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Dynamo, Entry, Rpc};
use super::params::{Layout, Reads};
use super::server::{Member, Timer};
use super::view;
use netsplit_parts::client::{Answer, ClientMessage, Request, next_number};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::paxos::nodes_in;

const COPY: Purpose = Purpose::named("dynamodb.copy");
/// The delay before retrying an unanswered read, or a request that could not be routed.
pub(crate) const RETRY_DELAY: Nanos = 250 * MILLISECOND;
/// The number of redirects after which a request fails.
const MAX_REDIRECTS: u32 = 4;
/// How long a token grant lasts: "in the order of few seconds".
pub(crate) const GRANT_PERIOD: Nanos = 2 * SECOND;

#[derive(Clone, Debug)]
struct PendingRequest {
    request: Request,
    /// When the client times out (ns of elapsed time).
    deadline: Nanos,
    partition: u32,
    /// Whether any replica can serve it.
    is_eventual_read: bool,
    /// The node that it was sent to, or `None` while it waits for the map.
    sent_to: Option<NodeId>,
    tries: u32,
    redirects: u32,
    /// The tokens taken for it, in half units.
    cost: u64,
}

#[derive(Clone, Debug)]
pub struct Router {
    pub(super) layout: Arc<Layout>,
    region: usize,
    /// The cached partition map.
    pub(crate) map: Map<u32, Entry>,
    last_number: u64,
    pending: Map<u64, PendingRequest>,
    /// The remaining tokens as [read, write], in half units.
    pub(crate) tokens: [u64; 2],
    last_grant: [u64; 2],
    used: [u64; 2],
    demand: [u64; 2],
    /// Tokens of refused requests that are still to be deducted from what the router reports as used.
    refunded: [u64; 2],
    /// When it last requested tokens (ns of elapsed time).
    tokens_requested_at: Nanos,
    /// The number of requests throttled because the table had no capacity left.
    pub(crate) throttled: u64,
    /// The number of requests sent to a node that could not serve the partition.
    pub(crate) misrouted: u64,
}

impl Router {
    pub(super) fn new(layout: Arc<Layout>, me: NodeId) -> Self {
        let region = layout.region_of(me) as usize;
        let routers = layout.regions[region].routers.len().max(1) as u64;
        // Start with an equal share, until admission control replies.
        let share = |rate: u64| 2 * rate * (GRANT_PERIOD / SECOND) / routers;
        let tokens = [share(layout.config.read_units), share(layout.config.write_units)];
        Self {
            layout,
            region,
            map: Map::new(),
            last_number: 0,
            pending: Map::new(),
            tokens,
            last_grant: tokens,
            used: [0; 2],
            demand: [0; 2],
            refunded: [0; 2],
            tokens_requested_at: 0,
            throttled: 0,
            misrouted: 0,
        }
    }

    fn send_to_directory(&self, rpc: Rpc, ctx: &mut Ctx<'_, Member>) {
        ctx.send(self.layout.regions[self.region].directory, Envelope::Server(Dynamo::Rpc(rpc)));
    }

    /// Reports its usage and requests tokens for the next period.
    fn request_tokens(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.tokens_requested_at = ctx.elapsed();
        let (mut used, demand) = (std::mem::take(&mut self.used), std::mem::take(&mut self.demand));
        for (used, refunded) in used.iter_mut().zip(&mut self.refunded) {
            (*used, *refunded) = (used.saturating_sub(*refunded), refunded.saturating_sub(*used));
        }
        self.send_to_directory(Rpc::ConsumedCapacity(used, demand), ctx);
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.pending.retain(|_, pending| pending.deadline > now);
        let layout = Arc::clone(&self.layout);
        let (is_write, reads) = (request.operation.function.may_write(), layout.reads(request.client));
        let is_eventual_read = !is_write && reads != Reads::Strong;
        let (kind, cost) = (usize::from(is_write), layout.config.cost(is_write, !is_eventual_read));
        self.demand[kind] += cost;
        if self.tokens[kind] < cost {
            self.throttled += 1;
            ctx.count_for_scene(crate::scene::THROTTLED_REQUESTS);
            ctx.note(|| Text::new(if is_write { "dynamodb-no-writes" } else { "dynamodb-no-reads" }));
            if now >= self.tokens_requested_at + GRANT_PERIOD / 20 {
                self.request_tokens(ctx);
            }
            return request.reply(Answer::Refused(Cause::Overload), ctx);
        }
        self.tokens[kind] -= cost;
        self.used[kind] += cost;
        let partition = match layout.index() {
            Some(index) if !is_write && reads == Reads::Index => index,
            _ => layout.partition(request.operation.key),
        };
        self.last_number = next_number(self.last_number, ctx.incarnation());
        let deadline = if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
        self.pending.insert(
            self.last_number,
            PendingRequest {
                request,
                deadline,
                partition,
                is_eventual_read,
                sent_to: None,
                tries: 0,
                redirects: 0,
                cost,
            },
        );
        // Refresh the entry even on a cache hit, so that the load on MemDS does not depend on the hit rate.
        self.send_to_directory(Rpc::Lookup(partition), ctx);
        self.route(self.last_number, None, ctx);
    }

    /// Forwards a request to `hint`, or to a replica from the map.
    fn route(&mut self, number: u64, hint: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        let Some(pending) = self.pending.get_mut(&number) else { return };
        let Some(entry) = self.map.get(&pending.partition) else {
            pending.sent_to = None;
            return;
        };
        let to = hint.unwrap_or_else(|| {
            let others = nodes_in(entry.copies).filter(|node| Some(*node) != pending.sent_to);
            let count = others.clone().count() as u32;
            if !pending.is_eventual_read || count == 0 {
                return entry.leader;
            }
            let random_draw = ctx.draw(COPY, number << 4 | u64::from(pending.tries & 15));
            others.clone().nth(draw::below(random_draw, count) as usize).unwrap_or(entry.leader)
        });
        // A write that is sent cannot be retried safely, so it is refused while the leader refuses connections.
        if ctx.is_refused_by(to) && pending.request.operation.function.may_write() {
            return self.reply(number, Answer::Refused(Cause::Unavailable), ctx);
        }
        (pending.sent_to, pending.tries) = (Some(to), pending.tries + 1);
        let mut request = Request { client: ctx.me(), attempt: 0, session: 0, ..pending.request };
        request.operation.number = number;
        let routed = Rpc::RoutedRequest(request, pending.partition, !pending.is_eventual_read);
        if !request.operation.function.may_write() {
            ctx.set_timer(RETRY_DELAY, Timer::Retry(number, pending.tries));
        }
        ctx.send(to, Envelope::Server(Dynamo::Rpc(routed)));
    }

    fn reply(&mut self, number: u64, response: Answer, ctx: &mut Ctx<'_, Member>) {
        if let Some(pending) = self.pending.remove(&number) {
            // The table's limit counts consumed capacity, and a refused request consumes none.
            if matches!(response, Answer::Refused(_)) {
                let kind = usize::from(pending.request.operation.function.may_write());
                self.tokens[kind] += pending.cost;
                self.refunded[kind] += pending.cost;
            }
            pending.request.reply(response, ctx);
        }
    }

    /// Handles a redirect from a node that does not serve the partition.
    fn handle_redirect(
        &mut self,
        from: NodeId,
        number: u64,
        hint: Option<NodeId>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        self.misrouted += 1;
        let (layout, now) = (Arc::clone(&self.layout), ctx.elapsed());
        let Some(pending) = self.pending.get_mut(&number).filter(|pending| pending.sent_to == Some(from))
        else {
            return;
        };
        pending.redirects += 1;
        let (partition, redirects) = (pending.partition, pending.redirects);
        ctx.note(|| {
            Text::new("dynamodb-old-map").with("partition", layout.name(partition)).with("node", from)
        });
        if redirects >= MAX_REDIRECTS || pending.deadline <= now {
            return self.reply(number, Answer::Refused(Cause::Unavailable), ctx);
        }
        if hint.is_some() {
            return self.route(number, hint, ctx);
        }
        // Retry once MemDS has replied.
        pending.sent_to = None;
        self.send_to_directory(Rpc::Lookup(partition), ctx);
    }

    fn handle_map_entry(&mut self, partition: u32, entry: Option<Entry>, ctx: &mut Ctx<'_, Member>) {
        if let Some(entry) = entry
            && self.map.get(&partition).is_none_or(|cached| cached.version <= entry.version)
        {
            self.map.insert(partition, entry);
        }
        let unrouted = self
            .pending
            .iter()
            .filter(|(_, pending)| pending.partition == partition && pending.sent_to.is_none());
        let waiting: Vec<(u64, u32)> = unrouted.map(|(number, pending)| (*number, pending.tries)).collect();
        for (number, tries) in waiting {
            if entry.is_some() {
                self.route(number, None, ctx);
            } else {
                ctx.set_timer(RETRY_DELAY, Timer::Retry(number, tries));
            }
        }
    }
}

impl Role<Member> for Router {
    fn start(&mut self, _: &super::server::Disk, ctx: &mut Ctx<'_, Member>) {
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("dynamodb-router-restarts"));
        }
        ctx.set_timer(GRANT_PERIOD, Timer::Tick);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(reply)) => self.reply(reply.number, reply.answer, ctx),
            Envelope::Server(Dynamo::Rpc(Rpc::Elsewhere(number, hint))) => {
                self.handle_redirect(from, number, hint, ctx);
            }
            Envelope::Server(Dynamo::Rpc(Rpc::LookupResponse(partition, entry))) => {
                self.handle_map_entry(partition, entry, ctx)
            }
            Envelope::Server(Dynamo::Rpc(Rpc::Tokens(tokens))) => {
                (self.tokens, self.last_grant) = (tokens, tokens);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Tick => {
                // If admission control does not reply, reuse the last grant.
                self.tokens = self.last_grant;
                self.request_tokens(ctx);
                ctx.set_timer(GRANT_PERIOD, Timer::Tick);
            }
            Timer::Retry(number, tries) => {
                let now = ctx.elapsed();
                let Some(pending) = self
                    .pending
                    .get(&number)
                    .filter(|pending| pending.tries == tries && pending.deadline > now)
                else {
                    return;
                };
                self.send_to_directory(Rpc::Lookup(pending.partition), ctx);
                self.route(number, None, ctx);
            }
            Timer::Paxos(..) | Timer::PreviousLeaseExpired(_) => {}
        }
    }

    /// Fails the writes on a lost connection with an unknown outcome. Reads are retried by their timers.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        let lost = self.pending.iter().filter(|(_, pending)| pending.sent_to == Some(peer));
        let writes = lost.filter(|(_, pending)| pending.request.operation.function.may_write());
        let writes: Vec<u64> = writes.map(|(number, _)| *number).collect();
        for number in writes {
            self.reply(number, Answer::Unknown(Cause::Unavailable), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        self.layout.config.service
    }

    fn digest(&self) -> u64 {
        let requests = self.pending.iter().flat_map(|(number, pending)| {
            [*number, pending.sent_to.map_or(0, |node| u64::from(node.0) + 1), u64::from(pending.tries)]
        });
        let map = self.map.iter().flat_map(|(partition, entry)| [u64::from(*partition), entry.version.0]);
        Digest::new().all(requests).all(map).all(self.tokens).add(self.last_number).add(self.throttled).end()
    }

    fn heap_bytes(&self) -> usize {
        256 * self.pending.len() + 64 * self.map.len() + 256
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::router(self, detail)
    }
}
