//! Checks a run's metrics. Failed requests must not improve latency, the warm-up is excluded, and the values
//! depend only on the cursor's position.

use netsplit_lab::batch::compare::Pair;
use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations;
use netsplit_lab::run::recording::Latency;
use netsplit_lab::scenario::{Compare, Decoded, Duration, Fault, Mode, Scenario, Target, decode};
use netsplit_lab::{Experiment, Report, default_scenario, link};
use netsplit_testkit::stories::run_to_end;
use serde_json::json;

const SECOND: u64 = 1_000_000_000;

fn fault(at: u64, kind: &str, node: &str) -> Fault {
    Fault { target: Target::Node(node.to_owned()), ..Fault::new(Duration::from_secs(at), kind) }
}

/// Open traffic on backends, for ten seconds.
fn balanced(algorithm: &str) -> Scenario {
    let mut scenario = default_scenario("load_balancing", algorithm);
    scenario.duration = Duration::from_secs(10);
    scenario.workload.mode = Mode::Open;
    scenario.workload.rate = 100.0;
    scenario
}

fn latency(report: &Report) -> Latency {
    report.metrics.latency_ms.expect("some have ended")
}

/// One backend is slow and one is silent: the rule that loses more requests is the slower one.
#[test]
fn a_lost_request_counts_as_its_timeout() {
    let mut scenario = balanced("round_robin");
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
    assert!(latency(&round_robin).p90 >= 1000.0, "more than one in ten waited in vain for a second");
    // The table says how many there were.
    let rows = pair.comparison().rows();
    let row = rows.iter().find(|row| row.id == "operations.unanswered").expect("it is always there");
    assert!(row.a >= Some(lost(&round_robin) as f64) && row.a > row.b, "{row:?}");
    // The curve ends where nobody is answered any more.
    let (curve, _) = pair.comparison().curves();
    let answered = round_robin.metrics.operations.ok as f64 / latency(&round_robin).count as f64;
    assert!(curve.last().is_some_and(|(_, share)| (share - answered).abs() < 1e-9), "{answered}");
    // So do the charts.
    let p99 = &pair.comparison().charts()[0].lines[0].1;
    assert!(p99.iter().flatten().any(|ms| *ms >= 1000.0));
}

/// Refusing at once is no way to be fast either.
#[test]
fn a_refusal_is_no_fast_answer() {
    let mut scenario = balanced("round_robin");
    let whole = latency(&run_to_end(&scenario).report());
    scenario.faults = vec![fault(1, "crash", "b1"), fault(1, "crash", "b2")];
    let report = run_to_end(&scenario).report();
    let operations = &report.metrics.operations;
    assert!(operations.failed > 50, "{operations:?}");
    assert!(latency(&report).p90 >= 1000.0 && whole.p90 < 500.0, "{:?}", latency(&report));
    assert_eq!(latency(&report).unanswered, operations.failed + operations.timed_out);
}

/// Clients that hang have no answer, and no failure yet.
#[test]
fn who_still_waits_counts() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(10);
    scenario.workload.timeout = Duration::from_secs(60);
    scenario.workload.warm_up = Duration::from_secs(3);
    let mut all = Fault::new(Duration::from_secs(5), "pause");
    all.target = Target::Role("server".to_owned());
    scenario.faults.push(all);
    let x = run_to_end(&scenario);
    let (_, failed, waiting) = x.operation_counts();
    assert_eq!((failed, waiting), (0, 3));
    let latency = latency(&x.report());
    assert!(latency.unanswered == 3 && latency.max > 4500.0, "{latency:?}");
    // Nobody hangs where all is well, and the last request is only on its way.
    scenario.faults.clear();
    assert_eq!(run_to_end(&scenario).operation_counts().2, 0);
}

#[test]
fn a_client_that_has_crashed_waits_for_nothing() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(10);
    let mut all = Fault::new(Duration::from_secs(5), "pause");
    all.target = Target::Role("server".to_owned());
    scenario.workload.timeout = Duration::from_secs(60);
    scenario.workload.warm_up = Duration::from_secs(3);
    scenario.faults = vec![all, fault(7, "crash", "c1")];
    let report = run_to_end(&scenario).report();
    assert_eq!(report.metrics.operations.by_cause.get("client_crash"), Some(&1));
    assert_eq!((report.metrics.operations.open, latency(&report).unanswered), (2, 2));
}

/// How far somebody has simulated beyond the moment makes no difference.
#[test]
fn numbers_are_those_of_the_moment() {
    let mut scenario = balanced("round_robin");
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

/// Also what lies ahead of the moment travels in a link: charts, marks and lanes show it.
#[test]
fn a_link_brings_all_that_was_seen() {
    let mut scenario = balanced("two_choices");
    scenario.faults = vec![fault(6, "pause", "b1")];
    let mut maker = run_to_end(&scenario);
    maker.seek(4 * SECOND);
    let Decoded::Scenario(read) = decode(&link(maker.scenario()), declarations::catalog()) else {
        panic!("a link")
    };
    let mut reader = Experiment::open(&read).expect("valid");
    reader.seek_to_opening();
    assert_eq!(
        (reader.now(), reader.frontier(), reader.matches_saved_hash()),
        (4 * SECOND, 10 * SECOND, Some(true))
    );
    assert_eq!(
        (reader.time_series().charts(), reader.time_series().amounts()),
        (maker.time_series().charts(), maker.time_series().amounts())
    );
    assert_eq!(
        (reader.report(), reader.event_log().landmarks()),
        (maker.report(), maker.event_log().landmarks())
    );
}

#[test]
fn the_warm_up_is_in_no_number() {
    let mut scenario = balanced("round_robin");
    // All that goes wrong does so before its end.
    let mut pause = fault(0, "pause", "b1");
    pause.lasts = Some(Duration::from_secs(3));
    scenario.faults = vec![pause];
    let whole = run_to_end(&scenario);
    let all = whole.report();
    scenario.workload.warm_up = Duration::from_secs(5);
    let x = run_to_end(&scenario);
    let report = x.report();
    assert_eq!(all.trace_hash, report.trace_hash, "the run is the same");
    assert!(all.metrics.operations.timed_out > 0 && report.metrics.operations.timed_out == 0);
    let (of, before) = (&report.metrics.operations, &all.metrics.operations);
    assert!((400..600).contains(&of.invoked) && before.invoked > 900, "{of:?}");
    assert_eq!(of.invoked, of.ok + of.failed + of.open);
    assert!((report.metrics.goodput_per_s - of.ok as f64 / 5.0).abs() < 1e-9);
    assert!(latency(&report).max < latency(&all).max);
    let most = |report: &Report| report.metrics.queues.values().map(|queue| queue.most).max();
    assert!(most(&report) < most(&all));
    let swept = sweep::run_seed(&scenario, scenario.seed.value()).expect("valid");
    let both = [("operations.ok", of.ok as f64), ("latency_ms.p999", latency(&report).p999)];
    assert!(both.iter().all(|(name, value)| swept.values.get(*name) == Some(value)), "{both:?}");
    // Charts show it all.
    assert_eq!(x.time_series().charts(), whole.time_series().charts());
}

/// The verdict sees what the numbers leave out.
#[test]
fn a_violation_in_the_warm_up_is_one() {
    let text = netsplit_lab::gallery::find("broken-log-not-persisted").expect("in the gallery").json;
    let mut scenario = netsplit_lab::scenario::read(text, declarations::catalog()).expect("valid");
    let verdicts = |scenario: &Scenario| run_to_end(scenario).report().verdicts;
    let before = verdicts(&scenario);
    scenario.workload.warm_up = Duration(scenario.duration.0 - 1);
    assert_eq!(verdicts(&scenario), before);
    assert!(before.iter().any(|verdict| verdict.number > 0));
}
