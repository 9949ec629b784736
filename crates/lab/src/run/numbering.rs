//! Numbers the nodes, events and kinds of message of all [instances](super::instance) of a run.
//!
//! Each instance's simulation has its own *local* numbers. In the whole run:
//!
//! - A node has the index of the process that it runs in. A database's client, for example, is part of a service.
//! - An event's number is its local one plus [`EVENTS_PER_INSTANCE`] times the index of its instance.
//! - The kinds of message of all instances form one list, in the order of the instances.
//!
//! So for the main instance, all three are the same as its local numbers.

use std::rc::Rc;

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::core::Core;
use netsplit_sim::declare::MessageKind;
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::view::Arg;
use netsplit_sim::{NodeId, Simulation};

use super::experiment::MAIN_INSTANCE;
use crate::i18n::labels;
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;

/// The size of each instance's range of event numbers. With up to 9,000 instances, they are exact in JavaScript.
pub(crate) const EVENTS_PER_INSTANCE: u64 = 1_000_000_000_000;
/// The kind of a message that does not fit in the run's list.
const UNLISTED_KIND: u8 = u8::MAX;

/// An entry in a run's list of message kinds.
pub(crate) struct ListedKind {
    /// The index of the instance that sends it.
    pub instance: usize,
    pub algorithm: &'static Algorithm,
    pub kind: &'static MessageKind,
}

/// Converts one instance's local numbers to those of the run.
#[derive(Clone, Default)]
pub(crate) struct Numbering {
    /// The index of the instance.
    pub index: usize,
    /// The run's index for each local node. Empty if they are the same.
    pub(super) hosts: Vec<NodeId>,
    /// The number of the algorithm's first kinds of message that this instance never sends.
    pub(super) unused_kinds: usize,
    /// The position of its first listed kind in `run_kinds`.
    first_kind: usize,
    /// The kinds of message of the whole run.
    pub run_kinds: Rc<[ListedKind]>,
}

/// Gives the instances of a new run their numbers.
pub(super) fn assign(instances: &mut [Instance]) {
    let mut kinds = Vec::new();
    for (index, instance) in instances.iter_mut().enumerate() {
        let (algorithm, numbering) = (instance.algorithm(), &mut instance.numbering);
        (numbering.index, numbering.first_kind) = (index, kinds.len());
        let used = algorithm.messages.iter().skip(numbering.unused_kinds);
        kinds.extend(used.map(|kind| ListedKind { instance: index, algorithm, kind }));
    }
    // A kind is stored in a `u8`, so drop the nested instances' kinds that do not fit.
    kinds.truncate(instances[MAIN_INSTANCE].algorithm().messages.len().max(UNLISTED_KIND.into()));
    let kinds: Rc<[ListedKind]> = kinds.into();
    instances.iter_mut().for_each(|instance| instance.numbering.run_kinds = kinds.clone());
}

impl Numbering {
    pub(crate) fn is_nested(&self) -> bool {
        self.index > 0
    }

    /// Finds the instance's simulation within that of the whole run. The main instance comes first, then the members of a
    /// design, and then the *overlay*, which is the monitoring.
    pub(crate) fn simulation_in<'a>(&self, run: &'a dyn Simulation) -> &'a dyn Simulation {
        let Some(position) = self.index.checked_sub(1) else { return run };
        match run.members().get(position) {
            Some(member) => member.simulation(),
            None => run.overlay().expect("the instance after the members is the overlay"),
        }
    }

    /// The run's index for a local node. The marker for "no node" stays as it is.
    pub(crate) fn node(&self, local: u32) -> u32 {
        self.hosts.get(local as usize).map_or(local, |host| host.0)
    }

    /// The first local node that runs in one of the run's nodes.
    pub(crate) fn local_node(&self, node: u32) -> NodeId {
        NodeId(self.hosts.iter().position(|host| host.0 == node).map_or(node, |local| local as u32))
    }

    /// The run's number for a local event. 0, which means "no event", stays 0.
    pub(crate) fn event(&self, local: u64) -> u64 {
        if local == 0 { 0 } else { self.index as u64 * EVENTS_PER_INSTANCE + local }
    }

    /// The index of a local kind of message in [`Self::run_kinds`].
    pub(crate) fn kind(&self, local: u8) -> u8 {
        let index = self.first_kind + usize::from(local).saturating_sub(self.unused_kinds);
        u8::try_from(index).unwrap_or(UNLISTED_KIND)
    }

    /// Converts the numbers in an observation.
    pub(crate) fn observation(&self, mut observation: Observation) -> Observation {
        observation.event = self.event(observation.event);
        observation.node.0 = self.node(observation.node.0);
        match &mut observation.kind {
            ObservationKind::Lost { receiver, message_kind: kind } => {
                (receiver.0, *kind) = (self.node(receiver.0), self.kind(*kind))
            }
            ObservationKind::Note { text, .. } => {
                for (_, arg) in &mut text.args {
                    if let Arg::Node(node) = arg {
                        *node = self.node(*node);
                    }
                }
            }
            _ => {}
        }
        observation
    }
}

/// The instance in which an event happens, and the event's local number. A number beyond the last instance's
/// range, such as `u64::MAX`, counts as a local number of the main instance.
pub(crate) fn locate_event(experiment: &Experiment, event: u64) -> (&Instance, u64) {
    let instance =
        usize::try_from(event / EVENTS_PER_INSTANCE).ok().and_then(|index| experiment.instances().get(index));
    instance.map_or((experiment.instance(), event), |instance| (instance, event % EVENTS_PER_INSTANCE))
}

/// Whether `simulation`, which belongs to this run, has run an event of any instance.
pub(crate) fn has_run(experiment: &Experiment, simulation: &dyn Simulation, event: u64) -> bool {
    let (instance, local) = locate_event(experiment, event);
    instance.numbering.simulation_in(simulation).events() >= local
}

/// The state of the engine that knows a node: the main instance's, unless monitoring has added the node.
pub(crate) fn core_in<'a>(experiment: &Experiment, simulation: &'a dyn Simulation, node: u32) -> &'a Core {
    let owner = experiment.instances().iter().find(|instance| instance.nodes().contains(&node));
    owner.unwrap_or(experiment.instance()).numbering.simulation_in(simulation).core()
}

/// Like [`core_in`], at the cursor.
pub(crate) fn core_of(experiment: &Experiment, node: u32) -> &Core {
    core_in(experiment, experiment.simulation.as_ref(), node)
}

/// The state of an engine that knows all nodes and faults. Monitoring adds its nodes last, so the last node's engine does.
pub(crate) fn whole_core(experiment: &Experiment) -> &Core {
    core_of(experiment, experiment.node_names.len().saturating_sub(1) as u32)
}

/// The kinds of message of all instances.
pub(crate) fn message_kinds(experiment: &Experiment) -> &[ListedKind] {
    &experiment.instance().numbering.run_kinds
}

/// The name by which documents refer to one of the [`message_kinds`], such as `Vote` or `db.Ack`.
pub(crate) fn message_id(experiment: &Experiment, kind: u8) -> Option<String> {
    let listed = message_kinds(experiment).get(usize::from(kind))?;
    Some(experiment.instances()[listed.instance].qualify(listed.kind.label))
}

/// The display name of one of the [`message_kinds`].
pub(crate) fn message_label(experiment: &Experiment, kind: u8) -> String {
    let listed = message_kinds(experiment).get(usize::from(kind));
    listed.map_or_else(|| "message".to_owned(), |listed| labels::message(listed.algorithm, listed.kind))
}
