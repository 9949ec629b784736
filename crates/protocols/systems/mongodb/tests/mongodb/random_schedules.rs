//! A replica set under random faults: the guarantees of the strictest concerns, the anomalies of weaker ones,
//! and planted bugs.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::store::Store;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_mongodb::{self as mongodb, MONGODB, Op, OpTime, Server, State, Watch};
use netsplit_testkit::schedules::mixed::{self, Observer, Schedule};
use netsplit_testkit::{ClientHistory, engine, seeds, with_param};

/// When faults and traffic stop.
const FAULTS_END: Nanos = 15 * SECOND;
/// The time by which all members must have converged.
const CONVERGED_BY: Nanos = 30 * SECOND;

/// The number of schedules within which every expected anomaly must appear.
const SEEDS: u64 = 200;

#[derive(Default)]
struct Run {
    watch: Watch,
    clients: ClientHistory,
    /// The invariants that were violated.
    violations: Vec<&'static str>,
    /// Caches each member's replayed data by its last optime, which identifies the whole oplog.
    replayed: BTreeMap<NodeId, (Option<OpTime>, Store)>,
    rollback_id: u64,
    rolled_back: u64,
    lost_writes: u64,
    term: u64,
}

fn servers(nodes: &[Hosted<Server>]) -> impl Iterator<Item = &Server> {
    nodes.iter().filter_map(Hosted::server)
}

impl Observer<Hosted<Server>> for Run {
    fn after_event(
        &mut self,
        sim: &Cluster<Hosted<Server>>,
        node: NodeId,
        up: &[bool],
    ) -> Result<(), String> {
        self.violations.extend(self.watch.after(sim.nodes(), node, up).map(|violation| violation.invariant));
        let Some(server) = sim.nodes().get(node.index()).and_then(Hosted::server) else { return Ok(()) };
        let (replayed_until, replayed) = self.replayed.entry(node).or_default();
        if *replayed_until != Some(server.oplog.last()) || server.newest != *replayed {
            (*replayed_until, *replayed) = (Some(server.oplog.last()), server.replayed());
        }
        if server.newest != *replayed {
            return Err(format!("the data of {node:?} is not what its oplog says"));
        }
        Ok(())
    }
    fn observe(&mut self, observations: &[Observation]) -> Result<(), String> {
        for observation in observations {
            let ObservationKind::Note { text, is_notable: true } = &observation.kind else { continue };
            self.rollback_id += u64::from(text.id == "mongodb-rolled-back");
            self.lost_writes +=
                u64::from(["mongodb-undoes-acknowledged", "mongodb-undoes-both"].contains(&text.id));
        }
        self.clients.record(observations);
        Ok(())
    }
}

/// A replica set whose timeouts are a twentieth of the defaults.
fn fast_replica_set(seed: u64) -> Setup {
    let mut setup =
        mixed::baseline(&MONGODB).seed(seed).nodes([3, 5, 4, 3][seed as usize % 4]).rate(60.0).build();
    setup.network.profiles[0].transport = Transport::Stream;
    setup.workload.stop = FAULTS_END;
    for (id, span) in [("election", 500), ("heartbeat", 100), ("silence", 500)] {
        setup = with_param(setup, id, Value::Duration(span * MILLISECOND));
    }
    setup = with_param(setup, "chaining", Value::Bool(!seed.is_multiple_of(3)));
    with_param(setup, "catch_up", Value::Bool(!seed.is_multiple_of(5)))
}

/// Majority writes and linearizable reads.
fn strict(seed: u64) -> Setup {
    with_param(fast_replica_set(seed), "read_concern", Value::Choice("linearizable"))
}

fn run_schedule(seed: u64, setup: &Setup) -> Result<Run, String> {
    let mut sim = mongodb::cluster(setup);
    sim.record_details(true);
    let mut run = Run::default();
    let find_primary = |nodes: &[Hosted<Server>]| servers(nodes).position(|server| server.writable);
    let schedule = Schedule { seed, servers: setup.nodes, duration: FAULTS_END, max_gap: 900 * MILLISECOND };
    schedule.run(&mut sim, |_| true, find_primary, &mut run)?;
    sim.run(CONVERGED_BY, u64::MAX);
    let observations = engine::observations(&mut sim);
    run.observe(&observations)?;
    let members: Vec<&Server> = servers(sim.nodes()).collect();
    let states: Vec<State> = members.iter().map(|server| server.state).collect();
    let primary = members.iter().find(|server| server.writable).ok_or(format!("no primary: {states:?}"))?;
    if let Some(other) = members.iter().find(|server| server.newest != primary.newest) {
        return Err(format!("{:?} and {:?} differ: {states:?}", other.oplog.last(), primary.oplog.last()));
    }
    run.rolled_back = primary.rollback_id;
    run.term = primary.term;
    let stored: BTreeSet<(u64, u64)> = primary
        .oplog
        .iter()
        .filter_map(|(_, entry)| match entry.op {
            Op::Write(_, operation) => Some((operation.key, operation.value)),
            Op::Noop(_) => None,
        })
        .collect();
    let lost = run.clients.acked_writes.iter().filter(|write| !stored.contains(write)).count();
    if lost > 0 {
        return Err(format!("{lost} acknowledged writes are gone"));
    }
    Ok(run)
}

fn run_and_check(seed: u64, setup: &Setup) -> Result<Run, String> {
    let mut run = run_schedule(seed, setup)?;
    if let Some(violation) = run.violations.first() {
        return Err(format!("watched: {violation}"));
    }
    run.clients.check_linearizable()?;
    Ok(run)
}

#[test]
fn majority_writes_and_linearizable_reads_are_linearizable() {
    let seeds = seeds(60, SEEDS);
    let runs = seeds.count;
    let (mut reads, mut writes, mut terms, mut rollbacks) = (0, 0, 0, 0);
    let mut failures = Vec::new();
    for seed in seeds {
        match run_and_check(seed, &strict(seed)) {
            Ok(run) => {
                reads += run.clients.reads;
                writes += run.clients.acked_writes.len();
                terms += run.term;
                rollbacks += run.rollback_id;
            }
            Err(error) => failures.push(format!("seed {seed}: {error}")),
        }
    }
    println!("{reads} reads, {writes} writes, {terms} terms, {rollbacks} rollbacks");
    assert!(failures.is_empty(), "{} of {runs}: {:#?}", failures.len(), &failures[..failures.len().min(12)]);
}

/// The first seed that fails under these settings, and its error.
fn first_failure(
    changes: &[(&str, Value)],
    judge: impl Fn(u64, &Setup) -> Result<Run, String>,
) -> Option<(u64, String)> {
    (0..SEEDS).find_map(|seed| {
        let setup =
            changes.iter().fold(strict(seed), |setup, (id, value)| with_param(setup, id, value.clone()));
        Some((seed, judge(seed, &setup).err()?))
    })
}

#[test]
fn each_weaker_concern_shows_its_anomaly() {
    let choice = |id, value| (id, Value::Choice(value));
    let slow = ("sync", Value::Distribution(Distribution::Constant(80 * MILLISECOND)));
    let weaker = [
        ("an acknowledged write", vec![choice("write_concern", "1")], "acknowledged writes are gone"),
        (
            "a majority in memory",
            vec![("majority_journals", Value::Bool(false)), slow],
            "acknowledged writes are gone",
        ),
        ("a local read", vec![choice("read_concern", "local")], "reads_stay"),
        ("a majority read", vec![choice("read_concern", "majority")], "not linearizable"),
    ];
    for (case, changes, expected_error) in weaker {
        let found = first_failure(&changes, |seed, setup| match run_and_check(seed, setup) {
            Err(error) if !error.contains(expected_error) => Ok(Run::default()),
            other => other,
        });
        println!("{case}: {found:?}");
        assert!(found.is_some(), "{case}");
    }
}

#[test]
fn each_planted_bug_is_found() {
    for broken in ["stale_votes", "old_term", "no_proof", "any_branch"] {
        let found = first_failure(&[("broken", Value::Choice(broken))], run_and_check);
        println!("{broken}: {found:?}");
        assert!(found.is_some(), "{broken}");
    }
}
