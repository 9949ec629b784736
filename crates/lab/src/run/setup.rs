//! Builds the initial simulation from a validated scenario: parameters, workload, network and zones.
//!
//! A [`Profile`] holds the properties of a link, such as latency and loss. Its `own` field lists the message
//! kinds that have their own latency.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::workload::{Arrivals, Workload};
use netsplit_protocols::registry::{self, Algorithm, NodeZone, ServerCount, Setup};
use netsplit_scenario::document::MessageLatencies;
use netsplit_scenario::{
    Distribution, Mode, Params, Problem, ProblemMessage, Problems, Scenario, System, Transport,
};
use netsplit_sim::declare::{MessageKind, Settings};
use netsplit_sim::network::{self, DirectedLink, LatencyOverride, Network, Profile};
use netsplit_sim::small::Map;
use netsplit_sim::{NodeId, Simulation};

use crate::catalog::defaults::default_transport;
use crate::catalog::overrides;
use crate::catalog::params::{resolve_settings, to_sim_distribution};
use crate::run::{kubernetes, twins};

/// A simulation at time 0, and the resolved parameters of its algorithm.
pub(crate) struct BuiltSystem {
    pub settings: Settings,
    /// The settings of each node that has overrides.
    pub node_settings: Vec<Settings>,
    pub simulation: Box<dyn Simulation>,
}

/// Looks up the scenario's algorithm in the registry.
pub(crate) fn find_algorithm(scenario: &Scenario) -> Result<&'static Algorithm, Problems> {
    let system = &scenario.system;
    registry::find(&system.pattern, &system.algorithm).ok_or_else(|| {
        let message = ProblemMessage::new(
            "problem-no-algorithm",
            &[("name", &system.algorithm), ("pattern", &system.pattern)],
        );
        Problems::one(Problem::new("unknown_name", "system.algorithm", message, ""))
    })
}

/// The inputs for [`Algorithm::build`]. The network lacks the overrides for single links, which [`build`]
/// adds.
pub(crate) fn system_setup(scenario: &Scenario, algorithm: &'static Algorithm) -> Setup {
    let system = &scenario.system;
    let settings = resolve_settings(algorithm.params, &[&system.params]);
    let own_settings = |(node, params): (&String, &Params)| {
        let params = overrides::applicable(algorithm, node, params);
        (node.clone(), resolve_settings(algorithm.params, &[&system.params, &params]))
    };
    let overrides = system.overrides.iter().map(own_settings).collect();
    let ServerCount { default: default_nodes, .. } = algorithm.nodes;
    let zones = scenario.topology.zones.iter().enumerate();
    Setup {
        seed: scenario.seed.value(),
        nodes: system.nodes.unwrap_or(default_nodes),
        spares: algorithm.spares,
        settings,
        overrides,
        // No node has an index yet, so all link overrides are skipped.
        network: build_network(scenario, &|_| None),
        // Zone 0 is for the nodes that the scenario assigns to no zone.
        zones: zones
            .flat_map(|(index, zone)| {
                zone.nodes.iter().map(move |node| NodeZone { node: node.clone(), zone: index as u16 + 1 })
            })
            .collect(),
        workload: build_workload(scenario),
    }
}

/// Builds the simulation for a validated scenario.
pub(crate) fn build(scenario: &Scenario, algorithm: &'static Algorithm) -> BuiltSystem {
    let mut setup = system_setup(scenario, algorithm);
    if scenario.system.manifest.is_some() {
        on_demand!(part::KUBERNETES, kubernetes::attach_manifest(&mut setup.settings, &scenario.system));
    }
    build_from(scenario, algorithm, setup)
}

/// Like [`build`], but with a [`system_setup`] that the caller may have changed.
pub(super) fn build_from(scenario: &Scenario, algorithm: &'static Algorithm, setup: Setup) -> BuiltSystem {
    build_with(scenario, algorithm, setup, &algorithm.build, scenario.system.restart_time.0)
}

/// Like [`build_from`], but with another function in place of [`Algorithm::build`].
pub(super) fn build_with(
    scenario: &Scenario,
    algorithm: &Algorithm,
    setup: Setup,
    build: &dyn Fn(&Setup) -> Box<dyn Simulation>,
    restart_time: u64,
) -> BuiltSystem {
    let settings = setup.settings.clone();
    let node_settings = setup.overrides.iter().map(|(_, settings)| settings.clone()).collect();
    let build = |setup: &Setup| {
        let mut simulation = build(setup);
        if scenario.has_twins() {
            on_demand!(part::TWINS, twins::reserve(simulation.as_mut(), scenario));
        }
        simulation
    };
    let mut simulation = build(&setup);
    if !scenario.topology.links.is_empty() {
        // Link overrides need node indices, which only a built simulation knows, so build it a second time.
        let network = build_network(scenario, &|name| node_index(simulation.as_ref(), name));
        simulation = build(&Setup { network, ..setup });
    }
    // The restart time applies to servers only.
    for node in (0..simulation.core().meta.len() as u32).map(NodeId) {
        let role = algorithm.roles.get(usize::from(simulation.core().meta[node.index()].role));
        if role.is_none_or(|role| !role.client) {
            simulation.set_restart_time(node, restart_time);
        }
    }
    BuiltSystem { settings, node_settings, simulation }
}

/// The index of the node with this name.
pub(crate) fn node_index(simulation: &dyn Simulation, name: &str) -> Option<u32> {
    let core = simulation.overlay().unwrap_or(simulation).core();
    core.meta.iter().position(|meta| meta.name == name).map(|index| index as u32)
}

/// The part of a design in a name such as `db.n1`, `db.leader` or `db`.
pub(crate) fn part_name(node: &str) -> &str {
    node.split_once('.').map_or(node, |(part, _)| part)
}

fn build_workload(scenario: &Scenario) -> Workload {
    let config = &scenario.workload;
    Workload {
        clients: config.clients,
        arrivals: match config.mode {
            Mode::Open => Arrivals::Open,
            Mode::Closed => Arrivals::Closed,
            Mode::Paced => Arrivals::Paced,
        },
        rate: config.rate,
        think: to_sim_distribution(&config.think),
        read_share: config.read_share,
        keys: u64::from(config.keys),
        skew: config.skew,
        timeout: config.timeout.0,
        retries: config.retries,
        backoff: config.backoff.0,
        // Zero means unlimited, so a tiny positive budget must not round down to it.
        retry_permille: if config.retry_budget > 0.0 {
            (config.retry_budget * 1000.0).round().max(1.0) as u32
        } else {
            0
        },
        client_skew: config.client_skew,
        start: config.start.0,
        stop: config.stop.map_or(u64::MAX, |stop| stop.0),
        ..Workload::default()
    }
}

/// The simulator's transport for a document's. `auto` selects the algorithm's default.
fn resolve_transport(transport: Transport, system: &System) -> network::Transport {
    let default = registry::find(&system.pattern, &system.algorithm).map(default_transport);
    let resolved = if transport == Transport::Auto { default.unwrap_or_default() } else { transport };
    if resolved == Transport::Datagram { network::Transport::Datagram } else { network::Transport::Stream }
}

/// Resolves the latencies that a document sets for individual message kinds, under their current or former
/// names.
fn latency_overrides(latencies: &MessageLatencies, system: &System) -> Vec<LatencyOverride> {
    let Some(algorithm) = registry::find(&system.pattern, &system.algorithm) else { return Vec::new() };
    let override_for = |(kind, message): (u8, &MessageKind)| {
        let by_former_name = || {
            let old_name =
                &algorithm.former.iter().find(|former| former.successor == Some(message.label))?.name;
            latencies.get(*old_name)
        };
        let latency = latencies.get(message.label).or_else(by_former_name)?;
        Some(LatencyOverride { kind, latency: to_sim_distribution(latency), is_added: false })
    };
    (0..).zip(algorithm.messages).filter_map(override_for).collect()
}

/// Builds the network in three layers: a base profile, profiles for pairs of zones, and profiles for single
/// links.
pub(super) fn build_network(scenario: &Scenario, node_index: &dyn Fn(&str) -> Option<u32>) -> Network {
    let config = &scenario.network;
    let transport = resolve_transport(config.transport, &scenario.system);
    let base = Profile {
        latency_overrides: latency_overrides(&config.messages, &scenario.system),
        loss: config.loss,
        duplicate: config.duplicate,
        reorder: config.reorder,
        bandwidth: config.bandwidth,
        ..Profile::new(to_sim_distribution(&config.latency), transport)
    };
    let mut network = Network::uniform(base.clone());
    add_zone_profiles(&mut network, scenario, &base);
    add_link_profiles(&mut network, scenario, node_index);
    network
}

fn add_zone_profiles(network: &mut Network, scenario: &Scenario, base: &Profile) {
    let zones = &scenario.topology.zones;
    if zones.is_empty() {
        return;
    }
    // The scenario's zones are numbered from 1. Zone 0 holds all other nodes.
    let zone_count = zones.len() + 1;
    let zone_number = |name: &str| zones.iter().position(|zone| zone.name == name).map(|index| index + 1);
    network.zones = zone_count as u16;
    // A matrix of profile indices, with one row for each sending zone. Profile 0 is the base profile.
    network.by_zone = vec![0; zone_count * zone_count];
    for entry in &scenario.topology.zone_latency {
        let (Some(from), Some(to)) = (zone_number(&entry.from), zone_number(&entry.to)) else { continue };
        let mut profile = base.clone();
        set_route_latency(&mut profile, &entry.latency);
        network.profiles.push(profile);
        let profile_index = network.profiles.len() as u16 - 1;
        network.by_zone[from * zone_count + to] = profile_index;
        if !entry.one_way {
            network.by_zone[to * zone_count + from] = profile_index;
        }
    }
}

/// Adds a profile for each direction of each overridden link. It starts as a copy of the profile between the
/// two zones.
fn add_link_profiles(network: &mut Network, scenario: &Scenario, node_index: &dyn Fn(&str) -> Option<u32>) {
    let zone_of = |node: &str| {
        let mut zones = scenario.topology.zones.iter();
        zones.position(|zone| zone.nodes.iter().any(|name| name == node)).map_or(0, |index| index as u16 + 1)
    };
    let mut by_link = Map::new();
    for link in &scenario.topology.links {
        let directions = [(&link.from, &link.to), (&link.to, &link.from)];
        for (from_name, to_name) in directions.into_iter().take(if link.one_way { 1 } else { 2 }) {
            let (Some(from), Some(to)) = (node_index(from_name), node_index(to_name)) else { continue };
            let mut profile = network.profile(from, to, zone_of(from_name), zone_of(to_name)).clone();
            if let Some(latency) = &link.latency {
                set_route_latency(&mut profile, latency);
            }
            let overrides = latency_overrides(&link.messages, &scenario.system);
            profile
                .latency_overrides
                .retain(|inherited| overrides.iter().all(|new| new.kind != inherited.kind));
            profile.latency_overrides.extend(overrides);
            profile.loss = link.loss.unwrap_or(profile.loss);
            profile.bandwidth = link.bandwidth.unwrap_or(profile.bandwidth);
            if let Some(transport) = link.transport {
                profile.transport = resolve_transport(transport, &scenario.system);
            }
            network.profiles.push(profile);
            by_link.insert(DirectedLink { from, to }, network.profiles.len() as u16 - 1);
        }
    }
    network.by_link = by_link;
}

/// Sets the latency of a zone pair or a link. Inherited latencies of message kinds then add to it instead of
/// replacing it.
fn set_route_latency(profile: &mut Profile, latency: &Distribution) {
    profile.latency = to_sim_distribution(latency);
    profile.latency_overrides.iter_mut().for_each(|inherited| inherited.is_added = true);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::declarations::catalog;
    use crate::run::experiment::Experiment;
    use crate::run::timeline::entry::EntryKind;
    use netsplit_scenario::{Duration, Fault, Scenario, Target};

    #[test]
    fn message_latencies_combine_with_zone_and_link_latencies() {
        let document = serde_json::json!({
            "version": 1,
            "duration": "3s",
            "system": {"pattern": "replication", "algorithm": "chain", "nodes": 4},
            "network": {"latency": "10ms", "messages": {"Update": "20ms"}},
            "topology": {
                "zones": [{"name": "a", "nodes": ["n1", "n2"]}, {"name": "b", "nodes": ["n3", "n4"]}],
                "zone_latency": [{"from": "a", "to": "b", "latency": "5ms"}],
                "links": [{"from": "n1", "to": "n2", "messages": {"Update": "70ms"}, "one_way": true}],
            },
        });
        let scenario = netsplit_scenario::validate(document, catalog()).expect("valid");
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.seek(scenario.duration.0);
        let names: Vec<&str> =
            experiment.instance().algorithm().messages.iter().map(|kind| kind.label).collect();
        let arrived = experiment
            .simulation
            .core()
            .trace
            .iter()
            .filter(|record| record.kind == netsplit_sim::trace::Kind::Arrive);
        // (sender's number, receiver's number, message, latency in ms)
        let mut latencies: Vec<(u32, u32, &str, u64)> = arrived
            .filter(|record| ["Update", "Ack"].contains(&names[usize::from(record.label)]))
            .map(|record| {
                let millis = (record.time - record.sent) / 1_000_000;
                (record.peer + 1, record.node + 1, names[usize::from(record.label)], millis)
            })
            .collect();
        latencies.sort_unstable();
        latencies.dedup();
        let expected = [
            (1, 2, "Update", 70),
            (2, 1, "Ack", 10),
            (2, 3, "Update", 25),
            (3, 2, "Ack", 5),
            (3, 4, "Update", 20),
            (4, 3, "Ack", 10),
        ];
        assert_eq!(latencies, expected);
    }

    #[test]
    fn a_tiny_retry_budget_does_not_round_to_unlimited() {
        let mut scenario = Scenario::new("load_balancing", "round_robin");
        for (budget, permille) in [(0.0, 0), (0.0001, 1), (0.2, 200), (1.0, 1000)] {
            scenario.workload.retry_budget = budget;
            assert_eq!(build_workload(&scenario).retry_permille, permille, "{budget}");
        }
    }

    #[test]
    fn client_skew_applies_to_normal_traffic_and_to_spikes() {
        let mut scenario = Scenario::new("load_balancing", "round_robin");
        scenario.duration = Duration::from_secs(120);
        scenario.workload.mode = Mode::Open;
        scenario.workload.rate = 55.0;
        scenario.workload.client_skew = 1.0;
        let mut spike = Fault::new(Duration::from_secs(60), "traffic_spike");
        spike.target = Target::None;
        spike.params.insert("factor".to_owned(), serde_json::json!(2.0));
        for spike in [None, Some(spike)] {
            scenario.faults.extend(spike);
            // The spike doubles the rate for half of the run.
            let traffic_factor = scenario.faults.len() as f64 * 0.5 + 1.0;
            let mut experiment = Experiment::open(&scenario).expect("valid");
            let mut counts = [0.0; 3];
            // Drive the simulation directly, because the recorder does not keep these requests.
            experiment.simulation.record_details(true);
            for entry in &experiment.timeline.entries {
                if let EntryKind::Fault(fault) = &entry.kind {
                    experiment.simulation.schedule_fault(fault.clone());
                }
            }
            let mut observations = Vec::new();
            experiment.simulation.run(scenario.duration.0, u64::MAX);
            experiment.simulation.drain(&mut observations);
            let invocations = observations.iter().filter(|observation| {
                matches!(observation.kind, netsplit_sim::history::ObservationKind::Invoke { .. })
            });
            for invocation in invocations {
                let name = experiment.node_name(invocation.node.0);
                counts[usize::from(name.as_bytes()[1] - b'1')] += 1.0;
            }
            // 55 requests per second, split 6:3:2. Three standard deviations are less than 5%.
            for (count, share) in counts.into_iter().zip([30.0, 15.0, 10.0]) {
                let expected = share * 120.0 * traffic_factor;
                assert!((count / expected - 1.0).abs() < 0.1, "{counts:?}, {traffic_factor}");
            }
        }
    }
}
