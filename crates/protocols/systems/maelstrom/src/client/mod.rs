//! A client, which talks to one server and has at most one request open.
//!
//! It follows `src/maelstrom/client.clj` in jepsen-io/maelstrom. No fault affects a client, so its clock is
//! the run's, and its log of exchanges is complete.

mod consumer;

use std::sync::Arc;

use netsplit_parts::record::Setup;
use netsplit_sim::digest::Digest;
use netsplit_sim::history::Step;
use netsplit_sim::node::{Ctx, NodeId, TimerId};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Body, Detail, Item, NodeView};

use crate::directory::Directory;
use crate::member::{self, Member};
use crate::message::Packet;
use crate::workload::generator::{Generator, Task};
use crate::workload::{Config, Exchange, Reply, Request, Response, Workload, schema};
use consumer::Consumer;

/// The pause before a failed final read is repeated.
const FINAL_RETRY_DELAY: Nanos = 100 * MILLISECOND;
/// The pause between two final polls. Without one, a log that never ends would stop the clock.
const FINAL_POLL_DELAY: Nanos = MILLISECOND;
/// The most reply data that all clients together keep for the checkers.
const MAX_REPLY_BYTES: usize = 128 << 20;
/// The log is stored in chunks of this length, which snapshots share.
const CHUNK_LEN: usize = 64;

/// The reason why a client wakes up.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// The next task is due.
    Task,
    /// The open request has timed out.
    Timeout,
    /// A final read is due.
    FinalRead,
}

#[derive(Clone)]
pub struct Client {
    directory: Arc<Directory>,
    index: u32,
    pub(crate) timeout: Nanos,
    final_reads_at: Nanos,
    generator: Generator,
    /// The task that the timer is set for.
    upcoming: Option<Task>,
    /// The latest task that became due while a request was open, with the time at which it did.
    overdue: Option<(Nanos, Task)>,
    /// The open request and its timeout.
    open: Option<(Request, TimerId)>,
    consumer: Consumer,
    is_in_final_reads: bool,
    log: Vec<Arc<Vec<Arc<Exchange>>>>,
    /// The number of requests sent, which is also the `msg_id` of the latest.
    sent: u64,
    answered: u64,
    reply_bytes: usize,
}

pub(crate) fn clients(setup: &Setup, directory: &Arc<Directory>) -> Vec<Client> {
    let mean_latency = setup.network.profiles.first().map_or(0, |profile| profile.latency.mean() as Nanos);
    let client = |index| Client {
        directory: directory.clone(),
        index,
        timeout: directory.workload.timeout(mean_latency),
        final_reads_at: setup.workload.stop.saturating_add(Config::of(&setup.settings).recovery_time),
        generator: Generator::new(setup, directory.workload),
        upcoming: None,
        overdue: None,
        open: None,
        consumer: Consumer::default(),
        is_in_final_reads: false,
        log: Vec::new(),
        sent: 0,
        answered: 0,
        reply_bytes: 0,
    };
    (0..setup.workload.clients).map(client).collect()
}

fn set_timer(delay: Nanos, timer: Timer, ctx: &mut Ctx<'_, Member>) -> TimerId {
    ctx.set_timer(delay, member::Timer::Client(timer))
}

impl Client {
    /// The server that receives this client's requests.
    pub fn server(&self) -> NodeId {
        NodeId(self.index % self.directory.server_count)
    }

    /// The time from which this client's reads are final reads.
    pub fn final_reads_at(&self) -> Nanos {
        self.final_reads_at
    }

    /// The request that is waiting for a reply.
    pub fn open_request(&self) -> Option<&Request> {
        self.open.as_ref().map(|(request, _)| request)
    }

    /// The client's request with this number, counted from 0, if it has ended.
    pub fn exchange(&self, number: usize) -> Option<&Arc<Exchange>> {
        self.log.get(number / CHUNK_LEN)?.get(number % CHUNK_LEN)
    }

    /// Whether the client has stopped, because it has no room for more replies.
    pub fn is_out_of_memory(&self) -> bool {
        self.reply_bytes > MAX_REPLY_BYTES / self.directory.client_count as usize
    }

    pub(crate) fn start(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.schedule_task(ctx);
    }

    pub(crate) fn receive(&mut self, _from: NodeId, packet: &Packet, ctx: &mut Ctx<'_, Member>) {
        let Some(request) = self.open_request() else { return };
        let (workload, body) = (self.directory.workload, packet.body());
        // An answer that lacks `in_reply_to` is reported as malformed, which says more than a timeout would.
        let is_reply = match body["in_reply_to"].as_u64() {
            Some(msg_id) => msg_id == self.sent,
            None => schema::has_reply_type(workload, request, &body),
        };
        if is_reply {
            self.complete(schema::response(workload, request, &body), ctx);
        }
    }

    pub(crate) fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Task => {
                self.overdue = self.upcoming.take().map(|task| (ctx.elapsed(), task));
                self.schedule_task(ctx);
                self.send_overdue(ctx);
            }
            Timer::Timeout => self.complete(Response::Timeout, ctx),
            Timer::FinalRead => self.send_final_read(ctx),
        }
    }

    /// Sets the timer for the next task or, after the last one, for the final read.
    fn schedule_task(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some((time, task)) = self.generator.next_for(self.index) {
            self.upcoming = Some(task);
            set_timer(time.saturating_sub(ctx.elapsed()), Timer::Task, ctx);
        } else if self.directory.workload.has_final_reads() && self.final_reads_at < Nanos::MAX {
            set_timer(self.final_reads_at.saturating_sub(ctx.elapsed()), Timer::FinalRead, ctx);
        }
    }

    fn send_overdue(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.open.is_none()
            && let Some((due_at, task)) = self.overdue.take()
            && !self.generator.has_stopped_by(ctx.elapsed())
        {
            let request = self.consumer.request(task);
            self.send(request, due_at, ctx);
        }
    }

    fn send_final_read(&mut self, ctx: &mut Ctx<'_, Member>) {
        // A regular request can still be open if the recovery time is shorter than the timeout.
        self.complete(Response::Timeout, ctx);
        self.is_in_final_reads = true;
        let request = match self.directory.workload {
            // Reading all logs is expensive, so one client per server does it.
            Workload::Kafka if self.index >= self.directory.server_count => None,
            Workload::Kafka => self.consumer.final_poll(self.generator.key_limit()),
            Workload::GCounter | Workload::PnCounter => Some(Request::ReadCounter),
            _ => Some(Request::ReadSet),
        };
        if let Some(request) = request {
            self.send(request, ctx.elapsed(), ctx);
        }
    }

    fn send(&mut self, request: Request, due_at: Nanos, ctx: &mut Ctx<'_, Member>) {
        if self.is_out_of_memory() {
            return;
        }
        let mut operation = request.operation(self.sent);
        if let Request::Txn(steps) = &request {
            operation.value = ctx.store_list(&Step::encode(steps));
        }
        ctx.invoke(operation, due_at);
        self.sent += 1;
        let mut body = request.body(self.directory.workload);
        body["msg_id"] = self.sent.into();
        self.directory.send(ctx, self.server(), &body);
        self.open = Some((request, set_timer(self.timeout, Timer::Timeout, ctx)));
    }

    /// Ends the open request, if there is one, and continues with the next.
    fn complete(&mut self, response: Response, ctx: &mut Ctx<'_, Member>) {
        let Some((request, timeout)) = self.open.take() else { return };
        ctx.cancel(timeout);
        let exchange = Exchange { request, response, ended_at: ctx.elapsed() };
        let attempts = 1;
        ctx.complete(self.sent - 1, exchange.outcome(), attempts);
        let commit = self.consumer.handle(&exchange);
        let is_answered = exchange.reply().is_some();
        self.record(exchange);

        if let Some(commit) = commit {
            self.send(commit, ctx.elapsed(), ctx);
        } else if !self.is_in_final_reads {
            self.send_overdue(ctx);
        } else if !is_answered {
            set_timer(FINAL_RETRY_DELAY, Timer::FinalRead, ctx);
        } else if self.directory.workload == Workload::Kafka {
            set_timer(FINAL_POLL_DELAY, Timer::FinalRead, ctx);
        }
    }

    fn record(&mut self, exchange: Exchange) {
        self.answered += u64::from(exchange.reply().is_some());
        self.reply_bytes += exchange.reply().map_or(0, Reply::heap_bytes);
        match self.log.last_mut().filter(|chunk| chunk.len() < CHUNK_LEN) {
            Some(chunk) => Arc::make_mut(chunk).push(Arc::new(exchange)),
            None => self.log.push(Arc::new(vec![Arc::new(exchange)])),
        }
    }

    pub(crate) fn digest(&self) -> u64 {
        Digest::new().add(self.sent).add(self.answered).add(u64::from(self.open.is_some())).end()
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        size_of::<Self>() + self.generator.heap_bytes() + (self.log.len() + CHUNK_LEN) * size_of::<usize>()
    }

    pub(crate) fn observe(&self, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        if detail >= Detail::Card {
            let open = u64::from(self.open.is_some());
            view.items = vec![
                Item::fact("client-in-flight", open.to_string()),
                Item::fact("client-answered", self.answered.to_string()),
                Item::fact("client-failed", (self.sent - open - self.answered).to_string()),
            ];
        }
        view
    }
}
