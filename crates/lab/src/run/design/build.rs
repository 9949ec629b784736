//! Builds the simulation of a design from its document.

use netsplit_protocols::systems::design::params::StepConfig;
use netsplit_protocols::systems::design::spec::{self, MemberNeeds};
use netsplit_protocols::systems::design::{self, BuiltMember, Category, DESIGN, PART_KINDS};
use netsplit_scenario::design::{Design, DesignNodes, Part, Step};
use netsplit_scenario::{Duration, LinkSpec, Scenario, Seed, System, Topology};
use netsplit_sim::draw;

use super::{MemberSetup, assemble};
use crate::catalog::declarations::catalog;
use crate::catalog::params::{resolve_settings, value_to_json};
use crate::run::runner::Assembly;
use crate::run::setup::{self, BuiltSystem, build_network, find_algorithm, node_index, system_setup};

/// Builds the simulation of a validated design.
pub(in crate::run) fn build(scenario: &Scenario) -> Assembly {
    let document = scenario.design().unwrap_or_default();
    let designs = catalog().designs().expect("the lab's catalog accepts designs");
    let nodes = document.nodes(designs);
    let scenario = &Scenario { topology: with_process_names(&scenario.topology, &nodes), ..scenario.clone() };

    let standalone = |part: &Part| {
        let scenario = standalone_scenario(scenario, &part.name, designs.system(part)?);
        Some((find_algorithm(&scenario).ok()?, scenario))
    };
    let systems: Vec<_> = document.parts.iter().map(standalone).collect();
    let categories = systems.iter().map(|system| Category::of(system.as_ref()?.0));
    let parts = document.parts.iter().zip(categories);
    let mut spec =
        spec::Design::new(parts.map(|(part, category)| to_part(&document, part, category)).collect());
    spec.warm_up = scenario.workload.warm_up.0;
    for (index, processes) in nodes.parts().iter().enumerate() {
        if spec.cluster_of(index).is_some() {
            spec.parts[index].nodes = processes.nodes.len() as u32;
        }
        if let Some((algorithm, member)) = &systems[index] {
            spec.parts[index].settings = resolve_settings(algorithm.params, &[&member.system.params]);
        }
    }

    let mut members = Vec::new();
    let mut workloads = Vec::new();
    for (index, system) in systems.into_iter().enumerate() {
        let Some((algorithm, mut member)) = system else { continue };
        let (name, needs) = (spec.parts[index].name.clone(), spec.member_needs(index, algorithm));
        apply_needs(&mut member, &name, &needs);
        let mut settings = resolve_settings(algorithm.params, &[&member.system.params]);
        settings.set_attachment(needs.attachment);
        members.push(MemberSetup { name, algorithm, settings, scenario: member });
        workloads.push(needs.workload);
    }
    let build_members = || {
        let build = |(member, workload): (&MemberSetup, &_)| {
            let mut setup = system_setup(&member.scenario, member.algorithm);
            setup.workload.clone_from(workload);
            if !member.settings.attachment().is_empty() {
                setup.settings.set_attachment(member.settings.attachment().to_vec());
            }
            // A design offers no action that adds a node.
            setup.spares = 0;
            let built = setup::build_from(&member.scenario, member.algorithm, setup);
            BuiltMember::new(member.algorithm, built.simulation)
        };
        members.iter().zip(&workloads).map(build).collect()
    };

    let mut setup = system_setup(scenario, &DESIGN);
    let mut simulation = design::build(&spec, &setup, build_members());
    if !scenario.topology.links.is_empty() {
        // Link overrides need node indices, which only a built simulation knows.
        setup.network = build_network(scenario, &|name| node_index(simulation.as_ref(), name));
        simulation = design::build(&spec, &setup, build_members());
    }
    assemble(BuiltSystem { settings: setup.settings, simulation }, spec.promises(), nodes, members)
}

/// Converts a part. `member_category` is its category if it is an existing system.
fn to_part(design: &Design, part: &Part, member_category: Option<Category>) -> spec::Part {
    let kind = PART_KINDS.iter().find(|kind| kind.category.id() == part.system);
    let category = member_category.or(kind.map(|kind| kind.category)).expect("the part's system is valid");
    let index_of = |name: &String| design.parts.iter().position(|other| other.name == *name);
    let to_step = |step: &Step| {
        let mut converted = spec::Step::new(step.kind, index_of(&step.to)?);
        converted.fallback = step.fallback.as_ref().and_then(index_of);
        converted.queue = step.queue.as_ref().and_then(index_of);
        converted.config = StepConfig::of(&resolve_settings(StepConfig::TABLE, &[&step.params]));
        Some(converted)
    };
    let mut converted = spec::Part::new(&part.name, category);
    part.label().clone_into(&mut converted.title);
    converted.nodes = part.nodes.unwrap_or(converted.nodes);
    converted.settings = resolve_settings(kind.map_or(&[], |kind| kind.params), &[&part.params]);
    converted.calls = part.calls.as_ref().and_then(index_of);
    converted.reads_from = part.reads_from.as_ref().and_then(index_of);
    converted.writes_to = part.writes_to.as_ref().and_then(index_of);
    converted.steps = part.steps.iter().filter_map(to_step).collect();
    converted.restart_time = part.restart_time.0;
    converted
}

/// A scenario that runs only `system`, on the design's network. Each part has its own seed, so that two equal
/// databases do not behave identically.
fn standalone_scenario(design: &Scenario, name: &str, system: System) -> Scenario {
    let mut scenario = Scenario {
        seed: Seed::from_value(draw::join(design.seed.value(), draw::hash_bytes(name.as_bytes()))),
        duration: design.duration,
        system,
        topology: design.topology.clone(),
        network: design.network.clone(),
        ..Scenario::default()
    };
    scenario.workload.warm_up = design.workload.warm_up;
    scenario
}

/// Gives a member's scenario what the design determines, and renames the processes in its topology.
fn apply_needs(member: &mut Scenario, name: &str, needs: &MemberNeeds) {
    member.system.nodes = needs.nodes.or(member.system.nodes);
    for (id, value) in &needs.params {
        member.system.params.insert((*id).to_owned(), value_to_json(value));
    }
    member.workload.clients = needs.workload.clients;
    member.workload.keys = needs.workload.keys as u32;
    member.workload.timeout = Duration(needs.workload.timeout);

    let own_nodes = |process: &str| -> Vec<String> {
        let server = process.split_once('.').filter(|(part, _)| *part == name).map(|(_, node)| node);
        let attached =
            needs.attached.iter().filter(|(_, host)| host == process).map(|(node, _)| node.as_str());
        // A cluster's worker node is both.
        server.into_iter().chain(attached.filter(|node| Some(*node) != server)).map(str::to_owned).collect()
    };
    member.topology = rename_nodes(&member.topology, &own_nodes);
}

/// Replaces the parts and machines in a topology with their processes.
fn with_process_names(topology: &Topology, nodes: &DesignNodes) -> Topology {
    rename_nodes(topology, &|name| nodes.expand(name))
}

/// Replaces each name in a topology with any number of names.
fn rename_nodes(topology: &Topology, rename: &dyn Fn(&str) -> Vec<String>) -> Topology {
    let mut renamed = Topology { links: Vec::new(), ..topology.clone() };
    for zone in &mut renamed.zones {
        zone.nodes = zone.nodes.iter().flat_map(|name| rename(name)).collect();
    }
    for link in &topology.links {
        for from in rename(&link.from) {
            let receivers = rename(&link.to).into_iter().filter(|to| *to != from);
            renamed.links.extend(receivers.map(|to| LinkSpec { from: from.clone(), to, ..link.clone() }));
        }
    }
    renamed
}
