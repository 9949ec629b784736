//! The holdback buffer, and each algorithm's rule for delivering a message.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;

use crate::message::{Envelope, MessageId, Vector};
use crate::{Config, Mode, PlantedBug};

/// The reason why a message is held back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// The delivery of another message.
    Message(MessageId),
    /// The message to which the leader gave this sequence number.
    Position(u32),
    /// A timestamp from this node that is at least as high as the message's.
    Timestamp(NodeId),
}

/// The messages that a node has received but not delivered.
#[derive(Clone, Hash)]
pub(crate) struct Holdback {
    mode: Mode,
    bug: PlantedBug,
    /// For each sender, the held messages by sequence number. Only the first can be next.
    queues: Vec<Map<u32, Envelope>>,
    pub delivered: Vector,
    /// The latest Lamport timestamp from each node. A node's own entry is its clock.
    pub timestamps: Vector,
}

impl Holdback {
    pub(crate) fn new(config: &Config, node_count: u32) -> Self {
        Self {
            mode: config.mode,
            bug: config.broken,
            queues: vec![Map::new(); node_count as usize],
            delivered: Vector::default(),
            timestamps: Vector::default(),
        }
    }

    pub(crate) fn insert(&mut self, envelope: Envelope) {
        self.queues[envelope.id.sender.index()].insert(envelope.id.sequence, envelope);
    }

    pub(crate) fn messages(&self) -> impl Iterator<Item = &Envelope> {
        self.queues.iter().flat_map(Map::values)
    }

    pub(crate) fn held_count(&self) -> usize {
        self.queues.iter().map(Map::len).sum()
    }

    pub(crate) fn delivered_count(&self) -> u32 {
        self.delivered.iter().sum()
    }

    fn heads(&self) -> impl Iterator<Item = &Envelope> {
        self.queues.iter().filter_map(|queue| queue.values().next())
    }

    /// Returns the held message with the lowest rank. The sender breaks ties.
    pub(crate) fn first(&self) -> Option<&Envelope> {
        self.heads().min_by_key(|envelope| (envelope.rank, envelope.id))
    }

    /// Removes a message that may be delivered now.
    pub(crate) fn pop_deliverable(&mut self) -> Option<Envelope> {
        let id = self.heads().find(|envelope| self.obstacle(envelope).is_none())?.id;
        self.delivered[id.sender.index()] += 1;
        self.queues[id.sender.index()].remove(&id.sequence)
    }

    /// Returns why a message in the buffer cannot be delivered yet.
    pub(crate) fn obstacle(&self, envelope: &Envelope) -> Option<Obstacle> {
        let mut nodes = 0..self.queues.len();
        let missing_from = |node: usize| {
            let next = self.delivered[node];
            (next < envelope.dependencies[node]).then(|| Obstacle::Message(MessageId::new(node, next)))
        };
        match self.mode {
            Mode::BestEffort | Mode::Reliable => None,
            Mode::Causal if self.bug != PlantedBug::SenderEntryOnly => nodes.find_map(missing_from),
            Mode::Fifo | Mode::Causal => missing_from(envelope.id.sender.index()),
            Mode::TotalLeader => {
                let next = self.delivered_count() + 1;
                (envelope.rank > next).then_some(Obstacle::Position(next))
            }
            Mode::TotalLamport => match self.first() {
                Some(first) if first.id != envelope.id => Some(Obstacle::Message(first.id)),
                _ => nodes
                    .find(|node| self.timestamps[*node] < envelope.rank)
                    .map(|node| Obstacle::Timestamp(NodeId(node as u32))),
            },
        }
    }
}
