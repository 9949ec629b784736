//! A database's committed content, from which another one can start.

use std::mem::discriminant;
use std::sync::Arc;

use crate::catalog::{Catalog, StoredTable};
use crate::store::Store;
use crate::syntax::Command;
use crate::{
    Database, Error, Event, MAX_ROWS, Product, Row, Statement, StatementKind, Table, Value, split_statements,
};

/// The index of a statement in a script, and its error.
type Failure = (usize, Error);

/// The tables of a database, with their committed rows. The default has no tables at all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Dump {
    tables: Vec<TableDump>,
    clock: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct TableDump {
    definition: Arc<Table>,
    /// In the order in which they are loaded, which is the order of PostgreSQL's scans.
    rows: Vec<Row>,
    next_id: i64,
}

impl Dump {
    /// Only the example table, with these rows as `(id, value)`.
    pub fn example(rows: &[(i32, i32)]) -> Result<Self, Error> {
        if rows.len() > MAX_ROWS {
            return Err(Error::TableFull);
        }
        if let Some(index) =
            (0..rows.len()).find(|&index| rows[..index].iter().any(|row| row.0 == rows[index].0))
        {
            return Err(Error::DuplicateKey(rows[index].0));
        }
        let rows = rows.iter().map(|&(id, value)| Row::from([id, value].map(|it| Value::Integer(it.into()))));
        let table = TableDump { definition: Table::example().into(), rows: rows.collect(), next_id: 1 };
        Ok(Self { tables: vec![table], clock: 0 })
    }

    /// Runs a setup script on a database with an empty example table. It skips the statements that only matter among
    /// several sessions, such as `BEGIN`, and a `DROP TABLE` of a table that does not exist yet.
    ///
    /// # Errors
    /// Returns the index of the statement that failed, among those of [`split_statements`], and its error.
    pub fn from_script(product: Product, script: &str) -> Result<Self, Failure> {
        Self::run_script(product, script, &[])
    }

    /// Like [`Self::from_script`], but it tolerates a repeated index name, an ambiguous upsert, a foreign key between
    /// different types of number or date, and rows that violate a constraint only under a declared collation. It also
    /// returns the first failure of each kind that it tolerated.
    pub fn from_setup(product: Product, script: &str) -> Result<(Self, Vec<Failure>), Failure> {
        let mut tolerated = Vec::new();
        loop {
            let failure = match Self::run_script(product, script, &tolerated) {
                Ok(dump) => return Ok((dump, tolerated)),
                Err(failure) => failure,
            };
            if let Some(first) = tolerated.iter().find(|it| discriminant(&it.1) == discriminant(&failure.1)) {
                return Err(first.clone());
            }
            tolerated.push(failure);
        }
    }

    fn run_script(product: Product, script: &str, tolerated: &[Failure]) -> Result<Self, Failure> {
        let mut database =
            Database::new(product, product.default_level(), &[]).map_err(|error| (0, error))?;
        for (index, sql) in split_statements(script).into_iter().enumerate() {
            let mut statement = Statement::parse(sql).map_err(|error| (index, error))?;
            tolerated.iter().for_each(|(_, error)| statement.relax(error));
            let result = match statement.kind() {
                StatementKind::Begin | StatementKind::Commit | StatementKind::Set => continue,
                StatementKind::Rollback => return Err((index, Error::unsupported("ROLLBACK"))),
                _ => database.run(0, &statement).pop(),
            };
            if let Some(Event::Finished { result: Err(error), .. }) = result
                && !matches!(error, Error::NoTableToDrop(_))
            {
                return Err((index, error));
            }
        }
        Ok(database.dump())
    }

    /// The tables with their rows. The example table is left out if it is empty and there are others.
    pub fn tables(&self) -> impl Iterator<Item = (&Table, &[Row])> {
        let is_listed =
            |it: &&TableDump| !it.definition.is_example || !it.rows.is_empty() || self.tables.len() == 1;
        self.tables.iter().filter(is_listed).map(|table| (&*table.definition, &table.rows[..]))
    }

    /// Checks the names and types in statements that are to run in this order, without running them.
    ///
    /// # Errors
    /// Returns the index of the first statement that would be refused, its error, and the names that exist in place of
    /// an unknown table or column.
    pub fn check_names(
        &self,
        product: Product,
        statements: &[Statement],
    ) -> Result<(), (usize, Error, Vec<String>)> {
        let mut catalog = self.load(product).catalog;
        for (index, mut statement) in statements.iter().cloned().enumerate() {
            // A taken name fails when the statement runs, and must not invalidate the later uses of its table or index.
            if let Command::Schema(change) = &statement.0
                && let Err(error @ Error::IndexExists(_)) = catalog.clone().change(change)
            {
                statement.relax(&error);
            }
            let (result, table) = match &statement.0 {
                Command::Query(query) => (catalog.bind(query).map(drop), catalog.find(&query.table)),
                Command::Schema(change) => (catalog.change(change), None),
                _ => continue,
            };
            let Some(error) = result.err().filter(Error::is_refusal) else { continue };
            let definition = |table: usize| &catalog.tables[table].definition;
            let names = match error {
                Error::UnknownTable(_) => {
                    catalog.listed().into_iter().map(|it| definition(it).name()).collect()
                }
                Error::UnknownColumn(_) => table.map(|it| definition(it).columns()).unwrap_or_default(),
                _ => Vec::new(),
            };
            return Err((index, error, names.into_iter().map(str::to_owned).collect()));
        }
        Ok(())
    }

    pub(crate) fn of(store: &Store) -> Self {
        let dump = |(id, table): (usize, &StoredTable)| TableDump {
            definition: table.definition.clone(),
            rows: store.committed_cells(id),
            next_id: table.saved_next_id,
        };
        let tables = store.catalog.tables.iter().enumerate().filter(|(_, table)| !table.is_dropped);
        Self { tables: tables.map(dump).collect(), clock: store.catalog.saved_clock }
    }

    pub(crate) fn load(&self, product: Product) -> Store {
        let tables =
            self.tables.iter().map(|it| StoredTable::new(it.definition.clone(), it.next_id)).collect();
        let (references, clock) = (Vec::new(), self.clock);
        let mut store = Store::new(Catalog { product, tables, references, clock, saved_clock: clock });
        store.catalog.link().expect("the foreign keys were valid in the dumped database");
        for (id, table) in self.tables.iter().enumerate() {
            store.load(id, &table.rows);
        }
        store
    }
}
