//! Linearizability of the operations on one key.
//!
//! A history is *linearizable* (Herlihy and Wing) if its operations can be put in a sequence, called a
//! *linearization*, that is legal for the object and respects real time: an operation that completed before
//! another was invoked comes first. A *pending* operation, whose outcome is unknown, may be included or left
//! out. Linearizability is *local*, so each key can be checked separately. That is not true of weaker models
//! such as sequential consistency.
//!
//! [`registers`] splits a history by key, and [`check`] tries up to three algorithms:
//!
//! 1. `zones` decides registers whose writes all have distinct values, without a search.
//! 2. `search` is a memoized backtracking search that handles everything else, within a budget.
//! 3. If the search does not finish quickly, `register_precheck` or `string_precheck` looks for a read that
//!    no order can explain, before the search continues.

mod by_key;
mod ops;
mod register_precheck;
pub(crate) mod search;
mod string_precheck;
pub(crate) mod zones;

pub(crate) use by_key::register_ops;
pub use by_key::registers;
pub use ops::{End, Op, Ops};

use crate::model::{Action, Model};
use search::Search;
use zones::Zones;

/// The default search budget for one key, in steps. It amounts to a few seconds at most.
pub const BUDGET: u64 = 5_000_000;

/// The number of search steps after which the prechecks run.
const STEPS_BEFORE_PRECHECK: u64 = 100_000;

/// The result of a linearizability check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Linearizable,
    Violated {
        /// An operation whose completion ends a non-linearizable prefix. This is the shortest such prefix,
        /// unless finding the shortest would take a long search.
        op: usize,
    },
    /// The budget ran out.
    Undecided,
}

/// Checks whether the operations on one key are linearizable, using at most `budget` search steps.
pub fn check(ops: &Ops, model: Model, budget: u64) -> Verdict {
    if let (Model::Register, Some(verdict)) = (model, check_with_zones(ops)) {
        return verdict;
    }
    let mut search = Search::new(ops, model);
    if let Some(verdict) = search.run(budget.min(STEPS_BEFORE_PRECHECK)) {
        return verdict;
    }
    let violation = match model {
        Model::Register => register_precheck::find_impossible_read(ops),
        Model::Kv(interner) => string_precheck::find_impossible_read(ops, interner),
    };
    if let Some(op) = violation {
        return Verdict::Violated { op };
    }
    search.run(budget).unwrap_or(Verdict::Undecided)
}

/// Returns `None` if the operations are not just reads and writes of distinct values.
fn check_with_zones(ops: &Ops) -> Option<Verdict> {
    let mut zones = Zones::default();
    for endpoint in ops.endpoints() {
        let op = endpoint.op();
        let Op { begin, end, action, .. } = ops.list()[op];
        // Zones reserve position 0 for the initial value.
        let begin = begin + 1;
        let is_completion = endpoint.is_completion();
        let consistent = match (action, is_completion, end) {
            // Value 0 is the initial value, so writing it repeats a value.
            (Action::Write(0), ..) => return None,
            (Action::Write(value), false, _) => {
                if !zones.write_begins(u64::from(value), begin) {
                    return None;
                }
                true
            }
            (Action::Write(value), true, End::Failed(_)) => zones.write_fails(u64::from(value)),
            (Action::Write(value), true, End::Done(end)) => {
                zones.write_ends(u64::from(value), end + 1);
                true
            }
            (Action::Read(value), true, End::Done(end)) => {
                zones.read((value != 0).then_some(u64::from(value)), begin, end + 1)
            }
            // A read constrains nothing until it succeeds.
            (Action::Read(_), ..) => true,
            _ => return None,
        };
        if !consistent {
            return Some(Verdict::Violated { op });
        }
    }
    Some(Verdict::Linearizable)
}
