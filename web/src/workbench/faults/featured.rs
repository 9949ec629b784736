//! The actions that are as central to a system as its faults, such as killing an executor or paying a shop.
//!
//! They have buttons in the inspector, and come first in a node's menu.

use netsplit_lab::capabilities::FeaturedAction;
use netsplit_lab::capabilities_of;
use netsplit_lab::scenario::catalogue::ActionDecl;

use crate::session::run::model::Run;
use crate::session::settings::params;

/// Looks up a kind of action among those that the run's system features.
pub fn find_featured(run: &Run, kind: &str) -> Option<&'static FeaturedAction> {
    capabilities_of(&run.scenario).featured_actions.iter().find(|action| action.id == kind)
}

/// Lists the featured actions of the run's system.
pub fn featured_actions(run: &Run) -> impl Iterator<Item = &ActionDecl> {
    let actions = params::algorithm_of(&run.catalog, &run.scenario)
        .into_iter()
        .flat_map(|algorithm| &algorithm.actions);
    actions.filter(|action| find_featured(run, &action.kind).is_some())
}

/// Returns whether an action can be used at the playhead. A remedy is available only while the system proposes it.
pub fn is_available(run: &Run, kind: &str) -> bool {
    find_featured(run, kind).is_none_or(|action| !action.only_as_remedy)
        || run.panels.remedy.as_ref().is_some_and(|remedy| remedy.action == kind)
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;
    use netsplit_lab::scenario::Scenario;

    use super::*;

    #[test]
    fn featured_actions_and_their_roles_exist() {
        for pattern in &catalog().patterns {
            for algorithm in &pattern.algorithms {
                for action in capabilities_of(&Scenario::new(&pattern.id, &algorithm.id)).featured_actions {
                    let has_role = |id: &&str| algorithm.roles.iter().any(|role| role.id == *id);
                    assert!(algorithm.actions.iter().any(|decl| decl.kind == action.id), "{}", action.id);
                    assert!(action.offered_by.iter().all(has_role), "{}", action.id);
                }
            }
        }
    }
}
