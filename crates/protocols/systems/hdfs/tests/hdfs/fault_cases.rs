//! HDFS after restarts, on full and hung disks, and when a pipeline loses a DataNode.

use netsplit_lab::Experiment;
use netsplit_lab::present::export::trace::json_lines;
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Two clients that only write, under these faults.
fn writers(params: &Value, faults: &Value) -> Value {
    json!({
        "version": 1, "seed": 1, "duration": "120s",
        "system": {"pattern": "replication", "algorithm": "hdfs", "nodes": 4, "params": params},
        "network": {"latency": "10ms"},
        "workload": {"clients": 2, "think": "200ms", "timeout": "3s", "read_share": 0},
        "faults": faults,
    })
}

/// Checks that the suggested remedy is `action` on `node`, applies it and runs for another `seconds`.
fn take_remedy(experiment: &mut Experiment, action: &str, node: &str, seconds: u64) {
    let remedy = experiment.checks().remedy().expect("a remedy");
    assert_eq!((remedy.action.as_str(), remedy.node.as_deref()), (action, Some(node)));
    experiment.edit().inject_action(remedy.to_action()).expect("the action is valid");
    let until = experiment.now() + seconds * SECOND;
    documents::advance(experiment, until);
}

#[test]
fn a_restarted_namenode_waits_for_a_failover() {
    let document = documents::load("hdfs", "namenode-restart");
    for seed in 38..44 {
        let experiment = documents::run_seed(&document, seed);
        assert_eq!(results::successes(&experiment, 8..45), 0);
        assert_eq!(experiment.checks().remedy().map(|remedy| remedy.action).as_deref(), Some("failover"));
        results::assert_no_broken_promise(&experiment);
    }
    assert!(documents::run_until(&document, 5 * SECOND).checks().remedy().is_none());
    let mut experiment = documents::run_until(&document, 30 * SECOND);
    take_remedy(&mut experiment, "failover", "nn2", 10);
    assert!(experiment.checks().remedy().is_none() && results::successes(&experiment, 32..40) > 10);
    results::assert_no_broken_promise(&experiment);
}

#[test]
fn clients_leave_a_namenode_that_has_lost_power() {
    let mut experiment = documents::run_until(
        &writers(&json!({}), &json!([{"at": "5s", "kind": "crash", "node": "nn1", "host": true}])),
        6 * SECOND,
    );
    take_remedy(&mut experiment, "failover", "nn2", 30);
    assert!(results::successes(&experiment, 6..24) == 0 && results::successes(&experiment, 28..36) > 10);
}

#[test]
fn a_lone_namenode_recovers_on_its_own_after_safe_mode() {
    let faults = json!([{"at": "5s", "for": "2s", "kind": "crash", "node": "nn1"}]);
    let mut document = writers(&json!({"namenodes": 1}), &faults);
    document["workload"] = json!({"clients": 2, "mode": "open", "rate": 5, "read_share": 0});
    let experiment = documents::run_until(&document, 60 * SECOND);
    assert!(
        experiment.checks().remedy().is_none()
            && results::successes(&experiment, 6..36) == 0
            && results::successes(&experiment, 50..60) > 10
    );
    results::assert_no_broken_promise(&experiment);
}

#[test]
fn full_datanodes_take_no_blocks() {
    for hsync in [false, true] {
        let mut document = documents::load("hdfs", "hdfs-disks-full");
        document["system"]["params"] = json!({"hsync": hsync});
        document["duration"] = json!("30s");
        let experiment = documents::run(&document);
        assert!(
            results::successes(&experiment, 2..20) == 0 && results::successes(&experiment, 24..30) > 10,
            "hsync: {hsync}"
        );
        results::assert_no_broken_promise(&experiment);
    }
}

#[test]
fn writes_avoid_one_full_datanode() {
    let experiment = documents::run_until(
        &writers(&json!({}), &json!([{"at": "2s", "kind": "disk_full", "node": "n1"}])),
        20 * SECOND,
    );
    let operations = results::completed(&experiment, 0..u64::MAX);
    assert!(operations.len() > 40 && operations.iter().all(Completed::is_ok));
}

#[test]
fn hung_datanode_disks_stop_only_writers_that_sync() {
    let faults = json!([{"at": "2s", "kind": "disk_stalled", "role": "datanode"}]);
    let written = |hsync: bool| {
        results::successes(
            &documents::run_until(&writers(&json!({"hsync": hsync}), &faults), 10 * SECOND),
            3..10,
        )
    };
    assert!(written(false) > 10 && written(true) == 0);
}

#[test]
fn a_hung_namenode_disk_blocks_writes_until_it_recovers() {
    let faults = json!([{"at": "2s", "for": "25s", "kind": "disk_stalled", "node": "nn1"}]);
    let experiment = documents::run_until(&writers(&json!({}), &faults), 40 * SECOND);
    assert!(
        experiment.checks().remedy().is_none()
            && results::successes(&experiment, 3..27) == 0
            && results::successes(&experiment, 30..40) > 10
    );
}

#[test]
fn a_full_namenode_leaves_safe_mode_at_the_first_check_that_finds_space() {
    let document =
        writers(&json!({}), &json!([{"at": "2s", "for": "10s", "kind": "disk_full", "node": "nn1"}]));
    let mut experiment = documents::open(&document);
    for second in [11, 14, 20] {
        documents::advance(&mut experiment, second * SECOND);
        assert!(experiment.checks().remedy().is_none(), "no operator is needed at {second} s");
    }
    assert_eq!(results::successes(&experiment, 6..15), 0);
    assert!(results::successes(&experiment, 15..20) > 5);
    results::assert_no_broken_promise(&experiment);
}

#[test]
fn full_journalnodes_end_the_namenode_only_as_a_majority() {
    let full = |nodes: &[&str]| {
        let faults = json!([{"at": "2s", "for": "3s", "kind": "disk_full", "nodes": nodes}]);
        documents::run_until(&writers(&json!({"namenodes": 1}), &faults), 8 * SECOND)
    };
    assert!(results::completed(&full(&["jn1"]), 0..u64::MAX).iter().all(Completed::is_ok));
    let mut experiment = full(&["jn1", "jn2"]);
    assert_eq!(results::successes(&experiment, 3..8), 0);
    take_remedy(&mut experiment, "start_namenode", "nn1", 52);
    assert!(results::successes(&experiment, 50..60) > 10);
}

#[test]
fn missing_blocks_keep_a_restarted_namenode_in_safe_mode() {
    let faults = json!([
        {"at": "10s", "for": "1s", "kind": "crash", "role": "datanode", "host": true},
        {"at": "10s", "for": "1s", "kind": "crash", "node": "nn1", "host": true},
    ]);
    let mut experiment = documents::run_until(&writers(&json!({"namenodes": 1}), &faults), 60 * SECOND);
    assert_eq!(results::successes(&experiment, 11..60), 0);
    take_remedy(&mut experiment, "leave_safe_mode", "nn1", 10);
    assert!(results::successes(&experiment, 60..70) > 10);
}

/// Whether each operation of a document succeeded.
fn outcomes(document: &Value) -> Vec<bool> {
    results::completed(&documents::run(document), 0..u64::MAX).iter().map(Completed::is_ok).collect()
}

#[test]
fn a_flushed_stream_needs_a_replacement_datanode() {
    let write_succeeds = |nodes: u32, hsync: bool| {
        let mut document = documents::load("hdfs", "hdfs-hsync-three");
        document["system"]["nodes"] = json!(nodes);
        document["system"]["params"]["hsync"] = json!(hsync);
        outcomes(&document)[0]
    };
    assert!(!write_succeeds(3, true));
    assert!(write_succeeds(3, false) && write_succeeds(4, true));
}

#[test]
fn unsynced_blocks_survive_killed_datanodes_but_not_a_power_failure() {
    let read_succeeds = |hsync: bool, faults: Value| {
        let mut document = documents::load("hdfs", "hdfs-hsync-three");
        document["system"]["params"]["hsync"] = json!(hsync);
        document["faults"] = faults;
        outcomes(&document)[1]
    };
    let crash = |at: &str, host: bool| json!({"at": at, "for": "200ms", "kind": "crash", "role": "datanode", "host": host});
    assert!(read_succeeds(false, json!([crash("3s", false)])));
    assert!(!read_succeeds(false, json!([crash("3s", true)])));
    assert!(!read_succeeds(false, json!([crash("3s", false), crash("4s", true)])), "a restart syncs nothing");
    assert!(read_succeeds(true, json!([crash("3s", true)])));
}

/// Each resend carries the whole log, so a steady stream of them makes a run's cost quadratic in its length.
#[test]
fn a_healthy_namenode_never_resends_its_edit_log() {
    let experiment = documents::run(
        &json!({"duration": "10s", "system": "hdfs", "workload": {"mode": "open", "rate": 100}}),
    );
    assert!(results::successes(&experiment, 0..10) > 500);
    let (mut events, mut resends) = (0, 0);
    json_lines(&experiment, 0, experiment.duration(), &mut |line| {
        events += 1;
        resends += line.matches("acceptRecovery").count();
    });
    assert!(events > 10_000);
    assert_eq!(resends, 0);
}

/// The write-back at 15 s syncs a part of the block. The traffic spike is an event that the writer ignores.
#[test]
fn a_datanode_may_lose_the_end_of_a_block_after_acknowledging_it() {
    let experiment = documents::run(&json!({
        "duration": "16s",
        "system": {"algorithm": "hdfs", "nodes": 3, "params": {"scale": 2}},
        "network": {"latency": "10ms"},
        "workload": {"start": "16s"},
        "operations": [{"at": "14800ms", "client": "c1", "f": "write", "key": "k0", "value": 1}],
        "faults": [
            {"at": "15070ms", "kind": "unsynced_lost", "nodes": ["n1"]},
            {"at": "15075ms", "kind": "traffic_spike"}
        ],
    }));
    results::assert_no_broken_promise(&experiment);
}
