//! What a write costs in each topology, and that sites agree in the end, whatever broke.

use netsplit_sim::chaos::{self, Chaos};
use netsplit_sim::declare::Value;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::history::{Observation, What};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::trace::Kind;

use super::*;
use netsplit_parts::workload::{Arrivals, Workload};

const TRIP: Nanos = 7 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

fn setup(nodes: u32, chosen: &[(&'static str, &'static str)], workload: Workload) -> Setup {
    let mut settings = Settings::defaults(Config::TABLE);
    let mut set = |id, value| settings.set(id, value).expect("declared");
    set("service", Value::Duration(0));
    set("sync", Value::Law(Distribution::Constant(SYNC)));
    chosen.iter().for_each(|(id, option)| set(id, Value::Choice(option)));
    Setup {
        seed: 1,
        nodes,
        spares: 0,
        settings,
        overrides: Vec::new(),
        network: Network::uniform(Profile::new(Distribution::Constant(TRIP), Transport::Stream)),
        zones: Vec::new(),
        workload,
    }
}

#[test]
fn a_write_costs_what_its_way_costs() {
    for sites in 2..=7_u32 {
        // Client c1 writes at n1. In a ring its change comes back, in a star n1 is the centre.
        let (others, around) = (sites as usize - 1, sites as usize);
        // Changes, ways to the last site, and connections that are made at first: a question and an answer each.
        let laws = [
            ("all_to_all", others, 1, others * around),
            ("ring", around, u64::from(sites) - 1, around),
            ("star", others, 1, 2 * others),
        ];
        for (topology, changes, hops, connections) in laws {
            let think = Distribution::Constant(SECOND);
            let workload = Workload {
                clients: 1,
                arrivals: Arrivals::Closed,
                think,
                read_share: 0.0,
                ..Workload::default()
            };
            let mut sim = cluster(&setup(sites, &[("topology", topology)], workload));
            sim.listen(true);
            sim.run(SECOND + 1, u64::MAX);
            let there = |sim: &Cluster<Hosted<Site>>| {
                sim.nodes()
                    .iter()
                    .filter_map(Hosted::server)
                    .filter(|site| !site.state.items.is_empty())
                    .count()
            };
            // The last site has it when it was on the disk of each on its way, and is written there.
            let last = SECOND + TRIP + SYNC + hops * TRIP + (hops - 1) * SYNC;
            sim.run(last - 1, u64::MAX);
            assert!(there(&sim) < sites as usize, "{sites} sites, {topology}");
            sim.run(last, u64::MAX);
            assert_eq!(there(&sim), sites as usize, "{sites} sites, {topology}");
            sim.run(2 * SECOND - 1, u64::MAX);
            let arrived = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive).count();
            assert_eq!(arrived, 2 + changes + 2 * connections, "{sites} sites, {topology}");
            let mut seen = Vec::new();
            sim.drain(&mut seen);
            let done = seen.iter().find(|o| matches!(o.what, What::Complete(..))).expect("answered");
            assert_eq!(done.time, SECOND + 2 * TRIP + SYNC);
        }
    }
}

/// Faults for eight seconds, and writes for ten: how many were dropped, and whether the sites agree at the end.
fn storm(seed: u64, topology: &'static str, conflicts: &'static str) -> (u64, bool) {
    let workload = Workload { rate: 60.0, keys: 4, stop: 10 * SECOND, ..Workload::default() };
    let chosen = [("topology", topology), ("conflicts", conflicts)];
    let mut setup = setup(2 + (seed % 4) as u32, &chosen, workload);
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 90 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let mut sim = cluster(&setup);
    sim.listen(true);
    sim.watch(true);
    let kinds = ["crash", "pause", "unsynced_lost", "partition", "one_way", "cut", "latency"];
    let kinds = kinds.map(str::to_owned).to_vec();
    let storm = Chaos { kinds, rate: 1.5, max_at_once: 3, from: SECOND, until: 9 * SECOND, place: 0 };
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    for fault in chaos::expand(seed, &storm, &nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(30 * SECOND, u64::MAX);
    let mut seen = Vec::new();
    sim.drain(&mut seen);
    for Observation { what, .. } in seen {
        if let What::Breach(breach) = what {
            assert!(
                breach.invariant == "no_write_dropped" && conflicts != "merge",
                "seed {seed}: {breach:?}"
            );
        }
    }
    let sites: Vec<&Site> = sim.nodes().iter().filter_map(Hosted::server).collect();
    let shown = |site: &Site| -> Vec<(u64, u64)> {
        site.state.items.iter().map(|(key, held)| (*key, held[0].value)).collect()
    };
    let agree = sites.iter().all(|site| shown(site) == shown(sites[0]));
    (sites.iter().map(|site| site.dropped).sum(), agree && !shown(sites[0]).is_empty())
}

#[test]
fn sites_agree_in_the_end_and_keep_both_writes_where_they_promise_it() {
    for conflicts in ["last_writer", "precedence", "merge"] {
        let mut lost = 0;
        for topology in ["all_to_all", "ring", "star"] {
            for seed in 0..40 {
                let (dropped, agree) = storm(seed, topology, conflicts);
                assert!(agree, "seed {seed}: {topology}, {conflicts}");
                lost += dropped;
            }
        }
        println!("{conflicts}: {lost} acknowledged writes dropped in 120 schedules");
        assert_eq!(lost == 0, conflicts == "merge");
    }
}

#[test]
fn a_fast_clock_keeps_sites_apart_unless_versions_decide() {
    for (conflicts, agree) in [("last_writer", false), ("merge", true)] {
        let workload = Workload { rate: 20.0, keys: 2, stop: 5 * SECOND, ..Workload::default() };
        let mut sim = cluster(&setup(3, &[("conflicts", conflicts)], workload));
        let (from, kind) = (vec![Selector::Node(NodeId(1))], FaultKind::ClockOffset(10 * SECOND as i64));
        let fault =
            Fault { at: 0, duration: None, kind, from, to: Vec::new(), message: None, directed: false };
        sim.schedule_fault(fault);
        sim.run(20 * SECOND, u64::MAX);
        let differ =
            sim.overview().values.iter().find(|(id, _)| *id == "divergent_keys").map(|(_, keys)| *keys);
        assert_eq!(differ == Some(0.0), agree, "{conflicts}: {differ:?}");
    }
}
