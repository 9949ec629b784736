//! Default scenarios, and other properties that follow from the choice of system.

use netsplit_protocols::registry::{self, Algorithm, Hues};
use netsplit_scenario::{Distribution, Duration, Mode, Scenario, Transport};
use netsplit_sim::network::Transport as Links;

use crate::catalog::params::value_to_json;

/// A scenario to begin with: the system's own defaults under a load that shows something.
#[must_use]
pub fn default_scenario(pattern: &str, algorithm: &str) -> Scenario {
    let mut scenario = Scenario::new(pattern, algorithm);
    let start = registry::find(pattern, algorithm).map_or(Algorithm::PLAIN.start, |known| known.start);
    for (param, value) in start.params {
        scenario.system.params.insert((*param).to_owned(), value_to_json(value));
    }
    if start.rate > 0.0 {
        scenario.workload.mode = Mode::Open;
        scenario.workload.rate = start.rate;
    } else {
        scenario.workload.think = Distribution::Exponential { mean: Duration(20_000_000) };
    }
    scenario
}

/// The transport that `auto` means for an algorithm.
#[must_use]
pub fn default_transport(algorithm: &Algorithm) -> Transport {
    match algorithm.transport {
        Links::Datagram => Transport::Datagram,
        Links::Stream => Transport::Stream,
    }
}

/// Whether hues tell shards apart in a run of this scenario, and not terms.
#[must_use]
pub fn hues_are_shards(scenario: &Scenario) -> bool {
    let system = &scenario.system;
    registry::find(&system.pattern, &system.algorithm).is_some_and(|known| known.hues == Hues::Shards)
}
