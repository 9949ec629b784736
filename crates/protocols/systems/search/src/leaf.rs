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
const EARLY: usize = 64;

/// A running query.
#[derive(Clone, Copy, Debug)]
struct Working {
    ask: Ask,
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
    working: Vec<Working>,
    early: VecDeque<u64>,
    /// The number of queries served. `stopped` counts those that were canceled.
    pub(super) served: u64,
    pub(super) stopped: u64,
}

impl Leaf {
    pub(super) fn new(plan: Arc<Plan>, shard: u32) -> Self {
        let (queue, early) = (VecDeque::new(), VecDeque::new());
        Self { plan, shard, queue, working: Vec::new(), early, served: 0, stopped: 0 }
    }

    /// The leaf's shard of the index.
    pub(super) fn index(&self) -> &Shard {
        &self.plan.shards[self.shard as usize]
    }

    fn arrive(&mut self, from: NodeId, ask: Ask, ctx: &mut Ctx<'_, Member>) {
        if let Some(at) = self.early.iter().position(|early| *early == ask.search) {
            self.early.remove(at);
            self.stopped += 1;
            return ctx.send(from, Envelope::Server(Scatter::Dropped(ask.search)));
        }
        self.queue.push_back((from, ask));
        self.next(ctx);
    }

    /// Starts queued queries while workers are free.
    fn next(&mut self, ctx: &mut Ctx<'_, Member>) {
        while self.working.len() < self.plan.config.workers as usize {
            let Some((from, ask)) = self.queue.pop_front() else { break };
            if let Some(twin) = ask.twin {
                ctx.send(twin, Envelope::Server(Scatter::Begun(ask.search)));
            }
            let takes = self.plan.config.service.sample(ctx.draw(WORK, ask.work));
            let work = ctx.start_work(takes.max(1), Timer::Done(ask.search));
            self.working.push(Working { ask, from, began: ctx.elapsed(), work });
        }
    }

    fn done(&mut self, search: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(at) = self.working.iter().position(|of| of.ask.search == search) else { return };
        let Working { ask, from, began, .. } = self.working.remove(at);
        self.served += 1;
        let found = Found {
            search,
            sent: ask.sent,
            hits: self.index().search(&corpus::query_words(ask.query), self.plan.config.top),
            worked: ctx.elapsed().saturating_sub(began),
            waiting: self.queue.len() as u32,
        };
        ctx.send(from, Envelope::Server(Scatter::Hits(found)));
        self.next(ctx);
    }

    /// Removes a query from the queue, and returns whether it was there.
    fn unqueue(&mut self, search: u64) -> bool {
        let before = self.queue.len();
        self.queue.retain(|(_, ask)| ask.search != search);
        let dropped = before - self.queue.len();
        self.stopped += dropped as u64;
        dropped > 0
    }

    fn cancel(&mut self, search: u64, ctx: &mut Ctx<'_, Member>) {
        if self.unqueue(search) {
            return;
        }
        if let Some(at) = self.working.iter().position(|of| of.ask.search == search) {
            ctx.stop_work(self.working.remove(at).work);
            self.stopped += 1;
            self.next(ctx);
        }
    }

    /// Drops a tied query that the other leaf has started, unless it is already running here.
    fn begun(&mut self, search: u64, ctx: &mut Ctx<'_, Member>) {
        if self.unqueue(search) {
            ctx.send(Plan::ROOT, Envelope::Server(Scatter::Dropped(search)));
        } else if self.working.iter().all(|of| of.ask.search != search) {
            if self.early.len() == EARLY {
                self.early.pop_front();
            }
            self.early.push_back(search);
        }
    }
}

impl Role<Member> for Leaf {
    fn receive(&mut self, from: NodeId, message: Envelope<Scatter>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Server(Scatter::Query(ask) | Scatter::Again(ask)) => self.arrive(from, ask, ctx),
            Envelope::Server(Scatter::Cancel(search)) => self.cancel(search, ctx),
            Envelope::Server(Scatter::Begun(search)) => self.begun(search, ctx),
            _ => {}
        }
        ctx.report_load(self.working.len() as u32, self.queue.len() as u32);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        if let Timer::Done(search) = timer {
            self.done(search, ctx);
        }
        ctx.report_load(self.working.len() as u32, self.queue.len() as u32);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if peer == Plan::ROOT {
            // The connection to the root is gone, so abandon all of its queries.
            self.stopped += (self.queue.len() + self.working.len()) as u64;
            self.queue.clear();
            for of in std::mem::take(&mut self.working) {
                ctx.stop_work(of.work);
            }
            ctx.report_load(0, 0);
        }
    }

    fn digest(&self) -> u64 {
        let queued = self.queue.iter().map(|(_, ask)| ask.search);
        let working = self.working.iter().map(|of| of.ask.search);
        Digest::new().all(queued).all(working).all([self.served, self.stopped]).end()
    }

    fn heap(&self) -> usize {
        let lists = self.queue.len() * size_of::<(NodeId, Ask)>() + self.working.len() * size_of::<Working>();
        lists + self.early.len() * size_of::<u64>()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::leaf(self, look, detail)
    }
}
