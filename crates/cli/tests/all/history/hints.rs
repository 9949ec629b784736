//! Tests of the hints for registers, and of `--initial`.

use serde_json::{Value, json};

use super::{LINEARIZABLE, VIOLATED, assert_verdict, check, json_lines};

/// Checks a history with the register model and returns the JSON report.
fn report(history: &str) -> Value {
    let output = check(history.as_bytes(), &["--model", "register", "--json"]);
    serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{history}\n{}", String::from_utf8_lossy(&output.stderr)))
}

/// Returns the id and line of each hint, and asserts that the text report has the same hints.
fn hints(history: &str) -> Vec<(String, Option<u64>)> {
    let report = report(history);
    let text_report = check(history.as_bytes(), &["--model", "register"]).stdout;
    let text_report = String::from_utf8_lossy(&text_report).into_owned();
    let all = report["hints"].as_array().expect("a list").iter();
    all.map(|hint| {
        assert!(text_report.contains(hint["sentence"].as_str().expect("a string")), "{text_report}");
        (hint["id"].as_str().expect("a string").to_owned(), hint["line"].as_u64())
    })
    .collect()
}

fn single_hint(id: &str, line: u64) -> Vec<(String, Option<u64>)> {
    vec![(id.to_owned(), Some(line))]
}

fn write(process: u64, value: Value) -> [(u64, &'static str, &'static str, Value); 2] {
    [(process, "invoke", "write", value.clone()), (process, "ok", "write", value)]
}

fn read(process: u64, value: Value) -> [(u64, &'static str, &'static str, Value); 2] {
    [(process, "invoke", "read", Value::Null), (process, "ok", "read", value)]
}

#[test]
fn registers_can_have_any_initial_value() {
    let zero = json_lines(&read(0, json!(0)));
    assert_verdict(&zero, &[], VIOLATED);
    assert_eq!(hints(&zero), single_hint("initial", 2));
    assert_verdict(&zero, &["--initial", "0"], LINEARIZABLE);
    for (value, argument) in [
        (json!(-1), "-1"),
        (json!("a b"), "\"a b\""),
        (json!([1, null, 2]), "[1 nil 2]"),
        (json!(":a"), ":a"),
    ] {
        let history = json_lines(&[read(0, value.clone()), write(0, json!(4)), read(1, json!(4))].concat());
        assert_verdict(&history, &["--initial", argument], LINEARIZABLE);
        // The initial value lasts only until the first write, and null is then an ordinary value.
        assert_verdict(
            &json_lines(&[write(0, json!(4)), read(1, value.clone())].concat()),
            &["--initial", argument],
            VIOLATED,
        );
        assert_verdict(&json_lines(&read(1, Value::Null)), &["--initial", argument], VIOLATED);
        assert_verdict(
            &json_lines(&[write(0, Value::Null), read(1, Value::Null)].concat()),
            &["--initial", argument],
            LINEARIZABLE,
        );
    }
    // The initial value applies to compare-and-set too, and to every key.
    let cas = [(0, "invoke", "cas", json!(["x", [0, 5]])), (0, "ok", "cas", json!(["x", [0, 5]]))];
    let keyed = |key: &str, value: u64| {
        [(1, "invoke", "read", json!([key, null])), (1, "ok", "read", json!([key, value]))]
    };
    assert_verdict(
        &json_lines(&[cas.clone(), keyed("x", 5), keyed("y", 0)].concat()),
        &["--initial", "0"],
        LINEARIZABLE,
    );
    assert_verdict(&json_lines(&cas), &["--initial", "0"], LINEARIZABLE);
    assert_eq!(hints(&json_lines(&cas)), single_hint("initial", 2));
    // After a write, a wrong initial value cannot be the cause.
    assert_eq!(hints(&json_lines(&[write(0, json!(4)), read(1, json!(0))].concat())), []);
    for arguments in [["--model", "kv", "--initial", "0"], ["--model", "register", "--initial", "[1"]] {
        assert_eq!(check(zero.as_bytes(), &arguments).status.code(), Some(2));
    }
}

/// The search must not run out of steps, however many operations have an unknown outcome.
#[test]
fn reading_an_unwritable_value_is_a_violation() {
    let unknown = |pairs: &[(u64, u64)]| -> Vec<(u64, &str, &str, Value)> {
        let each = |(index, (old, new)): (usize, &(u64, u64))| {
            ["invoke", "info"].map(|kind| (10 + index as u64, kind, "cas", json!([old, new])))
        };
        pairs.iter().enumerate().flat_map(each).collect()
    };
    let all: Vec<(u64, u64)> = (0..7).flat_map(|old| (0..7).map(move |new| (old, new))).collect();
    let unknown_operations = unknown(&all);
    // Nothing writes 99. Only a compare-and-set writes 98, and the value it expects never exists.
    let impossible =
        unknown(&[(97, 98)]).into_iter().map(|(process, kind, f, value)| (process + 90, kind, f, value));
    let impossible: Vec<_> = impossible.collect();
    for (value, witness_length) in [(98, 2), (99, 1)] {
        let history = json_lines(
            &[&write(0, json!(0))[..], &unknown_operations, &impossible, &read(0, json!(value))].concat(),
        );
        let report = report(&history);
        assert_eq!(report["verdict"], "violated");
        let witness = &report["violations"][0]["witness"];
        assert_eq!(witness["operations"].as_array().map(Vec::len), Some(witness_length), "{witness}");
        assert_eq!(witness["possible"], json!([0, 1, 2, 3, 4, 5, 6]));
    }
    let result = json_lines(&[&write(0, json!(0))[..], &unknown_operations, &read(0, json!(5))].concat());
    assert_verdict(&result, &[], LINEARIZABLE);
}

#[test]
fn possible_values_reflect_the_whole_history() {
    let cas = |kind| (2, kind, "cas", json!([3, 8]));
    let history =
        json_lines(&[&write(1, json!(3))[..], &[cas("invoke"), cas("fail")], &read(1, json!(8))].concat());
    let result = report(&history);
    assert_eq!(result["violations"][0]["witness"]["possible"], json!([3]));
    assert_eq!(hints(&history), single_hint("failed_was_seen", 4));
    // The hint also covers a failed append.
    let [a, b] = ["a", "b"].map(|text| json!(text));
    let texts = [
        (0, "invoke", "put", a.clone()),
        (0, "ok", "put", a),
        (0, "invoke", "append", b.clone()),
        (0, "fail", "append", b),
        (1, "invoke", "get", Value::Null),
        (1, "ok", "get", json!("ab")),
    ];
    let output = check(json_lines(&texts).as_bytes(), &["--model", "kv", "--json"]);
    let result: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(
        (&result["hints"][0]["id"], &result["hints"][0]["line"]),
        (&json!("failed_was_seen"), &json!(4))
    );
    // 2 was overwritten, 3 is current, and the pending write of 6 may have taken effect.
    let open = [(3, "invoke", "write", json!(6))];
    let history =
        json_lines(&[&write(1, json!(2))[..], &write(1, json!(3)), &open, &read(1, json!(9))].concat());
    assert_eq!(report(&history)["violations"][0]["witness"]["possible"], json!([3, 6]));
}

#[test]
fn hints_at_a_type_mismatch() {
    for (written, seen) in [
        (json!(5), json!("5")),
        (json!("5"), json!(5)),
        (json!(true), json!("true")),
        (json!(":a"), json!("a")),
        (json!([1, 2, 3]), json!("[1, 2, 3]")),
    ] {
        let history = json_lines(&[write(0, written), read(1, seen)].concat());
        assert_eq!(hints(&history), single_hint("other_kind", 4), "{history}");
    }
    assert_eq!(hints(&json_lines(&[write(0, json!(5)), read(1, json!("6"))].concat())), []);
}

#[test]
fn hints_at_timestamps_that_go_backward() {
    let timed = |times: [u64; 6]| {
        let list = [write(0, json!(1)), write(0, json!(2)), read(1, json!(2))].concat();
        let history = json_lines(&list);
        let line = |(line, time): (&str, u64)| line.replacen('{', &format!("{{\"time\":{time},"), 1) + "\n";
        history.lines().zip(times).map(line).collect::<String>()
    };
    assert_eq!(hints(&timed([10, 20, 50, 60, 30, 40])), single_hint("time_goes_back", 5));
    assert_eq!(hints(&timed([10, 20, 20, 60, 61, 70])), []);
}

#[test]
fn hints_at_null_reads_and_histories_without_reads() {
    // Knossos treats a read of null as having an unknown result.
    let null = json_lines(&[write(0, json!(1)), read(1, Value::Null)].concat());
    assert_eq!(hints(&null), single_hint("null_was_read", 4));
    let nothing = hints(&json_lines(&write(0, json!(1))));
    assert_eq!(nothing, [("nothing_seen".to_owned(), None)]);
}

#[test]
fn one_wrong_read_among_repeated_values_has_a_short_witness_and_no_false_hint() {
    let history = include_str!("long-witness.jsonl");
    let result = report(history);
    let operations = result["violations"][0]["witness"]["operations"].as_array().expect("a witness");
    let lines: Vec<&Value> = operations.iter().map(|operation| &operation["invoked"]).collect();
    assert!(lines.len() <= 6 && lines.contains(&&json!(465)) && lines.contains(&&json!(467)), "{lines:?}");
    assert_eq!(hints(history), []);
}

#[test]
fn a_failed_cas_is_blamed_only_if_it_cannot_have_found_another_value() {
    let history = |old: u64| {
        let cas = |kind| (2, kind, "cas", json!([old, 8]));
        let before =
            [&write(1, json!(8))[..], &write(1, json!(3)), &[(4, "invoke", "write", json!(5))]].concat();
        let settled = if old == 3 { &before[..4] } else { &before[..] };
        json_lines(&[settled, &[cas("invoke"), cas("fail")], &read(1, json!(8))].concat())
    };
    assert_eq!(hints(&history(3)), single_hint("failed_was_seen", 6));
    assert_eq!(hints(&history(5)), []);
}

#[test]
fn a_history_whose_values_are_in_another_field_is_refused() {
    let history = json_lines(&[write(0, json!(1)), read(1, json!(2))].concat()).replace("value", "val");
    let output = check(history.as_bytes(), &["--model", "register"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("no write or read has a value"));
}
