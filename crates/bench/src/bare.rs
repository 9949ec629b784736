//! The bare loop: a minimal event loop that gives an upper bound on the engine's speed.
//!
//! It runs the workloads directly on the standard library's binary heap, without nodes, links, faults, a
//! trace or a trace hash.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::time::Nanos;

use crate::workload::{
    LATENCY, MAX_DELAY, MEAN_INTERARRIVAL_TIME, MEAN_SERVICE_TIME, MIN_DELAY, NODES, Run, SOURCE_LATENCY,
    Workload,
};

/// Starts a workload.
pub fn start(workload: Workload) -> Box<dyn Run> {
    let mut queue = EventQueue::default();
    match workload {
        Workload::PingPong => {
            queue.push(0, Event { from: 1, to: 0, payload: 0 });
            Box::new(PingPong { queue, received: [0; 2] })
        }
        Workload::Random => {
            (0..NODES).for_each(|node| queue.push(0, Event { from: node, to: node, payload: 0 }));
            Box::new(Random { queue, rng: Rng::default(), received: vec![0; NODES as usize] })
        }
        Workload::Queue => {
            queue.push(0, server_event(TIMER, 0));
            Box::new(Server { queue, rng: Rng::default(), busy: false, waiting: VecDeque::new() })
        }
    }
}

/// The number of low bits of a heap key that hold the index of the event's slot.
const SLOT_BITS: u32 = 24;
/// Marks the end of the free list.
const NO_SLOT: u32 = u32::MAX;

/// A message or a timer.
#[derive(Clone, Copy)]
struct Event {
    from: u32,
    /// The receiver. The M/M/1 workload has no use for one, and stores the kind of event here.
    to: u32,
    /// The ball's hop count, or the customer's service time in nanoseconds.
    payload: u64,
}

/// An entry of the slab.
struct Slot {
    event: Event,
    /// While the slot is free: the next free slot, or `NO_SLOT`.
    next_free: u32,
}

/// A priority queue of events. The events are stored in a slab with a free list, so that the heap has to move
/// only 16-byte keys.
struct EventQueue {
    /// Each key is the event's time, followed by its sequence number and slot packed into one `u64`.
    heap: BinaryHeap<Reverse<(Nanos, u64)>>,
    slab: Vec<Slot>,
    first_free: u32,
    /// The number of events pushed so far. It orders events that have the same time.
    sequence: u64,
}

impl Default for EventQueue {
    fn default() -> Self {
        Self { heap: BinaryHeap::new(), slab: Vec::new(), first_free: NO_SLOT, sequence: 0 }
    }
}

// These methods must not be inlined. With only one event pending, the compiler could otherwise optimize the
// heap away.
impl EventQueue {
    #[inline(never)]
    fn push(&mut self, time: Nanos, event: Event) {
        let slot = self.first_free;
        let slot = if slot == NO_SLOT {
            self.slab.push(Slot { event, next_free: NO_SLOT });
            self.slab.len() as u32 - 1
        } else {
            self.first_free = self.slab[slot as usize].next_free;
            self.slab[slot as usize].event = event;
            slot
        };
        self.sequence += 1;
        self.heap.push(Reverse((time, (self.sequence << SLOT_BITS) | u64::from(slot))));
    }

    #[inline(never)]
    fn pop(&mut self) -> Option<(Nanos, Event)> {
        let Reverse((time, sequence_and_slot)) = self.heap.pop()?;
        let slot = sequence_and_slot as u32 & ((1 << SLOT_BITS) - 1);
        let entry = &mut self.slab[slot as usize];
        entry.next_free = self.first_free;
        self.first_free = slot;
        Some((time, entry.event))
    }
}

/// A counter-based random number generator.
#[derive(Default)]
struct Rng(u64);

impl Rng {
    fn next_u64(&mut self) -> u64 {
        self.0 += 1;
        draw::keyed(7, self.0)
    }
}

struct PingPong {
    queue: EventQueue,
    received: [u64; 2],
}

impl Run for PingPong {
    fn advance(&mut self, events: u64) {
        for _ in 0..events {
            let Some((now, Event { from, to, payload })) = self.queue.pop() else { return };
            self.received[to as usize] += 1;
            self.queue.push(now + LATENCY, Event { from: to, to: from, payload: payload + 1 });
        }
    }
}

struct Random {
    queue: EventQueue,
    rng: Rng,
    received: Vec<u64>,
}

impl Run for Random {
    fn advance(&mut self, events: u64) {
        let delay = Distribution::Uniform { min: MIN_DELAY, max: MAX_DELAY };
        for _ in 0..events {
            let Some((now, Event { to: node, payload, .. })) = self.queue.pop() else { return };
            self.received[node as usize] += 1;
            let to = draw::below(self.rng.next_u64(), NODES);
            self.queue.push(now + delay.sample(self.rng.next_u64()), Event { from: node, to, payload });
        }
    }
}

// The kinds of event in the M/M/1 workload.
const TIMER: u32 = 0;
const ARRIVAL: u32 = 1;
const COMPLETION: u32 = 2;

/// Creates an event of the M/M/1 workload, with its kind in the `to` field.
fn server_event(kind: u32, payload: u64) -> Event {
    Event { from: 0, to: kind, payload }
}

/// The M/M/1 workload: both the source of customers and the server.
struct Server {
    queue: EventQueue,
    rng: Rng,
    busy: bool,
    /// The service times of the waiting customers.
    waiting: VecDeque<Nanos>,
}

impl Run for Server {
    fn advance(&mut self, events: u64) {
        let (interarrival, service) = (
            Distribution::Exponential { mean: MEAN_INTERARRIVAL_TIME },
            Distribution::Exponential { mean: MEAN_SERVICE_TIME },
        );
        for _ in 0..events {
            let Some((now, Event { to: kind, payload, .. })) = self.queue.pop() else { return };
            match kind {
                TIMER => {
                    let service_time = service.sample(self.rng.next_u64());
                    self.queue.push(now + SOURCE_LATENCY, server_event(ARRIVAL, service_time));
                    self.queue.push(now + interarrival.sample(self.rng.next_u64()), server_event(TIMER, 0));
                }
                ARRIVAL if self.busy => self.waiting.push_back(payload),
                ARRIVAL => {
                    self.busy = true;
                    self.queue.push(now + payload, server_event(COMPLETION, payload));
                }
                // `COMPLETION`: serve the next customer, if there is one.
                _ => match self.waiting.pop_front() {
                    Some(service_time) => {
                        self.queue.push(now + service_time, server_event(COMPLETION, service_time))
                    }
                    None => self.busy = false,
                },
            }
        }
    }

    fn in_system(&self) -> usize {
        self.waiting.len() + usize::from(self.busy)
    }
}
