//! Separates the clients in a history from other processes, and notices timestamps that are out of order.
//!
//! Histories also contain records of processes that are not clients, such as Jepsen's fault injector, the
//! *nemesis*. Those records are skipped. A numbered process is always a client. A named process is a client if
//! its records are valid operations of the model. A process with both valid and invalid records is an error,
//! because checking only some of a client's operations could give a wrong verdict.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::process::{Process, ProcessNames};

/// The number of non-client processes that are tracked by name.
const MAX_TRACKED_NON_CLIENTS: usize = 1_000;

/// The processes of a history.
#[derive(Default)]
pub(crate) struct Clients {
    pub names: ProcessNames,
    pub time_order: TimeOrder,
    /// The number of records and log lines that were skipped because they are not client operations.
    pub skipped_records: u64,
    /// The first record of each process that is not a client, by process name.
    non_clients: BTreeMap<String, SkippedRecord>,
}

struct SkippedRecord {
    line: u64,
    reason: String,
}

impl Clients {
    /// Decides what to do with a record, given the result of parsing its `operation`. Returns the operation if
    /// the record is a client's, and `None` if it should be skipped.
    pub(crate) fn filter_operation<T>(
        &mut self,
        process: Option<&Process>,
        operation: Result<T, String>,
        line: u64,
    ) -> Result<Option<T>, String> {
        let (name, reason) = match (process, operation) {
            // The nemesis is skipped even if its record looks like a valid operation.
            (Some(Process::Name(name)), _) if name == "nemesis" => {
                (name, "the nemesis is not a client".to_owned())
            }
            (Some(Process::Name(name)), Err(reason)) => (name, reason),
            (_, Ok(operation)) => return Ok(Some(operation)),
            // A numbered or anonymous process is always a client, so its invalid record is an error.
            (Some(Process::Number(_)) | None, Err(reason)) => return Err(reason),
        };
        let is_known_client = self.names.contains(name);
        if is_known_client {
            return Err(format!("process {name}: {reason}"));
        }
        self.skipped_records += 1;
        if self.non_clients.len() < MAX_TRACKED_NON_CLIENTS {
            self.non_clients.entry(name.clone()).or_insert(SkippedRecord { line, reason });
        }
        Ok(None)
    }

    /// Registers a client's record and returns the id of its process.
    pub(crate) fn register(
        &mut self,
        process: &Process,
        time: Option<f64>,
        line: u64,
    ) -> Result<u64, String> {
        if let Process::Name(name) = process
            && let Some(skipped) = self.non_clients.get(name)
        {
            return Err(format!(
                "process {name} is a client, but its record on line {} is invalid: {}",
                skipped.line, skipped.reason
            ));
        }
        self.time_order.observe(time, line);
        Ok(self.names.register(process))
    }

    /// Like [`Self::register`], for models whose records do not need a process.
    pub(crate) fn register_optional(
        &mut self,
        process: Option<&Process>,
        time: Option<f64>,
        line: u64,
    ) -> Result<Option<u64>, String> {
        let Some(process) = process else {
            self.time_order.observe(time, line);
            return Ok(None);
        };
        self.register(process, time, line).map(Some)
    }

    /// Returns the error message for a history that has no client operations.
    pub(crate) fn explain_empty_history(&self) -> String {
        let first_skipped = self.non_clients.iter().min_by_key(|(_, record)| record.line);
        let cause = match first_skipped {
            Some((name, SkippedRecord { line, reason })) => format!(
                "all records were skipped ({} in total), starting with process {name} on line {line} ({reason})",
                self.skipped_records
            ),
            None if self.skipped_records > 0 => "no line has a process, a type and a function".to_owned(),
            None => "it contains no records".to_owned(),
        };
        format!("the history has no client operations: {cause}")
    }

    /// Appends a line about skipped records to a text report, if there were any.
    pub(crate) fn write_skipped_note(&self, out: &mut String) {
        if self.skipped_records > 0 {
            let _ = writeln!(out, "  non-client records skipped: {}", self.skipped_records);
        }
    }
}

/// Counts *inversions*: records whose timestamp is earlier than that of the previous record.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TimeOrder {
    /// The timestamp and line of the last record that had a timestamp.
    previous: Option<(f64, u64)>,
    pub inversion_count: u64,
    pub first_inversion: Option<Inversion>,
}

/// The record on `line` has an earlier timestamp than the one on `previous_line`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Inversion {
    pub line: u64,
    pub previous_line: u64,
}

impl TimeOrder {
    fn observe(&mut self, time: Option<f64>, line: u64) {
        let Some(time) = time else { return };
        if let Some((previous_time, previous_line)) = self.previous
            && time < previous_time
        {
            self.inversion_count += 1;
            self.first_inversion.get_or_insert(Inversion { line, previous_line });
        }
        self.previous = Some((time, line));
    }
}
