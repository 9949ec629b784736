//! Spreads one test's work over all processors.

use std::sync::Mutex;
use std::thread;

/// Calls `check` on every item, in no fixed order, with one thread per processor.
///
/// # Panics
/// If `check` panics. The other threads first finish the remaining items.
pub fn for_each_in_parallel<T: Send>(items: impl IntoIterator<Item = T>, check: impl Fn(T) + Sync) {
    let queue = Mutex::new(Vec::from_iter(items));
    let next_item = || queue.lock().expect("the lock is not held during a check").pop();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some(item) = next_item() {
                    check(item);
                }
            });
        }
    });
}
