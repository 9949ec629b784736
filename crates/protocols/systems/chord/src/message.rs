//! The messages between peers.

use netsplit_parts::messages;

use crate::identifiers::Id;
use crate::routing::Referral;

/// Matches a reply to its request. A node never reuses one, even after a restart.
pub(crate) type RequestId = u64;

messages! {
    pub(crate) enum Message {
        /// Asks for the way to a key.
        FindSuccessor(RequestId, Id): Client Circle "Find successor",
        /// The reply to `FindSuccessor`.
        Referral(RequestId, Referral): Client HollowCircle,
        /// Asks for a node's neighbors.
        GetState(RequestId): Gossip Square "Get state",
        /// The sender's predecessor and successor list.
        State(RequestId, Option<Id>, Vec<Id>): Gossip TickSquare,
        /// Postpones `GetState`, because the sender's own query is pending.
        Busy(RequestId): Gossip HollowTriangle,
        /// Says that the sender may be the receiver's predecessor.
        Notify: Gossip Hexagon,
        /// Asks whether a node is still a member.
        Ping(RequestId): Append HollowSquare (heartbeat),
        /// The reply to `Ping`.
        Pong(RequestId): Append TickSquare (heartbeat),
        /// The reply of a node that has not joined. It counts as a failure.
        Refused(RequestId): Gossip HollowTriangle,
        /// An operator's order to form a new ring of these nodes.
        NewRing(Vec<Id>): Data Pill "New ring",
    }
}
