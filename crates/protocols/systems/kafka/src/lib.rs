//! Apache Kafka: brokers store a topic's partitions as logs, followers fetch from each partition's leader, and controllers choose
//! the leaders. Sources, assumptions and omissions are in `fidelity.json`.
//!
//! - Writes (`producer`, `leader`, `follower`): a producer collects records for the linger time and sends them to each partition's
//!   leader. The leader appends them and answers its followers' waiting fetches. A follower's next fetch tells the leader what the
//!   follower has. Once all in-sync replicas (ISR) have the records, the high watermark rises and the producer gets its answer.
//!   Consumers read only below the high watermark.
//! - Disks (`storage`, `raft_thread`): brokers append to the page cache without a sync, while controllers sync every record. Both
//!   exit when the disk is full.
//! - The ISR (`isr`, `controller`): a leader asks the active controller to add a follower that has caught up, or to remove one
//!   that has lagged for replica.lag.time.max.ms. Until the answer arrives, it waits for the larger of the two sets. While the ISR
//!   is smaller than min.insync.replicas, the high watermark stands still and acks=all writes are refused.
//! - Failover (`controller`, `metadata`): a broker without a heartbeat for 9 s is fenced and leaves every ISR, and another member
//!   leads with a new epoch. A restarted broker can register only after its old session has expired. Followers use the epochs of
//!   their last records to find where their logs diverge from the new leader's, and truncate there.
//! - The controllers (`quorum`) keep their decisions in a Raft log that followers pull. Brokers read that log too.
//! - A consumer (`consumer`) polls, processes, and commits its offsets to the leader of the offsets partition (`offsets`).
//! - Groups (`group`, `group_member`, `membership`): that leader is the group's coordinator. In the classic protocol all members join, one
//!   of them assigns the partitions, and then they send heartbeats. In the consumer protocol the coordinator assigns them. The
//!   assignment is stored in the offsets partition, so it survives a change of coordinator.
//! - Transactions (`writer`, `coordinator`, `verify`, `transaction_index`): a consumer writes one result per record to a second topic and
//!   commits its offsets in the same transaction. Before a leader accepts the first record, it has the transaction coordinator
//!   add the partition. The coordinator's commit record decides the outcome, and then a marker goes into each partition. A
//!   read_committed reader (`reader`) stops before the first open transaction and skips aborted ones. Each transaction has a new
//!   producer epoch (transaction.version 2, KIP-890).
//! - In a design, each consuming service is a separate group (`group_ids`), and a stream processor reads and writes the topic
//!   through `connector`s.

mod aliases;
mod broker;
mod capabilities;
mod connector;
mod consumer;
mod controller;
mod coordinator;
mod disk;
mod fetches;
mod follower;
mod group;
mod group_ids;
mod group_member;
mod handoff;
mod isolation;
mod isr;
mod leader;
mod log;
mod membership;
mod message;
mod metadata;
mod metadata_cache;
mod narration;
mod observer;
mod offset_reset;
mod offsets;
mod params;
mod producer;
mod quorum;
mod raft_thread;
mod reader;
mod scaling;
mod scene;
mod storage;
mod strip;
mod transaction_index;
mod verify;
mod view;
mod watch;
mod writer;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::declare::{NodeRole, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};

pub use broker::Broker;
pub(crate) use broker::Replica;
use capabilities::{CAPABILITIES, VOCABULARY};
pub use consumer::Consumer;
pub(crate) use consumer::Phase;
pub use controller::Controller;
pub(crate) use controller::State;
pub use disk::{Disk, Write};
pub(crate) use group::{Group, Stage};
pub use log::{Batch, Log};
pub use message::Kafka;
pub use metadata::Partition;
pub(crate) use metadata::{Image, Rules};
pub(crate) use params::{Acks, Commits, Config, Isolation, PlantedBug, Sharing};
pub use producer::Producer;
pub use reader::Reader;
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::connector::{Connectors, ConsumerGroup};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Envelope, Hosted, library_cluster};
use netsplit_parts::keyhash::kafka_partition;
use netsplit_parts::names;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Invariant, LEADER_ELECTION, Leader, Needs, SHARDING, Setup, Start, System,
};
use netsplit_parts::roles;

use connector::Direction;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&KAFKA],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Records, offsets and metadata are on the brokers and controllers, and producers do not wait for consumers.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["broker", "controller"]),
        // A request to a broker that lost power ends only at the request timeout. That can overlap with two of the
        // three session timeouts in the recovery time.
        Dependency::liveness(&["broker", "controller"])
            .with_extra_recovery(|settings| REQUEST_TIMEOUT.saturating_sub(2 * Config::of(settings).session)),
    ],
    failure_timeout: &["session"],
    ..FaultModel::DEFAULT
};

/// Kafka's parameters, roles, messages and promises.
pub static KAFKA: Algorithm = Algorithm {
    id: "kafka",
    semantics: 9,
    other_patterns: &[SHARDING, LEADER_ELECTION],
    nodes: netsplit_parts::ranges::KAFKA_NODES,
    params: params::PARAMS,
    aliases: aliases::ALIASES,
    leader: Leader::OfKey,
    roles: &[
        NodeRole { id: "broker", prefix: "b", tier: 2, client: false },
        NodeRole { id: "controller", prefix: "q", tier: 1, client: false },
        NodeRole { id: "consumer", prefix: "k", tier: 0, client: false },
        CLIENT,
        NodeRole { id: "reader", prefix: "r", tier: 0, client: false },
    ],
    operations: &[Object::TOPIC, Object::CONSUMERS],
    messages: &concat_kinds::<{ REQUESTS.len() + Kafka::KINDS.len() }>(&[REQUESTS, Kafka::KINDS]),
    series: view::Measured::SERIES,
    lanes: &["partitions", "group"],
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("in_sync", "in_sync"),
        Invariant::equivalent_to("reads_stay", "reads_stay").needs(Needs::Read),
        Invariant::equivalent_to("offsets_rise", "offsets_rise").needs(Needs::Read),
        // Group metadata and offsets share a topic (`GroupMetadataManager.scala`), so the two can be lost together.
        Invariant::implied_by("offsets_rise", "one_reader"),
        Invariant::equivalent_to("once", "once"),
        Invariant::equivalent_to("exactly_once", "exactly_once").needs(Needs::Write),
        Invariant::equivalent_to("read_committed", "read_committed").needs(Needs::Write),
        Invariant::equivalent_to("all_at_once", "all_at_once").needs(Needs::Write),
    ],
    warnings: params::warnings,
    caps: params::caps,
    node_params: &[
        NodeParams::only("broker", "lag write_back service sync"),
        NodeParams::only("controller", "service sync"),
        NodeParams::only("consumer", "processing max_poll join"),
        NodeParams::only("reader", "isolation"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    start: Start { rate: 0.0, params: &[("figure/system/params/partitions", Value::Int(1))] },
    ..Algorithm::DEFAULTS
};

/// The request timeout, after which the connection is closed (request.timeout.ms, replica.socket.timeout.ms).
const REQUEST_TIMEOUT: Nanos = 30 * SECOND;

/// The number of keys whose partitions are precomputed.
const PRECOMPUTED_KEYS: u64 = 65_536;

/// The cluster's fixed layout and settings, shared by all nodes.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub config: Config,
    /// The number of brokers, which have the lowest node ids.
    pub brokers: u32,
    pub controllers: Vec<NodeId>,
    /// The metadata at the start of the run.
    pub image: Image,
    /// The precomputed partition of each key.
    partition_of_key: Vec<u32>,
    keys_per_partition: Vec<u64>,
    connectors: Connectors,
    /// The consumer groups, of which there is at least one.
    groups: Vec<ConsumerGroup>,
    /// The groups that a design's autoscaler resizes, as a bit set.
    scaled_groups: u64,
    limits: params::Limits,
    heartbeats: params::Heartbeats,
    group_start: offset_reset::GroupStart,
}

impl Plan {
    /// The partition that stores the groups' offsets (`__consumer_offsets`).
    fn offsets_partition(&self) -> u32 {
        self.config.partitions
    }

    /// The partition of the transaction log, which exists only if consumers write results or connectors write records.
    fn transaction_partition(&self) -> u32 {
        self.config.partitions + 1
    }

    /// Whether any producer may use transactions.
    fn has_transactions(&self) -> bool {
        self.config.transactional() || self.connectors.sinks > 0
    }

    /// The isolation level of consumers. It only matters if connectors write to their topic.
    fn consumer_isolation(&self) -> Isolation {
        if self.connectors.sinks > 0 { self.config.isolation } else { Isolation::ReadUncommitted }
    }

    /// The output partition for the results of an input partition. Each further group has its own results topic, for
    /// which the numbers of the input partitions continue.
    fn result_partition(&self, source: u32) -> u32 {
        self.config.partitions + 2 + source
    }

    /// The input partition of an output partition, or `None` for any other partition.
    fn input_partition(&self, partition: u32) -> Option<u32> {
        partition.checked_sub(self.config.partitions + 2)
    }

    /// The partition of a key's records.
    fn partition(&self, key: u64) -> u32 {
        let precomputed = self.partition_of_key.get(key as usize).copied();
        precomputed.unwrap_or_else(|| kafka_partition(names::raw_key(key).as_bytes(), self.config.partitions))
    }

    /// A partition's display name.
    fn name(&self, partition: u32) -> String {
        match partition.checked_sub(self.config.partitions) {
            None => format!("p{partition}"),
            Some(0) => "offsets".to_owned(),
            Some(1) => "transactions".to_owned(),
            Some(result) => self.offset_key_name("results-", result - 2),
        }
    }

    /// The election rules of the main topic.
    fn rules(&self) -> Rules {
        Rules { min: self.min_isr(), elr: self.config.elr, unclean: self.config.unclean }
    }

    /// The main topic's min.insync.replicas, capped at its number of replicas.
    fn min_isr(&self) -> usize {
        self.config.min_insync.min(self.config.replication).min(self.brokers) as usize
    }

    /// The minimum ISR size of any partition. The internal topics have their own replication factor, and the
    /// transaction log has its own minimum (transaction.state.log.min.isr).
    fn min_isr_of(&self, partition: u32) -> usize {
        let is_transaction_log = partition == self.transaction_partition();
        let wanted =
            if is_transaction_log { self.config.transaction_min_insync } else { self.config.min_insync };
        self.image.partitions[partition as usize].replicas.len().min(wanted as usize)
    }

    /// The election rules of any partition.
    fn rules_of(&self, partition: u32) -> Rules {
        Rules { min: self.min_isr_of(partition), ..self.rules() }
    }
}

/// Formats a list of brokers, such as "b1 b3".
fn format_brokers(brokers: &[u32]) -> String {
    brokers.iter().map(|broker| format!("b{}", broker + 1)).collect::<Vec<_>>().join(" ")
}

/// The number after which a process starts to count its requests. A response to an earlier incarnation's request can arrive late,
/// and must not match a new request.
fn first_request_number(ctx: &Ctx<'_, Member>) -> u64 {
    u64::from(ctx.incarnation()) << 40
}

/// Wraps a Kafka message in an envelope.
fn envelope(message: Kafka) -> Envelope<Kafka> {
    Envelope::Server(message)
}

/// The timers of all roles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A broker's heartbeat is due, unless a later timer has replaced this one.
    BrokerHeartbeat(u64),
    /// A broker checks whether the controller still responds, and expires overdue requests.
    CheckController,
    /// Retry a metadata log fetch.
    FetchMetadataLog,
    /// Retry an `AlterPartition` request.
    RetryAlterPartition,
    /// A leader checks for lagging followers.
    IsrExpiration,
    /// A waiting fetch has reached its maximum wait.
    FetchMaxWait(u64),
    /// The backoff for fetching from this leader has ended.
    FetchBackoff(u32),
    /// Checkpoint the high watermarks.
    HighWatermarkCheckpoint,
    /// The operating system flushes the page cache.
    WriteBack,
    /// A controller's fetch timeout or election timeout has expired.
    Election,
    /// The active controller of this epoch checks that a majority still fetches from it.
    CheckQuorum(u32),
    /// The active controller of this epoch checks for expired broker sessions.
    CheckBrokerSessions(u32),
    /// A producer's linger time or retry backoff has ended.
    Linger,
    /// A client checks for requests that have timed out.
    RequestTimeout,
    /// A metadata request has timed out.
    MetadataTimeout(u32),
    /// Refresh the metadata, because a partition had no leader.
    RefreshMetadata,
    /// A consumer requests its starting offsets again.
    FetchOffsets,
    /// Fetch and poll again after a backoff.
    Poll,
    /// A consumer has finished processing its records.
    Processed,
    /// Retry this offset commit.
    RetryOffsetCommit(u64),
    /// A consumer starts and joins its group.
    JoinGroup,
    /// A group member's heartbeat is due.
    MemberHeartbeat,
    /// A rebalance has timed out.
    RebalanceTimeout(u64),
    /// The group coordinator checks for expired sessions.
    CheckMemberSessions,
    /// A leader retries adding a partition to a transaction.
    RetryAddPartitionsToTxn(u64),
    /// Resend the missing transaction markers.
    ResendTxnMarkers,
    /// The transaction coordinator checks for transactions that have timed out.
    AbortTimedOutTransactions,
    /// A consumer retries this transaction request.
    RetryTxnRequest(u64),
    /// A consumer resends its results.
    ResendResults,
}

roles! {
    /// A node in a Kafka cluster.
    pub enum Member(message: Envelope<Kafka>, timer: Timer, disk: Disk, watch: Watch) {
        /// Stores partition replicas.
        broker: Broker(Broker) boxed,
        /// Manages the metadata and elects partition leaders.
        controller: Controller(Controller) boxed,
        /// Reads and processes records.
        consumer: Consumer(Consumer) boxed,
        /// The producer library inside a client.
        producer: Producer(Producer) boxed,
        /// Reads the results that consumers write, or holds a stream processor's connector.
        reader: Reader(Reader) boxed,
    }
}

/// Builds the cluster with its concrete type, so that tests can inspect the nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let (brokers, first_consumer_id) = (setup.nodes, setup.nodes + config.controllers);
    let mut image = Image::new(brokers, config.partitions, config.replication);
    let internal = params::InternalTopics::of(&setup.settings);
    image.partitions.extend(Image::new(brokers, 1, internal.offsets_replication).partitions);
    let connectors = Connectors::of(&setup.settings);
    if config.results() || connectors.sinks > 0 {
        image
            .partitions
            .extend(Image::new(brokers, 2, internal.transaction_replication).partitions.into_iter().skip(1));
    }
    let mut groups = ConsumerGroup::all_of(&setup.settings);
    if groups.is_empty() {
        groups.push(ConsumerGroup::new("", config.consumers));
    }
    // Each group has its own results topic.
    let results_topics = if config.results() { groups.len() } else { 0 };
    for _ in 0..results_topics {
        image.partitions.extend(Image::new(brokers, config.partitions, config.replication).partitions);
    }
    let partition_of_key: Vec<u32> = (0..setup.workload.keys.min(PRECOMPUTED_KEYS))
        .map(|key| kafka_partition(names::raw_key(key).as_bytes(), config.partitions))
        .collect();
    let mut keys_per_partition = vec![0; config.partitions as usize];
    partition_of_key.iter().for_each(|partition| keys_per_partition[*partition as usize] += 1);
    let controllers = (brokers..first_consumer_id).map(NodeId).collect();
    let limits = params::Limits::of(&setup.settings);
    let plan = Arc::new(Plan {
        config,
        brokers,
        controllers,
        image,
        partition_of_key,
        keys_per_partition,
        group_start: offset_reset::GroupStart::of(&setup.settings),
        connectors,
        groups,
        scaled_groups: scaling::scaled_groups(&setup.settings),
        limits,
        heartbeats: params::Heartbeats::of(&setup.settings),
    });
    let meta = |prefix: &str, index: u32, role: u8, sync: &Distribution| {
        let meta = setup.meta(format!("{prefix}{}", index + 1), role);
        let timeouts =
            (0..=3).map(|other| KeepaliveTimeout { peer_role: other, timeout: REQUEST_TIMEOUT }).collect();
        NodeMeta { workers: 1, sync_time: sync.clone(), keepalive_timeouts: timeouts, ..meta }
    };
    let plan_of = |name: &str| {
        setup.config_of(name, &plan, |own| Plan { config: Config::of(own), ..Plan::clone(&plan) })
    };
    let instant_sync = &Distribution::Constant(0);
    let mut nodes = Vec::new();
    for index in 0..brokers {
        let plan = plan_of(&format!("b{}", index + 1));
        let meta = meta("b", index, 0, &plan.config.sync);
        nodes.push((meta, Member::Broker(Box::new(Broker::new(plan, index)))));
    }
    for (index, node) in (0..).zip(&plan.controllers) {
        let plan = plan_of(&format!("q{}", index + 1));
        let meta = meta("q", index, 1, &plan.config.sync);
        nodes.push((meta, Member::Controller(Box::new(Controller::new(plan, *node)))));
    }
    for index in 0..plan.config.consumers {
        let node_config = Config::of(setup.settings_of(&format!("k{}", index + 1)));
        let consumer = Consumer::new(Arc::clone(&plan), node_config, index);
        nodes.push((meta("k", index, 2, instant_sync), Member::Consumer(Box::new(consumer))));
    }
    for index in 0..plan.config.readers {
        let node_config = Config::of(setup.settings_of(&format!("r{}", index + 1)));
        let reader = Reader::new(Arc::clone(&plan), node_config.isolation);
        nodes.push((meta("r", index, 4, instant_sync), Member::Reader(Box::new(reader))));
    }
    for (prefix, count, direction) in [
        (Connectors::SOURCE_PREFIX, connectors.sources, Direction::Source),
        (Connectors::SINK_PREFIX, connectors.sinks, Direction::Sink),
    ] {
        let connector = || Member::Reader(Box::new(Reader::with_connector(Arc::clone(&plan), direction)));
        nodes.extend((0..count).map(|index| (meta(prefix, index, 4, instant_sync), connector())));
    }
    let broker_ids = (0..brokers).map(NodeId).collect();
    let mut clients =
        ClientConfig::new(setup.workload.clone(), broker_ids, Route::Library).with_objects(KAFKA.operations);
    (clients.gives_up_on_unknown_write, clients.sends_timeout) = (true, true);
    library_cluster(setup, nodes, clients, 3, || Member::Producer(Box::new(Producer::new(Arc::clone(&plan)))))
}
