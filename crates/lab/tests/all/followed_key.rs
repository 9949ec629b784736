//! Sharded and leaderless systems follow one key: the story's, the user's, or one that the latest fault affects.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot_with_selection;
use netsplit_lab::scene::{Fill, FlowKind};
use netsplit_lab::stage::{Options, Picture, Snapshot, describe_board};
use netsplit_protocols::parts::names::format_key;
use netsplit_testkit::documents;
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

fn document(algorithm: &str, nodes: u32, faults: Value, operations: Value) -> Value {
    json!({
        "version": 1, "duration": "60s", "system": {"algorithm": algorithm, "nodes": nodes},
        "workload": {"clients": 1, "keys": 30, "think": "1h", "start": "60s"},
        "faults": faults, "operations": operations,
    })
}

fn snapshot(run: &Experiment, subjects: &[String], selected: Option<&str>) -> Snapshot {
    stage_snapshot_with_selection(run, &run.frame(), None, subjects, selected)
}

fn followed(snapshot: &Snapshot) -> &str {
    &snapshot.scene.key_choices.iter().find(|chip| chip.fill == Fill::Solid).expect("a followed key").label
}

fn state<'a>(snapshot: &'a Snapshot, node: &str) -> &'a str {
    &snapshot.actors.iter().find(|actor| actor.name == node).expect(node).state.text
}

/// Returns the names of the nodes that say that they are replicas of the followed key.
fn replicas(snapshot: &Snapshot) -> Vec<&str> {
    let replicas = snapshot.actors.iter().filter(|actor| actor.state.text.contains("replica of"));
    replicas.map(|actor| actor.name.as_str()).collect()
}

#[test]
fn the_key_is_on_the_node_that_crashed_last_and_stays_after_it_restarts() {
    for (algorithm, phrase) in
        [("cassandra", "replica of"), ("dynamo", "replica of"), ("consistent_hashing", "owns")]
    {
        for node in ["n1", "n2", "n3", "n4", "n5"] {
            let faults = json!([
                {"at": "100ms", "for": "100ms", "kind": "crash", "node": "n3"},
                {"at": "500ms", "for": "500ms", "kind": "crash", "node": node},
            ]);
            let mut run = documents::run_until(&document(algorithm, 5, faults, json!([])), SECOND * 3 / 4);
            let during = snapshot(&run, &[], None);
            assert!(state(&during, node).starts_with(&format!("crashed, {phrase}")), "{algorithm}, {node}");
            documents::advance(&mut run, 2 * SECOND);
            assert_eq!(followed(&snapshot(&run, &[], None)), followed(&during), "{algorithm}, {node}");
        }
    }
}

#[test]
fn the_key_is_on_the_small_side_of_a_partition() {
    for node in ["n1", "n2", "n3", "n4", "n5", "n6"] {
        let faults = json!([{"at": "100ms", "kind": "partition", "groups": [[node]]}]);
        let run = documents::run_until(&document("cassandra", 6, faults, json!([])), SECOND / 2);
        assert!(replicas(&snapshot(&run, &[], None)).contains(&node), "{node}");
    }
}

#[test]
fn the_user_selects_a_key_until_the_next_manual_operation_and_a_subject_overrides_both() {
    let systems = [
        ("cassandra", 6),
        ("dynamo", 5),
        ("dynamodb", 3),
        ("consistent_hashing", 4),
        ("redis_cluster", 6),
        ("mongodb_sharded", 6),
        ("quorum_registers", 3),
    ];
    for (algorithm, nodes) in systems {
        let read = if algorithm == "dynamo" { "poll" } else { "read" };
        let operations = json!([{"at": "1s", "client": "c1", "f": read, "key": "x"}]);
        let mut run = documents::run_until(&document(algorithm, nodes, json!([]), operations), SECOND / 2);
        let mut options = Options::new(1366.0, 600.0);
        assert!(Picture::new(&snapshot(&run, &[], None), &options).targets.is_empty(), "{algorithm}");
        options.is_editable = true;
        let targets = Picture::new(&snapshot(&run, &[], None), &options).targets;
        assert_eq!(targets[0].name, format!("Following the key {}", format_key(0)), "{algorithm}");

        let selected = Some(targets[2].id.as_str());
        assert_eq!(followed(&snapshot(&run, &[], selected)), format_key(2), "{algorithm}");
        assert_eq!(followed(&snapshot(&run, &["key-y".to_owned()], selected)), "y", "{algorithm}");
        documents::advance(&mut run, 2 * SECOND);
        assert_eq!(followed(&snapshot(&run, &[], selected)), "x", "{algorithm}");
    }
}

#[test]
fn cassandra_shows_the_quorum_and_the_hint_of_a_write_that_a_replica_missed() {
    let write = |at: &str, value: &str| json!({"at": at, "client": "c1", "f": "write", "key": "x", "value": value, "node": "n4"});
    let faults = json!([{"at": "2s", "kind": "crash", "node": "n2"}]);
    let document = document("cassandra", 6, faults, json!([write("1s", "Oslo"), write("40s", "Lima")]));
    let document = documents::with_params(document, &json!({"write": "quorum", "num_tokens": 1}));
    let snapshot = snapshot(&documents::run_until(&document, 41 * SECOND), &[], None);

    assert_eq!(replicas(&snapshot), ["n1", "n2", "n6"]);
    assert_eq!(state(&snapshot, "n4"), "coordinator, 1 hint for n2");
    let colored = snapshot.actors.iter().filter(|actor| !actor.is_client && actor.hue > 0);
    assert_eq!(Vec::from_iter(colored.map(|actor| actor.name.as_str())), replicas(&snapshot));

    let name = |node: u32| snapshot.actor(node).expect("a node").name.as_str();
    let lines = snapshot
        .scene
        .flows
        .iter()
        .map(|flow| (name(flow.from), name(flow.to), flow.kind == FlowKind::Stopped));
    assert_eq!(
        Vec::from_iter(lines),
        [("c1", "n4", false), ("n4", "n6", false), ("n4", "n1", false), ("n4", "n2", true)]
    );
    assert!(snapshot.links.is_empty(), "gossip has no lines");

    let text = describe_board(&snapshot).join(" ");
    for phrase in [
        "n6 (first), n1 (second), n2 (third)",
        "marked as down, so n4 sent it nothing",
        "2 replicas confirmed, so the write at 40.0",
        "If another replica goes down",
        "x = Lima (on n4)",
        "1 write is waiting for n2.",
    ] {
        assert!(text.contains(phrase), "{phrase}: {text}");
    }
}

#[test]
fn each_quorum_counts_every_replica_that_confirmed() {
    let write = json!({"at": "1s", "client": "c1", "f": "write", "key": "x", "value": "Oslo", "node": "n1"});
    let params = json!({"write": "EACH_QUORUM", "zones": "datacenters"});
    let mut document = documents::with_params(document("cassandra", 6, json!([]), json!([write])), &params);
    document["topology"] = json!({"zones": [
        {"name": "east", "nodes": ["n1", "n2", "n3", "c1"]}, {"name": "west", "nodes": ["n4", "n5", "n6"]},
    ]});
    let text = describe_board(&snapshot(&documents::run_until(&document, 2 * SECOND), &[], None)).join(" ");
    assert!(text.contains("6 replicas confirmed, so the write at 1.0"), "{text}");
    assert!(text.contains("2 in each datacenter") && !text.contains("4 of 6"), "{text}");
}
