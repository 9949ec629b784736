//! Ballots, values, messages and the acceptor's on-disk state.
//!
//! The log is a sequence of *slots*, numbered from 1. "Chosen" and "decided" both describe a value that a
//! majority has accepted in one ballot.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::Operation;
use netsplit_sim::node::{Message, NodeId, Storage};
use netsplit_sim::small::Map;

use crate::chunked::Chunked;
use crate::client::function_code;
use crate::messages;

/// A ballot (proposal) number, or 0 for none. The low 8 bits identify the proposer, which makes ballots
/// unique, and the other bits are the round.
pub type Ballot = u64;
/// A pseudo-ballot, higher than all others, that marks a value as chosen.
pub const CHOSEN: Ballot = Ballot::MAX;

/// Returns the ballot of `proposer` in `round`.
pub fn ballot(round: u64, proposer: NodeId) -> Ballot {
    round << 8 | u64::from(proposer.0)
}

pub(super) fn round_of(ballot: Ballot) -> u64 {
    ballot >> 8
}

/// Formats a ballot as round and proposer, such as "3.2" for round 3 of n2.
pub fn ballot_name(ballot: Ballot) -> String {
    if ballot == 0 { "none".to_owned() } else { format!("{}.{}", round_of(ballot), (ballot & 0xff) + 1) }
}

/// A command in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Fills a gap that an earlier leader left.
    Noop,
    /// An operation and the client that sent it.
    Client(NodeId, Operation),
    /// The bit set of voters for all later slots.
    Members(u32),
}

/// A value for a slot of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Value {
    /// The ballot in which the value was first proposed. Later leaders do not change it.
    pub origin: Ballot,
    /// The command's position among those first proposed in that ballot, from 1. A no-op has 0.
    pub serial: u64,
    /// The command to apply.
    pub command: Command,
}

impl Value {
    pub fn digest(&self) -> u64 {
        match &self.command {
            Command::Noop => digest::of(&[self.origin]),
            Command::Members(members) => digest::of(&[self.origin, self.serial, u64::from(*members)]),
            Command::Client(client, operation) => digest::of(&[
                self.origin,
                self.serial,
                u64::from(client.0),
                operation.number,
                function_code(operation.function),
                operation.key,
                operation.value,
                operation.expected,
            ]),
        }
    }
}

/// An accepted proposal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accepted {
    pub slot: u64,
    pub ballot: Ballot,
    pub value: Value,
}

// Each variant ends with the color and shape in which it is drawn. `by hand` means that `Message` is
// implemented below instead of by the macro.
messages! {
    /// The messages between Paxos nodes.
    pub enum Paxos {
        /// Phase 1a: asks for a promise that covers many slots at once.
        Prepare {
            /// The proposer's new ballot.
            ballot: Ballot,
            /// The first slot that the proposer does not know to be decided.
            from: u64,
        }: VoteRequest Diamond,
        /// Phase 1b: promises to reject all lower ballots.
        Promise {
            /// The promised ballot.
            ballot: Ballot,
            /// The proposals that the acceptor has accepted in the requested slots.
            accepted: Arc<[Accepted]>,
        }: Vote Triangle,
        /// Phase 2a: asks acceptors to accept a value.
        Accept {
            /// The leader's ballot.
            ballot: Ballot,
            /// The slot to fill.
            slot: u64,
            /// The proposed value.
            value: Value,
            /// The slot up to which the log is decided.
            chosen: u64,
        }: Append Square,
        /// Phase 2b: tells the leader that the acceptor has accepted its value.
        Accepted {
            /// The proposal's ballot.
            ballot: Ballot,
            /// The proposal's slot.
            slot: u64,
        }: Append TickSquare,
        /// Rejects a message because the acceptor has promised a higher ballot.
        Refused {
            /// The promised ballot.
            promised: Ballot,
        }: Vote HollowTriangle,
        /// Tells other nodes that the leader is alive.
        Heartbeat {
            /// The leader's ballot.
            ballot: Ballot,
            /// The slot up to which the log is decided.
            chosen: u64,
        }: Append HollowSquare (heartbeat),
        /// Requests the decided values from this slot on.
        Learn(u64): Data Hexagon,
        /// The reply to `Learn`: `(first slot, consecutive decided values)`.
        Chosen(u64, Arc<[Value]>): Data Pill,
    } by hand
}

impl Message for Paxos {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        let digest = Digest::new().add(u64::from(self.kind()));
        match self {
            Self::Prepare { ballot, from } => digest.add(*ballot).add(*from),
            Self::Promise { ballot, accepted } => digest.add(*ballot).all(
                accepted.iter().flat_map(|Accepted { slot, ballot, value }| [*slot, *ballot, value.digest()]),
            ),
            Self::Accept { ballot, slot, value, chosen } => {
                digest.add(*ballot).add(*slot).add(value.digest()).add(*chosen)
            }
            Self::Accepted { ballot, slot } => digest.add(*ballot).add(*slot),
            Self::Refused { promised } => digest.add(*promised),
            Self::Heartbeat { ballot, chosen } => digest.add(*ballot).add(*chosen),
            Self::Learn(from) => digest.add(*from),
            Self::Chosen(from, values) => digest.add(*from).all(values.iter().map(Value::digest)),
        }
        .end()
    }
    fn bytes(&self) -> u32 {
        let value_count = match self {
            Self::Promise { accepted, .. } => accepted.len(),
            Self::Chosen(_, values) => values.len(),
            Self::Accept { .. } => 1,
            _ => 0,
        };
        // The model assumes 64 bytes for the header and for each value.
        64 + 64 * value_count as u32
    }
}

/// An acceptor's persistent state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// The highest ballot promised.
    pub promised: Ballot,
    /// The gap-free prefix of decided values, starting at slot 1.
    pub chosen: Chunked<Value>,
    /// The accepted values in later slots, with their ballots.
    pub accepted: Map<u64, (Ballot, Value)>,
}

/// A write to the [`Disk`].
#[derive(Clone, Copy, Debug)]
pub enum Write {
    /// Promises a ballot.
    Promise(Ballot),
    /// Accepts a proposal, which also promises its ballot.
    Accept { slot: u64, ballot: Ballot, value: Value },
    /// Marks the accepted values up to this slot as chosen.
    Chosen(u64),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Promise(ballot) => self.promised = self.promised.max(ballot),
            Write::Accept { slot, ballot, value } => {
                if ballot != CHOSEN {
                    self.promised = self.promised.max(ballot);
                }
                self.accepted.insert(slot, (ballot, value));
            }
            Write::Chosen(slot) => {
                for next in self.chosen.len() as u64 + 1..=slot {
                    let Some((_, value)) = self.accepted.remove(&next) else { break };
                    self.chosen.push(value);
                }
            }
        }
    }
}
