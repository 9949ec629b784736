//! The list of active faults agrees with the timeline's blocks, and with what the simulator does to each node.

use netsplit_lab::present::frame::BadgeFrame;
use netsplit_lab::{Experiment, FaultBlock, gallery};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::{documents, for_each_in_parallel, sample, stories};
use serde_json::{Value, json};

/// The kinds of fault that the picture shows as a badge on each affected node.
const BADGES: [&str; 7] =
    ["crash", "pause", "slow", "disk_stalled", "disk_full", "clock_offset", "clock_drift"];

fn assert_agreement(experiment: &Experiment, name: &str) {
    let (now, active, frame) = (experiment.now(), experiment.active_faults(), experiment.frame());
    let context = format!("{name} at {now} ns: {active:?}");
    if now < experiment.duration() {
        let indices = |blocks: &[FaultBlock]| blocks.iter().map(|block| block.index).collect::<Vec<_>>();
        let mut blocks = experiment.faults();
        blocks.retain(|block| !block.no_effect && (block.from..block.to).contains(&now));
        assert_eq!(indices(&active), indices(&blocks), "{context}");
    }
    // The frame is drawn from the simulator's own state, which also has the faults that do nothing.
    let no_ops: Vec<FaultBlock> = experiment.faults().into_iter().filter(|block| block.no_effect).collect();
    let is_listed = |kind: &str| active.iter().any(|block| block.kind == kind);
    let is_comparable = |kind: &str| no_ops.iter().all(|block| block.kind != kind);
    for kind in BADGES.into_iter().filter(|kind| is_comparable(kind)) {
        let is_shown = frame
            .nodes
            .iter()
            .any(|node| node.badges.iter().any(|BadgeFrame { kind: badge, .. }| badge == kind));
        assert_eq!(is_listed(kind), is_shown, "{kind} in {context}");
    }
    assert_eq!(is_listed("partition"), !frame.partitions.is_empty(), "{context}");
}

/// Compares them just before, at and after each start and end of a fault.
fn assert_agreement_throughout(mut experiment: Experiment, name: &str) {
    let edges = experiment.faults().into_iter().flat_map(|block| [block.from, block.to]);
    let mut times: Vec<u64> =
        edges.flat_map(|time| [time.saturating_sub(1), time, time + MILLISECOND]).collect();
    // Running on to the end for the sake of a permanent fault would take most of the time.
    times.retain(|time| (1..experiment.duration() - 1).contains(time));
    times.sort_unstable();
    for time in times {
        documents::advance(&mut experiment, time);
        assert_agreement(&experiment, name);
    }
}

#[test]
fn active_faults_agree_with_the_simulator_in_every_story() {
    let with_faults = gallery().iter().filter(|entry| !stories::story(entry.id).faults.is_empty());
    for_each_in_parallel(sample(sample(with_faults)), |entry| {
        assert_agreement_throughout(stories::open(&stories::story(entry.id)), entry.id);
    });
}

fn raft(faults: &Value) -> Experiment {
    documents::open(
        &json!({"duration": "8s", "system": "raft", "workload": {"clients": 1}, "faults": faults}),
    )
}

/// The labels of the active faults at each of these seconds.
fn labels_at<const N: usize>(faults: &Value, seconds: [u64; N]) -> [String; N] {
    assert_agreement_throughout(raft(faults), &faults.to_string());
    let mut experiment = raft(faults);
    seconds.map(|second| {
        documents::advance(&mut experiment, second * SECOND);
        let labels: Vec<String> = experiment.active_faults().into_iter().map(|fault| fault.label).collect();
        labels.join(", ").to_lowercase()
    })
}

#[test]
fn a_restart_ends_a_crash_or_a_pause_on_its_own_nodes() {
    for kind in ["crash", "pause"] {
        let faults = json!([
            {"at": "1s", "kind": kind, "nodes": ["n2", "n3"]},
            {"at": "2s", "kind": "restart", "node": "n3"},
            {"at": "3s", "kind": "restart", "node": "n2"}]);
        assert_eq!(
            labels_at(&faults, [1, 2, 3]),
            [format!("{kind} n2 n3"), format!("{kind} n2"), String::new()]
        );
        assert_eq!(raft(&faults).faults()[0].to, 3 * SECOND);
    }
}

#[test]
fn the_scheduled_end_of_a_restarted_fault_does_not_end_a_later_one() {
    for kind in ["crash", "pause"] {
        let faults = json!([
            {"at": "1s", "for": "4s", "kind": kind, "node": "n3"},
            {"at": "2s", "kind": "restart", "node": "n3"},
            {"at": "3s", "for": "4s", "kind": kind, "node": "n3"}]);
        assert_eq!(labels_at(&faults, [2, 6, 7]), [String::new(), format!("{kind} n3"), String::new()]);
    }
}

#[test]
fn only_a_run_with_a_restart_may_have_changed_since_engine_5() {
    let warnings = |kind: &str| {
        let faults =
            json!([{"at": "1s", "kind": "pause", "node": "n1"}, {"at": "2s", "kind": kind, "node": "n1"}]);
        let semantics = json!({"engine": 5, "algorithm": 1});
        let scenario =
            json!({"duration": "3s", "system": "crdt_set", "semantics": semantics, "faults": faults});
        documents::open(&scenario).diagnostics().document_warnings().len()
    };
    assert_eq!(warnings("restart"), warnings("crash") + 1);
}

#[test]
fn only_a_run_with_a_power_cut_may_have_changed_since_engine_6() {
    let warnings = |host: bool| {
        let faults = json!([{"at": "1s", "kind": "crash", "node": "n1", "host": host}]);
        let semantics = json!({"engine": 6, "algorithm": 1});
        let scenario =
            json!({"duration": "3s", "system": "crdt_set", "semantics": semantics, "faults": faults});
        documents::open(&scenario).diagnostics().document_warnings().len()
    };
    assert_eq!(warnings(true), warnings(false) + 1);
}

#[test]
fn a_fault_stays_active_until_something_ends_it() {
    // The restart comes too early for the crash, and does nothing for a disk.
    let faults = json!([
        {"at": "1s", "kind": "disk_stalled", "node": "n3"},
        {"at": "2s", "kind": "restart", "node": "n3"},
        {"at": "3s", "kind": "crash", "node": "n3"}]);
    let [before, at_end] = labels_at(&faults, [2, 8]);
    assert!(!before.is_empty() && at_end == format!("{before}, crash n3"), "{before}; {at_end}");
}

#[test]
fn a_pause_that_finds_its_node_down_takes_effect_when_the_node_starts() {
    let faults = json!([
        {"at": "1s", "for": "2s", "kind": "crash", "node": "n3"},
        {"at": "2s", "for": "4s", "kind": "pause", "node": "n3"}]);
    assert_eq!(labels_at(&faults, [4, 6]), ["pause n3", ""]);
}

#[test]
fn a_restart_ends_a_crash_in_a_part_of_a_design() {
    let design = documents::run(&json!({"duration": "3s", "systems": [
            {"name": "users", "system": "users", "params": {"rate": 5}, "calls": "app"},
            {"name": "app", "system": "service", "steps": [{"do": "write", "to": "db"}]},
            {"name": "db", "system": "postgresql"}],
        "faults": [{"at": "1s", "kind": "crash", "node": "db.n3"}, {"at": "2s", "kind": "restart", "node": "db"}]}));
    assert_eq!(design.faults()[0].to, 2 * SECOND);
    assert_eq!(design.part("db").expect("a part").faults()[0].to, 2 * SECOND);
}
