//! Costs of confirms and deliveries, competing consumers, and random schedules.

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation, chaos};
use netsplit_system_rabbitmq::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

mod flow_control;

const ONE_WAY: Nanos = 10 * MILLISECOND;

fn no_publishers() -> Workload {
    Workload { clients: 0, ..Workload::default() }
}

/// An open workload of `rate` messages per second.
fn steady(rate: f64) -> Workload {
    Workload { clients: 3, arrivals: Arrivals::Open, rate, timeout: 5 * SECOND, ..Workload::default() }
}

/// A cluster in which only the network takes time.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&RABBITMQ).no_service_time().sync_time(0).constant_latency(ONE_WAY)
}

/// The latency of each confirm, and the violated invariants.
fn summarize(sim: &mut Cluster<Hosted<Member>>) -> (Vec<Nanos>, Vec<&'static str>) {
    let (mut observations, mut started, mut latencies, mut violations) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    sim.drain(&mut observations);
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { operation, .. } => started.push((node, operation.number, time)),
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. }
                if number < Operation::FIRST_BACKGROUND =>
            {
                let invocation =
                    started.iter().rev().find(|(client, other, _)| (*client, *other) == (node, number));
                latencies.push(time - invocation.expect("begun").2);
            }
            ObservationKind::Violation(violation) => violations.push(violation.invariant),
            _ => {}
        }
    }
    (latencies, violations)
}

/// Keeps only violations of the invariants that must hold under any fault.
fn safety_violations(violations: &[&'static str]) -> Vec<&'static str> {
    let weak_invariants = ["handled", "delivered_once", "in_order"];
    violations.iter().copied().filter(|violation| !weak_invariants.contains(violation)).collect()
}

/// The number of messages processed in ten seconds.
fn processed(setup: &Setup) -> f64 {
    let mut sim = engine::run_with_faults(cluster(setup), &[], 2 * SECOND);
    let before = engine::metric(&sim, "done");
    sim.run(12 * SECOND, u64::MAX);
    assert_eq!(summarize(&mut sim).1, [""; 0]);
    engine::metric(&sim, "done") - before
}

#[test]
fn a_consumers_throughput_follows_prefetch() {
    let processing_time = 5 * MILLISECOND;
    for (prefetch, rate) in [(1, 20.0), (2, 40.0), (10, 200.0), (1_000, 200.0)] {
        let params = [
            ("prefetch", Value::Int(prefetch)),
            ("processing", Value::Duration(processing_time)),
            ("waiting", Value::Int(5_000)),
            ("consumers", Value::Int(1)),
        ];
        // With a single broker, the only round trip is that of the consumer's connection.
        let mut setup = baseline().nodes(1).params(&params).workload(no_publishers()).build();
        let one_way = Distribution::Constant(22_500 * MICROSECOND);
        setup.network = Network::uniform(Profile::new(one_way, Transport::Stream));
        let done = processed(&setup);
        println!("prefetch {prefetch}: {} a second", done / 10.0);
        assert!((done - 10.0 * rate).abs() < 0.1, "{prefetch}: {done}");
    }
}

#[test]
fn an_acknowledgement_goes_through_the_log_before_the_next_delivery() {
    let params = [
        ("prefetch", Value::Int(1)),
        ("processing", Value::Duration(5 * MILLISECOND)),
        ("waiting", Value::Int(5_000)),
        ("consumers", Value::Int(1)),
    ];
    let mut setup = baseline().nodes(3).params(&params).workload(no_publishers()).build();
    // Four hops: to the leader, to its followers, back, and to the consumer.
    assert!((processed(&setup) - 10_000.0 / 45.0).abs() < 1.0);
    // A consumer on a follower needs two more hops: from its broker to the leader, and back.
    let late_join = baseline()
        .nodes(3)
        .params(&[("consumers", Value::Int(2)), ("join", Value::Duration(3_000 * SECOND))])
        .workload(no_publishers())
        .build();
    setup.settings.set("consumers", Value::Int(2)).expect("declared");
    let mut late = setup.settings.clone();
    late.set("join", late_join.settings.get("join").expect("declared").clone()).expect("declared");
    setup.overrides = vec![("k1".to_owned(), late)];
    assert!((processed(&setup) - 10_000.0 / 65.0).abs() < 1.0);
}

#[test]
fn a_confirm_takes_the_client_round_trip_plus_that_to_a_majority() {
    let think = Distribution::Constant(700 * MILLISECOND);
    let workload = Workload { clients: 1, arrivals: Arrivals::Closed, think, ..Workload::default() };
    let sync = Value::Distribution(Distribution::Constant(3 * MILLISECOND));
    let mut sim = engine::run_with_faults(
        cluster(&baseline().nodes(3).params(&[("sync", sync)]).workload(workload).build()),
        &[],
        20 * SECOND,
    );
    let (latencies, violations) = summarize(&mut sim);
    assert!(
        latencies.len() > 20 && latencies.iter().all(|latency| *latency == 4 * ONE_WAY + 3 * MILLISECOND),
        "{latencies:?}"
    );
    assert_eq!(violations, [""; 0]);
}

#[test]
fn a_greedy_consumer_leaves_nothing_for_the_others() {
    for (prefetch, min, max) in [(0, 99.0, 102.0), (10, 9.0, 12.0)] {
        let params = [("waiting", Value::Int(1_000)), ("prefetch", Value::Int(prefetch))];
        let mut setup = baseline().nodes(3).params(&params).workload(no_publishers()).build();
        let with_timing = |processing: Nanos, join: Nanos| {
            let mut settings = setup.settings.clone();
            settings.set("processing", Value::Duration(processing)).expect("declared");
            settings.set("join", Value::Duration(join)).expect("declared");
            settings
        };
        let both = [with_timing(100 * MILLISECOND, 0), with_timing(ONE_WAY, SECOND)];
        setup.overrides = ["k1", "k2"].map(str::to_owned).into_iter().zip(both).collect();
        let (mut sim, mut now) = (engine::run_with_faults(cluster(&setup), &[], 0), 0);
        while engine::metric(&sim, "done") < 1_000.0 && now < 200 * SECOND {
            now += 100 * MILLISECOND;
            sim.run(now, u64::MAX);
        }
        let seconds = now as f64 / 1e9;
        println!("prefetch {prefetch}: all is done after {seconds} s");
        assert!((min..max).contains(&seconds), "{prefetch}: {seconds}");
    }
}

#[test]
fn a_poison_message_gets_the_whole_prefetch_buffer_dropped() {
    for (prefetch, dropped) in [(100, 100.0), (1, 1.0)] {
        let params = [
            ("waiting", Value::Int(150)),
            ("prefetch", Value::Int(prefetch)),
            ("poison", Value::Int(1)),
            ("consumers", Value::Int(1)),
            ("recovery", Value::Duration(SECOND)),
        ];
        let mut sim = engine::run_with_faults(
            cluster(&baseline().nodes(3).params(&params).workload(no_publishers()).build()),
            &[],
            20 * SECOND,
        );
        assert!(engine::metric(&sim, "dropped") < 0.1);
        sim.run(40 * SECOND, u64::MAX);
        let (_, violations) = summarize(&mut sim);
        assert_eq!(
            (engine::metric(&sim, "dropped"), engine::metric(&sim, "done")),
            (dropped, 150.0 - dropped)
        );
        assert!(
            safety_violations(&violations).is_empty() && violations.contains(&"handled"),
            "{violations:?}"
        );
    }
    // A dead-letter queue keeps the message, and rejecting it avoids any redelivery.
    for letters in ["at_most_once", "at_least_once"] {
        let params = [
            ("waiting", Value::Int(50)),
            ("letters", Value::Choice(letters)),
            ("poison", Value::Int(7)),
            ("trouble", Value::Choice("rejects")),
        ];
        let mut sim = engine::run_with_faults(
            cluster(&baseline().nodes(3).params(&params).workload(no_publishers()).build()),
            &[],
            20 * SECOND,
        );
        let (_, violations) = summarize(&mut sim);
        assert_eq!((engine::metric(&sim, "dead"), engine::metric(&sim, "done")), (1.0, 49.0), "{letters}");
        assert_eq!(violations, [""; 0]);
    }
}

#[test]
fn a_new_leader_is_elected_within_seconds_without_losing_confirmed_messages() {
    let (mut longest_latencies, crash_kind) = (Vec::new(), |silent| FaultKind::Crash { host: silent });
    for seed in seeds(8, 20) {
        let mut setup =
            baseline().nodes(3).workload(Workload { timeout: 15 * SECOND, ..steady(50.0) }).build();
        setup.seed = seed;
        let crash_time = 5 * SECOND + seed * 37 * MILLISECOND;
        let (kind, from) = (crash_kind(seed % 2 == 1), vec![Selector::Node(NodeId(0))]);
        let crash = faults::on(crash_time, 10 * SECOND, kind, from);
        let mut sim = engine::run_with_faults(cluster(&setup), &[crash], 30 * SECOND);
        let (latencies, violations) = summarize(&mut sim);
        // Of about 1,500 messages, only those fail that one publisher sends to the dead broker in 10 s.
        assert!(
            safety_violations(&violations).is_empty() && latencies.len() > 1_100,
            "{seed}: {violations:?}, {}",
            latencies.len()
        );
        longest_latencies.push(latencies.iter().max().copied().unwrap_or(0) / MILLISECOND);
    }
    println!("the longest confirm of each run took so many ms: {longest_latencies:?}");
    // A killed process resets its connections. A machine without power is silent, and only the failure detector notices.
    assert!(
        longest_latencies.chunks(2).all(|pair| pair[0] < 3_000 && (5_000..13_000).contains(&pair[1])),
        "{longest_latencies:?}"
    );
}

/// Runs random faults, and returns the number of confirmed messages and the number left in the queue at the
/// end.
fn run_random_faults(seed: u64, params: &[(&str, Value)]) -> (usize, f64) {
    let defaults = [
        ("away_timeout", Value::Duration(5 * SECOND)),
        ("recovery", Value::Duration(SECOND)),
        ("consumers", Value::Int(4)),
        ("prefetch", Value::Int(1 + seed as i64 % 20)),
    ];
    let params: Vec<(&str, Value)> = defaults.into_iter().chain(params.iter().cloned()).collect();
    let mut setup = baseline()
        .nodes(3 + seed as u32 % 3)
        .params(&params)
        .workload(Workload { retries: 2, ..steady(40.0) })
        .build();
    (setup.seed, setup.workload.stop) = (seed, 35 * SECOND);
    let chaos = RandomFaults { kinds: chaos::KINDS, rate: 1.0, max_at_once: 2, period: SECOND..25 * SECOND };
    let mut sim =
        engine::run_with_faults(cluster(&setup), &chaos.generate(seed, 0..setup.nodes + 4), 90 * SECOND);
    let (latencies, violations) = summarize(&mut sim);
    assert_eq!(safety_violations(&violations), [""; 0], "{seed}");
    let left = engine::metric(&sim, "ready") + engine::metric(&sim, "unacknowledged");
    // Every consumer that thinks it is subscribed must be known to the queue.
    let queue = &sim.nodes()[0].server().and_then(Member::broker).expect("a broker").queues[0];
    for consumer in sim.nodes().iter().filter_map(|node| node.server()?.consumer()) {
        let is_known = consumer.session.is_none_or(|session| queue.fifo.consumers.contains_key(&session));
        assert!(is_known, "{seed}: {:?}", consumer.session);
    }
    (latencies.len(), left)
}

#[test]
fn guarantees_hold_and_the_queue_drains_under_random_schedules() {
    let seeds = seeds(24, 100);
    let mut confirmed = 0;
    for seed in seeds {
        let letters = ["dropped", "at_most_once", "at_least_once"][seed as usize % 3];
        let trouble = ["crashes", "rejects"][seed as usize % 2];
        let params = [
            ("letters", Value::Choice(letters)),
            ("trouble", Value::Choice(trouble)),
            ("poison", Value::Int(50)),
            ("delivery_limit", Value::Int(3)),
        ];
        let (count, left) = run_random_faults(seed, &params);
        assert!(left < 0.1, "{seed}: {left} messages are left");
        confirmed += count;
    }
    println!("{confirmed} messages confirmed");
    assert!(confirmed > seeds.scale(100 * 700));
}

/// Messages arrive faster than the consumer processes them, and one broker raises its memory alarm at 100
/// messages.
fn overloaded(answers: &'static str) -> Setup {
    let params = [
        ("consumers", Value::Int(1)),
        ("processing", Value::Duration(20 * MILLISECOND)),
        ("answers", Value::Choice(answers)),
    ];
    let mut setup = baseline().nodes(3).params(&params).workload(steady(80.0)).build();
    let mut small = setup.settings.clone();
    small.set("memory", Value::Int(100)).expect("declared");
    setup.overrides = vec![("n2".to_owned(), small)];
    setup
}

#[test]
fn an_alarm_clears_unless_acknowledgements_share_the_blocked_connection() {
    for (answers, min, max) in [("shared", 0.0, 1.0), ("own", 1_400.0, 1_510.0), ("never", 1_400.0, 1_510.0)]
    {
        let mut sim = engine::run_with_faults(cluster(&overloaded(answers)), &[], 10 * SECOND);
        let before = engine::metric(&sim, "done");
        sim.run(40 * SECOND, u64::MAX);
        let (done, violations) = (engine::metric(&sim, "done") - before, summarize(&mut sim).1);
        println!("{answers}: {done} processed from 10 s to 40 s, {} wait", engine::metric(&sim, "ready"));
        assert!((min..max).contains(&done) && violations.is_empty(), "{answers}: {done}, {violations:?}");
    }
}

#[test]
fn a_publisher_has_at_most_32_messages_in_flight() {
    let many = Workload { clients: 1, arrivals: Arrivals::Open, rate: 4_000.0, ..steady(0.0) };
    let mut sim = engine::run_with_faults(
        cluster(&baseline().nodes(3).params(&[("consumers", Value::Int(0))]).workload(many).build()),
        &[],
        2 * SECOND,
    );
    let before = engine::metric(&sim, "entered");
    sim.run(4 * SECOND, u64::MAX);
    // From one broker to a majority and back takes 20 ms.
    let rate = (engine::metric(&sim, "entered") - before) / 2.0;
    println!("{rate} a second");
    assert!((rate - 32.0 / 0.02).abs() < 20.0, "{rate}");
    assert_eq!(summarize(&mut sim).1, [""; 0]);
}

/// Partitions a classic queue's cluster for 75 s. Counts the publishers that get confirms in four windows of
/// 10 s: before, during and after the partition, and after the queue's broker has restarted.
fn publishers_served_around_partition(partitions: &'static str) -> [usize; 4] {
    let params = [("kind", Value::Choice("classic")), ("partitions", Value::Choice(partitions))];
    let think = Distribution::Constant(500 * MILLISECOND);
    let workload = Workload { arrivals: Arrivals::Closed, think, clients: 3, ..steady(1.0) };
    // n1, k1 and c1 are on one side, and all other nodes on the other.
    let sides = vec![faults::select([0, 3, 5]), faults::select([1, 2, 4, 6, 7])];
    let cut = faults::on_nodes(10 * SECOND, 75 * SECOND, FaultKind::Partition(sides), &[]);
    let crash = faults::on_nodes(130 * SECOND, SECOND, FaultKind::Crash { host: false }, &[0]);
    let mut sim = engine::run_with_faults(
        cluster(&baseline().nodes(3).params(&params).workload(workload).build()),
        &[cut, crash],
        160 * SECOND,
    );
    let (mut observations, mut answered) = (Vec::new(), [0; 4]);
    sim.drain(&mut observations);
    let mut served = [(); 4].map(|()| Vec::new());
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. }
                if number < Operation::FIRST_BACKGROUND =>
            {
                let spans = [(0, 10), (75, 85), (110, 120), (145, 155)];
                for (span, served) in spans.into_iter().zip(&mut served) {
                    if (span.0 * SECOND..span.1 * SECOND).contains(&time) && !served.contains(&node) {
                        served.push(node);
                    }
                }
            }
            ObservationKind::Violation(violation) => {
                assert!(safety_violations(&[violation.invariant]).is_empty(), "{violation:?}")
            }
            _ => {}
        }
    }
    served.iter().zip(&mut answered).for_each(|(served, answered)| *answered = served.len());
    answered
}

#[test]
fn a_classic_queue_recovers_according_to_the_partition_handling_strategy() {
    for (partitions, expected) in [
        ("khepri", [3, 1, 3, 3]),
        ("ignore", [3, 1, 1, 3]),
        ("pause_minority", [3, 0, 3, 3]),
        ("autoheal", [3, 1, 3, 3]),
    ] {
        let found = publishers_served_around_partition(partitions);
        println!("{partitions}: {found:?}");
        assert_eq!(found, expected, "{partitions}");
    }
}
