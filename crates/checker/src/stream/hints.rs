//! Looks for mistakes in how a history was recorded that could explain a violation.

use super::{Kind, Location, Stream};
use crate::linear::{BUDGET, End, Op, Ops, Verdict, check};
use crate::model::Action;

/// A value ID that no real value has.
const UNUSED: u32 = u32::MAX - 1;
/// The maximum number of failed operations to test.
const MAX_SUSPECTS: usize = 16;

/// Explanations for a violation that do not involve a bug in the system under test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// A value that was read but never written. The history up to the violation is linearizable if the
    /// register started with this value.
    pub initial: Option<u32>,
    /// The location of an operation that was recorded as failed. The history up to the violation is
    /// linearizable if its outcome was actually unknown.
    pub failed: Option<Location>,
}

impl Stream {
    /// Computes the hints for the violating operation.
    pub(super) fn hints(&self, violated: usize) -> Hints {
        let list = self.ops.list();
        let (Action::Read(value_read) | Action::Cas(value_read, _), End::Done(end)) =
            (list[violated].action, list[violated].end)
        else {
            return Hints::default();
        };
        // No recording mistake is suspected for a read of the initial value, which has ID 0.
        if value_read == 0 {
            return Hints::default();
        }
        let linearizable =
            |ops: &Ops| check(ops, self.model(), self.limits.steps.min(BUDGET)) == Verdict::Linearizable;
        let prefix = self.ops.prefix(end);
        let writes_value = |op: &Op| match (op.action, self.kind) {
            (Action::Write(value) | Action::Cas(_, value), Kind::Register) => value == value_read,
            (Action::Write(part) | Action::Append(part), Kind::Kv) => {
                part != 0 && self.names.text(value_read).contains(self.names.text(part))
            }
            _ => false,
        };
        let fixed_if_pending = |op: &usize| {
            linearizable(&prefix.filter_map(|other, original| {
                Some(if other == *op { Op { end: End::Unknown, ..*original } } else { *original })
            }))
        };
        // Skip a CAS whose comparison failed. Its completion line belongs to the paired `Differs` operation.
        let is_failed_write = |op: &usize| {
            matches!(prefix.list()[*op].end, End::Failed(_))
                && self.locations[*op].end > 0
                && writes_value(&prefix.list()[*op])
        };
        // A CAS normally fails because it finds another value. If that fits the history, and the value that
        // was read has another source, there is no reason to suspect the failure.
        let has_other_source =
            prefix.list().iter().any(|op| writes_value(op) && !matches!(op.end, End::Failed(_)));
        let failure_is_plausible = |op: usize| {
            let Op { action: Action::Cas(old, _), end: End::Failed(position), .. } = prefix.list()[op] else {
                return false;
            };
            let mismatch =
                Op { action: Action::CasMismatch(old), end: End::Done(position), ..prefix.list()[op] };
            let before = prefix
                .filter_map(|other, original| Some(if other == op { mismatch } else { *original }))
                .prefix(end - 1);
            has_other_source && linearizable(&before)
        };
        // Ignore failures that precede a successful write of the same value.
        let last_source = prefix
            .list()
            .iter()
            .rposition(|op| writes_value(op) && matches!(op.end, End::Done(position) if position < end));
        let since = if self.kind == Kind::Register { last_source.unwrap_or(0) } else { 0 };
        let suspects = (since..prefix.list().len()).rev().filter(is_failed_write).take(MAX_SUSPECTS);
        let failed = suspects.filter(|op| !failure_is_plausible(*op)).find(fixed_if_pending);
        // After a compaction, the retained operations no longer start from the initial value.
        let may_be_initial =
            self.kind == Kind::Register && self.discarded == 0 && !prefix.list().iter().any(writes_value);
        Hints {
            initial: (may_be_initial && linearizable(&with_initial_value(value_read, &prefix)))
                .then_some(value_read),
            failed: failed.map(|op| self.locations[op]),
        }
    }
}

/// Rewrites `ops` for a register whose initial value is `value_read` instead of null.
fn with_initial_value(value_read: u32, ops: &Ops) -> Ops {
    let remap = |value| match value {
        0 => UNUSED,
        value if value == value_read => 0,
        value => value,
    };
    ops.filter_map(|_, op| {
        let action = match op.action {
            Action::Read(value) => Action::Read(remap(value)),
            Action::Write(value) => Action::Write(remap(value)),
            Action::Cas(old, new) => Action::Cas(remap(old), remap(new)),
            Action::CasMismatch(value) => Action::CasMismatch(remap(value)),
            Action::Append(part) => Action::Append(part),
        };
        Some(Op { action, ..*op })
    })
}
