//! Scenario documents that test consistent hashing under specific faults and settings.

use netsplit_checker::Outcome;
use netsplit_lab::present::frame::inspect_node;
use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn a_ring_node_does_not_return_a_write_that_a_power_failure_can_undo() {
    let faults = json!([
        {"at": "1s", "for": "3s", "kind": "disk_stalled", "node": "n1"},
        {"at": "3s", "for": "1s", "kind": "crash", "node": "n1", "host": true},
    ]);
    let operations = json!([
        {"at": "1500ms", "client": "c1", "f": "write", "key": "k0", "value": 7},
        {"at": "2s", "client": "c2", "f": "read", "key": "k0"},
        {"at": "8s", "client": "c2", "f": "read", "key": "k0"},
    ]);
    let reads = results::outcomes_of(
        &documents::run(&documents::scripted_sharding("consistent_hashing", 1, &faults, &operations)),
        "c2",
    );
    assert!(matches!(reads[..], [Outcome::Fail(_), Outcome::Ok(None)]), "{reads:?}");
}

#[test]
fn a_full_disk_fails_a_write_at_once_even_if_it_was_forwarded() {
    let faults = json!([{"at": "1s", "kind": "disk_full", "role": "server"}]);
    let write = |node| json!({"at": "2s", "client": "c1", "f": "write", "key": "k0", "node": node});
    let document =
        documents::scripted_sharding("consistent_hashing", 2, &faults, &json!([write("n1"), write("n2")]));
    let writes = results::outcomes_of(&documents::run(&document), "c1");
    assert!(matches!(writes[..], [Outcome::Fail(_), Outcome::Fail(_)]), "{writes:?}");
}

#[test]
fn a_lost_disk_takes_the_preloaded_keys_with_it_but_a_power_cut_does_not() {
    let keys_after = |fault| {
        let document = documents::scripted_sharding("consistent_hashing", 1, &json!([fault]), &json!([]));
        inspect_node(&documents::run(&document), 0).caption
    };
    assert_eq!(keys_after(json!({"at": "1s", "kind": "disk_lost", "node": "n1"})), "0 keys");
    assert_ne!(
        keys_after(json!({"at": "0s", "for": "1s", "kind": "crash", "node": "n1", "host": true})),
        "0 keys"
    );
}
