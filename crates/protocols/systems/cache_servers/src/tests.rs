//! Unit tests: costs of reads and writes, leases against stale values, and membership changes under faults.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::chaos;
use netsplit_sim::declare::Value;
use netsplit_sim::draw;
use netsplit_sim::history::{Function, ObservationKind, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

use super::*;

const LATENCY: Nanos = 10 * MILLISECOND;
const QUERY: Nanos = 4 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// Four cache servers and four spares, with constant query and sync times.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CACHE_SERVERS).nodes(4).spares(4).duration("query", QUERY).sync_time(SYNC)
}

fn add(node: u32) -> Action {
    Action { id: "add_node".to_owned(), node: Some(NodeId(node)), args: Vec::new() }
}

#[test]
fn a_hit_takes_one_round_trip_a_miss_two_and_a_query_and_a_write_deletes_all_copies() {
    let think = Distribution::Constant(SECOND);
    let workload = Workload { clients: 1, arrivals: Arrivals::Closed, think, keys: 1, ..Workload::default() };
    for copies in [1, 3] {
        let params = [("service", Value::Duration(0)), ("copies", Value::Int(copies))];
        let mut sim = cluster(
            &baseline()
                .seed(3)
                .latency(Distribution::Constant(LATENCY))
                .params(&params)
                .workload(workload.clone())
                .build(),
        );
        sim.run(60 * SECOND + 500 * MILLISECOND, u64::MAX);
        let (mut open, mut cold, mut messages, mut kinds) = (None, copies > 1, 0, [0u64; 3]);
        for observation in engine::observations(&mut sim) {
            match observation.what {
                ObservationKind::Invoke(operation, _) => open = Some((operation.function, observation.time)),
                ObservationKind::Complete(_, outcome, _) => {
                    assert!(matches!(outcome, Outcome::Ok(_)));
                    let (function, began) = open.take().expect("begun");
                    let latency = observation.time - began;
                    let (hit, miss, write) = (2 * LATENCY, 4 * LATENCY + QUERY, 4 * LATENCY + QUERY + SYNC);
                    match function {
                        Function::Write => {
                            assert_eq!(latency, write);
                            (cold, kinds[2]) = (true, kinds[2] + 1);
                            messages += 2 + 2 * copies as u64;
                        }
                        // With several replicas, each of them misses once.
                        _ if latency == miss && cold => {
                            (cold, kinds[1]) = (copies > 1, kinds[1] + 1);
                            messages += 5;
                        }
                        _ => {
                            assert!(latency == hit && (copies > 1 || !cold), "{latency} {cold}");
                            kinds[0] += 1;
                            messages += 2;
                        }
                    }
                }
                _ => {}
            }
        }
        let arrived = sim
            .core()
            .trace
            .iter()
            .filter(|record| record.kind == Kind::Arrive && record.node != record.peer)
            .count();
        println!("{copies} copies: {kinds:?} hits, misses, writes, {messages} messages");
        assert!(kinds.iter().all(|count| *count > 5), "{kinds:?}");
        assert_eq!(arrived as u64, messages);
    }
}

/// Finds the first of `seeds` seeds with which a stale value is cached.
fn first_stale_seed(leases: bool, seeds: u64) -> Option<u64> {
    let workload = Workload { clients: 4, rate: 120.0, keys: 2, ..Workload::default() };
    (0..seeds).find(|seed| {
        let latency = Distribution::Exponential { mean: LATENCY };
        let mut sim = cluster(
            &baseline()
                .seed(*seed)
                .latency(latency)
                .params(&[("leases", Value::Bool(leases))])
                .workload(workload.clone())
                .build(),
        );
        sim.watch(true);
        sim.run(4 * SECOND, u64::MAX);
        engine::observations(&mut sim)
            .iter()
            .any(|observation| matches!(observation.what, ObservationKind::Breach(_)))
    })
}

#[test]
fn only_leases_prevent_stale_values() {
    let found = first_stale_seed(false, 200);
    println!("without leases an old value stays with seed {found:?}");
    assert!(found.is_some());
    assert_eq!(first_stale_seed(true, seeds(80, 300).count), None);
}

#[test]
fn no_write_is_lost_when_servers_join_leave_and_crash() {
    let seeds = seeds(24, 60);
    let (mut acknowledged, mut after) = (0, 0);
    for seed in seeds {
        let random = |purpose: u64| draw::keyed(draw::mix(seed), purpose);
        let placement = ["ring", "modulo", "rendezvous", "jump"][(random(0) % 4) as usize];
        let params = [
            ("placement", Value::Choice(placement)),
            ("copies", Value::Int(1 + (random(1) % 3) as i64)),
            ("warm_up", Value::Bool(random(2) & 1 == 0)),
            ("eject", Value::Bool(random(3) & 1 == 0)),
        ];
        let workload = Workload { clients: 3, rate: 40.0, keys: 30, ..Workload::default() };
        let latency = Distribution::Uniform { min: MILLISECOND, max: 9 * MILLISECOND };
        let mut sim =
            cluster(&baseline().seed(seed).latency(latency).params(&params).workload(workload).build());
        sim.watch(true);
        sim.schedule_action(2 * SECOND, add(5));
        sim.schedule_action(4 * SECOND, add(6));
        let decommission = Action { id: "decommission".to_owned(), ..add(1 + (random(4) % 4) as u32) };
        sim.schedule_action(6 * SECOND, decommission);
        let kinds = chaos::KINDS;
        let chaos = RandomFaults { kinds, rate: 1.0, max_at_once: 2, period: SECOND..9 * SECOND };
        for fault in chaos.generate_bounded(seed, 0..5) {
            sim.schedule_fault(fault);
        }
        sim.run(14 * SECOND, u64::MAX);
        let written = &sim.nodes()[0].server().and_then(Member::database).expect("the first").log;
        let mut open = Vec::new();
        for observation in engine::observations(&mut sim.clone()) {
            match observation.what {
                ObservationKind::Invoke(operation, _) => open.push((observation.node, operation)),
                ObservationKind::Complete(number, Outcome::Ok(_), _) => {
                    let invoked =
                        open.iter().find(|(client, it)| *client == observation.node && it.number == number);
                    let (_, operation) = invoked.expect("begun");
                    let is_stored = written.contains(&(operation.key, operation.value));
                    assert!(operation.function != Function::Write || is_stored, "seed {seed}: {operation:?}");
                    acknowledged += u64::from(operation.function == Function::Write);
                    after += u64::from(observation.time > 11 * SECOND);
                }
                // Warm-up can copy a stale value from the previous server.
                ObservationKind::Breach(violation) if random(2) & 1 == 1 => {
                    panic!("seed {seed}: {violation:?}")
                }
                _ => {}
            }
        }
    }
    println!("{acknowledged} writes acknowledged, {after} operations answered after the storm");
    assert!(acknowledged > seeds.scale(60 * 60) && after > seeds.scale(60 * 60));
}
