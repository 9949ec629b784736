//! The event queue. Order is (time, class, sequence); the slot comes along. A binary heap has the 16-byte keys; where
//! there are many, [`ring`] has those that are due soon, and the heap only the rest.
//!
//! Among few events the heap's root stays after a pop until the next push replaces it: most events schedule one successor,
//! and one sift instead of two is what that costs. One message is kept beside the heap and needs no sift at all.

mod heap;
mod calendar;

use crate::time::Nanos;
use heap::Heap;
use calendar::Ring;

/// Bits of a slot in a key.
pub(crate) const SLOT_BITS: u32 = 24;
/// Most events pending at once.
pub const MAX_PENDING: usize = (1 << SLOT_BITS) - 1;
/// So many keys in the heap are few.
const FEW: usize = 64;
/// Stands for no key, and comes after all.
const NOTHING: u128 = u128::MAX;
/// The same, in a place that takes none.
const CLOSED: u128 = NOTHING - 1;

/// Order within an instant: faults and actions first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// Faults and actions, in the document's order.
    Schedule = 0,
    /// Everything else.
    Event = 1,
}

/// Where the keys are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Few, in the heap.
    Whole,
    /// The same, but the heap's root has been popped.
    Spent,
    /// Many, in the ring and the heap.
    Many,
}

/// The queue.
#[derive(Clone, Debug)]
pub struct Queue {
    heap: Heap,
    state: State,
    /// One key that is not in the heap, or [`NOTHING`]; [`CLOSED`] among many.
    soon: u128,
    /// The low half of the last event's key, without its slot: class and sequence.
    last: u64,
    /// With more keys than this in the heap the ring is fitted to them.
    most: usize,
    /// So many more keys may go past the ring before it is fitted anew.
    patience: usize,
    ring: Ring,
}

impl Default for Queue {
    fn default() -> Self {
        let (heap, ring) = (Heap::default(), Ring::default());
        Self {
            heap,
            state: State::Whole,
            soon: NOTHING,
            last: key_of(0, Class::Event, 0, 0) as u64,
            most: FEW,
            patience: 0,
            ring,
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

/// Whether it is [`NOTHING`]. The low half says so: no slot has all its bits set.
#[inline]
const fn is_nothing(key: u128) -> bool {
    key as u64 == NOTHING as u64
}

#[inline]
fn key_of(time: Nanos, class: Class, place: u64, slot: u32) -> u128 {
    let low = ((class as u64) << 63) | (place << SLOT_BITS) | u64::from(slot);
    (u128::from(time) << 64) | u128::from(low)
}

impl Queue {
    /// The key of an event that comes after all others of its instant that are scheduled already.
    #[inline(always)]
    fn next_key(&mut self, time: Nanos, slot: u32) -> u128 {
        self.last += 1 << SLOT_BITS;
        (u128::from(time) << 64) | u128::from(self.last | u64::from(slot))
    }

    /// Schedules an event after all others of its instant that are scheduled already.
    #[inline(always)]
    pub fn push(&mut self, time: Nanos, slot: u32) {
        let key = self.next_key(time, slot);
        if self.state == State::Spent {
            self.replace_root(key);
        } else {
            self.add(key);
        }
    }

    /// The same for an event that is likely to come before most others, as a message does before timeouts. One of them is
    /// kept beside the heap, to whose top it would have to climb.
    #[inline(always)]
    pub fn push_soon(&mut self, time: Nanos, slot: u32) {
        let key = self.next_key(time, slot);
        if is_nothing(self.soon) {
            self.soon = key;
        } else {
            self.add(key);
        }
    }

    #[inline(never)]
    fn add(&mut self, key: u128) {
        if self.state != State::Many {
            self.insert(key);
        } else if !self.ring.add(key) {
            self.insert(key);
            self.patience -= 1;
            if self.patience == 0 {
                self.fit_ring();
            }
        }
    }

    /// Schedules a fault or an action: before all events of its instant, in the order of `place`.
    pub fn push_schedule(&mut self, time: Nanos, place: u64, slot: u32) {
        self.insert(key_of(time, Class::Schedule, place, slot));
    }

    /// Schedules an event before those of its instant that are not yet scheduled this way, and after the
    /// instant's faults: what waited for something goes on in the order in which it waited.
    pub fn push_first(&mut self, time: Nanos, slot: u32) {
        self.last += 1 << SLOT_BITS;
        let place = (1 << 38) + ((self.last >> SLOT_BITS) & ((1 << 38) - 1));
        self.insert(key_of(time, Class::Schedule, place, slot));
    }

    /// Puts a key into the heap.
    #[inline(never)]
    fn insert(&mut self, key: u128) {
        if self.state == State::Spent {
            return self.replace_root(key);
        }
        self.heap.push(key);
        if self.heap.keys().len() > self.most {
            self.fit_ring();
        }
    }

    #[inline(always)]
    fn replace_root(&mut self, key: u128) {
        self.state = State::Whole;
        self.heap.replace_top(key);
    }

    /// Fits the ring to what is pending now, and moves to it what is within its reach.
    #[cold]
    #[inline(never)]
    fn fit_ring(&mut self) {
        self.gather();
        let count = self.heap.keys().len();
        (self.most, self.patience) = (FEW, 0);
        let now = time_of(self.heap.top());
        let bits = |key: &u128| u64::BITS - (time_of(*key) - now).leading_zeros();
        if count > FEW {
            (self.state, self.soon, self.most, self.patience) = (State::Many, CLOSED, usize::MAX, 4 * count);
            let mean = self.heap.keys().iter().map(bits).sum::<u32>() / count as u32;
            self.ring.open(now, mean, count);
            self.heap.retain(|key| (key as u64) >> 63 != Class::Event as u64 || !self.ring.add(key));
        }
    }

    /// Moves all keys to the heap.
    fn gather(&mut self) {
        self.settle();
        while self.ring.first != NOTHING {
            self.heap.push(self.ring.take());
        }
        if self.soon < CLOSED {
            self.heap.push(self.soon);
        }
        (self.state, self.soon) = (State::Whole, NOTHING);
    }

    /// Does without the ring from now on: slots are no longer unique.
    #[cold]
    pub(crate) fn overflow(&mut self) {
        self.gather();
        self.most = usize::MAX;
    }

    #[inline]
    fn settle(&mut self) {
        if self.state == State::Spent {
            self.state = State::Whole;
            self.heap.pop();
        }
    }

    /// The next event's (time, slot) if it is due at or before `until`; it is taken off.
    #[inline]
    pub fn pop(&mut self, until: Nanos) -> Option<(Nanos, u32)> {
        if self.state == State::Whole { self.pop_of_few(until) } else { self.pop_apart(until) }
    }

    #[inline(always)]
    fn pop_of_few(&mut self, until: Nanos) -> Option<(Nanos, u32)> {
        let key = match self.heap.keys().first() {
            Some(&top) if top < self.soon => {
                if time_of(top) > until {
                    return None;
                }
                self.state = State::Spent;
                top
            }
            _ if is_nothing(self.soon) || time_of(self.soon) > until => return None,
            _ => std::mem::replace(&mut self.soon, NOTHING),
        };
        Some((time_of(key), slot_of(key)))
    }

    #[inline(never)]
    fn pop_apart(&mut self, until: Nanos) -> Option<(Nanos, u32)> {
        if self.state == State::Spent {
            self.settle();
            return self.pop_of_few(until);
        }
        let key = match self.heap.keys().first() {
            Some(&top) if top < self.ring.first => {
                if time_of(top) > until {
                    return None;
                }
                self.heap.pop();
                top
            }
            _ if is_nothing(self.ring.first) || time_of(self.ring.first) > until => return None,
            _ => self.ring.take(),
        };
        Some((time_of(key), slot_of(key)))
    }

    /// When the next event is due.
    #[must_use]
    pub fn next_time(&mut self) -> Option<Nanos> {
        self.settle();
        let key = self.heap.top().min(self.ring.first).min(self.soon);
        (key < CLOSED).then(|| time_of(key))
    }

    /// About how many bytes a copy takes.
    pub(crate) fn footprint(&self) -> usize {
        size_of_val(self.heap.keys()) + self.ring.footprint()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::draw;

    /// Few events and many, bursts at one instant, delays from none to for ever: the order is that of a sorted map.
    #[test]
    fn events_come_in_order() {
        let (mut queue, mut expected) = (Queue::default(), BTreeMap::new());
        let (mut free, mut sequence, mut now, mut word) = ((0..6_000).collect::<Vec<u32>>(), 0, 0, 1);
        let mut popped = 0;
        for step in 0..300_000u64 {
            word = draw::mix(word + 1);
            let wanted = [5, 3_000, 40, 5_000, 1, 200][(step / 50_000) as usize];
            if expected.len() < wanted || (expected.len() < 2 * wanted && word % 2 == 0) {
                let Some(slot) = free.pop() else { continue };
                let delay = match (word >> 8) % 64 {
                    0..8 => 0,
                    8..48 => 500_000 + (word >> 20) % 1_000_000,
                    48..56 => (word >> 20) % 2_000,
                    56..63 => (word >> 20) % 1_000_000_000,
                    _ => Nanos::MAX,
                };
                let time = Nanos::saturating_add(now, delay);
                sequence += 1;
                if (word >> 16) % 16 == 0 {
                    queue.push_first(time, slot);
                    expected.insert((time, 0, sequence), slot);
                } else {
                    (if (word >> 12) % 2 == 0 { Queue::push } else { Queue::push_soon })(
                        &mut queue, time, slot,
                    );
                    expected.insert((time, 1, sequence), slot);
                }
            } else {
                let until = now + (word >> 40) % 3_000;
                let first = expected.first_key_value().map(|((time, ..), _)| *time);
                assert_eq!(queue.next_time(), first);
                let next = queue.pop(until);
                if first.is_some_and(|time| time <= until) {
                    let ((time, ..), slot) = expected.pop_first().expect("there is one");
                    assert_eq!(next, Some((time, slot)));
                    (now, popped) = (time, popped + 1);
                    free.push(slot);
                } else {
                    assert_eq!(next, None);
                    now = until;
                }
            }
            if step == 75_000 {
                assert_eq!(queue.state, State::Many);
                queue = queue.clone();
            }
        }
        assert!(popped > 40_000, "{popped}");
        queue.overflow();
        while let Some((_, slot)) = expected.pop_first() {
            assert_eq!(queue.pop(Nanos::MAX).map(|(_, slot)| slot), Some(slot));
        }
        assert_eq!(queue.pop(Nanos::MAX), None);
    }
}
