//! What members say to each other.

use std::sync::Arc;

use netsplit_parts::messages;

/// What one member thinks of another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    /// It answers.
    #[default]
    Alive,
    /// It did not answer, and has time to object.
    Suspect,
    /// It is gone.
    Dead,
}

/// Something about a member that travels on pings and answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// Whom it is about.
    pub member: u32,
    /// What became of it.
    pub state: State,
    /// The incarnation of which that is said. Only the member itself raises it.
    pub incarnation: u32,
    /// Who found it.
    pub from: u32,
}

impl Update {
    /// Whether it says more than what is known: a higher incarnation, or worse of the same one. Death is final for an incarnation.
    #[must_use]
    pub fn overrides(&self, state: State, incarnation: u32) -> bool {
        self.incarnation > incarnation || self.incarnation == incarnation && self.state > state
    }
}

/// Updates that travel with something else.
pub type Riders = Arc<[Update]>;

messages! {
    /// Between members.
    pub enum Gossip {
        /// Are you there? With a number for the answer.
        Ping(u64, Riders): Append HollowSquare,
        /// I am: the answer to the ping of this number.
        Ack(u64, Riders): Append TickSquare,
        /// Please ping this member for me, and pass its answer on.
        PingReq(u64, u32, Riders): VoteRequest Diamond "Ping request",
        /// It does not answer me either (Lifeguard): at least you hear from me.
        Nack(u64): Vote HollowTriangle,
        /// I am alive, to everybody.
        Heartbeat: Append HollowSquare,
        /// All that the sender knows, and whether it wants the same in return.
        Members(Riders, bool): Gossip Hexagon,
    }
}
