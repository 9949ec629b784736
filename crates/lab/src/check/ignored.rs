//! Warnings about the settings and timeline entries that a run cannot follow in full.
//!
//! Unlike a system's own warnings, these never excuse a violation.

use netsplit_protocols::parts::capabilities::ignored::{Condition, covers};
use netsplit_protocols::parts::record::Cap;
use netsplit_scenario::{Fault, Operation, Scenario, limits};
use netsplit_sim::declare::{self, Settings};
use netsplit_sim::small::Map;
use serde_json::Value;

use crate::catalog::overrides::can_override;
use crate::check::unsupported_operations;
use crate::check::warnings::timelines;
use crate::i18n::labels;
use crate::i18n::numbers::{format_count, format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::recording::recorder::NoOpEntry;
use crate::run::setup::{node_index, system_setup};
use crate::run::timeline::entry::Origin;

/// Random faults arrive as a Poisson process, so they can reach their limit this much earlier than on average.
const CHAOS_MARGIN: f64 = 0.96;

/// Warns about each count that the scenario sets above its cap, and about each override that does not apply.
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
    for (node, params) in &experiment.scenario.system.overrides {
        warnings.extend(params.keys().filter_map(|id| {
            override_warning(experiment, node, id)
                .or_else(|| switched_off_warning(experiment, setup.settings_of(node), node, id))
        }));
    }
    warnings
}

fn override_warning(experiment: &Experiment, node: &str, id: &str) -> Option<String> {
    let algorithm = experiment.instance().algorithm();
    let message = if !has_node(experiment, node) {
        "warning-override-no-node"
    } else if can_override(algorithm, node, id) {
        return None;
    } else if algorithm.node_params.iter().any(|params| params.allows(id)) {
        "warning-override-other-nodes"
    } else {
        "warning-override"
    };
    Some(translate(message, &[("setting", labels::param_named(algorithm, id)), ("node", node.to_owned())]))
}

/// Warns about an override that depends on another setting, which is off for the node.
fn switched_off_warning(
    experiment: &Experiment,
    settings: &Settings,
    node: &str,
    id: &str,
) -> Option<String> {
    use declare::Value::{Bool, Duration, Int};
    let is_off = |id: &str| matches!(settings.get(id), Some(Bool(false) | Int(0) | Duration(0)));
    let rules = experiment.capabilities.as_part.ignored.iter().filter(|(ids, _)| covers(ids, id));
    let mut switches = rules.filter_map(|(_, condition)| match condition {
        Condition::Off(switch) => Some(*switch),
        _ => None,
    });
    let switch = switches.find(|switch| is_off(switch))?;
    let algorithm = experiment.instance().algorithm();
    let args = [
        ("setting", labels::param_named(algorithm, id)),
        ("node", node.to_owned()),
        ("other", labels::param_named(algorithm, switch)),
    ];
    Some(translate("warning-override-switched-off", &args))
}

fn has_node(experiment: &Experiment, name: &str) -> bool {
    node_index(experiment.simulation.as_ref(), name).is_some()
}

/// Warns about each client that has scripted operations, but is not part of the run.
pub(super) fn missing_clients(experiment: &Experiment) -> Vec<String> {
    let mut warnings: Map<&str, String> = Map::default();
    for timeline in timelines(&experiment.scenario) {
        for (index, Operation { client, .. }) in timeline.operations.iter().enumerate() {
            if !has_node(experiment, client) {
                let path = format!("{}operations[{index}]", timeline.prefix);
                let args = [("path", path), ("client", client.clone())];
                warnings.get_or_insert_with(client, || translate("warning-no-client", &args));
            }
        }
    }
    warnings.values().cloned().collect()
}

/// Warns about the first write that its client gave up on, although `workload.retries` allows another attempt.
pub(super) fn unretried_write(experiment: &Experiment) -> Option<String> {
    let workload = &experiment.scenario.workload;
    if workload.retries == 0 {
        return None;
    }
    let metrics = experiment.metrics();
    let write = metrics.first_unretried_write?;
    // A client starts with some retries in its budget, so the budget cannot be the reason before the first retry.
    if workload.retry_budget > 0.0 && metrics.operations().retries > 0 {
        return None;
    }
    let args = [("client", experiment.node_name(write.client)), ("at", format_time(write.time))];
    Some(translate("warning-write-not-retried", &args))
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
    for NoOpEntry { entry, .. } in
        recorder.no_op_entries.iter().filter(|entry| entry.event <= experiment.events())
    {
        let (id, argument, subject, at) = match timeline.origin(*entry) {
            Some(Origin::Action(index)) => {
                let action = &scenario.actions[index];
                ("warning-action-refused", "kind", &action.kind, action.at)
            }
            Some(Origin::Operation(index)) => {
                let operation = &scenario.operations[index];
                if unsupported_operations::is_refused(experiment, operation) {
                    continue;
                }
                ("warning-operation-refused", "client", &operation.client, operation.at)
            }
            _ => continue,
        };
        let warning = || translate(id, &[(argument, subject.clone()), ("at", format_time(at.0))]);
        warnings.get_or_insert_with(subject, warning);
    }
    warnings.values().cloned().collect()
}
