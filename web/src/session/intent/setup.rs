//! The messages that change a scenario's setup, and how they apply to it.

use netsplit_lab::gallery;
use netsplit_lab::scenario::catalogue::Catalogue;
use netsplit_lab::scenario::{Duration, Scenario, Seed, json};
use serde_json::Value;

use crate::session::settings::params::{self, Section};
use crate::session::settings::presets;

/// A change to the setup. Applying it restarts the run.
#[derive(Clone, Debug, PartialEq)]
pub enum SetupMsg {
    /// Selects an algorithm by its id and the id of its pattern (its family, such as `leader_election`).
    ChooseAlgorithm {
        pattern: String,
        algorithm: String,
    },
    /// Sets the parameter with this id.
    SetParam {
        section: Section,
        id: String,
        value: Value,
    },
    /// Starts a Kubernetes cluster from this YAML, with this many workers.
    SetManifest(String, Option<u32>),
    /// Chooses the manifest's Service that users call.
    SetService(String),
    SetNodeCount(u32),
    /// Sets how long a process takes to start after a crash.
    SetRestartTime(Duration),
    /// Restores the algorithm's default parameters, cluster size and restart time.
    ResetParams,
    /// Applies the preset with this id, or netsplit's defaults if the id is empty.
    ApplyPreset(String),
    /// Sets the seed from typed text.
    SetSeed(String),
    /// Renames the run, which continues where it is.
    SetTitle(String),
    RandomizeSeed,
    /// Doubles the duration of the run, up to the limit.
    DoubleDuration,
}

impl SetupMsg {
    /// Applies the change to `scenario`.
    ///
    /// `ChooseAlgorithm` drops only the parameters that the new algorithm does not declare, which is what
    /// lessons need. `RandomizeSeed` does nothing: the caller replaces it with [`Self::from_random_bits`].
    pub fn apply(&self, catalog: &Catalogue, scenario: &mut Scenario) {
        match self {
            Self::ChooseAlgorithm { algorithm, .. } => {
                params::swap_algorithm_in_place(catalog, scenario, algorithm)
            }
            Self::RandomizeSeed => {}
            Self::SetParam { section, id, value } => {
                params::set(scenario, *section, id, value.clone());
            }
            Self::SetNodeCount(count) => {
                let before = catalog.node_names(scenario).unwrap_or_default();
                scenario.system.nodes = Some(*count);
                // A removed node takes its own settings with it.
                let after = catalog.node_names(scenario).unwrap_or_default();
                for name in before.iter().filter(|name| !after.contains(name)) {
                    scenario.system.overrides.remove(name);
                }
                if before != after {
                    remove_gallery_texts(scenario);
                }
            }
            Self::SetRestartTime(time) => scenario.system.restart_time = *time,
            Self::SetService(name) => {
                scenario.system.service = scenario.system.manifest.is_some().then(|| name.clone());
            }
            Self::SetManifest(text, workers) => {
                scenario.system.manifest = Some(text.clone());
                scenario.system.service = None;
                scenario.system.nodes = *workers;
                // The commands and the narration refer to the old cluster's workloads and pods.
                scenario.actions.clear();
                scenario.branches.iter_mut().for_each(|branch| branch.actions.clear());
                scenario.moments.clear();
                scenario.title.clear();
                scenario.notes.clear();
            }
            Self::ResetParams => {
                scenario.system.remove_manifest();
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
            Self::SetTitle(title) => scenario.title.clone_from(title),
            Self::DoubleDuration => {
                let limit = Duration(netsplit_lab::capabilities_of(scenario).max_duration);
                scenario.duration = Duration(scenario.duration.nanos() * 2).min(limit);
            }
        }
    }

    /// Creates a `SetSeed` message with a seed such as `00ab-cdef`.
    pub fn from_random_bits(bits: u32) -> Self {
        Self::SetSeed(format!("{:04x}-{:04x}", bits >> 16, bits & 0xffff))
    }
}

/// Removes the title and the notes that a setup of the gallery came with, because many of them count its nodes. A
/// story keeps them, and is marked as modified instead.
fn remove_gallery_texts(scenario: &mut Scenario) {
    let original = gallery::document_with_title(&scenario.title).and_then(|text| json::parse(text).ok());
    let Some(original) = original else { return };
    if !scenario.moments.is_empty() {
        return;
    }
    if original["notes"] == scenario.notes.as_str() {
        scenario.notes.clear();
    }
    scenario.title.clear();
    scenario.view.story = None;
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;
    use netsplit_lab::default_scenario;

    use super::*;

    #[test]
    fn a_smaller_cluster_drops_the_overrides_of_its_removed_nodes() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.system.nodes = Some(5);
        scenario.system.overrides = ["n3", "n4"].map(|name| (name.to_owned(), Default::default())).into();
        SetupMsg::SetNodeCount(3).apply(catalog(), &mut scenario);
        assert_eq!(Vec::from_iter(scenario.system.overrides.keys()), ["n3"]);
    }

    #[test]
    fn a_resized_setup_loses_only_the_gallerys_title() {
        let original =
            netsplit_lab::scenario::read(gallery::document("five-servers").unwrap(), catalog()).unwrap();
        for (title, count, is_kept) in
            [(&*original.title, 5, true), (&original.title, 7, false), ("Mine", 7, true)]
        {
            let mut scenario = Scenario { title: title.to_owned(), ..original.clone() };
            SetupMsg::SetNodeCount(count).apply(catalog(), &mut scenario);
            assert_eq!([scenario.title == title, scenario.notes == original.notes], [is_kept; 2]);
        }
    }

    #[test]
    fn each_message_changes_only_its_own_setting() {
        let original = default_scenario("leader_election", "raft");
        let mut scenario = original.clone();
        SetupMsg::SetNodeCount(7).apply(catalog(), &mut scenario);
        assert_eq!(scenario.system.nodes, Some(7));
        SetupMsg::SetParam { section: Section::Network, id: "loss".to_owned(), value: 0.5.into() }
            .apply(catalog(), &mut scenario);
        assert!((scenario.network.loss - 0.5).abs() < 1e-9);
        SetupMsg::from_random_bits(0x00ab_cdef).apply(catalog(), &mut scenario);
        assert_eq!(scenario.seed.to_string(), "00ab-cdef");
        SetupMsg::DoubleDuration.apply(catalog(), &mut scenario);
        assert_eq!(scenario.duration.0, original.duration.0 * 2);
        scenario.duration = original.duration;
        SetupMsg::ResetParams.apply(catalog(), &mut scenario);
        (scenario.network, scenario.seed) = (original.network.clone(), original.seed.clone());
        assert_eq!(scenario.system.params.len(), 0);
        scenario.system = original.system.clone();
        assert!(scenario == original);
        // Switching algorithms keeps the parameters that the new one also declares.
        let mut scenario = default_scenario("load_balancing", "round_robin");
        scenario.system.nodes = Some(6);
        scenario.system.params.insert("service".to_owned(), "5ms".into());
        scenario.system.params.insert("strange".to_owned(), 1.into());
        let before = scenario.clone();
        let choose = SetupMsg::ChooseAlgorithm {
            pattern: "load_balancing".to_owned(),
            algorithm: "least_connections".to_owned(),
        };
        choose.apply(catalog(), &mut scenario);
        assert_eq!((scenario.system.nodes, scenario.system.params.len()), (Some(6), 1));
        scenario.system = before.system.clone();
        assert!(scenario == before);
    }
}
