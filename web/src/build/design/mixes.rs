//! Keeps the users' weights while they can reach no endpoint, as when a load balancer is being replaced. A document
//! cannot hold weights for endpoints that are out of reach.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::{Design, Part};

/// Each group of users, as it was when it last reached an endpoint.
#[derive(Default)]
pub(super) struct SavedMixes(Vec<Part>);

impl SavedMixes {
    /// Saves the mixes of the design `before` an edit, and restores those of the users that the edit has reconnected.
    pub fn carry_over(&mut self, before: &Design, edited: &mut Scenario) {
        let Some(mut design) = edited.design() else { return };
        for part in &before.parts {
            if !before.endpoints_behind(&part.name).is_empty() {
                self.0.retain(|saved| saved.name != part.name);
                if !part.mix.is_empty() {
                    self.0.push(part.clone());
                }
            } else if let Some(saved) = self.0.iter().find(|saved| saved.name == part.name)
                && saved.mix.keys().all(|name| design.endpoints_behind(&part.name).contains(&name.as_str()))
                && let Some(users) = design.part_mut(&part.name)
            {
                users.mix.clone_from(&saved.mix);
                edited.set_design(&design);
            }
        }
    }
}
