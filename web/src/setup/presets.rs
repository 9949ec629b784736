//! Presets: the default parameter values of real products.

use netsplit_scenario::Scenario;
use netsplit_scenario::catalogue::{AlgorithmDecl, PresetValueDecl};

use super::params::{Section, get};

/// What [`current`] gives where the parameters are those of no preset.
pub const CUSTOM_PRESET: &str = "custom";

/// Whether some preset has a value of its own for this parameter.
fn in_presets(algorithm: &AlgorithmDecl, id: &str) -> bool {
    algorithm.presets.iter().flat_map(|preset| &preset.values).any(|value| value.param == id)
}

/// Takes the defaults of a product, or our own where no preset has this id. What no preset is about stays.
pub fn apply(scenario: &mut Scenario, algorithm: &AlgorithmDecl, id: &str) {
    let params = &mut scenario.system.params;
    for (id, value) in std::mem::take(params) {
        if !in_presets(algorithm, &id) {
            params.insert(id, value);
        }
    }
    for said in algorithm.presets.iter().filter(|preset| preset.id == id).flat_map(|preset| &preset.values) {
        params.insert(said.param.clone(), said.value.clone());
    }
}

/// Whose defaults the parameters are: the id of a preset, nothing where they are our own, or [`CUSTOM_PRESET`].
pub fn current<'a>(scenario: &Scenario, algorithm: &'a AlgorithmDecl) -> &'a str {
    let is = |values: &[PresetValueDecl]| {
        algorithm.params.iter().filter(|decl| in_presets(algorithm, &decl.id)).all(|decl| {
            let said = values.iter().find(|said| said.param == decl.id);
            decl.same(&get(scenario, Section::System, decl), said.map_or(&decl.default, |said| &said.value))
        })
    };
    if is(&[]) {
        return "";
    }
    algorithm.presets.iter().find(|preset| is(&preset.values)).map_or(CUSTOM_PRESET, |preset| &preset.id)
}
