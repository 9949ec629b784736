//! Explains anomalies and their witnesses in sentences. The text, JSON and HTML reports all use them.
//!
//! A *witness* is a set of transactions that exhibits an anomaly, usually as a cycle of dependencies. The
//! checker calls one dependency a [`Link`]. Transactions, keys and values are all `u32` ids.

use std::collections::BTreeMap;

use netsplit_checker::transactions::{
    Anomaly, Dependency, Kind, Link, MicroOp, Object, Order, Outcome, Witness,
};

use super::collector::History;

/// The number of steps, writers or values that one sentence lists.
const MAX_LISTED_ITEMS: usize = 12;

/// The number of transactions that are shown of one witness. A longer cycle is cut off.
const MAX_SHOWN_TRANSACTIONS: usize = 100;

/// Returns a one-line definition of an anomaly.
pub(super) fn define_anomaly(anomaly: Anomaly) -> String {
    let definition = match anomaly.kind {
        Kind::DuplicateElements => "a list contains the same element twice",
        Kind::CyclicVersions => {
            "the inferred order of a key's versions has a cycle, which contradicts --keys or the required model"
        }
        Kind::G0 => "a cycle of write-write dependencies (write cycle)",
        Kind::IncompatibleOrder => "two reads of a list disagree about the order of its elements",
        Kind::GarbageRead => "a transaction read a value that was never written",
        Kind::G1a => "a transaction read a value written by an aborted transaction (aborted read)",
        Kind::DirtyUpdate => "a committed write builds on a write by an aborted transaction",
        Kind::G1b => {
            "a transaction read a value that its writer later overwrote in the same transaction (intermediate read)"
        }
        Kind::G1c => "a cycle of write-write and write-read dependencies (circular information flow)",
        Kind::FutureRead => "a transaction read a value that it did not write until later",
        Kind::Internal => "a read is inconsistent with earlier reads or writes in the same transaction",
        Kind::LostUpdate => {
            "several transactions read the same version of a key, and each of them overwrote it"
        }
        Kind::GSingle => "a dependency cycle with exactly one anti-dependency (read skew)",
        Kind::GNonadjacent => {
            "a dependency cycle with several anti-dependencies, none of them adjacent (long fork)"
        }
        Kind::G2Item => "a dependency cycle with several anti-dependencies (write skew)",
    };
    let order = match anomaly.order {
        Order::Data => "",
        Order::Process => ", when process order is included",
        Order::RealTime => ", when real-time order is included",
    };
    format!("{definition}{order}")
}

/// Explains one witness. It labels the witness's transactions T1, T2 and so on, in order of first appearance.
pub(super) struct Explainer<'a> {
    history: &'a History,
    witness: &'a Witness,
    /// Maps a transaction's id to the number in its label.
    label_numbers: BTreeMap<u32, usize>,
    /// The ids of the transactions to show, in label order.
    pub shown_transactions: Vec<u32>,
    /// The number of transactions beyond [`MAX_SHOWN_TRANSACTIONS`].
    pub omitted_count: usize,
}

impl<'a> Explainer<'a> {
    pub(super) fn new(history: &'a History, witness: &'a Witness) -> Self {
        let mut shown_transactions = Vec::new();
        let mut label_numbers = BTreeMap::new();
        for transaction in witness.transactions() {
            label_numbers.entry(transaction).or_insert_with(|| {
                shown_transactions.push(transaction);
                shown_transactions.len()
            });
        }
        let omitted_count = shown_transactions.len().saturating_sub(MAX_SHOWN_TRANSACTIONS);
        shown_transactions.truncate(MAX_SHOWN_TRANSACTIONS);
        Self { history, witness, label_numbers, shown_transactions, omitted_count }
    }

    /// Returns a transaction's label, such as `T1`.
    pub(super) fn label(&self, transaction: u32) -> String {
        self.label_numbers.get(&transaction).map_or_else(String::new, |number| format!("T{number}"))
    }

    /// Describes each step of a transaction, such as `append x 1`. A long list ends in an ellipsis.
    pub(super) fn describe_steps(&self, transaction: u32) -> Vec<String> {
        let write_verb = if self.history.object == Object::List { "append" } else { "write" };
        let describe = |step| match step {
            MicroOp::Wrote(key, value) => format!("{write_verb} {} {}", self.value(key), self.value(value)),
            MicroOp::Read(key, result) => format!("read {} {}", self.value(key), self.read_result(result)),
        };
        // Take one step too many, to find out whether the list has to be cut.
        let mut steps: Vec<String> =
            self.history.transactions.steps(transaction).take(MAX_LISTED_ITEMS + 1).map(describe).collect();
        if steps.len() > MAX_LISTED_ITEMS {
            steps.truncate(MAX_LISTED_ITEMS - 1);
            steps.push("…".to_owned());
        }
        steps
    }

    /// Says where a transaction is in the history, such as `process 0, lines 1 to 4, failed`.
    pub(super) fn describe_source(&self, transaction: u32) -> String {
        let source = self.history.transactions.info(transaction);
        let process = match source.process {
            Some(process) => format!("process {}, ", self.history.clients.names.name(process)),
            None => String::new(),
        };
        let lines = match (source.begin, source.end) {
            (Some(begin), Some(end)) => format!("lines {begin} to {end}"),
            (Some(line), None) | (None, Some(line)) => format!("line {line}"),
            (None, None) => "line unknown".to_owned(),
        };
        let outcome = match source.outcome {
            Outcome::Committed => "",
            Outcome::Failed => ", failed",
            Outcome::Unknown => ", outcome unknown",
        };
        format!("{process}{lines}{outcome}")
    }

    /// Explains why the witness is an anomaly. A cycle gets one sentence per dependency, and any other witness
    /// gets a single sentence.
    pub(super) fn sentences(&self) -> Vec<String> {
        let sentence = match self.witness {
            Witness::Cycle(dependencies) => return self.explain_cycle(dependencies),
            Witness::Failed { reader, key, value, writer } => {
                format!(
                    "{}, but that value was written by {}, which aborted",
                    self.read_clause(*reader, *key, *value),
                    self.label(*writer)
                )
            }
            Witness::Intermediate { reader, key, value, writer } => format!(
                "{} read {} and saw {}, an intermediate value that {writer} wrote before writing the key again",
                self.label(*reader),
                self.key(*key),
                self.value(*value),
                writer = self.label(*writer)
            ),
            Witness::Garbage { reader, key, value } => {
                format!("{}, but no transaction wrote that value", self.read_clause(*reader, *key, *value))
            }
            Witness::Duplicate { reader, key, value } => {
                format!("{} twice, but it was appended only once", self.read_clause(*reader, *key, *value))
            }
            Witness::Future { reader, key, value } => {
                format!("{} before writing that value itself", self.read_clause(*reader, *key, *value))
            }
            Witness::Internal { reader, key, result: observed, expected, is_whole: expects_whole_value } => {
                format!(
                    "{} read {} = {}, but given its own earlier operations, the result {} {}",
                    self.label(*reader),
                    self.key(*key),
                    self.read_result(observed),
                    if *expects_whole_value { "should have been" } else { "should have ended with" },
                    self.read_result(expected)
                )
            }
            Witness::Orders { key, reads: [(first_reader, first_list), (second_reader, second_list)] } => {
                let common_length = first_list.iter().zip(second_list).take_while(|(a, b)| a == b).count();
                let next_element =
                    |list: &[u32]| list.get(common_length).map_or_else(String::new, |&id| self.value(id));
                format!(
                    "{first} and {second} both read {} and disagree at index {common_length}: {first} saw {}, but {second} saw {}",
                    self.key(*key),
                    next_element(first_list),
                    next_element(second_list),
                    first = self.label(*first_reader),
                    second = self.label(*second_reader)
                )
            }
            Witness::Dirty {
                key,
                failed: (aborted_writer, aborted_element),
                committed: (later_writer, later_element),
            } => format!(
                "{} contains {} (appended by {}) after {} (appended by {}, which aborted)",
                self.key(*key),
                self.value(*later_element),
                self.label(*later_writer),
                self.value(*aborted_element),
                self.label(*aborted_writer)
            ),
            Witness::Lost { key, result: observed, writers } => {
                let labels: Vec<String> =
                    writers.iter().take(MAX_LISTED_ITEMS).map(|&writer| self.label(writer)).collect();
                let and_others = if labels.len() < writers.len() { " and others" } else { "" };
                format!(
                    "{}{and_others} each read {} = {} and then overwrote it",
                    labels.join(", "),
                    self.key(*key),
                    self.read_result(observed)
                )
            }
            Witness::Versions { key, values } => {
                let values: Vec<String> =
                    values.iter().take(MAX_LISTED_ITEMS).map(|&id| self.value(id)).collect();
                format!("the versions of {} form a cycle: {}", self.key(*key), values.join(", "))
            }
        };
        vec![sentence]
    }

    fn explain_cycle(&self, dependencies: &[Link]) -> Vec<String> {
        let shown_dependencies = dependencies.iter().take(MAX_SHOWN_TRANSACTIONS);
        let mut sentences: Vec<String> =
            shown_dependencies.map(|dependency| self.explain_dependency(dependency)).collect();
        if self.omitted_count > 0 {
            sentences
                .push(format!("the cycle continues through {} more and returns to T1", self.omitted_count));
        }
        sentences
    }

    /// Explains why `dependency.from` must have come before `dependency.to`.
    pub(super) fn explain_dependency(&self, dependency: &Link) -> String {
        let History { object, transactions, clients, .. } = self.history;
        let from = self.label(dependency.from);
        let to = self.label(dependency.to);
        match &dependency.dependency {
            Dependency::WriteRead { key, value } => {
                let key = self.key(*key);
                let value = self.value(*value);
                match object {
                    Object::List => format!("{to} read {key} and saw {value}, which {from} appended"),
                    Object::Register => format!("{to} read {key} = {value}, which {from} wrote"),
                }
            }
            Dependency::WriteWrite { key, before, after } => {
                let key = self.key(*key);
                let before = self.value(*before);
                let after = self.value(*after);
                match object {
                    Object::List => {
                        format!("{to} appended {after} to {key} after {from} had appended {before}")
                    }
                    Object::Register => {
                        format!("{to} wrote {key} = {after}, overwriting the {before} that {from} wrote")
                    }
                }
            }
            // Read-write (an anti-dependency): `from` read a state that does not include the write of `to`.
            Dependency::ReadWrite { key, result: observed, after } => {
                let key = self.key(*key);
                let observed = self.read_result(observed);
                let after = self.value(*after);
                match object {
                    Object::List => {
                        format!("{from} read {key} = {observed} and missed the {after} that {to} appended")
                    }
                    Object::Register => {
                        format!("{from} read {key} = {observed}, which {to} overwrote with {after}")
                    }
                }
            }
            Dependency::Session => {
                let process = transactions.info(dependency.from).process.unwrap_or_default();
                format!("process {} ran {from} before {to}", clients.names.name(process))
            }
            Dependency::RealTime => {
                let format_line =
                    |line: Option<u64>| line.map_or_else(|| "?".to_owned(), |line| line.to_string());
                let end_line = format_line(transactions.info(dependency.from).end);
                let start_line = format_line(transactions.info(dependency.to).begin);
                format!("{from} completed (line {end_line}) before {to} began (line {start_line})")
            }
        }
    }

    /// Returns the start of a sentence about a read, such as `T1 read x with 5`.
    fn read_clause(&self, reader: u32, key: u32, value: u32) -> String {
        format!("{} read {} and saw {}", self.label(reader), self.key(key), self.value(value))
    }

    /// Formats the result of a read. For a register, an empty result means the initial value.
    fn read_result(&self, result: &[u32]) -> String {
        match (self.history.object, result) {
            (Object::List, elements) => self.history.symbols.display_list(elements),
            (Object::Register, [value]) => self.value(*value),
            (Object::Register, _) => self.history.initial.to_text(),
        }
    }

    /// Formats a key. A numeric key becomes `key 7`, so that it is not mistaken for a value.
    fn key(&self, id: u32) -> String {
        let name = self.value(id);
        if name.starts_with(|c: char| c.is_ascii_digit()) { format!("key {name}") } else { name }
    }

    fn value(&self, id: u32) -> String {
        self.history.symbols.display(id)
    }
}
