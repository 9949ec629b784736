//! Objectives: their format, their verdicts, and searching for and explaining violations.

use netsplit_lab::batch::search::{Query, Search, shrink};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::check::objectives::measure_all;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::teach::counterexample;
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::design;

fn shop(objectives: Value, faults: Value) -> Value {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 100, "timeout": "1s"}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": {"workers": 200}, "endpoints": [
            {"name": "GET /:id", "work": "5ms"},
            {"name": "pay.Charge", "work": "5ms", "steps": [{"do": "call", "to": "pay"}]},
        ]},
        {"name": "pay", "system": "service", "nodes": 1, "params": {"work": "30ms", "workers": 8}},
    ]);
    let mut document = design("5s", systems, faults);
    document["objectives"] = objectives;
    document
}

fn read(document: Value) -> Scenario {
    scenario::validate(document, catalog()).unwrap()
}

fn grades(run: &Experiment) -> Vec<Grade> {
    measure_all(run).iter().map(|measured| measured.grade).collect()
}

#[test]
fn objectives_get_one_spelling_and_survive_edits() {
    let mut document = shop(json!(["GET /:id:P99.90<0.3 s"]), json!([]));
    document["expect"] = json!([" errors<0.50 %", "objectives"]);
    let mut scenario = read(document);
    assert_eq!(scenario.expect, ["errors < 0.5%", "GET /:id: p99.9 < 300ms"]);
    scenario.set_design(&scenario.design().unwrap());
    assert_eq!(scenario::read(&scenario.to_json(), catalog()).unwrap(), scenario);
    assert!(scenario.to_json().contains(r#""objectives":["GET /:id: p99.9 < 300ms"]"#));

    scenario.edit_objectives(&|mut objective| objective.endpoint.take().map(|_| objective));
    assert_eq!(scenario.expect, ["p99.9 < 300ms"]);
    assert_eq!(scenario.objectives().len(), 1);
}

#[test]
fn a_limit_can_be_inclusive_or_a_minimum_availability() {
    let objectives =
        json!(["GET /:id: p50<=7ms", "GET /:id: p50 < 7ms", "availability > 99.9%", "Availability >= 95 %"]);
    let run = documents::run(&shop(objectives, json!([])));
    let ids: Vec<String> = run.document().objectives().iter().map(ToString::to_string).collect();
    assert_eq!(ids, ["GET /:id: p50 <= 7ms", "GET /:id: p50 < 7ms", "errors < 0.1%", "errors <= 5%"]);
    assert_eq!(grades(&run), [Grade::Kept, Grade::Broken, Grade::Undecided, Grade::Kept]);
}

#[test]
fn mistakes_are_named() {
    let error = |document| scenario::validate(document, catalog()).unwrap_err().to_string();
    for (text, expected) in [
        ("p99 > 1s", "consists of a metric"),
        ("availability < 99%", "consists of a metric"),
        ("availability >= 100%", "at most 99.9999%"),
        ("p999 < 1s", "metric is unknown"),
        ("p99 < 300", "must be a duration"),
        ("errors < 0%", "must be a percentage"),
        ("GET /id: p50 < 1s", "GET /:id"),
    ] {
        let error = error(shop(json!([text]), json!([])));
        assert!(error.starts_with("objectives[0]") && error.contains(expected), "{error}");
    }
    assert!(error(json!({"system": "raft", "objectives": ["p99 < 1s"]})).contains("only a design"));
}

#[test]
fn verdicts_use_the_reported_latency_up_to_the_cursor() {
    let objectives =
        json!(["p99 < 100ms", "GET /:id: p50 < 20ms", "pay.Charge: p50 < 20ms", "errors < 0.1%"]);
    let mut run = documents::run(&shop(objectives, json!([])));
    assert_eq!(grades(&run), [Grade::Kept, Grade::Kept, Grade::Broken, Grade::Undecided]);
    assert_eq!(measure_all(&run)[0].value, run.latency_by_outcome().ok.map(|latency| latency.p99));
    let verdict = &run.report().verdicts[2];
    assert!(verdict.is_violated() && verdict.found.as_ref().unwrap().ends_with("is 39 ms."), "{verdict:?}");
    assert!(run.diagnostics().run_warnings().concat().contains("errors < 0.1%"));
    run.seek(SECOND);
    assert_eq!(grades(&run)[0], Grade::Undecided);
}

#[test]
fn requests_that_hang_or_all_fail_violate_a_latency_objective() {
    let objectives = json!(["p95 < 100ms", "pay.Charge: p95 < 100ms", "GET /:id: p95 < 100ms"]);
    let run = |fault: Value| documents::run(&shop(objectives.clone(), json!([fault])));
    // The requests time out in the first run, and are still open at the end of the second.
    for at in ["2s", "4100ms"] {
        let paused = run(json!({"at": at, "kind": "pause", "node": "pay"}));
        assert_eq!(grades(&paused), [Grade::Broken, Grade::Broken, Grade::Kept], "{at}");
        assert!(measure_all(&paused)[1].sentence().contains("others hang"));
    }
    let crashed = run(json!({"at": "0s", "kind": "crash", "node": "shop"}));
    assert_eq!(grades(&crashed), [Grade::Broken; 3]);
}

#[test]
fn the_warm_up_does_not_count() {
    let fault = json!([{"at": "0s", "kind": "crash", "node": "pay", "for": "1s"}]);
    let mut document = shop(json!(["errors < 5%", "pay.Charge: errors < 5%"]), fault);
    assert_eq!(grades(&documents::run(&document)), [Grade::Broken; 2]);
    document["workload"] = json!({"warm_up": "2s"});
    assert_eq!(grades(&documents::run(&document)), [Grade::Kept; 2]);
}

#[test]
fn a_search_finds_one_fault_and_keeps_the_length_of_the_run() {
    let scenario = read(shop(json!(["pay.Charge: p97.5 < 100ms"]), json!([])));
    let search = Search::new(&scenario, &Query::default()).unwrap();
    let found = (0..40).find_map(|seed| search.attempt(seed)).unwrap();
    let shrunk = shrink(&found.scenario, Some(&found.promise)).unwrap().scenario;
    assert_eq!((shrunk.faults.len(), shrunk.duration), (1, scenario.duration));
    let example = counterexample::explain(&shrunk, &found.promise).unwrap();
    assert!(example.headline.ends_with("to violate the objective “pay.Charge: p97.5 < 100 ms”"));
    assert_eq!(read(scenario::to_value(&example.story)).objectives(), scenario.objectives());
}

#[test]
fn a_search_does_not_cut_off_the_users_unless_the_scenario_does() {
    let finds = |nodes: u32, faults: Value| {
        let systems = json!([
            {"name": "users", "system": "users", "params": {"rate": 30, "timeout": "100ms"}, "calls": "api"},
            {"name": "api", "system": "service", "nodes": nodes},
        ]);
        let mut document = design("3s", systems, faults);
        document["objectives"] = json!(["errors < 5%"]);
        let mut query = Query::default();
        query.faults = Some(["partition", "cut", "loss"].map(String::from).into());
        let search = Search::new(&read(document), &query).unwrap();
        (0..40).any(|seed| search.attempt(seed).is_some())
    };
    assert!(!finds(1, json!([])));
    assert!(finds(2, json!([])));
    assert!(finds(1, json!([{"at": "1s", "kind": "partition", "groups": [["users"]]}])));
}

#[test]
fn an_explanation_names_the_queue_and_adds_capacity() {
    let mut document = shop(json!(["p90 < 400ms"]), json!([]));
    document["systems"][2]["params"]["workers"] = json!(1);
    let scenario = read(document);
    let explanation = explain(&scenario, &Question::Worst).unwrap();
    assert!(explanation.to_string().contains("in a queue at pay"), "{explanation}");
    let fixed = scenario::to_value(&explanation.fixed(&scenario).unwrap());
    assert_eq!(grades(&documents::run(&fixed)), [Grade::Kept]);
}
