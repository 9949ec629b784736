//! Chord: a ring of peers that finds the owner of a key in a logarithmic number of hops.
//!
//! Lookups and fingers follow Stoica et al. (2003). Joins and stabilization follow Zave's corrected protocol (2017), and
//! the planted bugs are flaws that she found in the original. The default ring is that of Figure 4 in the Chord paper.
//!
//! `routing` has the lookup algorithm, without any I/O. `peer` runs it over the network and maintains the ring. `survey`
//! looks at all nodes at once, for the invariants and the picture. Sources, assumptions and omissions are in
//! `fidelity.json`.

mod capabilities;
mod identifiers;
mod message;
mod narration;
mod peer;
mod routing;
mod scene;
mod survey;
#[cfg(test)]
mod tests;
mod view;
mod watch;

use std::rc::Rc;

use netsplit_parts::declare::{count, duration};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::node_roles::SERVER;
use netsplit_parts::record::{Algorithm, Hues, SHARDING, ServerCount, Setup, System, Uses};
use netsplit_parts::{build_on_demand, choices, parameters};
use netsplit_sim::Cluster;
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use capabilities::{CAPABILITIES, VOCABULARY};
use identifiers::{Directory, MAX_BITS, MIN_BITS, SPARES};
use peer::Peer;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CHORD],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Which crashes the ring survives depends on the successor lists at that moment, so the watch decides.
static FAULT_MODEL: FaultModel =
    FaultModel { timers: &["stabilize", "timeout"], reply_timeout: Some("timeout"), ..FaultModel::DEFAULT };

static CHORD: Algorithm = Algorithm {
    id: "chord",
    semantics: 2,
    pattern: SHARDING,
    nodes: ServerCount { min: 2, max: 1000, default: 10 },
    spares: SPARES,
    params: Config::TABLE,
    roles: &[SERVER],
    operations: &[],
    messages: message::Message::KINDS,
    hues: Hues::Shards,
    transport: Transport::Datagram,
    uses: |_| Uses { clients: false, work: false, ..Uses::WORK },
    series: view::Metrics::SERIES,
    actions: capabilities::ACTIONS,
    promises: watch::promises,
    invariants: watch::INVARIANTS,
    warnings,
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    /// The settings, which all nodes share.
    pub(crate) struct Config {
        /// The length of a successor list, which the papers call r.
        successors: u32 = count(2, 1, 32),
        /// The mean time between two rounds of stabilization.
        stabilize: Nanos = duration(2 * SECOND, 10 * MILLISECOND, 3600 * SECOND),
        timeout: Nanos = duration(500 * MILLISECOND, MILLISECOND, 60 * SECOND),
        /// The time between two random lookups in the initial ring, or 0 for none.
        lookup_interval: Nanos = duration(3 * SECOND, 0, 3600 * SECOND),
        /// The smallest length of an identifier, which the papers call m.
        bits: u32 = count(MIN_BITS as u64, MIN_BITS as u64, MAX_BITS as u64),
        identifiers: Example = Example::OPTION,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The source of the first nodes' identifiers.
    pub(crate) enum Example {
        /// Figure 4 of the Chord paper.
        Stoica = "stoica",
        /// Zave's counterexamples.
        Zave = "zave",
    }
}

choices! {
    /// A flaw of the original protocol.
    pub(crate) enum PlantedBug {
        /// The corrected protocol.
        None = "none",
        /// A joining node learns only its first successor.
        SingleSuccessor = "single_successor",
        /// A node replaces its successor with a closer one that it has not heard from.
        UncheckedSuccessor = "unchecked_successor",
        /// A node keeps the rest of its list when it adopts a successor, and the ring has no minimum size.
        StaleList = "stale_list",
    }
}

impl Config {
    /// The number of principal nodes that the protocol needs.
    fn min_principals(&self) -> u32 {
        if self.broken == PlantedBug::StaleList { 0 } else { self.successors + 1 }
    }
}

fn warnings(setup: &Setup) -> Vec<Text> {
    let needed = Config::of(&setup.settings).min_principals();
    let too_small = (setup.nodes < needed).then(|| Text::new("chord-warning-small").with("needed", needed));
    Vec::from_iter(too_small)
}

fn cluster(setup: &Setup) -> Cluster<Peer> {
    let config = Rc::new(Config::of(&setup.settings));
    let directory = Rc::new(Directory::new(&config, setup.nodes));
    let nodes = directory.ids.iter().map(|id| {
        let peer = Peer::new(*id, Rc::clone(&config), Rc::clone(&directory));
        let mut meta = setup.meta(identifiers::name(*id), 0);
        meta.absent = !peer.is_member();
        (meta, peer)
    });
    Cluster::new(setup.seed, setup.network.clone(), nodes.collect())
}
