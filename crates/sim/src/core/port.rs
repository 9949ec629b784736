//! The port through which a simulation exchanges work with the others in a
//! [`Composite`](crate::composite::Composite).
//!
//! Inputs are events in the ordinary queue, so they wait for a paused process and are discarded if it has
//! ended. Outputs collect in a list, which the composite empties after each event.

use super::{Core, Event, EventKind};
use crate::composite::{Body, Call, Finished, Input, JobId, Signal, Words};
use crate::history::Function;
use crate::instance::InstanceEvent;
use crate::node::{Action, NodeId};
use crate::small::Map;
use crate::time::Nanos;

/// Sorts inputs after the faults and actions at the same time.
const FIRST_INPUT_ORDER: u64 = 1 << 37;

/// An input for one process.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Inbound {
    /// A member's client starts an operation.
    Operation {
        ticket: u64,
        function: Function,
        key: u64,
        value: u64,
        server: Option<NodeId>,
        query_time: Nanos,
    },
    /// A job that a member's node delegated has ended.
    Finish { job: u64, end: JobEnd },
    /// An input for a node of the front.
    Front(Input),
    /// A container on a node of the front has started or exited.
    Container { key: u64, is_running: bool },
    /// A signal for a member's node.
    MemberSignal(Signal),
    /// A signal for a node of the front.
    HostSignal { member: u32, words: Words, body: Option<(Body, Nanos)> },
}

/// The result of a delegated job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobEnd {
    Failed,
    Succeeded,
    Throttled,
}

/// An input with its destination. A member's run is a function of these and its faults.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Delivery {
    pub at: Nanos,
    pub node: NodeId,
    /// The incarnation that the input is meant for.
    pub incarnation: u32,
    pub input: Inbound,
    /// The event that produced it.
    pub source: InstanceEvent,
}

/// An output of one process.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Outbound {
    /// A node of the front calls a member, with this query time.
    Call(Call, Nanos),
    /// A node of the front has ended a job.
    Finish { job: JobId, end: JobEnd },
    /// A member's client started the operation for this ticket under this number, or does not offer it.
    Started { ticket: u64, number: Option<u64> },
    /// A member's node hands over the request or message with this token.
    Delegate { job: u64, token: u64, container: Option<u64> },
    /// A container on a member's node has started or exited.
    Container { key: u64, is_running: bool },
    /// A member's node signals its host.
    SignalHost(Signal),
    /// A node of the front signals the node that it hosts in a member.
    SignalMember { member: u32, words: Words, body: Option<Body> },
}

/// A job that a node has delegated and is waiting for.
#[derive(Clone, Copy, Debug)]
struct Delegated {
    /// The slot that holds the node's timer value. It is not in the queue.
    slot: u32,
    token: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Port {
    /// Whether each node is attached to a process of the front. Empty outside a composite.
    pub attached: Vec<bool>,
    pub outputs: Vec<(NodeId, Outbound)>,
    pub measurements: Vec<crate::telemetry::Measurement>,
    /// The input that the latest event delivered to a node of the front.
    pub ready: Option<(NodeId, Inbound)>,
    /// The action that carried the latest input. The next one reuses its allocations.
    pub spare_action: Option<Action>,
    /// The query time of the operation that a client is starting, or 0.
    pub query_time: Nanos,
    /// The inputs in the queue, by slot.
    pending: Map<u32, (Inbound, InstanceEvent)>,
    /// The sources of the inputs that ran at `sources_time`, by event number.
    sources: Map<u64, InstanceEvent>,
    sources_time: Nanos,
    /// The number of inputs so far, which orders those at the same time.
    inputs: u64,
    /// The unfinished jobs, by job number.
    delegated: Map<u64, Delegated>,
    /// The number of the latest job.
    jobs: u64,
    /// The latest job to end, and the number of the event that reports it.
    finished: Option<(u64, Finished)>,
}

impl Core {
    /// Schedules an input. Its place among events at the same time does not depend on when this is called.
    pub(crate) fn deliver(&mut self, delivery: Delivery) {
        let Delivery { at, node, incarnation, input, source } = delivery;
        let slot = self.allocate();
        self.fill(slot, at, Event { kind: EventKind::Input, node: node.0, incarnation, ..Event::BLANK });
        self.port.pending.insert(slot, (input, source));
        self.port.inputs += 1;
        self.queue.push_schedule(at, FIRST_INPUT_ORDER + self.port.inputs, slot);
    }

    /// Frees the slot of an input that is due, and returns the input if its process can handle it now.
    pub(crate) fn take_input(&mut self, slot: u32) -> Option<(Inbound, InstanceEvent)> {
        if !self.check_runnable(slot) {
            if self.slots[slot as usize].kind == EventKind::Free {
                self.port.pending.remove(&slot);
            }
            return None;
        }
        self.release(slot);
        self.port.pending.remove(&slot)
    }

    /// Notes that the next event is an input that `source` has produced.
    pub(crate) fn set_next_source(&mut self, source: InstanceEvent) {
        let previous_time = std::mem::replace(&mut self.port.sources_time, self.now);
        if previous_time != self.now {
            self.port.sources.clear();
        }
        self.port.sources.insert(self.events + 1, source);
    }

    /// Returns the event in another instance that caused this one. Only the inputs at the latest time are remembered.
    pub fn source_of(&self, event: u64) -> Option<InstanceEvent> {
        self.port.sources.get(&event).copied()
    }

    /// Starts a delegated job. The caller stores the node's timer value under the returned slot.
    pub(crate) fn delegate(&mut self, node: NodeId, token: u64, container: Option<u64>) -> u32 {
        let slot = self.allocate();
        self.fill(slot, self.now, self.local_event(EventKind::JobDone, node));
        self.port.jobs += 1;
        let job = self.port.jobs;
        self.port.delegated.insert(job, Delegated { slot, token });
        self.port.outputs.push((node, Outbound::Delegate { job, token, container }));
        slot
    }

    /// Ends a delegated job, and returns the slot whose timer the next event must fire.
    pub(crate) fn finish_delegated(&mut self, job: u64, end: JobEnd) -> Option<u32> {
        let Delegated { slot, token } = self.port.delegated.remove(&job)?;
        let finished =
            Finished { token, succeeded: end == JobEnd::Succeeded, is_throttled: end == JobEnd::Throttled };
        self.port.finished = Some((self.events + 1, finished));
        Some(slot)
    }

    /// Returns the delegated job whose end the current event reports.
    pub(crate) fn finished_job(&self) -> Option<Finished> {
        self.port.finished.filter(|(event, _)| *event == self.events).map(|(_, finished)| finished)
    }

    /// Forgets the delegated jobs of a process that has ended.
    pub(crate) fn drop_delegated(&mut self, node: u32) {
        let mut delegated = std::mem::take(&mut self.port.delegated);
        delegated.retain(|_, job| {
            let is_dropped = self.slots[job.slot as usize].node == node;
            if is_dropped {
                self.release(job.slot);
            }
            !is_dropped
        });
        self.port.delegated = delegated;
    }
}

impl Inbound {
    /// Summarizes the input for the trace hash.
    pub(crate) fn digest(&self) -> u64 {
        let body = |body: Option<Body>| body.map_or(0, |body| crate::digest::of(&body.0));
        match *self {
            Self::Operation { function, key, value, .. } => crate::digest::of(&[function as u64, key, value]),
            Self::Finish { job, end } => crate::digest::of(&[job, end as u64]),
            Self::Front(Input::Returned { ticket, value, .. }) => crate::digest::of(&[ticket, body(value)]),
            Self::Front(Input::Job { body: job_body, .. }) => body(job_body),
            Self::Container { key, is_running } => crate::digest::of(&[key, u64::from(is_running)]),
            Self::MemberSignal(Signal { words, .. }) | Self::HostSignal { words, .. } => {
                crate::digest::of(&words)
            }
        }
    }
}
