//! The tables that exist, with their keys and counters, and the statements that change them.

use std::sync::Arc;

use crate::engine::insertion_sort;
use crate::foreign_key::Reference;
use crate::query::Query;
use crate::syntax::{self, SchemaChange};
use crate::value::{Rank, Type};
use crate::{Error, IndexId, MAX_TABLES, Product, Table, TableId, Value, VersionId, bind};

/// The values of an index record, and the id that stands for them in locks and versions.
#[derive(Debug)]
pub(crate) struct Key {
    pub id: i32,
    pub values: Vec<Value>,
    pub ranks: Vec<Rank>,
}

#[derive(Clone, Debug)]
pub(crate) struct StoredRow {
    pub key: Arc<Key>,
    pub newest: VersionId,
}

#[derive(Clone, Debug)]
pub(crate) struct StoredTable {
    pub definition: Arc<Table>,
    pub is_dropped: bool,
    is_used: bool,
    /// In the order of their keys. Deleted rows are never purged.
    pub rows: Vec<StoredRow>,
    /// For each index, every key that it has had, in order.
    pub keys: Vec<Vec<Arc<Key>>>,
    /// The next generated id. A rollback does not take one back.
    pub next_id: i64,
    /// That id as of the last commit, which is what a crash leaves.
    pub saved_next_id: i64,
    pub next_row_number: i64,
}

impl StoredTable {
    pub(crate) fn new(definition: Arc<Table>, next_id: i64) -> Self {
        Self {
            keys: vec![Vec::new(); definition.indexes.len()],
            definition,
            is_dropped: false,
            is_used: false,
            rows: Vec::new(),
            next_id,
            saved_next_id: next_id,
            next_row_number: 1,
        }
    }

    pub(crate) fn key(&self, index: usize, id: i32) -> Option<&Arc<Key>> {
        self.keys[index].iter().find(|key| key.id == id)
    }

    pub(crate) fn set_newest(&mut self, id: i32, version: Option<VersionId>) {
        self.rows.retain(|row| row.key.id != id);
        if let Some((key, newest)) = self.key(0, id).cloned().zip(version) {
            let position = self.rows.partition_point(|row| row.key.ranks < key.ranks);
            self.rows.insert(position, StoredRow { key, newest });
        }
    }

    /// Completes the cells of a new row with its hidden number, if it needs one.
    pub(crate) fn number_row(&mut self, cells: &mut Vec<Value>) {
        if self.definition.has_row_numbers() {
            cells.push(Value::Integer(self.next_row_number));
            self.next_row_number += 1;
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Catalog {
    pub product: Product,
    /// A table keeps its place when it is dropped.
    pub tables: Vec<StoredTable>,
    /// The foreign keys of the tables that exist, in the order in which the product checks them.
    pub references: Vec<Reference>,
    /// The seconds that `now()` has advanced: one for each write to a table with timestamps.
    pub clock: u32,
    pub saved_clock: u32,
}

impl Catalog {
    fn existing(&self) -> impl DoubleEndedIterator<Item = TableId> {
        (0..self.tables.len()).filter(|&table| !self.tables[table].is_dropped)
    }

    /// The tables that exist. Beside other tables, the example table is listed only once a query has used it.
    pub(crate) fn listed(&self) -> Vec<TableId> {
        let is_shown = |&table: &TableId| {
            !self.tables[table].definition.is_example
                || self.tables[table].is_used
                || self.existing().count() == 1
        };
        self.existing().filter(is_shown).collect()
    }

    /// A table's own name comes before the example table's second name.
    pub(crate) fn find(&self, name: &str) -> Option<TableId> {
        self.existing().rfind(|&table| {
            let definition = &self.tables[table].definition;
            definition.name.eq_ignore_ascii_case(name) || definition.has_alias(name)
        })
    }

    pub(crate) fn bind(&self, query: &syntax::Query) -> Result<Query, Error> {
        let table = self.find(&query.table).ok_or_else(|| Error::UnknownTable(query.table.clone()))?;
        bind::query(query, table, &self.tables[table].definition, self.product, self.clock)
    }

    pub(crate) fn note_use(&mut self, query: &Query) {
        self.tables[query.table_id].is_used = true;
        let has_timestamp = query.table.columns.iter().any(|column| column.kind == Type::Timestamp);
        if has_timestamp && !query.is_select() {
            self.clock += 1;
        }
    }

    pub(crate) fn save_counters(&mut self) {
        self.saved_clock = self.clock;
        self.tables.iter_mut().for_each(|table| table.saved_next_id = table.next_id);
    }

    /// The key that a row has in an index. Keys that the product considers equal share one id.
    pub(crate) fn key_of(&mut self, index: IndexId, row: &[Value]) -> Arc<Key> {
        let table = &mut self.tables[index.table];
        let values: Vec<_> =
            table.definition.record_columns(index.number).iter().map(|&it| row[it].clone()).collect();
        let ranks: Vec<_> = values.iter().map(|value| value.rank(self.product)).collect();
        let keys = &mut table.keys[index.number];
        let place = keys.binary_search_by(|key| key.ranks.cmp(&ranks)).unwrap_or_else(|place| {
            // The example table uses its `id` column. Other tables number their keys as they appear.
            let id = match row[0].as_int() {
                Some(id) if table.definition.is_example => id,
                _ => keys.len() as i32 + 1,
            };
            keys.insert(place, Arc::new(Key { id, values, ranks }));
            place
        });
        keys[place].clone()
    }

    /// After an error, the catalog may be partly changed. A table with new constraints is a new one, without its rows.
    pub(crate) fn change(&mut self, change: &SchemaChange) -> Result<(), Error> {
        match change {
            SchemaChange::Create(definition) => {
                let table = Arc::new(bind::table(definition, self.product)?);
                match self.find(&definition.name) {
                    // A script does not know about the example table, so that one makes way.
                    Some(other) if self.tables[other].definition.is_example => self.drop_table(other),
                    Some(_) if definition.if_not_exists => return Ok(()),
                    Some(_) => return Err(Error::TableExists(definition.name.clone())),
                    None => {}
                }
                if self.existing().filter(|&it| !self.tables[it].definition.is_example).count() >= MAX_TABLES
                {
                    return Err(Error::TooManyTables);
                }
                self.tables.push(StoredTable::new(table, definition.first_id.unwrap_or(1).max(1).into()));
            }
            SchemaChange::Constrain(added) => {
                let old = self.find(&added.name).ok_or_else(|| Error::UnknownTable(added.name.clone()))?;
                match added.index_names().find(|name| added.is_create_index && self.is_taken(name, old)) {
                    Some(_) if added.if_not_exists => return Ok(()),
                    Some(name) => return Err(Error::IndexExists(name.clone())),
                    None => {}
                }
                let StoredTable { definition, rows, next_id, .. } = &self.tables[old];
                let mut table = bind::constrained(definition, added, self.product)?;
                let builds_index = table.indexes != definition.indexes;
                table.counted_rows = if builds_index { rows.len() } else { definition.counted_rows };
                self.tables.push(StoredTable::new(table.into(), *next_id));
                self.drop_table(old);
            }
            SchemaChange::Drop { tables, if_exists, cascades } => {
                let find = |name: &String| self.find(name).ok_or_else(|| Error::NoTableToDrop(name.clone()));
                let found = tables.iter().map(find).filter(|table| table.is_ok() || !if_exists);
                let dropped = found.collect::<Result<Vec<_>, _>>()?;
                while let Some(child) = self.other_child(&dropped) {
                    let mut table = Table::clone(&self.tables[child].definition);
                    if !cascades || self.product == Product::MySql {
                        return Err(Error::DropOfParent(table.name));
                    }
                    let keys = &mut table.source.foreign_keys;
                    keys.retain(|key| {
                        self.find(&key.parent).is_some_and(|parent| !dropped.contains(&parent))
                    });
                    self.tables[child].definition = table.into();
                    self.link()?;
                }
                dropped.into_iter().for_each(|table| self.drop_table(table));
            }
            SchemaChange::Truncate { tables, restarts_ids, cascades } => {
                let find = |name: &String| self.find(name).ok_or_else(|| Error::UnknownTable(name.clone()));
                let mut emptied = tables.iter().map(find).collect::<Result<Vec<_>, _>>()?;
                while let Some(child) = self.other_child(&emptied) {
                    if !cascades {
                        return Err(Error::TruncationOfParent(self.tables[child].definition.name.clone()));
                    }
                    emptied.push(child);
                }
                for old in self.existing().filter(|table| emptied.contains(table)).collect::<Vec<_>>() {
                    let StoredTable { definition, next_id, .. } = &self.tables[old];
                    let next_id = if *restarts_ids || self.product == Product::MySql { 1 } else { *next_id };
                    let table = Table { counted_rows: 0, ..Table::clone(definition) };
                    self.drop_table(old);
                    self.tables.push(StoredTable::new(table.into(), next_id));
                }
            }
        }
        self.link()
    }

    /// Whether a new index of a table cannot have this name. On PostgreSQL, all tables and indexes share their names.
    fn is_taken(&self, name: &str, table: TableId) -> bool {
        let is_shared = self.product == Product::Postgres;
        self.existing().filter(|&other| is_shared || other == table).any(|other| {
            let other = &self.tables[other].definition;
            let own_name = (is_shared && !other.is_example).then_some(&other.name);
            other.source.index_names().chain(own_name).any(|it| it.eq_ignore_ascii_case(name))
        })
    }

    /// Another table with a foreign key to one of these.
    fn other_child(&self, tables: &[TableId]) -> Option<TableId> {
        let mut references = self.references.iter();
        references
            .find(|it| tables.contains(&it.parent.table) && !tables.contains(&it.child))
            .map(|it| it.child)
    }

    /// Looks up the foreign keys. Each change to the schema needs this, because a changed table has a new number.
    pub(crate) fn link(&mut self) -> Result<(), Error> {
        let mut references = Vec::new();
        for child in self.existing() {
            for key in &self.tables[child].definition.source.foreign_keys {
                references.push(Reference::new(self, child, key)?);
            }
        }
        // InnoDB goes by the names of the constraints, which start with that of the child by default.
        if self.product == Product::MySql {
            let name = |reference: &Reference| &self.tables[reference.child].definition.name;
            insertion_sort(&mut references, |left, right| name(left).cmp(name(right)));
        }
        self.references = references;
        Ok(())
    }

    fn drop_table(&mut self, table: TableId) {
        self.tables[table].is_dropped = true;
        self.tables[table].rows.clear();
    }
}
