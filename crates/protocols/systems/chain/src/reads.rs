//! Request routing and reads. The head takes writes. The tail answers reads, or with CRAQ any server does.

use netsplit_sim::history::Function;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::message::Chain;
use super::server::Server;
use super::{Member, Mistake, Reads};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;

/// A read that cannot be answered yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    request: Request,
    /// Whether another server forwarded the read. A read is forwarded only once.
    passed: bool,
    /// When the read began to wait (elapsed ns).
    since: Nanos,
}

impl Server {
    pub(super) fn request(&mut self, request: &Request, passed: bool, ctx: &mut Ctx<'_, Member>) {
        if request.operation.function == Function::Read {
            self.read(Waiting { request: *request, passed, since: ctx.elapsed() }, ctx);
        } else if self.place() == Some(0) {
            self.accept(request, ctx);
        } else {
            let head = self.plan.seats.first().map(|seat| seat.node);
            self.pass(request, head.filter(|_| !passed && self.place().is_some()), ctx);
        }
    }

    /// Forwards a request to `to`. Without a target, tells the client to try another server.
    fn pass(&self, request: &Request, to: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        match to {
            Some(to) => ctx.send(to, Envelope::Server(Chain::Pass(*request))),
            None => Self::reply(request, Answer::Redirect(None), ctx),
        }
    }

    fn read(&mut self, read: Waiting, ctx: &mut Ctx<'_, Member>) {
        let request = &read.request;
        let key = request.operation.key;
        let (tail, here) = (self.is_tail(), self.place().is_some());
        let last = self.plan.seats.last().map(|seat| seat.node);
        if !tail && self.config.reads == Reads::Tail {
            return self.pass(request, last.filter(|_| !read.passed && here), ctx);
        }
        if !here || ctx.elapsed() >= self.right {
            return self.pass(request, None, ctx);
        }
        if !self.ready {
            return self.waiting.push(read);
        }
        let dirty = self.sent.iter().any(|sent| sent.update.request.operation.key == key);
        if !dirty || tail {
            self.answer(request, self.clean, ctx);
        } else if self.config.broken == Mistake::Dirty {
            self.answer(request, u64::MAX, ctx);
        } else if let Some(last) = last {
            self.asked += 1;
            ctx.note(|| Text::new("chain-asks").with("node", last));
            let ask = Chain::Ask(self.plan.epoch, request.client, request.operation.number);
            ctx.send(last, Envelope::Server(ask));
            self.waiting.push(read);
        }
    }

    /// Answers a read with the key's value as of write `version`.
    fn answer(&mut self, request: &Request, version: u64, ctx: &mut Ctx<'_, Member>) {
        self.reads_answered.0 += 1;
        Self::reply(request, Answer::Ok(self.value(request.operation.key, version)), ctx);
    }

    /// The key's value as of write `version`, which must be at least `clean`.
    pub(super) fn value(&self, key: u64, version: u64) -> Option<u64> {
        let later =
            |update: &super::state::Update| update.number > version && update.request.operation.key == key;
        match self.sent.iter().find(|sent| later(&sent.update)) {
            Some(sent) => sent.before,
            None => self.state.as_ref()?.store.get(key),
        }
    }

    /// Answers a version query, if this server is the tail and holds a lease.
    pub(super) fn tell(&self, to: NodeId, client: NodeId, operation: u64, ctx: &mut Ctx<'_, Member>) {
        if self.is_tail() && self.ready && ctx.elapsed() < self.right {
            let version = Chain::Version(self.plan.epoch, client, operation, self.clean);
            ctx.send(to, Envelope::Server(version));
        }
    }

    /// Handles the tail's answer to a version query.
    pub(super) fn hear(&mut self, client: NodeId, operation: u64, version: u64, ctx: &mut Ctx<'_, Member>) {
        if !self.ready {
            return;
        }
        let asked =
            |read: &Waiting| (read.request.client, read.request.operation.number) == (client, operation);
        let answered: Vec<Waiting> = self.waiting.extract_if(.., |read| asked(read)).collect();
        for read in answered {
            self.answer(&read.request, version.max(self.clean), ctx);
        }
    }

    /// Retries the reads that have waited at least `least` ns. After the master's failure timeout, the client
    /// is told to try another server.
    pub(super) fn again(&mut self, least: Nanos, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        for read in std::mem::take(&mut self.waiting) {
            match now - read.since {
                waited if waited >= self.config.patience => self.pass(&read.request, None, ctx),
                waited if waited >= least => self.read(read, ctx),
                _ => self.waiting.push(read),
            }
        }
    }
}
