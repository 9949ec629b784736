//! InnoDB's record locks, after `storage/innobase/lock/lock0lock.cc`.
//!
//! One lock entry (`lock_t`) covers any number of records on a page. The entries are modeled exactly, because their
//! order decides who blocks a waiter, and their number decides the victim of a deadlock.

use std::cmp::Reverse;
use std::iter;

use crate::engine::{Stop, insertion_sort};
use crate::store::Store;
use crate::{IndexId, LockMode, MAX_SESSIONS, TableId, TxnId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Record {
    pub index: IndexId,
    /// `None` is the supremum, which stands for the gap after the last record.
    pub id: Option<i32>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Span {
    Record,
    Gap,
    NextKey,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Request {
    pub txn: TxnId,
    pub mode: LockMode,
    pub span: Span,
}

impl Request {
    pub(crate) fn exclusive_record(txn: TxnId) -> Self {
        Self { txn, mode: LockMode::Exclusive, span: Span::Record }
    }

    /// `rec_lock_check_conflict`: locks on a gap block only inserts, and insert intentions block nothing.
    fn conflicts_with(self, other: Self, record: Record) -> bool {
        let overlaps = match self.mode {
            LockMode::InsertIntention => other.span != Span::Record,
            _ => record.id.is_some() && self.span != Span::Gap && other.span != Span::Gap,
        };
        overlaps
            && self.txn != other.txn
            && other.mode != LockMode::InsertIntention
            && self.mode.conflicts_with(other.mode)
    }
}

#[derive(Clone, Debug)]
struct Entry {
    /// Entries are numbered as they are created.
    id: u32,
    request: Request,
    /// The index whose only page has the records.
    index: IndexId,
    records: Vec<Record>,
    /// The one transaction that a waiting entry is known to wait for.
    blocker: Option<TxnId>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct LockTable {
    /// The granted entries, newest first, and then the waiting ones, oldest first.
    entries: Vec<Entry>,
    /// The intention locks on tables. They never conflict, but they add to a transaction's weight.
    intentions: Vec<(TxnId, TableId, LockMode)>,
    /// The transactions whose waits have ended, in the order in which they resume.
    woken: Vec<TxnId>,
    entry_count: u32,
}

impl LockTable {
    pub(crate) fn lock_table(&mut self, txn: TxnId, table: TableId, mode: LockMode) {
        if ![mode, LockMode::Exclusive].iter().any(|&held| self.intentions.contains(&(txn, table, held))) {
            self.intentions.push((txn, table, mode));
        }
    }

    fn queue(&self, record: Record) -> impl DoubleEndedIterator<Item = &Entry> {
        self.entries.iter().filter(move |entry| entry.records.contains(&record))
    }

    pub(crate) fn granted(&self, record: Record) -> impl DoubleEndedIterator<Item = Request> {
        self.queue(record).filter(|entry| entry.blocker.is_none()).map(|entry| entry.request)
    }

    /// `lock_rec_has_expl`: a lock of the same transaction that is at least as strong.
    fn held(&self, request: Request, record: Record) -> Option<Request> {
        self.granted(record).find(|held| {
            held.txn == request.txn
                && [request.mode, LockMode::Exclusive].contains(&held.mode)
                && [request.span, Span::NextKey].contains(&held.span)
        })
    }

    /// The owner of the first lock that a new request has to wait for.
    pub(crate) fn blocker_of(&self, request: Request, record: Record) -> Option<TxnId> {
        let holds_record =
            |mode| self.held(Request { mode, span: Span::Record, ..request }, record).is_some();
        if request.mode != LockMode::InsertIntention && holds_record(request.mode) {
            return None;
        }
        // An upgrade passes the exclusive requests that already wait for its shared lock.
        let is_upgrade = request.mode == LockMode::Exclusive && holds_record(LockMode::Shared);
        let is_passed = |entry: &Entry| {
            is_upgrade && entry.blocker.is_some() && entry.request.mode == LockMode::Exclusive
        };
        let conflict = self
            .queue(record)
            .find(|entry| request.conflicts_with(entry.request, record) && !is_passed(entry));
        conflict.map(|entry| entry.request.txn)
    }

    /// Waits for conflicting locks, but takes no lock if there are none.
    pub(crate) fn await_turn(&mut self, request: Request, record: Record) -> Result<(), Stop> {
        let Some(blocker) = self.blocker_of(request, record) else { return Ok(()) };
        self.create(request, record, Some(blocker));
        Err(Stop::Blocked)
    }

    /// Locks a record for a write that leaves an implicit lock. It needs an entry only if it passes a waiter.
    pub(crate) fn lock_implicitly(&mut self, txn: TxnId, record: Record) -> Result<(), Stop> {
        let request = Request::exclusive_record(txn);
        if self.queue(record).any(|entry| request.conflicts_with(entry.request, record)) {
            self.lock(request, record)?;
        }
        Ok(())
    }

    /// `lock_rec_lock_slow`. Returns whether the lock is new.
    pub(crate) fn lock(&mut self, mut request: Request, record: Record) -> Result<bool, Stop> {
        let record_lock = self.held(Request { span: Span::Record, ..request }, record);
        if request.span == Span::NextKey && record_lock.is_some() {
            request.span = Span::Gap;
        }
        if self.held(request, record).is_some() {
            return Ok(false);
        }
        self.await_turn(request, record)?;
        self.add(request, record);
        Ok(true)
    }

    /// Gives an entry to the implicit lock that a transaction has on a record that it wrote.
    pub(crate) fn make_explicit(&mut self, writer: TxnId, record: Record) {
        let request = Request::exclusive_record(writer);
        if self.held(request, record).is_none() {
            self.add(request, record);
        }
    }

    /// `lock_rec_add_to_queue`: grants a lock, in an existing entry if possible.
    fn add(&mut self, mut request: Request, record: Record) {
        if record.id.is_none() {
            request.span = Span::NextKey;
        }
        let is_similar =
            |it: &Entry| it.request == request && it.index == record.index && it.blocker.is_none();
        let similar = self.entries.iter().position(is_similar);
        let Some(index) = similar else { return self.create(request, record, None) };
        if !self.entries[index].records.contains(&record) {
            self.entries[index].records.push(record);
        }
        // The entry of a canceled wait may still be among the waiting ones.
        if self.entries[..index].iter().any(|entry| entry.blocker.is_some()) {
            self.entries[..=index].rotate_right(1);
        }
    }

    fn create(&mut self, request: Request, record: Record, blocker: Option<TxnId>) {
        self.entry_count += 1;
        let index = if blocker.is_some() { self.entries.len() } else { 0 };
        let entry =
            Entry { id: self.entry_count, request, index: record.index, records: vec![record], blocker };
        self.entries.insert(index, entry);
    }

    /// Copies the locks on `record` that pass the filter to the gap before `successor`.
    pub(crate) fn inherit(&mut self, record: Record, successor: Record, filter: &dyn Fn(Request) -> bool) {
        for request in self.queue(record).map(|entry| entry.request).collect::<Vec<_>>() {
            if request.mode != LockMode::InsertIntention && filter(request) {
                self.add(Request { span: Span::Gap, ..request }, successor);
            }
        }
    }

    /// Moves a record within its page. Its waiters are queued again on the way there and back (`lock_rec_move`), which
    /// leaves each of them two empty entries.
    pub(crate) fn move_record(&mut self, record: Record) {
        let waiting: Vec<_> =
            self.queue(record).filter(|it| it.blocker.is_some()).map(|it| it.request).collect();
        for request in waiting.into_iter().flat_map(|request| [request; 2]) {
            self.create(request, record, None);
            self.entries[0].records.clear();
        }
    }

    /// Drops the locks on a record that no longer exists. Its waiters try again.
    pub(crate) fn remove_record(&mut self, record: Record) {
        for entry in self.entries.iter_mut().filter(|entry| entry.records.contains(&record)) {
            entry.records.retain(|&other| other != record);
            if entry.blocker.is_some() {
                entry.blocker = None;
                self.woken.push(entry.request.txn);
            }
        }
    }

    pub(crate) fn unlock(&mut self, request: Request, record: Record) {
        for entry in self.entries.iter_mut().filter(|entry| entry.request == request) {
            entry.records.retain(|&other| other != record);
        }
        self.grant(request.txn, record);
    }

    pub(crate) fn cancel_wait(&mut self, txn: TxnId) {
        if let Some(entry) = self.waiting(txn) {
            self.release_entry(entry.id);
        }
    }

    /// Releases a transaction's entries, newest first.
    pub(crate) fn release(&mut self, txn: TxnId) {
        while let Some(id) = self.entries_of(txn).map(|entry| entry.id).max() {
            self.release_entry(id);
        }
        self.intentions.retain(|intention| intention.0 != txn);
        self.woken.retain(|&woken| woken != txn);
    }

    fn release_entry(&mut self, id: u32) {
        let Some(index) = self.entries.iter().position(|entry| entry.id == id) else { return };
        let mut entry = self.entries.remove(index);
        // InnoDB goes through the records by their place on the page, where the supremum comes first.
        insertion_sort(&mut entry.records, Ord::cmp);
        for record in entry.records {
            self.grant(entry.request.txn, record);
        }
    }

    /// `lock_rec_grant_by_heap_no`: reconsiders the requests that waited for `releaser`. Those that block the most
    /// transactions come first. A request that still conflicts now waits for the oldest such lock.
    fn grant(&mut self, releaser: TxnId, record: Record) {
        let waiting = self.queue(record).filter(|entry| entry.blocker == Some(releaser));
        let mut waiting: Vec<_> =
            waiting.map(|entry| (Reverse(self.blocked_count(entry.request.txn)), entry.id)).collect();
        insertion_sort(&mut waiting, Ord::cmp);
        for (_, id) in waiting {
            let Some(index) = self.entries.iter().position(|entry| entry.id == id) else { continue };
            let request = self.entries[index].request;
            let conflict = self.granted(record).rfind(|&held| request.conflicts_with(held, record));
            self.entries[index].blocker = conflict.map(|held| held.txn);
            if conflict.is_none() {
                self.entries[..=index].rotate_right(1);
                self.woken.push(request.txn);
            }
        }
    }

    pub(crate) fn wake(&mut self) -> Option<TxnId> {
        (!self.woken.is_empty()).then(|| self.woken.remove(0))
    }

    fn entries_of(&self, txn: TxnId) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(move |entry| entry.request.txn == txn)
    }

    fn waiting(&self, txn: TxnId) -> Option<&Entry> {
        self.entries_of(txn).find(|entry| entry.blocker.is_some())
    }

    /// The path in the wait-for graph that starts at an entry's blocker.
    fn blockers(&self, entry: &Entry) -> impl Iterator<Item = TxnId> {
        iter::successors(entry.blocker, |&txn| self.waiting(txn)?.blocker).take(MAX_SESSIONS)
    }

    fn blocked_count(&self, txn: TxnId) -> usize {
        self.entries.iter().filter(|entry| self.blockers(entry).any(|blocker| blocker == txn)).count()
    }

    /// The lightest transaction in a cycle. The cycle is walked so that it ends at its latest waiter, and the later
    /// transaction loses a tie.
    pub(crate) fn deadlock_victim(&self, store: &Store) -> Option<TxnId> {
        self.entries.iter().rev().find_map(|latest| {
            let length = self.blockers(latest).position(|txn| txn == latest.request.txn)? + 1;
            self.blockers(latest).take(length).max_by_key(|&txn| Reverse(self.weight(store, txn)))
        })
    }

    /// `TRX_WEIGHT`: the number of undo records and lock entries.
    fn weight(&self, store: &Store, txn: TxnId) -> usize {
        let intentions = self.intentions.iter().filter(|intention| intention.0 == txn);
        store.txn(txn).writes.len() + intentions.count() + self.entries_of(txn).count()
    }

    /// The number of a transaction's wait, its blocker, and what it has requested.
    pub(crate) fn wait(&self, txn: TxnId) -> Option<(u32, TxnId, Request, Record)> {
        let Entry { id, request, ref records, blocker, .. } = *self.waiting(txn)?;
        Some((id, blocker?, request, records[0]))
    }
}
