//! Sequential consistency (Lamport, 1979).
//!
//! A history is sequentially consistent if all operations, on all keys, can be put in one legal sequence that
//! respects each process's *program order*. Unlike linearizability, it ignores real time.
//!
//! The property is not local, so keys cannot be checked separately. Suppose that P1 writes x and then finds y
//! empty, while P2 writes y and then finds x empty. Each key alone is consistent, but the two together are
//! not.
//!
//! The check has two phases:
//!
//! 1. From the reads of values that have one writer, `clocks` infers the orderings that every legal sequence
//!    must contain. A cycle among them is a violation. This finds nearly all violations without a search. A
//!    delete writes the initial value again.
//! 2. `search` looks for a legal sequence that respects those orderings. The problem is NP-complete, so the
//!    search has a budget and may end undecided.
//!
//! The clocks cost the square of the number of processes for each operation, so cheaper attempts come first. A short
//! search without clocks follows the system's version order if that is known, and another follows real time. Only a sequence that
//! they find counts. Then both phases run on ever longer starts of the history, where a violation is much cheaper to find
//! and to shrink.

mod clocks;
mod deadlock;
mod search;

use crate::history::{Call, Record};
use crate::operations::{Effect, Operation, Operations};
use crate::sort;
use crate::table::{IntMap, IntTable};
use crate::versions::{Order, VersionSet};
use clocks::{Cycle, VectorClocks};
use search::Search;

/// The default budget, in steps. It amounts to a few seconds at most.
pub const BUDGET: u64 = 5_000_000;

/// The extra budget for each operation in the search without clocks.
const SHORT_SEARCH_STEPS: u64 = 3;

/// The number of operations in the shortest start that is checked.
const SHORTEST_START: usize = 512;
/// The factor from each start to the next, and at least from the longest to the whole history.
const START_GROWTH: usize = 4;

/// The result of a check for sequential consistency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// A legal sequence exists.
    Consistent,
    /// No legal sequence exists.
    Violated,
    /// The budget ran out, or a process had two operations in flight and so has no program order.
    Undecided,
}

/// Checks whether a history is sequentially consistent, using about `budget` steps at most.
///
/// A violation in a prefix is not final, because sequential consistency allows a read to return a value that
/// is written later in real time.
pub fn check(records: &[Record], budget: u64) -> Verdict {
    check_operations(&Operations::from_records(records), None, budget)
}

/// Like [`check`], for a history that is already prepared. The `order` in which the system applied the writes, if it is
/// known, is only a hint at the sequence.
pub fn check_operations(operations: &Operations, order: Option<&Order>, mut budget: u64) -> Verdict {
    let ops = &operations.list;
    if operations.has_overlapping_process {
        return Verdict::Undecided;
    }
    let is_consistent = |ops: &[Operation]| {
        let mut short_budget = budget.min(SHORT_SEARCH_STEPS * ops.len() as u64);
        Search::new(&Problem::new(ops), None).run(&mut short_budget) == Verdict::Consistent
    };
    let hinted = |order| Vec::from_iter(ops.iter().map(|op| after_previous(op, order).unwrap_or(*op)));
    if order.is_some_and(|order| is_consistent(&hinted(order))) || is_consistent(ops) {
        return Verdict::Consistent;
    }
    if violating_start(ops, budget).is_some() {
        return Verdict::Violated;
    }
    Problem::new(ops).solve(&mut budget)
}

/// Turns a write into a compare-and-set that expects the previous version, which leaves the search no choice.
fn after_previous(op: &Operation, order: &Order) -> Option<Operation> {
    let Effect::Write(new) = op.effect else { return None };
    let rank = order.rank(op.key, Some(new)).filter(|_| !op.effect.is_delete())?;
    let previous = order.values(op.key)[..rank as usize - 1].last();
    let old = previous.and_then(|value| Effect::Write(*value).result()?);
    Some(Operation { effect: Effect::Cas { old, new }, ..*op })
}

/// Returns a start of a long history that already proves a violation, as one does for most weakly consistent systems. Each
/// start has an extra budget in proportion to its length.
fn violating_start(ops: &[Operation], budget: u64) -> Option<Vec<Operation>> {
    let lengths = std::iter::successors(Some(SHORTEST_START), |len| len.checked_mul(START_GROWTH));
    lengths.take_while(|len| *len <= ops.len() / START_GROWTH).find_map(|len| {
        let start = start_of(ops, len);
        let verdict = Problem::new(&start).solve(&mut (budget / (ops.len() / len) as u64));
        (verdict == Verdict::Violated).then_some(start)
    })
}

/// Returns the first `len` operations, and the later writes whose values they read. The result is consistent if `ops`
/// is. It omits failed comparisons, because any later write could explain them.
fn start_of(ops: &[Operation], len: usize) -> Vec<Operation> {
    let (first, later) = ops.split_at(len);
    let values_read = values_read(first);
    let sources = later.iter().filter_map(|op| {
        let value = op.effect.value_written().filter(|_| is_seen(op, &values_read))?;
        Some(Operation { effect: Effect::Write(value), ..*op })
    });
    first.iter().filter(|op| !matches!(op.effect, Effect::Differs(_))).copied().chain(sources).collect()
}

/// The values that `ops` read, with [`Call::DELETED`] for an absent key.
fn values_read(ops: &[Operation]) -> VersionSet {
    let mut values = VersionSet::default();
    for op in ops {
        if let Some(value) = op.effect.value_read() {
            values.insert(op.key, value.unwrap_or(Call::DELETED));
        }
    }
    values
}

/// Whether `op` writes one of the [`values_read`].
fn is_seen(op: &Operation, values_read: &VersionSet) -> bool {
    op.effect.result().is_some_and(|value| values_read.contains(op.key, value.unwrap_or(Call::DELETED)))
}

/// Shrinks a violation to a small set of operations, and returns the indexes of their invocation records.
/// Returns `None` if no violation is found within the budget.
///
/// Only reads, and writes whose value no remaining operation may have seen, are removed. If the budget
/// suffices, removing any further such operation would make the rest consistent.
pub fn witness(operations: &Operations, mut budget: u64) -> Option<Vec<usize>> {
    let is_violated =
        |ops: &[Operation], budget: &mut u64| Problem::new(ops).solve(budget) == Verdict::Violated;
    if operations.has_overlapping_process {
        return None;
    }
    let mut kept = violating_start(&operations.list, budget).unwrap_or_else(|| operations.list.clone());
    if !is_violated(&kept, &mut budget) {
        return None;
    }
    let mut chunk_size = kept.len().next_power_of_two() / 2;
    while chunk_size > 0 {
        let before = kept.len();
        let mut end = before;
        while end > 0 {
            if budget == 0 {
                return Some(kept.iter().map(|op| op.invoke).collect());
            }
            let from = end.saturating_sub(chunk_size);
            let values_read = values_read(&kept);
            // Any write of its key may explain a failed compare-and-set.
            let failed = kept.iter().filter(|op| matches!(op.effect, Effect::Differs(_)));
            let mut compared_keys: Vec<u64> = failed.map(|op| op.key).collect();
            sort::by_key(&mut compared_keys, |key| *key);
            let is_removable = |op: &Operation| match op.effect {
                Effect::Read(_) | Effect::Differs(_) => true,
                Effect::Write(_) | Effect::Cas { .. } => {
                    !is_seen(op, &values_read) && compared_keys.binary_search(&op.key).is_err()
                }
            };
            let candidate: Vec<Operation> = (kept.iter().enumerate())
                .filter(|(index, op)| !(from..end).contains(index) || !is_removable(op))
                .map(|(_, op)| *op)
                .collect();
            if candidate.len() < kept.len() && is_violated(&candidate, &mut budget) {
                kept = candidate;
            }
            end = from.min(kept.len());
        }
        // Repeat the last round until nothing changes, because removing a read can make a write removable.
        if chunk_size > 1 || kept.len() == before {
            chunk_size /= 2;
        }
    }
    Some(kept.iter().map(|op| op.invoke).collect())
}

/// The condition that a key must meet for an operation to return its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Precondition {
    Any,
    Is(u32),
    Not(u32),
}

/// How a key can come to hold a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    Unwritten,
    Initial,
    /// Only this step writes it.
    Step(u32),
    /// It has several origins, so a read of it implies no ordering.
    Several,
}

/// An operation with dense IDs. A value ID identifies a key and a value together.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Step {
    pub process: u32,
    /// The position in its process's program order.
    pub program_index: u32,
    pub key: u32,
    pub precondition: Precondition,
    pub writes: Option<u32>,
    /// The index of the completion record. The search only uses it to decide what to try first.
    pub completion: usize,
}

/// A history prepared for checking. A step ID is an index into `steps`.
#[derive(Debug, Default)]
pub(crate) struct Problem {
    pub steps: Vec<Step>,
    /// The step IDs of each process, in program order.
    pub processes: Vec<Vec<u32>>,
    /// For each process, the number of steps that the sequence must include. A final pending step is
    /// optional.
    pub required: Vec<u32>,
    /// The initial value of each key.
    pub initial: Vec<u32>,
    /// For each value, the number of required steps that read it.
    pub reader_counts: Vec<u32>,
    /// The origin of each value.
    pub origins: Vec<Origin>,
    /// For each key, whether an operation on it may have seen any of several writes.
    has_ambiguous_reads: Vec<bool>,
    /// Whether a required step read a value that no step wrote.
    reads_unwritten_value: bool,
}

/// Assigns an ID to each pair of key and value, including the initial value of each key.
#[derive(Default)]
struct ValueIds {
    initial: IntMap<u32>,
    written: IntMap<IntTable>,
    count: u32,
}

impl ValueIds {
    fn add(&mut self, key: u32, value: Option<u64>) {
        let id = match value {
            None => *self.initial.get_or_insert(u64::from(key), self.count),
            Some(value) => self
                .written
                .get_or_insert(u64::from(key), IntTable::default())
                .get_or_insert(value, self.count),
        };
        if id == self.count {
            self.count += 1;
        }
    }

    /// Returns the ID of a value that was added earlier.
    fn get(&self, key: u32, value: Option<u64>) -> u32 {
        let key = u64::from(key);
        let id = match value {
            None => self.initial.get(key).copied(),
            Some(value) => self.written.get(key).and_then(|written| written.get(value)),
        };
        id.unwrap_or(0)
    }
}

impl Problem {
    fn new(ops: &[Operation]) -> Self {
        let mut problem = Self::default();
        // Assign dense IDs to the keys and values.
        let mut keys = IntTable::default();
        let mut values = ValueIds::default();
        for op in ops {
            let key = keys.get_or_insert(op.key, keys.len());
            let effect = op.effect;
            let compared = if let Effect::Differs(value) = effect { Some(value) } else { None };
            let initial = Some(None);
            let mentioned = [effect.value_read(), effect.result(), compared, initial];
            for value in mentioned.into_iter().flatten() {
                values.add(key, value);
            }
        }
        let key_of = |op: &Operation| keys.get(op.key).unwrap_or(0);
        problem.initial = (0..keys.len()).map(|key| values.get(key, None)).collect();
        problem.reader_counts = vec![0; values.count as usize];
        problem.has_ambiguous_reads = vec![false; keys.len() as usize];
        for op in ops.iter().filter(|op| matches!(op.effect, Effect::Differs(_))) {
            problem.has_ambiguous_reads[key_of(op) as usize] = true;
        }
        for op in ops {
            if let Some(value) = op.effect.value_read()
                && op.completion.is_some()
            {
                problem.reader_counts[values.get(key_of(op), value) as usize] += 1;
            }
        }
        // A pending CAS reads its expected value only if it took effect, so it is counted separately.
        let mut possible_reader_counts = problem.reader_counts.clone();
        for op in ops.iter().filter(|op| op.completion.is_none()) {
            if let Some(value) = op.effect.value_read() {
                possible_reader_counts[values.get(key_of(op), value) as usize] += 1;
            }
        }
        // Convert the operations to steps.
        let mut process_ids = IntTable::default();
        problem.origins = vec![Origin::Unwritten; values.count as usize];
        for value in &problem.initial {
            problem.origins[*value as usize] = Origin::Initial;
        }
        for op in ops {
            let key = key_of(op);
            let writes = op.effect.result().map(|value| values.get(key, value));
            // Drop a pending write whose value is never read, unless it could explain a failed comparison.
            let is_pending = op.completion.is_none();
            let may_be_read = |value: u32| possible_reader_counts[value as usize] > 0;
            if is_pending && !writes.is_some_and(may_be_read) && !problem.has_ambiguous_reads[key as usize] {
                continue;
            }
            let next_process = process_ids.len();
            let process = process_ids.get_or_insert(op.process, next_process);
            if process == next_process {
                problem.processes.push(Vec::new());
                problem.required.push(0);
            }
            let precondition = match op.effect {
                Effect::Read(value) | Effect::Cas { old: value, .. } => {
                    Precondition::Is(values.get(key, value))
                }
                Effect::Differs(value) => Precondition::Not(values.get(key, value)),
                Effect::Write(_) => Precondition::Any,
            };
            let step = problem.steps.len() as u32;
            let program_index = problem.processes[process as usize].len() as u32;
            problem.processes[process as usize].push(step);
            if !is_pending {
                problem.required[process as usize] += 1;
            }
            // The search tries pending steps last.
            let completion = op.completion.unwrap_or(usize::MAX);
            problem.steps.push(Step { process, program_index, key, precondition, writes, completion });
            if let Some(value) = writes {
                let origin = &mut problem.origins[value as usize];
                *origin = if *origin == Origin::Unwritten { Origin::Step(step) } else { Origin::Several };
                problem.has_ambiguous_reads[key as usize] |= *origin == Origin::Several;
            }
        }
        problem.resolve_pending();
        problem
    }

    /// Detects reads of unwritten values, and decides which pending steps must have taken effect.
    fn resolve_pending(&mut self) {
        // A pending write took effect if a required step read a value that only it wrote. If it is a CAS, its
        // own read then becomes required too.
        loop {
            let mut promoted = None;
            for (process, steps) in self.processes.iter().enumerate() {
                let Some(last) = steps.get(self.required[process] as usize) else { continue };
                let step = self.steps[*last as usize];
                if step.writes.is_some_and(|value| self.unique_readers(&self.reader_counts, value) > 0) {
                    promoted = Some((process, step.precondition));
                    break;
                }
            }
            let Some((process, precondition)) = promoted else { break };
            self.required[process] += 1;
            if let Precondition::Is(value) = precondition {
                self.reader_counts[value as usize] += 1;
            }
        }
        let mut values = self.reader_counts.iter().zip(&self.origins);
        self.reads_unwritten_value =
            values.any(|(readers, origin)| *readers > 0 && *origin == Origin::Unwritten);
        // Drop the remaining pending steps, unless they could explain an ambiguous read.
        for (process, steps) in self.processes.iter_mut().enumerate() {
            let required = self.required[process] as usize;
            if steps
                .get(required)
                .is_some_and(|last| !self.has_ambiguous_reads[self.steps[*last as usize].key as usize])
            {
                steps.truncate(required);
            }
        }
    }

    /// The entry of `reader_counts` for `value`, or 0 if the value has several origins.
    fn unique_readers(&self, reader_counts: &[u32], value: u32) -> u32 {
        if self.origins[value as usize] == Origin::Several { 0 } else { reader_counts[value as usize] }
    }

    /// Returns whether the sequence must include `step`.
    fn is_required(&self, step: &Step) -> bool {
        step.program_index < self.required[step.process as usize]
    }

    /// The value that `step` reads, if the step counts toward `reader_counts`.
    fn required_read(&self, step: &Step) -> Option<u32> {
        match step.precondition {
            Precondition::Is(value) if self.is_required(step) => Some(value),
            _ => None,
        }
    }

    /// Returns whether `step` writes nothing that another step could have seen.
    fn is_harmless(&self, step: &Step) -> bool {
        let is_unread = |value: u32| {
            self.reader_counts[value as usize] == 0 && !self.has_ambiguous_reads[step.key as usize]
        };
        step.writes.is_none_or(is_unread)
    }

    fn solve(&self, budget: &mut u64) -> Verdict {
        if self.reads_unwritten_value {
            return Verdict::Violated;
        }
        let clocks = match VectorClocks::infer(self, budget) {
            Ok(clocks) => clocks,
            Err(Cycle) => return Verdict::Violated,
        };
        Search::new(self, clocks).run(budget)
    }
}

#[cfg(test)]
mod tests;
