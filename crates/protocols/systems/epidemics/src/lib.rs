//! Epidemic (gossip) algorithms spread an update to every site without a coordinator. They run in cycles, in
//! each of which a site contacts one peer.
//!
//! The model covers these sections of Demers et al.:
//!
//! - Direct mail (1.2) sends each update once to every site.
//! - Anti-entropy (1.3) compares two sites' data, by push, pull or both.
//! - Rumor mongering (1.4) spreads a new update until contacts become unnecessary. Its variants are blind or
//!   feedback, counter or coin, push, pull or both, minimization, connection limits and hunting.
//! - Death certificates (2) are tombstones for deleted items, with dormant copies at a few sites.
//! - Spatial distributions (3) pick a peer at distance d with a probability proportional to d^-a.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod items;
mod message;
mod narration;
mod near;
mod rumor;
mod scene;
mod site;
mod view;
mod watch;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use netsplit_sim::declare::{Aspect, Condition, Layout, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, math};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use message::{Epidemic, Version, VersionedValue};
pub use site::Site;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, real, switch};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, Invariant, Needs, Plot, REPLICATION, ServerCount, Setup, Start, System,
    Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&EPIDEMICS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every server.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

/// The epidemic algorithms of Demers et al.
pub static EPIDEMICS: Algorithm = Algorithm {
    id: "epidemics",
    semantics: 3,
    pattern: EVENTUAL_CONSISTENCY,
    other_patterns: &[REPLICATION],
    nodes: ServerCount { min: 2, max: 10_000, default: 40 },
    params: Config::TABLE,
    operations: &[Object::DELETABLE_REGISTERS],
    messages: &concat_kinds::<{ REQUESTS.len() + Epidemic::KINDS.len() }>(&[REQUESTS, Epidemic::KINDS]),
    layout: Layout::Graph,
    series: view::Measured::SERIES,
    timeline_series: &["told", "spreading"],
    plots: &[RESIDUE_PLOT],
    transport: Transport::Datagram,
    uses: |_| Uses { clock: true, ..Uses::DATA },
    // One update spreads at a time.
    start: Start {
        rate: 0.0,
        params: &[
            Start::SLOW_CLIENTS,
            Start::HALF_SPEED,
            ("/system/nodes", Value::Int(10)),
            ("/system/params/cycle", Value::Duration(200 * MILLISECOND)),
            ("/workload/clients", Value::Int(1)),
            ("/workload/keys", Value::Int(1)),
            ("/workload/read_share", Value::Real(0.0)),
        ],
    },
    promises,
    invariants: &[Invariant::equivalent_to("deletes", "deleted_stays").needs(Needs::Delete)],
    node_params: &[NodeParams::all_but("server", "distance")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// Plots the residue against the traffic. If each site pushes m copies to random peers, a fraction e^-m of
/// the sites gets none (section 1.4). Pull does better, and preferring nearby peers does worse.
const RESIDUE_PLOT: Plot = Plot {
    id: "missed",
    x_series: "copies",
    y_series: "told",
    y_fraction: |percent_reached| 1.0 - percent_reached / 100.0,
    theory: |copies| math::exp(-copies),
};

parameters! {
    pub struct Config {
        cycle: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        rumors: RumorMode = RumorMode::OPTION.in_group("rumors"),
        k: u32 = count(3, 1, 1000).in_group("rumors"),
        interest: Interest = Interest::OPTION.in_group("rumors"),
        feedback: bool = switch(true).in_group("rumors"),
        minimize: bool = switch(false).in_group("rumors"),
        connections: u32 = count(0, 0, 1000).in_group("rumors"),
        hunt: u32 = count(0, 0, 1000).in_group("rumors"),
        mail: bool = switch(false).in_group("others"),
        anti_entropy: Repair = Repair::OPTION.in_group("others"),
        anti_entropy_every: Nanos = duration(5 * SECOND, MILLISECOND, 24 * 3600 * SECOND).in_group("others"),
        certificates: bool = switch(true).in_group("deletes"),
        certificate_for: Nanos = duration(30 * SECOND, MILLISECOND, 400 * 24 * 3600 * SECOND).in_group("deletes"),
        dormant_for: Nanos = duration(300 * SECOND, 0, 4000 * 24 * 3600 * SECOND).in_group("deletes"),
        keepers: u32 = count(2, 0, 1000).in_group("deletes"),
        distance: f64 = real(0.0, 0.0, 10.0).in_group("machine"),
        together: bool = switch(false).in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The direction in which rumors travel during a contact.
    pub enum RumorMode {
        /// A site sends its hot rumors to a peer.
        Push = "push",
        /// A site asks a peer for its hot rumors.
        Pull = "pull",
        /// The two sites exchange their hot rumors.
        PushPull = "push_pull",
        /// Rumor mongering is disabled.
        Off = "off",
    }
}

choices! {
    /// How a site loses interest in a rumor.
    pub enum Interest {
        /// After `k` consecutive unnecessary contacts.
        Counter = "counter",
        /// With probability 1/`k` after each unnecessary contact.
        Coin = "coin",
    }
}

choices! {
    /// The direction in which anti-entropy repairs differences.
    pub enum Repair {
        /// Anti-entropy is disabled.
        Off = "off",
        /// The contacted site is updated.
        Push = "push",
        /// The initiating site is updated.
        Pull = "pull",
        /// Both sites are updated.
        PushPull = "push_pull",
    }
}

choices! {
    pub enum PlantedBug {
        Nothing = "none",
        /// A dormant death certificate is not reactivated when the deleted item reappears.
        CertificateStaysDormant = "sleeps_on",
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let repairs = config.anti_entropy != Repair::Off;
    vec![
        Promise {
            id: "eventual",
            aspect: Aspect::Consistency,
            promised: repairs,
            assuming: &[Condition::WritesStop, Condition::AllReachable],
            sentence: if repairs { "" } else { "eventual-never" },
        },
        Promise {
            id: "deletes",
            aspect: Aspect::Consistency,
            promised: config.certificates,
            assuming: match config.certificates {
                true => &[Condition::AllReachable, Condition::NoDiskLost, Condition::ClocksNotSet],
                false => &[],
            },
            sentence: if config.certificates { "" } else { "deletes-never" },
        },
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise::new("available", Aspect::Liveness, &[Condition::OneReachable]),
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect sites.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Site>> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let shared_config = Arc::new(Config::of(&setup.settings));
    let peer_selector = near::PeerSelector::of(shared_config.distance, setup.nodes);
    let has_limits = shared_config.connections > 0
        || setup.overrides.iter().any(|(node, _)| Config::of(setup.settings_of(node)).connections > 0);
    let servers = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let config = setup.config_of(&name, &shared_config, Config::of);
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync_time = config.sync.clone();
        (meta, Site::new(config, peer_selector.clone(), setup.nodes, has_limits))
    });
    let config = ClientConfig::new(setup.workload.clone(), nodes.clone(), Route::Session);
    hosted_cluster(setup, servers.collect(), config.with_objects(EPIDEMICS.operations), 1)
}
