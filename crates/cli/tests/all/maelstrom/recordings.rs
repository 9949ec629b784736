//! Replaying the recordings of real processes.

use std::fs;

use serde_json::Value;

use crate::maelstrom::{assert_output, json_report, netsplit, run_test, saved_file, temp_dir};

#[test]
fn a_replay_delivers_the_messages_that_the_processes_really_read() {
    let output = run_test(
        "-w lin-kv --bin python/node.py --node-count 3 --time-limit 3 --rate 200 --latency 1 --latency-dist exponential \
         --nemesis pause,partition,loss --nemesis-interval 0.3 --json -- lin-kv --trace",
    );
    let report = json_report(&output, 0);
    let replay =
        netsplit(&["maelstrom", "replay", saved_file(&report), "--json", "--log-stderr", "--log-net-recv"]);
    assert_eq!(json_report(&replay, 0)["trace_hash"], report["trace_hash"]);
    let log = String::from_utf8_lossy(&replay.stderr);
    let bodies = |marker: String| -> Vec<Value> {
        let messages = log.lines().filter_map(|line| line.split_once(&marker));
        messages.map(|(_, json)| serde_json::from_str::<Value>(json).expect("JSON")["body"].take()).collect()
    };
    for node in ["n0", "n1", "n2"] {
        let (live, replayed) = (bodies(format!("{node} read ")), bodies(format!("{node} recv ")));
        assert!(live.len() > 5 && replayed.starts_with(&live), "{log}");
    }
}

#[test]
fn a_recording_keeps_its_verdict_and_cannot_be_changed() {
    let report =
        json_report(&run_test("-w echo --bin python/faulty.py --nodes n1 --time-limit 1 --json -- wrong"), 1);
    let file = saved_file(&report);
    assert_eq!(report["failures"][0]["id"], "wrong_echo");
    assert_eq!(
        json_report(&netsplit(&["maelstrom", "replay", file, "--json"]), 1)["failures"],
        report["failures"]
    );
    assert_output(&netsplit(&["export", file, "--format", "svg"]), 0, &["<svg"]);

    for arguments in [
        &["run", file, "--seed", "2"][..],
        &["run", file, "--set", "availability=1"],
        &["sweep", file, "--seeds", "0..2"],
        &["find", file],
        &["shrink", file],
        &["compare", file, "--with", "code_unique_ids"],
    ] {
        assert_output(&netsplit(arguments), 2, &["can only be replayed"]);
    }
    assert_output(&netsplit(&["link", "encode", file]), 2, &["Share the file"]);

    let text = fs::read_to_string(file).expect("the file exists");
    assert!(!text.contains("faulty.py"));
    let copy = temp_dir("damaged").join("recording.jsonl");
    for (contents, exit_code, expected) in [
        (text.replace('\n', "\r\n") + &" ".repeat(2 << 20), 1, "The run is invalid"),
        (text.replace("wrong", "right"), 2, "has been edited"),
        (text.lines().take(3).collect::<Vec<_>>().join("\n"), 2, "incomplete"),
        (text.replace(",\"n0\",", ",\"n7\","), 2, "line 3"),
        (text.replace("recording\":1", "recording\":2"), 2, "different version"),
        (text.replace("\"system\":{", "\"system\":{\"bin\":\"true\","), 2, "system.bin"),
    ] {
        fs::write(&copy, contents).expect("the file is writable");
        assert_output(&netsplit(&["maelstrom", "replay", &copy.to_string_lossy()]), exit_code, &[expected]);
    }
}

/// Users keep their recordings. If a new semantics number makes this fail, keep replaying the old ones correctly
/// instead of replacing the file.
#[test]
fn a_released_recording_still_opens() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/all/maelstrom/recording-v1.jsonl");
    let report = json_report(&netsplit(&["maelstrom", "replay", file, "--json"]), 0);
    assert_eq!(report["operations"]["ok"], 18);
    assert_eq!(report["latency"]["median"], 30_613_354);
}
