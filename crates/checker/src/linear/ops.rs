//! The operations on one key.
//!
//! Real time is expressed in *positions*: increasing numbers, such as record indexes, that order the
//! invocations and completions.

use crate::model::Action;

/// The outcome of an operation and the position of its completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The operation succeeded at this position.
    Done(u32),
    /// The operation had no effect, which became known at this position.
    Failed(u32),
    /// The operation is pending: it may have taken effect, or may still do so.
    Unknown,
}

impl End {
    /// The position of the completion, unless the operation is pending.
    pub fn position(self) -> Option<u32> {
        match self {
            Self::Done(position) | Self::Failed(position) => Some(position),
            Self::Unknown => None,
        }
    }
}

/// An operation on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Op {
    /// The client process.
    pub process: u64,
    /// The position of the invocation.
    pub begin: u32,
    /// The outcome and the position of the completion.
    pub end: End,
    /// The operation and its result. The result of a read-only action is meaningful only once it has
    /// succeeded.
    pub action: Action,
}

impl Op {
    /// Returns whether the operation can affect the verdict: it succeeded, or it is not read-only.
    pub fn is_relevant(&self) -> bool {
        matches!(self.end, End::Done(_)) || !self.action.is_read_only()
    }
}

/// The invocation or the completion of an operation, packed as `2 * op + is_completion`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Endpoint(u32);

impl Endpoint {
    /// A completion that belongs to no operation.
    pub(crate) const SENTINEL: Self = Self(u32::MAX);

    fn invocation(op: usize) -> Self {
        Self(op as u32 * 2)
    }

    fn completion(op: usize) -> Self {
        Self(op as u32 * 2 + 1)
    }

    pub(crate) fn op(self) -> usize {
        (self.0 / 2) as usize
    }

    pub(crate) fn is_completion(self) -> bool {
        self.0 & 1 == 1
    }
}

/// The operations on one key. Invocations and completions must be added in real-time order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ops {
    list: Vec<Op>,
    endpoints: Vec<Endpoint>,
}

impl Ops {
    pub fn new() -> Self {
        Self::default()
    }

    /// All operations, in invocation order.
    pub fn list(&self) -> &[Op] {
        &self.list
    }

    /// All invocations and completions, in real-time order.
    pub(crate) fn endpoints(&self) -> &[Endpoint] {
        &self.endpoints
    }

    /// Records an invocation and returns the index of the operation.
    pub fn begin(&mut self, process: u64, position: u32, action: Action) -> usize {
        self.list.push(Op { process, begin: position, end: End::Unknown, action });
        let op = self.list.len() - 1;
        self.endpoints.push(Endpoint::invocation(op));
        op
    }

    /// Records that `op` succeeded. `action` replaces the invoked action and carries the result.
    pub fn done(&mut self, op: usize, position: u32, action: Action) {
        self.list[op].end = End::Done(position);
        self.list[op].action = action;
        self.endpoints.push(Endpoint::completion(op));
    }

    pub fn failed(&mut self, op: usize, position: u32) {
        self.list[op].end = End::Failed(position);
        self.endpoints.push(Endpoint::completion(op));
    }

    /// Returns a copy in which each operation is replaced by `keep(index, op)`, or dropped if that is `None`.
    /// The real-time order is preserved.
    #[must_use]
    pub fn filter_map(&self, mut keep: impl FnMut(usize, &Op) -> Option<Op>) -> Self {
        let mut kept = Self::new();
        let mut new_indexes = vec![None; self.list.len()];
        for endpoint in &self.endpoints {
            let op = endpoint.op();
            if !endpoint.is_completion() {
                if let Some(new) = keep(op, &self.list[op]) {
                    new_indexes[op] = Some(kept.list.len());
                    kept.endpoints.push(Endpoint::invocation(kept.list.len()));
                    kept.list.push(new);
                }
            } else if let Some(new_index) = new_indexes[op]
                && kept.list[new_index].end != End::Unknown
            {
                kept.endpoints.push(Endpoint::completion(new_index));
            }
        }
        kept
    }

    /// Returns the history up to and including `position`. Operations that complete later become pending.
    #[must_use]
    pub fn prefix(&self, position: u32) -> Self {
        self.filter_map(|_, op| {
            let end = match op.end {
                End::Done(end) | End::Failed(end) if end > position => End::Unknown,
                end => end,
            };
            (op.begin <= position).then_some(Op { end, ..*op })
        })
    }
}
