//! Checks that processing events does not allocate once a run has reached a steady state.

use crate::common::{Behavior, Packet, cluster, constant_link, uniform_link};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::network::{Network, Transport::Datagram};
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, WorkId};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::trace::Kind;
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::{Cluster, Simulation};

const WARM_UP: u64 = 1_000_000;

/// Warms up, then counts the allocations in the next 100,000 events and in the 400,000 after those.
fn count_allocations(sim: &mut dyn Simulation) -> [u64; 2] {
    sim.run(Nanos::MAX, WARM_UP);
    let counts = [100_000, 400_000].map(|events| {
        allocation_counter::measure(|| {
            sim.run(Nanos::MAX, events);
        })
        .count_total
    });
    assert_eq!(sim.events(), WARM_UP + 500_000);
    counts
}

#[test]
fn two_echoing_nodes_do_not_allocate() {
    let mut sim = cluster(1, constant_link(1, Datagram), &[Behavior::Echo, Behavior::Echo]);
    assert_eq!(count_allocations(&mut sim), [0, 0]);
}

#[test]
fn a_thousand_forwarding_nodes_do_not_allocate() {
    let mut sim = cluster(1, uniform_link(Datagram), &vec![Behavior::Forward(1024); 1024]);
    assert_eq!(count_allocations(&mut sim), [0, 0]);
}

/// A queue allocates whenever it outgrows its buffer. With this seed, that happens only during the warm-up.
#[test]
fn a_worker_queue_does_not_allocate() {
    let nodes = [Station::Source { sent: 0 }, Station::Server];
    let nodes = nodes
        .into_iter()
        .enumerate()
        .map(|(index, node)| (NodeMeta::new(format!("n{index}"), 0), node))
        .collect();
    let mut sim = Cluster::new(1, Network::uniform(constant_link(1, Datagram)), nodes);
    sim.set_workers(NodeId(1), 1, 0);
    assert_eq!(count_allocations(&mut sim), [0, 0]);
    let server = &sim.core().nodes[1];
    assert!(server.busy + server.queued < 200, "a load of 0.9 is stable");
}

/// The server starts a job for each request, and stops every eighth job early.
#[test]
fn jobs_on_a_shared_core_do_not_allocate() {
    let mut server = NodeMeta::new("n2".into(), 0);
    server.cores = 1;
    let nodes = vec![
        (NodeMeta::new("n1".into(), 0), Station::Source { sent: 0 }),
        (server, Station::SharedCoreServer { last_job: None, started: 0 }),
    ];
    let mut sim = Cluster::new(1, Network::uniform(constant_link(1, Datagram)), nodes);
    assert_eq!(count_allocations(&mut sim), [0, 0]);
    let served = sim.core().trace.iter().filter(|record| record.kind == Kind::Served).count();
    assert!(served > 1000, "{served}");
}

const NEXT: Purpose = Purpose::named("test.next");
const DEMAND: Purpose = Purpose::named("test.demand");

fn service_time() -> Distribution {
    Distribution::Exponential { mean: MILLISECOND * 9 / 10 }
}

/// The nodes of an M/M/1 queue at 90% utilization.
#[derive(Clone)]
enum Station {
    Source { sent: u64 },
    Server,
    SharedCoreServer { last_job: Option<WorkId>, started: u64 },
}

impl Node for Station {
    type Message = Packet;
    type Timer = ();
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        if matches!(self, Self::Source { .. }) {
            ctx.set_timer(0, ());
        }
    }
    fn receive(&mut self, _: NodeId, packet: Packet, ctx: &mut Ctx<'_, Self>) {
        if let Self::SharedCoreServer { last_job, started } = self {
            *started += 1;
            if let Some(last_job) = last_job.filter(|_| started.is_multiple_of(8)) {
                ctx.stop_work(last_job);
            }
            *last_job = Some(ctx.start_work(service_time().sample(packet.0), ()));
        }
    }
    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Self>) {
        if let Self::Source { sent } = self {
            *sent += 1;
            ctx.send(NodeId(1), Packet(ctx.draw(DEMAND, *sent)));
            let interarrival = Distribution::Exponential { mean: MILLISECOND };
            ctx.set_timer(interarrival.sample(ctx.draw(NEXT, *sent)), ());
        }
    }
    fn demand(&self, _: NodeId, packet: &Packet) -> Nanos {
        if matches!(self, Self::Server) { service_time().sample(packet.0) } else { 0 }
    }
    fn digest(&self) -> u64 {
        0
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}
