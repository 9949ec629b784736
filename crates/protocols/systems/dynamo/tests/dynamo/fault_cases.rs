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
