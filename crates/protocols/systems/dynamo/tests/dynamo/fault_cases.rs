//! Scenario documents that test Dynamo under specific faults and settings.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn a_crash_loses_buffered_writes() {
    for (storage, loses_writes) in [("buffered", true), ("durable", false)] {
        let kill = documents::eventual_writes(
            "dynamo",
            &json!({"storage": storage}),
            json!({"kind": "crash", "for": "1s"}),
        );
        let loses = |seed| results::verdict(&documents::run_seed(&kill, seed), "durable").number > 0;
        assert_eq!((0..5).any(loses), loses_writes, "{storage}");
    }
}

/// The traffic spike is an event that the coordinator ignores. It comes after the write, while the read is in progress.
#[test]
fn a_get_may_miss_a_put_that_began_later() {
    let experiment = documents::run(&json!({
        "duration": "2s",
        "system": {"algorithm": "dynamo", "nodes": 3, "params": {"coordination": "client"}},
        "network": {"latency": "1ms"},
        "workload": {"start": "2s"},
        "operations": [
            {"at": "1000ms", "client": "c1", "f": "add", "key": "k0", "value": 1, "node": "c1"},
            {"at": "1055ms", "client": "c2", "f": "add", "key": "k0", "value": 2, "node": "c2"}
        ],
        "faults": [
            {"at": "990ms", "kind": "latency", "nodes": ["c1"], "add": "50ms"},
            {"at": "1095ms", "kind": "traffic_spike"}
        ],
    }));
    results::assert_no_broken_promise(&experiment);
}
