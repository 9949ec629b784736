//! Validates a scenario before it runs: the rules for a document, and then those of its systems.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::{Problems, Scenario};

use crate::catalog::action_params::uses_kubectl;
use crate::catalog::declarations::{capabilities_of, catalog};
use crate::run::kubernetes;
use crate::run::runner::Definition;

/// Validates a scenario by converting it to JSON, so that the same rules apply as to a document. Builds no
/// simulation.
pub(crate) fn validate(scenario: &Scenario) -> Result<Scenario, Problems> {
    let mut scenario = netsplit_scenario::validate(netsplit_scenario::to_value(scenario), catalog())?;
    Definition::of(&scenario).runner().complete(&mut scenario)?;
    if uses_kubectl(&scenario) {
        on_demand!(part::KUBERNETES, kubernetes::check(&mut scenario))?;
    }
    if capabilities_of(&scenario).script.is_some() {
        on_demand!(part::SCRIPT, crate::run::script::check(&scenario))?;
    }
    if scenario.has_monitoring() {
        on_demand!(part::PROMETHEUS, crate::run::monitoring::check_rules(&scenario))?;
    }
    Ok(scenario)
}
