//! The messages of the bully algorithm.

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};

use netsplit_parts::messages;

messages! {
    #[derive(PartialEq, Eq)]
    pub enum Bully {
        /// Starts an election. Sent to every higher node.
        Election: VoteRequest Diamond,
        /// Tells a lower node that the sender is running and takes over the election.
        Answer: Vote HollowTriangle,
        /// Announces the sender as coordinator. Sent to every lower node.
        Coordinator: Vote Triangle,
        /// The coordinator's periodic request for a node's current coordinator.
        Check: Append HollowSquare (heartbeat),
        /// The reply to `Check`: the coordinator that the sender follows, if any.
        Follows(Option<NodeId>): Append TickSquare,
    } by hand
}

impl Message for Bully {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// Written out instead of derived, so that existing trace hashes stay the same.
    fn digest(&self) -> u64 {
        let coordinator_id = if let Self::Follows(Some(node)) = self { u64::from(node.0) + 1 } else { 0 };
        digest::of(&[u64::from(self.kind()), coordinator_id])
    }
}
