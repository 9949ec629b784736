//! Derives the scenarios of a sweep that varies one setting.

use netsplit_scenario::{Problems, Scenario, json, to_value, validate};
use serde_json::{Map, Value};

use crate::catalog::declarations::catalog;
use crate::run::validation;

/// Overrides settings, which go by their names in netsplit or in the real product, or by a design's dotted names.
/// The name `algorithm` chooses another algorithm of the pattern.
///
/// # Errors
/// Fails if a name or a value is invalid.
pub fn with_settings(scenario: &Scenario, mut settings: Map<String, Value>) -> Result<Scenario, Problems> {
    let mut scenario = scenario.clone();
    validate::apply_directives(&mut scenario, &mut settings, catalog())?;
    if scenario.is_design() {
        // Whether a name is valid depends on the parts, so validate the whole design.
        scenario.system.params.extend(settings);
        return validate(to_value(&scenario), catalog());
    }
    // Validating a minimal scenario checks the values and translates product names to netsplit's.
    let mut document = serde_json::json!({"system": {"pattern": scenario.system.pattern, "algorithm": scenario.system.algorithm}});
    document["system"]["params"] = settings.into();
    let validated = validate(document, catalog())?;
    scenario.system.algorithm = validated.system.algorithm;
    scenario.system.params.extend(validated.system.params);
    // A setting may have one value per node, as in `hash_rate: [60, 30, 10]`. Validation moves such a list out of
    // `params` and turns it into a node count and an override for each node, so copy those too.
    if let Some(nodes) = validated.system.nodes {
        scenario.system.nodes = Some(nodes);
        scenario.system.overrides = validated.system.overrides;
    }
    Ok(scenario)
}

/// The scenario that a sweep runs for one value of the setting `name`.
///
/// # Errors
/// Fails like [`with_settings`], or if the value conflicts with the rest of the scenario.
pub fn variant(scenario: &Scenario, name: &str, value: Value) -> Result<Scenario, Problems> {
    let variant = with_settings(scenario, Map::from_iter([(name.to_owned(), value)]))?;
    validation::validate(&variant).map(|_| variant)
}

/// Splits a list of values at each `separator` outside of brackets and double quotes. Omits empty items.
pub fn split_values(text: &str, separator: char) -> Vec<&str> {
    let mut depth = 0_u32;
    let mut is_quoted = false;
    let mut is_escaped = false;
    let is_boundary = |character: char| {
        match character {
            _ if is_escaped => is_escaped = false,
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => is_escaped = character == '\\',
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth = depth.saturating_sub(1),
            _ => return depth == 0 && character == separator,
        }
        false
    };
    text.split(is_boundary).map(str::trim).filter(|item| !item.is_empty()).collect()
}

/// Reads a value as JSON, or else as a string.
pub fn parse_value(text: &str) -> Value {
    json::parse(text).unwrap_or_else(|_| text.into())
}
