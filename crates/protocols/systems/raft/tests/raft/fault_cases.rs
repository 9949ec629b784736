//! Scenario documents that test Raft under specific faults and settings.

use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn raft_promises_liveness_only_with_randomized_timeouts() {
    let is_promised = |max: &str| {
        let x = documents::open(&documents::leader_election("raft", &json!({"election_max": max})));
        results::verdict(&x, "live").promised
    };
    assert!(is_promised("151ms") && !is_promised("150ms"));
}

#[test]
fn a_restarted_raft_server_refuses_pre_votes_only_to_protect_a_lease() {
    for (reads, can_elect_early) in [("log", true), ("lease", false)] {
        let params = json!({"pre_vote": true, "reads": reads, "election_min": "5s", "election_max": "6s"});
        let mut document = documents::leader_election("raft", &params);
        document["system"]["nodes"] = json!(3);
        document["system"]["overrides"] = json!({"n1": {"election_min": "150ms", "election_max": "300ms"}});
        document["faults"] = json!([{"at": "3s", "for": "1s", "kind": "crash", "role": "server"}]);
        let x = documents::run(&document);
        assert_eq!(results::successes(&x, 5..8) > 0, can_elect_early, "{reads}");
        assert!(results::successes(&x, 12..25) > 0);
    }
}
