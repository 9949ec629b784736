//! Byzantine servers in documents, edits, verdicts and searches.

use netsplit_lab::batch::search::{Query, Search, shrink};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::{self, Duration, Fault, Scenario};
use netsplit_lab::teach::counterexample;
use netsplit_lab::teach::explanation::{self, Question};
use netsplit_lab::{Experiment, Grade, capabilities_of, gallery};
use netsplit_protocols::registry;
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

fn raft(faults: &Value) -> Value {
    json!({"duration": "4s", "system": "raft", "faults": faults})
}

fn byzantine(node: &str) -> Value {
    json!({"at": "1s", "kind": "byzantine", "node": node})
}

fn story(id: &str) -> Value {
    serde_json::from_str(gallery::find(id).expect("in the gallery").json).expect("valid")
}

#[test]
fn invalid_twins_are_rejected_with_the_cause() {
    let crash = |node| json!({"at": "2s", "kind": "crash", "node": node});
    for (document, expected) in [
        (json!({"system": "bully", "faults": [byzantine("n1"), crash("n1'")]}), "can't have Byzantine nodes"),
        (raft(&json!([byzantine("c1")])), "only a named server"),
        (raft(&json!([byzantine("leader")])), "only a named server"),
        (raft(&json!([byzantine("n1"), byzantine("n1'")])), "only a named server"),
        (raft(&json!([byzantine("n6")])), "n1 to n5"),
        (raft(&json!([byzantine("n1"), byzantine("n1")])), "already Byzantine"),
        (raft(&json!([{"at": "1s", "for": "1s", "kind": "byzantine", "node": "n1"}])), "faults[0].for"),
        (raft(&json!([byzantine("n1"), crash("n2'")])), "faults[1].node"),
        (raft(&json!([byzantine("n1"), crash("n1′")])), "\"n1'\""),
    ] {
        let problems = scenario::validate(document, catalog()).expect_err(expected);
        assert!(problems.list.len() == 1 && problems.to_string().contains(expected), "{problems}");
    }
}

#[test]
fn every_system_with_the_capability_starts_a_twin() {
    for algorithm in registry::algorithms() {
        let mut scenario = Scenario::new(algorithm.pattern.id, algorithm.id);
        if capabilities_of(&scenario).allows_twins {
            scenario.faults.push(Fault::byzantine(Duration::ZERO, "n1"));
            let mut run = documents::open_scenario(&scenario);
            run.seek(1);
            assert!(
                run.frame().nodes.iter().any(|node| node.name == "n1'" && node.is_present()),
                "{}",
                algorithm.id
            );
        }
    }
}

#[test]
fn a_byzantine_leader_splits_the_logs_of_correct_servers() {
    let run = documents::run(&story("byzantine-leader"));
    assert_eq!(results::successes(&run, 0..6), 4);
    for promise in ["linearizable", "state_machine_safety"] {
        let verdict = results::verdict(&run, promise);
        assert_eq!(verdict.verdict, Grade::AssumptionBroken);
        assert!(verdict.found.expect("a finding").ends_with("that no server is Byzantine."));
    }
    let violations = run.checks().invariant_violations();
    assert!(
        violations.iter().filter(|it| !it.is_lost_write()).all(|it| it.nodes == ["n3"]),
        "{violations:?}"
    );

    let explanation = explanation::explain(run.document(), &Question::Worst).expect("a violation");
    assert!(explanation.steps[0].text.contains("becomes Byzantine"));
    assert!(explanation.cause.contains("2.000 s and 2.500 s"), "{}", explanation.cause);
}

#[test]
fn a_later_twin_does_not_excuse_an_earlier_violation() {
    let mut scenario = documents::validate(&story("broken-no-log-check"));
    scenario.faults.push(Fault::byzantine(Duration(scenario.duration.0 - 1), "n1"));
    let mut run = documents::open_scenario(&scenario);
    run.seek(scenario.duration.0);
    assert_eq!(run.checks().invariant_violations()[0].grade, Grade::Broken);
}

#[test]
fn an_injected_twin_keeps_the_past_and_replays_from_its_document() {
    let final_hash = |run: &mut Experiment| {
        run.seek(run.duration());
        run.trace_hash()
    };
    let mut run = documents::run_until(&raft(&json!([])), 2 * SECOND);
    let (past, plain_hash) = (run.last_event(), final_hash(&mut run.fork()));
    run.inject(Fault::byzantine(Duration::ZERO, &run.leader().expect("elected"))).expect("valid");
    assert_eq!((run.now(), run.last_event()), (2 * SECOND, past));
    run.edit().separate_twins().expect("valid");
    let hash = final_hash(&mut run);
    assert_eq!(results::verdict(&run, "state_machine_safety").verdict, Grade::AssumptionBroken);

    run.seek(SECOND);
    assert_eq!(final_hash(&mut run), hash);
    assert_eq!(final_hash(&mut documents::open_scenario(run.document())), hash);

    // The partition stays, but no longer names the twin.
    run.edit().remove_fault(0);
    assert_eq!(final_hash(&mut documents::open_scenario(run.document())), run.trace_hash());
    run.edit().remove_fault(0);
    assert_eq!(run.trace_hash(), plain_hash);
}

#[test]
fn the_search_adds_a_twin_to_raft_only_on_request() {
    let (scenario, mut query) = (documents::validate(&raft(&json!([]))), Query::default());
    assert!(
        Search::new(&scenario, &query).unwrap().coverage().untried_faults.contains(&"byzantine".to_owned())
    );
    (query.faults, query.outside_assumptions) = (Some(vec!["byzantine".to_owned()]), true);
    let search = Search::new(&scenario, &query).unwrap();
    assert_eq!(search.coverage().outside_assumptions, ["no server is Byzantine"]);
    let violation = (0..50).find_map(|seed| search.attempt(seed).violation()).expect("one twin breaks Raft");
    let shrunk = shrink(&violation.scenario, Some(&violation.promise)).unwrap();
    assert_eq!(shrunk.grade, Grade::AssumptionBroken);
    assert_eq!(shrunk.scenario.faults.iter().filter_map(Fault::byzantine_server).count(), 1);
    let example = counterexample::explain(&shrunk.scenario, &shrunk.promise).unwrap();
    assert!(format!("{:?}", example.steps).contains("becomes Byzantine"));
}

#[test]
fn the_search_keeps_the_twins_of_the_scenario() {
    let query = Query { from: Some(0), ..Query::default() };
    let search = Search::new(&documents::validate(&raft(&json!([byzantine("n3")]))), &query).unwrap();
    let violation = (0..200).find_map(|seed| search.attempt(seed).violation()).expect("one twin breaks Raft");
    assert!(violation.scenario.faults.iter().filter_map(Fault::byzantine_server).eq(["n3"]));
}

#[test]
fn the_search_exceeds_the_tolerated_twins_only_on_request() {
    let scenario = documents::validate(&json!({"duration": "2s", "system": "pbft"}));
    let mut query = Query::default();
    let search = Search::new(&scenario, &query).unwrap();
    let twin_count = |scenario: Scenario| scenario.faults.iter().filter_map(Fault::byzantine_server).count();
    assert_eq!((0..8).map(|seed| twin_count(search.scenario(seed))).max(), Some(1));

    (query.faults, query.outside_assumptions) = (Some(vec!["too_many_byzantine".to_owned()]), true);
    let search = Search::new(&scenario, &query).unwrap();
    let violation =
        (0..50).find_map(|seed| search.attempt(seed).violation()).expect("two twins break four replicas");
    assert_eq!((violation.grade, twin_count(violation.scenario)), (Grade::AssumptionBroken, 2));
}

#[test]
fn the_board_shows_conflicting_entries_before_they_are_committed() {
    let mut run = documents::open_scenario(&documents::validate(&story("byzantine-leader")));
    for (millis, remark) in [(4_030, "have different entries"), (4_200, "committed different entries")] {
        run.seek(Duration::from_millis(millis).0);
        let board =
            netsplit_lab::stage::describe_board(&stage_snapshot(&run, &run.frame(), None, &[])).join("\n");
        assert!(board.contains(remark), "{board}");
    }
}
