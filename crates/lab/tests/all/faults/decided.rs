//! A guarantee is decided wherever a checker can decide it, and what the report says about it is true.

use netsplit_lab::Grade::{Broken, Kept, Undecided};
use netsplit_lab::check::promises::DEFAULT_STEP_BUDGET;
use netsplit_protocols::registry;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{run, run_until};
use netsplit_testkit::results::verdict;
use netsplit_testkit::stories::{seek_to_end, story};
use netsplit_testkit::{for_each_in_parallel, sample};
use serde_json::{Value, json};

#[test]
fn a_healthy_run_decides_every_guarantee() {
    let all = registry::PATTERNS.iter().flat_map(registry::algorithms_of).map(|algorithm| algorithm.id);
    for_each_in_parallel(sample(all).chain(["chain", "consistent_hashing", "hdfs", "zookeeper"]), |id| {
        let mut document = json!({"duration": "5s", "system": id});
        if id == "epidemics" {
            // One of its guarantees is about deletes, which no workload sends.
            document["operations"] = json!([{"at": "1s", "client": "c1", "f": "delete", "key": "k0"}]);
        }
        let mut results = run(&document).checks().results(DEFAULT_STEP_BUDGET);
        // Replicas differ for as long as clients write.
        results.retain(|result| result.promised && result.grade == Undecided && result.id != "eventual");
        assert!(results.is_empty(), "{id}: {results:#?}");
    });
}

#[test]
fn current_values_show_durability_only_if_the_latest_writes_are_among_them() {
    let grade = |system: &str, faults: Value| {
        let document =
            json!({"duration": "2s", "system": system, "workload": {"read_share": 0}, "faults": faults});
        verdict(&run(&document), "durable").verdict
    };
    assert_eq!(grade("chain", json!([{"at": "1s", "kind": "crash", "node": "n2"}])), Kept);
    assert_eq!(grade("chain", json!([{"at": "1s", "kind": "crash", "all": true}])), Undecided);
    assert_eq!(
        grade("consistent_hashing", json!([{"at": "1s", "kind": "disk_lost", "all": true}])),
        Undecided
    );

    // The handover drops the last writes, and no client reads them.
    let grade = |bug: &str| {
        let document = json!({"duration": "1500ms",
            "system": {"algorithm": "consistent_hashing", "params": {"broken": bug, "stock": 0}},
            "workload": {"mode": "open", "rate": 2000, "keys": 2000, "read_share": 0},
            "actions": [{"at": "500ms", "kind": "add_node", "node": "n6"}]});
        verdict(&run(&document), "durable").verdict
    };
    assert_eq!(["none", "no_latest"].map(grade), [Kept, Undecided]);
}

#[test]
fn writes_are_judged_apart_from_stale_reads() {
    let stale = seek_to_end(&story("zookeeper-stale-read"));
    assert!(verdict(&stale, "linearizable").number > 0);
    assert_eq!(verdict(&stale, "linearizable_writes").verdict, Kept);
    let buggy = seek_to_end(&story("broken-zookeeper-version"));
    assert_eq!(verdict(&buggy, "linearizable_writes").verdict, Broken);
}

#[test]
fn the_longest_wait_leaves_out_the_time_in_which_a_fault_is_active() {
    let longest_wait = |document: &Value, id: &str, until: u64| {
        let found = verdict(&run_until(document, until * SECOND), id).found.expect("a finding");
        found.split_once("While no fault was active").map(|(_, wait)| wait.to_owned())
    };
    let crash = |at| json!({"duration": "4s", "system": "rabbitmq", "faults": [{"at": at, "kind": "crash", "node": "n1"}]});
    let design = json!({"duration": "4s",
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "api"},
            {"name": "api", "system": "service", "steps": [{"do": "write", "to": "db"}]},
            {"name": "db", "system": "single_leader"}],
        "faults": [{"at": "0s", "kind": "slow", "node": "api.n1", "factor": 2}]});
    assert!(longest_wait(&crash("2s"), "live", 2).is_some());
    assert_eq!(longest_wait(&crash("2s"), "live", 4), longest_wait(&crash("2s"), "live", 2));
    // A fault is active throughout these runs.
    assert_eq!(longest_wait(&crash("0s"), "live", 4), None);
    assert_eq!(longest_wait(&design, "db.live", 4), None);
    let mut nested = crash("0s");
    let brief_fault = json!({"at": "1s", "for": "500ms", "kind": "slow", "node": "n2", "factor": 2});
    nested["faults"].as_array_mut().expect("a list").push(brief_fault);
    assert_eq!(longest_wait(&nested, "live", 4), None);
}
