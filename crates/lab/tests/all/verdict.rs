//! Checks the consistency verdict and its explanation, on runs that are known to be correct or incorrect.

use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_declared, check_one};
use netsplit_lab::scenario::{Duration, Fault, Operation, Scenario, Target};
use netsplit_lab::{Experiment, ExplainedCounts, Grade, LinearizationPoint};
use netsplit_protocols::operations::{Model, Object};
use netsplit_testkit::stories::seek_to_end;
use netsplit_testkit::{documents, results};

fn seconds(seconds: f64) -> Duration {
    Duration((seconds * 1e9) as u64)
}

fn operation(at: f64, client: &str, f: &str, key: &str, value: Option<u64>, node: &str) -> Operation {
    Operation {
        at: seconds(at),
        client: client.to_owned(),
        f: f.to_owned(),
        key: Some(key.to_owned()),
        value: value.map(Into::into),
        node: Some(node.to_owned()),
    }
}

/// Writes x = 7, then x = 9 while n3 is partitioned off, and reads x twice at n3.
fn stale_read_scenario() -> Scenario {
    let mut scenario = Scenario::new("eventual_consistency", "anti_entropy_lww");
    scenario.duration = Duration::from_secs(12);
    scenario.system.nodes = Some(3);
    (scenario.workload.clients, scenario.workload.read_share) = (2, 1.0);
    scenario.workload.keys = 4;
    let mut partition = Fault::new(seconds(5.0), "partition");
    partition.lasts = Some(seconds(4.0));
    partition.target =
        Target::Groups(vec![vec!["n1".into(), "n2".into(), "c1".into()], vec!["n3".into(), "c2".into()]]);
    scenario.faults.push(partition);
    scenario.operations = vec![
        operation(1.0, "c1", "write", "x", Some(7), "n1"),
        operation(6.0, "c1", "write", "x", Some(9), "n1"),
        operation(7.0, "c2", "read", "x", None, "n3"),
        operation(8.0, "c2", "read", "x", None, "n3"),
    ];
    scenario
}

fn run_and_check(scenario: &Scenario) -> Experiment {
    let mut experiment = seek_to_end(scenario);
    while !experiment.run_checker(100) {}
    experiment
}

#[test]
fn a_stale_read_is_found_and_explained() {
    let mut experiment = run_and_check(&stale_read_scenario());
    let verdict = experiment.checks().consistency().expect("a consistency verdict");
    assert_eq!((verdict.grade, verdict.promised, verdict.violations), (Grade::NeverPromised, false, 2));
    let finding = experiment.checks().finding(0).expect("it exists");
    assert_eq!(finding.kind, "stale_read");
    assert!((7.0e9..7.1e9).contains(&(finding.time as f64)), "{finding:?}");
    let operations: Vec<(&str, &str, bool)> =
        finding.operations.iter().map(|op| (op.client.as_str(), op.label.as_str(), op.is_culprit)).collect();
    assert_eq!(operations, [("c1", "x = 7", false), ("c1", "x = 9", false), ("c2", "x = 7", true)]);
    assert_eq!(
        finding.sentence,
        "c2 read x = 7, although the newer write x = 9 had already been acknowledged."
    );

    // The verdict depends on the cursor: no violation before the first read, and one before the second.
    experiment.seek(6_900_000_000);
    let before = experiment.checks().consistency().expect("a consistency verdict");
    assert_eq!((before.grade, before.violations), (Grade::Kept, 0));
    experiment.seek(7_900_000_000);
    assert_eq!(experiment.checks().consistency().expect("a consistency verdict").violations, 1);

    // Removing the partition reruns the scenario and updates the verdict.
    experiment.edit().remove_fault(0);
    experiment.seek(12_000_000_000);
    while !experiment.run_checker(7) {}
    assert_eq!(
        experiment.checks().consistency().map(|verdict| (verdict.grade, verdict.violations)),
        Some((Grade::Kept, 0))
    );
}

#[test]
fn local_reads_at_a_deposed_leader_are_violations_but_reads_through_the_log_are_not() {
    for (reads, grade) in [("log", Grade::Kept), ("leader_local", Grade::NeverPromised)] {
        let mut violations = 0;
        for seed in 0..12 {
            let mut scenario = Scenario::new("leader_election", "raft");
            scenario.seed = netsplit_lab::scenario::Seed::from_text(&seed.to_string());
            scenario.duration = Duration::from_secs(20);
            scenario.system.params.insert("reads".to_owned(), reads.into());
            (scenario.workload.clients, scenario.workload.keys) = (4, 2);
            let mut partition = Fault::new(seconds(5.0), "partition");
            partition.lasts = Some(seconds(10.0));
            let side = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
            partition.target =
                Target::Groups(vec![side(&["n1", "n2", "c1", "c2"]), side(&["n3", "n4", "n5", "c3", "c4"])]);
            scenario.faults.push(partition);
            let experiment = run_and_check(&scenario);
            let verdict = experiment.checks().consistency().expect("a consistency verdict");
            assert!(verdict.operations > 100, "{verdict:?}");
            violations += verdict.violations;
            if verdict.violations > 0 {
                assert_eq!(verdict.grade, grade);
                assert!(!experiment.checks().finding(0).expect("it exists").operations.is_empty());
            }
            let reported = experiment
                .report()
                .verdicts
                .into_iter()
                .find(|verdict| verdict.promise == "linearizable")
                .expect("listed");
            assert_eq!(reported.verdict, if reads == "log" { Grade::Kept } else { Grade::NeverPromised });
            assert!(reported.found.is_some());
        }
        assert_eq!(violations > 0, reads != "log", "{reads}: {violations}");
    }
}

#[test]
fn the_witness_context_contains_the_witness_and_linearizes_the_rest() {
    let experiment = run_and_check(&stale_read_scenario());
    let (finding, context) = (
        experiment.checks().finding(0).expect("it exists"),
        experiment.checks().witness_context(0).expect("it exists"),
    );
    assert_eq!(finding.conflicting, Some(1));
    assert_eq!(finding.order.by_value, "3 read a value from before 2");
    assert!(
        finding.reason.starts_with("Operation 3 started after operation 2 had finished"),
        "{}",
        finding.reason
    );
    assert!(finding.proof.contains("of them on x"), "{}", finding.proof);
    // The numbered bars are the operations that the explanation mentions.
    let mut numbered: Vec<_> = context.bars.iter().filter(|bar| bar.number > 0).collect();
    numbered.sort_by_key(|bar| bar.number);
    let times: Vec<_> = numbered.iter().map(|bar| (bar.from, bar.to, bar.write, bar.is_culprit)).collect();
    let shown: Vec<_> =
        finding.operations.iter().map(|op| (op.from, op.to, op.write, op.is_culprit)).collect();
    assert_eq!(times, shown);
    assert_eq!((context.key.as_str(), context.clients.join(" ").as_str()), ("x", "c1 c2"));
    // All operations except the anomalous one are linearized in order, each between its start and its end.
    assert_eq!(context.explained_counts, ExplainedCounts { explained: 2, total: 3 });
    let mut last = 0;
    for LinearizationPoint { bar, time } in &context.order {
        let bar = &context.bars[*bar];
        assert!(!bar.is_culprit && bar.from <= *time && bar.to.is_none_or(|to| *time <= to) && last <= *time);
        last = *time;
    }
    let held: Vec<&str> = context.value_changes.iter().map(|change| change.value.as_str()).collect();
    assert_eq!(held, ["7", "9"]);
    assert!(
        context.spans.len() >= 2 && context.spans.windows(2).all(|pair| pair[0].to < pair[1].from),
        "{context:?}"
    );
}

#[test]
fn every_violation_in_a_long_run_has_a_small_witness() {
    for (id, algorithm) in
        [("replication", "async_primary_backup"), ("eventual_consistency", "anti_entropy_lww")]
    {
        let mut scenario = Scenario::new(id, algorithm);
        scenario.duration = Duration::from_secs(30);
        (scenario.workload.clients, scenario.workload.keys) = (6, 3);
        let mut partition = Fault::new(seconds(5.0), "partition");
        partition.lasts = Some(seconds(8.0));
        let side = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        partition.target =
            Target::Groups(vec![side(&["n1", "c1", "c2"]), side(&["n2", "n3", "c3", "c4", "c5", "c6"])]);
        scenario.faults.push(partition);
        let experiment = run_and_check(&scenario);
        let violations = experiment.checks().violations();
        assert!(violations.len() > 10, "{algorithm}: {}", violations.len());
        for index in 0..violations.len() {
            let (finding, context) = (
                experiment.checks().finding(index).expect("it exists"),
                experiment.checks().witness_context(index).expect("it exists"),
            );
            assert_eq!(Some(finding.kind), experiment.checks().finding_kind(index));
            let anomalous: Vec<_> = finding.operations.iter().filter(|op| op.is_culprit).collect();
            assert!(
                anomalous.len() == 1 && (2..=6).contains(&finding.operations.len()),
                "{algorithm} {index}: {finding:?}"
            );
            if let Some(clash) = finding.conflicting.map(|index| &finding.operations[index]) {
                assert!(clash.to.expect("answered") <= anomalous[0].from, "{finding:?}");
            }
            assert_eq!(context.bars.iter().filter(|bar| bar.number > 0).count(), finding.operations.len());
            assert!(
                context.explained_counts.explained > 0 && !context.order.is_empty(),
                "{algorithm} {index}: {context:?}"
            );
        }
    }
}

#[test]
fn an_unanswered_request_is_excused_only_by_a_fault_or_by_startup() {
    // One of three servers is down from 20 s to 22 s. The excuse lasts ten seconds longer.
    let mut scenario = Scenario::new("leader_election", "raft");
    scenario.duration = Duration::from_secs(60);
    scenario.system.nodes = Some(3);
    let mut crash = Fault::new(seconds(20.0), "crash");
    crash.lasts = Some(seconds(2.0));
    crash.target = Target::Node("n1".to_owned());
    scenario.faults.push(crash);
    let mut experiment = Experiment::open(&scenario).expect("valid");
    let mut grade_at = |time: f64| {
        experiment.seek(seconds(time).0);
        experiment.checks().unanswered_grade()
    };
    let grades = [1.0, 15.0, 21.0, 30.0, 45.0].map(&mut grade_at);
    let (start, broken, excused) = (Grade::Undecided, Grade::Broken, Grade::AssumptionBroken);
    assert_eq!(grades, [start, broken, excused, excused, broken].map(Some));
    let sync = Experiment::open(&Scenario::new("replication", "sync_primary_backup")).expect("valid");
    assert_eq!(sync.checks().unanswered_grade(), Some(Grade::NeverPromised));
}

/// The election that `step_up` starts fails here, so the set has no primary until its 10 s timeout expires.
#[test]
fn a_system_gets_time_to_recover_from_an_operator_action() {
    let document = r#"{
        "duration": "16s",
        "system": {"algorithm": "mongodb", "params": {"catch_up": false, "read_concern": "majority", "silence": "2s"}},
        "actions": [{"at": "4s", "kind": "step_up", "node": "n3"}]
    }"#;
    let scenario = netsplit_lab::scenario::read(document, netsplit_lab::catalog::declarations::catalog());
    let report = seek_to_end(&scenario.expect("valid")).report();
    let live = report.verdicts.iter().find(|verdict| verdict.promise == "live").expect("declared");
    assert_eq!((live.number, live.verdict), (1, Grade::AssumptionBroken));
}

#[test]
fn an_unanswered_read_in_a_witness_has_no_result() {
    let experiment = documents::run(&serde_json::json!({
        "duration": "20s",
        "system": "raft",
        "workload": {"read_share": 1},
        "faults": [{"at": "2s", "kind": "crash", "nodes": ["n1", "n2", "n3"]}],
    }));
    assert_eq!(
        results::verdict(&experiment, "live").witness,
        ["c3 sent a request at 1.981 s and got no successful response."]
    );
}

#[test]
fn a_check_that_stops_early_has_the_first_violation_and_says_so() {
    let workload = serde_json::json!({"mode": "open", "rate": 100});
    let run =
        documents::run(&serde_json::json!({"system": "dynamo", "duration": "8s", "workload": workload}));
    let [whole, partial] = [u64::MAX / 2, 400_000].map(|budget| {
        netsplit_lab::check::promises::check_one(&run, "linearizable", budget).expect("declared")
    });
    assert!(partial.number > 0 && partial.number < whole.number, "{} of {}", partial.number, whole.number);
    assert_eq!(partial.first, whole.first);
    assert!(
        partial.sentence.starts_with("At least") && !whole.sentence.starts_with("At least"),
        "{}",
        partial.sentence
    );
}

#[test]
fn a_guarantee_is_undecided_without_the_operations_that_it_is_about() {
    let about_reads = ["fresh_reads", "monotonic_reads"];
    let about_writes = ["durable", "lost_updates", "monotonic_writes"];
    let about_both = ["read_your_writes", "writes_follow_reads"];
    for (read_share, unchecked, checked, reason) in [
        (0, &about_reads[..], &about_writes[..], "No read has succeeded"),
        (1, &about_writes[..], &about_reads[..], "No write has succeeded"),
    ] {
        let document =
            serde_json::json!({"duration": "2s", "system": "raft", "workload": {"read_share": read_share}});
        let run = documents::run(&document);
        let check = |id: &str| check_one(&run, id, DEFAULT_STEP_BUDGET).expect("a result");
        for result in unchecked.iter().chain(&about_both).map(|id| check(id)) {
            assert!(result.grade == Grade::Undecided && result.sentence.starts_with(reason), "{result:?}");
        }
        for id in checked.iter().chain(&["linearizable"]) {
            assert_eq!(check(id).grade, Grade::Kept, "{id}");
        }
    }
}

/// The guarantees of systems with clients that are about what the servers do on their own.
const ABOUT_SERVERS: [&str; 4] =
    ["bully.one_coordinator", "leases.one_holder", "redis_cluster.one_owner", "ring.one_coordinator"];

#[test]
fn idle_clients_are_no_evidence_for_a_guarantee() {
    let mut unsupported = Vec::new();
    for algorithm in netsplit_protocols::registry::algorithms() {
        let is_about_data = |object: &Object| object.model != Model::Work;
        let document =
            serde_json::json!({"duration": "1s", "system": algorithm.id, "workload": {"start": "1h"}});
        let run = documents::run(&document);
        if !(algorithm.uses)(run.instance().settings()).clients
            || !algorithm.operations.iter().any(is_about_data)
        {
            continue;
        }
        let kept = check_declared(&run, DEFAULT_STEP_BUDGET).into_iter().filter(|it| it.grade == Grade::Kept);
        unsupported.extend(kept.map(|result| format!("{}.{}", algorithm.id, result.id)));
    }
    unsupported.retain(|id| !ABOUT_SERVERS.contains(&id.as_str()));
    assert!(unsupported.is_empty(), "Declare what these invariants need: {unsupported:#?}");
}

#[test]
fn a_watched_guarantee_about_reads_needs_a_read() {
    let grade = |read_share: f64| {
        let workload = serde_json::json!({"read_share": read_share});
        let run = documents::run(
            &serde_json::json!({"duration": "2s", "system": "dynamodb", "workload": workload}),
        );
        check_one(&run, "strong_reads", DEFAULT_STEP_BUDGET).expect("declared").grade
    };
    assert_eq!(grade(0.0), Grade::Undecided);
    assert_eq!(grade(0.5), Grade::Kept);
}
