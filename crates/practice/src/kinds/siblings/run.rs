//! Writes one cart on different sides of changing partitions, and then lets a read repair reconcile the replicas.

use netsplit_lab::Experiment;
use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::parts::names::parse_raw_key;
use netsplit_protocols::systems::dynamo::{self, Versioning};
use netsplit_sim::Cluster;
use netsplit_sim::time::{MILLISECOND, Nanos};
use serde_json::{Value, json};

use super::{COORDINATORS, LETTERS, Siblings, Version};
use crate::dice::Dice;
use crate::kinds::{ms, open, paused_at};

/// The coordinators come first. The last two nodes only store versions, which leaves room for old ones.
const NODES: [&str; 5] = ["n1", "n2", "n3", "n4", "n5"];
const KEY: &str = "cart";
const MAX_RUNS: usize = 400;
/// Each write has a round with its own partition.
const ROUND_MS: u32 = 1500;
/// A request comes this late in its round, because the nodes probe their failed peers only once a second.
const REQUEST_MS: u32 = 1100;
/// The time in which a read repairs the replicas.
const REPAIR_MS: u32 = 300;

/// A write, and the other nodes on its side of the partition.
struct Write {
    coordinator: usize,
    peers: Vec<usize>,
}

/// Finds a run that `is_wanted`, among those that are planned to leave this many versions.
pub(super) fn search(
    dice: &mut Dice,
    survivor_count: usize,
    is_wanted: &dyn Fn(&Siblings) -> bool,
) -> Option<Siblings> {
    (0..MAX_RUNS).find_map(|_| simulate(&plan(dice, survivor_count), dice).filter(is_wanted))
}

fn plan(dice: &mut Dice, survivor_count: usize) -> Vec<Write> {
    let mut order = [0, 1, 2];
    dice.shuffle(&mut order);
    let (winners, losers) = order.split_at(survivor_count);
    let mut writes = Vec::new();
    for _ in 0..dice.roll(3..=5) {
        let coordinator = dice.index(order.len());
        writes.push(Write { coordinator, peers: order.into_iter().filter(|_| dice.chance(2, 3)).collect() });
    }
    // A loser's last write reaches a winner. A winner's last write replaces all that it has, and reaches no other node.
    writes.extend(losers.iter().map(|loser| Write { coordinator: *loser, peers: vec![dice.pick(winners)] }));
    if dice.chance(2, 3) {
        writes.push(Write { coordinator: dice.pick(winners), peers: Vec::new() });
    }
    for bystander in order.len()..NODES.len() {
        let round = writes.len() - 1 - dice.index(3);
        writes[round].peers.push(bystander);
    }
    writes.extend(winners.iter().map(|winner| Write { coordinator: *winner, peers: Vec::new() }));
    writes
}

/// Returns the run of these writes, followed by a read at the last write's coordinator.
fn document(writes: &[Write], read_ms: u32, seed: u32) -> Value {
    let (mut faults, mut operations) = (Vec::new(), Vec::new());
    for (round, write) in (0..).zip(writes) {
        let is_cut_off = |node: &usize| *node != write.coordinator && !write.peers.contains(node);
        let cut_off: Vec<&str> = (0..NODES.len()).filter(is_cut_off).map(|node| NODES[node]).collect();
        let (start, node) = (round * ROUND_MS, NODES[write.coordinator]);
        if !cut_off.is_empty() {
            faults.push(
                json!({"at": ms(start), "for": ms(ROUND_MS), "kind": "partition", "groups": [cut_off]}),
            );
        }
        let at = ms(start + REQUEST_MS);
        operations.push(
            json!({"at": at, "client": "c1", "f": "add", "key": KEY, "value": round + 1, "node": node}),
        );
    }
    let reader = writes.last().map(|write| NODES[write.coordinator]);
    operations.push(json!({"at": ms(read_ms), "client": "c1", "f": "poll", "key": KEY, "node": reader}));
    let params = json!({
        "copies": NODES.len(), "read": 1, "write": 1,
        "versioning": "clocks", "hinted_handoff": false, "anti_entropy": false,
    });
    json!({
        "version": 1,
        "seed": seed,
        "duration": ms(read_ms + ROUND_MS),
        "system": {"pattern": "eventual_consistency", "algorithm": "dynamo", "nodes": NODES.len(), "params": params},
        "network": {"latency": "10ms"},
        "workload": {"clients": 1, "start": "1h"},
        "operations": operations,
        "faults": faults,
    })
}

/// Returns the distinct versions on all replicas.
fn stored_versions(run: &Experiment) -> Option<Vec<dynamo::Version>> {
    let cluster: &Cluster<Hosted<dynamo::Server>> = run.simulation().as_cluster()?.downcast_ref()?;
    let mut versions = Vec::new();
    for node in &cluster.nodes()[..NODES.len()] {
        for version in node.server()?.store.versions(parse_raw_key(KEY)).iter() {
            if !versions.contains(version) {
                versions.push(version.clone());
            }
        }
    }
    Some(versions)
}

fn simulate(writes: &[Write], dice: &mut Dice) -> Option<Siblings> {
    let read_ms = writes.len() as u32 * ROUND_MS + REQUEST_MS;
    let mut run = open(document(writes, read_ms, dice.roll(1..=999_999)))?;
    let pause = Nanos::from(read_ms - 10) * MILLISECOND;
    run.seek(pause);
    let mut before = stored_versions(&run).filter(|versions| versions.len() == LETTERS.len())?;
    dice.shuffle(&mut before);
    run.seek(Nanos::from(read_ms + REPAIR_MS) * MILLISECOND);
    let after = stored_versions(&run)?;
    let describe = |version: &dynamo::Version| {
        let mut clock = [0; COORDINATORS.len()];
        for entry in version.clock() {
            *clock.get_mut(entry.writer.node as usize)? = entry.counter;
        }
        let replaces = |other: &dynamo::Version| {
            after.contains(other) && other.covers(version, Versioning::VectorClocks)
        };
        let successor = if after.contains(version) { None } else { Some(before.iter().position(replaces)?) };
        Some(Version { clock, coordinator: version.dot.writer.node as usize, successor })
    };
    let versions = before.iter().map(describe).collect::<Option<_>>()?;
    Some(Siblings { scenario: paused_at(run.document(), pause), versions })
}
