//! Rolling updates, rollbacks and graceful termination.

use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::kubernetes::support::{Run, cluster};

fn roll_out(document: Value, image: &str) -> Run {
    Run::new(document, json!([]), json!([{"at": "1s", "kind": "set_image", "image": image}]))
}

#[test]
fn ten_replicas_stay_between_8_ready_and_13_pods() {
    let mut run = roll_out(cluster(3, &json!({"replicas": 10})), "web:v2");
    let (mut most, mut fewest) = (0, 10);
    for step in 1..200 {
        documents::advance(&mut run.0, step * 200 * MILLISECOND);
        let [active, ready] = run.metrics(["active_pods", "ready_pods"]);
        (most, fewest) = (most.max(active), fewest.min(ready));
    }
    assert_eq!((fewest, most), (8, 13));
    assert_eq!(run.at(40).metrics(["updated_pods", "ready_pods", "running_containers"]), [10; 3]);
}

#[test]
fn a_bad_image_is_reported_after_600_s_and_stays_until_it_is_rolled_back() {
    for image in ["web:v2-broken", "web:v2-missing"] {
        let actions = json!([{"at": "1s", "kind": "set_image", "image": image}, {"at": "650s", "kind": "rollout_undo"}]);
        let mut run = Run::new(cluster(3, &json!({"replicas": 10})), json!([]), actions);
        assert_eq!(run.at(649).metrics(["active_pods", "updated_pods", "ready_pods"]), [13, 5, 8]);
        assert_eq!(run.logged("no progress"), [601]);
        assert_eq!(run.at(670).metrics(["active_pods", "updated_pods", "ready_pods"]), [10; 3]);
    }
}

#[test]
fn pods_that_exit_at_once_refuse_2000_requests_and_a_pre_stop_sleep_saves_them() {
    for (pre_stop, expected) in [("0s", 1_900..2_200), ("5s", 0..1)] {
        let params = json!({
            "replicas": 10, "max_surge": 50, "max_unavailable": 0, "probe_period": "1s",
            "proxy_delay": "2s", "watch_delay": "0s", "pre_stop": pre_stop,
        });
        let mut document = cluster(5, &params);
        document["workload"]["rate"] = json!(1000);
        let mut run = roll_out(document, "web:v2");
        assert_eq!(run.at(15).metrics(["updated_pods", "running_containers"]), [10, 10]);
        assert!(expected.contains(&run.failures(0..15)), "{pre_stop}: {}", run.failures(0..15));
    }
}

#[test]
fn a_slow_shutdown_is_killed_after_the_grace_period() {
    let document = cluster(3, &json!({"pre_stop": "5s", "shutdown_time": "1m"}));
    let mut run = Run::new(document, json!([]), json!([{"at": "1s", "kind": "delete_pod"}]));
    assert_eq!(run.at(40).logged("SIGTERM"), [6]);
    assert_eq!(run.logged("kills web-a1"), [31]);
}

#[test]
fn a_stateful_set_updates_one_pod_at_a_time_from_the_highest_ordinal() {
    let mut run = roll_out(cluster(3, &json!({"replicas": 3, "kind": "stateful_set"})), "web:v2");
    assert_eq!(run.at(40).metrics(["updated_pods", "ready_pods"]), [3, 3]);
    let [first, second, third] = [2, 1, 0].map(|ordinal| run.logged(&format!("deletes web-{ordinal}"))[0]);
    assert!(first + 10 <= second && second + 10 <= third, "{first}, {second}, {third}");
}

/// Applies a second Deployment with these extra fields in its spec, and updates it at 30 s.
fn roll_out_manifest(spec: &str) -> Run {
    let manifest = format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: api}}\nspec:\n  replicas: 2\n  {spec}\n  \
         selector: {{matchLabels: {{app: api}}}}\n  template:\n    metadata: {{labels: {{app: api}}}}\n    \
         spec: {{containers: [{{name: api, image: 'api:v1'}}]}}\n"
    );
    let actions = json!([{"at": "1s", "kind": "apply", "manifest": manifest}, {"at": "30s", "kind": "set_image", "workload": "api"}]);
    Run::new(cluster(3, &json!({"shutdown_time": "5s"})), json!([]), actions)
}

#[test]
fn recreate_waits_until_the_old_pods_are_gone() {
    let mut run = roll_out_manifest("strategy: {type: Recreate}");
    assert_eq!(run.at(40).logged("creates pod api-b"), [35, 35]);
    assert_eq!(run.metrics(["ready_pods", "endpoints"]), [8, 6]);
}

#[test]
fn min_ready_seconds_delays_each_step() {
    let mut run = roll_out_manifest("minReadySeconds: 20");
    assert_eq!(run.at(80).logged("deletes pod api-a"), [50, 71]);
}
