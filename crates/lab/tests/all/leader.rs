//! Faults on `"leader"`, and the longest time without a successful write.

use netsplit_lab::batch::sweep;
use netsplit_lab::scenario::{Duration, Fault, LEADER, Target};
use netsplit_lab::{Experiment, WriteOutage, default_scenario};
use netsplit_protocols::registry::{self, Leader};
use netsplit_testkit::stories::seek_to_end;
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

fn raft(faults: Value) -> Value {
    json!({"system": "raft", "duration": "6s", "faults": faults})
}

fn crash(at: &str, node: &str) -> Value {
    json!({"at": at, "for": "1500ms", "kind": "crash", "node": node})
}

fn hits(experiment: &Experiment) -> Vec<String> {
    experiment.report().leader_faults.into_iter().map(|fault| fault.node).collect()
}

#[test]
fn a_fault_on_the_leader_is_the_same_as_one_on_that_node() {
    let experiment =
        seek_to_end(&documents::validate(&raft(json!([crash("2s", LEADER), crash("3s", LEADER)]))));
    let [first, second] = &hits(&experiment)[..] else { panic!("{:?}", hits(&experiment)) };
    assert_ne!(first, second);
    let named = seek_to_end(&documents::validate(&raft(json!([crash("2s", first), crash("3s", second)]))));
    assert_eq!(experiment.trace_hash(), named.trace_hash());
    assert_eq!(experiment.faults(), named.faults());
    assert!(
        experiment.frame().nodes.iter().all(|node| node.status != "crashed"),
        "each crash heals on the node that it hit"
    );
    assert!(experiment.event_log().entries(0, usize::MAX) == named.event_log().entries(0, usize::MAX));
    assert_eq!(experiment.document().faults[0].target, Target::Node(LEADER.to_owned()));
}

#[test]
fn rewinding_forking_injecting_and_sweeping_find_the_same_leader() {
    let document = raft(json!([crash("2s", LEADER), crash("3s", LEADER)]));
    let mut experiment = seek_to_end(&documents::validate(&document.clone()));
    let (hash, nodes, report) = (experiment.trace_hash(), hits(&experiment), experiment.report());
    for back_to in [0, 2 * SECOND - 1, 2 * SECOND, 3 * SECOND + 1] {
        experiment.seek(back_to);
        let mut fork = experiment.fork();
        fork.seek(6 * SECOND);
        assert_eq!(fork.report(), report, "from {back_to}");
    }
    // A report before the frontier replays the run.
    experiment.seek(4 * SECOND);
    let mut fresh = stories::open(&documents::validate(&document));
    fresh.seek(4 * SECOND);
    assert_eq!(experiment.report(), fresh.report());
    assert_eq!(sweep::run_seed(experiment.document(), 1).expect("valid").trace_hash, hash);

    let mut live = stories::open(&documents::validate(&raft(json!([]))));
    for fault in experiment.document().faults.clone() {
        live.seek(fault.at.0 - 1);
        live.inject(fault).expect("valid");
    }
    live.seek(6 * SECOND);
    assert_eq!((live.trace_hash(), hits(&live)), (hash, nodes.clone()));
    // Without the first crash, the second one hits the first leader.
    live.edit().remove_fault(0);
    assert_eq!(hits(&live), nodes[..1]);
}

#[test]
fn a_deposed_leader_is_skipped() {
    let isolate = json!({"at": "2s", "kind": "partition", "groups": [[LEADER]]});
    let experiment = seek_to_end(&documents::validate(&raft(
        json!([isolate, {"at": "4s", "kind": "pause", "nodes": [LEADER]}]),
    )));
    let nodes = hits(&experiment);
    assert!(nodes.len() == 2 && nodes[0] != nodes[1], "{nodes:?}");
    let link = |from: &str| json!({"at": "2s", "kind": "cut", "link": format!("{from}<>c1")});
    assert_eq!(
        seek_to_end(&documents::validate(&raft(json!([link(LEADER)])))).trace_hash(),
        seek_to_end(&documents::validate(&raft(json!([link(&nodes[0])])))).trace_hash()
    );
}

#[test]
fn without_a_leader_the_fault_has_no_effect() {
    let mut experiment = seek_to_end(&documents::validate(&raft(
        json!([{"at": "1ms", "kind": "crash", "nodes": [LEADER, "n2"]}]),
    )));
    let report = experiment.report();
    assert!(report.leader_faults.is_empty());
    assert!(matches!(&report.no_effect[..], [label] if label.contains(LEADER)), "{:?}", report.no_effect);
    experiment.seek(SECOND);
    assert!(experiment.frame().nodes.iter().all(|node| node.status != "crashed"));
}

#[test]
fn a_primary_is_known_from_the_start() {
    let slow = json!({"at": "0s", "kind": "slow", "node": LEADER});
    assert_eq!(
        hits(&seek_to_end(&documents::validate(
            &json!({"system": "single_leader", "duration": "1s", "faults": [slow]})
        ))),
        ["n1"]
    );
}

#[test]
fn chaos_finds_the_leader_for_each_incident() {
    let chaos =
        json!({"at": "1s", "kind": "chaos", "kinds": ["crash"], "rate": 2, "each": "1s", "node": LEADER});
    let mut nodes = hits(&seek_to_end(&documents::validate(
        &json!({"system": "raft", "duration": "10s", "faults": [chaos]}),
    )));
    nodes.dedup();
    assert!(nodes.len() > 1, "{nodes:?}");
}

#[test]
fn every_system_that_declares_a_leader_has_one_to_crash() {
    let prefixes = [("kafka", "b"), ("hdfs", "nn"), ("kubernetes", "etcd")];
    for algorithm in registry::algorithms().filter(|algorithm| algorithm.leader != Leader::None) {
        let mut experiment =
            Experiment::open(&default_scenario(algorithm.pattern.id, algorithm.id)).expect("valid");
        let leader = (1..30).find_map(|second| {
            experiment.seek(second * SECOND);
            experiment.leader()
        });
        let leader = leader.unwrap_or_else(|| panic!("{} has no leader", algorithm.id));
        let prefix = prefixes.iter().find(|(id, _)| *id == algorithm.id).map_or("n", |(_, prefix)| prefix);
        assert_eq!(leader.trim_end_matches(char::is_numeric), prefix, "{}", algorithm.id);
        experiment
            .inject(Fault { target: Target::Node(LEADER.to_owned()), ..Fault::new(Duration::ZERO, "crash") })
            .expect("valid");
        experiment.seek(experiment.now() + 1);
        assert_eq!(hits(&experiment), [leader.as_str()], "{}", algorithm.id);
        assert_ne!(experiment.leader(), Some(leader), "{}", algorithm.id);
    }
    let classic =
        json!({"system": {"algorithm": "rabbitmq", "params": {"kind": "classic"}}, "duration": "2s"});
    assert_eq!(seek_to_end(&documents::validate(&classic)).leader().as_deref(), Some("n1"));
}

fn outage(document: Value) -> WriteOutage {
    seek_to_end(&documents::validate(&document)).report().metrics.longest_write_outage.expect("clients write")
}

#[test]
fn a_write_outage_may_last_to_the_end() {
    let down = json!([{"at": "2s", "kind": "crash", "role": "server"}]);
    let gap = outage(raft(down.clone()));
    assert!(gap.ongoing && (3900.0..4100.0).contains(&gap.ms), "{gap:?}");
    let swept =
        sweep::run_seed(stories::open(&documents::validate(&raft(down))).document(), 1).expect("valid");
    assert_eq!(swept.values[sweep::WRITE_OUTAGE].to_bits(), gap.ms.to_bits());
}

#[test]
fn idle_clients_and_the_warm_up_are_no_outage() {
    let down = json!([{"at": "0s", "for": "2s", "kind": "crash", "role": "server"}]);
    let workload = json!({"warm_up": "4s", "stop": "5s"});
    let gap = outage(json!({"system": "raft", "duration": "10s", "workload": workload, "faults": down}));
    assert!(gap.ms < 700.0, "{gap:?}");
    let balancer = seek_to_end(&documents::validate(&json!({"system": "round_robin", "duration": "1s"})));
    assert_eq!(balancer.report().metrics.longest_write_outage, None);
}

#[test]
fn publishes_and_transfers_are_writes() {
    for (system, role) in [("kafka", "broker"), ("two_phase_commit", "server")] {
        let down = json!([{"at": "3s", "kind": "crash", "role": role}]);
        let gap = outage(json!({"system": system, "duration": "8s", "faults": down}));
        assert!(gap.ongoing && gap.from_ns > 2 * SECOND, "{system}: {gap:?}");
    }
}
