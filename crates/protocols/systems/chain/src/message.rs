//! The protocol's messages. Replication messages and version queries carry an epoch, and only take effect in
//! that epoch.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use super::state::{Plan, State, Update};
use netsplit_parts::client::Request;
use netsplit_parts::messages;

/// A server's heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Alive {
    /// The epoch of the newest configuration that the server knows.
    pub(crate) epoch: u64,
    pub(crate) incarnation: u32,
    /// Whether the server has the full state on disk.
    pub(crate) has_full_state: bool,
    /// When the heartbeat was sent, by the server's clock.
    pub(crate) sent: Nanos,
}

/// A server's position, which it reports to its predecessor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Resume {
    /// The epoch in which the two servers are neighbors.
    pub(crate) epoch: u64,
    /// The number of the server's last write, or `None` if it has no state.
    pub(crate) last: Option<u64>,
    /// The last write that is known to be committed.
    pub(crate) clean: u64,
}

messages! {
    /// Messages between servers, and between a server and the master.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Chain {
        /// A heartbeat to the master.
        Heartbeat(Alive): Append HollowSquare "Heartbeat" (heartbeat),
        /// The master's chain configuration. If it renews a lease, it also has the send time of the heartbeat.
        Configuration(Arc<Plan>, Option<Nanos>): Vote Triangle "Chain",
        /// Tells the predecessor where to resume sending.
        Resume(Resume): Data Diamond,
        /// The epoch and a full snapshot, sent to the successor.
        Copy(u64, Arc<State>): Data Pill,
        /// The epoch and the next write, sent to the successor.
        Update(u64, Update): Append Square,
        /// The epoch and the last committed write, sent to the predecessor.
        Ack(u64, u64): Append TickSquare,
        /// Asks the tail for the committed version. Has the epoch, the client and its operation number.
        VersionQuery(u64, NodeId, u64): VoteRequest Hexagon "Version query",
        /// The tail's answer: the query's fields and the last committed write.
        Version(u64, NodeId, u64, u64): Vote HollowTriangle,
        /// A client request that is forwarded to the head or the tail.
        ForwardedRequest(Request): Client Circle "Request passed on",
    } by hand
}

impl Message for Chain {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        digest::hashed(self)
    }
    fn bytes(&self) -> u32 {
        if let Self::Copy(_, state) = self { 64 + state.store.bytes() } else { 64 }
    }
}
