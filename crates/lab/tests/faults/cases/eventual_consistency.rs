//! Disk faults in `dynamo`, `crdt`, `anti_entropy` and `epidemics`.

use serde_json::{Value, json};

use crate::kit::{self, SECOND};

/// Three nodes under a load without reads, and one fault that hits all of them at 3 s.
fn document(algorithm: &str, params: &Value, mut fault: Value) -> Value {
    (fault["at"], fault["nodes"]) = (json!("3s"), json!(["n1", "n2", "n3"]));
    json!({
        "version": 1, "seed": 1, "duration": "10s",
        "system": {"pattern": "eventual_consistency", "algorithm": algorithm, "nodes": 3, "params": params},
        "network": {"latency": "1ms"},
        "workload": {"clients": 2, "mode": "open", "rate": 20, "keys": 1_000, "read_share": 0, "timeout": "1s"},
        "faults": [fault],
    })
}

#[test]
fn no_write_succeeds_on_a_full_or_hung_disk() {
    for algorithm in ["anti_entropy_lww", "epidemics", "crdt_register", "dynamo"] {
        for kind in ["disk_full", "disk_stalled"] {
            let x = kit::run(&document(algorithm, &json!({}), json!({"kind": kind, "for": "3s"})));
            let successes = |from_s: u64, to_s: u64| {
                kit::completed(&x, from_s * SECOND..to_s * SECOND)
                    .iter()
                    .filter(|write| write.is_ok())
                    .count()
            };
            assert_eq!(successes(4, 6), 0, "{algorithm} {kind}");
            assert!(successes(8, 10) > 20, "{algorithm} {kind}");
        }
    }
}

#[test]
fn dynamos_buffer_dies_with_its_process() {
    for (storage, loses_writes) in [("buffered", true), ("durable", false)] {
        let kill = document("dynamo", &json!({"storage": storage}), json!({"kind": "crash", "for": "1s"}));
        let loses = |seed| kit::verdict(&kit::run_seed(&kill, seed), "durable").number > 0;
        assert_eq!((0..5).any(loses), loses_writes, "{storage}");
    }
}
