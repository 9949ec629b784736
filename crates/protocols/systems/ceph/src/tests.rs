//! Unit tests: the cost of a write, failure detection and recovery, and random schedules.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::chaos;
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

use super::crush::ONE;
use super::*;

mod placement;

const HOP: Nanos = 10 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// Twelve OSDs with constant delays. Copying an object takes only 1 ms, so recovery is fast.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CEPH)
        .no_service_time()
        .sync_time(SYNC)
        .constant_latency(HOP)
        .nodes(12)
        .duration("copy", MILLISECOND)
}

fn one_request_per_second(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 40, ..Workload::default() }
}

/// Runs a cluster under these faults, and returns it with everything that was observed.
fn run_and_observe(
    setup: &Setup,
    faults: &[Fault],
    until: Nanos,
) -> (Cluster<Hosted<Member>>, Vec<Observation>) {
    let mut sim = engine::run_with_faults(cluster(setup), faults, until);
    let observations = engine::observations(&mut sim);
    (sim, observations)
}

/// An operation that has ended.
struct Completed {
    key: u64,
    is_write: bool,
    start_time: Nanos,
    latency: Nanos,
    is_ok: bool,
}

fn operations(observations: &[Observation]) -> Vec<Completed> {
    let mut all = Vec::new();
    for Observation { time, node, kind, .. } in observations {
        let ObservationKind::Complete { number, outcome, .. } = kind else { continue };
        let invocation = observations.iter().find_map(|other| match &other.kind {
            ObservationKind::Invoke { operation, .. }
                if other.node == *node && operation.number == *number =>
            {
                Some((operation, other.time))
            }
            _ => None,
        });
        let (operation, start_time) = invocation.expect("the operation was invoked");
        all.push(Completed {
            key: operation.key,
            is_write: operation.function == Function::Write,
            start_time,
            latency: time - start_time,
            is_ok: matches!(outcome, Outcome::Ok(_)),
        });
    }
    all
}

/// The times of all notes with this ID.
fn note_times(observations: &[Observation], id: &str) -> Vec<Nanos> {
    let params = observations.iter().filter(
        |observation| matches!(&observation.kind, ObservationKind::Note { text, .. } if text.id == id),
    );
    params.map(|observation| observation.time).collect()
}

fn violated_invariants(observations: &[Observation]) -> Vec<&'static str> {
    let violation = |observation: &Observation| {
        if let ObservationKind::Violation(violation) = &observation.kind {
            Some(violation.invariant)
        } else {
            None
        }
    };
    observations.iter().filter_map(violation).collect()
}

/// The current value of a metric, as an integer.
fn metric(sim: &Cluster<Hosted<Member>>, id: &str) -> u64 {
    sim.overview().values.iter().find(|(other, _)| *other == id).expect("measured").1 as u64
}

#[test]
fn a_write_takes_the_client_round_trip_plus_the_slowest_replica() {
    let (slow, extra) = (6, 30 * MILLISECOND);
    let setup = baseline().workload(one_request_per_second(0.5)).build();
    let plan = Plan::new(&setup);
    let (sim, observations) = run_and_observe(
        &setup,
        &[faults::on_nodes(0, None, FaultKind::Latency(extra), &[slow])],
        90 * SECOND,
    );
    let (mut writes, mut seen_slow) = (0, [0; 3]);
    for Completed { key, is_write: wrote, latency, is_ok: ok, .. } in operations(&observations) {
        let osds = plan.place(plan.group(key), &[ONE; 12]);
        let position = osds.iter().position(|osd| *osd == slow).map_or(2, |position| position.min(1));
        // A slow primary delays both the client's round trip and replication. A slow replica delays only
        // replication.
        let more = [(2 * extra, 2 * extra), (0, 2 * extra), (0, 0)][position];
        let expected = 2 * HOP + more.0 + if wrote { 2 * HOP + more.1 + SYNC } else { 0 };
        assert_eq!((latency, ok), (expected, true), "{key} on {osds:?}, written: {wrote}");
        writes += usize::from(wrote);
        seen_slow[position] += 1;
    }
    println!("{writes} writes; with the slow OSD first, as a copy, not at all: {seen_slow:?}");
    assert!(
        writes > 30
            && seen_slow.iter().all(|count| *count > 2)
            && violated_invariants(&observations).is_empty()
    );
    let kinds = &Ceph::KINDS;
    let arrived = |name: &str| {
        let first = REQUESTS.len() as u8;
        let label = |record: &netsplit_sim::trace::Record| {
            kinds.get(usize::from(record.label.wrapping_sub(first))).map(|kind| kind.label)
        };
        sim.core()
            .trace
            .iter()
            .filter(|record| record.kind == Kind::Arrive && label(record) == Some(name))
            .count()
    };
    assert_eq!([arrived("osd_repop"), arrived("osd_repop_reply")], [2 * writes; 2]);
    assert_eq!(arrived("osd_op"), arrived("osd_op_reply"));
}

#[test]
fn a_crashed_process_is_marked_down_at_once_and_a_silent_host_after_20_s() {
    let (mut process_crashes, mut silent) = (Vec::new(), Vec::new());
    for seed in 0..5 {
        for host in [false, true] {
            let at = 5 * SECOND + seed * 700 * MILLISECOND;
            let crash = faults::on_nodes(at, None, FaultKind::Crash { host }, &[3]);
            let workload = Workload { keys: 60, timeout: 60 * SECOND, ..one_request_per_second(0.3) };
            let (sim, observations) =
                run_and_observe(&baseline().seed(seed).workload(workload).build(), &[crash], 60 * SECOND);
            let down = note_times(&observations, if host { "ceph-down-silent" } else { "ceph-down-refuses" });
            assert_eq!(down.len(), 1, "{seed}");
            if host {
                silent.push((down[0] - at) / MILLISECOND)
            } else {
                process_crashes.push((down[0] - at) / MILLISECOND)
            }
            assert!(
                operations(&observations).iter().all(|operation| operation.is_ok)
                    && violated_invariants(&observations).is_empty(),
                "{seed}"
            );
            assert_eq!((metric(&sim, "inactive"), metric(&sim, "misplaced")), (0, 0));
            assert!(metric(&sim, "degraded") > 0);
        }
    }
    println!(
        "down after {process_crashes:?} ms where the process is gone, after {silent:?} ms where the machine is silent"
    );
    assert!(
        process_crashes.iter().all(|delay_ms| *delay_ms < 100)
            && silent.iter().all(|delay_ms| (20_000..28_000).contains(delay_ms))
    );
}

#[test]
fn an_osd_that_is_down_for_ten_minutes_is_marked_out_and_backfilled() {
    for scale in [1, 20] {
        let params = [("scale", Value::Int(scale))];
        let crash = faults::on_nodes(5 * SECOND, None, FaultKind::Crash { host: false }, &[3]);
        let end = 5 * SECOND + 660 * SECOND / scale as u64;
        let (sim, observations) = run_and_observe(
            &baseline().params(&params).workload(one_request_per_second(0.5)).build(),
            &[crash],
            end,
        );
        let out = note_times(&observations, "ceph-out")[0] - 5 * SECOND;
        println!("out after {} ms", out / MILLISECOND);
        assert!((600..607).contains(&(out * scale as u64 / SECOND)));
        let metrics = ["degraded", "misplaced", "inactive"].map(|id| metric(&sim, id));
        assert_eq!((metrics, violated_invariants(&observations).len()), ([0; 3], 0));
        let osds = sim.nodes().iter().filter_map(|node| node.server()?.osd()).filter(|osd| osd.me != 3);
        let copies: usize = osds.flat_map(|osd| osd.groups.values()).map(|pg| pg.copy.objects.len()).sum();
        let written = sim.data().versions.expect("all are served").len();
        assert_eq!(copies, 3 * (120 + written), "an OSD deletes the copies that have moved elsewhere");
    }
}

/// n10 and n7 crash, and n4 keeps serving their object but loses its disk before they return. Counts the
/// acknowledged writes that are lost.
fn lost_writes(min_size: i64) -> (usize, usize) {
    let setup = baseline()
        .params(&[("min_size", Value::Int(min_size))])
        .workload(Workload { keys: 1, ..one_request_per_second(0.0) })
        .build();
    let lasts = Some(20 * SECOND);
    let crash = faults::on_nodes(5 * SECOND, lasts, FaultKind::Crash { host: false }, &[9, 6]);
    let (sim, observations) = run_and_observe(
        &setup,
        &[crash, faults::on_nodes(24 * SECOND, None, FaultKind::LoseDisk, &[3])],
        60 * SECOND,
    );
    let acked_writes = operations(&observations)
        .into_iter()
        .filter(|operation| operation.is_write && operation.is_ok)
        .count();
    let versions = sim.data().versions.expect("all groups are served");
    (acked_writes - versions.first().map_or(0, |(_, values)| values.len()).min(acked_writes), acked_writes)
}

#[test]
fn with_min_size_1_losing_one_disk_loses_writes() {
    let (safe, weak) = (lost_writes(2), lost_writes(1));
    println!("min_size 2: {} of {} writes are lost; min_size 1: {} of {}", safe.0, safe.1, weak.0, weak.1);
    assert!(safe.0 == 0 && safe.1 > 20 && weak.0 > 10);
}

#[test]
fn one_full_disk_stops_all_writes_and_no_read() {
    let workload = Workload { clients: 4, keys: 400, rate: 20.0, read_share: 0.5, ..Workload::default() };
    let setup = baseline().params(&[("capacity", Value::Int(60))]).workload(workload).build();
    let (sim, observations) = run_and_observe(&setup, &[], 60 * SECOND);
    let full = note_times(&observations, "ceph-pool-full")[0];
    let late = operations(&observations).into_iter().filter(|operation| operation.start_time > full + SECOND);
    let (writes, reads): (Vec<_>, Vec<_>) = late.partition(|operation| operation.is_write);
    let shares = sim.overview().partitioning.shares;
    let mean = shares.iter().map(|share| share.keys).sum::<u64>() as f64 / 12.0 / 60.0 * 100.0;
    println!("full at {} ms, when disks are full at {mean:.0} % on average", full / MILLISECOND);
    assert!(writes.len() > 100 && writes.iter().all(|operation| !operation.is_ok));
    assert!(reads.len() > 100 && reads.iter().all(|operation| operation.is_ok));
    assert!(mean < 85.0 && violated_invariants(&observations).is_empty());
}

#[test]
fn an_osd_that_is_marked_out_serves_until_backfill_completes() {
    let setup = baseline()
        .params(&[("scale", Value::Int(10))])
        .workload(Workload { clients: 4, rate: 40.0, keys: 50, ..Workload::default() })
        .build();
    let mut sim = engine::monitored(cluster(&setup));
    sim.schedule_action(
        2 * SECOND,
        Action { id: "mark_out".to_owned(), node: Some(NodeId(3)), args: Vec::new() },
    );
    sim.run(20 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let osd = |node: usize| sim.nodes()[node].server().and_then(Member::osd).expect("there");
    assert!(osd(3).groups.is_empty(), "{:?}", osd(3).groups.keys().collect::<Vec<_>>());
    let longest_wait_ms =
        operations(&observations).iter().map(|operation| operation.latency).max().expect("some")
            / MILLISECOND;
    let moved = sim.overview().partitioning.moved.expect("one is out");
    println!("nobody waited for more than {longest_wait_ms} ms; {moved:?}");
    assert!(
        (0.05..0.16).contains(&moved.share) && (moved.theory - 1.0 / 12.0).abs() < 1e-9 && moved.modulo > 0.9
    );
    assert!(
        operations(&observations).iter().all(|operation| operation.is_ok)
            && violated_invariants(&observations).is_empty()
    );
    assert_eq!(["degraded", "misplaced", "inactive"].map(|id| metric(&sim, id)), [0; 3]);
}

#[test]
fn nothing_is_copied_to_a_disk_that_is_nearly_full() {
    // Each disk holds 30 objects on average, out of a capacity of 36.
    let setup = baseline()
        .params(&[("scale", Value::Int(10)), ("capacity", Value::Int(36))])
        .workload(one_request_per_second(1.0))
        .build();
    let mut sim = cluster(&setup);
    sim.record_details(true);
    let out = Action { id: "mark_out".to_owned(), node: Some(NodeId(3)), args: Vec::new() };
    sim.schedule_action(2 * SECOND, out);
    sim.run(20 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let refused = note_times(&observations, "ceph-too-full").len();
    println!("{refused} times a disk was too full; {} copies are misplaced", metric(&sim, "misplaced"));
    // The previous acting sets keep serving the PGs.
    assert!(refused > 0 && metric(&sim, "misplaced") > 0);
    assert_eq!([metric(&sim, "inactive"), metric(&sim, "degraded")], [0; 2]);
}

#[test]
fn clients_are_served_without_monitors_until_the_next_failure() {
    let monitors = faults::on_nodes(3 * SECOND, 40 * SECOND, FaultKind::Crash { host: false }, &[12]);
    let crash = faults::on_nodes(20 * SECOND, None, FaultKind::Crash { host: false }, &[3]);
    let workload = Workload { clients: 3, rate: 20.0, keys: 40, ..Workload::default() };
    let (sim, observations) =
        run_and_observe(&baseline().workload(workload).build(), &[monitors, crash], 60 * SECOND);
    let all = operations(&observations);
    let failed = |from: Nanos, to: Nanos| {
        all.iter()
            .filter(|operation| {
                (from * SECOND..to * SECOND).contains(&operation.start_time) && !operation.is_ok
            })
            .count()
    };
    let counts = [failed(0, 19), failed(20, 43), failed(50, 60)];
    println!("without an answer: {counts:?} before n4 crashes, until the monitors are back, and later");
    assert!(
        counts[0] == 0 && counts[1] > 50 && counts[2] == 0 && violated_invariants(&observations).is_empty()
    );
    assert_eq!(metric(&sim, "inactive"), 0);
}

/// Faults of all kinds from 1 s to 10 s.
fn random_faults(seed: u64, nodes: u32) -> Vec<Fault> {
    let kinds = chaos::KINDS;
    let storm = RandomFaults { kinds, rate: 1.5, max_at_once: 2, period: SECOND..10 * SECOND };
    storm.generate_bounded(seed, 0..nodes)
}

/// Runs random crashes, partitions, pauses and slow disks with timeouts divided by 100. Checks that no
/// invariant is violated and that everything ends up fully replicated. Returns the numbers of answered
/// operations and of PGs that got new primaries.
fn run_with_random_faults(seed: u64, broken: &'static str) -> Result<(usize, usize), String> {
    let random = |purpose: u64| draw::keyed(draw::mix(seed), purpose);
    let workload = Workload { clients: 4, rate: 60.0, keys: 20, stop: 12 * SECOND, ..Workload::default() };
    let params = [
        ("scale", Value::Int(100)),
        ("log", Value::Int([3, 10_000][(random(0) % 2) as usize])),
        ("apart", Value::Choice(["host", "rack", "osd"][(random(1) % 3) as usize])),
        ("broken", Value::Choice(broken)),
    ];
    let mut setup = baseline().seed(seed).params(&params).workload(workload).build();
    setup.nodes = 4 + (random(2) % 9) as u32;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 8 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let faults = random_faults(seed, setup.nodes);
    let (sim, observations) = run_and_observe(&setup, &faults, 25 * SECOND);
    if let Some(violation) = violated_invariants(&observations).first() {
        return Err(format!("seed {seed}: {violation}"));
    }
    let metrics = ["degraded", "misplaced", "inactive"].map(|id| metric(&sim, id));
    let possible = sim
        .nodes()
        .iter()
        .filter_map(|node| node.server()?.monitor())
        .all(|monitor| (0..32).all(|group| monitor.maps.last().up(group).len() == 3));
    if possible && metrics != [0; 3] || metrics[2] != 0 {
        return Err(format!("seed {seed}: {metrics:?} in the end"));
    }
    let answered = operations(&observations).iter().filter(|operation| operation.is_ok).count();
    Ok((answered, note_times(&observations, "ceph-active").len()))
}

#[test]
fn all_replicas_are_restored_after_random_faults() {
    let seeds = seeds(12, 40);
    let count = seeds.count;
    let runs: Vec<Result<(usize, usize), String>> =
        seeds.range().map(|seed| run_with_random_faults(seed, "none")).collect();
    let failures: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    let sums = runs.iter().flatten().fold((0, 0), |sums, run| (sums.0 + run.0, sums.1 + run.1));
    println!("{count} storms: {} answers, groups became active {} times", sums.0, sums.1);
    assert!(
        failures.is_empty(),
        "{} of {count}, first {:?}",
        failures.len(),
        &failures[..failures.len().min(6)]
    );
    assert!(sums.0 > seeds.scale(40 * 300) && sums.1 > seeds.scale(40 * 50));
    for (broken, invariant) in [("early", "all_copies"), ("no_peering", "whole_log")] {
        let first = (0..200)
            .find(|seed| run_with_random_faults(*seed, broken).is_err_and(|error| error.contains(invariant)));
        println!("{broken}: found with seed {first:?}");
        assert!(first.is_some(), "{broken}");
    }
}

#[test]
fn clients_are_served_soon_after_random_faults() {
    // Uses the real timeouts and a varying number of OSDs.
    let (mut all, mut late) = (0, 0);
    for seed in 0..24 {
        let mut setup =
            baseline().seed(seed).workload(Workload { rate: 12.0, ..Workload::default() }).build();
        setup.settings = Settings::defaults(Config::TABLE);
        setup.nodes = 3 + (seed % 14) as u32;
        let (_, observations) = run_and_observe(&setup, &random_faults(seed, setup.nodes), 24 * SECOND);
        assert_eq!(violated_invariants(&observations).len(), 0, "{seed}");
        let start_times: Vec<Nanos> = operations(&observations)
            .iter()
            .filter(|operation| operation.is_ok)
            .map(|operation| operation.start_time)
            .collect();
        let late_answers = start_times.iter().filter(|start_time| **start_time > 16 * SECOND).count();
        assert!(late_answers > 50, "{seed}: {late_answers} of about 96 answered, {} disks", setup.nodes);
        (all, late) = (all + start_times.len(), late + late_answers);
    }
    println!("24 storms: {all} answers, {late} of them after the storm");
}
