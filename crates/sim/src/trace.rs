//! The event trace and the rolling hash of a run.
//!
//! The trace keeps the most recent events in a ring buffer, each with a link to the event that caused it. The
//! hash covers every event since the start, so comparing two hashes tells whether two runs were identical.

use crate::core::{Event, NONE};
use crate::time::Nanos;

/// The type of a trace record. The discriminants are part of the run's hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Kind {
    /// A node's process started.
    Start = 0,
    /// A message arrived. The node either handled it immediately or passed it to its workers.
    Arrive = 1,
    /// A worker finished processing a message. If the record has no peer, a job started with
    /// [`Context::start_work`](crate::Context::start_work) finished instead.
    Served = 2,
    /// A timer fired.
    Timer = 3,
    /// A disk sync completed.
    Synced = 4,
    /// The node learned that its connection to `peer` was refused, reset or timed out.
    ConnectionLost = 5,
    /// A fault started or ended, or an action ran.
    Schedule = 6,
    /// A message from `peer` was lost.
    Lost = 7,
}

/// Stands for the node of a fault or an action, and for the peer of an event that involves only one node.
pub const NO_NODE: u32 = NONE;
/// Stands for an event that does not exist, such as the cause of one that has none. Events are numbered from 1.
pub const NO_EVENT: u64 = 0;

/// One entry of the trace. It occupies 40 bytes.
#[derive(Clone, Copy, Debug)]
pub struct Record {
    /// The event number, counted from 1. Records of messages lost during an event share that event's number.
    pub event: u64,
    /// The time of the event.
    pub time: Nanos,
    /// The time at which the message was sent, if the event involves a message.
    pub sent: Nanos,
    /// The node at which the event happened, or [`NO_NODE`].
    pub node: u32,
    /// The other node involved, such as the sender of a message, or [`NO_NODE`].
    pub peer: u32,
    /// The low 32 bits of the causing event's number, or 0 if there is none. [`Record::cause`] restores the
    /// rest.
    cause: u32,
    /// The type of the event.
    pub kind: Kind,
    /// The message's [`kind`](crate::node::Message::kind), if the event involves a message.
    pub label: u8,
}

impl Record {
    const BLANK: Self =
        Self { event: 0, time: 0, sent: 0, node: NONE, peer: NONE, cause: 0, kind: Kind::Start, label: 0 };

    #[inline]
    pub(crate) fn new(number: u64, time: Nanos, kind: Kind, event: &Event) -> Self {
        Self {
            event: number,
            time,
            sent: event.sent,
            node: event.node,
            peer: event.peer,
            cause: event.cause as u32,
            kind,
            label: event.message_kind,
        }
    }

    /// Returns the number of the event that caused this one, or [`NO_EVENT`].
    pub fn cause(&self) -> u64 {
        if self.cause == 0 {
            return NO_EVENT;
        }
        // Correct as long as the cause is fewer than 2^32 events back.
        let distance = (self.event as u32).wrapping_sub(self.cause);
        self.event - u64::from(distance)
    }
}

/// A ring buffer of the most recent records.
#[derive(Debug)]
pub struct Ring {
    /// Grows on demand up to `capacity`. Unused entries are blank.
    records: Vec<Record>,
    capacity: usize,
    write_index: usize,
    /// Whether the buffer has wrapped around, so that the entries from `write_index` on are the oldest
    /// records.
    wrapped: bool,
}

impl Ring {
    /// Creates a buffer for the last `1 << bits` records.
    pub fn new(bits: u32) -> Self {
        Self { records: vec![Record::BLANK], capacity: 1 << bits, write_index: 0, wrapped: false }
    }

    #[inline]
    pub(crate) fn push(&mut self, record: Record) {
        let index = self.write_index;
        self.write_index = index + 1;
        match self.records.get_mut(index) {
            Some(entry) => *entry = record,
            None => *self.grow_or_wrap(index) = record,
        }
    }

    /// Returns the entry for the next record when all `len` allocated entries are in use.
    #[cold]
    #[inline(never)]
    fn grow_or_wrap(&mut self, len: usize) -> &mut Record {
        if len < self.capacity {
            self.records.resize((2 * len).max(64).min(self.capacity), Record::BLANK);
        } else {
            self.write_index = 1;
            self.wrapped = true;
        }
        &mut self.records[self.write_index - 1]
    }

    /// Returns the records as two slices, `(newer, older)`.
    fn as_slices(&self) -> (&[Record], &[Record]) {
        let (newer, rest) = self.records.split_at(self.write_index);
        (newer, if self.wrapped { rest } else { &[] })
    }

    /// Iterates over the buffered records, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Record> {
        let (newer, older) = self.as_slices();
        older.iter().chain(newer)
    }

    /// Returns the first buffered record with this event number. It searches from the newest record.
    pub(crate) fn find_event(&self, event: u64) -> Option<&Record> {
        let since = self.iter().rev().take_while(|record| record.event >= event);
        since.last().filter(|record| record.event == event)
    }

    /// Returns the size of the buffer in bytes once it is full.
    pub fn max_bytes(&self) -> usize {
        self.capacity * size_of::<Record>()
    }

    /// Returns the newest record.
    pub fn last(&self) -> Option<&Record> {
        self.iter().next_back()
    }
}

/// A clone is empty. This keeps snapshots small, and replaying from a snapshot recreates the records.
impl Clone for Ring {
    fn clone(&self) -> Self {
        Self { records: vec![Record::BLANK], capacity: self.capacity, write_index: 0, wrapped: false }
    }
}

/// A 128-bit rolling hash, kept in two 64-bit lanes. It is not cryptographic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hash {
    a: u64,
    b: u64,
}

impl Default for Hash {
    fn default() -> Self {
        // The first 128 fractional bits of pi.
        Self { a: 0x243f_6a88_85a3_08d3, b: 0x1319_8a2e_0370_7344 }
    }
}

impl Hash {
    /// Adds an event to the hash. `digest` is the digest of its message, or 0.
    #[inline]
    pub(crate) fn add_event(&mut self, time: Nanos, kind: Kind, node: u32, peer: u32, digest: u64) {
        // `x` and `y` do not depend on the hash so far, so each lane waits for only one multiplication per
        // event.
        let nodes = (u64::from(node) << 32) | u64::from(peer);
        let x = time ^ digest.rotate_left(17) ^ ((kind as u64) << 56);
        let y = nodes.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ digest;
        self.a = (self.a.rotate_left(23) ^ x).wrapping_mul(0x9fb2_1c65_1e98_df25).wrapping_add(y);
        self.b = (self.b.rotate_left(41) ^ y).wrapping_mul(0xd6e8_feb8_6659_fd93).wrapping_add(x ^ (x >> 32));
    }

    /// Adds a value, such as the digest of a node's state, to the hash.
    pub(crate) fn add_u64(&mut self, value: u64) {
        self.add_event(value, Kind::Start, 0, 0, value.rotate_left(32));
    }

    /// Returns the hash of everything added so far.
    pub fn value(&self) -> u128 {
        let high = crate::draw::mix(self.a ^ self.b.rotate_left(32));
        let low = crate::draw::mix(self.b.wrapping_add(self.a.rotate_left(7)));
        (u128::from(high) << 64) | u128::from(low)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_an_event_until_it_is_overwritten() {
        let mut ring = Ring::new(3);
        for time in 0..13 {
            let event = 1 + time / 2;
            ring.push(Record::new(event, time, Kind::Timer, &Event::default()));
        }
        // Each event has two records, and the buffer holds the last eight.
        assert_eq!(ring.iter().map(|record| record.time).collect::<Vec<_>>(), [5, 6, 7, 8, 9, 10, 11, 12]);
        for (event, first_time) in
            [(3, Some(5)), (4, Some(6)), (5, Some(8)), (6, Some(10)), (7, Some(12)), (2, None), (8, None)]
        {
            assert_eq!(ring.find_event(event).map(|record| record.time), first_time, "{event}");
        }
    }
}
