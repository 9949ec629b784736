//! Records how long calls wait for a worker inside a member.
//!
//! A member's messages carry no trace context, so a call is followed by causality: the event that starts it causes
//! an arrival at a server, which causes the event in which a worker finishes. Only this first hop is followed.

use std::collections::BTreeMap;

use crate::chunked::Chunked;
use crate::core::Core;
use crate::node::NodeId;
use crate::time::{Nanos, TimeRange};
use crate::trace::Kind;

/// The number of calls whose requests can be on their way. It bounds the memory for those that never arrive.
const MAX_IN_FLIGHT: usize = 4096;

/// A call's time at a server whose workers were all busy when it arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueWait {
    /// The call's [`ticket`](super::Call::ticket).
    pub ticket: u64,
    /// The member's node at which it waited.
    pub server: NodeId,
    /// When it joined the queue.
    pub arrived: Nanos,
    /// When a worker worked on it. `None` until a worker has finished it.
    pub service: Option<TimeRange>,
}

#[derive(Clone, Copy, Debug)]
struct Queued {
    wait: QueueWait,
    demand: Nanos,
    incarnation: u32,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Waits {
    /// The tickets of the calls that have not arrived, by the event that started them.
    in_flight: BTreeMap<u64, u64>,
    /// The calls that no worker has finished, by the event in which they arrived.
    queued: BTreeMap<u64, Queued>,
    /// The calls that a worker has finished, in that order.
    served: Chunked<QueueWait>,
}

impl Waits {
    /// Starts following a call that the latest event has sent.
    pub(super) fn follow(&mut self, ticket: u64, core: &Core) {
        if self.in_flight.len() == MAX_IN_FLIGHT {
            self.in_flight.pop_first();
        }
        self.in_flight.insert(core.events, ticket);
    }

    /// Takes the latest event into account.
    pub(super) fn update(&mut self, core: &Core) {
        if self.in_flight.is_empty() && self.queued.is_empty() {
            return;
        }
        let mut records = core.trace.iter().rev().take_while(|record| record.event == core.events);
        let Some(record) = records.find(|record| record.kind != Kind::Lost) else { return };
        let server = NodeId(record.node);
        match record.kind {
            Kind::Arrive => {
                let Some(ticket) = self.in_flight.remove(&record.cause()) else { return };
                let tail = core.slots.get(core.machines[server.index()].queue_tail as usize);
                let Some(message) = tail.filter(|message| message.cause == core.events) else { return };
                let wait = QueueWait { ticket, server, arrived: core.now, service: None };
                let incarnation = core.nodes[server.index()].incarnation;
                self.queued.insert(core.events, Queued { wait, demand: message.aux, incarnation });
            }
            Kind::Served => {
                let Some(Queued { wait, demand, .. }) = self.queued.remove(&record.cause()) else { return };
                let dequeued = core.now.saturating_sub(core.work_duration(server, demand)).max(wait.arrived);
                self.served
                    .push(QueueWait { service: Some(TimeRange { start: dequeued, end: core.now }), ..wait });
            }
            // A crash empties the queue.
            Kind::Schedule | Kind::Start => self
                .queued
                .retain(|_, call| call.incarnation == core.nodes[call.wait.server.index()].incarnation),
            _ => {}
        }
    }

    /// Iterates over the waits that had not ended before `time`.
    pub(super) fn since(&self, time: Nanos) -> impl Iterator<Item = QueueWait> {
        let served = self
            .served
            .iter()
            .rev()
            .take_while(move |wait| wait.service.is_some_and(|service| service.end >= time));
        served.copied().chain(self.queued.values().map(|call| call.wait))
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let maps = self.in_flight.len() * size_of::<(u64, u64)>() + self.queued.len() * size_of::<Queued>();
        maps + self.served.heap_bytes()
    }
}
