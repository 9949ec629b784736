//! Storage for a history of transactions.
//!
//! A *position* numbers the invocations and completions in real-time order, starting at 1. List reads are
//! stored as prefixes of shared lists, called *branches*, so that a long list is not copied for every read.
//!
//! A key has two numbers: the *ID* that the caller assigned, and its *index* in `Transactions::keys`. The
//! public types hold IDs, and the stored records hold indexes.

use crate::table::IntTable;

/// Marks a missing transaction, write, branch or position. Like [`SEVERAL`], it is out of range as an index,
/// so looking it up with `get` returns `None`.
pub(super) const NONE: u32 = u32::MAX;
/// Replaces the writer of a register value that has several sources: two transactions wrote it, or one wrote
/// the initial value again.
pub(super) const SEVERAL: u32 = u32::MAX - 1;

/// The kind of object stored under every key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Object {
    /// A list, initially empty. A write appends an element, and a read returns the whole list.
    List,
    /// A register, initially without a value. A write replaces the value.
    Register,
}

/// The outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Committed,
    /// The transaction aborted.
    Failed,
    /// The outcome is unknown, or the transaction has not completed.
    Unknown,
}

/// A reusable buffer for the reads and writes of one transaction, in order.
///
/// Keys and values are IDs that the caller assigns. They must be less than `u32::MAX - 1`.
#[derive(Clone, Debug, Default)]
pub struct Steps {
    list: Vec<Step>,
    values_read: Vec<u32>,
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Write {
        key: u32,
        value: u32,
    },
    /// The result is `values_read[from..to]`.
    Read {
        key: u32,
        from: u32,
        to: u32,
    },
}

impl Steps {
    pub fn clear(&mut self) {
        self.list.clear();
        self.values_read.clear();
    }

    /// Adds a write to a register or an append to a list.
    pub fn write(&mut self, key: u32, value: u32) {
        self.list.push(Step::Write { key, value });
    }

    /// All writes as `(key, value)` pairs.
    pub fn writes(&self) -> impl Iterator<Item = (u32, u32)> {
        let write =
            |step: &Step| if let Step::Write { key, value } = *step { Some((key, value)) } else { None };
        self.list.iter().filter_map(write)
    }

    /// Adds a read with its result: all elements of a list, or the value of a register if it has one. Leave
    /// out reads that returned no response.
    pub fn read(&mut self, key: u32, values_read: impl IntoIterator<Item = u32>) {
        let from = self.values_read.len() as u32;
        self.values_read.extend(values_read);
        self.list.push(Step::Read { key, from, to: self.values_read.len() as u32 });
    }
}

/// The error for appending the same element to a list twice, which makes its writer ambiguous.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DuplicateAppend {
    pub key: u32,
    /// The repeated element.
    pub value: u32,
    /// The input line of the transaction that appended it first.
    pub line: u64,
}

/// The compact form of a read or write. Keys are indexes into `Transactions::keys`.
#[derive(Clone, Copy, Debug)]
pub(super) enum StoredOp {
    /// An index into `Transactions::writes`.
    Write(u32),
    /// A list read that returned the first `length` elements of a branch.
    List { branch: u32, length: u32 },
    /// A register read that returned the value of `write`, or no value if that is [`NONE`].
    Register { key: u32, write: u32 },
}

/// A value of a key. A register value gets an entry even if it was only read.
#[derive(Clone, Copy, Debug)]
pub(super) struct Write {
    /// The index of the key.
    pub key: u32,
    pub value: u32,
    /// The writing transaction, [`SEVERAL`] or [`NONE`].
    pub writer: u32,
    /// The index in `Transactions::ops` of the latest operation that wrote the value.
    last_op: u32,
}

/// A list that was read. Reads of its prefixes share the branch, so a key has more than one only if reads
/// disagree.
#[derive(Clone, Debug)]
pub(super) struct Branch {
    /// The index of the key.
    pub key: u32,
    pub list: Vec<u32>,
    /// The first transaction that read the whole list.
    pub reader: u32,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Key {
    /// The caller's ID for the key.
    pub id: u32,
    /// The key's longest branch, or [`NONE`] if it has none.
    pub longest: u32,
    /// The most recent branch that disagrees with `longest`, or [`NONE`].
    other: u32,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Txn {
    /// An index into `Transactions::processes`, or [`NONE`] if the process is unknown.
    pub process: u32,
    /// The position of the invocation, or 0 if it was not recorded.
    pub begin: u32,
    /// The position of the commit, or [`NONE`] if the transaction is not known to have committed.
    pub end: u32,
    pub outcome: Outcome,
    /// The transaction's operations are `ops[from..to]`.
    from: u32,
    to: u32,
    /// The input line of the invocation, or 0 if there is none.
    begin_line: u32,
    /// The input line of the completion, or 0 if there is none.
    end_line: u32,
}

/// Whether to store a transaction's reads. Their results count only once it has committed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reads {
    Store,
    Skip,
}

/// The details of a transaction, for display.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransactionInfo {
    /// The process that ran it, if known.
    pub process: Option<u64>,
    /// The input line of its invocation.
    pub begin: Option<u64>,
    /// The input line of its completion.
    pub end: Option<u64>,
    pub outcome: Outcome,
}

/// A read or write within a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MicroOp<'a> {
    /// A write or append: `Wrote(key, value)`.
    Wrote(u32, u32),
    /// A read with its result: `Read(key, values)`.
    Read(u32, &'a [u32]),
}

/// A history of transactions. Records are added in real-time order, and the history can be
/// [checked](super::check()) at any point.
#[derive(Clone, Debug)]
pub struct Transactions {
    pub(super) object: Object,
    /// The initial value of every register, or [`NONE`].
    initial: u32,
    pub(super) txns: Vec<Txn>,
    ops: Vec<StoredOp>,
    pub(super) keys: Vec<Key>,
    key_indexes: IntTable,
    pub(super) writes: Vec<Write>,
    write_indexes: IntTable,
    pub(super) branches: Vec<Branch>,
    processes: Vec<u64>,
    process_indexes: IntTable,
    /// The position of the latest invocation or completion.
    clock: u32,
}

impl Transactions {
    /// Creates an empty history in which every key holds an `object`.
    pub fn new(object: Object) -> Self {
        Self {
            object,
            initial: NONE,
            txns: Vec::new(),
            ops: Vec::new(),
            keys: Vec::new(),
            key_indexes: IntTable::default(),
            writes: Vec::new(),
            write_indexes: IntTable::default(),
            branches: Vec::new(),
            processes: Vec::new(),
            process_indexes: IntTable::default(),
            clock: 0,
        }
    }

    /// Sets the initial value of every register. If a transaction also writes this value, reads of it are
    /// ambiguous.
    #[must_use]
    pub fn with_initial_value(self, value: u32) -> Self {
        Self { initial: value, ..self }
    }

    /// The number of transactions. They are numbered from 0 in invocation order.
    pub fn len(&self) -> usize {
        self.txns.len()
    }

    pub fn is_empty(&self) -> bool {
        self.txns.is_empty()
    }

    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    /// Records an invocation and returns the transaction's number. Only the writes in `request` are used. A
    /// process must not have two transactions in flight.
    ///
    /// # Errors
    ///
    /// Returns an error if an element is appended to a list twice.
    pub fn begin(
        &mut self,
        process: Option<u64>,
        request: &Steps,
        line: u64,
    ) -> Result<u32, DuplicateAppend> {
        let begin = self.tick();
        let txn = self.push_txn(process, begin, line);
        self.record(txn, request, Reads::Skip)?;
        Ok(txn)
    }

    /// Records a completion. For a committed transaction, `result` replaces the steps of the request, if it
    /// is given.
    ///
    /// # Errors
    ///
    /// Returns an error if an element is appended to a list twice.
    pub fn end(
        &mut self,
        txn: u32,
        outcome: Outcome,
        result: Option<&Steps>,
        line: u64,
    ) -> Result<(), DuplicateAppend> {
        let now = self.tick();
        let entry = &mut self.txns[txn as usize];
        entry.outcome = outcome;
        entry.end_line = clamp_line(line);
        if outcome == Outcome::Committed {
            entry.end = now;
            if let Some(result) = result {
                self.record(txn, result, Reads::Store)?;
            }
        }
        Ok(())
    }

    /// Records a completed transaction whose invocation is missing from the input, and returns its number.
    ///
    /// # Errors
    ///
    /// Returns an error if an element is appended to a list twice.
    pub fn add_completed(
        &mut self,
        process: Option<u64>,
        outcome: Outcome,
        result: &Steps,
        line: u64,
    ) -> Result<u32, DuplicateAppend> {
        // Without an invocation, its position and its line are both 0.
        let txn = self.push_txn(process, 0, 0);
        let reads = if outcome == Outcome::Committed { Reads::Store } else { Reads::Skip };
        self.record(txn, result, reads)?;
        self.end(txn, outcome, None, line)?;
        Ok(txn)
    }

    /// Returns the process, input lines and outcome of a transaction.
    pub fn info(&self, txn: u32) -> TransactionInfo {
        let Txn { process, begin_line, end_line, outcome, .. } = self.txns[txn as usize];
        let line = |line: u32| (line > 0).then_some(u64::from(line));
        TransactionInfo {
            process: self.processes.get(process as usize).copied(),
            begin: line(begin_line),
            end: line(end_line),
            outcome,
        }
    }

    /// Returns the real-time positions of a transaction's invocation and commit, where they were recorded.
    pub fn span(&self, txn: u32) -> (Option<u32>, Option<u32>) {
        let Txn { begin, end, .. } = self.txns[txn as usize];
        ((begin > 0).then_some(begin), (end != NONE).then_some(end))
    }

    /// Returns the known reads and writes of a transaction, in order.
    pub fn steps(&self, txn: u32) -> impl Iterator<Item = MicroOp<'_>> {
        self.ops(txn).iter().map(|op| self.micro_op(*op))
    }

    pub(super) fn ops(&self, txn: u32) -> &[StoredOp] {
        let Txn { from, to, .. } = self.txns[txn as usize];
        &self.ops[from as usize..to as usize]
    }

    /// Returns a transaction's operations grouped by key, in their original order within each key.
    pub(super) fn ops_by_key(&self, txn: u32) -> Vec<StoredOp> {
        let mut ops = self.ops(txn).to_vec();
        ops.sort_by_key(|op| self.key_of(*op));
        ops
    }

    pub(super) fn micro_op(&self, op: StoredOp) -> MicroOp<'_> {
        let key_id = |key_index: u32| self.keys[key_index as usize].id;
        match op {
            StoredOp::Write(write) => {
                let Write { key: key_index, value, .. } = self.writes[write as usize];
                MicroOp::Wrote(key_id(key_index), value)
            }
            StoredOp::List { branch, length } => {
                let Branch { key: key_index, list, .. } = &self.branches[branch as usize];
                MicroOp::Read(key_id(*key_index), &list[..length as usize])
            }
            StoredOp::Register { key: key_index, write } => {
                // `write` is `NONE` if the read returned no value.
                let values_read =
                    self.writes.get(write as usize).map(|write| core::slice::from_ref(&write.value));
                MicroOp::Read(key_id(key_index), values_read.unwrap_or_default())
            }
        }
    }

    /// The index of the key that `op` accesses.
    pub(super) fn key_of(&self, op: StoredOp) -> u32 {
        match op {
            StoredOp::Write(write) => self.writes[write as usize].key,
            StoredOp::List { branch, .. } => self.branches[branch as usize].key,
            StoredOp::Register { key, .. } => key,
        }
    }

    /// The index in `writes` of a key's value.
    pub(super) fn write_of(&self, key_index: u32, value: u32) -> Option<u32> {
        self.write_indexes.get(write_key(key_index, value))
    }

    /// Returns whether a register read of `write` saw the initial state: either no value (`write` is
    /// [`NONE`]), or the initial value, provided that no transaction wrote it again.
    pub(super) fn is_initial(&self, write: u32) -> bool {
        self.writes
            .get(write as usize)
            .is_none_or(|write| write.writer == NONE && write.value == self.initial)
    }

    /// The transaction that made `write`, or [`NONE`] if it is unknown, ambiguous or failed.
    pub(super) fn writer(&self, write: u32) -> u32 {
        let writer = self.writes[write as usize].writer;
        match self.outcome_of(writer) {
            Some(Outcome::Committed | Outcome::Unknown) => writer,
            Some(Outcome::Failed) | None => NONE,
        }
    }

    /// The transaction that made `write`, if it failed.
    pub(super) fn failed_writer(&self, write: u32) -> Option<u32> {
        let writer = self.writes[write as usize].writer;
        (self.outcome_of(writer) == Some(Outcome::Failed)).then_some(writer)
    }

    /// The outcome of the transaction `writer`, or `None` if `writer` is [`NONE`] or [`SEVERAL`].
    fn outcome_of(&self, writer: u32) -> Option<Outcome> {
        self.txns.get(writer as usize).map(|txn| txn.outcome)
    }

    /// The transactions that are known to have committed.
    pub(super) fn committed(&self) -> impl Iterator<Item = u32> {
        (0..self.txns.len() as u32).filter(|txn| self.txns[*txn as usize].outcome == Outcome::Committed)
    }

    fn tick(&mut self) -> u32 {
        self.clock += 1;
        self.clock
    }

    fn push_txn(&mut self, process: Option<u64>, begin: u32, line: u64) -> u32 {
        let process = process.map_or(NONE, |process| {
            let next_index = self.processes.len() as u32;
            let index = self.process_indexes.get_or_insert(process, next_index);
            if index == next_index {
                self.processes.push(process);
            }
            index
        });
        self.txns.push(Txn {
            process,
            begin,
            end: NONE,
            outcome: Outcome::Unknown,
            from: 0,
            to: 0,
            begin_line: clamp_line(line),
            end_line: 0,
        });
        self.txns.len() as u32 - 1
    }

    /// Stores a transaction's steps, replacing any that it had.
    fn record(&mut self, txn: u32, steps: &Steps, reads: Reads) -> Result<(), DuplicateAppend> {
        let first_op = self.ops.len();
        for step in &steps.list {
            let op = match *step {
                Step::Write { key: key_id, value } => self.store_write(txn, first_op, key_id, value)?,
                Step::Read { key: key_id, from, to } if reads == Reads::Store => {
                    let key_index = self.intern_key(key_id);
                    self.store_read(txn, key_index, &steps.values_read[from as usize..to as usize])
                }
                Step::Read { .. } => continue,
            };
            self.ops.push(op);
        }
        let entry = &mut self.txns[txn as usize];
        (entry.from, entry.to) = (first_op as u32, self.ops.len() as u32);
        Ok(())
    }

    /// Returns the index of a key, adding the key if it is new.
    fn intern_key(&mut self, key_id: u32) -> u32 {
        let next_index = self.keys.len() as u32;
        let index = self.key_indexes.get_or_insert(u64::from(key_id), next_index);
        if index == next_index {
            self.keys.push(Key { id: key_id, longest: NONE, other: NONE });
        }
        index
    }

    /// Stores a write of `txn`. The steps that are being recorded start at index `first_op` of `ops`.
    fn store_write(
        &mut self,
        txn: u32,
        first_op: usize,
        key_id: u32,
        value: u32,
    ) -> Result<StoredOp, DuplicateAppend> {
        let key_index = self.intern_key(key_id);
        let write = self.intern_write(key_index, value);
        let Write { writer, last_op, .. } = self.writes[write as usize];
        let has_writer = writer != NONE;
        let written_by_other_txn = has_writer && writer != txn;
        // A completion may repeat the appends of its own invocation, which lie before `first_op`.
        let repeated_in_these_steps = has_writer && last_op as usize >= first_op;
        if self.object == Object::List && (written_by_other_txn || repeated_in_these_steps) {
            let Txn { begin_line, end_line, .. } = self.txns[writer as usize];
            let line = if begin_line > 0 { begin_line } else { end_line };
            return Err(DuplicateAppend { key: key_id, value, line: u64::from(line) });
        }
        let rewrites_initial_value = self.object == Object::Register && value == self.initial;
        let entry = &mut self.writes[write as usize];
        entry.writer = if written_by_other_txn || rewrites_initial_value { SEVERAL } else { txn };
        entry.last_op = self.ops.len() as u32;
        Ok(StoredOp::Write(write))
    }

    /// Returns the index in `writes` of a key's value, adding an entry without a writer if there is none.
    fn intern_write(&mut self, key_index: u32, value: u32) -> u32 {
        let next_index = self.writes.len() as u32;
        let write = self.write_indexes.get_or_insert(write_key(key_index, value), next_index);
        if write == next_index {
            self.writes.push(Write { key: key_index, value, writer: NONE, last_op: 0 });
        }
        write
    }

    /// Stores a read. A list read reuses or extends a branch that agrees with it, if possible.
    fn store_read(&mut self, txn: u32, key_index: u32, values_read: &[u32]) -> StoredOp {
        if self.object == Object::Register {
            let write = values_read.last().map_or(NONE, |value| self.intern_write(key_index, *value));
            return StoredOp::Register { key: key_index, write };
        }
        let length = values_read.len() as u32;
        let Key { longest, other, .. } = self.keys[key_index as usize];
        for branch in [longest, other] {
            // Skip a branch that is `NONE`.
            let Some(existing) = self.branches.get_mut(branch as usize) else { continue };
            let common = existing.list.len().min(values_read.len());
            if existing.list[..common] == values_read[..common] {
                if values_read.len() > common {
                    existing.list.extend_from_slice(&values_read[common..]);
                    existing.reader = txn;
                    self.update_longest(key_index, branch);
                }
                return StoredOp::List { branch, length };
            }
        }
        let branch = self.branches.len() as u32;
        self.branches.push(Branch { key: key_index, list: values_read.to_vec(), reader: txn });
        self.update_longest(key_index, branch);
        StoredOp::List { branch, length }
    }

    /// Updates the key's `longest` and `other` branches after `branch` was created or extended.
    fn update_longest(&mut self, key_index: u32, branch: u32) {
        let length = |branch: u32| self.branches.get(branch as usize).map(|branch| branch.list.len());
        let longest = self.keys[key_index as usize].longest;
        if longest == branch {
            return;
        }
        // If `longest` is `NONE`, its length is `None`, which is less than any `Some`.
        let is_longer = length(branch) > length(longest);
        let entry = &mut self.keys[key_index as usize];
        (entry.longest, entry.other) = if is_longer { (branch, longest) } else { (longest, branch) };
    }
}

/// Packs a key index and a value into a key for `write_indexes`.
fn write_key(key_index: u32, value: u32) -> u64 {
    u64::from(key_index) << 32 | u64::from(value)
}

fn clamp_line(line: u64) -> u32 {
    line.min(u64::from(u32::MAX)) as u32
}
