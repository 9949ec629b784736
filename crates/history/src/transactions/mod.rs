//! Checks the `list-append` and `rw-register` models, whose histories have the format of Jepsen's Elle checker.
//!
//! A transaction is a list of *steps*, each of which reads or writes one key. From the values that were read, the
//! checker infers *dependencies*: pairs of transactions of which one must have come before the other. A cycle of
//! dependencies is an *anomaly*, and so is a read that is wrong by itself, such as a read of an aborted write. Each
//! kind of anomaly rules out some consistency models.
//!
//! - [`steps`] parses the steps in a record.
//! - [`collector`] pairs invocations with completions.
//! - [`report`] runs the checker and renders the result as text and JSON, and [`html`] draws it.
//! - [`explain`] puts an anomaly's witness into words, and [`hints`] warns about limits of the history.

mod collector;
mod explain;
mod hints;
mod html;
mod report;
mod steps;

pub(crate) use collector::TransactionCollector;
