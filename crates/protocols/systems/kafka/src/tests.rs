//! Unit tests: the cost of a write, leader changes and the ISR, consumer groups, and random schedules.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{Profile, Transport};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

use super::*;

mod settings;
mod transactions;

const TRIP: Nanos = 10 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&KAFKA).no_service_time().constant_latency(TRIP)
}

fn calm() -> Workload {
    // Longer than a fetch's maximum wait and not a multiple of it, so that a follower's fetch is waiting when
    // a record arrives.
    let think = Distribution::Constant(700 * MILLISECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, keys: 2, ..Workload::default() }
}

/// An open workload of `rate` records per second.
fn steady(rate: f64) -> Workload {
    Workload { clients: 2, arrivals: Arrivals::Open, rate, timeout: 5 * SECOND, ..Workload::default() }
}

/// Each write's latency and whether it was acknowledged, the ids of notable events, and the violated
/// invariants.
fn seen(sim: &mut Cluster<Hosted<Member>>) -> (Vec<(Nanos, bool)>, Vec<&'static str>, Vec<&'static str>) {
    let (mut all, mut began, mut took) = (Vec::new(), Vec::new(), Vec::new());
    let (mut notes, mut breaches) = (Vec::new(), Vec::new());
    sim.drain(&mut all);
    for Observation { time, node, what, .. } in all {
        match what {
            ObservationKind::Invoke(operation, _) if operation.function == Function::Publish => {
                began.push((node, operation.number, time));
            }
            ObservationKind::Complete(number, outcome, _) if number < Operation::FIRST_BACKGROUND => {
                let of = began.iter().find(|(client, known, _)| (*client, *known) == (node, number));
                took.push((time - of.expect("begun").2, matches!(outcome, Outcome::Ok(_))));
            }
            ObservationKind::Note(text, true) => notes.push(text.id),
            ObservationKind::Breach(breach) => breaches.push(breach.invariant),
            _ => {}
        }
    }
    (took, notes, breaches)
}

#[test]
fn a_write_costs_the_clients_hop_and_the_way_to_the_slowest_in_sync_replica() {
    let linger = 5 * MILLISECOND;
    for (acks, trips, messages) in [("all", 4, 2 + 2 * 2), ("1", 2, 2 + 2 * 2), ("0", 0, 1 + 2 * 2)] {
        let setup = baseline()
            .nodes(3)
            .params(&[("acks", Value::Choice(acks)), ("consumers", Value::Int(0))])
            .workload(calm())
            .build();
        let mut sim = engine::run_with_faults(cluster(&setup), &[], 9 * SECOND);
        let (took, _, breaches) = seen(&mut sim);
        println!("acks={acks}: {took:?}");
        assert!(took.len() > 5 && took.iter().all(|took| *took == (linger + trips * TRIP, true)), "{took:?}");
        assert!(breaches.is_empty());
        // Count the produce requests and responses, but not the two followers' fetches and responses.
        let first = REQUESTS.len() as u8;
        let label = |label: u8| label.checked_sub(first).map_or("", |at| Kafka::KINDS[usize::from(at)].label);
        let counted = ["Produce", "Produce answer"];
        let of = |labels: &[&str]| {
            let arrived = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive);
            arrived.filter(|record| labels.contains(&label(record.label))).count()
        };
        assert_eq!(of(&counted), took.len() * (messages - 4), "acks={acks}");
    }
    // A follower with a round trip that is 200 ms longer delays every write, but stays in the ISR.
    let mut setup = baseline()
        .nodes(3)
        .params(&[("consumers", Value::Int(0)), ("partitions", Value::Int(1))])
        .workload(calm())
        .build();
    setup
        .network
        .profiles
        .push(Profile::new(Distribution::Constant(TRIP + 100 * MILLISECOND), Transport::Stream));
    for way in [(0, 2), (2, 0)] {
        setup.network.by_link.insert(way, 1);
    }
    let mut sim = engine::run_with_faults(cluster(&setup), &[], 60 * SECOND);
    let (took, ..) = seen(&mut sim);
    let slow = linger + 4 * TRIP + 200 * MILLISECOND;
    // The first record arrives before that follower's first fetch.
    assert!(took.len() > 40 && took[1..].iter().all(|took| *took == (slow, true)), "{took:?}");
    assert!((engine::metric(&sim, "smallest_isr") - 3.0).abs() < 0.1);
}

#[test]
fn another_leader_stands_within_the_session_and_nothing_acknowledged_is_lost() {
    for seed in seeds(6, 20) {
        let mut setup =
            baseline().nodes(3).params(&[("min_insync", Value::Int(2))]).workload(steady(50.0)).build();
        setup.seed = seed;
        let crash = faults::on_nodes(
            5 * SECOND + seed * 37 * MILLISECOND,
            20 * SECOND,
            FaultKind::Crash { host: false },
            &[0],
        );
        let mut sim = engine::run_with_faults(cluster(&setup), &[crash], 40 * SECOND);
        let (took, notes, breaches) = seen(&mut sim);
        let longest = took.iter().map(|took| took.0).max().unwrap_or(0);
        let count = |id: &str| notes.iter().filter(|note| **note == id).count();
        if seed == 0 {
            println!("{} records, the longest took {longest} ns; {notes:?}", took.len());
        }
        assert!(took.len() > 1_500 && breaches.is_empty(), "{seed}: {breaches:?}");
        assert!(
            count("kafka-fences") == 1 && count("kafka-unfences") == 1 && count("kafka-leads") >= 1,
            "{notes:?}"
        );
        assert!((engine::metric(&sim, "smallest_isr") - 3.0).abs() < 0.1, "{seed}");
        assert!(engine::metric(&sim, "offline").abs() < 0.1 && engine::metric(&sim, "uncommitted") < 5.0);
    }
}

/// A group of three consumers on four partitions. A fourth joins at 10 s, while the second is busy with a
/// slow record.
fn busy(sharing: &'static str) -> Setup {
    let params =
        [("sharing", Value::Choice(sharing)), ("partitions", Value::Int(4)), ("consumers", Value::Int(4))];
    let mut setup =
        baseline().nodes(3).params(&params).workload(Workload { keys: 100, ..steady(100.0) }).build();
    let own = |params: &[(&str, Value)]| {
        let mut own = setup.settings.clone();
        params.iter().for_each(|(id, value)| own.set(id, value.clone()).expect("declared"));
        own
    };
    let works = own(&[("processing", Value::Duration(40 * SECOND)), ("max_poll", Value::Int(1))]);
    let late = own(&[("join", Value::Duration(10 * SECOND))]);
    setup.overrides = vec![("k2".to_owned(), works), ("k4".to_owned(), late)];
    setup
}

#[test]
fn one_busy_member_stops_an_eager_group_and_no_other() {
    for (sharing, least, most) in
        [("eager", 0.0, 0.0), ("cooperative", 1_000.0, 2_100.0), ("consumer", 1_000.0, 2_100.0)]
    {
        let mut sim = engine::run_with_faults(cluster(&busy(sharing)), &[], 15 * SECOND);
        let before = engine::metric(&sim, "processed");
        sim.run(40 * SECOND, u64::MAX);
        let between = engine::metric(&sim, "processed") - before;
        sim.run(60 * SECOND, u64::MAX);
        let after = engine::metric(&sim, "processed") - before - between;
        let (.., breaches) = seen(&mut sim);
        println!("{sharing}: {before} processed by 15 s, {between} by 40 s, {after} by 60 s");
        assert!(breaches.is_empty() && before > 100.0, "{sharing}: {breaches:?}");
        assert!((least..=most).contains(&between) && after > 500.0, "{sharing}: {between}, {after}");
    }
}

#[test]
fn groups_stay_consistent_whatever_becomes_of_their_members() {
    for seed in seeds(18, 60) {
        let sharing = ["eager", "cooperative", "consumer"][seed as usize % 3];
        let params = [
            ("sharing", Value::Choice(sharing)),
            ("partitions", Value::Int(6)),
            ("consumers", Value::Int(4)),
            ("member_session", Value::Duration(2 * SECOND)),
            ("commits", Value::Choice("after")),
        ];
        let mut setup =
            baseline().nodes(3).params(&params).workload(Workload { keys: 100, ..steady(60.0) }).build();
        setup.seed = seed;
        let kinds = &["crash", "pause", "cut", "latency"];
        let chaos = RandomFaults { kinds, rate: 0.7, max_at_once: 2, period: 4 * SECOND..25 * SECOND };
        // The faults affect brokers and consumers, but not controllers.
        let faults = chaos.generate(seed, (0..3).chain(6..10));
        let mut sim = engine::run_with_faults(cluster(&setup), &faults, 30 * SECOND);
        let before = engine::metric(&sim, "processed");
        sim.run(50 * SECOND, u64::MAX);
        let (.., breaches) = seen(&mut sim);
        let loses_power = faults.iter().any(|fault| fault.kind == FaultKind::Crash { host: true });
        let is_excused = |breach: &&str| loses_power && ["reads_stay", "offsets_rise"].contains(breach);
        assert!(breaches.iter().all(is_excused), "{sharing}, {seed}: {breaches:?}");
        let after = engine::metric(&sim, "processed") - before;
        assert!(after > 500.0, "{sharing}, {seed}: {after} processed after the storm");
    }
}

/// Runs random faults, and returns the number of acknowledged records and the violated invariants.
fn storm(seed: u64, params: &[(&str, Value)]) -> (usize, Vec<&'static str>) {
    let all = [("lag", Value::Duration(2 * SECOND)), ("session", Value::Duration(2 * SECOND))];
    let params: Vec<(&str, Value)> = all.into_iter().chain(params.iter().cloned()).collect();
    let mut setup = baseline().nodes(3 + (seed % 3) as u32).params(&params).workload(steady(60.0)).build();
    setup.seed = seed;
    let kinds = ["crash", "pause", "partition", "cut", "one_way", "latency", "slow", "unsynced_lost"];
    let chaos = RandomFaults { kinds: &kinds, rate: 1.0, max_at_once: 2, period: SECOND..25 * SECOND };
    let faults = chaos.generate(seed, 0..setup.nodes + 3);
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 40 * SECOND);
    let (took, _, breaches) = seen(&mut sim);
    // The watch compares sequence numbers, so it would miss a record that is sent again in a new producer epoch.
    for (key, mut values) in sim.data().versions.unwrap_or_default() {
        values.sort_unstable();
        assert!(values.windows(2).all(|pair| pair[0] != pair[1]), "{seed}: key {key} has a duplicate");
    }
    (took.iter().filter(|took| took.1).count(), breaches)
}

#[test]
fn random_schedules_keep_what_is_promised() {
    let seeds = seeds(36, 150);
    let mut answered = 0;
    for seed in seeds {
        let (count, breaches) = storm(seed, &[("write_back", Value::Duration(SECOND))]);
        let wrong = breaches.iter().any(|breach| *breach != "reads_stay");
        assert!(!wrong, "{seed}: {breaches:?}");
        answered += count;
    }
    println!("{answered} records acknowledged");
    assert!(answered > seeds.scale(150 * 600));
}
