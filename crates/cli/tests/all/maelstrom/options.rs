//! The command line of `maelstrom test`.

use serde_json::Value;

use crate::maelstrom::{WORKLOADS, assert_output, json_report, run_test, saved_file};

#[test]
fn accepts_the_options_of_the_gossip_glomers_challenges() {
    for options in [
        "echo --nodes n1 --time-limit 10 --log-stderr",
        "unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition",
        "broadcast --node-count 5 --time-limit 20 --rate 100 --latency 100 --topology tree4",
        "g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition",
        "kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
        "txn-rw-register --node-count 2 --concurrency 2n --consistency-models read-uncommitted --availability total",
        "txn-rw-register --node-count 2 --concurrency 2n --consistency-models read-committed --nemesis partition",
    ] {
        let (_, file) = WORKLOADS.iter().find(|(name, _)| options.starts_with(name)).expect("a workload");
        // A repeated option replaces the earlier value, which shortens the run.
        let output =
            run_test(&format!("-w {options} --bin js/{file} --time-limit 1 --rate 40 --recovery-time 0.5"));
        assert_output(&output, 0, &["The run is valid.", "scenario.json"]);
    }
}

#[test]
fn options_reach_the_saved_scenario() {
    let output = run_test(
        "-w txn-list-append --bin js/store.js --json --node-count 2 --concurrency 3n --time-limit 2 --rate 7 --seed 9 \
         --test-count 2 --latency 3 --latency-dist exponential --key-count 2 --max-txn-length 3 \
         --max-writes-per-key 5 --nemesis partition,pause --nemesis-interval 0.2",
    );
    let text = std::fs::read_to_string(saved_file(&json_report(&output, 0))).expect("the file exists");
    let scenario: Value = serde_json::from_str(&text).expect("JSON");
    for (pointer, expected) in [
        ("/seed", 10.0),
        ("/system/nodes", 2.0),
        ("/system/params/key_count", 2.0),
        ("/system/params/max_txn_length", 3.0),
        ("/system/params/max_writes_per_key", 5.0),
        ("/workload/clients", 6.0),
        ("/workload/rate", 7.0),
    ] {
        assert_eq!(scenario.pointer(pointer).and_then(Value::as_f64), Some(expected), "{pointer}");
    }
    assert!(["exponential", "\"pause\"", "lib/peer.js"].iter().all(|part| text.contains(part)), "{text}");
}

#[test]
fn bad_input_exits_with_2_and_names_the_cause() {
    for (options, expected) in [
        ("–-nemesis partition", "Retype it as --nemesis"),
        ("verbose", "put them after \"--\""),
        ("-- verbose", "--process"),
        ("-w gset", "g-set"),
        ("--nemesis flood", "partition"),
        ("--node-count 0", "--node-count"),
        ("--time-limit -1", "--time-limit"),
        ("--rate NaN", "--rate"),
        ("--availability 2", "--availability"),
        ("--consistency-models strong", "--consistency-models"),
        ("--bin missing.js", "missing.js"),
        ("--bin ./missing", "could not start ./missing"),
        ("--bin ./js", "This is a folder"),
    ] {
        assert_output(&run_test(&format!("-w echo --bin js/stateless.js {options}")), 2, &[expected]);
    }
}
