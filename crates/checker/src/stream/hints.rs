//! What may lie behind a violation, where it is no fault of the system's.

use super::{Kind, Stream, Told};
use crate::linear::{BUDGET, End, Op, Ops, Verdict, check};
use crate::model::Action;

/// A number that no value has.
const UNUSED: u32 = u32::MAX - 1;
/// Failed operations that are tried.
const TRIED: usize = 16;

/// What may lie behind a violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clues {
    /// The value that was found, if nobody had written it, and all is explained up to there once the register holds it
    /// initially.
    pub initial: Option<u32>,
    /// Where an operation is told that failed, if all is explained up to there once its outcome is unknown.
    pub failed: Option<Told>,
}

impl Stream {
    /// Those for the operation that became inexplicable.
    pub(super) fn clues(&self, violated: usize) -> Clues {
        let list = self.ops.list();
        let (Action::Read(found) | Action::Cas(found, _), End::Done(end)) =
            (list[violated].action, list[violated].end)
        else {
            return Clues::default();
        };
        if found == 0 {
            return Clues::default();
        }
        let explained =
            |ops: &Ops| check(ops, self.model(), self.limits.steps.min(BUDGET)) == Verdict::Linearizable;
        let known = self.ops.prefix(end);
        let writes = |op: &Op| match (op.action, self.kind) {
            (Action::Write(value) | Action::Cas(_, value), Kind::Register) => value == found,
            (Action::Write(piece) | Action::Append(piece), Kind::Kv) => {
                piece != 0 && self.names.text(found).contains(self.names.text(piece))
            }
            _ => false,
        };
        let doubted = |op: &usize| {
            explained(
                &known
                    .only(|other, it| Some(if other == *op { Op { end: End::Unknown, ..*it } } else { *it })),
            )
        };
        // A comparison that was answered and did not hold did not fail: its end is told elsewhere.
        let failed = |op: &usize| {
            matches!(known.list()[*op].end, End::Failed(_))
                && self.told[*op].end > 0
                && writes(&known.list()[*op])
        };
        // A compare-and-set normally fails because it finds another value. If that fits the history, and the value that was
        // seen has another source, nothing points to the failure.
        let has_other_source = known.list().iter().any(|op| writes(op) && !matches!(op.end, End::Failed(_)));
        let failed_rightly = |op: usize| {
            let Op { action: Action::Cas(old, _), end: End::Failed(at), .. } = known.list()[op] else {
                return false;
            };
            let mismatch = Op { action: Action::Differs(old), end: End::Done(at), ..known.list()[op] };
            let before =
                known.only(|other, it| Some(if other == op { mismatch } else { *it })).prefix(end - 1);
            has_other_source && explained(&before)
        };
        // A failure is no lead if the same value was written successfully afterwards.
        let last_source =
            known.list().iter().rposition(|op| writes(op) && matches!(op.end, End::Done(at) if at < end));
        let since = last_source.filter(|_| self.kind == Kind::Register).unwrap_or(0);
        let suspects = (since..known.list().len()).rev().filter(failed).take(TRIED);
        let failed = suspects.filter(|op| !failed_rightly(*op)).find(doubted);
        // What the key held before something was forgotten is not its beginning.
        let fresh = self.kind == Kind::Register && self.forgotten == 0 && !known.list().iter().any(writes);
        Clues {
            initial: (fresh && explained(&beginning_with(found, &known))).then_some(found),
            failed: failed.map(|op| self.told[op]),
        }
    }
}

/// The same operations on a register that holds this value initially.
fn beginning_with(found: u32, ops: &Ops) -> Ops {
    let other = |value| match value {
        0 => UNUSED,
        value if value == found => 0,
        value => value,
    };
    ops.only(|_, op| {
        let action = match op.action {
            Action::Read(value) => Action::Read(other(value)),
            Action::Write(value) => Action::Write(other(value)),
            Action::Cas(old, new) => Action::Cas(other(old), other(new)),
            Action::Differs(value) => Action::Differs(other(value)),
            Action::Append(piece) => Action::Append(piece),
        };
        Some(Op { action, ..*op })
    })
}
