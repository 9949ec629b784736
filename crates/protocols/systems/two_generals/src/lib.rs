//! The two generals problem: two nodes must act together or not at all, over a link that loses messages.
//!
//! In each round, n1 sends a plan, and the generals then take turns to acknowledge the latest message. A general attacks
//! if he has received every message that the chain has for him. Without acknowledgments, n1 therefore always attacks.
//! These are the two strategies in Kleppmann's Cambridge lecture notes, "Distributed Systems", section 2.1.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod general;
mod journal;
mod narration;
mod scene;
mod watch;

use netsplit_parts::declare::{count, duration, real};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::process::{self, invariant, promise};
use netsplit_parts::record::{Algorithm, Hues, ServerCount, Setup, Start, System, Uses};
use netsplit_parts::{build_on_demand, choices, parameters};
use netsplit_sim::declare::{Promise, Value};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};

use capabilities::{CAPABILITIES, VOCABULARY};
use general::{General, Message};

// Each property is both a promise and the invariant that decides it.
const COORDINATED_ATTACK: &str = "coordinated_attack";
const SOUND_KNOWLEDGE: &str = "sound_knowledge";

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&TWO_GENERALS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Both generals take part in every round.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

pub static TWO_GENERALS: Algorithm = Algorithm {
    id: "two_generals",
    semantics: 2,
    nodes: ServerCount { min: 2, max: 2, default: 2 },
    params: Config::TABLE,
    messages: Message::KINDS,
    hues: Hues::Shards,
    uses: |_| Uses { clients: false, keys: false, work: false, disk: false, clock: true },
    // The automatic speed skips quiet times, and with them the outcome of each round.
    start: Start {
        rate: 0.0,
        params: &[("view.speed", Value::Real(0.25)), ("/system/params/capture", Value::Real(0.0))],
    },
    series: journal::Metrics::SERIES,
    promises: |_| vec![Promise { promised: false, ..promise(COORDINATED_ATTACK) }, promise(SOUND_KNOWLEDGE)],
    invariants: &[invariant(COORDINATED_ATTACK), invariant(SOUND_KNOWLEDGE)],
    build: build_on_demand!(build),
    ..process::DEFAULTS
};

parameters! {
    /// The protocol that the generals have agreed on, and the danger on the way between them.
    struct Config {
        acknowledgments: u32 = count(2, 0, 6),
        messengers: u32 = count(1, 1, 8),
        capture: f64 = real(0.3, 0.0, 1.0),
        round: Nanos = duration(1_200 * MILLISECOND, 500 * MILLISECOND, 60 * SECOND),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    enum PlantedBug {
        /// The correct protocol.
        Nothing = "none",
        /// A general takes a late message from an earlier round for a current one.
        StaleMessenger = "stale_messenger",
    }
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let config = Config::of(&setup.settings);
    let mut network = setup.network.clone();
    for profile in &mut network.profiles {
        profile.loss += (1.0 - profile.loss) * config.capture;
    }
    let nodes =
        [0, 1].map(|me| (setup.meta(format!("n{}", me + 1), 0), General::new(config.clone(), NodeId(me))));
    Box::new(Cluster::new(setup.seed, network, nodes.into()))
}
