//! Unit tests: the cost of a write, failure detection and recovery, and random schedules.

use netsplit_parts::workload::{Arrivals, Workload};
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

const TRIP: Nanos = 10 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

/// Twelve OSDs with constant delays. Copying an object takes only 1 ms, so recovery is fast.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CEPH)
        .no_service_time()
        .sync_time(SYNC)
        .constant_latency(TRIP)
        .nodes(12)
        .duration("copy", MILLISECOND)
}

fn calm(read_share: f64) -> Workload {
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

/// Returns each operation's key, whether it is a write, its start time, its latency and whether it was
/// answered.
fn operations(seen: &[Observation]) -> Vec<(u64, bool, Nanos, Nanos, bool)> {
    let mut all = Vec::new();
    for Observation { time, node, what, .. } in seen {
        let ObservationKind::Complete(number, outcome, _) = what else { continue };
        let began = seen.iter().find_map(|other| match &other.what {
            ObservationKind::Invoke(operation, _) if other.node == *node && operation.number == *number => {
                Some((operation, other.time))
            }
            _ => None,
        });
        let (operation, began) = began.expect("begun");
        let writes = operation.function == Function::Write;
        all.push((operation.key, writes, began, time - began, matches!(outcome, Outcome::Ok(_))));
    }
    all
}

/// The times of all notes with this ID.
fn noted(seen: &[Observation], id: &str) -> Vec<Nanos> {
    let said = seen.iter().filter(|one| matches!(&one.what, ObservationKind::Note(text, _) if text.id == id));
    said.map(|one| one.time).collect()
}

fn breaches(seen: &[Observation]) -> Vec<&'static str> {
    let breach = |one: &Observation| {
        if let ObservationKind::Breach(breach) = &one.what { Some(breach.invariant) } else { None }
    };
    seen.iter().filter_map(breach).collect()
}

/// The current value of a metric, as an integer.
fn value(sim: &Cluster<Hosted<Member>>, id: &str) -> u64 {
    sim.overview().values.iter().find(|(known, _)| *known == id).expect("measured").1 as u64
}

#[test]
fn a_write_takes_the_clients_hop_and_the_slowest_copy() {
    let (slow, extra) = (6, 30 * MILLISECOND);
    let setup = baseline().workload(calm(0.5)).build();
    let plan = Plan::new(&setup);
    let (sim, seen) = run_and_observe(
        &setup,
        &[faults::on_nodes(0, None, FaultKind::Latency(extra), &[slow])],
        90 * SECOND,
    );
    let (mut writes, mut seen_slow) = (0, [0; 3]);
    for (key, wrote, _, took, ok) in operations(&seen) {
        let osds = plan.place(plan.group(key), &[ONE; 12]);
        let place = osds.iter().position(|osd| *osd == slow).map_or(2, |place| place.min(1));
        // A slow primary delays both the client's round trip and replication. A slow replica delays only
        // replication.
        let more = [(2 * extra, 2 * extra), (0, 2 * extra), (0, 0)][place];
        let expected = 2 * TRIP + more.0 + if wrote { 2 * TRIP + more.1 + SYNC } else { 0 };
        assert_eq!((took, ok), (expected, true), "{key} on {osds:?}, written: {wrote}");
        writes += usize::from(wrote);
        seen_slow[place] += 1;
    }
    println!("{writes} writes; with the slow OSD first, as a copy, not at all: {seen_slow:?}");
    assert!(writes > 30 && seen_slow.iter().all(|count| *count > 2) && breaches(&seen).is_empty());
    let kinds = &Ceph::KINDS;
    let arrived = |name: &str| {
        let first = REQUESTS.len() as u8;
        let label = |it: &netsplit_sim::trace::Record| {
            kinds.get(usize::from(it.label.wrapping_sub(first))).map(|kind| kind.label)
        };
        sim.core().trace.iter().filter(|it| it.kind == Kind::Arrive && label(it) == Some(name)).count()
    };
    assert_eq!([arrived("osd_repop"), arrived("osd_repop_reply")], [2 * writes; 2]);
    assert_eq!(arrived("osd_op"), arrived("osd_op_reply"));
}

#[test]
fn a_process_that_is_gone_is_down_at_once_and_a_silent_machine_after_20_s() {
    let (mut gone, mut silent) = (Vec::new(), Vec::new());
    for seed in 0..5 {
        for host in [false, true] {
            let at = 5 * SECOND + seed * 700 * MILLISECOND;
            let crash = faults::on_nodes(at, None, FaultKind::Crash { host }, &[3]);
            let workload = Workload { keys: 60, timeout: 60 * SECOND, ..calm(0.3) };
            let (sim, seen) =
                run_and_observe(&baseline().seed(seed).workload(workload).build(), &[crash], 60 * SECOND);
            let down = noted(&seen, if host { "ceph-down-silent" } else { "ceph-down-refuses" });
            assert_eq!(down.len(), 1, "{seed}");
            if host {
                silent.push((down[0] - at) / MILLISECOND)
            } else {
                gone.push((down[0] - at) / MILLISECOND)
            }
            assert!(operations(&seen).iter().all(|it| it.4) && breaches(&seen).is_empty(), "{seed}");
            assert_eq!((value(&sim, "inactive"), value(&sim, "misplaced")), (0, 0));
            assert!(value(&sim, "degraded") > 0);
        }
    }
    println!(
        "down after {gone:?} ms where the process is gone, after {silent:?} ms where the machine is silent"
    );
    assert!(gone.iter().all(|span| *span < 100) && silent.iter().all(|span| (20_000..28_000).contains(span)));
}

#[test]
fn who_is_down_for_ten_minutes_is_out_and_its_data_are_copied() {
    for scale in [1, 20] {
        let said = [("scale", Value::Int(scale))];
        let crash = faults::on_nodes(5 * SECOND, None, FaultKind::Crash { host: false }, &[3]);
        let end = 5 * SECOND + 660 * SECOND / scale as u64;
        let (sim, seen) =
            run_and_observe(&baseline().params(&said).workload(calm(0.5)).build(), &[crash], end);
        let out = noted(&seen, "ceph-out")[0] - 5 * SECOND;
        println!("out after {} ms", out / MILLISECOND);
        assert!((600..607).contains(&(out * scale as u64 / SECOND)));
        let left = ["degraded", "misplaced", "inactive"].map(|id| value(&sim, id));
        assert_eq!((left, breaches(&seen).len()), ([0; 3], 0));
        let osds = sim.nodes().iter().filter_map(|node| node.server()?.osd()).filter(|osd| osd.me != 3);
        let copies: usize = osds.flat_map(|osd| osd.groups.values()).map(|pg| pg.held.objects.len()).sum();
        let written = sim.data().versions.expect("all are served").len();
        assert_eq!(copies, 3 * (120 + written), "nobody keeps what is no longer his");
    }
}

/// n10 and n7 crash, and n4 keeps serving their object but loses its disk before they return. Counts the
/// acknowledged writes that are lost.
fn lost(min_size: i64) -> (usize, usize) {
    let setup = baseline()
        .params(&[("min_size", Value::Int(min_size))])
        .workload(Workload { keys: 1, ..calm(0.0) })
        .build();
    let lasts = Some(20 * SECOND);
    let crash = faults::on_nodes(5 * SECOND, lasts, FaultKind::Crash { host: false }, &[9, 6]);
    let (sim, seen) = run_and_observe(
        &setup,
        &[crash, faults::on_nodes(24 * SECOND, None, FaultKind::LoseDisk, &[3])],
        60 * SECOND,
    );
    let done = operations(&seen).into_iter().filter(|(_, writes, _, _, ok)| *writes && *ok).count();
    let versions = sim.data().versions.expect("all groups are served");
    (done - versions.first().map_or(0, |(_, values)| values.len()).min(done), done)
}

#[test]
fn with_one_copy_needed_a_single_disk_loses_what_it_alone_has() {
    let (safe, weak) = (lost(2), lost(1));
    println!("min_size 2: {} of {} writes are lost; min_size 1: {} of {}", safe.0, safe.1, weak.0, weak.1);
    assert!(safe.0 == 0 && safe.1 > 20 && weak.0 > 10);
}

#[test]
fn one_full_disk_stops_all_writes_and_no_read() {
    let workload = Workload { clients: 4, keys: 400, rate: 20.0, read_share: 0.5, ..Workload::default() };
    let setup = baseline().params(&[("capacity", Value::Int(60))]).workload(workload).build();
    let (sim, seen) = run_and_observe(&setup, &[], 60 * SECOND);
    let full = noted(&seen, "ceph-pool-full")[0];
    let late = operations(&seen).into_iter().filter(|(_, _, began, ..)| *began > full + SECOND);
    let (writes, reads): (Vec<_>, Vec<_>) = late.partition(|(_, writes, ..)| *writes);
    let shares = sim.overview().split.shares;
    let mean = shares.iter().map(|share| share.keys).sum::<u64>() as f64 / 12.0 / 60.0 * 100.0;
    println!("full at {} ms, when disks are full at {mean:.0} % on average", full / MILLISECOND);
    assert!(writes.len() > 100 && writes.iter().all(|it| !it.4));
    assert!(reads.len() > 100 && reads.iter().all(|it| it.4));
    assert!(mean < 85.0 && breaches(&seen).is_empty());
}

#[test]
fn who_is_taken_out_serves_until_others_have_everything() {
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
    let seen = engine::observations(&mut sim);
    let osd = |node: usize| sim.nodes()[node].server().and_then(Member::osd).expect("there");
    assert!(osd(3).groups.is_empty(), "{:?}", osd(3).groups.keys().collect::<Vec<_>>());
    let waits = operations(&seen).iter().map(|it| it.3).max().expect("some") / MILLISECOND;
    let moved = sim.overview().split.moved.expect("one is out");
    println!("nobody waited for more than {waits} ms; {moved:?}");
    assert!(
        (0.05..0.16).contains(&moved.share) && (moved.theory - 1.0 / 12.0).abs() < 1e-9 && moved.modulo > 0.9
    );
    assert!(operations(&seen).iter().all(|it| it.4) && breaches(&seen).is_empty());
    assert_eq!(["degraded", "misplaced", "inactive"].map(|id| value(&sim, id)), [0; 3]);
}

#[test]
fn nothing_is_copied_to_a_disk_that_is_nearly_full() {
    // Each disk holds 30 objects on average, out of a capacity of 36.
    let setup = baseline()
        .params(&[("scale", Value::Int(10)), ("capacity", Value::Int(36))])
        .workload(calm(1.0))
        .build();
    let mut sim = cluster(&setup);
    sim.listen(true);
    let out = Action { id: "mark_out".to_owned(), node: Some(NodeId(3)), args: Vec::new() };
    sim.schedule_action(2 * SECOND, out);
    sim.run(20 * SECOND, u64::MAX);
    let seen = engine::observations(&mut sim);
    let refused = noted(&seen, "ceph-too-full").len();
    println!("{refused} times a disk was too full; {} copies are misplaced", value(&sim, "misplaced"));
    // The previous acting sets keep serving the PGs.
    assert!(refused > 0 && value(&sim, "misplaced") > 0);
    assert_eq!([value(&sim, "inactive"), value(&sim, "degraded")], [0; 2]);
}

#[test]
fn without_monitors_all_goes_on_until_the_next_failure() {
    let monitors = faults::on_nodes(3 * SECOND, 40 * SECOND, FaultKind::Crash { host: false }, &[12]);
    let crash = faults::on_nodes(20 * SECOND, None, FaultKind::Crash { host: false }, &[3]);
    let workload = Workload { clients: 3, rate: 20.0, keys: 40, ..Workload::default() };
    let (sim, seen) =
        run_and_observe(&baseline().workload(workload).build(), &[monitors, crash], 60 * SECOND);
    let all = operations(&seen);
    let failed = |from: Nanos, to: Nanos| {
        all.iter().filter(|it| (from * SECOND..to * SECOND).contains(&it.2) && !it.4).count()
    };
    let counts = [failed(0, 19), failed(20, 43), failed(50, 60)];
    println!("without an answer: {counts:?} before n4 crashes, until the monitors are back, and later");
    assert!(counts[0] == 0 && counts[1] > 50 && counts[2] == 0 && breaches(&seen).is_empty());
    assert_eq!(value(&sim, "inactive"), 0);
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
fn storm(seed: u64, broken: &'static str) -> Result<(usize, usize), String> {
    let word = |what: u64| draw::keyed(draw::mix(seed), what);
    let workload = Workload { clients: 4, rate: 60.0, keys: 20, stop: 12 * SECOND, ..Workload::default() };
    let said = [
        ("scale", Value::Int(100)),
        ("log", Value::Int([3, 10_000][(word(0) % 2) as usize])),
        ("apart", Value::Choice(["host", "rack", "osd"][(word(1) % 3) as usize])),
        ("broken", Value::Choice(broken)),
    ];
    let mut setup = baseline().seed(seed).params(&said).workload(workload).build();
    setup.nodes = 4 + (word(2) % 9) as u32;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 8 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let faults = random_faults(seed, setup.nodes);
    let (sim, seen) = run_and_observe(&setup, &faults, 25 * SECOND);
    if let Some(breach) = breaches(&seen).first() {
        return Err(format!("seed {seed}: {breach}"));
    }
    let left = ["degraded", "misplaced", "inactive"].map(|id| value(&sim, id));
    let possible = sim
        .nodes()
        .iter()
        .filter_map(|node| node.server()?.monitor())
        .all(|monitor| (0..32).all(|group| monitor.maps.last().up(group).len() == 3));
    if possible && left != [0; 3] || left[2] != 0 {
        return Err(format!("seed {seed}: {left:?} in the end"));
    }
    let answered = operations(&seen).iter().filter(|it| it.4).count();
    Ok((answered, noted(&seen, "ceph-active").len()))
}

#[test]
fn all_copies_are_back_after_a_storm() {
    let seeds = seeds(12, 40);
    let count = seeds.count;
    let runs: Vec<Result<(usize, usize), String>> = seeds.range().map(|seed| storm(seed, "none")).collect();
    let wrong: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    let sums = runs.iter().flatten().fold((0, 0), |sums, run| (sums.0 + run.0, sums.1 + run.1));
    println!("{count} storms: {} answers, groups became active {} times", sums.0, sums.1);
    assert!(wrong.is_empty(), "{} of {count}, first {:?}", wrong.len(), &wrong[..wrong.len().min(6)]);
    assert!(sums.0 > seeds.scale(40 * 300) && sums.1 > seeds.scale(40 * 50));
    for (broken, invariant) in [("early", "all_copies"), ("no_peering", "whole_log")] {
        let first = (0..200).find(|seed| storm(*seed, broken).is_err_and(|why| why.contains(invariant)));
        println!("{broken}: found with seed {first:?}");
        assert!(first.is_some(), "{broken}");
    }
}

#[test]
fn clients_are_served_soon_after_a_storm() {
    // Uses the real timeouts and a varying number of OSDs.
    let (mut all, mut late) = (0, 0);
    for seed in 0..24 {
        let mut setup =
            baseline().seed(seed).workload(Workload { rate: 12.0, ..Workload::default() }).build();
        setup.settings = Settings::defaults(Config::TABLE);
        setup.nodes = 3 + (seed % 14) as u32;
        let (_, seen) = run_and_observe(&setup, &random_faults(seed, setup.nodes), 24 * SECOND);
        assert_eq!(breaches(&seen).len(), 0, "{seed}");
        let done: Vec<Nanos> = operations(&seen).iter().filter(|it| it.4).map(|it| it.2).collect();
        let calm = done.iter().filter(|began| **began > 16 * SECOND).count();
        assert!(calm > 50, "{seed}: {calm} of about 96 answered, {} disks", setup.nodes);
        (all, late) = (all + done.len(), late + calm);
    }
    println!("24 storms: {all} answers, {late} of them after the storm");
}
