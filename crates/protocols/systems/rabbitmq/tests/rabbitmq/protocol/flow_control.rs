//! Publishers under resource alarms and flow control, and the loss of transient messages.

use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{engine, faults, seeds};

use super::*;

/// The number of messages enqueued in each second of a run.
fn enqueued_per_second(sim: &mut Cluster<Hosted<Member>>, seconds: u64) -> Vec<u64> {
    let mut before = engine::metric(sim, "entered");
    let next = |second| {
        sim.run(second * SECOND, u64::MAX);
        let now = engine::metric(sim, "entered");
        (now - std::mem::replace(&mut before, now)) as u64
    };
    (1..=seconds).map(next).collect()
}

/// Publishers that send their next message 10 ms after each response.
fn busy() -> Workload {
    let think = Distribution::Constant(ONE_WAY);
    Workload { arrivals: Arrivals::Closed, think, timeout: 30 * SECOND, ..steady(0.0) }
}

#[test]
fn the_smallest_disk_blocks_all_publishers_until_the_next_disk_check() {
    // The 10 MB above the limit hold 100 messages.
    let params = [
        ("consumers", Value::Int(1)),
        ("processing", Value::Duration(30 * MILLISECOND)),
        ("message_size", Value::Int(100)),
        ("disk", Value::Int(100_000)),
    ];
    let mut setup = baseline().nodes(3).params(&params).workload(busy()).build();
    let mut small = setup.settings.clone();
    small.set("disk", Value::Int(60)).expect("declared");
    setup.overrides = vec![("n3".to_owned(), small)];
    let mut sim = engine::run_with_faults(cluster(&setup), &[], 0);
    let enqueued = enqueued_per_second(&mut sim, 60);
    println!("{enqueued:?}");
    // The queue drains within 4 s, but the next disk check comes only after 10 s.
    let mut pauses: Vec<usize> = enqueued.split(|count| *count > 0).map(<[u64]>::len).collect();
    // The last pause is cut short by the end of the run.
    pauses.pop();
    pauses.retain(|length| *length > 0);
    assert_eq!(pauses, [10; 3]);
    assert_eq!(summarize(&mut sim).1, [""; 0]);
}

#[test]
fn a_full_disk_raises_the_alarm_though_a_majority_could_go_on() {
    let mut sim = engine::run_with_faults(
        cluster(&baseline().nodes(3).workload(busy()).build()),
        &[faults::on_nodes(5 * SECOND, 20 * SECOND, FaultKind::FillDisk, &[2])],
        0,
    );
    let enqueued = enqueued_per_second(&mut sim, 40);
    println!("{enqueued:?}");
    // The disk is checked every 10 s, so the alarm is raised at 11 s and clears at 31 s.
    assert!(enqueued[5..10].iter().all(|count| *count > 20), "{enqueued:?}");
    assert!(enqueued[12..30].iter().all(|count| *count == 0), "{enqueued:?}");
    assert!(enqueued[32..].iter().all(|count| *count > 20), "{enqueued:?}");
}

#[test]
fn a_publisher_is_400_messages_ahead_of_a_classic_queue_at_most() {
    let many = Workload { clients: 2, arrivals: Arrivals::Open, rate: 2_400.0, ..steady(0.0) };
    let mut setup = baseline()
        .nodes(3)
        .params(&[("kind", Value::Choice("classic")), ("consumers", Value::Int(0))])
        .workload(many)
        .build();
    let far = Distribution::Constant(250 * MILLISECOND);
    setup.network = Network::uniform(Profile::new(far, Transport::Stream));
    let mut sim = engine::run_with_faults(cluster(&setup), &[], 7 * SECOND);
    let (mut observations, mut answers) = (Vec::new(), [0, 0]);
    sim.drain(&mut observations);
    for Observation { time, node, kind, .. } in observations {
        if time >= 3 * SECOND
            && let ObservationKind::Complete { outcome: Outcome::Ok(_), .. } = kind
        {
            answers[node.index() - 3] += 1;
        }
    }
    println!("{answers:?} answers in 4 s");
    // The first publisher's broker hosts the queue. The second publisher's broker needs half a second to the
    // queue and back.
    assert!((4_600..=5_000).contains(&answers[0]) && (3_100..=3_300).contains(&answers[1]), "{answers:?}");
}

#[test]
fn a_restart_loses_only_transient_messages() {
    let think = Distribution::Constant(500 * MILLISECOND);
    let workload = Workload { arrivals: Arrivals::Closed, think, ..steady(0.0) };
    let nodes = |nodes: &[u32]| nodes.iter().map(|node| Selector::Node(NodeId(*node))).collect::<Vec<_>>();
    // n1 and c1 are on one side, and all other nodes on the other.
    let sides = vec![nodes(&[0, 3]), nodes(&[1, 2, 4, 5])];
    for (partitions, restarts) in [("ignore", false), ("pause_minority", true), ("autoheal", true)] {
        for mode in ["persistent", "transient"] {
            let params = [
                ("kind", Value::Choice("classic")),
                ("partitions", Value::Choice(partitions)),
                ("delivery_mode", Value::Choice(mode)),
                ("waiting", Value::Int(100)),
                ("consumers", Value::Int(0)),
            ];
            let faults = [
                faults::on_nodes(10 * SECOND, 75 * SECOND, FaultKind::Partition(sides.clone()), &[]),
                faults::on_nodes(110 * SECOND, SECOND, FaultKind::Crash { host: false }, &[0]),
            ];
            let mut sim = engine::run_with_faults(
                cluster(&baseline().nodes(3).params(&params).workload(workload.clone()).build()),
                &faults,
                109 * SECOND,
            );
            let healed = engine::metric(&sim, "lost");
            sim.run(130 * SECOND, u64::MAX);
            let (lost, enqueued) = (engine::metric(&sim, "lost"), engine::metric(&sim, "entered"));
            println!("{partitions}, {mode}: {healed}, and with a crash {lost} of {enqueued}");
            let transient = mode == "transient";
            assert_eq!((healed > 100.0, lost > 100.0), (transient && restarts, transient));
            // The stored data must include every published message except the lost ones.
            let versions = sim.data().versions.expect("the queue's broker is up");
            let kept = versions.iter().map(|(_, values)| values.len()).sum::<usize>() as f64;
            let first = if transient { 0.0 } else { 100.0 };
            assert!((kept - (enqueued - lost - first)).abs() < 1.0, "{kept}");
            assert_eq!(safety_violations(&summarize(&mut sim).1), [""; 0]);
        }
    }
}

#[test]
fn a_classic_queue_serves_all_publishers_after_an_instant_restart() {
    for (kind, kept) in [(FaultKind::Restart, true), (FaultKind::LoseDisk, false)] {
        let params = [("kind", Value::Choice("classic")), ("consumers", Value::Int(0))];
        let mut sim = engine::run_with_faults(
            cluster(&baseline().nodes(3).params(&params).workload(busy()).build()),
            &[faults::on_nodes(5 * SECOND, None, kind.clone(), &[0])],
            0,
        );
        let before: u64 = enqueued_per_second(&mut sim, 5).iter().sum();
        sim.run(6 * SECOND, u64::MAX);
        assert_eq!(engine::metric(&sim, "entered") >= before as f64, kept, "{kind:?}");
        let served = enqueued_per_second(&mut sim, 30);
        println!("{kind:?}: {before}, then {served:?}");
        // All three publishers are served. One that is not on the queue's broker gets 20 confirms per second.
        assert!(served[20..].iter().all(|count| *count >= 60), "{kind:?}: {served:?}");
    }
}

#[test]
fn publishers_to_a_classic_queue_are_served_after_random_faults() {
    let chaos = RandomFaults { kinds: chaos::KINDS, rate: 1.0, max_at_once: 2, period: SECOND..25 * SECOND };
    for seed in seeds(10, 40) {
        let mode = ["persistent", "transient"][seed as usize % 2];
        let params = [
            ("kind", Value::Choice("classic")),
            ("partitions", Value::Choice("autoheal")),
            ("delivery_mode", Value::Choice(mode)),
        ];
        let mut setup = baseline().nodes(3).params(&params).workload(steady(90.0)).build();
        setup.seed = seed;
        let mut sim = engine::run_with_faults(cluster(&setup), &chaos.generate(seed, 0..8), 110 * SECOND);
        let (mut observations, mut answers) = (Vec::new(), [0; 3]);
        sim.drain(&mut observations);
        for Observation { time, node, kind: what, .. } in observations {
            match what {
                ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. }
                    if number < Operation::FIRST_BACKGROUND && time > 100 * SECOND =>
                {
                    answers[node.index() - 5] += 1;
                }
                ObservationKind::Violation(violation) => {
                    assert_eq!(safety_violations(&[violation.invariant]), [""; 0], "{seed}")
                }
                _ => {}
            }
        }
        assert!(answers.iter().all(|count| *count > 250), "{seed}, {mode}: {answers:?}");
    }
}
