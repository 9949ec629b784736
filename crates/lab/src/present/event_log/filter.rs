//! Filters the event log for a virtualized list.
//!
//! The filter stores only the line numbers that match, and sentences are built for the visible rows. A line
//! number counts all records written earlier in the run, so it stays valid when the log drops old records.

use crate::catalog::ids::StringId;
use crate::present::event_log::sentences::to_entry;
use crate::present::event_log::{LogEntry, log_kind};
use crate::run::experiment::Experiment;
use crate::run::recording::records::{LogEvent, LogRecord};

/// Selects entries of the event log. An entry must match every field that is set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogFilter {
    /// The ids of the log kinds to include ("note", "notable" …), separated by spaces. Empty for all kinds.
    pub kind: String,
    /// The node that an entry must involve.
    pub node: Option<u32>,
    /// Text that the sentence must contain, ignoring ASCII case.
    pub text: String,
}

/// The lines of the event log that match a filter, updated incrementally.
#[derive(Clone, Debug, Default)]
pub struct FilteredLog {
    filter: LogFilter,
    matching_lines: Vec<u64>,
    /// The number of the next line to test.
    scanned: u64,
}

impl LogFilter {
    fn matches(&self, experiment: &Experiment, record: &LogRecord) -> bool {
        let kind_matches =
            self.kind.is_empty() || self.kind.split(' ').any(|id| id == log_kind(&record.kind).id());
        if !kind_matches {
            return false;
        }
        // A fault's record has no node, so look for the node's name in its sentence.
        let is_fault = matches!(record.kind, LogEvent::Fault { .. } | LogEvent::NoOp(_));
        let involves = |node: u32| match record.kind {
            LogEvent::Lost { to, .. } => record.node == node || to == node,
            _ if is_fault => {
                let name = experiment.node_name(node);
                to_entry(experiment, record)
                    .sentence
                    .split([' ', ',', ':', '|', '<', '>'])
                    .any(|word| word == name)
            }
            _ => record.node == node,
        };
        if self.node.is_some_and(|node| !involves(node)) {
            return false;
        }
        self.text.is_empty()
            || to_entry(experiment, record)
                .sentence
                .to_ascii_lowercase()
                .contains(&self.text.to_ascii_lowercase())
    }
}

impl FilteredLog {
    /// Discards all results. Call this when the run changes.
    pub fn reset(&mut self) {
        self.matching_lines.clear();
        self.scanned = 0;
    }

    /// Tests up to `max_lines` new lines, starting over if the filter has changed. Returns true if no lines
    /// remain.
    pub fn update(&mut self, experiment: &Experiment, filter: &LogFilter, max_lines: usize) -> bool {
        let written = experiment.recorder.log_records_written();
        let first = written - experiment.recorder.log.len() as u64;
        let log_has_shrunk = written < self.scanned;
        if self.filter != *filter || log_has_shrunk {
            self.reset();
            self.filter = filter.clone();
        }
        // Remove the lines that the log has dropped.
        let dropped = self.matching_lines.partition_point(|line| *line < first);
        self.matching_lines.drain(..dropped);
        let from = self.scanned.max(first);
        let to = written.min(from.saturating_add(max_lines as u64));
        for number in from..to {
            if let Some(record) = experiment.recorder.log.get((number - first) as usize)
                && filter.matches(experiment, record)
            {
                self.matching_lines.push(number);
            }
        }
        self.scanned = to;
        to == written
    }

    /// Returns the number of matching lines.
    pub fn len(&self) -> usize {
        self.matching_lines.len()
    }

    pub fn is_empty(&self) -> bool {
        self.matching_lines.is_empty()
    }

    /// Returns the number of matching lines after the cursor.
    pub fn count_after_cursor(&self, experiment: &Experiment) -> usize {
        let is_past =
            |record: &LogRecord| record.event <= experiment.events() && record.time <= experiment.now();
        let index =
            self.matching_lines.partition_point(|number| record_at(experiment, *number).is_none_or(is_past));
        self.matching_lines.len() - index
    }

    /// Returns up to `count` matching entries, newest first, after skipping `skip`.
    pub fn rows(&self, experiment: &Experiment, skip: usize, count: usize) -> Vec<LogRow> {
        let visible = self.matching_lines.iter().rev().skip(skip).take(count);
        visible
            .filter_map(|number| {
                Some(LogRow { line: *number, entry: to_entry(experiment, record_at(experiment, *number)?) })
            })
            .collect()
    }

    /// Returns whether a line reports the violation of an invariant.
    pub fn is_violation(experiment: &Experiment, line: u64) -> bool {
        record_at(experiment, line)
            .is_some_and(|record| matches!(record.kind, LogEvent::InvariantViolation(_)))
    }

    /// Returns the row of a line, counting from the newest, or `None` if the line does not match.
    pub fn position_of(&self, line: u64) -> Option<usize> {
        let index = self.matching_lines.partition_point(|number| *number < line);
        (self.matching_lines.get(index) == Some(&line)).then(|| self.matching_lines.len() - 1 - index)
    }

    /// Returns the number of the first matching line that `event` wrote.
    pub fn line_of_event(&self, experiment: &Experiment, event: u64) -> Option<u64> {
        let is_from_event =
            |line: &u64| record_at(experiment, *line).is_some_and(|record| record.source == event);
        self.matching_lines.iter().copied().find(is_from_event)
    }

    /// Returns the event that wrote a line. Unlike [`LogEntry::event`], it may belong to any instance.
    pub fn event_of_line(experiment: &Experiment, line: u64) -> Option<u64> {
        record_at(experiment, line).map(|record| record.source)
    }
}

/// An entry of the event log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRow {
    /// Its number in the whole log.
    pub line: u64,
    pub entry: LogEntry,
}

/// Returns the record with this line number, unless the log has dropped it.
fn record_at(experiment: &Experiment, number: u64) -> Option<&LogRecord> {
    let first = experiment.recorder.log_records_written() - experiment.recorder.log.len() as u64;
    experiment.recorder.log.get(number.checked_sub(first)? as usize)
}
