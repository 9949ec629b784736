//! Shrinks a linearizability violation to a small *witness*.
//!
//! Shrinking starts from the shortest non-linearizable prefix and removes operations, first in chunks and
//! then one at a time, as long as the rest stays non-linearizable. It only removes operations whose absence
//! cannot create a new violation: read-only operations, and writes that no remaining operation can have
//! observed. The result is minimal in that sense. A small result is confirmed by brute force.
//!
//! A long history starts from its last few operations instead, together with the writes that they can have observed.

use crate::brute;
use crate::linear::search::Search;
use crate::linear::{End, Op, Ops, Verdict, check};
use crate::model::{Action, Model, observed_values};
use crate::sort;

/// One step of a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinearizedOp {
    /// An index into [`Witness::ops`].
    pub op: usize,
    /// The ID of the key's value after the operation. `None` for a string that was never interned.
    pub state: Option<u32>,
}

/// A small non-linearizable set of operations, with a linearization of all but the last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The operations, in invocation order.
    pub ops: Ops,
    /// The index of each operation in the original history.
    pub sources: Vec<usize>,
    /// The index in `ops` of the operation whose completion causes the violation.
    pub last: usize,
    /// A linearization of the other operations. It includes `last` only if others observed its effect, and it
    /// may omit pending operations.
    pub linearization: Vec<LinearizedOp>,
    /// The values that a read in place of `last` could have returned, given the whole prefix and not only
    /// `ops`. Only values that occur in the history are tried, and only as far as the budget allows.
    ///
    /// If `last` is a read, its result is not in this list. If it is a failed comparison, the list holds only
    /// the expected value. If it is a successful CAS, the expected value may be listed, in which case other
    /// operations contradict the value that it wrote. The list is empty if `last` is a write or an append, or
    /// if there are too many operations and values.
    pub possible_values: Vec<u32>,
    /// Whether brute force confirmed the violation.
    pub is_confirmed: bool,
}

/// The largest witness that is confirmed by brute force.
const MAX_BRUTE_FORCE_OPS: usize = 10;
/// A history with more operations is long, and shrinking starts from at most this many.
const MAX_RECENT_OPS: usize = 256;
/// The longest history that is shrunk as a whole, which takes quadratic time.
const MAX_SHRUNK_OPS: usize = 20_000;
/// The limit on operations times candidate values for computing [`Witness::possible_values`].
const MAX_POSSIBLE_VALUES_WORK: usize = 10_000_000;

/// Builds a witness for the operation that [`check`] reported as `violated`.
///
/// `budget` applies to each of the many checks that shrinking runs. Returns `None` if it is too small, if
/// there is no such violation, or if a very long history has none among its last operations.
pub fn witness(ops: &Ops, model: Model, violated: usize, budget: u64) -> Option<Witness> {
    let position = ops.list().get(violated)?.end.position()?;
    // Failed operations had no effect, and pending reads constrain nothing.
    let prefix = ops.prefix(position);
    let is_candidate = |op: &Op| op.is_relevant() && !matches!(op.end, End::Failed(_));
    let mut sources: Vec<usize> =
        (0..prefix.list().len()).filter(|op| is_candidate(&prefix.list()[*op])).collect();
    let all_ops = select(&prefix, &sources);
    let all_sources = sources.clone();
    let violates = |ops: &Ops| matches!(check(ops, model, budget), Verdict::Violated { .. });
    let culprit = sources.binary_search(&violated).unwrap_or(sources.len().checked_sub(1)?);
    let starts = starting_sets(all_ops.list(), culprit).filter(|_| sources.len() > MAX_RECENT_OPS);
    let mut recent = starts.filter_map(|start| with_observed_writes(all_ops.list(), start, model));
    match recent.find(|recent| violates(&select(&all_ops, recent))) {
        Some(recent) => sources = recent.iter().map(|op| all_sources[*op]).collect(),
        None if sources.len() <= MAX_SHRUNK_OPS && violates(&all_ops) => {}
        None => return None,
    }
    drop_unobserved_pending(&mut sources, &prefix, model);
    remove_in_chunks(&mut sources, &prefix, model, &violates);
    let mut kept;
    loop {
        let before = sources.len();
        drop_unobserved_pending(&mut sources, &prefix, model);
        kept = select(&prefix, &sources);
        // Recent operations explain the violation best, so remove the earliest first, and reads before
        // writes.
        for read_only in [true, false] {
            let mut index = 0;
            while index < sources.len() {
                let op = kept.list()[index];
                if op.action.is_read_only() == read_only && is_removable(kept.list(), index, model) {
                    let mut candidate = sources.clone();
                    candidate.remove(index);
                    let smaller = select(&prefix, &candidate);
                    if violates(&smaller) {
                        (sources, kept) = (candidate, smaller);
                        continue;
                    }
                }
                index += 1;
            }
        }
        if sources.len() == before {
            break;
        }
    }
    let Verdict::Violated { op: last } = check(&kept, model, budget) else { return None };
    let is_confirmed = sources.len() <= MAX_BRUTE_FORCE_OPS;
    if is_confirmed && brute::linearizable(&kept, model) {
        return None;
    }
    let linearization = linearize_without(&kept, model, last, budget)?;
    let last_in_all = all_sources.binary_search(&sources[last]).ok()?;
    let possible_values = possible_values(&all_ops, last_in_all, model, budget);
    Some(Witness { ops: kept, sources, last, linearization, possible_values, is_confirmed })
}

/// Returns growing sets of the last operations, each with the `culprit`. Those with only plain writes come first,
/// because any other operation needs the writes that it has observed, which can go on through the whole history.
fn starting_sets(ops: &[Op], culprit: usize) -> impl Iterator<Item = Vec<usize>> {
    let shapes = [(0, true), (4, true), (64, true), (2, false), (4, false), (16, false), (64, false)];
    shapes.into_iter().map(move |(count, has_only_writes)| {
        let is_wanted = |op: &usize| !has_only_writes || matches!(ops[*op].action, Action::Write(_));
        let last = ops.len().saturating_sub(count)..ops.len();
        last.filter(|op| *op != culprit && is_wanted(op)).chain([culprit]).collect()
    })
}

/// Adds each write that is not [removable](is_removable) from the operations at `indexes`, and sorts them. Returns
/// `None` if those are too many.
fn with_observed_writes(ops: &[Op], mut indexes: Vec<usize>, model: Model) -> Option<Vec<usize>> {
    let mut kept = Vec::from_iter(indexes.iter().map(|op| ops[*op]));
    loop {
        let before = kept.len();
        // The latest writes come first, because they hide the earlier ones.
        for (index, op) in ops.iter().enumerate().rev().filter(|(_, op)| !op.action.is_read_only()) {
            kept.push(*op);
            if indexes.contains(&index) || is_removable(&kept, indexes.len(), model) {
                kept.pop();
            } else if kept.len() > MAX_RECENT_OPS {
                return None;
            } else {
                indexes.push(index);
            }
        }
        if kept.len() == before {
            sort::by_key(&mut indexes, |index| *index as u64);
            return Some(indexes);
        }
    }
}

/// Linearizes `ops` with the operation `without` treated as pending, so that it appears only if others
/// observed its effect. Returns `None` if no linearization is found within the budget.
pub fn linearize_without(ops: &Ops, model: Model, without: usize, budget: u64) -> Option<Vec<LinearizedOp>> {
    let make_pending = |op, original: &Op| {
        Some(if op == without { Op { end: End::Unknown, ..*original } } else { *original })
    };
    linearize(&ops.filter_map(make_pending), model, budget)
}

/// Returns whether `op` can be removed without creating a violation that the full history does not have.
pub fn is_removable(ops: &[Op], op: usize, model: Model) -> bool {
    let rest = || ops.iter().enumerate().filter(|(other, _)| *other != op).map(|(_, other)| other.action);
    let text = |value: u32| match model {
        Model::Kv(interner) => interner.text(value),
        Model::Register => "",
    };
    match (ops[op].action, model) {
        (Action::Read(_) | Action::CasMismatch(_), _) => true,
        (Action::Write(value) | Action::Cas(_, value), Model::Register) => is_irrelevant(ops, op, value),
        // A read may have observed any put or append that is a substring of its result.
        (Action::Write(value) | Action::Append(value), Model::Kv(_)) => {
            !rest().any(|other| matches!(other, Action::Read(read) if text(read).contains(text(value))))
        }
        (Action::Cas(..) | Action::Append(_), _) => false,
    }
}

/// Returns whether a register's write of `value` can be left out of a witness.
///
/// The write stays if a completed operation can have observed it. It also stays if it is the nearest source
/// of a value that was read, so that a stale read does not look like a read of a value that was never
/// written.
fn is_irrelevant(ops: &[Op], index: usize, value: u32) -> bool {
    let write = ops[index];
    // A pending CAS that writes the value that it expects changes nothing.
    if (write.action, write.end) == (Action::Cas(value, value), End::Unknown) {
        return true;
    }
    let others = || ops.iter().enumerate().filter(|(other, _)| *other != index).map(|(_, op)| op);
    let written = |op: &Op| match (op.action, op.end) {
        (Action::Write(value) | Action::Cas(_, value), End::Done(end)) => Some((value, end)),
        _ => None,
    };
    // Pending CAS operations may have turned the value into other values.
    let mut derived = vec![value];
    while let Some(next) = others().find_map(|op| match (op.action, op.end) {
        (Action::Cas(old, new), End::Unknown) if derived.contains(&old) && !derived.contains(&new) => {
            Some(new)
        }
        _ => None,
    }) {
        derived.push(next);
    }
    let later = others().filter(|op| write.end.position().is_some_and(|end| op.begin > end));
    // The position by which a later write has definitely replaced the value, or `u32::MAX` if none has.
    let overwritten_by = later.filter_map(written).map(|(_, end)| end).min().unwrap_or(u32::MAX);
    // The invocations of the other successful writes of the same value.
    let repeats =
        || others().filter(|op| written(op).is_some_and(|(other, _)| other == value)).map(|op| op.begin);
    let repeated_at = repeats().filter(|begin| *begin > write.begin).min().unwrap_or(u32::MAX);
    let is_first = repeats().all(|begin| begin > write.begin);
    !others().any(|op| {
        let End::Done(end) = op.end else { return false };
        let matches = match op.action {
            Action::Read(seen) | Action::Cas(seen, _) => derived.contains(&seen),
            Action::CasMismatch(expected) => derived.iter().any(|value| *value != expected),
            Action::Write(_) | Action::Append(_) => false,
        };
        // An operation that completed before the write needs it only if no earlier write has the value. Any
        // other needs it if the value was not yet overwritten, or not yet written again.
        let depends_on_write =
            if end < write.begin { is_first } else { op.begin < overwritten_by || end < repeated_at };
        matches && depends_on_write
    })
}

/// Returns the operations at the sorted indexes `sources`.
fn select(ops: &Ops, sources: &[usize]) -> Ops {
    ops.filter_map(|op, original| sources.binary_search(&op).is_ok().then_some(*original))
}

/// Drops all pending register writes whose value is never observed. This must happen in one pass, because
/// pending CAS operations can expect each other's values, so that none is removable on its own.
fn drop_unobserved_pending(sources: &mut Vec<usize>, ops: &Ops, model: Model) {
    let list = ops.list();
    let unknown = |op: &usize| list[*op].end == End::Unknown;
    let has_failed_cas = sources.iter().any(|op| matches!(list[*op].action, Action::CasMismatch(_)));
    // A string can be observed as part of a longer one, and any value can explain a failed comparison.
    if matches!(model, Model::Kv(_)) || has_failed_cas {
        return;
    }
    let observed = observed_values(sources.iter().map(|op| (list[*op].action, unknown(op))));
    sources.retain(|op| match list[*op].action {
        Action::Write(value) | Action::Cas(_, value) => {
            !unknown(op) || observed.get(u64::from(value)).is_some()
        }
        _ => true,
    });
}

/// Removes chunks of operations, halving the chunk size in each round. Removing thousands of operations one
/// at a time would be too slow.
fn remove_in_chunks(sources: &mut Vec<usize>, ops: &Ops, model: Model, violates: &impl Fn(&Ops) -> bool) {
    let mut size = sources.len() / 2;
    while size > 1 {
        let mut from = 0;
        while from < sources.len() {
            let kept = select(ops, sources);
            let to = (from + size).min(sources.len());
            // Remove the chunk's read-only operations first, and then the writes that this leaves unobserved.
            let is_read_in_chunk =
                |index: usize| (from..to).contains(&index) && kept.list()[index].action.is_read_only();
            let mut candidate: Vec<usize> = (0..sources.len())
                .filter(|index| !is_read_in_chunk(*index))
                .map(|index| sources[index])
                .collect();
            let without = select(ops, &candidate);
            let is_unobserved = unobserved_write_test(&without, model);
            let chunk = sources[from..to].to_vec();
            let removable: Vec<usize> = (0..candidate.len())
                .filter(|op| {
                    chunk.binary_search(&candidate[*op]).is_ok()
                        && (is_unobserved(*op) || is_removable(without.list(), *op, model))
                })
                .map(|op| candidate[op])
                .collect();
            candidate.retain(|source| removable.binary_search(source).is_err());
            if candidate.len() < sources.len() && violates(&select(ops, &candidate)) {
                *sources = candidate;
            } else {
                from = to;
            }
        }
        size /= 2;
    }
}

/// Returns a constant-time test for a register write whose value no operation reads or expects. Such a write
/// [is removable](is_removable).
fn unobserved_write_test(ops: &Ops, model: Model) -> impl Fn(usize) -> bool {
    let list = ops.list();
    let has_failed_cas = list.iter().any(|op| matches!(op.action, Action::CasMismatch(_)));
    let applies = matches!(model, Model::Register) && !has_failed_cas;
    let observed = observed_values(list.iter().map(|op| (op.action, false)));
    move |op| {
        applies && matches!(list[op].action, Action::Write(value) if observed.get(value.into()).is_none())
    }
}

/// Finds a linearization and the state after each of its steps.
fn linearize(ops: &Ops, model: Model, budget: u64) -> Option<Vec<LinearizedOp>> {
    let mut search = Search::new(ops, model);
    if search.run(budget) != Some(Verdict::Linearizable) {
        return None;
    }
    let mut value = 0;
    let mut text = String::new();
    let steps = search.linearization().into_iter().map(|op| {
        let action = ops.list()[op].action;
        let state = match model {
            Model::Register => {
                if let Action::Write(new) | Action::Cas(_, new) = action {
                    value = new;
                }
                Some(value)
            }
            Model::Kv(interner) => {
                match action {
                    Action::Write(new) => interner.text(new).clone_into(&mut text),
                    Action::Append(suffix) => text.push_str(interner.text(suffix)),
                    _ => {}
                }
                interner.find(&text)
            }
        };
        LinearizedOp { op, state }
    });
    Some(steps.collect())
}

/// Computes [`Witness::possible_values`].
fn possible_values(ops: &Ops, last: usize, model: Model, budget: u64) -> Vec<u32> {
    let Op { begin, action, .. } = ops.list()[last];
    if matches!(action, Action::Write(_) | Action::Append(_)) {
        return Vec::new();
    }
    // A register cannot hold a value that was definitely overwritten before `last` was invoked.
    let written =
        |op: &Op| matches!((model, op.action), (Model::Register, Action::Write(_) | Action::Cas(..)));
    let before = |op: &&Op| written(op) && op.end.position().is_some_and(|end| end < begin);
    let newest = ops.list().iter().filter(before).map(|op| op.begin).max().unwrap_or(0);
    // The initial value (ID 0) is a candidate if no write has definitely replaced it.
    let mut values = if newest == 0 { vec![0] } else { Vec::new() };
    for op in ops.list().iter().filter(|op| op.end.position().is_none_or(|end| end > newest)) {
        match op.action {
            Action::Read(value) | Action::Write(value) | Action::Cas(_, value) => values.push(value),
            Action::CasMismatch(_) | Action::Append(_) => {}
        }
    }
    sort::by_key(&mut values, |value| u64::from(*value));
    values.dedup();
    if values.len().saturating_mul(ops.list().len()) > MAX_POSSIBLE_VALUES_WORK {
        return Vec::new();
    }
    let budget_per_value = budget / values.len().max(1) as u64;
    values.retain(|value| {
        let with_read = ops.filter_map(|op, original| {
            Some(if op == last { Op { action: Action::Read(*value), ..*original } } else { *original })
        });
        check(&with_read, model, budget_per_value) == Verdict::Linearizable
    });
    values
}
