//! Scenario documents that test the cache servers under specific faults and settings.

use netsplit_checker::Outcome;
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn a_restarted_cache_client_does_not_take_an_old_reply_for_its_own() {
    // The database answers the first write late. It refuses the second, but that answer is even later.
    let faults = json!([
        {"at": "500ms", "for": "2515ms", "kind": "disk_stalled", "node": "d1"},
        {"at": "1500ms", "for": "500ms", "kind": "crash", "node": "c1"},
        {"at": "2s", "kind": "disk_full", "node": "d1"},
    ]);
    let write = |at, value| json!({"at": at, "client": "c1", "f": "write", "key": "k0", "value": value});
    let document = documents::scripted_sharding(
        "cache_servers",
        1,
        &faults,
        &json!([write("1s", 1), write("3020ms", 2)]),
    );
    let writes = results::outcomes_of(&documents::run(&document), "c1");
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
    let reads = results::outcomes_of(
        &documents::run(&documents::scripted_sharding("cache_servers", 1, &faults, &operations)),
        "c2",
    );
    assert!(matches!(reads[..], [Outcome::Ok(None), Outcome::Ok(Some(_))]), "{reads:?}");
}

#[test]
fn a_key_that_moves_back_and_forth_counts_once() {
    let params = json!({"auto_eject_hosts": true, "server_retry_timeout": 1000, "server_failure_limit": 1});
    let document = json!({
        "duration": "8s", "system": {"algorithm": "cache_servers", "nodes": 3, "params": params},
        "workload": {"mode": "open", "rate": 40, "clients": 1, "keys": 300},
        "faults": [{"at": "1s", "kind": "crash", "node": "n1"}],
    });
    let (early, late) = (documents::run_until(&document, 1_900_000_000), documents::run(&document));
    let log = late.event_log().entries(0, usize::MAX);
    assert!(log.iter().filter(|entry| entry.sentence.contains("ejects n1 after one failure")).count() > 3);
    let share = results::metric(&late, "moved_share");
    assert!((0.2..0.5).contains(&share), "{share}");
    assert!((share - results::metric(&early, "moved_share")).abs() < 1e-9, "{share}");
}

#[test]
fn a_stand_in_serves_its_old_copy_after_a_second_ejection() {
    let params = json!({"eject": true, "retry_timeout": "2s", "silence": "100ms"});
    let crash = |at| json!({"at": at, "for": "1s", "kind": "crash", "node": "n1"});
    let document = json!({
        "duration": "9s", "system": {"algorithm": "cache_servers", "nodes": 2, "params": params},
        "workload": {"mode": "open", "rate": 40, "clients": 1, "keys": 8, "read_share": 0.8},
        "faults": [crash("1s"), crash("7s")],
    });
    let text = explain(&documents::validate(&document), &Question::Worst).expect("a stale read").to_string();
    assert!(
        text.contains("n2 stands in for the ejected n1") && text.contains("auto_eject_hosts on → off"),
        "{text}"
    );
}
