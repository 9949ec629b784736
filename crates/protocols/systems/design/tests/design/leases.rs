//! A cache's leases, when the origin is slow or fails, and together with markers.

use netsplit_lab::Experiment;
use netsplit_testkit::documents::run;
use serde_json::{Value, json};

use super::{design, totals};

/// Runs readers of one key that the cache does not have.
fn cold_key(duration: &str, fetch_time: &str, faults: Value) -> Experiment {
    let steps = json!([{"do": "look_aside", "to": "cache"}, {"do": "call", "to": "origin", "when": "miss", "timeout": "20s"}]);
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 5, "keys": 1, "write_share": 0, "timeout": "20s"}, "calls": "app"},
        {"name": "app", "system": "service", "params": {"workers": 100}, "steps": steps},
        {"name": "cache", "system": "cache", "params": {"warm": false, "leases": true}},
        {"name": "origin", "system": "service", "nodes": 1, "params": {"work": fetch_time}}]);
    run(&design(duration, systems, faults))
}

#[test]
fn a_cold_key_is_fetched_once_per_lease_however_slow_the_origin_is() {
    for (duration, fetch_time, fetches) in [("5s", "3s", 1), ("15s", "12s", 2)] {
        let experiment = cold_key(duration, fetch_time, json!([]));
        assert_eq!(totals(&experiment, "origin").calls, fetches);
        let users = totals(&experiment, "users");
        assert!(users.failed == 0 && users.succeeded + 3 > users.calls, "{users:?}");
    }
}

#[test]
fn a_failed_fetch_releases_its_lease() {
    let experiment =
        cold_key("4s", "1s", json!([{"at": "900ms", "for": "1ms", "kind": "crash", "node": "origin"}]));
    assert_eq!(totals(&experiment, "origin").calls, 2);
    assert!(totals(&experiment, "users").succeeded > 10);
}

#[test]
fn markers_work_in_a_cache_with_leases() {
    let marked_reads = |leases: bool| {
        let steps = json!([
            {"do": "mark", "to": "cache", "when": "write"},
            {"do": "check_marker", "to": "cache", "when": "read"},
            {"do": "call", "to": "primary", "when": "marked"}]);
        let systems = json!([
            {"name": "users", "system": "users", "params": {"keys": 20, "write_share": 0.3}, "calls": "app"},
            {"name": "app", "system": "service", "steps": steps},
            {"name": "cache", "system": "cache", "params": {"warm": false, "leases": leases}},
            {"name": "primary", "system": "service"}]);
        totals(&run(&design("1s", systems, json!([]))), "primary").calls
    };
    assert!(marked_reads(false) > 10);
    assert_eq!(marked_reads(true), marked_reads(false));
}
