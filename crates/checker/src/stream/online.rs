//! Checks a register that has no quiescent points and whose writes all have distinct values. (A quiescent
//! point is a pause between operations at which [`super::Stream`] can discard the earlier ones.)
//!
//! Each record is checked on arrival with [`crate::linear::zones`], and values that can no longer be read are
//! pruned. The operations are not kept, so there is no witness.

use std::collections::BTreeMap;

use crate::linear::zones::Zones;
use crate::linear::{End, Ops};
use crate::model::{Action, Interner};
use crate::table::mix;

/// An operation in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct OpenOp {
    pub process: u64,
    /// The position of the invocation.
    pub begin: u32,
    /// The input line of the invocation.
    pub line: u64,
    /// The hash of the written value, or `None` for a read.
    write: Option<u64>,
}

#[derive(Clone, Debug)]
pub(super) struct OnlineChecker {
    zones: Zones,
    /// The operations in flight, by handle.
    open: BTreeMap<u32, OpenOp>,
    last_handle: u32,
    position: u32,
    /// The minimum number of new values between two prunings.
    window: usize,
    /// The number of tracked values that triggers the next pruning.
    next_pruning: usize,
}

/// Hashes a value. A collision between two tracked writes looks like a repeated value and makes the key
/// undecided.
fn value_hash(text: &str) -> u64 {
    let mut hash = 0x9e37_79b9_7f4a_7c15 ^ text.len() as u64;
    for chunk in text.as_bytes().chunks(8) {
        let mut bytes = [0; 8];
        bytes[..chunk.len()].copy_from_slice(chunk);
        hash = mix(hash ^ u64::from_le_bytes(bytes)).wrapping_add(0x2545_f491_4f6c_dd1d);
    }
    hash
}

impl OnlineChecker {
    /// Replays the operations so far. Returns `None` unless they are linearizable and consist only of reads
    /// and writes of distinct values.
    pub(crate) fn from_ops(
        ops: &Ops,
        interner: &Interner,
        invocation_line: impl Fn(usize) -> u64,
        is_open: impl Fn(usize) -> bool,
        window: usize,
    ) -> Option<Self> {
        let mut checker = Self {
            zones: Zones::default(),
            open: BTreeMap::new(),
            last_handle: ops.list().len() as u32,
            position: 0,
            window,
            next_pruning: window,
        };

        for endpoint in ops.endpoints() {
            let op = endpoint.op();
            let is_completion = endpoint.is_completion();
            let operation = ops.list()[op];
            // Zones reserve position 0 for the initial value.
            let begin = operation.begin + 1;
            let position = if is_completion { operation.end.position().unwrap_or(0) + 1 } else { begin };
            checker.position = checker.position.max(position);
            let write = match operation.action {
                Action::Write(0) | Action::Cas(..) | Action::CasMismatch(_) | Action::Append(_) => {
                    return None;
                }
                Action::Write(value) => Some(value_hash(interner.text(value))),
                Action::Read(_) => None,
            };
            let consistent = match (write, is_completion, operation.end) {
                (Some(value), false, _) => checker.zones.write_begins(value, begin),
                (Some(value), true, End::Failed(_)) => checker.zones.write_fails(value),
                (Some(value), true, End::Done(end)) => {
                    checker.zones.write_ends(value, end + 1);
                    true
                }
                (None, true, End::Done(end)) => {
                    let seen = hash_of_read(operation.action, interner);
                    checker.zones.read(seen, begin, end + 1)
                }
                // A read constrains nothing until it succeeds, and a pending write has no completion.
                _ => true,
            };
            if !consistent {
                return None;
            }
            if !is_completion && is_open(op) {
                checker.open.insert(
                    op as u32,
                    OpenOp { process: operation.process, begin, line: invocation_line(op), write },
                );
            }
        }
        Some(checker)
    }

    /// Records the invocation of a write, or of a read if `write` is `None`, and returns its handle. Returns
    /// `None` if the value was written before, in which case this checker no longer applies.
    pub(crate) fn begin(&mut self, process: u64, write: Option<&str>, line: u64) -> Option<u32> {
        self.position += 1;
        let write = write.map(value_hash);
        if let Some(value) = write
            && !self.zones.write_begins(value, self.position)
        {
            return None;
        }
        self.last_handle += 1;
        self.open.insert(self.last_handle, OpenOp { process, begin: self.position, line, write });
        Some(self.last_handle)
    }

    /// Records a successful completion. Returns the operation if it violates linearizability.
    pub(crate) fn done(&mut self, op: u32, read_result: Option<&str>) -> Option<OpenOp> {
        self.position += 1;
        let open = self.open.remove(&op)?;
        let consistent = match open.write {
            Some(value) => {
                self.zones.write_ends(value, self.position);
                true
            }
            None => self.zones.read(read_result.map(value_hash), open.begin, self.position),
        };
        if self.zones.len() >= self.next_pruning {
            let oldest = self.open.values().map(|open| open.begin).min().unwrap_or(self.position);
            self.zones.prune(oldest);
            self.next_pruning = self.window + 2 * self.zones.len();
        }
        (!consistent).then_some(open)
    }

    /// Records a failure. Returns the operation if it is a write whose value has already been read.
    pub(crate) fn fail(&mut self, op: u32) -> Option<OpenOp> {
        self.position += 1;
        let open = self.open.remove(&op)?;
        (!self.zones.write_fails(open.write?)).then_some(open)
    }

    /// Records a completion with an unknown outcome.
    pub(crate) fn abandon(&mut self, op: u32) {
        self.position += 1;
        self.open.remove(&op);
    }

    pub(crate) fn value_count(&self) -> usize {
        self.zones.len()
    }
}

/// The hash of the value that a read returned, or `None` for null.
fn hash_of_read(action: Action, interner: &Interner) -> Option<u64> {
    match action {
        Action::Read(value) if value != 0 => Some(value_hash(interner.text(value))),
        _ => None,
    }
}
