//! The stories' pictures show what their captions claim, and their fixes work.

use netsplit_lab::present::monitoring;
use netsplit_lab::stage::describe_board;
use netsplit_lab::teach::story::{Still, stills};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents;
use netsplit_testkit::stories::{run_to_end, run_until, story};
use serde_json::json;

/// Returns the counters, the nodes' states, the board and the pods as text.
fn describe(Still { snapshot, .. }: &Still) -> String {
    let counters = snapshot.scene.counters.iter();
    let counters =
        counters.map(|counter| [&counter.label, &counter.value].map(|text| snapshot.text(text)).join(" "));
    let nodes = snapshot.actors.iter().map(|actor| format!("{}: {}", actor.name, actor.state.text));
    counters.chain(nodes).chain(describe_board(snapshot)).collect::<Vec<_>>().join("\n")
}

/// Checks that each text is in the picture of its moment, counted from 1, and that nothing fails with the fix.
fn check(name: &str, facts: &[(usize, &str)]) {
    let scenario = story(&format!("kubernetes-{name}"));
    let pictures = stills(&scenario).expect("a valid story");
    for (moment, fact) in facts {
        let picture = describe(&pictures[moment - 1]);
        assert!(picture.contains(fact), "moment {moment} lacks \"{fact}\":\n{picture}");
    }
    if let Some(fixed) = scenario.with_fix() {
        let end = describe(&Still::new(&run_to_end(&fixed), None));
        assert!(end.contains("Requests failed 0") || end.contains("Stale writes 0"), "{end}");
    }
}

#[test]
fn the_introduction_replaces_and_restores_pods() {
    check(
        "introduction",
        &[
            (2, "“Desired” is 6, “Ready” is 3"),
            (4, "a7 (v1, Starting"),
            (5, "Dead endpoints 33%"),
            (6, "Pods serving 6"),
        ],
    );
}

#[test]
fn a_silent_node_gets_requests_for_50_seconds_and_keeps_its_pods_for_350() {
    check(
        "silent-node",
        &[
            (2, "Dead endpoints 33%"),
            (3, "a6 (v1, Terminating"),
            (4, "NotReady in 18 s"),
            (4, "Dead endpoints 40%"),
            (4, "11 s behind"),
            (5, "Dead endpoints 0%"),
            (6, "a4 (v1, Still running"),
            (6, "b1 (v2, Pending"),
            (7, "b7 (v2, Starting"),
        ],
    );
}

#[test]
fn the_dashboard_shows_no_errors_while_the_node_is_silent() {
    let experiment = run_until(&story("kubernetes-silent-node"), 120);
    let dashboard = monitoring::dashboard(&experiment).expect("the story has a dashboard");
    let lines =
        dashboard.query_range(&dashboard.config().panel.query, 45 * SECOND, 120 * SECOND, 15 * SECOND);
    let values: Vec<f64> = lines.expect("a valid query")[0].points.iter().map(|(_, value)| *value).collect();
    assert_eq!(values, [0.0; 6]);
    let (_, true_ratio) = dashboard.truth("error_ratio", 70 * SECOND)[0];
    assert!((true_ratio - 0.4).abs() < 0.005, "{true_ratio}");
}

#[test]
fn a_dead_node_costs_a_fifth_of_the_requests_while_the_control_plane_is_down() {
    check(
        "control-plane-down",
        &[(1, "Pods serving 10"), (3, "Dead endpoints 20%"), (3, "a10 (Stopped"), (5, "8 endpoints")],
    );
}

#[test]
fn a_stateful_pod_runs_twice_only_after_forced_deletion() {
    check(
        "forced-deletion",
        &[
            (3, "Pods running 3"),
            (3, "web-0 (Terminating"),
            (5, "“Ready” is 3"),
            (5, "web-0 (v1, Runs twice"),
        ],
    );
}

#[test]
fn one_replica_has_two_writers_after_the_eviction() {
    check("singleton", &[(2, "worker1: NotReady"), (3, "a1 (v1, Still running"), (4, "db1: Two writers")]);
}

#[test]
fn a_bad_image_stalls_at_13_pods_with_8_available() {
    check(
        "bad-image",
        &[
            (2, "“Desired” is 8, “Ready” is 8"),
            (2, "“Desired” is 5, “Ready” is 0"),
            (3, "b1 (v2-broken, Crash loop"),
            (4, "Stalled"),
            (5, "Pods serving 10"),
            (5, "Requests failed 0"),
        ],
    );
}

#[test]
fn a_rollout_without_pre_stop_refuses_about_2000_requests() {
    check(
        "pre-stop",
        &[
            (2, "Dead endpoints 30%"),
            (2, "a10 (Stopped"),
            (3, "Requests failed 606"),
            (4, "Requests failed 2,048"),
        ],
    );
}

#[test]
fn a_slow_database_restarts_every_container() {
    check(
        "liveness",
        &[(2, "Requests failed 0"), (3, "Container restarts 6"), (4, "Pods serving 0"), (5, "6 endpoints")],
    );
}

#[test]
fn a_budget_blocks_a_drain_but_not_a_deletion() {
    check("budget", &[(3, "a3 (v1, Eviction refused"), (3, "May be evicted 0"), (4, "Pods serving 2")]);
}

#[test]
fn the_autoscaler_scales_up_late_and_down_after_five_minutes() {
    check(
        "autoscaler",
        &[
            (2, "a1 (v1, Overloaded"),
            (3, "CPU utilization 88%"),
            (3, "“Desired” is 4, “Ready” is 2"),
            (5, "Pods serving 7"),
            (6, "Pods serving 2"),
            (6, "Requests failed 414"),
        ],
    );
}

#[test]
fn a_second_workload_is_told_apart_and_not_counted_as_serving() {
    let manifest = crate::kubernetes::manifests::SHOP.replace("shop", "checkout-api");
    let mut document = crate::kubernetes::support::cluster(3, &json!({}));
    document["actions"] = json!([{"at": "1s", "kind": "apply", "manifest": manifest}]);
    let mut experiment = documents::open(&document);
    documents::advance(&mut experiment, 30 * SECOND);
    let still = Still::new(&experiment, None);
    assert!(describe(&still).contains("Pods serving 6\n"), "{}", describe(&still));
    let tiles = still.snapshot.scene.machines.iter().flat_map(|machine| &machine.processes);
    let hue = |label| tiles.clone().find(|tile| tile.chip.label == label).expect(label).chip.hue;
    assert_ne!(hue("web-a1"), hue("check…a1"));
}

#[test]
fn long_names_stay_apart_and_the_called_workload_comes_first() {
    let workload = |name: &str, exposure: &str| {
        format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}}}, spec: {{selector: {{matchLabels: \
            {{app: {name}}}}}, template: {{metadata: {{labels: {{app: {name}}}}}, spec: {{containers: [{{name: app, \
            image: 'app:7'}}]}}}}}}}}\n---\n{{apiVersion: v1, kind: Service, metadata: {{name: {name}}}, spec: \
            {{type: {exposure}, selector: {{app: {name}}}, ports: [{{port: 80}}]}}}}\n"
        )
    };
    let names = ["my-release-redis-master", "my-release-storefront-http"];
    for [called, other] in [names, [names[1], names[0]]] {
        let mut document = crate::kubernetes::support::cluster(3, &json!({}));
        document["system"]["manifest"] =
            [workload(other, "ClusterIP"), workload(called, "LoadBalancer")].join("---\n").into();
        let mut experiment = documents::open(&document);
        documents::advance(&mut experiment, SECOND);
        let picture = describe(&Still::new(&experiment, None));
        assert!(picture.contains("redis…a1") && picture.contains("store…a1"), "{picture}");
        let row = |name| picture.find(&format!("{name} v7")).expect(&picture);
        assert!(row(called) < row(other), "{picture}");
    }
}
