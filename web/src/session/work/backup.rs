//! The file with all of the user's work: `{"netsplit_work": 1, "entries": {KEY: TEXT}}`.

use netsplit_lab::scenario::json;
use serde_json::{Map, Value, json};

use super::bookmark::{self, Bookmark};
use super::item::{Item, Kind};
use super::kinds::{Section, WorkKind};
use super::{migrate, storage, store};
use crate::ui::browser;

/// The field with the version of the file's format.
const VERSION_FIELD: &str = "netsplit_work";
const VERSION: u64 = 1;

/// The changes that an import has made.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Imported {
    /// The number of items that were added or renamed.
    pub(crate) item_count: u64,
    pub(crate) has_progress: bool,
}

/// Returns whether the browser has refused to store some work, which would be lost with the page.
pub(crate) fn has_unsaved_work() -> bool {
    storage::refused_keys().iter().any(|key| WorkKind::split(key).is_some_and(|it| it.0.section().is_some()))
}

/// Returns false for an item that cannot be read.
fn is_intact(key: &str, text: &str) -> bool {
    Kind::split(key).is_none() || Item::parse(key, text).is_some()
}

/// Returns whether a file looks like a backup, even a truncated one.
pub(crate) fn is_backup(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains(&format!("\"{VERSION_FIELD}\""))
}

pub(crate) fn download() {
    browser::download_text(&export(), "netsplit-work.json", "application/json");
}

/// Returns the backup, which includes the work that the browser has refused to store.
pub(crate) fn export() -> String {
    migrate::adopt_loose_work();
    let mut entries = Map::new();
    for key in storage::keys().into_iter().filter(|key| WorkKind::split(key).is_some()) {
        if let Some(text) = storage::get(&key).filter(|text| is_intact(&key, text)) {
            entries.insert(key, Value::from(text));
        }
    }
    // The version comes first, so that a truncated file can be recognized.
    format!("{{\"{VERSION_FIELD}\": {VERSION}, \"entries\": {}}}\n", json::pretty(&json!(entries)))
}

/// Merges a backup into this browser's work, or returns the id of the message that says why it cannot be read.
pub(crate) fn import(text: &str) -> Result<Imported, &'static str> {
    let file = json::parse(text).unwrap_or_default();
    if file[VERSION_FIELD].as_u64() > Some(VERSION) {
        return Err("work-file-newer");
    }
    let is_readable = |(key, text): (&String, &Value)| text.as_str().is_some_and(|text| is_intact(key, text));
    let entries = file["entries"].as_object().filter(|it| it.iter().all(is_readable));
    let (mut existing, mut imported) = (Kind::ALL.map(store::list).concat(), Imported::default());
    let mut has_course = false;
    for (key, text) in entries.ok_or("work-file-damaged")? {
        let Some(((kind, id), text)) = WorkKind::split(key).zip(text.as_str()) else { continue };
        if let Some(item) = Item::parse(key, text) {
            imported.item_count += u64::from(store::add(item, Some("import"), &mut existing).is_some());
        } else if storage::merge(kind, id, text) {
            imported.has_progress |= kind.section().is_some();
            has_course |= kind.section() == Some(Section::Course);
        }
    }
    // Earlier backups have no bookmarks.
    if has_course && Bookmark::load(bookmark::LESSON).is_none() {
        Bookmark::course().save();
    }
    Ok(imported)
}
