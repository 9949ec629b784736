//! Services that autoscale, and the CPU use of pods.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::design::designs;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_system_design::{Category, SpanKind};
use netsplit_testkit::documents::{advance, open, run, validate};
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

/// A service whose instances can each serve 20 requests a second. It gets 100 a second for 8 s, and then 2. The users
/// call it through a part of the system `front`, if there is one.
fn shop(front: Option<&str>) -> Value {
    let traffic = json!({"rate": 2, "write_share": 1, "traffic": "flash_sale", "peak_factor": 50, "peak_at": "0s", "peak_for": "8s"});
    let params = json!({"workers": 2, "queue_limit": 2, "work": "100ms", "max_instances": 4, "target_load": 0.45,
        "scale_interval": "2s", "startup_time": "1500ms", "scale_down_delay": "4s"});
    let mut systems = vec![
        json!({"name": "users", "system": "users", "nodes": 20, "params": traffic, "calls": front.map_or("shop", |_| "front")}),
        json!({"name": "shop", "system": "service", "nodes": 2, "params": params}),
    ];
    systems.extend(front.map(|system| match system {
        "global_balancer" => json!({"name": "front", "system": system, "regions": ["shop"]}),
        "service" => json!({"name": "front", "system": system, "steps": [{"do": "call", "to": "shop"}]}),
        _ => json!({"name": "front", "system": system, "calls": "shop"}),
    }));
    design("20s", systems.into(), json!([]))
}

fn set(document: &mut Value, part: usize, params: &Value) {
    for (id, value) in params.as_object().expect("an object") {
        document["systems"][part]["params"][id] = value.clone();
    }
}

fn instances_at(experiment: &mut Experiment, millis: u64) -> u32 {
    advance(experiment, millis * MILLISECOND);
    run_of(experiment).workers(index_of(experiment, "shop")).instances
}

/// Returns when each request to an instance beyond the first two started and ended, in milliseconds.
fn served_by_added_instances(experiment: &Experiment) -> Vec<(u64, u64)> {
    let (run, nodes) = (run_of(experiment), run_of(experiment).nodes(1));
    let spans = run.ended_spans().filter(|span| span.kind == SpanKind::Serve);
    let spans = spans.filter(|span| (nodes.start + 2..nodes.end).contains(&span.node));
    spans.map(|span| (span.start / MILLISECOND, span.end / MILLISECOND)).collect()
}

#[test]
fn instances_get_requests_only_while_they_are_in_service() {
    let balancers = designs().parts().iter().filter(|decl| decl.category == Category::Balancer);
    let fronts =
        balancers.map(|decl| decl.algorithm.id.as_str()).chain(["cdn", "global_balancer", "service"]);
    for front in fronts.map(Some).chain([None]) {
        let mut experiment = open(&shop(front));
        let counts = [3499, 3501, 11_999, 12_001, 20_000].map(|at| instances_at(&mut experiment, at));
        assert_eq!(counts, [2, 4, 4, 2, 2], "{front:?}");
        let served = served_by_added_instances(&experiment);
        assert!(served.len() > 50, "{front:?}");
        assert!(served.iter().all(|(start, _)| (3500..12_010).contains(start)), "{front:?}");
    }
}

#[test]
fn the_number_of_instances_follows_the_busier_of_workers_and_cpu() {
    // The traffic keeps 5 workers or cores busy, so 4 instances with 2 each have a load of 62.5%.
    for (params, expected) in [
        (json!({"target_load": 0.45}), 6),
        (json!({"target_load": 0.45, "workers": 100, "cpu": 2}), 6),
        (json!({"target_load": 0.45, "cpu": 100}), 6),
        (json!({"target_load": 0.45, "workers": 100}), 4),
        // This is within the tolerance.
        (json!({"target_load": 0.6}), 4),
        // One step at most doubles the number.
        (json!({"target_load": 0.1}), 8),
    ] {
        let mut document = shop(None);
        document["systems"][0]["params"] = json!({"rate": 500});
        document["systems"][1]["nodes"] = 4.into();
        set(
            &mut document,
            1,
            &json!({"work": "10ms", "queue_limit": 0, "max_instances": 20, "scale_interval": "4s"}),
        );
        set(&mut document, 1, &params);
        assert_eq!(instances_at(&mut open(&document), 6000), expected, "{params}");
    }
}

#[test]
fn a_removed_instance_finishes_its_requests() {
    for front in [None, Some("round_robin")] {
        let mut document = shop(front);
        set(&mut document, 0, &json!({"rate": 10, "peak_factor": 10}));
        set(&mut document, 1, &json!({"workers": 50, "work": "1s", "queue_limit": 0}));
        let mut experiment = open(&document);
        let removed_at =
            (4..20).map(|second| second * 1000).find(|at| instances_at(&mut experiment, at + 1) == 2);
        advance(&mut experiment, 20 * SECOND);
        let last_end = served_by_added_instances(&experiment).into_iter().map(|(_, end)| end).max();
        assert!(removed_at.is_some() && last_end > removed_at);
        assert_eq!(totals(&experiment, "users").failed, 0);
    }
}

#[test]
fn callers_learn_the_number_after_a_restart_or_a_pause() {
    for front in ["service", "round_robin"] {
        for (kind, at, length) in [("crash", "3s", "2s"), ("crash", "4s", "1s"), ("pause", "3s", "2s")] {
            let mut document = shop(Some(front));
            document["faults"] = json!([{"at": at, "for": length, "kind": kind, "node": "front"}]);
            let served = served_by_added_instances(&run(&document));
            assert!(served.iter().any(|(start, _)| (5000..5500).contains(start)), "{front} {kind} {at}");
        }
    }
}

#[test]
fn an_instance_that_is_not_in_service_is_not_an_outage() {
    let mut document = shop(Some("round_robin"));
    document["systems"][0]["params"] = json!({"rate": 5});
    document["faults"] = json!([{"at": "1s", "kind": "crash", "node": "shop.n4"}]);
    let experiment = run(&document);
    let stats = run_of(&experiment).stats(1);
    assert_eq!((stats.nodes, stats.nodes_up, totals(&experiment, "users").failed), (2, 2, 0));
}

#[test]
fn scaling_is_logged_and_survives_rewinding_and_replays() {
    let mut experiment = run(&shop(Some("round_robin")));
    let log = experiment.event_log().entries(0, usize::MAX);
    for phrase in ["scales shop from 2 to 4 instances", "shop.n4 is ready", "shop.n3 is taken out of service"]
    {
        assert_eq!(log.iter().filter(|entry| entry.sentence.contains(phrase)).count(), 1, "{phrase}");
    }
    let served = served_by_added_instances(&experiment);
    experiment.seek(3 * SECOND);
    assert_eq!([3000, 4000, 20_000].map(|at| instances_at(&mut experiment, at)), [2, 4, 2]);
    assert_eq!(served_by_added_instances(&experiment), served);
    assert!(experiment.advance_part("front", u64::MAX));
    let balancer = run_of(&experiment).member(2).expect("a member").simulation();
    assert_eq!(
        experiment.part("front").expect("a member").trace_hash(),
        format!("{:032x}", balancer.trace_hash())
    );
}

/// Three pods on three nodes, which get 50 requests a second of 100 ms each, and so use 5 cores.
fn on_kubernetes(cluster: &Value) -> Value {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "k8s"},
        {"name": "shop", "system": "service", "params": {"work": "100ms"}},
        {"name": "k8s", "system": "kubernetes", "nodes": 3, "params": {"replicas": 3}, "calls": "shop"},
    ]);
    let mut document = design("10s", systems, json!([]));
    set(&mut document, 2, cluster);
    document
}

#[test]
fn kubernetes_sees_the_cpu_time_that_pods_use() {
    let mut document =
        on_kubernetes(&json!({"autoscaler": true, "cpu_request": 1000, "target_utilization": 90}));
    document["duration"] = "60s".into();
    let mut limited = document.clone();
    document["systems"][1] =
        json!({"name": "shop", "system": "service", "endpoints": [{"name": "GET /", "work": "100ms"}]});
    assert_eq!(instances_at(&mut open(&document), 60_000), 6);
    // These pods cannot use more than the target, and the requests that they reject cost nothing.
    set(&mut limited, 1, &json!({"cpu": 0.9, "workers": 2, "queue_limit": 5}));
    assert_eq!(instances_at(&mut open(&limited), 60_000), 3);
}

#[test]
fn pods_that_exceed_the_cpu_of_their_node_get_a_warning() {
    let warnings = |document: &Value| run(document).diagnostics().run_warnings().concat();
    // The pods use far more than they request, which Kubernetes allows.
    assert_eq!(warnings(&on_kubernetes(&json!({"node_cpu": 2000}))), "");
    let mut document = on_kubernetes(&json!({"node_cpu": 900}));
    let warning = warnings(&document);
    assert!(warning.contains("only 900 (node_cpu)") && warning.contains("(cpu)"), "{warning}");
    set(&mut document, 1, &json!({"cpu": 0.9}));
    assert_eq!(warnings(&document), "");
}

#[test]
fn a_service_that_cannot_autoscale_gets_a_warning() {
    let mut consumer = shop(Some("service"));
    consumer["systems"][1]["steps"] = json!([{"do": "consume", "to": "events"}]);
    consumer["systems"][2]["steps"] = json!([{"do": "publish", "to": "events"}]);
    consumer["systems"].as_array_mut().expect("a list").push(json!({"name": "events", "system": "kafka"}));
    for (mut document, max_instances, advice) in [
        (on_kubernetes(&json!({})), 9, "(autoscaler)"),
        (consumer, 9, "consumer"),
        (shop(None), 2, "not above"),
    ] {
        set(&mut document, 1, &json!({"max_instances": max_instances}));
        let warnings =
            netsplit_lab::Experiment::open(&validate(&document)).unwrap().diagnostics().ignored_settings();
        assert!(
            warnings.iter().any(|it| it.contains("(max_instances) has no effect") && it.contains(advice)),
            "{warnings:?}"
        );
        assert_eq!(run_of(&open(&document)).design().max_instances(1), None);
    }
}
