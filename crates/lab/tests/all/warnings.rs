//! Warnings about documents that are valid but probably mistaken.

use netsplit_lab::catalog::declarations;
use netsplit_lab::present::frame::FactFrame;
use netsplit_lab::scenario::{BreakpointSpec, Duration, read};
use netsplit_lab::{Experiment, Grade, Options, gallery};
use netsplit_testkit::{documents, stories};
use serde_json::json;

#[test]
fn entries_after_the_end_of_the_run_get_a_warning() {
    let crash = |at: &str| json!({"at": at, "kind": "crash", "node": "n1"});
    let experiment = stories::open(&documents::validate(&json!({
        "version": 1,
        "duration": "10s",
        "system": {"pattern": "leader_election", "algorithm": "raft"},
        "faults": [crash("9999ms"), crash("10s"), crash("2m")],
        "operations": [{"at": "11s", "client": "c1", "f": "read"}],
        "branches": [{"name": "late", "from": "1s", "faults": [crash("12s")]}],
    })));
    let warnings = experiment.diagnostics().document_warnings();
    let paths: Vec<_> = warnings.iter().filter_map(|warning| warning.split(' ').next()).collect();
    assert_eq!(paths, ["faults[1]", "faults[2]", "operations[0]", "branches[0].faults[0]"]);
    assert!(warnings[1].contains("scheduled for 2m, but the run ends at 10s"), "{}", warnings[1]);
}

#[test]
fn a_scenario_that_was_saved_with_other_semantics_gets_a_warning() {
    let mut saved = stories::open(&documents::validate(&json!({"system": "raft"}))).scenario();
    assert!(stories::open(&saved).diagnostics().document_warnings().is_empty());
    saved.semantics.as_mut().unwrap().algorithm -= 1;
    let warnings = stories::open(&saved).diagnostics().document_warnings();
    assert!(matches!(&warnings[..], [only] if only.contains("a different version")), "{warnings:?}");
}

#[test]
fn a_fault_on_the_leader_of_a_leaderless_system_gets_a_warning() {
    let faults = json!([{"at": "1s", "kind": "crash", "node": "leader"}]);
    let warnings = stories::open(&documents::validate(&json!({"system": "cassandra", "faults": faults})))
        .diagnostics()
        .document_warnings();
    assert!(matches!(&warnings[..], [only] if only.contains("cassandra never has one")), "{warnings:?}");
    assert!(
        stories::open(&documents::validate(&json!({"system": "kafka", "faults": faults})))
            .diagnostics()
            .document_warnings()
            .is_empty()
    );
}

#[test]
fn a_condition_on_something_that_the_system_lacks_gets_a_warning() {
    let fact = |fact: &str, value: &str| json!({"fact": fact, "becomes": value, "node": "n1"});
    for (system, condition, expected) in [
        ("raft", json!({"metric": "faild", "above": 1}), r#"no metric "faild". Did you mean "failed"?"#),
        ("raft", json!({"metric": "smallest_isr", "below": 2}), "Available: "),
        ("raft", json!({"message": "AppendEntry"}), r#"Did you mean "AppendEntries"?"#),
        ("raft", fact("state", "leader"), r#"Did you mean "Leader"?"#),
        ("raft", fact("state", "Primary"), "no such value"),
        ("cassandra", fact("state", "Leader"), "no such value"),
        ("raft", fact("Voted for", "n2"), r#"Did you mean "voted for"?"#),
        ("raft", fact("Color", "3"), r#"has a fact named "Color""#),
        ("raft", fact("caption", "epoch 3"), "no such value"),
    ] {
        let warnings = stories::open(&documents::validate(&json!({
            "system": system,
            "duration": "1s",
            "moments": [{"when": condition, "text": "Now."}],
            "view": {"breakpoints": [condition]},
            "lesson": {"steps": [{"text": "Try it.", "goal": {"text": "Do it.", "when": [condition]}}]},
        })))
        .diagnostics()
        .condition_warnings();
        let paths: Vec<_> = warnings.iter().filter_map(|warning| warning.split(' ').next()).collect();
        assert_eq!(
            paths,
            ["moments[0].when", "view.breakpoints[0]", "lesson.steps[0].goal.when[0]"],
            "{condition}"
        );
        assert!(warnings.iter().all(|warning| warning.contains(expected)), "{}", warnings[0]);
    }
}

/// Sets a breakpoint on every fact that a system's nodes show, in a run too short to observe any of them.
#[test]
fn facts_that_a_system_can_show_get_no_warning() {
    let mut warnings = Vec::new();
    for algorithm in netsplit_protocols::registry::algorithms() {
        let mut scenario = netsplit_lab::default_scenario(algorithm.pattern.id, algorithm.id);
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.seek(3_000_000_000);
        scenario.duration = Duration(1);
        for node in experiment.frame().nodes.iter().filter(|node| node.name.ends_with('1')) {
            for FactFrame { label: fact, value } in
                netsplit_lab::present::breakpoint_choices::fact_choices(&experiment, node.id)
            {
                // Use a number for other facts, because values that clients write are only known during the
                // run.
                let value = if fact == "state" { value } else { "1".to_owned() };
                let (fact, becomes, node) = (Some(fact), Some(value), Some(node.name.clone()));
                scenario.view.breakpoints =
                    vec![BreakpointSpec { fact, becomes, node, ..Default::default() }];
                warnings.extend(
                    Experiment::open_with(&scenario, Options::LIGHTWEIGHT)
                        .iter()
                        .flat_map(|experiment| experiment.diagnostics().condition_warnings()),
                );
            }
        }
    }
    assert!(warnings.is_empty(), "{warnings:#?}");
}

#[test]
fn no_story_or_lesson_gets_a_warning() {
    let mut warnings = Vec::new();
    for entry in gallery::gallery().iter().chain(gallery::lessons()) {
        let experiment = Experiment::open_with(
            &read(entry.json, declarations::catalog()).expect("valid"),
            Options::LIGHTWEIGHT,
        )
        .expect("it runs");
        warnings.extend(
            experiment.diagnostics().all_warnings().iter().map(|warning| format!("{}: {warning}", entry.id)),
        );
    }
    assert!(warnings.is_empty(), "{warnings:#?}");
}

fn ignored_settings(document: &serde_json::Value) -> Vec<String> {
    documents::open(document).diagnostics().ignored_settings()
}

#[test]
fn a_default_that_a_small_cluster_cannot_provide_gets_no_warning() {
    assert_eq!(ignored_settings(&json!({"system": {"algorithm": "redis_cluster", "nodes": 3}})), [""; 0]);
}

#[test]
fn a_count_that_the_cluster_cannot_provide_gets_a_warning() {
    for (algorithm, nodes, param, max, expected) in [
        ("redis_cluster", 6, "replicas", 1, "6 nodes are too few"),
        (
            "cache_servers",
            3,
            "copies",
            3,
            "is set to 4, but the number of nodes and the other settings allow only 3",
        ),
        ("hdfs", 4, "replication", 4, "allow only 4"),
        ("kafka", 3, "replication", 3, "allow only 3"),
        ("kafka", 4, "offsets_replication", 4, "allow only 4"),
        ("dynamo", 4, "copies", 4, "allow only 4"),
        ("dynamo", 6, "write", 3, "allow only 3"),
        ("quorum_registers", 5, "r", 3, "allow only 3"),
        ("single_leader", 3, "confirmations", 2, "allow only 2"),
        ("ceph", 6, "size", 3, "allow only 3"),
        ("ceph", 6, "min_size", 3, "allow only 3"),
        ("search", 8, "replicas", 2, "the last shard gets only 2"),
        ("mongodb_sharded", 6, "members", 3, "the last shard gets only 2"),
    ] {
        let warnings = |value: u32| {
            ignored_settings(
                &json!({"system": {"algorithm": algorithm, "nodes": nodes, "params": {param: value}}}),
            )
        };
        assert_eq!(warnings(max), [""; 0], "{algorithm} {param}");
        let found = warnings(max + 1);
        assert!(matches!(&found[..], [only] if only.contains(expected)), "{algorithm} {param}: {found:?}");
    }
}

#[test]
fn a_shared_setting_that_one_node_overrides_gets_a_warning() {
    let warnings = |algorithm: &str, params| {
        ignored_settings(&json!({"system": {"algorithm": algorithm, "overrides": {"n1": params}}}))
    };
    assert!(warnings("hdfs", json!({"replication": 2}))[0].contains("for n1 has no effect"));
    assert_eq!(warnings("ceph", json!({"weight": 2, "size": 2})).len(), 1);
    assert_eq!(warnings("raft", json!({"heartbeat": "20ms"})).len(), 0);
}

#[test]
fn random_faults_that_reach_their_limit_get_a_warning() {
    let warnings = |lasts: &str| {
        let chaos = json!({"at": "100s", "kind": "chaos", "kinds": ["crash"], "rate": 5, "for": lasts});
        ignored_settings(&json!({"system": "raft", "duration": "1h", "faults": [chaos]})).concat()
    };
    assert_eq!(warnings("30m"), "");
    let warning = warnings("40m");
    assert!(warning.contains("at most 10,000") && warning.contains("at about 2100 s"), "{warning}");
}

#[test]
fn a_scripted_value_that_the_client_replaces_gets_a_warning() {
    for (value, is_replaced) in
        [("-1", true), ("0", true), ("1.5", true), ("true", true), ("7", false), ("\"-1\"", false)]
    {
        let value: serde_json::Value = value.parse().unwrap();
        let write = json!({"at": "1s", "client": "c1", "f": "write", "key": "x", "value": value});
        let warnings = ignored_settings(&json!({"system": "raft", "operations": [write]})).concat();
        assert_eq!(warnings.contains("operations[0].value"), is_replaced, "{value}");
    }
}

#[test]
fn an_action_or_operation_that_no_node_performs_gets_a_warning() {
    let mut run = documents::open(&json!({
        "system": {"algorithm": "raft", "nodes": 1},
        "duration": "300ms",
        "faults": [{"at": "100ms", "kind": "crash", "nodes": ["n1", "c1"]}],
        "actions": [{"at": "200ms", "kind": "transfer_leadership"}],
        "operations": [{"at": "200ms", "client": "c1", "f": "read"}, {"at": "200ms", "client": "c2", "f": "read"}],
    }));
    assert!(run.diagnostics().run_warnings().is_empty());
    run.advance(run.duration(), u64::MAX);
    let warnings = run.diagnostics().run_warnings();
    assert!(
        matches!(&warnings[..], [operation, action] if operation.contains("of c1") && action.contains("had no effect")),
        "{warnings:?}"
    );
}

#[test]
fn a_sweep_counts_the_faults_that_found_no_leader() {
    let faults = json!([{"at": "1ms", "kind": "crash", "node": "leader"}]);
    let scenario = documents::validate(&json!({"system": "raft", "duration": "10ms", "faults": faults}));
    let result = netsplit_lab::batch::sweep::run_seed(&scenario, 0).expect("valid");
    assert_eq!(result.values.get("faults_without_leader"), Some(&1.0));
}

#[test]
fn a_promise_whose_check_stops_at_a_limit_is_undecided() {
    let grade = |duration: &str| {
        let workload = json!({"mode": "open", "rate": 200, "keys": 1, "read_share": 0});
        let mut run =
            documents::open(&json!({"system": "crdt_counter", "duration": duration, "workload": workload}));
        run.advance(run.duration(), u64::MAX);
        netsplit_lab::check::promises::check_one(&run, "as_specified", 1000).expect("a promise")
    };
    assert_eq!(grade("1s").grade, Grade::Kept);
    let result = grade("4s");
    assert_eq!(result.grade, Grade::Undecided);
    assert!(result.sentence.contains("first 500 updates"), "{}", result.sentence);
}
