//! The messages of the membership protocols.

use std::sync::Arc;

use netsplit_parts::messages;

/// A member's state, as another member sees it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    /// The member is considered healthy.
    #[default]
    Alive,
    /// The member failed a probe, but can still refute the suspicion.
    Suspect,
    /// The member has been declared failed.
    Dead,
}

/// A membership update, piggybacked on pings and acks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// The member that the update is about.
    pub(crate) member: u32,
    /// That member's new state.
    pub(crate) state: State,
    /// The incarnation number that the state applies to. Only the member itself raises it.
    pub(crate) incarnation: u32,
    /// The member that originated the update.
    pub(crate) from: u32,
}

impl Update {
    /// Whether this update supersedes the known state: it has a higher incarnation, or a worse state in the
    /// same one. Death is final within an incarnation.
    pub(crate) fn overrides(&self, state: State, incarnation: u32) -> bool {
        self.incarnation > incarnation || self.incarnation == incarnation && self.state > state
    }
}

/// Updates that are piggybacked on a message.
pub type Piggyback = Arc<[Update]>;

messages! {
    pub enum Gossip {
        /// A probe, with its sequence number.
        Ping(u64, Piggyback): Append HollowSquare (heartbeat),
        /// The reply to the ping with this sequence number.
        Ack(u64, Piggyback): Append TickSquare,
        /// Asks the recipient to ping a member and relay its ack: `(sequence number, member, updates)`.
        PingReq(u64, u32, Piggyback): VoteRequest Diamond "Ping request" (heartbeat),
        /// Reports that an indirect ping got no ack, which shows the requester that it can still receive
        /// (Lifeguard).
        Nack(u64): Vote HollowTriangle,
        /// A heartbeat, sent to every member.
        Heartbeat: Append HollowSquare (heartbeat),
        /// The sender's full state for a push/pull exchange, and whether it wants the recipient's in return.
        Members(Piggyback, bool): Gossip Hexagon,
    }
}
