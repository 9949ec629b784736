//! One end of a reliable link: sequence numbers, unacknowledged messages and deduplication.

use netsplit_sim::digest;
use netsplit_sim::node::Message;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::LINK_KINDS;

/// One transmission of a message.
#[derive(Clone, Copy, Hash)]
pub struct Segment<M> {
    /// The number of earlier messages on the link.
    pub(super) sequence: u64,
    pub(super) message: M,
    pub(super) sent_at: DisplayOnly<Nanos>,
}

/// A packet on the network.
#[derive(Clone)]
pub enum Packet<M> {
    Data(Segment<M>),
    /// Acknowledges the message with this sequence number.
    Ack(u64),
}

impl<M: Message> Message for Packet<M> {
    fn kind(&self) -> u8 {
        match self {
            Self::Ack(_) => 0,
            Self::Data(segment) => LINK_KINDS.len() as u8 + segment.message.kind(),
        }
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Ack(sequence) => digest::of(&[*sequence]),
            Self::Data(segment) => digest::of(&[segment.sequence, segment.message.digest()]),
        }
    }
}

/// A node's state for the links to and from one peer.
#[derive(Clone, Hash)]
pub(super) struct Link<M> {
    pub sent_count: u64,
    pub unacked: Map<u64, M>,
    /// The lowest sequence number that has not arrived.
    next_expected: u64,
    /// The segments that have overtaken that one.
    pub early: Map<u64, Segment<M>>,
}

impl<M: Copy> Link<M> {
    pub(crate) fn new() -> Self {
        Self { sent_count: 0, unacked: Map::new(), next_expected: 0, early: Map::new() }
    }

    /// Keeps a message for retransmission, and returns its sequence number.
    pub(crate) fn send(&mut self, message: M) -> u64 {
        self.unacked.insert(self.sent_count, message);
        self.sent_count += 1;
        self.sent_count - 1
    }

    pub(crate) fn has_received(&self, sequence: u64) -> bool {
        sequence < self.next_expected || self.early.contains_key(&sequence)
    }

    /// Returns the segments that the process may see now that this one has arrived.
    pub(crate) fn receive(&mut self, segment: Segment<M>, is_fifo: bool) -> Vec<Segment<M>> {
        if self.has_received(segment.sequence) {
            return Vec::new();
        }
        self.early.insert(segment.sequence, segment);
        let mut in_order = Vec::new();
        while let Some(next) = self.early.remove(&self.next_expected) {
            self.next_expected += 1;
            in_order.push(next);
        }
        if is_fifo { in_order } else { vec![segment] }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_drops_duplicates_and_restores_the_order_only_if_it_is_fifo() {
        for (is_fifo, expected) in [(false, [2, 0, 1]), (true, [0, 1, 2])] {
            let mut link = Link::new();
            let arrivals = [2, 2, 0, 1, 0, 2].into_iter().flat_map(|sequence| {
                link.receive(Segment { sequence, message: (), sent_at: DisplayOnly::new(0) }, is_fifo)
            });
            assert!(arrivals.map(|segment| segment.sequence).eq(expected));
        }
    }
}
