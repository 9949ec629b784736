//! A replica set under random faults: what it promises by which concern, what weaker ones lose, and planted mistakes.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::parts::store::Store;
use netsplit_protocols::registry::Setup;
use netsplit_protocols::systems::mongodb::{self, MONGODB, Op, OpTime, Server, State, Watch};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Observation, What};
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{Cluster, NodeId, Simulation};

use crate::weather::{Clients, Observer, setup, storm, with};

/// Faults and traffic end here …
const STORM: Nanos = 15 * SECOND;
/// … and here all members are the same again.
const CALM: Nanos = 30 * SECOND;

/// Schedules within which whatever is wrong is found.
const SEEDS: u64 = 200;

#[derive(Default)]
struct Run {
    watch: Watch,
    clients: Clients,
    /// What the watch says, unless it is expected.
    breaches: Vec<&'static str>,
    /// The data that each member's oplog comes to, and the oplog's last entry, which names all of it.
    replayed: BTreeMap<NodeId, (Option<OpTime>, Store)>,
    rollbacks: u64,
    rolled_back: u64,
    lost: u64,
    term: u64,
}

fn servers(nodes: &[Hosted<Server>]) -> impl Iterator<Item = &Server> {
    nodes.iter().filter_map(Hosted::server)
}

impl Observer<Hosted<Server>> for Run {
    fn after(&mut self, sim: &Cluster<Hosted<Server>>, who: NodeId, up: &[bool]) -> Result<(), String> {
        self.breaches.extend(self.watch.after(sim.nodes(), who, up).map(|breach| breach.invariant));
        let Some(server) = sim.nodes().get(who.index()).and_then(Hosted::server) else { return Ok(()) };
        let (of, replayed) = self.replayed.entry(who).or_default();
        if *of != Some(server.oplog.last()) || server.newest != *replayed {
            (*of, *replayed) = (Some(server.oplog.last()), server.replayed());
        }
        if server.newest != *replayed {
            return Err(format!("the data of {who:?} is not what its oplog says"));
        }
        Ok(())
    }
    fn hear(&mut self, seen: &[Observation]) -> Result<(), String> {
        for o in seen {
            let What::Note(text, true) = &o.what else { continue };
            self.rollbacks += u64::from(text.id == "mongodb-rolled-back");
            self.lost += u64::from(["mongodb-undoes-acknowledged", "mongodb-undoes-both"].contains(&text.id));
        }
        self.clients.hear(seen);
        Ok(())
    }
}

/// A set whose timeouts are twenty times shorter than by default.
fn world(seed: u64) -> Setup {
    let mut setup = setup(&MONGODB, seed, [3, 5, 4, 3][seed as usize % 4], 60.0);
    setup.network.profiles[0].transport = Transport::Stream;
    setup.workload.stop = STORM;
    for (id, span) in [("election", 500), ("heartbeat", 100), ("silence", 500)] {
        setup = with(setup, id, Value::Duration(span * MILLISECOND));
    }
    setup = with(setup, "chaining", Value::Bool(!seed.is_multiple_of(3)));
    with(setup, "catch_up", Value::Bool(!seed.is_multiple_of(5)))
}

/// With a majority's writes and proved reads.
fn strict(seed: u64) -> Setup {
    with(world(seed), "read_concern", Value::Choice("linearizable"))
}

fn schedule(seed: u64, setup: &Setup) -> Result<Run, String> {
    let mut sim = mongodb::cluster(setup);
    sim.listen(true);
    let mut run = Run::default();
    let aim = |nodes: &[Hosted<Server>]| servers(nodes).position(|server| server.writable);
    storm(&mut sim, seed, setup.nodes, (STORM, 900 * MILLISECOND), |_| true, aim, &mut run)?;
    sim.run(CALM, u64::MAX);
    let mut seen = Vec::new();
    sim.drain(&mut seen);
    run.hear(&seen)?;
    let all: Vec<&Server> = servers(sim.nodes()).collect();
    let states: Vec<State> = all.iter().map(|server| server.state).collect();
    let primary = all.iter().find(|server| server.writable).ok_or(format!("no primary: {states:?}"))?;
    if let Some(other) = all.iter().find(|server| server.newest != primary.newest) {
        return Err(format!("{:?} and {:?} differ: {states:?}", other.oplog.last(), primary.oplog.last()));
    }
    run.rolled_back = primary.rollbacks;
    run.term = primary.term;
    let there: BTreeSet<(u64, u64)> = primary
        .oplog
        .iter()
        .filter_map(|(_, entry)| match entry.op {
            Op::Write(_, operation) => Some((operation.key, operation.value)),
            Op::Noop(_) => None,
        })
        .collect();
    let gone = run.clients.acknowledged.iter().filter(|write| !there.contains(write)).count();
    if gone > 0 {
        return Err(format!("{gone} acknowledged writes are gone"));
    }
    Ok(run)
}

fn judged(seed: u64, setup: &Setup) -> Result<Run, String> {
    let mut run = schedule(seed, setup)?;
    if let Some(breach) = run.breaches.first() {
        return Err(format!("watched: {breach}"));
    }
    run.clients.linearizable()?;
    Ok(run)
}

#[test]
fn with_a_majority_and_proof_all_is_in_order() {
    let (mut reads, mut writes, mut terms, mut rollbacks) = (0, 0, 0, 0);
    let mut wrong = Vec::new();
    for seed in 0..SEEDS {
        match judged(seed, &strict(seed)) {
            Ok(run) => {
                reads += run.clients.reads;
                writes += run.clients.acknowledged.len();
                terms += run.term;
                rollbacks += run.rollbacks;
            }
            Err(why) => wrong.push(format!("seed {seed}: {why}")),
        }
    }
    println!("{reads} reads, {writes} writes, {terms} terms, {rollbacks} rollbacks");
    assert!(wrong.is_empty(), "{} of {SEEDS}: {:#?}", wrong.len(), &wrong[..wrong.len().min(12)]);
}

/// The first schedule under these settings that goes wrong, and how.
fn first(
    changes: &[(&str, Value)],
    judge: impl Fn(u64, &Setup) -> Result<Run, String>,
) -> Option<(u64, String)> {
    (0..SEEDS).find_map(|seed| {
        let setup = changes.iter().fold(strict(seed), |setup, (id, value)| with(setup, id, value.clone()));
        Some((seed, judge(seed, &setup).err()?))
    })
}

#[test]
fn what_a_weaker_concern_does_not_promise_is_broken() {
    let choice = |id, value| (id, Value::Choice(value));
    let slow = ("sync", Value::Law(Distribution::Constant(80 * MILLISECOND)));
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
    for (what, changes, how) in weaker {
        let found = first(&changes, |seed, setup| match judged(seed, setup) {
            Err(why) if !why.contains(how) => Ok(Run::default()),
            other => other,
        });
        println!("{what}: {found:?}");
        assert!(found.is_some(), "{what}");
    }
}

#[test]
fn each_mistake_is_found() {
    for broken in ["stale_votes", "old_term", "no_proof", "any_branch"] {
        let found = first(&[("broken", Value::Choice(broken))], judged);
        println!("{broken}: {found:?}");
        assert!(found.is_some(), "{broken}");
    }
}
