//! A leaf holds a replica of one shard and runs a limited number of queries at once.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, WorkId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView};

use super::index::Shard;
use super::message::{Ask, Found, Scatter};
use super::{Member, Plan, Timer, view};
use netsplit_parts::corpus;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

const WORK: Purpose = Purpose::named("search.work");
/// The number of cancellations to remember for tied queries that have not arrived yet.
const MAX_EARLY_CANCELS: usize = 64;

#[derive(Clone, Copy, Debug)]
struct RunningQuery {
    query: Ask,
    from: NodeId,
    began: Nanos,
    work: WorkId,
}

/// A server that searches one shard.
#[derive(Clone, Debug)]
pub struct Leaf {
    plan: Arc<Plan>,
    pub(super) shard: u32,
    queue: VecDeque<(NodeId, Ask)>,
    running: Vec<RunningQuery>,
    early_cancels: VecDeque<u64>,
    pub(super) served: u64,
    pub(super) canceled: u64,
}

impl Leaf {
    pub(super) fn new(plan: Arc<Plan>, shard: u32) -> Self {
        let queue = VecDeque::new();
        let early_cancels = VecDeque::new();
        Self { plan, shard, queue, running: Vec::new(), early_cancels, served: 0, canceled: 0 }
    }

    pub(super) fn index(&self) -> &Shard {
        &self.plan.shards[self.shard as usize]
    }

    fn enqueue(&mut self, from: NodeId, query: Ask, ctx: &mut Ctx<'_, Member>) {
        if let Some(index) = self.early_cancels.iter().position(|canceled| *canceled == query.search) {
            self.early_cancels.remove(index);
            self.canceled += 1;
            return ctx.send(from, Envelope::Server(Scatter::QueryDropped(query.search)));
        }
        self.queue.push_back((from, query));
        self.start_queued(ctx);
    }

    /// Starts queued queries while workers are free.
    fn start_queued(&mut self, ctx: &mut Ctx<'_, Member>) {
        while self.running.len() < self.plan.config.workers as usize {
            let Some((from, query)) = self.queue.pop_front() else { break };
            if let Some(twin) = query.twin {
                ctx.send(twin, Envelope::Server(Scatter::QueryStarted(query.search)));
            }
            let service_time = self.plan.config.service.sample(ctx.draw(WORK, query.work));
            let work = ctx.start_work(service_time.max(1), Timer::LeafFinished(query.search));
            self.running.push(RunningQuery { query, from, began: ctx.elapsed(), work });
        }
    }

    fn finish(&mut self, search: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(index) = self.running.iter().position(|job| job.query.search == search) else { return };
        let RunningQuery { query, from, began, .. } = self.running.remove(index);
        self.served += 1;
        let found = Found {
            search,
            sent: query.sent,
            hits: self.index().search(&corpus::query_words(query.query), self.plan.config.top),
            service_time: ctx.elapsed().saturating_sub(began),
            waiting: self.queue.len() as u32,
        };
        ctx.send(from, Envelope::Server(Scatter::Hits(found)));
        self.start_queued(ctx);
    }

    /// Removes a query from the queue, and returns whether it was there.
    fn unqueue(&mut self, search: u64) -> bool {
        let before = self.queue.len();
        self.queue.retain(|(_, query)| query.search != search);
        let dropped = before - self.queue.len();
        self.canceled += dropped as u64;
        dropped > 0
    }

    fn cancel(&mut self, search: u64, ctx: &mut Ctx<'_, Member>) {
        if self.unqueue(search) {
            return;
        }
        if let Some(index) = self.running.iter().position(|job| job.query.search == search) {
            ctx.stop_work(self.running.remove(index).work);
            self.canceled += 1;
            self.start_queued(ctx);
        }
    }

    /// Drops a tied query that the other leaf has started, unless it is already running here.
    fn handle_twin_started(&mut self, search: u64, ctx: &mut Ctx<'_, Member>) {
        if self.unqueue(search) {
            ctx.send(Plan::ROOT, Envelope::Server(Scatter::QueryDropped(search)));
        } else if self.running.iter().all(|job| job.query.search != search) {
            if self.early_cancels.len() == MAX_EARLY_CANCELS {
                self.early_cancels.pop_front();
            }
            self.early_cancels.push_back(search);
        }
    }
}

impl Role<Member> for Leaf {
    fn receive(&mut self, from: NodeId, message: Envelope<Scatter>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Server(Scatter::Query(query) | Scatter::HedgedQuery(query)) => {
                self.enqueue(from, query, ctx)
            }
            Envelope::Server(Scatter::Cancel(search)) => self.cancel(search, ctx),
            Envelope::Server(Scatter::QueryStarted(search)) => self.handle_twin_started(search, ctx),
            _ => {}
        }
        ctx.report_load(self.running.len() as u32, self.queue.len() as u32);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        if let Timer::LeafFinished(search) = timer {
            self.finish(search, ctx);
        }
        ctx.report_load(self.running.len() as u32, self.queue.len() as u32);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if peer == Plan::ROOT {
            // The connection to the root is gone, so abandon all of its queries.
            self.canceled += (self.queue.len() + self.running.len()) as u64;
            self.queue.clear();
            for job in std::mem::take(&mut self.running) {
                ctx.stop_work(job.work);
            }
            ctx.report_load(0, 0);
        }
    }

    fn digest(&self) -> u64 {
        let queued = self.queue.iter().map(|(_, query)| query.search);
        let running = self.running.iter().map(|job| job.query.search);
        Digest::new().all(queued).all(running).all([self.served, self.canceled]).end()
    }

    fn heap_bytes(&self) -> usize {
        let lists =
            self.queue.len() * size_of::<(NodeId, Ask)>() + self.running.len() * size_of::<RunningQuery>();
        lists + self.early_cancels.len() * size_of::<u64>()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::leaf(self, status, detail)
    }
}
