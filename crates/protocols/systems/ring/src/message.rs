//! What nodes say to each other.

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};

use netsplit_parts::messages;

/// A number on its way round the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Token {
    /// The number.
    pub number: u32,
    /// Whose it is.
    pub owner: NodeId,
    /// Which of its owner's starts this is: in one life after the other, one after the other.
    pub start: u64,
}

messages! {
    /// Between nodes.
    pub enum Ring {
        /// To the neighbour: a number that may be the highest.
        Election(Token): VoteRequest Diamond,
        /// To the neighbour: this number is the highest.
        Elected(Token): Vote Triangle,
        /// Are you there? The number of the check.
        Check(u64): Append HollowSquare,
        /// Yes, to the check of this number.
        Here(u64): Append TickSquare,
    } by hand
}

impl Message for Ring {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// As runs had it before messages had digests by themselves: a token without its owner.
    fn digest(&self) -> u64 {
        let kind = u64::from(self.kind());
        match self {
            Self::Election(t) | Self::Elected(t) => digest::of(&[kind, u64::from(t.number), t.start]),
            Self::Check(number) | Self::Here(number) => digest::of(&[kind, *number]),
        }
    }
}
