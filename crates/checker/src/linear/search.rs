//! The backtracking search of Wing and Gong, with Lowe's memoization.
//!
//! All invocations and completions form a doubly linked list in real-time order. A cursor walks the list from
//! the front. At an invocation, the search tries to linearize that operation next: it applies the operation,
//! unlinks it, and returns to the front. At a completion, an operation would end without having been
//! linearized, so the search backtracks. No configuration (the set of linearized operations plus the state)
//! is explored twice. If the search fails, the furthest completion that it reached ends the shortest
//! non-linearizable prefix.
//!
//! These reductions shrink the search without changing the verdict for any prefix. A *forced* move is one
//! that never rules out a linearization, so the search tries no alternative to it.
//!
//! - A read-only operation is a forced move as soon as its result matches the state.
//! - Values that no operation observes share one state. A write of such a value is a forced move while the
//!   state is unobserved anyway, or when it can be placed just before a concurrent write.
//! - A pending write of an unobserved value is dropped.
//! - Pending operations with the same action (*twins*) are linearized in invocation order.
//! - The effect of a pending operation must be observed before it is overwritten. Otherwise the operation
//!   could just as well have stayed pending.
//!
//! A failed operation counts as pending until its completion. It may be linearized, but the cursor then
//! cannot pass that completion.

use super::Verdict;
use super::ops::{End, Endpoint, Ops};
use crate::model::{Action, Model, Transitions, UNOBSERVED};
use crate::table::{FingerprintSet, mix};

/// How the search treats an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// Does not change the state.
    ReadOnly,
    /// A successful write of a value that no operation observes.
    UnobservedWrite,
    /// Any other successful update.
    Done,
    /// An update that failed.
    Failed,
    /// A pending update.
    Unknown,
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
    /// The list node of each operation's invocation, or 0 if it has none.
    invocation_nodes: Vec<u32>,
    /// The list node of each operation's completion, or 0 if it has none.
    completion_nodes: Vec<u32>,
    /// For each pending operation, the previous one with the same action, or [`NONE`].
    previous_twin: Vec<u32>,
    /// Whether each operation is on the current path, or was dropped from the start.
    linearized: Vec<bool>,
    /// The nodes of the circular list, linked by `next` and `prev`. Node 0 is a sentinel.
    endpoints: Vec<Endpoint>,
    next: Vec<u32>,
    prev: Vec<u32>,
    /// The number of completions still in the list. The search succeeds when it reaches 0.
    completions_left: u32,
    state: u32,
    /// A 128-bit XOR hash of the set of linearized operations.
    hash: (u64, u64),
    path: Vec<Move>,
    visited: FingerprintSet,
    cursor: u32,
    /// The latest completion node at which the search had to backtrack.
    furthest: u32,
    spent: u64,
}

const NONE: u32 = u32::MAX;

impl Search {
    pub fn new(ops: &Ops, model: Model) -> Self {
        // The placeholder result of a pending read must not mark a value as observed.
        let actions = ops.list().iter().map(|op| if op.is_relevant() { op.action } else { Action::Read(0) });
        let optional = |op: usize| !matches!(ops.list()[op].end, End::Done(_));
        let transitions = Transitions::new(actions.collect(), model, optional);
        let has_failed_cas =
            ops.list().iter().any(|op| op.is_relevant() && matches!(op.action, Action::Differs(_)));
        let count = ops.list().len();
        let mut search = Self {
            kinds: Vec::with_capacity(count),
            invocation_nodes: vec![0; count],
            completion_nodes: vec![0; count],
            previous_twin: vec![NONE; count],
            linearized: vec![false; count],
            endpoints: vec![Endpoint::SENTINEL],
            next: Vec::new(),
            prev: Vec::new(),
            completions_left: 0,
            state: 0,
            hash: (0, 0),
            path: Vec::new(),
            visited: FingerprintSet::default(),
            cursor: 0,
            furthest: 0,
            spent: 0,
            transitions,
        };
        for (op, action) in ops.list().iter().zip(&search.transitions.actions) {
            let unobserved =
                !has_failed_cas && matches!(action, Action::Write(UNOBSERVED) | Action::Cas(_, UNOBSERVED));
            search.kinds.push(match op.end {
                _ if action.observes() => Kind::ReadOnly,
                End::Done(_) if unobserved && matches!(action, Action::Write(_)) => Kind::UnobservedWrite,
                End::Done(_) => Kind::Done,
                End::Failed(_) => Kind::Failed,
                End::Unknown => Kind::Unknown,
            });
            let dropped = op.action.observes() && !op.is_relevant()
                || unobserved && matches!(op.end, End::Unknown | End::Failed(_));
            search.linearized[search.kinds.len() - 1] = dropped;
        }
        search.build_list(ops);
        search.find_twins();
        search.make_forced_moves(0);
        search
    }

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
        self.next = (1..=count).map(|node| if node == count { 0 } else { node }).collect();
        self.prev = (0..count).map(|node| node.checked_sub(1).unwrap_or(count - 1)).collect();
    }

    fn find_twins(&mut self) {
        // A linear scan is fast enough, because few distinct pending actions survive the reductions.
        let mut latest_by_action: Vec<u32> = Vec::new();
        for op in 0..self.kinds.len() {
            if self.kinds[op] == Kind::Unknown && !self.linearized[op] {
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
    pub fn spent(&self) -> u64 {
        self.spent
    }

    /// The operations on the current path. After [`Verdict::Linearizable`], this is a valid linearization.
    pub fn linearization(&self) -> Vec<usize> {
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
    pub fn run(&mut self, step_limit: u64) -> Option<Verdict> {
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
        let wasted = matches!(self.transitions.actions[op as usize], Action::Write(_))
            && self.pending_write_unobserved();
        let allowed = !wasted && (twin == NONE || self.linearized[twin as usize]);
        match self.transitions.apply(op, self.state) {
            // A pending operation that would change nothing can stay pending.
            Some(state) if allowed && !(state == self.state && self.kinds[op as usize] == Kind::Unknown) => {
                let boundary = match self.transitions.actions[op as usize] {
                    Action::Write(_) => self.first_completion(),
                    _ => 0,
                };
                self.linearize(Move { op, state: self.state, forced: false }, state);
                self.make_forced_moves(boundary);
                // The legal next moves depend on whether the state has been observed, so that is part of the
                // key.
                let state = u64::from(self.state) + (u64::from(self.pending_write_unobserved()) << 32);
                let key = (self.hash.0 ^ mix(state + 1), self.hash.1 ^ state);
                if !self.visited.insert(key) {
                    self.backtrack();
                }
            }
            _ => self.cursor = self.next[self.cursor as usize],
        }
    }

    /// Returns whether the current state comes from a pending operation and has not been observed since.
    fn pending_write_unobserved(&self) -> bool {
        let is_transparent = |step: &&Move| {
            step.op & SKIPPED != 0 || step.forced && self.kinds[step.op as usize] == Kind::UnobservedWrite
        };
        let last = self.path.iter().rev().find(|step| !is_transparent(step));
        last.is_some_and(|step| !step.forced && self.kinds[step.op as usize] == Kind::Unknown)
    }

    /// The node of the first completion in the list.
    fn first_completion(&self) -> u32 {
        let mut node = self.next[0];
        while !self.endpoints[node as usize].is_completion() {
            node = self.next[node as usize];
        }
        node
    }

    /// Makes all forced moves and resets the cursor to the front of the list.
    ///
    /// If the last move was a write, unobserved writes invoked before the node `boundary` can be placed just
    /// before it. Otherwise `boundary` is 0.
    fn make_forced_moves(&mut self, boundary: u32) {
        let mut node = self.next[0];
        while node != 0 {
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
        self.cursor = self.next[0];
    }

    /// Handles a completion at the cursor. If it belongs to a failed operation that was not linearized,
    /// unlinks that operation and returns true. Otherwise the path is a dead end.
    fn try_skip_failed(&mut self, endpoint: Endpoint) -> bool {
        let op = endpoint.op() as u32;
        if self.cursor != 0 && self.kinds[op as usize] == Kind::Failed && !self.linearized[op as usize] {
            let begin = self.invocation_nodes[op as usize];
            self.unlink(begin);
            self.unlink(self.cursor);
            self.completions_left -= 1;
            self.path.push(Move { op: op | SKIPPED, state: self.state, forced: true });
            self.make_forced_moves(0);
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
            if end != 0 && (skipped || self.kinds[op as usize] != Kind::Failed) {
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
        if end != 0 && self.kinds[op as usize] != Kind::Failed {
            self.unlink(end);
            self.completions_left -= 1;
        }
        self.linearized[op as usize] = true;
        self.state = state;
        self.toggle_in_hash(op);
    }

    /// Adds `op` to the hash of the linearized set, or removes it.
    fn toggle_in_hash(&mut self, op: u32) {
        self.hash.0 ^= mix(u64::from(op) * 2 + 1);
        self.hash.1 ^= mix((u64::from(op) + 1) << 32);
    }

    fn unlink(&mut self, node: u32) {
        let (prev, next) = (self.prev[node as usize], self.next[node as usize]);
        self.next[prev as usize] = next;
        self.prev[next as usize] = prev;
    }

    fn relink(&mut self, node: u32) {
        let (prev, next) = (self.prev[node as usize], self.next[node as usize]);
        self.next[prev as usize] = node;
        self.prev[next as usize] = node;
    }
}

/// Set in [`Move::op`] for a failed operation that was unlinked without being linearized.
const SKIPPED: u32 = 1 << 31;
