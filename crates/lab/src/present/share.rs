//! Links that reproduce a moment of a run.

use netsplit_scenario::{Scenario, encode};

use crate::catalog::declarations::catalog;
use crate::catalog::gallery::has_gallery_texts;

/// What follows a page's address to come to the moment that a scenario is the record of: `#s=1.…`.
#[must_use]
pub fn link(mut scenario: Scenario) -> String {
    // Who has written other texts means them.
    if scenario.view.story.is_some() && !has_gallery_texts(&scenario) {
        scenario.view.story = None;
    }
    catalog().leave_out_defaults(&mut scenario);
    format!("#s={}", encode(&scenario))
}
