//! The cost of a transaction, and random schedules.

use netsplit_parts::host::Hosted;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Simulation, chaos};
use netsplit_system_two_phase_commit::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

fn settings(cooperative: bool) -> Settings {
    let mut settings = Settings::defaults(Config::TABLE);
    settings.set("cooperative", Value::Bool(cooperative)).expect("declared");
    settings.set("service", Value::Duration(0)).expect("declared");
    settings
}

/// A coordinator and two participants, without cooperative termination.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&TWO_PHASE_COMMIT).nodes(3).settings(settings(false))
}

/// The latencies and the numbers of messages, writes and syncs, for one client that only reads or only
/// transfers between two servers.
fn cost(read_share: f64) -> (Vec<Nanos>, usize, Nanos, usize) {
    let think = Distribution::Constant(500 * MILLISECOND);
    let workload = Workload {
        clients: 1,
        arrivals: Arrivals::Closed,
        think,
        read_share,
        keys: 2,
        stop: 5 * SECOND,
        ..Workload::default()
    };
    let mut cluster =
        cluster(&baseline().latency(Distribution::Constant(10 * MILLISECOND)).workload(workload).build());
    cluster.run(10 * SECOND, u64::MAX);
    let observations = engine::observations(&mut cluster);
    let times = |is_match: fn(&ObservationKind) -> bool| {
        observations.iter().filter(move |event: &&Observation| is_match(&event.kind)).map(|event| event.time)
    };
    let start_times = times(|kind| matches!(kind, ObservationKind::Invoke { .. }));
    let end_times = times(|kind| matches!(kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
    let latencies = end_times.zip(start_times).map(|(end, start)| end - start).collect();
    let events = |kind| cluster.core().trace.iter().filter(|record| record.kind == kind).count();
    let writes = (0..3).map(|node| cluster.core().write_counts(NodeId(node)).total).sum();
    (latencies, events(Kind::Arrive), writes, events(Kind::Synced))
}

/// Presumed abort: a commit by n participants takes 4n messages and 2n + 1 forced writes (Mohan, Lindsay and Obermarck, 1986).
#[test]
fn a_transfer_takes_four_trips_and_two_syncs() {
    let (latencies, messages, writes, syncs) = cost(0.0);
    let count = latencies.len();
    println!("{count} transfers: {latencies:?} ns, {messages} messages, {writes} writes, {syncs} syncs");
    assert!(count > 5 && latencies.iter().all(|latencies| *latencies == (4 * 10 + 2) * MILLISECOND));
    // The request and reply, plus prepare, vote, commit and acknowledgment for each of two participants.
    assert_eq!(messages, count * (2 + 4 * 2));
    // Each participant logs a prepare and a commit, and the coordinator logs its decision and an end record,
    // which is not forced.
    assert_eq!((writes, syncs), (count as u64 * 6, count * 5));
}

#[test]
fn reading_all_balances_takes_four_trips_and_one_sync() {
    let (latencies, messages, writes, syncs) = cost(1.0);
    let count = latencies.len();
    println!("{count} reads: {latencies:?} ns, {messages} messages, {writes} writes, {syncs} syncs");
    assert!(count > 5 && latencies.iter().all(|latencies| *latencies == (4 * 10 + 1) * MILLISECOND));
    assert_eq!(messages, count * (2 + 3 * 2));
    assert_eq!((writes, syncs), (count as u64 * 4, count * 2));
}

/// Under any faults, commits are atomic. Afterward no participant is in doubt, and the total is unchanged.
#[test]
fn no_money_is_lost_under_random_faults() {
    let seeds = seeds(24, 60);
    let runs = seeds.count;
    let mut answered = 0;
    for seed in seeds {
        let workload =
            Workload { rate: 40.0, keys: 6, read_share: 0.2, stop: 12 * SECOND, ..Workload::default() };
        let mut setup = baseline()
            .seed(seed)
            .latency(Distribution::Uniform { min: MILLISECOND, max: 20 * MILLISECOND })
            .workload(workload)
            .build();
        setup.nodes = 3 + (seed % 3) as u32;
        setup.settings = settings(seed % 2 == 0);
        let mut cluster = engine::monitored(cluster(&setup));
        let storm =
            RandomFaults { kinds: chaos::KINDS, rate: 2.0, max_at_once: 3, period: SECOND..10 * SECOND };
        for fault in storm.generate_bounded(seed, 0..setup.nodes) {
            cluster.schedule_fault(fault);
        }
        cluster.run(20 * SECOND, u64::MAX);
        let observations = engine::observations(&mut cluster);
        for Observation { time, kind: what, .. } in observations {
            match what {
                ObservationKind::Violation(violation) => panic!("seed {seed}, at {time} ns: {violation:?}"),
                ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => answered += 1,
                _ => {}
            }
        }
        let sum: u64 = (0..6)
            .map(|account| cluster.disk(NodeId(1 + account as u32 % (setup.nodes - 1))).balance(account))
            .sum();
        assert_eq!(sum, 600, "seed {seed}");
        let prepared_count = |node: &Hosted<Server>| {
            let participant = node.server().and_then(Server::participant);
            participant.map_or(0, |participant| participant.ledger.prepared.len())
        };
        let still_prepared: usize = cluster.nodes().iter().map(prepared_count).sum();
        assert_eq!(still_prepared, 0, "seed {seed}: somebody is still in doubt");
    }
    println!("{answered} answers in {runs} storms");
    assert!(answered > seeds.scale(60 * 100), "{answered}");
}
