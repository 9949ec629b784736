//! Declares the parameters of operator actions, and the nodes that they apply to. Only Kubernetes has actions that
//! take parameters.

use netsplit_protocols::systems::bitcoin::{START_MINING, STOP_MINING};
use netsplit_protocols::systems::kubernetes::command::ACTIONS;
use netsplit_protocols::systems::kubernetes::spec::MAX_REPLICAS;
use netsplit_protocols::systems::spark::KILL_EXECUTOR;
use netsplit_scenario::catalogue::{CLIENT_PREFIX, Control, ParamDecl, ParamKind};
use netsplit_scenario::{Action, Scenario, initial_manifest, limits};
use serde_json::Value;

use crate::i18n::text::translate;

/// The id of the Kubernetes algorithm.
pub const KUBERNETES: &str = "kubernetes";
pub(crate) const MAX_IMAGE_CHARS: u32 = 400;

pub(super) fn declare(algorithm: &str, action: &str) -> Vec<ParamDecl> {
    let ids: &[&str] = match action {
        _ if algorithm != KUBERNETES => &[],
        "scale" => &["workload", "replicas"],
        "set_image" => &["workload", "container", "image"],
        "rollout_restart" => &["workload"],
        "rollout_undo" => &["workload", "revision"],
        "delete_pod" => &["pod", "force"],
        "out_of_service" => &["remove"],
        "apply" => &[initial_manifest::FIELD],
        _ => &[],
    };
    ids.iter().map(|id| declare_param(id)).collect()
}

fn declare_param(id: &str) -> ParamDecl {
    let text = |max| (ParamKind::Text { max }, Control::Text, Value::Null);
    let (kind, control, default) = match id {
        "replicas" => (ParamKind::Int { min: 0, max: MAX_REPLICAS.into() }, Control::Number, Value::Null),
        "revision" => (ParamKind::Int { min: 0, max: i32::MAX.into() }, Control::Number, Value::Null),
        "force" | "remove" => (ParamKind::Bool, Control::Switch, false.into()),
        "image" => text(MAX_IMAGE_CHARS),
        initial_manifest::FIELD => text(limits::MANIFEST_CHARS as u32),
        _ => text(limits::NAME_CHARS as u32),
    };
    let label = translate(&format!("kubectl-param-{id}"), &[]);
    ParamDecl {
        id: id.to_owned(),
        help: label.clone(),
        label,
        unit: String::new(),
        group: String::new(),
        kind,
        default,
        control,
    }
}

/// Returns whether this kind of action is a `kubectl` command. No other system uses these kinds.
#[must_use]
pub fn is_kubectl_kind(kind: &str) -> bool {
    ACTIONS.iter().any(|action| action.id == kind)
}

/// Returns whether a scenario has a manifest, or a `kubectl` command in any branch.
pub(crate) fn uses_kubectl(scenario: &Scenario) -> bool {
    let has_command = |actions: &[Action]| actions.iter().any(|action| is_kubectl_kind(&action.kind));
    scenario.system.manifest().is_some()
        || has_command(&scenario.actions)
        || scenario.branches.iter().any(|branch| has_command(&branch.actions))
}

/// The actions that only some kinds of server perform, with the prefixes of those servers' names.
const TARGETS: &[(&[&str], &[&str])] = &[
    (&["failover", "start_namenode", "leave_safe_mode"], &["nn"]),
    (&["mark_out", "mark_in", "restart_broker", "add_capacity"], &["n"]),
    (&["rebuild_store"], &["mon"]),
    (&["decommission"], &["n", "b"]),
    (&["resync", "initiate"], &["n", "cfg"]),
    (&["close_session"], &["p"]),
    (&[KILL_EXECUTOR], &["host"]),
    (&[STOP_MINING, START_MINING], &["m"]),
];

/// Returns whether an action that takes a node accepts this one. For example, `kubectl` commands apply only to
/// workers, and only a NameNode can leave safe mode. No action applies to a client.
#[must_use]
pub fn accepts_node(kind: &str, node: &str) -> bool {
    let prefix = node.trim_end_matches(|c: char| c.is_ascii_digit());
    match TARGETS.iter().find(|(kinds, _)| kinds.contains(&kind)) {
        Some((_, prefixes)) => prefixes.contains(&prefix),
        None if is_kubectl_kind(kind) => node.starts_with("worker"),
        None => prefix != CLIENT_PREFIX,
    }
}
