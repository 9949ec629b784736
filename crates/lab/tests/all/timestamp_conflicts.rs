//! Systems that resolve conflicts by timestamp count the acknowledged writes that this loses.

use netsplit_lab::teach::figure::Block;
use serde_json::{Value, json};

/// c1 writes at n1, and then c2 writes the same key at n2.
fn two_writes(system: &Value, faults: &Value) -> Value {
    json!({
        "system": system,
        "network": {"latency": "10ms"},
        "duration": "5s",
        "workload": {"clients": 2, "start": "1h"},
        "operations": [
            {"at": "1s", "client": "c1", "f": "write", "key": "x", "value": 1, "node": "n1"},
            {"at": "1.5s", "client": "c2", "f": "write", "key": "x", "value": 2, "node": "n2"},
        ],
        "faults": faults,
    })
}

fn slow_clock() -> Value {
    json!({"at": "0s", "kind": "clock_offset", "node": "n2", "offset": "900ms", "behind": true})
}

/// Delays the first write's arrival at n2 until 2 s.
fn cut() -> Value {
    json!({"at": "900ms", "for": "1100ms", "kind": "cut", "link": "n1<>n2"})
}

fn final_number(mut document: Value, id: &str) -> f64 {
    document["figure"] = json!({"number": id});
    let source = document.to_string();
    let block = Block::parse(&source);
    let mut player = block.and_then(|block| block.open()).unwrap_or_else(|mistakes| panic!("{mistakes:?}"));
    while !player.run().finished() {
        player.play(1.0);
    }
    player.numbers()[0].value.expect("a value")
}

fn anti_entropy() -> Value {
    json!({"algorithm": "anti_entropy_lww", "nodes": 2, "params": {"interval": "100ms"}})
}

#[test]
fn a_write_that_a_slow_clock_loses_is_counted() {
    let rumors = json!({"cycle": "50ms", "anti_entropy": "push_pull", "anti_entropy_every": "100ms"});
    for system in [
        anti_entropy(),
        json!({"algorithm": "epidemics", "nodes": 2, "params": rumors}),
        json!({"algorithm": "cassandra", "nodes": 3, "params": {"timestamps": "coordinator"}}),
        json!({"algorithm": "quorum_registers", "nodes": 3, "params": {"tags": "clock"}}),
    ] {
        let lost = |faults| final_number(two_writes(&system, &faults), "lost_writes");
        assert_eq!((lost(json!([])), lost(json!([slow_clock()]))), (0.0, 1.0), "{system}");
    }
}

#[test]
fn anti_entropy_tells_a_wrong_clock_from_concurrent_writes() {
    for (faults, discarded) in [(json!([cut(), slow_clock()]), 1.0), (json!([cut()]), 0.0)] {
        let number = |id| final_number(two_writes(&anti_entropy(), &faults), id);
        assert_eq!((number("lost_writes"), number("discarded")), (1.0, discarded), "{faults}");
    }
}

#[test]
fn a_write_that_was_never_acknowledged_is_not_lost() {
    let stall = json!({"at": "1.2s", "kind": "disk_stalled", "node": "n2"});
    let document = two_writes(&anti_entropy(), &json!([cut(), slow_clock(), stall]));
    assert_eq!(final_number(document, "lost_writes"), 0.0);
}

#[test]
fn a_register_that_keeps_one_of_two_concurrent_writes_loses_the_other() {
    for (kind, lost_in_conflict) in [("last_writer", 1.0), ("multi_value", 0.0)] {
        let system =
            json!({"algorithm": "crdt_register", "nodes": 2, "params": {"type": kind, "interval": "100ms"}});
        let lost = |faults| final_number(two_writes(&system, &faults), "lost_writes");
        assert_eq!(lost(json!([])), 0.0, "{kind}");
        assert_eq!(lost(json!([cut()])), lost_in_conflict, "{kind}");
    }
}

#[test]
fn a_cart_that_keeps_the_last_write_loses_concurrent_items() {
    let lost = |versions: &str| {
        let system = json!({"algorithm": "dynamo", "params": {"versioning": versions}});
        let workload = json!({"mode": "closed", "clients": 4, "keys": 1, "think": "20ms"});
        final_number(json!({"system": system, "duration": "1s", "workload": workload}), "lost_writes")
    };
    assert!(lost("last_write") > 0.0);
    assert_eq!(lost("dots"), 0.0);
}
