//! Consumers that autoscale on their lag.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::design::design_report;
use netsplit_lab::scenario;
use netsplit_sim::time::SECOND;
use netsplit_system_design::Action;
use netsplit_testkit::documents::{advance, open, run};
use netsplit_testkit::results;
use serde_json::{Value, json};

use crate::design::{design, run_of, totals};

const USERS: usize = 0;
const TOPIC: usize = 2;
const WORKER: usize = 3;

/// A topic with 4 partitions that gets 40 messages a second. Each instance of its consumer can process 20.
fn pipeline() -> Value {
    let params = json!({"workers": 2, "work": "100ms", "max_instances": 8, "lag_threshold": 10, "scale_interval": "2s",
        "startup_time": "1s"});
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 40, "write_share": 1, "skew": 0}, "calls": "api"},
        {"name": "api", "system": "service", "steps": [{"do": "publish", "to": "jobs"}]},
        {"name": "jobs", "system": "kafka", "params": {"partitions": 4, "sharing": "eager", "max_poll": 20}},
        {"name": "worker", "system": "service", "nodes": 1, "params": params, "steps": [{"do": "consume", "to": "jobs"}]},
    ]);
    design("30s", systems, json!([]))
}

fn instances(experiment: &Experiment) -> u32 {
    run_of(experiment).stats(WORKER).nodes
}

fn backlog(experiment: &Experiment) -> u32 {
    [TOPIC, WORKER].iter().map(|part| run_of(experiment).stats(*part).queued).sum()
}

/// Returns the number of instances that have finished a message in the last 2 s.
fn working_instances(experiment: &Experiment) -> usize {
    let run = run_of(experiment);
    let recent = || run.ended_spans().take_while(|span| span.end + 2 * SECOND > run.now());
    run.nodes(WORKER)
        .filter(|node| recent().any(|it| it.action == Action::Consume && it.node == *node))
        .count()
}

#[test]
fn a_consumer_scales_up_to_its_partitions_and_down_again_and_processes_each_message_once() {
    for sharing in ["eager", "cooperative", "consumer"] {
        let mut document = pipeline();
        document["duration"] = "50s".into();
        document["systems"][TOPIC]["params"]["sharing"] = sharing.into();
        document["systems"][WORKER]["params"]["scale_down_delay"] = "15s".into();
        let peak = json!({"rate": 4, "write_share": 1, "skew": 0, "traffic": "flash_sale", "peak_factor": 10,
            "peak_at": "0s", "peak_for": "20s"});
        document["systems"][USERS]["params"] = peak;
        let mut experiment = open(&document);
        let mut sizes_at = |seconds: u64| {
            advance(&mut experiment, seconds * SECOND);
            (instances(&experiment), working_instances(&experiment))
        };
        assert_eq!([2, 20, 50].map(&mut sizes_at), [(1, 1), (4, 4), (1, 1)], "{sharing}");
        let (published, consumed) =
            (totals(&experiment, "jobs").succeeded, totals(&experiment, "worker").calls);
        assert_eq!(consumed + u64::from(run_of(&experiment).stats(TOPIC).queued), published, "{sharing}");
        assert!(backlog(&experiment) < 3, "{sharing}");
        results::assert_no_broken_promise(&experiment);
    }
}

#[test]
fn an_instance_rejoins_after_a_crash_only_if_it_is_in_service() {
    let mut document = pipeline();
    document["systems"][TOPIC]["params"]["member_session"] = "6s".into();
    document["faults"] = json!([{"at": "12s", "for": "1s", "kind": "crash", "node": "worker"}]);
    document["duration"] = "40s".into();
    let experiment = run(&document);
    assert_eq!((instances(&experiment), working_instances(&experiment)), (4, 4));
    assert!(backlog(&experiment) < 20);
}

/// kedacore/keda#3997.
#[test]
fn more_instances_do_not_help_a_hot_partition() {
    let with_limit = |is_limited: bool| {
        let mut document = pipeline();
        document["systems"][USERS]["params"]["keys"] = 1.into();
        document["systems"][WORKER]["params"]["limit_to_partitions_with_lag"] = is_limited.into();
        run(&document)
    };
    for (experiment, expected) in [(with_limit(false), 4), (with_limit(true), 1)] {
        assert_eq!((instances(&experiment), working_instances(&experiment)), (expected, 1));
        assert!(backlog(&experiment) > 500);
        let summary = design_report(&experiment).expect("a design").summary;
        assert!(summary.starts_with("worker was held up by a hot partition"), "{summary}");
        assert!(summary.contains("got 100% of the messages in jobs"), "{summary}");
    }
}

#[test]
fn an_even_backlog_is_not_a_hot_partition() {
    let mut document = pipeline();
    document["systems"][WORKER]["params"]["lag_threshold"] = 0.into();
    let experiment = run(&document);
    assert!(instances(&experiment) == 1 && backlog(&experiment) > 500);
    assert!(!design_report(&experiment).expect("a design").summary.contains("hot partition"));
}

#[test]
fn scaling_on_lag_needs_a_consumer_group() {
    for (system, words) in [("kafka", "(sharing)"), ("rabbitmq", "not a Kafka topic")] {
        let mut document = pipeline();
        document["systems"][TOPIC] = json!({"name": "jobs", "system": system});
        let error =
            scenario::validate(document, catalog()).expect_err("it is invalid").list[0].message.to_string();
        assert!(error.contains(words), "{error}");
    }
}
