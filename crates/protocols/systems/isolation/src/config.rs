//! The settings.

use netsplit_parts::aliases::{Alias, alias};
use netsplit_parts::declare::{count, duration};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sql::{Level, MAX_SESSIONS, PlantedBug, Product};

parameters! {
    pub(crate) struct Config {
        product: ProductChoice = ProductChoice::OPTION,
        level: LevelChoice = LevelChoice::OPTION,
        sessions: u32 = count(2, 2, MAX_SESSIONS as u64),
        meaning: Meaning = Meaning::OPTION,
        deadlock_timeout: Nanos = duration(SECOND, MILLISECOND, 3600 * SECOND),
        lock_wait_timeout: Nanos = duration(50 * SECOND, SECOND, 3600 * SECOND),
        keepalive: Nanos = duration(10 * SECOND, SECOND, 3 * 3600 * SECOND),
        broken: BugChoice = BugChoice::OPTION.in_group("broken"),
    }
}

pub(crate) const ALIASES: &[Alias] = &[alias("innodb_lock_wait_timeout", "lock_wait_timeout").unit("s")];

choices! {
    pub(crate) enum ProductChoice {
        Postgres = "postgresql",
        MySql = "mysql",
    }
}

choices! {
    pub(crate) enum LevelChoice {
        ProductDefault = "default",
        ReadUncommitted = "read_uncommitted",
        ReadCommitted = "read_committed",
        RepeatableRead = "repeatable_read",
        Serializable = "serializable",
    }
}

choices! {
    /// The meaning of the table's values. Only the picture depends on it.
    pub(crate) enum Meaning {
        Numbers = "numbers",
        Balances = "balances",
        OnCall = "on_call",
    }
}

choices! {
    pub(crate) enum BugChoice {
        Nothing = "none",
        NoFirstUpdaterCheck = "no_first_updater_check",
        RowOnlySireadLocks = "row_only_siread_locks",
        NoGapLocks = "no_gap_locks",
    }
}

impl Config {
    pub(crate) fn product(&self) -> Product {
        match self.product {
            ProductChoice::Postgres => Product::Postgres,
            ProductChoice::MySql => Product::MySql,
        }
    }

    pub(crate) fn level(&self) -> Level {
        match self.level {
            LevelChoice::ProductDefault => self.product().default_level(),
            LevelChoice::ReadUncommitted => Level::ReadUncommitted,
            LevelChoice::ReadCommitted => Level::ReadCommitted,
            LevelChoice::RepeatableRead => Level::RepeatableRead,
            LevelChoice::Serializable => Level::Serializable,
        }
    }

    /// Returns the planted bug, if the product has the mechanism that it breaks.
    pub(crate) fn planted_bug(&self) -> Option<PlantedBug> {
        match (self.broken, self.product) {
            (BugChoice::NoFirstUpdaterCheck, ProductChoice::Postgres) => {
                Some(PlantedBug::NoFirstUpdaterCheck)
            }
            (BugChoice::RowOnlySireadLocks, ProductChoice::Postgres) => Some(PlantedBug::RowOnlySireadLocks),
            (BugChoice::NoGapLocks, ProductChoice::MySql) => Some(PlantedBug::NoGapLocks),
            _ => None,
        }
    }

    /// Returns how long a statement waits before PostgreSQL looks for a deadlock, or MySQL gives up.
    pub(crate) fn wait_timeout(&self) -> Nanos {
        match self.product {
            ProductChoice::Postgres => self.deadlock_timeout,
            ProductChoice::MySql => self.lock_wait_timeout,
        }
    }
}

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let cases = [
        (config.broken != BugChoice::Nothing && config.planted_bug().is_none(), "isolation-warning-bug"),
        (
            (config.product(), config.level()) == (Product::Postgres, Level::ReadUncommitted),
            "isolation-warning-uncommitted",
        ),
        (!setup.overrides.is_empty(), "isolation-warning-overrides"),
    ];
    cases.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}
