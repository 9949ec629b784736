//! Foreign keys with their tables and columns looked up. The *child* table refers to a unique key of the *parent*.

use std::mem::discriminant;

use crate::catalog::Catalog;
use crate::expr::Expr;
use crate::query::{Assignments, bits};
use crate::syntax::{ForeignKey, OnChange};
use crate::table::{Column, Generation};
use crate::value::{Rank, Type};
use crate::{Error, IndexId, Product, Row, TableId, Value, bind};

#[derive(Clone, Debug)]
pub(crate) struct Reference {
    pub child: TableId,
    pub columns: Vec<usize>,
    /// The parent's unique index.
    pub parent: IndexId,
    /// That index's columns, in the order of `columns`.
    pub parent_columns: Vec<usize>,
    pub is_validated: bool,
    on_delete: OnChange,
    on_update: OnChange,
}

/// The values in some columns of a row. There are none if one is NULL, because such a key refers to nothing.
pub(crate) fn key(row: &[Value], columns: &[usize]) -> Option<Vec<Value>> {
    columns.iter().map(|&column| Some(row[column].clone()).filter(|value| !value.is_null())).collect()
}

pub(crate) fn ranks(key: &[Value], product: Product) -> Vec<Rank> {
    key.iter().map(|value| value.rank(product)).collect()
}

/// Whether a write changes these columns. A row that is missing was inserted or deleted.
pub(crate) fn changes(old: Option<&Row>, new: Option<&Row>, columns: &[usize]) -> bool {
    old.zip(new).is_none_or(|(old, new)| columns.iter().any(|&column| old[column] != new[column]))
}

/// Whether a product accepts a foreign key between columns of these types.
fn can_refer(child: &Column, parent: &Column, product: Product) -> bool {
    match product {
        Product::Postgres => casts_implicitly(child.kind, parent.kind),
        Product::MySql => is_stored_alike(child, parent),
    }
}

/// `ATAddForeignKeyConstraint` needs an equality operator of the parent's index, or an implicit cast to the parent's type.
fn casts_implicitly(child: Type, parent: Type) -> bool {
    match (child, parent) {
        (Type::Decimal(_) | Type::Float, Type::Integer { .. }) | (Type::Float, Type::Decimal(_)) => false,
        _ => child.family() == parent.family(),
    }
}

/// InnoDB compares the bytes of keys, so `cmp_cols_are_equal` needs the same format, and for integers the same size and
/// sign. `serial` matches any integer, because its size differs between the products.
fn is_stored_alike(child: &Column, parent: &Column) -> bool {
    match [child.kind, parent.kind] {
        [Type::Integer { .. }, Type::Integer { .. }] => {
            child.kind == parent.kind
                || [child, parent].iter().any(|it| it.generation == Some(Generation::Serial))
        }
        [Type::Decimal(_) | Type::Timestamp, Type::Decimal(_) | Type::Timestamp] => true,
        kinds if kinds.contains(&Type::Date) && kinds.contains(&Type::signed(24)) => true,
        [child, parent] => discriminant(&child) == discriminant(&parent),
    }
}

impl Reference {
    pub(crate) fn new(catalog: &Catalog, child: TableId, declared: &ForeignKey) -> Result<Self, Error> {
        let id =
            catalog.find(&declared.parent).ok_or_else(|| Error::UnknownTable(declared.parent.clone()))?;
        let [table, parent] = [child, id].map(|table| &catalog.tables[table].definition);
        let columns = bind::distinct_columns(table, &declared.columns)?;
        let parent_columns = match &declared.parent_columns[..] {
            [] => parent.key_columns().to_vec(),
            names => bind::distinct_columns(parent, names)?,
        };
        // PostgreSQL takes the columns of the key in any order.
        let is_key = |key: &Vec<usize>| match catalog.product {
            Product::Postgres => bits(key.clone()) == bits(parent_columns.clone()),
            Product::MySql => *key == parent_columns,
        };
        let number = parent.unique_indexes().iter().position(is_key);
        let number = number.filter(|_| columns.len() == parent_columns.len());
        let number = number.ok_or_else(|| Error::NoReferencedKey(parent.name.clone()))?;
        for (&column, &other) in columns.iter().zip(&parent_columns) {
            let (column, other) = (&table.columns[column], &parent.columns[other]);
            if declared.checks_types && !can_refer(column, other, catalog.product) {
                return Err(Error::IncompatibleForeignKey(column.name.clone()));
            } else if column.kind.family() != other.kind.family() {
                return Err(Error::TypeMismatch {
                    found: column.name.clone(),
                    expected: other.kind.family(),
                });
            } else if column.kind.collation() != other.kind.collation() {
                return Err(Error::MixedCollations);
            }
        }
        let ForeignKey { on_delete, on_update, is_validated, .. } = *declared;
        // No statement changes the key that identifies a parent's row, so only a change to another key can cascade.
        if let Some(&column) = columns.iter().find(|column| table.indexes[0].contains(column))
            && on_update == OnChange::Cascade
            && number > 0
        {
            return Err(Error::KeyChange(table.columns[column].name.clone()));
        }
        Ok(Self {
            child,
            columns,
            parent: IndexId { table: id, number },
            parent_columns,
            is_validated,
            on_delete,
            on_update,
        })
    }

    /// Whether PostgreSQL compares each column of the key as `char`, which it does if the parent's column is one.
    pub(crate) fn compares_as_char(&self, catalog: &Catalog) -> Vec<bool> {
        let parent = &catalog.tables[self.parent.table].definition;
        let is_char =
            |&column: &usize| catalog.product == Product::Postgres && parent.columns[column].kind.is_char();
        self.parent_columns.iter().map(is_char).collect()
    }

    /// The key that a child's parent must have.
    pub(crate) fn parent_key(&self, catalog: &Catalog, child: &[Value]) -> Option<Vec<Value>> {
        let values = key(child, &self.columns)?.into_iter().zip(self.compares_as_char(catalog));
        Some(values.map(|(value, is_char)| if is_char { value.into_char() } else { value }).collect())
    }

    /// The rule for the children of a row that was changed to `new`, or else deleted.
    pub(crate) fn rule(&self, new: Option<&Row>) -> OnChange {
        if new.is_some() { self.on_update } else { self.on_delete }
    }

    /// The change that `CASCADE` or `SET NULL` makes to such a child, unless it deletes the child.
    pub(crate) fn assignments(&self, new: Option<&Row>) -> Option<Assignments> {
        let value = |(&column, &source): (&usize, &usize)| match self.rule(new) {
            OnChange::SetNull => Some((column, Expr::NULL)),
            _ => Some((column, Expr::Literal(new?[source].clone()))),
        };
        self.columns.iter().zip(&self.parent_columns).map(value).collect()
    }

    /// The error for a child whose key the parent table does not have.
    pub(crate) fn missing_parent(&self, catalog: &Catalog, key: &[Value]) -> Error {
        let parent = &catalog.tables[self.parent.table].definition;
        Error::MissingParent { table: parent.name.clone(), key: parent.equations(&self.parent_columns, key) }
    }

    /// The error for a parent's key that a child still has.
    pub(crate) fn remaining_child(&self, catalog: &Catalog, key: &[Value]) -> Error {
        let child = &catalog.tables[self.child].definition;
        Error::RemainingChild { table: child.name.clone(), key: child.equations(&self.columns, key) }
    }
}
