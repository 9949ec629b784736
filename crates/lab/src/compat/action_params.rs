//! The replaced items of `catalog::action_params`.

use netsplit_protocols::registry;

use crate::catalog::action_params::accepts_target;

/// Returns whether any system that has this action accepts the node.
#[deprecated = "use `accepts_role`"]
#[doc(hidden)]
pub fn accepts_node(kind: &str, node: &str) -> bool {
    let mut algorithms =
        registry::records().filter(|algorithm| algorithm.actions.iter().any(|action| action.id == kind));
    algorithms.any(|algorithm| accepts_target(algorithm, kind, node))
}
