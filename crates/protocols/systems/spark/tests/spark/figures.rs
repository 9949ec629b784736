//! Job durations that follow from the settings.

use netsplit_lab::batch::sweep;
use netsplit_lab::scenario::Scenario;
use netsplit_testkit::results::{counter, first_logged, metric};
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

use crate::spark::{checksum, cluster, run, with, with_kill};

/// Messages, the speculation interval and the delay before a resubmission add up to less than this many seconds.
const OVERHEAD: f64 = 0.7;

#[track_caller]
fn assert_takes(document: &Value, seconds: f64) {
    let duration = metric(&run(document), "job_duration");
    assert!(
        (seconds..seconds + OVERHEAD).contains(&duration),
        "{duration} s instead of {seconds} s: {document}"
    );
}

/// One map task for each core, a negligible reduce stage, and one slow host.
fn straggler(hosts: u32, cores: u32, task_seconds: u64, factor: u64) -> Value {
    let params = json!({
        "cores": cores, "map_tasks": hosts * cores, "map_time": format!("{task_seconds}s"),
        "reduce_tasks": 1, "row_time": "1us",
    });
    let document = cluster(hosts, task_seconds * factor + 2, params);
    with(document, "faults", json!({"at": "0s", "kind": "slow", "node": "host7", "factor": factor}))
}

#[test]
fn speculation_replaces_a_straggler_after_a_multiple_of_the_median() {
    for (hosts, cores, seconds, factor) in [(100, 1, 10, 10), (10, 10, 10, 10), (20, 2, 4, 25)] {
        let document = straggler(hosts, cores, seconds, factor);
        assert_takes(&document, (seconds * factor) as f64);
        let mut document = documents::with_params(document, &json!({"spark.speculation": true}));
        assert_takes(&document, 4.0 * seconds as f64);
        document["preset"] = json!("spark_3");
        assert_takes(&document, 2.5 * seconds as f64);
    }
}

#[test]
fn speculation_waits_for_the_quantile_and_the_multiplier() {
    let copies = |document: Value| {
        counter(&run(&documents::with_params(document, &json!({"speculation": true}))), "speculative_copies")
    };
    assert_eq!(copies(straggler(10, 2, 10, 10)), 2);
    assert_eq!(copies(straggler(8, 3, 10, 10)), 3, "21 of 24 is 90%, rounded down");
    assert_eq!(copies(straggler(7, 3, 10, 10)), 3, "18 of 21 is 90%, rounded down");
    assert_eq!(copies(straggler(7, 10, 10, 10)), 0, "60 of 70 is too few");
    assert_eq!(copies(straggler(10, 1, 10, 2)), 0, "twice the median is not slow");
}

/// Ten rounds of map tasks on single cores, and then reduce tasks on half of the hosts.
fn ten_rounds(hosts: u32, task_seconds: u64, has_service: bool) -> Value {
    let time = format!("{task_seconds}s");
    let params = json!({
        "cores": 1, "map_tasks": 10 * hosts, "map_time": time, "reduce_tasks": hosts / 2, "row_time": "400us",
        "spark.shuffle.service.enabled": has_service, "executor_startup": "1h",
    });
    cluster(hosts, 16 * task_seconds + 20, params)
}

#[test]
fn a_late_death_costs_as_many_rounds_as_the_survivors_need() {
    for (hosts, seconds, rounds) in [(10, 10, 2), (4, 5, 4), (20, 3, 1)] {
        let after_map = 10_000 * seconds + 100;
        let usual = metric(&run(&ten_rounds(hosts, seconds, false)), "job_duration");
        // The driver finds out from the first task that misses the output, so it must be a busy executor.
        let victim = first_reducer(&ten_rounds(hosts, seconds, false));
        let killed = |has_service| with_kill(ten_rounds(hosts, seconds, has_service), &victim, after_map);
        assert_takes(&killed(false), usual + (rounds * seconds) as f64);
        assert_takes(&killed(true), usual - 0.1);
    }
}

fn first_reducer(document: &Value) -> String {
    let (_, sentence) = first_logged(&run(document), "driver1", "launches r0").expect("it is launched");
    sentence.rsplit(' ').next().expect("a host").trim_end_matches('.').to_owned()
}

#[test]
fn the_shuffle_service_dies_with_its_host_and_is_retried_first() {
    let document = ten_rounds(10, 10, true);
    let usual = metric(&run(&document), "job_duration");
    let crash = json!({"at": "100100ms", "kind": "crash", "node": first_reducer(&document)});
    let experiment = run(&with(document, "faults", crash));
    let extra = metric(&experiment, "job_duration") - usual;
    assert!((35.0..37.0).contains(&extra), "three retries of 5 s and two rounds of 10 s: {extra} s");
}

#[test]
fn salting_helps_with_skew_and_speculation_does_not() {
    for (job, skew) in [("join", 0.4), ("word_count", 0.4), ("join", 0.7)] {
        let params = json!({"job": job, "skew": skew, "map_tasks": 40, "map_time": "1s", "reduce_tasks": 20, "row_time": "8ms"});
        let [plain, copied, salted] = [json!({}), json!({"speculation": true}), json!({"salts": 20})]
            .map(|change| run(&documents::with_params(cluster(5, 90, params.clone()), &change)));
        let duration = |experiment| metric(experiment, "job_duration");
        assert!(duration(&plain) > 4.0 + 20.0 * 4.0 * skew, "{job}");
        assert!(
            counter(&copied, "speculative_copies") > 0 && duration(&copied) > duration(&plain) - 0.1,
            "{job}"
        );
        assert!(duration(&salted) < duration(&plain) / 2.0, "{job}");
        assert!(checksum(&plain).is_some() && checksum(&plain) == checksum(&salted), "{job}");
    }
}

#[test]
fn more_partitions_share_the_same_work() {
    let duration = |cores: u32, partitions: u32| {
        let params = json!({"cores": cores, "map_tasks": 8, "map_time": "1s", "row_time": "10ms",
            "spark.sql.shuffle.partitions": partitions});
        metric(&run(&cluster(1, 40, params)), "job_duration")
    };
    // One core needs 8 s for the map tasks and 20 s for their 2,000 rows.
    for partitions in [1, 5, 40] {
        assert!((28.0..29.0).contains(&duration(1, partitions)), "{partitions}");
    }
    // Eight cores help only if there are enough partitions.
    assert!((21.0..21.5).contains(&duration(8, 1)) && duration(8, 40) < 4.5);
}

#[test]
fn more_partitions_do_not_split_a_hot_key() {
    for partitions in [20, 40, 200] {
        let params = json!({"job": "join", "skew": 0.4, "map_tasks": 40, "map_time": "1s", "row_time": "10ms",
            "reduce_tasks": partitions});
        let duration = metric(&run(&cluster(5, 60, params)), "job_duration");
        assert!((45.0..52.0).contains(&duration), "{partitions}: {duration} s");
    }
}

#[test]
fn the_stories_take_as_long_as_they_say() {
    for (id, seconds, with_fix) in [
        ("spark-introduction", 13.0, None),
        ("spark-one-straggler", 100.0, Some(40.0)),
        ("spark-skew", 51.0, Some(18.0)),
        ("spark-late-death", 130.0, Some(110.0)),
    ] {
        let story = stories::story(id);
        let duration = |story: Scenario| {
            sweep::run_seed(&story, story.seed.value()).expect("it runs").values["job_duration"].round()
        };
        assert_eq!((story.with_fix().map(duration), duration(story)), (with_fix, seconds), "{id}");
    }
}

#[test]
fn the_number_of_events_is_linear_in_the_tasks_and_in_the_run() {
    let events = |tasks: u32, seconds: u64| {
        let params = json!({"cores": 4, "map_tasks": tasks, "map_time": "1s", "reduce_tasks": 40, "row_time": "640us", "repeat": true});
        let experiment = run(&cluster(10, seconds, params));
        assert!(counter(&experiment, "jobs_finished") > 0);
        experiment.events() as f64
    };
    let (one_job, three_jobs) = (events(1000, 32), events(1000, 97));
    assert!(one_job < 20.0 * 1040.0 && three_jobs < 3.1 * one_job, "{one_job}, {three_jobs}");
}
