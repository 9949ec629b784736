//! What nodes say to each other.

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};

use netsplit_parts::messages;

messages! {
    /// Between nodes.
    #[derive(PartialEq, Eq)]
    pub enum Bully {
        /// To every higher node: is anybody up?
        Election: VoteRequest Diamond,
        /// To the lower node that asked: yes, and I take over.
        Answer: Vote HollowTriangle,
        /// To every lower node: I coordinate.
        Coordinator: Vote Triangle,
        /// From the coordinator: do you follow me?
        Check: Append HollowSquare,
        /// Whom this node follows.
        Follows(Option<NodeId>): Append TickSquare,
    } by hand
}

impl Message for Bully {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// As runs had it before messages had digests by themselves.
    fn digest(&self) -> u64 {
        let whom = if let Self::Follows(Some(node)) = self { u64::from(node.0) + 1 } else { 0 };
        digest::of(&[u64::from(self.kind()), whom])
    }
}
