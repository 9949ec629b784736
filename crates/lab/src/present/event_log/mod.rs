//! The event log: a readable account of node decisions, faults, lost messages and failed operations.
//!
//! A *landmark* is a time that is worth jumping to, such as the start of a fault. The *cursor* is the current
//! position in the run. After a rewind, the log also has entries beyond it.

mod filter;
mod requests;
pub(crate) mod sentences;
mod subject;

use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use crate::catalog::ids::StringId;
use crate::catalog::ids::string_id_enum;
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::recording::records::{LogEvent, LogRecord};
use sentences::to_entry;

pub use filter::{FilteredLog, LogFilter, LogRow};
pub use subject::SentenceParts;

/// A failed operation is a landmark only if the previous failure was longer ago than this.
const FAILURE_BURST_GAP: Nanos = 1_000_000_000;

/// An entry of the event log.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LogEntry {
    /// The event number. For an entry of a nested instance, it is the main instance's latest event at the time.
    pub event: u64,
    /// The time of the event.
    pub time: Nanos,
    /// The node's name. Empty for a fault or action.
    pub node: String,
    /// The id of a [`LogKind`].
    pub kind: String,
    /// A description of what happened, in the current language.
    pub sentence: String,
}

impl LogEntry {
    /// The `kind` field as an enum.
    pub fn kind(&self) -> LogKind {
        LogKind::from_id(&self.kind).unwrap_or(LogKind::Note)
    }

    /// Returns the sentence with the node's name as its subject. The subject is empty for a fault or action, and
    /// for a lost message, whose sentence already names the sender and the receiver.
    pub fn sentence_parts(&self) -> SentenceParts {
        let node = if self.kind() == LogKind::Lost { "" } else { self.node.as_str() };
        SentenceParts::new(node, &self.sentence)
    }
}

/// The entries of the event log around the cursor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogPage {
    /// Entries, oldest first.
    pub rows: Vec<LogEntry>,
    /// The number of trailing `rows` that are after the cursor.
    pub later: usize,
    /// The number of entries of each kind in the whole log, indexed by [`LogKind`].
    pub counts: [u64; 6],
}

string_id_enum! {
    /// The category of a log entry. `kind as usize` is its index in [`LogPage::counts`].
    LogKind {
        /// A routine remark by a node.
        Note = "note",
        /// An important decision by a node, or a violated invariant.
        Notable = "notable",
        /// The start or end of a fault or action.
        Fault = "fault",
        /// A lost message.
        Lost = "lost",
        /// A failed operation of the workload.
        Operation = "operation",
        /// The outcome of an operation that the user issued.
        Answer = "answer",
    }
}

fn log_kind(event: &LogEvent) -> LogKind {
    // A note's flag says whether it is notable. A `manual` operation is one that the user issued.
    match event {
        LogEvent::Note(_, false) => LogKind::Note,
        LogEvent::Note(_, true) | LogEvent::InvariantViolation(_) => LogKind::Notable,
        LogEvent::Fault { .. } | LogEvent::NoOp(_) => LogKind::Fault,
        LogEvent::Lost { .. } => LogKind::Lost,
        LogEvent::Failed { manual: false, .. } => LogKind::Operation,
        LogEvent::Failed { manual: true, .. } | LogEvent::Answered(..) => LogKind::Answer,
    }
}

pub(crate) fn page_at_cursor(
    experiment: &Experiment,
    kind_id: Option<&str>,
    before: usize,
    after: usize,
) -> LogPage {
    let log = &experiment.recorder.log;
    let end =
        log.partition_point(|record| record.event <= experiment.events() && record.time <= experiment.now());
    let mut counts = [0; _];
    log.iter().for_each(|record| counts[log_kind(&record.kind) as usize] += 1);
    let matches = |record: &&LogRecord| kind_id.is_none_or(|kind_id| log_kind(&record.kind).id() == kind_id);
    let mut rows: Vec<LogEntry> = log
        .range(0, end)
        .rev()
        .filter(matches)
        .take(before)
        .map(|record| to_entry(experiment, record))
        .collect();
    rows.reverse();
    let rows_before_cursor = rows.len();
    rows.extend(
        log.range(end, log.len()).filter(matches).take(after).map(|record| to_entry(experiment, record)),
    );
    LogPage { later: rows.len() - rows_before_cursor, rows, counts }
}

pub(crate) fn landmarks(experiment: &Experiment) -> Vec<u64> {
    let mut times: Vec<u64> = Vec::new();
    let mut last_failure = None;
    for record in experiment.recorder.log.iter() {
        let is_landmark = match &record.kind {
            LogEvent::Note(_, notable) => *notable,
            LogEvent::InvariantViolation(_) => true,
            LogEvent::Fault { .. } | LogEvent::NoOp(_) => true,
            LogEvent::Failed { .. } => {
                let last = last_failure.replace(record.time);
                last.is_none_or(|last: u64| record.time - last > FAILURE_BURST_GAP)
            }
            LogEvent::Lost { .. } | LogEvent::Answered(..) => false,
        };
        if is_landmark && times.last() != Some(&record.time) {
            times.push(record.time);
        }
    }
    // The checkers detect violations after the fact, so these are not in the log.
    for EventMark { time, .. } in experiment.checks().violations() {
        let index = times.partition_point(|landmark| *landmark < time);
        if times.get(index) != Some(&time) {
            times.insert(index, time);
        }
    }
    times
}

/// An experiment's event log, in sentences. Returned by [`Experiment::event_log`].
#[derive(Clone, Copy)]
pub struct EventLog<'a> {
    pub(super) experiment: &'a Experiment,
}

impl EventLog<'_> {
    /// Returns up to `limit` entries between event `from_event` and the cursor.
    pub fn entries(&self, from_event: u64, limit: usize) -> Vec<LogEntry> {
        let experiment = self.experiment;
        let log = &experiment.recorder.log;
        let start = log.partition_point(|record| record.event < from_event);
        let up_to_cursor = log
            .range(start, log.len())
            .take_while(|record| record.event <= experiment.events() && record.time <= experiment.now());
        up_to_cursor.take(limit).map(|record| to_entry(experiment, record)).collect()
    }

    /// Returns the last `before` entries up to the cursor and the first `after` entries beyond it. `kind`
    /// restricts them to one [`LogKind`] id.
    pub fn page(&self, kind: Option<&str>, before: usize, after: usize) -> LogPage {
        page_at_cursor(self.experiment, kind, before, after)
    }

    /// Returns the sorted times worth jumping to in the run so far: notable decisions, violations, the
    /// start and end of each fault, and the first failure of each burst of failed operations.
    pub fn landmarks(&self) -> Vec<Nanos> {
        landmarks(self.experiment)
    }
}
