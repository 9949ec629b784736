//! Turns a scenario's Kubernetes actions and manifests into the cluster's commands and objects.
//!
//! Call this module through `on_demand!`, so that the page downloads it only with Kubernetes.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::systems::kubernetes::command::{Command, set_initial_objects};
use netsplit_protocols::systems::kubernetes::{KUBERNETES, REPLACED_BY_MANIFEST};
use netsplit_scenario::initial_manifest::FIELD as MANIFEST;
use netsplit_scenario::{Action, Problem, ProblemMessage, Problems, Scenario, System, limits};
use netsplit_sim::declare::Settings;
use netsplit_sim::{NodeId, Simulation, node, small};
use serde_json::Value;

use crate::catalog::action_params::{accepts_target, is_kubectl_kind};
use crate::catalog::manifest::{
    CapacityWarning, MAX_LISTED, Manifest, Note, Redactor, SKIP_VALIDATION, list,
};
use crate::i18n::text::translate;
use crate::run::setup::{node_index, part_name};

/// The node that runs `kubectl`.
const OPERATOR: &str = "admin1";
/// The semantics number from which on saved runs have manifests that the real API accepts.
const VALIDATED_SINCE: u32 = 2;

fn problem(code: &str, path: &str, text: &str) -> Problem {
    Problem::new(code, path, ProblemMessage::verbatim(text), "")
}

/// Converts an action. The path of a problem is relative to the action.
fn command(action: &Action) -> Result<Command, Problem> {
    let text = |id: &str| action.params.get(id).and_then(Value::as_str).unwrap_or_default().to_owned();
    let flag = |id: &str| action.params.get(id).and_then(Value::as_bool).unwrap_or_default();
    let require =
        |id: &str| action.params.get(id).ok_or_else(|| Problem::new("missing", id, "problem-missing", ""));
    let worker = || {
        let name = action.node.as_deref().and_then(|node| node.rsplit('.').next()).unwrap_or_default();
        if accepts_target(&KUBERNETES, &action.kind, name) {
            return Ok(name.to_owned());
        }
        Err(problem("conflict", "node", &translate("kubectl-not-worker", &[("name", name.to_owned())])))
    };
    let workload = text("workload");
    Ok(match action.kind.as_str() {
        "scale" => {
            Command::Scale { workload, replicas: require("replicas")?.as_f64().unwrap_or_default() as u32 }
        }
        "set_image" => Command::SetImage { workload, containers: text("container"), image: text("image") },
        "rollout_restart" => Command::RolloutRestart { workload },
        "rollout_undo" => {
            let revision = action.params.get("revision").and_then(Value::as_f64).unwrap_or_default();
            Command::RolloutUndo { workload, revision: revision as u32 }
        }
        "delete_pod" => Command::DeletePod { pod: text("pod"), force: flag("force") },
        "drain_node" => Command::Drain(worker()?),
        "cordon" => Command::Cordon(worker()?),
        "uncordon" => Command::Uncordon(worker()?),
        "delete_node" => Command::DeleteNode(worker()?),
        "out_of_service" => Command::OutOfService { node: worker()?, remove: flag("remove") },
        // The only other action applies a manifest.
        _ => {
            let text = require(MANIFEST)?.as_str().unwrap_or_default();
            let manifest = on_demand!(part::MANIFEST, Manifest::parse(text));
            let manifest = manifest.map_err(|error| problem("syntax", MANIFEST, &error.to_string()))?;
            Command::Apply(manifest.objects)
        }
    })
}

/// Returns an action with its manifest as a shared run has it. The placeholders are numbered in the order of time, so
/// that a later action cannot change an earlier one.
fn redacted(action: &Action, scenario: &Scenario) -> Option<Action> {
    let text = action.params.get(MANIFEST)?.as_str()?;
    let mut applies: Vec<&Action> = scenario.actions.iter().collect();
    small::sort_by_key(&mut applies, |other| other.at.0);
    let earlier = applies.into_iter().take_while(|other| *other != action);
    let earlier = earlier.filter_map(|other| other.params.get(MANIFEST)?.as_str());
    let texts = scenario.system.manifest.as_deref().into_iter().chain(earlier).chain([text]);
    let text = on_demand!(part::MANIFEST, {
        let mut redactor = Redactor::default();
        texts.fold(String::new(), |_, text| redactor.redact(text))
    });
    Some(Action { params: [(MANIFEST.to_owned(), text.into())].into(), ..action.clone() })
}

/// Encodes an action for the engine. In a design, it goes to the operator of the cluster that it names.
pub(crate) fn engine_action(
    action: &Action,
    scenario: &Scenario,
    simulation: &dyn Simulation,
) -> Option<node::Action> {
    let redacted = redacted(action, scenario);
    let action = redacted.as_ref().unwrap_or(action);
    let operator = action
        .node
        .as_deref()
        .and_then(|node| node_index(simulation, &format!("{}.{OPERATOR}", part_name(node))));
    Some(node::Action { node: operator.map(NodeId), ..command(action).ok()?.to_action() })
}

/// Makes the cluster start from the manifest of a system that has passed [`check`].
pub(crate) fn attach_manifest(settings: &mut Settings, system: &System) {
    let text = system.manifest.as_deref().unwrap_or_default();
    if let Ok(manifest) =
        on_demand!(part::MANIFEST, Manifest::parse_initial(&Redactor::default().redact(text)))
        && let Ok(objects) = on_demand!(part::MANIFEST, Manifest::initial_objects(&manifest, system))
    {
        set_initial_objects(settings, objects);
    }
}

/// Returns the Kubernetes actions of all branches, each with its path in the document.
fn actions(scenario: &Scenario) -> Vec<(String, &Action)> {
    let branches = scenario
        .branches
        .iter()
        .enumerate()
        .map(|(index, branch)| (format!("branches[{index}]."), &branch.actions));
    let mut found = Vec::new();
    for (prefix, actions) in [(String::new(), &scenario.actions)].into_iter().chain(branches) {
        let commands = actions.iter().enumerate().filter(|(_, action)| is_kubectl_kind(&action.kind));
        found.extend(commands.map(|(index, action)| (format!("{prefix}actions[{index}]"), action)));
    }
    found
}

/// Adds [`SKIP_VALIDATION`] to each manifest that needs it in a run that was saved before manifests were validated.
/// The comment stays when the run is edited and saved again, whereas its semantics numbers do not.
fn exempt_saved_manifests(scenario: &mut Scenario) {
    // A saved run has the semantics number of its main system. For a design that says nothing about Kubernetes, so treat
    // it as old. That is harmless, because a newer release never saves an invalid manifest.
    let is_standalone = scenario.system.algorithm == KUBERNETES.id;
    let may_predate_validation =
        scenario.semantics.is_some_and(|saved| !is_standalone || saved.algorithm < VALIDATED_SINCE);
    if !may_predate_validation {
        return;
    }
    let exempted = |text: &str| {
        let needs_comment = on_demand!(part::MANIFEST, Manifest::parse(text)).is_err()
            && on_demand!(part::MANIFEST, Manifest::parse_leniently(text)).is_ok();
        needs_comment.then(|| format!("{}\n{SKIP_VALIDATION}\n", text.trim_end()))
    };
    if let Some(text) = scenario.system.manifest.as_deref().and_then(exempted) {
        scenario.system.manifest = Some(text);
    }
    let branches = scenario.branches.iter_mut().flat_map(|branch| &mut branch.actions);
    for action in scenario.actions.iter_mut().chain(branches) {
        if let Some(text) = action.params.get(MANIFEST).and_then(Value::as_str).and_then(exempted) {
            action.params.insert(MANIFEST.to_owned(), text.into());
        }
    }
}

/// Parses the manifest of the system or the action at `path`.
fn parse_manifest(path: &str, text: &str) -> Result<Manifest, Problems> {
    let parsed = if path == "system" {
        on_demand!(part::MANIFEST, Manifest::parse_initial(text))
    } else {
        on_demand!(part::MANIFEST, Manifest::parse_all(text))
    };
    let path = &format!("{path}.{MANIFEST}");
    parsed.map_err(|errors| {
        let listed = errors.iter().take(limits::PROBLEMS);
        let list = listed.map(|error| problem("syntax", path, &error.to_string())).collect();
        Problems { list, more: errors.len().saturating_sub(limits::PROBLEMS) }
    })
}

/// Checks what the catalog cannot: required parameters, worker names and the contents of manifests.
pub(crate) fn check(scenario: &mut Scenario) -> Result<(), Problems> {
    exempt_saved_manifests(scenario);
    if let Some(text) = scenario.system.manifest.as_deref() {
        let manifest = parse_manifest("system", text)?;
        if let Some(name) = scenario.system.service.as_deref()
            && let Some(text) = on_demand!(part::MANIFEST, Manifest::uncallable_service(&manifest, name))
        {
            return Err(Problems::one(problem("unknown_name", "system.service", &text)));
        }
    }
    for (path, action) in actions(scenario) {
        match action.params.get(MANIFEST).and_then(Value::as_str) {
            Some(text) => drop(parse_manifest(&path, text)?),
            None => drop(command(action).map_err(|problem| {
                Problems::one(Problem { path: format!("{path}.{}", problem.path), ..problem })
            })?),
        }
    }
    Ok(())
}

/// Says which Service users call, which settings the manifest replaces, and which pods have no room.
fn cluster_warnings(manifest: &Manifest, system: &System) -> Vec<String> {
    let mut warnings = Vec::new();
    if let (None, Some(explanation)) =
        (system.service.as_deref(), on_demand!(part::MANIFEST, Manifest::entry_explanation(manifest)))
    {
        let others = list(&on_demand!(part::MANIFEST, Manifest::services(manifest))[1..], ", ");
        let choice = translate("manifest-entry-choice", &[("names", others)]);
        warnings.push(format!("system.service: {explanation} {choice}"));
    }
    let unserved = on_demand!(part::MANIFEST, Manifest::entry_warning(manifest, system));
    warnings.extend(unserved.map(|text| format!("system.service: {text}")));
    for id in REPLACED_BY_MANIFEST.iter().filter(|id| system.params.contains_key(**id)) {
        warnings.push(format!("system.params.{id}: {}", translate("manifest-replaces", &[])));
    }
    let shortages = on_demand!(part::MANIFEST, Manifest::capacity_warnings(manifest, system));
    warnings.extend(
        shortages.iter().map(|CapacityWarning { field, sentence: text }| format!("system.{field}: {text}")),
    );
    warnings
}

/// Lists likely mistakes in each of the scenario's manifests, and what is not simulated.
pub(crate) fn manifest_warnings(scenario: &Scenario) -> Vec<String> {
    let initial = scenario.system.manifest.as_deref().map(|text| ("system".to_owned(), text));
    let applied = actions(scenario)
        .into_iter()
        .filter_map(|(path, action)| Some((path, action.params.get(MANIFEST)?.as_str()?)));
    let mut warnings = Vec::new();
    for (path, text) in initial.into_iter().chain(applied) {
        let Ok(manifest) = parse_manifest(&path, text) else { continue };
        // A manifest that is applied later may refer to workloads that are already running.
        let notes = if path == "system" {
            warnings.extend(cluster_warnings(&manifest, &scenario.system));
            on_demand!(part::MANIFEST, Manifest::warnings(&manifest))
        } else {
            on_demand!(part::MANIFEST, Manifest::own_warnings(&manifest))
        };
        let mut texts: Vec<String> = notes.iter().take(MAX_LISTED).map(Note::to_string).collect();
        if notes.len() > MAX_LISTED {
            texts.push(translate(
                "manifest-more-warnings",
                &[("count", (notes.len() - MAX_LISTED).to_string())],
            ));
        }
        let ignored = on_demand!(part::MANIFEST, Manifest::ignored_summary(&manifest));
        for (heading_id, notes) in ["manifest-consequential", "manifest-ignored"].into_iter().zip(ignored) {
            if !notes.is_empty() {
                texts.push(format!("{}: {}", translate(heading_id, &[]), list(&notes, "; ")));
            }
        }
        warnings.extend(texts.iter().map(|text| format!("{path}.{MANIFEST}: {text}")));
    }
    warnings
}
