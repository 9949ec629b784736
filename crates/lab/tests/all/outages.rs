//! The page's statements about outages and slow requests agree with the clients' history.

use netsplit_lab::Experiment;
use netsplit_lab::batch::cap::CapAnalysis;
use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::run::experiment::statistics::OperationCounts;
use netsplit_lab::run::marks::Period;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::teach::story::Lookahead;
use netsplit_testkit::stories::{run_until, story};
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

/// Raft loses its majority at 5 s, for the given duration or until the end.
fn without_majority(lasts: Option<&str>) -> Scenario {
    let mut fault = json!({"at": "5s", "kind": "crash", "nodes": ["n1", "n2"]});
    if let Some(lasts) = lasts {
        fault["for"] = Value::from(lasts);
    }
    let document = json!({
        "version": 1, "duration": "25s", "faults": [fault],
        "system": {"pattern": "leader_election", "algorithm": "raft", "nodes": 3},
        "moments": [{"at": "2s", "label": "Start", "text": "All is well."}],
    });
    scenario::validate(document, &owned_catalog()).unwrap_or_else(|problems| panic!("{problems}"))
}

fn lookahead_to_end(scenario: &Scenario) -> Lookahead {
    let mut lookahead = Lookahead::new(scenario).expect("valid");
    while !lookahead.advance(100_000) {}
    lookahead
}

#[test]
fn an_outage_that_lasts_to_the_end_is_not_reported_as_recovered() {
    for (lasts, recovered) in [(Some("11s"), true), (None, false)] {
        let lookahead = lookahead_to_end(&without_majority(lasts));
        let impact = lookahead.client_impact().expect("the run has ended");
        assert!(impact.outage.is_some_and(|Period { from, to }| to - from > 10 * SECOND), "{impact:?}");
        assert_eq!((impact.recovered, impact.sentence.contains("still not over")), (recovered, !recovered));
        let plan = lookahead.plan();
        assert!(recovered || plan.segments().iter().all(|segment| !segment.reason.contains("succeed again")));
    }
}

#[test]
fn the_pace_is_never_quiet_during_an_outage() {
    let plan = lookahead_to_end(&without_majority(Some("11s"))).plan();
    let reasons: Vec<&str> =
        (6..16).filter_map(|second| Some(plan.segment_at(second * SECOND)?.reason.as_str())).collect();
    assert!(
        !reasons.contains(&"between key events") && reasons.iter().any(|reason| reason.contains("waiting")),
        "{reasons:?}"
    );
}

#[test]
fn the_cost_of_a_crash_is_the_outage_of_the_end_card() {
    let scenario = without_majority(Some("11s"));
    let mut cap = CapAnalysis::new(&run_until(&scenario, 25)).expect("Raft keeps data");
    while !cap.advance(100_000) {}
    let outage = lookahead_to_end(&scenario)
        .client_impact()
        .and_then(|impact| impact.outage)
        .map(|Period { from, to }| to - from);
    assert!(outage.is_some());
    let OperationCounts { ok, failed, overdue: waiting } = run_until(&scenario, 25).operation_counts();
    let impact = cap.measurements()[0].impact.clone().expect("there is a fault");
    assert_eq!((impact.succeeded, impact.sent), (ok, ok + failed + waiting));
    assert_eq!(impact.outage, outage);
}

#[test]
fn p99_stays_high_while_a_queue_grows() {
    let scenario = story("six-servers");
    let latencies = |experiment: &Experiment, count: usize| -> Vec<f64> {
        let chart = experiment.time_series().charts().into_iter().find(|chart| chart.id == "latency");
        let line: Vec<f64> = chart.expect("a chart").lines[1].values.iter().flatten().copied().collect();
        line[line.len() - count..].to_vec()
    };
    let mut experiment: Experiment = run_until(&scenario, 2);
    let baseline = latencies(&experiment, 8).into_iter().fold(0.0, f64::max);
    let slowdown = scenario.figure.as_ref().and_then(|figure| figure.buttons[0].fault.clone());
    experiment.inject(slowdown.expect("a fault")).expect("valid");
    while !experiment.advance(6 * SECOND, u64::MAX).done {}
    let recent = latencies(&experiment, 35);
    assert!(
        recent[0] > 2.0 * baseline && recent.windows(2).all(|pair| pair[1] > 0.8 * pair[0]),
        "{baseline}: {recent:?}"
    );
}
