//! Which manifests open, and what netsplit says about them.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::manifest::Manifest;
use netsplit_lab::scenario::{Problems, read};
use netsplit_sim::time::SECOND;
use netsplit_system_kubernetes::spec::Object;
use serde_json::{Value, json};

use super::builders::{deployment, document, manifest, object, service, workload};
use super::manifests::SHOP;
use super::support::Run;

fn open(document: &Value) -> Result<Experiment, Problems> {
    Experiment::open(&read(&document.to_string(), catalog())?)
}

#[test]
fn users_call_the_most_exposed_service_unless_the_scenario_chooses() {
    let backend = json!({"http": {"paths": [{"path": "/", "backend": {"service": {"name": "cart"}}}]}});
    let ingress = object("networking.k8s.io/v1", "Ingress", "shop", json!({"rules": [backend]}));
    let application = |kind: &str| -> Vec<Value> {
        let parts = [
            ("cache", "ClusterIP", 1),
            ("cart", "ClusterIP", 2),
            ("store", kind, 3),
            ("web-ui", "ClusterIP", 4),
        ];
        let part = |(name, kind, replicas)| {
            [service(name, kind), workload("Deployment", name, json!({"replicas": replicas}))]
        };
        parts.into_iter().flat_map(part).chain([service("unused", "LoadBalancer")]).collect()
    };
    for (objects, endpoints, warning) in [
        (application("ClusterIP"), 4, "Service web-ui. This is a guess"),
        (application("NodePort"), 3, "Service store, because its type is NodePort. To call another"),
        ([application("LoadBalancer"), vec![ingress]].concat(), 2, "Service cart, because an Ingress"),
    ] {
        let mut document = document(&objects, &json!({}));
        let mut run = Run::new(document.clone(), json!([]), json!([]));
        assert_eq!(run.at(1).metrics(["endpoints"]), [endpoints]);
        assert!(run.0.diagnostics().document_warnings()[0].contains(warning), "{warning}");
        document["system"]["service"] = json!("cache");
        let mut run = Run::new(document.clone(), json!([]), json!([]));
        assert_eq!(run.at(1).metrics(["endpoints"]), [1]);
        assert!(run.0.scenario().to_json().contains("\"service\""));
        document["system"]["service"] = json!("cash");
        assert!(
            open(&document).err().unwrap().to_string().starts_with("system.service: The manifest has no")
        );
    }
}

#[test]
fn a_web_port_outranks_a_suggestive_name_and_a_service_can_select_one_stateful_pod() {
    let one_pod = json!({"statefulset.kubernetes.io/pod-name": "db-1"});
    let exporter = json!([{"name": "http-metrics", "port": 9101}]);
    let objects = [
        workload("StatefulSet", "db", json!({})),
        object("v1", "Service", "db-proxy", json!({"selector": {"app": "db"}, "ports": exporter})),
        object("v1", "Service", "console", json!({"selector": one_pod, "ports": [{"port": 80}]})),
    ];
    assert_eq!(Manifest::parse(&manifest(&objects)).unwrap().warnings(), []);
    Run::new(document(&objects, &json!({})), json!([]), json!([])).assert_prints(
        1,
        "get ep console",
        "=db-1 db-1",
    );
    assert_eq!(Manifest::parse(&manifest(&objects)).unwrap().services(), ["console", "db-proxy"]);
}

#[test]
fn requests_to_a_service_with_a_mistyped_selector_fail() {
    let objects = [service("shp", "ClusterIP"), deployment(json!({}))];
    let mut run = Run::new(document(&objects, &json!({})), json!([]), json!([]));
    assert_eq!(run.at(2).metrics(["endpoints"]), [0]);
    assert!(run.failures(0..2) > 0);
    assert!(run.0.diagnostics().document_warnings().concat().contains("does not match any workload"));
}

#[test]
fn a_mistyped_selector_does_not_send_users_to_another_service() {
    let front = |name: &str, kind: &str, app: &str| {
        object(
            "v1",
            "Service",
            name,
            json!({"type": kind, "selector": {"app": app}, "ports": [{"port": 80}]}),
        )
    };
    let custom = |kind| object("monitoring.coreos.com/v1", kind, "main", json!({}));
    for (others, called) in [
        (vec![front("shop", "LoadBalancer", "shp"), custom("Prometheus")], "shop"),
        (vec![front("shop", "ClusterIP", "store")], "shop"),
        (vec![front("public", "ClusterIP", "shp")], "public"),
        (vec![front("public", "NodePort", "store"), custom("ServiceMonitor")], "public"),
        // These Services may have pods that are not simulated.
        (vec![front("public", "NodePort", "prometheus"), custom("Prometheus")], "redis"),
        (vec![front("public", "NodePort", "agent"), workload("DaemonSet", "agent", json!({}))], "redis"),
        (vec![front("public", "ClusterIP", "store")], "redis"),
    ] {
        let base = [
            service("redis", "ClusterIP"),
            workload("Deployment", "redis", json!({})),
            deployment(json!({})),
        ];
        let objects = [&base, &others[..]].concat();
        assert_eq!(Manifest::parse(&manifest(&objects)).unwrap().services()[0], called, "{others:?}");
        let mut run = Run::new(document(&objects, &json!({})), json!([]), json!([]));
        assert_eq!(run.at(2).failure_percent(0..2), if called == "redis" { 0 } else { 100 });
    }
    let text = manifest(&[
        deployment(json!({})),
        object("v1", "Service", "shop", json!({"selctor": {"app": "shop"}, "clusterIP": "None"})),
    ]);
    assert!(Manifest::parse(&text).unwrap().warnings()[0].text.contains("Did you mean “selector”?"));
}

#[test]
fn users_call_a_workload_with_pods_if_no_service_has_any() {
    let mut pod = object("v1", "Pod", "agent-x", json!({"containers": [{"name": "a", "image": "a"}]}));
    pod["metadata"]["labels"] = json!({"app": "agent"});
    let mut namesake = service("agent", "ClusterIP");
    namesake["metadata"]["name"] = json!("shop");
    let agent = || service("agent", "LoadBalancer");
    for (others, added, cause) in [
        (vec![agent(), workload("DaemonSet", "agent", json!({}))], "shop", "those of DaemonSet agent."),
        (vec![agent(), pod], "shop", "those of Pod agent-x."),
        (
            vec![agent(), workload("Deployment", "agent", json!({"replicas": 0}))],
            "shop",
            "one of these: agent.",
        ),
        (vec![namesake, workload("DaemonSet", "agent", json!({}))], "shop-pods", "those of DaemonSet agent."),
    ] {
        let own = others[0]["metadata"]["name"].clone();
        let mut document = document(&[others, vec![deployment(json!({}))]].concat(), &json!({}));
        let mut run = Run::new(document.clone(), json!([]), json!([]));
        assert_eq!((run.at(2).metrics(["endpoints"]), run.failures(0..2)), ([3], 0), "{cause}");
        let warnings = run.0.diagnostics().document_warnings().join("\n");
        assert!(
            warnings.contains(&format!("added Service named {added}.")) && warnings.contains(cause),
            "{warnings}"
        );
        for (name, endpoints) in [(json!(added), 3), (own, 0)] {
            document["system"]["service"] = name;
            let mut run = Run::new(document.clone(), json!([]), json!([]));
            assert_eq!(run.at(1).metrics(["endpoints"]), [endpoints]);
            assert_eq!(
                run.0.diagnostics().document_warnings().concat().contains("requests fail"),
                endpoints == 0
            );
        }
    }
    let without_services = [workload("Deployment", "idle", json!({"replicas": 0})), deployment(json!({}))];
    let mut run = Run::new(document(&without_services, &json!({})), json!([]), json!([]));
    assert_eq!(run.at(1).metrics(["endpoints"]), [3]);
}

#[test]
fn numbers_have_the_spellings_of_yaml_1_1() {
    let text = manifest(&[deployment(json!({"replicas": 777}))]);
    for (spelling, replicas) in
        [("0x1F", 31), ("010", 8), ("0o10", 8), ("0b11", 3), ("1_0", 10), ("!!int \"3\"", 3), ("1500", 1000)]
    {
        let parsed = Manifest::parse(&text.replace("777", &format!(" {spelling}"))).expect(spelling);
        assert!(
            matches!(&parsed.objects[..], [Object::Workload(shop)] if shop.replicas == Some(replicas)),
            "{spelling}"
        );
        assert_eq!(parsed.warnings().len(), usize::from(replicas == 1000), "{spelling}");
    }
}

#[test]
fn unusual_objects_that_the_api_accepts_open() {
    let target = json!({"type": "Utilization", "averageValue": "500m"});
    let autoscaler = json!({
        "scaleTargetRef": {"kind": "Deployment", "name": "My_Shop"}, "minReplicas": 1200, "maxReplicas": 2000,
        "metrics": [{"type": "Resource", "resource": {"name": "cpu", "target": target}}],
    });
    for object in [
        object("autoscaling/v2", "HorizontalPodAutoscaler", "shop", autoscaler),
        object("policy/v1", "PodDisruptionBudget", "My_Budget", json!({"minAvailable": 1.0, "selector": {}})),
        object("policy/v1", "PodDisruptionBudget", "empty", Value::Null),
        workload("StatefulSet", "db", json!({"revisionHistoryLimit": -1})),
    ] {
        Manifest::parse(&manifest(&[deployment(json!({})), object])).unwrap();
    }
    assert!(Manifest::parse(&manifest(&[deployment(json!({"revisionHistoryLimit": -1}))])).is_err());
}

#[test]
fn manifests_that_the_api_accepts_can_be_opened() {
    for (from, to) in [
        ("      app: shop\n", "      app: other\n      app: shop\n"),
        ("{name: db}", "{name: shop}"),
        ("{name: db}", &format!("{{name: {}}}", "d".repeat(100))),
        ("maxReplicas: 8", "maxReplicas: 5000"),
        ("\"50%\"", "2000"),
        ("{name: db}", "{generateName: db-}"),
        ("0.25", "250000u"),
        ("1.5Gi", "+15e8"),
        ("1.5Gi", "1_500_000_000"),
        ("{name: db}", "{name: '', generateName: db-}"),
        (
            "          image: shop:1.4\n",
            "          image: shop:1.4\n          args: [-, oN, \"it\\'s\", -]\n",
        ),
        ("tolerationSeconds: 20", "tolerationSeconds: -1"),
        ("      minAvailable: 2\n", ""),
        ("  strategy:\n", "  strategy:\n    type: \"\"\n"),
        ("image: shop:1.4", "image: \"shop:1.4\"# pinned"),
        (
            "          image: shop:1.4\n",
            "          image: shop:1.4\n          args: [\n          \"a\",\n        b\n          ]\n",
        ),
        (
            "metadata: {name: settings}",
            "metadata: {name: settings}\ndata:\n  text: \"one\ntwo\"\n  more: 'it''s\nlong'",
        ),
        (
            "metadata: {name: settings}",
            "metadata: {name: settings}\ndata:\n  page: |\n    {{ .Title }}\n    \t```\n---\n# Empty\n---",
        ),
        ("kind: ConfigMap", "kind: AllowList\nitems: [a, b]"),
    ] {
        assert!(SHOP.contains(from), "{from}");
        let parsed = Manifest::parse(&SHOP.replacen(from, to, 1));
        assert!(parsed.as_ref().is_ok_and(|manifest| manifest.objects.len() >= 4), "{to}: {parsed:?}");
    }
    let json_objects = format!("{:#}\n{:#}", deployment(json!({})), service("shop", "ClusterIP"));
    assert_eq!(Manifest::parse(&json_objects).unwrap().objects.len(), 2);
    let twice =
        Manifest::parse(&manifest(&[deployment(json!({})), deployment(json!({"replicas": 7}))])).unwrap();
    assert!(matches!(&twice.objects[..], [Object::Workload(shop)] if shop.replicas == Some(7)));
    assert!(twice.warnings()[0].text.contains("defined twice"));
    let joined = Manifest::parse(&SHOP.replacen("---\n", "", 1)).unwrap();
    assert!(joined.warnings()[0].text.contains("---"));
}

#[test]
fn manifests_that_the_api_rejects_are_errors() {
    let in_container = |container: Value| deployment(json!({"container": container}));
    let mut outdated = deployment(json!({}));
    outdated["apiVersion"] = json!("extensions/v1beta1");
    for (object, cause) in [
        (outdated, "Use apiVersion: apps/v1"),
        (
            deployment(json!({"strategy": {"type": "Recreate", "rollingUpdate": {"maxSurge": 1}}})),
            "type is Recreate",
        ),
        (deployment(json!({"strategy": {"rollingUpdate": {"maxUnavailable": "150%"}}})), "limit of 100%"),
        (deployment(json!({"replicas": "3"})), "without quotes"),
        (
            deployment(json!({"minReadySeconds": 30, "progressDeadlineSeconds": 30})),
            "greater than minReadySeconds",
        ),
        (deployment(json!({"pod": {"restartPolicy": "Never"}})), "Expected: Always"),
        (deployment(json!({"template": {"metadata": {"labels": {"version": 1.5}}}})), "Put 1.5 in quotes"),
        (deployment(json!({"sidecar": {"name": "shop", "image": "logs"}})), "defined twice"),
        (in_container(json!({"livenessProbe": {"periodSeconds": 1}})), "exactly one of"),
        (in_container(json!({"livenessProbe": {"grpc": {"port": 1}, "successThreshold": 2}})), "must be 1"),
        (
            in_container(json!({"resources": {"requests": {"cpu": 2}, "limits": {"cpu": "1500m"}}})),
            "limit of 1500m",
        ),
        (in_container(json!({"env": [{"name": "PORT", "value": 80}]})), "Put 80 in quotes"),
        (in_container(json!({"volumeMounts": [{"name": "data", "mountPath": "/"}]})), "volume “data”"),
        (in_container(json!({"ports": [{"containerPort": 70_000}]})), "65535"),
        (object("v1", "Service", "shop", json!({"selector": {"app": "shop"}})), "spec.ports is missing"),
    ] {
        let errors = Manifest::parse_all(&manifest(&[object])).unwrap_err();
        assert!(matches!(&errors[..], [error] if error.text.contains(cause)), "{cause}: {errors:?}");
    }
}

#[test]
fn the_api_accepts_a_stateful_set_with_invalid_pods_and_a_negative_grace_period() {
    let mount = json!({"volumeMounts": [{"name": "data", "mountPath": "/"}]});
    let set = workload(
        "StatefulSet",
        "db",
        json!({"container": mount, "pod": {"terminationGracePeriodSeconds": -1}}),
    );
    let parsed = Manifest::parse(&manifest(&[set])).unwrap();
    assert!(parsed.warnings()[0].text.contains("could not create its pods"));
    assert_eq!(parsed.objects[0].template().unwrap().grace_period, SECOND);
}

#[test]
fn deployments_stand_in_for_other_workloads_if_there_is_no_deployment() {
    let pod_spec = json!({"restartPolicy": "Never", "containers": [{"name": "shop", "image": "shop:v1"}]});
    let pod = object("v1", "Pod", "shop-x", pod_spec);
    let mut owned_pod = pod.clone();
    owned_pod["metadata"]["ownerReferences"] = json!([{"kind": "ReplicaSet", "name": "shop"}]);
    let mut controller = workload("ReplicationController", "shop", json!({"replicas": 4, "selector": null}));
    controller["apiVersion"] = json!("v1");
    let daemon_set = workload("DaemonSet", "shop", json!({"replicas": null}));
    for (objects, pods, warning) in [
        (vec![pod], 1, "Pod shop-x runs as a Deployment"),
        (vec![owned_pod, workload("ReplicaSet", "shop", json!({"replicas": 2}))], 2, "ReplicaSet shop runs"),
        (vec![controller], 4, "ReplicationController shop runs"),
        (vec![daemon_set.clone(), service("shop", "ClusterIP")], 3, "one pod on each worker"),
        (
            vec![daemon_set, workload("Deployment", "web", json!({"replicas": 1}))],
            1,
            "Line 2: DaemonSet shop",
        ),
    ] {
        let mut run = Run::new(document(&objects, &json!({})), json!([]), json!([]));
        assert_eq!(run.at(2).metrics(["ready_pods", "endpoints"]), [pods, pods], "{warning}");
        assert_eq!(run.failures(0..2), 0);
        assert!(run.0.diagnostics().document_warnings()[0].contains(warning), "{warning}");
    }
    let batch = [object("batch/v1", "CronJob", "report", json!({})), service("shop", "ClusterIP")];
    let error = open(&document(&batch, &json!({}))).err().unwrap().to_string();
    assert!(error.contains("only these kinds: CronJob, Service. Add a Deployment"), "{error}");
}

#[test]
fn a_link_from_before_validation_keeps_opening_even_after_it_is_saved_again() {
    let invalid = [deployment(json!({"replicas": "3", "pod": {"affinity": "none"}}))];
    let mut document = document(&invalid, &json!({}));
    document["actions"] = json!([{"at": "1s", "kind": "apply", "manifest": manifest(&invalid)}]);
    assert_eq!(open(&document).err().unwrap().list.len(), 2);
    document["semantics"] = json!({"engine": 5, "algorithm": 2});
    assert!(open(&document).is_err());
    document["semantics"]["algorithm"] = json!(1);
    let saved_again = Experiment::open(&open(&document).unwrap().scenario()).unwrap();
    assert!(saved_again.diagnostics().document_warnings()[0].contains("A real cluster would reject this."));
}

#[test]
fn a_hook_serves_for_the_sleeps_before_it_stops_the_application() {
    for (command, seconds, is_listed) in [
        (json!(["/bin/sleep", "7"]), 7, false),
        (json!(["bash", "-ec", "sleep 3 && /bin/sleep 4s\n"]), 7, false),
        (json!(["sh", "-c", "touch /tmp/drain; sleep 7; kill 1; sleep 9"]), 7, true),
        (json!(["sh", "-c", "nginx -s quit; while pgrep nginx; do sleep 1; done"]), 0, true),
        (json!(["sh", "-c", "sleep $DELAY"]), 0, true),
    ] {
        let shop =
            deployment(json!({"container": {"lifecycle": {"preStop": {"exec": {"command": command}}}}}));
        let parsed = Manifest::parse(&manifest(&[shop])).unwrap();
        let [Object::Workload(shop)] = &parsed.objects[..] else { panic!("{parsed:?}") };
        assert_eq!(
            (shop.template.pre_stop / SECOND, parsed.ignored_summary()[0].len()),
            (seconds, is_listed.into()),
            "{command}"
        );
    }
}

#[test]
fn a_large_chart_gets_enough_workers_and_a_short_report() {
    let (services, padding) = (120, "x".repeat(5_000));
    let mut objects = Vec::new();
    for index in 0..services {
        let name = format!("part{index}");
        let container =
            json!({"env": [{"name": "A", "value": "b"}], "resources": {"limits": {"cpu": "200m"}}});
        objects.push(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"a": padding}}));
        objects.push(workload("Deployment", &name, json!({"replicas": 2, "container": container})));
        objects.push(service(&name, if index == services - 1 { "LoadBalancer" } else { "ClusterIP" }));
    }
    let mut document = document(&objects, &json!({}));
    let crowded = open(&document).unwrap();
    let warnings = crowded.diagnostics().document_warnings();
    assert!(warnings[1].contains("fit on 15 workers"), "{warnings:?}");
    assert!(
        warnings[2].contains("can change the outcome") && warnings[2].contains("limits (and 119 more)"),
        "{warnings:?}"
    );
    assert!(warnings.concat().len() < 1_000, "{warnings:?}");

    let mut system = crowded.document().system.clone();
    Manifest::parse(&manifest(&objects)).unwrap().add_workers(&mut system);
    document["system"]["nodes"] = json!(system.nodes);
    let mut run = Run::new(document, json!([]), json!([]));
    assert_eq!(run.at(2).metrics(["ready_pods", "endpoints"]), [2 * services, 2]);
    assert_eq!(run.failures(0..2), 0);
}
