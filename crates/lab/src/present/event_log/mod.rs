//! The event log, in sentences.

mod filter;
pub(crate) mod sentences;

use serde::{Deserialize, Serialize};

use crate::catalog::ids::StringId;
use crate::catalog::ids::string_id_enum;
use crate::run::experiment::Experiment;
use crate::run::recording::records::{LogEvent, LogRecord};
use sentences::to_entry;

pub use filter::{FilteredLog, LogFilter};

/// An entry of the event log.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LogEntry {
    /// Number of the event.
    pub event: u64,
    /// When (ns).
    pub time: u64,
    /// Node's name.
    pub node: String,
    /// "note", "notable", "fault", "lost", "operation", "answer".
    pub kind: String,
    /// The sentence.
    pub sentence: String,
}

impl LogEntry {
    /// The `kind` field as an enum.
    #[must_use]
    pub fn kind(&self) -> LogKind {
        LogKind::from_id(&self.kind).unwrap_or(LogKind::Note)
    }
}

/// A part of the event log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogPage {
    /// Entries, oldest first.
    pub rows: Vec<LogEntry>,
    /// How many of them, at the end, are after the cursor.
    pub later: usize,
    /// How many the whole log has so far: notes, notable ones, faults, lost messages, operations that failed, answers to
    /// operations by hand.
    pub counts: [u64; 6],
}

pub(crate) fn entries_from(x: &Experiment, from_event: u64, limit: usize) -> Vec<LogEntry> {
    let lines = &x.recorder.log;
    let start = lines.partition_point(|line| line.event < from_event);
    let shown =
        lines.range(start, lines.len()).take_while(|line| line.event <= x.events() && line.time <= x.now());
    shown.take(limit).map(|line| to_entry(x, line)).collect()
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
    match event {
        LogEvent::Note(_, false) => LogKind::Note,
        LogEvent::Note(_, true) | LogEvent::InvariantViolation(_) => LogKind::Notable,
        LogEvent::Fault(..) | LogEvent::NoOp(_) => LogKind::Fault,
        LogEvent::Lost(..) => LogKind::Lost,
        LogEvent::Failed(.., false) => LogKind::Operation,
        LogEvent::Failed(.., true) | LogEvent::Answered(..) => LogKind::Answer,
    }
}

pub(crate) fn page_at_cursor(x: &Experiment, of: Option<&str>, before: usize, after: usize) -> LogPage {
    let lines = &x.recorder.log;
    let end = lines.partition_point(|line| line.event <= x.events() && line.time <= x.now());
    let mut counts = [0; _];
    lines.iter().for_each(|line| counts[log_kind(&line.kind) as usize] += 1);
    let takes = |line: &&LogRecord| of.is_none_or(|of| log_kind(&line.kind).id() == of);
    let mut rows: Vec<LogEntry> =
        lines.range(0, end).rev().filter(takes).take(before).map(|line| to_entry(x, line)).collect();
    rows.reverse();
    let so_far = rows.len();
    rows.extend(lines.range(end, lines.len()).filter(takes).take(after).map(|line| to_entry(x, line)));
    LogPage { later: rows.len() - so_far, rows, counts }
}

/// Operations that fail within this time of each other are one landmark (ns).
const SPELL: u64 = 1_000_000_000;

pub(crate) fn landmarks(x: &Experiment) -> Vec<u64> {
    let mut marks: Vec<u64> = Vec::new();
    let mut failed = None;
    for line in x.recorder.log.iter() {
        let worth = match &line.kind {
            LogEvent::Note(_, notable) => *notable,
            LogEvent::InvariantViolation(_) => true,
            LogEvent::Fault(..) | LogEvent::NoOp(_) => true,
            LogEvent::Failed(..) => {
                let last = failed.replace(line.time);
                last.is_none_or(|last: u64| line.time - last > SPELL)
            }
            LogEvent::Lost(..) | LogEvent::Answered(..) => false,
        };
        if worth && marks.last() != Some(&line.time) {
            marks.push(line.time);
        }
    }
    // What nothing explains is found later than it happens.
    for (_, time) in x.checks().violations() {
        let at = marks.partition_point(|mark| *mark < time);
        if marks.get(at) != Some(&time) {
            marks.insert(at, time);
        }
    }
    marks
}

/// An experiment's event log, in sentences. Returned by [`Experiment::event_log`].
#[derive(Clone, Copy)]
pub struct EventLog<'a> {
    experiment: &'a Experiment,
}

impl Experiment {
    /// The log of what nodes, clients and faults did.
    #[must_use]
    pub fn event_log(&self) -> EventLog<'_> {
        EventLog { experiment: self }
    }
}

impl EventLog<'_> {
    /// At most `limit` entries of the event log from event number `from_event` on, up to the cursor.
    #[must_use]
    pub fn entries(&self, from_event: u64, limit: usize) -> Vec<LogEntry> {
        entries_from(self.experiment, from_event, limit)
    }

    /// The newest entries of the event log up to the cursor and the first ones after it, of one kind or of all.
    #[must_use]
    pub fn page(&self, kind: Option<&str>, before: usize, after: usize) -> LogPage {
        page_at_cursor(self.experiment, kind, before, after)
    }

    /// Instants worth seeing, in order, as far as the run has been simulated: what nodes decided, faults that began or
    /// ended, and where operations began to fail.
    #[must_use]
    pub fn landmarks(&self) -> Vec<u64> {
        landmarks(self.experiment)
    }
}
