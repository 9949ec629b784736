//! Each weaker setting breaks a promise that the stronger one keeps, under the same faults.

use netsplit_sim::view::StoredData;
use netsplit_testkit::{engine, faults, seeds};

use super::*;

/// Faults for three brokers. With an even seed, two are paused while the third loses its disk. With an odd
/// seed, one is paused and falls behind, and then the other two are paused.
fn faults(seed: u64) -> Vec<Fault> {
    let [x, y, z] = [0, 1, 2].map(|at| ((seed / 2 + at) % 3) as u32);
    let later = |at: Nanos| at * SECOND + seed * 37 * MILLISECOND;
    let pause = |at: Nanos, nodes: &[u32]| faults::on_nodes(later(at), 12 * SECOND, FaultKind::Pause, nodes);
    if seed.is_multiple_of(2) {
        vec![pause(3, &[x, y]), faults::on_nodes(later(10), None, FaultKind::LoseDisk, &[z])]
    } else {
        vec![pause(3, &[x]), pause(11, &[y, z])]
    }
}

/// The number of acknowledged records, and how many of them were lost.
fn lost(seed: u64, params: &[(&'static str, Value)]) -> (usize, usize) {
    let strong = [
        ("partitions", Value::Int(1)),
        ("consumers", Value::Int(0)),
        ("min_insync", Value::Int(2)),
        ("session", Value::Duration(2 * SECOND)),
        ("lag", Value::Duration(2 * SECOND)),
        ("write_back", Value::Duration(100 * MILLISECOND)),
    ];
    let params: Vec<_> = strong.into_iter().chain(params.iter().cloned()).collect();
    let mut setup = baseline().nodes(3).params(&params).workload(steady(50.0)).build();
    setup.seed = seed;
    let mut sim = engine::run_with_faults(cluster(&setup), &faults(seed), 45 * SECOND);
    let all = engine::observations(&mut sim);
    let (mut begun, mut kept) = (Vec::new(), Vec::new());
    for Observation { node, what, .. } in all {
        match what {
            ObservationKind::Invoke(operation, _) if operation.function == Function::Publish => {
                begun.push((node, operation));
            }
            ObservationKind::Complete(number, Outcome::Ok(_), _) => {
                let own = |(client, known): &&(NodeId, Operation)| (*client, known.number) == (node, number);
                kept.extend(begun.iter().find(own).map(|(_, operation)| (operation.key, operation.value)));
            }
            _ => {}
        }
    }
    let StoredData { versions, .. } = sim.data();
    let there = versions.expect("a partition that somebody leads");
    let has = |(key, value): &&(u64, u64)| {
        there.iter().any(|(known, values)| known == key && values.contains(value))
    };
    (kept.len(), kept.len() - kept.iter().filter(has).count())
}

#[test]
fn what_is_acknowledged_stays_unless_a_setting_is_weaker() {
    let seeds = seeds(12, 40);
    let mut acknowledged = 0;
    for seed in seeds {
        let (count, gone) = lost(seed, &[]);
        assert_eq!(gone, 0, "{seed}: of {count}");
        acknowledged += count;
    }
    println!("{acknowledged} acknowledged, none lost");
    assert!(acknowledged > seeds.scale(40 * 500));
    let weaker =
        [("acks", Value::Choice("1")), ("min_insync", Value::Int(1)), ("unclean", Value::Bool(true))];
    for weaker in weaker {
        let first = (0..200).find_map(|seed| {
            let (count, gone) = lost(seed, std::slice::from_ref(&weaker));
            (gone > 0).then_some((seed, gone, count))
        });
        println!("{weaker:?}: seed, lost, of: {first:?}");
        assert!(first.is_some(), "{weaker:?}");
    }
}
