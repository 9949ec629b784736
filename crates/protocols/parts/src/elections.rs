//! What elections promise alike. The sentences are in the parts' words, unless a system has its own.

use netsplit_sim::declare::{Aspect, Condition, Promise};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

/// Of what keeps its writes on disks.
pub const LINEARIZABLE: Promise = Promise {
    id: "linearizable",
    aspect: Aspect::Consistency,
    promised: true,
    assuming: &[Condition::NoDiskLost],
    sentence: "",
};

/// Of what answers once a majority has it on disk.
pub const DURABLE: Promise = Promise {
    id: "durable",
    aspect: Aspect::Durability,
    promised: true,
    assuming: &[Condition::FewDisksLost],
    sentence: "",
};

/// Of what a majority elects.
pub const LIVE: Promise = Promise {
    id: "live",
    aspect: Aspect::Liveness,
    promised: true,
    assuming: &[Condition::MajorityConnected, Condition::QuickBesideElection],
    sentence: "",
};

/// Of elections that assume synchrony; the sentence says whom all follow.
#[must_use]
pub const fn synchronous(sentence: &'static str) -> [Promise; 2] {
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

/// Warnings about a heartbeat interval and a range of election timeouts that cannot work together.
#[must_use]
pub fn timing_warnings(heartbeat: Nanos, election_min: Nanos, election_max: Nanos) -> Vec<Text> {
    let warning =
        |id, other| Text::new(id).with("min", Arg::Time(election_min)).with("other", Arg::Time(other));
    let slow = (heartbeat >= election_min).then(|| warning("warning-election-heartbeat", heartbeat));
    let reversed = (election_max < election_min).then(|| warning("warning-election-range", election_max));
    slow.into_iter().chain(reversed).collect()
}
