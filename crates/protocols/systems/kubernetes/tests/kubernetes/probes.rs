//! The three kinds of probe, and the back-off between restarts.

use serde_json::{Value, json};

use crate::kubernetes::support::{Run, cluster};

fn with_slow_database(params: &Value) -> Run {
    let fault = json!([{"at": "10s", "for": "40s", "kind": "slow", "node": "db1", "factor": 200}]);
    Run::new(cluster(3, params), fault, json!([]))
}

#[test]
fn a_liveness_probe_on_a_slow_database_restarts_every_pod_within_31_s() {
    let mut run = with_slow_database(&json!({"liveness_probe": "database"}));
    assert_eq!(run.at(10 + 21).metrics(["container_restarts"]), [0]);
    assert_eq!(run.at(10 + 31).metrics(["container_restarts"]), [6]);
}

#[test]
fn a_readiness_probe_on_a_slow_database_only_empties_the_service() {
    let mut run = with_slow_database(&json!({"readiness_probe": "database"}));
    assert_eq!(run.at(45).metrics(["endpoints"]), [0]);
    assert_eq!(run.at(65).metrics(["endpoints", "container_restarts"]), [6, 0]);
}

#[test]
fn the_back_off_doubles_from_10_s_to_5_min() {
    let action = json!([{"at": "1s", "kind": "set_image", "image": "web:broken"}]);
    let mut run = Run::new(cluster(1, &json!({"replicas": 1, "startup_time": "0s"})), json!([]), action);
    let starts = run.at(920).logged("starts web-b1 with");
    let waits: Vec<u64> = starts.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert_eq!(waits, [0, 10, 20, 40, 80, 160, 300, 300]);
}

#[test]
fn a_startup_probe_protects_a_slow_start_from_the_liveness_probe() {
    for (has_probe, expected) in [(false, [0, 1]), (true, [1, 0])] {
        let document = cluster(1, &json!({"replicas": 1, "startup_time": "45s", "startup_probe": has_probe}));
        let mut run = Run::new(document, json!([]), json!([{"at": "1s", "kind": "delete_pod"}]));
        assert_eq!(run.at(60).metrics(["ready_pods", "container_restarts"]), expected);
    }
}

#[test]
fn a_container_that_is_being_stopped_can_still_become_unready() {
    let params = json!({"liveness_probe": "database", "readiness_probe": "database", "pre_stop": "25s"});
    assert_eq!(with_slow_database(&params).at(45).metrics(["endpoints", "container_restarts"]), [0, 0]);
}
