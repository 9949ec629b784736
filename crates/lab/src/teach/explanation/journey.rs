//! Follows the messages that a request causes, and finds out what becomes of each.
//!
//! An event belongs to the request if its cause does. That would soon include everything, because an acknowledgment
//! triggers the next batch and a message resets a timer. So each attempt follows a kind of message only once per link,
//! and the only timers that count are the client's.

use netsplit_sim::NodeId;
use netsplit_sim::core::Core;
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;

use crate::run::experiment::Experiment;
use crate::run::numbering::EVENTS_PER_INSTANCE;
use crate::run::time_travel::replay::Replay;
use crate::run::trace::{NO_NODE, TraceRecord, cores};

/// A broadcast in a large cluster is not followed beyond this many messages.
const MAX_HOPS: usize = 500;

/// The state of a message at the end of the journey.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Delivered,
    /// The receiver is down.
    Crashed,
    /// The receiver is paused.
    Paused,
    /// A partition or a cut link is in the way.
    Blocked,
    /// One of those three obstacles appeared while it was in flight.
    Interrupted,
    /// It is lost for another reason.
    Dropped,
    /// It is still in flight.
    Late,
}

/// One message.
#[derive(Clone, Copy)]
pub(super) struct Hop {
    pub from: u32,
    pub to: u32,
    pub kind: u8,
    /// The time at which it was sent.
    pub sent: Nanos,
    pub fate: Fate,
}

pub(super) struct Journey {
    /// In the order in which they were sent.
    pub hops: Vec<Hop>,
    /// The last event.
    pub end: Option<TraceRecord>,
    /// All messages from and to the client, whichever request they belong to.
    pub client_traffic: Vec<Hop>,
    /// The run at the last event.
    pub replay: Replay,
}

impl Journey {
    /// Follows the request that `client` begins in the event `first`, up to the event `last` or the time `until`.
    pub(super) fn follow(run: &Experiment, client: u32, first: u64, last: u64, until: Nanos) -> Self {
        let mut replay = Replay::before_event(run, first);
        replay.run_to_event(run, first - 1, until);
        let mut tracker = Tracker { client, first, ..Tracker::default() };
        let mut records = Vec::new();
        let mut observations = Vec::new();
        let mut end = None;
        let mut is_done = false;
        while !is_done && replay.simulation.events() < last {
            // One event at a time, so that the state of the network is that at each loss.
            is_done = replay.trace_slice(run, until, 1, &mut records, Some(&mut observations));
            let event_count = tracker.events.len();
            for record in records.drain(..) {
                tracker.visit(&record, &observations, replay.simulation.core());
                if end.is_none() && record.event == last {
                    end = Some(record);
                }
            }
            if tracker.events.len() > event_count {
                let is_obstructed = |hop: &Hop| hop.sent == replay.simulation.now() && hop.fate != Fate::Late;
                tracker.obstructed.extend(in_flight(run, &replay).into_iter().filter(is_obstructed));
            }
            observations.clear();
        }
        for hop in in_flight(run, &replay) {
            let is_caused = tracker.events.values().any(|event| *event == (hop.from, hop.sent));
            tracker.add(hop, is_caused);
        }
        small::sort_by_key(&mut tracker.hops, |hop| u64::from(hop.to));
        small::sort_by_key(&mut tracker.hops, |hop| hop.sent);
        Self { hops: tracker.hops, end, client_traffic: tracker.client_traffic, replay }
    }
}

fn in_flight(run: &Experiment, replay: &Replay) -> Vec<Hop> {
    let mut hops = Vec::new();
    for (instance, core) in cores(run, replay.simulation.as_ref()) {
        for message in core.in_flight() {
            let [from, to] = [message.from, message.to].map(|node| instance.numbering.node(node.0));
            let fate = obstacle(core, message.from.0, message.to.0).unwrap_or(Fate::Late);
            hops.push(Hop {
                from,
                to,
                kind: instance.numbering.kind(message.kind),
                sent: message.sent,
                fate,
            });
        }
    }
    hops
}

/// Collects the events and the messages that belong to one request, as a replay goes on.
#[derive(Default)]
struct Tracker {
    client: u32,
    /// The event in which the request begins.
    first: u64,
    /// The request's events, each with its node and time.
    events: Map<u64, (u32, u64)>,
    hops: Vec<Hop>,
    /// The index in `hops` at which the client's latest attempt begins.
    attempt_start: usize,
    /// The messages that had an obstacle when they were sent. It may be gone by the time that they are given up on.
    obstructed: Vec<Hop>,
    client_traffic: Vec<Hop>,
}

impl Tracker {
    fn visit(&mut self, record: &TraceRecord, observations: &[Observation], core: &Core) {
        let is_caused = self.events.get(&record.cause).is_some();
        let hop =
            |fate| Hop { from: record.peer, to: record.node, kind: record.label, sent: record.sent, fate };
        let belongs = match record.kind {
            Kind::Lost => {
                let fate = obstacle(core, record.peer, record.node).filter(|fate| *fate != Fate::Paused);
                let lost = hop(fate.unwrap_or(Fate::Dropped));
                if is_caused && record.time == record.sent {
                    self.obstructed.push(lost);
                }
                // A loss on arrival is an event of its own, and may tell the sender that its connection was refused.
                let is_part_of_request = self.add(lost, is_caused);
                is_part_of_request && record.cause != record.event
            }
            _ if record.event == self.first => true,
            Kind::Arrive => self.add(hop(Fate::Delivered), is_caused),
            // A call to a part of a design, and its result, appear as timers.
            Kind::Timer => {
                let changes_instance =
                    record.event / EVENTS_PER_INSTANCE != record.cause / EVENTS_PER_INSTANCE;
                is_caused && (record.node == self.client || changes_instance)
            }
            _ => is_caused,
        };
        let begins_another = |it: &Observation| {
            (it.event, it.node.0) == (record.event, self.client)
                && matches!(it.kind, ObservationKind::Invoke { .. })
        };
        if belongs && (record.event == self.first || !observations.iter().any(begins_another)) {
            // A scripted request begins in an event without a node.
            let node = if record.node == NO_NODE { self.client } else { record.node };
            self.events.insert(record.event, (node, record.time));
        }
    }

    /// Records a message. Returns whether it belongs to the request.
    fn add(&mut self, mut hop: Hop, is_caused: bool) -> bool {
        if hop.from == hop.to {
            return is_caused;
        }
        if hop.fate != Fate::Delivered {
            let obstructed = self.obstructed.iter().find(|obstructed| {
                (obstructed.from, obstructed.to, obstructed.sent) == (hop.from, hop.to, hop.sent)
            });
            hop.fate = match (obstructed, hop.fate) {
                (Some(obstructed), _) => obstructed.fate,
                (None, Fate::Crashed | Fate::Paused | Fate::Blocked) => Fate::Interrupted,
                (None, fate) => fate,
            };
        }
        if hop.to == self.client || hop.from == self.client {
            self.client_traffic.push(hop);
        }
        if is_caused && hop.from == self.client && hop.fate == Fate::Delivered {
            self.attempt_start = self.hops.len();
        }
        let repeats = |other: &Hop| (other.from, other.to, other.kind) == (hop.from, hop.to, hop.kind);
        let is_new = || hop.from == self.client || !self.hops[self.attempt_start..].iter().any(repeats);
        let belongs = is_caused && self.hops.len() < MAX_HOPS && is_new();
        if belongs {
            self.hops.push(hop);
        }
        belongs
    }
}

/// Returns the obstacle that keeps a message between two nodes from arriving at the moment.
pub(super) fn obstacle(core: &Core, from: u32, to: u32) -> Option<Fate> {
    let (_, receiver) = core.nodes.get(from as usize).zip(core.nodes.get(to as usize))?;
    if receiver.absent {
        None
    } else if !receiver.up {
        Some(Fate::Crashed)
    } else if core.is_cut(NodeId(from), NodeId(to)) {
        Some(Fate::Blocked)
    } else {
        receiver.paused().then_some(Fate::Paused)
    }
}
