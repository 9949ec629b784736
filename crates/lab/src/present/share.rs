//! Links that reproduce a moment of a run.

use netsplit_scenario::{Scenario, encode};

use crate::catalog::declarations::catalog;
use crate::catalog::gallery::has_gallery_texts;

/// Encodes `scenario` as a URL fragment (`#s=1.…`) that reproduces the run and its view.
pub fn link(mut scenario: Scenario) -> String {
    // A story id would replace the user's edited texts with the gallery's.
    if scenario.view.story.is_some() && !has_gallery_texts(&scenario) {
        scenario.view.story = None;
    }
    catalog().leave_out_defaults(&mut scenario);
    format!("#s={}", encode(&scenario))
}
