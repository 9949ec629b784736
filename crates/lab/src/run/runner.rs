//! [`Runner`]: how a scenario becomes a simulation.
//!
//! A scenario names a built-in system, a design or the user's code. That choice selects a
//! [`Runner`], and in the layers above a grader and a presenter.
//!
//! The page downloads the code for designs and for the user's programs on demand, so their implementations only forward
//! to it.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::registry::{Algorithm, ServerCount};
use netsplit_scenario::design::DesignNodes;
use netsplit_scenario::{Problems, Scenario};
use netsplit_sim::Simulation;

use super::experiment::MAIN_INSTANCE;
use crate::run::design;
use crate::run::design::endpoints::{EndpointSample, sample_endpoints};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::setup::{self, BuiltSystem};
use crate::run::timeline::entry::Entry;
use crate::run::{checker, code};

/// Where the behavior of a run's main instance is defined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Definition {
    BuiltIn,
    Design,
    UserCode,
}

impl Definition {
    pub(crate) fn of(scenario: &Scenario) -> Self {
        match (scenario.is_design(), scenario.system.runs_code()) {
            (true, _) => Self::Design,
            (_, true) => Self::UserCode,
            _ => Self::BuiltIn,
        }
    }

    pub(super) fn runner(self) -> &'static dyn Runner {
        match self {
            Self::BuiltIn => &BuiltInRunner,
            Self::Design => &DesignRunner,
            Self::UserCode => &CodeRunner,
        }
    }
}

/// A run at time 0.
pub(crate) struct Assembly {
    pub simulation: Box<dyn Simulation>,
    /// In the order in which the simulation numbers them.
    pub instances: Vec<Instance>,
    /// The names that stand for several nodes, such as parts and machines.
    pub groups: DesignNodes,
}

impl Assembly {
    /// A run with one instance.
    pub(super) fn single(
        algorithm: &'static Algorithm,
        BuiltSystem { settings, node_settings, simulation }: BuiltSystem,
    ) -> Self {
        let mut instance = Instance::new(algorithm, settings, 0..simulation.core().meta.len() as u32);
        instance.node_settings = node_settings;
        Self { simulation, instances: vec![instance], groups: DesignNodes::default() }
    }
}

/// Builds and drives one kind of scenario. The defaults are those of a built-in system.
pub(super) trait Runner {
    /// Builds the simulation of a valid scenario.
    fn build(&self, scenario: &Scenario, algorithm: &'static Algorithm) -> Assembly;

    /// Checks what the document format cannot, and fills in the values that follow from the rest.
    fn complete(&self, _scenario: &mut Scenario) -> Result<(), Problems> {
        Ok(())
    }

    /// Converts the timeline's entries to the ones that the simulation carries out.
    fn adapt_entries(&self, _simulation: &dyn Simulation, entries: Vec<Entry>) -> Vec<Entry> {
        entries
    }

    /// Describes the simulation's own resource limit, if it has one besides the engine's.
    fn limit(&self) -> Option<&'static str> {
        None
    }

    /// Whether a workload's checker alone judges the run. It needs every request in the history, and no monitors.
    fn is_judged_by_workload(&self) -> bool {
        false
    }

    /// Advances the checkers besides the main instance's by about `steps` steps. Returns whether they have caught up.
    fn run_checkers(&self, _experiment: &mut Experiment, _steps: u64) -> bool {
        true
    }

    /// Measures each endpoint at the cursor, for the charts.
    fn sample_endpoints(&self, _experiment: &Experiment) -> Vec<EndpointSample> {
        Vec::new()
    }
}

struct BuiltInRunner;

impl Runner for BuiltInRunner {
    fn build(&self, scenario: &Scenario, algorithm: &'static Algorithm) -> Assembly {
        let mut assembly = Assembly::single(algorithm, setup::build(scenario, algorithm));
        let ServerCount { default: default_nodes, .. } = algorithm.nodes;
        assembly.instances[MAIN_INSTANCE].apply_size_limits(scenario.system.nodes.unwrap_or(default_nodes));
        assembly
    }
}

struct DesignRunner;

impl Runner for DesignRunner {
    fn build(&self, scenario: &Scenario, _: &'static Algorithm) -> Assembly {
        on_demand!(part::DESIGN, design::build(scenario))
    }

    fn sample_endpoints(&self, experiment: &Experiment) -> Vec<EndpointSample> {
        on_demand!(part::DESIGN, sample_endpoints(experiment))
    }

    fn run_checkers(&self, experiment: &mut Experiment, steps: u64) -> bool {
        on_demand!(part::DESIGN, design::run_checkers(&*experiment, steps))
    }
}

struct CodeRunner;

impl Runner for CodeRunner {
    fn build(&self, scenario: &Scenario, algorithm: &'static Algorithm) -> Assembly {
        on_demand!(part::MAELSTROM, code::build(scenario, algorithm))
    }

    fn complete(&self, scenario: &mut Scenario) -> Result<(), Problems> {
        on_demand!(part::MAELSTROM, code::complete(scenario))
    }

    fn adapt_entries(&self, simulation: &dyn Simulation, entries: Vec<Entry>) -> Vec<Entry> {
        on_demand!(part::MAELSTROM, code::confine_faults(simulation, entries))
    }

    fn limit(&self) -> Option<&'static str> {
        Some(code::BACKLOG_LIMIT)
    }

    fn is_judged_by_workload(&self) -> bool {
        true
    }

    fn run_checkers(&self, experiment: &mut Experiment, _: u64) -> bool {
        let (marks, has_caught_up) = on_demand!(part::MAELSTROM, checker::code::marks(&*experiment));
        let now = experiment.now();
        experiment.instances[MAIN_INSTANCE].checker.set_code_marks(marks, now);
        has_caught_up
    }
}
