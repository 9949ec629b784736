//! Scenario documents that test the epidemic algorithms under specific faults and settings.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn a_duplicated_rejection_takes_back_its_copies_only_once() {
    let experiment = documents::run(&json!({
        "duration": "20s",
        "system": {"algorithm": "epidemics", "nodes": 4, "params": {"connections": 1, "together": true}},
        "network": {"latency": "10ms"},
        "workload": {"start": "20s"},
        "operations": [{"at": "100ms", "client": "c1", "f": "write", "key": "k0", "value": 1}],
        "faults": [{"at": "0s", "kind": "duplicate", "nodes": ["n1", "n2", "n3", "n4"], "p": 1}],
    }));
    // A site sends at most one copy in each of the 40 cycles.
    assert!(results::metric(&experiment, "copies") <= 40.0);
}
