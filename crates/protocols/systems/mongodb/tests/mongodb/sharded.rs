//! Costs of requests, range migration under load and under faults, and planted bugs.

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_mongodb::sharded::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, faults, seeds};

const ONE_WAY: Nanos = 7 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&SHARDED).no_service_time().sync_time(MILLISECOND).constant_latency(ONE_WAY)
}

/// An operation that has completed.
#[derive(Debug)]
struct Completion {
    latency: Nanos,
    outcome: Outcome,
}

/// The results of a run.
#[derive(Debug, Default)]
struct Summary {
    completions: Vec<Completion>,
    notes: Vec<&'static str>,
    violations: Vec<&'static str>,
    /// The key and value of each acknowledged write.
    acknowledged: Vec<(u64, u64)>,
}

fn summarize(sim: &mut Cluster<Hosted<Member>>) -> Summary {
    let (mut observations, mut open, mut summary) = (Vec::new(), Vec::new(), Summary::default());
    sim.drain(&mut observations);
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { operation, .. } => open.push((node, operation, time)),
            ObservationKind::Complete { number, outcome, .. } => {
                let invocation =
                    open.iter().find(|(client, operation, _)| (*client, operation.number) == (node, number));
                let (_, operation, started) = invocation.expect("it began");
                summary.completions.push(Completion { latency: time - started, outcome });
                if operation.function == Function::Write && matches!(outcome, Outcome::Ok(_)) {
                    summary.acknowledged.push((operation.key, operation.value));
                }
            }
            ObservationKind::Note { text, is_notable: true } => summary.notes.push(text.id),
            ObservationKind::Violation(violation) => summary.violations.push(violation.invariant),
            _ => {}
        }
    }
    summary
}

fn closed(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, keys: 40, ..Workload::default() }
}

#[test]
fn a_router_adds_two_hops() {
    for (read_share, latency) in [(1.0, 4 * ONE_WAY), (0.0, 8 * ONE_WAY)] {
        let summary = summarize(&mut engine::run_with_faults(
            cluster(&baseline().nodes(6).workload(closed(read_share)).build()),
            &[],
            9 * SECOND,
        ));
        let rest = &summary.completions[1..];
        assert!(
            rest.len() > 5 && rest.iter().all(|completion| completion.latency == latency),
            "{:?}",
            summary.completions
        );
    }
}

/// A workload of 64 documents of 16 MB each, which all start on one shard.
fn filled(params: &[(&str, Value)], nodes: u32, seed: u64) -> Setup {
    let workload = Workload { clients: 3, rate: 60.0, keys: 64, read_share: 0.5, ..Workload::default() };
    let mut all_params = vec![("round", Value::Duration(2 * SECOND))];
    all_params.extend(params.iter().cloned());
    let mut setup = baseline().nodes(nodes).params(&all_params).workload(workload).build();
    setup.seed = seed;
    setup
}

#[test]
fn ranges_move_until_shards_differ_by_less_than_three_range_sizes() {
    let mut sim = engine::run_with_faults(cluster(&filled(&[], 6, 1)), &[], 40 * SECOND);
    let summary = summarize(&mut sim);
    let overview = sim.overview();
    println!("{:?} {:?} {:?}", overview.partitioning.shares, overview.values, summary.notes);
    let [one, other] = overview.partitioning.shares[..] else { panic!("two shards") };
    assert_eq!(one.keys + other.keys, 64);
    assert!(one.keys.abs_diff(other.keys) < 24 && one.keys.min(other.keys) > 0);
    assert_eq!(summary.violations, Vec::<&str>::new());
    let ok =
        summary.completions.iter().filter(|completion| matches!(completion.outcome, Outcome::Ok(_))).count();
    assert!(ok + 5 > summary.completions.len(), "{ok} of {}", summary.completions.len());
    assert!(overview.partitioning.misrouted.is_some_and(|stale| stale > 0));
}

/// If all documents share a shard key, their range cannot be split. It is marked as jumbo, and the balancer
/// leaves it alone.
#[test]
fn a_jumbo_range_does_not_move() {
    for (same, jumbo_count) in [(1000, 1), (1, 0)] {
        let mut sim =
            engine::run_with_faults(cluster(&filled(&[("same", Value::Int(same))], 6, 1)), &[], 30 * SECOND);
        let summary = summarize(&mut sim);
        let jumbo = |table: &RoutingTable| table.0.iter().filter(|chunk| chunk.jumbo).count();
        let tables =
            sim.nodes().iter().filter_map(|node| Some(node.server()?.config_server()?.routing_table()));
        assert!(tables.map(|table| jumbo(&table)).all(|count| count == jumbo_count));
        assert_eq!(summary.notes.iter().filter(|note| **note == "sharded-jumbo").count(), jumbo_count);
        let moves = summary.notes.iter().filter(|note| **note == "sharded-moved").count();
        let [one, other] = sim.overview().partitioning.shares[..] else { panic!("two shards") };
        println!(
            "{same} documents with a shard key: {moves} moves, {} and {} documents",
            one.keys, other.keys
        );
        assert_eq!((moves == 0, one.keys.min(other.keys) == 0), (jumbo_count == 1, jumbo_count == 1));
        assert_eq!(summary.violations, Vec::<&str>::new());
    }
}

/// Each key's last acknowledged write, if the owning shard no longer has the key.
fn lost_writes(sim: &Cluster<Hosted<Member>>, summary: &Summary) -> Vec<(u64, u64)> {
    let data = sim.data();
    let stored_document = |key: u64| data.replicas.iter().flatten().find(|(other, _)| *other == key);
    let is_last_write =
        |index: usize, key: u64| summary.acknowledged[index + 1..].iter().all(|(later, _)| *later != key);
    let last_writes =
        summary.acknowledged.iter().enumerate().filter(|(index, (key, _))| is_last_write(*index, *key));
    last_writes.map(|(_, write)| *write).filter(|(key, _)| stored_document(*key).is_none()).collect()
}

#[test]
fn a_migration_commits_or_aborts_when_the_donor_crashes() {
    let short_timeouts = [("election", SECOND), ("heartbeat", SECOND / 5), ("silence", SECOND)];
    let short_timeouts = short_timeouts.map(|(id, span)| (id, Value::Duration(span)));
    let (mut moved, mut aborted) = (0, 0);
    for seed in 0..30 {
        let setup = filled(&short_timeouts, 6, seed);
        // The first move begins at 2 s.
        let faults = [faults::on_nodes(
            2 * SECOND + seed * 12 * MILLISECOND,
            4 * SECOND,
            FaultKind::Crash { host: false },
            &[0],
        )];
        let mut sim = engine::run_with_faults(cluster(&setup), &faults, 30 * SECOND);
        let summary = summarize(&mut sim);
        assert_eq!(summary.violations, Vec::<&str>::new(), "{seed}");
        assert_eq!(lost_writes(&sim, &summary), [], "{seed}");
        let recovery_note = summary.notes.iter().position(|note| *note == "sharded-asks-what-became");
        if let Some(end) = recovery_note.and_then(|index| {
            summary.notes[index..]
                .iter()
                .find(|note| note.starts_with("sharded-moved") || **note == "sharded-stays")
        }) {
            moved += u32::from(*end == "sharded-moved");
            aborted += u32::from(*end == "sharded-stays");
        }
        assert!(
            sim.overview().partitioning.shares.iter().all(|share| share.keys > 0),
            "{seed}: {:?}",
            sim.overview().partitioning
        );
    }
    println!("of the moves whose donor died {moved} were done, {aborted} were not");
    assert!(aborted > 0);
}

/// Crashes, partitions and pauses shard members, config servers and routers while ranges migrate.
fn run_random_faults(seed: u64, broken: &'static str) -> Result<(usize, u64), String> {
    let short_timeouts = [
        ("election", SECOND / 2),
        ("heartbeat", SECOND / 10),
        ("silence", SECOND / 2),
        ("round", SECOND / 2),
    ];
    let mut params: Vec<(&str, Value)> =
        short_timeouts.iter().map(|(id, span)| (*id, Value::Duration(*span))).collect();
    params.push(("orphans", Value::Duration(SECOND)));
    params.push(("range", Value::Int(32)));
    params.push(("broken", Value::Choice(broken)));
    let mut setup = filled(&params, [6, 9, 4][seed as usize % 3], seed);
    setup.workload.stop = 11 * SECOND;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 12 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let kinds = &["crash", "pause", "partition"];
    let chaos = RandomFaults { kinds, rate: 1.2, max_at_once: 2, period: SECOND..10 * SECOND };
    let faults = chaos.generate_bounded(seed, 0..setup.nodes + 5);
    let mut sim = engine::run_with_faults(cluster(&setup), &faults, 25 * SECOND);
    let summary = summarize(&mut sim);
    if let Some(violation) = summary.violations.first() {
        return Err(format!("seed {seed}: {violation}"));
    }
    let lost = lost_writes(&sim, &summary);
    if !lost.is_empty() {
        return Err(format!("seed {seed}: lost {lost:?}"));
    }
    let moved =
        sim.overview().values.iter().find(|(id, _)| *id == "moved").map_or(0, |(_, moved)| *moved as u64);
    Ok((
        summary.completions.iter().filter(|completion| matches!(completion.outcome, Outcome::Ok(_))).count(),
        moved,
    ))
}

#[test]
fn migrations_lose_nothing_under_random_faults() {
    let seeds = seeds(12, 30);
    let count = seeds.count;
    let runs: Vec<Result<(usize, u64), String>> =
        seeds.range().map(|seed| run_random_faults(seed, "none")).collect();
    let failures: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    let (answered, moved) = runs.iter().flatten().fold((0, 0), |sum, run| (sum.0 + run.0, sum.1 + run.1));
    println!("{count} storms: {answered} answers, {moved} moves");
    assert!(failures.is_empty(), "{} of {count}: {:?}", failures.len(), &failures[..failures.len().min(5)]);
    assert!(answered > seeds.scale(30 * 150) && moved > seeds.scale(30));
    for broken in ["early", "boundary", "two_moves"] {
        let first = (0..60).find_map(|seed| run_random_faults(seed, broken).err());
        println!("{broken}: {first:?}");
        assert!(first.is_some(), "{broken}");
    }
}
