//! What nodes say to each other. All but the master's hangs on an epoch: who is in another one does not listen.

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
    /// The newest plan that it knows.
    pub epoch: u64,
    /// Its life.
    pub life: u32,
    /// It has the state on its disk.
    pub whole: bool,
    /// When it sent this, by its own clock (ns).
    pub sent: Nanos,
}

/// What a server has, for the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Resume {
    /// The plan by which the other is before it.
    pub epoch: u64,
    /// The last write that it has, or nothing where it has no state.
    pub last: Option<u64>,
    /// All up to this one are at the tail.
    pub clean: u64,
}

messages! {
    /// Between the servers, and with their master.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Chain {
        /// To the master: I am up.
        Alive(Alive): Append HollowSquare "Heartbeat",
        /// From the master: the chain; and when the heartbeat was sent that this answers (ns), where it renews a right.
        Plan(Arc<Plan>, Option<Nanos>): Vote Triangle "Chain",
        /// To the one before: go on from here.
        Resume(Resume): Data Diamond,
        /// To the one behind, in this epoch: all that I have.
        Copy(u64, Arc<State>): Data Pill,
        /// To the one behind, in this epoch: the next write.
        Update(u64, Update): Append Square,
        /// To the one before, in this epoch: all up to this write are at the tail.
        Ack(u64, u64): Append TickSquare,
        /// To the tail, in this epoch, for a client's operation: up to where is all committed?
        Ask(u64, NodeId, u64): VoteRequest Hexagon "Version query",
        /// The tail's answer: the same, and the number of a write.
        Version(u64, NodeId, u64, u64): Vote HollowTriangle,
        /// To who has to answer it.
        Pass(Request): Client Circle "Request passed on",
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
