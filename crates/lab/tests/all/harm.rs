//! The headline names the worst harm, the report says how things ended, and a fix removes the headline's harm.

use netsplit_lab::present::harm::{HarmKind, Operations};
use netsplit_lab::present::narration::{ServiceState, service};
use netsplit_lab::teach::explanation::{Explainer, Explanation, Question, StepKind};
use netsplit_testkit::documents::{run_until, validate};
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

fn ask(document: &Value, question: &Question, until_seconds: u64) -> Explanation {
    let mut explainer =
        Explainer::new(&validate(document), question, until_seconds * SECOND).expect("a subject");
    while !explainer.step() {}
    explainer.explanation().clone()
}

fn last_step(explanation: &Explanation) -> &str {
    &explanation.steps.last().expect("a step").text
}

fn blocked_writes() -> Value {
    let faults = json!([{"at": "2s", "kind": "pause", "node": "n1"}]);
    json!({"duration": "14s", "system": "sync_primary_backup", "faults": faults})
}

#[test]
fn reads_that_succeed_do_not_shorten_an_outage_of_the_writes() {
    let explanation = ask(&blocked_writes(), &Question::Worst, 14);
    let harm = explanation.harm.as_ref().expect("a harm");
    assert_eq!((harm.kind, harm.operations, harm.is_ongoing), (HarmKind::Outage, Operations::Writes, true));
    assert!(explanation.headline.starts_with("No write has succeeded for 1"), "{explanation}");
    assert!(explanation.what_if.is_empty(), "{explanation}");
    assert!(explanation.prevention.ends_with("Bringing n1 back would help."), "{explanation}");
}

#[test]
fn the_status_line_names_the_same_outage() {
    let status = service(&run_until(&blocked_writes(), 14 * SECOND));
    assert_eq!(status.state, ServiceState::Degraded);
    assert!(status.detail.starts_with("No write has succeeded for 1"), "{status:?}");
}

#[test]
fn a_pause_between_a_clients_failures_is_no_recovery() {
    let document = json!({
        "duration": "16s", "system": "crdt_counter", "workload": {"think": "2500ms"},
        "faults": [{"at": "3s", "kind": "crash", "node": "n3"}],
    });
    let report = ask(&document, &Question::Fault(1), 16);
    assert!(last_step(&report).starts_with("Requests from c3 still fail."), "{report}");
}

#[test]
fn an_anomaly_that_needs_no_fault_does_not_hide_an_outage() {
    let faults = json!([{"at": "3s", "kind": "partition", "nodes": ["n2"]}]);
    let explanation =
        ask(&json!({"duration": "8s", "system": "crdt_register", "faults": faults}), &Question::Worst, 8);
    let harm = explanation.harm.expect("a harm");
    assert_eq!((harm.kind, harm.clients), (HarmKind::Outage, vec!["c2".to_owned()]));
}

#[test]
fn a_report_names_the_earlier_fault_that_still_does_the_harm() {
    let faults =
        json!([{"at": "2s", "kind": "crash", "node": "n1"}, {"at": "5s", "kind": "crash", "node": "n3"}]);
    let document = json!({"duration": "8s", "system": "two_phase_commit", "faults": faults});
    let report = ask(&document, &Question::Fault(2), 8);
    assert_eq!((&report.harm, report.cost_headings()[2].as_str()), (&None, "Without this fault"));
    assert!(last_step(&report).contains("still in effect: “Crash n1”"), "{report}");
}

#[test]
fn an_earlier_fault_does_not_change_what_counts_as_slow() {
    let faults = json!([
        {"at": "2s", "for": "2s", "kind": "slow", "node": "b3", "factor": 30},
        {"at": "8s", "for": "2s", "kind": "crash", "node": "b2"},
    ]);
    let document = json!({"duration": "12s", "system": "round_robin", "workload": {"mode": "open", "rate": 20}, "faults": faults});
    let report = ask(&document, &Question::LastFault, 12);
    assert!(last_step(&report).starts_with("Requests have been back to normal since 9."), "{report}");
}

#[test]
fn a_change_gets_the_time_to_act() {
    let faults = json!([{"at": "3s", "kind": "crash", "node": "n1"}]);
    let report =
        ask(&json!({"duration": "12s", "system": "single_leader", "faults": faults}), &Question::Fault(1), 4);
    assert!(report.what_if[0].helps && report.what_if[0].effect.contains("continue to 12"), "{report}");
}

#[test]
fn nothing_has_recovered_while_writes_are_still_to_be_lost() {
    let faults = json!([{"at": "2s", "for": "6s", "kind": "partition", "groups": [["n1", "c1"]]}]);
    let report = ask(
        &json!({"duration": "10s", "system": "single_leader", "faults": faults}),
        &Question::Fault(1),
        10,
    );
    assert!(report.steps.iter().all(|step| step.kind != StepKind::Recovered), "{report}");
    assert!(last_step(&report).ends_with("acknowledged writes are lost."), "{report}");
    assert!(report.what_if[0].params.contains_key("replication"), "{report}");
}

#[test]
fn a_report_says_when_the_replicas_converged() {
    let document = json!({
        "duration": "10s", "system": "anti_entropy_lww", "workload": {"stop": "5s"},
        "faults": [{"at": "2s", "for": "4s", "kind": "partition", "groups": [["n1", "c1"]]}],
    });
    let report = ask(&document, &Question::Fault(1), 10);
    assert!(last_step(&report).contains("The replicas had converged by"), "{report}");
}

#[test]
fn another_algorithm_can_be_the_fix() {
    let document = json!({
        "duration": "12s", "system": {"algorithm": "round_robin", "nodes": 4, "params": {"service": "20ms"}},
        "workload": {"mode": "open", "rate": 40}, "faults": [{"at": "2s", "kind": "slow", "node": "b2", "factor": 20}],
    });
    let report = ask(&document, &Question::Fault(1), 12);
    let fixed = report
        .what_if
        .iter()
        .find_map(|it| it.applied_to(&validate(&document)).filter(|_| it.params.contains_key("algorithm")));
    assert_eq!(
        fixed.map(|scenario| scenario.system.algorithm).as_deref(),
        Some("least_connections"),
        "{report}"
    );
}

#[test]
fn a_timeout_in_the_clients_is_named_although_it_is_no_setting() {
    let explanation = ask(
        &json!({"duration": "4s", "system": "raft", "workload": {"timeout": "30ms"}}),
        &Question::Worst,
        4,
    );
    assert!(explanation.prevention.contains("client timeout of 120 ms instead of 30 ms"), "{explanation}");
}

#[test]
fn a_fix_does_not_move_the_crash_to_a_follower() {
    let faults = json!([
        {"at": "2s", "for": "5s", "kind": "partition", "node": "leader"}, {"at": "10s", "kind": "crash", "node": "n2"},
    ]);
    let document = json!({"duration": "16s", "system": "single_leader", "faults": faults});
    let report = ask(&document, &Question::Fault(2), 16);
    assert_eq!(
        report.what_if.iter().map(|it| it.changes[0].to.as_str()).collect::<Vec<_>>(),
        ["750 ms"],
        "{report}"
    );
}

#[test]
fn the_summary_of_several_faults_says_so_and_has_no_phases() {
    let faults = json!([
        {"at": "1s", "for": "1s", "kind": "slow", "node": "n3"}, {"at": "4s", "kind": "crash", "node": "n1", "for": "2s"},
    ]);
    let document = json!({"duration": "8s", "system": "two_phase_commit", "faults": faults});
    let explanation = ask(&document, &Question::Worst, 8);
    assert!(
        explanation.outcome.starts_with("The following is about all faults") && explanation.phases.is_empty(),
        "{explanation}"
    );
}

#[test]
fn the_strongest_consistency_level_that_works_is_the_fix() {
    let params = json!({"write": "EACH_QUORUM", "read": "LOCAL_QUORUM", "zones": "datacenters"});
    let zones =
        json!([{"name": "a", "nodes": ["n1", "n2", "n3", "c1"]}, {"name": "b", "nodes": ["n4", "n5", "n6"]}]);
    let document = json!({
        "duration": "8s", "system": {"algorithm": "cassandra", "nodes": 6, "params": params}, "topology": {"zones": zones},
        "workload": {"clients": 1}, "faults": [{"at": "2s", "kind": "crash", "zone": "b"}],
    });
    let explanation = ask(&document, &Question::Worst, 8);
    assert_eq!(explanation.what_if[0].changes[0].to, "LOCAL_QUORUM", "{explanation}");
}

#[test]
fn the_deciding_rule_is_about_the_wait_that_made_requests_fail() {
    let faults = json!([
        {"at": "2s", "for": "4s", "kind": "partition", "nodes": ["n1", "n2", "n3"]}, {"at": "9s", "kind": "slow", "node": "n1"},
    ]);
    let report =
        ask(&json!({"duration": "10s", "system": "raft", "faults": faults}), &Question::Fault(1), 10);
    let deciding = &report.steps[report.deciding_step.expect("a step")];
    assert!(deciding.at_ns < 6 * SECOND, "{report}");
    assert!(
        last_step(&report).ends_with("This report ends at 9.000 s, when the next fault begins."),
        "{report}"
    );
}

#[test]
fn the_largest_pool_that_fits_is_a_fix_for_refused_connections() {
    let document = json!({"duration": "4s", "network": {"latency": "500us"}, "systems": [
        {"name": "users", "system": "users", "params": {"rate": 600}, "calls": "api"},
        {"name": "api", "system": "service", "nodes": 5, "params": {"workers": 400, "pool_size": 40},
         "steps": [{"do": "read", "to": "db", "timeout": "5s", "query_time": "150ms"}]},
        {"name": "db", "system": "postgresql", "nodes": 1, "params": {"cores": 256, "max_connections": 100}},
    ]});
    let explanation = ask(&document, &Question::Worst, 4).to_string();
    assert!(explanation.contains("40 → 19"), "{explanation}");
}

#[test]
fn a_fault_is_not_the_cause_of_timeouts_that_another_causes_alone() {
    let document = json!({"duration": "15s", "system": "round_robin",
        "faults": [{"at": "2s", "kind": "slow", "node": "b2", "factor": 10, "for": "8s"},
            {"at": "6s", "kind": "crash", "node": "b1", "for": "3s"}]});
    let explanation = ask(&document, &Question::Worst, 15).to_string();
    assert!(
        !explanation.contains("is not needed") && explanation.contains("b2 takes 10 times"),
        "{explanation}"
    );
}

#[test]
fn a_timeout_is_never_cut_to_its_minimum() {
    let document = json!({"duration": "15s", "system": "single_leader",
        "faults": [{"at": "2s", "kind": "latency", "link": "n1<>n2", "add": "400ms", "for": "4s"},
            {"at": "4s", "kind": "crash", "node": "leader", "host": true, "for": "6s"}]});
    let explanation = ask(&document, &Question::Worst, 15).to_string();
    assert!(
        explanation.contains("Failover timeout 3 s → ") && !explanation.contains("→ 1 ms"),
        "{explanation}"
    );
}
