//! A site's stored items.

use std::cell::Cell;
use std::ops::Deref;

use netsplit_sim::digest::Digest;
use netsplit_sim::small::Map;

use super::message::{Version, VersionedValue};
use super::rumor::Hot;

/// An item at a site.
#[derive(Clone, Copy, Debug, Default)]
pub struct Item {
    pub(crate) versioned: VersionedValue,
    /// The cycle in which the item arrived.
    pub arrival_cycle: u64,
    /// The rumor state, while the site is spreading the item.
    pub hot: Option<Hot>,
    /// Whether it is a dormant death certificate, kept only in case an older version reappears.
    pub(crate) dormant: bool,
}

/// A site's items, by key. The summary that every cycle and checkpoint needs is cached until an item changes,
/// which avoids CPU cache misses with thousands of sites.
#[derive(Clone, Debug, Default)]
pub(crate) struct Items {
    by_key: Map<u64, Item>,
    summary: Cell<Option<Summary>>,
}

#[derive(Clone, Copy, Debug)]
struct Summary {
    digest: u64,
    has_hot_rumors: bool,
}

impl Items {
    fn summary(&self) -> Summary {
        let compute = || {
            let words = self.by_key.iter().flat_map(|(key, item)| {
                [
                    *key,
                    item.versioned.version.time,
                    item.versioned.value.unwrap_or(0),
                    u64::from(item.hot.is_some()),
                ]
            });
            let has_hot_rumors = self.by_key.values().any(|item| item.hot.is_some());
            Summary { digest: Digest::new().all(words).end(), has_hot_rumors }
        };
        let summary = self.summary.get().unwrap_or_else(compute);
        self.summary.set(Some(summary));
        summary
    }

    /// Hashes the items and whether each is a hot rumor.
    pub(crate) fn digest(&self) -> u64 {
        self.summary().digest
    }

    /// Whether any item is a hot rumor.
    pub(crate) fn has_hot_rumors(&self) -> bool {
        self.summary().has_hot_rumors
    }

    /// Returns the items for mutation, and invalidates the summary.
    pub(crate) fn items_mut(&mut self) -> &mut Map<u64, Item> {
        self.summary.set(None);
        &mut self.by_key
    }

    /// The rumor state for this version of a key, for counting contacts.
    pub(crate) fn rumor(&mut self, key: u64, version: Version) -> Option<&mut Hot> {
        let item = self.by_key.get_mut(&key).filter(|item| item.versioned.version == version)?;
        item.hot.as_mut()
    }
}

impl Deref for Items {
    type Target = Map<u64, Item>;

    fn deref(&self) -> &Map<u64, Item> {
        &self.by_key
    }
}

impl FromIterator<(u64, Item)> for Items {
    fn from_iter<I: IntoIterator<Item = (u64, Item)>>(items: I) -> Self {
        Self { by_key: items.into_iter().collect(), summary: Cell::default() }
    }
}
