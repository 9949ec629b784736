//! Request timeouts that share one timer.
//!
//! If all timeouts have the same length, they expire in the order in which they were added. A queue and a
//! single timer then replace one timer per request, and a completed request has nothing to cancel.

use std::collections::VecDeque;

use netsplit_sim::time::Nanos;

#[derive(Clone, Copy, Debug)]
struct Deadline {
    at: Nanos,
    number: u64,
    attempt: u32,
}

/// A queue of deadlines, each for one attempt of a numbered request.
///
/// Deadlines of finished attempts are removed lazily, using the caller's `is_pending(number, attempt)`.
#[derive(Clone, Debug, Default)]
pub struct Deadlines {
    queue: VecDeque<Deadline>,
    timer_is_set: bool,
}

impl Deadlines {
    /// Estimates the heap bytes that a clone allocates.
    pub fn heap_bytes(&self) -> usize {
        self.queue.len() * size_of::<Deadline>()
    }

    /// Adds a deadline. `at` is in the node's elapsed time and must not precede any deadline in the queue.
    pub fn push(&mut self, at: Nanos, number: u64, attempt: u32) {
        self.queue.push_back(Deadline { at, number, attempt });
    }

    /// Records that the timer fired. Afterward, call [`Self::pop_due`] until it returns `None`, then
    /// [`Self::arm`].
    pub fn timer_fired(&mut self) {
        self.timer_is_set = false;
    }

    /// Removes the next pending attempt whose deadline has passed.
    pub fn pop_due(&mut self, now: Nanos, is_pending: impl Fn(u64, u32) -> bool) -> Option<ExpiredAttempt> {
        while let Some(&Deadline { at, number, attempt }) = self.queue.front() {
            let pending = is_pending(number, attempt);
            if pending && at > now {
                return None;
            }
            self.queue.pop_front();
            if pending {
                return Some(ExpiredAttempt { number, attempt });
            }
        }
        None
    }

    /// Removes the deadlines of finished attempts from the front of the queue.
    pub fn trim(&mut self, is_pending: impl Fn(u64, u32) -> bool) {
        while self.queue.front().is_some_and(|deadline| !is_pending(deadline.number, deadline.attempt)) {
            self.queue.pop_front();
        }
    }

    /// Returns the delay of the timer that the caller must now set, or `None` if one is already set or the
    /// queue is empty.
    pub fn arm(&mut self, now: Nanos) -> Option<Nanos> {
        if self.timer_is_set {
            return None;
        }
        let next = self.queue.front()?;
        self.timer_is_set = true;
        Some(next.at.saturating_sub(now))
    }
}

/// An attempt whose deadline has passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExpiredAttempt {
    /// The number of its request.
    pub number: u64,
    pub attempt: u32,
}
