//! JavaScript programs in the embedded interpreter.

use std::process::Output;

use crate::{
    NODES, WORKLOADS, assert_output, json_report, netsplit, run_test, saved_file, temp_dir, test_command,
};

/// Runs the echo workload against `source`, which starts on line 2 and can use `peer`.
fn run_source(name: &str, source: &str, options: &str) -> Output {
    let folder = temp_dir(name);
    std::fs::copy(format!("{NODES}/js/lib/peer.js"), folder.join("peer.js")).expect("the file is copied");
    std::fs::write(folder.join("main.js"), format!("const peer = require('./peer');\n{source}"))
        .expect("it is written");
    let options = format!("-w echo --bin main.js --node-count 1 --time-limit 0.5 --rate 20 {options}");
    test_command(&options).current_dir(folder).output().expect("the binary starts")
}

#[test]
fn javascript_nodes_pass_every_workload() {
    for (workload, file) in WORKLOADS {
        let options = "--node-count 2 --time-limit 2 --rate 30 --latency 2 --recovery-time 1 --json";
        let report = json_report(&run_test(&format!("-w {workload} --bin js/{file} {options}")), 0);
        assert!(report["operations"]["ok"].as_u64() > Some(20), "{report}");
    }
}

#[test]
fn the_saved_scenario_reproduces_an_invalid_run() {
    let options = "-w unique-ids --bin js/stateless.js --node-count 2 --time-limit 40 --nemesis crash --nemesis-interval 3";
    let report = json_report(&run_test(&format!("{options} --json")), 1);
    assert_eq!(report["failures"][0]["id"], "duplicate_id");
    let [sentence, hash] = [&report["failures"][0]["sentence"], &report["trace_hash"]]
        .map(|text| text.as_str().expect("a string"));
    assert_output(&netsplit(&["maelstrom", "replay", saved_file(&report)]), 1, &[sentence, hash]);
    assert_output(&netsplit(&["run", saved_file(&report)]), 0, &[hash]);
}

#[test]
fn an_exception_shows_its_line_and_message_as_plain_text() {
    let output =
        run_source("throws", r"peer.on('echo', () => { throw new Error('\x1b[2Jboom'); });", "--log-stderr");
    let text =
        assert_output(&output, 1, &["n0 failed", "main.js:2", "boom", r#""type":"echo""#, "n0 is ready"]);
    assert!(!text.contains('\x1b'));
}

#[test]
fn a_program_that_needs_node_js_runs_as_a_process() {
    let source = "require('zlib').gzipSync('');\npeer.on('echo', ({ echo }) => ({ echo }));";
    assert_output(&run_source("needs-node", source, ""), 2, &["main.js:2", "zlib", "--process"]);
    assert_output(&run_source("needs-node", source, "--process"), 0, &["real processes"]);
}
