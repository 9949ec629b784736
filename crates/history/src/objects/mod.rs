//! Checks queues, logs, sets, counters and locks for linearizability.
//!
//! The checker has a sequential [`Specification`] for each of these objects, and works on *calls*, each of which
//! performs one *action* of the specification. An operation in the history usually becomes one call. The exception
//! is a queue's `drain`, which becomes one call per element and a final one that finds the queue empty.
//!
//! - [`models`] translates between records and actions, with one [`ObjectModel`] per kind of object.
//! - [`collector`] groups the calls by key.
//! - [`report`] runs the checker, and [`hints`] looks for the likely cause of a violation.

mod collector;
mod hints;
pub(crate) mod models;
mod report;

use netsplit_checker::spec::Specification;

pub(crate) use collector::ObjectCollector;

use crate::Model;
use crate::linearizability::Description;
use crate::parse::Value;
use crate::record::Symbols;

/// The functions, across all models, that only modify an object and reveal nothing about its state.
const BLIND_WRITES: [&str; 4] = ["enqueue", "append", "add", "remove"];

type Action<M> = <<M as ObjectModel>::Spec as Specification>::Action;

/// Connects the records of one kind of object to its specification in the checker.
pub(crate) trait ObjectModel {
    type Spec: Specification;

    const MODEL: Model;

    /// The valid values of a record's `f` field.
    const FUNCTIONS: &'static [&'static str];

    /// Whether every read returns all of the object's elements.
    const READS_ALL_ELEMENTS: bool = false;

    fn spec(&self) -> Self::Spec;

    /// The specification with its ordering requirement removed, if it has one that can be removed.
    fn unordered_spec(&self) -> Option<Self::Spec> {
        None
    }

    /// Converts an invocation to an action. `function` is one of [`Self::FUNCTIONS`]. The result of a read is not
    /// known yet, so its action holds a placeholder.
    fn parse_invocation(
        function: &str,
        process: u64,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<Action<Self>, String>;

    /// Returns the actions that a successful operation performed, given the value of its completion. An empty
    /// list means that the value is ambiguous, so the outcome remains unknown.
    fn parse_completion(
        invoked: &Action<Self>,
        value: &Value,
        symbols: &mut Symbols,
    ) -> Result<Vec<Action<Self>>, String>;

    /// Describes an operation for a report, given its actions. There is at least one.
    fn describe(actions: &[&Action<Self>], symbols: &Symbols) -> Description;

    /// The id of the element that `action` inserts, if it inserts one.
    fn inserted_element_mut(_action: &mut Action<Self>) -> Option<&mut u32> {
        None
    }

    /// Like [`Self::inserted_element_mut`], but by value.
    fn inserted_element(action: &Action<Self>) -> Option<u32> {
        Self::inserted_element_mut(&mut action.clone()).copied()
    }

    /// The ids of the elements that `action` observed, in ascending order.
    fn observed_elements(_action: &Action<Self>) -> Vec<u32> {
        Vec::new()
    }
}
