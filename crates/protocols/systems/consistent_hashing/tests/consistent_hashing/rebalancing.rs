//! Checks the hash function, the balance of the ring, and the share of keys that move when a server joins.

use std::collections::BTreeMap;

use netsplit_parts::hashing::{Ring, RingPoint, cassandra_murmur3_token};
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::NodeId;
use netsplit_sim::declare::Value;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::ObservationKind;
use netsplit_sim::node::Action;
use netsplit_sim::time::SECOND;
use netsplit_sim::view::{Detail, Item, TableRow};
use netsplit_system_consistent_hashing::CONSISTENT_HASHING;
use netsplit_testkit::schedules::mixed;
use netsplit_testkit::{engine, faults, seeds, with_param};

#[test]
fn tokens_match_cassandras_test_vectors() {
    // Three of Cassandra's own test vectors; the second one has negative bytes in its tail.
    let vectors: [(&[u8], i64); 3] = [
        (b"123", -7_468_325_962_851_647_638),
        (&[0xfe; 8], -8_927_430_733_708_461_935),
        (&[2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17], -1_513_403_162_740_402_161),
    ];
    for (key, token) in vectors {
        assert_eq!(cassandra_murmur3_token(key), token);
    }
}

/// Standard deviation of the share of a bucket over its mean: sqrt((N-1)/(N V + 1)).
#[test]
fn ring_imbalance_matches_the_formula() {
    for (points, rings, tolerance) in [(1u32, 400, 0.06), (10, 100, 0.03), (100, 40, 0.03)] {
        let nodes = 100u32;
        let mut squares = 0.0;
        for salt in 0..rings {
            let ring = Ring::new(0..nodes, points, |node| format!("ring{salt} node{node}"));
            let mut shares = vec![0.0; nodes as usize];
            let all = ring.points();
            for (at, RingPoint { position, node }) in all.iter().enumerate() {
                let before = all[(at + all.len() - 1) % all.len()].position;
                shares[*node as usize] +=
                    position.wrapping_sub(before) as f64 / netsplit_sim::math::pow(2.0, 64.0);
            }
            let mean = 1.0 / f64::from(nodes);
            squares +=
                shares.iter().map(|s| (s / mean - 1.0) * (s / mean - 1.0)).sum::<f64>() / f64::from(nodes);
        }
        let measured = (squares / f64::from(rings)).sqrt();
        let (n, v) = (f64::from(nodes), f64::from(points));
        let expected = ((n - 1.0) / (n * v + 1.0)).sqrt();
        assert!((measured / expected - 1.0).abs() < tolerance, "V={points}: {measured} against {expected}");
    }
}

#[test]
fn several_departures_never_move_more_than_all_keys() {
    let algorithm = &CONSISTENT_HASHING;
    let mut sim = (algorithm.build)(&mixed::baseline(algorithm).spares(algorithm.spares).nodes(5).build());
    for (node, at) in [(0, SECOND), (1, 5 * SECOND)] {
        let leave = Action { id: "decommission".to_owned(), node: Some(NodeId(node)), args: Vec::new() };
        sim.schedule_action(at, leave);
    }
    sim.run(14 * SECOND, u64::MAX);
    // One key in five survives the first step, and one in four of those the second.
    assert!((engine::metric(&*sim, "modulo_share") - 0.95).abs() < 1e-9);
}

#[test]
fn only_a_member_that_has_a_range_for_the_joiner_is_said_to_hand_one_over() {
    let algorithm = &CONSISTENT_HASHING;
    let setup = mixed::baseline(algorithm).spares(algorithm.spares).nodes(5).build();
    let mut sim = (algorithm.build)(&with_param(setup, "virtual_nodes", Value::Int(1)));
    sim.record_details(true);
    sim.schedule_action(SECOND, Action { id: "add_node".to_owned(), node: None, args: Vec::new() });
    sim.run(14 * SECOND, u64::MAX);
    let observations = engine::observations(&mut *sim);
    for id in ["ring-hands-over", "ring-takes-over"] {
        let notes = observations
            .iter()
            .filter(|it| matches!(&it.kind, ObservationKind::Note { text, .. } if text.id == id));
        assert_eq!(notes.count(), 1, "{id}");
    }
}

#[test]
fn a_join_moves_its_share_and_loses_no_acknowledged_write() {
    let algorithm = &CONSISTENT_HASHING;
    let mut total = 0.0;
    for seed in seeds(16, 60) {
        let mut setup = mixed::baseline(algorithm)
            .spares(algorithm.spares)
            .workload(Workload { clients: 3, arrivals: Arrivals::Open, rate: 60.0, ..Workload::default() })
            .seed(seed)
            .nodes(5)
            .build();
        setup.workload = Workload {
            clients: 3,
            arrivals: Arrivals::Open,
            rate: 200.0,
            keys: 40,
            retries: 2,
            stop: 11 * SECOND,
            ..Workload::default()
        };
        let mut sim = (algorithm.build)(&setup);
        let join = Action { id: "add_node".to_owned(), node: None, args: Vec::new() };
        sim.schedule_action(2 * SECOND, join);
        if seed % 2 == 1 {
            sim.schedule_fault(faults::on_nodes(
                SECOND,
                8 * SECOND,
                FaultKind::Loss(0.2),
                &[0, 1, 2, 3, 4, 5],
            ));
        }
        sim.run(14 * SECOND, u64::MAX);
        let observations = engine::observations(&mut *sim);
        let stored: BTreeMap<String, String> = (0..6)
            .flat_map(|node| {
                // Count only the keys that the node serves. A row's hue identifies its owner.
                let view = sim.observe(NodeId(node), Detail::Full);
                view.items.into_iter().flat_map(move |item| match item {
                    Item::Table { label: "values", rows } => {
                        rows.into_iter().filter(|row| row.hue == node + 1).collect()
                    }
                    _ => Vec::new(),
                })
            })
            .map(|TableRow { name: key, value, .. }| (key, value))
            .collect();
        // Concurrent writes may end in either order: the kept value is one that nothing acknowledged later replaced.
        let writes = engine::acked_writes(&observations);
        assert!(writes.len() > 300, "{}", writes.len());
        for (key, _) in &writes {
            assert!(stored.contains_key(&format!("k{key}")), "seed {seed}: key {key} is gone");
        }
        let moved = engine::metric(&*sim, "moved_share");
        let copied = engine::metric(&*sim, "keys_moved");
        assert!((copied / 2000.0 - moved).abs() < 0.02, "seed {seed}: copied {copied}, share {moved}");
        assert!(engine::metric(&*sim, "modulo_share") > 0.8);
        total = moved;
    }
    // The ring depends only on node names, so any seed will do. With 8 points, the standard deviation is
    // about a third of the expected 1/6.
    assert!((total - 1.0 / 6.0).abs() < 3.0 * (1.0 / 6.0) / 8f64.sqrt());
}
