//! The messages of the ring election.

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};

use netsplit_parts::messages;

/// A candidate's ID as it travels around the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Token {
    /// The candidate's ID.
    pub(crate) number: u32,
    /// The candidate node.
    pub(crate) owner: NodeId,
    /// Identifies the owner's election attempt. It increases with each attempt, even across restarts.
    pub(crate) attempt: u64,
}

messages! {
    pub enum Ring {
        /// Passes a candidate's ID to the next node.
        Election(Token): VoteRequest Diamond,
        /// Passes the winner's ID to the next node.
        Elected(Token): Vote Triangle,
        /// A liveness check, with its sequence number.
        Check(u64): Append HollowSquare (heartbeat),
        /// The reply to the check with this sequence number.
        Here(u64): Append TickSquare,
    } by hand
}

impl Message for Ring {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// Written out instead of derived, so that existing trace hashes stay the same. It omits a token's owner.
    fn digest(&self) -> u64 {
        let kind = u64::from(self.kind());
        match self {
            Self::Election(token) | Self::Elected(token) => {
                digest::of(&[kind, u64::from(token.number), token.attempt])
            }
            Self::Check(number) | Self::Here(number) => digest::of(&[kind, *number]),
        }
    }
}
