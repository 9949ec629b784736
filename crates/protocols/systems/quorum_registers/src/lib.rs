//! Quorum registers: each key has N copies; a write is done once W of them have it, a read takes the newest of R answers.
//!
//! By default this is multi-writer ABD. A writer asks R servers for the highest tag, and sends its value to all servers with the
//! next tag. A reader asks R servers, writes the newest version back to all of them, and answers once W have it. If no server has
//! a version, there is nothing to write back.
//!
//! Without the tag query and the write-back, it is the model of probabilistically bounded staleness (PBS): all copies are asked,
//! and the first answers count. The four delays of that model are the four kinds of message here: W is `Write`, A is `Ack`, R is
//! `Read` and S is `Response`.
//!
//! With a sloppy quorum, a server that holds no copy stands in for a silent one, and hands the data over when that one is back.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod coordinator;
mod copies;
mod message;
mod narration;
mod scene;
mod server;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, DefaultDistribution, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use copies::Copies;
pub use message::{Quorum, Tag, TaggedValue, Update};
pub use server::Server;
pub use watch::Watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::{concat_kinds, count, distribution, duration, switch};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::{Hosted, hosted_cluster, library_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::record::{Algorithm, Cap, Invariant, ServerCount, Setup, System, Uses};
use netsplit_parts::workload::Arrivals;
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&QUORUM_REGISTERS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A client that coordinates its own requests takes their tags from its own clock.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["server"])
            .tolerating(|settings, nodes| Config::of(settings).quorums(nodes).1 - 1),
        Dependency::of(&[Condition::ClocksNotSet, Condition::SameRate], &["server", "client"]),
        Dependency::liveness(&["server"]).tolerating(spare_replicas),
    ],
    timers: &["patience"],
    ..FaultModel::DEFAULT
};

pub static QUORUM_REGISTERS: Algorithm = Algorithm {
    id: "quorum_registers",
    nodes: ServerCount { min: 1, max: 15, default: 3 },
    params: Config::TABLE,
    messages: &concat_kinds::<{ REQUESTS.len() + Quorum::KINDS.len() }>(&[REQUESTS, Quorum::KINDS]),
    series: view::Measured::SERIES,
    transport: Transport::Datagram,
    uses: |settings| {
        let config = Config::of(settings);
        Uses { work: config.service > 0, clock: config.tags == Tags::Clock, ..Uses::DATA }
    },
    promises,
    warnings,
    invariants: &[Invariant::implied_by("linearizable", "tags_rise")],
    caps: |setup| {
        let copies = Config::of(&setup.settings).copies.min(setup.nodes);
        vec![Cap::new("copies", setup.nodes), Cap::new("r", copies), Cap::new("w", copies)]
    },
    node_params: &[NodeParams::all_but("server", "coordinator")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        copies: u32 = count(3, 1, 15),
        r: u32 = count(0, 0, 15),
        w: u32 = count(0, 0, 15),
        write_back: bool = switch(true),
        tags: Tags = Tags::OPTION,
        coordinator: CoordinatorPlacement = CoordinatorPlacement::OPTION,
        ask: ContactPolicy = ContactPolicy::OPTION,
        sloppy: bool = switch(false),
        patience: Nanos = duration(100 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        service: Nanos = duration(0, 0, SECOND).in_group("machine"),
        sync: Distribution = distribution(DefaultDistribution::Constant(0), 10 * SECOND).in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How a writer chooses its tag.
    pub(crate) enum Tags {
        /// Queries R servers, and increments the highest tag.
        Query = "query",
        /// Uses the coordinator's clock.
        Clock = "clock",
    }
}

choices! {
    /// Which node coordinates a client's operations.
    pub(crate) enum CoordinatorPlacement {
        /// The client itself.
        Client = "client",
        /// Whichever server the client contacts, which varies by request.
        ContactedServer = "asked",
        /// Always the first server.
        FirstServer = "first",
    }
}

choices! {
    /// Which servers the coordinator contacts.
    pub(crate) enum ContactPolicy {
        /// All replicas.
        All = "all",
        /// A random quorum, drawn again for each step.
        Quorum = "quorum",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// A writer skips the query, and increments the highest tag that it has seen itself.
        NoQuery = "no_query",
    }
}

impl Config {
    /// The effective R and W in a cluster of this size.
    fn quorums(&self, servers: u32) -> (u32, u32) {
        let copies = self.copies.min(servers);
        let size = |configured: u32| if configured == 0 { copies / 2 + 1 } else { configured.min(copies) };
        (size(self.r), size(self.w))
    }
}

/// How many of a key's replicas can be down while its reads and writes still succeed.
fn spare_replicas(settings: &Settings, servers: u32) -> u32 {
    let config = Config::of(settings);
    let (r, w) = config.quorums(servers);
    let can_avoid_any =
        config.ask == ContactPolicy::All && config.coordinator != CoordinatorPlacement::FirstServer;
    if can_avoid_any { config.copies.min(servers) - r.max(w) } else { 0 }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let (r, w) = config.quorums(config.copies);
    let quorums_overlap = r + w > config.copies && !config.sloppy;
    let majority = config.copies / 2 + 1;
    let clocks = &[Condition::NoDiskLost, Condition::ClocksNotSet, Condition::SameRate];
    let (fresh, queries_tags) = match config.tags {
        Tags::Query => (&[Condition::NoDiskLost][..], true),
        Tags::Clock => (&clocks[..], false),
    };
    let live: &[Condition] = if r.max(w) <= majority && config.ask == ContactPolicy::All {
        &[Condition::MajorityConnected]
    } else {
        &[Condition::AllReachable]
    };
    vec![
        Promise {
            promised: quorums_overlap && config.write_back && queries_tags,
            ..Promise::new("linearizable", Aspect::Consistency, &[Condition::NoDiskLost])
        },
        Promise { promised: quorums_overlap, ..Promise::new("fresh_reads", Aspect::Consistency, fresh) },
        Promise {
            promised: w >= majority && !config.sloppy,
            ..Promise::new("durable", Aspect::Durability, &[Condition::FewDisksLost])
        },
        Promise::new("live", Aspect::Liveness, live),
    ]
}

/// Warns if the busiest server cannot handle the workload's messages even without faults.
fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let workload = &setup.workload;
    let copies = f64::from(config.copies.min(setup.nodes));
    let (r, w) = config.quorums(setup.nodes);
    let contacted = if config.ask == ContactPolicy::All { copies } else { f64::from(r.max(w)) };
    let rounds = if config.write_back || config.tags == Tags::Query { 2.0 } else { 1.0 };
    let coordinated_share = match config.coordinator {
        CoordinatorPlacement::Client => 0.0,
        CoordinatorPlacement::ContactedServer => 1.0 / f64::from(setup.nodes),
        CoordinatorPlacement::FirstServer => 1.0,
    };
    let messages = rounds * contacted / copies + coordinated_share * (1.0 + rounds * contacted);
    let work = messages * config.service as f64;
    let overloaded = match workload.arrivals {
        Arrivals::Open => work * workload.rate >= SECOND as f64,
        _ => workload.timeout > 0 && work * f64::from(workload.clients) >= workload.timeout as f64,
    };
    let warning = || Text::new("quorum-overloaded").with("time", Arg::Time(config.service));
    if overloaded { vec![warning()] } else { Vec::new() }
}

/// Builds the cluster with its concrete type, so that tests can inspect servers.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Server>> {
    let servers: Arc<[NodeId]> = (0..setup.nodes).map(NodeId).collect();
    let config = Arc::new(Config::of(&setup.settings));
    let nodes = servers.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let node_config = Arc::new(Config::of(setup.settings_of(&name)));
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = node_config.sync.clone();
        let is_replica = me.0 < node_config.copies;
        (meta, Server::new(node_config, Arc::clone(&servers), is_replica))
    });
    let nodes = nodes.collect();
    let (targets, route) = match config.coordinator {
        CoordinatorPlacement::Client => (servers.to_vec(), Route::Library),
        CoordinatorPlacement::ContactedServer => (servers.to_vec(), Route::Any),
        CoordinatorPlacement::FirstServer => (vec![NodeId(0)], Route::Sticky),
    };
    let mut clients =
        ClientConfig::new(setup.workload.clone(), targets, route).with_objects(QUORUM_REGISTERS.operations);
    // A retried write would get a second tag, and could overwrite writes made in between.
    clients.gives_up_on_unknown_write = true;
    clients.sends_timeout = true;
    clients.has_opaque_session = true;
    if config.coordinator == CoordinatorPlacement::Client {
        return library_cluster(setup, nodes, clients, 1, || {
            Server::new(Arc::clone(&config), Arc::clone(&servers), false)
        });
    }
    hosted_cluster(setup, nodes, clients, 1)
}

#[cfg(test)]
mod tests;
