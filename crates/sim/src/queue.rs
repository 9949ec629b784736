//! The event queue: a priority queue of event slots, ordered by time, class and insertion order.
//!
//! Each entry is one `u128` key, so a single integer comparison orders two events:
//!
//! ```text
//! | time: 64 bits | class: 1 bit | sequence: 39 bits | slot: 24 bits |
//! ```
//!
//! The slot is the index at which the caller stores the event's data. The queue has two strategies:
//!
//! - **Few events** are kept in a binary heap, with two shortcuts. A popped root stays in place until the
//!   next push overwrites it; most events schedule one successor, so this saves one of two sifts. Also, one
//!   key can wait in a *fast slot* outside the heap, where it needs no sift at all.
//! - **Many events** go to a calendar queue, which has constant-time operations. The heap keeps only the keys
//!   that the calendar does not accept.

mod calendar;
mod heap;

use crate::time::Nanos;
use calendar::Calendar;
use heap::Heap;

/// The number of low bits of a key that hold the slot.
pub(crate) const SLOT_BITS: u32 = 24;
/// The maximum number of pending events.
pub(crate) const MAX_PENDING: usize = (1 << SLOT_BITS) - 1;
/// The queue switches to the calendar when it has more keys than this.
const CALENDAR_THRESHOLD: usize = 64;
/// Marks the absence of a key. It sorts after every real key.
const NO_KEY: u128 = u128::MAX;
/// Marks the fast slot as unavailable. It also sorts after every real key.
const DISABLED: u128 = NO_KEY - 1;

/// The priority of an event among those at the same time. The lower class runs first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Class {
    /// Faults and actions in schedule order, followed by the events added with [`Queue::push_first`].
    Schedule = 0,
    /// All other events.
    Event = 1,
}

/// The strategy that the queue currently uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    /// Keys are in the heap and the fast slot.
    Heap,
    /// Like `Heap`, but the root has already been popped and is waiting to be overwritten.
    StaleRoot,
    /// Keys are in the calendar and the heap.
    Calendar,
}

/// A priority queue of event slots. A slot must not be in the queue more than once.
#[derive(Clone, Debug)]
pub struct Queue {
    heap: Heap,
    mode: Mode,
    /// A key that bypasses the heap, or [`NO_KEY`]. It is [`DISABLED`] in calendar mode.
    fast_slot: u128,
    /// The class and sequence bits of the most recent key, in their positions within the key.
    last_sequence: u64,
    /// The heap size above which the calendar is set up.
    heap_limit: usize,
    /// How many more keys the calendar may reject before it is rebuilt.
    misses_left: usize,
    calendar: Calendar,
}

impl Default for Queue {
    fn default() -> Self {
        Self {
            heap: Heap::default(),
            mode: Mode::Heap,
            fast_slot: NO_KEY,
            last_sequence: make_key(0, Class::Event, 0, 0) as u64,
            heap_limit: CALENDAR_THRESHOLD,
            misses_left: 0,
            calendar: Calendar::default(),
        }
    }
}

#[inline]
const fn time_of(key: u128) -> Nanos {
    (key >> 64) as Nanos
}

#[inline]
const fn slot_of(key: u128) -> u32 {
    (key as u32) & ((1 << SLOT_BITS) - 1)
}

/// Tests for [`NO_KEY`]. Comparing the low half is enough, because no real slot has all of its bits set.
#[inline]
const fn is_no_key(key: u128) -> bool {
    key as u64 == NO_KEY as u64
}

#[inline]
fn make_key(time: Nanos, class: Class, sequence: u64, slot: u32) -> u128 {
    let low = ((class as u64) << 63) | (sequence << SLOT_BITS) | u64::from(slot);
    (u128::from(time) << 64) | u128::from(low)
}

impl Queue {
    /// Returns a key that sorts after all existing keys with the same time.
    #[inline(always)]
    fn next_key(&mut self, time: Nanos, slot: u32) -> u128 {
        self.last_sequence += 1 << SLOT_BITS;
        (u128::from(time) << 64) | u128::from(self.last_sequence | u64::from(slot))
    }

    /// Schedules an event after all events that are already scheduled for the same time.
    #[inline(always)]
    pub fn push(&mut self, time: Nanos, slot: u32) {
        let key = self.next_key(time, slot);
        if self.mode == Mode::StaleRoot {
            self.replace_root(key);
        } else {
            self.insert_key(key);
        }
    }

    /// Like [`Queue::push`], but faster for an event that will probably run before most others, such as a
    /// message among timeouts.
    #[inline(always)]
    pub(crate) fn push_soon(&mut self, time: Nanos, slot: u32) {
        let key = self.next_key(time, slot);
        if is_no_key(self.fast_slot) {
            self.fast_slot = key;
        } else {
            self.insert_key(key);
        }
    }

    #[inline(never)]
    fn insert_key(&mut self, key: u128) {
        if self.mode != Mode::Calendar {
            self.insert_into_heap(key);
        } else if !self.calendar.try_insert(key) {
            self.insert_into_heap(key);
            self.misses_left -= 1;
            if self.misses_left == 0 {
                self.rebuild();
            }
        }
    }

    /// Schedules a fault or an action. These run before other events at the same time, in ascending `order`.
    pub(crate) fn push_schedule(&mut self, time: Nanos, order: u64, slot: u32) {
        self.insert_into_heap(make_key(time, Class::Schedule, order, slot));
    }

    /// Schedules an event after the faults and actions at the same time, but before ordinary events. Events
    /// added this way keep their order, so blocked events resume in the order in which they were blocked.
    pub(crate) fn push_first(&mut self, time: Nanos, slot: u32) {
        /// The top sequence bit, which sorts these keys after those of `push_schedule`.
        const AFTER_SCHEDULE: u64 = 1 << 38;
        self.last_sequence += 1 << SLOT_BITS;
        let sequence = AFTER_SCHEDULE + ((self.last_sequence >> SLOT_BITS) & (AFTER_SCHEDULE - 1));
        self.insert_into_heap(make_key(time, Class::Schedule, sequence, slot));
    }

    #[inline(never)]
    fn insert_into_heap(&mut self, key: u128) {
        if self.mode == Mode::StaleRoot {
            return self.replace_root(key);
        }
        self.heap.push(key);
        if self.heap.keys().len() > self.heap_limit {
            self.rebuild();
        }
    }

    #[inline(always)]
    fn replace_root(&mut self, key: u128) {
        debug_assert!(self.mode == Mode::StaleRoot, "the root must have been popped");
        self.mode = Mode::Heap;
        self.heap.replace_top(key);
    }

    /// Chooses the mode for the pending keys. If there are many, sizes the calendar for them and moves them
    /// there.
    #[cold]
    #[inline(never)]
    fn rebuild(&mut self) {
        self.move_all_to_heap();
        let count = self.heap.keys().len();
        self.heap_limit = CALENDAR_THRESHOLD;
        self.misses_left = 0;
        if count > CALENDAR_THRESHOLD {
            self.mode = Mode::Calendar;
            self.fast_slot = DISABLED;
            self.heap_limit = usize::MAX;
            // A rebuild visits every key, so allow a proportional number of misses before the next one.
            self.misses_left = 4 * count;
            let now = time_of(self.heap.top());
            // Averaging the delays' bit lengths keeps a few distant timers from dominating the estimate.
            let delay_bits = |key: &u128| u64::BITS - (time_of(*key) - now).leading_zeros();
            let mean_delay_bits = self.heap.keys().iter().map(delay_bits).sum::<u32>() / count as u32;
            self.calendar.reset(now, mean_delay_bits, count);
            let is_ordinary = |key: u128| (key as u64) >> 63 == Class::Event as u64;
            self.heap.retain(|key| {
                let moved_to_calendar = is_ordinary(key) && self.calendar.try_insert(key);
                !moved_to_calendar
            });
        }
    }

    fn move_all_to_heap(&mut self) {
        self.remove_stale_root();
        while self.calendar.first != NO_KEY {
            self.heap.push(self.calendar.pop());
        }
        // Only a real key sorts before both markers.
        if self.fast_slot < DISABLED {
            self.heap.push(self.fast_slot);
        }
        self.mode = Mode::Heap;
        self.fast_slot = NO_KEY;
    }

    /// Stops using the calendar for good. The calendar requires unique slots, but slots repeat once more than
    /// [`MAX_PENDING`] events are pending.
    #[cold]
    pub(crate) fn disable_calendar(&mut self) {
        self.move_all_to_heap();
        self.heap_limit = usize::MAX;
    }

    #[inline]
    fn remove_stale_root(&mut self) {
        if self.mode == Mode::StaleRoot {
            self.mode = Mode::Heap;
            self.heap.pop();
        }
    }

    /// Removes the next event, unless it is due after `until`.
    #[inline]
    pub fn pop(&mut self, until: Nanos) -> Option<DueEvent> {
        if self.mode == Mode::Heap { self.pop_in_heap_mode(until) } else { self.pop_in_other_modes(until) }
    }

    #[inline(always)]
    fn pop_in_heap_mode(&mut self, until: Nanos) -> Option<DueEvent> {
        let key = match self.heap.keys().first() {
            Some(&top) if top < self.fast_slot => {
                if time_of(top) > until {
                    return None;
                }
                self.mode = Mode::StaleRoot;
                top
            }
            // The heap is empty, or the fast slot holds the earlier key.
            _ if is_no_key(self.fast_slot) || time_of(self.fast_slot) > until => return None,
            _ => std::mem::replace(&mut self.fast_slot, NO_KEY),
        };
        Some(DueEvent { time: time_of(key), slot: slot_of(key) })
    }

    #[inline(never)]
    fn pop_in_other_modes(&mut self, until: Nanos) -> Option<DueEvent> {
        if self.mode == Mode::StaleRoot {
            self.remove_stale_root();
            return self.pop_in_heap_mode(until);
        }
        let key = match self.heap.keys().first() {
            Some(&top) if top < self.calendar.first => {
                if time_of(top) > until {
                    return None;
                }
                self.heap.pop();
                top
            }
            // The heap is empty, or the calendar holds the earlier key.
            _ if is_no_key(self.calendar.first) || time_of(self.calendar.first) > until => return None,
            _ => self.calendar.pop(),
        };
        Some(DueEvent { time: time_of(key), slot: slot_of(key) })
    }

    /// Returns the time of the next event, or `None` if the queue is empty.
    #[must_use]
    pub(crate) fn next_time(&mut self) -> Option<Nanos> {
        self.remove_stale_root();
        let key = self.heap.top().min(self.calendar.first).min(self.fast_slot);
        (key < DISABLED).then(|| time_of(key))
    }

    /// Estimates the heap bytes that a clone allocates.
    pub(crate) fn heap_bytes(&self) -> usize {
        size_of_val(self.heap.keys()) + self.calendar.heap_bytes()
    }
}

/// An event that has left the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DueEvent {
    pub time: Nanos,
    /// Where the event is stored.
    pub slot: u32,
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::draw;

    /// Covers short and long queues, bursts at a single time, and delays from zero to the maximum.
    #[test]
    fn pops_in_the_same_order_as_a_sorted_map() {
        let mut queue = Queue::default();
        // Maps (time, class, sequence) to the slot.
        let mut expected = BTreeMap::new();
        let mut free_slots: Vec<u32> = (0..6_000).collect();
        let mut sequence = 0;
        let mut now = 0;
        let mut bits = 1;
        let mut popped = 0;
        for step in 0..300_000u64 {
            bits = draw::mix(bits + 1);
            let target_len = [5, 3_000, 40, 5_000, 1, 200][(step / 50_000) as usize];
            if expected.len() < target_len || (expected.len() < 2 * target_len && bits % 2 == 0) {
                let Some(slot) = free_slots.pop() else { continue };
                let delay = match (bits >> 8) % 64 {
                    0..8 => 0,
                    8..48 => 500_000 + (bits >> 20) % 1_000_000,
                    48..56 => (bits >> 20) % 2_000,
                    56..63 => (bits >> 20) % 1_000_000_000,
                    _ => Nanos::MAX,
                };
                let time = Nanos::saturating_add(now, delay);
                sequence += 1;
                if (bits >> 16) % 16 == 0 {
                    queue.push_first(time, slot);
                    expected.insert((time, 0, sequence), slot);
                } else {
                    let push = if (bits >> 12) % 2 == 0 { Queue::push } else { Queue::push_soon };
                    push(&mut queue, time, slot);
                    expected.insert((time, 1, sequence), slot);
                }
            } else {
                let until = now + (bits >> 40) % 3_000;
                let first_time = expected.first_key_value().map(|((time, ..), _)| *time);
                assert_eq!(queue.next_time(), first_time);
                let next = queue.pop(until);
                if first_time.is_some_and(|time| time <= until) {
                    let ((time, ..), slot) = expected.pop_first().expect("the map is not empty");
                    assert_eq!(next, Some(DueEvent { time, slot }));
                    now = time;
                    popped += 1;
                    free_slots.push(slot);
                } else {
                    assert_eq!(next, None);
                    now = until;
                }
            }
            if step == 75_000 {
                assert_eq!(queue.mode, Mode::Calendar);
                queue = queue.clone();
            }
        }
        assert!(popped > 40_000, "{popped}");
        queue.disable_calendar();
        while let Some((_, slot)) = expected.pop_first() {
            assert_eq!(queue.pop(Nanos::MAX).map(|DueEvent { slot, .. }| slot), Some(slot));
        }
        assert_eq!(queue.pop(Nanos::MAX), None);
    }
}
