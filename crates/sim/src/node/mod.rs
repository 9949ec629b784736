//! The interface between a protocol and the simulator.
//!
//! A protocol implements [`Node`], a state machine without I/O. The simulator calls its handlers, and the
//! handlers act on the outside world through a [`Context`].

mod context;

use crate::scene::{Scene, SceneContext};
use crate::time::Nanos;
use crate::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData};
use crate::watch::Watch;

pub use self::context::{Context, DiskFull, JobCounts};
pub(crate) use self::context::{Sink, Traffic};

/// A node's index in the list passed to [`Cluster::new`](crate::Cluster::new).
///
/// Draws depend on a node's name instead of its index, so inserting a node does not change the draws of the
/// others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct NodeId(pub u32);

impl NodeId {
    /// Returns the id as an index into a slice of nodes.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

/// A message that nodes send to each other.
pub trait Message: Clone + 'static {
    /// The [`kind`](Message::kind) of a client's cancel request, in a system whose clients cancel requests.
    const CANCEL_KIND: u8 = 0;
    /// Returns the message's index in the system's table of [`MessageKind`](crate::declare::MessageKind)s.
    fn kind(&self) -> u8;
    /// Returns a [digest](crate::digest) of the entire message. It is called once, when the message is sent.
    fn digest(&self) -> u64;
    /// Returns the message's size in bytes. This matters only on links with limited bandwidth.
    fn bytes(&self) -> u32 {
        64
    }
    /// Returns whether the message is a request or a response that [monitoring](crate::telemetry) should count.
    fn exchange(&self) -> Option<crate::telemetry::Exchange> {
        None
    }
}

/// The contents of a node's disk, modeled as a state to which writes are applied. Use `()` for a node without
/// a disk.
///
/// A [write](Context::write) goes to the page cache, so it survives a killed process immediately. It survives
/// a power failure only after it has been [synced](Context::sync) or written back by the kernel.
pub trait Storage: Clone + Default + 'static {
    /// Whether [`Node::data`] sees a crashed node with the state that [`Node::recall`] restores from its
    /// disk.
    const COUNTS_WHILE_DOWN: bool = false;
    /// A single change to the contents.
    type Write: Clone + 'static;
    /// Applies a write. Writes are applied in the order in which they were made.
    fn apply(&mut self, write: Self::Write);
    /// Returns true if a restarted process syncs its files before relying on them, as databases do during
    /// crash recovery. Otherwise, a later power failure can still lose what the killed process left in the
    /// page cache.
    fn recovery_syncs(&self) -> bool {
        true
    }
    /// Returns the contents of the disk that replaces a lost one. Override this if the default stands for data that the
    /// node has from the start.
    fn replacement() -> Self {
        Self::default()
    }
}

impl Storage for () {
    type Write = ();
    fn apply(&mut self, (): ()) {}
}

/// A handle for [canceling](Context::cancel) a timer. It is safe to use after the timer has fired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerId {
    pub(crate) slot: u32,
    pub(crate) generation: u32,
}

/// A handle for [stopping](Context::stop_work) a job. It is safe to use after the job has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorkId {
    pub(crate) slot: u32,
    pub(crate) generation: u32,
}

/// A node's clocks and load, passed to [`Node::observe`].
#[derive(Clone, Copy, Debug)]
pub struct NodeStatus {
    /// The node's wall clock.
    pub clock: Nanos,
    /// The node's monotonic clock, which starts at 0 in each incarnation.
    pub elapsed: Nanos,
    /// Whether the process is running. False if the node has crashed or has not joined yet.
    pub up: bool,
    /// The number of jobs in service. See [`Context::load`].
    pub busy: u32,
    /// The number of jobs waiting.
    pub waiting: u32,
}

/// The [`Context`] type that the handlers of node type `N` receive.
pub type Ctx<'a, N> =
    Context<'a, <N as Node>::Message, <N as Node>::Timer, <<N as Node>::Disk as Storage>::Write>;

/// A simulated process: a state machine that reacts to messages, timers and disk syncs.
///
/// A node cannot see true time or the state of another node. All nodes of a cluster have the same type, so a
/// system with several kinds of node uses an enum.
///
/// A crash resets the node to a clone of its initial state, and a restart calls [`Node::start`] with the
/// contents of its disk. No in-memory state can survive by accident.
///
/// # Example
///
/// A client resends a request until the server acknowledges it. The server is down for the first 250 ms.
///
/// ```
/// use netsplit_sim::core::NodeMeta;
/// use netsplit_sim::distribution::Distribution;
/// use netsplit_sim::fault::{Fault, FaultKind, Selector};
/// use netsplit_sim::network::{Network, Profile, Transport};
/// use netsplit_sim::node::{Message, NodeStatus};
/// use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
/// use netsplit_sim::view::{Body, Detail, NodeView};
/// use netsplit_sim::{Cluster, Ctx, Node, NodeId, Simulation, digest};
///
/// const CLIENT: NodeId = NodeId(0);
/// const SERVER: NodeId = NodeId(1);
///
/// #[derive(Clone, Copy, Hash)]
/// enum Packet {
///     Request,
///     Ack,
/// }
///
/// impl Message for Packet {
///     fn kind(&self) -> u8 {
///         *self as u8
///     }
///     fn digest(&self) -> u64 {
///         digest::hashed(self)
///     }
/// }
///
/// #[derive(Clone, Default, Hash)]
/// struct Peer {
///     attempts: u32,
///     acked_at: Option<Nanos>,
/// }
///
/// impl Node for Peer {
///     type Message = Packet;
///     type Timer = ();
///     type Disk = ();
///     type Watch = ();
///
///     fn start(&mut self, _disk: &(), ctx: &mut Ctx<'_, Self>) {
///         if ctx.me() == CLIENT {
///             ctx.set_timer(0, ());
///         }
///     }
///
///     fn timer(&mut self, _timer: (), ctx: &mut Ctx<'_, Self>) {
///         if self.acked_at.is_none() {
///             self.attempts += 1;
///             ctx.send(SERVER, Packet::Request);
///             ctx.set_timer(100 * MILLISECOND, ());
///         }
///     }
///
///     fn receive(&mut self, from: NodeId, packet: Packet, ctx: &mut Ctx<'_, Self>) {
///         match packet {
///             Packet::Request => ctx.send(from, Packet::Ack),
///             Packet::Ack => self.acked_at = Some(ctx.elapsed()),
///         }
///     }
///
///     fn digest(&self) -> u64 {
///         digest::hashed(self)
///     }
///
///     fn observe(&self, _status: &NodeStatus, _detail: Detail) -> NodeView {
///         NodeView::new(Body::Ring, "role-server")
///     }
/// }
///
/// let link = Profile::new(Distribution::Constant(5 * MILLISECOND), Transport::Datagram);
/// let nodes = ["client", "server"].map(|name| (NodeMeta::new(name.to_owned(), 0), Peer::default()));
/// let seed = 1;
/// let mut cluster = Cluster::new(seed, Network::uniform(link), nodes.into());
/// cluster.schedule_fault(Fault {
///     at: 0,
///     duration: Some(250 * MILLISECOND),
///     kind: FaultKind::Crash { host: true },
///     from: vec![Selector::Node(SERVER)],
///     to: Vec::new(),
///     message: None,
///     directed: false,
/// });
/// cluster.run(SECOND, u64::MAX);
///
/// // The requests sent at 0, 100 and 200 ms were lost. The fourth took one round trip.
/// let client = &cluster.nodes()[CLIENT.index()];
/// assert_eq!(client.attempts, 4);
/// assert_eq!(client.acked_at, Some(310 * MILLISECOND));
/// ```
pub trait Node: Clone + 'static {
    /// The messages that nodes exchange.
    type Message: Message;
    /// The value that a timer carries, which tells the node why it fired.
    type Timer: Copy + 'static;
    /// The contents of the node's disk, or `()` for none.
    type Disk: Storage;
    /// The invariant checker, or `()` for none.
    type Watch: Watch<Self>;

    /// Called when the process starts: at the beginning of the run, after a restart, or when an absent node
    /// joins.
    fn start(&mut self, disk: &Self::Disk, ctx: &mut Ctx<'_, Self>);
    /// Restores the state of a crashed node from its disk, for display and for checkers. It is called on a
    /// clone of the initial state. Returns false if the node persists nothing.
    fn recall(&mut self, _disk: &Self::Disk) -> bool {
        false
    }
    /// Receives the disk without its page cache, after [`Node::start`] and after [`Node::recall`]. A real process cannot
    /// tell the two apart, so this may only change [`DisplayOnly`](crate::scene::DisplayOnly) state.
    fn note_durable(&mut self, _durable: &Self::Disk) {}
    /// Called on the initial state that replaces a crashed node. It may take over only
    /// [`DisplayOnly`](crate::scene::DisplayOnly) state, such as the history that a board shows.
    fn keep_display_state(&mut self, _crashed: Self) {}

    /// Handles a message. If the message has a [`demand`](Node::demand), this is called after a worker has
    /// processed it.
    fn receive(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>);
    /// Handles an expired timer, or the completion of a job from [`Context::start_work`].
    fn timer(&mut self, timer: Self::Timer, ctx: &mut Ctx<'_, Self>);
    /// Called when the [sync](Context::sync) with this ticket completes. All writes made before that sync are
    /// durable.
    fn synced(&mut self, _ticket: u64, _ctx: &mut Ctx<'_, Self>) {}
    /// Returns the time that one worker needs to process a message at normal speed. A message with demand 0
    /// needs no worker and is delivered immediately.
    fn demand(&self, _from: NodeId, _message: &Self::Message) -> Nanos {
        0
    }
    /// Classifies a message that arrives at a server with [cores](crate::composite::set_cores).
    ///
    /// A query waits for an idle core, and occupies it for the returned time, or for its [`demand`](Node::demand)
    /// if that is 0. `None` stands for a protocol message, which preempts queries.
    fn query_time(&self, _message: &Self::Message) -> Option<Nanos> {
        None
    }
    /// Called instead of [`Node::receive`] if a message needs a worker and the node's queue is full.
    fn overflow(&mut self, _from: NodeId, _message: Self::Message, _ctx: &mut Ctx<'_, Self>) {}
    /// Called when the connection to `peer` is refused, reset or timed out. Messages in flight on it are
    /// lost.
    fn connection_lost(&mut self, _peer: NodeId, _ctx: &mut Ctx<'_, Self>) {}
    /// Called when a traffic spike or hot key starts or ends. [`Context::traffic`] has the new values.
    fn traffic_changed(&mut self, _ctx: &mut Ctx<'_, Self>) {}
    /// Performs a scheduled action. Returns false if it does not apply, which is reported as having no
    /// effect.
    fn act(&mut self, _action: &Action, _ctx: &mut Ctx<'_, Self>) -> bool {
        false
    }
    /// Returns a [digest](crate::digest) of the node's entire state, which is used to compare runs.
    fn digest(&self) -> u64;
    /// Estimates the heap bytes that a clone of this node and its disk allocates, excluding shared data.
    ///
    /// The estimate determines how many snapshots are kept. The default suits a node with a few small
    /// collections.
    fn heap_bytes(&self) -> usize {
        2_048
    }
    /// Describes the node for display. A node that is down should show only what [`Node::recall`] restored.
    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView;
    /// Describes the whole system for display. `up[i]` is true if node `i` is running; otherwise `nodes[i]`
    /// has the state that [`Node::recall`] restored.
    fn overview(_nodes: &[Self], _up: &[bool]) -> ClusterView {
        ClusterView::default()
    }
    /// Declares the system's map, board and counters. As in [`Node::overview`], a node that is down has the
    /// state that [`Node::recall`] restored. This is called many times a second, so it should not scan a
    /// whole history.
    fn scene(_nodes: &[Self], _context: &SceneContext<'_>) -> Scene {
        Scene::default()
    }
    /// Returns the data that the system stores and the order in which it was written, for checkers.
    fn data(_nodes: &[Self], _up: &[bool]) -> StoredData {
        StoredData::default()
    }
    /// Looks up where the named key is stored, in a system that partitions its keys.
    fn locate_key(_nodes: &[Self], _up: &[bool], _key: &str) -> Option<KeyLocation> {
        None
    }
    /// Returns true if this node is currently the sole owner of the key.
    fn owns_key(&self, _key: u64) -> bool {
        false
    }
    /// Returns the number of writes that wait in the process's own buffers, before the page cache. Any crash loses
    /// them.
    fn buffered_writes(&self) -> u64 {
        0
    }
}

/// A command from an operator or the user, delivered to [`Node::act`].
#[derive(Clone, Debug, PartialEq)]
pub struct Action {
    /// The id of one of the system's [actions](crate::declare::ActionKind), or `operation` for a client
    /// operation that the user requested. The simulator itself handles `add_node`, by starting an absent
    /// node.
    pub id: String,
    /// The target node. If `None`, the action is offered to each running node until one accepts it.
    pub node: Option<NodeId>,
    /// The arguments, such as the key and value of a client operation.
    pub args: Vec<u64>,
}
