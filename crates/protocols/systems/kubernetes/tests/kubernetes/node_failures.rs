//! Silent workers and a failed control plane.

use serde_json::{Value, json};

use crate::kubernetes::support::{Run, cluster};

fn cut_off(worker: u32) -> Value {
    json!({"at": "10s", "for": "490s", "kind": "cut", "link": format!("worker{worker}<>api1")})
}

#[test]
fn a_silent_node_fails_requests_for_50_s_and_is_replaced_after_350_s() {
    let partition = json!([{"at": "10s", "for": "400s", "kind": "partition", "groups": [["worker1"]]}]);
    let mut run = Run::new(cluster(5, &json!({"replicas": 10})), partition, json!([]));
    assert_eq!(run.at(350).failure_percent(12..52), 20);
    assert_eq!(run.failures(63..90), 0);
    assert_eq!(run.metrics(["ready_pods", "running_containers"]), [8, 10]);
    assert_eq!(run.at(380).metrics(["ready_pods", "running_containers"]), [10, 12]);
    let marked = run.logged("marks worker1 as NotReady")[0];
    assert!((55..=60).contains(&marked), "{marked}");
    assert_eq!(run.logged("evicts"), [marked + 300; 2]);
    assert_eq!(run.at(430).metrics(["ready_nodes", "running_containers"]), [5, 10]);
}

#[test]
fn without_the_control_plane_pods_serve_but_nothing_is_repaired() {
    let faults = json!([
        {"at": "5s", "for": "95s", "kind": "crash", "nodes": ["api1", "controller1", "scheduler1", "etcd1"]},
        {"at": "20s", "kind": "crash", "host": true, "node": "worker1"},
    ]);
    let mut run = Run::new(cluster(5, &json!({"replicas": 10})), faults, json!([]));
    assert_eq!(run.at(99).failures(0..20), 0);
    assert_eq!(run.failure_percent(22..90), 20);
    assert_eq!(run.at(175).metrics(["endpoints", "ready_nodes"]), [8, 4]);
}

#[test]
fn the_controller_reports_no_change_that_the_api_server_has_not_stored() {
    for node in ["api1", "etcd1"] {
        let faults = json!([{"at": "5s", "kind": "crash", "node": node}]);
        let mut run = Run::new(cluster(3, &json!({"node_monitor_grace_period": "15s"})), faults, json!([]));
        assert!(run.at(30).logged("as NotReady").is_empty() && run.logged("does not evict").is_empty());
    }
}

#[test]
fn a_retry_hides_a_dead_node_and_a_node_port_does_not() {
    for (params, expected) in
        [(json!({"retry_after": "200ms"}), 0..=0), (json!({"entry": "node_port"}), 32..=35)]
    {
        let crash = json!([{"at": "10s", "kind": "crash", "host": true, "node": "worker1"}]);
        let mut run = Run::new(cluster(3, &params), crash, json!([]));
        let percent = run.at(90).failure_percent(25..50);
        assert!(expected.contains(&percent), "{params}: {percent}");
        assert_eq!(run.failures(65..90), 0);
    }
}

#[test]
fn one_replica_means_two_writers_after_350_s_unless_they_are_fenced() {
    for (mode, is_safe) in [("unfenced", false), ("fenced", true)] {
        let document = cluster(3, &json!({"replicas": 1, "database_writes": mode}));
        let mut run = Run::new(document, json!([cut_off(1)]), json!([]));
        assert!(run.at(350).keeps("single_writer"));
        assert_eq!(run.at(370).metrics(["running_containers"]), [2]);
        assert_eq!(run.keeps("single_writer"), is_safe);
    }
}

#[test]
fn a_stateful_pod_is_replaced_only_when_its_node_answers() {
    let document = cluster(3, &json!({"replicas": 3, "kind": "stateful_set"}));
    let mut run = Run::new(document, json!([cut_off(1)]), json!([]));
    assert_eq!(run.at(499).metrics(["active_pods", "running_containers"]), [2, 3]);
    assert_eq!(run.at(530).metrics(["ready_pods", "running_containers"]), [3, 3]);
    assert!(run.keeps("forced_identity"));
}

#[test]
fn an_operator_can_force_two_pods_with_one_identity() {
    for action in [
        json!({"at": "70s", "kind": "delete_pod", "pod": "web-0", "force": true}),
        json!({"at": "70s", "kind": "delete_node", "node": "worker1"}),
        json!({"at": "70s", "kind": "out_of_service", "node": "worker1"}),
    ] {
        let document = cluster(3, &json!({"replicas": 3, "kind": "stateful_set"}));
        let mut run = Run::new(document, json!([cut_off(1)]), json!([action]));
        assert_eq!(run.at(85).metrics(["ready_pods", "running_containers"]), [3, 4], "{action}");
        assert!(!run.keeps("forced_identity"), "{action}");
    }
}

#[test]
fn evictions_stop_when_most_of_a_small_cluster_is_silent() {
    for (silent, evictions) in [(2, 2), (3, 0), (5, 0)] {
        let document = cluster(5, &json!({"replicas": 5, "toleration": "20s", "lease_interval": "2s"}));
        let mut run = Run::new(document, (1..=silent).map(cut_off).collect(), json!([]));
        assert_eq!(run.at(120).logged("evicts").len(), evictions, "{silent} silent nodes");
    }
}
