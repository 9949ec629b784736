//! Runs replicas that exchange their full states, and finds the first merge after the link between n1 and n2 heals.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Options};
use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::systems::crdt::Replica;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Cell, Detail, Item};
use netsplit_sim::{Cluster, NodeId};
use serde_json::{Value, json};

use super::NODES;
use crate::dice::Dice;
use crate::kinds::{ms, open, paused_at};

/// The link between n1 and n2 is cut between these times.
pub(super) const CUT_MS: u32 = 1500;
pub(super) const HEAL_MS: u32 = 3000;
/// A problem's link opens its run this long before the merge.
const LEAD_TIME: Nanos = 10 * MILLISECOND;

/// A replica at one moment.
#[derive(Clone)]
pub(super) struct State {
    /// Its version vector: the number of each node's updates that it has seen.
    pub seen: Vec<u64>,
    /// One cell for each count of a counter, or for each tag of a set.
    pub cells: Vec<Cell>,
}

/// A merge in a run.
pub(super) struct Exchange {
    /// The run, paused just before the merge.
    scenario: Scenario,
    /// The index of the node that merges.
    pub receiver: usize,
    /// The states of n1 and n2.
    pub before: [State; 2],
    pub merged: State,
}

/// Returns an operation by a node's own client.
pub(super) fn operation(time_ms: u32, node: usize, function: &str, key: &str, value: Value) -> Value {
    let client = format!("c{}", node + 1);
    json!({"at": ms(time_ms), "client": client, "f": function, "key": key, "value": value, "node": NODES[node]})
}

/// Returns a run of an algorithm's data type, in which n1 and n2 are out of contact for a while.
pub(super) fn document(
    dice: &mut Dice,
    [algorithm, data_type]: [&str; 2],
    nodes: usize,
    operations: Vec<Value>,
) -> Value {
    let params = json!({"type": data_type, "by": "state", "interval": "300ms"});
    json!({
        "version": 1,
        "seed": dice.roll(1..=999_999),
        "duration": ms(HEAL_MS + 2000),
        "system": {"pattern": "eventual_consistency", "algorithm": algorithm, "nodes": nodes, "params": params},
        "network": {"latency": "20ms"},
        "workload": {"clients": nodes, "start": "1h"},
        "operations": operations,
        "faults": [{"at": ms(CUT_MS), "for": ms(HEAL_MS - CUT_MS), "kind": "cut", "link": "n1<>n2"}],
    })
}

fn state(run: &Experiment, node: usize) -> Option<State> {
    let cluster: &Cluster<Hosted<Replica>> = run.simulation().as_cluster()?.downcast_ref()?;
    let seen = cluster.nodes()[node].server()?.durable.state.seen.vector().to_vec();
    // The data types are private to their crate, but a replica's view lists their parts without any translated text.
    let items = run.simulation().observe(NodeId(node as u32), Detail::Full).items;
    let cells = items.into_iter().find_map(|item| match item {
        Item::Cells { label: "crdt-parts", cells } => Some(cells),
        _ => None,
    });
    Some(State { seen, cells: cells.unwrap_or_default() })
}

impl Exchange {
    /// Simulates a [`document`] up to its merge.
    pub(crate) fn find(document: Value) -> Option<Self> {
        Self::in_run(open(document)?)
    }

    fn in_run(mut run: Experiment) -> Option<Self> {
        run.seek(Nanos::from(HEAL_MS) * MILLISECOND);
        let before = [state(&run, 0)?, state(&run, 1)?];
        while run.step() {
            for receiver in 0..before.len() {
                let merged = state(&run, receiver)?;
                if merged.seen != before[receiver].seen {
                    let scenario = paused_at(run.document(), run.now() - LEAD_TIME);
                    return Some(Self { scenario, receiver, before, merged });
                }
            }
        }
        None
    }

    /// Repeats the run with a planted bug.
    pub(crate) fn with_bug(&self, bug: &str) -> Option<Self> {
        let mut scenario = self.scenario.clone();
        scenario.system.params.insert("broken".to_owned(), bug.into());
        Self::in_run(Experiment::open_with(&scenario, Options::LIGHTWEIGHT).ok()?)
    }

    /// Returns the paused run, with notes that say what is about to happen.
    pub(crate) fn run(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        let (sender, receiver) = (NODES[1 - self.receiver], NODES[self.receiver]);
        scenario.notes = say!("practice-crdt-merges-run-notes", sender = sender, receiver = receiver);
        scenario
    }
}
