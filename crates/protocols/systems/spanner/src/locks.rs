//! A leader's lock table: two-phase locking with wound-wait (Rosenkrantz, Stearns and Lewis, "System Level
//! Concurrency Control for Distributed Database Systems", ACM TODS 3(2), 1978). An older transaction aborts
//! ("wounds") a younger one that holds its lock, and a younger one waits for an older one. The exception is a
//! younger transaction that holds all its locks and is about to finish: it is not wounded.

use netsplit_sim::small::{Map, Set};

use super::message::Txn;

/// A lock that is held or requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Lock {
    pub key: u64,
    /// The transaction that holds or requests the lock.
    pub txn: Txn,
    /// Whether this is a write lock. Read locks are shared.
    pub exclusive: bool,
    /// Whether the lock has been granted.
    pub held: bool,
}

impl Lock {
    /// Whether two different transactions cannot hold these locks at the same time.
    fn conflicts(&self, other: &Self) -> bool {
        self.key == other.key && (self.exclusive || other.exclusive)
    }
}

/// A conflict in which an older transaction needs a younger one's lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The younger transaction, which holds the lock.
    pub holder: Txn,
    /// The older transaction, which requests it.
    pub older: Txn,
    /// The contended key.
    pub key: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Locks {
    /// The held and the waiting locks, in the order in which they were requested.
    pub all: Vec<Lock>,
    queue: WaitQueue,
    /// Whether a transaction may have become able to go on, or obliged to abort, since the leader last looked.
    pub needs_review: bool,
}

/// An index of the requests that have not been granted.
#[derive(Clone, Debug, Default)]
struct WaitQueue {
    /// Each waiting transaction's requests, in the order in which it made them.
    requests: Map<Txn, Vec<Lock>>,
    /// The keys on which a lock was requested or released since [`Locks::grant_waiting`] last examined them.
    changed_keys: Set<u64>,
}

impl Locks {
    /// Requests a lock, unless the transaction already holds or has requested one that is at least as strong.
    fn request(&mut self, txn: Txn, key: u64, exclusive: bool) {
        let covers = |lock: &Lock| lock.key == key && lock.txn == txn && lock.exclusive >= exclusive;
        if !self.all.iter().any(covers) {
            let lock = Lock { key, txn, exclusive, held: false };
            self.all.push(lock);
            self.queue.requests.get_or_insert_with(txn, Vec::new).push(lock);
            self.queue.changed_keys.add(key);
        }
    }

    /// Requests a shared lock on each key.
    pub(crate) fn request_reads(&mut self, txn: Txn, keys: &[u64]) {
        self.needs_review = true;
        keys.iter().for_each(|key| self.request(txn, *key, false));
    }

    /// Requests an exclusive lock on the key of each (key, element).
    pub(crate) fn request_writes(&mut self, txn: Txn, writes: &[(u64, u64)]) {
        self.needs_review = true;
        writes.iter().for_each(|(key, _)| self.request(txn, *key, true));
    }

    /// Whether a transaction holds every lock that it has requested.
    pub(crate) fn has_all(&self, txn: Txn) -> bool {
        !self.queue.requests.contains_key(&txn)
    }

    /// Iterates over the transactions that are waiting for a lock, oldest first.
    pub(crate) fn waiting(&self) -> impl Iterator<Item = &Txn> {
        self.queue.requests.keys()
    }

    /// Whether a transaction holds at least a read lock on this key.
    pub(crate) fn has(&self, txn: Txn, key: u64) -> bool {
        self.all.iter().any(|lock| lock.txn == txn && lock.key == key && lock.held)
    }

    /// Releases a transaction's locks and cancels its requests.
    pub(crate) fn free(&mut self, txn: Txn) {
        let Self { all: locks, queue, needs_review } = self;
        *needs_review = true;
        queue.requests.remove(&txn);
        queue.changed_keys.extend(locks.extract_if(.., |lock| lock.txn == txn).map(|lock| (lock.key, ())));
    }

    /// Grants locks to waiting transactions, oldest first. Returns two lists of younger holders: those that
    /// were wounded and lost their locks, and those that kept them because they `cannot_be_wounded`.
    ///
    /// Only keys whose locks have changed are examined, so `cannot_be_wounded` must stay true for a
    /// transaction until it is freed.
    pub(crate) fn grant_waiting(
        &mut self,
        cannot_be_wounded: impl Fn(Txn) -> bool,
    ) -> (Vec<Conflict>, Vec<Conflict>) {
        let (mut wounded, mut spared): (Vec<Conflict>, Vec<Conflict>) = (Vec::new(), Vec::new());
        let changed_keys = std::mem::take(&mut self.queue.changed_keys);
        if changed_keys.is_empty() {
            return (wounded, spared);
        }
        let mut requests: Vec<Lock> = Vec::with_capacity(self.all.len());
        self.queue.requests.values().for_each(|locks| requests.extend(locks));
        // A lock that is granted below cannot be taken by a later request, because that one is younger.
        let mut held: Vec<Lock> = self.all.iter().filter(|lock| lock.held).copied().collect();
        for requested in requests {
            // Wounding a transaction releases its locks on other keys too.
            if !changed_keys.contains(&requested.key) && !self.queue.changed_keys.contains(&requested.key) {
                continue;
            }
            let mut must_wait =
                self.all.iter().any(|lock| lock.conflicts(&requested) && lock.txn < requested.txn);
            let already_wounded = wounded.len();
            for lock in held.iter().filter(|lock| lock.conflicts(&requested) && lock.txn > requested.txn) {
                let conflict = Conflict { holder: lock.txn, older: requested.txn, key: requested.key };
                if cannot_be_wounded(lock.txn) {
                    must_wait = true;
                    spared.push(conflict);
                } else {
                    wounded.push(conflict);
                }
            }
            for conflict in &wounded[already_wounded..] {
                self.free(conflict.holder);
                held.retain(|lock| lock.txn != conflict.holder);
            }
            if !must_wait {
                self.grant(requested);
            }
        }
        (wounded, spared)
    }

    /// Grants a request, unless its transaction has been wounded.
    fn grant(&mut self, requested: Lock) {
        let Self { all: locks, queue, .. } = self;
        let Some(requests) = queue.requests.get_mut(&requested.txn) else { return };
        requests.retain(|request| *request != requested);
        if requests.is_empty() {
            queue.requests.remove(&requested.txn);
        }
        if let Some(lock) = locks.iter_mut().find(|lock| **lock == requested) {
            lock.held = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn txn(birth: u64) -> Txn {
        Txn { birth, ..Txn::default() }
    }

    #[test]
    fn an_older_transaction_wounds_and_a_younger_one_waits() {
        let mut locks = Locks::default();
        locks.request(txn(5), 1, true);
        assert_eq!(locks.grant_waiting(|_| false), (vec![], vec![]));
        locks.request(txn(7), 1, false);
        locks.grant_waiting(|_| false);
        assert!(locks.has(txn(5), 1) && !locks.has_all(txn(7)));
        // A prepared transaction keeps its lock even against an older one.
        locks.request(txn(3), 1, true);
        let conflict = Conflict { holder: txn(5), older: txn(3), key: 1 };
        assert_eq!(locks.clone().grant_waiting(|txn| txn.birth == 5), (vec![], vec![conflict]));
        assert_eq!(locks.grant_waiting(|_| false), (vec![conflict], vec![]));
        assert!(locks.has(txn(3), 1) && !locks.has_all(txn(7)));
        locks.free(txn(3));
        locks.grant_waiting(|_| false);
        assert!(locks.has(txn(7), 1));
    }

    #[test]
    fn readers_share_until_one_of_them_writes() {
        let mut locks = Locks::default();
        for reader in [4, 5, 6] {
            locks.request(txn(reader), 1, false);
        }
        locks.grant_waiting(|_| false);
        assert!([4, 5, 6].iter().all(|reader| locks.has(txn(*reader), 1)));
        locks.request(txn(5), 1, true);
        let (wounded, _) = locks.grant_waiting(|_| false);
        assert_eq!(wounded.iter().map(|conflict| conflict.holder.birth).collect::<Vec<_>>(), [6]);
        assert!(!locks.has_all(txn(5)), "the oldest reader is in its way");
        locks.free(txn(4));
        locks.grant_waiting(|_| false);
        assert!(locks.has_all(txn(5)) && locks.all.len() == 2);
    }
}
