//! The application's messages, and the network messages that carry them.

use std::fmt;

use netsplit_parts::messages;
use netsplit_sim::NodeId;
use netsplit_sim::view::Arg;

use crate::MAX_NODES;

/// A number of messages for each sender.
pub(crate) type Vector = [u32; MAX_NODES];

/// Formats the entries of a vector, as in "[1, 0, 0]".
pub(crate) fn format_vector(entries: &[u32]) -> String {
    format!("[{}]", Vec::from_iter(entries.iter().map(u32::to_string)).join(", "))
}

/// The identity of a broadcast message. Those of n1 are displayed as a1, a2 and so on, and those of n2 as b1, b2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId {
    pub(crate) sender: NodeId,
    /// The number of the sender's earlier broadcasts.
    pub(crate) sequence: u32,
}

impl MessageId {
    pub(crate) fn new(sender: usize, sequence: u32) -> Self {
        Self { sender: NodeId(sender as u32), sequence }
    }

    /// Returns the sender's color.
    pub(crate) fn hue(self) -> u32 {
        self.sender.0 + 1
    }
}

impl fmt::Display for MessageId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}{}", char::from(b'a' + self.sender.0 as u8), self.sequence + 1)
    }
}

impl From<MessageId> for Arg {
    fn from(id: MessageId) -> Self {
        id.to_string().into()
    }
}

/// The application's content in a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Content {
    Statement,
    /// The node after the sender answers this as soon as it delivers it.
    Question,
    Answer(MessageId),
}

/// A broadcast message with the metadata that orders it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Envelope {
    pub(crate) id: MessageId,
    pub(crate) content: Content,
    /// In FIFO and causal broadcast, the messages that must be delivered first.
    pub(crate) dependencies: Vector,
    /// In total order broadcast, the leader's sequence number or the Lamport timestamp.
    pub(crate) rank: u32,
}

messages! {
    #[derive(Copy)]
    pub(crate) enum Message {
        /// A message from its sender, or from the leader.
        Broadcast(Envelope): Data Square,
        /// A copy from a node that has received the message for the first time.
        Relay(Envelope): Gossip Hexagon,
        /// Asks the leader to broadcast a message.
        Submit(Envelope): Client Circle,
        /// Acknowledges a message with a later Lamport timestamp.
        Timestamp(MessageId, u32): Vote Triangle,
    }
}

impl Message {
    /// Returns the broadcast that this message is about.
    pub(crate) fn id(&self) -> MessageId {
        match self {
            Self::Broadcast(envelope) | Self::Relay(envelope) | Self::Submit(envelope) => envelope.id,
            Self::Timestamp(id, _) => *id,
        }
    }
}
