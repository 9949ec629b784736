//! Loads the gallery of built-in scenarios, and finds the one that plays on a first visit.

use std::fs;
use std::path::{Path, PathBuf};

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
/// whose lines have the form `PATTERN SCENARIO_ID`. A pattern is a family of systems, as in
/// `replication one-primary`.
pub fn default_scenario_id() -> Result<String> {
    let starts = read_web_file("starts.txt")?;
    let first_entry = starts.lines().next().and_then(|line| line.split_once(' '));
    let (_pattern, id) = first_entry.ok_or("web/starts.txt: the first line has no scenario id")?;
    Ok(id.to_owned())
}

/// Returns the folder name of the system that contains the default scenario.
pub fn default_system() -> Result<String> {
    let id = default_scenario_id()?;
    let systems_dir = root().join("crates/protocols/systems");
    let files = story_files(&systems_dir).map_err(|error| format!("{}: {error}", systems_dir.display()))?;
    for file in files {
        // The path ends in `SYSTEM/stories/ID.json`.
        if file.file_stem().is_some_and(|stem| *stem == *id)
            && let Some(system) = file.ancestors().nth(2).and_then(Path::file_name)
        {
            return Ok(system.to_string_lossy().into_owned());
        }
    }
    Err(format!("web/starts.txt: no system has a scenario named {id}"))
}

/// Lists the files in each system's `stories` folder.
fn story_files(systems_dir: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for system in fs::read_dir(systems_dir)? {
        let folder = system?.path().join("stories");
        if folder.is_dir() {
            for story in fs::read_dir(folder)? {
                files.push(story?.path());
            }
        }
    }
    Ok(files)
}
