//! A system that is merely down, or still starting, is not reported as having lost data or as having an outage.

use netsplit_lab::check::failures;
use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use netsplit_lab::present::design::extend_report;
use netsplit_lab::{Experiment, Grade};
use netsplit_protocols::registry;
use netsplit_testkit::stories::{open, seek_to_end};
use netsplit_testkit::{documents, for_each_in_parallel, sample};
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

fn run(document: &Value) -> Experiment {
    seek_to_end(&documents::validate(document))
}

fn grade(experiment: &Experiment, promise: &str) -> Option<Grade> {
    Some(check_one(experiment, promise, DEFAULT_STEP_BUDGET)?.grade)
}

fn reports_lost_write(experiment: &Experiment) -> bool {
    experiment.checks().invariant_violations().iter().any(|violation| violation.is_lost_write())
}

/// One write, after which every server that stores data suffers a fault.
fn after_one_write(algorithm: &str, faults: &[&str]) -> Experiment {
    let fault = |kind| json!({"at": "4s", "kind": kind, "nodes": ["n1", "n2", "n3"]});
    run(&json!({
        "duration": "6s", "system": {"algorithm": algorithm, "nodes": 3},
        "workload": {"clients": 1, "think": "1h", "start": "6s"},
        "operations": [{"at": "2s", "client": "c1", "f": "write", "key": "x", "value": 1}],
        "faults": Vec::from_iter(faults.iter().map(fault)),
    }))
}

#[test]
fn a_write_on_the_disks_of_crashed_replicas_is_not_lost() {
    for algorithm in ["cassandra", "quorum_registers", "hdfs"] {
        let down = after_one_write(algorithm, &["crash"]);
        assert_eq!(down.tally().ok, 1, "{algorithm}");
        assert!(!reports_lost_write(&down), "{algorithm}");
        assert_eq!(grade(&down, "durable"), Some(Grade::Kept), "{algorithm}");
        assert!(reports_lost_write(&after_one_write(algorithm, &["disk_lost"])), "{algorithm}");
    }
}

#[test]
fn a_write_that_only_a_crashed_primary_has_is_not_lost_before_the_election() {
    let experiment = run(&json!({
        "duration": "3s",
        "system": {"algorithm": "mongodb", "params": {"write_concern": "1", "journaled": true}},
        "workload": {"think": "20ms", "read_share": 0},
        "faults": [
            {"at": "1s", "for": "1s", "kind": "pause", "nodes": ["n2", "n3"]},
            {"at": "1500ms", "kind": "crash", "node": "leader"}],
    }));
    assert!(experiment.tally().ok > 0 && !reports_lost_write(&experiment));
}

#[test]
fn no_system_reports_a_loss_that_a_restart_undoes() {
    let mut cases = Vec::new();
    for algorithm in registry::PATTERNS.iter().flat_map(registry::algorithms_of) {
        let mut experiment = open(&documents::validate(&json!({"system": {"algorithm": algorithm.id}})));
        if experiment.instance().promises().iter().all(|promise| promise.id != "durable") {
            continue;
        }
        experiment.seek(1);
        let servers = experiment.frame().nodes.into_iter().filter(|node| !node.client && node.status == "up");
        let names: Vec<String> = servers.map(|node| node.name).collect();
        for down in [
            &names[..],
            &names[..1],
            &names[1..],
            &names[..names.len().min(3)],
            &names[..names.len() / 2 + 1],
        ] {
            cases.push(json!({
                "duration": "25s", "system": {"algorithm": algorithm.id}, "workload": {"think": "200ms"},
                "faults": [{"at": "3s", "for": "1s", "kind": "crash", "nodes": down}],
            }));
        }
    }
    for_each_in_parallel(sample(sample(cases)).collect::<Vec<_>>(), |case| {
        let experiment = run(&case);
        assert!(
            !reports_lost_write(&experiment) || grade(&experiment, "durable") != Some(Grade::Kept),
            "{case}"
        );
    });
}

#[test]
fn failures_during_the_first_election_are_attributed_to_it() {
    for algorithm in ["raft", "etcd", "multi_paxos", "hdfs", "leases", "ring"] {
        let experiment = run(&json!({"duration": "3s", "system": algorithm}));
        let startup = extend_report(&experiment, experiment.report()).startup;
        assert_eq!(startup.map(|startup| startup.failed), Some(experiment.tally().failed), "{algorithm}");
    }
    let crash = |at| json!([{"at": at, "kind": "crash", "nodes": ["n1", "n2", "n3"]}]);
    let later = run(&json!({"duration": "3s", "system": "raft", "faults": crash("1s")}));
    assert!(failures::startup(&later).is_some_and(|startup| startup.failed < later.tally().failed));
    let early = run(&json!({"duration": "3s", "system": "raft", "faults": crash("50ms")}));
    assert!(early.tally().failed > 0 && failures::startup(&early).is_none());
    // A load balancer holds no election.
    let failing = run(
        &json!({"duration": "1s", "system": {"algorithm": "round_robin", "params": {"error_from": "1ms"}}}),
    );
    assert!(failing.tally().failed > 0 && failures::startup(&failing).is_none());
}

#[test]
fn failures_that_the_election_does_not_explain_are_not_attributed_to_it() {
    let check = |document: Value, millis: u64| {
        let mut experiment = open(&documents::validate(&document));
        experiment.seek(millis * 1_000_000);
        assert!(experiment.tally().failed > 0 && failures::startup(&experiment).is_none(), "{document}");
    };
    // No pod can be scheduled, and requests do not need etcd's leader anyway.
    let manifest = "{apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {containers: \
        [{name: shop, image: shop, resources: {requests: {cpu: 64}}}]}}";
    for millis in [300, 3_000] {
        check(json!({"system": {"algorithm": "kubernetes", "manifest": manifest}}), millis);
    }
    for system in ["raft", "etcd", "zookeeper", "multi_paxos", "hdfs"] {
        check(json!({"system": system, "workload": {"timeout": "1ms"}}), 3_000);
        check(json!({"system": system, "workload": {"timeout": "1ms", "start": "2s"}}), 2_400);
    }
    // Some requests succeed, but the failures go on.
    let workload = json!({"mode": "open", "rate": 100, "timeout": "50ms", "retries": 0});
    check(json!({"system": "raft", "network": {"latency": "1ms", "loss": 0.2}, "workload": workload}), 3_000);
    // The run ends without a leader.
    check(json!({"duration": "3s", "system": "raft", "network": {"loss": 0.95}}), 3_000);
}

#[test]
fn liveness_holds_for_requests_without_data() {
    let mut experiment = run(&json!({"duration": "2s", "system": "round_robin"}));
    assert_eq!(grade(&experiment, "answers"), Some(Grade::Kept));
    experiment.seek(SECOND / 1000);
    assert_eq!(grade(&experiment, "answers"), Some(Grade::Undecided));
}
