//! The backtracking search of Wing and Gong, with Lowe's memoization.
//!
//! The search looks for a *linearization*: an order of the operations on one key that is legal and respects
//! real time. Two terms recur:
//!
//! - An operation is *pending* if its outcome is unknown ([`End::Unknown`]). It may be left out of the order.
//! - A value is *unobserved* if no operation in the whole history reads it or compares against it.
//!
//! # Algorithm
//!
//! All invocations and completions form a doubly linked list in real-time order. A cursor walks the list from
//! the front. At an invocation, the search tries to linearize that operation next: it applies the operation,
//! unlinks it, and returns to the front. At a completion, an operation would end without having been
//! linearized, so the search backtracks. No configuration (the set of linearized operations plus the state)
//! is explored twice. If the search fails, the furthest completion that it reached ends the shortest
//! non-linearizable prefix.
//!
//! # Reductions
//!
//! These reductions shrink the search without changing the verdict for any prefix. A *forced* move is one
//! that never rules out a linearization, so the search tries no alternative to it.
//!
//! - A read-only operation is a forced move as soon as its result matches the state.
//! - All unobserved values share one state, [`UNOBSERVED`]. A write of such a value is a forced move if the
//!   key is in that state already, or if the write can be placed just before a concurrent write.
//! - A pending write of an unobserved value is dropped.
//! - Pending operations with the same action (*twins*) are linearized in invocation order.
//! - The effect of a pending operation must be *used*, by a read, a CAS or an append, before it is
//!   overwritten. Otherwise the operation could just as well have been left out.
//!
//! A failed operation counts as pending until its completion. It may be linearized, but the cursor then
//! cannot pass that completion.

use super::Verdict;
use super::ops::{End, Endpoint, Ops};
use crate::model::{Action, Model, Transitions, UNOBSERVED};
use crate::table::{FingerprintSet, mix};

/// The list node that comes before the first endpoint and after the last. It also stands for "no node".
const SENTINEL: u32 = 0;
/// Marks an operation without an earlier twin.
const NO_TWIN: u32 = u32::MAX;
/// Set in [`Move::op`] for a failed operation that was unlinked without being linearized.
const SKIPPED: u32 = 1 << 31;

/// How the search treats an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    ReadOnly,
    /// A successful write of an unobserved value.
    UnobservedWrite,
    /// Any other successful update.
    Done,
    /// An update that failed.
    Failed,
    /// A pending update.
    Pending,
}

/// One step on the current search path.
#[derive(Clone, Copy, Debug)]
struct Move {
    /// The operation's index, possibly with the [`SKIPPED`] bit set.
    op: u32,
    /// The state before the move.
    state: u32,
    /// Whether backtracking undoes this move without trying an alternative.
    forced: bool,
}

/// A search that can be suspended and resumed.
#[derive(Clone, Debug)]
pub(crate) struct Search {
    transitions: Transitions,
    kinds: Vec<Kind>,
    /// The list node of each operation's invocation, or [`SENTINEL`] if it has none.
    invocation_nodes: Vec<u32>,
    /// The list node of each operation's completion, or [`SENTINEL`] if it has none.
    completion_nodes: Vec<u32>,
    /// For each pending operation, the previous one with the same action, or [`NO_TWIN`].
    previous_twin: Vec<u32>,
    /// Whether each operation is on the current path, or was dropped from the start.
    linearized: Vec<bool>,
    /// The nodes of the circular list, linked by `next` and `prev`. Each is an invocation or a completion.
    endpoints: Vec<Endpoint>,
    next: Vec<u32>,
    prev: Vec<u32>,
    /// The number of completions still in the list. The search succeeds when it reaches 0.
    completions_left: u32,
    /// The key's value after the moves in `path`, as a state of `transitions`.
    state: u32,
    /// A 128-bit XOR hash of the set of linearized operations.
    linearized_hash: (u64, u64),
    path: Vec<Move>,
    /// The fingerprints of the configurations that have been reached.
    visited: FingerprintSet,
    /// The list node that the search looks at next.
    cursor: u32,
    /// The latest completion node at which the search had to backtrack.
    furthest: u32,
    /// The number of steps taken. A step is one attempt to linearize an operation.
    spent: u64,
}

impl Search {
    pub(crate) fn new(ops: &Ops, model: Model) -> Self {
        // The placeholder result of a pending read must not mark a value as observed.
        let actions = ops.list().iter().map(|op| if op.is_relevant() { op.action } else { Action::Read(0) });
        let optional = |op: usize| !matches!(ops.list()[op].end, End::Done(_));
        let transitions = Transitions::new(actions.collect(), model, optional);
        // A failed comparison (`Differs`) matches every value but one, so even a write of an unobserved value
        // may be needed to explain it. Such writes can then be neither forced nor dropped.
        let has_failed_cas =
            ops.list().iter().any(|op| op.is_relevant() && matches!(op.action, Action::CasMismatch(_)));
        let count = ops.list().len();
        let mut search = Self {
            kinds: Vec::with_capacity(count),
            invocation_nodes: vec![SENTINEL; count],
            completion_nodes: vec![SENTINEL; count],
            previous_twin: vec![NO_TWIN; count],
            linearized: vec![false; count],
            endpoints: vec![Endpoint::SENTINEL],
            next: Vec::new(),
            prev: Vec::new(),
            completions_left: 0,
            state: 0,
            linearized_hash: (0, 0),
            path: Vec::new(),
            visited: FingerprintSet::default(),
            cursor: SENTINEL,
            furthest: SENTINEL,
            spent: 0,
            transitions,
        };
        for (op, action) in ops.list().iter().zip(&search.transitions.actions) {
            let writes_unobserved =
                !has_failed_cas && matches!(action, Action::Write(UNOBSERVED) | Action::Cas(_, UNOBSERVED));
            search.kinds.push(match op.end {
                _ if action.is_read_only() => Kind::ReadOnly,
                End::Done(_) if writes_unobserved && matches!(action, Action::Write(_)) => {
                    Kind::UnobservedWrite
                }
                End::Done(_) => Kind::Done,
                End::Failed(_) => Kind::Failed,
                End::Unknown => Kind::Pending,
            });
            // Operations that cannot affect the verdict are dropped by marking them as linearized.
            let is_read_without_result = op.action.is_read_only() && !op.is_relevant();
            let is_useless_write = writes_unobserved && matches!(op.end, End::Unknown | End::Failed(_));
            let dropped = is_read_without_result || is_useless_write;
            search.linearized[search.kinds.len() - 1] = dropped;
        }
        search.build_list(ops);
        search.find_twins();
        search.make_forced_moves(SENTINEL);
        search
    }

    /// Links the invocations and completions of the operations that were not dropped.
    fn build_list(&mut self, ops: &Ops) {
        for endpoint in ops.endpoints() {
            let op = endpoint.op();
            if self.linearized[op] {
                continue;
            }
            let node = self.endpoints.len() as u32;
            self.endpoints.push(*endpoint);
            if !endpoint.is_completion() {
                self.invocation_nodes[op] = node;
            } else {
                self.completion_nodes[op] = node;
                self.completions_left += 1;
            }
        }
        let count = self.endpoints.len() as u32;
        self.next = (1..=count).map(|node| if node == count { SENTINEL } else { node }).collect();
        self.prev = (0..count).map(|node| node.checked_sub(1).unwrap_or(count - 1)).collect();
    }

    fn find_twins(&mut self) {
        // A linear scan is fast enough, because few distinct pending actions survive the reductions.
        let mut latest_by_action: Vec<u32> = Vec::new();
        for op in 0..self.kinds.len() {
            if self.kinds[op] == Kind::Pending && !self.linearized[op] {
                let action = self.transitions.actions[op];
                match latest_by_action
                    .iter_mut()
                    .find(|latest| self.transitions.actions[**latest as usize] == action)
                {
                    Some(last) => self.previous_twin[op] = core::mem::replace(last, op as u32),
                    None => latest_by_action.push(op as u32),
                }
            }
        }
    }

    /// The number of steps taken so far.
    pub(crate) fn spent(&self) -> u64 {
        self.spent
    }

    /// The operations on the current path. After [`Verdict::Linearizable`], this is a valid linearization.
    pub(crate) fn linearization(&self) -> Vec<usize> {
        let mut order = Vec::with_capacity(self.path.len());
        let mut last_choice = 0;
        for step in &self.path {
            let op = step.op as usize;
            if step.op & SKIPPED != 0 {
                continue;
            }
            if !step.forced {
                last_choice = order.len();
                order.push(op);
            } else if self.kinds[op] == Kind::UnobservedWrite && step.state != UNOBSERVED {
                // This write takes effect just before the last chosen write, which overwrites it.
                order.insert(last_choice, op);
                last_choice += 1;
            } else {
                order.push(op);
            }
        }
        order
    }

    /// Continues the search. Returns `None` if the total number of steps reaches `step_limit` without a
    /// verdict.
    pub(crate) fn run(&mut self, step_limit: u64) -> Option<Verdict> {
        loop {
            if self.completions_left == 0 {
                return Some(Verdict::Linearizable);
            }
            if self.spent >= step_limit {
                return None;
            }
            let endpoint = self.endpoints[self.cursor as usize];
            if !endpoint.is_completion() {
                self.try_linearize(endpoint.op() as u32);
            } else if !self.try_skip_failed(endpoint) && !self.backtrack() {
                let op = self.endpoints[self.furthest as usize].op();
                return Some(Verdict::Violated { op });
            }
        }
    }

    /// Linearizes `op` if that is legal and leads to a new configuration. Otherwise advances the cursor.
    fn try_linearize(&mut self, op: u32) {
        self.spent += 1;
        let twin = self.previous_twin[op as usize];
        let overwrites_unused_effect = matches!(self.transitions.actions[op as usize], Action::Write(_))
            && self.has_unused_pending_effect();
        let is_next_twin = twin == NO_TWIN || self.linearized[twin as usize];
        let allowed = is_next_twin && !overwrites_unused_effect;
        // A pending operation that would change nothing can stay pending.
        let is_useful = |state: u32| state != self.state || self.kinds[op as usize] != Kind::Pending;
        match self.transitions.apply(op, self.state) {
            Some(state) if allowed && is_useful(state) => {
                let boundary = match self.transitions.actions[op as usize] {
                    Action::Write(_) => self.first_completion(),
                    _ => SENTINEL,
                };
                self.linearize(Move { op, state: self.state, forced: false }, state);
                self.make_forced_moves(boundary);
                // An unused pending effect restricts the next moves, so it is part of the fingerprint.
                let state = u64::from(self.state) + (u64::from(self.has_unused_pending_effect()) << 32);
                let (first_half, second_half) = self.linearized_hash;
                let fingerprint = (first_half ^ mix(state + 1), second_half ^ state);
                if !self.visited.insert(fingerprint) {
                    self.backtrack();
                }
            }
            // The operation is illegal in this state, or a reduction rules it out.
            _ => self.cursor = self.next[self.cursor as usize],
        }
    }

    /// Returns whether the current state comes from a pending operation and has not been used since.
    fn has_unused_pending_effect(&self) -> bool {
        // These moves neither use the state nor change it.
        let is_transparent = |step: &&Move| {
            let is_skipped = step.op & SKIPPED != 0;
            is_skipped || (step.forced && self.kinds[step.op as usize] == Kind::UnobservedWrite)
        };
        let last = self.path.iter().rev().find(|step| !is_transparent(step));
        last.is_some_and(|step| !step.forced && self.kinds[step.op as usize] == Kind::Pending)
    }

    /// The node of the first completion in the list.
    fn first_completion(&self) -> u32 {
        let mut node = self.next[SENTINEL as usize];
        while !self.endpoints[node as usize].is_completion() {
            node = self.next[node as usize];
        }
        node
    }

    /// Makes all forced moves and resets the cursor to the front of the list.
    ///
    /// If the last move was a write, unobserved writes invoked before the node `boundary` can be placed just
    /// before it. Otherwise `boundary` is [`SENTINEL`], which no node precedes.
    fn make_forced_moves(&mut self, boundary: u32) {
        let mut node = self.next[SENTINEL as usize];
        while node != SENTINEL {
            let endpoint = self.endpoints[node as usize];
            let op = endpoint.op() as u32;
            if endpoint.is_completion() {
                break;
            }
            let mut next = self.next[node as usize];
            let forced = match self.kinds[op as usize] {
                Kind::ReadOnly => self.transitions.apply(op, self.state).is_some(),
                Kind::UnobservedWrite => self.state == UNOBSERVED || node < boundary,
                _ => false,
            };
            if forced {
                // The operation's completion is unlinked too, and it may be the next node.
                if next == self.completion_nodes[op as usize] {
                    next = self.next[next as usize];
                }
                self.linearize(Move { op, state: self.state, forced: true }, self.state);
            }
            node = next;
        }
        self.cursor = self.next[SENTINEL as usize];
    }

    /// Handles a completion at the cursor. If it belongs to a failed operation that was not linearized,
    /// unlinks that operation and returns true. Otherwise the path is a dead end.
    fn try_skip_failed(&mut self, endpoint: Endpoint) -> bool {
        let op = endpoint.op() as u32;
        let at_sentinel = self.cursor == SENTINEL;
        if !at_sentinel && self.kinds[op as usize] == Kind::Failed && !self.linearized[op as usize] {
            let begin = self.invocation_nodes[op as usize];
            self.unlink(begin);
            self.unlink(self.cursor);
            self.completions_left -= 1;
            self.path.push(Move { op: op | SKIPPED, state: self.state, forced: true });
            self.make_forced_moves(SENTINEL);
            return true;
        }
        self.furthest = self.furthest.max(self.cursor);
        false
    }

    /// Undoes all moves back to and including the last choice, and puts the cursor after that operation's
    /// invocation. Returns false if no choice is left.
    fn backtrack(&mut self) -> bool {
        while let Some(Move { op, state, forced }) = self.path.pop() {
            let skipped = op & SKIPPED != 0;
            let op = op & !SKIPPED;
            let (begin, end) = (self.invocation_nodes[op as usize], self.completion_nodes[op as usize]);
            // Restore the completion only if the move unlinked it.
            if end != SENTINEL && (skipped || self.kinds[op as usize] != Kind::Failed) {
                self.relink(end);
                self.completions_left += 1;
            }
            self.relink(begin);
            if !skipped {
                self.linearized[op as usize] = false;
                self.state = state;
                self.toggle_in_hash(op);
            }
            if !forced {
                self.cursor = self.next[begin as usize];
                return true;
            }
        }
        false
    }

    /// Appends `step` to the path, unlinks its operation and enters `state`.
    fn linearize(&mut self, step: Move, state: u32) {
        let op = step.op;
        self.path.push(step);
        let (begin, end) = (self.invocation_nodes[op as usize], self.completion_nodes[op as usize]);
        self.unlink(begin);
        // A failed operation's completion stays in the list, where it blocks the cursor.
        if end != SENTINEL && self.kinds[op as usize] != Kind::Failed {
            self.unlink(end);
            self.completions_left -= 1;
        }
        self.linearized[op as usize] = true;
        self.state = state;
        self.toggle_in_hash(op);
    }

    /// Adds `op` to the hash of the linearized set, or removes it.
    fn toggle_in_hash(&mut self, op: u32) {
        let (first_half, second_half) = &mut self.linearized_hash;
        // The halves mix different numbers, and neither is 0, which `mix` would leave unchanged.
        *first_half ^= mix(u64::from(op) * 2 + 1);
        *second_half ^= mix((u64::from(op) + 1) << 32);
    }

    fn unlink(&mut self, node: u32) {
        let (prev, next) = (self.prev[node as usize], self.next[node as usize]);
        self.next[prev as usize] = next;
        self.prev[next as usize] = prev;
    }

    /// Undoes [`Self::unlink`]. The node still remembers its neighbors, so nodes must be restored in reverse
    /// order.
    fn relink(&mut self, node: u32) {
        let (prev, next) = (self.prev[node as usize], self.next[node as usize]);
        self.next[prev as usize] = node;
        self.prev[next as usize] = node;
    }
}
