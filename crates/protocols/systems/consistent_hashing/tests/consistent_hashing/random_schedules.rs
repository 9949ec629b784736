//! Servers join and leave the ring under random faults. Each key must end with one owner, and no acknowledged
//! write may be lost.

use std::collections::BTreeMap;

use netsplit_parts::host::Hosted;
use netsplit_parts::names;
use netsplit_sim::declare::Value;
use netsplit_sim::draw;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, Item, TableRow};
use netsplit_sim::{Cluster, Node, NodeId, Simulation};
use netsplit_system_consistent_hashing::{self as consistent_hashing, Shard};
use netsplit_testkit::schedules::mixed::{self, Observer, Schedule};
use netsplit_testkit::{ClientHistory, engine, faults, requested_seed, seeds, with_param};

const KEYS: u64 = 60;

/// A write, with the times of its invocation and of its acknowledgment, if any.
struct WriteRecord {
    key: u64,
    value: u64,
    invoked_at: Nanos,
    acked_at: Option<Nanos>,
}

#[derive(Default)]
struct Run {
    clients: ClientHistory,
    writes: BTreeMap<(u32, u64), WriteRecord>,
    /// The number of servers that finished leaving.
    left: usize,
    /// The number of handovers.
    handovers: usize,
}

impl Observer<Hosted<Shard>> for Run {
    fn after_event(&mut self, _: &Cluster<Hosted<Shard>>, _: NodeId, _: &[bool]) -> Result<(), String> {
        Ok(())
    }
    fn observe(&mut self, observations: &[Observation]) -> Result<(), String> {
        self.clients.record(observations);
        for observation in observations {
            match &observation.kind {
                ObservationKind::Violation(violation) => return Err(format!("{violation:?}")),
                ObservationKind::Note { text, .. } => {
                    self.left += usize::from(text.id == "ring-left");
                    self.handovers += usize::from(text.id == "ring-takes-over");
                }
                ObservationKind::Invoke { operation: op, .. } if op.function == Function::Write => {
                    let written = WriteRecord {
                        key: op.key,
                        value: op.value,
                        invoked_at: observation.time,
                        acked_at: None,
                    };
                    self.writes.insert((observation.node.0, op.number), written);
                }
                ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                    if let Some(written) = self.writes.get_mut(&(observation.node.0, *number)) {
                        written.acked_at = Some(observation.time);
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}

fn values(sim: &Cluster<Hosted<Shard>>, node: u32) -> BTreeMap<String, String> {
    let items = sim.observe(NodeId(node), Detail::Full).items;
    let tables = items.into_iter().filter_map(|item| match item {
        Item::Table { label: "values", rows } => Some(rows),
        _ => None,
    });
    tables.flatten().map(|TableRow { name: key, value, .. }| (key, value)).collect()
}

fn shows_line(sim: &Cluster<Hosted<Shard>>, node: u32, what: &str) -> bool {
    let line = |item: &Item| matches!(item, Item::Line(text) if text.id == what);
    sim.observe(NodeId(node), Detail::Full).items.iter().any(line)
}

/// Runs one random schedule. A server joins in two of three runs, and several may leave, in sequence or at
/// once.
fn run_schedule(seed: u64, crashes: bool) -> Result<Run, String> {
    let random = |purpose: u64| draw::keyed(draw::mix(seed), 1000 + purpose);
    let nodes = 2 + (random(0) % 5) as u32;
    let algorithm = &consistent_hashing::CONSISTENT_HASHING;
    let mut setup =
        mixed::baseline(algorithm).seed(seed).nodes(nodes).rate(40.0).param("stock", Value::Int(300)).build();
    setup = with_param(setup, "virtual_nodes", Value::Int(1 + (random(1) % 8) as i64));
    // Small batches make moves slow enough to overlap.
    setup = with_param(setup, "batch", Value::Int(1 + (random(5) % 12) as i64));
    setup.spares = 1;
    // Disable retries, because a repeated write would count as a new one.
    (setup.workload.retries, setup.workload.keys, setup.workload.clients) = (0, KEYS, 3);
    if crashes {
        // Stop writing early, so that later writes don't hide a lost one.
        setup.workload.stop = 2 * SECOND + random(6) % (9 * SECOND);
    }
    let mut sim = consistent_hashing::cluster(&setup);
    sim.watch_invariants(true);
    sim.record_details(true);
    let act =
        |id: &str, node: Option<u32>| Action { id: id.to_owned(), node: node.map(NodeId), args: Vec::new() };
    if !random(2).is_multiple_of(3) {
        sim.schedule_action(random(3) % (8 * SECOND), act("add_node", None));
    }
    for leave in 0..1 + random(4) % u64::from(nodes) {
        let node_id = draw::below(random(10 + leave), nodes + 1);
        sim.schedule_action(SECOND + random(20 + leave) % (9 * SECOND), act("decommission", Some(node_id)));
    }
    if random(7).is_multiple_of(4) {
        sim.schedule_fault(faults::full_disks(random(8) % (9 * SECOND), SECOND, 0..=nodes));
    }
    let is_allowed = |kind: &FaultKind| match kind {
        FaultKind::Crash { .. } | FaultKind::LoseUnsynced => crashes,
        FaultKind::Duplicate(_) => false,
        _ => true,
    };
    let mut run = Run::default();
    let schedule = Schedule { seed, servers: nodes, duration: 12 * SECOND, max_gap: 600 * MILLISECOND };
    schedule.run(&mut sim, is_allowed, |_| None, &mut run)?;
    // The faults have ended. Let the delayed moves finish.
    sim.run(35 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    run.observe(&observations)?;
    let servers = || (0..=nodes).filter(|node| sim.core().nodes[*node as usize].up);
    let stay = servers()
        .any(|node| !shows_line(&sim, node, "ring-is-leaving") && !shows_line(&sim, node, "ring-is-out"));
    if let Some(node) = servers().find(|node| stay && shows_line(&sim, *node, "ring-is-leaving")) {
        return Err(format!("n{} never gets away", node + 1));
    }
    for key in 0..KEYS {
        let owners: Vec<u32> = servers().filter(|node| sim.nodes()[*node as usize].owns_key(key)).collect();
        let [owner] = owners[..] else { return Err(format!("owners of {key}: {owners:?}")) };
        let stored = values(&sim, owner).get(&names::format_key(key)).cloned();
        let writes = || run.writes.values().filter(|written| written.key == key);
        let last_write = writes().find(|written| Some(names::format_value(written.value)) == stored);
        let until = last_write.map_or(0, |written| written.acked_at.unwrap_or(Nanos::MAX));
        if let Some(lost) = writes().find(|written| written.acked_at.is_some() && written.invoked_at > until)
        {
            return Err(format!("{key} = {} is gone, n{} has {stored:?}", lost.value, owner + 1));
        }
    }
    run.clients.check_linearizable()?;
    Ok(run)
}

fn run_schedules(crashes: bool, seeds: u64) {
    let (mut left, mut handovers, mut acknowledged) = (0, 0, 0);
    for seed in 0..seeds {
        let run = run_schedule(seed, crashes).unwrap_or_else(|error| {
            panic!(
                "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols consistent_hashing::random_schedules::one_schedule"
            )
        });
        left += run.left;
        handovers += run.handovers;
        acknowledged += run.clients.acked_writes.len();
    }
    println!(
        "{left} servers left in {seeds} runs, {handovers} hand-overs, {acknowledged} writes acknowledged"
    );
    assert!(left as u64 > seeds && acknowledged as u64 > 60 * seeds, "{left} {acknowledged}");
}

#[test]
fn decommissioning_loses_no_write() {
    run_schedules(false, seeds(100, 300).count);
}

#[test]
fn decommissioning_loses_no_write_despite_crashes() {
    run_schedules(true, seeds(100, 300).count);
}

#[test]
fn one_schedule() {
    if let Some(seed) = requested_seed() {
        for crashes in [false, true] {
            if let Err(error) = run_schedule(seed, crashes) {
                panic!("with crashes {crashes}: {error}");
            }
        }
    }
}
