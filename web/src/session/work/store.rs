//! Lists, opens and saves items. A tab replaces only the version that it has seen, and otherwise saves a copy.

use std::cell::RefCell;

use netsplit_lab::scenario::json;
use netsplit_lab::small;
use serde_json::{Value, json};

use super::item::{Item, Kind};
use super::kinds::WorkKind;
use super::{bookmark, device, migrate, storage};

thread_local! {
    /// The items as this tab last opened or saved them.
    static SEEN: RefCell<Vec<Item>> = const { RefCell::new(Vec::new()) };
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
    let is_other_version = |stored: &Item| {
        let is_renamed_twice =
            is_renamed && [&before, &item].iter().all(|it| it.text("title") != stored.text("title"));
        is_renamed_twice || !(stored.has_same_content(&before) || stored.has_same_content(&item))
    };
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
    // Remember the item as it will be read back, because parsing may round a number.
    if let Some(parsed) = Item::parse(&item.key(), &json::compact(&item.fields)) {
        open(&parsed);
    }
    // The item may have been renamed elsewhere.
    if let Some(stored) = stored.filter(|stored| !is_renamed && stored.titles() != item.titles()) {
        item.copy_titles(&stored);
    }
    item.write();
    storage::retry();
    if is_edited {
        bookmark::set_last_edit(&item);
    }
    item
}

fn is_same_work(item: &Item, other: &Item) -> bool {
    other.has_same_content(item) && (other.id == item.id || other.changed() == item.changed())
}

/// Returns whether `other` is the same work as `item`, under the same title or a later one.
pub(super) fn is_covered_by(item: &Item, other: &Item) -> bool {
    is_same_work(item, other) && other.titles().starts_with(&item.titles())
}

/// Merges a version from an import, another tab or the trash into the `existing` items. Returns it as it is now stored,
/// or `None` if they already had it.
///
/// If the same work is there under an earlier title, it is renamed. Any other version is kept beside the stored one.
pub(super) fn add(mut item: Item, origin: Option<&str>, existing: &mut [Item]) -> Option<Item> {
    if existing.iter().any(|other| is_covered_by(&item, other)) {
        return None;
    }
    if let Some(other) = existing.iter_mut().find(|other| is_covered_by(other, &item)) {
        other.copy_titles(&item);
        write_renamed(other);
        return Some(other.clone());
    }
    if storage::get(&item.key()).is_some() {
        item.assign_new_id();
        if let Some(origin) = origin {
            item.fields["origin"] = origin.into();
        }
    }
    item.write();
    Some(item)
}

/// Stores an item whose title has changed, and updates its bookmark.
pub(crate) fn write_renamed(item: &Item) {
    item.write();
    if bookmark::forget(item) {
        bookmark::set_last_edit(item);
    }
}

/// Handles another tab's write under `name`. That tab may not have seen this tab's version, either because the browser
/// refused it or because a write takes a moment to reach the other tabs.
pub(crate) fn reconcile(name: &str, old: Option<&str>, new: Option<&str>) -> Option<()> {
    let key = storage::key_of(name)?;
    let (kind, id) = WorkKind::split(key)?;
    let WorkKind::Item(item_kind) = kind else {
        // Whatever was removed stays removed, such as a lesson's record after the reader of an embed has started over.
        if kind == WorkKind::Lessons && device::is_embedded() {
            return None;
        }
        storage::get(key)?;
        storage::merge(kind, id, old.or(new)?);
        return Some(());
    };
    let unseen = if storage::is_overtaken(key) {
        Item::load(key).inspect(|_| storage::forget_refused(key))?
    } else {
        let (old, new) = (Item::parse(key, old?)?, Item::parse(key, new?)?);
        let was_unseen = new.fields["based_on"] != old.fields["changed"] && !new.has_same_content(&old);
        (was_unseen && seen(key)?.has_same_content(&old)).then_some(old)?
    };
    add(unseen, Some("tab"), &mut list(item_kind));
    Some(())
}

pub(crate) fn delete(item: &Item) {
    storage::set(WorkKind::Item(item.kind), &item.id, "");
    withdraw_from_continue(item);
    storage::retry();
}

/// If the home page offers to continue with a deleted or finished item, offers the latest unfinished one instead.
pub(crate) fn withdraw_from_continue(item: &Item) {
    if bookmark::forget(item) {
        let is_unfinished = |item: &Item| storage::get(&WorkKind::Solved.key(item.text("task"))).is_none();
        let latest = Kind::ALL.into_iter().flat_map(list).filter(is_unfinished).max_by_key(Item::changed);
        latest.iter().for_each(bookmark::set_last_edit);
    }
}
