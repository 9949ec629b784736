//! Decides which entries of `system.overrides` apply to their nodes.

use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Params;
use netsplit_scenario::names::split_node;

use crate::catalog::action_params::role_of;

/// Returns whether the named node can have its own value of a parameter.
pub(crate) fn can_override(algorithm: &Algorithm, node: &str, id: &str) -> bool {
    let (Some(role), Some((_, number))) = (role_of(algorithm, node), split_node(node)) else { return false };
    algorithm.node_params.iter().any(|params| params.covers(role.id, number) && params.allows(id))
}

/// Returns the entries of a node's override that apply to it.
pub(crate) fn applicable(algorithm: &Algorithm, node: &str, params: &Params) -> Params {
    let mut params = params.clone();
    params.retain(|id, _| can_override(algorithm, node, id));
    params
}
