//! Cases for `cache_servers` and `consistent_hashing`.

use netsplit_checker::Outcome;
use serde_json::{Value, json};

use crate::kit;

/// A system whose clients send only these operations.
fn scripted(algorithm: &str, nodes: u32, faults: &Value, operations: &Value) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": "10s", "faults": faults, "operations": operations,
        "system": {"pattern": "sharding", "algorithm": algorithm, "nodes": nodes},
        "network": {"latency": "10ms"},
        "workload": {"clients": 2, "start": "1h", "timeout": "5s"},
    })
}

fn outcomes(document: &Value, client: &str) -> Vec<Outcome> {
    let operations = kit::completed(&kit::run(document), 0..u64::MAX);
    operations.into_iter().filter(|it| it.client == client).map(|it| it.outcome).collect()
}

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
    let reads = outcomes(&scripted("consistent_hashing", 1, &faults, &operations), "c2");
    assert!(matches!(reads[..], [Outcome::Fail(_), Outcome::Ok(None)]), "{reads:?}");
}

#[test]
fn a_full_disk_fails_a_write_at_once_even_if_it_was_forwarded() {
    let faults = json!([{"at": "1s", "kind": "disk_full", "role": "server"}]);
    let write = |node| json!({"at": "2s", "client": "c1", "f": "write", "key": "k0", "node": node});
    let document = scripted("consistent_hashing", 2, &faults, &json!([write("n1"), write("n2")]));
    let writes = outcomes(&document, "c1");
    assert!(matches!(writes[..], [Outcome::Fail(_), Outcome::Fail(_)]), "{writes:?}");
}

#[test]
fn a_restarted_cache_client_does_not_take_an_old_reply_for_its_own() {
    // The database answers the first write late. It refuses the second, but that answer is even later.
    let faults = json!([
        {"at": "500ms", "for": "2515ms", "kind": "disk_stalled", "node": "d1"},
        {"at": "1500ms", "for": "500ms", "kind": "crash", "node": "c1"},
        {"at": "2s", "kind": "disk_full", "node": "d1"},
    ]);
    let write = |at, value| json!({"at": at, "client": "c1", "f": "write", "key": "k0", "value": value});
    let document = scripted("cache_servers", 1, &faults, &json!([write("1s", 1), write("3020ms", 2)]));
    let writes = outcomes(&document, "c1");
    assert!(matches!(writes[..], [Outcome::Unknown(_), Outcome::Fail(_)]), "{writes:?}");
}

#[test]
fn a_restarted_cache_client_still_invalidates_a_server_that_was_down_at_its_start() {
    let faults = json!([
        {"at": "1s", "for": "2s", "kind": "crash", "node": "n1"},
        {"at": "1s", "for": "1s", "kind": "crash", "node": "c1"},
    ]);
    let operations = json!([
        {"at": "4s", "client": "c2", "f": "read", "key": "k0"},
        {"at": "5s", "client": "c1", "f": "write", "key": "k0", "value": 7},
        {"at": "6s", "client": "c2", "f": "read", "key": "k0"},
    ]);
    let reads = outcomes(&scripted("cache_servers", 1, &faults, &operations), "c2");
    assert!(matches!(reads[..], [Outcome::Ok(None), Outcome::Ok(Some(_))]), "{reads:?}");
}
