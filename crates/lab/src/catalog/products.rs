//! Names a setting as the run's own product does.
//!
//! A system that models several products has the parameter `product`, which each of its presets sets.

use netsplit_protocols::registry::{Algorithm, Preset};
use netsplit_sim::declare::Settings;

use crate::catalog::declarations::{catalog, exact_names};

const PRODUCT: &str = "product";

/// Returns the setting that the source of a preset's value starts with, as in `maxconn (server): 0`.
pub fn leading_name(source: &str) -> Option<&str> {
    let name = source.split_once(": ")?.0.split(" (").next()?;
    (name.split(' ').count() <= 2).then_some(name)
}

/// Returns the name that a parameter has in the run's product, if it takes the same values there.
pub(crate) fn setting_name(algorithm: &Algorithm, settings: &Settings, param: &str) -> Option<&'static str> {
    let declared =
        catalog().pattern(algorithm.pattern.id)?.algorithms.iter().find(|it| it.id == algorithm.id)?;
    let product_of =
        |preset: &Preset| preset.values.iter().find(|it| it.param == PRODUCT).map(|it| &it.value);
    if !algorithm.presets.iter().any(|preset| product_of(preset).is_some()) {
        return exact_names(declared.names(), param).next();
    }
    let presets = algorithm.presets.iter().filter(|preset| product_of(preset) == settings.get(PRODUCT));
    let values = presets.flat_map(|preset| preset.values).filter(|value| value.param == param);
    values
        .filter_map(|value| leading_name(value.source))
        .find(|name| *name == param || exact_names(declared.names(), param).any(|it| it == *name))
}
