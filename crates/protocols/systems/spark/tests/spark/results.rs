//! The output is the same whatever happens on the way, and the checks notice if it is not.

use netsplit_lab::Grade;
use netsplit_sim::draw;
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::{assert_no_broken_promise, counter, verdict};
use netsplit_testkit::{documents, quick_or_soak, stories};
use serde_json::{Value, json};

use crate::spark::{checksum, cluster, output_fact, run, with, with_kill};

#[test]
fn the_result_depends_on_the_input_but_not_on_the_cluster() {
    for (job, rows) in [("word_count", "200"), ("join", "100")] {
        let document = |hosts, reducers| {
            cluster(hosts, 90, json!({"job": job, "map_tasks": 48, "reduce_tasks": reducers}))
        };
        let experiment = run(&document(4, 8));
        assert_eq!(output_fact(&experiment, "Rows in the result").as_deref(), Some(rows));
        assert_eq!(checksum(&run(&document(7, 13))), checksum(&experiment), "{job}");
        assert_ne!(checksum(&documents::run_seed(&document(4, 8), 99)), checksum(&experiment), "{job}");
    }
}

/// Returns a job with random settings, and the same job with random faults in its first 30 s.
fn random_job(seed: u64) -> (Value, Value) {
    let below = |purpose: u64, bound: u32| draw::below(draw::keyed(draw::mix(seed), purpose), bound);
    let params = json!({
        "job": if below(0, 2) == 0 { "word_count" } else { "join" }, "map_tasks": 16, "salts": 1 + below(1, 3),
        "skew": 0.1, "row_time": "8ms", "variation": 0.3, "shuffle_service": below(2, 2) == 0, "speculation": below(3, 2) == 0,
        "heartbeat": "1s", "network_timeout": "4s", "timeout_interval": "1s", "executor_startup": "2s",
    });
    let mut calm = cluster(4, 300, params);
    calm["seed"] = json!(seed);
    let kinds = [
        "crash",
        "partition",
        "one_way",
        "pause",
        "slow",
        "loss",
        "latency",
        "unsynced_lost",
        "disk_stalled",
    ];
    let mut chaos = json!({"at": "1s", "for": "29s", "kind": "chaos", "kinds": kinds, "rate": 0.4,
        "max_at_once": 2, "each": "4s", "host": below(4, 2) == 0});
    if !seed.is_multiple_of(4) {
        chaos["role"] = json!("host");
    }
    let kill = |document, purpose| {
        with_kill(document, &format!("host{}", 1 + below(purpose, 4)), u64::from(below(purpose + 1, 15_000)))
    };
    let faulty = [5, 7].into_iter().fold(with(calm.clone(), "faults", chaos), kill);
    (calm, faulty)
}

#[test]
fn random_faults_do_not_change_the_output() {
    let seeds = quick_or_soak(60, 3000);
    let (mut first_tries, mut redone) = (0, 0);
    for seed in 0..seeds {
        let (calm, faulty) = random_job(seed);
        let mut experiment = documents::run_until(&faulty, 150 * SECOND);
        match experiment.checks().remedy() {
            Some(remedy) => drop(experiment.edit().inject_action(remedy.to_action()).expect("it is valid")),
            None => first_tries += 1,
        }
        documents::advance(&mut experiment, u64::MAX);
        assert_no_broken_promise(&experiment);
        assert_eq!(counter(&experiment, "jobs_finished"), 1, "{faulty}");
        assert_eq!(checksum(&experiment), checksum(&documents::run_until(&calm, 40 * SECOND)), "{faulty}");
        redone += counter(&experiment, "tasks_redone");
    }
    println!(
        "{first_tries} of {seeds} jobs finished without being submitted again, and {redone} tasks were redone"
    );
    assert!(first_tries > seeds * 3 / 4 && redone > 5 * seeds, "{first_tries}, {redone}");
}

#[test]
fn each_planted_bug_breaks_its_own_promise() {
    for (id, promise) in [
        ("broken-spark-double-commit", "committed_once"),
        ("broken-spark-late-result", "ignores_late_results"),
        ("broken-spark-skipped-blocks", "correct_result"),
    ] {
        assert_eq!(
            verdict(&stories::run_to_end(&stories::story(id)), promise).verdict,
            Grade::Broken,
            "{id}"
        );
        let fixed = stories::run_to_end(&stories::alternative(id));
        assert_no_broken_promise(&fixed);
        assert_eq!(counter(&fixed, "jobs_finished"), 1, "{id}");
    }
}
