//! Checks a run's metrics. Requests count with their real duration, the warm-up is excluded, and the values
//! depend only on the cursor's position.

use netsplit_lab::batch::compare::{Pair, PerRun};
use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations;
use netsplit_lab::present::design::{design_report, extend_report};
use netsplit_lab::run::experiment::bookmark::matches_saved_hash;
use netsplit_lab::run::experiment::statistics::OperationCounts;
use netsplit_lab::run::recording::{Latency, LatencyPoint};
use netsplit_lab::scenario::{Compare, Decoded, Duration, Fault, Mode, Scenario, Target, decode};
use netsplit_lab::{Experiment, Report, default_scenario, link};
use netsplit_testkit::documents;
use netsplit_testkit::stories::run_to_end;
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

fn fault(at: u64, kind: &str, node: &str) -> Fault {
    Fault { target: Target::Node(node.to_owned()), ..Fault::new(Duration::from_secs(at), kind) }
}

/// Returns a ten-second load-balancing scenario with open-loop traffic.
fn load_balancing(algorithm: &str) -> Scenario {
    let mut scenario = default_scenario("load_balancing", algorithm);
    scenario.duration = Duration::from_secs(10);
    scenario.workload.mode = Mode::Open;
    scenario.workload.rate = 100.0;
    scenario
}

fn latency(report: &Report) -> Latency {
    report.metrics.latency_ms.expect("some operations have completed")
}

/// With one slow and one paused backend, the algorithm that loses more requests must show the higher latency.
#[test]
fn a_lost_request_counts_with_its_timeout() {
    let mut scenario = load_balancing("round_robin");
    let mut slow = fault(1, "slow", "b1");
    slow.params.insert("factor".to_owned(), json!(8.0));
    scenario.faults = vec![slow, fault(1, "pause", "b2")];
    scenario.compare = Some(Compare { algorithm: Some("two_choices".to_owned()), ..Compare::default() });
    let mut pair = Pair::open(&scenario).expect("valid");
    while !pair.advance(10 * SECOND, u64::MAX).done {}
    let (round_robin, two_choices) = (pair.a.report(), pair.b.report());
    let lost = |report: &Report| report.metrics.operations.timed_out;
    assert!(lost(&round_robin) > 2 * lost(&two_choices), "{} {}", lost(&round_robin), lost(&two_choices));
    assert!(latency(&round_robin).mean > latency(&two_choices).mean);
    assert!(latency(&round_robin).p90 >= 1000.0, "over 10% of requests time out after a second");
    // The table reports the unanswered requests.
    let rows = pair.comparison().rows();
    let row = rows.iter().find(|row| row.id == "operations.unanswered").expect("it exists");
    assert!(row.a >= Some(lost(&round_robin) as f64) && row.a > row.b, "{row:?}");
    // The latency curve ends at the fraction of requests that were answered.
    let PerRun { a: curve, .. } = pair.comparison().curves();
    let OperationCounts { ok, failed, overdue } = pair.a.operation_counts();
    let answered = ok as f64 / (ok + failed + overdue) as f64;
    assert!(
        curve.last().is_some_and(|LatencyPoint { share, .. }| (share - answered).abs() < 1e-9),
        "{answered}"
    );
    // The charts include the timeouts too.
    let p99 = &pair.comparison().charts()[0].lines[0].values;
    assert!(p99.iter().flatten().any(|ms| *ms >= 1000.0));
}

/// A design in which users call a service with one worker.
fn one_worker(users: &Value, service: &Value, faults: &Value) -> Scenario {
    documents::validate(&json!({
        "duration": "4s", "network": {"latency": "500us"}, "faults": faults,
        "systems": [
            {"name": "users", "system": "users", "params": users, "calls": "api"},
            {"name": "api", "system": "service", "nodes": 1, "params": service},
        ],
    }))
}

#[test]
fn a_rejected_request_has_its_real_duration() {
    let service = json!({"workers": 1, "queue_limit": 1, "work": "10ms"});
    let experiment = run_to_end(&one_worker(&json!({"rate": 100, "timeout": "100ms"}), &service, &json!([])));
    let report = extend_report(&experiment, experiment.report());
    let by_outcome = report.latency_by_outcome_ms;
    let (ok, failed) = (by_outcome.ok.expect("successes"), by_outcome.failed.expect("failures"));
    assert!(failed.count > 20 && failed.max < 2.0 && ok.p50 > 10.0, "{by_outcome:?}");
    assert!(latency(&report.report).max < 22.0);
    // The card and the charts agree.
    let card = report.design.expect("a design").parts[0].p99_ms.expect("recent requests");
    let charts = experiment.time_series().charts();
    let peak = |id: &str| {
        let chart = charts.iter().find(|chart| chart.id == id).expect("a chart");
        chart.lines[1].values.iter().flatten().copied().fold(0.0, f64::max)
    };
    assert!((peak("latency") - card).abs() < 1.0 && peak("latency_by_outcome") < 2.0, "{card}");
}

#[test]
fn the_card_of_the_users_counts_waiting_requests_like_the_chart() {
    let pause = json!([{"at": "1s", "kind": "pause", "node": "api"}]);
    let experiment = run_to_end(&one_worker(&json!({"rate": 20, "timeout": "30s"}), &json!({}), &pause));
    let card = design_report(&experiment).expect("a design").parts[0].p99_ms.expect("waiting requests");
    let chart = experiment.time_series().charts().into_iter().find(|chart| chart.id == "latency");
    let chart = *chart.expect("a chart").lines[1].values.iter().flatten().last().expect("a latency");
    assert!(card > 2500.0 && (card / chart - 1.0).abs() < 0.02, "{card} and {chart}");
}

#[test]
fn a_comparison_shows_that_a_circuit_breaker_helps() {
    let design = |breaker: u32| {
        let step = json!({"do": "call", "to": "pay", "timeout": "300ms", "breaker": breaker});
        documents::validate(&json!({
            "duration": "5s", "network": {"latency": "500us"},
            "systems": [
                {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "api"},
                {"name": "api", "system": "service", "nodes": 1, "params": {"workers": 64}, "steps": [step]},
                {"name": "pay", "system": "service", "nodes": 1},
            ],
            "faults": [{"at": "500ms", "kind": "pause", "node": "pay"}],
        }))
    };
    let pair = Pair::new(run_to_end(&design(0)), run_to_end(&design(5)));
    let rows = pair.comparison().rows();
    for id in ["latency_ms.mean", "latency_ms.p50", "latency_by_outcome_ms.failed.p50"] {
        let row = rows.iter().find(|row| row.id == id).expect("a row");
        assert!(row.b.map(|b| 2.0 * b) < row.a && row.relative_change.ends_with("lower"), "{row:?}");
    }
}

/// A fault on several nodes produces several events at once, which the replay behind the frontier must allow for.
#[test]
fn counts_are_exact_after_a_rewind_past_a_fault_on_many_nodes() {
    let mut scenario = load_balancing("round_robin");
    scenario.duration = Duration::from_secs(1);
    scenario.workload.rate = 300.0;
    let mut slow = Fault::new(Duration(SECOND / 10), "pause");
    (slow.target, slow.lasts) = (Target::Role("backend".to_owned()), Some(Duration(SECOND / 100)));
    scenario.faults = vec![slow];
    let mut rewound = run_to_end(&scenario);
    let mut forward = Experiment::open(&scenario).expect("valid");
    for time in (10..40).map(|step| step * SECOND / 100) {
        rewound.seek(time);
        forward.seek(time);
        assert_eq!(rewound.report().metrics, forward.report().metrics, "at {time} ns");
    }
}

/// A hanging request affects the latency before it fails.
#[test]
fn overdue_requests_count_as_unanswered() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(10);
    scenario.workload.timeout = Duration::from_secs(60);
    scenario.workload.warm_up = Duration::from_secs(3);
    let mut pause_servers = Fault::new(Duration::from_secs(5), "pause");
    pause_servers.target = Target::Role("server".to_owned());
    scenario.faults.push(pause_servers);
    let experiment = run_to_end(&scenario);
    let OperationCounts { failed, overdue: waiting, .. } = experiment.operation_counts();
    assert_eq!((failed, waiting), (0, 3));
    let latency = latency(&experiment.report());
    assert!(latency.unanswered == 3 && latency.max > 4500.0, "{latency:?}");
    // Without faults, a request that is merely in flight is not overdue.
    scenario.faults.clear();
    assert_eq!(run_to_end(&scenario).operation_counts().overdue, 0);
}

#[test]
fn a_crashed_client_has_no_open_operation() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(10);
    let mut pause_servers = Fault::new(Duration::from_secs(5), "pause");
    pause_servers.target = Target::Role("server".to_owned());
    scenario.workload.timeout = Duration::from_secs(60);
    scenario.workload.warm_up = Duration::from_secs(3);
    scenario.faults = vec![pause_servers, fault(7, "crash", "c1")];
    let report = run_to_end(&scenario).report();
    assert_eq!(report.metrics.operations.by_cause.get("client_crash"), Some(&1));
    assert_eq!((report.metrics.operations.open, latency(&report).unanswered), (2, 3));
}

/// Simulating beyond the cursor does not change the report.
#[test]
fn metrics_depend_only_on_the_cursor() {
    let mut scenario = load_balancing("round_robin");
    scenario.faults = vec![fault(6, "pause", "b1")];
    for second in [0, 3, 7, 10] {
        let mut far = run_to_end(&scenario);
        far.seek(second * SECOND);
        let mut near = Experiment::open(&scenario).expect("valid");
        near.seek(second * SECOND);
        let (far, near) = (far.report(), near.report());
        assert_eq!(far, near, "at {second} s");
        assert_eq!(far.time_ns, second * SECOND);
    }
}

/// A link restores the frontier as well as the cursor, because charts, landmarks and lanes extend to it.
#[test]
fn a_link_restores_everything_up_to_the_frontier() {
    let mut scenario = load_balancing("two_choices");
    scenario.faults = vec![fault(6, "pause", "b1")];
    let mut sender = run_to_end(&scenario);
    sender.seek(4 * SECOND);
    let Decoded::Scenario(read) = decode(&link(sender.scenario()), declarations::catalog()) else {
        panic!("a link")
    };
    let mut receiver = Experiment::open(&read).expect("valid");
    receiver.seek_to_opening();
    assert_eq!(
        (receiver.now(), receiver.frontier(), matches_saved_hash(&receiver)),
        (4 * SECOND, 10 * SECOND, Some(true))
    );
    assert_eq!(
        (receiver.time_series().charts(), receiver.time_series().amounts()),
        (sender.time_series().charts(), sender.time_series().amounts())
    );
    assert_eq!(
        (receiver.report(), receiver.event_log().landmarks()),
        (sender.report(), sender.event_log().landmarks())
    );
}

#[test]
fn metrics_exclude_the_warm_up() {
    let mut scenario = load_balancing("round_robin");
    // All failures happen during the warm-up.
    let mut pause = fault(0, "pause", "b1");
    pause.lasts = Some(Duration::from_secs(3));
    scenario.faults = vec![pause];
    let baseline = run_to_end(&scenario);
    let full_report = baseline.report();
    scenario.workload.warm_up = Duration::from_secs(5);
    let experiment = run_to_end(&scenario);
    let report = experiment.report();
    assert_eq!(full_report.trace_hash, report.trace_hash, "the run is the same");
    assert!(full_report.metrics.operations.timed_out > 0 && report.metrics.operations.timed_out == 0);
    let (measured, before) = (&report.metrics.operations, &full_report.metrics.operations);
    assert!((400..600).contains(&measured.invoked) && before.invoked > 900, "{measured:?}");
    assert_eq!(measured.invoked, measured.ok + measured.failed + measured.open);
    assert!((report.metrics.goodput_per_s - measured.ok as f64 / 5.0).abs() < 1e-9);
    assert!(latency(&report).max < latency(&full_report).max);
    let max_queue = |report: &Report| report.metrics.queues.values().map(|queue| queue.max).max();
    assert!(max_queue(&report) < max_queue(&full_report));
    let swept = sweep::run_seed(&scenario, scenario.seed.value()).expect("valid");
    let expected = [("operations.ok", measured.ok as f64), ("latency_ms.p999", latency(&report).p999)];
    assert!(expected.iter().all(|(name, value)| swept.values.get(*name) == Some(value)), "{expected:?}");
    // The charts do include the warm-up.
    assert_eq!(experiment.time_series().charts(), baseline.time_series().charts());
}

/// Unlike the metrics, the verdicts cover the warm-up.
#[test]
fn a_violation_during_the_warm_up_counts() {
    let text = netsplit_lab::gallery::find("broken-log-not-persisted").expect("in the gallery").json;
    let mut scenario = netsplit_lab::scenario::read(text, declarations::catalog()).expect("valid");
    let verdicts = |scenario: &Scenario| run_to_end(scenario).report().verdicts;
    let before = verdicts(&scenario);
    scenario.workload.warm_up = Duration(scenario.duration.0 - 1);
    assert_eq!(verdicts(&scenario), before);
    assert!(before.iter().any(|verdict| verdict.number > 0));
}
