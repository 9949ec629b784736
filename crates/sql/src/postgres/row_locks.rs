//! Row locks and deadlock detection.
//!
//! A row lock is a mark on a tuple, and a waiter sleeps until the marking transaction ends. To keep its place in
//! line, it first takes the lock manager's *tuple lock*, for which later waiters queue.

use crate::engine::Stop;
use crate::query::OnLocked;
use crate::store::Store;
use crate::{Error, IndexId, Lock, LockMode, LockTarget, MAX_SESSIONS, TxnId, VersionId, Wait};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Request {
    pub txn: TxnId,
    pub version: VersionId,
    pub mode: LockMode,
}

impl Request {
    fn conflicts_with(self, other: Self) -> bool {
        self.txn != other.txn && self.version == other.version && self.mode.conflicts_with(other.mode)
    }
}

#[derive(Clone, Copy, Debug)]
struct Waiter {
    id: u32,
    request: Request,
    /// The transaction that has to end, or `None` in the queue for the tuple lock.
    holder: Option<TxnId>,
    is_checked: bool,
    /// The key that it is about to write, if it waits to learn whether that is a duplicate.
    key: Option<(IndexId, i32)>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct RowLocks {
    marks: Vec<Request>,
    /// The holders of tuple locks and their waiters, in order of arrival.
    tuple_locks: Vec<Request>,
    waiters: Vec<Waiter>,
    /// The versions that were written under a `FOR UPDATE` lock, which counts as a change of key (`HEAP_KEYS_UPDATED`).
    pub key_changes: Vec<VersionId>,
    /// The open transactions in the order of their real ids, which they get when they first write or lock.
    xid_order: Vec<TxnId>,
    wait_count: u32,
}

impl RowLocks {
    pub(crate) fn assign_xid(&mut self, txn: TxnId) {
        if !self.xid_order.contains(&txn) {
            self.xid_order.push(txn);
        }
    }

    /// The first open transaction that has a conflicting mark on the tuple.
    pub(crate) fn holder(&self, request: Request) -> Option<TxnId> {
        let conflicts =
            |txn: &TxnId| self.marks.iter().any(|mark| mark.txn == *txn && mark.conflicts_with(request));
        self.xid_order.iter().copied().find(conflicts)
    }

    /// Notes that a transaction has replaced a tuple that it locked. The `FOR KEY SHARE` locks stay with the row.
    pub(crate) fn replace(&mut self, txn: TxnId, old: VersionId, new: VersionId) {
        if self.marks.contains(&Request { txn, version: old, mode: LockMode::Exclusive }) {
            self.key_changes.push(new);
        }
        for mark in
            self.marks.clone().into_iter().filter(|it| it.version == old && it.mode == LockMode::KeyShared)
        {
            self.marks.push(Request { version: new, ..mark });
        }
    }

    /// Waits until no open transaction has a conflicting mark on the tuple. With `NOWAIT` or `SKIP LOCKED`, it fails instead.
    pub(crate) fn await_turn(&mut self, request: Request, on_locked: OnLocked) -> Result<(), Stop> {
        let Some(holder) = self.holder(request) else {
            self.tuple_locks.retain(|lock| lock.txn != request.txn);
            return Ok(());
        };
        if on_locked != OnLocked::Wait {
            return Err(Error::LockNotAvailable.into());
        }
        // An upgrade skips the queue, because the transactions in it wait for this one.
        let is_upgrade =
            self.marks.iter().any(|mark| mark.txn == request.txn && mark.version == request.version);
        if !is_upgrade && !self.tuple_locks.contains(&request) {
            self.tuple_locks.push(request);
        }
        let is_first_in_line = is_upgrade || self.ahead_in_queue(request).is_none();
        Err(self.block(request, is_first_in_line.then_some(holder)))
    }

    pub(crate) fn mark(&mut self, request: Request) {
        self.assign_xid(request.txn);
        if !self.marks.contains(&request) {
            self.marks.push(request);
        }
    }

    pub(crate) fn block(&mut self, request: Request, holder: Option<TxnId>) -> Stop {
        self.wait_count += 1;
        self.waiters.push(Waiter { id: self.wait_count, request, holder, is_checked: false, key: None });
        Stop::Blocked
    }

    pub(crate) fn block_on_key(&mut self, request: Request, holder: TxnId, index: IndexId, id: i32) -> Stop {
        let stop = self.block(request, Some(holder));
        if let Some(waiter) = self.waiters.last_mut() {
            waiter.key = Some((index, id));
        }
        stop
    }

    fn ahead_in_queue(&self, request: Request) -> Option<TxnId> {
        let mut ahead = self.tuple_locks.iter().take_while(|&&lock| lock != request);
        ahead.find(|lock| lock.conflicts_with(request)).map(|lock| lock.txn)
    }

    fn waiter(&self, txn: TxnId) -> Option<&Waiter> {
        self.waiters.iter().find(|waiter| waiter.request.txn == txn)
    }

    fn blocker(&self, store: &Store, txn: TxnId) -> Option<TxnId> {
        let waiter = self.waiter(txn)?;
        waiter.holder.or_else(|| self.ahead_in_queue(waiter.request)).filter(|&txn| store.is_active(txn))
    }

    pub(crate) fn wait(&self, store: &Store, txn: TxnId) -> Option<Wait> {
        let Waiter { id, request, key, .. } = *self.waiter(txn)?;
        let blocker = store.txn(self.blocker(store, txn)?).session;
        let Lock { index, target, mode, .. } = store.row_lock(txn, request.version, request.mode);
        let (index, target) = key.map_or((index, target), |(index, id)| (index, LockTarget::Row(id)));
        Some(Wait { id, blocker, index, target, mode, is_for_foreign_key: false })
    }

    pub(crate) fn wake(&mut self, store: &Store) -> Option<TxnId> {
        let index =
            self.waiters.iter().position(|waiter| self.blocker(store, waiter.request.txn).is_none())?;
        Some(self.waiters.remove(index).request.txn)
    }

    pub(crate) fn oldest_unchecked_wait(&self) -> Option<(TxnId, u32)> {
        self.waiters.iter().find(|waiter| !waiter.is_checked).map(|waiter| (waiter.request.txn, waiter.id))
    }

    /// Runs a wait's only deadlock check, and returns whether it finds a cycle through the waiter.
    pub(crate) fn check_deadlock(&mut self, store: &Store, txn: TxnId) -> bool {
        let unchecked =
            self.waiters.iter_mut().find(|waiter| waiter.request.txn == txn && !waiter.is_checked);
        let Some(waiter) = unchecked else { return false };
        waiter.is_checked = true;
        let blockers = std::iter::successors(self.blocker(store, txn), |&txn| self.blocker(store, txn));
        blockers.take(MAX_SESSIONS).any(|blocker| blocker == txn)
    }

    pub(crate) fn release(&mut self, txn: TxnId) {
        self.marks.retain(|mark| mark.txn != txn);
        self.tuple_locks.retain(|lock| lock.txn != txn);
        self.waiters.retain(|waiter| waiter.request.txn != txn);
        self.xid_order.retain(|&other| other != txn);
    }

    pub(crate) fn locks(&self, store: &Store) -> impl Iterator<Item = Lock> {
        self.marks.iter().map(|mark| store.row_lock(mark.txn, mark.version, mark.mode))
    }
}
