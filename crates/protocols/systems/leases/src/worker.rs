//! A worker, which serves clients while it holds the lease.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, TimerId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MICROSECOND, Nanos};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Disk, Document, Lease, RequestId, Token};
use super::node::{Node, Timer};
use super::{Clock, Config, Guard, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// An outstanding request to the lock service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct LeaseRequest {
    request_id: RequestId,
    /// Its clock when it first sent the request. The lease runs from then.
    sent_at: Nanos,
}

#[derive(Clone, Debug)]
pub struct Worker {
    pub(super) config: Arc<Config>,
    locks: Arc<[NodeId]>,
    store: NodeId,
    last_request_id: RequestId,
    lock_index: usize,
    lease_request: Option<LeaseRequest>,
    /// Its token, while it believes that it holds the lease.
    pub token: Option<Token>,
    /// When the lease expires, by its own clock.
    pub(super) lease_expiry: Nanos,
    pub(super) lease_start: Nanos,
    timer: Option<TimerId>,
    load_request: Option<RequestId>,
    pub(super) document: Option<Document>,
    /// Writes sent under this token.
    write_count: u64,
    /// The last known lease holder.
    pub(super) holder: Option<NodeId>,
    /// Client requests that wait for the store, by request id.
    awaiting_store: Map<RequestId, Request>,
    /// Writes in progress, each with the token under which it began.
    pub(super) jobs: Map<RequestId, (Request, Token)>,
    /// The number of its requests that the store rejected since it started.
    pub(crate) rejected: u64,
    /// The token that it last gave up, and when (ns of elapsed time).
    pub(super) given_up: DisplayOnly<Option<(Token, Nanos)>>,
}

impl Worker {
    pub(super) fn new(config: Arc<Config>, locks: Arc<[NodeId]>, store: NodeId) -> Self {
        Self {
            config,
            locks,
            store,
            last_request_id: 0,
            lock_index: 0,
            lease_request: None,
            token: None,
            lease_expiry: 0,
            lease_start: 0,
            timer: None,
            load_request: None,
            document: None,
            write_count: 0,
            holder: None,
            awaiting_store: Map::new(),
            jobs: Map::new(),
            rejected: 0,
            given_up: DisplayOnly::new(None),
        }
    }

    /// The clock by which it measures its lease.
    fn now(&self, ctx: &Ctx<'_, Node>) -> Nanos {
        if self.config.clock == Clock::Wall { ctx.clock() } else { ctx.elapsed() }
    }

    /// The reading of that clock, for an observer.
    pub(super) fn lease_clock(&self, status: &NodeStatus) -> Nanos {
        if self.config.clock == Clock::Wall { status.clock } else { status.elapsed }
    }

    /// Whether it is waiting for the answer to this request for the lease.
    pub(super) fn awaits(&self, request_id: RequestId) -> bool {
        self.lease_request.is_some_and(|lease_request| lease_request.request_id == request_id)
    }

    fn next_request_id(&mut self) -> RequestId {
        self.last_request_id += 1;
        self.last_request_id
    }

    // ---- the lease ----

    /// Asks the lock service to grant or renew the lease. A retry reuses the request id.
    fn request_lease(&mut self, ctx: &mut Ctx<'_, Node>) {
        let lease_request = match self.lease_request {
            Some(lease_request) => lease_request,
            None => LeaseRequest { request_id: self.next_request_id(), sent_at: self.now(ctx) },
        };
        self.lease_request = Some(lease_request);
        let message = match self.token {
            Some(token) => Lease::Renew(lease_request.request_id, token),
            None => Lease::Acquire(lease_request.request_id),
        };
        ctx.send(self.locks[self.lock_index], Envelope::Server(message));
    }

    fn poll(&mut self, ctx: &mut Ctx<'_, Node>) {
        if self.lease_request.is_some() {
            // The last request got no reply, so try the next lock server.
            self.lock_index = (self.lock_index + 1) % self.locks.len();
        }
        // The holder renews after a third of the lease.
        let is_lease_fresh = self.token.is_some() && self.now(ctx) < self.lease_start + self.config.ttl / 3;
        if !is_lease_fresh || self.lease_request.is_some() {
            self.request_lease(ctx);
        }
        if let (Some(token), None) = (self.token, &self.document) {
            self.load_document(token, ctx);
        }
        ctx.set_timer(self.config.poll, Timer::Poll);
    }

    fn load_document(&mut self, token: Token, ctx: &mut Ctx<'_, Node>) {
        let request_id = self.next_request_id();
        self.load_request = Some(request_id);
        ctx.send(self.store, Envelope::Server(Lease::Load(request_id, token)));
    }

    fn handle_grant(&mut self, request_id: RequestId, token: Token, ctx: &mut Ctx<'_, Node>) {
        let Some(lease_request) = self.lease_request.take_if(|it| it.request_id == request_id) else {
            return;
        };
        self.lease_start = lease_request.sent_at;
        self.lease_expiry = lease_request.sent_at.saturating_add(self.config.ttl);
        if self.now(ctx) >= self.lease_expiry {
            return self.give_up_lease(ctx);
        }
        if self.token != Some(token) {
            ctx.notable(|| Text::new("lease-holds").with("token", token));
            self.token = Some(token);
            self.holder = Some(ctx.me());
            self.write_count = 0;
            self.document = None;
            self.load_document(token, ctx);
        }
        self.set_expiry_timer(ctx);
    }

    fn set_expiry_timer(&mut self, ctx: &mut Ctx<'_, Node>) {
        if let Some(timer) = self.timer.take() {
            ctx.cancel(timer);
        }
        if self.config.guard == Guard::None {
            return;
        }
        // Always wait a little, because a timer on a fast clock may fire a nanosecond early.
        let remaining = self.lease_expiry.saturating_sub(self.now(ctx)).max(MICROSECOND);
        self.timer = Some(ctx.set_timer(remaining, Timer::LeaseExpiry));
    }

    /// Handles the lease timer. It checks the clock again, because the clock may have jumped.
    fn check_expiry(&mut self, ctx: &mut Ctx<'_, Node>) {
        self.timer = None;
        if self.token.is_some() && self.now(ctx) >= self.lease_expiry {
            self.give_up_lease(ctx);
        } else if self.token.is_some() {
            self.set_expiry_timer(ctx);
        }
    }

    fn give_up_lease(&mut self, ctx: &mut Ctx<'_, Node>) {
        if let Some(token) = self.token.take() {
            *self.given_up = Some((token, ctx.elapsed()));
            ctx.notable(|| Text::new("lease-lost").with("token", token));
        }
        self.lease_request = None;
        self.load_request = None;
        self.holder = None;
    }

    // ---- clients ----

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Node>) {
        if self.config.guard == Guard::ClockCheck
            && self.token.is_some()
            && self.now(ctx) >= self.lease_expiry
        {
            self.give_up_lease(ctx);
        }
        let (Some(token), Some(_)) = (self.token, &self.document) else {
            let holder = self.holder.filter(|holder| *holder != ctx.me());
            let answer =
                holder.map_or(Answer::Refused(Cause::Unavailable), |holder| Answer::Redirect(Some(holder)));
            return request.reply(answer, ctx);
        };
        let request_id = self.next_request_id();
        let operation = request.operation;
        match operation.function {
            Function::Write if self.config.gap > 0 => {
                // The lease was checked above, but the write goes out later. A pause in this gap defeats the
                // check.
                self.jobs.insert(request_id, (request, token));
                ctx.set_timer(self.config.gap, Timer::Write(request_id));
            }
            Function::Write => self.write(request_id, request, token, ctx),
            Function::Read => {
                self.awaiting_store.insert(request_id, request);
                ctx.send(self.store, Envelope::Server(Lease::Get(request_id, token, operation.key)));
            }
            _ => request.reply(Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    fn finish_job(&mut self, request_id: RequestId, ctx: &mut Ctx<'_, Node>) {
        if let Some((request, token)) = self.jobs.remove(&request_id) {
            self.write(request_id, request, token, ctx);
        }
    }

    fn write(&mut self, request_id: RequestId, request: Request, token: Token, ctx: &mut Ctx<'_, Node>) {
        let Some(document) = &mut self.document else { return };
        if self.token.is_some_and(|current| current != token) {
            // The write began under an earlier lease than the one that loaded this document.
            return request.reply(Answer::Refused(Cause::Unavailable), ctx);
        }
        let operation = request.operation;
        if !document.write(request.client, operation.number, operation.key, operation.value) {
            return request.reply(Answer::Refused(Cause::Error), ctx);
        }
        self.write_count += 1;
        let document = Arc::new(document.clone());
        self.awaiting_store.insert(request_id, request);
        ctx.send(self.store, Envelope::Server(Lease::Put(request_id, token, self.write_count, document)));
    }

    /// Answers the client whose request was waiting for the store.
    fn reply(&mut self, request_id: RequestId, answer: Answer, ctx: &mut Ctx<'_, Node>) {
        if let Some(request) = self.awaiting_store.remove(&request_id) {
            request.reply(answer, ctx);
        }
    }

    fn handle_message(&mut self, from: NodeId, message: Lease, ctx: &mut Ctx<'_, Node>) {
        match message {
            Lease::Granted(request_id, token) => self.handle_grant(request_id, token, ctx),
            Lease::Refused(request_id, holder) if self.awaits(request_id) => {
                self.give_up_lease(ctx);
                self.holder = holder;
            }
            Lease::NotLeader(request_id, Some(leader)) if self.awaits(request_id) => {
                if self.locks[self.lock_index] == from
                    && let Some(index) = self.locks.iter().position(|lock| *lock == leader)
                    && index != self.lock_index
                {
                    self.lock_index = index;
                    self.request_lease(ctx);
                }
            }
            Lease::Loaded(request_id, document) if self.load_request == Some(request_id) => {
                self.load_request = None;
                self.document = Some(Document::clone(&document));
            }
            Lease::Value(request_id, value) => self.reply(request_id, Answer::Ok(value), ctx),
            Lease::Stored(request_id) => self.reply(request_id, Answer::Ok(None), ctx),
            Lease::Fenced(request_id, newest) => {
                self.rejected += 1;
                if self.token.is_some_and(|token| token < newest) {
                    self.give_up_lease(ctx);
                }
                self.reply(request_id, Answer::Refused(Cause::Unavailable), ctx);
            }
            _ => {}
        }
    }
}

impl Role<Node> for Worker {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Node>) {
        // Request ids are unique across incarnations.
        self.last_request_id = u64::from(ctx.incarnation()) << 32;
        ctx.set_timer(if ctx.incarnation() == 0 { self.config.join } else { 0 }, Timer::Poll);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Lease>, ctx: &mut Ctx<'_, Node>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle_message(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Node>) {
        match timer {
            Timer::Poll => self.poll(ctx),
            Timer::LeaseExpiry => self.check_expiry(ctx),
            Timer::Write(request_id) => self.finish_job(request_id, ctx),
            Timer::Paxos(_) | Timer::Expire(..) => {}
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Lease>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let document = self.document.as_ref().map_or(0, Document::content_digest);
        Digest::new()
            .add(self.token.map_or(0, |token| token + 1))
            .add(self.lease_expiry)
            .add(self.last_request_id)
            .add(self.write_count)
            .add(document)
            .all(self.awaiting_store.keys().copied())
            .all(self.jobs.keys().copied())
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::worker(self, status, detail)
    }
}
