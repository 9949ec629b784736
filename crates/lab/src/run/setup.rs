//! From a scenario to a world at time 0: settings, network, zones, workload.

use netsplit_protocols::parts::workload::{Arrivals, Workload};
use netsplit_protocols::registry::{self, Algorithm, Setup};
use netsplit_scenario::document::Messages;
use netsplit_scenario::{Distribution, Mode, Problem, Problems, Scenario, Sentence, System, Transport};
use netsplit_sim::declare::{MessageKind, Settings};
use netsplit_sim::network::{self, Network, Own, Profile};
use netsplit_sim::small::Map;
use netsplit_sim::{NodeId, Simulation};

use crate::catalog::defaults::default_transport;
use crate::catalog::params::{resolve_settings, to_sim_distribution};

/// A world at time 0 and what was needed to make it.
pub(crate) struct BuiltSystem {
    pub settings: Settings,
    pub simulation: Box<dyn Simulation>,
}

/// The algorithm of a scenario.
pub(crate) fn find_algorithm(scenario: &Scenario) -> Result<&'static Algorithm, Problems> {
    let system = &scenario.system;
    registry::find(&system.pattern, &system.algorithm).ok_or_else(|| {
        let message = Sentence::new(
            "problem-no-algorithm",
            &[("name", &system.algorithm), ("pattern", &system.pattern)],
        );
        Problems::one(Problem::new("unknown_name", "system.algorithm", message, ""))
    })
}

/// The setup of a validated scenario. Its network does not include the overrides for single links yet.
pub(crate) fn system_setup(scenario: &Scenario, algorithm: &'static Algorithm) -> Setup {
    let system = &scenario.system;
    let settings = resolve_settings(algorithm.params, &[&system.params]);
    let overrides = system
        .overrides
        .iter()
        .map(|(node, own)| (node.clone(), resolve_settings(algorithm.params, &[&system.params, own])))
        .collect();
    let zones = scenario.topology.zones.iter().enumerate();
    Setup {
        seed: scenario.seed.value(),
        nodes: system.nodes.unwrap_or(algorithm.nodes.2),
        spares: algorithm.spares,
        settings,
        overrides,
        network: network(scenario, &|_| None),
        zones: zones
            .flat_map(|(index, zone)| zone.nodes.iter().map(move |node| (node.clone(), index as u16 + 1)))
            .collect(),
        workload: workload(scenario),
    }
}

/// Builds the world of a scenario that has been validated.
pub(crate) fn build(scenario: &Scenario, algorithm: &'static Algorithm) -> BuiltSystem {
    let setup = system_setup(scenario, algorithm);
    let settings = setup.settings.clone();
    let mut simulation = (algorithm.build)(&setup);
    if !scenario.topology.links.is_empty() {
        // Links are kept by number, and numbers are known once the world has been built.
        let network = network(scenario, &|name| node_index(simulation.as_ref(), name));
        simulation = (algorithm.build)(&Setup { network, ..setup });
    }
    for node in (0..simulation.core().meta.len() as u32).map(NodeId) {
        let role = algorithm.roles.get(usize::from(simulation.core().meta[node.index()].role));
        if role.is_none_or(|role| !role.client) {
            simulation.set_restart_time(node, scenario.system.restart_time.0);
        }
    }
    BuiltSystem { settings, simulation }
}

/// The number of the node with this name.
pub(crate) fn node_index(simulation: &dyn Simulation, name: &str) -> Option<u32> {
    simulation.core().meta.iter().position(|meta| meta.name == name).map(|at| at as u32)
}

fn workload(scenario: &Scenario) -> Workload {
    let said = &scenario.workload;
    Workload {
        clients: said.clients,
        arrivals: match said.mode {
            Mode::Open => Arrivals::Open,
            Mode::Closed => Arrivals::Closed,
            Mode::Paced => Arrivals::Paced,
        },
        rate: said.rate,
        think: to_sim_distribution(&said.think),
        read_share: said.read_share,
        keys: u64::from(said.keys),
        skew: said.skew,
        timeout: said.timeout.0,
        retries: said.retries,
        backoff: said.backoff.0,
        // The least budget that is not "no limit" is one retry in a thousand requests.
        retry_permille: if said.retry_budget > 0.0 {
            (said.retry_budget * 1000.0).round().max(1.0) as u32
        } else {
            0
        },
        client_skew: said.client_skew,
        start: said.start.0,
        stop: said.stop.map_or(u64::MAX, |stop| stop.0),
        ..Workload::default()
    }
}

fn transport(said: Transport, system: &System) -> network::Transport {
    let assumed = registry::find(&system.pattern, &system.algorithm).map(default_transport);
    match (said, assumed.unwrap_or_default()) {
        (Transport::Datagram, _) | (Transport::Auto, Transport::Datagram) => network::Transport::Datagram,
        _ => network::Transport::Stream,
    }
}

/// What is said of single kinds of message.
fn own(said: &Messages, system: &System) -> Vec<Own> {
    let algorithm = registry::find(&system.pattern, &system.algorithm);
    let kinds = (0..).zip(algorithm.map_or(&[][..], |known| known.messages));
    let former = algorithm.map_or(&[][..], |known| known.former);
    let law = |(kind, about): (u8, &MessageKind)| {
        let before =
            || former.iter().find(|(_, now)| *now == about.label).and_then(|(before, _)| said.get(*before));
        let law = said.get(about.label).or_else(before)?;
        Some(Own { kind, latency: to_sim_distribution(law), adds: false })
    };
    kinds.filter_map(law).collect()
}

fn network(scenario: &Scenario, number: &dyn Fn(&str) -> Option<u32>) -> Network {
    let (said, topology) = (&scenario.network, &scenario.topology);
    let base = Profile {
        own: own(&said.messages, &scenario.system),
        loss: said.loss,
        duplicate: said.duplicate,
        reorder: said.reorder,
        bandwidth: said.bandwidth,
        ..Profile::new(to_sim_distribution(&said.latency), transport(said.transport, &scenario.system))
    };
    let mut network = Network::uniform(base.clone());
    // Zone 0 holds the nodes that the scenario puts in none.
    let count = topology.zones.len() + 1;
    let zone = |name: &str| topology.zones.iter().position(|zone| zone.name == name).map(|at| at + 1);
    if count > 1 {
        network.zones = count as u16;
        network.by_zone = vec![0; count * count];
        for entry in &topology.zone_latency {
            let (Some(from), Some(to)) = (zone(&entry.from), zone(&entry.to)) else { continue };
            let mut profile = base.clone();
            further(&mut profile, &entry.latency);
            network.profiles.push(profile);
            let index = network.profiles.len() as u16 - 1;
            network.by_zone[from * count + to] = index;
            if !entry.one_way {
                network.by_zone[to * count + from] = index;
            }
        }
    }
    let home = |node: &str| {
        topology.zones.iter().position(|zone| zone.nodes.iter().any(|n| n == node)).map_or(0, |at| at + 1)
    };
    let mut by_link = Map::new();
    for link in &topology.links {
        let (Some(a), Some(b)) = (number(&link.from), number(&link.to)) else { continue };
        let ways = [(a, b, &link.from, &link.to), (b, a, &link.to, &link.from)];
        for (from, to, from_name, to_name) in ways.into_iter().take(if link.one_way { 1 } else { 2 }) {
            let mut profile = network.profile(from, to, home(from_name) as u16, home(to_name) as u16).clone();
            if let Some(latency) = &link.latency {
                further(&mut profile, latency);
            }
            let special = own(&link.messages, &scenario.system);
            profile.own.retain(|own| special.iter().all(|other| other.kind != own.kind));
            profile.own.extend(special);
            profile.loss = link.loss.unwrap_or(profile.loss);
            profile.bandwidth = link.bandwidth.unwrap_or(profile.bandwidth);
            if let Some(said) = link.transport {
                profile.transport = transport(said, &scenario.system);
            }
            network.profiles.push(profile);
            by_link.insert((from, to), network.profiles.len() as u16 - 1);
        }
    }
    network.by_link = by_link;
    network
}

/// Gives zones or a link a latency of their own: kinds of message that have one as well take both.
fn further(profile: &mut Profile, latency: &Distribution) {
    profile.latency = to_sim_distribution(latency);
    profile.own.iter_mut().for_each(|own| own.adds = true);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::declarations::catalog;
    use crate::run::experiment::Experiment;
    use crate::run::timeline::entry::EntryKind;
    use netsplit_scenario::{Duration, Fault, Scenario, Target};

    #[test]
    fn kinds_of_message_take_their_own_time_on_each_link() {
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
        let mut x = Experiment::open(&scenario).expect("valid");
        x.seek(scenario.duration.0);
        let names: Vec<&str> = x.instance().algorithm().messages.iter().map(|kind| kind.label).collect();
        let arrived = x
            .simulation
            .core()
            .trace
            .iter()
            .filter(|record| record.kind == netsplit_sim::trace::Kind::Arrive);
        let mut took: Vec<(u32, u32, &str, u64)> = arrived
            .filter(|record| ["Update", "Ack"].contains(&names[usize::from(record.label)]))
            .map(|record| {
                let took = (record.time - record.sent) / 1_000_000;
                (record.peer + 1, record.node + 1, names[usize::from(record.label)], took)
            })
            .collect();
        took.sort_unstable();
        took.dedup();
        let expected = [
            (1, 2, "Update", 70),
            (2, 1, "Ack", 10),
            (2, 3, "Update", 25),
            (3, 2, "Ack", 5),
            (3, 4, "Update", 20),
            (4, 3, "Ack", 10),
        ];
        assert_eq!(took, expected);
    }

    #[test]
    fn a_budget_above_nothing_is_never_no_limit() {
        let mut scenario = Scenario::new("load_balancing", "round_robin");
        for (said, permille) in [(0.0, 0), (0.0001, 1), (0.2, 200), (1.0, 1000)] {
            scenario.workload.retry_budget = said;
            assert_eq!(workload(&scenario).retry_permille, permille, "{said}");
        }
    }

    #[test]
    fn clients_share_the_traffic_by_their_skew_and_a_spike_alike() {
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
            let doubled = scenario.faults.len() as f64 * 0.5 + 1.0;
            let mut experiment = Experiment::open(&scenario).expect("valid");
            let mut counts = [0.0; 3];
            // The world tells who asks; the lab keeps no more than it needs.
            experiment.simulation.listen(true);
            for item in &experiment.timeline.entries {
                if let EntryKind::Fault(fault) = &item.kind {
                    experiment.simulation.schedule_fault(fault.clone());
                }
            }
            let mut seen = Vec::new();
            experiment.simulation.run(scenario.duration.0, u64::MAX);
            experiment.simulation.drain(&mut seen);
            for asked in
                seen.iter().filter(|seen| matches!(seen.what, netsplit_sim::history::What::Invoke(..)))
            {
                let name = experiment.node_name(asked.node.0);
                counts[usize::from(name.as_bytes()[1] - b'1')] += 1.0;
            }
            // 55 a second for 120 s, in the ratio 6 : 3 : 2; three standard deviations are below 5 %.
            for (count, share) in counts.into_iter().zip([30.0, 15.0, 10.0]) {
                let expected = share * 120.0 * doubled;
                assert!((count / expected - 1.0).abs() < 0.1, "{counts:?}, {doubled}");
            }
        }
    }
}
