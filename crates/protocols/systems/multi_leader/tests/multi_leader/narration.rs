//! Checks that the caption names a client that is bound to one site.

use netsplit_lab::present::narration::caption;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::run_until;
use serde_json::json;

#[test]
fn a_client_stays_with_its_failed_site() {
    let document = json!({
        "duration": "2s",
        "system": {"algorithm": "multi_leader", "nodes": 3},
        "workload": {"clients": 2, "keys": 100, "read_share": 1},
        "faults": [{"at": "500ms", "kind": "crash", "node": "n2"}],
    });
    let statement = caption(&run_until(&document, SECOND)).statement;
    assert_eq!(statement.text, "c2 uses only the site n2, which does not answer.");
}
