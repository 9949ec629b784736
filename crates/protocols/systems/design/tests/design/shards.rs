//! A service that divides its keys among several databases.

use netsplit_lab::Experiment;
use netsplit_system_design::Finding;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::{design, run_of, totals};

/// Runs a cold cache in front of two shards, with ten equally popular keys. Writes invalidate the cache only for
/// the keys of the shards in `invalidated`.
fn run(write_share: f64, invalidated: &[u32], faults: Value) -> Experiment {
    let mut steps = vec![json!({"do": "look_aside", "to": "cache", "when": "read"})];
    for shard in [1, 2] {
        let step = |verb: &str, to: &str, when: &str| json!({"do": verb, "to": to, "when": when, "shard": shard, "shards": 2});
        let db = format!("db{shard}");
        steps.extend([step("read", &db, "miss"), step("write", &db, "write")]);
        steps.extend(invalidated.contains(&shard).then(|| step("invalidate", "cache", "write")));
    }
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": write_share, "keys": 10, "skew": 0}, "calls": "web"},
        {"name": "web", "system": "service", "steps": steps},
        {"name": "cache", "system": "cache", "params": {"ttl": "0s", "warm": false, "leases": true}},
        {"name": "db1", "system": "mysql", "nodes": 1},
        {"name": "db2", "system": "mysql", "nodes": 1},
    ]);
    documents::run(&design("20s", systems, faults))
}

#[test]
fn each_key_is_read_from_one_shard_which_fills_the_cache() {
    let experiment = run(0.0, &[], json!([]));
    assert_eq!(["db1", "db2"].map(|db| totals(&experiment, db).calls), [5, 5]);
}

#[test]
fn a_dead_shard_fails_only_its_own_keys() {
    let experiment = run(1.0, &[1, 2], json!([{"at": "0s", "kind": "crash", "node": "db2"}]));
    let [users, db1, db2] = ["users", "db1", "db2"].map(|part| totals(&experiment, part));
    assert!(db1.succeeded > 150 && db2.failed > 150, "{db1:?}, {db2:?}");
    assert_eq!((db1.failed, db2.succeeded), (0, 0));
    // One request can be between its database and its user when the run ends.
    assert!(users.succeeded.abs_diff(db1.succeeded) <= 1 && users.failed.abs_diff(db2.failed) <= 1);
}

#[test]
fn a_cached_value_is_compared_with_its_own_shard() {
    let is_stale = |invalidated: &[u32]| {
        run_of(&run(0.1, invalidated, json!([]))).findings(Finding::StaleRead).count() > 0
    };
    assert_eq!([is_stale(&[1, 2]), is_stale(&[1]), is_stale(&[2])], [false, true, true]);
}
