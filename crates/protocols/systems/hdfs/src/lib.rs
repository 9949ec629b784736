//! HDFS, the Hadoop Distributed File System. A NameNode maps files to blocks and blocks to DataNodes. A
//! client writes each block through a pipeline of DataNodes.
//!
//! - Writes (`client`, `pipeline`, `datanode`) work like `hdfs dfs -put -f`. The client creates a temporary
//!   file, asks for a block and its DataNodes, sets up the pipeline and streams packets. Once they are all
//!   acknowledged, it sends an empty last packet, completes the file and renames it over the old one. A
//!   DataNode forwards each packet and acknowledges it after the downstream DataNodes do. Before it
//!   acknowledges the last packet, it finalizes its replica and notifies the NameNodes. With `hsync`
//!   (`CreateFlag.SYNC_BLOCK`), it first syncs the data and then the finalization to disk.
//! - Pipeline recovery: the client removes a failed DataNode from the pipeline. With `hsync`, or if at most
//!   half of the replicas remain, it adds a replacement, which receives the data written so far. The client
//!   then gets a new generation stamp, rebuilds the pipeline, tells the NameNode and resends unacknowledged
//!   packets. If only the last packet was outstanding, the DataNodes just finalize. Replicas with an older
//!   stamp are deleted.
//! - Re-replication (`block_manager`): every 5 min, the NameNode marks DataNodes as dead if they have sent no
//!   heartbeat for 10 min 30 s. It repairs the most urgent blocks first, and sends copy commands in its
//!   heartbeat replies.
//! - Failover (`takeover`): the old NameNode gets 5 s to become a standby. The new one then claims an epoch
//!   from a majority of the JournalNodes, recovers the edit log and continues it. A NameNode aborts if a
//!   majority rejects its edits or does not reply for 20 s. It then refuses all calls until it is restarted.
//! - Full disks: a DataNode reports a full disk in its heartbeats and gets no new blocks. A NameNode whose
//!   disk is full enters safe mode within 5 s, and leaves it within 5 s of having space again. It aborts if a
//!   majority of the JournalNodes cannot write.
//! - There is no automatic failover, so `operator` names the step that the cluster is waiting for.
//!
//! The sources, assumptions and omissions are in `fidelity.json`.

mod aliases;
mod block_manager;
mod capabilities;
mod client;
mod datanode;
mod journal;
mod message;
mod namenode;
mod narration;
mod operator;
mod pipeline;
mod scene;
mod storage;
mod takeover;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, Aspect, Condition, NodeRole, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use client::Writer;
pub use datanode::DataNode;
pub use journal::JournalNode;
pub use message::{Block, Call, DatanodeCommand, Edit, Hdfs, Pipeline, Return};
pub use namenode::NameNode;
pub use storage::{Disk, Namespace, Replica, Write};
pub use takeover::State;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, switch};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Envelope, Hosted, library_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::record::{
    Algorithm, Cap, FormerMessage, Invariant, Leader, Needs, ServerCount, Setup, Start, System,
};
use netsplit_parts::{build_on_demand, choices, parameters, roles};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&HDFS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Clients write to the pipeline themselves. After a fault, the NameNode may stay in safe mode for
/// `dfs.namenode.safemode.extension`.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::of(
            &[Condition::NoMessageLost, Condition::NoPauses],
            &["datanode", "namenode", "journalnode", "client"],
        ),
        Dependency::liveness(&["datanode", "namenode", "journalnode"])
            .with_extra_recovery(|settings| Config::of(settings).safe_mode_extension()),
    ],
    ..FaultModel::DEFAULT
};

pub static HDFS: Algorithm = Algorithm {
    id: "hdfs",
    semantics: 6,
    nodes: ServerCount { min: 3, max: 30, default: 6 },
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: Leader::Marked("namenode"),
    roles: &[
        NodeRole { id: "datanode", prefix: "n", tier: 2, client: false },
        NodeRole { id: "namenode", prefix: "nn", tier: 1, client: false },
        NodeRole { id: "journalnode", prefix: "jn", tier: 0, client: false },
        CLIENT,
    ],
    messages: &concat_kinds::<{ REQUESTS.len() + Hdfs::KINDS.len() }>(&[REQUESTS, Hdfs::KINDS]),
    former: &[
        FormerMessage { name: "Return", successor: Some("NameNode reply") },
        FormerMessage { name: "Pipeline stands", successor: Some("Pipeline ready") },
        FormerMessage { name: "Replica", successor: Some("Block copy") },
        FormerMessage { name: "Part of a replica", successor: Some("Partial replica") },
        FormerMessage { name: "Is a standby", successor: Some("Standby confirmed") },
        FormerMessage { name: "Journaled", successor: Some("Journal ack") },
        FormerMessage { name: "Heartbeat with a full disk", successor: Some("Heartbeat (disk full)") },
    ],
    series: view::Measured::SERIES,
    lanes: &["active"],
    actions: &[
        ActionKind::on_roles(operator::FAILOVER, &["namenode"]),
        ActionKind::on_roles(operator::START, &["namenode"]),
        ActionKind::on_roles(operator::LEAVE_SAFE_MODE, &["namenode"]),
    ],
    // Clients wait until the DataNodes have registered.
    start: Start { rate: 0.0, params: &[("/workload/start", Value::Duration(2 * SECOND))] },
    promises,
    invariants: &[
        Invariant::equivalent_to("pipeline", "pipeline_full").needs(Needs::Write),
        Invariant::implied_by("durable", "last_replica"),
    ],
    caps: |setup| vec![Cap::new("replication", setup.nodes)],
    node_params: &[
        NodeParams::only("datanode", "service sync"),
        NodeParams::only("namenode", "service sync"),
        NodeParams::only("journalnode", "service sync"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        replication: u32 = count(3, 1, 10),
        packets: u32 = count(4, 1, 64),
        hsync: bool = switch(false),
        local: bool = switch(true),
        scale: u64 = count(1, 1, 10_000),
        streams: u32 = count(2, 1, 100),
        namenodes: u32 = count(2, 1, 2),
        journalnodes: u32 = count(3, 1, 7),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// A DataNode acknowledges a packet without waiting for the DataNodes downstream.
        AckBeforeDownstream = "early",
    }
}

/// Hadoop's default intervals and timeouts, divided by `scale`.
impl Config {
    fn scaled(&self, duration: Nanos) -> Nanos {
        (duration / self.scale.max(1)).max(1)
    }
    /// dfs.heartbeat.interval.
    fn heartbeat_interval(&self) -> Nanos {
        self.scaled(3 * SECOND)
    }
    /// dfs.namenode.stale.datanode.interval.
    fn stale_interval(&self) -> Nanos {
        self.scaled(30 * SECOND)
    }
    /// dfs.namenode.heartbeat.recheck-interval.
    fn recheck_interval(&self) -> Nanos {
        self.scaled(300 * SECOND)
    }
    /// The time without a heartbeat after which a DataNode is dead: two recheck intervals plus ten
    /// heartbeats.
    fn dead_interval(&self) -> Nanos {
        self.scaled(630 * SECOND)
    }
    /// dfs.namenode.redundancy.interval.seconds.
    fn redundancy_interval(&self) -> Nanos {
        self.scaled(3 * SECOND)
    }
    /// dfs.namenode.reconstruction.pending.timeout-sec.
    fn reconstruction_timeout(&self) -> Nanos {
        self.scaled(300 * SECOND)
    }
    /// dfs.namenode.safemode.extension.
    fn safe_mode_extension(&self) -> Nanos {
        self.scaled(30 * SECOND)
    }
    /// dfs.namenode.resource.check.interval.
    fn resource_check_interval(&self) -> Nanos {
        self.scaled(5 * SECOND)
    }
    /// dfs.client.socket-timeout, plus 5 s for each downstream DataNode.
    fn socket_timeout(&self, downstream_count: usize) -> Nanos {
        self.scaled((60 + 5 * downstream_count as u64) * SECOND)
    }
    /// The delay before Linux writes back unsynced pages (`vm.dirty_expire_centisecs`).
    fn write_back_delay(&self) -> Nanos {
        self.scaled(30 * SECOND)
    }
}

/// The settings and cluster layout, shared by all nodes.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub config: Config,
    pub datanodes: Vec<NodeId>,
    /// The rack of each DataNode.
    pub racks: Vec<u16>,
    pub namenodes: Vec<NodeId>,
    pub journals: Vec<NodeId>,
}

impl Plan {
    /// The DataNode on the client's machine, if clients run on DataNodes.
    fn local_datanode(&self, client: NodeId) -> Option<NodeId> {
        let server_count = self.datanodes.len() + self.namenodes.len() + self.journals.len();
        let index = client.index().checked_sub(server_count)? % self.datanodes.len();
        self.config.local.then_some(self.datanodes[index])
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Heartbeat,
    /// The operating system writes back early, because `scale` shortens that time too.
    WriteBack,
    /// Checks whether the downstream DataNode has made progress since this packet was acknowledged.
    CheckDownstream(Block, u32),
    /// The NameNode looks for blocks that lack replicas.
    RedundancyMonitor,
    /// The NameNode checks for dead DataNodes.
    HeartbeatRecheck,
    /// The takeover step with this number has timed out.
    TakeoverTimeout(u64),
    /// The deadline for a majority of the JournalNodes to acknowledge an edit.
    JournalQuorumTimeout,
    /// The client retries the call with this number.
    RetryCall(u64),
    /// The client's timeout for the first DataNode: operation ID and step number.
    DataNodeTimeout(u64, u64),
    /// The NameNode checks its free disk space.
    ResourceCheck,
    NameNodeTimeout,
}

roles! {
    /// A node of HDFS.
    pub enum Member(message: Envelope<Hdfs>, timer: Timer, disk: Disk, watch: Watch) {
        /// Stores block replicas.
        datanode: DataNode(DataNode),
        /// Manages the namespace and the block locations.
        namenode: NameNode(NameNode) boxed,
        /// Stores the shared edit log.
        journal: JournalNode(JournalNode),
        /// The HDFS library inside a client.
        writer: Writer(Writer),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let no_faults = &[Condition::NoMessageLost, Condition::NoPauses, Condition::NoDiskLost];
    vec![
        Promise::new("linearizable", Aspect::Consistency, no_faults),
        Promise::new("pipeline", Aspect::Durability, &[]),
        Promise {
            promised: config.hsync,
            // Failures can shrink a pipeline to a single DataNode.
            ..Promise::new("durable", Aspect::Durability, &[Condition::NoDiskLost])
        },
        // "HDFS Architecture", Safemode: a NameNode starts in safe mode, and leaves it 30 s after enough blocks are reported.
        Promise::new("live", Aspect::Liveness, &[Condition::AllReachable, Condition::OutOfSafeMode]),
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect the nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let counts = [setup.nodes, config.namenodes, config.journalnodes];
    let mut next = 0;
    let mut allocate_ids = |count: u32| -> Vec<NodeId> {
        next += count;
        (next - count..next).map(NodeId).collect()
    };
    let (datanodes, namenodes, journals) =
        (allocate_ids(counts[0]), allocate_ids(counts[1]), allocate_ids(counts[2]));
    let racks = (1..=setup.nodes).map(|number| setup.meta(format!("n{number}"), 0).zone).collect();
    let plan = Arc::new(Plan { config, datanodes, racks, namenodes, journals });
    let machine = |prefix: &str, index: usize, role: u8| {
        let mut meta = setup.meta(format!("{prefix}{}", index + 1), role);
        let plan =
            setup.config_of(&meta.name, &plan, |own| Plan { config: Config::of(own), ..Plan::clone(&plan) });
        (meta.workers, meta.sync_time) = (1, plan.config.sync.clone());
        (meta, plan)
    };
    let mut nodes = Vec::new();
    for position in 0..plan.datanodes.len() {
        let (meta, plan) = machine("n", position, 0);
        nodes.push((meta, Member::DataNode(DataNode::new(plan))));
    }
    for position in 0..plan.namenodes.len() {
        let (meta, plan) = machine("nn", position, 1);
        nodes.push((meta, Member::NameNode(Box::new(NameNode::new(plan, position == 0)))));
    }
    for position in 0..plan.journals.len() {
        let (meta, plan) = machine("jn", position, 2);
        nodes.push((meta, Member::JournalNode(JournalNode::new(plan))));
    }
    let mut clients = ClientConfig::new(setup.workload.clone(), plan.datanodes.clone(), Route::Library)
        .with_objects(HDFS.operations);
    (clients.gives_up_on_unknown_write, clients.sends_timeout) = (true, true);
    library_cluster(setup, nodes, clients, 3, || Member::Writer(Writer::new(Arc::clone(&plan))))
}

/// The client's pause before it retries a call to a NameNode.
const RETRY_DELAY: Nanos = 400 * MILLISECOND;
