//! Checks the prediction that a fault has no effect on a system, by running every system with every fault.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::catalog::no_op_faults::no_op_reason;
use netsplit_lab::present::spacetime::space_time;
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::document::Mode;
use netsplit_lab::scenario::{Duration, Fault, Scenario, Target, Transport};
use netsplit_lab::{Experiment, default_scenario};

const END: u64 = 8_000_000_000;

/// All that a person could see of the run but the fault itself: who did what when, what nodes hold, what clients got.
fn seen(scenario: &Scenario) -> String {
    let mut x = Experiment::open(scenario).expect("valid");
    let end = x.duration();
    x.seek(end);
    let diagram = space_time(&x, end / 2, end, usize::MAX);
    let steps = diagram.events.iter().filter(|dot| dot.node != u32::MAX);
    let steps: Vec<_> = steps.map(|dot| (dot.time, dot.node, dot.kind)).collect();
    let ways: Vec<_> = diagram.arrows.iter().map(|it| (it.from, it.to, it.sent, it.at, it.lost)).collect();
    let nodes = (0..x.frame().nodes.len() as u32).map(|id| {
        let node = x.inspect(id);
        (node.state, node.facts, node.cells, node.tables)
    });
    let nodes: Vec<_> = nodes.collect();
    format!("{steps:?} {ways:?} {nodes:?} {:?}", x.tally())
}

/// Whether the scenario's one fault still does nothing if it also hits a client and a server is lost meanwhile. Cassandra reads
/// only its clients' clocks, and Redis writes to disk only when the cluster's configuration changes.
fn is_idle_under_stress(scenario: &Scenario, server: &str) -> bool {
    let mut with = scenario.clone();
    if let Target::Nodes(nodes) = &mut with.faults[0].target {
        nodes.push("c1".to_owned());
    }
    with.duration = Duration::from_secs(30);
    let target = Target::Node(server.to_owned());
    with.faults.push(Fault { target, ..Fault::new(Duration::from_secs(3), "crash") });
    let mut without = with.clone();
    without.faults.remove(0);
    seen(&with) == seen(&without)
}

#[test]
fn what_is_said_to_do_nothing_does_nothing_and_all_else_does_something() {
    let catalogue = owned_catalog();
    let mut wrong = Vec::new();
    for pattern in &catalogue.patterns {
        for algorithm in &pattern.algorithms {
            let mut scenario = default_scenario(&pattern.id, &algorithm.id);
            scenario.duration = Duration(END);
            let plain = seen(&scenario);
            // All but one: clocks that are all wrong by the same are as good as right ones.
            let x = Experiment::open(&scenario).expect("valid");
            let frame = x.frame();
            let servers = frame.nodes.iter().filter(|node| !node.client && node.status != "absent");
            let mut servers: Vec<String> = servers.map(|node| node.name.clone()).collect();
            servers.pop();
            for kind in &catalogue.faults {
                if matches!(kind.target, TargetKind::Message | TargetKind::Groups) || kind.kind == "restart" {
                    continue;
                }
                let mut fault = Fault::new(Duration::from_millis(2_130), &kind.kind);
                if kind.target != TargetKind::None {
                    // Clients have timers in any run.
                    let everybody = kind.kind == "clock_drift";
                    fault.target = if everybody { Target::All } else { Target::Nodes(servers.clone()) };
                }
                let mut with = scenario.clone();
                with.faults.push(fault);
                let said = no_op_reason(&scenario, &kind.kind);
                let nothing =
                    seen(&with) == plain && (said.is_some() || is_idle_under_stress(&with, &servers[0]));
                if nothing != said.is_some() {
                    wrong.push(format!(
                        "{}: {} does {}",
                        algorithm.id,
                        kind.kind,
                        if nothing { "nothing" } else { "something" }
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "the record's `uses` says otherwise:\n{}", wrong.join("\n"));
}

#[test]
fn it_follows_the_settings() {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    let spike = |mode: Mode| {
        let mut scenario = scenario.clone();
        scenario.workload.mode = mode;
        no_op_reason(&scenario, "traffic_spike").is_some()
    };
    assert_eq!([Mode::Open, Mode::Closed, Mode::Paced].map(spike), [false, true, true]);
    assert!(no_op_reason(&scenario, "reorder").is_some_and(|why| why.contains("Streams")));
    scenario.network.transport = Transport::Datagram;
    assert_eq!(no_op_reason(&scenario, "reorder"), None);
    // The time line says the same, and so does whoever counts what is in force.
    scenario.workload.mode = Mode::Closed;
    scenario.faults = vec![Fault::new(Duration::from_secs(1), "traffic_spike")];
    let x = Experiment::open(&scenario).expect("valid");
    assert!(x.faults()[0].no_effect);
}
