//! Readable keys and values appear wherever a run is displayed, and nowhere else.

use std::collections::BTreeSet;

use netsplit_lab::batch::compare::Pair;
use netsplit_lab::catalog::declarations::{algorithm_index, catalog};
use netsplit_lab::present::causality::causal_chain;
use netsplit_lab::present::export::history::history_line;
use netsplit_lab::present::export::trace::json_lines;
use netsplit_lab::present::frame::{FactFrame, inspect_node, locate_key};
use netsplit_lab::present::narration;
use netsplit_lab::present::report::full_report;
use netsplit_lab::present::spacetime::space_time;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::link::{Decoded, decode};
use netsplit_lab::scenario::{Fault, Operation, Scenario, Target, to_value};
use netsplit_lab::teach::counterexample;
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_lab::{Experiment, link, workbench_scenario};
use netsplit_protocols::parts::capabilities::Capabilities;
use netsplit_protocols::parts::names::{self, Naming};
use netsplit_protocols::registry;
use netsplit_testkit::documents::{advance, open, open_scenario, run, validate};
use netsplit_testkit::{for_each_in_parallel, sample};
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

fn readable(mut document: Value) -> Value {
    document["view"] = json!({"readable_names": true});
    document
}

fn raft() -> Value {
    json!({"system": "raft", "duration": "2s", "workload": {"keys": 3, "think": "200ms"}})
}

/// Returns the words of `text` that look like "k3" or "c1:87", apart from the names of nodes.
fn raw_words(run: &Experiment, text: &str) -> BTreeSet<String> {
    let is_number = |digits: &str| digits.parse::<u64>().is_ok();
    let nodes: Vec<String> = run.frame().nodes.into_iter().map(|node| node.name).collect();
    let is_raw = |word: &&str| {
        let value = word.strip_prefix('c').and_then(|rest| rest.split_once(':'));
        word.strip_prefix('k').is_some_and(is_number)
            || value.is_some_and(|(a, b)| is_number(a) && is_number(b))
    };
    let words = text.split(|c: char| !c.is_alphanumeric() && c != ':').map(|word| word.trim_end_matches(':'));
    words.filter(is_raw).filter(|word| !nodes.iter().any(|node| node == word)).map(str::to_owned).collect()
}

/// Collects the texts that the page can show at the cursor.
fn displayed(run: &mut Experiment) -> String {
    while !run.run_checker(u64::MAX) {}
    let (frame, checks) = (run.frame(), run.checks());
    let mut nodes: Vec<_> = frame.nodes.iter().map(|node| inspect_node(run, node.id)).collect();
    // Redis gives the stored name beside the readable one, because the slot comes from it.
    nodes.retain(|_| run.instance().algorithm().id != "redis_cluster");
    format!(
        "{frame:?} {nodes:?} {:?} {:?} {:?} {:?} {:?} {:?} {:?} {:?} {:?}",
        stage_snapshot(run, &frame, None, &[]).scene,
        narration::caption(run),
        run.event_log().entries(0, 5_000),
        causal_chain(run, run.events(), 20),
        space_time(run, run.now() - SECOND / 2, run.now(), 500),
        (checks.finding(0), checks.witness_context(0)),
        checks.invariant_violation(0),
        checks.results(100_000),
        full_report(run),
    )
}

#[test]
fn every_system_shows_names_and_runs_as_without_them() {
    let scenarios = algorithm_index().map(|entry| workbench_scenario(entry.pattern, entry.id));
    let has_named_data = |scenario: &Scenario| {
        let (pattern, id) = (&scenario.system.pattern, &scenario.system.algorithm);
        let algorithm = registry::find(pattern, id).expect("an algorithm");
        let _names = Naming::readable(algorithm, registry::capabilities(pattern, id), 1, 1).enter();
        names::is_readable()
    };
    let scenarios: Vec<Scenario> = sample(scenarios.filter(has_named_data)).collect();
    for_each_in_parallel(&scenarios, |scenario| {
        let (id, start) = (&scenario.system.algorithm, scenario.workload.start.0);
        let first_server = open_scenario(scenario).node_name(0);
        let mut document = to_value(scenario);
        document["faults"] = json!([{"at": format!("{}ns", start + 2 * SECOND), "kind": "partition", "groups": [[first_server]]}]);
        let mut scenario = validate(&document);
        let mut named = open_scenario(&scenario);
        scenario.view.readable_names = false;
        let mut raw = open_scenario(&scenario);
        for time in [start + 2 * SECOND, start + 4 * SECOND] {
            advance(&mut named, time);
            advance(&mut raw, time);
            let text = displayed(&mut named);
            let mut words = raw_words(&named, &text);
            // Spanner's transactions have ids such as "c1:13".
            words.retain(|word| id != "spanner" || word.starts_with('k'));
            // Redis's slot comes from the stored name, which follows the readable one in parentheses.
            words.retain(|word| id != "redis_cluster" || !text.contains(&format!("({word})")));
            assert_eq!(words, BTreeSet::new(), "{id}");
        }
        assert_eq!(named.trace_hash(), raw.trace_hash(), "{id}");
        assert_eq!(named.diagnostics().all_warnings(), raw.diagnostics().all_warnings(), "{id}");
        let owner = |run: &Experiment| locate_key(run, "k1").map(|location| (location.hash, location.owner));
        assert_eq!(owner(&named), owner(&raw), "{id}");
    });
}

#[test]
fn clients_show_their_values_and_other_runs_stay_raw() {
    let (mut named, mut raw) = (open(&readable(raft())), open(&raft()));
    for time in [SECOND, 2 * SECOND] {
        advance(&mut named, time);
        advance(&mut raw, time);
    }
    let states = |run: &Experiment| {
        let snapshot = stage_snapshot(run, &run.frame(), None, &[]);
        let clients = snapshot.actors.iter().filter(|actor| actor.is_client);
        clients.map(|actor| (snapshot.translate)(&actor.state.text)).collect::<Vec<_>>()
    };
    assert!(states(&named).iter().any(|state| state.contains(" = ")), "{:?}", states(&named));
    assert!(states(&raw).iter().all(|state| state.contains('k') && !state.contains('=')));
    assert!(displayed(&mut named).contains("city = ") && !displayed(&mut raw).contains("city = "));
}

#[test]
fn exports_stay_raw() {
    let exports = |document: &Value| {
        let run = run(document);
        let records = run.instance().history().records().iter();
        let mut text: String = records.map(|record| history_line(&run, record)).collect();
        json_lines(&run, 0, u64::MAX, &mut |line| text += line);
        text
    };
    let mut document = raft();
    document["operations"] =
        json!([{"at": "1s", "client": "c1", "f": "write", "key": "k0", "value": "Vienna"}]);
    assert_eq!(exports(&readable(document.clone())), exports(&document));
}

#[test]
fn explanations_use_the_names() {
    let document = readable(json!({
        "system": "anti_entropy_lww", "duration": "2s", "workload": {"keys": 2, "think": "100ms"},
        "faults": [{"at": "200ms", "kind": "cut", "link": "n1<>n3"}],
    }));
    let (scenario, run) = (validate(&document), open(&document));
    let example = counterexample::explain(&scenario, "linearizable").expect("a stale read");
    let explanation = explain(&scenario, &Question::Anomaly).expect("a stale read");
    for text in [format!("{:?}", example.steps), explanation.to_string()] {
        assert!(text.contains("city") || text.contains("home"), "{text}");
        assert_eq!(raw_words(&run, &text), BTreeSet::new(), "{text}");
    }
    let fault = &explanation.faults[0];
    assert_eq!([&fault.label, &fault.description], ["Cut link n1<>n3", "Cut link between n1 and n3"]);
}

#[test]
fn typed_keys_are_stored_raw() {
    let inject = |system: &str, f: &str, key: Option<&str>, value: Value| {
        let mut run = open(&readable(json!({"system": system, "workload": {"keys": 3}})));
        let (client, f, key) = ("c1".to_owned(), f.to_owned(), key.map(str::to_owned));
        let operation = Operation { at: Default::default(), client, f, key, value: Some(value), node: None };
        run.edit().inject_operation(operation).expect("a valid operation");
        let stored = &run.document().operations[0];
        json!([stored.key, stored.value])
    };
    assert_eq!(inject("raft", "write", Some("home"), json!("city")), json!(["k1", "city"]));
    assert_eq!(inject("raft", "write", Some("x"), json!("1")), json!(["x", "1"]));
    assert_eq!(
        inject("two_phase_commit", "transfer", Some("alice"), json!(["bob", 5])),
        json!(["k0", ["k1", 5]])
    );
    let steps = |first: &str, second: &str| json!([["r", first], ["append", second, "bob"]]);
    assert_eq!(inject("spanner", "txn", None, steps("alice", "bob2")), json!([null, steps("k0", "k27")]));
}

#[test]
fn the_lookup_says_which_name_is_hashed() {
    let mut run = open(&readable(json!({"system": "redis_cluster"})));
    advance(&mut run, SECOND / 10);
    let [named, raw] = ["bob", "k1"].map(|key| locate_key(&run, key).expect("a location"));
    assert_eq!(named.hash[0], FactFrame { label: "Stored as".to_owned(), value: "k1".to_owned() });
    assert_eq!((&named.hash[1..], named.owner), (&raw.hash[..], raw.owner));
}

/// Returns the numbers that the clients' labels give their writes, in the order in which the labels first have them.
fn write_numbers(run: &mut Experiment, until: u64) -> Vec<u64> {
    let mut numbers = Vec::new();
    for time in (run.now()..until).step_by(5_000_000) {
        advance(run, time);
        for client in
            stage_snapshot(run, &run.frame(), None, &[]).actors.iter().filter(|actor| actor.is_client)
        {
            let write = client.state.text.split_once(" = #").filter(|(verb, _)| verb.starts_with("wrote"));
            let number = write.map(|(_, number)| number.parse().expect("a number"));
            numbers.extend(number.filter(|number| !numbers.contains(number)));
        }
    }
    numbers
}

#[test]
fn values_count_the_writes_of_all_clients_even_after_an_edit() {
    let document =
        json!({"system": "single_leader", "duration": "8s", "workload": {"clients": 3, "think": "300ms"}});
    let mut run = open(&readable(document));
    let healthy = write_numbers(&mut run, 8 * SECOND);
    assert!(healthy.len() > 10 && healthy.iter().max() == Some(&(healthy.len() as u64)), "{healthy:?}");

    // While c1 is paused, the writes that it made in the discarded future leave no gaps.
    run.seek(SECOND);
    let pause = Fault { target: Target::Node("c1".to_owned()), ..Fault::new(Default::default(), "pause") };
    run.edit().inject(pause).expect("a valid fault");
    run.seek(0);
    let edited = write_numbers(&mut run, 8 * SECOND);
    assert!(
        edited.len() < healthy.len() && edited.iter().max() == Some(&(edited.len() as u64)),
        "{edited:?}"
    );
}

#[test]
fn typed_names_differ_from_generated_ones() {
    let raft = registry::find("leader_election", "raft").expect("an algorithm");
    let _names = Naming::readable(raft, &Capabilities::DEFAULT, 3, 3).enter();
    let typed = ["Vienna", "#2", "city", "city2", "x"].map(|name| names::pack(name).expect("a short name"));
    let manual = 1 << 32 | 2 << 30 | 1;
    assert_eq!([manual, typed[0], typed[1]].map(names::format_value), ["Vienna", "“Vienna”", "“#2”"]);
    assert_eq!([0, 6, typed[2], typed[4]].map(names::format_key), ["city", "city2", "“city”", "x"]);
    assert!((0..1_000).all(|key| names::parse_key(&names::format_key(key)) == key));
    assert_eq!(["city0", "city1", "city02", "city."].map(names::key_named), [None; 4]);
}

#[test]
fn the_choice_survives_links_and_comparisons() {
    assert!(!validate(&raft()).view.readable_names);
    let mut document = to_value(&workbench_scenario("leader_election", "raft"));
    assert_eq!(document["view"], json!({"readable_names": true}));
    document["compare"] = json!({"algorithm": "multi_paxos"});
    let shared = link(open(&document).scenario());
    let Decoded::Scenario(scenario) = decode(&shared, catalog()) else { panic!("cannot decode {shared}") };
    let pair = Pair::open(&scenario).expect("a valid comparison");
    assert!(pair.a.document().view.readable_names && pair.b.document().view.readable_names);
}

#[test]
fn an_old_link_to_a_story_gets_the_names_that_its_captions_use() {
    let mut story = validate(
        &serde_json::from_str(netsplit_lab::gallery::document("fast-clock").expect("a story")).expect("JSON"),
    );
    story.view.story = Some("fast-clock".to_owned());
    story.view.readable_names = false;
    netsplit_lab::gallery::localize(&mut story);
    assert!(story.view.readable_names);
}
