//! A leader's lock table: two-phase locking with wound-wait (Rosenkrantz, Stearns and Lewis, "System Level
//! Concurrency Control for Distributed Database Systems", ACM TODS 3(2), 1978). An older transaction aborts
//! ("wounds") a younger one that holds its lock, and a younger one waits for an older one. The exception is a
//! younger transaction that holds all its locks and is about to finish: it is not wounded.

use netsplit_sim::small;

use super::message::Txn;

/// A lock that is held or requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    /// The locked key.
    pub key: u64,
    /// The transaction that holds or requests the lock.
    pub txn: Txn,
    /// Whether this is a write lock. Read locks are shared.
    pub exclusive: bool,
    /// Whether the lock has been granted.
    pub held: bool,
}

/// A conflict in which an older transaction needs a younger one's lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clash {
    /// The younger transaction, which holds the lock.
    pub holder: Txn,
    /// The older transaction, which requests it.
    pub older: Txn,
    /// The contended key.
    pub key: u64,
}

/// All locks of a group.
#[derive(Clone, Debug, Default)]
pub struct Locks(pub Vec<Lock>);

impl Locks {
    /// Requests a lock, unless the transaction already holds or has requested one that is at least as strong.
    pub fn want(&mut self, txn: Txn, key: u64, exclusive: bool) {
        let as_good = |lock: &Lock| lock.key == key && lock.txn == txn && lock.exclusive >= exclusive;
        if !self.0.iter().any(as_good) {
            self.0.push(Lock { key, txn, exclusive, held: false });
        }
    }

    /// Whether a transaction holds every lock that it has requested.
    #[must_use]
    pub fn has_all(&self, txn: Txn) -> bool {
        self.0.iter().all(|lock| lock.txn != txn || lock.held)
    }

    /// Whether a transaction holds at least a read lock on this key.
    #[must_use]
    pub fn has(&self, txn: Txn, key: u64) -> bool {
        self.0.iter().any(|lock| lock.txn == txn && lock.key == key && lock.held)
    }

    /// Releases a transaction's locks and cancels its requests.
    pub fn free(&mut self, txn: Txn) {
        self.0.retain(|lock| lock.txn != txn);
    }

    /// Grants locks to waiting transactions, oldest first. Returns two lists of younger holders: those that
    /// were wounded and lost their locks, and those that kept them because they are `firm`.
    pub fn settle(&mut self, firm: impl Fn(Txn) -> bool) -> (Vec<Clash>, Vec<Clash>) {
        let (mut wounded, mut pressed): (Vec<Clash>, Vec<Clash>) = (Vec::new(), Vec::new());
        let waiting = self.0.iter().enumerate().filter(|(_, lock)| !lock.held);
        let mut order: Vec<(Txn, usize)> = waiting.map(|(at, lock)| (lock.txn, at)).collect();
        small::sort(&mut order);
        let order: Vec<Lock> = order.into_iter().map(|(_, at)| self.0[at]).collect();
        for wanted in order {
            let mut waits = false;
            for lock in &self.0 {
                let shared = !lock.exclusive && !wanted.exclusive;
                if lock.key != wanted.key || lock.txn == wanted.txn || shared {
                    continue;
                }
                let clash = Clash { holder: lock.txn, older: wanted.txn, key: wanted.key };
                match (lock.txn < wanted.txn, lock.held) {
                    (true, _) => waits = true,
                    (false, true) if firm(lock.txn) => {
                        waits = true;
                        pressed.push(clash);
                    }
                    (false, true) => wounded.push(clash),
                    // A younger waiter queues behind this one.
                    (false, false) => {}
                }
            }
            for clash in &wounded {
                self.free(clash.holder);
            }
            // The requester may itself have been wounded.
            if let Some(lock) = self.0.iter_mut().find(|lock| **lock == wanted) {
                lock.held = !waits;
            }
        }
        (wounded, pressed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn txn(birth: u64) -> Txn {
        Txn { birth, ..Txn::default() }
    }

    #[test]
    fn the_older_takes_and_the_younger_waits() {
        let mut locks = Locks::default();
        locks.want(txn(5), 1, true);
        assert_eq!(locks.settle(|_| false), (vec![], vec![]));
        locks.want(txn(7), 1, false);
        locks.settle(|_| false);
        assert!(locks.has(txn(5), 1) && !locks.has_all(txn(7)));
        // A prepared transaction keeps its lock even against an older one.
        locks.want(txn(3), 1, true);
        let clash = Clash { holder: txn(5), older: txn(3), key: 1 };
        assert_eq!(locks.settle(|txn| txn.birth == 5), (vec![], vec![clash]));
        assert_eq!(locks.settle(|_| false), (vec![clash], vec![]));
        assert!(locks.has(txn(3), 1) && !locks.has_all(txn(7)));
        locks.free(txn(3));
        locks.settle(|_| false);
        assert!(locks.has(txn(7), 1));
    }

    #[test]
    fn readers_share_until_one_of_them_writes() {
        let mut locks = Locks::default();
        for reader in [4, 5, 6] {
            locks.want(txn(reader), 1, false);
        }
        locks.settle(|_| false);
        assert!([4, 5, 6].iter().all(|reader| locks.has(txn(*reader), 1)));
        locks.want(txn(5), 1, true);
        let (wounded, _) = locks.settle(|_| false);
        assert_eq!(wounded.iter().map(|clash| clash.holder.birth).collect::<Vec<_>>(), [6]);
        assert!(!locks.has_all(txn(5)), "the oldest reader is in its way");
        locks.free(txn(4));
        locks.settle(|_| false);
        assert!(locks.has_all(txn(5)) && locks.0.len() == 2);
    }
}
