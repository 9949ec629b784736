//! How the JobManager notices a dead TaskManager, and what that costs a restart strategy.

use netsplit_testkit::documents;
use netsplit_testkit::results::counter;
use serde_json::{Value, json};

use super::{assert_order, document, fault, run, times};

fn quiet_job(changes: Value, seconds: u64, fault: Value) -> netsplit_lab::Experiment {
    let params = json!({"aggregation": "running", "rate": 1, "partitions": 2, "checkpoint_interval": "5s"});
    documents::run(&documents::with_params(document(&params, seconds, &json!([fault])), &changes))
}

#[test]
fn a_killed_sink_is_noticed_only_by_its_heartbeats() {
    for (threshold, noticed_at) in [(2, 30_000), (1, 20_000), (-1, 60_010)] {
        let params = json!({"heartbeat.rpc-failure-threshold": threshold});
        let experiment = quiet_job(params, 62, fault("crash", "sink1", 11_000, 60_000));
        assert_eq!(times(&experiment, "cancels all tasks"), [noticed_at], "{threshold}");
    }
}

#[test]
fn restarts_deploy_to_a_dead_task_manager_until_two_heartbeats_have_failed() {
    let params = json!({"restart_strategy": "fixed_delay", "fixed_delay": "4s", "fixed_attempts": 10});
    let experiment = quiet_job(params, 45, fault("crash", "counter1", 11_000, 30_000));
    assert_eq!(times(&experiment, "cannot deploy"), [15_010, 19_010, 23_010, 27_010]);
    assert_eq!(times(&experiment, "gives up on counter1"), [30_000]);
    assert_eq!(times(&experiment, "from checkpoint"), [41_005]);
    assert_eq!(counter(&experiment, "job_restarts"), 5);
}

#[test]
fn one_restart_attempt_is_not_enough_for_a_killed_task_manager() {
    let params = json!({"restart_strategy": "fixed_delay", "checkpoint_interval": "2s", "rate": 10});
    let experiment = run(&params, 12, &json!([fault("crash", "source1", 3000, 5000)]));
    assert_order(&experiment, &[("jobmanager1", "cannot deploy"), ("jobmanager1", "fails the job")]);
    assert!(experiment.checks().remedy().is_some());
}

#[test]
fn each_five_minutes_without_a_slot_use_up_an_attempt() {
    let params = json!({"restart_strategy": "fixed_delay", "fixed_delay": "30s", "fixed_attempts": 2});
    let experiment = quiet_job(params, 670, fault("crash", "counter1", 1000, 700_000));
    assert_eq!(times(&experiment, "no slot for counter1"), [331_010, 661_010]);
    assert_eq!(times(&experiment, "fails the job"), [661_010]);
}

#[test]
fn restarts_without_a_delay_let_time_pass() {
    let params = json!({
        "restart-strategy.type": "fixed-delay", "restart-strategy.fixed-delay.delay": "0 s",
        "restart-strategy.fixed-delay.attempts": i32::MAX,
    });
    let experiment = quiet_job(params, 4, fault("crash", "counter1", 1000, 1000));
    assert_eq!(times(&experiment, "all tasks are running").len(), 2);
}

#[test]
fn jitter_never_shortens_the_initial_backoff() {
    let faults = json!([fault("crash", "counter1", 500, 1)]);
    let params = json!({"restart_strategy": "exponential_delay", "backoff_jitter": 0.5, "rate": 1});
    let delay =
        |seed| times(&documents::run_seed(&document(&params, 3, &faults), seed), "deploys the job")[1] - 510;
    let delays: Vec<u64> = (1..=10).map(delay).collect();
    assert!(delays.iter().all(|delay| (995..=1500).contains(delay)), "{delays:?}");
    assert!(delays.iter().any(|delay| *delay > 1100), "{delays:?}");
}

#[test]
fn an_exponential_delay_can_limit_its_attempts() {
    let params = json!({"restart-strategy.exponential-delay.attempts-before-reset-backoff": 2});
    let experiment = quiet_job(params, 10, fault("crash", "counter1", 1000, 8000));
    assert_eq!((counter(&experiment, "job_restarts"), experiment.checks().remedy().is_some()), (2, true));
}
