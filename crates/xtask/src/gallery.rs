//! Loads the gallery of built-in scenarios, and finds the one that plays on a first visit.

use crate::Result;
use crate::workspace::{read_web_file, root};

/// A built-in scenario.
pub struct Scenario {
    pub id: String,
    /// The scenario document in English, on one line.
    pub json: String,
}

/// Loads all scenarios, sorted by id.
pub fn load() -> Result<Vec<Scenario>> {
    let english = netsplit_words::load(&root(), netsplit_words::ENGLISH)?;
    let entries = english.gallery.lines().filter_map(|line| line.split_once('\t'));
    Ok(entries.map(|(id, json)| Scenario { id: id.to_owned(), json: json.to_owned() }).collect())
}

/// Returns the id of the scenario that plays on a first visit. It is on the first line of `web/starts.txt`,
/// whose lines have the form `PATTERN SCENARIO_ID LESSON_ID`. A pattern is a family of systems, as in
/// `replication one-primary lesson-write-vanishes`.
pub fn default_scenario_id() -> Result<String> {
    let starts = read_web_file("starts.txt")?;
    let id = starts.split(' ').nth(1).ok_or("web/starts.txt: the first line has no scenario id")?;
    Ok(id.to_owned())
}
