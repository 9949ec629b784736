use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::{CapAnalysis, Experiment};
use netsplit_scenario::{Code, Duration, limits, to_value, validate};
use serde_json::{Value, json};

use super::{ECHO, RELAY, document, open, scenario};

fn error(document: Value) -> String {
    let opened = validate(document, catalog()).and_then(|scenario| Experiment::open(&scenario));
    opened.err().expect("the document is invalid").to_string()
}

#[test]
fn a_minimal_document_gets_a_client_per_node_and_time_for_final_reads() {
    let run = open(json!({"system": {"algorithm": "code_broadcast", "code": RELAY}}));
    let scenario = run.document();
    assert_eq!(scenario.workload.clients, 5);
    assert!((Duration::from_secs(45)..Duration::from_secs(50)).contains(&scenario.workload.stop.unwrap()));
    let names = catalog().algorithm("code", "code_broadcast").unwrap().all_node_names(scenario);
    assert!(run.frame().nodes.iter().all(|node| names.contains(&node.name)));
    assert_eq!(names.describe(), "n0 to n4, c1 to c5, lin-kv, lin-tso, lww-kv, seq-kv");
}

#[test]
fn code_and_workload_survive_a_round_trip() {
    let mut two_files = Code::named("a.js", "require('./lib/b')");
    two_files.files.insert("lib/b.js".to_owned(), ECHO.to_owned());
    // The first looks like a duration, and the workload has the values that other documents omit.
    for code in [Code::single("1m30s"), Code::single(""), two_files] {
        let mut original = scenario(json!({"system": "code_echo", "workload": {"clients": 3, "rate": 100}}));
        original.system.code = Some(code.clone().into());
        let copy = scenario(to_value(&original));
        assert_eq!(copy, original);
        assert_eq!(copy.system.code.as_deref(), Some(&code));
    }
}

#[test]
fn invalid_code_is_rejected() {
    for (code, expected) in [
        (json!(7), "JavaScript as a string"),
        (json!(" ".repeat(limits::CODE_BYTES + 1)), "at most 262144 bytes"),
        (json!({"main": "b.js", "files": {"a.js": ""}}), "system.code.main"),
        (json!({"main": "../a.js", "files": {"../a.js": ""}}), "a relative path"),
        (json!({"main": "a.js", "files": {"a.js": null}}), "a string"),
        (json!({"bin": "node"}), "system.code.bin"),
    ] {
        let error = error(json!({"system": {"algorithm": "code_echo", "code": code}}));
        assert!(error.contains(expected), "{error}");
    }
    assert!(error(json!({"system": "code_echo"})).contains("system.code"));
    assert!(error(json!({"system": {"algorithm": "raft", "code": ""}})).contains("system.code"));
}

#[test]
fn options_that_do_not_apply_to_a_program_are_rejected() {
    for (field, value, expected) in [
        ("monitoring", json!({}), "your own code"),
        ("operations", json!([{"at": "1s", "client": "c1", "f": "read"}]), "your own code"),
        ("faults", json!([{"at": "1s", "kind": "crash", "node": "n5"}]), "n0 to n4"),
        ("duration", json!("5s"), "final reads"),
        ("workload", json!({"rate": 1_000_000}), "requests in a run"),
    ] {
        let error = error(json!({"system": {"algorithm": "code_broadcast", "code": RELAY}, field: value}));
        assert!(error.contains(expected), "{error}");
    }
    assert!(error(json!({"systems": [{"name": "db", "system": "code_lin_kv"}]})).contains("code_lin_kv"));
    assert!(CapAnalysis::new(&open(document("code_lin_kv", "", json!([])))).is_none());
}
