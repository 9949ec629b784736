//! The types with which a simulation reports on the others that run inside it.
//!
//! The simulations of one run are its *instances*. Each has its own event queue, and numbers its own nodes, events and
//! kinds of message. Instance 0 is the outermost simulation. The *nested* instances follow: its
//! [members](crate::Simulation::members), and then its [overlay](crate::Simulation::overlay).

use crate::history::Observation;

/// An event in one of a run's instances.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InstanceEvent {
    /// The index of the instance.
    pub instance: u32,
    /// The event's number in that instance.
    pub event: u64,
}

/// An observation that a nested instance has made.
#[derive(Clone, Debug)]
pub struct NestedObservation {
    /// The index of the instance.
    pub instance: u32,
    /// The number of events that instance 0 had run before it.
    pub after: u64,
    /// The observation, with the instance's own numbers. Only a fault's index is that of instance 0.
    pub observation: Observation,
}

impl NestedObservation {
    /// Places an observation in the run.
    pub fn new(instance: u32, after: u64, observation: Observation) -> Self {
        Self { instance, after, observation }
    }
}
