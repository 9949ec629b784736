//! Search by scatter and gather: a root asks all shards of an index, and the slowest answer decides.
//!
//! - Each shard has any documents, equally many on average, and a few servers have a copy of it: its leaves. The root asks one of
//!   them for each shard, merges their best hits, and answers with the best of these.
//! - **Hedged**: when a leaf has not answered within the time that most answers take (the 95th percentile), another one is asked
//!   as well. The first answer counts, and the other leaf is told to stop. **Tied**: two are asked from the start, the second after
//!   twice the way of a message. Whoever begins to work tells the other one, which drops the question if it still waits.
//! - **Good enough**: after a time-out the root answers with what it has, if enough shards are in it, and says how many are.
//!   Elasticsearch has no time-out by default, and answers if one shard does (`allow_partial_search_results`).
//! - **Whom to ask**: each leaf in its turn; or by Elasticsearch's adaptive replica selection, which is that of C3 (Suresh and others,
//!   NSDI 2015); or with a probation for slow leaves, which then get only copies of questions, to see when they are well again.
//! - A leaf that refuses connections has another one asked in its place. One that is silent is waited for.
//!
//! The sources, assumptions and omissions are in `fidelity.json`.

mod choice;
mod index;
mod leaf;
mod message;
mod root;
mod view;
mod watch;

use std::ops::Range;
use std::sync::Arc;

use netsplit_sim::declare::{Aspect, Condition, DefaultDistribution, Layout, NodeRole, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation};

pub use choice::{Quantile, Rule};
pub use index::{Hit, Shard};
pub use leaf::Leaf;
pub use message::Scatter;
pub use root::Root;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::corpus;
use netsplit_parts::declare::{concat_kinds, count, distribution, duration, real};
use netsplit_parts::host::{Envelope, Hosted, hosted_cluster};
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Hues, Invariant, LOAD_BALANCING, SHARDING, Setup, Start, Uses};
use netsplit_parts::{choices, parameters, roles};

/// What the registry has of this folder.
pub static RECORDS: &[&Algorithm] = &[&SEARCH];

/// Search by scatter and gather.
pub static SEARCH: Algorithm = Algorithm {
    id: "search",
    pattern: SHARDING,
    also: &[LOAD_BALANCING],
    nodes: (1, 2000, 8),
    params: Config::TABLE,
    roles: &[
        NodeRole { id: "root", prefix: "root", tier: 1, client: false },
        NodeRole { id: "leaf", prefix: "n", tier: 2, client: false },
        CLIENT,
    ],
    operations: &[Object::SEARCH],
    messages: &concat_kinds::<{ REQUESTS.len() + Scatter::KINDS.len() }>(&[REQUESTS, Scatter::KINDS]),
    layout: Layout::Tiers,
    hues: Hues::Shards,
    uses: |_| Uses::WORK,
    start: Start { rate: 20.0, params: &[] },
    series: view::Measured::SERIES,
    lanes: &[("probation", "")],
    promises,
    invariants: &[
        Invariant::equivalent_to("exact", "best_hits"),
        Invariant::equivalent_to("complete", "all_hits"),
    ],
    build: |setup| Box::new(cluster(setup)) as Box<dyn Simulation>,
    ..Algorithm::DEFAULTS
};

parameters! {
    /// Settings of all nodes.
    pub struct Config {
        replicas: u32 = count(2, 1, 5),
        documents: u32 = count(2000, 100, 20_000),
        top: u32 = count(10, 1, 100),
        choice: Rule = Rule::OPTION,
        hedge: Hedge = Hedge::OPTION.in_group("copies"),
        quantile: f64 = real(0.95, 0.5, 0.999).in_group("copies"),
        /// 0: none.
        timeout: Nanos = duration(0, 0, 60 * SECOND).in_group("answers"),
        /// Per cent.
        enough: u32 = count(1, 1, 100).in_group("answers"),
        service: Distribution = distribution(DefaultDistribution::LogNormal(10 * MILLISECOND, 0.5), 3600 * SECOND).in_group("machine"),
        workers: u32 = count(4, 1, 1000).in_group("machine"),
        broken: Mistake = Mistake::OPTION.in_group("broken"),
    }
}

choices! {
    /// When a second leaf of a shard is asked.
    pub enum Hedge {
        /// When the first refuses.
        Off = "off",
        /// When the first takes long.
        Hedged = "hedged",
        /// Always; who begins tells the other one.
        Tied = "tied",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// The root counts answers, not shards: two of the same shard hide that another one is missing.
        CountsAnswers = "counts_answers",
    }
}

/// What all nodes know from the start. A leaf looks at its own shard only.
#[derive(Debug)]
pub struct Plan {
    /// Settings.
    pub config: Config,
    /// How many leaves there are.
    pub leaves: u32,
    /// The index.
    pub shards: Vec<Shard>,
    /// How much later than the first a second copy goes out where the two are tied (ns).
    pub tied: Nanos,
}

impl Plan {
    const ROOT: NodeId = NodeId(0);

    /// The node of a leaf.
    fn node(leaf: u32) -> NodeId {
        NodeId(leaf + 1)
    }

    /// The leaf that a node is, if it is one.
    fn leaf(&self, node: NodeId) -> Option<u32> {
        node.0.checked_sub(1).filter(|leaf| *leaf < self.leaves)
    }

    /// The leaves of a shard.
    fn replicas(&self, shard: u32) -> Range<u32> {
        let first = shard * self.config.replicas;
        first..(first + self.config.replicas).min(self.leaves)
    }

    /// A leaf's shard, and its bit among the replicas.
    fn place(&self, leaf: u32) -> (u32, u8) {
        (leaf / self.config.replicas, 1 << (leaf % self.config.replicas))
    }

    /// The best hits of the shards that are asked for.
    fn best(&self, query: u64, of: impl Fn(u32) -> bool) -> Vec<Hit> {
        let (wanted, top) = (corpus::query_words(query), self.config.top);
        let shards = (0..).zip(&self.shards).filter(|(shard, _)| of(*shard));
        index::best(shards.flat_map(|(_, shard)| shard.search(&wanted, top)).collect(), top)
    }
}

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// It is time for second copies of this search's questions.
    Again(u64),
    /// The answer to this search has to do with what is there.
    Enough(u64),
    /// A leaf has searched its shard.
    Done(u64),
}

roles! {
    /// A server.
    pub enum Member(message: Envelope<Scatter>, timer: Timer, disk: (), watch: Watch) {
        /// Asks all shards.
        root: Root(Root) boxed,
        /// Has one.
        leaf: Leaf(Leaf),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let whole = Config::of(settings).enough == 100;
    let row =
        |id, promised| Promise { id, aspect: Aspect::Consistency, promised, assuming: &[], sentence: "" };
    vec![
        row("exact", true),
        Promise { sentence: if whole { "" } else { "complete-unless" }, ..row("complete", whole) },
        Promise {
            aspect: Aspect::Liveness,
            assuming: &[Condition::LoadCarried, Condition::AllReachable],
            ..row("live", true)
        },
    ]
}

/// The cluster itself, for tests that look into nodes.
#[must_use]
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let config = Config::of(&setup.settings);
    let trip = setup.network.profile(0, 1, 0, 0).latency.sample(1 << 63);
    let shards = index::index(config.documents, setup.nodes.div_ceil(config.replicas));
    let plan = Arc::new(Plan { leaves: setup.nodes, shards, tied: 2 * trip, config });
    let root = Member::Root(Box::new(Root::new(Arc::clone(&plan))));
    let mut servers = vec![(setup.meta("root1".to_owned(), 0), root)];
    servers.extend((0..setup.nodes).map(|leaf| {
        let (shard, _) = plan.place(leaf);
        (setup.meta(format!("n{}", leaf + 1), 1), Member::Leaf(Leaf::new(Arc::clone(&plan), shard)))
    }));
    let clients = ClientConfig::new(setup.workload.clone(), vec![Plan::ROOT], Route::Session);
    let mut clients = clients.with_objects(SEARCH.operations);
    clients.cancels = true;
    hosted_cluster(setup, servers, clients, 2)
}

#[cfg(test)]
mod tests;
