//! Helpers for this crate's unit tests.

use crate::history::{Call, History, Outcome};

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

pub(crate) fn read(process: u64, key: u64, value: impl Into<Option<u64>>) -> TestOp {
    (process, Call::Read { key }, Outcome::Ok(value.into()))
}

pub(crate) fn cas(process: u64, key: u64, old: impl Into<Option<u64>>, new: u64) -> TestOp {
    (process, Call::Cas { key, old: old.into(), new }, Outcome::Ok(Some(1)))
}
