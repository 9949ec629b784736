//! The catalog that is built from the systems' records.

use netsplit_lab::catalog::declarations::*;
use netsplit_lab::catalog::ids::*;
use netsplit_protocols::registry;
use netsplit_scenario::Scenario;

#[test]
fn the_catalog_is_valid() {
    let problems = netsplit_scenario::validate::catalogue_problems(catalog());
    assert!(problems.is_empty(), "{problems}");
}

/// A document is written without the catalog, so the format has to know which systems have their own default.
#[test]
fn the_usual_duration_survives_saving_for_every_system() {
    for algorithm in registry::algorithms() {
        let scenario = Scenario::new(algorithm.pattern.id, algorithm.id);
        let reopened = netsplit_scenario::read(&scenario.to_json(), catalog()).expect("valid");
        assert_eq!(reopened.duration, scenario.duration, "{}", algorithm.id);
    }
}

#[test]
fn presets_set_only_declared_parameters() {
    for pattern in registry::PATTERNS {
        let is_declared = |id| {
            registry::algorithms_of(pattern)
                .any(|algorithm| algorithm.params.iter().any(|param| param.id == id))
        };
        let presets = registry::algorithms_of(pattern).flat_map(|algorithm| algorithm.presets);
        for value in presets.flat_map(|preset| preset.values) {
            assert!(is_declared(value.param), "{}: {}", pattern.id, value.param);
        }
    }
}

#[test]
fn documents_and_the_simulator_agree_on_the_built_in_kinds_of_fault() {
    assert_eq!(FaultType::Byzantine.id(), netsplit_scenario::twins::BYZANTINE);
    assert_eq!(FaultType::from_id("chaos"), None);
}
