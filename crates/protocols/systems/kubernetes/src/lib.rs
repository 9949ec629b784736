//! Kubernetes: controllers that keep reconciling what is running with what an operator has asked for.
//!
//! All state is stored as objects in etcd, behind the API server. Every other component watches the objects that it
//! needs, keeps them in a cache that can be stale, and writes back one step:
//!
//! 1. The Deployment controller scales a ReplicaSet, whose controller creates pods.
//! 2. The scheduler binds each pod to a worker.
//! 3. That worker's kubelet starts the container, probes it, and reports the pod as ready.
//! 4. The EndpointSlice controller adds the pod to its Service, and each proxy learns of it a little later.
//!
//! Users' requests involve only the proxies and the containers, so they still succeed while the control plane is
//! down. Pods are state inside their worker, not nodes of the simulation.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod admin;
mod aliases;
mod api;
mod bootstrap;
mod capabilities;
mod client;
pub mod command;
mod controllers;
mod database;
mod encoding;
mod etcd;
pub mod events;
mod member;
mod message;
mod narration;
mod objects;
mod params;
mod placement;
mod proxy;
pub mod rules;
mod scene;
mod scheduler;
mod service;
pub mod spec;
pub mod status;
mod topology;
mod view;
mod watch;
mod worker;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::REQUESTS;
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Invariant, Leader, OPERATIONS, ProductName, ServerCount, Start, System, Uses,
};
use netsplit_sim::declare::Condition;

pub use bootstrap::{Capacity, capacity};
pub use capabilities::MAX_IMAGE_CHARS;
use capabilities::{CAPABILITIES, VOCABULARY};
use message::Message;
pub use params::REPLACED_BY_MANIFEST;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&KUBERNETES],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// The cluster's state is in etcd, and the database keeps its fencing token in memory.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["etcd_member"]),
        Dependency::of(&[Condition::NoRestart], &["database"]),
    ],
    ..FaultModel::DEFAULT
};

/// Links the promise `id` to the invariant of the same name.
const fn checked(id: &'static str) -> Invariant {
    Invariant::equivalent_to(id, id)
}

/// A Kubernetes cluster whose users call one Service. Its `nodes` are the workers.
pub static KUBERNETES: Algorithm = Algorithm {
    id: "kubernetes",
    pattern: OPERATIONS,
    semantics: 4,
    // The members of etcd come after the workers, and Raft needs their ids to be below 128.
    nodes: ServerCount { min: 1, max: 100, default: 3 },
    params: params::Config::TABLE,
    aliases: aliases::ALIASES,
    products: &[ProductName { name: "k8s", preset: None }],
    leader: Leader::Marked("etcd_member"),
    roles: topology::ROLES,
    operations: &[Object::WORK],
    messages: &concat_kinds::<{ REQUESTS.len() + Message::KINDS.len() }>(&[REQUESTS, Message::KINDS]),
    uses: |_| Uses { disk: true, ..Uses::WORK },
    start: Start { rate: 30.0, params: &[] },
    series: view::Metrics::SERIES,
    lanes: &["rollouts"],
    actions: capabilities::ACTIONS,
    promises: params::promises,
    invariants: &[
        checked("rollout_bounds"),
        checked("replicas_converge"),
        checked("spec_preserved"),
        checked("ready_after_probe"),
        checked("pod_identity"),
        checked("forced_identity"),
        checked("single_writer"),
    ],
    warnings: params::warnings,
    node_params: &[NodeParams::only(
        "worker",
        "startup_time shutdown_time request_time database_writes proxy_delay lease_interval node_cpu \
         node_memory broken",
    )],
    build: build_on_demand!(|setup| Box::new(topology::build(setup))),
    ..Algorithm::DEFAULTS
};
