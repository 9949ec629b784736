//! Scenario documents that test quorum registers under specific faults and settings.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn quorum_servers_that_cannot_keep_up_get_a_warning() {
    for (service, warnings) in [("5ms", 0), ("50ms", 1)] {
        let mut document = documents::replicated_writes("quorum_registers", &json!([]));
        document["system"]["params"] = json!({"service": service});
        let x = documents::run(&document);
        assert_eq!(x.diagnostics().setting_warnings().len(), warnings);
        assert_eq!(results::successes(&x, 15..20) == 0, warnings == 1);
    }
}
