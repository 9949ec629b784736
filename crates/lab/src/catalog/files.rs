//! Tells what a file's text needs before it can be read as a scenario.
//!
//! These checks are part of the page's first download. [`import`](super::import), which does the converting, is not.

use netsplit_scenario::url_params::{UrlTarget, target};
use netsplit_scenario::{figure, json};

/// The top-level fields of which every scenario, lesson or exercise has at least one.
pub(super) const OWN_FIELDS: [&str; 4] = ["system", "systems", "preset", "exercise"];
/// The same for a scorecard.
const SCORECARD_FIELDS: [&str; 3] = ["scorecard", "rows", "columns"];
/// The same for the other YAML files that people are likely to open.
const OTHER_FIELDS: [&str; 6] = ["apiVersion", "kind", "groups", "services", "scrape_configs", "version"];

/// Returns whether the text is a link, a shortcut or a message with a link, and not a document that mentions a URL.
pub fn is_link(text: &str) -> bool {
    let text = text.trim();
    if text.starts_with("[InternetShortcut]") {
        return true;
    }
    let is_saved_page = text.starts_with('<') && text.contains(" data-onefile=");
    if is_saved_page || text.starts_with(['{', '[', '/']) || has_known_yaml_field(text) {
        return false;
    }
    // A bare link has the form `VERSION.PAYLOAD.CHECKSUM`.
    let has_version = text.split_once('.').is_some_and(|(version, payload)| {
        version.parse::<u32>().is_ok() && payload.starts_with(|c: char| !c.is_whitespace())
    });
    let has_marker = ["#s=", "s=1.", "scenario=", "src=http"].iter().any(|marker| text.contains(marker));
    let is_url = text.starts_with("http:") || text.starts_with("https:");
    has_version || is_url || (has_marker && target(text) != UrlTarget::Nothing)
}

/// Returns whether a document is meant to be a scorecard.
pub fn is_scorecard(document: &serde_json::Value) -> bool {
    SCORECARD_FIELDS.iter().any(|field| document.get(field).is_some())
}

/// Parses a JSON document if it takes a [figure's defaults](crate::run::figure_defaults): it has a `figure` section, and
/// has not been saved with a version.
pub fn as_figure(text: &str) -> Option<serde_json::Value> {
    // Nearly every document fails this cheap test, which saves parsing it twice.
    if !text.contains("\"figure\"") {
        return None;
    }
    json::parse(text).ok().filter(|it| it.get(figure::FIELD).is_some() && it.get("version").is_none())
}

/// Returns whether the text is anything but one of netsplit's own JSON documents.
pub fn needs_import(text: &str) -> bool {
    let document = json::parse(text);
    !document.is_ok_and(|document| OWN_FIELDS.iter().any(|field| document.get(field).is_some()))
}

/// Returns whether a line starts with a field that is typical of a YAML file. The YAML need not be valid.
pub(super) fn has_known_yaml_field(text: &str) -> bool {
    let mut keys = text.lines().filter_map(|line| line.trim_start().split_once(':'));
    keys.any(|(key, _)| {
        [&OWN_FIELDS[..], &SCORECARD_FIELDS, &OTHER_FIELDS].iter().any(|it| it.contains(&key))
    })
}
