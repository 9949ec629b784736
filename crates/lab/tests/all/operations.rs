//! Follows each kind of object from a client's request to the verdict, using the toy systems with and without
//! their bugs.

use netsplit_lab::check::promises;
use netsplit_lab::present::export::history::history_line;
use netsplit_lab::scenario::{Duration, Mode, Operation, Scenario};
use netsplit_lab::{Experiment, Grade};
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
    let mut x = Experiment::open_with_algorithm(algorithm, scenario);
    while !x.advance(x.duration(), u64::MAX).done {}
    // A little at a time, as a page does.
    while !x.run_checker(20_000) {}
    x
}

#[test]
fn what_is_right_is_kept_and_what_slips_is_found_by_the_history_alone() {
    for algorithm in toy_system::ALL {
        let promise = algorithm.operations[0].promise;
        let fine = run(algorithm, scenario(algorithm, false));
        let found = fine.checks().consistency().expect("something is promised");
        println!("{}: {} {}", algorithm.id, found.title, found.sentence);
        assert_eq!((found.grade, found.violations), (Grade::Kept, 0), "{}: {found:?}", algorithm.id);
        assert!(found.operations > 500, "{}: {found:?}", algorithm.id);

        let buggy = run(algorithm, scenario(algorithm, true));
        let found = buggy.checks().consistency().expect("something is promised");
        assert_eq!(found.grade, Grade::Broken, "{}: {found:?}", algorithm.id);
        let why = buggy.checks().finding(0).expect("it is explained");
        println!("  {}. {} {}", why.title, why.sentence, why.because);
        why.shown.iter().for_each(|op| println!("    {}", op.sentence));
        why.links.iter().for_each(|link| println!("    {}", link.sentence));
        // Each comes before the next one, and the last one before the first.
        assert!(
            why.links.iter().zip(why.links.iter().cycle().skip(1)).all(|(one, next)| one.to == next.from)
        );
        assert_eq!(why.shown.iter().filter(|op| op.odd).count(), 1, "{why:?}");
        let said = [&why.title, &why.sentence, &why.because, &why.proof];
        assert!(said.iter().all(|said| said.contains(' ') && !said.contains("  ")), "{why:?}");
        assert!(buggy.checks().witness_context(0).is_some_and(|around| around.bars.len() == why.shown.len()));
        let row = promises::check_declared(&buggy, promises::DEFAULT_STEP_BUDGET)
            .into_iter()
            .find(|row| row.id == promise);
        assert!(row.is_some_and(|row| row.grade == Grade::Broken && !row.operations.is_empty()));
    }
}

#[test]
fn looking_back_changes_no_verdict() {
    let mut x = run(&toy_system::LOCK, scenario(&toy_system::LOCK, true));
    let (found, count) = (x.checks().consistency(), x.checks().violations().len());
    x.seek(1_000_000_000);
    assert!(x.checks().consistency().is_some_and(|early| early.violations < count), "most slips come later");
    x.seek(x.duration());
    while !x.run_checker(1000) {}
    assert_eq!((x.checks().consistency(), x.checks().violations().len()), (found, count));
    assert_eq!(x.fork().checks().consistency(), x.checks().consistency());
}

fn by_hand(at: u64, f: &str, key: &str, value: Value) -> Operation {
    Operation {
        at: Duration::from_secs(at),
        client: "c1".to_owned(),
        f: f.to_owned(),
        key: (!key.is_empty()).then(|| key.to_owned()),
        value: (!value.is_null()).then_some(value),
        node: None,
    }
}

/// What a person asks for, one thing a second, and what the log says that came of it.
fn asked(algorithm: &'static Algorithm, operations: Vec<Operation>) -> (Experiment, Vec<String>) {
    let mut scenario = scenario(algorithm, false);
    scenario.workload.start = Duration::from_secs(29);
    scenario.operations = operations;
    let x = run(algorithm, scenario);
    let answers = x.event_log().page(Some("answer"), 100, 0).rows.into_iter();
    let answers = answers.map(|row| row.sentence.split(": asked").next().unwrap_or_default().to_owned());
    (x, answers.collect())
}

#[test]
fn a_person_asks_for_the_same_things() {
    let queue = vec![
        by_hand(1, "enqueue", "q", json!("milk")),
        by_hand(2, "enqueue", "q", json!(7)),
        by_hand(3, "dequeue", "q", Value::Null),
        by_hand(4, "dequeue", "q", Value::Null),
        by_hand(5, "dequeue", "q", Value::Null),
    ];
    let (_, answers) = asked(&toy_system::QUEUE, queue);
    let expected = [
        "c1 put milk into q",
        "c1 put 7 into q",
        "c1 took milk out of q",
        "c1 took 7 out of q",
        "c1 found q empty",
    ];
    assert_eq!(answers, expected);

    let bank = vec![
        by_hand(1, "transfer", "k0", json!(["k1", 30])),
        by_hand(2, "transfer", "k0", json!(["k1", 80])),
        by_hand(3, "balances", "", Value::Null),
    ];
    let (x, answers) = asked(&toy_system::ACCOUNTS, bank);
    let expected = [
        "c1 moved 30 from k0 to k1",
        "c1 could not move 80 from k0: there was not so much",
        "c1 read k0 = 70, k1 = 130, k2 = 100, k3 = 100",
    ];
    assert_eq!(answers, expected);
    let lines: Vec<Value> = x.instance().history().records()[..6]
        .iter()
        .map(|record| serde_json::from_str(&history_line(&x, record)).expect("JSON"))
        .collect();
    assert_eq!(lines[1]["value"], json!({ "from": 0, "to": 1, "amount": 30 }));
    assert_eq!((&lines[3]["type"], &lines[5]["value"]["1"]), (&json!("fail"), &json!(130)));

    let steps = json!([["append", "x", 1], ["r", "x"], ["append", "y", 2]]);
    let (x, answers) = asked(&toy_system::LISTS, vec![by_hand(1, "txn", "", steps)]);
    assert_eq!(answers, ["c1 did x + 1, x [1], y + 2"]);
    let line: Value =
        serde_json::from_str(&history_line(&x, &x.instance().history().records()[1])).expect("JSON");
    assert_eq!((&line["f"], &line["value"][1][2]), (&json!("txn"), &json!([1])));
}
