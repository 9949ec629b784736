//! Finds the user's own work by its title.

use super::entries::{Entry, Kind, Target};
use super::index::{Answer, Group};
use crate::session::work::item::{self, Item};
use crate::session::work::store;
use crate::site::pages::search::{Coverage, Document, find};

const MAX_ENTRIES: usize = 5;

/// Adds the matching items to an answer, after the site's own results if those match fully.
pub(super) fn extend(answer: &mut Answer, query: &str) {
    let items = item::Kind::ALL.map(store::list).concat();
    let documents: Vec<Document> =
        items.iter().map(|item| Document::new(&item.key(), &[(8, item.title())])).collect();
    let results = find(&documents, &[], query);
    if results.coverage != Coverage::Full || results.hits.is_empty() {
        return;
    }
    let entry = |item: &Item| Entry::new(item.kind.icon_id(), item.title(), "", Target::Url(item.address()));
    let entries = results.hits.iter().take(MAX_ENTRIES).map(|hit| entry(&items[hit.index])).collect();
    let position = if answer.coverage == Coverage::Full { answer.groups.len() } else { 0 };
    answer.groups.insert(position, Group { kind: Kind::Work, entries });
    answer.coverage = Coverage::Full;
}
