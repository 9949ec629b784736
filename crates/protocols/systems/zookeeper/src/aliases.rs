//! The names of these settings in ZooKeeper.

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("tickTime", "tick").unit("ms"),
    alias("initLimit", "init_limit"),
    alias("syncLimit", "sync_limit"),
    alias("commitLogCount", "kept"),
    alias("sessionTimeout", "session").unit("ms"),
];
