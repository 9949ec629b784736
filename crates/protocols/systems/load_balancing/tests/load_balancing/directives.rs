//! Retry conditions, backup servers and affinity, written as in the products' configuration files.

use netsplit_lab::Experiment;
use netsplit_lab::present::narration::caption;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Three backends, of which the last `backups` are backups, under 20 requests a second.
fn pool(preset: &str, backups: usize, params: &Value, faults: &Value) -> Value {
    let overrides =
        Value::from_iter(["b3", "b2"].into_iter().take(backups).map(|name| (name, json!({"backup": true}))));
    let mut document = json!({
        "duration": "12s", "network": {"latency": "1ms"}, "faults": faults,
        "system": {"preset": preset, "nodes": 3, "params": params, "overrides": overrides},
        "workload": {"mode": "open", "rate": 20, "clients": 1, "timeout": "5s"},
    });
    document["system"]["params"]
        .as_object_mut()
        .expect("an object")
        .entry("service")
        .or_insert(json!("10ms"));
    document
}

fn crash_b1() -> Value {
    json!([{"at": "3s", "kind": "crash", "node": "b1"}])
}

/// Whether each of the three backends has been sent a request.
fn used(experiment: &Experiment) -> Vec<bool> {
    let simulation = experiment
        .simulation()
        .as_cluster()
        .and_then(|any| any.downcast_ref())
        .expect("a balancer's cluster");
    super::balancer(simulation).peers()[..3].iter().map(|peer| peer.tries > 0).collect()
}

fn says(experiment: &Experiment, text: &str) -> bool {
    caption(experiment).statement.text.contains(text)
}

#[test]
fn only_the_listed_failures_are_retried() {
    let pause = json!([{"at": "1s", "kind": "pause", "node": "b1"}]);
    // Whether refused connections, response timeouts and error responses are retried.
    for (preset, name, list, retried) in [
        ("haproxy", "retry-on", json!(503), [false, false, true]),
        ("haproxy", "retry-on", json!("conn-failure response-timeout 404"), [true, true, false]),
        ("haproxy", "retry-on", json!("all-retryable-errors"), [true, true, true]),
        ("haproxy", "retry-on", json!("none"), [false, false, false]),
        ("nginx", "proxy_next_upstream", json!("error http_502"), [true, false, true]),
        ("nginx", "proxy_next_upstream", json!("timeout"), [false, true, false]),
        ("nginx", "proxy_next_upstream", json!("off"), [false, false, false]),
    ] {
        let params = json!({name: list, "response_timeout": "200ms", "option redispatch": true});
        let mut documents =
            [crash_b1(), pause.clone(), json!([])].map(|faults| pool(preset, 0, &params, &faults));
        documents[2]["system"]["overrides"] = json!({"b1": {"error_from": "1s"}});
        let has_retries = documents.map(|mut document| {
            document["duration"] = json!("4s");
            results::counter(&documents::run(&document), "retries") > 0
        });
        assert_eq!(has_retries, retried, "{name} {list}");
    }
}

#[test]
fn the_removal_of_a_failing_backend_is_undecided_while_it_is_still_in_rotation() {
    let mut document = pool("haproxy", 0, &json!({}), &json!([]));
    document["duration"] = json!("10s");
    document["system"]["overrides"] = json!({"b1": {"error_from": "1s"}});
    let verdict = results::verdict(&documents::run(&document), "survives_backend_failure");
    assert_eq!(verdict.verdict, netsplit_lab::Grade::Undecided, "{verdict:?}");
}

#[test]
fn envoys_retry_policy_has_one_retry_unless_it_sets_another_number() {
    for (params, retries) in
        [(json!({"retry_on": "5xx,reset"}), 1), (json!({"retry_on": "5xx", "num_retries": 3}), 3)]
    {
        let scenario = documents::validate(&pool("envoy", 0, &params, &json!([])));
        assert_eq!(scenario.system.params["retries"], json!(retries), "{params}");
    }
}

#[test]
fn the_last_backends_can_be_backups_without_overrides() {
    let experiment = documents::run(&pool("haproxy", 0, &json!({"backups": 2}), &json!([])));
    assert_eq!(used(&experiment), [true, false, false]);
}

#[test]
fn a_backup_stands_by_while_a_primary_works() {
    let experiment = documents::run(&pool("nginx", 1, &json!({}), &crash_b1()));
    assert_eq!(used(&experiment), [true, true, false]);
    let actors = stage_snapshot(&experiment, &experiment.frame(), None, &[]).actors;
    assert_eq!(actors.iter().filter(|actor| actor.state.text == "on standby").count(), 1);
}

#[test]
fn nginx_retries_on_its_backups_at_once() {
    let experiment = documents::run(&pool("nginx", 2, &json!({"max_fails": 0}), &crash_b1()));
    assert_eq!((used(&experiment), results::errors(&experiment)), (vec![true; 3], 0));
}

#[test]
fn haproxy_uses_its_first_backup_once_the_primaries_are_down() {
    let experiment = documents::run(&pool("haproxy", 2, &json!({"option redispatch": true}), &crash_b1()));
    assert_eq!(used(&experiment), [true, true, false]);
    let (down_at, _) = results::first_logged(&experiment, "lb1", "b1 is down").expect("detected");
    let (backup_at, _) =
        results::first_logged(&experiment, "lb1", "switches to the backup b2").expect("used");
    assert!(backup_at > down_at && results::errors(&experiment) > 0);
    assert!(says(&experiment, "the backup b2"), "{:?}", caption(&experiment));
    let all = documents::run(&pool("haproxy", 2, &json!({"option allbackups": true}), &crash_b1()));
    assert_eq!(used(&all), [true; 3]);
}

#[test]
fn only_nginx_uses_backups_while_the_primaries_are_full() {
    for (preset, expected) in [("nginx", [true; 3]), ("haproxy", [true, false, false])] {
        let document = pool(preset, 2, &json!({"service": "100ms", "maxconn": 1}), &json!([]));
        assert_eq!(used(&documents::run(&document)), expected, "{preset}");
    }
}

#[test]
fn haproxy_queues_for_a_full_hashed_backend_and_nginx_skips_it() {
    for (algorithm, mut params) in [
        ("source_hash", json!({})),
        ("bounded_hash", json!({"hash_on": "client", "hash-balance-factor": 0})),
        ("maglev", json!({"hash_on": "client", "table_size": 251})),
        ("round_robin", json!({"sticky": "client"})),
    ] {
        (params["service"], params["maxconn"], params["timeout queue"]) =
            (json!("100ms"), json!(1), json!(500));
        let run = |preset| {
            let mut document = pool(preset, 0, &params, &json!([]));
            document["system"]["algorithm"] = json!(algorithm);
            documents::run(&document)
        };
        let count_used = |experiment: &Experiment| used(experiment).into_iter().filter(|used| *used).count();
        let haproxy = run("haproxy");
        assert_eq!((count_used(&haproxy), count_used(&run("nginx"))), (1, 3), "{algorithm}");
        // The backend is never idle, and the other requests time out in the queue.
        let (successes, failures) = results::successes_and_failures(&haproxy, 2..12);
        assert!((90..=100).contains(&successes) && failures > 60, "{algorithm}: {successes}, {failures}");
        assert!(says(&haproxy, "queues requests for"), "{:?}", caption(&haproxy));
    }
}

#[test]
fn with_redispatch_the_queue_of_a_failed_backend_moves() {
    let params = json!({"sticky": "client", "maxconn": 1, "inter": 200, "check_kind": "shallow", "timeout check": 200, "option redispatch": true});
    let document = pool("haproxy", 0, &params, &json!([{"at": "3s", "kind": "pause", "node": "b1"}]));
    assert_eq!(results::errors(&documents::run(&document)), 1, "only the request that b1 has");
}
