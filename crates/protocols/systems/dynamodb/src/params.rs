//! DynamoDB's settings, cluster layout and guarantees.

use netsplit_sim::declare::{Aspect, Condition, DefaultDistribution, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use netsplit_parts::declare::{count, distribution, duration, switch};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::hashing;
use netsplit_parts::names;
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a table and of the service.
    pub(crate) struct Config {
        reads: Reads = Reads::OPTION,
        partitions: u32 = count(4, 1, 8),
        index: bool = switch(false),
        regions: u32 = count(1, 1, 3),
        routers: u32 = count(2, 1, 10),
        /// The table's write units per second. The default is a new on-demand table's initial throughput.
        write_units: u64 = count(4_000, 1, 1_000_000).in_group("capacity"),
        /// The table's read units per second.
        read_units: u64 = count(12_000, 1, 1_000_000).in_group("capacity"),
        /// The item size (KB).
        item: u64 = count(1, 1, 400).in_group("capacity"),
        lease: Nanos = duration(2 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("leaders"),
        heartbeat: Nanos = duration(250 * MILLISECOND, MILLISECOND, 600 * SECOND).in_group("leaders"),
        silence: Nanos = duration(SECOND, 5 * MILLISECOND, 3600 * SECOND).in_group("leaders"),
        /// Whether a follower asks the other replicas before it starts an election (6.2).
        asks_first: bool = switch(true).in_group("leaders"),
        /// The assumed maximum drift between two clocks (ppm).
        drift: u64 = count(1_000, 0, 100_000).in_group("leaders"),
        log_nodes: u32 = count(1, 0, 3).in_group("repair"),
        log_copy: Nanos = duration(3 * SECOND, MILLISECOND, 3600 * SECOND).in_group("repair"),
        full_copy: Nanos = duration(300 * SECOND, MILLISECOND, 36_000 * SECOND).in_group("repair"),
        service: Nanos = duration(20 * MICROSECOND, 0, SECOND).in_group("machine"),
        sync: Distribution = distribution(DefaultDistribution::Constant(100 * MICROSECOND), 10 * SECOND).in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How a client reads.
    pub(crate) enum Reads {
        /// Eventually consistent, from any replica.
        Eventual = "eventual",
        /// Strongly consistent, from the leader.
        Strong = "strong",
        /// From the global secondary index.
        Index = "index",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// None.
        Nothing = "none",
        /// An elected leader serves strong reads without checking its lease.
        NoLease = "no_lease",
        /// Log replicas serve reads too.
        LogReplicasServeReads = "log_reads",
        /// A write is acknowledged before a quorum has it.
        AckBeforeQuorum = "early",
    }
}

/// A partition's limit in units per second, as [read, write] (Developer Guide, "Quotas").
pub(crate) const PARTITION_LIMITS: [u64; 2] = [3_000, 1_000];

impl Config {
    /// An operation's cost in half units. A write takes one unit per KB, a strong read one unit per 4 KB, and
    /// an eventual read half of that.
    pub(crate) fn cost(&self, is_write: bool, is_strong: bool) -> u64 {
        match (is_write, is_strong) {
            (true, _) => 2 * self.item,
            (false, true) => 2 * self.item.div_ceil(4),
            (false, false) => self.item.div_ceil(4),
        }
    }

    /// How long a leader relies on its lease, by its own clock. It subtracts a margin for clock drift.
    pub(crate) fn usable_lease(&self) -> Nanos {
        self.lease - self.lease * (2 * self.drift) / 1_000_000
    }
}

// Indexes into the algorithm's roles. The directory is next, and then the clients.
pub(super) const STORAGE_ROLE: u8 = 0;
pub(super) const LOG_ROLE: u8 = 1;
pub(super) const ROUTER_ROLE: u8 = 2;
pub(super) const CLIENT_ROLE: u8 = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct Region {
    /// Storage nodes, which hold items.
    pub storage: Vec<NodeId>,
    /// Log nodes, which hold only logs.
    pub logs: Vec<NodeId>,
    pub routers: Vec<NodeId>,
    /// MemDS and the global admission control.
    pub directory: NodeId,
}

/// The cluster layout, shared by all nodes.
#[derive(Clone, Debug)]
pub(crate) struct Layout {
    pub config: Config,
    pub regions: Vec<Region>,
    client_reads: Vec<Reads>,
    /// How many nodes of each role there are.
    role_counts: [u32; 4],
}

impl Layout {
    /// Returns the same layout for a node that has its own settings.
    pub(crate) fn with_config(&self, config: Config) -> Self {
        Self { config, ..self.clone() }
    }

    pub(super) fn new(setup: &Setup) -> Self {
        let config = Config::of(&setup.settings);
        let counts = [setup.nodes, config.log_nodes, config.routers, config.regions];
        let region_count = config.regions as usize;
        let mut regions = vec![Region::default(); region_count];
        let mut next = 0;
        for (role, count) in (0u8..).zip(counts) {
            for node_index in 0..count as usize {
                let node = NodeId(next);
                next += 1;
                // A region's storage nodes are numbered consecutively.
                let index = if role == STORAGE_ROLE {
                    node_index * region_count / count as usize
                } else {
                    node_index % region_count
                };
                let region = &mut regions[index];
                match role {
                    STORAGE_ROLE => region.storage.push(node),
                    LOG_ROLE => region.logs.push(node),
                    ROUTER_ROLE => region.routers.push(node),
                    _ => region.directory = node,
                }
            }
        }
        let reads = (0..setup.workload.clients)
            .map(|client| Config::of(setup.settings_of(&format!("c{}", client + 1))).reads);
        Self { regions, client_reads: reads.collect(), config, role_counts: counts }
    }

    pub(super) fn nodes(&self) -> u32 {
        self.role_counts.iter().sum()
    }

    /// A node's role, and its index within that role.
    pub(super) fn role(&self, node: NodeId) -> (u8, u32) {
        let mut index = node.0;
        for (role, count) in (0u8..).zip(self.role_counts) {
            if index < count {
                return (role, index);
            }
            index -= count;
        }
        (CLIENT_ROLE, index)
    }

    pub(super) fn routers(&self) -> Vec<NodeId> {
        let first = self.role_counts[0] + self.role_counts[1];
        (first..first + self.role_counts[2]).map(NodeId).collect()
    }

    pub(super) fn reads(&self, client: NodeId) -> Reads {
        let index = client.0.saturating_sub(self.nodes()) as usize;
        self.client_reads.get(index).copied().unwrap_or(self.config.reads)
    }

    pub(crate) fn region_of(&self, node: NodeId) -> u32 {
        let contains_node = |region: &Region| {
            region.directory == node
                || [&region.storage, &region.logs, &region.routers].iter().any(|nodes| nodes.contains(&node))
        };
        self.regions.iter().position(contains_node).unwrap_or(0) as u32
    }

    /// The index's partition number within a region, if there is an index.
    pub(crate) fn index(&self) -> Option<u32> {
        let has_index = self.config.index
            || self.client_reads.contains(&Reads::Index)
            || self.config.reads == Reads::Index;
        has_index.then_some(self.config.partitions)
    }

    /// The number of partitions in a region, including the index.
    pub(crate) fn groups(&self) -> u32 {
        self.config.partitions + u32::from(self.index().is_some())
    }

    /// A partition's global number, which is unique across regions.
    pub(crate) fn global(&self, region: u32, partition: u32) -> u32 {
        region * self.groups() + partition
    }

    /// Splits a global partition number into (region, partition).
    pub(crate) fn local(&self, global: u32) -> (u32, u32) {
        (global / self.groups(), global % self.groups())
    }

    /// A partition's three initial storage nodes, one per zone. The first is the initial leader.
    pub(crate) fn home(&self, region: u32, partition: u32) -> Vec<NodeId> {
        let Some(region) = self.regions.get(region as usize) else { return Vec::new() };
        let zones = region.storage.len().min(3);
        let of_zone = |zone: usize| {
            // Every third storage node is in this zone.
            let count = (region.storage.len() - zone).div_ceil(3);
            region.storage[zone + 3 * (partition as usize / 3 % count)]
        };
        (0..zones).map(|offset| of_zone((partition as usize + offset) % zones)).collect()
    }

    /// A storage node's zone within its region.
    pub(crate) fn zone(&self, node: NodeId) -> Option<usize> {
        let index = |region: &Region| region.storage.iter().position(|other| *other == node);
        self.regions.iter().find_map(index).map(|index| index % 3)
    }

    pub(crate) fn hash(key: u64) -> u64 {
        hashing::ring_position(&names::raw_key(key))
    }

    /// The partition of a key. Each partition owns an equal range of hashes.
    pub(crate) fn partition(&self, key: u64) -> u32 {
        ((u128::from(Self::hash(key)) * u128::from(self.config.partitions)) >> 64) as u32
    }

    /// A partition's name: A, B …, and "index".
    pub(crate) fn name(&self, partition: u32) -> String {
        if Some(partition) == self.index() {
            return "index".to_owned();
        }
        char::from(b'A' + (partition % 26) as u8).to_string()
    }
}

pub(super) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let mut warnings = Vec::new();
    if config.heartbeat >= config.usable_lease() {
        warnings.push(Text::new("dynamodb-warning-lease"));
    }
    if config.heartbeat >= config.silence {
        warnings.push(Text::new("dynamodb-warning-silence"));
    }
    warnings
}

pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let is_single_region = config.regions == 1;
    let is_strong = config.reads == Reads::Strong && is_single_region;
    let mut promises = vec![
        Promise {
            promised: is_strong,
            assuming: &[Condition::NoDiskLost, Condition::DriftBounded],
            sentence: match (is_strong, is_single_region, config.reads) {
                (true, ..) => "",
                (_, false, _) => "linearizable-regions",
                (.., Reads::Index) => "linearizable-index",
                _ => "linearizable-eventual",
            },
            ..LINEARIZABLE
        },
        Promise::new("strong_reads", Aspect::Consistency, &[Condition::NoDiskLost, Condition::DriftBounded]),
        Promise::new("eventual", Aspect::Consistency, &[Condition::WritesStop, Condition::AllReachable]),
        Promise { sentence: "", ..DURABLE },
    ];
    if !is_single_region {
        promises.push(Promise::not_promised("concurrent_kept", Aspect::Durability));
    }
    promises.push(Promise { assuming: &[Condition::MajorityConnected], ..LIVE });
    promises.push(Promise::not_promised("available", Aspect::Liveness));
    promises
}
