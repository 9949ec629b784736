//! Checks that captions and explanations name the mechanism behind a harm.

use netsplit_lab::present::narration::caption;
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{run_until, validate};
use serde_json::{Value, json};

fn explanation(document: &Value) -> String {
    explain(&validate(document), &Question::Worst).expect("an explanation").to_string()
}

/// Two datacenters of three nodes, of which the one without the client fails.
fn datacenter_down(read: &str, write: &str) -> Value {
    let params = json!({"read": read, "write": write, "zones": "datacenters", "num_tokens": 1});
    json!({
        "duration": "3s",
        "system": {"algorithm": "cassandra", "nodes": 6, "params": params},
        "topology": {"zones": [
            {"name": "east", "nodes": ["n1", "n2", "n3", "c1"]}, {"name": "west", "nodes": ["n4", "n5", "n6"]},
        ]},
        "workload": {"clients": 1, "think": "100ms"},
        "faults": [{"at": "1s", "kind": "crash", "zone": "west"}],
    })
}

#[test]
fn the_caption_says_which_operations_fail() {
    for (read, write, words) in [
        ("local_quorum", "each_quorum", "so writes fail"),
        ("each_quorum", "local_quorum", "so reads fail"),
        ("quorum", "quorum", "reads and writes for 100%"),
    ] {
        let rule = caption(&run_until(&datacenter_down(read, write), 2 * SECOND)).statement.rule;
        assert!(rule.contains(words), "{rule}");
    }
}

#[test]
fn a_row_comes_back_because_its_tombstone_was_purged() {
    let operation = |at: &str, f: &str| json!({"at": at, "client": "c1", "f": f, "key": "y", "node": "n2"});
    let mut write = operation("100ms", "write");
    write["value"] = json!(7);
    let params =
        json!({"write": "quorum", "read": "all", "gc_grace": "1s", "scale": 10, "hinted_handoff": false});
    let text = explanation(&json!({
        "duration": "5s",
        "system": {"algorithm": "cassandra", "nodes": 3, "params": params},
        "workload": {"clients": 1, "start": "1h"},
        "operations": [write, operation("1500ms", "delete"), operation("4500ms", "read")],
        "faults": [{"at": "1200ms", "kind": "crash", "node": "n1", "for": "2s"}],
    }));
    assert!(text.contains("deciding rule: A tombstone is kept only for the grace period"), "{text}");
    assert!(text.contains("gc_grace_seconds 1 s →"), "{text}");
}

#[test]
fn transactions_on_one_row_preempt_each_other() {
    let with_clients = |clients: u32| {
        json!({
            "duration": "2s",
            "system": {"algorithm": "cassandra", "nodes": 3, "params": {"lwt": true, "num_tokens": 1}},
            "workload": {"clients": clients, "keys": 1, "read_share": 0, "timeout": "2s"},
        })
    };
    let ids = [1, 8].map(|clients| caption(&run_until(&with_clients(clients), 2 * SECOND)).id);
    assert_eq!(ids, ["why-cassandra-rule-lwt", "why-cassandra-contention"]);
}
