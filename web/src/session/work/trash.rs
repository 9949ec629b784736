//! [`Trash`]: the deleted items that the user can still restore.

use super::item::{Item, Kind};
use super::store;

#[derive(Clone, Default)]
pub(crate) struct Trash(Vec<Item>);

/// A row of the Your work page.
pub(crate) struct Listed {
    pub(crate) item: Item,
    pub(crate) is_deleted: bool,
}

impl Trash {
    pub(crate) fn delete(&mut self, item: Item) {
        store::delete(&item);
        self.0.retain(|earlier| !store::is_covered_by(earlier, &item));
        self.0.push(item);
    }

    /// Stores a deleted item again, and returns it. An import or another tab may have stored a version in the meantime.
    pub(crate) fn restore(&mut self, item: Item) -> Option<Item> {
        self.0.retain(|other| *other != item);
        let mut existing = store::list(item.kind);
        store::add(item, None, &mut existing)
    }

    /// Lists the stored items of a kind, together with the deleted ones that have not come back.
    pub(crate) fn list(&self, kind: Kind) -> Vec<Listed> {
        let stored = store::list(kind);
        let is_missing = |item: &&Item| !stored.iter().any(|other| store::is_covered_by(item, other));
        let mut rows =
            Vec::from_iter(stored.iter().map(|item| Listed { item: item.clone(), is_deleted: false }));
        for item in self.0.iter().filter(|item| item.kind == kind).filter(is_missing) {
            let index = rows.partition_point(|row| row.item.changed() > item.changed());
            rows.insert(index, Listed { item: item.clone(), is_deleted: true });
        }
        rows
    }
}
