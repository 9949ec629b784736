//! Tests of the input formats and encodings.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::{LINEARIZABLE, VIOLATED, assert_verdict, check, verdict};

/// A write of 1 followed by a read. Tests replace `READ` with the read's result.
const HISTORY: &str = r#"{"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok", "f": "write", "value": 1}
{"process": 1, "type": "invoke", "f": "read", "value": null}
{"process": 1, "type": "ok", "f": "read", "value": READ}
"#;

/// Checks a history with the register model. Returns the exit code and standard error.
fn status_and_stderr(history: &[u8], arguments: &[&str]) -> (Option<i32>, String) {
    let output = check(history, &[&["--model", "register"], arguments].concat());
    (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).expect("writing to a Vec succeeds");
    encoder.finish().expect("writing to a Vec succeeds")
}

fn status(bytes: &[u8]) -> Option<i32> {
    check(bytes, &["--model", "register"]).status.code()
}

#[test]
fn a_history_without_client_operations_is_an_error() {
    for (history, expected_message) in [
        ("", "no record"),
        (" \n\n", "no record"),
        ("[]", "no record"),
        (r#"{"process":"nemesis","type":"info","f":"start"}"#, "nemesis"),
        (
            r#"{"process":"a","type":"invoke","f":"get"}"#,
            "the register model supports delete, read, write and cas",
        ),
        ("{:process :nemesis, :type :info, :f :start}", "nemesis"),
        ("INFO  jepsen.core - Worker 0 starting\n", "no line has"),
    ] {
        for json in [&[][..], &["--json"]] {
            let (status, message) = status_and_stderr(history.as_bytes(), json);
            assert_eq!(status, Some(2), "{history}");
            assert!(
                message.contains("no client operations") && message.contains(expected_message),
                "{message}"
            );
        }
    }
    // Forcing the wrong format makes every line unrecognizable.
    assert_eq!(status_and_stderr(HISTORY.as_bytes(), &["--format", "jepsen-log"]).0, Some(2));
}

#[test]
fn processes_have_numbers_or_names() {
    for (first, second) in [
        (r#""0""#, r#""1""#),
        (r#""client-0""#, r#""client-1""#),
        (r#""n1:4""#, "7"),
        ("9223372036854775809", "\"é\""),
    ] {
        let named = |read: &str| {
            let named = HISTORY.replace("\"process\": 0", &format!("\"process\": {first}"));
            named.replace("\"process\": 1", &format!("\"process\": {second}")).replace("READ", read)
        };
        assert_verdict(&named("1"), &[], LINEARIZABLE);
        assert_verdict(&named("7"), &[], VIOLATED);
    }
    // The report uses the name from the history.
    let history = HISTORY.replace("\"process\": 1", "\"process\": \"reader\"").replace("READ", "7");
    let text_report = check(history.as_bytes(), &["--model", "register"]);
    assert!(String::from_utf8_lossy(&text_report.stdout).contains("process reader, line 3"));
    // Each request can have its own process name, even if there are too many names to store.
    let many: String = (0..100_100)
        .map(|index| {
            HISTORY
                .replace("\"process\": ", &format!("\"process\": \"r{index}-"))
                .replace(", \"type\"", "\", \"type\"")
        })
        .collect();
    assert_verdict(&many.replace("READ", "1"), &[], LINEARIZABLE);
    let mixed = r#"{"process":"a","type":"invoke","f":"read"}
{"process":"a","type":"ok","f":"increment"}"#;
    let (status, message) = status_and_stderr(mixed.as_bytes(), &[]);
    assert!(status == Some(2) && message.starts_with("-:2: process a: f is"), "{message}");
    let mixed: Vec<&str> = mixed.lines().rev().collect();
    let (status, message) = status_and_stderr(mixed.join("\n").as_bytes(), &[]);
    assert!(status == Some(2) && message.contains("on line 1 is invalid: f is"), "{message}");
}

#[test]
fn reads_jepsens_text_formats() {
    for (read, expected) in [("1", LINEARIZABLE), ("7", VIOLATED)] {
        // history.txt can have free-form error messages and named processes.
        let table = format!(
            "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n:nemesis\t:info\t:start\tnil\n2\t:invoke\t:read\tnil\n2\t:info\t:read\tnil\tit's {{gone\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t{read}\n"
        );
        assert_verdict(&table, &[], expected);
        assert_verdict(&table, &["--format", "jepsen-log"], expected);
        assert_verdict(&table.replace("1\t:", "\"client 1\"\t:"), &[], expected);
        assert_verdict(&table.replace('\n', "\r"), &[], expected);
        // The log, as several versions print it.
        for prefix in [
            "INFO  jepsen.util - ",
            "INFO [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print ",
            "2021-02-26 23:39:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ",
            "INFO  jepsen.util - 2839 ",
        ] {
            let log: String = table.lines().map(|line| format!("{prefix}{line}\n")).collect();
            assert_verdict(&format!("INFO  jepsen.core - Worker 0 starting\n{log}"), &[], expected);
        }
    }
}

#[test]
fn reads_edn_as_clojure_prints_it() {
    let history = r##"{:type :info, :f :start, :value #object[app.net$drop$fn__12 0x5e99b9c "app.net$drop$fn__12@5e99b9c"], :process :nemesis, :time 1}
{:type :info, :f :start, :value [1/2 ##NaN ##-Inf #"\d+ \"{" \} #'a.b/c #<Refused it's {> #:net{:of 1} #{1 2}], :process :nemesis}
#_ {:type :invoke, :f :write, :value 5, :process 9}
^{:line 4} {:type :invoke, :f :write, :value 1/2, :process 0}
#jepsen.history.Op{:type :ok, :f :write, :value 1/2, :process 0, :error #error {:cause "a" :via [{:at [a.b 1]}]}}
#:op{:type :invoke, :f :read, :value nil, :process 0, :time 2}
{:type :ok, :f :read, :value READ, :process 0, :time 3}
"##;
    for (read, expected) in [("1/2", LINEARIZABLE), ("1/3", VIOLATED), ("##Inf", VIOLATED)] {
        let text = history.replace("READ", read);
        // The format is detected without a file name.
        assert_verdict(&text, &[], expected);
        assert_verdict(&format!("({text})"), &["--format", "edn"], expected);
    }
}

#[test]
fn reads_multiline_json() {
    for (read, expected) in [("1", LINEARIZABLE), ("7", VIOLATED)] {
        let records: Vec<serde_json::Value> = HISTORY
            .replace("READ", read)
            .lines()
            .map(|line| serde_json::from_str(line).expect("JSON"))
            .collect();
        let pretty = serde_json::to_string_pretty(&records).expect("JSON");
        assert_verdict(&pretty, &[], expected);
        assert_verdict(&serde_json::to_string(&records).expect("JSON"), &[], expected);
        let objects: Vec<String> =
            records.iter().map(|record| serde_json::to_string_pretty(record).expect("JSON")).collect();
        assert_verdict(&objects.join("\n"), &[], expected);
    }
    let (status, message) =
        status_and_stderr(b"[\n{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"},\n{\"process\":\n", &[]);
    assert!(status == Some(2) && message.starts_with("-:3: ") && message.contains("truncated"), "{message}");
}

#[test]
fn reads_gzip_utf16_and_any_line_ending() {
    assert_eq!(status(include_bytes!("packed.jsonl.gz")), Some(1));
    assert_eq!(status(include_bytes!("utf16.jsonl")), Some(1));
    for (read, expected) in [("1", Some(0)), ("7", Some(1))] {
        let text = HISTORY.replace("READ", read);
        let utf16 = |bom: &str, bytes: fn(u16) -> [u8; 2]| {
            format!("{bom}{text}").encode_utf16().flat_map(bytes).collect::<Vec<u8>>()
        };
        assert_eq!(status(format!("\u{feff}{text}").as_bytes()), expected);
        for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
            assert_eq!(status(&utf16("\u{feff}", bytes)), expected);
            let (code, message) = status_and_stderr(&utf16("", bytes), &[]);
            assert!(code == Some(2) && message.contains("save the file as UTF-8"), "{message}");
        }
        // All common line endings work, and so does a trailing comma.
        for end in ["\r\n", "\r", ",\n"] {
            assert_eq!(status(text.replace('\n', end).as_bytes()), expected, "{end:?}");
        }
        // An appended-to gzip file has several members. The compressed text can also be UTF-16.
        let (first, second) = text.split_at(text.len() / 2);
        assert_eq!(status(&[gzip(first.as_bytes()), gzip(second.as_bytes())].concat()), expected);
        assert_eq!(status(&gzip(&utf16("\u{feff}", u16::to_le_bytes))), expected);
    }
}

#[test]
fn rejects_oversized_or_corrupt_input() {
    let good = r#"{"process":0,"type":"invoke","f":"write","value":1}"#;
    let bomb = |byte: u8| gzip(&[format!("{good}\n").as_bytes(), &vec![byte; 64 << 20]].concat());
    let compressed = gzip(HISTORY.as_bytes());
    let deep = format!("[{{\"process\":{}0{}}}]", "[".repeat(100), "]".repeat(100)).into_bytes();
    let cases: [(&[u8], &str); 10] = [
        (&bomb(b' '), "-:2: the line is longer than"),
        (&bomb(b'\n'), "without finding a record"),
        (&bomb(b'['), "-:2: the line is longer than"),
        (&compressed[..compressed.len() / 2], "ends unexpectedly"),
        (&deep, "-:1: column"),
        // This is how a spreadsheet exports a value that contains quotes.
        (b"0\t:invoke\t:write\t\"[:x \"\"a\"\"]\"", "expected a space"),
        (b"PK\x03\x04 and so on", "zip"),
        (b"{\"process\": 0, \"type\": \"invoke\", \"f\": \"read\", \"key\": \"\xe9\"}", "UTF-8"),
        (b"process,type,f,value\n0,invoke,read,\n", "-:1: unrecognized format"),
        (b"{:process 0 :type :invoke :f :read}\n\n{:process 0 :type", "-:3: "),
    ];
    for (history, expected_message) in cases {
        let (status, message) = status_and_stderr(history, &[]);
        assert!(status == Some(2) && message.contains(expected_message), "{expected_message}: {message}");
        assert!(message.len() < 400);
    }
}

#[test]
fn the_format_flag_overrides_detection() {
    let edn = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}";
    assert_verdict(edn, &["--format", "edn"], LINEARIZABLE);
    assert_eq!(status_and_stderr(edn.as_bytes(), &["--format", "jsonl"]).0, Some(2));
    assert_eq!(verdict(&HISTORY.replace("READ", "1"), &["--format", "json"]).1, Some(0));
}

#[test]
fn comments_fences_and_trailing_commas_are_ignored() {
    // The two values differ only after what looks like a comment.
    let json = HISTORY.replace("1}", r#""\"//#1"}"#).replace("READ", r#""\"//#2""#);
    let edn = "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 7}\n";
    for history in [
        format!("// A \"stale read\n{json}# The end"),
        format!("#note\n/* Two\n * lines {{ */\n{json}"),
        format!("```jsonl\n{json}```\n"),
        format!("[ // All records\n{}]", json.replace("}\n", ", \"x\": [1,],}, // }\n")),
        format!("{},\n", json.trim_end()),
        format!("```edn\n# A stale read\n{edn}// The end\n```"),
    ] {
        assert_verdict(&history, &[], VIOLATED);
    }
    for (rest, expected) in [("/* open", "has no */"), ("// a\n{\"a\": 1/2}", "-:6: "), ("{,}", "field name")]
    {
        let (status, message) = status_and_stderr(format!("{json}{rest}").as_bytes(), &[]);
        assert!(status == Some(2) && message.contains(expected), "{message}");
    }
}
