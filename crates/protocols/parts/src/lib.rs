//! The building blocks that netsplit's systems share, and a guide to writing a system.
//!
//! A *system* is a model of a protocol or a product, such as Raft or Kafka. Each one is a crate in
//! `crates/protocols/systems`. It is built from this crate and [`netsplit_sim`], and never imports another
//! system. This crate in turn depends on no system. All times are in nanoseconds.
//!
//! # Modules
//!
//! | Purpose | Modules |
//! | --- | --- |
//! | Describing a system | [`record`], [`declare`], [`operations`], [`aliases`], [`node_roles`], [`common_params`], [`elections`] |
//! | Clients | [`workload`], [`client`], [`host`], [`names`], [`corpus`], [`connector`], [`proxy`], [`autoscaling`] |
//! | Replicated logs and storage | [`raft`], [`paxos`], [`etcd`], [`store`], [`durable`] |
//! | Sharding and anti-entropy | [`hashing`], [`keyhash`], [`placement`], [`maglev`], [`shard_map`], [`merkle`], [`overwrites`] |
//! | Time | [`truetime`], [`deadlines`], [`stability`], [`rate`] |
//! | Textbook algorithms over reliable links | [`process`] |
//! | Boards | [`log_board`], [`latency_board`] |
//! | Collections | [`chunked`], [`slab`]; ordered maps and sets are in [`netsplit_sim::small`] |
//!
//! # Writing a system
//!
//! The `bully` crate is the shortest real system. `chain` adds a disk, data and a second kind of node.
//!
//! 1. **Declare** parameters, messages and metrics with the macros in [`declare`].
//! 2. **Implement [`Node`](netsplit_sim::Node).** A node reacts to its start, messages, timers and completed
//!    disk syncs, and reaches the outside world only through its [`Context`](netsplit_sim::node::Context).
//!    Use [`roles!`] if the system has several kinds of node, and [`host`] to add clients.
//! 3. **Describe the system in an [`Algorithm`](record::Algorithm) record,** and list the record in the
//!    crate's [`SYSTEM`](record::System). The page, the command line and the shared tests learn everything from it.
//! 4. **State its [promises](record::Algorithm::promises),** and check its
//!    [invariants](record::Invariant) in a [`Watch`](netsplit_sim::watch::Watch). Export a
//!    [`FAULT_MODEL`](fault_model) that says which nodes they depend on, and how long recovery takes. Also declare
//!    its [`CAPABILITIES` and `VOCABULARY`](capabilities).
//! 5. **Write its [texts](#texts)** in `en.ftl`, and a [narrator](narration) that explains its waits and decisions.
//! 6. **Add [planted bugs](#planted-bugs)** for learners to find.
//!
//! Test a single node with [`Bench`](netsplit_sim::Bench). `docs/contributing/adding-a-system.md` covers stories
//! and the commands that check a new system.
//!
//! # Example
//!
//! A key-value store with asynchronous replication. The primary, n1, answers every request and forwards
//! writes to its backups.
//!
//! ```
//! use netsplit_parts::client::{ClientMessage, REQUESTS, Request, Route};
//! use netsplit_parts::declare::{concat, duration, gauge, total};
//! use netsplit_parts::host::{ClientTotals, Envelope, Overview, build_hosted};
//! use netsplit_parts::record::{Algorithm, Setup, Uses};
//! use netsplit_parts::store::Store;
//! use netsplit_parts::workload::Workload;
//! use netsplit_parts::{measures, messages, parameters};
//! use netsplit_sim::declare::Settings;
//! use netsplit_sim::distribution::Distribution;
//! use netsplit_sim::network::{Network, Profile};
//! use netsplit_sim::node::NodeStatus;
//! use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
//! use netsplit_sim::view::{Body, ClusterView, Detail, NodeView};
//! use netsplit_sim::{Ctx, Node, NodeId, Simulation};
//!
//! parameters! {
//!     /// The settings that a scenario can change.
//!     struct Config {
//!         /// How long the primary holds a write before forwarding it.
//!         delay: Nanos = duration(20 * MILLISECOND, 0, SECOND),
//!     }
//! }
//!
//! messages! {
//!     /// Messages between servers.
//!     enum Replication {
//!         /// A write that the primary has applied.
//!         Replicate(Request): Append Square,
//!     }
//! }
//!
//! measures! {
//!     /// The series that the page charts.
//!     struct Metrics {
//!         stale_backups: gauge(),
//!         answered: total(),
//!     }
//! }
//!
//! const PRIMARY: NodeId = NodeId(0);
//! // Indices into the record's `roles`.
//! const SERVER_ROLE: u8 = 0;
//! const CLIENT_ROLE: u8 = 1;
//!
//! #[derive(Clone)]
//! struct Server {
//!     config: Config,
//!     server_count: u32,
//!     store: Store,
//! }
//!
//! impl Node for Server {
//!     type Message = Envelope<Replication>;
//!     /// The write to forward when the timer fires.
//!     type Timer = Request;
//!     type Disk = ();
//!     type Watch = ();
//!
//!     fn start(&mut self, _disk: &(), _ctx: &mut Ctx<'_, Self>) {}
//!
//!     fn receive(&mut self, _from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>) {
//!         match message {
//!             Envelope::Client(ClientMessage::Request(request)) => {
//!                 let Request { client, operation, .. } = request;
//!                 let answer = self.store.apply(client.0, &operation).answer();
//!                 request.reply(answer, ctx);
//!                 if operation.function.may_write() {
//!                     ctx.set_timer(self.config.delay, request);
//!                 }
//!             }
//!             Envelope::Server(Replication::Replicate(write)) => {
//!                 self.store.apply(write.client.0, &write.operation);
//!             }
//!             Envelope::Client(_) => {}
//!         }
//!     }
//!
//!     fn timer(&mut self, write: Request, ctx: &mut Ctx<'_, Self>) {
//!         let backups = (1..self.server_count).map(NodeId);
//!         ctx.send_all(backups, &Envelope::Server(Replication::Replicate(write)));
//!     }
//!
//!     fn digest(&self) -> u64 {
//!         self.store.digest()
//!     }
//!
//!     fn observe(&self, _status: &NodeStatus, _detail: Detail) -> NodeView {
//!         NodeView::new(Body::Ring, "role-server")
//!     }
//! }
//!
//! impl Overview for Server {
//!     fn overview(servers: &[(usize, &Self)], _up: &[bool], clients: ClientTotals) -> ClusterView {
//!         let (_, primary) = servers[PRIMARY.index()];
//!         let stale = servers.iter().filter(|(_, server)| !server.store.iter().eq(primary.store.iter()));
//!         let metrics = Metrics { stale_backups: stale.count() as f64, answered: clients.answered as f64 };
//!         ClusterView { values: metrics.values(), ..ClusterView::default() }
//!     }
//! }
//!
//! fn build(setup: &Setup) -> Box<dyn Simulation> {
//!     let config = Config::of(&setup.settings);
//!     let server = Server { config, server_count: setup.nodes, store: Store::default() };
//!     let servers = (1..=setup.nodes).map(|n| (setup.meta(format!("n{n}"), SERVER_ROLE), server.clone()));
//!     build_hosted(setup, servers.collect(), vec![PRIMARY], Route::Sticky, CLIENT_ROLE)
//! }
//!
//! static RECORD: Algorithm = Algorithm {
//!     id: "tiny_store",
//!     params: Config::TABLE,
//!     messages: &concat::<_, 3>(&[REQUESTS, Replication::KINDS]),
//!     series: Metrics::SERIES,
//!     uses: |_| Uses { work: false, disk: false, ..Uses::DATA },
//!     build,
//!     ..Algorithm::DEFAULTS
//! };
//!
//! // Normally `netsplit-lab` derives the setup from a scenario document.
//! let setup = Setup {
//!     seed: 1,
//!     nodes: 3,
//!     spares: 0,
//!     settings: Settings::defaults(RECORD.params),
//!     overrides: Vec::new(),
//!     network: Network::uniform(Profile::new(Distribution::Constant(MILLISECOND), RECORD.transport)),
//!     zones: Vec::new(),
//!     workload: Workload { stop: 2 * SECOND, ..Workload::default() },
//! };
//! let mut simulation = (RECORD.build)(&setup);
//! simulation.run(3 * SECOND, u64::MAX);
//!
//! // One second after the last request, the backups have caught up.
//! let values = simulation.overview().values;
//! assert!(values.contains(&("stale_backups", 0.0)));
//! assert!(values.iter().any(|&(id, value)| id == "answered" && value > 30.0));
//! ```
//!
//! # Nodes with a disk
//!
//! - Use [`durable::Durable`] to hold back replies until the writes that they depend on are synced.
//! - Load the disk's contents in `Node::recall`. `Node::observe` should then return a caption and at least
//!   one item even while the node is down (`NodeStatus::up` is false).
//! - A watch sees a node that is down in its initial state, so it must check `up` before reading the node.
//! - If the state can grow, report the size of the node and its disk in `Node::heap_bytes`.
//!
//! # Texts
//!
//! User-facing text lives in the system's Fluent files: `en.ftl`, `de.ftl` and `es.ftl`. Fluent ids use
//! hyphens, so the system `my_store` has these:
//!
//! | Id | Text |
//! | --- | --- |
//! | `my-store`, with `.summary` | The system's name and summary |
//! | `my-store-param-…`, `-series-…`, `-lane-…`, `-action-…`, `-promise-…` | The entries of its record |
//! | `my-store-action-….entry` | Optional: one use of an action, with `$node` and its parameters |
//! | Any id that the code names | Notes, violations and roles |
//! | `invariant-…` | An invariant |
//! | `members-…` | Why the user cannot add or remove servers, if that is the case |
//! | `phrase-…` | A caption, value or label that contains words |
//! | `scene-…` | A text on the map or the board; see [`netsplit_sim::scene`] |
//! | `kind-…` | The name of a message |
//!
//! Build a caption, a fact's value or a band's label with [`localized`](netsplit_sim::view::localized) if it
//! contains words. `localized("phrase-answers", &[("received", &3), ("needed", &5)])` needs
//! `phrase-answers = { $received } responded, { $needed } needed` in all three languages. Names and numbers are plain
//! strings. `static/locales/en/phrases.ftl` has the phrases that several systems share, including this one.
//!
//! A violation such as "Leases are broken: …" can define `.headline` and `.detail`, which the page displays
//! separately. Its value is then `{ the-id.headline }: { the-id.detail }`.
//!
//! Message kinds have their English names in the code, and their ids derive from those. A message named "Ask
//! again" needs `kind-ask-again` in `de.ftl` and `es.ftl`. Names that a protocol defines (AppendEntries,
//! `osd_map`) and standard terms (Heartbeat, Commit) are not translated.
//!
//! All systems share one namespace, so put the system's name in your ids, including those of roles:
//! `role-my-store-arbiter`. Two files may define the same id only with the same text. Define a `kind-…` even
//! if it might already exist, because a clash reveals that another system uses the name differently. Texts
//! already exist for the parameters `service`, `sync` and `broken`, and for the roles client, server, leader,
//! follower, primary, backup and coordinator.
//!
//! # Planted bugs
//!
//! Give the system a [`choices!`] parameter named `broken` that enables one or two bugs seen in real
//! implementations, and add a scenario `stories/broken-….json` for each. With the bug, the scenario's own
//! seed must violate an invariant or the consistency of the client history. Without it, none of 1,000 seeds
//! may. A violation does not count if it follows a fault that the promise's conditions exclude.

pub mod aliases;
pub use netsplit_sim::chunked;
pub use netsplit_wiring::ranges;
pub mod autoscaling;
pub mod capabilities;
pub mod client;
pub mod common_params;
pub mod connector;
pub mod corpus;
pub mod deadlines;
pub mod declare;
pub mod durable;
pub mod elections;
pub mod etcd;
pub mod fault_model;
pub mod followed_key;
pub mod hashing;
pub mod host;
pub mod keyhash;
pub mod latency_board;
pub mod log_board;
pub mod maglev;
pub mod merkle;
pub mod names;
pub mod narration;
pub mod node_params;
pub mod node_roles;
pub mod operations;
pub mod overwrites;
pub mod paxos;
pub mod placement;
pub mod process;
pub mod proxy;
pub mod raft;
pub mod rate;
pub mod record;
pub mod shard_map;
pub mod slab;
pub mod stability;
pub mod store;
pub mod truetime;
pub mod workload;

#[doc(hidden)]
pub use netsplit_on_demand::on_demand;
#[doc(hidden)]
pub use netsplit_on_demand::part;
