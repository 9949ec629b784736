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

/// Writes a design with two endpoints, which needs more than one worker to meet its objective.
fn two_endpoints(file_name: &str, workers: u32, duration: &str) -> String {
    let document = json!({"duration": duration, "objectives": ["p50 < 100ms"], "expect": ["p50 < 100ms"], "systems": [
        {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": {"workers": workers},
         "endpoints": [{"name": "GET /a", "work": "2ms"}, {"name": "GET /b", "work": "40ms"}]}]});
    temp_file(file_name, &document.to_string())
}

#[test]
fn a_varied_sweep_equals_separate_sweeps_and_its_merged_parts() {
    let path = two_endpoints("vary.json", 4, "2s");
    let sweep = |options: &[&str]| netsplit(&[&["sweep", path.as_str()], options].concat());
    let whole = sweep(&["--seeds=0..2", "--vary=shop.workers=1,16", "--json"]);
    assert_eq!(whole.status.code(), Some(1));
    assert!(stderr(&whole).ends_with("in 2 of 2 runs, first with seed 0 (shop.workers=1)\n"));
    let single = sweep(&["--seeds=0..2", "--set=shop.workers=16", "--json"]);
    let [varied, single] = [&whole, &single].map(|it| serde_json::from_slice::<Value>(&it.stdout).unwrap());
    assert_eq!(varied["sweeps"][1]["seeds"], single["seeds"]);
    let goodput = |of: &str| single["seeds"][0]["values"][format!("{of}goodput_per_s")].as_f64().unwrap();
    assert!((goodput("endpoints.GET /a.") + goodput("endpoints.GET /b.") - goodput("")).abs() < 1e-9);

    let parts = [("0..1", "1,16"), ("1..2", "1,16"), ("1..2", "16,1")].map(|(seeds, values)| {
        let part = temp_file(&format!("vary-{seeds}-{values}.jsonl"), "");
        sweep(&["--seeds", seeds, &format!("--vary=shop.workers={values}"), "--out", &part]);
        part
    });
    assert_eq!(netsplit(&["merge", &parts[1], &parts[0], "--json"]).stdout, whole.stdout);
    assert!(stderr(&netsplit(&["merge", &parts[0], &parts[2]])).contains("--vary does not match"));
    let invalid = sweep(&["--seeds=0..2", "--vary=shop.workers=1,[2,3]"]);
    assert!(stderr(&invalid).starts_with("--vary shop.workers=[2,3]:"));
}

#[test]
fn compare_ignores_how_a_number_is_written() {
    let [a, b] = ["2", "2.0"].map(|weight| {
        let text = r#"{"duration": "1s", "systems": [{"name": "users", "system": "users", "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"work": {"kind": "mixture", "parts": [{"weight": W, "of": "1ms"}]}}}]}"#;
        temp_file(&format!("weight-{weight}.json"), &text.replace('W', weight))
    });
    let text = stdout(&netsplit(&["compare", &a, &b]));
    assert!(text.contains("identical") && !text.contains("weight:"), "{text}");
}

#[test]
fn compare_says_how_two_files_differ() {
    let (a, b) = (two_endpoints("short.json", 1, "1s"), two_endpoints("long.json", 16, "2s"));
    let text = stdout(&netsplit(&["compare", &a, &b]));
    for expected in ["shop.workers: 1 in A, 16 in B", "The durations differ", "GET /b: goodput"] {
        assert!(text.contains(expected), "{text}");
    }
    assert!(!text.contains("The seeds differ"), "{text}");
    assert!(stdout(&netsplit(&["compare", &a, &a])).ends_with("The two runs are identical.\n"));
}
