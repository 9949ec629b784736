//! The system model of textbook algorithms: processes that talk over reliable links, and recover from crashes.
//!
//! A [`Process`] is a deterministic state machine without timers or I/O. Its [`Host`] is the node that runs it:
//!
//! - **Reliable links.** The host retransmits each message until it is acknowledged, and discards duplicates. Messages
//!   can overtake each other, unless the process asks for FIFO links.
//! - **Stable storage.** The host logs each input before the process sees it, so a restarted process continues where
//!   it stopped. A node that has lost its disk stays down.
//! - **A journal** of messages and events, for the system's watch and its [space-time diagram](diagram).

mod declare;
pub mod diagram;
mod host;
mod link;
pub mod narration;
mod state;

use std::hash::Hash;

use netsplit_sim::declare::{MessageKind, Role, Shape};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::LatencyOverride;
use netsplit_sim::node::{Action, Message};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};
use netsplit_sim::watch::Watch;
use netsplit_sim::{Cluster, NodeId};

pub use declare::{DEFAULTS, invariant, promise, promise_if};
pub use host::{Backlog, Host};
pub use state::Outbox;

use crate::record::Setup;

/// The links' own kinds of message. They come first in a system's table of messages.
pub const LINK_KINDS: &[MessageKind] = &[MessageKind::new("Link ack", Role::Append, Shape::TickSquare)];

/// An algorithm's state at one node.
pub trait Process: Clone + Hash + 'static {
    /// The messages between processes.
    type Message: Message + Copy + Hash;
    /// A request from the application.
    type Command: Copy + 'static;
    /// Something that the process does, apart from sending and receiving.
    type Event: Copy + 'static;
    /// The invariant checker.
    type Watch: Watch<Host<Self>>;

    /// Returns whether each link must hand over messages in the order in which they were sent.
    fn has_fifo_links(&self) -> bool;

    /// Handles a command.
    fn execute(&mut self, command: Self::Command, outbox: &mut Outbox<Self>);

    /// Handles a message, exactly once.
    fn receive(&mut self, from: NodeId, message: Self::Message, outbox: &mut Outbox<Self>);

    /// Converts the user's action to a command.
    ///
    /// # Errors
    /// Returns a note that says why the action is impossible.
    fn command(&self, action: &Action) -> Result<Self::Command, Text>;

    /// Returns this node's commands in a round of the automatic workload, each with its delay. `bits` is a random draw.
    fn workload(&self, round: u64, bits: u64) -> Vec<(Nanos, Self::Command)>;

    /// Describes an event for the log.
    fn describe(event: Self::Event) -> Text;

    /// See [`Node::heap_bytes`](netsplit_sim::Node::heap_bytes).
    fn heap_bytes(&self) -> usize;

    /// See [`Node::observe`](netsplit_sim::Node::observe).
    fn observe(host: &Host<Self>, detail: Detail) -> NodeView;

    /// See [`Node::overview`](netsplit_sim::Node::overview).
    fn overview(hosts: &[Host<Self>]) -> ClusterView;

    /// See [`Node::scene`](netsplit_sim::Node::scene).
    fn scene(hosts: &[Host<Self>], context: &SceneContext<'_>) -> Scene;
}

/// Builds a cluster of processes named n1, n2 and so on.
///
/// The workload has `rate` rounds per second. Each of the process's `kinds` of message gets a random extra delay of up to
/// `jitter`, unless the scenario sets its latency.
pub fn cluster<P: Process>(
    setup: &Setup,
    kinds: &[MessageKind],
    rate: f64,
    jitter: Nanos,
    process: impl Fn(NodeId) -> P,
) -> Cluster<Host<P>> {
    let mut network = setup.network.clone();
    if jitter > 0 {
        for profile in &mut network.profiles {
            // The first override for a kind counts.
            profile.latency_overrides.extend((0..kinds.len()).map(|kind| LatencyOverride {
                kind: (LINK_KINDS.len() + kind) as u8,
                latency: Distribution::Uniform { min: 0, max: jitter },
                is_added: true,
            }));
        }
    }
    let round_length = (rate > 0.0).then(|| (SECOND as f64 / rate) as Nanos);
    let nodes = (0..setup.nodes).map(NodeId).map(|me| {
        let mut meta = setup.meta(format!("n{}", me.0 + 1), 0);
        meta.sync_time = Distribution::Constant(0);
        (meta, Host::new(state::State::new(process(me), me, setup.nodes), round_length))
    });
    Cluster::new(setup.seed, network, nodes.collect())
}
