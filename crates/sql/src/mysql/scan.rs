//! The locking scan of `UPDATE`, `DELETE` and locking reads, after `row_search_mvcc` in
//! `storage/innobase/row/row0sel.cc`. It ignores the snapshot, and reads each record's newest version.

use super::indexes::IndexRecord;
use super::lock_table::{Record, Request, Span};
use super::plan::{Plan, Scan};
use super::{MySql, locks_gaps};
use crate::engine::{Execution, Stop};
use crate::query::{Action, OnLocked, bits};
use crate::ranges::Position;
use crate::store::{Store, View};
use crate::{Error, IndexId, LockMode, VersionId};

enum Locked {
    Newly,
    /// This includes a lock that the scan had to wait for, because it visits the record again afterward.
    Already,
    /// `SKIP LOCKED` passes the record.
    Skipped,
}

pub(crate) struct Scanner<'a> {
    pub engine: &'a mut MySql,
    pub store: &'a Store,
    pub execution: &'a mut Execution,
    pub plan: &'a Plan,
    pub scan: &'a mut Scan,
    pub mode: LockMode,
}

impl Scanner<'_> {
    /// Visits one record, and returns its version if the row matches. After a wait, it visits the same one again.
    pub(crate) fn step(&mut self) -> Result<Option<VersionId>, Stop> {
        self.engine.locks.lock_table(self.execution.txn, self.scan.index.table, self.mode);
        if self.scan.descending { self.descend() } else { self.ascend() }
    }

    fn is_clustered(&self) -> bool {
        self.scan.index.number == 0
    }

    fn is_repeatable(&self) -> bool {
        self.store.is_repeatable(self.execution.txn)
    }

    fn is_point(&self) -> bool {
        self.execution.query.table.is_point(self.scan.index.number, &self.scan.range)
    }

    /// Whether no later record can have the key that the scan looks up.
    fn is_only_match(&self, record: &IndexRecord) -> bool {
        self.is_point() && (self.is_clustered() || record.is_live)
    }

    fn ascend(&mut self) -> Result<Option<VersionId>, Stop> {
        let (index, range) = (self.scan.index, self.scan.range.clone());
        let from = self.scan.cursor.as_ref().unwrap_or(&range.low);
        // InnoDB itself knows where an equality ends, and where a range of the clustered index does.
        let knows_end = range.prefix().is_some() || (self.is_clustered() && self.is_repeatable());
        let next = self.engine.indexes.first_above(self.store, index, from);
        let Some(record) = next.filter(|record| range.contains(&record.key.ranks) || !knows_end) else {
            self.scan.is_done = true;
            // The gap lies outside the range if the previous record was the range's inclusive end.
            let successor = self.engine.indexes.successor(self.store, index, from);
            if *from != range.high || range.prefix().is_some() || successor.id.is_none() {
                self.lock_gap(successor)?;
            }
            return Ok(None);
        };
        let position = Position::below(&record.key.ranks);
        let is_only_match = self.is_only_match(&record);
        let starts_range = self.is_clustered() && position == range.low;
        self.scan.cursor = Some(position);
        let found =
            self.visit(&record, if is_only_match || starts_range { Span::Record } else { Span::NextKey })?;
        self.scan.cursor = Some(Position::above(&record.key.ranks));
        Ok(found)
    }

    fn descend(&mut self) -> Result<Option<VersionId>, Stop> {
        let index = self.scan.index;
        if self.scan.cursor.is_none() {
            self.lock_gap(self.engine.indexes.successor(self.store, index, &self.scan.range.high))?;
        }
        let from = self.scan.cursor.as_ref().unwrap_or(&self.scan.range.high);
        let records = self.engine.indexes.records(self.store, index);
        let Some(record) = records.iter().rfind(|record| !from.is_below(&record.key.ranks)) else {
            self.scan.is_done = true;
            return Ok(None);
        };
        // InnoDB knows that it looks for an equality only until it has returned the first row.
        if self.is_backward_lookup() && self.execution.version_set.is_empty() && !self.is_in_range(record) {
            self.scan.is_done = true;
            return self.lock_gap(record.record()).map(|()| None);
        }
        self.scan.cursor = Some(Position::above(&record.key.ranks));
        let found = self.visit(record, Span::NextKey)?;
        self.scan.cursor = Some(Position::below(&record.key.ranks));
        Ok(found)
    }

    /// Whether a `SELECT` reads the records of an equality from the last one.
    fn is_backward_lookup(&self) -> bool {
        self.scan.descending && self.plan.is_reference && self.scan.range.prefix().is_some()
    }

    fn is_in_range(&self, record: &IndexRecord) -> bool {
        self.scan.range.contains(&record.key.ranks)
    }

    fn lock_gap(&mut self, before: Record) -> Result<(), Stop> {
        if locks_gaps(self.store, self.execution.txn) {
            self.lock(before, Span::Gap)?;
        }
        Ok(())
    }

    fn request(&self, span: Span) -> Request {
        Request {
            txn: self.execution.txn,
            mode: self.mode,
            span: if locks_gaps(self.store, self.execution.txn) { span } else { Span::Record },
        }
    }

    fn lock(&mut self, record: Record, span: Span) -> Result<Locked, Stop> {
        let request = self.request(span);
        self.engine.expose_writer(self.store, record);
        let is_blocked = self.engine.locks.blocker_of(request, record).is_some();
        match self.execution.query.on_locked {
            OnLocked::Skip if is_blocked => Ok(Locked::Skipped),
            OnLocked::Fail if is_blocked => Err(Error::LockNotAvailable.into()),
            _ => {
                let is_new = self.engine.locks.lock(request, record)?;
                Ok(if is_new { Locked::Newly } else { Locked::Already })
            }
        }
    }

    /// Locks one record and its row, and returns the row's version if it matches.
    fn visit(&mut self, record: &IndexRecord, span: Span) -> Result<Option<VersionId>, Stop> {
        if self.skip_semi_consistently(record, span)? {
            return Ok(None);
        }
        let mut new_locks = match self.lock(record.record(), span)? {
            Locked::Newly => vec![(record.record(), span)],
            Locked::Already => Vec::new(),
            Locked::Skipped => return Ok(None),
        };
        let (table, id) = (self.scan.index.table, self.store.versions[record.version].id);
        let mut version = record.version;
        if !self.is_clustered() && record.is_live && self.reads_row(record)? {
            let row = Record { index: IndexId::primary(table), id: Some(id) };
            match self.lock(row, Span::Record)? {
                Locked::Newly => new_locks.push((row, Span::Record)),
                Locked::Already => {}
                Locked::Skipped => return Ok(None),
            }
            version = self.store.newest(table, id).unwrap_or(version);
        }
        let is_match = record.is_live && self.is_match(record, version)?;
        if !is_match && !self.keeps_locks(record) {
            for (record, span) in new_locks {
                self.engine.locks.unlock(self.request(span), record);
            }
        }
        if record.is_live || self.is_clustered() {
            self.note_read(record, version);
        }
        Ok(is_match.then_some(version))
    }

    /// Whether a secondary record leads to its row. A `SELECT` first checks what it can in the index (index condition
    /// pushdown), and a shared lock needs no row if the index has all the columns.
    fn reads_row(&self, record: &IndexRecord) -> Result<bool, Error> {
        let query = &self.execution.query;
        if !query.is_select() || self.plan.is_covering {
            return Ok(self.mode == LockMode::Exclusive);
        }
        let available = bits(query.table.record_columns(record.index.number));
        let row = self.store.row(record.version).map_or(&[][..], |row| row);
        for term in query.condition.conjuncts().iter().filter(|term| term.columns() & !available == 0) {
            if !self.plan.is_constant
                && !self.is_backward_lookup()
                && !term.matches(row, query.arithmetic())?
            {
                return Ok(false);
            }
        }
        Ok(self.is_in_range(record) || self.is_backward_lookup())
    }

    /// Below Repeatable Read, an `UPDATE` passes a locked row if its last committed version does not match. InnoDB calls
    /// this a semi-consistent read. Returns whether the row was passed.
    fn skip_semi_consistently(&mut self, record: &IndexRecord, span: Span) -> Result<bool, Error> {
        let is_update = matches!(self.execution.query.action, Action::Update(_)) && self.plan.is_sorted;
        if !is_update || self.is_repeatable() || self.is_point() || !self.is_clustered() {
            return Ok(false);
        }
        self.engine.expose_writer(self.store, record.record());
        if self.engine.locks.blocker_of(self.request(span), record.record()).is_none() {
            return Ok(false);
        }
        if let Some(committed) = self.store.visible_version(View::COMMITTED, record.version) {
            if self.is_match(record, committed)? {
                return Ok(false);
            }
            self.note_read(record, committed);
        }
        Ok(true)
    }

    /// Whether a record stays locked although it does not match. Even below Repeatable Read, nothing unlocks a row that
    /// the optimizer read itself, or the record that ends a descending scan or a pushed-down one.
    fn keeps_locks(&self, record: &IndexRecord) -> bool {
        let is_pushed_down =
            !self.is_clustered() && self.execution.query.is_select() && !self.plan.is_covering;
        let ends_scan = !self.is_in_range(record) && (self.scan.descending || is_pushed_down);
        self.is_repeatable()
            || (record.is_live && (self.scan.first_only || self.plan.is_constant || ends_scan))
    }

    fn is_match(&self, record: &IndexRecord, version: VersionId) -> Result<bool, Error> {
        Ok(self.is_in_range(record) && self.execution.matching_row(self.store, version)?.is_some())
    }

    /// Notes that a version was read, and whether it ends the scan. A deleted record ends only a lookup.
    fn note_read(&mut self, record: &IndexRecord, version: VersionId) {
        let is_in_range = self.is_in_range(record);
        if is_in_range {
            self.execution.version_set.push(version);
        }
        self.scan.is_done |= self.is_only_match(record);
        self.scan.is_done |= self.store.row(version).is_some() && (self.scan.first_only || !is_in_range);
    }
}
