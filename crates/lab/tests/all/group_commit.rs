//! Systems whose products have group commit are not limited to one write for each disk sync.

use netsplit_testkit::documents::run;
use netsplit_testkit::results::{assert_no_broken_promise, successes};
use serde_json::json;

#[test]
fn concurrent_writes_share_a_sync() {
    for algorithm in ["single_leader", "multi_leader", "zookeeper", "etcd", "mongodb", "dynamodb", "spanner"]
    {
        // The disks manage 100 syncs a second.
        let experiment = run(&json!({
            "version": 1,
            "duration": "5s",
            "network": {"latency": "1ms"},
            "system": {"algorithm": algorithm, "params": {"sync": "10ms"}},
            "workload": {"start": "3s", "mode": "open", "rate": 500, "read_share": 0, "keys": 1000},
        }));
        assert_no_broken_promise(&experiment);
        let writes = successes(&experiment, 4..5);
        assert!(writes > 400, "{algorithm}: {writes}");
    }
}
