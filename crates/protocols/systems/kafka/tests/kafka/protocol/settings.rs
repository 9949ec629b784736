//! Each weaker setting breaks a promise that the stronger one keeps, under the same faults.

use netsplit_sim::view::StoredData;
use netsplit_testkit::{engine, faults, seeds};

use super::*;

/// Faults for three brokers. With an even seed, two are paused while the third loses its disk. With an odd
/// seed, one is paused and falls behind, and then the other two are paused.
fn faults(seed: u64) -> Vec<Fault> {
    let [first, second, third] = [0, 1, 2].map(|seconds| ((seed / 2 + seconds) % 3) as u32);
    let fault_time = |seconds: Nanos| seconds * SECOND + seed * 37 * MILLISECOND;
    let pause = |seconds: Nanos, nodes: &[u32]| {
        faults::on_nodes(fault_time(seconds), 12 * SECOND, FaultKind::Pause, nodes)
    };
    if seed.is_multiple_of(2) {
        vec![
            pause(3, &[first, second]),
            faults::on_nodes(fault_time(10), None, FaultKind::LoseDisk, &[third]),
        ]
    } else {
        vec![pause(3, &[first]), pause(11, &[second, third])]
    }
}

/// The number of acknowledged records, and how many of them were lost.
fn count_lost(seed: u64, params: &[(&'static str, Value)]) -> (usize, usize) {
    let strong = [
        ("partitions", Value::Int(1)),
        ("consumers", Value::Int(0)),
        ("min_insync", Value::Int(2)),
        ("session", Value::Duration(2 * SECOND)),
        ("broker_heartbeat", Value::Duration(4 * SECOND / 9)),
        ("lag", Value::Duration(2 * SECOND)),
        ("write_back", Value::Duration(100 * MILLISECOND)),
    ];
    let params: Vec<_> = strong.into_iter().chain(params.iter().cloned()).collect();
    let mut setup = baseline().nodes(3).params(&params).workload(steady(50.0)).build();
    setup.seed = seed;
    let mut sim = engine::run_with_faults(cluster(&setup), &faults(seed), 45 * SECOND);
    let observations = engine::observations(&mut sim);
    let (mut invocations, mut acknowledged) = (Vec::new(), Vec::new());
    for Observation { node, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { operation, .. } if operation.function == Function::Publish => {
                invocations.push((node, operation));
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                let is_this_operation =
                    |(client, other): &&(NodeId, Operation)| (*client, other.number) == (node, number);
                acknowledged.extend(
                    invocations
                        .iter()
                        .find(is_this_operation)
                        .map(|(_, operation)| (operation.key, operation.value)),
                );
            }
            _ => {}
        }
    }
    let StoredData { versions, .. } = sim.data();
    let stored = versions.expect("a partition that somebody leads");
    let is_stored = |(key, value): &&(u64, u64)| {
        stored.iter().any(|(other, values)| other == key && values.contains(value))
    };
    (acknowledged.len(), acknowledged.len() - acknowledged.iter().filter(is_stored).count())
}

#[test]
fn acknowledged_writes_survive_unless_a_setting_is_weakened() {
    let seeds = seeds(12, 40);
    let mut acknowledged = 0;
    for seed in seeds {
        let (count, lost_count) = count_lost(seed, &[]);
        assert_eq!(lost_count, 0, "{seed}: of {count}");
        acknowledged += count;
    }
    println!("{acknowledged} acknowledged, none lost");
    assert!(acknowledged > seeds.scale(40 * 500));
    let weaker =
        [("acks", Value::Choice("1")), ("min_insync", Value::Int(1)), ("unclean", Value::Bool(true))];
    for weaker in weaker {
        let first = (0..200).find_map(|seed| {
            let (count, lost_count) = count_lost(seed, std::slice::from_ref(&weaker));
            (lost_count > 0).then_some((seed, lost_count, count))
        });
        println!("{weaker:?}: seed, lost, of: {first:?}");
        assert!(first.is_some(), "{weaker:?}");
    }
}
