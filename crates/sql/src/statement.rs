//! Parsed statements.

use std::sync::Arc;

use crate::query::Query;
use crate::syntax::{Action, Command, SchemaChange, Scope};
use crate::{Error, Level, Product, Table, bind, parse};

/// A parsed statement, which is independent of the product and of the tables, and cheap to clone.
#[derive(Clone, Debug, Eq)]
pub struct Statement(pub(crate) Command);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StatementKind {
    /// `BEGIN` or `START TRANSACTION`.
    Begin,
    /// `COMMIT` or `END`.
    Commit,
    /// `ROLLBACK` or `ABORT`.
    Rollback,
    /// Any form of `SET TRANSACTION`, or `SET autocommit`.
    Set,
    /// `SELECT`, with or without locks.
    Select,
    Insert,
    Update,
    Delete,
    CreateTable,
    DropTable,
    Truncate,
    /// A question about the isolation level, or a `SELECT` without a table.
    Show,
    /// `CREATE INDEX`, or `ALTER TABLE … ADD` with a constraint or an index.
    AddConstraint,
    /// `sleep` or `pg_sleep`.
    Sleep,
}

impl Statement {
    /// Parses exactly one statement. Every error is a [refusal](Error::is_refusal). Tables and columns are looked up
    /// when it runs.
    pub fn parse(sql: &str) -> Result<Self, Error> {
        parse::command(sql).map(Self)
    }

    pub fn kind(&self) -> StatementKind {
        match &self.0 {
            Command::Begin(..) => StatementKind::Begin,
            Command::Commit => StatementKind::Commit,
            Command::Rollback => StatementKind::Rollback,
            Command::Set(..) | Command::SetAutocommit(_) => StatementKind::Set,
            Command::ShowLevel | Command::Constants(_) => StatementKind::Show,
            Command::Sleep(_) => StatementKind::Sleep,
            Command::Schema(change) => match **change {
                SchemaChange::Create(_) => StatementKind::CreateTable,
                SchemaChange::Constrain(_) => StatementKind::AddConstraint,
                SchemaChange::Drop { .. } => StatementKind::DropTable,
                SchemaChange::Truncate { .. } => StatementKind::Truncate,
            },
            Command::Query(query) => match query.action {
                Action::Select => StatementKind::Select,
                Action::Insert { .. } => StatementKind::Insert,
                Action::Update(_) => StatementKind::Update,
                Action::Delete => StatementKind::Delete,
            },
        }
    }

    /// The isolation level that a `BEGIN` or `SET` names.
    pub fn level(&self) -> Option<Level> {
        match self.0 {
            Command::Begin(level, _) => level,
            Command::Set(_, level) => Some(level),
            _ => None,
        }
    }

    /// Whether it is a `SET` that has no effect outside a transaction.
    pub fn needs_transaction(&self, product: Product) -> bool {
        product == Product::Postgres
            && matches!(self.0, Command::Set(Scope::Transaction | Scope::SessionTransaction, _))
    }

    /// The value that a `SET autocommit` sets.
    pub fn autocommit(&self) -> Option<bool> {
        if let Command::SetAutocommit(is_on) = self.0 { Some(is_on) } else { None }
    }

    /// The length of a `sleep` or `pg_sleep` (ms). The database has no clock, so the statement returns at once.
    pub fn sleep_millis(&self) -> Option<u64> {
        if let Command::Sleep(millis) = self.0 { Some(millis) } else { None }
    }

    /// The collation of a new text column, if the nearest simulated one takes its place.
    pub fn unknown_collation(&self) -> Option<&str> {
        let Command::Schema(change) = &self.0 else { return None };
        let SchemaChange::Create(table) = &**change else { return None };
        let mut texts = table.columns.iter().filter(|column| column.kind.collation().is_some());
        texts
            .find_map(|it| Some(it.collation.as_ref().or(table.collation.as_ref())?.as_ref().err()?.as_str()))
    }

    /// Removes what can cause this kind of error: the names of indexes, an upsert's ambiguity, the check of a
    /// foreign key's types, or collations.
    pub(crate) fn relax(&mut self, error: &Error) {
        match (&mut self.0, error) {
            (Command::Query(query), Error::AmbiguousColumn(_)) => {
                if let Action::Insert { conflict: Some(conflict), .. } = &mut Arc::make_mut(query).action {
                    conflict.ambiguous_column = None;
                }
            }
            (Command::Schema(change), _) => match (Arc::make_mut(change), error) {
                (SchemaChange::Create(table) | SchemaChange::Constrain(table), Error::IndexExists(_)) => {
                    table.unique.iter_mut().chain(&mut table.indexes).for_each(|index| index.name = None);
                }
                (
                    SchemaChange::Create(table) | SchemaChange::Constrain(table),
                    Error::IncompatibleForeignKey(_),
                ) => {
                    table.foreign_keys.iter_mut().for_each(|key| key.checks_types = false);
                }
                (SchemaChange::Create(table), Error::UniqueViolation(_) | Error::CheckViolation(_)) => {
                    table.collation = None;
                    table.columns.iter_mut().for_each(|column| column.collation = None);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn on_example(&self) -> Option<Query> {
        let Command::Query(query) = &self.0 else { return None };
        let table = Some(Arc::new(Table::example())).filter(|table| table.has_alias(&query.table))?;
        bind::query(query, 0, &table, Product::Postgres, 0).ok()
    }
}

/// Queries on the example table are equal if they mean the same, however they spell its names.
impl PartialEq for Statement {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0 || self.on_example().is_some_and(|query| other.on_example() == Some(query))
    }
}
