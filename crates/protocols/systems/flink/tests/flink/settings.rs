//! Settings as Flink's documentation spells them.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::read;
use netsplit_testkit::documents;
use netsplit_testkit::results::counter;
use serde_json::{Value, json};

use super::{document, fault, run, times};

#[test]
fn each_restart_strategy_reads_only_its_own_settings() {
    let faults = json!([1000, 7000].map(|at| fault("crash", "counter1", at, 1)));
    for (strategy, restarts) in
        [("fixed-delay", &[3, 9][..]), ("failure-rate", &[4]), ("exponential-delay", &[5, 13])]
    {
        let params = json!({
            "rate": 1, "restart-strategy.type": strategy,
            "restart-strategy.fixed-delay.delay": "2 s", "restart-strategy.fixed-delay.attempts": 5,
            "restart-strategy.failure-rate.delay": "3 s", "restart-strategy.failure-rate.failure-rate-interval": "5 min",
            "restart-strategy.exponential-delay.initial-backoff": "4 s", "restart-strategy.exponential-delay.jitter-factor": 0,
        });
        let experiment = run(&params, 14, &faults);
        let seconds: Vec<u64> = times(&experiment, "deploys the job").iter().map(|at| at / 1000).collect();
        assert_eq!(seconds[1..], *restarts, "{strategy}");
        let warnings = experiment.diagnostics().setting_warnings();
        assert_eq!(warnings.len(), 4, "{warnings:?}");
        assert!(
            warnings.iter().all(|text| text.contains("no effect") && !text.contains(strategy)),
            "{warnings:?}"
        );
    }
}

#[test]
fn documented_values_are_accepted() {
    let check = |name: &str, value: Value, expected: Value| {
        let scenario = documents::validate(&document(&json!({name: value}), 1, &json!([])));
        assert_eq!(json!(scenario.system.params), expected, "{name}: {value}");
    };
    for (strategy, spellings) in [
        ("none", &["none", "off", "disable"][..]),
        ("fixed_delay", &["fixed-delay", "fixeddelay"]),
        ("failure_rate", &["failure-rate", "failurerate"]),
        ("exponential_delay", &["exponential-delay", "exponentialdelay"]),
    ] {
        for spelling in spellings {
            check("restart-strategy.type", json!(spelling), json!({"restart_strategy": strategy}));
        }
    }
    for text in ["120000", "120000 millis", "120 sec", "120 seconds", "2 MIN", "2minutes", "PT1M60S"] {
        check("execution.checkpointing.interval", json!(text), json!({"checkpoint_interval": "2m"}));
    }
    check("execution.checkpointing.timeout", json!("1 day"), json!({"checkpoint_timeout": "24h"}));
    check("sink.delivery-guarantee", json!("none"), json!({"sink": "plain"}));
    check("sink.delivery-guarantee", json!("EXACTLY_ONCE"), json!({"sink": "transactional"}));
    check("table.exec.source.idle-timeout", json!("-1 ms"), json!({"idle_timeout": "0s"}));
    check("execution.buffer-timeout", json!(5), json!({"buffer_timeout": "5ms"}));
    check("execution.checkpointing.timeout", json!("P1D"), json!({"checkpoint_timeout": "24h"}));
    check("parallelism.default", json!("3"), json!({"sources": 3, "counters": 3, "sinks": 3}));
    let attempts = "restart-strategy.exponential-delay.attempts-before-reset-backoff";
    check(attempts, json!("infinite"), json!({"backoff_attempts": 0}));
    let unlimited = json!({"tolerable_failures": i32::MAX});
    check("execution.checkpointing.tolerable-failed-checkpoints", json!(i32::MAX), unlimited);
}

#[test]
fn a_value_that_only_the_real_product_accepts_is_refused_as_a_limit_of_the_simulation() {
    for (system, name, value, range) in [
        ("flink", "parallelism.default", "16", "1 to 8"),
        ("flink", "pipeline.auto-watermark-interval", "5 min", "0s to 1m"),
        ("spark", "spark.executor.cores", "32", "1 to 16"),
        ("spark", "spark.network.timeout", "10000000", "10ms to 24h"),
    ] {
        let document = json!({"system": {"algorithm": system, "params": {name: value}}});
        let error = read(&document.to_string(), catalog()).unwrap_err().to_string();
        assert_eq!(error.matches("outside the range that netsplit simulates").count(), 1, "{error}");
        assert!(error.contains(range), "{error}");
    }
}

#[test]
fn without_a_buffer_timeout_only_full_buffers_are_sent() {
    let results = [json!("100 ms"), json!(-1)].map(|timeout| {
        let params =
            json!({"aggregation": "running", "rate": 10, "execution.buffer-timeout.interval": timeout});
        counter(&run(&params, 3, &json!([])), "results")
    });
    assert!(results[0] > 0 && results[1] == 0, "{results:?}");
}
