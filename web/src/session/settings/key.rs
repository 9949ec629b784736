//! A system's key settings, and the names that the real product has for its settings.

use netsplit_lab::capabilities_of;
pub use netsplit_lab::catalog::declarations::real_name;
use netsplit_lab::present::narration::SettingName;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::Catalogue;
use netsplit_lab::scenario::product::ProductNames;

use super::difference::Difference;
use super::params;
use crate::ui::widgets::dom::{El, el, fragment};

const MAX_KEY_SETTINGS: usize = 4;

/// Lists the key settings that the scenario's algorithm has, as the ways in which two runs of it can differ.
pub fn key_settings(catalog: &Catalogue, scenario: &Scenario) -> Vec<Difference> {
    let Some(algorithm) = params::algorithm_of(catalog, scenario) else { return Vec::new() };
    let setting = |id: &str| match id {
        "nodes" => (algorithm.nodes.min < algorithm.nodes.max).then_some(Difference::Nodes),
        _ if params::is_replaced_by_manifest(scenario, id) => None,
        _ => algorithm.params.iter().any(|decl| decl.id == id).then(|| Difference::Param(id.to_owned())),
    };
    capabilities_of(scenario).key_settings.split(' ').filter_map(setting).take(MAX_KEY_SETTINGS).collect()
}

/// Returns the names that real products have for the settings of the scenario's algorithm.
pub fn product_names(catalog: &Catalogue, scenario: &Scenario) -> ProductNames {
    let pattern = catalog.pattern(&scenario.system.pattern);
    let mut algorithms = pattern.into_iter().flat_map(|pattern| &pattern.algorithms);
    let algorithm = algorithms.find(|algorithm| algorithm.id == scenario.system.algorithm);
    algorithm.map(|algorithm| algorithm.names().clone()).unwrap_or_default()
}

/// Returns whether a product's name for a setting can stand alone. That takes several words, as in `min.insync.replicas` or
/// `tickTime`, because `inter` or `w` says nothing without its label.
pub fn is_descriptive(real_name: &str) -> bool {
    real_name.chars().skip(1).any(|character| !character.is_ascii_lowercase())
}

/// Renders the words that refer to a setting. A product's name for it is code, and a cryptic one follows the label.
pub fn reference(setting: &SettingName) -> El {
    let SettingName { name, label, is_product_name, .. } = setting;
    if !is_product_name {
        fragment().child(label)
    } else if name == label || is_descriptive(name) {
        el("code").child(name)
    } else {
        fragment().child(label).child(" ").child(el("code").child(name))
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;

    use super::*;

    #[test]
    fn every_system_has_three_or_four_key_settings() {
        for pattern in &catalog().patterns {
            for algorithm in pattern.offered() {
                let settings = key_settings(catalog(), &Scenario::new(&pattern.id, &algorithm.id));
                assert!((3..=4).contains(&settings.len()), "{}: {settings:?}", algorithm.id);
            }
        }
    }

    #[test]
    fn a_real_name_needs_several_words_to_stand_alone() {
        assert_eq!(["inter", "read", "w", "N"].map(is_descriptive), [false; 4]);
        assert_eq!(["min.insync.replicas", "tickTime", "pre-vote", "pg_num"].map(is_descriptive), [true; 4]);
    }

    #[test]
    fn a_real_name_stands_for_exactly_one_setting() {
        let names = |algorithm| product_names(catalog(), &Scenario::new("replication", algorithm));
        assert_eq!(real_name(&names("kafka"), "min_insync"), Some("min.insync.replicas"));
        assert_eq!(real_name(&names("kafka"), "acks"), Some("acks"));
        // `synchronous_commit` sets three parameters at once.
        assert_eq!(real_name(&names("single_leader"), "replication"), None);
    }
}
