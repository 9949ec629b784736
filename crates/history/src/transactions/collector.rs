//! Pairs the invocations and completions of transactions, and builds the checker's history.
//!
//! The format is that of Elle, Jepsen's checker for transactions, and it is lenient. A record may have no
//! process, which makes the transaction *anonymous*, and a history may have no invocations. The checker then
//! knows less about the order of transactions.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use netsplit_checker::transactions::{DuplicateAppend, MicroOp, Object, Outcome, Steps, Transactions};

use super::report::TransactionReport;
use super::steps::StepParser;
use crate::parse::Value;
use crate::record::{self, Clients, Collector, Process, RecordType, Symbols};
use crate::{InitialValue, Options, Report};

/// The transactions of a history, with everything that is needed to describe them.
pub(super) struct History {
    /// Whether keys hold lists or registers.
    pub object: Object,
    /// The initial value of registers.
    pub initial: Value,
    pub transactions: Transactions,
    pub clients: Clients,
    pub symbols: Symbols,
    pub counts: TransactionCounts,
}

/// The number of transactions in a history, by outcome.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TransactionCounts {
    pub ok: u64,
    pub failed: u64,
    pub unknown: u64,
    /// Committed transactions whose start is known, because they have both a process and an invocation.
    pub ok_with_start: u64,
    /// Invocations by a process whose previous transaction has an unknown outcome.
    pub process_reuses: u64,
}

/// The [`Collector`] for the `list-append` and `rw-register` models.
pub(crate) struct TransactionCollector {
    history: History,
    /// The pending transaction of each process.
    pending: BTreeMap<u64, PendingTransaction>,
    /// Pending anonymous transactions, oldest first, each with the `value` field of its invocation.
    pending_anonymous: VecDeque<(PendingTransaction, Value)>,
    /// Processes whose last transaction has an unknown outcome.
    processes_in_doubt: BTreeSet<u64>,
    /// The steps of the current record. The buffer is reused to avoid an allocation per record.
    steps: Steps,
}

/// A transaction that has been invoked but has not completed.
struct PendingTransaction {
    id: u32,
    line: u64,
}

impl TransactionCollector {
    pub(crate) fn new(object: Object, options: &Options) -> Self {
        let InitialValue(initial) = options.initial.clone();
        let mut symbols = Symbols::default();
        let mut transactions = Transactions::new(object);
        if object == Object::Register {
            transactions = transactions.with_initial_value(symbols.intern(&initial));
        }
        Self {
            history: History {
                object,
                initial,
                transactions,
                clients: Clients::default(),
                symbols,
                counts: TransactionCounts::default(),
            },
            pending: BTreeMap::new(),
            pending_anonymous: VecDeque::new(),
            processes_in_doubt: BTreeSet::new(),
            steps: Steps::default(),
        }
    }

    /// Parses a record's steps into `self.steps`. Returns whether its `value` is a valid list of steps, which
    /// may be empty. That is false for null, and for the error message of an unsuccessful transaction.
    fn parse_steps(&mut self, record: &Value, record_type: RecordType) -> Result<bool, String> {
        let History { object, initial, symbols, .. } = &mut self.history;
        let value = record::value(record);
        let parsed =
            StepParser { object: *object, initial, record_type, symbols }.parse(value, &mut self.steps);
        let has_steps = parsed.is_ok() && !value.is_null();

        // A record with valid steps is a transaction whatever its function is called.
        if !has_steps
            && let Some(function) = record::function_name(record)
            && function != "txn"
        {
            return Err(format!("f is {function:?}; expected \"txn\""));
        }
        // An unsuccessful transaction can have an error message in place of its steps.
        if parsed.is_err() && matches!(record_type, RecordType::Fail | RecordType::Info) {
            self.steps.clear();
            return Ok(false);
        }
        parsed.map(|()| has_steps)
    }

    fn invoke(&mut self, process: u64, line: u64) -> Result<(), String> {
        if let Some(pending) = self.pending.get(&process) {
            return Err(format!(
                "process {} invokes a transaction while its transaction on line {} is still pending",
                self.history.clients.names.name(process),
                pending.line
            ));
        }
        let result = self.history.transactions.begin(Some(process), &self.steps, line);
        let id = result.map_err(|duplicate| self.duplicate_append_message(duplicate))?;
        // A process may continue after an unknown outcome. It is then treated like a new process, and its earlier
        // transaction can still commit at any time.
        if self.processes_in_doubt.remove(&process) {
            self.history.counts.process_reuses += 1;
        }
        self.pending.insert(process, PendingTransaction { id, line });
        Ok(())
    }

    /// Adds an anonymous transaction without a start time. If two of them have the same steps, there is no way to
    /// tell which completion belongs to which invocation, so a start time could create false dependencies.
    fn invoke_anonymous(&mut self, record: &Value, line: u64) -> Result<(), String> {
        // `add_completed` records no start. The completion replaces the unknown outcome later.
        let result = self.history.transactions.add_completed(None, Outcome::Unknown, &self.steps, line);
        let id = result.map_err(|duplicate| self.duplicate_append_message(duplicate))?;
        self.pending_anonymous.push_back((PendingTransaction { id, line }, record::value(record).clone()));
        Ok(())
    }

    fn complete(
        &mut self,
        process: Option<u64>,
        outcome: Outcome,
        has_steps: bool,
        record: &Value,
        line: u64,
    ) -> Result<(), String> {
        let pending = match process {
            Some(process) => self.pending.remove(&process),
            None => self.take_pending_anonymous(record::value(record), has_steps),
        };
        let result = match &pending {
            Some(pending) => {
                if outcome == Outcome::Committed && has_steps {
                    self.check_no_write_is_missing(pending)?;
                }
                self.history.transactions.end(pending.id, outcome, has_steps.then_some(&self.steps), line)
            }
            None => {
                self.history.transactions.add_completed(process, outcome, &self.steps, line).map(|_id| ())
            }
        };
        result.map_err(|duplicate| self.duplicate_append_message(duplicate))?;

        let counts = &mut self.history.counts;
        match outcome {
            Outcome::Committed => {
                counts.ok += 1;
                if process.is_some() && pending.is_some() {
                    counts.ok_with_start += 1;
                }
            }
            Outcome::Failed => counts.failed += 1,
            Outcome::Unknown => {
                counts.unknown += 1;
                self.processes_in_doubt.extend(process);
            }
        }
        Ok(())
    }

    /// Removes the oldest anonymous transaction that matches a completion. A completion without steps gives
    /// nothing to match on, so it is paired only if there is a single candidate.
    fn take_pending_anonymous(
        &mut self,
        completion_value: &Value,
        has_steps: bool,
    ) -> Option<PendingTransaction> {
        let mut candidates = self
            .pending_anonymous
            .iter()
            .enumerate()
            .filter(|(_, (_, invocation_value))| steps_match(invocation_value, completion_value));
        let (index, _) = candidates.next()?;
        let is_ambiguous = !has_steps && candidates.next().is_some();
        if is_ambiguous {
            return None;
        }
        self.pending_anonymous.remove(index).map(|(pending, _)| pending)
    }

    /// Fails if the current completion omits one of its invocation's writes, because it would be unclear whether
    /// that write took effect.
    fn check_no_write_is_missing(&self, pending: &PendingTransaction) -> Result<(), String> {
        let mut completed_writes: Vec<(u32, u32)> = self.steps.writes().collect();
        completed_writes.sort_unstable();
        for invoked_step in self.history.transactions.steps(pending.id) {
            if let MicroOp::Wrote(key, value) = invoked_step
                && completed_writes.binary_search(&(key, value)).is_err()
            {
                return Err(format!(
                    "the transaction invoked on line {} writes {} to {}, but its completion omits that write. A completion must list every write of its invocation.",
                    pending.line,
                    self.history.symbols.display(value),
                    self.history.symbols.display(key)
                ));
            }
        }
        Ok(())
    }

    fn duplicate_append_message(&self, DuplicateAppend { key, value, line }: DuplicateAppend) -> String {
        let key = self.history.symbols.display(key);
        let value = self.history.symbols.display(value);
        format!(
            "{value} is appended to {key} twice (first on line {line}). Elements must be unique per key, so that each can be traced to one transaction."
        )
    }
}

/// Whether a completion has the same steps as an invocation. Null in the invocation matches anything, because it
/// is the placeholder for a read's result. A value that is not a list of steps also matches anything.
fn steps_match(invocation: &Value, completion: &Value) -> bool {
    let (Value::List(invoked_steps), Value::List(completed_steps)) = (invocation, completion) else {
        return true;
    };
    let item_matches = |(invoked, completed): (&Value, &Value)| invoked.is_null() || invoked == completed;
    let step_matches = |pair: (&Value, &Value)| match pair {
        (Value::List(invoked), Value::List(completed)) => invoked.iter().zip(completed).all(item_matches),
        // The transaction is a single step without a list around it, so these are that step's items.
        items => item_matches(items),
    };
    invoked_steps.len() == completed_steps.len()
        && invoked_steps.iter().zip(completed_steps).all(step_matches)
}

impl Collector for TransactionCollector {
    fn add_record(&mut self, record: &Value, line: u64) -> Result<(), String> {
        let process = Process::optional(record)?;
        // An invalid type is reported only after filtering, because the nemesis may write anything.
        let record_type = RecordType::from_record(record);
        let parse_result = match &record_type {
            Ok(record_type) => self.parse_steps(record, *record_type),
            Err(_) => Ok(false),
        };
        let clients = &mut self.history.clients;
        let Some(has_steps) = clients.filter_operation(process.as_ref(), parse_result, line)? else {
            return Ok(());
        };
        let record_type = record_type?;
        let process = clients.register_optional(process.as_ref(), record::time(record), line)?;
        match (record_type, process) {
            (RecordType::Invoke, Some(process)) => self.invoke(process, line),
            (RecordType::Invoke, None) => self.invoke_anonymous(record, line),
            (RecordType::Ok, _) => self.complete(process, Outcome::Committed, has_steps, record, line),
            (RecordType::Fail, _) => self.complete(process, Outcome::Failed, has_steps, record, line),
            (RecordType::Info, _) => self.complete(process, Outcome::Unknown, has_steps, record, line),
        }
    }

    fn clients(&mut self) -> &mut Clients {
        &mut self.history.clients
    }

    fn is_empty(&self) -> bool {
        self.history.transactions.is_empty()
    }

    fn finish(mut self, options: &Options, line_count: u64) -> Report {
        self.history.counts.unknown += (self.pending.len() + self.pending_anonymous.len()) as u64;
        Report::new(TransactionReport::check(self.history, options, line_count))
    }
}
