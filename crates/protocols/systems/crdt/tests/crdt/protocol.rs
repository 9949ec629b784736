//! The cost of an update in each replication mode, convergence after random faults, and the updates that non-CRDT
//! types lose.

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Algorithm;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::ObservationKind;
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind as Event;
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_crdt::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, results, seeds, stories};

const LATENCY: Nanos = 7 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;
const GOSSIP_INTERVAL: Nanos = 500 * MILLISECOND;

type Choice = (&'static str, &'static str);

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline(algorithm: &Algorithm) -> SetupBuilder {
    SetupBuilder::new(algorithm).no_service_time().sync_time(SYNC).constant_latency(LATENCY).datagrams()
}

/// A workload in which one client makes a single update.
fn single_update() -> Workload {
    let think = Distribution::Constant(SECOND);
    let arrivals = Arrivals::Closed;
    Workload { clients: 1, arrivals, think, read_share: 0.0, stop: SECOND, ..Workload::default() }
}

fn delivered_messages(sim: &Cluster<Hosted<Replica>>) -> usize {
    sim.core().trace.iter().filter(|algorithm| algorithm.kind == Event::Arrive).count()
}

fn replicas(sim: &Cluster<Hosted<Replica>>) -> impl Iterator<Item = &Replica> {
    sim.nodes().iter().filter_map(Hosted::server)
}

fn replicas_with_data(sim: &Cluster<Hosted<Replica>>) -> usize {
    replicas(sim).filter(|replica| !replica.durable.state.objects.is_empty()).count()
}

#[test]
fn an_update_waits_only_for_the_local_site() {
    for by in ["state", "delta", "operations"] {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(5)
                .choices(&[("type", "g"), ("by", by)])
                .workload(single_update())
                .build(),
        );
        sim.record_details(true);
        sim.run(2 * SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        let output = observations
            .iter()
            .find(|observations| matches!(observations.kind, ObservationKind::Complete { .. }))
            .expect("answered");
        assert_eq!(output.time, SECOND + 2 * LATENCY + SYNC, "{by}");
    }
}

#[test]
fn an_operation_goes_to_each_other_site_once() {
    for sites in 2..=6_u32 {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(sites)
                .choices(&[("type", "g"), ("by", "operations")])
                .workload(single_update())
                .build(),
        );
        sim.record_details(true);
        let arrival_time = SECOND + LATENCY + SYNC + LATENCY;
        sim.run(arrival_time - 1, u64::MAX);
        assert_eq!(replicas_with_data(&sim), 1);
        sim.run(arrival_time, u64::MAX);
        assert_eq!(replicas_with_data(&sim), sites as usize);
        sim.run(20 * SECOND, u64::MAX);
        // Expect the client's request and response, one operation and one acknowledgment per peer, and
        // nothing else.
        assert_eq!(delivered_messages(&sim), 2 + 2 * (sites as usize - 1));
    }
}

#[test]
fn each_site_sends_its_state_once_a_round() {
    for sites in 2..=6_u32 {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(sites)
                .choices(&[("type", "g"), ("by", "state")])
                .workload(single_update())
                .build(),
        );
        sim.record_details(true);
        // Each replica starts at a random phase within the first interval.
        sim.run(40 * GOSSIP_INTERVAL + LATENCY - 1, u64::MAX);
        let sent = delivered_messages(&sim) - 2;
        let in_flight = 40 * sites as usize - sent;
        assert!(in_flight <= sites as usize, "{sites} sites: {sent}");
        assert_eq!(replicas_with_data(&sim), sites as usize);
    }
}

#[test]
fn a_delta_crosses_each_link_once_and_then_traffic_stops() {
    for sites in 2..=6_u32 {
        let mut sim = cluster(
            &baseline(&COUNTER)
                .nodes(sites)
                .choices(&[("type", "g"), ("by", "delta")])
                .workload(single_update())
                .build(),
        );
        sim.record_details(true);
        sim.run(100 * SECOND, u64::MAX);
        let pairs = (sites * (sites - 1)) as usize;
        assert_eq!((delivered_messages(&sim), replicas_with_data(&sim)), (2 + 2 * pairs, sites as usize));
    }
}

/// The outcome of a ten-second run with random faults.
#[derive(Debug, Default)]
struct ChaosRun {
    updates: u64,
    has_converged: bool,
    violations: Vec<&'static str>,
}

const FAULT_KINDS: [&str; 10] = [
    "crash",
    "pause",
    "unsynced_lost",
    "disk_stalled",
    "partition",
    "one_way",
    "cut",
    "loss",
    "duplicate",
    "reorder",
];

/// Runs ten seconds of updates and nine of faults, then lets the replicas converge. The network loses,
/// duplicates and delays messages throughout.
fn run_with_faults(algorithm: &Algorithm, seed: u64, choices: &[Choice]) -> ChaosRun {
    let workload = Workload { clients: 4, rate: 25.0, keys: 3, stop: 10 * SECOND, ..Workload::default() };
    let mut setup =
        baseline(algorithm).nodes(2 + (seed % 4) as u32).choices(choices).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 90 * MILLISECOND };
    let (loss, duplicate, reorder) = (0.1, 0.1, 0.1);
    let profile = Profile { loss, duplicate, reorder, ..Profile::new(latency, Transport::Datagram) };
    setup.network = Network::uniform(profile);
    let mut sim = engine::monitored(cluster(&setup));
    let kinds = &FAULT_KINDS;
    let chaos = RandomFaults { kinds, rate: 1.5, max_at_once: 3, period: SECOND..9 * SECOND };
    for fault in chaos.generate(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(45 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let violation = |kind: ObservationKind| {
        if let ObservationKind::Violation(violation) = kind { Some(violation.invariant) } else { None }
    };
    let all_replicas: Vec<&Replica> = replicas(&sim).collect();
    let values = |replica: &Replica| -> Vec<(u64, Value)> {
        replica.durable.state.objects.keys().map(|key| (*key, replica.value(*key))).collect()
    };
    ChaosRun {
        updates: all_replicas[0].durable.state.seen.vector().iter().sum(),
        has_converged: all_replicas.iter().all(|replica| values(replica) == values(all_replicas[0])),
        violations: observations
            .into_iter()
            .filter_map(|observations| violation(observations.kind))
            .collect(),
    }
}

const MODES: [&str; 3] = ["state", "delta", "operations"];

/// The data types that an algorithm offers, with their ids.
fn types(algorithm: &Algorithm) -> Vec<(&'static str, Kind)> {
    let netsplit_sim::declare::Kind::Choice(options) = algorithm.params[0].kind else { panic!("a choice") };
    options.iter().map(|id| (*id, Kind::named(id).expect("a type"))).collect()
}

#[test]
fn crdts_converge_to_their_specification_under_random_faults() {
    let seeds = seeds(8, 25);
    let runs = seeds.count;
    for algorithm in SYSTEM.records {
        for (id, kind) in types(algorithm).into_iter().filter(|(_, kind)| !kind.is_plain()) {
            for by in MODES {
                let mut updates = 0;
                for seed in seeds {
                    let run = run_with_faults(algorithm, seed, &[("type", id), ("by", by)]);
                    assert!(run.has_converged, "{kind:?} by {by}, seed {seed}: {run:?}");
                    let only_stale_reads = run.violations.iter().all(|invariant| *invariant == "latest_seen");
                    assert!(only_stale_reads, "{kind:?} by {by}, seed {seed}: {run:?}");
                    updates += run.updates;
                }
                println!("{kind:?} by {by}: {runs} storms, {updates} updates");
                assert!(updates > seeds.scale(25 * 50), "{kind:?} by {by}: {updates} updates");
            }
        }
    }
}

#[test]
fn naive_types_meet_exactly_their_declared_guarantees() {
    for algorithm in SYSTEM.records {
        for (id, kind) in types(algorithm).into_iter().filter(|(_, kind)| kind.is_plain()) {
            for by in MODES {
                let settings = baseline(algorithm).choices(&[("type", id), ("by", by)]).build().settings;
                let promises = (algorithm.promises)(&settings);
                let is_promised = |id| promises.iter().find(|it| it.id == id).expect("declared").promised;
                let promised =
                    (is_promised("eventual"), is_promised("strong_convergence"), is_promised("as_specified"));
                let mut held = (true, true, true);
                for seed in 0..200 {
                    let run = run_with_faults(algorithm, seed, &[("type", id), ("by", by)]);
                    let holds = |invariant: &str| !run.violations.contains(&invariant);
                    held.0 &= run.has_converged;
                    held.1 &= holds("same_updates_same_value");
                    held.2 &= holds("as_updates_say");
                    // A text that is edited by position has no specification.
                    let expected = (promised.0, promised.1, promised.2 || kind == Kind::IndexedText);
                    assert!(
                        (held.0 || !expected.0) && (held.1 || !expected.1) && (held.2 || !promised.2),
                        "{kind:?} by {by}, seed {seed}: {run:?}"
                    );
                    if held == expected && seed >= 12 {
                        break;
                    }
                }
                let expected = (promised.0, promised.1, promised.2 || kind == Kind::IndexedText);
                println!("{kind:?} by {by}: {held:?}");
                assert_eq!(held, expected, "{kind:?} by {by}");
            }
        }
    }
}

#[test]
fn the_traffic_of_a_new_text_grows_in_proportion_to_its_edits() {
    let scenario = netsplit_lab::default_scenario("eventual_consistency", "crdt_text");
    let sent = |seconds| results::metric(&stories::run_until(&scenario, seconds), "sent");
    assert!(sent(60) < 4.0 * sent(20));
}
