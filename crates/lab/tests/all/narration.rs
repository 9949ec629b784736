//! Every system explains every fault of a node's menu, and the explanations are true of the run.

use netsplit_lab::catalog::declarations::{algorithm_index, catalog};
use netsplit_lab::present::narration::{self, CaptionKind, ServiceState};
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::{Scenario, read, to_value};
use netsplit_lab::teach::explanation::{
    Ending, Explainer, Explanation, Question, StepKind, explain, key_moments,
};
use netsplit_lab::{Experiment, no_op_reason, workbench_scenario};
use netsplit_testkit::documents::{advance, open_scenario};
use netsplit_testkit::{for_each_in_parallel, sample};
use serde_json::{Value, json};

const MS: u64 = 1_000_000;
const SECOND: u64 = 1_000 * MS;

fn workbench(algorithm: &str) -> Scenario {
    let entry = algorithm_index().find(|entry| entry.id == algorithm).expect("an algorithm");
    workbench_scenario(entry.pattern, entry.id)
}

fn with_faults(scenario: &Scenario, faults: Value) -> Scenario {
    let mut document = to_value(scenario);
    document["faults"] = faults;
    read(&document.to_string(), catalog()).expect("valid")
}

fn leader_crash(algorithm: &str) -> Scenario {
    with_faults(&workbench(algorithm), json!([{"at": "4s", "kind": "crash", "node": "leader"}]))
}

fn report(scenario: &Scenario, question: &Question, until: u64) -> Explanation {
    let mut explainer = Explainer::new(scenario, question, until).expect("a fault");
    while !explainer.step() {}
    explainer.explanation().clone()
}

fn run_to(scenario: &Scenario, time: u64) -> Experiment {
    let mut run = open_scenario(scenario);
    advance(&mut run, time);
    run
}

/// Fails if a message or one of its arguments is missing.
#[track_caller]
fn assert_is_rendered(text: &str, context: &str) {
    let has_argument = text.split('$').skip(1).any(|rest| rest.starts_with(char::is_alphabetic));
    assert!(
        !text.is_empty() && !has_argument && !text.contains("why-") && !text.contains("report-"),
        "{context}: {text}"
    );
}

/// The workbench's scenario of every algorithm, with a time by which it has started up and a later time to look at (ns).
fn systems() -> Vec<(Scenario, u64, u64)> {
    let algorithms =
        catalog().patterns.iter().flat_map(|pattern| pattern.algorithms.iter().map(move |it| (pattern, it)));
    let with_times = |scenario: Scenario| match scenario.duration.0 {
        long if long > 300 * SECOND => (scenario, long / 8, long / 2),
        _ => (scenario, 4 * SECOND, 20 * SECOND),
    };
    algorithms
        .map(|(pattern, algorithm)| with_times(workbench_scenario(&pattern.id, &algorithm.id)))
        .collect()
}

/// The faults that a node's menu offers, on the leader and on one node of each role.
fn menu_faults(scenario: &Scenario, at: u64) -> Vec<Value> {
    let run = run_to(scenario, at - 1);
    let (mut nodes, mut roles) = (Vec::from_iter(run.leader()), Vec::new());
    for node in run.frame().nodes.into_iter().filter(|node| node.is_present()) {
        if !roles.contains(&node.role) && !nodes.contains(&node.name) {
            roles.push(node.role);
            nodes.push(node.name);
        }
    }
    let kinds = catalog().faults.iter().filter(|it| it.target == TargetKind::Node && it.kind != "restart");
    let kinds = kinds.filter(|it| no_op_reason(scenario, &it.kind).is_none());
    let at = format!("{at}ns");
    let mut faults = Vec::new();
    for node in &nodes {
        faults.extend(kinds.clone().map(|it| json!({"at": at, "kind": it.kind, "node": node})));
        faults.push(json!({"at": at, "kind": "crash", "node": node, "host": true}));
        faults.push(json!({"at": at, "kind": "partition", "groups": [[node]]}));
    }
    faults
}

#[test]
fn every_fault_ends_in_a_recovery_an_open_wait_or_a_reason() {
    let mut cases = Vec::new();
    for (scenario, at, until) in sample(systems()) {
        cases.extend(menu_faults(&scenario, at).into_iter().map(|fault| (scenario.clone(), fault, until)));
    }
    let unexplained = std::sync::Mutex::new(Vec::new());
    for_each_in_parallel(sample(sample(cases)), |(scenario, fault, until)| {
        let context = format!("{} {fault}", scenario.system.algorithm);
        let mut explainer =
            Explainer::new(&with_faults(&scenario, json!([fault])), &Question::Fault(1), until)
                .expect("valid");
        // The first step has everything but the other settings.
        explainer.step();
        let report = explainer.explanation();
        assert_is_rendered(&report.to_string(), &context);
        assert_is_rendered(&report.rule, &context);
        report
            .steps
            .iter()
            .for_each(|step| assert_is_rendered(&format!("{}{}", step.text, step.rule), &context));
        assert!(report.steps.iter().map(|step| step.at_ns).chain([until]).is_sorted(), "{context}: {report}");
        let has = |kinds: &[StepKind]| report.steps.iter().any(|step| kinds.contains(&step.kind));
        let is_explained = match report.ending.expect("an ending") {
            Ending::Waiting => has(&[StepKind::Waiting, StepKind::Degraded]),
            Ending::Unaffected => has(&[StepKind::Tolerated]),
            Ending::Recovered | Ending::Failed => report.steps.len() > 1,
            _ => false,
        };
        if !is_explained {
            unexplained.lock().unwrap().push(format!("{context}: {}", report.headline));
        }
    });
    let unexplained = unexplained.into_inner().unwrap();
    assert!(unexplained.is_empty(), "{}", unexplained.join("\n"));
}

#[test]
fn every_system_has_a_caption_and_a_service_state_without_faults() {
    for_each_in_parallel(sample(systems()), |(scenario, at, _)| {
        let (context, mut run) = (&scenario.system.algorithm, open_scenario(&scenario));
        for time in [0, at / 8, at] {
            advance(&mut run, time);
            let (caption, service, hash) =
                (narration::caption(&run), narration::service(&run), run.trace_hash());
            assert!(!caption.id.is_empty(), "{context} has no narrator");
            assert_is_rendered(&format!("{}{}", caption.statement.text, caption.statement.rule), context);
            assert_is_rendered(&service.detail, context);
            assert_eq!(hash, run_to(&scenario, time).trace_hash(), "{context}");
        }
    });
}

#[test]
fn the_numbers_of_a_report_are_those_of_the_run() {
    let scenario = leader_crash("raft");
    let report = report(&scenario, &Question::Fault(1), 10 * SECOND);
    let time_of = |kind| report.steps.iter().find(|step| step.kind == kind).expect("a step").at_ns;
    let (elected, recovered) = (time_of(StepKind::Reacted), time_of(StepKind::Recovered));
    assert!(
        run_to(&scenario, elected - 1).leader().is_none() && run_to(&scenario, elected).leader().is_some()
    );
    let successes = |time| run_to(&scenario, time).tally().ok;
    assert!(successes(elected) == successes(recovered - 1) && successes(recovered) > successes(elected));
    let phases: Vec<_> = report.phases.iter().map(|phase| (phase.id.as_str(), phase.to_ns)).collect();
    assert_eq!(
        phases,
        [("detection", time_of(StepKind::Detected)), ("election", elected), ("clients", recovered)]
    );

    let failed = report.costs.iter().find(|cost| cost.id == "failed").expect("a cost");
    assert_eq!(
        (failed.value as u64, failed.value_without_fault as u64),
        (run_to(&scenario, 10 * SECOND).tally().failed, 0)
    );
    assert_eq!(report.setting.expect("a setting").id, "election_min");
}

#[test]
fn a_what_if_names_the_guarantees_that_it_gives_up() {
    let document = json!({
        "duration": "10s",
        "system": {"algorithm": "single_leader", "params": {"replication": "synchronous"}},
        "faults": [{"at": "2s", "kind": "crash", "nodes": ["n2", "n3"]}],
    });
    let scenario = netsplit_lab::scenario::validate(document, netsplit_lab::catalog::declarations::catalog());
    let explanation = report(&scenario.expect("valid"), &Question::LastFault, 10 * SECOND);
    let trade_off = &explanation.what_if[0].trade_off;
    assert!(
        trade_off.starts_with("A failover can lose acknowledged writes. That setting gives up"),
        "{explanation}"
    );
    assert!(
        trade_off.contains("“An acknowledged write is never lost, even in a failover.”"),
        "{explanation}"
    );
}

#[test]
fn a_what_if_is_measured_and_names_its_price() {
    let scenario = leader_crash("kafka");
    let original = report(&scenario, &Question::LastFault, 20 * SECOND);
    let what_if = &original.what_if[0];
    assert!(what_if.helps && !what_if.trade_off.is_empty() && original.what_if.len() <= 2, "{original}");
    assert_eq!(what_if.changes[0].setting.name, "broker.session.timeout.ms");
    let replayed = report(&what_if.applied_to(&scenario).expect("valid"), &Question::LastFault, 20 * SECOND);
    let [before, after] =
        [&original, &replayed].map(|it| it.headline.split_once(" for ").expect("an outage").1);
    assert!(what_if.effect.contains(&format!("{after} instead of {before}")), "{original}\n{replayed}");
}

#[test]
fn the_caption_counts_down_and_survives_rewinding() {
    let mut run = run_to(&leader_crash("kafka"), 7 * SECOND);
    let (caption, service) = (narration::caption(&run), narration::service(&run));
    assert_eq!((caption.kind, service.state), (CaptionKind::Wait, ServiceState::Down));
    advance(&mut run, 8 * SECOND);
    assert!(narration::caption(&run).statement.waiting[0].remaining < caption.statement.waiting[0].remaining);
    advance(&mut run, 20 * SECOND);
    assert_eq!(narration::service(&run).state, ServiceState::Serving);
    run.seek(7 * SECOND);
    assert_eq!((narration::caption(&run), narration::service(&run)), (caption, service));
}

#[test]
fn raft_is_not_serving_during_an_election() {
    let run = run_to(&leader_crash("raft"), 4 * SECOND + 20 * MS);
    let service = narration::service(&run);
    assert_eq!((narration::caption(&run).kind, service.state), (CaptionKind::Wait, ServiceState::Degraded));
    assert_eq!(service.label, "Waiting");
}

#[test]
fn a_system_that_serves_again_still_reports_its_lost_writes() {
    let partition = json!([{"at": "3s", "for": "6s", "kind": "partition", "groups": [["n1", "c1"]]}]);
    let service =
        narration::service(&run_to(&with_faults(&workbench("single_leader"), partition), 20 * SECOND));
    assert!(service.state == ServiceState::Serving && service.lost_writes > 0, "{service:?}");
    assert!(service.detail.contains("lost"), "{service:?}");
}

#[test]
fn each_fault_has_its_own_report() {
    let faults = json!([
        {"at": "6s", "kind": "crash", "node": "leader"},
        {"at": "2s", "for": "1s", "kind": "disk_stalled", "node": "leader"},
    ]);
    let scenario = with_faults(&workbench("raft"), faults);
    let [first, second] = [1, 2].map(|number| report(&scenario, &Question::Fault(number), 10 * SECOND));
    assert!(first.steps.iter().all(|step| step.at_ns < 6 * SECOND), "{first}");
    assert_eq!([first.ending, second.ending], [Some(Ending::Unaffected), Some(Ending::Recovered)]);
    let error = explain(&scenario, &Question::Fault(3)).expect_err("there are two");
    assert!(error.to_string().contains("numbered from 1 to 2"), "{error}");
    assert!(key_moments(&scenario, 10 * SECOND).iter().any(|step| step.text.contains("becomes the leader")));
}

#[test]
fn a_users_program_gets_a_service_state_and_a_cost() {
    let system = json!({"algorithm": "code_echo", "nodes": 1, "code": "node.on('echo', (m) => node.reply(m, { echo: m.body.echo }));"});
    let document =
        json!({"duration": "10s", "system": system, "faults": [{"at": "2s", "kind": "pause", "node": "n0"}]});
    let scenario = read(&document.to_string(), catalog()).expect("valid");
    assert_eq!(
        [SECOND, 6 * SECOND].map(|time| narration::service(&run_to(&scenario, time)).state),
        [ServiceState::Serving, ServiceState::Down]
    );
    let report = report(&scenario, &Question::Fault(1), 8 * SECOND);
    assert!(report.costs.iter().any(|cost| cost.value > cost.value_without_fault), "{report}");
}

#[test]
fn a_write_that_is_still_on_its_way_is_not_lost() {
    let document = json!({"duration": "3s", "system": {"algorithm": "kafka", "params": {"acks": "0"}}});
    let mut run = open_scenario(&read(&document.to_string(), catalog()).expect("valid"));
    for time in (1..300).map(|step| step * 10 * MS) {
        advance(&mut run, time);
        assert_eq!(narration::service(&run).lost_writes, 0, "at {time} ns");
        assert_ne!(narration::caption(&run).kind, CaptionKind::Violation, "at {time} ns");
    }
}

fn split_brain() -> Scenario {
    let partition = json!([{"at": "4s", "for": "6s", "kind": "partition", "groups": [["n1", "c1"]]}]);
    with_faults(&workbench("single_leader"), partition)
}

#[test]
fn the_latest_violation_is_the_one_that_the_status_line_names() {
    let mut run = run_to(&split_brain(), 10 * SECOND);
    while !run.run_checker(u64::MAX) {}
    let violations = run.checks().violations();
    let explanation = report(&split_brain(), &Question::LatestViolation(None), 10 * SECOND);
    assert!(violations.len() > 1, "{violations:?}");
    assert_eq!(explanation.steps.last().map(|harm| harm.at_ns), violations.last().map(|mark| mark.time));
}

#[test]
fn a_report_of_lost_writes_first_offers_what_saves_them() {
    let report = report(&split_brain(), &Question::LastFault, 20 * SECOND);
    let what_if = &report.what_if[0];
    assert!(
        what_if.helps && what_if.effect.starts_with("Acknowledged writes lost: 0 instead of"),
        "{report}"
    );
}

#[test]
fn a_slow_kafka_leader_is_not_explained_as_a_follower() {
    for (node, id) in [("b1", "why-kafka-slow-leader"), ("b2", "why-kafka-slow-broker")] {
        let document = json!({
            "duration": "10s", "system": {"algorithm": "kafka", "nodes": 3, "params": {"partitions": 1}},
            "network": {"latency": "10ms"}, "workload": {"clients": 1, "mode": "open", "rate": 20},
            "faults": [{"at": "2s", "kind": "slow", "node": node, "factor": 500}],
        });
        let caption = narration::caption(&netsplit_testkit::documents::run_until(&document, 4 * SECOND));
        assert_eq!(caption.id, id, "{caption:?}");
        assert_is_rendered(&caption.statement.text, node);
    }
}

#[test]
fn rare_failures_are_over_once_their_cause_is() {
    let faults = json!([{"at": "4s", "kind": "clock_jump", "node": "c1"}]);
    let scenario = with_faults(&workbench("spanner"), faults);
    let mut explainer = Explainer::new(&scenario, &Question::Fault(1), 20 * SECOND).expect("valid");
    explainer.step();
    assert_eq!(explainer.explanation().ending, Some(Ending::Recovered), "{}", explainer.explanation());
}

#[test]
fn work_that_was_rolled_back_is_no_open_wait() {
    let scenario = with_faults(&workbench("isolation"), json!([{"at": "4s", "kind": "crash", "node": "s1"}]));
    let report = report(&scenario, &Question::Fault(1), 20 * SECOND);
    assert_eq!(report.ending, Some(Ending::Recovered), "{report}");
    assert!(report.phases.iter().all(|phase| phase.id != "waiting"), "{report}");
}
