//! Puts the transactions of the logs board in order: the history that will prevail, and any that only a minority has.
//!
//! An "orphan" is a transaction that some log has, but the history that will prevail does not.

use netsplit_sim::time::{Nanos, SECOND};

use super::ensemble::Ensemble;
use crate::{Server, Txn};

/// The most orphans that are shown.
const ORPHANS: usize = 3;
/// How long discarded transactions stay on the board.
const DISCARDED_SHOWN: Nanos = 10 * SECOND;

/// The transactions on the board, in zxid order.
pub(super) struct Sequence<'a> {
    latest: &'a Server,
    orphans: Vec<Txn>,
    /// The position of the first orphan.
    orphans_at: usize,
}

impl<'a> Sequence<'a> {
    pub(crate) fn new(ensemble: &'a Ensemble<'_>) -> Self {
        let (latest, mut orphans) = (ensemble.latest.1, last_orphans(ensemble));
        // A planted bug can give two transactions the same zxid, and they then share a position.
        orphans.retain(|txn| find(latest, txn.zxid).is_none());
        let orphans_at = orphans.first().map_or(0, |txn| count_before(latest, txn.zxid));
        Self { latest, orphans, orphans_at }
    }

    pub(crate) fn end(&self) -> u64 {
        (self.latest.log.len() + self.orphans.len()) as u64
    }

    pub(crate) fn orphan_positions(&self) -> Vec<u64> {
        (self.orphans_at as u64..).take(self.orphans.len()).collect()
    }

    pub(crate) fn get(&self, position: u64) -> Option<&Txn> {
        let position = position as usize;
        match position.checked_sub(self.orphans_at) {
            Some(index) => {
                self.orphans.get(index).or_else(|| self.latest.log.get(position - self.orphans.len()))
            }
            None => self.latest.log.get(position),
        }
    }
}

/// Returns the last orphans of the first server that has any.
fn last_orphans(ensemble: &Ensemble<'_>) -> Vec<Txn> {
    for (node, server) in &ensemble.servers {
        let end = server.log.len();
        let tail = server.log.slice(end.saturating_sub(ORPHANS), end);
        for txns in [&tail[..], replaced(ensemble, *node, server)] {
            let orphans = txns.iter().rev().take(ORPHANS).take_while(|txn| is_orphan(ensemble, txn)).count();
            if orphans > 0 {
                return txns[txns.len() - orphans..].to_vec();
            }
        }
    }
    Vec::new()
}

/// Returns whether a transaction is missing from the history that will prevail.
pub(super) fn is_orphan(ensemble: &Ensemble<'_>, txn: &Txn) -> bool {
    let latest = ensemble.latest.1;
    txn.zxid > latest.snapshot.zxid && find(latest, txn.zxid) != Some(txn)
}

/// Returns the end of a server's log as it was before a recent TRUNC or SNAP.
pub(super) fn replaced<'a>(ensemble: &Ensemble<'_>, node: u32, server: &'a Server) -> &'a [Txn] {
    let recent = &*server.recent;
    if ensemble.age(node, recent.replaced_at) < DISCARDED_SHOWN { &recent.replaced } else { &[] }
}

/// Finds a transaction in a server's log.
pub(super) fn find(server: &Server, zxid: u64) -> Option<&Txn> {
    server.log.get(count_before(server, zxid)).filter(|txn| txn.zxid == zxid)
}

/// Counts the transactions in a server's log that precede a zxid, by binary search.
fn count_before(server: &Server, zxid: u64) -> usize {
    let (mut low, mut high) = (0, server.log.len());
    while low < high {
        let middle = low.midpoint(high);
        if server.log.get(middle).is_some_and(|txn| txn.zxid < zxid) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}
