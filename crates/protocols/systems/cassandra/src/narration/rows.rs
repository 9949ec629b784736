//! The troubles of single rows: transactions that compete for one, and a delete that has been forgotten.

use netsplit_parts::names::format_key;
use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::view::{Arg, Text};

use super::{STALE_READS, Servers};
use crate::lwt::CONTENTION_TIMEOUT;
use crate::ring::ring_position;

/// Reports a row on which a transaction has recently been close to failing because of another one.
pub(super) fn contention(context: &NarrationContext<'_>, servers: &Servers<'_>) -> Option<Reason> {
    let (time, key) = servers.iter().filter_map(|(_, server)| server.recent.contended).max()?;
    (context.now() <= time + CONTENTION_TIMEOUT).then(|| {
        let text = Text::new("why-cassandra-contention").with("key", format_key(key));
        Reason::degrading(text.with("timeout", Arg::Time(CONTENTION_TIMEOUT))).adjustable("lwt")
    })
}

/// Reports the running replicas that have a deleted value, once no replica has its tombstone.
pub(super) fn purged_tombstone(context: &NarrationContext<'_>, servers: &Servers<'_>) -> Option<Reason> {
    servers.iter().find_map(|(_, purger)| {
        purger.recent.purged.iter().find_map(|(key, tombstone)| {
            let replicas = Vec::from_iter(purger.ring.current.replicas(ring_position(*key)));
            let running =
                servers.iter().filter(|(node, it)| replicas.contains(&it.me) && context.is_running(*node));
            let cells =
                Vec::from_iter(running.filter_map(|(node, it)| Some((*node, it.store.cells.get(key)?))));
            let newest = cells.iter().map(|(_, cell)| *cell).max()?;
            (!newest.deleted && newest < tombstone).then(|| {
                let text = Text::new("why-cassandra-purged-tombstone").with("key", format_key(*key));
                let holders = cells.iter().filter(|(_, cell)| !cell.deleted).map(|(node, _)| *node);
                Reason::degrading(text).by(holders).adjustable("gc_grace").explains(STALE_READS)
            })
        })
    })
}
