//! Epidemic algorithms: how an update reaches every site without a coordinator.
//!
//! The model has the methods of Demers and others, by section: direct mail (1.2), anti-entropy by push, pull or both (1.3), rumor
//! mongering (1.4: blind or with feedback, counter or coin, push, pull or both, minimization, connection limit, hunting), death
//! certificates with dormant copies (2), and partners chosen by distance, with probability d^-a (3). A cycle is the time in which each
//! site contacts one other site.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod items;
mod message;
mod near;
mod rumor;
mod site;
mod view;
mod watch;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use netsplit_sim::declare::{Aspect, Condition, Layout, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::Transport;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation, math};

pub use message::{Epidemic, Held, Version};
pub use site::Site;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{concat_kinds, count, duration, real, switch};
use netsplit_parts::host::{Hosted, hosted_cluster};
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, EVENTUAL_CONSISTENCY, Invariant, Plot, REPLICATION, Setup, Uses};
use netsplit_parts::{choices, parameters};

/// What the registry has of this folder.
pub static RECORDS: &[&Algorithm] = &[&EPIDEMICS];

/// Epidemics.
pub static EPIDEMICS: Algorithm = Algorithm {
    id: "epidemics",
    semantics: 2,
    pattern: EVENTUAL_CONSISTENCY,
    also: &[REPLICATION],
    nodes: (2, 10_000, 40),
    params: Config::TABLE,
    operations: &[Object::DELETABLE_REGISTERS],
    messages: &concat_kinds::<{ REQUESTS.len() + Epidemic::KINDS.len() }>(&[REQUESTS, Epidemic::KINDS]),
    layout: Layout::Graph,
    series: view::Measured::SERIES,
    amounts: &["told", "spreading"],
    plots: &[MISSED],
    transport: Transport::Datagram,
    uses: |_| Uses { clock: true, ..Uses::DATA },
    promises,
    invariants: &[Invariant::equivalent_to("deletes", "deleted_stays")],
    build: |setup| Box::new(cluster(setup)) as Box<dyn Simulation>,
    ..Algorithm::DEFAULTS
};

/// Of copies that go to random sites, m for each, none comes to a share of e^-m (1.4 of the paper). Whoever asks does better,
/// and whoever prefers neighbours worse.
const MISSED: Plot = Plot {
    id: "missed",
    along: "copies",
    up: ("told", |told| 1.0 - told / 100.0),
    theory: |copies| math::exp(-copies),
};

parameters! {
    /// Settings of a site.
    pub struct Config {
        cycle: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        rumors: Way = Way::OPTION.in_group("rumors"),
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
        broken: Mistake = Mistake::OPTION.in_group("broken"),
    }
}

choices! {
    /// In which direction a rumor goes when one site turns to another.
    pub enum Way {
        /// Whoever knows one tells it.
        Push = "push",
        /// Everybody asks for those that the other one spreads.
        Pull = "pull",
        /// Both.
        PushPull = "push_pull",
        /// There are no rumors.
        Off = "off",
    }
}

choices! {
    /// How a site loses interest in a rumor.
    pub enum Interest {
        /// After `k` contacts that were unnecessary, one after the other.
        Counter = "counter",
        /// With the probability 1/`k` after each.
        Coin = "coin",
    }
}

choices! {
    /// Who gets what the other one lacks when two sites compare all that they have.
    pub enum Repair {
        /// Nobody compares.
        Off = "off",
        /// The site that was asked.
        Push = "push",
        /// The site that asks.
        Pull = "pull",
        /// Both.
        PushPull = "push_pull",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A dormant death certificate sleeps on when it meets what it had deleted.
        SleepsOn = "sleeps_on",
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
                true => &[Condition::AllReachable, Condition::NoDiskLost, Condition::ClocksLeftAlone],
                false => &[],
            },
            sentence: if config.certificates { "" } else { "deletes-never" },
        },
        Promise {
            id: "linearizable",
            aspect: Aspect::Consistency,
            promised: false,
            assuming: &[],
            sentence: "",
        },
        Promise {
            id: "available",
            aspect: Aspect::Liveness,
            promised: true,
            assuming: &[Condition::OneReachable],
            sentence: "",
        },
    ]
}

/// A run with its own type, for those who want to look inside.
#[must_use]
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Site>> {
    let nodes: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    let plain = Arc::new(Config::of(&setup.settings));
    let near = near::Near::of(plain.distance, setup.nodes);
    let servers = nodes.iter().map(|me| {
        let name = format!("n{}", me.0 + 1);
        let own = setup.overrides.iter().any(|(node, _)| *node == name);
        let config = if own { Arc::new(Config::of(setup.settings_of(&name))) } else { Arc::clone(&plain) };
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        meta.sync = config.sync.clone();
        (meta, Site::new(config, near.clone(), setup.nodes))
    });
    let config = ClientConfig::new(setup.workload.clone(), nodes.clone(), Route::Session);
    hosted_cluster(setup, servers.collect(), config.with_objects(EPIDEMICS.operations), 1)
}
