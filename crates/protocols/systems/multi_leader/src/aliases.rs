//! The names of these settings in MySQL.

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("SOURCE_CONNECT_RETRY", "again").unit("s"),
    alias("replica_net_timeout", "silence").unit("s"),
    alias("MASTER_CONNECT_RETRY", "again").unit("s"),
    alias("slave_net_timeout", "silence").unit("s"),
];
