//! Apache Spark: a driver runs a batch job on executors, and recomputes whatever a failure destroys.
//!
//! The driver cuts the job into *stages* at each shuffle, and runs one *task* per partition. A map task leaves its
//! output on its host's disk, and the tasks of the next stage fetch it from there. If that fails, the driver reruns
//! the lost tasks, and those that they depend on in turn. The last stage commits its files to an output store.
//!
//! Each host runs one executor and, optionally, the external shuffle service. Faults hit the whole host, whereas the
//! action `kill_executor` ends only the executor. There are no clients.
//!
//! | Module | Counterpart in Spark |
//! | --- | --- |
//! | `driver::stages` | `DAGScheduler`, `MapOutputTrackerMaster` |
//! | `driver::tasks`, `driver::task_set` | `TaskSchedulerImpl`, `TaskSetManager` |
//! | `driver::executors` | `CoarseGrainedSchedulerBackend`, `HeartbeatReceiver` |
//! | `driver::commit`, `store` | `OutputCommitCoordinator`, Hadoop's `FileOutputCommitter` |
//! | `host::fetch` | `ShuffleBlockFetcherIterator`, `RetryingBlockTransferor` |
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod driver;
mod history;
mod host;
mod input;
mod invariants;
mod member;
mod message;
mod narration;
mod operators;
mod params;
mod plan;
mod scene;
mod store;
mod view;

use std::sync::Arc;

use netsplit_parts::build_on_demand;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{Algorithm, DATA_PROCESSING, Hues, ServerCount, Setup, Start, System, Uses};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::{ActionKind, NodeRole, Value};
use netsplit_sim::time::SECOND;
use netsplit_sim::{Cluster, Simulation};

use driver::Driver;
use host::Host;
use member::{Environment, Member, host_name};
use params::Config;
use plan::Plan;
use store::Store;

use capabilities::{CAPABILITIES, VOCABULARY};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&SPARK],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// The store holds the input and the output. Whatever a host's disk loses is recomputed from its lineage.
static FAULT_MODEL: FaultModel =
    FaultModel { dependencies: &[Dependency::disks(&["store"])], ..FaultModel::DEFAULT };

/// The id of the action that kills a host's executor, and leaves its disk and its shuffle service alone.
const KILL_EXECUTOR: &str = "kill_executor";
const SUBMIT_JOB: &str = "submit_job";

const MAX_HOSTS: u32 = 100;

/// A Spark cluster that runs a word count or a join.
pub static SPARK: Algorithm = Algorithm {
    id: "spark",
    semantics: 3,
    pattern: DATA_PROCESSING,
    nodes: ServerCount { min: 1, max: MAX_HOSTS, default: 4 },
    params: Config::TABLE,
    presets: params::PRESETS,
    aliases: params::ALIASES,
    roles: &[
        NodeRole { id: "driver", prefix: "driver", tier: 0, client: false },
        NodeRole { id: "host", prefix: "host", tier: 2, client: false },
        NodeRole { id: "store", prefix: "store", tier: 1, client: false },
    ],
    operations: &[],
    messages: message::Message::KINDS,
    hues: Hues::Shards,
    uses: |_| Uses { clients: false, keys: false, ..Uses::DATA },
    start: Start {
        rate: 0.0,
        params: &[
            ("repeat", Value::Bool(true)),
            ("map_time", Value::Duration(2 * SECOND)),
            ("variation", Value::Real(0.3)),
            ("executor_startup", Value::Duration(5 * SECOND)),
        ],
    },
    series: view::Metrics::SERIES,
    lanes: &[view::STAGE_LANE, view::FAILURE_LANE],
    actions: &[ActionKind::on_roles(KILL_EXECUTOR, &["host"]), ActionKind::on_system(SUBMIT_JOB)],
    promises: invariants::promises,
    invariants: invariants::INVARIANTS,
    warnings: params::warnings,
    node_params: &[
        NodeParams::only(
            "driver",
            "shuffle_service speculation repeat speculation_quantile speculation_multiplier speculation_interval \
             speculation_min_runtime speculation_efficiency task_failures stage_attempts network_timeout \
             timeout_interval broken",
        ),
        NodeParams::only(
            "host",
            "cores shuffle_service variation heartbeat network_timeout fetch_retries fetch_retry_wait \
             executor_startup broken",
        ),
        NodeParams::only("store", "network_timeout broken"),
    ],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let (driver_role, host_role, store_role) = (0, 1, 2);
    let plan = Arc::new(Plan::new(&Config::of(&setup.settings), setup.seed));
    let environment = |meta: &NodeMeta| {
        let config = Config::of(setup.settings_of(&meta.name));
        Arc::new(Environment { config, plan: Arc::clone(&plan), hosts: setup.nodes })
    };
    let mut nodes = Vec::new();
    for host in 0..setup.nodes {
        let meta = setup.meta(host_name(host), host_role);
        let env = environment(&meta);
        nodes.push((NodeMeta { cores: env.config.cores, ..meta }, Member::Host(Host::new(env))));
    }
    let meta = setup.meta("store1".to_owned(), store_role);
    let store = Member::Store(Store::new(environment(&meta)));
    nodes.push((meta, store));
    let meta = setup.meta("driver1".to_owned(), driver_role);
    let driver = Member::Driver(Box::new(Driver::new(environment(&meta))));
    nodes.push((meta, driver));
    Box::new(Cluster::new(setup.seed, setup.network.clone(), nodes))
}
