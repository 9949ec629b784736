//! The order of the scheduler's steps, as in Spark's `DAGScheduler`, `TaskSetManager` and `HeartbeatReceiver`.

use netsplit_lab::Experiment;
use netsplit_lab::present::spacetime::space_time;
use netsplit_system_spark::SPARK;
use netsplit_testkit::results::{counter, verdict};
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

use crate::spark::{checksum, cluster, run, times, with, with_kill};

/// Three hosts with one core each. The map stage ends after 2 s, and the reduce stage after about 6 s.
fn small_job(seconds: u64, params: Value) -> Value {
    let job = json!({"cores": 1, "map_tasks": 6, "map_time": "1s", "reduce_tasks": 2, "row_time": "5300us", "executor_startup": "1h"});
    documents::with_params(cluster(3, seconds, job), &params)
}

#[track_caller]
fn assert_steps(experiment: &Experiment, steps: &[&str]) {
    let entries = experiment.event_log().entries(0, usize::MAX);
    let mut sentences = entries.iter().map(|entry| &entry.sentence);
    for step in steps {
        assert!(sentences.any(|sentence| sentence.contains(step)), "\"{step}\" is missing or out of order");
    }
}

#[test]
fn a_job_runs_its_stages_in_order_and_commits_in_two_steps() {
    let experiment = run(&small_job(8, json!({})));
    assert_steps(
        &experiment,
        &[
            "attempt 1 of the stage Map with 6 tasks",
            "registers the executor",
            "launches m0",
            "m0 has finished",
            "finishes attempt 1 of the stage Map",
            "attempt 1 of the stage Reduce with 2 tasks",
            "launches r0",
            "allows r0",
            "commits the file of partition 0",
            "r0 has finished",
            "commits the job",
            "finishes the job",
        ],
    );
    assert_eq!(counter(&experiment, "tasks_finished"), 8);
}

/// Returns the names of the messages that arrive from this time on, in milliseconds.
fn messages(experiment: &Experiment, from: u64) -> Vec<&'static str> {
    let mut arrows = space_time(experiment, from * 1_000_000, experiment.now(), usize::MAX).arrows;
    arrows.sort_by_key(|arrow| arrow.event);
    arrows.iter().map(|arrow| SPARK.messages[usize::from(arrow.kind)].label).collect()
}

#[test]
fn the_smallest_job_sends_each_message_in_order() {
    // The only map output is local, so it does not cross the network.
    let experiment = run(&cluster(1, 8, json!({"map_tasks": 1, "reduce_tasks": 1})));
    assert_eq!(
        messages(&experiment, 0).join(" "),
        "RegisterExecutor RegisteredExecutor LaunchTask StatusUpdate(RUNNING) StatusUpdate \
         LaunchTask StatusUpdate(RUNNING) GetMapOutputStatuses MapOutputStatuses \
         WriteOutput StoreReply AskPermissionToCommitOutput CommitPermission CommitTask StoreReply StatusUpdate \
         CommitJob StoreReply"
    );
}

#[test]
fn a_task_asks_the_driver_before_it_gives_up_on_an_executor() {
    let experiment = run(&with_kill(small_job(9, json!({})), "host3", 2100));
    let mut messages = messages(&experiment, 2100).into_iter();
    for name in [
        "Connection closed",
        "ConnectionRefused",
        "IsExecutorAlive",
        "ExecutorLiveness",
        "StatusUpdate",
        "LaunchTask",
    ] {
        assert!(messages.any(|message| message == name), "{name}");
    }
}

#[test]
fn a_death_during_the_map_stage_needs_no_new_stage_attempt() {
    let experiment = run(&with_kill(small_job(12, json!({})), "host2", 1500));
    assert_steps(
        &experiment,
        &["connection closed", "as failed", "unregisters 1 map output", "again", "again"],
    );
    assert!(times(&experiment, "attempt 2").is_empty());
    assert_eq!((counter(&experiment, "tasks_redone"), counter(&experiment, "jobs_finished")), (2, 1));
}

#[test]
fn a_death_during_the_reduce_stage_resubmits_only_the_lost_map_tasks() {
    let experiment = run(&with_kill(small_job(20, json!({})), "host2", 2100));
    assert_steps(
        &experiment,
        &[
            "connection closed",
            "unregisters 2 map outputs on host2",
            "receives FetchFailed",
            "fails attempt 1 of the stage Reduce",
            "attempt 2 of the stage Map with 2 tasks",
            "finishes attempt 2 of the stage Map",
            "attempt 2 of the stage Reduce",
            "finishes the job",
        ],
    );
    let delay =
        times(&experiment, "attempt 2 of the stage Map")[0] - times(&experiment, "fails attempt 1")[0];
    assert!((delay - 0.2).abs() < 1e-6, "{delay}");
    assert!(times(&experiment, "(retry").is_empty(), "nobody retries an executor that is known to be dead");
}

#[test]
fn lineage_is_followed_back_through_two_shuffles() {
    assert_steps(
        &stories::run_to_end(&stories::story("spark-lineage")),
        &[
            "fails attempt 1 of the stage Aggregate",
            "attempt 2 of the stage Orders with 1 task",
            "attempt 2 of the stage Customers with 1 task",
            "attempt 2 of the stage Join with 1 task",
            "attempt 2 of the stage Aggregate",
            "finishes the job",
        ],
    );
}

#[test]
fn a_fetch_from_the_shuffle_service_is_retried_three_times() {
    let crash = json!({"at": "2100ms", "kind": "crash", "node": "host2"});
    let experiment = run(&with(small_job(40, json!({"shuffle_service": true})), "faults", crash));
    assert_steps(
        &experiment,
        &["(retry 1 of 3)", "(retry 2 of 3)", "(retry 3 of 3)", "gives up", "unregisters 2"],
    );
    let waited = times(&experiment, "gives up")[0] - times(&experiment, "(retry 1 of 3)")[0];
    assert!((15.0..15.1).contains(&waited), "{waited}");
    assert_eq!(counter(&experiment, "jobs_finished"), 1);
}

#[test]
fn a_silent_host_is_lost_at_the_first_check_after_120_seconds() {
    let cut = json!({"at": "500ms", "for": "181s", "kind": "partition", "groups": [["host2"]]});
    let experiment = run(&with(small_job(200, json!({})), "faults", cut));
    assert_eq!(times(&experiment, "without a heartbeat"), [180.0]);
    assert_steps(&experiment, &["without a heartbeat", "ignores the result of", "finishes the job"]);
    assert_eq!(times(&experiment, "no longer knows it").len(), 1);
}

#[test]
fn each_try_of_a_fetch_from_a_silent_host_gets_the_whole_timeout() {
    for (kind, link) in [("cut", "host1<>host2"), ("one_way", "host2>host1")] {
        let cut = json!({"at": "1s", "kind": kind, "link": link});
        let experiment = run(&with(small_job(510, json!({})), "faults", cut));
        let first = |text| times(&experiment, text)[0];
        let waits = [first("(retry 2 of 3)") - first("(retry 1 of 3)"), first("gives up") - 2.0];
        assert!(
            (125.0..125.1).contains(&waits[0]) && (495.0..499.0).contains(&waits[1]),
            "{link}: {waits:?}"
        );
    }
}

#[test]
fn a_task_skips_its_retries_only_if_it_cannot_connect_to_a_lost_executor() {
    let params = json!({"network_timeout": "10s", "heartbeat": "1s", "timeout_interval": "1s"});
    // The driver loses host3, which has map output but no reduce task, before the first fetch from it times out.
    let first_failure = |fault: Value| {
        let experiment = run(&with(small_job(70, params.clone()), "faults", fault));
        let gave_up = times(&experiment, "gives up fetching")[0];
        assert!(times(&experiment, "without a heartbeat")[0] < gave_up);
        (gave_up, times(&experiment, "(retry 3 of 3)").len())
    };
    let (gave_up, last_retries) = first_failure(json!({"at": "2100ms", "kind": "pause", "node": "host3"}));
    assert!((57.0..60.0).contains(&gave_up) && last_retries > 0, "four tries, 5 s apart: {gave_up}");
    let (gave_up, last_retries) =
        first_failure(json!({"at": "2100ms", "kind": "crash", "host": true, "node": "host3"}));
    assert!((12.0..15.0).contains(&gave_up) && last_retries == 0, "one try: {gave_up}");
}

#[test]
fn the_core_of_a_failed_task_goes_to_the_next_pending_task() {
    let full = json!({"at": "0s", "kind": "disk_full", "node": "host1"});
    let experiment = run(&with(cluster(1, 10, json!({"cores": 1, "map_time": "1s"})), "faults", full));
    // m0 and m1 take turns, so m0 fails for the fourth time in the seventh round.
    assert_steps(&experiment, &["launches m0", "launches m1", "m0 has failed 4 times"]);
    assert_eq!(["tasks_failed", "jobs_failed"].map(|id| counter(&experiment, id)), [7, 1]);
}

#[test]
fn a_task_that_never_started_does_not_count_as_failed() {
    // The second round of map tasks is launched at 1.004 s.
    for (lost_at, failures) in [("1003500us", 0), ("1500ms", 1)] {
        let crash = json!({"at": lost_at, "kind": "crash", "host": true, "node": "host2"});
        let experiment = run(&with(small_job(200, json!({"task_failures": 1})), "faults", crash));
        assert_eq!(
            ["tasks_failed", "jobs_failed"].map(|id| counter(&experiment, id)),
            [failures; 2],
            "{lost_at}"
        );
        assert_eq!(times(&experiment, "never started").len() as u64, 1 - failures);
    }
}

#[test]
fn documented_values_are_accepted() {
    let params = json!({"spark.network.timeout": "1D", "spark.shuffle.io.retryWait": 0, "spark.speculation.interval": "1min"});
    let expected = json!({"network_timeout": "24h", "fetch_retry_wait": "0s", "speculation_interval": "1m"});
    assert_eq!(json!(documents::validate(&cluster(1, 1, params)).system.params), expected);
}

#[test]
fn results_from_before_a_fetch_failure_are_not_trusted() {
    // Join tasks on host1 cannot reach host2, which keeps running its own slow join task.
    let params = json!({"job": "join", "map_tasks": 5, "reduce_tasks": 3, "row_time": "8ms", "fetch_retries": 0, "network_timeout": "3s",
        "heartbeat": "1s", "timeout_interval": "1s"});
    let cut = json!({"at": "3s", "for": "5s", "kind": "one_way", "link": "host1>host2"});
    let slow = json!({"at": "3s", "for": "10s", "kind": "slow", "node": "host2", "factor": 3});
    let experiment = run(&with(with(small_job(60, params), "faults", cut), "faults", slow));
    assert_steps(
        &experiment,
        &["fails attempt 1 of the stage Join", "since that task’s epoch", "finishes the job"],
    );
}

#[test]
fn four_failures_of_a_task_abort_the_job_until_it_is_submitted_again() {
    let full = json!({"at": "0s", "for": "20s", "kind": "disk_full", "node": "store1"});
    let mut experiment =
        documents::run_until(&with(small_job(40, json!({})), "faults", full), 25_000_000_000);
    assert_eq!(times(&experiment, "has failed 4 times").len(), 1);
    assert_eq!((counter(&experiment, "jobs_failed"), checksum(&experiment)), (1, None));
    let remedy = experiment.checks().remedy().expect("a remedy");
    experiment.edit().inject_action(remedy.to_action()).expect("it is valid");
    documents::advance(&mut experiment, u64::MAX);
    assert_eq!((counter(&experiment, "jobs_finished"), experiment.checks().remedy()), (1, None));
}

#[test]
fn four_failed_attempts_of_a_stage_abort_the_job() {
    let params = json!({"fetch_retries": 0, "network_timeout": "2s", "heartbeat": "1s", "reduce_tasks": 3});
    let document = ["host1<>host2", "host1<>host3", "host2<>host3"]
        .iter()
        .fold(small_job(60, params), |document, link| {
            with(document, "faults", json!({"at": "0s", "kind": "cut", "link": link}))
        });
    let experiment = run(&document);
    assert_eq!(times(&experiment, "fails attempt").len(), 4);
    assert_eq!(times(&experiment, "Reduce has failed 4 times in a row").len(), 1);
}

#[test]
fn only_one_attempt_may_commit() {
    // The store is stalled until both attempts of the slow host's task have written their files.
    let params =
        json!({"reduce_tasks": 3, "row_time": "8ms", "speculation": true, "speculation_multiplier": 1.1});
    let slow = json!({"at": "2500ms", "kind": "slow", "node": "host2", "factor": 2});
    let stall = json!({"at": "8s", "for": "8s", "kind": "disk_stalled", "node": "store1"});
    let experiment = run(&with(with(small_job(20, params), "faults", slow), "faults", stall));
    assert_steps(&experiment, &["speculative copy", "allows", "denies the commit", "finishes the job"]);
    assert_eq!(times(&experiment, "commits the file").len(), 3);
}

#[test]
fn a_job_dies_with_its_driver_and_starts_over() {
    for cuts_power in [false, true] {
        let crash = json!({"at": "3s", "for": "1s", "kind": "crash", "node": "driver1", "host": cuts_power});
        let document = with(small_job(40, json!({"executor_startup": "2s"})), "faults", crash);
        let mut experiment = documents::run_until(&document, 20_000_000_000);
        assert_eq!(verdict(&experiment, "survives_driver_loss").number, 1);
        let remedy = experiment.checks().remedy().expect("a remedy");
        experiment.edit().inject_action(remedy.to_action()).expect("it is valid");
        documents::advance(&mut experiment, u64::MAX);
        assert_eq!(times(&experiment, "attempt 1 of the stage Map with 6 tasks").len(), 2);
        assert_eq!((counter(&experiment, "jobs_failed"), counter(&experiment, "jobs_finished")), (1, 1));
    }
}

#[test]
fn settings_that_make_no_sense_get_a_warning() {
    for (params, phrase) in [
        (json!({"spark.executor.heartbeatInterval": 120_000}), "heartbeat interval"),
        (json!({"spark.network.timeout": 30}), "timeoutInterval"),
        (json!({"speculation": true, "spark.speculation.quantile": 1.0}), "quantile of 1"),
        (json!({"speculation": true, "spark.speculation.multiplier": 0.5}), "below 1"),
        (json!({"salts": 3}), "more salts"),
    ] {
        let warnings = documents::open(&small_job(1, params)).diagnostics().setting_warnings();
        assert!(matches!(&warnings[..], [warning] if warning.contains(phrase)), "{warnings:?}");
    }
}
