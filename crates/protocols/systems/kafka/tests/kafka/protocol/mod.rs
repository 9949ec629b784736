//! The cost of a write, leader changes and the ISR, consumer groups, and random schedules.

use netsplit_parts::client::REQUESTS;
use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{DirectedLink, Profile, Transport};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_kafka::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

mod settings;
mod transactions;

const ONE_WAY: Nanos = 10 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&KAFKA).no_service_time().constant_latency(ONE_WAY)
}

fn occasional_writes() -> Workload {
    // Longer than a fetch's maximum wait and not a multiple of it, so that a follower's fetch is waiting when
    // a record arrives.
    let think = Distribution::Constant(700 * MILLISECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, keys: 2, ..Workload::default() }
}

/// An open workload of `rate` records per second.
fn steady(rate: f64) -> Workload {
    Workload { clients: 2, arrivals: Arrivals::Open, rate, timeout: 5 * SECOND, ..Workload::default() }
}

/// The outcome of a run.
struct Summary {
    /// Each write's latency, and whether it was acknowledged.
    writes: Vec<(Nanos, bool)>,
    /// The ids of notable events.
    notes: Vec<&'static str>,
    /// The violated invariants.
    violations: Vec<&'static str>,
}

fn summarize(sim: &mut Cluster<Hosted<Member>>) -> Summary {
    let (mut observations, mut started, mut writes) = (Vec::new(), Vec::new(), Vec::new());
    let (mut notes, mut violations) = (Vec::new(), Vec::new());
    sim.drain(&mut observations);
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { operation, .. } if operation.function == Function::Publish => {
                started.push((node, operation.number, time));
            }
            ObservationKind::Complete { number, outcome, .. } if number < Operation::FIRST_BACKGROUND => {
                let invocation =
                    started.iter().find(|(client, other, _)| (*client, *other) == (node, number));
                writes.push((time - invocation.expect("begun").2, matches!(outcome, Outcome::Ok(_))));
            }
            ObservationKind::Note { text, is_notable: true } => notes.push(text.id),
            ObservationKind::Violation(violation) => violations.push(violation.invariant),
            _ => {}
        }
    }
    Summary { writes, notes, violations }
}

#[test]
fn a_write_takes_the_client_round_trip_plus_that_to_the_slowest_in_sync_replica() {
    let linger = 5 * MILLISECOND;
    for (acks, hops, messages) in [("all", 4, 2 + 2 * 2), ("1", 2, 2 + 2 * 2), ("0", 0, 1 + 2 * 2)] {
        let setup = baseline()
            .nodes(3)
            .params(&[("acks", Value::Choice(acks)), ("consumers", Value::Int(0))])
            .workload(occasional_writes())
            .build();
        let mut sim = engine::run_with_faults(cluster(&setup), &[], 9 * SECOND);
        let Summary { writes, violations, .. } = summarize(&mut sim);
        println!("acks={acks}: {writes:?}");
        assert!(
            writes.len() > 5 && writes.iter().all(|write| *write == (linger + hops * ONE_WAY, true)),
            "{writes:?}"
        );
        assert!(violations.is_empty());
        // Count the produce requests and responses, but not the two followers' fetches and responses.
        let first = REQUESTS.len() as u8;
        let label = |label: u8| label.checked_sub(first).map_or("", |at| Kafka::KINDS[usize::from(at)].label);
        let counted = ["Produce", "Produce answer"];
        let count_messages = |labels: &[&str]| {
            let arrived = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive);
            arrived.filter(|record| labels.contains(&label(record.label))).count()
        };
        assert_eq!(count_messages(&counted), writes.len() * (messages - 4), "acks={acks}");
    }
    // A follower with a round trip that is 200 ms longer delays every write, but stays in the ISR.
    let mut setup = baseline()
        .nodes(3)
        .params(&[("consumers", Value::Int(0)), ("partitions", Value::Int(1))])
        .workload(occasional_writes())
        .build();
    setup
        .network
        .profiles
        .push(Profile::new(Distribution::Constant(ONE_WAY + 100 * MILLISECOND), Transport::Stream));
    for link in [DirectedLink::new(0, 2), DirectedLink::new(2, 0)] {
        setup.network.by_link.insert(link, 1);
    }
    let mut sim = engine::run_with_faults(cluster(&setup), &[], 60 * SECOND);
    let Summary { writes, .. } = summarize(&mut sim);
    let slow = linger + 4 * ONE_WAY + 200 * MILLISECOND;
    // The first record arrives before that follower's first fetch.
    assert!(writes.len() > 40 && writes[1..].iter().all(|write| *write == (slow, true)), "{writes:?}");
    assert!((engine::metric(&sim, "smallest_isr") - 3.0).abs() < 0.1);
}

#[test]
fn a_new_leader_is_elected_after_the_session_timeout_without_losing_writes() {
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
        let Summary { writes, notes, violations } = summarize(&mut sim);
        let longest = writes.iter().map(|write| write.0).max().unwrap_or(0);
        let count = |id: &str| notes.iter().filter(|note| **note == id).count();
        if seed == 0 {
            println!("{} records, the longest took {longest} ns; {notes:?}", writes.len());
        }
        assert!(writes.len() > 1_500 && violations.is_empty(), "{seed}: {violations:?}");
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
fn busy_group(sharing: &'static str) -> Setup {
    let params =
        [("sharing", Value::Choice(sharing)), ("partitions", Value::Int(4)), ("consumers", Value::Int(4))];
    let mut setup =
        baseline().nodes(3).params(&params).workload(Workload { keys: 100, ..steady(100.0) }).build();
    let settings_with = |params: &[(&str, Value)]| {
        let mut settings = setup.settings.clone();
        params.iter().for_each(|(id, value)| settings.set(id, value.clone()).expect("declared"));
        settings
    };
    let slow_consumer =
        settings_with(&[("processing", Value::Duration(40 * SECOND)), ("max_poll", Value::Int(1))]);
    let late_joiner = settings_with(&[("join", Value::Duration(10 * SECOND))]);
    setup.overrides = vec![("k2".to_owned(), slow_consumer), ("k4".to_owned(), late_joiner)];
    setup
}

#[test]
fn a_busy_member_stalls_only_an_eager_rebalance() {
    for (sharing, min, max) in
        [("eager", 0.0, 0.0), ("cooperative", 1_000.0, 2_100.0), ("consumer", 1_000.0, 2_100.0)]
    {
        let mut sim = engine::run_with_faults(cluster(&busy_group(sharing)), &[], 15 * SECOND);
        let before = engine::metric(&sim, "processed");
        sim.run(40 * SECOND, u64::MAX);
        let between = engine::metric(&sim, "processed") - before;
        sim.run(60 * SECOND, u64::MAX);
        let after = engine::metric(&sim, "processed") - before - between;
        let Summary { violations, .. } = summarize(&mut sim);
        println!("{sharing}: {before} processed by 15 s, {between} by 40 s, {after} by 60 s");
        assert!(violations.is_empty() && before > 100.0, "{sharing}: {violations:?}");
        assert!((min..=max).contains(&between) && after > 500.0, "{sharing}: {between}, {after}");
    }
}

#[test]
fn groups_stay_consistent_under_random_faults() {
    for seed in seeds(18, 60) {
        let sharing = ["eager", "cooperative", "consumer"][seed as usize % 3];
        let params = [
            ("sharing", Value::Choice(sharing)),
            ("partitions", Value::Int(6)),
            ("consumers", Value::Int(4)),
            ("member_session", Value::Duration(2 * SECOND)),
            ("member_heartbeat", Value::Duration(2 * SECOND / 15)),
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
        let Summary { violations, .. } = summarize(&mut sim);
        let loses_power = faults.iter().any(|fault| fault.kind == FaultKind::Crash { host: true });
        let is_excused = |violation: &&str| loses_power && ["reads_stay", "offsets_rise"].contains(violation);
        assert!(violations.iter().all(is_excused), "{sharing}, {seed}: {violations:?}");
        let after = engine::metric(&sim, "processed") - before;
        assert!(after > 500.0, "{sharing}, {seed}: {after} processed after the storm");
    }
}

/// Runs random faults, and returns the number of acknowledged records and the violated invariants.
fn run_random_faults(seed: u64, params: &[(&str, Value)]) -> (usize, Vec<&'static str>) {
    let short_timeouts = [
        ("lag", Value::Duration(2 * SECOND)),
        ("session", Value::Duration(2 * SECOND)),
        ("broker_heartbeat", Value::Duration(4 * SECOND / 9)),
    ];
    let params: Vec<(&str, Value)> = short_timeouts.into_iter().chain(params.iter().cloned()).collect();
    let mut setup = baseline().nodes(3 + (seed % 3) as u32).params(&params).workload(steady(60.0)).build();
    setup.seed = seed;
    let kinds = ["crash", "pause", "partition", "cut", "one_way", "latency", "slow", "unsynced_lost"];
    let chaos = RandomFaults { kinds: &kinds, rate: 1.0, max_at_once: 2, period: SECOND..25 * SECOND };
    let faults = chaos.generate(seed, 0..setup.nodes + 3);
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 40 * SECOND);
    let Summary { writes, violations, .. } = summarize(&mut sim);
    // The watch compares sequence numbers, so it would miss a record that is sent again in a new producer epoch.
    for (key, mut values) in sim.data().versions.unwrap_or_default() {
        values.sort_unstable();
        assert!(values.windows(2).all(|pair| pair[0] != pair[1]), "{seed}: key {key} has a duplicate");
    }
    (writes.iter().filter(|write| write.1).count(), violations)
}

#[test]
fn guarantees_hold_under_random_schedules() {
    let seeds = seeds(36, 150);
    let mut answered = 0;
    for seed in seeds {
        let (count, violations) = run_random_faults(seed, &[("write_back", Value::Duration(SECOND))]);
        let has_unexpected_violation = violations.iter().any(|violation| *violation != "reads_stay");
        assert!(!has_unexpected_violation, "{seed}: {violations:?}");
        answered += count;
    }
    println!("{answered} records acknowledged");
    assert!(answered > seeds.scale(150 * 600));
}
