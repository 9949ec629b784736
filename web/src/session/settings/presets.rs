//! Presets: the default parameter values of real products.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, PresetValueDecl};

use super::params::{Section, get};

/// The id that [`current`] returns if the parameters match no preset.
pub const CUSTOM_PRESET: &str = "custom";

/// Returns whether any of the algorithm's presets sets this parameter.
fn in_presets(algorithm: &AlgorithmDecl, id: &str) -> bool {
    algorithm.presets.iter().flat_map(|preset| &preset.values).any(|value| value.param == id)
}

/// Applies the preset with this id, or netsplit's defaults if there is none. Parameters that no preset sets
/// are left unchanged.
pub fn apply(scenario: &mut Scenario, algorithm: &AlgorithmDecl, id: &str) {
    let params = &mut scenario.system.params;
    // Remove the values that an earlier preset may have set.
    for (param_id, value) in std::mem::take(params) {
        if !in_presets(algorithm, &param_id) {
            params.insert(param_id, value);
        }
    }
    for setting in algorithm.presets.iter().filter(|preset| preset.id == id).flat_map(|preset| &preset.values)
    {
        params.insert(setting.param.clone(), setting.value.clone());
    }
}

/// Returns the id of the preset that the parameters match, `""` for netsplit's defaults, or [`CUSTOM_PRESET`].
pub fn current<'a>(scenario: &Scenario, algorithm: &'a AlgorithmDecl) -> &'a str {
    let matches_values = |values: &[PresetValueDecl]| {
        algorithm.params.iter().filter(|decl| in_presets(algorithm, &decl.id)).all(|decl| {
            let setting = values.iter().find(|setting| setting.param == decl.id);
            decl.values_equal(
                &get(scenario, Section::System, decl),
                setting.map_or(&decl.default, |setting| &setting.value),
            )
        })
    };
    // An empty list compares every parameter with its default.
    if matches_values(&[]) {
        return "";
    }
    algorithm
        .presets
        .iter()
        .find(|preset| matches_values(&preset.values))
        .map_or(CUSTOM_PRESET, |preset| &preset.id)
}
