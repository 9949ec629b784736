//! The messages between replicas.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::Message;

use super::state::State;
use super::update::Update;
use netsplit_parts::messages;

messages! {
    #[derive(PartialEq, Eq, Hash)]
    pub enum Gossip {
        /// The sender's full state.
        State(Arc<State>): Gossip Hexagon,
        /// The joined deltas that the receiver lacks, and the number to acknowledge.
        Delta(Arc<State>, u64): Data Pill,
        /// Acknowledges all deltas before this number.
        DeltaAck(u64): Data TickSquare "Delta ack",
        /// A batch of the sender's own updates.
        Operations(Arc<[Arc<Update>]>): Append Square "Operation",
        /// Acknowledges the receiver's updates up to this number.
        OperationAck(u64): Append TickSquare "Operation ack",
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
            Self::DeltaAck(_) | Self::OperationAck(_) => 8,
        }
    }
}
