//! Names a setting as the run's own product does.
//!
//! A system that models several products has the parameter `product`, which each of its presets sets.

use netsplit_protocols::registry::{self, Algorithm, Preset};
use netsplit_scenario::Scenario;
use netsplit_sim::declare::Settings;

use crate::catalog::declarations::{catalog, exact_names};
use crate::catalog::params::resolve_settings;

const PRODUCT: &str = "product";

/// Returns the setting that the source of a preset's value starts with, as in `maxconn (server): 0`.
pub fn leading_name(source: &str) -> Option<&str> {
    let name = source.split_once(": ")?.0.split(" (").next()?;
    (name.split(' ').count() <= 2).then_some(name)
}

/// Like [`setting_name`], for the system of a scenario.
pub fn name_in(scenario: &Scenario, param: &str) -> Option<&'static str> {
    let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm)?;
    setting_name(algorithm, &resolve_settings(algorithm.params, &[&scenario.system.params]), param)
}

/// Returns the name that a parameter has in the run's product, if it takes the same values there. Without a product,
/// it is the name in any.
pub(crate) fn setting_name(algorithm: &Algorithm, settings: &Settings, param: &str) -> Option<&'static str> {
    let declared =
        catalog().pattern(algorithm.pattern.id)?.algorithms.iter().find(|it| it.id == algorithm.id)?;
    let product_of =
        |preset: &Preset| preset.values.iter().find(|it| it.param == PRODUCT).map(|it| &it.value);
    let product = settings.get(PRODUCT);
    let mut presets =
        algorithm.presets.iter().filter(|it| product.is_some() && product_of(it) == product).peekable();
    if presets.peek().is_none() {
        return exact_names(declared.names(), param).next();
    }
    let values = presets.flat_map(|preset| preset.values).filter(|value| value.param == param);
    values
        .filter_map(|value| leading_name(value.source))
        .find(|name| *name == param || exact_names(declared.names(), param).any(|it| it == *name))
}
