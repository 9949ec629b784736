//! Random faults for programs that use the simulator without a scenario document.
//!
//! [`netsplit_chaos`] generates the schedule, as it does for a document's `chaos` entry. This module converts
//! its incidents to [`Fault`]s and draws their parameters.

use netsplit_chaos::{Incident, Kind, Plan, TargetKind, Victim};

use crate::draw::{self, Purpose};
use crate::fault::{Fault, FaultKind, FaultType, Selector};
use crate::node::NodeId;
use crate::time::{MILLISECOND, Nanos, SECOND};

const CHAOS: Purpose = Purpose::named("sim.chaos");

/// The configuration of a random fault schedule.
#[derive(Clone, Debug, PartialEq)]
pub struct Chaos {
    /// The kinds of fault to inject. Ids that are not in [`KINDS`] are ignored.
    pub kinds: Vec<String>,
    /// The mean number of faults per second.
    pub rate: f64,
    /// The maximum number of simultaneously active faults.
    pub max_at_once: u32,
    /// The time after which faults start.
    pub from: Nanos,
    /// The time by which all faults have ended.
    pub until: Nanos,
    /// An index that distinguishes several schedules in one run, so that their draws are independent.
    pub schedule_index: u64,
}

/// The ids of the faults that [`expand`] can generate.
pub const KINDS: &[&str] = &[
    "crash",
    "pause",
    "slow",
    "disk_stalled",
    "unsynced_lost",
    "clock_offset",
    "clock_drift",
    "partition",
    "one_way",
    "cut",
    "loss",
    "duplicate",
    "reorder",
    "latency",
];

/// The maximum number of faults that [`expand`] returns.
const MAX_FAULTS: usize = 10_000;

/// How long a fault lasts on average.
const MEAN_DURATION: Nanos = 1500 * MILLISECOND;

/// Generates random faults on `nodes`, in order of their start times.
pub fn expand(seed: u64, chaos: &Chaos, nodes: &[NodeId]) -> Vec<Fault> {
    let describe = |id: &'static str| {
        let aim = match id {
            "partition" => TargetKind::Groups,
            "one_way" | "cut" => TargetKind::Link,
            _ => TargetKind::Node,
        };
        Kind { id, aim, lasts: FaultType::from_id(id).is_some_and(FaultType::has_duration) }
    };
    let enabled = KINDS.iter().copied().filter(|id| chaos.kinds.iter().any(|kind| kind == id));
    let plan = Plan {
        kinds: enabled.map(describe).collect(),
        rate: chaos.rate,
        max_at_once: chaos.max_at_once,
        mean_duration: MEAN_DURATION,
        from: chaos.from,
        until: chaos.until,
        max_incidents: MAX_FAULTS,
    };
    let key = draw::join(draw::mix(seed ^ CHAOS.0), chaos.schedule_index);
    let incidents = netsplit_chaos::incidents(&plan, nodes, &|occasion| draw::keyed(key, occasion));
    incidents.iter().map(|incident| to_fault(incident, draw::keyed(draw::mix(key), incident.at))).collect()
}

/// Converts an incident to a fault, deriving its parameters from the draw `bits`.
fn to_fault(incident: &Incident<'_, NodeId>, bits: u64) -> Fault {
    let select = |nodes: &[NodeId]| nodes.iter().copied().map(Selector::Node).collect::<Vec<_>>();
    let (mut from, to) = match &incident.victim {
        Victim::Node(node) => (select(&[*node]), Vec::new()),
        Victim::Link(from, to) => (select(&[*from]), select(&[*to])),
        Victim::Side(side) => (select(side), Vec::new()),
        Victim::Nobody => (Vec::new(), Vec::new()),
    };
    // From 5% to 50%.
    let probability = 0.05 + 0.45 * draw::unit(bits);
    let kind = match incident.kind.id {
        // Half of the crashes cut the machine's power, and the others kill only the process.
        "crash" => FaultKind::Crash { host: bits & 1 == 1 },
        "pause" => FaultKind::Pause,
        // 2 to 32 times slower.
        "slow" => FaultKind::Slow(2.0 + 30.0 * draw::unit(bits)),
        "disk_stalled" => FaultKind::StallDisk,
        "unsynced_lost" => FaultKind::LoseUnsynced,
        // Up to 1 s in either direction.
        "clock_offset" => FaultKind::ClockOffset((bits % (2 * SECOND)) as i64 - SECOND as i64),
        // Up to 200 ppm in either direction.
        "clock_drift" => FaultKind::ClockDrift(draw::unit(bits) * 400.0 - 200.0),
        "partition" => FaultKind::Partition(vec![std::mem::take(&mut from)]),
        "one_way" => FaultKind::OneWay,
        "cut" => FaultKind::Cut,
        "loss" => FaultKind::Loss(probability),
        "duplicate" => FaultKind::Duplicate(probability),
        "reorder" => FaultKind::Reorder { probability, delay: 10 * MILLISECOND + bits % (200 * MILLISECOND) },
        // The only remaining kind is "latency".
        _ => FaultKind::Latency(bits % (300 * MILLISECOND)),
    };
    Fault { at: incident.at, duration: incident.duration, kind, from, to, message: None, directed: false }
}
