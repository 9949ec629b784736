//! Tests of the `queue`, `log`, `set`, `counter` and `mutex` models.

use serde_json::{Value, json};

use super::{check, json_lines};

type Record = (u64, &'static str, &'static str, Value);

fn report(model: &str, history: &[Record], arguments: &[&str]) -> Value {
    let history = json_lines(history);
    let output = check(history.as_bytes(), &[&["--model", model, "--json"], arguments].concat());
    let report: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{history}\n{}", String::from_utf8_lossy(&output.stderr)));
    let status = match report["verdict"].as_str() {
        Some("linearizable") => Some(0),
        Some("violated") => Some(1),
        _ => Some(3),
    };
    assert_eq!(output.status.code(), status);
    assert_eq!(report["model"], model);
    report
}

fn assert_linearizable(model: &str, history: &[Record]) {
    assert_eq!(report(model, history, &[])["verdict"], "linearizable", "{}", json_lines(history));
}

/// Asserts a violation. Returns the function and value of each operation in the witness, and the hint ids.
fn witness_and_hints(model: &str, history: &[Record]) -> (Vec<(String, Value)>, Vec<String>) {
    let report = report(model, history, &[]);
    assert_eq!(report["verdict"], "violated", "{}", json_lines(history));
    let operations = report["violations"][0]["witness"]["operations"].as_array().expect("a witness");
    let convert = |operation: &Value| {
        (operation["f"].as_str().expect("a string").to_owned(), operation["value"].clone())
    };
    let hints = report["hints"].as_array().expect("a list").iter();
    (
        operations.iter().map(convert).collect(),
        hints.map(|hint| hint["id"].as_str().expect("a string").to_owned()).collect(),
    )
}

/// Returns the invocation and completion of a successful operation.
fn operation(process: u64, f: &'static str, argument: Value, result: Value) -> [Record; 2] {
    [(process, "invoke", f, argument), (process, "ok", f, result)]
}

fn write(f: &'static str, value: Value) -> [Record; 2] {
    operation(0, f, value.clone(), value)
}

fn read(f: &'static str, value: Value) -> [Record; 2] {
    operation(1, f, Value::Null, value)
}

fn to_owned_pairs(all: &[(&str, Value)]) -> Vec<(String, Value)> {
    all.iter().map(|(f, value)| ((*f).to_owned(), value.clone())).collect()
}

#[test]
fn checks_queues() {
    let two_writes = [write("enqueue", json!(1)), write("enqueue", json!(2))].concat();
    let with = |more: &[[Record; 2]]| [&two_writes[..], &more.concat()].concat();
    assert_linearizable(
        "queue",
        &with(&[read("dequeue", json!(1)), read("drain", json!([2])), read("dequeue", Value::Null)]),
    );
    let swapped = with(&[read("drain", json!([2, 1]))]);
    let (operations, hints) = witness_and_hints("queue", &swapped);
    assert_eq!(
        operations,
        to_owned_pairs(&[("enqueue", json!(1)), ("enqueue", json!(2)), ("drain", json!([2, 1]))])
    );
    assert_eq!(hints, ["order"]);
    assert_eq!(report("queue", &swapped, &["--unordered"])["verdict"], "linearizable");
    // An element is lost, dequeued twice, or dequeued without having been enqueued.
    let lost = witness_and_hints("queue", &with(&[read("dequeue", json!(1)), read("drain", json!([]))]));
    assert_eq!(
        lost,
        (to_owned_pairs(&[("enqueue", json!(2)), ("drain", json!([]))]), vec!["lost".to_owned()])
    );
    let twice = witness_and_hints("queue", &with(&[read("dequeue", json!(1)), read("dequeue", json!(1))]));
    assert_eq!(
        twice.0,
        to_owned_pairs(&[("enqueue", json!(1)), ("dequeue", json!(1)), ("dequeue", json!(1))])
    );
    let never_enqueued = witness_and_hints("queue", &with(&[read("dequeue", json!("1"))]));
    assert_eq!(never_enqueued, (to_owned_pairs(&[("dequeue", json!("1"))]), vec!["other_kind".to_owned()]));
    // A dequeue with an unknown outcome may have taken the element.
    let open = [(3, "invoke", "dequeue", Value::Null), (3, "info", "dequeue", Value::Null)];
    assert_linearizable("queue", &[&two_writes[..], &open, &read("drain", json!([2]))].concat());
    // Older Jepsen tests record a drain like this.
    let old = [
        (1, "invoke", "drain", Value::Null),
        (1, "ok", "dequeue", json!(1)),
        (1, "invoke", "drain", Value::Null),
        (1, "ok", "drain", json!(":exhausted")),
    ];
    assert_eq!(witness_and_hints("queue", &[&two_writes[..], &old].concat()).1, ["lost"]);
}

#[test]
fn checks_logs() {
    let two_writes = [write("append", json!("a")), write("append", json!("b"))].concat();
    assert_linearizable("log", &[&two_writes[..], &read("poll", json!(["a", "b"]))].concat());
    let (operations, hints) =
        witness_and_hints("log", &[&two_writes[..], &read("poll", json!(["b"]))].concat());
    assert_eq!(operations, to_owned_pairs(&[("append", json!("a")), ("poll", json!(["b"]))]));
    assert_eq!(hints, ["lost"]);
    let swapped = witness_and_hints("log", &[&two_writes[..], &read("poll", json!(["b", "a"]))].concat());
    assert_eq!(swapped.0.len(), 3);
}

#[test]
fn checks_sets() {
    // Elements can be any value, including pairs.
    let all = [json!({"a": 1}), json!([1, 2]), json!("x"), Value::Null];
    let adds: Vec<Record> = all.iter().flat_map(|element| write("add", element.clone())).collect();
    assert_linearizable("set", &[&adds[..], &read("read", json!(all))].concat());
    assert_linearizable("set", &[&adds[2..4], &read("read", json!([[1, 2]]))].concat());
    let (operations, hints) =
        witness_and_hints("set", &[&adds[..], &read("read", json!([[1, 2], "x", null]))].concat());
    assert_eq!((operations[0].clone(), operations.len()), (("add".to_owned(), json!({"a": 1})), 2));
    assert_eq!(hints, ["lost"]);
    // An element appears, vanishes and reappears.
    let add = write("add", json!(5));
    let reads = [read("read", json!([5])), read("read", json!([])), read("read", json!([5]))].concat();
    let open = [(2, "invoke", "add", json!(5)), (2, "info", "add", json!(5))];
    assert_eq!(
        witness_and_hints("set", &[&open[..], &reads].concat()),
        (to_owned_pairs(&[("read", json!([5])), ("read", json!([]))]), vec!["vanished".to_owned()])
    );
    // A read returns an element whose add failed, or returns an element twice.
    let failed = [(0, "invoke", "add", json!(5)), (0, "fail", "add", json!(5))];
    assert_eq!(
        witness_and_hints("set", &[&failed[..], &read("read", json!([5]))].concat()).1,
        ["failed_was_seen"]
    );
    assert_eq!(witness_and_hints("set", &[&add[..], &read("read", json!([5, 5]))].concat()).0.len(), 1);
}

#[test]
fn checks_counters() {
    let add = |more: i64| write("add", json!(more));
    assert_linearizable("counter", &[add(1), add(-3), read("read", json!(-2))].concat());
    let history = [add(1), read("read", json!(1)), add(1), add(1), read("read", json!(2))].concat();
    let report = report("counter", &history, &[]);
    let operations = &report["violations"][0]["witness"]["operations"];
    // The witness starts with a read that stands in for all earlier operations.
    assert_eq!((&operations[0]["start"], &operations[0]["value"]), (&json!(true), &json!(1)));
    assert_eq!(operations.as_array().map(Vec::len), Some(4), "{operations}");
    assert_eq!(witness_and_hints("counter", &[add(1), read("read", json!(2))].concat()).0.len(), 2);
}

#[test]
fn checks_locks() {
    let lock_operation = |process, f| operation(process, f, Value::Null, Value::Null);
    assert_linearizable(
        "mutex",
        &[lock_operation(0, "acquire"), lock_operation(0, "release"), lock_operation(1, "acquire")].concat(),
    );
    let both =
        [lock_operation(0, "acquire"), lock_operation(1, "acquire"), lock_operation(0, "release")].concat();
    assert_eq!(
        witness_and_hints("mutex", &both).0,
        to_owned_pairs(&[("acquire", Value::Null), ("acquire", Value::Null)])
    );
    assert_eq!(
        witness_and_hints("mutex", &[lock_operation(0, "acquire"), lock_operation(1, "release")].concat())
            .0
            .len(),
        1
    );
    // A release with an unknown outcome may take effect at any later time.
    let open = [(0, "invoke", "release", Value::Null), (0, "info", "release", Value::Null)];
    assert_linearizable(
        "mutex",
        &[&lock_operation(0, "acquire")[..], &open, &lock_operation(1, "acquire")].concat(),
    );
}

#[test]
fn supports_several_keys_and_edn() {
    let keyed = [
        operation(0, "enqueue", json!(["x", 1]), json!(["x", 1])),
        operation(0, "dequeue", json!(["y", null]), json!(["y", null])),
        operation(0, "drain", json!(["x", null]), json!(["x", [1]])),
    ];
    let report = report("queue", &keyed.concat(), &[]);
    assert_eq!((&report["verdict"], &report["keys"]), (&json!("linearizable"), &json!(2)));
    let edn = "{:process 0, :type :invoke, :f :add, :value 3}{:process 0, :type :ok, :f :add, :value 3}\n{:process :nemesis, :type :info, :f :start}{:process 1, :type :invoke, :f :read, :value nil}{:process 1, :type :ok, :f :read, :value #{3 4}}";
    let output = check(edn.as_bytes(), &["--model", "set"]);
    let text_report = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.code() == Some(1) && text_report.contains("read -> [3 4]"), "{text_report}");
}

/// Returns the verdict on a history in any format.
fn verdict(model: &str, history: &str) -> Value {
    let output = check(history.as_bytes(), &["--model", model, "--json"]);
    let report: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{history}\n{}", String::from_utf8_lossy(&output.stderr)));
    report["verdict"].clone()
}

#[test]
fn pairs_are_elements_or_keys_and_values() {
    // A pair that contains an EDN-only value keeps its identity.
    let edn =
        "{:process 0, :type :invoke, :f :add, :value [1/2 3]}{:process 0, :type :ok, :f :add, :value [1/2 3]}
{:process 1, :type :invoke, :f :read, :value nil}{:process 1, :type :ok, :f :read, :value #{[1/2 3]}}";
    assert_eq!(verdict("set", edn), "linearizable");
    // A `key` field always names an object, even if other records have no key.
    let records = |process: u32, f: &str, key: Option<&str>, value: Value| {
        let line = |kind: &str, value: &Value| {
            json!({"process": process, "type": kind, "f": f, "key": key, "value": value}).to_string() + "\n"
        };
        line("invoke", if f == "read" { &Value::Null } else { &value }) + &line("ok", &value)
    };
    let null = Value::Null;
    let locks = records(0, "acquire", Some("a"), null.clone()) + &records(1, "acquire", None, null.clone());
    assert_eq!(verdict("mutex", &locks), "linearizable");
    let sets = [
        records(0, "add", Some("a"), json!(1)),
        records(0, "add", None, json!([1, 2])),
        records(1, "read", None, json!([[1, 2]])),
        records(1, "read", Some("a"), json!([1])),
    ];
    assert_eq!(verdict("set", &sets.concat()), "linearizable");
    // If the invocation has a `key` field, a two-element result is not split into key and value.
    let set = records(0, "add", Some("a"), json!("a")) + &records(0, "add", Some("a"), json!(2));
    let read = records(0, "read", Some("a"), json!(["a", 2]));
    let (invocation, result) = read.split_once('\n').expect("two lines");
    let history = set + invocation + "\n" + &result.replace("\"key\":\"a\",", "");
    assert_eq!(verdict("set", &history), "linearizable");
}

#[test]
fn a_queue_may_hold_null() {
    let null = || write("enqueue", Value::Null);
    let (dequeued, drained) = (read("dequeue", Value::Null), read("drain", json!([])));
    assert_linearizable("queue", &[&null()[..], &dequeued, &drained].concat());
    assert_linearizable("queue", &[&null()[..], &read("drain", json!([null])), &dequeued].concat());
    assert_eq!(witness_and_hints("queue", &[&null()[..], &drained].concat()).1, ["lost"]);
    // If null is never enqueued, a null result means that the queue was empty.
    assert_eq!(witness_and_hints("queue", &[&write("enqueue", json!(1))[..], &dequeued].concat()).0.len(), 2);
}

#[test]
fn a_witness_is_minimal() {
    let history = [
        &write("add", json!(1))[..],
        &[(1, "invoke", "read", Value::Null)],
        &write("add", json!(2)),
        &[(1, "ok", "read", json!([2]))],
    ];
    assert_eq!(
        witness_and_hints("set", &history.concat()).0,
        to_owned_pairs(&[("add", json!(1)), ("read", json!([2]))])
    );
}

#[test]
fn nemesis_records_are_skipped() {
    let nemesis = "{:process :nemesis, :type :info, :f nil, :value nil}\n";
    let lock = "{:process 0, :type :invoke, :f :acquire}\n{:process 0, :type :ok, :f :acquire}\n";
    assert_eq!(verdict("mutex", &(nemesis.to_owned() + lock)), "linearizable");
}

#[test]
fn rejects_invalid_records_and_flags() {
    for (model, history, arguments, expected_message) in [
        ("queue", write("append", json!(1)), &[][..], "the queue model supports enqueue, dequeue"),
        ("queue", operation(0, "enqueue", json!(1), json!(2)), &[], "invoked with 1 but completed with 2"),
        ("set", read("read", json!(5)), &[], "expected a list"),
        ("counter", read("read", json!("5")), &[], "a 64-bit integer"),
        ("set", write("add", json!(1)), &["--unordered"], "--model queue"),
        ("set", write("add", json!(1)), &["--initial", "1"], "--model register"),
    ] {
        let output = check(json_lines(&history).as_bytes(), &[&["--model", model], arguments].concat());
        let message = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(output.status.code() == Some(2) && message.contains(expected_message), "{model}: {message}");
    }
}
