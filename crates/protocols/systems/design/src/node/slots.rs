//! [`Slots`]: the limited resource behind an instance's workers, its cores and its connection pools.

use std::collections::VecDeque;

/// A number of slots, and a first-in, first-out queue of those who wait for one.
#[derive(Clone, Debug)]
pub(crate) struct Slots<T> {
    capacity: u32,
    busy: u32,
    pub queue: VecDeque<T>,
}

impl<T> Slots<T> {
    pub(crate) fn new(capacity: u32) -> Self {
        Self { capacity, busy: 0, queue: VecDeque::new() }
    }

    /// Takes a slot, if one is free.
    pub(crate) fn try_acquire(&mut self) -> bool {
        let is_free = self.busy < self.capacity;
        if is_free {
            self.busy += 1;
        }
        is_free
    }

    /// Frees a slot, and returns the waiter that takes it over.
    pub(crate) fn release(&mut self) -> Option<T> {
        let next = self.queue.pop_front();
        if next.is_none() {
            self.busy -= 1;
        }
        next
    }

    /// Takes the first matching waiter out of the queue.
    pub(crate) fn withdraw(&mut self, is_match: impl Fn(&T) -> bool) -> Option<T> {
        self.queue.remove(self.queue.iter().position(is_match)?)
    }

    pub(crate) fn occupancy(&self) -> Occupancy {
        Occupancy { total: self.capacity, busy: self.busy, waiting: self.queue.len() as u32 }
    }
}

/// The current state of a limited resource, such as a connection pool.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Occupancy {
    pub total: u32,
    /// The number in use.
    pub busy: u32,
    /// The number of calls that are waiting for one.
    pub waiting: u32,
}

impl std::iter::Sum for Occupancy {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |sum, next| Self {
            total: sum.total + next.total,
            busy: sum.busy + next.busy,
            waiting: sum.waiting + next.waiting,
        })
    }
}
