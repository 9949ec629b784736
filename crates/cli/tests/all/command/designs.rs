//! Designs on the command line.

use serde_json::{Value, json};

use super::{netsplit, small_scenario, stderr, stdout, temp_file};

/// Writes a design in which a slow payment provider makes a service retry, and so charge twice.
fn double_charge(file_name: &str) -> String {
    let document = json!({
        "duration": "6s",
        "expect": ["charged_once"],
        "faults": [{"at": "2s", "for": "1s", "kind": "slow", "node": "payments", "factor": 6}],
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "shop"},
            {"name": "shop", "system": "service", "steps": [
                {"do": "call", "to": "payments", "timeout": "500ms", "retries": 1},
                {"do": "write", "to": "db"}]},
            {"name": "payments", "system": "api", "params": {"effect": "charge"}},
            {"name": "db", "system": "postgresql"}],
    });
    temp_file(file_name, &document.to_string())
}

#[test]
fn run_prints_the_parts_and_takes_dotted_parameters() {
    let path = double_charge("design-run.json");
    let output = netsplit(&["run", &path]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    for expected in
        ["p99 (ms)", "payments  api", "payments was the root cause", "assumption:", "charged_once", "--trace"]
    {
        assert!(stdout(&output).contains(expected), "{expected}: {}", stdout(&output));
    }
    for expected in [
        "charged_once (not guaranteed, violated in this run)",
        "acknowledged_kept (not guaranteed, held in this run)",
    ] {
        assert!(stdout(&output).contains(expected), "{expected}: {}", stdout(&output));
    }
    let fixed = netsplit(&["run", &path, "--set", "shop.1.idempotency_key=true"]);
    assert!(fixed.status.success(), "{}", stderr(&fixed));
    let misspelled = netsplit(&["run", &path, "--set", "shop.wrkers=1"]);
    assert!(misspelled.status.code() == Some(2) && stderr(&misspelled).contains("workers"));
}

#[test]
fn the_trace_of_an_affected_request_shows_its_retry() {
    let path = double_charge("design-trace.json");
    let report: Value = serde_json::from_slice(&netsplit(&["run", &path, "--json"]).stdout).expect("JSON");
    assert!(
        report["verdicts"]
            .as_array()
            .expect("a list")
            .iter()
            .any(|verdict| verdict["promise"] == "db.durable")
    );
    let request = report["design"]["affected_requests"]["charged_once"][0].to_string();
    let trace = stdout(&netsplit(&["run", &path, "--trace", &request]));
    assert!(trace.contains("call payments, attempt 2") && trace.contains("timeout"), "{trace}");

    assert!(stderr(&netsplit(&["run", &path, "--trace", "99999"])).contains("there is no request 99999"));
    let single = temp_file("design-single.json", &small_scenario());
    assert!(stderr(&netsplit(&["run", &single, "--trace", "1"])).contains("needs a design"));
}

#[test]
fn a_link_reproduces_a_design() {
    let path = double_charge("design-link.json");
    let link = stdout(&netsplit(&["link", "encode", &path]));
    assert_eq!(stdout(&netsplit(&["run", link.trim()])), stdout(&netsplit(&["run", &path])));
}
