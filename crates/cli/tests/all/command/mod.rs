//! End-to-end tests of the subcommands. `check-history` has its own tests in `history/`.

mod designs;
mod figures;
mod import;
#[cfg(unix)]
mod interrupted;
mod outcomes;
mod outputs;
mod practice;
mod reports;
mod review;
mod scorecard;
mod search;
mod secrets;
mod snapshots;
mod stored;
mod usage;

use std::process::{Command, Output};

use serde_json::Value;

fn netsplit(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_netsplit")).args(arguments).output().expect("the binary starts")
}

fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn temp_file(name: &str, text: &str) -> String {
    let path = std::env::temp_dir().join(format!("netsplit-{}-{name}", std::process::id()));
    std::fs::write(&path, text).expect("the temporary folder is writable");
    path.to_string_lossy().into_owned()
}

/// Returns a two-second scenario for the first algorithm in the catalog.
fn small_scenario() -> String {
    let output = netsplit(&["patterns", "--json"]);
    let catalog: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let patterns = catalog["patterns"].as_array().expect("a list");
    let pattern =
        patterns.iter().find(|p| p["algorithms"][0].is_object()).expect("some pattern has an algorithm");
    serde_json::json!({
        "version": 1,
        "duration": "2s",
        "system": {"pattern": pattern["id"], "algorithm": pattern["algorithms"][0]["id"]},
    })
    .to_string()
}

#[cfg(target_os = "linux")]
#[test]
fn a_compressed_file_is_unpacked_only_up_to_the_limit() {
    let gzip = |bytes: &[u8]| {
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        std::io::Write::write_all(&mut encoder, bytes).and_then(|()| encoder.finish()).unwrap()
    };
    let folder = &temp_dir("padded");
    let padded = [gzip(br#"{"system": "raft"}"#), gzip(&vec![b' '; 1 << 20]).repeat(1000)].concat();
    std::fs::write(folder.join("padded.gz"), padded).unwrap();
    for subcommand in ["run", "merge"] {
        let output = interrupted::shell(folder, &format!("ulimit -d 400000; \"$0\" {subcommand} padded.gz"));
        assert!(stderr(&output).contains("exceeds the size limit"), "{subcommand}: {output:?}");
    }
}

/// PowerShell's `>` operator writes UTF-16.
#[test]
fn reads_a_scenario_in_utf_16() {
    let utf16: Vec<u8> =
        format!("\u{feff}{}\r\n", small_scenario()).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let path = temp_file("wide.json", "");
    std::fs::write(&path, utf16).expect("the file is accessible");
    let output = netsplit(&["validate", &path]);
    assert!(output.status.success(), "{}", stderr(&output));
}

#[test]
fn run_prints_the_documented_json_fields() {
    let path = temp_file("run.json", &small_scenario());
    let output = netsplit(&["run", &path, "--json"]);
    assert!(output.status.success(), "{}", stderr(&output));
    let report: Value = serde_json::from_slice(&output.stdout).expect("one JSON object");
    let hash = report["trace_hash"].as_str().expect("a string");
    assert!(hash.len() == 32 && hash.bytes().all(|b| b.is_ascii_hexdigit()));
    assert!(report["events"].as_u64().expect("a number") > 0);
    assert!(report["engine"].is_object() && report["verdicts"].is_array());
    let metrics = &report["metrics"];
    for name in ["ok", "failed", "timed_out"] {
        assert!(metrics["operations"][name].is_u64(), "{metrics}");
    }
    for name in ["mean", "p50", "p90", "p99", "p999", "max"] {
        assert!(metrics["latency_ms"][name].is_number(), "{metrics}");
    }
    assert!(metrics["throughput_per_s"].is_number());
    // The run is reproducible, depends on the seed, and can be stopped early.
    let again: Value = serde_json::from_slice(&netsplit(&["run", &path, "--json"]).stdout).expect("JSON");
    assert_eq!(report, again);
    let other = netsplit(&["run", &path, "--json", "--seed", "another"]);
    let other: Value = serde_json::from_slice(&other.stdout).expect("JSON");
    assert_ne!(report["trace_hash"], other["trace_hash"]);
    let short = netsplit(&["run", &path, "--json", "--until", "500ms"]);
    let short: Value = serde_json::from_slice(&short.stdout).expect("JSON");
    assert_eq!(short["time_ns"], 500_000_000u64);
}

#[test]
fn run_writes_its_history_as_json_lines() {
    let (path, history) = (temp_file("history.json", &small_scenario()), temp_file("history.jsonl", ""));
    let output = netsplit(&["run", &path, "--history", &history]);
    assert!(output.status.success(), "{}", stderr(&output));
    let text = std::fs::read_to_string(history).expect("the file is accessible");
    assert!(text.lines().count() > 10);
    for line in text.lines() {
        let record: Value = serde_json::from_str(line).expect("JSON");
        assert!(["invoke", "ok", "fail", "info"].contains(&record["type"].as_str().expect("a string")));
        assert!(record["process"].is_u64() && record["f"].is_string());
    }
}

/// The lock's holder pauses for longer than its lease, so the history shows two holders at once.
#[test]
fn a_runs_history_can_be_checked_as_a_lock_and_as_registers() {
    let history = temp_file("lock.jsonl", "");
    let output = netsplit(&["run", "gallery:etcd-lock-pause", "--history", &history]);
    assert!(output.status.success(), "{}", stderr(&output));
    let check = |model: &str| netsplit(&["check-history", &history, "--model", model]);
    let (lock, keys) = (check("mutex"), check("register"));
    assert_eq!((lock.status.code(), keys.status.code()), (Some(1), Some(0)), "{}", stderr(&keys));
    assert!(stdout(&lock).contains("acquire"), "{}", stdout(&lock));
}

#[test]
fn links_round_trip() {
    let path = temp_file("link.json", &small_scenario());
    let link = stdout(&netsplit(&["link", "encode", &path])).trim().to_owned();
    assert!(link.starts_with("#s=1."), "{link}");
    let decoded = netsplit(&["link", "decode", &link]);
    assert!(decoded.status.success(), "{}", stderr(&decoded));
    let (a, b) = (netsplit(&["run", &path, "--json"]), netsplit(&["run", &link, "--json"]));
    assert_eq!(stdout(&a), stdout(&b));
    // Like the web app's links, it has semantics numbers and the trace hash of its opening moment, but no cursor.
    let document: Value = serde_json::from_str(&stdout(&decoded)).expect("JSON");
    assert!(document["semantics"]["engine"].is_u64() && document["view"]["cursor"].is_null());
    assert_eq!(document["view"]["trace_hash"].as_str().map(str::len), Some(8));
    // Encoding the decoded scenario gives the same link.
    let again = netsplit(&["link", "encode", &temp_file("decoded.json", &stdout(&decoded))]);
    assert_eq!(stdout(&again).trim(), link);
    let truncated_link = &link[..link.len() - 9];
    let truncated_run = netsplit(&["run", truncated_link]);
    assert_eq!(truncated_run.status.code(), Some(2));
    assert!(stderr(&truncated_run).contains("cut short"), "{}", stderr(&truncated_run));
}

#[test]
fn bad_input_lists_every_error_with_its_path() {
    let text = r#"{"version":1,"duration":"2 parsecs","system":{"pattern":"load_balancing","algorithm":"nope"},"extra":1}"#;
    let output = netsplit(&["validate", &temp_file("bad.json", text)]);
    assert_eq!(output.status.code(), Some(2));
    let message = stderr(&output);
    for part in ["duration", "system.algorithm", "extra"] {
        assert!(message.contains(part), "{message}");
    }
    for arguments in [
        vec!["run", "/no/such/file"],
        vec!["run", "gallery:no-such"],
        vec!["validate", "1.AAAAAAAAAAAAAAAA.00000000"],
        vec!["sweep", "gallery:no-such", "--seeds", "5..5"],
        vec!["run"],
        vec!["frobnicate"],
    ] {
        assert_eq!(netsplit(&arguments).status.code(), Some(2), "{arguments:?}");
    }
}

#[test]
fn a_sweep_does_not_depend_on_the_number_of_jobs() {
    let path = temp_file("sweep.json", &small_scenario());
    let run = |jobs: &str| netsplit(&["sweep", &path, "--seeds", "3..15", "--jobs", jobs, "--json"]);
    let (one, three) = (run("1"), run("3"));
    assert!(one.status.success(), "{}", stderr(&one));
    assert_eq!(stdout(&one), stdout(&three));
    let sweep: Value = serde_json::from_slice(&one.stdout).expect("JSON");
    assert_eq!(sweep["seeds"].as_array().map(Vec::len), Some(12));
    let single_run = netsplit(&["run", &path, "--json", "--seed", "3"]);
    let single_run: Value = serde_json::from_slice(&single_run.stdout).expect("JSON");
    assert_eq!(sweep["seeds"][0]["trace_hash"], single_run["trace_hash"]);
    for name in ["p50", "p90", "p99", "p999"] {
        let swept = &sweep["seeds"][0]["values"][format!("latency_ms.{name}")];
        assert!(swept.is_number() && *swept == single_run["metrics"]["latency_ms"][name], "{name}: {swept}");
    }
}

#[test]
fn chaos_expands_to_the_same_run() {
    let mut scenario: Value = serde_json::from_str(&small_scenario()).expect("JSON");
    scenario["faults"] = serde_json::json!([
        {"at": "100ms", "for": "1500ms", "kind": "chaos", "kinds": ["crash", "cut", "partition"], "rate": 4.0, "each": "200ms"}
    ]);
    let path = temp_file("chaos.json", &scenario.to_string());
    let expanded = netsplit(&["run", &path, "--expand"]);
    assert!(expanded.status.success(), "{}", stderr(&expanded));
    assert!(!stdout(&expanded).contains("chaos"));
    let plain = temp_file("expanded.json", &stdout(&expanded));
    let hash = |path: &str| -> Value {
        let report: Value = serde_json::from_slice(&netsplit(&["run", path, "--json"]).stdout).expect("JSON");
        report["trace_hash"].clone()
    };
    assert_eq!(hash(&path), hash(&plain));
}

/// Returns a scenario in which a client reads a stale value during a partition.
fn partition_scenario(expect: &[&str]) -> String {
    serde_json::json!({
        "version": 1,
        "duration": "12s",
        "system": {"pattern": "eventual_consistency", "algorithm": "anti_entropy_lww", "nodes": 3},
        "workload": {"clients": 2, "read_share": 1.0, "keys": 4},
        "faults": [{"at": "5s", "for": "4s", "kind": "partition", "groups": [["n1", "n2", "c1"], ["n3", "c2"]]}],
        "operations": [
            {"at": "1s", "client": "c1", "f": "write", "key": "x", "value": 7, "node": "n1"},
            {"at": "6s", "client": "c1", "f": "write", "key": "x", "value": 9, "node": "n1"},
            {"at": "7s", "client": "c2", "f": "read", "key": "x", "node": "n3"},
        ],
        "expect": expect,
    })
    .to_string()
}

#[test]
fn the_expect_field_determines_the_exit_code() {
    let (path, passing_path) = (
        temp_file("expect.json", &partition_scenario(&["linearizable"])),
        temp_file("calm.json", &partition_scenario(&["eventual"])),
    );
    let output = netsplit(&["run", &path]);
    assert_eq!(output.status.code(), Some(1), "{}", stdout(&output));
    let message = stderr(&output);
    for part in ["violated: linearizable", "c1 wrote x = 7", "c1 wrote x = 9", "c2 read x = 7"] {
        assert!(message.contains(part), "{message}");
    }
    assert_eq!(netsplit(&["run", &passing_path]).status.code(), Some(0));
    let output = netsplit(&["run", &path, "--json"]);
    assert_eq!(output.status.code(), Some(1));
    let report: Value = serde_json::from_slice(&output.stdout).expect("one JSON object");
    let verdicts = report["verdicts"].as_array().expect("a list");
    let row = |id: &str| verdicts.iter().find(|row| row["promise"] == id).unwrap_or_else(|| panic!("{id}"));
    assert_eq!(
        (row("linearizable")["number"].as_u64(), row("linearizable")["promised"].as_bool()),
        (Some(1), Some(false))
    );
    assert_eq!(row("linearizable")["witness"].as_array().map(Vec::len), Some(3));
    assert_eq!(row("fresh_reads")["number"], 1);
    for id in ["sequential", "monotonic_reads", "eventual", "lost_updates"] {
        assert_eq!(row(id)["number"], 0, "{id}");
    }
    // A sweep counts the verdicts by grade and has the same exit code.
    let sweep = netsplit(&["sweep", &path, "--seeds", "0..6", "--json"]);
    assert_eq!(sweep.status.code(), Some(1));
    assert!(stderr(&sweep).contains("linearizable in 6 of 6 runs, first with seed 0"), "{}", stderr(&sweep));
    let sweep: Value = serde_json::from_slice(&sweep.stdout).expect("JSON");
    assert_eq!(sweep["verdicts"]["linearizable"]["never_promised"], 6);
    let text_output = netsplit(&["sweep", &passing_path, "--seeds", "0..3"]);
    assert!(
        text_output.status.success() && stdout(&text_output).contains("linearizable: not guaranteed in 3")
    );
}

/// Creates a temporary directory for one test.
fn temp_dir(name: &str) -> std::path::PathBuf {
    let path = std::env::temp_dir().join(format!("netsplit-{}-{name}", std::process::id()));
    std::fs::create_dir_all(&path).expect("the temporary folder is writable");
    path
}

#[test]
fn merged_parts_equal_a_single_sweep() {
    let folder = temp_dir("parts");
    let part_path = |name: &str| folder.join(name).to_string_lossy().into_owned();
    let path = temp_file("parts.json", &partition_scenario(&["linearizable"]));
    for (name, seeds) in [("a", "3..7"), ("b", "7..8"), ("c", "8..14"), ("again", "5..9")] {
        let output = netsplit(&["sweep", &path, "--seeds", seeds, "--out", &part_path(name)]);
        assert!(output.status.success() && output.stdout.is_empty(), "{}", stderr(&output));
    }
    let (a, b, c) = (&part_path("a"), &part_path("b"), &part_path("c"));
    for format_flags in [&[][..], &["--json"]] {
        let single_sweep = netsplit(&[&["sweep", &path, "--seeds", "3..14"], format_flags].concat());
        for parts in [vec![a, b, c], vec![c, a, b], vec![b, c, &part_path("again"), a, a]] {
            let parts: Vec<&str> = parts.into_iter().map(String::as_str).collect();
            let merged = netsplit(&[&["merge", "--seeds", "3..14"], format_flags, &parts].concat());
            assert_eq!(merged.status.code(), single_sweep.status.code(), "{}", stderr(&merged));
            assert!(merged.stdout == single_sweep.stdout, "{}", stdout(&merged));
            assert!(
                stderr(&merged).contains(&stderr(&single_sweep))
                    && stderr(&single_sweep).contains("in 11 of 11 runs")
            );
        }
    }
    // No temporary files are left behind.
    assert_eq!(std::fs::read_dir(&folder).expect("the path exists").count(), 4);
}

#[test]
fn merge_rejects_incomplete_or_inconsistent_parts() {
    let folder = temp_dir("odd-parts");
    let part_path = |name: &str| folder.join(name).to_string_lossy().into_owned();
    let path = temp_file("odd-parts.json", &small_scenario());
    for (name, seeds) in [("a", "0..2"), ("c", "3..5")] {
        assert!(netsplit(&["sweep", &path, "--seeds", seeds, "--out", &part_path(name)]).status.success());
    }
    let other = temp_file("other-parts.json", &small_scenario().replace("2s", "1s"));
    assert!(netsplit(&["sweep", &other, "--seeds", "2..3", "--out", &part_path("other")]).status.success());
    let text = std::fs::read_to_string(part_path("a")).expect("the file is accessible");
    let write_part = |name: &str, text: String| {
        std::fs::write(part_path(name), text).expect("the file is accessible");
        part_path(name)
    };
    let events = text.lines().last().and_then(|line| line.split("\"events\":").nth(1)).expect("a number");
    let (a, c) = (part_path("a"), part_path("c"));
    for (parts, expected_message) in [
        (vec![&a, &c], "missing seeds: 2..3"),
        (vec![&a, &part_path("other"), &c], "its scenario does not match"),
        (vec![&a, &part_path("other"), &c], "different fields: duration"),
        (vec![&write_part("cut", text[..text.len() - 40].to_owned())], "line 3"),
        (
            vec![&write_part("short", text.lines().take(2).collect::<Vec<_>>().join("\n"))],
            "before seed 1 of 0..2",
        ),
        (
            vec![&write_part("new", text.replace("\"netsplit_sweep\":1", "\"netsplit_sweep\":2"))],
            "format version 2",
        ),
        (
            vec![&a, &write_part("differs", text.replace(events, &format!("9{events}")))],
            "conflicting results for seed 1",
        ),
        (vec![&path], "not a part file"),
        (vec![&part_path("nowhere")], "nowhere"),
    ] {
        let parts: Vec<&str> = parts.into_iter().map(String::as_str).collect();
        let output = netsplit(&[&["merge"], &parts[..]].concat());
        assert!(
            output.stdout.is_empty() && output.status.code() == Some(2),
            "{expected_message}: {}",
            stdout(&output)
        );
        assert!(stderr(&output).contains(expected_message), "{expected_message}: {}", stderr(&output));
    }
    let missing_end = netsplit(&["merge", &a, "--seeds", "0..9"]);
    assert!(
        missing_end.status.code() == Some(2) && stderr(&missing_end).contains("2..9"),
        "{}",
        stderr(&missing_end)
    );
    // An unwritable output path is reported before any seed runs.
    let unwritable = folder.join("no/such/folder").to_string_lossy().into_owned();
    let unwritable = netsplit(&["sweep", "gallery:no-quorum", "--seeds", "0..1000000", "--out", &unwritable]);
    assert_eq!(unwritable.status.code(), Some(2));
}

#[test]
fn compare_reports_the_first_divergence() {
    let output = netsplit(&["compare", "gallery:mm1-md1", "--json"]);
    assert!(output.status.success(), "{}", stderr(&output));
    let comparison: Value = serde_json::from_slice(&output.stdout).expect("one JSON object");
    assert!(comparison["b"]["title"].as_str().expect("a string").starts_with("M/D/1"));
    let rows = comparison["differences"].as_array().expect("a list");
    let mean =
        rows.iter().find(|row| row["id"] == "latency_ms.mean").expect("mean latency is always compared");
    // At the same load, constant service times cause less queueing than exponential ones.
    assert!(mean["a"].as_f64() > mean["b"].as_f64(), "{mean}");
    assert!(comparison["diverges"]["event"].as_u64().expect("a number") > 0);
    let text_output = stdout(&netsplit(&["compare", "gallery:mm1-md1"]));
    assert!(
        text_output.contains("The runs first differ at event") && text_output.contains("Mean latency"),
        "{text_output}"
    );
    // `--with` replaces the scenario's comparison. Without either, the command fails.
    let text_output = stdout(&netsplit(&["compare", "gallery:six-servers", "--with", "random"]));
    assert!(text_output.starts_with("A: ") && text_output.contains("B: Random"), "{text_output}");
    let no_comparison = netsplit(&["compare", &temp_file("nothing.json", &small_scenario())]);
    assert_eq!(no_comparison.status.code(), Some(2));
    assert!(stderr(&no_comparison).contains("compare"), "{}", stderr(&no_comparison));
}

#[test]
fn a_run_is_exported_in_every_format() {
    let path = temp_file("export.json", &small_scenario());
    let export = |format: &str, extra_args: &[&str]| {
        let output = netsplit(&[&["export", &path, "--format", format], extra_args].concat());
        assert!(output.status.success(), "{}", stderr(&output));
        stdout(&output)
    };
    let lines = export("jsonl", &[]);
    assert!(
        lines.lines().all(|line| serde_json::from_str::<Value>(line).is_ok()) && lines.lines().count() > 50
    );
    let later = export("jsonl", &["--from", "1s", "--until", "1.5s"]);
    let times: Vec<u64> =
        later.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok()?["time"].as_u64()).collect();
    assert!(!times.is_empty() && times.iter().all(|time| (1_000_000_000..=1_500_000_000).contains(time)));
    assert!(export("shiviz", &[]).lines().nth(5).is_some_and(|line| line.contains(" {\"")));
    assert!(export("csv", &[]).starts_with("from_s,"));
    assert!(export("prometheus", &[]).contains("# TYPE netsplit_operations_total counter"));
    let diagram = export("svg", &["--until", "500ms"]);
    assert!(diagram.trim_end().ends_with("</svg>"));
    assert_ne!(diagram, export("svg", &["--from", "400ms", "--until", "500ms"]));
    let (early, thumbnail) = (export("stage", &["--until", "0s"]), export("stage", &[]));
    assert!(thumbnail.trim_end().ends_with("</svg>") && thumbnail != early);
    assert_eq!(netsplit(&["export", &path, "--format", "docx"]).status.code(), Some(2));
}

#[test]
fn accepts_every_url_form_of_the_web_app() {
    let plain = stdout(&netsplit(&["run", "gallery:leader-crash", "--json"]));
    assert!(plain.starts_with('{'), "{plain}");
    for address in [
        "leader-crash",
        "https://example.org/netsplit/?scenario=leader-crash",
        "https://example.org/netsplit/?embed=1&theme=light#scenario=leader-crash",
        "<https://example.org/netsplit/?scenario=leader-crash>.",
    ] {
        assert_eq!(stdout(&netsplit(&["run", address, "--json"])), plain, "{address}");
    }
    let remote = netsplit(&["run", "https://example.org/netsplit/?src=https://example.org/a.json"]);
    assert_eq!(remote.status.code(), Some(2));
    assert!(
        stderr(&remote).contains("https://example.org/a.json, and netsplit does not download"),
        "{}",
        stderr(&remote)
    );
}

#[test]
fn story_reports_the_time_of_each_moment() {
    let story = |moments: Value| {
        let scenario = serde_json::json!({
            "version": 1,
            "duration": "6s",
            "system": {"pattern": "leader_election", "algorithm": "raft", "nodes": 3},
            "faults": [{"at": "2s", "kind": "crash", "role": "server"}, {"at": "3s", "kind": "restart", "role": "server"}],
            "moments": moments,
        });
        let path = temp_file("story.json", &scenario.to_string());
        let (text_output, json) = (netsplit(&["story", &path]), netsplit(&["story", &path, "--json"]));
        let report: Value = serde_json::from_slice(&json.stdout).expect("one JSON object");
        let times =
            report["moments"].as_array().expect("a list").iter().map(|moment| moment["at_ns"].as_u64());
        assert_eq!(text_output.status.code(), json.status.code());
        (times.collect::<Vec<_>>(), stdout(&text_output), text_output.status.code())
    };
    // The condition also holds earlier, but it only counts after the preceding moment.
    let (times, text_output, status) = story(serde_json::json!([
        {"at": "1.9s", "label": "all crash", "text": "All servers are about to crash."},
        {"when": {"event": "notable"}, "text": "One of them is about to be elected."},
        {"at": "5s", "text": "All is well."},
    ]));
    assert_eq!(
        (times[0], times[2], status),
        (Some(1_900_000_000), Some(5_000_000_000), Some(0)),
        "{text_output}"
    );
    assert!(times[1].is_some_and(|times| (3_000_000_000..5_000_000_000).contains(&times)), "{times:?}");
    assert!(text_output.contains("1.900 s  all crash"), "{text_output}");
    let (times, text_output, status) = story(serde_json::json!([
        {"when": {"metric": "no_such_number", "above": 1}, "text": "Nothing of this name is about to rise."},
        {"when": {"event": "broken"}, "text": "A connection is about to break while all is well."},
        {"at": "1s", "text": "All is well."},
    ]));
    assert_eq!((times, status), (vec![None, None, Some(1_000_000_000)], Some(1)), "{text_output}");
}
