//! Unit tests: costs of requests, range migration under load and under faults, and planted bugs.

use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

use super::*;

const TRIP: Nanos = 7 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&SHARDED).no_service_time().sync_time(MILLISECOND).constant_latency(TRIP)
}

/// The results of a run.
#[derive(Debug, Default)]
struct Seen {
    took: Vec<(Function, Nanos, Outcome)>,
    notes: Vec<&'static str>,
    breaches: Vec<&'static str>,
    /// The key and value of each acknowledged write.
    acknowledged: Vec<(u64, u64)>,
}

fn seen(sim: &mut Cluster<Hosted<Member>>) -> Seen {
    let (mut all, mut open, mut found) = (Vec::new(), Vec::new(), Seen::default());
    sim.drain(&mut all);
    for Observation { time, node, what, .. } in all {
        match what {
            ObservationKind::Invoke(operation, _) => open.push((node, operation, time)),
            ObservationKind::Complete(number, outcome, _) => {
                let of =
                    open.iter().find(|(client, operation, _)| (*client, operation.number) == (node, number));
                let (_, operation, began) = of.expect("it began");
                found.took.push((operation.function, time - began, outcome));
                if operation.function == Function::Write && matches!(outcome, Outcome::Ok(_)) {
                    found.acknowledged.push((operation.key, operation.value));
                }
            }
            ObservationKind::Note(text, true) => found.notes.push(text.id),
            ObservationKind::Breach(breach) => found.breaches.push(breach.invariant),
            _ => {}
        }
    }
    found
}

fn closed(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 40, ..Workload::default() }
}

#[test]
fn a_router_adds_two_ways() {
    for (read_share, way) in [(1.0, 4 * TRIP), (0.0, 8 * TRIP)] {
        let found = seen(&mut engine::run_with_faults(
            cluster(&baseline().nodes(6).workload(closed(read_share)).build()),
            &[],
            9 * SECOND,
        ));
        let rest = &found.took[1..];
        assert!(rest.len() > 5 && rest.iter().all(|took| took.1 == way), "{:?}", found.took);
    }
}

/// A workload of 64 documents of 16 MB each, which all start on one shard.
fn filled(params: &[(&str, Value)], nodes: u32, seed: u64) -> Setup {
    let workload = Workload { clients: 3, rate: 60.0, keys: 64, read_share: 0.5, ..Workload::default() };
    let mut all = vec![("round", Value::Duration(2 * SECOND))];
    all.extend(params.iter().cloned());
    let mut setup = baseline().nodes(nodes).params(&all).workload(workload).build();
    setup.seed = seed;
    setup
}

#[test]
fn ranges_move_until_two_shards_differ_by_less_than_three() {
    let mut sim = engine::run_with_faults(cluster(&filled(&[], 6, 1)), &[], 40 * SECOND);
    let found = seen(&mut sim);
    let overview = sim.overview();
    println!("{:?} {:?} {:?}", overview.split.shares, overview.values, found.notes);
    let [one, other] = overview.split.shares[..] else { panic!("two shards") };
    assert_eq!(one.keys + other.keys, 64);
    assert!(one.keys.abs_diff(other.keys) < 24 && one.keys.min(other.keys) > 0);
    assert_eq!(found.breaches, Vec::<&str>::new());
    let ok = found.took.iter().filter(|took| matches!(took.2, Outcome::Ok(_))).count();
    assert!(ok + 5 > found.took.len(), "{ok} of {}", found.took.len());
    assert!(overview.split.misrouted.is_some_and(|stale| stale > 0));
}

/// If all documents share a shard key, their range cannot be split. It is marked as jumbo, and the balancer
/// leaves it alone.
#[test]
fn a_range_that_cannot_be_cut_stays() {
    for (same, marks) in [(1000, 1), (1, 0)] {
        let mut sim =
            engine::run_with_faults(cluster(&filled(&[("same", Value::Int(same))], 6, 1)), &[], 30 * SECOND);
        let found = seen(&mut sim);
        let jumbo = |chart: &Chart| chart.0.iter().filter(|chunk| chunk.jumbo).count();
        let charts = sim.nodes().iter().filter_map(|node| Some(node.server()?.catalogue()?.chart()));
        assert!(charts.map(|chart| jumbo(&chart)).all(|count| count == marks));
        assert_eq!(found.notes.iter().filter(|note| **note == "sharded-jumbo").count(), marks);
        let moves = found.notes.iter().filter(|note| **note == "sharded-moved").count();
        let [one, other] = sim.overview().split.shares[..] else { panic!("two shards") };
        println!(
            "{same} documents with a shard key: {moves} moves, {} and {} documents",
            one.keys, other.keys
        );
        assert_eq!((moves == 0, one.keys.min(other.keys) == 0), (marks == 1, marks == 1));
        assert_eq!(found.breaches, Vec::<&str>::new());
    }
}

/// Each key's last acknowledged write, if the owning shard no longer has the key.
fn lost(sim: &Cluster<Hosted<Member>>, found: &Seen) -> Vec<(u64, u64)> {
    let data = sim.data();
    let there = |key: u64| data.replicas.iter().flatten().find(|(known, _)| *known == key);
    let last = |at: usize, key: u64| found.acknowledged[at + 1..].iter().all(|(later, _)| *later != key);
    let kept = found.acknowledged.iter().enumerate().filter(|(at, (key, _))| last(*at, *key));
    kept.map(|(_, write)| *write).filter(|(key, _)| there(*key).is_none()).collect()
}

#[test]
fn a_move_ends_one_way_or_the_other_when_the_donor_dies() {
    let short = [("election", SECOND), ("heartbeat", SECOND / 5), ("silence", SECOND)];
    let short = short.map(|(id, span)| (id, Value::Duration(span)));
    let (mut moved, mut stayed) = (0, 0);
    for at in 0..30 {
        let setup = filled(&short, 6, at);
        // The first move begins at 2 s.
        let faults = [faults::on_nodes(
            2 * SECOND + at * 12 * MILLISECOND,
            4 * SECOND,
            FaultKind::Crash { host: false },
            &[0],
        )];
        let mut sim = engine::run_with_faults(cluster(&setup), &faults, 30 * SECOND);
        let found = seen(&mut sim);
        assert_eq!(found.breaches, Vec::<&str>::new(), "{at}");
        assert_eq!(lost(&sim, &found), [], "{at}");
        let asks = found.notes.iter().position(|note| *note == "sharded-asks-what-became");
        if let Some(end) = asks.and_then(|at| {
            found.notes[at..]
                .iter()
                .find(|note| note.starts_with("sharded-moved") || **note == "sharded-stays")
        }) {
            moved += u32::from(*end == "sharded-moved");
            stayed += u32::from(*end == "sharded-stays");
        }
        assert!(
            sim.overview().split.shares.iter().all(|share| share.keys > 0),
            "{at}: {:?}",
            sim.overview().split
        );
    }
    println!("of the moves whose donor died {moved} were done, {stayed} were not");
    assert!(stayed > 0);
}

/// Crashes, partitions and pauses shard members, config servers and routers while ranges migrate.
fn storm(seed: u64, broken: &'static str) -> Result<(usize, u64), String> {
    let short = [
        ("election", SECOND / 2),
        ("heartbeat", SECOND / 10),
        ("silence", SECOND / 2),
        ("round", SECOND / 2),
    ];
    let mut params: Vec<(&str, Value)> =
        short.iter().map(|(id, span)| (*id, Value::Duration(*span))).collect();
    params.push(("orphans", Value::Duration(SECOND)));
    params.push(("range", Value::Int(32)));
    params.push(("broken", Value::Choice(broken)));
    let mut setup = filled(&params, [6, 9, 4][seed as usize % 3], seed);
    setup.workload.stop = 11 * SECOND;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 12 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let kinds = &["crash", "pause", "partition"];
    let storm = RandomFaults { kinds, rate: 1.2, max_at_once: 2, period: SECOND..10 * SECOND };
    let faults = storm.generate_bounded(seed, 0..setup.nodes + 5);
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 25 * SECOND);
    let found = seen(&mut sim);
    if let Some(breach) = found.breaches.first() {
        return Err(format!("seed {seed}: {breach}"));
    }
    let lost = lost(&sim, &found);
    if !lost.is_empty() {
        return Err(format!("seed {seed}: lost {lost:?}"));
    }
    let moved =
        sim.overview().values.iter().find(|(id, _)| *id == "moved").map_or(0, |(_, moved)| *moved as u64);
    Ok((found.took.iter().filter(|took| matches!(took.2, Outcome::Ok(_))).count(), moved))
}

#[test]
fn nothing_is_lost_in_a_storm_of_moves_and_failures() {
    let seeds = seeds(12, 30);
    let count = seeds.count;
    let runs: Vec<Result<(usize, u64), String>> = seeds.range().map(|seed| storm(seed, "none")).collect();
    let wrong: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    let (answered, moved) = runs.iter().flatten().fold((0, 0), |sum, run| (sum.0 + run.0, sum.1 + run.1));
    println!("{count} storms: {answered} answers, {moved} moves");
    assert!(wrong.is_empty(), "{} of {count}: {:?}", wrong.len(), &wrong[..wrong.len().min(5)]);
    assert!(answered > seeds.scale(30 * 150) && moved > seeds.scale(30));
    for broken in ["early", "boundary", "two_moves"] {
        let first = (0..60).find_map(|seed| storm(seed, broken).err());
        println!("{broken}: {first:?}");
        assert!(first.is_some(), "{broken}");
    }
}
