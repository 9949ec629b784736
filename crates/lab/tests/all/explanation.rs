//! "Show why" names the faults that a harm depends on, and only settings that work.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Scenario, read};
use netsplit_lab::teach::explanation::{Explainer, Explanation, Question, explain};
use netsplit_lab::{Experiment, gallery};
use netsplit_testkit::sample;
use serde_json::{Value, json};

fn run(system: Value, faults: Value) -> Scenario {
    read(&json!({"duration": "24s", "system": system, "faults": faults}).to_string(), catalog())
        .expect("valid")
}

fn why(scenario: &Scenario, promise: &str) -> Explanation {
    explain(scenario, &Question::Promise(promise.to_owned())).expect("a violation")
}

fn crashes(nodes: &[&str]) -> Value {
    (3..)
        .zip(nodes)
        .map(|(at, node)| json!({"at": format!("{at}s"), "kind": "crash", "node": node}))
        .collect()
}

#[track_caller]
fn assert_says(explanation: &Explanation, phrases: &[&str]) {
    let text = explanation.to_string();
    let mut rest = text.as_str();
    for phrase in phrases {
        rest = rest
            .split_once(phrase)
            .unwrap_or_else(|| panic!("\"{phrase}\" is missing or out of order:\n{text}"))
            .1;
    }
}

#[test]
fn lost_writes_are_traced_to_the_partition_and_not_to_a_bystander() {
    let faults = json!([
        {"at": "1s", "for": "200ms", "kind": "slow", "node": "n3"},
        {"at": "3s", "for": "6s", "kind": "partition", "groups": [["n1", "c1"]]},
    ]);
    let mut scenario = run(json!({"algorithm": "single_leader"}), faults);
    let explanation = why(&scenario, "durable");
    assert_says(
        &explanation,
        &[
            "cut off",
            "n1 acknowledges",
            "takes over",
            "is lost",
            "The cause is the fault “Partition” at 3.000 s",
        ],
    );
    assert!(!explanation.to_string().contains("times as long"), "{explanation}");
    assert_eq!(explanation.steps[0].subjects, ["n1", "c1"]);

    let question = Question::Promise("durable".to_owned());
    assert!(
        Explainer::new(&scenario, &question, 2_000_000_000).is_err(),
        "nothing is lost before the partition"
    );
    scenario.system.params.extend(explanation.fix.expect("a fix"));
    assert!(explain(&scenario, &question).is_err());
}

#[test]
fn several_causes_are_not_reported_as_one() {
    let raft = json!({"algorithm": "raft", "nodes": 3});
    let both = why(&run(raft.clone(), crashes(&["n1", "n2"])), "live");
    assert_says(&both, &["a majority is 2", "the combination of the events at 3.000 s and 4.000 s"]);
    assert_says(&why(&run(raft, crashes(&["n1", "n2", "n3"])), "live"), &["so is another combination"]);
}

#[test]
fn a_fault_that_makes_a_loss_last_is_one_of_its_causes() {
    let faults = json!([
        {"at": "5s", "for": "10s", "kind": "pause", "nodes": ["k1", "k2"]},
        {"at": "10s", "kind": "disk_lost", "node": "leader"},
    ]);
    let scenario = run(json!({"algorithm": "rabbitmq", "params": {"kind": "classic"}}), faults);
    assert_says(&why(&scenario, "durable"), &["are paused", "the combination of the events"]);
}

#[test]
fn a_fault_is_not_blamed_for_what_happens_anyway() {
    let explanation = why(&run(json!({"algorithm": "anti_entropy_lww"}), crashes(&["n3"])), "linearizable");
    assert_says(&explanation, &["No fault is needed"]);
    assert!(explanation.steps.last().is_some_and(|harm| harm.at_ns >= 3_000_000_000), "{explanation}");
}

#[test]
fn a_failed_request_is_followed_to_what_stopped_it() {
    let scenario = run(json!({"algorithm": "consistent_hashing"}), crashes(&["n2"]));
    let explanation = explain(&scenario, &Question::Request(5)).expect("a failure");
    assert_says(&explanation, &["n2 crashes", "sends the request to n2, which has crashed", "The cause is"]);
    let error = explain(&scenario, &Question::Request(0)).expect_err("numbers start at 1");
    assert!(error.to_string().contains("numbered from 1 to"), "{error}");
}

#[test]
fn a_silent_handler_differs_from_a_message_that_never_arrived() {
    let silent = json!({"algorithm": "code_echo", "nodes": 1, "code": "node.on('echo', () => {});"});
    let explanation = explain(&run(silent, json!([])), &Question::Worst).expect("a violation");
    assert_says(&explanation, &["did arrive at n0, but its handler has not sent a reply"]);

    let code = "const seen = [];
        node.on('topology', (m) => node.reply(m, {}));
        node.on('read', (m) => node.reply(m, { messages: seen }));
        node.on('tell', (m) => { seen.push(m.body.message); });
        node.on('broadcast', (m) => {
          seen.push(m.body.message);
          node.send(node.id === 'n0' ? 'n1' : 'n0', { type: 'tell', message: m.body.message });
          node.reply(m, {});
        });";
    let cut = json!([{"at": "1s", "for": "3s", "kind": "partition", "groups": [["n0"], ["n1"]]}]);
    let scenario = run(json!({"algorithm": "code_broadcast", "nodes": 2, "code": code}), cut);
    let explanation = explain(&scenario, &Question::Worst).expect("a violation");
    assert_says(&explanation, &["the message “tell”", "the network between them is cut"]);
}

#[test]
fn a_double_charge_is_explained_by_its_retry() {
    let story = read(gallery::document("orders-double-charge").expect("a story"), catalog()).expect("valid");
    assert_says(
        &why(&story, "charged_once"),
        &["times out", "a retry", "the original call", "Idempotency key"],
    );
}

#[test]
fn the_gallery_is_explained_in_order_and_in_whole_sentences() {
    for entry in sample(sample(gallery())) {
        let scenario = read(entry.json, catalog()).expect("valid");
        let Ok(mut explainer) = Explainer::new(&scenario, &Question::Worst, u64::MAX) else { continue };
        while explainer.explanation().steps.is_empty() && !explainer.step() {}
        let (explanation, end) =
            (explainer.explanation(), Experiment::open(&scenario).expect("valid").duration());
        let text = explanation.to_string();
        assert!(
            explanation.steps.iter().map(|step| step.at_ns).chain([end]).is_sorted(),
            "{}: {text}",
            entry.id
        );
        assert!(
            (!explanation.steps.is_empty()
                || (explanation.faults.is_empty() && !explanation.rule.is_empty()))
                && !text.split('$').skip(1).any(|rest| rest.starts_with(char::is_alphabetic))
                && !text.contains("explain-"),
            "{}: {text}",
            entry.id
        );
    }
}

#[test]
fn a_change_that_saves_only_the_reads_is_no_fix_for_an_outage() {
    let explanation = why(&netsplit_testkit::stories::story("etcd-no-quorum"), "live");
    assert_says(&explanation, &["“Read consistency”", "Bringing back one of n1, n2 and n3 would help."]);
    assert!(explanation.what_if.is_empty(), "{explanation}");
}
