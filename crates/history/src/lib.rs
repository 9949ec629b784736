//! Checks operation histories that other systems recorded. This is the library behind `netsplit check-history`.
//!
//! A *history* is a list of records in real-time order, in the convention of Jepsen and Maelstrom. A client
//! (a *process*) writes one record when it invokes an operation and another when the operation completes. The
//! [`Model`] says what kind of object the clients were using, and therefore what a correct history looks like.
//!
//! [`check`] reads a history and returns a [`Report`], which holds the [`Verdict`] and renders it as text, JSON
//! or HTML. If the history is incorrect, the report includes a *witness*: a small set of operations that
//! contradict each other. `docs/histories.md` describes the input formats and the reports.
//!
//! The manual's page "The Rust libraries" (`docs/rust.md`) lists the supported names. Those that appear neither there nor
//! on this page are internal, and may change.
//!
//! # Example
//!
//! Process 1 reads null although a write of 7 has already completed, so the read is stale:
//!
//! ```
//! use netsplit_history::{Model, Options, Verdict, check};
//!
//! let history = r#"
//! {"process": 0, "type": "invoke", "f": "write", "value": 7}
//! {"process": 0, "type": "ok",     "f": "write", "value": 7}
//! {"process": 1, "type": "invoke", "f": "read",  "value": null}
//! {"process": 1, "type": "ok",     "f": "read",  "value": null}
//! "#;
//!
//! let report = check(history.as_bytes(), &Options::new(Model::Register))?;
//! assert_eq!(report.verdict(), Verdict::Violated);
//! assert!(report.to_text().starts_with("not linearizable"));
//! assert_eq!(report.to_json()["violations"][0]["line"], 5);
//! # Ok::<(), netsplit_history::Error>(())
//! ```
//!
//! # How it works
//!
//! 1. [`encoding`] decompresses the input and decodes it to UTF-8.
//! 2. `parse` detects the format, splits the text into records and parses them one at a time.
//! 3. A *collector* pairs invocations with completions. There is one for each family of models: `registers`,
//!    `objects`, `transactions` and `bank`. The code that they share is in `record`.
//! 4. `netsplit-checker` checks the collected operations, and the family's `report` module explains the result.

mod bank;
pub mod encoding;
mod error;
mod hints;
mod html;
mod linearizability;
mod objects;
mod options;
mod parse;
mod plural;
mod record;
mod registers;
mod report;
mod transactions;

use std::io::Read;

use netsplit_checker::stream::Kind;
use netsplit_checker::transactions::Object;

pub use bank::{Amount, ParseAmountError};
pub use error::Error;
pub use options::{Consistency, InitialValue, KeyOrder, Model, Options};
pub use parse::Format;
pub use report::{Report, Verdict};

use bank::BankCollector;
use objects::ObjectCollector;
use objects::models::{Counter, Log, Mutex, Queue, Set};
use parse::{RecordReader, Value};
use record::Collector;
use registers::RegisterCollector;
use transactions::TransactionCollector;

/// Reads a history from `input` and checks it against `options.model`.
///
/// The input may be UTF-8, or UTF-16 with a byte order mark, and may be compressed with gzip. It is buffered
/// internally and parsed one record at a time. The same history and options give the same report on every machine.
///
/// # Errors
///
/// Fails if the input cannot be read, if a record is malformed or does not fit the model, or if the history has
/// no client operations. A well-formed history that violates the model is not an error: see [`Report::verdict`].
pub fn check(input: impl Read, options: &Options) -> Result<Report, Error> {
    let text = encoding::decode(input).map_err(|error| Error::new(error.to_string()))?;
    let records = RecordReader::new(text, options.format);
    match options.model {
        Model::Register => check_with(RegisterCollector::new(Kind::Register, options), records, options),
        Model::Kv => check_with(RegisterCollector::new(Kind::Kv, options), records, options),
        Model::Queue => {
            let queue = Queue { ordered: !options.unordered };
            check_with(ObjectCollector::new(queue), records, options)
        }
        Model::Log => check_with(ObjectCollector::new(Log), records, options),
        Model::Set => check_with(ObjectCollector::new(Set), records, options),
        Model::Counter => check_with(ObjectCollector::new(Counter), records, options),
        Model::Mutex => check_with(ObjectCollector::new(Mutex), records, options),
        Model::ListAppend => check_with(TransactionCollector::new(Object::List, options), records, options),
        Model::RwRegister => {
            check_with(TransactionCollector::new(Object::Register, options), records, options)
        }
        Model::Bank => check_with(BankCollector::new(options), records, options),
    }
}

/// Feeds all records to `collector` and returns its report.
fn check_with(
    mut collector: impl Collector,
    mut records: RecordReader<'_>,
    options: &Options,
) -> Result<Report, Error> {
    let (mut has_write, mut has_value) = (false, false);
    while let Some((line, record)) = records.next_record()? {
        match record {
            None => collector.clients().skipped_records += 1,
            Some(record) if is_for_another_model(&record, options.model) => {}
            Some(record @ Value::Map(_)) => {
                collector.add_record(&record, line).map_err(|message| Error::at_line(line, message))?;
                has_write |= matches!(record::function_name(&record), Some("write" | "put"));
                has_value |= record.get("value").is_some();
            }
            Some(_) => return Err(Error::at_line(line, "expected a JSON object or an EDN map")),
        }
    }
    if collector.is_empty() {
        return Err(Error::new(collector.clients().explain_empty_history()));
    }
    // Every order of such operations would be valid.
    if has_write && !has_value {
        return Err(Error::new("no write or read has a value; check that the field is called \"value\""));
    }
    Ok(collector.finish(options, records.lines_read()))
}

/// Whether the record's `object` field names a model other than `model`. `netsplit run --history` writes the
/// operations on all of a system's objects to one file, and uses this field to tell them apart.
fn is_for_another_model(record: &Value, model: Model) -> bool {
    let record_model = record.get("object").and_then(Value::as_name).and_then(Model::from_name);
    record_model.is_some_and(|record_model| record_model != model)
}
