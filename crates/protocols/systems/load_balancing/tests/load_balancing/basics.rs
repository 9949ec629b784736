//! Basic properties of balancers, backends and clients: runs are deterministic, all algorithms see the same
//! traffic, and no request is lost or answered twice. Also covers two classic outages.

use std::collections::BTreeMap;

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::{Cause, Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Detail, Item};
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_load_balancing::rule::Make;
use netsplit_system_load_balancing::{SYSTEM, cluster, least_connections, round_robin, two_choices};
use netsplit_testkit::{SetupBuilder, engine, faults};

use crate::load_balancing::algorithm;

fn load(rate: f64) -> Workload {
    Workload { rate, ..Workload::default() }
}

fn run(sim: &mut dyn Simulation, until: Nanos) -> Vec<Observation> {
    sim.run(until, u64::MAX);
    engine::observations(sim)
}

fn invocations(observations: &[Observation]) -> Vec<(NodeId, Operation, Nanos)> {
    let invoked = observations.iter().filter_map(|observation| match observation.kind {
        ObservationKind::Invoke { operation, due: intended } => Some((observation.node, operation, intended)),
        _ => None,
    });
    invoked.collect()
}

/// The outcomes of the operations that end within a time range.
#[derive(Debug, Default)]
struct Outcomes {
    ok: u32,
    failed: BTreeMap<Cause, u32>,
}

impl Outcomes {
    fn of(observations: &[Observation], from: Nanos, to: Nanos) -> Self {
        let mut outcomes = Self::default();
        for observation in
            observations.iter().filter(|observation| observation.time >= from && observation.time < to)
        {
            match observation.kind {
                ObservationKind::Complete { outcome: Outcome::Ok(_), .. } => outcomes.ok += 1,
                ObservationKind::Complete {
                    outcome: Outcome::Fail(cause) | Outcome::Unknown(cause), ..
                } => {
                    *outcomes.failed.entry(cause).or_default() += 1;
                }
                _ => {}
            }
        }
        outcomes
    }
    fn error_share(&self) -> f64 {
        let failed: u32 = self.failed.values().sum();
        f64::from(failed) / f64::from((failed + self.ok).max(1))
    }
}

#[test]
fn same_seed_same_run() {
    for algorithm in SYSTEM.records {
        let once = |seed| {
            let mut sim = (algorithm.build)(
                &SetupBuilder::new(algorithm).seed(seed).nodes(5).workload(load(45.0)).build(),
            );
            sim.schedule_fault(faults::on_nodes(
                3 * SECOND,
                2 * SECOND,
                FaultKind::Crash { host: false },
                &[2],
            ));
            sim.run(10 * SECOND, u64::MAX);
            (sim.trace_hash(), sim.events())
        };
        assert_eq!(once(7), once(7), "{}", algorithm.id);
        assert_ne!(once(7).0, once(8).0, "{}", algorithm.id);
    }
}

#[test]
fn arrivals_do_not_depend_on_the_system() {
    let plain = |rule: Make| {
        invocations(&run(
            &mut cluster(
                &SetupBuilder::new(algorithm("two_choices")).seed(7).nodes(4).workload(load(60.0)).build(),
                rule,
            ),
            20 * SECOND,
        ))
    };
    let expected = plain(round_robin::make);
    assert!(expected.len() > 1000);
    assert_eq!(plain(least_connections::make), expected);
    assert_eq!(plain(two_choices::make), expected);
    for kind in [FaultKind::Crash { host: true }, FaultKind::Slow(8.0), FaultKind::Pause] {
        // Test both the balancer and a backend.
        for node in [NodeId(0), NodeId(2)] {
            let mut sim = cluster(
                &SetupBuilder::new(algorithm("two_choices")).seed(7).nodes(4).workload(load(60.0)).build(),
                two_choices::make,
            );
            sim.schedule_fault(faults::on_nodes(5 * SECOND, 5 * SECOND, kind.clone(), &[node.0]));
            assert_eq!(invocations(&run(&mut sim, 20 * SECOND)), expected, "{kind:?} of {node:?}");
        }
    }
    // A spike adds operations and leaves the others as they are.
    let mut sim = cluster(
        &SetupBuilder::new(algorithm("two_choices")).seed(7).nodes(4).workload(load(60.0)).build(),
        two_choices::make,
    );
    let spike = FaultKind::TrafficSpike(3.0);
    sim.schedule_fault(Fault { from: Vec::new(), ..faults::on_nodes(5 * SECOND, 5 * SECOND, spike, &[0]) });
    let with_spike = invocations(&run(&mut sim, 20 * SECOND));
    let (base, extra): (Vec<_>, Vec<_>) =
        with_spike.into_iter().partition(|(_, observation, _)| observation.number < 1 << 30);
    assert_eq!(base, expected);
    assert!((500..700).contains(&extra.len()), "{}", extra.len());
    assert!(extra.iter().all(|(_, _, at)| (5 * SECOND..=10 * SECOND).contains(at)));
}

#[test]
fn every_operation_ends_once_or_is_open() {
    for (id, transport) in [
        ("round_robin", Transport::Stream),
        ("least_connections", Transport::Datagram),
        ("two_choices", Transport::Stream),
        ("two_choices", Transport::Datagram),
    ] {
        let retrying = Workload { retries: 2, timeout: 400 * MILLISECOND, ..load(30.0) };
        let values = [
            ("queue_limit", Value::Int(5)),
            ("max_fails", Value::Int(3)),
            ("panic_threshold", Value::Int(50)),
        ];
        let mut setup =
            SetupBuilder::new(algorithm(id)).seed(7).nodes(4).workload(retrying).params(&values).build();
        let mut profile = Profile::new(Distribution::Uniform { min: 0, max: 20 * MILLISECOND }, transport);
        (profile.loss, profile.duplicate, profile.reorder) = (0.05, 0.05, 0.05);
        setup.network = Network::uniform(profile);
        let mut sim = (algorithm(id).build)(&setup);
        sim.schedule_fault(faults::on_nodes(2 * SECOND, 2 * SECOND, FaultKind::Crash { host: false }, &[1]));
        sim.schedule_fault(faults::on_nodes(5 * SECOND, 2 * SECOND, FaultKind::Crash { host: true }, &[2]));
        sim.schedule_fault(faults::on_nodes(8 * SECOND, SECOND, FaultKind::Crash { host: false }, &[0]));
        sim.schedule_fault(faults::on_nodes(11 * SECOND, SECOND, FaultKind::Pause, &[5]));
        let observations = run(&mut *sim, 20 * SECOND);
        let mut open: BTreeMap<(u32, u64), Nanos> = BTreeMap::new();
        let mut names: BTreeMap<(u32, u64), u32> = BTreeMap::new();
        for observation in &observations {
            match observation.kind {
                ObservationKind::Invoke { operation, due: intended } => {
                    assert_eq!(operation.function, Function::Call);
                    assert!(intended <= observation.time);
                    assert!(open.insert((observation.node.0, operation.number), observation.time).is_none());
                    *names.entry((observation.node.0, operation.number)).or_default() += 1;
                }
                ObservationKind::Complete { number, attempts, .. } => {
                    assert!(open.remove(&(observation.node.0, number)).is_some(), "{id}: ended twice");
                    assert!((1..=3).contains(&attempts));
                }
                _ => {}
            }
        }
        assert!(names.values().all(|times| *times == 1));
        assert!(names.len() > 500);
        // Any operation that is still open started too recently to have used up its attempts.
        assert!(open.values().all(|at| at + 1300 * MILLISECOND > 20 * SECOND), "{id}: {open:?}");
        let outcomes = Outcomes::of(&observations, 0, 20 * SECOND);
        println!("{id} over {transport:?}: {outcomes:?}");
        assert!(outcomes.ok > 250 && !outcomes.failed.is_empty(), "{id} over {transport:?}: {outcomes:?}");
    }
}

#[test]
fn closed_loop_clients_send_one_request_at_a_time() {
    let closed = Workload { arrivals: Arrivals::Closed, clients: 5, ..Workload::default() };
    let mut sim = cluster(
        &SetupBuilder::new(algorithm("round_robin")).seed(7).nodes(4).workload(closed).build(),
        round_robin::make,
    );
    let mut open: BTreeMap<u32, u64> = BTreeMap::new();
    let mut ended = 0;
    for observation in run(&mut sim, 20 * SECOND) {
        match observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                assert!(open.insert(observation.node.0, operation.number).is_none())
            }
            ObservationKind::Complete { number, .. } => {
                assert_eq!(open.remove(&observation.node.0), Some(number));
                ended += 1;
            }
            _ => {}
        }
    }
    assert!(ended > 300, "{ended}");
}

#[test]
fn round_robin_takes_turns() {
    let mut sim = cluster(
        &SetupBuilder::new(algorithm("round_robin")).seed(7).nodes(5).workload(load(30.0)).build(),
        round_robin::make,
    );
    let line =
        |sim: &dyn Simulation| sim.overview().latest_decision.map(|line| (line.id, line.args[0].1.clone()));
    let mut turns = Vec::new();
    while turns.len() < 20 {
        sim.run(Nanos::MAX, 1);
        if let Some((id, Arg::Node(node))) = line(&sim) {
            assert_eq!(id, "lb-choice-turn");
            if turns.last() != Some(&node) {
                turns.push(node);
            }
        }
    }
    // lb1 is node 0; b1 to b5 follow.
    assert!(turns.iter().enumerate().all(|(at, node)| *node == 1 + at as u32 % 5), "{turns:?}");
}

#[test]
fn the_explanation_names_the_compared_backends() {
    let mut sim = cluster(
        &SetupBuilder::new(algorithm("two_choices")).seed(7).nodes(5).workload(load(40.0)).build(),
        two_choices::make,
    );
    sim.run(5 * SECOND, u64::MAX);
    let line = sim.overview().latest_decision.expect("a choice was made");
    assert_eq!(line.id, "lb-choice-two");
    let of = |name: &str| line.args.iter().find(|(n, _)| *n == name).map(|(_, value)| value.clone()).unwrap();
    let (Arg::Number(qa), Arg::Number(qb), Arg::Word(sign)) = (of("qa"), of("qb"), of("cmp")) else {
        panic!("{line:?}")
    };
    assert_eq!(sign, ["<", "=", ">"][(qa.cmp(&qb) as i8 + 1) as usize]);
    assert_ne!(of("a"), of("b"));
    assert_eq!(of("c"), if qa <= qb { of("a") } else { of("b") });
    let view = sim.observe(NodeId(1), Detail::Card);
    assert!(matches!(view.items[0], Item::Queue(queue) if queue.limit.map(u32::from) == Some(100)));
}

#[test]
fn a_spare_joins_and_a_backend_drains() {
    let mut setup = SetupBuilder::new(algorithm("round_robin")).seed(7).nodes(2).workload(load(10.0)).build();
    setup.spares = 1;
    let mut sim = cluster(&setup, round_robin::make);
    let act = |id: &str, node| Action { id: id.to_owned(), node, args: Vec::new() };
    sim.schedule_action(5 * SECOND, act("add_node", None));
    sim.schedule_action(10 * SECOND, act("decommission", Some(NodeId(1))));
    let shares = |sim: &dyn Simulation| -> Vec<u64> {
        let served = |node| {
            sim.observe(NodeId(node), Detail::Card).items.iter().find_map(|item| match item {
                Item::Fact { label: "lb-served", value: count } => count.parse().ok(),
                _ => None,
            })
        };
        (1..=3).map(|node| served(node).unwrap_or(0)).collect()
    };
    sim.run(5 * SECOND, u64::MAX);
    assert_eq!(shares(&sim)[2], 0);
    sim.run(11 * SECOND, u64::MAX);
    let before = shares(&sim);
    assert!(before[2] > 10, "{before:?}");
    sim.run(20 * SECOND, u64::MAX);
    let after = shares(&sim);
    assert_eq!(after[0], before[0]);
    assert!(after[1] > before[1] + 30 && after[2] > before[2] + 30, "{after:?}");
}

/// Story 1: four backends of 100 requests a second, all twice as slow from 20 s to 30 s.
fn outage(budget_permille: u32) -> Vec<Observation> {
    let workload =
        Workload { clients: 20, retries: 3, retry_permille: budget_permille, timeout: SECOND, ..load(280.0) };
    let values = [
        ("service", Value::Distribution(Distribution::Exponential { mean: 10 * MILLISECOND })),
        ("queue_limit", Value::Int(400)),
    ];
    let mut sim = cluster(
        &SetupBuilder::new(algorithm("round_robin"))
            .seed(7)
            .nodes(4)
            .workload(workload)
            .params(&values)
            .build(),
        round_robin::make,
    );
    for backend in 1..=4 {
        sim.schedule_fault(faults::on_nodes(20 * SECOND, 10 * SECOND, FaultKind::Slow(2.0), &[backend]));
    }
    run(&mut sim, 70 * SECOND)
}

#[test]
fn an_outage_outlives_its_cause() {
    let goodput = |observations: &[Observation], from: u64, to: u64| {
        f64::from(Outcomes::of(observations, from * SECOND, to * SECOND).ok) / (to - from) as f64
    };
    let observations = outage(0);
    let report: Vec<f64> = (0..7).map(|i| goodput(&observations, i * 10, i * 10 + 10)).collect();
    println!("no budget: {report:.0?}");
    assert!(goodput(&observations, 5, 20) > 260.0);
    assert!(goodput(&observations, 40, 70) < 15.0, "retries keep the overload alive: {report:?}");
    let observations = outage(100);
    let report: Vec<f64> = (0..14).map(|i| goodput(&observations, i * 5, i * 5 + 5)).collect();
    println!("budget of 10 %: {report:.0?}");
    assert!(goodput(&observations, 50, 70) > 260.0, "{report:?}");
}

/// Story 2: five backends of 100 ms, 200 requests a second; b3 answers errors in 1 ms from 10 s.
fn black_hole(id: &str, rule: Make, outlier_errors: i64) -> (f64, f64) {
    let values = [
        ("workers", Value::Int(20)),
        ("service", Value::Distribution(Distribution::Constant(100 * MILLISECOND))),
        ("outlier_errors", Value::Int(outlier_errors)),
        ("outlier_max_percent", Value::Int(50)),
    ];
    let mut setup = SetupBuilder::new(algorithm(id))
        .seed(7)
        .nodes(5)
        .workload(Workload { clients: 10, ..load(200.0) })
        .params(&values)
        .build();
    setup.network =
        Network::uniform(Profile::new(Distribution::Constant(MILLISECOND / 10), Transport::Stream));
    let mut broken = setup.settings.clone();
    broken.set("error_from", Value::Duration(10 * SECOND)).unwrap();
    setup.overrides.push(("b3".to_owned(), broken));
    let observations = run(&mut cluster(&setup, rule), 30 * SECOND);
    let share = |from, to| Outcomes::of(&observations, from, to).error_share();
    (share(5 * SECOND, 10 * SECOND), share(11 * SECOND, 30 * SECOND))
}

#[test]
fn least_connections_prefers_a_backend_that_fails_fast() {
    let (before, least) = black_hole("least_connections", least_connections::make, 0);
    let (_, turn) = black_hole("round_robin", round_robin::make, 0);
    let (_, two) = black_hole("two_choices", two_choices::make, 0);
    let (_, checked) = black_hole("least_connections", least_connections::make, 3);
    println!(
        "errors: least {least:.3}, round robin {turn:.3}, two choices {two:.3}, with checks {checked:.3}"
    );
    assert!(before < 1e-9);
    assert!((0.70..0.88).contains(&least), "{least}");
    assert!((turn - 0.2).abs() < 0.01, "{turn}");
    assert!((0.35..0.43).contains(&two), "{two}");
    assert!(checked < 0.02, "{checked}");
}

#[test]
fn ejections_cascade_without_a_panic_threshold() {
    let share = |panic| {
        let values = [
            ("queue_limit", Value::Int(5)),
            ("outlier_errors", Value::Int(1)),
            ("outlier_max_percent", Value::Int(100)),
            ("panic_threshold", Value::Int(panic)),
        ];
        // The load is 10% above capacity.
        let observations = run(
            &mut cluster(
                &SetupBuilder::new(algorithm("round_robin"))
                    .seed(7)
                    .nodes(4)
                    .workload(load(44.0))
                    .params(&values)
                    .build(),
                round_robin::make,
            ),
            60 * SECOND,
        );
        Outcomes::of(&observations, 0, 60 * SECOND).error_share()
    };
    let (cascade, panic) = (share(0), share(100));
    println!("failed: without {cascade:.2}, with a panic threshold {panic:.2}");
    assert!(cascade > 0.5 && panic < 0.25, "{cascade} {panic}");
}
