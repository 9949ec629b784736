//! Raft as in the paper's figures, where a new leader appends no no-op.

use netsplit_checker::Outcome;
use netsplit_lab::Experiment;
use netsplit_lab::present::narration::caption;
use netsplit_testkit::{documents, results, seeds};
use serde_json::{Value, json};

use crate::raft::harness::{Setting, VARIANTS, Variant, run_random_schedule};

/// n5 replicates a write to every server, and crashes before it learns of that.
fn uncommitted_write(params: &Value) -> Value {
    let eager = json!({"election_min": "100ms", "election_max": "100ms"});
    json!({
        "duration": "5s",
        "system": {"algorithm": "raft", "nodes": 5, "params": params, "overrides": {"n5": eager}},
        "network": {"latency": "10ms"},
        "workload": {"clients": 2, "start": "1h", "retries": 0},
        "operations": [{"at": "1s", "client": "c1", "f": "write", "key": "x", "value": 1, "node": "n5"}],
        "faults": [{"at": "1028ms", "kind": "crash", "node": "n5"}],
    })
}

fn committed(run: &Experiment) -> u64 {
    results::counter(run, "committed")
}

fn has_logged(run: &Experiment, text: &str) -> bool {
    run.event_log().entries(0, usize::MAX).iter().any(|entry| entry.sentence.contains(text))
}

#[test]
fn an_entry_of_an_earlier_term_stays_uncommitted() {
    assert!(committed(&documents::run(&uncommitted_write(&json!({})))) > 0);
    let run = documents::run(&uncommitted_write(&json!({"no_op": false})));
    assert_eq!(committed(&run), 0);
    let text = caption(&run).statement.text;
    assert!(text.contains("cannot commit an entry from an earlier term"), "{text}");
    results::assert_no_broken_promise(&run);
}

#[test]
fn a_read_commits_the_earlier_entry_and_returns_it() {
    for reads in ["log", "read_index", "lease"] {
        let mut document = uncommitted_write(&json!({"no_op": false, "reads": reads}));
        let read = json!({"at": "3s", "client": "c2", "f": "read", "key": "x", "node": "n1"});
        document["operations"].as_array_mut().expect("a list").push(read);
        let run = documents::run(&document);
        assert_eq!(results::outcomes_of(&run, "c2"), [Outcome::Ok(Some(1))], "{reads}");
        assert_eq!(has_logged(&run, "before it answers a read"), reads != "log", "{reads}");
    }
}

#[test]
fn a_membership_change_first_commits_an_entry_of_the_new_term() {
    for membership in ["single", "joint"] {
        let mut document = uncommitted_write(&json!({"no_op": false, "membership": membership}));
        document["actions"] = json!([{"at": "3s", "kind": "remove_silent"}]);
        let run = documents::run(&document);
        assert!(has_logged(&run, "before it changes the membership"), "{membership}");
        assert!(has_logged(&run, "removes n5 from the voters"), "{membership}");
    }
}

#[test]
fn every_variant_is_safe_under_random_schedules() {
    let (seeds, mut reads) = (seeds(18, 270), 0);
    for seed in seeds.range() {
        let variant = &VARIANTS[seed as usize % VARIANTS.len()];
        let settings = [variant.settings, &[("no_op", Setting::Off)]].concat().leak();
        match run_random_schedule(seed, &Variant { settings, ..*variant }, "none") {
            Ok(stats) => reads += stats.reads,
            Err(error) => panic!("{}, seed {seed}: {error}", variant.name),
        }
    }
    assert!(reads > 25 * seeds.count, "{reads}");
}
