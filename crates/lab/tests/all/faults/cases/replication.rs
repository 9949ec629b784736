//! Disk faults in `chain`, `multi_leader`, `quorum_registers` and `two_phase_commit`.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn no_write_succeeds_while_every_disk_is_full_or_hung() {
    for algorithm in ["chain", "multi_leader", "quorum_registers", "two_phase_commit"] {
        for kind in ["disk_full", "disk_stalled"] {
            let experiment = documents::run(&documents::replicated_writes(
                algorithm,
                &json!([{"at": "3s", "for": "5s", "kind": kind, "role": "server"}]),
            ));
            assert_eq!(results::successes(&experiment, 4..8), 0, "{algorithm}, {kind}");
            assert!(results::successes(&experiment, 15..20) > 60, "{algorithm}, {kind}");
        }
    }
}
