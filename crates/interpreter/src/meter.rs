//! Measures how much the interpreter has computed on this thread, so that callers can pace themselves.

use std::cell::Cell;

/// Roughly the fuel that a browser runs in a microsecond.
const FUEL_PER_MICROSECOND: u64 = 200;

thread_local! {
    static WORK_DONE: Cell<u64> = const { Cell::new(0) };
}

pub(crate) fn add(fuel: u64) {
    WORK_DONE.set(WORK_DONE.get() + fuel.div_ceil(FUEL_PER_MICROSECOND));
}

/// Estimates the microseconds that a browser would need for all the JavaScript that this thread has run.
///
/// Use differences to decide when to yield or to take a snapshot. A run's outcome must not depend on them.
pub fn work_done() -> u64 {
    WORK_DONE.get()
}
