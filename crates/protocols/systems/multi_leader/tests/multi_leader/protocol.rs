//! The cost of a write in each topology, and convergence after random faults.

use netsplit_parts::host::Hosted;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_multi_leader::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

const HOP: Nanos = 7 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&MULTI_LEADER).no_service_time().sync_time(SYNC).constant_latency(HOP)
}

#[test]
fn the_cost_of_a_write_follows_the_topology() {
    for sites in 2..=7_u32 {
        // Client c1 writes at n1. In a ring the change returns to n1, and in a star n1 is the center.
        let (others, site_count) = (sites as usize - 1, sites as usize);
        // Each row has the change messages, the hops to the last site, and the initial connections (two
        // messages each).
        let expected_costs = [
            ("all_to_all", others, 1, others * site_count),
            ("ring", site_count, u64::from(sites) - 1, site_count),
            ("star", others, 1, 2 * others),
        ];
        for (topology, changes, hops, connections) in expected_costs {
            let think = Distribution::Constant(SECOND);
            let workload = Workload {
                clients: 1,
                arrivals: Arrivals::Closed,
                think,
                read_share: 0.0,
                ..Workload::default()
            };
            let mut sim = cluster(
                &baseline().nodes(sites).choices(&[("topology", topology)]).workload(workload).build(),
            );
            sim.record_details(true);
            sim.run(SECOND + 1, u64::MAX);
            let sites_with_write = |sim: &Cluster<Hosted<Site>>| {
                sim.nodes()
                    .iter()
                    .filter_map(Hosted::server)
                    .filter(|site| !site.state.items.is_empty())
                    .count()
            };
            // Each site on the path syncs the change before forwarding it to the next.
            let last = SECOND + HOP + SYNC + hops * HOP + (hops - 1) * SYNC;
            sim.run(last - 1, u64::MAX);
            assert!(sites_with_write(&sim) < sites as usize, "{sites} sites, {topology}");
            sim.run(last, u64::MAX);
            assert_eq!(sites_with_write(&sim), sites as usize, "{sites} sites, {topology}");
            sim.run(2 * SECOND - 1, u64::MAX);
            let arrived = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive).count();
            assert_eq!(arrived, 2 + changes + 2 * connections, "{sites} sites, {topology}");
            let observations = engine::observations(&mut sim);
            let done = observations
                .iter()
                .find(|o| matches!(o.kind, ObservationKind::Complete { .. }))
                .expect("answered");
            assert_eq!(done.time, SECOND + 2 * HOP + SYNC);
        }
    }
}

/// Runs eight seconds of faults and ten of writes. Returns the dropped writes, and whether the sites
/// converged.
fn run_with_random_faults(seed: u64, topology: &'static str, conflicts: &'static str) -> (u64, bool) {
    let workload = Workload { rate: 60.0, keys: 4, stop: 10 * SECOND, ..Workload::default() };
    let choices = [("topology", topology), ("conflicts", conflicts)];
    let mut setup = baseline().nodes(2 + (seed % 4) as u32).choices(&choices).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 90 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let mut sim = engine::monitored(cluster(&setup));
    let kinds = &["crash", "pause", "unsynced_lost", "partition", "one_way", "cut", "latency"];
    let storm = RandomFaults { kinds, rate: 1.5, max_at_once: 3, period: SECOND..9 * SECOND };
    for fault in storm.generate(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(30 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    for Observation { kind, .. } in observations {
        if let ObservationKind::Violation(violation) = kind {
            assert!(
                violation.invariant == "no_write_dropped" && conflicts != "merge",
                "seed {seed}: {violation:?}"
            );
        }
    }
    let sites: Vec<&Site> = sim.nodes().iter().filter_map(Hosted::server).collect();
    let visible_values = |site: &Site| -> Vec<(u64, u64)> {
        site.state.items.iter().map(|(key, versions)| (*key, versions[0].value)).collect()
    };
    let agree = sites.iter().all(|site| visible_values(site) == visible_values(sites[0]));
    (sites.iter().map(|site| site.dropped).sum(), agree && !visible_values(sites[0]).is_empty())
}

#[test]
fn sites_converge_and_only_merge_keeps_concurrent_writes() {
    for conflicts in ["last_writer", "precedence", "merge"] {
        let mut lost = 0;
        for topology in ["all_to_all", "ring", "star"] {
            for seed in seeds(12, 40) {
                let (dropped, agree) = run_with_random_faults(seed, topology, conflicts);
                assert!(agree, "seed {seed}: {topology}, {conflicts}");
                lost += dropped;
            }
        }
        println!("{conflicts}: {lost} acknowledged writes dropped");
        assert_eq!(lost == 0, conflicts == "merge");
    }
}

#[test]
fn a_fast_clock_prevents_convergence_only_with_last_write_wins() {
    for (conflicts, agree) in [("last_writer", false), ("merge", true)] {
        let workload = Workload { rate: 20.0, keys: 2, stop: 5 * SECOND, ..Workload::default() };
        let mut sim =
            cluster(&baseline().nodes(3).choices(&[("conflicts", conflicts)]).workload(workload).build());
        let (from, kind) = (vec![Selector::Node(NodeId(1))], FaultKind::ClockOffset(10 * SECOND as i64));
        let fault = faults::on(0, None, kind, from);
        sim.schedule_fault(fault);
        sim.run(20 * SECOND, u64::MAX);
        let divergent_keys =
            sim.overview().values.iter().find(|(id, _)| *id == "divergent_keys").map(|(_, keys)| *keys);
        assert_eq!(divergent_keys == Some(0.0), agree, "{conflicts}: {divergent_keys:?}");
    }
}

#[test]
fn a_dropped_write_counts_as_lost_only_if_its_client_got_the_acknowledgment() {
    // n2 has precedence, so only n1 drops writes. Its disk is full for less or more than the clients' timeout.
    for (full_for, is_lost) in [(2 * SECOND, true), (8 * SECOND, false), (60 * SECOND, false)] {
        let workload = Workload {
            clients: 2,
            rate: 40.0,
            keys: 1,
            read_share: 0.0,
            timeout: 5 * SECOND,
            stop: SECOND,
            ..Workload::default()
        };
        let setup = baseline().nodes(2).choices(&[("conflicts", "precedence")]).workload(workload).build();
        let mut sim =
            engine::run_with_faults(cluster(&setup), &[faults::full_disks(0, full_for, [0])], 15 * SECOND);
        assert!(sim.nodes().iter().filter_map(Hosted::server).any(|site| site.dropped > 0));
        assert_eq!(engine::metric(&sim, "dropped") > 0.0, is_lost, "full for {full_for} ns");
        let is_breach = |observation: &Observation| matches!(observation.kind, ObservationKind::Violation(_));
        assert_eq!(engine::observations(&mut sim).iter().any(is_breach), is_lost, "full for {full_for} ns");
    }
}
