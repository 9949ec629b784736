//! The entries of a timeline, and how each is handed to the simulator.

use netsplit_scenario::Fault;
use netsplit_sim::Simulation;
use netsplit_sim::fault;
use netsplit_sim::node::{self, NodeId};

use crate::run::experiment::Experiment;
use crate::run::timeline::leader::{engine_fault, leader_at};

/// Where an entry comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The fault at this index of the document.
    Fault(usize),
    /// One of those that the document's chaos entries made.
    Chaos(usize),
    /// The action at this index.
    Action(usize),
    /// The operation at this index.
    Operation(usize),
}

/// What happens.
#[derive(Clone, Debug)]
pub(crate) enum EntryKind {
    Fault(fault::Fault),
    /// A fault on the leader, whose names are resolved when it begins.
    OnLeader(Box<Fault>),
    Action(node::Action),
}

/// An entry of the time line.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub at: u64,
    pub origin: Origin,
    pub kind: EntryKind,
}

/// An entry as the engine takes it.
pub(crate) struct PreparedEntry {
    entry: fault::Entry,
    /// The leader that it hits, if it targets the leader and there is one.
    pub leader: Option<NodeId>,
}

impl Entry {
    /// Resolves the entry for a world that has run everything before the entry's instant.
    pub(crate) fn prepare(&self, x: &Experiment, world: &dyn Simulation) -> PreparedEntry {
        let (entry, leader) = match &self.kind {
            EntryKind::Fault(fault) => (fault::Entry::Fault(fault.clone()), None),
            EntryKind::Action(action) => (fault::Entry::Action(self.at, action.clone()), None),
            EntryKind::OnLeader(fault) => {
                let node = leader_at(self.at, world, x.instance().algorithm());
                (fault::Entry::Fault(engine_fault(x, self, fault, node)), node)
            }
        };
        PreparedEntry { entry, leader }
    }
}

impl PreparedEntry {
    pub(crate) fn schedule(self, world: &mut dyn Simulation) {
        match self.entry {
            fault::Entry::Fault(fault) => world.schedule_fault(fault),
            fault::Entry::Action(at, action) => world.schedule_action(at, action),
        };
    }
}
