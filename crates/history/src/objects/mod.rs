//! Queues, logs, sets, counters and locks, with Jepsen's names.
//!
//! - [`forms`]: how the operations on each of them are written;
//! - [`judge`]: the operations on each object as they come in;
//! - [`report`]: what came of them;
//! - [`hints`]: what may lie behind it.

mod forms;
mod hints;
mod judge;
mod report;

use netsplit_checker::spec::Specification;

use super::report::Did;
use super::value::Value;
use super::words::Words;

pub(super) use forms::{Counter, Log, Mutex, Queue, Set};
pub(super) use judge::Judge;

type Action<F> = <<F as Form>::Spec as Specification>::Action;

/// How the operations on an object are written.
pub(super) trait Form {
    type Spec: Specification;

    /// Its name, and what clients do with it.
    const MODEL: &'static str;
    const FUNCTIONS: &'static [&'static str];
    /// Those of them that say nothing of what was there.
    const PUTS: &'static [&'static str] = &["enqueue", "append", "add", "remove"];

    fn spec(&self) -> Self::Spec;

    /// What this function of a process is about, before it is answered; nothing where a value is needed.
    fn asked(&self, f: &str, process: u64, value: &Value, words: &mut Words) -> Result<Action<Self>, String>;

    /// What it did, as its answer says: a drain is many operations. Nothing where the answer may mean several things.
    fn answered(
        &self,
        asked: &Action<Self>,
        value: &Value,
        words: &mut Words,
    ) -> Result<Vec<Action<Self>>, String>;

    /// The same for a report, of all operations of one request.
    fn told(&self, did: &[&Action<Self>], words: &Words) -> Did;

    /// The element that goes in with an operation.
    fn element(_action: &mut Action<Self>) -> Option<&mut u32> {
        None
    }

    /// The elements that an operation finds, in the order of their numbers.
    fn found(_action: &Action<Self>) -> Vec<u32> {
        Vec::new()
    }

    /// Whether it finds all there are.
    const WHOLE: bool = false;

    /// The same object where only the order of its elements does not matter, if that is another one.
    fn looser(&self) -> Option<Self::Spec> {
        None
    }
}
