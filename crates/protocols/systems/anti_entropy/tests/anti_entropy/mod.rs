//! Anti-entropy with last-writer-wins: replicas converge, and clock skew loses writes.

use std::collections::BTreeMap;

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::node::Action;
use netsplit_sim::time::SECOND;
use netsplit_sim::view::{Detail, Item, Localized, TableRow};
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_anti_entropy::ANTI_ENTROPY;
use netsplit_testkit::schedules::mixed;
use netsplit_testkit::{engine, faults, seeds};

fn stored_values(sim: &dyn Simulation, node: u32) -> BTreeMap<String, String> {
    let view = sim.observe(NodeId(node), Detail::Full);
    let rows = view.items.into_iter().find_map(|item| match item {
        Item::Table { label: "values", rows } => Some(rows),
        _ => None,
    });
    rows.unwrap_or_default().into_iter().map(|TableRow { name: key, value, .. }| (key, value)).collect()
}

#[test]
fn replicas_converge_once_faults_and_writes_stop() {
    let algorithm = &ANTI_ENTROPY;
    for seed in seeds(30, 100) {
        let random = |purpose: u64| draw::keyed(draw::mix(seed), purpose);
        let mut setup = mixed::baseline(algorithm)
            .spares(algorithm.spares)
            .workload(Workload { clients: 3, arrivals: Arrivals::Open, rate: 60.0, ..Workload::default() })
            .seed(seed)
            .nodes(5)
            .build();
        setup.workload.stop = 8 * SECOND;
        let mut sim = (algorithm.build)(&setup);
        for k in 0..6 {
            let node = draw::below(random(k), 5);
            let kind = match random(k + 10) % 5 {
                0 => FaultKind::Crash { host: true },
                1 => FaultKind::Partition(vec![vec![Selector::Node(NodeId(node))]]),
                2 => FaultKind::Loss(0.5),
                3 => FaultKind::Pause,
                _ => FaultKind::ClockOffset((random(k + 20) % (20 * SECOND)) as i64 - 10 * SECOND as i64),
            };
            sim.schedule_fault(faults::on_nodes(
                random(k + 30) % (7 * SECOND),
                random(k + 40) % (3 * SECOND) + 1,
                kind,
                &[node],
            ));
        }
        sim.run(40 * SECOND, u64::MAX);
        let first = stored_values(&*sim, 0);
        assert!(first.len() >= 7, "seed {seed}: {}", first.len());
        for node in 1..5 {
            assert_eq!(stored_values(&*sim, node), first, "seed {seed}, node {node}");
        }
        assert_eq!(engine::metric(&*sim, "divergent_keys"), 0.0);
    }
}

/// With one clock 10 s fast, a later write is acknowledged but never becomes visible.
#[test]
fn a_fast_clock_makes_a_later_write_lose() {
    let algorithm = &ANTI_ENTROPY;
    let mut setup = mixed::baseline(algorithm)
        .spares(algorithm.spares)
        .workload(Workload { clients: 3, arrivals: Arrivals::Open, rate: 60.0, ..Workload::default() })
        .seed(1)
        .nodes(3)
        .build();
    setup.workload.clients = 2;
    setup.workload.rate = 0.001;
    setup.workload.sticky = true;
    let mut sim = (algorithm.build)(&setup);
    sim.schedule_fault(faults::on_nodes(0, 60 * SECOND, FaultKind::ClockOffset(10 * SECOND as i64), &[0]));
    for (at, client, written) in [(SECOND, 3, 65), (3 * SECOND, 4, 66)] {
        let operation =
            Action { id: "operation".to_owned(), node: Some(NodeId(client)), args: vec![1, 7, written] };
        sim.schedule_action(at, operation);
    }
    sim.run(6 * SECOND, u64::MAX);
    let observations = engine::observations(&mut *sim);
    assert_eq!(engine::acked_writes(&observations).len(), 2, "both writes were acknowledged");
    for node in 0..3 {
        let values = stored_values(&*sim, node);
        let version = Localized::parse(&values["k7"]).expect("a stored version is a message");
        assert_eq!(version.arg("value"), Some("65"), "{values:?}");
    }
    assert_eq!(engine::metric(&*sim, "discarded"), 1.0);
}
