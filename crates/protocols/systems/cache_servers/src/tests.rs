//! Unit tests: membership changes under faults.

use netsplit_parts::workload::Workload;
use netsplit_sim::declare::Value;
use netsplit_sim::history::{Function, ObservationKind, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::{Simulation, chaos, draw};
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

use super::*;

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
fn no_write_is_lost_when_servers_join_leave_and_crash() {
    let seeds = seeds(24, 60);
    let (mut acknowledged, mut after) = (0, 0);
    for seed in seeds {
        let random = |purpose: u64| draw::keyed(draw::mix(seed), purpose);
        let placement = ["ring", "modulo", "rendezvous", "jump", "slots", "ranges"][(random(0) % 6) as usize];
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
        sim.watch_invariants(true);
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
            match observation.kind {
                ObservationKind::Invoke { operation, .. } => open.push((observation.node, operation)),
                ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                    let invoked =
                        open.iter().find(|(client, it)| *client == observation.node && it.number == number);
                    let (_, operation) = invoked.expect("begun");
                    let is_stored = written.contains(&(operation.key, operation.value));
                    assert!(operation.function != Function::Write || is_stored, "seed {seed}: {operation:?}");
                    acknowledged += u64::from(operation.function == Function::Write);
                    after += u64::from(observation.time > 11 * SECOND);
                }
                // Warm-up can copy a stale value from the previous server.
                ObservationKind::Violation(violation) if random(2) & 1 == 1 => {
                    panic!("seed {seed}: {violation:?}")
                }
                _ => {}
            }
        }
    }
    println!("{acknowledged} writes acknowledged, {after} operations answered after the storm");
    assert!(acknowledged > seeds.scale(60 * 60) && after > seeds.scale(60 * 60));
}
