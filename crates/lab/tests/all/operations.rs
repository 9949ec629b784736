//! Follows each kind of object from a client's request to the verdict, using the toy systems with and without
//! their bugs.

use netsplit_lab::check::promises;
use netsplit_lab::present::export::history::history_line;
use netsplit_lab::scenario::{Duration, Mode, Operation, Scenario};
use netsplit_lab::{Experiment, Grade, Options};
use netsplit_protocols::registry::Algorithm;
use netsplit_testkit::toy_system;
use serde_json::{Value, json};

fn scenario(algorithm: &Algorithm, buggy: bool) -> Scenario {
    let mut scenario = Scenario::new("replication", algorithm.id);
    scenario.duration = Duration::from_secs(30);
    scenario.workload.mode = Mode::Open;
    scenario.workload.rate = 50.0;
    scenario.workload.clients = 5;
    scenario.workload.keys = 4;
    scenario.system.params.insert("buggy".to_owned(), buggy.into());
    scenario
}

fn run(algorithm: &'static Algorithm, scenario: Scenario) -> Experiment {
    let mut experiment = Experiment::open_unchecked(scenario, algorithm, Options::FULL);
    while !experiment.advance(experiment.duration(), u64::MAX).done {}
    // Check in small slices, as the page does.
    while !experiment.run_checker(20_000) {}
    experiment
}

#[test]
fn the_history_alone_separates_correct_systems_from_buggy_ones() {
    for algorithm in toy_system::ALL {
        let promise = algorithm.operations[0].promise;
        let correct = run(algorithm, scenario(algorithm, false));
        let consistency = correct.checks().consistency().expect("a consistency verdict");
        println!("{}: {} {}", algorithm.id, consistency.title, consistency.sentence);
        assert_eq!(
            (consistency.grade, consistency.violations),
            (Grade::Kept, 0),
            "{}: {consistency:?}",
            algorithm.id
        );
        assert!(consistency.operations > 500, "{}: {consistency:?}", algorithm.id);

        let buggy = run(algorithm, scenario(algorithm, true));
        let consistency = buggy.checks().consistency().expect("a consistency verdict");
        assert_eq!(consistency.grade, Grade::Broken, "{}: {consistency:?}", algorithm.id);
        let finding = buggy.checks().finding(0).expect("it is explained");
        println!("  {}. {} {}", finding.title, finding.sentence, finding.reason);
        finding.operations.iter().for_each(|op| println!("    {}", op.sentence));
        finding.links.iter().for_each(|link| println!("    {}", link.sentence));
        // The links form a cycle.
        assert!(
            finding
                .links
                .iter()
                .zip(finding.links.iter().cycle().skip(1))
                .all(|(link, next)| link.to == next.from)
        );
        assert_eq!(finding.operations.iter().filter(|op| op.is_culprit).count(), 1, "{finding:?}");
        let texts = [&finding.title, &finding.sentence, &finding.reason, &finding.proof];
        assert!(texts.iter().all(|text| text.contains(' ') && !text.contains("  ")), "{finding:?}");
        assert!(
            buggy
                .checks()
                .witness_context(0)
                .is_some_and(|context| context.bars.len() == finding.operations.len())
        );
        let result = promises::check_declared(&buggy, promises::DEFAULT_STEP_BUDGET)
            .into_iter()
            .find(|result| result.id == promise);
        assert!(result.is_some_and(|result| result.grade == Grade::Broken && !result.operations.is_empty()));
    }
}

#[test]
fn rewinding_does_not_change_the_verdict() {
    let mut experiment = run(&toy_system::LOCK, scenario(&toy_system::LOCK, true));
    let (consistency, count) = (experiment.checks().consistency(), experiment.checks().violations().len());
    experiment.seek(1_000_000_000);
    assert!(
        experiment.checks().consistency().is_some_and(|early| early.violations < count),
        "most violations come later"
    );
    experiment.seek(experiment.duration());
    while !experiment.run_checker(1000) {}
    assert_eq!(
        (experiment.checks().consistency(), experiment.checks().violations().len()),
        (consistency, count)
    );
    assert_eq!(experiment.fork().checks().consistency(), experiment.checks().consistency());
}

fn scripted(at: u64, f: &str, key: &str, value: Value) -> Operation {
    Operation {
        at: Duration::from_secs(at),
        client: "c1".to_owned(),
        f: f.to_owned(),
        key: (!key.is_empty()).then(|| key.to_owned()),
        value: (!value.is_null()).then_some(value),
        node: None,
    }
}

/// Runs scripted operations, one per second, and returns the log's sentences for their results.
fn run_scripted(algorithm: &'static Algorithm, operations: Vec<Operation>) -> (Experiment, Vec<String>) {
    let mut scenario = scenario(algorithm, false);
    scenario.workload.start = Duration::from_secs(29);
    scenario.operations = operations;
    let experiment = run(algorithm, scenario);
    let answers = experiment.event_log().page(Some("answer"), 100, 0).rows.into_iter();
    let answers =
        answers.map(|result| result.sentence.split(" (request at").next().unwrap_or_default().to_owned());
    (experiment, answers.collect())
}

#[test]
fn scripted_operations_work_on_every_kind_of_object() {
    let queue = vec![
        scripted(1, "enqueue", "q", json!("milk")),
        scripted(2, "enqueue", "q", json!(7)),
        scripted(3, "dequeue", "q", Value::Null),
        scripted(4, "dequeue", "q", Value::Null),
        scripted(5, "dequeue", "q", Value::Null),
    ];
    let (_, answers) = run_scripted(&toy_system::QUEUE, queue);
    let expected = [
        "c1 enqueued milk in q",
        "c1 enqueued 7 in q",
        "c1 dequeued milk from q",
        "c1 dequeued 7 from q",
        "c1 found q empty",
    ];
    assert_eq!(answers, expected);

    let bank = vec![
        scripted(1, "transfer", "k0", json!(["k1", 30])),
        scripted(2, "transfer", "k0", json!(["k1", 80])),
        scripted(3, "balances", "", Value::Null),
    ];
    let (experiment, answers) = run_scripted(&toy_system::ACCOUNTS, bank);
    let expected = [
        "c1 transferred 30 from k0 to k1",
        "c1 could not transfer 80 from k0 (insufficient funds)",
        "c1 read the balances k0 = 70, k1 = 130, k2 = 100, k3 = 100",
    ];
    assert_eq!(answers, expected);
    let lines: Vec<Value> = experiment.instance().history().records()[..6]
        .iter()
        .map(|record| serde_json::from_str(&history_line(&experiment, record)).expect("JSON"))
        .collect();
    assert_eq!(lines[1]["value"], json!({ "from": 0, "to": 1, "amount": 30 }));
    assert_eq!((&lines[3]["type"], &lines[5]["value"]["1"]), (&json!("fail"), &json!(130)));

    let steps = json!([["append", "x", 1], ["r", "x"], ["append", "y", 2]]);
    let (experiment, answers) = run_scripted(&toy_system::LISTS, vec![scripted(1, "txn", "", steps)]);
    assert_eq!(answers, ["c1 ran the transaction x + 1, x [1], y + 2"]);
    let line: Value =
        serde_json::from_str(&history_line(&experiment, &experiment.instance().history().records()[1]))
            .expect("JSON");
    assert_eq!((&line["f"], &line["value"][1][2]), (&json!("txn"), &json!([1])));
}
