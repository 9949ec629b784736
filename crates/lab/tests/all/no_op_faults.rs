//! Checks the prediction that a fault has no effect on a system, by running every system with every fault.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::catalog::no_op_faults::no_op_reason;
use netsplit_lab::present::frame::inspect_node;
use netsplit_lab::present::spacetime::space_time;
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::document::Mode;
use netsplit_lab::scenario::{Action, Duration, Fault, Scenario, Target, Transport};
use netsplit_lab::{Experiment, default_scenario};
use netsplit_testkit::sample;

const END: u64 = 8_000_000_000;

/// Summarizes everything that a user could observe except the faults: events, messages, node state and client
/// results.
fn observable_behavior(scenario: &Scenario) -> String {
    let mut experiment = Experiment::open(scenario).expect("valid");
    let end = experiment.duration();
    experiment.seek(end);
    let diagram = space_time(&experiment, end / 2, end, usize::MAX);
    let events = diagram.events.iter().filter(|dot| dot.node != u32::MAX);
    let events: Vec<_> = events.map(|dot| (dot.time, dot.node, dot.kind)).collect();
    let messages: Vec<_> =
        diagram.arrows.iter().map(|arrow| (arrow.from, arrow.to, arrow.sent, arrow.at, arrow.lost)).collect();
    let nodes = (0..experiment.frame().nodes.len() as u32).map(|id| {
        let node = inspect_node(&experiment, id);
        (node.state, node.facts, node.cells, node.tables)
    });
    let nodes: Vec<_> = nodes.collect();
    format!("{events:?} {messages:?} {nodes:?} {:?}", experiment.tally())
}

/// Whether the scenario's one fault still does nothing if it also hits a client and a server is lost meanwhile. Cassandra reads
/// only its clients' clocks, and Redis writes to disk only when the cluster's configuration changes.
fn is_no_op_under_stress(scenario: &Scenario, server: &str) -> bool {
    let mut with_fault = scenario.clone();
    if let Target::Nodes(nodes) = &mut with_fault.faults[0].target
        && netsplit_lab::capabilities_of(scenario).accepts_clients
    {
        nodes.push("c1".to_owned());
    }
    with_fault.duration = Duration::from_secs(30);
    let target = Target::Node(server.to_owned());
    let mut crash = Fault { target, ..Fault::new(Duration::from_secs(3), "crash") };
    // Docker writes to disk only when a container changes its state, and only a power cut loses that write.
    if scenario.system.algorithm == "docker" {
        let at = Duration::from_millis(2_500);
        with_fault.actions.push(Action {
            at,
            kind: "stop_web".to_owned(),
            node: Some(server.to_owned()),
            ..Action::default()
        });
        crash.params.insert("host".to_owned(), true.into());
    }
    with_fault.faults.push(crash);
    let mut without_fault = with_fault.clone();
    without_fault.faults.remove(0);
    observable_behavior(&with_fault) == observable_behavior(&without_fault)
}

#[test]
fn no_op_predictions_match_the_runs() {
    let catalog = owned_catalog();
    let mut mismatches = Vec::new();
    for pattern in &catalog.patterns {
        for algorithm in sample(sample(&pattern.algorithms)) {
            let mut scenario = default_scenario(&pattern.id, &algorithm.id);
            scenario.duration = Duration(END);
            // Bitcoin reads clocks only to adjust the difficulty, and syncs only when the shop ships.
            if algorithm.id == "bitcoin" {
                let params = serde_json::json!({
                    "block_interval": "100ms", "retarget_blocks": 8, "attack": "double_spend", "confirmations": 50,
                });
                scenario.system.params = serde_json::from_value(params).expect("an object");
            }
            // Its example is over before the faults begin.
            if algorithm.id == "logical_time" {
                scenario.system.params.insert("rate".to_owned(), 5.into());
            }
            let baseline = observable_behavior(&scenario);
            // Leave out one server, because an offset shared by all clocks has no effect.
            let experiment = Experiment::open(&scenario).expect("valid");
            let frame = experiment.frame();
            let servers = frame.nodes.iter().filter(|node| !node.client && node.status != "absent");
            let mut servers: Vec<String> = servers.map(|node| node.name.clone()).collect();
            if servers.len() > 1 {
                servers.pop();
            }
            for kind in &catalog.faults {
                if matches!(kind.target, TargetKind::Message | TargetKind::Groups) || kind.kind == "restart" {
                    continue;
                }
                let mut fault = Fault::new(Duration::from_millis(2_130), &kind.kind);
                // Without clients, there can be so few messages that a random fault misses them all.
                if !netsplit_lab::capabilities_of(&scenario).accepts_clients
                    && kind.params.iter().any(|param| param.id == "p")
                {
                    fault.params.insert("p".to_owned(), 0.9.into());
                }
                if kind.target != TargetKind::None {
                    // Clients have timers in every system.
                    let include_clients = kind.kind == "clock_drift";
                    fault.target = if include_clients { Target::All } else { Target::Nodes(servers.clone()) };
                }
                let mut with_fault = scenario.clone();
                with_fault.faults.push(fault);
                let predicted = no_op_reason(&scenario, &kind.kind);
                let is_no_op = observable_behavior(&with_fault) == baseline
                    && (predicted.is_some() || is_no_op_under_stress(&with_fault, &servers[0]));
                if is_no_op != predicted.is_some() {
                    mismatches.push(format!(
                        "{}: {} does {}",
                        algorithm.id,
                        kind.kind,
                        if is_no_op { "nothing" } else { "something" }
                    ));
                }
            }
        }
    }
    assert!(mismatches.is_empty(), "the record's `uses` says otherwise:\n{}", mismatches.join("\n"));
}

#[test]
fn no_op_predictions_depend_on_the_settings() {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    let spike = |mode: Mode| {
        let mut scenario = scenario.clone();
        scenario.workload.mode = mode;
        no_op_reason(&scenario, "traffic_spike").is_some()
    };
    assert_eq!([Mode::Open, Mode::Closed, Mode::Paced].map(spike), [false, true, true]);
    assert!(no_op_reason(&scenario, "reorder").is_some_and(|reason| reason.contains("Stream links")));
    scenario.network.transport = Transport::Datagram;
    assert_eq!(no_op_reason(&scenario, "reorder"), None);
    // The timeline's fault list uses the same prediction.
    scenario.workload.mode = Mode::Closed;
    scenario.faults = vec![Fault::new(Duration::from_secs(1), "traffic_spike")];
    let experiment = Experiment::open(&scenario).expect("valid");
    assert!(experiment.faults()[0].no_effect);
}
