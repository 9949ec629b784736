//! The parameters of operator actions, and the nodes that they apply to.

use netsplit_protocols::registry::{self, Algorithm};
use netsplit_protocols::systems::kubernetes::command::ACTION_IDS;
use netsplit_scenario::catalogue::{Control, ParamDecl, ParamKind};
use netsplit_scenario::names::split_node;
use netsplit_scenario::{Action, Scenario, limits};
use netsplit_sim::declare::NodeRole;
pub use netsplit_sim::declare::{ActionParam, ActionParamKind};
use serde_json::Value;

use crate::i18n::text::translate;

pub(super) fn declare(param: &ActionParam) -> ParamDecl {
    let text = |max| (ParamKind::Text { max }, Control::Text, Value::Null);
    let (kind, control, default) = match param.kind {
        ActionParamKind::Count(max) => {
            (ParamKind::Int { min: 0, max: max.into() }, Control::Number, Value::Null)
        }
        ActionParamKind::Flag => (ParamKind::Bool, Control::Switch, false.into()),
        ActionParamKind::Text(max) => text(max),
        ActionParamKind::File => text(limits::MANIFEST_CHARS as u32),
        _ => text(limits::NAME_CHARS as u32),
    };
    let label = translate(param.label, &[]);
    ParamDecl {
        id: param.id.to_owned(),
        help: label.clone(),
        label,
        unit: if matches!(param.kind, ActionParamKind::Node) { ParamDecl::NODE_UNIT } else { "" }.to_owned(),
        group: String::new(),
        kind,
        default,
        control,
    }
}

/// Returns the parameters of one of the actions of a scenario's system.
pub fn params_of(scenario: &Scenario, kind: &str) -> &'static [ActionParam] {
    let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm);
    algorithm.map_or(&[], |algorithm| algorithm.action_params(kind))
}

/// Returns whether this kind of action is a `kubectl` command. No other system uses these kinds.
pub fn is_kubectl_kind(kind: &str) -> bool {
    ACTION_IDS.contains(&kind)
}

/// Returns whether a scenario has a manifest, or a `kubectl` command in any branch.
pub(crate) fn uses_kubectl(scenario: &Scenario) -> bool {
    let has_command = |actions: &[Action]| actions.iter().any(|action| is_kubectl_kind(&action.kind));
    scenario.system.manifest.is_some()
        || has_command(&scenario.actions)
        || scenario.branches.iter().any(|branch| has_command(&branch.actions))
}

/// Returns whether an action that takes a node accepts those with this role. For example, only a NameNode can leave
/// safe mode.
pub fn accepts_role(scenario: &Scenario, kind: &str, role: &str) -> bool {
    let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm);
    algorithm.is_some_and(|algorithm| {
        accepts(algorithm, kind, algorithm.roles.iter().find(|other| other.id == role))
    })
}

/// Like [`accepts_role`], for the node that has this name within its system.
pub(crate) fn accepts_target(algorithm: &Algorithm, kind: &str, node: &str) -> bool {
    accepts(algorithm, kind, role_of(algorithm, node))
}

fn accepts(algorithm: &Algorithm, kind: &str, role: Option<&NodeRole>) -> bool {
    role.is_some_and(|role| algorithm.action_accepts(kind, role))
}

/// Returns the role that declares the prefix of a node's name. The node need not exist yet.
pub(super) fn role_of(algorithm: &Algorithm, node: &str) -> Option<&'static NodeRole> {
    let (prefix, _) = split_node(node)?;
    algorithm.roles.iter().find(|role| role.prefix == prefix)
}
