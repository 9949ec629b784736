//! Costs of reads and writes, staleness of random quorums, and random schedules.

use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, LatencyOverride, Profile, Transport};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_sim::{Simulation, chaos};
use netsplit_system_quorum_registers::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

/// A single client that pauses for a second between operations.
fn single_client(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    // Stop early, so that all operations have finished when messages are counted.
    let stop = 9 * SECOND;
    Workload {
        clients: 1,
        arrivals: Arrivals::Closed,
        think,
        read_share,
        keys: 1,
        stop,
        ..Workload::default()
    }
}

/// The indexes of the `Quorum` message kinds, which follow the client kinds: R, S, W, A.
const KINDS: [u8; 4] = [2, 3, 4, 5];

/// A one-way delay that is different for each message kind and replica.
fn one_way_delay(kind: usize, copy: u32) -> Nanos {
    const DELAYS_MS: [[u64; 7]; 4] = [
        [9, 3, 17, 5, 40, 2, 23],
        [4, 31, 6, 12, 1, 8, 2],
        [14, 5, 2, 33, 7, 21, 3],
        [1, 11, 19, 2, 26, 3, 13],
    ];
    DELAYS_MS[kind][copy as usize] * MILLISECOND + Nanos::from(copy) + 1
}

/// The latency of each operation, and the mean number of messages per operation.
fn costs(setup: &mut Setup) -> (Vec<Nanos>, f64) {
    let client = setup.nodes;
    for copy in 0..setup.nodes {
        for (kinds, (from, to)) in [([0, 2], (client, copy)), ([1, 3], (copy, client))] {
            let latency_override = |kind: usize| LatencyOverride {
                kind: KINDS[kind],
                latency: Distribution::Constant(one_way_delay(kind, copy)),
                is_added: false,
            };
            let profile = Profile::new(Distribution::Constant(0), Transport::Datagram);
            setup
                .network
                .profiles
                .push(Profile { latency_overrides: kinds.map(latency_override).to_vec(), ..profile });
            setup.network.by_link.insert(DirectedLink { from, to }, setup.network.profiles.len() as u16 - 1);
        }
    }
    let mut sim = cluster(setup);
    sim.record_details(true);
    sim.run(9 * SECOND + SECOND / 2, u64::MAX);
    let (mut observations, mut began, mut latencies) = (Vec::new(), 0, Vec::new());
    sim.drain(&mut observations);
    for Observation { time, kind: what, .. } in observations {
        match what {
            ObservationKind::Invoke { .. } => began = time,
            ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => latencies.push(time - began),
            _ => {}
        }
    }
    let messages = sim.core().trace.iter().filter(|record| record.kind == Kind::Arrive).count();
    assert!(latencies.len() >= 8, "{latencies:?}");
    let messages_per_operation = messages as f64 / latencies.len() as f64;
    (latencies, messages_per_operation)
}

/// The round-trip time of the n-th fastest replica.
fn nth_round_trip(copies: u32, [request_kind, response_kind]: [usize; 2], needed: u32, disk: Nanos) -> Nanos {
    let mut trips: Vec<Nanos> = (0..copies)
        .map(|copy| one_way_delay(request_kind, copy) + disk + one_way_delay(response_kind, copy))
        .collect();
    trips.sort_unstable();
    trips[needed as usize - 1]
}

#[test]
fn latency_is_that_of_the_slowest_response_in_the_quorum() {
    let disk = 2 * MILLISECOND;
    for copies in 1..=7 {
        for (r, w) in [(1, 1), (1, copies), (copies, 1), (copies / 2 + 1, copies / 2 + 1)] {
            let params = |write_back: bool, tags: &'static str| {
                [
                    ("copies", Value::Int(i64::from(copies))),
                    ("r", Value::Int(i64::from(r))),
                    ("w", Value::Int(i64::from(w))),
                    ("write_back", Value::Bool(write_back)),
                    ("tags", Value::Choice(tags)),
                    ("sync", Value::Distribution(Distribution::Constant(disk))),
                ]
            };
            let (read, write) =
                (nth_round_trip(copies, [0, 1], r, 0), nth_round_trip(copies, [2, 3], w, disk));
            let cost = |params: &[(&str, Value)], share| {
                costs(
                    &mut SetupBuilder::new(&QUORUM_REGISTERS)
                        .nodes(copies)
                        .params(params)
                        .latency(Distribution::Constant(0))
                        .datagrams()
                        .workload(single_client(share))
                        .build(),
                )
            };
            // The two extra messages are the request and reply inside the client.
            let messages_per_step = f64::from(copies) * 2.0;
            for (params, share, latency, messages) in [
                (params(false, "clock"), 0.0, write, 2.0 + messages_per_step),
                (params(true, "query"), 0.0, read + write, 2.0 + 2.0 * messages_per_step),
                (params(false, "query"), 1.0, read, 2.0 + messages_per_step),
            ] {
                let (latencies, count) = cost(&params, share);
                assert!(
                    latencies.iter().all(|measured| *measured == latency),
                    "N {copies}, R {r}, W {w}: {latencies:?}, not {latency}"
                );
                assert!((count - messages).abs() < 1e-9, "N {copies}, R {r}, W {w}: {count} messages");
            }
            // A read with write-back takes both steps once a version exists. Rewriting a stored version needs
            // no sync.
            let with_write_back = read + nth_round_trip(copies, [2, 3], w, 0);
            let (latencies, _) = cost(&params(true, "query"), 0.5);
            let is_expected = |measured: &Nanos| [read, read + write, with_write_back].contains(measured);
            assert!(latencies.iter().all(is_expected), "{latencies:?}");
            assert!(latencies.contains(&with_write_back), "{latencies:?}");
        }
    }
}

/// Bailis et al. 2012, section 3.1: with random quorums, a read misses the last k versions with probability
/// (C(N-W, R) / C(N, R))^k.
#[test]
fn staleness_of_random_quorums_matches_the_formula() {
    for (copies, r, w, misses) in [(3, 1, 1, 2.0 / 3.0), (3, 2, 1, 1.0 / 3.0), (5, 2, 2, 0.3), (3, 2, 2, 0.0)]
    {
        let params = [
            ("copies", Value::Int(copies)),
            ("r", Value::Int(r)),
            ("w", Value::Int(w)),
            ("write_back", Value::Bool(false)),
            ("tags", Value::Choice("clock")),
            ("ask", Value::Choice("quorum")),
        ];
        let think = Distribution::Constant(MILLISECOND);
        let workload = Workload { think, ..single_client(0.5) };
        let mut sim = cluster(
            &SetupBuilder::new(&QUORUM_REGISTERS)
                .nodes(copies as u32)
                .params(&params)
                .latency(Distribution::Constant(MILLISECOND))
                .datagrams()
                .workload(workload)
                .build(),
        );
        sim.record_details(true);
        sim.run(150 * SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        let (mut written, mut reads, mut missed) = (Vec::new(), 0_u32, [0_u32; 4]);
        for Observation { kind, .. } in observations {
            match kind {
                ObservationKind::Invoke { operation, .. } if operation.function == Function::Write => {
                    written.push(operation.value)
                }
                ObservationKind::Complete { outcome: Outcome::Ok(value), .. } if written.len() > 100 => {
                    // Writes return no value.
                    let Some(value) = value else { continue };
                    let behind = written.iter().rev().position(|known| *known == value).expect("written");
                    reads += 1;
                    (1..4).for_each(|k| missed[k] += u32::from(behind >= k));
                }
                _ => {}
            }
        }
        let mut expected = 1.0;
        for (k, missed) in missed.into_iter().enumerate().skip(1) {
            expected *= misses;
            let share = f64::from(missed) / f64::from(reads);
            let error = 4.0 * (expected * (1.0 - expected) / f64::from(reads)).sqrt() + 1e-12;
            println!("N {copies} R {r} W {w} k {k}: {share:.4}, formula {expected:.4}, {reads} reads");
            assert!((share - expected).abs() <= error, "{share} {expected}");
        }
    }
}

/// Runs under random faults. Returns whether `tags_rise` was violated, and the numbers of lost writes and
/// successful operations.
fn run_with_faults(seed: u64, params: &[(&str, Value)], kinds: &[&str]) -> (bool, usize, usize) {
    let workload = Workload { clients: 4, rate: 120.0, keys: 2, stop: 5 * SECOND, ..Workload::default() };
    let latency = Distribution::Uniform { min: MILLISECOND, max: 40 * MILLISECOND };
    let mut setup = SetupBuilder::new(&QUORUM_REGISTERS)
        .nodes(3 + 2 * (seed % 2) as u32)
        .params(params)
        .latency(latency)
        .datagrams()
        .workload(workload)
        .build();
    setup.seed = seed;
    let mut sim = engine::monitored(cluster(&setup));
    let chaos = RandomFaults { kinds, rate: 3.0, max_at_once: 3, period: SECOND / 2..5 * SECOND };
    for fault in chaos.generate(seed, 0..setup.nodes + 4) {
        sim.schedule_fault(fault);
    }
    // Lose one disk at the end, when no operation is in progress.
    let kind = FaultKind::LoseDisk;
    let from = vec![Selector::Node(NodeId((seed % 3) as u32))];
    sim.schedule_fault(faults::on(20 * SECOND, None, kind, from));
    sim.run(21 * SECOND, u64::MAX);
    let (mut observations, mut open, mut tags_fell, mut answered, mut acked_writes) =
        (Vec::new(), Vec::new(), false, 0, Vec::new());
    sim.drain(&mut observations);
    for Observation { node, kind: what, .. } in observations {
        match what {
            ObservationKind::Violation(violation) => tags_fell |= violation.invariant == "tags_rise",
            ObservationKind::Invoke { operation, .. } => open.push((node, operation)),
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                answered += 1;
                let invoked =
                    open.iter().find(|(client, operation)| (*client, operation.number) == (node, number));
                acked_writes.extend(
                    invoked
                        .filter(|(_, operation)| operation.function == Function::Write)
                        .map(|(_, operation)| (operation.key, operation.value)),
                );
            }
            _ => {}
        }
    }
    let versions = sim.data().versions.unwrap_or_default();
    let is_stored = |(key, value): &&(u64, u64)| {
        versions.iter().any(|(stored_key, values)| stored_key == key && values.contains(value))
    };
    (tags_fell, acked_writes.iter().filter(|write| !is_stored(write)).count(), answered)
}

/// ABD keeps tags in order under all faults. Within 200 seeds, each weaker setting violates that order, and W
/// = 1 loses a write with a single disk.
#[test]
fn abd_is_safe_under_random_faults_and_weaker_settings_are_not() {
    let seeds = seeds(40, 150);
    let runs = seeds.count;
    let (all, choice) = (chaos::KINDS, Value::Choice);
    let mut answers = 0;
    for seed in seeds {
        for coordinator in ["client", "asked"] {
            let params = [
                ("coordinator", choice(coordinator)),
                ("sync", Value::Distribution(Distribution::Constant(MILLISECOND))),
            ];
            let (tags_fell, lost, answered) = run_with_faults(seed, &params, all);
            assert!(!tags_fell && lost == 0, "seed {seed}, {coordinator}: {lost} lost");
            answers += answered;
        }
    }
    println!("ABD: {runs} seeds, {answers} answers");
    assert!(answers > seeds.scale(300 * 150), "{answers}");
    let one = [("r", Value::Int(1)), ("w", Value::Int(1))];
    let weaker: [(&str, &[(&str, Value)], &[&str]); 6] = [
        ("no write-back", &[("write_back", Value::Bool(false))], &["latency"]),
        ("clocks", &[("tags", choice("clock"))], &["clock_offset"]),
        ("R + W = N", &[("w", Value::Int(1))], &["latency"]),
        ("R = W = 1", &one, &["latency"]),
        ("sloppy", &[("sloppy", Value::Bool(true))], &["partition", "cut"]),
        ("no tag query", &[("broken", choice("no_query"))], &["latency"]),
    ];
    for (name, params, kinds) in weaker {
        let first = (0..200).find(|seed| run_with_faults(*seed, params, kinds).0);
        println!("{name}: broken by seed {first:?}");
        assert!(first.is_some(), "{name}");
    }
    let first = (0..200)
        .find(|seed| run_with_faults(*seed, &[("w", Value::Int(1))], &["loss", "partition", "cut"]).1 > 0);
    println!("W = 1 and one lost disk: a write is gone with seed {first:?}");
    assert!(first.is_some());
}
