//! Keeps drafts in `localStorage`, each under its history id.

use netsplit_lab::scenario::{from_value, json, to_value};
use web_sys::Storage;

use super::editor::Saved;
use crate::browser;

const KEY_PREFIX: &str = "netsplit-story-draft-";

fn storage() -> Option<Storage> {
    browser::window().local_storage().ok()?
}

/// Returns whether the browser has stored the draft.
pub fn save(id: &str, saved: &Saved) -> bool {
    storage()
        .is_some_and(|it| it.set_item(&format!("{KEY_PREFIX}{id}"), &json::compact(&to_value(saved))).is_ok())
}

pub fn load(id: &str) -> Option<Saved> {
    from_value(&json::parse(&browser::storage_get(&format!("{KEY_PREFIX}{id}"))?).ok()?).ok()
}

pub fn delete(id: &str) {
    let _ = storage().map(|it| it.remove_item(&format!("{KEY_PREFIX}{id}")));
}

/// Lists the drafts with their ids, newest first.
pub fn list() -> Vec<(String, Saved)> {
    let Some(storage) = storage() else { return Vec::new() };
    let id_at = |index| Some(storage.key(index).ok()??.strip_prefix(KEY_PREFIX)?.to_owned());
    let mut ids: Vec<String> = (0..storage.length().unwrap_or(0)).filter_map(id_at).collect();
    ids.sort_unstable();
    ids.into_iter().rev().filter_map(|id| load(&id).map(|saved| (id, saved))).collect()
}
