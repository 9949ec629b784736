//! Exports the history of the user's code with the contents of its messages.

use netsplit_checker::{Event, Record};
use serde_json::{Value, json};

use super::history::RecordType;
use crate::run::checker::code::{Pace, checked};
use crate::run::experiment::Experiment;

/// Formats a record. Its `value` is the result, or else the request's argument.
pub(crate) fn history_line(experiment: &Experiment, record: &Record) -> Option<String> {
    let checker = checked(experiment, Pace::Live)?;
    let (workload, operations) = (checker.workload, &checker.operations);
    let operation = operations.get(match record.entry {
        Event::Complete { invoke, .. } => checker.operation_at(invoke)?,
        // An event starts at most one operation.
        Event::Invoke(_) => operations.partition_point(|operation| operation.start.event < record.event),
    })?;
    let Value::Object(mut request) = operation.request.body(workload) else { return None };
    let mut line = json!({ "process": record.process, "type": RecordType::of(record).id(), "f": request.remove("type") });
    if let Some(key) = request.remove("key") {
        line["key"] = key;
    }
    let result = match &operation.end {
        Some((_, exchange)) if record.succeeded() == Some(true) => exchange.result(workload),
        _ => None,
    };
    line["value"] = result.or_else(|| request.into_values().next()).into();
    line["time"] = record.time.into();
    Some(line.to_string())
}
