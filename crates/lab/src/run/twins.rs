//! Carries out a scenario's `byzantine` faults with the engine's [twins](netsplit_sim::twins).
//!
//! A *twin* is a second copy of a server with the same identity. Both run correct code, but together they can tell
//! different nodes different things, as a Byzantine server would. `identity` maps a twin's name to its server's.
//!
//! A twin is a node of the run from time 0, and stays absent until its fault begins. A run without such a fault has no
//! extra nodes, so adding or removing one reopens the run. An absent node changes no event, so the past stays the same.

use netsplit_scenario::names::NameSet;
use netsplit_scenario::twins::{identity, twin_name};
use netsplit_scenario::{Duration, Fault, Problems, Scenario, Target};
use netsplit_sim::fault::FaultType;
use netsplit_sim::{NodeId, Simulation, twins};

use crate::catalog::declarations::is_server_role;
use crate::run::breakpoints::{Breakpoint, StopCondition};
use crate::run::experiment::{Editor, Experiment};
use crate::run::removed_nodes::forget_nodes;
use crate::run::setup::node_index;
use crate::run::timeline::faults::names_mut;

/// The servers that become Byzantine at some time. They are sorted, so that the order of the faults does not matter.
pub(crate) fn byzantine_servers(scenario: &Scenario) -> NameSet {
    scenario.faults.iter().filter_map(Fault::byzantine_server).map(str::to_owned).collect()
}

/// Adds the scenario's twins to a simulation that has not started.
pub(super) fn reserve(simulation: &mut dyn Simulation, scenario: &Scenario) {
    for server in byzantine_servers(scenario).iter() {
        if let Some(original) = node_index(simulation, server) {
            twins::reserve(simulation, NodeId(original), twin_name(server));
        }
    }
}

/// Returns a test for the name of a twin whose `byzantine` fault is no longer in the scenario.
pub(crate) fn is_missing_twin(scenario: &Scenario) -> impl Fn(&str) -> bool + use<> {
    let servers = byzantine_servers(scenario);
    move |node| identity(node) != node && !servers.contains(identity(node))
}

/// Removes every reference to a twin whose `byzantine` fault has been removed.
pub(crate) fn forget_missing_twins(scenario: &mut Scenario) {
    let is_missing = is_missing_twin(scenario);
    forget_nodes(scenario, &is_missing);
    let awaits_missing =
        |when: &netsplit_scenario::BreakpointSpec| when.node.as_deref().is_some_and(&is_missing);
    scenario.moments.retain(|moment| !moment.when.as_ref().is_some_and(awaits_missing));
}

/// Whether a server becomes Byzantine at some time in the run.
pub(crate) fn has_twins(experiment: &Experiment) -> bool {
    !experiment.simulation.core().twin_pairs().is_empty()
}

/// Opens the edited scenario and runs it to the cursor's time, if it needs other twins than this run has.
pub(super) fn with_other_twins(experiment: &Experiment) -> Option<Experiment> {
    let reserved = experiment
        .simulation
        .core()
        .twin_pairs()
        .iter()
        .map(|pair| &experiment.node_names[pair.original.index()]);
    if reserved.eq(byzantine_servers(&experiment.scenario).iter()) {
        return None;
    }
    let mut reopened = Experiment::open_unchecked(
        experiment.scenario.clone(),
        experiment.instance().algorithm(),
        experiment.options,
    );
    reopened.recorder.records_work_requests = experiment.recorder.records_work_requests;
    if experiment.events() > 0 {
        reopened.seek(experiment.now());
    }
    let renumber = |mut breakpoint: Breakpoint| {
        if let StopCondition::Event { node: Some(node), .. } | StopCondition::Fact { node, .. } =
            &mut breakpoint.at
        {
            *node = node_index(reopened.simulation.as_ref(), &experiment.node_name(*node))?;
        }
        Some(breakpoint)
    };
    let breakpoints = experiment.stop_conditions.breakpoints().iter().cloned().filter_map(renumber).collect();
    reopened.stop_conditions = experiment.stop_conditions.fork();
    reopened.stop_conditions.set_breakpoints(breakpoints);
    Some(reopened)
}

impl Editor<'_> {
    /// Injects a partition that puts the two copies of every Byzantine server on different sides, each with half of the
    /// other servers and of the clients. It ends any active partition that names a twin. Returns the fault's index.
    ///
    /// # Errors
    /// Fails if the run has ended, or if no server is Byzantine by then.
    pub fn separate_twins(&mut self) -> Result<usize, Problems> {
        let (now, target) = (self.experiment.now(), Target::Groups(vec![side_of_twins(self.experiment)]));
        let index = self.inject(Fault { target, ..Fault::new(Duration::ZERO, FaultType::Partition.id()) })?;
        for earlier in 0..index {
            let mut fault = self.experiment.scenario.faults[earlier].clone();
            let names_twin = names_mut(&mut fault.target).iter().any(|node| identity(node) != node.as_str());
            if fault.kind == FaultType::Partition.id() && names_twin && fault.at.0 <= now {
                self.end_fault(earlier);
            }
        }
        Ok(index)
    }
}

/// The twins that exist just after the cursor, and the smaller half of the correct servers and of the clients.
fn side_of_twins(experiment: &Experiment) -> Vec<String> {
    let started = experiment.scenario.faults.iter().filter(|fault| fault.at.0 <= experiment.now() + 1);
    let byzantine: Vec<&str> = started.filter_map(Fault::byzantine_server).collect();
    let (core, roles) = (experiment.simulation.core(), experiment.instance().algorithm().roles);
    let Some(first) = core.meta.iter().position(|meta| byzantine.contains(&meta.name.as_str())) else {
        return Vec::new();
    };
    let (mut servers, mut clients) = (Vec::new(), Vec::new());
    // The original keeps the servers that follow it, so that the sides are contiguous on the map.
    for node in (first..core.meta.len()).chain(0..first) {
        let (meta, state) = (&core.meta[node], &core.nodes[node]);
        let is_running = state.up || (core.events == 0 && !state.absent);
        if is_running && !byzantine.contains(&identity(&meta.name)) {
            let is_server = is_server_role(&roles[usize::from(meta.role)]);
            let names = if is_server { &mut servers } else { &mut clients };
            names.push(meta.name.clone());
        }
    }
    let second_half = |mut names: Vec<String>| names.split_off(names.len().div_ceil(2));
    byzantine.into_iter().map(twin_name).chain(second_half(servers)).chain(second_half(clients)).collect()
}
