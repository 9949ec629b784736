//! Runs a system's servers together with the workload's clients.
//!
//! A cluster has a single node type and a single message type. [`Hosted`] is a node that is either a server
//! or a client, and [`Envelope`] is a message of either kind. A system uses `Envelope` as its message type,
//! implements [`Overview`], and calls [`build_hosted`], or [`hosted_cluster`] if it needs a custom
//! [`ClientConfig`].

use std::convert::Infallible;
use std::sync::Arc;

use netsplit_sim::core::NodeMeta;
use netsplit_sim::digest;
use netsplit_sim::history::OutcomeCounts;
use netsplit_sim::node::{Action, Context, Message, NodeStatus};
use netsplit_sim::scene::{ClientServer, NodeLabel, Note, Scene, SceneContext};
use netsplit_sim::telemetry::Exchange;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData};
use netsplit_sim::watch::Watch;
use netsplit_sim::{Cluster, Ctx, Node, NodeId, Simulation};

use crate::client::{
    Client, ClientConfig, ClientCtx, ClientMessage, ClientTimer, REPLY_KIND, REQUEST_KIND, Request, Route,
    SlotRange,
};
use crate::record::Setup;

// Separate scopes give the client and the server in one node independent random draws.
const SERVER_SCOPE: u64 = 0;
const CLIENT_SCOPE: u64 = 1;

/// A message in a system with clients. Requests and replies are kinds 0 and 1, and the kinds of `M` follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Envelope<M> {
    /// A message between a client and a server.
    Client(ClientMessage),
    /// A message between servers.
    Server(M),
}

impl<M> Envelope<M> {
    /// Returns the client's request, or `None` for any other message.
    pub fn request(&self) -> Option<&Request> {
        match self {
            Self::Client(ClientMessage::Request(request)) => Some(request),
            _ => None,
        }
    }
}

/// The offset that [`Envelope`] adds to the kind of a server message.
const FIRST_SERVER_KIND: u8 = 2;

impl<M: Message> Message for Envelope<M> {
    fn kind(&self) -> u8 {
        match self {
            // Only some systems have cancel requests, so those list the kind among their own.
            Self::Client(ClientMessage::Cancel { .. }) => FIRST_SERVER_KIND + M::CANCEL_KIND,
            Self::Client(message) => message.kind(),
            Self::Server(message) => FIRST_SERVER_KIND + message.kind(),
        }
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Client(message) => message.digest(),
            Self::Server(message) => message.digest(),
        }
    }
    fn exchange(&self) -> Option<Exchange> {
        match self {
            Self::Client(message) => message.exchange(),
            Self::Server(message) => message.exchange(),
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Client(message) => message.bytes(),
            Self::Server(message) => message.bytes(),
        }
    }
}

impl<M> From<ClientMessage> for Envelope<M> {
    fn from(message: ClientMessage) -> Self {
        Self::Client(message)
    }
}

/// A message type that can wrap a [`ClientMessage`].
pub trait Carrier: Message + From<ClientMessage> {
    /// Unwraps the client message, or returns `None` for any other message.
    fn client(self) -> Option<ClientMessage>;
}

impl<M: Message> Carrier for Envelope<M> {
    fn client(self) -> Option<ClientMessage> {
        match self {
            Self::Client(message) => Some(message),
            Self::Server(_) => None,
        }
    }
}

/// Operation counts summed over all clients, each since its last restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientTotals {
    /// Operations that succeeded.
    pub answered: u64,
    /// Operations that failed or whose outcome is unknown.
    pub failed: u64,
}

/// Cluster-wide views, computed from all servers at once, and the slot map for clients. Every method is optional.
///
/// In each view, `servers` pairs each server with its node index, and `up[i]` is true if node `i` is
/// running.
pub trait Overview: Sized {
    /// Returns the current values of the system's series and the bands of its timeline lanes.
    fn overview(_servers: &[(usize, &Self)], _up: &[bool], _clients: ClientTotals) -> ClusterView {
        ClusterView::default()
    }

    /// Declares the system's map, board and counters; see [`netsplit_sim::scene`]. `clients` pairs each client
    /// with its node index. A client whose label has no state shows its [activity](Client::activity).
    fn scene(
        _servers: &[(usize, &Self)],
        _clients: &[(usize, &Client)],
        _context: &SceneContext<'_>,
    ) -> Scene {
        Scene::default()
    }

    /// Returns the data that the replicas hold, and the order in which it was written.
    fn data(_servers: &[(usize, &Self)], _up: &[bool]) -> StoredData {
        StoredData::default()
    }

    /// Locates a key by name in a sharded system; see [`crate::shard_map`].
    fn locate_key(_servers: &[(usize, &Self)], _up: &[bool], _key: &str) -> Option<KeyLocation> {
        None
    }

    /// Returns the message with which a client asks a server for the owners of all slots, for [`Route::SlotMap`].
    /// Without one, clients learn one slot from each redirect.
    fn slot_map_request() -> Option<Self::Message>
    where
        Self: Node,
    {
        None
    }

    /// Returns the owners of all assigned slots, if `message` answers a [`Self::slot_map_request`].
    fn slot_map_in(_message: &Self::Message) -> Option<Vec<SlotRange>>
    where
        Self: Node,
    {
        None
    }
}

/// A timer in a system with clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostTimer<T> {
    /// A timer set by a client.
    Client(ClientTimer),
    /// A timer set by a server.
    Server(T),
}

/// A node of a system with clients.
#[derive(Debug)]
#[expect(clippy::large_enum_variant, reason = "a server is usually larger than a client")]
pub enum Hosted<S> {
    Server(S),
    Client(Client),
    /// A client and a part of the system that runs as a library in the client's process, in that order.
    Library(Box<(Client, S)>),
}

impl<S: Clone> Clone for Hosted<S> {
    fn clone(&self) -> Self {
        match self {
            Self::Server(server) => Self::Server(server.clone()),
            Self::Client(client) => Self::Client(clone_client(client)),
            Self::Library(pair) => Self::Library(Box::new((clone_client(&pair.0), pair.1.clone()))),
        }
    }
}

/// A derived `clone` is inline, so every system would compile its own copy, with those of all the fields.
#[inline(never)]
fn clone_client(client: &Client) -> Client {
    client.clone()
}

/// A node that may contain a server. It lets one watch check both bare servers and [`Hosted`] ones.
pub trait AsServer<S> {
    /// Returns the server, or `None` if this node is a plain client.
    fn server(&self) -> Option<&S>;
}

impl<S> AsServer<S> for S {
    fn server(&self) -> Option<&S> {
        Some(self)
    }
}

impl<S> AsServer<S> for Hosted<S> {
    fn server(&self) -> Option<&S> {
        self.server()
    }
}

impl<S> Hosted<S> {
    /// Returns the server or the client's library, or `None` if this node is a plain client.
    pub fn server(&self) -> Option<&S> {
        match self {
            Self::Server(server) => Some(server),
            Self::Library(pair) => Some(&pair.1),
            Self::Client(_) => None,
        }
    }

    /// Returns the client, or `None` if this node is a server.
    pub fn client(&self) -> Option<&Client> {
        match self {
            Self::Server(_) => None,
            Self::Library(pair) => Some(&pair.0),
            Self::Client(client) => Some(client),
        }
    }
}

/// Returns the servers with their node indices.
fn servers<S>(nodes: &[Hosted<S>]) -> Vec<(usize, &S)> {
    nodes.iter().enumerate().filter_map(|(index, node)| Some((index, node.server()?))).collect()
}

/// Shows each client's activity, unless the system has given it a state, and lists the clients that are pinned.
fn label_clients(scene: &mut Scene, clients: &[(usize, &Client)], context: &SceneContext<'_>) {
    for (index, client) in clients {
        let node = *index as u32;
        if client.config().route == Route::Sticky && client.config().targets.len() > 1 {
            scene.pinned_clients.push(ClientServer { client: node, server: Client::server(client).0 });
        }
        let activity = || client.activity(context.status(node).elapsed);
        match scene.labels.iter_mut().find(|label| label.node == node) {
            Some(label) if label.state == Note::default() => label.state = activity(),
            Some(_) => {}
            None => scene.labels.push(NodeLabel::new(node, String::new()).state(activity())),
        }
    }
}

/// Calls `run` with a context that has the server's timer type.
fn in_server_context<S: Node, R>(
    ctx: &mut Context<'_, S::Message, HostTimer<S::Timer>, <S::Disk as netsplit_sim::node::Storage>::Write>,
    run: impl FnOnce(&mut Ctx<'_, S>) -> R,
) -> R {
    ctx.scoped(SERVER_SCOPE, &|message| message, &HostTimer::Server, &|write| write, run)
}

/// Calls `run` with a context that has the client's message and timer types, and no disk.
fn in_client_context<M: Carrier, T: Copy, W, R>(
    ctx: &mut Context<'_, M, HostTimer<T>, W>,
    run: impl FnOnce(&mut ClientCtx<'_>) -> R,
) -> R {
    ctx.scoped(
        CLIENT_SCOPE,
        &|message: ClientMessage| M::from(message),
        &HostTimer::Client,
        &|write: Infallible| match write {},
        run,
    )
}

/// Lets a client handle an event, and then sends its request for the slot map if it has made one.
fn run_client<S: Node + Overview>(
    client: &mut Client,
    ctx: &mut Context<'_, S::Message, HostTimer<S::Timer>, <S::Disk as netsplit_sim::node::Storage>::Write>,
    run: impl FnOnce(&mut Client, &mut ClientCtx<'_>),
) where
    S::Message: Carrier,
{
    in_client_context(ctx, |ctx| run(client, ctx));
    if let Some(request) = S::slot_map_request()
        && let Some(server) = client.take_slot_map_request()
    {
        ctx.send(server, request);
    }
}

impl<S> Node for Hosted<S>
where
    S: Node + Overview,
    S::Message: Carrier,
    S::Watch: Watch<Self>,
{
    type Message = S::Message;
    type Timer = HostTimer<S::Timer>;
    type Disk = S::Disk;
    type Watch = S::Watch;

    fn start(&mut self, disk: &Self::Disk, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => in_server_context::<S, _>(ctx, |ctx| server.start(disk, ctx)),
            Self::Client(client) => run_client::<S>(client, ctx, Client::start),
            Self::Library(pair) => {
                let (client, library) = &mut **pair;
                in_server_context::<S, _>(ctx, |ctx| library.start(disk, ctx));
                in_client_context(ctx, |ctx| client.start(ctx));
            }
        }
    }
    fn keep_display_state(&mut self, crashed: Self) {
        if let (Self::Server(server), Self::Server(crashed)) = (self, crashed) {
            server.keep_display_state(crashed);
        }
    }
    fn note_durable(&mut self, durable: &Self::Disk) {
        if let Self::Server(server) = self {
            server.note_durable(durable);
        }
    }
    fn recall(&mut self, disk: &Self::Disk) -> bool {
        match self {
            Self::Server(server) => server.recall(disk),
            Self::Client(_) | Self::Library(_) => false,
        }
    }
    fn receive(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => in_server_context::<S, _>(ctx, |ctx| server.receive(from, message, ctx)),
            Self::Client(client) => {
                if let Some(ranges) = S::slot_map_in(&message) {
                    client.set_slot_map(ranges);
                } else if let Some(message) = message.client() {
                    run_client::<S>(client, ctx, |client, ctx| client.receive(from, message, ctx));
                }
            }
            // `pair` is `(client, library)`. Replies are for the client, and all else is for the library.
            Self::Library(pair) if message.kind() == REPLY_KIND => {
                if let Some(message) = message.client() {
                    in_client_context(ctx, |ctx| pair.0.receive(from, message, ctx));
                }
            }
            Self::Library(pair) => in_server_context::<S, _>(ctx, |ctx| pair.1.receive(from, message, ctx)),
        }
    }
    fn timer(&mut self, timer: Self::Timer, ctx: &mut Ctx<'_, Self>) {
        match (self, timer) {
            (Self::Server(server), HostTimer::Server(timer)) => {
                in_server_context::<S, _>(ctx, |ctx| server.timer(timer, ctx));
            }
            (Self::Client(client), HostTimer::Client(timer)) => {
                run_client::<S>(client, ctx, |client, ctx| client.timer(timer, ctx));
            }
            (Self::Library(pair), HostTimer::Client(timer)) => {
                in_client_context(ctx, |ctx| pair.0.timer(timer, ctx))
            }
            (Self::Library(pair), HostTimer::Server(timer)) => {
                in_server_context::<S, _>(ctx, |ctx| pair.1.timer(timer, ctx));
            }
            _ => {}
        }
    }
    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            in_server_context::<S, _>(ctx, |ctx| server.synced(ticket, ctx));
        }
    }
    fn demand(&self, from: NodeId, message: &Self::Message) -> Nanos {
        match self {
            Self::Server(server) => server.demand(from, message),
            Self::Client(_) | Self::Library(_) => 0,
        }
    }
    fn query_time(&self, message: &Self::Message) -> Option<Nanos> {
        // A request that the server only forwards or redirects also waits its turn.
        self.server()?.query_time(message).or((message.kind() == REQUEST_KIND).then_some(0))
    }
    fn overflow(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            in_server_context::<S, _>(ctx, |ctx| server.overflow(from, message, ctx));
        }
    }
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => in_server_context::<S, _>(ctx, |ctx| server.connection_lost(peer, ctx)),
            Self::Client(client) => {
                run_client::<S>(client, ctx, |client, ctx| client.connection_lost(peer, ctx))
            }
            Self::Library(pair) => {
                let (client, library) = &mut **pair;
                in_server_context::<S, _>(ctx, |ctx| library.connection_lost(peer, ctx));
                in_client_context(ctx, |ctx| client.connection_lost(peer, ctx));
            }
        }
    }
    fn traffic_changed(&mut self, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => in_server_context::<S, _>(ctx, |ctx| server.traffic_changed(ctx)),
            Self::Client(client) => in_client_context(ctx, |ctx| client.traffic_changed(ctx)),
            Self::Library(pair) => in_client_context(ctx, |ctx| pair.0.traffic_changed(ctx)),
        }
    }
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        match self {
            Self::Server(server) => in_server_context::<S, _>(ctx, |ctx| server.act(action, ctx)),
            Self::Client(client) => in_client_context(ctx, |ctx| client.act(action, ctx)),
            Self::Library(pair) => in_client_context(ctx, |ctx| pair.0.act(action, ctx)),
        }
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Server(server) => server.digest(),
            Self::Client(client) => client.digest(),
            Self::Library(pair) => digest::of(&[pair.0.digest(), pair.1.digest()]),
        }
    }
    fn heap_bytes(&self) -> usize {
        match self {
            Self::Server(server) => server.heap_bytes(),
            Self::Client(client) => client.heap_bytes(),
            Self::Library(pair) => size_of::<(Client, S)>() + pair.0.heap_bytes() + pair.1.heap_bytes(),
        }
    }
    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        match self {
            Self::Server(server) => server.observe(status, detail),
            Self::Client(client) => client.observe(detail),
            Self::Library(pair) => {
                let (client, library) = &**pair;
                let mut view = client.observe(detail);
                view.items.extend(library.observe(status, detail).items);
                view
            }
        }
    }
    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        let mut clients = ClientTotals::default();
        for client in nodes.iter().filter_map(Self::client) {
            let OutcomeCounts { ok: answered, failed } = client.counts();
            clients.answered += answered;
            clients.failed += failed;
        }
        <S as Overview>::overview(&servers(nodes), up, clients)
    }
    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        let clients: Vec<(usize, &Client)> =
            nodes.iter().enumerate().filter_map(|(index, node)| Some((index, node.client()?))).collect();
        let mut scene = <S as Overview>::scene(&servers(nodes), &clients, context);
        label_clients(&mut scene, &clients, context);
        scene
    }
    fn data(nodes: &[Self], up: &[bool]) -> StoredData {
        <S as Overview>::data(&servers(nodes), up)
    }
    fn locate_key(nodes: &[Self], up: &[bool], key: &str) -> Option<KeyLocation> {
        <S as Overview>::locate_key(&servers(nodes), up, key)
    }
    fn owns_key(&self, key: u64) -> bool {
        self.server().is_some_and(|server| server.owns_key(key))
    }
    fn buffered_writes(&self) -> u64 {
        self.server().map_or(0, Node::buffered_writes)
    }
}

/// Builds a cluster of `servers` followed by the workload's clients c1, c2 and so on.
///
/// `client_role` is the index of the clients' role in [`Algorithm::roles`](crate::record::Algorithm::roles).
/// `config` is adapted to the setup's network with [`ClientConfig::with_network`].
pub fn hosted_cluster<S>(
    setup: &Setup,
    servers: Vec<(NodeMeta, S)>,
    mut config: ClientConfig,
    client_role: u8,
) -> Cluster<Hosted<S>>
where
    S: Node + Overview,
    S::Message: Carrier,
    S::Watch: Watch<Hosted<S>>,
{
    config.fetches_slot_map = S::slot_map_request().is_some();
    cluster_with_clients(setup, servers, config, client_role, &Hosted::Client)
}

/// Like [`hosted_cluster`], but each client also gets its own `library()`. With [`Route::Library`], the client
/// sends its requests to that library.
pub fn library_cluster<S>(
    setup: &Setup,
    servers: Vec<(NodeMeta, S)>,
    config: ClientConfig,
    client_role: u8,
    library: impl Fn() -> S,
) -> Cluster<Hosted<S>>
where
    S: Node + Overview,
    S::Message: Carrier,
    S::Watch: Watch<Hosted<S>>,
{
    let with_library = |client| Hosted::Library(Box::new((client, library())));
    cluster_with_clients(setup, servers, config, client_role, &with_library)
}

fn cluster_with_clients<S>(
    setup: &Setup,
    servers: Vec<(NodeMeta, S)>,
    config: ClientConfig,
    client_role: u8,
    make_client_node: &dyn Fn(Client) -> Hosted<S>,
) -> Cluster<Hosted<S>>
where
    S: Node + Overview,
    S::Message: Carrier,
    S::Watch: Watch<Hosted<S>>,
{
    let config = Arc::new(config.with_network(&setup.network));
    let mut nodes: Vec<(NodeMeta, Hosted<S>)> =
        servers.into_iter().map(|(meta, server)| (meta, Hosted::Server(server))).collect();
    for index in 0..setup.workload.clients {
        let meta = setup.meta(format!("c{}", index + 1), client_role);
        nodes.push((meta, make_client_node(Client::new(index, Arc::clone(&config)))));
    }
    Cluster::new(setup.seed, setup.network.clone(), nodes)
}

/// Builds a simulation whose clients read and write keys on `targets`. This is [`hosted_cluster`] with the
/// default [`ClientConfig`].
pub fn build_hosted<S>(
    setup: &Setup,
    servers: Vec<(NodeMeta, S)>,
    targets: Vec<NodeId>,
    route: Route,
    client_role: u8,
) -> Box<dyn Simulation>
where
    S: Node + Overview,
    S::Message: Carrier,
    S::Watch: Watch<Hosted<S>>,
{
    let config = ClientConfig::new(setup.workload.clone(), targets, route);
    Box::new(hosted_cluster(setup, servers, config, client_role))
}
