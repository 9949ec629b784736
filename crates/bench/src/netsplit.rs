//! The workloads on the netsplit engine, with everything that a real algorithm uses: nodes, contexts, the
//! network, processors, the trace and the trace hash.

use netsplit_sim::core::NodeMeta;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::{Cluster, Simulation, digest};

use crate::workload::{
    LATENCY, MAX_DELAY, MEAN_INTERARRIVAL_TIME, MEAN_SERVICE_TIME, MIN_DELAY, NODES, Run, SOURCE_LATENCY,
    Workload,
};

const SEED: u64 = 1;
const SERVER: NodeId = NodeId(1);
const DESTINATION: Purpose = Purpose::named("bench.to");
const NEXT_ARRIVAL: Purpose = Purpose::named("bench.next");
const DEMAND: Purpose = Purpose::named("bench.demand");

/// Starts a workload.
pub fn start(workload: Workload) -> Box<dyn Run> {
    match workload {
        Workload::PingPong => {
            Box::new(cluster(Distribution::Constant(LATENCY), vec![Player { received: 0 }; 2]))
        }
        Workload::Random => Box::new(cluster(
            Distribution::Uniform { min: MIN_DELAY, max: MAX_DELAY },
            vec![Forwarder { received: 0 }; NODES as usize],
        )),
        Workload::Queue => {
            let interarrival = Distribution::Exponential { mean: MEAN_INTERARRIVAL_TIME };
            let service = Distribution::Exponential { mean: MEAN_SERVICE_TIME };
            let nodes =
                vec![Station::Source { interarrival, sent: 0 }, Station::Server { service, served: 0 }];
            let mut cluster = cluster(Distribution::Constant(SOURCE_LATENCY), nodes);
            cluster.set_workers(SERVER, 1, 0);
            Box::new(cluster)
        }
    }
}

fn cluster<N: Node>(latency: Distribution, nodes: Vec<N>) -> Cluster<N> {
    let with_name = |(i, node)| (NodeMeta::new(format!("n{}", i + 1), 0), node);
    let network = Network::uniform(Profile::new(latency, Transport::Datagram));
    Cluster::new(SEED, network, nodes.into_iter().enumerate().map(with_name).collect())
}

impl<N: Node> Run for Cluster<N> {
    fn advance(&mut self, events: u64) {
        self.run(Nanos::MAX, events);
    }

    fn in_system(&self) -> usize {
        let server = &self.core().nodes[SERVER.index()];
        (server.busy + server.queued) as usize
    }
}

#[derive(Clone)]
struct Ball(u64);

impl Message for Ball {
    fn kind(&self) -> u8 {
        0
    }
    fn digest(&self) -> u64 {
        digest::of(&[self.0])
    }
}

fn plain_view() -> NodeView {
    NodeView::new(Body::Ring, "role-server")
}

/// A node of the ping-pong workload.
#[derive(Clone)]
struct Player {
    received: u64,
}

impl Node for Player {
    type Message = Ball;
    type Timer = ();
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        if ctx.me() == NodeId(0) {
            ctx.send(NodeId(1), Ball(0));
        }
    }
    fn receive(&mut self, from: NodeId, ball: Ball, ctx: &mut Ctx<'_, Self>) {
        self.received += 1;
        ctx.send(from, Ball(ball.0 + 1));
    }
    fn timer(&mut self, (): (), _: &mut Ctx<'_, Self>) {}
    fn digest(&self) -> u64 {
        digest::of(&[self.received])
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        plain_view()
    }
}

/// A node of the random workload.
#[derive(Clone)]
struct Forwarder {
    received: u64,
}

impl Node for Forwarder {
    type Message = Ball;
    type Timer = ();
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        ctx.send(ctx.me(), Ball(u64::from(ctx.me().0)));
    }
    fn receive(&mut self, _: NodeId, ball: Ball, ctx: &mut Ctx<'_, Self>) {
        self.received += 1;
        let to = draw::below(ctx.draw(DESTINATION, self.received), NODES);
        ctx.send(NodeId(to), ball);
    }
    fn timer(&mut self, (): (), _: &mut Ctx<'_, Self>) {}
    fn digest(&self) -> u64 {
        digest::of(&[self.received])
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        plain_view()
    }
}

/// A customer of the M/M/1 queue. The server converts `quantile`, a uniform random number, to a service time.
#[derive(Clone)]
struct Customer {
    number: u64,
    quantile: u64,
}

impl Message for Customer {
    fn kind(&self) -> u8 {
        0
    }
    fn digest(&self) -> u64 {
        digest::of(&[self.number, self.quantile])
    }
}

/// A node of the M/M/1 workload.
#[derive(Clone)]
enum Station {
    Source { interarrival: Distribution, sent: u64 },
    Server { service: Distribution, served: u64 },
}

impl Node for Station {
    type Message = Customer;
    type Timer = ();
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        if matches!(self, Self::Source { .. }) {
            ctx.set_timer(0, ());
        }
    }
    fn receive(&mut self, _: NodeId, _: Customer, _: &mut Ctx<'_, Self>) {
        if let Self::Server { served, .. } = self {
            *served += 1;
        }
    }
    // Inlining saves 4% of the instructions. The compiler inlines the other two workloads' handlers without a
    // hint.
    #[inline]
    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Self>) {
        if let Self::Source { interarrival, sent } = self {
            *sent += 1;
            ctx.send(SERVER, Customer { number: *sent, quantile: ctx.draw(DEMAND, *sent) });
            ctx.set_timer(interarrival.sample(ctx.draw(NEXT_ARRIVAL, *sent)), ());
        }
    }
    fn demand(&self, _: NodeId, customer: &Customer) -> Nanos {
        match self {
            Self::Server { service, .. } => service.sample(customer.quantile),
            Self::Source { .. } => 0,
        }
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Source { sent, .. } => digest::of(&[0, *sent]),
            Self::Server { served, .. } => digest::of(&[1, *served]),
        }
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        plain_view()
    }
}
