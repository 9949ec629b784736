//! Builds the simulation of a design from its document.
//!
//! A *member* is a part that runs as a nested [instance](crate::run::instance), such as a PostgreSQL database
//! or a Kafka cluster. Each member is built from a scenario of its own. The design simulates the other parts,
//! such as users and services, itself.

use netsplit_protocols::systems::design::spec::{self, MemberNeeds};
use netsplit_protocols::systems::design::{self, BuiltMember, Category, DESIGN};
use netsplit_scenario::design::{DesignNodes, Part};
use netsplit_scenario::{Duration, LinkSpec, Scenario, Seed, System, Topology};
use netsplit_sim::draw;

use super::convert::to_part;
use super::{MemberSetup, assemble};
use crate::catalog::declarations::catalog;
use crate::catalog::design::added_params;
use crate::catalog::params::{resolve_settings, value_to_json};
use crate::run::runner::Assembly;
use crate::run::setup::{self, BuiltSystem, build_network, find_algorithm, node_index, system_setup};

/// Builds the simulation of a validated design.
pub(in crate::run) fn build(scenario: &Scenario) -> Assembly {
    let document = &scenario.design().unwrap_or_default();
    let design_catalog = catalog().designs().expect("the lab's catalog accepts designs");
    let nodes = document.nodes(design_catalog);
    let scenario = &Scenario { topology: with_process_names(&scenario.topology, &nodes), ..scenario.clone() };

    let algorithm_and_scenario = |part: &Part| {
        let scenario = standalone_scenario(scenario, &part.name, design_catalog.system(part)?);
        Some((find_algorithm(&scenario).ok()?, scenario))
    };
    // One entry per part: the algorithm and scenario of a member, or `None` for any other part.
    let member_sources: Vec<_> = document.parts.iter().map(algorithm_and_scenario).collect();
    let categories = member_sources.iter().map(|source| Category::of(source.as_ref()?.0));
    let parts = document.parts.iter().zip(categories);
    let mut spec =
        spec::Design::new(parts.map(|(part, category)| to_part(document, part, category)).collect());
    spec.warm_up = scenario.workload.warm_up.0;
    for (index, part_nodes) in nodes.parts().iter().enumerate() {
        if spec.cluster_of(index).is_some() {
            spec.parts[index].nodes = part_nodes.nodes.len() as u32;
        }
        if let Some((algorithm, member_scenario)) = &member_sources[index] {
            let params = [algorithm.params, &added_params(algorithm)].concat();
            spec.parts[index].settings = resolve_settings(&params, &[&member_scenario.system.params]);
        }
    }

    let mut members = Vec::new();
    let mut workloads = Vec::new();
    for (index, source) in member_sources.into_iter().enumerate() {
        let Some((algorithm, mut member_scenario)) = source else { continue };
        let (name, needs) = (spec.parts[index].name.clone(), spec.member_needs(index, algorithm));
        // The member's scenario must also be valid outside the design.
        for param in added_params(algorithm) {
            member_scenario.system.params.remove(param.id);
        }
        apply_needs(&mut member_scenario, &name, &needs);
        let mut settings = resolve_settings(algorithm.params, &[&member_scenario.system.params]);
        settings.set_attachment(needs.attachment);
        members.push(MemberSetup { name, algorithm, settings, scenario: member_scenario });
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
    assemble(
        BuiltSystem { settings: setup.settings, node_settings: Vec::new(), simulation },
        spec.promises(),
        nodes,
        members,
    )
}

/// Returns the scenario of a member: only `system`, on the design's network. Each member has its own seed, so
/// that two equal databases do not behave identically.
fn standalone_scenario(design_scenario: &Scenario, name: &str, system: System) -> Scenario {
    let mut scenario = Scenario {
        seed: Seed::from_value(draw::join(design_scenario.seed.value(), draw::hash_bytes(name.as_bytes()))),
        duration: design_scenario.duration,
        system,
        topology: design_scenario.topology.clone(),
        network: design_scenario.network.clone(),
        ..Scenario::default()
    };
    scenario.workload.warm_up = design_scenario.workload.warm_up;
    scenario
}

/// Updates a member's scenario with the values that the rest of the design determines: its number of servers,
/// some parameters, and its clients. Also translates the topology from the design's process names (`db.n1`)
/// to the member's node names (`n1`).
fn apply_needs(scenario: &mut Scenario, member_name: &str, needs: &MemberNeeds) {
    scenario.system.nodes = needs.nodes.or(scenario.system.nodes);
    for (id, value) in &needs.params {
        scenario.system.params.insert((*id).to_owned(), value_to_json(value));
    }
    scenario.workload.clients = needs.workload.clients;
    scenario.workload.keys = needs.workload.keys as u32;
    scenario.workload.timeout = Duration(needs.workload.timeout);

    // A process can be one of the member's servers. It can also host attached nodes, such as the client
    // through which a service calls the member.
    let nodes_in_process = |process: &str| -> Vec<String> {
        let server = process.split_once('.').filter(|(part, _)| *part == member_name).map(|(_, node)| node);
        let attached =
            needs.attached.iter().filter(|(_, host)| host == process).map(|(node, _)| node.as_str());
        // A cluster's worker node is both a server and an attached node, and must be listed only once.
        server.into_iter().chain(attached.filter(|node| Some(*node) != server)).map(str::to_owned).collect()
    };
    scenario.topology = rename_nodes(&scenario.topology, &nodes_in_process);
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
