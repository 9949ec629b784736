//! The records of InnoDB's indexes. Those of the clustered index are the rows. A secondary index has records of its own,
//! which a change marks as deleted instead of removing them.

use std::sync::Arc;

use super::lock_table::Record;
use crate::catalog::Key;
use crate::ranges::Position;
use crate::store::Store;
use crate::{IndexId, TxnId, VersionId};

/// An index record in its present state.
#[derive(Clone, Debug)]
pub(crate) struct IndexRecord {
    pub index: IndexId,
    pub key: Arc<Key>,
    /// False if it is marked as deleted.
    pub is_live: bool,
    /// The version of its row that last changed it.
    pub version: VersionId,
}

impl IndexRecord {
    pub(crate) fn record(&self) -> Record {
        Record { index: self.index, id: Some(self.key.id) }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Indexes {
    /// Each state that a secondary record has had and that was not undone, oldest first.
    changes: Vec<IndexRecord>,
}

impl Indexes {
    pub(crate) fn change(&mut self, record: IndexRecord) {
        self.changes.push(record);
    }

    /// Undoes the last change that a version made to a secondary index, and returns it.
    pub(crate) fn undo(&mut self, version: VersionId) -> Option<IndexRecord> {
        let position = self.changes.iter().rposition(|change| change.version == version)?;
        Some(self.changes.remove(position))
    }

    /// All records of an index, in order.
    pub(crate) fn records(&self, store: &Store, index: IndexId) -> Vec<IndexRecord> {
        let table = &store.catalog.tables[index.table];
        if index.number == 0 {
            let record = |key: &Arc<Key>, version| IndexRecord {
                index,
                key: key.clone(),
                is_live: store.row(version).is_some(),
                version,
            };
            return table.rows.iter().map(|row| record(&row.key, row.newest)).collect();
        }
        let latest =
            |key: &Arc<Key>| self.changes.iter().rfind(|it| it.index == index && it.key.id == key.id);
        table.keys[index.number].iter().filter_map(latest).cloned().collect()
    }

    pub(crate) fn get(&self, store: &Store, record: Record) -> Option<IndexRecord> {
        self.records(store, record.index).into_iter().find(|other| other.record() == record)
    }

    pub(crate) fn first_above(
        &self,
        store: &Store,
        index: IndexId,
        position: &Position,
    ) -> Option<IndexRecord> {
        self.records(store, index).into_iter().find(|record| position.is_below(&record.key.ranks))
    }

    /// The record that has the gap around a position below it.
    pub(crate) fn successor(&self, store: &Store, index: IndexId, position: &Position) -> Record {
        Record { index, id: self.first_above(store, index, position).map(|record| record.key.id) }
    }

    /// The open transaction that has changed a record, and therefore has an implicit lock on it.
    pub(crate) fn writer(&self, store: &Store, record: Record) -> Option<TxnId> {
        Some(store.versions[self.get(store, record)?.version].xmin).filter(|&txn| store.is_active(txn))
    }
}
