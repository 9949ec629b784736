//! Presets for MySQL and PostgreSQL, with their defaults.
//!
//! The values come from the MySQL 8.4 Reference Manual (semisynchronous replication and replica options),
//! from `config.sgml` in the PostgreSQL manual, and from the source files named below. Neither product
//! promotes a replica or fences an old leader on its own. External tools such as orchestrator or repmgr do
//! that.

use netsplit_sim::declare::Value;
use netsplit_sim::time::{MILLISECOND, SECOND};

use netsplit_parts::record::{Preset, PresetValue};

const fn value(param: &'static str, value: Value, source: &'static str) -> PresetValue {
    PresetValue { param, value, source }
}

const fn choice(param: &'static str, option: &'static str, source: &'static str) -> PresetValue {
    value(param, Value::Choice(option), source)
}

const MYSQL: PresetValue = choice("product", "mysql", "not a setting");
const POSTGRESQL: PresetValue = choice("product", "postgresql", "not a setting");

const BY_HAND: PresetValue = choice("failover", "by_hand", "not stated, no failover of its own");
const UNFENCED: PresetValue =
    choice("fencing", "none", "not stated, an old leader that starts again takes writes");

const SEMI_SYNC: PresetValue = choice(
    "replication",
    "semi_synchronous",
    "rpl_semi_sync_source_enabled: ON; https://dev.mysql.com/doc/mysql/en/replication-semisync-interface.html",
);
const COUNT: PresetValue =
    value("confirmations", Value::Int(1), "rpl_semi_sync_source_wait_for_replica_count: 1");
const TIMEOUT: PresetValue =
    value("fallback", Value::Duration(10 * SECOND), "rpl_semi_sync_source_timeout: 10000 ms");
const RELAY_LOG: PresetValue = choice(
    "confirm",
    "received",
    "a replica answers when the event is in its relay log; sync_relay_log: 10000, so it is synced with every \
     10,000th; https://dev.mysql.com/doc/refman/8.4/en/replication-options-replica.html",
);
/// `ReplSemiSyncMaster::updateSyncHeader`: the source requests a reply only for events that a commit is
/// waiting on.
const ASKED: PresetValue = choice("tells", "asked", "plugin/semisync/semisync_source.cc, updateSyncHeader");
/// A PostgreSQL standby replies after writing the WAL that it received, and again after flushing it.
const EACH_STEP: PresetValue =
    choice("tells", "each_step", "src/backend/replication/walreceiver.c, XLogWalRcvSendReply");
const AFTER_SYNC: PresetValue =
    choice("commit", "after_copies", "rpl_semi_sync_source_wait_point: AFTER_SYNC, the default");
const AFTER_COMMIT: PresetValue =
    choice("commit", "before_copies", "rpl_semi_sync_source_wait_point: AFTER_COMMIT, as before 5.7");

const ALONE: PresetValue = choice(
    "replication",
    "asynchronous",
    "rpl_semi_sync_source_enabled: OFF; synchronous_standby_names: '', or synchronous_commit: local",
);
const OFF: PresetValue = value("own_disk", Value::Bool(false), "synchronous_commit: off");
/// A commit waits for one standby, without a timeout.
const ANY: PresetValue = choice("replication", "synchronous", "synchronous_standby_names: ANY 1 (*)");
const FIRST: PresetValue = choice("standbys", "first", "synchronous_standby_names: FIRST 1 (n2, n3)");
const WRITE: PresetValue = choice("confirm", "received", "synchronous_commit: remote_write");
const FLUSH: PresetValue = choice("confirm", "durable", "synchronous_commit: on, the default");
const APPLY: PresetValue = choice("confirm", "applied", "synchronous_commit: remote_apply");

const PANIC: PresetValue =
    choice("full_disk", "panic", "not a setting; https://www.postgresql.org/docs/14/disk-full.html");
const WAIT: PresetValue =
    choice("full_disk", "wait", "not a setting; MySQL Reference Manual, How MySQL Handles a Full Disk");
const WAL_WRITER: PresetValue =
    value("wal_writer_delay", Value::Duration(200 * MILLISECOND), "wal_writer_delay: 200ms");
const WAL_SENDER: PresetValue =
    value("wal_sender_timeout", Value::Duration(60 * SECOND), "wal_sender_timeout: 60s");

pub(super) static PRESETS: &[Preset] = &[
    Preset { id: "alone", values: &[MYSQL, BY_HAND, UNFENCED, ALONE, ASKED, WAIT] },
    Preset { id: "postgres_local", values: &[POSTGRESQL, BY_HAND, UNFENCED, ALONE, EACH_STEP, PANIC] },
    Preset {
        id: "mysql_after_sync",
        values: &[MYSQL, BY_HAND, UNFENCED, SEMI_SYNC, COUNT, TIMEOUT, RELAY_LOG, ASKED, AFTER_SYNC, WAIT],
    },
    Preset {
        id: "mysql_after_commit",
        values: &[MYSQL, BY_HAND, UNFENCED, SEMI_SYNC, COUNT, TIMEOUT, RELAY_LOG, ASKED, AFTER_COMMIT, WAIT],
    },
    Preset {
        id: "postgres_off",
        values: &[POSTGRESQL, BY_HAND, UNFENCED, ALONE, OFF, WAL_WRITER, EACH_STEP, PANIC],
    },
    Preset {
        id: "postgres_remote_write",
        values: &[POSTGRESQL, BY_HAND, UNFENCED, ANY, WRITE, EACH_STEP, PANIC],
    },
    Preset { id: "postgres_on", values: &[POSTGRESQL, BY_HAND, UNFENCED, ANY, FLUSH, EACH_STEP, PANIC] },
    Preset {
        id: "postgres_first",
        values: &[POSTGRESQL, BY_HAND, UNFENCED, ANY, FLUSH, FIRST, WAL_SENDER, EACH_STEP, PANIC],
    },
    Preset {
        id: "postgres_remote_apply",
        values: &[POSTGRESQL, BY_HAND, UNFENCED, ANY, APPLY, EACH_STEP, PANIC],
    },
];

/// The values that apply only in a design. MySQL reserves none of its `max_connections`, because it admits an
/// administrator beyond them (`Connection_handler_manager::check_and_incr_conn_count`).
pub(super) const PART_VALUES: &[(&str, PresetValue)] = &[(
    "postgres_local postgres_off postgres_remote_write postgres_on postgres_first postgres_remote_apply",
    value(
        "superuser_reserved_connections",
        Value::Int(3),
        "superuser_reserved_connections: 3; src/backend/utils/init/postinit.c, InitPostgres",
    ),
)];
