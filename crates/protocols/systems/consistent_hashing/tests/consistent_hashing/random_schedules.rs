//! Servers join and leave a hash ring under traffic and random faults: one owner a key, and nothing acknowledged is lost.

use std::collections::BTreeMap;

use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::parts::words;
use netsplit_protocols::registry::find;
use netsplit_protocols::systems::consistent_hashing::{self, Shard};
use netsplit_sim::declare::Value;
use netsplit_sim::draw;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::history::{Function, Observation, Outcome, What};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Detail, Item};
use netsplit_sim::{Cluster, Node, NodeId, Simulation};

use crate::weather::{Clients, Observer, fill, setup, storm, with};

const KEYS: u64 = 60;

/// A write: when it was asked for, and when it was acknowledged, if it was.
struct Written {
    key: u64,
    value: u64,
    asked: Nanos,
    done: Option<Nanos>,
}

#[derive(Default)]
struct Run {
    clients: Clients,
    writes: BTreeMap<(u32, u64), Written>,
    /// How many servers said that they left.
    left: usize,
    /// How many hand-overs there were.
    handed: usize,
}

impl Observer<Hosted<Shard>> for Run {
    fn after(&mut self, _: &Cluster<Hosted<Shard>>, _: NodeId, _: &[bool]) -> Result<(), String> {
        Ok(())
    }
    fn hear(&mut self, seen: &[Observation]) -> Result<(), String> {
        self.clients.hear(seen);
        for o in seen {
            match &o.what {
                What::Breach(breach) => return Err(format!("{breach:?}")),
                What::Note(text, _) => {
                    self.left += usize::from(text.id == "ring-left");
                    self.handed += usize::from(text.id == "ring-takes-over");
                }
                What::Invoke(op, _) if op.function == Function::Write => {
                    let written = Written { key: op.key, value: op.value, asked: o.time, done: None };
                    self.writes.insert((o.node.0, op.number), written);
                }
                What::Complete(number, Outcome::Ok(_), _) => {
                    if let Some(written) = self.writes.get_mut(&(o.node.0, *number)) {
                        written.done = Some(o.time);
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
        Item::Table("values", rows) => Some(rows),
        _ => None,
    });
    tables.flatten().map(|(key, value, _)| (key, value)).collect()
}

fn says(sim: &Cluster<Hosted<Shard>>, node: u32, what: &str) -> bool {
    let line = |item: &Item| matches!(item, Item::Line(text) if text.id == what);
    sim.observe(NodeId(node), Detail::Full).items.iter().any(line)
}

/// A join at some time in two of three runs, and some servers that leave, one after the other or at once.
fn one(seed: u64, crashes: bool) -> Result<Run, String> {
    let word = |what: u64| draw::word(draw::mix(seed), 1000 + what);
    let nodes = 2 + (word(0) % 5) as u32;
    let algorithm = find("sharding", "consistent_hashing").expect("registered");
    let mut setup = with(setup(algorithm, seed, nodes, 40.0), "stock", Value::Int(300));
    setup = with(setup, "virtual_nodes", Value::Int(1 + (word(1) % 8) as i64));
    // Small copies take long, so that moves meet.
    setup = with(setup, "batch", Value::Int(1 + (word(5) % 12) as i64));
    setup.spares = 1;
    // Nobody asks twice: a write that comes again later would count as a new one.
    (setup.workload.retries, setup.workload.keys, setup.workload.clients) = (0, KEYS, 3);
    if crashes {
        // What is lost shows at the end, where nobody writes over it.
        setup.workload.stop = 2 * SECOND + word(6) % (9 * SECOND);
    }
    let mut sim = consistent_hashing::cluster(&setup);
    sim.watch(true);
    sim.listen(true);
    let act =
        |id: &str, node: Option<u32>| Action { id: id.to_owned(), node: node.map(NodeId), args: Vec::new() };
    if !word(2).is_multiple_of(3) {
        sim.schedule_action(word(3) % (8 * SECOND), act("add_node", None));
    }
    for leave in 0..1 + word(4) % u64::from(nodes) {
        let who = draw::below(word(10 + leave), nodes + 1);
        sim.schedule_action(SECOND + word(20 + leave) % (9 * SECOND), act("decommission", Some(who)));
    }
    if word(7).is_multiple_of(4) {
        fill(&mut sim, word(8) % (9 * SECOND), SECOND, 0..=nodes);
    }
    let may = |kind: &FaultKind| match kind {
        FaultKind::Crash { .. } | FaultKind::LoseUnsynced => crashes,
        FaultKind::Duplicate(_) => false,
        _ => true,
    };
    let mut run = Run::default();
    storm(&mut sim, seed, nodes, (12 * SECOND, 600 * MILLISECOND), may, |_| None, &mut run)?;
    // All faults are over by then but for what they delayed.
    sim.run(35 * SECOND, u64::MAX);
    let mut seen = Vec::new();
    sim.drain(&mut seen);
    run.hear(&seen)?;
    let servers = || (0..=nodes).filter(|node| sim.core().nodes[*node as usize].up);
    let stay = servers().any(|node| !says(&sim, node, "ring-is-leaving") && !says(&sim, node, "ring-is-out"));
    if let Some(node) = servers().find(|node| stay && says(&sim, *node, "ring-is-leaving")) {
        return Err(format!("n{} never gets away", node + 1));
    }
    for key in 0..KEYS {
        let owners: Vec<u32> = servers().filter(|node| sim.nodes()[*node as usize].keeps(key)).collect();
        let [owner] = owners[..] else { return Err(format!("owners of {key}: {owners:?}")) };
        let kept = values(&sim, owner).get(&words::key(key)).cloned();
        let writes = || run.writes.values().filter(|written| written.key == key);
        let of = writes().find(|written| Some(words::value(written.value)) == kept);
        let until = of.map_or(0, |written| written.done.unwrap_or(Nanos::MAX));
        if let Some(lost) = writes().find(|written| written.done.is_some() && written.asked > until) {
            return Err(format!("{key} = {} is gone, n{} has {kept:?}", lost.value, owner + 1));
        }
    }
    if !crashes {
        run.clients.linearizable()?;
    }
    Ok(run)
}

fn many(crashes: bool, seeds: u64) {
    let (mut left, mut handed, mut acknowledged) = (0, 0, 0);
    for seed in 0..seeds {
        let run = one(seed, crashes).unwrap_or_else(|why| {
            panic!(
                "{why}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols --test all shards::one_schedule"
            )
        });
        left += run.left;
        handed += run.handed;
        acknowledged += run.clients.acknowledged.len();
    }
    println!("{left} servers left in {seeds} runs, {handed} hand-overs, {acknowledged} writes acknowledged");
    assert!(left as u64 > seeds && acknowledged as u64 > 60 * seeds, "{left} {acknowledged}");
}

#[test]
fn who_leaves_takes_nothing_along() {
    many(false, 300);
}

#[test]
fn who_leaves_takes_nothing_along_though_servers_crash() {
    many(true, 300);
}

#[test]
fn one_schedule() {
    if let Some(seed) = std::env::var("NETSPLIT_SEED").ok().and_then(|seed| seed.parse::<u64>().ok()) {
        for crashes in [false, true] {
            if let Err(why) = one(seed, crashes) {
                panic!("with crashes {crashes}: {why}");
            }
        }
    }
}
