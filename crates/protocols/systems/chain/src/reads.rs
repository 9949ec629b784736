//! Request routing and reads. The head takes writes. The tail answers reads, or with CRAQ any server does.

use netsplit_sim::history::Function;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::message::Chain;
use super::server::Server;
use super::{Member, PlantedBug, Reads};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;

/// A read that cannot be answered yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct WaitingRead {
    request: Request,
    /// Whether another server forwarded the read. A read is forwarded only once.
    is_forwarded: bool,
    /// When the read began to wait (elapsed ns).
    since: Nanos,
}

impl Server {
    pub(super) fn handle_request(
        &mut self,
        request: &Request,
        is_forwarded: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if request.operation.function == Function::Read {
            self.read(WaitingRead { request: *request, is_forwarded, since: ctx.elapsed() }, ctx);
        } else if self.position() == Some(0) {
            self.accept(request, ctx);
        } else {
            let head = self.plan.members.first().map(|member| member.node);
            let may_forward = !is_forwarded && self.position().is_some();
            self.forward(request, if may_forward { head } else { None }, ctx);
        }
    }

    /// Forwards a request to `to`. Without a target, tells the client to try another server.
    fn forward(&self, request: &Request, to: Option<NodeId>, ctx: &mut Ctx<'_, Member>) {
        match to {
            Some(to) => ctx.send(to, Envelope::Server(Chain::ForwardedRequest(*request))),
            None => request.reply(Answer::Redirect(None), ctx),
        }
    }

    fn read(&mut self, read: WaitingRead, ctx: &mut Ctx<'_, Member>) {
        let request = &read.request;
        let key = request.operation.key;
        let is_tail = self.is_tail();
        let is_member = self.position().is_some();
        let tail_node = self.plan.members.last().map(|member| member.node);
        if !is_tail && self.config.reads == Reads::Tail {
            let may_forward = !read.is_forwarded && is_member;
            return self.forward(request, if may_forward { tail_node } else { None }, ctx);
        }
        if !is_member || ctx.elapsed() >= self.lease_expiry {
            return self.forward(request, None, ctx);
        }
        if !self.can_read {
            return self.waiting_reads.push(read);
        }
        let dirty = self.sent.iter().any(|sent| sent.update.request.operation.key == key);
        if !dirty || is_tail {
            self.answer_read(request, self.clean, ctx);
        } else if self.config.broken == PlantedBug::DirtyReads {
            let newest_version = u64::MAX;
            self.answer_read(request, newest_version, ctx);
        } else if let Some(tail_node) = tail_node {
            self.asked += 1;
            ctx.count_for_scene(crate::scene::VERSION_QUERIES);
            ctx.note(|| Text::new("chain-asks").with("node", tail_node));
            let query = Chain::VersionQuery(self.plan.epoch, request.client, request.operation.number);
            ctx.send(tail_node, Envelope::Server(query));
            self.waiting_reads.push(read);
        }
    }

    /// Answers a read with the key's value as of write `version`.
    fn answer_read(&mut self, request: &Request, version: u64, ctx: &mut Ctx<'_, Member>) {
        *self.reads_answered += 1;
        request.reply(Answer::Ok(self.value(request.operation.key, version)), ctx);
    }

    /// The key's value as of write `version`, which must be at least `clean`.
    pub(super) fn value(&self, key: u64, version: u64) -> Option<u64> {
        let is_later_write =
            |update: &super::state::Update| update.number > version && update.request.operation.key == key;
        match self.sent.iter().find(|sent| is_later_write(&sent.update)) {
            Some(sent) => sent.previous_value,
            None => self.state.as_ref()?.store.get(key),
        }
    }

    /// Answers a version query, if this server is the tail and holds a lease.
    pub(super) fn answer_version_query(
        &self,
        to: NodeId,
        client: NodeId,
        operation: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if self.is_tail() && self.can_read && ctx.elapsed() < self.lease_expiry {
            let version = Chain::Version(self.plan.epoch, client, operation, self.clean);
            ctx.send(to, Envelope::Server(version));
        }
    }

    /// Handles the tail's answer to a version query.
    pub(super) fn handle_version(
        &mut self,
        client: NodeId,
        operation: u64,
        version: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if !self.can_read {
            return;
        }
        let is_answered =
            |read: &WaitingRead| (read.request.client, read.request.operation.number) == (client, operation);
        let answered: Vec<WaitingRead> =
            self.waiting_reads.extract_if(.., |read| is_answered(read)).collect();
        for read in answered {
            self.answer_read(&read.request, version.max(self.clean), ctx);
        }
    }

    /// Retries the reads that have waited at least `min_wait` ns. After the master's failure timeout, the
    /// client is told to try another server.
    pub(super) fn retry_waiting_reads(&mut self, min_wait: Nanos, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        for read in std::mem::take(&mut self.waiting_reads) {
            match now - read.since {
                waited if waited >= self.config.patience => self.forward(&read.request, None, ctx),
                waited if waited >= min_wait => self.read(read, ctx),
                _ => self.waiting_reads.push(read),
            }
        }
    }
}
