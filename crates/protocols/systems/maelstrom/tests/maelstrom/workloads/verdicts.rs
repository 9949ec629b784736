//! The results of a workload at the cursor, after edits, and in sweeps.

use netsplit_lab::Grade;
use netsplit_lab::batch::sweep::run_seed;
use netsplit_lab::check::code::{Validity, code_results};
use netsplit_scenario::{Duration, Fault, Scenario, Target};
use serde_json::json;

use super::{assert_fails, assert_valid, run, run_with_bug, scenario, with_bug};

/// Only n0 ever returns the value 3.
fn lossy_broadcast() -> Scenario {
    let bug = "if (peer.id != 'n0') body.messages = body.messages?.filter((value) => value != 3)";
    scenario("broadcast", json!({"node_count": 3, "rate": 20}), &with_bug("broadcast", bug))
}

#[test]
fn results_follow_the_cursor() {
    let mut experiment = run(&lossy_broadcast());
    let failure = assert_fails(&experiment, "lost_value");
    assert!(failure.sentence.starts_with("Value 3 was acknowledged by n"), "{}", failure.sentence);
    assert!(failure.sentence.ends_with("but the final reads of n1 and n2 lack it."), "{}", failure.sentence);
    assert_eq!(experiment.checks().consistency().unwrap().grade, Grade::Broken);
    let at_end = code_results(&experiment).unwrap();

    experiment.seek(failure.time - 1);
    let before = code_results(&experiment).unwrap();
    assert_eq!((before.validity, before.operations.ok), (Validity::Unknown, at_end.operations.ok - 3));
    assert_eq!(experiment.checks().consistency().unwrap().grade, Grade::Kept);
    assert_eq!(experiment.checks().violations().len(), 1, "the timeline keeps its mark");

    let mut fork = experiment.fork();
    fork.seek(fork.duration());
    assert_eq!(code_results(&fork).unwrap(), at_end);
}

#[test]
fn a_fault_during_the_recovery_time_leaves_the_run_undecided() {
    let mut scenario = scenario("g-set", json!({}), &with_bug("g-set", ""));
    let mut partition = Fault::new(Duration::from_millis(100), "partition");
    partition.target = Target::Groups(vec![vec!["n0".into()], vec!["n1".into()]]);
    scenario.faults.push(partition);
    let mut experiment = run(&scenario);
    let results = code_results(&experiment).unwrap();
    assert_eq!(results.validity, Validity::Unknown);
    assert!(results.undecided.unwrap().contains("during the recovery time"));
    assert_eq!(experiment.checks().violation_grades(), [Grade::AssumptionBroken]);

    experiment.edit().remove_fault(0);
    experiment.seek(experiment.duration());
    assert_valid(&experiment);
}

#[test]
fn a_node_cannot_pass_by_refusing_its_final_read() {
    let bug = "if (body.value && peer.id == 'n1') return reject(dest, body, 11)";
    let results = code_results(&run_with_bug("g-set", json!({}), bug)).unwrap();
    assert_eq!(results.validity, Validity::Unknown);
    assert!(results.undecided.unwrap().starts_with("No final read succeeded on n1"));
}

#[test]
fn a_failed_node_makes_the_run_invalid() {
    for (id, bug) in [
        ("node_crashed", "if (peer.id == 'n1' && body.echo) throw new Error('oops')"),
        ("malformed_output", "if (peer.id == 'n1') console.log('hello')"),
        ("no_init", "if (peer.id == 'n1') return"),
    ] {
        let experiment = run_with_bug("echo", json!({"rate": 10}), bug);
        let results = code_results(&experiment).unwrap();
        assert_eq!(results.validity, Validity::Invalid, "{id}");
        assert_eq!((results.failures[0].id, &results.failures[0].nodes[..]), (id, &["n1".to_owned()][..]));
        assert!(
            experiment
                .report()
                .verdicts
                .iter()
                .any(|it| it.promise == "nodes_run" && it.verdict == Grade::Broken)
        );
    }
}

#[test]
fn a_node_that_is_still_starting_at_the_end_has_a_witness() {
    let experiment = run_with_bug("echo", json!({"rate": 10}), "if (peer.id == 'n1') return");
    assert_fails(&experiment, "no_init");
    assert_eq!(code_results(&experiment).unwrap().failures.len(), 1);
}

#[test]
fn sweeps_get_the_verdicts_and_the_metrics() {
    let result = run_seed(&lossy_broadcast(), 7).unwrap();
    assert_eq!(result.violated, ["no_lost_values"]);
    assert!(result.values["messages_per_operation"] > 1.0);
    assert!(result.values["stable_latency_max_ms"] <= 100.0, "the nodes gossip every 100 ms");
}
