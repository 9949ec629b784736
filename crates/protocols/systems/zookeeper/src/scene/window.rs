//! Chooses the transactions that the logs board shows: the latest ones, and any that only a minority has.

use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};

use super::ensemble::Ensemble;
use crate::{Server, Txn, counter};

/// The number of columns on the board.
pub(super) const COLUMNS: usize = 14;
/// The board scrolls by this many transactions at a time.
const STEP: u64 = 4;
/// The most orphans that are shown, and the number of transactions before them.
const ORPHANS: usize = 3;
const ORPHAN_CONTEXT: usize = 3;
/// How long discarded transactions stay on the board.
const DISCARDED_SHOWN: Nanos = 10 * SECOND;

/// Returns the columns in zxid order. `None` stands for transactions that are left out.
pub(super) fn columns(ensemble: &Ensemble<'_>) -> Vec<Option<Txn>> {
    let pinned = around_orphans(ensemble);
    let log = &ensemble.latest.1.log;
    let room = COLUMNS - pinned.len() - usize::from(!pinned.is_empty());
    let first = log.len().saturating_sub(room);
    let mut recent = log.slice(first, log.len());
    if first > 0 {
        let start = recent.iter().position(|txn| counter(txn.zxid) % STEP == 1);
        recent.drain(..start.unwrap_or(0));
    }
    let before_recent = (log.len() - recent.len()).checked_sub(1).and_then(|index| log.get(index));
    let has_gap = before_recent.is_some_and(|txn| pinned.last().is_some_and(|last| last.zxid < txn.zxid));
    let gap_before = recent.first().filter(|_| has_gap).map(|txn| txn.zxid);
    let by_zxid: Map<u64, Txn> = pinned.into_iter().chain(recent).map(|txn| (txn.zxid, txn)).collect();
    let mut columns = Vec::new();
    for txn in by_zxid.values() {
        columns.extend((gap_before == Some(txn.zxid)).then_some(None));
        columns.push(Some(*txn));
    }
    columns
}

/// Returns the last orphans of the first server that has any, after the transactions that precede them.
fn around_orphans(ensemble: &Ensemble<'_>) -> Vec<Txn> {
    for (node, server) in &ensemble.servers {
        let end = server.log.len();
        let tail = server.log.slice(end.saturating_sub(ORPHANS + ORPHAN_CONTEXT), end);
        for txns in [&tail[..], replaced(ensemble, *node, server)] {
            let orphans = txns.iter().rev().take_while(|txn| is_orphan(ensemble, txn)).count();
            if orphans > 0 {
                return txns[txns.len().saturating_sub(orphans.min(ORPHANS) + ORPHAN_CONTEXT)..].to_vec();
            }
        }
    }
    Vec::new()
}

/// Returns whether a transaction is missing from the history that will prevail.
pub(super) fn is_orphan(ensemble: &Ensemble<'_>, txn: &Txn) -> bool {
    let latest = ensemble.latest.1;
    txn.zxid > latest.base.zxid && find(latest, txn.zxid) != Some(txn)
}

/// Returns the end of a server's log as it was before a recent TRUNC or SNAP.
pub(super) fn replaced<'a>(ensemble: &Ensemble<'_>, node: u32, server: &'a Server) -> &'a [Txn] {
    let recent = &server.recent.0;
    if ensemble.age(node, recent.replaced_at) < DISCARDED_SHOWN { &recent.replaced } else { &[] }
}

/// Finds a transaction in a server's log by binary search.
pub(super) fn find(server: &Server, zxid: u64) -> Option<&Txn> {
    let (mut low, mut high) = (0, server.log.len());
    while low < high {
        let middle = low.midpoint(high);
        if server.log.get(middle)?.zxid < zxid {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    server.log.get(low).filter(|txn| txn.zxid == zxid)
}
