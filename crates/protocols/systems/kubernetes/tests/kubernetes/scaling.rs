//! The scheduler, the autoscaler, drains and conflicting updates.

use serde_json::json;

use crate::kubernetes::support::{Run, cluster};

#[test]
fn pods_stay_pending_when_their_requests_do_not_fit() {
    let action = json!([{"at": "1s", "kind": "scale", "replicas": 8}]);
    let mut run = Run::new(cluster(3, &json!({"replicas": 3, "cpu_request": 2000})), json!([]), action);
    assert_eq!(run.at(20).metrics(["active_pods", "ready_pods"]), [8, 6]);
}

#[test]
fn the_autoscaler_scales_up_at_once_and_down_after_5_min() {
    // 20 requests per second of 9 ms each use 180 millicores, and the target is 50 per pod.
    let params = json!({"replicas": 2, "autoscaler": true, "request_time": "9ms"});
    let mut run = Run::new(cluster(3, &params), json!([]), json!([]));
    assert_eq!(run.at(60).metrics(["ready_pods"]), [4]);
    assert_eq!(run.at(370).metrics(["ready_pods"]), [4]);
    assert_eq!(run.at(410).metrics(["ready_pods"]), [2]);
}

#[test]
fn a_budget_makes_a_drain_wait_for_each_replacement() {
    let drain = json!([{"at": "1s", "kind": "drain_node", "node": "worker1"}]);
    let mut run = Run::new(cluster(3, &json!({"min_available": 5})), json!([]), drain);
    assert_eq!(run.at(30).logged("to drain its node"), [1, 16]);
    assert_eq!(run.logged("has drained worker1"), [16]);
    assert_eq!(run.metrics(["ready_pods"]), [6]);
}

#[test]
fn a_budget_of_all_replicas_blocks_a_drain_but_not_a_deletion_or_a_rollout() {
    let actions = json!([
        {"at": "1s", "kind": "drain_node", "node": "worker1"},
        {"at": "60s", "kind": "delete_pod"},
        {"at": "80s", "kind": "set_image"},
    ]);
    let mut run = Run::new(cluster(3, &json!({"min_available": 6})), json!([]), actions);
    assert!(run.at(59).logged("SIGTERM").is_empty());
    assert_eq!(run.at(62).metrics(["ready_pods"]), [5]);
    assert_eq!(run.at(82).metrics(["ready_pods"]), [5]);
}

#[test]
fn a_stale_controller_gets_a_conflict_and_keeps_the_newer_spec() {
    let lag =
        json!([{"at": "1s", "for": "10s", "kind": "latency", "link": "api1<>controller1", "add": "1s"}]);
    let actions =
        json!([{"at": "2s", "kind": "scale", "replicas": 7}, {"at": "3s", "kind": "scale", "replicas": 9}]);
    let mut run = Run::new(cluster(3, &json!({})), lag, actions);
    assert_eq!(run.at(30).metrics(["desired_pods", "ready_pods"]), [9, 9]);
    assert!(!run.logged("rejects an update of web from controller1").is_empty());
}

#[test]
fn losing_a_node_does_not_make_the_autoscaler_scale_down() {
    // The three reachable pods are below their target, but the silent one has to count as busy.
    let params = json!({"replicas": 4, "autoscaler": true, "request_time": "9ms", "toleration": "1h"});
    let mut document = cluster(4, &params);
    document["workload"] = json!({"clients": 1, "mode": "open", "rate": 13});
    let mut run =
        Run::new(document, json!([{"at": "5s", "kind": "partition", "node": "worker1"}]), json!([]));
    assert_eq!(run.at(420).metrics(["desired_pods"]), [4]);
}

#[test]
fn the_autoscaler_keeps_its_replicas_while_it_has_no_metrics() {
    // The load needs 10 pods. The first step is limited to 4, and then the metrics stop.
    let params = json!({"replicas": 2, "autoscaler": true, "request_time": "30ms"});
    let cut = json!([{"at": "20s", "kind": "cut", "link": "controller1<>worker1"}]);
    let mut run = Run::new(cluster(1, &params), cut, json!([]));
    assert_eq!(run.at(19).metrics(["desired_pods"]), [4]);
    assert_eq!(run.at(400).metrics(["desired_pods"]), [4]);
}

#[test]
fn a_new_budget_allows_no_eviction_until_its_status_is_known() {
    let budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, \
        spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}";
    let actions = json!([
        {"at": "1s", "kind": "delete_pod"},
        {"at": "6s", "kind": "apply", "manifest": budget},
        {"at": "7s", "kind": "drain_node", "node": "worker1"},
    ]);
    let pause = json!([{"at": "5s", "kind": "pause", "node": "controller1"}]);
    // The only pod is running, but it is not ready yet.
    let document = cluster(1, &json!({"replicas": 1, "startup_time": "25s"}));
    assert_eq!(Run::new(document, pause, actions).at(15).metrics(["active_pods", "ready_pods"]), [1, 0]);
}
