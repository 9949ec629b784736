//! Links that reproduce a moment of a run.

use netsplit_scenario::link::encode_json;
use netsplit_scenario::{Scenario, encode, json};

use crate::catalog::declarations::catalog;
use crate::catalog::gallery::has_gallery_texts;
use crate::catalog::redaction::shared_document;

/// Encodes `scenario` as a URL fragment (`#s=1.…`) that reproduces the run and its view. It has no secrets from a
/// pasted file.
pub fn link(scenario: Scenario) -> String {
    format!("#s={}", encode_json(&json::compact(&shared_document(&shortened(scenario)))))
}

/// Like [`link`], but with the whole text of pasted files. It is only for the user's own storage.
pub fn private_link(scenario: Scenario) -> String {
    format!("#s={}", encode(&shortened(scenario)))
}

fn shortened(mut scenario: Scenario) -> Scenario {
    // A story id would replace the user's edited texts with the gallery's.
    if scenario.view.story.is_some() && !has_gallery_texts(&scenario) {
        scenario.view.story = None;
    }
    // The gallery has them, so they would only lengthen the link.
    if scenario.view.story.is_some() {
        scenario.remove_unasked_predictions();
    }
    catalog().leave_out_defaults(&mut scenario);
    scenario
}

/// Returns whether a URL is of no use on another computer, because it names a file or this computer itself.
pub fn is_local_url(url: &str) -> bool {
    let url = url.to_ascii_lowercase();
    let authority = url.split(['/', '?', '#']).nth(2).unwrap_or_default();
    let host = authority.split(':').next().unwrap_or_default().trim_end_matches('.');
    let is_loopback = host.starts_with("127.") && host.split('.').all(|part| part.parse::<u8>().is_ok());
    url.starts_with("file:")
        || is_loopback
        || host == "0.0.0.0"
        || host.rsplit('.').next() == Some("localhost")
        || ["[::1]", "[::]"].iter().any(|address| authority.starts_with(address))
}
