//! Sharding, replication and eventual consistency: what each keeps, and exactly what it loses.

#![expect(clippy::float_cmp, reason = "counts that a view gives as floats are whole")]

use std::collections::BTreeMap;

use netsplit_protocols::parts::hashing::{Ring, cassandra_murmur3_token};
use netsplit_protocols::parts::workload::{Arrivals, Workload};
use netsplit_protocols::registry::{Algorithm, Setup, find};
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::history::{Function, Observation, Outcome, What};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, Item};
use netsplit_sim::{NodeId, Simulation};

fn algorithm(pattern: &str, id: &str) -> &'static Algorithm {
    find(pattern, id).expect("registered")
}

fn setup(algorithm: &Algorithm, seed: u64, nodes: u32) -> Setup {
    let latency = Distribution::Uniform { min: 2 * MILLISECOND, max: 12 * MILLISECOND };
    Setup {
        seed,
        nodes,
        spares: algorithm.spares,
        settings: Settings::defaults(algorithm.params),
        overrides: Vec::new(),
        network: Network::uniform(Profile::new(latency, Transport::Datagram)),
        zones: Vec::new(),
        workload: Workload { clients: 3, arrivals: Arrivals::Open, rate: 60.0, ..Workload::default() },
    }
}

fn fault(at: Nanos, duration: Nanos, kind: FaultKind, nodes: &[u32]) -> Fault {
    let from = nodes.iter().map(|n| Selector::Node(NodeId(*n))).collect();
    Fault { at, duration: Some(duration), kind, from, to: Vec::new(), message: None, directed: false }
}

fn value(sim: &dyn Simulation, series: &str) -> f64 {
    sim.overview().values.iter().find(|(id, _)| *id == series).map_or(f64::NAN, |(_, value)| *value)
}

/// Acknowledged writes, as (key, value), in the order of their acknowledgement.
fn acknowledged(seen: &[Observation]) -> Vec<(u64, u64)> {
    let mut writes = BTreeMap::new();
    let mut done = Vec::new();
    for o in seen {
        match &o.what {
            What::Invoke(op, _) if op.function == Function::Write => {
                writes.insert((o.node, op.number), (op.key, op.value));
            }
            What::Complete(number, Outcome::Ok(_), _) => done.extend(writes.get(&(o.node, *number))),
            _ => {}
        }
    }
    done
}

fn shown(sim: &dyn Simulation, node: u32) -> BTreeMap<String, String> {
    let view = sim.observe(NodeId(node), Detail::Full);
    let rows = view.items.into_iter().find_map(|item| match item {
        Item::Table("values", rows) => Some(rows),
        _ => None,
    });
    rows.unwrap_or_default().into_iter().map(|(key, value, _)| (key, value)).collect()
}

#[test]
fn tokens_are_cassandras() {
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
fn rings_are_as_uneven_as_the_formula_says() {
    for (points, rings, tolerance) in [(1u32, 400, 0.06), (10, 100, 0.03), (100, 40, 0.03)] {
        let nodes = 100u32;
        let mut squares = 0.0;
        for salt in 0..rings {
            let ring = Ring::new(0..nodes, points, |node| format!("ring{salt} node{node}"));
            let mut shares = vec![0.0; nodes as usize];
            let all = ring.points();
            for (at, (place, node)) in all.iter().enumerate() {
                let before = all[(at + all.len() - 1) % all.len()].0;
                shares[*node as usize] +=
                    place.wrapping_sub(before) as f64 / netsplit_sim::math::pow(2.0, 64.0);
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
fn a_join_moves_its_share_and_loses_no_acknowledged_write() {
    let algorithm = algorithm("sharding", "consistent_hashing");
    let mut total = 0.0;
    for seed in 0..60 {
        let mut setup = setup(algorithm, seed, 5);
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
            sim.schedule_fault(fault(SECOND, 8 * SECOND, FaultKind::Loss(0.2), &[0, 1, 2, 3, 4, 5]));
        }
        sim.run(14 * SECOND, u64::MAX);
        let mut seen = Vec::new();
        sim.drain(&mut seen);
        let kept: BTreeMap<String, String> = (0..6)
            .flat_map(|node| {
                // Only what a node answers for counts: a row's hue is its owner.
                let view = sim.observe(NodeId(node), Detail::Full);
                view.items.into_iter().flat_map(move |item| match item {
                    Item::Table("values", rows) => rows.into_iter().filter(|row| row.2 == node + 1).collect(),
                    _ => Vec::new(),
                })
            })
            .map(|(key, value, _)| (key, value))
            .collect();
        // Concurrent writes may end in either order: the kept value is one that nothing acknowledged later replaced.
        let writes = acknowledged(&seen);
        assert!(writes.len() > 300, "{}", writes.len());
        for (key, _) in &writes {
            assert!(kept.contains_key(&format!("k{key}")), "seed {seed}: key {key} is gone");
        }
        let moved = value(&*sim, "moved_share");
        let copied = value(&*sim, "keys_moved");
        assert!((copied / 2000.0 - moved).abs() < 0.02, "seed {seed}: copied {copied}, share {moved}");
        assert!(value(&*sim, "modulo_share") > 0.8);
        total = moved;
    }
    // One seed or another: the ring hangs on names only. 1/6 with 8 points: standard deviation a third of it.
    assert!((total - 1.0 / 6.0).abs() < 3.0 * (1.0 / 6.0) / 8f64.sqrt());
}

/// Story 5: the primary is cut off together with a client, the others fail over, then all is healed.
fn cut_off_primary(id: &str, seed: u64) -> (f64, usize) {
    let algorithm = algorithm("replication", id);
    let mut setup = setup(algorithm, seed, 3);
    setup.workload.stop = 20 * SECOND;
    let mut sim = (algorithm.build)(&setup);
    sim.listen(true);
    let groups = vec![vec![Selector::Node(NodeId(0)), Selector::Node(NodeId(3))]];
    sim.schedule_fault(fault(5 * SECOND, 10 * SECOND, FaultKind::Partition(groups), &[]));
    sim.run(25 * SECOND, u64::MAX);
    let mut seen = Vec::new();
    sim.drain(&mut seen);
    let named =
        seen.iter().filter(|o| matches!(&o.what, What::Note(text, true) if text.id == "sl-lost-write"));
    (value(&*sim, "lost_writes"), named.count())
}

#[test]
fn asynchronous_failover_loses_acknowledged_writes_and_names_each() {
    for seed in 0..10 {
        let (lost, named) = cut_off_primary("async_primary_backup", seed);
        assert!(lost > 10.0, "seed {seed}: {lost}");
        assert_eq!(lost as usize, named);
    }
}

#[test]
fn synchronous_failover_loses_none() {
    for seed in 0..10 {
        assert_eq!(cut_off_primary("sync_primary_backup", seed), (0.0, 0));
    }
}

/// A synchronous write: a hop, then the slowest of own sync and the backups' round trips with theirs, and a hop.
#[test]
fn a_synchronous_write_takes_exactly_as_long_as_the_law_says() {
    let algorithm = algorithm("replication", "sync_primary_backup");
    let mut setup = setup(algorithm, 1, 3);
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
        setup.network.by_link.insert((0, backup), profile);
        setup.network.by_link.insert((backup, 0), profile);
    }
    let mut sim = (algorithm.build)(&setup);
    let operation = Action { id: "operation".to_owned(), node: Some(NodeId(3)), args: vec![1, 1, 5] };
    sim.schedule_action(2 * SECOND + 1, operation);
    sim.run(3 * SECOND, u64::MAX);
    let mut seen = Vec::new();
    sim.drain(&mut seen);
    let end = seen.iter().find(|o| matches!(o.what, What::Complete(_, Outcome::Ok(_), _)));
    assert_eq!(end.map(|o| o.time - 2 * SECOND - 1), Some((5 + 2 * 11 + 1 + 5) * MILLISECOND));
}

#[test]
fn replicas_converge_once_faults_and_writes_stop() {
    let algorithm = algorithm("eventual_consistency", "anti_entropy_lww");
    for seed in 0..100 {
        let word = |what: u64| draw::word(draw::mix(seed), what);
        let mut setup = setup(algorithm, seed, 5);
        setup.workload.stop = 8 * SECOND;
        let mut sim = (algorithm.build)(&setup);
        for k in 0..6 {
            let node = draw::below(word(k), 5);
            let kind = match word(k + 10) % 5 {
                0 => FaultKind::Crash { host: true },
                1 => FaultKind::Partition(vec![vec![Selector::Node(NodeId(node))]]),
                2 => FaultKind::Loss(0.5),
                3 => FaultKind::Pause,
                _ => FaultKind::ClockOffset((word(k + 20) % (20 * SECOND)) as i64 - 10 * SECOND as i64),
            };
            sim.schedule_fault(fault(
                word(k + 30) % (7 * SECOND),
                word(k + 40) % (3 * SECOND) + 1,
                kind,
                &[node],
            ));
        }
        sim.run(40 * SECOND, u64::MAX);
        let first = shown(&*sim, 0);
        assert!(first.len() >= 7, "seed {seed}: {}", first.len());
        for node in 1..5 {
            assert_eq!(shown(&*sim, node), first, "seed {seed}, node {node}");
        }
        assert_eq!(value(&*sim, "divergent_keys"), 0.0);
    }
}

/// Story 11: a clock 10 s fast, and a later, acknowledged write that nobody ever sees.
#[test]
fn a_fast_clock_makes_a_later_write_lose() {
    let algorithm = algorithm("eventual_consistency", "anti_entropy_lww");
    let mut setup = setup(algorithm, 1, 3);
    setup.workload.clients = 2;
    setup.workload.rate = 0.001;
    setup.workload.sticky = true;
    let mut sim = (algorithm.build)(&setup);
    sim.schedule_fault(fault(0, 60 * SECOND, FaultKind::ClockOffset(10 * SECOND as i64), &[0]));
    for (at, client, written) in [(SECOND, 3, 65), (3 * SECOND, 4, 66)] {
        let operation =
            Action { id: "operation".to_owned(), node: Some(NodeId(client)), args: vec![1, 7, written] };
        sim.schedule_action(at, operation);
    }
    sim.run(6 * SECOND, u64::MAX);
    let mut seen = Vec::new();
    sim.drain(&mut seen);
    assert_eq!(acknowledged(&seen).len(), 2, "both writes were acknowledged");
    for node in 0..3 {
        assert!(shown(&*sim, node)["k7"].starts_with("65 "), "{:?}", shown(&*sim, node));
    }
    assert_eq!(value(&*sim, "discarded"), 1.0);
}
