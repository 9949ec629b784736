//! The effects of a manifest's fields on a run.

use serde_json::{Value, json};

use super::builders::{deployment, document, manifest, object, service, start, workload};
use super::support::Run;

fn apply(at: &str, object: Value) -> Value {
    json!({"at": at, "kind": "apply", "manifest": manifest(&[object])})
}

fn autoscaler(metric: Value) -> Value {
    let target = json!({"kind": "Deployment", "name": "shop"});
    let spec = json!({"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": 6, "metrics": [metric]});
    object("autoscaling/v2", "HorizontalPodAutoscaler", "shop", spec)
}

fn utilization(resource: &str) -> Value {
    json!({"name": resource, "target": {"type": "Utilization", "averageUtilization": 50}})
}

#[test]
fn only_a_probe_that_calls_the_application_fails_under_load() {
    for (handler, settings, restarts) in [
        ("httpGet", json!({"port": 80}), true),
        ("exec", json!({"command": ["curl", "localhost"]}), true),
        ("exec", json!({"command": ["cat", "/tmp/alive"]}), false),
        ("tcpSocket", json!({"port": 80}), false),
    ] {
        let container =
            json!({"readinessProbe": null, "livenessProbe": {handler: settings, "periodSeconds": 2}});
        let objects = [deployment(json!({"replicas": 1, "container": container}))];
        let mut run = Run::new(document(&objects, &json!({"request_time": "100ms"})), json!([]), json!([]));
        assert_eq!(run.at(12).metrics(["container_restarts"]) != [0], restarts, "{handler} {settings}");
    }
}

#[test]
fn any_change_to_the_template_starts_a_rollout_but_its_spelling_does_not() {
    let with_cpu = |cpu: Value| json!({"resources": {"requests": {"cpu": cpu}}});
    for (patch, rolls_out) in [
        (json!({"container": {"env": [{"name": "MODE", "value": "b"}]}}), true),
        (json!({"template": {"metadata": {"annotations": {"checksum/config": "b"}}}}), true),
        (json!({"container": {"readinessProbe": {"httpGet": {"path": "/b"}}}}), true),
        (json!({"sidecar": {"name": "logs", "image": "logs:v1"}}), true),
        (json!({"pod": {"restartPolicy": "Always", "securityContext": {}}, "minReadySeconds": 1}), false),
    ] {
        let mut run = start(&[deployment(json!({}))], json!([apply("1s", deployment(patch.clone()))]));
        assert_eq!(run.at(3).logged("creates ReplicaSet").len(), usize::from(rolls_out), "{patch}");
    }
    let [before, after] =
        [json!("500m"), json!(0.5)].map(|cpu| deployment(json!({"container": with_cpu(cpu)})));
    assert!(start(&[before], json!([apply("1s", after)])).at(3).logged("creates ReplicaSet").is_empty());
}

#[test]
fn removing_replicas_from_a_manifest_resets_them_once() {
    let without = || deployment(json!({"replicas": null}));
    let actions =
        json!([apply("1s", without()), {"at": "3s", "kind": "scale", "replicas": 4}, apply("4s", without())]);
    let mut run = start(&[deployment(json!({}))], actions);
    assert_eq!(run.at(2).metrics(["desired_pods"]), [1]);
    assert_eq!(run.at(6).metrics(["desired_pods"]), [4]);
}

#[test]
fn a_cluster_starts_within_its_autoscalers_limits_whatever_the_metric() {
    for resource in ["cpu", "memory"] {
        for (replicas, expected) in [(Value::Null, 2), (json!(9), 6), (json!(0), 0)] {
            let metric = json!({"type": "Resource", "resource": utilization(resource)});
            let mut run = start(&[autoscaler(metric), deployment(json!({"replicas": replicas}))], json!([]));
            assert_eq!(run.at(1).metrics(["ready_pods"]), [expected], "{resource} {replicas}");
        }
    }
}

#[test]
fn a_sidecar_without_a_request_stops_only_an_autoscaler_that_needs_it() {
    let mut per_container = utilization("cpu");
    per_container["container"] = json!("shop");
    let absolute = json!({"name": "cpu", "target": {"type": "AverageValue", "averageValue": "50m"}});
    for (metric, expected) in [
        (json!({"type": "Resource", "resource": utilization("cpu")}), 2),
        (json!({"type": "ContainerResource", "containerResource": per_container}), 4),
        (json!({"type": "Resource", "resource": absolute}), 4),
    ] {
        let shop = deployment(json!({
            "replicas": 2, "container": {"resources": {"requests": {"cpu": "100m"}}},
            "sidecar": {"name": "logs", "image": "logs:v1"},
        }));
        let document = document(&[shop, autoscaler(metric)], &json!({"request_time": "20ms"}));
        let mut run = Run::new(document, json!([]), json!([]));
        assert_eq!(run.at(18).metrics(["desired_pods"]), [expected]);
        assert_eq!(run.kubectl("describe hpa shop").contains("FailedGetResourceMetric"), expected == 2);
    }
}

#[test]
fn an_autoscalers_behavior_limits_its_steps() {
    for (scale_up, expected) in [
        (json!({}), 6),
        (json!({"policies": [{"type": "Pods", "value": 1, "periodSeconds": 60}]}), 3),
        (json!({"stabilizationWindowSeconds": 120}), 2),
        (json!({"selectPolicy": "Disabled"}), 2),
    ] {
        let mut autoscaler = autoscaler(json!({"type": "Resource", "resource": utilization("cpu")}));
        autoscaler["spec"]["behavior"] = json!({"scaleUp": scale_up});
        let shop =
            deployment(json!({"replicas": 2, "container": {"resources": {"requests": {"cpu": "100m"}}}}));
        let mut run =
            Run::new(document(&[shop, autoscaler], &json!({"request_time": "20ms"})), json!([]), json!([]));
        assert_eq!(run.at(35).metrics(["desired_pods"]), [expected], "{scale_up}");
    }
}

#[test]
fn a_changed_selector_is_refused_but_the_other_objects_are_applied() {
    let labels = json!({"tier": "front"});
    let changed = deployment(
        json!({"replicas": 1, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}}),
    );
    let text = manifest(&[changed, workload("Deployment", "cart", json!({}))]);
    let mut run = start(&[deployment(json!({}))], json!([{"at": "1s", "kind": "apply", "manifest": text}]));
    assert_eq!(run.at(3).metrics(["desired_pods"]), [6]);
    assert_eq!(run.logged("spec.selector cannot be changed"), [1]);
}

#[test]
fn warnings_about_settings_describe_the_manifest() {
    let warnings = |container: Value, params: Value| {
        let document = document(&[deployment(json!({"container": container}))], &params);
        Run::new(document, json!([]), json!([])).0.diagnostics().document_warnings().concat()
    };
    assert_eq!(warnings(json!({}), json!({"startup_time": "1m"})), "");
    let probe = json!({"livenessProbe": {"tcpSocket": {"port": 80}, "periodSeconds": 2}});
    assert!(warnings(probe, json!({"startup_time": "10s"})).contains("after 6 s"));
    assert!(warnings(json!({}), json!({"replicas": 9})).starts_with("system.params.replicas: "));
}

#[test]
fn a_hook_that_sleeps_before_it_quits_loses_no_request() {
    let hook = json!({"preStop": {"exec": {"command": ["/bin/sh", "-c", "sleep 5; nginx -s quit"]}}});
    let mut run = start(
        &[deployment(json!({"container": {"lifecycle": hook}}))],
        json!([{"at": "1s", "kind": "set_image"}]),
    );
    assert_eq!(run.at(30).metrics(["updated_pods", "running_containers"]), [3, 3]);
    assert_eq!(run.failures(0..30), 0);
}

fn required(kind: &str, app: &str) -> Value {
    let selector = json!({"matchExpressions": [{"key": "app", "operator": "In", "values": [app, "other"]}]});
    let term = json!({"labelSelector": selector, "topologyKey": "kubernetes.io/hostname"});
    json!({"affinity": {kind: {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}})
}

#[test]
fn a_rollout_sticks_if_every_node_repels_the_new_pod() {
    let host_port = json!({"container": {"ports": [{"containerPort": 80, "hostPort": 80}]}});
    for mut patch in [json!({"pod": required("podAntiAffinity", "shop")}), host_port] {
        let roll_out = json!([{"at": "1s", "kind": "set_image"}]);
        let mut run = start(&[deployment(patch.clone())], roll_out.clone());
        assert_eq!(run.at(30).metrics(["active_pods", "updated_pods", "ready_pods"]), [4, 1, 3]);
        run.assert_prints(30, "describe pod shop-b1", "Warning FailedScheduling");
        patch["strategy"] = json!({"rollingUpdate": {"maxUnavailable": 1}});
        assert_eq!(
            start(&[deployment(patch)], roll_out).at(30).metrics(["updated_pods", "ready_pods"]),
            [3, 3]
        );
    }
}

#[test]
fn placement_rules_follow_other_workloads_and_count_cordoned_nodes() {
    let cache = |pod| workload("Deployment", "cache", json!({"replicas": 1, "pod": pod}));
    let mut run =
        start(&[cache(json!({})), deployment(json!({"pod": required("podAffinity", "cache")}))], json!([]));
    run.assert_prints(1, "get nodes", "worker1 Ready 4");
    let mut run = start(&[cache(required("podAntiAffinity", "shop")), deployment(json!({}))], json!([]));
    run.assert_prints(1, "get nodes", "worker1 Ready 1 worker2 Ready 2");

    let spread = json!({"topologySpreadConstraints": [{
        "maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "shop"}},
    }]});
    let drain = json!([{"at": "1s", "kind": "drain_node", "node": "worker1"}]);
    assert_eq!(
        start(&[deployment(json!({"pod": spread}))], drain).at(15).metrics(["active_pods", "ready_pods"]),
        [3, 2]
    );
}

#[test]
fn always_allow_lets_a_drain_evict_crashing_pods() {
    for (policy, drains) in [("AlwaysAllow", true), ("IfHealthyBudget", false)] {
        let selector = json!({"matchExpressions": [{"key": "app", "operator": "Exists"}]});
        let spec = json!({"selector": selector, "maxUnavailable": 1, "unhealthyPodEvictionPolicy": policy});
        let objects = [
            deployment(json!({"container": {"image": "shop:broken"}})),
            object("policy/v1", "PodDisruptionBudget", "shop", spec),
        ];
        let mut run = start(&objects, json!([{"at": "10s", "kind": "drain_node", "node": "worker1"}]));
        assert_eq!(run.at(20).logged("has drained").len(), usize::from(drains), "{policy}");
    }
}

#[test]
fn scaling_a_stalled_rollout_scales_the_old_pods_too() {
    let actions = json!([
        {"at": "1s", "kind": "set_image", "image": "shop:v2-broken"},
        {"at": "5s", "kind": "scale", "replicas": 12},
        {"at": "20s", "kind": "scale", "replicas": 4},
    ]);
    let mut run = start(&[deployment(json!({"replicas": 4}))], actions);
    assert_eq!(run.at(19).metrics(["active_pods", "ready_pods"]), [15, 9]);
    assert_eq!(run.at(25).metrics(["active_pods", "ready_pods"]), [5, 3]);
}

#[test]
fn the_update_strategy_decides_which_revision_a_deleted_stateful_pod_gets() {
    for (strategy, [first, last]) in [
        (json!({"type": "RollingUpdate"}), ["v1", "v2-broken"]),
        (json!({}), ["v2-broken", "v2-broken"]),
        (json!({"rollingUpdate": {"partition": 3}}), ["v1", "v1"]),
        (json!({"type": "OnDelete"}), ["v2-broken", "v1"]),
    ] {
        let actions = json!([
            {"at": "1s", "kind": "set_image", "image": "db:v2-broken"},
            {"at": "10s", "kind": "delete_pod", "pod": "db-0"},
        ]);
        let mut run = start(&[workload("StatefulSet", "db", json!({"updateStrategy": strategy}))], actions);
        run.assert_prints(20, "get pod db-0", &format!("db:{first}"));
        run.assert_prints(20, "get pod db-2", &format!("db:{last}"));
    }
}

#[test]
fn a_stateful_set_waits_for_min_ready_seconds_and_stops_at_its_partition() {
    let patch = json!({"minReadySeconds": 10, "updateStrategy": {"rollingUpdate": {"partition": 1}}});
    let mut run = start(&[workload("StatefulSet", "db", patch)], json!([{"at": "1s", "kind": "set_image"}]));
    run.assert_prints(40, "rollout status sts/db", "complete");
    assert_eq!(run.logged("to recreate it"), [1, 15]);
}

#[test]
fn objects_with_one_name_stay_apart_by_namespace_and_kind() {
    let within = |namespace: &str, mut object: Value| {
        object["metadata"]["namespace"] = namespace.into();
        object
    };
    let objects = [
        within("live", deployment(json!({}))),
        within("live", service("shop", "ClusterIP")),
        within("test", deployment(json!({"replicas": 1}))),
        within("test", service("shop", "NodePort")),
        within("test", workload("StatefulSet", "shop", json!({"replicas": 1}))),
    ];
    let mut run = start(&objects, json!([apply("1s", within("test", deployment(json!({"replicas": 4}))))]));
    assert_eq!(run.at(0).metrics(["desired_pods"]), [5]);
    run.assert_prints(10, "get deploy", "shop 3/3 3 3 shop:v1 shop.test 4/4");
    assert_eq!(run.metrics(["endpoints"]), [5]);
}

#[test]
fn the_console_tells_containers_and_revisions_apart() {
    let mut run = start(&[deployment(json!({"sidecar": {"name": "proxy", "image": "proxy:v1"}}))], json!([]));
    for (second, line, expected) in [
        (1, "set image deploy/shop proxi=proxy:v2", "no container named “proxi”. Did you mean “proxy”?"),
        (1, "set image deploy/shop proxy=proxy:v2", ""),
        (20, "get pod shop-b1", "2/2 Running 0 worker1 shop:v1,proxy:v2"),
        (20, "set image deploy/shop shop=shop:v2 proxy=proxy:v3-broken", ""),
        (40, "get pod shop-c1", "1/2 CrashLoopBackOff"),
        (
            40,
            "rollout history deploy/shop",
            "1 shop:v1,proxy:v1 <none> 2 shop:v1,proxy:v2 <none> 3 shop:v2,proxy:v3-broken",
        ),
        (40, "rollout history deploy/shop --revision=2", "shop shop:v1 proxy proxy:v2"),
        (
            40,
            "get events --field-selector type=Warning,reason!=Unhealthy",
            "MESSAGE 13s Warning BackOff pod/shop-c1",
        ),
        (
            40,
            "describe deploy shop",
            "Normal ScalingReplicaSet controller1 scales ReplicaSet shop-a from 3 to 2",
        ),
        (40, "describe node worker1", "Events: <none>"),
        (40, "rollout undo deploy/shop --to-revision=7", "no revision 7. Its history has: 1, 2, 3."),
        (40, "rollout undo deploy/shop --to-revision 1", ""),
        (60, "get deploy", "shop 3/3 3 3 shop:v1,proxy:v1"),
        (
            60,
            "rollout history deploy/shop",
            "CAUSE 2 shop:v1,proxy:v2 <none> 3 shop:v2,proxy:v3-broken <none> 4 shop:v1,",
        ),
    ] {
        run.assert_prints(second, line, expected);
    }
    run.0.seek(0);
    assert_eq!(run.kubectl("get events"), "No resources found.");
}
