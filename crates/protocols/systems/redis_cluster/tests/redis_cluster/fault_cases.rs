//! Scenario documents that test Redis Cluster under specific faults and settings.

use netsplit_lab::Experiment;
use netsplit_parts::keyhash::redis_slot;
use netsplit_sim::time::SECOND;
use netsplit_testkit::{Figure, documents, results};
use serde_json::{Value, json};

use crate::redis_cluster::figures::{FIGURES, add_operation, keys_of_n1, quiet_cluster, share_lost};

/// Whether nine in ten operations succeed.
fn is_serving_after(experiment: &Experiment, second: u64) -> bool {
    let operations = results::completed(experiment, second * SECOND..u64::MAX);
    operations.iter().filter(|operation| operation.is_ok()).count() * 10 > operations.len() * 9
}

/// Runs a scenario and applies its suggested remedy at time `at`.
fn run_with_remedy(document: &Value, at: u64, action: &str, node: &str) -> Experiment {
    let mut experiment = documents::open(document);
    documents::advance(&mut experiment, at * SECOND);
    let remedy = experiment.checks().remedy().expect("a remedy");
    assert_eq!((remedy.action.as_str(), remedy.node.as_deref()), (action, Some(node)));
    experiment.edit().inject_action(remedy.to_action()).expect("accepted");
    documents::advance(&mut experiment, u64::MAX);
    assert_eq!(experiment.checks().remedy(), None);
    experiment
}

#[test]
fn figures_match_the_real_product() {
    FIGURES.iter().for_each(Figure::assert_within_a_quarter);
}

/// Almost every request is for a slot that its client has not used before.
#[test]
fn errors_end_soon_after_a_failover_however_many_keys_there_are() {
    let system = json!({"algorithm": "redis_cluster", "params": {"timeout": "2s"}});
    let alone = json!({"system": system, "workload": {"mode": "open", "rate": 60, "keys": 100_000}});
    let in_design = json!({"systems": [
        {"name": "users", "system": "users", "params": {"rate": 60, "keys": 100_000, "skew": 0}, "calls": "web"},
        {"name": "web", "system": "service", "nodes": 2, "steps": [{"do": "read", "to": "db"}]},
        {"name": "db", "system": "redis", "params": {"timeout": "2s"}},
    ]});
    for (mut document, node) in [(alone, "n1"), (in_design, "db.n1")] {
        for (kind, host) in [("crash", Some(false)), ("crash", Some(true)), ("pause", None)] {
            document["duration"] = json!("14s");
            document["faults"] = json!([{"at": "1s", "kind": kind, "node": node}]);
            if let Some(host) = host {
                document["faults"][0]["host"] = json!(host);
            }
            let experiment = documents::run(&document);
            let late = results::completed(&experiment, 9 * SECOND..u64::MAX);
            let failed = late.iter().filter(|operation| !operation.is_ok()).count();
            assert!(
                results::errors(&experiment) > 20 && late.len() > 200 && failed == 0,
                "{failed} in {document}"
            );
        }
    }
}

#[test]
fn a_new_master_knows_every_slot_before_it_gets_its_first() {
    let document = json!({
        "duration": "14s",
        "system": {"algorithm": "redis_cluster", "nodes": 6, "params": {"slots_at_once": 2_048}},
        "workload": {"clients": 4, "keys": 300, "think": "60ms"},
        "actions": [{"at": "4s", "kind": "add_node", "node": "n7"}, {"at": "12s", "kind": "reshard", "node": "n7"}],
    });
    for seed in 1..=4 {
        let experiment = documents::run_seed(&document, seed);
        assert!(results::counter(&experiment, "redirects") > 0, "seed {seed}");
        assert_eq!(results::errors(&experiment), 0, "seed {seed}");
    }
}

#[test]
fn a_restarted_master_learns_of_its_successor_before_it_accepts_writes() {
    let experiment = documents::run(&json!({
        "duration": "33s",
        "system": {"algorithm": "redis_cluster", "nodes": 6},
        "workload": {"clients": 1, "start": "1h"},
        "faults": [{"at": "1s", "for": "29s", "kind": "crash", "node": "n1"}],
    }));
    let (at, _) = results::first_logged(&experiment, "n1", "replica of n4").expect("it steps down");
    assert!(at < 30.2, "{at}");
}

#[test]
fn one_moved_reply_updates_a_clients_whole_slot_map() {
    let experiment = documents::run(&json!({
        "duration": "8s",
        "system": {"algorithm": "redis_cluster", "params": {"slots_at_once": 16_384}},
        "workload": {"clients": 1, "keys": 100_000, "start": "4s", "think": "20ms"},
        "actions": [{"at": "1s", "kind": "drain", "node": "n1"}],
    }));
    assert!(results::successes(&experiment, 4..8) > 50);
    assert_eq!(results::counter(&experiment, "redirects"), 1);
}

#[test]
fn a_restarted_replica_is_not_promoted_until_an_operator_forces_it() {
    for appendonly in ["no", "always"] {
        let mut document = documents::load("redis_cluster", "redis-restarted-replica");
        document["system"]["params"] = json!({"appendonly": appendonly});
        assert_eq!(results::successes(&documents::run(&document), 35..70), 0, "{appendonly}");
        assert!(
            is_serving_after(&run_with_remedy(&document, 50, "force_failover", "n4"), 55),
            "{appendonly}"
        );
    }
}

#[test]
fn a_restarted_replica_is_promoted_if_it_has_synchronized_or_the_check_is_off() {
    let mut unchecked = documents::load("redis_cluster", "redis-restarted-replica");
    unchecked["system"]["params"] = json!({"validity": 0});
    let mut synchronized = documents::load("redis_cluster", "redis-restarted-replica");
    synchronized["faults"][0]["at"] = json!("12s");
    for document in [unchecked, synchronized] {
        let experiment = documents::run(&document);
        assert!(is_serving_after(&experiment, 50) && experiment.checks().remedy().is_none(), "{document}");
    }
}

#[test]
fn an_interrupted_migration_is_finished_by_cluster_fix() {
    let mut document = documents::load("redis_cluster", "redis-restarted-replica");
    document["system"]["params"] = json!({"slots_at_once": 16_384});
    (document["workload"]["start"], document["operations"]) = (json!("1h"), json!([]));
    // The first half of the slots of n1 goes to n2. The source answers a read of a missing key with ASK.
    let keys = keys_of_n1();
    let key = keys.iter().find(|key| redis_slot(key.as_bytes()) < 2_730).expect("a key");
    (40_000..70_000).step_by(500).for_each(|at| add_operation(&mut document, at, "read", key));
    document["actions"] = json!([{"at": "5s", "kind": "drain", "node": "n1"}]);
    document["faults"] = json!([{"at": "5015ms", "kind": "crash", "node": "n2"}]);
    assert!(!is_serving_after(&documents::run(&document), 55));
    assert!(is_serving_after(&run_with_remedy(&document, 50, "fix_slots", "n1"), 55));
}

#[test]
fn the_append_only_file_survives_a_killed_process_and_only_always_survives_a_power_failure() {
    for (appendonly, host, loses) in
        [("everysec", false, false), ("everysec", true, true), ("always", true, false)]
    {
        let fault = json!({"at": "4060ms", "for": "2s", "kind": "crash", "node": "n1", "host": host});
        let lost = (0..5).any(|seed| share_lost(&json!({"appendonly": appendonly}), &fault, seed) > 0.0);
        assert_eq!(lost, loses, "{appendonly}, {host}");
    }
}

#[test]
fn full_and_hung_disks_stop_writes_as_the_fsync_policy_says() {
    // Whether writes succeed soon after the fault begins, and once a failover has had time.
    for (appendonly, kind, expected) in [
        ("no", "disk_full", (true, true)),
        ("everysec", "disk_full", (false, false)),
        ("everysec", "disk_stalled", (true, true)),
        ("always", "disk_stalled", (false, true)),
    ] {
        let fault = json!([{"at": "2s", "for": "38s", "kind": kind, "node": "n1"}]);
        let mut document = quiet_cluster(&json!({"appendonly": appendonly}), &fault, 55);
        let key = &keys_of_n1()[0];
        (1_000..54_000).step_by(250).for_each(|at| add_operation(&mut document, at, "write", key));
        let experiment = documents::run(&document);
        assert_eq!(
            (results::successes(&experiment, 3..12) > 0, results::successes(&experiment, 32..40) > 0),
            expected,
            "{appendonly}, {kind}"
        );
        assert!(is_serving_after(&experiment, 48), "{appendonly}, {kind}");
    }
}

#[test]
fn a_server_that_must_sync_exits_when_its_disk_is_full() {
    let fault = json!([{"at": "2s", "kind": "disk_full", "node": "n1"}]);
    let mut document = quiet_cluster(&json!({"appendonly": "always"}), &fault, 5);
    add_operation(&mut document, 3_000, "write", &keys_of_n1()[0]);
    let mut experiment = documents::open(&document);
    documents::advance(&mut experiment, 3_500_000_000);
    assert_eq!(
        (results::successes(&experiment, 0..5), experiment.frame().nodes[0].status.as_str()),
        (0, "crashed")
    );
}

#[test]
fn a_master_without_good_replicas_refuses_writes() {
    let run = |kind: &str, max_lag: u64, read_share: u64| {
        documents::run(&json!({
            "duration": "12s", "workload": {"mode": "open", "rate": 30, "keys": 50, "read_share": read_share},
            "system": {"algorithm": "redis_cluster", "params": {"min-replicas-to-write": 1, "min-replicas-max-lag": max_lag}},
            "faults": [{"at": "2s", "for": "6s", "kind": kind, "node": "n4"}],
        }))
    };
    // A closed connection counts at once, and a silent one after the maximum lag.
    for (kind, refuses_from) in [("crash", 2.0..2.5), ("pause", 4.0..5.2)] {
        let experiment = run(kind, 2, 0);
        let (time, _) = results::first_logged(&experiment, "n1", "NOREPLICAS").expect("refused");
        assert!(refuses_from.contains(&time), "{kind}: {time}");
        let (successes, failures) = results::successes_and_failures(&experiment, 6..8);
        assert!(successes > 20 && failures > 5, "only one shard is affected: {successes}, {failures}");
        assert_eq!(results::successes_and_failures(&experiment, 11..12).1, 0);
    }
    assert_eq!(results::errors(&run("crash", 2, 1)), 0, "reads are served");
    assert_eq!(results::errors(&run("crash", 0, 0)), 0, "a lag of 0 disables the check");
}

#[test]
fn masters_that_never_have_enough_replicas_promise_no_liveness() {
    let system = json!({"algorithm": "redis_cluster", "params": {"min-replicas-to-write": 2}});
    let experiment =
        documents::run(&json!({"duration": "1s", "system": system, "workload": {"read_share": 0}}));
    assert_eq!(results::successes(&experiment, 0..1), 0);
    assert!(!results::verdict(&experiment, "live").promised);
}
