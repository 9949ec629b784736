//! Works out which systems a design needs.

use netsplit_lab::catalog::declarations::folder;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::Part;
use netsplit_on_demand::{on_demand, part};

use super::{parts, systems};

/// Returns whether a document that has not been validated yet may contain a design.
pub fn mentions_design(document: &str) -> bool {
    document.contains("\"systems\"") || document.contains("\"architecture\"")
}

/// Returns the part that checks a design, once the page has begun to check every scenario.
pub fn design_checks(is_design: bool) -> Option<&'static str> {
    (is_design && parts::is_loaded(part::VALIDATOR)).then_some(part::DESIGN_CHECKS)
}

/// Returns the existing systems that a design has as parts. That includes those of its comparison.
pub fn member_systems(scenario: &Scenario) -> Vec<&'static str> {
    let find = |scenario: &Scenario| {
        let mut design = scenario.design().unwrap_or_default();
        let mut parts = design.parts.clone();
        if let Some(compare) = &scenario.compare {
            for (key, value) in &compare.params {
                design.set(key, value);
            }
            parts.append(&mut design.parts);
        }
        systems_of(&parts)
    };
    on_demand!(part::BUILD, find(scenario))
}

/// Returns the page's parts with the messages for validating a design that names these systems.
pub fn parts_for_systems(names: &mut dyn Iterator<Item = &str>) -> Vec<&'static str> {
    let part_of = |name: &str| match designs().find(name) {
        Some(decl) => folder(decl.pattern.as_ref()?, &decl.algorithm.id),
        None => Some(part::CATALOG),
    };
    on_demand!(part::BUILD, names.filter_map(part_of).collect())
}

/// Returns the existing systems that these parts run.
pub fn systems_of(parts: &[Part]) -> Vec<&'static str> {
    let algorithms = parts.iter().filter_map(|part| algorithm_of(&part.system));
    algorithms.flat_map(|(pattern, id)| systems::for_algorithm(pattern, id)).collect()
}

/// Returns the ids of the pattern and the algorithm of the existing system with this name or product name.
fn algorithm_of(system: &str) -> Option<(&'static str, &'static str)> {
    let decl = designs().find(system)?;
    Some((decl.pattern.as_ref()?, &decl.algorithm.id))
}

/// Returns the parts that it takes to tell which systems a design has, unless they have loaded or this is no design.
pub(crate) fn missing_readers(scenario: &Scenario) -> Option<Vec<&'static str>> {
    (scenario.is_design() && !parts::is_loaded(part::BUILD)).then(|| vec![part::DESIGN, part::BUILD])
}
