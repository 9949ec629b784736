//! One node on the bench: a test hands it a message or a timer and looks at what it does, without a cluster.

use crate::core::{Due, NodeMeta};
use crate::distribution::Distribution;
use crate::history::{Observation, What};
use crate::network::{Network, Profile, Transport};
use crate::node::{Ctx, Node, NodeId, Storage};
use crate::time::Nanos;
use crate::view::Text;

use super::Cluster;
use super::nodes::{Payload, Population};

/// A node alone. It believes that the others are there; what it sends them is kept instead of delivered. Nothing happens by
/// itself: no timer fires, no disk syncs, no time passes unless the test says so.
pub struct Bench<N: Node> {
    cluster: Cluster<N>,
    me: NodeId,
    /// Tickets of syncs that are not finished, and how many writes each covers.
    syncs: Vec<(u64, u64)>,
}

/// What a node did in one step.
#[derive(Clone, Debug)]
pub struct Done<M, T> {
    /// Messages, and to whom, in the order in which it sent them.
    pub sent: Vec<(NodeId, M)>,
    /// Timers that it set and did not cancel, each with its delay (ns).
    pub set: Vec<(Nanos, T)>,
    /// How many writes it made to its disk.
    pub written: u64,
    /// How many syncs it asked for.
    pub syncs: usize,
    /// What it told people.
    pub notes: Vec<Text>,
}

impl<N: Node> Bench<N> {
    /// Node `me` of so many, as it was set up, and what it does when its first life begins.
    #[must_use]
    pub fn new(node: &N, me: NodeId, nodes: u32) -> (Self, Done<N::Message, N::Timer>) {
        let network = Network::uniform(Profile::new(Distribution::Constant(0), Transport::Datagram));
        let seat = |at: u32| {
            let meta = NodeMeta { absent: true, ..NodeMeta::new(format!("n{}", at + 1), 0) };
            (meta, node.clone())
        };
        let mut cluster = Cluster::new(1, network, (0..nodes).map(seat).collect());
        cluster.core.listening = true;
        let state = &mut cluster.core.nodes[me.index()];
        (state.absent, state.up) = (false, true);
        let mut bench = Self { cluster, me, syncs: Vec::new() };
        let done = bench.step(|node, disk, ctx| node.start(disk, ctx));
        (bench, done)
    }

    /// Lets the node handle something.
    fn step(&mut self, handle: impl FnOnce(&mut N, &N::Disk, &mut Ctx<'_, N>)) -> Done<N::Message, N::Timer> {
        let Cluster { core, nodes } = &mut self.cluster;
        let (before, _) = core.writes(self.me);
        nodes.with_disk(core, self.me.0, handle);
        let mut done = Done {
            sent: Vec::new(),
            set: Vec::new(),
            written: core.writes(self.me).0 - before,
            syncs: 0,
            notes: Vec::new(),
        };
        while let Some((at, slot)) = core.queue.pop(Nanos::MAX) {
            let body = core.bodies[slot as usize];
            let payload = std::mem::replace(
                nodes.payloads.get_mut(slot as usize).unwrap_or(&mut Payload::None),
                Payload::None,
            );
            core.release(slot);
            match payload {
                _ if body.due == Due::Cancelled => {}
                Payload::Message(message) => done.sent.push((NodeId(body.node), message)),
                Payload::Timer(timer) => done.set.push((at - core.now, timer)),
                Payload::None if body.due == Due::Synced => {
                    done.syncs += 1;
                    self.syncs.push((body.aux, body.sent));
                }
                Payload::None => {}
            }
        }
        let told = core.observations.drain(..).filter_map(|Observation { what, .. }| match what {
            What::Note(text, _) => Some(text),
            _ => None,
        });
        done.notes.extend(told);
        done
    }

    /// A message arrives.
    pub fn receive(&mut self, from: NodeId, message: N::Message) -> Done<N::Message, N::Timer> {
        self.step(|node, _, ctx| node.receive(from, message, ctx))
    }

    /// So much time passes (ns), then a timer fires.
    pub fn fire(&mut self, after: Nanos, timer: N::Timer) -> Done<N::Message, N::Timer> {
        self.cluster.core.now += after;
        self.step(|node, _, ctx| node.timer(timer, ctx))
    }

    /// The oldest sync that is under way finishes; nothing where there is none.
    pub fn sync(&mut self) -> Option<Done<N::Message, N::Timer>> {
        let (ticket, covers) = (!self.syncs.is_empty()).then(|| self.syncs.remove(0))?;
        self.cluster.nodes.harden(self.me.0, covers);
        self.cluster.core.disk_settle(self.me, covers);
        Some(self.step(|node, _, ctx| node.synced(ticket, ctx)))
    }

    /// Its machine loses power, and it starts again with what is durable on its disk.
    pub fn restart(&mut self) -> Done<N::Message, N::Timer> {
        self.cluster.nodes.drop_cache(&mut self.cluster.core, self.me.0);
        self.kill()
    }

    /// Its process is killed, and it starts again with everything that it has written.
    pub fn kill(&mut self) -> Done<N::Message, N::Timer> {
        self.syncs.clear();
        self.cluster.nodes.forget(self.me.0);
        self.cluster.core.abandon_syncs(self.me);
        self.cluster.nodes.recover(&mut self.cluster.core, self.me.0);
        self.cluster.core.nodes[self.me.index()].life += 1;
        self.step(|node, disk, ctx| node.start(disk, ctx))
    }

    /// The node.
    #[must_use]
    pub fn node(&self) -> &N {
        &self.cluster.nodes()[self.me.index()]
    }

    /// What is durable on its disk.
    #[must_use]
    pub fn disk(&self) -> &N::Disk
    where
        N::Disk: Storage,
    {
        self.cluster.disk(self.me)
    }
}
