//! Promises and warnings shared by systems that elect a leader.
//!
//! The promises use the texts in this crate's Fluent files unless a system defines its own. An empty
//! `sentence` means that the promise names no separate text.

use netsplit_sim::declare::{Aspect, Condition, Promise};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

/// Linearizability, for a system that relies on its disks to keep their contents.
pub const LINEARIZABLE: Promise = Promise::new("linearizable", Aspect::Consistency, &[Condition::NoDiskLost]);

/// Durability, for a system that acknowledges a write once a majority has it on disk.
pub const DURABLE: Promise = Promise {
    id: "durable",
    aspect: Aspect::Durability,
    promised: true,
    // A server that has lost its disk can help elect a leader that lacks the write.
    assuming: &[Condition::NoDiskLost],
    sentence: "",
};

/// Liveness, for a system whose leader is elected by a majority.
pub const LIVE: Promise = Promise {
    id: "live",
    aspect: Aspect::Liveness,
    promised: true,
    assuming: &[Condition::MajorityConnected, Condition::DelaysBelowElectionTimeout],
    sentence: "",
};

/// Returns the safety and liveness promises of an election that assumes a synchronous network. `sentence` is
/// the id of the text that explains which node wins.
pub const fn synchronous_promises(sentence: &'static str) -> [Promise; 2] {
    let assuming = &[Condition::DelaysBounded, Condition::NoMessageLost, Condition::OnlyCrashes];
    [
        Promise { id: "one_coordinator", aspect: Aspect::Consistency, promised: true, assuming, sentence },
        Promise {
            id: "live",
            aspect: Aspect::Liveness,
            promised: true,
            assuming,
            sentence: "live-synchronous",
        },
    ]
}

/// Returns warnings if heartbeats are too slow for the election timeout, or if the timeout's range is
/// reversed.
pub fn timing_warnings(heartbeat: Nanos, election_min: Nanos, election_max: Nanos) -> Vec<Text> {
    let warning =
        |id, other| Text::new(id).with("min", Arg::Time(election_min)).with("other", Arg::Time(other));
    let slow_heartbeat =
        (heartbeat >= election_min).then(|| warning("warning-election-heartbeat", heartbeat));
    let reversed_range =
        (election_max < election_min).then(|| warning("warning-election-range", election_max));
    slow_heartbeat.into_iter().chain(reversed_range).collect()
}
