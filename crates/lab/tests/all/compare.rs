//! Two runs that differ in one setting see the same traffic, and the first event at which they diverge is
//! reported.

use std::collections::BTreeSet;

use netsplit_checker::Event;
use netsplit_lab::batch::compare::{Pair, PerRun};
use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::run::branches::compared_scenario;
use netsplit_lab::scenario::{Branch, Compare, Distribution, Duration, Fault, Mode, Scenario, Target};
use netsplit_lab::{Experiment, Grade, default_scenario};
use netsplit_protocols::registry;
use netsplit_sim::declare::Settings;
use netsplit_testkit::stories::story;

const END: u64 = 6_000_000_000;

fn scenario(pattern: &str, algorithm: &str, mode: Mode) -> Scenario {
    let mut scenario = default_scenario(pattern, algorithm);
    scenario.duration = Duration(END);
    scenario.workload.mode = mode;
    scenario.workload.rate = 60.0;
    scenario.network.latency = Distribution::Constant(Duration::from_millis(3));
    scenario
}

/// Runs both sides to the end, recording even the operations that carry no data.
fn run(scenario: &Scenario) -> Pair {
    let mut pair = Pair::open(scenario).expect("valid");
    pair.a.record_calls();
    pair.b.record_calls();
    while !pair.advance(END, 1000).done {
        assert!(pair.a.now().abs_diff(pair.b.now()) < END);
    }
    assert_eq!((pair.a.now(), pair.b.now()), (END, END));
    pair
}

/// Returns each client's name with its `(call, time)` invocations, in order.
fn invocations(experiment: &Experiment) -> Vec<(String, Vec<(String, u64)>)> {
    let names: Vec<String> =
        experiment.frame().nodes.into_iter().filter(|node| node.client).map(|node| node.name).collect();
    let mut by_client: Vec<(String, Vec<(String, u64)>)> =
        names.into_iter().map(|name| (name, Vec::new())).collect();
    for record in experiment.instance().history().records() {
        if let Event::Invoke(call) = &record.entry {
            let client = experiment.process_name(record.process);
            // Skip background operations that the system's own nodes invoke.
            let Some(entry) = by_client.iter_mut().find(|(name, _)| *name == client) else { continue };
            entry.1.push((format!("{call:?}"), record.time));
        }
    }
    by_client
}

fn with_algorithm(mut scenario: Scenario, algorithm: &str) -> Scenario {
    scenario.compare = Some(Compare { algorithm: Some(algorithm.to_owned()), ..Compare::default() });
    scenario
}

/// Returns true if both runs use the same kinds of operation. Some algorithms store no data, and some accept
/// only writes.
fn same_operation_kinds(pair: &Pair) -> bool {
    let kinds = |experiment: &Experiment| -> BTreeSet<String> {
        let calls =
            experiment.instance().history().records().iter().filter_map(|record| match &record.entry {
                Event::Invoke(call) => Some(format!("{call:?}")),
                Event::Complete { .. } => None,
            });
        // The kind is the start of the debug output: "Write", or "Other(… { function: 10".
        let kind = |call: String| {
            let delimiter = if call.starts_with("Other") { ',' } else { ' ' };
            call.split(delimiter).next().map(str::to_owned)
        };
        calls.filter_map(kind).collect()
    };
    kinds(&pair.a) == kinds(&pair.b)
}

/// Returns `(pattern, a, b)` for each two consecutive algorithms of a pattern, skipping those without
/// clients.
fn adjacent_algorithms() -> Vec<(String, String, String)> {
    let patterns = owned_catalog().patterns;
    let has_clients = |pattern: &str, id: &str| {
        registry::find(pattern, id)
            .is_some_and(|algorithm| (algorithm.uses)(&Settings::defaults(algorithm.params)).clients)
    };
    let pairs = patterns.iter().flat_map(|pattern| {
        let ids: Vec<&String> = pattern
            .algorithms
            .iter()
            .map(|algorithm| &algorithm.id)
            .filter(|id| has_clients(&pattern.id, id))
            .collect();
        let pairs =
            ids.windows(2).map(|adjacent| (pattern.id.clone(), adjacent[0].clone(), adjacent[1].clone()));
        pairs.collect::<Vec<_>>()
    });
    pairs.collect()
}

#[test]
fn open_loop_runs_see_the_same_arrivals() {
    let pairs = adjacent_algorithms();
    assert!(pairs.len() >= 12);
    for (pattern, a, b) in pairs {
        let pair = run(&with_algorithm(scenario(&pattern, &a, Mode::Open), &b));
        let (left, right) = (invocations(&pair.a), invocations(&pair.b));
        assert!(left.iter().map(|(_, list)| list.len()).sum::<usize>() > 200, "{a}");
        if same_operation_kinds(&pair) {
            assert_eq!(left, right, "{a} and {b}");
        }
        let times = |by_client: &[(String, Vec<(String, u64)>)]| -> Vec<u64> {
            by_client.iter().flat_map(|(_, list)| list.iter().map(|(_, time)| *time)).collect()
        };
        assert_eq!(times(&left), times(&right), "{a} and {b}");
    }
}

#[test]
fn an_operation_has_the_same_service_time_in_both_runs() {
    // With this many workers nothing queues, so latency depends only on service time.
    let mut scenario = scenario("load_balancing", "round_robin", Mode::Open);
    let set = |scenario: &mut Scenario, id: &str, value: serde_json::Value| {
        drop(scenario.system.params.insert(id.to_owned(), value))
    };
    set(&mut scenario, "workers", serde_json::json!(64));
    set(&mut scenario, "service", serde_json::json!({"kind": "exponential", "mean": "20ms"}));
    for other in ["random", "least_connections", "two_choices", "maglev", "peak_ewma"] {
        let pair = run(&with_algorithm(scenario.clone(), other));
        let latencies = |experiment: &Experiment| -> Vec<u64> {
            let records = experiment.instance().history().records();
            let completed = records.iter().filter_map(|record| match &record.entry {
                Event::Complete { invoke, .. } => Some((*invoke, record.time - records[*invoke].time)),
                Event::Invoke(_) => None,
            });
            let mut completed: Vec<(u64, u64, u64)> = completed
                .map(|(invoke, latency)| (records[invoke].time, records[invoke].process, latency))
                .collect();
            completed.sort_unstable();
            completed.into_iter().map(|(_, _, latency)| latency).collect()
        };
        let (left, right) = (latencies(&pair.a), latencies(&pair.b));
        let common_len = left.len().min(right.len()) - 40;
        assert!(common_len > 200, "{common_len}");
        assert_eq!(left[..common_len], right[..common_len], "{other}");
        let distinct: BTreeSet<u64> = left.iter().copied().collect();
        assert!(distinct.len() > common_len * 9 / 10, "the demands differ from each other");
    }
}

#[test]
fn closed_loop_runs_see_the_same_operations() {
    for (pattern, a, b) in adjacent_algorithms() {
        let pair = run(&with_algorithm(scenario(&pattern, &a, Mode::Closed), &b));
        if !same_operation_kinds(&pair) {
            continue;
        }
        for ((client, left), (_, right)) in invocations(&pair.a).iter().zip(&invocations(&pair.b)) {
            let common_len = left.len().min(right.len());
            assert!(common_len > 5, "{a} and {b}: {client} asked {common_len}");
            let calls = |list: &[(String, u64)]| -> Vec<String> {
                list[..common_len].iter().map(|(call, _)| call.clone()).collect()
            };
            assert_eq!(calls(left), calls(right), "{a} and {b}: {client}");
        }
    }
}

#[test]
fn runs_diverge_at_a_fault_that_only_one_has() {
    let mut scenario = scenario("leader_election", "raft", Mode::Closed);
    let mut crash = Fault::new(Duration::from_secs(2), "crash");
    crash.target = Target::Node("n1".to_owned());
    scenario.faults.push(crash.clone());
    let branch = Branch { name: "no crash".to_owned(), from: crash.at, ..Branch::default() };
    scenario.branches.push(Branch { keep: false, ..branch });
    scenario.compare =
        Some(Compare { branch: Some("no crash".to_owned()), title: "B".into(), ..Compare::default() });
    assert!(compared_scenario(&scenario).expect("valid").faults.is_empty());
    let pair = run(&scenario);
    assert_eq!(pair.titles.b, "B");
    let divergence = pair.comparison().divergence().expect("they differ");
    assert!(divergence.time <= 2_000_000_000, "{divergence:?}");
    assert!(divergence.a.contains("Crash n1") && !divergence.b.is_empty(), "{divergence:?}");
    // The runs are identical up to the previous event.
    let mut sides = [Experiment::open(pair.a.document()), Experiment::open(pair.b.document())]
        .map(|experiment| experiment.expect("valid"));
    sides.iter_mut().for_each(|experiment| experiment.run_to_event(divergence.event - 1));
    assert_eq!(sides[0].trace_hash(), sides[1].trace_hash());
    sides.iter_mut().for_each(|experiment| experiment.run_to_event(divergence.event));
    assert_ne!(sides[0].trace_hash(), sides[1].trace_hash());
    // The charts, the table and the verdicts all cover both runs.
    assert!(
        pair.comparison().charts().iter().all(|chart| chart.lines.len() == 2)
            && pair.comparison().charts().len() == 3
    );
    let rows = pair.comparison().rows();
    let ok = rows.iter().find(|row| row.id == "operations.ok").expect("it exists");
    assert_eq!(ok.a, Some(pair.a.report().metrics.operations.ok as f64));
    assert!(rows.iter().all(|row| !row.label.starts_with("compare-")), "{rows:?}");
    let linearizable = pair
        .comparison()
        .verdicts()
        .into_iter()
        .map(|(row, _)| row)
        .find(|row| row.promise == "linearizable")
        .expect("Raft promises it");
    assert_eq!((linearizable.a, linearizable.b), (Some(Grade::Kept), Some(Grade::Kept)));
    let PerRun { a, .. } = pair.comparison().curves();
    assert!(
        a.windows(2).all(|adjacent| adjacent[0].latency_ms <= adjacent[1].latency_ms
            && adjacent[0].share <= adjacent[1].share)
            && a.len() > 90
    );
}

#[test]
fn different_algorithms_diverge_early_and_identical_runs_never_do() {
    let balanced = scenario("load_balancing", "round_robin", Mode::Open);
    let pair = run(&with_algorithm(balanced.clone(), "random"));
    let divergence = pair.comparison().divergence().expect("they differ");
    assert!(
        divergence.event > 1 && divergence.time < 1_000_000_000 && divergence.a != divergence.b,
        "{divergence:?}"
    );
    let mut same = balanced;
    same.compare = Some(Compare::default());
    assert_eq!(run(&same).comparison().divergence(), None);
    same.compare = None;
    assert!(Pair::open(&same).is_err());
}

#[test]
fn runs_that_differ_only_in_message_contents_diverge() {
    let story = story("broken-leader-commit");
    let mut pair = Pair::open(&story).expect("valid");
    while !pair.advance(story.duration.0, 1000).done {}
    let divergence = pair.comparison().divergence().expect("their hashes differ");
    assert!(divergence.contents && pair.a.trace_hash() != pair.b.trace_hash(), "{divergence:?}");
    let linearizable = pair
        .comparison()
        .verdicts()
        .into_iter()
        .map(|(row, _)| row)
        .find(|row| row.promise == "linearizable");
    assert_eq!(linearizable.and_then(|row| row.a), Some(Grade::Broken));
}

#[test]
fn a_comparison_names_the_faults_and_settings_that_one_run_did_not_get() {
    let pair = |algorithm: &str| {
        let mut pair = Pair::open(&netsplit_testkit::documents::validate(&serde_json::json!({
            "duration": "1s",
            "system": {"algorithm": "single_leader", "nodes": 9, "params": {"confirmations": 2}},
            "faults": [{"at": "10ms", "kind": "crash", "node": "leader"}],
            "compare": {"algorithm": algorithm},
        })))
        .expect("valid");
        assert_eq!(pair.comparison().missed_faults(), [None, None]);
        while !pair.advance(END, 1000).done {}
        pair
    };
    assert_eq!(pair("chain").comparison().missed_faults(), [None, None]);
    let stand_in = pair("quorum_registers");
    assert_eq!(stand_in.b.document().faults[0].target, Target::Node("n1".to_owned()));
    assert_eq!(stand_in.comparison().missed_faults(), [None, None]);
    let leaderless = pair("raft");
    let [None, Some(missed)] = leaderless.comparison().missed_faults() else { panic!("B has no leader yet") };
    assert!(missed.contains("leader") && missed.contains("found no target in run B"), "{missed}");
    let dropped = pair("multi_leader").comparison().dropped_settings().concat();
    assert!(
        dropped.contains("Required acknowledgments") && dropped.contains("9 in run A, but 7 in run B"),
        "{dropped}"
    );
}

/// Returns run B of a five-server Raft cluster that has one fault at 4 s. `{leader}` and `{follower}` name run A's nodes.
fn carried_from_raft(fault: &str, algorithm: &str) -> Scenario {
    let read = |faults: &str| {
        let text = format!(
            r#"{{"system": {{"algorithm": "raft", "nodes": 5}}, "duration": "6s", "faults": [{faults}]}}"#
        );
        netsplit_lab::scenario::read(&text, netsplit_lab::catalog::declarations::catalog()).expect("valid")
    };
    let leader = leader_at_four_seconds(&read(""));
    assert_ne!(leader, "n5", "Bully's leader has to be a follower in Raft");
    let fault = fault.replace("{leader}", &leader).replace("{follower}", "n5");
    compared_scenario(&with_algorithm(read(&format!(r#"{{"at": "4s", {fault}}}"#)), algorithm))
        .expect("valid")
}

fn leader_at_four_seconds(scenario: &Scenario) -> String {
    let mut run = Experiment::open(scenario).expect("valid");
    run.seek(3_999_999_999);
    run.leader().expect("a leader")
}

#[test]
fn a_fault_keeps_its_role_in_the_other_run() {
    let victim = |role: &str| {
        carried_from_raft(&format!(r#""kind": "crash", "node": "{role}""#), "bully").faults.remove(0).target
    };
    assert_eq!(victim("{leader}"), Target::Node("n5".to_owned()));
    assert_ne!(victim("{follower}"), Target::Node("n5".to_owned()));
}

#[test]
fn a_system_of_another_pattern_gets_the_same_machines_and_the_same_sides() {
    let second =
        carried_from_raft(r#""kind": "partition", "groups": [["n1", "n2"], ["n3", "n4", "n5"]]"#, "chain");
    assert_eq!((second.system.pattern.as_str(), second.system.nodes), ("replication", Some(5)));
    let Target::Groups(sides) = &second.faults[0].target else { panic!("a partition") };
    assert_eq!(sides.iter().map(Vec::len).collect::<Vec<_>>(), [2, 4], "the master joins the larger side");
    Experiment::open(&second).expect("valid");
}
