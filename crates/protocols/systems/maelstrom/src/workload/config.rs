//! The parameters of the workloads.

use netsplit_parts::declare::{count, duration, real};
use netsplit_parts::parameters;
use netsplit_sim::declare::{Kind, Param};
use netsplit_sim::time::{Nanos, SECOND};

use super::{FINAL_READ_DELAY, Workload};

parameters! {
    /// The settings of the clients and of the checks.
    pub struct Config {
        availability: f64 = real(0.0, 0.0, 1.0),
        recovery_time: Nanos = duration(FINAL_READ_DELAY, 0, 3600 * SECOND),
        key_count: u32 = count(10, 1, 1000),
        max_writes_per_key: u32 = count(16, 1, 1_000_000_000),
        max_txn_length: u32 = count(4, 1, 100),
    }
}

/// `none`, followed by the isolation levels of `netsplit-checker`.
const MODELS: &[&str] = &[
    "none",
    "strict_serializable",
    "strong_session_serializable",
    "serializable",
    "strong_snapshot_isolation",
    "strong_session_snapshot_isolation",
    "snapshot_isolation",
    "repeatable_read",
    "consistent_view",
    "strong_read_committed",
    "strong_session_read_committed",
    "read_committed",
    "strong_read_uncommitted",
    "strong_session_read_uncommitted",
    "read_uncommitted",
];

const fn choice(id: &'static str, options: &'static [&'static str]) -> Param {
    Param { id, label: "", unit: "", group: "", kind: Kind::Choice(options), help: "" }
}

/// The parameters that name the isolation levels to check.
pub const CONSISTENCY_PARAMS: [Param; 2] =
    [choice("consistency_model", MODELS.split_at(1).1), choice("second_consistency_model", MODELS)];

impl Workload {
    /// The parameters that apply to this workload.
    pub const fn params(self) -> &'static [Param] {
        const AVAILABILITY: Param = Config::TABLE[0];
        const RECOVERY_TIME: Param = Config::TABLE[1];
        const KEY_COUNT: Param = Config::TABLE[2];
        const MAX_WRITES: Param = Config::TABLE[3];
        const MAX_LENGTH: Param = Config::TABLE[4];
        const MODEL: Param = CONSISTENCY_PARAMS[0];
        const SECOND_MODEL: Param = CONSISTENCY_PARAMS[1];
        match self {
            Self::Echo | Self::UniqueIds | Self::LinKv => &[AVAILABILITY],
            Self::Broadcast | Self::GSet | Self::GCounter | Self::PnCounter => &[AVAILABILITY, RECOVERY_TIME],
            Self::Kafka => &[AVAILABILITY, RECOVERY_TIME, KEY_COUNT, MAX_WRITES],
            Self::TxnRwRegister | Self::TxnListAppend => {
                &[MODEL, SECOND_MODEL, AVAILABILITY, KEY_COUNT, MAX_WRITES, MAX_LENGTH]
            }
        }
    }
}
