//! Lists, opens and saves items. A tab replaces only the version that it has seen, and otherwise saves a copy.

use std::cell::RefCell;

use netsplit_lab::scenario::json;
use netsplit_lab::small;
use serde_json::{Value, json};

use super::backup::SOLVED_PREFIX;
use super::item::{Item, Kind};
use super::{bookmark, migrate, storage};
use crate::ui::browser::{self, Listener};

thread_local! {
    /// The items as this tab last opened or saved them.
    static SEEN: RefCell<Vec<Item>> = const { RefCell::new(Vec::new()) };
    static RACE_LISTENER: Listener = Listener::new(&browser::window(), "storage", |event| _ = keep_overwritten(&event));
}

/// Lists the items of a kind, with the most recently changed one first.
pub(crate) fn list(kind: Kind) -> Vec<Item> {
    migrate::adopt_loose_work();
    let is_wanted = |key: &&String| Kind::split(key).is_some_and(|(other, _)| other == kind);
    let mut items: Vec<Item> =
        storage::keys().iter().filter(is_wanted).filter_map(|key| Item::load(key)).collect();
    small::sort_by_key(&mut items, |item| u64::MAX - item.changed().unwrap_or(0));
    items
}

/// Records that this tab's edits start from this version of an item.
pub(crate) fn open(item: &Item) {
    SEEN.with_borrow_mut(|seen| {
        seen.retain(|other| other.key() != item.key());
        seen.push(item.clone());
    });
}

/// Returns an item as this tab last opened or saved it.
pub(crate) fn seen(key: &str) -> Option<Item> {
    SEEN.with_borrow(|seen| seen.iter().find(|item| item.key() == key).cloned())
}

/// Creates an item or sets some of its fields, and returns it. It has a new id if another tab has changed it.
pub(crate) fn save(kind: Kind, id: &str, fields: &Value) -> Item {
    let key = kind.key(id);
    let before = seen(&key).unwrap_or_else(|| Item { kind, id: id.to_owned(), fields: json!({}) });
    let mut item = before.clone();
    for (name, value) in fields.as_object().into_iter().flatten() {
        item.fields[name] = value.clone();
    }
    let is_renamed = item.text("title") != before.text("title");
    let is_edited = is_renamed || !item.has_same_content(&before);
    let mut stored = Item::load(&key);
    let is_other_version =
        |stored: &Item| !stored.has_same_content(&before) && !stored.has_same_content(&item);
    if stored.as_ref().is_some_and(is_other_version) || storage::is_overtaken(&key) {
        if !is_edited {
            return item;
        }
        storage::forget_refused(&key);
        item.assign_new_id();
        item.fields["origin"] = "tab".into();
        stored = None;
    }
    if is_edited {
        item.mark_changed();
    }
    item.fields["based_on"] = stored.as_ref().and_then(Item::changed).into();
    // The first access installs the listener.
    RACE_LISTENER.with(|_| ());
    // Remember the item as it will be read back, because parsing may round a number.
    if let Some(parsed) = Item::parse(&item.key(), &json::compact(&item.fields)) {
        open(&parsed);
    }
    // The item may have been renamed elsewhere.
    if let Some(stored) = stored.filter(|stored| !is_renamed && stored.text("title") != item.text("title")) {
        item.fields["title"] = stored.text("title").into();
    }
    item.write();
    storage::retry();
    if is_edited {
        bookmark::set_last_edit(&item);
    }
    item
}

/// Saves this tab's version as a copy, if another tab has replaced it without having seen it. That can happen because
/// a write takes a moment to reach the other tabs.
fn keep_overwritten(event: &web_sys::Event) -> Option<()> {
    let field = |name: &str| js_sys::Reflect::get(event, &name.into()).ok()?.as_string();
    let key = storage::key_of(&field("key")?)?.to_owned();
    let (mut old, new) = (Item::parse(&key, &field("oldValue")?)?, Item::parse(&key, &field("newValue")?)?);
    let was_unseen = new.fields["based_on"] != old.fields["changed"] && !new.has_same_content(&old);
    if was_unseen && seen(&key)?.has_same_content(&old) {
        old.assign_new_id();
        old.fields["origin"] = "tab".into();
        old.write();
    }
    Some(())
}

pub(crate) fn delete(item: &Item) {
    storage::set(&item.key(), "");
    withdraw_from_continue(item);
    storage::retry();
}

/// If the home page offers to continue with a deleted or finished item, offers the latest unfinished one instead.
pub(crate) fn withdraw_from_continue(item: &Item) {
    if bookmark::forget(item) {
        let is_unfinished =
            |item: &Item| storage::get(&[SOLVED_PREFIX, item.text("task")].concat()).is_none();
        let latest = Kind::ALL.into_iter().flat_map(list).filter(is_unfinished).max_by_key(Item::changed);
        latest.iter().for_each(bookmark::set_last_edit);
    }
}
