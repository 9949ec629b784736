//! Turns a scenario's Kubernetes actions and manifests into the cluster's commands and objects.
//!
//! Call this module through `on_demand!`, so that the page downloads it only with Kubernetes.

use netsplit_protocols::systems::kubernetes::command::{Command, set_initial_objects};
use netsplit_protocols::systems::kubernetes::spec::Object;
use netsplit_scenario::initial_manifest::FIELD as MANIFEST;
use netsplit_scenario::{Action, Problem, ProblemMessage, Problems, Scenario};
use netsplit_sim::declare::Settings;
use netsplit_sim::{NodeId, Simulation, node};
use serde_json::Value;

use crate::catalog::action_params::{accepts_node, is_kubectl_kind};
use crate::catalog::manifest::{Manifest, Note};
use crate::i18n::text::translate;
use crate::run::design::on_demand;
use crate::run::setup::{node_index, part_name};

/// The node that runs `kubectl`.
const OPERATOR: &str = "admin1";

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
        if accepts_node(&action.kind, name) {
            return Ok(name.to_owned());
        }
        Err(problem("conflict", "node", &translate("kubectl-not-worker", &[("name", name.to_owned())])))
    };
    let workload = text("workload");
    Ok(match action.kind.as_str() {
        "scale" => {
            Command::Scale { workload, replicas: require("replicas")?.as_f64().unwrap_or_default() as u32 }
        }
        "set_image" => Command::SetImage { workload, image: text("image") },
        "rollout_restart" => Command::RolloutRestart { workload },
        "rollout_undo" => Command::RolloutUndo { workload },
        "delete_pod" => Command::DeletePod { pod: text("pod"), force: flag("force") },
        "drain_node" => Command::Drain(worker()?),
        "cordon" => Command::Cordon(worker()?),
        "uncordon" => Command::Uncordon(worker()?),
        "delete_node" => Command::DeleteNode(worker()?),
        "out_of_service" => Command::OutOfService { node: worker()?, remove: flag("remove") },
        _ => {
            let manifest = on_demand!(Manifest::parse(require(MANIFEST)?.as_str().unwrap_or_default()));
            Command::Apply(manifest.map_err(|error| problem("syntax", MANIFEST, &error.to_string()))?.objects)
        }
    })
}

/// Encodes an action for the engine. In a design, it goes to the operator of the cluster that it names.
pub(crate) fn engine_action(action: &Action, simulation: &dyn Simulation) -> Option<node::Action> {
    let operator = action
        .node
        .as_deref()
        .and_then(|node| node_index(simulation, &format!("{}.{OPERATOR}", part_name(node))));
    Some(node::Action { node: operator.map(NodeId), ..command(action).ok()?.to_action() })
}

fn initial_objects(text: &str) -> Result<Vec<Object>, Note> {
    let manifest = on_demand!(Manifest::parse(text))?;
    on_demand!(Manifest::initial_objects(&manifest))
}

/// Makes the cluster start from a manifest that has passed [`check`].
pub(crate) fn attach_manifest(settings: &mut Settings, text: &str) {
    if let Ok(objects) = initial_objects(text) {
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

/// Checks what the catalog cannot: required parameters, worker names and the contents of manifests.
pub(crate) fn check(scenario: &Scenario) -> Result<(), Problems> {
    if let Some(Err(error)) = scenario.system.manifest().map(initial_objects) {
        return Err(Problems::one(problem("syntax", "system.manifest", &error.to_string())));
    }
    for (path, action) in actions(scenario) {
        command(action).map_err(|problem| {
            Problems::one(Problem { path: format!("{path}.{}", problem.path), ..problem })
        })?;
    }
    Ok(())
}

/// Lists what is not simulated in each of the scenario's manifests.
pub(crate) fn manifest_warnings(scenario: &Scenario) -> Vec<String> {
    let initial = scenario.system.manifest().map(|text| ("system".to_owned(), text));
    let applied = actions(scenario)
        .into_iter()
        .filter_map(|(path, action)| Some((path, action.params.get(MANIFEST)?.as_str()?)));
    let mut warnings = Vec::new();
    for (path, text) in initial.into_iter().chain(applied) {
        let Ok(manifest) = on_demand!(Manifest::parse(text)) else { continue };
        if !manifest.ignored.is_empty() {
            let fields: Vec<String> = manifest.ignored.iter().map(Note::to_string).collect();
            warnings.push(format!(
                "{path}.{MANIFEST}: {}: {}",
                translate("manifest-ignored", &[]),
                fields.join("; ")
            ));
        }
        // A manifest that is applied later may refer to workloads that are already running.
        if path == "system" {
            let notes = on_demand!(Manifest::warnings(&manifest));
            warnings.extend(notes.iter().map(|note| format!("{path}.{MANIFEST}: {note}")));
        }
    }
    warnings
}
