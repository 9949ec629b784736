//! Checkpoints, recovery, event time and restart strategies, as a user observes them.

mod failures;
mod narration;
mod settings;

use netsplit_lab::Experiment;
use netsplit_lab::present::frame::inspect_node;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::{Options, Picture, describe_board};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::results::counter;
use netsplit_testkit::{documents, results, seeds, stories};
use serde_json::{Value, json};

fn document(params: &Value, seconds: u64, faults: &Value) -> Value {
    json!({
        "system": {"algorithm": "flink", "params": params}, "seed": 1,
        "duration": format!("{seconds}s"), "network": {"latency": "5ms"}, "faults": faults,
    })
}

fn run(params: &Value, seconds: u64, faults: &Value) -> Experiment {
    let experiment = documents::run(&document(params, seconds, faults));
    results::assert_no_broken_promise(&experiment);
    experiment
}

fn fault(kind: &str, node: &str, at_ms: u64, lasts_ms: u64) -> Value {
    json!({"kind": kind, "node": node, "at": format!("{at_ms}ms"), "for": format!("{lasts_ms}ms")})
}

/// Returns the log's entries as `(milliseconds, "node sentence")`.
fn log(experiment: &Experiment) -> Vec<(u64, String)> {
    let entries = experiment.event_log().entries(0, usize::MAX).into_iter();
    entries.map(|entry| (entry.time / MILLISECOND, format!("{} {}", entry.node, entry.sentence))).collect()
}

fn times(experiment: &Experiment, text: &str) -> Vec<u64> {
    log(experiment).into_iter().filter(|(_, line)| line.contains(text)).map(|(time, _)| time).collect()
}

/// Asserts that each step, given as a node and part of a sentence, is logged after the one before.
fn assert_order(experiment: &Experiment, steps: &[(&str, &str)]) {
    let log = log(experiment);
    let mut rest = log.iter();
    for (node, text) in steps {
        assert!(
            rest.any(|(_, line)| line.starts_with(node) && line.contains(text)),
            "{node} {text}: {log:#?}"
        );
    }
}

fn store_fact(experiment: &Experiment, label: &str) -> String {
    let store = inspect_node(experiment, experiment.frame().nodes.len() as u32 - 1);
    store.facts.into_iter().find(|fact| fact.label.contains(label)).expect("the store shows it").value
}

/// Returns the latest visible count for each page.
fn latest_counts(experiment: &Experiment) -> Vec<u64> {
    let store = inspect_node(experiment, experiment.frame().nodes.len() as u32 - 1);
    store.tables[0].rows.iter().map(|row| row.value.parse().expect("a number")).collect()
}

fn story_and_fix(id: &str) -> [Experiment; 2] {
    let story = stories::story(id);
    [stories::run_to_end(&story), stories::run_to_end(&story.with_fix().expect("it has a replay"))]
}

#[test]
fn a_checkpoint_follows_flinks_steps() {
    let params = json!({"aggregation": "running", "sink": "transactional", "checkpoint_interval": "1s"});
    let slow_source = json!([{"kind": "latency", "node": "source2", "at": "500ms", "add": "50ms"}]);
    assert_order(
        &run(&params, 2, &slow_source),
        &[
            ("jobmanager1", "triggers checkpoint 1"),
            ("source1", "takes its snapshot"),
            ("counter1", "blocks the input from source1"),
            ("source2", "takes its snapshot"),
            ("counter1", "takes its snapshot"),
            ("sink1", "takes its snapshot"),
            ("sink1", "pre-committed"),
            ("jobmanager1", "completes checkpoint 1"),
            ("sink1", "has committed"),
        ],
    );
}

#[test]
fn a_recovery_follows_flinks_steps() {
    let params = json!({"aggregation": "running", "sink": "transactional", "checkpoint_interval": "2s"});
    assert_order(
        &run(&params, 8, &json!([fault("crash", "counter2", 3000, 100)])),
        &[
            ("sink2", "its channel with counter2 is broken"),
            ("jobmanager1", "sink2 has failed"),
            ("jobmanager1", "cancels all tasks"),
            ("source1", "cancels its task"),
            ("jobmanager1", "from checkpoint 1"),
            ("source1", "reads partition 1 from offset 500"),
            ("jobmanager1", "all tasks are running"),
            ("sink2", "has committed"),
            ("jobmanager1", "completes checkpoint 2"),
        ],
    );
}

#[test]
fn windows_count_every_click_at_any_parallelism() {
    for [sources, counters, sinks] in [[1, 1, 1], [2, 3, 2], [4, 2, 4]] {
        let params = json!({"sources": sources, "counters": counters, "sinks": sinks, "disorder": "0s", "window": "2s"});
        let experiment = run(&params, 6, &json!([]));
        assert_eq!(latest_counts(&experiment).iter().sum::<u64>(), 2000);
        assert_eq!(counter(&experiment, "results"), 2 * 8);
    }
}

#[test]
fn transactional_output_under_random_faults_equals_that_without_faults() {
    let (mut restarts, seeds) = (0, seeds(12, 600));
    for seed in seeds {
        // The input ends at 28 s, so that both runs have the same clicks to count.
        let params = json!({
            "aggregation": (["windows", "running"][seed as usize % 2]), "unaligned": seed % 4 > 1,
            "sources": 1 + seed % 3, "counters": 1 + seed / 3 % 3, "sinks": 1 + seed / 5 % 2,
            "sink": "transactional", "checkpoint_interval": "700ms", "window": "5s", "rate": 200,
            "buffer_size": 20, "buffers": 3, "record_time": "1ms", "silent_partitions": 4, "silent_from": "28500ms",
            "heartbeat_interval": "1s", "heartbeat_timeout": "3s", "max_backoff": "2s",
        });
        let chaos = json!([{
            "kind": "chaos", "at": "1s", "for": "20s", "rate": 0.7, "max_at_once": 3, "each": "2s", "host": seed % 3 == 0,
            "kinds": ["crash", "pause", "partition", "slow", "latency", "unsynced_lost", "disk_stalled", "disk_full"],
        }]);
        let [faulty, healthy] =
            [chaos, json!([])].map(|faults| documents::run_seed(&document(&params, 55, &faults), seed));
        results::assert_no_broken_promise(&faulty);
        assert!(counter(&healthy, "results") >= 40, "seed {seed}");
        assert_eq!(counter(&faulty, "results"), counter(&healthy, "results"), "seed {seed}");
        assert_eq!(store_fact(&faulty, "Checksum"), store_fact(&healthy, "Checksum"), "seed {seed}");
        restarts += times(&faulty, "from checkpoint").len();
    }
    assert!(restarts > seeds.scale(900), "{restarts}");
}

#[test]
fn a_plain_sink_repeats_exactly_what_followed_the_last_checkpoint() {
    for (rate, interval, crash_at, node) in
        [(200, 5, 8, "source2"), (1000, 3, 7, "counter1"), (40, 10, 6, "counter2")]
    {
        let params = json!({
            "aggregation": "running", "rate": rate, "checkpoint_interval": format!("{interval}s"), "buffer_timeout": "10ms",
        });
        let experiment = run(&params, 14, &json!([fault("crash", node, crash_at * 1000 + 70, 500)]));
        let expected = rate * (crash_at % interval);
        assert_eq!(
            ["replayed_records", "duplicates"].map(|id| counter(&experiment, id)),
            [expected; 2],
            "{node}"
        );
        assert_eq!(
            counter(&experiment, "results") - expected,
            latest_counts(&experiment).iter().sum::<u64>()
        );
    }
}

#[test]
fn a_failure_50_s_after_a_checkpoint_replays_50_000_records() {
    let [plain, transactional] = story_and_fix("flink-exactly-once");
    assert_eq!(["replayed_records", "duplicates"].map(|id| counter(&plain, id)), [50_000, 50_000]);
    assert_eq!(["replayed_records", "duplicates"].map(|id| counter(&transactional, id)), [50_000, 0]);
}

#[test]
fn a_silent_partition_holds_back_every_window_until_it_is_idle() {
    let [stuck, fixed] = story_and_fix("flink-silent-partition");
    assert_eq!([&stuck, &fixed].map(|experiment| counter(experiment, "results")), [8, 5 * 8]);
    // Here the silent partition shares its source with an active one.
    let results = ["0s", "2s"].map(|timeout| {
        counter(
            &run(&json!({"silent_partitions": 1, "idle_timeout": timeout, "rate": 100}), 25, &json!([])),
            "results",
        )
    });
    assert_eq!(results, [0, 2 * 8]);
}

#[test]
fn backpressure_does_not_make_a_source_idle() {
    let params = json!({"idle_timeout": "1s", "window": "1s", "buffer_size": 20, "buffers": 2, "rate": 400});
    let experiment = run(&params, 12, &json!([fault("pause", "counter1", 2000, 6000)]));
    assert_eq!((times(&experiment, "as idle").len(), counter(&experiment, "late_records")), (0, 0));
}

#[test]
fn a_late_event_is_dropped_unless_lateness_is_allowed() {
    let [strict, lenient] = story_and_fix("flink-late-event");
    assert_eq!((counter(&strict, "late_records"), latest_counts(&strict)), (1, vec![9]));
    assert_eq!((counter(&lenient, "late_records"), latest_counts(&lenient)), (0, vec![10]));
}

#[test]
fn a_restart_changes_which_records_are_late() {
    let params = json!({
        "sink": "transactional", "checkpoint_interval": "2s", "window": "2s", "rate": 200,
        "straggler_every": 10, "straggler_delay": "4s", "silent_partitions": 4, "silent_from": "14s",
    });
    let [healthy, faulty] =
        [json!([]), json!([fault("crash", "counter1", 7500, 3000)])].map(|faults| run(&params, 20, &faults));
    assert!(counter(&faulty, "late_records") < counter(&healthy, "late_records"));
    assert_eq!(counter(&faulty, "duplicates"), 0);
}

/// Two channels hold 30,000 records each, and the sink takes 50 a second.
#[test]
fn a_barrier_behind_60_000_records_needs_20_minutes() {
    let experiment = |changes: Value, seconds| {
        let params = json!({"aggregation": "running", "parallelism.default": 1, "partitions": 1, "buffers": 15, "checkpoint_interval": "400s"});
        let mut document = documents::with_params(document(&params, seconds, &json!([])), &changes);
        document["system"]["overrides"] = json!({"sink1": {"record_time": "20ms"}});
        documents::run(&document)
    };
    let patient = experiment(json!({"checkpoint_timeout": "1h"}), 1650);
    assert!(
        (1160..=1220).contains(&(counter(&patient, "checkpoint_duration") / 1000)),
        "{:?}",
        times(&patient, "completes")
    );
    let default = experiment(json!({}), 1005);
    assert_eq!(
        ["completed_checkpoints", "failed_checkpoints", "job_restarts"].map(|id| counter(&default, id)),
        [0, 1, 1]
    );
    assert_eq!(counter(&experiment(json!({"tolerable_failures": 1}), 1005), "job_restarts"), 0);
    assert!(counter(&experiment(json!({"unaligned": true}), 405), "checkpoint_duration") < 200);
}

#[test]
fn the_backpressure_story_restarts_only_with_aligned_checkpoints() {
    assert_eq!(
        story_and_fix("flink-backpressure").map(|experiment| counter(&experiment, "job_restarts")),
        [1, 0]
    );
}

#[test]
fn output_is_lost_if_an_outage_outlasts_its_transaction() {
    let [short, long] = story_and_fix("flink-transaction-timeout");
    assert_eq!([&short, &long].map(|experiment| counter(experiment, "lost_results")), [1000, 0]);
    assert_eq!(counter(&long, "results") - counter(&short, "results"), 1000);
    results::assert_no_broken_promise(&short);
}

#[test]
fn each_restart_strategy_has_its_own_delays_and_limit() {
    let crashes = [2000, 8000, 14_000, 20_000];
    let delays = |changes: Value| {
        let faults = Value::from_iter(crashes.map(|at| fault("crash", "counter1", at, 1)));
        let experiment =
            documents::run(&documents::with_params(document(&json!({"rate": 10}), 26, &faults), &changes));
        let restarts = times(&experiment, "deploys the job").into_iter().skip(1);
        let delays: Vec<u64> =
            restarts.zip(crashes).map(|(restart, crash)| (restart - crash) / 100).collect();
        assert_eq!(experiment.checks().remedy().is_some(), delays.len() < crashes.len(), "{changes}");
        delays
    };
    assert_eq!(delays(json!({})), [0; 0]);
    assert_eq!(delays(json!({"checkpoint_interval": "1s", "backoff_jitter": 0})), [10, 15, 22, 33]);
    let capped =
        json!({"restart-strategy.type": "exponential-delay", "backoff_jitter": 0, "max_backoff": "2s"});
    assert_eq!(delays(capped), [10, 15, 20, 20]);
    let reset = json!({"restart_strategy": "exponential_delay", "backoff_jitter": 0, "backoff_reset": "4s"});
    assert_eq!(delays(reset), [10; 4]);
    assert_eq!(
        delays(json!({"restart_strategy": "fixed_delay", "restart-strategy.fixed-delay.attempts": 2})),
        [10; 2]
    );
    assert_eq!(delays(json!({"restart_strategy": "failure_rate"})), [10]);
    assert_eq!(delays(json!({"restart_strategy": "failure_rate", "failure_interval": "5s"})), [10; 4]);
}

#[test]
fn a_failed_job_resumes_from_its_checkpoint_when_it_is_submitted_again() {
    let params = json!({"restart_strategy": "none", "checkpoint_interval": "2s", "aggregation": "running", "sink": "transactional"});
    let faults = json!([fault("crash", "source1", 3000, 100), fault("crash", "jobmanager1", 4000, 100)]);
    let mut experiment = documents::run_until(&document(&params, 12, &faults), 6 * SECOND);
    let remedy = experiment.checks().remedy().expect("the job has failed");
    experiment.edit().inject_action(remedy.to_action()).expect("the action is valid");
    documents::advance(&mut experiment, 12 * SECOND);
    assert_eq!(times(&experiment, "from checkpoint 1").len(), 1);
    assert!(experiment.checks().remedy().is_none() && counter(&experiment, "results") >= 9000);
    assert_eq!(counter(&experiment, "duplicates"), 0);
}

#[test]
fn a_paused_task_is_given_up_after_the_heartbeat_timeout() {
    let params = json!({"checkpoint_interval": "5s", "rate": 10});
    let experiment = run(&params, 80, &json!([fault("pause", "counter1", 12_000, 60_000)]));
    assert_eq!(times(&experiment, "its heartbeat has timed out"), [60_010]);
    assert_eq!(times(&experiment, "from checkpoint 2").len(), 1);
}

#[test]
fn the_number_of_events_is_small_and_linear_in_the_length_of_the_run() {
    let params = json!({"rate": 10_000, "aggregation": "running", "sink": "transactional", "checkpoint_interval": "5s"});
    let [short, long] = [10, 20].map(|seconds| run(&params, seconds, &json!([])));
    assert!(counter(&long, "input_lag") <= 1000);
    assert!(short.events() < 20_000 && long.events() < short.events() * 21 / 10, "{}", short.events());
}

#[test]
fn contradictory_settings_get_a_warning() {
    for (params, text) in [
        (json!({"sink": "transactional"}), "no result will ever be visible"),
        (json!({"unaligned": true}), "no effect"),
        (json!({"sink": "transactional", "checkpoint_interval": "20m"}), "Transactions time out"),
        (json!({"heartbeat.timeout": 5000}), "healthy tasks fail"),
        (json!({"silent_partitions": 4}), "no input"),
        (json!({"sources": 5}), "more sources than partitions"),
    ] {
        let warnings = documents::open(&document(&params, 1, &json!([]))).diagnostics().setting_warnings();
        assert!(matches!(&warnings[..], [only] if only.contains(text)), "{warnings:?}");
    }
}

#[test]
fn the_picture_fits_any_parallelism_and_screen() {
    let faults = json!([
        {"kind": "slow", "node": "sink1", "at": "2s", "factor": 5000},
        {"kind": "partition", "groups": [["source1"]], "at": "7s", "for": "1s"},
        fault("crash", "counter1", 9000, 1000),
    ]);
    for [sources, counters, sinks] in [[1, 1, 1], [3, 4, 2], [8, 8, 8]] {
        let params = json!({
            "sources": sources, "counters": counters, "sinks": sinks, "partitions": 8, "pages": 500, "window": "1s",
            "checkpoint_interval": "1500ms", "buffer_size": 20, "buffers": 3,
        });
        let mut experiment = documents::open(&document(&params, 12, &faults));
        for milliseconds in [0, 1550, 6000, 7500, 9500, 11_500] {
            documents::advance(&mut experiment, milliseconds * MILLISECOND);
            for board in ["clocks", "logs", "dataflow"] {
                let snapshot = stage_snapshot(&experiment, &experiment.frame(), Some(board), &[]);
                // The last size is the workbench on a phone.
                for StageSize { name: size, width, height } in
                    STAGE_SIZES.into_iter().chain([StageSize { name: "small", width: 390.0, height: 240.0 }])
                {
                    let picture = Picture::new(&snapshot, &Options::new(width, height));
                    assert_eq!(
                        picture.problems(),
                        [""; 0],
                        "{counters} counters, {milliseconds} ms, {board}, {size}"
                    );
                    assert_eq!(picture.nodes.len(), snapshot.actors.len());
                }
            }
        }
    }
}

#[test]
fn screen_readers_learn_what_holds_up_a_checkpoint() {
    let experiment = stories::run_until(&stories::story("flink-backpressure"), 338);
    let text = describe(&experiment);
    for part in [
        "Counter 2 is “aligning, 1 of 2 barriers",
        "from Source 2 to Counter 2 holds",
        "barrier of checkpoint 2",
        "Full",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
}

fn describe(experiment: &Experiment) -> String {
    describe_board(&stage_snapshot(experiment, &experiment.frame(), None, &[])).join("\n")
}

#[test]
fn a_silent_partition_is_named_on_the_map_and_in_the_verdict() {
    let [stuck, idle] = ["0s", "2s"].map(|timeout| {
        run(&json!({"silent_partitions": 1, "idle_timeout": timeout, "rate": 100}), 12, &json!([]))
    });
    assert!(describe(&stuck).contains("Source 2 is “partition 4 silent"), "{}", describe(&stuck));
    let found = |experiment| results::verdict(experiment, "timely_windows").found.unwrap_or_default();
    assert!(found(&stuck).contains("partition 4 has delivered no record"), "{}", found(&stuck));
    assert_eq!(results::verdict(&idle, "timely_windows").number, 0);
    assert_eq!(stuck.report().metrics.operations.ok, 0, "the job has no clients");
}

#[test]
fn a_source_without_a_watermark_is_reported_until_it_is_idle() {
    let found = |params: Value| {
        let document = documents::with_params(document(&json!({"rate": 20}), 12, &json!([])), &params);
        let verdict = results::verdict(&documents::run(&document), "timely_windows");
        verdict.found.filter(|_| verdict.number > 0).unwrap_or_default()
    };
    let unused = found(json!({"partitions": 1}));
    assert!(unused.contains("source2") && unused.contains("has no partition"), "{unused}");
    assert_eq!(found(json!({"partitions": 1, "idle_timeout": "2s"})), "");
    assert!(found(json!({"pipeline.auto-watermark-interval": 0})).contains("emits no watermark"));
}

#[test]
fn a_duplicate_is_explained_by_its_failure_and_its_checkpoint() {
    let params = json!({"aggregation": "running", "checkpoint_interval": "2s", "rate": 100});
    let experiment = run(&params, 8, &json!([fault("crash", "counter1", 5000, 100)]));
    let found = results::verdict(&experiment, "exactly_once_output").found.expect("a violation");
    assert!(found.contains("counter1 failed, the job went back to checkpoint 2"), "{found}");
    let actors = stage_snapshot(&experiment, &experiment.frame(), None, &[]).actors;
    assert_eq!(actors[0].state.text, "restarted the job (Counter 1 failed at 5 s)");
}

#[test]
fn a_task_shows_its_snapshot_as_saved_only_once_the_job_manager_has_it() {
    let params = json!({"checkpoint_interval": "1s", "snapshot_time": "500ms", "rate": 100});
    let text = describe(&documents::run_until(&document(&params, 2, &json!([])), 1300 * MILLISECOND));
    assert!(text.contains("Source 1 is saving its snapshot") && !text.contains("has saved"), "{text}");
}

#[test]
fn the_timeline_shows_every_checkpoint_of_a_long_run() {
    let experiment = run(&json!({"checkpoint_interval": "2s", "rate": 10}), 301, &json!([]));
    assert_eq!(experiment.time_series().bands().len() as u64, counter(&experiment, "completed_checkpoints"));
}

#[test]
fn flinks_own_names_set_the_parameters() {
    let params = json!({
        "parallelism.default": 3, "execution.checkpointing.interval": "10 s", "execution.checkpointing.timeout": 30_000,
        "sink.delivery-guarantee": "exactly-once", "execution.checkpointing.unaligned.enabled": "true",
    });
    let expected = json!({
        "sources": 3, "counters": 3, "sinks": 3, "checkpoint_interval": "10s", "checkpoint_timeout": "30s",
        "sink": "transactional", "unaligned": true,
    });
    assert_eq!(json!(documents::validate(&document(&params, 1, &json!([]))).system.params), expected);
}
