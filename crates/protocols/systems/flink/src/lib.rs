//! Apache Flink: a streaming job that counts clicks per page, and its recovery from checkpoints.
//!
//! ```text
//! input log ──▶ sources ──keyBy(page)──▶ counters ──▶ sinks ──▶ output store
//! ```
//!
//! Each task has its own TaskManager, which is a node. The JobManager deploys the tasks, triggers checkpoints, and
//! restarts the whole job from the last completed one if any task fails.
//!
//! | Module | Contents | Follows, in apache/flink |
//! | --- | --- | --- |
//! | `job_manager` | Heartbeats, checkpoints, restarts | `HeartbeatManagerOptions`, `Execution`, `CheckpointCoordinator`, `CheckpointFailureManager`, the `RestartBackoffTimeStrategy` classes |
//! | `task` | Channels, credits, barriers | `PartitionRequestQueue`, `SingleCheckpointBarrierHandler`, `SubtaskCheckpointCoordinatorImpl` |
//! | `operators` | Watermarks, windows, two-phase commit | `StatusWatermarkValve`, `WindowOperator`, the Kafka connector's `KafkaCommitter` |
//! | `log`, `store` | The external systems | |
//!
//! In a design, two Kafka topics take the place of the log and the store. See `operators::kafka`.
//!
//! `fidelity.json` lists the sources of the defaults, the assumptions and the omissions.

mod aliases;
mod capabilities;
mod invariants;
mod job_manager;
mod log;
mod message;
mod narration;
mod operators;
mod params;
mod process;
mod record;
mod scene;
mod store;
mod task;
mod topology;
mod view;

use std::sync::Arc;

use netsplit_parts::build_on_demand;
use netsplit_parts::connector::Topics;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{Algorithm, DATA_PROCESSING, Hues, ServerCount, Setup, Start, System, Uses};
use netsplit_sim::declare::{ActionKind, Layout, NodeRole, Value};
use netsplit_sim::time::SECOND;
use netsplit_sim::{Cluster, Simulation};

use job_manager::JobManager;
use log::Log;
use params::Config;
use process::Process;
use store::Store;
use task::TaskManager;

use capabilities::{CAPABILITIES, VOCABULARY};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&FLINK],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Tasks restore their state from a checkpoint, so only the disks with checkpoints, input and output matter.
static FAULT_MODEL: FaultModel =
    FaultModel { dependencies: &[Dependency::disks(&["jobmanager", "log", "store"])], ..FaultModel::DEFAULT };

/// A Flink job between a replayable log and an output store.
static FLINK: Algorithm = Algorithm {
    id: "flink",
    semantics: 2,
    pattern: DATA_PROCESSING,
    // The parameters `sources`, `counters` and `sinks` set the numbers of tasks.
    nodes: ServerCount { min: 1, max: 1, default: 1 },
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    roles: ROLES,
    operations: &[],
    messages: message::Message::KINDS,
    layout: Layout::Tiers,
    hues: Hues::Shards,
    uses: |_| Uses { clients: false, keys: false, work: true, disk: true, clock: true },
    start: Start {
        rate: 0.0,
        params: &[
            ("rate", Value::Int(4000)),
            ("window", Value::Duration(3 * SECOND)),
            ("buffer_size", Value::Int(100)),
            ("checkpoint_interval", Value::Duration(2 * SECOND)),
            ("sink", Value::Choice("transactional")),
        ],
    },
    series: view::Metrics::SERIES,
    lanes: &[view::JOB_LANE],
    actions: &[ActionKind::on_system(job_manager::SUBMIT_JOB)],
    promises: invariants::promises,
    invariants: invariants::INVARIANTS,
    warnings: params::warnings,
    node_params: &[
        NodeParams::only("source", "record_time"),
        NodeParams::only("counter", "record_time"),
        NodeParams::only("sink", "record_time"),
    ],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

const fn role(id: &'static str, tier: u8) -> NodeRole {
    NodeRole { id, prefix: id, tier, client: false }
}

const ROLES: &[NodeRole] = &[
    role("jobmanager", 0),
    role("source", 1),
    role("counter", 2),
    role("sink", 3),
    role("log", 0),
    role("store", 4),
];

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let (config, topics) = (Config::of(&setup.settings), Topics::of(&setup.settings));
    let partitions = topics.map_or(config.partitions, |topics| topics.partitions);
    let config = Arc::new(Config { partitions, ..config });
    let meta = |id: &str, index: u32| {
        let role = ROLES.iter().position(|role| role.id == id).unwrap_or_default();
        setup.meta(format!("{id}{}", index + 1), role as u8)
    };
    let mut nodes = vec![(meta("jobmanager", 0), Process::JobManager(JobManager::new(&config)))];
    for task in config.tasks() {
        let meta = meta(task.operator.id(), task.index);
        let record_time = Config::of(setup.settings_of(&meta.name)).record_time;
        nodes.push((meta, Process::TaskManager(TaskManager::new(&config, task, record_time, topics))));
    }
    if topics.is_none() {
        nodes.push((meta("log", 0), Process::Log(Log::new(&config, setup.seed))));
        nodes.push((meta("store", 0), Process::Store(Store::new(&config))));
    }
    Box::new(Cluster::new(setup.seed, setup.network.clone(), nodes))
}
