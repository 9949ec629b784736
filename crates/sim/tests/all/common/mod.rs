//! A configurable node, and cluster builders, for testing the engine.

use netsplit_sim::Cluster;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::digest;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus, Storage};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Body, Detail, NodeView};

#[derive(Clone, Debug, PartialEq)]
pub struct Packet(pub u64);

impl Message for Packet {
    fn kind(&self) -> u8 {
        0
    }
    fn digest(&self) -> u64 {
        digest::of(&[self.0])
    }
}

#[derive(Clone, Default, Debug, PartialEq)]
pub struct Log(pub Vec<u64>);

impl Storage for Log {
    type Write = u64;
    fn apply(&mut self, write: u64) {
        self.0.push(write);
    }
}

/// The behavior of a test node.
#[derive(Clone, Debug)]
pub enum Behavior {
    /// Returns each packet to its sender with the number incremented. Node 0 sends the first one.
    Echo,
    /// Forwards each packet to a random node, out of this many.
    Forward(u32),
    /// Sends packets numbered 0, 1, 2 and so on to node 1, one per millisecond.
    SendSequence,
    /// Like `SendSequence`, but closes each packet's connection after this timeout.
    SendWithTimeout(u64),
    /// Collects the numbers of incoming packets in `received`.
    Collect,
    /// Writes the number of each incoming packet to disk, and syncs.
    Persist,
}

#[derive(Clone, Debug)]
pub struct TestNode {
    pub behavior: Behavior,
    pub received: Vec<u64>,
    /// The tickets of the completed syncs.
    pub synced: Vec<u64>,
    /// The peer of each connection that broke.
    pub lost_peers: Vec<u32>,
    /// The contents of the disk when the current incarnation started.
    pub disk_at_start: Vec<u64>,
    pub counter: u64,
    /// The worker time that each incoming message needs.
    pub demand: u64,
}

const FORWARD: Purpose = Purpose::named("test.pass");

impl Node for TestNode {
    type Message = Packet;
    type Timer = ();
    type Disk = Log;
    type Watch = ();

    fn start(&mut self, disk: &Log, ctx: &mut Ctx<'_, Self>) {
        self.disk_at_start = disk.0.clone();
        match self.behavior {
            Behavior::Echo if ctx.me().0 == 0 => ctx.send(NodeId(1), Packet(0)),
            Behavior::Forward(_) => ctx.send(ctx.me(), Packet(0)),
            Behavior::SendSequence | Behavior::SendWithTimeout(_) => {
                ctx.set_timer(MILLISECOND, ());
            }
            _ => {}
        }
    }

    fn receive(&mut self, from: NodeId, packet: Packet, ctx: &mut Ctx<'_, Self>) {
        match self.behavior {
            Behavior::Echo => ctx.send(from, Packet(packet.0 + 1)),
            Behavior::Forward(nodes) => {
                self.counter += 1;
                let to = netsplit_sim::draw::below(ctx.draw(FORWARD, self.counter), nodes);
                ctx.send(NodeId(to), packet);
            }
            Behavior::Persist => {
                let _ = ctx.write(packet.0);
                ctx.sync(packet.0);
            }
            _ => self.received.push(packet.0),
        }
    }

    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Self>) {
        match self.behavior {
            Behavior::SendWithTimeout(timeout) => ctx.send_within(NodeId(1), Packet(self.counter), timeout),
            _ => ctx.send(NodeId(1), Packet(self.counter)),
        }
        self.counter += 1;
        ctx.set_timer(MILLISECOND, ());
    }

    fn synced(&mut self, ticket: u64, _: &mut Ctx<'_, Self>) {
        self.synced.push(ticket);
    }

    fn connection_lost(&mut self, peer: NodeId, _: &mut Ctx<'_, Self>) {
        self.lost_peers.push(peer.0);
    }

    fn demand(&self, _: NodeId, _: &Packet) -> u64 {
        self.demand
    }

    fn digest(&self) -> u64 {
        digest::Digest::new().add(self.counter).all(self.received.iter().copied()).end()
    }

    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

/// Builds a cluster with one node per behavior, in which every link has this profile.
pub fn cluster(seed: u64, profile: Profile, behaviors: &[Behavior]) -> Cluster<TestNode> {
    cluster_with(seed, profile, behaviors, |_| ())
}

/// Like `cluster`, but lets `configure` adjust the configuration of each node.
pub fn cluster_with(
    seed: u64,
    profile: Profile,
    behaviors: &[Behavior],
    configure: impl Fn(&mut NodeMeta),
) -> Cluster<TestNode> {
    let nodes = behaviors
        .iter()
        .enumerate()
        .map(|(index, behavior)| {
            let node = TestNode {
                behavior: behavior.clone(),
                received: Vec::new(),
                synced: Vec::new(),
                lost_peers: Vec::new(),
                disk_at_start: Vec::new(),
                counter: 0,
                demand: 0,
            };
            let mut meta = NodeMeta::new(format!("n{}", index + 1), 0);
            configure(&mut meta);
            (meta, node)
        })
        .collect();
    Cluster::new(seed, Network::uniform(profile), nodes)
}

pub fn constant_link(ms: u64, transport: Transport) -> Profile {
    Profile::new(Distribution::Constant(ms * MILLISECOND), transport)
}

pub fn uniform_link(transport: Transport) -> Profile {
    Profile::new(Distribution::Uniform { min: MILLISECOND / 2, max: 3 * MILLISECOND / 2 }, transport)
}
