//! Which faults the ring survives, how the others are graded, and the remedy.

use netsplit_lab::Experiment;
use netsplit_lab::Grade::{AssumptionBroken, Broken, Kept};
use netsplit_lab::present::frame::inspect_node;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{advance, run_seed, run_until};
use netsplit_testkit::quick_or_soak;
use netsplit_testkit::results::{assert_no_broken_promise, counter, verdict};
use serde_json::{Value, json};

fn a_minute_after(fault: &Value) -> Experiment {
    run_until(&json!({"system": "chord", "duration": "70s", "faults": [fault]}), 60 * SECOND)
}

fn is_one_correct_ring(run: &Experiment) -> bool {
    counter(run, "outdated_nodes") == 0
        && run.frame().nodes.iter().all(|node| !node.is_present() || node.state == "Member")
}

fn assert_needs_rebuilding(mut run: Experiment) {
    assert_eq!(verdict(&run, "one_ring").verdict, AssumptionBroken);
    let remedy = run.checks().remedy().expect("a remedy");
    run.edit().inject_action(remedy.to_action()).expect("valid");
    advance(&mut run, 70 * SECOND);
    assert_eq!(
        (counter(&run, "rings"), counter(&run, "outdated_nodes"), run.checks().remedy()),
        (1, 0, None)
    );
    assert_no_broken_promise(&run);
}

#[test]
fn a_partition_can_leave_two_rings_that_never_merge() {
    let side = ["n1", "n14", "n32", "n42", "n51"];
    let run = a_minute_after(&json!({"at": "1s", "for": "15s", "kind": "partition", "groups": [side]}));
    assert_eq!((counter(&run, "rings"), run.checks().unmet_watched_assumption(run.now())), (2, None));
    assert_needs_rebuilding(run);
}

#[test]
fn crashes_that_empty_a_list_are_outside_the_assumptions() {
    for fault in [
        json!({"at": "1s", "kind": "crash", "nodes": ["n14", "n21"]}),
        json!({"at": "1s", "for": "1s", "kind": "crash", "all": true}),
    ] {
        let run = a_minute_after(&fault);
        assert!(run.checks().unmet_watched_assumption(run.now()).is_some());
        assert_needs_rebuilding(run);
    }
}

#[test]
fn a_crash_that_breaks_the_ring_is_reported_before_any_node_notices() {
    let document = json!({"system": {"algorithm": "chord", "params": {"stabilize": "1h", "lookup_interval": "0s"}},
        "faults": [{"at": "1s", "kind": "crash", "nodes": ["n14", "n21"]}]});
    assert_eq!(verdict(&run_until(&document, 2 * SECOND), "one_ring").verdict, AssumptionBroken);
}

#[test]
fn a_node_returns_after_a_restart_or_a_false_suspicion() {
    for (kind, length) in [("crash", "1ms"), ("crash", "10s"), ("pause", "10s"), ("partition", "10s")] {
        let run = a_minute_after(&json!({"at": "1s", "for": length, "kind": kind, "node": "n14"}));
        assert_eq!((verdict(&run, "one_ring").verdict, counter(&run, "outdated_nodes")), (Kept, 0), "{kind}");
        assert_eq!(inspect_node(&run, 1).facts[0].value, "n14, n21", "{kind}");
    }
}

#[test]
fn churn_within_the_assumptions_ends_in_a_correct_ring() {
    let joins = ["n9", "n10", "n11", "n63"].map(|node| json!({"at": "3s", "kind": "add_node", "node": node}));
    let (seeds, mut survivals) = (quick_or_soak(20, 2000), 0);
    for seed in 0..seeds {
        let document = json!({"duration": "90s", "actions": joins, "network": {"latency": "100ms"},
            "system": {"algorithm": "chord", "params": {"successors": 2 + seed % 3, "stabilize": "1s"}},
            "faults": [{"at": "1s", "for": "20s", "kind": "chaos", "kinds": ["crash"], "rate": 0.5, "each": "2s"}]});
        let run = run_seed(&document, seed);
        assert_no_broken_promise(&run);
        if verdict(&run, "one_ring").verdict == Kept {
            survivals += 1;
            assert!(is_one_correct_ring(&run), "seed {seed}");
        }
    }
    assert!(survivals > seeds / 2, "{survivals}");
}

#[test]
fn after_any_faults_the_ring_heals_or_its_remedy_works() {
    let kinds = ["crash", "pause", "partition", "one_way", "loss", "duplicate", "reorder", "latency"];
    for seed in 0..quick_or_soak(20, 2000) {
        let document = json!({"seed": seed, "duration": "100s", "system": {"algorithm": "chord", "nodes": 3 + seed % 9},
            "faults": [{"at": "1s", "for": "20s", "kind": "chaos", "kinds": kinds, "rate": 1, "each": "5s", "max_at_once": 3}]});
        let mut run = run_until(&document, 70 * SECOND);
        if let Some(remedy) = run.checks().remedy() {
            run.edit().inject_action(remedy.to_action()).expect("valid");
        }
        advance(&mut run, 100 * SECOND);
        assert_no_broken_promise(&run);
        assert!(is_one_correct_ring(&run), "seed {seed}");
    }
}

#[test]
fn a_node_can_join_at_time_zero() {
    let document = json!({"system": "chord", "actions": [{"at": "0s", "kind": "add_node", "node": "n26"}]});
    let run = run_until(&document, 15 * SECOND);
    assert_eq!(verdict(&run, "one_ring").verdict, Kept);
    assert!(is_one_correct_ring(&run));
}

#[test]
fn stale_lists_split_a_large_ring_if_a_node_joins_and_crashes_in_every_gap() {
    let ring = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
    let action =
        |ms: u32, kind, id: u32| json!({"at": format!("{ms}ms"), "kind": kind, "node": format!("n{id}")});
    let actions = ring.map(|id| {
        [
            action(1000, "add_node", id + 1),
            action(2000, "stabilize", id + 1),
            action(3000 + 50 * id, "stabilize", id),
        ]
    });
    for (bug, expected) in [("stale_list", (Broken, 2)), ("none", (Kept, 1))] {
        let document = json!({"actions": actions.concat(),
            "system": {"algorithm": "chord", "params": {"broken": bug, "stabilize": "1h"}},
            "faults": [{"at": "7s", "kind": "crash", "nodes": ring.map(|id| format!("n{}", id + 1))}]});
        let run = run_until(&document, 8 * SECOND);
        assert_eq!((verdict(&run, "one_ring").verdict, counter(&run, "rings")), expected);
    }
}
