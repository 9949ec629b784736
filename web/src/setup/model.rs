//! What hands change in a run's set-up. Plain Rust.

use netsplit_scenario::catalogue::Catalogue;
use netsplit_scenario::{Duration, Scenario, Seed, limits};
use serde_json::Value;

use super::setup::{self, Part};

/// What a hand changes in the set-up: the run begins anew with it.
#[derive(Clone, Debug, PartialEq)]
pub enum SetupDeed {
    /// Another algorithm: its pattern's id and its own.
    Choose(String, String),
    /// A parameter: which table it is from, its id, its value.
    Set(Part, String, Value),
    /// How many nodes.
    Nodes(u32),
    /// How long a process takes to start after a crash.
    RestartTime(Duration),
    /// Back to the algorithm's own parameters.
    Defaults,
    /// The defaults of a product, by the id of its preset; our own where it is empty.
    Preset(String),
    /// A seed as text.
    Seed(String),
    /// A new seed.
    Dice,
    /// Twice as long.
    Longer,
}

impl SetupDeed {
    /// Changes a scenario so: of another algorithm only what differs, as in a lesson. A drawn seed is the page's affair.
    pub fn change(&self, catalogue: &Catalogue, scenario: &mut Scenario) {
        match self {
            Self::Choose(_, algorithm) => setup::swap(catalogue, scenario, algorithm),
            Self::Dice => {}
            Self::Set(part, id, value) => drop(setup::set(scenario, *part, id, value.clone())),
            Self::Nodes(count) => scenario.system.nodes = Some(*count),
            Self::RestartTime(time) => scenario.system.restart_time = *time,
            Self::Defaults => {
                scenario.system.restart_time = Duration::ZERO;
                scenario.system.params.clear();
                scenario.system.nodes = None;
            }
            Self::Preset(id) => {
                if let Some(algorithm) = setup::algorithm(catalogue, scenario) {
                    setup::adopt(scenario, algorithm, id);
                }
            }
            Self::Seed(text) => scenario.seed = Seed::from_text(text.trim()),
            Self::Longer => {
                scenario.duration = Duration((scenario.duration.0 * 2).min(limits::DURATION.0));
            }
        }
    }

    /// The seed that 32 drawn bits make.
    pub fn drawn(bits: u32) -> Self {
        Self::Seed(format!("{:04x}-{:04x}", bits >> 16, bits & 0xffff))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_lab::declared::shared;
    use netsplit_lab::default_scenario;

    #[test]
    fn each_changes_what_it_names_and_nothing_else() {
        let fresh = default_scenario("leader_election", "raft");
        let mut scenario = fresh.clone();
        SetupDeed::Nodes(7).change(shared(), &mut scenario);
        assert_eq!(scenario.system.nodes, Some(7));
        SetupDeed::Set(Part::Network, "loss".to_owned(), 0.5.into()).change(shared(), &mut scenario);
        assert!((scenario.network.loss - 0.5).abs() < 1e-9);
        SetupDeed::drawn(0x00ab_cdef).change(shared(), &mut scenario);
        assert_eq!(scenario.seed.to_string(), "00ab-cdef");
        SetupDeed::Longer.change(shared(), &mut scenario);
        assert_eq!(scenario.duration.0, fresh.duration.0 * 2);
        scenario.duration = fresh.duration;
        SetupDeed::Defaults.change(shared(), &mut scenario);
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
        let choose = SetupDeed::Choose("load_balancing".to_owned(), "least_connections".to_owned());
        choose.change(shared(), &mut scenario);
        assert_eq!((scenario.system.nodes, scenario.system.params.len()), (Some(6), 1));
        scenario.system = before.system.clone();
        assert!(scenario == before);
    }
}
