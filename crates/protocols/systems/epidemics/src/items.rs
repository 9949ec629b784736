//! What a site has.

use std::cell::Cell;
use std::ops::Deref;

use netsplit_sim::digest::Digest;
use netsplit_sim::small::Map;

use super::message::{Held, Version};
use super::rumor::Hot;

/// An item at a site.
#[derive(Clone, Copy, Debug, Default)]
pub struct Item {
    /// What it holds.
    pub held: Held,
    /// The cycle in which it came here.
    pub came: u64,
    /// The rumor about it, as long as the site spreads it.
    pub hot: Option<Hot>,
    /// A death certificate that is only kept in case something old returns.
    pub dormant: bool,
}

/// A site's items, by key. What is asked of all of them in every cycle and at every checkpoint is remembered until one changes:
/// of thousands of sites, most would have to be fetched from far away in memory for the same answer as before.
#[derive(Clone, Debug, Default)]
pub struct Items {
    all: Map<u64, Item>,
    summary: Cell<Option<Summary>>,
}

#[derive(Clone, Copy, Debug)]
struct Summary {
    digest: u64,
    spreads: bool,
}

impl Items {
    fn summary(&self) -> Summary {
        let make = || {
            let words = self.all.iter().flat_map(|(key, item)| {
                [*key, item.held.version.time, item.held.value.unwrap_or(0), u64::from(item.hot.is_some())]
            });
            let spreads = self.all.values().any(|item| item.hot.is_some());
            Summary { digest: Digest::new().all(words).end(), spreads }
        };
        let summary = self.summary.get().unwrap_or_else(make);
        self.summary.set(Some(summary));
        summary
    }

    /// A digest of what they hold and which of them are rumors.
    #[must_use]
    pub fn digest(&self) -> u64 {
        self.summary().digest
    }

    /// Whether the site spreads any of them.
    #[must_use]
    pub fn any_spreads(&self) -> bool {
        self.summary().spreads
    }

    /// All, to change them.
    pub fn change(&mut self) -> &mut Map<u64, Item> {
        self.summary.set(None);
        &mut self.all
    }

    /// The rumor about this version of a key, to count contacts.
    pub fn rumor(&mut self, key: u64, version: Version) -> Option<&mut Hot> {
        let item = self.all.get_mut(&key).filter(|item| item.held.version == version)?;
        item.hot.as_mut()
    }
}

impl Deref for Items {
    type Target = Map<u64, Item>;

    fn deref(&self) -> &Map<u64, Item> {
        &self.all
    }
}

impl FromIterator<(u64, Item)> for Items {
    fn from_iter<I: IntoIterator<Item = (u64, Item)>>(items: I) -> Self {
        Self { all: items.into_iter().collect(), summary: Cell::default() }
    }
}
