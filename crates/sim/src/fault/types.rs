//! Declares each type of fault: its name in documents, its target and its parameters.

use super::FaultKind;
use crate::declare::{Kind, Param, Settings};
use crate::time::{MILLISECOND, SECOND};

/// The kind of target that a fault takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TargetKind {
    Node,
    /// The links between two sets of nodes, or all links of one set.
    Link,
    /// The sides of a partition.
    Groups,
    /// One message in flight.
    Message,
    /// The clients' workload as a whole.
    Traffic,
}

/// Whether a fault has a duration.
#[derive(PartialEq, Eq)]
enum Timing {
    Instant,
    Lasting,
}

/// Declares a parameter without texts. Numeric kinds take `(default, min, max)`.
const fn param(id: &'static str, unit: &'static str, kind: Kind) -> Param {
    Param { id, label: "", unit, group: "", kind, help: "" }
}

macro_rules! fault_types {
    ($($(#[$doc:meta])* $name:ident($id:literal, $target:ident, $timing:ident, $params:expr),)*) => {
        /// A type of fault, without its target and the values of its parameters.
        ///
        /// To add one, add a row to the table in this file and a variant to [`FaultKind`], and fill in each `match` that the
        /// compiler reports. `docs/contributing/extending.md` lists the texts that it needs.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum FaultType {
            $($(#[$doc])* $name,)*
        }

        impl FaultType {
            /// Every type, in the order in which frontends list them.
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// Returns the name in documents.
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)* }
            }

            /// Returns the kind of target that it takes.
            pub const fn target(self) -> TargetKind {
                match self { $(Self::$name => TargetKind::$target,)* }
            }

            /// Returns whether it has a duration, after which it heals.
            pub fn has_duration(self) -> bool {
                Timing::Lasting == match self { $(Self::$name => Timing::$timing,)* }
            }

            /// Returns its parameters, such as a probability or a delay.
            pub const fn params(self) -> &'static [Param] {
                match self { $(Self::$name => const { &$params },)* }
            }
        }
    };
}

// Each row is `Variant(id, target, timing, parameters)`.
fault_types! {
    /// A process or its machine stops.
    Crash("crash", Node, Lasting, [param("host", "", Kind::Bool(false))]),
    /// A stopped node starts again.
    Restart("restart", Node, Instant, []),
    /// A process freezes and keeps its memory.
    Pause("pause", Node, Lasting, []),
    /// A node's work takes longer.
    Slow("slow", Node, Lasting, [param("factor", "×", Kind::Real { default: 8.0, min: 0.01, max: 10_000.0 })]),
    /// A disk loses all its data.
    DiskLost("disk_lost", Node, Instant, []),
    /// A disk stops completing syncs.
    DiskStalled("disk_stalled", Node, Lasting, []),
    /// A disk has no space left.
    DiskFull("disk_full", Node, Lasting, []),
    /// A disk loses the writes that were not synced.
    UnsyncedLost("unsynced_lost", Node, Instant, []),
    /// A clock is off by a fixed amount.
    ClockOffset("clock_offset", Node, Lasting, [
        param("offset", "", Kind::Duration { default: SECOND, min: 0, max: 86_400 * SECOND }),
        param("behind", "", Kind::Bool(false)),
    ]),
    /// A clock runs too fast or too slowly.
    ClockDrift("clock_drift", Node, Lasting, [
        param("ppm", "ppm", Kind::Real { default: 200.0, min: -500_000.0, max: 500_000.0 }),
    ]),
    /// A clock jumps forward or backward.
    ClockJump("clock_jump", Node, Instant, [
        param("by", "", Kind::Duration { default: SECOND, min: 0, max: 86_400 * SECOND }),
        param("back", "", Kind::Bool(false)),
    ]),
    /// The network splits into groups that cannot reach each other.
    Partition("partition", Groups, Lasting, []),
    /// A link is cut in one direction.
    OneWay("one_way", Link, Lasting, []),
    /// A link is cut in both directions.
    Cut("cut", Link, Lasting, []),
    /// A link goes down and up periodically.
    Flap("flap", Link, Lasting, [
        param("period", "", Kind::Duration { default: 500 * MILLISECOND, min: MILLISECOND, max: 3600 * SECOND }),
    ]),
    /// A link drops some messages.
    Loss("loss", Link, Lasting, [param("p", "", Kind::Real { default: 0.2, min: 0.0, max: 1.0 })]),
    /// A link delivers some messages twice.
    Duplicate("duplicate", Link, Lasting, [param("p", "", Kind::Real { default: 0.2, min: 0.0, max: 1.0 })]),
    /// A link delivers some messages out of order.
    Reorder("reorder", Link, Lasting, [
        param("p", "", Kind::Real { default: 0.2, min: 0.0, max: 1.0 }),
        param("by", "", Kind::Duration { default: 50 * MILLISECOND, min: 0, max: 60 * SECOND }),
    ]),
    /// A link has additional latency.
    Latency("latency", Link, Lasting, [
        param("add", "", Kind::Duration { default: 100 * MILLISECOND, min: 0, max: 3600 * SECOND }),
    ]),
    /// A link has limited bandwidth.
    Bandwidth("bandwidth", Link, Lasting, [
        param("bytes_per_s", "B/s", Kind::Int { default: 10_000, min: 1, max: 1_000_000_000_000 }),
    ]),
    /// Clients send more requests than usual.
    TrafficSpike("traffic_spike", Traffic, Lasting, [param("factor", "×", Kind::Real { default: 3.0, min: 1.0, max: 1000.0 })]),
    /// One key receives a large share of the requests.
    HotKey("hot_key", Traffic, Lasting, [
        param("key", "", Kind::Int { default: 0, min: 0, max: 1_000_000 }),
        param("share", "", Kind::Real { default: 0.4, min: 0.0, max: 1.0 }),
    ]),
    /// One particular message is dropped.
    DropMessage("drop_message", Message, Instant, []),
    /// One particular message is delayed.
    DelayMessage("delay_message", Message, Instant, [
        param("by", "", Kind::Duration { default: 500 * MILLISECOND, min: 0, max: 3600 * SECOND }),
    ]),
    /// One particular message is delivered twice.
    DuplicateMessage("duplicate_message", Message, Instant, [
        param("after", "", Kind::Duration { default: 100 * MILLISECOND, min: 0, max: 3600 * SECOND }),
    ]),
    /// A server runs as two copies with one identity, for the rest of the run. See [`crate::twins`].
    Byzantine("byzantine", Node, Instant, []),
}

impl FaultType {
    /// Returns the type with this name in documents.
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|fault| fault.id() == id)
    }

    /// Iterates over the types that every system accepts. A system has to opt in to [`Self::Byzantine`].
    pub fn universal() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|fault| *fault != Self::Byzantine)
    }

    /// Returns the engine's fault for these values of the [parameters](Self::params). A partition has no groups yet,
    /// because those come from its target.
    pub fn with_settings(self, settings: &Settings) -> FaultKind {
        let signed_duration = |duration_param: &str, negate_param: &str| {
            let nanos = i64::try_from(settings.duration(duration_param)).unwrap_or(i64::MAX);
            if settings.bool(negate_param) { -nanos } else { nanos }
        };
        match self {
            Self::Crash => FaultKind::Crash { host: settings.bool("host") },
            Self::Restart => FaultKind::Restart,
            Self::Pause => FaultKind::Pause,
            Self::Slow => FaultKind::Slow(settings.real("factor")),
            Self::DiskLost => FaultKind::LoseDisk,
            Self::DiskStalled => FaultKind::StallDisk,
            Self::DiskFull => FaultKind::FillDisk,
            Self::UnsyncedLost => FaultKind::LoseUnsynced,
            Self::ClockOffset => FaultKind::ClockOffset(signed_duration("offset", "behind")),
            Self::ClockDrift => FaultKind::ClockDrift(settings.real("ppm")),
            Self::ClockJump => FaultKind::ClockJump(signed_duration("by", "back")),
            Self::Partition => FaultKind::Partition(Vec::new()),
            Self::OneWay => FaultKind::OneWay,
            Self::Cut => FaultKind::Cut,
            Self::Flap => FaultKind::Flap(settings.duration("period")),
            Self::Loss => FaultKind::Loss(settings.real("p")),
            Self::Duplicate => FaultKind::Duplicate(settings.real("p")),
            Self::Reorder => {
                FaultKind::Reorder { probability: settings.real("p"), delay: settings.duration("by") }
            }
            Self::Latency => FaultKind::Latency(settings.duration("add")),
            Self::Bandwidth => FaultKind::Bandwidth(settings.int("bytes_per_s").max(1) as u64),
            Self::TrafficSpike => FaultKind::TrafficSpike(settings.real("factor")),
            Self::HotKey => {
                FaultKind::HotKey { key: settings.int("key").max(0) as u64, fraction: settings.real("share") }
            }
            Self::DropMessage => FaultKind::DropMessage,
            Self::DelayMessage => FaultKind::DelayMessage(settings.duration("by")),
            Self::DuplicateMessage => FaultKind::DuplicateMessage(settings.duration("after")),
            Self::Byzantine => FaultKind::Byzantine,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_type_survives_conversion_to_its_id_and_to_the_engines_fault() {
        for &fault in FaultType::ALL {
            assert_eq!(FaultType::from_id(fault.id()), Some(fault));
            assert_eq!(fault.with_settings(&Settings::defaults(fault.params())).fault_type(), fault);
        }
    }
}
