//! What hands change in a run's set-up. Plain Rust.

use netsplit_scenario::catalogue::Catalogue;
use netsplit_scenario::{Duration, Scenario, Seed, limits};
use serde_json::Value;

use super::params::{self, Section};
use super::presets;

/// What a hand changes in the set-up: the run begins anew with it.
#[derive(Clone, Debug, PartialEq)]
pub enum SetupMsg {
    /// Another algorithm: its pattern's id and its own.
    ChooseAlgorithm { pattern: String, algorithm: String },
    /// A parameter: which table it is from, its id, its value.
    SetParam { section: Section, id: String, value: Value },
    /// How many nodes.
    SetNodeCount(u32),
    /// How long a process takes to start after a crash.
    SetRestartTime(Duration),
    /// Back to the algorithm's own parameters.
    ResetParams,
    /// The defaults of a product, by the id of its preset; our own where it is empty.
    ApplyPreset(String),
    /// A seed as text.
    SetSeed(String),
    /// A new seed.
    RandomizeSeed,
    /// Twice as long.
    DoubleDuration,
}

impl SetupMsg {
    /// Changes a scenario so: of another algorithm only what differs, as in a lesson. A drawn seed is the page's affair.
    pub fn apply(&self, catalog: &Catalogue, scenario: &mut Scenario) {
        match self {
            Self::ChooseAlgorithm { algorithm, .. } => {
                params::swap_algorithm_in_place(catalog, scenario, algorithm)
            }
            Self::RandomizeSeed => {}
            Self::SetParam { section: part, id, value } => {
                params::set(scenario, *part, id, value.clone());
            }
            Self::SetNodeCount(count) => scenario.system.nodes = Some(*count),
            Self::SetRestartTime(time) => scenario.system.restart_time = *time,
            Self::ResetParams => {
                scenario.system.restart_time = Duration::ZERO;
                scenario.system.params.clear();
                scenario.system.nodes = None;
            }
            Self::ApplyPreset(id) => {
                if let Some(algorithm) = params::algorithm_of(catalog, scenario) {
                    presets::apply(scenario, algorithm, id);
                }
            }
            Self::SetSeed(text) => scenario.seed = Seed::from_text(text.trim()),
            Self::DoubleDuration => {
                scenario.duration = Duration((scenario.duration.0 * 2).min(limits::DURATION.0));
            }
        }
    }

    /// The seed that 32 drawn bits make.
    pub fn from_random_bits(bits: u32) -> Self {
        Self::SetSeed(format!("{:04x}-{:04x}", bits >> 16, bits & 0xffff))
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::declared::shared;
    use netsplit_lab::default_scenario;

    use super::*;

    #[test]
    fn each_changes_what_it_names_and_nothing_else() {
        let fresh = default_scenario("leader_election", "raft");
        let mut scenario = fresh.clone();
        SetupMsg::SetNodeCount(7).apply(shared(), &mut scenario);
        assert_eq!(scenario.system.nodes, Some(7));
        SetupMsg::SetParam { section: Section::Network, id: "loss".to_owned(), value: 0.5.into() }
            .apply(shared(), &mut scenario);
        assert!((scenario.network.loss - 0.5).abs() < 1e-9);
        SetupMsg::from_random_bits(0x00ab_cdef).apply(shared(), &mut scenario);
        assert_eq!(scenario.seed.to_string(), "00ab-cdef");
        SetupMsg::DoubleDuration.apply(shared(), &mut scenario);
        assert_eq!(scenario.duration.0, fresh.duration.0 * 2);
        scenario.duration = fresh.duration;
        SetupMsg::ResetParams.apply(shared(), &mut scenario);
        (scenario.network, scenario.seed) = (fresh.network.clone(), fresh.seed.clone());
        assert_eq!(scenario.system.params.len(), 0);
        scenario.system = fresh.system.clone();
        assert!(scenario == fresh);
        // What both algorithms have stays as it is.
        let mut scenario = default_scenario("load_balancing", "round_robin");
        scenario.system.nodes = Some(6);
        scenario.system.params.insert("service".to_owned(), "5ms".into());
        scenario.system.params.insert("strange".to_owned(), 1.into());
        let before = scenario.clone();
        let choose = SetupMsg::ChooseAlgorithm {
            pattern: "load_balancing".to_owned(),
            algorithm: "least_connections".to_owned(),
        };
        choose.apply(shared(), &mut scenario);
        assert_eq!((scenario.system.nodes, scenario.system.params.len()), (Some(6), 1));
        scenario.system = before.system.clone();
        assert!(scenario == before);
    }
}
