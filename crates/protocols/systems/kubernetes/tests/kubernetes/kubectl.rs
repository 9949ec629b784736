//! Commands in the console and in documents.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::kubernetes::{self, REPLACED_BY_MANIFEST, Resource, Response, spec};
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::{Problems, read};
use netsplit_sim::time::SECOND;
use serde_json::{Value, json};

use super::manifests::SHOP;

fn open(system: Value, actions: Value) -> Result<Experiment, Problems> {
    let document = json!({"version": 1, "duration": "5m", "system": system, "workload": {"clients": 0}, "actions": actions});
    Experiment::open(&read(&document.to_string(), catalog())?)
}

fn cluster() -> Experiment {
    open(json!("kubernetes"), json!([])).unwrap()
}

fn interpret(run: &Experiment, line: &str) -> Result<Response, String> {
    kubernetes::kubectl(run, "").unwrap().interpret(line)
}

fn perform(run: &mut Experiment, line: &str) {
    let Response::Actions(actions) = interpret(run, line).unwrap() else { panic!("{line} changes nothing") };
    for action in actions {
        run.edit().inject_action(action).unwrap();
    }
    run.advance(run.now() + 20 * SECOND, u64::MAX);
}

#[track_caller]
fn assert_prints(run: &Experiment, line: &str, expected: &str) {
    let (Response::Output(text) | Response::Watch(text)) = interpret(run, line).unwrap() else {
        panic!("{line} prints nothing")
    };
    assert!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains(expected), "{text}");
}

#[test]
fn commands_change_the_cluster_and_replay_from_the_document() {
    let mut run = cluster();
    for (command, query, expected) in [
        ("scale deploy web --replicas 2", "get deploy", "web 2/2 2 2 web:v1"),
        ("set image deploy/web web=web:v2-missing", "get pods", "ImagePullBackOff"),
        ("rollout undo deploy/web", "rollout status deploy/web", "complete"),
        ("drain worker1 --ignore-daemonsets", "get nodes", "worker1 Ready,SchedulingDisabled 0"),
        ("delete pods -l app=web", "get pods", "web-a8 1/1"),
        ("autoscale deploy web --min=3 --max=5", "get all", "/80% 3 5 3"),
    ] {
        perform(&mut run, command);
        assert_prints(&run, query, expected);
    }
    let mut replay = Experiment::open(&read(&run.document().to_json(), catalog()).unwrap()).unwrap();
    replay.advance(run.now(), u64::MAX);
    assert_eq!(replay.trace_hash(), run.trace_hash());
    run.seek(20 * SECOND);
    assert_prints(&run, "get deploy", "web 2/2");
}

#[test]
fn common_spellings_mean_the_same() {
    let run = cluster();
    for (canonical, spelling) in [
        ("scale deployment/web --replicas=5", "$ kubectl -n default scale --replicas 5 deployments.apps web"),
        ("scale deployment/web --replicas=5", "Kubectl scale web —replicas=\"5\" # more"),
        ("set image deployment/web web=web:v2", "k set image deploy web '*=web:v2' --record"),
        ("delete pod web-a1 --force", "delete po/a1 --grace-period=0 --force=true"),
        ("drain worker2", "drain node/worker2 --force --delete-emptydir-data"),
        ("get pods", "get po -A -owide -l app=web"),
    ] {
        assert_eq!(interpret(&run, spelling), Ok(interpret(&run, canonical).unwrap()), "{spelling}");
    }
}

#[test]
fn mistakes_are_explained_and_do_nothing() {
    let run = cluster();
    for (line, expected) in [
        ("scal deploy/web", "Did you mean “scale”?"),
        ("scale deploy/web", "--replicas=5"),
        ("scale deploy/web --replicas=-1", "from 0 to"),
        ("drain worker-1", "There is no node named “worker-1”. Did you mean “worker1”?"),
        ("get pods -n kube-system", "kube-system is not simulated"),
        ("delete pods", "Usage"),
        ("delete pod web-a1 --dry-run=client", "--dry-run=client is not supported"),
        ("rollout undo deploy/web", "no earlier revision"),
        ("get ingress", "not a simulated resource"),
    ] {
        let error = interpret(&run, line).unwrap_err();
        assert!(error.contains(expected), "{line}: {error}");
    }
}

#[test]
fn a_cluster_starts_from_one_manifest_and_applies_another() {
    let apply = json!([{"at": "1s", "kind": "apply", "manifest": SHOP.replace("shop:1.4", "shop:1.5")}]);
    let mut run = open(json!({"algorithm": "kubernetes", "manifest": SHOP}), apply).unwrap();
    assert_eq!(run.document().system.manifest.as_deref(), Some(SHOP));
    assert!(run.diagnostics().document_warnings().concat().contains("Line 41: ConfigMap settings"));
    assert_prints(&run, "get pod db-0", "1/1 Running");
    run.advance(30 * SECOND, u64::MAX);
    assert_prints(&run, "get deploy", "shop 3/3 3 3 shop:1.5");
}

#[test]
fn invalid_actions_name_their_field() {
    for (action, expected) in [
        (json!({"at": "1s", "kind": "scale"}), "actions[0].replicas"),
        (
            json!({"at": "1s", "kind": "drain_node", "node": "etcd1"}),
            "actions[0].node: etcd1 is not a worker",
        ),
        (json!({"at": "1s", "kind": "apply", "manifest": "\nspec: {}"}), "actions[0].manifest: Line 2"),
    ] {
        let error = open(json!("kubernetes"), json!([action])).err().unwrap().to_string();
        assert!(error.starts_with(expected), "{error}");
    }
}

#[test]
fn applying_the_same_manifest_after_a_restart_starts_no_rollout() {
    let actions = json!([
        {"at": "1s", "kind": "rollout_restart", "workload": "shop"},
        {"at": "90s", "kind": "apply", "manifest": SHOP},
    ]);
    let mut run = open(json!({"algorithm": "kubernetes", "manifest": SHOP}), actions).unwrap();
    run.advance(89 * SECOND, u64::MAX);
    assert_prints(&run, "rollout status deploy/shop", "complete");
    let pods = interpret(&run, "get pods");
    run.advance(95 * SECOND, u64::MAX);
    assert_eq!(interpret(&run, "get pods"), pods);
}

#[test]
fn the_settings_that_a_manifest_replaces_have_no_effect() {
    let params = json!({
        "replicas": 9, "kind": "stateful_set", "max_surge": 0, "max_unavailable": 90, "progress_deadline": "1s",
        "min_available": 9, "pre_stop": "9s", "termination_grace_period": "1s", "cpu_request": 9000,
        "readiness_probe": "database", "liveness_probe": "none", "startup_probe": true, "probe_period": "1s",
        "probe_timeout": "9s", "failure_threshold": 1, "autoscaler": true, "min_replicas": 9, "max_replicas": 9,
        "target_utilization": 1, "toleration": "1s",
    });
    assert!(params.as_object().unwrap().keys().eq(REPLACED_BY_MANIFEST));
    let [changed, default] = [params, json!({})].map(|params| {
        let system = json!({"algorithm": "kubernetes", "manifest": SHOP, "params": params});
        let mut run = open(system, json!([{"at": "1s", "kind": "set_image"}])).unwrap();
        run.advance(60 * SECOND, u64::MAX);
        run.trace_hash()
    });
    assert_eq!(changed, default);
}

#[test]
fn a_replaced_stateful_pod_keeps_its_place_in_the_list() {
    let system = json!({"algorithm": "kubernetes", "params": {"kind": "stateful_set", "replicas": 3}});
    let mut run = open(system, json!([])).unwrap();
    perform(&mut run, "delete pod web-1");
    let rows = kubernetes::kubectl(&run, "").unwrap().status.rows(Resource::Pods);
    assert!(rows.iter().map(|row| &row.name).eq(["web-0", "web-1", "web-2"]));
}

#[test]
fn the_next_image_keeps_its_variant_but_not_its_defect() {
    let images = ["postgres:16-alpine", "web:v2-broken", "shop:1.4.9"].map(spec::next_image);
    assert_eq!(images, ["postgres:17-alpine", "web:v3", "shop:1.4.10"]);
}

#[test]
fn a_rollout_of_a_sidecar_is_named_after_the_image_that_changes() {
    let shop =
        super::builders::deployment(json!({"sidecar": {"name": "proxy", "image": "example.org/proxy:v1"}}));
    let mut run = super::builders::start(&[shop], json!([]));
    run.at(1);
    assert!(run.kubectl("set env deployment/shop A=b").contains("but not “set env”"));
    assert!(run.kubectl("rollout pause deployment/shop").contains("no command “rollout pause”"));
    run.kubectl("set image deployment/shop proxy=example.org/proxy:v2");
    run.assert_prints(3, "get events", "starts shop-b1 with the images shop:v1, example.org/proxy:v2");
    let scene = format!("{:?}", stage_snapshot(&run.0, &run.0.frame(), None, &[]).scene);
    assert!(scene.contains("ReplicaSet v1/v1") && scene.contains("ReplicaSet v1/v2"), "{scene}");
}
