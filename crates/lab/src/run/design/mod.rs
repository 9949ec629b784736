//! Runs a *design*: a scenario with several *parts* that call each other.
//!
//! A design is one [`Experiment`] with one clock, timeline and trace hash. Its nodes are the processes of all
//! parts, with names such as `db.n1`. [`Experiment::design`] has its statistics and request traces.
//!
//! A part that is an existing system, such as PostgreSQL or Kafka, is a *member*, and one of the run's
//! [instances](super::instance). [`Experiment::part`] replays it as an experiment of its own, with that system's verdicts, map and board.
//!
//! The page downloads this code only when it opens a design. The rest of the lab therefore enters it only if
//! the scenario is a design, and only through function pointers.

mod build;
mod convert;
pub(crate) mod endpoints;
mod part;

use std::cell::Ref;

use netsplit_on_demand::on_demand;
use netsplit_protocols::registry::Algorithm;
use netsplit_protocols::systems::design::{Category, DESIGN};
use netsplit_scenario::Scenario;
use netsplit_scenario::design::{DesignNodes, Objective};
use netsplit_sim::declare::{Promise, Settings};
use netsplit_sim::time::Nanos;

use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::runner::Assembly;
use crate::run::setup::{BuiltSystem, part_name};
use crate::run::timeline::leader::named_leader;

pub(super) use build::build;
pub use netsplit_protocols::systems::design::params::Effect;
pub(crate) use netsplit_protocols::systems::design::report::{Incident, Segment};
pub use netsplit_protocols::systems::design::report::{
    Occupancy, PartStats, RequestOutcomes, Resource, SegmentKind, Trace, Workers,
};
pub use netsplit_protocols::systems::design::{
    ACKNOWLEDGED_KEPT, Action, CHARGED_ONCE, EXACTLY_ONCE, Ending, FRESH_CACHE, Finding, PAID_SHIPPED, Run,
    Span, SpanKind,
};
pub(super) use part::{Standalone, run_checkers};

/// A part that is an existing system.
struct MemberSetup {
    name: String,
    algorithm: &'static Algorithm,
    settings: Settings,
    /// The part as a stand-alone scenario, without faults or actions.
    scenario: Scenario,
}

/// Lists the instances of a design's simulation. `members` is in the simulation's order.
fn assemble(
    built: BuiltSystem,
    promises: Vec<Promise>,
    groups: DesignNodes,
    members: Vec<MemberSetup>,
) -> Assembly {
    let BuiltSystem { settings, simulation, .. } = built;
    let all_nodes = &simulation.core().meta;
    let mut instances =
        vec![Instance::new(&DESIGN, settings, 0..all_nodes.len() as u32).with_promises(promises)];
    for (MemberSetup { name, algorithm, settings, scenario }, member) in
        members.into_iter().zip(simulation.members())
    {
        let mut nodes = (0..).zip(all_nodes.iter()).filter(|(_, node)| part_name(&node.name) == name);
        let first = nodes.next().map_or(0, |(index, _)| index);
        let nodes = first..first + 1 + nodes.count() as u32;
        let instance = instances.push_mut(Instance::new(algorithm, settings, nodes).with_name(name));
        instance.numbering.hosts.clone_from(&member.wiring().hosts);
        // A load balancer's guarantees depend on whether its backends answer, and so on every part behind it.
        let is_graded = Category::of(algorithm) != Some(Category::Balancer);
        instance.standalone = Some(Standalone::new(scenario, is_graded));
    }
    Assembly { simulation, instances, groups }
}

/// A request that succeeded for its user, although a part has since lost its write or its message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostRequest {
    /// The request's number, for [`Run::trace`].
    pub request: u32,
    /// The name of the part that lost it.
    pub part: String,
    /// The time at which the loss was detected.
    pub time: Nanos,
}

impl Experiment {
    /// The statistics, request traces and findings of a design at the cursor. `None` for a single system.
    pub fn design(&self) -> Option<Run<'_>> {
        Run::of(self.simulation.as_ref())
    }

    /// A part that is an existing system, as an experiment of its own. It is as far as [`Self::advance_part`] or
    /// [`Self::run_checker`] has brought it, and never past the cursor.
    ///
    /// Its nodes have their usual names, such as `n1`, and its timeline has only the faults that touch it.
    pub fn part(&self, name: &str) -> Option<Ref<'_, Self>> {
        part_after(self, name, 0)
    }

    /// Brings a part toward the cursor, running about `budget_events` of its events at most. Returns whether it
    /// has caught up, which is also the case if [`Self::part`] has no such part.
    pub fn advance_part(&self, name: &str, budget_events: u64) -> bool {
        part_after(self, name, budget_events).is_none_or(|part| part::has_caught_up(&part, self))
            || !keeps_inputs_of(self, name)
    }
}

/// The names of the parts that are existing systems, which [`Experiment::part`] can replay.
pub fn member_names(experiment: &Experiment) -> impl Iterator<Item = &str> {
    experiment.instances().iter().filter(|instance| instance.standalone.is_some()).map(Instance::name)
}

/// A copy of [`Experiment::part`] whose nodes have their names in the design, such as `checkout.n1` for its first client.
pub(crate) fn part_with_design_names(experiment: &Experiment, name: &str) -> Option<Experiment> {
    let mut part = experiment.part(name)?.fork();
    let numbering = &experiment
        .instances()
        .iter()
        .find(|instance| instance.name() == name && instance.standalone.is_some())?
        .numbering;
    part.node_names =
        (0..part.node_names.len() as u32).map(|node| experiment.node_name(numbering.node(node))).collect();
    Some(part)
}

/// Whether the run records a member's inputs, without which its replay cannot advance.
fn keeps_inputs_of(experiment: &Experiment, name: &str) -> bool {
    experiment.options.trace_requests || graded_members(experiment).any(|graded| graded == name)
}

/// The node that a fault on `NAME.leader` would hit if it began now, such as `db.n2`.
pub fn part_leader(experiment: &Experiment, name: &str) -> Option<String> {
    let leader = named_leader(
        experiment.nested_instances(),
        experiment.simulation.as_ref(),
        name,
        experiment.now() + 1,
    )?;
    Some(experiment.node_name(leader.0))
}

/// The members whose own guarantees the design reports.
pub(crate) fn graded_members(experiment: &Experiment) -> impl Iterator<Item = &str> {
    experiment.instances().iter().filter(|instance| instance.is_graded_member()).map(Instance::name)
}

/// Like [`Experiment::part`], but first runs up to `budget` of its events.
pub(crate) fn part_after<'a>(
    experiment: &'a Experiment,
    name: &str,
    budget: u64,
) -> Option<Ref<'a, Experiment>> {
    let index =
        experiment.instances().iter().position(|other| other.name() == name && other.standalone.is_some())?;
    on_demand!(netsplit_on_demand::part::DESIGN, part::follow(experiment, index, budget))
}

/// Splits an id such as `db.durable` into the part, advanced by up to `budget` events, and its own id.
pub(crate) fn part_of_check<'run, 'a>(
    experiment: &'run Experiment,
    id: &'a str,
    budget: u64,
) -> Option<(Ref<'run, Experiment>, &'a str)> {
    let (name, own_id) = id.split_once('.').filter(|_| !Objective::is_id(id))?;
    Some((part_after(experiment, name, budget)?, own_id))
}

/// The algorithm that runs on a node or a part.
pub(crate) fn algorithm_at(experiment: &Experiment, node: &str) -> &'static Algorithm {
    let nested = experiment.nested_instances().iter().find(|instance| instance.name() == part_name(node));
    nested.unwrap_or(experiment.instance()).algorithm()
}
