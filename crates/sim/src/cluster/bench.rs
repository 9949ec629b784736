//! A harness for unit-testing a single node.

use crate::core::{EventKind, NodeMeta};
use crate::distribution::Distribution;
use crate::history::ObservationKind;
use crate::network::{Network, Profile, Transport};
use crate::node::{Ctx, Node, NodeId, Storage};
use crate::queue::DueEvent;
use crate::time::Nanos;
use crate::view::Text;

use super::Cluster;
use super::nodes::{AnyNodes, Payload};

/// Runs one node in isolation, one event at a time.
///
/// Each method delivers one event and returns the node's reaction as a [`StepOutput`]. Nothing happens by
/// itself: messages are not delivered, timers do not fire, syncs do not complete, and time stands still.
///
/// # Example
///
/// ```
/// # use netsplit_sim::node::{Message, NodeStatus};
/// # use netsplit_sim::view::{Body, Detail, NodeView};
/// use netsplit_sim::{Bench, Ctx, Node, NodeId};
///
/// #[derive(Clone, Debug, PartialEq)]
/// struct Number(u64);
/// # impl Message for Number {
/// #     fn kind(&self) -> u8 { 0 }
/// #     fn digest(&self) -> u64 { self.0 }
/// # }
///
/// /// Replies with the sum of all numbers received so far.
/// #[derive(Clone)]
/// struct Adder {
///     sum: u64,
/// }
///
/// impl Node for Adder {
///     fn receive(&mut self, from: NodeId, number: Number, ctx: &mut Ctx<'_, Self>) {
///         self.sum += number.0;
///         ctx.send(from, Number(self.sum));
///     }
///     // The other required items are omitted here.
/// #     type Message = Number;
/// #     type Timer = ();
/// #     type Disk = ();
/// #     type Watch = ();
/// #     fn start(&mut self, _: &(), _: &mut Ctx<'_, Self>) {}
/// #     fn timer(&mut self, _: (), _: &mut Ctx<'_, Self>) {}
/// #     fn digest(&self) -> u64 { self.sum }
/// #     fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView { NodeView::new(Body::Ring, "role-server") }
/// }
///
/// let client = NodeId(1);
/// let (mut bench, _) = Bench::new(&Adder { sum: 0 }, NodeId(0), 2);
/// bench.receive(client, Number(2));
/// assert_eq!(bench.receive(client, Number(3)).sent, [(client, Number(5))]);
///
/// // The sum was only in memory, so it does not survive a crash.
/// bench.kill();
/// assert_eq!(bench.node().sum, 0);
/// ```
pub struct Bench<N: Node> {
    cluster: Cluster<N>,
    me: NodeId,
    /// The syncs that have not completed yet, oldest first.
    pending_syncs: Vec<PendingSync>,
}

struct PendingSync {
    ticket: u64,
    /// The sync makes all writes numbered below this durable.
    covers: u64,
}

/// Everything that a node did while handling one event on a [`Bench`].
#[derive(Clone, Debug)]
pub struct StepOutput<M, T> {
    /// The messages that it sent, in order, each with its receiver.
    pub sent: Vec<(NodeId, M)>,
    /// The timers that it set and did not cancel, each with its delay.
    pub timers_set: Vec<(Nanos, T)>,
    /// The number of syncs that it requested.
    pub syncs: usize,
    /// The notes that it recorded.
    pub notes: Vec<Text>,
}

impl<N: Node> Bench<N> {
    /// Starts a clone of `node` as node `me` in a cluster of `node_count`. Returns the bench and the output
    /// of [`Node::start`].
    pub fn new(node: &N, me: NodeId, node_count: u32) -> (Self, StepOutput<N::Message, N::Timer>) {
        let network = Network::uniform(Profile::new(Distribution::Constant(0), Transport::Datagram));
        // Absent nodes get no start event, so the queue contains only what the node under test schedules.
        let absent_node = |index: u32| {
            let meta = NodeMeta { absent: true, ..NodeMeta::new(format!("n{}", index + 1), 0) };
            (meta, node.clone())
        };
        let seed = 1;
        let mut cluster = Cluster::new(seed, network, (0..node_count).map(absent_node).collect());
        cluster.core.listening = true;
        let state = &mut cluster.core.nodes[me.index()];
        state.absent = false;
        state.up = true;
        let mut bench = Self { cluster, me, pending_syncs: Vec::new() };
        let output = bench.step(|node, disk, ctx| node.start(disk, ctx));
        (bench, output)
    }

    /// Runs a handler, then drains the event queue to collect what the node did.
    fn step(
        &mut self,
        handler: impl FnOnce(&mut N, &N::Disk, &mut Ctx<'_, N>),
    ) -> StepOutput<N::Message, N::Timer> {
        let Cluster { core, nodes } = &mut self.cluster;
        nodes.run_handler_with_disk(core, self.me.0, handler);
        let mut output = StepOutput { sent: Vec::new(), timers_set: Vec::new(), syncs: 0, notes: Vec::new() };
        while let Some(DueEvent { time: at, slot }) = core.queue.pop(Nanos::MAX) {
            let event = core.slots[slot as usize];
            let payload = std::mem::replace(
                nodes.payloads.get_mut(slot as usize).unwrap_or(&mut Payload::None),
                Payload::None,
            );
            core.release(slot);
            match payload {
                _ if event.kind == EventKind::Canceled => {}
                Payload::Message(message) => output.sent.push((NodeId(event.node), message)),
                Payload::Timer(timer) => output.timers_set.push((at - core.now, timer)),
                Payload::None if event.kind == EventKind::Synced => {
                    output.syncs += 1;
                    // A sync event keeps its ticket in `aux` and its number of writes in `sent`.
                    self.pending_syncs.push(PendingSync { ticket: event.aux, covers: event.sent });
                }
                Payload::None => {}
            }
        }
        let notes = core.observations.drain(..).filter_map(|observation| match observation.kind {
            ObservationKind::Note { text, .. } => Some(text),
            _ => None,
        });
        output.notes.extend(notes);
        output
    }

    /// Delivers a message.
    pub fn receive(&mut self, from: NodeId, message: N::Message) -> StepOutput<N::Message, N::Timer> {
        self.step(|node, _, ctx| node.receive(from, message, ctx))
    }

    /// Advances the time by `after`, then fires a timer.
    pub fn fire(&mut self, after: Nanos, timer: N::Timer) -> StepOutput<N::Message, N::Timer> {
        self.cluster.core.now += after;
        self.step(|node, _, ctx| node.timer(timer, ctx))
    }

    /// Completes the oldest pending sync. Returns `None` if there is none.
    pub fn sync(&mut self) -> Option<StepOutput<N::Message, N::Timer>> {
        let PendingSync { ticket, covers } =
            (!self.pending_syncs.is_empty()).then(|| self.pending_syncs.remove(0))?;
        self.cluster.nodes.make_durable(self.me.0, covers);
        self.cluster.core.mark_durable(self.me, covers);
        Some(self.step(|node, _, ctx| node.synced(ticket, ctx)))
    }

    /// Simulates a power failure: the node restarts with only its durable writes.
    pub fn restart(&mut self) -> StepOutput<N::Message, N::Timer> {
        self.cluster.nodes.drop_page_cache(&mut self.cluster.core, self.me.0);
        self.kill()
    }

    /// Simulates a killed process: the node restarts with all of its writes, including unsynced ones.
    pub fn kill(&mut self) -> StepOutput<N::Message, N::Timer> {
        self.pending_syncs.clear();
        self.cluster.nodes.reset_state(&mut self.cluster.core, self.me.0);
        self.cluster.core.abandon_syncs(self.me);
        self.cluster.nodes.recover(&mut self.cluster.core, self.me.0);
        self.cluster.core.nodes[self.me.index()].incarnation += 1;
        self.step(|node, disk, ctx| node.start(disk, ctx))
    }

    pub fn node(&self) -> &N {
        &self.cluster.nodes()[self.me.index()]
    }

    /// Returns the durable contents of the node's disk.
    pub fn disk(&self) -> &N::Disk
    where
        N::Disk: Storage,
    {
        self.cluster.disk(self.me)
    }
}
