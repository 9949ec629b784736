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

use super::message::{Dynamo, Entry, Talk};
use super::params::{Plan, Reads};
use super::server::{Member, Timer};
use super::view;
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request, next_number};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::paxos::nodes_in;

const COPY: Purpose = Purpose::named("dynamodb.copy");
/// The delay before retrying an unanswered read, or a request that could not be routed (ns).
const AGAIN: Nanos = 250 * MILLISECOND;
/// The number of redirects after which a request fails.
const MISSES: u32 = 4;
/// How long a token grant lasts (ns): "in the order of few seconds".
pub const PERIOD: Nanos = 2 * SECOND;

#[derive(Clone, Debug)]
struct Op {
    request: Request,
    /// When the client times out (ns of elapsed time).
    until: Nanos,
    group: u32,
    /// Whether any replica can serve it.
    anywhere: bool,
    /// The node that it was sent to, or `None` while it waits for the map.
    asked: Option<NodeId>,
    tries: u32,
    misses: u32,
    /// The tokens taken for it, in half units.
    cost: u64,
}

/// A request router.
#[derive(Clone, Debug)]
pub struct Router {
    pub(super) plan: Arc<Plan>,
    region: usize,
    /// The cached partition map.
    pub map: Map<u32, Entry>,
    next: u64,
    open: Map<u64, Op>,
    /// The remaining tokens as [read, write], in half units.
    pub tokens: [u64; 2],
    given: [u64; 2],
    used: [u64; 2],
    wanted: [u64; 2],
    /// Tokens of refused requests that are still to be deducted from what the router reports as used.
    refunded: [u64; 2],
    /// When it last requested tokens (ns of elapsed time).
    asked: Nanos,
    /// The number of requests throttled because the table had no capacity left.
    pub throttled: u64,
    /// The number of requests sent to a node that could not serve the partition.
    pub astray: u64,
}

impl Router {
    pub(super) fn new(plan: Arc<Plan>, me: NodeId) -> Self {
        let region = plan.region_of(me) as usize;
        let routers = plan.regions[region].routers.len().max(1) as u64;
        // Start with an equal share, until admission control replies.
        let share = |rate: u64| 2 * rate * (PERIOD / SECOND) / routers;
        let tokens = [share(plan.config.read_units), share(plan.config.write_units)];
        Self {
            plan,
            region,
            map: Map::new(),
            next: 0,
            open: Map::new(),
            tokens,
            given: tokens,
            used: [0; 2],
            wanted: [0; 2],
            refunded: [0; 2],
            asked: 0,
            throttled: 0,
            astray: 0,
        }
    }

    fn say(&self, talk: Talk, ctx: &mut Ctx<'_, Member>) {
        ctx.send(self.plan.regions[self.region].directory, Envelope::Server(Dynamo::Talk(talk)));
    }

    /// Reports its usage and requests tokens for the next period.
    fn ask(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.asked = ctx.elapsed();
        let (mut used, wanted) = (std::mem::take(&mut self.used), std::mem::take(&mut self.wanted));
        for (used, refunded) in used.iter_mut().zip(&mut self.refunded) {
            (*used, *refunded) = (used.saturating_sub(*refunded), refunded.saturating_sub(*used));
        }
        self.say(Talk::Consumed(used, wanted), ctx);
    }

    fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.open.retain(|_, op| op.until > now);
        let plan = Arc::clone(&self.plan);
        let (changes, reads) = (request.operation.function.may_write(), plan.reads(request.client));
        let anywhere = !changes && reads != Reads::Strong;
        let (kind, cost) = (usize::from(changes), plan.config.cost(changes, !anywhere));
        self.wanted[kind] += cost;
        if self.tokens[kind] < cost {
            self.throttled += 1;
            ctx.note(|| Text::new(if changes { "dynamodb-no-writes" } else { "dynamodb-no-reads" }));
            if now >= self.asked + PERIOD / 20 {
                self.ask(ctx);
            }
            return answer(&request, Answer::Refused(Cause::Overload), ctx);
        }
        self.tokens[kind] -= cost;
        self.used[kind] += cost;
        let group = match plan.index() {
            Some(index) if !changes && reads == Reads::Index => index,
            _ => plan.partition(request.operation.key),
        };
        self.next = next_number(self.next, ctx.incarnation());
        let until = if request.patience == 0 { Nanos::MAX } else { now.saturating_add(request.patience) };
        self.open.insert(
            self.next,
            Op { request, until, group, anywhere, asked: None, tries: 0, misses: 0, cost },
        );
        // Refresh the entry even on a cache hit, so that the load on MemDS does not depend on the hit rate.
        self.say(Talk::Lookup(group), ctx);
        self.route(self.next, None, ctx);
    }

    /// Forwards a request to `hint`, or to a replica from the map.
    fn route(&mut self, number: u64, hint: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.open.get_mut(&number) else { return };
        let Some(entry) = self.map.get(&op.group) else {
            op.asked = None;
            return;
        };
        let to = hint.unwrap_or_else(|| {
            let others = nodes_in(entry.copies).filter(|node| Some(*node) != op.asked);
            let count = others.clone().count() as u32;
            if !op.anywhere || count == 0 {
                return entry.leader;
            }
            let word = ctx.draw(COPY, number << 4 | u64::from(op.tries & 15));
            others.clone().nth(draw::below(word, count) as usize).unwrap_or(entry.leader)
        });
        // A write that is sent cannot be retried safely, so it is refused while the leader refuses connections.
        if ctx.is_refused_by(to) && op.request.operation.function.may_write() {
            return self.reply(number, Answer::Refused(Cause::Unavailable), ctx);
        }
        (op.asked, op.tries) = (Some(to), op.tries + 1);
        let mut request = Request { client: ctx.me(), attempt: 0, session: 0, ..op.request };
        request.operation.number = number;
        let routed = Talk::Routed(request, op.group, !op.anywhere);
        if !request.operation.function.may_write() {
            ctx.set_timer(AGAIN, Timer::Again(number, op.tries));
        }
        ctx.send(to, Envelope::Server(Dynamo::Talk(routed)));
    }

    fn reply(&mut self, number: u64, given: Answer, ctx: &mut Ctx<'_, Member>) {
        if let Some(op) = self.open.remove(&number) {
            // The table's limit counts consumed capacity, and a refused request consumes none.
            if matches!(given, Answer::Refused(_)) {
                let kind = usize::from(op.request.operation.function.may_write());
                self.tokens[kind] += op.cost;
                self.refunded[kind] += op.cost;
            }
            answer(&op.request, given, ctx);
        }
    }

    /// Handles a redirect from a node that does not serve the partition.
    fn elsewhere(&mut self, from: NodeId, number: u64, hint: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        self.astray += 1;
        let (plan, now) = (Arc::clone(&self.plan), ctx.elapsed());
        let Some(op) = self.open.get_mut(&number).filter(|op| op.asked == Some(from)) else { return };
        op.misses += 1;
        let (group, misses) = (op.group, op.misses);
        ctx.note(|| Text::new("dynamodb-old-map").with("partition", plan.name(group)).with("node", from));
        if misses >= MISSES || op.until <= now {
            return self.reply(number, Answer::Refused(Cause::Unavailable), ctx);
        }
        if hint.is_some() {
            return self.route(number, hint, ctx);
        }
        // Retry once MemDS has replied.
        op.asked = None;
        self.say(Talk::Lookup(group), ctx);
    }

    fn found(&mut self, group: u32, entry: Option<Entry>, ctx: &mut Ctx<'_, Member>) {
        if let Some(entry) = entry
            && self.map.get(&group).is_none_or(|known| known.version <= entry.version)
        {
            self.map.insert(group, entry);
        }
        let waits = self.open.iter().filter(|(_, op)| op.group == group && op.asked.is_none());
        let waiting: Vec<(u64, u32)> = waits.map(|(number, op)| (*number, op.tries)).collect();
        for (number, tries) in waiting {
            if entry.is_some() {
                self.route(number, None, ctx);
            } else {
                ctx.set_timer(AGAIN, Timer::Again(number, tries));
            }
        }
    }
}

fn answer(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Member>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Role<Member> for Router {
    fn start(&mut self, _: &super::server::Disk, ctx: &mut Ctx<'_, Member>) {
        ctx.set_timer(PERIOD, Timer::Tick);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(reply)) => self.reply(reply.number, reply.answer, ctx),
            Envelope::Server(Dynamo::Talk(Talk::Elsewhere(number, hint))) => {
                self.elsewhere(from, number, hint, ctx);
            }
            Envelope::Server(Dynamo::Talk(Talk::Found(group, entry))) => self.found(group, entry, ctx),
            Envelope::Server(Dynamo::Talk(Talk::Tokens(tokens))) => {
                (self.tokens, self.given) = (tokens, tokens);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Tick => {
                // If admission control does not reply, reuse the last grant.
                self.tokens = self.given;
                self.ask(ctx);
                ctx.set_timer(PERIOD, Timer::Tick);
            }
            Timer::Again(number, tries) => {
                let now = ctx.elapsed();
                let Some(op) = self.open.get(&number).filter(|op| op.tries == tries && op.until > now) else {
                    return;
                };
                self.say(Talk::Lookup(op.group), ctx);
                self.route(number, None, ctx);
            }
            Timer::Paxos(..) | Timer::Alarm(_) => {}
        }
    }

    /// Fails the writes on a lost connection with an unknown outcome. Reads are retried by their timers.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        let lost = self.open.iter().filter(|(_, op)| op.asked == Some(peer));
        let writes = lost.filter(|(_, op)| op.request.operation.function.may_write());
        let writes: Vec<u64> = writes.map(|(number, _)| *number).collect();
        for number in writes {
            self.reply(number, Answer::Unsure(Cause::Unavailable), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let open = self.open.iter().flat_map(|(number, op)| {
            [*number, op.asked.map_or(0, |node| u64::from(node.0) + 1), u64::from(op.tries)]
        });
        let map = self.map.iter().flat_map(|(group, entry)| [u64::from(*group), entry.version.0]);
        Digest::new().all(open).all(map).all(self.tokens).add(self.next).add(self.throttled).end()
    }

    fn heap(&self) -> usize {
        256 * self.open.len() + 64 * self.map.len() + 256
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::router(self, detail)
    }
}
