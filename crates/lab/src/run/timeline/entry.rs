//! The entries of a timeline, and how each is scheduled in the simulation.

use netsplit_scenario::Fault;
use netsplit_sim::Simulation;
use netsplit_sim::composite::WHOLE_MEMBER;
use netsplit_sim::fault;
use netsplit_sim::node::{self, NodeId};
use netsplit_sim::time::Nanos;

use crate::run::experiment::Experiment;
use crate::run::setup::{node_index, part_name};
use crate::run::timeline::leader::{engine_fault, is_leader_name, named_leader, targeted_leaders};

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
    /// The time.
    pub at: Nanos,
    pub origin: Origin,
    pub kind: EntryKind,
}

/// A fully resolved entry, ready to be scheduled.
pub(crate) struct PreparedEntry {
    entry: fault::Entry,
    /// The leaders that it hits, if it targets any.
    pub leaders: Vec<NodeId>,
}

impl Entry {
    /// Resolves the entry against `simulation`, which must have run all events before the entry's time.
    pub(crate) fn prepare(&self, experiment: &Experiment, simulation: &dyn Simulation) -> PreparedEntry {
        let mut leaders = Vec::new();
        let entry = match &self.kind {
            EntryKind::Fault(fault) => fault::Entry::Fault(fault.clone()),
            EntryKind::Action(action) => {
                let mut action = action.clone();
                // A name that is not a node's, such as `db` or `db.leader`, is still unresolved.
                if let (None, Origin::Action(index)) = (action.node, self.origin)
                    && let Some(name) = &experiment.scenario.actions[index].node
                {
                    address_part(experiment, simulation, name, self.at, &mut action);
                }
                fault::Entry::Action(self.at, action)
            }
            EntryKind::OnLeader(fault) => {
                leaders = targeted_leaders(experiment, simulation, fault);
                fault::Entry::Fault(engine_fault(experiment, self, fault, &leaders))
            }
        };
        PreparedEntry { entry, leaders }
    }
}

/// Points an action at the nested instance, or at its leader, that `name` stands for at `time`.
fn address_part(
    experiment: &Experiment,
    simulation: &dyn Simulation,
    name: &str,
    time: Nanos,
    action: &mut node::Action,
) {
    let nested = experiment.nested_instances();
    if nested.iter().all(|instance| instance.name() != part_name(name)) {
        return;
    }
    if is_leader_name(name) {
        // Without a leader, the action goes to a node that does not exist, and so has no effect.
        action.node = Some(named_leader(nested, simulation, name, time).unwrap_or(NodeId(u32::MAX)));
    } else {
        let first = experiment.groups.expand(name).first().and_then(|node| node_index(simulation, node));
        // Any node identifies the instance, and `WHOLE_MEMBER` says that the action is not for that node alone.
        action.node = first.map(NodeId);
        action.args = vec![WHOLE_MEMBER];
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
