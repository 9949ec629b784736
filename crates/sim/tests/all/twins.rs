//! Twins share an identity, and nothing else.

use netsplit_sim::core::NodeMeta;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Message, NodeStatus, TimerId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::watch::{Violation, Watch};
use netsplit_sim::{Cluster, Ctx, Node, NodeId, Simulation, twins};

const ORIGINAL: NodeId = NodeId(0);
const PEER: NodeId = NodeId(1);
const TWIN: NodeId = NodeId(2);

#[derive(Clone)]
struct Ping;

impl Message for Ping {
    fn kind(&self) -> u8 {
        0
    }
    fn digest(&self) -> u64 {
        0
    }
}

#[derive(Clone, Default)]
struct Probe {
    timer: Option<TimerId>,
    fired_at: Option<Nanos>,
    is_synced: bool,
    /// The identity and the physical node of each message's sender.
    senders: Vec<(NodeId, NodeId)>,
}

#[derive(Clone, Default)]
struct CorrectNodesOnly(Option<NodeId>);

impl Watch<Probe> for CorrectNodesOnly {
    const ALLOWS_TWINS: bool = true;

    fn mark_byzantine(&mut self, node: NodeId) {
        self.0 = Some(node);
    }

    fn after(&mut self, _: &[Probe], node: NodeId, _: &[bool]) -> Option<Violation> {
        assert!(Some(node) != self.0 && node != TWIN);
        None
    }
}

impl Node for Probe {
    type Message = Ping;
    type Timer = ();
    type Disk = ();
    type Watch = CorrectNodesOnly;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.timer = Some(ctx.set_timer(SECOND, ()));
        ctx.sync(0);
    }
    fn receive(&mut self, from: NodeId, _: Ping, ctx: &mut Ctx<'_, Self>) {
        self.senders.push((from, ctx.physical_sender()));
    }
    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Self>) {
        self.fired_at = Some(ctx.elapsed());
    }
    fn synced(&mut self, _: u64, _: &mut Ctx<'_, Self>) {
        self.is_synced = true;
    }
    fn digest(&self) -> u64 {
        0
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

/// A cluster whose first node has just been forked, with its timer and its sync pending.
fn forked() -> Cluster<Probe> {
    let link = Profile::new(Distribution::Constant(MILLISECOND), Transport::Datagram);
    let nodes = ["n1", "n2"].map(|name| (NodeMeta::new(name.to_owned(), 0), Probe::default()));
    let mut cluster = Cluster::new(1, Network::uniform(link), nodes.into());
    assert_eq!(twins::reserve(&mut cluster, ORIGINAL, "n1'".to_owned()), Some(TWIN));
    assert_eq!(twins::reserve(&mut cluster, ORIGINAL, "again".to_owned()), None);
    cluster.watch_invariants(true);
    cluster.schedule_fault(Fault {
        at: MILLISECOND / 2,
        duration: None,
        kind: FaultKind::Byzantine,
        from: vec![Selector::Node(TWIN)],
        to: Vec::new(),
        message: None,
        directed: false,
    });
    cluster.run(MILLISECOND / 2, u64::MAX);
    cluster
}

#[test]
fn both_copies_send_and_receive_under_one_identity() {
    let mut cluster = forked();
    cluster.run_handler(PEER, |_, ctx| ctx.send(ORIGINAL, Ping));
    for copy in [ORIGINAL, TWIN] {
        cluster.run_handler(copy, |_, ctx| {
            assert_eq!(ctx.me(), ORIGINAL);
            ctx.send_all([ORIGINAL, PEER], &Ping);
        });
    }
    cluster.run(SECOND, u64::MAX);
    assert_eq!(cluster.nodes()[PEER.index()].senders, [(ORIGINAL, ORIGINAL), (ORIGINAL, TWIN)]);
    for copy in [ORIGINAL, TWIN] {
        assert_eq!(cluster.nodes()[copy.index()].senders, [(ORIGINAL, copy), (PEER, PEER)]);
    }
}

#[test]
fn each_copy_has_its_own_inherited_timers_and_syncs() {
    for (canceling, other) in [(ORIGINAL, TWIN), (TWIN, ORIGINAL)] {
        let mut cluster = forked();
        cluster.run_handler(canceling, |probe, ctx| ctx.cancel(probe.timer.expect("set before the fork")));
        cluster.run(2 * SECOND, u64::MAX);
        assert_eq!(
            [canceling, other].map(|node| cluster.nodes()[node.index()].fired_at),
            [None, Some(SECOND)]
        );
        assert!(cluster.nodes().iter().all(|probe| probe.is_synced));
    }
}
