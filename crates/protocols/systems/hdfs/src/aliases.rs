//! The names of these settings in HDFS.

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] =
    &[alias("dfs.replication", "replication"), alias("dfs.namenode.replication.max-streams", "streams")];
