//! Checks a history of transactions while it grows.
//!
//! For lists, the checker maintains a topological order of all transactions that agrees with real time and
//! with every dependency. While that succeeds, the history has no anomalies, and a record costs little more
//! than its own operations. From the first record that does not fit, each report runs the full [`check`].
//! Registers always use the full check, because their reads reveal too little about the version order. Either
//! way, the result is the same as that of [`check`].

use super::check::{Report, check};
use super::history::{DuplicateAppend, NONE, Object, Outcome, Steps, StoredOp, Transactions};
use super::non_cycle;
use super::registers::KeyAssumption;
use super::topological::TopologicalOrder;

/// The number of unread appends to one key above which the checker falls back to the full check.
const MAX_UNREAD_APPENDS: usize = 1_000;

/// The incremental state of one list.
#[derive(Clone, Debug, Default)]
struct List {
    /// The branch that all reads so far belong to.
    branch: Option<u32>,
    /// The writer of each element that has been read.
    writers: Vec<u32>,
    /// The transactions that read the latest version.
    readers: Vec<u32>,
    /// The appends that no read has returned yet.
    unread: Vec<UnreadAppend>,
}

#[derive(Clone, Copy, Debug)]
struct UnreadAppend {
    write: u32,
    writer: u32,
}

/// An incremental checker that owns a growing history of transactions.
#[derive(Clone, Debug)]
pub struct LiveChecker {
    history: Transactions,
    assumption: KeyAssumption,
    budget: u64,
    lists: Vec<List>,
    /// For each write, whether it has been added to `lists`.
    registered_writes: Vec<bool>,
    order: TopologicalOrder,
    /// The node of each transaction in `order`.
    nodes: Vec<u32>,
    /// A node that comes after every committed transaction. It represents real time.
    now: Option<u32>,
    /// Whether every record so far fits into `order`. The private methods return `None` for one that does
    /// not.
    consistent: bool,
    report: Report,
    /// Whether records were added since `report` was computed.
    dirty: bool,
}

impl LiveChecker {
    /// Creates a checker with an empty history. `assumption` and `budget` are passed to [`check`].
    pub fn new(object: Object, assumption: KeyAssumption, budget: u64) -> Self {
        Self {
            history: Transactions::new(object),
            assumption,
            budget,
            lists: Vec::new(),
            registered_writes: Vec::new(),
            order: TopologicalOrder::default(),
            nodes: Vec::new(),
            now: None,
            consistent: object == Object::List,
            report: Report::default(),
            dirty: false,
        }
    }

    pub fn history(&self) -> &Transactions {
        &self.history
    }

    /// Returns whether [`Self::report`] would have to check the whole history. Otherwise it takes constant time.
    pub fn needs_full_check(&self) -> bool {
        self.dirty && !self.consistent
    }

    /// Returns the anomalies in the history so far.
    pub fn report(&mut self) -> &Report {
        if self.needs_full_check() {
            self.report = check(&self.history, self.assumption, self.budget);
        }
        self.dirty = false;
        &self.report
    }

    /// Records an invocation, like [`Transactions::begin`].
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
        let transaction = self.history.begin(process, request, line)?;
        self.on_begin(transaction, self.now);
        Ok(transaction)
    }

    /// Records a completion, like [`Transactions::end`].
    ///
    /// # Errors
    ///
    /// Returns an error if an element is appended to a list twice.
    pub fn end(
        &mut self,
        transaction: u32,
        outcome: Outcome,
        result: Option<&Steps>,
        line: u64,
    ) -> Result<(), DuplicateAppend> {
        self.history.end(transaction, outcome, result, line)?;
        self.on_end(transaction, outcome);
        Ok(())
    }

    /// Adds a node for a new transaction and orders it after the node `after`.
    fn on_begin(&mut self, transaction: u32, after: Option<u32>) {
        self.dirty = true;
        if self.consistent {
            let node = self.order.add_node();
            self.nodes.push(node);
            self.consistent = after.is_none_or(|after| self.order.add(after, node))
                && self.register_writes(transaction).is_some();
        }
    }

    fn on_end(&mut self, transaction: u32, outcome: Outcome) {
        self.dirty = true;
        if self.consistent {
            let consistent = match outcome {
                Outcome::Committed => self.on_commit(transaction),
                Outcome::Failed => self.on_abort(transaction),
                Outcome::Unknown => Some(()),
            };
            self.consistent = consistent.is_some();
        }
    }

    /// Orders one transaction before another. Returns `None` if that closes a cycle.
    fn add_dependency(&mut self, from: u32, to: u32) -> Option<()> {
        (from == to || self.order.add(self.nodes[from as usize], self.nodes[to as usize])).then_some(())
    }

    fn list_mut(&mut self, key: u32) -> &mut List {
        if self.lists.len() <= key as usize {
            self.lists.resize(key as usize + 1, List::default());
        }
        &mut self.lists[key as usize]
    }

    /// Orders a transaction's new appends after the latest version that was read, and after that version's
    /// readers.
    fn register_writes(&mut self, transaction: u32) -> Option<()> {
        for index in 0..self.history.ops(transaction).len() {
            let StoredOp::Write(write) = self.history.ops(transaction)[index] else { continue };
            if self.registered_writes.len() <= write as usize {
                self.registered_writes.resize(write as usize + 1, false);
            }
            if self.registered_writes[write as usize] {
                continue;
            }
            self.registered_writes[write as usize] = true;
            let list = self.list_mut(self.history.writes[write as usize].key);
            list.unread.push(UnreadAppend { write, writer: transaction });
            let predecessors: Vec<u32> =
                list.writers.last().into_iter().chain(&list.readers).copied().collect();
            if list.unread.len() > MAX_UNREAD_APPENDS {
                return None;
            }
            predecessors
                .into_iter()
                .try_for_each(|predecessor| self.add_dependency(predecessor, transaction))?;
        }
        Some(())
    }

    fn on_abort(&mut self, transaction: u32) -> Option<()> {
        for index in 0..self.history.ops(transaction).len() {
            let StoredOp::Write(write) = self.history.ops(transaction)[index] else { continue };
            let list = self.list_mut(self.history.writes[write as usize].key);
            // If the append is no longer unread, this is an aborted read.
            let position = list.unread.iter().position(|append| append.write == write)?;
            list.unread.remove(position);
        }
        Some(())
    }

    fn on_commit(&mut self, transaction: u32) -> Option<()> {
        // The completion may list appends that the invocation did not.
        self.register_writes(transaction)?;
        let ops = self.history.ops_by_key(transaction);
        let mut report = Report::default();
        for key_ops in ops.chunk_by(|a, b| self.history.key_of(*a) == self.history.key_of(*b)) {
            non_cycle::check_internal(&self.history, transaction, key_ops, &mut report);
        }
        if !report.anomalies.is_empty() {
            return None;
        }
        for index in 0..ops.len() {
            if let StoredOp::List { branch, length } = self.history.ops(transaction)[index] {
                self.register_read(transaction, branch, length as usize)?;
            }
        }
        let node = self.nodes[transaction as usize];
        let now = self.order.add_node();
        let predecessor = self.now.replace(now);
        let follows = predecessor.is_none_or(|predecessor| self.order.add(predecessor, now))
            && self.order.add(node, now);
        follows.then_some(())
    }

    /// Adds the dependencies of a read that returned the first `length` elements of `branch`.
    fn register_read(&mut self, reader: u32, branch: u32, length: usize) -> Option<()> {
        let key = self.history.branches[branch as usize].key;
        if *self.list_mut(key).branch.get_or_insert(branch) != branch {
            return None;
        }
        // Register the elements that this read is the first to return.
        for index in self.list_mut(key).writers.len()..length {
            let value = self.history.branches[branch as usize].list[index];
            let write = self.history.write_of(key, value)?;
            let list = self.list_mut(key);
            let unread_index = list.unread.iter().position(|append| append.write == write)?;
            let writer = list.unread.remove(unread_index).writer;
            let predecessor = list.writers.last().copied().unwrap_or(NONE);
            let readers = core::mem::take(&mut list.readers);
            list.writers.push(writer);
            // A read between two appends of one transaction is an intermediate read.
            if predecessor == writer && readers.iter().any(|reader| *reader != writer) {
                return None;
            }
            if predecessor != NONE {
                self.add_dependency(predecessor, writer)?;
            }
            readers.into_iter().try_for_each(|reader| self.add_dependency(reader, writer))?;
            if self.list_mut(key).writers.len() == length {
                let unread: Vec<u32> = self.list_mut(key).unread.iter().map(|append| append.writer).collect();
                unread
                    .into_iter()
                    .try_for_each(|unread_writer| self.add_dependency(writer, unread_writer))?;
            }
        }
        let list = self.list_mut(key);
        // The reader comes after the writer of its last element, and before the appends that it did not see.
        let writer = length.checked_sub(1).map_or(NONE, |last| list.writers[last]);
        let next = list.writers.get(length).copied();
        let successors: Vec<u32> = match next {
            Some(next) => vec![next],
            None => {
                list.readers.push(reader);
                list.unread.iter().map(|append| append.writer).collect()
            }
        };
        if writer != NONE && writer != reader {
            // The writer appended again afterward, so this is an intermediate read.
            if successors.contains(&writer) {
                return None;
            }
            self.add_dependency(writer, reader)?;
        }
        successors.into_iter().try_for_each(|successor| self.add_dependency(reader, successor))
    }
}
