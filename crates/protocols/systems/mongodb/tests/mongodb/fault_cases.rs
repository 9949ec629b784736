//! MongoDB replica sets and sharded clusters: drivers, restarts, disks and settings.

use std::ops::Range;

use netsplit_checker::{Event, Outcome};
use netsplit_lab::Experiment;
use serde_json::{Value, json};

use crate::kit::{self, Figure, SECOND};

/// When `mongodb-primary-killed` kills the primary (ns).
const KILLED: u64 = 7_689_000_000;

pub const FIGURES: &[Figure] = &[
    Figure {
        experiment: "MongoDB, primary killed",
        quantity: "time until writes succeed again",
        unit: "s",
        real: 10.8,
        measure: |seed| {
            let operations = kit::completed(&primary_killed(seed), KILLED + SECOND / 10..u64::MAX);
            let first = operations.iter().find(|operation| operation.is_ok());
            first.map_or(f64::INFINITY, |operation| (operation.ended - KILLED) as f64 / 1e9)
        },
    },
    Figure {
        experiment: "MongoDB, primary killed, client timeout 1 s",
        quantity: "client errors",
        unit: "",
        real: 21.5,
        measure: |seed| counts(&primary_killed(seed), 0..99).1 as f64,
    },
];

fn primary_killed(seed: u64) -> Experiment {
    kit::run_seed(&kit::document("mongodb-primary-killed"), seed)
}

/// Successes and errors among the operations that ended within these seconds.
fn counts(x: &Experiment, seconds: Range<u64>) -> (usize, usize) {
    let operations = kit::completed(x, seconds.start * SECOND..seconds.end * SECOND);
    let succeeded = operations.iter().filter(|operation| operation.is_ok()).count();
    (succeeded, operations.len() - succeeded)
}

fn replica_set(nodes: u32, params: &Value, faults: &Value) -> Value {
    let system = json!({"pattern": "replication", "algorithm": "mongodb", "nodes": nodes, "params": params});
    json!({"version": 1, "seed": 1, "duration": "45s", "system": system, "faults": faults})
}

fn assert_nothing_is_broken(x: &Experiment) {
    for verdict in x.report().verdicts {
        assert_ne!(verdict.verdict, "broken", "{verdict:?}");
    }
}

#[test]
fn a_failover_matches_the_real_product() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn a_patient_client_sees_no_error_in_a_failover() {
    let mut replicated = kit::document("mongodb-primary-killed");
    replicated["workload"]["timeout"] = json!("20s");
    let mut sharded = replicated.clone();
    sharded["system"] = json!({"pattern": "sharding", "algorithm": "mongodb_sharded"});
    for document in [replicated, sharded] {
        let x = kit::run(&document);
        let operations = kit::completed(&x, 0..u64::MAX);
        assert!(operations.iter().all(kit::Completed::is_ok));
        assert!(operations.iter().any(|operation| operation.ended - operation.began > 8 * SECOND));
        assert_eq!(kit::verdict(&x, "durable").verdict, "kept");
    }
}

#[test]
fn server_selection_gives_up_after_30_seconds() {
    let mut document = replica_set(3, &json!({}), &json!([{"at": "2s", "kind": "crash", "role": "server"}]));
    document["workload"] = json!({"timeout": "120s"});
    let failed = kit::completed(&kit::run(&document), 3 * SECOND..u64::MAX);
    assert_eq!(failed.len(), 3);
    for operation in failed {
        assert!(!operation.is_ok() && (operation.ended - operation.began) / SECOND == 30);
    }
}

#[test]
fn a_backlog_of_writes_is_never_acknowledged_without_being_applied() {
    let mut document = kit::document("mongodb-primary-killed");
    document["workload"] =
        json!({"clients": 1, "mode": "open", "rate": 60, "read_share": 0, "keys": 5000, "timeout": "20s"});
    assert_eq!(kit::verdict(&kit::run(&document), "durable").verdict, "kept");
}

#[test]
fn the_primary_never_answers_reads_meant_for_a_secondary() {
    let mut document = kit::document("mongodb-no-secondary");
    let x = kit::run(&document);
    assert!(matches!(counts(&x, 0..5), (10.., 0)));
    assert!(matches!(counts(&x, 6..60), (0, 10..)));

    document["system"]["params"]["read_preference"] = json!("nearest");
    assert!(matches!(counts(&kit::run(&document), 6..60), (100.., 0)));
}

#[test]
fn secondary_reads_move_to_the_remaining_secondary() {
    let mut document = kit::document("mongodb-no-secondary");
    document["system"]["overrides"] = json!({});
    assert!(matches!(counts(&kit::run(&document), 6..60), (100.., 0)));
}

#[test]
fn a_read_by_hand_follows_the_read_preference() {
    let mut document = kit::document("mongodb-no-secondary");
    document["workload"]["start"] = json!("60s");
    document["operations"] = json!([{"at": "10s", "client": "c1", "f": "read", "key": "k0"}]);
    let x = kit::run(&document);
    let outcomes = x.history().records().iter().filter_map(|record| match record.what {
        Event::Complete { outcome, .. } => Some(matches!(outcome, Outcome::Ok(_))),
        Event::Invoke(_) => None,
    });
    assert_eq!(outcomes.collect::<Vec<_>>(), [false]);
}

#[test]
fn restarting_a_router_loses_nothing() {
    let mut document = kit::document("mongos-restart");
    document["duration"] = json!("20s");
    for (seed, routers, host) in [(1, 2, false), (2, 1, false), (3, 2, true), (4, 1, true)] {
        document["system"]["params"] = json!({"routers": routers, "read_concern": "linearizable"});
        document["faults"][0]["host"] = json!(host);
        let x = kit::run_seed(&document, seed);
        for promise in ["durable", "linearizable"] {
            assert_eq!(kit::verdict(&x, promise).verdict, "kept", "{promise}, seed {seed}");
        }
        // Clients move to the other router, or wait for the only one. Neither fails fast.
        let errors = counts(&x, 0..20).1;
        assert!(errors <= if routers == 2 { 3 } else { 12 }, "{errors} errors, seed {seed}");
    }
}

#[test]
fn killing_mongod_loses_its_journal_buffer() {
    for (journaled, host) in [(false, false), (false, true), (true, false), (true, true)] {
        let params = json!({"write_concern": "1", "journaled": journaled, "journal": "500ms"});
        let fault = json!([{"at": "2.4s", "for": "1s", "kind": "crash", "node": "n1", "host": host}]);
        let mut document = replica_set(1, &params, &fault);
        document["workload"] = json!({"think": "10ms", "read_share": 0, "keys": 5000, "stop": "3s"});
        let verdict = kit::verdict(&kit::run(&document), "durable");
        assert_eq!(verdict.number == 0, journaled, "host {host}: {verdict:?}");
    }
}

#[test]
fn a_read_of_a_write_that_a_restart_loses_is_noticed() {
    let mut document = replica_set(3, &json!({"write_concern": "1"}), &json!([]));
    document["workload"] = json!({"think": "20ms", "keys": 1});
    document["faults"] = json!([
        {"at": "2s", "for": "20s", "kind": "partition", "groups": [["n1", "c1", "c2", "c3"], ["n2", "n3"]]},
        {"at": "3s", "for": "20s", "kind": "crash", "node": "n1", "host": true},
    ]);
    assert!(kit::run(&document).breaches().iter().any(|breach| breach.invariant == "reads_stay"));
}

#[test]
fn a_primary_with_a_full_disk_aborts_and_is_replaced() {
    let fault = json!([{"at": "3s", "for": "25s", "kind": "disk_full", "node": "n1"}]);
    let x = kit::run(&replica_set(3, &json!({}), &fault));
    assert_eq!(counts(&x, 4..10).0, 0);
    assert!(matches!(counts(&x, 20..28), (100.., 0)));
    assert_eq!(kit::verdict(&x, "durable").verdict, "kept");
    assert!(x.report().metrics.own["behind"] < 5.0, "n1 has caught up");
}

#[test]
fn majority_writes_need_a_majority_of_working_disks() {
    for (hung, succeeds) in [(json!(["n1"]), true), (json!(["n1", "n2"]), false)] {
        let fault = json!([{"at": "3s", "for": "20s", "kind": "disk_stalled", "nodes": hung}]);
        let mut document = replica_set(3, &json!({}), &fault);
        document["workload"] = json!({"read_share": 0});
        let x = kit::run(&document);
        assert_eq!(counts(&x, 4..23).0 > 0, succeeds);
        assert!(matches!(counts(&x, 25..45), (100.., 0)));
    }
}

#[test]
fn an_operator_brings_back_a_set_that_cannot_recover() {
    let wiped = replica_set(3, &json!({}), &json!([{"at": "3s", "kind": "disk_lost", "role": "server"}]));
    let mut wiped_shard = wiped.clone();
    wiped_shard["system"] = json!({"pattern": "sharding", "algorithm": "mongodb_sharded"});
    wiped_shard["faults"] = json!([{"at": "3s", "kind": "disk_lost", "nodes": ["n1", "n2", "n3"]}]);
    let outage = json!([{"at": "1s", "for": "12s", "kind": "crash", "node": "n3"}]);
    let mut stale = replica_set(3, &json!({"oplog": 10, "write_concern": "3"}), &outage);
    stale["workload"] = json!({"mode": "open", "rate": 20});
    for (mut document, action) in [(wiped, "initiate"), (wiped_shard, "initiate"), (stale, "resync")] {
        document["duration"] = json!("50s");
        let mut x = kit::open(&kit::read(&document));
        kit::advance(&mut x, 20 * SECOND);
        let remedy = x.remedy().expect("a remedy");
        assert_eq!(remedy.action, action);
        x.act(remedy.to_action()).expect("the action is accepted");
        kit::advance(&mut x, u64::MAX);
        assert!(matches!(counts(&x, 42..50), (50.., 0)), "{action}");
        assert_eq!(x.remedy(), None);
        assert_nothing_is_broken(&x);
    }
}

#[test]
fn conflicting_settings_get_a_warning_and_still_run() {
    for (nodes, params, words) in [
        (3, json!({"member": "arbiter"}), "No member can become primary"),
        (3, json!({"priority": 0}), "No member can become primary"),
        (2, json!({"write_concern": "3"}), "asks for 3 members"),
        (1, json!({"read_preference": "secondary"}), "only one member holds data"),
    ] {
        let x = kit::run(&replica_set(nodes, &params, &json!([])));
        let warnings = x.setting_warnings();
        assert!(warnings.len() == 1 && warnings[0].contains(words), "{warnings:?}");
        assert!(counts(&x, 0..45).1 > 10, "{params}");
        assert_nothing_is_broken(&x);
    }
    assert!(kit::open(&kit::read(&kit::document("mongodb-no-secondary"))).setting_warnings().is_empty());
}
