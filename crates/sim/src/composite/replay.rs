//! Repeats a member's run without the rest of its composite.

use std::cell::RefCell;
use std::rc::Rc;

use super::member::core_of;
use crate::chunked::Chunked;
use crate::cluster::{Simulation, Stop};
use crate::core::Core;
use crate::core::port::Delivery;
use crate::fault::Fault;
use crate::history::Observation;
use crate::node::{Action, NodeId};
use crate::scene::{Scene, SceneContext};
use crate::time::Nanos;
use crate::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData};

/// The inputs for a [replay](super::Member::replay). Clones share them, so refilling one feed also updates
/// every snapshot of the replay.
#[derive(Clone, Debug, Default)]
pub struct Feed(pub(super) Rc<RefCell<Chunked<Delivery>>>);

pub(super) struct Replay {
    simulation: Box<dyn Simulation>,
    feed: Feed,
    /// The number of inputs that have been scheduled.
    delivered: usize,
}

impl Replay {
    pub(super) fn new(simulation: Box<dyn Simulation>, feed: Feed) -> Self {
        Self { simulation, feed, delivered: 0 }
    }
}

impl Simulation for Replay {
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop {
        let last_event = self.events().saturating_add(max_events);
        loop {
            // An input is scheduled at the last moment, so that a snapshot holds none from its future.
            let next = self.feed.0.borrow().get(self.delivered).copied().filter(|next| next.at <= until);
            let budget = last_event.saturating_sub(self.events());
            let stop = self.simulation.run(next.map_or(until, |next| next.at - 1), budget);
            let core = core_of(self.simulation.as_mut());
            core.port.outputs.clear();
            match (stop, next) {
                (Stop::Time | Stop::Idle, Some(next)) => core.deliver(next),
                _ => return stop,
            }
            self.delivered += 1;
        }
    }
    fn fork(&self) -> Box<dyn Simulation> {
        Box::new(Self { simulation: self.simulation.fork(), feed: self.feed.clone(), ..*self })
    }
    fn core(&self) -> &Core {
        self.simulation.core()
    }
    fn trace_hash(&self) -> u128 {
        self.simulation.trace_hash()
    }
    fn schedule_fault(&mut self, fault: Fault) -> usize {
        self.simulation.schedule_fault(fault)
    }
    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize {
        self.simulation.schedule_action(at, action)
    }
    fn end_fault(&mut self, index: usize, at: Nanos) {
        self.simulation.end_fault(index, at);
    }
    fn record_details(&mut self, listening: bool) {
        self.simulation.record_details(listening);
    }
    fn watch_invariants(&mut self, watching: bool) {
        self.simulation.watch_invariants(watching);
    }
    fn drain(&mut self, into: &mut Vec<Observation>) {
        self.simulation.drain(into);
    }
    fn observe(&self, node: NodeId, detail: Detail) -> NodeView {
        self.simulation.observe(node, detail)
    }
    fn overview(&self) -> ClusterView {
        self.simulation.overview()
    }
    fn scene(&self, context: &SceneContext<'_>) -> Scene {
        self.simulation.scene(context)
    }
    fn data(&self) -> StoredData {
        self.simulation.data()
    }
    fn data_covers_disks(&self) -> bool {
        self.simulation.data_covers_disks()
    }
    fn key_owner(&self, key: u64) -> Option<u32> {
        self.simulation.key_owner(key)
    }
    fn locate_key(&self, key: &str) -> Option<KeyLocation> {
        self.simulation.locate_key(key)
    }
    fn footprint(&self) -> usize {
        self.simulation.footprint()
    }
}
