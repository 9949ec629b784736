//! A leader's lock table: two-phase locking, where older transactions take what younger ones have (wound-wait: Rosenkrantz,
//! Stearns and Lewis, "System Level Concurrency Control for Distributed Database Systems", ACM TODS 3(2), 1978). Nobody waits for a
//! younger one but where that has all that it wants and is about to end.

use netsplit_sim::small;

use super::message::Txn;

/// A lock that somebody has or wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    /// On this key.
    pub key: u64,
    /// For this transaction.
    pub txn: Txn,
    /// To write; others may read beside who reads.
    pub exclusive: bool,
    /// It has it, and does not wait for it.
    pub held: bool,
}

/// Why somebody does not get a lock, or loses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clash {
    /// Who has it.
    pub holder: Txn,
    /// Who wants it, and is older.
    pub older: Txn,
    /// Where.
    pub key: u64,
}

/// All locks of a group.
#[derive(Clone, Debug, Default)]
pub struct Locks(pub Vec<Lock>);

impl Locks {
    /// A transaction wants a lock, unless it has, or waits for, one that is as good.
    pub fn want(&mut self, txn: Txn, key: u64, exclusive: bool) {
        let as_good = |lock: &Lock| lock.key == key && lock.txn == txn && lock.exclusive >= exclusive;
        if !self.0.iter().any(as_good) {
            self.0.push(Lock { key, txn, exclusive, held: false });
        }
    }

    /// Whether a transaction waits for nothing.
    #[must_use]
    pub fn has_all(&self, txn: Txn) -> bool {
        self.0.iter().all(|lock| lock.txn != txn || lock.held)
    }

    /// Whether a transaction has this key for reading, at least.
    #[must_use]
    pub fn has(&self, txn: Txn, key: u64) -> bool {
        self.0.iter().any(|lock| lock.txn == txn && lock.key == key && lock.held)
    }

    /// Frees all that a transaction has or waits for.
    pub fn free(&mut self, txn: Txn) {
        self.0.retain(|lock| lock.txn != txn);
    }

    /// Gives locks to those who wait, the oldest first. Younger ones that are in their way lose theirs, and are in the first
    /// list; those that are `firm` keep them, and are in the second.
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
                    // Who is younger waits behind.
                    (false, false) => {}
                }
            }
            for clash in &wounded {
                self.free(clash.holder);
            }
            // It may have been wounded itself.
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
        // Who has promised to commit keeps its lock all the same.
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
