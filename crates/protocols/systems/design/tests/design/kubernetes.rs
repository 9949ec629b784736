//! A service that is deployed on Kubernetes.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::validate;
use netsplit_sim::time::SECOND;
use netsplit_system_design::report::PartStats;
use netsplit_system_design::{Ending, Finding};
use netsplit_testkit::documents::{advance, open, run};
use netsplit_testkit::results::assert_no_broken_promise;
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

const SHOP: usize = 2;

/// Users who send 50 requests a second to three pods, each of which can serve 20.
fn shop(duration: &str, actions: Value) -> Value {
    let cluster = json!({"replicas": 3, "probe_period": "1s", "startup_time": "1s"});
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 50, "timeout": "1s", "skew": 0}, "calls": "k8s"},
        {"name": "k8s", "system": "kubernetes", "nodes": 3, "params": cluster, "calls": "shop"},
        {"name": "shop", "system": "service", "params": {"workers": 2, "queue_limit": 10, "work": "100ms"}},
    ]);
    let mut document = design(duration, systems, json!([]));
    document["actions"] = actions;
    document
}

/// Advances the run, and returns what the users see and the number of running pods.
fn state_at(experiment: &mut Experiment, seconds: u64) -> (PartStats, u32) {
    advance(experiment, seconds * SECOND);
    (run_of(experiment).stats(0), run_of(experiment).workers(SHOP).instances)
}

#[test]
fn capacity_follows_the_number_of_pods() {
    let scale =
        |at: &str, replicas: u32| json!({"at": at, "kind": "scale", "node": "k8s", "replicas": replicas});
    let mut document = shop("20s", json!([scale("4s", 5), scale("11s", 1), scale("16s", 0)]));
    document["systems"][0]["params"]["rate"] = 200.into();
    let mut experiment = open(&document);
    for (second, expected) in [(4, 3), (11, 5), (16, 1), (19, 0)] {
        let (users, pods) = state_at(&mut experiment, second);
        assert_eq!(pods, expected);
        assert!((users.goodput - f64::from(20 * pods)).abs() <= 2.0, "{pods} pods: {users:?}");
    }
    assert_eq!(run_of(&experiment).bottleneck().sentence.id, "design-no-pods");
}

#[test]
fn the_autoscaler_measures_the_work_of_the_service() {
    let mut document = shop("60s", json!([]));
    // 50 requests a second of 100 ms each use 5 cores, and the target is 0.9 cores per pod.
    document["systems"][1]["params"] =
        json!({"replicas": 3, "autoscaler": true, "cpu_request": 1000, "target_utilization": 90});
    assert_eq!(state_at(&mut open(&document), 60).1, 6);
}

#[test]
fn users_feel_a_dead_worker_until_it_is_marked_not_ready() {
    let mut document = shop("25s", json!([]));
    document["systems"][1]["params"] = json!({"replicas": 6, "lease_interval": "1s", "node_monitor_grace_period": "5s", "toleration": "2s", "probe_period": "1s"});
    document["faults"] = json!([{"at": "2s", "kind": "crash", "node": "k8s.worker2", "host": true}]);
    let mut experiment = open(&document);
    let (users, pods) = state_at(&mut experiment, 5);
    assert!(pods == 4 && users.errors.is_some_and(|share| (0.2..0.5).contains(&share)), "{users:?}");
    assert_eq!(run_of(&experiment).bottleneck().sentence.id, "design-worker-down");
    let (users, pods) = state_at(&mut experiment, 25);
    assert_eq!((users.errors, pods), (Some(0.0), 6));
    assert_no_broken_promise(&experiment);
}

#[test]
fn pods_serve_again_after_a_fault_of_any_part() {
    for (kind, field, target) in [
        ("crash", "node", "shop"),
        ("crash", "node", "k8s"),
        ("crash", "zone", "east"),
        ("pause", "node", "k8s.worker1"),
        ("partition", "node", "shop"),
        ("cut", "link", "k8s<>shop"),
    ] {
        let mut document = shop("20s", json!([]));
        document["topology"] = json!({"zones": [{"name": "east", "nodes": ["k8s.worker1"]}]});
        document["faults"] = json!([{"at": "1s", "for": "2s", "kind": kind, field: target}]);
        let (users, pods) = state_at(&mut open(&document), 20);
        assert_eq!((users.totals.failed > 0, users.errors, pods), (true, Some(0.0), 3), "{kind} {target}");
    }
}

#[test]
fn draining_a_worker_moves_its_pods() {
    let experiment = run(&shop("10s", json!([{"at": "1s", "kind": "drain_node", "node": "k8s.worker1"}])));
    let run = run_of(&experiment);
    let first = run.nodes(SHOP).start;
    assert_eq!((run.workers_of(SHOP, first..first + 1).instances, run.workers(SHOP).instances), (0, 3));
}

#[test]
fn exiting_pods_leave_no_locks_or_outbox_rows_behind() {
    let mut document = shop("15s", json!([{"at": "6s", "kind": "scale", "node": "k8s", "replicas": 0}]));
    document["network"]["latency"] = "30ms".into();
    document["systems"][SHOP] = json!({"name": "shop", "system": "service", "steps": [
        {"do": "call", "to": "bank", "two_phase": true},
        {"do": "outbox", "to": "db", "queue": "events"},
    ]});
    let parts = [("bank", "api"), ("db", "postgresql"), ("events", "rabbitmq")];
    let parts = parts.map(|(name, system)| json!({"name": name, "system": system}));
    document["systems"].as_array_mut().expect("a list").extend(parts);
    let experiment = run(&document);
    let run = run_of(&experiment);
    assert!(
        run.ended_spans().any(|span| span.ending == Ending::Crashed)
            && totals(&experiment, "bank").effects > 0
    );
    assert_eq!((run.locks(index_of(&experiment, "bank")), run.outbox_rows(SHOP)), (0, 0));
    assert_eq!(run.findings(Finding::ChargedTwice).count(), 0);
}

#[test]
fn a_deployed_service_has_no_instances_of_its_own() {
    for (part, field, value, expected) in [
        (0, "calls", json!("shop"), "problem-wire-deployed"),
        (1, "calls", json!("users"), "problem-wire-pods"),
        (SHOP, "nodes", json!(2), "problem-design-replicas"),
    ] {
        let mut document = shop("1s", json!([]));
        document["systems"][part][field] = value;
        assert_eq!(validate(document, catalog()).expect_err(expected).list[0].message.id, expected);
    }
}

#[test]
fn the_entry_point_resends_a_write_only_if_no_pod_has_received_it() {
    let run_with = |write_share: u32, bank_time: &str, faults: Value| {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 20, "write_share": write_share}, "calls": "k8s"},
            {"name": "k8s", "system": "kubernetes", "params": {"retry_after": "200ms"}, "calls": "shop"},
            {"name": "shop", "system": "service", "steps": [{"do": "call", "to": "bank"}]},
            {"name": "bank", "system": "api", "params": {"work": bank_time}},
        ]);
        run(&design("3s", systems, faults))
    };
    let charges_twice = |write_share| {
        run_of(&run_with(write_share, "300ms", json!([]))).findings(Finding::ChargedTwice).count() > 0
    };
    assert_eq!([0, 1].map(charges_twice), [true, false]);
    let crashed = run_with(1, "1ms", json!([{"at": "1s", "kind": "crash", "node": "k8s.worker2"}]));
    assert!(totals(&crashed, "users").failed <= 1, "{:?}", totals(&crashed, "users"));
}
