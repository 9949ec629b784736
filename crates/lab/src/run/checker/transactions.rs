//! Checks transactions against the promised isolation level.
//!
//! Transactions read and append to lists, as in the Elle checker. Each element is appended only once, so a
//! read reveals the order of all earlier appends, and a violation usually shows up as a cycle of dependencies
//! between transactions.
//!
//! A *witness* is the evidence for one anomaly, usually such a cycle, and a *link* is one edge of it. A
//! transaction consists of [`Step`]s, in which `append` is the element to append, or 0 for a read. In the
//! checker's report, `ruled` holds the isolation levels that the anomalies rule out.

use std::collections::BTreeMap;

use netsplit_checker::transactions::{
    self, Anomaly, Cases, Dependency as LinkReason, KeyAssumption, Level, Link, LiveChecker, Object,
    RuledOut, Steps, Witness,
};
use netsplit_checker::{Call, Event, History, Outcome, Record};
use netsplit_protocols::parts::names;
use netsplit_sim::history::{Function, Step};

use crate::catalog::ids::StringId;
use crate::i18n::labels::value_list;
use crate::i18n::text::translate;
use crate::run::checker::finding::{Dependency, DependencyKind, FindingKind};
use crate::run::checker::objects::{Counterexample, IsolationResult, ObjectChecker, function_of};
use crate::run::checker::specifications::Interner;
use crate::run::experiment::Experiment;

/// The step budget for finding the shortest cycles.
pub(super) const CYCLE_SEARCH_STEPS: u64 = 1_000_000;
/// The estimated cost of one full check, in steps per history record.
const STEPS_PER_RECORD: u64 = 50;

/// The levels that are reported in addition to the promised one, strongest first.
pub(super) const WEAKER_LEVELS: [Level; 6] = [
    Level::StrongSnapshotIsolation,
    Level::Serializable,
    Level::SnapshotIsolation,
    Level::RepeatableRead,
    Level::ReadCommitted,
    Level::ReadUncommitted,
];

/// The checker crate's view of the transactions, with the mappings back to the history.
#[derive(Clone)]
struct TransactionHistory {
    checker: LiveChecker,
    keys: Interner,
    elements: Interner,
    /// The checker's id for each transaction, by the history index of its invocation.
    ids: BTreeMap<usize, u32>,
    /// Whether an element was appended twice, which makes it impossible to tell which write a read saw.
    is_ambiguous: bool,
}

impl TransactionHistory {
    fn new() -> Self {
        Self {
            checker: LiveChecker::new(Object::List, KeyAssumption::Unknown, CYCLE_SEARCH_STEPS),
            keys: Interner::default(),
            elements: Interner::default(),
            ids: BTreeMap::new(),
            is_ambiguous: false,
        }
    }

    /// Adds the invocation or completion at history index `index`.
    fn add_record(&mut self, history: &History, index: usize) {
        let record = &history.records()[index];
        // The checker's positions start at 1.
        let position = index as u64 + 1;
        match &record.entry {
            Event::Invoke(_) => {
                let steps = self.steps(history, index, None);
                match self.checker.begin(Some(record.process), &steps, position) {
                    Ok(id) => drop(self.ids.insert(index, id)),
                    Err(_) => self.is_ambiguous = true,
                }
            }
            Event::Complete { invoke, outcome } => {
                let Some(id) = self.ids.get(invoke).copied() else { return };
                let (outcome, steps) = match outcome {
                    Outcome::Ok(_) => {
                        let steps = self.steps(history, *invoke, Some(history.list(index)));
                        (transactions::Outcome::Committed, Some(steps))
                    }
                    Outcome::Fail(_) => (transactions::Outcome::Failed, None),
                    Outcome::Unknown(_) => (transactions::Outcome::Unknown, None),
                };
                self.is_ambiguous |= self.checker.end(id, outcome, steps.as_ref(), position).is_err();
            }
        }
    }

    /// The steps of the transaction invoked at `invoke`. Reads are omitted if there is no `response`.
    fn steps(&mut self, history: &History, invoke: usize, response: Option<&[u64]>) -> Steps {
        let mut reads = response.map(Step::decode_reads).unwrap_or_default().into_iter();
        let mut steps = Steps::default();
        for step in Step::decode(history.list(invoke)) {
            let key = self.keys.intern(step.key);
            if step.append > 0 {
                steps.write(key, self.elements.intern(step.append));
            } else if let Some(list) = reads.next() {
                steps.read(key, self.elements.intern_all(list));
            }
        }
        steps
    }

    /// The history index at which the transaction with this id was invoked.
    fn invocation_of(&self, transaction: u32) -> Option<usize> {
        self.ids.iter().find(|(_, id)| **id == transaction).map(|(invoke, _)| *invoke)
    }

    /// The history indices at which a witness's transactions were invoked.
    fn invocations(&self, witness: &Witness) -> Vec<usize> {
        witness.transactions().iter().filter_map(|id| self.invocation_of(*id)).collect()
    }

    /// Explains one edge of a cycle. `invocations` lists the cycle's transactions in display order.
    fn describe_link(&self, link: &Link, invocations: &[usize]) -> Option<Dependency> {
        let index_of = |id: u32| invocations.iter().position(|invoke| self.ids.get(invoke) == Some(&id));
        let from = index_of(link.from)?;
        let to = index_of(link.to)?;
        let key_arg = |key: u32| ("key", names::format_key(self.keys.value(key)));
        let element_arg = |name, element: u32| (name, names::format_value(self.elements.value(element)));
        let (kind, mut args) = match &link.dependency {
            LinkReason::WriteRead { key, value } => {
                (DependencyKind::WriteRead, vec![key_arg(*key), element_arg("value", *value)])
            }
            // The second transaction appended `after` on top of the first one's `before`.
            LinkReason::WriteWrite { key, before, after } => (
                DependencyKind::WriteWrite,
                vec![key_arg(*key), element_arg("before", *before), element_arg("after", *after)],
            ),
            LinkReason::ReadWrite { key, result, after } => {
                let list: Vec<u64> = result.iter().map(|element| self.elements.value(*element)).collect();
                let args = vec![key_arg(*key), ("saw", value_list(&list)), element_arg("after", *after)];
                (DependencyKind::ReadWrite, args)
            }
            LinkReason::Session => (DependencyKind::Process, Vec::new()),
            LinkReason::RealTime => (DependencyKind::RealTime, Vec::new()),
        };
        args.extend([("from", (from + 1).to_string()), ("to", (to + 1).to_string())]);
        let kind = kind.id();
        Some(Dependency { from, to, kind, sentence: translate(&format!("before-{kind}"), &args) })
    }

    /// Extends the two-transaction cycle of a stale read with a later write that the reader did see, if there
    /// is one.
    ///
    /// "It saw B but missed the earlier A" is more convincing than timing alone. The new cycle leads from the
    /// missed write through the later write to the reader.
    fn extend_with_later_write(&self, cycle: &[Link], history: &History) -> Option<Vec<Link>> {
        let missed = cycle.iter().find(|link| matches!(link.dependency, LinkReason::ReadWrite { .. }))?;
        if cycle.len() != 2 || !has_real_time_link(cycle) {
            return None;
        }
        let (reader, writer) = (missed.from, missed.to);
        let writer_completion = completion_of(history, self.invocation_of(writer)?)?;
        let reader_invocation = self.invocation_of(reader)?;
        let read_steps = Step::decode(history.list(reader_invocation)).filter(|step| step.append == 0);
        let read_results = Step::decode_reads(history.list(completion_of(history, reader_invocation)?));
        let reads: Vec<(Step, &[u64])> = read_steps.zip(read_results).collect();
        let is_observed_append = |step: &Step| {
            step.append > 0
                && reads.iter().any(|(read, list)| read.key == step.key && list.contains(&step.append))
        };
        let mut later_transactions = self.ids.range(writer_completion..).filter(|(_, id)| **id != reader);
        let (later_writer, append) = later_transactions.find_map(|(invoke, id)| {
            Step::decode(history.list(*invoke)).find(is_observed_append).map(|step| (*id, step))
        })?;
        let read =
            LinkReason::WriteRead { key: self.keys.id(append.key)?, value: self.elements.id(append.append)? };
        Some(vec![
            Link { from: writer, to: later_writer, dependency: LinkReason::RealTime },
            Link { from: later_writer, to: reader, dependency: read },
            missed.clone(),
        ])
    }
}

fn is_completion_of(record: &Record, invocation: usize) -> bool {
    matches!(record.entry, Event::Complete { invoke, .. } if invoke == invocation)
}

/// The history index of the completion that belongs to the invocation at `invocation`.
fn completion_of(history: &History, invocation: usize) -> Option<usize> {
    let mut later_records = history.records().iter().enumerate().skip(invocation);
    later_records.find(|(_, record)| is_completion_of(record, invocation)).map(|(index, _)| index)
}

fn has_real_time_link(cycle: &[Link]) -> bool {
    cycle.iter().any(|link| link.dependency == LinkReason::RealTime)
}

pub(super) fn forbids(level: Level, anomaly: Anomaly) -> bool {
    !RuledOut::from_levels(anomaly.rules_out()).allows(level)
}

/// The last part of the id of the message that explains a witness.
pub(super) fn message_suffix(witness: &Witness) -> &'static str {
    match witness {
        Witness::Cycle(cycle) if has_real_time_link(cycle) => "cycle-in-real-time",
        Witness::Cycle(_) => "cycle",
        Witness::Versions { .. } => "versions",
        Witness::Failed { .. } | Witness::Dirty { .. } => "failed",
        Witness::Intermediate { .. } | Witness::Garbage { .. } | Witness::Future { .. } => "garbage",
        Witness::Duplicate { .. } => "duplicate",
        Witness::Internal { .. } => "internal",
        Witness::Orders { .. } => "orders",
        Witness::Lost { .. } => "lost",
    }
}

/// Checks the transactions up to the cursor against each of [`WEAKER_LEVELS`].
pub(super) fn check_weaker_levels(experiment: &Experiment) -> Vec<IsolationResult> {
    let history = experiment.instance().history();
    let mut transactions = TransactionHistory::new();
    for (index, record) in history.prefix(experiment.events()).iter().enumerate() {
        let Some(Call::Other(call)) = history.call(record) else { continue };
        if function_of(call) == Function::Transact {
            transactions.add_record(history, index);
        }
    }
    let report = transactions.checker.report().clone();
    let check_level = |level: Level| {
        let forbidden: Vec<(&Anomaly, &Cases)> =
            report.anomalies.iter().filter(|(anomaly, _)| forbids(level, **anomaly)).collect();
        let witness = forbidden.iter().find_map(|(_, cases)| cases.witnesses.first());
        let invocations = witness.map(|witness| transactions.invocations(witness)).unwrap_or_default();
        let is_budget_spent = report.is_budget_spent;
        let ran_out_of_steps = is_budget_spent && report.ruled_out.allows(level);
        IsolationResult {
            model: level.id(),
            count: forbidden.iter().map(|(_, cases)| cases.count).sum(),
            anomaly_names: forbidden.iter().map(|(anomaly, _)| anomaly.id()).collect::<Vec<_>>().join(", "),
            last: invocations.iter().filter_map(|invoke| completion_of(history, *invoke)).max(),
            witness: invocations,
            undecided: transactions.is_ambiguous || ran_out_of_steps,
        }
    };
    WEAKER_LEVELS.into_iter().map(check_level).collect()
}

/// Checks all transactions of a run against one isolation level. It reports only the first violation.
#[derive(Clone)]
pub(super) struct TransactionChecker {
    level: Level,
    transactions: TransactionHistory,
    /// The history indices of all records added so far.
    records: Vec<usize>,
    /// Whether a transaction has completed since the last check.
    needs_check: bool,
    /// Unspent steps. A check cannot be paused, so it waits until enough steps have accumulated.
    saved_steps: u64,
    /// The history index of the completion that first violated the level.
    first_violation: Option<usize>,
}

impl TransactionChecker {
    /// A checker for the level that the promise with this id names, or for strict serializability if it names
    /// none.
    pub(super) fn new(promise: &str) -> Self {
        let level = Level::all().find(|level| level.id().replace('-', "_") == promise);
        Self {
            level: level.unwrap_or(Level::StrictSerializable),
            transactions: TransactionHistory::new(),
            records: Vec::new(),
            needs_check: false,
            saved_steps: 0,
            first_violation: None,
        }
    }

    /// The transactions as they were after the first `len` of `self.records`.
    fn prefix(&self, history: &History, len: usize) -> TransactionHistory {
        let mut prefix = TransactionHistory::new();
        self.records[..len].iter().for_each(|record| prefix.add_record(history, *record));
        prefix
    }

    /// The length of the shortest prefix of `self.records` that violates the level, found by binary search.
    fn shortest_violating_prefix(&self, history: &History) -> usize {
        let mut valid_len = 0;
        let mut violating_len = self.records.len();
        while valid_len + 1 < violating_len {
            let middle = usize::midpoint(valid_len, violating_len);
            if self.prefix(history, middle).checker.report().ruled_out.allows(self.level) {
                valid_len = middle;
            } else {
                violating_len = middle;
            }
        }
        violating_len
    }
}

impl ObjectChecker for TransactionChecker {
    fn invoke(&mut self, history: &History, record: usize) {
        assert!(matches!(history.call(&history.records()[record]), Some(Call::Other(_))));
        self.transactions.add_record(history, record);
        self.records.push(record);
    }

    fn complete(&mut self, history: &History, record: usize, _: usize, _: Outcome) {
        self.transactions.add_record(history, record);
        self.records.push(record);
        self.needs_check = true;
    }

    fn run(&mut self, history: &History, steps: u64) -> bool {
        if !self.needs_check || self.first_violation.is_some() {
            return true;
        }
        self.saved_steps = self.saved_steps.saturating_add(steps);
        let records = if self.transactions.checker.needs_full_check() { self.records.len() } else { 0 };
        let cost = STEPS_PER_RECORD * records as u64;
        if self.saved_steps < cost {
            return false;
        }
        self.saved_steps -= cost;
        self.needs_check = false;
        if !self.transactions.checker.report().ruled_out.allows(self.level) {
            let len = self.shortest_violating_prefix(history);
            self.first_violation = len.checked_sub(1).map(|last| self.records[last]);
        }
        true
    }

    fn violations(&self) -> Vec<usize> {
        self.first_violation.into_iter().collect()
    }

    fn is_undecided(&self, _: usize) -> bool {
        self.transactions.is_ambiguous
    }

    fn counterexample(&self, history: &History, record: usize) -> Counterexample {
        let mut prefix = self.prefix(history, self.records.partition_point(|other| *other <= record));
        let report = prefix.checker.report().clone();
        let forbidden = report.anomalies.iter().find(|(anomaly, _)| forbids(self.level, **anomaly));
        let Some((anomaly, cases)) = forbidden else { return Counterexample::default() };
        let Some(minimal_witness) = cases.witnesses.first() else { return Counterexample::default() };
        let extended_witness = match minimal_witness {
            Witness::Cycle(cycle) => prefix.extend_with_later_write(cycle, history).map(Witness::Cycle),
            _ => None,
        };
        let witness = extended_witness.as_ref().unwrap_or(minimal_witness);

        let mut operations = prefix.invocations(witness);
        let culprit =
            operations.iter().position(|invoke| is_completion_of(&history.records()[record], *invoke));
        if operations.is_empty() {
            operations.push(record);
        }
        let dependencies = match witness {
            Witness::Cycle(cycle) => {
                cycle.iter().filter_map(|link| prefix.describe_link(link, &operations)).collect()
            }
            _ => Vec::new(),
        };
        let suffix = message_suffix(witness);
        Counterexample {
            culprit: culprit.unwrap_or(operations.len() - 1),
            operations,
            object_operations: prefix.checker.history().len(),
            kind: FindingKind::Anomaly.id(),
            reason: translate(&format!("anomaly-{suffix}"), &[("name", anomaly.id())]),
            dependencies,
            // The added write is second in an extended cycle.
            redundant: extended_witness.is_some().then_some(1),
        }
    }

    fn boxed_clone(&self) -> Box<dyn ObjectChecker> {
        Box::new(self.clone())
    }
}
