//! Tests of the pictures of small programs, correct and faulty.

use netsplit_lab::Experiment;
use netsplit_lab::check::code::code_results;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::run::code::TestPlan;
use netsplit_lab::stage::{Options, Picture, Snapshot, describe_board};
use netsplit_scenario::Code;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::Mark;
use serde_json::{Value, json};

/// Passes each new value on to its neighbors once, and keeps nothing on disk.
const FLOOD: &str = r#"
const seen = new Set();
let neighbors = [];
node.on("topology", (m) => { neighbors = m.body.topology[node.id]; node.reply(m); });
node.on("read", (m) => node.reply(m, { messages: [...seen] }));
function learn({ src, body: { message } }) {
  if (seen.has(message)) return;
  seen.add(message);
  for (const peer of neighbors) if (peer !== src) node.send(peer, { type: "gossip", message });
}
node.on("gossip", learn);
node.on("broadcast", (m) => { learn(m); node.reply(m); });
"#;

fn open(workload: &str, source: &str, faults: Value) -> Experiment {
    let mut plan =
        json!({"workload": workload, "node_count": 3, "time_limit": 3, "rate": 20, "latency": 100});
    if workload == "broadcast" {
        plan["topology"] = "line".into();
    }
    let mut scenario = serde_json::from_value::<TestPlan>(plan).unwrap().scenario(&Code::single(source));
    scenario.faults = serde_json::from_value(faults).unwrap();
    Experiment::open(&scenario).unwrap()
}

/// Returns the snapshot at a time, after checking its layout on a laptop and on a phone.
fn snapshot_at(experiment: &mut Experiment, milliseconds: u64) -> Snapshot {
    experiment.seek((milliseconds * MILLISECOND).min(experiment.duration()));
    let snapshot = stage_snapshot(experiment, &experiment.frame(), None, &[]);
    for options in [Options::new(850.0, 400.0), Options::new(360.0, 440.0)] {
        assert_eq!(Picture::new(&snapshot, &options).problems(), [""; 0]);
    }
    snapshot
}

const END: u64 = 60_000;

#[track_caller]
fn assert_says(snapshot: &Snapshot, phrases: &[&str]) {
    let description = describe_board(snapshot).join("\n");
    for phrase in phrases {
        assert!(description.contains(phrase), "\"{phrase}\" is not in:\n{description}");
    }
}

#[test]
fn a_value_spreads_hop_by_hop_and_rewinds() {
    let mut run = open("broadcast", FLOOD, json!([]));
    let holders = |snapshot: &Snapshot| snapshot.actors.iter().filter(|actor| actor.hue != 0).count();
    let snapshots: Vec<Snapshot> = (0..20).map(|step| snapshot_at(&mut run, step * 50)).collect();
    let counts: Vec<usize> = snapshots.iter().map(holders).collect();
    assert!(counts.is_sorted() && counts.contains(&1) && counts.contains(&3), "{counts:?}");
    assert_says(&snapshots[19], &["Value 0 has reached 3 of 3 nodes"]);
    assert_says(&snapshot_at(&mut run, END), &["has reached 3 of 3 nodes"]);
    assert_eq!(snapshot_at(&mut run, 500).scene, snapshots[10].scene);
}

#[test]
fn sending_a_value_back_to_its_sender_counts_as_redundant() {
    let at_end = |source: &str| snapshot_at(&mut open("broadcast", source, json!([])), END);
    assert_says(&at_end(FLOOD), &["have passed it on"]);
    assert_says(&at_end(&FLOOD.replace("if (peer !== src) ", "")), &["2 deliveries were redundant."]);
}

#[test]
fn reads_reveal_values_that_travel_in_an_unknown_encoding() {
    let source = FLOOD
        .replace(r#""gossip", message"#, r#""gossip", text: `${message}`"#)
        .replace("body: { message }", "body: { text, message = Number(text) }");
    assert_says(&snapshot_at(&mut open("broadcast", &source, json!([])), END), &["has reached 3 of 3 nodes"]);
}

#[test]
fn a_missing_value_is_traced_to_a_partition() {
    let faults = json!([{"at": "0s", "for": "2s", "kind": "partition", "groups": [["n0"], ["n1", "n2"]]}]);
    let mut run = open("broadcast", FLOOD, faults);
    assert_says(&snapshot_at(&mut run, 1_500), &["A partition cuts", "off from value 0"]);
    assert_says(&snapshot_at(&mut run, END), &["Value 0 is missing from the final", "was partitioned"]);
}

#[test]
fn the_picture_and_the_verdict_name_the_same_lost_value() {
    let faults = json!([{"at": "600ms", "for": "2s", "kind": "partition", "groups": [["n0"], ["n1", "n2"]]}]);
    let mut run = open("broadcast", FLOOD, faults);
    let snapshot = snapshot_at(&mut run, END);
    let results = code_results(&run).unwrap();
    let (value, _) = results.failures[0].sentence.split_once(" was ").unwrap();
    assert_says(&snapshot, &[&format!("{value} is missing from the final")]);
}

#[test]
fn a_forgotten_value_is_traced_to_a_restart() {
    let mut run = open("broadcast", FLOOD, json!([{"at": "1s", "for": "1s", "kind": "crash", "node": "n2"}]));
    assert_says(&snapshot_at(&mut run, END), &["final read of this node (n2)", "after a restart"]);
}

#[test]
fn an_exception_is_shown_with_its_line_and_the_nodes_that_it_cuts_off() {
    let source = FLOOD.replace("seen.add(", "if (node.id === 'n1') throw new Error('oops'); seen.add(");
    let snapshot = snapshot_at(&mut open("broadcast", &source, json!([])), END);
    assert_eq!(snapshot.actors[1].state.text, "crashed, line 8");
    assert_says(&snapshot, &["n1 has crashed, so this node is cut off", "Error: oops"]);
}

#[test]
fn a_counter_that_is_not_replicated_ends_with_wrong_reads() {
    let source = "let value = 0;
        node.on('add', (m) => { value += m.body.delta; node.reply(m); });
        node.on('read', (m) => node.reply(m, { value }));";
    let snapshot = snapshot_at(&mut open("g-counter", source, json!([])), END);
    assert_says(&snapshot, &["The final count is wrong on these 3 nodes"]);
    let total = &snapshot.scene.counters[0].value;
    assert!(snapshot.actors[0].state.text.ends_with(&format!("expected {total}")));
}

#[test]
fn duplicate_ids_are_named_and_a_service_appears_once_it_is_used() {
    let local = "let id = 0; node.on('generate', (m) => node.reply(m, { id: id++ }));";
    let snapshot = snapshot_at(&mut open("unique-ids", local, json!([])), END);
    assert_says(&snapshot, &["both returned the ID 0"]);
    assert!(snapshot.scene.topology.unwrap().services.is_empty());

    let shared = "node.on('generate', async (m) => node.reply(m, { id: (await node.rpc('lin-tso', { type: 'ts' })).ts }));";
    let topology = snapshot_at(&mut open("unique-ids", shared, json!([])), END).scene.topology.unwrap();
    assert_eq!((topology.services.len(), topology.annotation), (1, None));
}

#[test]
fn a_failure_that_a_checker_finds_is_on_the_map() {
    let mut run = open("echo", "node.on('echo', (m) => node.reply(m, { echo: 'wrong' }));", json!([]));
    let snapshot = snapshot_at(&mut run, END);
    assert_says(&snapshot, &["Please echo", &code_results(&run).unwrap().failures[0].sentence]);
}

#[test]
fn shown_values_set_the_mark_and_the_color_and_stay_text() {
    let source = r"const index = node.ids.indexOf(node.id);
        node.onInit(() => node.show({ term: index + 1, role: ['leader', 'Leader', '\ufdd0scene-cluster'][index] }));";
    let snapshot = snapshot_at(&mut open("echo", source, json!([])), 1_000);
    let servers = snapshot.actors[..3].iter().map(|actor| (actor.mark, actor.hue));
    assert_eq!(servers.collect::<Vec<_>>(), [(Mark::LeaderInDoubt, 1), (Mark::Leader, 2), (Mark::None, 3)]);
    assert_eq!(snapshot.actors[0].state.text, "leader, term 1");
    assert!(snapshot.actors[2].state.text.ends_with(concat!("scene-cluster", ", term 3")));
    assert_says(&snapshot, &["answered “echo” with an error"]);
}
