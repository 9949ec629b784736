//! Chooses a ring, and runs the join or the leave on it.
//!
//! A node's position is the hash of its name, so it is the same in every run. To get different rings, a run starts with
//! up to ten nodes, and those that are not in the problem leave at once.

use netsplit_lab::Experiment;
use netsplit_lab::scenario::Scenario;
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, Nanos};
use serde_json::{Value, json};

use super::{Handover, Node, RING_SIZE, Ring, distance};
use crate::dice::Dice;
use crate::kinds::{ms, open, paused_at};

const MAX_NODES: u32 = 10;
const KEY_COUNT: usize = 8;
const MAX_RINGS: usize = 20_000;
/// The smallest distances that keep the picture readable: between two nodes, and between a key and anything else.
const NODE_GAP: u32 = 7;
const KEY_GAP: u32 = 5;
/// When the client writes its first key, when the run opens, when the ring changes, and when the run ends.
const WRITE_MS: u32 = 1000;
const CURSOR_MS: u32 = 2950;
const CHANGE_MS: u32 = 3000;
const END_MS: u32 = 5000;

/// Finds a handover in which one to four keys move, and in which the wrong arc has keys too.
pub(super) fn search(dice: &mut Dice, is_join: bool, wraps: bool) -> Option<Handover> {
    // This run only tells where the system puts nodes and keys.
    let mut probe = open(json!({"version": 1, "system": system(MAX_NODES)}))?;
    probe.seek(MILLISECOND);
    let arcs = probe.simulation().overview().ring;
    let nodes =
        Vec::from_iter(arcs.iter().map(|arc| Node { number: arc.owner + 1, position: scale(arc.to) }));
    // Most ranges are short, so without this minimum many problems would move only one key.
    let fewest_keys = if dice.chance(1, 3) { 1 } else { 2 };
    let is_wanted = |ring: &Ring| {
        let [own_keys, next_keys] = ring.arcs();
        let key_passes_zero = own_keys.iter().any(|key| *key > ring.subject.position);
        (fewest_keys..=4).contains(&own_keys.len())
            && !next_keys.is_empty()
            && ring.wraps() == wraps
            && key_passes_zero == wraps
    };
    let ring = (0..MAX_RINGS).find_map(|_| random_ring(dice, &nodes, is_join).filter(is_wanted))?;
    let names = ring.keys.iter().map(|key| key_name(&probe, *key)).collect::<Option<Vec<_>>>()?;
    observe(ring, &names)
}

/// Converts a position out of 2^32 to one out of [`RING_SIZE`].
fn scale(position: u32) -> u32 {
    ((u64::from(position) * u64::from(RING_SIZE)) >> 32) as u32
}

/// Returns four or five of the nodes with keys between them, unless they are too close together.
fn random_ring(dice: &mut Dice, all_nodes: &[Node], is_join: bool) -> Option<Ring> {
    let is_clear = |position: u32, taken: &[u32], gap: u32| {
        taken.iter().all(|other| distance(position, *other).min(distance(*other, position)) >= gap)
    };
    let highest_number = dice.roll(5..=MAX_NODES);
    let mut nodes = Vec::from_iter(all_nodes.iter().copied().filter(|node| node.number <= highest_number));
    dice.shuffle(&mut nodes);
    nodes.truncate(dice.roll(4..=5) as usize);
    let mut taken = Vec::from_iter(nodes.iter().map(|node| node.position));
    if !(1..taken.len()).all(|index| is_clear(taken[index], &taken[..index], NODE_GAP)) {
        return None;
    }
    // The system gives a new node the highest number.
    let subject = if is_join { *nodes.iter().max_by_key(|node| node.number)? } else { nodes[0] };
    small::sort_by_key(&mut nodes, |node| node.position.into());
    for _ in 0..KEY_COUNT {
        let free = Vec::from_iter((1..RING_SIZE).filter(|position| is_clear(*position, &taken, KEY_GAP)));
        if free.is_empty() {
            return None;
        }
        taken.push(dice.pick(&free));
    }
    let mut keys = taken.split_off(nodes.len());
    small::sort(&mut keys);
    Some(Ring { nodes, keys, subject, is_join })
}

/// Finds a name such as "85-fk" that really hashes to the position with which it starts.
fn key_name(probe: &Experiment, position: u32) -> Option<String> {
    let mut names = ('a'..='z').flat_map(|a| ('a'..='z').map(move |b| format!("{position}-{a}{b}")));
    names.find(|name| {
        probe.simulation().locate_key(name).and_then(|it| it.ring_position).map(scale) == Some(position)
    })
}

fn system(nodes: u32) -> Value {
    let params = json!({"virtual_nodes": 1, "stock": 0, "batch": 1, "pace": "50ms"});
    json!({"pattern": "sharding", "algorithm": "consistent_hashing", "nodes": nodes, "params": params})
}

fn document(ring: &Ring, key_names: &[String]) -> Option<Value> {
    let members = ring.nodes.iter().map(|node| node.number).max()? - u32::from(ring.is_join);
    let unused = (1..=members).filter(|number| ring.nodes.iter().all(|node| node.number != *number));
    let mut actions = Vec::from_iter(
        unused.map(|number| json!({"at": "10ms", "kind": "decommission", "node": format!("n{number}")})),
    );
    let change = if ring.is_join { "add_node" } else { "decommission" };
    actions.push(json!({"at": ms(CHANGE_MS), "kind": change, "node": ring.subject.name()}));
    // The stage follows the key that was written last, so that one should be in the subject's range.
    let mut writes = Vec::from_iter(ring.keys.iter().zip(key_names));
    small::sort_by_key(&mut writes, |(key, _)| distance(ring.subject.position, **key).into());
    let [_, successor] = ring.neighbors();
    let write = |(index, (_, name)): (u32, (&u32, &String))| json!({"at": ms(WRITE_MS + index * 200), "client": "c1", "f": "put", "key": name, "value": "1", "node": successor.name()});
    Some(json!({
        "version": 1,
        "duration": ms(END_MS),
        "system": system(members),
        "network": {"latency": "20ms"},
        "workload": {"clients": 1, "mode": "open", "rate": 1, "start": "60s"},
        "operations": Vec::from_iter((0..).zip(writes).map(write)),
        "actions": actions,
    }))
}

/// Runs the change, and compares each key's owner before and after it.
fn observe(ring: Ring, key_names: &[String]) -> Option<Handover> {
    let mut run = open(document(&ring, key_names)?)?;
    let mut owners_at = |time_ms: u32| {
        run.seek(Nanos::from(time_ms) * MILLISECOND);
        let owner = |name: &String| {
            let index = run.simulation().locate_key(name)?.owner?;
            ring.nodes.iter().copied().find(|node| node.number == index + 1)
        };
        key_names.iter().map(owner).collect::<Option<Vec<Node>>>()
    };
    let (before, after) = (owners_at(CURSOR_MS)?, owners_at(END_MS)?);
    let moved = Vec::from_iter((0..ring.keys.len()).filter(|index| before[*index] != after[*index]));
    let partner = if ring.is_join { before[*moved.first()?] } else { after[*moved.first()?] };
    let mut moved_keys = Vec::from_iter(moved.into_iter().map(|index| ring.keys[index]));
    small::sort_by_key(&mut moved_keys, |key| distance(ring.subject.position, *key).into());
    Some(Handover { scenario: run.document().clone(), ring, moved_keys, partner })
}

/// Returns the run, paused just before the node joins or leaves.
pub(super) fn before_change(scenario: &Scenario) -> Scenario {
    paused_at(scenario, Nanos::from(CURSOR_MS) * MILLISECOND)
}
