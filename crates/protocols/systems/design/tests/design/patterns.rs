//! The mechanisms of the parts, each with and without the setting that turns it on.

use netsplit_lab::Experiment;
use netsplit_sim::time::SECOND;
use netsplit_system_design::Finding;
use netsplit_testkit::{documents, results, seeds};
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

fn found(experiment: &Experiment, finding: Finding) -> usize {
    run_of(experiment).findings(finding).count()
}

fn with(mut object: Value, more: Value) -> Value {
    object.as_object_mut().expect("an object").extend(more.as_object().expect("an object").clone());
    object
}

/// Users who place 100 orders a second at a service with these steps, followed by the other parts.
fn orders(steps: Value, others: Value) -> Value {
    let mut systems = vec![
        json!({"name": "users", "system": "users", "params": {"rate": 100, "write_share": 1, "skew": 0}, "calls": "web"}),
        json!({"name": "web", "system": "service", "nodes": 1, "params": {"workers": 500}, "steps": steps}),
    ];
    systems.extend(others.as_array().expect("a list").clone());
    systems.into()
}

#[test]
fn a_breaker_and_a_budget_each_limit_the_calls_to_a_dead_part() {
    let calls = |settings: Value| {
        let step = with(json!({"do": "call", "to": "pay", "retries": 3}), settings);
        let systems = orders(json!([step]), json!([{"name": "pay", "system": "api"}]));
        let experiment =
            documents::run(&design("10s", systems, json!([{"at": "0s", "kind": "crash", "node": "pay"}])));
        (totals(&experiment, "pay").calls as f64, totals(&experiment, "users").calls as f64)
    };
    let (unguarded, requests) = calls(json!({}));
    assert!((unguarded / requests - 4.0).abs() < 0.02);
    assert!((calls(json!({"retry_budget": 0.1})).0 / requests - 1.11).abs() < 0.01);
    // Five failures open the breaker, and then it lets one call through every 2 s.
    assert!((9.0..=11.0).contains(&calls(json!({"breaker": 5, "breaker_pause": "2s"})).0));
}

#[test]
fn the_hit_rate_follows_from_capacity_and_ttl() {
    let hit_rate = |cache: Value| {
        let steps =
            json!([{"do": "look_aside", "to": "cache"}, {"do": "call", "to": "origin", "when": "miss"}]);
        let others = json!([
            {"name": "cache", "system": "cache", "params": cache},
            {"name": "origin", "system": "service"},
        ]);
        let experiment = documents::run(&design("100s", orders(steps, others), json!([])));
        let cache = totals(&experiment, "cache");
        cache.hits as f64 / (cache.hits + cache.misses) as f64
    };
    // With equally popular keys, LRU hits as often as the share of the 1,000 keys that fit.
    assert!((hit_rate(json!({"capacity": 300, "ttl": "0s"})) - 0.3).abs() < 0.02);
    // Each key is asked for every 10 s, so one miss is followed by 0.5 hits on average.
    assert!((hit_rate(json!({"ttl": "5s"})) - 0.5 / 1.5).abs() < 0.02);
}

#[test]
fn collapsing_and_leases_send_one_request_for_a_hot_key() {
    let users = json!({"name": "users", "system": "users", "params": {"rate": 2000, "write_share": 0, "keys": 1}, "calls": "front"});
    let origin = json!({"name": "origin", "system": "service", "params": {"workers": 1000, "work": "500ms"}});
    let fetches = |systems: Value| totals(&documents::run(&design("2s", systems, json!([]))), "origin").calls;
    let cdn = |collapse: bool| {
        let params = json!({"collapse": collapse, "workers": 5000});
        fetches(
            json!([users, {"name": "front", "system": "cdn", "params": params, "calls": "origin"}, origin]),
        )
    };
    let cache = |leases: bool| {
        let steps =
            json!([{"do": "look_aside", "to": "cache"}, {"do": "call", "to": "origin", "when": "miss"}]);
        let front =
            json!({"name": "front", "system": "service", "params": {"workers": 5000}, "steps": steps});
        fetches(
            json!([users, front, {"name": "cache", "system": "cache", "params": {"leases": leases, "warm": false}}, origin]),
        )
    };
    assert_eq!((cdn(true), cache(true)), (1, 1));
    assert!((900..1100).contains(&cdn(false)) && (900..1100).contains(&cache(false)));
}

#[test]
fn peaks_multiply_the_rate() {
    let requests = |traffic: &str| {
        let params =
            json!({"rate": 100, "traffic": traffic, "peak_factor": 5, "peak_at": "10s", "peak_for": "5s"});
        let systems = json!([
            {"name": "users", "system": "users", "params": params, "calls": "web"},
            {"name": "web", "system": "service"},
        ]);
        totals(&documents::run(&design("40s", systems, json!([]))), "users").calls
    };
    for (traffic, expected) in [("steady", 4000), ("flash_sale", 6000), ("bursty", 8000)] {
        assert!(requests(traffic).abs_diff(expected) < 270, "{traffic}: {}", requests(traffic));
    }
}

fn payment_and_carrier() -> Value {
    json!([
        {"name": "pay", "system": "api", "params": {"effect": "charge", "ship_within": "5s"}},
        {"name": "carrier", "system": "api", "params": {"effect": "ship", "decline_share": 0.2}},
    ])
}

#[test]
fn a_saga_refunds_declined_orders_but_only_two_phase_commit_survives_a_crash() {
    let run = |settings: Value, faults: Value| {
        let steps = ["pay", "carrier"].map(|to| with(json!({"do": "call", "to": to}), settings.clone()));
        documents::run(&design("15s", orders(json!(steps), payment_and_carrier()), faults))
    };
    let crash = || json!([{"at": "3s", "for": "2s", "kind": "crash", "node": "web.n1"}]);
    assert!(found(&run(json!({}), json!([])), Finding::Unshipped) > 100);
    let saga = run(json!({"compensate": true}), json!([]));
    assert_eq!(found(&saga, Finding::Unshipped), 0);
    assert!(totals(&saga, "pay").undone > 100);
    assert!(found(&run(json!({"compensate": true}), crash()), Finding::Unshipped) > 0);
    let two_phase = run(json!({"two_phase": true}), crash());
    assert_eq!((found(&two_phase, Finding::Unshipped), totals(&two_phase, "pay").undone), (0, 0));
    assert!(totals(&two_phase, "pay").effects > 700);
}

#[test]
fn an_outbox_publishes_what_a_crashed_instance_left_behind() {
    let unshipped = |steps: Value| {
        let others = json!([
            {"name": "pay", "system": "api", "params": {"effect": "charge", "ship_within": "20s"}},
            {"name": "db", "system": "postgresql"},
            {"name": "queue", "system": "kafka"},
            {"name": "worker", "system": "service", "steps": [{"do": "consume", "to": "queue"}, {"do": "call", "to": "carrier"}]},
            {"name": "carrier", "system": "api", "params": {"effect": "ship", "work": "1ms"}},
        ]);
        let steps = json!(
            [[json!({"do": "call", "to": "pay"})].as_slice(), steps.as_array().expect("a list")].concat()
        );
        // The instance crashes while it cannot reach the queue, and after its last charge has been recorded.
        let faults = json!([
            {"at": "6s", "for": "3s", "kind": "partition", "groups": [["queue"]]},
            {"at": "7s", "for": "1500ms", "kind": "crash", "node": "users"},
            {"at": "8s", "for": "2s", "kind": "crash", "node": "web.n1", "host": true},
        ]);
        let experiment = documents::run(&design("30s", orders(steps, others), faults));
        assert!(totals(&experiment, "carrier").effects > 1000);
        found(&experiment, Finding::Unshipped)
    };
    assert!(unshipped(json!([{"do": "write", "to": "db"}, {"do": "publish", "to": "queue"}])) > 50);
    assert_eq!(unshipped(json!([{"do": "outbox", "to": "db", "queue": "queue"}])), 0);
}

#[test]
fn idempotency_keys_prevent_double_charges_under_random_faults() {
    let run = |keyed: bool, seed: u64| {
        let step =
            json!({"do": "call", "to": "pay", "timeout": "300ms", "retries": 2, "idempotency_key": keyed});
        let mut systems = orders(json!([step]), json!([{"name": "pay", "system": "api"}]));
        systems[0]["params"]["retries"] = json!(2);
        let kinds = ["crash", "pause", "slow", "partition", "unsynced_lost", "disk_full", "loss"];
        let chaos = json!([{"at": "1s", "kind": "chaos", "rate": 1, "kinds": kinds}]);
        documents::run_seed(&design("20s", systems, chaos), seed)
    };
    for seed in seeds(3, 200) {
        let experiment = run(true, seed);
        assert_eq!(found(&experiment, Finding::ChargedTwice), 0, "seed {seed}");
        results::assert_no_broken_promise(&experiment);
    }
    assert!((0..3).any(|seed| found(&run(false, seed), Finding::ChargedTwice) > 0));
}

#[test]
fn a_service_behind_a_load_balancer_has_statistics_and_can_be_the_bottleneck() {
    let systems = json!([
        {"name": "users", "system": "users", "calls": "lb"},
        {"name": "lb", "system": "nginx", "calls": "web"},
        {"name": "web", "system": "service"},
    ]);
    let experiment =
        documents::run(&design("8s", systems, json!([{"at": "5s", "kind": "crash", "node": "web"}])));
    assert!(totals(&experiment, "web").succeeded > 400);
    assert_eq!(run_of(&experiment).bottleneck().part, Some(index_of(&experiment, "web")));
}

#[test]
fn the_bottleneck_is_the_part_that_the_workers_wait_for() {
    let mut systems = orders(
        json!([{"do": "call", "to": "pay", "timeout": "5s"}]),
        json!([{"name": "pay", "system": "api"}]),
    );
    systems[1]["params"]["workers"] = json!(30);
    let faults = json!([
        {"at": "10s", "for": "5s", "kind": "slow", "node": "pay", "factor": 10},
        {"at": "25s", "kind": "slow", "node": "web", "factor": 100},
    ]);
    let mut experiment = documents::open(&design("30s", systems, faults));
    let [web, pay] = ["web", "pay"].map(|name| Some(index_of(&experiment, name)));
    let parts = [9, 14, 24, 29].map(|seconds| {
        documents::advance(&mut experiment, seconds * SECOND);
        run_of(&experiment).bottleneck().part
    });
    assert_eq!(parts, [None, pay, None, web]);
}

#[test]
fn a_load_balancer_without_a_service_fails_every_request() {
    let systems = json!([
        {"name": "users", "system": "users", "calls": "lb"},
        {"name": "lb", "system": "haproxy"},
    ]);
    let experiment = documents::run(&design("5s", systems, json!([])));
    let lb = run_of(&experiment).stats(index_of(&experiment, "lb"));
    assert_eq!((lb.nodes, lb.errors, lb.totals.succeeded), (1, Some(1.0), 0));
}

#[test]
fn the_calls_of_a_crashed_instance_are_not_errors_of_their_target() {
    let systems = orders(json!([{"do": "call", "to": "pay"}]), json!([{"name": "pay", "system": "api"}]));
    let crash = json!([{"at": "2s", "kind": "crash", "node": "web"}]);
    let pay = totals(&documents::run(&design("3s", systems, crash)), "pay");
    assert!(pay.calls > pay.succeeded && pay.failed == 0, "{pay:?}");
}
