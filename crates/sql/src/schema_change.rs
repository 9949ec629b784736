//! Runs the statements that create, change and drop tables. Table locks are not simulated.

use crate::catalog::Catalog;
use crate::expr::Arithmetic;
use crate::syntax::SchemaChange;
use crate::{
    Database, Error, MAX_SESSIONS, Product, Row, SessionId, TableId, Transaction, Value, foreign_key,
};

impl Database {
    /// Runs as a transaction of its own. MySQL commits the session's open transaction first, even if the change fails.
    pub(crate) fn change_schema(&mut self, session: SessionId, change: &SchemaChange) -> Result<(), Error> {
        let mut catalog = self.store.catalog.clone();
        let result = catalog.change(change);
        let removes_table = self.tables().into_iter().any(|table| catalog.tables[table].is_dropped);
        let links_tables = catalog.references.len() > self.store.catalog.references.len();
        // A removal or a new foreign key waits for the table's users. On MySQL, an older snapshot also cannot read a new table.
        let is_in_the_way = |txn: &Transaction| match self.product() {
            product if txn.session == session => product == Product::Postgres,
            product => {
                ((removes_table || links_tables) && txn.has_queried)
                    || (product == Product::MySql && self.has_snapshot(txn.session))
            }
        };
        if (0..MAX_SESSIONS).filter_map(|other| self.current(other)).any(is_in_the_way) {
            return Err(Error::SchemaChangeInTransaction);
        }
        if !result.as_ref().is_err_and(Error::is_refusal) {
            self.commit(session)?;
        }
        result?;
        let rows = match change {
            SchemaChange::Constrain(added) if catalog.tables.len() > self.store.catalog.tables.len() => {
                self.store.catalog.find(&added.name).map(|old| self.rows_for(old, &catalog))
            }
            _ => None,
        };
        let rows = rows.transpose()?.unwrap_or_default();
        catalog.save_counters();
        self.store.catalog = catalog;
        let first = self.store.versions.len();
        self.store.load(self.store.catalog.tables.len().saturating_sub(1), &rows);
        self.server.engine_mut().load(&mut self.store, first);
        Ok(())
    }

    /// The rows of a table, if they satisfy the constraints of its successor, which is the last table of a new catalog.
    fn rows_for(&self, old: TableId, catalog: &Catalog) -> Result<Vec<Row>, Error> {
        let (table, product) = (&catalog.tables[catalog.tables.len() - 1].definition, self.product());
        let rows = self.store.committed_cells(old);
        for (count, row) in rows.iter().enumerate() {
            table.check(row, Arithmetic::for_writes(product))?;
            for index in table.declared_indexes() {
                let key = table.unique_key(index, row, product);
                if key.is_some()
                    && rows[..count].iter().any(|other| table.unique_key(index, other, product) == key)
                {
                    return Err(table.duplicate_key_error(index, row));
                }
            }
        }
        for reference in
            catalog.references.iter().filter(|it| it.is_validated && it.child == catalog.tables.len() - 1)
        {
            let parent = reference.parent.table;
            let parents = self.store.committed_cells(if parent == reference.child { old } else { parent });
            let ranks = |key: &[Value]| foreign_key::ranks(key, product);
            let keys = parents.iter().filter_map(|row| foreign_key::key(row, &reference.parent_columns));
            let keys: Vec<_> = keys.map(|key| ranks(&key)).collect();
            let mut wanted = rows.iter().filter_map(|row| reference.parent_key(catalog, row));
            if let Some(key) = wanted.find(|key| !keys.contains(&ranks(key))) {
                return Err(reference.missing_parent(catalog, &key));
            }
        }
        Ok(rows)
    }
}
