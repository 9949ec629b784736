//! Scenario documents that test chain replication under specific faults and settings.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn a_chain_is_repaired_after_its_master_lost_its_disk() {
    let faults = json!([
        {"at": "1s", "for": "1s", "kind": "crash", "node": "n2"},
        {"at": "3s", "for": "1s", "kind": "crash", "node": "n2"},
        {"at": "5s", "for": "1s", "kind": "crash", "node": "n2"},
        {"at": "8s", "kind": "disk_lost", "node": "m1"},
        {"at": "12s", "kind": "crash", "node": "n3"},
    ]);
    assert!(
        results::successes(&documents::run(&documents::replicated_writes("chain", &faults)), 15..20) > 60
    );
}
