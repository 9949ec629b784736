//! The entries of a timeline, and how each is scheduled in the simulation.

use netsplit_scenario::Fault;
use netsplit_sim::Simulation;
use netsplit_sim::fault;
use netsplit_sim::node::{self, NodeId};

use crate::run::experiment::Experiment;
use crate::run::timeline::leader::{engine_fault, leader_at};

/// The part of the scenario that an entry comes from. Each variant holds an index into the corresponding
/// list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    Fault(usize),
    /// An index into the random faults that the scenario's `chaos` entries generate.
    Chaos(usize),
    Action(usize),
    Operation(usize),
}

/// The effect of an entry, in the simulator's terms. Client operations are actions too.
#[derive(Clone, Debug)]
pub(crate) enum EntryKind {
    Fault(fault::Fault),
    /// A fault that targets the leader. It stays in its document form until it begins and the leader is
    /// known.
    OnLeader(Box<Fault>),
    Action(node::Action),
}

/// A fault or action that happens at a fixed time.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// The time (ns).
    pub at: u64,
    pub origin: Origin,
    pub kind: EntryKind,
}

/// A fully resolved entry, ready to be scheduled.
pub(crate) struct PreparedEntry {
    entry: fault::Entry,
    /// The leader that it hits, if it targets the leader and there is one.
    pub leader: Option<NodeId>,
}

impl Entry {
    /// Resolves the entry against `simulation`, which must have run all events before the entry's time.
    pub(crate) fn prepare(&self, experiment: &Experiment, simulation: &dyn Simulation) -> PreparedEntry {
        let (entry, leader) = match &self.kind {
            EntryKind::Fault(fault) => (fault::Entry::Fault(fault.clone()), None),
            EntryKind::Action(action) => (fault::Entry::Action(self.at, action.clone()), None),
            EntryKind::OnLeader(fault) => {
                let node = leader_at(self.at, simulation, experiment.instance().algorithm());
                (fault::Entry::Fault(engine_fault(experiment, self, fault, node)), node)
            }
        };
        PreparedEntry { entry, leader }
    }
}

impl PreparedEntry {
    pub(crate) fn schedule(self, simulation: &mut dyn Simulation) {
        match self.entry {
            fault::Entry::Fault(fault) => simulation.schedule_fault(fault),
            fault::Entry::Action(at, action) => simulation.schedule_action(at, action),
        };
    }
}
