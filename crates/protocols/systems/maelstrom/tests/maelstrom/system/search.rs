use netsplit_lab::Experiment;
use netsplit_lab::batch::search::{Query, Search, shrink};
use netsplit_lab::check::code::{Validity, code_results};
use netsplit_lab::teach::counterexample::explain;
use netsplit_scenario::{Code, Scenario};
use netsplit_sim::time::SECOND;
use serde_json::json;

use super::{ECHO, RELAY, document, finish, scenario};

fn search(code: &str) -> Search {
    Search::new(&scenario(document("code_broadcast", code, json!([]))), &Query::default()).unwrap()
}

fn assert_leaves_time_to_converge(scenario: &Scenario) {
    let stop = scenario.workload.stop.unwrap().0;
    assert_eq!(scenario.duration.0 - stop, 12 * SECOND);
    for fault in scenario.faults.iter().filter(|fault| !fault.kind.ends_with("_message")) {
        assert!(fault.at.0 + fault.lasts.unwrap().0 <= stop, "{fault:?}");
    }
}

#[test]
fn the_search_catches_a_broadcast_without_retries() {
    let search = search(&RELAY.replace("Infinity", "1"));
    assert_eq!(search.attempt(0).violation(), None);
    let violation = (1..30).find_map(|seed| search.attempt(seed).violation()).expect("a value is lost");
    assert_eq!(violation.promise, "no_lost_values");

    let mut shrunk = shrink(&violation.scenario, None).unwrap().scenario;
    assert_eq!(shrunk.faults.len(), 1);
    assert!(shrunk.duration < violation.scenario.duration);
    assert_leaves_time_to_converge(&shrunk);
    let story = explain(&shrunk, &violation.promise).unwrap().story;
    assert_eq!(
        code_results(&finish(Experiment::open(&story).unwrap())).unwrap().failures[0].id,
        "lost_value"
    );

    shrunk.system.code = Some(Code::single(RELAY).into());
    assert_eq!(code_results(&finish(Experiment::open(&shrunk).unwrap())).unwrap().validity, Validity::Valid);
}

#[test]
fn the_search_does_not_blame_a_correct_broadcast() {
    let search = search(RELAY);
    let runs = if std::env::var_os("NETSPLIT_SOAK").is_some() { 500 } else { 8 };
    for seed in 0..runs {
        assert_eq!(search.attempt(seed).violation(), None);
    }
    assert_leaves_time_to_converge(&search.scenario(1));
}

#[test]
fn only_a_program_that_uses_its_disk_is_crashed_by_default() {
    let crashes = |code: &str| search(code).coverage().faults.contains(&"crash".to_owned());
    assert!(!crashes(RELAY));
    assert!(crashes(&format!("{RELAY} node.disk.set('started', true);")));
}

#[test]
fn a_search_from_the_middle_heals_the_faults_so_far() {
    let faults = json!([{"at": "500ms", "kind": "partition", "groups": [["n0"]]}]);
    let base = scenario(document("code_echo", ECHO, faults));
    let mut query = Query { from: Some(SECOND), ..Query::default() };
    assert_leaves_time_to_converge(&Search::new(&base, &query).unwrap().scenario(1));
    query.from = Some(3 * SECOND);
    assert!(Search::new(&base, &query).err().unwrap().to_string().contains("already stopped"));
}
