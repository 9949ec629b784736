use crate::support::*;
use netsplit_scenario::to_value;
use netsplit_traces::Caveat;

#[test]
fn overlap_becomes_groups_and_the_rest_is_own_work() {
    let model = traces(10, |trace| {
        for (service, time) in
            [("a", 10..60), ("b", 10..20), ("b", 20..30), ("c", 30..50), ("d", 70..80), ("e", 90..150)]
        {
            trace.call(0, service, time);
        }
    });
    assert_eq!(
        outline(&model, "shop"),
        "parallel [call a, sequence [call b repeat=2, call c]], call d, call e background=true"
    );
    assert_eq!(part(&model, "shop").endpoints[0].params["work"], "40ms");
    assert_eq!(to_value(&guessed(&model).scenario.network.latency), "1ms");
}

#[test]
fn repetitions_keep_their_mean_and_their_concurrency() {
    let repeated = |counts: [i64; 4], lanes: i64| {
        let model = traces(40, |trace| {
            for start in (0..counts[trace.number as usize % 4]).map(|index| index / lanes * 10) {
                trace.call(0, "a", start..start + 10);
            }
        });
        outline(&model, "shop")
    };
    assert_eq!(repeated([2, 3, 4, 5], 1), "call a repeat=2 repeat_up_to=5");
    assert_eq!(repeated([1, 1, 1, 9], 1), "call a, call a probability=0.25 repeat=8");
    assert_eq!(repeated([5; 4], 5), "parallel [call a repeat=5]");
    assert_eq!(repeated([12; 4], 3), "parallel [sequence [call a repeat=4] repeat=3]");
}

#[test]
fn calls_that_occur_together_share_a_probability() {
    let model = traces(40, |trace| {
        if trace.number % 4 == 0 {
            trace.call(0, "a", 10..20);
            trace.call(0, "b", 20..30);
        } else {
            trace.call(0, "c", 10..20);
        }
    });
    assert_eq!(
        outline(&model, "shop"),
        "sequence [call a, call b] probability=0.25, call c probability=0.75"
    );
    assert!(has_caveat(&model, "shop", Caveat::ExclusiveSteps));
}

#[test]
fn only_the_calls_that_a_miss_causes_depend_on_the_cache() {
    let model = traces(40, |trace| {
        trace.query("redis", "GET k", 0..2);
        trace.call(0, "a", 30..40);
        if trace.number % 4 == 0 {
            trace.query("mysql", &format!("SELECT {}", trace.number), 10..21);
            trace.query("redis", "SETEX k", 50..52);
        }
    });
    assert_eq!(outline(&model, "shop"), "look_aside redis, read mysql query_time=10ms when=miss, call a");
    assert_eq!(guessed(&model).parts[1].hit_rate, Some(0.75));
}

#[test]
fn a_loop_of_lookups_repeats_with_its_fetch() {
    let model = traces(30, |trace| {
        for start in [0, 30, 60] {
            trace.query("redis", "GET k", start..start + 2);
            if start == trace.number % 3 * 30 {
                trace.call(0, "a", start + 5..start + 15);
                trace.query("redis", "SET k", start + 20..start + 22);
            }
        }
    });
    assert_eq!(outline(&model, "shop"), "sequence [look_aside redis, call a when=miss] repeat=3");
}

#[test]
fn a_session_store_is_not_a_look_aside_cache() {
    let model = traces(10, |trace| {
        trace.query("redis", "GET k", 0..2);
        trace.query("mysql", "UPDATE t", 10..21);
        trace.query("redis", "SET k", 50..52);
    });
    assert_eq!(outline(&model, "shop"), "look_aside redis, write mysql query_time=10ms");
    assert!(has_caveat(&model, "shop", Caveat::NoLookAside));
}

#[test]
fn queueing_causes_a_warning_and_mere_concurrency_does_not() {
    for has_one_worker in [true, false] {
        let model = traces(100, |trace| {
            let position = trace.number % 5;
            let start = -199 * position;
            trace.spans.clear();
            trace.span(
                None,
                "SERVER",
                "shop",
                start..start + 100 + if has_one_worker { 99 * position } else { 0 },
            );
        });
        assert_eq!(has_caveat(&model, "shop", Caveat::UnderLoad), has_one_worker);
    }
}

#[test]
fn a_statement_is_a_write_by_its_verb() {
    for (statement, kind) in [
        ("/* app */ INSERT INTO t", "write"),
        ("-- name: AddItem :exec\nINSERT INTO t", "write"),
        (r#"{ "insert": "t" }"#, "write"),
        (r#"{"find":"t","sort":{"updated":1}}"#, "read"),
    ] {
        let model = traces(1, |trace| trace.query("mysql", statement, 10..21));
        assert_eq!(outline(&model, "shop"), format!("{kind} mysql query_time=10ms"), "{statement}");
    }
}

#[test]
fn a_commit_and_a_reset_extend_the_query_whose_connection_they_use() {
    let model = traces(1, |trace| {
        trace.query("mysql", "INSERT INTO t", 10..21);
        trace.query("mysql", "COMMIT", 22..26);
        trace.query("mysql", "SELECT pg_advisory_unlock_all();\nRESET ALL;", 26..27);
    });
    assert_eq!(outline(&model, "shop"), "write mysql query_time=15ms");
}
