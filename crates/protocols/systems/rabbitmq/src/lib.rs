//! RabbitMQ 4.3: queues with publisher confirms and consumer acknowledgements.
//!
//! - A publisher sends a message to any broker. That broker forwards it to the queue's leader (`fifo_client`) and confirms it once
//!   the leader has applied it. A publisher that misses a confirm may send the message again, and then the queue holds it twice.
//! - A quorum queue (`fifo`) is the state machine of a Raft log, which also records deliveries and acknowledgements. A confirm means
//!   that a majority has synced the message. Each broker delivers to its own consumers from its own replica.
//! - When a consumer's connection breaks, its unacknowledged messages return to the head of the queue, marked as redelivered. That
//!   counts as a failed delivery, and after the delivery limit (20) a message is dropped or dead-lettered. If only the consumer's broker
//!   is unreachable, its messages return after 60 s. A message that stays unacknowledged for 30 minutes returns too, and its consumer
//!   is canceled. Neither case counts as a failure.
//! - Followers do not wait for heartbeats from their leader. Brokers monitor each other (`detector`), and a follower starts a pre-vote
//!   only if the leader's broker falls silent or its connection breaks. A leader never steps down on its own.
//! - Back-pressure (`back_pressure`): a broker stops reading from a publishing connection while any broker has a memory or disk
//!   alarm (`alarm`), or while too many of the connection's messages are in flight.
//! - Dead letters go to a second quorum queue with its own leader, either at most once or at least once.
//! - A classic queue lives on one broker and confirms without fsync (`classic`). `partition` handles partitions between that broker and the
//!   others, and `remedy` finds the situations that need an operator.
//!
//! `fidelity.json` lists the sources, assumptions and omissions.

mod alarm;
mod aliases;
mod apply;
mod back_pressure;
mod broker;
mod capabilities;
mod classic;
mod command;
mod consumer;
mod credit;
mod detector;
mod fifo;
mod fifo_client;
mod message;
mod narration;
mod params;
mod partition;
mod remedy;
mod scene;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::core::{KeepaliveTimeout, NodeMeta};
use netsplit_sim::declare::{ActionKind, NodeRole};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::Function;
use netsplit_sim::node::{NodeId, Storage};
use netsplit_sim::time::{Nanos, SECOND};

pub use alarm::Alarms;
pub(crate) use alarm::Capacity;
pub use broker::{Broker, Queue};
use capabilities::{CAPABILITIES, VOCABULARY};
pub use consumer::Consumer;
pub use fifo::Fifo;
pub(crate) use fifo_client::FifoClient;
pub use message::Rabbit;
pub(crate) use params::{Answers, Config, DeadLetterStrategy, Delivery, Kind, Partitions};
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Envelope, Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::{CLIENT, SERVER};
use netsplit_parts::operations::Object;
use netsplit_parts::raft::{self, Members};
use netsplit_parts::record::{
    Algorithm, FormerMessage, Invariant, LEADER_ELECTION, Needs, Setup, System, Uses,
};
use netsplit_parts::roles;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&RABBITMQ],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Consumers store nothing, but a queue that nobody drains can block its publishers. A broker resends a lost
/// command only after a while.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["server"]),
        Dependency::liveness(&["server"])
            .tolerating(params::spare_brokers)
            .with_extra_recovery(|_| fifo_client::RESEND_TIMEOUT),
        Dependency::liveness(&["consumer"]),
    ],
    ..FaultModel::DEFAULT
};

/// The consumers' operations in the history. A delivery completes when the consumer has processed the
/// message.
const CONSUMERS: Object = Object {
    functions: &[(Function::Deliver, 1)],
    promise: "delivered_once",
    is_background: true,
    ..Object::TOPIC
};

/// RabbitMQ's parameters, roles, messages and promises.
pub static RABBITMQ: Algorithm = Algorithm {
    id: "rabbitmq",
    semantics: 6,
    other_patterns: &[LEADER_ELECTION],
    nodes: netsplit_parts::ranges::RABBITMQ_NODES,
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: netsplit_parts::record::Leader::InState(&["role-leader", "role-rabbitmq-home"]),
    roles: &[SERVER, NodeRole { id: "consumer", prefix: "k", tier: 0, client: false }, CLIENT],
    operations: &[Object::TOPIC, CONSUMERS],
    messages: &concat_kinds::<{ REQUESTS.len() + Rabbit::KINDS.len() }>(&[REQUESTS, Rabbit::KINDS]),
    former: &[FormerMessage { name: "Memory alarm", successor: Some("Resource alarm") }],
    series: view::Measured::SERIES,
    lanes: &["leaders"],
    timeline_series: &["ready"],
    actions: &[
        ActionKind::on_system("transfer_leadership"),
        ActionKind::on_roles(remedy::RESTART, &["server"]),
        ActionKind::on_roles(remedy::ADD_CAPACITY, &["server"]),
    ],
    promises: params::promises,
    warnings: params::warnings,
    invariants: &[
        Invariant::equivalent_to("handled", "handled").needs(Needs::Attempt),
        Invariant::equivalent_to("handled", "letters_kept").needs(Needs::Attempt),
        Invariant::equivalent_to("delivered_once", "delivered_once").needs(Needs::Read),
        Invariant::equivalent_to("in_order", "in_order").needs(Needs::Read),
    ],
    // All messages go through one queue.
    uses: |_| Uses { keys: false, ..Uses::DATA },
    node_params: &[
        NodeParams::only("server", "memory disk disk_free_limit message_size service sync"),
        NodeParams::only("consumer", "processing prefetch join"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// The queue to which clients publish.
const MAIN: u32 = 0;
/// The dead-letter queue.
const DEAD: u32 = 1;
const QUEUES: u32 = 2;

/// How long a connection can be silent before it is closed.
const NET_TICK_TIME: Nanos = 60 * SECOND;

/// The cluster's fixed layout and settings, shared by all nodes.
#[derive(Debug)]
pub(crate) struct Plan {
    /// The cluster-wide settings.
    pub config: Config,
    /// The number of brokers, which have the lowest node ids.
    pub brokers: u32,
    /// The number of keys in the workload.
    pub keys: u64,
}

impl Plan {
    /// The broker that declares a queue and is its first leader.
    fn declaring_broker(&self, queue: u32) -> u32 {
        queue % self.brokers
    }

    /// Whether a broker has a replica of a queue. A classic queue is on one broker, and the dead-letter queue exists only if dead
    /// letters are kept.
    fn has_replica(&self, broker: u32, queue: u32) -> bool {
        match queue {
            MAIN => self.config.kind == Kind::Quorum || broker == self.declaring_broker(MAIN),
            _ => self.config.letters != DeadLetterStrategy::Dropped,
        }
    }

    fn members(&self, queue: u32) -> Members {
        Members::of((0..self.brokers).filter(|broker| self.has_replica(*broker, queue)).map(NodeId))
    }
}

/// A broker's disk, with one log per queue.
#[derive(Clone, Debug, Default)]
pub struct Disk([raft::Disk; QUEUES as usize]);

impl Disk {
    fn log(&self, queue: u32) -> &raft::Disk {
        &self.0[queue as usize]
    }
}

#[derive(Clone, Debug)]
pub enum Write {
    Log(u32, raft::Write),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, Write::Log(queue, write): Write) {
        self.0[queue as usize].apply(write);
    }

    /// Only a Raft log, which always has a term, is synced in recovery. A classic queue's files stay in the page cache.
    fn recovery_syncs(&self) -> bool {
        self.0.iter().any(|log| log.term > 0)
    }
}

/// The timers of brokers and consumers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Raft(u32, raft::Timer),
    /// A broker's heartbeat is due.
    Heartbeat,
    /// A broker checks alarms, timeouts and partitions.
    Housekeeping,
    /// A broker polls its failure detector.
    PollFailureDetector,
    Subscribe,
    /// A consumer has finished processing a message.
    Processed,
}

/// Wraps a RabbitMQ message in an envelope.
fn envelope(message: Rabbit) -> Envelope<Rabbit> {
    Envelope::Server(message)
}

roles! {
    /// A broker or a consumer. Publishers are ordinary workload clients.
    pub enum Member(message: Envelope<Rabbit>, timer: Timer, disk: Disk, watch: Watch) {
        /// Hosts queues.
        broker: Broker(Broker) boxed,
        /// Processes messages.
        consumer: Consumer(Consumer) boxed,
    }
}

/// Builds the cluster with its concrete type, so that tests can inspect the nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let brokers: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let plan = Arc::new(Plan {
        config: Config::of(&setup.settings),
        brokers: setup.nodes,
        keys: setup.workload.keys,
    });
    let meta = |name: String, role: u8, sync: &Distribution| {
        let timeouts =
            (0..=2).map(|other| KeepaliveTimeout { peer_role: other, timeout: NET_TICK_TIME }).collect();
        NodeMeta {
            workers: 1,
            sync_time: sync.clone(),
            keepalive_timeouts: timeouts,
            ..setup.meta(name, role)
        }
    };
    let mut nodes = Vec::new();
    for broker in &brokers {
        let name = format!("n{}", broker.0 + 1);
        let plan = setup.config_of(&name, &plan, |own| Plan { config: Config::of(own), ..*plan });
        let (meta, capacity) = (meta(name, 0, &plan.config.sync), Capacity::new(&plan.config));
        nodes.push((meta, Member::Broker(Box::new(Broker::new(plan, broker.0, capacity)))));
    }
    for index in 0..plan.config.consumers {
        let name = format!("k{}", index + 1);
        let consumer_config = Config::of(setup.settings_of(&name));
        let node = Member::Consumer(Box::new(Consumer::new(Arc::clone(&plan), &consumer_config, index)));
        nodes.push((meta(name, 1, &Distribution::Constant(0)), node));
    }
    let clients = ClientConfig::new(setup.workload.clone(), brokers, Route::Leader);
    hosted_cluster(setup, nodes, clients.with_objects(RABBITMQ.operations), 2)
}
