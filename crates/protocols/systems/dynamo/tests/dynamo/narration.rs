//! Checks what the caption says about a slow node.

use netsplit_lab::present::narration::caption;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::run_until;
use serde_json::json;

#[test]
fn the_caption_says_which_requests_a_slow_node_delays() {
    for (params, factor, words) in [
        (json!({}), 100, "the requests that it coordinates"),
        (json!({}), 1000, "the requests that it coordinates"),
        (json!({"write": 3}), 100, "some quorums have to wait for it"),
        (json!({"coordination": "client"}), 100, "wait only for the fastest"),
    ] {
        let document = json!({
            "duration": "6s",
            "system": {"algorithm": "dynamo", "params": params},
            "workload": {"clients": 1, "keys": 6},
            "faults": [{"at": "1s", "kind": "slow", "node": "n1", "factor": factor}],
        });
        let text = caption(&run_until(&document, 5 * SECOND)).statement.text;
        assert!(text.starts_with("n1 is slow") && text.contains(words), "{factor}: {text}");
    }
}
