//! Group membership: each member keeps its own view of which others are up, and detects failures in one of
//! three ways.
//!
//! - SWIM: in each period a member pings one other member. If no ack arrives, it asks `helpers` others to
//!   ping the target too. Membership updates are piggybacked on pings and acks. With suspicion (section 4.2),
//!   a suspected member has time to refute with a higher incarnation number, which only it can raise. With
//!   round robin (4.3), every member is pinged within twice as many periods as there are members.
//! - SWIM with Lifeguard: a member that notices it is slow extends its timeouts, a suspicion lasts longer
//!   until others confirm it, and a suspected member is told first.
//! - Heartbeats to all members, with a fixed timeout or with the phi accrual detector. That detector learns
//!   the distribution of heartbeat intervals, and phi is -log10 of the probability of the current silence.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod accrual;
mod aliases;
mod capabilities;
mod health;
mod member;
mod message;
mod narration;
mod news;
mod scene;
mod view;
mod watch;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{Aspect, Condition, NodeRole, Promise, Settings, Value};
use netsplit_sim::network::Transport;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use capabilities::{CAPABILITIES, VOCABULARY};
pub use member::Member;
pub use message::{Gossip, State, Update};

use netsplit_parts::common_params::SERVICE_TIME;
use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::fault_model::FaultModel;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{
    Algorithm, EVENTUAL_CONSISTENCY, Invariant, LEADER_ELECTION, Preset, PresetValue, ProductName,
    ServerCount, Setup, Start, System, Uses,
};
use netsplit_parts::{build_on_demand, choices, parameters};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&MEMBERSHIP],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Every promise depends on every member.
static FAULT_MODEL: FaultModel = FaultModel { reply_timeout: Some("timeout"), ..FaultModel::DEFAULT };

/// Group membership with a choice of failure detectors.
pub static MEMBERSHIP: Algorithm = Algorithm {
    id: "membership",
    pattern: EVENTUAL_CONSISTENCY,
    other_patterns: &[LEADER_ELECTION],
    nodes: ServerCount { min: 2, max: 500, default: 8 },
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    products: &[
        ProductName { name: "memberlist", preset: Some("memberlist") },
        ProductName { name: "akka", preset: Some("akka") },
    ],
    presets: PRESETS,
    roles: &[NodeRole { id: "member", prefix: "n", tier: 1, client: false }],
    operations: &[Object::WORK],
    messages: Gossip::KINDS,
    series: view::Measured::SERIES,
    lanes: &["opinions"],
    transport: Transport::Datagram,
    uses: |_| Uses { clients: false, keys: false, work: true, disk: false, clock: false },
    start: Start {
        rate: 0.0,
        params: &[
            ("period", Value::Duration(100 * MILLISECOND)),
            ("timeout", Value::Duration(40 * MILLISECOND)),
            ("figure/system/nodes", Value::Int(5)),
        ],
    },
    promises,
    invariants: &[
        Invariant::equivalent_to("complete", "dead_are_known"),
        Invariant::equivalent_to("accurate", "living_are_known"),
    ],
    node_params: &[NodeParams::all("member")],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

parameters! {
    pub(crate) struct Config {
        detector: Detector = Detector::OPTION,
        period: Nanos = duration(SECOND, MILLISECOND, 3600 * SECOND),
        timeout: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND).in_group("swim"),
        helpers: u32 = count(3, 0, 100).in_group("swim"),
        order: Order = Order::OPTION.in_group("swim"),
        suspicion: bool = switch(true).in_group("swim"),
        suspicion_mult: u32 = count(5, 1, 100).in_group("swim"),
        retransmit_mult: u32 = count(4, 1, 100).in_group("swim"),
        lifeguard: bool = switch(false).in_group("swim"),
        suspicion_max: u32 = count(6, 1, 100).in_group("swim"),
        compare_every: Nanos = duration(30 * SECOND, 0, 3600 * SECOND).in_group("swim"),
        patience: Nanos = duration(5 * SECOND, MILLISECOND, 3600 * SECOND).in_group("heartbeats"),
        threshold: f64 = real(8.0, 0.1, 100.0).in_group("heartbeats"),
        deviation: Nanos = duration(100 * MILLISECOND, MILLISECOND, 60 * SECOND).in_group("heartbeats"),
        pause: Nanos = duration(3 * SECOND, 0, 600 * SECOND).in_group("heartbeats"),
        together: bool = switch(false).in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How failures are detected.
    pub(crate) enum Detector {
        /// SWIM: one probe per period, with indirect probes as a fallback.
        Swim = "swim",
        /// All-to-all heartbeats with a fixed timeout.
        Heartbeats = "heartbeats",
        /// All-to-all heartbeats with the phi accrual detector.
        PhiAccrual = "phi",
    }
}

choices! {
    /// How a member picks its next probe target.
    pub(crate) enum Order {
        /// Each member once per round, reshuffled after every round.
        RoundRobin = "round_robin",
        /// A random member each time.
        Random = "random",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// The correct algorithm.
        Nothing = "none",
        /// The last update to arrive wins, regardless of its incarnation number.
        IgnoresIncarnation = "any_incarnation",
    }
}

static PRESETS: &[Preset] = &[
    Preset {
        id: "memberlist",
        values: &[
            PresetValue {
                param: "lifeguard",
                value: Value::Bool(true),
                source: "AwarenessMaxMultiplier 8; config.go, DefaultLANConfig (hashicorp/memberlist f236267)",
            },
            PresetValue {
                param: "suspicion_mult",
                value: Value::Int(4),
                source: "SuspicionMult 4; config.go, DefaultLANConfig (hashicorp/memberlist f236267)",
            },
        ],
    },
    Preset {
        id: "akka",
        values: &[
            PresetValue {
                param: "detector",
                value: Value::Choice("phi"),
                source: "PhiAccrualFailureDetector.scala (akka 016c6ce)",
            },
            PresetValue {
                param: "threshold",
                value: Value::Real(8.0),
                source: "failure-detector.threshold 8.0; akka-cluster, reference.conf (akka 00873ce)",
            },
        ],
    },
];

fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    // Random target selection can skip a member indefinitely, so detection time is unbounded.
    let bounded = config.detector != Detector::Swim || config.order == Order::RoundRobin;
    let promise =
        |id, assuming| Promise { promised: bounded, ..Promise::new(id, Aspect::Consistency, assuming) };
    vec![
        promise("complete", &[Condition::NoMessageLost, Condition::DelaysBounded]),
        promise("accurate", &[Condition::NoMessageLost, Condition::DelaysBounded, Condition::SameRate]),
    ]
}

/// Builds the cluster with its concrete node type, so that tests can inspect the members.
pub fn cluster(setup: &Setup) -> Cluster<Member> {
    let shared_config = Arc::new(Config::of(&setup.settings));
    let member = |index: u32| {
        let name = format!("n{}", index + 1);
        let config = setup.config_of(&name, &shared_config, Config::of);
        let mut meta = setup.meta(name, 0);
        meta.workers = 1;
        (meta, Member::new(config, index, setup.nodes))
    };
    Cluster::new(setup.seed, setup.network.clone(), (0..setup.nodes).map(member).collect())
}
