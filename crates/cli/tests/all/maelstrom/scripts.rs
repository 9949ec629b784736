//! JavaScript programs in the embedded interpreter.

use std::process::Output;

use crate::maelstrom::{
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

#[test]
fn a_limit_of_the_interpreter_suggests_a_process() {
    let source = "const depth = (n) => n && 1 + depth(n - 1); depth(2000);";
    assert_output(&run_source("deep", source, ""), 1, &["n0 failed", "--process"]);
}

#[test]
fn the_default_latency_exposes_a_race() {
    let folder = temp_dir("race");
    let source = "node.on('generate', async (request) => {
        const id = await node.rpc('lin-kv', { type: 'read', key: 0 }).then(({ value }) => value, () => 0);
        await node.rpc('lin-kv', { type: 'write', key: 0, value: id + 1 });
        node.reply(request, { id });
    });";
    std::fs::write(folder.join("main.js"), source).expect("it is written");
    let options = "-w unique-ids --bin main.js --node-count 2 --time-limit 0.05 --rate 1000 --json";
    let output = test_command(options).current_dir(folder).output().expect("the binary starts");
    assert_eq!(json_report(&output, 1)["failures"][0]["id"], "duplicate_id");
}

#[test]
fn a_rate_of_zero_runs_the_nodes_without_requests() {
    let report = json_report(&run_source("idle", "", "--rate 0 --json"), 1);
    assert_eq!(report["validity"], "unknown");
    assert_eq!(report["operations"]["invoked"], 0);
}

/// Runs the echo workload on two nodes against a file with this name and source.
fn run_file(name: &str, source: &str, options: &str) -> Output {
    let folder = temp_dir(&format!("file-{name}"));
    std::fs::write(folder.join(name), source).expect("it is written");
    let options = format!("-w echo --bin {name} --node-count 2 --time-limit 0.3 --rate 20 {options}");
    test_command(&options).current_dir(folder).output().expect("the binary starts")
}

/// An ES module in which n0 greets n1 while n1 is still starting.
const SLOW_START: &str = "import { createInterface } from 'node:readline';
    let id;
    const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));
    for await (const line of createInterface({ input: process.stdin })) {
        const { src, body: { type, echo, msg_id, node_id } } = JSON.parse(line);
        const reply = () => send(src, { type: `${type}_ok`, echo, in_reply_to: msg_id });
        const start = () => { id = node_id; reply(); if (id === 'n0') send('n1', { type: 'hello' }); };
        if (type === 'init') setTimeout(start, node_id === 'n0' ? 1 : 200);
        else if (!type.endsWith('_ok')) reply();
    }";

#[test]
fn a_module_that_starts_slowly_is_valid_in_both_modes() {
    assert_output(&run_file("slow.js", SLOW_START, ""), 0, &["embedded JavaScript", "(2 in total)"]);
    assert_output(&run_file("slow.mjs", SLOW_START, ""), 0, &["embedded JavaScript"]);
    assert_output(&run_file("slow.mjs", SLOW_START, "--process"), 0, &["real processes", "(2 in total)"]);
}

#[test]
fn an_mjs_file_that_needs_node_js_gets_it() {
    let source = format!("import 'node:zlib';\n{SLOW_START}");
    assert_output(&run_file("zlib.mjs", &source, ""), 0, &["zlib.mjs:1", "real processes"]);
}

#[test]
fn source_code_gets_advice_for_its_language() {
    for (name, source, advice) in [
        ("echo.ts", "let line: string;", "TypeScript source code, which must be compiled first"),
        ("main.go", "package main", "go build -o node main.go"),
        ("main.rs", "#![allow(unused)]", "cargo build"),
        ("node.rb", "puts 1", "--bin ruby -- node.rb"),
    ] {
        assert!(!assert_output(&run_file(name, source, ""), 2, &[advice]).contains("chmod"));
    }
}

#[test]
fn the_totals_of_a_kafka_report_add_up() {
    let options = "-w kafka --bin js/store.js --node-count 1 --time-limit 1 --rate 30 --recovery-time 0.1";
    let report = json_report(&run_test(&format!("{options} --json")), 0);
    let count = |value: &serde_json::Value| value.as_u64().expect("a count");
    let (messages, counted) = (count(&report["server_messages"]), count(&report["counted_operations"]));
    let commits = count(&report["operations_by_type"]["commit_offsets"]["invoked"]);
    assert_eq!(counted + commits, count(&report["operations"]["invoked"]));
    let ratio = messages as f64 / counted as f64;
    let row = format!("{ratio:.2} per operation ({messages} in total, over the {counted} operations that");
    assert_output(&run_test(options), 0, &[&row]);
}

#[test]
fn the_report_has_notes_and_hints() {
    let source = "let count = 0;
        node.on('echo', (request) => {
            node.reply(request, count++ ? { echo: request.body.echo } : {});
            node.send(node.peers[0], { type: 'error', code: 10 });
        });
        node.on('error', ({ src }) => count++ < 100 && node.send(src, { type: 'error', code: 10 }));";
    let expected = ["Malformed reply", "Maelstrom may accept this", "answer errors with errors"];
    assert_output(&run_file("hints.js", source, ""), 1, &expected);
}
