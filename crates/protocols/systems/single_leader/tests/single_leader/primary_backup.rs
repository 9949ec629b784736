//! The retired primary-backup algorithms: which writes a failover loses, and how long a synchronous write
//! takes.

use netsplit_parts::record::Algorithm;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::NodeId;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_system_single_leader::SYSTEM;
use netsplit_testkit::schedules::mixed;
use netsplit_testkit::{engine, faults};

fn primary_backup(id: &str) -> &'static Algorithm {
    SYSTEM.records.iter().find(|algorithm| algorithm.id == id).expect("an algorithm of this system")
}

/// Cuts off the primary together with one client, lets the others fail over, and heals the partition. Returns
/// the `lost_writes` metric and the number of notes about lost writes.
fn cut_off_primary(id: &str, seed: u64) -> (f64, usize) {
    let algorithm = primary_backup(id);
    let mut setup = mixed::baseline(algorithm)
        .spares(algorithm.spares)
        .workload(Workload { clients: 3, arrivals: Arrivals::Open, rate: 60.0, ..Workload::default() })
        .seed(seed)
        .nodes(3)
        .build();
    setup.workload.stop = 20 * SECOND;
    let mut sim = (algorithm.build)(&setup);
    sim.record_details(true);
    let groups = vec![vec![Selector::Node(NodeId(0)), Selector::Node(NodeId(3))]];
    sim.schedule_fault(faults::on_nodes(5 * SECOND, 10 * SECOND, FaultKind::Partition(groups), &[]));
    sim.run(25 * SECOND, u64::MAX);
    let observations = engine::observations(&mut *sim);
    let loss_notes = observations.iter().filter(
        |o| matches!(&o.kind, ObservationKind::Note { text, is_notable: true } if text.id == "sl-lost-write"),
    );
    (engine::metric(&*sim, "lost_writes"), loss_notes.count())
}

#[test]
fn asynchronous_failover_loses_acknowledged_writes_and_names_each() {
    for seed in 0..10 {
        let (lost, loss_notes) = cut_off_primary("async_primary_backup", seed);
        assert!(lost > 10.0, "seed {seed}: {lost}");
        assert_eq!(lost as usize, loss_notes);
    }
}

#[test]
fn synchronous_failover_loses_none() {
    for seed in 0..10 {
        assert_eq!(cut_off_primary("sync_primary_backup", seed), (0.0, 0));
    }
}

/// A synchronous write takes a client round trip plus the slower of the primary's sync and the slowest
/// backup's round trip and sync.
#[test]
fn a_synchronous_write_takes_exactly_the_predicted_time() {
    let algorithm = primary_backup("sync_primary_backup");
    let mut setup = mixed::baseline(algorithm)
        .spares(algorithm.spares)
        .workload(Workload { clients: 3, arrivals: Arrivals::Open, rate: 60.0, ..Workload::default() })
        .seed(1)
        .nodes(3)
        .build();
    setup.workload = Workload {
        clients: 1,
        arrivals: Arrivals::Open,
        rate: 0.01,
        timeout: 10 * SECOND,
        ..Workload::default()
    };
    setup.settings.set("service", Value::Duration(0)).expect("declared");
    let constant = |ms: u64| Profile::new(Distribution::Constant(ms * MILLISECOND), Transport::Datagram);
    setup.network = Network::uniform(constant(5));
    setup.network.profiles.extend([constant(7), constant(11)]);
    for (backup, profile) in [(1, 1), (2, 2)] {
        setup.network.by_link.insert(DirectedLink { from: 0, to: backup }, profile);
        setup.network.by_link.insert(DirectedLink { from: backup, to: 0 }, profile);
    }
    let mut sim = (algorithm.build)(&setup);
    let operation = Action { id: "operation".to_owned(), node: Some(NodeId(3)), args: vec![1, 1, 5] };
    sim.schedule_action(2 * SECOND + 1, operation);
    sim.run(3 * SECOND, u64::MAX);
    let observations = engine::observations(&mut *sim);
    let end = observations
        .iter()
        .find(|o| matches!(o.kind, ObservationKind::Complete { outcome: Outcome::Ok(_), .. }));
    assert_eq!(end.map(|o| o.time - 2 * SECOND - 1), Some((5 + 2 * 11 + 1 + 5) * MILLISECOND));
}
