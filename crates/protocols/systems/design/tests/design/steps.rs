//! Exact laws of endpoints, and of parallel, repeated, optional and background steps.

use std::collections::BTreeSet;

use netsplit_lab::Experiment;
use netsplit_lab::present::design::design_report;
use netsplit_sim::time::MILLISECOND;
use netsplit_system_design::{Action, SpanKind};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

/// Runs a service with these steps. Including the network, a call to `t10` takes 10 ms, and one to `bad` fails after 5.
fn run(steps: Value) -> Experiment {
    let api = |name: &str, work: &str| json!({"name": name, "system": "api", "params": {"work": work, "effect": "notify"}});
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 100, "keys": 20}, "calls": "web"},
        {"name": "web", "system": "service", "params": {"work": "0s"}, "steps": steps},
        api("t10", "8ms"), api("t30", "28ms"), api("t70", "68ms"),
        {"name": "bad", "system": "api", "params": {"work": "3ms", "decline_share": 1}},
        {"name": "cache", "system": "cache", "params": {"work": "0s", "warm": false, "leases": true}},
    ]);
    documents::run(&design("3s", systems, json!([])))
}

/// Returns the distinct times in the service (ms), each with whether the request succeeded.
fn results(experiment: &Experiment) -> Vec<(u64, bool)> {
    let results = run_of(experiment).ended_requests().map(|(_, span)| {
        assert_eq!((span.end - span.start) % MILLISECOND, 0);
        ((span.end - span.start) / MILLISECOND - 2, !span.ending.is_failure())
    });
    results.collect::<BTreeSet<_>>().into_iter().collect()
}

fn call(to: &str) -> Value {
    json!({"do": "call", "to": to})
}

fn with(mut step: Value, id: &str, value: impl Into<Value>) -> Value {
    step[id] = value.into();
    step
}

fn optional(step: Value) -> Value {
    with(step, "on_failure", "continue")
}

fn parallel(steps: &[Value]) -> Value {
    json!({"do": "parallel", "steps": steps})
}

fn sequence(steps: &[Value]) -> Value {
    json!({"do": "sequence", "steps": steps})
}

#[test]
fn a_parallel_group_takes_as_long_as_its_slowest_call() {
    let experiment = run(json!([parallel(&["t10", "t70", "t30"].map(call)), call("t10")]));
    assert_eq!(results(&experiment), [(80, true)]);
    let path = run_of(&experiment).trace(1).expect("a request").critical_path;
    let time_in = |name: &str| -> u64 {
        path.iter().filter(|it| it.part == index_of(&experiment, name)).map(|it| it.end - it.start).sum()
    };
    assert_eq!(["t10", "t30", "t70"].map(time_in), [10, 0, 70].map(|millis| millis * MILLISECOND));
}

#[test]
fn each_kind_of_step_takes_exactly_its_time() {
    let first = |count: u32, targets: [&str; 3]| with(parallel(&targets.map(call)), "wait_for", count);
    for (step, expected) in [
        (first(1, ["t70", "t10", "t30"]), (10, true)),
        (first(2, ["t70", "t10", "t30"]), (30, true)),
        (first(2, ["t70", "bad", "t30"]), (70, true)),
        (first(2, ["t70", "bad", "bad"]), (5, false)),
        // The stragglers of one repetition do not count for the next.
        (with(first(1, ["t70", "t30", "t70"]), "repeat", 3), (90, true)),
        (parallel(&["t70", "bad"].map(call)), (5, false)),
        (parallel(&[call("t70"), optional(call("bad"))]), (70, true)),
        (parallel(&[sequence(&["t30", "t10"].map(call)), call("t30")]), (40, true)),
        (parallel(&[with(call("t30"), "repeat", 5)]), (30, true)),
        (parallel(&[]), (0, true)),
        (with(call("t30"), "repeat", 3), (90, true)),
        (with(call("bad"), "repeat", 3), (5, false)),
        (optional(with(call("bad"), "repeat", 3)), (15, true)),
        (
            sequence(&[optional(sequence(&["bad", "t70"].map(call))), with(call("t10"), "when", "error")]),
            (15, true),
        ),
        (with(call("bad"), "background", true), (0, true)),
    ] {
        assert_eq!(results(&run(json!([step]))), [expected], "{step}");
    }
}

#[test]
fn probabilities_and_random_repetitions_have_their_means() {
    let experiment = run(json!([with(with(call("t10"), "repeat_up_to", 4), "probability", 0.8)]));
    assert_eq!(results(&experiment), [0, 10, 20, 30, 40].map(|millis| (millis, true)));
    let mean = totals(&experiment, "t10").calls as f64 / totals(&experiment, "web").calls as f64;
    assert!((mean - 2.0).abs() < 0.2, "{mean}");
}

#[test]
fn steps_in_the_background_go_on_after_the_answer() {
    let experiment = run(json!([with(sequence(&["t30", "t10"].map(call)), "background", true)]));
    let trace = run_of(&experiment).trace(1).expect("a request");
    let calls = trace.spans.iter().filter(|(_, span)| span.is_background);
    assert_eq!(
        calls.map(|(_, span)| (span.end - trace.root().start) / MILLISECOND).collect::<Vec<_>>(),
        [31, 41]
    );
}

#[test]
fn a_failed_group_waits_for_its_calls_before_it_compensates_each() {
    let compensated = with(with(call("t30"), "compensate", true), "repeat", 2);
    let experiment = run(json!([parallel(&[compensated, call("bad")])]));
    assert_eq!(results(&experiment), [(90, false)]);
    let trace = run_of(&experiment).trace(1).expect("a request");
    let undone =
        trace.spans.iter().filter(|(_, span)| span.kind == SpanKind::Serve && span.action == Action::Undo);
    assert_eq!(undone.count(), 2);
}

#[test]
fn a_miss_fills_the_cache_from_any_kind_of_step() {
    let (lookup, on_miss) = (json!({"do": "look_aside", "to": "cache"}), |step| with(step, "when", "miss"));
    for steps in [
        json!([lookup, on_miss(parallel(&["t10", "t30"].map(call)))]),
        json!([lookup, parallel(&[call("t30"), on_miss(call("t10"))])]),
        json!([lookup, on_miss(with(call("t10"), "background", true))]),
        json!([parallel(&[with(sequence(&[lookup.clone(), on_miss(call("t10"))]), "repeat", 3)])]),
    ] {
        assert_eq!(totals(&run(steps.clone()), "t10").calls, 20, "one fetch for each key in {steps}");
    }
}

#[test]
fn each_endpoint_has_its_own_traffic_work_and_results() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 300}, "calls": "lb", "mix": {"GET /a": 3, "POST /b.json": 1}},
        {"name": "lb", "system": "round_robin", "calls": "web"},
        {"name": "web", "system": "service", "params": {"work": "3ms"}, "endpoints": [
            {"name": "GET /a", "steps": [call("api")]},
            {"name": "POST /b.json", "steps": [with(with(call("api"), "endpoint", "slow"), "when", "write")]},
            {"name": "unused"},
        ]},
        {"name": "api", "system": "service", "endpoints": [{"name": "fast", "work": "1ms"}, {"name": "slow", "work": "40ms"}]},
    ]);
    let mut scenario = documents::validate(&design("4s", systems, json!([])));
    scenario.system.params.insert("web.POST /b.json.work".to_owned(), "8ms".into());
    let mut experiment = documents::open_scenario(&scenario);
    documents::advance(&mut experiment, scenario.duration.0);
    let parts = design_report(&experiment).expect("a design").parts;
    let latencies = |part: usize| -> Vec<_> {
        parts[part]
            .endpoints
            .iter()
            .map(|it| it.ok_latency_ms.map(|latency| latency.mean.round() as u32))
            .collect()
    };
    assert_eq!(latencies(0), [Some(10), Some(54), None]);
    assert_eq!(latencies(2), [Some(6), Some(50), None]);
    assert_eq!(latencies(3), [Some(3), Some(42)]);
    for part in &parts {
        assert_eq!(part.endpoints.iter().map(|it| it.calls).sum::<u64>(), part.calls, "{}", part.name);
    }
    assert!((parts[0].endpoints[0].calls as f64 / parts[0].calls as f64 - 0.75).abs() < 0.04);
}

#[test]
fn a_design_can_have_60_parts_and_100_steps() {
    let mut steps: Vec<Value> = (0..99).map(|step| call(&format!("s{}", step % 57))).collect();
    steps.push(with(call("bank"), "two_phase", true));
    let mut systems = vec![
        json!({"name": "users", "system": "users", "params": {"rate": 5}, "calls": "web"}),
        json!({"name": "web", "system": "service", "params": {"work": "0s"}, "steps": steps}),
        json!({"name": "bank", "system": "api", "params": {"work": "1ms"}}),
    ];
    systems.extend((0..57).map(|part| json!({"name": format!("s{part}"), "system": "service", "nodes": 5, "params": {"work": "1ms"}})));
    let experiment = documents::run(&design("2s", systems.into(), json!([])));
    assert_eq!(results(&experiment), [(300, true)]);
    assert_eq!(totals(&experiment, "bank").effects, totals(&experiment, "users").succeeded);
}
