//! A worker, which serves clients while it holds the lease.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, TimerId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MICROSECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Disk, Document, Lease, Order, Token};
use super::node::{Node, Timer};
use super::{Clock, Config, Guard, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// An outstanding request to the lock service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Asking {
    order: Order,
    /// Its clock when it first sent the request. The lease runs from then.
    since: Nanos,
}

/// A worker.
#[derive(Clone, Debug)]
pub struct Worker {
    pub(super) config: Arc<Config>,
    locks: Arc<[NodeId]>,
    store: NodeId,
    orders: Order,
    lock: usize,
    asking: Option<Asking>,
    /// Its token, while it believes that it holds the lease.
    pub token: Option<Token>,
    /// When the lease expires, by its own clock.
    pub(super) until: Nanos,
    pub(super) began: Nanos,
    timer: Option<TimerId>,
    loading: Option<Order>,
    document: Option<Document>,
    /// Writes sent under this token.
    count: u64,
    /// The last known lease holder.
    pub(super) holder: Option<NodeId>,
    /// Client requests that wait for the store, by request id.
    open: Map<Order, Request>,
    /// Writes in progress, each with the token under which it began.
    pub(super) jobs: Map<Order, (Request, Token)>,
    /// The number of its requests that the store rejected since it started.
    pub rejected: u64,
    /// The token that it last gave up, and when (ns of elapsed time).
    pub(super) given_up: DisplayOnly<Option<(Token, Nanos)>>,
}

impl Worker {
    pub(super) fn new(config: Arc<Config>, locks: Arc<[NodeId]>, store: NodeId) -> Self {
        Self {
            config,
            locks,
            store,
            orders: 0,
            lock: 0,
            asking: None,
            token: None,
            until: 0,
            began: 0,
            timer: None,
            loading: None,
            document: None,
            count: 0,
            holder: None,
            open: Map::new(),
            jobs: Map::new(),
            rejected: 0,
            given_up: DisplayOnly(None),
        }
    }

    /// The clock by which it measures its lease.
    fn now(&self, ctx: &Ctx<'_, Node>) -> Nanos {
        if self.config.clock == Clock::Wall { ctx.clock() } else { ctx.elapsed() }
    }

    fn order(&mut self) -> Order {
        self.orders += 1;
        self.orders
    }

    // ---- the lease ----

    /// Asks the lock service to grant or renew the lease. A retry reuses the request id.
    fn ask(&mut self, ctx: &mut Ctx<'_, Node>) {
        let asking = match self.asking {
            Some(asking) => asking,
            None => Asking { order: self.order(), since: self.now(ctx) },
        };
        self.asking = Some(asking);
        let message = match self.token {
            Some(token) => Lease::Renew(asking.order, token),
            None => Lease::Acquire(asking.order),
        };
        ctx.send(self.locks[self.lock], Envelope::Server(message));
    }

    /// Handles the poll timer.
    fn poll(&mut self, ctx: &mut Ctx<'_, Node>) {
        if self.asking.is_some() {
            // The last request got no reply, so try the next lock server.
            self.lock = (self.lock + 1) % self.locks.len();
        }
        // The holder renews after a third of the lease.
        let rests = self.token.is_some() && self.now(ctx) < self.began + self.config.ttl / 3;
        if !rests || self.asking.is_some() {
            self.ask(ctx);
        }
        if let (Some(token), None) = (self.token, &self.document) {
            let order = self.order();
            self.loading = Some(order);
            ctx.send(self.store, Envelope::Server(Lease::Load(order, token)));
        }
        ctx.set_timer(self.config.poll, Timer::Poll);
    }

    fn granted(&mut self, order: Order, token: Token, ctx: &mut Ctx<'_, Node>) {
        let Some(asking) = self.asking.filter(|asking| asking.order == order) else { return };
        self.asking = None;
        self.began = asking.since;
        self.until = asking.since.saturating_add(self.config.ttl);
        if self.now(ctx) >= self.until {
            return self.lose(ctx);
        }
        if self.token != Some(token) {
            ctx.notable(|| Text::new("lease-holds").with("token", token));
            self.token = Some(token);
            self.holder = Some(ctx.me());
            (self.count, self.document) = (0, None);
            let order = self.order();
            self.loading = Some(order);
            ctx.send(self.store, Envelope::Server(Lease::Load(order, token)));
        }
        self.watch(ctx);
    }

    fn watch(&mut self, ctx: &mut Ctx<'_, Node>) {
        if let Some(timer) = self.timer.take() {
            ctx.cancel(timer);
        }
        if self.config.guard == Guard::None {
            return;
        }
        // Always wait a little, because a timer on a fast clock may fire a nanosecond early.
        let left = self.until.saturating_sub(self.now(ctx)).max(MICROSECOND);
        self.timer = Some(ctx.set_timer(left, Timer::Lease));
    }

    /// Handles the lease timer. It checks the clock again, because the clock may have jumped.
    fn run_out(&mut self, ctx: &mut Ctx<'_, Node>) {
        self.timer = None;
        if self.token.is_some() && self.now(ctx) >= self.until {
            self.lose(ctx);
        } else if self.token.is_some() {
            self.watch(ctx);
        }
    }

    fn lose(&mut self, ctx: &mut Ctx<'_, Node>) {
        if let Some(token) = self.token.take() {
            self.given_up.0 = Some((token, ctx.elapsed()));
            ctx.notable(|| Text::new("lease-lost").with("token", token));
        }
        self.asking = None;
        self.loading = None;
        self.holder = None;
    }

    // ---- clients ----

    fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Node>) {
        if self.config.guard == Guard::Check && self.token.is_some() && self.now(ctx) >= self.until {
            self.lose(ctx);
        }
        let Some(token) = self.token.filter(|_| self.document.is_some()) else {
            let holder = self.holder.filter(|holder| *holder != ctx.me());
            let answer =
                holder.map_or(Answer::Refused(Cause::Unavailable), |holder| Answer::Redirect(Some(holder)));
            return reply(&request, answer, ctx);
        };
        let order = self.order();
        let operation = request.operation;
        match operation.function {
            Function::Write if self.config.gap > 0 => {
                // The lease was checked above, but the write goes out later. A pause in this gap defeats the
                // check.
                self.jobs.insert(order, (request, token));
                ctx.set_timer(self.config.gap, Timer::Write(order));
            }
            Function::Write => self.write(order, request, token, ctx),
            Function::Read => {
                self.open.insert(order, request);
                ctx.send(self.store, Envelope::Server(Lease::Get(order, token, operation.key)));
            }
            _ => reply(&request, Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    fn worked(&mut self, order: Order, ctx: &mut Ctx<'_, Node>) {
        if let Some((request, token)) = self.jobs.remove(&order) {
            self.write(order, request, token, ctx);
        }
    }

    fn write(&mut self, order: Order, request: Request, token: Token, ctx: &mut Ctx<'_, Node>) {
        let Some(document) = &mut self.document else { return };
        if self.token.is_some_and(|now| now != token) {
            // The write began under an earlier lease than the one that loaded this document.
            return reply(&request, Answer::Refused(Cause::Unavailable), ctx);
        }
        let operation = request.operation;
        if !document.write(request.client, operation.number, operation.key, operation.value) {
            return reply(&request, Answer::Refused(Cause::Error), ctx);
        }
        self.count += 1;
        let document = Arc::new(document.clone());
        self.open.insert(order, request);
        ctx.send(self.store, Envelope::Server(Lease::Put(order, token, self.count, document)));
    }

    fn hear(&mut self, from: NodeId, message: Lease, ctx: &mut Ctx<'_, Node>) {
        match message {
            Lease::Granted(order, token) => self.granted(order, token, ctx),
            Lease::Refused(order, holder) if self.asking.is_some_and(|asking| asking.order == order) => {
                self.lose(ctx);
                self.holder = holder;
            }
            Lease::Elsewhere(order, leader) => {
                let known = leader.and_then(|leader| self.locks.iter().position(|lock| *lock == leader));
                let new = known.filter(|at| *at != self.lock && self.locks[self.lock] == from);
                if let (Some(at), true) = (new, self.asking.is_some_and(|asking| asking.order == order)) {
                    self.lock = at;
                    self.ask(ctx);
                }
            }
            Lease::Loaded(order, document) if self.loading == Some(order) => {
                self.loading = None;
                self.document = Some(Document::clone(&document));
            }
            Lease::Value(order, value) => {
                if let Some(request) = self.open.remove(&order) {
                    reply(&request, Answer::Ok(value), ctx);
                }
            }
            Lease::Stored(order) => {
                if let Some(request) = self.open.remove(&order) {
                    reply(&request, Answer::Ok(None), ctx);
                }
            }
            Lease::Fenced(order, newest) => {
                self.rejected += 1;
                if self.token.is_some_and(|token| token < newest) {
                    self.lose(ctx);
                }
                if let Some(request) = self.open.remove(&order) {
                    reply(&request, Answer::Refused(Cause::Unavailable), ctx);
                }
            }
            _ => {}
        }
    }
}

impl Role<Node> for Worker {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Node>) {
        // Request ids are unique across incarnations.
        self.orders = u64::from(ctx.incarnation()) << 32;
        ctx.set_timer(if ctx.incarnation() == 0 { self.config.join } else { 0 }, Timer::Poll);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Lease>, ctx: &mut Ctx<'_, Node>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(message) => self.hear(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Node>) {
        match timer {
            Timer::Poll => self.poll(ctx),
            Timer::Lease => self.run_out(ctx),
            Timer::Write(order) => self.worked(order, ctx),
            Timer::Log(_) | Timer::Expire(..) => {}
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Lease>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let document = self.document.as_ref().map_or(0, Document::word);
        Digest::new()
            .add(self.token.map_or(0, |token| token + 1))
            .add(self.until)
            .add(self.orders)
            .add(self.count)
            .add(document)
            .all(self.open.keys().copied())
            .all(self.jobs.keys().copied())
            .end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::worker(self, look, detail)
    }
}

fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Node>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}
