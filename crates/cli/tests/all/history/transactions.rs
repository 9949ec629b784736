//! Tests of the `list-append`, `rw-register` and `bank` models.

use serde_json::{Value, json};

use super::{check, json_lines};

/// Returns the JSON report and the exit code.
fn report(history: &str, arguments: &[&str]) -> (Value, Option<i32>) {
    let output = check(history.as_bytes(), &[arguments, &["--json"]].concat());
    let report = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{history}\n{}", String::from_utf8_lossy(&output.stderr)));
    (report, output.status.code())
}

/// Checks a `list-append` history. Returns the names of its anomalies and the exit code.
fn check_lists(history: &str) -> (Vec<String>, Option<i32>) {
    let (report, status) = report(history, &["--model", "list-append"]);
    (anomaly_names(&report), status)
}

fn anomaly_names(report: &Value) -> Vec<String> {
    let anomalies = report["anomalies"].as_array().expect("a list");
    anomalies.iter().map(|anomaly| anomaly["name"].as_str().expect("a name").to_owned()).collect()
}

fn rejection_message(history: &str, arguments: &[&str]) -> String {
    let output = check(history.as_bytes(), arguments);
    assert_eq!(output.status.code(), Some(2), "{history}");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// A read skew: the second transaction sees one write of the first one, and misses the other.
const SKEW: &str = r#"{:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:append :y 1]], :time 1, :index 0}
{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]], :time 2, :index 1}
{:process 1, :type :ok, :f :txn, :value [[:r :x [1]] [:r :y nil]], :time 3, :index 2}
{:process 0, :type :ok, :f :txn, :value [[:append :x 1] [:append :y 1]], :time 4, :index 3}
"#;

#[test]
fn every_format_gives_the_same_result() {
    let expected = (vec!["G-single".to_owned()], Some(1));
    assert_eq!(check_lists(SKEW), expected);
    assert_eq!(check_lists(&format!("[{SKEW}]")), expected);
    assert_eq!(check_lists(&SKEW.replace("{:process", "#jepsen.history.Op{:process")), expected);
    // The fields `f`, `time` and `index` are optional.
    let bare = SKEW.replace(", :f :txn", "").replace(":time", ":at").replace(":index", ":number");
    assert_eq!(check_lists(&bare), expected);
    assert_eq!(check_lists(&SKEW.replace(":f :txn", ":f nil")), expected);
    // Invocations are optional, with or without processes.
    let completions: Vec<&str> = SKEW.lines().filter(|line| line.contains(":ok")).collect();
    assert_eq!(check_lists(&completions.join("\n")), expected);
    assert_eq!(
        check_lists(&completions.join("\n").replace(":process 0, ", "").replace(":process 1, ", "")),
        expected
    );
    // Without processes, completions are matched to invocations by their steps.
    assert_eq!(check_lists(&SKEW.replace(":process 0, ", "").replace(":process 1, ", "")), expected);
    // Keys and values can have any type.
    let unusual_values = SKEW
        .replace(":x", "[\"a\" 1]")
        .replace(":y", "{:of 1/2}")
        .replace("[1]]", "[nil]]")
        .replace(" 1]", " nil]");
    assert_eq!(check_lists(&unusual_values), expected);
    // The steps can be stored as a string.
    assert_eq!(
        check_lists(&SKEW.replace(":value [[", ":value \"[[").replace("]], :time", "]]\", :time")),
        expected
    );
    // JSON Lines, a JSON array and pretty-printed JSON. Users of elle-cli have keywords in strings.
    let value = |steps: Value| json!(steps);
    let records = [
        json!({"process": 0, "type": "invoke", "f": "txn", "value": value(json!([["append", "x", 1], ["append", "y", 1]]))}),
        json!({"process": 1, "type": "invoke", "f": "txn", "value": [["r", "x", null], ["r", "y", null]]}),
        json!({"process": 1, "type": "ok", "f": "txn", "value": [["r", "x", [1]], ["r", "y", []]]}),
        json!({"process": 0, "type": "ok", "f": "txn", "value": [["append", "x", 1], ["append", "y", 1]], "error": null}),
    ];
    let lines: Vec<String> = records.iter().map(Value::to_string).collect();
    assert_eq!(check_lists(&lines.join("\n")), expected);
    assert_eq!(check_lists(&lines.join("\n").replace("\"append\"", "\":append\"")), expected);
    assert_eq!(check_lists(&serde_json::to_string(&records).expect("JSON")), expected);
    assert_eq!(check_lists(&serde_json::to_string_pretty(&records).expect("JSON")), expected);
    // Jepsen's history.txt and its log.
    let table: String = SKEW
        .lines()
        .map(|line| {
            let field = |name: &str, end: &str| {
                line.split_once(name).and_then(|(_, rest)| rest.split_once(end)).expect(name).0
            };
            format!(
                "{}\t{}\t:txn\t{}\n",
                field(":process ", ","),
                field(":type ", ","),
                field(":value ", ", :time")
            )
        })
        .collect();
    assert_eq!(check_lists(&table), expected);
    assert_eq!(check_lists(&table.replace(":txn", "nil")), expected);
    let log: String = table.lines().map(|line| format!("INFO  jepsen.util - {line}\n")).collect();
    assert_eq!(check_lists(&log), expected);
}

#[test]
fn selects_the_consistency_model_by_name() {
    for (model, status) in [
        ("strict-serializable", 1),
        ("strong-serializable", 1),
        ("serializable", 1),
        ("snapshot-isolation", 1),
        ("repeatable-read", 1),
        ("read-committed", 0),
        (":read-uncommitted", 0),
    ] {
        let (report, code) = report(SKEW, &["--model", "list-append", "--consistency", model]);
        assert_eq!(code, Some(status), "{model}");
        assert_eq!(report["verdict"] == json!("violated"), status == 1, "{model}");
        assert_eq!(report["ruled_out"], json!(["consistent-view", "repeatable-read"]));
        assert_eq!(report["holds"], json!(["strong-read-committed"]));
    }
    let message = rejection_message(SKEW, &["--model", "list-append", "--consistency", "perfect"]);
    assert!(message.contains("snapshot-isolation"), "{message}");
}

#[test]
fn a_witness_explains_each_dependency() {
    let page = std::env::temp_dir().join(format!("netsplit-{}-skew.html", std::process::id()));
    let page = page.to_string_lossy().into_owned();
    let (report, _) = report(SKEW, &["--model", "list-append", "--html", &page]);
    let witness = &report["anomalies"][0]["witnesses"][0];
    assert_eq!(witness["transactions"][1]["value"], json!([["r", ":x", [1]], ["r", ":y", []]]));
    assert_eq!(
        witness["because"],
        json!([
            {"from": "T1", "to": "T2", "kind": "wr", "sentence": "T2 read x and saw 1, which T1 appended"},
            {"from": "T2", "to": "T1", "kind": "rw", "sentence": "T2 read y = [] and missed the 1 that T1 appended"},
        ])
    );
    let html = std::fs::read_to_string(page).expect("the file is accessible");
    assert!(
        html.contains("missed the 1 that T1 appended")
            && html.matches("class=\"edge").count() == 2
            && !html.contains("http")
    );
    let text_report = check(SKEW.as_bytes(), &["--model", "list-append"]);
    let text_report = String::from_utf8_lossy(&text_report.stdout).into_owned();
    assert!(
        text_report.starts_with("not strict-serializable: G-single; 2 transactions on 2 keys"),
        "{text_report}"
    );
    assert!(text_report.contains("T2 (process 1, lines 2 to 3): read x [1], read y []"), "{text_report}");
    // HTML in the history is escaped.
    let hostile = SKEW.replace(":x", "\"<script>\"").replace(":y", "\"<img>&\"");
    let page = std::env::temp_dir().join(format!("netsplit-{}-script.html", std::process::id()));
    let page = page.to_string_lossy().into_owned();
    assert_eq!(
        check(hostile.as_bytes(), &["--model", "list-append", "--html", &page]).status.code(),
        Some(1)
    );
    let html = std::fs::read_to_string(page).expect("the file is accessible");
    assert!(!html.contains("<script>") && !html.contains("<img>") && html.contains("&lt;img&gt;&amp;"));
}

#[test]
fn infers_the_version_order_of_registers() {
    let registers =
        |history: &str, extra: &[&str]| report(history, &[&["--model", "rw-register"], extra].concat());
    // Both transactions read 0 and overwrite it.
    let lost = r#"{"process":0,"type":"invoke","f":"txn","value":[["r","x",null],["w","x",1]]}
{"process":1,"type":"invoke","f":"txn","value":[["r","x",null],["w","x",2]]}
{"process":0,"type":"ok","f":"txn","value":[["r","x",0],["w","x",1]]}
{"process":1,"type":"ok","f":"txn","value":[["r","x",0],["w","x",2]]}
"#;
    let (report, status) = registers(lost, &["--initial", "0"]);
    assert_eq!(
        (anomaly_names(&report), status),
        (vec!["lost-update".to_owned(), "G2-item".to_owned()], Some(1))
    );
    let (report, _) = registers(lost, &[]);
    assert_eq!(report["hints"][0]["id"], json!("initial"), "{report}");
    // The read is stale, which shows if each key is linearizable. Strict serializability implies that.
    let stale = r#"{"process":0,"type":"invoke","value":[["w","x",1]]}
{"process":0,"type":"ok","value":[["w","x",1]]}
{"process":1,"type":"invoke","value":[["w","x",2]]}
{"process":1,"type":"ok","value":[["w","x",2]]}
{"process":2,"type":"invoke","value":[["r","x",null]]}
{"process":2,"type":"ok","value":[["r","x",1]]}
"#;
    assert_eq!(registers(stale, &["--consistency", "serializable"]).1, Some(0));
    let (report, status) = registers(stale, &[]);
    assert_eq!((&report["ruled_out"], status), (&json!(["strict-serializable"]), Some(1)));
    assert_eq!(report["anomalies"][0]["rules_out"], report["ruled_out"]);
    let (report, status) = registers(stale, &["--keys", "linearizable"]);
    assert_eq!((anomaly_names(&report), status), (vec!["cyclic-versions".to_owned()], Some(1)));
}

#[test]
fn anonymous_transactions_have_no_real_time_order() {
    // The two reads are identical, so either completion could belong to either invocation.
    let reads = r#"{"type":"invoke","value":[["r","x",null]]}
{"type":"invoke","value":[["append","x",1]]}
{"type":"ok","value":[["append","x",1]]}
{"type":"invoke","value":[["r","x",null]]}
{"type":"ok","value":[["r","x",[1]]]}
{"type":"ok","value":[["r","x",[]]]}
"#;
    let (report, status) = report(reads, &["--model", "list-append"]);
    assert_eq!((anomaly_names(&report), status), (vec![], Some(3)));
    let serializable = check(reads.as_bytes(), &["--model", "list-append", "--consistency", "serializable"]);
    assert_eq!(serializable.status.code(), Some(0));
    assert_eq!(
        (&report["operations"]["ok"], &report["hints"][0]["id"]),
        (&json!(3), &json!("no_invocations"))
    );
    // Single steps without a list around them are matched too.
    assert_eq!(check_lists(&reads.replace("[[", "[").replace("]}", "}")), (vec![], Some(3)));
    // It is unknown which of the two appends failed, so the read is not an aborted read.
    let failed = r#"{"type":"invoke","value":[["append","x",1]]}
{"type":"invoke","value":[["append","x",2]]}
{"type":"fail","value":null}
{"type":"invoke","value":[["r","x",null]]}
{"type":"ok","value":[["r","x",[1]]]}
"#;
    assert_eq!(check_lists(failed), (vec![], Some(3)));
    let alone = failed.replace("{\"type\":\"invoke\",\"value\":[[\"append\",\"x\",2]]}\n", "");
    assert_eq!(check_lists(&alone), (vec!["G1a".to_owned()], Some(1)));
}

#[test]
fn the_initial_value_can_be_written_again() {
    let transaction = |process: u32, steps: Value| {
        let line = |kind: &str| json!({"process": process, "type": kind, "value": steps}).to_string() + "\n";
        line("invoke") + &line("ok")
    };
    for (initial, rewritten_value, seen) in [
        ("null", json!(null), json!(null)),
        ("0", json!(0), json!(0)),
        ("0", json!(null), json!(0)),
        ("0", json!(0), json!(null)),
    ] {
        let check = |history: &[String]| {
            let (report, status) =
                report(&history.concat(), &["--model", "rw-register", "--initial", initial]);
            (anomaly_names(&report), status)
        };
        let first = transaction(0, json!([["w", "x", 1]]));
        let read = transaction(2, json!([["r", "x", seen]]));
        let rewrite = transaction(1, json!([["w", "x", rewritten_value]]));
        assert_eq!(
            check(&[first.clone(), rewrite.clone(), read.clone()]),
            (vec![], Some(3)),
            "{initial} {rewritten_value}"
        );
        // The same holds within one transaction, and if the write comes after the read in a history without invocations.
        let both = transaction(1, json!([["w", "x", rewritten_value], ["r", "x", seen]]));
        assert_eq!(check(&[first.clone(), both]), (vec![], Some(3)), "{initial} {rewritten_value}");
        let mixed = transaction(2, json!([["r", "x", seen], ["r", "y", 1]]));
        let completions = [transaction(0, json!([["w", "x", 1], ["w", "y", 1]])), mixed, rewrite].concat();
        let completions: Vec<&str> = completions.lines().filter(|line| line.contains("\"ok\"")).collect();
        assert_eq!(check(&[completions.join("\n")]), (vec![], Some(3)), "{initial} {rewritten_value}");
        // If the initial value is not written again, the read is stale.
        assert_eq!(check(&[first, read]), (vec!["G-single-realtime".to_owned()], Some(1)));
    }
}

#[test]
fn a_completion_must_include_every_invoked_write() {
    let history = r#"{"process":0,"type":"invoke","value":[["append","x",1],["append","y",1]]}
{"process":0,"type":"ok","value":[["append","y",1]]}
"#;
    let message = rejection_message(history, &["--model", "list-append"]);
    assert!(
        message.contains("-:2: the transaction invoked on line 1 writes 1 to x, but its completion omits"),
        "{message}"
    );
    // A completion may have a write that its invocation lacks.
    let extra = history
        .replace("[[\"append\",\"x\",1],", "[")
        .replace("\"ok\",\"value\":[", "\"ok\",\"value\":[[\"append\",\"x\",1],");
    assert_eq!(check_lists(&extra), (vec![], Some(3)));
}

#[test]
fn checks_the_total_and_the_balances_of_a_bank() {
    let bank = |history: &str, extra: &[&str]| report(history, &[&["--model", "bank"], extra].concat());
    let history = r"{:process 0, :type :invoke, :f :read}
{:process 0, :type :ok, :f :read, :value {0 10, 1 90}}
{:process 1, :type :invoke, :f :transfer, :value {:from 1, :to 0, :amount 5}}
{:process 0, :type :invoke, :f :read}
{:process 0, :type :ok, :f :read, :value {0 10, 1 85}}
{:process 1, :type :ok, :f :transfer, :value {:from 1, :to 0, :amount 5}}
{:process :nemesis, :type :info, :f :start, :value nil}
{:process 0, :type :invoke, :f :read}
{:process 0, :type :ok, :f :read, :value {0 15, 1 85}}
";
    let (report, status) = bank(history, &[]);
    assert_eq!((status, &report["reads_violated"], &report["total"]), (Some(1), &json!(1), &json!(100)));
    let violation = &report["violations"][0];
    assert_eq!((&violation["line"], &violation["kind"]), (&json!(5), &json!("wrong-total")));
    let sentence = violation["sentence"].as_str().expect("a string");
    assert!(
        sentence.contains("5 less than 100") && sentence.contains("transfer of 5 from 1 to 0 (line 3)"),
        "{sentence}"
    );
    assert_eq!(bank(&history.replace("1 85}}\n{:process 1", "1 90}}\n{:process 1"), &[]).1, Some(0));
    assert_eq!(
        bank(&history.replace("1 85}}\n{:process 1", "1 90}}\n{:process 1"), &["--total", "99"]).1,
        Some(1)
    );
    let negative = history.replace("{0 10, 1 85}", "{0 -1, 1 101}");
    assert_eq!(bank(&negative, &[]).0["violations"][0]["kind"], json!("negative-value"));
    assert_eq!(bank(&negative, &["--allow-negative"]).1, Some(0));
    // In JSON, account numbers are strings because they are object keys.
    let json = r#"{"process":0,"type":"ok","f":"read","value":{"0":10.5,"1":90}}
{"process":0,"type":"ok","f":"read","value":{"1":90.5,"0":10}}"#;
    assert_eq!(bank(json, &[]).1, Some(0));
    let page = std::env::temp_dir().join(format!("netsplit-{}-bank.html", std::process::id()));
    let page = page.to_string_lossy().into_owned();
    assert_eq!(bank(history, &["--html", &page]).1, Some(1));
    assert!(std::fs::read_to_string(page).expect("the file is accessible").contains("<td class=\"last\">85"));
}

#[test]
fn rejects_invalid_records_with_their_line() {
    let lists = ["--model", "list-append"];
    for (history, expected_message) in [
        ("", "no record"),
        (r#"{"process":0,"type":"invoke","f":"write","value":1}"#, "f is \"write\""),
        (r#"{"process":0,"type":"invoke","value":[["w","x",1]]}"#, "--model rw-register"),
        (r#"{"process":0,"type":"ok","value":[["r","x",5]]}"#, "expected a list"),
        (r#"{"process":0,"type":"ok","value":[["cas","x",5]]}"#, "cas is not a valid micro-operation"),
        (r#"{"process":0,"type":"ok","value":[["r"]]}"#, "is not a valid micro-operation"),
        (r#"{"process":0,"type":"ok","value":7}"#, "-:1: the value is 7"),
        (r#"{"process":0,"value":[["r","x",[5]]]}"#, "type is missing"),
        (
            "{\"process\":0,\"type\":\"ok\",\"value\":[[\"append\",\"x\",5]]}\n{\"process\":1,\"type\":\"ok\",\"value\":[[\"append\",\"x\",5]]}",
            "-:2: 5 is appended to x twice (first on line 1)",
        ),
        (
            "{\"process\":0,\"type\":\"invoke\",\"value\":[]}\n{\"process\":0,\"type\":\"invoke\",\"value\":[]}",
            "-:2: process 0 invokes a transaction while its transaction on line 1 is still pending",
        ),
    ] {
        let message = rejection_message(history, &lists);
        assert!(message.contains(expected_message), "{expected_message}: {message}");
        assert!(message.len() < 400, "{message}");
    }
    let appends = r#"{"process":0,"type":"ok","value":[["append","x",5]]}"#;
    assert!(rejection_message(appends, &["--model", "rw-register"]).contains("--model list-append"));
    for (arguments, expected_message) in [
        (&["--model", "list-append", "--initial", "0"][..], "--initial requires --model register"),
        (
            &["--model", "register", "--consistency", "serializable"],
            "--consistency requires --model list-append",
        ),
        (&["--model", "list-append", "--keys", "linearizable"], "--keys requires --model rw-register"),
        (&["--model", "kv", "--total", "3"], "--total requires --model bank"),
        (&["--model", "kv", "--allow-negative"], "--allow-negative requires --model bank"),
        (&["--model", "bank", "--total", "much"], "--total much"),
    ] {
        assert!(rejection_message(appends, arguments).contains(expected_message), "{expected_message}");
    }
}

#[test]
fn a_history_that_cannot_be_checked_is_undecided_and_says_why() {
    let nothing = "undecided: no completed operation returned a value";
    for (model, f, value, end, reason) in [
        ("list-append", "txn", json!([["r", "x", null]]), "fail", "no transaction committed"),
        ("rw-register", "txn", json!([["w", "x", 1]]), "ok", "no committed transaction read anything"),
        ("rw-register", "txn", json!([["r", "x", 7]]), "ok", "some reads cannot be traced to one write"),
        ("bank", "read", json!(null), "info", nothing),
        ("bank", "read", json!(null), "ok", nothing),
        ("register", "write", json!(1), "ok", nothing),
        ("kv", "get", json!(null), "fail", nothing),
        ("queue", "dequeue", json!(null), "info", nothing),
        ("log", "poll", json!(null), "fail", nothing),
        ("set", "add", json!(1), "ok", nothing),
        ("counter", "read", json!(null), "fail", nothing),
        ("mutex", "acquire", json!(null), "fail", nothing),
    ] {
        let history = json_lines(&[(0, "invoke", f, value.clone()), (0, end, f, value)]);
        let output = check(history.as_bytes(), &["--model", model]);
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(text.lines().next().is_some_and(|title| title.contains(reason)), "{model}: {text}");
        assert_eq!(output.status.code(), Some(3), "{model}");
    }
}

#[test]
fn a_long_cycle_is_truncated() {
    // Each transaction reads the next one's append, and the last reads the first one's.
    let count = 1_000;
    let line = |number: usize, kind: &str| {
        let value = json!([["append", number, 1], ["r", (number + 1) % count, [1]]]);
        json!({"process": number, "type": kind, "value": value}).to_string() + "\n"
    };
    let history: String =
        ["invoke", "ok"].iter().flat_map(|kind| (0..count).map(|number| line(number, kind))).collect();
    let (report, status) = report(&history, &["--model", "list-append"]);
    assert_eq!((anomaly_names(&report), status), (vec!["G1c".to_owned()], Some(1)));
    let witness = &report["anomalies"][0]["witnesses"][0];
    assert_eq!(
        (witness["transactions"].as_array().map(Vec::len), &witness["more"]),
        (Some(100), &json!(900))
    );
    let text_report = check(history.as_bytes(), &["--model", "list-append"]);
    assert!(String::from_utf8_lossy(&text_report.stdout).contains("through 900 more and returns to T1"));
}

/// The running time must stay proportional to the history's length even if it has many anomalies.
#[test]
fn checks_a_long_history_with_many_anomalies() {
    let mut history = String::new();
    for number in 0..20_000 {
        let seen: Vec<u32> = (0..number % 16).collect();
        let (key, process) = (number / 16, number % 7);
        let steps =
            |read: &Value| json!([["r", key, read], ["append", key, number % 16], ["r", key + 1, []]]);
        for (kind, value) in [("invoke", steps(&Value::Null)), ("ok", steps(&json!(seen)))] {
            history += &json!({"process": process, "type": kind, "value": value}).to_string();
            history.push('\n');
        }
    }
    assert_eq!(check_lists(&history), (vec![], Some(0)));
    // Now two of every sixteen transactions read the same list.
    let stale = history.replace(",6,7]", ",6]");
    let (names, status) = check_lists(&stale);
    assert!(status == Some(1) && names.contains(&"G-single".to_owned()), "{names:?}");
}
