//! Costs of reads and writes, and leases against stale values.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Function, ObservationKind, Outcome};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_system_cache_servers::*;
use netsplit_testkit::{SetupBuilder, engine, seeds};

const LATENCY: Nanos = 10 * MILLISECOND;
const QUERY: Nanos = 4 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// Four cache servers and four spares, with constant query and sync times.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CACHE_SERVERS).nodes(4).spares(4).duration("query", QUERY).sync_time(SYNC)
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
            match observation.kind {
                ObservationKind::Invoke { operation, .. } => {
                    open = Some((operation.function, observation.time))
                }
                ObservationKind::Complete { outcome, .. } => {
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
        sim.watch_invariants(true);
        sim.run(4 * SECOND, u64::MAX);
        engine::observations(&mut sim)
            .iter()
            .any(|observation| matches!(observation.kind, ObservationKind::Violation(_)))
    })
}

#[test]
fn only_leases_prevent_stale_values() {
    let found = first_stale_seed(false, 200);
    println!("without leases an old value stays with seed {found:?}");
    assert!(found.is_some());
    assert_eq!(first_stale_seed(true, seeds(80, 300).count), None);
}
