//! Tests of the verdicts and reports for the `register` and `kv` models.

use std::process::Command;

use serde_json::{Value, json};

use super::{LINEARIZABLE, VIOLATED, assert_verdict, check, json_lines};

#[test]
fn register_histories_follow_jepsens_semantics() {
    let write = |process, value: u64| {
        [(process, "invoke", "write", json!(value)), (process, "ok", "write", json!(value))]
    };
    let read =
        |process, value: Value| [(process, "invoke", "read", Value::Null), (process, "ok", "read", value)];
    // A register starts as null. A failed write has no effect, and an unknown one may take effect once, at any time.
    assert_verdict(&json_lines(&read(0, Value::Null)), &[], LINEARIZABLE);
    assert_verdict(&json_lines(&[write(0, 1), write(0, 2), read(1, json!(1))].concat()), &[], VIOLATED);
    let failed = [(0, "invoke", "write", json!(1)), (0, "fail", "write", json!("refused"))];
    assert_verdict(&json_lines(&[&failed[..], &read(1, json!(1))].concat()), &[], VIOLATED);
    let unknown = [(0, "invoke", "write", json!(1)), (0, "info", "write", json!(1))];
    let later = [&unknown[..], &write(1, 2), &read(1, json!(2)), &read(1, json!(1))].concat();
    assert_verdict(&json_lines(&later), &[], LINEARIZABLE);
    assert_verdict(&json_lines(&[&later[..], &write(1, 3), &read(1, json!(1))].concat()), &[], VIOLATED);
    assert_verdict(&json_lines(&[&later[1..1], &later[..1], &later[2..]].concat()), &[], LINEARIZABLE);
    // A process that continues after an unknown outcome is treated like a new process.
    assert_verdict(
        &json_lines(&[&unknown[..], &read(0, Value::Null), &read(0, json!(1))].concat()),
        &[],
        LINEARIZABLE,
    );
    // For compare-and-set, `ok` means that it matched, unless `result` is false. `fail` reveals nothing.
    let cas = |value: Value, kind| [(0, "invoke", "cas", value.clone()), (0, kind, "cas", value)];
    assert_verdict(
        &json_lines(&[&write(0, 1)[..], &cas(json!([1, 2]), "ok"), &read(1, json!(2))].concat()),
        &[],
        LINEARIZABLE,
    );
    assert_verdict(&json_lines(&[&write(0, 1)[..], &cas(json!([3, 2]), "ok")].concat()), &[], VIOLATED);
    assert_verdict(
        &json_lines(&[&write(0, 1)[..], &cas(json!([1, 2]), "fail"), &read(1, json!(1))].concat()),
        &[],
        LINEARIZABLE,
    );
    let cas_with_result = |result: bool| {
        json_lines(&[&write(0, 1)[..], &cas(json!([1, 2]), "invoke")[..1]].concat())
            + &json!({"process": 0, "type": "ok", "f": "cas", "value": [1, 2], "result": result}).to_string()
    };
    assert_verdict(&cas_with_result(true), &[], LINEARIZABLE);
    assert_verdict(&cas_with_result(false), &[], VIOLATED);
    assert_verdict(&json_lines(&cas(json!([null, 2]), "ok")), &[], LINEARIZABLE);
    // The key can be a separate field or part of the value.
    let keyed = r#"{"process":0,"type":"invoke","f":"write","key":"x","value":1}
{"process":0,"type":"ok","f":"write","value":["x",1]}
{"process":1,"type":"invoke","f":"read","value":["y",null]}
{"process":1,"type":"ok","f":"read","key":"y","value":null,"time":17}
"#;
    assert_verdict(keyed, &[], LINEARIZABLE);
    // A cas can list its key before the two values.
    for (value, verdict) in [(json!(["x", 1, 2]), LINEARIZABLE), (json!(["y", 1, 2]), VIOLATED)] {
        assert_verdict(&(keyed.to_owned() + &json_lines(&cas(value, "ok"))), &[], verdict);
    }
}

#[test]
fn checks_the_kv_model() {
    let kv = |records: &[(u64, &str, &str, Value)]| {
        check(json_lines(records).as_bytes(), &["--model", "kv"]).status.code()
    };
    let modify =
        |process, f, value: &str| [(process, "invoke", f, json!(value)), (process, "ok", f, json!(value))];
    let get = |process, value: &str| {
        [(process, "invoke", "get", Value::Null), (process, "ok", "get", json!(value))]
    };
    assert_eq!(kv(&get(0, "")), Some(0));
    assert_eq!(kv(&[modify(0, "put", "a"), modify(1, "append", "b"), get(0, "ab")].concat()), Some(0));
    assert_eq!(kv(&[modify(0, "put", "a"), modify(1, "append", "b"), get(0, "ba")].concat()), Some(1));
    assert_eq!(kv(&[(0, "invoke", "put", json!(5))]), Some(2));
    assert_eq!(kv(&[(0, "invoke", "write", json!("a"))]), Some(2));
}

#[test]
fn checks_jepsens_edn_and_log() {
    let edn = "[{:process 0, :type :invoke, :f :write, :value [:x 1], :index 0}\n {:process 0, :type :info, :f :write, :value [:x 1], :error :timeout}\n {:process :nemesis, :type :info, :f :start, :value nil}\n {:process 1, :type :invoke, :f :cas, :value [:x [nil 3]]}\n #jepsen.history.Op{:process 1, :type :ok, :f :cas, :value [:x [nil 3]]}\n {:process 1, :type :invoke, :f :read, :value [:x nil]}\n {:process 1, :type :ok, :f :read, :value [:x READ]}]";
    for (read, expected) in [("3", LINEARIZABLE), ("1", LINEARIZABLE), ("nil", VIOLATED)] {
        assert_verdict(&edn.replace("READ", read), &["--format", "edn"], expected);
        // The enclosing vector is optional.
        let plain = edn.replace("READ", read).replace(['[', ']'], " ").replace(":x", "");
        assert_verdict(&plain.replace("nil 3", "[nil 3]"), &["--format", "edn"], expected);
    }
    let log = "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 0\t:ok\t:write\t3\nINFO  jepsen.core - more\nINFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]\nINFO  jepsen.util - :nemesis\t:info\t:start\tnil\nINFO  jepsen.util - 1\t:RESULT\t:cas\t[3 4]\nINFO  jepsen.util - 2\t:invoke\t:read\tnil\nINFO  jepsen.util - 2\t:ok\t:read\t4\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:fail\t:read\t:timed-out\n";
    for (result, expected) in [("ok", LINEARIZABLE), ("info", LINEARIZABLE), ("fail", VIOLATED)] {
        assert_verdict(&log.replace("RESULT", result), &["--format", "jepsen-log"], expected);
    }
}

#[test]
fn rejects_invalid_records_with_their_line() {
    let good = r#"{"process":0,"type":"invoke","f":"write","value":1}"#;
    let long = format!("{{\"process\":0,\"value\":\"{}\"}}", "x".repeat(10_000_000));
    let deep = format!("{{\"process\":0,\"value\":{}}}", "[".repeat(100_000));
    let huge = r#"{"process":0,"type":"ok","f":"write","value":1e999}"#;
    let cases: [(&str, &str); 19] = [
        (r#"{"process":0,"type":"ok","f":"wri"#, "truncated"),
        ("nonsense", "column 1"),
        (&long, "longer than"),
        (&deep, "deeper"),
        (huge, "out of range"),
        (r#"{"process":0,"type":"ok","f":"write","value":NaN}"#, "expected a value"),
        (r#"{"process":0,"type":"ok","f":"write","value":2}"#, "invoked with 1"),
        (r#"{"process":0,"type":"ok","f":"read","value":1}"#, "has f = write"),
        (r#"{"process":0,"type":"invoke","f":"read"}"#, "while its write on line 1 is still pending"),
        (r#"{"process":1,"type":"ok","f":"write","value":1}"#, "no matching invocation"),
        (r#"{"process":1,"type":"info","f":"write","value":1}"#, "no matching invocation"),
        (r#"{"process":1e3000,"type":"invoke","f":"read"}"#, "out of range"),
        (r#"{"process":99999999999999999999,"type":"invoke","f":"read"}"#, "integer"),
        (r#"{"process":0,"type":"maybe","f":"write"}"#, "maybe"),
        (r#"{"process":0,"type":"ok","f":"increment"}"#, "read, write and cas"),
        (r#"{"process":1,"type":"invoke","f":"cas","value":[1,2,3,4]}"#, "[old, new], [key, [old, new]]"),
        (r#"{"process":0,"type":"ok","f":"write","key":"x","value":1}"#, "the key is"),
        ("[]", "object"),
        (r#"{"process":null,"type":"ok","f":"write"}"#, "integer"),
    ];
    for (bad, expected_message) in cases {
        let output = check(format!("{good}\n{bad}\n").as_bytes(), &["--model", "register"]);
        let message = String::from_utf8_lossy(&output.stderr).into_owned();
        let start = bad.get(..60.min(bad.len())).unwrap_or(bad);
        assert_eq!(output.status.code(), Some(2), "{start}: {message}");
        assert!(message.starts_with("-:2: ") && message.contains(expected_message), "{start}: {message}");
        assert!(message.len() < 400, "{start}: a long message");
    }
    let output = check(
        b"{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":\"\xff\"}\n",
        &["--model", "register"],
    );
    assert!(output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains("UTF-8"));
    let output = check(b"{:process 0 :type", &["--model", "register", "--format", "edn"]);
    assert!(output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains("truncated"));
}

#[test]
fn running_out_of_steps_exits_with_3() {
    let mut records = Vec::new();
    for process in 0..12_u64 {
        records.push((process, "invoke", "cas", json!([process % 4, (process + 1) % 4])));
    }
    records.push((20, "invoke", "write", json!(0)));
    records.push((20, "ok", "write", json!(0)));
    for process in 0..12_u64 {
        records.push((process, "ok", "cas", json!([process % 4, (process + 1) % 4])));
    }
    assert_verdict(&json_lines(&records), &["--steps", "3"], ("undecided", Some(3)));
    assert_verdict(&json_lines(&records), &[], LINEARIZABLE);
}

#[test]
fn a_witness_is_rendered_as_json_text_and_html() {
    let mut records = Vec::new();
    for value in 0..40_u64 {
        records.extend([(0, "invoke", "write", json!(value)), (0, "ok", "write", json!(value))]);
        records.extend([(1, "invoke", "read", Value::Null), (1, "ok", "read", json!(value))]);
    }
    records.extend([(2, "invoke", "read", Value::Null), (2, "ok", "read", json!("<b>38"))]);
    let history = json_lines(&records).replace("\"<b>38\"", "38");
    let page = std::env::temp_dir().join(format!("netsplit-{}-witness.html", std::process::id()));
    let page = page.to_string_lossy().into_owned();
    let output = check(history.as_bytes(), &["--model", "register", "--json", "--html", &page]);
    assert_eq!(output.status.code(), Some(1));
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let violation = &report["violations"][0];
    assert_eq!((&violation["line"], &violation["process"]), (&json!(162), &json!(2)));
    let witness = &violation["witness"];
    let operations = witness["operations"].as_array().expect("a list");
    // The witness needs the write of 38, a later completed write, and the read.
    assert!(operations.len() <= 4 && witness["checked_by_brute_force"] == json!(true), "{witness}");
    let last =
        operations.iter().find(|op| op["last"] == json!(true)).expect("one operation is marked as last");
    assert_eq!((&last["f"], &last["value"], &last["invoked"]), (&json!("read"), &json!(38), &json!(161)));
    assert_eq!(witness["possible"], json!([39]));
    let html = std::fs::read_to_string(page).expect("the file is accessible");
    assert!(html.contains("<svg") && html.contains("read -&gt; 38") && !html.contains("http"));
    let text_report = check(history.as_bytes(), &["--model", "register"]);
    let text_report = String::from_utf8_lossy(&text_report.stdout).into_owned();
    assert!(text_report.contains("no valid order") && text_report.contains("line 161"), "{text_report}");
    // HTML in the history is escaped.
    let hostile = r#"{"process":0,"type":"invoke","f":"read","key":"<script>"}
{"process":0,"type":"ok","f":"read","key":"<script>","value":"<img>&"}"#;
    let page = std::env::temp_dir().join(format!("netsplit-{}-hostile.html", std::process::id()));
    let page = page.to_string_lossy().into_owned();
    assert_eq!(check(hostile.as_bytes(), &["--model", "register", "--html", &page]).status.code(), Some(1));
    let html = std::fs::read_to_string(page).expect("the file is accessible");
    assert!(!html.contains("<script>") && !html.contains("<img>") && html.contains("&lt;img&gt;&amp;"));
}

#[test]
fn checks_a_history_that_netsplit_recorded() {
    let scenario = json!({
        "version": 1, "duration": "5s",
        "system": {"pattern": "leader_election", "algorithm": "raft"},
    });
    let file = |name: &str| {
        std::env::temp_dir()
            .join(format!("netsplit-{}-{name}", std::process::id()))
            .to_string_lossy()
            .into_owned()
    };
    let (path, history) = (file("own.json"), file("own.jsonl"));
    std::fs::write(&path, scenario.to_string()).expect("the file is accessible");
    let run =
        Command::new(env!("CARGO_BIN_EXE_netsplit")).args(["run", &path, "--history", &history]).output();
    assert!(run.expect("the binary starts").status.success());
    let text = std::fs::read_to_string(&history).expect("the file is accessible");
    assert!(text.lines().count() > 50);
    assert_verdict(&text, &[], LINEARIZABLE);
    // Corrupting one read makes the history non-linearizable.
    let read_index =
        text.lines().position(|line| line.contains("\"ok\"") && line.contains("\"read\"")).expect("a read");
    let changed: Vec<String> = text
        .lines()
        .enumerate()
        .map(|(index, line)| {
            let mut record: Value = serde_json::from_str(line).expect("JSON");
            if index == read_index {
                record["value"] = json!(123_456_789);
            }
            record.to_string()
        })
        .collect();
    assert_verdict(&changed.join("\n"), &[], VIOLATED);
}

#[test]
fn a_delete_empties_the_key_and_is_shown_as_a_delete() {
    for (model, write, read) in [("register", "write", "read"), ("kv", "put", "get")] {
        let output = |seen: Value| {
            let operations = [(write, json!("a")), ("delete", Value::Null), (read, seen)];
            let records = operations.map(|(f, value)| [(0, "invoke", f, value.clone()), (0, "ok", f, value)]);
            check(json_lines(&records.concat()).as_bytes(), &["--model", model])
        };
        assert_eq!(output(Value::Null).status.code(), Some(0), "{model}");
        let text = String::from_utf8_lossy(&output(json!("a")).stdout).into_owned();
        assert!(text.contains("process 0, line 3: delete, completed on line 4"), "{text}");
    }
}
