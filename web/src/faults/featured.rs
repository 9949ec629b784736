//! The actions that are as central to a system as its faults, such as killing an executor or paying a shop.
//!
//! They have buttons in the palette and in the inspector, and come first in a node's context menu.

use netsplit_lab::scenario::catalogue::ActionDecl;

use crate::run::model::Run;
use crate::setup::params;

const SUBMIT_JOB: &str = "submit_job";

/// Each featured kind of action, with the roles of the nodes that offer it. An action that takes a node needs
/// none, because it is offered by the nodes that it accepts.
const FEATURED: [(&str, &[&str]); 6] = [
    ("kill_executor", &[]),
    (SUBMIT_JOB, &["driver", "jobmanager"]),
    ("pay", &["customer", "shop"]),
    ("spend_again", &["customer"]),
    ("stop_mining", &[]),
    ("start_mining", &[]),
];

/// Returns the roles of the nodes that offer this kind of action, or `None` if it is not featured.
pub fn offering_roles(kind: &str) -> Option<&'static [&'static str]> {
    FEATURED.iter().find(|(featured, _)| *featured == kind).map(|(_, roles)| *roles)
}

/// Lists the featured actions of the run's system.
pub fn featured_actions(run: &Run) -> impl Iterator<Item = &ActionDecl> {
    let actions = params::algorithm_of(&run.catalog, &run.scenario)
        .into_iter()
        .flat_map(|algorithm| &algorithm.actions);
    actions.filter(|action| offering_roles(&action.kind).is_some())
}

/// Returns whether an action can be used at the playhead. A job is submitted again only after it has failed.
pub fn is_available(run: &Run, kind: &str) -> bool {
    kind != SUBMIT_JOB || run.panels.remedy.as_ref().is_some_and(|remedy| remedy.action == kind)
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;

    use super::*;

    #[test]
    fn every_featured_role_belongs_to_a_system_with_that_action() {
        let algorithms = || catalog().patterns.iter().flat_map(|pattern| &pattern.algorithms);
        for (kind, roles) in FEATURED {
            let owners = || {
                algorithms().filter(|algorithm| algorithm.actions.iter().any(|action| action.kind == kind))
            };
            let has_role =
                |role: &&str| owners().any(|owner| owner.roles.iter().any(|other| other.id == *role));
            assert!(roles.iter().all(has_role), "{kind}");
        }
    }
}
