//! Warnings about the settings and timeline entries that a run cannot follow in full.
//!
//! Unlike a system's own warnings, these never excuse a violation.

use netsplit_protocols::parts::record::Cap;
use netsplit_scenario::{Fault, Scenario, limits};
use netsplit_sim::small::Map;
use serde_json::Value;

use crate::i18n::labels;
use crate::i18n::numbers::{format_count, format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;
use crate::run::timeline::entry::Origin;

/// Random faults arrive as a Poisson process, so they can reach their limit this much earlier than on average.
const CHAOS_MARGIN: f64 = 0.96;

/// Warns about each count that the scenario sets above its cap, and about each setting that a single node cannot override.
pub(super) fn settings(experiment: &Experiment) -> Vec<String> {
    let algorithm = experiment.instance().algorithm();
    let setup = system_setup(&experiment.scenario, algorithm);
    let mut warnings = Vec::new();
    for Cap { param, max, warning } in (algorithm.caps)(&setup) {
        let value = setup.settings.int(param);
        if value > i64::from(max) && experiment.scenario.system.params.contains_key(param) {
            let args = [
                ("setting", labels::param_named(algorithm, param)),
                ("value", value.to_string()),
                ("max", max.to_string()),
                ("nodes", setup.nodes.to_string()),
            ];
            warnings.push(translate(warning, &args));
        }
    }
    let is_shared = |id: &&String| algorithm.node_params.is_some_and(|ids| !ids.contains(&id.as_str()));
    for (node, params) in &experiment.scenario.system.overrides {
        for id in params.keys().filter(is_shared) {
            let args = [("setting", labels::param_named(algorithm, id)), ("node", node.clone())];
            warnings.push(translate("warning-override", &args));
        }
    }
    warnings
}

/// Warns about each chaos entry that would draw more random faults than the limit.
pub(super) fn random_faults(scenario: &Scenario) -> Vec<String> {
    let warning = |(index, fault): (usize, &Fault)| {
        let remaining = scenario.duration.0.saturating_sub(fault.at.0);
        let length = fault.lasts.map_or(remaining, |lasts| lasts.0.min(remaining));
        let until_limit = limits::FAULTS as f64 / fault.chaos()?.rate * 1e9;
        (until_limit * CHAOS_MARGIN < length as f64).then(|| {
            let args = [
                ("path", format!("faults[{index}]")),
                ("limit", format_count(limits::FAULTS as u64)),
                ("at", format_duration(fault.at.0 + length.min(until_limit as u64))),
            ];
            translate("warning-chaos-limit", &args)
        })
    };
    scenario.faults.iter().enumerate().filter_map(warning).collect()
}

/// Warns about the first scripted operation whose value the clients replace, because it is neither text nor a count.
pub(super) fn replaced_value(scenario: &Scenario) -> Option<String> {
    fn is_unencodable(value: &Value) -> bool {
        match value {
            Value::Array(items) => items.iter().any(is_unencodable),
            _ => value.is_boolean() || value.is_number() && !value.is_u64(),
        }
    }
    scenario.operations.iter().enumerate().find_map(|(index, operation)| {
        // Clients take 0 as a request for a value of their own.
        let value = operation.value.as_ref().filter(|it| it.as_u64() == Some(0) || is_unencodable(it))?;
        let args = [("path", format!("operations[{index}].value")), ("value", value.to_string())];
        Some(translate("warning-value-replaced", &args))
    })
}

/// Warns about the actions and operations that no node performed. Each kind of action and each client gets one warning.
pub(super) fn refused_entries(experiment: &Experiment) -> Vec<String> {
    let Experiment { scenario, recorder, timeline, .. } = experiment;
    let mut warnings: Map<&str, String> = Map::default();
    for (_, entry) in recorder.no_op_entries.iter().filter(|(event, _)| *event <= experiment.events()) {
        let (id, argument, subject, at) = match timeline.origin(*entry) {
            Some(Origin::Action(index)) => {
                let action = &scenario.actions[index];
                ("warning-action-refused", "kind", &action.kind, action.at)
            }
            Some(Origin::Operation(index)) => {
                let operation = &scenario.operations[index];
                ("warning-operation-refused", "client", &operation.client, operation.at)
            }
            _ => continue,
        };
        let warning = || translate(id, &[(argument, subject.clone()), ("at", format_time(at.0))]);
        warnings.get_or_insert_with(subject, warning);
    }
    warnings.values().cloned().collect()
}
