//! Checks the `register` and `kv` models for linearizability.
//!
//! Each key's operations are streamed to the checker, which forgets the ones that can no longer matter. Memory
//! per key therefore stays bounded however long the history is.
//!
//! - [`operation`] parses one record.
//! - [`collector`] pairs invocations with completions and passes them to the checker.
//! - [`report`] and [`hints`] explain the checker's findings.

mod collector;
mod hints;
mod operation;
mod report;

pub(crate) use collector::RegisterCollector;
