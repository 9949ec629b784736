//! The file with all of the user's work: `{"netsplit_work": 1, "entries": {KEY: TEXT}}`.

use netsplit_lab::scenario::json;
use serde_json::{Map, Value, json};

use super::item::{Item, Kind};
use super::{migrate, storage};
use crate::ui::browser;

/// The field with the version of the file's format.
pub(crate) const VERSION_FIELD: &str = "netsplit_work";
pub(crate) const VERSION: u64 = 1;

/// The storage key of the progress through the course.
pub(crate) const PROGRESS_KEY: &str = "lessons";
/// The storage key of the results in practice problems.
pub(crate) const PRACTICE_KEY: &str = "practice";
/// The storage key of the exercise files that the user has opened, as a JSON object of texts by id.
pub(crate) const EXERCISE_FILES_KEY: &str = "exercise-files";
/// The starts of the storage keys of a lesson's answers, a challenge's settings, and the mark of a solved exercise.
pub(crate) const ATTEMPT_PREFIX: &str = "attempt-";
pub(crate) const SETTINGS_PREFIX: &str = "challenge-settings-";
pub(crate) const SOLVED_PREFIX: &str = "solved-";

/// Returns whether a storage key holds work, as opposed to a preference or a bookmark.
pub(crate) fn is_work(key: &str) -> bool {
    Kind::split(key).is_some()
        || [PROGRESS_KEY, PRACTICE_KEY, EXERCISE_FILES_KEY].contains(&key)
        || [ATTEMPT_PREFIX, SETTINGS_PREFIX, SOLVED_PREFIX].iter().any(|prefix| key.starts_with(prefix))
}

/// Returns whether the browser has refused to store some work, which would be lost with the page.
pub(crate) fn has_unsaved_work() -> bool {
    storage::refused_keys().iter().any(|key| is_work(key))
}

/// Returns false for an item that cannot be read.
pub(crate) fn is_intact(key: &str, text: &str) -> bool {
    Kind::split(key).is_none() || Item::parse(key, text).is_some()
}

/// Returns whether a file looks like a backup, even a truncated one.
pub(crate) fn is_backup(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains(&format!("\"{VERSION_FIELD}\""))
}

/// Downloads the backup, which includes the work that the browser has refused to store.
pub(crate) fn download() {
    migrate::adopt_loose_work();
    let mut entries = Map::new();
    for key in storage::keys().into_iter().filter(|key| is_work(key)) {
        if let Some(text) = storage::get(&key)
            && is_intact(&key, &text)
        {
            entries.insert(key, Value::from(text));
        }
    }
    // The version comes first, so that a truncated file can be recognized.
    let text =
        format!("{{\"{VERSION_FIELD}\": {VERSION}, \"entries\": {}}}\n", json::pretty(&json!(entries)));
    browser::download_text(&text, "netsplit-work.json", "application/json");
}
