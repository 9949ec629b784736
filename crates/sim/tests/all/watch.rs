//! Tests for invariant watches: they do not change the run, do not allocate, and are included in snapshots.

use netsplit_sim::core::NodeMeta;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::history::ObservationKind;
use netsplit_sim::network::{Network, Profile, Transport::Datagram};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, NodeView, Text};
use netsplit_sim::watch::{Violation, Watch};
use netsplit_sim::{Cluster, Simulation};

#[derive(Clone, Copy)]
struct Tick;

impl Message for Tick {
    fn kind(&self) -> u8 {
        0
    }
    fn digest(&self) -> u64 {
        1
    }
}

/// Counts and echoes incoming messages. Node 0 starts the exchange with node 1.
#[derive(Clone, Default)]
struct Counter {
    count: u64,
}

/// Reports a violation whenever a node's count reaches a multiple of 1,000.
#[derive(Clone, Default)]
struct Thousands {
    events: u64,
    /// The number of events during which a node was down.
    down: u64,
}

impl Watch<Counter> for Thousands {
    fn after(&mut self, nodes: &[Counter], node: NodeId, up: &[bool]) -> Option<Violation> {
        self.events += 1;
        self.down += u64::from(up.contains(&false));
        let count = nodes[node.index()].count;
        (count > 0 && count.is_multiple_of(1_000)).then(|| {
            Violation::on_nodes(
                "thousands",
                vec![node],
                Text::new("test").with("events", self.events).with("down", self.down),
            )
        })
    }
}

impl Node for Counter {
    type Message = Tick;
    type Timer = ();
    type Disk = ();
    type Watch = Thousands;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        if ctx.me() == NodeId(0) {
            ctx.send(NodeId(1), Tick);
        }
    }
    fn receive(&mut self, from: NodeId, _: Tick, ctx: &mut Ctx<'_, Self>) {
        self.count += 1;
        ctx.send(from, Tick);
    }
    fn timer(&mut self, (): (), _: &mut Ctx<'_, Self>) {}
    fn digest(&self) -> u64 {
        self.count
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

/// Three nodes, of which the idle third one is down from 1 s to 2 s.
fn cluster() -> Cluster<Counter> {
    let nodes = (0..3).map(|index| (NodeMeta::new(format!("n{index}"), 0), Counter::default())).collect();
    let link = Profile::new(Distribution::Constant(MILLISECOND), Datagram);
    let mut sim = Cluster::new(1, Network::uniform(link), nodes);
    sim.schedule_fault(Fault {
        at: SECOND,
        duration: Some(SECOND),
        kind: FaultKind::Crash { host: true },
        from: vec![Selector::Node(NodeId(2))],
        to: Vec::new(),
        message: None,
        directed: false,
    });
    sim
}

#[derive(Debug, PartialEq)]
struct Report {
    time: Nanos,
    event: u64,
    violation: Violation,
}

fn drain_violations(sim: &mut dyn Simulation) -> Vec<Report> {
    let mut observations = Vec::new();
    sim.drain(&mut observations);
    let reports = observations.into_iter().filter_map(|observation| match observation.kind {
        ObservationKind::Violation(violation) => {
            Some(Report { time: observation.time, event: observation.event, violation })
        }
        _ => None,
    });
    reports.collect()
}

#[test]
fn violations_are_reported_without_changing_the_run() {
    let (mut unwatched, mut watched) = (cluster(), cluster());
    watched.record_details(true);
    watched.watch_invariants(true);
    unwatched.run(6 * SECOND, u64::MAX);
    watched.run(6 * SECOND, u64::MAX);
    assert_eq!(unwatched.trace_hash(), watched.trace_hash());
    assert!(drain_violations(&mut unwatched).is_empty());
    let reports = drain_violations(&mut watched);
    // The two nodes receive in turn, one message per millisecond, so node 1 gets its 1,000th at 1,999 ms.
    let times: Vec<Nanos> = reports.iter().map(|report| report.time / MILLISECOND).collect();
    assert_eq!(times, [1_999, 2_000, 3_999, 4_000, 5_999, 6_000]);
    assert!(reports.iter().all(|report| report.event > 0 && report.violation.invariant == "thousands"));
}

#[test]
fn a_snapshot_includes_the_state_of_the_watch() {
    let mut sim = cluster();
    sim.watch_invariants(true);
    sim.run(SECOND + SECOND / 2, u64::MAX);
    let mut snapshot = sim.fork();
    sim.record_details(true);
    sim.run(4 * SECOND, u64::MAX);
    let reports = drain_violations(&mut sim);
    assert_eq!(reports.len(), 4);
    snapshot.record_details(true);
    snapshot.run(4 * SECOND, u64::MAX);
    assert_eq!(drain_violations(snapshot.as_mut()), reports);
    // A node was down for one second, which is about 1,000 events.
    let text = &reports[3].violation.text;
    let down = text.args.iter().find(|(name, _)| *name == "down");
    assert!(matches!(down, Some((_, netsplit_sim::view::Arg::Number(990..=1_010)))), "{text:?}");
}

#[test]
fn watching_does_not_allocate() {
    let mut sim = cluster();
    sim.watch_invariants(true);
    sim.run(10 * SECOND, u64::MAX);
    let counted = allocation_counter::measure(|| {
        // No violation occurs in this interval, so nothing needs to be reported.
        sim.run(11 * SECOND, u64::MAX);
    });
    assert_eq!(counted.count_total, 0);
}
