//! The choices that decide how a database behaves.

/// The server whose concurrency control is simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Product {
    /// PostgreSQL 15.
    Postgres,
    /// MySQL 9 with InnoDB.
    MySql,
}

impl Product {
    /// The isolation level of a server with default settings.
    pub fn default_level(self) -> Level {
        match self {
            Self::Postgres => Level::ReadCommitted,
            Self::MySql => Level::RepeatableRead,
        }
    }
}

/// An isolation level. Stronger levels compare as greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Level {
    /// Reads see uncommitted changes on MySQL. PostgreSQL treats this level as Read Committed.
    ReadUncommitted,
    /// Each statement takes a snapshot.
    ReadCommitted,
    /// Each transaction takes one snapshot.
    RepeatableRead,
    /// Serializable snapshot isolation on PostgreSQL, and two-phase locking on MySQL.
    Serializable,
}

impl Level {
    /// All levels, weakest first.
    pub const ALL: [Self; 4] =
        [Self::ReadUncommitted, Self::ReadCommitted, Self::RepeatableRead, Self::Serializable];

    /// The level's name in SQL, in lowercase.
    pub fn name(self) -> &'static str {
        match self {
            Self::ReadUncommitted => "read uncommitted",
            Self::ReadCommitted => "read committed",
            Self::RepeatableRead => "repeatable read",
            Self::Serializable => "serializable",
        }
    }
}

/// A deliberate mistake. Each affects only one product.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PlantedBug {
    /// PostgreSQL overwrites a row that changed after the transaction's snapshot.
    NoFirstUpdaterCheck,
    /// PostgreSQL's SIREAD locks cover only existing rows, so inserts do not conflict with them.
    RowOnlySireadLocks,
    /// MySQL's scans lock records but not the gaps between them.
    NoGapLocks,
}
