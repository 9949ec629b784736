//! Disk faults in `dynamo`, `crdt`, `anti_entropy` and `epidemics`.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn no_write_succeeds_on_a_full_or_hung_disk() {
    for algorithm in ["anti_entropy_lww", "epidemics", "crdt_register", "dynamo"] {
        for kind in ["disk_full", "disk_stalled"] {
            let experiment = documents::run(&documents::eventual_writes(
                algorithm,
                &json!({}),
                json!({"kind": kind, "for": "3s"}),
            ));
            assert_eq!(results::successes(&experiment, 4..6), 0, "{algorithm} {kind}");
            assert!(results::successes(&experiment, 8..10) > 20, "{algorithm} {kind}");
        }
    }
}
