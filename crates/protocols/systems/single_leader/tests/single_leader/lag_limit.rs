//! The limits on a follower's lag for an automatic promotion.

use netsplit_lab::Experiment;
use netsplit_lab::present::narration::caption;
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// These followers are down from 2 s until just after the leader has crashed, at 8 s.
fn lagging(followers: &[&str], params: &Value) -> Value {
    let outage = |node: &&str| json!({"at": "2s", "for": "6500ms", "kind": "crash", "node": node});
    let mut faults = Vec::from_iter(followers.iter().map(outage));
    faults.push(json!({"at": "8s", "kind": "crash", "node": "n1", "host": true}));
    json!({
        "duration": "25s",
        "system": {"algorithm": "single_leader", "nodes": 3, "params": params},
        "workload": {"clients": 2, "mode": "open", "rate": 20, "read_share": 0, "timeout": "1s"},
        "faults": faults,
    })
}

fn limits() -> [Value; 4] {
    [
        json!({"maximum_lag_on_failover": 1024}),
        json!({"maximum_lag_on_failover": 1024, "successor": "any"}),
        json!({"max_lag_time": "7s"}),
        json!({"max_lag_time": "7s", "successor": "any"}),
    ]
}

fn lost_writes(run: &Experiment) -> u64 {
    results::counter(run, "lost_writes")
}

fn serves_again(run: &Experiment) -> bool {
    results::successes(run, 22..25) > 0
}

#[test]
fn lagging_followers_wait_for_an_operator() {
    for params in limits() {
        let mut run = documents::run_until(&lagging(&["n2", "n3"], &params), 19 * SECOND);
        assert_eq!((results::successes(&run, 9..19), lost_writes(&run)), (0, 0), "{params}");
        assert!(results::first_logged(&run, "n2", "and the limit is").is_some(), "{params}");
        let text = caption(&run).statement.text;
        assert!(text.starts_with("No follower is promoted, because"), "{params}: {text}");

        let remedy = run.checks().remedy().expect("a remedy");
        assert!(remedy.sentence.contains("No follower is close enough"), "{}", remedy.sentence);
        run.edit().inject_action(remedy.to_action()).expect("accepted");
        documents::advance(&mut run, u64::MAX);
        assert!(serves_again(&run) && lost_writes(&run) > 50, "{params}");
        assert_eq!(run.checks().remedy(), None, "{params}");
    }
}

#[test]
fn a_follower_within_the_limit_is_promoted() {
    for params in limits() {
        let run = documents::run(&lagging(&["n2"], &params));
        assert!(results::first_logged(&run, "n3", "takes over").is_some(), "{params}");
        assert!(serves_again(&run) && lost_writes(&run) < 3, "{params}");
    }
    for params in
        [json!({"maximum_lag_on_failover": 1_048_576}), json!({"FailMasterPromotionOnLagMinutes": 1})]
    {
        let run = documents::run(&lagging(&["n2", "n3"], &params));
        assert!(serves_again(&run) && lost_writes(&run) > 50, "{params}");
    }
}

#[test]
fn the_old_leader_resumes_and_nothing_is_lost() {
    for params in limits() {
        let mut document = lagging(&["n2", "n3"], &params);
        document["faults"][2]["for"] = json!("10s");
        let run = documents::run(&document);
        assert!(serves_again(&run) && lost_writes(&run) == 0, "{params}");
    }
}

#[test]
fn a_follower_that_was_up_to_date_is_promoted_after_a_restart() {
    for params in [json!({"max_lag": 1024}), json!({"max_lag_time": "7s"})] {
        let mut document = lagging(&["n2"], &params);
        document["system"]["nodes"] = json!(2);
        (document["faults"][0]["at"], document["faults"][0]["for"]) = (json!("8.5s"), json!("500ms"));
        assert!(serves_again(&documents::run(&document)), "{params}");
    }
}

#[test]
fn late_messages_from_the_dead_leader_do_not_hide_the_remedy() {
    let mut document = lagging(&["n2"], &json!({"max_lag": 1024}));
    document["system"]["nodes"] = json!(2);
    document["faults"][0] =
        json!({"at": "2s", "for": "6s", "kind": "bandwidth", "link": "n1>n2", "bytes_per_s": 300});
    let run = documents::run(&document);
    assert!(!serves_again(&run) && run.checks().remedy().is_some());
}
