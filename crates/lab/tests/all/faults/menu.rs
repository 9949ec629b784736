//! Applies the menu's faults to the workbench's runs. Each has a visible effect, or a caption that says why it has none.

use std::sync::Mutex;

use netsplit_lab::batch::strength::visible_strength;
use netsplit_lab::catalog::declarations::{algorithm_index, catalog};
use netsplit_lab::present::narration::{self, CaptionKind};
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::{Duration, Fault, Params, Scenario, Target};
use netsplit_lab::{Experiment, Options, no_op_reason, workbench_scenario};
use netsplit_sim::trace::Kind;
use netsplit_testkit::documents::{advance, open_scenario};
use netsplit_testkit::{for_each_in_parallel, sample, systems};
use serde_json::{Value, json};

const MS: u64 = 1_000_000;
const SECOND: u64 = 1_000 * MS;
/// The number of times that a user looks at the run.
const GLANCES: u64 = 8;

fn workbench(algorithm: &str) -> Scenario {
    let entry = algorithm_index().find(|entry| entry.id == algorithm).expect("an algorithm");
    workbench_scenario(entry.pattern, entry.id)
}

fn run_to(scenario: &Scenario, time: u64) -> Experiment {
    let mut run = Experiment::open_with(scenario, Options::REPORT).expect("valid");
    advance(&mut run, time);
    run
}

fn menu_fault(run: &Experiment, kind: &str, target: Target) -> Fault {
    Fault { params: visible_strength(run, kind, &target), target, ..Fault::new(Duration::ZERO, kind) }
}

fn with_fault(run: &Experiment, fault: Fault) -> Experiment {
    let mut run = run.fork();
    run.inject(fault).expect("valid");
    run
}

/// The figures and captions that a user sees during a period.
#[derive(Debug, Default)]
struct Sight {
    /// The requests' successes, failures, median latency and p99 latency.
    clients: [f64; 4],
    /// For each node: its messages, their total time until they are handled, its lost messages, its finished jobs, and
    /// the glances at which it is stopped or has restarted.
    nodes: Vec<[f64; 5]>,
    has_lost_messages: bool,
    captions: Vec<(CaptionKind, &'static str)>,
}

fn watch(mut run: Experiment, period: u64) -> Sight {
    let (start, ok, failed) = (run.now(), run.tally().ok, run.tally().failed);
    let mut sight = Sight { nodes: vec![[0.0; 5]; run.simulation().core().nodes.len()], ..Sight::default() };
    for glance in 1..=GLANCES {
        let (seen, time) = (run.now(), start + period * glance / GLANCES);
        advance(&mut run, time);
        let core = run.simulation().core();
        for record in core.trace.iter().rev().take_while(|record| record.time > seen) {
            for node in [record.node, record.peer] {
                let Some([messages, time, lost, jobs, _]) = sight.nodes.get_mut(node as usize) else {
                    continue;
                };
                match record.kind {
                    Kind::Served if record.peer == u32::MAX => *jobs += 1.0,
                    Kind::Arrive | Kind::Served => {
                        *messages += 1.0;
                        *time += (record.time - record.sent) as f64 / MS as f64;
                    }
                    Kind::Lost => *lost += 1.0,
                    _ => {}
                }
            }
        }
        for (figures, node) in sight.nodes.iter_mut().zip(&core.nodes) {
            figures[4] += f64::from(!node.up || node.paused() || node.incarnation > 0);
        }
        let (recent, caption) = (run.last_second(), narration::caption(&run));
        sight.clients[2] += recent.p50.unwrap_or(0.0);
        sight.clients[3] += recent.p99.unwrap_or(0.0);
        sight.has_lost_messages = !core.first_blocked_times().is_empty();
        sight.captions.push((caption.kind, caption.id));
    }
    sight.clients[..2]
        .copy_from_slice(&[run.tally().ok - ok, run.tally().failed - failed].map(|it| it as f64));
    sight
}

/// Whether any figure differs by a fifth.
fn differ(one: &[f64], other: &[f64]) -> bool {
    one.iter().zip(other).any(|(one, other)| one.max(*other) > 1.2 * one.min(*other))
}

/// The leader and one node of each role, with whether each is a client.
fn targets(run: &Experiment) -> Vec<(String, bool)> {
    let (leader, mut roles) = (run.leader(), Vec::new());
    let mut nodes = run.frame().nodes;
    nodes.retain(|node| {
        let role = (node.role.clone(), leader.as_ref() == Some(&node.name));
        let is_new = node.is_present() && !roles.contains(&role);
        roles.extend(is_new.then_some(role));
        is_new
    });
    nodes.into_iter().map(|node| (node.name, node.client)).collect()
}

/// Returns what is wrong with the menu's faults on one system.
fn check_menu(scenario: &Scenario) -> Vec<String> {
    let (start, period) = match scenario.duration.0 {
        long if long > 300 * SECOND => (long / 8, long / 8),
        _ => (4 * SECOND + 30 * MS, 6 * SECOND),
    };
    let run = run_to(scenario, start);
    let healthy = watch(run.fork(), period);
    let mut cases = Vec::new();
    for (name, is_client) in targets(&run) {
        for decl in catalog().faults.iter().filter(|it| no_op_reason(scenario, &it.kind).is_none()) {
            let target = match decl.target {
                _ if decl.kind == "restart" || (decl.kind == "slow" && is_client) => continue,
                TargetKind::Node | TargetKind::Link => Target::Node(name.clone()),
                TargetKind::Groups => Target::Groups(vec![vec![name.clone()]]),
                TargetKind::None if is_client => Target::None,
                _ => continue,
            };
            cases.push((decl.kind.as_str(), target));
        }
    }
    let mut problems = Vec::new();
    for (kind, target) in sample(cases) {
        let fault = menu_fault(&run, kind, target);
        let context = format!("{} {kind} {:?} {:?}", scenario.system.algorithm, fault.target, fault.params);
        let sight = watch(with_fault(&run, fault), period);
        let is_visible = differ(&sight.clients, &healthy.clients)
            || differ(sight.nodes.as_flattened(), healthy.nodes.as_flattened());
        let last = sight.captions.iter().rfind(|it| !healthy.captions.contains(it));
        match last {
            None | Some((CaptionKind::Rule, _)) if !is_visible => {
                problems.push(format!("{context}: nothing"))
            }
            Some((_, "why-fault-little-work")) => problems.push(format!("{context}: too weak")),
            Some((CaptionKind::Wait, id)) if kind == "slow" && !is_visible => {
                problems.push(format!("{context}: {id} is not true"));
            }
            Some((_, "why-loss")) if !sight.has_lost_messages => {
                problems.push(format!("{context}: nothing is lost"))
            }
            _ => {}
        }
    }
    problems
}

#[test]
fn every_fault_is_visible_or_explained() {
    let problems = Mutex::new(Vec::new());
    let scenarios = catalog().patterns.iter().flat_map(|pattern| {
        pattern.algorithms.iter().map(|algorithm| workbench_scenario(&pattern.id, &algorithm.id))
    });
    for_each_in_parallel(sample(sample(scenarios)), |scenario| {
        let found = check_menu(&scenario);
        problems.lock().unwrap().extend(found);
    });
    let problems = problems.into_inner().unwrap();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_slow_node_that_sets_the_pace_delays_the_clients() {
    let algorithms = ["raft", "bully", "single_leader", "chain", "kafka", "dynamo", "consistent_hashing"];
    for_each_in_parallel(sample(algorithms), |algorithm| {
        let run = run_to(&workbench(algorithm), 4 * SECOND);
        let node = run.leader().unwrap_or_else(|| run.node_name(0));
        let slowed = with_fault(&run, menu_fault(&run, "slow", Target::Node(node)));
        let [before, after] = [run, slowed].map(|run| watch(run, 4 * SECOND).clients[3]);
        assert!(after > 1.3 * before, "{algorithm}: the p99 latency goes from {before} to {after}");
    });
}

fn slow_factor(scenario: &Scenario, node: &str) -> f64 {
    let params = visible_strength(&run_to(scenario, SECOND), "slow", &Target::Node(node.to_owned()));
    params.get("factor").and_then(Value::as_f64).expect("a factor")
}

#[test]
fn the_strength_follows_the_run() {
    let chain = |service: &str| {
        let mut scenario = workbench("chain");
        scenario.system.params.insert("service".to_owned(), service.into());
        slow_factor(&scenario, "n1")
    };
    assert!(chain("5us") > chain("50us") && chain("50us") > 8.0);
    assert_eq!([chain("5ms"), slow_factor(&workbench("round_robin"), "b1")].map(|it| it as u32), [8; 2]);
    // A part of a design has an engine of its own.
    assert!(slow_factor(&systems::design(), "kafka") > 8.0);

    let mut distant = workbench("chain");
    distant.network.latency = netsplit_lab::scenario::from_value(&json!("200ms")).expect("a latency");
    let added = |scenario| visible_strength(&run_to(scenario, 0), "latency", &Target::Node("n1".to_owned()));
    let near = workbench("chain");
    assert_eq!(
        [&near, &distant].map(|it| added(it).get("add").cloned()),
        ["100ms", "200ms"].map(|it| Some(json!(it)))
    );
}

#[test]
fn choosing_a_strength_leaves_the_run_as_it_is() {
    let scenario = workbench("raft");
    let mut run = open_scenario(&scenario);
    advance(&mut run, SECOND);
    menu_fault(&run, "slow", Target::Node("n1".to_owned()));
    advance(&mut run, 2 * SECOND);
    assert_eq!(run.trace_hash(), run_to(&scenario, 2 * SECOND).trace_hash());
}

#[test]
fn a_slowdown_that_is_too_weak_does_not_set_the_pace() {
    let run = run_to(&workbench("raft"), 2 * SECOND);
    let fault = menu_fault(&run, "slow", Target::Node(run.leader().expect("a leader")));
    let [weak, strong] = [Params::default(), fault.params.clone()].map(|params| {
        let mut run = with_fault(&run, Fault { params, ..fault.clone() });
        advance(&mut run, 3 * SECOND);
        narration::caption(&run)
    });
    assert_eq!([weak.id, strong.id], ["why-fault-little-work", "why-raft-slow-leader"]);
    assert!(weak.statement.text.contains("average job of 50"), "{weak:?}");
}
