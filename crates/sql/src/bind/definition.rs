//! Builds a table from `CREATE TABLE`.

use super::{Binder, distinct_columns};
use crate::engine::insertion_sort;
use crate::expr::Expr;
use crate::syntax::{Definition, Index};
use crate::table::Generation;
use crate::text::{Collation, Letters};
use crate::value::Type;
use crate::{Error, MAX_COLUMNS, MAX_INDEXES, Product, Table};

pub(crate) fn table(definition: &Definition, product: Product) -> Result<Table, Error> {
    let indexes = definition.unique.len() + definition.indexes.len() + definition.foreign_keys.len();
    if definition.columns.len() > MAX_COLUMNS || indexes > MAX_INDEXES {
        return Err(Error::TableTooWide);
    }
    let mut table = Table {
        name: definition.name.clone(),
        columns: definition.columns.clone(),
        indexes: Vec::new(),
        unique_count: 0,
        descending: Vec::new(),
        counted_rows: 0,
        checks: Vec::new(),
        is_example: false,
        source: definition.clone(),
    };
    distinct_columns(&table, &definition.columns.iter().map(|it| it.name.clone()).collect::<Vec<_>>())?;
    if table.columns.iter().filter(|column| column.generation.is_some()).count() > 1 {
        return Err(Error::unsupported("serial, serial"));
    }
    for column in &mut table.columns {
        let declared = column.collation.as_ref().or(definition.collation.as_ref());
        let collation = declared.map(|it| it.clone().unwrap_or_else(|name| Collation::nearest(&name)));
        column.kind = stored_type(column.kind, collation, product);
    }
    for (count, name) in definition.index_names().enumerate() {
        if definition.index_names().take(count).any(|other| other.eq_ignore_ascii_case(name)) {
            return Err(Error::IndexExists(name.clone()));
        }
    }
    add_indexes(&mut table, definition, product)?;

    let binder = Binder { table: &table, alias: None, proposed: None, product, clock: None };
    let checks =
        definition.checks.iter().map(|check| binder.condition(check)).collect::<Result<Vec<_>, _>>()?;
    if checks.iter().any(|check| Expr::Truth(check.clone().into()).contains(&|it| matches!(it, Expr::Now(_))))
    {
        return Err(Error::unsupported("CHECK (… now() …)"));
    }
    let mut columns = table.columns.clone();
    for column in &mut columns {
        column.default =
            column.default.as_ref().map(|default| binder.assignable(default, column)).transpose()?;
        if column.default.as_ref().is_some_and(|default| default.columns() != 0) {
            return Err(Error::unsupported("DEFAULT (column)"));
        }
    }
    Ok(Table { columns, checks, ..table })
}

/// The table with further constraints or indexes. The example table becomes an ordinary one.
pub(crate) fn constrained(old: &Table, added: &Definition, product: Product) -> Result<Table, Error> {
    let mut definition = old.source.clone();
    if old.is_example {
        definition.name.clone_from(&added.name);
    }
    if definition.primary_key.is_some() && added.primary_key.is_some() {
        return Err(Error::unsupported("PRIMARY KEY, PRIMARY KEY"));
    }
    definition.primary_key = definition.primary_key.or(added.primary_key.clone());
    definition.unique.extend_from_slice(&added.unique);
    definition.indexes.extend_from_slice(&added.indexes);
    definition.foreign_keys.extend_from_slice(&added.foreign_keys);
    definition.checks.extend_from_slice(&added.checks);
    table(&definition, product)
}

/// PostgreSQL keeps its own collation where a script names one of MySQL's, unless that compares code points.
fn stored_type(kind: Type, collation: Option<Collation>, product: Product) -> Type {
    match (kind, collation, product) {
        (Type::Boolean, _, Product::MySql) => Type::signed(8),
        (Type::Decimal(None), _, Product::MySql) => Type::Decimal(Some((10, 0))),
        (Type::Text(length, text_type, _), Some(collation), Product::MySql) => {
            Type::Text(length, text_type, collation)
        }
        (Type::Text(length, text_type, _), Some(Collation { letters: Letters::CodePoints, .. }), _) => {
            Type::Text(length, text_type, Collation { letters: Letters::CodePoints, pads: false })
        }
        _ => kind,
    }
}

/// On MySQL, a descending column would change which gaps are locked, which is not simulated.
fn add_directions(table: &mut Table, number: usize, index: &Index, product: Product) -> Result<(), Error> {
    for name in &index.descending {
        if product == Product::MySql {
            return Err(Error::unsupported("INDEX (… DESC)"));
        }
        table.descending.push((number, table.find_column(name)?));
    }
    Ok(())
}

/// Adds the indexes in the order in which the product checks them.
fn add_indexes(table: &mut Table, definition: &Definition, product: Product) -> Result<(), Error> {
    let mut primary =
        definition.primary_key.as_ref().map(|names| distinct_columns(table, names)).transpose()?;
    for &column in primary.iter().flatten() {
        table.columns[column].is_nullable = false;
    }
    let mut unique = Vec::new();
    if product == Product::MySql {
        let serial = table.columns.iter().position(|column| column.generation == Some(Generation::Serial));
        unique.extend(serial.map(|column| vec![column]));
    }
    for declared in &definition.unique {
        let index = distinct_columns(table, &declared.columns)?;
        // PostgreSQL creates no index for a repeated constraint.
        if product == Product::MySql || !primary.iter().chain(&unique).any(|other| *other == index) {
            unique.push(index);
            add_directions(table, unique.len(), declared, product)?;
        }
    }
    if product == Product::MySql {
        // `sort_keys` puts the keys that cannot be NULL first, and InnoDB stores the rows by the first of them.
        let is_nullable = |index: &Vec<usize>| index.iter().any(|&column| table.columns[column].is_nullable);
        insertion_sort(&mut unique, |left, right| is_nullable(left).cmp(&is_nullable(right)));
        if primary.is_none() && unique.first().is_some_and(|index| !is_nullable(index)) {
            primary = Some(unique.remove(0));
        }
    }
    table.indexes = vec![primary.unwrap_or(vec![table.columns.len()])];
    table.indexes.append(&mut unique);
    table.unique_count = table.indexes.len();
    for declared in &definition.indexes {
        add_directions(table, table.indexes.len(), declared, product)?;
        table.indexes.push(distinct_columns(table, &declared.columns)?);
    }
    // InnoDB needs an index to find the children of a row.
    for key in definition.foreign_keys.iter().filter(|_| product == Product::MySql) {
        let columns = distinct_columns(table, &key.columns)?;
        if !table.indexes.iter().any(|index| index.starts_with(&columns)) {
            table.indexes.push(columns);
        }
    }
    Ok(())
}
