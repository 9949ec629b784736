//! MongoDB replica sets and sharded clusters: drivers, restarts, disks and settings.

use netsplit_checker::{Event, Outcome};
use netsplit_lab::Grade;
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{Figure, documents, results};
use serde_json::{Value, json};

use crate::mongodb::figures::FIGURES;

fn replica_set(nodes: u32, params: &Value, faults: &Value) -> Value {
    let system = json!({"pattern": "replication", "algorithm": "mongodb", "nodes": nodes, "params": params});
    json!({"version": 1, "seed": 1, "duration": "45s", "system": system, "faults": faults})
}

#[test]
fn a_failover_matches_the_real_product() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

#[test]
fn a_client_with_a_long_timeout_sees_no_error_in_a_failover() {
    let mut replicated = documents::load("mongodb", "mongodb-primary-killed");
    replicated["workload"]["timeout"] = json!("20s");
    let mut sharded = replicated.clone();
    sharded["system"] = json!({"pattern": "sharding", "algorithm": "mongodb_sharded"});
    for document in [replicated, sharded] {
        let experiment = documents::run(&document);
        let operations = results::completed(&experiment, 0..u64::MAX);
        assert!(operations.iter().all(Completed::is_ok));
        assert!(operations.iter().any(|operation| operation.ended - operation.began > 8 * SECOND));
        assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::Kept);
    }
}

#[test]
fn server_selection_gives_up_after_30_seconds() {
    let mut document = replica_set(3, &json!({}), &json!([{"at": "2s", "kind": "crash", "role": "server"}]));
    document["workload"] = json!({"timeout": "120s"});
    let failed = results::completed(&documents::run(&document), 3 * SECOND..u64::MAX);
    assert_eq!(failed.len(), 3);
    for operation in failed {
        assert!(!operation.is_ok() && (operation.ended - operation.began) / SECOND == 30);
    }
}

#[test]
fn a_backlog_of_writes_is_never_acknowledged_without_being_applied() {
    let mut document = documents::load("mongodb", "mongodb-primary-killed");
    document["workload"] =
        json!({"clients": 1, "mode": "open", "rate": 60, "read_share": 0, "keys": 5000, "timeout": "20s"});
    assert_eq!(results::verdict(&documents::run(&document), "durable").verdict, Grade::Kept);
}

#[test]
fn the_primary_never_answers_reads_meant_for_a_secondary() {
    let mut document = documents::load("mongodb", "mongodb-no-secondary");
    let experiment = documents::run(&document);
    assert!(matches!(results::successes_and_failures(&experiment, 0..5), (10.., 0)));
    assert!(matches!(results::successes_and_failures(&experiment, 6..60), (0, 10..)));

    document["system"]["params"]["read_preference"] = json!("nearest");
    assert!(matches!(results::successes_and_failures(&documents::run(&document), 6..60), (100.., 0)));
}

#[test]
fn secondary_reads_move_to_the_remaining_secondary() {
    let mut document = documents::load("mongodb", "mongodb-no-secondary");
    document["system"]["overrides"] = json!({});
    assert!(matches!(results::successes_and_failures(&documents::run(&document), 6..60), (100.., 0)));
}

#[test]
fn a_read_by_hand_follows_the_read_preference() {
    let mut document = documents::load("mongodb", "mongodb-no-secondary");
    document["workload"]["start"] = json!("60s");
    document["operations"] = json!([{"at": "10s", "client": "c1", "f": "read", "key": "k0"}]);
    let experiment = documents::run(&document);
    let outcomes = experiment.instance().history().records().iter().filter_map(|record| match record.entry {
        Event::Complete { outcome, .. } => Some(matches!(outcome, Outcome::Ok(_))),
        Event::Invoke(_) => None,
    });
    assert_eq!(outcomes.collect::<Vec<_>>(), [false]);
}

#[test]
fn restarting_a_router_loses_nothing() {
    let mut document = documents::load("mongodb", "mongos-restart");
    document["duration"] = json!("20s");
    for (seed, routers, host) in [(1, 2, false), (2, 1, false), (3, 2, true), (4, 1, true)] {
        document["system"]["params"] = json!({"routers": routers, "read_concern": "linearizable"});
        document["faults"][0]["host"] = json!(host);
        let experiment = documents::run_seed(&document, seed);
        for promise in ["durable", "linearizable"] {
            assert_eq!(results::verdict(&experiment, promise).verdict, Grade::Kept, "{promise}, seed {seed}");
        }
        // Clients move to the other router, or wait for the only one. Neither fails fast.
        let errors = results::successes_and_failures(&experiment, 0..20).1;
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
        let verdict = results::verdict(&documents::run(&document), "durable");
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
    assert!(
        documents::run(&document)
            .checks()
            .invariant_violations()
            .iter()
            .any(|violation| violation.invariant == "reads_stay")
    );
}

#[test]
fn a_primary_with_a_full_disk_aborts_and_is_replaced() {
    let fault = json!([{"at": "3s", "for": "25s", "kind": "disk_full", "node": "n1"}]);
    let experiment = documents::run(&replica_set(3, &json!({}), &fault));
    assert_eq!(results::successes_and_failures(&experiment, 4..10).0, 0);
    assert!(matches!(results::successes_and_failures(&experiment, 20..28), (100.., 0)));
    assert_eq!(results::verdict(&experiment, "durable").verdict, Grade::Kept);
    assert!(experiment.report().metrics.system_series["behind"] < 5.0, "n1 has caught up");
}

#[test]
fn majority_writes_need_a_majority_of_working_disks() {
    for (hung, succeeds) in [(json!(["n1"]), true), (json!(["n1", "n2"]), false)] {
        let fault = json!([{"at": "3s", "for": "20s", "kind": "disk_stalled", "nodes": hung}]);
        let mut document = replica_set(3, &json!({}), &fault);
        document["workload"] = json!({"read_share": 0});
        let experiment = documents::run(&document);
        assert_eq!(results::successes_and_failures(&experiment, 4..23).0 > 0, succeeds);
        assert!(matches!(results::successes_and_failures(&experiment, 25..45), (100.., 0)));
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
        let mut experiment = documents::open(&document);
        documents::advance(&mut experiment, 20 * SECOND);
        let remedy = experiment.checks().remedy().expect("a remedy");
        assert_eq!(remedy.action, action);
        experiment.edit().inject_action(remedy.to_action()).expect("the action is accepted");
        documents::advance(&mut experiment, u64::MAX);
        assert!(matches!(results::successes_and_failures(&experiment, 42..50), (50.., 0)), "{action}");
        assert_eq!(experiment.checks().remedy(), None);
        results::assert_no_broken_promise(&experiment);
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
        let experiment = documents::run(&replica_set(nodes, &params, &json!([])));
        let warnings = experiment.diagnostics().setting_warnings();
        assert!(warnings.len() == 1 && warnings[0].contains(words), "{warnings:?}");
        assert!(results::successes_and_failures(&experiment, 0..45).1 > 10, "{params}");
        results::assert_no_broken_promise(&experiment);
    }
    assert!(
        documents::open(&documents::load("mongodb", "mongodb-no-secondary"))
            .diagnostics()
            .setting_warnings()
            .is_empty()
    );
}

/// One client that only reads, with a round trip of 20 ms to every member.
fn reads_with(preference: &str, faults: &Value) -> Value {
    let mut document = replica_set(3, &json!({"readPreference": preference}), faults);
    document["workload"] = json!({"clients": 1, "read_share": 1, "think": "100ms"});
    document["network"] = json!({"latency": "10ms"});
    document
}

#[test]
fn reads_fall_back_while_no_preferred_member_is_available() {
    for (preference, nodes) in
        [("primaryPreferred", json!(["n1"])), ("secondaryPreferred", json!(["n2", "n3"]))]
    {
        // A client needs one timeout to notice each silent member.
        for (kind, from) in [("crash", 1), ("pause", 4), ("partition", 4)] {
            let document = reads_with(preference, &json!([{"at": "1s", "kind": kind, "nodes": nodes}]));
            let counts =
                results::successes_and_failures(&documents::run_until(&document, 9 * SECOND), from..9);
            assert!(matches!(counts, (35.., 0)), "{preference}, {kind}: {counts:?}");
        }
    }
}

#[test]
fn reads_return_to_the_preferred_members() {
    for (preference, nodes, uses_primary) in
        [("primaryPreferred", json!(["n1"]), true), ("secondaryPreferred", json!(["n2", "n3"]), false)]
    {
        // The delay shows which reads went to the primary.
        let faults = json!([
            {"at": "0s", "kind": "latency", "link": "c1>n1", "add": "200ms"},
            {"at": "3s", "for": "3s", "kind": "pause", "nodes": nodes}]);
        let experiment = documents::run_until(&reads_with(preference, &faults), 10 * SECOND);
        for period in [SECOND..2 * SECOND, 8 * SECOND..10 * SECOND] {
            let reads = results::completed(&experiment, period);
            assert!(!reads.is_empty());
            assert!(
                reads.iter().all(|read| (read.ended - read.began > SECOND / 5) == uses_primary),
                "{preference}"
            );
        }
    }
}

#[test]
fn a_primary_steps_down_for_a_minute_whatever_the_election_timeout() {
    let mut document = replica_set(3, &json!({"election": "1s", "heartbeat": "200ms"}), &json!([]));
    document["duration"] = json!("70s");
    document["system"]["overrides"] = json!({"n1": {"priority": 2}});
    document["workload"] = json!({"start": "70s"});
    document["actions"] = json!([{"at": "2s", "kind": "step_down"}]);
    let term_at = |seconds| results::counter(&documents::run_until(&document, seconds * SECOND), "term");
    assert_eq!((term_at(60), term_at(70)), (2, 3));
}
