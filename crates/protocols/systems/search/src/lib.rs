//! Scatter-gather search: a root queries every shard of an index, so the slowest shard determines the
//! latency.
//!
//! - Documents are assigned to shards at random, and each shard is replicated on a few servers called leaves.
//!   The root queries one leaf per shard and merges their top hits.
//! - **Hedged requests**: if a leaf has not responded by the 95th percentile of latency, the root also
//!   queries another. The first response wins, and the other query is canceled.
//! - **Tied requests**: the root always queries two leaves, the second after twice the message delay. The
//!   leaf that starts first notifies the other, which drops the query if it is still queued.
//! - **Partial results**: after a timeout, the root returns what it has if enough shards responded, and
//!   reports how many did. By default Elasticsearch has no timeout and needs only one shard
//!   (`allow_partial_search_results`).
//! - **Replica selection** is round robin, Elasticsearch's adaptive replica selection (from C3, Suresh et
//!   al., NSDI 2015), or round robin with probation. A slow leaf on probation gets only shadow queries, which
//!   show when it has recovered.
//! - If a leaf refuses the connection, the root fails over to another. If a leaf is silent, the root waits.
//!
//! The sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod choice;
mod index;
mod leaf;
mod message;
mod narration;
mod root;
mod scene;
mod view;
mod watch;

use std::ops::Range;
use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, DefaultDistribution, Layout, NodeRole, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
use choice::Rule;
use index::{Hit, Shard};
use leaf::Leaf;
use message::Scatter;
use root::Root;
use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::corpus;
use netsplit_parts::declare::{concat_kinds, count, distribution, duration, real};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Envelope, Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, Cap, FormerMessage, Hues, Invariant, LOAD_BALANCING, Needs, SHARDING, ServerCount, Setup,
    Start, System, Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters, roles};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&SEARCH],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A query needs the root and a leaf of every shard.
static FAULT_MODEL: FaultModel =
    FaultModel { timers: &["timeout"], reply_timeout: Some("timeout"), ..FaultModel::DEFAULT };

/// Scatter-gather search.
static SEARCH: Algorithm = Algorithm {
    id: "search",
    semantics: 2,
    pattern: SHARDING,
    other_patterns: &[LOAD_BALANCING],
    nodes: ServerCount { min: 1, max: 2000, default: 8 },
    params: Config::TABLE,
    roles: &[
        NodeRole { id: "root", prefix: "root", tier: 1, client: false },
        NodeRole { id: "leaf", prefix: "n", tier: 2, client: false },
        CLIENT,
    ],
    operations: &[Object::SEARCH],
    messages: &concat_kinds::<{ REQUESTS.len() + Scatter::KINDS.len() }>(&[REQUESTS, Scatter::KINDS]),
    former: &[
        FormerMessage { name: "Second copy", successor: Some("Hedged query") },
        FormerMessage { name: "Begun", successor: Some("Query started") },
        FormerMessage { name: "Dropped", successor: Some("Query dropped") },
    ],
    layout: Layout::Tiers,
    hues: Hues::Shards,
    uses: |_| Uses::WORK,
    start: Start { rate: 20.0, params: &[] },
    series: view::Measured::SERIES,
    lanes: &["probation"],
    promises,
    invariants: &[
        Invariant::equivalent_to("exact", "best_hits").needs(Needs::Read),
        Invariant::equivalent_to("complete", "all_hits").needs(Needs::Read),
    ],
    caps: |setup| vec![Cap::last_shard("replicas", setup)],
    node_params: &[NodeParams::only("leaf", "service workers")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of all nodes.
    pub(crate) struct Config {
        replicas: u32 = count(2, 1, 5),
        documents: u32 = count(2000, 100, 20_000),
        top: u32 = count(10, 1, 100),
        choice: Rule = Rule::OPTION,
        hedge: Hedge = Hedge::OPTION.in_group("copies"),
        quantile: f64 = real(0.95, 0.5, 0.999).in_group("copies"),
        /// The search timeout, or 0 for none.
        timeout: Nanos = duration(0, 0, 60 * SECOND).in_group("answers"),
        /// The percentage of shards that must respond.
        enough: u32 = count(1, 1, 100).in_group("answers"),
        service: Distribution = distribution(DefaultDistribution::LogNormal { median: 10 * MILLISECOND, sigma: 0.5 }, 3600 * SECOND).in_group("machine"),
        workers: u32 = count(4, 1, 1000).in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// When the root queries a second leaf of a shard.
    pub(crate) enum Hedge {
        /// Only if the connection to the first fails.
        Off = "off",
        /// If the first is slow.
        Hedged = "hedged",
        /// Always. The leaf that starts first cancels the other.
        Tied = "tied",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// The root counts responses instead of shards, so two from one shard hide a missing shard.
        CountsResponses = "counts_answers",
    }
}

/// The static configuration that all nodes share. A leaf reads only its own shard.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub config: Config,
    pub leaves: u32,
    pub shards: Vec<Shard>,
    /// The delay before the second copy of a tied request, in nanoseconds.
    pub tied: Nanos,
}

impl Plan {
    const ROOT: NodeId = NodeId(0);

    fn node(leaf: u32) -> NodeId {
        NodeId(leaf + 1)
    }

    /// The leaf index of a node, if it is a leaf.
    fn leaf(&self, node: NodeId) -> Option<u32> {
        node.0.checked_sub(1).filter(|leaf| *leaf < self.leaves)
    }

    fn replicas(&self, shard: u32) -> Range<u32> {
        let first = shard * self.config.replicas;
        first..(first + self.config.replicas).min(self.leaves)
    }

    /// A leaf's shard, and its bit among the replicas.
    fn place(&self, leaf: u32) -> (u32, u8) {
        (leaf / self.config.replicas, 1 << (leaf % self.config.replicas))
    }

    /// The top hits across the shards that `includes` selects.
    fn best(&self, query: u64, includes: impl Fn(u32) -> bool) -> Vec<Hit> {
        let terms = corpus::query_words(query);
        let top = self.config.top;
        let shards = (0..).zip(&self.shards).filter(|(shard, _)| includes(*shard));
        let hits: Vec<Hit> = shards.flat_map(|(_, shard)| shard.search(&terms, top)).collect();
        index::best(&hits, top)
    }
}

/// The timers of the root and the leaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timer {
    /// This search's hedge delay has passed.
    HedgeDelay(u64),
    /// This search has timed out.
    SearchTimeout(u64),
    /// A leaf has finished this search.
    LeafFinished(u64),
}

roles! {
    pub(crate) enum Member(message: Envelope<Scatter>, timer: Timer, disk: (), watch: Watch) {
        /// The root, which queries all shards.
        root: Root(Root) boxed,
        /// A leaf, which holds one shard.
        leaf: Leaf(Leaf),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let needs_all_shards = Config::of(settings).enough == 100;
    let row =
        |id, promised| Promise { id, aspect: Aspect::Consistency, promised, assuming: &[], sentence: "" };
    vec![
        row("exact", true),
        Promise {
            sentence: if needs_all_shards { "" } else { "complete-unless" },
            ..row("complete", needs_all_shards)
        },
        Promise {
            aspect: Aspect::Liveness,
            assuming: &[Condition::LoadWithinCapacity, Condition::AllReachable],
            ..row("live", true)
        },
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect nodes.
fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    // The middle of the range of draws gives the median latency.
    let message_delay = setup.network.profile(0, 1, 0, 0).latency.sample(1 << 63);
    let shards = index::index(config.documents, setup.nodes.div_ceil(config.replicas));
    let plan = Arc::new(Plan { leaves: setup.nodes, shards, tied: 2 * message_delay, config });
    let root = Member::Root(Box::new(Root::new(Arc::clone(&plan))));
    let mut servers = vec![(setup.meta("root1".to_owned(), 0), root)];
    servers.extend((0..setup.nodes).map(|leaf| {
        let (shard, _) = plan.place(leaf);
        let meta = setup.meta(format!("n{}", leaf + 1), 1);
        let plan =
            setup.config_of(&meta.name, &plan, |own| Plan { config: Config::of(own), ..Plan::clone(&plan) });
        (meta, Member::Leaf(Leaf::new(plan, shard)))
    }));
    let clients = ClientConfig::new(setup.workload.clone(), vec![Plan::ROOT], Route::Session);
    let mut clients = clients.with_objects(SEARCH.operations);
    clients.sends_cancel = true;
    hosted_cluster(setup, servers, clients, 2)
}

#[cfg(test)]
mod tests;
