//! Errors as data. The frontends supply the texts.

use crate::Product;

/// Why a statement failed: either a server's error, or a [refusal](Error::is_refusal).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Error {
    Empty,
    MultipleStatements,
    Syntax {
        /// The unexpected token, which is empty if the text ended too early.
        near: String,
    },
    /// The statement is outside the supported subset.
    Unsupported {
        /// The feature, written as SQL so that it needs no translation.
        feature: String,
    },
    /// The statement names a table that does not exist.
    UnknownTable(String),
    /// The statement names a column that its table does not have.
    UnknownColumn(String),
    /// The statement is too long or too deeply nested.
    TooComplex,
    /// The table would exceed [`MAX_ROWS`](crate::MAX_ROWS).
    TableFull,
    /// The session's previous statement is still waiting for a lock.
    SessionBusy,
    /// The session's number is not below [`MAX_SESSIONS`](crate::MAX_SESSIONS).
    UnknownSession,
    /// The example table has a row with this id.
    DuplicateKey(i32),
    /// The row was changed after the transaction's snapshot.
    ConcurrentUpdate,
    /// The row was deleted after the transaction's snapshot.
    ConcurrentDelete,
    /// Serializable snapshot isolation found a dangerous structure.
    ReadWriteDependencies,
    Deadlock,
    /// The statement waited for longer than `innodb_lock_wait_timeout`.
    LockWaitTimeout,
    /// An earlier statement failed, so PostgreSQL accepts only the end of the transaction.
    TransactionAborted,
    /// It is too late to change the transaction's isolation level.
    TransactionInProgress,
    OutOfRange,
    /// An intermediate result does not fit in its type.
    ArithmeticOverflow,
    DivisionByZero,
    /// The session was disconnected while its statement waited.
    ConnectionLost,
    /// A table other than the example has a row with this key, such as `email = 'ann@example.com'`.
    UniqueViolation(String),
    /// The column with this name must not be NULL.
    NullValue(String),
    /// An `INSERT` on MySQL left out this column, which must not be NULL and has no default.
    NoDefault(String),
    /// A text does not fit in the column with this name.
    ValueTooLong(String),
    /// A row violates a `CHECK` constraint of the table with this name.
    CheckViolation(String),
    /// A statement with `NOWAIT` found a locked row.
    LockNotAvailable,
    /// PostgreSQL cannot lock the rows behind an aggregate.
    LockedAggregate,
    /// PostgreSQL's `ON CONFLICT DO UPDATE` would change one row twice.
    RowAffectedTwice,
    /// `CREATE TABLE` names a table that exists.
    TableExists(String),
    /// `DROP TABLE` names a table that does not exist.
    NoTableToDrop(String),
    /// There would be more than [`MAX_TABLES`](crate::MAX_TABLES).
    TooManyTables,
    /// The table would exceed [`MAX_COLUMNS`](crate::MAX_COLUMNS) or
    /// [`MAX_INDEXES`](crate::MAX_INDEXES).
    TableTooWide,
    /// A column has this type, which is not supported.
    UnknownType(String),
    /// A list has the column with this name twice.
    RepeatedColumn(String),
    /// A new row has too many values, or too few.
    ValueCount {
        /// The number that it needs.
        columns: usize,
        /// The number that it has.
        values: usize,
    },
    TypeMismatch {
        /// The literal, the column or the type.
        found: String,
        /// The type that its place needs, as SQL.
        expected: &'static str,
    },
    /// `ON CONFLICT` names these columns, which have no unique constraint.
    NoUniqueConstraint(String),
    /// The statement gives a value to this `GENERATED ALWAYS` column.
    GeneratedColumn(String),
    /// The statement changes this column, which is a part of the key that identifies a row.
    KeyChange(String),
    /// A foreign key names columns that are not a unique key of this table.
    NoReferencedKey(String),
    /// The statement creates, drops or truncates a table during a transaction. Table locks are not simulated.
    SchemaChangeInTransaction,
    /// MySQL might lock this statement's rows through several indexes at once, which is not simulated.
    IndexMerge,
    /// A foreign key combines columns with different collations.
    MixedCollations,
    /// PostgreSQL's upsert reads this column without saying from which row.
    AmbiguousColumn(String),
    /// A foreign key's parent table has no row with this key.
    MissingParent {
        table: String,
        key: String,
    },
    /// A foreign key's child table still has a row with the key that was deleted or changed.
    RemainingChild {
        table: String,
        key: String,
    },
    /// A cascade on MySQL is nested too deeply.
    CascadeTooDeep,
    /// The table with this name has a foreign key to one that `DROP TABLE` names.
    DropOfParent(String),
    /// The table with this name has a foreign key to one that `TRUNCATE` names.
    TruncationOfParent(String),
    /// A new index has this name, which is taken.
    IndexExists(String),
    /// The type of this column of a foreign key does not fit that of the column that it refers to.
    IncompatibleForeignKey(String),
}

impl Error {
    pub(crate) fn unsupported(feature: &str) -> Self {
        Self::Unsupported { feature: feature.to_owned() }
    }

    /// Whether the simulation declined to run the statement, which leaves the transaction as it was.
    pub fn is_refusal(&self) -> bool {
        self.postgres_sqlstate().is_none() && self.mysql_codes().is_none()
    }

    /// The SQLSTATE, if the product has this error.
    pub fn sqlstate(&self, product: Product) -> Option<&'static str> {
        match product {
            Product::Postgres => self.postgres_sqlstate(),
            Product::MySql => self.mysql_codes().map(|(_, sqlstate)| sqlstate),
        }
    }

    /// The error number, which only MySQL has.
    pub fn code(&self, product: Product) -> Option<u16> {
        if product == Product::MySql { self.mysql_codes().map(|(code, _)| code) } else { None }
    }

    fn postgres_sqlstate(&self) -> Option<&'static str> {
        Some(match self {
            Self::DuplicateKey(_) | Self::UniqueViolation(_) => "23505",
            Self::NullValue(_) => "23502",
            Self::ValueTooLong(_) => "22001",
            Self::CheckViolation(_) => "23514",
            Self::LockNotAvailable => "55P03",
            Self::MissingParent { .. } | Self::RemainingChild { .. } => "23503",
            Self::DropOfParent(_) => "2BP01",
            Self::AmbiguousColumn(_) => "42702",
            Self::IncompatibleForeignKey(_) => "42804",
            Self::LockedAggregate | Self::TruncationOfParent(_) => "0A000",
            Self::RowAffectedTwice => "21000",
            Self::TableExists(_) | Self::IndexExists(_) => "42P07",
            Self::NoTableToDrop(_) => "42P01",
            Self::ConcurrentUpdate | Self::ConcurrentDelete | Self::ReadWriteDependencies => "40001",
            Self::Deadlock => "40P01",
            Self::TransactionAborted => "25P02",
            Self::TransactionInProgress => "25001",
            Self::OutOfRange | Self::ArithmeticOverflow => "22003",
            Self::DivisionByZero => "22012",
            Self::ConnectionLost => "08006",
            _ => return None,
        })
    }

    fn mysql_codes(&self) -> Option<(u16, &'static str)> {
        Some(match self {
            Self::DuplicateKey(_) | Self::UniqueViolation(_) => (1062, "23000"),
            Self::NullValue(_) => (1048, "23000"),
            Self::NoDefault(_) => (1364, "HY000"),
            Self::ValueTooLong(_) => (1406, "22001"),
            Self::CheckViolation(_) => (3819, "HY000"),
            Self::MissingParent { .. } => (1452, "23000"),
            Self::RemainingChild { .. } => (1451, "23000"),
            Self::CascadeTooDeep => (3008, "HY000"),
            Self::DropOfParent(_) => (3730, "HY000"),
            Self::TruncationOfParent(_) => (1701, "42000"),
            Self::LockNotAvailable => (3572, "HY000"),
            Self::TableExists(_) => (1050, "42S01"),
            Self::IndexExists(_) => (1061, "42000"),
            Self::IncompatibleForeignKey(_) => (3780, "HY000"),
            Self::NoTableToDrop(_) => (1051, "42S02"),
            Self::Deadlock => (1213, "40001"),
            Self::LockWaitTimeout => (1205, "HY000"),
            Self::TransactionInProgress => (1568, "25001"),
            Self::OutOfRange => (1264, "22003"),
            Self::ArithmeticOverflow => (1690, "22003"),
            Self::DivisionByZero => (1365, "22012"),
            Self::ConnectionLost => (2013, "HY000"),
            _ => return None,
        })
    }
}
