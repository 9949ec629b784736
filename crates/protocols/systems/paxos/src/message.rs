//! Messages and durable state.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Message, Storage};
use netsplit_sim::small::Map;

use netsplit_parts::chunked::Chunked;
use netsplit_parts::messages;
use netsplit_parts::paxos::{Ballot, Value};

messages! {
    /// Messages between servers. The first number is the decree.
    pub enum Decree {
        /// Phase 1a.
        Prepare(u64, Ballot): VoteRequest Diamond,
        /// Phase 1b, with the last accepted ballot and value.
        Promise(u64, Ballot, Option<(Ballot, Value)>): Vote Triangle,
        /// Phase 2a.
        Accept(u64, Ballot, Value): Append Square,
        /// Phase 2b.
        Accepted(u64, Ballot): Append TickSquare,
        /// A rejection: the acceptor has promised this higher ballot.
        Refused(u64, Ballot): Vote HollowTriangle,
        /// The decided values, from this decree on.
        Decided(u64, Arc<[Value]>): Data Pill,
    } by hand
}

impl Message for Decree {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        let digest = Digest::new().add(u64::from(self.kind()));
        match self {
            Self::Prepare(decree, ballot)
            | Self::Accepted(decree, ballot)
            | Self::Refused(decree, ballot) => digest.add(*decree).add(*ballot),
            Self::Promise(decree, ballot, accepted) => digest
                .add(*decree)
                .add(*ballot)
                .all(accepted.iter().flat_map(|(ballot, value)| [*ballot, value.digest()])),
            Self::Accept(decree, ballot, value) => digest.add(*decree).add(*ballot).add(value.digest()),
            Self::Decided(decree, values) => digest.add(*decree).all(values.iter().map(Value::digest)),
        }
        .end()
    }
}

/// An acceptor's state for one decree.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Acceptor {
    /// The highest ballot promised. Lower ballots are rejected.
    pub promised: Ballot,
    /// The last accepted ballot and value.
    pub(crate) accepted: Option<(Ballot, Value)>,
}

/// A server's durable state: open and decided decrees.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) open: Map<u64, Acceptor>,
    pub(super) decided: Chunked<Value>,
}

#[derive(Clone, Copy, Debug)]
pub enum Write {
    /// The acceptor's state for an open decree.
    Open(u64, Acceptor),
    /// The value of the next decided decree.
    Decided(Value),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Open(decree, acceptor) => {
                self.open.insert(decree, acceptor);
            }
            Write::Decided(value) => {
                self.decided.push(value);
                self.open.remove(&(self.decided.len() as u64));
            }
        }
    }
}
