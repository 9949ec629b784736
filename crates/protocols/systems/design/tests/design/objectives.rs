//! Objectives: their format, their verdicts, and searching for and explaining violations.

use netsplit_lab::batch::search::{Query, Search, shrink};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::check::objectives::measure_all;
use netsplit_lab::present::design::part_stats;
use netsplit_lab::run::experiment::statistics::latency_by_outcome;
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
    assert_eq!(scenario.all_objectives().len(), 1);
}

#[test]
fn a_limit_can_be_inclusive_or_a_minimum_availability() {
    let objectives =
        json!(["GET /:id: p50<=7ms", "GET /:id: p50 < 7ms", "availability > 99.9%", "Availability >= 95 %"]);
    let run = documents::run(&shop(objectives, json!([])));
    let ids: Vec<String> = run.document().all_objectives().iter().map(ToString::to_string).collect();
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
    assert_eq!(measure_all(&run)[0].value, latency_by_outcome(&run).ok.map(|latency| latency.p99));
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
    let found = (0..40).find_map(|seed| search.attempt(seed).violation()).unwrap();
    let shrunk = shrink(&found.scenario, Some(&found.promise)).unwrap().scenario;
    assert_eq!((shrunk.faults.len(), shrunk.duration), (1, scenario.duration));
    let example = counterexample::explain(&shrunk, &found.promise).unwrap();
    assert!(example.headline.ends_with("to violate the objective “pay.Charge: p97.5 < 100 ms”"));
    assert_eq!(read(scenario::to_value(&example.story)).all_objectives(), scenario.all_objectives());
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
        let query =
            Query { faults: Some(["partition", "cut", "loss"].map(String::from).into()), ..Query::default() };
        let search = Search::new(&read(document), &query).unwrap();
        (0..40).any(|seed| search.attempt(seed).violation().is_some())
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

/// Two groups of users, of which one exceeds its rate limit.
pub(super) fn tenants(objectives: Value) -> Value {
    let limits = json!({"rate_limit": 20, "burst": 20, "rate_limit_by": "client"});
    let systems = json!([
        {"name": "quiet", "system": "users", "nodes": 4, "params": {"rate": 20}, "calls": "shop"},
        {"name": "noisy", "system": "users", "nodes": 1, "params": {"rate": 60}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": limits},
    ]);
    let mut document = design("5s", systems, json!([]));
    document["objectives"] = objectives;
    document
}

/// A queue that gets 10 messages a second, and whose consumer can handle 50.
pub(super) fn mailer(objectives: Value, faults: Value) -> Value {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 10}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": {"workers": 2, "work": "100ms"},
            "steps": [{"do": "publish", "to": "jobs"}]},
        {"name": "jobs", "system": "rabbitmq", "nodes": 1},
        {"name": "mailer", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "20ms"},
            "steps": [{"do": "consume", "to": "jobs"}]},
    ]);
    let mut document = design("20s", systems, faults);
    document["objectives"] = objectives;
    document
}

#[test]
fn an_objective_can_cover_one_group_of_users() {
    let objectives = json!(["errors < 5%", "availability of quiet > 95%", "errors of noisy < 5%"]);
    let run = documents::run(&tenants(objectives));
    assert_eq!(grades(&run), [Grade::Broken, Grade::Kept, Grade::Broken]);
    assert_eq!(run.document().all_objectives()[1].to_string(), "errors of quiet < 5%");
    let noisy = part_stats(&run)[1].totals;
    let share = 100.0 * noisy.failed as f64 / (noisy.failed + noisy.succeeded) as f64;
    assert_eq!(measure_all(&run)[2].value, Some(share));
}

#[test]
fn a_group_combines_with_an_endpoint_and_counts_only_its_own_hanging_requests() {
    let objectives =
        json!(["p90 of browsers < 100ms", "p90 of users < 100ms", "GET /:id: p90 of users < 100ms"]);
    let mut document = shop(objectives, json!([{"at": "4100ms", "kind": "pause", "node": "pay"}]));
    document["systems"][0]["mix"] = json!({"GET /:id": 1, "pay.Charge": 3});
    let browsers = json!({"name": "browsers", "system": "users", "calls": "shop", "mix": {"GET /:id": 1}});
    document["systems"].as_array_mut().unwrap().push(browsers);
    assert_eq!(grades(&documents::run(&document)), [Grade::Kept, Grade::Broken, Grade::Kept]);
}

#[test]
fn an_objective_for_lag_limits_the_peak_after_the_warm_up() {
    // About 100 messages arrive while the consumer is down.
    let crash = json!([{"at": "2s", "kind": "crash", "node": "mailer", "for": "10s"}]);
    let mut document = mailer(json!(["lag of jobs < 50", "Lag of jobs<=200"]), crash);
    document["systems"][2]["title"] = "Mail queue".into();
    let mut run = documents::run(&document);
    assert_eq!(grades(&run), [Grade::Broken, Grade::Kept]);
    assert!(part_stats(&run)[2].queued < 5, "the queue has drained");
    let peak = measure_all(&run)[0].value.unwrap();
    assert!((70.0..140.0).contains(&peak), "{peak}");
    assert_eq!(
        measure_all(&run)[0].sentence(),
        format!("The highest sampled lag of Mail queue is {peak} messages.")
    );
    assert_eq!(measure_all(&run)[0].label(), "lag of Mail queue < 50");
    run.seek(3 * SECOND);
    assert_eq!(grades(&run), [Grade::Kept; 2]);

    document["workload"] = json!({"warm_up": "18s"});
    assert_eq!(grades(&documents::run(&document)), [Grade::Kept; 2]);
}

#[test]
fn mistakes_about_users_and_queues_are_named() {
    for (text, expected) in [
        ("lag < 10", "lag of orders < 1000"),
        ("GET /: lag of jobs < 10", "names a queue, and no endpoint"),
        ("lag of jobs < 2s", "number of messages"),
        ("lag of mailer < 10", r#"no queue named "mailer""#),
        ("p99 of jobs < 1s", r#"no users named "jobs""#),
        ("users: p99 < 1s", "p99 of users < 1s"),
        ("GET /: p99 of users < 1s", "GET /"),
    ] {
        let error = scenario::validate(mailer(json!([text]), json!([])), catalog()).unwrap_err().to_string();
        assert!(error.starts_with("objectives[0]") && error.contains(expected), "{error}");
    }
}

#[test]
fn the_charts_of_each_endpoint_show_which_one_fails() {
    let run = documents::run(&shop(json!([]), json!([{"at": "2s", "kind": "crash", "node": "pay"}])));
    let [(goodput, _), (errors, current), (latency, _)] = &run.time_series().endpoint_charts()[..] else {
        panic!()
    };
    assert_eq!([&errors.lines[0].label, &errors.lines[1].label], ["GET /:id", "pay.Charge"]);
    assert_eq!(current, &[Some(0.0), Some(100.0)]);
    let [before, after] = [3 * SECOND / 2, 4 * SECOND].map(|time| (time / errors.bucket) as usize);
    assert_eq!([errors.lines[1].values[before], errors.lines[1].values[after]], [Some(0.0), Some(100.0)]);
    assert!(goodput.lines[0].values[after] > Some(25.0) && goodput.lines[1].values[after] == Some(0.0));
    assert!(latency.lines[0].values[before] < Some(10.0) && latency.lines[1].values[before] > Some(35.0));
    assert!(documents::run(&tenants(json!([]))).time_series().endpoint_charts().is_empty());
}
