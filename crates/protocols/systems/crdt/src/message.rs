//! What replicas say to each other.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::Message;

use super::state::State;
use super::update::Update;
use netsplit_parts::messages;

messages! {
    /// What replicas say to each other.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Gossip {
        /// All that the sender has.
        State(Arc<State>): Gossip Hexagon,
        /// What the receiver lacks of that, and up to which number it has everything then.
        Delta(Arc<State>, u64): Data Pill,
        /// The sender has the receiver's deltas before this number.
        Ack(u64): Data TickSquare "Delta ack",
        /// Updates of the sender.
        Operations(Arc<[Arc<Update>]>): Append Square "Operation",
        /// The sender has applied the receiver's updates up to this number.
        Got(u64): Append TickSquare "Operation ack",
    } by hand
}

impl Message for Gossip {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        digest::hashed(self)
    }
    fn bytes(&self) -> u32 {
        32 + match self {
            Self::State(state) | Self::Delta(state, _) => state.bytes() as u32,
            Self::Operations(updates) => updates.iter().map(|update| update.bytes()).sum(),
            Self::Ack(_) | Self::Got(_) => 8,
        }
    }
}
