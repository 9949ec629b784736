//! Unit tests: costs of reads and writes, leases against stale values, and membership changes under faults.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::chaos;
use netsplit_sim::declare::Value;
use netsplit_sim::draw;
use netsplit_sim::history::{Function, ObservationKind, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

use super::*;

const TRIP: Nanos = 10 * MILLISECOND;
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
        let said = [("service", Value::Duration(0)), ("copies", Value::Int(copies))];
        let mut sim = cluster(
            &baseline()
                .seed(3)
                .latency(Distribution::Constant(TRIP))
                .params(&said)
                .workload(workload.clone())
                .build(),
        );
        sim.run(60 * SECOND + 500 * MILLISECOND, u64::MAX);
        let (mut open, mut cold, mut messages, mut kinds) = (None, copies > 1, 0, [0u64; 3]);
        for o in engine::observations(&mut sim) {
            match o.what {
                ObservationKind::Invoke(operation, _) => open = Some((operation.function, o.time)),
                ObservationKind::Complete(_, outcome, _) => {
                    assert!(matches!(outcome, Outcome::Ok(_)));
                    let (function, began) = open.take().expect("begun");
                    let took = o.time - began;
                    let (hit, miss, write) = (2 * TRIP, 4 * TRIP + QUERY, 4 * TRIP + QUERY + SYNC);
                    match function {
                        Function::Write => {
                            assert_eq!(took, write);
                            (cold, kinds[2]) = (true, kinds[2] + 1);
                            messages += 2 + 2 * copies as u64;
                        }
                        // With several replicas, each of them misses once.
                        _ if took == miss && cold => {
                            (cold, kinds[1]) = (copies > 1, kinds[1] + 1);
                            messages += 5;
                        }
                        _ => {
                            assert!(took == hit && (copies > 1 || !cold), "{took} {cold}");
                            kinds[0] += 1;
                            messages += 2;
                        }
                    }
                }
                _ => {}
            }
        }
        let arrived =
            sim.core().trace.iter().filter(|it| it.kind == Kind::Arrive && it.node != it.peer).count();
        println!("{copies} copies: {kinds:?} hits, misses, writes, {messages} messages");
        assert!(kinds.iter().all(|count| *count > 5), "{kinds:?}");
        assert_eq!(arrived as u64, messages);
    }
}

/// Finds the first of `seeds` seeds with which a stale value is cached.
fn old_value(leases: bool, seeds: u64) -> Option<u64> {
    let workload = Workload { clients: 4, rate: 120.0, keys: 2, ..Workload::default() };
    (0..seeds).find(|seed| {
        let latency = Distribution::Exponential { mean: TRIP };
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
        engine::observations(&mut sim).iter().any(|o| matches!(o.what, ObservationKind::Breach(_)))
    })
}

#[test]
fn only_leases_keep_old_values_out() {
    let found = old_value(false, 200);
    println!("without leases an old value stays with seed {found:?}");
    assert!(found.is_some());
    assert_eq!(old_value(true, seeds(80, 300).count), None);
}

#[test]
fn nothing_is_lost_when_servers_come_and_go_and_crash() {
    let seeds = seeds(24, 60);
    let (mut acknowledged, mut after) = (0, 0);
    for seed in seeds {
        let word = |what: u64| draw::keyed(draw::mix(seed), what);
        let way = ["ring", "modulo", "rendezvous", "jump"][(word(0) % 4) as usize];
        let said = [
            ("placement", Value::Choice(way)),
            ("copies", Value::Int(1 + (word(1) % 3) as i64)),
            ("warm_up", Value::Bool(word(2) & 1 == 0)),
            ("eject", Value::Bool(word(3) & 1 == 0)),
        ];
        let workload = Workload { clients: 3, rate: 40.0, keys: 30, ..Workload::default() };
        let latency = Distribution::Uniform { min: MILLISECOND, max: 9 * MILLISECOND };
        let mut sim =
            cluster(&baseline().seed(seed).latency(latency).params(&said).workload(workload).build());
        sim.watch(true);
        sim.schedule_action(2 * SECOND, add(5));
        sim.schedule_action(4 * SECOND, add(6));
        let leaves = Action { id: "decommission".to_owned(), ..add(1 + (word(4) % 4) as u32) };
        sim.schedule_action(6 * SECOND, leaves);
        let kinds = chaos::KINDS;
        let storm = RandomFaults { kinds, rate: 1.0, max_at_once: 2, period: SECOND..9 * SECOND };
        for fault in storm.generate_bounded(seed, 0..5) {
            sim.schedule_fault(fault);
        }
        sim.run(14 * SECOND, u64::MAX);
        let written = &sim.nodes()[0].server().and_then(Member::database).expect("the first").log;
        let mut open = Vec::new();
        for o in engine::observations(&mut sim.clone()) {
            match o.what {
                ObservationKind::Invoke(operation, _) => open.push((o.node, operation)),
                ObservationKind::Complete(number, Outcome::Ok(_), _) => {
                    let of = open.iter().find(|(client, it)| *client == o.node && it.number == number);
                    let (_, asked) = of.expect("begun");
                    let there = written.contains(&(asked.key, asked.value));
                    assert!(asked.function != Function::Write || there, "seed {seed}: {asked:?}");
                    acknowledged += u64::from(asked.function == Function::Write);
                    after += u64::from(o.time > 11 * SECOND);
                }
                // Warm-up can copy a stale value from the previous server.
                ObservationKind::Breach(breach) if word(2) & 1 == 1 => panic!("seed {seed}: {breach:?}"),
                _ => {}
            }
        }
    }
    println!("{acknowledged} writes acknowledged, {after} operations answered after the storm");
    assert!(acknowledged > seeds.scale(60 * 60) && after > seeds.scale(60 * 60));
}
