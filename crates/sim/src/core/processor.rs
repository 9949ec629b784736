//! The cores of a database server in a [`Composite`](crate::composite::Composite), which replace its workers.
//!
//! [`Node::query_time`](crate::Node::query_time) divides messages into two classes:
//!
//! - *Queries* wait in the workers' FIFO queue for an idle core. A short one can overtake a long one.
//! - *Protocol messages*, such as heartbeats and replication, have their own threads in a real server, so they
//!   do not wait for a query to end. If no core is idle, they preempt a query, which ends that much later.
//!   They are delivered in the order in which they arrived.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{Core, EventKind, workers};
use crate::node::NodeId;
use crate::time::Nanos;
use crate::trace::Kind;

/// The work on one core. Messages are identified by their event slots.
#[derive(Clone, Copy, Debug, Default)]
struct CpuCore {
    query: Option<u32>,
    /// When `query` ends. After a preemption, this is later than its event.
    query_end: Nanos,
    /// The protocol message, during which `query` makes no progress.
    message: Option<u32>,
}

impl CpuCore {
    fn is_idle(&self) -> bool {
        self.query.is_none() && self.message.is_none()
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Processor {
    cores: Vec<CpuCore>,
    /// The protocol messages that wait because every core has one.
    waiting: VecDeque<u32>,
    /// When the protocol message that started last ends.
    last_message_end: Nanos,
}

impl Core {
    /// Gives every node a processor with this many cores. The run must not have started.
    pub(crate) fn install_processors(&mut self, cores: u32) {
        let processor = Processor { cores: vec![CpuCore::default(); cores as usize], ..Processor::default() };
        self.processors = vec![processor; self.nodes.len()];
        // Reports and charts take a server's capacity from its number of workers.
        for meta in Arc::make_mut(&mut self.meta).iter_mut().filter(|meta| meta.workers > 0) {
            meta.workers = cores;
        }
    }

    #[inline(always)]
    pub(crate) fn has_processors(&self) -> bool {
        !self.processors.is_empty()
    }

    /// Passes a message to a node's processor. Returns false if it needs no CPU time.
    #[inline(never)]
    pub(crate) fn submit_to_processor(
        &mut self,
        slot: u32,
        node: NodeId,
        demand: Nanos,
        query_time: Option<Nanos>,
    ) -> bool {
        let demand = query_time.filter(|time| *time > 0).unwrap_or(demand);
        if demand == 0 {
            return false;
        }
        let (event, state) = (&mut self.slots[slot as usize], &mut self.nodes[node.index()]);
        event.kind = EventKind::Served;
        event.cause = self.events;
        event.aux = demand;
        event.incarnation = state.incarnation;
        if query_time.is_some() {
            workers::enqueue(&mut self.slots, state, &mut self.machines[node.index()], slot);
        } else {
            state.queued += 1;
            self.processors[node.index()].waiting.push_back(slot);
        }
        self.assign_cores(node);
        true
    }

    /// Like [`Self::serve`], for a running node. Returns false for a preempted query that has time left.
    #[inline(never)]
    pub(super) fn serve_on_processor(&mut self, slot: u32, node: NodeId) -> bool {
        for core in &mut self.processors[node.index()].cores {
            if core.query == Some(slot) && core.query_end > self.now {
                self.queue.push(core.query_end, slot);
                return false;
            }
            core.query.take_if(|query| *query == slot);
            core.message.take_if(|message| *message == slot);
        }
        let event = self.slots[slot as usize];
        self.release(slot);
        self.record(Kind::Served, &event);
        self.assign_cores(node);
        true
    }

    /// Starts as many of the waiting messages as possible, protocol messages first.
    fn assign_cores(&mut self, node: NodeId) {
        let mut processor = std::mem::take(&mut self.processors[node.index()]);
        let Processor { cores, waiting, last_message_end } = &mut processor;
        // A protocol message takes an idle core if there is one, and otherwise preempts a query.
        while let Some(&slot) = waiting.front()
            && let Some(core) =
                cores.iter_mut().filter(|core| core.message.is_none()).min_by_key(|core| core.query.is_some())
        {
            waiting.pop_front();
            self.nodes[node.index()].queued -= 1;
            // An earlier message can take longer, for example if it started during a slow-CPU fault.
            *last_message_end = self.begin_message(slot, node).max(last_message_end.saturating_add(1));
            core.message = Some(slot);
            core.query_end = core.query_end.saturating_add(*last_message_end - self.now);
            self.queue.push(*last_message_end, slot);
        }
        for core in cores.iter_mut().filter(|core| core.is_idle()) {
            let Some(slot) = self.pop_waiting(node) else { break };
            core.query = Some(slot);
            core.query_end = self.begin_message(slot, node);
            self.queue.push(core.query_end, slot);
        }
        self.nodes[node.index()].busy = cores.iter().filter(|core| !core.is_idle()).count() as u32;
        self.processors[node.index()] = processor;
    }

    /// Starts work on a message, and returns the time at which it ends.
    fn begin_message(&mut self, slot: u32, node: NodeId) -> Nanos {
        let demand = self.slots[slot as usize].aux;
        self.machines[node.index()].count_job(&self.nodes[node.index()], demand);
        self.now.saturating_add(self.work_duration(node, demand))
    }

    /// Frees the cores of a process that has ended, and returns the slots of its waiting protocol messages.
    pub(crate) fn reset_processor(&mut self, node: NodeId) -> VecDeque<u32> {
        let Some(processor) = self.processors.get_mut(node.index()) else { return VecDeque::new() };
        processor.cores.fill(CpuCore::default());
        processor.last_message_end = 0;
        self.nodes[node.index()].queued -= processor.waiting.len() as u32;
        std::mem::take(&mut processor.waiting)
    }
}
