//! A minimal history for each anomaly.

use super::{Cases, KeyAssumption, Level, Object, Outcome, Report, Steps, Transactions, Witness, check};

const STEPS: u64 = 1_000_000;

/// Parses steps such as `x+1` (write or append 1) and `x:12` (a read that returned 1 and 2).
fn steps(text: &str) -> Steps {
    let mut steps = Steps::default();
    for step in text.split_whitespace() {
        let (key, rest) = step.split_at(1);
        let key = u32::from(key.as_bytes()[0]);
        let values = rest[1..].bytes().map(|digit| u32::from(digit - b'0'));
        match rest.as_bytes()[0] {
            b'+' => values.for_each(|value| steps.write(key, value)),
            _ => steps.read(key, values),
        }
    }
    steps
}

/// Builds a history of concurrent transactions, each in its own process. Those that start with `!` fail.
fn concurrent(object: Object, texts: &[&str]) -> Transactions {
    let mut history = Transactions::new(object);
    let begun: Vec<u32> = (0..)
        .zip(texts)
        .map(|(process, text)| {
            history
                .begin(Some(process), &steps(text.trim_start_matches('!')), process + 1)
                .expect("values are new")
        })
        .collect();
    for (transaction, text) in begun.iter().zip(texts) {
        let outcome = if text.starts_with('!') { Outcome::Failed } else { Outcome::Committed };
        let result = steps(text.trim_start_matches('!'));
        history.end(*transaction, outcome, Some(&result), 100).expect("values are new");
    }
    history
}

/// Builds a history of `(process, steps)` transactions that run one after another.
fn serial(texts: &[(u64, &str)]) -> Transactions {
    let mut history = Transactions::new(Object::List);
    for (process, text) in texts {
        let transaction = history.begin(Some(*process), &Steps::default(), 1).expect("nothing is written");
        history.end(transaction, Outcome::Committed, Some(&steps(text)), 2).expect("values are new");
    }
    history
}

fn names(report: &Report) -> Vec<String> {
    // `beside` marks an anomaly whose transactions are also in a cycle of data dependencies.
    let beside = |cases: &Cases| if cases.is_redundant { " beside" } else { "" };
    report.anomalies.iter().map(|(anomaly, cases)| anomaly.id() + beside(cases)).collect()
}

fn check_default(history: &Transactions) -> Report {
    check(history, KeyAssumption::Unknown, STEPS)
}

#[test]
fn each_anomaly_has_its_name() {
    for (texts, expected) in [
        (&["x+1 y+1", "x+2 y+2", "x:12 y:12"][..], &[][..]),
        (&["x+1 y+1", "x+2 y+2", "x:12 y:21"], &["G0"]),
        (&["!x+1", "x:1"], &["G1a"]),
        (&["!x+1", "x+2", "x:12"], &["G1a", "dirty-update"]),
        (&["x+1 x+2", "x:1"], &["G1b"]),
        (&["x+1 x+2", "x:1", "x:123", "x+3"], &["G1b"]),
        (&["x+1 y:1", "y+1 x:1"], &["G1c"]),
        (&["x+1 y:1", "x+2 y+1", "x:12"], &["G1c"]),
        (&["x+1 y+1", "x:1 y:"], &["G-single"]),
        (&["x: x+1", "x: x+2", "x:12"], &["lost-update", "G-single"]),
        (&["x+1", "y+1", "x:1 y:", "x: y:1"], &["G-nonadjacent"]),
        (&["x: y+1", "y: x+1"], &["G2-item"]),
        (&["x+1 x:"], &["internal"]),
        (&["x:1 x:12", "x+1", "x+2"], &["internal", "G-single"]),
        (&["x:1 x+1"], &["future-read"]),
        (&["x+1", "x:11"], &["duplicate-elements"]),
        (&["x+1", "x+2", "x:121"], &["duplicate-elements"]),
        (&["x+1", "x+2", "x:12", "x:21"], &["incompatible-order"]),
        (&["x:7"], &["garbage-read"]),
    ] {
        let report = check_default(&concurrent(Object::List, texts));
        assert_eq!(names(&report), expected, "{texts:?}");
    }
}

#[test]
fn registers_reveal_fewer_anomalies() {
    for (texts, expected) in [
        // The order of the two writes to x is unknown.
        (&["x+1 y+1", "x+2 y+2", "x:2 y:1"][..], &[][..]),
        (&["!x+1", "x:1"], &["G1a"]),
        (&["x+1 x+2", "x:1"], &["G1b"]),
        (&["x+1 y:1", "y+1 x:1"], &["G1c"]),
        (&["x+1 y+1", "x:1 y:"], &["G-single"]),
        (&["x: x+1", "x: x+2"], &["lost-update", "G2-item"]),
        (&["x+1 y+1", "x:1 x+2 y:1 y+2", "x:2 y:1"], &["G-single"]),
        (&["x: y+1", "y: x+1"], &["G2-item"]),
        (&["x+1 x:2", "x+2"], &["internal"]),
        // A transaction's final value is not an intermediate value.
        (&["x+1 x+2", "x:1"], &["G1b"]),
        (&["x+1 x+2 x+1", "x:1"], &[]),
        // A value with several writers, or none, implies no dependency.
        (&["x+1", "x+1", "x:1 y:7"], &[]),
    ] {
        let report = check_default(&concurrent(Object::Register, texts));
        assert_eq!(names(&report), expected, "{texts:?}");
    }
}

#[test]
fn the_initial_value_may_be_written_again() {
    for (texts, expected) in [
        (&["x:9 y:9", "x+1 y+1"][..], &[][..]),
        (&["x+1 y+1", "x:9 y:1"], &["G-single"]),
        (&["x:9 x+1", "x:9 x+2"], &["lost-update", "G2-item"]),
        // A read of 9 could have seen the initial state or the write.
        (&["x+1 y+1", "x:9 y:1", "x+9"], &[]),
        (&["x:9 x+1", "x:9 x+2", "x+9"], &[]),
        (&["x+9 x:9"], &[]),
    ] {
        let mut history = Transactions::new(Object::Register).with_initial_value(9);
        for text in texts {
            history
                .add_completed(None, Outcome::Committed, &steps(text), 1)
                .expect("registers take any value");
        }
        assert_eq!(names(&check_default(&history)), expected, "{texts:?}");
    }
}

#[test]
fn process_order_and_real_time_reveal_more_anomalies() {
    for (texts, expected, strongest) in [
        (&[(0, "x+1"), (0, "x:1")][..], &[][..], Level::StrictSerializable),
        (&[(0, "x+1"), (0, "x:")], &["G-single-process"], Level::Serializable),
        (&[(0, "x+1"), (1, "x:")], &["G-single-realtime"], Level::StrongSessionSerializable),
        (&[(0, "x+1"), (0, "x+2"), (1, "x:21")], &["G0-process"], Level::Serializable),
        (&[(0, "x+1"), (1, "x+2"), (2, "x:21")], &["G0-realtime"], Level::StrongSessionSerializable),
        (&[(0, "x:1"), (1, "x+1")], &["G1c-realtime"], Level::StrongSessionSerializable),
        (
            &[(0, "x+1"), (1, "y+1 x:"), (0, "y:")],
            &["G2-item-process", "G-single-realtime"],
            Level::StrongSessionSnapshotIsolation,
        ),
        // The same two transactions form both a write skew and a stale read.
        (
            &[(0, "x: y+1"), (1, "y: x+1")],
            &["G2-item", "G-single-realtime beside"],
            Level::StrongSessionSnapshotIsolation,
        ),
    ] {
        let report = check_default(&serial(texts));
        assert_eq!(names(&report), expected, "{texts:?}");
        assert!(
            report.ruled_out.strongest().contains(&strongest),
            "{texts:?}: {:?}",
            report.ruled_out.strongest()
        );
    }
}

#[test]
fn a_witness_is_the_shortest_cycle() {
    // One cycle has four transactions, and the other has three.
    let history = concurrent(Object::List, &["a+1 b:1", "b+1 c:1 d:1", "c+1 d:1", "d+1 a:1"]);
    let report = check_default(&history);
    let Some(Witness::Cycle(links)) =
        report.anomalies.values().next().and_then(|cases| cases.witnesses.first())
    else {
        panic!("{report:?}")
    };
    assert_eq!(links.len(), 3, "{links:?}");
    for (link, next) in links.iter().zip(links.iter().cycle().skip(1)) {
        assert_eq!(link.to, next.from);
    }
}

#[test]
fn key_assumptions_reveal_more_anomalies() {
    let mut history = Transactions::new(Object::Register);
    // x is written twice in sequence, and a later read returns the first value.
    for (process, text) in [(0, "x+1"), (1, "x+2"), (2, "x:1")] {
        let transaction = history.begin(Some(process), &Steps::default(), 1).expect("nothing is written");
        history.end(transaction, Outcome::Committed, Some(&steps(text)), 2).expect("values are new");
    }
    assert_eq!(names(&check_default(&history)), [""; 0]);
    assert_eq!(names(&check(&history, KeyAssumption::Linearizable, STEPS)), ["cyclic-versions"]);
    assert_eq!(names(&check(&history, KeyAssumption::Sequential, STEPS)), [""; 0]);
}

#[test]
fn appending_an_element_twice_is_an_error() {
    let mut history = Transactions::new(Object::List);
    let first = history.begin(None, &steps("x+1"), 4).expect("it is new");
    history.end(first, Outcome::Committed, Some(&steps("x+1")), 5).expect("it is the same");
    let error = history.begin(None, &steps("x+1"), 6).expect_err("it is not new");
    assert_eq!((error.key, error.value, error.line), (u32::from(b'x'), 1, 4));
    assert!(history.begin(None, &steps("y+2 y+2"), 7).is_err());
}
