//! Helpers for this crate's unit tests.

use crate::CasResult;
use crate::history::{Call, History, Outcome};
use crate::operations::{Effect, Operation};

/// A seeded linear congruential generator.
pub(crate) struct Rng(pub u64);

impl Rng {
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

/// A process, its call and the outcome.
pub(crate) type TestOp = (u64, Call, Outcome);

/// Builds a history without concurrency. Operation `i` is invoked at time `2 * i` and completes at
/// `2 * i + 1`.
pub(crate) fn sequential_history(ops: &[TestOp]) -> History {
    let mut history = History::new();
    for (index, (process, call, outcome)) in ops.iter().enumerate() {
        let time = index as u64 * 2;
        let invoke = history.invoke(*process, call.clone(), time, time);
        history.complete(invoke, *outcome, time + 1, time + 1);
    }
    history
}

pub(crate) fn write(process: u64, key: u64, value: u64) -> TestOp {
    (process, Call::Write { key, value }, Outcome::Ok(None))
}

pub(crate) fn delete(process: u64, key: u64) -> TestOp {
    write(process, key, Call::DELETED)
}

pub(crate) fn failed_cas(process: u64, key: u64, old: impl Into<Option<u64>>) -> TestOp {
    (process, Call::Cas { key, old: old.into(), new: 999 }, Outcome::Ok(CasResult::Mismatch.encode()))
}

/// A few operations, including deletes and failed comparisons, that often see outdated versions.
pub(crate) fn stale_ops_with_deletes(rng: &mut Rng) -> Vec<TestOp> {
    let keys = 1 + rng.below(2);
    let mut versions = vec![vec![None]; keys as usize];
    let mut ops = Vec::new();
    for value in 1..5 + rng.below(4) {
        let (process, key) = (rng.below(2), rng.below(keys));
        let versions = &mut versions[key as usize];
        let seen = versions[versions.len() - 1 - rng.below(versions.len().min(3) as u64) as usize];
        let (op, written) = match rng.below(12) {
            0..3 => (write(process, key, value), Some(Some(value))),
            3..6 => (delete(process, key), Some(None)),
            6 => (cas(process, key, seen, value), Some(Some(value))),
            7 if versions.iter().any(|other| *other != seen) => (failed_cas(process, key, seen), None),
            _ => (read(process, key, seen), None),
        };
        ops.push(op);
        versions.extend(written);
    }
    ops
}

/// Every way to make each read of a history without concurrency name one earlier version. `None` is then the
/// initial value, and a failed comparison is a read.
pub(crate) fn attributions(list: &[Operation]) -> Vec<Vec<Operation>> {
    let mut all = vec![Vec::new()];
    for (index, op) in list.iter().enumerate() {
        let earlier = list[..index].iter().filter(|other| other.key == op.key);
        let written =
            earlier.filter_map(|other| Some((other.effect.value_written(), other.effect.result()?)));
        let effect = |(version, value)| match op.effect {
            Effect::Read(seen) if seen == value => Some(Effect::Read(version)),
            Effect::Cas { old, new } if old == value => Some(Effect::Cas { old: version, new }),
            Effect::Differs(expected) if expected != value => Some(Effect::Read(version)),
            Effect::Write(_) if version.is_none() => Some(op.effect),
            _ => None,
        };
        let choices =
            written.chain([(None, None)]).filter_map(effect).map(|effect| Operation { effect, ..*op });
        all = choices.flat_map(|op| all.iter().map(move |ops| [&ops[..], &[op]].concat())).collect();
    }
    all
}

pub(crate) fn read(process: u64, key: u64, value: impl Into<Option<u64>>) -> TestOp {
    (process, Call::Read { key }, Outcome::Ok(value.into()))
}

pub(crate) fn cas(process: u64, key: u64, old: impl Into<Option<u64>>, new: u64) -> TestOp {
    (process, Call::Cas { key, old: old.into(), new }, Outcome::Ok(CasResult::Swapped.encode()))
}
