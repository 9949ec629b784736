//! Docker on one host: restart policies, health checks and Compose's `depends_on`.
//!
//! The host runs a Compose project with a web server, its database and, optionally, a one-off migration. The daemon
//! reacts only when a process exits. It marks a container that hangs as unhealthy but leaves it running, and nothing
//! outside the host notices if the host itself fails.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod app;
mod capabilities;
mod commands;
mod compose;
mod container;
mod daemon;
mod health;
mod host;
mod invariants;
mod narration;
mod params;
mod scene;
mod view;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::hosted_cluster;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Hues, OPERATIONS, ServerCount, Setup, Start, System, Uses};
use netsplit_sim::declare::{NodeRole, Value};
use netsplit_sim::{NodeId, Simulation};

use host::Host;
use params::Config;

use capabilities::{CAPABILITIES, VOCABULARY};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&DOCKER],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on the host.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

/// A Docker host that serves a website.
static DOCKER: Algorithm = Algorithm {
    id: "docker",
    pattern: OPERATIONS,
    nodes: ServerCount { min: 1, max: 1, default: 1 },
    params: Config::TABLE,
    aliases: params::ALIASES,
    roles: &[NodeRole { id: "host", prefix: "host", tier: 1, client: false }, CLIENT],
    operations: &[Object::WORK],
    messages: REQUESTS,
    hues: Hues::Shards,
    uses: |_| Uses { keys: false, ..Uses::DATA },
    start: Start { rate: 20.0, params: &[("restart", Value::Choice("unless_stopped"))] },
    series: view::Metrics::SERIES,
    lanes: &[view::FAILURE_LANE],
    actions: commands::ACTIONS,
    promises: invariants::promises,
    invariants: invariants::INVARIANTS,
    warnings: params::warnings,
    node_params: &[NodeParams::all("host")],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

const HOST: NodeId = NodeId(0);
const HOST_NAME: &str = "host1";

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let (host_role, client_role) = (0, 1);
    let host = Host::new(Config::of(setup.settings_of(HOST_NAME)));
    let clients =
        ClientConfig::new(setup.workload.clone(), vec![HOST], Route::Sticky).with_objects(DOCKER.operations);
    let hosts = vec![(setup.meta(HOST_NAME.to_owned(), host_role), host)];
    Box::new(hosted_cluster(setup, hosts, clients, client_role))
}
